//! Rules and members that change, tested through the engine on variants of one small organisation.

mod amendments;
mod changes;
mod effects;
mod errors;
mod members;

use crate::engine::accountability::{Edit, Estimate, Run, money, runs, values};
use crate::support::{edited, try_edited};
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::Scenario;

/// A scenario that uses every key of changes and membership.
pub const EVERY_KEY: &str = "tests/it/engine/evolution/every_key.toml";

/// A fund of one million, a board of five who read everything at once, and a staff of four. Nobody
/// resigns.
const TRUST: &str = r#"
schema = 1
question = "What follows a change?"
horizon = "200 days"
value = { reference_cost = 5_000 }
exit = { takes = "own_uncommitted" }
[people.donors]
archetype = "hands_off_funder"
count = 2
pledge = 500_000
exit_threshold = -99
trust = 0.5
[people.trustees]
archetype = "community_representative"
count = 5
seats = ["board"]
attention = 1000
exit_threshold = -99
trust = 0.5
[bodies.board]
kind = "council"
[cells.staff]
members = 4
people = { exit_threshold = -99, attention = 1000, trust = 0.5 }
work = { arrivals = "6 per month", size = 5_000, selective = false }
[[decisions.operational.route]]
name = "board"
vote = { body = "board", period = "7 days" }
[[decisions.agreement.route]]
name = "vote"
vote = { body = "board", period = "7 days" }
"#;

const ROUTE: &str = "decisions.operational.route";
const UNCHECKED: Edit = (ROUTE, "[{ timelock = { delay = '0 days' } }]");
/// One employee diverts 5 000 every ten days.
const THIEF: Edit = (
    "adversary",
    "{ insiders = { group = 'staff', seats = 1 }, discovery = '20 days', \
     plan = [{ self_deal = { sum = 10_000, diverted = '50%', every = '10 days' } }] }",
);
/// A second cell, which a change may bring.
const ANNEX: Edit = (
    "cells.annex",
    "{ members = 2, later = true, people = { exit_threshold = -99, attention = 1000 } }",
);
/// Three members without a seat.
const FRIENDS: Edit = (
    "people.friends",
    "{ archetype = 'community_representative', count = 3, attention = 1000, exit_threshold = -99 }",
);

fn trust(edits: &[Edit]) -> Scenario {
    edited(TRUST, edits)
}

/// The days on which the change `x` began, and those on which it expired.
fn spells(run: &Run) -> [Vec<u32>; 2] {
    let x = run.world().scenario().changes.iter().position(|change| change.name == "x");
    [
        run.days(|event| matches!(event, Event::ChangeBegan(id) if Some(id.idx()) == x)),
        run.days(|event| matches!(event, Event::ChangeExpired(id) if Some(id.idx()) == x)),
    ]
}

/// The days on which the change `x` began in the first run.
fn began(edits: &[Edit]) -> Vec<u32> {
    let [began, _] = spells(&Run::of(&trust(edits), 0));
    began
}

/// The events of the first run, without the beginning of changes.
fn events(scenario: &Scenario) -> Vec<(u32, Event)> {
    Run::of(scenario, 0).find(|event| (!matches!(event, Event::ChangeBegan(_))).then_some(event))
}
