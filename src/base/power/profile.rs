//! The power profile of one game: who can carry a proposal and who can block it.

use super::Estimate;
use super::banzhaf::Banzhaf;
use super::enumerated_game::{Listed, Minimal};
use super::game::Game;
use super::shapley::Shapley;
use super::two_tier_game::Tiered;
use crate::random::Stream;
use std::collections::BTreeMap;

/// What a winning coalition does to a proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Acts {
    /// The coalition carries a proposal, by voting yes, consenting or approving.
    Carry,
    /// The coalition stops a proposal that silence would carry.
    Stop,
}

/// The representation of a voting game.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Form {
    /// A game that depends on the number of players and their total weight.
    Weights(Game),
    /// A two-tier game, in which enough groups must each reach a quota.
    Groups(Tiered),
}

/// The voting game of a body in one stage, assuming that everybody takes part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Body {
    /// The game that says which coalitions win.
    pub form: Form,
    /// Whether a winning coalition carries a proposal or stops it.
    pub acts: Acts,
    /// Seats that the players are drawn from for each question, all with the same chance; `None`
    /// where all seats play.
    pub drawn_from: Option<usize>,
}

/// The most compositions of a coalition that are counted during a run: about a millisecond's work.
const MAX_QUICK_WORK: usize = 1 << MAX_QUICK_CLASSES;

/// The most classes of players that can stay within `MAX_QUICK_WORK`.
const MAX_QUICK_CLASSES: usize = 10;

impl Body {
    /// Number of players, which is that of the seats unless they are drawn.
    pub fn n_players(&self) -> usize {
        match &self.form {
            Form::Weights(game) => game.n_players(),
            Form::Groups(game) => game.n_players(),
        }
    }

    /// Returns the fewest seats that carry a proposal against all others, and the fewest that stop
    /// one that all others want. Either is `None` if the search would take too long.
    pub fn fewest(&self) -> [Option<usize>; 2] {
        let (win, hold) = match &self.form {
            Form::Weights(game) => game.nakamoto_pass_and_block().map(Some).into(),
            Form::Groups(game) => (Some(game.nakamoto_pass()), game.nakamoto_block()),
        };
        match self.acts {
            Acts::Carry => [win, hold],
            Acts::Stop => [hold, win],
        }
    }

    /// Returns the normalised Banzhaf and the Shapley-Shubik index of each seat, as [`Power`] has
    /// them; `None` unless they are quick to count. Any number of equal players is quick.
    pub fn quick_indices(&self) -> Option<[Vec<f64>; 2]> {
        if let Some(seats) = self.drawn_from {
            return Some([(); 2].map(|()| vec![1.0 / seats as f64; seats]));
        }

        // Whoever has no weight where only weight counts is of no kind.
        let kinds: Vec<Option<(usize, u64)>> = match &self.form {
            Form::Weights(game) => {
                let counts_heads = !game.is_flat();
                game.weights()
                    .iter()
                    .map(|&weight| (weight > 0 || counts_heads).then_some((0, weight)))
                    .collect()
            }
            Form::Groups(game) => game
                .players()
                .map(|(group, weight)| (weight > 0).then_some((group, weight)))
                .collect(),
        };

        let mut members: BTreeMap<(usize, u64), usize> = BTreeMap::new();
        for kind in kinds.iter().flatten() {
            *members.entry(*kind).or_default() += 1;
            if members.len() > MAX_QUICK_CLASSES {
                return None;
            }
        }

        if members.len() == 1 {
            let players = members.values().sum::<usize>() as f64;
            let equal = || {
                kinds.iter().map(|kind| if kind.is_some() { 1.0 / players } else { 0.0 }).collect()
            };
            return Some([(); 2].map(|()| equal()));
        }

        members
            .values()
            .try_fold(1_usize, |ways, members| ways.checked_mul(members + 1))
            .filter(|ways| *ways <= MAX_QUICK_WORK)?;

        let (banzhaf, shapley) = match &self.form {
            Form::Weights(game) => (Banzhaf::exact(game)?, Shapley::exact(game)?),
            Form::Groups(game) => game.counted()?,
        };
        Some(
            [banzhaf.normalised?, shapley.index]
                .map(|shares| shares.iter().map(|share| share.value).collect()),
        )
    }
}

