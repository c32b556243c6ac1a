//! The world in which everybody but the funders wants something else.
//!
//! A safeguard has little to do while all share one aim. So the honest scenario is run again, with
//! the same random numbers, and with every group that is no funder at the distance that the manual
//! calls "other priorities". Its value for money is the metric `value_for_money_other_aims`.

use super::staging::group_edit;
use super::{Side, SideRole};
use folkmoot_engine::scenario::{Pays, Scenario};
use folkmoot_runs::command_line::{Edit, first_error, honest_edits};

/// How far the others' aims move, on the scale of `ideal`.
const OTHER_PRIORITIES: f64 = 1.0;

/// The funders of some rule sets, who alone keep their aims.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct OtherAims {
    funders: Side,
}

impl OtherAims {
    /// Returns the funders of some rule sets; `None` if nobody is a funder, or everybody with a
    /// seat, or if no money is spent on work or purchases.
    pub(crate) fn of(sets: &[&Scenario]) -> Option<OtherAims> {
        let funders = Side::of_role(sets, SideRole::Funders);
        let has_others = sets.iter().any(|set| {
            let mut seated = set.bodies.iter().flat_map(|body| &body.groups);
            seated.any(|group| !funders.groups.contains(&set.groups[group.idx()].name))
        });

        let mut streams = sets.iter().flat_map(|set| &set.sources);
        let spends =
            streams.any(|it| matches!(it.pays, Pays::AtOnce | Pays::Work(_)) && !it.is_attack());
        (!funders.groups.is_empty() && has_others && spends).then_some(OtherAims { funders })
    }

    /// Returns the scenario with nobody dishonest, and the others' aims moved; or else a warning.
    pub(crate) fn apply(&self, scenario: &Scenario) -> Result<Scenario, String> {
        let edits = [honest_edits().to_vec(), self.edits(scenario)].concat();
        match Scenario::parse_with(&scenario.name, &scenario.resolved, &edits) {
            Ok((moved, _)) => Ok(moved),
            Err(problems) => Err(format!(
                "the value for money if aims differ is not computed, because other aims make the \
                 scenario invalid: {}",
                first_error(&problems)
            )),
        }
    }

    /// Returns the edits that move the `ideal` of every other group along the last axis.
    fn edits(&self, scenario: &Scenario) -> Vec<Edit> {
        let n_axes = scenario.space.axes as usize;

        let mut edits = Vec::new();
        for group in scenario.groups.iter().filter(|it| !self.funders.groups.contains(&it.name)) {
            let mut ideal = group.ideal[..n_axes].to_vec();
            ideal[n_axes - 1] += OTHER_PRIORITIES;
            let ideal = toml::Value::from(ideal).to_string();
            edits.push(group_edit(scenario, &group.name, "ideal", &ideal));
        }
        edits
    }
}
