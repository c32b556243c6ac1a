//! Finds the assumptions under which a scenario agrees with its facts.

use super::fact::{Check, Fact, Measure};
use super::outcome::{Change, describe};
use super::parameters::{FittedParameter, Key, Values, stream_keys};
use super::preparation;
use super::search::{Aim, Search, edits_at};
use super::tally::{Counter, Tally, counted_replicates};
use super::values::are_same;
use super::words::{self, honest};
use crate::stated_ranges::Override;
use folkmoot_base::math::ln;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::command_line::{Edit, honest_edits};
use folkmoot_runs::variants::Halt;
use serde::Serialize;

/// Beyond this factor, a change in the number of requests makes the money worth a second look.
const NOTABLE_FACTOR: f64 = 1.5;

/// The runs that fit the final counts, as a multiple of the search's runs. This halves the noise.
const FINAL_RUNS_FACTOR: u64 = 4;
const MAX_FINAL_STEPS: usize = 3;
/// A count within this gap is met, in logarithms.
const MAX_GAP_OF_COUNT: f64 = 0.01;

const SECOND_LOOK: &str = "vigilance.second_look";

/// An assumption that fitting changed, with its old and new value.
#[derive(Clone, Debug, Serialize)]
pub struct Move {
    /// The kind of decision whose facts moved the assumption.
    pub kind: String,
    /// The dotted path of the assumption.
    pub path: String,
    /// The value before fitting, as TOML.
    pub old: String,
    /// The fitted value, as TOML.
    pub new: String,
}

/// The result of fitting a scenario to its facts.
#[derive(Default, Serialize)]
pub struct Fitted {
    /// Each fact beside its simulated value in the fitted scenario.
    pub facts: Vec<Check>,
    /// The assumptions that were changed.
    pub moves: Vec<Move>,
    /// A sentence on each fact, and on each change that goes with one.
    pub sentences: Vec<String>,
}

impl Fitted {
    /// Returns the edits that give the scenario its fitted values.
    pub fn edits(&self) -> Vec<Edit> {
        self.moves.iter().map(|it| (it.path.clone(), it.new.clone())).collect()
    }
}

/// Matches the facts of a scenario. `load` returns that scenario with edits, as its file would be
/// read with them; `None` if it is invalid.
///
/// # Errors
/// If `[ranges]` is faulty, it is stopped, or the machine has no room for the runs.
pub fn fit_to_facts(
    scenario: &Scenario,
    load: &dyn Fn(&[Edit]) -> Option<Scenario>,
    counter: Counter,
) -> Result<Fitted, Halt> {
    Override::read_all(scenario)?;
    let mut fitted = fit_habits(scenario, load, counter)?;
    preparation::add_to(&mut fitted, scenario, load, counter)?;
    Ok(fitted)
}

