//! Validates token and stakeholder vetoes with the simulation's review rule.

use super::VectorError;
use super::accounts::Accounts;
use super::exact_numbers::long;
use super::external_votes::{self, ticks};
use super::input::Input;
use super::kind::Kind;
use super::state_machine_trace::Trace;
use super::weight_scaling;
use folkmoot_base::power::Fraction;
use folkmoot_base::rules::optimistic::{Bites, GroupTier, Objections};
use folkmoot_base::rules::{Facts, GroupFacts, Optimistic, Rule, Side, Verdict};
use folkmoot_base::units::{Ratio, Ticks, Weight};
use serde_json::{Value, json};
use std::collections::BTreeSet;

pub(super) const VECTOR_KINDS: &[Kind] = &[
    Kind::rule("optimistic_veto.aragon", aragon_veto),
    Kind::rule("optimistic_veto.snapshot_x", snapshot_x_status),
    Kind::rule("stakeholder_veto.optimism", stakeholder_veto),
    Kind::rule("stakeholder_quorum.optimism", stakeholder_quorum),
];

/// Returns the verdict of an optimistic review after `elapsed`, when `objections` of the total
/// weight `all` object.
fn verdict_after(rule: &Optimistic, elapsed: Ticks, objections: Weight, all: Weight) -> Verdict {
    rule.verdict(&Facts {
        elapsed,
        objections: external_votes::side(objections),
        ..Facts::all_spoken(external_votes::side(all))
    })
}

/// Aragon counts shares in millionths.
const PARTS_PER_MILLION: u64 = 1_000_000;

/// The state of a proposal under Aragon's veto: the vetoes so far, and whether it was executed.
#[derive(Default)]
struct Vetoes<'v> {
    veto_weight: u128,
    vetoers: BTreeSet<&'v str>,
    is_executed: bool,
}

fn aragon_veto<'v>(given: &Input<'v>) -> Result<Value, VectorError> {
    let accounts = Accounts::read(given)?;
    let whole = |key: &str| given.get(key)?.whole();
    let power = given.get("total_power")?.tokens()?;
    let num = whole("min_veto_ratio_ppm")?;
    let start = whole("start")?;
    let end = whole("end")?;
    let is_valid = power > 0 && (1..=PARTS_PER_MILLION).contains(&num);
    given.require(
        is_valid,
        "voting power above 0 and a ratio from 1 to 1000000",
        "the contract rejects other values",
    )?;

    let share = Ratio { num, den: PARTS_PER_MILLION };
    let window = ticks(end.saturating_sub(start));
    let rule =
        Optimistic { bites: Bites::AtEnd, ..Optimistic::of(window, Objections::Weight(share)) };
    let verdict = |elapsed: Ticks, tally: u128| {
        let [tally, all] = weight_scaling::fraction(given, share, [tally, power])
            .expect("the share has six decimals");
        verdict_after(&rule, elapsed, tally, all)
    };
    let is_vetoed = |tally: u128| verdict(window, tally) == Verdict::Block;
    let says = |vetoes: &Vetoes, now: u64, word: Verdict| {
        let elapsed = now.checked_sub(start).map(ticks);
        !vetoes.is_executed
            && elapsed.is_some_and(|elapsed| verdict(elapsed, vetoes.veto_weight) == word)
    };

    // The rule decides which way the threshold is rounded.
    let rounded_down = share.floor_of_tokens(power);
    let min_veto_power = rounded_down + u128::from(!is_vetoed(rounded_down));

    // An event is a veto, unless it executes.
    let trace = Trace::read(given, |event| match event.find("op") {
        Some(op) => op.word(&[("execute", None)]),
        None => accounts.find(&event.get("voter")?).map(Some),
    })?;
    let act = |vetoes: &mut Vetoes<'v>, now, veto: &Option<(&'v str, u128)>| match *veto {
        Some((holder, power)) => {
            let taken =
                says(vetoes, now, Verdict::Open) && power > 0 && vetoes.vetoers.insert(holder);
            vetoes.veto_weight += if taken { power } else { 0 };
            taken
        }
        None => {
            let taken = says(vetoes, now, Verdict::Pass);
            vetoes.is_executed |= taken;
            taken
        }
    };

    let mut vetoes = Vetoes::default();
    let left = trace.replay(&mut vetoes, act, |vetoes, now| {
        json!({
            "open": says(vetoes, now, Verdict::Open),
            "vetoed": is_vetoed(vetoes.veto_weight),
            "can_execute": says(vetoes, now, Verdict::Pass),
        })
    });

    Ok(json!({
        "min_veto_power": long(min_veto_power),
        "veto_tally": long(vetoes.veto_weight),
        "executed": vetoes.is_executed,
        "at": left.seen,
        "rejected_events": left.refused,
    }))
}

