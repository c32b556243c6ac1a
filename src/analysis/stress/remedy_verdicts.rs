//! Measures the listed remedies on held-out runs: under attack, and where nobody attacks.

use super::attack_search::find_lines_and_climb;
use super::burden_checks::{measure_burden, measure_in_peace, measure_voting_power};
use super::lines::ring_sizes::SizeRow;
use super::lines::{Scope, best_by_row};
use super::obstruction_checks::fewest_to_halt;
use super::remedy_ranking::Losses;
use super::remedy_rules::{amended, is_narrowed};
use super::successive_halving::Search;
use super::{
    Amendment, Attack, Halt, Mean, PlanEvaluator, Remedies, Remedy, Row, SearchOptions,
    Vulnerabilities, rows, two_digits, under_attack,
};
use crate::compare::finding::Findings;
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::Money;
use folkmoot_engine::scenario::Scenario;

/// The number of held-out runs for a figure that the screen does not show.
pub(super) const N_BRIEF_RUNS: u64 = 30;

/// How many changes were tried, and how many were set aside for each reason.
#[derive(Clone, Default)]
pub(super) struct Counts {
    pub n_tried: usize,
    pub n_pairs: usize,
    pub n_too_costly: usize,
    pub n_obstructable: usize,
    /// The second signature that honest work could not bear; see [`Remedies::too_costly`].
    pub too_costly: Option<Amendment>,
    /// The change under which some thieves take more; see [`Remedies::backfires`].
    pub backfires: Option<Amendment>,
}

/// The current rules, against which remedies are judged.
pub(super) struct Judge<'s> {
    pub scenario: &'s Scenario,
    pub terms: &'s SearchOptions,
    pub found: &'s Vulnerabilities,
    /// The budget that covers the best present attack; see [`Remedies::means`].
    means: Money,
    /// The results under the present rules; `None` only while `new` measures them.
    baseline: Option<Remedy>,
}

impl<'s> Judge<'s> {
    pub(super) fn new(
        lab: &mut PlanEvaluator,
        scenario: &'s Scenario,
        terms: &'s SearchOptions,
        found: &'s Vulnerabilities,
    ) -> Result<Self, Halt> {
        let outlay = found.worst().map_or(0.0, |it| it.outlay);
        let means = Money(two_digits(1.2 * outlay * Money::MAJOR as f64));
        let means = means.min(terms.budget.unwrap_or(means));
        let mut judge = Judge { scenario, terms, found, means, baseline: None };

        let baseline = judge.measure(lab, scenario, found.holes.clone(), terms.replicates)?;
        judge.baseline = Some(Remedy { lines: found.lines.clone(), ..baseline });
        Ok(judge)
    }

    pub(super) fn losses(&self) -> Losses {
        losses(&self.found.holes)
    }

    /// Assembles the report on remedies from those of `changes` that help.
    pub(super) fn report(&self, mut changes: Vec<Remedy>, counts: Counts) -> Remedies {
        changes.retain(|it| it.hinders_theft() && !it.raises_a_theft(self.found.at_stake));
        let pair = changes.extract_if(.., |it| !it.change.combined.is_empty()).next();
        let patch = |(at, hole): (usize, &Attack)| {
            let left = changes.iter().map(|it| (&it.change, it.old_plans[at].unwrap_or_default()));
            let (change, left) = left.min_by(|one, other| one.1.mean.total_cmp(&other.1.mean))?;
            (2.0 * left.mean < hole.damage.mean).then(|| (change.clone(), left))
        };

        Remedies {
            means: self.means.major(),
            baseline: self.baseline.clone().expect("`new` has measured it"),
            patches: self.found.holes.iter().enumerate().map(patch).collect(),
            changes,
            pair,
            triple: None,
            n_tried: counts.n_tried,
            n_too_costly: counts.n_too_costly,
            n_packages_tried: counts.n_pairs,
            n_obstructable: counts.n_obstructable,
            runner_up: None,
            too_costly: counts.too_costly,
            backfires: counts.backfires,
            has_no_weakness: false,
            sanction: None,
        }
    }

    /// Evaluates a change by finding the theft lines under it, with `runs` runs for the climb;
    /// `None` if the change is invalid.
    pub(super) fn verdict_from_lines(
        &self,
        lab: &mut PlanEvaluator,
        change: &Amendment,
        runs: u64,
    ) -> Result<Option<Remedy>, Halt> {
        let Some(rules) = &amended(self.scenario, change) else { return Ok(None) };
        let terms = &SearchOptions { runs, ..self.terms.clone() };
        let mut then = find_lines_and_climb(lab, rules, terms, Scope::UnderRemedy, &|_| ())?;
        let mut today = self.found.lines.clone();
        let mut search = Search::new(lab, self.scenario, self.terms, "verdict")?;
        search.add_plans_of(&then.lines, &mut today, &self.found.rings)?;
        let mut search = Search::new(lab, rules, self.terms, "verdict")?;
        search.add_plans_of(&today, &mut then.lines, &then.rings)?;

        let takes_less = SizeRow::all(&today, &then.lines).iter().any(SizeRow::falls);
        let mut attacks: Vec<Attack> =
            then.lines.iter().flat_map(|it| &it.attack).chain(&then.holes).cloned().collect();
        let ring = self.found.holes.iter().find(|it| it.row == Row::More);
        attacks.retain(|it| {
            it.row != Row::More || ring.is_none_or(|ring| it.n_members <= ring.n_members)
        });
        Ok(Some(Remedy {
            narrows_a_line: takes_less
                || self.found.rings.all.iter().any(|old| is_narrowed(old, &then.rings)),
            lines: then.lines,
            lines_today: today,
            ..self.verdict(lab, change, rules, best_by_row(attacks.iter()))?
        }))
    }

