//! Voting power over the whole route of every kind and size of decision: the named data behind the JSON, text and table.

use crate::control::{self, Coalitions, Control, CostBand, Procedure};
use crate::power::{Estimate, Indices, Method, PowerTable};
use crate::scenario::Scenario;
use crate::story;
use crate::units::PartyId;
use serde::Serialize;

/// A [`Procedure`] with its indices.
#[derive(Serialize)]
pub struct WholeWay {
    pub kind: String,
    pub cost: CostBand,
    /// The team that decides for itself.
    pub team: Option<String>,
    /// Who asks and is recused.
    pub proposer: Option<String>,
    pub stages: Vec<String>,
    pub notes: Vec<&'static str>,
    pub in_words: String,
    pub power: Option<WayPower>,
    pub no_power_because: Option<&'static str>,
    pub election: Option<Franchise>,
}

/// What electing is worth: the game in which electors seat whoever does their will.
#[derive(Serialize)]
pub struct Franchise {
    pub in_words: String,
    pub power: Option<WayPower>,
    /// The Shapley-Shubik index of all electors who are not elected themselves, without their vote in the election and with it.
    pub electors_shapley_shubik: Option<[f64; 2]>,
}

/// All of one game.
#[derive(Serialize)]
pub struct WayPower {
    pub method: Method,
    pub act: Estimate,
    /// Fewest parties that carry, and fewest that stop.
    pub carry: SmallestCoalition,
    pub stop: SmallestCoalition,
    pub groups: Vec<Player>,
    pub parties: Vec<Player>,
}

/// One of them.
#[derive(Serialize)]
pub struct SmallestCoalition {
    pub smallest: Vec<String>,
    pub is_proven: bool,
}

/// A party, or all of a group who have a say.
#[derive(Serialize)]
pub struct Player {
    pub group: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub party: Option<String>,
    pub carries_alone: bool,
    pub stops_alone: bool,
    #[serde(flatten)]
    pub indices: Indices,
}

/// In the order of the file, the cheapest first.
pub fn of(scenario: &Scenario) -> Vec<WholeWay> {
    let procedures = control::procedures(scenario);
    // Kinds and sizes often share a game, and a large one takes seconds.
    let mut known: Vec<(&Control, PowerTable)> = Vec::new();
    for control in procedures.iter().flat_map(|it| it.by_election.iter().chain([&it.control])).flatten() {
        let twin = known.iter().find(|(other, _)| other.game == control.game);
        known.push((control, twin.map_or_else(|| control.power(scenario), |(_, table)| table.clone())));
    }
    let with_table = |control: &Result<Control, &str>| {
        known.iter().find(|(other, _)| control.as_ref().is_ok_and(|control| std::ptr::eq(*other, control)))
    };
    let power = |control| with_table(control).map(|(control, table)| named(scenario, control, table));
    let ways = procedures.iter().map(|procedure| {
        let Procedure { kind, band, own, proposer, stages, notes, control, by_election, .. } = procedure;
        let kind = &scenario.kinds[kind.idx()];
        WholeWay {
            kind: kind.name.clone(),
            cost: *band,
            team: own.map(|body| scenario.bodies[body.idx()].name.clone()),
            proposer: proposer.map(|party| name(scenario, party)),
            stages: stages.iter().map(|stage| kind.route[stage.idx()].name.clone()).collect(),
            notes: notes.clone(),
            in_words: story::control::sentences(scenario, procedure),
            power: power(control),
            no_power_because: control.as_ref().err().copied(),
            election: by_election.as_ref().filter(|electing| electing.is_ok() || control.is_ok()).map(|electing| Franchise {
                in_words: story::control::told(scenario, electing),
                power: power(electing),
                electors_shapley_shubik: with_table(control)
                    .zip(with_table(electing))
                    .map(|both| electors(scenario, both.into())),
            }),
        }
    });
    ways.collect()
}

/// See [`Franchise::electors_shapley_shubik`].
fn electors(scenario: &Scenario, games: [&(&Control, PowerTable); 2]) -> [f64; 2] {
    let [sitting, electing] = games.map(|(control, _)| &control.bodies);
    let elected = || sitting.iter().filter_map(|(body, holders)| Some((scenario.bodies[body.idx()].elected?.by, holders)));
    let only_elects = |party: &PartyId| {
        let mut own = electing.iter().filter(|(_, members)| members.binary_search(party).is_ok());
        own.any(|(body, _)| elected().any(|(by, _)| by == *body)) && elected().all(|(_, holders)| !holders.contains(party))
    };
    games.map(|(control, table)| {
        let electors = control.game.parties().iter().zip(&table.parties).filter(|(party, _)| only_elects(party));
        electors.fold(0.0, |sum, (_, indices)| sum + indices.shapley_shubik.value).min(1.0)
    })
}

fn named(scenario: &Scenario, control: &Control, table: &PowerTable) -> WayPower {
    let smallest = |can: &Coalitions| SmallestCoalition {
        smallest: can.smallest.iter().map(|party| name(scenario, *party)).collect(),
        is_proven: can.is_proven,
    };
    let player = |group: usize, party: Option<PartyId>, indices: Indices| {
        let is_enough =
            |can: &Coalitions| party.map_or(can.groups.contains(&group), |party| can.parties.binary_search(&party).is_ok());
        Player {
            group: scenario.groups[group].name.clone(),
            party: party.map(|party| name(scenario, party)),
            carries_alone: is_enough(&control.carry),
            stops_alone: is_enough(&control.stop),
            indices,
        }
    };
    let mut groups = control.groups(scenario);
    groups.dedup();
    let parties = control.game.parties().iter().zip(&table.parties);
    WayPower {
        method: table.method,
        act: table.act,
        carry: smallest(&control.carry),
        stop: smallest(&control.stop),
        groups: groups.into_iter().map(|group| player(group, None, table.groups[group])).collect(),
        parties: parties.map(|(party, indices)| player(scenario.group_of(*party), Some(*party), *indices)).collect(),
    }
}

fn name(scenario: &Scenario, party: PartyId) -> String {
    let group = &scenario.groups[scenario.group_of(party)];
    group.name_of(group.place_of(party))
}

impl Player {
    /// In the order of the columns.
    pub fn estimates(&self) -> [Option<Estimate>; 5] {
        let Indices { banzhaf_absolute, banzhaf, shapley_shubik, coleman_prevent, coleman_initiate } = self.indices;
        [Some(banzhaf_absolute), banzhaf, Some(shapley_shubik), coleman_prevent, coleman_initiate]
    }
}
