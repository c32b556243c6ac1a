//! Gives a finding its verdict from its differences in the sets of assumptions.

use super::questions::is_observable;
use crate::compare::finding::Remark;
use folkmoot_base::math::sqrt;
use folkmoot_base::sort::sort_numbers;
use folkmoot_base::stats::quantile;
use serde::Serialize;

/// The least share of the sets in which a lead must be kept, net of reversals, in order to hold. A
/// lead that just passes without netting its reversals often fails in a larger sample.
const MIN_KEPT: f64 = 0.9;
/// The share of the sets in which a side must lead, without the noise, to be ahead somewhere.
const MIN_AHEAD: f64 = 0.1;
/// The share of the variance between sets that the assumptions must explain before a difference
/// that does not count as stated can depend on them. In 160 sets, luck alone hardly ever seems to
/// explain so much.
const MIN_EXPLAINED: f64 = 1.0 / 3.0;
/// The number of standard errors from which a correlation stands out. The strongest of some sixty
/// correlations seldom reaches it by chance. In 160 sets, it is a correlation of 0.25.
const MIN_SIGNIFICANT_ERRORS: f64 = 3.16;

/// How far a difference between two rule sets survives other plausible assumptions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// The same side leads in at least 90 % of the sets of assumptions, after taking off one set
    /// for each in which the other side leads.
    Holds,
    /// The lead is kept in too few sets of assumptions to hold, but the other side is hardly ever
    /// ahead.
    MayVanish,
    /// Each side is ahead under some assumptions.
    Depends,
    /// Under the stated assumptions the difference is not significant, is below its threshold, or
    /// is due only to the end of the run.
    TooSmall,
}

impl Verdict {
    /// Returns the verdict's name in tables and JSON, such as `may_vanish`.
    pub fn id(self) -> &'static str {
        match self {
            Verdict::Holds => "holds",
            Verdict::MayVanish => "may_vanish",
            Verdict::Depends => "depends",
            Verdict::TooSmall => "too_small",
        }
    }

    /// Answers [`Remark::QUESTION`] by the verdict alone.
    pub fn words(self) -> String {
        let remark = match self {
            Verdict::Holds => Remark::Firm,
            Verdict::MayVanish => Remark::Possible,
            Verdict::Depends => Remark::EitherWay,
            Verdict::TooSmall => Remark::Little,
        };
        remark.answer().to_owned()
    }

    /// Returns whether better knowledge of the assumptions could change the verdict.
    pub fn is_unsettled(self) -> bool {
        matches!(self, Verdict::MayVanish | Verdict::Depends)
    }
}

/// A finding across the plausible sets of assumptions. Differences are those of the second rule set
/// less the first, in the unit of the metric.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Robustness {
    /// How far the difference survives the other assumptions.
    pub verdict: Verdict,
    /// The share of the sets in which the side that is ahead as stated leads by more than the
    /// threshold.
    pub kept: f64,
    /// The share of the sets in which the side that is behind as stated leads by more than the
    /// threshold.
    pub reversed: f64,
    /// The 10th percentile of the difference.
    pub low: f64,
    /// The 90th percentile of the difference.
    pub high: f64,
    /// The number of sets in which the metric has a value.
    pub n: usize,
    /// The three assumptions with which the difference varies most, the strongest first; empty
    /// unless the verdict is unsettled.
    pub depends_on: Vec<Cause>,
    /// Whether the lead is gone once the requests under way on the last day have taken their
    /// course. The verdict is then [`Verdict::TooSmall`].
    pub is_end_effect: bool,
    /// The difference in each set.
    #[serde(skip)]
    pub differences: Vec<f64>,
    /// Whether each entry of `differences` exceeds its threshold, in either direction.
    #[serde(skip)]
    pub are_leads: Vec<bool>,
    /// Whether the difference as stated is significant, and above its threshold.
    #[serde(skip)]
    pub counts_as_stated: bool,
    /// The same as `kept`, once the noise is taken out of the differences.
    #[serde(skip)]
    pub kept_without_noise: f64,
    /// The same as `reversed`, once the noise is taken out of the differences.
    #[serde(skip)]
    pub reversed_without_noise: f64,
}

