//! Keeps the rule that the user has corrected in force, when a record is imported again.

use super::Imported;
use crate::invalid;
use crate::polls;
use crate::rule::Rules;
use folkmoot_engine::scenario::Problems;
use std::path::Path;

impl Imported {
    /// Replaces the assumed rule with the one in a file.
    ///
    /// # Errors
    /// When that rule does not fit the record, or lacks a kind whose rule the export states.
    pub(super) fn keep_rule(&mut self, path: &Path) -> Result<(), Problems> {
        let edited = Rules::load(path, None)?;
        let missing = self.record.rules.sections_missing_in(&edited);
        if !missing.is_empty() {
            let hint = format!(
                "delete the file to start from the assumed rule, or add these lines to it:{}",
                missing.trim_end()
            );
            let expected = "the kinds of decision whose rule the export states";
            return Err(invalid(&edited.name, expected, "an edited rule without them", &hint));
        }

        self.record.check(&edited)?;
        polls::check_rules(&edited, &self.record.proposals)?;
        self.record.rules = edited;

        self.summary.is_rule_assumed = false;
        self.summary.is_rule_kept = true;
        self.summary.rule = polls::describe_rule(&self.record.rules, &self.record);
        Ok(())
    }
}
