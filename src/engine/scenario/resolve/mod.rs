//! Resolves a parsed file into a scenario: names become ids, durations become ticks, and
//! contradictions are reported.
//!
//! ```text
//!   document -> read -> ScenarioFile -> fill (defaults) -> resolve -> Scenario + problems
//! ```
//!
//! The entry point is `versions`, which resolves the file once for each version of the rules.
//! `shared` holds what all versions must agree on, so that ids are the same in all of them.
//!
//! Read `Resolver::resolve_scenario` in this file first. It resolves the groups (`people`,
//! `membership`), the bodies (`bodies`, `meetings`, `panels_and_elections`, `eligibility`), the
//! kinds of decision (`routes`, `stage`, `weight`), the cells and streams (`work`), the `changes`,
//! and the rest (`organisation`, `spending`, `accountability`, `adversary`). Most files add methods
//! to `Resolver`: a `resolve_*` method returns a part, and a `check_*` method only reports
//! problems. A `path` parameter is the dotted key at which a problem is shown.
//!
//! `names` looks up ids, `durations` converts to ticks, and `size_limit` refuses a run that is too
//! large. `other_plans` resolves just the adversary again.
//!
//! Resolution never stops at a problem: an unknown name is reported and given the first id, so one
//! pass finds everything. The scenario is valid only if no problem is an error. Checks that count
//! members or streams run only if the whole file could be parsed. Checks that take long belong in
//! `drafting`, in the crate `folkmoot-explain`.

mod accountability;
mod admission;
mod adversary;
mod aims;
mod blocs;
mod bodies;
mod changes;
mod conditions;
mod deference;
mod dues;
mod durations;
mod eligibility;
mod facts;
mod meeting_business;
mod meetings;
mod membership;
mod names;
mod optional_stages;
mod organisation;
mod other_plans;
mod panels_and_elections;
mod people;
mod protest;
mod referrals;
mod rights;
mod rounded_shares;
mod route_shape;
mod routes;
mod shared;
mod size_limit;
mod spending;
mod stage;
mod usual_costs;
mod versions;
mod weight;
mod weight_precision;
mod work;

pub(crate) use names::ADVERSARY;
pub(crate) use other_plans::{ResolvedVersions, shape_of};
use shared::Shared;
pub(crate) use versions::resolve_versions;
pub use weight_precision::rounded_down;

use super::declared::{Declared, MAX_CHANGES, declared_changes};
use super::document::Document;
use super::file::{DrawPeople, Length, Number, ScenarioFile};
use super::key_examples::way_out;
use super::resource_demand::{Demand, MOST_RUNS};
use super::result_tables::Tables;
use super::{Scenario, Space, Versions, report};
use crate::problem::{Problem, Severity};
use durations::Clockwork;
use folkmoot_base::rules::Defect;
use folkmoot_base::units::{Clock, MAX_AXES, Point, Ticks};
use names::Symbols;
use std::borrow::Cow;
use weight_precision::Grain;

/// The state of resolving one scenario file, with the problems found so far.
struct Resolver<'a, 't> {
    document: &'a Document<'t>,
    file: &'a ScenarioFile,
    shared: &'a Shared,
    /// The changes of the file, then the adversary's.
    changes: &'a [Declared],
    names: Symbols,
    durations: Clockwork,
    precision: Grain,
    problems: Vec<Problem>,
    /// Whether the whole file could be parsed. Checks that count members or streams run only then.
    is_fully_parsed: bool,
}

/// Resolves one version of the rules from a file whose defaults are filled in, and returns the
/// scenario with its problems. `shared` is `None` unless the whole file could be read.
pub(crate) fn resolve(
    document: &Document,
    file: &ScenarioFile,
    name: &str,
    shared: Option<&Shared>,
    results: &Tables,
) -> (Scenario, Vec<Problem>) {
    let complete = shared.is_some();
    let changes = declared_changes(file);
    let shared =
        shared.map_or_else(|| Cow::Owned(Shared::of(file, std::iter::empty())), Cow::Borrowed);
    let mut resolver = Resolver::new(document, file, &shared, &changes, complete);
    resolver.check_column_names(results);
    resolver.check_name_conflicts();
    let mut scenario = resolver.resolve_scenario(name);
    resolver.check_whole_scenario(&scenario);
    let problems = resolver.into_problems();
    if complete && problems.iter().all(|problem| problem.severity == Severity::Warning) {
        scenario.estimate_reading_loads();
        let n_series = if shared.is_edited { 0 } else { (results.n_series)(&scenario) };
        estimate_demand(document, file, &mut scenario, n_series);
    }
    (scenario, problems)
}

/// Stores in a valid scenario the estimated size of one run, and an error if that is too large.
/// `n_series` is the number of metrics with a value at each reporting date.
pub(crate) fn estimate_demand(
    document: &Document,
    file: &ScenarioFile,
    scenario: &mut Scenario,
    n_series: usize,
) {
    scenario.demand = Demand::from_scenario(scenario, n_series);
    scenario.too_large = size_limit::too_large(document, file, scenario).map(Box::new);
}

