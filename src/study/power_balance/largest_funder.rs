//! Finds the member who pays most, however the funders are grouped in the file.

use super::holders::member_name;
use folkmoot_base::format::whole_percent;
use folkmoot_base::units::PartyId;
use folkmoot_model::control::by_body::{PowerByBody, funding_groups, money_by_group};
use folkmoot_model::scenario::{Group, Scenario};

/// The lead funder pays at least this share.
const MIN_LEAD_SHARE: f64 = 0.25;

/// Shares that differ by less than this differ only by rounding.
const TIE: f64 = 1e-9;

/// The member who pays most, or one of several who pay equally.
pub(super) struct LargestFunder<'s> {
    pub group: &'s Group,
    /// The member's share of all pledges and dues.
    share: f64,
    /// The member's row, if the group is a table with unequal pledges. No staged dispute can single
    /// out such a member.
    pub listed: Option<PartyId>,
    /// Whether a member of another group pays as much.
    pub is_tied: bool,
    /// The number of members who pay as much, this one included.
    pub n_equals: u32,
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
            let (payment, listed) = largest_payment(scenario, group, money[id.idx()]);
            all.push(LargestFunder {
                group,
                share: payment / total,
                listed,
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

    /// Returns whether this member is the lead funder: a group of one that pays more than anybody
    /// else and at least a quarter, but is not the only funder.
    pub(super) fn is_lead(&self) -> bool {
        self.group.count == 1 && !self.is_tied && !self.is_alone && self.share >= MIN_LEAD_SHARE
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

/// Returns the most that one member contributes to what its group has `paid`, with that member's
/// row if the pledges in a table differ.
fn largest_payment(scenario: &Scenario, group: &Group, paid: f64) -> (f64, Option<PartyId>) {
    let (usual, _) = group.pledge.moments();
    let pledges = pledges_of_rows(group);
    let largest = pledges.iter().copied().reduce(f64::max).unwrap_or(usual);

    let days = scenario.clock.days(scenario.horizon);
    let dues =
        group.dues.map_or(0.0, |it| it.amount.major() * (days / it.interval().in_days()).ceil());

    let mut payment = paid / f64::from(group.count.max(1));
    let mut listed = None;
    if pledges.iter().any(|pledge| *pledge < largest) {
        payment = paid * (largest + dues) / pledges.iter().map(|it| it + dues).sum::<f64>();
        let place = pledges.iter().position(|pledge| *pledge >= largest);
        listed = place.map(|place| PartyId::at(group.first.idx() + place));
    }

    // What the group pays includes its newcomers.
    if group.membership.joins.is_some() && group.count != 1 {
        payment = payment.min(largest + dues);
    }
    (payment, listed)
}

/// Says why the metrics of the lead funder have no value, to follow "because".
pub fn explain_missing_lead(scenario: &Scenario) -> String {
    match LargestFunder::of(scenario) {
        None => "nobody pays".to_owned(),
        Some(LargestFunder { group, listed: Some(_), .. }) => {
            format!(
                "the largest funder is one row of `{}`, and needs a group of its own",
                group.name
            )
        }
        Some(LargestFunder { group, is_alone: true, .. }) if group.count == 1 => {
            "there is only one funder".to_owned()
        }
        Some(_) => "no single member pays most, and at least a quarter".to_owned(),
    }
}

/// Says what a member of a table pays and can block, if a group of its own would make it the lead
/// funder.
pub(super) fn describe_listed_lead(scenario: &Scenario, power: &PowerByBody) -> Option<String> {
    let largest = LargestFunder::of(scenario)?;
    let party = largest.listed?;
    if largest.share < MIN_LEAD_SHARE {
        return None;
    }

    let seat = power.iter().find(|((_, own), _)| *own == party);
    Some(format!(
        "{} pays {}, and can block {} alone if all vote. To stage a dispute, give it a group of its own.",
        member_name(scenario, party).unwrap_or("The largest funder".to_owned()),
        whole_percent(largest.share),
        whole_percent(seat.map_or(0.0, |(_, used)| used.veto_by_all_seats))
    ))
}
