//! The days on which seats pass to the side, if it uses every right as soon as it can.
//!
//! Seats that it wins can give it further rights, as when a new board appoints a director. So the
//! rights are tried again on each day on which any seats change hands.

use super::Replacement;
use super::elections::Electorate;
use super::flows::Flow;
use super::games::Contest;
use super::seats::{Fate, Gain, Seats};
use super::side::{Principals, is_team};
use folkmoot_base::format::distinct;
use folkmoot_base::power::Acts;
use folkmoot_base::rules::Route;
use folkmoot_base::rules::election::Election;
use folkmoot_base::units::{BodyId, Money, SourceId, Ticks};
use folkmoot_engine::control::step_seats::{StageSeats, members};
use folkmoot_engine::scenario::{Dismissal, Effect, Scenario};
use folkmoot_engine::world::World;
use std::collections::BTreeSet;

/// The time from a decision to its effect on the seats.
const NEXT_TICK: Ticks = Ticks(1);

/// When the side wins which seats.
pub(super) struct Calendar<'w> {
    pub seats: Seats<'w>,
    pub rules: &'w Scenario,
    /// The start of the dispute, and each day on which seats change hands.
    days: BTreeSet<Ticks>,
    /// The day from which the side can have changed the rules, and so stops all spending.
    amended_after: Option<Ticks>,
}

/// How and when the side can replace a body.
#[derive(Clone, Copy)]
pub(super) struct Outlook {
    pub how: Replacement,
    pub after: Option<Ticks>,
}

/// A way to remove the members of a body.
struct Removal {
    /// The stream of its motions; `None` if it needs no decision.
    motion: Option<SourceId>,
    needs_theft: bool,
}

impl<'w> Calendar<'w> {
    pub(super) fn of(world: &'w World<'w>, side: &Principals) -> Calendar<'w> {
        let mut calendar = Calendar {
            seats: Seats::of(world, side),
            rules: world.scenario(),
            days: BTreeSet::new(),
            amended_after: None,
        };

