//! Ribbon plots along numeric levers: one at full width, or small multiples for a second lever or
//! every axis.

use super::{Page, better_direction_text, legend, panel_heading, title, widened};
use crate::draw::axis::AxisRange;
use crate::draw::canvas::Canvas;
use crate::draw::frame::Frame;
use crate::draw::legend::LegendSymbol;
use crate::draw::trend::{self, Curve, CurveStyle};
use crate::draw::{panel, small_multiples};
use crate::survey::{Lever, Response, SAMPLED, Survey, Trend, distinct};
use folkmoot_base::sort::StableSort;
use folkmoot_base::stats::Summary;

/// The height of a small panel.
const FACET_HEIGHT: f64 = 104.0;
const RIBBON_HEIGHT: f64 = 120.0;
/// The space above a small panel for its title.
const TITLE_HEIGHT: f64 = 18.0;
const ROW_GAP: f64 = 34.0;
const COLUMN_GAP: f64 = 18.0;
const LEGEND_ENTRIES: [LegendSymbol; 3] =
    [LegendSymbol::Mean, LegendSymbol::Band, LegendSymbol::Most];

/// The largest number of small panels for one metric.
const MAX_PANELS: usize = 9;

/// Returns the page that plots each metric along the only lever; `None` unless that lever has at
/// least three numeric values and the settings are not a sample.
pub(crate) fn ribbon(survey: &Survey) -> Option<Page<'_>> {
    let [lever] = survey.levers.as_slice() else { return None };
    let (Some(numbers), metrics) = (&lever.numbers, survey.plotted_metrics()) else { return None };
    if distinct(numbers).len() < 3 || metrics.is_empty() || survey.settings.len() > SAMPLED {
        return None;
    }

    let notes = format!("{} Hollow dots are clearly worse than the best.", survey.means_caption());
    let rows = vec![panel::row(RIBBON_HEIGHT); metrics.len()];
    Some(Page::with_title(
        &title(survey),
        legend(survey, LEGEND_ENTRIES),
        notes,
        rows,
        move |canvas, rows| {
            for (seen, row) in metrics.iter().zip(rows) {
                let room = panel::add_heading(
                    canvas,
                    *row,
                    &panel_heading(seen),
                    better_direction_text(seen),
                );
                let course = response_curve(seen, lever, numbers, |_| true);
                let look = CurveStyle {
                    unit: seen.measure.unit,
                    name: &axis_title(lever),
                    small: false,
                    numbered: true,
                };
                let ends = [course.xs(0.03), widened(course.ends(), seen, 1.0)];
                trend::draw(
                    canvas,
                    Frame { left: room.left + panel::Y_MARGIN, ..room },
                    &course,
                    &look,
                    ends,
                );
            }
        },
    ))
}

/// Returns the title of a lever's axis: its name, its unit, and whether the scale is logarithmic.
fn axis_title(lever: &Lever) -> String {
    format!(
        "{}{}{}",
        lever.name,
        unit_suffix(&lever.suffix),
        if lever.by_ratio { " (log scale)" } else { "" }
    )
}

fn unit_suffix(suffix: &str) -> String {
    if suffix.is_empty() { String::new() } else { format!(",{suffix}") }
}

/// Returns the curve of a metric along a numeric lever, from the settings that `wanted` selects.
fn response_curve(
    seen: &Response,
    lever: &Lever,
    numbers: &[f64],
    wanted: impl Fn(usize) -> bool,
) -> Curve {
    let directed = seen.measure.better.more().is_some();
    let dot = |setting: usize| {
        let sight = seen.sights[setting];
        Some((
            lever.place(numbers[setting]),
            sight.summary?,
            !directed || seen.is_near_best(setting),
        ))
    };

    let mut dots: Vec<(f64, Summary, bool)> =
        (0..numbers.len()).filter(|&setting| wanted(setting)).filter_map(dot).collect();
    dots.stable_sort_by(|a, b| a.0.total_cmp(&b.0));

    let labels = || {
        distinct(numbers)
            .into_iter()
            .map(|number| (lever.place(number), trend::short(number)))
            .collect()
    };
    Curve { dots, classes: None, labels: lever.by_ratio.then(labels) }
}

