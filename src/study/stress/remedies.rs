//! The changes that help most: first against the plans that are known, then against an adversary who plans anew; and what each costs
//! where nobody attacks.
//!
//! # Why
//! Changes are ranked by what the adversary keeps, not by what it takes: losses of plans that pay alike lie far apart. Every winner is
//! tried under every other change, or the change whose search was unluckiest would look best.
//!
//! Two adversaries plan anew, and count alike: one with the means that are enough today, one with as much as it needs. Against the
//! second alone most changes tie, since whoever can buy every seat gets through any rule; the first alone would flatter a change that
//! only makes an attack a little dearer.

use super::amendments::{self, Amendment};
use super::dials::two_digits;
use super::lab::{Halt, Lab, under_attack};
use super::race::{Aim, FIRST_REPLICATE, Search};
use super::verdict::{Attack, Mean};
use super::{Holes, Plan, Terms, plans_of};
use crate::runs::{Ensemble, Run};
use folkmoot_base::stats::Kind;
use folkmoot_base::units::Money;
use folkmoot_model::scenario::Scenario;
use serde::Serialize;
use std::ops::Range;

/// Changes against which the adversary plans anew.
const N_FINALISTS: usize = 5;

/// A change that stops so much more of the good proposals, or leaves so much more lying, is safe as a closed shop is.
const MOST_BURDEN: f64 = 0.15;

/// A change helps if it surely takes this much from the adversary, share of all money: two searches of the same rules differ by less.
const HELPS: f64 = 0.03;

/// Budgets of the curves, shares of the budget that was given, or of twice what the best plan lays out.
const BUDGETS: [f64; 5] = [0.1, 0.2, 0.35, 0.6, 1.0];

/// What was found of changes.
#[derive(Clone, Debug, Serialize)]
pub struct Remedies {
    /// What is enough for the best plan today, with a fifth to spare; major units.
    pub means: f64,
    /// The rules as they are.
    pub baseline: Remedy,
    /// Changes of one rule, the best first.
    pub changes: Vec<Remedy>,
    /// Two changes, where they clearly leave the adversary less than the best one.
    pub pair: Option<Remedy>,
    /// Changes that were tried against the known plans.
    pub n_tried: usize,
    /// Those of them that were set aside, since they stop too much honest work.
    pub n_too_costly: usize,
}

/// One rule set under attack, and in peace.
#[derive(Clone, Debug, Serialize)]
pub struct Remedy {
    /// How it differs from the scenario.
    pub change: Amendment,
    /// Damage by the plan of each hole as it is; `None` where the change makes it impossible.
    pub old_plans: Vec<Option<Mean>>,
    /// The best plans of adversaries who know the change: with [`Remedies::means`], and with all that the terms allow.
    pub new_plans: [Option<Attack>; 2],
    /// How much less they gain on average than under the rules as they are, run by run; whoever would lose stays at home.
    pub relief: Mean,
    /// What it costs where nobody attacks.
    pub burden: Burden,
    /// The largest damage that was found within each of some budgets, major units; only of the first rule sets.
    pub curve: Vec<(f64, Mean)>,
}

impl Remedy {
    /// Whether it surely leaves the adversary less, by more than the luck of a search; or nothing.
    pub fn helps(&self) -> bool {
        self.relief.low > 0.0 && (self.relief.mean > HELPS || self.new_plans.iter().flatten().all(|plan| plan.gain.mean <= 0.0))
    }

    /// With its relief.
    fn against(self, baseline: &Remedy, replicates: u64) -> Remedy {
        let gain = |remedy: &Remedy, run: usize| {
            let paying = remedy.new_plans.iter().flatten().filter(|attack| attack.gain.mean > 0.0);
            paying.map(|attack| 0.5 * attack.runs[1][run]).sum::<f64>()
        };
        let less: Vec<f64> = (0..replicates as usize).map(|run| gain(baseline, run) - gain(&self, run)).collect();
        Remedy { relief: Mean::of(&less, Kind::Mean).unwrap_or_default(), ..self }
    }
}

/// Metrics of the same names where nobody attacks; `None` where no run has a value.
#[derive(Clone, Copy, Debug, Serialize)]
#[expect(missing_docs, reason = "`folkmoot metrics` defines them")]
pub struct Burden {
    pub delay_median_censored_days: Option<Mean>,
    pub delay_p90_censored_days: Option<Mean>,
    pub good_blocked_share: Option<Mean>,
    pub harm_passed_share: Option<Mean>,
    pub open_at_horizon_share: Option<Mean>,
}

/// A change, the rules with it, and the best that the adversary is known to make of them.
#[derive(Clone)]
struct Candidate {
    change: Amendment,
    rules: Scenario,
    best: [Option<Plan>; 2],
    score: f64,
}

