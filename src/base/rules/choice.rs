//! The choice rule: proposals wait for a set day, when members choose among them with one ballot
//! each.
//!
//! ```text
//!   proposals -> open -> the round ends -> among the first: passed
//!                                       -> the others: lapsed (or revised, and in the next round)
//! ```

use super::quorum::QuorumBase;
use super::quorum_check::{QuorumCheck, share_below};
use super::resolve::default_one;
use super::tally::run_off::run_off;
use super::tally::snapshot::{add_up, last_round};
use super::weight::{Basis, Curve};
use super::{
    Asks, Draft, Enough, Facts, GameForm, Resolve, Rule, Tempo, Verdict, Weighting, round,
};
use crate::theory::ballots::Counting;
use crate::units::{Ratio, Tick, Ticks, Weight};
use crate::written::{Length, Threshold};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Requests wait until the current round ends; on its last evening, members choose among them.
/// Requests that are not chosen lapse; with
/// `on_lapse = { revise = { at_most = 2, takes = "1 day" } }` they return in a later round.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Choice")]
pub struct Choice<T = Ticks> {
    /// Who chooses: a body, or `own_cell` for each team to choose among its own requests.
    pub body: String,
    /// Length of a round, above 0; the first starts with the run. A request that arrives on the
    /// morning a round ends joins the next round.
    pub every: T,
    /// How ballots are filled in and counted. Default: `single`.
    #[serde(default)]
    pub ballot: Form,
    /// Maximum number of requests that pass per round, from 1. Default: 1.
    #[serde(default = "default_one")]
    pub winners: u32,
    /// Whether the ballot includes "none of these": a request with fewer votes than that option
    /// does not pass. With `ranked` it is never eliminated, so no request passes that a majority
    /// ranks below it. Default: false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub or_none: bool,
    /// Share of the electorate's weight that must take part for any request to pass, 0 to 1;
    /// reaching it exactly is enough. Absent: none.
    #[serde(
        default,
        deserialize_with = "Threshold::read",
        skip_serializing_if = "Option::is_none"
    )]
    #[schemars(with = "Option<Threshold>")]
    pub quorum: Option<Ratio>,
    /// Source of each seat's voting weight. Default: `per_seat`.
    #[serde(default)]
    pub weight: Basis,
    /// How holdings are converted into voting weight. Default: `linear`.
    #[serde(default, skip_serializing_if = "Curve::is_linear")]
    pub curve: Curve,
    /// Cap on one holding, as a share of all holdings, 0 to 1; any excess carries no weight.
    /// Absent: no cap.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cap: Option<Ratio>,
}

impl Resolve for Choice {
    type Written = Choice<Length>;

    fn body(written: &Choice<Length>) -> Option<&str> {
        Some(&written.body)
    }

    fn resolve(written: &Choice<Length>, draft: &mut dyn Draft) -> Choice {
        let Choice { body, every, ballot, winners, or_none, quorum, weight, curve, cap } =
            written.clone();
        draft.above_zero("every", every);
        draft.at_least_one("winners", "winner", winners);
        Choice {
            body,
            every: draft.ticks("every", every),
            ballot,
            winners,
            or_none,
            quorum,
            weight,
            curve,
            cap,
        }
    }
}

/// How ballots are filled in and counted. Each member casts one ballot covering the requests read,
/// and lists only requests that the member supports.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Form {
    /// Plurality: a ballot names one request, and the one with the most votes passes.
    #[default]
    Single,
    /// Approval voting: a ballot names any number of requests and counts in full for each.
    Approval,
    /// Instant run-off: a ballot ranks the requests. Until one has more than half of the votes,
    /// the last is eliminated for good and its ballots go to their next remaining choice. In a tie,
    /// the one with fewer votes in earlier rounds is eliminated, then the newest. Each further
    /// winner is found by a recount without the earlier winners.
    Ranked,
    /// Ranked ballots, counted as Snapshot does: as `ranked`, but counting stops when two are left,
    /// of two that are last the oldest is eliminated, and "none of these" can be eliminated too.
    RankedSnapshot,
    /// Score voting: a ballot gives each request up to ten points, and the totals are compared.
    Score,
    /// A ballot's weight is split among requests in proportion to the voter's support for each.
    Weighted,
    /// A ballot is split as in `weighted`, and requests are compared by the squared sum of the
    /// square roots of their parts.
    Quadratic,
}

