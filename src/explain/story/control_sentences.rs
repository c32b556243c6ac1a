//! Sentences on motions, cases, void proposals and spending limits.

use super::case_log::accused;
use super::event_grouping::Moment;
use super::scene::Scene;
use crate::words;
use folkmoot_base::format::distinct;
use folkmoot_base::units::{Money, ProposalId};
use folkmoot_engine::event::{Cause, Event, Reason};
use folkmoot_engine::scenario::SpendingControl;
use folkmoot_engine::world::Subject;

impl Scene<'_> {
    /// Returns what a motion seeks, such as `to dismiss staff 3`; `None` for a proposal that is no
    /// motion.
    pub(super) fn motion_aim(&self, p: ProposalId) -> Option<String> {
        self.world.proposals().subject()[p.idx()].map(|subject| match subject {
            Subject::Dismissal(party) => format!("to dismiss {}", self.names.party(party)),
            Subject::Suspension(party) => format!("to suspend {}", self.names.party(party)),
            Subject::Reinstatement(party) => format!("to reinstate {}", self.names.party(party)),
            Subject::Removal(party, body) => {
                format!("to remove {} from {}", self.names.party(party), self.names.body(body))
            }
            Subject::Appointment(party, body) => {
                format!("to confirm {} for {}", self.names.party(party), self.names.body(body))
            }
            Subject::Change(change) if self.names.scenario.changes[change.idx()].is_attack => {
                "to amend the rules".to_owned()
            }
            Subject::Change(change) => {
                format!("to adopt {}", self.names.scenario.changes[change.idx()].name)
            }
            Subject::Confirmation(change) => {
                format!("to confirm {}", self.names.scenario.changes[change.idx()].name)
            }
        })
    }

    /// States the truth about a motion, which no member knows for certain: whether the accused is
    /// guilty, or what merit a fully informed member sees in a change.
    pub(super) fn motion_merit(&self, motion: ProposalId) -> String {
        match (accused(self.world, motion), self.world.proposals().merit()[motion.idx()]) {
            (None, merit) => format!(
                "an informed member sees a merit of {}",
                folkmoot_base::format::fixed(merit, 2)
            ),
            (Some(_), merit) => {
                let is_appeal = matches!(
                    self.world.proposals().subject()[motion.idx()],
                    Some(Subject::Reinstatement(_))
                );
                format!(
                    "the accused is {}",
                    if (merit > 0.0) == is_appeal { "innocent" } else { "guilty" }
                )
            }
        }
    }

    /// Explains why a proposal became void in this tick.
    pub(super) fn void_reason(&self, p: ProposalId) -> String {
        if let Some(party) =
            accused(self.world, p).filter(|party| !self.world.parties().active()[party.idx()])
        {
            return format!("{} is no longer a member", self.names.party(party));
        }

        let is_over = |party| {
            [Event::Cleared(party), Event::Reinstated(party)]
                .iter()
                .any(|end| self.world.events().contains(end))
        };
        match self.world.proposals().subject()[p.idx()] {
            Some(Subject::Appointment(..)) => {
                return "the candidate can no longer take the seat".to_owned();
            }
            Some(Subject::Suspension(party)) if is_over(party) => {
                return "the case is closed".to_owned();
            }
            Some(Subject::Reinstatement(party)) if is_over(party) => {
                return "the suspension has ended".to_owned();
            }
            _ => {}
        }

        if self.has_cell_closed(p) {
            return "its cell has closed".to_owned();
        }

        let is_motion = self.world.proposals().subject()[p.idx()].is_some();
        let rule = &self.world.rules().kinds[self.world.kind_of(p).idx()].admission;
        match (rule.bars_thieves && !is_motion, rule.holding) {
            _ if !is_motion && self.is_proposer_dismissed(p) => "its proposer has been dismissed",
            (true, None) => "its proposer was caught stealing and may no longer propose",
            (false, Some(_)) => "too few tokens are left behind it",
            _ => "its proposer has lost the right to propose",
        }
        .to_owned()
    }

    /// Returns `: REASON` if all members of the moment have the same main grievance, and otherwise
    /// an empty string.
    pub(super) fn shared_grievance(&self, moment: &Moment) -> String {
        let reasons = moment.parties.iter().map(|party| self.world.main_grievance(*party));
        match distinct(reasons)[..] {
            [reason] => format!(": {}", words::reason(reason)),
            _ => String::new(),
        }
    }

    /// Describes the cancellation of a proposal's instalments and the money that it frees. The
    /// cause is left out if it is a discovered theft, which has its own sentence.
    pub(super) fn describe_cancellation(&self, p: ProposalId) -> String {
        // A closure cancels the instalments and the work, in two events.
        let freed = self.world.events().iter().filter_map(|event| match *event {
            Event::Cancelled(proposal, freed) if proposal == p => Some(freed),
            _ => None,
        });
        let freed = self.names.fmt_money(freed.sum::<Money>());
        if self.has_cell_closed(p) {
            return format!(
                "with its cell closed, the rest of its work is cancelled, which frees {freed}"
            );
        }
        let is_discovered = self.world.events().contains(&Event::Discovered(p));
        let cause = if !is_discovered && self.is_proposer_dismissed(p) {
            "with its proposer dismissed, "
        } else {
            ""
        };
        format!("{cause}its remaining instalments are cancelled, which frees {freed}")
    }

    /// Returns whether the cell that would do a proposal's work has closed in this tick.
    pub(super) fn has_cell_closed(&self, p: ProposalId) -> bool {
        self.names
            .source(self.world, p)
            .cell()
            .is_some_and(|cell| self.world.events().contains(&Event::CellClosed(cell)))
    }

    /// Returns whether the proposer has been dismissed in this tick.
    fn is_proposer_dismissed(&self, p: ProposalId) -> bool {
        let proposer = self.world.proposals().proposer()[p.idx()];
        self.world.events().iter().any(
            |event| matches!(event, Event::Left(party, Reason::Dismissed, _) if *party == proposer),
        )
    }

    /// Says which spending control keeps a proposal from being paid, and by which of its limits.
    pub(super) fn describe_excess(&self, p: ProposalId, control: SpendingControl) -> String {
        let scenario = self.world.rules();
        let name = self.names.spending_control(control);
        let limit = match control {
            SpendingControl::Reserve => return "it would break into the reserve".to_owned(),
            SpendingControl::Wallet(_) => return format!("{name} does not cover it"),
            SpendingControl::Kind(_) | SpendingControl::Cell(_) | SpendingControl::Body(_) => {
                scenario.limit_of(control)
            }
        };

        let whose = if limit.is_some_and(|limit| limit.per_member.is_some()) {
            " for its proposer"
        } else {
            ""
        };
        let when = limit
            .and_then(|limit| limit.within)
            .map_or("in this period".to_owned(), |time| format!("after the last {}", time.length));

        match limit
            .and_then(|limit| limit.request)
            .filter(|largest| self.world.proposals().cost()[p.idx()] > *largest)
        {
            Some(largest) => {
                format!("it exceeds {name}, {} a proposal", self.names.fmt_money(largest))
            }
            None => format!("it exceeds what is left{whose} {when} under {name}"),
        }
    }

    /// Returns whether a control has kept a proposal from being paid in this tick.
    pub(super) fn is_over_limit(&self, p: ProposalId) -> bool {
        self.world
            .events()
            .iter()
            .any(|event| matches!(event, Event::OverLimit(proposal, _) if *proposal == p))
    }
}

/// Says why a case is opened against the members named in `who`.
pub(super) fn describe_charge(who: &str, cause: Cause) -> String {
    match cause {
        Cause::Discovery => format!("a case is opened against {who}, who proposed it"),
        Cause::Inquiry => format!("the inquiry charges {who} with supporting the theft"),
        Cause::Accusation => format!(
            "a case is opened against {who}, who proposed it and is accused of self-dealing"
        ),
    }
}
