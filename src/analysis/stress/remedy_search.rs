//! Finds the remedy: by rule where the report has lines, and else by screening drafts against the
//! known attacks.

use super::burden_checks::UsualBurden;
use super::named_races::Finalists;
use super::obstruction_checks::fewest_to_halt;
use super::remedy_ranking::{Losses, Standing, rank};
use super::remedy_rules::{Prescription, prescribe};
use super::remedy_verdicts::{Counts, Judge};
use super::rows::Row;
use super::successive_halving::{Contender, Search};
use super::{
    Amendment, Halt, Plan, PlanEvaluator, Remedies, Remedy, SearchOptions, TheftLine,
    Vulnerabilities, remedy_drafts, under_attack,
};
use folkmoot_engine::scenario::Scenario;

/// The number of runs of each known plan against a draft.
const N_SCREENING_RUNS: u64 = 6;

/// The most drafts that are tested against all named attacks. Screening flatters a draft, so the
/// leading draft may fail that test.
const MAX_ATTACKED: usize = 3;

/// A theft of more than this share of the money calls for a remedy, even if none is known.
const MAX_SMALL_THEFT: f64 = 0.25;

/// A change, with the best attacks that are known against it.
struct Candidate {
    change: Amendment,
    rules: Scenario,
    finalists: Finalists,
    standing: Standing,
}

/// Tries named remedies against the attacks on a scenario; `None` where there are no attacks.
///
/// `on_first` is shown the first change as soon as it is known.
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

    let judge = Judge::new(lab, scenario, terms, found)?;
    let remedies = if terms.has_lines() {
        by_rule(lab, &judge, on_first)?
    } else {
        by_screening(lab, &judge, on_first)?
    };
    Ok(Some(remedies))
}

fn by_rule(
    lab: &mut PlanEvaluator,
    judge: &Judge,
    on_first: &dyn Fn(&Remedies),
) -> Result<Remedies, Halt> {
    let Prescription { mut changes, sanction, runner_up, mut counts } =
        prescribe(lab, judge.scenario, judge.terms, judge.found)?;
    let Some(last) = changes.pop() else {
        return without_change(lab, judge, sanction, counts);
    };
    counts.n_pairs = changes.len();

    let with_sanction = |change: &Amendment| {
        sanction.as_ref().map_or(change.clone(), |it| change.together_with(it))
    };
    let first = with_sanction(changes.first().unwrap_or(&last));
    let whole = changes.first().map_or(first.clone(), |it| it.followed_by(&with_sanction(&last)));

    // The climb takes long, so the first change is judged without it and shown meanwhile.
    let mut listed = Vec::new();
    if judge.terms.runs > 0 {
        listed.extend(judge.verdict_from_lines(lab, &first, 0)?);
        on_first(&judge.report(listed.clone(), counts.clone()));
        listed.retain(|it| it.change != whole);
    }

    let verdict = judge.verdict_from_lines(lab, &whole, judge.terms.runs / 2)?;
    if verdict.as_ref().is_some_and(|it| it.raises_a_theft(judge.found.at_stake)) {
        // The first change may still help by itself.
        if listed.is_empty() && first != whole {
            listed.extend(judge.verdict_from_lines(lab, &first, 0)?);
        }
        counts.backfires = Some(last);
    }

    listed.extend(verdict);
    Ok(Remedies { runner_up, ..judge.report(listed, counts) })
}

/// Reports on rules for which no change was chosen. A sanction alone is recommended if it helps.
fn without_change(
    lab: &mut PlanEvaluator,
    judge: &Judge,
    sanction: Option<Amendment>,
    mut counts: Counts,
) -> Result<Remedies, Halt> {
    let found = judge.found;
    let most = found.lines.iter().map(TheftLine::taken).fold(0.0, f64::max);
    let has_no_weakness = counts.n_tried == 0 && most <= MAX_SMALL_THEFT * found.at_stake;

    let mut listed = Vec::new();
    if let Some(sanction) = &sanction {
        counts.n_tried += 1;
        listed.extend(judge.verdict_from_lines(lab, sanction, judge.terms.runs / 2)?);
        listed.retain(Remedy::has_gain);
    }

    let report = judge.report(listed, counts);
    let sanction = sanction.filter(|_| report.recommended().is_none());
    Ok(Remedies { has_no_weakness, sanction, ..report })
}

fn by_screening(
    lab: &mut PlanEvaluator,
    judge: &Judge,
    on_first: &dyn Fn(&Remedies),
) -> Result<Remedies, Halt> {
    let mut counts = Counts::default();
    let mut ranking = screen(lab, judge, &mut counts)?.into_iter().take(MAX_ATTACKED);
    let terms = judge.terms;

    while let Some(Candidate { change, rules, mut finalists, .. }) = ranking.next() {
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
        let remedy = judge.verdict(lab, &change, &rules, rows)?;
        if remedy.hinders_theft() {
            let runner_up = ranking.next().map(|it| it.change);
            let remedies = Remedies { runner_up, ..judge.report(vec![remedy], counts) };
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
