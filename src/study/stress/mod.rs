//! The attack search: how a rule set can be broken, at what cost, and which change helps most.
//!
//! ```text
//!   space ---> search ---> summary        attacks      the best plan of each idea, and the cheapest success
//!   (plans)    (races)     (fresh seeds)  mitigations  up to three changes: against that plan, against a new one, and its cost
//!       \_____ evaluator _____/           gate         limits that must hold
//! ```
//!
//! Results are lower bounds: a search can show that an attack exists, never that none does. Effort
//! is counted in runs, not seconds, so the answer is the same on every machine.

mod absence;
mod added_stages;
mod amendment;
mod attack_summary;
mod attack_surface;
mod attack_target;
mod best_first;
mod burden_checks;
mod candidate_changes;
mod challenge;
mod coalition_bounds;
mod controls;
mod episode;
mod evolution;
mod gate;
mod identity_checks;
mod left_out;
mod mitigation_search;
mod mitigation_verdicts;
mod mitigations;
mod obstruction_checks;
mod package_search;
mod patches;
mod plan_evaluator;
mod plan_parameters;
mod plan_space;
mod search;
mod successive_halving;
#[doc(hidden)]
pub mod tactics;
#[doc(hidden)]
pub mod words;

pub use crate::runs::variants::Halt;
pub use amendment::Amendment;
pub use attack_summary::{Attack, Mean};
pub(crate) use candidate_changes::deep_cuts;
pub use candidate_changes::single_changes;
pub use coalition_bounds::{Coalition, StageBound, bounds};
pub use episode::{Episode, Goal};
pub use evolution::has_changes_or_open_groups;
pub use gate::{Gate, Limit, LimitState, Ruling};
pub use left_out::LeftOut;
pub use mitigation_search::{remedies, remedies_with_preview};
pub use mitigations::{Burden, InterimRemedy, Remedies, Remedy};
pub use obstruction_checks::Obstruction;
pub use plan_evaluator::{JournalEntry, PlanEvaluator, under_attack};
pub use plan_parameters::two_digits;

use crate::error::{Error, refusal};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::Money;
use folkmoot_model::attack::{MOVES, Move};
use folkmoot_model::engine::Simulation;
use folkmoot_model::scenario::{AdversaryFile as Plan, Scenario};
use serde::Serialize;
use std::collections::BTreeSet;
use successive_halving::{Contender, Objective, Search, best_per_idea};

/// What is searched for, and how hard.
#[derive(Clone, Debug, Serialize)]
pub struct SearchOptions {
    /// What the adversary wants.
    pub goal: Goal,
    /// The most that it may lay out; `None` for no limit.
    pub budget: Option<Money>,
    /// Keys of the moves that it may make; empty for all.
    pub moves: Vec<String>,
    /// The size of the search for attacks, in runs. The search for mitigations grows with it.
    pub runs: u64,
    /// Runs of each verdict.
    pub replicates: u64,
}

impl SearchOptions {
    /// Money, with every move and no limit, searched as thoroughly as by `folkmoot stress --gate`;
    /// fewer runs where there are many people.
    pub fn usual(scenario: &Scenario) -> SearchOptions {
        let runs = two_digits((16e6 / (400.0 + scenario.demand.parties as f64)).max(1_000.0));
        SearchOptions { goal: Goal::Money, budget: None, moves: Vec::new(), runs, replicates: 200 }
    }

    /// As [`SearchOptions::usual`], with the shorter search that `folkmoot stress` makes unless it
    /// checks limits.
    pub fn short(scenario: &Scenario) -> SearchOptions {
        let usual = SearchOptions::usual(scenario);
        SearchOptions { runs: usual.runs.min(SHORT_SEARCH_RUNS), ..usual }
    }

    /// Refuses a goal that means nothing in a scenario.
    ///
    /// # Errors
    /// When money is the goal and there is none, or no move that is allowed goes for it.
    pub fn check(&self, scenario: &Scenario) -> Result<(), Error> {
        if self.goal == Goal::Money && !Simulation::new(scenario, 0).world().treasury().is_limited()
        {
            let hint = "give a group a `pledge` or `dues`, add `treasury.balance` or `treasury.income`, or choose another goal: `harm`, `control` or `standstill`";
            return Err(refusal(
                scenario.name.as_ref(),
                "no pledges, dues or income",
                "money that could be stolen",
                hint,
            ));
        }
        if !self.moves.is_empty() && plan_space::Space::of(scenario, self).moves().next().is_none()
        {
            let hint = "add `self_deal` for money or harm, `obstruct` for control or a standstill";
            return Err(refusal(
                "--moves".as_ref(),
                self.moves.join(", "),
                "a move that can achieve the goal in this scenario",
                hint,
            ));
        }
        Ok(())
    }

