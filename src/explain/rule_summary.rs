//! Short phrases for a body and its rule.

use crate::attack_plan::members_in_words;
use crate::rules::Article;
use crate::rules::describe;
use crate::words::{count, length, list};
use folkmoot_base::format;
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::route::{Decider, Next, Stage};
use folkmoot_base::rules::weight::Basis;
use folkmoot_base::text::{is_plural, part};
use folkmoot_base::units::BodyId;
use folkmoot_engine::control::step_seats::body_name;
use folkmoot_engine::scenario::{Meetings, Scenario, Schedule, Source};

/// What stands for the body of a stage that each cell decides for itself.
pub(crate) const OWN_TEAM: &str = "team that asks";

/// Names a body with its size: `the six stakeholders`, `the core team of four`, `three drawn from
/// the 50 members`.
pub fn members(scenario: &Scenario, body: BodyId) -> String {
    let body = &scenario.bodies[body.idx()];
    let n = body.members(&scenario.groups);
    let name = scenario.called(&body.name);
    let all = sized_body(&name, n);
    match (body.drawn, &body.elected) {
        (Some(drawn), _) => format!("{} drawn from {all}", count(drawn.min(n))),
        (None, Some(_)) if !body.ex_officio.is_empty() => {
            sized_body(&name, body.seats(&scenario.groups))
        }
        (None, Some(elected)) => sized_body(&format!("elected {name}"), elected.seats.min(n)),
        (None, None) => sized_body(&name, body.seats(&scenario.groups)),
    }
}

/// Names a body of `n` members: `the treasurer`, `the six stakeholders`, `the core team of four`.
pub(super) fn sized_body(name: &str, n: u32) -> String {
    match n {
        1 => format!("the {name}"),
        n if is_plural(name) => format!("the {} {name}", count(n)),
        n => format!("the {name} of {}", count(n)),
    }
}

/// Formats an amount with its unit in the singular or plural: `1 vote`, `1 200.5 tokens`.
pub(super) fn amount_with_unit(amount: f64, unit: &str) -> String {
    format::with_noun(format::trimmed(amount, 6), unit)
}

/// Returns two texts: what a stage asks of the members named by `who`, and what it takes to block
/// the stage. `on` is a phrase for the stage's scope, such as ` on everything`, or empty.
pub(super) fn rule_and_blocking_text(
    scenario: &Scenario,
    stage: &Stage,
    who: &str,
    on: &str,
) -> (String, Option<String>) {
    with_article(scenario, stage, [who, on], &|article| {
        (
            describe(&stage.mechanism).article(article),
            describe(&stage.mechanism).blocked_if(article),
        )
    })
}

/// Builds the `Article` of a stage, which holds the names and formatters that its rule needs to
/// describe itself, and calls `word` with it.
pub(super) fn with_article<T>(
    scenario: &Scenario,
    stage: &Stage,
    [who, on]: [&str; 2],
    word: &dyn Fn(&Article) -> T,
) -> T {
    let body = if let Decider::Body(body) = stage.decider { Some(body) } else { None };
    let meets = body
        .and_then(|body| scenario.bodies[body.idx()].meets.as_ref())
        .filter(|_| stage.at_meeting);
    let meeting = meets.map_or_else(String::new, |meets| {
        format!(" at {}", describe_meeting(scenario, meets, stage.decider))
    });

    let name = body.map_or(OWN_TEAM.to_owned(), |body| body_name(scenario, body));
    let seats = body.map_or(0, |body| scenario.bodies[body.idx()].seats(&scenario.groups));

    let article = Article {
        what: "it",
        votes: &|weight| amount_with_unit(weight.0 as f64 / scenario.per_vote(stage), "vote"),
        who,
        meeting: &meeting,
        on,
        is_own_cell: stage.decider == Decider::OwnCell,
        is_final: stage.on_block == Next::Reject,
        seats,
        weights: describe_weights(scenario, stage),
        // A rule may ask for more members than the body has.
        some: &|n| members_in_words(&name, n, if n > seats { 0 } else { seats }),
        time: &|ticks| length(scenario.clock, ticks),
        money: &|amount| format::money(&scenario.currency, amount),
    };
    word(&article)
}

