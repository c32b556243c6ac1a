//! What some members can do about the requests of one row, if they vote as one against all others.
//! The grid of the power balance and the choice of sides both ask here.
//!
//! Members are given in the order of their ids. An elected seat counts for none of them.

use super::control::electing_bodies;
use super::route_game::RouteGame;
use super::standing::Standing;
use folkmoot_base::format::distinct;
use folkmoot_base::power::Seat;
use folkmoot_base::rules::route::{self, Decider};
use folkmoot_base::rules::{Asks, Stage};
use folkmoot_base::units::{BodyId, PartyId, StageId};
use folkmoot_engine::control::step_seats::{StageSeats, body_name, group_of_seat, members};
use folkmoot_explain::authority::Row;
use folkmoot_explain::authority::row_way::{RowWay, StreamWay};

/// What some members can do about the requests of one row, where their standing is highest.
#[derive(Clone, Copy, PartialEq)]
pub struct GroupStanding {
    /// The standing on a request within all limits.
    pub within: Standing,
    /// The standing on a request beyond the limit of a body.
    pub beyond: Standing,
    /// The requests on which the members have this standing.
    pub reach: Reach,
    /// Whether the members can block only by staying away.
    pub needs_absence: bool,
    pub(crate) reviews_instalments: bool,
}

/// The requests of a row on which some members have their highest standing.
#[derive(Clone, Copy, PartialEq)]
pub enum Reach {
    /// All requests of the row.
    All,
    /// The requests of the bodies in which the members sit.
    Own,
    /// Any other part of the requests.
    Some,
}

/// Which requests of a row some members can block: within all limits, and beyond that of a body.
#[derive(Clone, Copy, Default, PartialEq)]
pub struct Blocking {
    /// What the members can block within all limits.
    pub within: Blocked,
    /// What the members can block beyond the limit of a body.
    pub beyond: Blocked,
}

/// Whose requests some members can block.
#[derive(Clone, Copy, Default, PartialEq)]
pub enum Blocked {
    /// Nobody's, or only some of their own.
    #[default]
    Nothing,
    /// Those of some other bodies.
    Some,
    /// Everybody's.
    All,
}

impl Blocking {
    pub(crate) fn is_any(self) -> bool {
        self != Blocking::default()
    }
}

/// The seats that some members hold in one body.
#[derive(Clone, PartialEq)]
pub struct SeatShare {
    /// What people call the body.
    pub body: String,
    pub(crate) n_own: usize,
    /// The number of seats in the body.
    pub n_seats: usize,
    /// Whether the seats only say who can be drawn.
    pub is_drawn: bool,
    /// The share of the votes; `None` unless they are weighted.
    pub votes: Option<f64>,
}

/// The voting games of one row under one rule set. In all of them, the proposer keeps any vote.
pub struct RowGames<'w> {
    way: &'w RowWay<'w>,
    reviewers: Option<BodyId>,
    by_stream: Vec<StreamGames<'w>>,
}

struct StreamGames<'w> {
    stream: &'w StreamWay<'w>,
    within_limit: RouteGame<'w>,
    beyond_limit: Option<RouteGame<'w>>,
}

