//! The outcome of one stage of a compound game for a coalition. It calls the stage's rule, so no threshold is duplicated.

use crate::math;
use crate::power::Seat;
use crate::rules::election::Election;
use crate::rules::quorum::least;
use crate::rules::{Asks, Count, Ending, Facts, GroupFacts, Play, Side, Stage};
use crate::units::{PartyId, Ticks, Weight};
use std::ops::Range;

/// Who sits in a stage.
#[derive(Clone, Debug)]
pub struct Assembly {
    /// Those with a say; of a panel, all who may be drawn.
    pub seats: Vec<(PartyId, Seat)>,
    /// How they come to have it.
    pub seating: Seating,
}

/// How a coalition comes by seats.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Seating {
    /// Its members hold them.
    Own,
    /// So many are drawn by lot, fewer than there are.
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

const UNEQUAL_SEATS_TEXT: &str = "the seats are not alike, so that it depends on who comes to sit on them";

#[derive(Clone, Debug, PartialEq)]
pub(super) struct GameStage {
    stage: Stage,
    seating: Seating,
    /// Its part of a tally.
    pub counters: Range<usize>,
    /// All who decide, by counter.
    electorate: Vec<Side>,
    counts_groups: bool,
    pub n_players: u32,
    /// How it ends as support grows from nobody to all; `None` where it stays open.
    pub endings: Vec<Option<Ending>>,
}

