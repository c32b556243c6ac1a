//! Property tests of tallies: anonymity, neutrality, conservation of weight and, where a rule has
//! it, monotonicity.

use super::snapshot::{add_up, last_round};
use crate::rules::delegation::liquid::{Passing, follow};
use crate::units::{Ratio, Weight};
use proptest::prelude::*;

const CHOICES: usize = 4;

/// Choices that a ballot names, best first where they are ranked, and its power.
type Ballot = (Vec<usize>, u128);

fn approval(cast: &[Ballot]) -> [u128; CHOICES] {
    let mut votes = [0; CHOICES];
    add_up(cast.iter().map(|(choices, power)| (&choices[..], *power)), &mut votes);
    votes
}

fn ranked(cast: &[Ballot]) -> [u128; CHOICES] {
    let mut votes = [0; CHOICES];
    last_round(
        cast.iter().map(|(choices, power)| (&choices[..], *power)),
        &mut [false; CHOICES],
        &mut votes,
    );
    votes
}

/// A complete ranking, or a set of choices if cut.
fn order() -> impl Strategy<Value = Vec<usize>> {
    Just((1..=CHOICES).collect::<Vec<usize>>()).prop_shuffle()
}

fn rankings() -> impl Strategy<Value = Vec<Ballot>> {
    prop::collection::vec((order(), 1_u128..20), 1..8)
}

fn sets() -> impl Strategy<Value = Vec<Ballot>> {
    let ballot = (order(), 0..=CHOICES, 1_u128..20).prop_map(|(mut choices, kept, power)| {
        choices.truncate(kept);
        (choices, power)
    });
    prop::collection::vec(ballot, 0..8)
}

/// The same ballots with choices numbered otherwise; `names[i]` is the new number of choice
/// `i + 1`.
fn renumbered(cast: &[Ballot], names: &[usize]) -> Vec<Ballot> {
    cast.iter()
        .map(|(choices, power)| (choices.iter().map(|choice| names[choice - 1]).collect(), *power))
        .collect()
}

proptest! {
    #[test]
    fn who_casts_a_ballot_does_not_count(cast in rankings(), named in sets()) {
        let reversed = |cast: &[Ballot]| cast.iter().rev().cloned().collect::<Vec<Ballot>>();
        prop_assert_eq!(ranked(&cast), ranked(&reversed(&cast)));
        prop_assert_eq!(approval(&named), approval(&reversed(&named)));
    }

    #[test]
    fn the_number_of_a_choice_does_not_count(named in sets(), names in order()) {
        let before = approval(&named);
        let after = approval(&renumbered(&named, &names));
        prop_assert!((0..CHOICES).all(|choice| before[choice] == after[names[choice] - 1]));
    }

    /// Of equally low choices the first in number goes, so ranked choice is neutral only where no
    /// two are ever alike: powers that are different powers of two see to that.
    #[test]
    fn the_number_of_a_choice_does_not_count_in_ranked_choice_without_ties(
        orders in prop::collection::vec(order(), 1..8), names in order(),
    ) {
        let cast: Vec<Ballot> = orders.into_iter().enumerate().map(|(idx, choices)| (choices, 1 << idx)).collect();
        let before = ranked(&cast);
        let after = ranked(&renumbered(&cast, &names));
        prop_assert!((0..CHOICES).all(|choice| before[choice] == after[names[choice] - 1]), "{before:?} {after:?}");
    }

    #[test]
    fn no_weight_is_made_or_lost(cast in rankings(), named in sets()) {
        let power: u128 = cast.iter().map(|(_, power)| power).sum();
        prop_assert_eq!(ranked(&cast).iter().sum::<u128>(), power, "every ballot ranks everything, so it always counts");
        let each = named.iter().map(|(choices, power)| power * choices.len() as u128);
        prop_assert_eq!(approval(&named).iter().sum::<u128>(), each.sum::<u128>());
    }

    #[test]
    fn more_than_half_of_the_first_places_wins(mut cast in rankings(), favourite in order()) {
        let others = cast.iter().map(|(_, power)| power).sum::<u128>();
        let first = favourite[0];
        cast.push((favourite, others + 1));
        let scores = ranked(&cast);
        prop_assert!((0..CHOICES).all(|choice| choice + 1 == first || scores[choice] < scores[first - 1]), "{scores:?}");
    }

    /// Ranked choice is not monotone, and no test says that it is. These are.
    #[test]
    fn more_support_does_no_harm(named in sets(), which in any::<prop::sample::Index>(), liked in 1..=CHOICES) {
        if let Some(idx) = (!named.is_empty()).then(|| which.index(named.len())).filter(|idx| !named[*idx].0.contains(&liked)) {
            let mut more = named.clone();
            more[idx].0.push(liked);
            let before = approval(&named);
            let after = approval(&more);
            let as_it_should = |choice: usize| {
                if choice + 1 == liked { after[choice] > before[choice] } else { after[choice] == before[choice] }
            };
            prop_assert!((0..CHOICES).all(as_it_should));
        }
    }

    #[test]
    fn a_vote_ends_where_its_path_does(to in prop::collection::vec(prop::option::of(0_usize..8), 8), start in 0_usize..8) {
        // Whoever is still on the way after eight hands goes round in a circle.
        let last = (0..8).fold(start, |at, _| to[at].unwrap_or(at));
        let found = follow(start, None, |at| to[at], |at| to[at].is_none());
        prop_assert_eq!(found.map(|(voter, _)| voter), Some(last).filter(|last| to[*last].is_none()));
    }

    #[test]
    fn what_is_passed_on_never_grows(
        weight in 0_u64..1_000_000, own in 0_u64..1_000, inherited in 0_u64..1_000, num in 0_u64..=10, hops in 0_u32..6, cap in prop::option::of(0_u64..=10),
    ) {
        let passing = Passing { hops: None, keeps: Ratio { num, den: 10 }, cap: cap.map(|num| Ratio { num, den: 10 }) };
        let weight = Weight(weight);
        prop_assert!(passing.passed_on(weight, hops + 1) <= passing.passed_on(weight, hops) && passing.passed_on(weight, 0) == weight);
        let carried = passing.carried(Weight(own), Weight(inherited), Weight(2_000));
        prop_assert!(carried >= Weight(own) && carried <= Weight(own + inherited));
        prop_assert!(cap.is_none_or(|cap| carried.0 <= own.max(cap * 200)));
    }
}
