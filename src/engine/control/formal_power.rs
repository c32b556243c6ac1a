//! Formal power: each member's Shapley value in the game of getting a request paid, averaged over
//! routes by the money that they can pay.
//!
//! There are two games. In office, the holders of seats and the delegates play. In the indirect
//! game, electors play in place of those whom they elect, and every holder has its own votes.
//!
//! # Precision
//!
//! A run's voting power is the mean over its days. It is calculated on the first day, whenever one
//! of the scenario's `[changes]` begins or ends, and up to twelve more times if seats or voting
//! weights change.
//!
//! Voting power is exact if a game has at most 4 096 coalitions, where coalitions that differ only
//! in members with the same votes count as one. In a larger game, power is estimated without bias
//! from random orders of the members.
//!
//! # The indirect game
//!
//! A coalition of electors holds the seats that it is sure to win. It can then vote, make requests
//! and judge objections as the holders of those seats could.
//!
//! - **seats of unequal weight:** A coalition that wins only some seats gets those with the fewest
//!   votes.
//! - **staggered terms:** The seats that are filled together form a separate election, unless each
//!   group's seats are capped.
//! - **vacant seats:** The electors are assumed to fill them.
//! - **ex officio members:** Their seats are not elected, so the power stays with them.
//! - **electors who are elected themselves:** Their power passes on to those who elected them.
//! - **`single` ballots:** A vote cannot be split, so a coalition wins at most as many seats as it
//!   has electors. If electors have unequal weights, indirect power is approximate.
//! - **`stv`:** The coalition spreads its votes evenly over its candidates.
//! - **a cap on each group's seats (`per_group_at_most`):** The coalition can seat a group's
//!   candidates only if it includes one of that group's electors, or if the group has none. It also
//!   wins any seats that the cap denies to its opponents.

use super::flows::{Flow, flows, flows_in_scope, weighted};
use super::known_games::KnownGames;
use super::proposal_case::ProposalCase;
use super::request::{Representation, Request};
use crate::world::World;
use folkmoot_base::random::{Key, Purpose, RandomSource};
use folkmoot_base::units::{BodyId, KindId, PartyId};
use std::collections::BTreeMap;

/// Formal power at one moment.
#[derive(Clone, Debug)]
pub(crate) struct FormalPower {
    /// Each group's share of the power in office; the sum is 1.
    pub by_group: Vec<f64>,
    /// Each group's share of the power in the indirect game.
    pub indirect_by_group: Vec<f64>,
    /// By group, the largest share of the money that one member can stop alone, in office or in the
    /// indirect game.
    pub veto_by_group: Vec<f64>,
    /// The largest share of power that one member holds with its false names, in office or in the
    /// indirect game.
    pub top_member: f64,
    /// Whether the values were computed without sampling.
    pub is_exact: bool,
    /// The power over the requests of the report's scope; `None` without a scope, or if none of its
    /// requests can pass.
    pub in_scope: Option<ScopedPower>,
}

/// Formal power over the requests that a report is about.
#[derive(Clone, Debug)]
pub(crate) struct ScopedPower {
    /// The largest share of power that one member holds with its false names, in office or in the
    /// indirect game.
    pub top_member: f64,
    /// Each member's share of the power in office, until the shares are summed into `parts`.
    pub shares: Vec<f64>,
    pub vetoes: Vec<f64>,
    /// The members' values, summed for each seat of the report and each part of that seat.
    pub parts: Vec<Vec<PartValues>>,
}

/// Four figures for one part of a report's seat, such as a group: its number of members, its share
/// of the money, its voting power and its veto share.
pub(crate) type PartValues = [f64; 4];

/// The flows of proposals by which formal power is weighted, under one version of the rules.
#[derive(Clone, Debug)]
pub(crate) struct Flows {
    pub all: Vec<Flow>,
    /// The flows within the report's scope; `None` unless the scope leaves rows out.
    in_scope: Option<Vec<Flow>>,
}