        let mut due = BTreeSet::from([Ticks(0)]);
        while let Some(day) = due.pop_first() {
            calendar.days.insert(day);
            for (body, gain) in calendar.gains_from(day) {
                if calendar.seats.by_body[body.idx()].add(gain) {
                    due.insert(gain.after);
                }
            }
            let amended_after = calendar.amendment_from(day);
            calendar.amended_after = calendar.amended_after.into_iter().chain(amended_after).min();
        }
        calendar
    }

    /// Returns the seats that the side wins by the rights that it can use on a day.
    fn gains_from(&self, day: Ticks) -> Vec<(BodyId, Gain)> {
        let mut gains = Vec::new();
        for (at, body) in self.rules.bodies.iter().enumerate() {
            let id = BodyId::at(at);
            if self.seats.by_body[at].n_remaining(day, Fate::Filled) == 0 {
                continue;
            }

            let mut own = self.gains_with_other_seats(id, day);
            own.extend(body.elected.iter().flat_map(|rule| self.gains_by_votes(id, rule, day)));
            own.extend(self.gain_by_removal(id, day));
            gains.extend(own.into_iter().map(|gain| (id, gain)));
        }
        gains
    }

    /// Returns the gains in an elected body: by a recall, an early election and the regular ones.
    fn gains_by_votes(&self, body: BodyId, rule: &Election, day: Ticks) -> Vec<Gain> {
        let electorate = Electorate::of(&self.seats, rule, day);
        let n_candidates = self.n_candidates(body, day);
        let n_elected = self.seats.by_body[body.idx()].n_elected;
        let gain = |wait: Ticks, n_won: usize, how: Replacement| Gain {
            after: day + wait,
            n_seats: n_won.min(n_elected).min(n_candidates),
            fate: Fate::Filled,
            how,
        };

        let mut gains = Vec::new();
        let n_at_once = electorate.seats_won(rule.seats);
        let recall = rule.recall.filter(|recall| electorate.can_recall(recall));
        gains.extend(recall.map(|recall| gain(recall.every, n_at_once, Replacement::Recall)));

        let confirmation = match self.rules.bodies[body.idx()].confirmation {
            Some(motion) => self.time_to_carry(motion, day),
            None => Some(Ticks(0)),
        };
        let Some((for_quorum, to_confirm)) = electorate.wait_for_quorum().zip(confirmation) else {
            return gains;
        };

        let mut elections = electorate.regular_elections();
        for motion in self.motions_for(&|effects, _| effects.contains(&Effect::Election(body)), day)
        {
            elections.extend(self.time_to_carry(motion, day).map(|wait| (wait, n_at_once)));
        }
        for (wait, n_won) in elections {
            gains.push(gain(wait + for_quorum + to_confirm, n_won, Replacement::Election));
        }
        gains
    }

    /// Returns the bodies in which the members of a body must sit; none if the side's own members
    /// qualify.
    fn sources_of_members(&self, body: BodyId) -> &[BodyId] {
        let among = &self.rules.bodies[body.idx()].eligibility.among;
        if among.iter().any(|other| self.seats.by_body[other.idx()].is_home) { &[] } else { among }
    }

    /// Returns how many of the side's candidates may stand for a body on a day.
    fn n_candidates(&self, body: BodyId, day: Ticks) -> usize {
        let n_filled = |other: &BodyId| self.seats.by_body[other.idx()].n_gained(day, Fate::Filled);
        match self.sources_of_members(body) {
            [] => usize::MAX,
            others => others.iter().map(n_filled).sum(),
        }
    }

    /// Returns the gains in a body whose members go with their seats in other bodies. Those seats
    /// are taken to be the last that the side wins there.
    fn gains_with_other_seats(&self, body: BodyId, day: Ticks) -> Vec<Gain> {
        let others = self.sources_of_members(body).iter().map(|it| &self.seats.by_body[it.idx()]);
        let has_own_election = self.rules.bodies[body.idx()].elected.is_some();
        let fates: &[Fate] =
            if has_own_election { &[Fate::Emptied] } else { &[Fate::Filled, Fate::Emptied] };

        let mut gains = Vec::new();
        for &fate in fates {
            let causes = others.clone().filter_map(|other| other.gain_by(day, fate));
            let Some(Gain { how, .. }) = causes.max_by_key(|cause| cause.after) else { continue };

            let n_remaining: usize = others.clone().map(|it| it.n_remaining(day, fate)).sum();
            let n_seats = self.seats.by_body[body.idx()].n_against.saturating_sub(n_remaining);
            gains.push(Gain { after: day, n_seats, fate, how });
        }
        gains
    }

    fn gain_by_removal(&self, body: BodyId, day: Ticks) -> Option<Gain> {
        let deputy = self.rules.bodies[body.idx()].eligibility.deputy;
        let removals = self.removals(body).into_iter().filter(|removal| !removal.needs_theft);
        let wait = removals.filter_map(|removal| self.time_to_remove(&removal, day)).min()?;

        // A deputy who is against the side would step in.
        let is_opposed = |other: BodyId| {
            self.seats.by_body[other.idx()].n_remaining(day + wait, Fate::Emptied) > 0
        };
        if deputy.is_some_and(is_opposed) {
            return None;
        }

        let n_seats = self.seats.by_body[body.idx()].n_against;
        Some(Gain { after: day + wait, n_seats, fate: Fate::Emptied, how: Replacement::Removal })
    }

    /// Returns the ways to remove the members of a body. The teams do the work, and are not
    /// dismissed as a whole.
    fn removals(&self, id: BodyId) -> Vec<Removal> {
        let body = &self.rules.bodies[id.idx()];
        let mut removals = Vec::new();
        if body.removal.is_some() {
            removals.push(Removal { motion: body.removal, needs_theft: body.complaints.is_none() });
        }

        if let Some(sanctions) = &self.rules.organisation.sanctions
            && let Some(dismissal) = &sanctions.dismiss
        {
            let motion = match dismissal {
                Dismissal::AtOnce => None,
                Dismissal::Proposed(motion) => Some(*motion),
            };
            let needs_theft = sanctions.complaints.is_none() || is_team(self.rules, id);
            removals.push(Removal { motion, needs_theft });
        }
        removals
    }

    fn time_to_remove(&self, removal: &Removal, day: Ticks) -> Option<Ticks> {
        removal.motion.map_or(Some(NEXT_TICK), |motion| self.time_to_carry(motion, day))
    }

    /// Returns the day on which the rules change, if the side moves that on `day`. A route that can
    /// change one rule is taken to be able to change any.
    fn amendment_from(&self, day: Ticks) -> Option<Ticks> {
        let motions = self.motions_for(&|_, has_edits| has_edits, day);
        let waits = motions.into_iter().filter_map(|motion| self.time_to_carry(motion, day));
        waits.min().map(|wait| day + wait)
    }

    /// Returns the streams of the motions for changes that the side may bring on a day.
    ///
    /// * `is_wanted`: chooses a change by its effects, and by whether it edits the rules.
    fn motions_for(
        &self,
        is_wanted: &dyn Fn(&[Effect], bool) -> bool,
        day: Ticks,
    ) -> Vec<SourceId> {
        let mut motions = Vec::new();
        for change in self.rules.changes.iter().filter(|it| !it.never && !it.is_attack) {
            if is_wanted(&change.effects, !change.edits.is_empty()) {
                motions.extend(change.proposed);
            }
        }

        motions.retain(|motion| {
            let movers = &self.seats.by_body[self.rules.sources[motion.idx()].body.idx()];
            movers.is_home || movers.n_gained(day, Fate::Filled) > 0
        });
        motions
    }

    /// Returns the longest time until a motion that the side brings on a day takes effect; `None`
    /// unless the side carries it alone.
    fn time_to_carry(&self, motion: SourceId, day: Ticks) -> Option<Ticks> {
        let source = &self.rules.sources[motion.idx()];
        let kind = &self.rules.kinds[source.kind.idx()];
        let stages = StageSeats::of_route(self.seats.world, motion);
        if !Contest::new(&self.seats, &kind.route, Money(0), &stages, day, Acts::Carry).can_carry()
        {
            return None;
        }

        // A step without a time limit waits only for the side, which does not keep it waiting.
        let longest = |rules: &Scenario| {
            let worst = rules.timing(kind, Money(0), &[source.own_body]).worst;
            worst.unwrap_or_else(|_| rules.longest_route(kind))
        };
        let called = self.with_called_meetings(&stages, day);
        Some(longest(called.as_ref().unwrap_or(self.rules)) + NEXT_TICK)
    }

    /// Returns the rules with a special meeting for every item, in those bodies of some stages in
    /// which the side can call one; `None` if there is no such body.
    fn with_called_meetings(&self, stages: &[StageSeats], day: Ticks) -> Option<Scenario> {
        let mut called: Option<Scenario> = None;
        for body in stages.iter().filter(|it| it.stage.at_meeting).filter_map(|it| it.body) {
            if !self.can_call_meeting(body, day) {
                continue;
            }

            let rules = called.get_or_insert_with(|| self.rules.clone());
            let meetings = rules.bodies[body.idx()].meets.as_mut();
            if let Some(special) = meetings.and_then(|it| it.convening.special.as_mut()) {
                special.share = None;
                special.members = None;
                special.bodies.clear();
            }
        }
        called
    }

    fn can_call_meeting(&self, body: BodyId, day: Ticks) -> bool {
        let meetings = self.rules.bodies[body.idx()].meets.as_ref();
        let Some(special) = meetings.and_then(|it| it.convening.special.as_ref()) else {
            return false;
        };

        let [n_own, n_all] = self.count_seats(body, day);
        special.share.is_some_and(|share| share.is_reached_by(n_own, n_all))
            || special.members.is_some_and(|least| n_own >= least.into())
            || special.bodies.iter().any(|other| self.has_majority(*other, day))
    }

    /// Returns the number of a body's seats that the side fills on a day, and that of all seats.
    fn count_seats(&self, body: BodyId, day: Ticks) -> [u64; 2] {
        let n_all = members(self.seats.world, body).len();
        let n_own = n_all - self.seats.by_body[body.idx()].n_remaining(day, Fate::Filled);
        [n_own as u64, n_all as u64]
    }

    fn has_majority(&self, body: BodyId, day: Ticks) -> bool {
        let [n_own, n_all] = self.count_seats(body, day);
        2 * n_own > n_all
    }

    /// Returns the last day on which anything can be spent against the side.
    fn end(&self) -> Ticks {
        self.amended_after.map_or(self.rules.horizon, |day| day.min(self.rules.horizon))
    }

    /// Returns the time until the side can block the requests of one cost on a route, or until the
    /// run ends; `None` if that cannot be counted.
    pub(super) fn time_to_block(
        &self,
        route: &Route,
        cost: Money,
        stages: &[StageSeats],
    ) -> Option<Ticks> {
        for &day in self.days.range(..self.end()) {
            let contest = Contest::new(&self.seats, route, cost, stages, day, Acts::Stop);
            if contest.can_block() {
                return Some(day);
            }
            if !contest.is_countable() {
                return None;
            }
        }
        Some(self.end())
    }

    /// Returns the time until the side has a majority in a body, or until the run ends.
    pub(super) fn time_to_majority(&self, body: BodyId) -> Ticks {
        let mut days = self.days.range(..self.end()).copied();
        days.find(|day| self.has_majority(body, *day)).unwrap_or(self.end())
    }

    /// Returns the bodies that decide on a flow, and have seats against the side at first.
    pub(super) fn opposed_deciders(&self, flow: &Flow) -> Vec<BodyId> {
        let contest =
            Contest::new(&self.seats, &flow.route, flow.cost, &flow.stages, Ticks(0), Acts::Stop);
        let opposed = contest.entered().filter(|stage| contest.is_opposed(stage.id));
        distinct(opposed.filter_map(|stage| stage.body))
    }

    /// Returns the first of some bodies that the side can replace soonest, and how.
    pub(super) fn soonest_replaced(&self, bodies: &[BodyId]) -> (Option<BodyId>, Outlook) {
        let rank = |outlook: &Outlook| (outlook.after.is_none(), outlook.after, outlook.how);
        let outlooks = bodies.iter().map(|body| (Some(*body), self.outlook(*body)));
        let no_right = Outlook { how: Replacement::NoRight, after: None };
        let (body, outlook) = outlooks.min_by_key(|(_, it)| rank(it)).unwrap_or((None, no_right));

        let amendment = Outlook { how: Replacement::Amendment, after: self.amended_after };
        if amendment.after.is_some() && rank(&amendment) < rank(&outlook) {
            return (body, amendment);
        }
        (body, outlook)
    }

    /// Returns when fewer than half of a body's old seats remain, or else why that day never comes.
    fn outlook(&self, id: BodyId) -> Outlook {
        let seats = &self.seats.by_body[id.idx()];
        let enough = seats.gains.iter().filter(|gain| 2 * gain.n_seats > seats.n_against);
        if let Some(gain) = enough.min_by_key(|gain| (gain.after, gain.how)) {
            return Outlook { how: gain.how, after: Some(gain.after) };
        }

        let last_day = self.days.last().copied().unwrap_or_default();
        let removals = self.removals(id);
        let can_remove = |removal: &Removal| self.time_to_remove(removal, last_day).is_some();
        let has_vote_on = |motion: SourceId| {
            let route = &self.rules.kinds[self.rules.sources[motion.idx()].kind.idx()].route;
            let stages = StageSeats::of_route(self.seats.world, motion);
            Contest::new(&self.seats, route, Money(0), &stages, last_day, Acts::Carry).has_vote()
        };
        let electors = self.rules.bodies[id.idx()].elected.map(|rule| rule.by);
        let mut motions = removals.iter().filter(|it| !it.needs_theft).filter_map(|it| it.motion);

        let how = if removals.iter().any(|it| it.needs_theft && can_remove(it)) {
            Replacement::AfterTheft
        } else if electors.is_some_and(|body| self.count_seats(body, last_day)[0] > 0)
            || motions.any(has_vote_on)
        {
            Replacement::TooFewVotes
        } else {
            Replacement::NoRight
        };
        Outlook { how, after: None }
    }
}