impl<'w> RowGames<'w> {
    /// Builds the voting games of each stream of a row.
    pub fn of(way: &'w RowWay<'w>, row: &Row) -> RowGames<'w> {
        let mut by_stream = Vec::new();
        for stream in &way.streams {
            let game = |route| RouteGame::of(route, way.cost, &stream.seats);
            let beyond_limit = stream.route_beyond.as_ref().map(game);
            by_stream.push(StreamGames {
                stream,
                within_limit: game(&way.kind.route),
                beyond_limit,
            });
        }
        RowGames { way, reviewers: way.reviewers(row), by_stream }
    }

    /// Returns which requests some members can block. Their standing does not tell, because those
    /// who can approve alone cannot always keep others from doing so.
    pub fn blocking_of(&self, parties: &[PartyId]) -> Blocking {
        let mut within = Vec::new();
        let mut beyond = Vec::new();
        for StreamGames { within_limit, beyond_limit, .. } in &self.by_stream {
            let can_block = within_limit.can_block(parties);
            within.push(can_block);
            beyond.push(beyond_limit.as_ref().map_or(can_block, |game| game.can_block(parties)));
        }
        Blocking { within: self.blocked(parties, &within), beyond: self.blocked(parties, &beyond) }
    }

    /// Sums up whether some members can block each stream.
    fn blocked(&self, parties: &[PartyId], can_block: &[bool]) -> Blocked {
        if !can_block.is_empty() && !can_block.contains(&false) {
            return Blocked::All;
        }

        for (games, can_block) in self.by_stream.iter().zip(can_block) {
            if *can_block && !self.sits_in(parties, games.stream.source.own_body) {
                return Blocked::Some;
            }
        }
        Blocked::Nothing
    }

    /// Returns the standing of some members; `None` if seats do not tell who wins.
    pub fn standing_of(&self, parties: &[PartyId]) -> Option<GroupStanding> {
        let mut found = Vec::new();
        for StreamGames { stream, within_limit, beyond_limit } in &self.by_stream {
            let within = self.standing(parties, stream, &stream.within_limit, within_limit)?;
            let beyond = match beyond_limit {
                Some(game) => self.standing(parties, stream, &stream.entered, game)?,
                None => within,
            };
            found.push(((within, beyond), stream.source.own_body));
        }

        let mut best = found.iter().map(|(both, _)| *both).max()?;
        let mut reach = if found.iter().all(|(both, _)| *both == best) {
            Reach::All
        } else if found.iter().all(|(both, team)| (*both == best) == self.sits_in(parties, *team)) {
            Reach::Own
        } else {
            Reach::Some
        };
        let needs_absence = best.0 == Standing::CanBlock
            && !self.by_stream.iter().any(|it| it.within_limit.can_outvote(parties));

        if best == (Standing::NoVote, Standing::NoVote)
            && let Some(own) = self.standing_on_own_requests(parties)
        {
            best = (own, own);
            reach = Reach::Own;
        }

        let (within, beyond) = best;
        let is_reviewer = self.reviewers.is_some_and(|body| self.sits_in(parties, body));
        let reviews_instalments = within < Standing::CanBlock && is_reviewer;
        Some(GroupStanding { within, beyond, reach, needs_absence, reviews_instalments })
    }

    /// Returns the standing of members whose team may ask, and would then decide as `own_cell`,
    /// although no stream comes from it. Returns `None` for any other members.
    fn standing_on_own_requests(&self, parties: &[PartyId]) -> Option<Standing> {
        let RowWay { world, kind, cost, .. } = *self.way;
        let scenario = world.scenario();
        let reachable = route::reachable(&kind.route, cost);
        let stages = reachable.iter().map(|id| &kind.route[id.idx()]);
        let (own, others): (Vec<&Stage>, Vec<&Stage>) = stages
            .filter(|stage| stage.mechanism.asks() != Asks::Nothing)
            .partition(|stage| stage.decider == Decider::OwnCell);

        let mut teams: Vec<BodyId> = (0..scenario.bodies.len()).map(BodyId::at).collect();
        teams.retain(|body| {
            kind.admission.is_open_to(*body)
                && kind.own_cell_of(&scenario.bodies, *body) == *body
                && self.sits_in(parties, *body)
        });
        if !kind.pays_out || own.is_empty() || teams.is_empty() {
            return None;
        }

        let fills = |body: &BodyId| {
            members(world, *body).iter().all(|it| parties.binary_search(it).is_ok())
        };
        let needs_consent = own.iter().any(|stage| stage.mechanism.asks() == Asks::Consent);
        Some(match teams.iter().any(fills) {
            true if others.is_empty() => Standing::CanApprove,
            false if !needs_consent => Standing::Votes,
            _ => Standing::CanBlock,
        })
    }

    /// Returns the standing in one game; `None` if the members vote, but seats do not tell who
    /// wins.
    fn standing(
        &self,
        parties: &[PartyId],
        stream: &StreamWay,
        stages: &[StageId],
        game: &RouteGame,
    ) -> Option<Standing> {
        let mut by_seats = Standing::NoVote;
        for seats in stages.iter().map(|id| &stream.seats[id.idx()]) {
            let judges =
                seats.judges.is_some_and(|it| Some(it) != seats.body && self.sits_in(parties, it));
            if judges || !own_seats(seats, parties).is_empty() {
                by_seats = by_seats.max(if self.way.is_advice(seats.id) {
                    Standing::Advises
                } else {
                    Standing::Votes
                });
            } else if seats.body.is_some_and(|body| self.elects(parties, body)) {
                by_seats = by_seats.max(Standing::Elects);
            }
        }
        if by_seats < Standing::Votes {
            return Some(by_seats);
        }

        if game.can_approve(parties) {
            return Some(Standing::CanApprove);
        }
        if game.can_block(parties) {
            return Some(Standing::CanBlock);
        }
        game.is_known().then_some(Standing::Votes)
    }

    fn sits_in(&self, parties: &[PartyId], body: BodyId) -> bool {
        let world = self.way.world;
        let is_own = |party: &PartyId| {
            parties.binary_search(party).is_ok()
                && group_of_seat(world.scenario(), body, *party).is_some()
        };
        members(world, body).iter().any(is_own)
    }

    /// Returns whether some members elect a body, those who elect it, or those from whom its
    /// members come.
    fn elects(&self, parties: &[PartyId], body: BodyId) -> bool {
        let mut behind = electing_bodies(self.way.world.scenario(), body).into_iter();
        behind.any(|electors| self.sits_in(parties, electors))
    }

    /// Returns the seats of some members in each body on the way.
    pub fn seats_of(&self, parties: &[PartyId]) -> Vec<SeatShare> {
        let votes = |seat: &Seat| seat.weight.0 as f64;

        let mut all = Vec::new();
        for seats in self.way.all_seats() {
            let own = own_seats(seats, parties);
            let Some(body) = seats.body else { continue };
            if own.is_empty() || seats.stage.decider == Decider::OwnCell {
                continue;
            }

            // A weighted vote of the same body tells the seats too.
            let mut same_body = self.way.all_seats().filter(|it| it.body == seats.body);
            if !seats.is_weighted() && same_body.any(StageSeats::is_weighted) {
                continue;
            }

            let all_votes: f64 = seats.held.iter().map(|(_, seat)| votes(seat)).sum();
            all.push(SeatShare {
                body: body_name(self.way.world.scenario(), body),
                n_own: own.len(),
                n_seats: seats.held.len(),
                is_drawn: seats.panel.is_some(),
                votes: seats.is_weighted().then(|| own.iter().map(votes).sum::<f64>() / all_votes),
            });
        }
        distinct(all)
    }
}

fn own_seats(seats: &StageSeats, parties: &[PartyId]) -> Vec<Seat> {
    let is_own =
        |party: PartyId| parties.binary_search(&party).is_ok() && seats.group_of(party).is_some();
    seats.held.iter().filter(|(party, _)| is_own(*party)).map(|(_, seat)| *seat).collect()
}
