//! The report of `folkmoot plot`, and the conversion of result tables to the data of its plots.

use super::number_format::{distinct, prefixed};
use super::stored_sweep::survey_of;
use super::trade_off::{Objective, TradeOff};
use super::{invalid, selection};
use folkmoot_base::stats::quantile;
use folkmoot_engine::metrics::{BEGAN_DAY_OF, Milestone};
use folkmoot_plots::survey::{
    Front, Response, SAMPLED, Survey, SweepContext, Trend, is_relative, paired_intervals,
    shown_settings, value_label, value_words,
};
use folkmoot_plots::{Drawing, Head, RuleSetSummary};
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::Kind;
use folkmoot_runs::tables::{
    Column, Levels, Question, Settings, Standing, Tables, course, scale, standings,
    summarise_metric,
};
use serde::Serialize;
use std::path::Path;

/// The plots drawn from result tables.
#[derive(Default, Serialize)]
pub struct PlotReport {
    /// The paths of the files; empty until the caller has written the drawings.
    pub written: Vec<String>,
    /// The title of each plot that was drawn.
    pub titles: Vec<String>,
    /// The kinds of plot that do not fit the design.
    pub skipped: Vec<SkippedPlot>,
    /// Each plot that fits the design, or why it could not be drawn. Not serialised.
    #[serde(skip)]
    pub drawings: Vec<(Kind, Result<Drawing, Error>)>,
}

/// A kind of plot that does not fit the design.
#[derive(Serialize)]
pub struct SkippedPlot {
    /// The name of the kind of plot.
    pub kind: &'static str,
    /// The design that it needs.
    pub needs: &'static str,
    /// The design that the tables have.
    pub found: String,
}

impl PlotReport {
    /// Draws the given kinds of plot, or all that fit and differ if none is given. `folder` names
    /// the results in errors.
    ///
    /// # Errors
    /// When a given kind does not fit the design, or no kind does.
    pub fn new(survey: &Survey, kinds: &[Kind], folder: &Path) -> Result<Self, Error> {
        Self::without_duplicates(survey, kinds, folder, None)
    }

    /// Draws plots like [`PlotReport::new`], but without repeating a plot of means.
    /// `means_shown_in` is the stem of a plot in the folder that already shows the mean of each
    /// setting.
    pub(crate) fn without_duplicates(
        survey: &Survey,
        kinds: &[Kind],
        folder: &Path,
        means_shown_in: Option<&str>,
    ) -> Result<Self, Error> {
        let misfit = |kind: Kind| {
            let hint = "`--by PATH,...` chooses the levers to group by; without `--kind`, every plot that fits the design is drawn";
            Err(invalid(
                &format!("{} of {}", kind.word(), folder.display()),
                &survey.lacks(kind),
                kind.needs(),
                hint,
            ))
        };

        let mut report = PlotReport::default();
        let of_means = [&[Kind::Curves], &survey.kinds_of_means()[..]].concat();
        let mut shown_in = means_shown_in;
        let all = distinct(of_means.iter().chain(Kind::ALL).copied());

        for &kind in if kinds.is_empty() { &all } else { kinds } {
            if let Some(drawn) = survey.draw(kind).transpose() {
                if kinds.is_empty() && of_means.contains(&kind) {
                    if let Some(stem) = shown_in {
                        let found = format!("the same means in plots/{stem}.svg");
                        report.skipped.push(SkippedPlot {
                            kind: kind.word(),
                            needs: "to be named in `--kind`",
                            found,
                        });
                        continue;
                    }
                    shown_in = Some(kind.word());
                }
                report.titles.extend(drawn.as_ref().ok().map(Drawing::title));
                report.drawings.push((kind, drawn));
            } else if kinds.is_empty() {
                report.skipped.push(SkippedPlot {
                    kind: kind.word(),
                    needs: kind.needs(),
                    found: survey.lacks(kind),
                });
            } else {
                return misfit(kind);
            }
        }

        let is_empty = report.titles.is_empty() && means_shown_in.is_none();
        if is_empty && !report.skipped.is_empty() { misfit(Kind::Intervals) } else { Ok(report) }
    }
}

/// The most settings whose individual runs are kept, for their distribution functions.
const MAX_ECDF_SETTINGS: usize = 8;

