//! Says at how many points of a sweep the money runs out, quorums are missed or a step is locked.
//!
//! A point may have a single run, in which any failure is "100 % of runs". So a share of runs is
//! taken over many points, and each kind of failure has its own count of points.

use super::lever::is_quorum;
use folkmoot_base::format::{count, fixed, whole_percent};
use folkmoot_base::stats::mean;
use folkmoot_base::units::share_of;
use folkmoot_engine::metrics::MONEY_RUNS_OUT_MONTH;
use folkmoot_engine::metrics::id;
use folkmoot_runs::plan::Plan;
use folkmoot_runs::quantity::failures::MIN_UNDECIDED_SHARE;
use folkmoot_runs::quantity::failures::{
    ENDED_WITHOUT_MONEY, MIN_GAP_MONTHS, MISSED_QUORUM, MeanOf, describe_money_running_out,
    hardly_ever_has_quorum, has_locks, has_money_gaps, runs_out_notably,
};

/// A kind of failure, and the number of points at which it occurs.
struct FailingPoints {
    /// What happens, as a clause.
    what: String,
    n_points: usize,
}

/// Describes each kind of failure with its number of points; `None` if there is none to report.
pub(super) fn describe_failing_points(plan: &Plan, mean_at: MeanOf) -> Option<String> {
    let n_all = plan.points.len();
    let failure = |what: String, fails: &dyn Fn(usize) -> bool| FailingPoints {
        what,
        n_points: (0..n_all).filter(|at| fails(*at)).count(),
    };

    let mut failures = Vec::from_iter(money_running_out(plan, mean_at));
    let months = fixed(MIN_GAP_MONTHS, 0);
    let gaps = format!("the money runs out between payments, for {months} months a year or more");
    failures.push(failure(gaps, &|at| has_money_gaps(at, mean_at)));

    // Missed quorums are the subject of a sweep of the quorum, and no reason for doubt.
    if !plan.axes.iter().any(|axis| is_quorum(&axis.path)) {
        let missed = "one body\u{2019}s meetings hardly ever reach their quorum".to_owned();
        failures.push(failure(missed, &|at| hardly_ever_has_quorum(mean_at(at, MISSED_QUORUM))));
    }
    let undecided = (0..n_all).filter_map(|at| mean_at(at, id::OVERDUE_SHARE)).fold(0.0, f64::max);
    let undecided = format!(
        "up to {} of the requests are still undecided at the end",
        whole_percent(undecided)
    );
    failures.push(failure(undecided, &|at| leaves_many_undecided(at, mean_at)));
    let locks = "vacancies lock a step, because too few members are left".to_owned();
    failures.push(failure(locks, &|at| has_locks(at, mean_at)));

    failures.retain(|failure| failure.n_points > 0);
    if failures.is_empty() {
        return None;
    }

    let mut sentences = Vec::new();
    for FailingPoints { what, n_points } in &failures {
        if *n_points == n_all {
            sentences.push(format!("At every point, {what}."));
        } else {
            sentences.push(format!("At {} of {} points, {what}.", count(n_points), count(n_all)));
        }
    }
    if failures.iter().any(|failure| failure.n_points < n_all) {
        sentences.push("That alone can make settings differ.".to_owned());
    }
    Some(sentences.join(" "))
}

/// Returns the points at which the money runs out in any run, with the share of the sweep's runs;
/// `None` if that is rare at every point, or only a wait for the next payment.
fn money_running_out(plan: &Plan, mean_at: MeanOf) -> Option<FailingPoints> {
    let is_notable = |at: usize| {
        runs_out_notably(&plan.points[at].scenario, at, mean_at) && !has_money_gaps(at, mean_at)
    };
    if !(0..plan.points.len()).any(is_notable) {
        return None;
    }

    let shares: Vec<f64> =
        (0..plan.points.len()).filter_map(|at| mean_at(at, ENDED_WITHOUT_MONEY)).collect();
    Some(FailingPoints {
        what: format!("the money runs out ({} of all runs)", whole_percent(mean(&shares)?)),
        n_points: shares.iter().filter(|share| **share > 0.0).count(),
    })
}

/// Says when the money runs out under the present rules, in the runs of all worlds; `None` if that
/// is rare.
pub(super) fn describe_present_money(plan: &Plan, mean_at: MeanOf) -> Option<String> {
    let present = plan.present_setting?;
    let mut shares = Vec::new();
    let mut weighted_months = 0.0;
    for at in (0..plan.points.len()).filter(|at| plan.points[*at].lever == present) {
        let Some(share) = mean_at(at, ENDED_WITHOUT_MONEY) else { continue };
        shares.push(share);
        // The month is a mean over the runs in which the money runs out.
        weighted_months += share * mean_at(at, MONEY_RUNS_OUT_MONTH).unwrap_or(0.0);
    }

    let pooled = |_, id: &str| match id {
        ENDED_WITHOUT_MONEY => mean(&shares),
        MONEY_RUNS_OUT_MONTH => share_of(weighted_months, shares.iter().sum()),
        _ => None,
    };
    let point = plan.points.iter().find(|point| point.lever == present)?;
    describe_money_running_out(&[&point.scenario], &[], true, &pooled)
}

/// Returns whether so many requests are undecided at a point that its waits look too short.
pub(super) fn leaves_many_undecided(point: usize, mean_at: MeanOf) -> bool {
    mean_at(point, id::OVERDUE_SHARE) >= Some(MIN_UNDECIDED_SHARE)
}
