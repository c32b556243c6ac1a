//! The two tables and the plots of `compare --out`.

use super::robustness::judged;
use crate::cli::Output;
use crate::cli::number_format::header_row;
use crate::report::CompareReport;
use folkmoot_analysis::compare::comparison::{Change, contrasts};
use folkmoot_analysis::compare::finding::{Finding, Scale, attack_notice, quoted};
use folkmoot_analysis::compare::robustness::{SampleSize, Verdict};
use folkmoot_analysis::compare::view::View;
use folkmoot_analysis::power::authority_text::side_name;
use folkmoot_analysis::report::form::ComparisonForm;
use folkmoot_base::format::count_of;
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::report_scope::ScopeMetric;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::story::outcome_word;
use folkmoot_plots::{
    Arrow, BackstopChart, BackstopRow, Chart, FindingSpread, Picture, RuleSetSummary,
};
use folkmoot_runs::command_line::without_attack;
use folkmoot_runs::folder::{csv_table, stems};
use folkmoot_runs::requests::{Selection, Waits};
use std::sync::atomic::AtomicBool;

const CONTRASTS: &str = "contrasts.csv";
const CHANGES_FILE: &str = "changes.csv";

/// The tables of a comparison, which another comparison replaces only if asked to.
pub(crate) const TABLES: [&str; 2] = [CONTRASTS, CHANGES_FILE];

/// Adds the comparison's tables and plots to the files of `output`.
pub(crate) fn attach_files<'r>(
    output: Output<'r>,
    report: &'r CompareReport,
    form: &ComparisonForm,
    command: &'r str,
) -> Output<'r> {
    let names: Vec<&str> = report.variants.iter().map(|variant| variant.label.as_str()).collect();
    let output = output
        .file(CONTRASTS, contrasts(&report.comparison, &names))
        .file(CHANGES_FILE, changes_table(report));
    let tables = report.rule_sets().authority().files(&names).into_iter();
    let output = tables.fold(output, |output, (name, content)| output.file(name, content));

    let output = output.superseding(&[
        "plots/backstop.",
        "plots/contrasts",
        "plots/verdicts",
        "plots/power.",
        "plots/front.",
        "plots/throughput.",
    ]);

    let stems =
        stems("contrasts", report.comparison.pairs.iter().map(|pair| report.labels(pair).to_vec()));
    let plots = report.comparison.pairs.iter().zip(stems);
    let output = plots.fold(output, |output, (pair, stem)| {
        let view = report.view(pair.of);
        let output = output.picture(&stem, contrast_plot(report, &view, command));
        let stem = stem.replacen("contrasts", "verdicts", 1);
        let verdicts = verdict_plot(&view, command);
        verdicts.into_iter().fold(output, |output, picture| output.picture(&stem, picture))
    });

    rule_set_plots(report, command)
        .into_iter()
        .chain(throughput_plot(report, command).map(|picture| ("throughput", picture)))
        .chain(backstop_plot(report, form, command).map(|picture| ("backstop", picture)))
        .fold(output, |output, (stem, picture)| output.picture(stem, picture))
}

/// Returns the plots of power and throughput, if the comparison measured power.
fn rule_set_plots<'t>(
    report: &CompareReport,
    command: &'t str,
) -> Vec<(&'static str, Picture<'t>)> {
    let comparison = report.honest.as_ref().unwrap_or(&report.comparison);
    if !(1..=RuleSetSummary::MAX_PER_PLOT).contains(&comparison.balances.len()) {
        return Vec::new();
    }
    let variants = report.variants.iter().zip(&comparison.summaries);
    let sets = variants.map(|(variant, metrics)| {
        RuleSetSummary::new(&variant.title(), &variant.scenario, metrics.clone())
    });
    let first = &report.variants[0].scenario;
    let unit = report.describe_value_unit();
    let scenarios =
        report.variants.iter().map(|it| &it.scenario).filter(|_| report.honest.is_none());
    let attack = attack_notice(&scenarios.collect::<Vec<_>>());
    let note = format!(
        "{attack} Runs of each rule set: {}, seed {}. {unit}",
        report.replicates, first.seed
    );
    let mut plots = Picture::of_rule_sets(&sets.collect::<Vec<_>>(), &note, command);
    let authority = report.rule_sets().authority();
    let mut rights = report.comparison.rights.clone();
    rights.voting_power = rights.voting_power.or_by_seat(&authority);
    if !rights.voting_power.holders.is_empty() {
        plots[0].1 = Picture {
            title: "Power balance".to_owned(),
            question: describe_sides(report),
            note: "Everybody is honest.".to_owned(),
            command,
            drawn: Chart::Rights(rights),
        };
    }

    // Two points make no front.
    let has_work =
        comparison.summaries.iter().any(|it| it.contains_key(RuleSetSummary::THROUGHPUT));
    plots.retain(|(stem, _)| has_work && report.variants.len() > 2 || *stem != "front");
    plots
}

