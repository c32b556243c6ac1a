//! Recommends a rule set. Criteria are applied in order, each eliminating the rule sets that are materially worse. Confidence is
//! the share of resamples of the runs that give the same recommendation.

use super::trials::{Means, Row, Trials};
use super::{LEVEL, bounds};
use folkmoot_base::dice::{Dice, Key, Purpose};

/// What decides, the weightiest first: an organisation that ends has nothing left to save; money that is lost is no help to good work; who
/// leaves requests lying, or has no money for them, stops none; what is stopped comes at no speed, and nor is speed worth bad decisions.
const CRITERIA: [Row; 8] = [Row::Failed, Row::Taken, Row::Open, Row::Unpaid, Row::Stopped, Row::Harmful, Row::Wait, Row::Long];

/// Resamples of the trials.
const N_RESAMPLES: u64 = 400;

/// Fewest trials of which resamples tell anything.
const MIN_REPLICATES: usize = 20;

/// What is chosen, and how sure that is as far as luck goes.
#[derive(Clone, Debug, PartialEq, serde::Serialize)]
pub struct Recommendation {
    /// The rule set.
    pub best: usize,
    /// The next best.
    pub next: usize,
    /// Whether as many other trials would choose the same, 95 times of 100.
    pub is_sure: bool,
    /// By rule set, whether it is surely not the choice.
    #[serde(skip)]
    is_out: Vec<bool>,
}

impl Trials {
    /// What matters in a row, in its unit: judgements, which the page states.
    pub fn matters(&self, row: Row) -> f64 {
        match row {
            Row::Taken => 0.01 * (0..self.sets()).map(|set| self.paid_in(set)).fold(0.0, f64::max),
            Row::Paid | Row::Harmful | Row::Stopped => 0.05,
            // What comes first would else leave no room for the others.
            Row::Failed => 0.10,
            // Whoever is slower has more open on any day.
            Row::Open | Row::Unpaid => 0.15,
            Row::Wait => 1.0,
            Row::Long => 7.0,
        }
    }

    /// The rule set to choose.
    pub fn choice(&self) -> Recommendation {
        let (n, sets) = (self.n(), self.sets());
        let matters = CRITERIA.map(|row| self.matters(row));
        let means = self.means(0..n);
        let best = best_by_criteria(&means, &matters, 0..sets);
        let dice = Dice::new(0, 0);
        let mut times = vec![0; sets];
        for draw in 0..if n < MIN_REPLICATES { 0 } else { N_RESAMPLES } {
            let mut dice = dice.stream(Purpose::Resample, Key::of("choice"), Key::of("trials").nth(draw), 0);
            let drawn: Vec<usize> = (0..n).map(|_| (dice.uniform() * n as f64) as usize).collect();
            times[best_by_criteria(&self.means(drawn.iter().copied()), &matters, 0..sets)] += 1;
        }
        let share = |set: usize| f64::from(times[set]) / N_RESAMPLES as f64;
        let others = || (0..sets).filter(|set| *set != best);
        let is_sure = share(best) >= LEVEL;
        // Where luck decides, the next is whom it would choose instead.
        let rival = others().max_by_key(|set| times[*set]).filter(|set| times[*set] > 0 && !is_sure);
        let next = rival.or_else(|| (sets > 1).then(|| best_by_criteria(&means, &matters, others()))).unwrap_or(best);
        let is_out = (0..sets).map(|set| n >= MIN_REPLICATES && share(set) <= 1.0 - LEVEL).collect();
        Recommendation { best, next, is_sure, is_out }
    }

    /// The first row in which one rule set is better than another by enough to decide.
    pub fn better_in(&self, [one, other]: [&Means; 2]) -> Option<Row> {
        let is_better = |row: &Row| {
            let pair = one[*row as usize].zip(other[*row as usize]);
            pair.is_some_and(|(one, other)| other - one > self.matters(*row))
        };
        CRITERIA.into_iter().find(is_better)
    }

    /// The rule set to choose, where that is surely another than `set` and better by what matters; else `set`.
    pub fn choice_but(&self, set: usize) -> usize {
        let (choice, means) = (self.choice(), self.means(0..self.n()));
        let is_better = choice.is_out[set] && self.better_in([&means[choice.best], &means[set]]).is_some();
        if is_better { choice.best } else { set }
    }

