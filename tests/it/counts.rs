//! Results of whole runs whose right value is known: early verdicts, locked stages, pending steps, waits and delivered value.

use folkmoot::engine::Simulation;
use folkmoot::event::{Event, Outcome};
use folkmoot::metrics::{Columns, Record};
use folkmoot::scenario::Scenario;

/// A board that decides on one stream of requests; `more` adds to its last table and may add others.
fn board(rule: &str, more: &str) -> String {
    format!(
        r#"schema = 1
question = "?"
horizon = "200 days"
[bodies.board]
kind = "council"
[proposals.ideas]
body = "board"
kind = "grants"
arrivals = "1 per week"
size = 1000
selective = false
[[decisions.grants.route]]
name = "sign"
{rule}
[people.members]
archetype = "domain_expert"
seats = ["board"]
pledge = 1_000_000
{more}
"#
    )
}

fn parse(text: &str) -> Scenario {
    Scenario::parse("counts", text).unwrap_or_else(|problems| panic!("{}", problems.render(false)))
}

/// Runs a replicate, and returns its events and the values of some metrics.
fn run<const N: usize>(text: &str, replicate: u64, ids: [&str; N]) -> (Vec<Event>, [Option<f64>; N]) {
    let scenario = parse(text);
    let (mut sim, mut record, mut events) = (Simulation::new(&scenario, replicate), Record::new(&scenario), Vec::new());
    while sim.step() {
        record.observe(sim.world(), sim.events());
        events.extend_from_slice(sim.events());
    }
    let columns = Columns::of(&scenario);
    (events, ids.map(|id| columns.all().find(|column| column.id == id).expect("a metric").value(&record)))
}

#[test]
fn delegated_votes_do_not_end_a_vote_that_members_can_still_turn() {
    let members = "count = 8\nalone = true\nattention = \"1 item per 3 days\"\ntrusts = [{ to = \"delegate\" }]\n\
                   [people.delegate]\narchetype = \"domain_expert\"\ncount = 1\nseats = [\"board\"]\nattention = 50";
    let first_outcome = |early: &str, replicate| {
        let rule = format!("vote = {{ body = \"board\", period = \"14 days\", delegation = {{}}, early = \"{early}\" }}");
        let (events, []) = run(&board(&rule, members).replace("200 days", "60 days"), replicate, []);
        events
            .into_iter()
            .find_map(|event| if let Event::Decided(id, outcome) = event { (id.idx() == 0).then_some(outcome) } else { None })
    };
    let full: Vec<_> = (0..60).map(|replicate| first_outcome("never", replicate)).collect();
    assert!(full.contains(&Some(Outcome::Executed)) && full.contains(&Some(Outcome::Rejected)));
    for early in ["carried", "decided"] {
        assert_eq!((0..60).map(|replicate| first_outcome(early, replicate)).collect::<Vec<_>>(), full, "{early}");
    }
}

#[test]
fn pending_proposals_do_not_push_the_course_past_their_target() {
    let text =
        board("vote = { body = \"board\", period = \"7 days\" }", "count = 5\nstake = 0\nattention = 1000\nexit_threshold = -99");
    let text = text.replace("\"1 per week\"", "5\nmerit = 2").replace("size = 1000", "size = 1");
    let (_, [distance, decisions]) = run(&text, 0, ["purpose_distance", "decisions_grants"]);
    assert!(decisions > Some(500.0) && distance < Some(1.0), "{distance:?} after {decisions:?} decisions");
}