/// Returns the plot of the backstop beside the mean wait; `None` if the form lacks either.
fn backstop_plot<'t>(
    report: &CompareReport,
    form: &ComparisonForm,
    command: &'t str,
) -> Option<Picture<'t>> {
    let backstop = report.comparison.rights.backstop.clone()?;
    let waits = form.section("throughput")?.lines.iter().find(|line| line.id == "mean_wait")?;
    if report.variants.len() > RuleSetSummary::MAX_PER_PLOT {
        return None;
    }

    let mut rows = Vec::new();
    for (column, cell) in form.columns.iter().zip(&waits.cells) {
        rows.push(BackstopRow {
            name: column.name.clone(),
            wait_days: cell.value,
            wait: cell.text.clone(),
        });
    }
    let note = format!(
        "The sum is counted from the rules, for a side that stays and acts as one. Split requests \
         or a theft can take more. The time is the mean of {} with everybody honest.",
        count_of(report.replicates, "run")
    );
    let title = backstop.title();
    let drawn = Chart::Backstop(BackstopChart { backstop, rows });
    Some(Picture { title, question: String::new(), note, command, drawn })
}

/// The most rule sets in the plot of waits. More do not fit on a page with a row for each body.
const MAX_SETS_WITH_WAITS: usize = 4;

/// Returns the plot of each body's part of the wait; `None` if the comparison has no wait.
fn throughput_plot<'t>(report: &CompareReport, command: &'t str) -> Option<Picture<'t>> {
    let n_sets = report.variants.len();
    if !cfg!(feature = "plots") || n_sets > MAX_SETS_WITH_WAITS {
        return None;
    }

    let mut findings = Vec::new();
    for set in 1..n_sets {
        let pair = report.comparison.pairs.iter().find(|pair| pair.of == [0, set])?;
        findings
            .push(report.view(pair.of).blocks[0].findings.get(&ScopeMetric::Wait.id())?.clone());
    }
    let first = findings.first()?;
    let levels: Vec<Option<f64>> = [first.paired.a]
        .into_iter()
        .chain(findings.iter().map(|it| it.paired.b))
        .map(Some)
        .collect();

    let stated: Vec<&Scenario> = report.variants.iter().map(|it| &it.scenario).collect();
    let honest: Vec<Option<Scenario>> = stated
        .iter()
        .map(|it| report.honest.as_ref().and_then(|_| without_attack(it).ok()))
        .collect();
    let scenarios: Vec<&Scenario> = honest
        .iter()
        .zip(&stated)
        .map(|(honest, stated)| honest.as_ref().unwrap_or(stated))
        .collect();

    let selection = Selection::of_scope(&stated);
    let waits = Waits::measure(
        &scenarios,
        &selection,
        &levels,
        report.replicates,
        &AtomicBool::new(false),
    )?;
    let title = if n_sets == 2 && first.counts() {
        capital(&first.clause()) + &waits.describe_main_place()
    } else {
        "Where requests wait and end".to_owned()
    };

    let rows = selection.name.map_or_else(String::new, |rows| format!(" It covers {rows}."));
    Some(Picture {
        title,
        question: describe_sides(report) + &rows,
        note: attack_notice(&scenarios),
        command,
        drawn: Chart::Waits(waits),
    })
}

/// Says which rule set has which name in a plot.
fn describe_sides(report: &CompareReport) -> String {
    let n_sets = report.variants.len();
    let names =
        report.variants.iter().enumerate().map(|(set, it)| {
            format!("{}: {}.", capital(&side_name(set, n_sets)), quoted(&it.title()))
        });
    names.collect::<Vec<_>>().join(" ")
}

/// Returns whether the second rule set is the better. A lead without credit is no gain, but a risk
/// that rises is still a drawback.
fn side_of(finding: &Finding) -> Option<bool> {
    finding.is_gain().filter(|is_gain| !is_gain || finding.no_credit.is_none())
}

