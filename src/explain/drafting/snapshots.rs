//! Reviews a scenario whose rules change, one snapshot at a time, and reports each flaw once, at
//! the line that causes it.
//!
//! Day 0 and each change with its prerequisites get pilot runs. Every version is also read with all
//! the members who can be there under it.

use super::pilot::Pilot;
use super::stage_context::StageContext;
use super::{Finding, Review, change_gates, change_powers, review_version, without_adversary};
use folkmoot_base::format::list;
use folkmoot_base::units::ChangeId;
use folkmoot_engine::scenario::{ChangeSet, Document, Problem, Scenario};

/// The organisation as some changes leave it, and what is wrong with it then.
struct Snapshot {
    /// The changes that a warning about this snapshot names as being in force.
    in_force: ChangeSet,
    is_tried: bool,
    /// The snapshot's resolved scenario text.
    text: String,
    /// The paths of the staffed stages.
    stages: Vec<String>,
    /// The findings, whose paths give stages by name.
    review: Review,
}

/// Returns the findings in all snapshots and in the changes themselves, and the paths of the stages
/// and changes that pilot runs could not test.
///
/// * `reported`: the warnings that loading gave, which are not repeated.
pub(super) fn review_all(
    scenario: &Scenario,
    document: &Document,
    reported: &[Problem],
) -> (Vec<Finding>, Vec<String>) {
    let (snapshots, mut untried) = take_snapshots(scenario);
    let texts: Vec<_> = snapshots
        .iter()
        .map(|snapshot| Document::parse(&scenario.name, &snapshot.text).ok())
        .collect();

    let mut found: Vec<Finding> = Vec::new();
    for (snapshot, text) in snapshots.iter().zip(&texts) {
        let holds_in_all = |finding: &Finding| {
            let part = prefixes(&finding.path)
                .find(|part| text.as_ref().is_some_and(|text| text.says(part)))
                .unwrap_or_default();
            let mut others = snapshots
                .iter()
                .zip(&texts)
                .filter(|(_, text)| text.as_ref().is_some_and(|text| text.says(part)));
            let covers = |(other, _): &(Finding, bool)| {
                other.flaw == finding.flaw && is_within(&finding.path, &other.path)
            };
            // Without pilot runs nobody knows where the adversary gets to.
            snapshot.is_tried && others.all(|(other, _)| other.review.flaws.iter().any(covers))
        };

        let flaws = snapshot
            .review
            .flaws
            .iter()
            .filter(|(finding, is_unused)| !is_unused || holds_in_all(finding));
        for finding in flaws.map(|(finding, _)| finding).chain(&snapshot.review.overloads) {
            let placed = place(scenario, document, snapshot.in_force, finding);
            let is_known =
                found.iter().any(|known| (known.flaw, &known.path) == (placed.flaw, &placed.path));
            let is_reported = reported.iter().any(|reported| {
                reported.message.starts_with("with `")
                    && reported.message.ends_with(&finding.message)
            });
            found.extend((!is_known && !is_reported).then_some(placed));
        }
    }

    for stage in snapshots.iter().flat_map(|snapshot| &snapshot.review.untried) {
        let has_tried = |other: &Snapshot| {
            other.is_tried && other.stages.contains(stage) && !other.review.untried.contains(stage)
        };
        if !untried.contains(stage) && !snapshots.iter().any(has_tried) {
            untried.push(stage.clone());
        }
    }

    found.extend(
        change_gates::defects(scenario)
            .into_iter()
            .chain(change_powers::defects(scenario))
            .map(Finding::from),
    );
    (found, untried)
}

/// Builds and reviews the snapshots: first day 0 and each change that alters the organisation, with
/// pilot runs, then each reachable version of the rules, without. Also returns the paths of the
/// changes whose snapshot could not be built.
fn take_snapshots(scenario: &Scenario) -> (Vec<Snapshot>, Vec<String>) {
    let live = scenario.live_changes();
    let phases = live.iter().filter(|change| scenario.changes[change.idx()].alters_organisation());
    let phases: Vec<_> = [None].into_iter().chain(phases.copied().map(Some)).collect();
    let mut snapshots = Vec::new();
    let mut untried = Vec::new();
    let mut pilot = Pilot::one_of(1);

    for change in &phases {
        let begun =
            change.map_or_else(ChangeSet::default, |change| scenario.with_prerequisites(change));
        match (scenario.snapshot(begun, begun), change) {
            (Some(frozen), _) => {
                let Pilot { rehearsed, longer_windows, .. } = pilot;
                pilot = Pilot::one_of(phases.len());
                pilot.rehearsed = rehearsed;
                pilot.longer_windows = longer_windows;
                snapshots.push(Snapshot::of(&frozen, begun, Some(&mut pilot)));
            }
            (None, None) => snapshots.push(Snapshot::of(scenario, begun, None)),
            (None, Some(change)) => {
                untried.push(format!("changes.{}", scenario.changes[change.idx()].name))
            }
        }
    }

    for (_, in_force, _) in scenario
        .all_versions()
        .filter(|(_, set, _)| set.iter().all(|change| live.contains(&change)))
    {
        let begun = change_powers::compatible_changes(scenario, in_force);
        let brings = |id: &ChangeId| scenario.changes[id.idx()].moves_members();
        let named =
            begun.iter().filter(brings).fold(in_force, |set, change| set.with(change, true));
        snapshots.extend(
            scenario.snapshot(begun, in_force).map(|frozen| Snapshot::of(&frozen, named, None)),
        );
    }

    (snapshots, untried)
}

