//! Choices among all that waits, through the engine: who has a say, who is counted, what a ballot
//! costs, and what may win.

use crate::support::parse;
use folkmoot_base::rules::choice::Mark;
use folkmoot_base::rules::route::Ending;
use folkmoot_base::units::{PartyId, ProposalId};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::metrics::{Columns, Recorder};
use folkmoot_engine::scenario::Scenario;
use std::collections::{BTreeMap, BTreeSet};

/// Funders with little time, some of whom leave, choose among what waits once a month.
const LEAVERS: &str = r#"
schema = 1
question = "Who is counted when members leave during a round?"
horizon = "2 years"
seed = 1
[people.partners]
archetype = "institutional_funder"
count = 12
seats = ["board"]
attention = 0.15
pledge = 10_000
exit_threshold = { normal = { mean = 0.3, sd = 0.4 } }
[bodies.board]
kind = "stakeholder_group"
[proposals.ideas]
body = "board"
kind = "grants"
arrivals = "3 per week"
size = 500
selective = false
[[decisions.grants.route]]
name = "pick"
choice = { body = "board", every = "30 days", ballot = "approval" }
[exit]
takes = "pro_rata"
notice = { length = "5 days" }
"#;

#[test]
fn whoever_leaves_on_the_eve_of_a_choice_is_not_counted_twice() {
    let scenario = parse(LEAVERS);
    let mut sim = Simulation::new(&scenario, 0);
    let mut left_on_the_eve = 0;
    for replicate in 0..200 {
        sim.reset(replicate);
        while sim.step() {
            let eve = sim.world().now().0.is_multiple_of(30);
            for event in sim.events() {
                match *event {
                    Event::TookPart(_, part, entitled) => {
                        assert!(part <= entitled, "{part} of {entitled} took part")
                    }
                    Event::Left(..) => left_on_the_eve += u32::from(eve),
                    _ => {}
                }
            }
        }
    }
    assert!(left_on_the_eve > 0, "nobody left on such a day, so this shows too little");
}

/// Two camps of three take turns on a council, two weeks each; what waits is chosen from every four
/// weeks. The first camp reads `attention` items a day.
fn turns(attention: &str, quorum: &str) -> String {
    format!(
        r#"
schema = 1
question = "Who is counted when seats change hands during a round?"
horizon = "364 days"
[people.electors]
archetype = "domain_expert"
count = 5
seats = ["members"]
ideal = [0.5]
exit_threshold = -9
[people.near]
archetype = "domain_expert"
count = 3
seats = ["council"]
ideal = [0.5]
attention = {attention}
exit_threshold = -9
[people.far]
archetype = "domain_expert"
count = 3
seats = ["council"]
ideal = [-0.5]
attention = 1_000
exit_threshold = -9
[bodies.members]
kind = "community"
[bodies.council]
kind = "council"
elected = {{ by = "members", seats = 3, term = "14 days", ballot = "block", terms = 1 }}
[proposals.ideas]
body = "members"
kind = "grants"
arrivals = 1
size = 100
merit = {{ normal = {{ mean = 3, sd = 0.1 }} }}
selective = false
[[decisions.grants.route]]
choice = {{ body = "council", every = "28 days", ballot = "approval", quorum = "{quorum}" }}
[hours]
reading = 0
item = 0
ballot = 1
"#
    )
}

/// What came of the choices of a year: the proposals that passed, and by day of a choice who filled
/// in a ballot.
#[derive(Debug)]
struct Year {
    passed: usize,
    ballots: BTreeMap<u32, BTreeSet<PartyId>>,
    /// Every ballot, counted one by one.
    n_ballots: usize,
    hours_per_decision: f64,
    decided: usize,
}

fn year(text: &str) -> Year {
    let scenario = parse(text);
    let mut sim = Simulation::new(&scenario, 0);
    let mut record = Recorder::new(&scenario);
    let mut year = Year {
        passed: 0,
        ballots: BTreeMap::new(),
        n_ballots: 0,
        hours_per_decision: 0.0,
        decided: 0,
    };
    while sim.step() {
        record.observe(sim.world(), sim.events());
        for event in sim.events() {
            match *event {
                Event::Chose(party) => {
                    year.n_ballots += 1;
                    year.ballots.entry(sim.world().now().0).or_default().insert(party);
                }
                Event::Decided(_, outcome) => {
                    year.decided += 1;
                    year.passed += usize::from(outcome == Outcome::Executed);
                }
                _ => {}
            }
        }
    }
    let columns = Columns::of(&scenario);
    let hours = columns
        .all()
        .find(|column| column.id == "governance_hours_per_decision")
        .expect("it is a metric");
    year.hours_per_decision = hours.value(&record).expect("something was decided");
    year
}

