//! The steps of the attack search, each with its share of the runs.
//!
//! ```text
//!   screen   every opening once
//!   refine   a race that keeps ideas apart                                    3 twentieths
//!            the best of 12, 7, 4, 3 and 1 ideas climb among their neighbours 14 twentieths
//!            the leader meets every plan one step away                        2 twentieths more
//!            drop what is not needed; a last race gives the order             5 twentieths
//!   reserve  the best few, with a recruit in reserve
//!   polish   in a short search, a leader that leaves much of the money climbs further
//!   others   ideas that bring less, or cost less, climb without becoming the best one
//!   alone    where all of those need collusion, the best that one person can do
//!   signers  the best that each member can do who needs nobody else's approval
//!   widen    each of those on further routes, while that pays
//!   plain    the plainest form of each that does as well
//! ```
//!
//! # Why
//! Numbers, moves and people change in one hill climb, rather than numbers separately by CMA-ES:
//! most numbers are best at a bound, some help only with another move, and a few dozen noisy
//! generations cannot estimate a covariance.

use super::plan_space::{Space, oddness};
use super::successive_halving::{Contender, Objective, Search, best_per_idea, select_survivors};
use super::{Attack, Halt, Plan};
use folkmoot_base::sort::StableSort;
use std::collections::BTreeSet;

/// Ideas that are refined, round by round: with few runs, and with many.
const N_REFINED_BY_ROUND: [(usize, usize); 5] = [(4, 12), (2, 7), (2, 4), (1, 3), (1, 1)];

/// A shorter climb would not tell a better plan from a lucky one.
const MIN_RUNS_TO_POLISH: u64 = 1_000;
/// The share of the money that a plainer plan may gain less.
const PLAIN_TOLERANCE: f64 = 0.003;
/// The runs of each plainer plan before one gets a verdict, and the most verdicts for one attack.
const N_PLAIN_RUNS: u64 = 8;
const MAX_PLAIN_VERDICTS: usize = 3;

impl Search<'_, '_> {
    /// One run of each opening, or of as many as there are runs for; plain ones first. Says how
    /// many openings there are.
    pub(crate) fn screen(&mut self, runs: u64) -> Result<(Vec<Contender>, usize), Halt> {
        let tiers = self.space.openings();
        let families = self.space.later_openings();
        let n_openings = tiers.iter().chain(&families).map(Vec::len).sum();
        let mut plans = Vec::new();
        let share = runs / (2 + families.iter().filter(|family| !family.is_empty()).count() as u64);
        let later: Vec<Plan> =
            families.into_iter().flat_map(|family| self.sample(family, share)).collect();
        let runs = runs - later.len() as u64;
        for (tier, tenths) in tiers.into_iter().zip([3, 4, 7, 9, 10]) {
            plans.extend(self.sample(tier, runs * tenths / 10 - plans.len() as u64));
        }
        let enough = if let Objective::Exceedance(bar) = self.objective {
            bar
        } else {
            self.terms.goal.threshold(self.rules)
        };
        plans.extend(self.space.essential_plans(enough).into_iter().chain(later));
        // An aid that changes nothing would pass for another idea. The shorter plan ranks first.
        let mut ranking = self.run_round(self.enter(plans), 0)?;
        let mut known = BTreeSet::new();
        ranking.retain(|one| {
            one.episodes.iter().any(|run| {
                run.taken == 0
                    || known.insert((run.taken, run.price, run.way, one.plan.kind.clone()))
            })
        });
        Ok((ranking, n_openings))
    }

