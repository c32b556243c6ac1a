//! `sensitivity --rules --front`: the rule sets that no other beats, as text, JSON, a table and a
//! plot.

use super::Args;
use super::one_at_a_time::{output_folder, reproducing_command};
use crate::cli::command_line::Line;
use crate::cli::habits_text::report_disagreement;
use crate::cli::number_format::aligned_table;
use crate::cli::progress::with_variant_bar;
use crate::cli::trace_text::{wrapped, wrapped_after};
use crate::cli::{Failure, Output, run_options, scenario};
use folkmoot_analysis::sensitivity::estimates;
use folkmoot_analysis::sensitivity::front::words::{findings, largest_veto_share, mean, rows};
use folkmoot_analysis::sensitivity::front::{
    FINAL_RUNS, Finalist, Front, FrontRequest, HOURS, LONG_WAIT, SCREENING_RUNS, goals, search,
};
use folkmoot_analysis::sensitivity::reform::{Reform, Reforms, RuleEffect};

use crate::report::json;
use folkmoot_analysis::report::brief::page::alerts::describe_alerts_of;
use folkmoot_base::format::{self, count_of, count_with};
use folkmoot_base::stats::Paired;
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::NET_LOSS;
use folkmoot_plots::{Picture, RuleSetSummary};
use folkmoot_runs::MODEL_VERSION;
use folkmoot_runs::folder::SENSITIVITY;

use serde_json::{Value, json};
use std::process::ExitCode;

/// Searches the front, prints it, and writes the table and the plot.
///
/// # Errors
/// What is wrong with the scenario, a kept path, the folder or the machine.
pub(crate) fn run(args: &Args) -> Result<ExitCode, Failure> {
    let scenario = scenario::load(&args.target, &scenario::with_seed(&args.sets, args.seed))?;
    report_disagreement(&scenario, args.threads, args.json)?;

    let out = output_folder(args, &scenario, "front")?;
    let request = FrontRequest {
        scenario: &scenario,
        goals: &goals(&scenario),
        kept: &args.keep,
        replicates: args.replicates.unwrap_or(SCREENING_RUNS),
        threads: run_options::thread_count(args.threads),
    };
    run_options::install_handlers();
    let front = with_variant_bar(|seen| search(&request, &run_options::STOP, seen))?;
    let command = reproducing_command(args, &scenario, request.replicates);
    let output =
        Output::new(args.json, || render(&request, &front, &command), || to_json(&request, &front))
            .file(SENSITIVITY, table(&request, &front))
            .superseding(&["plots/tornado.", "plots/front."]);
    let plot = plot(&request, &front, &command);
    let output = plot.into_iter().fold(output, |output, picture| output.picture("front", picture));
    output.deliver(&out, &out.join(SENSITIVITY))?;
    Ok(ExitCode::from(if front.runs_failed > 0 { 3 } else { 0 }))
}

/// Returns the present rules and the members of the front, each with its label.
fn labelled(front: &Front) -> impl Iterator<Item = (String, &Finalist)> {
    let members = ('A'..).map(String::from).zip(&front.members);
    std::iter::once(("now".to_owned(), &front.present)).chain(members)
}

fn headline(front: &Front) -> String {
    let tried = count_of(front.n_screened, "rule set");
    match front.members.iter().filter(|member| member.is_confirmed).count() {
        0 => format!("None of {tried} is clearly better"),
        n => format!("Of {tried}, {} a gain that holds", count_with(n, "has", "have")),
    }
}

/// Words the gain and the drawback of the first rule set whose gain holds, or else that may gain.
fn describe_best(request: &FrontRequest, front: &Front) -> Option<String> {
    let all = labelled(front)
        .skip(1)
        .map(|(label, set)| (label, set.is_confirmed, findings(request, set)));
    let (label, _, findings) = all
        .filter(|(.., it)| it.largest(true).is_some())
        .min_by_key(|(_, is_confirmed, _)| !is_confirmed)?;
    let gain = findings.largest(true)?;
    let counts = gain
        .robustness
        .as_ref()
        .map(|it| format!(": {} sets of assumptions", it.describe_counts()));
    let drawback = findings.largest(false).map(|it| format!(" The drawback: {}.", it.clause()));
    Some(format!(
        "With {label}, {}{}.{}",
        gain.clause(),
        counts.unwrap_or_default(),
        drawback.unwrap_or_default()
    ))
}

fn render(request: &FrontRequest, front: &Front, again: &str) -> String {
    let alerts =
        describe_alerts_of(&[request.scenario], &[], false, &|_, id| mean(&front.present, id));
    let alerts = alerts.into_iter().map(|alert| format!("Now: {alert}"));
    let answer =
        [headline(front) + "."].into_iter().chain(describe_best(request, front)).chain(alerts);
    let mut text = wrapped(&answer.collect::<Vec<_>>().join(" "), "");

    for (label, set) in labelled(front) {
        let words = match (set.change.edits.is_empty(), set.is_confirmed) {
            (true, _) => "The present rules.".to_owned(),
            (false, true) => format!("{}.", capital(&set.change.words)),
            (false, false) => format!("Not confirmed: {}.", set.change.words),
        };
        text += &format!("\n{}", wrapped_after(&format!("{label:5}"), &words, "     "));
        text += &aligned_table(
            rows(request, front, set)
                .into_iter()
                .map(|[name, value, remark]| [format!("     {name}"), value, remark]),
        );
        if !set.change.edits.is_empty() {
            text += &format!("    {}\n", Line(String::new()).sets(&set.change.edits).0);
        }
    }

    format!("{text}\n{}To reproduce: {again}\n", wrapped(&describe_method(request, front), ""))
}