/// Words the basis of a stage's votes, after a comma; empty if each seat has one.
fn describe_weights(scenario: &Scenario, stage: &Stage) -> &'static str {
    if stage.mechanism.asks() == Asks::Nothing || !stage.mechanism.counts_weight() {
        return "";
    }
    match stage.mechanism.weighting().basis {
        Basis::PerSeat if scenario.is_federated(stage) => ", with votes shared out by group",
        Basis::PerSeat => "",
        Basis::Contribution => ", weighted by what each pays",
        Basis::Reputation => ", weighted by reputation",
        Basis::Tokens => ", weighted by what each holds",
        Basis::Mixed(_) => ", with weighted votes",
    }
}

/// Returns a clause on how a stage weights votes; empty if all votes are equal.
pub(super) fn unequal_weight_note(scenario: &Scenario, stage: &Stage) -> String {
    if stage.mechanism.asks() == Asks::Nothing || !stage.mechanism.counts_weight() {
        return String::new();
    }
    let weighting = stage.mechanism.weighting();
    let by = |what: &str| {
        format!(
            "; votes are weighted by {}{what}",
            if weighting.curve.is_linear() { "" } else { "the square root of " }
        )
    };
    let more = match weighting.basis {
        Basis::PerSeat if !scenario.is_federated(stage) => String::new(),
        Basis::Contribution => by("money pledged"),
        Basis::Tokens => by("tokens"),
        Basis::Reputation => by("reputation"),
        Basis::PerSeat | Basis::Mixed(_) => "; some have more votes than others".to_owned(),
    };
    let cap = weighting
        .cap
        .map(|cap| format!(", but no holding counts beyond {} of all that is held", part(cap)));
    more + &cap.unwrap_or_default()
}

/// Describes a body's meeting: `a weekly meeting`, `a meeting every 10 days`. It adds the quorum,
/// and the size of the agenda where that may be too small.
fn describe_meeting(scenario: &Scenario, meets: &Meetings, decider: Decider) -> String {
    let days = scenario.clock.days(meets.every);
    let rhythm = match days.round() as u32 {
        _ if !meets.are_regular() => "a meeting called for the purpose".to_owned(),

        1 => "a daily meeting".to_owned(),
        7 => "a weekly meeting".to_owned(),
        28..=31 => "a monthly meeting".to_owned(),
        89..=92 => "a quarterly meeting".to_owned(),
        360..=366 => "a yearly meeting".to_owned(),
        _ => match &meets.convening.schedule {
            Schedule::Calendar(dates) => format!("a meeting in {}", list(&dates.month_names())),
            _ => format!("a meeting every {}", length(scenario.clock, meets.every)),
        },
    };
    let has_both = meets.are_regular() && meets.convening.special.is_some();
    let rhythm = if has_both { format!("{rhythm} or a special one") } else { rhythm };
    let comes_here = |source: &&Source| {
        scenario.kinds[source.kind.idx()].route.iter().any(|stage| stage.decider == decider)
    };
    let expected =
        days * scenario.sources.iter().filter(comes_here).map(|source| source.per_day).sum::<f64>();
    let slots = meets.slots.filter(|slots| 2.0 * expected > f64::from(*slots));
    let by_proxy = if meets.counted_proxies().is_some() { " or send a proxy" } else { "" };
    let slots = slots.map(|slots| format!("that takes up {} requests", count(slots)));
    let quorum = meets
        .first_quorum()
        .map(|quorum| format!("at which {} must be present{by_proxy}", quorum.in_words(&part, "")));
    let limits: Vec<String> = slots.into_iter().chain(quorum).collect();
    if limits.is_empty() { rhythm } else { format!("{rhythm} {}", limits.join(" and ")) }
}
