//! Counts the fewest members who can approve a step, approve it at the lowest turnout, block it, or
//! stop it by absence. The stage's own rule is asked about ever more of the heaviest seats, so no
//! threshold is stated twice. Nobody abstains, and nobody sends a proxy.

use folkmoot_base::power::{Acts, Compound, Participants, Seat};
use folkmoot_base::rules::meeting_quorum::{Attendees, Presence, QuorumWeight};
use folkmoot_base::rules::quorum::least;
use folkmoot_base::rules::{Asks, Count, Ending, Facts, GameForm, Guard, Next, Side, Stage};
use folkmoot_base::units::{Money, PartyId, SourceId, StageId, Ticks};
use folkmoot_model::control::step_seats::StageSeats;
use folkmoot_model::control::without_casting_vote;
use folkmoot_model::scenario::Meetings;
use folkmoot_model::world::World;

/// The largest number of unequally weighted opponents for which every subset is tried. If there are
/// more, the lightest are assumed to attend.
const MAX_ENUMERATED: usize = 12;

/// Shares that are closer than this differ only by the rounding of weights.
const SHARE_TOLERANCE: f64 = 1e-6;

/// The fewest members who can do something.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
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
    if absent.seats == 0 || is_drawn || !ballots.do_votes_describe_the_quorum() {
        return None;
    }

    let present = ballots.all - absent;
    if !ballots.can_meet(present) {
        return Some(Absence::of_missed_meetings(seats.stage));
    }
    if seats.stage.mechanism.play() != Ok(GameForm::Seats) {
        return None;
    }
    match ballots.ending(present, Side::default()) {
        Some(Ending::Pass) => None,
        Some(Ending::Block) => Some(Absence::Blocks),
        Some(Ending::Lapse) => Some(Absence::Lapses),
        None => Some(Absence::Stalls),
    }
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
    meetings: Option<&'a Meetings>,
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

        let meetings =
            seats.body.and_then(|it| seats.world.scenario().bodies[it.idx()].meets.as_ref());
        Ballots {
            seats,
            meetings: if seats.stage.at_meeting { meetings } else { None },
            heaviest,
            all,
        }
    }

    fn counts(&self) -> StepCounts {
        let mut counts = StepCounts {
            n_seats: self.all.seats,
            to_approve: self.fewest(&|yes| self.passes(yes, self.all - yes)),
            to_block: self.fewest(&|no| !self.passes(self.all - no, no)),
            ..StepCounts::default()
        };
        if !self.do_votes_describe_the_quorum() {
            return counts;
        }

        counts.second_quorum = self.fewest(&|yes| self.passes(yes, Side::default()));
        counts.quorum =
            self.fewest(&|yes| self.passes(yes, Side::default()) && self.can_meet_at_once(yes));
        counts.absences = self.fewest(&|absent| !self.passes(self.all - absent, Side::default()));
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
        if self.passes(yes, Side::default()) {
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
            return choices.into_iter().find(|no| self.passes(yes, *no));
        }

        let lightest = |n: u64| self.all - self.heaviest[n_seats - n as usize];
        let decides =
            |n| matches!(self.ending(yes, lightest(n)), Some(Ending::Pass | Ending::Block));
        let no = lightest(least(others.len() as u64, decides));
        self.passes(yes, no).then_some(no)
    }

    fn passes(&self, yes: Side, against: Side) -> bool {
        self.ending(yes, against) == Some(Ending::Pass)
    }

    /// Returns whether these members are enough for the meeting of the stage, at its first call or
    /// its second. A stage without a meeting needs nobody.
    fn can_meet(&self, present: Side) -> bool {
        let Some(meetings) = self.meetings else { return true };
        let stage = self.seats.stage;
        // One member who decides alone does not stand for all who must attend the meeting.
        present.seats > 0
            && (stage.mechanism.is_alone() || meetings.can_decide(stage, self.presence(present)))
    }

    /// Returns whether these members are enough for the first call of the stage's meeting.
    fn can_meet_at_once(&self, present: Side) -> bool {
        let stage = self.seats.stage;
        let quorum = self.meetings.and_then(|meetings| meetings.first_quorum_for(stage));
        stage.mechanism.is_alone() || quorum.is_none_or(|it| it.is_met(self.presence(present)))
    }

    fn presence(&self, present: Side) -> Presence {
        let attendees = |side: Side| {
            let weight = without_casting_vote(self.seats.stage, side.weight);
            Attendees::of_side(Side { weight, ..side })
        };
        Presence { present: attendees(present), all: attendees(self.all) }
    }

    /// Returns how the stage ends if all others stay away; `None` if it stays open.
    fn ending(&self, yes: Side, against: Side) -> Option<Ending> {
        if !self.can_meet(yes + against) {
            return None;
        }

        let stage = self.seats.stage;
        let nobody = Side::default();
        let objects = matches!(stage.mechanism.asks(), Asks::Objection | Asks::Consent);
        let facts = Facts {
            count: Count { yes, no: if objects { nobody } else { against }, abstain: nobody },
            objections: if objects || stage.mechanism.takes_vetoes() { against } else { nobody },
            tabled: stage.at_meeting,
            ..Facts::all_spoken(self.all)
        };

        // A super quorum passes a request before the quorum is checked.
        if against == nobody && stage.ending(&facts) == Some(Ending::Pass) {
            return Some(Ending::Pass);
        }
        stage.ending(&Facts { elapsed: stage.lapses_after.unwrap_or(Ticks(u32::MAX)), ..facts })
    }

    /// Returns whether each quorum of the meeting counts heads, or weighs members as the vote does.
    fn do_votes_describe_the_quorum(&self) -> bool {
        let Some(meetings) = self.meetings else { return true };
        let stage = self.seats.stage;
        let quorums =
            [meetings.first_quorum_for(stage), stage.own_quorum().or(meetings.second_quorum())];
        quorums.iter().flatten().filter_map(|it| it.terms.weight).all(|it| self.do_votes_follow(it))
    }

    fn do_votes_follow(&self, weight: QuorumWeight) -> bool {
        let StageSeats { world, stage, held, .. } = self.seats;
        let holding = |(party, _): &(PartyId, Seat)| match weight {
            QuorumWeight::Tokens => world.parties().tokens()[party.idx()].0 as f64,
            QuorumWeight::Contribution => world.parties().pledge()[party.idx()].0 as f64,
        };
        let votes = |(_, seat): &(PartyId, Seat)| without_casting_vote(stage, seat.weight).0 as f64;

        let all_holdings: f64 = held.iter().map(holding).sum();
        let all_votes: f64 = held.iter().map(votes).sum();
        held.iter()
            .all(|it| (holding(it) / all_holdings - votes(it) / all_votes).abs() < SHARE_TOLERANCE)
    }
}