/// What all steps share.
struct Inquest<'i, 'a> {
    lab: &'i mut Lab<'a>,
    /// Of both adversaries.
    terms: [Terms; 2],
    holes: &'i Holes,
    archive: Vec<Plan>,
}

/// Tries changes of one rule against the holes of a scenario; `None` where it has none.
///
/// # Errors
/// As [`Lab::run`].
pub fn remedies(lab: &mut Lab, scenario: &Scenario, terms: &Terms, holes: &Holes) -> Result<Option<Remedies>, Halt> {
    let Some(worst) = holes.holes.first() else { return Ok(None) };
    let means = Money(two_digits(1.2 * worst.outlay * Money::MAJOR as f64)).min(terms.budget.unwrap_or(Money(u64::MAX)));
    let mut inquest = Inquest {
        lab,
        terms: [Terms { budget: Some(means), ..terms.clone() }, terms.clone()],
        holes,
        archive: holes.archive.clone(),
    };
    // Rules carry a plan only for what all plans have from the scenario.
    let candidate = |(change, rules): (Amendment, Scenario)| {
        let rules = under_attack(&rules, Some(&worst.adversary)).unwrap_or(rules);
        Candidate {
            change,
            rules,
            best: [Some(means), terms.budget].map(|budget| Some(Plan { budget, ..worst.adversary.clone() })),
            score: 0.0,
        }
    };
    let as_it_is = candidate((Amendment::default(), scenario.clone()));
    let all: Vec<Candidate> = amendments::all(scenario).into_iter().map(candidate).collect();
    let n_tried = all.len();
    let mut field = inquest.bearable(&as_it_is, all)?;
    let n_too_costly = n_tried - field.len();
    let seconds = field.clone();
    inquest.rank(&mut field, "known plans", terms.runs / 2)?;
    field.truncate(3 * N_FINALISTS);
    inquest.replan(&mut field, "first answers", terms.runs * 2 / 3)?;
    field.truncate(N_FINALISTS);
    inquest.replan(&mut field, "new plans", terms.runs * 4 / 3)?;

    let with_best = |second: Candidate| {
        let both = field.first()?.change.and(&second.change)?;
        both.apply(scenario).map(|(rules, _)| candidate((both, rules)))
    };
    let mut pairs = inquest.bearable(&as_it_is, seconds.into_iter().filter_map(with_best).collect())?;
    inquest.rank(&mut pairs, "known plans", terms.runs / 3)?;
    pairs.truncate(3);
    inquest.replan(&mut pairs, "new plans", terms.runs / 2)?;

    inquest.rank(&mut field, "pairs", terms.runs / 5)?;

    let baseline = inquest.verdict(&as_it_is, true)?;
    let mut verdict =
        |one, with_curve| inquest.verdict(one, with_curve).map(|remedy| remedy.against(&baseline, terms.replicates));
    let changes = field.iter().enumerate().map(|(at, one)| verdict(one, at < 2)).collect::<Result<_, Halt>>()?;
    let pair = pairs.first().filter(|pair| pair.score < field[0].score - HELPS).map(|pair| verdict(pair, true)).transpose()?;
    Ok(Some(Remedies { means: means.major(), baseline, changes, pair, n_tried, n_too_costly }))
}

impl Inquest<'_, '_> {
    /// Those under which honest work goes on, the least burden first.
    fn bearable(&mut self, as_it_is: &Candidate, field: Vec<Candidate>) -> Result<Vec<Candidate>, Halt> {
        let all: Vec<&Candidate> = std::iter::once(as_it_is).chain(&field).collect();
        let lost = |burden: &Burden| {
            [burden.good_blocked_share, burden.open_at_horizon_share].iter().flatten().map(|share| share.mean).sum()
        };
        let lost: Vec<f64> = self.burdens(&all, FIRST_REPLICATE..FIRST_REPLICATE + 16)?.iter().map(lost).collect();
        let mut field: Vec<_> = lost[1..].iter().zip(field).filter(|(own, _)| **own <= lost[0] + MOST_BURDEN).collect();
        field.sort_by(|one, other| one.0.total_cmp(other.0));
        Ok(field.into_iter().map(|(_, candidate)| candidate).collect())
    }

    /// Lets all known plans race under each; the one that leaves the adversaries least comes first.
    fn rank(&mut self, field: &mut [Candidate], step: &str, runs: u64) -> Result<(), Halt> {
        let each = runs / (2 * field.len().max(1)) as u64;
        for Candidate { rules, best, score, .. } in field.iter_mut() {
            *score = 0.0;
            for (terms, best) in self.terms.iter().zip(best) {
                let mut search = Search::new(self.lab, rules, terms, &format!("ranks after {step}"))?;
                let ranking = search.race(search.enter(best.iter().chain(&self.archive).cloned()), 2, each)?;
                *score += ranking.first().map_or(0.0, |first| 0.5 * search.score(first).max(0.0));
                *best = plans_of(&ranking).into_iter().next();
            }
        }
        field.sort_by(|one, other| one.score.total_cmp(&other.score));
        Ok(())
    }

