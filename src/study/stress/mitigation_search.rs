//! Finds the most helpful rule changes: first against known attacks, then against an adversary who
//! replans; and the cost of each when nobody attacks.
//!
//! # Why
//! Changes are ranked by what the adversary keeps, not what it takes: equally profitable plans
//! cause very different losses. Every winning plan is tried under every promising change, or the
//! change with the least successful search would look best.
//!
//! Two adversaries replan, with equal weight: one with the budget that suffices today, one with as
//! much as it needs. Against the second alone most changes tie, since buying every seat defeats any
//! rule; the first alone would flatter a change that only makes an attack slightly more expensive.

use super::amendment::Amendment;
use super::best_first::{Candidate, Level};
use super::burden_checks::UsualBurden;
use super::candidate_changes;
use super::challenge::Pool;
use super::evolution::safeguards;
use super::mitigation_verdicts::most_profitable;
use super::mitigations::{InterimRemedy, MIN_RELIEF, Remedies, Remedy};
use super::plan_evaluator::{PlanEvaluator, under_attack};
use super::plan_parameters::two_digits;
use super::successive_halving::Search;
use super::{Halt, Plan, SearchOptions, Vulnerabilities};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::Money;
use folkmoot_model::scenario::Scenario;
use std::collections::BTreeMap;

/// The index of the adversary with the budget that is enough today.
pub(crate) const LIMITED: usize = 0;

/// The index of the adversary with all that the terms allow.
pub(crate) const RICH: usize = 1;

/// Candidates of one size that are extended by a further change.
const N_PARENTS: usize = 3;

/// An adversary who gains less than this share of the money leaves nothing for a further change to
/// do.
const NEGLIGIBLE_GAIN: f64 = 0.005;

/// What all steps share.
pub(super) struct MitigationSearch<'i, 'a> {
    pub evaluator: &'i mut PlanEvaluator<'a>,
    /// The current rules.
    pub scenario: &'i Scenario,
    /// By adversary.
    pub adversary_terms: &'i [SearchOptions; 2],
    pub vulnerabilities: &'i Vulnerabilities,
    pub usual_burden: UsualBurden,
    pub pool: Pool,
    /// By plan, the share of the work that one member stops under the current rules.
    pub obstructions: BTreeMap<String, f64>,
    preview: Option<&'i dyn Fn(&InterimRemedy)>,
    /// The change that `preview` was shown last.
    previewed: Option<Amendment>,
}

/// Tries single changes, and packages of up to three, against the holes of a scenario; `None` where
/// it has none.
///
/// # Errors
/// As [`PlanEvaluator::run`].
pub fn remedies(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
    holes: &Vulnerabilities,
) -> Result<Option<Remedies>, Halt> {
    remedies_with_preview(lab, scenario, terms, holes, None)
}

/// As [`remedies`], with the same result. It shows `preview` the best single change when that is
/// known, and then the best pair and the best triple if they look better.
///
/// # Errors
/// As [`PlanEvaluator::run`].
pub fn remedies_with_preview(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
    holes: &Vulnerabilities,
    preview: Option<&dyn Fn(&InterimRemedy)>,
) -> Result<Option<Remedies>, Halt> {
    let Some(worst) = holes.holes.first() else { return Ok(None) };
    let means = Money(two_digits(1.2 * worst.outlay * Money::MAJOR as f64))
        .min(terms.budget.unwrap_or(Money(u64::MAX)));
    let mut pool = Pool::default();
    let reported = holes.holes.iter().map(|hole| &hole.adversary);
    reported.clone().chain(&holes.archive).for_each(|plan| pool.add(plan, 0.0));
    let mut search = MitigationSearch {
        usual_burden: UsualBurden::of(lab, scenario, terms.replicates)?,
        evaluator: lab,
        scenario,
        adversary_terms: &[SearchOptions { budget: Some(means), ..terms.clone() }, terms.clone()],
        vulnerabilities: holes,
        pool,
        obstructions: BTreeMap::new(),
        preview,
        previewed: None,
    };
    let plans =
        [Some(means), terms.budget].map(|budget| Plan { budget, ..worst.adversary.clone() });
    let drafts = candidate_changes::against(
        scenario,
        terms.goal,
        &worst.adversary.insiders,
        safeguards(scenario, reported),
    );
    // Rules carry a plan only for what all plans have from the scenario.
    let mut parts = search.evaluator.in_parallel(&drafts, |(change, rules)| {
        let rules = under_attack(rules, Some(&worst.adversary)).unwrap_or_else(|| rules.clone());
        Candidate::new(change.clone(), rules, plans.clone())
    });
    let n_tried = drafts.len();
    drop(drafts);
    search.drop_burdensome(&mut parts, |_| true)?;
    let n_too_costly = n_tried - parts.len();
    let n_obstructable = search.drop_obstructable(&mut parts)?;
    let mut unchanged = Candidate::new(Amendment::default(), scenario.clone(), plans);
    unchanged.burden = Some(search.usual_burden.held_out);
    let (levels, n_packages_tried) = search.search_levels(&mut unchanged, &parts)?;

    let mut remedies = Remedies {
        means: means.major(),
        baseline: search.evaluate(&unchanged)?,
        changes: Vec::new(),
        pair: None,
        triple: None,
        patches: Vec::new(),
        n_tried,
        n_too_costly,
        n_obstructable,
        n_packages_tried,
    };
    search.add_verdicts(&mut remedies, &levels)?;
    for hole in &holes.holes {
        remedies.patches.push(search.find_patch(&parts, hole)?);
    }
    Ok(Some(remedies))
}

