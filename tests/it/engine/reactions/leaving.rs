//! Members leave over thefts, and not by chance.

use super::{Edit, HONEST, mean};
use crate::engine::accountability::Run;
use crate::engine::random;
use crate::support::{edited, parse, try_edited};
use folkmoot_engine::event::{Event, Reason};
use folkmoot_engine::scenario::{LeavesOver, Scenario};

const PARTNERS: &str = r#"
schema   = 1
question = "Do the dues cover the work?"
horizon  = "5 years"

treasury        = { balance = 40_000, costs = { amount = 42_000, every = "1 month" } }
people.partners = { archetype = "institutional_funder", count = 3, dues = { amount = 20_000, every = "1 month" }, seats = ["board"] }
bodies.board    = { kind = "council", meets = { every = "3 months", quorum = "50%" } }
cells.staff     = { members = 8, work = { arrivals = "2 per month", size = 8_000 } }

decisions.operational.route = [{ vote.body = "board" }]
"#;

const RAID: &str = r#"
schema   = 1
question = "Can the members leave before a raid is paid?"
horizon  = "180 days"

people.members  = { archetype = "domain_expert", count = 20, seats = ["assembly"], tokens = 100, pledge = 10_000, trust = 0.5 }
people.raider   = { archetype = "community_member", count = 1, seats = ["assembly"], tokens = 3_000 }
bodies.assembly = { kind = "community" }

decisions.operational.route = [
    { vote = { body = "assembly", period = "7 days", weight = "tokens" } },
    { timelock.delay = "14 days" },
]

exit      = { takes = "pro_rata", notice.length = "3 days" }
adversary = { insiders = { group = "raider", seats = 1 }, plan = [{ self_deal = { share_of_pool = "60%", every = "5 years", from = "60 days" } }] }
"#;

const PETTY_THEFT: Edit = (
    "adversary",
    "{ insiders = { group = 'staff', seats = 1 }, merit = 2, \
     plan = [{ self_deal = { sum = 500, diverted = '20%', every = '5 years' } }] }",
);

#[test]
fn the_money_of_content_partners_lasts_unless_they_may_leave_over_anything() {
    let runs_out = |edits: &[Edit]| mean(&edited(PARTNERS, edits), "ended_without_money", 40);
    assert!(runs_out(&[]) <= 0.05);
    assert!(runs_out(&[PETTY_THEFT]) <= 0.05);
    assert!(runs_out(&[PETTY_THEFT, ("people.partners.trust", "0")]) <= 0.05);
    assert!(runs_out(&[("people.partners.leaves_over", "anything")]) >= 0.2);
}

#[test]
fn members_flee_a_raid() {
    let stolen = |edits: &[Edit]| mean(&edited(RAID, edits), "drained_share", 10);
    assert!(stolen(&[]) <= 0.1);
    assert!(stolen(&[("people.members.exit_threshold", "-99")]) >= 0.5);
}

#[test]
fn only_a_stated_threshold_lets_a_group_leave_over_anything() {
    let cases: [(&[Edit], LeavesOver); 5] = [
        (&[], LeavesOver::Theft),
        (&[("exit.takes", "pro_rata"), ("people.partners.ideal", "[1]")], LeavesOver::Theft),
        (&[("people.partners.exit_threshold", "0")], LeavesOver::Anything),
        (&[("people.partners.renewal", "0")], LeavesOver::Anything),
        (
            &[("people.partners.renewal", "0"), ("people.partners.leaves_over", "theft")],
            LeavesOver::Theft,
        ),
    ];
    for (edits, expected) in cases {
        assert_eq!(edited(PARTNERS, edits).groups[0].leaves_over, expected, "{edits:?}");
    }
}

#[test]
fn varying_a_threshold_of_a_resolved_scenario_does_not_switch_what_members_leave_over() {
    let varied = edited(&parse(PARTNERS).resolved, &[("people.partners.exit_threshold", "0.3")]);
    assert_eq!(varied.groups[0].leaves_over, LeavesOver::Theft);
}

/// Returns an honest variant of a scenario without protests or recalls, in which all groups have
/// these keys; `None` if that is not valid.
fn with_all_groups(rules: &Scenario, keys: &[Edit]) -> Option<Scenario> {
    let mut edits = vec![("protest".to_owned(), "none")];
    for body in rules.bodies.iter().filter(|body| body.elected.is_some()) {
        edits.push((format!("bodies.{}.elected.recall", body.name), "none"));
    }
    for group in &rules.groups {
        let is_cell = rules.cells.iter().any(|cell| cell.name == group.name);
        let name = &group.name;
        let table = if is_cell { format!("cells.{name}.people") } else { format!("people.{name}") };
        edits.extend(keys.iter().map(|(key, value)| (format!("{table}.{key}"), *value)));
    }

    let edits = edits.iter().map(|(path, value)| (path.as_str(), *value));
    try_edited(&rules.resolved, &edits.chain(HONEST).collect::<Vec<_>>()).ok()
}

#[test]
fn without_a_theft_no_threshold_moves_a_group_that_leaves_over_thefts() {
    let is_by_choice = |event| match event {
        Event::GaveNotice(_, reason) => reason != Reason::Planned,
        Event::Skipped(_) => true,
        _ => false,
    };

    let mut n_restless = 0;
    for number in 0..40 {
        let rules = parse(&random::static_scenario(number));
        let variant = |leaves_over, level| {
            let keys =
                [("leaves_over", leaves_over), ("exit_threshold", level), ("renewal", level)];
            with_all_groups(&rules, &keys)
        };
        let [Some(loyal), Some(touchy), Some(restless)] =
            [variant("theft", "-9"), variant("theft", "9"), variant("anything", "9")]
        else {
            continue;
        };

        let run = Run::of(&touchy, 0);
        assert_eq!(run.days(is_by_choice), [0; 0], "scenario {number}");
        assert_eq!(run.events, Run::of(&loyal, 0).events, "scenario {number}");
        n_restless += u32::from(!Run::of(&restless, 0).days(is_by_choice).is_empty());
    }
    assert!(n_restless >= 20, "{n_restless}");
}
