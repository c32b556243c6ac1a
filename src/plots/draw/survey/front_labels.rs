//! Labels the points of a trade-off plot. On a grid of two levers, a line stands for a value of one
//! lever, and a label for a value of the other.

use crate::draw::canvas::{Anchor, Canvas, width_of};
use crate::draw::frame::Frame;
use crate::draw::point_labels;
use crate::draw::side_bars::fitted;
use crate::draw::style::{GREY, Ink, LINE_STYLES, NOTE, SMALL, THIN, WHITE, WORD};
use crate::survey::{Survey, value_label};
use folkmoot_base::format::{distinct, list};

const MAX_LINES: usize = 5;
const LINE_WIDTH: f64 = 1.3;
const SWATCH_WIDTH: f64 = 22.0;

/// Dots that are closer than this share a label.
const MIN_DISTANCE: f64 = 9.0;
const MAX_LABEL_WIDTH: f64 = 300.0;

/// A setting, and where its dot is.
type Spot = (usize, (f64, f64));

pub(super) struct Series<'s> {
    survey: &'s Survey,
    /// The lever whose values are the lines, if there are any.
    lever: usize,
    values: Vec<&'s String>,
}

impl<'s> Series<'s> {
    pub(super) fn of(survey: &'s Survey, may_have_lines: bool) -> Series<'s> {
        let mut series = Series { survey, lever: 0, values: Vec::new() };
        if !may_have_lines || survey.levers.len() != 2 {
            return series;
        }

        let [first, second] = [0, 1].map(|lever| {
            let values = survey.settings.iter().map(|cells| &cells[lever]);
            distinct(values.filter(|value| !survey.absences.contains(value)))
        });
        let (lever, values) = if first.len() < second.len() { (0, first) } else { (1, second) };

        // Levers that move together make no lines.
        if values.len() <= MAX_LINES && 2 * values.len() <= survey.settings.len() {
            series = Series { survey, lever, values };
        }
        series
    }

    fn line_of(&self, setting: usize) -> Option<usize> {
        self.values.iter().position(|value| **value == self.survey.settings[setting][self.lever])
    }

    /// Returns the colour of a setting's line, or grey for the control; `None` if there are no
    /// lines.
    pub(super) fn ink(&self, setting: usize) -> Option<Ink> {
        (!self.values.is_empty())
            .then(|| self.line_of(setting).map_or(GREY, |line| LINE_STYLES[line].ink))
    }

    fn label(&self, setting: usize) -> String {
        if self.line_of(setting).is_none() {
            return self.survey.label(setting);
        }
        let other = 1 - self.lever;
        value_label(&self.survey.levers[other].name, &self.survey.settings[setting][other])
    }

    /// Names the settings on one spot, if possible by the values that they share. A line that lies
    /// there as a whole goes by its own name.
    fn shared_label(&self, settings: &[usize]) -> String {
        let levers: Vec<usize> = (0..self.survey.levers.len()).collect();
        if self.values.is_empty()
            && settings.len() > 1
            && let Some(shared) = self.survey.name_shared_values(settings, &levers)
        {
            return fitted(&shared, MAX_LABEL_WIDTH, WORD);
        }

        let mut names = Vec::new();
        for &setting in settings {
            let line = self.line_of(setting);
            let mut on_line =
                (0..self.survey.settings.len()).filter(|other| self.line_of(*other) == line);
            names.push(match line {
                Some(line) if on_line.all(|other| settings.contains(&other)) => {
                    if self.survey.phrases.contains(self.values[line]) {
                        format!("all {}", self.values[line])
                    } else {
                        format!(
                            "all with \u{2018}{} = {}\u{2019}",
                            self.survey.levers[self.lever].name, self.values[line]
                        )
                    }
                }
                // Commas part the values of one setting too.
                None if settings.len() > 1 && self.survey.levers.len() > 1 => {
                    format!("({})", self.label(setting))
                }
                _ => self.label(setting),
            });
        }

        let text = list(&distinct(names));
        if settings.len() > 1 && width_of(&text, WORD) > MAX_LABEL_WIDTH {
            return format!("{} settings", settings.len());
        }
        fitted(&text, MAX_LABEL_WIDTH, WORD)
    }

    /// Writes at the top of `room` which levers the labels and the lines stand for.
    pub(super) fn draw_key(&self, canvas: &mut Canvas, room: Frame) {
        let width = room.right - room.left;
        let levers = &self.survey.levers;
        let key = if self.values.is_empty() {
            format!("Labels: {}", self.survey.names())
        } else {
            format!("Labels: {}. Lines: {}", levers[1 - self.lever].name, levers[self.lever].name)
        };
        canvas.text(&fitted(&key, width, NOTE), (room.left, room.top), Anchor::Left, NOTE);

        let top = room.top + 17.0;
        let middle = top + SMALL * 0.55;
        let mut left = room.left;
        for (value, style) in self.values.iter().zip(LINE_STYLES) {
            let most = width / self.values.len() as f64 - 2.0 * SWATCH_WIDTH;
            let text = fitted(&value_label(&levers[self.lever].name, value), most, WORD);
            canvas.dashed(&[(left, middle), (left + SWATCH_WIDTH, middle)], 2.0, style);
            canvas.text(&text, (left + SWATCH_WIDTH + 5.0, top), Anchor::Left, WORD);
            left += 2.0 * SWATCH_WIDTH + width_of(&text, WORD);
        }
    }

    /// Joins the settings of each line, in the order of the experiment.
    pub(super) fn draw_lines(&self, canvas: &mut Canvas, spots: &[Spot]) {
        for (line, style) in LINE_STYLES.into_iter().enumerate().take(self.values.len()) {
            let own = spots.iter().filter(|(setting, _)| self.line_of(*setting) == Some(line));
            let mut points: Vec<(f64, f64)> = own.map(|(_, spot)| *spot).collect();
            points.dedup();
            if points.len() > 1 {
                canvas.dashed(&points, LINE_WIDTH, style);
            }
        }
    }
}

/// Names every dot, if possible clear of what is `taken`.
pub(super) fn draw_labels(
    canvas: &mut Canvas,
    frame: Frame,
    series: &Series,
    spots: &[Spot],
    taken: &[Frame],
) {
    let mut dots: Vec<(f64, f64)> = Vec::new();
    let mut clusters: Vec<Vec<usize>> = Vec::new();
    for (setting, (x, y)) in spots {
        let is_near = |dot: &(f64, f64)| (dot.0 - x).abs().max((dot.1 - y).abs()) < MIN_DISTANCE;
        if let Some(at) = dots.iter().position(is_near) {
            clusters[at].push(*setting);
        } else {
            dots.push((*x, *y));
            clusters.push(vec![*setting]);
        }
    }

    let texts: Vec<String> =
        clusters.iter().map(|settings| series.shared_label(settings)).collect();
    let sizes: Vec<(f64, f64)> =
        texts.iter().map(|text| (width_of(text, WORD), SMALL * 1.2)).collect();
    let obstacles: Vec<Frame> =
        spots.iter().map(|(_, spot)| Frame::around(*spot, 9.0)).chain(taken.to_vec()).collect();
    let places = point_labels::place(frame, &dots, &sizes, &obstacles);

    for ((text, place), dot) in texts.iter().zip(&places).zip(dots) {
        canvas.fill_box((place.left, place.top), (place.right, place.bottom), WHITE.faded(0.8));
        if let Some(leader) = point_labels::leader(dot, place) {
            canvas.line(&leader, THIN, GREY);
        }
        canvas.text(text, (place.left, place.top), Anchor::Left, WORD);
    }
}
