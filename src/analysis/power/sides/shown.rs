//! Which of the sides a report shows.

use super::seats::{do_teams_decide, may_anybody_object, spends};
use super::side::{Side, SideRole};
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::rules::route::{self, Ending, Route, Step};
use folkmoot_base::rules::{self, Asks, Facts, Stage, Verdict};
use folkmoot_base::units::{Money, Ticks, Weight};
use folkmoot_engine::control::bands;
use folkmoot_engine::scenario::Scenario;

/// Marks what a report on these rule sets shows of each side.
pub(super) fn mark(sides: &mut [Side], sets: &[&Scenario]) {
    let is_first = |at: usize| sides[..at].iter().all(|it| !it.has_same_people(&sides[at]));
    let counts: Vec<bool> =
        (0..sides.len()).map(|at| is_first(at) && sides[at].has_any_right(sets)).collect();

    let n_sides = counts.iter().filter(|it| **it).count()
        + usize::from(sets.iter().any(|set| do_teams_decide(set)));
    let has_dispute = n_sides > 1
        || sets.iter().any(|set| may_anybody_object(set))
        || sides.iter().any(|side| side.has_changed_right);

    let has_refund = sets.iter().any(|set| set.organisation.exit.takes != Takes::Nothing);
    for (side, counts) in sides.iter_mut().zip(counts) {
        let is_settled = sets.len() > 1 && is_stop_share_settled(side, sets);
        side.shows_stopping = has_dispute && counts && !is_settled && !side.is_replaced();
        side.shows_leaving |= side.role == SideRole::Funders && has_refund;
    }
}

/// Returns whether what a side can stop is the same under all rule sets, whatever the runs show: it
/// has no deciding seat under any, or under each it has all of them and must approve every row.
pub(crate) fn is_stop_share_settled(side: &Side, sets: &[&Scenario]) -> bool {
    sets.iter().all(|set| !side.has_deciding_seat(set, &[]))
        || sets.iter().all(|set| must_approve_everything(side, set))
}

/// Returns whether a side has all deciding seats, and no request for money passes while it stays
/// away, under any version of the rules. It then stops everything, whatever the runs show.
pub(crate) fn must_approve_everything(side: &Side, scenario: &Scenario) -> bool {
    if !side.has_all_seats(scenario) {
        return false;
    }

    for (.., rules) in scenario.all_versions() {
        for source in scenario.sources.iter().filter(|it| spends(it)) {
            let route = &rules.kinds[source.kind.idx()].route;
            let mut costs = bands(route).into_iter().map(|band| band.cost());
            if costs.any(|cost| can_pass_in_silence(route, cost)) {
                return false;
            }
        }
    }
    true
}

/// Returns whether a request of this cost can pass although no member responds to it.
fn can_pass_in_silence(route: &Route, cost: Money) -> bool {
    let mut seen = Vec::new();
    let mut open = vec![route::begin(route, cost)];
    while let Some(step) = open.pop() {
        if step == Step::Passed {
            return true;
        }
        let Some(id) = step.stage().filter(|_| !seen.contains(&step)) else { continue };
        seen.push(step);

        let stage = &route[id.idx()];
        open.extend(route::bypass(route, step, cost));
        open.extend(stage.beyond.map(Step::Escalate));

        // Advice is given by members of other sides too.
        let can_pass = passes_unanswered(stage) || !route::decides(route, id, cost);
        for ending in [Ending::Pass, Ending::Block, Ending::Lapse] {
            if can_pass || ending != Ending::Pass && stage.can_end(ending) {
                open.push(route::advance(route, id, ending, cost, u8::MAX));
            }
        }
    }
    false
}

/// Returns whether a stage passes a request once its time is up, if nobody has responded.
fn passes_unanswered(stage: &Stage) -> bool {
    let one_seat = rules::Side { seats: 1, weight: Weight::ONE };
    let facts = Facts { elapsed: Ticks(u32::MAX), ..Facts::all_spoken(one_seat) };
    matches!(stage.mechanism.asks(), Asks::Nothing | Asks::Objection)
        || stage.mechanism.verdict(&facts) == Verdict::Pass
}
