//! Power over the whole way against three oracles: compound games with known indices, every
//! coalition of up to 16 parties by plain arithmetic, and how often a party turns the outcome in
//! the engine.

use crate::engine::random::{self, Choices};
use crate::support::board::{NEUTRAL, NOBODY_LEAVES};
use folkmoot_base::power::{Acts, Banzhaf, Compound, Game, Indices, Method, PowerTable, Shapley};
use folkmoot_base::random::{Key, Purpose, RandomSource};
use folkmoot_base::rules::election::Election;
use folkmoot_base::units::{BodyId, PartyId, Ticks};
use folkmoot_engine::control::{Control, Procedure, procedures};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::{Ballot, Event, Outcome};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::control::{sentences, told};

/// Groups, each with the letters of its bodies and its members' tokens, and a route. Somebody
/// outside proposes, and is the last party. Everybody reads at once and judges by a coin of its
/// own, as in `power_at_rest`.
fn text(groups: &[(&str, Vec<u64>)], route: &[&str]) -> String {
    let mut text = format!(
        "schema = 1\nquestion = 'Who?'\n{NEUTRAL}\n{NOBODY_LEAVES}\nhorizon = '400 days'\nreport_every = '400 days'\nseed = 11\n\
         space = {{ course = [0, 0], purpose_drift = 0, step_share = 0, step_noise = 0 }}\n\
         value = {{ reference_cost = 1, alarm = 1, trust_rate = 0 }}\n\
         proposals.all = {{ body = 'z', kind = 'work', arrivals = '0.5 per day', size = 1, merit = 0, risk = 0, selective = false }}\n"
    );
    for (at, (bodies, tokens)) in groups.iter().chain([&("z", vec![1])]).enumerate() {
        let members: Vec<String> = tokens
            .iter()
            .zip(0..)
            .map(|(held, k)| format!("{{ name = 'p{at}x{k}', tokens = {held} }}"))
            .collect();
        text += &format!(
            "[people.g{at}]\narchetype = 'domain_expert'\nseats = {:?}\nmembers = [{}]\nattention = 1000\nalone = true\n\
             context = 0.5\nalpha = 0\nrho = 0\nstake = 0\ntrust = 0\ntheta = 0\nideal_spread = 0\n",
            bodies.chars().collect::<Vec<char>>(),
            members.join(", ")
        );
    }
    for body in ('a'..='z')
        .filter(|body| *body == 'z' || groups.iter().any(|(bodies, _)| bodies.contains(*body)))
    {
        text += &format!("[bodies.{body}]\nkind = 'council'\n");
    }
    route.iter().enumerate().fold(text, |text, (at, stage)| {
        format!("{text}[[decisions.work.route]]\nname = 's{at}'\n{stage}\n")
    })
}

fn first(text: &str) -> (Scenario, Procedure) {
    let scenario = Scenario::parse("game", text)
        .unwrap_or_else(|problems| panic!("{}", problems.render(false)));
    let procedure = procedures(&scenario).remove(0);
    (scenario, procedure)
}

fn solved(text: &str) -> (Control, PowerTable) {
    let (scenario, procedure) = first(text);
    let control = procedure.control.expect("a game");
    let power = control.power(&scenario);
    (control, power)
}

fn council(body: char, approvals: u64) -> String {
    format!("council = {{ body = '{body}', approvals = {approvals} }}")
}

fn vote(body: char) -> String {
    format!("vote = {{ body = '{body}', period = '2 days', weight = 'tokens' }}")
}

fn veto(body: char, seats: u64) -> String {
    format!(
        "optimistic = {{ body = '{body}', window = '2 days', objections = {{ seats = {seats} }} }}"
    )
}

fn fewest(control: &Control) -> [usize; 2] {
    assert!(control.carry.is_proven && control.stop.is_proven);
    [control.carry.smallest.len(), control.stop.smallest.len()]
}

#[track_caller]
fn near(found: f64, expected: f64) {
    assert!((found - expected).abs() < 1e-10, "{found} is not {expected}");
}

