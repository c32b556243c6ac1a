//! The same people give the same power balance, whether the lead funder is a group or a row.

use super::{Edits, measure, swept};
use crate::engine::random::Choices;
use crate::support::{Place, edited};
use folkmoot_analysis::power::SideRole::Lead;
use folkmoot_analysis::power::{Rights, SidePower};

const WEIGHT: &str = "decisions.grant.route.0.vote.weight";
const BY_MONEY: Edits = &[(WEIGHT, "contribution")];

/// Returns a fund in which the foundation is a group of its own, and the same fund in which it is a
/// row of a table. Its funders nearly always agree, so that few runs are enough.
fn fund_in_both_spellings(number: u64) -> [String; 2] {
    let mut choices = Choices::of("fund with a lead funder", number);
    let n_others = choices.between(3, 6);
    let place = choices.index(n_others as usize + 1);
    let pledge = choices.between(7, 12) * 100_000;
    let takes = choices.pick(&["pro_rata", "own_uncommitted"]);
    let notice = choices.between(0, 60);

    let rules = format!(
        "schema = 1
        question = 'What can the foundation do?'
        horizon = '1 year'
        people.staff = {{ archetype = 'core_team_member', count = 2, seats = ['office'] }}
        bodies.office.kind = 'council'
        bodies.assembly.kind = 'stakeholder_group'
        proposals.grants = {{ body = 'office', kind = 'grant', pays = 'at_once', arrivals = '4 per month', size = 5_000, merit = 5 }}
        decisions.grant.route = [{{ vote = {{ body = 'assembly', period = '7 days' }} }}, {{ executive.body = 'office' }}]
        exit = {{ takes = '{takes}', notice.length = '{notice} days' }}\n"
    );
    let traits = "archetype = 'strategic_partner', turnout = '100%', seats = ['assembly']";
    let as_groups = format!(
        "people.foundation = {{ {traits}, count = 1, pledge = {pledge} }}
        people.donors = {{ {traits}, count = {n_others}, pledge = 60_000 }}"
    );

    let mut rows: Vec<String> = (0..n_others).map(|at| format!("{{ name = 'D{at}' }}")).collect();
    rows.insert(place, format!("{{ name = 'foundation', pledge = {pledge} }}"));
    let as_rows = format!(
        "people.donors = {{ {traits}, count = {}, pledge = 60_000, members = [{}] }}",
        rows.len(),
        rows.join(", ")
    );
    [as_groups, as_rows].map(|people| rules.clone() + &people)
}

/// Returns the number of members and the figures of each side that a report shows.
fn shown_figures(text: &str, rights: &Rights) -> Vec<(u32, Vec<Option<f64>>)> {
    let scenario = edited(text, &[]);
    let figures_of = |power: &SidePower| {
        let mut figures = vec![Some(power.side.money_share(&scenario))];
        figures.extend(power.by_rule_set.iter().flat_map(|it| [it.stop_share, it.withdraw_share]));
        (power.side.members, figures)
    };
    rights.disputing().map(figures_of).collect()
}

#[track_caller]
fn assert_near(one: Option<f64>, other: Option<f64>, text: &str) {
    let is_near = one.zip(other).map_or(one == other, |(one, other)| (one - other).abs() < 0.05);
    assert!(is_near, "{one:?} and {other:?} in\n{text}");
}

#[test]
#[ignore = "gate"]
fn moving_the_lead_funder_into_a_table_changes_no_side_and_no_figure() {
    for number in 0..4 {
        let texts = fund_in_both_spellings(number);
        for rule_sets in [&[&[][..]][..], &[&[], BY_MONEY]] {
            let [as_groups, as_rows] =
                texts.each_ref().map(|text| shown_figures(text, &measure(text, rule_sets, 4)));

            assert_eq!(as_groups.len(), 2 + rule_sets.len(), "{}", texts[0]);
            assert_eq!(as_rows.len(), as_groups.len(), "{}", texts[1]);
            for (one, other) in as_groups.into_iter().zip(as_rows) {
                assert_eq!(one.0, other.0, "{}", texts[1]);
                for (one, other) in one.1.into_iter().zip(other.1) {
                    assert_near(one, other, &texts[1]);
                }
            }
        }
    }
}

#[test]
fn moving_the_lead_funder_into_a_table_changes_no_share_of_money_or_of_voting_power() {
    for number in 0..8 {
        let [as_groups, as_rows] = fund_in_both_spellings(number).map(|text| {
            let rights = measure(&text, &[BY_MONEY, &[]], 0);
            let lead = &rights.side(Lead).expect("it has a lead funder").side;

            let mut shares = vec![rights.voting_power.of_side(lead)];
            for holder in &rights.voting_power.holders {
                shares.extend([holder.money_share, Some(holder.share(0)), Some(holder.share(1))]);
            }
            shares.into_iter().map(|it| it.map(|share| (1e6 * share).round())).collect::<Vec<_>>()
        });
        assert_eq!(as_groups, as_rows, "fund {number}");
    }
}

#[test]
fn a_sweep_measures_the_lead_funder_and_the_rest_of_its_table() {
    let [as_groups, as_rows] = fund_in_both_spellings(0);
    for (of_groups, of_rows) in [
        ("stop_share_lead", "stop_share_lead"),
        ("leave_share_lead", "leave_share_lead"),
        ("withdraw_share_lead", "withdraw_share_lead"),
        ("withdraw_share_one_of_foundation", "withdraw_share_one_of_donors"),
        ("stop_share_of_donors", "stop_share_rest_of_donors"),
    ] {
        for edits in [&[], BY_MONEY] {
            let expected = swept(of_groups, &as_groups, edits);
            assert!(expected.is_some(), "{of_groups}");
            assert_near(expected, swept(of_rows, &as_rows, edits), of_rows);
        }
    }
}

#[test]
fn a_comparison_shows_that_a_row_gains_the_veto_that_the_rest_lose() {
    let [as_groups, as_rows] = fund_in_both_spellings(0).map(|text| {
        let place = Place::new();
        place.write("fund.toml", text);
        let with = format!("by_money:{WEIGHT}=contribution");
        let screen =
            place.printed(&["compare", "fund.toml", "--with", &with, "--replicates", "1", "--all"]);
        let grid = screen.split("\n\n").find(|it| it.starts_with("Power balance")).expect(&screen);

        let lines = grid.lines().map(|line| line.split_whitespace().collect::<Vec<_>>().join(" "));
        let lines = lines.map(|line| line.replace("Other donors", "Donors"));
        let lines = lines.map(|line| line.replace("Lead funder", "Foundation"));
        lines
            .filter(|it| it.starts_with("Foundation") || it.starts_with("Donors"))
            .collect::<Vec<_>>()
    });

    assert!(as_groups.len() >= 2, "{as_groups:?}");
    assert_eq!(as_rows, as_groups);
}

#[test]
fn a_brief_does_not_name_the_lead_funder_of_a_table() {
    let [_, as_rows] = fund_in_both_spellings(0);
    let place = Place::new().with_plots("none");
    place.write("fund.toml", as_rows);
    place.exits(
        &format!("brief fund.toml --with by_money:{WEIGHT}=contribution --quick --replicates 2"),
        0,
    );

    let page = place.read("output/brief/brief.html").to_lowercase();
    assert!(page.contains("lead funder") && !page.contains("foundation"), "{page}");
}
