//! Builds the `results` message for the trials so far: the headline, the table of criteria, the
//! balance of power and the timeline.

use super::findings::{LOOKS, MAX_TRIALS, MIN_TRIALS, level, row_of};
use crate::session::Pair;
use folkmoot_base::format;
use folkmoot_base::format::distinct;
use folkmoot_base::text::capital;
use folkmoot_model::metrics::{GroupBalance, Milestone, PowerBalance};
use folkmoot_model::scenario::Scenario;
use folkmoot_model::story::{indirect_leader, plan_in_words};
use folkmoot_study::experiment::brief::{Criterion, Trials, bounds};
use folkmoot_study::experiment::finding::{Finding, Findings, Scale};
use folkmoot_study::export::brief::alerts::describe_alerts;
use folkmoot_study::export::brief::numbers::{describe_shortfall_period, duration_words};
use serde_json::{Value, json};

/// The criteria that the results table shows if they have a value; theft must be above zero, and
/// the shortfall needs funders. Other criteria are added when the rule sets differ in them, or
/// money or quorums often fail.
const USUAL_ROWS: [Criterion; 7] = [
    Criterion::Power,
    Criterion::Shortfall,
    Criterion::Value,
    Criterion::Work,
    Criterion::Taken,
    Criterion::StoppedByMoney,
    Criterion::WaitByMoney,
];

/// The fraction of its threshold by which a criterion outside `USUAL_ROWS` must differ to get a
/// row, unless the headline names it.
const MIN_FURTHER_ROW_SIZE: f64 = 0.5;

/// The fraction of its threshold below which a difference is reported as too small, even if it is
/// significant.
const NEGLIGIBLE_SIZE: f64 = 0.01;

/// The number of criteria that the presentation shows.
const N_PRESENTED: usize = 3;

pub(crate) fn frame(pair: &Pair, trials: &Trials, findings: &Findings) -> Value {
    let scenarios = pair.scenarios();
    let balances = [0, 1].map(|set| trials.power_balance(set, scenarios[set]));
    let has_value = |row: &Criterion| {
        (0..2).any(|set| {
            trials.typical(set, *row).is_some_and(|mean| *row != Criterion::Taken || mean > 0.0)
        })
    };

    let main = findings.quotable().next();
    let extremes = [true, false].into_iter().filter_map(|is_gain| findings.largest(is_gain));
    let leading: Vec<_> = main.into_iter().chain(extremes).filter_map(row_of).collect();
    let differs = |row: &Criterion| {
        findings
            .get(row.finding_id())
            .is_some_and(|it| it.is_significant && it.size() > MIN_FURTHER_ROW_SIZE)
    };
    let differing = Criterion::EVERY.iter().copied().filter(differs);

    let is_common =
        |row: &Criterion| (0..2).any(|set| trials.typical(set, *row) >= Some(trials.matters(*row)));
    let failures = [Criterion::RunsOut, Criterion::Quorum]
        .into_iter()
        .filter(|row| trials.is_for_pages(*row))
        .filter(is_common);

    // Without funders, nobody is counted among those who leave.
    let is_usual = |row: &Criterion| {
        has_value(row) && (*row != Criterion::Shortfall || has_value(&Criterion::Left))
    };
    let rows = distinct(
        USUAL_ROWS
            .into_iter()
            .filter(is_usual)
            .chain(failures)
            .chain(differing)
            .chain(leading.clone()),
    );

    // The room must see a clear change in the value delivered, whatever else changes.
    let value = findings.get(Criterion::Work.id()).filter(|it| it.counts()).and_then(row_of);
    let presented = distinct(
        leading
            .into_iter()
            .chain(value)
            .chain([Criterion::Power, Criterion::Work, Criterion::Taken, Criterion::WaitByMoney])
            .filter(|it| rows.contains(it))
            .chain(rows.clone()),
    );

    let first_look = Trials::side_by_side(&[trials], LOOKS[0]);
    let n = trials.n();
    let n_failed = trials.n_failed(0) + trials.n_failed(1);
    let days = scenarios[1].clock.days(scenarios[1].horizon);

    json!({
        "n": n,
        "progress": n as f64 / MAX_TRIALS as f64,
        "status": if n < MAX_TRIALS { format!("{n} of {} runs", format::count(MAX_TRIALS)) } else { format!("{} runs", format::count(n)) },
        "method": format!("Means of {} simulated runs of {}. Not a forecast. {}", format::count(n), duration_words(days), scenarios[0].describe_value_unit()),
        "failures": (n_failed > 0).then(|| format!("{n_failed} runs failed and are left out; `folkmoot run` reports the cause.")),
        "headline": with_alerts(pair, trials, headline(pair, trials, findings)),
        "assumption": assumption(scenarios[1]),
        "rows": rows.iter().map(|row| table_row(*row, [trials, &first_look], findings, pair)).collect::<Value>(),
        "presented": presented.iter().take(N_PRESENTED).map(|row| row.id()).collect::<Value>(),
        "narrowing": main.and_then(row_of).map(|row| narrowing(trials, row)),
        "power": { "headline": balances[1].headline(), "groups": power_rows(&balances) },
        "timeline": timeline(trials, scenarios),
    })
}

