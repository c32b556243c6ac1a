//! The data model of the two tables. Each value is kept in its standard spelling, so equal rows
//! mean that nothing has changed.

use super::faults::Faults;
use super::word::Word;
use crate::edit::key_of;
use crate::rejection::Rejection;
use folkmoot_base::text::visible;
use folkmoot_base::units::Money;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The name of the column for stages that the asking team decides itself.
pub(super) const OWN_TEAM: &str = "Own team";

/// A named value of the two tables: either a fixed column (any but a body's column), or a line
/// above the tables.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Field {
    Organisation,
    Currency,
    Balance,
    Costs,
    Name,
    People,
    Pays,
    From,
    By,
    Term,
    Decides,
    Quorum,
    Proxies,
    TakePart,
    MayApprove,
    Decision,
    Above,
    AskedBy,
    AYear,
    Typically,
    Notice,
    Refund,
    Aims,
}

impl Field {
    pub(super) const GENERAL: [Field; 4] =
        [Field::Organisation, Field::Currency, Field::Balance, Field::Costs];

    pub(super) const OF_EXIT: [Field; 2] = [Field::Notice, Field::Refund];

    /// The fields shown above the two tables: the general circumstances, then the terms of exit,
    /// which are rules.
    pub(super) const ABOVE_TABLES: [Field; 6] = [
        Field::Organisation,
        Field::Currency,
        Field::Balance,
        Field::Costs,
        Field::Notice,
        Field::Refund,
    ];

    pub(super) const OF_PEOPLE: [Field; 12] = [
        Field::Name,
        Field::People,
        Field::Pays,
        Field::From,
        Field::By,
        Field::Term,
        Field::Decides,
        Field::Quorum,
        Field::Proxies,
        Field::TakePart,
        Field::MayApprove,
        Field::Aims,
    ];

    pub(super) const OF_DECISIONS: [Field; 5] =
        [Field::Decision, Field::Above, Field::AskedBy, Field::AYear, Field::Typically];

    /// The fields that hold sums of money.
    pub(super) const SUMS: [Field; 6] = [
        Field::Balance,
        Field::Costs,
        Field::Pays,
        Field::MayApprove,
        Field::Above,
        Field::Typically,
    ];

