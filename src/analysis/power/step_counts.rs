//! Counts the fewest members who can approve a step, approve it at the lowest turnout, block it, or
//! stop it by absence. The stage's own rule is asked about ever more of the heaviest seats, so no
//! threshold is stated twice. Nobody abstains, and nobody sends a proxy.

use folkmoot_base::power::{Acts, Compound, Participants, VotingBody};
use folkmoot_base::rules::quorum::least;
use folkmoot_base::rules::{Ending, GameForm, Guard, Next, Side, Stage};
use folkmoot_base::units::{Money, PartyId, SourceId, StageId};
use folkmoot_engine::control::step_seats::StageSeats;
use folkmoot_engine::world::World;
use std::collections::BTreeSet;

/// The largest number of unequally weighted opponents for which every subset is tried. If there are
/// more, the lightest are assumed to attend.
const MAX_ENUMERATED: usize = 12;

/// The fewest members who can do something.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fewest {
    Members(u32),
    Impossible,
    #[default]
    NotComputed,
}

/// The fewest members who can approve one step, block it, or stop it by staying away.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct StepCounts {
    pub n_seats: u32,
    /// The fewest who must take part, at a first meeting and at a second call.
    pub quorum: Fewest,
    pub second_quorum: Fewest,
    pub to_approve: Fewest,
    pub at_lowest_turnout: Fewest,
    /// The number of members who take part at the lowest turnout; `None` if that depends on their
    /// weights.
    pub lowest_turnout: Option<u32>,
    pub to_block: Fewest,
    pub absences: Fewest,
}

impl StepCounts {
    pub(crate) fn of(seats: &StageSeats) -> StepCounts {
        let n_seats = seats.panel.unwrap_or(seats.held.len() as u32);
        let unknown = StepCounts { n_seats, ..StepCounts::default() };
        if n_seats == 0 || seats.panel.is_some() && !seats.is_even() {
            return unknown;
        }

        match seats.stage.mechanism.play() {
            Ok(GameForm::Seats) => Ballots::new(seats, n_seats).counts(),
            Ok(GameForm::Groups(_) | GameForm::Committees { .. }) => StepCounts {
                to_approve: fewest_by_groups(seats, Acts::Carry),
                to_block: fewest_by_groups(seats, Acts::Stop),
                ..unknown
            },
            Err(_) => unknown,
        }
    }

    /// Returns the counts that need fewer members, each by itself.
    pub(crate) fn least_of(self, other: StepCounts) -> StepCounts {
        let by_turnout =
            if other.at_lowest_turnout < self.at_lowest_turnout { other } else { self };
        StepCounts {
            n_seats: self.n_seats.min(other.n_seats),
            quorum: self.quorum.min(other.quorum),
            second_quorum: self.second_quorum.min(other.second_quorum),
            to_approve: self.to_approve.min(other.to_approve),
            at_lowest_turnout: by_turnout.at_lowest_turnout,
            lowest_turnout: by_turnout.lowest_turnout,
            to_block: self.to_block.min(other.to_block),
            absences: self.absences.min(other.absences),
        }
    }

    /// Returns the counts of a review of instalments, which is no stage and has no rule to ask. The
    /// payments go on unless most of those who take part oppose them.
    pub(crate) fn of_review(n_seats: u32) -> StepCounts {
        StepCounts { n_seats, to_block: Fewest::Members(n_seats / 2 + 1), ..StepCounts::default() }
    }
}

/// How the absence of some members keeps a request from passing a stage, though all others are for
/// it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Absence {
    Blocks,
    Lapses,
    /// No meeting can decide, so the request waits for ever.
    Stalls,
}

impl Absence {
    /// Returns the effect of meetings that miss their quorum.
    pub(crate) fn of_missed_meetings(stage: &Stage) -> Absence {
        if stage.lapses_after.is_some() { Absence::Lapses } else { Absence::Stalls }
    }
}

