//! Runs background jobs in a web worker, on one thread and without files: the brief, and the
//! searches for attacks and tactics.

use super::{NEVER, Publish};
use crate::export::USUAL_EXTENT;
use crate::jobs::{JobKind, brief_files, goal};
use crate::rejection::Rejection;
use crate::session::Session;
use crate::take_home::{Extent, Page, Setup, Shell};
use folkmoot_analysis::fit::{Counter, Habits};
use folkmoot_analysis::report::brief::analysis::{AnalysisOptions, BriefRequest, Priorities};
use folkmoot_analysis::report::brief::page::html;
use folkmoot_analysis::report::brief::page::report::{BriefReport, PageOptions};
use folkmoot_analysis::stress::tactics::find_tactics;
use folkmoot_analysis::stress::words::{Wording, tactics};
use folkmoot_analysis::stress::{Halt, PlanEvaluator, SearchOptions, Step, find_attacks, remedies};
use folkmoot_engine::scenario::Scenario;
use serde_json::{Value, json};

/// The number of runs of each rule set in a brief.
const BRIEF_RUNS: u64 = 1_000;

/// Runs a job, and publishes each list of cards as soon as it is known. Only the brief returns
/// content: its `output` and `html`.
pub(super) fn run(
    kind: JobKind,
    setup: &Setup,
    shell: &Shell,
    date: &str,
    publish: Publish,
) -> Result<Value, Rejection> {
    let session = setup.session("rules.toml", 0)?;
    let [_, draft] = session.valid_pair()?.scenarios();
    let report = |name: &str, list: Value| publish("cards", &json!({ name: list }));
    let searched = match kind {
        JobKind::Brief => return brief(&session, shell, date),
        JobKind::Stress => stress(draft, &report),
        JobKind::Tactics => search_tactics(draft, &report),
    };
    searched.map(|()| json!({})).map_err(Rejection::from)
}

fn stress(scenario: &Scenario, report: &dyn Fn(&str, Value)) -> Result<(), Halt> {
    let terms =
        &SearchOptions { goal: goal(scenario), ..SearchOptions::short(scenario) }.for_readers();
    terms.check(scenario)?;
    let words = Wording { scenario, terms };
    let lab = &mut PlanEvaluator::new(scenario, 1, &NEVER, &|_| ())?;

    let attacks = find_attacks(lab, scenario, terms, &|step| {
        if let Step::NamedAttacks(found) = step {
            report("attacks", words.attack_cards(found));
        }
    })?;
    report("findings", words.findings_card(&attacks, None));
    report("attacks", words.attack_cards(&attacks));

    if let Some(found) = remedies(lab, scenario, terms, &attacks, &|_| ())? {
        report("findings", words.findings_card(&attacks, Some(&found)));
        report("changes", words.remedy_cards(&attacks, &found));
    }
    Ok(())
}

fn search_tactics(scenario: &Scenario, report: &dyn Fn(&str, Value)) -> Result<(), Halt> {
    let lab = &mut PlanEvaluator::new(scenario, 1, &NEVER, &|_| ())?;
    let found = find_tactics(lab, scenario, SearchOptions::usual(scenario).replicates, true)?;
    tactics::cards(&found).into_iter().for_each(|(name, list)| report(name, list));
    Ok(())
}

/// Computes the brief that compares the session's rule sets, and returns its summary (`output`) and
/// its `html`. For a single rule set, the page is a static meeting view.
fn brief(session: &Session, shell: &Shell, date: &str) -> Result<Value, Rejection> {
    let files = brief_files(session)?;
    if let [(_, only)] = &files[..] {
        let extent = Extent { is_interactive: false, ..USUAL_EXTENT };
        let Page { summary, html } =
            Page::new(Setup::new([only, only], Vec::new()), extent, shell, 1, &NEVER)?;
        return Ok(json!({ "output": summary.title, "html": html }));
    }

    let scenarios =
        files.iter().map(|(name, text)| Scenario::parse(name.trim_end_matches(".toml"), text));
    let scenarios = &scenarios.collect::<Result<Vec<_>, _>>()?;
    let organisation = scenarios[0].names.get("organisation").map(|name| format!("{name} \u{b7} "));
    let counter = Counter { threads: 1, stop: &NEVER };
    let mut habits = Habits::of(&scenarios.iter().collect::<Vec<_>>(), BRIEF_RUNS, counter)?;

    let options = PageOptions {
        habits: String::new(),
        has_priorities: false,
        tries_thefts: false,
        names: scenarios.iter().map(Scenario::display_name).collect(),
        for_researchers: false,
        command: String::new(),
        heading: format!("{}Brief of {date}", organisation.unwrap_or_default()),
    };
    let request = BriefRequest {
        scenarios,
        numbers: &vec![Vec::new(); scenarios.len()],
        trials: BRIEF_RUNS,
        has_given_trials: false,
        screened: 0,
        threads: 1,
    };

    let report = BriefReport::compute(
        &request,
        AnalysisOptions::whole(Priorities::default(), true),
        &options,
        &NEVER,
        &mut |_| (),
    )?;
    let BriefReport { mut page, authority, .. } = report;
    habits.align_with(&scenarios[0], &authority);
    page.habits = habits.describe();

    Ok(
        json!({ "output": ([&page.finding, &page.sure].map(String::as_str).join("\n")), "html": html(&page) }),
    )
}
