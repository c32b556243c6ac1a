//! Corrects a rate under "Check against your minutes.". The rate is stated as a fact, and the
//! assumptions are fitted to the facts.
//!
//! Each fit starts from the unfitted rules, so its result does not depend on what was typed before.
//! As `folkmoot fit` does, it records the values that it moves under `facts.KIND.fitted`.

use crate::edit::{Tree, apply, join, quoted, read_amount, rebase, rewrite};
use crate::rejection::Rejection;
use crate::session::TRIALS_BEFORE_CHECK;
use crate::session::{Session, Side};
use folkmoot_analysis::fit::{
    Counter, Fitted, Habits, Move, Rate, check_against_rules, fit_preparation, fit_to_facts,
};
use folkmoot_base::format::{distinct, plain};
use folkmoot_base::text::{capital, visible};
use folkmoot_engine::scenario::{Problems, Scenario, number};

/// The period, in years, over which a fact is stated if its event may be rarer than once a year,
/// such as a special meeting.
const YEARS_OF_RARE_EVENTS: f64 = 10.0;

/// The largest relative gap between the estimated and the simulated requests a year at which the
/// estimate, which the authority tables show, is used.
const MAX_GAP_OF_ESTIMATE: f64 = 0.15;

/// The keys of a kind's facts that only say how many requests there are.
const KEYS_OF_THE_COUNT: [&str; 3] = ["over", "decided", "decided_is_guess"];

/// Writes a typed rate to `facts.KIND.PATH` in the baseline, or removes it if `typed` is blank, and
/// fits the baseline's assumptions to the facts. The draft follows, except where it has a value of
/// its own. Returns sentences that describe the fit.
pub(crate) fn state_fact(
    session: &mut Session,
    [kind, path]: [&str; 2],
    typed: &str,
    counter: Counter,
) -> Result<String, Rejection> {
    let [baseline, draft] = session.valid_pair()?.sides.clone();
    let unfitted = session.load_side(&without_fit(&baseline)?, None)?;

    let habits = Habits::of(&[&unfitted.scenario], TRIALS_BEFORE_CHECK as u64, counter)?;
    let rate = habits.rates.iter().find(|rate| rate.kind == kind && rate.path == path);
    let rate = rate.ok_or_else(|| Rejection::invalid("These rules have no such rate."))?;
    let stated = if typed.trim().is_empty() {
        without_fact(&unfitted, rate)?
    } else {
        with_fact(&unfitted, rate, read_rate(rate, typed)?)?
    };
    let stated = session.load_side(&stated, None)?;
    check_against_rules(&stated.scenario)?;

    let load = |edits: &[_]| Some(Scenario::load_text(&session.path, &stated.text, edits).ok()?.0);
    let fitted = fit_to_facts(&stated.scenario, &load, counter)?;

    let corrected = || {
        let present = with_fit(&stated.text, &fitted)?;
        let proposed = rebase(&baseline.text, &draft.text, &present)?;
        session.load_side(&present, None)?;
        session.load_side(&proposed, None)?;
        Ok::<_, Problems>([present, proposed])
    };
    let texts = corrected().map_err(|problems| {
        let why = Rejection::from(problems).1;
        Rejection::invalid(format!("This figure does not fit the rules. {why}"))
    })?;
    session.change(session.with_same_what_ifs(texts), Some(format!("rate {kind} {path}")));
    Ok(fitted.sentences.join(" "))
}

/// Fits the preparation of a kind in a scenario text, whose faults the caller reports.
pub(super) fn fitted_preparation(
    session: &Session,
    text: &Result<String, Problems>,
    kind: &str,
    counter: Counter,
) -> Result<Fitted, Rejection> {
    let Some(side) = text.as_ref().ok().and_then(|text| session.load_side(text, None).ok()) else {
        return Ok(Fitted::default());
    };

    let mut scenario = side.scenario.clone();
    scenario.facts.retain(|(name, _)| name == kind);
    let load = |edits: &[_]| Some(Scenario::load_text(&session.path, &side.text, edits).ok()?.0);
    Ok(fit_preparation(&scenario, &load, counter)?)
}

/// Returns an edited `text` of a side with a fitted preparation, and with its record.
pub(super) fn with_preparation(
    side: &Side,
    text: &str,
    fitted: &Fitted,
) -> Result<String, Problems> {
    let mut edits = Vec::new();
    for Move { kind, path, new, .. } in &fitted.moves {
        if side.scenario.kinds.iter().any(|own| own.name == *kind) {
            let record = format!("{}.fitted.{}", join("facts", kind), quoted(path));
            edits.extend([(path.clone(), new.clone()), (record, format!("[\"0 days\", {new}]"))]);
        }
    }
    apply("", text, &edits)
}

/// Returns a side's scenario text as it was before any fit. A value that the user has changed since
/// stays.
fn without_fit(side: &Side) -> Result<String, Problems> {
    let mut tree = side.authored.clone();
    for (kind, _) in &side.scenario.facts {
        let record = format!("{}.fitted", join("facts", kind));
        for (path, values) in side.authored.entries_at(&record) {
            if let Some([old, new]) = values.elements()
                && tree.at(path) == Some(new)
            {
                tree.put(path, Some(old.clone()));
            }
        }
        tree.put(&record, None);
    }
    rewrite("", &side.text, tree)
}

