//! Reads the cells of a home-made poll as options: by number or label, singly or in lists. A cell
//! that may be a list is never taken for a new option in silence.

use super::abstentions::{is_abstention, no_option};
use super::mapping::{GridKind, Mapping};
use super::source::line;
use crate::amount::Amount;
use crate::ballot::Choice;
use crate::table::parse_list;
use folkmoot_scenario_file::table::folded;
use std::collections::{BTreeMap, BTreeSet};

/// The most options that a poll may have.
pub(crate) const MAX_OPTIONS: usize = 1000;

/// Separators that reliably indicate a list, because labels rarely contain them.
const CLEAR_SEPARATORS: [&str; 4] = [";", "|", ">", "\n"];

/// Possible separators of a list that also occur inside labels.
const OTHER_SEPARATORS: [&str; 5] = ["+", "/", " and ", "&", " "];

/// Signs between options that share a rank.
const EQUAL_SIGNS: [char; 3] = ['=', '~', '|'];

pub(crate) const SPOILT_HINT: &str = "correct it, or write `invalid` for a spoilt ballot";

/// Why a cell cannot be read: what was expected, and a hint.
pub(crate) struct Fault {
    pub expected: String,
    pub hint: String,
}

fn fault<T>(expected: impl Into<String>, hint: impl Into<String>) -> Result<T, Fault> {
    Err(Fault { expected: expected.into(), hint: hint.into() })
}

/// Reads a whole number, also as pandas writes it.
fn number(text: &str) -> Option<usize> {
    text.trim_suffix(".0").parse().ok()
}

/// Returns whether a text is a list, a ranking or a split of options, as a record writes them.
pub(crate) fn names_several_options(text: &str) -> bool {
    text.contains(['+', '>', '=', ':']) && Choice::parse_options(text).is_some()
}

fn split<'t>(text: &'t str, separator: &'t str) -> impl Iterator<Item = &'t str> {
    text.split(separator).map(str::trim).filter(|item| !item.is_empty())
}

/// Returns what stands between the [`EQUAL_SIGNS`] of an item.
fn parts(item: &str) -> impl Iterator<Item = &str> {
    item.split(EQUAL_SIGNS).map(str::trim).filter(|part| !part.is_empty())
}

/// Returns the items of a cell by the mapping's separator.
pub(crate) fn items(text: &str, mapping: &Mapping) -> Vec<String> {
    match mapping.separator().filter(|separator| !separator.is_empty()) {
        Some(_) if text == "[]" || text.starts_with('[') && !parse_list(text).is_empty() => {
            parse_list(text)
        }
        Some(separator) => split(text, separator).map(str::to_owned).collect(),
        None => vec![text.to_owned()],
    }
}

/// Returns the items of each rank in a cell such as `1. Oak 2. Pine` or `1. Oak 1. Pine 3. Elm`.
fn numbered_items(text: &str) -> Option<Vec<Vec<String>>> {
    let mark = ['.', ')'].into_iter().find(|mark| text.starts_with(&format!("1{mark} ")))?;
    let mut items = vec![(1, Vec::new())];
    for word in text.split_whitespace().skip(1) {
        let last = items.len() - 1;
        let possible_ranks = [items[last].0, items[last].0 + 1, items.len() + 1];
        match word.strip_suffix(mark).and_then(number) {
            Some(rank) if possible_ranks.contains(&rank) => items.push((rank, Vec::new())),
            _ => items[last].1.push(word),
        }
    }

    let label =
        |(_, words): &(usize, Vec<&str>)| words.join(" ").trim_end_matches([',', ';']).to_owned();
    let ranks = items.chunk_by(|one, other| one.0 == other.0);
    let ranks: Vec<Vec<_>> = ranks.map(|equals| equals.iter().map(label).collect()).collect();
    ranks.iter().flatten().all(|item| !item.is_empty()).then_some(ranks)
}

/// The options of one home-made poll, and the context needed to parse its cells into choices.
pub(crate) struct Options<'m> {
    pub labels: Vec<String>,
    by_label: BTreeMap<String, u32>,
    /// Whether a table of proposals gave the labels, so that ballots add none.
    is_declared: bool,
    /// Whether a number is an option's position, rather than its label.
    is_numbered: bool,
    /// Whether cells are rankings such as `1. Oak 2. Pine`, so that `1. Oak` is no label.
    has_numbered_lists: bool,
    /// The normalised text of all cells and declared labels, each of which may name a single
    /// option.
    singles: BTreeSet<String>,
    /// All items of cells and declared labels; none unless an item has one of [`EQUAL_SIGNS`].
    whole_items: BTreeSet<String>,
    /// In how many different cells each item between commas occurs.
    n_cells: BTreeMap<String, usize>,
    /// A cell that was read as one option and might be a list, with what would be its separator.
    pub doubtful: Option<(String, &'static str)>,
    mapping: &'m Mapping,
}

