//! The assumptions of some rule sets, each with the numbers that move together and their ranges.

use super::questions::{is_known, key_of, question_of, with_owner};
use super::ranges::{AMPLIFIERS, Spread, default_range};
use super::span::{Number, Position, Scale, Span, magnitude_of};
use crate::compare::questions::{Answer, can_matter, matches_pattern};
use crate::fit::countable_keys;
use crate::stated_ranges::{Dimension, Override, is_below};
use folkmoot_base::format::{self, distinct};
use folkmoot_base::math::ln;
use folkmoot_base::units::Ticks;
use folkmoot_engine::scenario::{Parameter, Problems, Scenario, did_you_mean};
use folkmoot_runs::error::Error;
use folkmoot_runs::variants::Variant;
use std::collections::BTreeMap;

/// In a group up to this size, all members may be insiders.
const MAX_SMALL_GROUP_SIZE: u32 = 5;

/// One uncertain input: the numbers of the scenarios that answer one question and share one draw.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Assumption {
    pub question: String,
    /// A supposition, with `{}` for an answer.
    when: String,
    /// What follows "1.5 times" in an answer; `None` where an answer is a value.
    comparison: Option<&'static str>,
    /// The numbers of all rule sets that move with this assumption; never empty.
    numbers: Vec<Number>,
    /// The fact that would settle the assumption, as a question.
    pub fact_to_count: Option<String>,
    /// Whether the facts of the first rule set cover all of the assumption's numbers.
    pub is_settled: bool,
}

impl Assumption {
    fn new(question: String, when: String, answer: Answer, first: Number) -> Assumption {
        let (when, comparison) = match answer {
            Answer::Value => (when, None),
            Answer::Times(words) if first.stated.abs() > 0.0 => (when, Some(words)),
            // No value is a multiple of 0, and the supposition is worded for a multiple.
            Answer::Times(_) => (format!("`{}` is {{}}", first.path), None),
        };
        Assumption {
            question,
            when,
            comparison,
            numbers: vec![first],
            fact_to_count: None,
            is_settled: false,
        }
    }

    /// Returns the assumption's first number, whose values reports quote.
    pub(crate) fn first(&self) -> &Number {
        &self.numbers[0]
    }

    pub(crate) fn paths(&self) -> Vec<String> {
        distinct(self.numbers.iter().map(|number| number.path.clone()))
    }

    /// Returns the edits that move this assumption's numbers in rule set `set` to `position`.
    pub(crate) fn edits(
        &self,
        set: usize,
        position: Position,
    ) -> impl Iterator<Item = (String, String)> {
        let own = self.numbers.iter().filter(move |number| number.set == set);
        own.map(move |number| (number.path.clone(), number.written(number.at(position))))
    }

    /// Words the condition that the assumption's first number is at least `value` if `is_above`,
    /// and otherwise at most `value`.
    pub(crate) fn condition(&self, value: f64, is_above: bool) -> String {
        let number = self.first();
        let bound = |is_more: bool| if is_more { "at least" } else { "at most" };
        match self.comparison {
            Some(comparison) => {
                let factor = value / number.stated;
                let times = format::trimmed(factor, if (factor - 1.0).abs() < 0.1 { 2 } else { 1 });
                let answer = format!(
                    "{} {times} times {comparison}",
                    bound(is_above == (number.stated > 0.0))
                );
                format!("{}, compared with what is assumed", self.when.replace("{}", &answer))
            }
            None => {
                let answer = format!("{} {}", bound(is_above), number.shown(value));
                let stated = number.shown(number.stated);
                format!("{} (assumed: {stated})", self.when.replace("{}", &answer))
            }
        }
    }
}

/// The plausible range of one number of a scenario.
pub struct ListedRange {
    /// The question that the number answers.
    pub question: String,
    /// The dotted path of the number.
    pub path: String,
    /// The formatted value in the scenario.
    pub stated: String,
    /// The formatted ends of the range; `None` if the number is fixed.
    pub ends: Option<[String; 2]>,
    /// How the ends follow from the stated value, and why.
    pub reason: String,
    /// The stated value and both ends, in `unit`.
    pub numbers: [f64; 3],
    /// The unit of `numbers`: `days`, `per day`, or empty.
    pub unit: &'static str,
}

