//! Decides which differences count as findings, although the page looks at the trials several times
//! and at many criteria.
//!
//! The 5 % chance of a false finding is divided among the looks, and Holm's method spreads each
//! part over the criteria. By the union bound, the chance that a draft without any effect is ever
//! given a finding is at most 5 %, as far as Student's p values hold.

use folkmoot_model::metrics::id;
use folkmoot_model::metrics::report_scope::ScopeMetric;
use folkmoot_model::scenario::Scenario;
use folkmoot_study::experiment::brief::{Criterion, Trials};
use folkmoot_study::experiment::finding::{AUDIT_FEES, Finding, Findings, Role};
use folkmoot_study::experiment::robustness::Worlds;
use folkmoot_study::experiment::view::SignificanceTest;

/// The numbers of trials at which results are published.
pub(crate) const LOOKS: [usize; 6] = [25, 50, 100, 200, 400, MAX_TRIALS];
pub const MAX_TRIALS: usize = 1_000;

/// The fewest trials from which a difference can be significant.
pub(crate) const MIN_TRIALS: usize = 50;

/// The significance level of each of the four interim tests, at 50 to 400 trials: about three
/// standard errors.
const INTERIM_LEVEL: f64 = 0.0025;
/// The significance level of the final test, at `MAX_TRIALS` trials. With the interim tests, it
/// totals 5 %.
const FINAL_LEVEL: f64 = 0.04;

/// Compares the baseline with the draft, as `folkmoot compare` does, and returns the findings. The
/// significance level depends on the number of trials so far.
pub(crate) fn findings_of(
    trials: &Trials,
    scenarios: [&Scenario; 2],
    worlds: Option<&Worlds>,
) -> Findings {
    let findings = trials.findings(scenarios, worlds, test_after(trials.n()));

    // The released figure `money_lost` adds audit fees to the theft. No sentence quotes it, and it
    // is significant only if one of its parts is.
    let mut total = trials.criterion_difference(Criterion::Taken, [0, 1], &scenarios);
    if let Some(total) = &mut total {
        let mut parts = findings.theft().into_iter().chain(findings.get(AUDIT_FEES));
        total.is_significant &= parts.any(|part| part.is_significant);
        total.quantity.role = Role::Other;
    }
    // An event is about all requests, whatever scope its runs have measured.
    let has_scope = scenarios.iter().all(|it| it.scope.is_some());
    let applies = |it: &&Finding| has_scope || ScopeMetric::finding(&it.quantity.id).is_none();
    findings.iter().filter(applies).cloned().chain(total).collect()
}

/// Returns the finding for a criterion, preferring the variant that is restricted to the
/// comparison's scope.
pub(crate) fn finding_on(findings: &Findings, row: Criterion) -> Option<&Finding> {
    row.in_scope()
        .and_then(|metric| findings.get(&metric.id()))
        .or_else(|| findings.get(row.finding_id()))
}

/// Returns the criterion that a finding measures or stands in for; `None` if there is none.
pub(crate) fn row_of(finding: &Finding) -> Option<Criterion> {
    let id = &finding.quantity.id;
    if finding.quantity.is_theft() || id == id::MONEY_DIVERTED || id == AUDIT_FEES {
        return Some(Criterion::Taken);
    }

    let is_it =
        |row: &Criterion| row.finding_id() == id || row.in_scope().is_some_and(|it| it.id() == *id);
    Criterion::EVERY.iter().copied().find(is_it)
}

/// Returns what the meeting view calls a criterion.
pub(crate) fn label_of(row: Criterion) -> &'static str {
    match row {
        Criterion::Harmful => "Share of harmful requests that pass",
        Criterion::WaitByMoney => "Wait for a decision",
        Criterion::Quorum => "Meetings without a quorum, at the worst body",
        Criterion::Open => "Requests left undecided",
        _ => row.label(),
    }
}

/// Formats a criterion's value under rule set `side` (0 is the baseline, 1 the draft), as the
/// findings quote it. Returns a dash if there is no value.
pub(crate) fn level(
    trials: &Trials,
    scenario: &Scenario,
    findings: &Findings,
    side: usize,
    row: Criterion,
) -> String {
    let alone = || {
        Some(trials.quantity(row, scenario).level(trials.typical(side, row)?, trials.value_base(0)))
    };
    let quoted = findings.get(row.finding_id()).map(|it| it.levels()[side].clone());
    quoted.or_else(alone).unwrap_or_else(|| "\u{2013}".to_owned())
}

/// Returns the significance test to apply after `n_trials` trials. Below `MIN_TRIALS`, nothing is
/// significant.
fn test_after(n_trials: usize) -> SignificanceTest {
    let level = match n_trials {
        ..MIN_TRIALS => 0.0,
        MIN_TRIALS..MAX_TRIALS => INTERIM_LEVEL,
        _ => FINAL_LEVEL,
    };
    SignificanceTest { level, ..SignificanceTest::USUAL }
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
            LOOKS.into_iter().any(|n| {
                let family: Vec<_> =
                    columns.iter().map(|it| paired(&vec![0.0; n], &it[..n], 0.95)).collect();
                test_after(n).apply(&family).contains(&true)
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
