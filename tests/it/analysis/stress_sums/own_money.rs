//! A ring's own money is what it could have had by leaving.

use crate::engine::random::Choices;
use crate::support::parse;
use folkmoot_analysis::stress::{Episode, Goal};
use folkmoot_engine::engine::Simulation;

const PLEDGE: u64 = 100_000;
const N_THIEVES: u64 = 6;

/// Runs ten equal partners, of whom six ask for all the money. Returns what the six take, and their
/// own part of it, in major units.
fn theft(delay: u32, notice: u32, takes: &str, more: &str) -> [u64; 2] {
    let scenario = parse(&format!(
        "schema = 1
        question = 'What can a majority take from the others?'
        horizon = '1 year'
        people.partners = {{ archetype = 'institutional_funder', count = 10, seats = ['partners'], pledge = {PLEDGE} }}
        bodies.partners.kind = 'stakeholder_group'
        proposals.grants = {{ body = 'partners', kind = 'operational', pays = 'at_once', arrivals = '1 per year', size = 100 }}
        decisions.operational.route = [
            {{ vote = {{ body = 'partners', period = '7 days', majority.above_of_all = '50%' }} }},
            {{ timelock.delay = '{delay} days' }},
        ]
        exit = {{ takes = '{takes}', notice.length = '{notice} days' }}
        adversary.insiders = {{ group = 'partners', seats = {N_THIEVES} }}
        adversary.plan = [{{ self_deal = {{ share_of_pool = '100%', diverted = '100%', every = '60 days' }} }}]
        {more}"
    ));
    let episode = Episode::of(&mut Simulation::new(&scenario, 0), Goal::Money).expect("it fits");
    [episode.taken, episode.own_money].map(|hundredths| hundredths / 100)
}

#[test]
fn victims_who_leave_on_the_day_of_the_theft_still_lose_their_share() {
    for delay in [6, 7] {
        assert_eq!(theft(delay, 7, "pro_rata", ""), [10 * PLEDGE, N_THIEVES * PLEDGE], "{delay}");
    }
}

#[test]
fn a_rings_own_money_never_exceeds_what_it_paid_in() {
    const CLAUSES: [&str; 4] = [
        "",
        "decisions.operational.instalments = { count = 4, every = '10 days' }",
        "treasury.balance = 500_000",
        "changes.walk_out = { at = '15 days', does = [{ leaves = { group = 'partners', count = 2 } }] }",
    ];

    let mut n_thefts = 0;
    for number in 0..60 {
        let mut choices = Choices::of("partnership with a ring", number);
        let [delay, notice] = [(); 2].map(|()| choices.between(1, 9));
        let takes = choices.pick(&["pro_rata", "own_uncommitted", "deposit"]);
        let more = choices.pick(&CLAUSES);

        let [taken, own] = theft(delay, notice, takes, more);
        assert!(own <= taken.min(N_THIEVES * PLEDGE), "{own}: {delay} {notice} {takes} {more}");
        n_thefts += u32::from(own > 0);
    }
    assert!(n_thefts > 30, "{n_thefts}");
}
