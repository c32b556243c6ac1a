//! Checks the reviews before later instalments.

use super::books::Books;
use super::report::{Promise, Report};
use folkmoot_base::units::{BodyId, ProposalId};
use folkmoot_engine::event::{Event, Outcome};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub struct Reviews {
    /// The reviewers under the rules by which each proposal was funded.
    reviewers: BTreeMap<ProposalId, BodyId>,
    /// Proposals whose next instalment has passed its review.
    approved: BTreeSet<ProposalId>,
}

impl Reviews {
    /// * `later`: the events that follow on the same day.
    pub fn check(&mut self, books: &Books, event: &Event, later: &[Event], report: &mut Report) {
        match *event {
            // The first instalment has been released by now.
            Event::Decided(proposal, Outcome::Executed) => {
                let terms = books.rules.kinds[books.source_of(proposal).kind.idx()].instalments;
                self.reviewers.extend(terms.and_then(|terms| Some((proposal, terms.reviewed_by?))));
            }
            Event::Reviewed(proposal, body, n_opposed, n_reviewers) => {
                let proposer = books.proposals[&proposal].proposer;
                let sitting = books.sitting(body);
                let entitled = sitting.iter().filter(|it| **it != proposer);
                let n_entitled = entitled.clone().count();

                let rules = books.rules;
                let is_elected = rules.bodies[body.idx()].elected.is_some();
                let n_certain = entitled
                    .filter(|it| is_elected || rules.groups[rules.group_of(**it)].turnout.is_none())
                    .count();

                let is_stopped =
                    matches!(later.first(), Some(Event::Cancelled(it, _)) if *it == proposal);
                let is_kept = self.reviewers.get(&proposal) == Some(&body)
                    && (n_certain..=n_entitled).contains(&(n_reviewers as usize))
                    && is_stopped == (2 * n_opposed > n_reviewers);
                report.check(Promise::Review, is_kept, || {
                    format!("{event:?} of {n_entitled} entitled")
                });
                self.approved.extend((!is_stopped).then_some(proposal));
            }
            Event::Released(proposal, _) if self.reviewers.contains_key(&proposal) => {
                let was_approved = self.approved.remove(&proposal);
                report
                    .check(Promise::Review, was_approved, || format!("{event:?} without a review"));
            }
            _ => {}
        }
    }
}
