//! Corrects a rate under "Check against your records:". The rate is stated as a fact, and the
//! assumptions are fitted to that fact.

use crate::edit::{Tree, apply, join, quoted, read_amount, rewrite};
use crate::editor::correct;
use crate::rejection::Rejection;
use crate::session::TRIALS_BEFORE_CHECK;
use crate::session::{Session, Side};
use folkmoot_analysis::fit::{Counter, Habits, Rate, check_against_rules, fit_to_facts};
use folkmoot_base::format::plain;
use folkmoot_base::text::{capital, visible};
use folkmoot_engine::scenario::{Problems, Scenario, number};

/// The period, in years, over which a fact is stated if its event may be rarer than once a year,
/// such as a special meeting.
const YEARS_OF_RARE_EVENTS: f64 = 10.0;

/// The largest relative gap between the estimated and the simulated requests a year at which the
/// estimate, which the authority tables show, is used.
const MAX_GAP_OF_ESTIMATE: f64 = 0.15;

/// Writes a typed rate to `facts.KIND.PATH` in the baseline and the draft, and fits the baseline's
/// assumptions to the facts. The draft takes each fitted value unless it differs from the baseline
/// in that key. Returns sentences that describe the fit.
pub(crate) fn state_fact(
    session: &mut Session,
    [kind, path]: [&str; 2],
    typed: &str,
    counter: Counter,
) -> Result<String, Rejection> {
    let pair = session.valid_pair()?.clone();
    let habits = Habits::of(&pair.scenarios(), TRIALS_BEFORE_CHECK as u64, counter)?;
    let rate = habits.rates.iter().find(|rate| rate.kind == kind && rate.path == path);
    let rate = rate.ok_or_else(|| Rejection::invalid("These rules have no such rate."))?;
    let value = read_rate(rate, typed)?;

    let baseline = &pair.sides[0];
    let stated = with_fact(baseline, rate, value)?;
    let stated = session.load_side(&stated, None)?;
    check_against_rules(&stated.scenario)?;

    let held = with_counts_held(&stated)?;
    let scenario = &session.load_side(&held, None)?.scenario;
    let load = |edits: &[_]| Some(Scenario::load_text(&pair.path, &held, edits).ok()?.0);
    let fitted = fit_to_facts(scenario, &load, counter)?;

    correct(session, "This figure does not fit the rules.", &|side| {
        // A value that differs from the baseline's is part of the amendment, and stays.
        let mut edits = fitted.edits();
        edits.retain(|(path, _)| side.resolved.at(path) == baseline.resolved.at(path));
        apply("", &with_fact(side, rate, value)?, &edits)
    })?;
    Ok(fitted.sentences.join(" "))
}

/// Returns a side's scenario text without its `decided_is_guess` flags, so that fitting holds
/// guessed numbers of requests fixed. Fitting a rate changes how many ideas are submitted, and
/// would otherwise move the workload.
fn with_counts_held(side: &Side) -> Result<String, Problems> {
    let mut tree = side.authored.clone();
    for (kind, _) in &side.scenario.facts {
        tree.put(&format!("{}.decided_is_guess", join("facts", kind)), None);
    }
    rewrite("", &side.text, tree)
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
    if is_first && is_rare && rate.path != "decided" {
        tree.set(&format!("{facts}.over"), &quoted(&format!("{YEARS_OF_RARE_EVENTS} years")));
    }

    let days = tree.at(&format!("{facts}.over")).map(Tree::plain).and_then(number);
    let count = |yearly: f64| plain((yearly * days.map_or(1.0, |days| days / 365.0)).max(1.0), 0);

    if is_first {
        tree.set(&format!("{facts}.decided"), &count(guess));
        tree.set(&format!("{facts}.decided_is_guess"), "true");
    }
    if rate.path == "decided" {
        tree.put(&format!("{facts}.decided_is_guess"), None);
    }

    let value = match rate.path.as_str() {
        "decided" => count(value),
        _ if rate.is_share => quoted(&format!("{}%", plain(100.0 * value, 1))),
        _ => quoted(&format!(
            "{} per {YEARS_OF_RARE_EVENTS} years",
            plain(YEARS_OF_RARE_EVENTS * value, 0)
        )),
    };
    tree.set(&format!("{facts}.{}", rate.path), &value);
    rewrite("", &side.text, tree)
}
