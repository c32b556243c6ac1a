//! The outcome of one stage of a compound game for a coalition. It calls the stage's rule, so no
//! threshold is duplicated.

use super::add_votes;
use super::judges::Judges;
use super::low_turnout::LowTurnout;
use super::shapley_table::ln_choose;
use crate::math;
use crate::power::{MeetingTerms, Seat, VotingBody};
use crate::rules::election::Election;
use crate::rules::quorum::least;
use crate::rules::route::{Decider, Judge};
use crate::rules::{Asks, Count, Ending, Facts, GameForm, GroupFacts, Side, Stage};
use crate::units::{PartyId, Ticks, Weight, share_of};
use std::collections::BTreeMap;
use std::ops::Range;

/// Who sits in a stage.
#[derive(Clone, Debug)]
pub struct Assembly {
    /// The members with a vote, and their seats; for a panel, all who may be drawn.
    pub seats: Vec<(PartyId, Seat)>,
    /// Whether the seats are held outright, drawn by lot or elected.
    pub seating: Seating,
}

/// Everybody whose will counts in a stage.
#[derive(Clone, Debug)]
pub struct Participants {
    /// Those who vote or object.
    pub assembly: Assembly,
    /// Those who judge objections unless they object themselves; `None` if every objection stands.
    pub judges: Option<Vec<PartyId>>,
    /// By seat, the number of members who have delegated to it; empty without delegation.
    pub n_represented: Vec<u32>,
    /// Weight that belongs to the electorate, but is lost in delegation.
    pub lost: Weight,
}

impl From<Assembly> for Participants {
    fn from(assembly: Assembly) -> Participants {
        Participants { assembly, judges: None, n_represented: Vec::new(), lost: Weight(0) }
    }
}

/// How a coalition comes by seats.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(
    clippy::large_enum_variant,
    reason = "its variants are public, and few values exist at a time"
)]
pub enum Seating {
    /// The coalition's members hold their own seats.
    Own,
    /// This many seats are drawn by lot, from a larger number.
    Panel(u32),
    /// These electors play instead of the holders, and seat whoever does their will.
    Election(Election, Vec<PartyId>),
}

/// How the draw of a panel turns out for a coalition.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PanelDraw {
    Worst,
    Fair,
    Best,
}

const UNEQUAL_SEATS_TEXT: &str =
    "the seats are not alike, so that it depends on who comes to sit on them";

/// Who can dismiss an objection.
#[derive(Clone, Debug, PartialEq)]
enum Appeal {
    Nobody,
    Judges(Judges),
    /// Those on the drawn or elected seats who do not object.
    OtherSeats,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct GameStage {
    stage: Stage,
    seating: Seating,
    /// The stage's counters in a tally: first those of the deciders, then those of the judges.
    pub counters: Range<usize>,
    /// All who decide, by counter.
    electorate: Vec<Side>,
    lost: Weight,
    counts_groups: bool,
    appeal: Appeal,
    /// Whether a coalition passes with a probability equal to its share of the weight.
    pub is_by_chance: bool,
    pub n_players: u32,
    /// The stage's endings as support grows from nobody to all; `None` where it stays open.
    pub endings: Vec<Option<Ending>>,
    /// What else can happen if the others stay out; `None` if they all take part.
    low_turnout: Option<LowTurnout>,
    /// Whether this is no stage, but the coalition's choice between its first two successors.
    is_choice: bool,
}

impl GameStage {
    /// Builds a stage of a game, whose counters begin at `first`, and appends to `votes` what each
    /// party adds to them. Fails, leaving `votes` unchanged, if the stage is no voting game.
    pub(crate) fn new(
        stage: &Stage,
        participants: &Participants,
        first: usize,
        votes: &mut Vec<(PartyId, (usize, Side))>,
    ) -> Result<GameStage, &'static str> {
        GameStage::build(stage, participants, first, votes, false)
    }

