//! The headline of the meeting view. The first that applies: the money runs out sooner, the largest
//! loss from an event, what the proposal does, and who has the most say. An event never gets a gain.

use super::comparison::{Comparison, RunOut};
use super::picture::{PROPOSAL_SIDES, describe_lapses};
use super::{Look, say};
use crate::results::TRIALS_BEFORE_CHECK;
use crate::results::findings::{answer, finding_on, is_outcome, row_of, theft_of};
use crate::roles::is_plural;
use folkmoot_base::format::{fixed, whole_percent};
use folkmoot_base::text::capital;
use folkmoot_model::metrics::id;
use folkmoot_model::story::indirect_leader;
use folkmoot_study::experiment::brief::Criterion;
use folkmoot_study::experiment::finding::{Finding, Findings, Quantity, Scale, quoted};
use folkmoot_study::export::brief::alerts::describe_alerts;
use folkmoot_study::quantity::duration_words;

const CHECKING: &str = "Checking other assumptions\u{2026}";
const OTHER_PLANS: &str = "Another plan may take more: the stress test searches for one.";

/// The share of the money that an event must take away to be told, and to come before other losses.
const MIN_MISSING_SHARE: f64 = 0.05;
const LARGE_MISSING_SHARE: f64 = 0.2;

/// What a funder no longer pays is no matter of chance, so it is told from this share on.
const MIN_SHARE_OF_AN_EXIT: f64 = 0.005;

pub(crate) fn headline(look: &Look, say: &[say::Row]) -> [String; 3] {
    let proposal = &look.proposal;
    if let Some(event) = &look.event {
        return of_event(look, event);
    }
    if let Some(run_out) = proposal.sooner_run_out(1) {
        let title = format!("With the amendment, {}", describe(run_out));
        let now = proposal
            .run_out(0)
            .map_or("Now it usually lasts".to_owned(), |it| format!("Now {}", describe(it)));
        return [title, format!("{} {now}.", frequency(run_out)), in_brief(proposal)];
    }
    let [title, lead, rest] =
        if proposal.differs { of_proposal(look) } else { of_say(proposal, say) };
    [title, lead, format!("{rest} {}", alerts(proposal)).trim().to_owned()]
}

/// Adds that many requests are never answered, if that is so. It may show a wrong guess.
pub(super) fn with_lapses(look: &Look, [title, lead, rest]: [String; 3]) -> [String; 3] {
    let lapses = look.proposal.waits().map(|(_, waits)| describe_lapses(&waits, &PROPOSAL_SIDES));
    [title, lead, format!("{rest} {}", lapses.unwrap_or_default()).trim().to_owned()]
}

/// Returns the loss that the headline of an event tells; `None` also if that is missing money.
pub(super) fn main_loss<'c>(look: &Look, event: &'c Comparison) -> Option<&'c Finding> {
    if !look.task.is_only_an_attack()
        && describe_missing_money(event, LARGE_MISSING_SHARE).is_some()
    {
        return None;
    }

    // That a funder who gives notice leaves is no finding.
    let follows =
        |it: &&Finding| !matches!(row_of(it), Some(Criterion::Left | Criterion::Shortfall));
    let is_loss = |it: &&Finding| it.paired.difference.abs() > 0.0 && it.is_gain() == Some(false);

    let lost = theft_of(&event.findings).filter(|it| look.task.is_only_an_attack() && is_loss(it));
    lost.or_else(|| event.findings.quotable().filter(is_loss).find(follows))
}

