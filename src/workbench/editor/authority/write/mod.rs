//! Writes into a scenario what differs between two versions of its tables, and what follows from
//! that.
//!
//! `complete` first fills in the values that follow from others. `write`, the function to read
//! first, then parses the scenario into a tree, gives new rows their keys, edits the tree and
//! patches the text. A `Change` pairs a row's old and new values.
//!
//! - `people` writes groups, bodies, seats, elections and spending limits.
//! - `interests` writes payments, aims and the terms of exit.
//! - `manner` writes meetings or ballots, with their quorum, proxies and turnout.
//! - `kinds` writes the kinds of decision and their streams of requests.
//! - `routes` turns a kind's cells into stages.
//! - `links` repairs the links between stages, which no cell shows.
//!
//! Keys that the edit does not concern stay as they are, so an amendment contains only what was
//! proposed. Most errors are collected by row and reported together. The result may still be an
//! invalid scenario, so the caller must load it.

mod interests;
mod kinds;
mod links;
mod manner;
mod people;
mod routes;

use super::columns::{self, is_body};
use super::tables::{Field, Row, Tables, refusal};
use super::values::{Manner, ONCE, Quorum, Sum, USUAL_PERIOD, read_money};
use super::word::Rule;
use crate::edit::{Tree, amount_as_toml, join, move_above, part_names, quoted, rewrite};
use crate::editor::parts::free_key;
use crate::rejection::Rejection;
use folkmoot_base::text::{count, snake_case};
use folkmoot_base::units::Money;

/// The archetype of a new group, until it pledges money.
const USUAL_ARCHETYPE: &str = "community_representative";

/// The scenario text into which the tables are written if there is no scenario yet.
pub(super) const BLANK: &str = r#"# An organisation, written from the workbench's two tables. How its members behave is assumed.

schema   = 1
title    = "Our rules"
question = "Who decides what, and how much gets done?"
horizon  = "3 years"
seed     = 7
"#;

/// Returns the scenario `text`, whose tables are `old`, edited to have the tables `new`. Fails if
/// `new` has faults or a change cannot be written. The result is not checked, and may be an invalid
/// scenario.
pub(super) fn write(text: &str, old: &Tables, new: &Tables) -> Result<String, Rejection> {
    let before = Tree::parse("", text)?;
    let seat_fillers = new.rows_that_fill_seats();
    let mut tree = before.clone();
    let old = &write_new_names(&mut tree, old, new);
    let mut writer = Writer { tree, old, new: new.clone(), seat_fillers };
    writer.assign_keys();
    let general = Change { old: old.general.clone(), new: new.general.clone() };
    writer.write_general(&general);
    let written = writer.write_people();
    writer.new.faults.note("", written);
    writer.write_kinds();
    let written = writer.write_exit(&general);
    writer.new.faults.note("", written);
    writer.new.faults.check()?;

    writer.remove_people()?;
    writer.link_limits();
    writer.link_stages(&before);
    order_bodies(rewrite("", text, writer.tree)?)
}

/// Writes the new name of each renamed row, and returns the `old` tables with those names. A cell
/// that only repeats a new name then counts as unchanged.
fn write_new_names(tree: &mut Tree, old: &Tables, new: &Tables) -> Tables {
    let mut renamed = old.clone();
    for row in new.rows() {
        let Some(earlier) = old.row(&row.path).filter(|_| !row.path.is_empty()) else { continue };
        if earlier.name() == row.name() {
            continue;
        }

        tree.set(&join("names", row.key()), &quoted(row.name()));
        if row.has(Field::Name) {
            renamed.rename(earlier.name(), row.name());
        }
    }
    renamed
}

/// Moves each body above those that are chosen `among` it, as a scenario requires. Bodies that are
/// chosen among each other stay out of order, and loading reports them.
fn order_bodies(mut text: String) -> Result<String, Rejection> {
    let n_bodies = Tree::parse("", &text)?.entries_at("bodies").len();
    for _ in 0..n_bodies * n_bodies {
        let tree = Tree::parse("", &text)?;
        let bodies = tree.entries_at("bodies");
        let late_source = bodies.iter().enumerate().find_map(|(at, (key, body))| {
            Some((&bodies[at + 1..].iter().find(|(name, _)| body.lists("among", name))?.0, key))
        });

        match late_source.and_then(|(source, key)| move_above(&text, "bodies", source, key)) {
            Some(moved) => text = moved,
            None => break,
        }
    }
    Ok(text)
}

/// Fills in the table values that follow from others, such as a ballot for a body that votes, and
/// records contradictions in `tables.faults`. Fails if there is no kind of decision.
pub(super) fn complete(tables: &mut Tables) -> Result<(), Rejection> {
    for at in 0..tables.people.len() {
        let row = &tables.people[at];
        let checked = check_vote(tables, row).and_then(|()| check_numbers(tables, row));
        tables.faults.note_if_first(row.name(), checked);

        let votes = tables.votes(row.name());
        if votes && row.manner() == Some(Manner::AnyDay) {
            let ballot = Manner::Ballot(USUAL_PERIOD.to_owned());
            tables.people[at].set(Field::Decides, ballot.to_string());
        }
    }

    if tables.kinds.is_empty() {
        return Err(refusal("", "decision", "at least one", ""));
    }
    tables.columns = columns::listed(tables, &tables.columns);
    Ok(())
}

/// Refuses a row that has no vote if the first filled cell of its column holds a rule other than
/// "see Details".
fn check_vote(tables: &Tables, row: &Row) -> Result<(), Rejection> {
    match tables.words_of(row.name()).next() {
        Some(word) if !is_body(row) && !word.is_fixed() => {
            let expected = format!("when it decides, since a cell says \u{2018}{word}\u{2019}");
            Err(row.refusal(Field::Decides, &expected))
        }
        _ => Ok(()),
    }
}

