//! Finds the members who can stop most of the spending alone.

use super::formal_power::flows;
use super::proposal_case::ProposalCase;
use crate::engine::Simulation;
use crate::scenario::Scenario;
use folkmoot_base::power::Acts;

/// Counts, by group, the members who can each stop more than half of the money that is asked for, with the rules and seats of the
/// first day of run 0. Nobody is counted as stopping a route that is no voting game.
pub fn veto_holders(scenario: &Scenario) -> Vec<u32> {
    let sim = Simulation::new(scenario, 0);
    let (world, hostile) = (sim.world(), scenario.organisation.adversary.as_ref().map(|adversary| adversary.source));
    let (mut stopped, mut total) = (vec![0.0; world.parties().active().len()], 0.0);
    for flow in flows(world.rules(), hostile) {
        let money = flow.money(world);
        total += money;
        let Ok(game) = ProposalCase::new(world, flow.source, flow.band).compound_game(false).1 else { continue };
        for party in game.parties().iter().filter(|party| game.can(Acts::Stop, &[**party])) {
            stopped[party.idx()] += money;
        }
    }
    let mut counts = vec![0; scenario.groups.len()];
    for (money, group) in stopped.iter().zip(world.parties().group()) {
        counts[group.idx()] += u32::from(2.0 * money > total);
    }
    counts
}
