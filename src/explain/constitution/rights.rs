//! Words the rights that a kind of decision states.

use super::TextRenderer;
use crate::words::{decisions, joined, list};
use folkmoot_base::units::KindId;
use folkmoot_engine::scenario::{Amends, Kind, Scenario};

/// Names the rules that a motion can change: `all rules`, `the rules for grant decisions`.
pub fn describe_amended(scenario: &Scenario, amends: &Amends) -> String {
    let Amends::Kinds(kinds) = amends else { return "all rules".to_owned() };
    let name = |id: &KindId| decisions(&scenario.called(&scenario.kinds[id.idx()].name));
    format!("the rules for {}", list(&kinds.iter().map(name).collect::<Vec<_>>()))
}

impl TextRenderer<'_> {
    /// Returns a clause for each right of a kind.
    pub(crate) fn describe_rights(&self, kind: &Kind) -> Vec<String> {
        let mut clauses = Vec::new();
        if let Some(amends) = &kind.rights.amends {
            let rules = describe_amended(self.scenario, amends);
            clauses.push(format!("such a decision can change {rules}"));
        }

        let bodies: Vec<String> = kind.rights.removes.iter().map(|id| self.any_of(*id)).collect();
        if !bodies.is_empty() {
            let whom = joined(&bodies, "or");
            clauses.push(format!("such a decision can remove {whom}, with or without cause"));
        }
        clauses
    }
}