/// The titles and the curve of one small panel.
struct Facet {
    title: String,
    x_axis_title: String,
    curve: Curve,
    /// The percentage of the variance that the axis explains; `None` if it rounds to zero or the
    /// design is not sampled.
    explained_percent: Option<f64>,
}

/// Returns the page of small panels: one for each value of a second lever, or for each axis of a
/// sampled design; `None` if the design is neither.
pub(crate) fn small_panels(survey: &Survey) -> Option<Page<'_>> {
    let metrics = survey.plotted_metrics();
    let rows: Vec<Vec<Facet>> = metrics.iter().filter_map(|seen| facets(survey, seen)).collect();
    if rows.is_empty() || rows.len() != metrics.len() {
        return None;
    }

    let sampled = metrics.iter().any(|seen| !seen.trends.is_empty());
    let subject = if sampled { strongest_axis_title(&metrics[0], &rows[0]) } else { title(survey) };
    let notes = if sampled {
        "Per axis: the variance that it explains alone, the mean of nearby points with its 95 % interval, and a band \
         with nine in ten of them."
            .to_owned()
    } else {
        format!(
            "{} Hollow dots are clearly worse than the best of all panels.",
            survey.means_caption()
        )
    };

    let tall = |parts: &Vec<Facet>| {
        panel::HEAD
            + parts.len().div_ceil(n_columns(parts.len())) as f64
                * (TITLE_HEIGHT + FACET_HEIGHT + ROW_GAP)
    };
    let heights = rows.iter().map(tall).collect();
    let axes = if sampled { String::new() } else { axes_note(survey) };
    let signs = if sampled { Vec::new() } else { legend(survey, LEGEND_ENTRIES) };

    Some(Page::with_title(&subject, signs, notes, heights, move |canvas, frames| {
        for ((seen, parts), frame) in metrics.iter().zip(&rows).zip(frames) {
            let frame = Frame { bottom: frame.bottom + panel::AXIS, ..*frame };
            let room = panel::add_heading(
                canvas,
                frame,
                &panel_heading(seen),
                &format!("{}{axes}", better_direction_text(seen)),
            );
            draw_facets(canvas, room, seen, parts);
        }
    }))
}

/// Returns the note that names the lever which varies between panels, and the lever on the x-axis.
fn axes_note(survey: &Survey) -> String {
    let Some((x, panels)) = facet_levers(survey) else { return String::new() };
    format!("; panels: {}; along: {}", survey.levers[panels].name, axis_title(x))
}

/// Returns the lever on the x-axis, which is the one with more numeric values, and the index of the
/// lever that varies between panels; `None` unless there are two levers.
fn facet_levers(survey: &Survey) -> Option<(&Lever, usize)> {
    let [one, other] = survey.levers.as_slice() else { return None };
    let count = |lever: &Lever| lever.numbers.as_ref().map_or(0, |numbers| distinct(numbers).len());
    Some(if count(other) > count(one) { (other, 0) } else { (one, 1) })
}

fn facets(survey: &Survey, seen: &Response) -> Option<Vec<Facet>> {
    if !seen.trends.is_empty() {
        let mut trends: Vec<&Trend> = seen.trends.iter().collect();
        trends.stable_sort_by(|a, b| {
            explained_variance(&b.bins).total_cmp(&explained_variance(&a.bins))
        });

        let part = |trend: &&Trend| {
            let x_axis_title = format!("{}{}", trend.axis, unit_suffix(trend.suffix));
            let dots = trend.bins.iter().map(|(at, summary)| (*at, *summary, true)).collect();
            let curve = Curve { dots, classes: trend.classes.clone(), labels: None };

            let percent = 100.0 * explained_variance(&trend.bins);
            let explained_percent = if percent < 0.5 { None } else { Some(percent) };
            let title = match explained_percent {
                Some(percent) => format!("{x_axis_title}: {percent:.0} %"),
                None => format!("{x_axis_title}: nothing"),
            };
            Facet { title, x_axis_title, curve, explained_percent }
        };
        return Some(trends.iter().take(MAX_PANELS).map(part).collect());
    }

    let (x, panels) = facet_levers(survey)?;
    let numbers = x.numbers.as_ref().filter(|numbers| distinct(numbers).len() >= 3)?;

    let mut values: Vec<&str> = Vec::new();
    for cells in &survey.settings {
        if !values.contains(&cells[panels].as_str()) {
            values.push(&cells[panels]);
        }
    }
    if values.len() > MAX_PANELS {
        return None;
    }

    let part = |value: &&str| Facet {
        title: (*value).to_owned(),
        x_axis_title: axis_title(x),
        curve: response_curve(seen, x, numbers, |setting| {
            survey.settings[setting][panels] == *value
        }),
        explained_percent: None,
    };
    Some(values.iter().map(part).collect())
}

