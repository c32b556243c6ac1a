//! Builds the game of one proposal or motion: who votes in each stage, and who stands aside.
//!
//! # Features of a route
//!
//! The tables of `folkmoot power` treat them as follows.
//!
//! - **escalation:** A request is referred to other steps as in a run. A coalition may lose a step
//!   on purpose to reach an easier one.
//! - **judges of objections:** They are treated as in the game of voting power.
//! - **a casting vote:** The chair wins a tie. The casting vote adds nothing to the chair's share
//!   of the voting weight.
//! - **a motion:** It takes the route of a request that costs 0. A member has no vote on their own
//!   dismissal or removal.
//! - **a drawn panel or jury:** Indices are means over all draws. A coalition can pass or stop a
//!   request only if it can do so in every draw.
//! - **an elected body:** Power is calculated twice: among the sitting members, and among their
//!   electors, whom the sitting members are assumed to obey.
//! - **staggered terms with a `block` ballot:** A coalition of electors is assumed to stay together
//!   through successive elections, until every seat has come up.

use super::flows::Flow;
use super::{
    ABOVE_LIMIT, Coalitions, Control, CostBand, Motion, NO_MEMBERS, Procedure, Referral, bands,
};
use crate::scenario::{
    Approvers, BenefitsFrom, CaseMotion, Pays, Sanctions, Scenario, Source, SpendingControl,
    route_beyond, stage_beyond,
};
use crate::world::World;
use folkmoot_base::power::{Acts, Assembly, Compound, Participants, Seat, Seating};
use folkmoot_base::rules::election::Election;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::{Asks, Next, Route, Stage, Vote};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{BodyId, GroupId, PartyId, SourceId, StageId, Weight};

/// A hypothetical proposal or motion whose voting game is analysed: its stream, cost and proposer.
#[derive(Clone, Copy)]
pub(super) struct ProposalCase<'w> {
    pub scenario: &'w Scenario,
    pub world: &'w World<'w>,
    pub route: &'w Route,
    pub proposal_source: SourceId,
    pub cost_band: CostBand,
    /// The proposing team, if it makes a difference; see [`Procedure::own`].
    own: Option<BodyId>,
    /// The proposer, or the accused of a motion, if that member must stand aside in some stage.
    absent: Option<PartyId>,
}

impl<'w> ProposalCase<'w> {
    pub(crate) fn new(
        world: &'w World<'w>,
        proposal_source: SourceId,
        cost_band: CostBand,
    ) -> Self {
        let scenario = world.rules();
        let route = &scenario.kinds[scenario.sources[proposal_source.idx()].kind.idx()].route;
        ProposalCase { scenario, world, route, proposal_source, cost_band, own: None, absent: None }
    }

    /// Returns the case of a motion, which costs nothing and so takes the cheapest band's stages.
    pub(crate) fn of_motion(world: &'w World<'w>, source: SourceId) -> Self {
        let scenario = world.scenario();
        Self::new(
            world,
            source,
            bands(&scenario.kinds[scenario.sources[source.idx()].kind.idx()].route)[0],
        )
    }

    pub(crate) fn without(self, party: PartyId) -> Self {
        ProposalCase { absent: Some(party), ..self }
    }

    /// Returns a key that is equal for equivalent cases of one kind and band.
    pub(crate) fn key(&self) -> (Option<PartyId>, Option<BodyId>, Option<BodyId>) {
        (self.absent, self.own, self.own.map(|_| self.source().own_body))
    }

    /// Returns the case with `own` set to the proposing team if that team decides a stage of the
    /// route, and to `None` otherwise.
    pub(crate) fn by_own_cell(self) -> Self {
        ProposalCase {
            own: self
                .route
                .iter()
                .any(|stage| stage.decider == Decider::OwnCell)
                .then_some(self.source().own_body),
            ..self
        }
    }

    /// Splits the case by proposer: one case for the first member of each group who must stand
    /// aside, and one for all other proposers. Sets `own` where the proposing team matters.
    pub(crate) fn by_proposer(self) -> Vec<Self> {
        let scenario = self.scenario;
        let source = self.source();
        let stages = self.compound_game(false).0;
        let decides =
            stages.iter().any(|(stage, _)| self.route[stage.idx()].decider == Decider::OwnCell);
        let mut recused = stages.iter().flat_map(|(stage, _)| self.recused_groups(*stage));
        let benefits = recused
            .any(|group| scenario.groups[group.idx()].benefits_from != BenefitsFrom::Everything);

        let has_limit = scenario
            .limits_on(source, Approvers::default())
            .any(|(by, _)| matches!(by, SpendingControl::Cell(_)));
        let asker = (benefits || scenario.wallet_of(source).is_some()).then_some(source.body);
        let own = asker
            .or((decides || has_limit).then_some(source.own_body))
            .filter(|_| !scenario.is_dormant(self.proposal_source));

        self.proposer_set(&stages)
            .into_iter()
            .map(|absent| ProposalCase { own, absent, ..self })
            .collect()
    }