/// Returns what the absence of some members does to a request; `None` if it passes all the same, or
/// if the seats do not tell.
pub(crate) fn effect_of_absence(
    seats: &StageSeats,
    is_absent: &dyn Fn(PartyId) -> bool,
) -> Option<Absence> {
    let mut absent = Side::default();
    for (_, seat) in seats.held.iter().filter(|(party, _)| is_absent(*party)) {
        absent.add(seat.weight);
    }

    // Nobody knows in advance who is drawn for a panel, unless all who can be drawn stay away.
    let ballots = Ballots::new(seats, seats.held.len() as u32);
    let is_drawn = seats.panel.is_some() && absent != ballots.all;
    if absent.seats == 0 || is_drawn || !seats.do_votes_describe_the_quorum() {
        return None;
    }

    let present = ballots.all - absent;
    if !ballots.body.can_meet(present) {
        return Some(Absence::of_missed_meetings(seats.stage));
    }
    if seats.stage.mechanism.play() != Ok(GameForm::Seats) {
        return None;
    }
    match ballots.body.ending(present, Side::default()) {
        Some(Ending::Pass) => None,
        Some(Ending::Block) => Some(Absence::Blocks),
        Some(Ending::Lapse) => Some(Absence::Lapses),
        None => Some(Absence::Stalls),
    }
}

/// What a ring needs of the other members of a stage, so that its request passes there.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Turnout {
    /// The ring prevails against all of them.
    Any,
    /// At most so many members take part, the ring's included.
    Only(u32),
    /// Fewer than so many object to a request that is decided outside meetings. That many would
    /// stop it whatever the others do, so the turnout does not matter.
    FewerObjections(u32),
    /// Few take part. No count says how few, because the votes are weighted or counted by group.
    Low,
}

/// Returns the largest turnout at which a ring passes the request of its first member in a stage.
pub(crate) fn turnout_to_pass(seats: &StageSeats, ring: &[PartyId]) -> Turnout {
    let members: BTreeSet<&PartyId> = ring.iter().collect();
    let mut yes = Side::default();
    let mut no = Side::default();
    let mut n_aside = 0;
    for (party, seat) in &seats.held {
        if *party == ring[0] && seats.may_lose_asker {
            n_aside = 1;
        } else if members.contains(party) {
            yes.add(seat.weight);
        } else {
            no.add(seat.weight);
        }
    }
    if seats.stage.mechanism.play() != Ok(GameForm::Seats) || seats.panel.is_some() {
        return if no.seats == 0 { Turnout::Any } else { Turnout::Low };
    }

    let without_asker = seats.by_asker().1.into_iter().next().filter(|_| n_aside > 0);
    let meeting = without_asker.as_ref().unwrap_or(seats).meeting_terms();
    let body = VotingBody { stage: seats.stage.clone(), all: yes + no, meeting };
    if body.passes(yes, no) {
        return Turnout::Any;
    }
    if seats.is_weighted() || !seats.do_votes_describe_the_quorum() {
        return Turnout::Low;
    }

    // Some opponents may have to come, to make up the quorum, and more may come in vain. The
    // largest turnout tells which quorum would stop the ring.
    let mut turnout = Turnout::Low;
    let mut opponents = Side::default();
    for (_, seat) in seats.held.iter().rev().take(no.seats as usize) {
        if body.passes(yes, opponents) {
            let n_present = yes.seats + n_aside + opponents.seats;
            let mut blockers = opponents;
            blockers.add(seat.weight);

            let is_veto = blockers.seats < no.seats && !body.passes(body.all - blockers, blockers);
            turnout = if is_veto && !seats.stage.at_meeting {
                Turnout::FewerObjections(blockers.seats)
            } else {
                Turnout::Only(n_present)
            };
        }
        opponents.add(seat.weight);
    }
    turnout
}

/// Returns the counts of any stage in the order of the form: the votes to approve, those at the
/// lowest turnout, the votes to block, and the absences. Each is `None` if there is no such number.
pub fn counts_of_step(world: &World, source: SourceId, stage: StageId) -> [Option<u32>; 4] {
    let counts = StepCounts::of(&StageSeats::of(world, source, stage));
    let all = [counts.to_approve, counts.at_lowest_turnout, counts.to_block, counts.absences];
    all.map(|fewest| if let Fewest::Members(n) = fewest { Some(n) } else { None })
}

