//! Who holds the votes in the final deciding stage for spending on the first day, before any member
//! leaves.

use folkmoot_base::rules::route::{self, Decider, Ending, Route};
use folkmoot_base::units::{Money, SourceId, StageId};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::metrics::Weights;
use folkmoot_engine::scenario::Scenario;

/// The number of replicates whose initial members are averaged.
const N_REPLICATES: u64 = 40;

/// Returns, by group, its share of the votes and its Banzhaf share in the final deciding stage of
/// requests on the first day. Each is from 0 to 1, weighted by the money asked for, and `None`
/// where undefined.
pub(crate) fn first_day(scenario: &Scenario) -> Vec<[Option<f64>; 2]> {
    let mut words: Vec<(Weights, f64)> = final_stages(scenario)
        .into_iter()
        .map(|(at, money)| (Weights::at(scenario, Some(at)), money))
        .collect();
    let mut sums = vec![[(0.0, 0.0); 2]; scenario.groups.len()];
    for replicate in 0..N_REPLICATES {
        let simulation = Simulation::new(scenario, replicate);
        for (weights, money) in &mut words {
            weights.reset();
            weights.take_stock(scenario, simulation.world());
            for (held, sums) in weights.by_group.iter().zip(&mut sums) {
                for ((sum, whole), share) in sums.iter_mut().zip([held.share, held.stage_banzhaf]) {
                    *sum += share.unwrap_or(0.0) * *money;
                    *whole += if share.is_some() { *money } else { 0.0 };
                }
            }
        }
    }
    sums.into_iter().map(|of| of.map(|(sum, whole)| (whole > 0.0).then(|| sum / whole))).collect()
}

/// Returns the index of the group with the largest share of votes in the result of `first_day`;
/// `None` if no group has any.
pub(crate) fn group_with_most_votes(groups: &[[Option<f64>; 2]]) -> Option<usize> {
    let has = |(group, [votes, _]): (usize, &[Option<f64>; 2])| {
        Some((group, (*votes)?)).filter(|(_, votes)| *votes > 0.0)
    };
    groups
        .iter()
        .enumerate()
        .filter_map(has)
        .max_by(|one, other| one.1.total_cmp(&other.1))
        .map(|(group, _)| group)
}

/// Returns each stream's final deciding stages, with a weight proportional to the money a day that
/// each decides on.
fn final_stages(scenario: &Scenario) -> Vec<((SourceId, StageId), f64)> {
    let mut words: Vec<((SourceId, StageId), f64)> = Vec::new();
    for (number, source) in (0_u16..).zip(&scenario.sources) {
        let route = &scenario.kinds[source.kind.idx()].route;
        for request in source.expected() {
            let Some(stage) = final_stage(route, request.cost) else { continue };

            let at = (SourceId(number), stage);
            let money = request.money_per_day();
            match words.iter_mut().find(|(known, _)| *known == at) {
                Some((_, sum)) => *sum += money,
                None => words.push((at, money)),
            }
        }
    }

    words
}

/// Returns the stage in which a request ends up if it is blocked in the last stage of its way that
/// has a body, and again in every stage to which that sends it.
fn final_stage(route: &Route, cost: Money) -> Option<StageId> {
    let has_body = |id: &StageId| route[id.idx()].decider != Decider::Nobody;
    let last = route::if_all_pass(route, cost).map(|visit| visit.id).filter(has_body).last();

    let after_block = |id: &StageId| {
        route::advance(route, *id, Ending::Block, cost, u8::MAX).stage().filter(has_body)
    };
    std::iter::successors(last, after_block).last()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn teams_that_decide_small_things_have_a_part_of_the_votes() {
        let scenario =
            Scenario::load("../../scenarios/partnership.toml").expect("a shipped scenario");
        let of = |name: &str| {
            let group =
                scenario.groups.iter().position(|group| group.name == name).expect("a group");
            first_day(&scenario)[group][0].expect("votes")
        };
        let team = of("playbooks");
        let core = of("core");
        let funder = of("lead_funder");
        assert!(team > 0.001 && core > team && funder > 0.0, "{team} {core} {funder}");
        let all: f64 = first_day(&scenario).iter().filter_map(|shares| shares[0]).sum();
        assert!((all - 1.0).abs() < 1e-9, "{all}");
    }
}
