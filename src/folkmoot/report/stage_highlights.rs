//! Finds the stages that obstruct proposals most, and describes them in a sentence.

use folkmoot_base::format;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::{Asks, Mechanism, Next, Stage};
use folkmoot_base::text::{capital, exact_part};
use folkmoot_base::units::Ratio;
use folkmoot_engine::metrics::{StageCounts, StageTotals};
use folkmoot_engine::scenario::{Body, Scenario};
use folkmoot_explain::rules::describe;
use folkmoot_explain::words::length;

/// The share of a stage's proposals from which an obstacle is reported.
const NOTABLE_SHARE: f64 = 0.2;

/// The priority of a remark, lowest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum RemarkPriority {
    Routine,
    Idle,
    Obstacle,
}

/// Describes the two greatest obstacles, or else the most important remark; `None` if no run
/// finished.
pub(crate) fn highlights(scenario: &Scenario, stages: &[StageTotals]) -> Option<String> {
    let runs = stages.first().map(|totals| totals.runs).filter(|runs| *runs > 0)?;
    let describe = |(stage, totals): (&Stage, &StageTotals)| {
        let (priority, size, words) = stage_remark(scenario, stage, totals)?;
        Some((priority, size, format!("in {}, {words}", stage_name(scenario, totals))))
    };

    let mut remarks: Vec<_> = stages_with_totals(scenario, stages).filter_map(describe).collect();
    remarks.sort_by_key(|(priority, size, _)| std::cmp::Reverse((*priority, *size)));
    remarks.truncate(
        if remarks.get(1).is_some_and(|second| second.0 == RemarkPriority::Obstacle) {
            2
        } else {
            1
        },
    );

    let sentences: Vec<String> = remarks.into_iter().map(|(.., words)| words).collect();
    Some(match runs {
        _ if sentences.is_empty() => "No step stands out.".to_owned(),
        1 => format!("{}.", capital(&sentences.join("; "))),
        _ => format!("Across all {} runs: {}.", format::count(runs), sentences.join("; ")),
    })
}

pub(crate) fn stage_name(scenario: &Scenario, totals: &StageTotals) -> String {
    let kind = if scenario.kinds.len() > 1 {
        format!(" of {} decisions", scenario.called(&totals.kind))
    } else {
        String::new()
    };
    format!("the {} step{kind}", scenario.called(&totals.stage))
}

/// Describes what happens to a proposal next, as a phrase to follow `is` or `were`.
pub(crate) fn describe_next(scenario: &Scenario, totals: &StageTotals, next: Next) -> String {
    match next {
        Next::Reject => "rejected".to_owned(),
        Next::Accept => "accepted".to_owned(),
        Next::Continue => "sent on without approval".to_owned(),
        Next::Revise { .. } => "sent back for revision, or eventually withdrawn".to_owned(),
        Next::Escalate(id) => {
            let mut kinds = scenario
                .all_versions()
                .flat_map(|(.., rules)| &rules.kinds)
                .filter(|kind| kind.name == totals.kind);
            let kind = kinds.find(|kind| kind.route.iter().any(|stage| stage.name == totals.stage));
            let kind = kind.expect("totals are of this scenario");
            format!("referred to the {} step", scenario.called(&kind.route[id.idx()].name))
        }
    }
}

/// Pairs the totals with their stages. Each stage is taken from the first version of the rules that
/// has it.
pub(crate) fn stages_with_totals<'a>(
    scenario: &'a Scenario,
    stages: &'a [StageTotals],
) -> impl Iterator<Item = (&'a Stage, &'a StageTotals)> {
    scenario.all_stages().into_iter().map(|(_, stage)| stage).zip(stages)
}

/// Returns the remark on a stage, with the number of proposals that it concerns.
fn stage_remark(
    scenario: &Scenario,
    stage: &Stage,
    totals: &StageTotals,
) -> Option<(RemarkPriority, u64, String)> {
    let counts = &totals.counts;
    let (noun, note) = counted_things(stage);
    if let Some((size, words)) = main_obstacle(scenario, stage, totals) {
        return Some((RemarkPriority::Obstacle, size, words));
    }

    let [harmful, good] = harmful_and_good_ended(counts);
    if counts.came_in == 0 {
        Some((RemarkPriority::Routine, 0, "no request ever arrived".to_owned()))
    } else if stage.mechanism.asks() == Asks::Nothing || harmful == 0 {
        None
    } else if counts.passed == counts.ended() {
        let words = format!(
            "nothing was ever stopped, though {} {noun} did harm{note}",
            fmt_part_of(harmful, counts.passed)
        );
        Some((RemarkPriority::Idle, harmful, words))
    } else {
        let harmful_passed = fmt_part_of(counts.passed_harmful, harmful);
        let good_passed = fmt_part_of(counts.passed_good, good);
        Some((
            RemarkPriority::Routine,
            harmful,
            format!("{harmful_passed} harmful {noun} passed, and {good_passed} good ones{note}"),
        ))
    }
}

