//! Validates delegation, exit and continuous approval.

use super::VectorError;
use super::exact_numbers::long;
use super::input::Input;
use super::kind::Kind;
use super::{external_votes, weight_scaling};
use folkmoot_base::power::{BigUint, Fraction};
use folkmoot_base::rules::delegation::liquid::follow;
use folkmoot_base::rules::exit::part_of;
use folkmoot_base::rules::hat::lifts;
use folkmoot_base::rules::majority::Majority;
use folkmoot_base::rules::optimistic::Objections;
use folkmoot_base::rules::quorum::{Quorum, Rounding, least};
use folkmoot_base::rules::weight::Curve;
use folkmoot_base::rules::{Facts, Optimistic, Rule, Verdict, Vote};
use folkmoot_base::units::{Ratio, Ticks, Weight};
use serde_json::{Map, Value, json};
use std::collections::{BTreeMap, BTreeSet};

pub(super) const VECTOR_KINDS: &[Kind] = &[
    Kind::rule("delegated_vote.cosmos", cosmos_tally),
    Kind::rule("delegation.resolve", resolve_delegations),
    Kind::rule("continuous_approval.chief", ds_chief_trace),
    Kind::rule("exit.pro_rata", pro_rata_exit),
    Kind::rule("exit.pro_rata_sequence", sequential_exit_payouts),
    Kind::rule("exit.uncommitted", uncommitted_exit_share),
    Kind::rule("voting.quadratic_cost", quadratic_cost),
];

/// The kinds of ballot in Cosmos, each with its index in the tally.
const BALLOT_SLOTS: &[(&str, usize)] =
    &[("yes", 0), ("abstain", 1), ("no", NO_VOTE_SLOT), ("veto", 3), ("spam", SPAM_VOTE_SLOT)];
const NO_VOTE_SLOT: usize = 2;
const SPAM_VOTE_SLOT: usize = 4;

/// An amount of stake, its owner's ballot, and the index of the delegate who votes if the owner
/// does not.
struct Stake {
    amount: u128,
    vote: Option<usize>,
    delegate: Option<usize>,
}

/// Reads the delegates' own stakes, followed by the stakes delegated to them.
fn read_stakes(given: &Input) -> Result<Vec<Stake>, VectorError> {
    let votes = given
        .get("votes")?
        .entries()?
        .into_iter()
        .map(|(name, vote)| Ok((name, vote.word(BALLOT_SLOTS)?)));
    let votes = votes.collect::<Result<BTreeMap<_, _>, VectorError>>()?;
    let delegates = given.get("delegates")?.entries()?;
    let own = |(name, own): &(&str, Input)| {
        Ok(Stake { amount: own.tokens()?, vote: votes.get(name).copied(), delegate: None })
    };
    let mut stakes = delegates.iter().map(own).collect::<Result<Vec<Stake>, VectorError>>()?;
    for entry in given.get("delegations")?.list()? {
        let to = entry.get("to")?;
        let delegate = delegates.iter().position(|(name, _)| Some(*name) == to.text().ok());
        let delegate = delegate
            .ok_or_else(|| to.refused("a delegate listed in `delegates`", "correct the name"))?;
        let amount = entry.get("amount")?.tokens()?;
        let vote = votes.get(entry.get("from")?.text()?).copied();
        stakes.push(Stake { amount, vote, delegate: Some(delegate) });
    }
    Ok(stakes)
}

