//! Validates single decisions: votes, councils, consent and quorums.

use super::VectorError;
use super::compare::Loose;
use super::exact_numbers::long;
use super::input::Input;
use super::kind::Kind;
use super::{external_votes, snapshot, weight_scaling};
use folkmoot_base::math;
use folkmoot_base::rules::deadline::Early;
use folkmoot_base::rules::fork::Fork;
use folkmoot_base::rules::majority::Majority;
use folkmoot_base::rules::objection::{Objection, Test};
use folkmoot_base::rules::quorum::{Quorum, Rounding};
use folkmoot_base::rules::tally::moloch;
use folkmoot_base::rules::timelock::{Retains, Timelock};
use folkmoot_base::rules::turnout;
use folkmoot_base::rules::weight::Basis;
use folkmoot_base::rules::{
    Consent, Council, Count, Draft, Electors, Facts, Resolve, Rule, Setting, Side, Verdict, Vote,
};
use folkmoot_base::units::{Money, Ratio, Ticks, Weight};
use folkmoot_base::written::Length;
use serde_json::{Value, json};

/// The denominator of the thresholds in Aragon's contracts.
const PARTS_PER_MILLION: u64 = 1_000_000;

pub(super) const VECTOR_KINDS: &[Kind] = &[
    Kind::rule("majority_vote.aragon", aragon_majority),
    Kind::rule("moloch_v2.did_pass", moloch_did_pass)
        .compared_loosely(&[("fail_reasons", Loose::Set)]),
    Kind::rule("moloch_v2.pipeline", moloch_pipeline),
    Kind::rule("baal_v3.process", baal_proposal_outcome),
    Kind::rule("multisig.aragon", multisig_approval),
    Kind::rule("multisig.safe_admin", safe_threshold_check),
    Kind::rule("staged_process.aragon_spp", staged_proposal),
    Kind::rule("consent.holacracy", holacracy_decision),
    Kind::rule("consent.rfcbot", rfcbot_final_comment),
    Kind::rule("snapshot.tally", snapshot::tally_ballots),
    Kind::rule("quorum.debian_sqrt", debian_resolution),
    Kind::rule("quorum.participation_ema", participation_ema),
    Kind::rule("nouns.dynamic_quorum", dynamic_quorum),
    Kind::rule("nouns.fork", dao_fork_outcome),
];

fn aragon_majority(given: &Input) -> Result<Value, VectorError> {
    let share = |key: &str| Ok(Ratio { num: given.get(key)?.whole()?, den: PARTS_PER_MILLION });
    let modes = [
        ("Standard", Early::Never),
        ("EarlyExecution", Early::Carried),
        ("VoteReplacement", Early::Never),
    ];
    let early = given.get("mode")?.word(&modes)?;
    let amounts @ [yes, no, abstain, all] =
        given.tokens_at(["yes", "no", "abstain", "total_power"])?;
    let is_open = given.get("open")?.boolean()?;
    let support = share("support_threshold_ppm")?;
    let turnout = share("min_participation_ppm")?;
    let approval = share("min_approval_ppm")?;

    let vote = |quorum, majority| Vote::plain(Some(Ticks(1)), quorum, majority);
    let passes = |vote: &Vote, facts: &Facts| vote.verdict(facts) == Verdict::Pass;
    let majority = Majority::Above(support);
    let quorum = Quorum::Participation(turnout);

    // Each threshold alone, then all of them.
    let is_supported = passes(
        &vote(Quorum::None, majority),
        &external_votes::split(given, support, [yes, yes + no])?,
    );
    let if_silent_oppose = [yes, all.saturating_sub(abstain).max(yes + no)];
    let open =
        Facts { elapsed: Ticks(0), ..external_votes::turnout(given, support, if_silent_oppose)? };
    let is_supported_early =
        passes(&Vote { early: Early::Carried, ..vote(Quorum::None, majority) }, &open);
    let has_quorum = quorum.is_met(
        Rounding::Exact,
        &external_votes::turnout(given, turnout, [yes + no + abstain, all])?,
    );
    let is_approved = passes(
        &vote(Quorum::None, Majority::AtLeastOfAll(approval)),
        &external_votes::turnout(given, approval, [yes, all])?,
    );

    let carried = match weight_scaling::unchanged(amounts) {
        Some(votes) => passes(
            &Vote { approval: Some(approval), early, ..vote(quorum, majority) },
            &external_votes::ballots(votes, is_open),
        ),
        // Larger amounts can be narrowed for one share at a time only.
        None => {
            has_quorum
                && is_approved
                && if is_open {
                    early == Early::Carried && is_supported_early
                } else {
                    is_supported
                }
        }
    };

    Ok(json!({
        "support_reached": is_supported,
        "early_support_reached": is_supported_early,
        "participation_reached": has_quorum,
        "approval_reached": is_approved,
        "succeeded": carried,
        "can_execute": carried,
    }))
}

