//! Resolves every version of the rules.
//!
//! ```text
//!   edited files --> what all versions share --> version 0 --> the other versions
//! ```

use super::{Shared, estimate_demand, resolve};
use crate::problem::{Problem, Severity};
use crate::scenario::Scenario;
use crate::scenario::document::Document;
use crate::scenario::file::ScenarioFile;
use crate::scenario::result_tables::Tables;
use folkmoot_base::units::Ratio;
use folkmoot_scenario_file::versions::declared::declared_changes;
use folkmoot_scenario_file::versions::{VersionFiles, at_change, with_rules_of};

/// Resolves a scenario file and every version of the rules that its declared changes can produce.
/// Returns the scenario and the problems found. `complete` is whether the whole file was parsed.
pub(crate) fn resolve_versions(
    files: &VersionFiles,
    document: &Document,
    file: &ScenarioFile,
    name: &str,
    complete: bool,
    results: &Tables,
) -> (Scenario, Vec<Problem>) {
    let shared = Shared::of(file, files.all().iter().map(|(_, file)| file));
    let (mut scenario, mut problems) =
        resolve(document, file, name, complete.then_some(&shared), results);

    if !files.all().is_empty()
        && problems.iter().all(|problem| problem.severity == Severity::Warning)
    {
        let shared = Shared { is_edited: true, ..shared };
        let mut whole = file.duplicate();
        let mut versions = Vec::new();

        for (set, edited) in files.all() {
            whole = with_rules_of(whole, edited);
            let (mut rules, mut found) = resolve(document, &whole, name, Some(&shared), results);
            found.extend(fixed_parts(document, &scenario, &rules));
            found.retain(|problem| {
                problems.iter().all(|known| !known.message.ends_with(&problem.message))
            });
            problems.extend(
                found
                    .into_iter()
                    .map(|problem| at_change(document, &declared_changes(file), *set, problem)),
            );
            if problems.iter().any(|problem| problem.severity == Severity::Error) {
                return (scenario, problems);
            }

            if let (None, Some(problem)) = (&scenario.too_large, rules.too_large.take()) {
                scenario.too_large =
                    Some(Box::new(at_change(document, &declared_changes(file), *set, *problem)));
            }
            rules.groups.iter_mut().for_each(|group| group.members = Vec::new());
            versions.push((*set, rules));
        }

        scenario.set_versions(versions);
        let n_series = (results.n_series)(&scenario);
        let oversized_version = scenario.too_large.take();
        estimate_demand(document, file, &mut scenario, n_series);
        scenario.too_large = oversized_version.or(scenario.too_large);
    }

    add_unmoved_copy(&mut scenario);
    (scenario, problems)
}

/// If the funders' leverage is measured, stores its baseline in `scenario.unmoved`: a copy of the
/// scenario in which nobody defers to funders.
pub(super) fn add_unmoved_copy(scenario: &mut Scenario) {
    if scenario.organisation.leverage.measured {
        let mut unmoved = scenario.clone();
        unmoved
            .edit_every_version(|rules| rules.organisation.leverage.deference = Ratio::percent(0));
        scenario.unmoved = Some(Box::new(unmoved));
    }
}

/// Returns a problem if `version` differs from version 0 (`first`) in a key that is fixed for a
/// whole run: `exit.charged`, or `amends`, `removes` or `moves_money` of a kind of decision.
fn fixed_parts(document: &Document, first: &Scenario, version: &Scenario) -> Option<Problem> {
    let problem = |path: &str, hint: &str| {
        Some(
            document
                .at(path, format!("expected the same `{path}` as at the start, found another"))
                .hint(hint),
        )
    };
    if version.organisation.exit.charged != first.organisation.exit.charged {
        let hint = "repeat `charged` in the edit: how spending is charged to funders cannot change during a run";
        return problem("exit.charged", hint);
    }
    for (old, new) in first.kinds.iter().zip(&version.kinds) {
        if old.rights != new.rights {
            let key = if old.rights.amends == new.rights.amends { "removes" } else { "amends" };
            let hint = "edit only the kind's `route`: its rights are counted on the first day";
            return problem(&format!("decisions.{}.{key}", old.name), hint);
        }
    }

    let (kind, _) = first
        .kinds
        .iter()
        .zip(&version.kinds)
        .find(|(old, new)| old.moves_money != new.moves_money)?;
    problem(
        &format!("decisions.{}.moves_money", kind.name),
        "to stop spending, edit the kind's `limit` or its route",
    )
}