/// What a voter can express on a ballot about competing proposals.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Says {
    /// The voter names one proposal.
    One,
    /// The voter names any number of proposals.
    Any,
    /// The voter ranks the proposals.
    Order,
    /// The voter gives each proposal points, up to [`TOP`].
    Points,
    /// The voter divides [`WHOLE`] parts among the proposals.
    Parts,
}

/// Most points for a proposal.
pub const TOP: u16 = 10;

/// The number of parts into which a split ballot is divided.
pub const WHOLE: u16 = 1000;

/// What a ballot says of one proposal.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum Mark {
    /// The ballot gives the proposal no support.
    #[default]
    PassedOver,
    /// The ballot names the proposal.
    Named,
    /// The rank that the ballot gives the proposal, from 1.
    Place(u16),
    /// Points, from 1.
    Points(u16),
    /// Thousandths of the ballot, from 1.
    Part(u16),
}

impl Mark {
    /// Returns the mark as a number: its rank, points or parts; 1 if named, and 0 if passed over.
    pub fn number(self) -> u16 {
        match self {
            Mark::PassedOver => 0,
            Mark::Named => 1,
            Mark::Place(number) | Mark::Points(number) | Mark::Part(number) => number,
        }
    }
}

/// The ballots and the result of one choice among proposals. Its buffers are reused.
#[derive(Clone, Debug, Default)]
pub struct Slate {
    /// By proposal, the oldest first: whether it passes.
    pub passes: Vec<bool>,
    /// The weight of all members who are entitled to vote.
    electorate_weight: Weight,
    /// One row for each ballot: a number for each proposal, and one for "none of these".
    marks: Vec<u32>,
    weights: Vec<u64>,
    /// The votes for each proposal, and then for "none of these".
    votes: Vec<u128>,
    /// A row for each ballot: proposals in its order, numbered from 1, then zeros.
    rankings: Vec<usize>,
    eliminated: Vec<bool>,
    still_standing: Vec<usize>,
    split_ballot_counter: Counting,
}

impl Slate {
    /// Clears the slate for `n` proposals before an electorate of this weight.
    pub fn clear(&mut self, n: usize, electorate: Weight) {
        self.passes.clear();
        self.passes.resize(n, false);
        self.electorate_weight = electorate;
        self.marks.clear();
        self.weights.clear();
    }

    /// Adds a ballot with one mark for each proposal. A ballot that marks none counts for "none of
    /// these".
    pub fn add_ballot(&mut self, marks: impl Iterator<Item = Mark>, power: Weight) {
        let before = self.marks.len();
        self.marks.extend(marks.map(|mark| u32::from(mark.number())));
        debug_assert_eq!(self.marks.len() - before, self.passes.len(), "a mark for each proposal");
        let is_empty = self.marks[before..].iter().all(|number| *number == 0);
        self.marks.push(u32::from(is_empty));
        self.weights.push(power.0);
    }

    /// Returns the option with the most votes among those that have not passed. A tie goes to the
    /// oldest proposal, and "none of these" loses ties.
    fn leading_proposal(&self) -> Option<usize> {
        let passed = |at: usize| self.passes.get(at).is_some_and(|passes| *passes);
        let left = (0..self.votes.len()).filter(|at| !passed(*at) && self.votes[*at] > 0);
        left.max_by_key(|at| (self.votes[*at], std::cmp::Reverse(*at)))
    }
}

impl Choice {
    /// Creates a rule with rounds of length `every`, one winner and no quorum.
    pub const fn of(every: Ticks, ballot: Form) -> Choice {
        Choice {
            body: String::new(),
            every,
            ballot,
            winners: 1,
            or_none: false,
            quorum: None,
            weight: Basis::PerSeat,
            curve: Curve::Linear,
            cap: None,
        }
    }

