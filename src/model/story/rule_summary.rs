//! Summarises how most of the money is decided, for somebody who votes on a rule set.

use super::words::{count, counted, length, list, weight};
use crate::scenario::{Meetings, Pays, Scenario, Schedule, Source};
use folkmoot_base::format;
use folkmoot_base::rules::route::{Decider, Next, Stage};
use folkmoot_base::rules::weight::Basis;
use folkmoot_base::rules::{Article, Asks};
use folkmoot_base::text::{capital, is_plural, part};
use folkmoot_base::units::{BodyId, Money, SourceId};

/// A sentence for each stage that a request may pass through, in order, stages that only an
/// escalation opens left out; then one for each control on the money.
pub fn rules(scenario: &Scenario) -> Vec<String> {
    let Some(source) = main_source(scenario) else { return Vec::new() };
    let source = &scenario.sources[source.idx()];
    let route = &scenario.kinds[source.kind.idx()].route;
    let who = |stage: &Stage| match stage.decider {
        Decider::Body(body) => members(scenario, body),
        Decider::OwnCell if scenario.cells.len() > 1 => "the members of a team".to_owned(),
        Decider::OwnCell | Decider::Nobody => members(scenario, source.body),
    };
    let in_order: Vec<&Stage> = route
        .iter()
        .filter(|stage| !stage.guard.only_escalated && stage.guard.cost_at_most != Some(Money(0)))
        .collect();
    let told = |(at, stage): (usize, &&Stage)| {
        // Whatever costs so much has been through another stage before.
        let costs = Money(stage.guard.cost_above.map_or(0, |above| above.0 + 1));
        let comes_after = in_order[..at]
            .iter()
            .any(|before| before.guard.holds(costs) && before.on_pass != Next::Accept);
        stage_sentence(scenario, route, stage, &who(stage), comes_after)
    };
    in_order
        .iter()
        .enumerate()
        .map(told)
        .chain(super::control_summary::controls(scenario, source))
        .collect()
}

/// Returns the source that asks for most money to be paid; if none pays, the one with the largest
/// sizes.
fn main_source(scenario: &Scenario) -> Option<SourceId> {
    let money = |id: &SourceId| {
        scenario.sources[id.idx()].per_day * scenario.sources[id.idx()].cost.moments().0
    };
    let paying = (0..scenario.sources.len())
        .rev()
        .map(SourceId::at)
        .filter(|id| scenario.sources[id.idx()].pays != Pays::Nothing);
    // What is divided among the cells is asked for again, as their work.
    let is_spent = |id: &SourceId| {
        let source = &scenario.sources[id.idx()];
        source.pays != Pays::Budgets || source.refills.is_some()
    };
    paying
        .filter(|id| money(id) > 0.0)
        .max_by(|one, other| {
            is_spent(one).cmp(&is_spent(other)).then(money(one).total_cmp(&money(other)))
        })
        .or_else(|| scenario.dearest_source())
}

/// Who may bring such requests, how many and how soon, in one sentence; `None` where anybody may at
/// any time.
pub fn admission(scenario: &Scenario) -> Option<String> {
    let rule = &scenario.kinds[scenario.sources[main_source(scenario)?.idx()].kind.idx()].admission;
    let bodies: Vec<String> = rule
        .brought_by
        .iter()
        .map(|body| scenario.called(&scenario.bodies[body.idx()].name))
        .collect();
    let parts = [
        (!bodies.is_empty()).then(|| format!("only {} may ask", list(&bodies))),
        rule.holding.map(|tokens| {
            format!("a request needs {} tokens behind it", weight(tokens, scenario.per_token))
        }),
        rule.open_at_most
            .map(|most| format!("a member has at most {} open", counted(most, "request"))),
        rule.again_after
            .map(|pause| format!("whoever is refused waits {}", length(scenario.clock, pause))),
        rule.bars_thieves.then(|| "whoever is caught stealing may ask no more".to_owned()),
    ];
    parts
        .into_iter()
        .flatten()
        .reduce(|before, part| format!("{before}; {part}"))
        .map(|told| capital(&told) + ".")
}

