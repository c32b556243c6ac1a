//! Tries rule changes against the cheapest obstruction: one member who opposes everything, or else two.
//!
//! # Why
//! A veto for everybody ends theft, and lets anybody halt the work or ask a ransom for it.

use super::best_first::Candidate;
use super::episode::sanctions_accused;
use super::mitigation_search::MitigationSearch;
use super::plan_evaluator::{PlanEvaluator, PreparedRules};
use super::plan_space::Space;
use super::successive_halving::shared_replicates;
use super::{Goal, Halt, Plan, SearchOptions};
use crate::runs::variants::Sample;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::stats::mean;
use folkmoot_base::units::BodyId;
use folkmoot_model::scenario::Meetings;
use folkmoot_model::scenario::{Body, Scenario};
use folkmoot_model::story::ring_in_words;
use serde::Serialize;

/// A member halts the work if it stops more than this share.
const HALT: f64 = 0.5;
/// A change gives a member more to stop if that share rises by more than this.
const MIN_RISE: f64 = 0.2;
/// The runs of every obstruction, and of one that seems to gain by a change.
const N_RUNS: [u64; 2] = [2, 10];
const METRICS: [&str; 3] = ["money_spent", "good_blocked_share", "open_at_horizon_share"];

/// The one or two members to whom a change gives most power to obstruct.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Obstruction {
    /// Who it is: `one of the board`.
    pub who: String,
    /// The share of the work that it stops under the current rules, 0 to 1: of the spending or of
    /// the requests, whichever is larger.
    pub before: f64,
    /// The same after the change.
    pub after: f64,
    /// How many they are.
    pub n_members: u32,
}

impl Obstruction {
    pub(super) fn halts_work(&self) -> bool {
        self.n_members == 1 && self.after > HALT
    }
}

/// Returns the groups to which a change could give a say, by name. A limit on money gives none.
fn newly_heard<'s>(before: &Scenario, after: &'s Scenario) -> Vec<&'s str> {
    let old_stages = before.all_stages();
    let stages = after.all_stages();
    let is_new = |stage| !old_stages.contains(stage);
    let changed = || stages.iter().filter(|it| is_new(*it)).map(|(_, stage)| stage.decider);
    let quorum = |body: &Body| body.meets.as_ref().map(Meetings::first_quorum);
    let can_accuse =
        sanctions_accused(after) && before.organisation.sanctions != after.organisation.sanctions;
    let is_heard = |(at, body): &(usize, &Body)| {
        let decides = |decider: Decider| decider.body(BodyId::at(*at)) == Some(BodyId::at(*at));
        can_accuse
            || changed().any(decides)
            || before.bodies.get(*at).is_none_or(|old| quorum(old) != quorum(body))
    };
    let groups =
        after.bodies.iter().enumerate().filter(is_heard).flat_map(|(_, body)| &body.groups);
    groups.map(|group| after.groups[group.idx()].name.as_str()).collect()
}

impl MitigationSearch<'_, '_> {
    /// Drops the changes that let a further member halt the work, and returns their number.
    pub(crate) fn drop_obstructable(&mut self, field: &mut Vec<Candidate>) -> Result<usize, Halt> {
        let n_before = field.len();
        let mut kept = Vec::new();
        for candidate in field.drain(..) {
            if !self.obstruction_by(1, &candidate)?.is_some_and(|it| it.halts_work()) {
                kept.push(candidate);
            }
        }
        *field = kept;
        Ok(n_before - field.len())
    }

    /// Returns the member who can stop clearly more after a change, or else two who can halt the work.
    pub(crate) fn new_obstruction(
        &mut self,
        candidate: &Candidate,
    ) -> Result<Option<Obstruction>, Halt> {
        match self.obstruction_by(1, candidate)? {
            None => Ok(self.obstruction_by(2, candidate)?.filter(|it| it.after > HALT)),
            lone => Ok(lone),
        }
    }

    /// Returns those who can stop most, of so many who can stop clearly more after a change.
    fn obstruction_by(
        &mut self,
        n_members: u32,
        candidate: &Candidate,
    ) -> Result<Option<Obstruction>, Halt> {
        let heard = newly_heard(self.scenario, &candidate.rules);
        if heard.is_empty() {
            return Ok(None);
        }
        let terms = SearchOptions {
            goal: Goal::Standstill,
            budget: None,
            moves: Vec::new(),
            runs: 0,
            replicates: 0,
        };
        let mut plans = Space::of(&candidate.rules, &terms).obstructions_by(n_members);
        plans.retain(|plan| {
            plan.insiders.office.is_some() || heard.contains(&plan.insiders.group.as_str())
        });
        let changed = PreparedRules::new(&candidate.rules);
        let mut found = Vec::new();
        for n_runs in N_RUNS {
            let after = shares_stopped(self.evaluator, &changed, &plans, n_runs)?;
            found.clear();
            for (plan, after) in plans.drain(..).zip(after).filter(|(_, after)| *after > MIN_RISE) {
                let before = self.stopped_today(&plan)?;
                found.extend((after - before > MIN_RISE).then_some((plan, before, after)));
            }
            plans.extend(found.iter().map(|(plan, ..)| plan.clone()));
        }
        let worst = found.into_iter().max_by(|one, other| one.2.total_cmp(&other.2));
        Ok(worst.and_then(|(plan, before, after)| {
            Some(Obstruction {
                who: ring_in_words(&changed.under(Some(&plan))?)?,
                before,
                after,
                n_members,
            })
        }))
    }

    fn stopped_today(&mut self, plan: &Plan) -> Result<f64, Halt> {
        if let Some(known) = self.obstructions.get(&plan.inline()) {
            return Ok(*known);
        }
        let rules = PreparedRules::new(self.scenario);
        let plans = std::slice::from_ref(plan);
        let share = shares_stopped(self.evaluator, &rules, plans, N_RUNS[1])?[0];
        self.obstructions.insert(plan.inline(), share);
        Ok(share)
    }
}

/// Returns the share of the work that each plan stops; 0 for one that the rules refuse.
fn shares_stopped(
    lab: &mut PlanEvaluator,
    rules: &PreparedRules,
    plans: &[Plan],
    n_runs: u64,
) -> Result<Vec<f64>, Halt> {
    let Some(honest) = rules.under(None).filter(|_| !plans.is_empty()) else {
        return Ok(vec![0.0; plans.len()]);
    };
    let attacked =
        lab.in_parallel(plans, |plan| rules.under(Some(plan)).unwrap_or_else(|| honest.clone()));
    let scenarios: Vec<Scenario> = [honest].into_iter().chain(attacked).collect();
    let samples =
        lab.measure(&scenarios, &METRICS.map(str::to_owned), shared_replicates(n_runs))?;
    let work = |sample: &Sample| {
        let [spent, blocked, open] = METRICS.map(|id| mean(&sample.values(id)).unwrap_or(0.0));
        [spent, (1.0 - blocked) * (1.0 - open)]
    };
    let lost = |(left, usual): (f64, f64)| if usual > 0.0 { 1.0 - left / usual } else { 0.0 };
    let stopped =
        |sample| work(sample).into_iter().zip(work(&samples[0])).map(lost).fold(0.0, f64::max);
    Ok(samples[1..].iter().map(stopped).collect())
}