    /// Splits a motion into one case for an accused without a seat on the way, if there can be one,
    /// and one for the first seated member of each group, unless an earlier accused plays the same
    /// role. A motion to confirm an appointment is not split.
    pub(crate) fn by_accused(self) -> Vec<Self> {
        if self.scenario.body_confirmed_by(self.proposal_source).is_some() {
            return vec![self];
        }

        let (stages, game) = self.compound_game(false);
        let has_voting_power = |party: &PartyId| {
            stages.iter().any(|(_, participants)| {
                has_seat(participants, *party) || judges(participants, *party)
            })
        };
        let (mut seated, others): (Vec<PartyId>, Vec<PartyId>) = match self.removal_from() {
            Some(body) => self.world.seats().members(body).partition(has_voting_power),
            None => (0..self.world.parties().active().len())
                .map(PartyId::at)
                .partition(has_voting_power),
        };
        seated.dedup_by_key(|party| self.scenario.group_of(*party));

        let is_alike = |one: PartyId, other: PartyId| {
            game.as_ref().is_ok_and(|game| game.are_alike(&[one, other]))
        };
        let distinct = seated
            .iter()
            .enumerate()
            .filter(|(at, one)| !seated[..*at].iter().any(|other| is_alike(**one, *other)));
        let outsider = (seated.is_empty() || !others.is_empty()).then_some(self);
        outsider.into_iter().chain(distinct.map(|(_, party)| self.without(*party))).collect()
    }

    pub(crate) fn analyse_procedure(&self) -> Procedure {
        let source = self.source();
        let band = self.cost_band;
        let (stages, control) = self.find_coalitions(false);
        let largest_payment = self
            .scenario
            .largest_payment(source, band.cost())
            .filter(|(most, _)| band.at_most.is_none_or(|top| *most < top));
        let is_payable = !self.scenario.bars_all_above(source, band.above);

        let is_elected = is_payable
            && !source.is_motion
            && stages.iter().any(|stage| self.election_rule(*stage).is_some());
        let obstacle = stages.iter().find_map(|stage| self.obstacle_to_election_game(*stage));

        let mut notes: Vec<&str> =
            stages.iter().flat_map(|stage| self.stage_assumptions(*stage)).collect();
        notes.sort_unstable();
        notes.dedup();
        let mut recused: Vec<GroupId> =
            stages.iter().flat_map(|stage| self.recused_groups(*stage)).collect();
        recused.sort_unstable();
        recused.dedup();

        let is_amendment = self.scenario.moves_amendments(self.proposal_source);
        Procedure {
            kind: source.kind,
            band,
            own: self.own,
            proposer: self.absent.filter(|_| !source.is_motion),
            bypassed: stages
                .iter()
                .copied()
                .filter(|stage| self.is_bypassed_by_lapse(*stage))
                .collect(),
            stages,
            notes,
            control: if is_payable { control } else { Err(ABOVE_LIMIT) },
            by_election: is_elected
                .then(|| obstacle.map_or_else(|| self.find_coalitions(true).1, Err)),
            source: self.proposal_source,
            motion: source.is_motion.then(|| Motion {
                removal_from: self.removal_from(),
                accused: self.absent,
                is_amendment,
            }),
            recused,
            largest_payment,
            referral: self.referral().filter(|_| is_payable),
        }
    }

    fn referral(&self) -> Option<Referral> {
        let source = Some(self.source()).filter(|source| source.pays != Pays::Nothing)?;
        let body = self.scenario.approver(source, self.cost_band.cost())?;
        let stage = stage_beyond(self.route, body)?;
        let route = route_beyond(self.route, body)?;
        let (_, control) = ProposalCase { route: &route, ..*self }.find_coalitions(false);
        Some(Referral { body, stage, control })
    }

    /// Returns the case of a flow, on the route that its proposals take.
    pub(super) fn of_flow(world: &'w World<'w>, flow: &'w Flow) -> Self {
        let case = ProposalCase::new(world, flow.source, flow.band);
        ProposalCase { route: flow.route_beyond.as_ref().unwrap_or(case.route), ..case }
    }

