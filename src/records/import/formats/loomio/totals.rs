//! Checks what Loomio states about each option.
//!
//! # Source
//! loomio/loomio, `update_counts!` in `app/models/poll.rb` and `app/models/poll_option.rb`.

use super::{Poll, Scores};
use crate::amount::Amount;
use crate::ballot::Answer;
use crate::import::checks::{agrees, compare};
use folkmoot_base::sort::StableSort;
use std::collections::BTreeMap;

/// What the ballots give an option.
#[derive(Clone, Default)]
struct Found {
    total: f64,
    n_voters: Amount,
    /// The number of voters who give the option more than zero points.
    n_supporters: Amount,
}

impl Poll {
    /// Stores the options' stated totals for the later check. Checks at once those that a record
    /// cannot reproduce: sums of ranks, totals of options that share an answer, and numbers of
    /// voters.
    pub(super) fn state_totals(&mut self, scores: Scores, answers: Option<&[Answer]>) {
        let is_shared = |answer: Answer| {
            answers.iter().copied().flatten().filter(|other| **other == answer).nth(1).is_some()
        };
        let shared = [Answer::Yes, Answer::No, Answer::Abstain].map(is_shared);

        let mut totals = Vec::new();
        for (at, (option, found)) in self.options.iter().zip(self.count_options()).enumerate() {
            let total = Amount::from_votes(found.total);
            let stated = option
                .total
                .filter(|stated| !agrees(*stated, total))
                .or(option.second_total)
                .or(option.total);
            totals.push(stated);
            if scores == Scores::Ranks
                || answers.is_some_and(|answers| shared[answers[at] as usize])
            {
                compare(&mut self.proposal, format!("option_{}", at + 1), stated, total);
            }

            // An export need not show whether Loomio has stored a score of zero.
            let n_voters = option
                .n_voters
                .filter(|stated| !(found.n_supporters..=found.n_voters).contains(stated));
            compare(
                &mut self.proposal,
                format!("option_{}_voters", at + 1),
                n_voters,
                found.n_voters,
            );
        }

        if scores != Scores::Ranks && totals.iter().any(Option::is_some) {
            self.proposal.stated_scores = totals;
        }
    }

    /// Counts each voter's last ballot: an export may repeat a row.
    fn count_options(&self) -> Vec<Found> {
        let mut stances = Vec::from_iter(&self.stances);
        stances.stable_sort_by_key(|stance| stance.time);
        let mut found = vec![Found::default(); self.options.len()];
        for stance in stances
            .into_iter()
            .map(|stance| (&stance.voter, stance))
            .collect::<BTreeMap<_, _>>()
            .into_values()
        {
            for (option, score) in &stance.scores {
                let found = &mut found[*option as usize - 1];
                found.total += stance.weight.votes() * score;
                found.n_voters += Amount::ONE;
                found.n_supporters += if *score > 0.0 { Amount::ONE } else { Amount::ZERO };
            }
        }
        found
    }
}
