//! Races the named attacks within each row, and chooses the leader of each.

use super::climb::Bounds;
use super::plan_space::Space;
use super::rows::{Row, n_members};
use super::successive_halving::{Contender, Objective, Search, select_survivors};
use super::{Halt, Plan};
use folkmoot_base::format::distinct;
use folkmoot_base::sort::StableSort;
use folkmoot_scenario_file::attack::Move;

/// The number of runs of each plan in the first heat. With more than `LARGE_FIELD` plans, each gets
/// one run.
const N_FIRST_RUNS: u64 = 2;
const LARGE_FIELD: usize = 300;

/// The later heats: the plans that stay, and the further runs of each.
const HEATS: [(usize, u64); 2] = [(16, 3), (5, N_FINAL_RUNS)];
pub(super) const N_FINAL_RUNS: u64 = 10;

/// The most plans that are sampled from each family of openings that need a change or an election.
const MAX_LATER_OPENINGS: u64 = 120;

/// Of the plans within this share of the best, the one with the fewest requests leads.
const NEARLY_AS_MUCH: f64 = 0.99;

/// The smallest ring that does this share of what any ring does stands for them all.
const RING_SHARE: f64 = 0.5;

/// The share of the work that a ring must halt or control, with a margin for the luck of a few
/// runs.
const CLEAR_SUCCESS: f64 = 0.6;

/// The plans that have had all their runs, of all rows.
#[derive(Clone, Default)]
pub(super) struct Finalists {
    pub all: Vec<Contender>,
    /// The most members of the row [`Row::More`]; `None` for the smallest ring that does enough.
    pub ring_size: Option<u32>,
}

impl Search<'_, '_> {
    /// Returns the named attacks, and some further plans, by row.
    pub(super) fn named_fields(&mut self, further: &[Plan]) -> [Vec<Plan>; 4] {
        let mut plans = [self.space.named_attacks(), self.space.adapted(further.iter())].concat();
        plans.extend(self.later_openings());

        let mut fields: [Vec<Plan>; 4] = Default::default();
        for Contender { plan, .. } in self.enter(plans) {
            fields[self.space.row_of(&plan) as usize].push(plan);
        }
        fields
    }

    /// Races the plans of a row, and adds the best to the finalists.
    pub(super) fn race_row(
        &mut self,
        row: Row,
        mut plans: Vec<Plan>,
        finalists: &mut Finalists,
    ) -> Result<(), Halt> {
        self.aim_at(row);
        // Further members can do what the first does in further bodies.
        if let Some(first) = self.leader(finalists, Row::One) {
            plans.extend(self.space.widened(&first.plan));
        }
        plans.retain(|plan| self.fits(plan, row, finalists.ring_size));
        let mut field = self.run_heats(row, self.enter(plans))?;

        if let Some(first) = field.first() {
            let wider = self.widen(first.plan.clone(), Bounds::Row(row, finalists.ring_size))?;
            if wider.inline() != first.plan.inline() {
                field.extend(self.run_each(self.enter([wider]), N_FINAL_RUNS)?);
            }
        }
        finalists.all.extend(field);

        if row == Row::More && finalists.ring_size.is_none() {
            self.shrink_ring(finalists)?;
        }
        Ok(())
    }

    /// Returns the plans of a row that do damage and survive all heats, the best first.
    pub(super) fn run_heats(
        &mut self,
        row: Row,
        field: Vec<Contender>,
    ) -> Result<Vec<Contender>, Halt> {
        let n_first_runs = if field.len() > LARGE_FIELD { 1 } else { N_FIRST_RUNS };
        let mut field = self.run_each(field, n_first_runs)?;

        for (n_kept, n_runs) in HEATS {
            let rings = if row == Row::More { self.smallest_rings(&field) } else { Vec::new() };
            field = select_survivors(field, n_kept, n_kept * 3 / 4);
            for ring in rings {
                if field.iter().all(|it| it.plan.inline() != ring.plan.inline()) {
                    field.push(ring);
                }
            }
            field = self.run_each(field, n_runs)?;
            field.retain(|it| self.loss(it) > 0.0);
        }
        Ok(field)
    }

    /// Returns a sample of the plans that need a change or an election.
    pub(super) fn later_openings(&mut self) -> Vec<Plan> {
        self.space.later_openings().map(|family| self.sample(family, MAX_LATER_OPENINGS)).concat()
    }

    /// Sets the search's objective for a row: profit for a stranger, and otherwise the
    /// organisation's loss.
    pub(super) fn aim_at(&mut self, row: Row) {
        self.objective = if row == Row::Stranger { Objective::Profit } else { Objective::Loss };
    }

