//! Escapes users' text for Markdown, so that a renderer shows it as it was written.

use folkmoot_base::text::visible;

/// Characters that start inline markup in CommonMark, GitHub's dialect or Pandoc's.
const MARKUP_CHARACTERS: &str = "\\`*_[]<>&#~$^{}@";

/// Returns the text on one line, with a backslash before everything that would become markup or a
/// link.
pub fn literal(text: &str) -> String {
    let text = visible(text.trim());
    let mut escaped = String::with_capacity(text.len());
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    for (at, letter) in text.char_indices() {
        let before = &text.as_bytes()[..at];
        let after = &text[at + letter.len_utf8()..];
        let starts_link = match letter {
            ':' => after.starts_with("//"),
            '.' => before.last_chunk::<3>().is_some_and(|end| end.eq_ignore_ascii_case(b"www")),
            _ => false,
        };
        let starts_list = match letter {
            '-' | '+' => at == 0,
            '.' | ')' => at == digits && digits > 0 && after.starts_with(' '),
            _ => false,
        };
        if MARKUP_CHARACTERS.contains(letter) || starts_link || starts_list {
            escaped.push('\\');
        }
        escaped.push(letter);
    }
    escaped
}

/// Returns the text as a code span. A code span has no escapes, so text that could end the span or
/// its table cell, or that holds a tag or a link, is returned as a [`literal`] instead.
pub(crate) fn code_span(text: &str) -> String {
    if text.contains(['`', '|', '<']) || text.contains("](") {
        literal(text)
    } else {
        format!("`{}`", visible(text))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markup_is_escaped_and_prose_is_not() {
        for (text, escaped) in [
            ("<b>T</b> [l](x.html)", r"\<b\>T\</b\> \[l\](x.html)"),
            ("https://a.example, WWW.a.example", r"https\://a.example, WWW\.a.example"),
            ("T {onclick=x}", r"T \{onclick=x\}"),
            ("    - item", r"\- item"),
            ("12. item", r"12\. item"),
            ("a\n# b", r"a\\u000a\# b"),
            ("2.5 % of co-owners: Zoë (1). Yes!", "2.5 % of co-owners: Zoë (1). Yes!"),
        ] {
            assert_eq!(literal(text), escaped);
        }
    }

    #[test]
    fn text_cannot_leave_its_code_span() {
        for (text, escaped) in
            [("[0.1, 0.2]", "`[0.1, 0.2]`"), ("a`*b*", r"a\`\*b\*"), (r"\|*b*", r"\\|\*b\*")]
        {
            assert_eq!(code_span(text), escaped);
        }
    }
}
