//! Names those who pay and those who decide, and gives each a colour.

use super::MIN_SHIFT;
use super::authority::others_of;
use super::sides::has_seat;
use folkmoot_base::format::{distinct, whole_percent};
use folkmoot_base::units::{BodyId, GroupId, PartyId};
use folkmoot_model::control::by_body::{PowerByBody, money_by_group};
use folkmoot_model::scenario::{Body, Scenario};
use serde::Serialize;
use std::collections::BTreeSet;

/// The size of the palette for groups and bodies.
pub const N_COLOURS: usize = 8;

/// Smaller shares disappear in whole percentages.
pub(super) const MIN_SHOWN_SHARE: f64 = 0.005;
const MAX_PAYING_GROUPS: usize = 4;

/// A member is shown apart from the body with at least this share of the voting power, and
/// `MIN_NAMED_RATIO` times the mean of the others.
const MIN_NAMED_SHARE: f64 = 0.1;
const MIN_NAMED_RATIO: f64 = 2.0;

/// What all cells together are called.
const TEAMS: &str = "teams";

/// A group that pays, a body that decides, or both if they are the same people.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Holder {
    /// The display name, without an article.
    pub name: String,
    /// The number of members; 0 for "others", who may overlap. Like `money_share` and `veto_share`,
    /// it refers to the first rule set.
    pub members: u32,
    /// The share of all pledges and dues; `None` for a body, whose members pay with their groups.
    pub money_share: Option<f64>,
    /// The largest share of the requests that one of its members can stop alone.
    pub veto_share: Option<f64>,
    /// The share of the voting power under each rule set; empty for a group whose members use their
    /// power in bodies.
    pub shares: Vec<f64>,
    /// The index of the holder's colour in the palette, which does not depend on the scope.
    #[serde(skip)]
    pub colour: usize,
}

impl Holder {
    pub fn share(&self, set: usize) -> f64 {
        self.shares.get(set).map_or(0.0, |share| share.min(1.0))
    }

    pub fn largest_share(&self) -> f64 {
        self.shares.iter().copied().chain(self.money_share).fold(0.0, f64::max)
    }

    /// Returns whether the holder is the cells or a single person, whom a table of sides would
    /// hide.
    pub fn is_teams_or_officer(&self) -> bool {
        self.name == TEAMS || self.members == 1
    }
}

fn entry(holders: &mut Vec<Holder>, name: String) -> &mut Holder {
    let at = holders.iter().position(|it| it.name == name).unwrap_or(holders.len());
    if at == holders.len() {
        holders.push(Holder { name, ..Holder::default() });
    }
    &mut holders[at]
}

pub(super) fn holders_of(sets: &[&Scenario], powers: &[PowerByBody]) -> Vec<Holder> {
    let mut holders = Vec::new();
    if powers.iter().all(PowerByBody::is_empty) {
        return holders;
    }

    let mut counted = BTreeSet::new();
    for (at, power) in powers.iter().enumerate() {
        for body in distinct(power.keys().map(|(body, _)| *body)) {
            let namer = SeatNamer::new(sets, at, power, body);
            for ((_, party), used) in power.iter().filter(|((own, _), _)| *own == body) {
                let holder = entry(&mut holders, namer.name_of(*party));
                holder.shares.resize(sets.len(), 0.0);
                holder.shares[at] += used.share;
                if at == 0 {
                    holder.members += u32::from(counted.insert((holder.name.clone(), *party)));
                    holder.veto_share = Some(used.veto.max(holder.veto_share.unwrap_or(0.0)));
                }
            }
        }
    }

    add_payers(&mut holders, sets);
    holders.retain(|holder| holder.largest_share() >= MIN_SHOWN_SHARE);

    // Those who pay are the same under most rule sets, so in the first places they keep their
    // colours.
    let paid = |holder: &Holder| holder.money_share.unwrap_or(0.0);
    holders.sort_by(|one, other| paid(other).total_cmp(&paid(one)));
    merge_smallest(&mut holders, sets.len());
    holders
}

