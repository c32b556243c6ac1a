//! Finds the entries of the tables that a scenario cannot hold yet, and shows them again.

use super::columns::{self, is_body};
use super::read::column_name;
use super::stages::{OWN_CELL, votes_of};
use super::tables::{Field, Kind, Row, Tables};
use super::values::{Manner, without_guess};
use crate::session::{Side, Terms, Unwritten};
use folkmoot_base::units::Money;

/// Returns the tables to display for a rule set: those `read` from its scenario, with the
/// `unwritten` entries that still apply.
pub(super) fn shown(side: &Side, read: Tables, unwritten: &Unwritten) -> Tables {
    let mut tables = read;
    for row in &mut tables.people {
        if let Some(terms) = unwritten.terms.get(row.key()) {
            show_terms(side, row, terms);
        }
    }

    for kind in &mut tables.kinds {
        for above in unwritten.splits.get(kind.row.key()).into_iter().flatten() {
            kind.split(Money(*above));
        }
    }

    if let Some(notice) = &unwritten.guessed_notice
        && without_guess(notice).1 == tables.general.get(Field::Notice)
    {
        tables.general.set(Field::Notice, notice);
    }

    let names = unwritten.columns.iter().filter_map(|key| column_name(&tables, key));
    tables.columns = ordered_columns(side, &tables, &names.map(str::to_owned).collect::<Vec<_>>());
    tables
}

/// Returns what an edit of the tables, from `old` to `wanted`, has left unwritten. `side` has the
/// new scenario, and `read` its tables.
pub(super) fn left_over(
    side: &Side,
    read: &Tables,
    [old, wanted]: [&Tables; 2],
    earlier: &Unwritten,
) -> Unwritten {
    let mut unwritten = Unwritten::default();
    for row in &read.people {
        let Some(terms) = wanted.person(row.name()).map(terms_of) else { continue };
        let mut shown = row.clone();
        show_terms(side, &mut shown, &terms);
        if shown != *row {
            unwritten.terms.insert(row.key().to_owned(), terms);
        }
    }

    for kind in &read.kinds {
        let Some(entered) = wanted.kind(kind.row.name()) else { continue };
        let before = old.kind_at(&entered.row.path);
        let is_split = |above: &Money| {
            kind.limits().all(|limit| limit != *above)
                && !before.is_some_and(|it| is_limit_of_another_set(it, *above, earlier))
        };
        let splits: Vec<u64> = entered.limits().filter(is_split).map(|above| above.0).collect();
        if !splits.is_empty() {
            unwritten.splits.insert(kind.row.key().to_owned(), splits);
        }
    }

    let notice = wanted.general.get(Field::Notice);
    if without_guess(notice) == (true, read.general.get(Field::Notice)) {
        unwritten.guessed_notice = Some(notice.to_owned());
    }

    let usual = shown(side, read.clone(), &unwritten);
    let columns = ordered_columns(side, &usual, &wanted.columns);
    if columns != usual.columns {
        let key = |name: &String| usual.person(name).map_or(OWN_CELL, |row| row.key());
        unwritten.columns = columns.iter().map(key).map(str::to_owned).collect();
    }
    unwritten
}

/// Returns whether a kind has a row above this cost only because another rule set has.
fn is_limit_of_another_set(kind: &Kind, above: Money, unwritten: &Unwritten) -> bool {
    let splits = unwritten.splits.get(kind.row.key());
    kind.limits().any(|limit| limit == above)
        && kind.limits_of_rules().all(|limit| limit != above)
        && splits.is_none_or(|splits| !splits.contains(&above.0))
}

/// Returns the names of the columns, in the `preferred` order as far as the routes allow.
fn ordered_columns(side: &Side, tables: &Tables, preferred: &[String]) -> Vec<String> {
    columns::in_order_of_routes(tables, columns::listed(tables, preferred), &side.authored)
}

fn terms_of(row: &Row) -> Terms {
    Terms {
        decides: row.get(Field::Decides).to_owned(),
        quorum: row.get(Field::Quorum).to_owned(),
        proxies: row.get(Field::Proxies).to_owned(),
        take_part: row.get(Field::TakePart).to_owned(),
    }
}

/// Puts the entered terms into the row of a body that decides nothing yet.
fn show_terms(side: &Side, row: &mut Row, terms: &Terms) {
    let Terms { decides, quorum, proxies, take_part } = terms;
    let Some(manner) = Manner::read(decides).filter(|it| *it != Manner::NoVote) else { return };

    // Those who only ask or elect keep the column that they were given, until a cell is filled.
    if row.has_body() && !is_body(row) {
        row.set(Field::Decides, Manner::AnyDay.to_string());
    }

    // A scenario states a ballot only in the steps in which the body votes.
    let awaits_its_ballot = matches!(manner, Manner::Ballot(_))
        && row.manner() == Some(Manner::AnyDay)
        && votes_of(&side.authored, row.key()).is_empty();
    if awaits_its_ballot {
        row.set(Field::Decides, decides);
        row.set(Field::Quorum, quorum);
        row.set(Field::Proxies, proxies);
        row.set(Field::TakePart, take_part);
    }
}
