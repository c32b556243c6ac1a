//! Reports of `folkmoot power`: a priori voting power in one body, and over the routes of a
//! scenario.

mod json;
pub mod routes;
pub mod sheet;
pub mod stages;

use folkmoot_analysis::power::Rights;
use folkmoot_analysis::stress::Takeover;
use folkmoot_engine::control::step_seats::on_first_day;
use folkmoot_engine::metrics::PowerBalance;
use folkmoot_engine::scenario::{ChangeSet, Scenario};
use folkmoot_explain::power_scope::power_notes;
use serde::Serialize;
use serde_json::{Value, json};

/// Voting power in a scenario at the start of a run, if every member votes for or against.
#[derive(Serialize)]
pub struct PowerReport {
    /// The scenario's name.
    pub scenario: String,
    /// The scenario's seed, in decimal digits.
    pub seed: String,
    /// The run that supplies members and weights: always 0.
    pub replicate: u64,
    /// Power across all stages, for each kind and size of decision.
    pub whole_way: Vec<routes::RoutePower>,
    /// Power in each stage on its own.
    pub stages: Vec<stages::AtRest>,
    /// Who can have a member dismissed, as sentences, if that needs no motion.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub dismissal: Option<String>,
    /// The changes that alter any of the above, each after its prerequisites.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub changes: Vec<PowerUnderChange>,
    /// The measures of power, from [`measure_power`](folkmoot_analysis::compare::measure_power);
    /// [`PowerReport::new`] leaves it out.
    pub power_balance: Option<PowerBalance>,
    /// The number of runs behind `power_balance`.
    pub replicates: u64,
    /// What formal power leaves out, as sentences: see [`power_notes`].
    pub power_notes: Vec<String>,
    /// What each side can do; [`PowerReport::new`] leaves it empty.
    pub rights: Rights,
    /// Who could take control by election or by joining; `None` if no such body decides on money.
    pub takeover: Option<Takeover>,
}

/// Voting power while a change and its prerequisites are in force, among those who are then
/// members.
#[derive(Serialize)]
pub struct PowerUnderChange {
    /// The name of the change.
    pub under: String,
    /// The names of its prerequisites.
    pub after: Vec<String>,
    /// Power across all stages, as on day 0.
    pub whole_way: Vec<routes::RoutePower>,
    /// Power in each stage, as on day 0.
    pub stages: Vec<stages::AtRest>,
    /// Who can have a member dismissed, as sentences, if that needs no motion.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub dismissal: Option<String>,
    /// The indices of the entries in `whole_way` and in `stages` that differ from the report under
    /// the prerequisites alone.
    #[serde(skip)]
    pub(crate) altered: [Vec<usize>; 2],
    /// The kind and name of each stage that the change removes.
    #[serde(skip)]
    pub(crate) removed_stages: Vec<[String; 2]>,
}

/// The content of a report in comparable form, for detecting whether a change affects it.
#[derive(Clone, Default, PartialEq)]
struct Fingerprint {
    /// The routes and the stages.
    tables: [Vec<Value>; 2],
    stage_names: Vec<[String; 2]>,
    dismissal: Option<String>,
}

impl PowerReport {
    /// Computes the indices: exactly if that takes only seconds, and otherwise by sampling.
    pub fn new(scenario: &Scenario) -> Self {
        PowerReport { power_notes: power_notes(scenario), ..PowerReport::of_all_versions(scenario) }
    }

    fn of_all_versions(scenario: &Scenario) -> Self {
        if scenario.changes.is_empty() {
            return PowerReport::at_the_start(scenario);
        }

        let none = ChangeSet::default();
        let under =
            |set| scenario.snapshot(set, set).map(|frozen| PowerReport::at_the_start(&frozen));
        let mut report = under(none).unwrap_or_else(|| PowerReport::at_the_start(scenario));

        // A set of prerequisites is usually that of an earlier change, and a large game takes
        // seconds.
        let mut known = vec![(none, report.fingerprint())];
        for id in scenario
            .live_changes()
            .into_iter()
            .filter(|id| scenario.changes[id.idx()].alters_organisation())
        {
            let with = scenario.with_prerequisites(id);
            let without = scenario.with_prerequisites(id).with(id, false);
            let Some(new) = under(with) else { continue };
            let old = known.iter().find(|(set, _)| *set == without).map(|(_, old)| old.clone());
            let old = old.or_else(|| Some(under(without)?.fingerprint())).unwrap_or_default();
            let now = new.fingerprint();

            if old != now {
                let name =
                    |id: folkmoot_base::units::ChangeId| scenario.changes[id.idx()].name.clone();
                let altered = [0, 1].map(|part| {
                    (0..now.tables[part].len())
                        .filter(|at| !old.tables[part].contains(&now.tables[part][*at]))
                        .collect()
                });
                let removed_stages = old
                    .stage_names
                    .iter()
                    .filter(|stage| !now.stage_names.contains(stage))
                    .cloned()
                    .collect();
                let after = without.iter().map(name).collect();
                let PowerReport { whole_way, stages, dismissal, .. } = new;
                report.changes.push(PowerUnderChange {
                    under: name(id),
                    after,
                    whole_way,
                    stages,
                    dismissal,
                    altered,
                    removed_stages,
                });
            }
            known.push((with, now));
        }
        report
    }

    fn fingerprint(&self) -> Fingerprint {
        let mut stage_names: Vec<_> =
            self.stages.iter().map(|it| [it.kind.clone(), it.stage.clone()]).collect();
        stage_names.dedup();
        let tables = [
            self.whole_way.iter().map(|it| json!(it)).collect(),
            self.stages.iter().map(|it| json!(it)).collect(),
        ];
        Fingerprint { tables, stage_names, dismissal: self.dismissal.clone() }
    }

    fn at_the_start(scenario: &Scenario) -> Self {
        let takeover = on_first_day(scenario, Takeover::of);
        let whole_way = routes::power_of_all_routes(scenario, takeover.as_ref());
        let stages = stages::of(scenario);
        let seed = scenario.seed.to_string();
        let dismissal = folkmoot_explain::control::dismissal_without_motion(scenario);
        PowerReport {
            scenario: scenario.name.clone(),
            seed,
            replicate: 0,
            whole_way,
            stages,
            dismissal,
            changes: Vec::new(),
            power_balance: None,
            replicates: 0,
            power_notes: Vec::new(),
            rights: Rights::default(),
            takeover,
        }
    }
}
