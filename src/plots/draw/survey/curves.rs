//! The page of the curves: the question, a legend, a panel for each outcome, and a short foot.

use super::curve_panel::{self, Across};
use crate::Head;
use crate::draw::canvas::{Anchor, Canvas, width_of, wrap_text};
use crate::draw::frame::Frame;
use crate::draw::labels::shortened;
use crate::draw::scenario_page::{self, Page};
use crate::draw::style::{LINE_STYLES, MARGIN, NOTE, SMALL, STRONG, THICK, WIDTH, WORD};
use crate::survey::{Curves, Response, Subject, Survey};
use folkmoot_base::format::distinct;
use folkmoot_base::text::capital;
use folkmoot_runs::error::Error;

const TEXT_WIDTH: f64 = WIDTH - 2.0 * MARGIN;
const MAX_FOOT_LINES: usize = 5;

/// The height of a panel with its heading and its numbers, and the room for the title of the axis.
const PANEL_HEIGHT: f64 = 205.0;
const AXIS_TITLE_HEIGHT: f64 = 16.0;

const LEGEND_LINE_HEIGHT: f64 = 16.0;
/// The length of a line's sample in the legend, and the gaps after it and after its label.
const SWATCH_WIDTH: f64 = 28.0;
const LABEL_GAP: f64 = 6.0;
const ENTRY_GAP: f64 = 16.0;

/// The most metrics without a panel that the foot names.
const MAX_NAMED_METRICS: usize = 3;

/// Draws the curves as SVG; `None` if they do not suit the design.
pub(super) fn draw(survey: &Survey) -> Option<Result<String, Error>> {
    let curves = &Curves::of(survey)?;
    let legend = Legend::of(curves);
    let across = Across::of(curves, survey.present);

    let mut rows = vec![PANEL_HEIGHT; curves.panels.len()];
    *rows.last_mut()? += AXIS_TITLE_HEIGHT;
    let n_legend_rows = usize::from(!legend.entries.is_empty());
    rows.splice(..0, vec![legend.height(); n_legend_rows]);

    // The tables of another program have no question.
    let title = match survey.head.question.as_str() {
        "" => format!("What changes with the {}?", survey.names()),
        question => question.to_owned(),
    };
    let head = Head { question: String::new(), basis: foot(survey, curves), ..survey.head.clone() };

    let page = Page::with_title(&title, Vec::new(), String::new(), rows, |canvas, rows| {
        legend.draw(canvas, rows[0]);

        let mut rooms = rows[n_legend_rows..].to_vec();
        let last = rooms.last_mut().expect("there is a panel");
        last.bottom -= AXIS_TITLE_HEIGHT;
        across.draw_title(canvas, *last);

        for (panel, room) in curves.panels.iter().zip(rooms) {
            curve_panel::draw(canvas, room, survey, curves, panel, &across);
        }
    });
    Some(scenario_page::draw(&head, page))
}

