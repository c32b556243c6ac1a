//! The tables and the plot of `folkmoot recount`.

use super::recount_text::{headline, leaders, ties};
use crate::cli::Output;
use crate::cli::number_format::header_row;
use folkmoot_plots::{Chart, Picture, RecountChart};
use folkmoot_records::{Cause, Counted, Decision, Recount};
use folkmoot_runs::folder::{cell, csv_table};

/// The most decisive voters are drawn as bars, up to this number.
const MAX_BARS: usize = 8;

pub(crate) fn attach<'r>(
    output: Output<'r>,
    report: &Recount,
    has_other: bool,
    command: &'r str,
) -> Output<'r> {
    let output =
        output.file("decisions.csv", decision_table(report)).file("polls.csv", poll_table(report));

    let voters = report.decisive.iter().map(|it| {
        [
            it.voter.clone(),
            it.ballots.to_string(),
            it.decisive[0].to_string(),
            it.decisive[1].to_string(),
        ]
        .to_vec()
    });
    let output = output.file(
        "decisive.csv",
        csv_table([header_row("voter,ballots,decisive,new_decisive")].into_iter().chain(voters)),
    );

    if report.decisions.is_empty() {
        // An empty file removes that of an earlier recount.
        output.file("plots/recount.svg", Vec::new()).file("plots/recount.png", Vec::new())
    } else {
        output.picture("recount", picture(report, has_other, command))
    }
}

fn decision_table(report: &Recount) -> Vec<u8> {
    let per_rule =
        "yes,no,abstain,quorum_reached,meets_quorum,has_majority,passes,depends_on_rounding";
    let header = format!(
        "proposal,opens,recorded,is_complete,ballots_yes,ballots_no,ballots_abstain,{per_rule},new_{},changed_by,\
         rejection_reached,is_rejected,new_rejection_reached,new_is_rejected",
        per_rule.replace(',', ",new_")
    );

    let counted = |it: &Counted| {
        let checks = [it.meets_quorum, it.has_majority, it.passes, it.depends_on_rounding]
            .map(|holds| u8::from(holds).to_string());
        [it.yes, it.no, it.abstain]
            .map(|amount| amount.to_string())
            .into_iter()
            .chain([cell(it.quorum_reached)])
            .chain(checks)
    };

    let rows = report.decisions.iter().map(|it| {
        let recorded = it.recorded.map_or("", |outcome| outcome.word()).to_owned();
        let cause = it
            .changed_by
            .map_or("", |cause| if cause == Cause::Quorum { "quorum" } else { "majority" });
        let start = [
            it.proposal.clone(),
            it.opens.clone().unwrap_or_default(),
            recorded,
            u8::from(it.is_complete).to_string(),
        ];
        let counts =
            it.ballots.iter().map(u32::to_string).chain(it.counts.iter().flat_map(counted));
        let rejections = it
            .counts
            .iter()
            .flat_map(|it| [cell(it.rejection_reached), u8::from(it.is_rejected).to_string()]);
        start.into_iter().chain(counts).chain([cause.to_owned()]).chain(rejections).collect()
    });

    csv_table([header_row(&header)].into_iter().chain(rows))
}

fn poll_table(report: &Recount) -> Vec<u8> {
    let rows = report.polls.iter().map(|poll| {
        let scores = |rule: usize| {
            poll.scores[rule]
                .iter()
                .map(|(option, score)| format!("{option}={score}"))
                .collect::<Vec<_>>()
                .join(" ")
        };
        let changed = u8::from(poll.is_changed).to_string();
        vec![
            poll.proposal.clone(),
            poll.ballots.to_string(),
            leaders(poll, 0),
            scores(0),
            leaders(poll, 1),
            scores(1),
            changed,
            ties(poll, 0),
            ties(poll, 1),
        ]
    });

    let header =
        header_row("proposal,ballots,leader,scores,new_leader,new_scores,is_changed,ties,new_ties");
    if report.polls.is_empty() { Vec::new() } else { csv_table([header].into_iter().chain(rows)) }
}

fn picture<'r>(report: &Recount, has_other: bool, command: &'r str) -> Picture<'r> {
    let has_quorum = |rule: &usize| {
        report.decisions.iter().any(|decision| decision.counts[*rule].quorum_reached.is_some())
    };
    let quorum_of = [1, 0].into_iter().find(has_quorum);
    let dot = |Decision { counts, ballots, .. }: &Decision| {
        let yes = counts[1].yes.votes();
        let no = counts[1].no.votes();
        let height = match quorum_of {
            Some(rule) => {
                counts[rule].quorum_reached.map_or(f64::INFINITY, |reached| 100.0 * reached)
            }
            None => f64::from(ballots.iter().sum::<u32>()),
        };
        (
            if yes > 0.0 { yes / (yes + no) } else { 0.0 },
            height,
            counts.map(|counted| counted.passes),
        )
    };

    let chart = RecountChart {
        is_comparison: has_other,
        has_quorum: quorum_of.is_some(),
        decisions: report.decisions.iter().map(dot).collect(),
        decisive: report
            .decisive
            .iter()
            .take(MAX_BARS)
            .map(|voter| (voter.voter.clone(), voter.decisive))
            .collect(),
    };

    // The rules of single kinds and of polls would make the caption too long.
    let [in_force, other] = &report.brief_rules;
    let (title, question) = if has_other {
        (headline(report), format!("New rule: {other}"))
    } else {
        (
            format!(
                "{} of {} decisions pass under the rule in force",
                report.passed[0],
                report.decisions.len()
            ),
            String::new(),
        )
    };

    Picture {
        title,
        question,
        note: format!("Rule in force: {in_force}"),
        command,
        drawn: Chart::Recount(chart),
    }
}