/// The small legislature of Shapley and Shubik (1954): a president and houses of three and five
/// share the power as 32 : 27 : 25.
#[test]
fn two_houses_and_a_president_have_their_known_indices() {
    let groups = [("a", vec![1]), ("b", vec![1; 3]), ("c", vec![1; 5])];
    let (control, power) =
        solved(&text(&groups, &[&vote('c'), &vote('b'), "executive = { body = 'a' }"]));
    power
        .groups
        .iter()
        .zip([32.0, 27.0, 25.0])
        .for_each(|(group, known)| near(group.shapley_shubik.value, known / 84.0));
    assert_eq!((fewest(&control), control.stop.groups), ([6, 1], vec![0, 1, 2]));
}

/// Nine of fifteen, then a veto for each of five: 421/2145 and 4/2145, and 848 and 84 swings.
#[test]
fn the_security_council_is_a_vote_and_a_veto() {
    let (control, power) = solved(&text(
        &[("ab", vec![1; 5]), ("a", vec![1; 10])],
        &[&council('a', 9), &veto('b', 1)],
    ));
    for (party, orders, swings) in [(0, 421.0, 848.0), (14, 4.0, 84.0)] {
        near(power.parties[party].shapley_shubik.value, orders / 2145.0);
        near(power.parties[party].banzhaf_absolute.value, swings / 16384.0);
    }
    assert_eq!((fewest(&control), control.stop.parties.len()), ([9, 1], 5));
}

#[test]
fn a_proposer_who_is_needed_takes_its_share_of_the_quick_index() {
    let (control, _) = solved(&text(&[("a", vec![1; 6])], &[&veto('a', 2)]));
    let mut stream = RandomSource::new(1, 0).stream(Purpose::Coalition, Key::NONE, Key::NONE, 0);
    // With five of six, the proposer is pivotal in the last two of seven places.
    for (needs_proposer, each) in [(false, 1.0 / 6.0), (true, 5.0 / 42.0)] {
        let found = control.game.quick_shapley(needs_proposer, &mut stream);
        assert!(found.is_exact && found.shares.len() == 6 && found.contenders.len() == 6);
        found.shares.iter().for_each(|share| near(*share, each));
    }
}

#[test]
fn two_hundred_seats_are_counted() {
    let tokens: Vec<u64> = (0..200).map(|seat| 1 + seat % 7 + 30 * u64::from(seat < 3)).collect();
    let half = |tokens: &[u64]| u128::from(tokens.iter().sum::<u64>() / 2 + 1);
    // Weight and heads in one body: a double majority, which is counted in whole numbers.
    let (_, power) = solved(&text(&[("a", tokens.clone())], &[&vote('a'), &council('a', 110)]));
    let known =
        Shapley::exact(&Game::double_majority(&tokens, 110, half(&tokens), None).expect("a game"))
            .expect("small weights");
    power
        .parties
        .iter()
        .zip(known.index)
        .for_each(|(found, known)| near(found.shapley_shubik.value, known.value));
    // Two houses: a seat turns the whole where it turns its house and the other agrees.
    let (a, b) = tokens.split_at(100);
    let (_, power) =
        solved(&text(&[("a", a.to_vec()), ("b", b.to_vec())], &[&vote('a'), &vote('b')]));
    let [a, b] = [a, b].map(|house| {
        Banzhaf::exact(&Game::weighted(house, half(house)).expect("a game")).expect("small weights")
    });
    power
        .parties
        .iter()
        .zip(a.absolute)
        .for_each(|(found, own)| near(found.banzhaf_absolute.value, own.value * b.act.value));
    assert_eq!(power.method, Method::Exact);
}

#[test]
fn a_hundred_thousand_unequal_seats_have_their_smallest_coalitions() {
    let crowd = "[people.crowd]\narchetype = 'community_member'\nseats = ['b']\ncount = 99_990\n\
        tokens = { lognormal = { median = 100, sigma = 2 } }";
    let (scenario, procedure) =
        first(&(text(&[("ab", vec![1; 5])], &[&council('a', 3), &vote('b')]) + crowd));
    assert!(
        sentences(&scenario, &procedure)
            .contains("Three of the five in the a can stop it, and no fewer can.")
    );
    // Half of such tokens lie with those above two standard deviations: 2.3 % of all.
    assert!(matches!(fewest(&procedure.control.expect("a game")), [1_800..2_800, 3]));
}