/// Returns the headline and its subtitle. Any alerts, such as that the money runs out, become the
/// headline, and `main` then moves to the start of the subtitle.
fn with_alerts(pair: &Pair, trials: &Trials, [main, qualifier]: [String; 2]) -> [String; 2] {
    let scenarios = pair.scenarios();
    let names = ["the baseline", "the draft"].map(str::to_owned);
    let (scenarios, names) =
        if pair.is_unchanged() { (&scenarios[..1], &[][..]) } else { (&scenarios[..], &names[..]) };
    let alerts = describe_alerts(scenarios, names, &|set, id| trials.mean_of(set, id));
    if alerts.is_empty() {
        return [main, qualifier];
    }
    [alerts.join(" ").trim_end_matches('.').to_owned(), format!("{main}. {qualifier}")]
}

/// Returns the headline of the results and its subtitle. They list the differences between the rule
/// sets, or say that none is clear yet. If the draft changes nothing, they name the group with most
/// voting power, if there is one.
fn headline(pair: &Pair, trials: &Trials, findings: &Findings) -> [String; 2] {
    if pair.is_unchanged() {
        let balance = trials.power_balance(1, &pair.sides[1].scenario);
        let in_office = balance.strongest().and_then(|group| Some((group, group.formal_power?)));
        let indirect = indirect_leader(&balance);
        let over = if balance.is_about_spending { " over spending" } else { "" };
        let how = if indirect.is_some() { " indirectly" } else { "" };
        let power = indirect.or(in_office).map(|(group, share)| {
            format!(
                "Most of the voting power{over} lies{how} with the {}: {}",
                group.name,
                format::whole_percent(share)
            )
        });
        return [
            power.unwrap_or_else(|| "No request can pass under these rules".to_owned()),
            "Change a rule to see what it does.".to_owned(),
        ];
    }
    if trials.n() < MAX_TRIALS && findings.quotable().next().is_none() {
        return ["No clear difference so far", "More runs are on their way."].map(str::to_owned);
    }
    ["From the baseline to the draft".to_owned(), findings.list_differences()]
}

pub(crate) fn assumption(scenario: &Scenario) -> String {
    plan_in_words(scenario).map_or_else(
        || "Assumes that nobody is dishonest.".to_owned(),
        |(who, _)| format!("Assumes dishonesty by {who}."),
    )
}

/// Builds one criterion's row of the results table. Except for shares, the scale of the bars comes
/// from `first_look`, the first 25 trials, so that it stays fixed while more arrive.
fn table_row(
    row: Criterion,
    [trials, first_look]: [&Trials; 2],
    findings: &Findings,
    pair: &Pair,
) -> Value {
    let scenario = pair.scenarios()[1];

    // `mean` and `values` belong to the metric that `id` names, whatever the page shows in its
    // place.
    let stand_in = findings.get(row.finding_id()).filter(|it| it.quantity.id != row.id());
    let quantity =
        stand_in.map_or_else(|| trials.quantity(row, scenario), |it| it.quantity.clone());
    let largest = (0..2).filter_map(|set| first_look.typical(set, row)).fold(0.0, f64::max);
    let scale = match quantity.scale {
        Scale::Share => 1.0,
        _ => (1.4 * largest).max(2.0 * first_look.matters(row)).max(f64::MIN_POSITIVE),
    };
    let side = |set: usize| {
        let mean = trials.typical(set, row);
        let text = level(trials, scenario, findings, set, row);
        let shown = stand_in.map(|it| [it.paired.a, it.paired.b][set]).or(mean);
        json!({ "mean": mean, "text": text, "bar": (shown.unwrap_or(0.0) / scale).clamp(0.0, 1.0) })
    };
    let note = match row {
        Criterion::Work if trials.value_base(0).is_some() => "baseline = 100".to_owned(),
        Criterion::Shortfall => describe_shortfall_period(&[scenario]),
        _ => quantity.note.to_owned(),
    };

    let mut difference =
        findings.get(row.finding_id()).map(|finding| difference_cell(finding, trials.n()));
    if stand_in.is_some()
        && let Some((cell, own)) = difference.as_mut().zip(trials.apart(row, [0, 1]))
    {
        let (low, high) = bounds(&own);
        cell["values"] = json!([low, own.difference, high]);
    }

    // The interval of a chance allows for rare runs that differ, but equal rules have no such runs.
    if pair.is_unchanged()
        && let Some(cell) = difference.as_mut()
    {
        cell["interval"] = json!("");
    }
    json!({ "id": row.id(), "label": capital(&quantity.label), "note": note, "sides": [side(0), side(1)], "difference": difference })
}

