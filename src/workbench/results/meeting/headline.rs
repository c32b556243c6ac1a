//! The headline of the meeting view. The first that applies: the money runs out sooner, the largest
//! loss from an event, the proposal's finding, and who has the most say. An event never gets a gain.

use super::comparison::{Comparison, RunOut};
use super::{Look, is_notable, say};
use crate::results::TRIALS_BEFORE_CHECK;
use crate::results::findings::Contrast;
use crate::roles::is_plural;
use folkmoot_base::format::{fixed, whole_percent};
use folkmoot_base::text::capital;
use folkmoot_model::story::indirect_leader;
use folkmoot_study::experiment::brief::{Criterion, bounds};
use folkmoot_study::export::brief::alerts::describe_alerts;

const NO_CHANGE: &str = "The proposal does not change that.";

pub(crate) fn headline(look: &Look, say: &[say::Row]) -> [String; 3] {
    let proposal = &look.proposal;
    if let Some(event) = &look.event {
        return of_event(look, event);
    }
    if let Some(run_out) = proposal.sooner_run_out(1) {
        let title = format!("With the proposal, {}", describe(run_out));
        let now = proposal
            .run_out(0)
            .map_or("Now it usually lasts".to_owned(), |it| format!("Now {}", describe(it)));
        return [title, format!("{} {now}.", frequency(run_out)), in_brief(proposal)];
    }
    let [title, lead, rest] = if proposal.differs {
        of_proposal(proposal, say::largest_shift(say))
    } else {
        of_say(proposal, say)
    };
    [title, lead, format!("{rest} {}", alerts(proposal)).trim().to_owned()]
}

fn describe(RunOut { month, n_months, share_of_runs }: RunOut) -> String {
    let verb = if share_of_runs >= 0.5 { "runs" } else { "may run" };
    format!("the money {verb} out in month {} of {}", fixed(month, 0), fixed(n_months, 0))
}

fn frequency(run_out: RunOut) -> String {
    format!("That happens in {} of 100 runs.", fixed(100.0 * run_out.share_of_runs, 0))
}

/// Says that the money runs out or that quorums are missed, where that is usual.
fn alerts(found: &Comparison) -> String {
    let names = ["the present rules", "the proposal"].map(str::to_owned);
    let (scenarios, names) = if found.differs {
        (&found.scenarios[..], &names[..])
    } else {
        (&found.scenarios[..1], &[][..])
    };
    describe_alerts(scenarios, names, &|set, id| found.trials.mean_of(set, id)).join(" ")
}

fn of_event(look: &Look, event: &Comparison) -> [String; 3] {
    let proposal = Some(&look.proposal).filter(|it| it.differs);
    let condition = match &look.task.events[..] {
        [only] => format!("If {only}"),
        _ => "With these events".to_owned(),
    };
    let spending = format!(
        "Spending on work is {}, against {} without the {}.",
        event.spent_text(1),
        event.spent_text(0),
        look.event_noun()
    );
    let rest = proposal.map_or(spending, in_brief);
    if let Some(run_out) = event.sooner_run_out(1) {
        let lead = proposal.map_or_else(|| frequency(run_out), effect_on_run_out);
        return [format!("{condition}, {}", describe(run_out)), lead, rest];
    }
    // The requests of a thief change the waits too, but the question is what it takes.
    let is_theft = look.task.is_only_an_attack();
    if is_theft && event.trials.typical(1, Criterion::Paid) == Some(0.0) {
        let lead = "None of the dishonest requests is paid.".to_owned();
        return [format!("{condition}, the rules stop it"), lead, rest];
    }
    // That a funder who gives notice leaves is no finding.
    let follows = |it: &Contrast| !matches!(it.row, Criterion::Left | Criterion::Shortfall);
    let lost = event.findings.get(Criterion::Taken).filter(|it| is_theft && it.size() > 0.0);
    let Some(loss) = lost.or_else(|| event.findings.largest_where(true, &follows)) else {
        let so_far = if event.trials.n() < TRIALS_BEFORE_CHECK { " so far" } else { "" };
        return [format!("{condition}, no clear loss shows{so_far}"), alerts(&look.proposal), rest];
    };
    let (title, assurance) =
        (format!("{condition}, {}", event.sentence(loss.row)), event.assurance(loss.row));
    let Some(proposal) = proposal else { return [title, assurance.to_owned(), rest] };
    let lead = match proposal
        .findings
        .get(loss.row)
        .filter(|it| it.is_significant && it.size().abs() >= 1.0)
    {
        Some(it) => format!(
            "With the proposal, {} ({}).",
            proposal.sentence(it.row),
            proposal.verdict(it.row)
        ),
        None => NO_CHANGE.to_owned(),
    };
    let is_told = proposal.findings.main() == Some(loss.row);
    [title, format!("{assurance} {lead}"), if is_told { String::new() } else { rest }]
}

