//! Governors of tokens, event by event: contracts keep the book of who did what and when, and the rules that simulations run say what it
//! comes to.

use super::VectorError;
use super::accounts::Accounts;
use super::exact::long;
use super::input::Input;
use super::kinds::Kind;
use super::live::{Unit, ticks};
use super::trace::Trace;
use folkmoot_base::rules::deadline::{Early, Late};
use folkmoot_base::rules::majority::Majority;
use folkmoot_base::rules::quorum::{Quorum, Rounding};
use folkmoot_base::rules::{Count, Facts, Memory, Rule, Side, Timelock, Verdict, Vote};
use folkmoot_base::units::{Ratio, Weight};
use serde_json::{Value, json};
use std::collections::BTreeSet;

pub(super) const KINDS: &[Kind] = &[Kind::rule("governor_oz.trace", openzeppelin), Kind::rule("governor_bravo.trace", compound)];

/// Something that happens to a proposal of a governor.
#[derive(Clone, Copy)]
enum Act<'v> {
    /// A ballot of an account.
    Vote(&'v str, Weight, Support),
    Queue,
    Execute,
    Cancel,
}

/// The side of a count that a ballot is added to.
type Support = fn(&mut Count) -> &mut Side;

const SUPPORT: &[(&str, Support)] =
    &[("for", |count| &mut count.yes), ("against", |count| &mut count.no), ("abstain", |count| &mut count.abstain)];
const ACTS: &[(&str, Act<'static>)] = &[("queue", Act::Queue), ("execute", Act::Execute), ("cancel_by_proposer", Act::Cancel)];

/// As contracts call it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    Pending,
    Active,
    Canceled,
    Defeated,
    Succeeded,
    Queued,
    Expired,
    Executed,
}

/// A proposal in the book of a governor.
struct Proposal<'v> {
    vote: Vote,
    /// The last moment before ballots are taken.
    snapshot: u64,
    electorate: Weight,
    count: Count,
    memory: Memory,
    voters: BTreeSet<&'v str>,
    /// What it waits in once it is queued; `None` where it is carried out at once.
    timelock: Option<Timelock>,
    /// Compound's: how long what is ready may be carried out. Its proposers may take it back until then, others while it is pending.
    grace: Option<u64>,
    queued: Option<u64>,
    executed: bool,
    canceled: bool,
}

impl<'v> Proposal<'v> {
    fn new(given: &Input, vote: Vote, electorate: Weight) -> Result<Proposal<'v>, VectorError> {
        let params = given.get("params")?;
        let snapshot = given.get("propose_at")?.whole()?.saturating_add(params.get("voting_delay")?.whole()?);
        Ok(Proposal {
            vote,
            snapshot,
            electorate,
            count: Count::default(),
            memory: Memory::default(),
            voters: BTreeSet::new(),
            timelock: params.optional("timelock_delay", Input::whole)?.map(|delay| Timelock::of(ticks(delay))),
            grace: params.optional("grace_period", Input::whole)?,
            queued: None,
            executed: false,
            canceled: false,
        })
    }

    fn facts(&self, now: u64) -> Facts<'static> {
        let everybody = Side { seats: u32::MAX, weight: self.electorate };
        let elapsed = ticks(now.saturating_sub(self.snapshot.saturating_add(1)));
        Facts { elapsed, count: self.count, memory: self.memory, tabled: false, ..Facts::all_spoken(everybody) }
    }

    fn state(&self, now: u64) -> State {
        if self.executed {
            return State::Executed;
        }
        if self.canceled {
            return State::Canceled;
        }
        if now <= self.snapshot {
            return State::Pending;
        }
        match (self.vote.verdict(&self.facts(now)), self.queued) {
            (Verdict::Open, _) => State::Active,
            (Verdict::Block | Verdict::Lapse, _) => State::Defeated,
            (Verdict::Pass, None) => State::Succeeded,
            (Verdict::Pass, Some(queued)) => {
                let delay = self.timelock.as_ref().map_or(0, |timelock| timelock.delay.0.into());
                let is_late = self.grace.is_some_and(|grace| now - queued >= grace.saturating_add(delay));
                if is_late { State::Expired } else { State::Queued }
            }
        }
    }

    /// Whether the contract takes it; what it refuses changes nothing.
    fn act(&mut self, now: u64, act: &Act<'v>) -> bool {
        let state = self.state(now);
        match *act {
            Act::Vote(voter, weight, support) => {
                let taken = state == State::Active && self.voters.insert(voter);
                if taken {
                    support(&mut self.count).add(weight);
                    self.memory = self.vote.remember(&self.facts(now)).unwrap_or(self.memory);
                }
                taken
            }
            Act::Queue => {
                let taken = self.timelock.is_some() && state == State::Succeeded;
                self.queued = if taken { Some(now) } else { self.queued };
                taken
            }
            Act::Execute => {
                let waited = |timelock: &Timelock| {
                    let elapsed = ticks(now - self.queued.unwrap_or(now));
                    state == State::Queued && timelock.verdict(&Facts { elapsed, ..self.facts(now) }) == Verdict::Pass
                };
                let taken = self.timelock.as_ref().map_or(state == State::Succeeded, waited);
                self.executed |= taken;
                taken
            }
            Act::Cancel => {
                let taken = if self.grace.is_some() { state != State::Executed } else { state == State::Pending };
                self.canceled |= taken;
                taken
            }
        }
    }

    /// Leads it through everything that happens to it.
    fn lead(&mut self, given: &Input<'v>, accounts: &Accounts<'v>, unit: Unit) -> Result<Value, VectorError> {
        let acts = Trace::read(given, |event| match event.find("op") {
            Some(op) => op.word(ACTS),
            None => {
                let (voter, weight) = accounts.find(&event.get("voter")?)?;
                Ok(Act::Vote(voter, unit.weight(weight), event.get("support")?.word(SUPPORT)?))
            }
        })?;
        let left = acts.lead(self, Proposal::act, |proposal, now| json!(format!("{:?}", proposal.state(now))));
        let Count { yes, no, abstain } = self.count;
        let [yes, no, abstain] = [yes, no, abstain].map(|side| long(unit.tokens(side.weight)));
        let length = self.vote.wakes_after(self.memory).map_or(0, |length| length.0.into());
        Ok(json!({
            "states": left.seen,
            "tally": { "for_": yes, "against": no, "abstain": abstain },
            "deadline": self.snapshot.saturating_add(length),
            "rejected_events": left.refused,
        }))
    }
}

