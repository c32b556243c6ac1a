//! `stress` recommends the remedy that allows least, and compares it with today like with like.

use super::stress_lines::recommended;
use crate::support::{Place, edited, parse};
use folkmoot_analysis::stress::{TheftBasis, TheftLine};

/// Two directors sign everything. They may ask only for their own small claims.
const FIRM: &str = r#"schema = 1
question = "What can dishonest members take?"
currency = "€"
horizon = "1 year"
treasury.balance = 900_000
people.directors = { archetype = "core_team_member", count = 4, seats = ["board"] }
people.clerk = { archetype = "core_team_member", count = 1, seats = ["office"] }
bodies.board.kind = "council"
bodies.office.kind = "council"
proposals.repairs = { body = "office", kind = "repairs", pays = "at_once", arrivals = "3 per month", size = 8_000, merit = 2 }
proposals.claims = { body = "board", kind = "claims", pays = "at_once", arrivals = "2 per month", size = 200, merit = 2 }
decisions.repairs = { brought_by = ["office"], route = [{ council = { body = "board", approvals = 2 } }] }
decisions.claims = { brought_by = ["board"], route = [{ council = { body = "board", approvals = 2 } }] }
"#;

fn most_by(lines: &[TheftLine], n_members: u32) -> f64 {
    let able = lines.iter().filter(|line| line.n_members <= n_members);
    able.map(TheftLine::taken).fold(0.0, f64::max)
}

#[test]
fn the_smallest_ring_does_not_get_the_total_of_a_larger_one() {
    let remedy = recommended(&parse(FIRM));

    let of_two =
        remedy.lines.iter().filter(|it| it.basis == TheftBasis::Rules && it.n_members == 2);
    let bounds: Vec<Option<f64>> = of_two.map(|line| line.bound).collect();
    assert!(!bounds.is_empty());
    assert!(bounds.iter().all(|it| it.is_some_and(|sum| sum < 20_000.0)), "{bounds:?}");
}

#[test]
#[ignore = "gate"]
fn a_total_comes_with_a_suspension_unless_the_rules_have_one() {
    let suspends = |edits: &[(&str, &str)]| {
        let change = recommended(&edited(FIRM, edits)).change;
        assert!(change.words.contains("limited to"), "{}", change.words);
        change.edits.iter().any(|(path, _)| path == "sanctions.suspend")
    };

    assert!(suspends(&[]));
    assert!(!suspends(&[("sanctions.suspend", "'30 days'")]));
}

#[test]
fn no_number_of_members_takes_a_tenth_more_under_the_remedy() {
    let rent = [
        ("decisions.claims", "{ route = [], limit = { amount = 600, per = 'month' } }"),
        ("treasury.balance", "30_000"),
        ("proposals.repairs.size", "300"),
    ];
    let remedy = recommended(&edited(FIRM, &rent));

    assert!(2.0 * most_by(&remedy.lines, 1) < most_by(&remedy.lines_today, 1));
    for n_members in 2..=4 {
        assert!(most_by(&remedy.lines, n_members) <= 1.1 * most_by(&remedy.lines_today, n_members));
    }
}

#[test]
fn the_screen_compares_numbers_of_members() {
    let place = Place::new().with_plots("none");
    place.write("firm.toml", FIRM);
    let screen = place.printed(&["stress", "firm.toml", "--replicates", "10", "--out", "out"]);

    assert!(screen.contains("\n Up to two members"), "{screen}");
    assert!(place.read("out/remedy.toml").contains("bars_thieves = true"));
}