fn effect_on_run_out(proposal: &Comparison) -> String {
    let is_changed = (0..2).any(|side| proposal.sooner_run_out(side).is_some());
    match proposal.run_out(1) {
        _ if !is_changed => NO_CHANGE.to_owned(),
        Some(run_out) => {
            let runs = fixed(100.0 * run_out.share_of_runs, 0);
            format!("With the proposal, {}, in {runs} of 100 runs.", describe(run_out))
        }
        None => "With the proposal, the money usually lasts.".to_owned(),
    }
}

/// Returns the proposal's finding as one sentence; empty if it has none.
fn in_brief(proposal: &Comparison) -> String {
    let row = proposal.findings.main().filter(|row| *row != Criterion::RunsOut);
    row.map_or_else(String::new, |row| {
        format!("With the proposal, {} ({}).", proposal.sentence(row), proposal.verdict(row))
    })
}

/// `shift` is the largest change in who has the say. It follows from the rules, and is neither a gain
/// nor a price.
fn of_proposal(proposal: &Comparison, shift: Option<String>) -> [String; 3] {
    let counts = |it: &Contrast| it.size().abs() >= 1.0;
    let has_finding =
        [false, true].iter().any(|it| proposal.findings.largest_where(*it, &counts).is_some());
    let [title, lead, rest] = of_findings(proposal);
    match shift.map(|shift| capital(&shift)) {
        Some(shift) if has_finding => [title, lead, format!("{rest} {shift}.")],
        Some(shift) => {
            [shift, "Nothing else differs by enough to count.".to_owned(), String::new()]
        }
        None => [title, lead, rest],
    }
}

fn of_findings(proposal: &Comparison) -> [String; 3] {
    let findings = &proposal.findings;
    let main = findings.main().and_then(|row| findings.get(row));
    let Some(first) =
        main.or_else(|| findings.largest_unsettled()).or_else(|| findings.largest_minor())
    else {
        let is_identical = findings.0.iter().all(|it| bounds(&it.paired) == (0.0, 0.0));
        let [title, lead] = match proposal.trials.n() < TRIALS_BEFORE_CHECK {
            true => ["No clear difference so far", "More runs are on their way."],
            false if is_identical => {
                ["The proposal changes none of these results", "Every run gives the same numbers."]
            }
            false => ["The proposal makes no clear difference", "What differs could be chance."],
        };
        return [title.to_owned(), lead.to_owned(), String::new()];
    };
    let is_gain = first.size() < 0.0;
    let noun = if is_gain { "price" } else { "gain" };
    let other = findings.largest_where(is_gain, &is_notable).map_or(
        format!("No {noun} worth naming shows."),
        |it| {
            let verdict = proposal.verdict(it.row).replace(&format!("a {noun} that"), "this");
            format!(
                "The {noun}: {} ({}).",
                proposal.sentence(it.row),
                verdict.replace(&format!("a {noun}, "), "")
            )
        },
    );
    let (sentence, assurance) = (proposal.sentence(first.row), proposal.assurance(first.row));
    match (main, first.size().abs() < 1.0) {
        (_, true) => [
            "The proposal makes hardly any difference".to_owned(),
            "Every clear difference is too small to count.".to_owned(),
            format!("The largest: {sentence}."),
        ],
        (Some(_), false) => [capital(&sentence), assurance.to_owned(), other],
        (None, false) => [format!("A close call: {sentence}"), assurance.to_owned(), other],
    }
}

fn of_say(found: &Comparison, rows: &[say::Row]) -> [String; 3] {
    let strongest =
        rows.iter().rev().max_by(|one, other| one.say[0].bar.total_cmp(&other.say[0].bar));
    let Some(strongest) = strongest.filter(|row| row.say[0].bar > 0.0) else {
        return ["No request can pass under these rules".to_owned(), String::new(), String::new()];
    };
    let verb = |row: &say::Row, [one, many]: [&'static str; 2]| {
        if is_plural(&row.subject) { many } else { one }
    };
    let holds =
        |row: &say::Row| format!("{} {} of the say", verb(row, ["has", "have"]), row.say[0].text);
    let givers = rows.iter().find(|row| row.money.bar > 0.5 && row.subject != strongest.subject);
    let lead = givers.map_or_else(String::new, |row| {
        let gives = verb(row, ["gives", "give"]);
        capital(&format!(
            "{} {gives} {} of the money and {}.",
            row.subject,
            row.money.text,
            holds(row)
        ))
    });
    let balance = found.trials.power_balance(0, found.scenarios[0]);
    let indirect = indirect_leader(&balance).map_or_else(String::new, |(group, share)| {
        format!("Indirectly, most lies with the {}: {}.", group.name, whole_percent(share))
    });
    let is_attacked = found.scenarios[0].organisation.adversary.is_some();
    let theft = format!("In the assumed attack, {} is lost.", found.level(0, Criterion::Taken));
    let rest = [
        Some(indirect),
        is_attacked.then_some(theft),
        found.describe_withdrawals().map(|it| format!("Some {it}")),
    ];
    let rest = Vec::from_iter(rest.into_iter().flatten()).join(" ");
    [capital(&format!("{} {}", strongest.subject, holds(strongest))), lead, rest]
}
