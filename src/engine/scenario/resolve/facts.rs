//! Refuses facts that no minutes can show. Whether they fit the rules is checked by the reports
//! that use them, because an amendment may remove the step that a fact is about.

use super::Resolver;
use crate::scenario::FactsFile;
use folkmoot_base::format::percent;
use folkmoot_base::units::Ratio;

/// The largest accepted sum of the stated shares `passed` and `lapsed`. It exceeds 1 because both
/// may be rounded.
const MAX_SUM_OF_SHARES: f64 = 1.011;

impl Resolver<'_, '_> {
    pub(super) fn check_facts(&mut self) {
        for (kind, facts) in &self.file.facts.0 {
            self.check_facts_of(&format!("facts.{kind}"), facts);
        }
    }

    fn check_facts_of(&mut self, path: &str, facts: &FactsFile) {
        self.check_nonzero_duration(&format!("{path}.over"), facts.over);
        if facts.decided == 0 && !self.document.says(&format!("{path}.decided")) {
            // A table that could not be read might have given the count.
            if self.is_fully_parsed {
                let hint = "write `decided = 40`: the number of requests decided in a year";
                self.error_hint(path, "missing key `decided`", hint);
            }
        } else if facts.decided == 0 {
            self.error_hint(
                &format!("{path}.decided"),
                "expected at least one decided request, found 0",
                "count a longer period, and give its length as `over = \"5 years\"`",
            );
        }

        if facts.turnout.is_some_and(|share| share.value() <= 0.0) {
            self.error_hint(
                &format!("{path}.turnout"),
                "expected a turnout above 0, found 0",
                "give the share of the votes that were cast, or remove the key",
            );
        }

        let [passed, lapsed] = [facts.passed, facts.lapsed].map(|it| it.map_or(0.0, Ratio::value));
        if passed + lapsed > MAX_SUM_OF_SHARES {
            self.error_hint(
                &format!("{path}.lapsed"),
                format!(
                    "expected `passed` and `lapsed` to add up to at most 100 %, found {} and {}",
                    percent(passed),
                    percent(lapsed)
                ),
                "give both as shares of all requests that were decided",
            );
        }

        for (key, values) in &facts.fitted.0 {
            if values.as_array().is_none_or(|values| values.len() != 2) {
                self.error_hint(
                    &format!("{path}.fitted"),
                    format!("expected the old and the new value of `{key}`, found `{values}`"),
                    "remove this table; `folkmoot fit` writes it",
                );
            }
        }
    }
}
