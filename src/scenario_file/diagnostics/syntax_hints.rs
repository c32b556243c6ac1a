//! Hints for common TOML syntax errors.
//!
//! The parser reports where it failed, but seldom why. This checks the line for curly quotes, a
//! colon for an equals sign, or unquoted text.

use crate::ambiguous_numbers::{is_counted, unambiguous_form, without_unit};
use std::ops::Range;

const AMOUNT_HINT: &str = "write the amount itself; if this key takes a share, put it in quotes";

/// A diagnosed syntax error: where it is, what was expected and found, and what to write instead.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SyntaxHint {
    /// The bytes of the text that are wrong.
    pub span: Range<usize>,
    /// What was expected and found, in lower case and without a full stop.
    pub message: String,
    /// A suggested fix.
    pub hint: String,
}

/// The hint for an author who seems not to know the file format.
const STARTER_SCENARIO_HINT: &str = "`folkmoot new partnership` writes a scenario to start from";

const BAD_ESCAPE_MESSAGE: &str = "expected an escape code such as `\\n` after `\\`, found none";
const PATH_HINT: &str =
    "write a path with `/`, or between single quotes: `'C:\\folder\\members.csv'`";

/// Diagnoses the syntax error that the TOML parser reported at `at`. Falls back on the parser's
/// message, `theirs`.
pub(crate) fn syntax_hint(text: &str, at: &Range<usize>, theirs: &str) -> SyntaxHint {
    let at = text.floor_char_boundary(at.start)..text.floor_char_boundary(at.end);
    let syntax_hint = |span: Range<usize>, message: &str, hint: &str| SyntaxHint {
        span,
        message: message.into(),
        hint: hint.into(),
    };

    if text.trim_start_matches('\u{feff}').trim_start().starts_with('{') {
        return syntax_hint(
            0..0,
            "expected TOML, found what looks like JSON",
            STARTER_SCENARIO_HINT,
        );
    }

    if let Some((at, _)) =
        text.match_indices('\r').find(|(at, _)| !text[at + 1..].starts_with('\n'))
    {
        let hint = "save the file with Unix (LF) or Windows (CRLF) line endings";
        let message = "expected a line feed at the end of a line, found only a carriage return (classic Mac line ending)";
        return syntax_hint(at..at + 1, message, hint);
    }

    if let Some(control) = text[at.start..]
        .chars()
        .next()
        .filter(|letter| letter.is_control() && !letter.is_whitespace())
    {
        let code = u32::from(control);
        let message =
            format!("expected a printable character, found the control character {code:#04x}");
        let hint = format!("remove it, or write it as `\\u{code:04x}`");
        return SyntaxHint { span: at.start..at.start + control.len_utf8(), message, hint };
    }

    if let Some((place, open)) = unclosed_bracket(text, at.start) {
        let close = if open == '[' { ']' } else { '}' };
        let message = format!("expected `{close}` for this `{open}`, found none");
        return syntax_hint(place..place + 1, &message, &format!("write `{close}` where it ends"));
    }

    let first = text[..at.start].rfind('\n').map_or(0, |newline| newline + 1);
    let line = MaskedLine::new(text[first..].lines().next().unwrap_or_default());
    if theirs.starts_with("duplicate key") {
        let found = format!("`{}` appears twice", text[at.clone()].trim_matches('"'));
        return syntax_hint(at, &found, "remove or rename one of the two");
    }
    if let Some((span, message, hint)) = line.syntax_hint(at.start - first) {
        return SyntaxHint { span: first + span.start..first + span.end, message, hint };
    }

    let known = [
        ("missing comma", "expected `,` between two values, found none", "write `a, b`"),
        ("extra comma", "expected a value, found a second `,`", "remove the comma"),
        ("too few unicode", BAD_ESCAPE_MESSAGE, PATH_HINT),
        ("missing escaped value", BAD_ESCAPE_MESSAGE, PATH_HINT),
        (
            "cannot extend",
            "expected a table, found a value of this name",
            "a key has a value or keys of its own, not both",
        ),
    ];
    match known.iter().find(|(start, ..)| theirs.starts_with(start)) {
        Some((_, message, hint)) => syntax_hint(at, message, hint),
        None => {
            syntax_hint(at, theirs, "write `key = value`, one on each line; put text in quotes")
        }
    }
}

