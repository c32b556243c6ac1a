//! What members fear of a change: the largest sum that it would let somebody take, and how few
//! people that would need. It depends on the rules and the members alone, and not on who brings the
//! motion or on any plan. Nothing here draws a random number.

use super::forecast::{Forecast, ForecastBuffers};
use crate::behaviour::amendments::{
    chance_colleagues_collude, chance_outsiders_collude, chance_to_miss_large_theft,
};
use crate::scenario::{Approvers, Kind, Limit, Scenario};
use crate::world::attention::scrutiny::{strain_under, urgency_under};
use folkmoot_base::rules::route::Next;
use folkmoot_base::rules::{Asks, Ending, GroupFacts, Mechanism, Stage};
use folkmoot_base::units::{BodyId, Money, PartyId, VersionId};

/// The members of a larger body are not each other's colleagues; assumed.
const MAX_TEAM_SIZE: usize = 9;

/// Requests of one kind by the members of one body, under some rules.
#[derive(Clone, Copy)]
struct Channel<'r> {
    rules: &'r Scenario,
    kind: &'r Kind,
    body: BodyId,
}

impl<'r> Channel<'r> {
    /// Returns the stages that a request must pass if nobody stops it.
    fn stages(self, cost: Money) -> impl Iterator<Item = &'r Stage> {
        let mut is_accepted = false;
        let stages = self
            .kind
            .route
            .iter()
            .filter(move |stage| stage.guard.holds(cost) && stage.optional.is_none());
        stages.take_while(move |stage| {
            !std::mem::replace(&mut is_accepted, stage.on_pass == Next::Accept)
        })
    }

    /// Returns whether the body that would approve a request may do so.
    fn is_within_approvers_limit(self, cost: Money) -> bool {
        let by = self.stages(cost).fold(Approvers::default(), |before, stage| {
            before.after(stage, self.body, Ending::Pass)
        });
        by.approved
            .and_then(|body| largest_under(self.rules.bodies[body.idx()].limit))
            .is_none_or(|largest| cost <= largest)
    }
}

/// Returns the most that one request can be paid under a limit.
fn largest_under(limit: Option<Limit>) -> Option<Money> {
    limit?.largest_cost()
}

