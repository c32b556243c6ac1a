//! The file formats in which a plot is written.

/// Which files a plot is written as. No table depends on it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Plots {
    /// No plots.
    None,
    /// SVG only, which saves the time of rasterising.
    Svg,
    /// SVG and PNG.
    #[default]
    All,
}
