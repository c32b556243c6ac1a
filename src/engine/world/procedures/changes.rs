//! Begins and ends changes of the rules, applies their effects, and brings the motions for them.

use crate::behaviour;
use crate::event::{Event, Outcome};
use crate::scenario::{ChangeSet, Effect, Movement};
use crate::world::decisions::motions::{Motion, Stance};
use crate::world::evolution::changes::draw_mover;
use crate::world::evolution::forecast::Forecast;
use crate::world::evolution::gates::Gates;
use crate::world::{Subject, World};
use folkmoot_base::units::{ChangeId, Money, PartyId};

impl<'s> World<'s> {
    /// Updates the rules and the membership at the start of the tick, if either can change in this
    /// run. In order: training fades, changes expire, their triggers are checked, changes begin,
    /// members come and go, affected proposals restart, and motions are brought.
    pub(crate) fn evolve(&mut self) {
        if !self.run.evolves {
            return;
        }

        self.members.forget_training(&self.run);
        let (mut triggered, mut begun, mut switched) =
            <(ChangeSet, ChangeSet, ChangeSet)>::default();
        for (id, _) in self.run.all_changes() {
            switched =
                switched.with(id, self.evolution.expire_if_due(&self.run, &mut self.events, id));
        }

        for (id, change) in self.run.all_changes() {
            triggered = triggered.with(
                id,
                !change.is_attack
                    && self.evolution.is_change_waiting(&self.run, id)
                    && Gates::of(self).gates_hold(id),
            );
        }

        for (id, change) in self.run.all_changes() {
            if let Some(is_confirmed) = self.evolution.begin_if_due(
                &self.run,
                &mut self.events,
                id,
                triggered.contains(id) && change.proposed.is_none(),
            ) {
                (begun, switched) = (begun.with(id, !is_confirmed), switched.with(id, true));
            }
        }

        if switched != ChangeSet::default() {
            self.switch_version();
            begun.iter().for_each(|change| self.apply_effects(change));
        }
        self.update_roster();
        switched.iter().for_each(|change| self.restart_pending(change));

        for (id, change) in self.run.all_changes().filter(|(_, change)| change.proposed.is_some()) {
            let is_confirmation_due = self.evolution.is_confirmation_due(&self.run, id);
            let subject = if triggered.contains(id) {
                Subject::Change(id)
            } else {
                Subject::Confirmation(id)
            };
            if let Some(proposer) = (triggered.contains(id) || is_confirmation_due)
                .then(|| {
                    draw_mover(&self.run, &self.members, &self.bodies, &self.attitudes, change)
                })
                .flatten()
            {
                self.move_change(subject, proposer);
            }
        }
    }

    /// Records today's decisions on changes, and the events that their conditions read. Runs at the
    /// end of the tick.
    pub(crate) fn review_day(&mut self) {
        if self.run.day_zero.changes.is_empty() {
            return;
        }

        self.evolution.update_chronicle(&self.run, &self.events, &self.decisions);
        for at in 0..self.events.len() {
            let Event::Decided(proposal, outcome) = self.events[at] else { continue };
            match self.decisions.proposals.subject()[proposal.idx()] {
                Some(Subject::Change(id)) => {
                    self.attack.record_amendment_decided(id);
                    self.evolution.settle_amendment(&self.run, id, outcome == Outcome::Executed);
                }
                Some(Subject::Confirmation(id)) => self.evolution.settle_confirmation(
                    &self.run,
                    &mut self.events,
                    id,
                    outcome == Outcome::Executed,
                ),
                Some(
                    Subject::Dismissal(_)
                    | Subject::Removal(..)
                    | Subject::Suspension(_)
                    | Subject::Reinstatement(_)
                    | Subject::Appointment(..),
                )
                | None => {}
            }
        }
    }

