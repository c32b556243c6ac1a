//! Decides which differences count as findings, although the page looks at the trials several times
//! and at many criteria.
//!
//! The 5 % chance of a false finding is divided among the looks, and Holm's method spreads each
//! part over the criteria. By the union bound, the chance that a draft without any effect is ever
//! given a finding is at most 5 %, as far as Student's p values hold.

use folkmoot_base::stats::{Paired, holm};
use folkmoot_study::experiment::brief::{Criterion, NoCredit, Trials};
use folkmoot_study::experiment::robustness::Verdict;

/// The numbers of trials at which results are published.
pub(crate) const LOOKS: [usize; 6] = [25, 50, 100, 200, 400, MAX_TRIALS];
pub const MAX_TRIALS: usize = 1_000;

/// Below this, there is no finding.
pub(crate) const MIN_TRIALS: usize = 50;

/// The level of each of the four looks from 50 to 400 trials, which is about three standard errors,
/// and that of the last.
const INTERIM_LEVEL: f64 = 0.0025;
const FINAL_LEVEL: f64 = 0.04;

/// A difference below this part of its threshold is never in the headline.
const MIN_HEADLINE_SIZE: f64 = 0.1;

/// A criterion under the baseline and the draft.
pub(crate) struct Contrast {
    pub row: Criterion,
    pub paired: Paired,
    /// The largest difference that the brief ignores.
    pub threshold: f64,
    pub is_significant: bool,
    /// Why the side that leads is not called better.
    pub no_credit: Option<NoCredit>,
    /// `None` until other assumptions have been checked, and if too few of them give a value.
    pub verdict: Option<Verdict>,
    /// Whether it holds, or has yet to be checked.
    pub may_hold: bool,
}

impl Contrast {
    /// Returns a difference in thresholds, positive if the draft is worse.
    pub(crate) fn worsening(&self, difference: f64) -> f64 {
        let size = difference / self.threshold.max(f64::MIN_POSITIVE);
        if self.row.is_more_better() { -size } else { size }
    }

    pub(crate) fn size(&self) -> f64 {
        self.worsening(self.paired.difference)
    }
}

/// Every criterion that has a value on both sides.
pub(crate) struct Findings(pub Vec<Contrast>);

impl Findings {
    pub(crate) fn of(trials: &Trials) -> Findings {
        let rows = Criterion::EVERY.iter().copied().filter(|row| trials.is_for_pages(*row));
        let measured =
            Vec::from_iter(rows.filter_map(|row| Some((row, trials.apart(row, [0, 1])?))));
        let verdicts = significance(
            &Vec::from_iter(measured.iter().map(|(_, paired)| paired.p.unwrap_or(1.0))),
            trials.n(),
        );
        let contrast = |((row, paired), is_significant): ((Criterion, Paired), bool)| {
            let lead =
                if (paired.difference > 0.0) == row.is_more_better() { [1, 0] } else { [0, 1] };
            let verdict = trials.robustness(row, [0, 1]).map(|found| found.verdict);
            Contrast {
                verdict,
                may_hold: trials.coverage().is_none() || verdict == Some(Verdict::Holds),
                row,
                paired,
                threshold: trials.matters(row),
                is_significant,
                no_credit: trials.no_credit(row, lead),
            }
        };
        Findings(measured.into_iter().zip(verdicts).map(contrast).collect())
    }

    pub(crate) fn get(&self, row: Criterion) -> Option<&Contrast> {
        self.0.iter().find(|contrast| contrast.row == row)
    }

    /// Ranks the losses that come before any other difference, 0 for the rest: a standstill or a
    /// missed quorum, and above them a fifth less value, or clearly less as the money runs out.
    fn collapse_rank(&self, contrast: &Contrast) -> u8 {
        let runs_out =
            || self.get(Criterion::RunsOut).is_some_and(|it| it.is_significant && it.size() > 1.0);
        match contrast.row {
            Criterion::Value if contrast.size() > 4.0 || contrast.size() > 1.0 && runs_out() => 2,
            Criterion::Failed | Criterion::Quorum if contrast.size() > 1.0 => 1,
            _ => 0,
        }
    }

    /// Returns the largest significant difference in which the draft is worse, or better, of those
    /// that earn credit.
    pub(crate) fn largest(&self, is_worse: bool) -> Option<&Contrast> {
        self.largest_where(is_worse, &|_| true)
    }

    /// Returns the largest significant difference that may vanish or depends.
    pub(crate) fn largest_unsettled(&self) -> Option<&Contrast> {
        let is_unsettled = |it: &Contrast| it.verdict.is_some_and(Verdict::is_unsettled);
        let found = [false, true]
            .into_iter()
            .filter_map(|is_worse| self.largest_where(is_worse, &is_unsettled));
        found.max_by(|one, other| one.size().abs().total_cmp(&other.size().abs()))
    }

    /// Returns the largest significant difference that is below its threshold.
    pub(crate) fn largest_minor(&self) -> Option<&Contrast> {
        let is_minor = |it: &Contrast| it.size().abs() < 1.0;
        let found = [false, true].into_iter().filter_map(|it| self.largest_where(it, &is_minor));
        found.max_by(|one, other| one.size().abs().total_cmp(&other.size().abs()))
    }