    fn allows_move(&self, step: &Move) -> bool {
        self.moves.is_empty() || self.moves.iter().any(|key| key == step.key())
    }
}

/// The attacks that a search has found on a rule set.
#[derive(Clone, Debug, Serialize)]
pub struct Vulnerabilities {
    /// All money, major units.
    pub funds: f64,
    /// The damage above which an attack has succeeded.
    pub threshold: f64,
    /// The best plan of each idea that is worth making, by falling gain.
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
    /// `amend` and `join` are listed only for a scenario with changes or open groups.
    pub moves_not_tried: Vec<&'static str>,
    /// Every plan that was good for something.
    #[serde(skip)]
    archive: Vec<Plan>,
}

impl Vulnerabilities {
    /// The first hole, or the best try.
    pub fn worst(&self) -> Option<&Attack> {
        self.holes.first().or(self.best_try.as_ref())
    }
}

/// Holes that are told, at most; besides the best of a single person, and those of members who can
/// sign alone.
const MAX_REPORTED_ATTACKS: usize = 5;

/// See [`SearchOptions::short`]. A shorter search ends soon enough without a preview.
const SHORT_SEARCH_RUNS: u64 = 8_000;

/// Starting plans of which the preview shows the best.
const N_PREVIEWED: usize = 3;

/// Searches a scenario for the plan that brings most, for other ideas, and for the cheapest
/// success.
///
/// # Errors
/// As [`PlanEvaluator::run`].
pub fn find_attacks(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
) -> Result<Vulnerabilities, Halt> {
    holes_with_preview(lab, scenario, terms, None)
}

