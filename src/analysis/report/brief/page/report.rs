//! The report of `folkmoot brief`, which `folkmoot::report::brief` exports.

pub use super::assembly::PageOptions;
pub use super::figures::{Advice, BriefFinding, OtherOrder, RobustnessFindings};
pub use super::researchers::thefts::{TheftRow, TheftTable};

use super::context::Context;
use super::researchers::tables;
use super::researchers::thefts::Thefts;
use super::{Handout, MOST_SETS, assembly, figures};
use crate::compare::comparison::Comparison;
use crate::compare::passes::Comparisons;
use crate::power::Rights;
use crate::power::authority_text::Authority;
use crate::report::brief::analysis::{self, AnalysisOptions, Brief, BriefRequest, Priorities};
use crate::report::form::ComparisonForm;
use folkmoot_engine::metrics::PowerBalance;
use folkmoot_explain::authority::AuthorityTable;
use folkmoot_runs::error::{Error, refusal};
use folkmoot_runs::variants::Halt;
use serde::Serialize;
use std::sync::atomic::AtomicBool;

/// A one-page comparison of rule sets, and the results behind it.
#[derive(Serialize)]
pub struct BriefReport {
    /// The names of the rule sets. Every list by rule set has this order.
    pub rule_sets: Vec<String>,
    /// Which rule set to choose.
    pub recommendation: Advice,
    /// The order of priorities that decided.
    pub priority: Priorities,
    /// What each of the 23 other orders recommends.
    pub other_orders: Vec<OtherOrder>,
    /// The findings on each further rule set against the first.
    pub findings: Vec<BriefFinding>,
    /// By rule set, who gives the money and who holds power, as means over the runs.
    pub power_balance: Vec<PowerBalance>,
    /// What dishonest members and a stranger can take; `None` if that was not tried.
    pub thefts: Option<TheftTable>,
    /// The content of the page.
    #[serde(skip)]
    pub page: Handout,
    /// The simulation results.
    #[serde(skip)]
    pub results: Brief,
    /// What the plausible sets of assumptions showed; `None` if they were not checked.
    pub robustness: Option<RobustnessFindings>,
    /// Who decides what.
    pub authority: Authority,
    /// What each side can do.
    pub rights: Rights,
    /// What the page shows, with a column for each rule set.
    pub form: ComparisonForm,
}

impl BriefReport {
    /// Simulates two to five rule sets and builds the page.
    ///
    /// If `analysis` checks ranges, only leads that hold across the plausible assumptions count.
    ///
    /// # Errors
    /// If there are too few or too many rule sets, a name is repeated, or the runs do
    /// not fit in memory.
    ///
    /// # Panics
    /// If `options` has fewer names than there are scenarios.
    pub fn compute(
        request: &BriefRequest,
        analysis: AnalysisOptions,
        options: &PageOptions,
        stop: &AtomicBool,
    ) -> Result<BriefReport, Halt> {
        check_names(&options.names)?;
        let mut scenarios = request.scenarios.to_vec();
        AuthorityTable::set_scope(scenarios.iter_mut().collect());
        let request = &BriefRequest { scenarios: &scenarios, ..*request };

        let results = analysis::analyse_rule_sets(request, analysis, stop)?;
        let thefts = if options.tries_thefts { Thefts::find(request, stop)? } else { None };

        let sets: &Vec<_> = &request.scenarios.iter().collect();
        let rights = results.comparisons.stated.rights.clone();

        let has_priorities = options.has_priorities || analysis.priorities != Priorities::default();
        let context = Context {
            thefts,
            ..Context::new(request.scenarios, &options.names, &results, has_priorities)
        };
        let mut form =
            ComparisonForm::of_rules(sets, &options.names).with_results(&context.compared, &rights);
        form.set_records(&options.habits);

        let page = assembly::build_page(&context, options, &form);
        Ok(BriefReport {
            rule_sets: options.names.clone(),
            recommendation: figures::advice(&context),
            priority: analysis.priorities,
            other_orders: figures::other_orders(&context),
            findings: figures::findings(&context),
            thefts: page.thefts.clone(),
            page,
            robustness: figures::robustness_findings(&context),
            power_balance: context.ordinary.balances.clone(),
            authority: context.authority,
            results,
            rights,
            form,
        })
    }

    /// Returns how many runs failed under the stated assumptions.
    pub fn n_failed(&self) -> u64 {
        let Comparisons { stated, honest } = &self.results.comparisons;
        honest.iter().chain([stated]).map(Comparison::n_failed).sum()
    }

    /// Returns what the staged disputes leave out and why, as warnings.
    pub fn gaps(&self) -> Vec<&str> {
        self.results.comparisons.stated.gaps()
    }

    /// Returns the content of `trials.csv`: one row per run and rule set.
    pub fn trials_csv(&self) -> Vec<u8> {
        tables::trials_csv(&self.results, &self.rule_sets)
    }
}

/// Checks that the rule sets fit on the page and can be distinguished.
fn check_names(names: &[String]) -> Result<(), Error> {
    if !(2..=MOST_SETS).contains(&names.len()) {
        let found = format!("{} rule sets", names.len());
        return Err(refusal(
            "the command line".as_ref(),
            found,
            "two to five",
            "`folkmoot compare` accepts any number",
        ));
    }

    for (at, name) in names.iter().enumerate() {
        if names[..at].contains(name) {
            let hint = "rename one rule set with `title = \"...\"` in its scenario";
            return Err(refusal(
                "the page".as_ref(),
                format!("`{name}` twice"),
                "distinct names",
                hint,
            ));
        }
    }
    Ok(())
}
