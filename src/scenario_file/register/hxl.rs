//! Skips the tags of the Humanitarian Exchange Language (HXL), which humanitarian data have in a
//! row below the header. A tag is a hashtag with optional attributes, such as `#value+funding`.

use super::Register;
use super::headers::is_in_word_list;
use crate::problem::Severity;

/// Hashtags that are usual in tables of organisations and money.
const USUAL_HASHTAGS: &str = "org value contact country currency date group indicator sector \
                              activity beneficiary description region status meta";

/// Splits a tag into its hashtag and its attributes. Returns `None` if the cell is no tag.
fn tag_words(cell: &str) -> Option<Vec<&str>> {
    let is_word = |word: &&str| {
        word.starts_with(|c: char| c.is_ascii_alphabetic())
            && word.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
    };
    let words: Vec<&str> = cell.strip_prefix('#')?.split('+').map(str::trim_end).collect();
    words.iter().all(is_word).then_some(words)
}

/// Returns whether a cell looks like a tag. Spreadsheets write their errors in capitals, and some
/// of those have the form of a tag, such as the German `#NV`.
pub(super) fn is_tag(cell: &str) -> bool {
    tag_words(cell).is_some() && cell.contains(char::is_lowercase)
}

/// Returns whether most filled cells of a row are tags; a column that was added later may have
/// none. A member may be called `#MeToo`, so one tag must have an attribute or a usual hashtag.
pub(super) fn is_tag_row<'c>(cells: impl Iterator<Item = &'c str>) -> bool {
    let mut n_filled = 0;
    let mut n_tags = 0;
    let mut is_certain = false;

    for cell in cells.filter(|cell| !cell.is_empty()) {
        n_filled += 1;
        let Some(words) = tag_words(cell) else { continue };
        n_tags += 1;
        is_certain |= words.len() > 1 || is_in_word_list(USUAL_HASHTAGS, &words[0].to_lowercase());
    }
    is_certain && 2 * n_tags > n_filled
}

impl Register {
    /// Removes the row below the header, with a note, if it holds tags.
    pub(super) fn skip_tag_row(&mut self) {
        if self.rows.first().is_some_and(|row| is_tag_row(self.grid.texts(row))) {
            let message = "skipping a row of HXL tags".to_owned();
            let hint = "columns are chosen by the headings above the tags";
            self.add_problem(None, Severity::Note, self.place_of_row(0), message, hint);
            self.remove_rows(&[0]);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Register {
        Register::parse(text.to_owned(), "m.csv", &["name", "pledge", "tokens"])
            .expect("the table has a header")
    }

    #[test]
    fn tags_are_skipped_with_a_note_and_later_rows_keep_their_lines() {
        for tags in [
            "#org,#value",
            "#org +name +funder,#value+usd",
            ",#Value",
            "#x_donor+name",
            "#group,#indicator",
        ] {
            let register = read(&format!("name,pledge\n{tags}\nAda,70\n"));
            assert_eq!((register.n_rows(), register.text(0, 0)), (1, "Ada"), "{tags}");
            assert_eq!(register.line_number(0), 3, "{tags}");

            let problems = register.problems();
            assert_eq!(problems.len(), 1, "{tags}");
            assert_eq!(problems[0].message, "skipping a row of HXL tags");
        }
    }

    #[test]
    fn a_tag_above_names_alone_is_no_member() {
        assert_eq!(read("name\n#group\nAda\nBo\n").n_rows(), 2);
    }

    #[test]
    fn an_added_column_needs_no_tag() {
        assert_eq!(read("name,pledge,checked\n#org,#value,yes\nAda,70,yes\n").n_rows(), 1);
    }

    #[test]
    fn names_and_failed_formulas_are_no_tags() {
        for row in ["#1 Fan Club,", "#MeToo,", "#org,5", "#N/A,#N/A", "#org,#VALUE!", "#,#org+"] {
            assert_eq!(read(&format!("name,pledge\n{row}\nAda,70\n")).n_rows(), 2, "{row}");
        }
    }

    #[test]
    fn tags_do_not_take_the_place_of_unusual_headings() {
        let register = read("Flows\nsrcOrganization,amountUSD\n#org+name,#value+funding\nAda,70\n");
        assert_eq!((register.heading(1), register.n_rows()), ("amountUSD", 1));
    }
}
