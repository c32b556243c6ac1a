//! Replaces the tables on screen with pasted ones.
//!
//! A new currency and new names are corrections, and are made first, as if they had been typed into
//! their cells. The rows of the pasted tables are then found by their names.

use super::readback::{describe_other_readings, describe_rows};
use super::renames::{self, Rename};
use super::rule_sets::{RuleSets, on_screen};
use super::sheet::Sheet;
use super::table_edit::TableEdit;
use super::tables::Field;
use super::text::{self, EarlierForm};
use super::{apply_edit, write};
use crate::rejection::Rejection;
use crate::session::Session;
use folkmoot_base::text::visible;

/// Pastes both tables as one step. Returns sentences on what was left out, renamed, added or
/// removed, and on the cells that read other than they were pasted.
pub(super) fn apply(
    session: &mut Session,
    pasted: &str,
    is_proposed: bool,
) -> Result<Vec<String>, Rejection> {
    let mut sheet = Sheet::read(pasted)?;
    session.as_one_step(|session| {
        let mut sentences = Vec::new();
        sentences.extend(sheet.describe_left_out());

        correct_currency(session, &mut sheet, is_proposed)?;
        sentences.extend(rename_rows(session, &mut sheet, is_proposed)?);
        sentences.extend(replace_tables(session, &sheet, is_proposed)?);
        sentences.extend(describe_other_readings(&sheet, &on_screen(session, is_proposed)?));
        Ok(sentences)
    })
}

fn correct_currency(
    session: &mut Session,
    sheet: &mut Sheet,
    is_proposed: bool,
) -> Result<(), Rejection> {
    let Some(new) = sheet.currency().map(str::to_owned) else { return Ok(()) };
    let old = on_screen(session, is_proposed)?.currency().trim().to_owned();
    if new == old {
        return Ok(());
    }

    sheet.change_currency(&old, &new);
    let edit = TableEdit::SetRow { row: String::new(), field: Field::Currency, value: new };
    apply_edit(session, &edit, is_proposed)
}

/// Gives the renamed rows their new names, in the rules and wherever the sheet still has the old.
fn rename_rows(
    session: &mut Session,
    sheet: &mut Sheet,
    is_proposed: bool,
) -> Result<Vec<String>, Rejection> {
    let mut sentences = Vec::new();
    let mut tables = on_screen(session, is_proposed)?;

    for field in [Field::Name, Field::Decision] {
        let is_of_people = field == Field::Name;
        let find = if is_of_people { renames::of_people } else { renames::of_decisions };

        for Rename { old, new, .. } in find(sheet, &tables) {
            let row = if is_of_people {
                sheet.rename(&tables, &old, &new);
                tables.person(&old)
            } else {
                tables.kind(&old).map(|kind| &kind.row)
            };
            let Some(row) = row.map(|row| row.path.clone()) else { continue };

            sentences.push(format!(
                "\u{2018}{}\u{2019} is now called \u{2018}{}\u{2019}.",
                visible(&old),
                visible(&new)
            ));
            apply_edit(session, &TableEdit::SetRow { row, field, value: new }, is_proposed)?;
            tables = on_screen(session, is_proposed)?;
        }
    }
    Ok(sentences)
}

/// Writes what else differs, and returns sentences on the rows that are added or removed.
fn replace_tables(
    session: &mut Session,
    sheet: &Sheet,
    is_proposed: bool,
) -> Result<Vec<String>, Rejection> {
    let sets = RuleSets::of(session, session.content(), EarlierForm::of(sheet).as_ref())?;
    let old = &sets.sides[usize::from(is_proposed)].tables;
    let mut wanted = text::paste(sheet, old)?;
    if wanted != *old {
        write::complete(&mut wanted)?;
    }
    if wanted == *old {
        return Ok(Vec::new());
    }

    let sentences = describe_rows(old, &wanted);
    let content = if is_proposed {
        if wanted.faults.is_empty() {
            wanted.refuse_other_circumstances(old)?;
        }
        sets.amended(&wanted)?
    } else if sets.has_amendments() {
        return Err(Rejection::invalid(
            "These tables would replace the amendments too. Paste them under \u{2018}Proposed\u{2019}, or first take the draft back and remove the kept amendments.",
        ));
    } else {
        sets.replaced(&wanted)?
    };
    session.change_content(content, None);
    Ok(sentences)
}
