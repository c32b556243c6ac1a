//! The assumptions that move a fact. No rule is among them.
//!
//! When the mean merit is raised by `d`, the odds of `context` are multiplied by `exp(-3 d)` for
//! every deciding group that is not a team. That factor was chosen so that, in the tutorial's
//! scenario, about as many harmful requests pass as before.

use super::fact::{Fact, Measure, has_business};
use super::values::{Movement, NEARLY_ALL, are_same, share_of};
use crate::stated_ranges::{Override, allows};
use folkmoot_base::format::distinct;
use folkmoot_base::math::ln;
use folkmoot_base::rules::{Asks, Stage};
use folkmoot_base::units::{BodyId, GroupId};
use folkmoot_engine::metrics::habits::{objection_stage, vote_stage};
use folkmoot_engine::scenario::{RequestDates, Scenario, Source};
use folkmoot_runs::command_line::Edit;
use toml::{Table, Value};

/// The path of a scenario key, split into its segments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Key(Vec<String>);

impl Key {
    pub(super) fn of(words: &[&str]) -> Key {
        Key(words.iter().map(|word| (*word).to_owned()).collect())
    }

    fn and(&self, word: &str) -> Key {
        Key([&self.0[..], &[word.to_owned()]].concat())
    }

    /// Reads a path as [`Key::path`] writes it.
    pub(super) fn parse(path: &str) -> Key {
        let mut words = Vec::new();
        for (at, part) in path.split('"').enumerate() {
            if at % 2 == 1 {
                words.push(part.to_owned());
            } else {
                words.extend(part.split('.').filter(|word| !word.is_empty()).map(str::to_owned));
            }
        }
        Key(words)
    }

    /// Returns the path as `--set` takes it.
    pub(super) fn path(&self) -> String {
        let quoted =
            |word: &String| if word.contains('.') { format!("\"{word}\"") } else { word.clone() };
        self.0.iter().map(quoted).collect::<Vec<String>>().join(".")
    }
}

/// The values of a scenario, with every default written out.
pub(super) struct Values {
    table: Table,
    /// What the user has marked as known, or given a range.
    stated: Vec<Override>,
}

impl Values {
    pub(super) fn of(scenario: &Scenario) -> Values {
        Values {
            table: scenario.resolved.parse().expect("a resolved scenario is TOML"),
            // Commands refuse a faulty `[ranges]` before they move anything.
            stated: Override::read_all(scenario).unwrap_or_default(),
        }
    }

    pub(super) fn get(&self, key: &Key) -> Option<&Value> {
        let (first, rest) = key.0.split_first()?;
        rest.iter().try_fold(self.table.get(first)?, |value, word| value.get(word))
    }

    /// Returns the edits that move each of `keys` by `offset`, as far as `[ranges]` allows. Keys
    /// that the scenario lacks are skipped.
    pub(super) fn moved(&self, keys: &[(Key, Movement)], offset: f64) -> Vec<Edit> {
        if offset.abs() <= 0.0 {
            return Vec::new();
        }
        let edit = |(key, movement): &(Key, Movement)| {
            Some((key.path(), self.moved_within_range(key, *movement, offset)?.to_string()))
        };
        keys.iter().filter_map(edit).collect()
    }

    /// Returns whether `[ranges]` lets a key take a value.
    pub(super) fn allows(&self, key: &Key, new: &Value) -> bool {
        self.get(key).is_some_and(|old| allows(&self.stated, &key.0.join("."), [old, new]))
    }

    /// Returns the path of the first of `keys` that `[ranges]` keeps from moving by the whole
    /// `offset`.
    pub(super) fn first_held(&self, keys: &[(Key, Movement)], offset: f64) -> Option<String> {
        keys.iter().find_map(|(key, movement)| {
            let wanted = movement.apply(self.get(key)?, offset)?;
            (!self.allows(key, &wanted)).then(|| key.path())
        })
    }

