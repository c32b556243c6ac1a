//! The cells of the power balance that follow from the rules.

use crate::support::edited;
use folkmoot_analysis::report::form::{FormLine, sections_from_rules};
use folkmoot_engine::scenario::{PRESETS, Scenario};

const CLUB: &str = r#"
schema = 1
question = "Should we adopt the amendment?"
currency = "€"
horizon = "2 years"
people.members = { archetype = "community_member", count = 60, pledge = 1_000, seats = ["assembly"] }
people.trustees = { archetype = "core_team_member", count = 21, seats = ["board"] }
bodies.assembly = { kind = "stakeholder_group" }
bodies.board = { kind = "council" }
proposals.repairs = { body = "board", kind = "repair", pays = "at_once", arrivals = "6 per year", size = 500 }
decisions.repair.route = [{ council = { body = "board", approvals = 14 } }]
"#;
const ROUTE: &str = "decisions.repair.route";
const POLL: &str = r#"{ name = "poll", vote = { body = "assembly", period = "5 days" } }"#;

fn lines(sets: &[&Scenario]) -> Vec<FormLine> {
    let [_, rules] = sections_from_rules(sets);
    rules.lines
}

/// Returns the lines for the club with some edits, and with an amendment on top of those.
fn amended(now: &[(&str, &str)], amendment: &[(&str, &str)]) -> Vec<FormLine> {
    lines(&[&edited(CLUB, now), &edited(CLUB, &[now, amendment].concat())])
}

fn texts<'l>(lines: &'l [FormLine], id: &str) -> Vec<Vec<&'l str>> {
    let own = lines.iter().filter(|line| line.id == id);
    own.map(|line| line.cells.iter().map(|cell| cell.text.as_str()).collect()).collect()
}

