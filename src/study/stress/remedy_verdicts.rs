//! Measures the listed remedies on held-out runs: under attack, and where nobody attacks.

use super::burden_checks::{measure_burden, measure_in_peace, measure_say};
use super::obstruction_checks::{MAX_OBSTRUCTORS, fewest_to_halt};
use super::remedy_ranking::Losses;
use super::remedy_search::{Candidate, Counts};
use super::successive_halving::Search;
use super::{
    Amendment, Attack, Halt, Mean, PlanEvaluator, Remedies, Remedy, SearchOptions, Vulnerabilities,
    rows, two_digits, under_attack,
};
use crate::comparison::finding::Findings;
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::Money;
use folkmoot_model::scenario::Scenario;

/// The held-out runs of a remedy that is not recommended, or not yet.
const N_BRIEF_RUNS: u64 = 30;

/// The current rules, against which remedies are judged.
pub(super) struct Judge<'s> {
    scenario: &'s Scenario,
    terms: &'s SearchOptions,
    found: &'s Vulnerabilities,
    /// See [`Remedies::means`].
    means: Money,
    /// `None` only while it is measured.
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
        judge.baseline = Some(baseline);
        Ok(judge)
    }

    /// Returns the report on one change, from few runs.
    pub(super) fn provisional(
        &self,
        lab: &mut PlanEvaluator,
        candidate: &Candidate,
        counts: Counts,
    ) -> Result<Remedies, Halt> {
        let remedy = self.verdict(lab, candidate, N_BRIEF_RUNS)?;
        Ok(self.report(vec![remedy], counts))
    }

    /// Returns the report on changes, the best first. The first that helps gets all runs.
    pub(super) fn remedies(
        &self,
        lab: &mut PlanEvaluator,
        listed: &[Candidate],
        counts: Counts,
    ) -> Result<Remedies, Halt> {
        let mut remedies: Vec<Remedy> = Vec::new();
        for candidate in listed {
            let is_pair = !candidate.change.combined.is_empty();
            if is_pair && !remedies.is_empty() {
                continue;
            }

            let n_runs = if remedies.is_empty() { self.terms.replicates } else { N_BRIEF_RUNS };
            let remedy = self.verdict(lab, candidate, n_runs)?;
            if remedy.helps() {
                remedies.push(remedy);
            }
        }
        Ok(self.report(remedies, counts))
    }

    fn report(&self, mut changes: Vec<Remedy>, counts: Counts) -> Remedies {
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
        }
    }

    fn verdict(
        &self,
        lab: &mut PlanEvaluator,
        candidate: &Candidate,
        n_runs: u64,
    ) -> Result<Remedy, Halt> {
        let n_runs = n_runs.min(self.terms.replicates);
        let mut search = Search::new(lab, &candidate.rules, self.terms, "verdict")?;
        let rows = search.judge_rows(&candidate.finalists, n_runs)?;
        let mut old = Vec::new();
        for hole in &self.found.holes {
            old.push(search.judge_on(&hole.adversary, n_runs.min(N_BRIEF_RUNS))?);
        }

        let losses = |rows: &[Attack]| rows.iter().map(|it| (it.row, it.loss)).collect::<Losses>();
        Ok(Remedy {
            change: candidate.change.clone(),
            old_plans: old.iter().map(|attack| attack.as_ref().map(|it| it.damage)).collect(),
            old_price: old[0].as_ref().map(|attack| attack.price.mean),
            halves_a_row: losses(&rows).n_halved(&losses(&self.found.holes)) > 0,
            findings: lab.price(self.scenario, &candidate.change.edits, n_runs)?,
            ..self.measure(lab, &candidate.rules, rows, n_runs)?
        })
    }

    /// Returns the figures of some rules with the best attack of each row, as if those were the current ones.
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
        let fewest_to_halt = fewest_to_halt(lab, [self.scenario, rules], MAX_OBSTRUCTORS)?;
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
            say: measure_say(lab, rules)?,
            rows,
            halves_a_row: false,
            fewest_to_halt,
            findings: Findings::default(),
        };

        let Some(baseline) = &self.baseline else { return Ok(remedy) };
        let are_fewer = n_to_halt(&remedy) < n_to_halt(baseline);
        let obstruction = if are_fewer { remedy.fewest_to_halt.clone() } else { None };
        Ok(Remedy { obstruction, ..remedy }.with_relief_over(baseline))
    }
}

/// See [`Remedy::gains`].
fn gains(choices: [&[Attack]; 2], n_runs: u64) -> Vec<f64> {
    let best = choices.map(|attacks| {
        let paying = attacks.iter().filter(|it| it.gain.mean > 0.0);
        paying.max_by(|one, other| one.gain.mean.total_cmp(&other.gain.mean))
    });
    let gain = |run: usize| best.iter().flatten().map(|attack| 0.5 * attack.runs[1][run]).sum();
    (0..n_runs as usize).map(gain).collect()
}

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
