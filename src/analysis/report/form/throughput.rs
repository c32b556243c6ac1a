//! Section 4 of the form: speed and effort, in a fixed order.

use super::results::{Results, Runs};
use super::{
    ASSUMED, FormCell, FormLine, FormSection, Question, Topic, USEFUL_WORK, quorums, waits,
};
use crate::compare::finding::Quantity;
use crate::grid::DASH;
use crate::power::watched_rows::{WatchedRows, do_teams_means_differ};
use crate::report::caveats;
use folkmoot_base::format::{count_of, with_noun};
use folkmoot_base::text::capital;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::metrics::id;
use folkmoot_engine::scenario::{Cell, LeavesOver};
use folkmoot_runs::quantity::failures::describe_failures;
use folkmoot_runs::quantity::{STANDSTILL, duration_words};

pub(super) const WORK_LABEL: &str = "Value of the useful work";

/// Returns the question of the section.
pub(super) fn question() -> Question {
    Question::simulated(Topic::Cost, "What does deciding cost?")
}

/// Puts a line under that question, or leaves it to `--all`.
pub(super) fn shown_if(is_shown: bool, line: FormLine) -> FormLine {
    FormLine { question: is_shown.then(question), ..line }
}

pub(super) fn section(results: &Results) -> FormSection {
    let (not_approved, values) = outcomes(results);

    let mut lines = waits::lines(results);
    lines.push(not_approved);
    lines.extend(quorums::lines(results));
    lines.extend(effort_and_failures(results));
    lines.extend(values);

    let Results { sets, names, ordinary, .. } = results;
    let mean = |set, id: &str| ordinary.comparison.mean(set, id);
    let mut alerts = describe_failures(sets, names, ordinary.attack.is_some(), &mean);
    alerts.extend(caveats::describe_each(sets, names, &mean));
    FormSection { alerts, notes: waits::notes(results), ..with_lines(results, "Throughput", lines) }
}

/// Returns the section with the metrics that the user has named, in their order.
pub(super) fn of_chosen_metrics(results: &Results) -> FormSection {
    let question = Question::simulated(Topic::Cost, "How do the chosen metrics differ?");
    let mut lines = Vec::new();
    for scores in &results.ordinary.comparison.standings {
        let id = scores.metric.id.as_str();
        let metric = if id == id::SURVIVED { STANDSTILL } else { id };
        let label = capital(&Quantity::of(metric, results.sets[0]).label);
        lines.push(results.ordinary.line(metric, &label, metric).under(&question, ""));
    }
    with_lines(results, "The chosen metrics", lines)
}

fn with_lines(results: &Results, title: &str, lines: Vec<FormLine>) -> FormSection {
    let basis = format!(
        "means of {} of {}, if {}",
        count_of(results.n_runs, "simulation"),
        horizon(results),
        results.ordinary.attack.as_deref().unwrap_or("everybody is honest")
    );
    FormSection {
        id: "throughput",
        title: title.to_owned(),
        details: vec![format!("Waits, effort and outcomes are {basis}.")],
        basis,
        lines,
        ..FormSection::default()
    }
}

fn horizon(results: &Results) -> String {
    duration_words(results.sets[0].clock.days(results.sets[0].horizon))
}

/// Returns whether a limit, a wallet or the reserve differs between the rule sets.
fn do_means_differ(results: &Results) -> bool {
    results.differ_in(|set| set.limits().collect::<Vec<_>>())
        || results.authority.table.rows.iter().any(|row| !row.changed_accounts.is_empty())
}

/// Returns the hours, what goes wrong in the whole organisation, and the costs of changed controls.
fn effort_and_failures(results: &Results) -> Vec<FormLine> {
    let pays = results.authority.table.rows.iter().any(|row| row.pays);
    let audits_differ = results.differ_in(|set| &set.organisation.audit);
    let instalments_differ = results
        .differ_in(|set| set.kinds.iter().filter_map(|it| it.instalments).collect::<Vec<_>>());
    // Nobody steals in these runs, so only those who leave over anything may go.
    let may_leave = results
        .sets
        .iter()
        .flat_map(|set| &set.groups)
        .any(|group| group.leaves_over == LeavesOver::Anything);
    let period = horizon(results);

    let line = |id, label: &str, metric| results.ordinary.line(id, label, metric);

    let mut hours = line(
        "hours",
        "Time that all members spend on a decision",
        id::GOVERNANCE_HOURS_PER_DECISION,
    );
    for cell in hours.cells.iter_mut().filter(|cell| cell.value.is_some()) {
        cell.text = with_noun(std::mem::take(&mut cell.text), "hour");
    }
    let mut lines = vec![shown_if(true, hours)];

    if pays {
        let unpaid = line("unpaid", "Approved requests left unpaid", id::UNFUNDED_SHARE);
        lines.push(shown_if(do_means_differ(results), unpaid));
        lines.extend(unpaid_by_team(results));
    }
    lines.push(line("undecided", "Requests left undecided", id::OVERDUE_SHARE));
    if pays {
        lines.push(line(
            "money_runs_out",
            "Chance that the money runs out",
            id::ENDED_WITHOUT_MONEY,
        ));
    }
    let note = "no more money, members or decisions".to_owned();
    lines.push(FormLine { note, ..line("standstill", "Chance of a standstill", STANDSTILL) });

    if audits_differ {
        let label = format!("Cost of audits in {period}");
        lines.push(shown_if(true, line("audit_cost", &label, id::CONTROL_COST)));
    }
    if instalments_differ {
        let label = "Time until work is done";
        lines.push(shown_if(true, line("time_to_deliver", label, id::DELIVERY_BY_MONEY_DAYS)));
    }
    if may_leave {
        let label = format!("Members who leave in {period}");
        lines.push(line("members_who_leave", &label, id::EXITS));
    }
    lines
}

