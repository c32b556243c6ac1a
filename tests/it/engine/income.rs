//! An association that lives on dues or income, and whose treasurer may be a thief.

use crate::engine::accountability::{Edit, Run, money, runs, values};
use crate::support::{Place, code, edited, stderr, stdout, try_edited};
use folkmoot_base::units::{BodyId, Money, PartyId};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::{Event, Means};
use folkmoot_engine::scenario::Scenario;

/// Twenty members pay twelve times 60, which makes 14 400. The treasurer changes every 100 days,
/// and signs alone.
const ASSOCIATION: &str = r#"
schema = 1
question = "Can an association live on its dues?"
horizon = "360 days"
[people.members]
archetype = "community_representative"
count = 20
seats = ["members", "treasurer"]
exit_threshold = -99
dues = { amount = 60, every = "30 days" }
[bodies.members]
kind = "stakeholder_group"
meets = { every = "10 days", quorum = "30%" }
[bodies.treasurer]
kind = "council"
elected = { by = "members", seats = 1, term = "100 days", terms = 1 }
[proposals.purchases]
body = "members"
kind = "operational"
pays = "at_once"
arrivals = "1 per month"
size = 100
[proposals.policies]
body = "members"
kind = "policy"
arrivals = "1 per week"
size = 0
selective = false
[[decisions.operational.route]]
executive = { body = "treasurer" }
[decisions.policy]
moves_money = false
route = [{ vote = { body = "members" } }]
"#;

const MEMBERS: BodyId = BodyId(0);
const TREASURER: BodyId = BodyId(1);
const ARREARS: Edit = ("people.members.dues.arrears", "'1 per year'");
const SUSPENDS: Edit = ("bodies.members.inactive.in_arrears", "'45 days'");
const NO_DUES: Edit = ("people.members.dues", "none");
const INCOME: Edit = ("treasury.income", "{ amount = 1_200, every = '30 days' }");
const THIEF: Edit = (
    "adversary",
    "{ insiders = { office = 'treasurer', seats = 1 }, plan = [{ self_deal = { sum = 100, diverted = 1, every = '30 days' } }] }",
);

fn association(edits: &[Edit]) -> Scenario {
    edited(ASSOCIATION, edits)
}

fn paid_in(edits: &[Edit]) -> Money {
    Run::of(&association(edits), 0).world().treasury().paid_in()
}

/// Runs a command on the association, and returns its exit code and all that it prints.
fn folkmoot(verb: &str, edits: &[Edit], args: &[&str]) -> (i32, String) {
    let place = Place::new().with_plots("none");
    place.write("club.toml", ASSOCIATION);
    let sets: Vec<_> = edits.iter().map(|(path, value)| format!("--set={path}={value}")).collect();
    let words = [verb, "club.toml"]
        .into_iter()
        .chain(sets.iter().map(String::as_str))
        .chain(args.iter().copied());
    let done = place.folkmoot(&words.collect::<Vec<_>>());
    (code(&done), (stdout(&done) + &stderr(&done)).split_whitespace().collect::<Vec<_>>().join(" "))
}

#[test]
fn members_pay_while_they_belong_at_the_amount_in_force() {
    let change = |what| paid_in(&[("changes.x", what)]);
    assert_eq!(paid_in(&[]), money(14_400));
    assert_eq!(
        change("{ at = '100 days', does = [{ joins = { group = 'members', count = 2 } }] }"),
        money(14_400 + 2 * 9 * 60)
    );
    assert_eq!(
        change("{ at = '100 days', does = [{ leaves = { group = 'members', count = 5 } }] }"),
        money(14_400 - 5 * 8 * 60)
    );
    assert_eq!(
        change("{ at = '180 days', set = { 'people.members.dues.amount' = 90 } }"),
        money(7_200 + 10_800)
    );
    assert_eq!(
        change(
            "{ at = '180 days', lasts = '60 days', set = { 'people.members.dues.amount' = 0 } }"
        ),
        money(12_000)
    );
    let introduced = (
        "changes.x",
        "{ at = '300 days', set = { 'people.members.dues' = { amount = 5, every = '20 days' } } }",
    );
    assert_eq!(paid_in(&[NO_DUES, introduced]), money(20 * 3 * 5));
    assert_eq!(values(&association(&[]), "money_share_members", 1), [1.0]);
}

