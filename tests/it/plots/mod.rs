//! The crate `folkmoot-plots`: plots, and the pages that show them.

mod plot;
mod plot_pages;
