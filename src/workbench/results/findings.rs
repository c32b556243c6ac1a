//! Decides which differences count as findings, although the page looks at the trials several times
//! and at many criteria.
//!
//! The 5 % chance of a false finding is divided among the looks, and Holm's method spreads each
//! part over the criteria. By the union bound, the chance that a draft without any effect is ever
//! given a finding is at most 5 %, as far as Student's p values hold.

use folkmoot_base::stats::holm;

use folkmoot_model::scenario::Scenario;
use folkmoot_study::experiment::brief::{Criterion, Trials};
use folkmoot_study::experiment::finding::{Finding, Findings};

/// The numbers of trials at which results are published.
pub(crate) const LOOKS: [usize; 6] = [25, 50, 100, 200, 400, MAX_TRIALS];
pub const MAX_TRIALS: usize = 1_000;

/// Below this, there is no finding.
pub(crate) const MIN_TRIALS: usize = 50;

/// The level of each of the four looks from 50 to 400 trials, which is about three standard errors,
/// and that of the last.
const INTERIM_LEVEL: f64 = 0.0025;
const FINAL_LEVEL: f64 = 0.04;

/// Returns the findings from the baseline to the draft.
pub(crate) fn findings_of(trials: &Trials, scenarios: [&Scenario; 2]) -> Findings {
    let all = trials.findings([0, 1], &scenarios);
    let p_values: Vec<_> = all.iter().map(|it| it.paired.p.unwrap_or(1.0)).collect();
    let judged = all.into_iter().zip(significance(&p_values, trials.n()));
    judged.map(|(finding, is_significant)| Finding { is_significant, ..finding }).collect()
}

/// Returns the finding on a criterion: that on the scope, if one takes its place.
pub(crate) fn finding_on(findings: &Findings, row: Criterion) -> Option<&Finding> {
    row.in_scope().and_then(|metric| findings.get(&metric.id())).or_else(|| findings.get(row.id()))
}

/// Returns the criterion of a finding, or the one whose place it takes; `None` for any other.
pub(crate) fn row_of(finding: &Finding) -> Option<Criterion> {
    let id = &finding.quantity.id;
    let is_it = |row: &Criterion| row.id() == id || row.in_scope().is_some_and(|it| it.id() == *id);
    Criterion::EVERY.iter().copied().find(is_it)
}

/// Returns whether a finding is worth a headline. What teams decide alone only repeats the rule that was set.
pub(crate) fn is_outcome(finding: &Finding) -> bool {
    row_of(finding) != Some(Criterion::Autonomy)
}

/// Returns what the meeting view calls a criterion.
pub(crate) fn label_of(row: Criterion) -> &'static str {
    if row == Criterion::Harmful { "Share of weak requests that get through" } else { row.label() }
}

/// Formats the level of a criterion on one side, as the sentences give it.
pub(crate) fn level(
    trials: &Trials,
    scenario: &Scenario,
    findings: &Findings,
    (side, row): (usize, Criterion),
) -> String {
    let alone = || {
        Some(trials.quantity(row, scenario).level(trials.typical(side, row)?, trials.value_base(0)))
    };
    let quoted = findings.get(row.id()).map(|it| it.levels()[side].clone());
    quoted.or_else(alone).unwrap_or_else(|| "\u{2013}".to_owned())
}

/// Returns the title, whether it holds, and the price or gain beside it.
pub(crate) fn answer(findings: &Findings, is_final: bool) -> [String; 3] {
    if !is_final && findings.quotable().next().is_none() {
        return ["No clear difference so far", "More runs are on their way.", ""]
            .map(str::to_owned);
    }
    let answer = findings.answer(false);
    [answer.title, answer.assurance, answer.counterpart]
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
                (0..MAX_TRIALS)
                    .map(|_| effect + (random.uniform() - 0.5) * 12_f64.sqrt())
                    .collect::<Vec<_>>()
            };
            let columns: Vec<_> = (0..n_criteria).map(&mut column).collect();
            let p = |column: &Vec<f64>, n| {
                paired(&vec![0.0; n], &column[..n], 0.95)
                    .and_then(|it| it.p)
                    .expect("there are pairs")
            };
            LOOKS.into_iter().any(|n| {
                significance(&columns.iter().map(|it| p(it, n)).collect::<Vec<_>>(), n)
                    .contains(&true)
            })
        };
        (0..n_comparisons).filter(has_finding).count() as f64 / n_comparisons as f64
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