/// Returns the foot: the attack and the runs, and before them what else a reader needs, as far as
/// there is room.
fn foot(survey: &Survey, curves: &Curves) -> String {
    let context = &survey.context;
    let mut runs = Vec::new();
    if survey.present.is_some() {
        runs.push(format!("Ring: the rules {}.", context.present_word));
    }
    if curves.has_merged_lines {
        runs.push("Equal lines are drawn as one.".to_owned());
    }
    let mut sights = curves.panels.iter().flat_map(|panel| &panel.seen.sights);
    if sights.any(|sight| sight.summary.is_some_and(|it| it.interval.is_some())) {
        runs.push("Bands: 95\u{a0}% intervals.".to_owned());
    }
    match curves.left_out.len() {
        0 => {}
        1..=MAX_NAMED_METRICS => runs.push(format!(
            "Not drawn: {}. See folkmoot plot --metrics.",
            curves.left_out.join("; ")
        )),
        n => runs.push(format!("Not drawn: {n} more metrics. See folkmoot plot --metrics.")),
    }
    let ending = format!("{} {} {}", context.attack, runs.join(" "), survey.head.basis);

    let counted = curves.panels.iter().filter(|panel| panel.subject == Subject::Counted);
    let counted: Vec<&str> = counted.map(|panel| panel.seen.label.as_str()).collect();
    let counted = format!("From the rules, without runs: {}.", counted.join("; "));

    let shares = curves.panels.iter().filter_map(|panel| match panel.subject {
        Subject::Stopping => {
            Some("Stop: a share of the money requested, by refusing every request.")
        }
        Subject::Withdrawing => Some(context.withdrawing.as_str()),
        Subject::Theft => Some("Stolen: a share of the money paid in."),
        Subject::Counted => Some(counted.as_str()),
        Subject::Absentees | Subject::Wait | Subject::Work | Subject::Other => None,
    });
    let has_work = curves.panels.iter().any(|panel| panel.subject == Subject::Work);
    let is_still_work = |seen: &Response| seen.is_work() && survey.is_still(seen);
    let has_still_work = !has_work && survey.metrics.iter().any(is_still_work);
    let shares = has_still_work.then_some("Useful work hardly changes.").into_iter().chain(shares);

    let has_gaps = curves.panels.iter().any(|panel| !panel.seen.omitted.is_empty());
    let shares = has_gaps
        .then_some("No point: failing requests would distort it.")
        .into_iter()
        .chain(shares);

    let further = context.caveats.iter();
    let further = further.chain(survey.lacks_holders().then_some(&context.unmeasured));
    let further = further.chain([&context.assumption, &context.money_alert]);

    let mut text = String::new();
    for sentence in distinct(shares).into_iter().chain(further.map(String::as_str)) {
        let longer = format!("{text} {sentence}");
        if wrap_text(&format!("{longer} {ending}"), TEXT_WIDTH, NOTE).len() <= MAX_FOOT_LINES {
            text = longer;
        }
    }
    format!("{text} {ending}").split(' ').filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" ")
}

/// The names of the lines, in as many rows as they need.
struct Legend {
    title: String,
    entries: Vec<LegendEntry>,
}

struct LegendEntry {
    label: String,
    /// The distance from the left margin, and the row from 0.
    left: f64,
    row: usize,
}

impl Legend {
    /// Lays out the legend; it has no entries for a single line.
    fn of(curves: &Curves) -> Legend {
        let title = match curves.legend_title {
            "" => String::new(),
            name => shortened(&[&format!("{}:", capital(name))], TEXT_WIDTH, STRONG).remove(0),
        };
        let mut legend = Legend { title, entries: Vec::new() };
        if curves.lines.len() < 2 {
            return legend;
        }

        let labels: Vec<&str> = curves.lines.iter().map(|line| line.label.as_str()).collect();
        let mut left = width_of(&legend.title, STRONG);
        let mut row = 0;
        for label in shortened(&labels, TEXT_WIDTH - SWATCH_WIDTH - LABEL_GAP, WORD) {
            let width = SWATCH_WIDTH + LABEL_GAP + width_of(&label, WORD);
            if left > 0.0 {
                left += ENTRY_GAP;
            }
            if left > 0.0 && left + width > TEXT_WIDTH {
                (left, row) = (0.0, row + 1);
            }
            legend.entries.push(LegendEntry { label, left, row });
            left += width;
        }
        legend
    }

    /// Returns the height of the legend, less a part of the gap that the page leaves below it.
    fn height(&self) -> f64 {
        self.entries.last().map_or(0.0, |last| last.row as f64 * LEGEND_LINE_HEIGHT)
    }

    fn draw(&self, canvas: &mut Canvas, room: Frame) {
        if self.entries.is_empty() {
            return;
        }

        let top = room.top - LEGEND_LINE_HEIGHT / 2.0;
        canvas.text(&self.title, (room.left, top), Anchor::Left, STRONG);
        for (entry, look) in self.entries.iter().zip(LINE_STYLES) {
            let left = room.left + entry.left;
            let top = top + entry.row as f64 * LEGEND_LINE_HEIGHT;
            let middle = top + 0.55 * SMALL;
            canvas.dashed(&[(left, middle), (left + SWATCH_WIDTH, middle)], THICK, look);
            canvas.text(&entry.label, (left + SWATCH_WIDTH + LABEL_GAP, top), Anchor::Left, WORD);
        }
    }
}