    /// Counts the ballots on a slate, and marks the winning proposals in `slate.passes`.
    ///
    /// The first in votes passes, then the first of the others, until there are `winners` or "none
    /// of these" comes first. By ranking, what has passed is taken off all ballots and they are
    /// counted again.
    pub fn choose(&self, slate: &mut Slate) {
        let part: u64 = slate.weights.iter().sum();
        if self.quorum.is_some_and(|quorum| !quorum.is_reached_by(part, slate.electorate_weight.0))
        {
            return;
        }
        for _ in 0..self.winners {
            self.count_votes(slate);
            match slate.leading_proposal() {
                Some(first) if first < slate.passes.len() => slate.passes[first] = true,
                Some(_) | None => return,
            }
        }
    }

    /// Fills `slate.votes` for each proposal, and for "none of these" if that is on the ballot.
    fn count_votes(&self, slate: &mut Slate) {
        let n = slate.passes.len() + 1;
        let Slate { marks, weights, votes, split_ballot_counter, .. } = slate;
        votes.clear();
        votes.resize(n, 0);

        let ballots = marks.chunks_exact(n).zip(weights.iter().copied());
        match self.ballot {
            Form::Single | Form::Approval | Form::Ranked | Form::RankedSnapshot => {
                self.count_ranked_ballots(slate)
            }
            Form::Score => {
                for (points, power) in ballots {
                    // "None of these" has all points or none.
                    let most = |at: usize| if at + 1 == n { 1 } else { u64::from(TOP) };
                    for (at, points) in points.iter().enumerate() {
                        votes[at] += u128::from(
                            Ratio { num: (*points).into(), den: most(at) }.floor_of(power),
                        );
                    }
                }
            }
            Form::Weighted => {
                votes.copy_from_slice(split_ballot_counter.count(n, marks, weights, false))
            }
            Form::Quadratic => {
                votes.copy_from_slice(split_ballot_counter.count(n, marks, weights, true))
            }
        }

        if !self.or_none {
            slate.votes[n - 1] = 0;
        }
    }

    fn count_ranked_ballots(&self, slate: &mut Slate) {
        let Slate { passes, marks, weights, votes, rankings, eliminated, still_standing, .. } =
            slate;
        let n = passes.len() + 1;
        let is_ranked = self.asks() == Asks::Choice(Says::Order);

        rankings.clear();
        for row in marks.chunks_exact(n) {
            let start = rankings.len();
            rankings.extend(
                (1..).zip(row).filter(|(_, number)| **number > 0).map(|(choice, _)| choice),
            );
            rankings[start..].sort_unstable_by_key(|choice: &usize| row[choice - 1]);
            if is_ranked && self.or_none && row[n - 1] == 0 {
                rankings.push(n);
            }
            rankings.resize(start + n, 0);
        }

        let named = |row: &'_ [usize]| row.iter().take_while(|choice| **choice > 0).count();
        let ballots = rankings
            .chunks_exact(n)
            .zip(weights.iter().copied())
            .map(|(row, power)| (&row[..named(row)], u128::from(power)));
        eliminated.clear();
        eliminated.extend_from_slice(passes);
        eliminated.push(!self.or_none);

        match self.ballot {
            Form::Ranked => {
                still_standing.clear();
                still_standing.extend((0..passes.len()).filter(|at| !passes[*at]));
                run_off(ballots, still_standing, eliminated, votes);
            }
            Form::RankedSnapshot => last_round(ballots, eliminated, votes),
            Form::Single | Form::Approval | Form::Score | Form::Weighted | Form::Quadratic => {
                add_up(ballots, votes)
            }
        }
    }
}

impl Rule for Choice {
    /// Stays open until the round ends; then passes a chosen proposal and lets any other lapse.
    fn verdict(&self, facts: &Facts) -> Verdict {
        round::round_verdict(facts.setting.chosen)
    }

