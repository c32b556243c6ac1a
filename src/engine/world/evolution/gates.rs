//! Checks the gates that trigger a change of the rules: earlier changes, review dates, conditions,
//! surveys and chance.

use crate::event::{Event, Indicator};
use crate::scenario::{Among, Bounds, Conditions, Recent, Survey};
use crate::world::{Attitudes, Bodies, Decisions, Evolution, Finance, Members, Run};
use folkmoot_base::math;
use folkmoot_base::random::{Key, Purpose};
use folkmoot_base::units::{ChangeId, PartyId, Ratio, Tick, share_of};

/// How far above its exit threshold a member still calls itself unhappy, in units of merit;
/// assumed.
const UNHAPPY_MARGIN: f64 = 0.2;

/// The parts of the world that decide whether a change is triggered. Checking a change's gates
/// writes only events, and the chronicle's buffer.
pub(in crate::world) struct Gates<'w, 's> {
    pub evolution: &'w mut Evolution,
    pub events: &'w mut Vec<Event>,
    pub run: &'w Run<'s>,
    pub members: &'w Members,
    pub bodies: &'w Bodies,
    pub decisions: &'w Decisions<'s>,
    pub attitudes: &'w Attitudes,
    pub finance: &'w Finance,
}

impl Gates<'_, '_> {
    /// Returns whether a waiting change is triggered at the start of this tick. If so, the values
    /// that its conditions read become events.
    pub(crate) fn gates_hold(&mut self, id: ChangeId) -> bool {
        let change = &self.run.day_zero.changes[id.idx()];
        let mut began = change.after.iter().map(|other| self.evolution.changes.first_began(other));
        let Some(anchor) = began.try_fold(Tick(0), |latest, began| Some(latest.max(began?))) else {
            return false;
        };

        let elapsed = self.run.now.since(anchor);
        let is_review =
            change.every.is_none_or(|every| elapsed.0 > 0 && elapsed.0.is_multiple_of(every.0));
        if elapsed < change.wait || !is_review {
            return false;
        }

        let n_events = self.events.len();
        let holds = change.when.is_empty()
            || change.when.iter().any(|entry| self.conditions_hold(id, entry));
        let comes_about = |per_day: f64| {
            let chance = 1.0 - math::exp(-per_day * self.run.day_zero.clock.days_per_tick());
            self.run.rng.uniform(Purpose::Change, change.key, Key::NONE, self.run.now.0.into())
                < chance
        };
        let is_triggered = holds && change.chance.is_none_or(comes_about);
        if !is_triggered {
            self.forget_observations(n_events);
        }
        is_triggered
    }

    /// Removes the `Observed` events after the first `n_events`. Surveys stay: they were held,
    /// whatever came of them.
    fn forget_observations(&mut self, n_events: usize) {
        self.events
            .extract_if(n_events.., |event| matches!(event, Event::Observed(..)))
            .for_each(drop);
    }

    fn conditions_hold(&mut self, id: ChangeId, conditions: &Conditions) -> bool {
        let n_events = self.events.len();
        let recent = [
            (Indicator::TheftsFound, conditions.thefts_found),
            (Indicator::Suspected, conditions.suspected),
            (Indicator::Completed, conditions.completed),
            (Indicator::Exits, conditions.exits),
            (Indicator::DelayDays, conditions.delay_days),
        ];

        let holds = recent.into_iter().all(|(indicator, recent)| {
            recent.is_none_or(|recent| self.recent_holds(id, indicator, recent))
        }) && conditions.backlog.is_none_or(|bounds| {
            self.observe(
                id,
                Indicator::Backlog,
                bounds,
                Some(self.decisions.open_proposals.open().len() as f64),
            )
        }) && conditions.runway_days.is_none_or(|bounds| {
            self.observe(id, Indicator::RunwayDays, bounds, self.runway_days())
        }) && conditions.members.is_none_or(|count| {
            let n_members = self.members_among(count.of).count() as f64;
            self.observe(
                id,
                Indicator::Members,
                Bounds { above: count.above, at_most: count.at_most },
                Some(n_members),
            )
        }) && conditions.unhappy.is_none_or(|survey| self.survey_holds(id, survey));

        if !holds {
            self.forget_observations(n_events);
        }
        holds
    }

