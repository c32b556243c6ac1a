//! What members expect of a change: what it would have done to recent proposals, and to their own say. Only direct effects count,
//! and only what members have seen. Nothing here draws a random number or changes the run.

use crate::scenario::{Scenario, Source, has_deadline};
use crate::world::World;
use crate::world::decisions::slot::Slot;
use folkmoot_base::math;
use folkmoot_base::rules::weight::Totals;
use folkmoot_base::rules::{Asks, Count, Facts, GroupFacts, Mechanism, Route, Side, Stage, Verdict};
use folkmoot_base::units::{BodyId, Money, PartyId, Ticks, VersionId, Weight};
use std::ops::Range;

/// How far back members look, in days; assumed, as are the following.
const MEMORY_DAYS: f64 = 180.0;
/// What a theft loses, and what honest work gains, per unit of size, in units of merit.
pub(super) const THEFT_LOSS: f64 = 2.5;
const HONEST_GAIN: f64 = 0.9;
/// Probability that a reader opposes a theft, and an honest proposal.
const OPPOSES_THEFT: f64 = 0.5;
const OPPOSES_HONEST: f64 = 0.02;
/// Largest effect that members credit a change with, in units of merit.
const MAX_EFFECT: f64 = 2.0;

/// Kept for its buffers: whoever needs one fills it first.
#[derive(Default)]
pub(in crate::world) struct ForecastBuffers {
    pub(super) groups: Vec<GroupFacts>,
    /// By party, its largest vote share on the way of one proposal.
    shares: Vec<f64>,
}

/// What a route does to one proposal.
#[derive(Clone, Copy)]
struct Treatment {
    /// Probability that it is stopped, if it is a theft and if it is honest.
    stops: [f64; 2],
    days: f64,
}

/// Returns whether two routes do the same to a proposal of this cost.
pub(super) fn is_same_way(routes: [&Route; 2], cost: Money) -> bool {
    let [one, other] = routes.map(|route| {
        route.iter().filter(move |stage| stage.guard.only_escalated || stage.guard.holds(cost)).map(|stage| {
            let Stage { name, decider, mechanism, judge, at_meeting, recuses_proposer, recuses_beneficiaries, chair, .. } = stage;
            let Stage { at_a_time, one_per, lapses_after, judging, on_pass, on_block, on_lapse, .. } = stage;
            let people = (name, decider, mechanism, judge, at_meeting, recuses_proposer, recuses_beneficiaries, chair);
            (
                people,
                (at_a_time, one_per, lapses_after, judging, on_pass, on_block, on_lapse, stage.guard.only_escalated),
                (stage.optional, stage.is_skipped_if_urgent, stage.chair_office, &stage.recused_groups, stage.meeting_quorum),
            )
        })
    });
    one.eq(other)
}

/// Returns the stages that a proposal of this source and cost goes through if nobody stops it.
fn way<'r>(rules: &'r Scenario, source: &Source, cost: Money) -> impl Iterator<Item = &'r Stage> + use<'r> {
    rules.kinds[source.kind.idx()].route.iter().filter(move |stage| stage.guard.holds(cost) && stage.optional.is_none())
}

