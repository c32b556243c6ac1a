//! Suspension by a vote, the cap on suspensions, and reinstatement.

use super::*;
use folkmoot_engine::event::Reason;
use folkmoot_engine::world::Subject;

const BY_BOARD: &str = "{ body = 'board', kind = 'discipline' }";
/// The board judges without error, and all complaints are true.
const VOTED: [Edit; 5] = [
    NO_HONEST_WORK,
    ("people.trustees.context", "1"),
    ("sanctions.complaints", "{ rate = '1 per year', founded = 1 }"),
    ("sanctions.suspend", "'40 days'"),
    ("sanctions.suspend.proposed", BY_BOARD),
];
const FALSE_COMPLAINTS: Edit = ("sanctions.complaints.founded", "0");
const SLOW_KIND: Edit = (
    "decisions.operational.route",
    "[{ timelock = { delay = '20 days' } }, { vote = { body = 'board' } }]",
);

fn suspensions(run: &Run) -> Vec<(u32, PartyId)> {
    run.find(|event| if let Event::Suspended(party) = event { Some(party) } else { None })
}

/// The days on which motions on this subject had this outcome.
fn decided(run: &Run, subject: Subject, outcome: Outcome) -> Vec<u32> {
    let on_subject = |(_, motion): &(u32, ProposalId)| {
        run.world().proposals().subject()[motion.idx()] == Some(subject)
    };
    run.decided(outcome).into_iter().filter(on_subject).map(|(day, _)| day).collect()
}

/// Each suspension that has ended: the member, its first day, and the day of its reinstatement or
/// dismissal.
fn spells(run: &Run) -> Vec<(PartyId, u32, u32)> {
    let spell = |(start, party)| {
        let ends =
            run.days(|event| matches!(event, Event::Reinstated(who) | Event::Left(who, Reason::Dismissed, _) if who == party));
        let is_after = |end: &&u32| **end >= start;
        Some((party, start, *ends.iter().find(is_after)?))
    };
    suspensions(run).into_iter().filter_map(spell).collect()
}

#[test]
fn a_suspension_begins_on_the_morning_after_its_motion_passes_and_lasts_its_time() {
    let scenario = charity(&VOTED, &[]);
    let mut n_checked = 0;
    for run in runs(&scenario, 5) {
        for (party, start, end) in spells(&run) {
            assert!(
                decided(&run, Subject::Suspension(party), Outcome::Executed).contains(&(start - 1))
            );
            assert_eq!(end - start, 40);
            n_checked += 1;
        }
    }
    assert!(n_checked > 10, "{n_checked}");
}

#[test]
fn a_member_whose_suspension_is_voted_down_is_cleared() {
    let scenario = charity(&VOTED, &[FALSE_COMPLAINTS]);
    let run = Run::of(&scenario, 0);
    let cleared = run.days(|event| matches!(event, Event::Cleared(_)));
    assert!(suspensions(&run).is_empty() && !cleared.is_empty());
    assert_eq!(
        cleared.len(),
        run.decided(Outcome::Rejected).len() + run.decided(Outcome::Lapsed).len()
    );
}

#[test]
fn suspensions_above_the_cap_wait_for_the_first_day_with_room() {
    let many =
        [("sanctions.complaints.rate", "'1 per month'"), ("sanctions.suspend.proposed", "'none'")];
    let scenario =
        charity(&VOTED, &[many[0], many[1], ("sanctions.suspend.at_most", "'2 per month'")]);
    let days: Vec<_> =
        suspensions(&Run::of(&scenario, 0)).into_iter().map(|(day, _)| day).collect();
    assert!(days.len() > 20 && days.windows(3).all(|three| three[2] - three[0] == 30), "{days:?}");
}

#[test]
fn an_appeal_frees_the_innocent_and_leaves_the_guilty_suspended() {
    let at_once =
        [("sanctions.suspend.proposed", "'none'"), ("sanctions.suspend.reinstate", BY_BOARD)];
    let [guilty, innocent] =
        [&[][..], &[FALSE_COMPLAINTS]].map(|truth| charity(&VOTED, &[&at_once, truth].concat()));
    let guilty = Run::of(&guilty, 0);
    let innocent = Run::of(&innocent, 0);
    assert!(
        !spells(&guilty).is_empty()
            && spells(&guilty).iter().all(|(_, start, end)| end - start == 40)
    );
    assert!(!spells(&innocent).is_empty());
    for (party, start, end) in spells(&innocent) {
        assert!(
            end - start <= 14
                && decided(&innocent, Subject::Reinstatement(party), Outcome::Executed)
                    .contains(&end)
        );
    }
}

#[test]
fn an_appeal_is_void_once_the_suspension_has_run_out() {
    let late = [
        SLOW_KIND,
        ("sanctions.suspend.for", "'10 days'"),
        ("sanctions.suspend.reinstate", "{ body = 'board', kind = 'operational' }"),
    ];
    let scenario = charity(&VOTED, &late);
    let run = Run::of(&scenario, 0);
    assert!(!spells(&run).is_empty());
    for (party, _, end) in spells(&run) {
        assert!(decided(&run, Subject::Reinstatement(party), Outcome::Rejected).contains(&end));
    }
}

#[test]
fn the_verdict_on_a_dismissal_ends_a_suspension_or_the_motion_for_it() {
    let slow = "{ body = 'board', kind = 'operational' }";
    let fast = BY_BOARD;
    let rare = ("sanctions.complaints.rate", "'1 per 4 years'");
    for (suspension, dismissal) in [(fast, slow), (slow, fast)] {
        let edits = [
            SLOW_KIND,
            rare,
            ("sanctions.suspend.proposed", suspension),
            ("sanctions.dismiss.proposed", dismissal),
        ];
        let scenario = charity(&VOTED, &edits);
        let mut n_dismissed = 0;
        for run in runs(&scenario, 5) {
            for (day, party) in run.find(|event| {
                if let Event::Left(who, Reason::Dismissed, _) = event { Some(who) } else { None }
            }) {
                let was_suspended =
                    spells(&run).iter().any(|spell| (spell.0, spell.2) == (party, day));
                let was_voided =
                    decided(&run, Subject::Suspension(party), Outcome::Rejected).contains(&day);
                assert_eq!((was_suspended, was_voided), (suspension == fast, suspension == slow));
                n_dismissed += 1;
            }
        }
        assert!(n_dismissed > 3);
    }
}

#[test]
fn a_table_with_only_a_length_is_the_same_scenario_as_the_length() {
    let [short, long] = ["'40 days'", "{ for = '40 days' }"]
        .map(|suspend| charity(&[("sanctions.suspend", suspend)], &[]));
    assert_eq!(short.resolved, long.resolved);
}

#[test]
fn a_faulty_suspension_is_refused_with_its_reason() {
    for (suspend, reason) in [
        ("{ proposed = { body = 'board', kind = 'discipline' } }", "`for`"),
        ("{ for = '0 days', at_most = '1 per month' }", "above 0"),
        ("{ for = '9 days', at_most = '1.5 per month' }", "a whole number of suspensions"),
        ("{ for = '9 days', reinstate = { body = 'bored', kind = 'discipline' } }", "`bored`"),
        ("{ for = '9 days', propose = { body = 'board', kind = 'discipline' } }", "`proposed`"),
        ("90", "days"),
    ] {
        let problems = try_edited(CHARITY, &[("sanctions.suspend", suspend)]).expect_err(suspend);
        assert!(problems.contains(reason), "{problems}");
    }
}
