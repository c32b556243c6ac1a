//! The two tables, "Who is there?" and "Who decides what?": an editable view of a scenario's text.
//!
//! ```text
//!   text --read--> Tables --edits--> Tables --write what differs--> text
//! ```
//!
//! The first table has a row for each group or body. The second has a row for each *band*, a range
//! of costs within a kind of decision, and a column for each body. A cell holds a *word*, such as
//! "two sign", which stands for a stage of the route. These rows, and the sentences that describe
//! them, match the reports' table of who decides what.
//!
//! Start with `tables`, the data model, and then `apply` in this file.
//!
//! - `read` builds the tables from a scenario, with `stages`, `columns` and `seats`. `unwritten`
//!   adds what a scenario cannot hold yet.
//! - `table_edit` has the edits of the page, which `edits` and `names` carry out. `merge` carries a
//!   correction over to an amendment.
//! - `paste` and `typing` turn pasted tables into edits. `sheet` divides their text into cells,
//!   which `text` reads; `margins` drops remarks and totals, and `faults` collects errors.
//! - `values`, `word`, `shares`, `payments`, `exit` and `aims` parse and format cells.
//! - `rule_sets` takes edits to each rule set, and `write` changes its scenario.
//! - `readback` names what else has changed, and `view` builds the JSON for the page.
//!
//! Every value has one standard spelling, so equal rows mean that nothing changed. Only differences
//! are written, which preserves comments and the keys that no cell shows. A *circumstance*, such as
//! turnout, is not a rule: editing it corrects the present rules, so that no amendment is credited
//! with it.
//!
//! An edit changes only what the user changed, or its answer names what else changed.

mod aims;
mod columns;
mod edits;
mod exit;
mod faults;
mod margins;
mod merge;
mod names;
mod paste;
mod payments;
mod read;
mod readback;
mod rule_sets;
mod seats;
mod shares;
mod sheet;
mod stages;
mod table_edit;
mod tables;
mod text;
mod typing;
mod unwritten;
mod values;
mod view;
mod word;
mod write;

pub(crate) use paste::Paste;
pub(super) use view::view;

use crate::rejection::Rejection;
use crate::session::Session;
use folkmoot_engine::scenario::Scenario;
use rule_sets::{RuleSets, on_screen};
use sheet::Sheet;
use table_edit::TableEdit;
use tables::Tables;
use text::EarlierForm;

/// What the page can ask of the tables.
#[derive(serde::Deserialize)]
#[serde(rename_all = "snake_case", tag = "edit")]
pub enum TableRequest {
    PasteTables(Paste),
    #[serde(untagged)]
    Edit(TableEdit),
}

/// The starter tables, as tab-separated text, that "From your bylaws" on the start page opens.
const FIRST_TABLES: &str = "\
currency\t€
name\tpeople\teach pays\tchosen from\tdecides\tquorum
Board\t5\t\tMembers\tevery month\t3
Members\t50\t20 a month\t\tevery year\t20 %
decision\tasked by\ta year\ttypically\tBoard\tMembers
Purchase\tBoard\tabout 24\t300\tmajority
Change the rules\tMembers\t\t\t\ttwo thirds
";

/// Returns the scenario text that pasted tables describe, or a starter scenario if `pasted` is
/// empty.
pub(crate) fn scenario_text(pasted: &str) -> Result<String, Rejection> {
    let sheet = Sheet::read(if pasted.is_empty() { FIRST_TABLES } else { pasted })?;
    let mut tables = text::paste(&sheet, &Tables::default())?;
    write::complete(&mut tables)?;

    let text = write::write(write::BLANK, &Tables::default(), &tables)?;
    Scenario::parse("our-rules", &text)?;
    Ok(text)
}

/// Says what of the `pasted` tables a session that was made from them leaves out, or reads in
/// another way.
pub(crate) fn describe_opened_tables(session: &Session, pasted: &str) -> Result<String, Rejection> {
    if pasted.is_empty() {
        return Ok(String::new());
    }

    let sheet = Sheet::read(pasted)?;
    let readings = readback::describe_other_readings(&sheet, &on_screen(session, false)?);
    Ok(sheet.describe_left_out().into_iter().chain(readings).collect::<Vec<_>>().join(" "))
}

/// Applies an edit of the tables of the draft or the present rules, as one step. Returns sentences
/// on what else has changed.
pub(super) fn apply(
    session: &mut Session,
    request: &TableRequest,
    is_proposed: bool,
) -> Result<Vec<String>, Rejection> {
    let present = |session: &Session| (session.texts[0].clone(), session.unwritten[0].clone());
    let present_before = present(session);

    let mut sentences = match request {
        TableRequest::PasteTables(paste) => {
            session.as_one_step(|it| paste.apply(it, is_proposed))?
        }
        TableRequest::Edit(edit) => {
            let before = on_screen(session, is_proposed)?;
            let control = edit.control().map(|control| format!("tables {is_proposed} {control}"));
            apply_edits(session, std::slice::from_ref(edit), is_proposed, control, None)?;
            readback::describe_side_effects(edit, [&before, &on_screen(session, is_proposed)?])
        }
    };

    if is_proposed && present(session) != present_before {
        let sentence = "Names, teams and circumstances are no part of an amendment, so the present rules have changed too.";
        sentences.push(sentence.to_owned());
    }
    Ok(sentences)
}

/// Makes edits one after another. `control` names the field that makes them, if one does.
fn apply_edits(
    session: &mut Session,
    edits: &[TableEdit],
    is_proposed: bool,
    control: Option<String>,
    form: Option<&EarlierForm>,
) -> Result<(), Rejection> {
    if !edits.is_empty() {
        let sets = RuleSets::of(session, session.before_edits_of(control.as_deref()), form)?;
        session.change_content(sets.edited(edits, is_proposed)?, control);
    }
    Ok(())
}
