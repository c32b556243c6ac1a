//! Lists that others build on: what stands in them never vanishes and never moves. Append new
//! entries here when they are published.

use crate::engine::golden::published::{FAMILIES, METRICS};
use folkmoot_base::random::Purpose;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::metrics::{self, Column, Columns, Recorder, Unit};
use folkmoot_engine::scenario::Scenario;
use std::collections::BTreeMap;
use std::fs;

/// The purposes of random numbers; the number of each is its place.
const PURPOSES: [Purpose; 53] = [
    Purpose::Gap,
    Purpose::Cost,
    Purpose::Merit,
    Purpose::Risk,
    Purpose::Proposer,
    Purpose::StepAxis0,
    Purpose::StepAxis1,
    Purpose::StepAxis2,
    Purpose::StepAxis3,
    Purpose::Reading,
    Purpose::Judgement,
    Purpose::Attendance,
    Purpose::IdealAxis0,
    Purpose::IdealAxis1,
    Purpose::IdealAxis2,
    Purpose::IdealAxis3,
    Purpose::Attention,
    Purpose::Context,
    Purpose::Theta,
    Purpose::Pledge,
    Purpose::Tokens,
    Purpose::PurposeAxis0,
    Purpose::PurposeAxis1,
    Purpose::PurposeAxis2,
    Purpose::PurposeAxis3,
    Purpose::CellAxis0,
    Purpose::CellAxis1,
    Purpose::CellAxis2,
    Purpose::CellAxis3,
    Purpose::ExitThreshold,
    Purpose::Discovery,
    Purpose::Coalition,
    Purpose::Design,
    Purpose::Panel,
    Purpose::Trusts,
    Purpose::Trusted,
    Purpose::Resample,
    Purpose::SharedError,
    Purpose::Candour,
    Purpose::Confession,
    Purpose::Scruples,
    Purpose::Search,
    Purpose::Turnout,
    Purpose::Insiders,
    Purpose::Election,
    Purpose::Inquiry,
    Purpose::Audit,
    Purpose::Milestone,
    Purpose::Change,
    Purpose::Survey,
    Purpose::Joining,
    Purpose::Turnover,
    Purpose::Leavers,
];

#[test]
fn published_metrics_stay_and_keep_their_order() {
    let ids: Vec<&str> =
        metrics::all().map(|metric| metric.id).filter(|id| METRICS.contains(id)).collect();
    assert_eq!(ids, METRICS);
    let families: Vec<&str> =
        metrics::families().map(|family| family.id).filter(|id| FAMILIES.contains(id)).collect();
    assert_eq!(families, FAMILIES);
}

#[test]
fn columns_are_the_metrics_then_each_family_group_by_group() {
    let scenario = Scenario::load("scenarios/partnership.toml")
        .unwrap_or_else(|problems| panic!("{problems}"));
    let columns = Columns::of(&scenario);
    let ids: Vec<&str> = columns.all().map(|column| column.id.as_str()).collect();
    let plain = metrics::all().count();
    assert_eq!(ids[..plain], metrics::all().map(|metric| metric.id).collect::<Vec<&str>>());
    let groups: Vec<String> =
        scenario.groups.iter().map(|group| format!("satisfaction_{}", group.name)).collect();
    assert_eq!(ids[plain..plain + groups.len()], groups);
    assert!(
        groups.contains(&"satisfaction_research".to_owned()),
        "the members of cells are a group"
    );
    assert!(
        ids.windows(3).any(|kinds| kinds
            == ["decisions_operational", "decisions_allocation", "decisions_strategy"])
    );
    assert!(columns.all().all(|column| !column.definition.contains('<')));
}

#[test]
fn a_purpose_of_dice_keeps_its_number() {
    let numbers = PURPOSES.map(|purpose| purpose as usize);
    assert_eq!(numbers, std::array::from_fn(|place| place));
}

#[test]
fn metrics_are_named_once_and_explained() {
    let mut seen = Vec::new();
    let plain =
        metrics::all().map(|metric| (metric.id.to_owned(), metric.definition, metric.source));
    let members = metrics::families().map(|family| {
        let holder = family.over().placeholder();
        assert!(
            family.id.ends_with(holder) && family.definition.contains(holder),
            "`{}` names what it is about",
            family.id
        );
        (family.id.replace(holder, "x"), family.definition, family.source)
    });
    for (id, definition, source) in plain.chain(members) {
        assert!(!seen.contains(&id), "`{id}` stands twice");
        seen.push(id.clone());
        let plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
        let words = || id.split('_');
        assert!(
            words().all(|word| !word.is_empty() && word.chars().all(plain)),
            "`{id}` is snake_case"
        );
        assert!(id.starts_with(|c: char| c.is_ascii_lowercase()), "`{id}` starts with a letter");
        assert!(
            definition.ends_with('.') && definition.len() > 10,
            "`{id}`: a definition is a sentence"
        );
        assert!(!source.trim().is_empty(), "`{id}` has a source");
    }
}

