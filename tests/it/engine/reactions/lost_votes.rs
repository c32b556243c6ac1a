//! A vote that is lost counts as a rejection, whatever its quorum.

use super::{Edit, assert_near, mean};
use crate::engine::accountability::{Run, runs};
use crate::engine::random::{self, Choices};
use crate::support::{edited, parse};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Outcome;
use folkmoot_engine::metrics::Recorder;

const ASSEMBLY: &str = r#"
schema   = 1
question = "Why do requests fail?"
horizon  = "2 years"

people.members  = { archetype = "strategic_partner", count = 12, seats = ["assembly"], turnout = "100%" }
bodies.assembly = { kind = "stakeholder_group" }
proposals.fixes = { body = "assembly", kind = "fix", arrivals = "2 per month", size = 0, selective = false }

decisions.fix.route = [{ name = "vote", vote = { body = "assembly", period = "14 days", quorum.for = "> 50%" } }]
"#;

const QUORUM: &str = "decisions.fix.route.vote.vote.quorum";

fn count(edits: &[Edit], outcome: Outcome) -> usize {
    runs(&edited(ASSEMBLY, edits), 4).map(|run| run.decided(outcome).len()).sum()
}

#[test]
fn a_quorum_that_changes_no_result_changes_no_count() {
    let n_rejected = count(&[], Outcome::Rejected);
    assert!(n_rejected >= 10, "{n_rejected}");
    assert_eq!(n_rejected, count(&[(QUORUM, "none")], Outcome::Rejected));
}

#[test]
fn the_lapsed_requests_are_those_that_pass_without_the_quorum() {
    let few = ("people.members.turnout", "50%");
    let quorum = (QUORUM, "{ participation = '60%' }");
    let gained = count(&[few, (QUORUM, "none")], Outcome::Executed)
        - count(&[few, quorum], Outcome::Executed);

    assert!(gained >= 20, "{gained}");
    assert_near(count(&[few, quorum], Outcome::Lapsed) as f64, gained as f64, 0.1 * gained as f64);
}

#[test]
fn a_lost_vote_still_follows_the_route_of_a_lapse() {
    let accepts = ("decisions.fix.route.vote.on_lapse", "accept");
    assert_eq!(count(&[accepts], Outcome::Rejected), 0);
}

#[test]
fn nothing_lapses_if_everybody_votes_in_time() {
    for number in 0..30 {
        let c = &mut Choices::of("lost votes", number);
        let vote = format!(
            "{{ body = 'assembly', period = '{} days', quorum.{} = '{}', weight = '{}'{} }}",
            c.between(1, 14),
            c.pick(&["for", "participation"]),
            c.pick(&["25%", "> 50%", "2/3", "100%"]),
            c.pick(&["per_seat", "tokens"]),
            c.pick(&["", ", majority.at_least = '2/3'"]),
        );
        let n_members = c.between(2, 15).to_string();
        let edits = [
            ("decisions.fix.route.vote.vote", vote.as_str()),
            ("people.members.count", &n_members),
            ("people.members.tokens", "{ uniform = [1, 50] }"),
            ("people.members.tolerance", c.pick(&["0", "0.4"])),
        ];
        assert_near(mean(&edited(ASSEMBLY, &edits), "lapsed_share", 2), 0.0, 0.0);
    }
}

#[test]
fn every_request_is_paid_rejected_lapsed_without_money_or_open() {
    let mut n_lapsed = 0;
    for number in 0..40 {
        let scenario = parse(&random::static_scenario(number));
        let mut simulation = Simulation::new(&scenario, 0);
        let mut record = Recorder::new(&scenario);
        while simulation.step() {
            record.observe(simulation.world(), simulation.events());
        }

        for history in &record.histories {
            let has_lapsed = history.outcome == Some(Outcome::Lapsed);
            let ends = [
                history.executed(),
                history.stopped() && !has_lapsed && !history.unaffordable,
                has_lapsed,
                history.found_no_money(),
                history.outcome.is_none(),
            ];
            assert_eq!(ends.iter().filter(|it| **it).count(), 1, "scenario {number}: {history:?}");
        }
        n_lapsed += Run::of(&scenario, 0).decided(Outcome::Lapsed).len();
    }
    assert!(n_lapsed > 0);
}