/// Returns whether the supply `now` is at least `share` of the supply `then`, as a timelock tests
/// it at the end of its delay.
fn meets_min_retention(
    given: &Input,
    share: Ratio,
    [now, then]: [u128; 2],
) -> Result<bool, VectorError> {
    let [now, then] = weight_scaling::fraction(given, share, [now, then])?;
    let retains = Some(Retains { body: String::new(), weight: Basis::Contribution, share });
    let lock = Timelock { retains, ..Timelock::of(Ticks(1)) };
    let setting = Setting { still: Some(external_votes::side(now)), ..Setting::default() };
    let facts =
        Facts { elapsed: Ticks(1), setting, ..Facts::all_spoken(external_votes::side(then)) };
    Ok(lock.verdict(&facts) == Verdict::Pass)
}

/// Returns whether more tokens are in favour than against.
fn has_majority(given: &Input, yes: u128, no: u128) -> Result<bool, VectorError> {
    let facts = external_votes::split(given, Ratio::HALF, [yes, yes + no])?;
    Ok(Vote::plain(Some(Ticks(1)), Quorum::None, Majority::Half).verdict(&facts) == Verdict::Pass)
}

fn moloch_did_pass(given: &Input) -> Result<Value, VectorError> {
    let [yes, no, now, then] =
        given.tokens_at(["yes", "no", "total_shares_and_loot_now", "max_total_at_yes_vote"])?;

    // The contract tests `now * bound >= then`, so `then / bound` is rounded up, whereas the rule
    // rounds down.
    let bound = given.get("dilution_bound")?.whole()?.max(1);
    let is_left = meets_min_retention(
        given,
        Ratio { num: 1, den: bound },
        [now, then.next_multiple_of(bound.into())],
    )?;

    let reasons = [
        (!has_majority(given, yes, no)?, "majority"),
        (!is_left, "dilution"),
        // The contract's own state says who is jailed and what the guild bank holds.
        (given.get("applicant_jailed")?.boolean()?, "jailed"),
        (
            given.get("payment_requested")?.tokens()? > given.get("guild_balance")?.tokens()?,
            "insufficient_funds",
        ),
    ];
    let reasons: Vec<&str> =
        reasons.into_iter().filter(|(fails, _)| *fails).map(|(_, reason)| reason).collect();
    Ok(json!({ "passed": reasons.is_empty(), "fail_reasons": reasons }))
}

fn moloch_pipeline(given: &Input) -> Result<Value, VectorError> {
    let whole = |key: &str| given.get(key)?.whole();
    let now = whole("current_period")?;
    let voting = whole("voting_periods")?;
    let grace = whole("grace_periods")?;
    let sponsored = 0..given.get("sponsored_same_period")?.count()?;
    let starts = sponsored.scan(None, |last, _| {
        *last = Some(moloch::starts(now, *last));
        *last
    });
    let starts: Vec<u64> = starts.collect();
    let after = |periods: u64| starts.iter().map(|start| start + periods).collect::<Vec<u64>>();
    let last: Vec<u64> = starts.iter().map(|start| start + voting - 1).collect();
    Ok(
        json!({ "starting_period": starts, "last_voting_period": last, "processable_from": after(voting + grace) }),
    )
}

fn baal_proposal_outcome(given: &Input) -> Result<Value, VectorError> {
    let percent = |key: &str| Ok(Ratio { num: given.get(key)?.whole()?, den: 100 });
    let [yes, no, shares, now, then] =
        given.tokens_at(["yes", "no", "shares_at_sponsor", "supply_now", "max_supply_at_vote"])?;
    let quorum = percent("quorum_percent")?;
    let left = percent("min_retention_percent")?;
    let result = if !has_majority(given, yes, no)? {
        "Defeated"
    } else if !Quorum::For(quorum)
        .is_met(Rounding::Exact, &external_votes::turnout(given, quorum, [yes, shares])?)
    {
        "Processed-failed(quorum)"
    } else if !meets_min_retention(given, left, [now, then])? {
        "Processed-failed(retention)"
    } else {
        "Processed-passed"
    };
    Ok(json!({ "result": result }))
}

