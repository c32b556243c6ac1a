use super::*;

#[test]
fn accusations_and_sums_at_a_threshold_are_tried_only_where_the_rules_have_them() {
    let cases = [
        ("sanctions", "{ on = ['accusation'], suspend = '9 days' }", "accuses = true"),
        (
            "decisions.operational.instalments",
            "{ count = 2, every = '9 days', cost_above = 7_790 }",
            "sum = 7700,",
        ),
        ("decisions.operational.limit.request", "63_000", "sum = 63000,"),
    ];

    let openings = |edits: &[(String, String)]| {
        let (scenario, _) = Scenario::load_with("../../scenarios/parts/ring.toml", edits).unwrap();
        Space::of(&scenario, &SearchOptions::usual(&scenario))
            .openings()
            .iter()
            .flatten()
            .map(Plan::inline)
            .collect::<String>()
    };

    let plain = openings(&[]);
    for (path, value, wanted) in cases {
        assert!(
            !plain.contains(wanted)
                && openings(&[(path.to_owned(), value.to_owned())]).contains(wanted),
            "{wanted}"
        );
    }
}

#[test]
fn insiders_who_may_not_ask_any_more_sit_behind_somebody_who_may() {
    let barred = [(
        "decisions.operational.brought_by".to_owned(),
        "['playbooks', 'research', 'gardens']".to_owned(),
    )];
    let adapted = |edits: &[(String, String)]| {
        let (scenario, _) = Scenario::load_with("../../scenarios/partnership.toml", edits).unwrap();
        Space::of(&scenario, &SearchOptions::usual(&scenario))
            .adapted([&Plan::of(&scenario.resolved)].into_iter())
    };
    assert!(matches!(&adapted(&[])[..], [same] if same.insiders.group == "core"));
    let plan = &adapted(&barred)[1];
    assert_eq!((plan.insiders.group.as_str(), plan.insiders.seats), ("playbooks", 1));
    assert!(
        matches!(&plan.plan[..], [Move::Recruit(Recruit { body, seats: 4, .. }), Move::SelfDeal(_)] if body == "core")
    );
}

#[test]
#[ignore = "gate"]
fn a_template_gives_every_plan_the_scenario_that_reading_it_gives() {
    use crate::stress::under_attack;
    use folkmoot_base::random::{Key, Purpose, RandomSource};

    for name in ["partnership_lifecycle", "partnership", "mechanisms/square_root_weight"] {
        let rules = Scenario::load(format!("../../scenarios/{name}.toml")).unwrap();
        let space = Space::of(&rules, &SearchOptions::usual(&rules));
        let template = rules.template().unwrap();
        let mut random = RandomSource::new(1, 0).stream(Purpose::Search, Key::NONE, Key::NONE, 0);
        let openings = space.openings().concat();

        let mut n_valid = 0;
        for _ in 0..12 {
            let mut plan = openings[random.below(openings.len())].clone();
            // Most neighbours have the same shape, so that they come from the cache.
            for _ in 0..6 {
                let read = under_attack(&rules, Some(&plan)).filter(|it| it.too_large.is_none());
                let shown = |scenario: Scenario| {
                    let plain = Scenario {
                        resolved: String::new(),
                        has_default_reference_cost: false,
                        cells_with_default_day_rate: Vec::new(),
                        ..scenario
                    };
                    format!("{plain:?}")
                };
                n_valid += usize::from(read.is_some());
                let is_same = template
                    .lend_with_adversary(&plan.inline(), |lent| shown(lent.clone()))
                    == read.map(shown);
                assert!(is_same, "{name}: {}", plan.inline());
                plan = space.neighbour(&plan, &mut random);
            }
        }

        assert!(n_valid > 36, "{name}: {n_valid}");
    }
}
