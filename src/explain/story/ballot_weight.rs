//! Reports the weight of ballots where a rule counts weight and weights differ.

use super::stage_tally::{Tally, head_count};
use crate::words;
use folkmoot_base::rules::quorum::{Gap, QuorumBase};
use folkmoot_base::rules::route::Stage;
use folkmoot_base::rules::weight::{Basis, Curve};
use folkmoot_base::rules::{Side, Weighting};
use folkmoot_base::units::Weight;
use folkmoot_engine::scenario::Scenario;

/// Puts the voting weights of one stage into words, for use within one sentence.
pub(crate) struct WeightWords {
    /// The unit of weight, such as `tokens`; `None` if a head count says it all.
    unit: Option<&'static str>,
    /// The weight of the whole electorate.
    total: Weight,
    /// The units of `Weight` that make one displayed vote.
    per_vote: f64,
    /// Whether the sentence has already named the unit and the total.
    unit_stated: bool,
}

impl WeightWords {
    /// Prepares the wording of the weights of a stage that has ended.
    pub(crate) fn of(scenario: &Scenario, stage: &Stage, tally: &Tally) -> WeightWords {
        let sides = [
            tally.count.yes,
            tally.count.no,
            tally.count.abstain,
            tally.standing,
            tally.electorate,
        ];
        let unit = (stage.mechanism.counts_weight() && !sides.into_iter().all(is_one_each))
            .then(|| weight_unit(scenario, stage));
        WeightWords {
            unit,
            total: tally.electorate.weight,
            per_vote: scenario.per_vote(stage),
            unit_stated: false,
        }
    }

    /// Returns the weight of a side, as a phrase to follow its head count: ` with 40`. The first
    /// such phrase also gives the total and the unit.
    pub(crate) fn behind(&mut self, side: Side) -> String {
        let Some(unit) = self.unit.filter(|_| side.seats > 0) else { return String::new() };
        let own = words::weight(side.weight, self.per_vote);
        if std::mem::replace(&mut self.unit_stated, true) {
            format!(" with {own}")
        } else {
            format!(" with {own} of {} {unit}", words::weight(self.total, self.per_vote))
        }
    }

    /// Describes a missed quorum or majority: `four of seven ballots, six needed`.
    pub(crate) fn lacking(&self, gap: &Gap, tally: &Tally) -> String {
        let Gap { counted, among, had, whole, needed, is_more } = *gap;
        let which = match (among, counted) {
            (Some(QuorumBase::YesAndNo), _) if whole.seats == 0 => {
                return "nobody took a side".to_owned();
            }
            _ if whole.seats == 0 => return "nobody voted".to_owned(),
            (Some(QuorumBase::YesAndNo), _) if tally.count.abstain.seats > 0 => " for or against",
            (Some(_), _) => "",
            (None, QuorumBase::Cast) => " took part",
            (None, QuorumBase::Yes) => " in favour",
            (None, QuorumBase::YesAndAbstain) => " in favour or abstaining",
            (None, QuorumBase::YesAndNo) => " for or against",
            (None, QuorumBase::No) => " against",
        };

        if let Some(unit) = self.unit.filter(|_| !is_one_each(had) || !is_one_each(whole)) {
            let describe = |weight| words::weight(weight, self.per_vote);
            let in_full = |weight: Weight| {
                format!("{}", (weight.0 as f64 / self.per_vote * 1e6).round() / 1e6)
            };
            let more = if is_more { "more than " } else { "" };
            let alike = describe(had.weight) == describe(needed);
            let [had, needed] = [had.weight, needed]
                .map(|weight| if alike && !is_more { in_full(weight) } else { describe(weight) });
            return format!(
                "{had} of {} {unit}{which}, {more}{needed} needed",
                describe(whole.weight)
            );
        }

        let votes =
            if is_more { needed.0 / Weight::ONE.0 + 1 } else { needed.0.div_ceil(Weight::ONE.0) };
        let [had, all, needed] = [had.seats, whole.seats, u32::try_from(votes).unwrap_or(u32::MAX)]
            .map(|n| head_count(tally, n));
        match among {
            None => format!("{had} of {all}{which}, {needed} needed"),
            Some(_) => {
                let had = if had == "nobody" { "none" } else { had.as_str() };
                let s = if whole.seats == 1 { "" } else { "s" };
                format!("{had} of {all} ballot{s}{which}, {needed} needed")
            }
        }
    }
}

/// Returns whether a side weighs exactly one vote for each of its seats.
fn is_one_each(side: Side) -> bool {
    side.weight.0 == u64::from(side.seats) * Weight::ONE.0
}

/// Returns the word for a stage's unit of weight. It is `votes` if a curve, a cap or a federation
/// transforms the weight.
fn weight_unit(scenario: &Scenario, stage: &Stage) -> &'static str {
    match stage.mechanism.weighting() {
        Weighting { basis, curve: Curve::Linear, cap: None } if !scenario.is_federated(stage) => {
            match basis {
                Basis::Contribution => "pledged",
                Basis::Tokens => "tokens",
                Basis::Reputation => "points of reputation",
                Basis::PerSeat | Basis::Mixed(_) => "votes",
            }
        }
        _ => "votes",
    }
}