/// The share of the variance between points that an axis explains by itself, 0 to 1, less what
/// noise would explain: omega squared.
fn explained_variance(bins: &[(f64, Summary)]) -> f64 {
    let runs = |summary: &Summary| summary.n as f64;
    let n: f64 = bins.iter().map(|(_, summary)| runs(summary)).sum();
    let mean =
        bins.iter().map(|(_, summary)| runs(summary) * summary.mean).sum::<f64>() / n.max(1.0);
    let between: f64 = bins.iter().map(|(_, s)| runs(s) * (s.mean - mean) * (s.mean - mean)).sum();
    let within: f64 =
        bins.iter().map(|(_, s)| s.sd.map_or(0.0, |sd| (runs(s) - 1.0) * sd * sd)).sum();

    let groups = bins.len() as f64 - 1.0;
    let freedom = n - bins.len() as f64;
    if freedom < 1.0 || groups < 1.0 || between + within <= 0.0 {
        return 0.0;
    }
    let error = within / freedom;
    ((between - groups * error) / (between + within + error)).clamp(0.0, 1.0)
}

/// Returns the title of a sampled design, which names the axis that explains most of a metric's
/// variance.
fn strongest_axis_title(seen: &Response, parts: &[Facet]) -> String {
    let name = &seen.label;
    match parts.first() {
        Some(Facet { x_axis_title: axis, explained_percent: Some(percent), .. }) => {
            format!(
                "\u{2018}{axis}\u{2019} explains {percent:.0} % of the variance of \u{2018}{name}\u{2019}, more than any other"
            )
        }
        _ => format!("{name}: nothing that was varied explains it by itself"),
    }
}

/// Returns the number of columns in a grid of `n` small panels: two or three.
fn n_columns(n: usize) -> usize {
    small_multiples::columns(n, 3).max(2)
}

fn draw_facets(canvas: &mut Canvas, room: Frame, seen: &Response, parts: &[Facet]) {
    let ends =
        parts.iter().map(|part| part.curve.ends()).flat_map(|AxisRange { low, high }| [low, high]);
    let up = widened(AxisRange::covering(ends, 0.0), seen, 1.0);
    let columns = n_columns(parts.len());
    let wide =
        (room.right - room.left - panel::Y_MARGIN + COLUMN_GAP) / columns as f64 - COLUMN_GAP;
    let pitch = (room.bottom - room.top) / parts.len().div_ceil(columns) as f64;
    for (idx, part) in parts.iter().enumerate() {
        let left = room.left + panel::Y_MARGIN + (idx % columns) as f64 * (wide + COLUMN_GAP);
        let top = room.top + (idx / columns) as f64 * pitch + TITLE_HEIGHT;
        let frame =
            Frame { left, top, right: left + wide, bottom: top + pitch - TITLE_HEIGHT - ROW_GAP };
        trend::label(canvas, (left, top - TITLE_HEIGHT + 2.0), &part.title, wide);
        let look = CurveStyle {
            unit: seen.measure.unit,
            name: &part.x_axis_title,
            small: true,
            numbered: idx % columns == 0,
        };
        trend::draw(canvas, frame, &part.curve, &look, [part.curve.xs(0.04), up]);
    }
}