    pub(crate) fn all_stages(&self) -> impl Iterator<Item = StageId> + use<'w> {
        (0..self.route.len()).map(StageId::at)
    }

    /// Returns a value that is equal for cases with the same game, where no single member stands
    /// aside.
    pub(crate) fn deciders(&self) -> impl PartialEq + use<'w> {
        let by_stage = self.all_stages().map(|stage| {
            (
                self.deciding_body(stage),
                self.route[stage.idx()].on_pass,
                self.recused_groups(stage).collect::<Vec<_>>(),
            )
        });
        (self.source().kind, self.cost_band, by_stage.collect::<Vec<_>>())
    }

    pub(crate) fn source(&self) -> &'w Source {
        &self.scenario.sources[self.proposal_source.idx()]
    }

    fn removal_from(&self) -> Option<BodyId> {
        if self.source().is_notional && !self.scenario.moves_amendments(self.proposal_source) {
            return self.scenario.kinds[self.source().kind.idx()].rights.removes.first().copied();
        }
        self.scenario
            .bodies
            .iter()
            .position(|body| body.removal == Some(self.proposal_source))
            .map(BodyId::at)
    }

    /// Returns the accused of a motion, if that member is suspended while the motion is decided.
    pub(super) fn suspended(&self) -> Option<PartyId> {
        let is_appeal =
            self.scenario.case_motion_of(self.proposal_source) == Some(CaseMotion::Reinstatement);
        let at_once = |sanctions: &Sanctions| {
            sanctions.suspend.is_some() && sanctions.suspension.proposed.is_none()
        };
        let suspends =
            is_appeal || self.scenario.organisation.sanctions.as_ref().is_some_and(at_once);
        self.absent.filter(|_| suspends && self.source().is_motion && self.removal_from().is_none())
    }

    pub(super) fn recused_groups(&self, id: StageId) -> impl Iterator<Item = GroupId> {
        let seated = self
            .deciding_body(id)
            .into_iter()
            .flat_map(|body| self.scenario.bodies[body.idx()].groups.iter().copied());
        seated.filter(move |group| {
            self.scenario.is_group_recused(&self.route[id.idx()], *group, self.proposal_source)
        })
    }

    fn find_coalitions(
        &self,
        electors_play: bool,
    ) -> (Vec<StageId>, Result<Control, &'static str>) {
        let (stages, game) = self.compound_game(electors_play);
        let game = if stages.iter().any(|(stage, _)| self.awaits_members(*stage)) {
            Err(NO_MEMBERS)
        } else {
            game
        };

        let judges = |(stage, participants): &(StageId, Participants)| {
            let body = self
                .judging_body(*stage)
                .filter(|body| Some(*body) != self.deciding_body(*stage))?;
            Some((body, participants.judges.clone()?))
        };
        let players =
            |(stage, Participants { assembly, .. }): &(StageId, Participants)| match &assembly
                .seating
            {
                Seating::Election(election, electors) => Some((election.by, electors.clone())),
                Seating::Own | Seating::Panel(_) => Some((
                    self.deciding_body(*stage)?,
                    assembly.seats.iter().map(|(party, _)| *party).collect(),
                )),
            };

        let control = game.map(|game| Control {
            n_parties: game.parties().len(),
            carry: Coalitions::from_game(self.scenario, &game, Acts::Carry),
            stop: Coalitions::from_game(self.scenario, &game, Acts::Stop),
            bodies: stages
                .iter()
                .filter_map(players)
                .chain(stages.iter().filter_map(judges))
                .collect(),
            has_panel: stages.iter().any(|(_, participants)| {
                matches!(participants.assembly.seating, Seating::Panel(_))
            }),
            game,
        });
        (stages.iter().map(|(stage, _)| *stage).collect(), control)
    }

    /// Returns whether every proposal ends in this stage, because it needs the approval of a body
    /// that has no members yet.
    pub(super) fn awaits_members(&self, id: StageId) -> bool {
        let stage = &self.route[id.idx()];
        let is_needed = !stage.guard.only_escalated && stage.mechanism.asks() != Asks::Objection;
        let goes_on = matches!(stage.on_lapse, Next::Escalate(_) | Next::Continue);
        is_needed
            && !goes_on
            && self.deciding_body(id).is_some_and(|body| self.scenario.is_unstaffed(body))
    }

    /// Returns the stages that the proposal may enter, with their participants, and their joint
    /// voting game or the reason why there is none. With `electors_play`, electors take the place
    /// of elected members.
    pub(super) fn compound_game(
        &self,
        electors_play: bool,
    ) -> (Vec<(StageId, Participants)>, Result<Compound, &'static str>) {
        let mut stages = Vec::new();
        let game = Compound::of_participants(self.route, self.cost_band.cost(), &mut |stage| {
            let participants = self.participants(stage, electors_play);
            stages.push((stage, participants.clone()));
            participants
        });
        stages.stable_sort_by_key(|(stage, _)| *stage);
        (stages, game)
    }

    pub(super) fn participants(&self, stage: StageId, electors_play: bool) -> Participants {
        let assembly = self.assembly(stage, electors_play);
        let mut judges = self
            .judging_body(stage)
            .map(|body| self.able_to_judge(stage, self.active_members(body), &assembly.seats));
        judges.iter_mut().for_each(|judges| judges.retain(|party| Some(*party) != self.absent));
        Participants { judges, ..assembly.into() }
    }

    /// Returns every seat of a stage with its holder, whether or not that member stands aside.
    pub(super) fn all_seats(&self, id: StageId) -> Vec<(PartyId, Seat)> {
        let chairs = self.world.seats();
        let row = chairs.row_of(self.proposal_source, id);
        let holders = chairs
            .holders(row, self.world.parties().active())
            .take(chairs.row(row).electorate.seats as usize);
        holders.map(|(group, party, weight)| (party, Seat { group, weight })).collect()
    }

    pub(crate) fn assembly(&self, id: StageId, electors_play: bool) -> Assembly {
        let stage = &self.route[id.idx()];
        let chairs = self.world.seats();
        let row = chairs.row_of(self.proposal_source, id);
        let mut seats = self.all_seats(id);

        if let Some((election, body)) =
            self.election_rule(id).zip(self.deciding_body(id)).filter(|_| electors_play)
        {
            let electors: Vec<PartyId> = chairs.members(election.by).collect();
            // Seats that get no vote are filled by lot, and are left out.
            let filled = election
                .seats
                .min(chairs.n_seats(body))
                .min(election.votes_each().saturating_mul(electors.len() as u32));
            return Assembly {
                seats,
                seating: Seating::Election(Election { seats: filled, ..election }, electors),
            };
        }

        if let Some(suspended) = self.suspended() {
            self.hand_over_office(stage, row, suspended, &mut seats);
        }

        let recused: Vec<usize> = self.recused_groups(id).map(GroupId::idx).collect();
        let absent = self.absent.filter(|_| stage.recuses_proposer || self.source().is_motion);
        let has_voting_power = |party: PartyId| {
            Some(party) != absent && !recused.contains(&self.scenario.group_of(party))
        };
        let was_staffed = !seats.is_empty();
        seats.retain(|(party, _)| has_voting_power(*party));
        if was_staffed && seats.is_empty() {
            seats = self.deputies(id, has_voting_power);
        }

        Assembly { seating: self.seating(id, seats.len()), seats }
    }

    /// Returns the seats of the deputies who decide in a stage if all members of its body stand
    /// aside. Each deputy who passes `has_voting_power` has one vote; a sole decision goes to the
    /// first.
    pub(crate) fn deputies(
        &self,
        id: StageId,
        has_voting_power: impl Fn(PartyId) -> bool,
    ) -> Vec<(PartyId, Seat)> {
        let Some(body) = self.deciding_body(id).map(|body| &self.scenario.bodies[body.idx()])
        else {
            return Vec::new();
        };
        let seat = |party: PartyId| {
            let group = body
                .groups_in_any_version
                .iter()
                .position(|group| group.idx() == self.scenario.group_of(party))?;
            has_voting_power(party).then_some((party, Seat { group, weight: Weight::ONE }))
        };
        let all = body
            .eligibility
            .deputy
            .into_iter()
            .flat_map(|deputy| self.active_members(deputy))
            .filter_map(seat);
        all.take(if self.route[id.idx()].mechanism.is_alone() { 1 } else { usize::MAX }).collect()
    }

    /// Returns whether all `n_members` vote in a stage, or a panel is drawn from them.
    pub(crate) fn seating(&self, id: StageId, n_members: usize) -> Seating {
        let panel = self
            .scenario
            .panel(&self.route[id.idx()], 0)
            .filter(|size| (*size as usize) < n_members);
        panel.map_or(Seating::Own, Seating::Panel)
    }

    pub(crate) fn active_members(&self, body: BodyId) -> Vec<PartyId> {
        self.world
            .seats()
            .members(body)
            .filter(|party| self.world.parties().active()[party.idx()])
            .collect()
    }

    /// Returns the body that judges the objections in a stage; `None` if objections are not judged.
    pub(crate) fn judging_body(&self, id: StageId) -> Option<BodyId> {
        self.route[id.idx()].judges(self.source().own_body)
    }

    /// Returns the `members` who may judge objections in a stage. Recused groups may not. In a body
    /// that is drawn by lot, only members with a seat in the stage may.
    pub(crate) fn able_to_judge(
        &self,
        id: StageId,
        mut members: Vec<PartyId>,
        seats: &[(PartyId, Seat)],
    ) -> Vec<PartyId> {
        // The stand-in of an elected seat is in no group.
        let group_of = |party: &PartyId| self.world.parties().group().get(party.idx());
        members.retain(|party| {
            group_of(party).is_none_or(|group| !self.route[id.idx()].recused_groups.contains(group))
        });
        if self
            .judging_body(id)
            .is_some_and(|body| self.scenario.bodies[body.idx()].drawn.is_some())
        {
            members
                .retain(|party| seats.binary_search_by_key(party, |(holder, _)| *holder).is_ok());
        }
        members
    }

    /// Passes a suspended member's sole decision to the next member of the body, or its casting
    /// vote to the next member of its group. A casting vote that belongs to an office is not passed
    /// on.
    fn hand_over_office(
        &self,
        stage: &Stage,
        row: usize,
        suspended: PartyId,
        seats: &mut Vec<(PartyId, Seat)>,
    ) {
        let Some(at) = seats.iter().position(|(party, _)| *party == suspended) else { return };
        let held = seats[at].1;
        if stage.mechanism.is_alone() && seats.len() == 1 {
            let deputy = self.world.seats().holders(row, self.world.parties().active()).nth(1);
            seats.extend(deputy.map(|(group, party, _)| (party, Seat { group, ..held })));
        } else if stage.chair.is_some() && stage.chair_office.is_none() && held.weight > Weight::ONE
        {
            let deputy = seats.get_mut(at + 1).filter(|(_, seat)| seat.group == held.group);
            deputy.into_iter().for_each(|(_, seat)| seat.weight += Vote::CASTING_WEIGHT);
        }
    }

    /// Returns the proposers to analyse: the first of each group who must stand aside in some
    /// stage, and one `None` for all who need not.
    fn proposer_set(&self, stages: &[(StageId, Participants)]) -> Vec<Option<PartyId>> {
        let stays_out = |party: &PartyId| self.stays_out(stages, *party);
        let members =
            self.world.seats().members(self.scenario.sources[self.proposal_source.idx()].body);
        let (mut recused, others): (Vec<PartyId>, Vec<PartyId>) = members.partition(stays_out);
        recused.dedup_by_key(|party| self.scenario.group_of(*party));
        (recused.is_empty() || !others.is_empty())
            .then_some(None)
            .into_iter()
            .chain(recused.into_iter().map(Some))
            .collect()
    }

    /// Returns whether `party`, as the proposer, would lose a vote or a place as judge in any
    /// stage.
    pub(super) fn stays_out(&self, stages: &[(StageId, Participants)], party: PartyId) -> bool {
        stages.iter().any(|(stage, participants)| {
            self.route[stage.idx()].recuses_proposer && has_seat(participants, party)
                || judges(participants, party)
        })
    }

    /// Returns the body that decides in a stage; `None` if the stage asks nobody.
    pub(crate) fn deciding_body(&self, stage: StageId) -> Option<BodyId> {
        let Stage { decider, mechanism, .. } = &self.route[stage.idx()];
        decider.body(self.source().own_body).filter(|_| mechanism.asks() != Asks::Nothing)
    }

    pub(super) fn election_rule(&self, stage: StageId) -> Option<Election> {
        self.scenario.bodies[self.deciding_body(stage)?.idx()].elected
    }
}

pub(super) fn has_seat(stage: &Participants, party: PartyId) -> bool {
    stage.assembly.seats.binary_search_by_key(&party, |(holder, _)| *holder).is_ok()
}

fn judges(stage: &Participants, party: PartyId) -> bool {
    stage.judges.as_ref().is_some_and(|judges| judges.binary_search(&party).is_ok())
}