/// `the six stakeholders`, `the core team of four`, `three drawn from the 50 members`.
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

/// `the treasurer`, `the six stakeholders`, `the core team of four`.
pub(super) fn sized_body(name: &str, n: u32) -> String {
    match n {
        1 => format!("the {name}"),
        n if is_plural(name) => format!("the {} {name}", count(n)),
        n => format!("the {name} of {}", count(n)),
    }
}

/// `1 vote`, `1 200.5 tokens`.
pub(super) fn amount_with_unit(amount: f64, unit: &str) -> String {
    format::with_noun(format::trimmed(amount, 6), unit)
}

fn stage_sentence(
    scenario: &Scenario,
    route: &[Stage],
    stage: &Stage,
    who: &str,
    comes_after: bool,
) -> String {
    let money = |amount| format::money(&scenario.currency, amount);
    let from = match (
        stage.guard.cost_above.filter(|above| *above > Money(0)),
        stage.guard.cost_at_most,
    ) {
        (Some(above), Some(most)) => format!("from {} to {} ", money(above), money(most)),
        (Some(above), None) => format!("above {} ", money(above)),
        (None, Some(most)) => format!("up to {} ", money(most)),
        (None, None) => String::new(),
    };
    let from = match (comes_after, from.trim_end()) {
        (false, _) => from,
        (true, "") => "then ".to_owned(),
        (true, from) => format!("then, {from}, "),
    };
    let choice = if stage.optional.is_some() { "if whoever asks so chooses, " } else { "" };
    capital(&format!("{from}{choice}{}.", describe_rule(scenario, route, stage, who)))
}

/// What the stage asks of whom, and what follows if it is blocked.
fn describe_rule(scenario: &Scenario, route: &[Stage], stage: &Stage, who: &str) -> String {
    let has_no_limits =
        |stage: &Stage| stage.guard.cost_above.or(stage.guard.cost_at_most).is_none();
    let asks_them = |other: &Stage| {
        other.decider == stage.decider && has_no_limits(other) && !other.guard.only_escalated
    };
    let everything = scenario
        .sources
        .iter()
        .all(|source| scenario.kinds[source.kind.idx()].route.iter().any(asks_them));
    let on = match (
        has_no_limits(stage) && route.iter().all(|other| other.on_pass != Next::Accept),
        everything,
    ) {
        (false, _) => "",
        (true, true) => " on everything",
        (true, false) => "",
    };
    let (told, blocked) = rule_and_blocking_text(scenario, stage, who, on);
    let blocked = blocked.map_or_else(String::new, |enough| {
        next_step_text(scenario, route, (stage, stage.on_block), &enough)
    });
    let endings = describe_other_endings(scenario, route, stage);
    let restrictions = describe_restrictions(scenario, stage);
    format!("{told}{}{blocked}{endings}{restrictions}", unequal_weight_note(scenario, stage))
}

/// Who stays out, and how many requests there may be at a time.
fn describe_restrictions(scenario: &Scenario, stage: &Stage) -> String {
    let or_benefits = if stage.recuses_beneficiaries { " or benefits" } else { "" };
    let recusal = stage.recuses_proposer.then(|| format!("; whoever asks{or_benefits} has no say"));
    let groups = stage
        .recused_groups
        .iter()
        .map(|group| format!("; no say for the {}", scenario.people(group.idx())));
    let quorum = stage.own_quorum().map(|quorum| {
        format!("; for this, the quorum is {}", quorum.in_words(&|share| share.to_string(), ""))
    });
    let at_once = stage.is_at_same_meeting.then(|| "; at the same meeting".to_owned());
    let capacity = stage.at_a_time.map(|n| format!("; {} at a time", counted(n, "request")));
    let rate =
        stage.one_per.map(|every| format!("; one request every {}", length(scenario.clock, every)));
    let urgency = stage.is_skipped_if_urgent.then(|| "; an emergency skips this".to_owned());
    recusal
        .into_iter()
        .chain(groups)
        .chain([at_once, quorum, capacity, rate, urgency].into_iter().flatten())
        .collect()
}