/// Power by seat, in the order of the game.
///
/// For a body whose coalitions stop proposals, the figures still describe carrying, by duality.
/// Banzhaf and Shapley-Shubik are the same in a game and its dual, while preventing and initiating
/// change places. Only the indices of minimal coalitions describe the coalitions that stop.
///
/// For a drawn panel, the smallest coalitions count members of the panel. A seat has a member's
/// power times its chance of being drawn. There are then no counts of coalitions, and no exact
/// fractions.
#[derive(Clone, Debug, PartialEq)]
pub struct Power {
    /// Banzhaf's and Coleman's indices; `act` is the share of coalitions that carry.
    pub banzhaf: Banzhaf,
    /// The Shapley-Shubik index.
    pub shapley: Shapley,
    /// Deegan-Packel, Holler, Johnston; `None` with more than 20 seats, and where seats are drawn.
    pub minimal: Option<Minimal>,
    /// Seats that never turn anything, in order; `None` where power was sampled.
    pub dummies: Option<Vec<usize>>,
    /// Seats without which nothing is carried, in order.
    pub blockers: Vec<usize>,
    /// Fewest seats that carry together.
    pub nakamoto_pass: Option<usize>,
    /// Fewest seats that stop everything together.
    pub nakamoto_block: Option<usize>,
}

impl Power {
    /// Computes a body's power profile: by counting where that is quick, else by sampling from the
    /// stream.
    pub fn of(body: &Body, stream: &mut Stream) -> Power {
        let (banzhaf, shapley, listed) = match &body.form {
            Form::Weights(game) => {
                (Banzhaf::of(game, stream), Shapley::of(game, stream), Listed::of_game(game))
            }
            Form::Groups(game) => {
                let (banzhaf, shapley) = game.indices(stream);
                (banzhaf, shapley, game.listed())
            }
        };

        let [nakamoto_pass, nakamoto_block] = body.fewest();
        let power = Power {
            dummies: banzhaf.dummies(),
            banzhaf: if body.acts == Acts::Stop { banzhaf.dual() } else { banzhaf },
            shapley,
            minimal: listed.and_then(|listed| listed.minimal()),
            blockers: match (&body.form, body.acts) {
                (Form::Weights(game), Acts::Carry) => game.blockers(),
                (Form::Weights(game), Acts::Stop) => game.dual().blockers(),
                (Form::Groups(game), Acts::Carry) => game.blockers(),
                (Form::Groups(game), Acts::Stop) => game.soloists(),
            },
            nakamoto_pass,
            nakamoto_block,
        };

        match body.drawn_from {
            Some(seats) => power.before_panel_draw(body.n_players(), seats),
            None => power,
        }
    }

