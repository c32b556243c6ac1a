//! Who counts in an open stage when seats change hands, who stands aside, and who comes to a
//! meeting for the adversary.

use crate::engine::accountability::{Edit, Run, runs};
use crate::support::{edited, try_edited};
use folkmoot_base::rules::Ending;
use folkmoot_base::units::{PartyId, ProposalId};
use folkmoot_engine::event::{Ballot, Event, Outcome};

/// Two of three must sign. One signs everything at once, and is sent away on day 20.
const SAFE: &str = r#"
schema = 1
question = "Whose signature counts?"
horizon = "60 days"
vigilance.signs_within = "1 year"
[people.quick]
archetype = "domain_expert"
count = 1
seats = ["safe"]
exit_threshold = -999
attention = 20
tokens = 1
[people.slow]
archetype = "domain_expert"
count = 2
seats = ["safe"]
exit_threshold = -999
attention = 0.05
alone = true
tokens = 1
[people.staff]
archetype = "domain_expert"
count = 1
seats = ["office"]
exit_threshold = -999
pledge = 10_000_000
[bodies.safe]
kind = "council"
[bodies.office]
kind = "council"
[proposals.bills]
body = "office"
kind = "payments"
pays = "at_once"
arrivals = "1 per day"
merit = 3
size = 1_000
[[decisions.payments.route]]
council = { body = "safe", approvals = 2 }
[changes.removed]
at = "20 days"
does = [{ leaves = { group = "quick" } }]
"#;

/// Five directors, who are all replaced on day 100. The host's two employees and a signing officer
/// with a deputy are appointed.
const ASSOCIATION: &str = r#"
schema = 1
question = "Who decides waiting business?"
horizon = "190 days"
[people.officer]
archetype = "domain_expert"
count = 1
seats = ["signer", "committee"]
exit_threshold = -999
[people.vice]
archetype = "domain_expert"
count = 1
seats = ["signer", "vice", "committee"]
exit_threshold = -999
[people.host]
archetype = "domain_expert"
count = 2
seats = ["committee"]
exit_threshold = -999
[people.members]
archetype = "community_representative"
count = 10
seats = ["members", "board"]
exit_threshold = -999
pledge = 100_000
attention = 0.05
[bodies.members]
kind = "stakeholder_group"
[bodies.board]
kind = "council"
meets = { every = "60 days", attendance = "100%" }
elected = { by = "members", seats = 5, term = "100 days", terms = 1, ballot = "block" }
[bodies.committee]
kind = "council"
meets = { every = "30 days", attendance = "100%" }
[bodies.vice]
kind = "council"
[bodies.signer]
kind = "council"
[proposals.policies]
body = "signer"
kind = "policy"
arrivals = "2 per week"
merit = 3
size = 0
[[decisions.policy.route]]
vote = { body = "board" }
"#;

const ROUTE: &str = "decisions.policy.route";

fn voters(run: &Run, proposal: ProposalId) -> Vec<(u32, PartyId)> {
    run.find(|event| {
        if let Event::Voted(party, on, _) = event {
            (on == proposal).then_some(party)
        } else {
            None
        }
    })
}

/// Proposals that pass after day 20 with fewer than two ballots in favour from those who stayed.
fn n_passed_by_the_former_signer(edits: &[Edit]) -> usize {
    let count = |run: Run| {
        let passed = run.find(|event| {
            if let Event::StageEnded(proposal, _, Ending::Pass) = event {
                Some(proposal)
            } else {
                None
            }
        });
        let n_sitting = |proposal| {
            run.days(
                |event| matches!(event, Event::Voted(party, on, Ballot::Yes) if on == proposal && run.group(party) == "slow"),
            )
            .len()
        };
        assert!(passed.iter().any(|(day, _)| *day > 20));
        passed.iter().filter(|(day, proposal)| *day > 20 && n_sitting(*proposal) < 2).count()
    };
    runs(&edited(SAFE, edits), 3).map(count).sum()
}

#[test]
fn the_approval_of_a_former_signer_lapses_unless_the_council_keeps_it() {
    assert_eq!(n_passed_by_the_former_signer(&[]), 0);
    assert!(
        n_passed_by_the_former_signer(&[(
            "decisions.payments.route.council.council.keeps_approvals",
            "true"
        )]) > 10
    );
}

