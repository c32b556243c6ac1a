//! A team's day rate follows its requests, so the currency changes no result.

use super::mean;
use crate::engine::random::Choices;
use crate::support::{edited, parse};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::metrics::{Columns, Recorder, Unit};

/// Returns a generated fund, with all its money multiplied by `factor`.
fn fund(number: u64, factor: u32) -> String {
    let c = &mut Choices::of("currency", number);
    let money = |sum: u32| u64::from(sum) * u64::from(factor);
    let size = money(c.between(200, 20_000));

    let mut text = format!(
        "schema = 1\nquestion = 'Does the currency matter?'\nhorizon = '1 year'
people.funders = {{ archetype = 'institutional_funder', count = {}, pledge = {}, seats = ['funders'] }}
people.core = {{ archetype = 'core_team_member', count = 4, seats = ['core'] }}
bodies.funders.kind = 'stakeholder_group'
bodies.core = {{ kind = 'council', meets.every = '14 days' }}
cells.team.members = {}
cells.team.work = {{ arrivals = '{} per month', size.lognormal = {{ median = {size}, sigma = 0.7 }} }}
decisions.operational.route = [
    {{ vote.body = 'core' }},
    {{ when.cost_above = {size}, optimistic = {{ body = 'funders', window = '7 days', objections.seats = 2 }} }},
]
exit.takes = 'own_uncommitted'\n",
        c.between(2, 6),
        20 * size,
        c.between(1, 8),
        c.between(1, 4),
    );

    let clauses = [
        format!("cells.team.wallet = {{ amount = {}, every = '90 days' }}", 6 * size),
        format!("decisions.operational.limit = {{ amount = {}, every = '1 month' }}", 4 * size),
        "decisions.operational.instalments = { count = 3, every = '30 days' }".to_owned(),
        format!("treasury.costs = {{ amount = {}, every = '1 month' }}", size),
        format!(
            "cells.helpers.members = 3\nproposals.tasks = {{ body = 'core', kind = 'operational', \
             done_by = 'helpers', arrivals = '1 per month', size = {size} }}"
        ),
        "adversary = { insiders = { group = 'core', seats = 3 }, \
         plan = [{ self_deal = { share_of_pool = '2%', diverted = '50%', every = '60 days' } }] }"
            .to_owned(),
    ];
    for clause in clauses {
        if c.chance(0.4) {
            text += &format!("{clause}\n");
        }
    }
    text
}

/// Returns every metric of one run that is not a sum of money.
fn measure(text: &str) -> Vec<(String, Option<f64>)> {
    let scenario = parse(text);
    let mut simulation = Simulation::new(&scenario, 0);
    let mut record = Recorder::new(&scenario);
    while simulation.step() {
        record.observe(simulation.world(), simulation.events());
    }

    let columns = Columns::of(&scenario);
    let others = columns.all().filter(|metric| metric.unit != Unit::Money);
    others.map(|metric| (metric.id.to_string(), metric.value(&record))).collect()
}

#[test]
fn multiplying_all_money_by_one_number_changes_no_share_wait_or_count() {
    for number in 0..20 {
        let factor = [11, 160, 17_000][number as usize % 3];
        let [before, after] = [1, factor].map(|factor| measure(&fund(number, factor)));
        assert_eq!(before.len(), after.len());

        // Sums are rounded to hundredths.
        for ((id, before), (_, after)) in before.into_iter().zip(after) {
            let is_same = match (before, after) {
                (Some(one), Some(other)) => (one - other).abs() <= 1e-3 * (1.0 + one.abs()),
                _ => before.is_none() && after.is_none(),
            };
            assert!(is_same, "fund {number}, `{id}`: {before:?}, then {after:?}");
        }
    }
}

const TEAM: &str = "schema = 1
question = 'How long does the work take?'
horizon = '2 years'
cells.team = { members = 5, work = { arrivals = '2 per month', size = 6_000 } }
decisions.operational.route = [{ consent.body = 'own_cell' }]";

#[test]
fn a_team_that_is_seldom_asked_does_a_request_within_a_month() {
    let scenario = edited(TEAM, &[("cells.team.work.arrivals", "2 per year")]);
    assert!((5.0..30.0).contains(&mean(&scenario, "delivery_delay_median_days", 10)));
}

#[test]
fn an_amendment_of_the_members_keeps_the_day_rate() {
    let present = parse(TEAM);
    let smaller = ("cells.team.members", "3");
    let shared = edited(TEAM, &[smaller]).edits_to_share_defaults(&present);
    let shared = shared.iter().map(|(path, value)| (path.as_str(), value.as_str()));

    let amended = edited(TEAM, &shared.chain([smaller]).collect::<Vec<_>>());
    assert_eq!(amended.cells[0].day_rate.to_bits(), present.cells[0].day_rate.to_bits());
}
