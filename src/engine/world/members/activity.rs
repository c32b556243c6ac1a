//! Inactive members, who have no seat in a body until they come back.
//!
#![doc = include_str!("../../description/inactivity.md")]

use crate::event::Event;
use crate::reuse::reusable;
use crate::scenario::Inactivity;
use crate::world::World;
use crate::world::attention::readers::{Flags, StageAction};
use crate::world::decisions::slot::Slot;
use folkmoot_base::dice::{Key, Purpose};
use folkmoot_base::math;
use folkmoot_base::rules::{Asks, Stage};
use folkmoot_base::units::{BodyId, PartyId, Tick, Ticks};

/// How one member stands in one body.
#[derive(Clone, Copy, Default)]
struct Standing {
    /// Whether it is inactive by its absence or at its request.
    is_away: bool,
    /// Whether it is inactive because of its arrears.
    is_overdue: bool,
    /// When it last took part, came to a meeting or asked to return.
    last_seen: Option<Tick>,
    /// When it last missed a meeting or a decision.
    last_missed: Option<Tick>,
    /// When it asks to change its status; `None` until that is drawn.
    next_request: Option<Tick>,
}

impl Standing {
    fn is_inactive(&self) -> bool {
        self.is_away || self.is_overdue
    }
}

/// Who is inactive where. It is empty unless a body has `inactive`.
#[derive(Default)]
pub(in crate::world) struct Activity {
    /// By body and party.
    standings: Vec<Standing>,
}

reusable!(Activity: standings);

