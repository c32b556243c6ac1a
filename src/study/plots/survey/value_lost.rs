//! Shows the value for money with other aims as the share that is lost.

use super::{Response, SAMPLED, Survey};
use crate::folder::LEVEL;
use crate::power_balance::Loss;
use crate::quantity::Threshold;
use crate::tables::{Settings, Values};
use folkmoot_base::stats::{Kind, RankedSetting, rank_settings};
use folkmoot_model::metrics::{Better, Unit, id};
use std::collections::BTreeMap;

/// The pseudo-values of the loss, by point, each with its replicate.
#[derive(Default)]
struct PseudoValues(BTreeMap<usize, Vec<(u64, f64)>>);

impl Values for PseudoValues {
    fn of(&self, point: usize) -> impl Iterator<Item = (u64, f64)> {
        self.0.get(&point).into_iter().flatten().copied()
    }
}

/// Returns the loss at each setting, from the value for money with shared and with other aims. It
/// returns nothing for a sample of settings, each of which has too few runs for a ratio.
#[doc(hidden)]
pub fn losses_by_setting(
    settings: &Settings,
    shared: &impl Values,
    other: &impl Values,
) -> Vec<RankedSetting> {
    if settings.len() > SAMPLED {
        return Vec::new();
    }
    let pairs_of = |point: usize| {
        let shared: BTreeMap<u64, f64> = shared.of(point).collect();
        let pair = move |(run, other): (u64, f64)| Some((run, [*shared.get(&run)?, other]));
        other.of(point).filter_map(pair)
    };

    let mut values = PseudoValues::default();
    for setting in 0..settings.len() {
        let points = || settings.points(setting).map(|(_, point)| point);
        let Some(loss) = Loss::of(points().flat_map(pairs_of).map(|(_, pair)| pair)) else {
            continue;
        };
        for point in points() {
            let own = pairs_of(point).map(|(run, pair)| (run, loss.pseudo_value(pair)));
            values.0.insert(point, own.collect());
        }
    }

    let summary = |setting| settings.summary(&values, setting, None, Kind::Mean).0;
    let summaries: Vec<_> = (0..settings.len()).map(summary).collect();
    rank_settings(&summaries, Some(false), LEVEL, |a, b| settings.compare(&values, [a, b], false))
}

impl Survey {
    /// Replaces the value for money with other aims by the loss, where that is known.
    pub(super) fn show_losses(&mut self) {
        let Some(label) = self.context.loss_label.clone() else { return };
        let place =
            self.metrics.iter().position(|it| it.measure.id == id::VALUE_FOR_MONEY_OTHER_AIMS);
        let Some(at) = place.filter(|_| !self.losses.is_empty()) else { return };

        // A front has been worked out from the values as they are.
        if self.front.as_ref().is_some_and(|front| front.metrics.contains(&at)) {
            return;
        }

        let seen = &mut self.metrics[at];
        seen.measure.unit = Some(Unit::Share);
        seen.measure.better = Better::Down;
        seen.label = label;
        seen.threshold = Threshold::of(&seen.measure.id, Unit::Share, 0.0).at([0.0; 2]);
        seen.sights = std::mem::take(&mut self.losses);
        seen.runs.clear();
    }
}

impl Response {
    /// Returns whether the values are the share that the funders lose if aims differ.
    #[doc(hidden)]
    pub fn is_loss(&self) -> bool {
        self.measure.id == id::VALUE_FOR_MONEY_OTHER_AIMS && self.measure.unit == Some(Unit::Share)
    }
}
