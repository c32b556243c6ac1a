//! Text output of `sweep --dry-run`: the points, and the estimated runs, duration and size of the
//! output.

use super::text::describe_design;
use crate::cli::number_format::{aligned_table, more_line};
use folkmoot_base::format::{self, count_of};
use folkmoot_engine::scenario::in_bytes;
use folkmoot_runs::plan::Plan;
use folkmoot_sweep::{ENOUGH, Probe};

/// The most design points that are listed.
const MAX_LISTED_POINTS: usize = 20;

/// The bytes of `summary.csv` from which a shorter one is suggested.
const LARGE_SUMMARY: u64 = 10_000_000;

/// Renders the plan and its estimate.
pub(crate) fn render(plan: &Plan, threads: usize, probe: &Probe) -> String {
    let header =
        std::iter::once("point".to_owned()).chain(plan.axes.iter().map(|axis| axis.name.clone()));
    let listed = plan
        .points
        .iter()
        .take(MAX_LISTED_POINTS)
        .map(|point| std::iter::once(point.id.clone()).chain(point.values.clone()));
    let rows =
        std::iter::once(header.collect::<Vec<String>>()).chain(listed.map(Iterator::collect));
    let mut text = format!("{}\n{}\n\n{}", plan.name, plan.question, aligned_table(rows));
    text += &more_line(plan.points.len(), MAX_LISTED_POINTS, "more");

    let [points, most, runs] = [
        format::count(plan.points.len()),
        format::count(plan.replicates.most()),
        format::count(probe.runs),
    ];
    let at_most = if plan.is_adaptive() { "at most " } else { "" };
    text += &format!(
        "\n{}: {points} points, {at_most}{most} replicates each, {at_most}{runs} runs\n",
        describe_design(plan)
    );
    if probe.dispute_runs > 0 {
        text += &format!(
            "and {at_most}{} runs that stage disputes; the time includes them\n",
            format::count(probe.dispute_runs)
        );
    }
    if let n @ 1.. = plan.n_too_large() {
        text += &format!(
            "{n} of the points exceed the size limit of a run: their rows will have the status `too_large`\n"
        );
    }

    let each = probe.seconds_each * 1e3;
    let time = format_duration(probe.seconds);
    let size = in_bytes(probe.bytes as f64);
    let threads = count_of(threads, "thread");
    if probe.cut {
        let enough = ENOUGH.as_secs();
        return text
            + &format!(
                "a pilot run had not finished after {enough} s: more than {time} on {threads}\n"
            );
    }

    text += &format!(
        "{} pilot runs: {each:.1} ms each; about {time} on {threads}, {size} of tables\n",
        probe.tried
    );
    if !plan.has_short_summary && probe.summary_bytes > LARGE_SUMMARY.max(probe.bytes / 2) {
        text += &format!(
            "{} of that is summary.csv; `summary = \"reported\"` in the experiment keeps only the rows of its `metrics`\n",
            in_bytes(probe.summary_bytes as f64)
        );
    }
    text
}

fn format_duration(seconds: f64) -> String {
    match seconds {
        s if s < 90.0 => format!("{s:.0} s"),
        s if s < 5400.0 => format!("{:.0} min", s / 60.0),
        s => format!("{:.1} h", s / 3600.0),
    }
}