    /// Moves a value by an offset, or to the end of its range; `None` if it may not move.
    fn moved_within_range(&self, key: &Key, movement: Movement, offset: f64) -> Option<Value> {
        /// The number of bisections, which is enough for the three digits of a moved value.
        const N_BISECTIONS: usize = 16;

        let old = self.get(key)?;
        let wanted = movement.apply(old, offset)?;
        if self.allows(key, &wanted) {
            return Some(wanted);
        }

        let mut furthest = old.clone();
        let mut allowed = 0.0;
        let mut too_far = offset;
        for _ in 0..N_BISECTIONS {
            let middle = f64::midpoint(allowed, too_far);
            let value = movement.apply(old, middle)?;
            if self.allows(key, &value) {
                allowed = middle;
                furthest = value;
            } else {
                too_far = middle;
            }
        }
        (!are_same(old, &furthest)).then_some(furthest)
    }
}

/// The keys that move together to match one fact.
#[derive(Clone, Debug)]
pub(super) struct FittedParameter {
    pub fact: Fact,
    /// The keys to move, and how each moves; empty for a fact that is only checked.
    pub keys: Vec<(Key, Movement)>,
    /// The least and the largest offset.
    pub limits: [f64; 2],
}

impl FittedParameter {
    /// Returns a fitted parameter for each fact. A key that two facts would move belongs to the
    /// first.
    pub(super) fn all_of(
        scenario: &Scenario,
        values: &Values,
        facts: &[Fact],
    ) -> Vec<FittedParameter> {
        let mut parameters: Vec<FittedParameter> = Vec::new();
        for fact in facts {
            let mut keys = keys_of(scenario, values, fact.kind, fact.measure);
            keys.retain(|key| parameters.iter().all(|parameter| !parameter.keys.contains(key)));

            let is_full = |(key, movement): &(Key, Movement)| {
                *movement == Movement::Odds
                    && values.get(key).and_then(share_of) >= Some(NEARLY_ALL)
            };
            let limits = match fact.measure {
                Measure::Passed => [-2.5, 2.5],
                Measure::Objected => [-1.0, 4.0],
                Measure::SpecialMeetings(_) => [-ln(200.0), ln(200.0)],
                _ if keys.iter().any(is_full) => [-ln(1_000.0), 0.0],
                // A tenth of the odds would leave a board's diligence at 29 %.
                _ if keys.iter().any(|(key, _)| key.path().ends_with(".diligence")) => {
                    [-ln(100.0), ln(10.0)]
                }
                _ => [-ln(10.0), ln(10.0)],
            };
            parameters.push(FittedParameter { fact: *fact, keys, limits });
        }
        parameters
    }

    /// Fixes the offset of a number of requests at the one that gives this number, which needs no
    /// search. It stays free where the rules can change, since streams may then start and stop.
    pub(super) fn fix_rate(&mut self, scenario: &Scenario) {
        /// A smaller offset would not change the three digits of a moved value.
        const MIN_OFFSET: f64 = 0.005;

        if self.fact.measure != Measure::Decided || !scenario.live_changes().is_empty() {
            return;
        }
        let mut wanted = self.fact.known / self.fact.days;
        let mut stated = 0.0;
        for source in streams(scenario, self.fact.kind) {
            match source.dates {
                RequestDates::Rate => stated += source.per_day,
                RequestDates::Months(_) | RequestDates::Listed(_) => wanted -= source.per_day,
            }
        }

        if wanted > 0.0 && stated > 0.0 {
            let offset = ln(wanted / stated).clamp(self.limits[0], self.limits[1]);
            self.limits = [if offset.abs() < MIN_OFFSET { 0.0 } else { offset }; 2];
        }
    }

    /// Returns the offset from which a search starts: the nearest to 0 within the limits.
    pub(super) fn first_offset(&self) -> f64 {
        0.0_f64.clamp(self.limits[0], self.limits[1])
    }
}