/// Matches all facts but the waits.
fn fit_habits(
    scenario: &Scenario,
    load: &dyn Fn(&[Edit]) -> Option<Scenario>,
    counter: Counter,
) -> Result<Fitted, Halt> {
    let values = Values::of(scenario);
    let mut facts = Fact::all_of(scenario);
    let has_waits = facts.iter().any(|fact| fact.measure.is_wait());
    facts.retain(|fact| !fact.measure.is_wait());
    if has_waits && facts.is_empty() {
        return Ok(Fitted::default());
    }

    let stated = honest(scenario)?;
    let before = counter.tally(&stated, counted_replicates(scenario))?;
    let unfitted: Vec<Check> = facts.iter().map(|fact| fact.check(&before)).collect();

    let mut parameters = FittedParameter::all_of(scenario, &values, &facts);
    if unfitted.iter().all(|check| check.agrees != Some(false) && !check.is_far_off()) {
        parameters.iter_mut().for_each(|parameter| parameter.keys.clear());
    } else {
        parameters.iter_mut().for_each(|parameter| parameter.fix_rate(scenario));
    }

    let fitter = Fitter { scenario, load, values: &values, before: &before, counter };
    let mut asking = Asking::AsStated;
    let mut found = fitter.attempt(&parameters, asking)?;

    // Members who ask first object seldom, whatever their `theta`.
    if found.checks.iter().any(has_too_few_objections) && may_stop_asking(scenario, &values) {
        let other = fitter.attempt(&parameters, Asking::Never)?;
        if n_agreeing(&other.checks) > n_agreeing(&found.checks) {
            asking = Asking::Never;
            found = other;
        }
    }

    // The others are fitted again without a parameter that only spoils an assumption or a fact.
    let mut moving = parameters.clone();
    let mut taken_back = vec![None; parameters.len()];
    loop {
        let mut dropped = failures(&moving, &found);
        if dropped.is_empty() && found.is_worse_than(&unfitted) {
            dropped.extend(fitter.last_harmful(&moving, &found)?);
        }
        if dropped.is_empty() {
            break;
        }

        for (at, change) in dropped {
            moving[at].keys.clear();
            taken_back[at] = Some(change);
            if moving[at].fact.measure == Measure::Objected {
                asking = Asking::AsStated;
            }
        }
        found = fitter.attempt(&moving, asking)?;
    }

    let mut sentences = Vec::new();
    for (at, check) in found.checks.iter().enumerate() {
        let change = taken_back[at].unwrap_or(Change::Made(found.offsets[at]));
        sentences.push(describe(scenario, &values, check, &parameters[at], change));
    }
    sentences.extend(found.notes);
    Ok(Fitted { facts: found.checks, moves: found.moves, sentences })
}

/// Returns the places of the parameters that fail to match their facts.
fn failures(parameters: &[FittedParameter], attempt: &Attempt) -> Vec<(usize, Change)> {
    let moving = (0..parameters.len()).filter(|at| !parameters[*at].keys.is_empty());
    let failed = moving.filter(|at| attempt.checks[*at].agrees == Some(false));
    failed.map(|at| (at, Change::Failed(attempt.offsets[at]))).collect()
}

/// Whether members ask before they refuse. How much asking helps hardly moves any rate, so only
/// these two cases are tried.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Asking {
    AsStated,
    Never,
}

fn has_too_few_objections(check: &Check) -> bool {
    check.of.measure == Measure::Objected
        && check.agrees == Some(false)
        && check.simulated < Some(check.known)
}

/// Returns whether members ask before they refuse, and `[ranges]` lets that be switched off.
fn may_stop_asking(scenario: &Scenario, values: &Values) -> bool {
    scenario.organisation.vigilance.second_look.num > 0
        && values.allows(&Key::parse(SECOND_LOOK), &toml::Value::from("0%"))
}

/// All that the attempts at fitting one scenario share.
struct Fitter<'a> {
    scenario: &'a Scenario,
    load: &'a dyn Fn(&[Edit]) -> Option<Scenario>,
    values: &'a Values,
    /// The runs of the scenario as it is, with nobody dishonest.
    before: &'a Tally<'a>,
    counter: Counter<'a>,
}

/// The result of fitting some parameters once.
struct Attempt {
    /// By parameter, its fact in the runs by which every report judges.
    checks: Vec<Check>,
    offsets: Vec<f64>,
    moves: Vec<Move>,
    /// Sentences on the changes that no parameter makes.
    notes: Vec<String>,
}

impl Attempt {
    /// Returns whether the simulation is notably further from some fact than it was `before`.
    fn is_worse_than(&self, before: &[Check]) -> bool {
        self.checks.iter().zip(before).any(|(now, was)| now.is_worse_than(was))
    }
}

