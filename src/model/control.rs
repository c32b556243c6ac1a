//! Who can carry or block a decision over its whole route: the [`Compound`] game of every kind and size of decision, with the
//! initial members and weights of run 0. No time is simulated.
//!
//! ```
//! # use folkmoot_model::{control, scenario::{PRESETS, Scenario}};
//! let scenario = Scenario::parse("partnership", PRESETS[0].text)?;
//! let procedures = control::procedures(&scenario);
//! let dearest = procedures.iter().find(|it| it.stages.len() == 3).expect("core, review and vote");
//! // All four of the core team, and four of the six partners.
//! assert_eq!(dearest.control.as_ref().map(|control| control.carry.smallest.len()), Ok(8));
//! # Ok::<(), folkmoot_model::scenario::Problems>(())
//! ```

use crate::engine::Simulation;
use crate::scenario::Scenario;
use crate::world::World;
use folkmoot_base::dice::{Dice, Key, Purpose};
use folkmoot_base::power::{Acts, Assembly, Compound, Estimate, PowerTable, Seat, Seating};
use folkmoot_base::rules::election::Election;
use folkmoot_base::rules::route::{Decider, Judge};
use folkmoot_base::rules::{Asks, Ending, Facts, Next, Route, Stage};
use folkmoot_base::units::{BodyId, KindId, Money, PartyId, SourceId, StageId, Ticks};
use serde::Serialize;

/// Costs that go through the same stages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct CostBand {
    /// They are above this; `None` from nothing on.
    pub above: Option<Money>,
    /// They are at most this; `None` for no limit.
    pub at_most: Option<Money>,
}

impl CostBand {
    /// One of them.
    pub fn cost(&self) -> Money {
        self.at_most.unwrap_or(Money(self.above.map_or(1, |above| above.0.saturating_add(1))))
    }

    /// Whether this is one of them.
    pub fn contains(&self, cost: Money) -> bool {
        self.above.is_none_or(|above| cost > above) && self.at_most.is_none_or(|most| cost <= most)
    }
}

/// The way of one kind and size of decision.
#[derive(Clone, Debug)]
pub struct Procedure {
    /// The kind.
    pub kind: KindId,
    /// The size.
    pub band: CostBand,
    /// The team that asks, where it decides for itself on the way.
    pub own: Option<BodyId>,
    /// Who asks, where that costs it a seat on the way: the first of its group, as an example.
    pub proposer: Option<PartyId>,
    /// The stages that it may enter when everybody takes a side, in the order of the route; none behind one that is no game.
    pub stages: Vec<StageId>,
    /// Those of them from which silence leads another way, as it lets them lapse. The game leaves that out.
    pub bypassed: Vec<StageId>,
    /// What the game assumes or leaves out, as clauses.
    pub notes: Vec<&'static str>,
    /// Who can do what, or why that cannot be said, as a clause.
    pub control: Result<Control, &'static str>,
    /// The same where electors seat whoever does their will; `None` where nobody on the way is elected.
    pub by_election: Option<Result<Control, &'static str>>,
}

/// Who can carry a decision against all others, and who can stop it.
#[derive(Clone, Debug)]
pub struct Control {
    /// Parties with a seat on the way.
    pub n_parties: usize,
    /// Who can carry it.
    pub carry: Coalitions,
    /// Who can stop it.
    pub stop: Coalitions,
    /// The bodies whose members play, each with those who do.
    pub bodies: Vec<(BodyId, Vec<PartyId>)>,
    /// Whether a panel is drawn on the way: with luck, fewer are enough.
    pub has_panel: bool,
    /// The game, for any other question.
    pub game: Compound,
}

/// Who is sure to have its way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Coalitions {
    /// Each of these alone.
    pub parties: Vec<PartyId>,
    /// Each of these groups of the scenario, acting as one.
    pub groups: Vec<usize>,
    /// One smallest coalition, in order.
    pub smallest: Vec<PartyId>,
    /// Whether none is smaller; if not, the search was given up.
    pub is_proven: bool,
}

/// The bands of a route, cheapest first; every cost is in one.
pub fn bands(route: &Route) -> Vec<CostBand> {
    let limits = route.iter().flat_map(|stage| [stage.guard.cost_above, stage.guard.cost_at_most]).flatten();
    let divides =
        |at: &Money| route.iter().any(|stage| stage.guard.holds(*at) != stage.guard.holds(Money(at.0.saturating_add(1))));
    let mut limits: Vec<Option<Money>> = limits.filter(divides).map(Some).chain([None]).collect();
    limits.sort_unstable();
    limits.dedup();
    limits.push(None);
    limits.windows(2).map(|pair| CostBand { above: pair[0], at_most: pair[1] }).collect()
}

