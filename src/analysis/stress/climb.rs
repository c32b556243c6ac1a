//! The climb, which checks the named attacks: it improves a plan step by step.
//!
//! ```text
//!   every plan one step away --> random neighbours --> further routes --> drop what is not needed
//! ```
//!
//! # Why
//! Numbers, moves and people change in one hill climb, rather than numbers separately by CMA-ES:
//! most numbers are best at a bound, some help only with another move, and a few dozen noisy
//! generations cannot estimate a covariance.

use super::named_races::Finalists;
use super::plan_space::Space;
use super::rows::{MIN_RISE, Row, n_members};
use super::successive_halving::{Contender, Search};
use super::{Halt, Plan};

/// The fewest runs for which a climb is made. A shorter climb would not tell a better plan from a
/// lucky one.
const MIN_RUNS: u64 = 60;

/// A plan that does this share of all possible damage is not improved.
const COMPLETE: f64 = 0.98;

/// A plan also replaces a named one if it takes this share of all money more.
const MIN_LEAD: f64 = 0.01;

/// The number of runs of each plan in a heat that adds routes.
const N_WIDENING_RUNS: u64 = 3;
const MAX_WIDENINGS: usize = 3;

/// The plans among which a climb moves.
#[derive(Clone, Copy)]
pub(super) enum Bounds {
    All,
    /// Only the plans of one row, optionally with a largest size of ring.
    Row(Row, Option<u32>),
}

impl Search<'_, '_> {
    /// Climbs from the leader of each row, with `runs` runs for all rows together, and adds any
    /// clearly better plan to the finalists.
    pub(super) fn climb_rows(&mut self, finalists: &mut Finalists, runs: u64) -> Result<(), Halt> {
        let openings = self.space.openings().concat();
        let is_open = |row: &Row| {
            self.leader(finalists, *row).map_or(*row != Row::More, |it| self.loss(it) < COMPLETE)
                && openings.iter().any(|plan| self.space.row_of(plan) == *row)
        };
        let rows: Vec<Row> = Row::ALL.into_iter().filter(is_open).collect();
        let runs = runs / rows.len().max(1) as u64;
        if runs < MIN_RUNS {
            return Ok(());
        }

        for row in rows {
            self.aim_at(row);
            let named = self.leader(finalists, row).map(|it| it.plan.clone());
            // After the climbs of the first rows, one or two members may do enough.
            if row == Row::More && named.is_none() {
                continue;
            }
            let ring_size = finalists.ring_size.or(named.as_ref().map(n_members));
            let bounds = Bounds::Row(row, ring_size);

            let mut others = self.sample(self.within(bounds, openings.clone()), runs / 8);
            others.extend(self.within(bounds, self.reinforced_leaders(finalists)));
            let Some(best) =
                self.climb([named.as_slice(), &others].concat(), bounds, runs * 7 / 8)?
            else {
                continue;
            };

            // Both get fresh runs, since the climb has chosen its plan for its luck too.
            let mut rivals = self.enter(named.iter().cloned().chain([best]));
            self.run(&mut rivals, runs / 8)?;
            let is_better = match &rivals[..] {
                [old, new] => self.is_clearly_better(new, old),
                [only] => named.is_none() && self.loss(only) > 0.0,
                _ => false,
            };
            if is_better {
                let replaced = named.map(|plan| plan.inline());
                finalists.all.retain(|it| Some(it.plan.inline()) != replaced);
                finalists.all.extend(rivals);
            }
        }
        Ok(())
    }

    /// Returns the leading plans of one and of two members, each extended by an accomplice.
    fn reinforced_leaders(&self, finalists: &Finalists) -> Vec<Plan> {
        let leaders =
            [Row::One, Row::Two].into_iter().filter_map(|row| self.leader(finalists, row));
        leaders.flat_map(|it| self.space.with_accomplice(&it.plan)).collect()
    }

    fn is_clearly_better(&self, new: &Contender, old: &Contender) -> bool {
        let [new, old] = [new, old].map(|it| self.score(it));
        new > 0.0 && (new > MIN_RISE * old || new > old + MIN_LEAD)
    }

    /// Races some plans, of which the first is the incumbent, and improves the winner; `None` if
    /// none can be run.
    pub(super) fn climb(
        &mut self,
        starts: Vec<Plan>,
        bounds: Bounds,
        runs: u64,
    ) -> Result<Option<Plan>, Halt> {
        let Some(mut leader) = self.winner(starts, runs / 4)? else { return Ok(None) };

        for share in [4, 8] {
            // The lot may never fall on the one step that is missing.
            let steps = self.within(bounds, self.space.steps(&leader));
            let steps = self.sample(steps, runs / 16);
            leader =
                self.winner([vec![leader.clone()], steps].concat(), runs / 8)?.unwrap_or(leader);
            leader = self.hill_climb(leader, bounds, runs / share)?;
        }

        let leader = self.widen(leader, bounds)?;
        self.simplify(leader, bounds, runs / 40).map(Some)
    }

