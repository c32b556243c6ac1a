//! Recognises the rows of a table that hold no data by their first words: totals, statistics and
//! footnotes.

use super::Figure;
use std::sync::LazyLock;

/// How a footnote begins, in lower case. The first three may also begin the name of a member.
const FOOTNOTE_PREFIXES: [&str; 11] = [
    "*",
    "#",
    "page ",
    "source:",
    "note:",
    "notes:",
    "as of",
    "generated ",
    "exported ",
    "last updated",
    "```",
];

/// Words that mean a sum, in many languages.
const TOTAL_WORDS: &str = "total totals subtotal subtotals overall summe summen gesamt gesamtsumme gesamtergebnis ergebnis insgesamt \
                    zwischensumme endsumme somme totale totali subtotale totais totaal subtotaal totalt yhteensä razem celkem \
                    toplam итого всего 合計";

/// Words that mean a sum and are also names, or common in names.
const AMBIGUOUS_TOTAL_WORDS: &str = "sum sums soma suma somma summa all alle everyone alt";

/// Words that may accompany one of [`TOTAL_WORDS`] in the label of a row that cannot be a member.
const TOTAL_QUALIFIERS: &str = "grand sub sous général general supply members votes tokens shares";

/// Labels of figures that are derived from the members.
const STATISTIC_LABELS: &str = "average averages avg median count quorum threshold majority mittelwert durchschnitt anzahl moyenne \
                          promedio gemiddelde";

/// What the label of a row suggests.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum RowLabel {
    Member,
    /// A name that also means a sum: `Soma`.
    Name,
    /// Blank, or with a word for a sum among others: `North Total`, `Total Energies`.
    Possible,
    /// Certainly a sum, such as `Total` or `Sub-total (EUR)`.
    Sum,
    Statistic,
}

impl RowLabel {
    pub(crate) fn classify(text: &str) -> RowLabel {
        let text = text.to_lowercase();
        let main = text
            .split([':', '(', '='])
            .find(|part| part.contains(char::is_alphabetic))
            .unwrap_or_default();
        let words: Vec<&str> =
            main.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty()).collect();

        let is_in = |list: &str, word: &str| {
            word.len() > 2 && list.contains(word) && list.split(' ').any(|listed| listed == word)
        };
        let has = |list: &str| words.iter().any(|word| is_in(list, word));

        match words[..] {
            _ if has(TOTAL_WORDS)
                && words
                    .iter()
                    .all(|word| is_in(TOTAL_WORDS, word) || is_in(TOTAL_QUALIFIERS, word)) =>
            {
                RowLabel::Sum
            }
            [word] if is_in(STATISTIC_LABELS, word) => RowLabel::Statistic,
            [word]
                if is_in(AMBIGUOUS_TOTAL_WORDS, word)
                    && !["sum", "all", "alle", "everyone"].contains(&word) =>
            {
                RowLabel::Name
            }
            _ if has(TOTAL_WORDS) || has(AMBIGUOUS_TOTAL_WORDS) => RowLabel::Possible,
            _ => RowLabel::Member,
        }
    }
}

/// Returns whether a label can only be that of a sum. It is quick enough to be asked of every row.
pub fn is_total_label(text: &str) -> bool {
    static FIRST_WORDS: LazyLock<Vec<&str>> = LazyLock::new(|| {
        [TOTAL_WORDS, TOTAL_QUALIFIERS].iter().flat_map(|list| list.split(' ')).collect()
    });
    let first = text.split(|c: char| !c.is_alphabetic()).next().unwrap_or_default();
    let may_be =
        || !first.is_ascii() || FIRST_WORDS.iter().any(|word| word.eq_ignore_ascii_case(first));
    text.trim_end_matches(':').eq_ignore_ascii_case("sum")
        || first.len() > 2 && may_be() && RowLabel::classify(text) == RowLabel::Sum
}

/// Returns whether a table of members might take a row with this name for a sum or a statistic.
pub fn may_label_derived_row(name: &str) -> bool {
    RowLabel::classify(name) != RowLabel::Member
}

/// Returns whether a text begins or ends with a word for a sum, as `February subtotal` does, and
/// also `Total Energies`.
pub(crate) fn has_total_word(text: &str) -> bool {
    static WORDS: LazyLock<Vec<&str>> = LazyLock::new(|| TOTAL_WORDS.split(' ').collect());
    let mut words = text.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty());
    let mut ends = [words.next(), words.next_back()].into_iter().flatten();
    ends.any(|word| word.len() > 4 && WORDS.iter().any(|it| it.eq_ignore_ascii_case(word)))
}

/// Returns whether the cells of a row begin like a footnote.
pub fn is_footnote<'c>(cells: impl Iterator<Item = &'c str>) -> bool {
    let mut cells = cells.filter(|cell| !cell.is_empty());
    let first = cells.next().unwrap_or_default();
    let begins = |prefix: &&str| {
        first.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(prefix))
    };
    FOOTNOTE_PREFIXES
        .iter()
        .position(begins)
        .is_some_and(|at| at >= 3 || cells.all(|cell| Figure::read(cell).is_none()))
}
