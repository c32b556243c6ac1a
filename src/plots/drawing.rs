//! Renders plot data as SVG or PNG, or reports that this build has no support for plots.

use super::data::Picture;
use super::survey::Survey;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::Kind;

/// A rendered plot, held as SVG.
#[derive(Clone, Debug)]
pub struct Drawing(pub(super) String);

impl Picture<'_> {
    /// Draws the plot.
    ///
    /// # Errors
    /// Fails if drawing fails or this build has no support for plots.
    pub fn draw(&self) -> Result<Drawing, Error> {
        #[cfg(feature = "draw")]
        let drawn = super::draw::draw(self).map(Drawing);
        #[cfg(not(feature = "draw"))]
        let drawn = Err(plots_unsupported_error());
        drawn
    }
}

impl Survey {
    /// Draws one kind of plot; `None` if that kind does not fit the design.
    ///
    /// # Errors
    /// Fails if drawing fails or this build has no support for plots.
    pub fn draw(&self, kind: Kind) -> Result<Option<Drawing>, Error> {
        #[cfg(feature = "draw")]
        let drawn = super::draw::survey::draw(self, kind).map(|svg| svg.map(Drawing));
        #[cfg(not(feature = "draw"))]
        let drawn = {
            let _ = kind;
            Err(plots_unsupported_error())
        };
        drawn
    }
}

impl Drawing {
    /// Returns the title of the plot as plain text.
    pub fn title(&self) -> String {
        let inside = self.0.split_once("<title>").and_then(|(_, rest)| rest.split_once("</title>"));
        let text = inside.map_or("", |(title, _)| title);
        text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")
    }

    /// Returns the content of the SVG file.
    pub fn svg(&self) -> Vec<u8> {
        self.0.clone().into_bytes()
    }

    /// Rasterises the plot and returns the content of the PNG file.
    ///
    /// # Errors
    /// As [`Picture::draw`].
    pub fn png(&self) -> Result<Vec<u8>, Error> {
        #[cfg(feature = "draw")]
        let dots = super::draw::png(&self.0);
        #[cfg(not(feature = "draw"))]
        let dots = Err(plots_unsupported_error());
        dots
    }
}

/// Returns whether the PNG of an SVG has question marks in place of some letters.
pub fn lacks_letters(svg: &[u8]) -> bool {
    #[cfg(feature = "draw")]
    let lacks = !super::draw::has_all_letters(&String::from_utf8_lossy(svg));
    #[cfg(not(feature = "draw"))]
    let lacks = !svg.is_ascii();
    lacks
}

#[cfg(not(feature = "draw"))]
fn plots_unsupported_error() -> Error {
    let hint = "build it without `--no-default-features`, or leave out `--out`";
    folkmoot_runs::error::refusal(
        "this build of folkmoot".as_ref(),
        "no support for plots",
        "the feature `plots`",
        hint,
    )
}
