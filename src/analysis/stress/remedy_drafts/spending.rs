//! Drafts that bound the total, or that find a theft and end it.

use super::Drafter;
use crate::amendments::Amendment;
use crate::amendments::controls::{Instalments, TotalPeriod, TotalTerms, audit, fits, large_sum};
use folkmoot_engine::scenario::{Kind, Scenario};

/// The days of a total, and the standard deviations by which it exceeds what honest members ask
/// for.
const PERIODS: [(u32, f64); 2] = [(90, 0.5), (30, 0.5)];

const DAYS_BETWEEN_AUDITS: u32 = 90;
const DAYS_OF_SUSPENSION: u32 = 180;
const DAYS_BETWEEN_INSTALMENTS: u32 = 30;

impl Drafter<'_> {
    /// Drafts a total for every kind that pays, with a suspension.
    pub(super) fn total_for_each_kind(&self) -> Option<Amendment> {
        let scenario = self.scenario;
        let (days, margin) = PERIODS.into_iter().find(|(days, _)| fits(scenario, 2 * days))?;
        let period = TotalPeriod::Rolling(days);
        let paying: Vec<&Kind> = scenario.kinds.iter().filter(|kind| kind.pays_out).collect();
        let terms = TotalTerms { scenario, period, margin, at_stake: self.found.at_stake };
        let total = terms.of_kinds(&paying)?;

        // A limit only buys time, which helps if the thief is then stopped.
        if removes_thieves(scenario) {
            return Some(total);
        }
        Some(total.together_with(&self.suspension()))
    }

    /// Drafts the rule that a known thief may ask for no more money.
    fn ban(&self) -> Amendment {
        let paying = self.scenario.kinds.iter().filter(|kind| kind.pays_out);
        let edit =
            |kind: &Kind| (format!("decisions.{}.bars_thieves", kind.name), "true".to_owned());
        let words = "whoever is found stealing may ask for no more money".to_owned();
        Amendment::with_edits(words, paying.map(edit).collect())
    }

    /// Drafts the ban, and a suspension unless the rules have one.
    fn suspension(&self) -> Amendment {
        let mut draft = self.ban();
        let sanctions = self.scenario.organisation.sanctions.as_ref();
        if sanctions.is_none_or(|it| it.suspend.is_none()) {
            draft
                .edits
                .push(("sanctions.suspend".to_owned(), format!("\"{DAYS_OF_SUSPENSION} days\"")));
            draft.words += &format!(" and is suspended for {DAYS_OF_SUSPENSION} days");
        }
        draft
    }

    /// Returns an audit that has a consequence, and instalments for large sums.
    pub(super) fn discovery(&self) -> Vec<Amendment> {
        self.audit().into_iter().chain(self.instalments()).collect()
    }

    fn audit(&self) -> Option<Amendment> {
        let rules = &self.scenario.organisation;
        if !fits(self.scenario, DAYS_OF_SUSPENSION) {
            return None;
        }

        let mut edits = Vec::new();
        let mut clauses = Vec::new();
        if rules.audit.is_none() {
            let audit = audit(self.scenario, DAYS_BETWEEN_AUDITS)?;
            edits.extend(audit.edits);
            clauses.push(audit.words);
        }

        let suspension = self.suspension();
        edits.extend(suspension.edits);
        clauses.push(suspension.words);
        Some(Amendment::with_edits(clauses.join(", and "), edits))
    }

    fn instalments(&self) -> Option<Amendment> {
        let sum = large_sum(self.scenario)?;
        if !fits(self.scenario, 3 * DAYS_BETWEEN_INSTALMENTS) {
            return None;
        }

        let plan = Instalments { days_apart: DAYS_BETWEEN_INSTALMENTS, cost_above: Some(sum) };
        let words = [&plan.describe_requests(self.scenario), &plan.describe_payment()];
        Some(self.change(words.map(String::as_str), |kind| Vec::from_iter(plan.edit(kind))))
    }
}

/// Returns whether the rules suspend or dismiss a thief who is found out, or bar one from every
/// kind of decision that pays.
pub(crate) fn removes_thieves(rules: &Scenario) -> bool {
    let sanctions = rules.organisation.sanctions.as_ref();
    let mut paying = rules.kinds.iter().filter(|kind| kind.pays_out);
    sanctions.is_some_and(|it| it.suspend.is_some() || it.dismiss.is_some())
        || paying.all(|kind| kind.admission.bars_thieves)
}