/// Solves the game of a single stage that counts groups, where the heaviest need not be the best.
fn fewest_by_groups(seats: &StageSeats, acts: Acts) -> Fewest {
    let route = vec![Stage {
        guard: Guard::default(),
        optional: None,
        on_pass: Next::Accept,
        on_block: Next::Reject,
        on_lapse: Next::Reject,
        ..seats.stage.clone()
    }];
    let mut players = |_| Participants { judges: None, ..seats.participants() };
    match Compound::of_participants(&route, Money(0), &mut players).map(|it| it.smallest(acts)) {
        Ok((members, true)) => Fewest::Members(members.len() as u32),
        _ => Fewest::NotComputed,
    }
}

/// Evaluates a stage's rule on hypothetical ballots.
struct Ballots<'a> {
    seats: &'a StageSeats<'a>,
    body: VotingBody,
    /// Running totals of the seats: entry `n` sums the `n` heaviest seats.
    heaviest: Vec<Side>,
    all: Side,
}

impl<'a> Ballots<'a> {
    fn new(seats: &'a StageSeats<'a>, n_seats: u32) -> Ballots<'a> {
        let mut all = Side::default();
        let mut heaviest = vec![all];
        for (_, seat) in &seats.held[..n_seats as usize] {
            all.add(seat.weight);
            heaviest.push(all);
        }

        let body = VotingBody { stage: seats.stage.clone(), all, meeting: seats.meeting_terms() };
        Ballots { seats, body, heaviest, all }
    }

    fn counts(&self) -> StepCounts {
        let mut counts = StepCounts {
            n_seats: self.all.seats,
            to_approve: self.fewest(&|yes| self.body.passes(yes, self.all - yes)),
            to_block: self.fewest(&|no| !self.body.passes(self.all - no, no)),
            ..StepCounts::default()
        };
        if !self.seats.do_votes_describe_the_quorum() {
            return counts;
        }

        counts.second_quorum = self.fewest(&|yes| self.body.passes(yes, Side::default()));
        counts.quorum = self
            .fewest(&|yes| self.body.passes(yes, Side::default()) && self.body.is_quorate(0, yes));
        counts.absences =
            self.fewest(&|absent| !self.body.passes(self.all - absent, Side::default()));
        counts.at_lowest_turnout = self.fewest(&|yes| self.opponents_for_quorum(yes).is_some());
        if let Fewest::Members(n_yes) = counts.at_lowest_turnout
            && !self.seats.is_weighted()
        {
            let opponents = self.opponents_for_quorum(self.heaviest[n_yes as usize]);
            counts.lowest_turnout = opponents.map(|no| n_yes + no.seats);
        }
        counts
    }

    fn fewest(&self, is_enough: &dyn Fn(Side) -> bool) -> Fewest {
        let found = self.heaviest.iter().find(|side| is_enough(**side));
        found.map_or(Fewest::Impossible, |side| Fewest::Members(side.seats))
    }

    /// Returns opponents whose presence completes the quorum for the supporters `yes`, and who are
    /// outvoted; `None` if none are found. `yes` must be an entry of `heaviest`.
    fn opponents_for_quorum(&self, yes: Side) -> Option<Side> {
        if self.body.passes(yes, Side::default()) {
            return Some(Side::default());
        }

        let n_seats = self.all.seats as usize;
        let others = &self.seats.held[yes.seats as usize..n_seats];
        if self.seats.is_weighted() && others.len() <= MAX_ENUMERATED {
            let mut choices = vec![Side::default()];
            for (_, seat) in others {
                for at in 0..choices.len() {
                    choices.push(choices[at] + Side { seats: 1, weight: seat.weight });
                }
            }
            return choices.into_iter().find(|no| self.body.passes(yes, *no));
        }

        let lightest = |n: u64| self.all - self.heaviest[n_seats - n as usize];
        let decides = |n| self.body.decides(yes, lightest(n));
        let no = lightest(least(others.len() as u64, decides));
        self.body.passes(yes, no).then_some(no)
    }
}
