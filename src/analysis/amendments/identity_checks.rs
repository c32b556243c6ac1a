//! Candidate rule changes against an attacker with many names.

use super::amendment::Amendment;
use folkmoot_base::format;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::weight::Curve;
use folkmoot_base::units::{BodyId, Money};
use folkmoot_engine::scenario::Scenario;

/// Drafts checks of identity and linear weight, wherever many names outweigh one.
pub(crate) fn draft(scenario: &Scenario) -> Vec<Amendment> {
    let mut drafts = Vec::new();
    for (kind, stage) in
        scenario.kinds.iter().flat_map(|kind| kind.route.iter().map(move |it| (kind, it)))
    {
        let Decider::Body(body) = stage.decider else { continue };
        if !scenario.rewards_names(stage) {
            continue;
        }
        drafts.extend(checks(scenario, body));

        let rule =
            format!("decisions.{}.route.{}.{}", kind.name, stage.name, stage.mechanism.key());
        let weighting = stage.mechanism.weighting();
        let name = scenario.called(&stage.name);
        let curve =
            (weighting.curve != Curve::Linear).then(|| (format!("{rule}.curve"), "\"linear\""));
        let cap = weighting.cap.map(|_| (format!("{rule}.cap"), "none"));
        let edits: Vec<_> =
            curve.into_iter().chain(cap).map(|(path, to)| (path, to.to_owned())).collect();
        let words = format!("in the {name} stage, weight is in proportion to holdings");
        drafts.extend((!edits.is_empty()).then_some(Amendment::with_edits(words, edits)));
    }
    drafts
}

/// Drafts a lax and a strict identity check for `body`, and a fee for each further name. The checks
/// are the ends of the plausible ranges of `identity`: the stricter also shuts out more members.
fn checks(scenario: &Scenario, body: BodyId) -> [Amendment; 3] {
    let name = &scenario.bodies[body.idx()].name;
    let prices = &scenario.organisation.prices;
    let who = scenario.called(name);
    let path = |key| format!("bodies.{name}.identity.{key}");
    let check = |catches: u32, excludes: u32| {
        Amendment::with_edits(
            format!(
                "the {who} checks identities, which catches {catches} % of false names and shuts out {excludes} % of honest members"
            ),
            vec![
                (path("catches"), format!("\"{catches}%\"")),
                (path("excludes"), format!("\"{excludes}%\"")),
            ],
        )
    };

    let funds = folkmoot_engine::engine::Simulation::new(scenario, 0).world().ledger().funds;
    let fee = prices.insider.of(prices.base(funds)).0 / Money::MAJOR;
    let cost = format::money(&scenario.currency, Money(fee * Money::MAJOR));
    let words = format!("a further name in the {who} costs as much as an insider, {cost}");
    [check(50, 1), check(95, 10), Amendment::new(words, path("cost"), fee.to_string())]
}
