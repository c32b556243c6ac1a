//! Writes edited tables into the rule sets of a session: into the draft alone, or as a correction
//! into the present rules, the draft and the kept amendments.

use super::table_edit::TableEdit;
use super::tables::{Field, Tables, quoted};
use super::text::{self, EarlierForm};
use super::{read, scenario_text, unwritten, write};
use crate::editor::shared_requests::shared_anew;
use crate::rejection::Rejection;
use crate::session::{Session, SessionContent, Side, Unwritten};
use folkmoot_explain::authority::{AuthorityTable, Row};
use std::sync::Arc;

/// A rule set with its tables as the page shows them.
pub(super) struct RuleSet {
    side: Arc<Side>,
    unwritten: Unwritten,
    pub tables: Tables,
}

/// A rule set after an edit.
#[derive(Clone, PartialEq)]
struct Written {
    text: String,
    unwritten: Unwritten,
}

/// The rule sets from which an edit of the tables starts. All have the same cost bands.
pub(super) struct RuleSets<'s> {
    session: &'s Session,
    content: SessionContent,
    /// The baseline and the draft.
    pub sides: [RuleSet; 2],
    /// The kept amendments; `None` for one that no longer applies.
    kept: Vec<Option<RuleSet>>,
}

impl RuleSet {
    fn new(
        side: Arc<Side>,
        unwritten: &Unwritten,
        rows: &[Row],
        form: Option<&EarlierForm>,
    ) -> Self {
        let tables = unwritten::shown(&side, read::tables(&side, rows, form), unwritten);
        RuleSet { side, unwritten: unwritten.clone(), tables }
    }

    fn unchanged(&self) -> Written {
        Written { text: self.side.text.clone(), unwritten: self.unwritten.clone() }
    }
}

/// Returns the tables of the baseline or the draft, with only its own cost bands.
pub(super) fn on_screen(session: &Session, is_proposed: bool) -> Result<Tables, Rejection> {
    let at = usize::from(is_proposed);
    let side = &session.valid_pair()?.sides[at];
    Ok(unwritten::shown(side, own_tables(side), &session.unwritten[at]))
}

fn own_tables(side: &Side) -> Tables {
    read::tables(side, &AuthorityTable::of(&[&side.scenario]).rows, None)
}

impl<'s> RuleSets<'s> {
    /// Reads the tables of each rule set in `content`. With `form`, they say only what pasted
    /// tables of an earlier version can.
    pub(super) fn of(
        session: &'s Session,
        content: SessionContent,
        form: Option<&EarlierForm>,
    ) -> Result<RuleSets<'s>, Rejection> {
        let [baseline, draft] = &content.texts;
        let sides = [session.load_side(baseline, None)?, session.load_side(draft, None)?];
        let mut kept = Vec::new();
        for proposal in &content.named {
            let side =
                session.amended(baseline, proposal).and_then(|it| session.load_side(&it, None));
            kept.push(side.ok());
        }

        let all = sides.iter().chain(kept.iter().flatten());
        let rows = AuthorityTable::of(&all.map(|side| &side.scenario).collect::<Vec<_>>()).rows;
        let read = |side, at: usize| RuleSet::new(side, &content.unwritten[at], &rows, form);

