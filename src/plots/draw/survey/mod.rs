//! Plots of lever effects: one page per kind, chosen to fit the design.
//!
//! ```text
//!   map        a cell per pair of values         intervals  a row per setting
//!   ribbon     along one lever of numbers        multiples  small ribbons side by side
//!   front      two metrics against each other    ecdf       how runs spread, setting by setting
//!   time       over reporting dates              curves     outcomes along one lever
//! ```
//!
//! The input is a `Survey` from `plots::survey`: the settings of a sweep, with a summary of each
//! metric at each setting. A lever is an input that the organisation can choose, and a setting is
//! one combination of lever values.
//!
//! Start with `draw` in this file. It asks the module of the requested kind for a `Page`, adds the
//! heading, and renders SVG. A module returns `None` if its kind does not suit the design. If the
//! page is too tall, `draw` tries again with fewer metrics, keeps the ones that the levers move,
//! and names the rest in a remark.
//!
//! `heat_map` draws the map, `trends` the ribbon and the multiples, and `time_series` the plot over
//! time; `curves`, `intervals` and `ecdf` are named after their kinds. `curve_panel` draws one
//! panel of the curves. `pareto_front` draws the front, whose points `front_labels` names. This
//! file also holds the titles and number formats that the kinds share, and `widened`, which keeps
//! a negligible difference from filling an axis.

mod curve_panel;
mod curves;
mod ecdf;
mod front_labels;
mod heat_map;
mod intervals;
mod pareto_front;
mod time_series;
mod trends;

use super::axis::AxisRange;
use super::canvas::{Canvas, first_fitting, wrap_text};
use super::frame::Frame;
use super::legend::{LegendEntry, LegendSymbol};
use super::number::Notation;
use super::scenario_page::{self, Page};
use super::style::{MARGIN, QUESTION, WIDTH};
use crate::Head;
use crate::survey::{Response, Survey};
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::{Better, Unit};
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::Kind;

/// The largest number of metrics on one page.
pub(crate) const MAX_METRICS: usize = 6;

/// A title names settings in at most so many characters. A value can be a whole route.
const MAX_SETTINGS_LENGTH: usize = 90;

/// The most lines between the title and the plot.
const MAX_SUBTITLE_LINES: usize = 5;

/// An axis or a colour scale spans at least so many of the smallest differences that count.
const MIN_THRESHOLDS_PER_SCALE: f64 = 4.0;

/// Draws one kind as SVG, with as many of the metrics as fit on a page; `None` where it does not
/// fit the design.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(survey: &Survey, kind: Kind) -> Result<Option<String>, Error> {
    if kind == Kind::Curves {
        return curves::draw(survey).transpose();
    }

    // The page may lack room for some, which must not be those that move.
    let ordered = survey.metrics_by_effect();
    let mut shorter = survey.clone();
    if kind != Kind::Front {
        shorter.metrics = ordered.iter().copied().cloned().collect();
    }

    let version = |drawn: usize| {
        shorter.drawn = drawn;
        let mut page = page(&shorter, kind)?;
        let mut remarks = Vec::new();

        let left_out: Vec<&str> = ordered[drawn..].iter().map(|seen| seen.label.as_str()).collect();
        if kind != Kind::Front && !left_out.is_empty() {
            let names = if left_out.len() > MAX_METRICS {
                format!("{} more metrics", left_out.len())
            } else {
                left_out.join("; ")
            };
            remarks.push(format!("Not drawn: {names}. See folkmoot plot --metrics."));
        }

        let head = arrange_heading(survey, &mut page, &remarks);
        Some(scenario_page::draw(&head, page))
    };
    first_fitting((ordered.len().min(1)..=ordered.len().min(MAX_METRICS)).rev().map_while(version))
}

/// Makes the question the title of a page. Returns a heading with what stands below that title: the
/// finding, and the warnings and remarks that fit. The screen has all warnings.
fn arrange_heading(survey: &Survey, page: &mut Page, remarks: &[String]) -> Head {
    let context = &survey.context;
    let mut head = survey.head.clone();

    // The tables of another program have no question, so their finding stays the title.
    let question = std::mem::take(&mut head.question);
    if !question.is_empty()
        && let Some(finding) = page.finding.replace(question)
    {
        head.question = finding + ".";
    }

    let mut sentences = vec![&context.refusals];
    sentences.extend(context.caveats.iter().chain(remarks));
    if context.is_honest {
        head.basis += &format!(" {}", context.attack);
    } else {
        sentences.push(&context.attack);
    }

    for sentence in sentences.into_iter().chain(&context.alerts) {
        let longer = format!("{} {sentence}", head.question).trim().to_owned();
        if wrap_text(&longer, WIDTH - 2.0 * MARGIN, QUESTION).len() <= MAX_SUBTITLE_LINES {
            head.question = longer;
        }
    }
    head
}

