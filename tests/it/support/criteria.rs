//! The criteria of a brief, without its page.

use folkmoot_analysis::report::brief::analysis::{
    AnalysisOptions, BriefRequest, Criteria, Priorities, analyse_rule_sets,
};
use folkmoot_engine::scenario::Scenario;
use std::sync::atomic::AtomicBool;

/// Returns the criteria of some rule sets, from so many runs under the stated assumptions.
pub fn criteria_of(scenarios: &[Scenario], trials: u64) -> Criteria {
    let numbers = &vec![Vec::new(); scenarios.len()];
    let request = BriefRequest {
        scenarios,
        numbers,
        trials,
        has_given_trials: true,
        screened: 0,
        threads: 1,
    };
    let options = AnalysisOptions::whole(Priorities::default(), false);
    let brief = analyse_rule_sets(&request, options, &AtomicBool::new(false), &mut |_| ());
    brief.expect("there is room").criteria
}
