//! The value that the funders lose if everybody else wants something else.
//!
//! A safeguard has little to do while all share one aim. So the honest scenario is run again, with
//! the same random numbers, and with every group that is no funder at the distance that the manual
//! calls "other priorities". The *loss* is the share of the value for money that this costs.

use super::staging::group_edit;
use super::{Side, SideRole};
use crate::command_line::{Edit, first_error, honest_edits};
use folkmoot_base::format::{fixed, whole_percent};
use folkmoot_base::stats::mean;
use folkmoot_base::text::verb_ending_after;
use folkmoot_model::scenario::{Pays, Scenario};

/// How far the others' aims move, on the scale of `ideal`.
const OTHER_PRIORITIES: f64 = 1.0;

/// The funders of some rule sets, who alone keep their aims.
#[derive(Clone, Debug, PartialEq)]
pub struct OtherAims {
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

    /// Returns the funders if a report on these rule sets shows their loss: it can be measured, and
    /// they have a right under some rule set.
    pub fn shown(sets: &[&Scenario]) -> Option<OtherAims> {
        OtherAims::of(sets).filter(|it| it.funders.has_any_right(sets))
    }

    /// Returns the name of the figure: `value that the funders lose if aims differ`.
    pub fn label(&self) -> String {
        let ending = verb_ending_after(&self.funders.name);
        format!("value that {} lose{ending} if aims differ", self.funders.who())
    }

    /// Returns the scenario with nobody dishonest, and the others' aims moved; or else a warning.
    pub(crate) fn apply(&self, scenario: &Scenario) -> Result<Scenario, String> {
        let edits = [honest_edits().to_vec(), self.edits(scenario)].concat();
        match Scenario::parse_with(&scenario.name, &scenario.resolved, &edits) {
            Ok((moved, _)) => Ok(moved),
            Err(problems) => Err(self.describe_gap(&format!(
                ", because other aims make the scenario invalid: {}",
                first_error(&problems)
            ))),
        }
    }

    /// Says that the loss is not computed, as a warning without its full stop.
    pub(crate) fn describe_gap(&self, reason: &str) -> String {
        format!("the {} is not computed{reason}", self.label())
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

/// The loss over some pairs of runs: `1 - mean(other) / mean(shared)`.
#[derive(Clone, Copy)]
pub(crate) struct Loss {
    /// The mean value for money with shared aims.
    shared: f64,
    /// The share of that which is kept with other aims.
    kept: f64,
}

impl Loss {
    /// Returns the loss over pairs of the value for money with shared and with other aims; `None`
    /// unless there is value to lose.
    pub(crate) fn of(pairs: impl Iterator<Item = [f64; 2]>) -> Option<Loss> {
        let (shared, other): (Vec<f64>, Vec<f64>) = pairs.map(|[one, other]| (one, other)).unzip();
        let shared = mean(&shared).filter(|mean| *mean > 0.0)?;
        Some(Loss { shared, kept: mean(&other)? / shared })
    }

    /// Returns the pseudo-value of one pair. The mean of these is the loss, and their variance is
    /// that of the ratio by the delta method. So losses are summarised and compared like any
    /// metric.
    pub(crate) fn pseudo_value(self, [shared, other]: [f64; 2]) -> f64 {
        1.0 - self.kept - (other - self.kept * shared) / self.shared
    }
}

/// Formats a loss, which can be negative or exceed the whole.
pub fn describe_loss(share: f64) -> String {
    if (0.0..=1.0).contains(&share) {
        whole_percent(share)
    } else {
        format!("{} %", fixed(100.0 * share, 0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_pseudo_values_have_the_loss_of_the_means_as_their_mean() {
        let pairs = [[1.0, 0.9], [3.0, 1.1], [4.0, 2.0]];
        let loss = Loss::of(pairs.into_iter()).expect("there is value");
        let found = mean(&pairs.map(|pair| loss.pseudo_value(pair)));
        assert!(found.is_some_and(|it| (it - 0.5).abs() < 1e-12), "{found:?}");
    }

    #[test]
    fn a_loss_in_proportion_has_no_noise() {
        let pairs = [[1.0, 0.75], [8.0, 6.0]];
        let loss = Loss::of(pairs.into_iter()).expect("there is value");
        assert!(pairs.iter().all(|pair| (loss.pseudo_value(*pair) - 0.25).abs() < 1e-12));
    }

    #[test]
    fn nothing_is_lost_of_no_value() {
        assert!(Loss::of([[-1.0, -2.0], [1.0, 0.0]].into_iter()).is_none());
    }
}