    /// The best plan of each idea, the best first, from openings that were screened and from plans
    /// that are known.
    pub(crate) fn refine(
        &mut self,
        screened: &[Contender],
        known: &[Plan],
        runs: u64,
    ) -> Result<Vec<Contender>, Halt> {
        let rounds = N_REFINED_BY_ROUND
            .map(|(least, most)| (most * runs.isqrt() as usize / 130).clamp(least, most));
        let objective = self.objective;
        // What is wasteful as it is sketched may pay when it is refined.
        self.objective =
            if objective == Objective::Return(1.0) { Objective::Return(0.5) } else { objective };
        let hopeful = select_survivors(
            self.ranking(screened.to_vec()),
            (runs / 30).max(4) as usize,
            3 * rounds[0],
        );
        let field = self.enter(
            known.iter().cloned().chain(hopeful.into_iter().map(|contender| contender.plan)),
        );
        let mut field = self.race(field, rounds[0], runs * 3 / 20)?;
        self.objective = objective;
        // A climb may be misled by luck, so whatever has led once is in the last race.
        let mut plans: Vec<Plan> = known.iter().take(1).cloned().collect();
        for n in rounds {
            field = select_survivors(field, rounds[0], rounds[0]);
            plans.extend(field.first().map(|leader| leader.plan.clone()));
            let mut taken = BTreeSet::new();
            for leader in field.iter_mut().take(n) {
                let own = leader.idea();
                let is_free = |one: &Contender| one.idea() == own || !taken.contains(&one.idea());
                *leader = self.hill_climb(leader.clone(), &is_free, runs / 8 / n as u64)?;
                taken.insert(leader.idea());
            }
            field = self.run_round(field, runs / 60)?;
            // The lot may never fall on the one step that is missing.
            if let Some(leader) = field.first().filter(|_| n <= rounds[3]) {
                let steps = if runs >= 2_000 { Space::steps } else { Space::rescalings }(
                    &self.space,
                    &leader.plan,
                );
                let steps = self.enter([vec![leader.plan.clone()], steps].concat());
                plans.push(leader.plan.clone());
                field.splice(..1, self.race(steps, 2, runs / 16)?.into_iter().take(1));
            }
        }
        plans.extend(best_per_idea(field).map(|champion| champion.plan));
        let mut field = self.run_round(self.enter(plans), runs / 25)?;
        let rest = field.split_off(field.len().min(2));
        let mut finalists = Vec::new();
        for Contender { plan, .. } in field {
            finalists.extend([self.simplify_plan(plan.clone(), runs / 50)?, self.trim(plan)?]);
        }
        let mut finalists = self.run_round(self.enter(finalists), runs / 20)?;
        // Few runs favour the ring that is one short: it saves a little always, and loses
        // everything seldom.
        if let Some(Contender { plan, .. }) = finalists.first() {
            let rings = self.enter([vec![plan.clone()], self.space.with_one_more(plan)].concat());
            if let Some(Contender { plan, episodes }) =
                self.run_round(rings, runs / 10)?.into_iter().next()
            {
                finalists[0] = Contender { plan: self.trim(plan)?, episodes };
            }
        }
        Ok(best_per_idea([finalists, rest].concat()).collect())
    }

    /// Gives the first few of a ranking somebody in reserve, who is paid only in the few runs that
    /// would fail; with that, the best may do with less, or wait for an ambush. The winner comes
    /// first, and keeps its reserve only if many runs show the need.
    pub(crate) fn add_reserve(
        &mut self,
        ranking: Vec<Contender>,
        runs: u64,
    ) -> Result<Vec<Contender>, Halt> {
        let first =
            || ranking.iter().take(runs.min(2_000) as usize / 500).map(|one| one.plan.clone());
        let bolder = first()
            .take(1)
            .flat_map(|plan| [self.space.simpler(&plan), self.space.in_ambush(&plan)].concat());
        let insured = first().chain(bolder).flat_map(|plan| self.space.with_reserve(&plan));
        let field = self.enter(first().take(1).chain(insured));
        let Some(winner) = self.race(field, 2, runs)?.into_iter().next() else {
            return Ok(ranking);
        };
        let plain = self.simplify_plan(winner.plan.clone(), runs / 6)?;
        let winner =
            self.run_round(self.enter([winner.plan, plain]), runs / 4)?.into_iter().take(1);
        Ok(best_per_idea(winner.chain(ranking).collect()).collect())
    }

