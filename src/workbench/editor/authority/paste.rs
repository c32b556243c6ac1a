//! Turns pasted tables into the edits that would type their changed cells.
//!
//! A pasted row is known only by its name. So where one row is gone and another is new, the user
//! says whether it was renamed. The currency, the names and the new rows come first, because the
//! other cells refer to them.

use super::edits::REMOVE_FROM;
use super::readback::{describe_other_readings, describe_rows};
use super::rule_sets::{RuleSets, on_screen};
use super::sheet::Sheet;
use super::table_edit::TableEdit;
use super::tables::{Field, Row, Tables, quoted};
use super::text::{self, EarlierForm};
use super::{apply_edits, scenario_text, typing, write};
use crate::editor::parts::{self, PartKind};
use crate::rejection::Rejection;
use crate::session::Session;
use serde::{Deserialize, Serialize};

/// Both tables, as a spreadsheet has copied them.
#[derive(Clone, Deserialize)]
pub struct Paste {
    text: String,
    /// For each of the [`Paste::questions`], the row's name so far; empty for a new row.
    #[serde(default)]
    earlier_names: Vec<String>,
}

/// A pasted row that is either new, or one of the missing rows under another name.
#[derive(Serialize)]
pub(crate) struct Question {
    field: Field,
    name: String,
    missing: Vec<String>,
}

impl Paste {
    /// Returns what the user must answer before the tables can be pasted.
    pub(crate) fn questions(
        &self,
        session: &Session,
        is_proposed: bool,
    ) -> Result<Vec<Question>, Rejection> {
        let sheet = Sheet::read(&self.text)?;
        let tables = shown(session, &sheet, is_proposed)?;

        // The starter tables have nothing that a renamed row could keep.
        let mut questions = Vec::new();
        if session.texts[1].starts_with(write::BLANK) && session.texts[1] == scenario_text("")? {
            return Ok(questions);
        }
        for field in [Field::Name, Field::Decision] {
            let mut missing: Vec<String> = tables.names(field).map(str::to_owned).collect();
            missing.retain(|name| !sheet.has_row(field, name));

            // The removal from a body follows the body's name.
            let mut names = sheet.new_names(field, &tables);
            let follows = |name: &str, it: &Question| name == format!("{REMOVE_FROM}{}", it.name);
            names.retain(|name| !questions.iter().any(|it| follows(name, it)));
            if !missing.is_empty() {
                let ask = |name| Question { field, name, missing: missing.clone() };
                questions.extend(names.into_iter().map(ask));
            }
        }
        Ok(questions)
    }

    /// Makes the edits, and returns sentences on what was left out, renamed, added or removed, and
    /// on the cells that read other than they were pasted.
    pub(super) fn apply(
        &self,
        session: &mut Session,
        is_proposed: bool,
    ) -> Result<Vec<String>, Rejection> {
        let mut sheet = Sheet::read(&self.text)?;
        let mut sentences = Vec::from_iter(sheet.describe_left_out());

        let questions = self.questions(session, is_proposed)?;
        correct_spelling(session, &mut sheet, is_proposed)?;
        for (at, question) in questions.iter().enumerate() {
            let earlier = self.earlier_names.get(at);
            sentences.extend(rename(session, &mut sheet, question, earlier, is_proposed)?);
        }

        let before = shown(session, &sheet, is_proposed)?;
        add_rows(session, &before, &text::paste(&sheet, &before)?, is_proposed)?;

        let start = shown(session, &sheet, is_proposed)?;
        let wanted = text::paste(&sheet, &start)?;
        let edits = typing::edits_between(&before, start, &wanted)?;
        apply_edits(session, &edits, is_proposed, None, EarlierForm::of(&sheet).as_ref())?;

        sentences.extend(describe_rows(&before, &wanted));
        sentences.extend(describe_other_readings(&sheet, &on_screen(session, is_proposed)?));
        Ok(sentences)
    }
}

/// Returns the tables that "Copy both tables" gives, in the form of the pasted ones.
fn shown(session: &Session, sheet: &Sheet, is_proposed: bool) -> Result<Tables, Rejection> {
    let sets = RuleSets::of(session, session.content(), EarlierForm::of(sheet).as_ref())?;
    Ok(sets.sides[usize::from(is_proposed)].tables.clone())
}

/// Corrects the currency, and the capitals of names.
fn correct_spelling(
    session: &mut Session,
    sheet: &mut Sheet,
    is_proposed: bool,
) -> Result<(), Rejection> {
    let tables = on_screen(session, is_proposed)?;
    let mut edits = Vec::new();
    for name in sheet.people.column(Field::Name) {
        let row = tables.person(name).filter(|row| row.name() != name);
        edits.extend(row.map(|row| TableEdit::of(row, Field::Name, name)));
    }

    let old = tables.currency().trim();
    let sign = sheet.currency_sign().map(String::from);
    if let Some(new) = sheet.currency().map(str::to_owned).or(sign).filter(|new| new != old) {
        sheet.change_currency(old, &new);
        edits.push(TableEdit::of(&tables.general, Field::Currency, &new));
    }
    apply_edits(session, &edits, is_proposed, None, None)
}

/// Gives the row `earlier` its pasted name, in the rules and wherever the sheet still has the old.
fn rename(
    session: &mut Session,
    sheet: &mut Sheet,
    Question { field, name, missing }: &Question,
    earlier: Option<&String>,
    is_proposed: bool,
) -> Result<Option<String>, Rejection> {
    if earlier.is_some_and(String::is_empty) {
        return Ok(None);
    }

    let tables = on_screen(session, is_proposed)?;
    let row = earlier.filter(|it| missing.contains(it)).and_then(|it| tables.named(*field, it));
    let row = row.ok_or_else(|| {
        let name = quoted(name);
        Rejection::invalid(format!(
            "Say whether {name} is new, or which row it renames. A row can take only one name."
        ))
    })?;

    sheet.rename(&tables, *field, row.name(), name);
    apply_edits(session, &[TableEdit::of(row, *field, name)], is_proposed, None, None)?;
    Ok(Some(format!("{} is now called {}.", quoted(row.name()), quoted(name))))
}

/// Adds the rows that only `wanted` has. One that asks for what teams ask for is a further team.
fn add_rows(
    session: &mut Session,
    before: &Tables,
    wanted: &Tables,
    is_proposed: bool,
) -> Result<(), Rejection> {
    wanted.faults.check()?;
    let of_teams = wanted.kinds.iter().filter(|it| it.streams.iter().any(|it| it.is_of_team()));
    let askers = of_teams.filter_map(|kind| wanted.people_in(kind.row.get(Field::AskedBy)));
    let teams: Vec<&Row> = askers.flatten().collect();

    let mut edits = Vec::new();
    for row in wanted.people.iter().filter(|row| before.person(row.name()).is_none()) {
        if teams.contains(&row) {
            parts::add(session, PartKind::Team, row.name(), "")?;
        } else {
            edits.push(TableEdit::AddPeople { name: row.name().to_owned() });
        }
    }
    for name in wanted.names(Field::Decision).filter(|name| before.kind(name).is_none()) {
        edits.push(TableEdit::AddDecision { name: name.to_owned() });
    }
    apply_edits(session, &edits, is_proposed, None, None)
}