/// OpenZeppelin's own denominator of a quorum.
const PERCENT: u64 = 100;

fn openzeppelin(given: &Input) -> Result<Value, VectorError> {
    let (params, accounts) = (given.get("params")?, Accounts::read(given)?);
    let tokens = |key: &str| params.optional(key, Input::tokens);
    let (fixed, supply, enough) = (tokens("quorum_abs")?, tokens("supply_at_snapshot")?, tokens("super_quorum_abs")?);
    let amounts: Vec<u128> = [fixed, supply, enough].into_iter().flatten().collect();
    let (unit, held) = accounts.unit(given, &amounts)?;
    let electorate = Weight(supply.map_or(held, |supply| unit.weight(supply)).0.max(1));
    let share = Ratio::new(
        params.optional("quorum_num", Input::whole)?.unwrap_or(0),
        params.optional("quorum_den", Input::whole)?.unwrap_or(PERCENT),
    );
    let share = share.ok_or_else(|| params.refused("a `quorum_den` above 0", "OpenZeppelin's own is 100"))?;
    let of_all = |votes: u128| Ratio { num: unit.weight(votes).0, den: electorate.0 };
    let (share, rounding) = match fixed {
        Some(votes) => (of_all(votes), Rounding::Exact),
        None => {
            params.get("supply_at_snapshot")?;
            params.get("quorum_num")?;
            (share, Rounding::Floor)
        }
    };
    let period = ticks(params.get("voting_period")?.whole()?);
    let vote = Vote {
        rounding,
        early: enough.map_or(Early::Never, |votes| Early::Super(of_all(votes))),
        late: params
            .optional("late_quorum_extension", Input::whole)?
            .map_or(Late::Never, |time| Late::QuorumExtends(ticks(time))),
        ..Vote::plain(Some(period), Quorum::ForAndAbstain(share), Majority::Half)
    };
    Proposal::new(given, vote, electorate)?.lead(given, &accounts, unit)
}

fn compound(given: &Input) -> Result<Value, VectorError> {
    let (params, accounts) = (given.get("params")?, Accounts::read(given)?);
    let votes = params.get("quorum_votes")?.tokens()?;
    let (unit, held) = accounts.unit(given, &[votes])?;
    let period = ticks(params.get("voting_period")?.whole()?);
    let vote = Vote::plain(Some(period), Quorum::ForWeight(unit.weight(votes)), Majority::Half);
    params.get("timelock_delay")?;
    params.get("grace_period")?;
    let mut found = Proposal::new(given, vote, held)?.lead(given, &accounts, unit)?;
    // It has no deadline that moves.
    found.as_object_mut().map(|found| found.remove("deadline"));
    Ok(found)
}
