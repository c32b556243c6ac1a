//! Gives a resolved scenario another plan of attack, without resolving its rules again.

use super::versions::add_unmoved_copy;
use super::weight_precision::Grain;
use super::{Resolver, Shared, estimate_demand};
use crate::attack::Move;
use crate::problem::Severity;
use crate::scenario::declared::{Declared, declared_changes};
use crate::scenario::document::Document;
use crate::scenario::file::{AdversaryFile, ScenarioFile};
use crate::scenario::result_tables::Tables;
use crate::scenario::{ChangeSet, Scenario};
use folkmoot_parser::versions::{VersionFiles, with_rules_of};
use std::sync::OnceLock;

/// Returns all of an adversary that shapes the rest of a scenario: its stream, the changes that it
/// proposes, the rows for its newcomers and false names, and whether tokens can be bought.
pub fn shape_of(adversary: &AdversaryFile) -> String {
    let AdversaryFile { insiders, plan, kind, merit, risk, budget: _, discovery: _ } = adversary;
    let has_false_names = plan.iter().any(|step| matches!(step, Move::Sybil(_)));
    let shapes = |(_, step): &(usize, &Move)| match step {
        Move::Amend(_) | Move::Join(_) | Move::Sybil(_) => true,
        Move::Recruit(_) => has_false_names,
        _ => false,
    };
    let moves = Vec::from_iter(plan.iter().enumerate().filter(shapes));
    let who = (&insiders.group, &insiders.office, has_false_names.then_some(insiders.seats));
    let buys = plan.iter().any(|step| step.buys_tokens());
    format!("{:?}", (who, kind, merit, risk, moves, buys))
}

/// A sound scenario under attack, with the file of each of its versions.
pub struct ResolvedVersions {
    /// Version 0 first; each without versions of its own.
    versions: Vec<(ChangeSet, Scenario, ScenarioFile)>,
    /// The unit of weight in each version, once it has been needed.
    precisions: Vec<OnceLock<Grain>>,
    changes: Vec<Declared>,
    shared: Shared,
    n_series: usize,
}

impl ResolvedVersions {
    /// Keeps a scenario that was resolved from these files.
    pub fn new(
        scenario: &Scenario,
        file: ScenarioFile,
        files: &VersionFiles,
        results: &Tables,
    ) -> ResolvedVersions {
        let mut first = Scenario { unmoved: None, ..scenario.clone() };
        let edited = first.take_versions().into_iter().zip(files.all());
        let edited = Vec::from_iter(edited.map(|((set, rules), (_, edited))| {
            (set, rules, with_rules_of(file.duplicate(), edited))
        }));
        ResolvedVersions {
            precisions: vec![OnceLock::new(); 1 + edited.len()],
            changes: declared_changes(&file),
            shared: Shared::of(&file, files.all().iter().map(|(_, file)| file)),
            n_series: (results.n_series)(scenario),
            versions: std::iter::once((ChangeSet::default(), first, file)).chain(edited).collect(),
        }
    }

    /// Returns the scenario with another adversary of the same [shape](shape_of); `None` if a
    /// version refuses it, or it is too large.
    pub fn with_adversary(
        &self,
        document: &Document,
        adversary: &AdversaryFile,
    ) -> Option<Scenario> {
        let edited = Shared { is_edited: true, ..self.shared.clone() };
        let mut versions = Vec::with_capacity(self.versions.len());
        for (at, (set, rules, file)) in self.versions.iter().enumerate() {
            let shared = if at == 0 { &self.shared } else { &edited };
            let mut resolver = Resolver::new(document, file, shared, &self.changes, true);
            resolver.precision =
                self.precisions[at].get_or_init(|| resolver.choose_weight_precision()).clone();
            let resolved =
                resolver.resolve_adversary(adversary, &rules.groups, &rules.bodies, &rules.sources);
            if resolver.into_problems().iter().any(|it| it.severity == Severity::Error) {
                return None;
            }
            let mut rules = rules.clone();
            rules.organisation.adversary = Some(resolved);
            if at > 0 {
                estimate_demand(document, file, &mut rules, 0);
                rules.too_large.is_none().then_some(())?;
            }
            versions.push((*set, rules));
        }
        let (_, mut scenario) = versions.remove(0);
        if !versions.is_empty() {
            scenario.set_versions(versions);
        }
        estimate_demand(document, &self.versions[0].2, &mut scenario, self.n_series);
        add_unmoved_copy(&mut scenario);
        scenario.too_large.is_none().then_some(scenario)
    }
}