impl World<'_> {
    /// Before the first tick, everybody is active.
    pub(in crate::world) fn init_activity(&mut self) {
        if self.root.bodies.iter().any(|body| body.eligibility.inactive.is_some()) {
            self.activity.standings.resize(self.root.bodies.len() * self.parties.group.len(), Standing::default());
        }
    }

    pub(in crate::world) fn is_inactive(&self, party: PartyId, body: BodyId) -> bool {
        self.activity.standings.get(self.standing_idx(party, body)).is_some_and(Standing::is_inactive)
    }

    /// Returns whether a member's arrears keep it inactive in a body.
    #[doc(hidden)]
    pub fn is_overdue(&self, party: PartyId, body: BodyId) -> bool {
        self.activity.standings.get(self.standing_idx(party, body)).is_some_and(|standing| standing.is_overdue)
    }

    /// A body meets: notes who has come. Inactive members come as often as others.
    ///
    /// * `subject`: the address of the meeting's dice.
    pub(in crate::world) fn note_attendance(&mut self, body: BodyId, subject: Key) {
        let rules = &self.scenario.bodies[body.idx()];
        let Some(meets) = rules.meets.as_ref().filter(|_| rules.eligibility.inactive.is_some()) else { return };
        self.note_presence(body, |world, party| {
            let attendance = world.scenario.groups[world.parties.group[party.idx()].idx()].attendance(rules, meets);
            let comes = world.uniform_draw(party, Purpose::Attendance, subject) < attendance.value();
            Some(comes || world.is_paid_to_attend(party, body))
        });
    }

    /// A stage has ended outside a meeting: notes who of those entitled took part.
    pub(in crate::world) fn note_participation(&mut self, stage: &Stage, slot: Slot) {
        if self.activity.standings.is_empty() || stage.at_meeting || stage.mechanism.asks() == Asks::Nothing {
            return;
        }
        let Some(body) = self.seats.row(self.stage_state(slot).row).body else { return };
        let acts = if stage.mechanism.asks() == Asks::Objection { Flags::OBJECTED | Flags::READ } else { Flags::OBJECTED };
        self.note_presence(body, |world, party| {
            let state = &world.states[slot.idx()];
            let has_acted = state.readers.act[party.idx()] != StageAction::None || state.readers.marks[party.idx()].any(acts);
            let is_asked = state.seats(party) && !world.is_inactive(party, body);
            is_asked.then_some(has_acted || state.stage_state.is_spoken_for(party.idx()))
        });
    }

    /// The evening: members become inactive or active, from tomorrow on.
    pub(crate) fn review_activity(&mut self) {
        if self.activity.standings.is_empty() {
            return;
        }
        let mut has_changed = false;
        for (at, rules) in self.scenario.bodies.iter().enumerate() {
            let Some(rule) = &rules.eligibility.inactive else { continue };
            let body = BodyId::at(at);
            for run in 0..self.seats.runs(body).len() {
                for party in self.seats.runs(body)[run].parties().map(PartyId::at) {
                    if self.parties.active[party.idx()] && self.is_seat_granted(party, body, self.now) {
                        has_changed |= self.review_standing(party, body, rule);
                    }
                }
            }
        }
        if has_changed {
            self.update_seats(self.now + Ticks(1));
        }
    }

    /// Changes a member's status if that is due, and returns whether it was.
    fn review_standing(&mut self, party: PartyId, body: BodyId, rule: &Inactivity) -> bool {
        let (idx, now) = (self.standing_idx(party, body), self.now);
        let was_inactive = self.activity.standings[idx].is_inactive();
        let asks = self.review_absence(party, body, rule);
        let grace = rule.in_arrears.map(|grace| grace.ticks(self.scenario.clock));
        let is_overdue = grace.and_then(|grace| Some(self.in_arrears_since(party)? + grace)).is_some_and(|end| end <= now);
        let standing = &mut self.activity.standings[idx];
        standing.is_overdue = is_overdue;
        if standing.is_inactive() == was_inactive {
            return false;
        }
        if was_inactive {
            standing.last_seen = Some(now);
            self.events.push(Event::BecameActive(party, body));
        } else {
            self.events.push(Event::BecameInactive(party, body, asks));
            self.withdraw_from_open_stages(party, |state| state.audience == Some(body));
        }
        true
    }

    /// Notes that a member goes away or comes back, if that is due. Returns whether it has asked to.
    fn review_absence(&mut self, party: PartyId, body: BodyId, rule: &Inactivity) -> bool {
        let (idx, now) = (self.standing_idx(party, body), self.now);
        let Standing { is_away, last_seen, last_missed, next_request, .. } = self.activity.standings[idx];
        let next_request = next_request.unwrap_or_else(|| self.draw_request(party, body, rule, is_away));
        // Insiders do not give up their votes.
        let asks = next_request <= now && (is_away || !self.parties.bought[party.idx()]);
        let is_missing = |after: Ticks| last_seen.unwrap_or_else(|| self.seated_from(party, body)) + after <= now;
        let is_due = match is_away {
            true => last_seen == Some(now),
            false => last_missed == Some(now) && rule.after.is_some_and(|after| is_missing(after.ticks(self.scenario.clock))),
        };
        let (standing, changes) = (&mut self.activity.standings[idx], asks || is_due);
        standing.is_away ^= changes;
        standing.next_request = (!changes).then_some(next_request);
        asks
    }

    /// Returns the day on which a member asks to change the status that it has now.
    fn draw_request(&self, party: PartyId, body: BodyId, rule: &Inactivity, is_away: bool) -> Tick {
        let rate = if is_away { rule.returns } else { rule.asks };
        let Some(rate) = rate.filter(|rate| rate.count > 0.0) else { return Tick::NEVER };
        let subject = self.scenario.bodies[body.idx()].key.nth(self.now.0.into());
        let wait =
            -math::ln(self.uniform_draw(party, Purpose::Activity, subject)) / (rate.per_day() * self.root.clock.days_per_tick());
        if wait < f64::from(self.root.horizon.0) { self.now + Ticks(wait as u32) } else { Tick::NEVER }
    }

    /// Notes for each member of a body whether it was there today; `None` for one who was not asked.
    fn note_presence(&mut self, body: BodyId, was_there: impl Fn(&Self, PartyId) -> Option<bool>) {
        for run in 0..self.seats.runs(body).len() {
            for party in self.seats.runs(body)[run].parties().map(PartyId::at) {
                let idx = self.standing_idx(party, body);
                match was_there(self, party) {
                    Some(true) => self.activity.standings[idx].last_seen = Some(self.now),
                    Some(false) => self.activity.standings[idx].last_missed = Some(self.now),
                    None => {}
                }
            }
        }
    }

    fn standing_idx(&self, party: PartyId, body: BodyId) -> usize {
        body.idx() * self.parties.group.len() + party.idx()
    }
}