#[test]
fn all_dues_are_paid_or_still_owed() {
    let scenario = association(&[ARREARS]);
    let mut n_first_missed = 0;
    for run in runs(&scenario, 30) {
        let mut owed = [Money(0); 20];
        let mut paid = Money(0);
        for (day, event) in &run.events {
            match *event {
                Event::DuesPaid(party, amount) if owed[party.idx()] == Money(0) => paid += amount,
                Event::DuesPaid(..) => panic!("a member in arrears pays on day {day}"),
                Event::DuesMissed(party, total) => {
                    assert_eq!(total, std::mem::replace(&mut owed[party.idx()], total) + money(60));
                    n_first_missed += u32::from(*day == 0);
                }
                Event::ArrearsPaid(party, amount) => {
                    assert_eq!(amount, std::mem::take(&mut owed[party.idx()]));
                    paid += amount;
                }
                _ => {}
            }
        }
        assert_eq!(
            (run.world().treasury().paid_in(), paid + owed.into_iter().sum()),
            (paid, money(14_400))
        );
    }
    // Of 600 first payments, 1 - exp(-30 / 365) are missed: 47, with a standard deviation of 6.6.
    assert!((28..=67).contains(&n_first_missed), "{n_first_missed}");
}

#[test]
fn arrears_suspend_the_vote_until_they_are_paid() {
    let scenario = association(&[ARREARS, SUSPENDS]);
    let mut n_changes = [0, 0];
    for run in runs(&scenario, 5) {
        let mut since = [None; 20];
        let mut is_inactive = [false; 20];
        for &(day, event) in &run.events {
            match event {
                Event::DuesMissed(party, _) => _ = since[party.idx()].get_or_insert(day),
                Event::ArrearsPaid(party, _) => since[party.idx()] = None,
                Event::BecameInactive(party, MEMBERS, false) => {
                    assert_eq!(since[party.idx()], Some(day - 45));
                    (is_inactive[party.idx()], n_changes[0]) = (true, n_changes[0] + 1);
                }
                Event::BecameActive(party, MEMBERS) => {
                    assert!(
                        run.days(
                            |event| matches!(event, Event::ArrearsPaid(payer, _) if payer == party)
                        )
                        .contains(&day)
                    );
                    (is_inactive[party.idx()], n_changes[1]) = (false, n_changes[1] + 1);
                }
                Event::Voted(party, p, _) if run.world().kind_of(p).idx() == 1 => {
                    assert!(!is_inactive[party.idx()], "day {day}")
                }
                _ => {}
            }
        }
        assert_eq!(is_inactive, since.map(|since| since.is_some_and(|day| day + 45 < 360)));
    }
    assert!(n_changes[0] > 20 && n_changes[1] > 10, "{n_changes:?}");
}

#[test]
fn paying_up_does_not_bring_back_an_absentee() {
    let absent = [("people.members.turnout", "0"), ("bodies.members.inactive.after", "'60 days'")];
    let scenario = association(&[&[ARREARS, SUSPENDS], &absent[..]].concat());
    let run = Run::of(&scenario, 0);
    assert!(run.days(|event| matches!(event, Event::ArrearsPaid(..))).iter().any(|day| *day > 100));
    assert!(run.days(|event| matches!(event, Event::BecameActive(..))).iter().all(|day| *day < 70));
}

#[test]
fn capture_by_theft_is_measured_against_the_money_of_the_whole_run() {
    let tranches = [
        NO_DUES,
        ("people.members.pledge", "720"),
        ("people.members.tranches", "{ count = 12, every = '30 days' }"),
    ];
    let renews = ("people.members.renewal", "-99");
    let signs = ("decisions.operational.route.0", "{ timelock = { delay = '1 day' } }");
    for funding in [&[][..], &[NO_DUES, INCOME], &tranches] {
        let scenario = association(
            &[funding, &[renews, signs, THIEF, ("captured.drained_above", "'2%'")]].concat(),
        );
        let run = Run::of(&scenario, 0);
        // 2 % of 14 400 is 288, which the third theft of 100 exceeds. The first is 8 % of what has
        // been paid in by then.
        let thefts = run
            .find(|event| if let Event::Diverted(_, amount) = event { Some(amount) } else { None });
        assert!(
            thefts[0].0 < 30 && thefts.iter().all(|(_, amount)| *amount == money(100)),
            "{thefts:?}"
        );
        assert_eq!(
            run.days(|event| event == Event::Captured(Means::Drain)),
            [thefts[2].0],
            "{funding:?}"
        );
    }
}