    /// Submits the motion for a change of the rules, or for its confirmation, with the merit and
    /// the gains in voting power that members forecast. Does nothing for any other subject, or for
    /// a change that takes no motion.
    pub(super) fn move_change(&mut self, subject: Subject, proposer: PartyId) {
        let (Subject::Change(id) | Subject::Confirmation(id)) = subject else { return };
        let change = &self.run.day_zero.changes[id.idx()];
        let Some(source) = change.proposed else { return };

        let versions = self.evolution.versions_without_and_with(&self.run, id);
        let mut buffers = self.evolution.lend_forecast_buffers();
        let merit = change.merit + Forecast::of(self).effect(versions, &mut buffers)
            - Forecast::of(self).fear_of_exposure(versions, &mut buffers);
        let prior = behaviour::amendments::prior(self.members.table.distrust()[proposer.idx()]);
        let insiders = if change.is_attack { Stance::Propose } else { Stance::Judge };
        let motion =
            self.submit_motion_by(proposer, source, Motion { subject, merit, prior, insiders });

        let gains = Forecast::of(self).voting_power_gains(versions, &mut buffers);
        if subject == Subject::Change(id) {
            self.attitudes.add_purpose_gains(
                &self.run,
                &self.members,
                &self.work,
                change.purpose_shift(),
                gains,
            );
        }
        self.decisions.states[self.decisions.proposals.slot()[motion.idx()].idx()]
            .set_voting_power_gains(gains);

        self.evolution.keep_forecast_buffers(buffers);
        self.evolution.note_motion(id, subject);
    }

    /// Switches to the version of the rules that the changes in force produce, and adapts seats,
    /// meetings, streams and open proposals to it. Does nothing if the version is unchanged.
    fn switch_version(&mut self) {
        let version = self.run.version_with(self.evolution.changes_in_force());
        let before = self.run.in_force;
        if !self.run.put_in_force(version) {
            return;
        }
        self.bodies.seats.set_rules_version(version);
        self.attention.agendas.reschedule();
        self.decisions.rescale_arrivals(&self.run, before);
        self.withdraw_lost_seats(before);
        self.members.update_leaders(&self.run);
        self.update_seats(self.run.now);
        self.restart_stranded(before);
        self.bodies.retry_first_elections(&self.run);
        self.bodies.advance_overdue_elections(&self.run);
        self.attitudes.sentiment.stir();
    }

    fn apply_effects(&mut self, id: ChangeId) {
        let change = &self.run.day_zero.changes[id.idx()];

        for effect in &change.effects {
            match *effect {
                Effect::Joins(Movement { group, count, .. }) => {
                    self.members.begin_joining(&self.run, group);
                    (0..count.unwrap_or(self.run.day_zero.groups[group.idx()].count))
                        .for_each(|_| _ = self.admit_newcomer(group));
                }
                Effect::Leaves(leaving) => match change.lone_leaver {
                    Some(party) => self.members.plan_exit_if_there(party),
                    None => self.send_members_away(leaving, change.key),
                },
                Effect::Splits { cell, into } => self.split_cell(cell, into),
                Effect::Purpose(jump) => self.work.move_purpose(&self.run, &self.members, jump),
                Effect::Election(body) => self.bodies.call_election(&self.run, body),
                Effect::Trains(course) => {
                    let n_members = self.members.n_members_of(&self.run, course.group);
                    let fee = Money(course.cost.0.saturating_mul(n_members.into()));
                    if self.finance.treasury.try_pay_for_training(fee) {
                        self.members.train(&self.run, course);
                        self.events.push(Event::Trained(course.group, n_members, fee));
                    } else {
                        self.events.push(Event::TrainingUnfunded(course.group, fee));
                    }
                }
                Effect::Loses(share) => {
                    let lost = self.finance.treasury.lose(share);
                    self.events.push(Event::MoneyLost(lost));
                }
            }
        }
    }
}

impl<'w> Forecast<'w> {
    fn of(World { run, members, bodies, decisions, attention, finance, .. }: &'w World) -> Self {
        Forecast { run, members, bodies, decisions, attention, finance }
    }
}

impl<'w, 's> Gates<'w, 's> {
    fn of(world: &'w mut World<'s>) -> Self {
        let World {
            run, members, bodies, decisions, attitudes, finance, evolution, events, ..
        } = world;
        Gates { evolution, events, run, members, bodies, decisions, attitudes, finance }
    }
}
