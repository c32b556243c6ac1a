//! Each line of the table of who pays and who decides is about the same people.

use super::measure;
use crate::engine::random::Choices;
use crate::support::parse;
use std::fmt::Write;

/// Returns a fund whose groups sit in an assembly and in some of three committees. The first group,
/// the anchor, is one member who gives most.
fn fund(number: u64, n_groups: u32) -> String {
    const COMMITTEES: [&str; 3] = ["arts", "health", "youth"];

    let mut choices = Choices::of("fund with committees", number);
    let mut text = "schema = 1
        question = 'Who controls the fund?'
        horizon = '1 year'
        people.staff = { archetype = 'core_team_member', count = 2, seats = ['office'] }
        people.anchor = { archetype = 'institutional_funder', count = 1, pledge = 90_000, seats = ['assembly', 'arts', 'health', 'youth'] }
        bodies.office.kind = 'council'\n"
        .to_owned();
    for at in 1..n_groups {
        let count = choices.between(2, 3);
        let pledge = choices.between(5, 8) * 10_000;
        let committee = choices.pick(&COMMITTEES);
        let traits =
            format!("count = {count}, pledge = {pledge}, seats = ['assembly', '{committee}']");
        writeln!(text, "people.g{at} = {{ archetype = 'institutional_funder', {traits} }}")
            .expect("a string takes any text");
    }
    for body in COMMITTEES.into_iter().chain(["assembly"]) {
        writeln!(
            text,
            "bodies.{body}.kind = 'council'
            proposals.{body} = {{ body = 'office', kind = '{body}', pays = 'at_once', arrivals = '6 per year', size = 5_000 }}
            decisions.{body}.route = [{{ vote = {{ body = '{body}', period = '7 days' }} }}]"
        )
        .expect("a string takes any text");
    }
    text
}

#[test]
fn a_group_that_pays_has_its_own_voting_power_beside_its_money() {
    for number in 0..6 {
        let text = fund(number, 2 + number as u32);
        let power = measure(&text, &[&[]], 0).voting_power;

        let scenario = parse(&text);
        for group in scenario.groups.iter().filter(|group| group.name != "staff") {
            let holder = power.holders.iter().find(|it| it.name == group.name).expect(&text);
            let own = power.of_groups(0, std::slice::from_ref(&group.name)).unwrap();

            assert_eq!(holder.members, group.count, "{text}");
            assert!(holder.money_share > Some(0.0), "{text}");
            assert!((holder.share(0) - own).abs() < 1e-9, "{text}");
        }
    }
}

#[test]
fn the_largest_funder_is_never_pooled_with_others() {
    // Every other group pays more in all, and the anchor has one seat like each of their members.
    let seats = [("people.anchor.seats", "['assembly']")];
    for number in 0..3 {
        let holders = measure(&fund(number, 11), &[&seats], 0).voting_power.holders;
        let names: Vec<&str> = holders.iter().map(|it| it.name.as_str()).collect();

        assert!(names.contains(&"others") && names.contains(&"anchor"), "{names:?}");
    }
}

#[test]
fn officers_keep_their_own_line_although_they_pay() {
    let text = "schema = 1
        question = 'Who signs?'
        horizon = '1 year'
        people.owners = { archetype = 'community_member', count = 9, pledge = 900, seats = ['owners', 'board', 'signers'] }
        bodies.owners.kind = 'stakeholder_group'
        bodies.board = { kind = 'council', elected = { by = 'owners', seats = 2, term = '1 year' } }
        bodies.signers = { kind = 'council', among = ['board'] }
        proposals.repairs = { body = 'board', kind = 'repair', pays = 'at_once', arrivals = '6 per year', size = 100 }
        decisions.repair.route = [{ council = { body = 'signers', approvals = 2 } }]";
    let holders = measure(text, &[&[]], 0).voting_power.holders;

    let found: Vec<_> = holders.iter().map(|it| (it.name.as_str(), it.share(0).round())).collect();
    assert_eq!(found, [("owners", 0.0), ("signers", 1.0)]);
}

#[test]
fn what_an_officer_can_stop_is_not_shown_for_the_members_too() {
    let text = "schema = 1
        question = 'Who signs?'
        horizon = '1 year'
        people.members = { archetype = 'community_member', count = 9, pledge = 900, seats = ['members', 'treasurer'] }
        bodies.members.kind = 'stakeholder_group'
        bodies.treasurer = { kind = 'council', elected = { by = 'members', seats = 1, term = '1 year' } }
        proposals.bills = { body = 'members', kind = 'bill', pays = 'at_once', arrivals = '6 per year', size = 100 }
        proposals.outings = { body = 'members', kind = 'outing', pays = 'at_once', arrivals = '6 per year', size = 100 }
        decisions.bill.route = [{ executive = { body = 'treasurer' } }]
        decisions.outing.route = [{ vote = { body = 'members', period = '7 days' } }]";
    let holders = measure(text, &[&[]], 0).voting_power.holders;

    let found: Vec<_> = holders.iter().map(|it| (it.name.as_str(), it.veto_share)).collect();
    assert_eq!(found, [("members", Some(0.0)), ("treasurer", Some(0.5))]);
}