fn describe_loss(event: &Comparison, loss: &Finding) -> String {
    let is_new_theft =
        row_of(loss) == Some(Criterion::Taken) && loss.attack.is_some() && loss.paired.a <= 0.0;
    if is_new_theft && matches!(loss.quantity.scale, Scale::Money(_)) {
        let scenario = event.scenarios[1];
        return format!(
            "{} is lost in {}",
            loss.levels()[1],
            duration_words(scenario.clock.days(scenario.horizon))
        );
    }

    // Slides count errors among all requests, and a finding on an event only among those of its sort.
    if let Some(row @ (Criterion::Harmful | Criterion::StoppedByMoney)) = row_of(loss) {
        let may = if loss.may_hold() { "" } else { "may " };
        let (sort, fate) =
            if row == Criterion::Harmful { ("harmful", "get through") } else { ("good", "fail") };
        return format!("more {sort} requests {may}{fate}");
    }
    loss.clause()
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
    let names = ["the present rules", "the amendment"].map(str::to_owned);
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
    // The requests of a thief change the waits and the money left too, but the question is what it takes.
    let is_theft = look.task.is_only_an_attack();
    if let Some(run_out) = event.sooner_run_out(1).filter(|_| !is_theft) {
        let lead = proposal.map_or_else(|| frequency(run_out), effect_on_run_out);
        return [format!("{condition}, {}", describe(run_out)), lead, rest];
    }

    if is_theft && event.trials.typical(1, Criterion::Paid) == Some(0.0) {
        let lead = format!("None of these dishonest requests is paid. {OTHER_PLANS}");
        return [format!("{condition}, this attempt takes nothing"), lead, rest];
    }
    let Some(loss) = main_loss(look, event) else {
        let so_far = if look.is_last { "" } else { " so far" };
        let is_exit = look.task.exit_terms.is_some();
        let saved = proposal.filter(|_| is_exit).and_then(|_| describe_saved_money(look));
        let why = look.task.exit_terms.iter().cloned().chain(saved).chain([alerts(&look.proposal)]);

        let min_share = if is_exit { MIN_SHARE_OF_AN_EXIT } else { MIN_MISSING_SHARE };
        let outcome = describe_missing_money(event, min_share)
            .unwrap_or(format!("no clear loss shows{so_far}"));
        return [
            format!("{condition}, {outcome}"),
            why.collect::<Vec<_>>().join(" ").trim_end().to_owned(),
            rest,
        ];
    };
    let title = format!("{condition}, {}", describe_loss(event, loss));
    let assurance = if look.is_checking && !loss.is_checked { CHECKING } else { loss.assurance() };
    let assurance = if is_theft {
        let run_out = event.sooner_run_out(1).map(|it| format!("{}. ", capital(&describe(it))));
        format!("{assurance} {}{OTHER_PLANS}", run_out.unwrap_or_default())
    } else {
        assurance.to_owned()
    };
    let Some(proposal) = proposal else { return [title, assurance, rest] };
    let same = match row_of(loss) {
        Some(Criterion::Taken) if loss.attack.is_some() => theft_of(&proposal.findings),
        row => row.and_then(|row| finding_on(&proposal.findings, row)),
    };
    let lead = match same.filter(|it| it.counts()) {
        Some(it) => with_proposal(proposal, it),
        None => "The amendment hardly changes that.".to_owned(),
    };
    let is_told = proposal.findings.quotable().next().is_some_and(|it| row_of(it) == row_of(loss));
    [title, format!("{assurance} {lead}"), if is_told { String::new() } else { rest }]
}

/// Says how much less an event leaves to spend; `None` if that is little. Savings can keep the work going until
/// the run ends, so this loss may show nowhere else.
fn describe_missing_money(event: &Comparison, min_share: f64) -> Option<String> {
    let [without, with] = money_to_spend(event);
    if without - with <= min_share * without {
        return None;
    }

    let scenario = event.scenarios[1];
    let sum = Quantity::of(id::MONEY_PAID_IN, scenario).level(without - with, None);
    let time = duration_words(scenario.clock.days(scenario.horizon));
    Some(format!("there is {sum} less to spend within {time}"))
}

/// Says how much more or less an amendment leaves to spend after an exit; `None` if that is little.
fn describe_saved_money(look: &Look) -> Option<String> {
    let proposal = &look.proposal;
    let [now, then] = money_to_spend(proposal);
    let gap = (then - now).abs();
    if gap <= MIN_SHARE_OF_AN_EXIT * now {
        return None;
    }

    let sum = Quantity::of(id::MONEY_PAID_IN, proposal.scenarios[1]).level(gap, None);
    let way = if then > now { "smaller" } else { "larger" };
    let mut kept = look.task.named.iter().zip(&look.named);
    let same = kept.find(|(_, found)| (money_to_spend(found)[1] - then).abs() < 1.0);
    let name = same.map_or("the amendment".to_owned(), |((name, _), _)| quoted(name));
    Some(format!("With {name}, the loss is {sum} {way}."))
}

