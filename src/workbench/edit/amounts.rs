//! Reads sums of money as people type them, and writes them as TOML.

use folkmoot_base::format;

/// Suffixes of amounts, with their factors. A suffix comes before any shorter one that it ends
/// with.
#[rustfmt::skip]
const MULTIPLES: [(&str, f64); 10] = [
    ("thousand", 1e3), ("millions", 1e6), ("million", 1e6), ("billion", 1e9), ("mio.", 1e6),
    ("mio", 1e6), ("bn", 1e9), ("mn", 1e6), ("k", 1e3), ("m", 1e6),
];

/// Parses a typed sum of money, such as `900 000`, `900.000`, `€900,000.50`, `900k` or `1.2
/// million`, into major units. Returns `None` if the text is not an amount.
///
/// Money is not written with three decimals, so a point or comma before exactly three digits
/// normally separates thousands.
pub fn read_amount(typed: &str, currency: &str) -> Option<f64> {
    let mut text = typed.to_lowercase().replace(&currency.trim().to_lowercase(), "");
    text.retain(|letter| !letter.is_whitespace() && !"_'\u{2019}".contains(letter));
    let text = text
        .strip_suffix(['-', '\u{2013}'])
        .and_then(|it| it.strip_suffix(['.', ',']))
        .unwrap_or(&text);

    let multiple = |(end, factor): (&str, f64)| Some((text.strip_suffix(end)?, factor));
    let (digits, factor) = MULTIPLES.into_iter().find_map(multiple).unwrap_or((text, 1.0));

    let marks: Vec<_> = digits.matches(['.', ',']).collect();
    let mut groups: Vec<_> = digits.split(['.', ',']).collect();
    let is_digits = |group: &&str| group.bytes().all(|byte| byte.is_ascii_digit());
    let has_decimals = match marks[..] {
        [] => false,
        [_] => groups[1].len() != 3 || factor > 1.0 || matches!(groups[0], "" | "0"),
        [.., before, last] => before != last,
    };
    let decimals = if has_decimals { groups.pop()? } else { "0" };

    // In India, all groups but the last have two digits.
    let is_grouped = match &groups[..] {
        [first, middle @ .., last] => {
            (1..=3).contains(&first.len())
                && middle.iter().all(|group| matches!(group.len(), 2 | 3))
                && last.len() == 3
                && marks[..groups.len() - 1].iter().all(|mark| *mark == marks[0])
        }
        _ => digits.contains(|letter: char| letter.is_ascii_digit()),
    };

    let number: f64 = format!("0{}.{decimals}", groups.concat()).parse().ok()?;
    (is_grouped && groups.iter().chain([&decimals]).all(is_digits) && number.is_finite())
        .then_some(number * factor)
}

/// Writes an amount with `_` between thousands, and at most two decimals.
pub fn amount_as_toml(amount: f64) -> String {
    let plain = format::plain(amount, 2);
    let (whole, rest) = plain.split_at(plain.find('.').unwrap_or(plain.len()));
    format::group_digits(whole, '_') + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_are_read_as_people_mean_them() {
        #[rustfmt::skip]
        let cases = [
            ("900.000", "900_000"), ("900,000", "900_000"), ("€ 900\u{202f}000", "900_000"),
            ("900k", "900_000"), ("900 K €", "900_000"), ("900'000.-", "900_000"),
            ("9,00,000", "900_000"), ("1.2 million", "1_200_000"), ("1,25 Mio.", "1_250_000"),
            ("1.250m", "1_250_000"), ("1.200.000,50", "1_200_000.5"), ("1,200.50", "1_200.5"),
            ("12,5", "12.5"), ("0.500", "0.5"), (".5", "0.5"), ("0", "0"),
        ];
        for (typed, toml) in cases {
            assert_eq!(
                read_amount(typed, "€").map(amount_as_toml).as_deref(),
                Some(toml),
                "{typed}"
            );
        }
        for typed in
            ["", "k", ".", "-5", "1e6", "1.2e3", "$5", "1.2.3", "1234,567", "1,2.000,5", "a lot"]
        {
            assert_eq!(read_amount(typed, "€"), None, "{typed}");
        }
    }
}
