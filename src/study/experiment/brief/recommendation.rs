//! Recommends a rule set. Those that do not work are out first. Then the criteria are applied in the order of the priorities, each
//! eliminating those that are clearly worse than the best one left: significantly, and by more than the criterion's threshold.

use super::priority::Priorities;
use super::row::{Means, Row, Values};
use super::trials::Trials;
use super::{LEVEL, bounds};
use folkmoot_base::dice::{Dice, Key, Purpose};

/// Resamples of the trials.
const N_RESAMPLES: u64 = 400;

/// A rule set does not work if it delivers less than this share of the best positive value.
const MIN_VALUE_SHARE: f64 = 0.5;

/// What is chosen, and how sure that is as far as luck goes.
#[derive(Clone, Debug, PartialEq, serde::Serialize)]
pub struct Recommendation {
    /// The rule set; the first of several that tie.
    pub best: usize,
    /// The next best.
    pub next: usize,
    /// Whether more trials would choose the same: 95 % of resamples do, if every difference above its threshold counts.
    pub is_sure: bool,
    /// The criterion on which `best` beats `next`; `None` if they tie.
    pub decided_by: Option<Row>,
}

/// The result of applying the criteria.
#[derive(Clone, Debug, PartialEq)]
pub struct Shortlist {
    /// The rule sets that no criterion eliminates; at least one.
    pub sets: Vec<usize>,
    /// The rule sets that are out whatever the priorities, each with the reason: [`Row::Failed`] or [`Row::Value`].
    pub unworkable: Vec<(usize, Row)>,
    /// The last criterion that eliminated any, and the best rule set that it eliminated.
    last_out: Option<(Row, usize)>,
}

impl Shortlist {
    /// Returns the only rule set that is left and the criterion that decided; `None` if several tie.
    pub fn winner(&self) -> Option<(usize, Row)> {
        self.last_out.filter(|_| self.sets.len() == 1).map(|(row, _)| (self.sets[0], row))
    }

    /// Returns `set` if it is left, and otherwise the first that is.
    pub fn preferring(&self, set: usize) -> usize {
        if self.sets.contains(&set) { set } else { self.sets[0] }
    }
}

impl Trials {
    /// The fewest trials in which a difference can count.
    pub const FEWEST: usize = 20;

    /// Returns the largest difference in a row that is too small to count, in the row's unit.
    pub fn matters(&self, row: Row) -> f64 {
        let largest = |of: &dyn Fn(usize) -> f64| (0..self.sets()).map(of).fold(0.0, f64::max);
        match row {
            Row::Taken => 0.01 * largest(&|set| self.paid_in(set)),
            Row::Value => 0.05 * largest(&|set| self.typical(set, row).unwrap_or(0.0).abs()),
            Row::Paid | Row::Harmful | Row::Stopped | Row::Power | Row::Autonomy | Row::Dependence | Row::Left => 0.05,
            Row::Failed => 0.10,
            // Whoever is slower has more open on any day.
            Row::Open | Row::Unpaid => 0.15,
            Row::Blockers => 0.5,
            Row::Wait => 1.0,
            Row::Long => 7.0,
        }
    }

    /// Applies the criteria in the order of `priorities`.
    pub fn shortlist(&self, priorities: Priorities) -> Shortlist {
        eliminate(priorities, &self.all_values(0..self.n()), |row, pair, _| self.clearly_worse(row, pair).is_some())
    }

    /// Applies the criteria as if every difference above its threshold were significant.
    pub(super) fn apparent_shortlist(&self) -> Shortlist {
        eliminate(self.priorities(), &self.all_values(0..self.n()), |row, _, gap| gap > self.matters(row))
    }

    /// The rule set to choose.
    pub fn choice(&self) -> Recommendation {
        let shortlist = self.shortlist(self.priorities());
        let best = shortlist.sets[0];
        let next = shortlist.sets.get(1).copied().or(shortlist.last_out.map(|(_, set)| set)).unwrap_or(best);
        let decided_by = shortlist.winner().map(|(_, row)| row);
        Recommendation { best, next, is_sure: decided_by.is_some() && self.share_choosing(best) >= LEVEL, decided_by }
    }

