//! The Pareto front of two metrics: the undominated settings, and the uncertain ones.

use super::adjustment::adjust_for_other_levers;
use super::{Column, Settings, Tables};
use crate::folder::LEVEL;
use folkmoot_base::stats::{is_significant, mean};

/// A setting's position relative to the Pareto front of two metrics.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// By the means, no other setting is as good in both metrics and better in one.
    Front,
    /// Another setting dominates this one by the means, but not significantly.
    Unsure,
    /// Another setting has means as good in both metrics, and is significantly better in one.
    Dominated,
}

/// Returns each setting's position relative to the Pareto front; `None` if it lacks a value of
/// either metric.
///
/// For each of the two metrics, `values` has one entry per row, and `more` says whether more is
/// better.
pub fn standings(
    tables: &Tables,
    settings: &Settings,
    values: [&[Option<f64>]; 2],
    more: [bool; 2],
) -> Vec<Option<Standing>> {
    let held = values.map(|values| adjust_for_other_levers(tables, settings, values));
    let columns = [0, 1].map(|which| Column(tables, &held[which].values));
    let sign = more.map(|more| if more { 1.0 } else { -1.0 });
    let score = |which: usize, setting: usize| {
        mean(&settings.units(&columns[which], setting)).map(|mean| sign[which] * mean)
    };
    let scores: Vec<Option<[f64; 2]>> =
        (0..settings.len()).map(|setting| Some([score(0, setting)?, score(1, setting)?])).collect();

    // Whether `other` is surely better than `setting` in a metric.
    let surely = |which: usize, other: usize, setting: usize| {
        let found = held[which].compare(tables, settings, [setting, other], false);
        found.is_some_and(|found| {
            sign[which] * found.difference > 0.0 && is_significant(&found, settings.len(), LEVEL)
        })
    };

    let standing = |setting: usize| {
        let own = scores[setting]?;
        let beats = |other: &usize| {
            scores[*other].is_some_and(|its| {
                its[0] >= own[0] && its[1] >= own[1] && (its[0] > own[0] || its[1] > own[1])
            })
        };

        let mut beaten = false;
        for other in (0..settings.len()).filter(beats) {
            if surely(0, other, setting) || surely(1, other, setting) {
                return Some(Standing::Dominated);
            }
            beaten = true;
        }
        Some(if beaten { Standing::Unsure } else { Standing::Front })
    };
    (0..settings.len()).map(standing).collect()
}
