//! Validation runs of what a side can stop, measured as a sweep measures it.

use super::writer::{
    Member, ProposalStream, SUBMISSION_DAYS, UNLIMITED_ATTENTION, body_table_toml,
    group_table_toml, stage_toml,
};
use super::{Observations, Plan, mean_of, parse};
use crate::input::Input;
use folkmoot_analysis::power::DisputeMetrics;
use folkmoot_engine::metrics::id;
use folkmoot_runs::Worker;
use serde_json::Value;
use std::sync::atomic::AtomicBool;

/// The size of the largest body that is simulated. Larger bodies take too long.
const MAX_MEMBERS: u32 = 200;

/// No member objects to a request of this merit, unless in a dispute.
const CLEAR_MERIT: f64 = 10.0;

/// Simulates funders with a given turnout, of whom some must object.
pub(crate) fn objectors(given: &Input, answer: &Value, plan: Plan) -> Observations {
    let n = given.get("n")?.count()?;
    let needed = given.get("needed")?.count()?;
    let turnout = given.get("turnout")?.probability()?;
    if n > MAX_MEMBERS || !(1..=n).contains(&needed) {
        return Ok(None);
    }

    let people = format!("{}turnout = {turnout:.6}\n", funders(n));
    let rule = format!(
        r#"optimistic = {{ body = "board", window = "2 days", objections = {{ seats = {needed} }} }}"#
    );
    observe(given, answer, plan, &scenario_text(plan, CLEAR_MERIT, &people, &rule))
}

/// Simulates one funder among voters who toss coins.
pub(crate) fn one_voter(given: &Input, answer: &Value, plan: Plan) -> Observations {
    let n = given.get("n")?.count()?;
    if !(2..=MAX_MEMBERS).contains(&n) {
        return Ok(None);
    }

    let people = funders(1) + &group("others", n - 1);
    let rule =
        r#"vote = { body = "board", period = "2 days", quorum = "none", majority = "half" }"#;
    observe(given, answer, plan, &scenario_text(plan, 0.0, &people, rule))
}

fn group(name: &str, n: u32) -> String {
    let member = |_| Member { tokens: 1, attention: UNLIMITED_ATTENTION, theta: 0.0 };
    group_table_toml(name, "board", &(0..n).map(member).collect::<Vec<Member>>(), 0.0)
}

fn funders(n: u32) -> String {
    group("funders", n) + "pledge = 1_000_000\n"
}

fn scenario_text(plan: Plan, merit: f64, people: &str, rule: &str) -> String {
    // The first key continues the table of the stream.
    let rest =
        format!("pays = \"at_once\"\n{people}{}{}", body_table_toml("board"), stage_toml(rule));
    ProposalStream::daily(plan, SUBMISSION_DAYS, merit).with(&rest)
}

/// Returns the mean of what the funders stop in the staged disputes of a scenario.
fn observe(given: &Input, answer: &Value, plan: Plan, text: &str) -> Observations {
    let scenario = parse(given, text)?;
    let ids = [id::STOP_SHARE_FUNDERS.to_owned()];
    let stop = AtomicBool::new(false);
    let disputes = DisputeMetrics::new(&scenario, &ids, &stop);
    let mut worker = Worker::new(&scenario, &stop).without_series().with_metrics(&ids);

    let share = |replicate| disputes.complete(worker.run(replicate)?)?.metrics[0];
    let shares: Vec<f64> = (0..plan.replicates).filter_map(share).collect();
    Ok(Some(vec![mean_of(answer, "stop_share", &shares)]))
}
