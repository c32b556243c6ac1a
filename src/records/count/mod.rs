//! Counts one proposal with the engine's own quorums and majorities.
//!
//! Weights are added exactly. The engine compares 64-bit integers, so the sums are then given to it
//! in the finest unit that fits.

mod rejection;

use crate::amount::{Amount, PER_WEIGHT};
use crate::ballot::{Answer, Ballot, Choice};
use crate::invalid;
use crate::polls::{self, PollResult};
use crate::record::{PollTerms, Proposal, Record};
use crate::rule::{
    CapBase, Counts, Keys, Rejection, Rules, Weighing, Weights, with_amount, with_margin,
};
use folkmoot_base::rules::majority::Majority;
use folkmoot_base::rules::quorum::{Quorum, QuorumBase, Rounding};
use folkmoot_base::rules::weight::Curve;
use folkmoot_base::rules::{Count, Facts, Side};
use folkmoot_base::units::{Ratio, Weight};
use folkmoot_engine::scenario::Problems;

/// The largest sum that the engine is given.
const MAX_UNITS: u128 = 1 << 62;

const ALL: Ratio = Ratio { num: 1, den: 1 };

/// The ballots on a proposal, by [`Answer`].
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Tally {
    pub heads: [u32; 3],
    /// The weight of each answer, as recorded and as adjusted. The outer index is a [`Weights`].
    pub weights: [[Amount; 3]; 2],
    /// The weight of the invalid ballots, by [`Weights`]. It counts only towards a quorum of all
    /// ballots.
    pub invalid: [Amount; 2],
}

fn changed(sum: Amount, by: Amount, is_added: bool) -> Amount {
    Amount(if is_added { sum.0.saturating_add(by.0) } else { sum.0.saturating_sub(by.0) })
}

impl Tally {
    pub(crate) fn n_ballots(&self) -> u32 {
        self.heads.iter().sum()
    }

    pub(crate) fn adjusted(&self) -> [Amount; 3] {
        self.weights[Weights::Adjusted as usize]
    }

    /// Adds a ballot, or takes it away.
    pub(crate) fn change(mut self, answer: Answer, weights: [Amount; 2], is_added: bool) -> Tally {
        let at = answer as usize;
        self.heads[at] = if is_added { self.heads[at] + 1 } else { self.heads[at] - 1 };
        for (sums, weight) in self.weights.iter_mut().zip(weights) {
            sums[at] = changed(sums[at], weight, is_added);
        }
        self
    }

    /// Adds a ballot with any choice, or takes it away. One whose choice is unknown changes
    /// nothing.
    pub(crate) fn change_by(
        mut self,
        choice: &Choice,
        weights: [Amount; 2],
        is_added: bool,
    ) -> Tally {
        if *choice == Choice::Invalid {
            self.invalid = [0, 1].map(|at| changed(self.invalid[at], weights[at], is_added));
        }
        let Some(answer) = choice.answer() else { return self };
        let Choice::Divided(_) = choice else { return self.change(answer, weights, is_added) };
        let mut tally = self.change(answer, [Amount::ZERO; 2], is_added);
        for (sum, part) in tally
            .weights
            .iter_mut()
            .flatten()
            .zip(weights.into_iter().flat_map(|weight| choice.divide(weight)))
        {
            *sum = changed(*sum, part, is_added);
        }
        tally
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Verdict {
    /// Whether the proposal meets `quorum`, `threshold` and `approval`, and is not rejected.
    pub meets_quorum: bool,
    pub has_majority: bool,
}

impl Verdict {
    pub(crate) fn passes(self) -> bool {
        self.meets_quorum && self.has_majority
    }
}

/// Whom rounding to the engine's unit favours.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Bias {
    /// Everything is rounded down, so equal amounts stay equal.
    Neither,
    Proposal,
    StatusQuo,
}

/// Applies a rule to the proposals of a record.
pub(crate) struct Counter<'r> {
    rules: &'r Rules,
    record: &'r Record,
    is_weighted: bool,
    /// The register's total, and that of its square roots.
    holdings: Option<[Amount; 2]>,
}

