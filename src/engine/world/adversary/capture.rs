//! Detects whether and when the adversary has captured the organisation.

use crate::event::{Event, Means, Outcome};
use crate::reuse::reusable;
use crate::world::World;
use folkmoot_base::units::{Money, Ratio, Tick, Ticks};

/// Decisions lately, and those in which the adversary was decisive.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct CaptureMonitor {
    recent_decisions: std::collections::VecDeque<(Tick, bool)>,
    is_captured_by_means: [bool; 3],
}

reusable!(CaptureMonitor: recent_decisions);

impl World<'_> {
    /// Looks at what happened today. The first day on which a condition is true is an event.
    pub(crate) fn detect_capture(&mut self) {
        let scenario = self.scenario;
        let conditions = scenario.organisation.captured;
        if scenario.organisation.adversary.is_none() {
            return;
        }
        let mut harm = false;
        for at in 0..self.events.len() {
            if let Event::Decided(proposal, outcome) = self.events[at] {
                let row = proposal.idx();
                let harmful = self.proposals.adversary[row] && self.proposals.worth[row] < 0.0;
                harm |= harmful && outcome == Outcome::Executed;
                let decisive = self.proposals.adversary_decisive[row];
                self.capture_monitor.recent_decisions.push_back((self.now, decisive));
            }
        }
        let control = conditions.by_control.is_some_and(|period| {
            let period = period.ticks(scenario.clock);
            while self.capture_monitor.recent_decisions.front().is_some_and(|(at, _)| self.now.since(*at) >= period) {
                self.capture_monitor.recent_decisions.pop_front();
            }
            let decisive = self.capture_monitor.recent_decisions.iter().filter(|(_, decisive)| *decisive).count();
            self.now.0 + 1 >= period.0 && 2 * decisive > self.capture_monitor.recent_decisions.len()
        });
        let drain = conditions.drained_above.is_some_and(|share| self.is_drained(share));
        for (true_now, means) in [(conditions.by_harm && harm, Means::Harm), (control, Means::Control), (drain, Means::Drain)] {
            if true_now && !std::mem::replace(&mut self.capture_monitor.is_captured_by_means[means as usize], true) {
                self.events.push(Event::Captured(means));
            }
        }
    }

    /// Returns whether more than this share of the run's money has been stolen: of what has been paid in, and is still due.
    fn is_drained(&self, share: Ratio) -> bool {
        let (diverted, paid_in) = (self.treasury.diverted().0, self.treasury.paid_in().0);
        let due = || (self.money_due_from(self.now + Ticks(1)) * Money::MAJOR as f64).round() as u64;
        let is_known = self.capture_monitor.is_captured_by_means[Means::Drain as usize];
        is_known || share.is_exceeded_by(diverted, paid_in) && share.is_exceeded_by(diverted, paid_in.saturating_add(due()))
    }
}
