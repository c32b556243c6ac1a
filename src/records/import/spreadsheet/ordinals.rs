//! Reads ranks as people write them: `2`, `2nd`, `Second choice` or `Rank 2`.

const ORDINALS: [&str; 10] =
    ["first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth"];

/// The words beside which a number is a rank.
const RANK_WORDS: [&str; 5] = ["choice", "preference", "pref", "rank", "ranking"];

/// Returns the words of a text in lower case, each with its place. `Rank2` is two words, and `2nd` one.
fn words(text: &str) -> Vec<(std::ops::Range<usize>, String)> {
    let mut words = Vec::<(std::ops::Range<usize>, String)>::new();
    for (at, letter) in text.char_indices().filter(|(_, letter)| letter.is_alphanumeric()) {
        let goes_on = |word: &str| {
            !letter.is_ascii_digit() || word.ends_with(|last: char| last.is_ascii_digit())
        };
        match words.last_mut().filter(|(place, word)| place.end == at && goes_on(word)) {
            Some((place, word)) => {
                place.end += letter.len_utf8();
                word.extend(letter.to_lowercase());
            }
            None => words.push((at..at + letter.len_utf8(), letter.to_lowercase().collect())),
        }
    }
    words
}

fn ordinal(word: &str) -> Option<u32> {
    let digits = ["st", "nd", "rd", "th"].iter().find_map(|end| word.strip_suffix(end));
    let spelt = || (1..).zip(ORDINALS).find(|(_, known)| *known == word).map(|(rank, _)| rank);
    digits.unwrap_or(word).parse().ok().or_else(spelt)
}

/// Reads a cell with one number from 1, and perhaps words around it.
pub(crate) fn rank_in_cell(cell: &str) -> Option<u32> {
    let ranks: Vec<_> = words(cell).iter().filter_map(|(_, word)| ordinal(word)).collect();
    (ranks.len() == 1 && ranks[0] > 0 && !cell.starts_with('-')).then(|| ranks[0])
}

/// Splits a heading such as `Mayor, 2nd choice` into its question and its rank. With `may_be_bare`, `2nd` and `Mayor [2]`
/// are ranks too.
pub(crate) fn rank_in_heading(heading: &str, may_be_bare: bool) -> Option<(String, u32)> {
    // Cast vote records end each heading in a number of its own, as in `(5715)`.
    let without_id = heading
        .strip_suffix(')')
        .and_then(|rest| rest.rsplit_once('('))
        .filter(|(_, id)| id.len() > 2 && id.parse::<u64>().is_ok());
    let heading = without_id.map_or(heading, |(rest, _)| rest);
    let words = words(heading);
    let is_rank_word = |word: &String| RANK_WORDS.contains(&word.as_str());
    let of_pair = words.windows(2).rev().find_map(|pair| {
        let [(first, one), (last, other)] = pair else { return None };
        let rank = ordinal(one)
            .filter(|_| is_rank_word(other))
            .or(ordinal(other).filter(|_| is_rank_word(one)))?;
        Some((first.start..last.end, rank))
    });
    let bare = || {
        let (place, word) = words.last()?;
        let is_alone = words.len() == 1 || heading[..place.start].ends_with('[');
        Some((place.clone(), ordinal(word).filter(|_| may_be_bare && is_alone)?))
    };
    let (place, rank) = of_pair.or_else(bare)?;
    let parts = [&heading[..place.start], &heading[place.end..]];
    let parts = parts.map(|part| {
        part.trim_matches(|sign: char| sign.is_whitespace() || "[]()-_:,.#".contains(sign))
    });
    Some((parts.join(" ").trim().to_owned(), rank))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_heading_gives_its_question_and_its_rank() {
        for (heading, expected) in [
            ("Second choice", Some(("", 2))),
            ("rank12", Some(("", 12))),
            ("1ST CHOICE MAYOR", Some(("MAYOR", 1))),
            ("Who should chair in 2026? [3rd preference]", Some(("Who should chair in 2026?", 3))),
            ("Chair [2]", Some(("Chair", 2))),
            ("Governor 2nd Choice (5715)", Some(("Governor", 2))),
            ("Second reading", None),
            ("Plot 2", None),
        ] {
            assert_eq!(
                rank_in_heading(heading, true),
                expected.map(|(question, rank)| (question.to_owned(), rank)),
                "{heading}"
            );
        }
    }

    #[test]
    fn a_cell_is_a_rank_only_with_one_number_from_one() {
        assert_eq!(["2", "2nd choice", "Second", "2 (fair)"].map(rank_in_cell), [Some(2); 4]);
        assert_eq!(["0", "-1", "1.5", "1;2", "Oak", ""].map(rank_in_cell), [None; 6]);
    }
}