impl<'a, 't> Resolver<'a, 't> {
    fn new(
        document: &'a Document<'t>,
        file: &'a ScenarioFile,
        shared: &'a Shared,
        changes: &'a [Declared],
        is_fully_parsed: bool,
    ) -> Self {
        Resolver {
            document,
            file,
            shared,
            changes: &changes[..changes.len().min(MAX_CHANGES)],
            names: Symbols::of(document),
            durations: Clockwork::new(file.tick),
            precision: Grain::default(),
            problems: Vec::new(),
            is_fully_parsed,
        }
    }

    fn into_problems(mut self) -> Vec<Problem> {
        self.problems.extend(self.durations.problems(self.document));
        self.problems
    }

    fn resolve_scenario(&mut self, name: &str) -> Scenario {
        let file = self.file;
        self.precision = self.choose_weight_precision();
        let mut groups = self.resolve_groups();
        let mut bodies = self.resolve_bodies(&groups);
        self.check_pool_exists(&groups, &bodies);
        let cells = self.resolve_cells();

        let mut kinds = self.resolve_decision_kinds(&bodies, &groups);
        self.resolve_meeting_business(&mut bodies, &kinds, &groups);
        self.check_aims(&groups);
        self.check_unused_trust(&groups, &kinds);
        self.check_unused_turnout(&groups, &bodies, &kinds);

        let sources = self.resolve_streams(&mut bodies, &kinds);
        usual_costs::set_usual_costs(&mut kinds, &sources);
        let changes = self.resolve_changes(&sources);
        self.check_proposers_admitted(&kinds, &sources);
        let organisation = self.resolve_organisation(&groups, &bodies, &sources);
        deference::mark_deferring_groups(&mut groups, &bodies, &kinds, &sources);

        Scenario {
            unmoved: None,
            demand: Demand::default(),
            too_large: None,
            has_default_reference_cost: false,
            cells_with_default_day_rate: Vec::new(),
            name: name.to_owned(),
            question: file.question.clone(),
            title: file.title.clone(),
            summary: file.summary.clone(),
            scope: None,
            currency: file.currency.clone(),
            names: file.names.clone(),
            ranges: file.ranges.clone(),
            facts: file.facts.0.clone(),
            receipts: file.receipts.clone(),
            without: file.without.clone(),
            seed: file.seed.0,
            replicates: file.replicates,
            clock: Clock { tick_ms: file.tick.0.max(1) },
            starts_on: file
                .starts_on
                .clone()
                .and_then(|date| date.try_into().ok())
                .unwrap_or_default(),
            horizon: self.durations.ticks("horizon", file.horizon),
            winds_down_at: None,
            warm_up: self.durations.ticks("warm_up", file.warm_up),
            report_every: self.durations.ticks("report_every", file.report_every),
            people_fixed: file.draw_people == DrawPeople::Once,
            judging: self.durations.ticks("judging", file.judging),
            space: self.resolve_issue_space(),
            value: file.value.clone(),
            hours: file.hours.clone(),
            organisation,
            constituents: self.resolve_constituents(),
            groups,
            per_token: self.precision.per_token(),
            per_hundredth: self.precision.per_hundredth,
            bodies,
            cells,
            sources,
            kinds,
            resolved: String::new(),
            changes,
            versions: Versions::default(),
        }
    }

    fn resolve_issue_space(&mut self) -> Space {
        let Space { axes, ref course, ref purpose, purpose_drift, step_share, step_noise } =
            self.file.space;
        if axes == 0 || axes as usize > MAX_AXES {
            self.report_error("space.axes", format!("expected 1 to {MAX_AXES} axes, found {axes}"));
        }
        let course = self.resolve_position("space.course", course);
        let purpose = self.resolve_position("space.purpose", purpose);
        Space { axes, course, purpose, purpose_drift, step_share, step_noise }
    }

    /// Resolves a point in issue space; axes left out are 0. Reports an error if there are more
    /// numbers than axes.
    fn resolve_position(&mut self, path: &str, numbers: &[Number]) -> Point {
        let axes = self.file.space.axes as usize;
        if numbers.len() > axes && axes > 0 {
            self.report_error(
                path,
                format!(
                    "expected at most {axes} numbers, one for each axis, found {}",
                    numbers.len()
                ),
            );
        }
        std::array::from_fn(|axis| numbers.get(axis).map_or(0.0, |number| number.0))
    }