impl Forecast<'_> {
    /// Returns what members hold against going from one version to another, in units of merit. To
    /// expose all the money for certain is as bad as to ask for all of it.
    pub(crate) fn fear_of_exposure(
        &self,
        versions: [VersionId; 2],
        ForecastBuffers { groups, .. }: &mut ForecastBuffers,
    ) -> f64 {
        let fear_of_all = strain_under(self.run.in_force, 1.0);
        if !self.finance.treasury.is_limited()
            || self.finance.treasury.at_hand() == Money(0)
            || fear_of_all <= 0.0
        {
            return 0.0;
        }

        let [old, new] = versions.map(|version| self.run.day_zero.version(version));
        let mut largest_rise = 0.0_f64;
        for (old_kind, new_kind) in
            old.kinds.iter().zip(&new.kinds).filter(|(_, kind)| kind.pays_out)
        {
            let bodies = (0..new.bodies.len()).map(BodyId::at);
            for body in bodies.clone().filter(|body| new_kind.admission.is_open_to(*body)) {
                let after = self.exposure(Channel { rules: new, kind: new_kind, body }, groups);
                // A body that could not ask before is compared with those that could.
                let could_ask = |body: BodyId| old_kind.admission.is_open_to(body);
                let peers = bodies
                    .clone()
                    .filter(|peer| if could_ask(body) { *peer == body } else { could_ask(*peer) });
                let before = peers.map(|body| {
                    self.exposure(Channel { rules: old, kind: old_kind, body }, groups)
                });
                let rise = after - before.fold(0.0, f64::max);
                let distrust = self
                    .proposers(new, body)
                    .map(|party| self.members.table.distrust()[party.idx()])
                    .fold(0.0, f64::max);
                largest_rise = largest_rise.max(rise * (1.0 + distrust));
            }
        }

        fear_of_all * largest_rise
    }

    /// Returns the members of a body under some rules.
    fn proposers<'a>(
        &'a self,
        rules: &'a Scenario,
        body: BodyId,
    ) -> impl Iterator<Item = PartyId> + 'a {
        let is_elected = rules.bodies[body.idx()].elected.is_some();
        let members = rules.bodies[body.idx()]
            .groups
            .iter()
            .flat_map(|group| self.members.members_of(self.run, *group));
        members.filter(move |party| {
            !is_elected || self.bodies.holds_office(self.run, self.members, *party, body)
        })
    }

    /// Returns the largest product of a share of the money at hand and the risk that one request
    /// takes it.
    fn exposure(&self, channel: Channel, groups: &mut Vec<GroupFacts>) -> f64 {
        let most = self.largest_request(channel);
        // The risk is the same within a band of costs, so only the top of each counts.
        let guards = channel
            .kind
            .route
            .iter()
            .flat_map(|stage| [stage.guard.cost_above, stage.guard.cost_at_most]);
        let limits = channel.rules.bodies.iter().map(|body| largest_under(body.limit));
        let tops = guards.chain(limits).flatten().filter(|top| *top < most).chain([most]);
        let exposed = |cost: Money| {
            let share = cost.major() / self.finance.treasury.at_hand().major();
            share * self.risk_of_theft(channel, (cost, share), groups)
        };
        tops.filter(|cost| channel.is_within_approvers_limit(*cost))
            .map(exposed)
            .fold(0.0, f64::max)
    }

    /// Returns the most that one request could be paid, whoever approves it.
    fn largest_request(&self, Channel { rules, kind, body }: Channel) -> Money {
        let reserve =
            rules.organisation.treasury.reserve.filter(|_| !kind.uses_reserve).unwrap_or_default();
        let spendable = Money(self.finance.treasury.at_hand().0.saturating_sub(reserve.0));
        let wallet = rules.bodies[body.idx()]
            .wallet
            .map(|wallet| wallet.amount.max(self.finance.treasury.wallet_of(body)));
        let of_cell = rules.cells.iter().find(|cell| cell.body == body).and_then(|cell| cell.limit);
        [wallet, largest_under(kind.limit), largest_under(of_cell)]
            .into_iter()
            .flatten()
            .fold(spendable, Money::min)
    }

    /// Returns the probability that a theft of this cost and share of the money passes its route.
    fn risk_of_theft(
        &self,
        channel: Channel,
        (cost, share): (Money, f64),
        groups: &mut Vec<GroupFacts>,
    ) -> f64 {
        let Channel { rules, body: own, .. } = channel;
        let is_team = self.proposers(rules, own).nth(MAX_TEAM_SIZE).is_none()
            || rules.cells.iter().any(|cell| cell.body == own);
        let is_own = |party: &PartyId| {
            let body = &rules.bodies[own.idx()];
            body.groups.contains(&self.members.table.group()[party.idx()])
                && (body.elected.is_none()
                    || self.bodies.holds_office(self.run, self.members, *party, own))
        };
        let (mut risk, mut most_insiders) = (1.0, 1);
        for stage in channel
            .stages(cost)
            .filter(|stage| !matches!(stage.on_block, Next::Continue | Next::Accept))
        {
            let Some(body) =
                stage.decider.body(own).filter(|_| stage.mechanism.asks() != Asks::Nothing)
            else {
                continue;
            };
            let (n_seats, reach) =
                self.seats_and_reach(rules, (stage, body), 1.0 / urgency_under(rules, share, 0.0));
            let n_to_stop = self.n_to_stop(rules, (stage, body), (n_seats, reach), groups);
            let n_to_pass = (n_seats + 1)
                .saturating_sub(n_to_stop)
                .min(self.fewest_holders_of_majority(rules, (stage, body)));
            let n_own = self
                .would_sit(rules, (stage, body))
                .filter(is_own)
                .take(if is_team { usize::MAX } else { 1 })
                .count();
            let n_insiders = u32::try_from(n_own).unwrap_or(u32::MAX).min(n_to_pass);
            most_insiders = most_insiders.max(n_insiders);
            let is_agreed = chance_outsiders_collude(n_to_pass - n_insiders);
            let is_missed = match stage.mechanism.asks() {
                Asks::Objection => {
                    chance_to_miss_large_theft(n_seats - n_insiders, reach, n_to_stop)
                }
                Asks::Nothing | Asks::Ballot | Asks::Consent | Asks::Choice(_) => 0.0,
            };
            risk *= is_agreed.max(is_missed);
        }
        risk * chance_colleagues_collude(most_insiders - 1)
    }

    /// Returns how many members of the largest weight would carry a vote; any number under another
    /// rule.
    fn fewest_holders_of_majority(&self, rules: &Scenario, (stage, body): (&Stage, BodyId)) -> u32 {
        let Mechanism::Vote(vote) = &stage.mechanism else { return u32::MAX };
        let weights = self
            .vote_weights(stage, self.would_sit(rules, (stage, body)))
            .map(|(_, weight)| weight.0 as f64);
        let (total, largest) = weights
            .fold((0.0, 1.0_f64), |(total, largest), weight| (total + weight, largest.max(weight)));
        ((vote.majority.share().value() * total / largest) as u32).saturating_add(1)
    }
}