#[test]
fn a_token_vote_keeps_its_record_date() {
    let scenario = edited(
        SAFE,
        &[(
            "decisions.payments.route",
            "[{ vote = { body = 'safe', weight = 'tokens', period = '9 days' } }]",
        )],
    );
    let run = Run::of(&scenario, 0);
    assert_eq!(run.days(|event| matches!(event, Event::BallotLapsed(..))).len(), 0);
    let ended =
        run.find(
            |event| if let Event::TookPart(_, _, entitled) = event { Some(entitled) } else { None },
        );
    assert!(ended.iter().any(|(day, entitled)| *day > 21 && *entitled == 3), "{ended:?}");
}

#[test]
fn a_new_board_decides_what_the_old_one_left_and_the_old_one_no_longer_acts() {
    for stage in [
        "{ vote = { body = 'board' } }",
        "{ consent = { body = 'board' } }",
        "{ council = { body = 'board', approvals = 3 }, at = 'meeting' }",
        "{ council = { body = 'board', approvals = 3 }, at = 'any_day' }",
        "{ vote = { body = 'board', period = '40 days' } }",
    ] {
        for alone in ["true", "false"] {
            let scenario = edited(
                ASSOCIATION,
                &[
                    (ROUTE, &format!("[{stage}]")),
                    ("people.members.alone", alone),
                    ("vigilance.signs_within", "1 year"),
                ],
            );
            let run = Run::of(&scenario, 0);
            let elected =
                run.find(
                    |event| if let Event::Elected(party, _) = event { Some(party) } else { None },
                );
            let submitted = run.find(|event| {
                if let Event::Submitted(proposal) = event { Some(proposal) } else { None }
            });
            let waiting = submitted.iter().filter(|(day, _)| *day < 100);
            let late: Vec<_> = waiting
                .flat_map(|(_, proposal)| voters(&run, *proposal))
                .filter(|(day, _)| *day >= 100)
                .collect();
            assert!(late.len() > 5, "{stage}: {late:?}");
            assert!(
                late.iter().all(|(_, party)| elected.contains(&(100, *party))),
                "{stage}: {late:?}"
            );
            let outcomes = run.world().proposals().outcome();
            let is_open = |(day, proposal): &(u32, ProposalId)| {
                *day < 100 && outcomes[proposal.idx()].is_none()
            };
            assert!(stage.contains("any_day") || !submitted.iter().any(is_open), "{stage}");
        }
    }
}

#[test]
fn a_recused_group_has_no_voting_power() {
    let groups = |recuse: &str| {
        let scenario = edited(
            ASSOCIATION,
            &[(ROUTE, &format!("[{{ vote = {{ body = 'committee' }}, recuse = {recuse} }}]"))],
        );
        let run = Run::of(&scenario, 0);
        let mut all: Vec<_> = voters(&run, ProposalId(0))
            .iter()
            .map(|(_, party)| run.group(*party).to_owned())
            .collect();
        all.dedup();
        all
    };
    assert_eq!(groups("{ group = 'host' }"), ["officer", "vice"]);
    assert_eq!(groups("[{ group = 'vice' }, { group = 'officer' }]"), ["host"]);
    assert_eq!(groups("['proposer', { group = 'host' }]").len(), 1);
    let error = try_edited(
        ASSOCIATION,
        &[(ROUTE, "[{ vote = { body = 'committee' }, recuse = { group = 'hots' } }]")],
    )
    .map(drop);
    assert!(error.as_ref().is_err_and(|error| error.contains("`host`")), "{error:?}");
}

#[test]
fn a_meeting_from_which_all_stand_aside_lets_the_proposal_lapse() {
    let route = "[{ vote = { body = 'committee' }, recuse = [{ group = 'officer' }, { group = 'vice' }, 'proposer'] }]";
    let scenario = edited(ASSOCIATION, &[(ROUTE, route), ("people.host.seats", "['members']")]);
    let run = Run::of(&scenario, 0);
    assert_eq!(run.decided(Outcome::Lapsed).len(), run.world().proposals().outcome().len());
}