/// As [`find_attacks`], with the same result. A long search shows `preview` the best of its
/// starting plans first, if that is worth making.
///
/// # Errors
/// As [`PlanEvaluator::run`].
pub fn holes_with_preview(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
    preview: Option<&dyn Fn(&Attack)>,
) -> Result<Vulnerabilities, Halt> {
    let mut search = Search::new(lab, scenario, terms, "holes")?;
    let within_terms =
        |plan: Plan| Plan { budget: plan.budget.into_iter().chain(terms.budget).min(), ..plan };
    let own: Vec<Plan> = scenario
        .organisation
        .adversary
        .iter()
        .map(|_| Plan::of(&scenario.resolved))
        .map(within_terms)
        .collect();
    let (screened, n_openings) = search.screen(terms.runs / 6)?;
    if let Some(preview) = preview.filter(|_| terms.runs >= SHORT_SEARCH_RUNS) {
        let mut attacks = Vec::new();
        for leader in best_per_idea(screened.clone()).take(N_PREVIEWED) {
            attacks.extend(search.judge_on(&leader.plan, terms.replicates.div_ceil(8))?);
        }
        let best = attacks.iter().max_by(|one, other| one.gain.mean.total_cmp(&other.gain.mean));
        let best = best.map_or(Ok(None), |best| search.judge(&best.adversary))?;
        best.filter(|attack| attack.is_hole(terms.goal)).iter().for_each(preview);
    }
    let best = search.refine(&screened, &own, terms.runs * 7 / 12)?;
    let [polish_runs, other_runs] = supplements(terms.runs);
    // A plan that nearly always takes everything needs no polish, and many runs to show its rare failures.
    let is_complete = best.first().is_some_and(|it| it.mean(|run| search.damage(run)) > 0.9);
    let best =
        search.add_reserve(best, terms.runs / 8 + if is_complete { polish_runs / 6 } else { 0 })?;
    let best = search.polish(best, polish_runs)?;
    let mut archive = contender_plans(&best);
    search.objective = Objective::Bargain;
    let cheap = search.refine(&screened, &archive, terms.runs / 8)?;
    let bargains = contender_plans(&cheap);
    search.objective = Objective::Return(1.0);
    let seen: Vec<Contender> = best.iter().cloned().chain(cheap).chain(screened).collect();
    let mut others = best.first().map_or(Ok(Vec::new()), |best| {
        search.others(best, seen.clone(), MAX_REPORTED_ATTACKS - 1, other_runs + terms.runs / 8)
    })?;
    if !best.iter().take(1).chain(&others).any(Contender::is_alone) {
        let alone = search
            .alone(seen, terms.runs / 12)?
            .filter(|alone| alone.mean(|run| search.gain(run, 1.0)) > 0.0);
        others.retain(|other| alone.iter().all(|alone| !other.is_variant_of(alone)));
        others.extend(alone);
    }
    others.extend(search.signers(terms.runs / 12)?);
    archive.extend(contender_plans(&others).into_iter().chain(bargains.iter().cloned()));

    let mut judge = |plan: Option<&Plan>| plan.map_or(Ok(None), |plan| search.judge(plan));
    let bargain = judge(bargains.first())?;
    let own = judge(own.first())?;
    let mut holes = Vec::new();
    for contender in best.iter().take(1).chain(&others) {
        holes.extend(search.finish(&contender.plan, terms.runs / 100)?);
    }
    // A short search may be beaten by a plan that stands on the same screen.
    let is_allowed =
        |attack: &&Attack| attack.adversary.plan.iter().all(|step| terms.allows_move(step));
    let spare = || bargain.iter().chain(&own).filter(is_allowed);
    let surprise = spare().max_by(|one, other| one.gain.mean.total_cmp(&other.gain.mean));
    holes.extend(
        surprise.filter(|one| holes.iter().all(|hole| hole.gain.mean < one.gain.mean)).cloned(),
    );
    holes.stable_sort_by(|one, other| other.gain.mean.total_cmp(&one.gain.mean));
    let least_price = |of: fn(&Attack) -> f64| {
        let all = spare().chain(&holes).filter(|attack| of(attack) > 0.0);
        all.min_by(|one, other| {
            (one.price.mean / of(one)).total_cmp(&(other.price.mean / of(other)))
        })
        .cloned()
    };
    let cheapest = least_price(|attack| attack.success.mean);
    let best_try = least_price(|attack| attack.damage.mean);
    holes.retain(|attack| attack.is_hole(terms.goal));
    let best_try = best_try.filter(|_| holes.is_empty());
    let needs_changes =
        ["amend", "join"].into_iter().filter(|_| !has_changes_or_open_groups(scenario));
    let tried: BTreeSet<&str> = search.space.moves().chain(needs_changes).collect();
    Ok(Vulnerabilities {
        funds: search.space.scaler.funds.major(),
        threshold: terms.goal.threshold(scenario),
        holes: without_variants(holes),
        best_try,
        cheapest,
        own,
        openings: [n_openings.min((terms.runs / 6) as usize), n_openings],
        moves_not_tried: MOVES.iter().copied().filter(|key| !tried.contains(key)).collect(),
        archive,
    })
}

/// Returns the runs that a search gets beyond its shares, for its leader and for the other attacks.
/// Without them, the default search understates both. A long one needs none, and a first look of up
/// to half the default gets none.
fn supplements(runs: u64) -> [u64; 2] {
    let half = SHORT_SEARCH_RUNS / 2;
    let beyond_half = runs.saturating_sub(half).min(half);
    [20_000_u64.saturating_sub(runs), 4_000_u64.saturating_sub(runs / 8)]
        .map(|whole| whole * beyond_half / half)
}

/// Keeps the first of each set of variants.
fn without_variants(ranking: Vec<Attack>) -> Vec<Attack> {
    let mut distinct: Vec<Attack> = Vec::new();
    for attack in ranking {
        if !distinct.iter().any(|better| attack.is_variant_of(better)) {
            distinct.push(attack);
        }
    }
    distinct
}

fn contender_plans(field: &[Contender]) -> Vec<Plan> {
    field.iter().map(|contender| contender.plan.clone()).collect()
}

#[deprecated(note = "renamed to `Vulnerabilities`")]
#[doc(hidden)]
pub type Holes = Vulnerabilities;

#[deprecated(note = "renamed to `PlanEvaluator`")]
#[doc(hidden)]
pub type Lab<'a> = PlanEvaluator<'a>;

#[deprecated(note = "renamed to `SearchOptions`")]
#[doc(hidden)]
pub type Terms = SearchOptions;

#[deprecated(note = "renamed to `find_attacks`")]
#[doc(hidden)]
pub fn holes(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
) -> Result<Vulnerabilities, Halt> {
    find_attacks(lab, scenario, terms)
}
