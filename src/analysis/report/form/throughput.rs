//! Section 4 of the form: speed and effort, in a fixed order.

use super::results::Results;
use super::workload::describe_workload;
use super::{ASSUMED, FormCell, FormLine, FormSection, Subject, USEFUL_WORK, quorums};
use crate::compare::Criterion;
use crate::compare::finding::{Quantity, Remark, Scale};
use crate::grid::DASH;
use crate::power::watched_rows::{WatchedRows, do_teams_means_differ};
use folkmoot_base::format::count_of;
use folkmoot_base::text::capital;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::metrics::id;
use folkmoot_engine::scenario::{Cell, LeavesOver};
use folkmoot_runs::quantity::failures::describe_locks;
use folkmoot_runs::quantity::{STANDSTILL, duration_words};

pub(super) fn section(results: &Results) -> FormSection {
    let mut lines = waits(results);
    lines.extend(quorums::lines(results));
    lines.extend(effort_and_failures(results));
    lines.extend(outcomes(results));

    let mean = |set, id: &str| results.ordinary.comparison.mean(set, id);
    let locks = describe_locks(results.sets.len(), results.names, &mean);
    FormSection { notes: Vec::from_iter(locks), ..with_lines(results, "Throughput", lines) }
}

/// Returns the section with the metrics that the user has named, in their order.
pub(super) fn of_chosen_metrics(results: &Results) -> FormSection {
    let mut lines = Vec::new();
    for scores in &results.ordinary.comparison.standings {
        let id = scores.metric.id.as_str();
        let metric = if id == id::SURVIVED { STANDSTILL } else { id };
        let label = capital(&Quantity::of(metric, results.sets[0]).label);
        lines.push(results.ordinary.line(metric, &label, metric));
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
        basis,
        lines,
        ..FormSection::default()
    }
}

fn horizon(results: &Results) -> String {
    duration_words(results.sets[0].clock.days(results.sets[0].horizon))
}

/// Returns a line with the wait of each changed row and, if there are several, a line with their
/// mean.
fn waits(results: &Results) -> Vec<FormLine> {
    let rows = &results.authority.table.rows;
    let scope = results.sets[0].scope.as_deref();
    let metric = if scope.is_some() { id::SCOPE_WAIT_DAYS } else { id::REQUEST_WAIT_DAYS };
    let mut mean = results.ordinary.line("mean_wait", "Mean wait for a decision", metric);

    let mut places = results.authority.changed_rows();
    if places.is_empty() {
        places = results.authority.counted_rows();
    }

    let mut lines: Vec<FormLine> = places.iter().map(|at| wait_of_row(results, *at)).collect();
    if let [only] = &mut lines[..] {
        // The only row has the mean and its verdict itself.
        let mut figures = results.authority.figures[places[0]].iter().flatten();
        let has_dash = figures.any(|it| it.shown_wait() != it.wait_days);
        if !has_dash {
            only.cells = mean.cells;
        }
        if rows[places[0]].pays {
            only.grid_label = format!("{} (large sums count more)", only.label);
        }
        only.id = mean.id;
        only.differs = mean.differs && !has_dash;
    } else {
        if places.iter().any(|at| rows[*at].pays) {
            let which = if results.authority.is_whole() { "all" } else { "the affected" };
            mean.note = format!("of {which} requests for money, weighted by amount");
            let rows = if results.authority.is_whole() { "" } else { " of changed rows" };
            let is_all_money = (0..results.authority.table.rows.len())
                .all(|at| places.contains(&at) || !results.authority.table.rows[at].pays);
            let of_some = if is_all_money { "" } else { " of the affected requests" };
            mean.short_label = format!("Mean wait{of_some}");
            mean.grid_label = format!("Mean wait{rows} (large sums count more)");
        }
        lines.push(mean);
    }

    let days = lines.iter().flat_map(|line| &line.cells).filter_map(|cell| cell.value);
    let longest = days.fold(1.0, f64::max);
    for cell in lines.iter_mut().flat_map(|line| &mut line.cells) {
        cell.bar = cell.value.map(|days| days / longest);
    }
    lines
}

