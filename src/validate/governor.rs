//! Validates token governors event by event: contracts record who did what and when, and the
//! simulation's rules compute the outcome.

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

pub(super) const VECTOR_KINDS: &[Kind] = &[
    Kind::rule("governor_oz.trace", openzeppelin_trace),
    Kind::rule("governor_bravo.trace", governor_bravo_trace),
];

/// Something that happens to a proposal of a governor.
#[derive(Clone, Copy)]
enum ProposalAction<'v> {
    /// A ballot, with the account's name, its tokens and the ballot's index in the tally.
    Vote(&'v str, u128, usize),
    Queue,
    Execute,
    Cancel,
}

/// The kinds of ballot, each with its index in a tally.
const BALLOT_INDICES: &[(&str, usize)] = &[("for", 0), ("against", 1), ("abstain", 2)];
const ACTION_NAMES: &[(&str, ProposalAction<'static>)] = &[
    ("queue", ProposalAction::Queue),
    ("execute", ProposalAction::Execute),
    ("cancel_by_proposer", ProposalAction::Cancel),
];

/// The state of a proposal, named as in the governor contracts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ProposalState {
    Pending,
    Active,
    Canceled,
    Defeated,
    Succeeded,
    Queued,
    Expired,
    Executed,
}

/// The total weight of the electorate once a vote's five amounts are replaced by their ranks. No
/// rank is higher.
const MAX_AMOUNT_RANK: u64 = 5;

/// What a proposal needs, in tokens.
struct Thresholds {
    quorum: u128,
    /// Builds the governor's kind of quorum from a weight.
    to_rule: fn(Weight) -> Quorum,
    /// Votes in favour that end the vote early.
    super_quorum: Option<u128>,
}

/// A proposal as a governor contract stores it.
struct Proposal<'v> {
    period: Ticks,
    late_rule: Late,
    thresholds: Thresholds,
    /// The last moment before ballots are taken.
    snapshot_time: u64,
    tally: [u128; 3],
    vote_rule_state: Memory,
    voters: BTreeSet<&'v str>,
    /// The timelock in which a queued proposal waits; `None` if the proposal can be executed at
    /// once.
    timelock: Option<Timelock>,
    /// How long a proposal can be executed after its timelock, in Compound's governor. With a grace
    /// period, the proposer may cancel until execution; without one, only while the proposal is
    /// pending.
    grace_period: Option<u64>,
    queued_at: Option<u64>,
    is_executed: bool,
    is_canceled: bool,
}

impl<'v> Proposal<'v> {
    fn new(
        given: &Input,
        thresholds: Thresholds,
        late_rule: Late,
    ) -> Result<Proposal<'v>, VectorError> {
        let params = given.get("params")?;
        let snapshot_time =
            given.get("propose_at")?.whole()?.saturating_add(params.get("voting_delay")?.whole()?);