    /// Lets the leader of a ranking climb further, with these runs in proportion to the damage that
    /// it does not do yet. A plan that takes everything has little left to gain; one that must stay
    /// unnoticed depends on exact sums.
    pub(crate) fn polish(
        &mut self,
        ranking: Vec<Contender>,
        runs: u64,
    ) -> Result<Vec<Contender>, Halt> {
        let Some(leader) = ranking.first() else { return Ok(ranking) };
        let runs = (runs as f64 * (1.0 - leader.mean(|run| self.damage(run)))) as u64;
        if runs < MIN_RUNS_TO_POLISH {
            return Ok(ranking);
        }
        let top = self.hill_climb(leader.clone(), &|_| true, runs * 3 / 4)?;
        let rival = self.simplify_plan(top.plan, runs / 20)?;
        let winner = self.run_round(self.enter([leader.plan.clone(), rival]), runs / 6)?;
        Ok(best_per_idea(winner.into_iter().take(1).chain(ranking).collect()).collect())
    }

    /// Up to `n` plans that are other holes than the best and than each other, from whatever was
    /// seen on the way to it.
    pub(crate) fn others(
        &mut self,
        best: &Contender,
        seen: Vec<Contender>,
        n: usize,
        runs: u64,
    ) -> Result<Vec<Contender>, Halt> {
        let hopeful =
            select_survivors(self.sort_by_pareto_front(seen), (runs / 40).max(4) as usize, 8 * n);
        let field = self
            .run_round(self.enter(hopeful.into_iter().map(|contender| contender.plan)), runs / 6)?;
        let mut plans = Vec::new();
        let each = runs / (n as u64 + 2);
        for leader in self.distinct_attacks(best, field).take(n + 2) {
            let hole = leader.idea().hole();
            let top = self.hill_climb(leader, &|one| one.idea().hole() == hole, each / 2)?;
            // Tactics that pay only together are too far for a short climb.
            let rivals = self.space.with_tactics_of(&top.plan, &best.plan);
            let field = self.enter([vec![top.plan.clone()], rivals].concat());
            let top = self.race(field, 1, each / 12)?.into_iter().next().unwrap_or(top);
            plans.push(self.simplify_plan(top.plan, each / 10)?);
        }
        let field = self.run_round(self.enter(plans), runs / 12)?;
        Ok(self.distinct_attacks(best, field).take(n).collect())
    }

    /// The best plan of one insider without help, from whatever was seen.
    pub(crate) fn alone(
        &mut self,
        seen: Vec<Contender>,
        runs: u64,
    ) -> Result<Option<Contender>, Halt> {
        let hopeful = self.ranking(seen.into_iter().filter(Contender::is_alone).collect());
        let field = self.enter(
            select_survivors(hopeful, (runs / 12).max(4) as usize, 4)
                .into_iter()
                .map(|contender| contender.plan),
        );
        let Some(leader) = self.race(field, 1, runs / 4)?.into_iter().next() else {
            return Ok(None);
        };
        let top = self.hill_climb(leader, &Contender::is_alone, runs * 2 / 3)?;
        Ok(Some(Contender { plan: self.simplify_plan(top.plan, runs / 20)?, ..top }))
    }

    /// The best plan of each member who needs nobody else's approval up to some cost; so many runs
    /// for all.
    pub(crate) fn signers(&mut self, runs: u64) -> Result<Vec<Contender>, Halt> {
        let fields = self.space.by_sole_authority();
        let mut best = Vec::new();
        let each = runs / fields.len().max(1) as u64;
        for field in fields {
            let Some(leader) = self.race(self.enter(field), 1, each / 3)?.into_iter().next() else {
                continue;
            };
            let first = leader.plan.insiders.clone();
            let route = leader.idea().route();
            let stays = |one: &Contender| {
                one.is_alone()
                    && one.plan.insiders.origin() == first.origin()
                    && one.idea().route() == route
            };
            best.push(self.hill_climb(leader, &stays, each * 2 / 3)?);
        }
        Ok(best)
    }