/// Checks one value against what its unit allows.
fn allowed(id: &str, unit: Unit, value: f64) -> bool {
    let within = match unit {
        Unit::Share => (0.0..=1.0).contains(&value),
        Unit::YesNo => [0.0_f64, 1.0].map(f64::to_bits).contains(&value.to_bits()),
        Unit::Days | Unit::Hours | Unit::Count | Unit::PerMonth | Unit::Money | Unit::Distance => {
            value >= 0.0
        }
        Unit::MeritPerMonth | Unit::Score => true,
    };
    let concentration = !matches!(id, "gini_weight" | "hhi_weight") || (0.0..=1.0).contains(&value);
    value.is_finite() && within && concentration
}

/// Ids of metrics, and of families without their placeholder.
fn stems() -> impl Iterator<Item = &'static str> {
    let families =
        metrics::families().map(|family| family.id.split('<').next().unwrap_or_default());
    metrics::all().map(|metric| metric.id).chain(families)
}

/// What is paid in is somewhere, and shares of one whole add up to it.
fn money_and_power_add_up(columns: &Columns, value: impl Fn(&Column) -> Option<f64>) {
    let of = |id: &str| columns.all().find(|column| column.id == id).and_then(&value);
    let parts = [
        "money_uncommitted",
        "money_committed",
        "money_spent",
        "money_withdrawn",
        "money_diverted",
    ];
    if let Some(paid_in) = of("money_paid_in") {
        let somewhere: f64 =
            parts.iter().chain(&["control_cost", "money_lost"]).filter_map(|id| of(id)).sum();
        let paid_in = paid_in + of("money_recovered").unwrap_or(0.0);
        assert!((somewhere - paid_in).abs() < 1e-6 * paid_in.max(1.0), "{somewhere} of {paid_in}");
    }
    for stem in ["weight_share_", "banzhaf_", "shapley_", "stage_banzhaf_", "influence_"] {
        let members =
            columns.all().filter(|column| column.id.starts_with(stem) && !column.is_plain());
        let shares: Vec<f64> = members.filter_map(&value).collect();
        assert!(
            shares.is_empty() || (shares.iter().sum::<f64>() - 1.0).abs() < 1e-9,
            "{stem}: {shares:?}"
        );
    }
}

#[test]
#[ignore = "gate"]
fn no_metric_leaves_the_range_of_its_unit() {
    let mut has_value: BTreeMap<&str, bool> = stems().map(|id| (id, false)).collect();
    let entries = fs::read_dir("scenarios")
        .expect("there are scenarios")
        .map(|entry| entry.expect("a readable entry").path());
    for path in entries.filter(|path| path.extension().is_some_and(|end| end == "toml")) {
        let scenario = Scenario::load(&path).unwrap_or_else(|problems| panic!("{problems}"));
        let mut sim = Simulation::new(&scenario, 0);
        let mut record = Recorder::new(&scenario);
        let mut twin = scenario.unmoved.as_deref().map(|unmoved| Simulation::new(unmoved, 0));
        let columns = Columns::of(&scenario);
        for replicate in 0..5 {
            sim.reset(replicate);
            twin.iter_mut().for_each(|twin| twin.reset(replicate));
            record.reset();
            while sim.step() {
                record.observe(sim.world(), sim.events());
                if let Some(twin) = &mut twin {
                    twin.step();
                    record.observe_twin(sim.world(), twin.world());
                }
                let series =
                    columns.series().filter_map(|column| Some((column, column.at_date(&record)?)));
                for (column, value) in series {
                    let place = || {
                        format!("{}, {replicate}, series {}: {value}", path.display(), column.id)
                    };
                    assert!(allowed(&column.id, column.unit, value), "{}", place());
                }
                if sim.world().now().0.is_multiple_of(scenario.report_every.0) {
                    money_and_power_add_up(&columns, |column| column.at_date(&record));
                }
            }
            let follow_up = record.begin_follow_up(sim.world());
            record.end_follow_up(&follow_up, sim.world());
            money_and_power_add_up(&columns, |column| column.value(&record));
            for column in columns.all() {
                let Some(value) = column.value(&record) else { continue };
                assert!(
                    allowed(&column.id, column.unit, value),
                    "{}, {replicate}, {}: {value}",
                    path.display(),
                    column.id
                );
                let stem = stems()
                    .filter(|stem| column.id.starts_with(stem))
                    .max_by_key(|stem| stem.len());
                assert!(stem.is_some() || scenario.evolves(), "`{}` has no stem", column.id);
                has_value.extend(stem.map(|stem| (stem, true)));
            }
        }
    }
    let never: Vec<&str> =
        has_value.into_iter().filter(|(_, has)| !has).map(|(id, _)| id).collect();
    assert!(never.is_empty(), "no shipped scenario gives a value to {never:?}");
}
