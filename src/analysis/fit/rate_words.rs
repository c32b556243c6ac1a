//! Words a yearly rate, and a share as odds.

use folkmoot_base::format::{count, trimmed};

pub(super) fn yearly(rate: f64) -> String {
    if rate < 3.0 { trimmed(rate, 1) } else { count(rate.round()) }
}

/// Words a share as people count it: `1 in 7`, `3 in 4`, `none`.
pub(super) fn odds(share: f64) -> String {
    const FRACTIONS: [(f64, f64); 10] = [
        (1., 4.),
        (1., 3.),
        (2., 5.),
        (1., 2.),
        (3., 5.),
        (2., 3.),
        (3., 4.),
        (4., 5.),
        (9., 10.),
        (19., 20.),
    ];

    match share {
        ..0.0005 => "none".to_owned(),
        ..0.01 => "under 1 in 100".to_owned(),
        ..0.22 => format!("1 in {:.0}", 1.0 / share),
        ..0.975 => {
            let distance = |(k, n): &(f64, f64)| (k / n - share).abs();
            let (k, n) = FRACTIONS
                .into_iter()
                .min_by(|a, b| distance(a).total_cmp(&distance(b)))
                .unwrap_or_default();
            format!("{k} in {n}")
        }
        _ => "nearly all".to_owned(),
    }
}