    fn recent_holds(&mut self, id: ChangeId, indicator: Indicator, recent: Recent) -> bool {
        let from =
            Tick(self.run.now.0.saturating_sub(recent.within.ticks(self.run.day_zero.clock).0));
        let count = |log: &[Tick]| Some((log.len() - log.partition_point(|at| *at < from)) as f64);
        let value = match indicator {
            Indicator::TheftsFound => count(&self.evolution.chronicle.thefts_found),
            Indicator::Suspected => count(&self.evolution.chronicle.suspected),
            Indicator::Completed => count(&self.evolution.chronicle.completed),
            Indicator::Exits => count(&self.evolution.chronicle.exits),
            _ => self
                .evolution
                .chronicle
                .median_delay(from)
                .map(|ticks| ticks * self.run.day_zero.clock.days_per_tick()),
        };
        self.observe(id, indicator, recent.bounds(), value)
    }

    /// Returns whether an indicator's value is defined and within `bounds`, and if so emits
    /// `Observed`.
    fn observe(
        &mut self,
        id: ChangeId,
        indicator: Indicator,
        bounds: Bounds,
        value: Option<f64>,
    ) -> bool {
        let value = value.filter(|value| bounds.contain(*value));
        self.events.extend(value.map(|value| Event::Observed(id, indicator, value)));
        value.is_some()
    }

    fn runway_days(&self) -> Option<f64> {
        let daily = share_of(
            (self.finance.treasury.spent() + self.finance.treasury.diverted()).major(),
            self.run.day_zero.clock.days(self.run.now.since(Tick(0))),
        )?;
        share_of(self.finance.treasury.at_hand().major(), daily)
            .filter(|_| self.finance.treasury.is_limited())
    }

    fn survey_holds(&mut self, id: ChangeId, survey: Survey) -> bool {
        let asked = match survey.of {
            Some(Among::Body(body)) => self.run.day_zero.bodies[body.idx()].key,
            Some(Among::Group(group)) => self.run.day_zero.groups[group.idx()].key,
            None => Key::NONE,
        };

        let answers = |party: &PartyId| {
            self.members.uniform_draw(
                self.run,
                *party,
                Purpose::Survey,
                asked.nth(self.run.now.0.into()),
            ) < survey.response.value()
        };
        let is_unhappy = |party| {
            self.attitudes.exit_margin(self.run, self.members, self.finance, party) < UNHAPPY_MARGIN
        };

        let (unhappy, answered) =
            self.members_among(survey.of).filter(answers).fold((0, 0), |(unhappy, all), party| {
                (unhappy + u32::from(is_unhappy(party)), all + 1)
            });
        self.events.push(Event::Surveyed(id, unhappy, answered));
        let exceeds = |share: Ratio| share.is_exceeded_by(unhappy.into(), answered.into());
        answered > 0 && survey.above.is_none_or(exceeds) && !survey.at_most.is_some_and(exceeds)
    }

    /// Returns the active members of a group, of a body, or of the whole organisation.
    fn members_among(&self, among: Option<Among>) -> impl Iterator<Item = PartyId> + '_ {
        let (rows, body) = match among {
            Some(Among::Group(group)) => (
                self.members.roster.arrived(group.idx(), &self.run.day_zero.groups[group.idx()]),
                None,
            ),
            Some(Among::Body(body)) => (0..0, Some(body)),
            None => (0..self.members.table.active().len(), None),
        };
        let members = rows
            .map(PartyId::at)
            .chain(body.into_iter().flat_map(|body| self.bodies.seats.members(body)));
        members.filter(|party| self.members.table.active()[party.idx()])
    }
}