/// Refuses a quorum, or a number of signatures or objections, that exceeds a body's people. Skips a
/// row that the scenario has already and that has members from other rows.
fn check_numbers(tables: &Tables, row: &Row) -> Result<(), Rejection> {
    // Others may sit beside the people of a row, unless those are all its own.
    if !row.path.is_empty() && row.has(Field::From) {
        return Ok(());
    }
    let Some(n_seats) = row.n_people() else { return Ok(()) };
    let expected = format!("at most {}, as it has no more people", count(n_seats));

    if matches!(row.quorum(), Some(Quorum::People(n)) if n > n_seats) {
        return Err(row.refusal(Field::Quorum, &expected));
    }
    for kind in &tables.kinds {
        for word in kind.bands.iter().filter_map(|band| band.cells.get(row.name())) {
            if matches!(word.rule, Rule::Sign(n) | Rule::Object(n, _) if n > n_seats) {
                return Err(refusal(kind.row.name(), row.name(), &expected, &word.to_string()));
            }
        }
    }
    Ok(())
}

struct Writer<'t> {
    tree: Tree,
    old: &'t Tables,
    new: Tables,
    /// The names of the rows that need a body to fill the seats of others.
    seat_fillers: Vec<String>,
}

/// A row before and after an edit. For an added row, `old` is empty.
struct Change {
    old: Row,
    new: Row,
}

impl Change {
    fn has(&self, field: Field) -> bool {
        self.old.get(field) != self.new.get(field)
    }

    fn is_new(&self) -> bool {
        self.old.path.is_empty()
    }

    fn path(&self, key: &str) -> String {
        self.new.at(key)
    }
}

fn as_toml(amount: Money) -> String {
    amount_as_toml(amount.major())
}

impl Writer<'_> {
    fn assign_keys(&mut self) {
        let mut taken = part_names(&self.tree);
        taken.push("organisation".to_owned());
        let mut key = |row: &Row, noun: &str| {
            let is_taken = |key: &str| taken.iter().any(|other| snake_case(other) == key);
            let key = free_key(row.name(), noun, &is_taken);
            taken.push(key.clone());
            key
        };

        for row in self.new.people.iter_mut().filter(|row| row.path.is_empty()) {
            row.path = join(if is_body(row) { "bodies" } else { "people" }, &key(row, "group"));
        }
        for kind in self.new.kinds.iter_mut().filter(|kind| kind.row.path.is_empty()) {
            kind.row.path = join("decisions", &key(&kind.row, "decision"));
        }
    }

    fn set(&mut self, path: &str, toml: &str) {
        self.tree.set(path, toml);
    }

    fn set_text(&mut self, path: &str, text: &str) {
        self.set(path, &quoted(text));
    }

    fn set_names(&mut self, path: &str, names: &[impl AsRef<str>]) {
        let names: Vec<String> = names.iter().map(|name| quoted(name.as_ref())).collect();
        self.set(path, &format!("[{}]", names.join(", ")));
    }

    fn remove(&mut self, path: &str) {
        self.tree.put(path, None);
    }

    fn remove_if_empty(&mut self, path: &str) {
        if self.tree.at(path) == Some(&Tree::Table(Vec::new())) {
            self.remove(path);
        }
    }

    /// Returns the dotted paths of the entries in a top-level section of the scenario, such as
    /// `people`.
    fn paths_in(&self, section: &str) -> Vec<String> {
        self.tree.entries_at(section).iter().map(|(key, _)| join(section, key)).collect()
    }

    fn write_general(&mut self, change: &Change) {
        let currency = change.new.get(Field::Currency);

        for (field, path) in
            [(Field::Currency, "currency"), (Field::Organisation, "names.organisation")]
        {
            match change.new.get(field) {
                _ if !change.has(field) => {}
                "" => self.remove(path),
                text => self.set_text(path, text),
            }
        }

        // A title that only repeats the organisation's name follows it.
        let [old_name, name] = [&change.old, &change.new].map(|row| row.get(Field::Organisation));
        if !name.is_empty() && self.tree.text_at("title") == Some(old_name) {
            self.set_text("title", name);
        }

        if change.has(Field::Balance) {
            let balance = read_money(change.new.get(Field::Balance), currency);
            self.tree.set_or_remove("treasury.balance", balance.filter(|it| it.0 > 0).map(as_toml));
        }
        if change.has(Field::Costs) {
            let costs = Sum::read(change.new.get(Field::Costs), currency, ONCE);
            self.write_recurring("treasury.costs", costs.as_ref().filter(|it| it.amount.0 > 0));
        }
        if change.has(Field::Balance) || change.has(Field::Costs) {
            self.remove_if_empty("treasury");
        }
    }

    fn write_recurring(&mut self, path: &str, sum: Option<&Sum>) {
        let Some(Sum { amount, every: Some(every) }) = sum else { return self.remove(path) };
        self.set(&format!("{path}.amount"), &as_toml(*amount));
        self.set_text(&format!("{path}.every"), every);
    }

    /// Returns the row of the body that the cell `field` of `row` names. Fails if the cell names no
    /// body.
    fn body_named_by(&self, row: &Row, field: Field) -> Result<Row, Rejection> {
        let body = self.new.person(row.get(field)).filter(|it| !it.is_group());
        body.cloned().ok_or_else(|| row.refusal(field, "a name from the first table"))
    }
}
