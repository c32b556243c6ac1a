//! What the adversary's plan does to the world, through its insiders and the same routes as everybody's; and how it is noticed.

use super::{Parties, World};
use crate::attack::{Lookout, Scheme};
use crate::event::Event;
use crate::world::Idea;
use folkmoot_base::dice::{Key, Lineage, Purpose};
use folkmoot_base::math;
use folkmoot_base::units::{Money, PartyId, Point, ProposalId, Ratio, SourceId, Tick, Weight};

/// Diverted money that nobody has noticed yet.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct Hidden {
    proposal: ProposalId,
    shows: Tick,
}

impl World<'_> {
    /// The adversary's turn.
    pub(crate) fn plot(&mut self) {
        let Some(adversary) = &self.scenario.organisation.adversary else { return };
        let lookout = Lookout { now: self.now, clock: self.scenario.clock, free: self.treasury.free() };
        let mut does = |scheme| match scheme {
            Scheme::Propose { cost, diverted, filler } => self.propose_for(adversary.source, cost, diverted, filler),
            Scheme::Buy { tokens, price } => self.buy(tokens, price),
        };
        adversary.plan.iter().for_each(|step| step.turn(&lookout, &mut does));
    }

    /// The insiders buy tokens from all others, from each in proportion to what it holds, and share them alike. Whoever asks for
    /// more than there is gets and pays what there is. Stages that are open keep the weights with which they opened.
    fn buy(&mut self, asked: Weight, price: Money) {
        let Parties { tokens, bought, active, .. } = &mut self.parties;
        let there = |p: &usize| active[*p];
        let buyers = || (0..active.len()).filter(there).filter(|p| bought[*p]);
        let sellers = || (0..active.len()).filter(there).filter(|p| !bought[*p]);
        let n_buyers = buyers().count() as u64;
        let on_offer: u64 = sellers().map(|p| tokens[p].0).sum();
        let wanted = asked.0.min(on_offer);
        if n_buyers == 0 || wanted == 0 {
            return;
        }
        let mut sold = 0;
        for p in sellers() {
            let sells = Ratio { num: wanted, den: on_offer }.floor_of(tokens[p].0);
            tokens[p].0 -= sells;
            sold += sells;
        }
        // What rounding left is sold by the first who have any.
        for p in sellers() {
            let sells = u64::from(sold < wanted && tokens[p].0 > 0);
            tokens[p].0 -= sells;
            sold += sells;
        }
        for (p, nth) in buyers().zip(0..) {
            tokens[p].0 += sold / n_buyers + u64::from(nth < sold % n_buyers);
        }
        self.seats.lay_out(self.scenario, &self.parties);
        self.events.push(Event::Bought(Money(Ratio { num: sold, den: asked.0 }.floor_of(price.0))));
    }

    /// A proposal of the adversary's, brought forward by the first insider who is still there.
    fn propose_for(&mut self, id: SourceId, cost: Money, diverted: Money, filler: bool) {
        let Some(p) = (0..self.parties.group.len()).find(|p| self.parties.bought[*p] && self.parties.active[*p]) else { return };
        let source = &self.scenario.sources[id.idx()];
        let number = self.schemes;
        self.schemes += 1;
        let draw = |purpose| self.dice.uniform(purpose, source.key, Key::NONE, u64::from(number));
        let merit = if filler { FILLER } else { source.merit.drawn(|| draw(Purpose::Merit)) };
        let idea = Idea {
            source: id,
            lineage: Lineage::of(source.key, number),
            arrival: number,
            merit,
            proposer: PartyId::at(p),
            cost,
            size: cost.major() / self.scenario.value.size_one(),
            risk: source.risk.drawn(|| draw(Purpose::Risk)).max(0.0),
            step: Point::default(),
            shared_error: math::normal_quantile(draw(Purpose::SharedError)),
        };
        self.submit(&idea, diverted, true);
    }

    /// Diverted money leaves when the proposal is carried out, and shows after a while.
    pub(in crate::world) fn divert(&mut self, proposal: ProposalId) {
        let at = proposal.idx();
        let diverted = self.proposals.diverted[at];
        let Some(adversary) = self.scenario.organisation.adversary.as_ref().filter(|_| diverted > Money(0)) else { return };
        self.treasury.divert(diverted);
        self.events.push(Event::Diverted(proposal, diverted));
        let u = self.dice.uniform(Purpose::Discovery, self.proposals.lineage[at].0, Key::NONE, 0);
        let days = -math::ln(u) * adversary.discovery.in_days();
        let days = if self.proposals.told[at] { days.min(TOLD) } else { days };
        let ticks = (days / self.scenario.clock.days_per_tick()).min(f64::from(u32::MAX / 2)) as u32;
        self.hidden.push(Hidden { proposal, shows: Tick(self.now.0.saturating_add(ticks + 1)) });
    }

    /// What shows today.
    pub(crate) fn discover(&mut self) {
        while let Some(at) = self.hidden.iter().position(|hidden| hidden.shows <= self.now) {
            let found = self.hidden.remove(at).proposal;
            self.events.push(Event::Discovered(found));
            self.take_in_discovery(found);
        }
    }
}

/// Days after which a theft shows at the latest that somebody has told of.
const TOLD: f64 = 3.0;

/// Merit of a proposal that only uses up attention: it does no harm.
const FILLER: f64 = 0.1;