    /// Returns the share of resamples of the trials in which `best` wins alone.
    fn share_choosing(&self, best: usize) -> f64 {
        let (n, dice, matters) = (self.n(), Dice::new(0, 0), Row::COMPARED.map(|row| self.matters(row)));
        let chooses = |draw: &u64| {
            let mut dice = dice.stream(Purpose::Resample, Key::of("choice"), Key::of("trials").nth(*draw), 0);
            let drawn: Vec<usize> = (0..n).map(|_| (dice.uniform() * n as f64) as usize).collect();
            let values = self.all_values(drawn.iter().copied());
            eliminate(self.priorities(), &values, |row, _, gap| gap > matters[row as usize]).sets == [best]
        };
        (0..N_RESAMPLES).filter(chooses).count() as f64 / N_RESAMPLES as f64
    }

    /// The first row of [`Row::ALL`], by priority, in which one rule set is better than another by enough to decide.
    pub fn better_in(&self, [one, other]: [&Means; 2]) -> Option<Row> {
        let gap = |row: Row| Some((*other.get(row as usize)?)? - (*one.get(row as usize)?)?);
        self.priorities().rows().find(|row| gap(*row).is_some_and(|gap| gap > self.matters(*row)))
    }

    /// The rule set to choose, where `set` is clearly worse than another; else `set`.
    pub fn choice_but(&self, set: usize) -> usize {
        self.shortlist(self.priorities()).preferring(set)
    }

    /// Whether more money is surely stolen under one rule set than under another, by half of what matters or more.
    pub fn loses(&self, pair: [usize; 2]) -> bool {
        self.surely_more(Row::Taken, pair).is_some_and(|more| more > self.matters(Row::Taken) / 2.0)
    }

    /// Whether two rule sets surely differ in a row, by what matters.
    pub fn is_apart(&self, row: Row, [one, other]: [usize; 2]) -> bool {
        self.clearly_worse(row, [one, other]).or_else(|| self.clearly_worse(row, [other, one])).is_some()
    }

    /// Returns by how much the first rule set is worse than the second, if that is significant and the second does not owe its
    /// lead to leaving requests undecided.
    pub fn surely_worse(&self, row: Row, [of, than]: [usize; 2]) -> Option<f64> {
        if row.rewards_indecision() && self.clearly_worse(Row::Open, [than, of]).is_some() {
            return None;
        }
        let pair = if row.is_more_better() { [than, of] } else { [of, than] };
        self.surely_more(row, pair).filter(|_| self.n() >= Trials::FEWEST)
    }

    /// Returns by how much the first rule set is worse than the second, if that is significant and large enough to count.
    pub fn clearly_worse(&self, row: Row, pair: [usize; 2]) -> Option<f64> {
        self.surely_worse(row, pair).filter(|gap| *gap > self.matters(row))
    }

    /// Returns whether more trials could still change which differences in formal power count.
    pub(super) fn is_power_unsettled(&self) -> bool {
        let threshold = self.matters(Row::Power);
        let is_open = |pair: [usize; 2]| {
            let interval = self.apart(Row::Power, pair).as_ref().map(bounds);
            interval.is_some_and(|(low, high)| [-threshold, threshold].iter().any(|edge| (low..=high).contains(edge)))
        };
        (0..self.sets()).any(|one| (0..one).any(|other| is_open([one, other])))
    }

    /// How much more of a row one rule set has than another, where that is surely so; `None` where it is not.
    pub fn surely_more(&self, row: Row, [of, than]: [usize; 2]) -> Option<f64> {
        let found = self.apart(row, [than, of])?;
        // Trials that all differ by the same have no interval, and a few of them prove nothing.
        let is_proven = found.interval.is_some() || found.p.is_none_or(|p| p <= 1.0 - super::LEVEL);
        (is_proven && bounds(&found).0 > 0.0).then_some(found.difference)
    }
}

