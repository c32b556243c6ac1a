//! Laws on the changed rows and the sides of a comparison. They need no run.

use super::assert_silent;
use super::edits::{ALL, OF_RIGHTS};
use super::twins::{
    TIERED_FUND, Twin, cut_row, idle_parts, many_scenarios, members_singly, rewritten, shapes,
    token_gifts, twin_of,
};
use crate::support::{edited, parse};
use folkmoot_analysis::power::{Side, SideRole};
use folkmoot_analysis::report::form::{Standing, Subject, sections_from_rules};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::AuthorityTable;
use std::collections::BTreeSet;
use toml::Table;

/// Applies a law to some scenarios. It returns `None` for one that it cannot check.
#[track_caller]
pub fn assert_law(
    scenarios: &[(String, Scenario)],
    at_least: usize,
    law: &dyn Fn(&Scenario) -> Option<Vec<String>>,
) {
    let checked: Vec<_> =
        scenarios.iter().filter_map(|(name, it)| Some((name.clone(), law(it)?))).collect();
    assert!(checked.len() >= at_least, "only {} scenarios were checked", checked.len());
    assert_silent(checked.into_iter());
}

fn ids(sets: &[&Scenario]) -> BTreeSet<String> {
    let describe = |side: Side| {
        let groups = BTreeSet::from_iter(&side.groups);
        format!("{} {groups:?}: {} {}", side.id, side.shows_stopping, side.shows_leaving)
    };
    Side::all_of(sets).into_iter().map(describe).collect()
}

fn differences<T: PartialEq + std::fmt::Debug>(one: &T, other: &T) -> Vec<String> {
    if one == other { Vec::new() } else { vec![format!("{one:?} became {other:?}")] }
}

fn cut_faults(scenario: &Scenario) -> Option<Vec<String>> {
    let twin = twin_of(scenario, cut_row)?;
    let scenario = &rewritten(scenario);
    let sets = [scenario, &twin];

    let mut faults = differences(&ids(&[scenario]), &ids(&[&twin]));
    let table = AuthorityTable::of(&sets);
    let changed = table.rows.iter().filter(|row| row.is_ever_changed());
    faults.extend(changed.map(|row| format!("{} has changed", row.label())));

    let [changes, _] = sections_from_rules(&sets);
    let rows = changes.lines.iter().filter(|line| line.id == "row");
    faults.extend(rows.map(|line| format!("{} | {}", line.cells[0].text, line.cells[1].text)));
    Some(faults)
}

/// Compares the number of people in each released role.
fn role_faults(scenario: &Scenario, twin: Twin) -> Option<Vec<String>> {
    let twin = twin_of(scenario, twin)?;
    let [before, after] = [scenario, &twin].map(|set| {
        let sides = Side::all_of(&[set]).into_iter().filter(|side| side.role != SideRole::Groups);
        sides.map(|side| (side.role, side.members, side.shows_stopping)).collect::<Vec<_>>()
    });
    Some(differences(&before, &after))
}

fn assert_twins(scenarios: &[(String, Scenario)], at_least: usize) {
    assert_law(scenarios, at_least, &cut_faults);
    for twin in [members_singly, token_gifts, idle_parts] {
        assert_law(scenarios, at_least, &|it| role_faults(it, twin));
    }
}

/// Returns a scenario under each single edit of its dearest kind that is valid.
fn amendments(scenario: &Scenario) -> Vec<(&'static str, Scenario)> {
    let Some(source) = scenario.dearest_source() else { return Vec::new() };
    let kind = &scenario.kinds[scenario.sources[source.idx()].kind.idx()].name;

    let mut all = Vec::new();
    for (name, edit) in ALL.iter().chain(&OF_RIGHTS) {
        let mut rules: Table = scenario.resolved.parse().expect("it is TOML");
        if edit(&mut rules, kind).is_some() {
            all.extend(Scenario::parse("amended", &rules.to_string()).ok().map(|it| (*name, it)));
        }
    }
    all
}