    /// Searches under each, from openings and from known plans, and ranks them with all that was found.
    fn replan(&mut self, field: &mut [Candidate], step: &str, runs: u64) -> Result<(), Halt> {
        let each = runs / (2 * field.len().max(1)) as u64;
        let n_known = self.archive.len();
        for Candidate { change, rules, best, .. } in field.iter_mut() {
            for (terms, best) in self.terms.iter().zip(best) {
                // Each with luck of its own, since all profit from what one finds.
                let mut search = Search::new(self.lab, rules, terms, &format!("{step} {:?}", change.edits))?;
                let (screened, _) = search.screen(each / 7)?;
                let known: Vec<Plan> = best.iter().chain(&self.archive).cloned().collect();
                *best = plans_of(&search.refine(&screened, &known, each * 5 / 7)?).into_iter().next();
                self.archive.extend(best.clone());
            }
        }
        self.rank(field, step, runs / 7)?;
        // What is the best answer to no change any more would only take runs from the others.
        self.archive.truncate(n_known);
        self.archive.extend(field.iter().flat_map(|candidate| candidate.best.clone()).flatten());
        Ok(())
    }

    fn verdict(&mut self, candidate: &Candidate, with_curve: bool) -> Result<Remedy, Halt> {
        let burden = self.burdens(&[candidate], 0..self.terms[1].replicates)?[0];
        let mut search = Search::new(self.lab, &candidate.rules, &self.terms[1], "verdict")?;
        let mut old_plans = Vec::new();
        for hole in &self.holes.holes {
            old_plans.push(search.judge(&hole.adversary)?.map(|attack| attack.damage));
        }
        let [modest, rich] = candidate.best.each_ref().map(|plan| plan.as_ref().map_or(Ok(None), |plan| search.judge(plan)));
        let new_plans = [modest?, rich?];
        let curve = if with_curve { self.curve(candidate)? } else { Vec::new() };
        Ok(Remedy { change: candidate.change.clone(), old_plans, new_plans, relief: Mean::default(), burden, curve })
    }

    /// The largest damage within each budget; a plan for a small one is a start for the next.
    fn curve(&mut self, candidate: &Candidate) -> Result<Vec<(f64, Mean)>, Halt> {
        let (mut curve, mut known) = (Vec::new(), self.archive.clone());
        let worst = &self.holes.holes[0];
        let most = self.terms[1].budget.map_or(2.0 * worst.outlay, Money::major);
        for share in BUDGETS {
            let budget = Money(two_digits(share * most * Money::MAJOR as f64));
            let terms = Terms { budget: Some(budget), ..self.terms[1].clone() };
            let mut search = Search::new(self.lab, &candidate.rules, &terms, "curve")?;
            search.aim = Aim::Return(0.0);
            let (screened, _) = search.screen(terms.runs / 200)?;
            let Some(best) = search.refine(&screened, &known, terms.runs / 50)?.into_iter().next() else { continue };
            curve.extend(search.judge(&best.plan)?.map(|attack| (budget.major(), attack.damage)));
            known.insert(0, best.plan);
        }
        Ok(curve)
    }

    fn burdens(&mut self, field: &[&Candidate], replicates: Range<u64>) -> Result<Vec<Burden>, Halt> {
        let ids = [
            "delay_median_censored_days",
            "delay_p90_censored_days",
            "good_blocked_share",
            "harm_passed_share",
            "open_at_horizon_share",
        ];
        let in_peace = |candidate: &&Candidate| under_attack(&candidate.rules, None).expect("no rule needs an adversary");
        let scenarios: Vec<Scenario> = field.iter().map(in_peace).collect();
        let ensemble = Ensemble {
            scenarios: scenarios.iter().collect(),
            replicates,
            metrics: &ids.map(str::to_owned),
            threads: self.lab.threads(),
        };
        let rows = ensemble.rows(self.lab.stop, || {})?.ok_or(Halt::Interruption)?;
        self.lab.count(rows.iter().map(Vec::len).sum());
        let burden = |runs: &Vec<Run>| {
            let of = |at: usize, kind| Mean::of(&runs.iter().filter_map(|run| run.metrics[at]).collect::<Vec<f64>>(), kind);
            Burden {
                delay_median_censored_days: of(0, Kind::Amount),
                delay_p90_censored_days: of(1, Kind::Amount),
                good_blocked_share: of(2, Kind::Share),
                harm_passed_share: of(3, Kind::Share),
                open_at_horizon_share: of(4, Kind::Share),
            }
        };
        Ok(rows.iter().map(burden).collect())
    }
}
