//! The fitted members, and the rule in force restated as a vote among them.

use super::members::{Member, Members};
use crate::amount::Amount;
use crate::count::Terms;
use crate::rule::{Counts, Weights, with_amount, with_margin};
use folkmoot_base::rules::Vote;
use folkmoot_base::rules::majority::Majority;
use folkmoot_base::rules::quorum::{Quorum, QuorumBase};
use folkmoot_base::rules::weight::Basis;
use folkmoot_base::units::{Ratio, Ticks, Weight};

/// All tokens together stay below this, so that the engine counts them in its usual unit.
const MAX_TOKENS: f64 = 1e12;

/// The denominator to which a computed share of the electorate is rounded.
const SHARE_PARTS: u64 = 1_000_000;

pub(crate) struct Electorate<'r> {
    pub members: Members<'r>,
    /// Recorded votes in one vote of the scenario: a power of ten, usually 1.
    pub unit: f64,
    /// The register's weight per token of the scenario. It is set only if each ballot is one vote
    /// but the register has other weights, which then become the tokens.
    pub holding_unit: Option<f64>,
}

/// Returns the power of ten in which the engine can count this total.
fn unit_for(total: f64) -> f64 {
    let mut unit = 1.0;
    while total / unit >= MAX_TOKENS {
        unit *= 10.0;
    }
    while total > 0.0 && total / unit < 1.0 {
        unit /= 10.0;
    }
    unit
}

impl<'r> Electorate<'r> {
    pub(crate) fn new(members: Members<'r>) -> Electorate<'r> {
        let holdings =
            || members.voters.iter().chain(&members.non_voters).filter_map(|member| member.holding);
        let are_all_named = members.unnamed.count == 0;
        let keeps_holdings = members.counts_heads
            && are_all_named
            && holdings().any(|held| (held - 1.0).abs() > 1e-9);
        let holding_unit = keeps_holdings.then(|| unit_for(holdings().sum()));
        Electorate { unit: unit_for(members.weight()), holding_unit, members }
    }

    /// Returns a member's tokens in the written scenario.
    pub(crate) fn tokens_of(&self, member: &Member) -> Weight {
        let held = |unit: f64| Amount::from_votes(member.holding.unwrap_or(0.0) / unit).to_weight();
        self.holding_unit.map_or_else(|| self.tokens(member.weight), held)
    }

    /// Converts recorded votes into the scenario's weight.
    pub(crate) fn tokens(&self, votes: f64) -> Weight {
        Amount::from_votes(votes / self.unit).to_weight()
    }

    /// Restates `terms` as a vote among the fitted members that needs as many votes as the real
    /// rule does. Each simulated vote stands for `factor` real votes.
    pub(crate) fn vote(&self, terms: &Terms, factor: f64) -> Vote {
        let rule = terms.rule;
        let total = self.members.weight() * factor;
        let share_of_total = |votes: f64| {
            let parts = ((votes / total * SHARE_PARTS as f64).round() as u64).clamp(1, SHARE_PARTS);
            Ratio::new(parts, SHARE_PARTS).expect("the denominator is not zero")
        };
        let real = terms.electorate[Weights::Adjusted as usize].map_or(total, Amount::votes);
        let rescaled = |share: Ratio| {
            if (real / total - 1.0).abs() < 1e-9 {
                share
            } else {
                share_of_total(share.value() * real)
            }
        };
        let in_tokens = |weight: Weight| self.tokens(weight.votes() / factor);

        let mut quorum = with_amount(rule.required_quorum(), in_tokens);
        if let Some((counts, share)) = Counts::of(quorum).zip(quorum.share()) {
            quorum = counts.quorum(rescaled(share));
        }
        let mut approval = rule.required_approval().map(rescaled);

        if let Some((own, amount)) =
            rule.threshold.zip(terms.threshold).filter(|(_, amount)| *amount > Amount::ZERO)
        {
            let threshold = match own.counts {
                Counts::For => Quorum::ForWeight(self.tokens(amount.votes() / factor)),
                Counts::Participation => {
                    Quorum::ParticipationWeight(self.tokens(amount.votes() / factor))
                }
                counts => counts.quorum(share_of_total(amount.votes())),
            };
            // A vote has one quorum. Of two, one that counts only ballots in favour becomes an
            // approval; else the threshold stays.
            let other = std::mem::replace(&mut quorum, threshold);
            if other != Quorum::None
                && other.counted() != QuorumBase::Yes
                && own.counts == Counts::For
            {
                (quorum, approval) =
                    (other, larger(approval, Some(share_of_total(amount.votes()))));
            } else if other.counted() == QuorumBase::Yes {
                let fixed = if let Quorum::ForWeight(votes) = other {
                    Some(share_of_total(votes.votes() * self.unit * factor))
                } else {
                    None
                };
                approval = larger(approval, fixed.or(other.share()));
            }
        }

        let majority = match with_margin(rule.majority.unwrap_or_default(), in_tokens) {
            Majority::AboveOfAll(share) => Majority::AboveOfAll(rescaled(share)),
            Majority::AtLeastOfAll(share) => Majority::AtLeastOfAll(rescaled(share)),
            other => other,
        };

        let plain = Vote::plain(Some(Ticks(1)), quorum, majority);
        Vote {
            body: "members".to_owned(),
            weight: Basis::Tokens,
            rounding: rule.rounding.unwrap_or_default(),
            approval,
            ..plain
        }
    }
}

fn larger(one: Option<Ratio>, other: Option<Ratio>) -> Option<Ratio> {
    one.into_iter().chain(other).max_by(|one, other| one.value().total_cmp(&other.value()))
}