    /// Returns whether a plan belongs to a row, and as a ring is no larger than some size.
    pub(super) fn fits(&self, plan: &Plan, row: Row, ring_size: Option<u32>) -> bool {
        let is_too_large = row == Row::More && ring_size.is_some_and(|most| n_members(plan) > most);
        self.space.row_of(plan) == row && !is_too_large
    }

    /// Returns the plan that stands for a row; `None` if none does damage, or fewer members do
    /// enough.
    pub(super) fn leader<'f>(&self, finalists: &'f Finalists, row: Row) -> Option<&'f Contender> {
        let is_own = |it: &&Contender| self.fits(&it.plan, row, finalists.ring_size);
        let mut field: Vec<&Contender> = finalists.all.iter().filter(is_own).collect();

        if row == Row::More && finalists.ring_size.is_none() {
            let enough = self.enough_for_a_ring(finalists);
            let members =
                finalists.all.iter().filter(|it| self.is_by_members(it) && self.loss(it) >= enough);
            let size = members.map(|it| n_members(&it.plan)).min()?;
            field.retain(|it| n_members(&it.plan) == size);
        }

        let worth = |it: &Contender| {
            if row == Row::Stranger { it.mean(|run| self.gain(run, 1.0)) } else { self.loss(it) }
        };
        if row == Row::Stranger {
            // Likewise, a stranger takes in members only if that more than doubles the profit.
            let most = field.iter().map(|it| worth(it)).reduce(f64::max)?;
            let able = field.iter().filter(|it| worth(it) >= most.min(RING_SHARE * most));
            let size = able.map(|it| n_members(&it.plan)).min()?;
            field.retain(|it| n_members(&it.plan) == size);
        }

        let most = field.iter().map(|it| worth(it)).reduce(f64::max)?;
        field.retain(|it| worth(it) >= most.min(NEARLY_AS_MUCH * most));
        let effort =
            |it: &Contender| it.mean(|run| run.requests[1].into()) + it.plan.plan.len() as f64;
        field.into_iter().min_by(|one, other| effort(one).total_cmp(&effort(other)))
    }

    fn is_by_members(&self, contender: &Contender) -> bool {
        self.space.row_of(&contender.plan) != Row::Stranger
    }

    fn enough_for_a_ring(&self, finalists: &Finalists) -> f64 {
        let by_members = finalists.all.iter().filter(|it| self.is_by_members(it));
        let most = by_members.map(|it| self.loss(it)).fold(0.0, f64::max);
        if self.space.goal.is_theft() {
            return RING_SHARE * most;
        }

        // A ring that halts or controls less than most of the work has not reached its goal.
        (NEARLY_AS_MUCH * most).min(CLEAR_SUCCESS)
    }

    /// Returns the best plan of each of the two smallest sizes that may do enough.
    fn smallest_rings(&self, ranking: &[Contender]) -> Vec<Contender> {
        let least = 0.8 * RING_SHARE * ranking.first().map_or(0.0, |it| self.loss(it));
        let mut able: Vec<&Contender> = ranking.iter().filter(|it| self.loss(it) > least).collect();
        able.stable_sort_by_key(|it| n_members(&it.plan));

        let sizes = distinct(able.iter().map(|it| n_members(&it.plan)));
        let best_of = |size: &u32| able.iter().find(|it| n_members(&it.plan) == *size);
        sizes.iter().take(2).filter_map(best_of).map(|it| (*it).clone()).collect()
    }

    /// Adds forms of the leading ring with fewer people, one place after the other.
    fn shrink_ring(&mut self, finalists: &mut Finalists) -> Result<(), Halt> {
        let n_places = self.leader(finalists, Row::More).map_or(0, |it| it.plan.plan.len() + 1);
        for place in (0..n_places).rev() {
            let Some(ring) = self.leader(finalists, Row::More) else { break };
            let mut fewer = Space::with_fewer(&ring.plan, place);
            if let Some(Move::Recruit(_)) = ring.plan.plan.get(place) {
                let mut without = ring.plan.clone();
                without.plan.remove(place);
                fewer.push(without);
            }
            let fewer = self.enter(fewer);
            let ranking = self.run_each(fewer, N_FIRST_RUNS)?;

            let enough = self.enough_for_a_ring(finalists);
            let mut able = self.smallest_rings(&ranking);
            able.retain(|it| self.loss(it) >= 0.8 * enough);
            finalists.all.extend(self.run_each(able, N_FINAL_RUNS)?);
        }
        Ok(())
    }
}