fn wait_of_row(results: &Results, at: usize) -> FormLine {
    let row = &results.authority.table.rows[at];
    let mut cells = Vec::new();
    for figures in &results.authority.figures[at] {
        cells.push(match figures.map(|it| (it.shown_wait(), it.wait_days)) {
            Some((Some(days), _)) => {
                FormCell::of_value(days, Scale::Time("day").level(days, None, 0))
            }
            Some((None, Some(_))) => FormCell::of_text(DASH),
            Some((None, None)) => FormCell::of_text("no requests"),
            None => FormCell::not_computed(),
        });
    }

    let is_far = |cell: &FormCell| match (cell.value, cells[0].value) {
        (Some(own), Some(first)) => (own - first).abs() > Criterion::Wait.threshold(0.0),
        (own, first) => own != first,
    };
    let about = vec![Subject::of_row(row)];
    FormLine {
        note: describe_workload(&about, results.sets, &results.authority),
        about,
        differs: cells.iter().any(is_far),
        ..FormLine::new("wait", format!("Wait: {}", row.label()), cells)
    }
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

    let mut lines = Vec::new();
    let mut add = |id, label: &str, metric| lines.push(results.ordinary.line(id, label, metric));
    add("hours", "Hours all members spend on a decision", id::GOVERNANCE_HOURS_PER_DECISION);
    if pays {
        add("unpaid", "Approved requests left unpaid", id::UNFUNDED_SHARE);
    }
    add("undecided", "Requests left undecided", id::OVERDUE_SHARE);
    if pays {
        add("money_runs_out", "Chance that the money runs out", id::ENDED_WITHOUT_MONEY);
    }
    add("standstill", "Chance of a standstill", STANDSTILL);

    if audits_differ {
        add("audit_cost", &format!("Cost of audits in {period}"), id::CONTROL_COST);
    }
    if instalments_differ {
        add("time_to_deliver", "Time until work is done", id::DELIVERY_DELAY_MEDIAN_DAYS);
    }
    if may_leave {
        add("members_who_leave", &format!("Number of members who leave in {period}"), id::EXITS);
    }

    if let Some(at) = lines.iter().position(|line| line.id == "unpaid") {
        lines.splice(at + 1..at + 1, unpaid_by_team(results));
    }

    // The unpaid and undecided requests show the same harm as these chances.
    for line in &mut lines {
        line.is_detail = ["money_runs_out", "standstill"].contains(&line.id.as_str());
        if line.id == "standstill" {
            line.note = "no more money, members or decisions".to_owned();
        }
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
        let label = format!("\u{2013} of the {}", first.people(cell.group.idx()));
        results.watched_line("unpaid_of_team", label, &cell.name, &WatchedRows::unpaid_share)
    };
    first.cells.iter().map(line).collect()
}

/// Returns the lines that depend most on how good requests are, and how well members judge them.
fn outcomes(results: &Results) -> Vec<FormLine> {
    let runs = &results.ordinary;
    let requests = if results.authority.is_whole() { "Requests" } else { "Affected requests" };
    let mut lines = vec![
        runs.line("not_approved", &format!("{requests} not approved"), id::SCOPE_REFUSED_SHARE),
        runs.line(
            "harmful_approved",
            &format!("{requests} approved, though harmful"),
            id::SCOPE_WEAK_PASSED_SHARE,
        ),
    ];
    lines[1].note = "they cost more than they are worth".to_owned();
    lines[1].is_detail = true;

    // Useful work has no unit that a reader knows, so a single rule set has no such line.
    if results.sets.len() > 1 {
        let index = |id, label: &str, metric, note: &str| {
            let line = FormLine { note: note.to_owned(), ..runs.line(id, label, metric) };
            if !runs.is_index(metric) {
                return line;
            }
            FormLine {
                note: format!("{note}; now = 100"),
                grid_label: format!("{label} (now = 100)"),
                ..line
            }
        };
        let period = horizon(results);
        let of_requests = format!("the value that comes of the requests of {period}");
        lines.push(index(USEFUL_WORK, "Useful work", id::FOLLOWED_VALUE_PER_MONTH, &of_requests));

        if results.sets.iter().all(|set| Simulation::new(set, 0).world().treasury().is_limited()) {
            let per_money = "the value of what is done, for the money spent";
            let mut line =
                index("value_for_money", "Value for money", id::VALUE_FOR_MONEY, per_money);
            if !runs.is_index(id::VALUE_FOR_MONEY) {
                withhold_levels(&mut line);
            }
            lines.push(line);

            let label = format!("Money left after {period}");
            let left = runs.line("followed_money_left", &label, id::FOLLOWED_UNSPENT_SHARE);
            lines.push(FormLine {
                note: "once the requests of that time are paid".to_owned(),
                ..left
            });
        }
    }

    // Minutes tell how many requests pass, but not what those are worth.
    let knows_pass_rate = results.sets[0].facts.iter().any(|(_, facts)| facts.passed.is_some());
    for line in &mut lines[usize::from(knows_pass_rate)..] {
        line.heading = ASSUMED.to_owned();
    }
    lines
}

/// Adds the key to the dots below the last section that has any.
pub(super) fn add_key(sections: &mut [FormSection]) {
    let has_dots = |section: &&mut FormSection| {
        let cells = section.lines.iter().flat_map(|line| &line.cells);
        cells.flat_map(|cell| &cell.verdict).any(|it| !it.remark.dots().is_empty())
    };
    if let Some(section) = sections.iter_mut().rfind(has_dots) {
        section.notes.push(Remark::KEY.to_owned());
    }
}

/// Takes a line off the first screen, and prints dashes for its levels. Value for money depends on
/// the currency, and tells a reader nothing but as an index.
fn withhold_levels(line: &mut FormLine) {
    for cell in line.cells.iter_mut().filter(|cell| cell.value.is_some()) {
        *cell = FormCell { value: cell.value, ..FormCell::of_text(DASH) };
        line.is_detail = true;
    }
}
