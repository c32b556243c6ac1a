//! The drawing surface, in points from the upper left corner.
//!
//! # Why
//! plotters rounds every SVG coordinate to a whole unit, which makes curves visibly stepped. So
//! everything is drawn ten times as large and the view box scales it down.

use super::dashes::strokes;
use super::frame::Frame;
use super::style::{Font, Ink, LEADING, LineStyle, MARGIN, MAX_HEIGHT, WHITE};
use folkmoot_base::format;
use folkmoot_base::text::{shortened, visible, visible_lines};
use folkmoot_runs::error::Error;
use folkmoot_runs::fonts;
use plotters::coord::Shift;
use plotters::prelude::{
    Circle, DrawingArea, DrawingAreaErrorKind, FontStyle, IntoDrawingArea, IntoFont, PathElement,
    Polygon, Rectangle, SVGBackend, ShapeStyle, Text, TextStyle,
};
use plotters::style::text_anchor::{HPos, Pos, VPos};
use plotters::style::{Color, RGBAColor};
use std::fmt::Display;
use std::sync::Once;

/// The number of SVG units per point.
pub(crate) const SCALE: f64 = 10.0;

/// Text is laid out for Open Sans. The other fonts are about as wide; DejaVu Sans, the default on
/// many Linux systems, would run off the page.
const FONT_FAMILIES: &str =
    "'Open Sans', Arial, 'Liberation Sans', 'Noto Sans', 'DejaVu Sans Condensed', sans-serif";

/// The factor by which plotters scales a font size when it writes the SVG.
const FONT_SIZE_FACTOR: f64 = 1.0 / 1.24;

/// plotters measures a font by its height from the lowest to the highest stroke; this is that
/// height over the size.
const FONT_HEIGHT_PER_EM: f64 = 1.362;

/// The maximum number of characters of a text in a plot.
const MAX_TEXT_CHARS: usize = 1500;

/// The typeface, regular and bold.
pub(crate) const FONTS: [&[u8]; 2] = [fonts::FONTS[0].1, fonts::FONTS[1].1];

/// The horizontal alignment of a text relative to its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Anchor {
    /// The text begins at the position.
    Left,
    /// The text is centred on the position.
    Middle,
    /// The text ends at the position.
    Right,
}

/// A drawing in progress. It keeps the first error, so that drawing methods need not return one.
pub(crate) struct Canvas<'b> {
    area: DrawingArea<SVGBackend<'b>, Shift>,
    draw_error: Option<String>,
}

/// Returns the description that is stored in the SVG but not drawn: the caption, and the command
/// that reproduces the plot.
pub(crate) fn svg_description(caption: &[String], command: &str) -> String {
    format!("{} Again: {command}", caption.join(" "))
}

/// Calls `draw` on a white canvas of `size` points and returns the SVG. `title` and `text` describe
/// the plot for screen readers.
///
/// # Errors
/// When a shape or a text cannot be drawn.
pub(crate) fn render_svg(
    size: (f64, f64),
    title: &str,
    text: &str,
    draw: impl FnOnce(&mut Canvas),
) -> Result<String, Error> {
    register_fonts();
    let mut svg = String::new();
    let units = ((size.0 * SCALE) as u32, (size.1 * SCALE) as u32);
    let area = SVGBackend::with_string(&mut svg, units).into_drawing_area();
    let mut canvas = Canvas { area, draw_error: None };

    canvas.fill_box((0.0, 0.0), size, WHITE);
    draw(&mut canvas);
    let presented = canvas.area.present();
    canvas.record_error(presented);

    let wrong = canvas.draw_error.take();
    drop(canvas);
    wrong.map_or_else(
        || Ok(finish_svg(&svg, size, units, title, text)),
        |what| Err(Error::Picture(what)),
    )
}

/// Returns whether an SVG from [`render_svg`] fits on a page.
pub(crate) fn fits_page(svg: &str) -> bool {
    let height = svg
        .split_once("height=\"")
        .and_then(|(_, rest)| rest.split_once('"')?.0.parse::<f64>().ok());
    height.is_some_and(|height| height <= MAX_HEIGHT)
}

/// Returns the first of ever shorter versions of a plot that fits on a page, or else the last.
///
/// # Errors
/// When a version cannot be drawn.
pub(crate) fn first_fitting(
    versions: impl Iterator<Item = Result<String, Error>>,
) -> Result<Option<String>, Error> {
    let mut last = None;
    for version in versions {
        if fits_page(last.insert(version?)) {
            break;
        }
    }
    Ok(last)
}

/// Gives the SVG its printed size, its fonts and its words for a screen reader.
fn finish_svg(svg: &str, size: (f64, f64), units: (u32, u32), title: &str, text: &str) -> String {
    let old = format!("width=\"{}\" height=\"{}\"", units.0, units.1);
    let new = format!(
        "role=\"img\" width=\"{}\" height=\"{}\" font-family=\"{FONT_FAMILIES}\"",
        size.0, size.1
    );
    let words =
        format!("<title>{}</title>\n<desc>{}</desc>\n", escape_xml(title), escape_xml(text));
    svg.replace(" font-family=\"sans-serif\"", "").replacen(&old, &new, 1).replacen(
        ">\n",
        &format!(">\n{words}"),
        1,
    )
}

