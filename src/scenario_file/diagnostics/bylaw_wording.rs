//! Understands quantities as bylaws word them: "two thirds", "half plus one", "quarterly".
//!
//! A scenario takes none of these. They only choose a hint, so that its author sees the exact rule.

use folkmoot_base::format::with_noun;
use folkmoot_base::units::Ratio;
use folkmoot_base::written::{Length, Rate, ratio_of};

const NUMBER_WORDS: &str = "zero one two three four five six seven eight nine ten eleven twelve \
                            thirteen fourteen fifteen sixteen seventeen eighteen nineteen twenty";

const TENS: [(&str, u64); 5] =
    [("thirty", 30), ("forty", 40), ("fifty", 50), ("sixty", 60), ("ninety", 90)];

/// What a plain number may be said to count, in the singular.
const COUNTED_NOUNS: &str =
    "member director trustee officer person people seat vote signature term objection approval";

const DENOMINATORS: [(&str, u64); 7] = [
    ("half", 2),
    ("third", 3),
    ("quarter", 4),
    ("fourth", 4),
    ("fifth", 5),
    ("sixth", 6),
    ("tenth", 10),
];

/// Words for a period, and its length.
const PERIODS: [(&str, &str); 7] = [
    ("day daily", "1 day"),
    ("week weekly", "1 week"),
    ("fortnight fortnightly", "2 weeks"),
    ("month monthly", "1 month"),
    ("quarter quarterly", "3 months"),
    ("year yearly annual annually annum", "1 year"),
    ("biennial biennially", "2 years"),
];

/// A share to reach or to exceed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Share {
    pub ratio: Ratio,
    pub is_strict: bool,
}

/// Reads a yes or a no.
pub(crate) fn flag(text: &str) -> Option<bool> {
    match plain(text).as_str() {
        "yes" | "true" | "on" | "allowed" | "permitted" => Some(true),
        "no" | "false" | "off" | "not allowed" | "not permitted" => Some(false),
        _ => None,
    }
}

/// Reads a whole number: `7`, `seven`, `7 members`, or the first number of `2 of 3`.
pub(crate) fn count(text: &str) -> Option<u64> {
    let text = plain(text).replace(" out of ", " of ");
    let text = text.trim_prefix("at least ");
    let is_counted = |noun: &str| lists(COUNTED_NOUNS, noun.trim_end_matches('s'));

    match text.split(' ').collect::<Vec<_>>()[..] {
        [number] => whole_number(number),
        [number, noun] if is_counted(noun) => whole_number(number),
        [number, "of", all] => whole_number(all).and(whole_number(number)),
        _ => None,
    }
}

/// Reads a share, such as `a majority`, `50%+1` or `at least two-thirds of the members`.
pub(crate) fn share(text: &str) -> Option<Share> {
    let text = plain(text).replace("per cent", "%").replace("percent", "%").replace(',', ".");
    let text = text.replace(" out of ", " of ").replace(" plus ", "+").replace("+ ", "+");
    if let Some((part, whole)) = text.split_once(" of ")
        && let (Some(part), Some(whole)) = (whole_number(part), whole_number(whole))
    {
        let ratio = Ratio::new(part, whole).filter(|ratio| ratio.num <= ratio.den)?;
        return Some(Share { ratio, is_strict: false });
    }

    let text = text.split(" of ").next().unwrap_or_default();
    let reached = ["at least ", "not less than ", "no less than ", ">=", "≥"];
    let text = after_any(text, &reached).or(text.strip_suffix(" or more")).unwrap_or(text);
    let exceeded = after_any(text, &["more than ", "over ", "above ", ">"])
        .or(text.strip_suffix("+1"))
        .or(text.strip_suffix("+one"));
    let text = exceeded.unwrap_or(text).trim();
    let text = after_any(text, &["a ", "an ", "the "]).unwrap_or(text);
    let text = text.trim_end_matches(" vote").trim_end_matches(" majority");

    if ["majority", "simple", "absolute", "ordinary"].contains(&text) {
        return Some(Share { ratio: Ratio::HALF, is_strict: true });
    }
    let ratio = fraction(text)?;
    let is_strict = exceeded.is_some();
    let is_possible = if is_strict { ratio.num < ratio.den } else { ratio.num <= ratio.den };
    is_possible.then_some(Share { ratio, is_strict })
}