fn difference_cell(finding: &Finding, n_trials: usize) -> Value {
    let verdict = match (finding.counts(), finding.is_gain()) {
        _ if !finding.is_significant || finding.size() < NEGLIGIBLE_SIZE => "unclear",
        _ if finding.no_credit.is_some() => "uncredited",
        (true, Some(true)) => "better",
        (true, _) => "worse",
        (false, _) => "minor",
    };
    let text = match verdict {
        "unclear" if n_trials < MIN_TRIALS && !finding.is_identical() => {
            "too early to say".to_owned()
        }
        "unclear" => finding.remark(),
        _ => finding.difference(),
    };
    let (low, high) = bounds(&finding.paired);
    let values = [low, finding.paired.difference, high];
    let towards_worse = if finding.quantity.is_more_better == Some(true) { -1.0 } else { 1.0 };
    let marks = values.map(|value| {
        axis_position(towards_worse * value / finding.threshold.max(f64::MIN_POSITIVE))
    });
    let interval = finding.interval();

    // An unclear difference has its remark as its text.
    let has_remark = verdict != "unclear" && finding.applicable_remark().is_some();
    let robustness = has_remark.then(|| finding.remark_with_dots());
    json!({ "values": values, "marks": marks, "verdict": verdict, "text": text, "interval": interval, "robustness": robustness })
}

/// Maps a difference, in multiples of its threshold, to a position from 0 to 1. The middle half of
/// the axis is linear and holds the minor differences.
fn axis_position(size: f64) -> f64 {
    0.5 + 0.25 * if size.abs() <= 1.0 { size } else { size.signum() * (2.0 - 1.0 / size.abs()) }
}

/// Returns the confidence interval of the rule sets' difference in a criterion, at each number of
/// runs in `LOOKS` reached so far. The lowest bound of all is scaled to 0, the highest to 1.
fn narrowing(trials: &Trials, row: Criterion) -> Vec<[f64; 2]> {
    let looks = LOOKS
        .into_iter()
        .filter(|n| *n <= trials.n())
        .filter_map(|n| Trials::side_by_side(&[trials], n).apart(row, [0, 1]));
    let intervals: Vec<_> = looks.map(|paired| <[f64; 2]>::from(bounds(&paired))).collect();
    let ends = || intervals.iter().flatten().copied();
    let least = ends().fold(f64::INFINITY, f64::min);
    let most = ends().fold(f64::NEG_INFINITY, f64::max);
    intervals
        .iter()
        .map(|ends| ends.map(|end| if most > least { (end - least) / (most - least) } else { 0.5 }))
        .collect()
}

/// Returns each group's shares of the money given, formal power, decisions swung and influence on
/// direction, under the baseline and the draft. Leaves out groups with no share in any.
fn power_rows(balances: &[PowerBalance; 2]) -> Value {
    let all = || balances.iter().rev().flat_map(|balance| &balance.groups);
    let shares =
        |it: &GroupBalance| [it.money_given, it.formal_power, it.decisions_swung, it.influence];
    let has_any = |group: &&GroupBalance| shares(group).iter().any(|share| *share > Some(0.0));
    distinct(all().filter(has_any).map(|group| &group.group)).into_iter().filter_map(|id| {
        let group = all().find(|group| group.group == *id)?;
        let share = |column: usize, balance: &PowerBalance| {
            let share = balance.groups.iter().find(|group| group.group == *id).and_then(|group| shares(group)[column]);
            json!({ "bar": share.unwrap_or(0.0), "text": share.map_or_else(|| "\u{2013}".to_owned(), format::whole_percent) })
        };
        let count = if group.members > 1 { format!(" ({})", format::count(group.members)) } else { String::new() };
        let columns = [0, 1, 2, 3].map(|column| balances.each_ref().map(|balance| share(column, balance)));
        Some(json!({ "label": capital(&group.name) + &count, "columns": columns }))
    }).collect()
}

/// Returns the timeline of the scenarios' declared changes as JSON. For each change and each rule
/// set in which it begins, it has the 5th, 50th and 95th percentile of the starting day, as shares
/// of the longer horizon.
fn timeline(trials: &Trials, scenarios: [&Scenario; 2]) -> Value {
    let timelines = [0, 1].map(|set| trials.timeline(set, scenarios[set]));
    let horizon = scenarios
        .map(|scenario| scenario.clock.days(scenario.horizon))
        .into_iter()
        .fold(0.0, f64::max);
    distinct(timelines.iter().rev().flatten().map(|milestone| &milestone.change)).into_iter().map(|name| {
        let lane = |timeline: &Vec<Milestone>| match timeline.iter().find(|milestone| milestone.change == *name) {
            Some(Milestone { median_day: Some(day), day_range: Some([early, late]), share_of_runs, .. }) => {
                let text = format!("day {}, in {} of runs", format::trimmed(*day, 0), format::whole_percent(*share_of_runs));
                json!({ "text": text, "marks": ([early, day, late].map(|day| day / horizon)) })
            }
            Some(_) => json!({ "text": "in no run", "marks": null }),
            None => json!({ "text": "not in these rules", "marks": null }),
        };
        json!({ "label": capital(&scenarios[1].called(name)), "lanes": timelines.each_ref().map(lane) })
    }).collect()
}
