//! Decides under which name a seat's voting power and a member's money are shown.
//!
//! Money belongs to groups. So where those who pay have seats, voting power goes by group too, and
//! each line has what the same people pay and decide. Otherwise it goes by body. A body whose
//! members are elected, drawn or hold other offices is always a holder of its own, because its
//! seats belong to no group.

use super::authority::others_of;
use super::holders::MIN_SHOWN_SHARE;
use super::largest_funder::payment_of;
use super::sides::{TableRow, largest_row};
use super::{Side, SideRole};
use folkmoot_base::format::distinct;
use folkmoot_base::units::{BodyId, GroupId, PartyId};
use folkmoot_engine::control::by_body::{PowerByBody, money_by_group};
use folkmoot_engine::scenario::{Body, Scenario};

/// A member is shown apart with at least this share of the voting power or of the money, and
/// `MIN_NAMED_RATIO` times the mean of the others in its body or its table.
const MIN_NAMED_SHARE: f64 = 0.1;
const MIN_NAMED_RATIO: f64 = 2.0;

/// What all cells together are called.
pub(super) const TEAMS: &str = "teams";

/// How the members are divided into holders, under all rule sets alike.
pub(super) struct Division<'a> {
    sets: &'a [&'a Scenario],
    /// Whether the seats that all members of a group have count for that group, not for bodies.
    is_by_group: bool,
    /// The rows of tables that are shown apart from their groups.
    rows_apart: Vec<Side>,
}

/// A group or a part of one that pays, under the first rule set.
pub(super) struct Payer {
    pub name: String,
    pub n_members: u32,
    pub money_share: f64,
    pub may_be_selected: bool,
}

impl Payer {
    pub(super) fn per_member(&self) -> f64 {
        self.money_share / f64::from(self.n_members.max(1))
    }
}

impl<'a> Division<'a> {
    pub(super) fn of(sets: &'a [&'a Scenario], powers: &[PowerByBody]) -> Division<'a> {
        let is_by_group = sets.iter().zip(powers).any(|(set, power)| has_paying_seat(set, power));

        let mut rows = vec![Side::of_role(sets, SideRole::Lead)];
        for (set, power) in sets.iter().zip(powers) {
            let mut members = outstanding_payers(set);
            if is_by_group {
                let bodies = distinct(power.keys().filter_map(|(body, _)| *body)).into_iter();
                let bodies = bodies.filter(|id| is_of_groups(set, *id));
                members.extend(bodies.filter_map(|id| outstanding_member(power, id)));
            }

            for party in members {
                let group = &set.groups[set.group_of(party)];
                if group.members.len() > 1 {
                    let row = TableRow::of(group, group.place_of(party) as usize);
                    rows.push(Side::of_row(sets, &group.name, row));
                }
            }
        }

        let mut rows_apart: Vec<Side> = Vec::new();
        for row in rows.into_iter().filter(|side| side.is_part_of_group) {
            if !rows_apart.iter().any(|known| known.has_same_people(&row)) {
                rows_apart.push(row);
            }
        }
        Division { sets, is_by_group, rows_apart }
    }

    /// Returns the members of a rule set who are shown apart from their groups, with their names.
    fn members_apart(&self, scenario: &Scenario) -> Vec<(PartyId, String)> {
        let member = |row: &Side| Some((row.members_in(scenario).pop()?, row.name.clone()));
        self.rows_apart.iter().filter_map(member).collect()
    }

    /// Names those members of a group who are not shown apart.
    fn name_of_group(&self, scenario: &Scenario, group: usize) -> String {
        let name = scenario.people(group);
        let is_divided =
            self.rows_apart.iter().any(|it| it.groups[0] == scenario.groups[group].name);
        if is_divided { others_of(&name) } else { name }
    }

    /// Returns those who pay under the first rule set.
    pub(super) fn payers(&self) -> Vec<Payer> {
        let scenario = self.sets[0];
        let money = money_by_group(scenario);
        let total: f64 = money.iter().sum();
        let apart = self.members_apart(scenario);

        let mut payers = Vec::new();
        for (at, group) in scenario.groups.iter().enumerate().filter(|(at, _)| money[*at] > 0.0) {
            let may_be_selected = self.sets.iter().any(|set| may_be_selected(set, &group.name));
            let mut rest = Payer {
                name: self.name_of_group(scenario, at),
                n_members: group.count,
                money_share: money[at] / total,
                may_be_selected,
            };

            for (party, name) in apart.iter().filter(|(party, _)| scenario.group_of(*party) == at) {
                let money_share = payment_of(scenario, &money, *party) / total;
                rest.n_members -= 1;
                rest.money_share = (rest.money_share - money_share).max(0.0);
                payers.push(Payer {
                    name: name.clone(),
                    n_members: 1,
                    money_share,
                    may_be_selected,
                });
            }
            payers.push(rest);
        }
        payers
    }
}

/// Returns whether only some members of its groups sit in a body: those who are elected or drawn,
/// or who hold another office.
fn is_selected(body: &Body) -> bool {
    body.elected.is_some() || body.drawn.is_some() || !body.eligibility.among.is_empty()
}

/// Returns whether a body is no team, and all members of its groups sit in it.
fn is_of_groups(scenario: &Scenario, body: BodyId) -> bool {
    !is_selected(&scenario.bodies[body.idx()]) && scenario.cells.iter().all(|it| it.body != body)
}

