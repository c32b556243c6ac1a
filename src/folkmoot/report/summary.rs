//! The report of `folkmoot summarize`.

use super::evidence::{Evidence, coverage_warning};
use super::json::{self, merge};
use super::{invalid, selection};
use folkmoot_engine::scenario::quantity;
use folkmoot_runs::error::Error;
use folkmoot_runs::tables::{Answer, Question, Settings, Tables, summarise_metric};
use serde::{Serialize, Serializer};
use serde_json::{Map, Value, json};

/// The metrics of result tables by setting, with differences from a baseline.
pub struct SummaryReport<'a> {
    /// The tables.
    pub tables: &'a Tables,
    /// The settings into which the runs are grouped.
    pub settings: Settings,
    /// The baseline and the indifference zone.
    pub question: Question,
    /// Whether the caller or the experiment named the baseline; otherwise it is the first setting.
    pub has_chosen_baseline: bool,
    /// The statistics of each reported metric.
    pub answers: Vec<Answer>,
}

impl<'a> SummaryReport<'a> {
    /// Summarises `metrics` (ids) by the axes in `by` (paths), against the setting in `baseline`
    /// (`PATH=VALUE` for each axis). An empty list selects the command's default. `zone` is the
    /// indifference zone, as a share.
    ///
    /// # Errors
    /// When an axis, a metric or the baseline does not exist, or the tables cannot be read.
    pub fn new(
        tables: &'a Tables,
        metrics: &[String],
        by: &[String],
        baseline: &[String],
        zone: f64,
    ) -> Result<Self, Error> {
        let settings = selection::group_settings(tables, by)?;
        let chosen = match baseline {
            [] => experiment_baseline(tables, &settings)?,
            parts => Some(find_baseline(tables, &settings, parts)?),
        };
        let question = Question { baseline: chosen.unwrap_or(0), zone };
        let metrics = selection::select_metrics(tables, metrics)?;
        let answers = summarize_metrics(tables, &settings, &metrics, question)?;
        Ok(SummaryReport {
            tables,
            settings,
            question,
            has_chosen_baseline: chosen.is_some(),
            answers,
        })
    }

    /// Returns the short names of axes.
    pub(crate) fn axis_names(&self, axes: &[usize]) -> Vec<&'a str> {
        axes.iter().map(|&axis| self.tables.axes[axis].short.as_str()).collect()
    }

    /// Collects what the finding on a metric is based on.
    pub(crate) fn metric_evidence<'r>(&'r self, answer: &'r Answer) -> Evidence<'r> {
        let measure = &self.tables.metrics[answer.metric];
        let levers = self.axis_names(&self.settings.by);
        Evidence { name: &measure.id, runs: &answer.runs, levers, settings: &self.settings.cells }
    }
}

/// Computes the statistics of the given metrics. All metrics of the tables are read in batches, to
/// limit memory.
pub(crate) fn summarize_metrics(
    tables: &Tables,
    settings: &Settings,
    metrics: &[usize],
    question: Question,
) -> Result<Vec<Answer>, Error> {
    let mut answers = Vec::new();
    let mut push = |metric, values: &[Option<f64>]| {
        answers.push(summarise_metric(tables, settings, metric, values, question))
    };
    if metrics.iter().copied().eq(0..tables.metrics.len()) {
        tables.each_metric(push)?;
    } else {
        metrics
            .iter()
            .zip(tables.values(metrics)?)
            .for_each(|(metric, values)| push(*metric, &values));
    }
    Ok(answers)
}

/// Returns the index of the baseline setting that the experiment names, considering only the axes
/// by which the settings are grouped. Returns `None` if it names none.
fn experiment_baseline(tables: &Tables, settings: &Settings) -> Result<Option<usize>, Error> {
    let named = tables.about.baseline.iter();
    let asked =
        named.filter(|(path, _)| tables.axis(path).is_some_and(|axis| settings.by.contains(&axis)));
    let parts: Vec<String> = asked.map(|(path, value)| format!("{path}={value}")).collect();
    if parts.is_empty() { Ok(None) } else { find_baseline(tables, settings, &parts).map(Some) }
}