/// Tallies a Cosmos proposal, testing in this order for spam, quorum, veto and majority. An
/// optimistic proposal accepts only "no" and "spam" ballots, and passes if voters stay silent.
///
/// # Source
/// cosmos/cosmos-sdk, `x/gov/keeper/tally.go` with ADR-069. The ADR says that spam has to exceed
/// the rest, the code does not.
fn cosmos_tally(given: &Input) -> Result<Value, VectorError> {
    let params = given.get("params")?;
    let share = |key: &str| params.get(key)?.exact();
    let burns = |key: &str| params.get(key)?.boolean();
    let standard = (share("quorum")?, share("threshold")?);
    let vetoed = share("veto")?;
    let expedited = (share("expedited_quorum")?, share("expedited_threshold")?);
    let rejected = share("optimistic_rejected")?;
    let burns_without_quorum = burns("burn_on_no_quorum")?;
    let burns_by_veto = burns("burn_on_veto")?;

    let asked = given.get("type")?.word(&[
        ("standard", Some(standard)),
        ("expedited", Some(expedited)),
        ("optimistic", None),
    ])?;

    let stakes = read_stakes(given)?;
    let mut tally = [0; 5];
    for (place, stake) in stakes.iter().enumerate() {
        let voter =
            follow(place, Some(1), |at| stakes[at].delegate, |at| stakes[at].vote.is_some());
        let vote = voter.and_then(|(voter, _)| stakes[voter].vote);
        if let Some(vote) =
            vote.filter(|vote| asked.is_some() || [NO_VOTE_SLOT, SPAM_VOTE_SLOT].contains(vote))
        {
            tally[vote] += stake.amount;
        }
    }
    let [yes, abstain, no, veto, spam] = tally;
    let voting = tally.iter().sum::<u128>();
    let total: u128 = stakes.iter().map(|stake| stake.amount).sum();

    let carries = |majority: fn(Ratio) -> Majority, share: Ratio, part: u128, whole: u128| {
        let vote = Vote::plain(Some(Ticks(1)), Quorum::None, majority(share));
        external_votes::split(given, share, [part, whole])
            .map(|facts| vote.verdict(&facts) == Verdict::Pass)
    };
    let (passes, burns) = if carries(Majority::AtLeastOfCast, Ratio::HALF, spam, voting)? {
        (false, true)
    } else if let Some((quorum, threshold)) = asked {
        if !Quorum::Participation(quorum)
            .is_met(Rounding::Exact, &external_votes::turnout(given, quorum, [voting, total])?)
        {
            (false, burns_without_quorum)
        } else if carries(Majority::AboveOfCast, vetoed, veto, voting)? {
            (false, burns_by_veto)
        } else {
            (carries(Majority::Above, threshold, yes, voting - abstain)?, false)
        }
    } else {
        let review = Optimistic::of(Ticks(0), Objections::WeightAbove(rejected));
        let [objections, all] =
            weight_scaling::fraction(given, rejected, [no, total])?.map(external_votes::side);
        (
            total > 0
                && review.verdict(&Facts { objections, ..Facts::all_spoken(all) }) == Verdict::Pass,
            false,
        )
    };

    Ok(json!({
        "passes": passes,
        "burn_deposit": burns,
        "tally": BALLOT_SLOTS.iter().map(|(name, place)| ((*name).to_owned(), long(tally[*place]))).collect::<Map<String, Value>>(),
        "power_voting": long(voting),
        "power_total": long(total),
    }))
}

fn resolve_delegations(given: &Input) -> Result<Value, VectorError> {
    let n = given.get("n")?.small_count()?;
    let mut delegates = vec![None; n];
    for (from, to) in given.get("delegate")?.entries()? {
        let target = to.count()? as usize;
        match from.parse::<usize>() {
            Ok(from) if from < n && target < n => delegates[from] = Some(target),
            _ => {
                return Err(
                    to.refused("two members by number, from 0 to below `n`", "correct the numbers")
                );
            }
        }
    }

    let next = |at: usize| delegates[at].filter(|next| *next != at);
    let mut weights = vec![0_u64; n];
    let mut lost = 0_u64;
    for start in 0..n {
        match follow(start, None, next, |at| next(at).is_none()) {
            Some((voter, _)) => weights[voter] += 1,
            None => lost += 1,
        }
    }

    let reported: Map<String, Value> = weights
        .iter()
        .enumerate()
        .map(|(member, weight)| (member.to_string(), json!(weight)))
        .collect();
    Ok(
        json!({ "weights": reported, "lost_to_cycles": lost, "max_weight": weights.iter().max().copied().unwrap_or(0) }),
    )
}

