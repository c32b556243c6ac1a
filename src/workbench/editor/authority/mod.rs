//! The two tables, "Who is there?" and "Who decides what?": an editable view of a scenario's text.
//!
//! ```text
//!   text --read--> Tables --edit or paste--> Tables --write what differs--> text
//! ```
//!
//! The first table has a row for each group or body. The second has a row for each *band*, a range
//! of costs within a kind of decision, and a column for each body. A cell holds a *word*, such as
//! "two sign", which stands for a stage of the route. These rows, and the sentences that describe
//! them, match the reports' table of who decides what.
//!
//! Start with `tables`, the data model, and then `apply` in this file.
//!
//! - `read` builds the tables from a scenario, with `stages`, `columns` and `seats`.
//! - `edits` applies one edit from the page. `text` copies and pastes tab-separated text; `margins`
//!   drops its remarks and totals, and `faults` collects its errors.
//! - `values`, `word`, `shares`, `payments`, `exit` and `aims` parse and format cells.
//! - `write` changes the scenario, and `view` builds the JSON for the page.
//!
//! Every value has one standard spelling, so equal rows mean that nothing changed. Only differences
//! are written, which preserves comments and the keys that no cell shows. A *circumstance*, such as
//! turnout, is not a rule: editing it corrects the present rules, so that no amendment is credited
//! with it.

mod aims;
mod columns;
mod edits;
mod exit;
mod faults;
mod margins;
mod payments;
mod read;
mod readback;
mod seats;
mod shares;
mod stages;
mod tables;
mod text;
mod values;
mod view;
mod word;
mod write;

pub(super) use edits::TableEdit;
pub(super) use readback::describe_other_readings;
pub(crate) use text::describe_left_out;
pub(super) use view::view;

use crate::edit::key_of;
use crate::rejection::Rejection;
use crate::session::{NamedProposal, Session, Side};
use folkmoot_base::text::visible;
use folkmoot_base::units::Money;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::{self, AuthorityTable};
use stages::votes_of;
use std::sync::Arc;
use tables::{Field, Row, Tables};
use text::EarlierForm;
use values::Manner;

/// The starter tables, as tab-separated text, that "From your bylaws" on the start page opens.
const FIRST_TABLES: &str = "\
currency\t€
name\tpeople\teach pays\tchosen from\tdecides\tquorum
Board\t5\t\tMembers\tevery month\t3
Members\t50\t20 a month\t\tevery year\t20 %
decision\tasked by\ta year\ttypically\tBoard\tMembers
Purchase\tBoard\tabout 24\t300\tmajority
";

/// The tables as they were last edited. They keep what a scenario cannot hold yet: the ballot terms
/// of a body that votes in no stage, a cost band with the same cells as its neighbour, and the
/// order of empty columns.
#[derive(Default)]
pub(super) struct Unwritten {
    tables: Tables,
    revision: u64,
}

/// Returns the scenario text that pasted tables describe, or a starter scenario if `pasted` is
/// empty.
pub(crate) fn scenario_text(pasted: &str) -> Result<String, Rejection> {
    let pasted = if pasted.is_empty() { FIRST_TABLES } else { pasted };
    let mut tables = text::paste(pasted, &Tables::default())?;
    write::complete(&mut tables)?;

    let text = write::write(write::BLANK, &Tables::default(), &tables)?;
    Scenario::parse("our-rules", &text)?;
    Ok(text)
}

