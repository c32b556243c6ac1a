//! Whether a run ends at a standstill, or merely between two dates of its calendar.

use super::{History, Recorder};
use crate::world::World;
use folkmoot_base::units::Tick;

/// Days within which an organisation that has business decides something, if its calendar allows.
const INACTIVITY_DAYS: f64 = 90.0;

/// What keeps business from being done on a reporting date, whatever the calendar.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Impasse {
    /// Whether a stage is locked that nobody can refill.
    pub has_lasting_lock: bool,
    /// Whether there are streams of proposals, and nobody may submit any.
    is_cut_off: bool,
}

impl Impasse {
    pub(super) fn of(world: &World) -> Impasse {
        let mut streams =
            world.rules().sources.iter().filter(|source| source.per_day > 0.0).peekable();
        let is_cut_off = streams.peek().is_some()
            && !streams.any(|source| world.has_proposers(source) && world.may_submit(source.kind));
        Impasse { has_lasting_lock: world.has_lasting_lock(), is_cut_off }
    }
}

/// Returns whether nothing has been decided lately, although business is overdue or nobody can
/// bring any.
pub(super) fn is_at_standstill(r: &Recorder) -> bool {
    if r.decided_lately(INACTIVITY_DAYS).next().is_some() {
        return false;
    }
    let last_decision = r.histories.iter().filter_map(|history| history.decided).max();
    // A short run could otherwise decide nothing at all, and pass.
    let patience = INACTIVITY_DAYS.min(r.days() / 2.0);
    let is_overdue = |history: &History| {
        let is_open = history.outcome.is_none();
        let is_turned_away =
            history.decided.is_none() && history.submitted >= last_decision.unwrap_or(Tick(0));
        (is_open || is_turned_away)
            && r.is_past_route(history)
            && r.days_between(history.submitted, r.now) > patience
    };
    r.impasse.is_cut_off || r.histories.iter().any(is_overdue)
}