#[test]
fn money_that_never_comes_does_not_hide_a_theft() {
    let waived = ("changes.x", "{ at = '10 days', set = { 'people.members.dues.amount' = 0 } }");
    let once = ("adversary.plan.0.self_deal.every", "'2 years'");
    let scenario = association(&[THIEF, once, waived, ("captured.drained_above", "'5%'")]);
    assert_eq!(
        [values(&scenario, "drained_share", 1), values(&scenario, "captured", 1)],
        [[100.0 / 1_200.0], [1.0]]
    );
}

#[test]
fn the_insider_is_whoever_holds_the_office_or_only_its_first_holder() {
    for (successors, n_recruited) in [("true", 4), ("false", 1)] {
        let scenario = association(&[THIEF, ("adversary.insiders.successors", successors)]);
        let mut sim = Simulation::new(&scenario, 0);
        let mut first = None;
        while sim.step() {
            let holder =
                sim.world().seats().members(TREASURER).next().expect("somebody is elected");
            let insiders = (0..20)
                .map(PartyId::at)
                .filter(|party| sim.world().parties().bought()[party.idx()]);
            assert_eq!(
                insiders.collect::<Vec<_>>(),
                [if successors == "true" { holder } else { *first.get_or_insert(holder) }]
            );
        }
        let run = Run::of(&scenario, 0);
        assert_eq!(
            run.days(|event| matches!(event, Event::Recruited(..))),
            [0, 100, 200, 300][..n_recruited]
        );
        assert_eq!(
            run.days(|event| matches!(event, Event::InsiderDropped(_))).len(),
            n_recruited - 1
        );
        assert_eq!(run.attempts().len(), if successors == "true" { 12 } else { 4 });
    }
}

