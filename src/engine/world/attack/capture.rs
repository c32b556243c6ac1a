//! Detects whether and when the adversary has captured the organisation.

use crate::event::{Event, Means, Outcome};
use crate::reuse::reusable;
use crate::world::{Attack, Decisions, Finance, Members, Run};
use folkmoot_base::units::{Money, Ratio, Tick, Ticks};

/// The state from which capture is detected: the tick of each recent decision with whether the
/// adversary was decisive in it, and the conditions of capture that have been met.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct CaptureMonitor {
    recent_decisions: std::collections::VecDeque<(Tick, bool)>,
    is_captured_by_means: [bool; 3],
}

reusable!(CaptureMonitor: recent_decisions);

impl Attack {
    /// Tests the conditions of capture after today's events, and emits an event when one first
    /// holds.
    pub(crate) fn detect_capture(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        members: &Members,
        decisions: &Decisions,
        finance: &Finance,
    ) {
        let scenario = run.in_force;
        let conditions = scenario.organisation.captured;
        if scenario.organisation.adversary.is_none() {
            return;
        }

        let mut harm = false;
        for event in events.iter() {
            if let Event::Decided(proposal, outcome) = *event {
                let row = proposal.idx();
                let harmful =
                    decisions.proposals.adversary()[row] && decisions.proposals.worth()[row] < 0.0;
                harm |= harmful && outcome == Outcome::Executed;
                let decisive = decisions.proposals.adversary_decisive()[row];
                self.capture_monitor.recent_decisions.push_back((run.now, decisive));
            }
        }

        let control = conditions.by_control.is_some_and(|period| {
            let period = period.ticks(scenario.clock);
            while self
                .capture_monitor
                .recent_decisions
                .front()
                .is_some_and(|(at, _)| run.now.since(*at) >= period)
            {
                self.capture_monitor.recent_decisions.pop_front();
            }
            let decisive = self
                .capture_monitor
                .recent_decisions
                .iter()
                .filter(|(_, decisive)| *decisive)
                .count();
            run.now.0 + 1 >= period.0 && 2 * decisive > self.capture_monitor.recent_decisions.len()
        });

        let drain = conditions
            .drained_above
            .is_some_and(|share| self.is_drained(run, members, finance, share));

        for (true_now, means) in [
            (conditions.by_harm && harm, Means::Harm),
            (control, Means::Control),
            (drain, Means::Drain),
        ] {
            if true_now
                && !std::mem::replace(
                    &mut self.capture_monitor.is_captured_by_means[means as usize],
                    true,
                )
            {
                events.push(Event::Captured(means));
            }
        }
    }

    /// Returns whether thefts exceed `share` of the money paid in plus the money still due. Stays
    /// `true` once a capture by draining has been recorded.
    fn is_drained(&self, run: &Run, members: &Members, finance: &Finance, share: Ratio) -> bool {
        let diverted = finance.treasury.diverted().0;
        let paid_in = finance.treasury.paid_in().0;
        let due = || {
            (finance.money_due_from(run, members, run.now + Ticks(1)) * Money::MAJOR as f64).round()
                as u64
        };
        let is_known = self.capture_monitor.is_captured_by_means[Means::Drain as usize];
        is_known
            || share.is_exceeded_by(diverted, paid_in)
                && share.is_exceeded_by(diverted, paid_in.saturating_add(due()))
    }
}