/// Joins the smallest holders into one, if there are more of them than colours.
fn merge_smallest(holders: &mut Vec<Holder>, n_sets: usize) {
    if holders.len() <= N_COLOURS {
        return;
    }

    let mut rest =
        Holder { name: "others".to_owned(), shares: vec![0.0; n_sets], ..Holder::default() };
    while holders.len() >= N_COLOURS {
        let size = |at: &usize| holders[*at].largest_share();
        let smallest = (0..holders.len()).min_by(|one, other| size(one).total_cmp(&size(other)));
        let own = holders.remove(smallest.unwrap_or(0));

        *rest.money_share.get_or_insert(0.0) += own.money_share.unwrap_or(0.0);
        for (sum, share) in rest.shares.iter_mut().zip(own.shares) {
            *sum += share;
        }
    }
    holders.push(rest);
}

fn add_payers(holders: &mut Vec<Holder>, sets: &[&Scenario]) {
    let scenario = sets[0];
    let money = money_by_group(scenario);
    let total: f64 = money.iter().sum();

    let mut payers: Vec<usize> = (0..money.len()).filter(|at| money[*at] > 0.0).collect();
    payers.sort_by(|one, other| money[*other].total_cmp(&money[*one]));

    for (place, at) in payers.iter().enumerate() {
        let name = scenario.people(*at);
        let decides = holders.iter().any(|it| it.name == name);
        let is_named =
            decides || payers.len() <= MAX_PAYING_GROUPS || place + 1 < MAX_PAYING_GROUPS;

        let holder = entry(holders, if is_named { name } else { "smaller funders".to_owned() });
        *holder.money_share.get_or_insert(0.0) += money[*at] / total;
        if !decides {
            holder.members += scenario.groups[*at].count;
        }
        if is_named && sets.iter().all(|set| !has_seat(set, &scenario.groups[*at].name)) {
            holder.shares.resize(sets.len(), 0.0);
        }
    }
}

/// Names the holders of the seats in one body, or of the right to ask.
struct SeatNamer<'a> {
    scenario: &'a Scenario,
    /// The display name of the body; `None` for the right to ask.
    body_name: Option<String>,
    /// A member who has far more voting power than the others in the body, with a display name.
    strongest: Option<(PartyId, String)>,
    /// For the right to ask: each deciding body that is one whole group, by name.
    filled_bodies: Vec<(GroupId, String)>,
}

