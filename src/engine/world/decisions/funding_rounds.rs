//! Closes funding rounds, deciding their proposals together.

use super::proposal_state::ProposalState;
use crate::event::Event;
use crate::scenario::Scenario;
use crate::world::attention::readers::StageAction;
use crate::world::{Bodies, Decisions, Finance, Members, Run, Slot};
use folkmoot_base::rules::choice::{Choice, Slate};
use folkmoot_base::rules::round::{Request, Table};
use folkmoot_base::rules::{Mechanism, Round, Rule};
use folkmoot_base::units::{BodyId, GroupId, KindId, Money, ProposalId, Tick, VersionId};
use std::ops::Range;

/// The working state of funding rounds and joint ballots, kept so that its buffers are reused.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct Rounds {
    allocation_table: Table,
    choice_ballots: Slate,
    waiting_proposals: Vec<Slot>,
    /// The money that rounds have awarded in this tick. It is committed only at the end of the
    /// tick, and the next round must not count on it.
    promised_money: Money,
    promised_at: Tick,
    /// The proposals that were decided together in the tick `promised_at`, each paired with every
    /// group that was decisive for it.
    swings: Vec<(GroupId, ProposalId)>,
}

impl Rounds {
    /// Creates the state if any stage of the scenario decides proposals together; otherwise returns
    /// `None`.
    pub(crate) fn of(scenario: &Scenario) -> Option<Box<Rounds>> {
        let mut stages = scenario
            .all_versions()
            .flat_map(|(.., rules)| &rules.kinds)
            .flat_map(|kind| &kind.route);
        stages.any(|stage| stage.mechanism.is_joint()).then(Box::default)
    }

    /// Resets the state for a new run and keeps the buffers, which their users clear before use.
    pub(crate) fn restarted(mut self: Box<Self>) -> Box<Rounds> {
        let Rounds { allocation_table, choice_ballots, waiting_proposals, mut swings, .. } =
            std::mem::take(&mut *self);
        swings.clear();
        *self = Rounds {
            allocation_table,
            choice_ballots,
            waiting_proposals,
            swings,
            ..Rounds::default()
        };
        self
    }
}