impl Fitter<'_> {
    /// Returns the place of the last habit that an attempt has moved, unless the numbers of
    /// requests alone do as much harm. Those are counted, and never taken back.
    fn last_harmful(
        &self,
        parameters: &[FittedParameter],
        attempt: &Attempt,
    ) -> Result<Option<(usize, Change)>, Halt> {
        let is_habit = |parameter: &FittedParameter| parameter.fact.measure != Measure::Decided;
        let mut moved = (0..parameters.len())
            .filter(|at| !parameters[*at].keys.is_empty() && attempt.offsets[*at].abs() > 0.0);
        let Some(last) = moved.clone().rfind(|at| is_habit(&parameters[*at])) else {
            return Ok(None);
        };

        if moved.any(|at| !is_habit(&parameters[at])) {
            let mut counts = parameters.to_vec();
            counts.iter_mut().filter(|it| is_habit(it)).for_each(|habit| habit.keys.clear());
            if !attempt.is_worse_than(&self.attempt(&counts, Asking::AsStated)?.checks) {
                return Ok(None);
            }
        }
        Ok(Some((last, Change::Harmful)))
    }

    fn attempt(&self, parameters: &[FittedParameter], asking: Asking) -> Result<Attempt, Halt> {
        let Fitter { scenario, load, values, before, counter } = *self;
        let replicates = counted_replicates(scenario);
        let (mut first_edits, mut notes) = self.first_changes(parameters)?;
        if parameters.is_empty() {
            notes.push(
                "There is nothing to match: the table itself supplies the number of requests."
                    .to_owned(),
            );
        }
        if asking == Asking::Never {
            first_edits.push((SECOND_LOOK.to_owned(), "\"0%\"".to_owned()));
            notes.push("Members now object without asking first: otherwise there are fewer objections than you count.".to_owned());
        }

        let build = |edits: &[Edit]| load(&[&first_edits, edits, &honest_edits()].concat());
        let first_offsets: Vec<f64> =
            parameters.iter().map(FittedParameter::first_offset).collect();
        let start = build(&edits_at(values, parameters, &first_offsets));
        let search = Search {
            parameters,
            values,
            build: &build,
            replicates: replicates.clone(),
            aim: Aim::Close,
        };
        let mut offsets = search.run(start.as_ref().unwrap_or(before.scenario), counter)?.offsets;
        meet_counts(&search, &mut offsets, counter)?;
        for (parameter, offset) in parameters.iter().zip(&offsets) {
            notes.extend(describe_demand(scenario, values, parameter, *offset));
        }

        let parameter_edits = edits_at(values, parameters, &offsets);
        let matched = build(&parameter_edits);
        let mut edits = [first_edits.clone(), parameter_edits].concat();
        if matched.is_none() {
            // Nothing is changed, so no change is described.
            edits.clear();
            notes.clear();
        }

        let after = counter.tally(matched.as_ref().unwrap_or(before.scenario), replicates)?;
        let checks = parameters.iter().map(|parameter| parameter.fact.check(&after)).collect();
        let moves = edits.into_iter().filter_map(|it| move_of(scenario, values, parameters, it));
        Ok(Attempt { checks, offsets, moves: moves.collect(), notes })
    }

    /// Returns the changes that are made once, before the search, and a sentence on each. Where too
    /// many requests pass, people submit those that they doubt, unless that overshoots by more.
    fn first_changes(
        &self,
        parameters: &[FittedParameter],
    ) -> Result<(Vec<Edit>, Vec<String>), Halt> {
        let Fitter { scenario, load, values, before, counter } = *self;
        let mut edits = Vec::new();
        let mut notes = Vec::new();

        for FittedParameter { fact, .. } in parameters.iter().filter(|it| !it.keys.is_empty()) {
            let passes_too_many = fact.measure == Measure::Passed
                && fact.gap(before).is_some_and(|gap| gap.size > gap.error);
            let mut keys = stream_keys(scenario, fact.kind, "selective");
            keys.retain(|key| values.get(key).and_then(toml::Value::as_bool) == Some(true));
            keys.retain(|key| values.allows(key, &toml::Value::Boolean(false)));
            if !passes_too_many || keys.is_empty() {
                continue;
            }

            let own: Vec<Edit> = keys.iter().map(|key| (key.path(), "false".to_owned())).collect();
            let Some(changed) = load(&[&own[..], &honest_edits()].concat()) else { continue };
            let after = counter.tally(&changed, counted_replicates(scenario))?;
            if fact.check(&after).distance() < fact.check(before).distance() {
                edits.extend(own);
                let requests = words::requests(scenario, fact.kind);
                notes.push(format!("People now also submit {requests} that they doubt."));
            }
        }
        Ok((edits, notes))
    }
}

