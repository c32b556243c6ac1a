//! Resolves admission rules, and checks that proposers satisfy them.

use super::Resolver;

use crate::scenario::file::route::DecisionFile;
use crate::scenario::{Kind, Pays, Source};
use folkmoot_base::rules::admission::Admission;

impl Resolver<'_, '_> {
    pub(super) fn resolve_admission(&mut self, path: &str, kind: &DecisionFile) -> Admission {
        self.check_positive(
            &format!("{path}.open_at_most"),
            "proposal",
            kind.open_at_most,
            "omit the key for no limit",
        );
        Admission {
            brought_by: kind
                .brought_by
                .iter()
                .map(|name| self.body_id(&format!("{path}.brought_by"), name))
                .collect(),
            open_at_most: kind.open_at_most,
            again_after: kind
                .again_after
                .map(|pause| self.positive_ticks(&format!("{path}.again_after"), pause)),
            holding: kind.holding.map(|tokens| self.precision.at_least(tokens)),
            bars_thieves: kind.bars_thieves,
        }
    }

    /// Checks that each honest stream's body may propose its kind of decision, and that the kind
    /// can move money if the stream pays. An adversary that may not propose only gets a warning,
    /// because the rule then works. Does nothing if the file already has an error.
    pub(super) fn check_proposers_admitted(&mut self, kinds: &[Kind], sources: &[Source]) {
        // Where a name has led nowhere, ids mean nothing.
        if !self.is_fully_parsed
            || self.problems.iter().any(|problem| problem.severity == super::Severity::Error)
        {
            return;
        }

        for source in sources {
            let kind = &kinds[source.kind.idx()];
            // Insiders whose group is unknown have no body, which is reported with the adversary.
            let Some(body) = self.names.bodies.get(source.body.idx()).cloned() else { continue };
            let stream = &source.name;
            let name = &kind.name;
            let is_admitted = kind.admission.is_open_to(source.body);

            if source.is_attack() {
                if !is_admitted
                    && self
                        .file
                        .adversary
                        .iter()
                        .flat_map(|file| &file.plan)
                        .any(|step| step.inflow().is_some())
                {
                    let message = format!(
                        "the insiders cannot submit requests: members of `{body}` may not propose `{name}`"
                    );
                    self.warn(
                        "adversary.insiders",
                        message,
                        "name another group or `kind`, unless that is intended",
                    );
                }
            } else if self.changes.iter().any(|change| change.is_attack && change.name == *stream) {
                // The rule keeps the insiders from amending.
            } else if !is_admitted {
                let message = format!(
                    "expected `{body}` among the bodies that may propose `{name}`, because stream `{stream}` proposes it"
                );
                self.error_hint(
                    &format!("decisions.{name}.brought_by"),
                    message,
                    format!("add `\"{body}\"`"),
                );
            } else if !kind.moves_money && source.pays != Pays::Nothing {
                let message = format!(
                    "expected no money to be paid by `{name}`, found stream `{stream}`, which pays"
                );
                let (key, hint) = match kind.rights.key() {
                    Some(key) => (key, format!("give `{key}` a kind of decision of its own")),
                    None => ("moves_money", "remove `moves_money`".to_owned()),
                };
                self.error_hint(&format!("decisions.{name}.{key}"), message, hint);
            }
        }
    }
}