/// What follows where nothing comes of it, and after it has passed, where that is not what
/// everybody expects.
fn describe_other_endings(scenario: &Scenario, route: &[Stage], stage: &Stage) -> String {
    let late = stage
        .lapses_after
        .map(|after| format!("if it is open after {}", length(scenario.clock, after)));
    let lapses = match (&late, stage.on_lapse) {
        (None, Next::Reject) => String::new(),
        (None, next) => next_step_text(
            scenario,
            route,
            (stage, next),
            &format!("if {}", stage.mechanism.lapses_as()),
        ),
        (Some(late), next) => next_step_text(scenario, route, (stage, next), late),
    };
    let passes = match stage.on_pass {
        Next::Continue => String::new(),
        next => next_step_text(scenario, route, (stage, next), "if it passes"),
    };
    lapses + &passes
}

/// What the stage asks of whom, and what it takes to block.
pub(super) fn rule_and_blocking_text(
    scenario: &Scenario,
    stage: &Stage,
    who: &str,
    on: &str,
) -> (String, Option<String>) {
    with_article(scenario, stage, [who, on], &|article| {
        (stage.mechanism.article(article), stage.mechanism.blocked_if(article))
    })
}

/// Lets a stage's rule word something, given who decides and on what.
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
    let article = Article {
        what: "it",
        votes: &|weight| amount_with_unit(weight.0 as f64 / scenario.per_vote(stage), "vote"),
        who,
        meeting: &meeting,
        on,
        is_own_cell: stage.decider == Decider::OwnCell,
        is_final: stage.on_block == Next::Reject,
        seats: body.map_or(0, |body| scenario.bodies[body.idx()].seats(&scenario.groups)),
        time: &|ticks| length(scenario.clock, ticks),
        money: &|amount| format::money(&scenario.currency, amount),
    };
    word(&article)
}

/// Says so where some have more votes than others.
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

/// `a weekly meeting`, `a meeting every 10 days`; with how much it deals with, where that may be
/// too little, and how many must come.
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

/// What follows a stage in this case: `if two do`.
fn next_step_text(
    scenario: &Scenario,
    route: &[Stage],
    (stage, next): (&Stage, Next),
    case: &str,
) -> String {
    match next {
        Next::Escalate(to) if is_higher_cost(stage, &route[to.idx()]) => {
            format!("; {case}, it is decided like larger requests")
        }
        Next::Escalate(to) => format!(
            "; {case}, {}",
            describe_escalation(scenario, route, stage, &route[to.idx()], route.len())
        ),
        Next::Revise { .. } => format!("; {case}, it goes back to be changed"),
        Next::Reject => format!("; {case}, it is stopped"),
        Next::Accept => format!("; {case}, it is accepted"),
        Next::Continue => format!("; {case}, it goes on"),
    }
}

/// Whether another stage is told of anyway, for what costs more.
fn is_higher_cost(stage: &Stage, other: &Stage) -> bool {
    let limits = stage.guard.cost_at_most.zip(other.guard.cost_above);
    !other.guard.only_escalated && limits.is_some_and(|(most, above)| above >= most)
}