/// Returns a scenario text with the fitted values, and with their record.
fn with_fit(text: &str, fitted: &Fitted) -> Result<String, Problems> {
    let mut edits = fitted.edits();
    for kind in distinct(fitted.moves.iter().map(|it| &it.kind)) {
        let moves = fitted.moves.iter().filter(|it| it.kind == *kind);
        let entries: Vec<String> =
            moves.map(|it| format!("{} = [{}, {}]", quoted(&it.path), it.old, it.new)).collect();
        let record = format!("{}.fitted", join("facts", kind));
        edits.push((record, format!("{{ {} }}", entries.join(", "))));
    }
    apply("", text, &edits)
}

/// Estimates the requests a year in the kind of decision of `rate`. Uses the figure of the
/// authority tables, unless the simulated count differs from it by more than `MAX_GAP_OF_ESTIMATE`.
fn guessed_count(scenario: &Scenario, rate: &Rate) -> f64 {
    let requests = scenario.sources.iter().filter(|it| !it.is_attack() && !it.is_motion);
    let own = requests.filter(|source| scenario.kinds[source.kind.idx()].name == rate.kind);
    let estimate: f64 = own.map(|source| source.per_year()).sum();

    let is_near = (rate.n_decided - estimate).abs() <= MAX_GAP_OF_ESTIMATE * estimate;
    if is_near { estimate } else { rate.n_decided }
}

/// Parses the value that the user typed for `rate`: a count per year, or a percentage, which is
/// returned as a share from 0 to 1.
fn read_rate(rate: &Rate, typed: &str) -> Result<f64, Rejection> {
    let number = read_amount(typed.trim().trim_end_matches('%'), "");
    let (value, expected) = if rate.is_share {
        (number.filter(|it| *it <= 100.0).map(|it| it / 100.0), "a percentage from 0 to 100")
    } else if rate.path == "decided" {
        (number.filter(|it| (0.1..=20_000.0).contains(it)), "a number from 0.1 to 20 000")
    } else {
        (number.filter(|it| *it <= 20_000.0), "a number from 0 to 20 000")
    };
    value.ok_or_else(|| {
        let label = capital(&rate.label);
        Rejection::invalid(format!(
            "{label}: expected {expected}, found \u{2018}{}\u{2019}.",
            visible(typed)
        ))
    })
}

/// Returns a side's scenario text with `value`, a share from 0 to 1 or a count per year, rounded
/// and stated as the fact for `rate`.
///
/// Every fact needs the number of requests beside it. Until that is stated, a guess stands in.
fn with_fact(side: &Side, rate: &Rate, value: f64) -> Result<String, Problems> {
    let mut tree = side.authored.clone();
    let facts = join("facts", &rate.kind);
    let is_first = tree.at(&facts).is_none();
    let guess = guessed_count(&side.scenario, rate);

    // Rounded to whole requests a year, a small workload would be held at another level.
    let is_rare = (guess.round().max(1.0) - guess).abs() > MAX_GAP_OF_ESTIMATE * guess;
    let needs_years =
        if rate.path == "decided" { value.fract() > 0.0 } else { is_first && is_rare };
    if needs_years {
        tree.set(&format!("{facts}.over"), &quoted(&format!("{YEARS_OF_RARE_EVENTS} years")));
    }

    if is_first {
        tree.set(&format!("{facts}.decided"), &count_in_period(&tree, &facts, guess));
        tree.set(&format!("{facts}.decided_is_guess"), "true");
    }
    if rate.path == "decided" {
        tree.put(&format!("{facts}.decided_is_guess"), None);
    }

    let value = match rate.path.as_str() {
        "decided" => count_in_period(&tree, &facts, value),
        _ if rate.is_share => quoted(&format!("{}%", plain(100.0 * value, 1))),
        _ => quoted(&format!(
            "{} per {YEARS_OF_RARE_EVENTS} years",
            plain(YEARS_OF_RARE_EVENTS * value, 0)
        )),
    };
    tree.set(&format!("{facts}.{}", rate.path), &value);
    rewrite("", &side.text, tree)
}

/// Returns a side's scenario text without the fact for `rate`. The number of requests stays as a
/// guess while other facts need it.
fn without_fact(side: &Side, rate: &Rate) -> Result<String, Problems> {
    let mut tree = side.authored.clone();
    let facts = join("facts", &rate.kind);
    if tree.at(&facts).is_none() {
        return Ok(side.text.clone());
    }

    if rate.path == "decided" {
        let guess = guessed_count(&side.scenario, rate);
        tree.set(&format!("{facts}.decided"), &count_in_period(&tree, &facts, guess));
        tree.set(&format!("{facts}.decided_is_guess"), "true");
    } else {
        tree.put(&format!("{facts}.{}", rate.path), None);
    }

    let is_empty = |table: &Tree| *table == Tree::Table(Vec::new());
    let stated = tree.entries_at(&facts);
    let says_nothing =
        stated.iter().all(|(key, it)| KEYS_OF_THE_COUNT.contains(&key.as_str()) || is_empty(it));
    if says_nothing && tree.at(&format!("{facts}.decided_is_guess")).is_some() {
        tree.put(&facts, None);
    }
    if tree.child("facts").is_some_and(is_empty) {
        tree.put("facts", None);
    }
    rewrite("", &side.text, tree)
}

/// Returns a yearly number of requests as the whole number in the period of the table `facts`.
pub(super) fn count_in_period(scenario: &Tree, facts: &str, yearly: f64) -> String {
    let days = scenario.text_at(&format!("{facts}.over")).and_then(number);
    plain((yearly * days.map_or(1.0, |days| days / 365.0)).max(1.0), 0)
}