impl Decisions<'_> {
    /// Returns the proposals that a funding round or a joint ballot decided in the last tick, each
    /// with every group without whose ballots it would have been decided the other way.
    pub(crate) fn decisive_groups_in_joint_ballots(&self, run: &Run) -> &[(GroupId, ProposalId)] {
        self.rounds
            .as_ref()
            .filter(|rounds| rounds.promised_at.0 + 1 == run.now.0)
            .map_or(&[], |rounds| &rounds.swings)
    }

    /// Returns whether any stage of the scenario decides proposals together.
    pub(crate) fn has_rounds(&self) -> bool {
        self.rounds.is_some()
    }

    /// Returns whether a proposal waits in a funding round that ends at the start of this tick.
    pub(crate) fn is_in_closing_round(&self, run: &Run, slot: Slot) -> bool {
        let stage_state = self.stage_state(slot);
        stage_state.live
            && matches!(&self.stage(slot).mechanism,
                Mechanism::Round(round) if round.ends(stage_state.opened) <= run.now)
    }

    /// Records the sum of the readers' judgements of a proposal whose round ends.
    pub(crate) fn note_appraisal(&mut self, slot: Slot, sum: f64) {
        self.states[slot.idx()].stage_state.appraisal = sum;
    }

    /// Decides the funding rounds and joint ballots that end at the start of this tick. Each stage
    /// of each route is a round of its own.
    ///
    /// This only records whether each proposal was chosen. The stage's rule then ends the stage in
    /// the usual way.
    pub(crate) fn close_funding_rounds(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        members: &Members,
        bodies: &Bodies,
        finance: &Finance,
    ) {
        let Some(mut rounds) = self.rounds.take() else { return };
        if std::mem::replace(&mut rounds.promised_at, run.now) != run.now {
            rounds.promised_money = Money(0);
            rounds.swings.clear();
        }

        let root = run.day_zero;
        let kinds = root.all_versions().flat_map(|(version, _, rules)| {
            (0..).map(move |kind| (version, KindId(kind))).zip(&rules.kinds)
        });
        for (route, of) in
            kinds.filter(|((version, kind), _)| root.route_version(*version, *kind) == *version)
        {
            for (stage, rule) in (0_u8..).zip(&of.route) {
                if let Mechanism::Round(rule) = &rule.mechanism {
                    if self.gather_waiting_proposals(
                        run,
                        rule,
                        route,
                        stage,
                        &mut rounds.waiting_proposals,
                    ) {
                        self.allocate_round_funds(run, finance, rule, &mut rounds);
                    }
                } else if let Mechanism::Choice(rule) = &rule.mechanism
                    && self.gather_waiting_proposals(
                        run,
                        rule,
                        route,
                        stage,
                        &mut rounds.waiting_proposals,
                    )
                {
                    self.choose_per_body(run, events, members, bodies, rule, &mut rounds);
                }
            }
        }

        self.rounds = Some(rounds);
    }

    /// Fills `waiting` with the proposals whose round in this stage is due, oldest first. Returns
    /// whether there are any.
    fn gather_waiting_proposals(
        &self,
        run: &Run,
        rule: &dyn Rule,
        route: (VersionId, KindId),
        stage: u8,
        waiting: &mut Vec<Slot>,
    ) -> bool {
        waiting.clear();
        waiting.extend(self.open_proposals.open().iter().copied().filter(|slot| {
            let state = &self.states[slot.idx()];
            let here = state.stage_state.live
                && state.stage_state.stage.0 == stage
                && rule.ends(state.stage_state.opened) <= run.now;
            here && (
                self.proposals.version[state.proposal.idx()],
                self.kind_of(run, state.proposal),
            ) == route
        }));
        waiting.sort_unstable_by_key(|slot| self.states[slot.idx()].proposal);
        !waiting.is_empty()
    }

    /// Decides each body's joint ballot among the waiting proposals, and records which groups were
    /// decisive.
    fn choose_per_body(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        members: &Members,
        bodies: &Bodies,
        rule: &Choice,
        rounds: &mut Rounds,
    ) {
        let Rounds { waiting_proposals, choice_ballots, swings, .. } = rounds;
        self.sort_by_joint_ballot(run, bodies, waiting_proposals);

        let mut rest = &waiting_proposals[..];
        while let Some(first) = rest.first() {
            let by = self.joint_ballot_key(run, bodies, *first);
            let (together, others) = rest.split_at(
                rest.partition_point(|slot| self.joint_ballot_key(run, bodies, *slot) <= by),
            );
            self.count_joint_ballots(events, members, bodies, rule, together, choice_ballots);

            for (group, absent) in self.groups_that_acted(run, together) {
                self.fill_slate(members, bodies, together, &absent, choice_ballots);
                rule.choose(choice_ballots);
                swings.extend(
                    self.decided_otherwise(together, &choice_ballots.passes)
                        .map(|proposal| (group, proposal)),
                );
            }
            rest = others;
        }
    }

    fn allocate_round_funds(
        &mut self,
        run: &Run,
        finance: &Finance,
        rule: &Round,
        rounds: &mut Rounds,
    ) {
        let Rounds { allocation_table, waiting_proposals, promised_money, swings, .. } = rounds;
        let kind = self.kind_of(run, self.states[waiting_proposals[0].idx()].proposal);
        let free = finance.free_above_reserve(run, run.in_force.kinds[kind.idx()].uses_reserve);
        // Proposals that a wallet pays for do not need the common pool.
        let has_wallet = |body: &BodyId| {
            let mut sources = run.in_force.sources.iter();
            sources
                .any(|source| source.kind == kind && run.in_force.wallet_of(source) == Some(*body))
        };
        let wallets = (0..run.in_force.bodies.len())
            .map(BodyId::at)
            .filter(has_wallet)
            .map(|body| finance.treasury.wallet_of(body));
        let free = free + wallets.sum();
        let free = Money(free.0.saturating_sub(promised_money.0));
        let budget =
            if finance.treasury.is_limited() { rule.budget.min(free) } else { rule.budget };

        // A tie goes to the first in the table.
        waiting_proposals.sort_unstable_by(|one, other| {
            let [one, other] = [one, other].map(|slot| &self.states[slot.idx()]);
            let by_readers = other.stage_state.appraisal.total_cmp(&one.stage_state.appraisal);
            by_readers.then(one.proposal.cmp(&other.proposal))
        });

        self.fill_table(rule, waiting_proposals, &(0..0), allocation_table);
        rule.share_out(budget, allocation_table);
        for (slot, passes) in waiting_proposals.iter().zip(&allocation_table.passes) {
            self.states[slot.idx()].stage_state.chosen = Some(*passes);
            if *passes {
                *promised_money += self.proposals.cost[self.states[slot.idx()].proposal.idx()];
            }
        }

        for (group, absent) in self.groups_that_acted(run, waiting_proposals) {
            self.fill_table(rule, waiting_proposals, &absent, allocation_table);
            rule.share_out(budget, allocation_table);
            swings.extend(
                self.decided_otherwise(waiting_proposals, &allocation_table.passes)
                    .map(|proposal| (group, proposal)),
            );
        }
    }

    /// Fills `table` with the costs and ballots of a funding round's `waiting` proposals, leaving
    /// out the ballots of the `absent` members.
    fn fill_table(&self, rule: &Round, waiting: &[Slot], absent: &Range<usize>, table: &mut Table) {
        table.clear();
        table.requests.extend(waiting.iter().map(|slot| {
            let ProposalState { proposal, readers, stage_state, .. } = &self.states[slot.idx()];
            let mut count = stage_state.count;
            for party in absent.clone() {
                let side = match readers.act[party] {
                    StageAction::Yes => &mut count.yes,
                    StageAction::No => &mut count.no,
                    StageAction::Abstain => &mut count.abstain,
                    _ => continue,
                };
                *side = *side - stage_state.carries(party);
            }
            Request { cost: self.proposals.cost[proposal.idx()], count }
        }));

        if rule.by.asks_who() {
            for party in (0..self.states[waiting[0].idx()].readers.act.len())
                .filter(|party| !absent.contains(party))
            {
                table.add_voter(waiting.iter().map(|slot| {
                    let ProposalState { readers, stage_state, .. } = &self.states[slot.idx()];
                    if readers.act[party] == StageAction::Yes {
                        stage_state.weight[party].0
                    } else {
                        0
                    }
                }));
            }
        }
    }

    /// Returns the groups that cast a ballot on any of the proposals, each with its range of member
    /// indices. Returns nothing if the search for decisive members is switched off.
    fn groups_that_acted(
        &self,
        run: &Run,
        slots: &[Slot],
    ) -> impl Iterator<Item = (GroupId, Range<usize>)> {
        let members = run
            .day_zero
            .groups
            .iter()
            .map(|group| group.first.idx()..group.first.idx() + group.n_rows() as usize);
        (0..).map(GroupId).zip(members).filter(move |(_, members)| {
            let acts =
                slots.iter().flat_map(|slot| &self.states[slot.idx()].readers.act[members.clone()]);
            self.records_pivotality() && acts.copied().any(|act| act != StageAction::None)
        })
    }

    /// Returns the proposals for which `passes` differs from what was decided.
    fn decided_otherwise(
        &self,
        slots: &[Slot],
        passes: &[bool],
    ) -> impl Iterator<Item = ProposalId> {
        let states = slots.iter().map(|slot| &self.states[slot.idx()]).zip(passes);
        states
            .filter(|(state, passes)| state.stage_state.chosen != Some(**passes))
            .map(|(state, _)| state.proposal)
    }
}
