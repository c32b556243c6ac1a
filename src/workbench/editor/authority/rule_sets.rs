//! Writes edited tables into the rule sets of a session: into the draft alone, or as a correction
//! into the present rules, the draft and the kept amendments.

use super::table_edit::TableEdit;
use super::tables::{Field, Tables};
use super::text::{self, EarlierForm};
use super::{read, scenario_text, unwritten, write};
use crate::editor::shared_requests::shared_anew;
use crate::rejection::Rejection;
use crate::session::{Session, SessionContent, Side, Unwritten};
use folkmoot_base::text::visible;
use folkmoot_explain::authority::{AuthorityTable, Row};
use std::sync::Arc;

/// A rule set with its tables as the page shows them.
pub(super) struct RuleSet {
    side: Arc<Side>,
    unwritten: Unwritten,
    pub tables: Tables,
}

/// A rule set after an edit.
#[derive(Clone)]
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
            let side = proposal.applied_to(baseline).and_then(|it| session.load_side(&it, None));
            kept.push(side.ok());
        }

        let all = sides.iter().chain(kept.iter().flatten());
        let rows = AuthorityTable::of(&all.map(|side| &side.scenario).collect::<Vec<_>>()).rows;
        let read = |side, at: usize| RuleSet::new(side, &content.unwritten[at], &rows, form);

        let sides = [0, 1].map(|at| read(sides[at].clone(), at));
        let kept = kept.into_iter().map(|side| Some(read(side?, 0))).collect();
        Ok(RuleSets { session, content, sides, kept })
    }

    /// Returns whether the draft differs from the present rules, or an amendment is kept.
    pub(super) fn has_amendments(&self) -> bool {
        self.content.texts[0] != self.content.texts[1] || !self.kept.is_empty()
    }

    /// Returns the content in which the draft has the tables `wanted`.
    pub(super) fn amended(self, wanted: &Tables) -> Result<SessionContent, Rejection> {
        let draft = self.write(&self.sides[1], wanted)?;
        let baseline = self.sides[0].unchanged();
        Ok(with_sides(self.content, [baseline, draft]))
    }

    /// Returns the content in which the baseline and the draft, which must be the same, have the
    /// tables `wanted`.
    pub(super) fn replaced(self, wanted: &Tables) -> Result<SessionContent, Rejection> {
        let present = &self.sides[0];
        let written = if *wanted != present.tables && self.may_start_afresh(wanted) {
            self.read_back(present, wanted, scenario_text(&text::copy(wanted))?)?
        } else {
            self.write(present, wanted)?
        };
        Ok(with_sides(self.content, [written.clone(), written]))
    }

    /// Returns the content after a correction, which the user has made in the tables `shown`. Each
    /// rule set takes it, except where it has a value of its own.
    pub(super) fn corrected(
        self,
        edit: &TableEdit,
        shown: &Tables,
    ) -> Result<SessionContent, Rejection> {
        let [baseline, draft] = &self.sides;
        if !self.has_amendments() && baseline.unwritten == draft.unwritten {
            return self.replaced(&edit.applied_to(shown)?);
        }

        let follow = |set: &RuleSet| match edit.carried_over(shown, &set.tables) {
            Some(edit) => self.write(set, &edit.applied_to(&set.tables)?),
            None => Ok(set.unchanged()),
        };
        let mut content = with_sides(self.content.clone(), [follow(baseline)?, follow(draft)?]);

        for (proposal, set) in content.named.iter_mut().zip(&self.kept) {
            let Some(set) = set else { continue };
            let Written { text, .. } = follow(set).map_err(|Rejection(_, why)| {
                let name = visible(&proposal.name);
                Rejection::invalid(format!(
                    "This does not fit the kept amendment \u{2018}{name}\u{2019}. {why}"
                ))
            })?;
            if text != set.side.text || content.texts[0] != baseline.side.text {
                proposal.texts = [content.texts[0].clone(), text];
            }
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
            let new = wanted.kinds.iter().find(|kind| kind.row.path == motion.row.path);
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
                let cells = &kind.bands[kind.band_of(entered.cost_in(at))].cells;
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

fn with_sides(content: SessionContent, [baseline, draft]: [Written; 2]) -> SessionContent {
    SessionContent {
        texts: [baseline.text, draft.text],
        unwritten: [baseline.unwritten, draft.unwritten],
        ..content
    }
}
