//! A scenario that is read once, and given one adversary after another.

use super::document::Document;
use super::file::{AdversaryFile, ScenarioFile};
use super::resolve::{ResolvedVersions, resolve_versions, shape_of};
use super::result_tables::Tables;
use super::{NONE, Scenario, read};
use crate::attack::Move;
use crate::problem::Severity;
use folkmoot_scenario_file::versions::VersionFiles;
use std::collections::VecDeque;
use std::sync::{Arc, Mutex, PoisonError};

/// A scenario that has been read once, to be given one adversary after another: reading takes as
/// long as a run, and resolving many versions of the rules several times as long.
pub struct Template<'s> {
    name: &'s str,
    document: Document<'s>,
    scenario_file: ScenarioFile,
    /// The versions that there are unless the adversary amends the rules.
    versions: Arc<VersionFiles>,
    /// The recently used versions that include an adversary's amendments, keyed by those
    /// amendments.
    amended: Recent<VersionFiles>,
    /// The recently resolved scenarios, keyed by the adversary's shape; see `shape_of`.
    resolved: Recent<ResolvedVersions>,
    result_table_checks: &'s Tables,
}

impl<'s> Template<'s> {
    pub(crate) fn from_scenario(
        scenario: &'s Scenario,
        result_table_checks: &'s Tables,
    ) -> Option<Template<'s>> {
        let document = Document::parse(&scenario.name, &scenario.resolved).ok()?;
        let scenario_file = ScenarioFile { adversary: None, ..read::read(&document).ok()?.0 };
        let versions = Arc::new(VersionFiles::of(&document, &scenario_file).ok()?);
        Some(Template {
            name: &scenario.name,
            document,
            scenario_file,
            versions,
            amended: Recent::new(12),
            resolved: Recent::new(24),
            result_table_checks,
        })
    }

    /// Returns the scenario that `--set adversary=PLAN` gives, or `None` if the plan is invalid or
    /// makes a run too large. The result has no text, so it can be run but not edited.
    pub fn with_adversary(&self, plan: &str) -> Option<Scenario> {
        self.resolve(plan).map(|(scenario, _)| scenario)
    }

    /// Calls `read` on the scenario that [`Template::with_adversary`] returns. This is quicker,
    /// because the scenario is reused afterwards.
    pub fn lend_with_adversary<T>(
        &self,
        plan: &str,
        read: impl FnOnce(&Scenario) -> T,
    ) -> Option<T> {
        let (scenario, origin) = self.resolve(plan)?;
        let result = read(&scenario);
        if let Some(origin) = origin {
            origin.recycle(scenario);
        }
        Some(result)
    }

    /// Returns the scenario with the adversary `plan`, and any cache entry to which the scenario
    /// can be returned for reuse; `None` if the plan is refused.
    fn resolve(&self, plan: &str) -> Option<(Scenario, Option<Arc<ResolvedVersions>>)> {
        let adversary = match plan {
            NONE => None,
            plan => Some(AdversaryFile::from_inline(plan)?),
        };
        let shape = adversary.as_ref().map(shape_of);
        if let Some(known) = shape.as_deref().and_then(|shape| self.resolved.get(shape)) {
            return Some((known.with_adversary(&self.document, adversary.as_ref()?)?, Some(known)));
        }

        let file = ScenarioFile { adversary, ..self.scenario_file.duplicate() };
        let versions = self.versions_of(&file)?;
        let tables = self.result_table_checks;
        let (scenario, problems) =
            resolve_versions(&versions, &self.document, &file, self.name, true, tables);
        let is_sound = problems.iter().all(|problem| problem.severity == Severity::Warning);
        (is_sound && scenario.too_large.is_none()).then_some(())?;

        // Copying a long list of members saves no time, and would fill the memory.
        let n_listed = scenario.groups.iter().map(|group| group.members.len()).sum::<usize>();
        let origin = shape.filter(|_| n_listed <= MAX_LISTED_MEMBERS).map(|shape| {
            self.resolved.add(shape, ResolvedVersions::new(&scenario, file, &versions, tables))
        });
        Some((scenario, origin))
    }

    fn versions_of(&self, file: &ScenarioFile) -> Option<Arc<VersionFiles>> {
        let plan = file.adversary.iter().flat_map(|AdversaryFile { plan, .. }| plan);
        let amendments: Vec<_> = plan.filter(|step| matches!(step, Move::Amend(_))).collect();
        if amendments.is_empty() {
            return Some(Arc::clone(&self.versions));
        }
        let key = format!("{amendments:?}");
        let new = |key| {
            Some(self.amended.add(key, self.versions.with_attacks_of(&self.document, file).ok()?))
        };
        self.amended.get(&key).or_else(|| new(key))
    }
}

const MAX_LISTED_MEMBERS: usize = 200;

/// A cache of the most recently used values. Its content depends on the threads, and changes no
/// result.
struct Recent<T> {
    entries: Mutex<VecDeque<(String, Arc<T>)>>,
    capacity: usize,
}

impl<T> Recent<T> {
    fn new(capacity: usize) -> Self {
        Recent { entries: Mutex::default(), capacity }
    }

    fn get(&self, key: &str) -> Option<Arc<T>> {
        let mut all = self.entries.lock().unwrap_or_else(PoisonError::into_inner);
        let at = all.iter().position(|(own, _)| own == key)?;
        let entry = all.remove(at)?;
        let value = Arc::clone(&entry.1);
        all.push_front(entry);
        Some(value)
    }

    fn add(&self, key: String, value: T) -> Arc<T> {
        let mut all = self.entries.lock().unwrap_or_else(PoisonError::into_inner);
        let value = Arc::new(value);
        all.push_front((key, Arc::clone(&value)));
        all.truncate(self.capacity);
        value
    }
}
