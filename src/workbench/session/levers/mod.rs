//! The levers: rules with one value, such as a limit or the time to object, that a meeting
//! negotiates.
//!
//! Choosing a lever's value changes the draft. The offered values follow from the present rules, so
//! that they stay the same while the meeting tries them. If only the draft has the rule, they
//! follow from the draft.

mod assumption;
mod rights;
mod rule;

pub(crate) use assumption::Assumption;
pub(crate) use rule::{LeverRule, LeverValue};

use rights::Right;

use super::Side;
use super::proposals::limits_at;
use crate::edit::{Tree, apply, rewrite};
use crate::roles::{Step, usual_steps};
use folkmoot_base::sort::StableSort;
use folkmoot_engine::scenario::{Problems, number};
use folkmoot_runs::command_line::Edit;
use std::sync::Arc;

/// One rule of a draft, with the values that it can be given.
pub(crate) struct Lever<'s> {
    pub rule: LeverRule,
    /// The dotted path of the first scenario key that holds the rule's value. The same right in
    /// other steps moves with it, and so do the limits of other stages at the same boundary.
    pub path: String,
    /// The stage and body of the draft that the rule is about; `None` for a term of exit, and for a
    /// team's limit at which no stage begins.
    pub step: Option<Step<'s>>,
    /// The value under the present rules; `None` if they do not have this rule at the same place.
    pub present: Option<LeverValue>,
    pub proposed: LeverValue,
    /// The steps that a time to object or a quorum moves, as [`Lever::origin`] has them.
    right: Option<Right<'s>>,
    baseline: &'s Side,
    draft: &'s Side,
}

impl<'s> Lever<'s> {
    /// Returns the draft's adjustable rules, in the order of the menu. Each has its value in the
    /// baseline too, if the baseline has that rule at the same place.
    pub(crate) fn all_of([baseline, draft]: &'s [Arc<Side>; 2]) -> Vec<Lever<'s>> {
        let shared: Vec<_> = LeverRule::ALL
            .into_iter()
            .filter_map(|rule| Lever::found_in(baseline, rule, draft))
            .collect();

        let mut levers = Vec::new();
        for lever in
            LeverRule::ALL.into_iter().filter_map(|rule| Lever::found_in(draft, rule, draft))
        {
            if shared.iter().all(|it| it.rule != lever.rule && it.path != lever.path) {
                levers.push(Lever { present: None, baseline, ..lever });
            }
        }

        levers.extend(shared);
        levers.stable_sort_by_key(|lever| lever.rule as u8);
        levers
    }

    /// Picks the lever to show: the one with this `id`, or else the first whose value the draft
    /// changes, or else the first in `levers`.
    pub(crate) fn chosen<'l>(levers: &'l [Lever<'s>], id: Option<&str>) -> Option<&'l Lever<'s>> {
        let named = levers.iter().find(|it| Some(it.rule.id()) == id);
        named.or_else(|| levers.iter().find(|it| it.is_moved())).or(levers.first())
    }

    /// Builds the lever for `rule` with its values in `baseline` and `draft`; `None` unless both
    /// have that rule at the same place. For a step's cost limit, the draft needs only the step,
    /// and a missing limit counts as 0.
    fn found_in(baseline: &'s Side, rule: LeverRule, draft: &'s Side) -> Option<Lever<'s>> {
        if matches!(rule, LeverRule::Window | LeverRule::Quorum) {
            return Lever::of_right(baseline, rule, draft);
        }

        let path = rule.path(baseline)?;
        let mut step = None;
        if let Some((stage, body)) = rule.step(baseline) {
            let is_same = |it: &Step| it.0.name == stage.name && it.1.name == body.name;
            step = Some(usual_steps(&draft.scenario).find(is_same)?);
        }

        let is_limit_of_step = matches!(rule, LeverRule::RowLimit | LeverRule::Delegation);
        if !is_limit_of_step && rule.path(draft)? != path {
            return None;
        }

        let present = Some(rule.value(baseline, &path)?);
        let proposed = rule.value(draft, &path)?;
        Some(Lever { rule, path, step, present, proposed, right: None, baseline, draft })
    }