/// The assumptions of some rule sets with their ranges.
#[derive(Default)]
pub struct Ranges {
    pub(super) assumptions: Vec<Assumption>,
    /// Every assumed number of the first rule set.
    pub listed: Vec<ListedRange>,
    /// The paths of numbers that are neither known nor claimed by a question. They do not vary.
    pub unclaimed: Vec<String>,
}

impl Ranges {
    /// Finds the assumptions of the rule sets. The `[ranges]` of the first apply to all.
    ///
    /// # Errors
    /// If an entry of that table names no assumption, or is no range around the stated value.
    pub fn of(scenarios: &[Scenario]) -> Result<Ranges, Error> {
        let overrides = Override::read_all(&scenarios[0])?;
        let mut ranges = Ranges::default();
        let mut spans = BTreeMap::new();
        let parameters: Vec<_> = scenarios.iter().map(Scenario::numbers).collect();
        let keys: Vec<_> = parameters.iter().flatten().map(|it| key_of(&it.path)).collect();
        overrides.iter().try_for_each(|entry| check_target(entry, &keys))?;

        for (set, (scenario, parameters)) in scenarios.iter().zip(&parameters).enumerate() {
            for parameter in parameters.iter().filter(|it| can_matter(scenario, &it.path)) {
                let key = key_of(&parameter.path);
                let Some((question, (stated, dimension))) =
                    question_of(&key).zip(magnitude_of(parameter))
                else {
                    ranges.unclaimed.extend((!is_known(&key)).then_some(key));
                    continue;
                };
                let entry = overrides.iter().find(|entry| entry.covers(&key));
                let mut number = fixed_number(scenario, set, parameter, &key, stated, dimension);
                // The first number with a key anchors the range, and the others move as it does.
                let anchor =
                    if parameter.path.starts_with("changes.") { &key } else { &parameter.path };
                number.span = match (spans.get(anchor), entry) {
                    (Some(span), _) => *span,
                    (None, Some(entry)) => own_span(entry, scenario, &number, &key)?,
                    (None, None) => default_span(scenario, parameter, &number, &key),
                };
                if entry.is_some() || number.span != Span::NONE {
                    spans.insert(anchor.clone(), number.span);
                }

                let ask = with_owner(question.ask, scenario, &key);
                ranges.listed.extend((set == 0).then(|| listed(&ask, &number, &key, entry)));
                if !number.can_move() {
                    continue;
                }
                // One group can have different names for readers in different rule sets.
                let is_same = |it: &&mut Assumption| {
                    it.question == ask || it.numbers.iter().any(|other| other.path == number.path)
                };
                match ranges.assumptions.iter_mut().find(is_same) {
                    Some(assumption) => assumption.numbers.push(number),
                    None => {
                        let when = with_owner(question.when, scenario, &key);
                        ranges.assumptions.push(Assumption::new(
                            ask,
                            when,
                            question.answer,
                            number,
                        ));
                    }
                }
            }
        }

        ranges.note_facts(&scenarios[0]);
        Ok(ranges)
    }

    /// Records for each assumption which count from the minutes would settle it, and whether the
    /// scenario's facts already do.
    fn note_facts(&mut self, scenario: &Scenario) {
        let countable = countable_keys(scenario);
        for assumption in &mut self.assumptions {
            let paths = assumption.paths();
            let is_level = |path: &&String| !path.ends_with(".sd");
            let facts = countable
                .iter()
                .filter(|it| paths.iter().filter(is_level).any(|path| is_below(&it.path, path)));
            let (stated, open): (Vec<_>, Vec<_>) = facts.partition(|it| it.is_stated);

            // One question may cover the streams of several kinds, of which only some have facts.
            let is_open = |path: &String| !stated.iter().any(|it| is_below(&it.path, path));
            assumption.is_settled = !paths.iter().any(is_open);
            assumption.fact_to_count = open.first().map(|it| it.question.clone());
        }
    }

    /// Returns a rule set with each assumption at its draw.
    pub(super) fn world(
        &self,
        set: usize,
        scenario: &Scenario,
        draws: &[f64],
    ) -> Result<Scenario, Problems> {
        let moved = self.assumptions.iter().zip(draws);
        let edits = moved.flat_map(|(it, draw)| it.edits(set, Position::Drawn(*draw)));
        Ok(Variant::try_new(scenario, &edits.collect::<Vec<_>>())?.scenario)
    }
}