    /// Converts the power of a panel's equal members into that of all the seats that it is drawn
    /// from. No seat is a blocker, since it may not be drawn.
    fn before_panel_draw(self, members: usize, seats: usize) -> Power {
        let chance = members as f64 / seats as f64;
        let by_chance = |shares: Vec<Estimate>| {
            let Estimate { value, low, high } = shares[0];
            vec![Estimate { value: value * chance, low: low * chance, high: high * chance }; seats]
        };
        let equal = vec![Estimate::exact(1.0 / seats as f64); seats];
        let Banzhaf { absolute, normalised, prevent, initiate, .. } = self.banzhaf;
        Power {
            banzhaf: Banzhaf {
                counts: None,
                absolute: by_chance(absolute),
                normalised: normalised.map(|_| equal.clone()),
                prevent: prevent.map(by_chance),
                initiate: initiate.map(by_chance),
                ..self.banzhaf
            },
            shapley: Shapley { exact: None, index: equal, ..self.shapley },
            minimal: None,
            blockers: Vec::new(),
            ..self
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::power::{Method, Tier};
    use crate::random::{Key, Purpose, RandomSource};
    use proptest::prelude::*;

    fn power(form: Form, acts: Acts) -> Power {
        let mut stream =
            RandomSource::new(11, 0).stream(Purpose::Coalition, Key::NONE, Key::NONE, 0);
        Power::of(&Body { form, acts, drawn_from: None }, &mut stream)
    }

    #[test]
    fn a_veto_is_the_dual_of_the_vote_that_it_leaves_room_for() {
        // Whoever has 6 of 17 can stop, so that 12 carry.
        let founders = [4, 4, 4, 2, 2, 1];
        let game = |quota| Form::Weights(Game::weighted(&founders, quota).expect("a game"));
        let veto = power(game(6), Acts::Stop);
        let vote = power(game(12), Acts::Carry);
        assert_eq!(
            (&veto.banzhaf, &veto.shapley, &veto.blockers),
            (&vote.banzhaf, &vote.shapley, &vote.blockers)
        );
        assert_eq!((veto.nakamoto_pass, veto.nakamoto_block), (Some(3), Some(2)));
        assert_eq!((vote.nakamoto_pass, vote.nakamoto_block), (Some(3), Some(2)));
        assert_ne!(veto.minimal, vote.minimal);
    }

    #[test]
    fn whoever_can_stop_alone_is_a_blocker() {
        let game = Game::weighted(&[3, 1, 1], 2).expect("a game");
        assert_eq!(power(Form::Weights(game), Acts::Stop).blockers, [0]);
    }

    #[test]
    fn equals_are_counted_however_many_there_are() {
        let mut weights = vec![7; 30_000];
        weights.push(0);
        let form = Form::Weights(Game::weighted(&weights, 100_000).expect("a game"));
        let body = Body { form, acts: Acts::Carry, drawn_from: None };
        let [banzhaf, shapley] = body.quick_indices().expect("one kind of player");
        assert_eq!(
            (banzhaf[0].to_bits(), banzhaf[30_000].to_bits()),
            ((1.0 / 30_000.0_f64).to_bits(), 0)
        );
        assert_eq!(banzhaf, shapley);
        let form = Form::Weights(
            Game::weighted(&[9, 8, 7, 6, 5, 4, 3, 2, 1, 10, 11], 40).expect("a game"),
        );
        assert_eq!(
            Body { form, ..body }.quick_indices(),
            None,
            "too many kinds for the middle of a run"
        );
    }

    proptest! {
        #[test]
        fn what_is_quick_is_the_same(
            players in prop::collection::vec((0_usize..3, 0_u64..4), 1..9),
            quotas in prop::array::uniform3(0_u64..8),
            heads in 0_usize..5,
            count in 1_usize..3,
        ) {
            let weights: Vec<u64> = players.iter().map(|(_, weight)| *weight).collect();
            let tier = Tier { count, quotas: quotas.map(|quota| (quota > 0).then_some(quota)).to_vec() };
            let forms = [
                Game::double_majority(&weights, heads, quotas[0].into(), None).map(Form::Weights),
                Tiered::new(&players, &[tier]).map(Form::Groups),
            ];
            let bodies = forms.into_iter().flatten().map(|form| Body { form, acts: Acts::Stop, drawn_from: None });
            let quick = bodies.filter_map(|body| Some((body.quick_indices()?, body))).collect::<Vec<_>>();
            prop_assume!(!quick.is_empty());
            for ([banzhaf, shapley], body) in quick {
                let power = power(body.form, body.acts);
                prop_assert_eq!((power.banzhaf.method, power.shapley.method), (Method::Exact, Method::Exact));
                let whole = power.banzhaf.normalised.expect("somebody turns something");
                for (quick, exact) in banzhaf.iter().zip(&whole).chain(shapley.iter().zip(&power.shapley.index)) {
                    prop_assert!((quick - exact.value).abs() < 1e-12);
                }
            }
        }
    }
}
