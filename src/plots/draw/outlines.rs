//! Replaces the text of an SVG plot by the outlines of its letters, so that the rasteriser needs no
//! text shaper.
//!
//! The embedded fonts have Latin and Greek letters only, without kerning or separate accents, so a
//! line is its glyphs side by side.

use super::canvas::FONTS;
use ab_glyph::{Font, FontRef, OutlineCurve, Point};
use std::collections::BTreeMap;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::compose;

/// The size of a text that states none.
const DEFAULT_FONT_SIZE: f32 = 12.0;

/// The XML entities to unescape. `&amp;` comes last, or the text `&lt;` would be unescaped twice.
const ENTITIES: [(&str, &str); 5] =
    [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&apos;", "'"), ("&amp;", "&")];

/// Returns the SVG with a `<path>` in the place of each `<text>`, which must be a single line, as
/// plotters writes it.
pub(crate) fn outline_text(svg: &str) -> String {
    let mut typefaces = FONTS.map(Typeface::new);
    let mut parts = svg.split("<text");
    let mut outlined = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (element, rest) = part.split_once("</text>").unwrap_or((part, ""));
        let (attributes, content) = element.split_once('>').unwrap_or_default();
        let text = ENTITIES
            .iter()
            .fold(content.to_owned(), |text, (entity, sign)| text.replace(entity, sign));
        outlined += &path_element(attributes, &text, &mut typefaces);
        outlined += rest;
    }
    outlined
}

/// Returns whether the fonts have every letter of an SVG.
pub(crate) fn has_all_letters(svg: &str) -> bool {
    let typeface = Typeface::new(FONTS[0]);
    let n_marks = |letters: &[char]| letters.iter().filter(|letter| **letter == '?').count();
    svg.lines()
        .filter(|line| !line.is_ascii())
        .all(|line| n_marks(&typeface.letters(line)) == line.matches('?').count())
}