    /// Builds a stage as [`GameStage::new`] does, in which the others may also stay out.
    pub(super) fn with_low_turnout(
        stage: &Stage,
        participants: &Participants,
        meeting: Option<MeetingTerms>,
        first: usize,
        votes: &mut Vec<(PartyId, (usize, Side))>,
    ) -> Result<GameStage, &'static str> {
        let mut hurdle = GameStage::build(stage, participants, first, votes, true)?;
        if stage.asks_nobody() {
            return Ok(hurdle);
        }

        let all = sum_sides(&hurdle.electorate);
        let seats = participants.assembly.seats.iter().take(all.seats as usize);
        let body = VotingBody { stage: stage.clone(), all, meeting };
        hurdle.low_turnout = Some(LowTurnout::new(body, seats.map(|it| it.1.weight).collect()));
        Ok(hurdle)
    }

    /// Returns the coalition's free choice between two ways, which comes with some stage.
    pub(super) fn choice(stage: &Stage) -> GameStage {
        GameStage { is_choice: true, ..GameStage::plain(stage, Vec::new(), 0) }
    }

    /// Builds a stage. Unless it `keeps_all_measures`, its counters omit what cannot matter while
    /// everybody takes part.
    fn build(
        stage: &Stage,
        participants: &Participants,
        first: usize,
        votes: &mut Vec<(PartyId, (usize, Side))>,
        keeps_all_measures: bool,
    ) -> Result<GameStage, &'static str> {
        let assembly = &participants.assembly;
        let waits = stage.asks_nobody();
        let counts_groups = !waits && stage.mechanism.play()? != GameForm::Seats;
        let seats = if waits { &[][..] } else { &assembly.seats };
        let counter = |seat: &Seat| if counts_groups { seat.group } else { 0 };
        let heads = |at: usize| 1 + participants.n_represented.get(at).unwrap_or(&0);

        let mut electorate = vec![
            Side::default();
            seats.iter().map(|(_, seat)| counter(seat) + 1).max().unwrap_or(1)
        ];
        for (at, (_, seat)) in seats.iter().enumerate() {
            add_votes(
                &mut electorate,
                &[(counter(seat), Side { seats: heads(at), weight: seat.weight })],
                true,
            );
        }

        let seating = if seats.is_empty() { Seating::Own } else { assembly.seating.clone() };
        let mut hurdle = GameStage {
            seating,
            lost: participants.lost,
            counts_groups,
            ..GameStage::plain(stage, electorate, first)
        };
        let [mut by_heads, mut by_weight] = if keeps_all_measures && hurdle.seating == Seating::Own
        {
            [true; 2]
        } else {
            hurdle.relevant_measures()
        };

        let places = match &hurdle.seating {
            Seating::Own => None,
            Seating::Panel(size) => Some(*size),
            Seating::Election(election, _) if stage.mechanism.is_alone() && election.seats > 1 => {
                return Err(UNEQUAL_SEATS_TEXT);
            }
            Seating::Election(election, _) => Some(election.seats),
        };
        if let Some(places) = places {
            let each = seats[0].1.weight;
            if hurdle.electorate.len() > 1
                || by_weight && seats.iter().any(|(_, seat)| seat.weight != each)
            {
                return Err(UNEQUAL_SEATS_TEXT);
            }
            hurdle.electorate[0] =
                Side { seats: places, weight: Weight(each.0.saturating_mul(places.into())) };
            (by_heads, by_weight) = (true, false);
        }

        let relevant = |weight: Weight| if by_weight { weight } else { Weight(0) };
        let mut note = |party: PartyId, counter: usize, heads: u32, weight: Weight| {
            votes.push((
                party,
                (
                    first + counter,
                    Side { seats: if by_heads { heads } else { 0 }, weight: relevant(weight) },
                ),
            ));
            hurdle.n_players += 1;
        };
        match &hurdle.seating {
            Seating::Election(_, electors) => {
                electors.iter().for_each(|party| note(*party, 0, 1, Weight(0)))
            }
            _ => seats.iter().enumerate().for_each(|(at, (party, seat))| {
                note(*party, counter(seat), heads(at), seat.weight)
            }),
        }

        let is_even = seats.iter().all(|(_, seat)| seat.weight == seats[0].1.weight);
        let all = sum_sides(&hurdle.electorate);
        let steps = if by_weight && !is_even { all.weight.0 } else { all.seats.into() };
        hurdle.endings = ending_breakpoints(steps, |step| hurdle.ending_at_share(step, steps))
            .into_iter()
            .map(|(_, ending)| ending)
            .collect();

        if let Some(judges) = &participants.judges {
            let objections =
                seats.iter().map(|(party, seat)| (*party, (counter(seat), relevant(seat.weight))));
            hurdle.add_judges(judges, &objections.collect(), votes);
        }
        Ok(hurdle)
    }

    /// Builds a stage as [`GameStage::new`] does, for a rule that is no voting game. A coalition
    /// passes it with a probability equal to its share of the weight.
    pub(crate) fn by_chance(
        stage: &Stage,
        participants: &Participants,
        first: usize,
        votes: &mut Vec<(PartyId, (usize, Side))>,
    ) -> GameStage {
        let mut all = Side::default();
        for (party, seat) in &participants.assembly.seats {
            all.add(seat.weight);
            votes.push((*party, (first, Side { seats: 0, weight: seat.weight })));
        }
        let can_block =
            stage.mechanism.tempo(stage.at_meeting).soonest[Ending::Block as usize].is_some();
        let endings =
            vec![Some(if can_block { Ending::Block } else { Ending::Lapse }), Some(Ending::Pass)];
        GameStage {
            is_by_chance: true,
            n_players: all.seats,
            endings,
            ..GameStage::plain(stage, vec![all], first)
        }
    }

    fn plain(stage: &Stage, electorate: Vec<Side>, first: usize) -> GameStage {
        GameStage {
            stage: stage.clone(),
            seating: Seating::Own,
            counters: first..first + electorate.len(),
            electorate,
            lost: Weight(0),
            counts_groups: false,
            appeal: Appeal::Nobody,
            is_by_chance: false,
            n_players: 0,
            endings: Vec::new(),
            low_turnout: None,
            is_choice: false,
        }
    }

    /// Adds the judges of the stage's objections. `objections` has the counter and the weight of
    /// everybody who may object.
    fn add_judges(
        &mut self,
        members: &[PartyId],
        objections: &BTreeMap<PartyId, (usize, Weight)>,
        votes: &mut Vec<(PartyId, (usize, Side))>,
    ) {
        let is_own_body = match self.stage.judge {
            Judge::Body(body) => self.stage.decider == Decider::Body(body),
            Judge::OtherMembers | Judge::Nobody => true,
        };
        let holds_own_seat = self.seating == Seating::Own;
        if is_own_body && !holds_own_seat {
            self.appeal = Appeal::OtherSeats;
            return;
        }
        let objection_of = |party| objections.get(&party).copied().filter(|_| holds_own_seat);
        let judges = Judges::new(members, &objection_of, self.counters.end, votes);
        self.counters.end += judges.n_counters();
        self.appeal = Appeal::Judges(judges);
    }

    /// Returns the probability that a coalition carries the proposal from this stage on, given that
    /// probability `after` each ending.
    pub(crate) fn chance(&self, tally: &[Side], lot: PanelDraw, after: [f64; 3]) -> f64 {
        if self.is_choice {
            return after[0].max(after[1]);
        }
        let against_all = self.chance_against_all(tally, lot, after);
        let Some(low) = &self.low_turnout else { return against_all };

        let unsupported = low.unsupported.iter().map(|ending| after[*ending as usize]);
        let best = unsupported.fold(against_all, f64::max);
        let passed = after[Ending::Pass as usize];
        if passed > best && self.can_pass_unopposed(low, tally) { passed } else { best }
    }

    /// Returns whether a coalition passes at some turnout of the others, whoever is drawn.
    fn can_pass_unopposed(&self, low: &LowTurnout, tally: &[Side]) -> bool {
        let own = &tally[self.counters.start..][..self.electorate.len()];
        if self.counts_groups {
            return self.ending_of(own, false) == Some(Ending::Pass);
        }

        let mut yes = own[0];
        if let Seating::Panel(size) = self.seating {
            let seats = size.saturating_sub(self.n_players.saturating_sub(yes.seats));
            let each = self.electorate[0].weight.0 / u64::from(size);
            yes = Side { seats, weight: Weight(each * u64::from(seats)) };
        }
        low.can_pass(yes, self.appeal != Appeal::Nobody)
    }

    /// Returns whether opponents who complete a quorum are left out of account. They are where a
    /// stage counts groups.
    pub(super) fn omits_quorums(&self) -> bool {
        self.counts_groups
            && self.low_turnout.is_some()
            && self.stage.mechanism.asks() == Asks::Ballot
    }

    fn chance_against_all(&self, tally: &[Side], lot: PanelDraw, after: [f64; 3]) -> f64 {
        // A coalition may hold back, and so get any ending that less support would.
        let best = |own: Option<Ending>| {
            let lesser =
                &self.endings[..self.endings.iter().position(|ending| *ending == own).unwrap_or(1)];
            lesser
                .iter()
                .chain([&own])
                .flatten()
                .map(|ending| after[*ending as usize])
                .fold(0.0, f64::max)
        };

        if self.is_by_chance {
            let passes_in_silence = f64::from(self.stage.mechanism.asks() == Asks::Objection);
            let share = share_of(
                tally[self.counters.start].weight.0 as f64,
                self.electorate[0].weight.0 as f64,
            );
            let floor = best(self.endings[0]);
            return floor + share.unwrap_or(passes_in_silence) * (best(Some(Ending::Pass)) - floor);
        }

        let (Seating::Panel(size), PanelDraw::Fair) = (&self.seating, lot) else {
            return best(self.ending(tally, lot));
        };

        let heads = tally[self.counters.start].seats;
        let fewest = size.saturating_sub(self.n_players - heads);
        let most = heads.min(*size);
        let ln_choose = |n: u32, k: u32| ln_choose(n as usize, k as usize);
        let ways =
            |drawn: u32| ln_choose(heads, drawn) + ln_choose(self.n_players - heads, size - drawn);
        let floor = best(self.ending(tally, PanelDraw::Worst));
        let panels = ln_choose(self.n_players, *size);
        let gain = |drawn: u32| best(self.ending_with_seats(tally, drawn, *size)) - floor;
        (floor
            + (fewest + 1..=most)
                .map(|drawn| gain(drawn) * math::exp(ways(drawn) - panels))
                .sum::<f64>())
        .min(1.0)
    }

    /// Returns how the stage ends with a coalition's full support. A panel is the best for the
    /// coalition if `lot` says so, and otherwise the worst.
    pub(crate) fn ending(&self, tally: &[Side], lot: PanelDraw) -> Option<Ending> {
        let own = &tally[self.counters.start..][..self.electorate.len()];
        let heads = own[0].seats;
        let others = self.n_players.saturating_sub(own[0].seats);
        let (seats, of) = match &self.seating {
            Seating::Own => return self.after_judging(self.ending_for_support(own), tally, own),
            Seating::Panel(size) if lot == PanelDraw::Best => (heads.min(*size), *size),
            Seating::Panel(size) => (size.saturating_sub(others), *size),
            Seating::Election(election, _) => (election.seats_won(heads, others), election.seats),
        };
        self.ending_with_seats(tally, seats, of)
    }

    /// Returns how the stage ends if a coalition comes to hold `seats` out of `of` equal seats.
    fn ending_with_seats(&self, tally: &[Side], seats: u32, of: u32) -> Option<Ending> {
        // For each of the coalition's seats, one opponent must judge instead of objecting.
        let silent = if self.appeal == Appeal::OtherSeats { (2 * seats).min(of) } else { seats };
        self.after_judging(self.ending_at_share(silent.into(), of.into()), tally, &[])
    }

    fn after_judging(
        &self,
        ending: Option<Ending>,
        tally: &[Side],
        in_favour: &[Side],
    ) -> Option<Ending> {
        let (Appeal::Judges(judges), Some(Ending::Block)) = (&self.appeal, ending) else {
            return ending;
        };
        // The search for the smallest coalition tries tallies that no coalition has.
        let is_possible =
            |(some, all): (&Side, &Side)| some.seats <= all.seats && some.weight <= all.weight;
        let is_blocked = |silent: &[Side]| {
            silent.iter().zip(&self.electorate).all(is_possible)
                && self.ending_for_support(silent) == ending
        };
        if judges.uphold(tally, in_favour, &is_blocked) {
            ending
        } else {
            self.ending_for_support(&self.electorate)
        }
    }

    /// Returns about how often the rule is evaluated in one call of `chance`.
    pub(crate) fn n_questions(&self) -> usize {
        if let Seating::Panel(size) = self.seating { size as usize } else { 1 }
    }

    /// Returns how the stage ends with `part / whole` of the seats and of the weight in favour,
    /// rounded down.
    fn ending_at_share(&self, part: u64, whole: u64) -> Option<Ending> {
        let share =
            |all: u64| (u128::from(all) * u128::from(part) / u128::from(whole.max(1))) as u64;
        let side = |all: &Side| Side {
            seats: share(all.seats.into()) as u32,
            weight: Weight(share(all.weight.0)),
        };
        self.ending_for_support(&self.electorate.iter().map(side).collect::<Vec<Side>>())
    }

    /// Returns whether the number of seats matters to the rule, and whether their weight does.
    /// Coalitions that differ only in what does not matter are counted as one.
    fn relevant_measures(&self) -> [bool; 2] {
        let [all] = self.electorate[..] else { return [true; 2] };
        let ask = |seats: u64, weight: u64| {
            self.ending_for_support(&[Side { seats: seats as u32, weight: Weight(weight) }])
        };
        let by_weight = |seats: u64| ending_breakpoints(all.weight.0, |weight| ask(seats, weight));
        let by_heads =
            |weight: u64| ending_breakpoints(all.seats.into(), |seats| ask(seats, weight));
        [by_weight(0) != by_weight(all.seats.into()), by_heads(0) != by_heads(all.weight.0)]
    }

    /// Returns how the stage finally ends with the given support in each counter, while all others
    /// refuse or object.
    fn ending_for_support(&self, in_favour: &[Side]) -> Option<Ending> {
        self.ending_of(in_favour, true)
    }

    /// Returns how the stage finally ends with some support, if the others oppose it or stay out.
    fn ending_of(&self, in_favour: &[Side], are_others_against: bool) -> Option<Ending> {
        let objects = matches!(self.stage.mechanism.asks(), Asks::Objection | Asks::Consent);
        let split = |electorate: Side, approvals: Side| {
            let nobody = Side::default();
            let against = if are_others_against { electorate - approvals } else { nobody };
            let (objections, refusals) =
                if objects { (against, nobody) } else { (nobody, against) };
            GroupFacts { electorate, objections, approvals, refusals }
        };

        let groups = self
            .electorate
            .iter()
            .zip(in_favour)
            .filter(|_| self.counts_groups)
            .map(|(all, yes)| split(*all, *yes));
        let whole = split(sum_sides(&self.electorate), sum_sides(in_favour));

        self.stage.ending(&Facts {
            elapsed: self.stage.lapses_after.unwrap_or(Ticks(u32::MAX)),
            count: Count { yes: whole.approvals, no: whole.refusals, abstain: Side::default() },
            objections: if self.stage.mechanism.takes_vetoes() {
                whole.refusals
            } else {
                whole.objections
            },
            groups: &groups.collect::<Vec<GroupFacts>>(),
            tabled: self.stage.at_meeting,
            ..Facts::all_spoken(Side {
                weight: whole.electorate.weight + self.lost,
                ..whole.electorate
            })
        })
    }
}

/// Returns each ending with the least support, from 0 to `most`, at which it occurs. No ending may
/// recur after another has followed it.
fn ending_breakpoints(
    most: u64,
    ending: impl Fn(u64) -> Option<Ending>,
) -> Vec<(u64, Option<Ending>)> {
    let following = |&(from, last): &(u64, Option<Ending>)| {
        let next = least(most, |step| step > from && ending(step) != last);
        (ending(next) != last).then(|| (next, ending(next)))
    };
    std::iter::successors(Some((0, ending(0))), following).collect()
}

fn sum_sides(sides: &[Side]) -> Side {
    sides.iter().fold(Side::default(), |sum, side| sum + *side)
}
