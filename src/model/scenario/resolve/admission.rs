//! Who may bring which kind of decision, and whether those who do may.

use super::Resolver;
use super::names::ADVERSARY;
use crate::scenario::file::route::DecisionFile;
use crate::scenario::{Kind, Pays, Source};
use folkmoot_base::rules::admission::Admission;

impl Resolver<'_, '_> {
    pub(super) fn admission(&mut self, path: &str, kind: &DecisionFile) -> Admission {
        self.at_least_one(&format!("{path}.open_at_most"), "request", kind.open_at_most, "leave it out for any number");
        Admission {
            brought_by: kind.brought_by.iter().map(|name| self.body_id(&format!("{path}.brought_by"), name)).collect(),
            open_at_most: kind.open_at_most,
            again_after: kind.again_after.map(|pause| self.period(&format!("{path}.again_after"), pause)),
            holding: kind.holding.map(|tokens| self.grain.at_least(tokens)),
            bars_thieves: kind.bars_thieves,
        }
    }

    /// Honest streams keep to the rules. An adversary that does not is no mistake of the file: the rule works.
    pub(super) fn check_admitted(&mut self, kinds: &[Kind], sources: &[Source]) {
        // Where a name has led nowhere, ids mean nothing.
        if !self.complete || self.problems.iter().any(|problem| problem.severity == super::Severity::Error) {
            return;
        }
        for source in sources {
            let (kind, body) = (&kinds[source.kind.idx()], self.names.bodies[source.body.idx()].clone());
            let (stream, name) = (&source.name, &kind.name);
            let is_admitted = kind.admission.is_open_to(source.body);
            if stream == ADVERSARY {
                if !is_admitted && self.file.adversary.iter().flat_map(|file| &file.plan).any(|step| step.inflow().is_some()) {
                    let message = format!("the insiders ask for nothing: members of `{body}` may not bring `{name}`");
                    self.warn("adversary.insiders", message, "name another group or `kind`, unless that is the point");
                }
            } else if !is_admitted {
                let message = format!("expected `{body}` among those who may bring `{name}`, as stream `{stream}` does");
                self.error_with(&format!("decisions.{name}.brought_by"), message, format!("add `\"{body}\"`"));
            } else if !kind.moves_money && source.pays != Pays::Nothing {
                let message = format!("expected no money to be paid by `{name}`, found stream `{stream}`, which pays");
                self.error_with(&format!("decisions.{name}.moves_money"), message, "take `moves_money` out");
            }
        }
    }
}
