//! Finds the assumptions under which a scenario agrees with its facts.

use super::fact::{Check, Fact, Measure};
use super::parameters::{FittedParameter, Key, Values, stream_keys};
use super::preparation;
use super::search::{Aim, Search, edits_at};
use super::tally::{Counter, Tally, counted_replicates};
use super::values::{Movement, are_same};
use super::words::{self, honest};
use crate::stated_ranges::Override;
use folkmoot_base::format::{count_of, significant};
use folkmoot_base::math::{exp, ln};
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

    let mut parameters = FittedParameter::all_of(scenario, &values, &facts);
    if do_all_agree(scenario, &parameters, counter)? {
        parameters.iter_mut().for_each(|parameter| parameter.keys.clear());
    } else {
        parameters.iter_mut().for_each(|parameter| parameter.fix_rate(scenario));
    }
    let mut asking = Asking::AsStated;
    let mut first = attempt(scenario, load, &values, &parameters, asking, counter)?;

    // Members who ask first object seldom, whatever their `theta`.
    if first.facts.iter().any(has_too_few_objections) && may_stop_asking(scenario, &values) {
        let other = attempt(scenario, load, &values, &parameters, Asking::Never, counter)?;
        if n_agreeing(&other.facts) > n_agreeing(&first.facts) {
            asking = Asking::Never;
            first = other;
        }
    }

    // A parameter that fails to match its fact would only spoil an assumption, so the others are
    // fitted again without it.
    let has_failed: Vec<bool> =
        first.facts.iter().map(|check| check.agrees == Some(false)).collect();
    let mut is_repeated = false;
    for (parameter, _) in
        parameters.iter_mut().zip(&has_failed).filter(|(_, has_failed)| **has_failed)
    {
        is_repeated |= !parameter.keys.is_empty();
        parameter.keys.clear();
    }
    if !is_repeated {
        return Ok(first);
    }

    let mut second = attempt(scenario, load, &values, &parameters, asking, counter)?;
    for at in (0..parameters.len()).filter(|at| has_failed[*at]) {
        second.sentences[at].clone_from(&first.sentences[at]);
    }
    Ok(second)
}