impl<'a> SeatNamer<'a> {
    fn new(sets: &[&'a Scenario], set: usize, power: &PowerByBody, body: Option<BodyId>) -> Self {
        let scenario = sets[set];
        let mut namer =
            SeatNamer { scenario, body_name: None, strongest: None, filled_bodies: Vec::new() };
        let Some(id) = body else {
            for id in distinct(power.keys().filter_map(|(body, _)| *body)) {
                let body = &scenario.bodies[id.idx()];
                let n_seats = power.keys().filter(|(own, _)| *own == Some(id)).count();
                if let [group] = body.groups[..]
                    && n_seats == scenario.groups[group.idx()].count as usize
                {
                    namer.filled_bodies.push((group, body_name(sets, scenario, body)));
                }
            }
            return namer;
        };

        if scenario.cells.iter().any(|cell| cell.body == id) {
            return SeatNamer { body_name: Some(TEAMS.to_owned()), ..namer };
        }

        let name = body_name(sets, scenario, &scenario.bodies[id.idx()]);
        if let Some(party) = outstanding_member(power, id) {
            let n_seats = power.keys().filter(|(_, own)| *own == party).count();
            let own_name = match (member_name(scenario, party), n_seats) {
                (Some(own), 1) => own,
                (Some(own), _) => format!("{own} in the {name}"),
                (None, _) => format!("strongest member of the {name}"),
            };
            namer.strongest = Some((party, own_name));
        }
        SeatNamer { body_name: Some(name), ..namer }
    }

    fn name_of(&self, party: PartyId) -> String {
        let group = self.scenario.group_of(party);
        let is_cell = self.scenario.cells.iter().any(|cell| cell.group.idx() == group);
        match (&self.body_name, &self.strongest) {
            (None, _) if is_cell => TEAMS.to_owned(),
            (None, _) => self.name_of_askers(group),
            (Some(name), None) => name.clone(),
            (Some(_), Some((strongest, name))) if *strongest == party => name.clone(),
            (Some(name), Some(_)) => others_of(name),
        }
    }

    /// Names a group after a deciding body that it fills alone, so that the same people are not
    /// listed twice.
    fn name_of_askers(&self, group: usize) -> String {
        let own = self.filled_bodies.iter().find(|(filler, _)| filler.idx() == group);
        own.map_or_else(|| self.scenario.people(group), |(_, name)| name.clone())
    }
}

/// Returns the name of a body, or that of its group if they are the same people under all rule
/// sets, and that group has no other seat.
fn body_name(sets: &[&Scenario], scenario: &Scenario, body: &Body) -> String {
    let only_group = |set: &Scenario, body: &Body| {
        let [group]: [GroupId; 1] = body.groups[..].try_into().ok()?;
        let n_seats = set.bodies.iter().filter(|it| it.groups.contains(&group)).count();
        (n_seats == 1 && body.elected.is_none()).then(|| set.people(group.idx()))
    };

    let versions = sets.iter().filter_map(|set| {
        Some(only_group(set, set.bodies.iter().find(|it| it.name == body.name)?))
    });
    match &distinct(versions)[..] {
        [Some(name)] => name.clone(),
        _ => scenario.called(&body.name),
    }
}

/// Returns what people call a member who is a group of its own, or has a name in a table.
pub(super) fn member_name(scenario: &Scenario, party: PartyId) -> Option<String> {
    let at = scenario.group_of(party);
    let group = &scenario.groups[at];
    if group.count == 1 {
        return Some(scenario.people(at));
    }

    let listed = group.members.get(group.place_of(party) as usize)?;
    (!listed.name.is_empty()).then(|| listed.name.clone())
}

/// Says what a member can stop through several seats, where no single body's row shows as much.
pub(super) fn describe_several_offices(scenario: &Scenario, power: &PowerByBody) -> Option<String> {
    let in_one_body = power.values().map(|used| used.veto).fold(0.0, f64::max);
    let ((_, party), used) =
        power.iter().max_by(|a, b| a.1.veto_by_all_seats.total_cmp(&b.1.veto_by_all_seats))?;
    if used.veto_by_all_seats < in_one_body + MIN_SHIFT {
        return None;
    }

    let group = scenario.group_of(*party);
    let one_of = if scenario.groups[group].count > 1 { "one of " } else { "" };
    let share = whole_percent(used.veto_by_all_seats);
    Some(format!(
        "Through several seats, {one_of}the {} can stop {share} alone.",
        scenario.people(group)
    ))
}

fn outstanding_member(power: &PowerByBody, body: BodyId) -> Option<PartyId> {
    let seats = power.iter().filter(|((own, _), _)| *own == Some(body));
    let mut shares: Vec<(PartyId, f64)> =
        seats.map(|((_, party), it)| (*party, it.share)).collect();
    shares.sort_by(|one, other| one.1.total_cmp(&other.1));

    let (party, most) = shares.pop()?;
    let (_, second) = shares.last()?;
    let mean = shares.iter().map(|(_, share)| share).sum::<f64>() / shares.len() as f64;
    let stands_out = most >= MIN_NAMED_SHARE.max(MIN_NAMED_RATIO * mean);
    (stands_out && most > second + MIN_SHOWN_SHARE).then_some(party)
}

/// Gives each holder the colour that it has in a report on the first rule set alone, or a free one.
pub(super) fn assign_colours(holders: &mut [Holder], usual: &[Holder]) {
    let place = |own: &Holder| usual.iter().position(|it| it.name == own.name);
    let taken: Vec<usize> = holders.iter().filter_map(place).collect();

    let unused_first = (0..N_COLOURS).map(|at| (usual.len() + at) % N_COLOURS);
    let mut free = unused_first.filter(|at| !taken.contains(at));
    for holder in holders {
        holder.colour = place(holder).or_else(|| free.next()).unwrap_or(0);
    }
}