fn path_element(attributes: &str, text: &str, typefaces: &mut [Typeface; 2]) -> String {
    let get =
        |name: &str| Some(attributes.split_once(&format!(" {name}=\""))?.1.split_once('"')?.0);
    let number = |name: &str, unit: &str| get(name)?.strip_suffix(unit)?.parse::<f32>().ok();
    let typeface = &mut typefaces[usize::from(get("font-weight") == Some("bold"))];
    let (data, width) = typeface.set_line(text);

    let size = number("font-size", "").unwrap_or(DEFAULT_FONT_SIZE);
    let scale = size / typeface.font.units_per_em().expect("the embedded fonts have a size");
    let share_before_anchor = match get("text-anchor") {
        Some("middle") => 0.5,
        Some("end") => 1.0,
        _ => 0.0,
    };

    // An `ex` counts as half an `em`.
    let ems_down = number("dy", "em").or(number("dy", "ex").map(|exes| exes / 2.0)).unwrap_or(0.0);
    let x = number("x", "").unwrap_or(0.0) - share_before_anchor * width * scale;
    let y = number("y", "").unwrap_or(0.0) + ems_down * size;

    let fill = get("fill").unwrap_or("black");
    let opacity = get("opacity").unwrap_or("1");
    let rotation = get("transform").unwrap_or_default();
    // The y axis of a font points up.
    let transform = format!("{rotation} matrix({scale} 0 0 -{scale} {x} {y})");
    format!(r#"<path fill="{fill}" fill-opacity="{opacity}" transform="{transform}" d="{data}"/>"#)
}

/// A font, with the path data of the letters that have been set so far.
struct Typeface {
    font: FontRef<'static>,
    outlines: BTreeMap<char, String>,
}

impl Typeface {
    fn new(bytes: &'static [u8]) -> Typeface {
        Typeface {
            font: FontRef::try_from_slice(bytes).expect("the embedded fonts are valid"),
            outlines: BTreeMap::new(),
        }
    }

    /// Returns the path data of a line and its width, in font units.
    fn set_line(&mut self, text: &str) -> (String, f32) {
        let mut data = String::new();
        let mut width = 0.0;
        for letter in self.letters(text) {
            let glyph = self.font.glyph_id(letter);
            let outline = || {
                self.font
                    .outline(glyph)
                    .map_or_else(String::new, |outline| relative_path(&outline.curves))
            };
            data += &format!("M{width} 0");
            data += self.outlines.entry(letter).or_insert_with(outline);
            width += self.font.h_advance_unscaled(glyph);
        }
        (data, width)
    }

    /// Spells a text in letters that the font has. An accent joins its letter if it can, and what
    /// the font lacks is a question mark.
    fn letters(&self, text: &str) -> Vec<char> {
        let is_in_font = |letter: &char| self.font.glyph_id(*letter).0 != 0;
        let text = text.split_ascii_whitespace().collect::<Vec<_>>().join(" ");
        let mut letters: Vec<char> = Vec::new();
        for letter in text.chars().filter(|letter| !is_invisible(*letter)) {
            if is_in_font(&letter) {
                letters.push(letter);
            } else if let Some(accented) =
                letters.last().and_then(|last| compose(*last, letter)).filter(is_in_font)
            {
                letters.pop();
                letters.push(accented);
            } else {
                let equivalent = letter.nfc().next().filter(is_in_font);
                letters.push(equivalent.unwrap_or(if letter.is_whitespace() { ' ' } else { '?' }));
            }
        }
        letters
    }
}

/// Returns whether a character is a soft hyphen, a joiner or a variation selector.
fn is_invisible(letter: char) -> bool {
    matches!(letter, '\u{ad}' | '\u{34f}' | '\u{200c}' | '\u{200d}' | '\u{fe00}'..='\u{fe0f}')
}

/// Returns path data that draws a glyph with its origin at the current point.
fn relative_path(curves: &[OutlineCurve]) -> String {
    let mut data = String::new();
    let mut pen = Point::default();
    for curve in curves {
        let (command, start, points) = match *curve {
            OutlineCurve::Line(start, end) => ('l', start, vec![end]),
            OutlineCurve::Quad(start, control, end) => ('q', start, vec![control, end]),
            OutlineCurve::Cubic(start, first, second, end) => {
                ('c', start, vec![first, second, end])
            }
        };
        if start != pen {
            data += &format!("m{} {}", start.x - pen.x, start.y - pen.y);
        }
        data.push(command);
        for point in points {
            data += &format!("{} {} ", point.x - start.x, point.y - start.y);
            pen = point;
        }
    }
    data
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_spelled_in_letters_that_the_font_has() {
        let typeface = Typeface::new(FONTS[0]);
        for (text, expected) in [
            ("\nZoe\u{308}  \u{3b1}\u{301}\n", "Zo\u{eb} \u{3ac}"),
            ("e\u{323} \u{1eb9}", "e? ?"),
            ("\u{2126} 1\u{202f}000", "\u{3a9} 1 000"),
            ("co\u{ad}op \u{1f469}\u{200d}\u{1f33e}", "coop ??"),
        ] {
            assert_eq!(String::from_iter(typeface.letters(text)), expected);
        }
    }

    #[test]
    fn an_anchor_moves_a_line_by_its_width_and_an_entity_is_one_letter() {
        let outlined = |anchor: &str| {
            outline_text(&format!(
                r#"<g><text text-anchor="{anchor}" font-size="2048">&amp;</text></g>"#
            ))
        };
        let width = Typeface::new(FONTS[0]).set_line("&").1;
        for (anchor, x) in [("start", 0.0), ("middle", -width / 2.0), ("end", -width)] {
            let svg = outlined(anchor);
            assert!(
                svg.contains(&format!("matrix(1 0 0 -1 {x} 0)")) && svg.ends_with("/></g>"),
                "{svg}"
            );
            assert_eq!(svg.matches('M').count(), 1);
        }
    }
}