    /// Returns the verdicts on a plan and, if further routes pay, on the plan with those; each in its
    /// plainest form. One that only adds kinds of decision replaces the plan.
    pub(crate) fn finish(&mut self, plan: &Plan, runs: u64) -> Result<Vec<Attack>, Halt> {
        let wide = self.widen(plan.clone(), runs)?;
        let [narrow, wide] = [self.judge(plan)?, self.judge(&wide)?];
        let wide = wide.filter(|wide| narrow.iter().all(|it| wide.gain.mean > it.gain.mean));
        let has_same_people = |it: &Attack| wide.iter().any(|wide| wide.ring == it.ring);
        let narrow = narrow.filter(|it| !has_same_people(it));
        let goal = self.terms.goal;
        let plainest = |it: Attack| if it.is_hole(goal) { self.plainest(it) } else { Ok(it) };
        wide.into_iter().chain(narrow).map(plainest).collect()
    }

    /// Adds further kinds of decision and askers to a plan while it gains by them; so many runs for
    /// each addition.
    pub(crate) fn widen(&mut self, mut plan: Plan, runs: u64) -> Result<Plan, Halt> {
        loop {
            let field = self.enter([vec![plan.clone()], self.space.widened(&plan)].concat());
            let first = field.first().map(|it| it.plan.inline());
            let runs = runs.max(4 * field.len() as u64);
            if field.len() < 2 {
                return Ok(plan);
            }
            match self.race(field, 2, runs)?.into_iter().next() {
                Some(best) if Some(best.plan.inline()) != first => plan = best.plan,
                _ => return Ok(plan),
            }
        }
    }

    /// Returns the verdict on the plainest form of an attack that gains as much.
    pub(crate) fn plainest(&mut self, mut attack: Attack) -> Result<Attack, Halt> {
        for _ in 0..MAX_PLAIN_VERDICTS {
            let own = attack.adversary.clone();
            let mut field = self.enter([vec![own.clone()], self.space.plainer(&own)].concat());
            if field.len() < 2 {
                break;
            }
            let runs = N_PLAIN_RUNS * field.len() as u64;
            self.run(&mut field, runs)?;
            let gain = |one: &Contender| one.mean(|run| self.gain(run, 1.0));
            let least = gain(&field[0]) - 2.0 * PLAIN_TOLERANCE;
            let rivals =
                field[1..].iter().filter(|one| !one.episodes.is_empty() && gain(one) >= least);
            let Some(plainest) = rivals.min_by_key(|one| oddness(&one.plan)) else { break };
            match self.judge(&plainest.plan)? {
                Some(plain) if plain.gain.mean >= attack.gain.mean - PLAIN_TOLERANCE => {
                    attack = plain
                }
                _ => break,
            }
        }
        Ok(attack)
    }

    /// Races some plans and lets the winner climb; empty if none can be run.
    pub(crate) fn race_and_climb(
        &mut self,
        plans: Vec<Plan>,
        runs: u64,
    ) -> Result<Vec<Plan>, Halt> {
        let field = self.enter(plans);
        let Some(leader) = self.race(field, 2, runs * 2 / 5)?.into_iter().next() else {
            return Ok(Vec::new());
        };
        let top = self.hill_climb(leader, &|_| true, runs / 2)?;
        Ok(vec![self.trim(top.plan)?])
    }

    /// The best plan of each hole but that of `best`, by fronts.
    fn distinct_attacks(
        &self,
        best: &Contender,
        ranking: Vec<Contender>,
    ) -> impl Iterator<Item = Contender> + use<> {
        let first = best.idea().hole();
        let mut field = vec![best.clone()];
        for one in ranking {
            if field.iter().all(|better| {
                better.idea().hole() != one.idea().hole() && !one.is_variant_of(better)
            }) {
                field.push(one);
            }
        }
        self.sort_by_pareto_front(field).into_iter().filter(move |one| one.idea().hole() != first)
    }

