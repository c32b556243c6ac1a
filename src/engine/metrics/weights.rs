//! Metrics of voting weight in the main stage: its concentration, its holders and their a priori
//! power.
//!
//! Weights change rarely, so they are read at reporting dates, not every tick. Only current seat
//! holders count, not members who have left or were not elected. The voting game of the stage comes
//! from [`folkmoot_base::power::at_rest`].
//!
//! In a large body, concentration and power are measured again only when a change begins or ends,
//! or the seats have changed by 1 %. The shares of the groups are always current.

use super::blockers;
use super::roll::{Roll, Voters, is_large};
use crate::control::without_casting_vote;
use crate::scenario::{ChangeSet, Scenario};
use crate::world::World;
use folkmoot_base::power::{self, Concentration, Seat};
use folkmoot_base::rules::Stage;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::units::{SourceId, StageId, VersionId, share_of};

/// The power indices and smallest coalitions of the main stage's seats.
#[derive(Clone, Debug, Default)]
struct StaticPower {
    /// Normalised Banzhaf and Shapley-Shubik index by seat, each 0 to 1 with sum 1; `None` where
    /// there is no game, or one that takes long to count.
    indices: Option<[Vec<f64>; 2]>,
    /// Fewest seats that pass something against all others, and fewest that stop it; `None` where
    /// there is no game, or another stage with a body.
    min_seats_to_pass_block: [Option<usize>; 2],
}

/// A group's share of the voting weight and its power indices, each 0 to 1. A value is `None` if it
/// is undefined or was not computed.
#[derive(Clone, Copy, Debug, Default)]
pub struct GroupPower {
    /// The group's share of the voting weight.
    pub share: Option<f64>,
    /// The group's normalised Banzhaf index in the stage, summed over its seats.
    pub stage_banzhaf: Option<f64>,
    /// The group's Banzhaf index in the whole route; `None` if another stage also has a body.
    pub banzhaf: Option<f64>,
    /// The group's Shapley-Shubik index in the whole route; `None` if another stage also has a
    /// body.
    pub shapley: Option<f64>,
}

/// The distribution of voting weight in the main stage of one run, as last measured.
#[derive(Clone, Debug, Default)]
pub struct Weights {
    /// The stage that is measured, as a source and a stage of its route that has a body.
    main_stage: Option<(SourceId, StageId)>,
    /// Whether `main_stage` is chosen again under each version of the rules.
    follows_last_word: bool,
    /// The version of the rules for which `cached_power` was computed.
    cached_version: Option<VersionId>,
    /// Whether no other stage of the route has a body.
    is_only_voting_stage: bool,
    /// The version of the seats at the last measurement; 0 before the first.
    seats_version: u64,
    /// The changes in force and the seats at the last measurement; `None` unless the body is large.
    measured_under: Option<(ChangeSet, Roll)>,
    /// How concentrated the voting weight is; `None` without any weight.
    pub concentration: Option<Concentration>,
    /// Each group's share of the weight and its power indices.
    pub by_group: Vec<GroupPower>,
    /// The held seats, each with its weight and the index of its `SeatRun`; empty for a large body
    /// without power indices.
    seats: Vec<Seat>,
    /// The power computed from `seats`, which is kept until they change.
    cached_power: StaticPower,
    /// The number of groups that can each block all work alone; `None` if no cell works, or some
    /// work fails even with everybody's support.
    pub n_blockers: Option<usize>,
}

impl Weights {
    /// Returns an empty record of the weights in a scenario's main stage.
    pub fn new(scenario: &Scenario) -> Weights {
        Weights {
            follows_last_word: scenario.all_versions().nth(1).is_some(),
            main_stage: scenario.weighed_stage(),
            by_group: vec![GroupPower::default(); scenario.groups.len()],
            ..Weights::default()
        }
    }

    /// Clears the record for another run. The cached power is kept, in case the same game recurs.
    pub fn reset(&mut self) {
        (self.seats_version, self.concentration, self.n_blockers) = (0, None, None);
        self.measured_under = None;
        self.by_group.fill(GroupPower::default());
    }