/// An assumption on which a finding depends. Values are those of its first path: shares from 0 to
/// 1, rates per day and durations in days.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Cause {
    /// The assumption, as a question.
    pub question: String,
    /// The key paths of the numbers that move together.
    pub paths: Vec<String>,
    /// The value that the scenario states.
    pub stated: f64,
    /// The ends of the plausible range.
    pub range: [f64; 2],
    /// The rank correlation between the value and the difference.
    pub correlation: f64,
    /// Whether a tipping point was searched for.
    pub is_searched: bool,
    /// The value at which the lead crosses its threshold, with all else as stated; `None` if there
    /// is none within the range, or none was searched for.
    pub tipping_point: Option<f64>,
    /// The tipping point in a sentence.
    pub text: Option<String>,
    /// The fact that would settle the assumption, as a question.
    #[serde(skip)]
    pub fact_to_count: Option<String>,
}

/// A difference under one set of assumptions.
#[derive(Clone, Copy, Debug)]
pub(super) struct Gap {
    pub difference: f64,
    pub threshold: f64,
    /// The standard error of the difference; 0 if there is only one pair of runs.
    pub standard_error: f64,
    /// Whether the difference is more than simulation noise.
    pub is_clear: bool,
}

impl Gap {
    /// Returns by how much the side with this sign leads beyond the threshold.
    pub(crate) fn margin(self, sign: f64) -> f64 {
        sign * self.difference - self.threshold
    }

    pub(crate) fn counts(self) -> bool {
        self.is_clear && self.difference.abs() > self.threshold
    }

    pub(crate) fn sign(self) -> f64 {
        if self.difference < 0.0 { -1.0 } else { 1.0 }
    }
}

fn mean_difference(gaps: &[Gap]) -> f64 {
    gaps.iter().map(|gap| gap.difference).sum::<f64>() / gaps.len() as f64
}

/// Returns the share of the variance between the gaps that is not simulation noise.
fn explained_share(gaps: &[Gap]) -> f64 {
    let n = gaps.len() as f64;
    let mean = mean_difference(gaps);
    let square = |value: f64| value * value;

    let variance =
        gaps.iter().map(|gap| square(gap.difference - mean)).sum::<f64>() / (n - 1.0).max(1.0);
    let noise = gaps.iter().map(|gap| square(gap.standard_error)).sum::<f64>() / n;
    if variance > noise { 1.0 - noise / variance } else { 0.0 }
}

/// Returns the gaps with the spread that they would have without simulation noise.
///
/// A few runs seldom make a reversal significant within its own set, and counting every reversal
/// mistakes luck for an assumption. So the noise is taken out of all sets together.
///
/// # Source
/// The constrained Bayes estimate of Louis (1984).
fn without_noise(gaps: &[Gap]) -> Vec<Gap> {
    let mean = mean_difference(gaps);
    let factor = sqrt(explained_share(gaps));
    gaps.iter()
        .map(|gap| Gap { difference: mean + (gap.difference - mean) * factor, ..*gap })
        .collect()
}

/// Returns the share of the gaps in which the side with this sign leads beyond the threshold.
fn share_led(gaps: &[Gap], sign: f64) -> f64 {
    gaps.iter().filter(|gap| gap.margin(sign) > 0.0).count() as f64 / gaps.len() as f64
}

