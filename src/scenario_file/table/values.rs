//! How the text of a cell is compared and quoted, and the texts that are no data.

use super::is_blank;
use unicode_normalization::UnicodeNormalization;

/// The fix for a cell that [`is_error_value`].
pub const ERROR_VALUE_HINT: &str =
    "the spreadsheet could not compute it: mend the formula, and save the file again";

/// Returns whether a cell is what a spreadsheet shows for a formula that fails, in any language:
/// `#REF!`, `#NAME?`, `#WERT!`, `#N/A` or `Err:502`.
pub fn is_error_value(cell: &str) -> bool {
    const WITHOUT_END_MARK: [&str; 6] = ["N/A", "NV", "N/D", "N/B", "N/V", "GETTING_DATA"];

    if let Some(number) = cell.strip_prefix("Err:") {
        return number.parse::<u16>().is_ok();
    }
    let Some(name) = cell.strip_prefix('#') else { return false };
    let is_in_capitals = name.contains(char::is_uppercase)
        && !name.contains(|letter: char| letter.is_lowercase() || letter.is_whitespace());
    is_in_capitals && name.ends_with(['!', '?']) || WITHOUT_END_MARK.contains(&name)
}

/// Returns a text in the form in which cells and names are compared: in lower case, with single
/// spaces, and without invisible characters.
pub fn folded(text: &str) -> String {
    let is_plain = |word: &str| !word.is_empty() && word.bytes().all(|it| it.is_ascii_graphic());
    if text.split(' ').all(is_plain) {
        return text.to_ascii_lowercase();
    }
    let visible: String =
        text.chars().filter(|letter| letter.is_whitespace() || !is_blank(*letter)).nfkc().collect();
    visible.to_lowercase().split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Quotes some texts for a message, and counts those beyond the first twenty.
pub(crate) fn quoted_list<'t>(texts: impl IntoIterator<Item = &'t str>) -> String {
    const MAX_LISTED: usize = 20;

    let mut texts = texts.into_iter();
    let mut listed: Vec<String> =
        texts.by_ref().take(MAX_LISTED).map(|text| format!("`{text}`")).collect();
    match texts.count() {
        0 if listed.is_empty() => return "none".to_owned(),
        0 => {}
        n_others => listed.push(format!("{n_others} more")),
    }
    folkmoot_base::format::list(&listed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_value_is_known_by_its_form() {
        for cell in ["#N/A", "#NULL!", "#DIV/0!", "#NAME?", "#BUSY!", "#¡REF!", "#NV", "Err:502"] {
            assert!(is_error_value(cell), "{cell}");
        }
        for cell in ["#", "#1", "#MeToo!", "#ASH", "#1 FAN!", "N/A", "Err: none", "#!"] {
            assert!(!is_error_value(cell), "{cell}");
        }
    }
}