    pub(super) fn heading(self) -> &'static str {
        match self {
            Field::Organisation => "organisation",
            Field::Currency => "currency",
            Field::Balance => "in the bank",
            Field::Costs => "fixed costs",
            Field::Name => "name",
            Field::People => "people",
            Field::Pays => "each pays",
            Field::From => "chosen from",
            Field::By => "elected by",
            Field::Term => "term",
            Field::Decides => "decides",
            Field::Quorum => "quorum",
            Field::Proxies => "proxies",
            Field::TakePart => "usually take part",
            Field::MayApprove => "may approve",
            Field::Decision => "decision",
            Field::Above => "above",
            Field::AskedBy => "asked by",
            Field::AYear => "a year",
            Field::Typically => "typically",
            Field::Notice => "notice to leave",
            Field::Refund => "refund",
            Field::Aims => "aims",
        }
    }

    /// Returns whether this field refers to groups or bodies by the names of their rows.
    pub(super) fn is_reference(self) -> bool {
        matches!(self, Field::From | Field::By | Field::AskedBy)
    }

    /// Returns whether this field is a circumstance and not a rule, so that an amendment cannot
    /// change it.
    pub(super) fn is_circumstance(self) -> bool {
        Field::GENERAL.contains(&self)
            || matches!(
                self,
                Field::Name
                    | Field::Aims
                    | Field::TakePart
                    | Field::Decision
                    | Field::AYear
                    | Field::Typically
            )
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Row {
    /// The path of the row's table in the scenario. Empty for a row that is not written yet, and
    /// for the general values above the tables.
    pub path: String,
    /// The path of the group that holds this row's own members. `None` if they all come from other
    /// rows, the row is not written yet, or it is no row of "Who is there?".
    pub group: Option<String>,
    values: BTreeMap<Field, String>,
}

impl Row {
    pub(super) fn new(path: String, group: Option<String>) -> Row {
        Row { path, group, values: BTreeMap::new() }
    }

    pub(super) fn get(&self, field: Field) -> &str {
        self.values.get(&field).map_or("", String::as_str)
    }

    pub(super) fn has(&self, field: Field) -> bool {
        self.values.contains_key(&field)
    }

    pub(super) fn set(&mut self, field: Field, value: impl Into<String>) {
        let value = value.into();
        if value.is_empty() {
            self.values.remove(&field);
        } else {
            self.values.insert(field, value);
        }
    }

    pub(super) fn name(&self) -> &str {
        let name = self.values.get(&Field::Name).or(self.values.get(&Field::Decision));
        name.map_or("", String::as_str)
    }

    pub(super) fn key(&self) -> &str {
        key_of(&self.path)
    }

    /// Returns the path of a key in the row's table.
    pub(super) fn at(&self, key: &str) -> String {
        format!("{}.{key}", self.path)
    }

    /// Returns whether the row is a group for which the scenario has no body.
    pub(super) fn is_group(&self) -> bool {
        self.path.starts_with("people.")
    }

    pub(super) fn is_team(&self) -> bool {
        self.path.starts_with("cells.")
    }

    pub(super) fn has_body(&self) -> bool {
        self.path.starts_with("bodies.")
    }

    /// Returns the cell "chosen from", or "elected by" if the former is empty.
    pub(super) fn source(&self) -> &str {
        self.get(if self.has(Field::From) { Field::From } else { Field::By })
    }

    /// Returns an error that this row's value of `field` is not what was `expected`.
    pub(super) fn refusal(&self, field: Field, expected: &str) -> Rejection {
        refusal(self.name(), field.heading(), expected, self.get(field))
    }

    /// Returns an error that sends the user to the Details view, for a value that is too complex to
    /// change in a cell.
    pub(super) fn needs_details(&self, field: Field, reason: &str) -> Rejection {
        let place = place(self.name(), field.heading());
        Rejection::invalid(format!("{place}: {reason}. Change it under Details."))
    }
}

/// A kind of decision in the table "Who decides what?", with its cost bands and its streams of
/// requests.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Kind {
    pub row: Row,
    /// The cost bands, in ascending order. Each ends where the next begins.
    pub bands: Vec<Band>,
    pub streams: Vec<Stream>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Band {
    /// The cost above which the band begins; `None` for the first band.
    pub above: Option<Money>,
    /// The decision rule of each body that decides in this cost band, by the name of the body's
    /// column.
    pub cells: BTreeMap<String, Word>,
}

/// A source of requests: its path in the scenario and its yearly rates.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Stream {
    pub path: String,
    /// Whether the requests come at a rate, and not on the dates of a calendar or a table.
    pub has_rate: bool,
    pub requests_a_year: f64,
}

impl Stream {
    pub(super) fn is_of_team(&self) -> bool {
        self.path.starts_with("cells.")
    }
}

impl Kind {
    /// Returns the costs at which one band ends and the next begins.
    pub(super) fn limits(&self) -> impl Iterator<Item = Money> {
        self.bands.iter().filter_map(|band| band.above)
    }

    /// Returns the [`Kind::limits`] whose two sides have other cells.
    pub(super) fn limits_of_rules(&self) -> impl Iterator<Item = Money> {
        let changes = self.bands.array_windows().filter(|[below, band]| below.cells != band.cells);
        changes.filter_map(|[_, band]| band.above)
    }

    /// Returns the [`Kind::limits_of_rules`] at which no band of `other` begins.
    pub(super) fn limits_lacking_in(&self, other: &Kind) -> Vec<Money> {
        self.limits_of_rules().filter(|it| other.limits().all(|limit| limit != *it)).collect()
    }

    /// Returns the highest cost of a band; `None` for the last.
    pub(super) fn top_of(&self, band: usize) -> Option<Money> {
        self.bands.get(band + 1)?.above
    }

