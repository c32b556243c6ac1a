//! Invented values for plot tests.

use folkmoot_base::random::{Key, Purpose, RandomSource};
use folkmoot_engine::metrics::{Column, Columns, Unit};
use folkmoot_engine::scenario::{Group, PRESETS, Scenario};
use folkmoot_runs::folder::series::{Spread, spread};
use folkmoot_runs::folder::{Finding, Statistics, known};

/// The number of reporting dates, which are two months apart.
const DATES: u64 = 12;

/// Returns a scenario with `n` groups, the last of which has a very long name.
pub(crate) fn with_groups(n: usize) -> Scenario {
    let mut scenario = Scenario::parse("invented", PRESETS[0].text)
        .unwrap_or_else(|problems| panic!("{problems}"));
    let first = scenario.groups[0].clone();
    let names = (1..n)
        .map(|idx| format!("group_{idx}"))
        .chain(["a_group_with_a_name_that_nobody_can_read_out".to_owned()]);
    scenario.organisation.adversary = None;
    scenario.groups = names.map(|name| Group { name, ..first.clone() }).collect();
    scenario
}

/// Invents the results of `n` runs for every metric: the summary, and the spread at each date.
/// Unless `money` is set, metrics of money, runway and harm have no values.
pub(crate) fn found(scenario: &Scenario, n: u64, money: bool) -> (Vec<Finding>, Vec<Spread>) {
    let columns = Columns::of(scenario);
    let mut findings = Vec::new();
    let mut spreads = Vec::new();

    for (place, column) in (0..).zip(columns.all()) {
        let is_there =
            money || !["money", "runway", "harm"].iter().any(|word| column.id.starts_with(word));
        let at = |date: u64| -> Vec<f64> {
            (0..n)
                .map(|run| if is_there { value(place, column, [run, date]) } else { f64::NAN })
                .collect()
        };

        let last = at(DATES);
        findings.push(
            Statistics::of(&mut known(&last).collect::<Vec<f64>>(), column.unit.kind())
                .about(column),
        );

        if column.has_series() {
            spreads.extend(
                (1..=DATES).map(|date| spread(61.0 * date as f64, column.id.clone(), &at(date))),
            );
        }
    }

    (findings, spreads)
}

/// Invents the value of a metric in one run at one date. Some metrics of a group or a kind are
/// always 0, and some are missing at the later dates.
fn value(place: u64, column: &Column, [run, date]: [u64; 2]) -> f64 {
    let (low, high) = match column.unit {
        Unit::Share | Unit::YesNo => (0.0, 1.0),
        Unit::Money => (0.0, 4e7),
        Unit::Score | Unit::MeritPerMonth => (-1.0, 1.0),
        Unit::Days | Unit::Hours | Unit::Count | Unit::PerMonth | Unit::Distance => (0.0, 20.0),
    };
    match (column.family(), place % 5) {
        (Some(_), 0) => 0.0,
        (Some(_), 1) if date > 8 => f64::NAN,
        _ => {
            low + (high - low)
                * RandomSource::new(1, run).uniform(Purpose::Gap, Key(place), Key::NONE, date)
        }
    }
}
