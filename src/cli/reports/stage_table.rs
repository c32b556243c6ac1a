//! Reports what each stage did: the highlights, and a table by kind and stage.

use crate::cli::number_format::{aligned, header};
use crate::cli::trace_text::wrapped;
use crate::metrics::{StageCounts, StageTotals};
use crate::rules::route::Decider;
use crate::rules::{Asks, Mechanism, Next, Stage};
use crate::scenario::{Body, Scenario};
use crate::story::words::length;
use crate::text::{capital, exact_part};
use crate::units::Ratio;
use folkmoot_base::format;

/// Share of what a stage deals with from which on a fault of it stands out.
const STRIKING: f64 = 0.2;

/// Decisions in all runs together below which no share of them is told.
const FEWEST: u64 = 10;

/// What the columns mean whose heads cannot say it.
const KEY: &str = "Harmful passed, good passed: shares of the harmful (thefts included) and good proposals that finished \
                   this stage. Decisive: the outcome would have been different without them; \"some member\" may be a \
                   different member each time.";

const UNTOLD: &str = "not measurable";

/// What comes first among remarks, from the least.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Urgency {
    Routine,
    Idle,
    Obstacle,
}

/// The section of a run's summary; empty where no run came to its end.
pub fn in_words(scenario: &Scenario, stages: &[StageTotals]) -> String {
    let Some(sentences) = stands_out(scenario, stages) else { return String::new() };
    let mut rows = vec![
        header(",,,,,still,harmful,good,,"),
        header("  mean per run,entered,passed,stopped,lapsed,open,passed,passed,days,most often decisive"),
    ];
    let mut notes = vec![KEY.to_owned()];
    for (at, (stage, totals)) in with_rules(scenario, stages).enumerate() {
        if scenario.kinds.len() > 1 && (at == 0 || stages[at - 1].kind != totals.kind) {
            rows.push(vec![format!("  {}", scenario.called(&totals.kind)), String::new()]);
        }
        rows.push(row(scenario, stage, totals));
        notes.extend(sequels(scenario, stage, totals));
    }
    if rows.iter().any(|row| row.last().is_some_and(|turned| turned == UNTOLD)) {
        let when = "if a stage can end before everybody has responded, or if it compares proposals";
        notes.insert(1, format!("Who was decisive is {UNTOLD} {when}."));
    }
    format!("\nWhat did each rule do?\n{}\n{}{}", wrapped(&sentences, "  "), aligned(rows), wrapped(&notes.join(" "), "  "))
}

/// The two greatest obstacles, or else what there is to say first; `None` where no run came to its end.
pub fn stands_out(scenario: &Scenario, stages: &[StageTotals]) -> Option<String> {
    let runs = stages.first().map(|totals| totals.runs).filter(|runs| *runs > 0)?;
    let said = |(stage, totals): (&Stage, &StageTotals)| {
        let (urgency, size, words) = remark(scenario, stage, totals)?;
        let revises = [stage.on_pass, stage.on_block, stage.on_lapse].iter().any(|next| matches!(next, Next::Revise { .. }));
        let words = match words.contains(" proposals ") {
            true if revises => words.replace(" proposals ", " drafts ") + " (each revision of a proposal is another draft)",
            true if matches!(&stage.mechanism, Mechanism::Jury(rule) if rule.appeals > 0) => {
                words.replace(" proposals ", " cases ") + " (each appeal is another case)"
            }
            true | false => words,
        };
        Some((urgency, size, format!("in {}, {words}", place(scenario, totals))))
    };
    let mut remarks: Vec<_> = with_rules(scenario, stages).filter_map(said).collect();
    remarks.sort_by_key(|(urgency, size, _)| std::cmp::Reverse((*urgency, *size)));
    remarks.truncate(if remarks.get(1).is_some_and(|second| second.0 == Urgency::Obstacle) { 2 } else { 1 });
    let sentences: Vec<String> = remarks.into_iter().map(|(.., words)| words).collect();
    Some(match runs {
        _ if sentences.is_empty() => "No stage stands out.".to_owned(),
        1 => format!("{}.", capital(&sentences.join("; "))),
        _ => format!("Across all {runs} runs: {}.", sentences.join("; ")),
    })
}

fn place(scenario: &Scenario, totals: &StageTotals) -> String {
    let kind = if scenario.kinds.len() > 1 { format!(" of {} decisions", scenario.called(&totals.kind)) } else { String::new() };
    format!("the {} stage{kind}", scenario.called(&totals.stage))
}