impl Robustness {
    /// Judges a stated difference by the differences in other sets of assumptions; `None` if
    /// `others` is empty.
    pub(super) fn judge(stated: Gap, others: &[Gap]) -> Option<Robustness> {
        let differences: Vec<_> = others.iter().map(|gap| gap.difference).collect();
        let mut sorted = differences.clone();
        sort_numbers(&mut sorted);
        let low = quantile(&sorted, 0.1)?;
        let high = quantile(&sorted, 0.9)?;

        // "Holds" rests on the plain differences, whose noise errs on the safe side.
        let n = others.len() as f64;
        let kept = share_led(others, stated.sign());
        let reversed = share_led(others, -stated.sign());
        let share_net = (n * (kept - reversed)).round() / n;

        let steady = without_noise(others);
        let kept_without_noise = share_led(&steady, stated.sign());
        let reversed_without_noise = share_led(&steady, -stated.sign());
        // Where the noise dwarfs the threshold, a chance excess of variance puts both sides ahead.
        let is_ahead_somewhere = stated.counts()
            || kept_without_noise >= MIN_AHEAD && explained_share(others) >= MIN_EXPLAINED;

        let verdict = if is_ahead_somewhere && reversed_without_noise >= MIN_AHEAD {
            Verdict::Depends
        } else if !stated.counts() {
            Verdict::TooSmall
        } else if share_net >= MIN_KEPT {
            Verdict::Holds
        } else {
            Verdict::MayVanish
        };
        Some(Robustness {
            verdict,
            kept,
            reversed,
            low,
            high,
            n: others.len(),
            depends_on: Vec::new(),
            is_end_effect: false,
            differences,
            are_leads: others.iter().map(|gap| gap.margin(gap.sign()) > 0.0).collect(),
            counts_as_stated: stated.counts(),
            kept_without_noise,
            reversed_without_noise,
        })
    }

    /// Returns in how many sets the lead is kept, and in how many reversed.
    pub fn counts(&self) -> [usize; 2] {
        [self.kept, self.reversed].map(|share| (share * self.n as f64).round() as usize)
    }

    /// Words the evidence for the verdict, as in `true in 29 of 160, reversed in 11`.
    pub fn describe_counts(&self) -> String {
        format!("true in {}", self.describe_sets())
    }

    /// Words the counts of sets that keep and reverse the lead: `29 of 160, reversed in 11`.
    pub fn describe_sets(&self) -> String {
        match self.counts() {
            [kept, 0] => format!("{kept} of {}", self.n),
            [kept, reversed] => format!("{kept} of {}, reversed in {reversed}", self.n),
        }
    }

    /// Says what stands beside the verdict in a table: `141 of 160, 4 reversed`.
    pub(crate) fn describe_briefly(&self) -> String {
        let [kept, reversed] = self.counts();
        if reversed == 0 || self.verdict == Verdict::Holds {
            format!("{kept} of {}", self.n)
        } else {
            format!("{kept} of {}, {reversed} reversed", self.n)
        }
    }

    /// Gives a tipping point in a sentence, or else names the strongest cause.
    pub fn describe_cause(&self) -> Option<String> {
        let tipping = self.depends_on.iter().find_map(|cause| cause.text.clone());
        let strongest = self.depends_on.first()?;
        let alone = if strongest.is_searched { " That alone does not tip it." } else { "" };
        tipping.or_else(|| Some(format!("It varies most with: {}{alone}", strongest.question)))
    }
}

/// The assumption whose true value would do most to settle the findings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct FirstQuestion {
    /// The fact to count, or else the assumption, as a question.
    pub question: String,
    /// The key paths of the assumption's numbers.
    pub paths: Vec<String>,
    /// The names of the unsettled findings that vary with the assumption.
    pub findings: Vec<String>,
    /// Whether the assumption correlates with any finding more strongly than chance would explain.
    pub stands_out: bool,
}

impl FirstQuestion {
    /// Chooses the assumption that explains most of the variation of these named findings, by the
    /// sum of squared rank correlations. Returns `None` if all findings are settled, or if nobody
    /// can find out what they vary with.
    pub fn of(findings: &[(String, &Robustness)]) -> Option<FirstQuestion> {
        let causes = || {
            findings
                .iter()
                .flat_map(|(name, found)| found.depends_on.iter().map(move |it| (name, it)))
                .filter(|(_, it)| {
                    it.fact_to_count.is_some() || it.paths.iter().any(|path| is_observable(path))
                })
        };
        let explained = |cause: &Cause| {
            let same = causes().filter(|(_, it)| it.question == cause.question);
            same.map(|(_, it)| it.correlation * it.correlation).sum::<f64>()
        };

        let (_, best) = causes().max_by(|(_, a), (_, b)| explained(a).total_cmp(&explained(b)))?;
        let names = causes().filter(|(_, it)| it.question == best.question);
        let stands_out = findings.iter().any(|(_, found)| {
            let least = MIN_SIGNIFICANT_ERRORS / sqrt(found.n as f64);
            found
                .depends_on
                .iter()
                .any(|it| it.question == best.question && it.correlation.abs() >= least)
        });

        Some(FirstQuestion {
            question: best.fact_to_count.as_ref().unwrap_or(&best.question).clone(),
            paths: best.paths.clone(),
            findings: folkmoot_base::format::distinct(names.map(|(name, _)| name.clone())),
            stands_out,
        })
    }

