//! Finds the members who can stop most of the spending alone.

use super::flows::{asks_for_money, flows};
use super::formal_power::both_games;
use super::known_games::KnownGames;
use crate::engine::Simulation;
use crate::scenario::Scenario;

/// Counts, by group, the members who can each stop more than half of the payable money, in office
/// or indirectly, with the rules and seats of the first day of run 0. All counts are zero if honest
/// members ask for no money, or no request can pass.
pub fn veto_holders(scenario: &Scenario) -> Vec<u32> {
    let sim = Simulation::new(scenario, 0);
    let games = both_games(sim.world(), &flows(sim.world().rules()), &mut KnownGames::default())
        .filter(|_| asks_for_money(scenario))
        .unwrap_or_default();
    let mut counts = vec![0; scenario.groups.len()];
    for (party, group) in sim.world().parties().group().iter().enumerate() {
        counts[group.idx()] += u32::from(games.iter().any(|game| game.vetoes[party] > 0.5));
    }
    counts
}