/// Where an ending does not mean what the head of its column says.
fn sequels(scenario: &Scenario, stage: &Stage, totals: &StageTotals) -> Vec<String> {
    let StageCounts { passed, stopped, lapsed, .. } = totals.counts;
    let endings = [
        ("passes", stage.on_pass, passed > 0 && stage.on_pass == Next::Reject),
        ("is stopped in", stage.on_block, stopped > 0 && stage.on_block != Next::Reject),
        ("lapses in", stage.on_lapse, lapsed > 0 && stage.on_lapse != Next::Reject),
    ];
    let said =
        |(ends, next, _)| format!("A proposal that {ends} {} is {}.", place(scenario, totals), fate(scenario, totals, next));
    endings.into_iter().filter(|(.., is_news)| *is_news).map(said).collect()
}

/// What is done with a proposal, after `is` or `were`.
fn fate(scenario: &Scenario, totals: &StageTotals, next: Next) -> String {
    match next {
        Next::Reject => "rejected".to_owned(),
        Next::Continue => "sent on without approval".to_owned(),
        Next::Revise { .. } => "sent back for revision, or eventually withdrawn".to_owned(),
        Next::Escalate(id) => {
            let kind = scenario.kinds.iter().find(|kind| kind.name == totals.kind).expect("totals are of this scenario");
            format!("referred to the {} stage", scenario.called(&kind.route[id.idx()].name))
        }
    }
}

fn with_rules<'a>(scenario: &'a Scenario, stages: &'a [StageTotals]) -> impl Iterator<Item = (&'a Stage, &'a StageTotals)> {
    scenario.kinds.iter().flat_map(|kind| &kind.route).zip(stages)
}

/// What there is to say of a stage, with the number of proposals that it concerns.
fn remark(scenario: &Scenario, stage: &Stage, totals: &StageTotals) -> Option<(Urgency, u64, String)> {
    let counts = &totals.counts;
    if let Some((size, words)) = obstacle(scenario, stage, totals) {
        return Some((Urgency::Obstacle, size, words));
    }
    let [harmful, good] = ended_by_worth(counts);
    if counts.came_in == 0 {
        Some((Urgency::Routine, 0, "no proposal ever arrived".to_owned()))
    } else if stage.mechanism.asks() == Asks::Nothing || harmful == 0 {
        None
    } else if counts.passed == counts.ended() {
        let words = format!("nothing was ever stopped, though {} proposals did harm", of(harmful, counts.passed));
        Some((Urgency::Idle, harmful, words))
    } else {
        let words = format!(
            "{} harmful proposals passed, and {} good ones",
            of(counts.passed_harmful, harmful),
            of(counts.passed_good, good)
        );
        Some((Urgency::Routine, harmful, words))
    }
}

/// What kept most proposals from passing, where that is a striking share, and how many.
fn obstacle(scenario: &Scenario, stage: &Stage, totals: &StageTotals) -> Option<(u64, String)> {
    let counts = &totals.counts;
    let StageCounts { came_in, passed, lapsed, open, queued, missed_quorum, missed_majority, expired, stopped_good, .. } =
        *counts;
    let (rule, ended, [_, good]) = (&stage.mechanism, counts.ended(), ended_by_worth(counts));
    let quorum = the_quorum(rule.shares().iter().find(|(key, ..)| *key == "quorum").map(|(_, share, _)| *share));
    let by_quorum = match missed_quorum == ended {
        true => format!("{quorum} let {} pass", of(0, ended)),
        false => format!("{} proposals missed {quorum}, and {} passed", of(missed_quorum, ended), some(passed)),
    };
    let is_striking = |part: u64, whole: u64| part > 0 && part as f64 >= STRIKING * whole as f64;
    let of_meetings = the_quorum(body(scenario, stage).and_then(|body| body.meets.as_ref()?.quorum));
    let meetings = format!("{} meetings missed {of_meetings}", of(counts.meetings_inquorate, counts.meetings));
    let is_inquorate = is_striking(counts.meetings_inquorate, counts.meetings);
    let why = if is_inquorate { format!("{meetings}, and ") } else { String::new() };
    let patience = stage.lapses_after.map_or_else(String::new, |time| length(scenario.clock, time));
    let (others, sent) = (lapsed - missed_quorum - expired, came_in + queued);
    let causes = [
        (
            stopped_good,
            good,
            format!("{} good proposals were {}", of(stopped_good, good), fate(scenario, totals, stage.on_block)),
        ),
        (missed_quorum, ended, by_quorum),
        (expired, ended, format!("{why}{} proposals lapsed undecided after {patience}", of(expired, ended))),
        (others, ended, format!("{} proposals lapsed, as they do when {}", of(others, ended), rule.lapses_as())),
        (open, came_in, format!("{why}{} proposals were still undecided at the end", of(open, came_in))),
        (queued, sent, format!("{} proposals were still waiting for their turn at the end", of(queued, sent))),
        (
            missed_majority,
            ended,
            format!("{} proposals had more for than against, but not the required majority", of(missed_majority, ended)),
        ),
    ];
    // That good proposals were stopped names no cause: it gives way where the majority is one.
    let causes = causes.into_iter().skip(usize::from(is_striking(missed_majority, ended)));
    let most = causes.filter(|(part, whole, _)| is_striking(*part, *whole)).max_by_key(|(part, ..)| *part);
    most.map(|(part, _, words)| (part, words)).or(is_inquorate.then_some((counts.meetings_inquorate, meetings)))
}

