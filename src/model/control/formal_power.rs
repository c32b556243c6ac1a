//! Formal power: the Shapley-Shubik index over whole routes, averaged with the money that is asked for on each.
//!
//! Where a proposal passes although nobody acts, its proposers are one more player whose support is needed. A route that is no
//! voting game, such as a funding round, gives each of its stages an equal part, which the seats share by voting weight.

use super::proposal_case::ProposalCase;
use super::{CostBand, bands};
use crate::scenario::Scenario;
use crate::world::World;
use folkmoot_base::dice::Stream;
use folkmoot_base::power::Compound;
use folkmoot_base::units::{Money, PartyId, SourceId};

/// The number of equally likely costs that stand for all that a source asks for.
const N_COST_QUANTILES: u32 = 200;

/// The proposals of one source that take the same stages.
#[derive(Clone, Debug)]
pub(crate) struct Flow {
    pub(super) source: SourceId,
    pub(super) band: CostBand,
    /// The first that any flow has is its weight: money a day, proposals a day, and the share of its source.
    sizes: [f64; 3],
}

/// Formal power at one moment.
#[derive(Clone, Debug)]
pub(crate) struct FormalPower {
    /// By group; the sum is 1.
    pub by_group: Vec<f64>,
    /// The share of the most powerful member.
    pub top_member: f64,
    /// Whether it depends on no random number.
    pub is_exact: bool,
}

/// Power on one route. The proposers have what the seats leave of 1.
struct RouteShares {
    seats: Vec<(PartyId, f64)>,
    contenders: Vec<PartyId>,
    is_exact: bool,
}

/// Returns what is expected to be asked for under these rules, by source and band. The adversary's requests count only where
/// there are no others, so that an attack does not change the weights.
pub(crate) fn flows(rules: &Scenario, hostile: Option<SourceId>) -> Vec<Flow> {
    let mut flows = Vec::new();
    for (id, source) in (0..).map(SourceId).zip(&rules.sources).filter(|(_, source)| !source.is_motion) {
        let rate = if Some(id) == hostile { 0.0 } else { source.per_day };
        let quantile = |step: u32| source.cost.quantile((f64::from(step) + 0.5) / f64::from(N_COST_QUANTILES)).max(0.0);
        let costs = (0..N_COST_QUANTILES).map(|step| Money((quantile(step) * Money::MAJOR as f64) as u64));
        let is_payable = |cost: &Money| rules.largest_payment(source, *cost).is_none_or(|(most, _)| *cost <= most);
        let costs: Vec<Money> = costs.filter(is_payable).collect();
        let kind = &rules.kinds[source.kind.idx()];
        for band in bands(&kind.route) {
            let within = || costs.iter().filter(|cost| band.contains(**cost));
            let money = if kind.moves_money { within().map(|cost| cost.major()).sum() } else { 0.0 };
            let n = within().count() as f64;
            flows.extend((n > 0.0).then_some(Flow { source: id, band, sizes: [rate * money, rate * n, n] }));
        }
    }
    flows
}

impl Flow {
    /// Returns the money asked for each day; 0 while nobody can propose.
    pub(super) fn money(&self, world: &World) -> f64 {
        self.proposers(world).next().map_or(0.0, |_| self.sizes[0])
    }

    /// Returns the members who may propose now; none if nobody is there to do the work.
    fn proposers<'w>(&self, world: &'w World) -> impl Iterator<Item = PartyId> + 'w {
        let source = &world.rules().sources[self.source.idx()];
        let is_open = source.cell().is_none_or(|cell| world.teams()[cell.idx()].is_open);
        world.seats().members(source.body).filter(move |party| is_open && world.parties().active()[party.idx()])
    }
}

/// Returns everything that [`measure`] reads of a world, besides random numbers.
pub(crate) fn inputs(world: &World, flows: &[Flow]) -> Vec<u64> {
    let mut inputs = vec![u64::from(world.version().0)];
    for flow in flows.chunk_by(|one, next| one.source == next.source).map(|of_source| &of_source[0]) {
        inputs.extend(flow.proposers(world).map(|party| u64::from(party.0)).chain([u64::MAX]));
        let case = ProposalCase::new(world, flow.source, flow.band);
        for stage in case.all_stages() {
            let holders = world.seats().holders(world.seats().row_of(flow.source, stage), world.parties().active());
            inputs.extend(holders.flat_map(|(_, party, weight)| [u64::from(party.0), weight.0]).chain([u64::MAX]));
        }
    }
    inputs
}

