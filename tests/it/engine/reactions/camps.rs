//! The textbook result of each ballot, where two camps elect a board.

use crate::engine::random::Choices;
use crate::support::parse;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;

/// A club of two camps.
struct Club {
    n_majority: u32,
    /// The number of groups in which the scenario writes the majority.
    n_groups: u32,
    n_minority: u32,
    n_seats: u32,
}

impl Club {
    /// Draws a club of 30 to 300 members, of whom 10 to 42 % are the minority.
    fn draw(number: u64) -> Club {
        let mut choices = Choices::of("camps", number);
        let n_members = choices.between(30, 300);
        let n_minority = n_members * choices.between(10, 42) / 100;
        let n_groups = choices.between(1, 4);
        Club {
            n_majority: n_members - n_minority,
            n_groups,
            n_minority,
            n_seats: choices.between(1, 7),
        }
    }

    /// Returns the seats that the minority wins. `rest` is added to the scenario.
    fn seats_of_minority(&self, ballot: &str, rest: &str) -> u32 {
        let Club { n_majority, n_groups, n_minority, n_seats } = *self;
        let group = |name: &str, count: u32, ideal: u32| {
            format!(
                "people.{name} = {{ archetype = 'community_representative', count = {count}, \
                 seats = ['members', 'board'], ideal = [{ideal}] }}\n"
            )
        };
        let mut people = group("minority", n_minority, 2);
        for part in 0..n_groups {
            people += &group(&format!("majority_{part}"), (n_majority + part) / n_groups, 0);
        }

        let scenario = parse(&format!(
            "schema = 1\nquestion = 'Who wins?'\nhorizon = '30 days'\n{people}
bodies.members.kind = 'stakeholder_group'
bodies.board = {{ kind = 'council', elected = {{ by = 'members', seats = {n_seats}, term = '1 year', ballot = '{ballot}' }} }}
cells.team = {{ members = 4, work = {{ arrivals = '2 per month', size = 3_000 }} }}
decisions.operational.route = [{{ vote = {{ body = 'board', period = '7 days' }} }}]\n{rest}"
        ));
        let mut simulation = Simulation::new(&scenario, 0);
        simulation.step();

        let mut winners = Vec::new();
        for event in simulation.events() {
            if let Event::Elected(party, _) = event {
                winners.push(simulation.world().parties().group()[party.idx()].idx());
            }
        }
        assert_eq!(winners.len(), n_seats as usize);
        winners.iter().filter(|group| scenario.groups[**group].name == "minority").count() as u32
    }
}

#[test]
fn block_and_ranked_ballots_give_the_majority_every_seat() {
    for number in 0..30 {
        for ballot in ["block", "ranked"] {
            assert_eq!(
                Club::draw(number).seats_of_minority(ballot, ""),
                0,
                "{ballot}, club {number}"
            );
        }
    }
}

#[test]
fn one_vote_for_one_seat_gives_it_to_the_majority() {
    for number in 0..20 {
        let club = Club { n_seats: 1, ..Club::draw(number) };
        assert_eq!(club.seats_of_minority("single", ""), 0, "club {number}");
    }
}

#[test]
fn a_minority_that_votes_as_a_bloc_still_wins_nothing_by_block_vote() {
    for number in 0..20 {
        let bloc = "blocs.few.groups = ['minority']";
        assert_eq!(Club::draw(number).seats_of_minority("block", bloc), 0, "club {number}");
    }
}

#[test]
fn the_single_transferable_vote_gives_each_camp_its_share() {
    for number in 0..30 {
        let club = Club::draw(number);
        let share = f64::from(club.n_minority) / f64::from(club.n_minority + club.n_majority);
        let won = f64::from(club.seats_of_minority("stv", ""));
        assert!((won - share * f64::from(club.n_seats)).abs() < 1.0, "club {number}: {won}");
    }
}

/// Returns the share of the seats that a camp of 38 wins against groups of 32 and 30, whose aims
/// are this far apart.
fn share_of_opposed_camp(apart: f64) -> f64 {
    let group = |name: &str, count: u32, ideal: String| {
        format!(
            "people.{name} = {{ archetype = 'community_representative', count = {count}, \
             seats = ['members', 'board'], ideal = [{ideal}] }}\n"
        )
    };
    let people = group("opposed", 38, "3".to_owned())
        + &group("one", 32, format!("0, {}", apart / 2.0))
        + &group("other", 30, format!("0, {}", -apart / 2.0));
    let scenario = parse(&format!(
        "schema = 1\nquestion = 'Who wins?'\nhorizon = '30 days'\nspace.axes = 2\n{people}
bodies.members.kind = 'stakeholder_group'
bodies.board = {{ kind = 'council', elected = {{ by = 'members', seats = 5, term = '1 year' }} }}
cells.team = {{ members = 4, work = {{ arrivals = '2 per month', size = 3_000 }} }}
decisions.operational.route = [{{ vote = {{ body = 'board', period = '7 days' }} }}]"
    ));

    let mut n_won = 0;
    for replicate in 0..20 {
        let mut simulation = Simulation::new(&scenario, replicate);
        simulation.step();
        for event in simulation.events() {
            if let Event::Elected(party, _) = event {
                n_won += u32::from(scenario.group_of(*party) == 0);
            }
        }
    }
    f64::from(n_won) / 100.0
}

#[test]
fn a_nuance_does_not_split_a_camp_but_opposed_aims_do() {
    for apart in [0.25, 0.26, 0.5, 1.0] {
        assert!(share_of_opposed_camp(apart) <= 0.0, "{apart}");
    }
    assert!(share_of_opposed_camp(3.6) >= 0.9);
}

#[test]
fn a_tenth_of_a_distance_never_decides_the_election() {
    let shares: Vec<f64> =
        (14..=36).map(|tenths| share_of_opposed_camp(f64::from(tenths) / 10.0)).collect();
    assert!(shares.windows(2).all(|pair| (pair[1] - pair[0]).abs() <= 0.25), "{shares:?}");
}
