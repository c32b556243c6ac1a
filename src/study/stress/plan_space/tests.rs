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
