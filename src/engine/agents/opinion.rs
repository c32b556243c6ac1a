//! A member's opinion of a proposal that it has read, by component.
//!
#![doc = include_str!("../description/judgement.md")]

use crate::world::{BlocStand, GroupView, Perception};
use folkmoot_base::rules::optimistic::Ground;

/// The apparent loss, negative and in units of merit, below which a proposal looks like
/// self-dealing. A milder loss looks like a budget that is too large.
const SELF_DEALING_THRESHOLD: f64 = -1.0;

/// Returns whether a proposal's apparent loss is so large that it looks like self-dealing.
///
/// * `loss`: the loss as the reader perceives it, negative, in units of merit.
pub(crate) fn is_blatant(loss: f64) -> bool {
    loss < SELF_DEALING_THRESHOLD
}

/// A member's judgement of a proposal, in units of merit. Its six parts add up to `m` under
/// "Judgement" in the manual.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Opinion {
    /// The member's gain from the proposal's move of the organisation's position.
    pub course: f64,
    /// The cost of the proposal's risk to the member.
    pub risk: f64,
    /// The member's private benefit from the proposal, including any gain in voting power.
    pub own: f64,
    /// The merit that the proposal appears to have.
    pub merit: f64,
    /// The apparent loss from diverted money; negative if money seems to go astray.
    pub loss: f64,
    /// The penalty, as a negative number, for leaving the organisation little money for other work.
    pub strain: f64,
}

impl Opinion {
    /// Forms the opinion of a member of the group `crowd` who perceives a proposal as `sight`.
    #[inline]
    pub fn of(crowd: &GroupView, sight: &Perception) -> Opinion {
        let evidence = &sight.evidence;
        Opinion {
            course: crowd.stake * sight.course_gain,
            risk: -crowd.rho * sight.risk,
            own: crowd.own_benefit + sight.say_gain,
            merit: evidence.merit + (1.0 - evidence.grasp) * sight.trust - evidence.unease,
            loss: evidence.loss,
            strain: -sight.strain,
        }
    }

    /// Returns the sum of the six parts.
    #[inline]
    pub fn total(&self) -> f64 {
        self.course + self.risk + self.own + self.merit + self.loss + self.strain
    }

    /// Returns the score that a member acts on. If the member's bloc has common stakes in the
    /// proposal, they replace the parts `course`, `risk` and `own`; otherwise the score is the
    /// total.
    #[inline]
    pub(crate) fn line(&self, stand: Option<BlocStand>) -> f64 {
        match stand.and_then(|stand| stand.common_stakes) {
            Some(stakes) => self.merit + self.loss + self.strain + stakes,
            None => self.total(),
        }
    }

    /// Returns the ground of objection that matches the lowest part of the opinion, where `loss`
    /// and `strain` count as one part. Ties go to the first in the order of [`Ground`].
    #[inline]
    pub fn worst_ground(&self) -> Ground {
        let of_money = if is_blatant(self.loss) { Ground::SelfDealing } else { Ground::OverBudget };
        let others = [
            (self.loss + self.strain, of_money),
            (self.risk, Ground::TooRisky),
            (self.merit, Ground::LowValue),
            (self.own, Ground::PrivateInterest),
        ];
        // Which part is worst cannot be foreseen, so a branch would often be mispredicted.
        let worse = |worst: (f64, Ground), next: (f64, Ground)| {
            (
                if next.0 < worst.0 { next.0 } else { worst.0 },
                std::hint::select_unpredictable(next.0 < worst.0, next.1, worst.1),
            )
        };
        others.into_iter().fold((self.course, Ground::OffPurpose), worse).1
    }

    /// Returns the part of the opinion to which a ground of objection refers.
    pub fn on(&self, ground: Ground) -> f64 {
        match ground {
            Ground::OffPurpose => self.course,
            Ground::OverBudget => self.loss + self.strain,
            Ground::SelfDealing => self.loss,
            Ground::TooRisky => self.risk,
            Ground::LowValue => self.merit,
            Ground::PrivateInterest => self.own,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::world::Evidence;

    fn opinion(evidence: Evidence) -> Opinion {
        let crowd = GroupView {
            tolerance: 0.0,
            stake: 1.0,
            rho: 0.5,
            own_benefit: 0.25,
            leads: false,
            trust: 0.8,
        };
        Opinion::of(
            &crowd,
            &Perception {
                course_gain: -0.1,
                risk: 0.4,
                trust: 0.8,
                evidence,
                strain: 0.0,
                say_gain: 0.0,
            },
        )
    }

    #[test]
    fn without_context_only_trust_and_unease_speak() {
        let blind = opinion(Evidence { grasp: 0.0, merit: 0.0, loss: 0.0, unease: 0.15 });
        assert!((blind.total() - (-0.1 - 0.2 + 0.25 + 0.8 - 0.15)).abs() < 1e-12);
    }

    #[test]
    fn the_worst_part_gives_the_ground() {
        let bare =
            Opinion { course: -0.1, risk: -0.2, own: 0.0, merit: -0.3, loss: -0.4, strain: 0.0 };
        for (opinion, ground) in [
            (bare, Ground::OverBudget),
            (Opinion { loss: -1.2, ..bare }, Ground::SelfDealing),
            (Opinion { strain: -1.2, merit: -0.9, ..bare }, Ground::OverBudget),
            (Opinion { merit: -0.9, ..bare }, Ground::LowValue),
            (Opinion { risk: -0.9, ..bare }, Ground::TooRisky),
            (Opinion { course: -0.9, ..bare }, Ground::OffPurpose),
            (Opinion { own: -0.9, ..bare }, Ground::PrivateInterest),
        ] {
            assert_eq!(opinion.worst_ground(), ground);
            assert!(opinion.on(ground) <= -0.4);
        }
    }
}