    /// Returns the lowest positive cost in a band, or zero if the band contains only zero.
    pub(super) fn cost_in(&self, band: usize) -> Money {
        let least = Money(self.bands[band].above.map_or(1, |above| above.0 + 1));
        self.top_of(band).map_or(least, |top| least.min(top))
    }

    pub(super) fn band_of(&self, cost: Money) -> usize {
        self.bands.iter().rposition(|band| band.above < Some(cost)).unwrap_or(0)
    }

    pub(super) fn cells_at(&self, cost: Money) -> &BTreeMap<String, Word> {
        &self.bands[self.band_of(cost)].cells
    }

    /// Splits a cost band at `above`, unless a band already begins there. The new band copies the
    /// cells of the old.
    pub(super) fn split(&mut self, above: Money) {
        if self.bands.iter().all(|band| band.above != Some(above)) {
            let at = self.band_of(above);
            let cells = self.bands[at].cells.clone();
            self.bands.insert(at + 1, Band { above: Some(above), cells });
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Tables {
    pub general: Row,
    pub people: Vec<Row>,
    /// The names of the bodies' columns in "Who decides what?", from left to right. A request
    /// usually visits the bodies in this order.
    pub columns: Vec<String>,
    pub kinds: Vec<Kind>,
    /// The errors found in the tables so far. Writing the tables adds any further errors, and then
    /// rejects them with the whole list.
    pub faults: Faults,
}

impl Tables {
    pub(super) fn currency(&self) -> &str {
        self.general.get(Field::Currency)
    }

    /// Finds a row by its path. The empty path names the general values above the tables.
    pub(super) fn row(&self, path: &str) -> Option<&Row> {
        self.rows().find(|row| row.path == path)
    }

    pub(super) fn rows(&self) -> impl Iterator<Item = &Row> {
        let kinds = self.kinds.iter().map(|kind| &kind.row);
        [&self.general].into_iter().chain(&self.people).chain(kinds)
    }

    /// Returns the names of the people, or of the decisions, as `field` says.
    pub(super) fn names(&self, field: Field) -> impl Iterator<Item = &str> {
        self.rows().map(move |row| row.get(field)).filter(|name| !name.is_empty())
    }

    pub(super) fn named(&self, field: Field, name: &str) -> Option<&Row> {
        self.rows().find(|row| !name.is_empty() && is_same_name(row.get(field), name))
    }

    /// Finds the row that has the name of a row of other tables.
    pub(super) fn namesake(&self, row: &Row) -> Option<&Row> {
        let has = |own: &Row, field| is_same_name(own.get(field), row.get(field));
        self.rows().find(|own| has(own, Field::Name) && has(own, Field::Decision))
    }

    pub(super) fn rows_mut(&mut self) -> impl Iterator<Item = &mut Row> {
        let kinds = self.kinds.iter_mut().map(|kind| &mut kind.row);
        [&mut self.general].into_iter().chain(&mut self.people).chain(kinds)
    }

    /// Finds a filled cell of "Who decides what?" by the path of its kind, its band and its column.
    pub(super) fn word(&self, path: &str, above: Option<Money>, column: &str) -> Option<&Word> {
        let kind = self.kind_at(path)?;
        kind.bands.iter().find(|band| band.above == above)?.cells.get(column)
    }

    /// Finds the row of a group or body in "Who is there?" by name, ignoring case.
    pub(super) fn person(&self, name: &str) -> Option<&Row> {
        self.people.iter().find(|row| is_same_name(row.name(), name))
    }

    /// Finds the rows of the groups and bodies in a list such as `A, B and C`. Returns `None` if a
    /// name is unknown or repeated.
    pub(super) fn people_in(&self, list: &str) -> Option<Vec<&Row>> {
        const SEPARATORS: [&str; 6] = [", and ", ",", ";", " and ", " & ", " + "];

        let list = list.to_lowercase();
        let mut rest = list.as_str();
        let mut rows = Vec::new();
        while !rest.is_empty() {
            let after = |row: &Row| {
                let tail = rest.strip_prefix(&row.name().to_lowercase())?;
                if tail.is_empty() {
                    Some(tail)
                } else {
                    SEPARATORS.iter().find_map(|it| tail.strip_prefix(it))
                }
            };
            // A name may itself contain a comma, or `and`.
            let unused = self.people.iter().filter(|row| !rows.contains(row));
            let (row, tail) = unused
                .filter_map(|row| Some((row, after(row)?)))
                .min_by_key(|(_, tail)| tail.len())?;
            rows.push(row);
            rest = tail.trim_start();
        }
        Some(rows)
    }

    /// Returns whether two lists name the same rows, in any order.
    pub(super) fn are_same_people(&self, lists: [&str; 2]) -> bool {
        let [one, other] = lists.map(|list| self.people_in(list));
        one.zip(other).is_some_and(|(one, other)| {
            one.len() == other.len() && one.iter().all(|row| other.contains(row))
        })
    }

    /// Returns the rows named in the cell "chosen from" of `row`, or in "elected by" if the former
    /// is empty. Returns no rows if the cell is not a list of known names, as with `also Staff`.
    pub(super) fn sources_of(&self, row: &Row) -> Vec<&Row> {
        self.people_in(row.source()).unwrap_or_default()
    }

    pub(super) fn kind(&self, name: &str) -> Option<&Kind> {
        self.kinds.iter().find(|kind| is_same_name(kind.row.name(), name))
    }

    pub(super) fn kind_at(&self, path: &str) -> Option<&Kind> {
        self.kinds.iter().find(|kind| kind.row.path == path)
    }

    /// Returns whether a body votes in some cell of its column.
    pub(super) fn votes(&self, column: &str) -> bool {
        self.words_of(column).any(|word| word.rule.mechanism() == "vote")
    }

    pub(super) fn words_of<'t>(&'t self, column: &'t str) -> impl Iterator<Item = &'t Word> {
        let bands = self.kinds.iter().flat_map(|kind| &kind.bands);
        bands.filter_map(move |band| band.cells.get(column))
    }
}

pub(super) fn is_same_name(one: &str, other: &str) -> bool {
    one.to_lowercase() == other.to_lowercase()
}

pub(super) fn quoted(text: &str) -> String {
    format!("\u{2018}{}\u{2019}", visible(text))
}

fn place(row: &str, column: &str) -> String {
    if row.is_empty() {
        return quoted(column);
    }
    format!("Row {}, column {}", quoted(row), quoted(column))
}

/// Returns whether a cell is like `3-Feb`, `Feb-03` or `02/03/2027`.
fn looks_like_a_date(cell: &str) -> bool {
    let parts: Vec<&str> = cell.split(['-', '/', '.']).map(str::trim).collect();
    let n_numbers = parts.iter().filter(|part| part.parse::<u32>().is_ok()).count();
    let has_month =
        parts.iter().any(|part| part.chars().count() == 3 && part.chars().all(char::is_alphabetic));
    (2..=3).contains(&parts.len()) && (n_numbers == 3 || has_month && n_numbers == parts.len() - 1)
}

/// Returns whether a cell is like `50% + 1`, which of five people can mean three or four.
fn is_half_plus_one(cell: &str) -> bool {
    let text = cell.to_lowercase().replace(' ', "").replace("plus", "+").replace("one", "1");
    text.starts_with("50%+1") || text.starts_with("half+1")
}

pub(super) fn refusal(row: &str, column: &str, expected: &str, found: &str) -> Rejection {
    let hint = if looks_like_a_date(found) {
        " That looks like a date, which spreadsheets make of fractions: write \u{2018}two thirds\u{2019}, or a percentage."
    } else if is_half_plus_one(found) {
        " For a simple majority, write \u{2018}more than half\u{2019}."
    } else {
        ""
    };
    let found = if found.is_empty() { "nothing".to_owned() } else { quoted(found) };
    Rejection::invalid(format!("{}: expected {expected}, found {found}.{hint}", place(row, column)))
}