    /// Whether more money is surely stolen under one rule set than under another, by half of what matters or more.
    pub fn loses(&self, pair: [usize; 2]) -> bool {
        self.surely_more(Row::Taken, pair).is_some_and(|more| more > self.matters(Row::Taken) / 2.0)
    }

    /// Whether two rule sets surely differ in a row, by what matters.
    pub fn is_apart(&self, row: Row, [one, other]: [usize; 2]) -> bool {
        let more = self.surely_more(row, [one, other]).or_else(|| self.surely_more(row, [other, one]));
        more.is_some_and(|more| more > self.matters(row))
    }

    /// How much more of a row one rule set has than another, where that is surely so; `None` where it is not.
    pub fn surely_more(&self, row: Row, [of, than]: [usize; 2]) -> Option<f64> {
        let found = self.apart(row, [than, of])?;
        // Trials that all differ by the same have no interval, and a few of them prove nothing.
        let is_proven = found.interval.is_some() || found.p.is_none_or(|p| p <= 1.0 - super::LEVEL);
        let more = match self.typical(of, row).zip(self.typical(than, row)) {
            Some((of, than)) if row.is_wait() => of - than,
            _ => found.difference,
        };
        (is_proven && bounds(&found).0 > 0.0).then_some(more)
    }
}

/// Who is left when all others have dropped out; of several that are alike, the one that loses least money.
fn best_by_criteria(means: &[Means], matters: &[f64; 8], sets: impl Iterator<Item = usize>) -> usize {
    // Nothing made or taken is nothing lost; where no decision falls, the wait has no end.
    let value = |set: usize, row: Row| means[set][row as usize].unwrap_or(if row.is_wait() { f64::INFINITY } else { 0.0 });
    let mut left: Vec<usize> = sets.collect();
    for (row, matters) in CRITERIA.into_iter().zip(matters) {
        let least = left.iter().map(|&set| value(set, row)).fold(f64::INFINITY, f64::min);
        left.retain(|&set| value(set, row) <= least + matters);
    }
    let taken = |set: usize| value(set, Row::Taken);
    left.into_iter().reduce(|one, other| if taken(other) < taken(one) { other } else { one }).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_matters_more_is_looked_at_first() {
        let matters = [0.05, 10_000.0, 0.15, 0.15, 0.05, 0.05, 1.0, 7.0];
        // Money taken, dishonest and harmful requests paid, good ones stopped, all left open or unpaid, wait, long waits, failures.
        let of = |taken: f64, stopped: f64, wait: f64, failed: f64| {
            [Some(taken), Some(0.0), Some(0.4), Some(stopped), Some(0.0), Some(0.0), Some(wait), Some(30.0), Some(failed)]
                as Means
        };
        let choose = |sets: &[Means]| best_by_criteria(sets, &matters, 0..sets.len());
        assert_eq!(choose(&[of(50_000.0, 0.0, 1.0, 0.0), of(10_000.0, 0.3, 40.0, 0.0)]), 1, "money before good work and speed");
        assert_eq!(choose(&[of(12_000.0, 0.03, 11.0, 0.0), of(8_000.0, 0.27, 7.0, 0.0)]), 0, "good work before speed");
        assert_eq!(choose(&[of(12_000.0, 0.03, 11.0, 0.0), of(8_000.0, 0.04, 7.0, 0.0)]), 1, "then speed");
        let mut lax = of(8_000.0, 0.0, 7.0, 0.0);
        lax[Row::Harmful as usize] = Some(0.6);
        assert_eq!(choose(&[of(8_000.0, 0.03, 11.0, 0.0), lax]), 0, "harm before speed");
        let mut idle = of(8_000.0, 0.0, 300.0, 0.0);
        idle[Row::Open as usize] = Some(0.47);
        assert_eq!(
            choose(&[of(8_000.0, 0.12, 11.0, 0.0), idle]),
            0,
            "what is never decided is not stopped, and no better for it"
        );
        assert_eq!(choose(&[of(0.0, 0.0, 1.0, 0.3), of(90_000.0, 0.0, 1.0, 0.0)]), 1, "an organisation that ends saves nothing");
        assert_eq!(choose(&[of(9_000.0, 0.0, 1.0, 0.0), of(8_000.0, 0.0, 1.4, 0.0)]), 1, "alike: the least that is taken");
    }
}
