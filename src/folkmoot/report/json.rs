//! Parts of the JSON output that several reports share.

use folkmoot_base::stats::{Paired, Summary};
use folkmoot_runs::folder::MeanEstimate;
use serde::{Serialize, Serializer};
use serde_json::{Value, json};

/// Converts a seed to a number, or to a string if a reader that uses floats would round it.
pub(crate) fn seed(seed: u64) -> Value {
    const MAX_EXACT_INTEGER: u64 = 1 << 53;
    if seed <= MAX_EXACT_INTEGER { json!(seed) } else { json!(seed.to_string()) }
}

/// Serialises a seed as [`seed`] converts it, for use in `#[serde(serialize_with)]`.
pub(crate) fn serialize_seed<S: Serializer>(
    number: &u64,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    seed(*number).serialize(serializer)
}

/// Returns the count, mean, standard deviation and interval of a metric.
pub(crate) fn summary(summary: Option<&Summary>) -> Value {
    let interval = summary.and_then(|summary| summary.interval);
    json!({
        "n": summary.map_or(0, |summary| summary.n),
        "mean": summary.map(|summary| summary.mean),
        "sd": summary.and_then(|summary| summary.sd),
        "low": interval.map(|interval| interval.low),
        "high": interval.map(|interval| interval.high),
        "method": interval.map(|interval| interval.method.name()),
    })
}

/// Returns a metric's mean and interval with everybody honest, under the names of `summary.csv`.
pub(crate) fn honest_mean(estimate: Option<&MeanEstimate>) -> Value {
    let interval = estimate.and_then(|estimate| estimate.interval);
    json!({
        "mean_honest": estimate.map(|estimate| estimate.mean),
        "low_honest": interval.map(|interval| interval.low),
        "high_honest": interval.map(|interval| interval.high),
        "method_honest": interval.map(|interval| interval.method.name()),
    })
}

/// Returns the count, interval and tests of a paired difference.
pub(crate) fn difference(paired: Option<Paired>, p_holm: Option<f64>) -> Value {
    let interval = paired.and_then(|paired| paired.interval);
    json!({
        "n": paired.map_or(0, |paired| paired.n),
        "low": interval.map(|interval| interval.low),
        "high": interval.map(|interval| interval.high),
        "variance_ratio": paired.and_then(|paired| paired.variance_ratio),
        "p": paired.and_then(|paired| paired.p),
        "p_holm": p_holm,
    })
}

/// Adds the entries of the JSON object `more` to `object`.
pub(crate) fn merge(mut object: Value, more: Value) -> Value {
    if let (Value::Object(keys), Value::Object(more)) = (&mut object, more) {
        keys.extend(more);
    }
    object
}

/// Serialises metrics as an object of their [`summary`] by id, in the given order.
pub(crate) fn serialize_summaries<S: Serializer>(
    metrics: &[(&str, Option<&Summary>)],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.collect_map(metrics.iter().map(|(id, metric)| (id, summary(*metric))))
}

/// Serialises pairs as an object, in their order.
pub(crate) fn serialize_pairs<V: Serialize, S: Serializer>(
    pairs: &[(String, V)],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.collect_map(pairs.iter().map(|(key, value)| (key, value)))
}
