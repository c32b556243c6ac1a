//! What each archetype's traits come to: how many requests such a member reads, and objects to.

use crate::cli::number_format::aligned_table;
use crate::cli::trace_text::wrapped;
use folkmoot_base::format::whole_percent;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::{Scenario, Term};

/// An office whose requests one member can veto. The first sentence of [`render`] describes it.
const SCENARIO: &str = r#"
schema   = 1
question = "How often does one member object?"
horizon  = "2 years"

treasury.balance = 2_000_000
people.member = { archetype = "cell_member", count = 1, seats = ["board"], exit_threshold = -9 }
people.staff  = { archetype = "core_team_member", count = 3, seats = ["office"] }
bodies.board  = { kind = "council" }
bodies.office = { kind = "council" }

proposals.requests = { body = "office", kind = "request", pays = "at_once", arrivals = "40 per year", size = 10_000 }
decisions.request.route = [{ optimistic = { body = "board", window = "14 days", objections = { seats = 1 } } }]
"#;

/// The runs for each archetype. They have about 2 500 requests, which give a rate of objections to
/// within a point.
const N_RUNS: u64 = 40;

/// Renders the simulated rates of each option of the key `archetype`.
pub(super) fn render(archetype: &Term) -> String {
    let mut rows = vec![["", "reads", "objects to"].map(str::to_owned)];
    rows.extend(archetype.options.iter().map(|option| simulated_row(&option.name)));

    let caption = "Simulated: the share of all requests that one such member reads and objects to, with \
                   14 days to object to each. An honest office with the same aims makes 40 requests a year.";
    format!("\n{}{}", wrapped(caption, ""), aligned_table(rows.iter()))
}

/// Simulates a member of an archetype, and returns its row of the table.
fn simulated_row(archetype: &str) -> [String; 3] {
    let edits = [("people.member.archetype".to_owned(), archetype.to_owned())];
    let (scenario, _) = Scenario::parse_with("rates", SCENARIO, &edits).expect("it is valid");
    let member = scenario.groups[0].first;

    let mut n_requests = 0_u32;
    let mut n_read = 0;
    let mut n_objections = 0;
    for replicate in 0..N_RUNS {
        let mut simulation = Simulation::new(&scenario, replicate).without_pivots();
        while simulation.step() {
            for event in simulation.events() {
                match *event {
                    Event::Submitted(_) => n_requests += 1,
                    Event::Read(party, _) if party == member => n_read += 1,
                    Event::Objected(..) => n_objections += 1,
                    _ => {}
                }
            }
        }
    }

    let share = |n: u32| whole_percent(f64::from(n) / f64::from(n_requests));
    [format!("  {archetype}"), share(n_read), share(n_objections)]
}