fn members(coalition: usize) -> Vec<PartyId> {
    (0..16).filter(|party| coalition >> party & 1 == 1).map(PartyId).collect()
}

/// Everything by its definition, from the probability with which each coalition carries.
fn agrees(scenario: &Scenario, control: &Control, chance: &[f64]) {
    let all = chance.len() - 1;
    let n = chance.len().ilog2();
    let power = control.power(scenario);
    let mean = |of: &dyn Fn(usize) -> f64| (0..=all).map(of).sum::<f64>() / chance.len() as f64;
    let factorial = |n: u32| (1..=n).map(f64::from).product::<f64>();
    let orders: Vec<f64> =
        (0..n).map(|before| factorial(before) * factorial(n - 1 - before) / factorial(n)).collect();
    let turns = |some: usize, bloc: usize| chance[some | bloc] - chance[some & !bloc];
    let swings: Vec<f64> = (0..n).map(|party| mean(&|some| turns(some, 1 << party))).collect();
    let act = mean(&|some| chance[some]);
    let carries = |some: usize| chance[some] > 1.0 - 1e-9;
    let stops = |some: usize| chance[all ^ some] < 1e-9;
    let check = |found: &Indices, bloc: usize, alone: [bool; 2]| {
        let pivots = |one: usize| {
            (0..=all)
                .filter(|some| some & one == 0)
                .map(|some| turns(some, one) * orders[some.count_ones() as usize])
                .sum::<f64>()
        };
        near(
            found.shapley_shubik.value,
            members(bloc).iter().map(|party| pivots(1 << party.0)).sum(),
        );
        let own: f64 = members(bloc).iter().map(|party| swings[party.idx()]).sum();
        near(found.banzhaf.expect("swings").value, own / swings.iter().sum::<f64>());
        near(found.banzhaf_absolute.value, mean(&|some| turns(some, bloc)));
        near(
            found.coleman_prevent.expect("some win").value,
            1.0 - mean(&|some| chance[some & !bloc]) / act,
        );
        near(
            found.coleman_initiate.expect("some lose").value,
            (mean(&|some| chance[some | bloc]) - act) / (1.0 - act),
        );
        assert_eq!(alone, [carries(bloc), stops(bloc)]);
    };
    let sides = [&control.carry, &control.stop];
    for (party, found) in control.game.parties().iter().zip(&power.parties) {
        check(found, 1 << party.0, sides.map(|can| can.parties.contains(party)));
    }
    for (at, (group, found)) in scenario.groups.iter().zip(&power.groups).enumerate() {
        check(
            found,
            ((1 << group.count) - 1) << group.first.0,
            sides.map(|can| can.groups.contains(&at)),
        );
    }
    near(power.act.value, act);
    for (found, can) in sides.into_iter().zip([&carries as &dyn Fn(usize) -> bool, &stops]) {
        assert_eq!(
            (0..=all).filter(|some| can(*some)).map(|some| some.count_ones() as usize).min(),
            Some(found.smallest.len())
        );
        assert!(found.is_proven && can(found.smallest.iter().map(|party| 1 << party.0).sum()));
    }
}