/// Moves the arrivals that are not fixed until each number of requests is met.
fn meet_counts(search: &Search, offsets: &mut Vec<f64>, counter: Counter) -> Result<(), Halt> {
    if !search.parameters.iter().any(has_free_count) {
        return Ok(());
    }

    let mut checks = Vec::new();
    let mut next = offsets.clone();
    let mut least_gap = f64::INFINITY;

    for _ in 0..MAX_FINAL_STEPS {
        let Some(scenario) = (search.build)(&edits_at(search.values, search.parameters, &next))
        else {
            break;
        };
        let tally = counter.tally(&scenario, 0..FINAL_RUNS_FACTOR * search.replicates.end)?;
        let found: Vec<Check> =
            search.parameters.iter().map(|parameter| parameter.fact.check(&tally)).collect();

        let gaps = search
            .parameters
            .iter()
            .zip(&next)
            .map(|(parameter, at)| gap_of_count(parameter, *at, &tally));
        let gaps: Vec<f64> = gaps.collect();
        let total: f64 = gaps.iter().map(|gap| gap.abs()).sum();

        // More requests can empty the treasury, and so spoil a fact that was matched.
        if total >= least_gap || n_agreeing(&found) < n_agreeing(&checks) {
            break;
        }
        least_gap = total;
        checks = found;
        offsets.clone_from(&next);
        if total <= 0.0 {
            break;
        }

        for ((offset, gap), parameter) in next.iter_mut().zip(gaps).zip(search.parameters) {
            *offset = (*offset - gap).clamp(parameter.limits[0], parameter.limits[1]);
        }
    }
    Ok(())
}

fn n_agreeing(checks: &[Check]) -> usize {
    checks.iter().filter(|check| check.agrees == Some(true)).count()
}

fn has_free_count(parameter: &FittedParameter) -> bool {
    let [least, most] = parameter.limits;
    parameter.fact.measure == Measure::Decided && !parameter.keys.is_empty() && least < most
}

/// Returns how far the number of requests is too high, in logarithms; 0 if it is met, and for any
/// other fitted parameter. Arrivals that are still as the user wrote them do not move for noise.
fn gap_of_count(parameter: &FittedParameter, offset: f64, tally: &Tally) -> f64 {
    if !has_free_count(parameter) {
        return 0.0;
    }
    let Some(gap) = parameter.fact.gap(tally) else { return 0.0 };

    let noise = if offset.abs() > 0.0 { 0.0 } else { 2.0 * gap.noise };
    if gap.size.abs() > MAX_GAP_OF_COUNT.max(noise) { gap.size } else { 0.0 }
}

/// Warns if the fitted arrivals ask for far more or far less money. Rules depend on amounts, so the
/// size of requests is never fitted.
fn describe_demand(
    scenario: &Scenario,
    values: &Values,
    parameter: &FittedParameter,
    offset: f64,
) -> Option<String> {
    let is_notable = parameter.fact.measure == Measure::Decided
        && offset.abs() > ln(NOTABLE_FACTOR)
        && scenario.kinds[parameter.fact.kind].pays_out
        && !values.moved(&parameter.keys, offset).is_empty();

    let requests = words::requests(scenario, parameter.fact.kind);
    let more = if offset > 0.0 { "more" } else { "less" };
    is_notable
        .then(|| format!("The {requests} keep their `size`, so much {more} money is requested."))
}

/// Turns an edit into a `Move`, with its old value and the kind whose facts caused it; `None` if
/// the edit rounds to the old value.
fn move_of(
    scenario: &Scenario,
    values: &Values,
    parameters: &[FittedParameter],
    (path, new): Edit,
) -> Option<Move> {
    let key = Key::parse(&path);
    let old = values.get(&key)?;
    if are_same(old, &new.parse().ok()?) {
        return None;
    }

    let owns = |parameter: &&FittedParameter| {
        let of_streams = stream_keys(scenario, parameter.fact.kind, "selective");
        parameter.keys.iter().any(|(own, _)| *own == key)
            || of_streams.contains(&key)
            || path == SECOND_LOOK && parameter.fact.measure == Measure::Objected
    };
    let kind = scenario.kinds[parameters.iter().find(owns)?.fact.kind].name.clone();
    Some(Move { kind, path, old: old.to_string(), new })
}