#[test]
fn a_deputy_decides_where_the_holder_stands_aside() {
    let route = (ROUTE, "[{ executive = { body = 'signer' }, recuse = 'proposer' }]");
    let deciders = |edits: &[Edit]| {
        let scenario = edited(ASSOCIATION, edits);
        let run = Run::of(&scenario, 0);
        let ballots = run.find(|event| {
            if let Event::Voted(party, proposal, _) = event {
                Some((party, proposal))
            } else {
                None
            }
        });
        let own = ballots
            .iter()
            .filter(|(_, (_, proposal))| run.group(run.proposer(*proposal)) == "officer");
        own.map(|(_, (party, _))| run.group(*party).to_owned()).collect::<Vec<_>>()
    };
    assert_eq!(deciders(&[route]), [""; 0]);
    let with_deputy = deciders(&[route, ("bodies.signer.deputy", "'vice'")]);
    assert!(
        with_deputy.len() > 10 && with_deputy.iter().all(|group| group == "vice"),
        "{with_deputy:?}"
    );
}

#[test]
fn insiders_attend_the_meetings_that_matter_to_their_plan() {
    let n_insiders_voting = |plan: &str, is_theft: bool| {
        let edits = [
            ("bodies.members.meets", "{ every = '60 days', attendance = '10%' }"),
            (ROUTE, "[{ vote = { body = 'members' } }]"),
            ("decisions.operational", "{ route = [{ vote = { body = 'members' } }] }"),
            (
                "adversary",
                &format!("{{ insiders = {{ group = 'members', seats = 4 }}, plan = [{plan}] }}"),
            ),
            ("captured.drained_above", "'10%'"),
        ];
        let scenario = edited(ASSOCIATION, &edits);
        let count = |run: Run| {
            let first = run
                .world()
                .proposals()
                .adversary()
                .iter()
                .position(|is_own| *is_own == is_theft)
                .expect("there is one");
            voters(&run, ProposalId::at(first))
                .iter()
                .filter(|(_, party)| run.is_insider(*party))
                .count()
        };
        runs(&scenario, 4).map(count).collect::<Vec<_>>()
    };
    assert_eq!(
        n_insiders_voting(
            "{ self_deal = { sum = 1_000, diverted = '100%', every = '1 year' } }",
            true
        ),
        [4; 4]
    );
    assert_eq!(n_insiders_voting("{ obstruct = {} }", false), [4; 4]);
}

#[test]
fn a_stage_can_have_a_quorum_of_its_own() {
    let n_decided = |usual: &str, own: &str| {
        let meets = format!("{{ every = '30 days', attendance = '50%', quorum = '{usual}' }}");
        let route = format!("[{{ vote = {{ body = 'members' }}{own} }}]");
        let scenario = edited(ASSOCIATION, &[("bodies.members.meets", &meets), (ROUTE, &route)]);
        Run::of(&scenario, 0).days(|event| matches!(event, Event::Decided(..))).len()
    };
    let without_quorum = n_decided("0%", "");
    assert!(without_quorum > 20);
    assert_eq!(n_decided("100%", ""), 0);
    assert_eq!(n_decided("100%", ", meeting_quorum = '0%'"), without_quorum);
    assert_eq!(n_decided("0%", ", meeting_quorum = '100%'"), 0);
}

/// The board's elections on day 100 need the consent of the committee, which meets on days 119, 149
/// and 179.
fn with_confirmation(more: &[Edit]) -> folkmoot_engine::scenario::Scenario {
    let common = [
        ("decisions.appointment", "{ route = [{ vote = { body = 'committee' } }] }"),
        ("bodies.board.elected.confirmed", "{ body = 'committee', kind = 'appointment' }"),
    ];
    edited(ASSOCIATION, &[&common, more].concat())
}

fn days_of_taking_office(run: &Run) -> Vec<u32> {
    run.days(|event| matches!(event, Event::Elected(..)))
}

#[test]
fn a_winner_takes_the_seat_only_once_confirmed() {
    let scenario = with_confirmation(&[]);
    let run = Run::of(&scenario, 0);
    assert_eq!(days_of_taking_office(&run), [[0; 5], [119; 5]].concat());
    assert_eq!(
        run.days(|event| matches!(event, Event::SteppedDown(..))),
        [100; 5],
        "they are at their term limit"
    );
}

#[test]
fn outgoing_holders_who_stood_again_stay_until_they_are_replaced() {
    let scenario = with_confirmation(&[
        ("bodies.board.elected.terms", "3"),
        ("bodies.board.meets.every", "'10 days'"),
    ]);
    let run = Run::of(&scenario, 0);
    let board = run.find(|event| {
        if let Event::Met(body, present, _) = event {
            (body.idx() == 1).then_some(present)
        } else {
            None
        }
    });
    assert!(board.len() == 19 && board.iter().all(|(_, present)| *present == 5), "{board:?}");
    assert_eq!(days_of_taking_office(&run), [[0; 5], [119; 5]].concat());
}

