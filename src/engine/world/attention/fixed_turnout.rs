//! Schedules the members of groups with a stated turnout. In a stage with a deadline, each member
//! takes part with that probability, adjusted for the interest in the proposal and for the
//! member's keenness, on a day drawn uniformly.
//!
//! One random number for each member decides whether and when, and is the same in every stage of a
//! proposal: whoever objected also votes, and whoever comes at a turnout of 20 % comes at 40 % too.
//! Proposals on a joint ballot share one number.
//!
//! # Why
//! No reading rate guarantees a given turnout: the result of a rate depends on the window, on what
//! else is open and on what is at stake.

use super::read_schedule::reader_batches;
use super::readers::Flags;
use super::reading::JudgementContext;
use crate::behaviour;
use crate::event::Event;
use crate::scenario::Group;
use crate::world::{Attack, Attention, Decisions, Members, Run, Slot};
use folkmoot_base::math;
use folkmoot_base::random::{Key, Purpose, Stream};
use folkmoot_base::units::{PartyId, Ratio, Ticks};
use std::cmp::Reverse;
use std::ops::Range;

/// The probabilities with which the members of a group take part in a stage of one proposal.
pub(super) struct Turnout<'g> {
    group: &'g Group,
    stated: f64,
    interest: f64,
    /// The probability for a member without a keenness.
    common: f64,
    /// `-ln(1 - common)`. A member's probability is at most the keenness times this.
    hazard: f64,
}

impl<'g> Turnout<'g> {
    fn new(group: &'g Group, stated: f64, interest: f64) -> Turnout<'g> {
        let common = behaviour::attention::turnout(stated, interest);
        Turnout { group, stated, interest, common, hazard: -math::ln_1p(-stated) * interest }
    }

    /// Returns the probability that a member takes part.
    #[inline]
    pub(super) fn of(&self, party: PartyId) -> f64 {
        match self.group.keenness_of(party) {
            Some(keenness) => behaviour::attention::turnout(self.stated, self.interest * keenness),
            None => self.common,
        }
    }

    /// Returns the share of the window that passes until a member with the uniform number `luck`
    /// takes part; `None` if the member stays away.
    #[inline]
    fn arrival(&self, party: PartyId, luck: f64) -> Option<f64> {
        // Most of a crowd stays away, and the bound spares a power for each of them.
        if self.group.keenness_of(party).is_some_and(|keenness| luck >= keenness * self.hazard) {
            return None;
        }

        let turnout = self.of(party);
        if luck < turnout { Some(luck / turnout) } else { None }
    }
}

impl Attention {
    /// Draws which members of a group with a stated turnout take part in the stage that opens, and
    /// on which day. Participants who have already read the proposal act today.
    #[expect(clippy::too_many_arguments, reason = "the signature lists what it can change")]
    pub(super) fn schedule_turnout(
        &mut self,
        run: &Run,
        members: &Members,
        attack: &Attack,
        decisions: &mut Decisions,
        slot: Slot,
        group: usize,
        range: Range<usize>,
        turnout: Ratio,
    ) {
        let window = f64::from(decisions.stage_state(slot).closes.since(run.now).0);
        let (mut stream, turnout) = turnout_draws(run, decisions, slot, group, turnout);
        stream.seek((range.start - run.in_force.groups[group].first.idx()) as u64);

        let mut numbers =
            std::mem::take(&mut self.reading_queue.independent_schedule.bench.numbers);
        // More than this come about once in a billion times.
        let most = turnout.common * range.len() as f64 + 6.0 * math::sqrt(range.len() as f64);
        decisions.states[slot.idx()].stage_state.expected.reserve(range.len().min(most as usize));

        for batch in reader_batches(range) {
            stream.fill(&mut numbers[..batch.len()]);
            for (party, luck) in batch.map(PartyId::at).zip(&numbers) {
                let arrival = turnout.arrival(party, *luck);
                let marks = decisions.states[slot.idx()].readers.marks[party.idx()];
                if marks.only(Flags::MAY_ACT | Flags::READ, Flags::NONE)
                    && (arrival.is_some()
                        || takes_part_anyway(run, members, decisions, attack, party, slot))
                {
                    self.finished_reads.push((party, slot));
                } else if let Some(arrival) = arrival
                    && marks.any(Flags::MAY_ACT)
                {
                    let day = run.now + Ticks((arrival * window) as u32);
                    decisions.states[slot.idx()].stage_state.expected.push(Reverse((day, party)));
                }
            }
        }

        self.reading_queue.independent_schedule.bench.numbers = numbers;
        decisions.states[slot.idx()].stage_state.expected.sort_unstable();
    }

    /// Lets the members with a stated turnout whose day has come read their proposals, so that they
    /// act.
    pub(crate) fn process_due_turnout(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        members: &Members,
        decisions: &mut Decisions,
    ) {
        let Run { in_force: scenario, rng: random, now, .. } = run;
        let Decisions { open_proposals, states, proposals, .. } = decisions;
        let finished_reads = &mut self.finished_reads;
        let parties = &members.table;
        let minds = JudgementContext { scenario, random, parties, proposals };

        for slot in open_proposals.open() {
            let state = &mut states[slot.idx()];
            while let Some(Reverse((_, party))) =
                state.stage_state.expected.pop_if(|Reverse((day, _))| *day <= *now)
            {
                if state.readers.has(party, Flags::MAY_ACT) && parties.active()[party.idx()] {
                    events.extend(
                        minds.read(state, party).then_some(Event::Read(party, state.proposal)),
                    );
                    finished_reads.push((party, *slot));
                }
            }
        }
    }
}

/// Returns the stated turnout of a group in the body that an open proposal is before; `None` if
/// none applies there.
pub(super) fn stated_turnout(
    run: &Run,
    decisions: &Decisions,
    slot: Slot,
    group: usize,
) -> Option<Ratio> {
    let body = decisions.states[slot.idx()].audience?;
    run.in_force.groups[group].turnout_in(&run.in_force.bodies[body.idx()])
}

/// Returns the stream of random numbers that decide which of a group's members take part in the
/// open stage, and their probabilities of taking part: `turnout`, adjusted for each member's
/// keenness, and for the interest in the proposal unless the ballot is joint.
pub(super) fn turnout_draws<'r>(
    run: &'r Run,
    decisions: &Decisions,
    slot: Slot,
    group: usize,
    turnout: Ratio,
) -> (Stream, Turnout<'r>) {
    let rule = &decisions.stage(slot).mechanism;
    let state = &decisions.states[slot.idx()];
    let (subject, interest) = if rule.is_joint() {
        (Key::NONE.nth(rule.ends(state.stage_state.opened).0.into()), 1.0)
    } else {
        (
            decisions.proposals.lineage()[state.proposal.idx()].0,
            decisions.proposals.interest()[state.proposal.idx()],
        )
    };
    let group = &run.in_force.groups[group];
    let turnout = Turnout::new(group, turnout.value(), interest);
    (run.rng.stream(Purpose::Turnout, subject, group.key, 0), turnout)
}

/// Returns whether a member who has read a proposal takes part whatever the turnout: the member
/// backs its own proposal, or is paid to support or oppose the proposal.
fn takes_part_anyway(
    run: &Run,
    members: &Members,
    decisions: &Decisions,
    attack: &Attack,
    party: PartyId,
    slot: Slot,
) -> bool {
    let at = decisions.states[slot.idx()].proposal.idx();
    let is_against = decisions.proposals.obstructed()[at] && members.table.bought()[party.idx()];
    attack.is_behind(run, members, decisions, party, slot) || is_against
}