fn page(survey: &Survey, kind: Kind) -> Option<Page<'_>> {
    match kind {
        // The curves have a heading of their own.
        Kind::Curves => None,
        Kind::Map => heat_map::page(survey),
        Kind::Ribbon => trends::ribbon(survey),
        Kind::Multiples => trends::small_panels(survey),
        Kind::Intervals => intervals::page(survey),
        Kind::Front if !survey.rule_sets.is_empty() => {
            let index =
                survey.metrics.iter().find(|seen| seen.is_index()).map(|seen| seen.label.as_str());
            Some(super::power_and_throughput::page(&survey.rule_sets, index))
        }
        Kind::Front => pareto_front::page(survey),
        Kind::Ecdf => ecdf::page(survey),
        Kind::Time => time_series::page(survey),
    }
}

/// Draws the picture that every sweep leaves; `None` where the settings are a sample, or there is
/// only one.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn levers(survey: &Survey) -> Result<Option<String>, Error> {
    let kinds = [Kind::Curves]
        .into_iter()
        .chain(survey.kinds_of_means())
        .filter(|kind| *kind != Kind::Multiples && survey.settings.len() > 1);
    kinds.filter_map(|kind| draw(survey, kind).transpose()).next().transpose()
}

impl Survey {
    /// Returns the metrics that are drawn on the page.
    fn plotted_metrics(&self) -> &[Response] {
        &self.metrics[..self.drawn.min(MAX_METRICS)]
    }

    /// Returns the caption that says what the means are taken over, such as runs or worlds.
    fn means_caption(&self) -> String {
        format!("Means over {}, with 95 % intervals.", self.over.word())
    }
}

impl<'s> Page<'s> {
    /// Creates a page with the finding as its title, and rows of the given heights that `draw`
    /// fills.
    fn with_title(
        finding: &str,
        signs: Vec<LegendEntry>,
        notes: String,
        rows: Vec<f64>,
        draw: impl FnOnce(&mut Canvas, &[Frame]) + 's,
    ) -> Page<'s> {
        Page {
            finding: Some(capital(finding)),
            subject: "",
            signs,
            notes,
            rows,
            draw: Box::new(draw),
        }
    }
}

/// Returns a title that says what the levers do to the first metric. The settings of several levers
/// are too long for a title.
fn title(survey: &Survey) -> String {
    let Some(seen) = survey.plotted_metrics().first() else { return String::new() };
    match survey.describe_extremes(seen) {
        Some(extremes)
            if survey.levers.len() == 1 && extremes.chars().count() <= MAX_SETTINGS_LENGTH =>
        {
            format!("{}: {extremes}", seen.label)
        }
        _ => survey.describe_range(seen),
    }
}

/// Widens an axis so that a difference which is too small to count looks small, but not below 0
/// unless values are. `factor` converts from the unit of the metric.
fn widened(range: AxisRange, seen: &Response, factor: f64) -> AxisRange {
    let lacking =
        (MIN_THRESHOLDS_PER_SCALE * factor * seen.threshold - (range.high - range.low)).max(0.0);
    let low = range.low - lacking / 2.0;
    let high = range.high + lacking / 2.0;

    let mut summaries = seen.sights.iter().filter_map(|it| it.summary);
    if low < 0.0 && summaries.all(|it| it.q05.min(it.mean) >= 0.0) {
        return AxisRange {
            low: 0.0,
            high: high.max(MIN_THRESHOLDS_PER_SCALE * factor * seen.threshold),
        };
    }
    AxisRange { low, high }
}

/// Returns the heading of a metric's panel, with the unit if that is per cent, days or hours.
fn panel_heading(seen: &Response) -> String {
    let (_, unit) = notation_and_suffix(seen.measure.unit);
    match unit.trim() {
        unit @ ("%" | "days" | "hours") => capital(&format!("{}, {unit}", seen.label)),
        _ => capital(&seen.label),
    }
}

/// Returns legend entries for the symbols, worded for what the survey averages over, such as runs
/// or worlds.
fn legend(survey: &Survey, of: [LegendSymbol; 3]) -> Vec<LegendEntry> {
    of.map(|what| LegendEntry { over: survey.over, ..LegendEntry::new(what) }).to_vec()
}

fn better_direction_text(seen: &Response) -> &'static str {
    match seen.measure.better {
        Better::Up => "more is better",
        Better::Down => "less is better",
        Better::Neither => "neither more nor less is better",
    }
}

fn notation(seen: &Response) -> Notation {
    let (usual, _) = notation_and_suffix(seen.measure.unit);
    if seen.is_index() { Notation { places: 0, ..usual } } else { usual }
}

/// Returns the number format of a unit, and the suffix of its tick labels.
fn notation_and_suffix(unit: Option<Unit>) -> (Notation, &'static str) {
    match unit {
        Some(Unit::Share | Unit::YesNo) => (Notation::PERCENT, " %"),
        Some(Unit::Days) => (Notation::DAYS, " days"),
        Some(Unit::Hours) => (Notation { suffix: " hours", ..Notation::DAYS }, " hours"),
        Some(Unit::Money) => (Notation { places: 0, ..Notation::COUNT }, ""),
        Some(Unit::Count | Unit::PerMonth | Unit::MeritPerMonth | Unit::Score | Unit::Distance)
        | None => (Notation::COUNT, ""),
    }
}

/// Returns the suffix of tick labels: " %" for shares, and nothing for other units.
fn axis_unit_suffix(unit: Option<Unit>) -> &'static str {
    if matches!(unit, Some(Unit::Share | Unit::YesNo)) { " %" } else { "" }
}