/// One for each kind that somebody proposes and each band; more where it matters who asks. No index is computed.
pub fn procedures(scenario: &Scenario) -> Vec<Procedure> {
    let sim = Simulation::new(scenario, 0);
    let hostile = scenario.organisation.adversary.as_ref().map(|adversary| adversary.source);
    let mut all = Vec::new();
    for (idx, kind) in scenario.kinds.iter().enumerate() {
        let of_kind = |source: &SourceId| scenario.sources[source.idx()].kind.idx() == idx;
        let mut sources: Vec<SourceId> = (0..scenario.sources.len()).map(SourceId::at).filter(of_kind).collect();
        // The rules are the same with an adversary and without.
        if sources.len() > 1 {
            sources.retain(|source| Some(*source) != hostile);
        }
        let may_be_free = sources.iter().any(|source| scenario.sources[source.idx()].cost.median() <= 0.0);
        for cost_band in bands(&kind.route).into_iter().filter(|cost_band| may_be_free || cost_band.at_most != Some(Money(0))) {
            let mut cases = Vec::new();
            for &source in &sources {
                let motion = ProposalCase {
                    scenario,
                    world: sim.world(),
                    route: &kind.route,
                    proposal_source: source,
                    cost_band,
                    proposer: None,
                };
                let stages = motion.compound_game(false).0;
                let is_own = stages.iter().any(|(stage, _)| kind.route[stage.idx()].decider == Decider::OwnCell);
                let own = is_own.then_some(scenario.sources[source.idx()].body);
                cases.extend(motion.proposer_set(&stages).into_iter().map(|proposer| (own, ProposalCase { proposer, ..motion })));
            }
            cases.sort_by_key(|(own, motion)| (motion.proposer, *own));
            cases.dedup_by_key(|(own, motion)| (motion.proposer, *own));
            all.extend(cases.iter().map(|(own, motion)| motion.analyse_procedure(*own)));
        }
    }
    all
}

impl Procedure {
    /// The Shapley-Shubik index of each group of the scenario, 0 to 1; `None` where there is no game.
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
    /// All indices, by party and by group of the scenario; this may take seconds. Equal games get equal samples.
    pub fn power(&self, scenario: &Scenario) -> PowerTable {
        let mut stream = Dice::new(scenario.seed, 0).stream(Purpose::Coalition, Key::NONE, Key::NONE, 0);
        self.game.power(&self.groups(scenario), &mut stream)
    }

    /// The group of each party of the game.
    pub fn groups(&self, scenario: &Scenario) -> Vec<usize> {
        self.game.parties().iter().map(|party| scenario.group_of(*party)).collect()
    }
}

impl Coalitions {
    fn from_game(scenario: &Scenario, game: &Compound, acts: Acts) -> Coalitions {
        let (smallest, is_proven) = game.smallest(acts);
        let parties: Vec<PartyId> = game.parties().iter().copied().filter(|party| game.can(acts, &[*party])).collect();
        let (smallest, is_proven) = parties.first().map_or((smallest, is_proven), |party| (vec![*party], true));
        let groups = game.parties().chunk_by(|one, other| scenario.group_of(*one) == scenario.group_of(*other));
        let groups = groups.filter(|members| game.can(acts, members)).map(|members| scenario.group_of(members[0])).collect();
        Coalitions { parties, groups, smallest, is_proven }
    }
}

/// What is asked for, and by whom.
#[derive(Clone, Copy)]
struct ProposalCase<'w> {
    scenario: &'w Scenario,
    world: &'w World<'w>,
    route: &'w Route,
    proposal_source: SourceId,
    cost_band: CostBand,
    proposer: Option<PartyId>,
}