/// Returns the index of the one setting that matches every `PATH=VALUE` in `parts`.
fn find_baseline(tables: &Tables, settings: &Settings, parts: &[String]) -> Result<usize, Error> {
    let first_setting = settings.by.iter().zip(&settings.cells[0]);
    let example: Vec<String> =
        first_setting.map(|(&axis, cell)| format!("{}={cell}", tables.axes[axis].short)).collect();
    let hint = format!("for example `--baseline '{}'`", example.join("' --baseline '"));
    let wrong = |found: &str, expected: &str| invalid("--baseline", found, expected, &hint);

    let mut wanted: Vec<(usize, &str)> = Vec::new();
    for part in parts {
        let Some((path, value)) = part.split_once('=') else {
            return Err(wrong(&format!("`{part}`"), "PATH=VALUE"));
        };
        let axis =
            tables.axis(path.trim()).ok_or_else(|| tables.no_axis("--baseline", path.trim()))?;
        let Some(place) = settings.by.iter().position(|by| *by == axis) else {
            return Err(wrong(
                &format!("`{}`, by which the settings are not grouped", path.trim()),
                "an axis of the settings",
            ));
        };
        wanted.push((place, value.trim()));
    }

    let same = |cell: &str, value: &str| {
        cell == value || quantity(cell).is_some_and(|one| quantity(value) == Some(one))
    };
    let fits =
        |cells: &Vec<String>| wanted.iter().all(|(place, value)| same(&cells[*place], value));
    let mut fitting = (0..settings.len()).filter(|&setting| fits(&settings.cells[setting]));

    match (fitting.next(), fitting.next()) {
        (Some(only), None) => Ok(only),
        (None, _) => Err(wrong(&format!("`{}`", parts.join(", ")), "a setting that was run")),
        (Some(_), Some(_)) => Err(wrong(
            &format!("`{}`, which several settings have", parts.join(", ")),
            "one setting",
        )),
    }
}

impl Serialize for SummaryReport<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let SummaryReport { tables, settings, question, answers, .. } = self;

        let axes = |setting: usize| -> Map<String, Value> {
            let pairs = settings.by.iter().zip(&settings.cells[setting]);
            pairs.map(|(&axis, cell)| (tables.axes[axis].path.clone(), json!(cell))).collect()
        };
        let setting_json = |setting: usize| {
            let mut metrics = Map::new();
            for answer in answers {
                let id = &tables.metrics[answer.metric].id;
                let mut figures = metric_json(answer, setting);
                if let Some(means) = &tables.honest_means {
                    figures = merge(figures, json::honest_mean(means.get(id)));
                }
                metrics.insert(id.clone(), figures);
            }
            json!({ "axes": axes(setting), "metrics": metrics })
        };

        let object = json!({
            "name": tables.about.name,
            "model_version": tables.about.model_version,
            "runs": tables.n_rows(),
            "runs_failed": tables.failed,
            "worlds": settings.n_worlds,
            "baseline": axes(question.baseline),
            "zone": question.zone,
            "warnings": answers.iter().filter_map(|answer| coverage_warning(&self.metric_evidence(answer))).collect::<Value>(),
            "settings": (0..settings.len()).map(setting_json).collect::<Value>(),
        });
        object.serialize(serializer)
    }
}

fn metric_json(answer: &Answer, setting: usize) -> Value {
    let sight = answer.sights[setting];
    let worst = answer.worlds.get(setting).copied().flatten();
    let difference = answer.contrasts[setting].map(|contrast| {
        let mean = contrast.paired.map(|paired| paired.difference);
        merge(json::difference(contrast.paired, contrast.p_holm), json!({ "mean": mean }))
    });

    let summary = sight.summary;
    let [known, runs] = answer.runs[setting];
    let more = json!({
        "runs": runs,
        "runs_with_value": known,
        "q05": summary.map(|summary| summary.q05),
        "q25": summary.map(|summary| summary.q25),
        "q50": summary.map(|summary| summary.q50),
        "q75": summary.map(|summary| summary.q75),
        "q95": summary.map(|summary| summary.q95),
        "standing": sight.standing(),
        "near": answer.near.get(setting),
        "worst": worst.map(|worst| worst.mean),
        "regret": worst.map(|worst| worst.regret),
        "difference": difference,
    });
    merge(json::summary(summary.as_ref()), more)
}