/// Returns the name of a finding in a plot.
fn row_name(view: &View, finding: &Finding) -> String {
    let is_apart = view.blocks.len() > 1 && finding.attack.is_some();
    capital(&finding.quantity.label) + if is_apart { ", under attack" } else { "" }
}

/// Says which rows of a plot include an attack.
fn describe_attack(view: &View) -> String {
    match view.blocks.last().and_then(|block| block.attack.as_ref()) {
        None => "Everybody is honest.".to_owned(),
        Some(attack) if view.blocks.len() > 1 => format!(
            "Under attack, we suppose that {attack}; in the other rows everybody is honest."
        ),
        Some(attack) => format!("We suppose that {attack}."),
    }
}

/// Returns the plot of the differences that count.
fn contrast_plot<'t>(report: &CompareReport, view: &View, command: &'t str) -> Picture<'t> {
    let effect = |finding: &Finding| Arrow {
        name: row_name(view, finding),
        values: [finding.paired.a, finding.paired.b],
        levels: finding.levels(),
        remark: finding.describe_reliability(),
        is_better: side_of(finding),
        counts: finding.counts(),
        is_share: matches!(finding.quantity.scale, Scale::Share | Scale::OfHundred),
    };

    let [from, to] = &view.names;
    let note = format!(
        "{} {} runs of each, seed {}; {CONTRASTS} has every metric.",
        describe_attack(view),
        report.replicates,
        report.variants[0].scenario.seed
    );
    Picture {
        title: "What changes in the simulation?".to_owned(),
        question: format!("From {from} to {to}"),
        note,
        command,
        drawn: Chart::Arrows(view.shown().concat().into_iter().map(effect).collect()),
    }
}

/// Returns the plot of a view's findings across the sets of assumptions; `None` if those were not
/// checked.
fn verdict_plot<'t>(view: &View, command: &'t str) -> Option<Picture<'t>> {
    view.blocks[0].findings.iter().next().filter(|it| it.is_checked)?;
    let findings = judged(&view.shown().concat());

    let rows = findings.iter().map(|(finding, found)| FindingSpread {
        name: row_name(view, finding),
        size: finding.span(),
        verdict: finding.describe_reliability(),
        counts: found.describe_sets(),
        stated: finding.paired.difference,
        differences: found.differences.iter().copied().zip(found.are_leads.clone()).collect(),
        is_more_better: side_of(finding).and(finding.quantity.is_more_better),
    });

    let n_holding = findings.iter().filter(|(_, found)| found.verdict == Verdict::Holds).count();
    let outcome = match (n_holding, findings.len()) {
        (_, 0) => "no difference counts".to_owned(),
        (1, n) => format!("1 of {n} differences is firm"),
        (n_holding, n) => format!("{n_holding} of {n} differences are firm"),
    };

    let [from, to] = &view.names;
    Some(Picture {
        title: format!("From {from} to {to}: {outcome}"),
        question: "Which differences survive other plausible assumptions?".to_owned(),
        note: format!(
            "{} Each set of assumptions has {} runs of each rule set.",
            describe_attack(view),
            SampleSize::USUAL.n_runs
        ),
        command,
        drawn: Chart::Verdicts(rows.collect()),
    })
}

const CHANGE_COLUMNS: &str =
    "a,b,from,to,n,harmful,parted_a,parted_b,replicate,proposal,told_a,told_b";

fn changes_table(report: &CompareReport) -> Vec<u8> {
    let mut rows = vec![header_row(CHANGE_COLUMNS)];
    for pair in &report.comparison.pairs {
        for Change { outcomes, parted, n, harmful, example } in pair.changes.kinds() {
            let [a, b] = report.labels(pair);
            let [from, to] = outcomes.map(|outcome| outcome.map_or("open", outcome_word));
            let [n, harmful, replicate] = [n, harmful, &example.replicate].map(u64::to_string);
            let [story_a, story_b] = &example.told;
            let row = [
                a,
                b,
                from,
                to,
                &n,
                &harmful,
                &parted[0],
                &parted[1],
                &replicate,
                &example.proposal,
                story_a,
                story_b,
            ];
            rows.push(row.map(str::to_owned).to_vec());
        }
    }

    csv_table(rows)
}