        let sides = [0, 1].map(|at| read(sides[at].clone(), at));
        let kept = kept.into_iter().map(|side| Some(read(side?, 0))).collect();
        Ok(RuleSets { session, content, sides, kept })
    }

    /// Returns the content after some edits of the tables of the draft or the present rules.
    ///
    /// A proposed edit changes only the draft, and so does an edit of a row that only it has. Any
    /// other edit, or one of a circumstance, is a correction. Each rule set takes that, except
    /// where it has a value of its own.
    pub(super) fn edited(
        self,
        edits: &[TableEdit],
        is_proposed: bool,
    ) -> Result<SessionContent, Rejection> {
        let [mut present, mut proposed] = self.sides.each_ref().map(|set| set.tables.clone());
        let mut corrections = Vec::new();
        for edit in edits {
            let shown = if is_proposed { proposed.clone() } else { present.clone() };
            let is_correction = !is_proposed || edit.changes_a_circumstance(&shown);
            if is_correction && edit.fits(&present) && edit.fits(&shown) {
                present = corrected(present, edit, &shown)?;
                proposed = corrected(proposed, edit, &shown)?;
                corrections.push((edit, shown));
            } else {
                proposed = edit.applied_to(&proposed)?;
            }
        }

        let [baseline, draft] = &self.sides;
        let is_one_set = baseline.unchanged() == draft.unchanged() && self.kept.is_empty();
        if is_one_set
            && present == proposed
            && present != baseline.tables
            && self.may_start_afresh(&present)
        {
            let written =
                self.read_back(baseline, &present, scenario_text(&text::copy(&present))?)?;
            return Ok(with_sides(self.content, [written.clone(), written]));
        }

        let written = [self.write(baseline, &present)?, self.write(draft, &proposed)?];
        let mut content = with_sides(self.content.clone(), written);
        for (proposal, set) in content.named.iter_mut().zip(&self.kept) {
            let Some(set) = set.as_ref().filter(|_| !corrections.is_empty()) else { continue };
            if self.session.with_what_ifs_of(proposal, &content.texts[0]).is_some() {
                continue;
            }

            let follow =
                |tables, (edit, shown): &(&TableEdit, Tables)| corrected(tables, edit, shown);
            let wanted = corrections.iter().try_fold(set.tables.clone(), follow);
            let written =
                wanted.and_then(|it| self.write(set, &it)).map_err(|Rejection(_, why)| {
                    let name = quoted(&proposal.name);
                    Rejection::invalid(format!(
                        "This does not fit the kept amendment {name}. {why}"
                    ))
                })?;
            proposal.texts = [content.texts[0].clone(), written.text];
        }
        if corrections.len() == edits.len() {
            content.texts = self.session.with_same_what_ifs(content.texts);
        }
        Ok(content)
    }

    /// Returns whether the scenario may be regenerated from the tables `wanted`: it says nothing
    /// beyond its tables, no event could refer to its keys, and no motion is renamed. A regenerated
    /// text does not depend on the order of the edits.
    fn may_start_afresh(&self, wanted: &Tables) -> bool {
        let RuleSet { side, tables, .. } = &self.sides[0];

        // Written anew under another name, a motion would become an ordinary request.
        let renames_motion = tables.kinds.iter().filter(|it| it.streams.is_empty()).any(|motion| {
            let new = wanted.kind_at(&motion.row.path);
            new.is_some_and(|new| new.row.name() != motion.row.name())
        });

        !renames_motion
            && wanted.faults.is_empty()
            && self.content.events.is_empty()
            && side.text.starts_with(write::BLANK)
            && scenario_text(&text::copy(tables)).is_ok_and(|text| text == side.text)
    }

    /// Writes what differs between a rule set's tables and `wanted` into its scenario.
    fn write(&self, set: &RuleSet, wanted: &Tables) -> Result<Written, Rejection> {
        if *wanted == set.tables {
            return Ok(set.unchanged());
        }
        self.read_back(set, wanted, write::write(&set.side.text, &set.tables, wanted)?)
    }

    /// Checks the new `text` of a rule set, and finds what of `wanted` it does not hold. Fails if
    /// the text is invalid, or if a cost band of a kind that has requests reads back with another
    /// number of cells.
    fn read_back(
        &self,
        set: &RuleSet,
        wanted: &Tables,
        text: String,
    ) -> Result<Written, Rejection> {
        let invalid = |problems| {
            let why = Rejection::from(problems).1;
            Rejection::invalid(format!("The rules would be invalid. {why}"))
        };
        let written = self.session.load_side(&text, None).map_err(invalid)?;
        let text = shared_anew(&set.side, &written).map_err(invalid)?;
        let side = self.session.load_side(&text, None).map_err(invalid)?;

        let found = own_tables(&side);
        for entered in wanted.kinds.iter().filter(|kind| !kind.streams.is_empty()) {
            let Some(kind) = found.kind(entered.row.name()) else { continue };
            let is_as_wanted = |at: usize| {
                let cells = kind.cells_at(entered.cost_in(at));
                cells.len() == entered.bands[at].cells.len()
            };
            if !(0..entered.bands.len()).all(is_as_wanted) {
                let reason = "a body decides twice on this route, so its cells cannot say it all";
                return Err(entered.row.needs_details(Field::Decision, reason));
            }
        }

        let unwritten = unwritten::left_over(&side, &found, [&set.tables, wanted], &set.unwritten);
        Ok(Written { text, unwritten })
    }
}

/// Returns the tables of a rule set after a correction that the user has made in those `shown`.
fn corrected(tables: Tables, edit: &TableEdit, shown: &Tables) -> Result<Tables, Rejection> {
    match edit.carried_over(shown, &tables) {
        Some(edit) => edit.applied_to(&tables),
        None => Ok(tables),
    }
}

fn with_sides(content: SessionContent, [baseline, draft]: [Written; 2]) -> SessionContent {
    SessionContent {
        texts: [baseline.text, draft.text],
        unwritten: [baseline.unwritten, draft.unwritten],
        ..content
    }
}
