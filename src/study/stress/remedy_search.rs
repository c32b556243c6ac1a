//! Tries the named remedies: each against the best attacks of today, and those that help against all
//! named attacks. Only the leader meets the climb.

use super::burden_checks::UsualBurden;
use super::named_races::{Finalists, N_FINAL_RUNS};
use super::obstruction_checks::fewest_to_halt;
use super::remedy_ranking::{Losses, Standing, rank};
use super::remedy_verdicts::Judge;
use super::rows::Row;
use super::successive_halving::{Contender, Search};
use super::{
    Amendment, Halt, InterimRemedy, Plan, PlanEvaluator, Remedies, SearchOptions, Vulnerabilities,
    remedy_drafts, under_attack,
};
use folkmoot_model::scenario::Scenario;

/// The runs of each known plan against a draft.
const N_SCREENING_RUNS: u64 = 6;

/// The single changes that are wanted, and the most drafts that meet all named attacks for that.
const N_LISTED: usize = 3;
const MAX_ATTACKED: usize = 6;

/// The same of pairs.
const MAX_PAIRS_ATTACKED: usize = 2;

/// The most rule sets that meet the climb. It may find so much that another one leads.
const MAX_CLIMBS: usize = 2;

/// A change, with the best attacks that are known against it.
pub(super) struct Candidate {
    pub change: Amendment,
    pub rules: Scenario,
    pub finalists: Finalists,
    standing: Standing,
    has_met_climb: bool,
}

/// The changes that were tried, and those that were set aside.
#[derive(Clone, Copy, Default)]
pub(super) struct Counts {
    pub n_tried: usize,
    pub n_pairs: usize,
    pub n_too_costly: usize,
    pub n_obstructable: usize,
}

struct RemedySearch<'s, 'a> {
    lab: &'s mut PlanEvaluator<'a>,
    scenario: &'s Scenario,
    terms: &'s SearchOptions,
    found: &'s Vulnerabilities,
    today: Losses,
    usual_burden: UsualBurden<'s>,
    counts: Counts,
}

/// Tries named remedies against the attacks on a scenario; `None` where there are no attacks.
///
/// # Errors
/// As [`PlanEvaluator::run`].
pub fn remedies(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
    holes: &Vulnerabilities,
) -> Result<Option<Remedies>, Halt> {
    remedies_in_steps(lab, scenario, terms, holes, &|_| ())
}

/// As [`remedies`], with the same result. It shows `preview` the best single change when that is known.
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
    remedies_in_steps(lab, scenario, terms, holes, &|so_far| {
        if let Some((best, preview)) = so_far.recommended().zip(preview) {
            let change = best.change.clone();
            let new_plans = best.new_plans.clone();
            preview(&InterimRemedy { change, is_package: false, means: so_far.means, new_plans });
        }
    })
}

/// As [`remedies`], and shows `on_first` the best single change, with figures from fewer runs.
///
/// # Errors
/// As [`PlanEvaluator::run`].
pub fn remedies_in_steps(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
    found: &Vulnerabilities,
    on_first: &dyn Fn(&Remedies),
) -> Result<Option<Remedies>, Halt> {
    if found.holes.is_empty() {
        return Ok(None);
    }

    let judge = Judge::new(lab, scenario, terms, found)?;
    let today = found.holes.iter().map(|it| (it.row, it.loss)).collect();
    let usual_burden = UsualBurden::of(lab, scenario)?;
    let mut search = RemedySearch {
        lab,
        scenario,
        terms,
        found,
        today,
        usual_burden,
        counts: Counts::default(),
    };

    let drafts = remedy_drafts::draft(scenario, terms.goal, found);
    let screened = search.screen(drafts.clone(), &found.archive)?;
    search.counts.n_tried = screened.len();
    let mut listed = search.attack_best(screened, 1, (N_LISTED, MAX_ATTACKED))?;
    if !listed.is_empty() {
        on_first(&judge.provisional(search.lab, &listed[0], search.counts)?);
    }

    if let Some(pair) = search.best_pair(listed.first(), &drafts)? {
        listed.push(pair);
    }
    let listed = search.check_leaders(listed)?;
    judge.remedies(search.lab, &listed, search.counts).map(Some)
}

impl RemedySearch<'_, '_> {
    /// Tries known plans against changes, and returns those that are valid, the best first.
    fn screen(&mut self, changes: Vec<Amendment>, known: &[Plan]) -> Result<Vec<Candidate>, Halt> {
        let first = &self.found.holes[0].adversary;
        let ring = self.found.holes.iter().find(|it| it.row == Row::More);
        let rules = self.lab.in_parallel(&changes, |change| {
            let rules = change.apply_to_scenario(self.scenario)?.scenario;
            // The plan is there for what all plans have from the scenario, such as how long a theft hides.
            Some(under_attack(&rules, Some(first)).unwrap_or(rules))
        });

        let mut field = Vec::new();
        for (change, rules) in changes.into_iter().zip(rules) {
            let Some(rules) = rules else { continue };
            let mut candidate = Candidate {
                change,
                rules,
                finalists: Finalists { all: Vec::new(), ring_size: ring.map(|it| it.n_members) },
                standing: Standing { losses: self.today, burden: 0.0 },
                has_met_climb: false,
            };
            self.meet(&mut candidate, known, N_SCREENING_RUNS)?;
            field.push(candidate);
        }
        Ok(self.ranked(field))
    }

    /// Adds some plans to the finalists against a change.
    fn meet(&mut self, candidate: &mut Candidate, plans: &[Plan], n_runs: u64) -> Result<(), Halt> {
        let mut search = Search::new(self.lab, &candidate.rules, self.terms, "known plans")?;
        let field = search.enter(search.space.adapted(plans.iter()));
        candidate.finalists.all.extend(search.run_each(field, n_runs)?);
        candidate.standing.losses = search.losses(&candidate.finalists);
        Ok(())
    }