#[test]
fn the_runner_up_is_put_forward_when_a_winner_is_refused() {
    // No motion can pass, so each of the five seats tries two of the ten.
    let scenario = with_confirmation(&[
        ("bodies.board.elected.terms", "3"),
        ("bodies.board.elected.by_election", "none"),
        (
            "decisions.appointment",
            "{ route = [{ vote = { body = 'committee' }, on_pass = 'reject' }] }",
        ),
    ]);
    let run = Run::of(&scenario, 0);
    let subjects = run.world().proposals().subject();
    let moved = run.days(
        |event| matches!(event, Event::Submitted(motion) if subjects[motion.idx()].is_some()),
    );
    assert_eq!(moved, [[100; 5], [120; 5]].concat());
    assert_eq!(days_of_taking_office(&run), [0; 5]);
    assert_eq!(run.days(|event| matches!(event, Event::SteppedDown(..))).len(), 5);
}

#[test]
fn a_deputy_is_called_in_when_the_last_member_with_voting_power_leaves() {
    // In some runs the board is the officer and one recused employee.
    let scenario = edited(
        ASSOCIATION,
        &[
            ("people.members.seats", "['members']"),
            ("people.officer.seats", "['signer', 'board']"),
            ("people.host.seats", "['committee', 'board']"),
            ("people.vice.seats", "['vice', 'board']"),
            (
                "bodies.board.elected",
                "{ by = 'members', seats = 2, term = '1 year', ballot = 'single' }",
            ),
            ("bodies.board.deputy", "'vice'"),
            (
                ROUTE,
                "[{ council = { body = 'board', approvals = 1 }, at = 'meeting', recuse = { group = 'host' } }]",
            ),
            (
                "changes.resignation",
                "{ at = '30 days', does = [{ leaves = { group = 'officer' } }] }",
            ),
        ],
    );
    let mut n_called_in = 0;
    for run in runs(&scenario, 12) {
        assert_eq!(run.days(|event| matches!(event, Event::TookPart(_, _, 0))).len(), 0);
        n_called_in += run
            .days(|event| matches!(event, Event::Deputised(_, ProposalId(0))))
            .iter()
            .filter(|day| **day >= 30)
            .count();
    }
    assert!(n_called_in > 0);
}

#[test]
fn nobody_who_is_confirmed_again_steps_down_in_between() {
    let scenario = with_confirmation(&[
        ("bodies.board.elected.terms", "3"),
        ("people.members.turnout", "'50%'"),
    ]);
    for run in runs(&scenario, 8) {
        let gone =
            run.find(
                |event| if let Event::SteppedDown(party, _) = event { Some(party) } else { None },
            );
        let elected =
            run.find(|event| if let Event::Elected(party, _) = event { Some(party) } else { None });
        assert!(
            elected.len() == 10 && gone.iter().all(|left| !elected.contains(left)),
            "{gone:?} {elected:?}"
        );
    }
}

#[test]
fn a_board_that_confirms_its_own_members_and_can_be_emptied_gets_a_warning() {
    let route = "[[decisions.appointment.route]]\nvote = { body = 'board' }";
    let text = ASSOCIATION
        .replace("terms = 1,", "terms = 1, confirmed = { body = 'board', kind = 'appointment' },")
        + route;
    let is_warned = |text: &str| {
        let (_, warnings) = folkmoot_engine::scenario::Scenario::parse_with("test", text, &[])
            .expect("it is valid");
        warnings.iter().any(|warning| format!("{warning:?}").contains("stays empty for good"))
    };
    assert!(is_warned(&text) && !is_warned(&text.replace("terms = 1,", "")));
}

#[test]
fn those_who_decide_bring_a_motion_that_its_own_body_cannot() {
    let scenario = edited(
        ASSOCIATION,
        &[
            ("decisions.removal", "{ route = [{ vote = { body = 'committee' } }] }"),
            ("bodies.vice.removal", "{ body = 'vice', kind = 'removal' }"),
            ("bodies.vice.complaints", "{ rate = '1 per month' }"),
        ],
    );
    let run = Run::of(&scenario, 0);
    let subjects = run.world().proposals().subject();
    let motion = subjects.iter().position(Option::is_some).expect("a complaint leads to a motion");
    assert_eq!(run.group(run.proposer(ProposalId::at(motion))), "officer");
}