impl<'r> Counter<'r> {
    pub(crate) fn new(rules: &'r Rules, record: &'r Record) -> Result<Counter<'r>, Problems> {
        record.check(rules)?;
        polls::check_rules(rules, &record.proposals)?;
        let total = |curve| record.holders.iter().map(|(_, held)| curved(curve, *held)).sum();
        let holdings =
            (!record.holders.is_empty()).then(|| [Curve::Linear, Curve::SquareRoot].map(total));
        Ok(Counter { rules, record, is_weighted: record.is_weighted(), holdings })
    }

    /// Returns the threshold, electorate and cap that the rule sets for a proposal.
    ///
    /// # Errors
    /// When the rule leaves open which weights its quorum counts, or needs an electorate that the
    /// record does not state.
    pub(crate) fn terms(&self, proposal: &Proposal) -> Result<Terms<'r>, Problems> {
        let (rule, _) = self.rules.of_kind(&proposal.kind);
        let recorded = proposal
            .electorate
            .or(rule.electorate.map(Amount::from))
            .or(self.holdings.map(|totals| totals[0]));
        self.check_stated_electorate(rule, proposal)?;

        let by_heads = recorded.filter(|_| !self.is_weighted).map(|total| total.votes() as u32);
        let members =
            by_heads.or(rule.members).or(self.holdings.map(|_| self.record.holders.len() as u32));
        let heads = members.map(|members| Amount(u128::from(members) * Amount::ONE.0));
        let recorded = recorded.or(heads.filter(|_| !self.is_weighted));
        let uncapped = match (rule.weight.unwrap_or_default(), rule.curve.unwrap_or_default()) {
            (Weighing::PerSeat, _) => heads,
            (_, Curve::SquareRoot) if self.is_weighted => self.holdings.map(|totals| totals[1]),
            _ => recorded,
        };

        let threshold = rule
            .threshold
            .zip(proposal.quorum)
            .map(|(own, amount)| amount.times(own.times.map_or(ALL, |times| times.0)));
        let mut terms = Terms {
            rule,
            threshold,
            electorate: [recorded, uncapped],
            members,
            cap: None,
            usual_turnout: Ratio::HALF,
        };

        if let Some(share) = rule.cap {
            let cast = || proposal.ballots.iter().map(|ballot| terms.adjust(ballot.votes())).sum();
            let whole = if rule.cap_of == Some(CapBase::Cast) { Some(cast()) } else { uncapped };
            terms.cap = Some(
                whole
                    .ok_or_else(|| {
                        self.no_electorate("cap", proposal, "write `cap_of = \"cast\"`, or ")
                    })?
                    .times(share),
            );
            let capped = || self.record.holders.iter().map(|(_, held)| terms.adjust(*held)).sum();
            terms.electorate[Weights::Adjusted as usize] = self.holdings.map(|_| capped());
        }

        if !proposal.is_poll {
            self.check(&terms, proposal)?;
        }
        Ok(terms)
    }

    /// Counts a poll, and returns the terms that the rule gives it too.
    pub(crate) fn count_poll(
        &self,
        proposal: &Proposal,
        terms: &Terms,
    ) -> Result<(PollTerms, PollResult), Problems> {
        let poll_terms = polls::terms_under(proposal, terms.rule);
        let result = polls::count(proposal, &poll_terms, &|weight| terms.adjust(weight)).map_err(
            |reason| {
                let expected = format!("a rule that can count `{}`", proposal.id);
                let found = format!("that {reason}");
                invalid(
                    &self.rules.name,
                    &expected,
                    &found,
                    "change `method` or `seats`: `folkmoot help recount` lists the methods",
                )
            },
        )?;
        Ok((poll_terms, result))
    }

    /// Refuses an electorate in the rule that is smaller than the proposal's turnout.
    fn check_stated_electorate(&self, rule: &Keys, proposal: &Proposal) -> Result<(), Problems> {
        let cast = || proposal.ballots.iter().map(Ballot::votes).sum::<Amount>();
        let (key, found) = match (rule.electorate.map(Amount::from), rule.members) {
            (Some(all), _) if proposal.electorate.is_none() && all < cast() => {
                ("electorate", format!("{} votes", cast()))
            }
            (_, Some(all)) if (all as usize) < proposal.ballots.len() => {
                ("members", format!("{} ballots", proposal.ballots.len()))
            }
            _ => return Ok(()),
        };
        let expected = format!("`{key}` to cover every turnout");
        let found = format!("{found} on `{}`", proposal.id);
        Err(invalid(&self.rules.name, &expected, &found, "count everybody who could vote"))
    }

    fn check(&self, terms: &Terms, proposal: &Proposal) -> Result<(), Problems> {
        let rule = terms.rule;
        let quorum = terms.rule.required_quorum();
        if rule.has_threshold_of(Counts::Against) && terms.threshold.is_none() {
            let hint = "fill in the record's column `quorum`, or give one amount for all: `rejection = { above = 1_000 }`";
            let found = format!("none for `{}`", proposal.id);
            return Err(invalid(
                &self.rules.name,
                "an amount for the votes against to exceed",
                &found,
                hint,
            ));
        }

        let weighs_quorum = terms.requirements().next().is_some() || rule.can_reject();
        if weighs_quorum && rule.adjusts_weights(self.is_weighted) && rule.quorum_on.is_none() {
            let hint = "`quorum_on = \"recorded\"` keeps the quorum on the weights as recorded, so that only the majority changes; \
                        with `\"adjusted\"` it counts the new weights, and its amount must be in their unit";
            return Err(invalid(
                &self.rules.name,
                "`quorum_on` in a rule that changes weights and has a quorum",
                "none",
                hint,
            ));
        }

        let lacks = |weights: Weights| terms.electorate[weights as usize].is_none();
        let is_share =
            !matches!(quorum, Quorum::None | Quorum::ForWeight(_) | Quorum::ParticipationWeight(_));
        let missing = [
            (
                "quorum",
                if let Quorum::SquareRoot(_) = quorum {
                    terms.members.is_none()
                } else {
                    is_share && lacks(terms.quorum_on())
                },
            ),
            (
                "rejection",
                matches!(rule.rejection, Some(Rejection::AboveOfAll(_)))
                    && lacks(terms.quorum_on()),
            ),
            ("approval", rule.required_approval().is_some() && lacks(terms.quorum_on())),
            (
                "majority",
                matches!(rule.majority, Some(Majority::AboveOfAll(_) | Majority::AtLeastOfAll(_)))
                    && lacks(Weights::Adjusted),
            ),
        ];

        missing
            .into_iter()
            .find(|(_, is_missing)| *is_missing)
            .map_or(Ok(()), |(key, _)| Err(self.no_electorate(key, proposal, "")))
    }

    fn no_electorate(&self, key: &str, proposal: &Proposal, alternative: &str) -> Problems {
        let hint = format!(
            "ballots do not show who stayed away: {alternative}state the total weight with `electorate = N` or the number of members \
             with `members = N`; a total of square roots or capped weights needs a register, from `[holders]` in the mapping"
        );
        invalid(
            &self.rules.name,
            &format!("an electorate for `{key}` to be a share of"),
            &format!("none for `{}`", proposal.id),
            &hint,
        )
    }
}