impl Snapshot {
    fn of(frozen: &Scenario, in_force: ChangeSet, pilot: Option<&mut Pilot>) -> Snapshot {
        let mut idle = Pilot::one_of(1);
        let is_tried = pilot.is_some();
        let pilot = pilot.unwrap_or(&mut idle);
        let trial = is_tried.then(|| pilot.survey(&without_adversary(frozen.clone())));
        let mut review = review_version(frozen, trial.as_ref(), pilot);
        for finding in
            review.flaws.iter_mut().map(|(finding, _)| finding).chain(&mut review.overloads)
        {
            finding.path = with_stage_name(frozen, &finding.path);
        }
        let stages = StageContext::staffed(frozen).iter().map(StageContext::named_path).collect();
        Snapshot { in_force, is_tried, text: frozen.resolved.clone(), stages, review }
    }
}

/// Replaces the stage's number in a path with its name, because numbers differ between versions.
fn with_stage_name(rules: &Scenario, path: &str) -> String {
    let named = rules.kinds.iter().find_map(|kind| {
        let route = format!("decisions.{}.route.", kind.name);
        let rest = path.strip_prefix(&route)?;
        let (number, key) = rest.split_at(rest.find('.').unwrap_or(rest.len()));
        Some(format!("{route}{}{key}", kind.route.get(number.parse::<usize>().ok()?)?.name))
    });
    named.unwrap_or_else(|| path.to_owned())
}

/// Moves a finding to the edit that causes it, if there is one, and says under which changes it
/// holds.
fn place(
    scenario: &Scenario,
    document: &Document,
    in_force: ChangeSet,
    finding: &Finding,
) -> Finding {
    let changes: Vec<_> = scenario
        .live_changes()
        .into_iter()
        .rev()
        .filter(|change| in_force.contains(*change))
        .collect();
    let edits = changes
        .iter()
        .map(|id| &scenario.changes[id.idx()])
        .flat_map(|it| it.edits.iter().map(move |edit| (it, edit)));

    let touches = |path: &str| {
        let path = with_stage_name(scenario, path);
        is_within(&finding.path, &path) || is_within(&path, &finding.path)
    };

    // A stage that the author's routes lack was added by an edit of the route.
    let added = match finding.path.splitn(5, '.').collect::<Vec<_>>()[..] {
        ["decisions", kind, "route", stage, ..] => Some((format!("decisions.{kind}.route"), stage)),
        _ => None,
    };
    let added = added.filter(|(route, stage)| !document.says(&format!("{route}.{stage}")));
    let adds = |(path, value): &(String, String)| {
        added.as_ref().is_some_and(|(route, it)| is_within(path, route) && value.contains(it))
    };

    let cause = edits
        .clone()
        .find(|(_, (path, _))| touches(path))
        .or_else(|| edits.clone().find(|(_, edit)| adds(edit)));
    let path = cause.map_or_else(
        || finding.path.clone(),
        |(change, (path, _))| format!("changes.{}.set.\"{path}\"", change.name),
    );

    let is_implied = |id: ChangeId| {
        in_force.iter().any(|other| other != id && scenario.with_prerequisites(other).contains(id))
    };
    let names: Vec<_> = in_force
        .iter()
        .filter(|id| !is_implied(*id))
        .map(|id| format!("`{}`", scenario.changes[id.idx()].name))
        .collect();
    let message = if names.is_empty() {
        finding.message.clone()
    } else {
        format!("with {} in force, {}", list(&names), finding.message)
    };
    Finding { path, message, ..finding.clone() }
}

/// Returns whether the dotted key `path` equals `table` or names something inside that table.
fn is_within(path: &str, table: &str) -> bool {
    path.strip_prefix(table).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

/// Returns a path and those of the tables around it, the longest first.
fn prefixes(path: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(path), |path| Some(path.rsplit_once('.')?.0))
}
