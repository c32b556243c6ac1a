//! Prepares text for the templates of pages.

use folkmoot_base::format::with_unbroken_numbers;
use folkmoot_base::text::visible_lines;

/// Makes control characters visible and the spaces within numbers non-breaking. The template
/// escapes the result.
pub(crate) fn typeset(text: &str) -> String {
    with_unbroken_numbers(&visible_lines(text))
}