fn describe_method(request: &FrontRequest, front: &Front) -> String {
    let loss = match front.present.worst_attack {
        Some(_) => {
            " The loss is the largest under the scenario\u{2019}s plan and under weekly requests at each cost limit; all else is with nobody dishonest."
        }
        None => " Nobody is dishonest here, so no loss was measured.",
    };
    let warning =
        front.coverage.as_ref().and_then(|it| it.warning.as_ref()).map(|it| format!(" {it}."));
    let failed = (front.runs_failed > 0)
        .then(|| format!(" Failed runs, not counted: {}.", front.runs_failed));
    format!(
        "{} were screened on {} each, seed {}; {} of them stalled. Left out because fewer people could pay \
         themselves, or take more: {}. The numbers above come from {FINAL_RUNS} new runs, and the \
         verdicts compare each rule set with the present rules under other plausible assumptions.{loss}{}{} Before you adopt \
         a change, run `folkmoot stress` with its `--set`, which lets the adversary adapt.",
        count_of(front.n_screened, "rule set"),
        count_of(request.replicates, "run"),
        request.scenario.seed,
        front.n_stalling,
        front.n_laxer,
        warning.unwrap_or_default(),
        failed.unwrap_or_default(),
    )
}

fn to_json(request: &FrontRequest, front: &Front) -> Value {
    let row = |set: &Finalist| {
        let goals = request.goals.iter().zip(&set.effects).map(|(goal, (paired, robustness))| {
            let (low, high) = paired.and_then(|it| it.interval).map(|it| (it.low, it.high)).unzip();
            let value = mean(set, &goal.id);
            let difference = paired.map(|it| it.difference);
            (&goal.id, json!({ "value": value, "difference": difference, "low": low, "high": high, "robustness": robustness }))
        });
        json!({
            "change": set.change,
            "is_confirmed": set.is_confirmed,
            "goals": goals.collect::<Value>(),
            "worst_attack": set.worst_attack,
            "long_wait_days": mean(set, LONG_WAIT),
            "hours_per_decision": mean(set, HOURS),
            "largest_veto_share": largest_veto_share(set),
        })
    };

    json!({
        "scenario": request.scenario.name,
        "seed": json::seed(request.scenario.seed),
        "replicates": request.replicates,
        "model_version": MODEL_VERSION,
        "n_screened": front.n_screened,
        "n_stalling": front.n_stalling,
        "n_laxer": front.n_laxer,
        "runs_failed": front.runs_failed,
        "robustness": front.coverage,
        "is_present_on_front": front.is_present_on_front,
        "present": row(&front.present),
        "front": front.members.iter().map(row).collect::<Value>(),
    })
}

/// Returns `sensitivity.csv` for the front, in the format that single rule changes have.
fn table(request: &FrontRequest, front: &Front) -> Vec<u8> {
    let effect = |Paired { n, a, b, interval, .. }: Paired| RuleEffect {
        n,
        before: a,
        after: b,
        interval: interval.map(|it| [it.low, it.high]),
        is_gain: None,
    };
    let reform = |set: &Finalist| Reform {
        findings: None,
        change: set.change.clone(),
        effects: set.effects.iter().map(|(paired, _)| paired.map(effect)).collect(),
    };
    let finalists = front.members.iter().map(reform).collect();
    estimates::reforms(
        &Reforms { finalists, screening: Vec::new(), n_stalling: 0, n_laxer: 0, runs_failed: 0 },
        request.goals,
    )
}

/// Returns the plot of the front and the present rules; `None` if they differ on neither axis.
fn plot<'t>(request: &FrontRequest, front: &Front, command: &'t str) -> Option<Picture<'t>> {
    let axes = [RuleSetSummary::BALANCE, RuleSetSummary::WORK[0]];
    let differs = |set: &Finalist| {
        findings(request, set)
            .iter()
            .any(|it| it.counts() && axes.contains(&it.quantity.id.as_str()))
    };
    front.members.iter().find(|set| differs(set))?;

    let summary = |(label, set): (String, &Finalist)| {
        let loss = mean(set, NET_LOSS).filter(|_| set.worst_attack.is_some());
        let loss = loss.map(|loss| format!(", loses {}", format::whole_percent(loss)));
        RuleSetSummary::new(
            &(capital(&label) + &loss.unwrap_or_default()),
            &set.scenario,
            set.summaries.clone(),
        )
    };

    let changes = labelled(front).skip(1).map(|(label, set)| {
        format!(
            "{label}{}: {}. ",
            if set.is_confirmed { "" } else { " (not confirmed)" },
            set.change.words
        )
    });
    let note = format!(
        "{}{FINAL_RUNS} runs of each, with nobody dishonest except for the loss. {}",
        changes.collect::<String>(),
        request.scenario.describe_value_unit()
    );

    let plots =
        Picture::of_rule_sets(&labelled(front).map(summary).collect::<Vec<_>>(), &note, command);
    let (_, picture) = plots.into_iter().find(|(stem, _)| *stem == "front")?;
    Some(Picture { title: headline(front), ..picture })
}