/// Returns the keys that move a measure of a kind.
pub(super) fn keys_of(
    scenario: &Scenario,
    values: &Values,
    kind: usize,
    measure: Measure,
) -> Vec<(Key, Movement)> {
    let with = |keys: Vec<Key>, movement| keys.into_iter().map(|key| (key, movement)).collect();
    let mut keys: Vec<(Key, Movement)> = match measure {
        Measure::Decided => with(stream_keys(scenario, kind, "arrivals"), Movement::Scale),
        Measure::Passed => pass_rate_keys(scenario, values, kind),
        Measure::Turnout | Measure::Lapsed => turnout_keys(scenario, kind),
        Measure::Objected => {
            let bodies = deciding_bodies(scenario, kind, objection_stage(&scenario.kinds[kind]));
            with(
                group_keys(scenario, &bodies).iter().map(|it| it.and("theta")).collect(),
                // Below 0, members would object to requests that they like.
                Movement::ShiftFromZero,
            )
        }
        Measure::SpecialMeetings(body) if has_business(scenario, body) => {
            vec![(meetings_key(scenario, body).and("special").and("called"), Movement::Scale)]
        }
        Measure::SpecialMeetings(_) | Measure::Wait | Measure::MeanWait => Vec::new(),
    };

    keys.retain(|(key, movement)| {
        values.get(key).is_some_and(|it| movement.apply(it, 0.0).is_some())
    });
    keys
}

/// Returns the keys that move a kind's pass rate: the merit of its streams, and the context of the
/// groups outside the cells that decide on it. Minutes cannot tell good ideas from a lax review.
fn pass_rate_keys(scenario: &Scenario, values: &Values, kind: usize) -> Vec<(Key, Movement)> {
    let merits = stream_keys(scenario, kind, "merit");
    let mut keys: Vec<_> = merits.into_iter().map(|key| (key, Movement::Shift)).collect();

    // Without better ideas, a lax review alone would add harm.
    if values.moved(&keys, 1.0).is_empty() {
        return keys;
    }

    let asking =
        scenario.kinds[kind].route.iter().filter(|it| it.mechanism.asks() != Asks::Nothing);
    let bodies = distinct(asking.flat_map(|stage| deciding_bodies(scenario, kind, Some(stage))));
    for group in group_keys(scenario, &bodies).iter().filter(|it| it.0[0] == "people") {
        let context = [(group.and("context"), Movement::Laxer)];
        // A context that is known stays.
        if !values.moved(&context, 1.0).is_empty() {
            keys.extend(context);
        }
    }
    keys
}

fn streams(scenario: &Scenario, kind: usize) -> impl Iterator<Item = &Source> {
    scenario
        .sources
        .iter()
        .filter(move |it| it.kind.idx() == kind && !it.is_motion && !it.is_attack())
}

/// Returns the key named `word` of every honest stream of a kind of decision.
pub(super) fn stream_keys(scenario: &Scenario, kind: usize, word: &str) -> Vec<Key> {
    let key = |source: &Source| {
        if scenario.cells.iter().any(|cell| cell.name == source.name) {
            Key::of(&["cells", &source.name, "work", word])
        } else {
            Key::of(&["proposals", &source.name, word])
        }
    };
    streams(scenario, kind).map(key).collect()
}

/// Returns the bodies that decide a stage: for a cell's own stage, those of all cells that ask.
fn deciding_bodies(scenario: &Scenario, kind: usize, stage: Option<&Stage>) -> Vec<BodyId> {
    distinct(streams(scenario, kind).filter_map(|source| stage?.decider.body(source.own_body)))
}

fn is_cell(scenario: &Scenario, name: &str) -> bool {
    scenario.cells.iter().any(|cell| cell.name == name)
}

/// Returns the tables of the groups that sit in these bodies.
fn group_keys(scenario: &Scenario, bodies: &[BodyId]) -> Vec<Key> {
    let groups = distinct(bodies.iter().flat_map(|body| &scenario.bodies[body.idx()].groups));
    groups.into_iter().map(|group| group_key(scenario, *group)).collect()
}

/// Returns the table that holds a group's traits.
fn group_key(scenario: &Scenario, group: GroupId) -> Key {
    let name = &scenario.groups[group.idx()].name;
    if is_cell(scenario, name) {
        Key::of(&["cells", name, "people"])
    } else {
        Key::of(&["people", name])
    }
}

