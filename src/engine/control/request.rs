//! Builds the game of getting one request paid: who may propose it, and who plays each seat on its
//! route.

use super::delegation::delegate_votes;
use super::proposal_case::ProposalCase;
use super::stand_ins::{Place, StandIns};
use super::without_casting_vote;
use folkmoot_base::power::{Assembly, Participants, RequestGame, Rights, Seat, Seating};
use folkmoot_base::rules::{GameForm, Stage, route};
use folkmoot_base::units::{BodyId, PartyId, StageId, Weight};
use std::collections::BTreeMap;

/// The most distinct sets of recused proposers that a game models. With more, a coalition has a
/// proposer whose seat hardly counts, and recusal is left out.
const MAX_RECUSED_SETS: usize = 32;

/// Whether formal power is measured among office holders or among their electors.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Representation {
    /// Power is counted among the current holders of seats and the delegates.
    InOffice,
    /// Power over elected seats is counted among their electors, and nobody delegates.
    Indirect,
}

/// A proposer's role in one stage. Proposers with equal roles in all stages are analysed together.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Role {
    Voter {
        group: usize,
        weight: Weight,
        n_represented: u32,
    },
    Judge,
    /// A member whose recusal moves the delegated votes of others.
    Unique(PartyId),
}

/// Builds the voting game of one request, either in office or indirect.
pub(super) struct Request<'c> {
    case: &'c ProposalCase<'c>,
    stand_ins: StandIns,
    /// Whether members leave their votes to their delegates.
    delegates: bool,
}