/// Finds a bracket that is still open where a new key or table begins, or the file ends. Returns
/// its offset and character.
fn unclosed_bracket(text: &str, until: usize) -> Option<(usize, char)> {
    let mut open: Vec<(usize, char)> = Vec::new();
    let mut first = 0;
    for line in text.split_inclusive('\n').chain([""]) {
        let code = MaskedLine::new(line.trim_end_matches(['\n', '\r'])).masked;
        let words = code.trim();
        let is_header = words.starts_with('[')
            && !words.contains([',', '=', STRING_MASK])
            && words.contains(char::is_alphabetic);
        let is_key = words.split_once('=').is_some_and(|(key, _)| {
            key.trim().chars().all(|letter| letter.is_alphanumeric() || "_-.".contains(letter))
        });
        let ends = first >= text.len();

        if let Some((place, bracket)) =
            open.last().filter(|(_, bracket)| ends || is_header || is_key && *bracket == '[')
        {
            return Some((*place, *bracket));
        }
        if first > until || ends {
            return None;
        }

        // Where a text does not end, what looks like a bracket may be part of it.
        if !is_header && !code.contains(['"', '\'']) {
            for (at, letter) in code.char_indices() {
                match letter {
                    '[' | '{' => open.push((first + at, letter)),
                    ']' | '}' => drop(open.pop()),
                    _ => {}
                }
            }
        }
        first += line.len();
    }
    None
}

/// The character that replaces each byte of a quoted string in a masked line.
const STRING_MASK: char = '\u{1}';

/// A line, and a copy without its comment in which each complete string is masked byte for byte.
struct MaskedLine<'t> {
    original: &'t str,
    masked: String,
}

type LineDiagnosis = Option<(Range<usize>, String, String)>;