/// Returns each team's share of unpaid requests, if the rule sets give the teams other means. What
/// one team may no longer spend is left for the others.
fn unpaid_by_team(results: &Results) -> Vec<FormLine> {
    if !do_teams_means_differ(results.sets) {
        return Vec::new();
    }

    let first = results.sets[0];
    let line = |cell: &Cell| {
        let label = format!("Approved requests left unpaid ({})", first.people(cell.group.idx()));
        shown_if(
            true,
            results.watched_line("unpaid_of_team", label, &cell.name, &WatchedRows::unpaid_share),
        )
    };
    first.cells.iter().map(line).collect()
}

/// Returns the lines that depend most on how good requests are, and how well members judge them:
/// the share that is not approved, and the others.
fn outcomes(results: &Results) -> (FormLine, Vec<FormLine>) {
    let runs = &results.ordinary;
    let requests = if results.authority.is_whole() { "Requests" } else { "Affected requests" };
    let mut not_approved = runs
        .line("not_approved", &format!("{requests} not approved"), id::SCOPE_REFUSED_SHARE)
        .under(&question(), "Share of these that are not approved");

    let label = format!("{requests} approved, though harmful");
    let harmful = runs.line("harmful_approved", &label, id::SCOPE_WEAK_PASSED_SHARE);
    let mut lines =
        vec![FormLine { note: "they cost more than they are worth".to_owned(), ..harmful }];

    // Useful work has no unit that a reader knows, so a single rule set has no such line.
    if results.sets.len() > 1 {
        lines.extend(values(results));
    }
    for line in &mut lines {
        line.heading = ASSUMED.to_owned();
    }

    // Minutes tell how many requests pass, but not what those are worth.
    if results.sets[0].facts.iter().all(|(_, facts)| facts.passed.is_none()) {
        not_approved.heading = ASSUMED.to_owned();
    }
    (not_approved, lines)
}

/// Returns the useful work and, if money is limited, the value for money and the money left.
fn values(results: &Results) -> Vec<FormLine> {
    let runs = &results.ordinary;
    let period = horizon(results);
    let of_requests = format!("the value that comes of the requests of {period}");
    let work = index(runs, USEFUL_WORK, WORK_LABEL, id::FOLLOWED_VALUE_PER_MONTH, &of_requests);

    let pays = results.authority.table.rows.iter().any(|row| row.pays);
    let mut lines = vec![shown_if(pays, work)];
    if !results.sets.iter().all(|set| Simulation::new(set, 0).world().treasury().is_limited()) {
        return lines;
    }

    let is_shown = do_means_differ(results);
    let per_money = "the value of what is done, for the money spent";
    let value = index(runs, "value_for_money", "Value for money", id::VALUE_FOR_MONEY, per_money);
    let mut value = shown_if(is_shown, value);
    if !runs.is_index(id::VALUE_FOR_MONEY) {
        withhold_levels(&mut value);
    }
    lines.push(value);

    let label = format!("Money left after {period}");
    let left = runs.line("followed_money_left", &label, id::FOLLOWED_UNSPENT_SHARE);
    let note = "once the requests of that time are paid".to_owned();
    lines.push(FormLine { note, ..shown_if(is_shown, left) });
    lines
}

/// Returns the line of a metric that is shown as an index, where its level allows that.
fn index(runs: &Runs, id: &str, label: &str, metric: &str, note: &str) -> FormLine {
    let line = runs.line(id, label, metric);
    if !runs.is_index(metric) {
        return FormLine { note: note.to_owned(), ..line };
    }
    FormLine {
        note: format!("{note}; now = 100"),
        grid_label: format!("{label} (now = 100)"),
        ..line
    }
}

/// Takes a line off the first screen, and prints dashes for its levels. Value for money depends on
/// the currency, and tells a reader nothing but as an index.
fn withhold_levels(line: &mut FormLine) {
    for cell in line.cells.iter_mut().filter(|cell| cell.value.is_some()) {
        *cell = FormCell { value: cell.value, ..FormCell::of_text(DASH) };
        line.question = None;
    }
}
