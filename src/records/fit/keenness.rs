//! Solves for the keenness that gives a voter's turnout when interest varies between proposals.

use folkmoot_base::math;

/// The cap on a voter's turnout, because certainty would need unlimited keenness.
pub(crate) const MAX_TURNOUT: f64 = 0.995;

/// The table covers the logarithms of hazards from `-STEP * HALF_WIDTH` to `STEP * HALF_WIDTH`.
const STEP: f64 = 0.1;
const HALF_WIDTH: i32 = 250;

/// Returns for each turnout `p` the keenness `k` such that the mean of `1 - (1 - usual)^(k z)` is
/// `p`, where `ln z` is normal with the deviation `salience`. `usual` is the group's `turnout`.
pub(crate) fn keenness_for(turnouts: &[f64], usual: f64, salience: f64) -> Vec<f64> {
    let nodes: Vec<_> = (-30..=30)
        .map(|step| f64::from(step) / 5.0)
        .map(|e| (math::exp(salience * e), math::normal_pdf(e) / 5.0))
        .collect();

    // On this scale, turnout is nearly linear in the logarithm of the hazard `-k ln(1 - usual)`.
    let link = |turnout: f64| math::ln(-math::ln_1p(-turnout.clamp(1e-15, 1.0 - 1e-15)));
    let table: Vec<_> = (-HALF_WIDTH..=HALF_WIDTH)
        .map(|step| {
            let hazard = math::exp(f64::from(step) * STEP);
            link(
                nodes
                    .iter()
                    .map(|(interest, weight)| weight * (1.0 - math::exp(-hazard * interest)))
                    .sum(),
            )
        })
        .collect();

    let usual_hazard = -math::ln_1p(-usual);
    let solve = |turnout: &f64| {
        let wanted = link(turnout.min(MAX_TURNOUT));
        let above = table.partition_point(|value| *value < wanted).clamp(1, table.len() - 1);
        let between = (wanted - table[above - 1]) / (table[above] - table[above - 1]);
        math::exp(((above - 1) as f64 + between - f64::from(HALF_WIDTH)) * STEP) / usual_hazard
    };
    turnouts.iter().map(solve).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_keenness_gives_back_the_turnout() {
        let turnouts = [0.001, 0.05, 0.5, 0.9];
        for salience in [0.0, 0.7, 2.0] {
            for (turnout, keenness) in turnouts.iter().zip(keenness_for(&turnouts, 0.3, salience)) {
                let interests = (0..20_000).map(|at| {
                    math::exp(salience * math::normal_quantile((f64::from(at) + 0.5) / 20_000.0))
                });
                let mean = interests
                    .map(|interest| 1.0 - math::pow(0.7, keenness * interest))
                    .sum::<f64>()
                    / 20_000.0;
                assert!((mean / turnout - 1.0).abs() < 0.01, "{turnout} at {salience}: {mean}");
            }
        }
    }
}