    /// Checks the top-level keys and `[facts]`. If the whole file was parsed, also checks display
    /// names, gaps between cost limits, and that the scenario has members, decisions and proposals.
    fn check_whole_scenario(&mut self, scenario: &Scenario) {
        let file = self.file;
        self.check_nonzero_duration("tick", file.tick);
        self.check_start_date();
        self.check_facts();
        self.check_nonzero_duration("report_every", file.report_every);
        self.check_positive("replicates", "replicate", Some(file.replicates), "");
        if u64::from(file.replicates) > MOST_RUNS {
            let message =
                format!("expected at most {MOST_RUNS} replicates, found {}", file.replicates);
            self.error_hint(
                "replicates",
                message,
                "confidence intervals barely narrow beyond a few thousand runs",
            );
        }

        if file.question.trim().is_empty() {
            self.report_error("question", "expected a question, found an empty string");
        }
        let document = self.document;
        for path in file.without.iter().filter(|path| !document.says(path)) {
            self.report_error(
                "without",
                format!("expected the path of a rule that the file has, found `{path}`"),
            );
        }

        if !self.is_fully_parsed {
            return;
        }

        self.check_display_names(scenario);
        self.report_defects(scenario.cost_gap_defects(false));
        self.check_nonzero_duration("horizon", file.horizon);
        let ScenarioFile { horizon, report_every, warm_up, .. } = file;
        if horizon.0 > 0 && report_every.0 > horizon.0 {
            let found = format!("found the first after {report_every}");
            self.report_error(
                "report_every",
                format!("expected a reporting date within the horizon of {horizon}, {found}"),
            );
        }
        if horizon.0 > 0 && warm_up.0 >= horizon.0 {
            self.report_error(
                "warm_up",
                format!(
                    "expected a warm-up shorter than the horizon of {horizon}, found {warm_up}"
                ),
            );
        }

        if scenario.groups.is_empty() {
            self.report_error("people", "expected at least one group or cell, found none");
        }
        if scenario.kinds.is_empty() {
            self.report_error("decisions", "expected at least one kind of decision, found none");
        }
        if file.adversary.is_none()
            && !self.shared.has_arrivals
            && scenario.changes.iter().all(|change| change.proposed.is_none())
        {
            let problem = self.document.at("cells", "nothing is ever proposed");
            self.problems.push(
                problem
                    .hint("give a cell `work`, or a body a stream under `[proposals.NAME]`")
                    .warning(),
            );
        }
    }

    /// Reports an error at `path` if `found` is `Some(0)`. `what` is the singular noun for what is
    /// counted.
    fn check_positive(&mut self, path: &str, what: &str, found: Option<u32>, hint: &str) {
        if found == Some(0) {
            self.reject_key(path, format!("expected at least 1 {what}, found 0"), hint);
        }
    }

    /// Converts a duration to ticks, and reports an error if it is 0.
    fn positive_ticks(&mut self, path: &str, length: Length) -> Ticks {
        self.check_nonzero_duration(path, length);
        self.durations.ticks(path, length)
    }

    /// Reports an error at `path` if a duration is 0.
    fn check_nonzero_duration(&mut self, path: &str, length: Length) {
        if length.0 == 0 {
            self.report_error(path, "expected a length of time above 0, found 0");
        }
    }

    /// Reports an error with a hint. An empty `hint` selects the key's default hint.
    fn reject_key(&mut self, path: &str, message: impl Into<String>, hint: &str) {
        if hint.is_empty() {
            self.report_error(path, message)
        } else {
            self.error_hint(path, message, hint)
        }
    }

    fn report_error(&mut self, path: &str, message: impl Into<String>) {
        let hint = || way_out(&path.split('.').collect::<Vec<&str>>());
        self.add_problem(Severity::Error, |document| Problem {
            hint: hint(),
            ..document.at(path, message)
        });
    }

    fn error_hint(&mut self, path: &str, message: impl Into<String>, hint: impl Into<String>) {
        self.add_problem(Severity::Error, |document| document.at(path, message).hint(hint));
    }

    /// Reports drafting flaws: fatal ones as errors, the rest as warnings. The resolver looks only
    /// for flaws that are cheap to find, and leaves the others to the `check` command.
    fn report_defects(&mut self, defects: impl IntoIterator<Item = Defect>) {
        for defect in defects {
            if defect.is_fatal {
                self.reject_key(&defect.path, defect.message, &defect.hint)
            } else {
                self.add_problem(Severity::Warning, |document| document.warning(defect))
            }
        }
    }

    fn warn(&mut self, path: &str, message: impl Into<String>, hint: impl Into<String>) {
        self.add_problem(Severity::Warning, |document| {
            document.at(path, message).hint(hint).warning()
        });
    }

    /// Adds a problem. `make` is not called once the list is full.
    fn add_problem(&mut self, severity: Severity, make: impl FnOnce(&Document) -> Problem) {
        report::extend(&mut self.problems, severity, std::iter::once_with(|| make(self.document)));
    }

    /// Returns whether the list of errors has reached its limit, so that the search for a hint can
    /// be skipped.
    fn is_error_list_full(&self) -> bool {
        report::is_full(&self.problems, Severity::Error)
    }
}