    /// Tries all named attacks against the screened changes that halve so many rows, and returns those
    /// that still do and are fit to adopt, the best first.
    fn attack_best(
        &mut self,
        screened: Vec<Candidate>,
        n_rows: usize,
        (n_wanted, max_attacked): (usize, usize),
    ) -> Result<Vec<Candidate>, Halt> {
        let today = self.today;
        let helps = |it: &Candidate| it.standing.losses.n_halved(&today) >= n_rows;

        let mut bearable = Vec::new();
        for mut candidate in screened.into_iter().filter(helps) {
            match self.usual_burden.check(self.lab, &candidate.rules)? {
                Some(burden) => candidate.standing.burden = burden.tie_break_cost(),
                None => {
                    self.counts.n_too_costly += 1;
                    continue;
                }
            }
            bearable.push(candidate);
        }

        let mut kept: Vec<Candidate> = Vec::new();
        let mut rest = self.ranked(bearable);
        for _ in 0..max_attacked.min(rest.len()) {
            // The screening flatters a change, so one that ranks behind enough attacked ones cannot win.
            let standings =
                kept.iter().chain(rest.first()).map(|it| it.standing).enumerate().collect();
            let order = rank(standings, &today, |(_, standing): &(usize, Standing)| *standing);
            if kept.len() >= n_wanted && order[0].0 < kept.len() {
                break;
            }

            let mut candidate = rest.remove(0);
            self.attack(&mut candidate)?;
            if helps(&candidate) && !self.lets_anybody_halt_the_work(&candidate)? {
                kept.push(candidate);
            }
        }

        let mut kept = self.ranked(kept);
        kept.truncate(n_wanted);
        Ok(kept)
    }

    fn attack(&mut self, candidate: &mut Candidate) -> Result<(), Halt> {
        let mut search = Search::new(self.lab, &candidate.rules, self.terms, "holes")?;
        let known: Vec<Plan> = candidate.finalists.all.drain(..).map(|it| it.plan).collect();
        let fields = search.named_fields(&known);
        for (row, plans) in Row::ALL.into_iter().zip(fields) {
            search.race_row(row, plans, &mut candidate.finalists)?;
        }
        candidate.standing.losses = search.losses(&candidate.finalists);
        Ok(())
    }

    /// Returns whether a change newly lets one of several members halt the work. A sole signer who could
    /// is named, not excluded: that is what a second signature is.
    fn lets_anybody_halt_the_work(&mut self, candidate: &Candidate) -> Result<bool, Halt> {
        let lone = fewest_to_halt(self.lab, [self.scenario, &candidate.rules], 1)?;
        let does = lone.is_some_and(|it| !it.is_sole_signer && 2.0 * it.before < it.after);
        self.counts.n_obstructable += usize::from(does);
        Ok(does)
    }

    /// Returns two changes that halve a row which the best single one leaves. Where none helps, the first
    /// draft takes its place.
    fn best_pair(
        &mut self,
        best: Option<&Candidate>,
        drafts: &[Amendment],
    ) -> Result<Option<Candidate>, Halt> {
        let n_halved = best.map_or(0, |it| it.standing.losses.n_halved(&self.today));
        let Some(first) = best.map(|it| &it.change).or(drafts.first()) else { return Ok(None) };
        if n_halved == self.today.targets().len() {
            return Ok(None);
        }

        let known = match best {
            Some(best) => self.best_plans(best)?,
            None => self.found.archive.clone(),
        };
        let pairs = drafts.iter().filter_map(|other| first.combine_with(other)).collect();
        let screened = self.screen(pairs, &known)?;
        self.counts.n_pairs = screened.len();
        Ok(self.attack_best(screened, n_halved + 1, (1, MAX_PAIRS_ATTACKED))?.pop())
    }

    /// Lets the leader meet the climb, and the others meet what that finds.
    fn check_leaders(&mut self, mut listed: Vec<Candidate>) -> Result<Vec<Candidate>, Halt> {
        for _ in 0..MAX_CLIMBS {
            listed = self.ranked(listed);
            let Some((leader, others)) = listed.split_first_mut() else { break };
            if std::mem::replace(&mut leader.has_met_climb, true) {
                break;
            }

            let mut search = Search::new(self.lab, &leader.rules, self.terms, "climb")?;
            search.climb_rows(&mut leader.finalists, self.terms.runs / 2)?;
            leader.standing.losses = search.losses(&leader.finalists);

            let found = self.best_plans(leader)?;
            for other in others {
                self.meet(other, &found, N_FINAL_RUNS)?;
            }
        }
        Ok(listed)
    }

    fn best_plans(&mut self, candidate: &Candidate) -> Result<Vec<Plan>, Halt> {
        let search = Search::new(self.lab, &candidate.rules, self.terms, "known plans")?;
        Ok(search.best_plans(&candidate.finalists))
    }

    fn ranked(&self, field: Vec<Candidate>) -> Vec<Candidate> {
        rank(field, &self.today, |it| it.standing)
    }
}

impl Search<'_, '_> {
    /// Returns the loss to the leader of each row. A stranger who would gain nothing stays away.
    fn losses(&self, finalists: &Finalists) -> Losses {
        let comes = |row: Row, it: &Contender| {
            row != Row::Stranger || it.mean(|run| self.gain(run, 1.0)) > 0.0
        };
        let loss = |row: Row| {
            let leader = self.leader(finalists, row)?;
            comes(row, leader).then(|| (row, self.loss(leader)))
        };
        Row::ALL.into_iter().filter_map(loss).collect()
    }
}
