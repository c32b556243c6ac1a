//! Satisfaction: how members react to completed work, being overruled and waiting, and what makes them leave.
//!
#![doc = include_str!("../../description/satisfaction.md")]

use super::objectors::Objectors;
use crate::event::Reason;
use crate::reuse::emptied;
use crate::world::{Parties, World};
use folkmoot_base::math::{self, simd::vectorised_if_long};
use folkmoot_base::rules::exit::{self, Takes};
use folkmoot_base::units::{GroupId, Money, PartyId, ProposalId, Ratio, moved};
use std::ops::Range;

/// The parts of `F = S - w_d |y - x|^2 - chi L - phi l`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(in crate::world) struct Satisfaction {
    /// Satisfaction.
    pub satisfaction: f64,
    /// What the standing distance takes off.
    pub distance: f64,
    /// What the departure of others takes off.
    pub contagion: f64,
    /// What waiting behind others takes off.
    pub waiting: f64,
}

impl Satisfaction {
    /// The level that is compared with a threshold.
    pub fn level(&self) -> f64 {
        self.satisfaction - self.distance - self.contagion - self.waiting
    }

    /// What weighs most.
    pub fn reason(&self) -> Reason {
        let parts = [
            (-self.satisfaction, Reason::Disappointed),
            (self.distance, Reason::Estranged),
            (self.contagion, Reason::Contagion),
            (self.waiting, Reason::Run),
        ];
        parts.into_iter().reduce(|worst, part| if part.0 > worst.0 { part } else { worst }).expect("there are four").1
    }
}

/// What is in the air, beyond each party's own satisfaction.
#[derive(Default)]
pub(in crate::world) struct Sentiment {
    expected_merit_by_group: Vec<f64>,
    /// Share of the money whose funders have left, as far as that is remembered.
    exit_contagion: f64,
    is_unchanged: bool,
    objectors: Objectors,
}

impl Sentiment {
    /// Nothing has happened, and nobody has thought about leaving yet.
    pub fn restart(&mut self, trust: impl Iterator<Item = f64>) {
        *self = emptied!(self as Sentiment: expected_merit_by_group, objectors);
        self.expected_merit_by_group.extend(trust);
    }

    /// By group, the merit that its members expect of any proposal.
    pub fn trust(&self) -> &[f64] {
        &self.expected_merit_by_group
    }

    /// Whether nothing has happened since parties last thought about leaving: then nobody need be asked.
    pub fn is_calm(&self) -> bool {
        self.is_unchanged
    }

    /// Something has happened that may change somebody's mind.
    pub fn stir(&mut self) {
        self.is_unchanged = false;
    }

    /// Everybody has thought about it.
    pub fn calm_down(&mut self) {
        self.is_unchanged = true;
    }

    /// A party will resent it if this is carried out.
    pub fn note_objection(&mut self, party: PartyId, proposal: ProposalId) {
        self.objectors.add(party, proposal);
    }

    /// Objections to a proposal were heard; nothing is left to resent.
    pub fn forget_objections(&mut self, proposal: ProposalId) {
        self.objectors.drain(proposal, drop);
    }

    /// A party has left that paid in this share of all money, 0 to 1.
    pub fn note_departure(&mut self, party: PartyId, share: f64) {
        self.exit_contagion += share;
        self.objectors.remove_party(party);
    }
}