fn multisig_approval(given: &Input) -> Result<Value, VectorError> {
    let whole = |key: &str| given.get(key)?.whole();
    let count = |key: &str| given.get(key)?.count();
    // The window includes both ends. It is tested here because it belongs to the stage, not to the
    // council rule.
    let window = whole("start")?..=whole("end")?;
    let now = whole("t")?;
    let executed = given.get("executed")?.boolean()?;
    let is_open = !executed && window.contains(&now);
    let signed = count("approvals")?;
    let needed = count("min_approvals")?;
    let is_approved = Council::of(needed).verdict(&head_count_facts(signed, 0)) == Verdict::Pass;
    Ok(json!({ "open": is_open, "can_execute": is_open && is_approved }))
}

/// Returns the facts of a decision with `yes` seats in favour and `no` seats against.
fn head_count_facts(yes: u32, no: u32) -> Facts<'static> {
    let [yes, no] = [yes, no].map(|seats| Side { seats, ..Side::default() });
    Facts { count: Count { yes, no, ..Count::default() }, ..Facts::all_spoken(Side::default()) }
}

/// A stand-in for the scenario parser that records whether a council's settings were refused.
struct CouncilValidator(bool);

impl Draft for CouncilValidator {
    fn ticks(&mut self, _: &str, length: Length) -> Ticks {
        external_votes::ticks(length.0)
    }
    fn tick(&self) -> Length {
        Length(1)
    }
    fn fullest_purse(&self) -> Money {
        Money(u64::MAX)
    }
    fn check_purses(&mut self, _: &str, _: Money) {}
    fn is_drawn(&self, _: &str) -> bool {
        false
    }
    fn refuse(&mut self, _: &str, _: &str, _: &str) {
        self.0 = true;
    }
    fn warn(&mut self, _: &str, _: &str, _: &str) {}
}

/// Checks a change to a Safe's owners or threshold. The change is accepted if a scenario could have
/// a council with those seats and that threshold.
fn safe_threshold_check(given: &Input) -> Result<Value, VectorError> {
    let count = |key: &str| given.get(key)?.count();
    let changes = [("add_owner", 1), ("remove_owner", -1), ("change_threshold", 0)];
    let owners = count("owners")?;
    let threshold = count("threshold")?;
    let wanted = count("new_threshold")?;
    let left = owners.saturating_add_signed(given.get("op")?.word(&changes)?);

    let written = Council {
        body: String::new(),
        approvals: wanted,
        or_share: None,
        committees: None,
        vetoes: None,
        not_before: None,
        veto_for: None,
        keeps_approvals: false,
    };

    let mut validator = CouncilValidator(left == 0);
    let council = Council::resolve(&written, &mut validator);
    validator.0 |= council
        .check(&Electors { seats: Some(left), groups: Vec::new(), votes: None })
        .iter()
        .any(|defect| defect.is_fatal);

    let (owners, threshold) = if validator.0 { (owners, threshold) } else { (left, wanted) };
    Ok(json!({ "accepted": !validator.0, "owners": owners, "threshold": threshold }))
}

/// Computes the state of a stage in Aragon's staged process. The stage is a council whose seats are
/// bodies, and it expires after `max_advance`.
fn staged_proposal(given: &Input) -> Result<Value, VectorError> {
    let whole = |key: &str| given.get(key)?.whole();
    let length = |key: &str| whole(key).map(external_votes::ticks);
    let number = |key: &str| whole(key).map(|number| u32::try_from(number).unwrap_or(u32::MAX));
    let not_before = Some(length("min_advance")?);
    let longest = whole("max_advance")?;
    let veto_for = Some(length("vote_duration")?);
    let approvals = number("approval_threshold")?;
    let vetoes = Some(number("veto_threshold")?).filter(|vetoes| *vetoes > 0);
    let council = Council { not_before, vetoes, veto_for, ..Council::of(approvals) };

    let entered = whole("last_transition")?;
    let now = whole("t")?;
    let spoken = head_count_facts(number("approvals")?, number("vetoes")?);
    let may_go_on = |elapsed: u64| {
        council.verdict(&Facts { elapsed: external_votes::ticks(elapsed), ..spoken })
            == Verdict::Pass
    };
    Ok(json!({ "state": match now.checked_sub(entered) {
        Some(elapsed) if elapsed > longest => "Expired",
        Some(elapsed) if may_go_on(elapsed) => "Advanceable",
        Some(_) | None => "Active",
    } }))
}

