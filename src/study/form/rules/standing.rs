//! What some groups can do about the requests of one row, if they vote as one against all others.

use crate::form::{FormCell, Standing};
use crate::rights::route_game::RouteGame;
use crate::rights::row_way::{RowWay, StreamWay};

use crate::rights::step_seats::{StageSeats, body_name, group_of_seat, members, members_of};
use folkmoot_base::format::{count, distinct, percent};
use folkmoot_base::power::Seat;
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::route::{self, Decider};
use folkmoot_base::units::{BodyId, PartyId, StageId};
use folkmoot_model::story::authority::Row;

/// The voting games of one row under one rule set. In all of them, the proposer keeps any vote.
pub(super) struct RowGames<'w> {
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
    pub(super) fn of(way: &'w RowWay<'w>, row: &Row) -> RowGames<'w> {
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

    /// Returns the standing of some groups, on the requests where it is highest.
    pub(super) fn cell(&self, groups: &[usize]) -> FormCell {
        let mut found = Vec::new();
        for StreamGames { stream, within_limit, beyond_limit } in &self.by_stream {
            let within = self.standing(groups, stream, &stream.within_limit, within_limit);
            let beyond = beyond_limit
                .as_ref()
                .map_or(within, |game| self.standing(groups, stream, &stream.entered, game));
            let Some(both) = within.zip(beyond) else { return FormCell::not_computed() };
            found.push((both, stream.source.own_body));
        }
        let Some(best) = found.iter().map(|(both, _)| *both).max() else {
            return FormCell::not_computed();
        };

        if best == (Standing::NoVote, Standing::NoVote)
            && let Some(words) = self.describe_own_requests(groups)
        {
            return FormCell::of_text(format!("{words}; only on its own requests"));
        }

        let (within, beyond) = best;
        let mut remarks = Vec::new();
        if found.iter().any(|(both, _)| *both != best) {
            let is_own =
                found.iter().all(|(both, team)| (*both == best) == self.sits_in(groups, *team));
            remarks.push(
                if is_own { "only on its own requests" } else { "only on some requests" }
                    .to_owned(),
            );
        }
        if beyond != within {
            remarks.push(format!("above the limit: {}", beyond.words()));
        }
        if within < Standing::CanBlock && self.reviewers.is_some_and(|it| self.sits_in(groups, it))
        {
            remarks.push("votes on later instalments".to_owned());
        }

        let standing = remarks.is_empty().then_some(within);
        if within != Standing::NoVote || remarks.is_empty() {
            remarks.insert(0, within.words().to_owned());
        }
        FormCell { standing, ..FormCell::of_text(remarks.join("; ")) }
    }

    /// Words the standing of groups whose team may ask, and would then decide as `own_cell`,
    /// although no stream comes from it. Returns `None` for any other groups.
    fn describe_own_requests(&self, groups: &[usize]) -> Option<&'static str> {
        let RowWay { world, kind, cost, .. } = *self.way;
        let scenario = world.scenario();
        let mut deciders = Vec::new();
        for id in route::reachable(&kind.route, cost) {
            let stage = &kind.route[id.idx()];
            if stage.mechanism.asks() != Asks::Nothing {
                deciders.push(stage.decider);
            }
        }
        if !kind.pays_out || !deciders.contains(&Decider::OwnCell) {
            return None;
        }

        let mut teams: Vec<BodyId> = (0..scenario.bodies.len()).map(BodyId::at).collect();
        teams.retain(|body| {
            kind.admission.is_open_to(*body)
                && kind.own_cell_of(&scenario.bodies, *body) == *body
                && self.sits_in(groups, *body)
        });
        if teams.is_empty() {
            return None;
        }

        let parties = members_of(scenario, groups);
        let fills = |body: &BodyId| members(world, *body).iter().all(|it| parties.contains(it));
        let is_alone = deciders.iter().all(|decider| *decider == Decider::OwnCell);
        Some(if is_alone && teams.iter().any(fills) {
            Standing::CanApprove.words()
        } else {
            "votes"
        })
    }

    /// Returns the standing in one game; `None` if the groups vote, but seats do not tell who wins.
    fn standing(
        &self,
        groups: &[usize],
        stream: &StreamWay,
        stages: &[StageId],
        game: &RouteGame,
    ) -> Option<Standing> {
        let mut by_seats = Standing::NoVote;
        for seats in stages.iter().map(|id| &stream.seats[id.idx()]) {
            let judges =
                seats.judges.is_some_and(|it| Some(it) != seats.body && self.sits_in(groups, it));
            if judges || !own_seats(seats, groups).is_empty() {
                by_seats = by_seats.max(if self.way.is_advice(seats.id) {
                    Standing::Advises
                } else {
                    Standing::Votes
                });
            } else if seats.body.is_some_and(|body| self.elects(groups, body)) {
                by_seats = by_seats.max(Standing::Elects);
            }
        }
        if by_seats < Standing::Votes {
            return Some(by_seats);
        }

        let parties = members_of(self.way.world.scenario(), groups);
        if game.can_approve(&parties) {
            return Some(Standing::CanApprove);
        }
        if game.can_block(&parties) {
            return Some(Standing::CanBlock);
        }
        game.is_known().then_some(Standing::Votes)
    }

    fn sits_in(&self, groups: &[usize], body: BodyId) -> bool {
        let world = self.way.world;
        let mut seated = members(world, body)
            .into_iter()
            .filter_map(|it| group_of_seat(world.scenario(), body, it));
        seated.any(|group| groups.contains(&group))
    }

    /// Returns whether some groups elect a body, or those who elect it.
    fn elects(&self, groups: &[usize], mut body: BodyId) -> bool {
        // Bodies can elect each other, so the chain needs an end.
        let bodies = &self.way.world.scenario().bodies;
        for _ in bodies {
            let Some(election) = bodies[body.idx()].elected else { return false };
            if self.sits_in(groups, election.by) {
                return true;
            }
            body = election.by;
        }
        false
    }

    /// Describes the seats of some groups in each body on the way.
    pub(super) fn describe_seats(&self, groups: &[usize]) -> Vec<String> {
        let votes = |seat: &Seat| seat.weight.0 as f64;

        let mut all = Vec::new();
        for seats in self.way.all_seats() {
            let own = own_seats(seats, groups);
            let Some(body) = seats.body else { continue };
            if own.is_empty() || seats.stage.decider == Decider::OwnCell {
                continue;
            }

            // A weighted vote of the same body tells the seats too.
            let mut same_body = self.way.all_seats().filter(|it| it.body == seats.body);
            if !seats.is_weighted() && same_body.any(StageSeats::is_weighted) {
                continue;
            }

            let mut text = format!("{}: ", body_name(self.way.world.scenario(), body));
            let noun = if seats.panel.is_some() { "who can be drawn" } else { "seats" };
            text += &match seats.held.len() {
                1 => "the only vote".to_owned(),
                n_seats => format!("{} of {} {noun}", count(own.len()), count(n_seats)),
            };
            if seats.is_weighted() {
                let total: f64 = seats.held.iter().map(|(_, seat)| votes(seat)).sum();
                text += &format!(
                    ", {} of the votes",
                    percent(own.iter().map(votes).sum::<f64>() / total)
                );
            }
            all.push(text);
        }
        distinct(all)
    }
}

fn own_seats(seats: &StageSeats, groups: &[usize]) -> Vec<Seat> {
    let is_own = |party: PartyId| seats.group_of(party).is_some_and(|it| groups.contains(&it));
    seats.held.iter().filter(|(party, _)| is_own(*party)).map(|(_, seat)| *seat).collect()
}