impl World<'_> {
    /// Everybody takes in a completed piece of work: `S += omega (u + heard - delay - S)`.
    ///
    /// The gain is that of the step from where the course would be without it; diverted money does not show yet.
    pub(in crate::world) fn update_satisfaction(&mut self, proposal: ProposalId) {
        let scenario = self.scenario;
        let at = proposal.idx();
        let feelings = &scenario.organisation.feelings;
        let step = self.proposals.step[at];
        let before = moved(self.course(), &step.map(|axis| -axis));
        let days = scenario.clock.days(self.proposals.decided[at].since(self.proposals.submitted[at]));
        let shared = self.proposals.merit[at] - feelings.delay_per_day.0 * days;
        let source = self.proposals.source[at];
        let World { parties, ideal_points, roster, .. } = self;
        let risk = self.proposals.risk[at];
        for (id, group) in scenario.groups.iter().enumerate() {
            let own = scenario.private_benefit(GroupId::at(id), source);
            let (stake, omega, feared, range) = (group.stake, group.omega, group.rho * risk, roster.arrived(id, group));
            let rows = parties.satisfaction[range.clone()].iter_mut().zip(&parties.off_course[range.clone()]);
            let update = move |(felt, off): (&mut f64, &f64), apart: f64| {
                let seen = shared + stake * (apart - off) + own - feared;
                *felt += omega * (seen - *felt);
            };
            vectorised_if_long(
                range.len(),
                #[inline(always)]
                || ideal_points.visit_distances(range, before, rows, update),
            );
        }
        let (rate, delivered) = (scenario.value.trust_rate.value(), self.proposals.delivered[at]);
        self.sentiment.expected_merit_by_group.iter_mut().for_each(|trust| *trust += rate * (delivered - *trust));
        let merit = self.proposals.merit[at];
        self.hold_to_account(proposal, &|approval, omega| approval + omega * (merit - approval));
        self.penalize_overruling(proposal);
        self.sentiment.stir();
    }

    /// Those whose objection was overruled resent it.
    fn penalize_overruling(&mut self, proposal: ProposalId) {
        let World { sentiment, parties, .. } = self;
        sentiment.objectors.drain(proposal, |party| {
            let omega = self.scenario.groups[parties.group[party.idx()].idx()].omega;
            parties.satisfaction[party.idx()] += omega * self.scenario.organisation.feelings.overruled.0;
        });
    }

    /// What a party feels now.
    pub(in crate::world) fn satisfaction_terms(&self, party: PartyId) -> Satisfaction {
        let ahead = if self.does_exit_order_matter() { self.claims_ahead_of(Some(party)) } else { Money(0) };
        self.satisfaction_in_queue(party, ahead)
    }

    /// The same for a party that stands behind others who claim this much.
    fn satisfaction_in_queue(&self, party: PartyId, ahead: Money) -> Satisfaction {
        let p = party.idx();
        let feelings = &self.scenario.organisation.feelings;
        Satisfaction {
            satisfaction: self.parties.satisfaction[p],
            distance: feelings.distance.0 * self.parties.off_course[p],
            contagion: feelings.contagion.0 * self.sentiment.exit_contagion,
            waiting: if ahead > Money(0) { feelings.waiting.0 * self.loss_from_waiting(party, ahead) } else { 0.0 },
        }
    }

    /// Whether anybody minds waiting behind others, there are others to wait behind, and those in front are paid more.
    fn does_exit_order_matter(&self) -> bool {
        let is_ordered = !matches!(self.scenario.organisation.exit.takes, Takes::ProRata | Takes::Nothing);
        is_ordered && self.scenario.organisation.feelings.waiting.0 > 0.0 && !self.exits.notices().is_empty()
    }

    /// How far consecutive parties are above the levels below which they leave: [`World::satisfaction_terms`] of all of them together.
    #[inline(always)]
    pub(in crate::world) fn fill_exit_margins(&self, range: Range<usize>, patience: &mut [f64]) {
        let Parties { satisfaction, off_course, exit_threshold, .. } = &self.parties;
        let thresholds = &exit_threshold[range.clone()];
        if self.does_exit_order_matter() {
            return self.fill_margins_in_queue(range, patience);
        }
        let feelings = &self.scenario.organisation.feelings;
        let (weight, contagion) = (feelings.distance.0, feelings.contagion.0 * self.sentiment.exit_contagion);
        let columns = satisfaction[range.clone()].iter().zip(&off_course[range]).zip(thresholds);
        for (patience, ((felt, off), threshold)) in patience.iter_mut().zip(columns) {
            *patience = Satisfaction { satisfaction: *felt, distance: weight * off, contagion, waiting: 0.0 }.level() - threshold;
        }
    }

    #[inline(never)]
    fn fill_margins_in_queue(&self, range: Range<usize>, patience: &mut [f64]) {
        let all = self.claims_ahead_of(None);
        for (patience, party) in patience.iter_mut().zip(range.map(PartyId::at)) {
            let ahead = if self.parties.on_notice[party.idx()] { self.claims_ahead_of(Some(party)) } else { all };
            *patience = self.satisfaction_in_queue(party, ahead).level() - self.parties.exit_threshold[party.idx()];
        }
    }

    /// What everybody may claim who gave notice before a party; of one that gave none, all who did.
    fn claims_ahead_of(&self, party: Option<PartyId>) -> Money {
        let before = self.exits.notices().iter().take_while(|notice| Some(notice.party) != party);
        before.filter_map(|notice| self.funder_index(notice.party)).map(|f| self.exit_claim(f)).sum()
    }

    /// What a funder loses of its payment because others claim before it, 0 to 1. Whoever has given notice keeps its place: those behind it
    /// take nothing from it.
    fn loss_from_waiting(&self, party: PartyId, ahead: Money) -> f64 {
        let right = &self.scenario.organisation.exit;
        let Some(own) = self.funder_index(party) else { return 0.0 };
        exit::loss_from_waiting(right.paid, self.treasury.free(), ahead, self.exit_claim(own)).map_or(0.0, Ratio::value)
    }

    /// The memory of departures fades.
    pub(crate) fn decay_exit_contagion(&mut self) {
        if self.sentiment.exit_contagion > 0.0 {
            let days = self.scenario.clock.days_per_tick();
            self.sentiment.exit_contagion *= math::exp(-days / self.scenario.organisation.feelings.memory.in_days());
            self.sentiment.stir();
            if self.sentiment.exit_contagion < 1e-6 {
                self.sentiment.exit_contagion = 0.0;
            }
        }
    }
}