#[test]
fn a_lower_quorum_lets_fewer_approve_and_takes_more_to_miss() {
    let now = [
        (ROUTE, r#"[{ vote = { body = "assembly" } }]"#),
        ("bodies.assembly.meets", r#"{ every = "1 month", quorum = "60%" }"#),
    ];
    let lines = amended(&now, &[("bodies.assembly.meets.quorum", r#""40%""#)]);

    assert_eq!(texts(&lines, "votes_to_approve"), [["31 of 60", "31 of 60"]]);
    assert_eq!(texts(&lines, "votes_at_lowest_turnout"), [["19 of 36", "13 of 24"]]);
    assert_eq!(texts(&lines, "votes_to_block"), [["30", "30"]]);
    assert_eq!(texts(&lines, "absences"), [["25", "37"]]);
}

#[test]
fn a_dropped_step_leaves_the_next_one_beside_itself() {
    let ballot = r#"{ name = "ballot", vote = { body = "assembly", period = "9 days", quorum = { participation = "60%" } } }"#;
    let now = edited(CLUB, &[(ROUTE, &format!("[{POLL}, {ballot}]"))]);
    let proposed = edited(CLUB, &[(ROUTE, &format!("[{ballot}]"))]);

    let lines = lines(&[&now, &proposed]);
    let steps = texts(&lines, "step");
    assert_eq!(steps[0][1], "no such step");
    let ballot =
        "31 of 60 approve (19 at the lowest turnout); 25 block by staying away, or 30 by voting";
    assert_eq!(steps[1], [ballot; 2]);
}

#[test]
fn the_smallest_ring_follows_the_signatures() {
    let alone = r#"[{ executive = { body = "board" } }]"#;
    let five = r#"[{ council = { body = "board", approvals = 5 } }]"#;
    let lines = lines(&[
        &edited(CLUB, &[]),
        &edited(CLUB, &[(ROUTE, five)]),
        &edited(CLUB, &[(ROUTE, alone)]),
    ]);

    let ring = lines.iter().find(|line| line.id == "smallest_ring").expect("the row pays");
    let sizes: Vec<_> = ring.cells.iter().map(|cell| cell.value).collect();
    assert_eq!(sizes, [Some(14.0), Some(5.0), Some(1.0)]);
}

#[test]
fn a_step_for_large_sums_does_not_stop_those_who_can_split_them() {
    let route = r#"[
        { council = { body = "board", approvals = 14 } },
        { name = "poll", when = { cost_above = 2_000 }, vote = { body = "assembly", period = "5 days" } },
    ]"#;
    let lines = amended(&[], &[(ROUTE, route)]);

    let ring = lines.iter().find(|line| line.id == "smallest_ring").expect("the row pays");
    assert_eq!([ring.cells[0].value, ring.cells[1].value], [Some(14.0); 2]);
    assert!(ring.cells[1].text.ends_with("by splitting requests"), "{}", ring.cells[1].text);
    assert_eq!(
        ring.cells[1].note,
        "without splitting it takes 45, or 15 if only one of the 60 members of the assembly votes"
    );
}

#[test]
fn a_sum_can_be_split_only_if_it_fits_the_total_on_small_sums() {
    let route = r#"[
        { when = { cost_at_most = 2_000 }, council = { body = "board", approvals = 14 } },
        { name = "poll", when = { cost_above = 2_000 }, vote = { body = "assembly", period = "5 days" } },
    ]"#;
    for (amount, can_split) in [(2_000, false), (2_001, true)] {
        let total = format!(r#"{{ amount = {amount}, per = "quarter" }}"#);
        let lines = amended(&[], &[(ROUTE, route), ("bodies.board.limit", &total)]);
        let on_large_sums = |id| &lines.iter().rfind(|line| line.id == id).expect(id).cells[1];

        let who = on_large_sums("smallest_ring");
        assert_eq!(who.value == Some(14.0), can_split, "{}", who.text);
        let limits = on_large_sums("limits_allow");
        assert_eq!(limits.note.ends_with("people: no limit"), can_split, "{}", limits.note);
    }
}

#[test]
fn a_limit_is_given_for_a_year() {
    let lines = amended(&[], &[("bodies.board.limit", r#"{ amount = 1_000, per = "quarter" }"#)]);
    let limit = lines.iter().find(|line| line.id == "limits_allow").expect("the row pays");
    assert_eq!((limit.cells[0].text.as_str(), limit.cells[1].value), ("no limit", Some(4_000.0)));
}

#[test]
fn a_review_of_instalments_is_a_step() {
    let now = [("decisions.repair.instalments", r#"{ count = 4, every = "30 days" }"#)];
    let lines = amended(&now, &[("decisions.repair.instalments.reviewed_by", r#""assembly""#)]);
    assert_eq!(
        texts(&lines, "step")[1],
        ["no such step", "31 of 60 can cancel the later instalments, if all vote"]
    );
}

#[test]
fn a_funder_leaves_in_time_only_if_the_payment_waits_out_the_notice() {
    let with_grace = format!(r#"[{POLL}, {{ timelock = {{ delay = "7 days" }} }}]"#);
    for (days, expected) in [(0, "yes"), (6, "yes"), (7, "no")] {
        let exit = format!(r#"{{ takes = "pro_rata", notice = {{ length = "{days} days" }} }}"#);
        let lines =
            amended(&[(ROUTE, &with_grace), ("exit", &exit)], &[(ROUTE, &format!("[{POLL}]"))]);
        assert_eq!(texts(&lines, "leaves_in_time"), [[expected, "no"]], "{days} days");
    }
}

#[test]
fn elected_seats_count_for_no_group() {
    let election = r#"{ by = "assembly", seats = 15, term = "1 year" }"#;
    let lines = amended(&[], &[("bodies.board.elected", election)]);
    assert_eq!(
        texts(&lines, "standing"),
        [["no vote", "elects"], ["can approve on its own", "no vote"]]
    );
}

#[test]
fn swapping_the_rule_sets_swaps_the_cells() {
    let [one, other] = [0, 1].map(|at| edited(PRESETS[at].text, &[]));
    let cells = |line: FormLine| (line.id, line.cells);

    let forward: Vec<_> = lines(&[&one, &other]).into_iter().map(cells).collect();
    let mut backward: Vec<_> = lines(&[&other, &one]).into_iter().map(cells).collect();
    backward.iter_mut().for_each(|(_, cells)| cells.reverse());
    assert_eq!(forward, backward);
}

#[test]
fn another_seed_changes_no_line() {
    let [one, other] = ["1", "2"].map(|seed| edited(PRESETS[1].text, &[("seed", seed)]));
    assert_eq!(lines(&[&one]), lines(&[&other]));
}

#[test]
fn a_referral_gives_a_standing_above_the_limit() {
    let route = r#"[
        { council = { body = "board", approvals = 14 } },
        { name = "poll", only = "escalated", vote = { body = "assembly", period = "5 days" } },
    ]"#;
    let limit = r#"{ amount = 1_000, per = "year", beyond = "poll" }"#;
    let lines = amended(&[], &[(ROUTE, route), ("bodies.board.limit", limit)]);
    assert_eq!(texts(&lines, "standing")[0], ["no vote", "above the limit: can block"]);
}