fn fixed_number(
    scenario: &Scenario,
    set: usize,
    parameter: &Parameter,
    key: &str,
    stated: f64,
    dimension: Dimension,
) -> Number {
    let is_among = |patterns: &[&str]| patterns.iter().any(|it| matches_pattern(it, key));
    let spread = default_range(key).spread;
    let limits = match spread {
        Spread::Insiders => [1.0, f64::from(scenario.insider_pool().map_or(0, |(_, size)| size))],
        Spread::Shift(_) => [f64::MIN, f64::MAX],
        Spread::Odds(_) => [0.0, 1.0],
        _ if dimension == Dimension::Share => [0.0, 1.0],
        _ if is_among(&AMPLIFIERS) => [1.0, f64::MAX],
        Spread::Documented => [0.0, f64::MAX],
        _ => [f64::MIN, f64::MAX],
    };

    let tick = (dimension == Dimension::Days).then(|| scenario.clock.days(Ticks(1)));
    let by_key = Parameter { path: key.to_owned(), ..parameter.clone() };
    let step = tick.or(by_key.is_count().then_some(1.0));
    Number {
        set,
        path: parameter.path.clone(),
        stated,
        dimension,
        span: Span::NONE,
        limits,
        step,
        is_money: by_key.is_money(),
    }
}

fn default_span(scenario: &Scenario, parameter: &Parameter, number: &Number, key: &str) -> Span {
    let around = |scale: Scale, by: f64| Span { scale, offsets: [-by, by] };
    let stated = number.stated;
    let between = |[low, high]: [f64; 2]| {
        Span::between(Scale::Linear, stated, [low.min(stated), high.max(stated)])
    };

    match default_range(key).spread {
        Spread::Factor(factor) => around(Scale::Log, ln(factor)),
        Spread::Odds(factor) => around(Scale::LogOdds, ln(factor)),
        Spread::Shift(shift) => around(Scale::Linear, shift),
        Spread::UpToDouble => around(Scale::Proportional, 1.0),
        // A rate below the default is the author's estimate, and is about as uncertain as
        // attendance.
        Spread::Documented if key.ends_with(".special.called") && stated < 1.0 => {
            around(Scale::LogOdds, ln(3.0))
        }
        Spread::Documented => {
            let plain = Parameter {
                path: key.to_owned(),
                number: stated,
                unit: String::new(),
                ..parameter.clone()
            };
            match plain.plausible_range() {
                // A 0 outside the range switches the behaviour off.
                Some([low, _]) if stated <= 0.0 && low > 0.0 => Span::NONE,
                Some(ends) => between(ends),
                // A diligence below that of a board is about as uncertain as a turnout.
                None if key.ends_with(".diligence") && stated > 0.0 => {
                    around(Scale::LogOdds, ln(3.0))
                }
                None => Span::NONE,
            }
        }
        Spread::Insiders if stated > 0.0 => match scenario.insider_pool() {
            Some((_, size)) if size > MAX_SMALL_GROUP_SIZE => {
                between([1.0, f64::from(size).min(2.0 * stated)])
            }
            _ => between(number.limits),
        },
        Spread::Fixed | Spread::Insiders => Span::NONE,
    }
}

/// Returns the range that the scenario's author gives a number.
fn own_span(
    entry: &Override,
    scenario: &Scenario,
    number: &Number,
    key: &str,
) -> Result<Span, Error> {
    let Some(ends) = &entry.ends else { return Ok(Span::NONE) };
    let [low, high] = [ends[0].1, ends[1].1];
    let path = &number.path;
    let found = || format!("`[{}, {}]`", ends[0].0, ends[1].0);

    // People write a probability as 0.2 or as "20%", whichever its key takes.
    let is_unitless = |it: Dimension| matches!(it, Dimension::Plain | Dimension::Share);
    for (end, size, dimension) in ends {
        let is_convertible = is_unitless(*dimension) && is_unitless(number.dimension);
        let written = if is_convertible { number.written(*size) } else { end.to_string() };
        if let Err(Problems(problems)) = Variant::try_new(scenario, &[(path.clone(), written)]) {
            let why = problems.first().map_or("", |problem| &problem.message);
            let hint = format!("`{end}` is refused: {why}");
            return Err(entry.refusal(found(), &format!("two valid values of `{path}`"), &hint));
        }
    }

    // A lower rate has the longer period, so people write rates in either order.
    let [low, high] =
        if ends[0].2 == Dimension::PerDay { [low.min(high), low.max(high)] } else { [low, high] };
    if low > high {
        return Err(entry.refusal(found(), "the lower end first", "swap the two ends"));
    }
    let slack = 1e-9 * number.stated.abs();
    if !(low - slack..=high + slack).contains(&number.stated) {
        let expected =
            format!("a range that contains {}, the value of `{path}`", number.shown(number.stated));
        return Err(entry.refusal(found(), &expected, "widen the range, or change the value"));
    }

    let scale = match default_range(key).spread {
        Spread::Odds(_) => Scale::LogOdds,
        Spread::Factor(_) | Spread::Fixed => Scale::Log,
        _ => Scale::Linear,
    };
    Ok(Span::between(scale, number.stated, [low.min(number.stated), high.max(number.stated)]))
}

