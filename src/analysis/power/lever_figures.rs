//! Measures a few chosen figures of one rule set, as a row of the lever table needs them.

use super::absence::absentees_under_quorum;
use super::accounts::{RowId, RowShare};
use super::dispute::Action;
use super::runner::PlannedDispute;
use super::{DisputeRunner, KeptRuns, Side, SideFigures};
use folkmoot_base::rules::route::{self, Decider};
use folkmoot_base::stats::mean;
use folkmoot_base::units::BodyId;
use folkmoot_engine::control::bands;
use folkmoot_engine::metrics::SideAction;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::variants::Halt;

impl DisputeRunner<'_> {
    /// Returns the figures of each side in one action, as a comparison has them. Stages what `kept`
    /// lacks of those disputes, and of the calm runs.
    ///
    /// # Errors
    /// If the runs are stopped, or the machine has no room for them.
    pub fn figures_of(
        &self,
        scenario: &Scenario,
        actions: &[(&Side, SideAction)],
        kept: &mut KeptRuns,
    ) -> Result<Vec<SideFigures>, Halt> {
        let planned = self.plan_actions(scenario, actions);
        self.stage_all(scenario, &planned, self.replicates.of_disputes(scenario), kept)?;

        let mut all = vec![SideFigures::default(); actions.len()];
        for own in &planned {
            all[own.side].add_kept(scenario, own, kept);
        }
        Ok(all)
    }

    /// Returns whether [`DisputeRunner::figures_of`] would make no run.
    pub fn has_staged(
        &self,
        scenario: &Scenario,
        actions: &[(&Side, SideAction)],
        kept: &KeptRuns,
    ) -> bool {
        kept.calm_rows.len() as u64 >= self.replicates.of_disputes(scenario)
            && self.plan_actions(scenario, actions).iter().all(|it| it.missing(kept).is_empty())
    }

    /// Returns the mean share of the money requested on which the body with this name decides, in
    /// the calm runs that [`DisputeRunner::figures_of`] has kept; `None` if none is requested.
    pub fn decided_share(&self, scenario: &Scenario, body: &str, kept: &KeptRuns) -> Option<f64> {
        let body = scenario.bodies.iter().position(|it| it.name == body)?;
        let share = |rows: &Vec<RowShare>| {
            let decided = rows.iter().filter(|it| decides(scenario, it.row, body));
            decided.fold(0.0, |sum, it| sum + it.weight)
        };

        let runs = kept.calm_rows.iter().take(self.replicates.of_disputes(scenario) as usize);
        mean(&runs.filter(|rows| !rows.is_empty()).map(share).collect::<Vec<_>>())
    }

    fn plan_actions(
        &self,
        scenario: &Scenario,
        actions: &[(&Side, SideAction)],
    ) -> Vec<PlannedDispute> {
        let mut planned = Vec::new();
        for (at, (side, action)) in actions.iter().enumerate() {
            let action = match action {
                SideAction::Stop => Action::Refuse,
                SideAction::Withdraw => Action::Withdraw,
            };
            planned.extend(PlannedDispute::new(scenario, (at, side), action, self.replicates));
        }
        planned
    }
}

fn decides(scenario: &Scenario, row: RowId, body: usize) -> bool {
    let route = &scenario.kinds[row.kind].route;
    let cost = bands(route)[row.band].cost();
    route::if_all_pass(route, cost).any(|visit| {
        visit.stage.decider == Decider::Body(BodyId::at(body))
            && route::decides(route, visit.id, cost)
    })
}

/// Returns the fewest absentees who can stop the body whose quorum a path sets.
pub fn absentees_who_stop(scenario: &Scenario, quorum_path: &str) -> Option<u32> {
    Some(absentees_under_quorum(scenario, quorum_path)?.1)
}