/// Returns whether the simulation agrees with every fact as it is, so that nothing needs to move.
fn do_all_agree(
    scenario: &Scenario,
    parameters: &[FittedParameter],
    counter: Counter,
) -> Result<bool, Halt> {
    let stated = honest(scenario)?;
    let tally = counter.tally(&stated, counted_replicates(scenario))?;
    let mut checks = parameters.iter().map(|parameter| parameter.fact.check(&tally));
    Ok(checks.all(|check| check.agrees != Some(false) && !check.is_far_off()))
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

/// Fits these parameters once, and describes the result. The sentences begin with one for each
/// parameter.
fn attempt(
    scenario: &Scenario,
    load: &dyn Fn(&[Edit]) -> Option<Scenario>,
    values: &Values,
    parameters: &[FittedParameter],
    asking: Asking,
    counter: Counter,
) -> Result<Fitted, Halt> {
    let replicates = counted_replicates(scenario);
    let stated = honest(scenario)?;
    let before = counter.tally(&stated, replicates.clone())?;
    let (mut first_edits, mut notes) = first_changes(&before, values, parameters);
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
    let first_offsets: Vec<f64> = parameters.iter().map(FittedParameter::first_offset).collect();
    let start = build(&edits_at(values, parameters, &first_offsets));
    let search = Search {
        parameters,
        values,
        build: &build,
        replicates: replicates.clone(),
        aim: Aim::Close,
    };
    let mut offsets = search.run(start.as_ref().unwrap_or(&stated), counter)?.offsets;
    let final_checks = meet_counts(&search, &mut offsets, counter)?;
    notes.extend(
        parameters.iter().zip(&offsets).filter_map(|(parameter, offset)| {
            describe_demand(scenario, values, parameter, *offset)
        }),
    );

    let parameter_edits = edits_at(values, parameters, &offsets);
    let matched = build(&parameter_edits);
    let mut edits = [first_edits.clone(), parameter_edits].concat();
    if matched.is_none() {
        // Nothing is changed, so no change is described.
        edits.clear();
        notes.clear();
    }

    let after = counter.tally(matched.as_ref().unwrap_or(&stated), replicates)?;
    let mut checks: Vec<Check> =
        parameters.iter().map(|parameter| parameter.fact.check(&after)).collect();

    // Every report judges by these runs, but the further ones tell the levels better.
    for (check, finer) in checks.iter_mut().zip(final_checks) {
        check.simulated = finer.simulated;
    }

    let outcomes = checks.iter().zip(parameters).zip(offsets);
    let sentences = outcomes
        .map(|((check, parameter), offset)| describe(scenario, values, check, parameter, offset));
    Ok(Fitted {
        sentences: sentences.chain(notes).collect(),
        moves: edits
            .into_iter()
            .filter_map(|edit| move_of(scenario, values, parameters, edit))
            .collect(),
        facts: checks,
    })
}

/// Moves the arrivals that are not fixed until each number of requests is met. Returns the facts
/// beside the result, or none if its scenario is invalid.
fn meet_counts(
    search: &Search,
    offsets: &mut Vec<f64>,
    counter: Counter,
) -> Result<Vec<Check>, Halt> {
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
    Ok(checks)
}

fn n_agreeing(checks: &[Check]) -> usize {
    checks.iter().filter(|check| check.agrees == Some(true)).count()
}

/// Returns how far the number of requests is too high, in logarithms; 0 if it is met, and for any
/// other fitted parameter. Arrivals that are still as the user wrote them do not move for noise.
fn gap_of_count(parameter: &FittedParameter, offset: f64, tally: &Tally) -> f64 {
    let [least, most] = parameter.limits;
    if parameter.fact.measure != Measure::Decided || parameter.keys.is_empty() || least >= most {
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
        .then(|| format!("The {requests} keep their `size`, so far {more} money is asked for."))
}

/// Returns the changes that are made once, before the search, and a sentence on each.
fn first_changes(
    before: &Tally,
    values: &Values,
    parameters: &[FittedParameter],
) -> (Vec<Edit>, Vec<String>) {
    let scenario = before.scenario;
    let mut edits = Vec::new();
    let mut notes = Vec::new();

    for FittedParameter { fact, .. } in
        parameters.iter().filter(|parameter| !parameter.keys.is_empty())
    {
        let Some(gap) = fact.gap(before).filter(|gap| gap.size.abs() > gap.error) else { continue };
        let requests = words::requests(scenario, fact.kind);

        if fact.measure == Measure::Passed && gap.size > 0.0 {
            let mut keys = stream_keys(scenario, fact.kind, "selective");
            keys.retain(|key| values.get(key).and_then(toml::Value::as_bool) == Some(true));
            keys.retain(|key| values.allows(key, &toml::Value::Boolean(false)));
            if !keys.is_empty() {
                edits.extend(keys.iter().map(|key| (key.path(), "false".to_owned())));
                notes.push(format!("People now also submit {requests} that they doubt."));
            }
        }
    }
    (edits, notes)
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

fn describe(
    scenario: &Scenario,
    values: &Values,
    check: &Check,
    parameter: &FittedParameter,
    offset: f64,
) -> String {
    let label = words::label(scenario, check);
    let [known, simulated] = words::levels(check);
    let has_moved = offset.abs() > 0.0;

    // The search leaves a parameter at rest if moving it has no effect.
    let is_stuck = !has_moved && check.agrees == Some(false);
    let wanted = if is_stuck { parameter.limits[1] } else { offset };
    if (has_moved || is_stuck)
        && let Some(path) = values.first_held(&parameter.keys, wanted)
    {
        let verdict = if check.agrees == Some(true) { "Near enough" } else { "Cannot match" };
        return format!(
            "{verdict}: {label}, {known}; simulated {simulated}. `{path}` stays within what you state under [ranges]."
        );
    }

    match check.agrees {
        None => format!(
            "Not matched here: {label}, because these rules send that body nothing. `compare` and `brief` match it \
             under an amendment that does."
        ),
        Some(true) if has_moved && !check.is_far_off() => {
            format!(
                "Matched: {label}, {known}; now {simulated} ({}).",
                describe_offset(parameter, offset)
            )
        }
        Some(true) if !has_moved && check.is_far_off() => format!(
            "Too few to tell: {label}, {known}; simulated {simulated}. Chance can explain that in {}: count more years.",
            count_of(check.of.n_cases as u64, "request")
        ),
        Some(true) if !has_moved => {
            format!("Agrees as it is: {label}, {known}; simulated {simulated}.")
        }
        Some(_) => {
            let limit = if has_moved {
                format!(", even if {}", describe_offset(parameter, offset))
            } else {
                String::new()
            };
            let question = suggest_cause(check);
            format!(
                "Cannot match: {label}, {known}; these rules give {simulated}{limit}. {question}"
            )
        }
    }
}

fn describe_offset(parameter: &FittedParameter, offset: f64) -> String {
    let factor = significant((100.0 * exp(offset)).round() / 100.0);
    let rises = offset > 0.0;
    match parameter.fact.measure {
        Measure::Decided => format!("requests come {factor} times as often"),
        Measure::Turnout | Measure::Lapsed => {
            format!("{} members take part", if rises { "more" } else { "fewer" })
        }
        Measure::Passed if rises && parameter.keys.iter().any(|it| it.1 == Movement::Laxer) => {
            "ideas are better, and members look less closely".to_owned()
        }
        Measure::Passed => format!("ideas are {}", if rises { "better" } else { "worse" }),
        Measure::Objected => {
            format!("members are {} to object", if rises { "slower" } else { "quicker" })
        }
        Measure::SpecialMeetings(_) | Measure::Wait | Measure::MeanWait => {
            format!("people try to call one {} often", if rises { "more" } else { "less" })
        }
    }
}

pub(super) fn suggest_cause(check: &Check) -> &'static str {
    match check.of.measure {
        Measure::Wait | Measure::MeanWait => {
            "Are decisions also taken between meetings, or is a step often skipped?"
        }
        Measure::Decided => {
            "Does a limit, the money or the calendar hold requests back, or do they belong to another kind?"
        }
        Measure::Turnout | Measure::Lapsed => {
            "Are the quorum and the voting weights right, and do proxies count?"
        }
        Measure::Passed => "Are the quorum, the majority and the money right?",
        Measure::Objected => {
            "Are objections also made on grounds that the simulation lacks, or settled informally?"
        }
        Measure::SpecialMeetings(_) => "Are such meetings also called for other business?",
    }
}
