//! Finds rules that favour small holders in a community that does not check who its members are.

use super::body_path;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::{Defect, Flaw};
use folkmoot_engine::scenario::{BodyKind, Scenario, favour_to_small_holders};

/// Reports each stage whose rule favours small holders in a community without identity checks.
pub(crate) fn defects(scenario: &Scenario) -> Vec<Defect> {
    let stages = scenario.kinds.iter().flat_map(|kind| &kind.route);
    let found = stages.filter_map(|stage| {
        let Decider::Body(body) = stage.decider else { return None };
        let body = &scenario.bodies[body.idx()];
        let rule = favour_to_small_holders(stage)?;
        let is_checked = body.identity.is_some_and(|identity| identity.catches.num > 0);
        (body.kind == BodyKind::Community && !is_checked).then(|| {
            let message =
                format!("under {rule}, one holder in `{}` gains weight by using many names", body.name);
            let hint = "check identities, as with `identity = { catches = \"80%\" }`, or give the body another \
                        `kind` if its members are known persons";
            Defect::new(Flaw::SplitIdentities, body_path(body, "kind"), message, hint)
        })
    });
    found.collect()
}