/// A call to Maker's `DSChief` contract.
#[derive(Clone, Copy)]
enum DsChiefOperation {
    Lock,
    Free,
    Vote,
    Lift,
}

/// Tokens that a holder has locked, and whom they approve.
#[derive(Default)]
struct TokenHolder<'v> {
    locked_tokens: u128,
    approved_candidates: BTreeSet<&'v str>,
}

fn approval_weight(holders: &BTreeMap<&str, TokenHolder>, candidate: &str) -> u128 {
    holders
        .values()
        .filter(|holder| holder.approved_candidates.contains(candidate))
        .map(|holder| holder.locked_tokens)
        .sum()
}

/// Replays calls to Maker's `DSChief`. A candidate with more approval than the one in power (the
/// "hat") can be lifted into power. There is no quorum and no deadline, and the hat stays when its
/// supporters leave.
///
/// # Source
/// dapphub/ds-chief @4a833cda, `src/chief.sol`. Departs from it in that a slate may name its
/// candidates in any order.
fn ds_chief_trace(given: &Input) -> Result<Value, VectorError> {
    let ops = [
        ("lock", DsChiefOperation::Lock),
        ("free", DsChiefOperation::Free),
        ("vote", DsChiefOperation::Vote),
        ("lift", DsChiefOperation::Lift),
    ];
    let most = given.get("max_yays")?.count()? as usize;

    let mut holders = BTreeMap::<&str, TokenHolder>::new();
    let mut candidates = BTreeSet::new();
    let mut hat = None;
    let mut hats = Vec::new();
    let mut refused = Vec::new();
    for (idx, event) in given.get("events")?.list()?.iter().enumerate() {
        let who = || event.get("who")?.text();
        let amount = || event.get("amount")?.tokens();
        let taken = match event.get("op")?.word(&ops)? {
            DsChiefOperation::Lock => {
                let holder = holders.entry(who()?).or_default();
                holder.locked_tokens += amount()?;
                true
            }
            DsChiefOperation::Free => {
                let holder = holders.entry(who()?).or_default();
                let left = holder.locked_tokens.checked_sub(amount()?);
                holder.locked_tokens = left.unwrap_or(holder.locked_tokens);
                left.is_some()
            }
            DsChiefOperation::Vote => {
                let named = event.get("slate")?.each(Input::text)?;
                let slate: BTreeSet<&str> = named.iter().copied().collect();
                candidates.extend(&slate);
                let holder = holders.entry(who()?).or_default();
                let taken = slate.len() == named.len() && named.len() <= most;
                if taken {
                    holder.approved_candidates = slate;
                }
                taken
            }
            DsChiefOperation::Lift => {
                let candidate = event.get("candidate")?.text()?;
                candidates.insert(candidate);
                let taken = lifts(
                    approval_weight(&holders, candidate),
                    hat.map_or(0, |hat| approval_weight(&holders, hat)),
                );
                hat = if taken { Some(candidate) } else { hat };
                taken
            }
        };
        if !taken {
            refused.push(idx);
        }
        hats.push(hat);
    }

    let approvals =
        candidates.into_iter().map(|name| (name.to_owned(), long(approval_weight(&holders, name))));
    Ok(
        json!({ "hat_after_each": hats, "approvals": approvals.collect::<Map<String, Value>>(), "rejected_events": refused }),
    )
}

fn pro_rata_exit(given: &Input) -> Result<Value, VectorError> {
    let treasury = given.get("treasury")?.each(Input::tokens)?;
    let burn = given.get("burn")?;
    let total = given.get("total_shares_and_loot")?.tokens()?;
    let burnt = burn.tokens()?;
    burn.require(burnt <= total, "at most all shares and loot", "more cannot be burnt")?;
    let paid: Vec<u128> = treasury.iter().map(|balance| part_of(*balance, burnt, total)).collect();
    let left: Vec<Value> = treasury.iter().zip(&paid).map(|(had, paid)| long(had - paid)).collect();
    Ok(
        json!({ "payout": paid.into_iter().map(long).collect::<Vec<Value>>(), "treasury_after": left }),
    )
}