fn snapshot_x_status(given: &Input) -> Result<Value, VectorError> {
    let whole = |key: &str| given.get(key)?.whole();
    let now = whole("t")?;
    let start = whole("start")?;
    let min_end = whole("min_end")?;
    let end = whole("max_end")?;
    let [quorum, against] = weight_scaling::ranks(given.tokens_at(["quorum", "votes_against"])?);
    let rule = Optimistic {
        bites: Bites::AtOnce,
        ..Optimistic::of(ticks(end.saturating_sub(start)), Objections::Votes(quorum))
    };
    Ok(
        json!({ "status": match verdict_after(&rule, ticks(now.saturating_sub(start)), against, against) {
        Verdict::Block => "Rejected",
        _ if now < start => "VotingDelay",
        Verdict::Open if now < min_end => "VotingPeriod",
        Verdict::Open => "VotingPeriodAccepted",
        Verdict::Pass | Verdict::Lapse => "Accepted",
    } }),
    )
}

/// The percentage of its votes with which each of two, three or four groups must object to veto a
/// proposal. The first row is for the first round, the second for an appeal.
///
/// # Source
/// ethereum-optimism/OPerating-manual `manual.md` v1.0.0, "Veto Procedure".
const VETO_THRESHOLD_TIERS: [[u64; 3]; 2] = [[17, 14, 11], [23, 20, 17]];

fn stakeholder_veto(given: &Input) -> Result<Value, VectorError> {
    let shares = given.get("veto_share_by_group")?.entries()?;
    let group = |(_, share): &(&str, Input)| {
        let Ratio { num, den } = share.exact()?;
        let electorate = external_votes::side(Weight(den));
        let objections = external_votes::side(Weight(num));
        Ok(GroupFacts { electorate, objections, ..GroupFacts::default() })
    };
    let groups = shares.iter().map(group).collect::<Result<Vec<GroupFacts>, VectorError>>()?;
    let percents = VETO_THRESHOLD_TIERS[usize::from(given.get("appeal_round")?.boolean()?)];
    let tier =
        |(count, percent): (u32, u64)| GroupTier { count, each: Ratio { num: percent, den: 100 } };
    let tiers = (2..).zip(percents).map(tier).collect();
    let rule =
        Optimistic { bites: Bites::AtEnd, ..Optimistic::of(Ticks(1), Objections::Groups(tiers)) };
    let facts = Facts { elapsed: Ticks(1), groups: &groups, ..Facts::all_spoken(Side::default()) };
    Ok(json!({ "vetoed": rule.verdict(&facts) == Verdict::Block }))
}

/// Computes Optimism's joint turnout, in which the Token House counts for half and each group of
/// citizens for a sixth. The quorum is at least 30 %.
fn stakeholder_quorum(given: &Input) -> Result<Value, VectorError> {
    let turnout = given.get("turnout")?;
    let share = |key: &str| turnout.get(key)?.exact();
    let citizens = [share("end_users")?, share("apps")?, share("chains")?];
    let token_house = share("token_house")?;
    let plus = |sum: Fraction, share: Ratio| {
        let num = sum.num * share.den + &sum.den * share.num;
        Fraction { num, den: sum.den * share.den }
    };
    let nobody = Fraction { num: 0_u8.into(), den: 1_u8.into() };
    let all = citizens.into_iter().fold(nobody, plus);
    let citizens_house = Fraction { den: all.den * 3_u8, ..all };
    let joint = plus(citizens_house.clone(), token_house);
    let joint = Fraction { den: joint.den * 2_u8, ..joint };
    let is_met = &joint.num * 10_u8 >= &joint.den * 3_u8;
    Ok(
        json!({ "citizens_house": citizens_house.value(), "joint": joint.value(), "joint_quorum_met": is_met }),
    )
}
