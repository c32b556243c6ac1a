//! Candidate changes that add a stage to every route by which money can go.

use super::amendment::{Amendment, is_held_by};
use super::controls::{BodyTotal, TotalPeriod, TotalTerms, large_sum};
use super::steps::{NewStep, add_step, appended, named_stage};
use folkmoot_base::format;
use folkmoot_base::rules::route::{Decider, Stage};
use folkmoot_base::rules::{Asks, route};
use folkmoot_base::units::{BodyId, Money};
use folkmoot_engine::scenario::{Body, BodyKind, InsidersFile, Kind, Pays, Scenario};
use folkmoot_explain::words::count;

/// Drafts a payment delay, and vetoes, approvals and referrals for each suitable body. Cells,
/// bodies held by the insiders in `ring` and bodies that only apply for money are left out.
pub(crate) fn draft(scenario: &Scenario, ring: &InsidersFile) -> Vec<Amendment> {
    let delay = "payments are made 14 days after the decision".to_owned();
    let mut drafts = vec![safeguard(
        scenario,
        delay,
        "timelock = { delay = \"14 days\" }",
        NewStep::LetsPass,
        |_| true,
    )];
    for (id, body) in (0..).map(BodyId::at).zip(&scenario.bodies) {
        if body.kind != BodyKind::Cell
            && !is_held_by(scenario, body, ring)
            && !only_applies(scenario, id)
        {
            drafts.extend(vetoes(scenario, body));
            drafts.extend(approvals(scenario, id));
            drafts.extend(referrals(scenario, id));
        }
    }
    drafts.retain(|draft| !draft.edits.is_empty());
    drafts
}

/// Returns whether a body asks for money and decides nothing, as applicants do.
pub(crate) fn only_applies(scenario: &Scenario, id: BodyId) -> bool {
    let mut streams = scenario.sources.iter().filter(|it| it.per_day > 0.0);
    streams.any(|it| it.body == id && it.pays != Pays::Nothing)
        && scenario.all_stages().iter().all(|(_, stage)| stage.decider != Decider::Body(id))
}

fn safeguard(
    scenario: &Scenario,
    words: String,
    stage: &str,
    new: NewStep,
    needs: impl Fn(&Kind) -> bool,
) -> Amendment {
    let stages = [named_stage("safeguard", stage)];
    let kinds = scenario.kinds.iter().filter(|kind| kind.pays_out && needs(kind));
    Amendment::with_edits(
        words,
        kinds.flat_map(|kind| add_step(scenario, kind, &stages, new)).collect(),
    )
}

fn vote_of(body: &Body, more: &str) -> String {
    format!("vote = {{ body = \"{}\", period = \"14 days\"{more} }}", body.name)
}

/// Drafts vetoes on payments for a body. No single member gets one: it takes several, or the others
/// judge the objection.
fn vetoes(scenario: &Scenario, body: &Body) -> Vec<Amendment> {
    let who = scenario.called(&body.name);
    let seats = body.seats(&scenario.groups);
    let several = (seats / 10).clamp(2, (seats / 100).max(3));

    let terms = [
        (
            several,
            "nobody",
            format!("any {} of the {who} may veto a payment within 14 days", count(several)),
        ),
        (
            1,
            "other_members",
            format!(
                "any of the {who} may object to a payment within 14 days, and the others judge that"
            ),
        ),
    ];

    let draft = |(needed, judges, words): (u32, &str, String)| {
        let stage = format!(
            "optimistic = {{ body = \"{}\", window = \"14 days\", objections = {{ seats = {needed} }}, judged_by = \"{judges}\" }}",
            body.name
        );
        safeguard(scenario, words, &stage, NewStep::LetsPass, |_| true)
    };
    terms.into_iter().filter(|_| seats > 2).map(draft).collect()
}

/// Drafts a body's vote on every payment, by heads or by contribution, and one on large payments
/// only.
fn approvals(scenario: &Scenario, id: BodyId) -> Vec<Amendment> {
    let body = &scenario.bodies[id.idx()];
    let every =
        format!("every payment also needs a 14-day vote of the {}", scenario.called(&body.name));
    let is_absent = |kind: &Kind, cost: Money| {
        let votes = |stage: &Stage| {
            stage.decider == Decider::Body(id) && stage.mechanism.asks() == Asks::Ballot
        };
        !route::if_all_pass(&kind.route, cost).required().any(|visit| votes(visit.stage))
    };

    let by_money = vote_of(body, ", weight = \"contribution\"");
    let mut drafts = vec![
        safeguard(scenario, every.clone(), &vote_of(body, ""), NewStep::Approves, |kind| {
            is_absent(kind, Money(1))
        }),
        safeguard(
            scenario,
            format!("{every}, weighted by contribution"),
            &by_money,
            NewStep::Approves,
            |_| true,
        ),
    ];

    drafts.extend(large_sum(scenario).map(|sum| {
        let above = format!("payment above {}", format::money(&scenario.currency, sum));
        let stage = format!("when = {{ cost_above = {} }}, {}", sum.major(), vote_of(body, ""));
        let just_above = Money(sum.0.saturating_add(1));
        safeguard(
            scenario,
            every.replacen("payment", &above, 1),
            &stage,
            NewStep::Approves,
            |kind| is_absent(kind, just_above),
        )
    }));
    drafts
}

/// Drafts a quarterly total for each other body in turn, beyond which `higher` decides.
fn referrals(scenario: &Scenario, higher: BodyId) -> Vec<Amendment> {
    let others = (0..scenario.bodies.len()).map(BodyId::at).filter(|id| *id != higher);
    let period = TotalPeriod::Rolling(90);
    let terms = TotalTerms { scenario, period, margin: 0.0, at_stake: f64::INFINITY };
    let total = |body| BodyTotal { body, beyond: higher, at_least: Money(0) };
    others.filter_map(|id| terms.of_body(total(id))).collect()
}

/// Drafts an appeal from each stage of a kind to the vote of each other body.
pub(crate) fn appeals(scenario: &Scenario, kind: &Kind) -> Vec<Amendment> {
    let mut drafts = Vec::new();
    for stage in kind.route.iter().filter(|stage| stage.mechanism.asks() != Asks::Nothing) {
        for (id, body) in (0..).map(BodyId::at).zip(&scenario.bodies) {
            if body.kind == BodyKind::Cell
                || stage.decider == Decider::Body(id)
                || only_applies(scenario, id)
            {
                continue;
            }

            let [from, to] = [&stage.name, &body.name].map(|name| scenario.called(name));
            let on_block = format!("decisions.{}.route.{}.on_block", kind.name, stage.name);
            drafts.push(Amendment::with_edits(
                format!("what the {from} stage blocks goes to a 14-day vote of the {to}"),
                vec![
                    appended(
                        kind,
                        &named_stage(
                            "appeal",
                            &format!("only = \"escalated\", {}", vote_of(body, "")),
                        ),
                    ),
                    (on_block, "{ escalate = \"appeal\" }".to_owned()),
                ],
            ));
        }
    }
    drafts
}