    fn asks(&self) -> Asks {
        Asks::Choice(match self.ballot {
            Form::Single => Says::One,
            Form::Approval => Says::Any,
            Form::Ranked | Form::RankedSnapshot => Says::Order,
            Form::Score => Says::Points,
            Form::Weighted | Form::Quadratic => Says::Parts,
        })
    }

    fn weighting(&self) -> Weighting {
        Weighting { basis: self.weight, curve: self.curve, cap: self.cap }
    }

    fn clock_key(&self) -> &'static str {
        "every"
    }

    fn clock(&self) -> Option<Ticks> {
        Some(self.every)
    }

    fn hurdles(&self, facts: &Facts) -> Vec<QuorumCheck> {
        let had = Ratio { num: facts.count.cast().weight.0, den: facts.electorate.weight.0.max(1) };
        let hurdle = |is_met| QuorumCheck {
            key: "quorum",
            counted: QuorumBase::Cast,
            had,
            is_met,
            lowered: share_below,
        };
        Vec::from_iter(self.quorum.map(|quorum| hurdle(quorum.is_reached_by(had.num, had.den))))
    }

    fn is_joint(&self) -> bool {
        true
    }

    fn ends(&self, opened: Tick) -> Tick {
        round::round_end(self.every, opened)
    }

    fn tempo(&self, _at_meeting: bool) -> Tempo {
        round::round_timing(self.every)
    }

    fn counts_weight(&self) -> bool {
        true
    }

    fn shares(&self) -> Vec<(&'static str, Ratio, Enough)> {
        self.quorum.map(|share| ("quorum", share, Enough::AtLeast)).into_iter().collect()
    }

    fn play(&self) -> Result<GameForm, &'static str> {
        Err(round::NO_GAME_REASON)
    }
}

impl Form {}

#[cfg(test)]
mod tests {
    use super::super::fixture::ratio;
    use super::*;

    const PLAIN: Choice = Choice::of(Ticks(30), Form::Single);

    /// Which of three proposals pass, of an electorate of 20 votes; a ballot is three numbers, and
    /// the votes that it carries.
    #[track_caller]
    fn check(rule: &Choice, ballots: &[([u16; 3], u64)], passes: [bool; 3]) {
        let mark = |number: u16| match (number, rule.asks()) {
            (0, _) => Mark::PassedOver,
            (_, Asks::Choice(Says::Order)) => Mark::Place(number),
            (_, Asks::Choice(Says::Points)) => Mark::Points(number),
            (_, Asks::Choice(Says::Parts)) => Mark::Part(number),
            (_, _) => Mark::Named,
        };
        let mut slate = Slate::default();
        // Twice, so that what is left in the buffers would show.
        for _ in 0..2 {
            slate.clear(3, Weight(20 * Weight::ONE.0));
            for (numbers, votes) in ballots {
                slate.add_ballot(numbers.iter().copied().map(mark), Weight(votes * Weight::ONE.0));
            }
            rule.choose(&mut slate);
            assert_eq!(slate.passes, passes, "{rule:?}: {ballots:?}");
        }
    }

    const A: [bool; 3] = [true, false, false];
    const B: [bool; 3] = [false, true, false];
    const NOTHING: [bool; 3] = [false; 3];

    #[test]
    fn of_single_names_the_most_win_and_of_equals_the_oldest() {
        check(&PLAIN, &[([1, 0, 0], 3), ([0, 1, 0], 4), ([0, 0, 1], 2)], B);
        check(&PLAIN, &[([1, 0, 0], 4), ([0, 1, 0], 4)], A);
        check(&PLAIN, &[([0, 0, 0], 4)], NOTHING);
        check(&PLAIN, &[], NOTHING);
        check(
            &Choice { winners: 2, ..PLAIN },
            &[([1, 0, 0], 3), ([0, 1, 0], 4), ([0, 0, 1], 2)],
            [true, true, false],
        );
        check(
            &Choice { winners: 9, ..PLAIN },
            &[([1, 0, 0], 3), ([0, 0, 1], 2)],
            [true, false, true],
        );
    }

