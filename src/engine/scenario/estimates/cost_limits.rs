//! Finds gaps and overlaps between cost limits.

use crate::scenario::{Kind, Scenario, Source};
use folkmoot_base::format::exact_money;
use folkmoot_base::rules::route::{self, Ending, Guard, Route, Stage, Step, Visit};
use folkmoot_base::rules::{Asks, Defect, Flaw};
use folkmoot_base::units::Money;

/// The bound that stands for no upper limit on the cost.
const NO_LIMIT: Money = Money(u64::MAX);

impl Scenario {
    /// Reports ranges of cost that are likely to be asked for, and on which no stage of a route
    /// decides. Routes without cost limits are skipped.
    ///
    /// * `is_thorough`: whether also to report unlikely costs above a limit, and costs that pass
    ///   fewer stages than both smaller and larger ones.
    pub fn cost_gap_defects(&self, is_thorough: bool) -> Vec<Defect> {
        let mut found = Vec::new();
        for (idx, kind) in self.kinds.iter().enumerate() {
            let mut limits: Vec<Money> =
                kind.route.iter().flat_map(cost_limits).flatten().chain([NO_LIMIT]).collect();
            limits.sort_unstable();

            // Costs from above one limit up to the next take the same way.
            let mut ways: Vec<(Money, Vec<usize>)> = limits
                .iter()
                .rev()
                .map(|up_to| (*up_to, stages_for_cost(&kind.route, *up_to)))
                .collect();
            ways.dedup_by(|cheaper, dearer| cheaper.1 == dearer.1);
            ways.reverse();

            for (at, (up_to, stages)) in ways.iter().enumerate().filter(|_| limits.len() > 1) {
                let below = ways[..at].last();
                let above = below.map(|(limit, _)| *limit);
                let has_more = |(_, others): &(Money, Vec<usize>)| {
                    stages.iter().all(|stage| others.contains(stage))
                };

                // A stage for petty sums may end where it likes; one that begins at a limit is
                // there because more is at stake.
                let is_dropped = |stage: &Stage| {
                    stage.guard.cost_above.is_some() && stage.guard.cost_at_most == above
                };
                let is_open_above = stages.is_empty() || kind.route.iter().any(is_dropped);
                let is_hole =
                    below.is_some_and(has_more) && ways.get(at + 1).map_or(is_open_above, has_more);

                let asks = |source: &Source| {
                    source.kind.idx() == idx && self.may_propose_in_range(source, above, *up_to)
                };
                // Beside an overlap the right number of stages looks like too few.
                let is_hole = is_thorough
                    && is_hole
                    && (stages.is_empty() || kind.overlap_defects(&self.currency).is_empty());
                if is_hole || stages.is_empty() && self.sources.iter().any(asks) {
                    found.push(gap_defect(kind, &self.currency, above, *up_to, stages.is_empty()));
                }
            }
        }
        found
    }

    /// Returns whether the costs above `above` and up to `up_to` overlap the range from the
    /// cheapest to the dearest request that a stream is expected to have in a run.
    fn may_propose_in_range(&self, source: &Source, above: Option<Money>, up_to: Money) -> bool {
        let n_requests = source.per_day * self.clock.days(self.horizon);
        let rarest = 1.0 / (1.0 + n_requests.max(1.0));
        let least = source.cost.quantile(rarest);
        let most = source.cost.quantile(1.0 - rarest);
        n_requests > 0.0 && least <= up_to.major() && above.is_none_or(|above| most > above.major())
    }
}