/// Applies an edit of the tables. A proposed edit changes only the draft. Any other edit, or an
/// edit of a circumstance, corrects the present rules, and also the draft and the kept proposals
/// unless they have amended that value. A row that only the draft has is always edited there.
pub(super) fn apply(
    session: &mut Session,
    unwritten: &mut Unwritten,
    edit: &TableEdit,
    is_proposed: bool,
) -> Result<(), Rejection> {
    session.valid_pair()?;
    let is_circumstance =
        matches!(edit, TableEdit::SetRow { field, .. } if field.is_circumstance());
    let is_proposed = is_proposed && !is_circumstance;

    let control = edit.control().map(|control| format!("tables {is_proposed} {control}"));
    let mut texts = session.before_edits_of(control.as_deref()).clone();
    let sides = [session.load_side(&texts[0], None)?, session.load_side(&texts[1], None)?];
    let earlier = match edit {
        TableEdit::PasteTables { text } => EarlierForm::of(text),
        _ => None,
    };
    let rows = common_table(session, &sides).rows;
    let editor = Editor { session, unwritten, edit, earlier, rows };
    let old = sides.each_ref().map(|side| editor.tables(side));

    // A row that only the draft has is edited there.
    let own = usize::from(is_proposed || !edit.fits(&old[0]));
    let wanted = edited(&old[own], edit)?;
    if own == 1 && wanted.faults.is_empty() && matches!(edit, TableEdit::PasteTables { .. }) {
        wanted.refuse_other_circumstances(&old[1])?;
    }

    if wanted != old[own] {
        texts[own] =
            if own == 0 && wanted.faults.is_empty() && editor.may_start_afresh(&sides, &old[0]) {
                scenario_text(&text::copy(&wanted))?
            } else {
                written(session, &sides[own], &old[own], &wanted)?
            };
    }

    let mut named = session.named.clone();
    if own == 0 && sides[0].text == sides[1].text {
        texts[1] = texts[0].clone();
    } else if own == 0 && wanted != old[0] {
        texts[1] = editor.follow(&old[0], &sides[1])?;
    }
    if own == 0 && texts[0] != session.texts[0] {
        named = editor.kept_proposals(&texts[0])?;
    }

    session.change_with_amendments(texts, named, control);
    *unwritten = Unwritten { tables: wanted, revision: session.revision };
    Ok(())
}

/// Builds one table of who decides what for the baseline, the draft and the kept proposals that
/// still load, so that all of them share the same cost bands.
fn common_table(session: &Session, sides: &[Arc<Side>; 2]) -> AuthorityTable {
    let kept = session.named.iter().filter_map(|proposal| session.named_sides(proposal).ok());
    let all: Vec<Arc<Side>> = sides.iter().cloned().chain(kept.map(|[_, side]| side)).collect();
    AuthorityTable::of(&all.iter().map(|side| &side.scenario).collect::<Vec<_>>())
}

/// An edit of the tables, with the session and the shared rows that are needed to apply it to each
/// rule set.
struct Editor<'e> {
    session: &'e Session,
    unwritten: &'e Unwritten,
    edit: &'e TableEdit,
    /// Set if the edit pastes tables of an earlier version.
    earlier: Option<EarlierForm>,
    rows: Vec<authority::Row>,
}

impl Editor<'_> {
    fn tables(&self, side: &Side) -> Tables {
        let tables = read::tables(side, &self.rows, self.earlier.as_ref());
        shown(side, tables, self.unwritten, self.session.revision)
    }

    /// Returns whether the scenario may be regenerated from the tables: it says nothing beyond
    /// them, there is no amendment or event that could refer to its keys, and the edit renames no
    /// motion. A regenerated text does not depend on the order of the edits.
    fn may_start_afresh(&self, [baseline, draft]: &[Arc<Side>; 2], tables: &Tables) -> bool {
        // Written anew under another name, a motion would become an ordinary request.
        let renames_motion = matches!(self.edit, TableEdit::SetRow { row, field: Field::Decision, .. }
            if tables.kinds.iter().any(|kind| kind.row.path == *row && kind.streams.is_empty()));

        !renames_motion
            && baseline.text == draft.text
            && self.session.named.is_empty()
            && self.session.events.is_empty()
            && baseline.text.starts_with(write::BLANK)
            && scenario_text(&text::copy(tables)).is_ok_and(|text| text == baseline.text)
    }

    /// Returns an amendment's scenario text after the same correction as was made to the `present`
    /// tables. The text is unchanged if the amendment lacks the row or has changed the edited
    /// value. Fails if the correction pastes whole tables, or cannot be applied to the amendment.
    fn follow(&self, present: &Tables, proposal: &Side) -> Result<String, Rejection> {
        if matches!(self.edit, TableEdit::PasteTables { .. }) {
            return Err(Rejection::invalid(
                "These tables would replace the amendments too. Paste them under \u{2018}Proposed\u{2019}, or first take the draft back and remove the kept amendments.",
            ));
        }

        let old = self.tables(proposal);
        if !self.edit.fits(&old) || self.edit.target(present) != self.edit.target(&old) {
            return Ok(proposal.text.clone());
        }
        written(self.session, proposal, &old, &edited(&old, self.edit)?)
    }

    /// Returns the saved amendments, rebased on the corrected `baseline` text, with this edit
    /// applied unless they have changed the edited value. An amendment that no longer loads stays
    /// as it is. Fails if the edit cannot be applied to an amendment.
    fn kept_proposals(&self, baseline: &str) -> Result<Vec<NamedProposal>, Rejection> {
        let mut all = self.session.named.clone();
        for proposal in &mut all {
            let Ok([present, kept]) = self.session.named_sides(proposal) else { continue };
            let text =
                self.follow(&self.tables(&present), &kept).map_err(|Rejection(_, why)| {
                    let name = visible(&proposal.name);
                    Rejection::invalid(format!(
                        "This does not fit the kept amendment \u{2018}{name}\u{2019}. {why}"
                    ))
                })?;
            proposal.texts = [baseline.to_owned(), text];
        }
        Ok(all)
    }
}

