//! Places in the text of a table.

use crate::problem::Problem;
use std::ops::Range;
use std::sync::Arc;

/// A table's text, as messages show it.
#[derive(Debug)]
pub struct Source {
    /// The file, as the user named it.
    pub file: String,
    /// All of it.
    pub text: String,
}

/// Where something stands in a table.
#[derive(Clone, Debug)]
pub struct Place {
    /// The table.
    pub source: Arc<Source>,
    /// Bytes of its text.
    pub span: Range<usize>,
}

impl Place {
    /// A problem here.
    pub fn problem(&self, message: impl Into<String>) -> Problem {
        let Source { file, text } = &*self.source;
        Problem {
            text: text.clone(),
            span: Some(self.span.clone()),
            ..Problem::of_file(file, message)
        }
    }
}