/// Measures formal power under the rules and seats of this moment; `None` if no proposal can pass.
pub(crate) fn measure(world: &World, flows: &[Flow], stream: &mut Stream) -> Option<FormalPower> {
    let mut routes = Vec::new();
    let mut live = Vec::new();
    for flow in flows.iter().filter(|flow| flow.proposers(world).next().is_some()) {
        let case = ProposalCase::new(world, flow.source, flow.band);
        let key = case.deciders();
        let at = routes.iter().position(|(known, _)| *known == key).unwrap_or_else(|| {
            routes.push((key, route_shares(&case, stream)));
            routes.len() - 1
        });
        live.extend(routes[at].1.is_some().then_some((flow, at)));
    }
    let totals = [0, 1, 2].map(|size| (size, live.iter().map(|(flow, _)| flow.sizes[size]).sum::<f64>()));
    let (size, total) = totals.into_iter().find(|(_, total)| *total > 0.0)?;
    let parties = world.parties();
    let (mut by_member, mut contenders) = (vec![0.0; parties.active().len()], Vec::new());
    for (flow, route) in live.iter().filter_map(|(flow, at)| Some((flow, routes[*at].1.as_ref()?))) {
        let weight = flow.sizes[size] / total;
        route.seats.iter().for_each(|(party, share)| by_member[party.idx()] += weight * share);
        // Rounding must not leave the proposers a trace of power.
        let rest = 1.0 - route.seats.iter().map(|(_, share)| share).sum::<f64>();
        if rest > 1e-9 {
            let each = weight * rest / flow.proposers(world).count() as f64;
            flow.proposers(world).for_each(|party| by_member[party.idx()] += each);
            contenders.extend(flow.proposers(world).next());
        }
        contenders.extend(&route.contenders);
    }
    let mut by_group = vec![0.0; world.scenario().groups.len()];
    by_member.iter().zip(parties.group()).for_each(|(share, group)| by_group[group.idx()] += share);
    Some(FormalPower {
        by_group,
        top_member: contenders.iter().map(|party: &PartyId| by_member[party.idx()]).fold(0.0, f64::max),
        is_exact: routes.iter().flat_map(|(_, route)| route).all(|route| route.is_exact),
    })
}

/// Returns `None` if nothing can pass.
fn route_shares(case: &ProposalCase, stream: &mut Stream) -> Option<RouteShares> {
    match case.game() {
        Ok(game) => {
            let found = game.quick_shapley(case.passes_in_silence(), stream);
            Some(RouteShares {
                seats: game.parties().iter().copied().zip(found.shares).collect(),
                contenders: found.contenders.iter().map(|player| game.parties()[*player]).collect(),
                is_exact: found.is_exact,
            })
        }
        Err(Compound::NEVER) => None,
        Err(Compound::ALWAYS) => Some(RouteShares { seats: Vec::new(), contenders: Vec::new(), is_exact: true }),
        Err(_) => shares_by_weight(case),
    }
}

fn shares_by_weight(case: &ProposalCase) -> Option<RouteShares> {
    let weighed = |stage| {
        let seats = case.stage_participants(stage, false).seats;
        let total: f64 = seats.iter().map(|(_, seat)| seat.weight.votes()).sum();
        (total > 0.0).then_some((seats, total))
    };
    let stages: Vec<_> = case.regular_stages().filter_map(weighed).collect();
    let n_parts = (stages.len() + usize::from(case.passes_in_silence())) as f64;
    let seats: Vec<(PartyId, f64)> = stages
        .iter()
        .flat_map(|(seats, total)| seats.iter().map(move |(party, seat)| (*party, seat.weight.votes() / total / n_parts)))
        .collect();
    (n_parts > 0.0).then(|| RouteShares { contenders: seats.iter().map(|(party, _)| *party).collect(), seats, is_exact: true })
}
