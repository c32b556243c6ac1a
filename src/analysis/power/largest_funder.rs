//! Finds the member who pays most, however the funders are grouped in the file.

use super::sides::{TableRow, largest_row};
use super::{Side, SideRole};
use folkmoot_base::format::count;
use folkmoot_base::units::PartyId;
use folkmoot_engine::control::by_body::{funding_groups, money_by_group};
use folkmoot_engine::scenario::{Group, Scenario};

/// The lead funder pays at least this share.
const MIN_LEAD_SHARE: f64 = 0.25;

/// Shares that differ by less than this differ only by rounding.
const TIE: f64 = 1e-9;

/// The member who pays most, or one of several who pay equally.
pub(super) struct LargestFunder<'s> {
    group: &'s Group,
    /// The member's share of all pledges and dues.
    share: f64,
    /// The member's row, if it pays more than any other in a table of several.
    row: Option<TableRow>,
    /// Whether a member of another group pays as much.
    is_tied: bool,
    /// The number of members who pay as much, this one included.
    n_equals: u32,
    /// Whether no other group counts as a funder.
    is_alone: bool,
}

impl<'s> LargestFunder<'s> {
    /// Finds the member who pays most in a scenario; `None` if nobody pays.
    pub(super) fn of(scenario: &'s Scenario) -> Option<LargestFunder<'s>> {
        let money = money_by_group(scenario);
        let total: f64 = money.iter().sum();

        let funders = funding_groups(scenario);
        let mut all = Vec::new();
        for id in &funders {
            let group = &scenario.groups[id.idx()];
            let pledges = pledges_of_rows(group);
            let largest = pledges.iter().copied().fold(0.0, f64::max);
            let place = pledges.iter().position(|pledge| *pledge >= largest).unwrap_or(0);
            all.push(LargestFunder {
                group,
                share: payment_at(scenario, group, money[id.idx()], place) / total,
                row: largest_row(group),
                is_tied: false,
                n_equals: n_paying_most(group),
                is_alone: funders.len() == 1,
            });
        }

        let most = all.iter().map(|it| it.share).fold(0.0, f64::max);
        let equals = all.iter().filter(|it| it.share > most - TIE);
        let is_tied = equals.clone().count() > 1;
        let n_equals = equals.map(|it| it.n_equals).sum();
        let largest =
            all.into_iter().reduce(|best, it| if it.precedes(&best) { it } else { best })?;
        Some(LargestFunder { is_tied, n_equals, ..largest })
    }

    /// Finds the member with the largest share under any of several rule sets, among their largest
    /// funders that are `is_wanted`.
    pub(super) fn among(
        sets: &[&'s Scenario],
        is_wanted: &dyn Fn(&LargestFunder<'s>) -> bool,
    ) -> Option<LargestFunder<'s>> {
        let mut all: Vec<LargestFunder> =
            sets.iter().filter_map(|set| LargestFunder::of(set)).filter(is_wanted).collect();
        all.sort_by_key(|it| &it.group.name);
        all.into_iter().reduce(|best, it| if it.precedes(&best) { it } else { best })
    }

    /// Returns whether this member pays more. Of equals, one from a larger group comes first.
    fn precedes(&self, other: &LargestFunder) -> bool {
        self.share > other.share + TIE
            || self.share > other.share - TIE && self.group.count > other.group.count
    }

    /// Returns whether this member is the lead funder: a group of one or a row of a table that pays
    /// more than anybody else and at least a quarter, but is not the only funder.
    pub(super) fn is_lead(&self) -> bool {
        let is_one_of_several = self.row.is_some() || self.group.count == 1 && !self.is_alone;
        is_one_of_several && !self.is_tied && self.share >= MIN_LEAD_SHARE
    }

    /// Returns this member as the side of the lead funder.
    pub(super) fn as_lead(&self, sets: &[&Scenario]) -> Side {
        let whole = Side::of_groups(sets, SideRole::Lead, vec![self.group.name.clone()]);
        let Some(row) = &self.row else { return whole };

        // Reports are handed on, and a donor may not want to be named beside the size of the gift.
        let name = "lead funder".to_owned();
        let member = Side::of_row(sets, &self.group.name, row.clone());
        Side {
            name,
            has_proper_name: false,
            role: whole.role,
            id: whole.id,
            leaves: whole.leaves,
            ..member
        }
    }

    /// Returns this member as a side, however small its share.
    pub(super) fn as_member(&self, sets: &[&Scenario]) -> Side {
        match &self.row {
            Some(row) => Side::of_row(sets, &self.group.name, row.clone()),
            None => Side::of_member(sets, &self.group.name),
        }
    }

    /// Says how many pay as much, to follow the member's name; empty if that name says it.
    pub(super) fn describe_equals(&self) -> String {
        let has_smaller_rows = self.n_equals < self.group.count;
        if self.is_tied || self.n_equals > 1 && has_smaller_rows {
            format!(" ({} pay as much)", count(self.n_equals))
        } else {
            String::new()
        }
    }
}

/// Counts the members of a group who have its largest pledge.
fn n_paying_most(group: &Group) -> u32 {
    let pledges = pledges_of_rows(group);
    let largest = pledges.iter().copied().fold(0.0, f64::max);
    let n_smaller = pledges.iter().filter(|pledge| **pledge < largest).count();
    group.count.saturating_sub(n_smaller as u32)
}

fn pledges_of_rows(group: &Group) -> Vec<f64> {
    let (usual, _) = group.pledge.moments();
    group.members.iter().map(|it| it.pledge.unwrap_or(usual)).collect()
}

/// Returns what a member of the first day is expected to pay in a run, given the `money` of each
/// group. Without a table, every member pays the mean of its group.
pub(super) fn payment_of(scenario: &Scenario, money: &[f64], party: PartyId) -> f64 {
    let at = scenario.group_of(party);
    let group = &scenario.groups[at];
    payment_at(scenario, group, money[at], group.place_of(party) as usize)
}

/// Returns what the member at a place in a group contributes to what the group has `paid`.
fn payment_at(scenario: &Scenario, group: &Group, paid: f64, place: usize) -> f64 {
    let (usual, _) = group.pledge.moments();
    let pledges = pledges_of_rows(group);
    let own = pledges.get(place).copied().unwrap_or(usual);

    let days = scenario.clock.days(scenario.horizon);
    let dues = group.dues.map_or(0.0, |it| it.amount.major() * (days / it.every.in_days()).ceil());

    let mut payment = paid / f64::from(group.count.max(1));
    if pledges.iter().any(|pledge| pledge.total_cmp(&own).is_ne()) {
        payment = paid * (own + dues) / pledges.iter().map(|it| it + dues).sum::<f64>();
    }

    // What the group pays includes its newcomers.
    if group.membership.joins.is_some() && group.count != 1 {
        payment = payment.min(own + dues);
    }
    payment
}

/// Says why the metrics of the lead funder have no value, to follow "because".
pub fn explain_missing_lead(scenario: &Scenario) -> String {
    match LargestFunder::of(scenario) {
        None => "nobody pays".to_owned(),
        Some(LargestFunder { group, is_alone: true, .. }) if group.count == 1 => {
            "there is only one funder".to_owned()
        }
        Some(_) => "no single member pays most, and at least a quarter".to_owned(),
    }
}
