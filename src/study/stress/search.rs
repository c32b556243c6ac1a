//! The steps of a search, each with its part of the runs.
//!
//! ```text
//!   screen   every opening once, then a race that keeps ideas apart           3 tenths
//!   refine   the best of 10, 6, 4 and 2 ideas: turn numbers, try neighbours   6 tenths
//!   settle   drop what is not needed; a last heat gives the order             1 tenth
//! ```
//!
//! # Why
//! Numbers are turned by an evolution strategy with one step size, not by CMA-ES: with three to eight numbers and a few dozen noisy
//! generations no covariance is learnt, and cliffs at limits have a move of their own.

use super::Plan;
use super::dials::Gauge;
use super::lab::Halt;
use super::race::{Aim, Contender, Search, champions, cut};
use folkmoot_base::math;

/// Ideas that are refined, round by round.
const ROUNDS: [usize; 5] = [12, 8, 5, 3, 2];

/// Plans of one generation, in mirrored pairs.
const PAIRS: usize = 5;

impl Search<'_, '_> {
    /// One run of each opening, or of as many as there are runs for; plain ones first. Says how many openings there are.
    pub fn screen(&mut self, runs: u64) -> Result<(Vec<Contender>, usize), Halt> {
        let [plain, aided] = self.space.openings();
        let n_openings = plain.len() + aided.len();
        let plain = self.sample(plain, runs * 2 / 3);
        let aided = self.sample(aided, runs - plain.len() as u64);
        Ok((self.heat(self.enter(plain.into_iter().chain(aided)), 0)?, n_openings))
    }

    /// The best plan of each idea, the best first, from openings that were screened and from plans that are known.
    pub fn refine(&mut self, screened: &[Contender], known: &[Plan], runs: u64) -> Result<Vec<Contender>, Halt> {
        // With few runs, few ideas: none is refined with less than a hundred.
        let rounds = ROUNDS.map(|n| n.min((runs / 800).max(2) as usize));
        let aim = self.aim;
        // What is wasteful as it is sketched may pay when it is refined.
        self.aim = if aim == Aim::Return(1.0) { Aim::Return(0.5) } else { aim };
        let hopeful = cut(self.ranking(screened.to_vec()), (runs / 30).max(4) as usize, 3 * rounds[0]);
        let field = self.enter(known.iter().cloned().chain(hopeful.into_iter().map(|contender| contender.plan)));
        let mut field = self.race(field, rounds[0], runs / 5)?;
        self.aim = aim;
        for (n, round) in rounds.into_iter().zip(0..) {
            let leaders = cut(field.clone(), n, n);
            let mut plans: Vec<Plan> = champions(field).take(rounds[0]).map(|contender| contender.plan).collect();
            for leader in leaders {
                plans.extend(self.improve(&leader, 0.5 / (1.0 + 0.5 * f64::from(round)), runs / 9 / n as u64)?);
            }
            field = self.heat(self.enter(plans), runs / 36)?;
        }
        let mut plans: Vec<Plan> = known.iter().take(1).cloned().collect();
        for champion in champions(field).take(rounds[1]) {
            plans.push(self.simplify(champion.plan, runs / 40 / rounds[1] as u64)?);
        }
        Ok(champions(self.heat(self.enter(plans), runs / 20)?).collect())
    }

    /// The best plan near this one, and the best that is still the same idea.
    fn improve(&mut self, leader: &Contender, spread: f64, runs: u64) -> Result<Vec<Plan>, Halt> {
        let evolved = self.evolve(&leader.plan, spread, runs / 3)?;
        let start = self.heat(self.enter([leader.plan.clone()].into_iter().chain(evolved)), runs / 12)?;
        let Some(start) = start.into_iter().next() else { return Ok(Vec::new()) };
        let [near, far] = self.space.neighbours(&start.plan).map(|plans| self.sample(plans, (runs / 12).max(2)));
        let ranking = self.race(self.enter([vec![start.plan], near, far].concat()), 2, runs * 7 / 12)?;
        let idea = leader.idea();
        let own = ranking.iter().find(|contender| contender.idea() == idea);
        Ok(ranking.first().into_iter().chain(own).map(|contender| contender.plan.clone()).collect())
    }

    /// Moves the logarithms of all numbers towards the better third of each generation; gives where that ends, and the last best.
    ///
    /// # Source
    /// The (mu/mu, lambda) strategy (Beyer and Schwefel 2002), with mirrored samples.
    fn evolve(&mut self, plan: &Plan, spread: f64, runs: u64) -> Result<Vec<Plan>, Halt> {
        let gauge = self.space.gauge;
        let at = |point: &Vec<f64>| gauge.turned(plan, |dial| math::exp(point[dial]));
        let mut centre = vec![0.0; Gauge::n_dials(plan)];
        let mut best = centre.clone();
        let generations = (runs / (4 * PAIRS as u64)).min(6);
        for _ in 0..generations {
            let mut points = Vec::new();
            for _ in 0..PAIRS {
                let step: Vec<f64> = centre.iter().map(|_| spread * self.dice.normal()).collect();
                points.extend([1.0, -1.0].map(|sign| centre.iter().zip(&step).map(|(from, by)| from + sign * by).collect()));
            }
            let mut field: Vec<Contender> =
                points.iter().map(|point| Contender { plan: at(point), episodes: Vec::new() }).collect();
            self.run(&mut field, runs / generations)?;
            let score = |one: &Contender| if one.episodes.is_empty() { f64::MIN } else { self.score(one) };
            let mut order: Vec<(f64, Vec<f64>)> = field.iter().map(score).zip(points).collect();
            order.sort_by(|one, other| other.0.total_cmp(&one.0));
            centre = (0..centre.len())
                .map(|dial| [0.5, 0.3, 0.2].iter().zip(&order).map(|(part, one)| part * one.1[dial]).sum())
                .collect();
            best = order.swap_remove(0).1;
        }
        Ok(vec![at(&centre), at(&best)])
    }

    /// Drops moves and insiders, one at a time, while the plan is no worse without them; so many runs for each try.
    fn simplify(&mut self, mut plan: Plan, runs: u64) -> Result<Plan, Halt> {
        loop {
            let field = self.enter([vec![plan.clone()], self.space.simpler(&plan)].concat());
            match self.heat(field, runs)?.into_iter().next() {
                Some(best) if best.plan.inline() != plan.inline() => plan = best.plan,
                _ => return Ok(plan),
            }
        }
    }
}
