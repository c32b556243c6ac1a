//! Computes how soon a request is read, and how much its size counts against it. Both depend on the
//! money that the organisation has today.
//!
//! Urgency grows with the square root of the request's share of the money: with attention in
//! proportion to that share, turnout in a token vote went from 5 to 28 %.

use super::readers::Flags;
use super::reading_queue::ReadingAssignment;
use crate::behaviour;
use crate::scenario::{Pays, Scenario, Source};
use crate::world::{Attention, Decisions, Finance, Members, Run, Slot};
use folkmoot_base::units::{Money, PartyId, share_of};

/// Readers keep their pace until the urgency has changed by this factor, so that not every payment
/// reschedules all of them.
const NOTICEABLE_URGENCY_FACTOR: f64 = 1.1;

/// How closely members examine a request for money, given today's funds.
pub(in crate::world) struct Scrutiny {
    /// The request's share of all money at hand, or of a year's regular revenue if that is more; 0
    /// to 1. The share is 0 if the treasury is unlimited or the proposal pays nothing.
    pub stakes: f64,
    /// The request's share of the wallet or pool that would pay for it, 0 to 1. The share is 0 if
    /// the treasury is unlimited or the proposal pays nothing.
    pub payer_stakes: f64,
    /// The attention that reading the request takes, where a routine proposal takes 1.
    pub need: f64,
    /// The penalty that readers apply because the request leaves little money or is unusually
    /// large, in units of merit.
    pub strain: f64,
}

impl Scrutiny {
    /// The scrutiny of a proposal with no money at stake, whoever proposes it.
    pub(crate) const ROUTINE: Scrutiny =
        Scrutiny { stakes: 0.0, payer_stakes: 0.0, need: 1.0, strain: 0.0 };
}

/// Returns the factor by which members read a proposal sooner than routine business, given its
/// share of the money (`stakes`) and the distrust of its proposer.
pub(in crate::world) fn urgency_under(rules: &Scenario, stakes: f64, distrust: f64) -> f64 {
    behaviour::attention::urgency(
        stakes,
        rules.organisation.vigilance.materiality.value(),
        rules.value.alarm.0,
        distrust,
    )
}

/// Returns what readers hold against a request for this share of the money, in units of merit.
pub(in crate::world) fn strain_under(rules: &Scenario, stakes: f64) -> f64 {
    let vigilance = &rules.organisation.vigilance;
    behaviour::judgement::strain(stakes, vigilance.materiality.value(), vigilance.prudence.0)
}

impl Attention {
    #[inline(never)]
    pub(crate) fn reweigh(
        &mut self,
        run: &Run,
        members: &Members,
        decisions: &mut Decisions,
        finance: &Finance,
        slot: Slot,
    ) {
        let proposal = decisions.states[slot.idx()].proposal;
        let at = proposal.idx();
        if decisions.proposals.subject()[at].is_some() {
            return;
        }

        let today = scrutiny(
            run,
            members,
            finance,
            decisions.source_of(run, proposal),
            decisions.proposals.cost()[at],
            decisions.proposals.proposer()[at],
        );
        decisions.proposals.set_stakes(proposal, &today);

        let need = today.need / decisions.proposals.interest()[at];
        let factor = need / decisions.proposals.need()[at];
        if factor > NOTICEABLE_URGENCY_FACTOR || factor * NOTICEABLE_URGENCY_FACTOR < 1.0 {
            self.rescale_reading(run, decisions, slot, factor);
            decisions.proposals.set_need(proposal, need);
        }
    }

    /// Multiplies the attention that members still need for a proposal by `factor`.
    fn rescale_reading(&mut self, run: &Run, decisions: &mut Decisions, slot: Slot, factor: f64) {
        for (at, group) in run.in_force.groups.iter().enumerate() {
            let state = &decisions.states[slot.idx()];
            if !state.readers.drawn[at] {
                continue;
            }
            let paper =
                ReadingAssignment { slot, proposal: state.proposal, salience: state.salience };
            if group.alone && state.stage_state.live && state.stage_state.stopped > run.now {
                self.reschedule_reading(
                    run,
                    decisions,
                    slot,
                    at,
                    group.parties(),
                    run.now,
                    |left| left * factor,
                );
            }

            let states = &mut decisions.states;
            let reading_queue = &mut self.reading_queue;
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

/// Returns how closely members examine a request of `proposer` for `cost` today.
pub(in crate::world) fn scrutiny(
    run: &Run,
    members: &Members,
    finance: &Finance,
    source: &Source,
    cost: Money,
    proposer: PartyId,
) -> Scrutiny {
    let asks = finance.treasury.is_limited() && source.pays != Pays::Nothing;
    let share = |of: Money| if asks { share_of_major(cost, of.major()) } else { 0.0 };

    let at_hand = finance.treasury.at_hand();
    let wallet = run.in_force.wallet_of(source);
    let outside = at_hand - finance.treasury.in_wallets();
    let payer = wallet.map_or(outside, |body| finance.treasury.wallet_of(body));
    let funds = wallet.map_or(outside, |body| finance.wallet_for_a_year(run, body));
    let payer_stakes = share(payer);

    // Money for a wallet or a budget stays in the organisation: it strains the funds when a later
    // proposal spends it.
    let spends = cost > Money(0) && source.pays != Pays::Budgets;
    Scrutiny {
        stakes: if asks {
            share_of_major(cost, finance.money_for_comparison(run, members))
        } else {
            0.0
        },
        payer_stakes,
        need: 1.0
            / urgency_under(run.in_force, payer_stakes, members.table.distrust()[proposer.idx()]),
        strain: if spends {
            strain_under(run.in_force, share(funds)) + strain_of_size(run.in_force, source, cost)
        } else {
            0.0
        },
    }
}

/// Returns what readers hold against the size of a request in a stream, in units of merit.
fn strain_of_size(rules: &Scenario, source: &Source, cost: Money) -> f64 {
    let prudence = rules.organisation.vigilance.prudence.0;
    match rules.kinds[source.kind.idx()].largest_usual_cost {
        Some(usual) if source.pays != Pays::Nothing => {
            behaviour::judgement::strain_of_size(cost.major(), usual, prudence)
        }
        _ => 0.0,
    }
}

/// Returns `cost` as a share of `amount`, which is in major units. The share is capped at 1, and is
/// 1 if the amount is 0.
fn share_of_major(cost: Money, amount: f64) -> f64 {
    share_of(cost.major(), amount).map_or(1.0, |share| share.min(1.0))
}