        Ok(Proposal {
            period: ticks(params.get("voting_period")?.whole()?),
            late_rule,
            thresholds,
            snapshot_time,
            tally: [0; 3],
            vote_rule_state: Memory::default(),
            voters: BTreeSet::new(),
            timelock: params
                .optional("timelock_delay", Input::whole)?
                .map(|delay| Timelock::of(ticks(delay))),
            grace_period: params.optional("grace_period", Input::whole)?,
            queued_at: None,
            is_executed: false,
            is_canceled: false,
        })
    }

    /// Returns the rule and the facts to put to it, with the tally and the thresholds replaced by
    /// their ranks.
    fn vote_and_facts(&self, now: u64) -> (Vote, Facts<'static>) {
        let [yes, no, abstain] = self.tally;
        let Thresholds { quorum, to_rule: rule, super_quorum } = &self.thresholds;
        let [yes, no, not_against, quorum, enough] =
            weight_scaling::ranks([yes, no, yes + abstain, *quorum, super_quorum.unwrap_or(0)]);

        let early = super_quorum
            .map_or(Early::Never, |_| Early::Super(Ratio { num: enough.0, den: MAX_AMOUNT_RANK }));
        let vote = Vote {
            early,
            late: self.late_rule,
            ..Vote::plain(Some(self.period), rule(quorum), Majority::Half)
        };

        let [yes, no, abstain] = [yes, no, Weight(not_against.0 - yes.0)].map(external_votes::side);
        let count = Count { yes, no, abstain };
        let everybody = Side { seats: u32::MAX, weight: Weight(MAX_AMOUNT_RANK) };
        let elapsed = ticks(now.saturating_sub(self.snapshot_time.saturating_add(1)));

        (
            vote,
            Facts {
                elapsed,
                count,
                memory: self.vote_rule_state,
                tabled: false,
                ..Facts::all_spoken(everybody)
            },
        )
    }

    fn state(&self, now: u64) -> ProposalState {
        if self.is_executed {
            return ProposalState::Executed;
        }
        if self.is_canceled {
            return ProposalState::Canceled;
        }
        if now <= self.snapshot_time {
            return ProposalState::Pending;
        }

        let (vote, facts) = self.vote_and_facts(now);
        match (vote.verdict(&facts), self.queued_at) {
            (Verdict::Open, _) => ProposalState::Active,
            (Verdict::Block | Verdict::Lapse, _) => ProposalState::Defeated,
            (Verdict::Pass, None) => ProposalState::Succeeded,
            (Verdict::Pass, Some(queued)) => {
                let delay = self.timelock.as_ref().map_or(0, |timelock| timelock.delay.0.into());
                let is_late = self
                    .grace_period
                    .is_some_and(|grace| now - queued >= grace.saturating_add(delay));
                if is_late { ProposalState::Expired } else { ProposalState::Queued }
            }
        }
    }

    /// Applies an action and returns whether the contract accepts it. A rejected action changes
    /// nothing.
    fn apply_action(&mut self, now: u64, act: &ProposalAction<'v>) -> bool {
        let state = self.state(now);
        match *act {
            ProposalAction::Vote(voter, tokens, support) => {
                let taken = state == ProposalState::Active && self.voters.insert(voter);
                if taken {
                    self.tally[support] += tokens;
                    let (vote, facts) = self.vote_and_facts(now);
                    self.vote_rule_state = vote.remember(&facts).unwrap_or(self.vote_rule_state);
                }
                taken
            }
            ProposalAction::Queue => {
                let taken = self.timelock.is_some() && state == ProposalState::Succeeded;
                self.queued_at = if taken { Some(now) } else { self.queued_at };
                taken
            }
            ProposalAction::Execute => {
                let waited = |timelock: &Timelock| {
                    let elapsed = ticks(now - self.queued_at.unwrap_or(now));
                    state == ProposalState::Queued
                        && timelock.verdict(&Facts { elapsed, ..self.vote_and_facts(now).1 })
                            == Verdict::Pass
                };
                let taken =
                    self.timelock.as_ref().map_or(state == ProposalState::Succeeded, waited);
                self.is_executed |= taken;
                taken
            }
            ProposalAction::Cancel => {
                let taken = if self.grace_period.is_some() {
                    state != ProposalState::Executed
                } else {
                    state == ProposalState::Pending
                };
                self.is_canceled |= taken;
                taken
            }
        }
    }

    /// Replays the vector's events on the proposal. Returns the queried states, the tally, the
    /// deadline and the rejected events.
    fn replay_events(
        &mut self,
        given: &Input<'v>,
        accounts: &Accounts<'v>,
    ) -> Result<Value, VectorError> {
        let acts = Trace::read(given, |event| match event.find("op") {
            Some(op) => op.word(ACTION_NAMES),
            None => {
                let (voter, tokens) = accounts.find(&event.get("voter")?)?;
                Ok(ProposalAction::Vote(voter, tokens, event.get("support")?.word(BALLOT_INDICES)?))
            }
        })?;

        let left = acts.replay(self, Proposal::apply_action, |proposal, now| {
            json!(format!("{:?}", proposal.state(now)))
        });

        let [yes, no, abstain] = self.tally.map(long);
        let length = self
            .vote_and_facts(0)
            .0
            .wakes_after(self.vote_rule_state)
            .map_or(0, |length| length.0.into());

        Ok(json!({
            "states": left.seen,
            "tally": { "for_": yes, "against": no, "abstain": abstain },
            "deadline": self.snapshot_time.saturating_add(length),
            "rejected_events": left.refused,
        }))
    }
}

/// OpenZeppelin's default denominator of a quorum.
const QUORUM_DENOMINATOR: u64 = 100;

fn openzeppelin_trace(given: &Input) -> Result<Value, VectorError> {
    let params = given.get("params")?;
    let accounts = Accounts::read(given)?;
    let tokens = |key: &str| params.optional(key, Input::tokens);
    let whole = |key: &str| params.optional(key, Input::whole);
    let fixed = tokens("quorum_abs")?;
    let super_quorum = tokens("super_quorum_abs")?;
    // A file may state the supply even where a fixed quorum makes it irrelevant.
    tokens("supply_at_snapshot")?;

    let share = Ratio::new(
        whole("quorum_num")?.unwrap_or(0),
        whole("quorum_den")?.unwrap_or(QUORUM_DENOMINATOR),
    );
    let share = share
        .ok_or_else(|| params.refused("a `quorum_den` above 0", "OpenZeppelin's own is 100"))?;
    let quorum = match fixed {
        Some(votes) => votes,
        None => {
            let supply = params.get("supply_at_snapshot")?.tokens()?;
            params.get("quorum_num")?;
            part_of(supply, share.num.into(), share.den.into())
        }
    };

    let to_rule =
        |votes: Weight| Quorum::ForAndAbstain(Ratio { num: votes.0, den: MAX_AMOUNT_RANK });
    let late = whole("late_quorum_extension")?
        .map_or(Late::Never, |time| Late::QuorumExtends(ticks(time)));
    Proposal::new(given, Thresholds { quorum, to_rule, super_quorum }, late)?
        .replay_events(given, &accounts)
}

fn governor_bravo_trace(given: &Input) -> Result<Value, VectorError> {
    let params = given.get("params")?;
    let accounts = Accounts::read(given)?;
    let thresholds = Thresholds {
        quorum: params.get("quorum_votes")?.tokens()?,
        to_rule: Quorum::ForWeight,
        super_quorum: None,
    };
    params.get("timelock_delay")?;
    params.get("grace_period")?;
    let mut found =
        Proposal::new(given, thresholds, Late::Never)?.replay_events(given, &accounts)?;
    // Governor Bravo's deadline never moves.
    found.as_object_mut().map(|found| found.remove("deadline"));
    Ok(found)
}