#[test]
#[ignore = "gate"]
fn random_routes_agree_with_every_coalition_of_up_to_sixteen() {
    for number in 0..120 {
        println!("route {number}");
        let c = &mut Choices::of("whole way", number);
        let groups = [["a", "ab"], ["b", "bc"], ["c", "ac"], ["abc", "a"]].map(|bodies| {
            let size = if number < 6 { 4 } else { c.between(1, 3) };
            (c.pick(&bodies), (0..size).map(|_| c.between(1, 9).into()).collect::<Vec<u64>>())
        });
        let parties: Vec<(&str, u64)> = groups
            .iter()
            .flat_map(|(bodies, all)| all.iter().map(|held| (*bodies, *held)))
            .collect();
        let n_stages = c.between(2, 4) as usize;
        let mut route = Vec::new();
        let mut stages = Vec::new();
        for at in 0..n_stages {
            let body = ['a', 'b', 'c'][c.index(3)];
            let rule = c.index(3);
            let weight = |(bodies, held): &(&str, u64)| {
                u64::from(bodies.contains(body)) * if rule == 0 { *held } else { 1 }
            };
            let weights: Vec<u64> = parties.iter().map(weight).collect();
            let total: u64 = weights.iter().sum();
            let some = c.between(1, total as u32).into();
            let (rule, quota) = [
                (vote(body), total / 2 + 1),
                (council(body, some), some),
                (veto(body, some), total - some + 1),
            ][rule]
                .clone();
            let appeal =
                (at + 1 < n_stages && c.chance(0.5)).then(|| at + 1 + c.index(n_stages - at - 1));
            let is_appeal = stages.iter().any(|(_, _, to, _)| *to == Some(at)) && c.chance(0.8);
            let on_block = appeal.map_or_else(
                || {
                    c.pick(&["'reject'", "{ revise = { at_most = 2, takes = '1 day' } }"])
                        .to_owned()
                },
                |to| format!("{{ escalate = 's{to}' }}"),
            );
            route.push(format!(
                "{rule}\non_block = {on_block}\n{}",
                if is_appeal { "only = 'escalated'" } else { "" }
            ));
            stages.push((weights, quota, appeal, is_appeal));
        }
        let carries = |some: usize| {
            let mut from = [false; 4];
            let mut onward = true;
            for (at, (weights, quota, appeal, is_appeal)) in stages.iter().enumerate().rev() {
                let held: u64 = members(some).iter().map(|party| weights[party.idx()]).sum();
                from[at] = held >= *quota && onward || appeal.is_some_and(|to| from[to]);
                onward = if *is_appeal { onward } else { from[at] };
            }
            f64::from(u8::from(onward))
        };
        let (scenario, procedure) =
            first(&text(&groups, &route.iter().map(String::as_str).collect::<Vec<&str>>()));
        agrees(
            &scenario,
            &procedure.control.expect("a game"),
            &(0..1 << parties.len()).map(carries).collect::<Vec<f64>>(),
        );
    }
}

/// Three of seven are drawn and two of them approve; then two of the seven and two others vote by
/// weight.
fn with_a_panel() -> String {
    let groups = [("a", vec![1; 5]), ("ab", vec![3, 1]), ("b", vec![2, 1])];
    text(&groups, &[&council('a', 2), &vote('b')])
        .replace("[bodies.a]", "[bodies.a]\ndrawn = { seats = 3 }")
}

#[test]
fn a_panel_is_the_mean_over_all_that_may_be_drawn() {
    let (scenario, procedure) = first(&with_a_panel());
    let chance = |some: usize| {
        let panels = (0..1_usize << 7)
            .filter(|panel| panel.count_ones() == 3 && (panel & some).count_ones() >= 2);
        let held: u32 = members(some >> 5).iter().map(|party| [3, 1, 2, 1][party.idx()]).sum();
        if held >= 4 { panels.count() as f64 / 35.0 } else { 0.0 }
    };
    agrees(
        &scenario,
        &procedure.control.expect("a game"),
        &(0..1 << 9).map(chance).collect::<Vec<f64>>(),
    );
}

#[test]
fn committees_count_by_group_and_their_vetoes_over_all() {
    let rule = "council = { body = 'a', approvals = 2, committees = 2, vetoes = 5 }";
    let (scenario, procedure) = first(&text(&[(); 3].map(|()| ("a", vec![1; 3])), &[rule]));
    let carries = |some: u32| {
        (0..3).filter(|at| (some >> (3 * at) & 7).count_ones() >= 2).count() >= 2
            && some.count_ones() > 4
    };
    agrees(
        &scenario,
        &procedure.control.expect("a game"),
        &(0..1 << 9).map(|some| carries(some).into()).collect::<Vec<f64>>(),
    );
}