fn holacracy_decision(given: &Input) -> Result<Value, VectorError> {
    let mut valid = Vec::new();
    for member in given.get("members")?.list()? {
        let who = member.get("who")?.text()?;
        let present = member.optional("present", Input::boolean)?.unwrap_or(true);
        let Some(tests) = member.find("objection") else { continue };
        let test = |key: &str| tests.find(key).map_or(Ok(false), |test| test.boolean());
        let objection = Objection {
            harms: test("a")?,
            is_new: test("b")?,
            is_not_safe: test("c")?,
            limits_own_role: test("d")?,
            breaks_constitution: test("e")?,
        };
        if present && objection.passes(&Test::ALL) {
            valid.push(who);
        }
    }
    Ok(json!({ "adopted": valid.is_empty(), "valid_objectors": valid }))
}

/// Computes whether rfcbot starts the final comment period, for which at most two reviewers may be
/// missing.
fn rfcbot_final_comment(given: &Input) -> Result<Value, VectorError> {
    let seats =
        |key: &str| given.get(key)?.whole().map(|number| u32::try_from(number).unwrap_or(u32::MAX));
    let reviewers = seats("reviewers")?;
    let approved = seats("approved")?;
    let concerns = seats("unresolved_concerns")?;
    let [electorate, pending] =
        [reviewers, concerns].map(|seats| Side { seats, ..Side::default() });
    let rule = Consent { missing: Some(2), ..Consent::blocked_by(1) };
    let facts = Facts { electorate, pending, tabled: false, ..head_count_facts(approved, 0) };
    Ok(json!({ "fcp_starts": rule.verdict(&facts) == Verdict::Pass }))
}

/// Computes Debian's thresholds. `Q` is half the square root of the number of developers, `K` the
/// sponsors that a resolution needs, and `3 Q` the votes that an option must get. The quorum rule
/// itself compares a count with `3 Q` exactly.
///
/// # Source
/// Debian constitution, 4.2 and A.6.
fn debian_resolution(given: &Input) -> Result<Value, VectorError> {
    let members = given.get("members")?;
    let developers = u32::try_from(members.whole()?)
        .map_err(|_| members.refused("fewer than 2^32", "use a realistic number of members"))?;
    let q = math::sqrt(developers.into()) / 2.0;
    Ok(json!({ "Q": q, "K": q.min(5.0), "quorum": 3.0 * q }))
}

fn participation_ema(given: &Input) -> Result<Value, VectorError> {
    let share = |given: &Input| {
        let share = given.exact()?;
        if share.num > share.den {
            Err(given.refused("a share from 0 to 1", "10 percent is 0.1"))
        } else {
            Ok(share)
        }
    };

    let min = share(&given.get("min_quorum")?)?;
    let max = share(&given.get("max_quorum")?)?;
    let mut usual = share(&given.get("ema0")?)?;

    let mut course = Vec::new();
    for turnout in given.get("turnouts")?.list()? {
        usual = turnout::next_usual(usual, share(&turnout)?);
        course.push(usual);
    }

    // Before the first vote there is a quorum too.
    let asked = if course.is_empty() { vec![usual] } else { course.clone() };
    let whole = Weight(1_000_000_000_000_000_000);
    let quorum = |usual: Ratio| {
        let facts =
            Facts { usual_turnout: usual, ..Facts::all_spoken(external_votes::side(whole)) };
        Quorum::FollowsTurnout { min, max }.gap(Rounding::Exact, &facts).needed.votes()
            / whole.votes()
    };
    let quorum: Vec<f64> = asked.into_iter().map(quorum).collect();
    Ok(
        json!({ "ema": course.into_iter().map(Ratio::value).collect::<Vec<f64>>(), "quorum": quorum }),
    )
}

fn dynamic_quorum(given: &Input) -> Result<Value, VectorError> {
    let whole = |key: &str| given.get(key)?.whole();
    let rule = turnout::Dynamic {
        min_bps: whole("min_bps")?,
        max_bps: whole("max_bps")?,
        coefficient_e6: whole("coefficient_e6")?,
    };
    let votes = rule.votes(whole("against")?, whole("supply")?);
    let votes = votes.ok_or_else(|| {
        given.refused("a supply above 0", "shares are undefined if the supply is 0")
    })?;
    Ok(json!({ "quorum_votes": votes }))
}

fn dao_fork_outcome(given: &Input) -> Result<Value, VectorError> {
    let [adjusted_supply, in_escrow] = given.tokens_at(["adjusted_supply", "in_escrow"])?;
    let fork =
        Fork { adjusted_supply, in_escrow, threshold_bps: given.get("threshold_bps")?.whole()? };
    let sent = fork.sent(given.get("treasury")?.tokens()?);
    Ok(
        json!({ "threshold": long(fork.threshold()), "can_execute": fork.executable(), "sent_to_fork": long(sent) }),
    )
}