impl<'m> Options<'m> {
    /// Prepares to read a poll, and decides from its distinct `cells` whether numbers are positions
    /// or labels.
    pub(crate) fn new(labels: Vec<String>, cells: &[&str], mapping: &'m Mapping) -> Options<'m> {
        let by_label: BTreeMap<_, _> = labels
            .iter()
            .enumerate()
            .rev()
            .map(|(at, label)| (folded(label), at as u32 + 1))
            .collect();

        let mut all: Vec<_> = cells.iter().flat_map(|cell| items(cell, mapping)).collect();
        let n_items = all.len();
        all.retain(|item| !is_abstention(item, &labels, mapping));
        let has_only_abstentions = all.is_empty() && n_items > 0;
        let is_within = |item: &String, most: usize| {
            number(item).is_some_and(|number| (1..=most).contains(&number))
        };
        let is_numbered = if labels.is_empty() {
            let is_clock = |item: &String| {
                item.len() > 3 && chrono::NaiveTime::parse_from_str(item, "%H:%M").is_ok()
            };
            let has_formula = all.iter().any(|item| names_several_options(item) && !is_clock(item));
            has_formula
                || !has_only_abstentions && all.iter().all(|item| is_within(item, MAX_OPTIONS))
        } else {
            let numbers = || all.iter().filter(|item| number(item).is_some());
            numbers().all(|item| is_within(item, labels.len()))
                || numbers().any(|item| !by_label.contains_key(item))
        };

        let has_numbered_lists = mapping.separator().is_none()
            && cells
                .iter()
                .filter_map(|cell| numbered_items(cell))
                .any(|ranks| ranks.concat().len() > 1);

        let mut whole_items = BTreeSet::new();
        if all.iter().any(|item| item.contains(EQUAL_SIGNS)) {
            whole_items.extend(all.iter().chain(&labels).map(|item| folded(item)));
        }

        let cells: BTreeSet<_> = cells.iter().map(|cell| folded(cell)).collect();
        let mut n_cells = BTreeMap::new();
        for item in cells.iter().flat_map(|cell| split(cell, ",")) {
            *n_cells.entry(item.to_owned()).or_default() += 1;
        }
        let singles = cells.into_iter().chain(by_label.keys().cloned()).collect();

        Options {
            is_declared: !labels.is_empty(),
            labels,
            by_label,
            is_numbered,
            has_numbered_lists,
            singles,
            whole_items,
            n_cells,
            doubtful: None,
            mapping,
        }
    }

    pub(crate) fn read(&mut self, text: &str) -> Result<Choice, Fault> {
        let is_label = self.is_declared && self.by_label.contains_key(&folded(text));
        let ranking =
            (self.has_numbered_lists && !is_label).then(|| numbered_items(text)).flatten();
        let is_ranked = ranking.is_some() || self.mapping.has_ranked_lists();
        let mut items: Vec<String> = match ranking {
            Some(ranks) if ranks.iter().any(|equals| equals.len() > 1) => {
                return self.read_ranks(&ranks);
            }
            Some(ranks) => ranks.into_iter().flatten().collect(),
            None if is_label => vec![text.to_owned()],
            None => items(text, self.mapping),
        };
        if is_ranked && items.iter().any(|item| self.is_of_equals(item)) {
            let ranks: Vec<_> = items.iter().map(|item| self.equals_in(item)).collect();
            return self.read_ranks(&ranks);
        }

        let is_one_item = items.len() == 1;
        items.retain(|item| !self.abstains(item));
        let choice = match (&items[..], Choice::parse_options(text)) {
            ([], _) => no_option(self.mapping),
            ([_], Some(formula))
                if self.is_numbered
                    && is_one_item
                    && !is_label
                    && (names_several_options(text) || formula.has_equal_ranks()) =>
            {
                formula
            }
            ([item], _) => Choice::Approved(vec![self.option(item)?]),
            (several, _) => {
                let options =
                    several.iter().map(|item| self.option(item)).collect::<Result<_, _>>()?;
                if is_ranked { Choice::Ranked(options) } else { Choice::Approved(options) }
            }
        };
        check(&choice, self.max_options())?;
        Ok(choice)
    }

    /// Returns whether a text abstains, and so is no option.
    pub(crate) fn abstains(&self, text: &str) -> bool {
        let declared = if self.is_declared { &self.labels[..] } else { &[] };
        is_abstention(text, declared, self.mapping)
    }

    fn max_options(&self) -> usize {
        if self.is_declared { self.labels.len() } else { MAX_OPTIONS }
    }

    /// Returns whether a text such as `Oak = Pine` names several options. A label may have such a
    /// sign too, so one of its parts must be an option elsewhere.
    fn is_of_equals(&self, item: &str) -> bool {
        if self.whole_items.is_empty() || !item.contains(EQUAL_SIGNS) {
            return false;
        }
        let is_option = |part: &str| {
            self.whole_items.contains(&folded(part)) || self.is_numbered && number(part).is_some()
        };
        !self.by_label.contains_key(&folded(item)) && parts(item).any(is_option)
    }

    /// Returns the options that share one rank of a ballot.
    fn equals_in(&self, item: &str) -> Vec<String> {
        let equals = if self.is_of_equals(item) { parts(item).collect() } else { vec![item] };
        equals.into_iter().filter(|it| !self.abstains(it)).map(str::to_owned).collect()
    }

    /// Reads the options of each rank of a cell.
    fn read_ranks(&mut self, ranks: &[Vec<String>]) -> Result<Choice, Fault> {
        let mut options = Vec::new();
        for equals in ranks {
            let named: Vec<_> = equals.iter().filter(|item| !self.abstains(item)).collect();
            options.push(named.iter().map(|item| self.option(item)).collect::<Result<_, _>>()?);
        }

        let choice = Choice::of_ranks(options);
        if choice.options().is_empty() {
            return Ok(no_option(self.mapping));
        }
        check(&choice, self.max_options())?;
        Ok(choice)
    }

    /// Reads a ballot with a column for each rank, in which some cell names several options. A
    /// second mention is passed over.
    fn read_shared_cells<'c>(
        &mut self,
        marks: &'c [(String, Amount)],
    ) -> Result<Choice, (&'c str, Fault)> {
        let mut named = BTreeSet::new();
        let mut ranks = Vec::new();
        for (cell, _) in marks {
            let mut equals = Vec::new();
            for label in self.equals_in(cell) {
                let option = self.single(&label).map_err(|fault| (cell.as_str(), fault))?;
                if named.insert(option) {
                    equals.push(option);
                }
            }
            ranks.push(equals);
        }
        Ok(Choice::of_ranks(ranks))
    }