#[test]
fn those_in_office_on_the_last_day_of_a_round_choose() {
    let seen = year(&turns("1_000", "0%"));
    assert!(seen.ballots.len() >= 12, "{seen:#?}");
    assert!(seen.ballots.values().all(|who| who.len() == 3), "one camp chooses: {seen:#?}");
    assert!(seen.passed > 5, "their ballots count, although their term ends that night: {seen:#?}");
}

#[test]
fn one_ballot_over_many_proposals_is_one_ballot() {
    let seen = year(&turns("1_000", "0%"));
    let parties: usize = seen.ballots.values().map(BTreeSet::len).sum();
    assert_eq!(seen.n_ballots, parties, "{seen:#?}");
    let hours = seen.hours_per_decision * seen.decided as f64;
    assert!(
        (hours - seen.n_ballots as f64).abs() < 1e-6,
        "an hour for each ballot, not {hours}: {seen:#?}"
    );
}

#[test]
fn the_quorum_of_a_choice_counts_all_who_have_voting_power() {
    // Three of six fill in a ballot where the first camp has no time to read.
    for (attention, quorum, passes) in
        [("0", "50%", true), ("0", "60%", false), ("1_000", "60%", true)]
    {
        let seen = year(&turns(attention, quorum).replace("elected =", "# elected ="));
        assert_eq!(seen.passed > 5, passes, "attention {attention}, quorum {quorum}: {seen:#?}");
        assert_eq!(seen.passed > 0, passes, "attention {attention}, quorum {quorum}: {seen:#?}");
    }
}

/// Proposals that were chosen, and those of them that nobody had put first.
fn chosen(ballot: &str) -> (u32, u32) {
    let set = ("decisions.grants.route.choice.choice.ballot".to_owned(), ballot.to_owned());
    let (scenario, _) = Scenario::load_with("scenarios/mechanisms/ranked_snapshot.toml", &[set])
        .expect("a shipped scenario");
    let mut sim = Simulation::new(&scenario, 0);
    let mut chosen = 0;
    let mut nobodys_first = 0;
    for replicate in 0..20 {
        sim.reset(replicate);
        let mut first: BTreeSet<ProposalId> = BTreeSet::new();
        while sim.step() {
            for event in sim.events() {
                match *event {
                    Event::Marked(_, proposal, Mark::Place(1)) => {
                        first.insert(proposal);
                    }
                    Event::Decided(proposal, Outcome::Executed) => {
                        chosen += 1;
                        nobodys_first += u32::from(!first.contains(&proposal));
                    }
                    _ => {}
                }
            }
        }
    }
    (chosen, nobodys_first)
}

#[test]
fn what_nobody_puts_first_wins_no_run_off() {
    for ballot in ["ranked", "ranked_snapshot"] {
        let (n_chosen, nobodys_first) = chosen(ballot);
        assert!(n_chosen > 150 && nobodys_first == 0, "{ballot}: {nobodys_first} of {n_chosen}");
    }
}

#[test]
fn a_majority_of_all_ballots_counts_those_who_abstain() {
    let scenario =
        Scenario::load("scenarios/mechanisms/cast_majority.toml").expect("a shipped scenario");
    let mut seen: BTreeSet<[u32; 3]> = BTreeSet::new();
    let mut sim = Simulation::new(&scenario, 0);
    for replicate in 0..10 {
        sim.reset(replicate);
        while sim.step() {
            let endings = sim.events().iter().filter_map(|event| match event {
                Event::StageEnded(_, _, ending) => Some(*ending),
                _ => None,
            });
            for (closing, ending) in sim.world().closings().iter().zip(endings) {
                let sides = [closing.count.yes, closing.count.no, closing.count.abstain]
                    .map(|side| side.seats);
                assert_eq!(ending == Ending::Pass, 2 * sides[0] > sides.iter().sum(), "{sides:?}");
                seen.insert(sides);
            }
        }
    }
    let turned = seen.iter().filter(|[yes, no, abstain]| yes > no && *yes <= no + abstain);
    assert!(turned.count() > 3, "abstentions never mattered, so this shows too little: {seen:?}");
}
