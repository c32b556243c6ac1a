//! Handles ballots that name a project twice. The project counts once, but some cities' totals
//! include both mentions.

use super::VoteType;
use crate::amount::Amount;
use crate::ballot::Choice;
use crate::import::checks::agrees;
use crate::import::draft::Draft;
use crate::import::formats::anonymous::Pile;
use folkmoot_base::format::count_with;
use std::collections::BTreeMap;

#[derive(Default)]
pub(super) struct Repeats {
    n_ballots: usize,
    /// By option, the weight of its second mentions.
    mentions: BTreeMap<u32, Amount>,
    /// The scores that these ballots give as they were marked, and as they are counted.
    marked: Scores,
    counted: Scores,
}

#[derive(Default)]
struct Scores(BTreeMap<u32, Amount>);

impl Scores {
    fn add(&mut self, options: &[u32], weight: Amount, is_ranking: bool) {
        for (option, points) in options.iter().rev().zip(1..) {
            *self.0.entry(*option).or_default() +=
                Amount(weight.0.saturating_mul(if is_ranking { points } else { 1 }));
        }
    }

    fn of(&self, option: u32) -> Amount {
        self.0.get(&option).copied().unwrap_or_default()
    }
}

impl Repeats {
    /// Records a ballot that names a project twice, both as it was `marked` and with each project
    /// `once`.
    pub(super) fn add(
        &mut self,
        marked: &[u32],
        once: &[u32],
        weight: Amount,
        kind: Option<VoteType>,
    ) {
        self.n_ballots += 1;
        for (_, option) in marked.iter().enumerate().filter(|(at, it)| marked[..*at].contains(it)) {
            *self.mentions.entry(*option).or_default() += weight;
        }
        self.marked.add(marked, weight, kind == Some(VoteType::Ordinal));
        self.counted.add(once, weight, kind == Some(VoteType::Ordinal));
    }

    pub(super) fn warn(&self, file: &str, draft: &mut Draft) {
        if self.n_ballots > 0 {
            let ballots = count_with(self.n_ballots, "ballot names", "ballots name");
            let message =
                format!("{ballots} a project twice; it counts once, with any points added up");
            draft.warn(
                file,
                &message,
                "the city may have counted both mentions, so a close result can differ",
            );
        }
    }

    /// Subtracts an option's second mentions from the weight of `all` its mentions.
    pub(super) fn without_second_mentions(&self, option: u32, all: Amount) -> Amount {
        Amount(all.0.saturating_sub(self.mentions.get(&option).map_or(0, |it| it.0)))
    }

    /// Replaces a stated score with the counted score, wherever second mentions explain the
    /// difference.
    pub(super) fn correct_scores(&self, stated: &mut [Option<Amount>], piles: &[Pile]) {
        let mut all = Scores::default();
        for Pile { choice, weight, .. } in piles.iter().filter(|_| self.n_ballots > 0) {
            if let Choice::Approved(options) | Choice::Ranked(options) = choice {
                all.add(
                    options,
                    weight.unwrap_or(Amount::ONE),
                    matches!(choice, Choice::Ranked(_)),
                );
            }
        }

        for (option, found) in all.0 {
            let as_marked = Amount(
                found
                    .0
                    .saturating_add(self.marked.of(option).0)
                    .saturating_sub(self.counted.of(option).0),
            );
            if let Some(Some(score)) = stated.get_mut(option as usize - 1)
                && agrees(*score, as_marked)
            {
                *score = found;
            }
        }
    }
}