impl<'c> Request<'c> {
    pub(crate) fn new(case: &'c ProposalCase<'c>, representation: Representation) -> Request<'c> {
        let mut stand_ins = StandIns::default();
        bodies(case)
            .filter(|_| representation == Representation::Indirect)
            .for_each(|body| stand_ins.add(case.world, body));
        Request { case, stand_ins, delegates: representation == Representation::InOffice }
    }

    /// Returns whether elections or delegation can make indirect power differ from power in office.
    pub(crate) fn has_representatives(case: &ProposalCase) -> bool {
        let delegates = stages(case).any(|(_, stage)| stage.mechanism.delegation().is_some());
        delegates || bodies(case).any(|body| case.scenario.bodies[body.idx()].elected.is_some())
    }

    /// Returns the request's voting game, and whether it is approximate; `None` if nobody can get
    /// the request paid. If nothing can pass with delegation, the game without delegation serves as
    /// an approximation.
    pub(crate) fn game(self) -> Option<(RequestGame, bool)> {
        // Where so much weight is lost in delegation that nothing can pass, members have to vote
        // themselves.
        let may_lose_weight = self.delegates
            && stages(self.case).any(|(_, stage)| stage.mechanism.delegation().is_some());
        self.build().or_else(|| {
            Some((may_lose_weight.then(|| Request { delegates: false, ..self }.build())??.0, true))
        })
    }

    fn build(&self) -> Option<(RequestGame, bool)> {
        let case = self.case;
        let parties = self.case.world.parties();
        let admission = &case.scenario.kinds[case.source().kind.idx()].admission;
        let members =
            || (0..parties.active().len()).filter(|p| parties.active()[*p]).map(PartyId::at);

        let mut proposers = match admission.brought_by[..] {
            [] => members().collect(),
            _ => {
                admission.brought_by.iter().flat_map(|body| self.players(*body)).collect::<Vec<_>>()
            }
        };
        proposers.sort_unstable();
        proposers.dedup();

        let mut recused = self.recused_sets(&proposers);
        let ignores_recusal = recused.len() > MAX_RECUSED_SETS;
        if ignores_recusal {
            recused.clear();
        }
        proposers.retain(|party| recused.iter().all(|set| set.binary_search(party).is_err()));

        let backers = admission.holding.map(|least| {
            members().filter(|party| parties.tokens()[party.idx()] >= least).collect()
        });
        let rights =
            Rights { proposers, recused, backers, elections: self.stand_ins.elections.clone() };

        let game = RequestGame::of(case.route, case.cost_band.cost(), &rights, &|id, proposer| {
            self.participants(id, proposer)
        })?;
        let is_approximate = ignores_recusal || game.is_approximate();
        Some((game, is_approximate))
    }

    /// Returns a body's players in the voting game: the stand-ins for its seats if it has any,
    /// otherwise its active members.
    fn players(&self, body: BodyId) -> Vec<PartyId> {
        match self.stand_ins.places(body) {
            Some(places) => places.iter().map(|place| place.player).collect(),
            None => self.case.active_members(body),
        }
    }

    fn participants(&self, id: StageId, proposer: Option<PartyId>) -> Participants {
        let case = self.case;
        let stage = &self.case.route[id.idx()];
        let mut seats = self.seats(id);

        let mut judges =
            case.judging_body(id).map(|body| case.able_to_judge(id, self.players(body), &seats));
        let places =
            case.judging_body(id).and_then(|body| self.stand_ins.places(body)).unwrap_or_default();
        let recused = places.iter().filter(|place| {
            stage.recused_groups.contains(&case.world.parties().group()[place.member.idx()])
        });
        let stands_aside = |party: PartyId| {
            Some(party) == proposer || recused.clone().any(|place| place.player == party)
        };
        judges.iter_mut().for_each(|judges| judges.retain(|party| !stands_aside(*party)));

        let has_voting_power = |party: PartyId| !stage.recuses_proposer || Some(party) != proposer;
        let was_staffed = !seats.is_empty();
        seats.retain(|(party, _)| has_voting_power(*party));
        if was_staffed && seats.is_empty() {
            let is_recused = |party: PartyId| {
                case.scenario.is_group_recused(
                    stage,
                    case.world.parties().group()[party.idx()],
                    case.proposal_source,
                )
            };
            seats = case.deputies(id, |party| has_voting_power(party) && !is_recused(party));
        }

        let seating = case.seating(id, seats.len());
        let rule =
            stage.mechanism.delegation().filter(|_| self.delegates && seating == Seating::Own);
        let mut participants = Participants { judges, ..Assembly { seats, seating }.into() };
        if let Some(rule) = rule {
            delegate_votes(&mut participants, rule, case.world.delegates(case.source().kind));
        }
        participants
    }

    /// Returns the seats of a stage with their players, before anybody proposes or delegates.
    fn seats(&self, id: StageId) -> Vec<(PartyId, Seat)> {
        let case = self.case;
        let stage = &self.case.route[id.idx()];
        let mut seats = case.assembly(id, false).seats;
        let Some((body, places)) =
            case.deciding_body(id).and_then(|body| Some((body, self.stand_ins.places(body)?)))
        else {
            return seats;
        };

        for (party, _) in &mut seats {
            *party = places
                .binary_search_by_key(party, |place| place.member)
                .map_or(*party, |at| places[at].player);
        }

        // Electors can fill a vacant seat, and it then weighs as much as the lightest.
        let weight = seats
            .iter()
            .map(|(_, seat)| without_casting_vote(stage, seat.weight))
            .min()
            .unwrap_or(Weight::ONE);
        let seat_of = |place: &Place| {
            let own = case.world.parties().group()[place.member.idx()];
            let group =
                case.world.seats().runs(body).iter().position(|run| run.group == own.idx())?;
            (!case.scenario.is_group_recused(stage, own, case.proposal_source))
                .then_some((place.player, Seat { group, weight }))
        };
        let room =
            if stage.mechanism.is_alone() { usize::from(seats.is_empty()) } else { usize::MAX };
        seats.extend(places.iter().filter(|place| place.is_vacant).filter_map(seat_of).take(room));
        seats
    }

    /// Returns the proposers who lose a vote or may not judge on their own request, in sorted sets
    /// of members with the same roles. The list is empty for a motion.
    fn recused_sets(&self, proposers: &[PartyId]) -> Vec<Vec<PartyId>> {
        let case = self.case;
        let has_conflicts = stages(case)
            .any(|(id, stage)| stage.recuses_proposer || case.judging_body(id).is_some());
        if !has_conflicts || case.source().is_motion {
            return Vec::new();
        }

        let mut roles: BTreeMap<PartyId, (bool, Vec<(StageId, Role)>)> = BTreeMap::new();
        for (id, stage) in stages(case) {
            let mut note = |party: PartyId, role: Role, is_lost: bool| {
                if proposers.binary_search(&party).is_ok() {
                    let (is_recused, all) = roles.entry(party).or_default();
                    *is_recused |= is_lost;
                    all.push((id, role));
                }
            };

            let Participants { assembly, judges, n_represented, .. } = self.participants(id, None);
            let counts_groups = stage.mechanism.play().is_ok_and(|play| play != GameForm::Seats);
            for (at, (party, seat)) in assembly.seats.iter().enumerate() {
                let group = if counts_groups { seat.group } else { 0 };
                let n_represented = *n_represented.get(at).unwrap_or(&0);
                note(
                    *party,
                    Role::Voter { group, weight: seat.weight, n_represented },
                    stage.recuses_proposer,
                );
            }

            judges.into_iter().flatten().for_each(|party| note(party, Role::Judge, true));
            if stage.recuses_proposer && n_represented.iter().any(|n| *n > 0) {
                self.seats(id)
                    .into_iter()
                    .for_each(|(party, _)| note(party, Role::Unique(party), true));
            }
        }

        let mut sets: BTreeMap<Vec<(StageId, Role)>, Vec<PartyId>> = BTreeMap::new();
        for (party, (_, all)) in roles.into_iter().filter(|(_, (is_recused, _))| *is_recused) {
            sets.entry(all).or_default().push(party);
        }
        sets.into_values().collect()
    }
}

/// Returns the stages that a request can enter.
fn stages<'c>(case: &'c ProposalCase) -> impl Iterator<Item = (StageId, &'c Stage)> {
    let ids = route::reachable(case.route, case.cost_band.cost());
    ids.into_iter().map(|id| (id, &case.route[id.idx()]))
}

/// Returns the bodies that may propose, decide or judge a request. A body may occur several times.
fn bodies<'c>(case: &'c ProposalCase) -> impl Iterator<Item = BodyId> + 'c {
    let on_the_way =
        stages(case).flat_map(|(id, _)| [case.deciding_body(id), case.judging_body(id)]).flatten();
    on_the_way
        .chain(case.scenario.kinds[case.source().kind.idx()].admission.brought_by.iter().copied())
}
