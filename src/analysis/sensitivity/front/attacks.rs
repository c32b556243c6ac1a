//! The attacks that a candidate faces: the scenario's own, and weekly requests at each of its cost
//! limits, because a change can open a loophole that the scenario's plan does not use.

use folkmoot_base::format::{self, distinct};
use folkmoot_base::units::Money;
use folkmoot_engine::scenario::{Kind, NONE, Scenario};
use folkmoot_runs::variants::Variant;
use folkmoot_scenario_file::attack::{Move, Role};

/// The share that is stolen of a request at a cost limit, unless the plan has a steady theft of its
/// own.
const DIVERTED: f64 = 0.5;

/// An attack, as edits of the scenario.
#[derive(Clone)]
pub(super) struct Attack {
    pub words: String,
    pub edits: Vec<(String, String)>,
}

/// Returns the attacks with their scenarios; none without an adversary. The insiders keep their
/// moves, except for the thefts.
pub(super) fn attacks(scenario: &Scenario) -> Vec<(Attack, Scenario)> {
    let Some(adversary) = &scenario.organisation.adversary else { return Vec::new() };
    let thefts = adversary.plan.iter().enumerate().filter(|(_, step)| step.role() == Role::Theft);
    let removals: Vec<_> =
        thefts.rev().map(|(at, _)| (format!("adversary.plan.{at}"), NONE.to_owned())).collect();
    let own_share = adversary.plan.iter().find_map(|step| match step {
        Move::SelfDeal(theft) => Some(theft.diverted.value()),
        _ => None,
    });
    let diverted = format::plain(own_share.unwrap_or(DIVERTED), 6);

    let at_limit = |kind: &Kind, limit: Money| {
        let theft = format!(
            "{{ self_deal = {{ sum = {}, diverted = {diverted}, every = \"7 days\" }} }}",
            limit.major()
        );
        let kind_edit = ("adversary.kind".to_owned(), format!("\"{}\"", kind.name));
        let edits = [&[kind_edit, ("adversary.plan.+".to_owned(), theft)][..], &removals].concat();
        let words = format!("weekly requests of {}", format::money(&scenario.currency, limit));
        let variant = Variant::new(scenario, &edits)?;
        Some((Attack { words, edits }, variant.scenario))
    };

    let paying = scenario.kinds.iter().filter(|kind| kind.pays_out);
    let at_limits = paying.flat_map(|kind| {
        cost_limits(scenario, kind).into_iter().filter_map(|limit| at_limit(kind, limit))
    });
    let own = Attack { words: "the scenario\u{2019}s plan".to_owned(), edits: Vec::new() };
    std::iter::once((own, scenario.clone())).chain(at_limits).collect()
}

/// Returns the largest costs that still avoid a stage, instalments or a limit on one request.
fn cost_limits(scenario: &Scenario, kind: &Kind) -> Vec<Money> {
    let guards =
        kind.route.iter().flat_map(|stage| [stage.guard.cost_above, stage.guard.cost_at_most]);
    let of_bodies = scenario.bodies.iter().map(|body| body.limit);
    let requests = of_bodies.chain([kind.limit]).map(|limit| limit?.request);
    let all = guards.chain([kind.instalments.and_then(|terms| terms.cost_above)]).chain(requests);
    distinct(all.flatten().filter(|limit| *limit > Money(0)))
}
