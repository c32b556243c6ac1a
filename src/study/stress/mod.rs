//! Stress: how would somebody break a rule set, what would it cost, and which change helps most?
//!
//! ```text
//!   space ---> search ---> verdict        holes     the best plan of each idea, and the cheapest success
//!   (plans)    (races)     (fresh dice)   remedies  one amendment each: against that plan, against a new one, and what it costs
//!       \________ lab ________/           gate      limits that must hold
//! ```
//!
//! What is found is a lower bound: a search shows that an organisation can fall, never that it cannot. Effort is counted in runs and not
//! in seconds, so the answer is the same on every machine.

mod amendments;
mod bounds;
mod dials;
mod episode;
mod gate;
mod inquest;
mod lab;
mod race;
mod remedies;
mod search;
mod space;
mod verdict;

pub use amendments::{Amendment, single_changes};
pub use bounds::{Coalition, StageBound, bounds};
pub use dials::two_digits;
pub use episode::{Episode, Goal};
pub use gate::{Gate, Limit, LimitState, Ruling};
pub use inquest::remedies;
pub use lab::{Halt, JournalEntry, Lab, under_attack};
pub use remedies::{Burden, Remedies, Remedy};
pub use verdict::{Attack, Mean};

use crate::error::{Error, refusal};
use folkmoot_base::units::Money;
use folkmoot_model::attack::{MOVES, Move};
use folkmoot_model::engine::Simulation;
use folkmoot_model::scenario::{AdversaryFile as Plan, Scenario};
use race::{Aim, Contender, Search};
use serde::Serialize;
use std::collections::BTreeSet;

/// What is searched for, and how hard.
#[derive(Clone, Debug, Serialize)]
pub struct Terms {
    /// What the adversary wants.
    pub goal: Goal,
    /// The most that it may lay out; `None` for no limit.
    pub budget: Option<Money>,
    /// Keys of the moves that it may make; empty for all.
    pub moves: Vec<String>,
    /// Runs of the search for holes, about; that for remedies takes five times as many.
    pub runs: u64,
    /// Runs of each verdict.
    pub replicates: u64,
}

impl Terms {
    /// Money, with every move and no limit; fewer runs where there are many people.
    pub fn usual(scenario: &Scenario) -> Terms {
        let runs = two_digits((16e6 / (400.0 + scenario.demand.parties as f64)).max(1_000.0));
        Terms { goal: Goal::Money, budget: None, moves: Vec::new(), runs, replicates: 200 }
    }

    /// Refuses a goal that means nothing in a scenario.
    ///
    /// # Errors
    /// When money is the goal and there is none, or no move that is allowed goes for it.
    pub fn check(&self, scenario: &Scenario) -> Result<(), Error> {
        if self.goal == Goal::Money && !Simulation::new(scenario, 0).world().treasury().is_limited() {
            let hint = "give a group a `pledge`, or choose another goal: `harm`, `control` or `standstill`";
            return Err(refusal(scenario.name.as_ref(), "nobody who pledges any", "money that could be taken", hint));
        }
        if !self.moves.is_empty() && space::Space::of(scenario, self).moves().next().is_none() {
            let hint = "add `self_deal` for money or harm, `obstruct` for control or a standstill";
            return Err(refusal("--moves".as_ref(), self.moves.join(", "), "a move that goes for the goal here", hint));
        }
        Ok(())
    }

    fn allows(&self, step: &Move) -> bool {
        self.moves.is_empty() || self.moves.iter().any(|key| key == step.key())
    }
}

/// How a rule set falls.
#[derive(Clone, Debug, Serialize)]
pub struct Holes {
    /// All money, major units.
    pub funds: f64,
    /// The damage above which an attack has succeeded.
    pub threshold: f64,
    /// The best plan of each idea that is worth making. The first is the one that the search held to be best; the verdict does not choose it.
    pub holes: Vec<Attack>,
    /// Where none is worth making, the one that does most damage for its price.
    pub best_try: Option<Attack>,
    /// The plan with the least price for each success; `None` if none succeeded.
    pub cheapest: Option<Attack>,
    /// The plan of the scenario itself, within the budget.
    pub own: Option<Attack>,
    /// Openings that were run, and all that there are.
    pub openings: [usize; 2],
    /// Keys of the moves that were not tried: they were left out, or what they need is missing.
    pub moves_not_tried: Vec<&'static str>,
    /// Every plan that was good for something.
    #[serde(skip)]
    archive: Vec<Plan>,
}

impl Holes {
    /// The first hole, or the best try.
    pub fn worst(&self) -> Option<&Attack> {
        self.holes.first().or(self.best_try.as_ref())
    }
}

/// Holes that are told, at most.
const MOST_HOLES: usize = 5;

/// Searches a scenario for the plan that brings most, for other ideas, and for the cheapest success.
///
/// # Errors
/// As [`Lab::run`].
pub fn holes(lab: &mut Lab, scenario: &Scenario, terms: &Terms) -> Result<Holes, Halt> {
    let mut search = Search::new(lab, scenario, terms, "holes")?;
    let within_terms = |plan: Plan| Plan { budget: plan.budget.into_iter().chain(terms.budget).min(), ..plan };
    let own: Vec<Plan> = scenario.organisation.adversary.iter().map(|_| Plan::of(&scenario.resolved)).map(within_terms).collect();
    let (screened, n_openings) = search.screen(terms.runs / 6)?;
    let best = search.refine(&screened, &own, terms.runs * 7 / 12)?;
    let mut archive = plans_of(&best);
    search.aim = Aim::Bargain;
    let cheap = search.refine(&screened, &archive, terms.runs / 8)?;
    let bargains = plans_of(&cheap);
    search.aim = Aim::Return(1.0);
    let seen = best.iter().cloned().chain(cheap).chain(screened).collect();
    let others = best.first().map_or(Ok(Vec::new()), |best| search.others(best, seen, MOST_HOLES - 1, terms.runs / 8))?;
    archive.extend(plans_of(&others).into_iter().chain(bargains.iter().cloned()));

    let mut holes = Vec::new();
    for contender in best.iter().take(1).chain(&others) {
        holes.extend(search.judge(&contender.plan)?.filter(|attack| attack.is_hole(terms.goal)));
    }
    if let [_, others @ ..] = &mut holes[..] {
        others.sort_by(|one, other| other.gain.mean.total_cmp(&one.gain.mean));
    }
    let mut judge = |plan: Option<&Plan>| plan.map_or(Ok(None), |plan| search.judge(plan));
    let bargain = judge(bargains.first())?;
    let best_try = bargain.clone().filter(|attack| holes.is_empty() && attack.damage.mean > 0.0);
    let (cheapest, own) = (bargain.filter(|attack| attack.success.mean > 0.0), judge(own.first())?);
    let tried: BTreeSet<&str> = search.space.moves().collect();
    Ok(Holes {
        funds: search.space.gauge.funds.major(),
        threshold: terms.goal.threshold(scenario),
        holes,
        best_try,
        cheapest,
        own,
        openings: [n_openings.min((terms.runs / 6) as usize), n_openings],
        moves_not_tried: MOVES.iter().copied().filter(|key| !tried.contains(key)).collect(),
        archive,
    })
}

fn plans_of(field: &[Contender]) -> Vec<Plan> {
    field.iter().map(|contender| contender.plan.clone()).collect()
}
