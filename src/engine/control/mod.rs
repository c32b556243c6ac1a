//! Who can carry or block a decision over its whole route, computed from the rules. No time is
//! simulated.
//!
//! A route is divided into *bands* of cost that take the same stages. For each kind of decision and
//! band, `proposal_case` joins the voting games of the stages into one [`Compound`] game. Start
//! with `procedures` in this file, which does so with the initial members and weights of run 0.
//! `caveats` lists what a game assumes.
//!
//! Formal power is each member's Shapley value, averaged over the routes by the money that they
//! pay. `flows` estimates that money for each stream and band, and `payable` cuts it to the
//! spending controls. `request` builds the game of getting a request paid, with `delegation` for
//! delegated votes and `stand_ins` for elected seats. `formal_power` takes the mean, and
//! `known_games` caches solved games. `by_body` divides the result among bodies, and `scope` finds
//! what the measure leaves out. `step_seats` has the seats of the first day, for the counts that
//! reports take from the rules.
//!
//! For attacks, `payments` finds the smallest rings that can have a request paid, against all
//! others and with their silence, and `totals` how much the limits allow.
//!
//! A *way* is the list of stages that a request of one kind and cost passes. Large games are
//! sampled, and equal games get equal samples.
//!
//! ```
//! # use folkmoot_engine::{control, scenario::{PRESETS, Scenario}};
//! let scenario = Scenario::parse("partnership", PRESETS[0].text)?;
//! let procedures = control::procedures(&scenario);
//! let dearest = procedures.iter().find(|it| it.stages.len() == 3).expect("core, review and vote");
//! // All four of the core team, and three of the six partners to dismiss any objection.
//! assert_eq!(dearest.control.as_ref().map(|control| control.carry.smallest.len()), Ok(7));
//! # Ok::<(), folkmoot_engine::scenario::Problems>(())
//! ```

pub mod by_body;
mod caveats;
mod delegation;
pub mod flows;
pub(crate) mod formal_power;
pub(crate) mod known_games;
mod meeting_terms;
mod payable;
mod payments;
mod proposal_case;
mod request;
pub mod scope;
mod stand_ins;
pub mod step_seats;
mod totals;

pub use crate::scenario::cost_band::{CostBand, bands};
pub use {
    payments::{Payers, Payment, Silence},
    totals::{Total, Totals},
};

use crate::engine::Simulation;
use crate::scenario::{Pays, Scenario, SpendingControl};
use crate::world::World;
pub(crate) use flows::has_proposers;
use folkmoot_base::power::{Acts, Compound, Estimate, PowerTable};
use folkmoot_base::random::{Key, Purpose, RandomSource};
use folkmoot_base::rules::Stage;
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{BodyId, GroupId, KindId, Money, PartyId, SourceId, StageId, Weight};
use proposal_case::ProposalCase;

/// The reason given for not analysing costs above the largest possible payment.
pub const ABOVE_LIMIT: &str =
    "nobody can have it paid, because it costs more than a limit or a wallet allows";

/// The reason given for not analysing a route on which a body has no members.
pub const NO_MEMBERS: &str = "nobody can decide it yet, because a body on its way has no members";

/// The prefix of every reason for which a voting game exists but is not analysed.
pub const NOT_COMPUTED: &str = "this is not computed";

/// The stages that one kind and size of decision passes, and who controls the outcome.
#[derive(Clone, Debug)]
pub struct Procedure {
    /// The kind of decision.
    pub kind: KindId,
    /// The range of costs that take these stages.
    pub band: CostBand,
    /// The proposing team, if it decides in a stage itself, stands aside as a beneficiary, or has
    /// its own limit or wallet; otherwise `None`.
    pub own: Option<BodyId>,
    /// An example proposer who must stand aside in some stage, the first of its group; `None` for a
    /// motion, or for proposers who need not stand aside.
    pub proposer: Option<PartyId>,
    /// The stages that the proposal may enter when everybody takes a side, in the order of the
    /// route. Stages behind one that is no voting game are left out.
    pub stages: Vec<StageId>,
    /// The stages in which silence makes the proposal lapse and go on by another way. The game
    /// leaves that way out.
    pub bypassed: Vec<StageId>,
    /// What the game assumes or leaves out, as clauses.
    pub notes: Vec<&'static str>,
    /// Who can carry or stop the decision, or a clause that says why this is unknown.
    pub control: Result<Control, &'static str>,
    /// Who can carry or stop the decision if electors seat whoever does their will; `None` for a
    /// motion, for costs that cannot be paid, or if no deciding body on the way is elected.
    pub by_election: Option<Result<Control, &'static str>>,
    /// The stream of proposals that was analysed on behalf of all streams that take this way.
    pub source: SourceId,
    /// The subject of the motion; `None` for an ordinary proposal.
    pub motion: Option<Motion>,
    /// Groups that stand aside somewhere on the way, by name or because they benefit.
    pub recused: Vec<GroupId>,
    /// The most that one proposal can be paid this way and the control that says so; `None` where
    /// the band is the only bound.
    pub largest_payment: Option<(Money, SpendingControl)>,
    /// The way of a proposal that exceeds the limit of the body that approves it; `None` unless
    /// that limit refers to a later stage.
    pub referral: Option<Referral>,
}

