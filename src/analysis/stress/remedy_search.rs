//! Finds the remedy: from the menu of controls where the report has lines, and else by screening
//! drafts against the known attacks.
//!
//! A remedy that is chosen by simulation must halve the damage of at least one attack, and must not
//! be too costly, for which the margin is 15 points instead of the menu's ten. It must not newly
//! let one member *halt the work*: stop over half of the honest requests, or of their money. The
//! sole holder of an office that must sign is exempt from this test. The search prefers the remedy
//! that leaves least to one member or a stranger, and then searches for new attacks on it.

use super::burden_checks::{UsualBurden, measure_in_peace};
use super::menu::{Menu, MenuRow, menu};
use super::named_races::Finalists;
use super::obstruction_checks::fewest_to_halt;
use super::remedy_ranking::{Losses, Standing, rank};
use super::remedy_verdicts::{Counts, Judge};
use super::rows::Row;
use super::successive_halving::{Contender, Search};
use super::{
    Amendment, Halt, Plan, PlanEvaluator, Remedies, Remedy, SearchOptions, Vulnerabilities,
    remedy_drafts, under_attack,
};
use folkmoot_engine::scenario::Scenario;

/// The number of runs of each known plan against a draft.
const N_SCREENING_RUNS: u64 = 6;

/// The most drafts that are tested against all named attacks. Screening flatters a draft, so the
/// leading draft may fail that test.
const MAX_ATTACKED: usize = 3;

/// A change, with the best attacks that are known against it.
struct Candidate {
    change: Amendment,
    rules: Scenario,
    finalists: Finalists,
    standing: Standing,
}

/// Tries named remedies against the attacks on a scenario; `None` where there are no attacks.
///
/// `on_first` is shown the recommended change as soon as it is known.
///
/// # Errors
/// As [`PlanEvaluator::run`].
pub fn remedies(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
    found: &Vulnerabilities,
    on_first: &dyn Fn(&Remedies),
) -> Result<Option<Remedies>, Halt> {
    if found.holes.is_empty() {
        return Ok(None);
    }

    let remedies = if terms.has_lines() {
        from_menu(lab, scenario, terms, found, on_first)?
    } else {
        let burden = measure_in_peace(lab, scenario, 0..terms.replicates)?;
        let judge =
            Judge::new(lab, scenario, terms, found, Remedy { burden, ..Remedy::default() })?;
        by_screening(lab, &judge, on_first)?
    };
    Ok(Some(remedies))
}

/// Lists the controls of the menu, and attacks the recommended one.
fn from_menu(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
    found: &Vulnerabilities,
    on_first: &dyn Fn(&Remedies),
) -> Result<Remedies, Halt> {
    let Menu { effect_now, burden_now, recommended, others, counts } =
        menu(lab, scenario, terms, found)?;
    let now = Remedy { effect: effect_now, burden: burden_now, ..Remedy::default() };
    let judge = Judge::new(lab, scenario, terms, found, now)?;

    let remedy = |MenuRow { change, effect, burden }| Remedy {
        change,
        effect: Some(effect),
        burden,
        value_kept: burden.value_kept(&burden_now),
        ..Remedy::default()
    };
    let mut changes: Vec<Remedy> = others.into_iter().map(remedy).collect();
    if let Some(row) = recommended {
        changes.insert(0, Remedy { is_recommended: true, ..remedy(row) });
        on_first(&judge.report(changes.clone(), counts));
        changes[0] = judge.verdict_from_lines(lab, changes[0].clone())?;
    }
    Ok(judge.report(changes, counts))
}

fn by_screening(
    lab: &mut PlanEvaluator,
    judge: &Judge,
    on_first: &dyn Fn(&Remedies),
) -> Result<Remedies, Halt> {
    let mut counts = Counts::default();
    let ranking = screen(lab, judge, &mut counts)?.into_iter().take(MAX_ATTACKED);
    let terms = judge.terms;

    for Candidate { change, rules, mut finalists, .. } in ranking {
        let mut search = Search::new(lab, &rules, terms, "holes")?;
        let known: Vec<Plan> = finalists.all.drain(..).map(|it| it.plan).collect();
        for (row, plans) in Row::ALL.into_iter().zip(search.named_fields(&known)) {
            search.race_row(row, plans, &mut finalists)?;
        }
        if search.losses(&finalists).n_halved(&judge.losses()) == 0 {
            continue;
        }

        search.climb_rows(&mut finalists, terms.runs / 2)?;
        let rows = search.judge_rows(&finalists, terms.replicates)?;
        let burden = measure_in_peace(lab, &rules, 0..terms.replicates)?;
        let remedy = Remedy { change, burden, ..Remedy::default() };
        let remedy = judge.verdict(lab, remedy, &rules, rows)?;
        if remedy.halves_a_row {
            let (findings, authority) =
                lab.price_with_rows(judge.scenario, &remedy.change.edits, terms.replicates)?;
            let remedy = Remedy { is_recommended: true, findings, authority, ..remedy };
            let remedies = judge.report(vec![remedy], counts);
            on_first(&remedies);
            return Ok(remedies);
        }
    }
    Ok(judge.report(Vec::new(), counts))
}

/// Returns the drafts that halve a row against the known plans and are fit to adopt, the best
/// first.
fn screen(
    lab: &mut PlanEvaluator,
    judge: &Judge,
    counts: &mut Counts,
) -> Result<Vec<Candidate>, Halt> {
    let Judge { scenario, terms, found, .. } = *judge;
    let today = judge.losses();
    let ring_size = found.holes.iter().find(|it| it.row == Row::More).map(|it| it.n_members);
    let usual_burden = UsualBurden::of(lab, scenario)?;

    let mut field = Vec::new();
    for change in remedy_drafts::draft(scenario, terms.goal, found) {
        let Some(rules) = change.apply_to_scenario(scenario).map(|it| it.scenario) else {
            continue;
        };
        // The plan is there for what all plans have from the scenario, such as how long a theft
        // hides.
        let rules = under_attack(&rules, Some(&found.holes[0].adversary)).unwrap_or(rules);
        counts.n_tried += 1;

        let mut search = Search::new(lab, &rules, terms, "known plans")?;
        let known = search.enter(search.space.adapted(found.archive.iter()));
        let finalists = Finalists { all: search.run_each(known, N_SCREENING_RUNS)?, ring_size };
        let losses = search.losses(&finalists);
        drop(search);
        if losses.n_halved(&today) == 0 {
            continue;
        }

        if lets_anybody_halt_the_work([scenario, &rules]) {
            counts.n_obstructable += 1;
        } else if let Some(burden) = usual_burden.check(lab, &rules)? {
            let standing = Standing { losses, burden: burden.tie_break_cost() };
            field.push(Candidate { change, rules, finalists, standing });
        } else {
            counts.n_too_costly += 1;
        }
    }
    Ok(rank(field, &today, |it| it.standing))
}

/// Returns whether a change newly lets one of several members halt the work. A sole signer who
/// could is named, not excluded: that is what a second signature is.
fn lets_anybody_halt_the_work(rules: [&Scenario; 2]) -> bool {
    fewest_to_halt(rules)
        .is_some_and(|it| it.n_members == 1 && !it.is_sole_signer && 2.0 * it.before < it.after)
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