#[test]
#[ignore = "slow"]
fn stress_finds_the_treasurer_of_an_association_without_pledges() {
    for funding in [&[][..], &[NO_DUES, INCOME]] {
        let (code, told) = folkmoot(
            "stress",
            funding,
            &["--search-runs", "100", "--replicates", "10", "--no-mitigations", "--json"],
        );
        assert!(
            code == 0
                && told.contains(r#""office":"treasurer""#)
                && told.contains(r#""funds":14400"#),
            "{told}"
        );
    }
}

#[test]
fn explain_and_trace_report_dues_and_offices() {
    let (_, told) = folkmoot("explain", &[ARREARS, SUSPENDS, THIEF], &[]);
    for words in [
        "dues of the members are 60 a member",
        "45 days overdue is inactive",
        "the adversary buys the successor",
    ] {
        assert!(told.contains(words), "{words}: {told}");
    }
    assert!(!told.contains("ttending a meeting makes"), "{told}");
    let (_, told) = folkmoot("trace", &[ARREARS, SUSPENDS, THIEF], &[]);
    for words in [
        "to pay dues",
        "for arrears of dues",
        "pays up arrears of",
        "no longer works for the adversary",
    ] {
        assert!(told.contains(words), "{words}: {told}");
    }
}

#[test]
fn mistakes_in_dues_and_offices_are_reported() {
    for (edit, words) in [
        (("people.members.dues.every", "'0 days'"), "above 0"),
        (("people.members.dues.amount", "1e15"), "expected at most"),
        (("adversary.insiders.office", "'tresurer'"), "did you mean `treasurer`?"),
        (("adversary.insiders.seats", "2"), "of `treasurer`, found 2"),
        (("adversary.insiders.office", "none"), "expected `group` or `office`, found neither"),
        (
            ("adversary.insiders", "{ group = 'members', office = 'treasurer', seats = 1 }"),
            "found both",
        ),
        (
            ("adversary.insiders", "{ group = 'members', seats = 1, successors = true }"),
            "`office` beside `successors`",
        ),
    ] {
        let told = try_edited(ASSOCIATION, &[THIEF, edit]).expect_err(words);
        assert!(told.contains(words), "{told}");
    }
    let waiver = ("changes.x", "{ at = '30 days', set = { 'people.members.dues.amount' = 0 } }");
    assert!(!folkmoot("check", &[waiver], &[]).1.contains("does nothing"));
    assert!(
        folkmoot("check", &[SUSPENDS], &[])
            .1
            .contains("no member of `members` ever falls into arrears")
    );
}

#[test]
fn none_removes_whatever_may_be_omitted() {
    let without = |line: &str| edited(&ASSOCIATION.replace(line, ""), &[]).resolved;
    for (path, line) in [
        ("bodies.members.meets.quorum", r#", quorum = "30%""#),
        ("bodies.treasurer.elected.terms", ", terms = 1"),
        ("people.members.exit_threshold", "exit_threshold = -99"),
        ("bodies.treasurer.meets.quorum", "nothing"),
    ] {
        assert_eq!(association(&[(path, "none")]).resolved, without(line), "{path}");
    }
    assert_eq!(
        association(&[("decisions.policy", "none"), ("proposals.policies", "none")]).kinds.len(),
        1
    );
    for (path, words) in [
        ("decisions.policy", "`proposals.policies.kind` still uses it"),
        ("decisions.polcy", "did you mean `policy`?"),
        ("bodies.members.meets.qourum", "did you mean `quorum`?"),
        ("bodies.treasurer.elected.term", "`bodies.treasurer.elected=none`"),
    ] {
        let told = try_edited(ASSOCIATION, &[(path, "none")]).expect_err(path);
        assert!(told.contains(words), "{told}");
    }
}

#[test]
fn a_vote_that_nobody_takes_part_in_is_not_mended_by_a_quorum_of_nothing() {
    let by_email = (
        "decisions.policy.route.0.vote",
        "{ body = 'members', period = '2 days', quorum = { participation = '50%' } }",
    );
    let (_, told) =
        folkmoot("check", &[by_email, ("people.members.attention", "'1 per year'")], &[]);
    assert!(
        told.contains("a higher `attention`, `diligence` or `turnout`") && !told.contains("\"0%\""),
        "{told}"
    );
}

#[test]
fn a_petition_is_a_vote_and_a_rhyme_is_no_slip() {
    let rules = |word| Place::new().folkmoot(&["rules", word]);
    assert!(stdout(&rules("petition")).contains("above_of_all"));
    assert!(stderr(&rules("sortiton")).contains("did you mean `sortition`?"));
    assert!(!stderr(&rules("partition")).contains("`sortition`"));
}

#[cfg(unix)]
#[test]
#[ignore = "slow"]
fn a_brief_counts_dues_as_contributions_and_names_no_funders_or_teams() {
    let place = Place::new().with_plots("none");
    let removal = "removal = { body = 'members', kind = 'policy' }";
    let text = ASSOCIATION.replace("kind = \"council\"", &format!("kind = 'council'\n{removal}"));
    place.write("club.toml", text.replace("meets =", &format!("{removal}\nmeets =")));
    let line = "FOLKMOOT_BROWSER=none folkmoot brief club.toml --with b:bodies.treasurer.elected.terms=none --replicates 4 --out page";
    let done = crate::support::shell(line, &place.path(""));
    let page = std::fs::read_to_string(place.path("page/brief.html"))
        .unwrap_or_else(|_| panic!("{}", stderr(&done)));
    let words = page.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(words.contains("The members pay 100 % of the money."), "{page}");
    assert!(words.contains("Holding office in the treasurer"), "{page}");
    assert!(
        ["largest funder", "Funders who leave", "teams take alone", "NaN"]
            .iter()
            .all(|words| !page.contains(words)),
        "{page}"
    );
}

#[test]
fn a_membership_lapses_when_the_dues_are_overdue_for_so_long() {
    let scenario = association(&[ARREARS, ("people.members.dues.lapses_after", "'45 days'")]);
    let run = Run::of(&scenario, 0);
    let began = run.find(|event| {
        if let Event::DuesMissed(party, owed) = event {
            (owed == money(60)).then_some(party)
        } else {
            None
        }
    });
    let paid =
        run.find(|event| if let Event::ArrearsPaid(party, _) = event { Some(party) } else { None });
    let is_unpaid = |(day, party): &(u32, PartyId)| {
        !paid.iter().any(|(on, by)| by == party && (*day..=day + 45).contains(on))
    };
    let expected: Vec<_> = began
        .iter()
        .filter(|it| is_unpaid(it))
        .map(|(day, party)| (day + 45, *party))
        .filter(|(day, _)| *day < 360)
        .collect();
    assert!(expected.len() > 3);
    assert_eq!(
        run.find(|event| if let Event::Left(party, ..) = event { Some(party) } else { None }),
        expected
    );
}