impl<'t> MaskedLine<'t> {
    fn new(original: &'t str) -> MaskedLine<'t> {
        let mut masked = String::with_capacity(original.len());
        let mut rest = original;
        while let Some(letter) = rest.chars().next().filter(|letter| *letter != '#') {
            let literal =
                if matches!(letter, '"' | '\'') { string_literal_end(rest, letter) } else { None };
            match literal {
                Some(length) => masked.extend(std::iter::repeat_n(STRING_MASK, length)),
                None => masked.push(letter),
            }
            rest = &rest[literal.unwrap_or(letter.len_utf8())..];
        }
        MaskedLine { original, masked }
    }

    fn syntax_hint(&self, at: usize) -> LineDiagnosis {
        self.diagnose_punctuation()
            .or_else(|| self.diagnose_header())
            .or_else(|| self.diagnose_assignment(at))
    }

    /// Diagnoses punctuation from a word processor or another language, such as a curly quote, `//`
    /// or `:`.
    fn diagnose_punctuation(&self) -> LineDiagnosis {
        let code = &self.masked;
        let one = |at: usize, length: usize, message: String, hint: &str| {
            Some((at..at + length, message, hint.to_owned()))
        };
        let is_digit = |letter: Option<&u8>| letter.is_some_and(u8::is_ascii_digit);
        // Some put such a mark between thousands.
        let in_number = |at: usize| at > 0 && is_digit(code.as_bytes().get(at - 1));
        let is_quote =
            |(at, letter): &(usize, char)| "“”„‟‘’‚‛«»`´".contains(*letter) && !in_number(*at);

        if code.starts_with("```") {
            return one(
                0,
                3,
                "expected TOML, found a Markdown code fence".into(),
                "remove this line and the closing one",
            );
        }

        if let Some((at, quote)) = code.char_indices().find(is_quote) {
            let hint = "type `\"` there; word processors replace straight quotes with curly ones";
            return one(
                at,
                quote.len_utf8(),
                format!("expected a straight quote, found `{quote}`"),
                hint,
            );
        }

        // A blank between digits separates thousands.
        let mut letters = code.char_indices().filter(|(at, c)| {
            !(in_number(*at) && is_digit(code.as_bytes().get(at + c.len_utf8())))
        });
        if let Some((at, letter, (name, plain))) =
            letters.find_map(|(at, letter)| Some((at, letter, lookalike_char(letter)?)))
        {
            let message = format!(
                "expected plain characters outside quotes, found {name} (U+{:04X})",
                u32::from(letter)
            );
            return one(
                at,
                letter.len_utf8(),
                message,
                &format!("{plain}; word processors and web pages insert this character"),
            );
        }

        if let Some(at) = code.find("//") {
            return one(at, 2, "expected `#` before a comment, found `//`".into(), "write `# why`");
        }
        if let Some(at) = code.find("==") {
            return one(at, 2, "expected one `=`, found two".into(), "write `key = value`");
        }
        if let Some(at) = code.trim_end().strip_suffix(';').map(str::len) {
            return one(
                at,
                1,
                "expected the end of the line, found `;`".into(),
                "remove it: TOML lines need no terminator",
            );
        }

        let colon = |(at, _): &(usize, &str)| !is_digit(code.as_bytes().get(at + 1));
        let (at, _) = code.match_indices(':').find(colon)?;
        let key = self.original[..at].rsplit(['{', ',', '[']).next().unwrap_or_default().trim();
        one(
            at,
            1,
            "expected `=` between a key and its value, found `:`".into(),
            &format!("write `{key} = ...`"),
        )
    }

    /// Diagnoses a table header that is not closed or has an invalid name.
    fn diagnose_header(&self) -> LineDiagnosis {
        let code = self.masked.trim();
        let start = self.masked.len() - self.masked.trim_start().len();
        if !code.starts_with('[') || code.contains(['=', ',']) {
            return None;
        }

        let (open, close) = if code.starts_with("[[") { ("[[", "]]") } else { ("[", "]") };
        let Some(names) = code[open.len()..].strip_suffix(close) else {
            let end = start + code.len();
            let hint = format!("write `{open}{}{close}`", code.trim_matches(['[', ']', ' ']));
            return Some((
                end..end,
                format!("expected `{close}` after the name of a table, found none"),
                hint,
            ));
        };

        let is_letter = |letter: char| {
            letter.is_ascii_alphanumeric() || ['_', '-', STRING_MASK].contains(&letter)
        };
        let mut from = start + open.len();
        for name in names.split('.') {
            let word = name.trim();
            if word.is_empty() || !word.chars().all(is_letter) {
                let hint = "use the letters a to z, digits, `_` and `-`, as in `our_partners`";
                return Some((
                    from..from + name.len(),
                    format!("expected a name, found `{word}`"),
                    hint.into(),
                ));
            }
            from += name.len() + 1;
        }
        None
    }

    /// Diagnoses a line that should be `key = value`: a missing `=`, or a malformed value around
    /// the offset `at`.
    fn diagnose_assignment(&self, at: usize) -> LineDiagnosis {
        let code = &self.masked;
        let Some(equals) = code.find('=') else {
            let words = code.trim();
            if !words.starts_with(char::is_alphanumeric)
                || words.ends_with(',')
                || words.contains([']', '}'])
            {
                return None;
            }

            let start = code.len() - code.trim_start().len();
            let written = &self.original[start..start + words.len()];
            let hint = match words
                .split_once(' ')
                .map(|(key, value)| (key, value.trim(), written[key.len()..].trim()))
            {
                Some((key, value, number))
                    if value.starts_with(STRING_MASK) || number.parse::<f64>().is_ok() =>
                {
                    format!("write `{key} = {number}`")
                }
                Some((key, value, text)) if !value.contains(' ') => {
                    format!("write `{key} = \"{text}\"`")
                }
                _ => format!("{STARTER_SCENARIO_HINT}: one `key = value` on each line"),
            };
            return Some((
                start..start + words.len(),
                format!("expected `key = value`, found `{}`", self.original.trim()),
                hint,
            ));
        };

        let (from, to) = self.value_bounds(equals, at);
        let value = code[from..to].trim();
        let start = from + code[from..].len() - code[from..].trim_start().len();
        let span = start.min(to)..start.min(to) + value.len();
        let written = &self.original[span.clone()];

        let is_listed = code[..span.start].trim_end().ends_with(['[', ',']);
        if is_listed
            && value.contains(' ')
            && value.split_whitespace().all(|part| part.parse::<f64>().is_ok())
        {
            // Two numbers without a comma between them.
            return None;
        }

        let key = code[..from]
            .trim_end_matches([' ', '\t', '='])
            .rsplit(['{', ',', '.', ' ', '\t'])
            .next()
            .unwrap_or_default();
        let number = without_unit(written)
            .or_else(|| written.ends_with('%').then(|| AMOUNT_HINT.to_owned()))
            .filter(|_| is_counted(key) && unambiguous_form(written).is_none());
        let (message, hint) = match number {
            Some(hint) => (format!("expected a number, found `{written}`"), hint),
            None => diagnose_value(value, written)?,
        };
        Some((span, message, hint))
    }

    /// Returns the start and the end of the value at offset `at`: everything after the equals sign,
    /// or one element of a list or table.
    fn value_bounds(&self, equals: usize, at: usize) -> (usize, usize) {
        let code = &self.masked;
        if !code[equals + 1..].trim_start().starts_with(['[', '{']) {
            return (equals + 1, code.len());
        }
        let at = code.ceil_char_boundary(at.max(equals + 1));
        let is_comma = |place: usize| {
            let digit = |place: usize| code.as_bytes().get(place).is_some_and(u8::is_ascii_digit);
            code.as_bytes()[place] == b',' && !(place > 0 && digit(place - 1) && digit(place + 1))
        };
        let ends =
            |place: &usize| "=[]{}".contains(code.as_bytes()[*place] as char) || is_comma(*place);
        let from =
            (equals..at).rev().find(|place| ends(place)).map_or(equals + 1, |place| place + 1);
        (from, (from..code.len()).find(ends).unwrap_or(code.len()))
    }
}

/// Returns the name of a character that looks like a plain one or like none, and what to do about
/// it.
fn lookalike_char(letter: char) -> Option<(&'static str, &'static str)> {
    Some(match letter {
        '\u{A0}' | '\u{202F}' | '\u{2007}' => {
            ("a no-break space", "replace it with an ordinary space")
        }
        '\u{2000}'..='\u{200A}' | '\u{3000}' => {
            ("a typographic space", "replace it with an ordinary space")
        }
        '\u{200B}'..='\u{200F}' | '\u{2060}' | '\u{AD}' | '\u{FEFF}' => {
            ("an invisible character", "delete it")
        }
        '\u{2010}'..='\u{2015}' => ("a typographic dash", "replace it with `-`"),
        '\u{2212}' => ("a typographic minus sign", "replace it with `-`"),
        _ => return None,
    })
}

/// Returns a message and a hint for a malformed value; `None` if it looks valid. `code` is
/// `written` with its strings masked.
fn diagnose_value(code: &str, written: &str) -> Option<(String, String)> {
    let number = code.replace(['_', ' '], "");
    let message = |expected: &str| format!("expected {expected}, found `{written}`");
    let is_plain = code.replace('_', "").parse::<f64>().is_ok();

    if let Some(hint) = unambiguous_form(written).filter(|_| !is_plain) {
        return Some((
            message(if code.contains(',') {
                "a number without a comma"
            } else {
                "a number in plain digits"
            }),
            hint,
        ));
    }

    if number.starts_with('.')
        && number.len() > 1
        && number[1..].bytes().all(|byte| byte.is_ascii_digit())
    {
        return Some((message("a digit before the point"), format!("write `0{number}`")));
    }

    match code {
        "" => Some((
            "expected a value, found none".into(),
            "write a value after the `=`, or remove the line".into(),
        )),
        "True" | "TRUE" | "False" | "FALSE" => {
            Some((message("`true` or `false`"), format!("write `{}`", code.to_lowercase())))
        }
        "yes" | "Yes" | "no" | "No" => {
            let flag = code.eq_ignore_ascii_case("yes");
            let hint = format!("write `{flag}`, or `\"{code}\"` if this key takes a text");
            Some((message("`true`, `false` or a text in quotes"), hint))
        }
        "null" | "NULL" | "None" | "none" | "nil" | "NA" | "N/A" => {
            Some((message("a value"), "TOML has no empty value: remove the line".into()))
        }
        _ if code.starts_with(['"', '\'']) => {
            let quote = &code[..1];
            Some((
                format!("expected `{quote}` at the end of a string, found none"),
                format!("write {written}{quote}"),
            ))
        }
        _ if number.parse::<f64>().is_ok() || ["true", "false"].contains(&code) => None,
        _ if code.starts_with(|it: char| it.is_alphanumeric() || "€$£¥>≥".contains(it)) => {
            Some((
                message("a text in quotes"),
                format!("write `\"{}\"`", written.trim_matches('"')),
            ))
        }
        _ => None,
    }
}

/// Returns the length in bytes of the quoted string at the start of `line`; `None` if it is not
/// closed.
fn string_literal_end(line: &str, quote: char) -> Option<usize> {
    let mut escaped = false;
    for (at, letter) in line.char_indices().skip(1) {
        if letter == quote && !escaped {
            return Some(at + 1);
        }
        escaped = letter == '\\' && quote == '"' && !escaped;
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_says_what_was_meant() {
        for (line, at, marked, message, hint) in [
            (
                "a = { b: 3 }",
                7,
                ":",
                "expected `=` between a key and its value, found `:`",
                "write `b = ...`",
            ),
            (
                "a \"x\"",
                0,
                "a \"x\"",
                "expected `key = value`, found `a \"x\"`",
                "write `a = \"x\"`",
            ),
            ("a x", 0, "a x", "expected `key = value`, found `a x`", "write `a = \"x\"`"),
            (
                "a = 1'000'000",
                5,
                "1'000'000",
                "expected a number in plain digits, found `1'000'000`",
                "write `1000000`",
            ),
            (
                "a = 1’000",
                5,
                "1’000",
                "expected a number in plain digits, found `1’000`",
                "write `1000`",
            ),
            (
                "a = 1 000",
                6,
                "1 000",
                "expected a number in plain digits, found `1 000`",
                "write `1000`",
            ),
            (
                "a = 1.500 €",
                10,
                "1.500 €",
                "expected a number in plain digits, found `1.500 €`",
                "write `1500`, or `1.5` if the last three digits are a fraction",
            ),
            (
                "a = 10.000,50",
                6,
                "10.000,50",
                "expected a number without a comma, found `10.000,50`",
                "write `10000.50`",
            ),
            (
                "a = { b = 50%, c = 1 }",
                10,
                "50%",
                "expected a text in quotes, found `50%`",
                "write `\"50%\"`",
            ),
            (
                "pledge = 12.50 EUR",
                14,
                "12.50 EUR",
                "expected a number in plain digits, found `12.50 EUR`",
                "write `12.50`",
            ),
            ("a = { size = 60% }", 15, "60%", "expected a number, found `60%`", AMOUNT_HINT),
            (
                "a = 10k",
                4,
                "10k",
                "expected a number in plain digits, found `10k`",
                "write `10000`",
            ),
            (
                "a = { b = 3\n[c.d]\n",
                14,
                "{",
                "expected `}` for this `{`, found none",
                "write `}` where it ends",
            ),
            ("a = x y # z", 4, "x y", "expected a text in quotes, found `x y`", "write `\"x y\"`"),
            ("a = True", 4, "True", "expected `true` or `false`, found `True`", "write `true`"),
            (
                "a = 3;",
                5,
                ";",
                "expected the end of the line, found `;`",
                "remove it: TOML lines need no terminator",
            ),
        ] {
            let syntax_hint = syntax_hint(line, &(at..at), "unknown");
            assert_eq!(
                (&line[syntax_hint.span], syntax_hint.message.as_str(), syntax_hint.hint.as_str()),
                (marked, message, hint),
                "{line}"
            );
        }
    }

    #[test]
    fn characters_of_a_word_processor_are_named() {
        for (text, name) in [
            ("count\u{A0}= 7", "a no-break space"),
            ("count = 7\u{A0}", "a no-break space"),
            ("count = 7\u{A0}000", "a number in plain digits"),
            ("theta = \u{2013}0.5", "a typographic dash"),
            ("theta = \u{2212}0.5", "a typographic minus sign"),
            ("\u{200B}count = 7", "an invisible character"),
            ("a = 1\rb = 2\r", "a carriage return"),
        ] {
            let message = syntax_hint(text, &(8..8), "unknown").message;
            assert!(message.contains(name), "{text:?}: {message}");
        }
    }

    #[test]
    fn no_line_breaks_it() {
        let pieces =
            ["é", "\"", "'", "=", ",", "[", "{", ":", "#", "“", " ", "1", "a", "\\", "]", "."];
        for n in 0..pieces.len().pow(3) {
            let line: String =
                (0..3).map(|place| pieces[n / pieces.len().pow(place) % pieces.len()]).collect();
            let line = format!("a = {line}{line}");
            for at in (0..=line.len()).filter(|at| line.is_char_boundary(*at)) {
                let syntax_hint = syntax_hint(&line, &(at..at), "unknown");
                assert!(line.get(syntax_hint.span).is_some(), "{line} at {at}");
            }
        }
    }
}
