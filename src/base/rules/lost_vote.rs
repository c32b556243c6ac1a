//! Tells a vote that was lost from one that lapsed for want of ballots.
//!
//! Five for and seven against miss a quorum of seven votes in favour, but an easier quorum would
//! change nothing. So the ballots are scaled up to the whole electorate, and judged by the stage's
//! own rule. What would then pass has lapsed, and so has what nobody voted on.

use super::{Asks, Count, Facts, GroupFacts, Memory, Side, Stage, Verdict};
use crate::units::{Ratio, Ticks, Weight};

impl Stage {
    /// Returns whether a stage that lapsed on these facts would also have failed if everybody had
    /// answered as those did who took part. `buffer` is overwritten.
    pub fn would_fail_with_everybody(&self, facts: &Facts, buffer: &mut Vec<GroupFacts>) -> bool {
        let cast = match self.mechanism.asks() {
            Asks::Ballot if !self.mechanism.is_joint() => facts.count.cast(),
            Asks::Consent => facts.count.cast() + facts.objections,
            Asks::Ballot | Asks::Choice(_) | Asks::Objection | Asks::Nothing => return false,
        };

        // A claim without its bond lapses whatever the ballots say.
        if cast.seats == 0 || cast.weight == Weight(0) || facts.setting.claim.is_missing {
            return false;
        }

        buffer.clear();
        buffer.extend(facts.groups.iter().map(scaled_group));

        let scale = Scale { cast, whole: facts.electorate };
        let count = scale.count(facts.count);
        let objections = scale.side(facts.objections);
        let gathered = scale.weight(Weight(facts.memory.gathered)).0;
        let everybody = Facts {
            count,
            objections,
            own_ballots: facts.own_ballots.map(|_| (count, objections)),
            pending: Side::default(),
            groups: buffer,
            tabled: true,
            elapsed: Ticks(u32::MAX),
            memory: Memory { gathered, ..facts.memory },
            ..*facts
        };
        self.mechanism.verdict(&everybody) != Verdict::Pass
    }
}

/// The factor from the ballots that were cast to a whole electorate. It rounds down.
#[derive(Clone, Copy)]
struct Scale {
    cast: Side,
    whole: Side,
}

impl Scale {
    fn weight(self, part: Weight) -> Weight {
        let factor = Ratio { num: self.whole.weight.0, den: self.cast.weight.0.max(1) };
        Weight(factor.floor_of(part.0))
    }

    fn side(self, part: Side) -> Side {
        let factor = Ratio { num: self.whole.seats.into(), den: self.cast.seats.max(1).into() };
        Side { seats: factor.floor_of(part.seats.into()) as u32, weight: self.weight(part.weight) }
    }

    /// Scales the ballots for and against. All others abstain, so that everybody has taken part.
    fn count(self, count: Count) -> Count {
        let yes = self.side(count.yes);
        let no = self.side(count.no);
        Count { yes, no, abstain: self.whole - yes - no }
    }
}

/// Scales the ballots of one group up to that group. A group that cast none refused nothing.
fn scaled_group(group: &GroupFacts) -> GroupFacts {
    let cast = group.approvals + group.refusals;
    if cast.seats == 0 {
        return GroupFacts { approvals: group.electorate, ..*group };
    }

    let approvals = Scale { cast, whole: group.electorate }.side(group.approvals);
    GroupFacts { approvals, refusals: group.electorate - approvals, ..*group }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::fixture::{ballots, quiet, ratio, seats, stage};
    use crate::rules::{Guard, Mechanism, Next, Vote, majority::Majority, quorum::Quorum};

    #[test]
    fn a_vote_without_its_quorum_is_lost_only_if_its_ballots_say_so() {
        let always = Guard { cost_above: None, cost_at_most: None, only_escalated: false };
        let vote = Vote::plain(Some(Ticks(5)), Quorum::Participation(ratio(3, 5)), Majority::Half);
        let mechanism = Mechanism::Vote(vote);
        let stage = Stage { mechanism, ..stage("vote", always, [Next::Reject; 3]) };

        for (yes, no, abstain, is_lost) in [
            (0, 0, 0, false),
            (1, 0, 0, false),
            (2, 1, 0, false),
            (1, 0, 4, false),
            (1, 1, 0, true),
            (1, 2, 0, true),
            (0, 0, 1, true),
        ] {
            let facts = Facts { count: ballots(yes, no, abstain), ..quiet(seats(11)) };
            let found = stage.would_fail_with_everybody(&facts, &mut Vec::new());
            assert_eq!(found, is_lost, "{yes} for, {no} against, {abstain} abstain");
        }
    }
}