impl Flows {
    pub(crate) fn of(world: &World) -> Flows {
        let partial = world.scenario().scope.as_deref().filter(|scope| !scope.is_whole());
        Flows {
            all: flows(world.rules()),
            in_scope: partial.map(|scope| flows_in_scope(world.rules(), scope)),
        }
    }
}

impl ScopedPower {
    fn of(mut games: Vec<MemberPower>) -> ScopedPower {
        let top_member = games.iter().map(|game| game.top_share).fold(0.0, f64::max);
        let MemberPower { shares, vetoes, .. } = games.swap_remove(0);
        ScopedPower { top_member, shares, vetoes, parts: Vec::new() }
    }
}

/// Each member's formal power, either in office or indirect.
pub(super) struct MemberPower {
    /// Each member's Shapley value; the sum is 1.
    pub shares: Vec<f64>,
    /// The share of the requests that each member can stop alone, by the weights of their routes.
    pub vetoes: Vec<f64>,
    top_share: f64,
    pub is_exact: bool,
    pub is_approximate: bool,
}

/// Returns a cache key that encodes everything that [`measure`] reads of a world, besides random
/// numbers.
pub(crate) fn inputs(world: &World, flows: &[Flow]) -> Vec<u64> {
    let rules = world.rules();
    let seats = world.seats();
    let parties = world.parties();

    let mut inputs = vec![u64::from(world.version().0)];
    inputs.extend(parties.active().iter().map(|is_active| u64::from(*is_active)));
    inputs
        .extend(parties.owner().iter().map(|owner| owner.map_or(u64::MAX, |party| party.0.into())));

    for (id, body) in (0..).map(BodyId::at).zip(&rules.bodies) {
        inputs.extend(seats.members(id).map(|party| u64::from(party.0)).chain([u64::MAX]));
        if let Some(election) = &body.elected {
            inputs.extend(
                seats.chairs(election.by).map(world.elector_weights(election)).chain([u64::MAX]),
            );
        }
    }

    for (id, kind) in (0..).map(KindId::at).zip(&rules.kinds) {
        inputs.extend(
            world
                .delegates(id)
                .iter()
                .map(|delegate| delegate.map_or(u64::MAX, |party| party.0.into())),
        );
        if let Some(least) = kind.admission.holding {
            inputs.extend(parties.tokens().iter().map(|tokens| u64::from(*tokens >= least)));
        }
    }

    for flow in flows.chunk_by(|one, next| one.source == next.source).map(|of_source| &of_source[0])
    {
        inputs.push(flow.is_open(world).into());
        for stage in ProposalCase::new(world, flow.source, flow.band).all_stages() {
            inputs.extend(
                seats
                    .holders(seats.row_of(flow.source, stage), parties.active())
                    .map(|(.., weight)| weight.0),
            );
        }
    }

    inputs
}

/// Measures formal power under the rules and seats of this moment; `None` if no request can pass.
pub(crate) fn measure(world: &World, flows: &Flows, known: &mut KnownGames) -> Option<FormalPower> {
    let games = both_games(world, &flows.all, known)?;
    let in_office = &games[0];
    let indirect = &games[games.len() - 1];

    let mut veto_by_group = vec![0.0_f64; world.scenario().groups.len()];
    for (share, group) in
        games.iter().flat_map(|game| game.vetoes.iter().zip(world.parties().group()))
    {
        veto_by_group[group.idx()] = share.max(veto_by_group[group.idx()]);
    }
    let mut power = FormalPower {
        by_group: in_office.by_group(world),
        indirect_by_group: indirect.by_group(world),
        veto_by_group,
        top_member: in_office.top_share.max(indirect.top_share),
        is_exact: in_office.is_exact && indirect.is_exact,
        in_scope: None,
    };

    if world.scenario().scope.is_some() {
        let games =
            flows.in_scope.as_ref().map_or(Some(games), |own| both_games(world, own, known));
        power.is_exact &= games.iter().flatten().all(|game| game.is_exact);
        power.in_scope = games.map(ScopedPower::of);
    }
    Some(power)
}