fn fraction(text: &str) -> Option<Ratio> {
    let denominator = |word: &str| {
        let word = word.trim_end_matches('s');
        DENOMINATORS.iter().find(|(known, _)| *known == word).map(|(_, number)| *number)
    };
    if let Some(percent) = text.strip_suffix('%').and_then(|it| whole_number(it.trim())) {
        return Ratio::new(percent, 100);
    }

    match text.split(' ').collect::<Vec<_>>()[..] {
        ["all" | "everybody" | "everyone" | "unanimous" | "unanimity"] | ["all", "members"] => {
            Some(Ratio::percent(100))
        }
        ["none"] => Some(Ratio::percent(0)),
        [word] if denominator(word).is_some() => Ratio::new(1, denominator(word)?),
        [number, word] if denominator(word).is_some() => {
            Ratio::new(whole_number(number)?, denominator(word)?)
        }
        _ => ratio_of(text),
    }
}

/// Rewrites a length of time, or how often something recurs: `two weeks`, `twice a year`.
pub(crate) fn length(text: &str) -> Option<String> {
    let text = plain(text).replace("calendar ", "");
    if let Some(length) = period(&text) {
        return Some(length);
    }

    let (times, within) = frequency(&text)?;
    match within.as_str() {
        _ if times == 1 => Some(within),
        "1 year" if times > 0 && 12 % times == 0 => Some(with_noun(12 / times, "month")),
        _ => None,
    }
}

/// Rewrites a rate: `monthly`, `twice a year`, `2/month`.
pub(crate) fn rate(text: &str) -> Option<String> {
    let text = plain(text);
    let (times, within) = frequency(&text).or_else(|| Some((1, period(&text)?)))?;
    let rate = format!("{times} per {}", within.trim_prefix("1 "));
    Rate::parse(&rate).and(Some(rate))
}

/// Parses a frequency such as `60 per year` or `twice a month` into a count and a length of time.
pub(crate) fn frequency(text: &str) -> Option<(u64, String)> {
    let text = plain(text).replace('/', " per ").replace(" times ", " ");
    let (times, within) = text.split_once(' ')?;
    let within = after_any(within.trim(), &["per ", "a ", "each ", "every "])?;
    let times = match times {
        "once" => 1,
        "twice" => 2,
        _ => whole_number(times)?,
    };
    Some((times, period(within.trim())?))
}

fn period(text: &str) -> Option<String> {
    let text = after_any(text, &["every ", "each ", "a "]).unwrap_or(text);
    if let Some((_, length)) = PERIODS.iter().find(|(words, _)| lists(words, text)) {
        return Some((*length).to_owned());
    }

    let (number, unit) = text.split_once(' ')?;
    let length = format!("{} {unit}", whole_number(number)?);
    Length::parse(&length).and(Some(length))
}

fn whole_number(word: &str) -> Option<u64> {
    let small = NUMBER_WORDS.split(' ').zip(0..);
    let spelt = small.chain(TENS).find(|(known, _)| *known == word);
    spelt.map(|(_, number)| number).or(word.parse().ok())
}

/// Returns a text in lower case, with single spaces between its words and no hyphens.
fn plain(text: &str) -> String {
    let text = text.trim().to_lowercase();
    // A leading hyphen is a minus sign.
    let sign = if text.starts_with('-') { "-" } else { "" };
    let words: Vec<&str> = text.split([' ', '-']).filter(|word| !word.is_empty()).collect();
    format!("{sign}{}", words.join(" "))
}

fn after_any<'t>(text: &'t str, prefixes: &[&str]) -> Option<&'t str> {
    prefixes.iter().find_map(|prefix| text.strip_prefix(prefix))
}

fn lists(words: &str, word: &str) -> bool {
    words.split(' ').any(|known| known == word)
}