/// What those do to whom an objection leads, and whom the next one leads to; at most so many of
/// them.
fn describe_escalation(
    scenario: &Scenario,
    route: &[Stage],
    from: &Stage,
    to: &Stage,
    most: usize,
) -> String {
    if to.decider == Decider::Nobody {
        let time = to
            .mechanism
            .clock()
            .map_or_else(String::new, |time| format!(" {}", length(scenario.clock, time)));
        return format!("it waits{time}");
    }
    let voters = match to.decider {
        Decider::Body(body) if to.decider == from.decider => {
            format!("all {}", count(scenario.bodies[body.idx()].seats(&scenario.groups)))
        }
        Decider::Body(body) => members(scenario, body),
        Decider::OwnCell | Decider::Nobody => "its own team".to_owned(),
    };
    match to.on_block {
        Next::Escalate(next) if most > 0 && to.mechanism.asks() == Asks::Consent => {
            let then = describe_escalation(scenario, route, to, &route[next.idx()], most - 1);
            format!("{voters} talk it over again, and if that fails, {then}")
        }
        _ => rule_and_blocking_text(scenario, to, &voters, "").0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Read `rules.txt` aloud when it changes: every mechanism that a scenario shows is told there.
    #[test]
    fn shipped_rule_sets_read_as_people_would_say_them() {
        let folder = |name: &str| {
            std::fs::read_dir(format!("../../scenarios/{name}")).expect("it is shipped").flatten()
        };
        let mut paths: Vec<_> =
            folder("").chain(folder("mechanisms")).map(|entry| entry.path()).collect();
        paths.retain(|path| path.extension().is_some_and(|extension| extension == "toml"));
        paths.sort();
        let told = |path: &std::path::PathBuf| {
            let scenario = Scenario::load(path).unwrap_or_else(|problems| panic!("{problems}"));
            format!("{}: {}\n", scenario.name, rules(&scenario).join(" "))
        };
        expect_test::expect_file!["rules.txt"]
            .assert_eq(&paths.iter().map(told).collect::<String>());
    }

    #[test]
    fn who_votes_on_everything_does_so_whatever_comes_after() {
        let preset = crate::scenario::PRESETS
            .iter()
            .find(|preset| preset.name == "board_approval")
            .expect("it is shipped");
        let more = "\n[[decisions.operational.route]]\nname = \"review\"\nwhen = { cost_above = 20_000 }\n\
                    optimistic = { body = \"core\", window = \"7 days\", objections = { seats = 2 } }\n";
        let scenario = Scenario::parse("more", &(preset.text.to_owned() + more))
            .unwrap_or_else(|problems| panic!("{problems}"));
        assert_eq!(
            rules(&scenario)[0],
            "The six stakeholders vote on everything at a monthly meeting that takes up eight requests and at which half must be present."
        );
    }

    #[test]
    fn an_objection_that_leads_to_a_vote_stops_nothing() {
        let preset = crate::scenario::PRESETS
            .iter()
            .find(|preset| preset.name == "board_approval")
            .expect("it is shipped");
        let (before, own) =
            preset.text.split_once("[[decisions.operational.route]]").expect("it has a route");
        let (_, after) = own.split_once("\n[").expect("it is not the last");
        let stage = |name: &str, more: &str| {
            format!(
                "[[decisions.operational.route]]\nname = \"{name}\"\nat = \"meeting\"\n{more}\n"
            )
        };
        let route = stage(
            "first",
            "consent = { body = \"core\" }\non_block = { escalate = \"second\" }",
        ) + &stage(
            "second",
            "only = \"escalated\"\nconsent = { body = \"core\" }\non_block = { escalate = \"vote\" }",
        ) + &stage("vote", "only = \"escalated\"\nvote = { body = \"core\" }");
        let text = before
            .replace("decisions.operational.route.board", "decisions.operational.route.first")
            + &route
            + "["
            + after;
        let scenario =
            Scenario::parse("consensus", &text).unwrap_or_else(|problems| panic!("{problems}"));
        let told = "The core team of four must agree at a weekly meeting; if one objects, all four talk it over again, and if that fails, \
                    all four vote at a weekly meeting.";
        assert_eq!(rules(&scenario)[0], told);
    }
}