/// Applies a curve to an amount of any size.
fn curved(curve: Curve, amount: Amount) -> Amount {
    match u64::try_from(amount.0 / PER_WEIGHT) {
        _ if curve.is_linear() => amount,
        Ok(weight) => curve.of(Weight(weight)).into(),
        Err(_) => Amount(curved(curve, Amount(amount.0 / 1_000_000)).0 * 1_000),
    }
}

/// A rule as it applies to one proposal, with that proposal's threshold, electorate and cap.
#[derive(Clone, Copy)]
pub(crate) struct Terms<'r> {
    pub rule: &'r Keys,
    pub threshold: Option<Amount>,
    /// The electorate's total weight, as recorded and as adjusted, indexed by [`Weights`].
    pub electorate: [Option<Amount>; 2],
    pub members: Option<u32>,
    /// The most that a ballot counts for.
    pub cap: Option<Amount>,
    pub usual_turnout: Ratio,
}

impl Terms<'_> {
    /// Returns what a recorded weight counts for after the rule's weighting, curve and cap.
    pub(crate) fn adjust(&self, weight: Amount) -> Amount {
        let weight = if self.rule.weight == Some(Weighing::PerSeat) { Amount::ONE } else { weight };
        curved(self.rule.curve.unwrap_or_default(), weight)
            .min(self.cap.unwrap_or(Amount(u128::MAX)))
    }

    /// Returns a ballot's recorded and adjusted weight, indexed by [`Weights`].
    pub(crate) fn weights(&self, ballot: &Ballot) -> [Amount; 2] {
        [ballot.votes(), self.adjust(ballot.votes())]
    }

    /// Adds up the ballots that say yes, no or abstain.
    pub(crate) fn tally(&self, ballots: &[Ballot]) -> Tally {
        ballots.iter().fold(Tally::default(), |tally, ballot| {
            tally.change_by(&ballot.choice, self.weights(ballot), true)
        })
    }

    pub(crate) fn has_quorum(&self) -> bool {
        self.requirements().next().is_some() || self.voters_needed().is_some()
    }

    /// Returns the proposal's threshold, if the rule takes it as a number of voters.
    fn voters_needed(&self) -> Option<Amount> {
        self.threshold
            .filter(|amount| *amount > Amount::ZERO && self.rule.has_threshold_of(Counts::Voters))
    }

    pub(crate) fn quorum_on(&self) -> Weights {
        self.rule.quorum_on.unwrap_or(Weights::Adjusted)
    }

    /// Returns each requirement on participation as a quorum of the engine, with the amount that it
    /// is a share of.
    fn requirements(&self) -> impl Iterator<Item = (Quorum, Rounding, Amount)> {
        let electorate = self.electorate[self.quorum_on() as usize].unwrap_or_default();
        let quorum = Some(self.rule.required_quorum()).filter(|quorum| *quorum != Quorum::None);
        let threshold = self
            .rule
            .threshold
            .filter(|own| !matches!(own.counts, Counts::Against | Counts::Voters));
        let threshold = threshold.zip(self.threshold).filter(|(_, amount)| *amount > Amount::ZERO);
        let all = [
            quorum.map(|quorum| (quorum, self.rule.rounding.unwrap_or_default(), electorate)),
            self.rule
                .required_approval()
                .map(|share| (Quorum::For(share), Rounding::Exact, electorate)),
            threshold.map(|(own, amount)| (own.counts.quorum(ALL), Rounding::Exact, amount)),
        ];
        all.into_iter().flatten()
    }

    pub(crate) fn verdict(&self, tally: &Tally) -> Verdict {
        self.biased_verdict(tally, Bias::Neither)
    }

    /// Returns whether the outcome depends on digits that the engine's unit cannot hold.
    pub(crate) fn depends_on_rounding(&self, tally: &Tally) -> bool {
        self.biased_verdict(tally, Bias::Proposal).passes()
            != self.biased_verdict(tally, Bias::StatusQuo).passes()
    }

    /// Returns the ratio of the votes counted to the votes needed, for the quorum that is furthest
    /// from being met; `None` without a quorum.
    pub(crate) fn quorum_reached(&self, tally: &Tally) -> Option<f64> {
        let reached = self.requirements().map(|(quorum, rounding, whole)| {
            let (quorum, facts) = self.quorum_facts(quorum, rounding, whole, tally, Bias::Neither);
            let gap = quorum.gap(rounding, &facts);
            gap.had.weight.0 as f64 / gap.needed.0.max(1) as f64
        });
        let of_voters =
            self.voters_needed().map(|needed| f64::from(tally.n_ballots()) / needed.votes());
        reached.chain(of_voters).min_by(f64::total_cmp)
    }

    /// Returns the share of the electorate that took part, as quorums that follow the turnout see
    /// it.
    pub(crate) fn turnout(&self, tally: &Tally) -> Ratio {
        let whole = self.electorate[self.quorum_on() as usize].unwrap_or_default();
        let (_, facts) =
            self.quorum_facts(Quorum::None, Rounding::Exact, whole, tally, Bias::Neither);
        Ratio::new(facts.count.cast().weight.0, facts.electorate.weight.0)
            .unwrap_or(Ratio { num: 0, den: 1 })
    }

    fn biased_verdict(&self, tally: &Tally, bias: Bias) -> Verdict {
        let meets_quorum = self.requirements().all(|(quorum, rounding, whole)| {
            let (quorum, facts) = self.quorum_facts(quorum, rounding, whole, tally, bias);
            quorum.is_met(rounding, &facts)
        });
        let has_voters = self
            .voters_needed()
            .is_none_or(|needed| u128::from(tally.n_ballots()) * Amount::ONE.0 >= needed.0);
        let meets_quorum = meets_quorum && has_voters && !self.is_rejected(tally);
        let sums = tally.adjusted();
        let whole = self.electorate[Weights::Adjusted as usize].unwrap_or_default();
        let (helps, hinders) = rounders(sums.into_iter().sum::<Amount>().max(whole), 1, bias);
        let count = count(tally.heads, [helps(sums[0]), hinders(sums[1]), hinders(sums[2])]);
        let majority =
            with_margin(self.rule.majority.unwrap_or_default(), |margin| hinders(margin.into()));
        Verdict {
            meets_quorum,
            has_majority: self.rule.is_optimistic()
                || majority.carries(&count, hinders(whole)) == Some(true),
        }
    }

    fn quorum_facts(
        &self,
        quorum: Quorum,
        rounding: Rounding,
        whole: Amount,
        tally: &Tally,
        bias: Bias,
    ) -> (Quorum, Facts<'static>) {
        let mut sums = tally.weights[self.quorum_on() as usize];
        if quorum.counted() == QuorumBase::Cast {
            let neither = &mut sums[Answer::Abstain as usize];
            neither.0 = neither.0.saturating_add(tally.invalid[self.quorum_on() as usize].0);
        }

        // The engine rounds to whole votes only in its usual unit.
        let finest = if rounding == Rounding::Exact { 1 } else { PER_WEIGHT };
        let amount = if let Quorum::ForWeight(votes) | Quorum::ParticipationWeight(votes) = quorum {
            votes.into()
        } else {
            whole
        };
        let (helps, hinders) =
            rounders(sums.into_iter().sum::<Amount>().max(whole).max(amount), finest, bias);

        let all =
            Facts::all_spoken(Side { seats: self.members.unwrap_or(0), weight: hinders(whole) });
        let facts = Facts {
            count: count(tally.heads, sums.map(helps)),
            usual_turnout: self.usual_turnout,
            ..all
        };
        (with_amount(quorum, |votes| hinders(votes.into())), facts)
    }
}

fn count(heads: [u32; 3], weights: [Weight; 3]) -> Count {
    let [yes, no, abstain] = [0, 1, 2].map(|at| Side { seats: heads[at], weight: weights[at] });
    Count { yes, no, abstain }
}

/// Returns the conversions of amounts that help a proposal and of those that hinder it, into a unit
/// in which `largest` fits.
fn rounders(
    largest: Amount,
    finest: u128,
    bias: Bias,
) -> (impl Fn(Amount) -> Weight, impl Fn(Amount) -> Weight) {
    let mut unit = finest;
    while unit.checked_mul(MAX_UNITS).is_some_and(|room| largest.0 > room) {
        unit *= 10;
    }
    let rounder = |is_up: bool| {
        move |amount: Amount| {
            Weight(
                u64::try_from(if is_up { amount.0.div_ceil(unit) } else { amount.0 / unit })
                    .unwrap_or(u64::MAX),
            )
        }
    };
    (rounder(bias == Bias::Proposal), rounder(bias == Bias::StatusQuo))
}
