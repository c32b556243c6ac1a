//! A poll's own rule: its quorum becomes its threshold, and the shares that its options require
//! become a kind of decision.
//!
//! # Source
//! loomio/loomio, `quorum_count` in `app/models/poll.rb`, and `test_result` in
//! `app/services/poll_service.rb`.

use super::{Poll, Stance};
use crate::amount::Amount;
use crate::ballot::Answer;
use crate::import::draft::Draft;
use crate::rule::Rejection;
use crate::rule::{Counts, Keys, OwnThreshold};
use folkmoot_base::rules::majority::Majority;
use folkmoot_base::units::Ratio;

/// The share that an option must reach or stay within, as the export has it.
pub(crate) struct Requirement {
    pub operator: String,
    pub percent: String,
    pub against: String,
}

/// Returns the share of a percentage from 0 to 100, to six decimals.
fn share_of(percent: Amount) -> Option<Ratio> {
    let whole = 100_000_000;
    Ratio::new(percent.to_weight().0, whole).filter(|share| share.num <= share.den)
}

fn has_one_no(answers: &[Answer]) -> bool {
    answers.iter().filter(|answer| **answer == Answer::No).count() == 1
}

impl Poll {
    /// Makes the poll's quorum and required shares part of the rule in force, or leaves the poll
    /// out if they cannot be expressed.
    ///
    /// * `answers`: what its options mean, if it is a decision between yes and no.
    pub(super) fn apply_requirements(
        &mut self,
        file: &str,
        answers: Option<&[Answer]>,
        draft: &mut Draft,
    ) {
        let quorum = self.quorum_percent.filter(|percent| *percent > Amount::ZERO);
        let Some(answers) = answers else {
            if quorum.is_some() || self.options.iter().any(|option| option.requirement.is_some()) {
                let message = "not applying quorums and required shares to polls among options";
                draft.note(file, message, "such a poll is reported by its leading option");
            }
            return;
        };
        match self.rule(answers, quorum) {
            Ok((name, _)) if name == self.proposal.kind => {}
            Ok((name, keys)) => {
                draft.kinds.insert(name.clone(), keys);
                self.proposal.kind = name;
            }
            Err(reason) => self.leave_out(reason),
        }
    }

    /// Translates the poll's requirements into the name and rule keys of a kind of decision, and
    /// sets the proposal's quorum.
    fn rule(
        &mut self,
        answers: &[Answer],
        quorum: Option<Amount>,
    ) -> Result<(String, Keys), String> {
        let mut name = self.proposal.kind.clone();
        let mut keys = Keys::default();
        for at in 0..self.options.len() {
            self.require(at, answers, &mut keys)?;
        }

        let percent = |share: Ratio| Amount(100 * Amount::ONE.0).times(share);
        match keys.majority {
            Some(Majority::AtLeastOfCast(share)) => {
                name += &format!("_yes_{}_of_cast", percent(share))
            }
            Some(Majority::AtLeastOfAll(share)) => {
                name += &format!("_yes_{}_of_all", percent(share))
            }
            // Loomio asks for no majority of its own, so a limit on the only option against is the
            // whole rule.
            _ => {
                keys.optimistic = (keys.rejection.is_some() && has_one_no(answers)).then_some(true)
            }
        }
        match keys.rejection {
            Some(Rejection::AboveOfCast(share)) => {
                name += &format!("_no_{}_of_cast", percent(share))
            }
            Some(Rejection::AboveOfAll(share)) => name += &format!("_no_{}_of_all", percent(share)),
            _ => {}
        }

        if let Some(quorum) = quorum {
            let share =
                share_of(quorum).ok_or_else(|| format!("its quorum of {quorum} % is no share"))?;
            let n_voters =
                self.n_voters.ok_or("it has a quorum, but the export lacks its `voters_count`")?;
            self.proposal.quorum =
                Some(Amount(n_voters.times(share).0.next_multiple_of(Amount::ONE.0)));
            if self.is_weighted() {
                keys.threshold = Some(OwnThreshold { counts: Counts::Voters, times: None });
                name += "_weighted";
            }
        }
        Ok((name, keys))
    }

    /// Adds the requirement of one option to the keys. A record knows only yes, no and abstain, so
    /// a block is not told from a no.
    fn require(&self, at: usize, answers: &[Answer], keys: &mut Keys) -> Result<(), String> {
        let Some(Requirement { operator, percent, against }) = &self.options[at].requirement else {
            return Ok(());
        };

        let unsupported = || {
            format!(
                "the requirement `{operator} {percent} {against}` of `{}` cannot be applied",
                self.options[at].name
            )
        };
        let share = if percent.is_empty() { Some(Amount::ZERO) } else { Amount::parse(percent, 0) };
        let share = share.and_then(share_of).ok_or_else(unsupported)?;

        let is_of_cast = against == "score_percent";
        // A share of the eligible voters counts people, whatever their weights.
        let is_of_all = ["voter_percent", ""].contains(&against.as_str())
            && !self.is_weighted()
            && self.n_voters.is_some();
        let chosen =
            || self.stances.iter().flat_map(Stance::chosen).map(|option| option as usize - 1);
        let is_chosen = chosen().any(|other| other == at);
        let is_only_no_chosen =
            is_chosen && chosen().all(|other| other == at || answers[other] != Answer::No);
        let limits_no = answers[at] == Answer::No && (has_one_no(answers) || is_only_no_chosen);

        match operator.as_str() {
            "gte" if answers[at] == Answer::Yes && is_of_cast => {
                keys.majority = Some(Majority::AtLeastOfCast(share))
            }
            "gte" if answers[at] == Answer::Yes && is_of_all => {
                keys.majority = Some(Majority::AtLeastOfAll(share))
            }
            "lte" if is_of_cast && limits_no => {
                keys.rejection = Some(Rejection::AboveOfCast(share))
            }
            "lte" if is_of_all && limits_no => keys.rejection = Some(Rejection::AboveOfAll(share)),
            // It holds with any of these ballots and any weights.
            "lte" if !is_chosen => {}
            _ => return Err(unsupported()),
        }
        Ok(())
    }
}