/// Checks that the order of two rule sets changes no side, and that a group which the form shows
/// to gain or lose the power to block is on a side whose right has changed.
fn comparison_faults(scenario: &Scenario, amended: &Scenario) -> Vec<String> {
    let sets = [scenario, amended];
    let mut faults = differences(&ids(&sets), &ids(&[amended, scenario]));

    let table = AuthorityTable::of(&sets);
    let changed: Vec<_> = table.rows.iter().filter(|row| row.is_ever_changed()).collect();
    if changed.is_empty() || changed.iter().any(|row| !row.pays) {
        return faults;
    }

    let sides = Side::all_of(&sets);
    let [_, rules] = sections_from_rules(&sets);
    for line in rules.lines.iter().filter(|line| matches!(line.about[..], [Subject::Group(_), ..]))
    {
        let [Some(now), Some(then)] = [0, 1].map(|at| line.cells[at].standing) else { continue };
        let moves =
            (now == Standing::CanBlock && then < now) || (then == Standing::CanBlock && now < then);
        if moves && !sides.iter().any(|side| side.shows_stopping && side.has_changed_right) {
            faults
                .push(format!("{} can block under one rule set, and no side shows it", line.label));
        }
    }
    faults
}

fn assert_comparisons(scenarios: &[(String, Scenario)], stride: usize) {
    assert_law(scenarios, scenarios.len() / 2, &|scenario| {
        let mut faults = Vec::new();
        for (name, amended) in amendments(scenario).into_iter().step_by(stride) {
            let own = comparison_faults(scenario, &amended);
            faults.extend(own.into_iter().map(|fault| format!("{name}: {fault}")));
        }
        Some(faults)
    });
}

#[test]
fn a_twin_has_the_same_rules_and_a_trifle_changes_no_side() {
    assert_twins(&shapes(), 3);
}

#[test]
#[ignore = "slow"]
fn twins_and_trifles_change_nothing_in_any_shipped_or_random_scenario() {
    assert_twins(&many_scenarios(), 30);
}

#[test]
#[ignore = "gate"]
fn a_power_to_block_that_moves_has_a_side_whatever_the_order_of_the_rule_sets() {
    assert_comparisons(&shapes(), 1);
}

#[test]
#[ignore = "slow"]
fn the_laws_of_the_sides_hold_for_any_shipped_or_random_scenario() {
    assert_comparisons(&many_scenarios(), 5);
}

/// Returns the ids of the sides whose rights an amendment of the tiered fund changes.
fn changed_sides(edits: &[(&str, &str)]) -> Vec<String> {
    let sets = [parse(TIERED_FUND), edited(TIERED_FUND, edits)];
    let sides = Side::all_of(&[&sets[0], &sets[1]]).into_iter();
    sides.filter(|side| side.shows_stopping && side.has_changed_right).map(|side| side.id).collect()
}

#[test]
fn the_holders_of_a_changed_right_are_a_side_and_so_is_one_who_can_block_alone() {
    const LARGE: &str = "decisions.grant.route.large.optimistic";
    let quorum = "bodies.board.meets.quorum";

    assert_eq!(changed_sides(&[(&format!("{LARGE}.window"), "14 days")]), ["funders"]);
    assert_eq!(
        changed_sides(&[(&format!("{LARGE}.objections.seats"), "1")]),
        ["funders", "one_of_funders"]
    );
    assert_eq!(changed_sides(&[("bodies.board.meets.attendance", "50%")]), [""; 0]);

    // The trustees can outvote the others anyway, but now each member can also stay away.
    assert_eq!(changed_sides(&[(quorum, "100%")]), ["staff", "one_of_trustees"]);
}

