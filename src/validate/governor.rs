//! Validates token governors event by event: contracts record who did what and when, and the simulation's rules compute the
//! outcome.

use super::VectorError;
use super::accounts::Accounts;
use super::exact_numbers::long;
use super::external_votes::{self, ticks};
use super::input::Input;
use super::kind::Kind;
use super::state_machine_trace::Trace;
use super::weight_scaling;
use folkmoot_base::rules::deadline::{Early, Late};
use folkmoot_base::rules::exit::part_of;
use folkmoot_base::rules::majority::Majority;
use folkmoot_base::rules::quorum::Quorum;
use folkmoot_base::rules::{Count, Facts, Memory, Rule, Side, Timelock, Verdict, Vote};
use folkmoot_base::units::{Ratio, Ticks, Weight};
use serde_json::{Value, json};
use std::collections::BTreeSet;

pub(super) const KINDS: &[Kind] =
    &[Kind::rule("governor_oz.trace", openzeppelin_trace), Kind::rule("governor_bravo.trace", governor_bravo_trace)];

/// Something that happens to a proposal of a governor.
#[derive(Clone, Copy)]
enum Act<'v> {
    /// A ballot of an account.
    Vote(&'v str, u128, usize),
    Queue,
    Execute,
    Cancel,
}

/// Kinds of ballot, and their places in a tally.
const BALLOT_INDICES: &[(&str, usize)] = &[("for", 0), ("against", 1), ("abstain", 2)];
const ACTION_NAMES: &[(&str, Act<'static>)] =
    &[("queue", Act::Queue), ("execute", Act::Execute), ("cancel_by_proposer", Act::Cancel)];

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

/// The electorate in which a vote is counted: no rank of its five amounts is higher.
const MAX_RANK: u64 = 5;

/// What a proposal needs, in tokens.
struct Thresholds {
    quorum: u128,
    /// Builds the governor's kind of quorum from a weight.
    rule: fn(Weight) -> Quorum,
    /// Votes in favour that end the vote early.
    super_quorum: Option<u128>,
}

/// A proposal in the book of a governor.
struct Proposal<'v> {
    period: Ticks,
    late: Late,
    thresholds: Thresholds,
    /// The last moment before ballots are taken.
    snapshot: u64,
    tally: [u128; 3],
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
    fn new(given: &Input, thresholds: Thresholds, late: Late) -> Result<Proposal<'v>, VectorError> {
        let params = given.get("params")?;
        let snapshot = given.get("propose_at")?.whole()?.saturating_add(params.get("voting_delay")?.whole()?);
        Ok(Proposal {
            period: ticks(params.get("voting_period")?.whole()?),
            late,
            thresholds,
            snapshot,
            tally: [0; 3],
            memory: Memory::default(),
            voters: BTreeSet::new(),
            timelock: params.optional("timelock_delay", Input::whole)?.map(|delay| Timelock::of(ticks(delay))),
            grace: params.optional("grace_period", Input::whole)?,
            queued: None,
            executed: false,
            canceled: false,
        })
    }

    /// Returns the rule and the facts to put to it, with the tally and the thresholds replaced by their ranks.
    fn rule_and_facts(&self, now: u64) -> (Vote, Facts<'static>) {
        let ([yes, no, abstain], Thresholds { quorum, rule, super_quorum }) = (self.tally, &self.thresholds);
        let [yes, no, not_against, quorum, enough] =
            weight_scaling::ranks([yes, no, yes + abstain, *quorum, super_quorum.unwrap_or(0)]);
        let early = super_quorum.map_or(Early::Never, |_| Early::Super(Ratio { num: enough.0, den: MAX_RANK }));
        let vote = Vote { early, late: self.late, ..Vote::plain(Some(self.period), rule(quorum), Majority::Half) };
        let [yes, no, abstain] = [yes, no, Weight(not_against.0 - yes.0)].map(external_votes::side);
        let count = Count { yes, no, abstain };
        let everybody = Side { seats: u32::MAX, weight: Weight(MAX_RANK) };
        let elapsed = ticks(now.saturating_sub(self.snapshot.saturating_add(1)));
        (vote, Facts { elapsed, count, memory: self.memory, tabled: false, ..Facts::all_spoken(everybody) })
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
        let (vote, facts) = self.rule_and_facts(now);
        match (vote.verdict(&facts), self.queued) {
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
    fn apply_action(&mut self, now: u64, act: &Act<'v>) -> bool {
        let state = self.state(now);
        match *act {
            Act::Vote(voter, tokens, support) => {
                let taken = state == State::Active && self.voters.insert(voter);
                if taken {
                    self.tally[support] += tokens;
                    let (vote, facts) = self.rule_and_facts(now);
                    self.memory = vote.remember(&facts).unwrap_or(self.memory);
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
                    state == State::Queued && timelock.verdict(&Facts { elapsed, ..self.rule_and_facts(now).1 }) == Verdict::Pass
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
    fn replay_events(&mut self, given: &Input<'v>, accounts: &Accounts<'v>) -> Result<Value, VectorError> {
        let acts = Trace::read(given, |event| match event.find("op") {
            Some(op) => op.word(ACTION_NAMES),
            None => {
                let (voter, tokens) = accounts.find(&event.get("voter")?)?;
                Ok(Act::Vote(voter, tokens, event.get("support")?.word(BALLOT_INDICES)?))
            }
        })?;
        let left = acts.replay(self, Proposal::apply_action, |proposal, now| json!(format!("{:?}", proposal.state(now))));
        let [yes, no, abstain] = self.tally.map(long);
        let length = self.rule_and_facts(0).0.wakes_after(self.memory).map_or(0, |length| length.0.into());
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

fn openzeppelin_trace(given: &Input) -> Result<Value, VectorError> {
    let (params, accounts) = (given.get("params")?, Accounts::read(given)?);
    let tokens = |key: &str| params.optional(key, Input::tokens);
    let whole = |key: &str| params.optional(key, Input::whole);
    let (fixed, super_quorum) = (tokens("quorum_abs")?, tokens("super_quorum_abs")?);
    // A file may state the supply even where a fixed quorum makes it irrelevant.
    tokens("supply_at_snapshot")?;
    let share = Ratio::new(whole("quorum_num")?.unwrap_or(0), whole("quorum_den")?.unwrap_or(PERCENT));
    let share = share.ok_or_else(|| params.refused("a `quorum_den` above 0", "OpenZeppelin's own is 100"))?;
    let quorum = match fixed {
        Some(votes) => votes,
        None => {
            let supply = params.get("supply_at_snapshot")?.tokens()?;
            params.get("quorum_num")?;
            part_of(supply, share.num.into(), share.den.into())
        }
    };
    let rule = |votes: Weight| Quorum::ForAndAbstain(Ratio { num: votes.0, den: MAX_RANK });
    let late = whole("late_quorum_extension")?.map_or(Late::Never, |time| Late::QuorumExtends(ticks(time)));
    Proposal::new(given, Thresholds { quorum, rule, super_quorum }, late)?.replay_events(given, &accounts)
}

fn governor_bravo_trace(given: &Input) -> Result<Value, VectorError> {
    let (params, accounts) = (given.get("params")?, Accounts::read(given)?);
    let thresholds = Thresholds { quorum: params.get("quorum_votes")?.tokens()?, rule: Quorum::ForWeight, super_quorum: None };
    params.get("timelock_delay")?;
    params.get("grace_period")?;
    let mut found = Proposal::new(given, thresholds, Late::Never)?.replay_events(given, &accounts)?;
    // It has no deadline that moves.
    found.as_object_mut().map(|found| found.remove("deadline"));
    Ok(found)
}
