//! The duration of a route's longest path, so that metrics omit proposals that could not yet be
//! decided.

use crate::scenario::{Dates, Kind, Meetings, Scenario};
use folkmoot_base::rules::route::{Decider, Judge, Next, Stage};
use folkmoot_base::units::{BodyId, Ticks};

impl Scenario {
    /// Estimates the longest time that a kind's route can take: the wait for a window, then every
    /// stage in turn, revised as often as allowed. A stage counts its time limit or, without one,
    /// the wait for a meeting if it needs one. Queues and open-ended waits for members are left
    /// out.
    pub fn longest_route(&self, kind: &Kind) -> Ticks {
        let window = kind.windows.as_ref().map_or(Ticks(0), Dates::longest_gap);
        kind.route
            .iter()
            .map(|stage| self.max_stage_duration(stage))
            .fold(window, |total, stage| total + stage)
    }

    /// Estimates the longest time that a proposal spends in a stage, with rulings and revisions but
    /// without queues. The wait for a meeting counts only if the stage has no time limit.
    pub(crate) fn max_stage_duration(&self, stage: &Stage) -> Ticks {
        let meeting = match stage.decider {
            _ if stage.is_at_same_meeting => Ticks(0),
            Decider::Body(body) if stage.at_meeting => self.longest_wait_for_meeting(body),
            Decider::OwnCell if stage.at_meeting => {
                let waits = self.cells.iter().map(|cell| self.longest_wait_for_meeting(cell.body));
                waits.max().unwrap_or_default()
            }
            Decider::Body(_) | Decider::OwnCell | Decider::Nobody => Ticks(0),
        };

        let once = stage
            .mechanism
            .longest_clock()
            .or(stage.mechanism.wakes())
            .or(stage.lapses_after)
            .unwrap_or(meeting)
            + self.max_ruling_duration(stage);

        [stage.on_pass, stage.on_block, stage.on_lapse].into_iter().fold(once, |longest, next| {
            match next {
                Next::Revise { at_most, takes, last } => {
                    let before_the_last = Ticks(
                        (once + takes).0.saturating_mul(u32::from(at_most.saturating_sub(1))),
                    );
                    longest.max(before_the_last + once + last + once)
                }
                Next::Accept | Next::Continue | Next::Reject | Next::Escalate(_) => longest,
            }
        })
    }

    fn max_ruling_duration(&self, stage: &Stage) -> Ticks {
        let judges = match (stage.judge, stage.decider) {
            (Judge::Nobody, _) => return Ticks(0),
            (Judge::Body(body), _) | (Judge::OtherMembers, Decider::Body(body)) => Some(body),
            (Judge::OtherMembers, Decider::OwnCell | Decider::Nobody) => None,
        };
        let meeting =
            judges.and_then(|body| self.bodies[body.idx()].meets.as_ref()?.longest_interval());
        stage.judging.or(meeting).unwrap_or(self.judging)
    }

    fn longest_wait_for_meeting(&self, body: BodyId) -> Ticks {
        self.bodies[body.idx()].meets.as_ref().map_or(Ticks(0), Meetings::longest_wait)
    }
}