#[test]
fn intervals_hold_what_is_counted() {
    let (control, exact) = solved(&with_a_panel());
    let group_of = [0, 0, 0, 0, 0, 1, 1, 2, 2];
    let each = |of: &Indices| {
        [
            Some(of.banzhaf_absolute),
            of.banzhaf,
            Some(of.shapley_shubik),
            of.coleman_prevent,
            of.coleman_initiate,
        ]
    };
    let all = |table: &PowerTable| {
        table.parties.iter().chain(&table.groups).flat_map(each).flatten().collect::<Vec<_>>()
    };
    let mut missed = [0; 60];
    for seed in 0..40 {
        let mut stream =
            RandomSource::new(seed, 0).stream(Purpose::Coalition, Key::NONE, Key::NONE, 0);
        for (at, (found, known)) in all(&control.game.sampled(&group_of, Some(1000), &mut stream))
            .iter()
            .zip(all(&exact))
            .enumerate()
        {
            missed[at] += u32::from(!(found.low..=found.high).contains(&known.value));
            assert!(found.high - found.low < 0.15, "{found:?}");
        }
    }
    assert!(
        missed.iter().all(|times| *times <= 7) && missed.iter().sum::<u32>() <= 120,
        "{missed:?}"
    );
}

/// A poll that decides nothing shows everybody's side. A party turned a decision if the engine
/// ended otherwise whenever it alone was on the other side: by coins of their own that is Banzhaf's
/// measure, with a chance that is common to all that of Shapley and Shubik (Straffin).
#[test]
fn a_party_turns_as_many_outcomes_in_the_engine_as_its_indices_say() {
    let groups = [("pa", vec![1; 2]), ("pab", vec![1]), ("pb", vec![4, 2, 1])];
    let route = [
        vote('p') + "\non_block = 'continue'",
        council('a', 2),
        veto('b', 2) + "\non_block = { escalate = 's3' }",
        vote('b') + "\nonly = 'escalated'",
    ];
    let text = text(&groups, &route.each_ref().map(String::as_str));
    let (control, power) = solved(&text);
    for (merit, is_common) in
        [("merit = 0", false), ("merit = { normal = { mean = 0, sd = 1 } }", true)]
    {
        let scenario = first(&text.replace("merit = 0", merit)).0;
        let mut seen = [0.0; 64];
        let mut carried = [false; 64];
        for replicate in 0..60 {
            let mut sim = Simulation::new(&scenario, replicate);
            let mut sides = [0_usize; 400];
            while sim.step() {
                for event in sim.events() {
                    if let Event::Voted(party, proposal, Ballot::Yes) = event {
                        sides[proposal.idx()] |= 1 << party.0;
                    } else if let Event::Decided(proposal, outcome) = event {
                        let some = sides[proposal.idx()];
                        (seen[some], carried[some]) =
                            (seen[some] + 1.0, *outcome == Outcome::Executed);
                        assert_eq!(
                            carried[some],
                            control.game.can(Acts::Carry, &members(some)),
                            "{some:06b}"
                        );
                    }
                }
            }
        }
        let decisions: f64 = seen.iter().sum();
        assert!(decisions > 10_000.0 && seen.iter().all(|times| *times > 0.0));
        for (party, indices) in power.parties.iter().enumerate() {
            let turned: f64 = (0..64)
                .filter(|some| carried[*some] != carried[some ^ 1 << party])
                .map(|some| seen[some])
                .sum();
            let index = if is_common {
                indices.shapley_shubik.value
            } else {
                indices.banzhaf_absolute.value
            };
            assert!(
                (turned / decisions - index).abs()
                    < 4.0 * (index * (1.0 - index) / decisions).sqrt(),
                "{party}, {merit}"
            );
        }
    }
}

#[test]
fn electors_win_the_seats_that_no_spread_of_the_other_votes_takes() {
    let spreads = |votes: u64| {
        (0..=votes).flat_map(move |a| (0..=votes - a).map(move |b| [a, b, votes - a - b]))
    };
    for (seats, ours, theirs) in
        (1..=3).flat_map(|seats| (0..64).map(move |both| (seats, both / 8, both % 8)))
    {
        let won = |ours: [u64; 3], theirs: [u64; 3]| {
            // Most votes first, ties to their candidates, and nobody without a vote.
            let votes = [theirs, ours].concat();
            let mut order: Vec<usize> = (0..6).filter(|candidate| votes[*candidate] > 0).collect();
            order.sort_by_key(|candidate| std::cmp::Reverse(votes[*candidate]));
            order.truncate(seats as usize);
            order.iter().filter(|candidate| **candidate >= 3).count() as u32
        };
        let sure = spreads(ours)
            .filter_map(|ours| spreads(theirs).map(|theirs| won(ours, theirs)).min())
            .max();
        let rule = Election::plain(BodyId(0), seats, Ticks(1));
        assert_eq!(
            Some(rule.seats_won(ours as u32, theirs as u32)),
            sure,
            "{ours} against {theirs} for {seats}"
        );
    }
}