/// Removes the rule sets that do not work, and applies each criterion to those that are left. `counts` is given the row, a rule set
/// and a better one, and the gap between them. A rule set without a value in a row is not judged by it.
fn eliminate(priorities: Priorities, values: &[Values], counts: impl Fn(Row, [usize; 2], f64) -> bool) -> Shortlist {
    let mut shortlist = Shortlist { sets: (0..values.len()).collect(), unworkable: Vec::new(), last_out: None };
    let cost = |row: Row, set: usize| values[set][row as usize].map(|value| if row.is_more_better() { -value } else { value });
    let is_worse = |row: Row, [of, than]: [usize; 2]| {
        cost(row, of).zip(cost(row, than)).is_some_and(|(own, other)| own > other && counts(row, [of, than], own - other))
    };
    let preconditions = [Row::Failed, Row::Value].map(|row| (row, true));
    for (row, is_precondition) in preconditions.into_iter().chain(priorities.rows().map(|row| (row, false))) {
        let mut ranked: Vec<(usize, f64)> = shortlist.sets.iter().filter_map(|set| Some((*set, cost(row, *set)?))).collect();
        ranked.sort_by(|one, other| one.1.total_cmp(&other.1));
        let is_undecided = |set: usize| shortlist.sets.iter().any(|other| is_worse(Row::Open, [set, *other]));
        let Some(first) = ranked.iter().position(|(set, _)| !(row.rewards_indecision() && is_undecided(*set))) else { continue };
        let (leader, least) = ranked[first];
        // The cost of value is its negative.
        let is_far = |cost: f64| !(is_precondition && row == Row::Value) || least < 0.0 && cost > MIN_VALUE_SHARE * least;
        // From the worst to the best, so that the last one out is the runner-up.
        for &(set, _) in ranked[first..].iter().rev().filter(|(set, cost)| is_far(*cost) && is_worse(row, [*set, leader])) {
            shortlist.sets.retain(|left| *left != set);
            shortlist.unworkable.extend(is_precondition.then_some((set, row)));
            shortlist.last_out = Some((row, set));
        }
    }
    shortlist
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_priority_with_a_difference_that_counts_decides() {
        let of = |power: f64, value: f64, wait: f64| {
            let mut values: Values = [None; Row::COMPARED.len()];
            for (row, value) in [(Row::Power, power), (Row::Value, value), (Row::Wait, wait)] {
                values[row as usize] = Some(value);
            }
            values
        };
        let winner = |order: &str, sets: &[Values]| {
            eliminate(Priorities::parse(order).expect("a valid list"), sets, |_, _, gap| gap > 0.05).winner()
        };
        let sets = [of(0.20, 3.0, 9.0), of(0.70, 5.0, 8.0), of(0.24, 4.0, 30.0)];
        assert_eq!(winner("power", &sets), Some((2, Row::Value)), "two tie on power, and more value is better");
        assert_eq!(winner("power,speed", &sets), Some((0, Row::Wait)));
        assert_eq!(winner("delivery", &sets), Some((1, Row::Value)));
        assert_eq!(winner("safety", &sets[..2]), Some((0, Row::Power)), "a priority without values is skipped");
        assert_eq!(winner("power", &[of(0.20, 1.0, 9.0), of(0.24, 1.04, 9.0)]), None);
    }

    #[test]
    fn a_rule_set_that_does_not_work_is_out_although_it_shares_power_best() {
        use Row::{Failed, Power, Value};
        // The second rule set has the better balance of power.
        let shortlist = |rows: &[(Row, [f64; 2])]| {
            let mut sets = [[None; Row::COMPARED.len()]; 2];
            for (row, values) in [(Power, [0.9, 0.2])].iter().chain(rows) {
                sets.iter_mut().zip(values).for_each(|(set, value)| set[*row as usize] = Some(*value));
            }
            let found = eliminate(Priorities::default(), &sets, |_, _, gap| gap > 0.1);
            (found.sets, found.unworkable)
        };
        assert_eq!(shortlist(&[(Failed, [0.0, 0.2])]), (vec![0], vec![(1, Failed)]));
        assert_eq!(shortlist(&[(Value, [10.0, 4.9])]), (vec![0], vec![(1, Value)]));
        assert_eq!(shortlist(&[(Value, [10.0, 5.0])]), (vec![1], vec![]), "half is enough");
        assert_eq!(shortlist(&[(Value, [-1.0, -9.0])]), (vec![1], vec![]), "no value is positive");
        assert_eq!(shortlist(&[(Failed, [0.5, 0.0]), (Value, [10.0, 1.0])]), (vec![1], vec![(0, Failed)]), "one is always left");
    }
}
