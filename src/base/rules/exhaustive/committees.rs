//! Exhaustive tests of councils of committees: three groups of two seats, acting in any order.

use crate::rules::fixture::{ballots, quiet, seats};
use crate::rules::{Council, Facts, GroupFacts, Rule, Verdict};

/// What each group has said so far: in favour, otherwise.
type Votes = [(u32, u32); 3];

const SEATS: u32 = 2;

fn verdict(rule: &Council, said: Votes, tabled: bool) -> Verdict {
    let group = |(yes, no)| GroupFacts {
        electorate: seats(SEATS),
        approvals: seats(yes),
        refusals: seats(no),
        ..GroupFacts::default()
    };
    let groups = said.map(group);
    let (yes, no) = said.iter().fold((0, 0), |all, group| (all.0 + group.0, all.1 + group.1));
    rule.verdict(&Facts {
        count: ballots(yes, no, 0),
        groups: &groups,
        tabled,
        ..quiet(seats(3 * SEATS))
    })
}

/// Returns every state that one more ballot can lead to.
fn next(said: Votes) -> Vec<Votes> {
    let open = (0..3).filter(|group| said[*group].0 + said[*group].1 < SEATS);
    let speak = |group: usize, yes: u32| {
        let mut after = said;
        after[group] = (said[group].0 + yes, said[group].1 + 1 - yes);
        after
    };
    open.flat_map(|group| [speak(group, 1), speak(group, 0)]).collect()
}

#[test]
fn every_path_of_a_council_of_committees_ends_as_all_its_continuations_would() {
    for (approvals, committees) in
        (1..=SEATS).flat_map(|approvals| (1..=3).map(move |committees| (approvals, committees)))
    {
        let rule = Council { committees: Some(committees), ..Council::of(approvals) };
        let states = super::explore([(0, 0); 3], |said| {
            stays(&rule, *said);
            next(*said)
        });
        assert_eq!(
            states,
            6 * 6 * 6,
            "nobody, one or two of each group have spoken, in favour or not"
        );
    }
}

/// What has passed or is blocked stays so whatever is said after it; what all have spoken on is
/// decided.
fn stays(rule: &Council, said: Votes) {
    let now = verdict(rule, said, false);
    let after = next(said);
    assert!(now != Verdict::Open || !after.is_empty(), "all have spoken: {rule:?} {said:?}");
    assert!(
        now == Verdict::Open || after.iter().all(|after| verdict(rule, *after, false) == now),
        "{rule:?} {said:?}"
    );
    assert_ne!(verdict(rule, said, true), Verdict::Open, "a meeting settles it");
}
