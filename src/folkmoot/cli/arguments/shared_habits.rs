//! Gives all rule sets of a comparison the habits that were matched to the facts of the first.

use super::variant::Alternative;
use crate::cli::{Failure, habits_text};
use folkmoot_analysis::fit::{
    Habits, carried_values, check_against_rules, match_special_meetings, missing_preparation,
};
use folkmoot_analysis::power::authority::Authority;
use folkmoot_base::format::{distinct, list};
use folkmoot_base::text::name;
use folkmoot_engine::scenario::Scenario;
use serde::Serialize;
use std::num::NonZeroUsize;

/// The habits of a comparison.
#[derive(Serialize)]
pub(crate) struct SharedHabits {
    #[serde(flatten)]
    habits: Habits,
    /// What the other rule sets have taken from the first, in sentences.
    shared: Vec<String>,
}

impl SharedHabits {
    /// Gives all rule sets the values that were matched to the facts of the first, and measures the
    /// first rule set's habits.
    ///
    /// # Errors
    /// If a fact does not fit the first rule set, an edited one is invalid, or the runs are
    /// interrupted.
    pub(crate) fn apply(
        variants: &mut [Alternative],
        max_runs: u64,
        threads: Option<NonZeroUsize>,
    ) -> Result<SharedHabits, Failure> {
        check_against_rules(&variants[0].scenario)?;
        let mut shared = carry_matched_values(variants)?;
        shared.extend(share_preparation(variants)?);

        let edits = match_special_meetings(&scenarios_of(variants), habits_text::counter(threads))?;
        if edits.iter().any(|edits| !edits.is_empty()) {
            shared.push("This assumes that special meetings stay as rare as they were.".to_owned());
        }
        for (variant, edits) in variants.iter_mut().zip(edits) {
            variant.add_edits(edits)?;
        }

        let habits = habits_text::count(&scenarios_of(variants), max_runs, threads)?;
        Ok(SharedHabits { habits, shared })
    }

    /// Makes the habits agree with the figures of the table of who decides what; see
    /// [`Habits::align_with`].
    pub(crate) fn align_with(&mut self, first: &Scenario, table: &Authority) {
        self.habits.align_with(first, table);
    }

    pub(crate) fn describe_for_board(&self) -> String {
        self.habits.describe_for_board()
    }

    /// Returns what follows "Check against your minutes.", and with `all` where to correct it.
    pub(crate) fn describe(&self, all: bool) -> String {
        let habits = self.habits.describe_for_screen(all);
        format!("{habits} {}", self.shared.join(" ")).trim().to_owned()
    }
}

/// Gives the other files the values that `fit` gave the first, and returns sentences on the result.
/// A variant of the first file has them already, or another value on purpose.
fn carry_matched_values(variants: &mut [Alternative]) -> Result<Vec<String>, Failure> {
    let (first, others) = variants.split_at_mut(1);
    let first = &first[0].scenario;
    let mut sentences = Vec::new();

    for other in others.iter_mut().filter(|it| !it.is_variant()) {
        let title = name(&other.title());
        if first.facts.is_empty() && !other.scenario.facts.is_empty() {
            sentences.push(format!(
                "Warning: only \u{201c}{title}\u{201d} states facts, so the rule sets may differ in more than their \
                 rules. Put that file first."
            ));
        }

        let carried = carried_values(first, &other.scenario);
        if !carried.edits.is_empty() {
            sentences.push("The other rules take the matched values too.".to_owned());
        }
        if !carried.missing.is_empty() {
            sentences.push(format!(
                "Warning: \u{201c}{title}\u{201d} has no {}. If that was renamed, copy the matched value.",
                list(&carried.missing)
            ));
        }
        other.add_edits(carried.edits)?;
    }
    Ok(distinct(sentences))
}

/// Gives every rule set the preparation that only some files have, and says so. A variant that
/// lacks that of the first file does so on purpose.
fn share_preparation(variants: &mut [Alternative]) -> Result<Option<String>, Failure> {
    let mut is_shared = false;
    for donor in 0..variants.len() {
        for at in 0..variants.len() {
            if variants[donor].is_variant() || donor == 0 && variants[at].is_variant() {
                continue;
            }
            let edits = missing_preparation(&variants[at].scenario, &variants[donor].scenario);
            is_shared |= !edits.is_empty();
            variants[at].add_edits(edits)?;
        }
    }
    Ok(is_shared.then(|| "All rule sets take the preparation that one of them states.".to_owned()))
}

fn scenarios_of(variants: &[Alternative]) -> Vec<&Scenario> {
    variants.iter().map(|variant| &variant.scenario).collect()
}