/// Returns the cause that stopped most proposals and their number, if their share is notable.
fn main_obstacle(
    scenario: &Scenario,
    stage: &Stage,
    totals: &StageTotals,
) -> Option<(u64, String)> {
    let counts = &totals.counts;
    let (noun, note) = counted_things(stage);
    let StageCounts {
        came_in,
        passed,
        lapsed,
        open,
        queued,
        missed_quorum,
        missed_majority,
        expired,
        stopped_good,
        ..
    } = *counts;
    let rule = &stage.mechanism;
    let ended = counts.ended();
    let [_, good] = harmful_and_good_ended(counts);

    let quorum = describe_quorum(
        rule.shares().iter().find(|(key, ..)| *key == "quorum").map(|(_, share, _)| *share),
    );
    let by_quorum = if missed_quorum == ended {
        format!("{quorum} let {} pass", fmt_part_of(0, ended))
    } else {
        format!(
            "{} {noun} failed only for want of {quorum}, and {} passed{note}",
            fmt_part_of(missed_quorum, ended),
            count_or_none(passed)
        )
    };

    let is_notable =
        |part: u64, whole: u64| part > 0 && part as f64 >= NOTABLE_SHARE * whole as f64;
    let of_meetings = describe_quorum(
        deciding_body(scenario, stage)
            .and_then(|body| body.meets.as_ref()?.first_quorum()?.plain_share()),
    );
    let meetings = format!(
        "{} meetings missed {of_meetings}",
        fmt_part_of(counts.meetings_inquorate, counts.meetings)
    );
    let is_inquorate = is_notable(counts.meetings_inquorate, counts.meetings);
    let why = if is_inquorate { format!("{meetings}, and ") } else { String::new() };

    let patience = stage
        .lapses_after
        .map_or_else(|| "their time ran out".to_owned(), |time| length(scenario.clock, time));
    let others = lapsed - missed_quorum - expired;
    let sent = came_in + queued;
    let when_stopped = describe_next(scenario, totals, stage.on_block);
    let too_narrow = "had more for than against, but not the required majority";

    let causes = [
        (
            stopped_good,
            good,
            format!("{} good {noun} were {when_stopped}{note}", fmt_part_of(stopped_good, good)),
        ),
        (missed_quorum, ended, by_quorum),
        (
            expired,
            ended,
            format!(
                "{why}{} {noun} lapsed undecided after {patience}{note}",
                fmt_part_of(expired, ended)
            ),
        ),
        (
            others,
            ended,
            format!(
                "{} {noun} lapsed, as they do when {}{note}",
                fmt_part_of(others, ended),
                describe(rule).lapses_as()
            ),
        ),
        (
            open,
            came_in,
            format!(
                "{why}{} {noun} were still undecided at the end{note}",
                fmt_part_of(open, came_in)
            ),
        ),
        (
            queued,
            sent,
            format!(
                "{} {noun} were still waiting for their turn at the end{note}",
                fmt_part_of(queued, sent)
            ),
        ),
        (
            missed_majority,
            ended,
            format!("{} {noun} {too_narrow}{note}", fmt_part_of(missed_majority, ended)),
        ),
    ];

    // "Good proposals were stopped" names no cause, so skip it if missed majorities explain it.
    let causes = causes.into_iter().skip(usize::from(is_notable(missed_majority, ended)));
    let most =
        causes.filter(|(part, whole, _)| is_notable(*part, *whole)).max_by_key(|(part, ..)| *part);
    most.map(|(part, _, words)| (part, words))
        .or(is_inquorate.then_some((counts.meetings_inquorate, meetings)))
}

/// Returns the noun for what a stage counts (requests, drafts or cases), and a note that explains
/// the noun at the end of a remark.
fn counted_things(stage: &Stage) -> (&'static str, &'static str) {
    let endings = [stage.on_pass, stage.on_block, stage.on_lapse];
    if endings.iter().any(|next| matches!(next, Next::Revise { .. })) {
        ("drafts", " (each revision of a request is another draft)")
    } else if matches!(&stage.mechanism, Mechanism::Jury(rule) if rule.appeals > 0) {
        ("cases", " (each appeal is another case)")
    } else {
        ("requests", "")
    }
}

/// Counts the harmful and the good proposals that passed, were stopped or lapsed at a stage.
pub(crate) fn harmful_and_good_ended(n: &StageCounts) -> [u64; 2] {
    [
        n.passed_harmful + n.stopped_harmful + n.lapsed_harmful,
        n.passed_good + n.stopped_good + n.lapsed_good,
    ]
}

/// Returns the body that decides a stage, or `None` if the proposer's own cell or nobody does.
pub(crate) fn deciding_body<'s>(scenario: &'s Scenario, stage: &Stage) -> Option<&'s Body> {
    match stage.decider {
        Decider::Body(body) => Some(&scenario.bodies[body.idx()]),
        Decider::OwnCell | Decider::Nobody => None,
    }
}

fn describe_quorum(share: Option<Ratio>) -> String {
    match share {
        None => "the quorum".to_owned(),
        Some(share) if share.den == 3 || share.strictly_above().is_some() => {
            format!("the quorum of {}", exact_part(share))
        }
        Some(share) => format!("the quorum of {}", share.to_string().replace('%', " %")),
    }
}

fn count_or_none(n: u64) -> String {
    if n == 0 { "none".to_owned() } else { format::count(n) }
}

/// Formats a part of a whole, such as `none of 78`, `5 of 78` or `all 78`.
fn fmt_part_of(part: u64, whole: u64) -> String {
    match whole {
        0 => "no".to_owned(),
        2 if part == whole => "both".to_owned(),
        3.. if part == whole => format!("all {}", count_or_none(whole)),
        _ => format!("{} of {}", count_or_none(part), count_or_none(whole)),
    }
}
