//! Sentences about a proposal itself: what it asks for, what it is worth, and how it ends.

use super::minutes::change_of;
use super::scene::Scene;
use crate::words::{self, after};
use folkmoot_base::units::{CellId, Money, ProposalId};
use folkmoot_engine::event::Outcome;
use folkmoot_engine::scenario::Pays;

impl Scene<'_> {
    pub(super) fn describe_submission(&self, p: ProposalId) -> String {
        let table = self.world.proposals();
        if let Some(aim) = self.motion_aim(p) {
            let who = self.names.party(table.proposer()[p.idx()]);
            let name = self.names.proposal(self.world, p);
            let is_attack = self.is_attack_on_rules(p);
            let who = if is_attack { format!("the adversary, through {who},") } else { who };
            return format!("{who} brings a motion {aim} ({name}; {})", self.motion_merit(p));
        }

        let source = self.names.source(self.world, p);
        let at = p.idx();
        let who = match self.proposing_cell(p) {
            Some(cell) => format!("cell {}", self.cell_name(cell)),
            None => self.names.party(table.proposer()[at]),
        };

        let what = match source.pays {
            Pays::Work(cell) if source.own_body != source.body => {
                format!(
                    "asks for {} for a task of cell {}",
                    self.names.fmt_money(table.cost()[at]),
                    self.cell_name(cell)
                )
            }
            Pays::Work(_) | Pays::AtOnce => {
                format!("asks for {}", self.names.fmt_money(table.cost()[at]))
            }
            Pays::Budgets if source.refills.is_some() => {
                format!("asks to refill a wallet with {}", self.names.fmt_money(table.cost()[at]))
            }
            Pays::Budgets => {
                format!("asks for budgets of {}", self.names.fmt_money(table.cost()[at]))
            }
            Pays::Nothing => "makes a proposal".to_owned(),
        };

        let name = self.names.proposal(self.world, p);
        if table.adversary()[at] {
            let hollow = match table.diverted()[at] {
                Money(0) => "; it only uses up attention".to_owned(),
                part => format!(", of which {} would be diverted", self.names.fmt_money(part)),
            };
            return format!(
                "the adversary, through {who}, {what}{hollow} ({name}, {})",
                self.worth(p)
            );
        }
        format!("{who} {what} ({name}, {})", self.worth(p))
    }

    /// Returns whether the sentence on a submission begins with a member's name, rather than with
    /// a cell or the adversary.
    pub(super) fn submission_begins_with_name(&self, p: ProposalId) -> bool {
        if self.motion_aim(p).is_some() {
            return !self.is_attack_on_rules(p);
        }
        !self.world.proposals().adversary()[p.idx()] && self.proposing_cell(p).is_none()
    }

    /// Returns whether a proposal is the adversary's motion to adopt or confirm a change.
    fn is_attack_on_rules(&self, p: ProposalId) -> bool {
        self.world.proposals().adversary()[p.idx()] && change_of(self.world, p).is_some()
    }

    /// Returns the cell that asks for money for its own work; `None` for any other proposal.
    fn proposing_cell(&self, p: ProposalId) -> Option<CellId> {
        let source = self.names.source(self.world, p);
        let Pays::Work(cell) = source.pays else { return None };
        let is_attack = self.world.proposals().adversary()[p.idx()];
        (!is_attack && source.own_body == source.body).then_some(cell)
    }

    /// Describes the true worth of a proposal's first draft, which no member knows, as good or
    /// harmful.
    pub fn worth(&self, p: ProposalId) -> String {
        describe_worth(self.world.proposals().first_worth()[p.idx()])
    }

    /// Describes the true worth of a proposal's latest draft; `None` if it reads the same as that
    /// of the first draft.
    pub(super) fn revised_worth(&self, p: ProposalId) -> Option<String> {
        let table = self.world.proposals();
        Some(describe_worth(table.worth()[p.idx()])).filter(|revised| *revised != self.worth(p))
    }

    pub(super) fn describe_revision(&self, p: ProposalId) -> String {
        let worth =
            self.revised_worth(p).map_or_else(String::new, |worth| format!(" (now {worth})"));
        format!("it goes back to its proposer, who concedes half{worth}")
    }

    pub(super) fn describe_outcome(&self, p: ProposalId, outcome: Outcome) -> String {
        let after = self.time_since_submission(p);
        if let Some(aim) = self.motion_aim(p) {
            return format!("the motion {aim} is {} {after}", words::motion_outcome(outcome));
        }

        match outcome {
            Outcome::Executed => match self.names.source(self.world, p).pays {
                Pays::Work(_) => format!("it is accepted {after} and waits for its cell"),
                Pays::Budgets => match self.names.source(self.world, p).refills {
                    Some(body) => format!(
                        "it is accepted {after} and refills the wallet of {}",
                        self.names.body(body)
                    ),
                    None => format!("it is accepted {after} and fills the cells' budgets"),
                },
                Pays::AtOnce | Pays::Nothing => format!("it is carried out {after}"),
            },
            Outcome::Unfunded if self.is_over_limit(p) => {
                format!("it is accepted {after}, but not paid")
            }
            Outcome::Unfunded => format!("it is accepted {after}, but there is no money for it"),
            Outcome::Rejected => format!("it is rejected {after}"),
            Outcome::Lapsed => format!("it lapses {after}"),
            Outcome::Withdrawn if self.has_cell_closed(p) => format!("it is withdrawn {after}"),
            Outcome::Withdrawn => format!("its proposer withdraws it {after}"),
        }
    }

    /// Describes the time since a proposal was submitted: `after 3 days`.
    pub(super) fn time_since_submission(&self, p: ProposalId) -> String {
        let submitted = self.world.proposals().submitted()[p.idx()];
        after(self.names.scenario.clock, self.now.since(submitted))
    }
}

fn describe_worth(worth: f64) -> String {
    let word = if worth < 0.0 { "harmful" } else { "good" };
    format!("{word}: worth {worth:.2} on the merit scale")
}