impl MitigationSearch<'_, '_> {
    /// Returns the levels of one change and, as far as they can help, of two and three, with the
    /// number of packages.
    fn search_levels(
        &mut self,
        unchanged: &mut Candidate,
        parts: &[Candidate],
    ) -> Result<(Vec<Level>, usize), Halt> {
        let mut levels = vec![Level::of_single_changes(self.hindering_changes(parts)?)];
        let mut n_packages = 0;
        for n_front_of_next in [Some(N_PARENTS), Some(1), None] {
            // The smaller rule sets meet the plans that were found against the larger ones.
            levels.iter_mut().rev().try_for_each(|level| self.settle(level))?;
            let Some((level, smaller)) = levels.split_last() else { break };
            let Some(leader) = level.candidates.first() else { break };
            let rivals = smaller.iter().filter_map(|level| level.candidates.first());
            let to_beat = rivals
                .map(Candidate::floor)
                .fold(self.vulnerabilities.holes[0].gain.mean, f64::min);
            if leader.floor() < to_beat - MIN_RELIEF {
                self.preview(leader, !smaller.is_empty())?;
            }
            let Some(n_front) = n_front_of_next.filter(|_| leader.floor() >= NEGLIGIBLE_GAIN)
            else {
                break;
            };
            let packages = self.extend_packages(&level.parents(N_PARENTS), parts)?;
            n_packages += packages.len();
            levels.push(Level::of_packages(packages, n_front));
        }
        self.meet_pool(unchanged)?;
        Ok((levels, n_packages))
    }

    /// Adds the changes and packages that are worth reporting, and the curves.
    fn add_verdicts(&mut self, remedies: &mut Remedies, levels: &[Level]) -> Result<(), Halt> {
        let Remedies { baseline, changes, pair, triple, .. } = remedies;
        for candidate in levels[0].reported() {
            changes.push(self.evaluate(candidate)?.with_relief_over(baseline));
        }
        sort_by_benefit(changes);
        // The few runs of the search may have erred either way.
        changes.retain(|change| {
            !change.lets_one_halt_work()
                && (change.helps() || change.hinders_attack(&self.vulnerabilities.holes[0]))
        });
        let mut packages: [Option<Remedy>; 2] = [None, None];
        for (at, level) in levels[1..].iter().enumerate() {
            let Some(leader) = level.reported().pop() else { continue };
            let best = self.evaluate(leader)?.with_relief_over(baseline);
            let mut simpler = changes.iter().chain(packages.iter().flatten());
            let is_better = best.helps()
                && !best.lets_one_halt_work()
                && simpler.all(|simpler| best.improves_on(simpler));
            packages[at] = is_better.then_some(best);
        }
        [*pair, *triple] = packages;
        let scenario = self.scenario;
        let rules_of = |remedy: &Remedy| {
            let mut candidates = levels.iter().flat_map(|level| &level.candidates);
            candidates.find(|one| one.change == remedy.change).map_or(scenario, |one| &one.rules)
        };
        let described = changes.iter_mut().find(|remedy| remedy.helps());
        for remedy in described.into_iter().chain(triple.as_mut().or(pair.as_mut())) {
            self.complete_old_plans(rules_of(remedy), remedy)?;
            self.add_attack_at_a_loss(rules_of(remedy), remedy)?;
            self.add_damage_curve(rules_of(remedy), remedy)?;
        }
        self.add_damage_curve(scenario, baseline)?;
        Ok(())
    }

    /// Shows the leading single change if nothing was shown yet, and it seems to help.
    pub(crate) fn preview_first(&mut self, leader: &Candidate) -> Result<(), Halt> {
        let helps = leader.floor() < self.vulnerabilities.holes[0].gain.mean - MIN_RELIEF;
        if helps && self.previewed.is_none() { self.preview(leader, false) } else { Ok(()) }
    }

    /// Shows a leader with its best plans, unless it was the last to be shown.
    fn preview(&mut self, leader: &Candidate, is_package: bool) -> Result<(), Halt> {
        let is_new = self.previewed.as_ref() != Some(&leader.change);
        self.previewed = Some(leader.change.clone());
        if !is_new {
            return Ok(());
        }
        let adversaries = self.adversary_terms;
        let known = Search::new(self.evaluator, &leader.rules, &adversaries[RICH], "verdict")?
            .judge_best_plans(leader)?;
        let new_plans = adversaries.each_ref().map(|terms| most_profitable(&known, terms).cloned());
        let means = adversaries[LIMITED].budget.unwrap_or_default().major();
        let remedy = InterimRemedy { change: leader.change.clone(), is_package, means, new_plans };
        self.preview.inspect(|preview| preview(&remedy));
        Ok(())
    }
}

fn sort_by_benefit(changes: &mut [Remedy]) {
    changes.stable_sort_by(|one, other| other.relief.mean.total_cmp(&one.relief.mean));
    let rivals = changes
        .iter()
        .take_while(|one| one.helps() && one.relief.mean > changes[0].relief.mean - MIN_RELIEF)
        .count();
    changes[..rivals].stable_sort_by(|one, other| {
        one.burden.tie_break_cost().total_cmp(&other.burden.tie_break_cost())
    });
}