/// Returns power in office, followed by indirect power if elections or delegation can make a
/// difference. Returns `None` if no request can pass.
pub(super) fn both_games(
    world: &World,
    flows: &[Flow],
    known: &mut KnownGames,
) -> Option<Vec<MemberPower>> {
    let routes = distinct_routes(world, &weighted(world, flows.iter()));
    let in_office = MemberPower::of(world, &routes, Representation::InOffice, known)?;
    let differs = routes.iter().any(|(case, _)| Request::has_representatives(case));
    let indirect =
        differs.then(|| MemberPower::of(world, &routes, Representation::Indirect, known)).flatten();
    Some([in_office].into_iter().chain(indirect).collect())
}

/// Groups the flows that have the same voting game, and returns one case for each group, with the
/// sum of its weights.
pub(super) fn distinct_routes<'w>(
    world: &'w World<'w>,
    flows: &[(&'w Flow, f64)],
) -> Vec<(ProposalCase<'w>, f64)> {
    let mut keys = Vec::new();
    let mut routes = Vec::new();
    for (flow, weight) in flows {
        let case = ProposalCase::of_flow(world, flow);
        let key = case.deciders();
        let at = keys.iter().position(|known| *known == key).unwrap_or_else(|| {
            keys.push(key);
            routes.push((case, 0.0));
            routes.len() - 1
        });
        routes[at].1 += weight;
    }
    routes
}

impl MemberPower {
    /// Returns the members' power as a weighted mean over the routes on which something can pass;
    /// `None` if there is no such route.
    pub(crate) fn of(
        world: &World,
        routes: &[(ProposalCase, f64)],
        representation: Representation,
        known: &mut KnownGames,
    ) -> Option<MemberPower> {
        let n_members = world.parties().active().len();
        let mut power = MemberPower {
            shares: vec![0.0; n_members],
            vetoes: vec![0.0; n_members],
            top_share: 0.0,
            is_exact: true,
            is_approximate: false,
        };

        let mut total = 0.0;
        let mut contenders = Vec::<PartyId>::new();
        for (case, weight) in routes {
            let Some((game, is_approximate)) = Request::new(case, representation).game() else {
                continue;
            };

            // Equal games get equal samples.
            let start = u64::from(world.now().0) << 32;
            let random = RandomSource::new(world.scenario().seed, world.replicate());
            let mut stream = random.stream(Purpose::Coalition, Key::NONE, Key::NONE, start);
            let (found, can_stop) = known.power(&game, &mut stream);

            for (party, (share, can_stop)) in
                game.parties().iter().zip(found.shares.iter().zip(can_stop))
            {
                power.shares[party.idx()] += weight * share;
                power.vetoes[party.idx()] += weight * f64::from(can_stop);
            }
            contenders.extend(found.contenders.iter().map(|player| game.parties()[*player]));
            power.is_exact &= found.is_exact;
            power.is_approximate |= is_approximate;
            total += weight;
        }

        power.shares.iter_mut().chain(&mut power.vetoes).for_each(|sum| *sum /= total);

        let mut by_owner = BTreeMap::new();
        for (owner, share) in world.parties().owner().iter().zip(&power.shares) {
            if let Some(owner) = owner {
                *by_owner.entry(*owner).or_insert(power.shares[owner.idx()]) += share;
            }
        }
        let shares = contenders.iter().map(|party| power.shares[party.idx()]);
        power.top_share = shares.chain(by_owner.into_values()).fold(0.0, f64::max);

        (total > 0.0).then_some(power)
    }

    pub(crate) fn by_group(&self, world: &World) -> Vec<f64> {
        let mut by_group = vec![0.0; world.scenario().groups.len()];
        self.shares
            .iter()
            .zip(world.parties().group())
            .for_each(|(share, group)| by_group[group.idx()] += share);
        by_group
    }
}