    /// Those that do damage: first all that are cheaper by a fifth than any better one, then those
    /// of the rest that are, and so on. The best on each route is among the first whatever it
    /// costs, since another rule has to stop it. What does not pay comes last.
    fn sort_by_pareto_front(&self, mut field: Vec<Contender>) -> Vec<Contender> {
        field.retain(|one| one.mean(|episode| self.damage(episode)) > 0.0);
        let mut least_prices = vec![f64::INFINITY; field.len()];
        let mut ways = BTreeSet::new();
        let place = |one: Contender| {
            let price = one.mean(|episode| episode.price as f64);
            let front = least_prices.iter().take_while(|least| price >= 0.8 * **least).count();
            least_prices[front] = price;
            let front = if ways.insert(one.idea().route()) { 0 } else { front };
            ((self.score(&one) <= 0.0, front), one)
        };
        let mut places: Vec<_> = self.ranking(field).into_iter().map(place).collect();
        places.stable_sort_by_key(|(place, _)| *place);
        places.into_iter().map(|(_, one)| one).collect()
    }

    /// Lets a plan race against neighbours that are allowed, then the winner against its own, and
    /// so on. More runs make for more steps and for surer ones alike.
    ///
    /// # Source
    /// The (1 + lambda) strategy (Beyer and Schwefel 2002), with a race for its selection
    /// (Heidrich-Meisner and Igel 2009).
    fn hill_climb(
        &mut self,
        mut leader: Contender,
        allows: &dyn Fn(&Contender) -> bool,
        runs: u64,
    ) -> Result<Contender, Halt> {
        let n_steps = (runs / 20).isqrt().max(1);
        let runs = runs / n_steps;
        let size = (runs * 2 / 5).clamp(2, 48) as usize;
        for _ in 0..n_steps {
            let near: Vec<Plan> = (0..2 * size)
                .map(|_| self.space.neighbour(&leader.plan, &mut self.random))
                .collect();
            let mut field = self.enter([leader.plan.clone()].into_iter().chain(near));
            field.truncate(size);
            self.run(&mut field, runs * 2 / 5)?;
            let left = runs.saturating_sub(field.iter().map(|one| one.episodes.len() as u64).sum());
            let incumbent = field.remove(0);
            // Changes that change nothing would take the places of those that were unlucky once.
            let differs = |one: &Contender| {
                one.episodes != incumbent.episodes || one.plan.plan.len() < leader.plan.plan.len()
            };
            field.retain(|one| differs(one) && allows(one));
            let field = [incumbent]
                .into_iter()
                .chain(self.ranking(field).into_iter().take(size.div_ceil(4)))
                .collect();
            leader = self
                .race(field, 2, left)?
                .into_iter()
                .next()
                .filter(|one| allows(one))
                .unwrap_or(leader);
        }
        Ok(leader)
    }

    /// Drops moves and insiders, one at a time, while the plan is no worse without them; so many
    /// runs for each try.
    fn simplify_plan(&mut self, mut plan: Plan, runs: u64) -> Result<Plan, Halt> {
        loop {
            let field = self.enter([vec![plan.clone()], self.space.simpler(&plan)].concat());
            match self.race(field, 1, runs)?.into_iter().next() {
                Some(best) if best.plan.inline() != plan.inline() => plan = best.plan,
                _ => return self.trim(plan),
            }
        }
    }

    /// Strikes those from a plan who are never won, since the budget or the body ends before them.
    pub(crate) fn trim(&mut self, mut plan: Plan) -> Result<Plan, Halt> {
        for at in 0..=plan.plan.len() {
            let mut field = self.enter([vec![plan.clone()], Space::with_fewer(&plan, at)].concat());
            if let n @ 2.. = field.len() as u64 {
                self.run(&mut field, 2 * n)?;
                plan = field[1..]
                    .iter()
                    .find(|fewer| fewer.episodes == field[0].episodes)
                    .map_or(plan, |fewer| fewer.plan.clone());
            }
        }
        Ok(plan)
    }
}