fn escape_xml(text: &str) -> String {
    visible_lines(text).replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

fn register_fonts() {
    static FONTS_REGISTERED: Once = Once::new();
    FONTS_REGISTERED.call_once(|| {
        for (style, bytes) in [FontStyle::Normal, FontStyle::Bold].into_iter().zip(FONTS) {
            // A test checks that the embedded fonts load. A failure would only make text
            // measurements wrong, and lose no text.
            let _ = plotters::style::register_font("sans-serif", style, bytes);
        }
    });
}

impl<'b> Canvas<'b> {
    /// Lets plotters draw a chart in a part of the sheet, in units of the SVG.
    pub(crate) fn draw_chart(
        &mut self,
        frame: Frame,
        draw: impl FnOnce(
            &DrawingArea<SVGBackend<'b>, Shift>,
        ) -> Result<(), DrawingAreaErrorKind<std::io::Error>>,
    ) {
        let size = to_svg_units((frame.right - frame.left, frame.bottom - frame.top));
        let drawn = draw(&self.area.clone().shrink(to_svg_units((frame.left, frame.top)), size));
        self.record_error(drawn);
    }

    /// Draws a solid line through `points`.
    pub(crate) fn line(&mut self, points: &[(f64, f64)], width: f64, ink: Ink) {
        let points: Vec<(i32, i32)> = points.iter().map(|&point| to_svg_units(point)).collect();
        self.record_error(self.area.draw(&PathElement::new(points, line_style(width, ink))));
    }

    /// Draws a line through `points` in the colour and dash pattern of `look`.
    pub(crate) fn dashed(&mut self, points: &[(f64, f64)], width: f64, look: LineStyle) {
        if look.dash.is_empty() {
            return self.line(points, width, look.ink);
        }
        for stroke in strokes(points, look.dash) {
            self.line(&stroke, width, look.ink);
        }
    }

    /// Draws a filled polygon.
    pub(crate) fn fill(&mut self, outline: &[(f64, f64)], ink: Ink) {
        let points: Vec<(i32, i32)> = outline.iter().map(|&point| to_svg_units(point)).collect();
        self.record_error(self.area.draw(&Polygon::new(points, fill_style(ink))));
    }

    /// Draws a filled rectangle.
    pub(crate) fn fill_box(&mut self, corner: (f64, f64), opposite: (f64, f64), ink: Ink) {
        self.record_error(self.area.draw(&Rectangle::new(
            [to_svg_units(corner), to_svg_units(opposite)],
            fill_style(ink),
        )));
    }

    /// Draws the outline of a rectangle.
    pub(crate) fn outline(
        &mut self,
        corner: (f64, f64),
        opposite: (f64, f64),
        width: f64,
        ink: Ink,
    ) {
        self.line(
            &[corner, (opposite.0, corner.1), opposite, (corner.0, opposite.1), corner],
            width,
            ink,
        );
    }

    /// Draws a filled circle.
    pub(crate) fn dot(&mut self, centre: (f64, f64), radius: f64, ink: Ink) {
        self.record_error(self.area.draw(&Circle::new(
            to_svg_units(centre),
            (radius * SCALE) as i32,
            fill_style(ink),
        )));
    }

    /// Draws the outline of a circle.
    pub(crate) fn ring(&mut self, centre: (f64, f64), radius: f64, width: f64, ink: Ink) {
        let circle = Circle::new(to_svg_units(centre), radius * SCALE, line_style(width, ink));
        self.record_error(self.area.draw(&circle));
    }

    /// Writes one line of text with its top at `at`, aligned as `side` says.
    pub(crate) fn text(&mut self, text: &str, at: (f64, f64), side: Anchor, look: Font) {
        let h = match side {
            Anchor::Left => HPos::Left,
            Anchor::Middle => HPos::Center,
            Anchor::Right => HPos::Right,
        };
        let style = text_style(look).pos(Pos::new(h, VPos::Top));
        // A control character would make the whole SVG invalid XML.
        let text = shortened(&visible(text), MAX_TEXT_CHARS).into_owned();
        self.record_error(self.area.draw(&Text::new(text, to_svg_units(at), style)));
    }

    /// Writes lines of text at the left margin, starting at the height `top`.
    pub(crate) fn lines(&mut self, lines: &[String], top: f64, look: Font) {
        self.lines_at(lines, (MARGIN, top), Anchor::Left, look);
    }

    /// Writes lines of text one below the other, the first anchored at `at`.
    pub(crate) fn lines_at(
        &mut self,
        lines: &[String],
        at: (f64, f64),
        anchor: Anchor,
        look: Font,
    ) {
        for (idx, line) in lines.iter().enumerate() {
            self.text(line, (at.0, at.1 + idx as f64 * look.size * LEADING), anchor, look);
        }
    }

    fn record_error<E: Display>(&mut self, drawn: Result<(), E>) {
        if let Err(error) = drawn {
            self.draw_error.get_or_insert_with(|| error.to_string());
        }
    }
}

/// Returns the height of lines of text, in points.
pub(crate) fn height_of(lines: &[String], look: Font) -> f64 {
    lines.len() as f64 * look.size * LEADING
}

/// Returns the width of a line of text, in points.
pub(crate) fn width_of(text: &str, look: Font) -> f64 {
    register_fonts();
    let measured = text_style(look).font.box_size(text);
    measured.map_or(0.6 * look.size * text.chars().count() as f64, |(width, _)| {
        f64::from(width) * FONT_SIZE_FACTOR * FONT_HEIGHT_PER_EM / SCALE
    })
}

/// Breaks text between words into lines no wider than `width`; a word that is wider is broken too.
pub(crate) fn wrap_text(text: &str, width: f64, look: Font) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    let text = shortened(&visible_lines(text), MAX_TEXT_CHARS)
        .split_ascii_whitespace()
        .collect::<Vec<&str>>()
        .join(" ");
    for word in format::words(&text)
        .into_iter()
        .filter(|word| !word.is_empty())
        .flat_map(|word| break_word(word, width, look))
    {
        match lines.last_mut() {
            Some(line) if width_of(&format!("{line} {word}"), look) <= width => {
                line.push(' ');
                line.push_str(&word);
            }
            _ => lines.push(word),
        }
    }
    lines
}