fn edited(old: &Tables, edit: &TableEdit) -> Result<Tables, Rejection> {
    let mut tables = old.clone();
    match edit {
        TableEdit::SetRow { row, field, value } => tables.set_row(row, *field, value)?,
        TableEdit::SetCell { row, above, column, value } => {
            tables.set_cell(row, above.map(Money), column, value)?;
        }
        TableEdit::SetLimit { row, above, value } => tables.set_limit(row, Money(*above), value)?,
        TableEdit::SplitBand { row, value } => tables.split_band(row, value)?,
        TableEdit::AddPeople { name } => tables.add_people(name)?,
        TableEdit::AddDecision { name } => tables.add_decision(name)?,
        TableEdit::RemoveRow { row, above } => tables.remove_row(row, above.map(Money))?,
        TableEdit::MoveColumn { column, is_earlier } => tables.move_column(column, *is_earlier)?,
        TableEdit::PasteTables { text } => tables = text::paste(text, old)?,
    }

    if tables != *old {
        write::complete(&mut tables)?;
    }
    Ok(tables)
}

/// Returns a side's scenario text with the `old` tables changed to `new`. Fails if the text is
/// invalid, or if a cost band of a kind that has requests reads back with another number of cells
/// than in `new`.
fn written(
    session: &Session,
    side: &Side,
    old: &Tables,
    new: &Tables,
) -> Result<String, Rejection> {
    let text = write::write(&side.text, old, new)?;
    let result = session.load_side(&text, None).map_err(|problems| {
        Rejection::invalid(format!("The rules would be invalid. {}", Rejection::from(problems).1))
    })?;

    let found = read::tables(&result, &AuthorityTable::of(&[&result.scenario]).rows, None);
    for wanted in new.kinds.iter().filter(|kind| !kind.streams.is_empty()) {
        let Some(kind) = found.kinds.iter().find(|it| it.row.path == wanted.row.path) else {
            continue;
        };
        let is_as_wanted = |at: usize| {
            let cells = &kind.bands[kind.band_of(wanted.cost_in(at))].cells;
            cells.len() == wanted.bands[at].cells.len()
        };
        if !(0..wanted.bands.len()).all(is_as_wanted) {
            let reason = "a body decides twice on this route, so its cells cannot say it all";
            return Err(wanted.row.needs_details(Field::Decision, reason));
        }
    }
    Ok(text)
}

/// Returns the tables to display for a rule set: those read from its scenario, plus the `unwritten`
/// entries that the scenario cannot hold yet.
fn shown(side: &Side, mut tables: Tables, unwritten: &Unwritten, revision: u64) -> Tables {
    for row in &mut tables.people {
        let Some(entered) = unwritten.tables.person(row.name()) else { continue };
        // Those who only ask or elect keep the column that they were given, until a cell is filled.
        if row.path.starts_with("bodies.") && !columns::is_body(row) && columns::is_body(entered) {
            row.set(Field::Decides, Manner::AnyDay.to_string());
        }
        if awaits_its_ballot(side, row, entered) {
            for field in [Field::Decides, Field::Quorum, Field::Proxies, Field::TakePart] {
                row.set(field, entered.get(field));
            }
        }
    }

    if unwritten.revision == revision {
        for kind in &mut tables.kinds {
            let bands = unwritten.tables.kind(kind.row.name()).into_iter().flat_map(|it| &it.bands);
            bands.filter_map(|band| band.above).for_each(|above| kind.split(above));
        }
    }

    tables.columns = columns::listed(&tables, &unwritten.tables.columns);
    tables.columns = columns::in_order_of_routes(&tables, &side.authored);
    tables
}

/// Returns whether the user entered that a body decides by ballot, but the body votes in no stage
/// yet, so that the scenario cannot store the ballot's terms.
fn awaits_its_ballot(side: &Side, row: &Row, entered: &Row) -> bool {
    Manner::read(row.get(Field::Decides)) == Some(Manner::AnyDay)
        && matches!(Manner::read(entered.get(Field::Decides)), Some(Manner::Ballot(_)))
        && votes_of(&side.authored, key_of(&row.path)).is_empty()
}
