//! Voting power over the whole route of every kind and size of decision.

use folkmoot_analysis::stress::Takeover;
use folkmoot_base::power::{Estimate, Indices, Method, PowerTable};
use folkmoot_base::units::{Money, PartyId};
use folkmoot_engine::control::{self, Coalitions, Control, CostBand, Procedure};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::control as control_words;
use serde::Serialize;

/// Voting power over the route of one kind and size of decision.
#[derive(Serialize)]
pub struct RoutePower {
    /// The kind of decision.
    pub kind: String,
    /// The costs of the proposals that take this route.
    pub cost: CostBand,
    /// The team, if it decides on its own proposals, is recused from them, or has its own limit or
    /// wallet.
    pub team: Option<String>,
    /// The proposer, if recused.
    pub proposer: Option<String>,
    /// The names of the stages.
    pub stages: Vec<String>,
    /// What the indices leave out.
    pub notes: Vec<&'static str>,
    /// Who can carry and stop a proposal, as sentences.
    pub in_words: String,
    /// The indices, if the route is a voting game.
    pub power: Option<GamePower>,
    /// Why the route is not a voting game, if `power` is `None`.
    pub no_power_because: Option<&'static str>,
    /// Power through elections, if an elected body takes part.
    pub election: Option<ElectionPower>,
    /// What is decided, if it is a motion.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub motion: Option<MotionSubject>,
    /// The groups that stand aside as beneficiaries.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub recused: Vec<String>,
    /// The most that one proposal can be paid, if a limit or a wallet allows less than `cost` does.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub largest_payment: Option<Money>,
    /// The limits, the wallet and the reserve that bound what a coalition can take, as sentences.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub bounds: Vec<String>,
}

/// A motion to dismiss, suspend or reinstate a member, to remove one from a body, or to change the
/// rules.
#[derive(Serialize)]
pub struct MotionSubject {
    /// The name of the stream: `dismissal`, `suspension`, `reinstatement`, `BODY_removal` or
    /// `BODY_appointment`; `amendment` for all that change the rules.
    pub name: String,
    /// The body from which the accused is removed; `None` for any other motion.
    pub removal_from: Option<String>,
    /// The accused, as an example; `None` for one who has no seat in these stages.
    pub accused: Option<String>,
    /// Whether it changes the rules.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_amendment: bool,
}

/// Voting power if the elected vote as their electors wish.
#[derive(Serialize)]
pub struct ElectionPower {
    /// The sentences of the scenario's [`Takeover`], if it has one; or why there are no indices.
    pub in_words: String,
    /// The indices, if this is a voting game.
    pub power: Option<GamePower>,
    /// The Shapley-Shubik index of all electors who are not elected themselves, without their vote
    /// in the election and with it.
    pub electors_shapley_shubik: Option<[f64; 2]>,
}

/// The power indices of one voting game.
#[derive(Serialize)]
pub struct GamePower {
    /// Whether coalitions were counted or sampled.
    pub method: Method,
    /// Coleman's power to act: the share of coalitions that carry a proposal.
    pub act: Estimate,
    /// The fewest members that can carry a proposal.
    pub carry: SmallestCoalition,
    /// The fewest members that can stop a proposal.
    pub stop: SmallestCoalition,
    /// The indices of each group.
    pub groups: Vec<Player>,
    /// The indices of each member, ordered by group.
    pub parties: Vec<Player>,
}

/// The smallest sufficient coalition found.
#[derive(Serialize)]
pub struct SmallestCoalition {
    /// The names of its members.
    pub smallest: Vec<String>,
    /// Whether it is proven that no smaller one exists.
    pub is_proven: bool,
}

/// A member, or all members of a group who take part in the decision.
#[derive(Serialize)]
pub struct Player {
    /// The group's name.
    pub group: String,
    /// The member's name; `None` for a whole group.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub party: Option<String>,
    /// Whether the player can carry a proposal alone.
    pub carries_alone: bool,
    /// Whether the player can stop a proposal alone.
    pub stops_alone: bool,
    /// The player's power indices.
    #[serde(flatten)]
    pub indices: Indices,
}