/// Computes the exact payouts of members who leave one after another with their whole share.
fn sequential_exit_payouts(given: &Input) -> Result<Value, VectorError> {
    let order = given.get("order")?;
    let places = order.each(Input::count)?;
    let mut pool = Fraction { num: given.get("treasury")?.tokens()?.into(), den: 1_u8.into() };
    let mut left: Vec<Option<u128>> =
        given.get("shares")?.each(Input::tokens)?.into_iter().map(Some).collect();

    let mut payouts = Vec::new();
    for place in places {
        let total: BigUint = left.iter().flatten().sum();
        let own =
            left.get_mut(place as usize).and_then(Option::take).filter(|_| total > BigUint::ZERO);
        let own = own.ok_or_else(|| {
            order.refused(
                "indices (from 0) of members with holdings, each listed once",
                "correct the order",
            )
        })?;
        let part = |shares: BigUint| {
            Fraction::new(&pool.num * shares, &pool.den * &total).expect("somebody holds something")
        };
        payouts.push(part(own.into()).to_string());
        pool = part(&total - own);
    }

    Ok(json!({ "payouts": payouts }))
}

/// Computes a leaver's exact payout from the uncommitted funds: either the leaver's own uncommitted
/// contribution, or a share of all uncommitted funds.
fn uncommitted_exit_share(given: &Input) -> Result<Value, VectorError> {
    let total = given.get("total")?.whole()?;
    let committed = given.get("committed")?.whole()?;
    let free = total.saturating_sub(committed);
    let own = given.optional("own_uncommitted", Input::whole)?;
    let own = own.map(|own| (own.min(free), Ratio { num: 1, den: 1 }));
    let share = given.optional("share", Input::exact)?.map(|share| (free, share));
    let mode = given.get("mode")?;
    let due = mode.word(&[("own_uncommitted", own), ("pro_rata_uncommitted", share)])?;
    let due = due.ok_or_else(|| {
        mode.refused(
            "`own_uncommitted` or `share`, depending on the mode",
            "add what the mode needs",
        )
    });
    let (whole, share) = due?;

    let paid = Fraction::new(BigUint::from(whole) * share.num.min(share.den), share.den.into())
        .expect("a ratio is not divided by zero");
    let left = Fraction { num: &paid.den * total - &paid.num, den: paid.den.clone() };
    Ok(
        json!({ "payout": paid.to_string(), "total_after": left.to_string(), "committed_after": committed }),
    )
}

/// Computes the cost of each number of votes under square-root weighting: the smallest holding that
/// gives those votes. Whole votes are spread as evenly as possible over `sybils` accounts.
fn quadratic_cost(given: &Input) -> Result<Value, VectorError> {
    // The square of more votes does not fit into a weight.
    const MAX_VOTES: u64 = 4_000_000;
    let votes = given.get("votes")?;
    let accounts = given.optional("sybils", Input::whole)?.unwrap_or(1);

    let price = |votes: u64| {
        let enough = |held: u64| {
            Curve::SquareRoot.of(Weight(held * Weight::ONE.0)).0 >= votes * Weight::ONE.0
        };
        (votes <= MAX_VOTES).then(|| least(votes * votes, enough))
    };
    let cost = |votes: u64| {
        let each = votes.checked_div(accounts)?;
        let more = votes.checked_rem(accounts)?;
        more.checked_mul(price(each + 1)?)?
            .checked_add((accounts - more).checked_mul(price(each)?)?)
    };

    let cost: Option<Vec<u64>> = votes.wholes()?.into_iter().map(cost).collect();
    let cost = cost.ok_or_else(|| {
        votes.refused("votes of at least one account", "their price must fit into 64 bits")
    })?;
    Ok(json!({ "cost": cost }))
}