    /// Updates the groups' shares of the weight and the number of blocking groups, if the seats
    /// have changed. Also measures concentration and power again, except in a large body whose last
    /// measurement still holds.
    pub fn take_stock(&mut self, scenario: &Scenario, world: &World) {
        let version = std::mem::replace(&mut self.seats_version, world.seats().version());
        if version == self.seats_version {
            return;
        }

        self.n_blockers = blockers::count(scenario, world);
        let still_holds = self.measured_under.as_ref().is_some_and(|(changes, roll)| {
            *changes == world.changes_in_force() && !roll.is_outdated(world)
        });
        self.measured_under.take_if(|_| !still_holds);
        if self.follows_last_word && !still_holds {
            (self.main_stage, self.concentration) = (scenario.weighed_stage(), None);
            self.by_group.fill(GroupPower::default());
            if self.cached_version.replace(world.version()) != Some(world.version()) {
                (self.seats, self.cached_power) = Default::default();
            }
        }

        let Some((source, stage)) = self.main_stage else { return };
        let route = &scenario.kinds[scenario.sources[source.idx()].kind.idx()].route;
        let alone = route.iter().filter(|stage| stage.decider != Decider::Nobody).count() == 1;
        self.is_only_voting_stage = alone;
        let number = world.seats().row_of(source, stage);
        let row = world.seats().row(number);
        let Some(body) = row.body else { return };

        if !still_holds {
            self.measure(scenario, world, &route[stage.idx()], number);
            if is_large(world, body) {
                if self.cached_power.indices.is_none() {
                    self.seats = Vec::new();
                }
                let roll = Roll::take(world, Voters::Stage(body, number));
                self.measured_under = Some((world.changes_in_force(), roll));
            }
        }

        let votes = |weight| without_casting_vote(&route[stage.idx()], weight);
        let whole = votes(row.electorate.weight).votes();
        let index = |which: usize, run: Option<usize>| {
            let by_seat = self.seats.iter().zip(&self.cached_power.indices.as_ref()?[which]);
            Some(
                by_seat
                    .filter(|(seat, _)| Some(seat.group) == run)
                    .fold(0.0, |sum, (_, index)| sum + index)
                    .min(1.0),
            )
        };
        let held = |share: f64, run| GroupPower {
            share: share_of(share, whole),
            stage_banzhaf: index(0, run),
            banzhaf: index(0, run).filter(|_| alone),
            shapley: index(1, run).filter(|_| alone),
        };

        self.by_group.fill(held(0.0, None));
        for (at, (run, facts)) in world.seats().runs(body).iter().zip(&row.groups).enumerate() {
            self.by_group[run.group] = held(votes(facts.electorate.weight).votes(), Some(at));
        }
    }

    /// Measures the concentration of voting weight among the holders at `row` of `Seats`, and
    /// recomputes their power indices if the seats have changed.
    fn measure(&mut self, scenario: &Scenario, world: &World, stage: &Stage, row: usize) {
        let holders = world.seats().holders(row, world.parties().active());
        let seats: Vec<Seat> = holders.map(|(group, _, weight)| Seat { group, weight }).collect();
        let votes = seats.iter().map(|seat| without_casting_vote(stage, seat.weight).0);
        self.concentration = Concentration::of(votes.collect::<Vec<_>>());
        if seats.is_empty() || seats != self.seats {
            self.seats = seats;
            let alone = self.is_only_voting_stage;
            let game = power::at_rest(&stage.mechanism, &self.seats, scenario.panel(stage, 0)).ok();
            self.cached_power = game.map_or_else(StaticPower::default, |game| StaticPower {
                indices: game.quick_indices(),
                min_seats_to_pass_block: if alone { game.fewest() } else { [None; 2] },
            });
        }
    }

    /// Returns the largest Banzhaf and Shapley-Shubik indices of a single seat; both `None` if they
    /// were not computed, or another stage of the route also has a body.
    pub fn largest_indices(&self) -> (Option<f64>, Option<f64>) {
        let largest = |of: &Vec<f64>| of.iter().copied().reduce(f64::max);
        let indices = self.cached_power.indices.as_ref().filter(|_| self.is_only_voting_stage);
        indices.map_or((None, None), |[banzhaf, shapley]| (largest(banzhaf), largest(shapley)))
    }

    /// Returns the fewest parties that pass a proposal against all others, and the fewest that stop
    /// it; `None` if the stage is no voting game, or another stage also has a body.
    pub fn fewest(&self) -> [Option<usize>; 2] {
        self.cached_power.min_seats_to_pass_block
    }
}