/// Computes the power over every route, in the order of the file and then by cost.
pub(super) fn power_of_all_routes(
    scenario: &Scenario,
    takeover: Option<&Takeover>,
) -> Vec<RoutePower> {
    let procedures = control::procedures(scenario);

    // Kinds and sizes often share a game, and a large one takes seconds.
    let mut known: Vec<(&Control, PowerTable)> = Vec::new();
    for control in
        procedures.iter().flat_map(|it| it.by_election.iter().chain([&it.control])).flatten()
    {
        let same_game = known.iter().find(|(other, _)| other.game == control.game);
        known.push((
            control,
            same_game.map_or_else(|| control.power(scenario), |(_, table)| table.clone()),
        ));
    }

    let with_table = |control: &Result<Control, &str>| {
        known
            .iter()
            .find(|(other, _)| control.as_ref().is_ok_and(|control| std::ptr::eq(*other, control)))
    };
    let power =
        |control| with_table(control).map(|(control, table)| game_power(scenario, control, table));
    let tables = |sitting, electing| with_table(sitting).zip(with_table(electing));

    let routes = procedures.iter().map(|procedure| {
        let Procedure { kind, band, own, proposer, stages, notes, control, by_election, .. } =
            procedure;
        let kind = &scenario.kinds[kind.idx()];
        RoutePower {
            kind: kind.name.clone(),
            cost: if procedure.motion.is_some() {
                CostBand { above: None, at_most: Some(Money(0)) }
            } else {
                *band
            },
            team: own.map(|body| scenario.bodies[body.idx()].name.clone()),
            proposer: proposer.map(|party| member_name(scenario, party)),
            stages: stages.iter().map(|stage| kind.route[stage.idx()].name.clone()).collect(),
            notes: notes.clone(),
            in_words: control_words::sentences(scenario, procedure),
            power: power(control),
            no_power_because: control.as_ref().err().copied(),
            election: by_election
                .as_ref()
                .filter(|electing| electing.is_ok() || control.is_ok())
                .map(|electing| ElectionPower {
                    in_words: describe_electors(scenario, electing, takeover),
                    power: power(electing),
                    electors_shapley_shubik: tables(control, electing)
                        .map(|both| elector_power(scenario, both.into())),
                }),
            motion: procedure.motion.map(|motion| MotionSubject {
                name: if motion.is_amendment {
                    "amendment"
                } else {
                    &scenario.sources[procedure.source.idx()].name
                }
                .to_owned(),
                is_amendment: motion.is_amendment,
                removal_from: motion
                    .removal_from
                    .map(|body| scenario.bodies[body.idx()].name.clone()),
                accused: motion.accused.map(|party| member_name(scenario, party)),
            }),
            recused: procedure
                .recused
                .iter()
                .map(|group| scenario.groups[group.idx()].name.clone())
                .collect(),
            largest_payment: procedure.largest_payment.map(|(most, _)| most),
            bounds: control_words::spending_bounds(scenario, procedure),
        }
    });
    routes.collect()
}

/// Returns [`ElectionPower::in_words`].
fn describe_electors(
    scenario: &Scenario,
    electing: &Result<Control, &'static str>,
    takeover: Option<&Takeover>,
) -> String {
    match electing {
        Ok(_) => takeover.map(|it| it.in_words.clone()).unwrap_or_default(),
        Err(_) => control_words::told(scenario, electing),
    }
}

/// Computes [`ElectionPower::electors_shapley_shubik`] from the games without and with the
/// election.
fn elector_power(scenario: &Scenario, games: [&(&Control, PowerTable); 2]) -> [f64; 2] {
    let [sitting, electing] = games.map(|(control, _)| &control.bodies);
    let elected = || {
        sitting
            .iter()
            .filter_map(|(body, holders)| Some((scenario.bodies[body.idx()].elected?.by, holders)))
    };
    let only_elects = |party: &PartyId| {
        let mut own = electing.iter().filter(|(_, members)| members.binary_search(party).is_ok());
        own.any(|(body, _)| elected().any(|(by, _)| by == *body))
            && elected().all(|(_, holders)| !holders.contains(party))
    };
    games.map(|(control, table)| {
        let electors = control
            .game
            .parties()
            .iter()
            .zip(&table.parties)
            .filter(|(party, _)| only_elects(party));
        electors.fold(0.0, |sum, (_, indices)| sum + indices.shapley_shubik.value).min(1.0)
    })
}

fn game_power(scenario: &Scenario, control: &Control, table: &PowerTable) -> GamePower {
    let smallest = |can: &Coalitions| SmallestCoalition {
        smallest: can.smallest.iter().map(|party| member_name(scenario, *party)).collect(),
        is_proven: can.is_proven,
    };

    let player = |group: usize, party: Option<PartyId>, indices: Indices| {
        let is_enough = |can: &Coalitions| {
            party.map_or(can.groups.contains(&group), |party| {
                can.parties.binary_search(&party).is_ok()
            })
        };
        Player {
            group: scenario.groups[group].name.clone(),
            party: party.map(|party| member_name(scenario, party)),
            carries_alone: is_enough(&control.carry),
            stops_alone: is_enough(&control.stop),
            indices,
        }
    };

    let mut groups = control.groups(scenario);
    groups.dedup();
    let parties = control.game.parties().iter().zip(&table.parties);
    GamePower {
        method: table.method,
        act: table.act,
        carry: smallest(&control.carry),
        stop: smallest(&control.stop),
        groups: groups.into_iter().map(|group| player(group, None, table.groups[group])).collect(),
        parties: parties
            .map(|(party, indices)| player(scenario.group_of(*party), Some(*party), *indices))
            .collect(),
    }
}

fn member_name(scenario: &Scenario, party: PartyId) -> String {
    let group = &scenario.groups[scenario.group_of(party)];
    group.name_of(group.place_of(party))
}

impl Player {
    /// Returns the indices in the order of the table columns.
    pub(crate) fn estimates(&self) -> [Option<Estimate>; 5] {
        let Indices {
            banzhaf_absolute,
            banzhaf,
            shapley_shubik,
            coleman_prevent,
            coleman_initiate,
        } = self.indices;
        [Some(banzhaf_absolute), banzhaf, Some(shapley_shubik), coleman_prevent, coleman_initiate]
    }
}
