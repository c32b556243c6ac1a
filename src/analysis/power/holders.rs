//! Adds up the money and the voting power of those who pay or decide, and gives each a colour.

use super::MIN_SHIFT;
use super::holder_names::{Division, SeatNamer, TEAMS};
use folkmoot_base::format::{distinct, whole_percent};
use folkmoot_base::units::PartyId;
use folkmoot_engine::control::by_body::PowerByBody;
use folkmoot_engine::scenario::Scenario;
use serde::Serialize;
use std::collections::BTreeSet;

/// The size of the palette for groups and bodies.
pub const N_COLOURS: usize = 8;

/// Smaller shares disappear in whole percentages.
pub(super) const MIN_SHOWN_SHARE: f64 = 0.005;

/// A group that pays, a body that decides, or both if they are the same people.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Holder {
    /// The display name, without an article.
    pub name: String,
    /// The number of members; 0 for "others", who may overlap. Like `money_share` and `veto_share`,
    /// it refers to the first rule set.
    pub members: u32,
    /// The share of all pledges and dues; `None` for a body, and for a group that pays nothing.
    pub money_share: Option<f64>,
    /// The largest share of the requests that one of its members can stop alone.
    pub veto_share: Option<f64>,
    /// The share of the voting power under each rule set; empty for a group that has its power only
    /// through bodies that are elected or drawn.
    pub shares: Vec<f64>,
    /// The index of the holder's colour in the palette, which does not depend on the scope.
    #[serde(skip)]
    pub colour: usize,
}

impl Holder {
    /// Returns the holder's voting power under the rule set at this index, 0 to 1.
    pub fn share(&self, set: usize) -> f64 {
        self.shares.get(set).map_or(0.0, |share| share.min(1.0))
    }

    /// Returns the largest of the holder's shares of voting power and of money.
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

/// Returns the members of the bodies that are holders of their own under the rule set at an index.
/// What they can stop there is not their group's.
fn officers(division: &Division, at: usize, power: &PowerByBody) -> BTreeSet<PartyId> {
    let mut bodies = distinct(power.keys().map(|(body, _)| *body));
    bodies.retain(|body| !SeatNamer::new(division, at, power, *body).is_by_group());
    power.keys().filter(|(body, _)| bodies.contains(body)).map(|(_, party)| *party).collect()
}

pub(super) fn holders_of(sets: &[&Scenario], powers: &[PowerByBody]) -> Vec<Holder> {
    let mut holders = Vec::new();
    if powers.iter().all(PowerByBody::is_empty) {
        return holders;
    }

    let division = Division::of(sets, powers);
    let mut counted = BTreeSet::new();
    for (at, power) in powers.iter().enumerate() {
        let officers = officers(&division, at, power);
        for body in distinct(power.keys().map(|(body, _)| *body)) {
            let namer = SeatNamer::new(&division, at, power, body);
            for ((_, party), used) in power.iter().filter(|((own, _), _)| *own == body) {
                let holder = entry(&mut holders, namer.name_of(*party));
                holder.shares.resize(sets.len(), 0.0);
                holder.shares[at] += used.share;
                if at == 0 {
                    let has_all_seats = namer.is_by_group() && !officers.contains(party);
                    let veto = if has_all_seats { used.veto_by_all_seats } else { used.veto };
                    holder.members += u32::from(counted.insert((holder.name.clone(), *party)));
                    holder.veto_share = Some(veto.max(holder.veto_share.unwrap_or(0.0)));
                }
            }
        }
    }

    let payers = division.payers();
    for payer in &payers {
        let holder = entry(&mut holders, payer.name.clone());
        *holder.money_share.get_or_insert(0.0) += payer.money_share;
        holder.members = holder.members.max(payer.n_members);
        if !payer.may_be_selected {
            holder.shares.resize(sets.len(), 0.0);
        }
    }
    holders.retain(|holder| holder.largest_share() >= MIN_SHOWN_SHARE);

    // Those who pay are the same under most rule sets, so in the first places they keep their
    // colours.
    let paid = |holder: &Holder| holder.money_share.unwrap_or(0.0);
    holders.sort_by(|one, other| paid(other).total_cmp(&paid(one)));

    let largest =
        payers.iter().max_by(|one, other| one.per_member().total_cmp(&other.per_member()));
    merge_smallest(&mut holders, sets.len(), largest.map(|payer| payer.name.as_str()));
    holders
}

/// Joins the smallest holders into one, if there are more of them than colours. The holder whose
/// members pay most, the `largest_payer`, stays apart.
fn merge_smallest(holders: &mut Vec<Holder>, n_sets: usize, largest_payer: Option<&str>) {
    if holders.len() <= N_COLOURS {
        return;
    }

    let mut rest =
        Holder { name: "others".to_owned(), shares: vec![0.0; n_sets], ..Holder::default() };
    while holders.len() >= N_COLOURS {
        let size = |at: &usize| holders[*at].largest_share();
        let others =
            (0..holders.len()).filter(|at| Some(holders[*at].name.as_str()) != largest_payer);
        let smallest = others.min_by(|one, other| size(one).total_cmp(&size(other)));
        let own = holders.remove(smallest.unwrap_or(0));

        *rest.money_share.get_or_insert(0.0) += own.money_share.unwrap_or(0.0);
        for (sum, share) in rest.shares.iter_mut().zip(own.shares) {
            *sum += share;
        }
    }
    holders.push(rest);
}

/// Says what a member can stop through several seats, where no single holder shows as much.
pub(super) fn describe_several_offices(
    scenario: &Scenario,
    power: &PowerByBody,
    holders: &[Holder],
) -> Option<String> {
    let in_one_body = power.values().map(|used| used.veto).fold(0.0, f64::max);
    let shown = holders.iter().filter_map(|it| it.veto_share).fold(in_one_body, f64::max);
    let ((_, party), used) =
        power.iter().max_by(|a, b| a.1.veto_by_all_seats.total_cmp(&b.1.veto_by_all_seats))?;
    if used.veto_by_all_seats < shown + MIN_SHIFT {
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
