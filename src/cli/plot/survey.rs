//! Converts result tables to the data for `plot`.

use super::Side;
use crate::cli::Failure;
use crate::cli::number_format::{behind, once};
use crate::export::Head;
use crate::export::survey::{Front, Lever, Response, SAMPLED, Survey, Trend, shown_settings};
use crate::tables::{Column, Levels, Question, Settings, Standing, Tables, answer, course, scale, standings};

/// Settings whose runs are kept for lines of their own.
const KEPT: usize = 8;

/// All that pictures of these metrics need; those of the front come behind the others.
///
/// # Errors
/// When the tables cannot be read.
pub fn of(
    tables: &Tables,
    settings: &Settings,
    (metrics, pair): (&[usize], Option<[Side; 2]>),
    command: String,
) -> Result<Survey, Failure> {
    let all = once(metrics.iter().copied().chain(pair.into_iter().flatten().map(|(metric, _)| metric)));
    let values = tables.values(&all)?;
    let mut seen: Vec<Response> =
        all.iter().zip(&values).map(|(metric, values)| seen(tables, settings, *metric, values)).collect();
    let courses = tables.over_time(settings, &all)?.unwrap_or_default();
    seen.iter_mut().zip(courses).for_each(|(seen, courses)| seen.courses = courses);
    let front = pair.filter(|_| settings.len() <= SAMPLED).map(|pair| {
        let places = pair.map(|(metric, _)| all.iter().position(|known| *known == metric).unwrap_or(0));
        let more = pair.map(|(_, more)| more);
        let found = standings(tables, settings, places.map(|place| values[place].as_slice()), more);
        let found = found.into_iter().map(|standing| standing.unwrap_or(Standing::Dominated));
        Front { metrics: places, more, places: found.collect() }
    });
    let worlds = if settings.n_worlds > 1 { format!(" in {} worlds", settings.n_worlds) } else { String::new() };
    let seed = tables.about.seed.map_or_else(String::new, |seed| format!(", seed {seed}"));
    let other_model = tables.about.model_version.as_ref().filter(|version| *version != crate::runs::MODEL_VERSION);
    let model = other_model.map_or_else(String::new, |version| format!(", model version {version}"));
    let failed = if tables.failed > 0 { format!(", {} more failed", tables.failed) } else { String::new() };
    let beside = behind(", ", &settings.beside());
    Ok(Survey {
        head: Head {
            name: tables.about.name.clone(),
            question: tables.about.question.clone(),
            basis: format!("{} runs{worlds}{beside}{failed}{seed}{model}.", tables.n_rows()),
            command,
        },
        over: settings.over,
        drawn: metrics.len(),
        levers: settings.by.iter().enumerate().map(|(place, &axis)| lever(tables, settings, place, axis)).collect(),
        settings: shown_settings(&settings.cells),
        metrics: seen,
        front,
    })
}

fn lever(tables: &Tables, settings: &Settings, place: usize, axis: usize) -> Lever {
    Lever::of(&tables.axes[axis].name, &settings.values(place))
}

fn seen(tables: &Tables, settings: &Settings, metric: usize, values: &[Option<f64>]) -> Response {
    let sampled = settings.len() > SAMPLED;
    let sights = answer(tables, settings, metric, values, Question { baseline: 0, zone: 0.0 }).sights;
    let kept = if settings.len() > KEPT { 0 } else { settings.len() };
    Response {
        measure: tables.metrics[metric].clone(),
        sights,
        runs: (0..kept).map(|setting| settings.units(&Column(tables, values), setting)).collect(),
        courses: Vec::new(),
        trends: if sampled { trends(tables, metric, values) } else { Vec::new() },
    }
}

/// The metric along every axis that varies.
fn trends(tables: &Tables, metric: usize, values: &[Option<f64>]) -> Vec<Trend> {
    let kind = crate::stats::of_means(tables.metrics[metric].kind(values.iter().flatten().copied()));
    let axes = tables.axes.iter().filter(|axis| axis.varies());
    let trend = |axis: &crate::tables::Axis| Trend {
        axis: axis.name.clone(),
        suffix: scale(axis).1,
        classes: match &axis.levels {
            Levels::Words(words, _) => Some(words.clone()),
            Levels::Numbers(..) => None,
        },
        bins: course(tables, axis, values, kind),
    };
    axes.map(trend).collect()
}
