//! Gives a resolved scenario another plan of attack, without resolving its rules again.

use super::versions::add_unmoved_copy;
use super::weight_precision::Grain;
use super::{Resolver, Shared, estimate_demand};
use crate::attack::Move;
use crate::problem::Severity;
use crate::scenario::Scenario;
use crate::scenario::declared::{Declared, declared_changes};
use crate::scenario::document::Document;
use crate::scenario::file::{AdversaryFile, ScenarioFile};
use crate::scenario::result_tables::Tables;
use folkmoot_scenario_file::versions::{VersionFiles, with_rules_of};
use std::sync::{Mutex, OnceLock, PoisonError};

/// Returns a cache key of everything in an adversary that shapes the rest of a scenario: its
/// streams, the changes that it proposes, the party ids for its newcomers and false names, and
/// whether it buys tokens.
pub(crate) fn shape_of(adversary: &AdversaryFile) -> String {
    let AdversaryFile {
        insiders,
        plan,
        kind,
        kinds,
        merit,
        risk,
        budget: _,
        discovery: _,
        loyal: _,
    } = adversary;
    let has_false_names = plan.iter().any(|step| matches!(step, Move::Sybil(_)));
    let shapes = |(_, step): &(usize, &Move)| match step {
        Move::Amend(_) | Move::Join(_) | Move::Sybil(_) => true,
        Move::Recruit(_) => has_false_names,
        _ => false,
    };
    let moves: Vec<_> = plan.iter().enumerate().filter(shapes).collect();
    let who = (&insiders.group, &insiders.office, has_false_names.then_some(insiders.seats));
    let buys = plan.iter().any(|step| step.buys_tokens());
    format!("{:?}", (who, kind, kinds, adversary.asking_bodies(), merit, risk, moves, buys))
}

/// The most spare copies of one scenario that are kept for reuse.
const MAX_SPARES: usize = 8;

/// A valid scenario with an adversary, cached with the parsed file of each version of its rules, so
/// that another plan of attack can be resolved quickly.
pub(crate) struct ResolvedVersions {
    scenario: Scenario,
    /// Copies of the scenario that are free for reuse. Copying many versions takes longer than
    /// resolving a plan.
    spares: Mutex<Vec<Scenario>>,
    /// The file of each version, version 0 first, with its unit of weight once that has been
    /// needed.
    files: Vec<(ScenarioFile, OnceLock<Grain>)>,
    changes: Vec<Declared>,
    shared: Shared,
    n_series: usize,
}

impl ResolvedVersions {
    /// Creates a cache entry for a scenario that was resolved from `file`, and from `files` for its
    /// further versions.
    pub(crate) fn new(
        scenario: &Scenario,
        file: ScenarioFile,
        files: &VersionFiles,
        results: &Tables,
    ) -> ResolvedVersions {
        let edited = files.all().iter().map(|(_, edited)| with_rules_of(file.duplicate(), edited));
        let edited: Vec<_> = edited.collect();
        ResolvedVersions {
            scenario: Scenario { unmoved: None, ..scenario.clone() },
            spares: Mutex::default(),
            changes: declared_changes(&file),
            shared: Shared::of(&file, files.all().iter().map(|(_, file)| file)),
            n_series: (results.n_series)(scenario),
            files: [file].into_iter().chain(edited).map(|file| (file, OnceLock::new())).collect(),
        }
    }

    /// Returns the scenario with another adversary of the same [shape](shape_of); `None` if that
    /// adversary is invalid under any version of the rules, or a run would be too large.
    pub(crate) fn with_adversary(
        &self,
        document: &Document,
        adversary: &AdversaryFile,
    ) -> Option<Scenario> {
        let spare = self.spares.lock().unwrap_or_else(PoisonError::into_inner).pop();
        let mut scenario = spare.unwrap_or_else(|| self.scenario.clone());

        let resolve = |rules: &mut Scenario,
                       (file, precision): &(_, OnceLock<Grain>),
                       shared: &_| {
            let mut resolver = Resolver::new(document, file, shared, &self.changes, true);
            resolver.precision =
                precision.get_or_init(|| resolver.choose_weight_precision()).clone();
            let resolved =
                resolver.resolve_adversary(adversary, &rules.groups, &rules.bodies, &rules.sources);
            rules.organisation.adversary = Some(resolved);
            resolver.into_problems().iter().all(|it| it.severity != Severity::Error).then_some(())
        };

        resolve(&mut scenario, &self.files[0], &self.shared)?;
        let edited = Shared { is_edited: true, ..self.shared.clone() };
        for (rules, file) in scenario.edited_versions_mut().zip(&self.files[1..]) {
            resolve(rules, file, &edited)?;
            estimate_demand(document, &file.0, rules, 0);
            rules.too_large.is_none().then_some(())?;
        }

        estimate_demand(document, &self.files[0].0, &mut scenario, self.n_series);
        add_unmoved_copy(&mut scenario);
        scenario.too_large.is_none().then_some(scenario)
    }

    /// Keeps a scenario from [`ResolvedVersions::with_adversary`] for reuse, unless there are
    /// already `MAX_SPARES` spare copies.
    pub(crate) fn recycle(&self, scenario: Scenario) {
        let mut spares = self.spares.lock().unwrap_or_else(PoisonError::into_inner);
        if spares.len() < MAX_SPARES {
            spares.push(Scenario { unmoved: None, ..scenario });
        }
    }
}