impl World<'_> {
    /// Returns the merit of going from one version to another, as judged by the proposals of the last months.
    pub(super) fn forecast_effect(&mut self, versions: [VersionId; 2]) -> f64 {
        let (organisation, mut groups) = (&self.scenario.organisation, std::mem::take(&mut self.forecast.groups));
        let effect = self.recent_rows().filter(|row| self.is_affected(versions, *row)).map(|row| {
            let [old, new] = versions.map(|version| self.treatment(self.root.version(version), row, &mut groups));
            let theft = if self.proposals.suspected[row] { 1.0 } else { organisation.vigilance.suspicion.value() };
            let hindrance =
                HONEST_GAIN * (new.stops[1] - old.stops[1]) + organisation.feelings.delay_per_day.0 * (new.days - old.days);
            self.proposals.size[row] * (theft * THEFT_LOSS * (new.stops[0] - old.stops[0]) - (1.0 - theft) * hindrance)
        });
        let effect = effect.sum::<f64>().clamp(-MAX_EFFECT, MAX_EFFECT);
        self.forecast.groups = groups;
        effect
    }

    /// Tells the readers of a motion what going from one version to another would do to their say.
    pub(super) fn forecast_say(&mut self, versions: [VersionId; 2], slot: Slot) {
        let (mut gains, mut shares) =
            (std::mem::take(&mut self.states[slot.idx()].say_gains), std::mem::take(&mut self.forecast.shares));
        gains.resize(self.parties.group.len(), 0.0);
        shares.resize(gains.len(), 0.0);
        let total_cost: f64 = self.recent_rows().map(|row| self.proposals.cost[row].major()).sum();
        for row in self.recent_rows().filter(|row| self.proposals.cost[*row] > Money(0) && self.is_affected(versions, *row)) {
            let weight = self.scenario.organisation.feelings.say.0 * self.proposals.cost[row].major() / total_cost;
            for (version, sign) in versions.into_iter().zip([-1.0, 1.0]) {
                self.fill_vote_shares(self.root.version(version), row, &mut shares);
                gains.iter_mut().zip(&shares).for_each(|(gain, share)| *gain += sign * weight * share);
            }
        }
        (self.states[slot.idx()].say_gains, self.forecast.shares) = (gains, shares);
    }

    /// Returns the rows of the ordinary proposals that members remember.
    fn recent_rows(&self) -> impl Iterator<Item = usize> + '_ {
        let is_forgotten = |submitted: &_| self.root.clock.days(self.now.since(*submitted)) > MEMORY_DAYS;
        let rows: Range<usize> = self.proposals.submitted.partition_point(is_forgotten)..self.proposals.count();
        rows.filter(|row| self.proposals.subject[*row].is_none())
    }

    /// Returns whether two versions differ in the way of a proposal, or in a body on it.
    fn is_affected(&self, versions: [VersionId; 2], row: usize) -> bool {
        let (source, cost) = (&self.root.sources[self.proposals.source[row].idx()], self.proposals.cost[row]);
        let rules = versions.map(|version| self.root.version(version));
        let has_changed = |body: BodyId| {
            let [old, new] = rules.map(|rules| &rules.bodies[body.idx()]);
            let [then, now] =
                [old, new].map(|body| body.meets.as_ref().map(|meets| (meets.every, meets.attendance, &meets.convening)));
            old.groups != new.groups || then != now
        };
        !is_same_way(rules.map(|rules| &rules.kinds[source.kind.idx()].route), cost)
            || way(rules[0], source, cost).filter_map(|stage| stage.decider.body(source.own_body)).any(has_changed)
    }

    fn treatment(&self, rules: &Scenario, row: usize, groups: &mut Vec<GroupFacts>) -> Treatment {
        let source = &rules.sources[self.proposals.source[row].idx()];
        let own_cell = source.cell().map(|_| source.own_body);
        let (mut passes, mut days) = ([1.0; 2], 0.0);
        for stage in way(rules, source, self.proposals.cost[row]) {
            let body = stage.decider.body(source.own_body);
            if body.is_some() && body == own_cell {
                continue;
            }
            let meets = body.and_then(|body| rules.bodies[body.idx()].meets.as_ref()).filter(|_| stage.at_meeting);
            let clock = stage.mechanism.clock().or(stage.mechanism.wakes()).unwrap_or_default();
            days += meets.map_or(rules.clock.days(clock), |meets| meets.mean_wait_days(rules.clock));
            let Some(body) = body.filter(|_| stage.mechanism.asks() != Asks::Nothing) else { continue };
            let (n_seats, reach) = self.seats_and_reach(rules, (stage, body), self.proposals.need[row]);
            let needed = self.n_to_stop(rules, (stage, body), (n_seats, reach), groups);
            for (passes, opposes) in passes.iter_mut().zip([OPPOSES_THEFT, OPPOSES_HONEST]) {
                *passes *= binomial_below(n_seats, reach * opposes, needed);
            }
        }
        Treatment { stops: passes.map(|passes| 1.0 - passes), days }
    }

    /// Returns those who would hold a seat in a stage of a body under some rules, with the members as they are now.
    pub(super) fn would_sit<'a>(
        &'a self,
        rules: &'a Scenario,
        (stage, body): (&Stage, BodyId),
    ) -> impl Iterator<Item = PartyId> + Clone + use<'a> {
        let (is_elected, is_alone) = (rules.bodies[body.idx()].elected.is_some(), stage.mechanism.is_alone());
        let members = rules.bodies[body.idx()].groups.iter().flat_map(|group| self.members_of(*group));
        members.filter(move |party| !is_elected || self.holds_office(*party, body)).take(if is_alone { 1 } else { usize::MAX })
    }

    /// Returns the seats of a stage, and the share of them who would read in time a proposal that takes `need` items.
    pub(super) fn seats_and_reach(&self, rules: &Scenario, (stage, body): (&Stage, BodyId), need: f64) -> (u32, f64) {
        let reads_in_time = |party: PartyId| {
            let (group, body) = (&rules.groups[self.parties.group[party.idx()].idx()], &rules.bodies[body.idx()]);
            match (
                body.meets.as_ref().filter(|_| stage.at_meeting),
                group.turnout,
                stage.mechanism.clock().or(stage.lapses_after),
            ) {
                (Some(meets), ..) => group.attendance(body, meets).value(),
                (None, Some(turnout), _) if has_deadline(stage) => turnout.value(),
                (None, _, Some(window)) => 1.0 - math::exp(-self.reading_queue.rate_of(party) * f64::from(window.0) / need),
                (None, _, None) => 1.0,
            }
        };
        let (n_members, readers) =
            self.would_sit(rules, (stage, body)).fold((0, 0.0), |(n, sum), party| (n + 1, sum + reads_in_time(party)));
        (rules.panel(stage, 0).map_or(n_members, |seats| seats.min(n_members)), readers / f64::from(n_members.max(1)))
    }

    /// Returns the fewest members who stop a proposal in a stage by opposing it; more than there are if nobody can.
    pub(super) fn n_to_stop(
        &self,
        rules: &Scenario,
        (stage, body): (&Stage, BodyId),
        (n_seats, reach): (u32, f64),
        groups: &mut Vec<GroupFacts>,
    ) -> u32 {
        let rule = &stage.mechanism;
        if matches!(rule.asks(), Asks::Choice(_))
            || rule.asks() == Asks::Ballot && (rule.counts_weight() || rule.is_joint() || rule.play().is_err())
        {
            // Ballots are compared with each other, so what counts is a share of those who read.
            let majority = if let Mechanism::Vote(vote) = rule { vote.majority.share().value() } else { 0.5 };
            return (f64::from(n_seats) * reach * (1.0 - majority)) as u32 + 1;
        }
        let members = self.would_sit(rules, (stage, body));
        let each = self.vote_weights(stage, members.clone()).map(|(_, weight)| weight.0).sum::<u64>()
            / (members.clone().count() as u64).max(1);
        let side = |seats: u32| Side { seats, weight: Weight(each * u64::from(seats)) };
        let mut passes_against = |opponents: u32| {
            let mut left = opponents;
            groups.clear();
            groups.extend(rules.bodies[body.idx()].groups.iter().map(|group| {
                let size = members.clone().map(|party| u32::from(self.parties.group[party.idx()] == *group)).sum::<u32>();
                let against = left.min(size);
                left -= against;
                GroupFacts {
                    electorate: side(size),
                    objections: side(against),
                    approvals: side(size - against),
                    refusals: side(against),
                }
            }));
            let (no, objections) = if rule.asks() == Asks::Ballot { (opponents, 0) } else { (0, opponents) };
            let count = Count { yes: side(n_seats - opponents), no: side(no), abstain: Side::default() };
            let facts = Facts {
                elapsed: Ticks(u32::MAX),
                count,
                objections: side(objections),
                groups,
                ..Facts::all_spoken(side(n_seats))
            };
            rule.verdict(&facts) == Verdict::Pass
        };
        let (mut fewest, mut enough) = (0, n_seats + 1);
        while fewest < enough {
            let middle = (fewest + enough) / 2;
            if passes_against(middle) { fewest = middle + 1 } else { enough = middle }
        }
        enough
    }

    /// Fills in every party's largest vote share on the way of a proposal.
    fn fill_vote_shares(&self, rules: &Scenario, row: usize, shares: &mut [f64]) {
        let source = &rules.sources[self.proposals.source[row].idx()];
        shares.fill(0.0);
        for stage in way(rules, source, self.proposals.cost[row]).filter(|stage| stage.mechanism.asks() != Asks::Nothing) {
            let Some(body) = stage.decider.body(source.own_body) else { continue };
            let weights = self.vote_weights(stage, self.would_sit(rules, (stage, body)));
            let total = weights.clone().map(|(_, weight)| weight.0).sum::<u64>().max(1) as f64;
            weights.for_each(|(party, weight)| shares[party.idx()] = shares[party.idx()].max(weight.0 as f64 / total));
        }
    }

    /// Returns what each of these members weighs in a stage, caps and federations aside.
    pub(super) fn vote_weights<'a>(
        &'a self,
        stage: &Stage,
        members: impl Iterator<Item = PartyId> + Clone + 'a,
    ) -> impl Iterator<Item = (PartyId, Weight)> + Clone + 'a {
        let holdings = move |party: PartyId| self.parties.holdings(party.idx(), self.root.per_hundredth);
        let (weighting, mut totals) = (stage.mechanism.weighting(), Totals::default());
        members.clone().for_each(|party| totals.add(&holdings(party)));
        members.map(move |party| (party, weighting.uncapped(&holdings(party), &totals)))
    }
}

/// Returns the probability that fewer than `k` of `n` do something that each does with probability `p`, which is below 1.
pub(super) fn binomial_below(n: u32, p: f64, k: u32) -> f64 {
    if k == 0 || k > n || p <= 0.0 {
        return f64::from(k > 0);
    }
    // In logarithms, because the first terms of a large body underflow.
    let (mut log_term, log_odds) = (f64::from(n) * math::ln(1.0 - p), math::ln(p / (1.0 - p)));
    let mut sum = 0.0;
    for i in 0..k {
        sum += math::exp(log_term);
        log_term += log_odds + math::ln(f64::from(n - i) / f64::from(i + 1));
    }
    sum.min(1.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lower_tail_agrees_with_the_binomial_distribution() {
        for (n, p, k) in [(6, 0.25, 2), (6, 0.25, 0), (6, 0.25, 7), (0, 0.5, 1), (1, 0.5, 1), (30_000, 0.3, 9_050)] {
            let expected = 1.0 - folkmoot_base::theory::binomial::at_least(n, p, k);
            assert!((binomial_below(n, p, k) - expected).abs() < 1e-8, "{n} {p} {k}");
        }
    }
}
