//! Whether a side can block a row by the rules. That stands in for the runs where a calm run pays
//! nothing for the row.

use super::Side;
use super::accounts::RowId;
use folkmoot_base::power::Acts;
use folkmoot_base::units::PartyId;
use folkmoot_model::control::{Procedure, bands, procedures};
use folkmoot_model::scenario::Scenario;
use std::sync::OnceLock;

/// The voting games of a scenario, which are solved only if a row needs them.
pub(super) struct BlockingGames<'s> {
    scenario: &'s Scenario,
    procedures: OnceLock<Vec<Procedure>>,
}

impl<'s> BlockingGames<'s> {
    pub(super) fn new(scenario: &'s Scenario) -> BlockingGames<'s> {
        BlockingGames { scenario, procedures: OnceLock::new() }
    }

    /// Returns whether the members of a side stop a row's requests against all others, whoever asks.
    pub(super) fn can_block(&self, side: &Side, row: RowId) -> bool {
        let scenario = self.scenario;
        let groups = scenario.groups.iter().filter(|group| side.groups.contains(&group.name));
        let members: Vec<PartyId> =
            groups.flat_map(|it| it.first.0..it.first.0 + it.count).map(PartyId).collect();

        let cost = bands(&scenario.kinds[row.kind].route)[row.band].cost();
        let mut games = self
            .procedures
            .get_or_init(|| procedures(scenario))
            .iter()
            .filter(|it| it.kind.idx() == row.kind && it.motion.is_none() && it.band.contains(cost))
            .filter_map(|it| it.control.as_ref().ok())
            .peekable();
        games.peek().is_some() && games.all(|control| control.game.can(Acts::Stop, &members))
    }
}