/// The later stage to which a proposal goes if it exceeds a body's spending limit, and who controls
/// the outcome then.
#[derive(Clone, Debug)]
pub struct Referral {
    /// The body whose limit is exceeded.
    pub body: BodyId,
    /// The stage to which the proposal goes.
    pub stage: StageId,
    /// Who controls the outcome, or why that cannot be computed.
    pub control: Result<Control, &'static str>,
}

/// A motion to dismiss, suspend or reinstate a member, to remove a member from a body, to confirm
/// an appointment, or to change the rules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Motion {
    /// The body from which the accused is removed; `None` for any other motion.
    pub removal_from: Option<BodyId>,
    /// The accused, as an example of all members with the same seats; `None` if nobody is accused,
    /// or the accused has no seat on the way.
    pub accused: Option<PartyId>,
    /// Whether the motion changes the rules; nobody is accused then.
    pub is_amendment: bool,
}

/// Who can carry a decision against all others, and who can stop it.
#[derive(Clone, Debug)]
pub struct Control {
    /// The number of parties with a seat in any of the stages.
    pub n_parties: usize,
    /// The coalitions that can carry the decision.
    pub carry: Coalitions,
    /// The coalitions that can stop the decision.
    pub stop: Coalitions,
    /// The bodies that take part in the game, each with its participating members.
    pub bodies: Vec<(BodyId, Vec<PartyId>)>,
    /// Whether any stage is decided by a panel drawn by lot, so that a smaller coalition may win
    /// with luck.
    pub has_panel: bool,
    /// The compound voting game of the route, for further analysis.
    pub game: Compound,
}

/// The members, groups and smallest coalition that can force an outcome against all others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Coalitions {
    /// The parties that can each force the outcome alone.
    pub parties: Vec<PartyId>,
    /// The indices of the scenario's groups that can each force the outcome by acting as one.
    pub groups: Vec<usize>,
    /// The parties of the smallest coalition found, in order of id.
    pub smallest: Vec<PartyId>,
    /// Whether `smallest` is proven minimal; `false` if the search was given up.
    pub is_proven: bool,
}

