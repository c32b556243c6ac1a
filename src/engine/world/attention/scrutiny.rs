//! How closely a request is read, and how much its size counts against it. Both follow the money of the day.
//!
//! Of the stakes the square root is taken: with attention in proportion to them, turnout in a token vote went from 5 to 28 %.

use crate::scenario::{Pays, Scenario, Source, Wallet};
use crate::world::World;
use crate::world::attention::readers::Flags;
use crate::world::attention::reading_queue::ReadingAssignment;
use crate::world::decisions::slot::Slot;
use folkmoot_base::math;
use folkmoot_base::units::{BodyId, Money, PartyId, share_of};

/// Stakes above this share strain the funds no further; it keeps the strain finite.
const MAX_STRAINING_STAKES: f64 = 0.999;

/// How far members look ahead to the top-ups of a wallet; assumed.
const DAYS_OF_FORESIGHT: f64 = 366.0;

/// Readers keep their pace until the urgency has changed by this factor, so that not every payment reschedules all of them.
const NOTICEABLE_URGENCY_FACTOR: f64 = 1.1;

/// How a request is met today.
pub(in crate::world) struct Scrutiny {
    /// Share of all money at hand that it asks for, 0 to 1.
    pub stakes: f64,
    /// Share of the money that would pay for it, 0 to 1.
    pub payer_stakes: f64,
    /// Attention that reading it takes, items.
    pub need: f64,
    /// What readers hold against it for the little money that it leaves, units of merit.
    pub strain: f64,
}

impl Scrutiny {
    /// That of a proposal with no money at stake, whoever brings it.
    pub const ROUTINE: Scrutiny = Scrutiny { stakes: 0.0, payer_stakes: 0.0, need: 1.0, strain: 0.0 };
}

/// Returns a proposal's urgency, which is 1 for routine business.
pub(in crate::world) fn urgency(rules: &Scenario, stakes: f64, distrust: f64) -> f64 {
    let for_stakes = math::sqrt(stakes / rules.organisation.vigilance.materiality.value()).max(1.0);
    let for_distrust = 1.0 + (rules.value.alarm.0.max(1.0) - 1.0) * distrust;
    for_stakes * for_distrust
}

/// Returns what readers hold against a request for this share of the money, in units of merit.
pub(in crate::world) fn strain(rules: &Scenario, stakes: f64) -> f64 {
    let law = &rules.organisation.vigilance;
    let shrinkage = (1.0 - law.materiality.value()) / (1.0 - stakes.min(MAX_STRAINING_STAKES));
    if shrinkage > 1.0 { law.prudence.0 * math::ln(shrinkage) } else { 0.0 }
}

impl World<'_> {
    /// Returns how members meet a request of this party today.
    pub(in crate::world) fn scrutiny(&self, source: &Source, cost: Money, proposer: PartyId) -> Scrutiny {
        let asks = self.treasury.is_limited() && source.pays != Pays::Nothing;
        let share = |of: Money| if asks { share_of(cost.major(), of.major()).map_or(1.0, |share| share.min(1.0)) } else { 0.0 };
        let at_hand = self.treasury.at_hand();
        let (wallet, outside) = (self.scenario.wallet_of(source), at_hand - self.treasury.in_wallets());
        let payer = wallet.map_or(outside, |body| self.treasury.wallet_of(body));
        let to_come = wallet.map_or(Money(0), |body| self.yearly_top_ups(body).min(outside));
        let payer_stakes = share(payer);
        // Money for a wallet or a budget stays in the organisation: it strains the funds when a later proposal spends it.
        let spends = cost > Money(0) && source.pays != Pays::Budgets;
        Scrutiny {
            stakes: share(at_hand),
            payer_stakes,
            need: 1.0 / urgency(self.scenario, payer_stakes, self.parties.distrust[proposer.idx()]),
            strain: if spends { strain(self.scenario, share(payer + to_come)) } else { 0.0 },
        }
    }

    /// Returns the most that a body's wallet is topped up with in a year.
    fn yearly_top_ups(&self, body: BodyId) -> Money {
        let Some(Wallet { amount, every: Some(every) }) = self.scenario.bodies[body.idx()].wallet else { return Money(0) };
        let clock = self.scenario.clock;
        Money(amount.0.saturating_mul((DAYS_OF_FORESIGHT / clock.days(every.ticks(clock))) as u64))
    }

    /// The morning, before anybody reads: open requests are weighed again if money, rules or trust have changed.
    #[inline]
    pub(crate) fn reweigh_open_proposals(&mut self) {
        let state = Some((self.treasury.revision(), self.version));
        if std::mem::replace(&mut self.concerns.weighed_by, state) != state {
            for at in 0..self.open_proposals.open().len() {
                self.reweigh(self.open_proposals.open()[at]);
            }
        }
    }

    #[inline(never)]
    fn reweigh(&mut self, slot: Slot) {
        let proposal = self.states[slot.idx()].proposal;
        let at = proposal.idx();
        if self.proposals.subject[at].is_some() {
            return;
        }
        let today = self.scrutiny(self.source_of(proposal), self.proposals.cost[at], self.proposals.proposer[at]);
        let table = &mut self.proposals;
        (table.stakes[at], table.payer_stakes[at], table.strain[at]) = (today.stakes, today.payer_stakes, today.strain);
        let need = today.need / table.interest[at];
        let factor = need / table.need[at];
        if factor > NOTICEABLE_URGENCY_FACTOR || factor * NOTICEABLE_URGENCY_FACTOR < 1.0 {
            self.rescale_reading(slot, factor);
            self.proposals.need[at] = need;
        }
    }

    /// Multiplies the attention that members still need for a proposal by `factor`.
    fn rescale_reading(&mut self, slot: Slot, factor: f64) {
        for (at, group) in self.scenario.groups.iter().enumerate() {
            let state = &self.states[slot.idx()];
            if !state.readers.drawn[at] {
                continue;
            }
            let paper = ReadingAssignment { slot, proposal: state.proposal, salience: state.salience };
            if group.alone && state.stage_state.live && state.stage_state.stopped > self.now {
                self.reschedule_reading(slot, (at, group.parties()), self.now, |left| left * factor);
            }
            let World { states, reading_queue, .. } = self;
            let readers = &mut states[slot.idx()].readers;
            for party in group.parties().map(PartyId::at) {
                let is_queued = readers.has(party, Flags::QUEUED);
                if readers.has(party, Flags::READ | Flags::LATENT) || is_queued && group.alone {
                    continue;
                }
                readers.take_off(reading_queue, party, slot);
                readers.number[party.idx()] *= factor;
                if is_queued {
                    readers.put_on(reading_queue, party, paper);
                }
            }
        }
    }
}