/// Returns whether a member who pays has a deciding seat by belonging to its group.
fn has_paying_seat(scenario: &Scenario, power: &PowerByBody) -> bool {
    let money = money_by_group(scenario);
    power.keys().any(|(body, party)| {
        body.is_some_and(|id| is_of_groups(scenario, id)) && money[scenario.group_of(*party)] > 0.0
    })
}

fn may_be_selected(scenario: &Scenario, group: &str) -> bool {
    let selected = scenario.bodies.iter().filter(|body| is_selected(body));
    selected.flat_map(|body| &body.groups).any(|id| scenario.groups[id.idx()].name == group)
}

/// Returns the rows that pay far more than the others in their tables.
fn outstanding_payers(scenario: &Scenario) -> Vec<PartyId> {
    let money = money_by_group(scenario);
    let total: f64 = money.iter().sum();

    let mut members = Vec::new();
    for (group, paid) in scenario.groups.iter().zip(&money).filter(|(_, paid)| **paid > 0.0) {
        let Some(party) = largest_row(group).and_then(|row| row.member_in(group)) else { continue };
        let own = payment_of(scenario, &money, party);
        let mean = (paid - own) / f64::from(group.count - 1);
        if own >= (MIN_NAMED_SHARE * total).max(MIN_NAMED_RATIO * mean) {
            members.push(party);
        }
    }
    members
}

/// Returns the member who has far more voting power than the others in a body.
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

/// Names the holders of the seats in one body, or of the right to ask.
pub(super) struct SeatNamer<'a> {
    scenario: &'a Scenario,
    /// The members who are shown apart, each with its display name.
    apart: Vec<(PartyId, String)>,
    others: OtherSeats,
}

/// What the members who are not shown apart are called.
enum OtherSeats {
    /// All go by one name.
    Together(String),
    /// Each goes by the name of its group, in the order of the groups.
    ByGroup(Vec<String>),
}

impl<'a> SeatNamer<'a> {
    pub(super) fn new(
        division: &Division<'a>,
        set: usize,
        power: &PowerByBody,
        body: Option<BodyId>,
    ) -> SeatNamer<'a> {
        let scenario = division.sets[set];
        match body {
            Some(id) if !(division.is_by_group && is_of_groups(scenario, id)) => {
                SeatNamer::by_body(division.sets, scenario, power, id)
            }
            _ => SeatNamer::by_group(division, scenario, power),
        }
    }

    fn by_body(
        sets: &[&Scenario],
        scenario: &'a Scenario,
        power: &PowerByBody,
        id: BodyId,
    ) -> SeatNamer<'a> {
        let together =
            |apart, name| SeatNamer { scenario, apart, others: OtherSeats::Together(name) };
        if scenario.cells.iter().any(|cell| cell.body == id) {
            return together(Vec::new(), TEAMS.to_owned());
        }

        let name = body_name(sets, scenario, &scenario.bodies[id.idx()]);
        let Some(party) = outstanding_member(power, id) else { return together(Vec::new(), name) };

        let n_seats = power.keys().filter(|(_, own)| *own == party).count();
        let own_name = match (member_name(scenario, party), n_seats) {
            (Some(own), 1) => own,
            (Some(own), _) => format!("{own} in the {name}"),
            (None, _) => format!("strongest member of the {name}"),
        };
        together(vec![(party, own_name)], others_of(&name))
    }

    fn by_group(division: &Division, scenario: &'a Scenario, power: &PowerByBody) -> SeatNamer<'a> {
        let groups = 0..scenario.groups.len();
        let mut names: Vec<String> =
            groups.map(|at| division.name_of_group(scenario, at)).collect();

        // Those who ask go by a body that they fill alone, so that they are not listed twice.
        for id in distinct(power.keys().filter_map(|(body, _)| *body)).into_iter().rev() {
            let body = &scenario.bodies[id.idx()];
            let n_seats = power.keys().filter(|(own, _)| *own == Some(id)).count();
            if let [group] = body.groups[..]
                && !division.is_by_group
                && n_seats == scenario.groups[group.idx()].count as usize
            {
                names[group.idx()] = body_name(division.sets, scenario, body);
            }
        }
        for cell in &scenario.cells {
            TEAMS.clone_into(&mut names[cell.group.idx()]);
        }

        let apart = division.members_apart(scenario);
        SeatNamer { scenario, apart, others: OtherSeats::ByGroup(names) }
    }

    /// Returns whether the seats count for the groups of their members.
    pub(super) fn is_by_group(&self) -> bool {
        matches!(self.others, OtherSeats::ByGroup(_))
    }

    pub(super) fn name_of(&self, party: PartyId) -> String {
        if let Some((_, name)) = self.apart.iter().find(|(member, _)| *member == party) {
            return name.clone();
        }
        match &self.others {
            OtherSeats::Together(name) => name.clone(),
            OtherSeats::ByGroup(names) => names[self.scenario.group_of(party)].clone(),
        }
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
fn member_name(scenario: &Scenario, party: PartyId) -> Option<String> {
    let at = scenario.group_of(party);
    let group = &scenario.groups[at];
    if group.count == 1 {
        return Some(scenario.people(at));
    }

    let listed = group.members.get(group.place_of(party) as usize)?;
    (!listed.name.is_empty()).then(|| listed.name.clone())
}