fn row(scenario: &Scenario, stage: &Stage, totals: &StageTotals) -> Vec<String> {
    let counts = &totals.counts;
    let mean = |sum: u64| match sum as f64 / totals.runs as f64 {
        _ if sum == 0 || totals.runs == 1 => format::count(sum),
        ..0.05 => "<0.1".to_owned(),
        mean => format::fixed(mean, 1),
    };
    // That a body of one group turns its own decisions is no news.
    let is_mixed = body(scenario, stage).is_some_and(|body| body.groups.len() > 1);
    let group = totals.top_group.as_ref().filter(|_| is_mixed).map(|name| scenario.called(name)).zip(totals.turned_by_top_group);
    let turned = match group.or(totals.turned_by_one.filter(|_| counts.ended() > 0).map(|n| ("some member".to_owned(), n))) {
        None if counts.ended() > 0 && stage.mechanism.asks() != Asks::Nothing => UNTOLD.to_owned(),
        None => "-".to_owned(),
        Some((_, 0)) => "nobody alone".to_owned(),
        Some((who, n)) if counts.ended() < FEWEST => format!("{who}, {n} of {}", counts.ended()),
        Some((who, n)) => format!("{who}, {}", percent(n, counts.ended())),
    };
    let [harmful, good] = ended_by_worth(counts);
    let days = totals.days_mean.map_or_else(|| "-".to_owned(), |days| format::fixed(days, 1));
    let mut row = vec![format!("{}{}", if scenario.kinds.len() > 1 { "    " } else { "  " }, scenario.called(&stage.name))];
    row.extend([counts.came_in, counts.passed, counts.stopped, counts.lapsed, counts.open].map(mean));
    // A pause tells no harmful proposal from a good one.
    let is_pause = stage.mechanism.asks() == Asks::Nothing && counts.passed == counts.ended();
    let share = |part, whole| match whole {
        _ if is_pause => "-".to_owned(),
        1..FEWEST => "too few".to_owned(),
        _ => percent(part, whole),
    };
    row.extend([share(counts.passed_harmful, harmful), share(counts.passed_good, good), days, turned]);
    row
}

/// Harmful and good proposals on which the stage has ended.
fn ended_by_worth(n: &StageCounts) -> [u64; 2] {
    [n.passed_harmful + n.stopped_harmful + n.lapsed_harmful, n.passed_good + n.stopped_good + n.lapsed_good]
}

/// Who decides, where that is always the same body.
fn body<'s>(scenario: &'s Scenario, stage: &Stage) -> Option<&'s Body> {
    match stage.decider {
        Decider::Body(body) => Some(&scenario.bodies[body.idx()]),
        Decider::OwnCell | Decider::Nobody => None,
    }
}

fn the_quorum(share: Option<Ratio>) -> String {
    match share {
        None => "the quorum".to_owned(),
        Some(share) if share.den == 3 || share.strictly_above().is_some() => format!("the quorum of {}", exact_part(share)),
        Some(share) => format!("the quorum of {}", share.to_string().replace('%', " %")),
    }
}

fn some(n: u64) -> String {
    if n == 0 { "none".to_owned() } else { format::count(n) }
}

/// `none of 78`, `5 of 78`, `all 78`.
fn of(part: u64, whole: u64) -> String {
    match whole {
        0 => "no".to_owned(),
        2 if part == whole => "both".to_owned(),
        3.. if part == whole => format!("all {}", some(whole)),
        _ => format!("{} of {}", some(part), some(whole)),
    }
}

/// 0 and 100 are kept for none and all.
fn percent(part: u64, whole: u64) -> String {
    if whole == 0 { "-".to_owned() } else { format::whole_percent(part as f64 / whole as f64) }
}
