//! The currency that the format of a number shows. It is handed on with the number's text, so a
//! workbook passes the same checks as the CSV file that is saved from it.

use crate::table::currency::Currency;
use calamine::Style;

/// Returns the currency that a style shows beside a number, as its sign or its code.
pub(super) fn currency_of(style: &Style) -> Option<String> {
    let format = style.number_format.as_ref()?;
    // These built-in formats show the currency of whoever opens the file.
    if matches!(format.format_id, Some(5..=8 | 41..=44)) {
        return None;
    }
    currency_in_code(&format.format_code)
}

/// Finds the currency in a code such as `[$€-2] #,##0.00`, `#,##0 "kr"` or `\£0`.
fn currency_in_code(code: &str) -> Option<String> {
    let positive = code.split(';').next()?;
    let text = match positive.split_once("[$") {
        Some((_, rest)) if !rest.starts_with('-') => rest.split(['-', ']']).next()?.to_owned(),
        _ => literal_text(positive),
    };
    let text = text.trim();
    Currency::parse(text).map(|_| text.to_owned())
}

/// Returns the letters and signs that a code prints as they are.
fn literal_text(code: &str) -> String {
    let mut text = String::new();
    let mut letters = code.chars();
    while let Some(letter) = letters.next() {
        match letter {
            '[' => _ = letters.find(|it| *it == ']'),
            // The next character only pads the cell.
            '_' | '*' => _ = letters.next(),
            _ if letter.is_ascii_digit() || "#?,.()-\\\"".contains(letter) => {}
            _ => text.push(letter),
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_format_shows_a_currency_in_brackets_in_quotes_or_bare() {
        for (code, currency) in [
            ("[$€-2]\\ #,##0.00", Some("€")),
            ("#,##0.00\\ [$USD];[Red]\\-#,##0.00\\ [$USD]", Some("USD")),
            ("#,##0\\ \"kr.\"", Some("kr")),
            ("_-\"£\"* #,##0.00_-;\\-\"£\"* #,##0.00_-", Some("£")),
            ("[$-409]$#,##0", Some("$")),
            ("#,##0.00\\ _€", None),
            ("[$-409]d\\-mmm", None),
            ("0.0%", None),
            ("General", None),
        ] {
            assert_eq!(currency_in_code(code).as_deref(), currency, "{code}");
        }
    }
}