/// Returns a procedure for each kind of decision that has a stream of proposals and each band of
/// cost, or several if the proposer matters. A band of only zero cost is skipped unless a stream's
/// median cost is zero. Motions follow the other procedures of their kind. No power index is
/// computed.
pub fn procedures(scenario: &Scenario) -> Vec<Procedure> {
    let sim = Simulation::new(scenario, 0);

    let mut all = Vec::new();
    for (idx, kind) in scenario.kinds.iter().enumerate() {
        let of_kind = (0..scenario.sources.len())
            .map(SourceId::at)
            .filter(|id| scenario.sources[id.idx()].kind.idx() == idx);
        let (motions, mut sources): (Vec<SourceId>, Vec<SourceId>) =
            of_kind.partition(|id| scenario.sources[id.idx()].is_motion);
        // The rules are the same with an adversary and without.
        let is_honest = |source: &SourceId| !scenario.sources[source.idx()].is_attack();
        if sources.iter().any(is_honest) {
            sources.retain(is_honest);
        }
        // Streams that nobody feeds yet only stand in where there is no other.
        let is_fed = |source: &SourceId| !scenario.is_dormant(*source);
        if sources.iter().any(is_fed) {
            sources.retain(is_fed);
        }
        // Of the sources that share a procedure the first is analysed, and only one that pays shows
        // the limits.
        sources.stable_sort_by_key(|source| scenario.sources[source.idx()].pays == Pays::Nothing);
        let may_be_free =
            sources.iter().any(|source| scenario.sources[source.idx()].cost.median() <= 0.0);
        for band in bands(&kind.route)
            .into_iter()
            .filter(|band| may_be_free || band.at_most != Some(Money(0)))
        {
            let mut cases: Vec<_> = sources
                .iter()
                .flat_map(|id| ProposalCase::new(sim.world(), *id, band).by_proposer())
                .collect();
            cases.stable_sort_by_key(ProposalCase::key);
            cases.dedup_by_key(|case| case.key());
            all.extend(cases.iter().map(ProposalCase::analyse_procedure));
        }

        let (amendments, motions): (Vec<SourceId>, Vec<SourceId>) =
            motions.into_iter().partition(|source| scenario.moves_amendments(*source));
        let cases = motions
            .into_iter()
            .flat_map(|source| ProposalCase::of_motion(sim.world(), source).by_accused());
        all.extend(cases.map(|case| case.analyse_procedure()));

        let mut cases: Vec<_> = amendments
            .into_iter()
            .map(|id| ProposalCase::of_motion(sim.world(), id).by_own_cell())
            .collect();
        cases.stable_sort_by_key(ProposalCase::key);
        cases.dedup_by_key(|case| case.key());
        all.extend(cases.iter().map(ProposalCase::analyse_procedure));
    }
    all
}

/// Returns the procedure of a motion from which nobody stands aside.
pub fn motion(world: &World, source: SourceId) -> Procedure {
    ProposalCase::of_motion(world, source).analyse_procedure()
}

/// Returns the procedure of a motion against one member.
pub fn motion_against(world: &World, source: SourceId, accused: PartyId) -> Procedure {
    ProposalCase::of_motion(world, source).without(accused).analyse_procedure()
}

/// Returns the votes in the weight of a seat or of a side, without the fraction that stands for the
/// chair's casting vote.
pub fn without_casting_vote(stage: &Stage, weight: Weight) -> Weight {
    if stage.chair.is_some() { Weight(weight.0 - weight.0 % Weight::ONE.0) } else { weight }
}

impl Procedure {
    /// Returns the Shapley-Shubik index of each group of the scenario, 0 to 1; `None` where there
    /// is no game.
    pub fn by_group(&self, scenario: &Scenario) -> Option<Vec<Estimate>> {
        let control = self.control.as_ref().ok()?;
        let mut shares = vec![Estimate::exact(0.0); scenario.groups.len()];
        let mut groups = control.groups(scenario);
        groups.dedup();
        if let [only] = groups[..] {
            shares[only] = Estimate::exact(1.0);
        } else {
            let power = control.power(scenario);
            groups.into_iter().for_each(|group| shares[group] = power.groups[group].shapley_shubik);
        }
        Some(shares)
    }
}

impl Control {
    /// Computes all power indices, by party and by group of the scenario; this may take seconds.
    /// Equal games get equal samples.
    pub fn power(&self, scenario: &Scenario) -> PowerTable {
        let mut stream =
            RandomSource::new(scenario.seed, 0).stream(Purpose::Coalition, Key::NONE, Key::NONE, 0);
        self.game.power(&self.groups(scenario), &mut stream)
    }

    /// Returns the index of the group of each party of the game.
    pub fn groups(&self, scenario: &Scenario) -> Vec<usize> {
        self.game.parties().iter().map(|party| scenario.group_of(*party)).collect()
    }
}

impl Coalitions {
    fn from_game(scenario: &Scenario, game: &Compound, acts: Acts) -> Coalitions {
        let (smallest, is_proven) = game.smallest(acts);
        let parties: Vec<PartyId> =
            game.parties().iter().copied().filter(|party| game.can(acts, &[*party])).collect();
        let (smallest, is_proven) =
            parties.first().map_or((smallest, is_proven), |party| (vec![*party], true));
        let groups = game
            .parties()
            .chunk_by(|one, other| scenario.group_of(*one) == scenario.group_of(*other));
        let groups = groups
            .filter(|members| game.can(acts, members))
            .map(|members| scenario.group_of(members[0]))
            .collect();
        Coalitions { parties, groups, smallest, is_proven }
    }
}
