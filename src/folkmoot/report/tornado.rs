//! The report of `folkmoot sensitivity` for a scenario.

use super::json;
use super::number_format::{difference_suffix, value};
use folkmoot_analysis::sensitivity::tornado::{Outcome, Swing, SwingEnd, Tornado, TornadoRequest};
use folkmoot_base::format;
use folkmoot_engine::metrics::Unit;
use folkmoot_runs::MODEL_VERSION;
use serde::{Serialize, Serializer};
use serde_json::{Value, json};

/// How the metrics of a scenario change when its parameters are halved and doubled one at a time.
pub struct TornadoReport<'a> {
    /// The scenario, parameters and metrics.
    pub request: TornadoRequest<'a>,
    /// What [`tornado`](folkmoot_analysis::sensitivity::tornado::tornado) returned for the request.
    pub found: Tornado,
}

impl Serialize for TornadoReport<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let TornadoRequest { scenario, assumptions, replicates, .. } = self.request;

        let paths = |indices: &[usize]| {
            indices.iter().map(|&index| assumptions[index].path.as_str()).collect::<Value>()
        };
        let end = |SwingEnd { side, to, paired, p_holm }: &SwingEnd| {
            let (low, high) = paired.interval.map(|interval| (interval.low, interval.high)).unzip();
            json!({ "measure": side.name(), "at": to, "n": paired.n, "estimate": paired.difference,
                "low": low, "high": high, "p_holm": p_holm })
        };
        let bar = |bar: &Swing| {
            let input = &assumptions[bar.assumption];
            let ends = bar.ends.iter().map(end).collect::<Value>();
            json!({ "input": input.path, "value": input.shown(), "set": input.by_author, "told": bar.told(), "ends": ends })
        };

        let answers = self.found.outcomes.iter().map(|outcome| {
            let text = describe_finding(self, outcome);
            let bars = outcome.bars.iter().map(bar).collect::<Value>();
            json!({ "metric": outcome.metric.id, "as_it_is": outcome.base, "text": text.trim_end(), "inputs": bars })
        });

        let object = json!({
            "scenario": scenario.name,
            "seed": json::seed(scenario.seed),
            "replicates": replicates,
            "model_version": MODEL_VERSION,
            "runs_failed": self.found.failed,
            "answers": answers.collect::<Value>(),
            "idle": paths(&self.found.idle),
            "fixed": paths(&self.found.fixed),
        });
        object.serialize(serializer)
    }
}

/// States in one line which parameters a metric depends on most.
pub(crate) fn describe_finding(report: &TornadoReport, outcome: &Outcome) -> String {
    let id = &outcome.metric.id;
    let significant: Vec<&Swing> = outcome.bars.iter().filter(|bar| bar.told()).collect();
    let Some((first, rest)) = significant.split_first() else {
        return format!(
            "{id} depends significantly on none of the {} parameters\n",
            report.request.assumptions.len()
        );
    };

    let name = |bar: &&Swing| report.request.assumptions[bar.assumption].path.clone();
    let unit = outcome.metric.unit;
    let describe = |end: &SwingEnd| {
        format!(
            "{}{} at {}",
            signed_value(unit, end.paired.difference),
            difference_suffix(unit),
            end.to
        )
    };
    let ends: Vec<String> = first.ends.iter().map(describe).collect();

    let then: Vec<String> = rest.iter().take(2).map(name).collect();
    let then =
        if then.is_empty() { String::new() } else { format!("; then on {}", then.join(" and ")) };
    format!("{id} depends most on {}: {}{then}\n", name(first), ends.join(", "))
}

/// Formats a difference with its sign.
pub(crate) fn signed_value(unit: Unit, number: f64) -> String {
    format::signed(&value(unit, number))
}