#[test]
fn a_group_that_gains_the_power_to_stay_away_is_a_side_and_can_block() {
    let seats = |n_trustees| {
        edited(
            TIERED_FUND,
            &[
                ("bodies.board.meets.quorum", "75%"),
                ("people.chair.count", "8"),
                ("people.trustees.count", n_trustees),
            ],
        )
    };
    let sets = [seats("3"), seats("4")];
    let sets = [&sets[0], &sets[1]];
    assert!(Side::all_of(&sets).iter().any(|side| side.id == "of_trustees" && side.shows_stopping));

    let [_, rules] = sections_from_rules(&sets);
    let trustees = Subject::Group("trustees".to_owned());
    let line = rules.lines.iter().find(|line| line.about.contains(&trustees)).expect("they vote");
    let standings = [0, 1].map(|at| line.cells[at].standing);
    assert_eq!(standings, [Some(Standing::Votes), Some(Standing::CanBlock)]);
    assert!(rules.lines.iter().any(|line| line.cells[1].text == "4" && line.id == "absences"));
}

#[test]
fn staying_away_blocks_unless_a_second_call_or_a_referral_decides() {
    let meeting = [("bodies.board.meets.quorum", "100%")];
    let second_call = [("bodies.board.meets.reconvene", "{ after = \"7 days\", quorum = \"0%\" }")];
    let lapse = ("decisions.grant.route.board.lapses_after", "30 days");
    let referral = [lapse, ("decisions.grant.route.board.on_lapse", "continue")];

    for (edits, can_block) in
        [(&[][..], true), (&[lapse], true), (&second_call, false), (&referral, false)]
    {
        let scenario = edited(TIERED_FUND, &[&meeting, edits].concat());
        let [_, rules] = sections_from_rules(&[&scenario]);
        let chair = Subject::Group("chair".to_owned());
        let line = rules.lines.iter().find(|line| line.about.contains(&chair)).expect("it votes");
        assert_eq!(line.cells[0].text.contains("can block"), can_block, "{edits:?}");
    }
}

#[test]
fn a_clause_on_money_changes_the_rows_whose_requests_it_binds() {
    let base = parse(TIERED_FUND);
    for (edit, kinds) in [
        (("bodies.desk.wallet.amount", "500"), &["bill"][..]),
        (("bodies.board.wallet", "{ amount = 90_000, every = \"90 days\" }"), &["grant", "grant"]),
        (("treasury.reserve", "100_000"), &["bill", "grant", "grant"]),
    ] {
        let table = AuthorityTable::of(&[&base, &edited(TIERED_FUND, &[edit])]);
        let changed = table.rows.iter().filter(|row| row.is_ever_changed());
        let mut changed: Vec<&str> = changed.map(|row| row.kind.as_str()).collect();
        changed.sort_unstable();
        assert_eq!(changed, kinds, "{edit:?}");
    }
}

#[test]
fn a_limit_of_a_team_changes_the_rows_on_which_others_decide() {
    let text = include_str!("../../../../../scenarios/partnership.toml");
    let capped = edited(text, &[("cells.research.limit", "{ request = 20_000 }")]);
    let [changes, _] = sections_from_rules(&[&parse(text), &capped]);
    assert_eq!(changes.notes[0], "The change applies to requests.");
}

#[test]
fn a_new_tier_shows_only_what_is_new_in_it() {
    let judged =
        ["small", "large"].map(|it| format!("decisions.grant.route.{it}.optimistic.judged_by"));
    let mut edits = judged.iter().map(|path| (path.as_str(), "other_members")).collect::<Vec<_>>();
    let before = edited(TIERED_FUND, &edits);

    let tier = r#"{ name = "top", when.cost_above = 25_000, optimistic = { body = "funders", window = "14 days", objections.seats = 2, judged_by = "other_members" } }"#;
    edits.extend([
        ("decisions.grant.route.large.when.cost_at_most", "25_000"),
        ("decisions.grant.route.+", tier),
    ]);
    let [changes, _] = sections_from_rules(&[&before, &edited(TIERED_FUND, &edits)]);

    let [line] = &changes.lines[..] else { panic!("one row changes: {changes:?}") };
    let marked = line.cells[1].clauses.iter().filter(|it| it.is_changed).map(|it| it.text.as_str());
    assert_eq!(
        marked.collect::<Vec<_>>(),
        ["Then the funders have 14 days to object, and two objections can stop the request."]
    );
}