fn meetings_key(scenario: &Scenario, body: BodyId) -> Key {
    let name = &scenario.bodies[body.idx()].name;
    Key::of(&[if is_cell(scenario, name) { "cells" } else { "bodies" }, name, "meets"])
}

/// Returns the keys that move a kind's turnout: the attendance for a meeting; for a vote, each
/// group's turnout, or else its attention and diligence.
fn turnout_keys(scenario: &Scenario, kind: usize) -> Vec<(Key, Movement)> {
    let stage = vote_stage(&scenario.kinds[kind]);
    let bodies = deciding_bodies(scenario, kind, stage);
    if stage.is_some_and(|stage| stage.at_meeting) {
        let mut open = bodies.clone();
        open.retain(|id| !scenario.bodies[id.idx()].is_elective());
        let turnouts = group_keys(scenario, &open).into_iter().map(|group| group.and("turnout"));
        let attendances = bodies.iter().map(|body| meetings_key(scenario, *body).and("attendance"));
        return attendances.chain(turnouts).map(|key| (key, Movement::Odds)).collect();
    }

    let mut keys = Vec::new();
    for body in bodies.iter().map(|id| &scenario.bodies[id.idx()]) {
        // Diligence is a floor to turnout, so less attention alone could not lower that.
        let has_duty = stage.is_some_and(|stage| scenario.duty_in(stage, body) > 0.0);
        if has_duty && body.elected.is_some() {
            keys.push((Key::of(&["bodies", &body.name, "elected", "diligence"]), Movement::Odds));
        }

        for id in &body.groups {
            let group = &scenario.groups[id.idx()];
            let table = group_key(scenario, *id);
            if group.turnout_in(body).is_some() {
                keys.push((table.and("turnout"), Movement::Odds));
                continue;
            }

            keys.push((table.and("attention"), Movement::Scale));
            if has_duty && !body.is_elective() && group.diligence > 0.0 {
                keys.push((table.and("diligence"), Movement::Odds));
            }
        }
    }
    distinct(keys)
}

/// An assumption that a fact would settle.
pub(crate) struct Countable {
    /// The key path of the assumption, which covers all numbers below it.
    pub path: String,
    /// What to count, as a question.
    pub question: String,
    /// Whether the scenario already states the fact that settles the assumption.
    pub is_stated: bool,
}

/// Returns the assumptions of a scenario that a count in its minutes would settle.
pub(crate) fn countable_keys(scenario: &Scenario) -> Vec<Countable> {
    let values = Values::of(scenario);
    let facts = Fact::all_of(scenario);
    let mut all = Vec::new();
    let mut add = |keys: Vec<Key>, question: String, is_stated: bool| {
        all.extend(keys.iter().map(|key| Countable {
            path: key.path(),
            question: question.clone(),
            is_stated,
        }));
    };

    for kind in 0..scenario.kinds.len() {
        let requests = super::words::requests(scenario, kind);
        for (measure, question) in [
            (Measure::Decided, format!("How many {requests} were decided last year?")),
            (Measure::Turnout, format!("What was the turnout when {requests} were last decided?")),
            (Measure::Passed, format!("What share of last year\u{2019}s {requests} passed?")),
            (
                Measure::Objected,
                format!("What share of last year\u{2019}s {requests} met an objection?"),
            ),
        ] {
            // A pass rate moves the context, but does not tell what it is.
            let mut keys = keys_of(scenario, &values, kind, measure);
            keys.retain(|(_, movement)| *movement != Movement::Laxer);
            let keys = keys.into_iter().map(|(key, _)| key);
            let is_stated = facts.iter().any(|it| it.kind == kind && it.measure == measure);
            add(keys.collect(), question, is_stated);
        }
    }

    // An amendment may send business to a body that has none today.
    for (at, body) in scenario.bodies.iter().enumerate() {
        let id = BodyId::at(at);
        let name = scenario.called(&body.name);
        add(
            vec![meetings_key(scenario, id).and("special").and("called")],
            format!("How many special meetings of the {name} were held in recent years?"),
            facts.iter().any(|it| it.measure == Measure::SpecialMeetings(id)),
        );
    }
    all
}