/// Collects the data for plots of `metrics` (ids), grouped by the axes in `by` (paths); an empty
/// list selects the command's default. `front` names two metrics as `--front` does, and `command`
/// goes into the captions.
///
/// # Errors
/// When an axis or a metric does not exist, or the tables cannot be read.
pub(crate) fn plot_data(
    context: SweepContext,
    tables: &Tables,
    [metrics, by]: [&[String]; 2],
    front: Option<&str>,
    command: String,
) -> Result<Survey, Error> {
    let settings = &selection::group_settings(tables, by)?;
    let metrics = selection::select_metrics(tables, metrics)?;
    let is_usual_front = front.is_none();
    let trade_off = match front {
        Some(text) => Some(TradeOff::parse(tables, text)?),
        None => TradeOff::usual(tables, &metrics),
    };
    let is_voting_power =
        trade_off.as_ref().map(|it| it.up.metric) == tables.metric(RuleSetSummary::BALANCE);
    let rule_sets = if is_usual_front && is_voting_power {
        named_rule_sets(tables, settings)?
    } else {
        Vec::new()
    };

    let objectives = trade_off.iter().flat_map(|it| it.along.iter().chain([&it.up]));
    let all = distinct(metrics.iter().copied().chain(objectives.map(|it| it.metric)));
    let values = tables.values(&all)?;
    let mut responses: Vec<Response> = all
        .iter()
        .zip(&values)
        .map(|(metric, values)| metric_response(tables, settings, *metric, values, &context))
        .collect();

    let courses = tables.over_time(settings, &all)?.unwrap_or_default();
    let timelines = if courses.is_empty() { Vec::new() } else { timelines(tables, settings)? };
    responses.iter_mut().zip(courses).for_each(|(response, courses)| response.courses = courses);

    let mut front = None;
    if let Some(TradeOff { along, up }) = trade_off
        && settings.len() <= SAMPLED
    {
        let place = |it: &Objective| all.iter().position(|known| *known == it.metric).unwrap_or(0);
        let pair =
            [along.iter().find(|it| responses[place(it)].counts()).unwrap_or(&along[0]), &up];
        let more = pair.map(|it| it.is_more_better.unwrap_or(false));
        let found = standings(tables, settings, pair.map(|it| values[place(it)].as_slice()), more);
        front = Some(Front {
            metrics: pair.map(place),
            more,
            places: found
                .into_iter()
                .map(|standing| standing.unwrap_or(Standing::Dominated))
                .collect(),
            is_ranked: pair.iter().all(|it| it.is_more_better.is_some()),
        });
    }

    let head = heading(tables, settings, context.days, command);
    let drawn = metrics.len();
    let mut survey = Survey {
        head,
        drawn,
        front,
        timelines,
        rule_sets,
        ..survey_of(tables, settings, responses, context)
    };

    for (at, metric) in all.iter().enumerate() {
        let id = &tables.metrics[*metric].id;
        if is_relative(id) {
            let column = Column(tables, &values[at]);
            let found =
                paired_intervals(settings, &column, &survey.metrics[at].sights, survey.present);
            survey.index_intervals.insert(id.clone(), found);
        }
    }
    if is_usual_front {
        survey.choose_plotted_power();
    }
    Ok(survey)
}

fn heading(tables: &Tables, settings: &Settings, days: Option<f64>, command: String) -> Head {
    let length = days.map_or_else(String::new, |days| format!(" of {days} days"));
    let worlds = if settings.n_worlds > 1 {
        format!(" in {} worlds", settings.n_worlds)
    } else {
        String::new()
    };
    let seed = tables.about.seed.map_or_else(String::new, |seed| format!(", seed {seed}"));
    let other_model = tables
        .about
        .model_version
        .as_ref()
        .filter(|version| *version != folkmoot_runs::MODEL_VERSION);
    let model =
        other_model.map_or_else(String::new, |version| format!(", model version {version}"));
    let failed =
        if tables.failed > 0 { format!(", {} more failed", tables.failed) } else { String::new() };
    let beside = prefixed(", ", &settings.beside());

    let basis = format!("{} runs{length}{worlds}{beside}{failed}{seed}{model}.", tables.n_rows());
    Head {
        name: tables.about.name.clone(),
        question: tables.about.question.clone(),
        basis,
        command,
    }
}

