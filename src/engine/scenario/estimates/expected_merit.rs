//! The expected merit of submitted proposals, given that proposers drop ideas they dislike.

use crate::behaviour::judgement::evidence_weights;
use crate::scenario::MAX_IDEAS;
use crate::scenario::{Scenario, Source};
use folkmoot_base::math;

/// Returns the mean merit of submitted proposals, given that proposers drop ideas they dislike.
///
/// Taken over the sources by their rate. A proposer sees merit with the error that its context
/// leaves; among jointly normal variates,
/// `E[q | m >= 0] = mean + cov(q, m) / sd(m) * phi(z) / Phi(z)` with `z = E[m] / sd(m)`. Course and
/// risk are left out: they are small beside merit, and nobody can know them before the first
/// proposal.
pub(crate) fn mean_submitted_merit(scenario: &Scenario) -> f64 {
    let mut total = 0.0;
    let mut rate = 0.0;
    for source in &scenario.sources {
        total += source.per_day * submitted_merit(scenario, source);
        rate += source.per_day;
    }
    if rate > 0.0 { total / rate } else { 0.0 }
}

/// Returns the mean merit of a stream's proposals, under the assumptions of
/// [`mean_submitted_merit`].
fn submitted_merit(scenario: &Scenario, source: &Source) -> f64 {
    let (mean, sd) = source.merit.moments();
    // A distribution without a mean or a variance is summed up by its median.
    if !mean.is_finite() || !sd.is_finite() {
        return source.merit.median();
    }

    let Some(group) =
        scenario.bodies[source.body.idx()].groups.first().map(|id| &scenario.groups[id.idx()])
    else {
        return mean;
    };
    let (grasp, blur, unease) =
        evidence_weights(group.context.median(), group.alpha, scenario.value.prior_variance.0);
    let spread = math::sqrt(grasp * grasp * sd * sd + blur * blur);
    if !source.selective || spread <= 0.0 {
        return mean;
    }

    let z = (mean + group.own_benefit - unease) / spread;
    let liked_share = math::normal_cdf(z);
    // Far in the tail both are zero; their ratio is -z to first order there.
    let mills = if z < -8.0 { -z } else { math::normal_pdf(z) / liked_share };

    // The last idea is submitted whatever it seems to be worth.
    let chosen_share = 1.0 - math::pow(1.0 - liked_share, f64::from(MAX_IDEAS - 1));
    mean + chosen_share * grasp * sd * sd / spread * mills
}
