//! Text output of `discover`, main finding first.

use crate::cli::number_format::aligned_table;
use crate::report::discovery::{DiscoveryReport, inputs, inputs::short_name};
use folkmoot_base::discovery::{FinalBox, Node, SEARCHES};
use folkmoot_base::format;

/// Renders the report; `command` reproduces it.
pub(crate) fn render(report: &DiscoveryReport, command: &str) -> String {
    let mut text = describe_finding(report) + "\n\n" + &describe_search(report) + "\n";
    for (at, found) in report.found.boxes.iter().enumerate() {
        text += &box_section(report, at, found);
    }
    text += &stop_reason(report);
    text += &format!("\nTree, share of runs with {}\n", report.condition.shown());
    if report.tree.parting.is_none() {
        text += "  no split of the points is significant\n";
    } else {
        render_tree_branches(report, &report.tree, "  ", &mut text);
    }
    text + &format!("\nTo reproduce: {command}\n")
}

/// States the main finding: how often the condition holds in the first box and in all runs.
fn describe_finding(report: &DiscoveryReport) -> String {
    let condition = report.condition.shown();
    let everywhere = percent(report.all.density());
    let runs = format::count(report.all.runs);
    let Some(found) = report.found.boxes.first() else {
        return format!(
            "{condition} in {everywhere} of {runs} runs. No box was found: no region of the inputs has significantly more cases."
        );
    };
    let words = report.describe_box(&found.bounds, short_name);
    let held = found.held.as_ref().map_or_else(String::new, |held| {
        format!(" ({} in the hold-out set)", percent(held.inside.density()))
    });
    let [density, coverage] = [found.step.density, found.step.coverage].map(format::percent);
    let inside = format!("{condition} in {density} of runs with {words}{held}");
    format!(
        "{inside}, against {everywhere} of all {runs} runs; this box covers {coverage} of the cases."
    )
}

fn describe_search(report: &DiscoveryReport) -> String {
    let cases = &report.search_space.cases;
    let names: Vec<&str> = report
        .search_space
        .axes
        .iter()
        .map(|&axis| report.tables.axes[axis].short.as_str())
        .collect();
    let mut text = format!(
        "{}: {} points over {}",
        report.tables.about.name,
        format::count(cases.len()),
        names.join(", ")
    );

    text += &match report.n_held_out {
        0 => ", all of them searched: a hold-out set was not requested, or there are too few points for one.".to_owned(),
        back => format!("; {back} were held out, the others searched."),
    };
    if report.search_space.absent > 0 {
        text += &format!(
            " {} runs have no value and are left out.",
            format::count(report.search_space.absent)
        );
    }
    text
}

fn box_section(report: &DiscoveryReport, at: usize, found: &FinalBox) -> String {
    let step = &found.step;
    let mut text =
        format!("\nBox {}: {}\n", at + 1, report.describe_box(&found.bounds, short_name));

    let held = found.held.as_ref();
    let after = if at == 0 { "" } else { ", not counting those in earlier boxes" };
    let density = held.map_or_else(String::new, |held| {
        let interval = held.interval(&report.search_space.cases, 0.95);
        let interval = interval.map(|interval| {
            format!(", {:.0} to {:.0}", 100.0 * interval.low, 100.0 * interval.high)
        });
        format!("held out: {}{}", percent(held.inside.density()), interval.unwrap_or_default())
    });
    let runs = format::count(step.tally.runs);
    let coverage =
        held.map_or_else(String::new, |held| format!("held out: {}", percent(held.coverage())));

    let rows = [
        (
            "  density",
            percent(Some(step.density)),
            format!("of the {runs} runs inside are cases"),
            density,
        ),
        (
            "  coverage",
            percent(Some(step.coverage)),
            format!("of all cases are inside{after}"),
            coverage,
        ),
        ("  mass", percent(Some(step.mass)), "of all runs are inside".to_owned(), String::new()),
        (
            "  search",
            format::p_value(found.p),
            format!("p value of the box, from {SEARCHES} permutations"),
            String::new(),
        ),
    ];
    text +=
        &aligned_table(rows.map(|(name, value, what, held)| [name.to_owned(), value, what, held]));

    let mut limits = vec![["  limit", "p", "density without it"].map(str::to_owned)];
    for limit in &found.restrictions {
        let words = inputs::describe_limit(
            report.axis(limit.input),
            &found.bounds.0[limit.input],
            short_name,
        );
        limits.push([
            format!("  {words}"),
            format::p_value(limit.p),
            percent(Some(limit.density_without)),
        ]);
    }
    text + &aligned_table(limits)
}

fn stop_reason(report: &DiscoveryReport) -> String {
    let Some(ending) = &report.found.last else { return String::new() };
    let these = if report.found.boxes.len() == 1 { "this" } else { "these" };
    let p = format::p_value(ending.p);
    match report.found.boxes.len() {
        0 => format!(
            "\nNo box: the best box that peeling finds is no better than those in permuted results (p = {p}).\nTry \
             more points, other inputs or another condition.\n"
        ),
        _ if ending.thin => format!(
            "\nNo box beyond {these}: cases would be no more frequent in the next box than overall.\n"
        ),
        _ => format!("\nNo box beyond {these}: the next box is not significant (p = {p}).\n"),
    }
}

fn render_tree_branches(report: &DiscoveryReport, node: &Node, indent: &str, text: &mut String) {
    let Some(parting) = &node.parting else { return };
    let axis = report.axis(parting.input);
    for (limit, way) in parting.limits.iter().zip(&parting.ways) {
        let words = inputs::describe_limit(axis, limit, short_name);
        *text += &format!(
            "{indent}{words}: {} of {} runs\n",
            percent(way.tally.density()),
            format::count(way.tally.runs)
        );
        render_tree_branches(report, way, &format!("{indent}    "), text);
    }
}

/// Formats a share of runs, which is absent where there are no runs.
fn percent(share: Option<f64>) -> String {
    share.map_or_else(|| "no run".to_owned(), format::percent)
}