impl GameStage {
    /// Its counters begin at `first`; what each party adds to them is noted in `votes`.
    pub fn new(
        stage: &Stage,
        assembly: &Assembly,
        first: usize,
        votes: &mut Vec<(PartyId, (usize, Side))>,
    ) -> Result<GameStage, &'static str> {
        let waits = stage.mechanism.asks() == Asks::Nothing;
        let counts_groups = !waits && stage.mechanism.play()? != Play::Seats;
        let seats = if waits { &[][..] } else { &assembly.seats };
        let counter = |seat: &Seat| if counts_groups { seat.group } else { 0 };
        let mut electorate = vec![Side::default(); seats.iter().map(|(_, seat)| counter(seat) + 1).max().unwrap_or(1)];
        seats.iter().for_each(|(_, seat)| electorate[counter(seat)].add(seat.weight));
        let mut hurdle = GameStage {
            stage: stage.clone(),
            seating: if seats.is_empty() { Seating::Own } else { assembly.seating.clone() },
            counters: first..first + electorate.len(),
            electorate,
            counts_groups,
            n_players: 0,
            endings: Vec::new(),
        };
        let [mut by_heads, mut by_weight] = hurdle.relevant_measures();
        let places = match &hurdle.seating {
            Seating::Own => None,
            Seating::Panel(size) => Some(*size),
            Seating::Election(election, _) if stage.mechanism.is_alone() && election.seats > 1 => return Err(UNEQUAL_SEATS_TEXT),
            Seating::Election(election, _) => Some(election.seats),
        };
        if let Some(places) = places {
            let each = seats[0].1.weight;
            if hurdle.electorate.len() > 1 || by_weight && seats.iter().any(|(_, seat)| seat.weight != each) {
                return Err(UNEQUAL_SEATS_TEXT);
            }
            hurdle.electorate[0] = Side { seats: places, weight: Weight(each.0.saturating_mul(places.into())) };
            (by_heads, by_weight) = (true, false);
        }
        let mut note = |party: PartyId, counter: usize, weight: Weight| {
            let vote = Side { seats: by_heads.into(), weight: if by_weight { weight } else { Weight(0) } };
            votes.push((party, (first + counter, vote)));
            hurdle.n_players += 1;
        };
        match &hurdle.seating {
            Seating::Own | Seating::Panel(_) => seats.iter().for_each(|(party, seat)| note(*party, counter(seat), seat.weight)),
            Seating::Election(_, electors) => electors.iter().for_each(|party| note(*party, 0, Weight(0))),
        }
        let is_even = seats.iter().all(|(_, seat)| seat.weight == seats[0].1.weight);
        let all = sum_sides(&hurdle.electorate);
        let steps = if by_weight && !is_even { all.weight.0 } else { all.seats.into() };
        hurdle.endings =
            ending_breakpoints(steps, |step| hurdle.ending_at_share(step, steps)).into_iter().map(|(_, ending)| ending).collect();
        Ok(hurdle)
    }

    /// The probability that those of a tally carry from here on, given that after each ending.
    pub fn chance(&self, tally: &[Side], lot: PanelDraw, after: [f64; 3]) -> f64 {
        // They may hold back, and have any ending that less support has.
        let best = |own: Option<Ending>| {
            let lesser = &self.endings[..self.endings.iter().position(|ending| *ending == own).unwrap_or(1)];
            lesser.iter().chain([&own]).flatten().map(|ending| after[*ending as usize]).fold(0.0, f64::max)
        };
        let (Seating::Panel(size), PanelDraw::Fair) = (&self.seating, lot) else { return best(self.ending(tally, lot)) };
        let heads = tally[self.counters.start].seats;
        let (fewest, most) = (size.saturating_sub(self.n_players - heads), heads.min(*size));
        let ways = |drawn: u32| ln_choose(heads, drawn) + ln_choose(self.n_players - heads, size - drawn);
        let (floor, panels) = (best(self.ending(tally, PanelDraw::Worst)), ln_choose(self.n_players, *size));
        let gain = |drawn: u32| best(self.ending_at_share(drawn.into(), (*size).into())) - floor;
        (floor + (fewest + 1..=most).map(|drawn| gain(drawn) * math::exp(ways(drawn) - panels)).sum::<f64>()).min(1.0)
    }

    /// How it ends with the full support of those of a tally; a panel is the best for them, or else the worst.
    pub fn ending(&self, tally: &[Side], lot: PanelDraw) -> Option<Ending> {
        let own = &tally[self.counters.clone()];
        let (heads, others) = (own[0].seats, self.n_players - own[0].seats);
        let (seats, of) = match &self.seating {
            Seating::Own => return self.ending_for_support(own),
            Seating::Panel(size) if lot == PanelDraw::Best => (heads.min(*size), *size),
            Seating::Panel(size) => (size.saturating_sub(others), *size),
            Seating::Election(election, _) => (election.seats_won(heads, others), election.seats),
        };
        self.ending_at_share(seats.into(), of.into())
    }

    /// About how often the rule is asked for one chance.
    pub fn n_questions(&self) -> usize {
        if let Seating::Panel(size) = self.seating { size as usize } else { 1 }
    }

    /// With this share of the seats and of the weight in favour, rounded down.
    fn ending_at_share(&self, part: u64, whole: u64) -> Option<Ending> {
        let share = |all: u64| (u128::from(all) * u128::from(part) / u128::from(whole.max(1))) as u64;
        let side = |all: &Side| Side { seats: share(all.seats.into()) as u32, weight: Weight(share(all.weight.0)) };
        self.ending_for_support(&self.electorate.iter().map(side).collect::<Vec<Side>>())
    }

    /// Whether heads matter to the rule, and whether weight does: coalitions that differ in nothing else are counted as one.
    fn relevant_measures(&self) -> [bool; 2] {
        let [all] = self.electorate[..] else { return [true; 2] };
        let ask = |seats: u64, weight: u64| self.ending_for_support(&[Side { seats: seats as u32, weight: Weight(weight) }]);
        let by_weight = |seats: u64| ending_breakpoints(all.weight.0, |weight| ask(seats, weight));
        let by_heads = |weight: u64| ending_breakpoints(all.seats.into(), |seats| ask(seats, weight));
        [by_weight(0) != by_weight(all.seats.into()), by_heads(0) != by_heads(all.weight.0)]
    }

    /// The last word of the stage with these in favour, by counter, while all others refuse or object.
    fn ending_for_support(&self, in_favour: &[Side]) -> Option<Ending> {
        let objects = matches!(self.stage.mechanism.asks(), Asks::Objection | Asks::Consent);
        let split = |electorate: Side, approvals: Side| {
            let (against, nobody) = (electorate - approvals, Side::default());
            let (objections, refusals) = if objects { (against, nobody) } else { (nobody, against) };
            GroupFacts { electorate, objections, approvals, refusals }
        };
        let groups = self.electorate.iter().zip(in_favour).filter(|_| self.counts_groups).map(|(all, yes)| split(*all, *yes));
        let whole = split(sum_sides(&self.electorate), sum_sides(in_favour));
        self.stage.ending(&Facts {
            elapsed: self.stage.lapses_after.unwrap_or(Ticks(u32::MAX)),
            count: Count { yes: whole.approvals, no: whole.refusals, abstain: Side::default() },
            objections: if self.stage.mechanism.takes_vetoes() { whole.refusals } else { whole.objections },
            groups: &groups.collect::<Vec<GroupFacts>>(),
            tabled: self.stage.at_meeting,
            ..Facts::all_spoken(whole.electorate)
        })
    }
}

/// Where each ending begins, from 0 to `most`; none comes back once another has followed it.
fn ending_breakpoints(most: u64, ending: impl Fn(u64) -> Option<Ending>) -> Vec<(u64, Option<Ending>)> {
    let following = |&(from, last): &(u64, Option<Ending>)| {
        let next = least(most, |step| step > from && ending(step) != last);
        (ending(next) != last).then(|| (next, ending(next)))
    };
    std::iter::successors(Some((0, ending(0))), following).collect()
}

fn sum_sides(sides: &[Side]) -> Side {
    sides.iter().fold(Side::default(), |sum, side| sum + *side)
}

fn ln_choose(n: u32, k: u32) -> f64 {
    let [all, some, rest] = [n, k, n - k].map(|n| math::ln_gamma(f64::from(n) + 1.0));
    all - some - rest
}
