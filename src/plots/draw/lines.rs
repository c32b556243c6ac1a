//! A panel of several time series, each with its mean, an interquartile band and an end label.

use super::axis::Scale;
use super::canvas::Canvas;
use super::frame::Frame;
use super::labels::{self, Label};
use super::over_time::{TimeAxes, last_day};
use super::panel::Y_MARGIN;
use super::phases::{self, Mark};
use super::style::{LineStyle, OTHER_GROUPS_STYLE, THICK, THIN};
use folkmoot_runs::folder::Date;

/// The opacity of a band, which may overlap other bands.
const BAND_OPACITY: f64 = 0.12;

/// The maximum width of the labels beside the panel.
const MAX_LABEL_WIDTH: f64 = 175.0;

/// One time series of the panel.
pub(crate) struct Line {
    /// The name shown at the end of the line.
    pub label: String,
    /// The style of the line; `None` to draw it in grey among the others.
    pub look: Option<LineStyle>,
    /// The values at each reporting date, as shares.
    pub dates: Vec<Date>,
}

/// How prominently a line is drawn, given its style and its values.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LineEmphasis {
    Own,
    Other,
    Zero,
    Absent,
}

impl Line {
    fn emphasis(&self) -> LineEmphasis {
        let mut means = self.dates.iter().filter_map(|date| date.mean).peekable();
        match (means.peek().is_some(), means.all(|mean| mean.abs() < 1e-12), self.look) {
            (false, _, _) => LineEmphasis::Absent,
            (true, true, _) => LineEmphasis::Zero,
            (true, false, Some(_)) => LineEmphasis::Own,
            (true, false, None) => LineEmphasis::Other,
        }
    }

    fn last_point(&self) -> Option<(f64, f64)> {
        self.dates.iter().rev().find_map(|date| Some((date.day, date.mean?)))
    }
}

/// Returns the width that the labels need beside the panel, in points.
pub(crate) fn label_width(lines: &[Line]) -> f64 {
    labels::width(label_texts(lines).iter().map(String::as_str), MAX_LABEL_WIDTH)
}

/// Draws time series of shares, with their labels in a margin of width `beside`. Draws nothing if
/// no series has a value.
pub(crate) fn draw(canvas: &mut Canvas, room: Frame, lines: &[Line], beside: f64, marks: &[Mark]) {
    let all = lines.iter().map(|line| line.dates.as_slice());
    let Some(last) = last_day(all) else { return };

    let most = lines
        .iter()
        .flat_map(|line| &line.dates)
        .flat_map(|date| [date.mean, date.quantiles.map(|q| q[3])]);
    let most = most.flatten().fold(0.05, f64::max);
    let frame = Frame {
        left: room.left + Y_MARGIN,
        right: room.right - beside,
        ..phases::below_numbers(room, marks)
    };
    let ground = TimeAxes::new(frame, last, Scale::from_zero((100.0 * most).min(100.0), 5));
    ground.draw(canvas, " %");
    phases::draw(canvas, &ground, marks);

    let percent =
        |line: &Line| -> Vec<Date> { line.dates.iter().map(|date| date.times(100.0)).collect() };
    let drawn = |part| lines.iter().filter(move |line| line.emphasis() == part);
    for line in drawn(LineEmphasis::Zero).take(1).chain(drawn(LineEmphasis::Other)) {
        draw_mean_line(canvas, &ground, &percent(line), OTHER_GROUPS_STYLE, THIN);
    }

    for (line, look) in drawn(LineEmphasis::Own).filter_map(|line| Some((line, line.look?))) {
        for band in ground.bands(&percent(line), 1, 3) {
            canvas.fill(&band, look.ink.faded(BAND_OPACITY));
        }
    }
    for (line, look) in drawn(LineEmphasis::Own).filter_map(|line| Some((line, line.look?))) {
        draw_mean_line(canvas, &ground, &percent(line), look, THICK);
    }

    labels::draw(canvas, frame, beside, end_labels(lines, &label_texts(lines), &ground));
}

fn draw_mean_line(
    canvas: &mut Canvas,
    ground: &TimeAxes,
    dates: &[Date],
    look: LineStyle,
    width: f64,
) {
    for stretch in ground.stretches(dates.iter().map(|date| (date.day, date.mean))) {
        canvas.dashed(&stretch, width, look);
        if let [only] = stretch.as_slice() {
            canvas.dot(*only, 2.6, look.ink);
        }
    }
}

/// Returns the label texts: one for each styled line, then one for all grey lines, then one for all
/// lines that are 0 throughout.
fn label_texts(lines: &[Line]) -> Vec<String> {
    let own = lines
        .iter()
        .filter(|line| line.emphasis() == LineEmphasis::Own)
        .map(|line| line.label.clone());
    let together = |part, word: &str| {
        let mut names = lines.iter().filter(|line| line.emphasis() == part).map(|line| &line.label);
        match (names.next(), names.count()) {
            (None, _) => None,
            (Some(name), 0) => Some(name.clone()),
            (Some(_), more) => Some(format!("{} {word}", more + 1)),
        }
    };
    own.chain(together(LineEmphasis::Other, "others"))
        .chain(together(LineEmphasis::Zero, "groups at 0"))
        .collect()
}

/// Pairs the texts from `label_texts` with the heights at which their lines end.
fn end_labels(lines: &[Line], texts: &[String], ground: &TimeAxes) -> Vec<Label> {
    let height = |value: f64| ground.at(0.0, 100.0 * value).1;
    let own = lines.iter().filter(|line| line.emphasis() == LineEmphasis::Own);
    let own = own.filter_map(|line| Some((height(line.last_point()?.1), line.look?)));
    let others: Vec<f64> = lines
        .iter()
        .filter(|line| line.emphasis() == LineEmphasis::Other)
        .filter_map(|line| Some(line.last_point()?.1))
        .collect();
    let middle = (!others.is_empty())
        .then(|| (height(others.iter().sum::<f64>() / others.len() as f64), OTHER_GROUPS_STYLE));
    let zero = lines
        .iter()
        .any(|line| line.emphasis() == LineEmphasis::Zero)
        .then(|| (height(0.0), OTHER_GROUPS_STYLE));
    let places = own.chain(middle).chain(zero);
    places.zip(texts).map(|((y, look), text)| Label { y, text: text.clone(), look }).collect()
}
