//! Costs that fall between the limits of a route: it accepts them without a decision.

use super::Resolver;
use crate::scenario::{Kind, Source};
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::route::{self, Ending, Guard, Route, Stage, Step};
use folkmoot_base::units::Money;

impl Resolver<'_, '_> {
    /// Warns of costs that are likely to be asked for and that a route with limits leaves to nobody.
    pub(super) fn check_gaps(&mut self, kinds: &[Kind], sources: &[Source]) {
        if !self.complete {
            return;
        }
        for (idx, Kind { name, route, .. }) in kinds.iter().enumerate() {
            let mut limits: Vec<Money> = route.iter().flat_map(limits_of).flatten().collect();
            if limits.is_empty() {
                continue;
            }
            limits.push(Money(u64::MAX));
            limits.sort_unstable();
            // Costs from above one limit up to the next take the same way.
            let mut above = None;
            for alike in limits.chunk_by(|one, next| is_dealt_with(route, *one) == is_dealt_with(route, *next)) {
                let up_to = alike[alike.len() - 1];
                let asks = |source: &Source| source.kind.idx() == idx && self.may_ask(source, above, up_to);
                if !is_dealt_with(route, up_to) && sources.iter().any(asks) {
                    let edge = above.unwrap_or(up_to);
                    let place = route.iter().position(|stage| limits_of(stage).contains(&Some(edge))).unwrap_or_default();
                    self.warn_of_gap((name, place), above, up_to);
                }
                above = Some(up_to);
            }
        }
    }

    /// Whether a stream is expected to ask for a cost between two limits in a run.
    fn may_ask(&self, source: &Source, above: Option<Money>, up_to: Money) -> bool {
        let ideas = self.expected(source.per_day);
        let rarest = 1.0 / (1.0 + ideas.max(1.0));
        let (least, most) = (source.cost.quantile(rarest), source.cost.quantile(1.0 - rarest));
        ideas > 0.0 && least <= up_to.major() && above.is_none_or(|above| most > above.major())
    }

    fn warn_of_gap(&mut self, (kind, stage): (&str, usize), above: Option<Money>, up_to: Money) {
        let above = above.map(|above| format!("more than {}", above.major()));
        let up_to = (up_to < Money(u64::MAX)).then(|| format!("up to {}", up_to.major()));
        let costs = [above, up_to].into_iter().flatten().collect::<Vec<String>>().join(" and ");
        let message = format!("`{kind}` accepts what costs {costs} without a decision");
        let hint = "move a limit, or add a stage for it: `timelock = { delay = \"0 days\" }` if nobody need decide";
        self.warn(&format!("decisions.{kind}.route.{stage}.when"), message, hint);
    }
}

fn limits_of(stage: &Stage) -> [Option<Money>; 2] {
    [stage.guard.cost_above, stage.guard.cost_at_most]
}

/// Whether what costs this comes before somebody, or to a stage that is there for such costs.
fn is_dealt_with(route: &Route, cost: Money) -> bool {
    let mut step = route::begin(route, cost);
    while let Step::Enter(id) = step {
        let stage = &route[id.idx()];
        if stage.mechanism.asks() != Asks::Nothing || stage.guard != Guard::default() {
            return true;
        }
        step = route::advance(route, id, Ending::Pass, cost, 0);
    }
    step != Step::Passed
}