/// Checks that an entry of `[ranges]` is about a number among `keys`, and that one with ends is
/// about an assumption.
fn check_target(entry: &Override, keys: &[String]) -> Result<(), Error> {
    let mut covered = keys.iter().filter(|key| entry.covers(key)).peekable();
    let found = format!("`{}`", entry.pattern);
    if covered.peek().is_some() {
        let is_fit = entry.ends.is_none() || covered.any(|key| question_of(key).is_some());
        let hint = "this is a rule or a fact; to try other values, use `--with` or a sweep";
        return is_fit.then_some(()).ok_or_else(|| entry.refusal(found, "an assumption", hint));
    }

    // `--honest` removes the adversary, and must not need another table.
    let is_of_attack = |path: &str| matches!(path.split('.').next(), Some("adversary" | "prices"));
    if is_of_attack(&entry.pattern) && !keys.iter().any(|key| key.starts_with("adversary.")) {
        return Ok(());
    }

    let assumed: Vec<_> =
        keys.iter().map(String::as_str).filter(|it| question_of(it).is_some()).collect();
    let near = did_you_mean(&entry.pattern, &assumed);
    let hint = near.as_deref().unwrap_or("`folkmoot explain --defaults` lists the assumptions");
    Err(entry.refusal(found, "the path of an assumption", hint))
}

fn listed(question: &str, number: &Number, key: &str, entry: Option<&Override>) -> ListedRange {
    let range = default_range(key);
    let [low, high] = number.ends();
    ListedRange {
        numbers: [number.stated, low, high],
        unit: match number.dimension {
            Dimension::Days => "days",
            Dimension::PerDay => "per day",
            Dimension::Plain | Dimension::Share => "",
        },
        question: question.to_owned(),
        path: number.path.clone(),
        stated: number.shown(number.stated),
        ends: number.can_move().then(|| number.ends().map(|end| number.shown(end))),
        reason: match entry {
            Some(_) => "As [ranges] says.".to_owned(),
            None => format!("Range: {}. {}", range.spread.describe(), range.reason),
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;

    fn assert_every_draw_is_accepted(scenario: &Scenario) {
        let ranges = Ranges::of(std::slice::from_ref(scenario)).expect("its ranges are valid");
        for ends in [[0.013; 2], [0.987; 2], [0.013, 0.987], [0.987, 0.013]] {
            let draws: Vec<_> = ends.into_iter().cycle().take(ranges.assumptions.len()).collect();
            if let Err(problems) = ranges.world(0, scenario, &draws) {
                panic!("{}: {problems}", scenario.name);
            }
        }
    }

    #[test]
    fn a_drawn_price_is_rounded_to_what_its_key_accepts() {
        assert_every_draw_is_accepted(
            &Scenario::load("../../scenarios/token_vote.toml").expect("it is shipped"),
        );
    }

    #[test]
    #[ignore = "slow"]
    fn no_shipped_scenario_loses_a_set_of_assumptions() {
        let mut folders = vec![Path::new("../../scenarios").to_owned()];
        let mut n_checked = 0;
        while let Some(folder) = folders.pop() {
            for entry in folder.read_dir().expect("it is a folder") {
                let path = entry.expect("it is readable").path();
                if path.is_dir() {
                    folders.push(path);
                } else if let Ok(scenario) = Scenario::load(&path) {
                    assert_every_draw_is_accepted(&scenario);
                    n_checked += 1;
                }
            }
        }
        assert!(n_checked > 100);
    }
}
