//! The throughput of the route diagram: how many requests reach each step and take each arrow, and
//! how long they stay.

use folkmoot_analysis::report::brief::page::numbers::{duration_words, format_wait};
use folkmoot_base::format;
use folkmoot_base::rules::Ending;
use folkmoot_base::units::DAYS_PER_MONTH;
use folkmoot_engine::event::Outcome;
use folkmoot_engine::scenario::{Kind, Scenario};
use folkmoot_runs::requests::{Log, Request};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Returns the figures of each kind of decision's route diagram as JSON: a line of counts for each
/// box, and the share of the kind's requests on each arrow, keyed `FROM-TO`.
pub(crate) fn flow(scenario: &Scenario, log: &Log) -> Value {
    let kinds = scenario.kinds.iter().enumerate().map(|(at, kind)| {
        let is_of_kind = |source: usize| scenario.sources[source].kind.idx() == at;
        let requests = log.requests().filter(|it| is_of_kind(it.fate.source.idx()));
        let sources = log
            .runs
            .iter()
            .flat_map(|run| run.n_kept_back.iter().enumerate())
            .filter(|(source, _)| is_of_kind(*source));
        let counts = [sources.map(|(_, n)| f64::from(*n)).sum(), log.runs.len() as f64];
        (kind.name.clone(), kind_flow(scenario, kind, &requests.collect::<Vec<_>>(), counts))
    });
    json!({ "kinds": kinds.collect::<Value>(), "method": format!("Counts are means of {} runs of the draft.", log.runs.len()) })
}

#[derive(Clone, Default)]
struct StationCounts {
    arrived: f64,
    stopped: f64,
    lapsed: f64,
    days: f64,
}

fn kind_flow(
    scenario: &Scenario,
    kind: &Kind,
    requests: &[&Request],
    [n_kept_back, n_runs]: [f64; 2],
) -> Value {
    let last = kind.route.len() + 1;
    let mut counts = vec![StationCounts::default(); last + 1];
    let mut arrows = BTreeMap::<String, f64>::new();

    for request in requests {
        let mut from = 0;
        let mut go_to = |to: usize| {
            *arrows.entry(format!("{}-{to}", std::mem::replace(&mut from, to))).or_default() += 1.0
        };
        for passage in &request.fate.passages {
            // A stage that only a later version of the rules has is not in the diagram.
            let name = &request.stage(scenario, passage).name;
            let Some(at) = kind.route.iter().position(|stage| stage.name == *name).map(|at| at + 1)
            else {
                continue;
            };
            go_to(at);
            counts[at].arrived += 1.0;
            counts[at].stopped += f64::from(passage.counted_ending() == Ending::Block);
            counts[at].lapsed += f64::from(passage.counted_ending() == Ending::Lapse);
            counts[at].days += scenario.clock.days(passage.at.since(passage.tally.opened));
        }
        if matches!(request.fate.outcome, Some(Outcome::Executed | Outcome::Unfunded)) {
            go_to(last);
            counts[last].arrived += 1.0;
        }
    }

    let horizon = scenario.clock.days(scenario.horizon);
    let per_run = |n: f64| format::short(n / n_runs);
    let text = |(at, StationCounts { arrived, stopped, lapsed, days }): (usize, &StationCounts)| {
        match at {
            0 => {
                let n_submitted = requests.len() as f64;
                let length = duration_words(horizon);
                let submitted = format!("{} submitted in {length}", per_run(n_submitted));
                if n_kept_back > 0.0 {
                    return format!("{submitted}, {} kept back", per_run(n_kept_back));
                }
                submitted
            }
            _ if at == last => {
                format!(
                    "{}, or {} a month",
                    per_run(*arrived),
                    per_run(arrived * DAYS_PER_MONTH / horizon)
                )
            }
            _ if *arrived <= 0.0 => "No request was decided here".to_owned(),
            _ => format!(
                "{} arrive \u{b7} {} stopped{} \u{b7} {}",
                per_run(*arrived),
                per_run(*stopped),
                if *lapsed > 0.0 {
                    format!(" \u{b7} {} unanswered", per_run(*lapsed))
                } else {
                    String::new()
                },
                format_wait(days / arrived)
            ),
        }
    };

    arrows.values_mut().for_each(|n| *n = (*n / requests.len() as f64).min(1.0));
    json!({ "texts": counts.iter().enumerate().map(text).collect::<Value>(), "arrows": arrows })
}
