//! Salience, rally and the majority by margin, in whole runs.

use folkmoot_base::rules::Count;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::Scenario;

/// The three ways in which members come to vote, each with a turnout of about 30 %.
const READERS: [&str; 3] =
    ["alone = true\nattention = 0.07", "attention = 0.075", "turnout = \"30%\""];

fn scenario(readers: &str, vote: &str, participation: &str) -> Scenario {
    let text = format!(
        r#"schema = 1
question = "Who turns out?"
horizon = "30 years"
[people.members]
archetype = "community_member"
count = 40
seats = ["members"]
exit_threshold = -1000
context = 0.5
stake = 0  # so that what has passed changes no later judgement
{readers}
[people.proposers]
archetype = "community_member"
count = 1
seats = ["forum"]
exit_threshold = -1000
[bodies]
members.kind = "community"
forum.kind = "community"
[proposals.motions]
body = "forum"
kind = "motion"
arrivals = "1 per month"
size = 100
selective = false
[[decisions.motion.route]]
vote = {{ body = "members", period = "5 days", {vote} }}
{participation}"#
    );
    Scenario::parse("turnout", &text).unwrap_or_else(|problems| panic!("{problems}"))
}

/// Returns the count of each vote with the number of its ballots that a rally brought, and the
/// number of votes that passed.
fn run(scenario: &Scenario) -> (Vec<(Count, u32)>, usize) {
    let mut simulation = Simulation::new(scenario, 0);
    let mut rallied = vec![0; 1000];
    let mut votes = Vec::new();
    let mut n_passed = 0;
    while simulation.step() {
        votes.extend(
            simulation
                .world()
                .closings()
                .iter()
                .map(|closing| (closing.count, rallied[closing.proposal.idx()])),
        );
        for event in simulation.events() {
            match event {
                Event::Rallied(_, proposal) => rallied[proposal.idx()] += 1,
                Event::Decided(_, folkmoot_engine::event::Outcome::Executed) => n_passed += 1,
                _ => {}
            }
        }
    }
    (votes, n_passed)
}

const QUORUM: &str = "quorum = { participation_weight = 15 }";

#[test]
fn the_defaults_of_participation_change_nothing() {
    for readers in READERS {
        assert_eq!(
            run(&scenario(readers, QUORUM, "[participation]")),
            run(&scenario(readers, QUORUM, "")),
            "{readers}"
        );
    }
}

#[test]
fn salience_spreads_the_turnout_of_every_kind_of_reader() {
    let variance = |readers, participation| {
        let heads: Vec<_> = run(&scenario(readers, QUORUM, participation))
            .0
            .iter()
            .map(|(count, _)| f64::from(count.cast().seats))
            .collect();
        let mean = heads.iter().sum::<f64>() / heads.len() as f64;
        heads.iter().map(|heads| (heads - mean) * (heads - mean)).sum::<f64>() / heads.len() as f64
    };
    for readers in READERS {
        assert!(
            variance(readers, "[participation]\nsalience = 0.8") > 4.0 * variance(readers, ""),
            "{readers}"
        );
    }
}

#[test]
fn supporters_rally_only_while_yes_leads_and_the_quorum_is_unmet() {
    for readers in READERS {
        let (calm, n_passed_calmly) = run(&scenario(readers, QUORUM, ""));
        let (rallied, n_passed) = run(&scenario(readers, QUORUM, "[participation]\nrally = 2"));
        assert!(n_passed > n_passed_calmly + 30, "{readers}: {n_passed} against {n_passed_calmly}");
        for ((before, _), (after, n_rallied)) in calm.iter().zip(&rallied) {
            assert!(
                *n_rallied == 0
                    || after.cast().seats <= 15 && after.yes.seats - n_rallied > after.no.seats,
                "{after:?}"
            );
            // Members who share their attention have more of it for other proposals after a rally.
            if readers != READERS[1] {
                assert_eq!(
                    (after.yes.seats - n_rallied, after.no),
                    (before.yes.seats, before.no),
                    "{readers}"
                );
            }
        }
        let (large_only, _) =
            run(&scenario(readers, QUORUM, "[participation]\nrally = 2\nrally_holding = \"10%\""));
        assert_eq!(large_only, calm, "one vote is less than a tenth of the quorum");
    }
}

#[test]
fn a_majority_by_margin_passes_exactly_the_votes_with_a_larger_lead() {
    let (votes, n_passed) = run(&scenario(READERS[0], "majority = { margin = 4 }", ""));
    let leading_by = |lead: u32| {
        votes.iter().filter(|(count, _)| count.yes.seats >= count.no.seats + lead).count()
    };
    assert!(leading_by(4) > leading_by(5) && leading_by(5) > 0);
    assert_eq!(n_passed, leading_by(5));
}