    pub(crate) fn largest_where(
        &self,
        is_worse: bool,
        is_fit: &dyn Fn(&Contrast) -> bool,
    ) -> Option<&Contrast> {
        let counts = |it: &&Contrast| {
            it.is_significant
                && is_fit(it)
                && it.size().abs() >= MIN_HEADLINE_SIZE
                && (it.size() > 0.0) == is_worse
        };
        // The share of dishonest requests paid only explains the money lost.
        let is_explained = |it: &&Contrast| {
            it.row == Criterion::Paid
                && self
                    .get(Criterion::Taken)
                    .filter(counts)
                    .is_some_and(|money| money.size().abs() >= it.size().abs().min(1.0))
        };
        let found =
            self.0.iter().filter(counts).filter(|it| it.no_credit.is_none() && !is_explained(it));
        found.max_by(|one, other| {
            self.collapse_rank(one)
                .cmp(&self.collapse_rank(other))
                .then(one.size().abs().total_cmp(&other.size().abs()))
        })
    }

    /// Returns the criterion of the headline: the gain, unless it is minor and the price is larger,
    /// or the price is a collapse. Once other assumptions are checked, only what holds is eligible.
    pub(crate) fn main(&self) -> Option<Criterion> {
        let [gain, price] =
            [false, true].map(|is_worse| self.largest_where(is_worse, &|it| it.may_hold));
        let leads = |gain: &&Contrast| {
            price.is_none_or(|price| {
                self.collapse_rank(price) == 0 && -gain.size() >= price.size().min(1.0)
            })
        };
        gain.filter(leads).or(price).map(|contrast| contrast.row)
    }
}

/// Returns which of the p values of one look are significant.
fn significance(p_values: &[f64], n_trials: usize) -> Vec<bool> {
    let level = if n_trials < MAX_TRIALS { INTERIM_LEVEL } else { FINAL_LEVEL };
    holm(p_values).into_iter().map(|p| n_trials >= MIN_TRIALS && p <= level).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_base::random::{Key, Purpose, RandomSource};
    use folkmoot_base::stats::paired;

    /// Returns the share of simulated comparisons with a finding at any look, where all criteria
    /// differ by `effect` standard deviations.
    fn share_with_finding(n_comparisons: u64, n_criteria: usize, effect: f64) -> f64 {
        let has_finding = |seed: &u64| {
            let mut random =
                RandomSource::new(*seed, 0).stream(Purpose::Resample, Key::NONE, Key::NONE, 0);
            let mut column = |_| {
                Vec::from_iter(
                    (0..MAX_TRIALS).map(|_| effect + (random.uniform() - 0.5) * 12_f64.sqrt()),
                )
            };
            let columns = Vec::from_iter((0..n_criteria).map(&mut column));
            let p = |column: &Vec<f64>, n| {
                paired(&vec![0.0; n], &column[..n], 0.95)
                    .and_then(|it| it.p)
                    .expect("there are pairs")
            };
            LOOKS.into_iter().any(|n| {
                significance(&Vec::from_iter(columns.iter().map(|it| p(it, n))), n).contains(&true)
            })
        };
        (0..n_comparisons).filter(has_finding).count() as f64 / n_comparisons as f64
    }

    #[test]
    fn the_headline_names_the_gain_unless_it_is_minor_or_comes_with_a_collapse() {
        for (differences, expected) in [
            (&[(Criterion::Taken, -2.0), (Criterion::Long, 3.0)][..], Some(Criterion::Taken)),
            (&[(Criterion::Taken, -0.5), (Criterion::Long, 3.0)], Some(Criterion::Long)),
            (
                &[
                    (Criterion::Harmful, -16.0),
                    (Criterion::Stopped, 19.0),
                    (Criterion::Value, -10.0),
                ],
                Some(Criterion::Value),
            ),
            (&[(Criterion::Taken, -1.5), (Criterion::Paid, -3.0)], Some(Criterion::Taken)),
            (&[(Criterion::Taken, -0.2), (Criterion::Paid, -1.2)], Some(Criterion::Paid)),
            (
                &[
                    (Criterion::Stopped, 6.0),
                    (Criterion::Failed, 5.0),
                    (Criterion::RunsOut, 8.0),
                    (Criterion::Value, -3.6),
                ],
                Some(Criterion::Value),
            ),
            (&[(Criterion::Power, -3.0), (Criterion::Failed, 2.0)], Some(Criterion::Failed)),
            (&[(Criterion::Open, 0.01)], None),
        ] {
            let contrast = |&(row, difference): &(Criterion, f64)| {
                let paired = paired(&[0.0], &[difference], 0.95).expect("there is a pair");
                Contrast {
                    row,
                    paired,
                    threshold: 1.0,
                    is_significant: true,
                    no_credit: None,
                    verdict: None,
                    may_hold: true,
                }
            };
            assert_eq!(
                Findings(differences.iter().map(contrast).collect()).main(),
                expected,
                "{differences:?}"
            );
        }
    }

    #[test]
    fn repeated_looks_at_several_criteria_keep_false_findings_near_five_percent() {
        // Two standard errors of this sample are 1.4 points. Testing each look and criterion at 5 %
        // would give over 50 %.
        let share = share_with_finding(1_000, 4, 0.0);
        assert!((0.03..=0.064).contains(&share), "{share}");
        assert!(share_with_finding(50, 1, 0.15) > 0.95);
    }
}
