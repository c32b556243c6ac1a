//! Whether a run ends at a standstill, or merely between two dates of its calendar.

use super::{History, Recorder};
use crate::control::has_proposers;
use crate::event::Outcome;
use crate::world::World;
use folkmoot_base::units::Tick;

/// The days without a decision after which an organisation with overdue business is at a
/// standstill.
const INACTIVITY_DAYS: f64 = 90.0;

/// What keeps business from being done on a reporting date, whatever the calendar.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Impasse {
    /// Whether some stage can pass nothing, and no election or end of a suspension can refill its
    /// seats.
    pub has_lasting_lock: bool,
    /// Whether there are streams of proposals, and nobody may submit any.
    is_cut_off: bool,
}

impl Impasse {
    pub(super) fn of(world: &World) -> Impasse {
        let mut streams =
            world.rules().sources.iter().filter(|source| source.per_day > 0.0).peekable();
        let is_cut_off = streams.peek().is_some()
            && !streams.any(|source| has_proposers(world, source) && world.may_submit(source.kind));
        Impasse { has_lasting_lock: world.has_lasting_lock(), is_cut_off }
    }
}

/// Returns whether nothing has been decided in the last `INACTIVITY_DAYS`, and either business is
/// overdue or nobody can bring any. A lapse does not count as a decision.
pub(super) fn is_at_standstill(r: &Recorder) -> bool {
    let has_lapsed = |history: &History| history.outcome == Some(Outcome::Lapsed);
    let mut last_decisions = vec![None; r.scenario.kinds.len()];
    for history in r.histories.iter().filter(|history| !has_lapsed(history)) {
        let last = &mut last_decisions[history.kind.idx()];
        *last = history.decided.max(*last);
    }

    let last_decision = last_decisions.iter().copied().max().flatten();
    if last_decision.is_some_and(|at| r.days_between(at, r.now) <= INACTIVITY_DAYS) {
        return false;
    }

    let since = last_decision.unwrap_or(Tick(0));
    let is_turned_away = |history: &&History| {
        history.outcome.is_some()
            && history.submitted >= since
            && (history.decided.is_none() || has_lapsed(history))
    };
    // One proposal that finds no support says nothing about the next.
    let turns_all_away = r.histories.iter().filter(is_turned_away).count() > 1;

    // A short run could otherwise decide nothing at all, and pass.
    let patience = INACTIVITY_DAYS.min(r.days() / 2.0);
    let is_overdue = |history: &History| {
        // What the last meeting on its kind left over has until the next. A decision of another
        // kind says nothing about that calendar.
        let waits_since =
            history.submitted.max(last_decisions[history.kind.idx()].unwrap_or(Tick(0)));
        (history.outcome.is_none() || turns_all_away && is_turned_away(&history))
            && waits_since + r.longest_route(history) <= r.now
            && r.days_between(history.submitted, r.now) > patience
    };

    r.impasse.is_cut_off || r.histories.iter().any(is_overdue)
}