    /// Returns the question, and what it would settle first; `None` if it does not stand out.
    pub fn describe(&self) -> Option<String> {
        let name = self.findings.first().filter(|_| self.stands_out)?;
        Some(format!(
            "{} The answer would do most to settle \u{201c}{name}\u{201d}.",
            self.question
        ))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_base::random::{Key, Purpose, RandomSource};

    /// Returns a gap against a threshold of 1.
    fn gap(difference: f64, standard_error: f64) -> Gap {
        let is_clear = difference.abs() > 2.0 * standard_error;
        Gap { difference, threshold: 1.0, standard_error, is_clear }
    }

    /// Judges a clear lead by 160 sets with these true differences, and normal noise of this size.
    fn judge_noisy(lead: f64, truth: &dyn Fn(u64) -> f64, noise: f64) -> Robustness {
        let mut stream =
            RandomSource::new(1, 0).stream(Purpose::Coalition, Key::NONE, Key::NONE, 0);
        let mut normal = || (0..12).map(|_| stream.uniform()).sum::<f64>() - 6.0;
        let others: Vec<_> =
            (0..160).map(|set| gap(truth(set) + noise * normal(), noise)).collect();
        Robustness::judge(gap(lead, 0.0), &others).unwrap()
    }

    #[test]
    fn the_first_verdict_that_applies_is_given() {
        let [up, down, flat] = [2.0, -2.0, 0.9].map(|difference| gap(difference, 0.0));
        let noisy = gap(-2.0, 1.5);
        for (stated, parts, expected) in [
            (up, vec![(up, 18), (flat, 2)], Verdict::Holds),
            (down, vec![(noisy, 19), (up, 1)], Verdict::Holds),
            (down, vec![(noisy, 18), (up, 1), (flat, 1)], Verdict::MayVanish),
            (up, vec![(up, 17), (flat, 3)], Verdict::MayVanish),
            (up, vec![(up, 10), (flat, 9), (down, 1)], Verdict::MayVanish),
            (up, vec![(up, 18), (down, 2)], Verdict::Depends),
            (up, vec![(flat, 18), (down, 2)], Verdict::Depends),
            (flat, vec![(up, 2), (flat, 16), (down, 2)], Verdict::Depends),
            (flat, vec![(up, 1), (flat, 17), (down, 2)], Verdict::TooSmall),
            (flat, vec![(up, 20)], Verdict::TooSmall),
            (noisy, vec![(down, 20)], Verdict::TooSmall),
        ] {
            let others: Vec<_> = parts.iter().flat_map(|(gap, n)| vec![*gap; *n]).collect();
            let found = Robustness::judge(stated, &others).unwrap();
            assert_eq!(found.verdict, expected, "{stated:?} {parts:?}");
        }
    }

    #[test]
    fn pure_noise_around_a_lead_does_not_depend() {
        let found = judge_noisy(3.0, &|_| 3.0, 6.0);
        assert!(found.reversed > 0.15, "the plain differences would call it reversed");
        assert_eq!(found.verdict, Verdict::MayVanish);
    }

    #[test]
    fn without_a_lead_a_slight_excess_over_the_noise_does_not_depend() {
        let verdict = |spread: f64| {
            let others = [gap(spread, 10.0), gap(-spread, 10.0)].repeat(80);
            Robustness::judge(gap(0.0, 1.0), &others).unwrap().verdict
        };
        assert_eq!(verdict(12.0), Verdict::TooSmall);
        assert_eq!(verdict(13.0), Verdict::Depends);
    }

    #[test]
    fn a_reversal_in_a_quarter_of_the_sets_depends_under_noise_as_large_as_the_lead() {
        let found = judge_noisy(4.0, &|set| if set % 4 == 0 { -4.0 } else { 4.0 }, 4.0);
        assert_eq!(found.verdict, Verdict::Depends);
    }
}
