//! The cheap reply to a right that begins at an amount: to keep every request within that amount.

use super::{MIN_SHIFT, Side, SideFigures, SideRole};
use folkmoot_base::rules::Stage;
use folkmoot_base::rules::route;
use folkmoot_base::units::{Money, StageId};
use folkmoot_engine::control::bands;
use folkmoot_engine::scenario::{Pays, Scenario, Source};
use folkmoot_runs::command_line::Edit;
use folkmoot_runs::plan::path_of;

/// Splitting adds requests to a stream only until it has so many in a run. Beyond that, the stream
/// asks for less money than before, which keeps the runs short.
const MAX_REQUESTS: f64 = 1_000.0;

impl Side {
    /// Returns whether a report has a figure for the side if the requests of a scenario are split.
    pub(crate) fn can_be_avoided(&self, scenario: &Scenario) -> bool {
        self.shows_splitting() && !splitting_edits(scenario, self).is_empty()
    }

    /// Returns whether a report says what the side can stop if requests are split. Those who decide
    /// from day to day have no such line: the requests are often their own.
    pub(crate) fn shows_splitting(&self) -> bool {
        self.shows_stopping
            && matches!(self.role, SideRole::Funders | SideRole::Objectors | SideRole::Groups)
    }
}

impl SideFigures {
    /// Returns what the side can stop if requests are split; `None` unless that is clearly less.
    pub(super) fn notable_share_if_split(&self) -> Option<f64> {
        let notable = self.stop_share? - MIN_SHIFT;
        self.stop_share_if_split.filter(|share| *share <= notable)
    }
}

/// Returns the edits after which the streams avoid a side's steps by smaller and more frequent
/// requests for the same money; none if no right of the side begins at an amount.
pub(super) fn splitting_edits(scenario: &Scenario, side: &Side) -> Vec<Edit> {
    let mut edits = Vec::new();
    for source in scenario.sources.iter().filter(|it| can_split(it)) {
        let Some(limit) = lowest_bound(scenario, side, source) else { continue };

        let (mean, _) = source.cost.moments();
        let usual = if mean.is_finite() { mean } else { source.cost.median() };
        if usual <= 0.0 {
            continue;
        }
        let size = usual.min(limit.major());
        let most = MAX_REQUESTS / scenario.clock.days(scenario.horizon);
        let per_day = (source.per_day * usual / size).min(most.max(source.per_day));

        edits.push((stream_path(scenario, source, "size"), format!("{size:.2}")));
        edits.push((stream_path(scenario, source, "arrivals"), format!("{per_day:.6}")));
    }
    edits
}

/// Returns whether a stream is of honest requests for work or purchases that follow no `months`.
fn can_split(source: &Source) -> bool {
    matches!(source.pays, Pays::AtOnce | Pays::Work(_))
        && source.per_day > 0.0
        && source.dates.months().is_none()
        && !source.is_attack()
}

/// Returns the lowest cost above which a stream's requests meet a further step in which the side
/// sits: a bound of a tier, or a body's limit on one request beyond which it refers.
fn lowest_bound(scenario: &Scenario, side: &Side, source: &Source) -> Option<Money> {
    let route = &scenario.kinds[source.kind.idx()].route;
    let body_of =
        |stage: &Stage| Some(&scenario.bodies[stage.decider.body(source.own_body)?.idx()]);
    let has_seat = |id: &StageId| {
        let mut groups = body_of(&route[id.idx()]).into_iter().flat_map(|body| &body.groups);
        groups.any(|group| side.groups.contains(&scenario.groups[group.idx()].name))
    };
    let own_steps = |cost: Money| {
        let mut steps = route::reachable(route, cost);
        steps.retain(|id| has_seat(id) && route::decides(route, *id, cost));
        steps
    };

    let mut bounds = Vec::new();
    for band in bands(route) {
        if let Some(bound) = band.above {
            let below = own_steps(bound);
            if own_steps(band.cost()).iter().any(|id| !below.contains(id)) {
                bounds.push(bound);
            }
        }
    }
    for stage in route.iter().filter(|stage| stage.beyond.as_ref().is_some_and(has_seat)) {
        bounds.extend(body_of(stage).and_then(|body| body.limit?.request));
    }
    bounds.into_iter().filter(|bound| *bound > Money(0)).min()
}

fn stream_path(scenario: &Scenario, source: &Source, key: &str) -> String {
    if scenario.cells.iter().any(|cell| cell.name == source.name) {
        path_of(&["cells", &source.name, "work", key])
    } else {
        path_of(&["proposals", &source.name, key])
    }
}
