//! Places in the text of a table.

use crate::problem::Problem;
use std::ops::Range;
use std::sync::Arc;

/// A table's text, as messages show it.
#[derive(Debug)]
pub struct Source {
    /// The file, as the user named it.
    pub file: String,
    /// The whole text of the table.
    pub text: String,
}

/// A location in the text of a table, for messages.
#[derive(Clone, Debug)]
pub struct Place {
    /// The table's file name and text.
    pub source: Arc<Source>,
    /// The byte range in the table's text.
    pub span: Range<usize>,
}

impl Place {
    /// Returns a problem that points at this place.
    pub fn problem(&self, message: impl Into<String>) -> Problem {
        let Source { file, text } = &*self.source;
        Problem {
            text: text.clone(),
            span: Some(self.span.clone()),
            ..Problem::of_file(file, message)
        }
    }
}
