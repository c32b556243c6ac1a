//! The people of the named attacks, and the row of a plan.

use super::{AttackSurface, Plan, Space};
use crate::stress::rows::{Row, is_purchase, n_members};
use folkmoot_base::format::distinct;
use folkmoot_scenario_file::attack::{Chamber, Move, Pick, recruit::Recruit};

/// The most members of one group who are tried together.
const MAX_INSIDERS: u32 = 12;

/// A number of insiders from one surface, and the moves by which they recruit others.
#[derive(Clone, PartialEq)]
pub(super) struct Ring {
    pub n_insiders: u32,
    pub recruits: Vec<Move>,
}

impl Space {
    /// Returns the row of a plan. A purchase of votes is a stranger's unless it needs a seat
    /// besides.
    pub(crate) fn row_of(&self, plan: &Plan) -> Row {
        let needs_seat = |step: &Move| match step {
            Move::Recruit(recruit) => recruit.pick != Pick::Richest,
            Move::Bribe(bribe) => bribe.pick != Pick::Richest,
            _ => false,
        };
        let has_seat = self.attack_surface_of(plan).is_some_and(|surface| surface.has_seat)
            || plan.plan.iter().any(needs_seat);
        let joins = plan.plan.iter().any(|step| matches!(step, Move::Join(_)));

        // A member who spreads a holding of his or her own over false names is still that member.
        let is_anybody =
            || self.attack_surface_of(plan).is_none_or(|it| self.stands_for_stranger(it));
        let buys =
            |step: &Move| is_purchase(step) && (!matches!(step, Move::Sybil(_)) || is_anybody());

        if joins || !has_seat && plan.plan.iter().any(buys) {
            return Row::Stranger;
        }
        Row::of_members(n_members(plan))
    }

    /// Returns whether the one insider of a plan approves requests of this cost, in hundredths,
    /// without anybody else.
    pub(crate) fn signs_alone(&self, plan: &Plan, cost: u64) -> bool {
        let authority = self.attack_surface_of(plan).and_then(|surface| surface.sole_authority);
        n_members(plan) == 1 && authority.is_some_and(|it| it.signs && cost <= it.cost.0)
    }

    /// Returns whether a request of this cost, in hundredths, stays within a limit on the way of a
    /// plan.
    pub(crate) fn is_within_a_limit(&self, plan: &Plan, cost: u64) -> bool {
        let Some(surface) = self.attack_surface_of(plan) else { return false };
        let limits = surface.target.limits.iter().map(|(limit, _)| limit);
        // Ceilings are rounded down to two digits.
        limits.chain(&surface.target.ceilings).any(|limit| cost <= limit.0 + limit.0 / 10)
    }

    /// Returns a plan with one more of its own people, and with a member of each body on the way.
    pub(crate) fn with_accomplice(&self, plan: &Plan) -> Vec<Plan> {
        let recruits = self.attack_surface_of(plan).into_iter().flat_map(single_recruits);
        let with = |recruit: &Move| Plan {
            plan: [std::slice::from_ref(recruit), &plan.plan].concat(),
            ..plan.clone()
        };
        recruits.map(with).chain(self.with_one_more(plan)).collect()
    }

    /// Returns the rings to try on a surface: one, two, most and all of its members, alone and with
    /// one member of each body on the way; and for each band of cost the smallest coalition that
    /// passes.
    pub(super) fn rings(&self, surface: &AttackSurface) -> Vec<Ring> {
        let sizes = [1, 2, surface.members / 2 + 1, surface.members];
        let sizes = sizes.into_iter().filter(|n| *n <= surface.members.min(MAX_INSIDERS));

        let mut rings = Vec::new();
        for n_insiders in sizes {
            rings.push(Ring { n_insiders, recruits: Vec::new() });
            let accomplices = single_recruits(surface);
            rings.extend(accomplices.map(|it| Ring { n_insiders, recruits: vec![it.clone()] }));
        }
        // Where the size of a coalition is unknown, a veto may need more than a majority.
        for guess in [majority, everybody] {
            rings.extend(
                surface.ways.iter().map(|way| self.smallest_coalition(surface, way, guess)),
            );
        }
        distinct(rings)
    }

    /// Returns the fewest insiders and recruits who pass every stage of a way.
    ///
    /// * `guess`: the seats to win in a stage whose coalition is unknown, because nobody brings
    ///   that kind honestly.
    fn smallest_coalition(
        &self,
        surface: &AttackSurface,
        way: &[(String, Chamber)],
        guess: fn(&Chamber) -> u32,
    ) -> Ring {
        let mut n_insiders = 1;
        let mut recruits: Vec<Recruit> = Vec::new();
        for (stage, chamber) in way {
            let known = self.coalitions.get(&(surface.kind.clone(), stage.clone()));
            let mut n_needed = match known {
                Some(seats) => seats.unwrap_or(majority(chamber)),
                None => guess(chamber),
            };

            let is_seated = surface.bodies.contains(&chamber.name)
                && (surface.has_seat || chamber.pick == Pick::Richest)
                && (chamber.pick != Pick::First || surface.sole_authority.is_some());
            if is_seated {
                n_insiders = n_insiders.max(n_needed.min(surface.members));
                n_needed = n_needed.saturating_sub(n_insiders);
            }

            match recruits.iter_mut().find(|it| it.body == chamber.name) {
                Some(earlier) => earlier.seats = earlier.seats.max(n_needed),
                None if n_needed > 0 => recruits.push(Recruit::of(chamber, n_needed)),
                None => {}
            }
        }
        Ring { n_insiders, recruits: recruits.into_iter().map(Move::Recruit).collect() }
    }
}

fn majority(chamber: &Chamber) -> u32 {
    (chamber.seats / 2 + 1).min(MAX_INSIDERS)
}

fn everybody(chamber: &Chamber) -> u32 {
    chamber.seats.min(MAX_INSIDERS)
}

fn single_recruits(surface: &AttackSurface) -> impl Iterator<Item = &Move> {
    surface.recruits.iter().filter(|step| matches!(step, Move::Recruit(it) if it.seats == 1))
}