/// Splits a word into parts no wider than `width`.
fn break_word(word: &str, width: f64, look: Font) -> Vec<String> {
    let mut parts = vec![String::new()];
    for letter in word.chars() {
        let part = parts.last_mut().expect("there is a first part");
        part.push(letter);
        if width_of(part, look) > width && part.chars().count() > 1 {
            part.pop();
            parts.push(letter.to_string());
        }
    }
    parts
}

/// Converts a font for plotters.
pub(crate) fn text_style(look: Font) -> TextStyle<'static> {
    let weight = if look.bold { FontStyle::Bold } else { FontStyle::Normal };
    let font = ("sans-serif", look.size * SCALE / FONT_SIZE_FACTOR, weight).into_font();
    TextStyle { color: to_rgba(look.ink).to_backend_color(), ..TextStyle::from(font) }
}

fn to_svg_units(point: (f64, f64)) -> (i32, i32) {
    ((point.0 * SCALE).round() as i32, (point.1 * SCALE).round() as i32)
}

fn to_rgba(ink: Ink) -> RGBAColor {
    RGBAColor(ink.0, ink.1, ink.2, ink.3)
}

/// Returns the style of a line for plotters.
pub(crate) fn line_style(width: f64, ink: Ink) -> ShapeStyle {
    ShapeStyle { color: to_rgba(ink), filled: false, stroke_width: (width * SCALE) as u32 }
}

/// Returns the style of a filled shape for plotters.
pub(crate) fn fill_style(ink: Ink) -> ShapeStyle {
    ShapeStyle { color: to_rgba(ink), filled: true, stroke_width: 0 }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::style::NAME;

    const LOOK: Font = Font { size: 10.0, ..NAME };

    #[test]
    fn the_fonts_are_read_and_bold_is_wider() {
        register_fonts();
        for (style, bytes) in [FontStyle::Normal, FontStyle::Bold].into_iter().zip(FONTS) {
            assert!(plotters::style::register_font("proof", style, bytes).is_ok());
        }
        assert!(width_of("quorum", Font { bold: true, ..LOOK }) > width_of("quorum", LOOK));
    }

    #[test]
    fn lines_stay_within_their_width_and_lose_no_word() {
        let text = "Do 72 hours of optimistic review protect six organisations?";
        let lines = wrap_text(text, 120.0, LOOK);
        assert!(lines.len() > 1 && lines.iter().all(|line| width_of(line, LOOK) <= 120.0));
        assert_eq!(lines.join(" "), text);
        let word = "a_word_that_is_too_long_for_any_line";
        let lines = wrap_text(word, 120.0, LOOK);
        assert!(lines.len() > 1 && lines.iter().all(|line| width_of(line, LOOK) <= 120.0));
        assert_eq!(lines.concat(), word);
    }

    #[test]
    fn no_text_breaks_a_picture() {
        let long = "é".repeat(100_000);
        for text in [
            "a\u{1}b\u{1b}[31m",
            "\u{9b}\u{202e}\u{fffe}",
            "<script>&amp;]]>",
            "山田 👩‍🌾 Zoe\u{308}",
            "",
            "two\nlines",
            &long,
        ] {
            let svg = render_svg((200.0, 100.0), text, text, |canvas| {
                wrap_text(text, 100.0, LOOK)
                    .iter()
                    .for_each(|line| canvas.text(line, (1.0, 1.0), Anchor::Left, LOOK));
                canvas.text(text, (1.0, 1.0), Anchor::Middle, LOOK);
            });
            let svg = svg.unwrap_or_else(|error| panic!("{text:?}: {error}"));
            assert!(crate::draw::png(&svg).is_ok(), "{text:?}");
        }
    }
}
