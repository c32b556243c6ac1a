//! Rasterises an SVG plot to PNG, for slides and documents.
//!
//! The image is rendered and written in bands, because a whole bitmap takes more memory than a run.

use super::outlines::outline_text;
use folkmoot_runs::error::Error;
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{Options, Resolvers, Tree};
use std::io::Write;

/// The resolution of the PNG, which gives 270 pixels an inch on paper.
const PIXELS_PER_POINT: f32 = 3.0;

/// The number of pixel rows that are rendered at a time.
const STRIP_HEIGHT: u32 = 256;

/// Rasterises the SVG of a plot to PNG, without using system fonts. A letter that the embedded
/// fonts lack becomes a question mark in the PNG; the SVG keeps it.
///
/// # Errors
/// When the SVG cannot be read or the picture is too large.
pub(crate) fn from_svg(svg: &str) -> Result<Vec<u8>, Error> {
    let tree = Tree::from_str(&outline_text(svg), &Options::default(), &Resolvers::default())
        .map_err(|error| Error::Picture(error.to_string()))?;
    encode_png(&tree).map_err(|error| Error::Picture(error.to_string()))
}

/// Renders and encodes the image with fast compression. Most of a plot is one colour, and stronger
/// compression would delay every run.
fn encode_png(tree: &Tree) -> Result<Vec<u8>, png::EncodingError> {
    let size = tree.size();
    let width = (size.width() * PIXELS_PER_POINT).ceil() as u32;
    let height = (size.height() * PIXELS_PER_POINT).ceil() as u32;

    let mut bytes = Vec::new();
    let mut encoder = png::Encoder::new(&mut bytes, width, height);
    encoder.set_color(png::ColorType::Rgb);
    encoder.set_depth(png::BitDepth::Eight);
    encoder.set_compression(png::Compression::Fast);
    // Trying every filter on every row makes the file a third smaller, but takes a third of the
    // time.
    encoder.set_filter(png::Filter::Up);

    let mut writer = encoder.write_header()?;
    let mut rows = writer.stream_writer()?;
    for top in (0..height).step_by(STRIP_HEIGHT as usize) {
        let mut band = Pixmap::new(width, STRIP_HEIGHT.min(height - top))
            .expect("the header was written, so there are dots");
        band.fill(resvg::tiny_skia::Color::WHITE);
        let transform = Transform::from_scale(PIXELS_PER_POINT, PIXELS_PER_POINT)
            .post_translate(0.0, -(top as f32));
        resvg::render(tree, transform, &mut band.as_mut());
        rows.write_all(strip_alpha(band.data_mut()))?;
    }

    rows.finish()?;
    writer.finish()?;
    Ok(bytes)
}

/// Packs opaque RGBA pixels into RGB, in place. A plain loop, because iterators take seconds per
/// plot in the unoptimised dev profile.
fn strip_alpha(pixels: &mut [u8]) -> &[u8] {
    let mut from = 0;
    let mut to = 0;
    while from < pixels.len() {
        (pixels[to], pixels[to + 1], pixels[to + 2]) =
            (pixels[from], pixels[from + 1], pixels[from + 2]);
        (from, to) = (from + 4, to + 3);
    }
    &pixels[..to]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn letters_that_the_fonts_lack_are_question_marks() {
        let drawn = |text: &str| {
            let svg = format!(
                r#"<svg xmlns="http://www.w3.org/2000/svg" width="200" height="20"><text y="15">{text}</text></svg>"#
            );
            from_svg(&svg).unwrap_or_else(|error| panic!("{error}"))
        };
        assert_eq!(
            drawn("\u{7406}\u{4e8b} \u{5d0}\u{5d1}\u{0939}\u{0928} \u{e9}"),
            drawn("?? ???? \u{e9}")
        );
        assert_ne!(drawn("\u{e9}"), drawn("?"));
    }
}
