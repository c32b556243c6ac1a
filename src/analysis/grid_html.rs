//! Lays out grids as HTML, through `templates/form.html`.

use crate::grid::Grid;
use crate::typeset::typeset;
use askama::Template;

#[derive(Template)]
#[template(path = "form.html")]
struct FormTemplate {
    grids: Vec<Grid>,
}

/// Renders some grids. All text is escaped, and control characters are made visible.
pub(crate) fn grids_html(grids: Vec<Grid>) -> String {
    FormTemplate { grids }.to_string()
}

/// Returns the class that gives a cell or a heading the colour of its rule set.
fn colour(set: &Option<usize>) -> String {
    set.map_or("shared".to_owned(), |set| format!("set{set}"))
}