    /// Builds the lever for the time to object or the quorum; `None` unless the draft has the same
    /// steps as the baseline.
    fn of_right(baseline: &'s Side, rule: LeverRule, draft: &'s Side) -> Option<Lever<'s>> {
        let right = match rule {
            LeverRule::Window => Right::window_of(baseline)?,
            _ => Right::quorum_of(baseline)?,
        };
        let in_draft = right.in_other(draft)?;
        Some(Lever {
            rule,
            path: right.paths().swap_remove(0),
            step: Some(in_draft.step()),
            present: Some(right.value(&baseline.scenario)),
            proposed: in_draft.value(&draft.scenario),
            right: Some(right),
            baseline,
            draft,
        })
    }

    /// Returns whether the draft changes this rule's value. A rule that the baseline lacks counts
    /// as changed only if it is an objection window.
    pub(crate) fn is_moved(&self) -> bool {
        match &self.present {
            Some(present) => present.text != self.proposed.text,
            None => self.rule == LeverRule::Window,
        }
    }

    /// Returns the rule set from which the offered values are derived: the baseline, or the draft
    /// if only the draft has the rule.
    fn origin(&self) -> &'s Side {
        if self.present.is_some() { self.baseline } else { self.draft }
    }

    /// Returns the offered values with the present and the proposed one, the smallest first.
    pub(crate) fn values(&self) -> Vec<LeverValue> {
        let mut values = Vec::from_iter(self.present.clone());
        values.push(self.proposed.clone());
        values.extend(match &self.right {
            Some(right) => right.options(&self.origin().scenario),
            None => self.rule.options(self.origin()),
        });

        values.stable_sort_by(|one, other| one.size.total_cmp(&other.size));
        values.dedup_by(|one, other| one.text == other.text);
        values
    }

    /// Returns the draft's scenario text with this rule set to `value`, one of the
    /// [`Lever::values`].
    pub(crate) fn draft_with(&self, value: &LeverValue) -> Result<String, Problems> {
        if value.text == self.proposed.text {
            return Ok(self.draft.text.clone());
        }

        let is_present = self.present.as_ref().is_some_and(|it| it.text == value.text);
        if is_present && self.right.is_some() {
            // The present value may be one that no option can write, such as a number of members.
            return self.in_present_spelling(&self.draft.text);
        }

        let text = apply("", &self.draft.text, &self.edits(value))?;
        if is_present { self.in_present_spelling(&text) } else { Ok(text) }
    }

    fn edits(&self, value: &LeverValue) -> Vec<Edit> {
        if let Some(right) = &self.right {
            return right.edits(&value.text);
        }

        let side = if self.rule.is_exit_term() { self.draft } else { self.origin() };
        let mut edits = self.rule.edits(side, &value.text);
        if !matches!(self.rule, LeverRule::RowLimit | LeverRule::TeamLimit) {
            return edits;
        }

        // The draft may have other steps on the row. A limit that this one has only met stays.
        let limit_in_origin = |path: &str| number(self.origin().authored.at(path)?.plain());
        edits.truncate(1);
        for path in limits_at(&self.draft.scenario, self.proposed.size) {
            let earlier = limit_in_origin(&path);
            if path != self.path && (earlier.is_none() || earlier == limit_in_origin(&self.path)) {
                edits.push((path, edits[0].1.clone()));
            }
        }
        edits
    }

    /// Returns `text` with the lever's value spelled as in the baseline, which may leave it out; a
    /// refund keeps its spelling. Drops tables that were added only for the value, and returns the
    /// baseline's own text if nothing else differs.
    fn in_present_spelling(&self, text: &str) -> Result<String, Problems> {
        let present = &self.baseline.authored;
        let mut tree = Tree::parse("", text)?;
        let no_terms = Tree::parse("", "takes = \"nothing\"")?;
        for path in self.right.as_ref().map_or_else(|| vec![self.path.clone()], Right::paths) {
            if self.rule != LeverRule::Refund {
                tree.put(&path, present.at(&path).cloned());
            }

            // A table that was written only to hold the value goes with it.
            let mut path = path.as_str();
            while let Some((table, _)) = path.rsplit_once('.')
                && present.at(table).is_none()
                && tree.at(table).is_none_or(|it| it.entries().is_empty() || *it == no_terms)
            {
                tree.put(table, None);
                path = table;
            }
        }

        if tree == *present { Ok(self.baseline.text.clone()) } else { rewrite("", text, tree) }
    }

    /// Returns the assumption on how often members read, vote or attend in the lever's step; `None`
    /// without a step, or if the step has neither a meeting nor a deadline.
    pub(crate) fn assumption(&self) -> Option<Assumption> {
        Assumption::of(&self.draft.scenario, self.step?)
    }
}
