//! The criteria of a brief, without its page.

use folkmoot_analysis::report::brief::analysis::{
    AnalysisOptions, BriefRequest, Criteria, Priorities, analyse_rule_sets,
};
use folkmoot_engine::scenario::Scenario;
use std::sync::atomic::AtomicBool;

/// Returns the criteria of some rule sets, from so many runs under the stated assumptions.
pub fn criteria_of(scenarios: &[Scenario], trials: u64) -> Criteria {
    let request = BriefRequest { scenarios, trials, has_given_trials: true, threads: 1 };
    let options = AnalysisOptions {
        priorities: Priorities::default(),
        checks_ranges: false,
        on_progress: &|_| (),
    };
    let brief = analyse_rule_sets(&request, options, &AtomicBool::new(false));
    brief.expect("there is room").criteria
}