impl ProposalCase<'_> {
    fn analyse_procedure(&self, own: Option<BodyId>) -> Procedure {
        let (stages, control) = self.find_coalitions(false);
        let is_elected = stages.iter().any(|stage| self.election_rule(*stage).is_some());
        let mut notes: Vec<&str> = stages.iter().flat_map(|stage| self.stage_assumptions(*stage)).collect();
        notes.sort_unstable();
        notes.dedup();
        let (kind, by_election) =
            (self.scenario.sources[self.proposal_source.idx()].kind, is_elected.then(|| self.find_coalitions(true).1));
        let bypassed = stages.iter().copied().filter(|stage| self.is_bypassed_by_lapse(*stage)).collect();
        Procedure { kind, band: self.cost_band, own, proposer: self.proposer, stages, bypassed, notes, control, by_election }
    }

    fn find_coalitions(&self, electors_play: bool) -> (Vec<StageId>, Result<Control, &'static str>) {
        let (stages, game) = self.compound_game(electors_play);
        let players = |(stage, assembly): &(StageId, Assembly)| match &assembly.seating {
            Seating::Election(election, electors) => Some((election.by, electors.clone())),
            Seating::Own | Seating::Panel(_) => {
                Some((self.deciding_body(*stage)?, assembly.seats.iter().map(|(party, _)| *party).collect()))
            }
        };
        let control = game.map(|game| Control {
            n_parties: game.parties().len(),
            carry: Coalitions::from_game(self.scenario, &game, Acts::Carry),
            stop: Coalitions::from_game(self.scenario, &game, Acts::Stop),
            bodies: stages.iter().filter_map(players).collect(),
            has_panel: stages.iter().any(|(_, assembly)| matches!(assembly.seating, Seating::Panel(_))),
            game,
        });
        (stages.iter().map(|(stage, _)| *stage).collect(), control)
    }

    /// The stages that it may enter with who sits there, and their game.
    fn compound_game(&self, electors_play: bool) -> (Vec<(StageId, Assembly)>, Result<Compound, &'static str>) {
        let mut stages = Vec::new();
        let game = Compound::of(self.route, self.cost_band.cost(), &mut |stage| {
            let assembly = self.stage_participants(stage, electors_play);
            stages.push((stage, assembly.clone()));
            assembly
        });
        stages.sort_by_key(|(stage, _)| *stage);
        (stages, game)
    }

    fn stage_participants(&self, id: StageId, electors_play: bool) -> Assembly {
        let (stage, chairs) = (&self.route[id.idx()], self.world.seats());
        let row = chairs.row_of(self.proposal_source, id);
        let holders = chairs.holders(row, self.world.parties().active()).take(chairs.row(row).electorate.seats as usize);
        let mut seats: Vec<(PartyId, Seat)> = holders.map(|(group, party, weight)| (party, Seat { group, weight })).collect();
        if let Some((election, body)) = self.election_rule(id).zip(self.deciding_body(id)).filter(|_| electors_play) {
            let electors: Vec<PartyId> = chairs.members(election.by).collect();
            // Nobody is seated without a vote.
            let filled =
                election.seats.min(chairs.n_seats(body)).min(election.votes_each().saturating_mul(electors.len() as u32));
            return Assembly { seats, seating: Seating::Election(Election { seats: filled, ..election }, electors) };
        }
        seats.retain(|(party, _)| !stage.recuses_proposer || Some(*party) != self.proposer);
        let panel = self.scenario.panel(stage, 0).filter(|size| (*size as usize) < seats.len());
        Assembly { seats, seating: panel.map_or(Seating::Own, Seating::Panel) }
    }

    /// Of those who may ask: the first of each group who must stay out somewhere, and `None` for all who need not.
    fn proposer_set(&self, stages: &[(StageId, Assembly)]) -> Vec<Option<PartyId>> {
        let stays_out = |party: &PartyId| {
            let mut recusing = stages.iter().filter(|(stage, _)| self.route[stage.idx()].recuses_proposer);
            recusing.any(|(_, assembly)| assembly.seats.binary_search_by_key(party, |(holder, _)| *holder).is_ok())
        };
        let members = self.world.seats().members(self.scenario.sources[self.proposal_source.idx()].body);
        let (mut recused, others): (Vec<PartyId>, Vec<PartyId>) = members.partition(stays_out);
        recused.dedup_by_key(|party| self.scenario.group_of(*party));
        (recused.is_empty() || !others.is_empty()).then_some(None).into_iter().chain(recused.into_iter().map(Some)).collect()
    }

    /// The body that is asked in a stage.
    fn deciding_body(&self, stage: StageId) -> Option<BodyId> {
        let Stage { decider, mechanism, .. } = &self.route[stage.idx()];
        decider.body(self.scenario.sources[self.proposal_source.idx()].body).filter(|_| mechanism.asks() != Asks::Nothing)
    }

    fn election_rule(&self, stage: StageId) -> Option<Election> {
        self.scenario.bodies[self.deciding_body(stage)?.idx()].elected
    }

    /// Whether silence does not pass a stage, and what lapses there goes further than what is refused.
    fn is_bypassed_by_lapse(&self, id: StageId) -> bool {
        let (stage, seats) = (&self.route[id.idx()], self.world.seats());
        let silence =
            Facts { elapsed: Ticks(u32::MAX), ..Facts::all_spoken(seats.row(seats.row_of(self.proposal_source, id)).electorate) };
        let goes_on = matches!(stage.on_lapse, Next::Escalate(_) | Next::Continue) && stage.on_lapse != stage.on_block;
        goes_on && stage.ending(&silence) != Some(Ending::Pass)
    }

    fn stage_assumptions(&self, id: StageId) -> impl Iterator<Item = &'static str> {
        let stage = &self.route[id.idx()];
        let revises = [stage.on_pass, stage.on_block, stage.on_lapse].iter().any(|next| matches!(next, Next::Revise { .. }));
        let notes = [
            (stage.judge != Judge::Nobody, "no objection is dismissed"),
            (stage.mechanism.bond() > Money(0), "everybody can afford to object"),
            (stage.mechanism.delegation().is_some(), "no votes are delegated"),
            (stage.mechanism.draws(0).is_some(), "nobody appeals to a larger jury"),
            (self.scenario.panel(stage, 0).is_some(), "indices are means over all panels that may be drawn"),
            (self.election_rule(id).is_some(), "seats as first elected"),
            (self.is_bypassed_by_lapse(id), "everybody votes"),
            (revises, "a revision changes nobody's mind"),
            (self.scenario.organisation.protest.is_some(), "no protest delays the proposal"),
        ];
        notes.into_iter().filter_map(|(holds, note)| holds.then_some(note))
    }
}