    #[test]
    fn a_ballot_of_approvals_counts_in_full_for_each() {
        let rule = Choice { ballot: Form::Approval, ..PLAIN };
        check(&rule, &[([1, 0, 1], 3), ([0, 1, 0], 4), ([0, 0, 1], 2)], [false, false, true]);
    }

    #[test]
    fn second_places_count_when_the_first_is_out() {
        // Five want the third, eight want the first or the second and would rather have the other
        // than the third.
        let ballots = [([1, 2, 0], 4), ([2, 1, 0], 3), ([0, 0, 1], 5)];
        check(&PLAIN, &[([1, 0, 0], 4), ([0, 1, 0], 3), ([0, 0, 1], 5)], [false, false, true]);
        let rule = Choice { ballot: Form::Ranked, ..PLAIN };
        check(&rule, &ballots, A);
        check(&Choice { winners: 2, ..rule.clone() }, &ballots, [true, true, false]);
        // Alone against none of them, the third has five of twelve.
        check(&Choice { winners: 3, or_none: true, ..rule.clone() }, &ballots, [true, true, false]);
    }

    #[test]
    fn none_of_these_stays_to_the_end_of_a_run_off() {
        // Four, three and two of nine: most would rather have nothing than the first, and
        // Snapshot's count drops nothing at once.
        let ballots = [([1, 0, 0], 4), ([0, 1, 0], 3), ([0, 0, 0], 2)];
        let rule = Choice { ballot: Form::Ranked, or_none: true, ..PLAIN };
        check(&rule, &ballots, NOTHING);
        check(&Choice { ballot: Form::RankedSnapshot, ..rule.clone() }, &ballots, A);
        check(&rule, &[([1, 2, 0], 4), ([2, 1, 0], 3), ([0, 0, 0], 2)], A);
    }

    #[test]
    fn points_add_up() {
        let rule = Choice { ballot: Form::Score, ..PLAIN };
        check(&rule, &[([10, 6, 0], 4), ([0, 6, 10], 3)], B);
        check(&rule, &[([10, 6, 0], 4), ([0, 6, 10], 1)], A);
    }

    #[test]
    fn roots_keep_the_heaviest_from_choosing_alone() {
        let ballots = [([1000, 0, 0], 9), ([0, 1000, 0], 2), ([0, 1000, 0], 2), ([0, 1000, 0], 2)];
        check(&Choice { ballot: Form::Weighted, ..PLAIN }, &ballots, A);
        check(&Choice { ballot: Form::Quadratic, ..PLAIN }, &ballots, B);
    }

    #[test]
    fn none_of_these_wins_where_more_want_nothing() {
        let named = [Form::Single, Form::Approval, Form::Ranked, Form::RankedSnapshot];
        for ballot in named.into_iter().chain([Form::Score, Form::Weighted, Form::Quadratic]) {
            let full = match ballot {
                Form::Single | Form::Approval | Form::Ranked | Form::RankedSnapshot => 1,
                Form::Score => TOP,
                Form::Weighted | Form::Quadratic => WHOLE,
            };
            let plain = Choice { ballot, ..PLAIN };
            let asked = Choice { ballot, or_none: true, ..PLAIN };
            let ballots = [([full, 0, 0], 3), ([0, 0, 0], 4)];
            check(&plain, &ballots, A);
            check(&asked, &ballots, NOTHING);
            check(&asked, &[([full, 0, 0], 4), ([0, 0, 0], 3)], A);
            check(&asked, &[([full, 0, 0], 4), ([0, 0, 0], 4)], A);
        }
    }

    #[test]
    fn a_quorum_counts_everybody_who_took_part() {
        let rule = Choice { quorum: Some(ratio(1, 2)), ..PLAIN };
        check(&rule, &[([1, 0, 0], 3), ([0, 0, 0], 7)], A);
        check(&rule, &[([1, 0, 0], 9)], NOTHING);
    }
}
