//! If a group's cell of the grid "Power balance" differs in whether it can block, within a limit or
//! above it, then a shown side differs in the same way.

use super::assert_silent;
use crate::engine::random::{self, amendments, boards};
use crate::support::parse;
use folkmoot_engine::control::step_seats::{members_of, seeded};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::AuthorityTable;
use folkmoot_explain::authority::row_way::RowWay;

use folkmoot_analysis::power::Side;
use folkmoot_analysis::power::row_games::{Blocked, Reach, RowGames};
use folkmoot_analysis::report::form::Standing;
use std::ops::Range;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Request {
    WithinLimit,
    AboveLimit,
}

/// The cells that differed, by the kind of change that the sides once overlooked.
#[derive(Debug, Default)]
struct Checked {
    of_weights: usize,
    only_above_limit: usize,
}

/// Returns whether a group's cell says that it can block; `None` if the cell does not tell.
fn cell(games: &RowGames, scenario: &Scenario, group: usize, request: Request) -> Option<bool> {
    let cell = games.standing_of(&members_of(scenario, &[group]))?;
    let standing = if request == Request::WithinLimit { cell.within } else { cell.beyond };
    if cell.reach != Reach::All || standing == Standing::CanApprove {
        return None;
    }
    Some(standing == Standing::CanBlock)
}

fn can_block(games: &RowGames, scenario: &Scenario, side: &Side, request: Request) -> bool {
    let blocking = games.blocking_of(&side.members_in(scenario));
    Blocked::All == if request == Request::WithinLimit { blocking.within } else { blocking.beyond }
}

/// Checks all rows that pay, whether or not the table marks them as changed.
fn faults(sets: [&Scenario; 2], is_of_weights: bool, checked: &mut Checked) -> Vec<String> {
    let mut sides = Side::all_of(&sets);
    sides.retain(|side| side.shows_stopping && side.has_changed_right);

    let seeded = sets.map(seeded);
    let starts = seeded.each_ref().map(|set| Simulation::new(set, 0));

    let mut faults = Vec::new();
    for row in AuthorityTable::of(&sets).rows.iter().filter(|row| row.pays) {
        let ways = starts.each_ref().map(|it| RowWay::of(it.world(), row).expect("both have it"));
        let games = ways.each_ref().map(|way| RowGames::of(way, row));

        for (at, group) in sets[0].groups.iter().enumerate() {
            let cells = |request| [0, 1].map(|set| cell(&games[set], sets[set], at, request));
            for request in [Request::WithinLimit, Request::AboveLimit] {
                let [Some(now), Some(then)] = cells(request) else { continue };
                if now == then {
                    continue;
                }

                checked.of_weights += usize::from(is_of_weights);
                checked.only_above_limit +=
                    usize::from(cells(request) != cells(Request::WithinLimit));

                let is_alike = |side: &Side| {
                    [0, 1].map(|set| can_block(&games[set], sets[set], side, request))
                        == [now, then]
                };
                if !sides.iter().any(is_alike) {
                    faults.push(format!(
                        "no side shows {} on {}, {request:?}",
                        group.name,
                        row.label()
                    ));
                }
            }
        }
    }
    faults
}

/// Checks the law on the amendments of some generated scenarios.
fn check(generate: fn(u64) -> String, numbers: Range<u64>) -> Checked {
    let mut checked = Checked::default();
    let mut found = Vec::new();
    for number in numbers {
        let text = generate(number);
        let scenario = parse(&text);
        for (edit, amended) in amendments::of_votes(number, &text) {
            let own = faults([&scenario, &amended], edit.starts_with("people"), &mut checked);
            found.push((format!("scenario {number}, {edit}"), own));
        }
    }

    assert_silent(found.into_iter());
    checked
}

#[test]
fn a_side_shows_each_power_to_block_that_moves_in_the_grid_of_a_board() {
    let checked = check(boards::scenario, 0..20);
    assert!(checked.of_weights >= 10 && checked.only_above_limit >= 5, "{checked:?}");
}

#[test]
#[ignore = "slow"]
fn a_side_shows_each_power_to_block_that_moves_in_the_grid_of_any_scenario() {
    check(boards::scenario, 20..300);

    let checked = check(random::static_scenario, 0..1_000);
    assert!(checked.of_weights >= 10 && checked.only_above_limit > 0, "{checked:?}");
}