    /// Reads a ballot that spans several columns. An error comes with the text of the cell that
    /// caused it.
    pub(crate) fn read_grid<'c>(
        &mut self,
        kind: GridKind,
        marks: &'c [(String, Amount)],
    ) -> Result<Choice, (&'c str, Fault)> {
        if kind == GridKind::Ranks && marks.iter().any(|(cell, _)| self.is_of_equals(cell)) {
            return self.read_shared_cells(marks);
        }

        let marks: Vec<&'c (String, Amount)> =
            marks.iter().filter(|(label, _)| !self.abstains(label)).collect();
        if marks.is_empty() {
            return Ok(no_option(self.mapping));
        }

        let options = marks
            .iter()
            .map(|(label, _)| self.single(label).map_err(|fault| (label.as_str(), fault)));
        let options: Vec<u32> = options.collect::<Result<_, _>>()?;
        let choice = match kind {
            GridKind::Scores => Choice::Points(
                options.into_iter().zip(marks.iter().map(|(_, score)| score.votes())).collect(),
            ),
            GridKind::Ranks if options.len() > 1 => {
                Choice::ranking(options, |at| marks[at - 1].1 == marks[at].1)
            }
            GridKind::Ranks | GridKind::Ticks => Choice::Approved(options),
        };
        check(&choice, MAX_OPTIONS).map_err(|fault| (marks[0].0.as_str(), fault))?;
        Ok(choice)
    }

    /// Returns an option like [`Options::option`], from a text that cannot be a list.
    pub(crate) fn single(&mut self, text: &str) -> Result<u32, Fault> {
        let own = folded(text);
        let letters = |label: &str| label.replace(|sign: char| !sign.is_alphanumeric(), "");
        if !self.by_label.contains_key(&own) {
            let is_list = |separator: &&str| {
                own.contains(separator)
                    && split(&own, separator).all(|item| self.singles.contains(item))
            };
            if [";", ","].iter().any(is_list) {
                return fault("one option", "write `=` between options that share a rank");
            } else if let Some(known) = self
                .by_label
                .keys()
                .find(|known| !letters(known).is_empty() && letters(known) == letters(&own))
            {
                return fault(
                    format!("the spelling `{known}`"),
                    "spell each option in one way, and two options in two",
                );
            }
        }
        self.find_or_add(text, false)
    }

    /// Returns the option that a number or label names. Unless they are declared, a new label is a
    /// new option.
    pub(crate) fn option(&mut self, text: &str) -> Result<u32, Fault> {
        self.find_or_add(text, true)
    }

    fn find_or_add(&mut self, text: &str, may_be_list: bool) -> Result<u32, Fault> {
        let most = self.max_options();
        let position =
            number(text).filter(|number| self.is_numbered && (1..=most).contains(number));
        if let Some(option) = position
            .map(|number| number as u32)
            .or_else(|| self.by_label.get(&folded(text)).copied())
        {
            return Ok(option);
        } else if let Some(separator) = self.separator_in(text).filter(|_| may_be_list) {
            return fault("one option", list_hint(separator));
        }

        if self.is_declared {
            return fault(
                format!("one of the {most} options"),
                "correct it, or add it to the proposal's options",
            );
        } else if self.is_numbered && !self.is_declared {
            let hint = "correct it, or give the poll's labels in a column `options` of the table of proposals";
            return fault("a number like the other ballots", hint);
        } else if self.labels.len() >= MAX_OPTIONS {
            return fault(
                format!("at most {MAX_OPTIONS} options"),
                "check that the column holds choices, and not comments",
            );
        }

        if may_be_list && self.doubtful.is_none() && self.mapping.separator().is_none() {
            let has_single = |separator: &&str| {
                split(text, separator)
                    .any(|item| item != text && self.singles.contains(&folded(item)))
            };
            let separator = text
                .contains(',')
                .then_some(",")
                .or_else(|| ["/", " and ", "&"].into_iter().find(has_single));
            self.doubtful = separator.map(|separator| (text.to_owned(), separator));
        }

        self.labels.push(text.to_owned());
        self.by_label.insert(folded(text), self.labels.len() as u32);
        Ok(self.labels.len() as u32)
    }

    /// Returns what stands between the items of a cell that seems to be a list, unless the mapping
    /// has said how lists are written.
    fn separator_in(&self, text: &str) -> Option<&'static str> {
        if self.mapping.separator().is_some() {
            return None;
        }
        let text = folded(text);
        let is_list = |separator: &&str| split(&text, separator).count() > 1;
        let is_number = |item: &str| number(item).is_some();
        let recurs = |item: &str| {
            self.singles.contains(item)
                || self.n_cells.get(item).is_some_and(|n_cells| *n_cells > 1)
        };
        let is_json = text.starts_with('[') && !parse_list(&text).is_empty();
        let has_commas = is_json
            || is_list(&",") && (split(&text, ",").any(recurs) || split(&text, ",").all(is_number));
        let is_of_options = |separator: &&str| {
            let is_single = |item: &str| self.singles.contains(item);
            let has_single = *separator == "+" && split(&text, separator).any(is_single);
            has_single
                || split(&text, separator)
                    .all(|item| is_single(item) || *separator == " " && is_number(item))
        };
        let other = || OTHER_SEPARATORS.into_iter().filter(is_list).find(is_of_options);
        CLEAR_SEPARATORS.into_iter().find(is_list).or(has_commas.then_some(",")).or_else(other)
    }
}

/// Says how a mapping settles whether cells are lists.
pub(crate) fn list_hint(separator: &str) -> String {
    let meaning = if separator == ">" {
        "a ranking"
    } else {
        "a list of approvals, and `ranked = true` beside it as a ranking"
    };
    let key = line("separator", [separator]);
    format!(
        "under `[ballots]` in a mapping, {key} reads it as {meaning}; `separator = \"\"` reads it as one option"
    )
}

/// Refuses a choice that has an option twice, or one beyond the last.
pub(crate) fn check(choice: &Choice, n_options: usize) -> Result<(), Fault> {
    let mut options = choice.options();
    options.sort_unstable();
    if options.array_windows().any(|[one, next]| one == next) {
        fault("each option once", SPOILT_HINT)
    } else if options.last().is_some_and(|last| *last as usize > n_options) {
        fault(format!("options from 1 to {n_options}"), SPOILT_HINT)
    } else {
        Ok(())
    }
}
