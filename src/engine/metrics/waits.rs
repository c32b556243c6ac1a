//! A request's wait, which every metric, report and fit takes from here.
//!
//! ```text
//!   |-- preparation --|------------------ steps ------------------|
//!                 submitted       |-- put off --|             decided
//! ```
//!
//! A rejected request has no wait. A stricter rule makes a no come sooner, and would look faster.
//! A lapsed request has one, and so has an open one: without those, rules that never decide would
//! look fast.
//!
//! A quantile adds the preparation that each request drew. A mean adds the mean of its kind, which
//! those draws would only blur: their tail is long.

use super::{History, Recorder};
use crate::event::{Event, Outcome};
use crate::scenario::Scenario;
use folkmoot_base::units::{ProposalId, Tick, Ticks};

/// The parts of a request's wait, in days.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Wait {
    /// The days from submission until the decision, or until now.
    pub steps: f64,
    /// The preparation that the request drew.
    drawn_preparation: f64,
    mean_preparation: f64,
}

impl Wait {
    /// Returns the wait of a proposal that has been `in_steps` so long; `None` if it was rejected.
    pub(super) fn new(
        scenario: &Scenario,
        kind: usize,
        outcome: Option<Outcome>,
        in_steps: Ticks,
        drawn_preparation: f64,
    ) -> Option<Wait> {
        (!matches!(outcome, Some(Outcome::Rejected | Outcome::Withdrawn))).then(|| Wait {
            steps: scenario.clock.days(in_steps),
            drawn_preparation,
            mean_preparation: scenario.kinds[kind].mean_preparation(),
        })
    }

    /// Returns the days that a quantile counts.
    pub fn days(self) -> f64 {
        self.steps + self.drawn_preparation
    }

    /// Returns the days that a mean counts.
    pub fn expected_days(self) -> f64 {
        self.steps + self.mean_preparation
    }
}

/// The time for which a request has been put off: from the first meeting that could have taken it
/// up until one does or the step ends, and in the queue of a step.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct PutOffTime {
    ended: Ticks,
    since: Option<Tick>,
}

impl PutOffTime {
    /// Returns the proposal whose time an event may start or stop.
    #[inline]
    pub fn concerned_by(event: &Event) -> Option<ProposalId> {
        match *event {
            Event::PutOff(proposal, _)
            | Event::Tabled(_, proposal, _)
            | Event::StageOpened(proposal, _)
            | Event::StageEnded(proposal, ..)
            | Event::Restarted(proposal)
            | Event::Decided(proposal, _) => Some(proposal),
            _ => None,
        }
    }

    /// Takes in such an event.
    #[inline]
    pub fn take_in(&mut self, event: &Event, now: Tick) {
        self.ended = self.until(now);
        self.since = matches!(event, Event::PutOff(..)).then_some(now);
    }

    /// Returns the time so far.
    #[inline]
    pub fn until(self, now: Tick) -> Ticks {
        Ticks(self.ended.0 + self.since.map_or(0, |since| now.since(since).0))
    }
}

impl Recorder<'_> {
    /// Returns a request's wait; `None` if it was rejected, or a locked stage refused it.
    pub fn wait_of(&self, history: &History) -> Option<Wait> {
        let History { kind, outcome, submitted, decided, preparation, .. } = *history;
        let in_steps = decided.unwrap_or(self.now).since(submitted);
        let wait = Wait::new(self.scenario, kind.idx(), outcome, in_steps, preparation);
        wait.filter(|_| !history.is_locked_out())
    }

    /// Returns the days that a mean counts for a request that has a wait.
    pub(super) fn expected_wait_of(&self, history: &History) -> Option<f64> {
        self.wait_of(history).map(Wait::expected_days)
    }

    /// Returns the days that a quantile counts for a decided request that has a wait.
    pub(super) fn finished_wait_of(&self, history: &History) -> Option<f64> {
        history.decided.and(self.wait_of(history)).map(Wait::days)
    }

    /// Returns the days for which a request that has a wait was put off.
    pub fn days_put_off(&self, history: &History) -> Option<f64> {
        self.wait_of(history).map(|_| self.scenario.clock.days(history.put_off.until(self.now)))
    }
}