    /// Evaluates a change: reruns the present attacks under the changed rules, and measures the
    /// effects on honest work.
    ///
    /// * `rows`: the best attack of each row under the changed rules.
    pub(super) fn verdict(
        &self,
        lab: &mut PlanEvaluator,
        change: &Amendment,
        rules: &Scenario,
        rows: Vec<Attack>,
    ) -> Result<Remedy, Halt> {
        let n_runs = self.terms.replicates;
        let mut search = Search::new(lab, rules, self.terms, "verdict")?;
        let mut old = Vec::new();
        for hole in &self.found.holes {
            old.push(search.judge_on(&hole.adversary, n_runs.min(N_BRIEF_RUNS))?);
        }

        let (findings, authority) = lab.price_with_rows(self.scenario, &change.edits, n_runs)?;
        Ok(Remedy {
            change: change.clone(),
            old_plans: old.iter().map(|attack| attack.as_ref().map(|it| it.damage)).collect(),
            old_price: old[0].as_ref().map(|attack| attack.price.mean),
            halves_a_row: losses(&rows).n_halved(&self.losses()) > 0,
            findings,
            authority,
            ..self.measure(lab, rules, rows, n_runs)?
        })
    }

    /// Measures a rule set's burden and the gains of `rows`, its best attacks. The fields that
    /// describe a change are filled as if these were the present rules.
    fn measure(
        &self,
        lab: &mut PlanEvaluator,
        rules: &Scenario,
        rows: Vec<Attack>,
        n_runs: u64,
    ) -> Result<Remedy, Halt> {
        let goal = self.terms.goal;
        let affordable: Vec<Attack> =
            rows.iter().filter(|it| it.outlay <= self.means.major()).cloned().collect();
        let gains = gains([&affordable, &rows], n_runs);
        let worst = rows::worst(&rows).cloned();

        let attacked = worst.as_ref().and_then(|it| under_attack(rules, Some(&it.adversary)));
        let burden_under_attack = match attacked {
            Some(attacked) if rules.organisation.sanctions.is_some() => {
                Some(measure_burden(lab, attacked, 0..n_runs.min(N_BRIEF_RUNS))?)
            }
            _ => None,
        };

        let burden = measure_in_peace(lab, rules, 0..n_runs)?;
        let fewest_to_halt = fewest_to_halt([self.scenario, rules]);
        let n_to_halt =
            |remedy: &Remedy| remedy.fewest_to_halt.as_ref().map_or(u32::MAX, |it| it.n_members);
        let remedy = Remedy {
            change: Amendment::default(),
            old_plans: rows.iter().map(|it| Some(it.damage)).collect(),
            old_price: rows.first().map(|it| it.price.mean),
            new_plans: [rows::worst(&affordable).cloned(), worst.clone()],
            gains,
            relief: Mean::default(),
            burden,
            value_kept: burden.value_kept(self.baseline.as_ref().map_or(&burden, |it| &it.burden)),
            burden_under_attack,
            curve: curve(&rows),
            at_a_loss: worst.filter(|it| !it.is_hole(goal)),
            obstruction: None,
            say: measure_voting_power(lab, rules)?,
            rows,
            halves_a_row: false,
            fewest_to_halt,
            findings: Findings::default(),
            lines: Vec::new(),
            narrows_a_line: false,
            lines_today: Vec::new(),
            authority: None,
        };

        let Some(baseline) = &self.baseline else { return Ok(remedy) };
        let are_fewer = n_to_halt(&remedy) < n_to_halt(baseline);
        let obstruction = if are_fewer { remedy.fewest_to_halt.clone() } else { None };
        Ok(Remedy { obstruction, ..remedy }.with_relief_over(baseline))
    }
}

fn losses(rows: &[Attack]) -> Losses {
    rows.iter().map(|it| (it.row, it.loss)).collect()
}

/// Returns, for each run, the mean gain of two adversaries who each make the most profitable of
/// their attacks, or none. See [`Remedy::gains`].
fn gains(choices: [&[Attack]; 2], n_runs: u64) -> Vec<f64> {
    let best = choices.map(|attacks| {
        let paying = attacks.iter().filter(|it| it.gain.mean > 0.0);
        paying.max_by(|one, other| one.gain.mean.total_cmp(&other.gain.mean))
    });
    let gain = |run: usize| best.iter().flatten().map(|attack| 0.5 * attack.runs[1][run]).sum();
    (0..n_runs as usize).map(gain).collect()
}

/// Returns the budget of each attack in ascending order, with the largest damage up to that budget.
/// See [`Remedy::curve`].
fn curve(rows: &[Attack]) -> Vec<(f64, Mean)> {
    let mut points: Vec<(f64, Mean)> =
        rows.iter().map(|it| (it.budget().major(), it.damage)).collect();
    points.stable_sort_by(|one, other| one.0.total_cmp(&other.0));

    let mut most = Mean::default();
    for (_, damage) in &mut points {
        if damage.mean > most.mean {
            most = *damage;
        }
        *damage = most;
    }
    points
}