/// Returns the money that is paid in and not taken back, on both sides.
fn money_to_spend(found: &Comparison) -> [f64; 2] {
    [0, 1].map(|side| {
        let (withdrawn, _) = found.estimate(side, |it| it.withdrawn).unwrap_or_default();
        found.trials.paid_in(side) - withdrawn
    })
}

fn effect_on_run_out(proposal: &Comparison) -> String {
    let is_changed = (0..2).any(|side| proposal.sooner_run_out(side).is_some());
    match proposal.run_out(1) {
        _ if !is_changed => "The amendment does not make it last longer.".to_owned(),
        Some(run_out) => {
            let runs = fixed(100.0 * run_out.share_of_runs, 0);
            format!("With the amendment, {}, in {runs} of 100 runs.", describe(run_out))
        }
        None => "With the amendment, the money usually lasts.".to_owned(),
    }
}

/// Returns the proposal's finding as one sentence; empty if it has none.
fn in_brief(proposal: &Comparison) -> String {
    let main = proposal.findings.quotable().find(|it| is_outcome(it));
    let main = main.filter(|it| row_of(it) != Some(Criterion::RunsOut));
    main.map_or_else(String::new, |it| with_proposal(proposal, it))
}

fn with_proposal(proposal: &Comparison, finding: &Finding) -> String {
    format!("With the amendment, {} ({}).", finding.clause(), proposal.verdict(finding))
}

/// A shift of power comes first, as in every comparison.
fn of_proposal(look: &Look) -> [String; 3] {
    let proposal = &look.proposal;
    let n = look.proposal.trials.n();
    let outcomes: Findings =
        proposal.findings.iter().filter(|it| is_outcome(it)).cloned().collect();
    let has_finding = outcomes.quotable().next().is_some();
    let detail = outcomes.largest_detail().map(|it| format!("{}.", capital(&it.clause())));
    let is_too_few = look.is_last && n < TRIALS_BEFORE_CHECK && !has_finding && detail.is_none();
    let [title, lead, rest] = if is_too_few {
        ["No clear difference".to_owned(), format!("{n} runs are too few to tell."), String::new()]
    } else {
        answer(&outcomes, look.is_last)
    };
    let is_checking = look.is_checking && has_finding && proposal.trials.coverage().is_none();
    let lead = if is_checking { CHECKING.to_owned() } else { lead };
    let Some(shift) = look.rights.describe_shift(1) else { return [title, lead, rest] };
    if is_too_few {
        return [shift, format!("{n} runs are too few to tell what else differs."), String::new()];
    }

    // A shift of power may be the very drawback that the findings lack.
    let counterpart = if outcomes.answer(false).has_counterpart { rest } else { String::new() };
    [shift, format!("{title}."), format!("{lead} {counterpart}").trim().to_owned()]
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
    let holds = |row: &say::Row| {
        format!("{} {} of the voting power", verb(row, ["has", "have"]), row.say[0].text)
    };
    let givers = rows.iter().find(|row| row.money.bar > 0.5 && row.subject != strongest.subject);
    let lead = givers.map_or_else(String::new, |row| {
        let gives = verb(row, ["gives", "give"]);
        if row.say[0].bar <= 0.0 {
            return capital(&format!("{} {gives} {} of the money.", row.subject, row.money.text));
        }
        let can = row.can.as_ref().map_or_else(String::new, |can| format!(", but {can}"));
        capital(&format!(
            "{} {gives} {} of the money and {}{can}.",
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
    let rest = [Some(indirect), is_attacked.then_some(theft)];
    let rest = rest.into_iter().flatten().collect::<Vec<_>>().join(" ");
    [capital(&format!("{} {}", strongest.subject, holds(strongest))), lead, rest]
}