impl Kind {
    /// Reports each stage that takes over larger costs from another stage, but whose range begins
    /// before the other's ends. A stage that adds a further approval is not reported, nor are two
    /// whose limits each meet those of a third.
    pub fn overlap_defects(&self, currency: &str) -> Vec<Defect> {
        let route = &self.route;
        let begins_at = |limit| route.iter().any(|stage| stage.guard.cost_above == Some(limit));
        let ends_at = |limit| route.iter().any(|stage| stage.guard.cost_at_most == Some(limit));
        let decides = |at: &usize| {
            route[*at].mechanism.asks() != Asks::Nothing && cost_limits(&route[*at]) != [None; 2]
        };

        let overlap = |(idx, lower): (usize, &Stage)| {
            let top = lower.guard.cost_at_most?;
            let stages: Vec<usize> =
                stages_for_cost(route, top).into_iter().filter(decides).collect();
            let takes_over = |at: &&usize| {
                let Guard { cost_above: floor, cost_at_most, .. } = route[**at].guard;
                let is_loose = !begins_at(top)
                    || floor > lower.guard.cost_above && !floor.is_some_and(ends_at);
                floor >= lower.guard.cost_above
                    && cost_at_most.unwrap_or(NO_LIMIT) > top
                    && is_loose
            };
            let at = *stages.iter().find(takes_over).filter(|_| stages.contains(&idx))?;

            let upper = &route[at].name;
            let costs = describe_cost_range(currency, route[at].guard.cost_above, top);
            let name = &lower.name;
            let limit = top.major();
            let message = format!(
                "limits overlap: a request that costs {costs} needs both `{name}` and `{upper}`"
            );
            let hint = format!(
                "if one is enough, write `cost_above = {limit}` here, or lower the upper limit of `{name}`"
            );
            Some(Defect::new(
                Flaw::GapOrOverlap,
                format!("decisions.{}.route.{at}.when", self.name),
                message,
                hint,
            ))
        };

        route.iter().enumerate().filter_map(overlap).collect()
    }
}

fn gap_defect(
    Kind { name, route, .. }: &Kind,
    currency: &str,
    above: Option<Money>,
    up_to: Money,
    is_undecided: bool,
) -> Defect {
    let borders = |stage: &Stage| {
        if above.is_some() {
            stage.guard.cost_at_most == above
        } else {
            stage.guard.cost_above == Some(up_to)
        }
    };
    let place = route.iter().position(borders).unwrap_or_default();

    let costs = describe_cost_range(currency, above, up_to);
    let message = if is_undecided {
        format!("`{name}` accepts a request that costs {costs} without a decision")
    } else if up_to == NO_LIMIT {
        format!("a request that costs {costs} passes fewer steps than a slightly cheaper one")
    } else {
        format!(
            "a request that costs {costs} passes fewer steps than a cheaper or a more expensive one"
        )
    };

    let mend = match (above, up_to) {
        (None, _) => "remove `cost_above`".to_owned(),
        (_, NO_LIMIT) => "remove `cost_at_most`".to_owned(),
        _ => format!("write `cost_at_most = {}`", up_to.major()),
    };
    let hint = format!(
        "{mend}, or add a step for it: `timelock = {{ delay = \"0 days\" }}` if no decision is needed"
    );
    Defect::new(Flaw::GapOrOverlap, format!("decisions.{name}.route.{place}.when"), message, hint)
}

/// Describes a range of costs, as in `more than 10 and up to 20`.
fn describe_cost_range(currency: &str, above: Option<Money>, up_to: Money) -> String {
    let above = above.map(|above| format!("more than {}", exact_money(currency, above)));
    let up_to = (up_to < NO_LIMIT).then(|| format!("up to {}", exact_money(currency, up_to)));
    let limits: Vec<String> = above.into_iter().chain(up_to).collect();
    if limits.is_empty() { "anything".into() } else { limits.join(" and ") }
}

fn cost_limits(stage: &Stage) -> [Option<Money>; 2] {
    [stage.guard.cost_above, stage.guard.cost_at_most]
}

/// Returns the indices of the stages that a proposal of this cost must pass. Leaves out stages that
/// can be bypassed, and mere delays that apply to all costs.
fn stages_for_cost(route: &Route, cost: Money) -> Vec<usize> {
    let mut stages = Vec::new();
    for Visit { id, stage, .. } in route::if_all_pass(route, cost).required() {
        let after_pass = route::advance(route, id, Ending::Pass, cost, 0);
        let goes_on = matches!(after_pass, Step::Enter(_) | Step::Passed);
        if stage.mechanism.asks() != Asks::Nothing || stage.guard != Guard::default() || !goes_on {
            stages.push(id.idx());
        }
    }
    stages
}