    /// Adds further kinds of decision and askers to a plan while it gains by them.
    pub(super) fn widen(&mut self, mut plan: Plan, bounds: Bounds) -> Result<Plan, Halt> {
        for _ in 0..MAX_WIDENINGS {
            let field =
                [vec![plan.clone()], self.within(bounds, self.space.widened(&plan))].concat();
            if field.len() < 2 {
                break;
            }

            let runs = N_WIDENING_RUNS * field.len() as u64;
            match self.winner(field, runs)? {
                Some(best) if best.inline() != plan.inline() => plan = best,
                _ => break,
            }
        }
        Ok(plan)
    }

    fn within(&self, bounds: Bounds, mut plans: Vec<Plan>) -> Vec<Plan> {
        if let Bounds::Row(row, ring_size) = bounds {
            plans.retain(|plan| self.fits(plan, row, ring_size));
        }
        plans
    }

    fn winner(&mut self, plans: Vec<Plan>, runs: u64) -> Result<Option<Plan>, Halt> {
        let ranking = self.race(self.enter(plans), 2, runs)?;
        Ok(ranking.into_iter().next().map(|best| best.plan))
    }

    /// Races a plan against its neighbours, then the winner against its own neighbours, and so on.
    /// A larger `runs` gives both more steps and more runs per step.
    ///
    /// # Source
    /// The (1 + lambda) strategy (Beyer and Schwefel 2002), with a race for its selection
    /// (Heidrich-Meisner and Igel 2009).
    fn hill_climb(&mut self, mut leader: Plan, bounds: Bounds, runs: u64) -> Result<Plan, Halt> {
        let n_steps = (runs / 20).isqrt().max(1);
        let runs = runs / n_steps;
        let size = (runs * 2 / 5).clamp(2, 48) as usize;

        for _ in 0..n_steps {
            let near =
                (0..3 * size).map(|_| self.space.neighbour(&leader, &mut self.random)).collect();
            let mut field = self.enter([vec![leader.clone()], self.within(bounds, near)].concat());
            field.truncate(size);
            self.run(&mut field, runs * 2 / 5)?;
            let left = runs.saturating_sub(field.iter().map(|one| one.episodes.len() as u64).sum());

            // Changes that change nothing would take the places of those that were unlucky once.
            let incumbent = field.remove(0);
            field.retain(|one| {
                one.episodes != incumbent.episodes || one.plan.plan.len() < leader.plan.len()
            });
            let rivals = self.ranking(field).into_iter().take(size.div_ceil(4));
            let ranking = self.race([incumbent].into_iter().chain(rivals).collect(), 2, left)?;
            leader = ranking.into_iter().next().map_or(leader, |best| best.plan);
        }
        Ok(leader)
    }

    /// Drops moves and insiders, one at a time, while the plan is no worse without them. Each try
    /// takes at least `runs` runs.
    fn simplify(&mut self, mut plan: Plan, bounds: Bounds, runs: u64) -> Result<Plan, Halt> {
        loop {
            let field =
                [vec![plan.clone()], self.within(bounds, self.space.simpler(&plan))].concat();
            let runs = runs.max(N_WIDENING_RUNS * field.len() as u64);
            match self.winner(field, runs)? {
                Some(best)
                    if best.plan.len() + best.kinds.len() < plan.plan.len() + plan.kinds.len() =>
                {
                    plan = best
                }
                _ => return self.trim(plan),
            }
        }
    }

    /// Lowers each head count of a plan as far as the runs stay identical. This removes people who
    /// are never won, because the budget or the body runs out first.
    pub(super) fn trim(&mut self, mut plan: Plan) -> Result<Plan, Halt> {
        for at in 0..=plan.plan.len() {
            let mut field = self.enter([vec![plan.clone()], Space::with_fewer(&plan, at)].concat());
            if let n @ 2.. = field.len() as u64 {
                self.run(&mut field, 2 * n)?;
                let same = field[1..].iter().find(|fewer| fewer.episodes == field[0].episodes);
                plan = same.map_or(plan, |fewer| fewer.plan.clone());
            }
        }
        Ok(plan)
    }
}