#[test]
fn a_minority_of_electors_has_a_veto_unless_the_majority_fills_all_seats() {
    for (ballot, expected) in [("single", [9, 3]), ("block", [6, 6])] {
        let elected = format!(
            "[bodies.a]\nelected = {{ by = 'b', seats = 3, term = '1 year', ballot = '{ballot}' }}"
        );
        let text = text(&[("a", vec![1; 6]), ("b", vec![1; 11])], &[&veto('a', 1)])
            .replace("[bodies.a]", &elected);
        assert_eq!(
            fewest(&first(&text).1.by_election.expect("elected").expect("a game")),
            expected
        );
    }
}

#[test]
fn whoever_asks_is_recused() {
    let asked = |rule: String| {
        first(
            &text(&[("a", vec![1; 5])], &[&(rule + "\nrecuse = 'proposer'")])
                .replace("body = 'z'", "body = 'a'"),
        )
        .1
    };
    assert_eq!(fewest(&asked(vote('a')).control.expect("a game")), [3, 2]);
    assert_eq!(asked(council('a', 5)).control.err(), Some(Compound::NEVER));
}

#[test]
fn a_lapse_leads_where_the_route_says() {
    let rule = "vote = { body = 'a', period = '2 days', quorum = { for = '80%' } }";
    let with = |lapse: &str| {
        first(&text(&[("a", vec![1; 5])], &[&format!("{rule}\non_lapse = '{lapse}'")])).1.control
    };
    assert_eq!(fewest(&with("reject").expect("a game")), [4, 2]);
    assert_eq!(with("continue").err(), Some(Compound::ALWAYS));
}

#[test]
#[ignore = "slow"]
fn any_scenario_has_shares_that_add_up_and_coalitions_that_need_every_member() {
    for number in 0..300 {
        println!("scenario {number}");
        let scenario = Scenario::parse("random", &random::scenario(number))
            .unwrap_or_else(|problems| panic!("{problems}"));
        for procedure in procedures(&scenario) {
            assert!(sentences(&scenario, &procedure).ends_with('.'));
            assert!(
                procedure.by_election.iter().all(|control| told(&scenario, control).ends_with('.'))
            );
            for control in procedure.by_election.iter().chain([&procedure.control]).flatten() {
                for (acts, all) in
                    [(Acts::Carry, &control.carry.smallest), (Acts::Stop, &control.stop.smallest)]
                {
                    assert!(control.game.can(acts, all) && !control.game.can(acts, &all[1..]));
                }
                if control.n_parties <= 16 {
                    near(
                        control
                            .power(&scenario)
                            .parties
                            .iter()
                            .map(|party| party.shapley_shubik.value)
                            .sum(),
                        1.0,
                    );
                }
            }
        }
    }
}

#[test]
fn a_way_that_silence_opens_is_named() {
    let groups = [("a", vec![1; 5]), ("b", vec![1; 3]), ("c", vec![1; 2])];
    let said = |on_lapse: &str| {
        let council = format!(
            "council = {{ body = 'a', approvals = 2 }}\nlapses_after = '14 days'\n{on_lapse}"
        );
        let rest = [
            "council = { body = 'b', approvals = 3 }",
            "council = { body = 'c', approvals = 1 }\nonly = 'escalated'",
        ];
        let (scenario, procedure) = first(&text(&groups, &[&council, rest[0], rest[1]]));
        sentences(&scenario, &procedure)
    };
    assert!(said("on_lapse.escalate = 's2'").contains("lapses in the s0 step it goes on"));
    assert!(!said("").contains("lapses"));
}
