//! Gives the other rule sets of a comparison the habits of the first, so that nobody fits twice.

use super::fact::{Fact, Measure, has_business};
use super::parameters::{FittedParameter, Key, Values};
use super::search::{Aim, Search, edits_at};
use super::tally::{Counter, counted_replicates};
use super::values::are_same;
use super::words::honest;
use folkmoot_base::units::BodyId;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::command_line::{Edit, honest_edits};
use folkmoot_runs::variants::{Halt, Variant};

/// The fitted values that another rule set takes over from the first.
#[derive(Default)]
pub struct Carried {
    /// The edits that give the other rule set those values.
    pub edits: Vec<Edit>,
    /// The paths of fitted values that the other rule set lacks.
    pub missing: Vec<String>,
}

/// Returns the values that `fit` gave the first rule set, for each key at which another still has
/// the old value, or that of an earlier match. Any other value is the amendment, and stays.
pub fn carried_values(first: &Scenario, other: &Scenario) -> Carried {
    let mut carried = Carried::default();
    if records(first).next().is_none() {
        return carried;
    }

    let [own, others] = [first, other].map(Values::of);
    for (path, record) in records(first) {
        let key = Key::parse(path);
        // The first rule set's own value counts: its author may have corrected the fitted one.
        let Some(new) = own.get(&key) else { continue };
        let Some(found) = others.get(&key) else {
            carried.missing.push(path.clone());
            continue;
        };

        let earlier =
            records(other).filter(|(own, _)| *own == path).filter_map(|(_, record)| record.get(1));
        let is_unchanged = record.get(0).into_iter().chain(earlier).any(|old| are_same(found, old));
        if is_unchanged && !are_same(found, new) {
            carried.edits.push((path.clone(), new.to_string()));
        }
    }
    carried
}

/// Returns the edits that give a rule set the preparation of `donor`, for each kind in which it has
/// none. Otherwise the time outside the rules would look like an effect of the rules.
pub fn missing_preparation(scenario: &Scenario, donor: &Scenario) -> Vec<Edit> {
    let lacks = |name: &String| {
        scenario.kinds.iter().any(|own| own.name == *name && own.mean_preparation() <= 0.0)
    };

    let mut edits = Vec::new();
    for kind in donor.kinds.iter().filter(|it| it.mean_preparation() > 0.0 && lacks(&it.name)) {
        let key = Key::of(&["decisions", &kind.name, "preparation"]);
        edits.extend(Values::of(donor).get(&key).map(|value| (key.path(), value.to_string())));
    }
    edits
}

/// Returns each path that `fit` has moved, with its old and its new value.
fn records(scenario: &Scenario) -> impl Iterator<Item = (&String, &toml::Value)> {
    scenario.facts.iter().flat_map(|(_, facts)| &facts.fitted.0)
}

/// Matches the special meetings of bodies to which the first rule set sends nothing, each under the
/// first other rule set that does. Returns the edits for each rule set; one that states another
/// rate than the first gets none.
///
/// # Errors
/// If it is stopped, or the machine has no room for the runs.
pub fn match_special_meetings(
    scenarios: &[&Scenario],
    counter: Counter,
) -> Result<Vec<Vec<Edit>>, Halt> {
    let first = scenarios[0];
    let mut edits = vec![Vec::new(); scenarios.len()];

    for fact in Fact::all_of(first).into_iter().filter(|fact| fact.is_idle(first)) {
        let Some((scenario, fact)) =
            scenarios.iter().find_map(|it| Some((*it, busy_fact(first, it, fact)?)))
        else {
            continue;
        };

        let values = Values::of(scenario);
        let parameters = FittedParameter::all_of(scenario, &values, &[fact]);
        let build = |edits: &[Edit]| {
            Some(Variant::new(scenario, &[edits, &honest_edits()].concat())?.scenario)
        };
        let replicates = counted_replicates(first);
        let search = Search {
            parameters: &parameters,
            values: &values,
            build: &build,
            replicates,
            aim: Aim::Close,
        };
        let setting = search.run(&*honest(scenario)?, counter)?;

        // A rule set that states another rate than the first has that as its amendment.
        let stated = Values::of(first);
        for (other, edits) in scenarios.iter().zip(&mut edits) {
            let own = Values::of(other);
            let mut keys = parameters[0].keys.iter();
            if keys.all(|(key, _)| {
                own.get(key).zip(stated.get(key)).is_some_and(|(a, b)| are_same(a, b))
            }) {
                edits.extend(edits_at(&values, &parameters, &setting.offsets));
            }
        }
    }
    Ok(edits)
}

/// Returns a fact about special meetings in the numbering of another rule set, if the body has
/// business there.
fn busy_fact(first: &Scenario, other: &Scenario, mut fact: Fact) -> Option<Fact> {
    let Measure::SpecialMeetings(body) = fact.measure else { return None };
    let name = &first.bodies[body.idx()].name;
    let body = BodyId::at(other.bodies.iter().position(|it| it.name == *name)?);

    fact.measure = Measure::SpecialMeetings(body);
    fact.kind = 0;
    has_business(other, body).then_some(fact)
}