/// Summarises each setting as a named rule set. Returns an empty list unless the settings are a few
/// values of one non-numeric axis, and the tables have both power balance and throughput.
fn named_rule_sets(tables: &Tables, settings: &Settings) -> Result<Vec<RuleSetSummary>, Error> {
    let [axis] = settings.by.as_slice() else { return Ok(Vec::new()) };
    let has_metrics = [RuleSetSummary::BALANCE, RuleSetSummary::THROUGHPUT]
        .iter()
        .all(|id| tables.metric(id).is_some());
    if !has_metrics
        || tables.axes[*axis].is_numeric()
        || !(2..=RuleSetSummary::MAX_PER_PLOT).contains(&settings.len())
    {
        return Ok(Vec::new());
    }

    let used: Vec<usize> = (0..tables.metrics.len())
        .filter(|&metric| RuleSetSummary::uses(&tables.metrics[metric].id))
        .collect();
    let values = tables.values(&used)?;
    let responses: Vec<Response> = used
        .iter()
        .zip(&values)
        .map(|(metric, values)| {
            metric_response(tables, settings, *metric, values, &SweepContext::default())
        })
        .collect();

    let lever = &tables.axes[*axis].name;
    let rule_set = |(setting, cells): (usize, Vec<String>)| {
        let metrics = responses
            .iter()
            .filter_map(|seen| Some((seen.measure.id.clone(), seen.sights[setting].summary?)));
        RuleSetSummary::of_setting(
            &value_label(lever, &value_words(&tables.axes[*axis].path, &cells[0])),
            &tables.about.names,
            metrics.collect(),
        )
    };
    Ok(shown_settings(&settings.cells).into_iter().enumerate().map(rule_set).collect())
}

/// Reads, for each setting, when its changes began.
fn timelines(tables: &Tables, settings: &Settings) -> Result<Vec<Vec<Milestone>>, Error> {
    let change =
        |metric: usize| Some((metric, tables.metrics[metric].id.strip_prefix(BEGAN_DAY_OF)?));
    let (metrics, names): (Vec<usize>, Vec<&str>) =
        (0..tables.metrics.len()).filter_map(change).unzip();
    let values = if metrics.is_empty() { Vec::new() } else { tables.values(&metrics)? };

    let of_setting = |setting: usize| {
        let rows: Vec<usize> =
            settings.points(setting).flat_map(|(_, point)| tables.rows_of(point)).collect();
        let milestone = |(name, values): (&&str, &Vec<Option<f64>>)| {
            let mut days: Vec<f64> = rows.iter().filter_map(|row| values[*row]).collect();
            days.sort_by(f64::total_cmp);
            Milestone {
                change: tables
                    .about
                    .names
                    .get(*name)
                    .cloned()
                    .unwrap_or_else(|| name.replace('_', " ")),
                share_of_runs: days.len() as f64 / rows.len().max(1) as f64,
                median_day: quantile(&days, 0.5),
                day_range: quantile(&days, 0.05).zip(quantile(&days, 0.95)).map(Into::into),
            }
        };

        let mut timeline: Vec<Milestone> = names
            .iter()
            .zip(&values)
            .map(milestone)
            .filter(|one| one.median_day.is_some())
            .collect();
        timeline.sort_by(|one, other| {
            one.median_day.unwrap_or(0.0).total_cmp(&other.median_day.unwrap_or(0.0))
        });
        timeline
    };
    Ok((0..settings.len()).map(of_setting).collect())
}

fn metric_response(
    tables: &Tables,
    settings: &Settings,
    metric: usize,
    values: &[Option<f64>],
    context: &SweepContext,
) -> Response {
    let sampled = settings.len() > SAMPLED;
    let sights =
        summarise_metric(tables, settings, metric, values, Question { baseline: 0, zone: 0.0 })
            .sights;
    let kept = if settings.len() > MAX_ECDF_SETTINGS { 0 } else { settings.len() };
    Response {
        runs: (0..kept).map(|setting| settings.units(&Column(tables, values), setting)).collect(),
        trends: if sampled { axis_trends(tables, metric, values) } else { Vec::new() },
        ..Response::new(tables.metrics[metric].clone(), sights, context)
    }
}

/// Computes the trend of a metric along every axis that varies.
fn axis_trends(tables: &Tables, metric: usize, values: &[Option<f64>]) -> Vec<Trend> {
    let kind = folkmoot_base::stats::of_means(
        tables.metrics[metric].kind(values.iter().flatten().copied()),
    );
    let axes = tables.axes.iter().filter(|axis| axis.varies());
    let trend = |axis: &folkmoot_runs::tables::Axis| Trend {
        axis: axis.name.clone(),
        suffix: scale(axis).1,
        classes: if let Levels::Words(words, _) = &axis.levels {
            Some(words.clone())
        } else {
            None
        },
        bins: course(tables, axis, values, kind),
    };
    axes.map(trend).collect()
}
