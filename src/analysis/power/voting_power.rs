//! Who pays and who decides on day 0: the shares of the money and of the voting power.

use super::authority::{Authority, Bar, side_name};
use super::holders::{
    Holder, MIN_SHOWN_SHARE, N_COLOURS, assign_colours, describe_several_offices, holders_of,
};
use super::{MIN_SHIFT, Side, SideRole};
use crate::grid::{DASH, FROM_THE_RULES, Grid, GridBlock, GridCell, GridLine};
use folkmoot_base::format::{count, list, whole_percent};
use folkmoot_base::text::{capital, message_line, name, verb_ending_after};
use folkmoot_engine::control::by_body::{PowerByBody, power_by_body};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;
use serde::Serialize;
use std::collections::BTreeMap;

/// The shares of the money and of the voting power on day 0, under one rule set or several.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[serde(transparent)]
pub struct VotingPower {
    /// The holders of money and of voting power over the scope; empty if no request can pass on
    /// day 0.
    pub holders: Vec<Holder>,
    /// The holders of money and of voting power over all requests.
    #[serde(skip)]
    holders_overall: Vec<Holder>,
    /// Each group's share of the voting power over all requests, by rule set and by the group's
    /// name in the file. `groups_in_scope` has the shares over the scope.
    #[serde(skip)]
    groups: Vec<BTreeMap<String, f64>>,
    #[serde(skip)]
    pub(super) groups_in_scope: Vec<BTreeMap<String, f64>>,
    /// Whether a notable part of the voting power is only the right to ask, under the first rule
    /// set.
    #[serde(skip)]
    pub counts_right_to_ask: bool,
    /// A sentence on a member who can stop more through several seats than through any one.
    #[serde(skip)]
    pub several_offices: Option<String>,
    /// The lead funder's share of the voting power over all requests, under the first rule set.
    #[serde(skip)]
    of_lead: f64,
}

impl VotingPower {
    /// The note beside the shares, if [`VotingPower::counts_right_to_ask`] holds.
    pub const RIGHT_TO_ASK: &str = "The right to ask counts as voting power here.";

    /// Computes the voting power under each rule set.
    pub fn of(sets: &[&Scenario]) -> VotingPower {
        let mut whole = Vec::new();
        let mut scoped = Vec::new();
        for set in sets {
            let start = Simulation::new(set, 0);
            let over_all = power_by_body(start.world(), None);
            scoped.push(match set.scope.as_deref() {
                Some(scope) if !scope.is_whole() => power_by_body(start.world(), Some(scope)),
                _ => over_all.clone(),
            });
            whole.push(over_all);
        }

        let mut holders = holders_of(sets, &scoped);
        let mut holders_overall = holders_of(sets, &whole);
        let present = holders_of(&sets[..1], &whole[..1]);
        assign_colours(&mut holders, &present);
        assign_colours(&mut holders_overall, &present);

        let of_askers = scoped[0].iter().filter(|((body, _), _)| body.is_none());
        let lead = Side::of_role(sets, SideRole::Lead).members_in(sets[0]);
        let of_lead = whole[0].iter().filter(|((_, party), _)| lead.contains(party));
        VotingPower {
            holders,
            holders_overall,
            groups: shares_by_group(sets, &whole),
            groups_in_scope: shares_by_group(sets, &scoped),
            counts_right_to_ask: of_askers.map(|(_, used)| used.share).sum::<f64>() >= MIN_SHIFT,
            several_offices: describe_several_offices(sets[0], &whole[0], &present),
            of_lead: of_lead.fold(0.0, |sum, (_, used)| sum + used.share),
        }
    }

    /// Falls back on the means by seat, for an organisation whose bodies form after day 0.
    #[must_use]
    pub fn or_by_seat(mut self, authority: &Authority) -> VotingPower {
        if self.holders.is_empty() {
            self.holders.extend(authority.say.iter().enumerate().map(|(at, seat)| Holder {
                name: seat.name.clone(),
                members: seat.members[0].round() as u32,
                money_share: Some(seat.money_share[0]),
                veto_share: seat.veto_share[0],
                shares: seat.say.clone(),
                colour: at % N_COLOURS,
            }));
        }
        self
    }

    /// Returns the share of the voting power that some groups have over all requests; `None` if no
    /// request can pass on day 0.
    pub fn of_groups(&self, set: usize, names: &[String]) -> Option<f64> {
        let shares = self.groups.get(set).filter(|shares| !shares.is_empty())?;
        Some(names.iter().filter_map(|name| shares.get(name)).fold(0.0, |sum, own| sum + own))
    }

    /// Returns the share of the voting power that a side of a single rule set has over all
    /// requests; `None` if no request can pass on day 0.
    pub fn of_side(&self, side: &Side) -> Option<f64> {
        let of_groups = self.of_groups(0, &side.groups)?;
        Some(if side.role == SideRole::Lead { self.of_lead } else { of_groups })
    }

    /// Returns whether some request can pass on day 0 under a rule set.
    pub(super) fn can_any_pass(&self, set: usize) -> bool {
        self.of_groups(set, &[]).is_some()
    }

    /// Returns who pays, unless nobody does, and who decides under each rule set that has a measure
    /// of power.
    pub fn bars(&self) -> Vec<Bar> {
        let n_sets = self.holders.iter().map(|it| it.shares.len()).max().unwrap_or(0);
        let bar = |label: String, share: &dyn Fn(&Holder) -> f64| Bar {
            label,
            shares: self.holders.iter().map(share).collect(),
        };
        let label = |set: usize| match (n_sets, set) {
            (1, _) => "Who decides".to_owned(),
            (_, 0) => "Who decides now".to_owned(),
            (2, _) => "Who would decide".to_owned(),
            (n, _) => format!("Under {}", side_name(set, n)),
        };

        let mut bars = vec![bar("Who pays".to_owned(), &|it| it.money_share.unwrap_or(0.0))];
        bars.extend((0..n_sets).map(|set| bar(label(set), &|it| it.share(set))));
        bars.retain(|bar| bar.shares.iter().any(|share| *share > 0.0));
        bars
    }

    /// Lays out up to `max_rows` holders under the first rule set, those with most money or voting
    /// power first. The column of the money is left out if nobody pays.
    pub fn grid(&self, max_rows: usize) -> Grid {
        let mut grid = Grid::new("holders", "Power balance", FROM_THE_RULES);
        let first = usize::from(self.holders.iter().all(|holder| holder.money_share.is_none()));
        let headings = &["Pays", "Voting power", "One member can stop"][first..];
        grid.blocks = headings.iter().map(|it| GridBlock::shared(it, &[""])).collect();

        let mut holders: Vec<&Holder> = self.holders.iter().collect();
        holders.sort_by(|one, other| other.largest_share().total_cmp(&one.largest_share()));
        let n_hidden = holders.split_off(max_rows.min(holders.len())).len();

        let cell = |share: Option<f64>| GridCell::shared(share.map_or(DASH.into(), whole_percent));
        for holder in holders {
            let mut label = capital(&name(&holder.name));
            if holder.members > 1 {
                label += &format!(" ({})", count(holder.members));
            }
            let shares = [holder.money_share, holder.shares.first().copied(), holder.veto_share];
            grid.lines.push(GridLine::new("holder", label, shares.map(cell)[first..].to_vec()));
        }

        if n_hidden > 0 {
            grid.notes.push(format!("Not shown: {n_hidden} more."));
        }
        grid.notes.extend(self.several_offices.as_deref().map(message_line));
        if self.counts_right_to_ask {
            grid.notes.push(VotingPower::RIGHT_TO_ASK.to_owned());
        }
        grid
    }

    /// Says who has most voting power `over` some requests under the first rule set; `None` if
    /// nobody has any.
    pub fn describe_strongest(&self, over: &str) -> Option<String> {
        let share = whole_percent(self.holders.iter().map(|it| it.share(0)).reduce(f64::max)?);
        let strongest: Vec<&Holder> =
            self.holders.iter().filter(|it| whole_percent(it.share(0)) == share).collect();

        let [only] = strongest[..] else {
            let names: Vec<String> =
                strongest.iter().map(|it| format!("the {}", it.name)).collect();
            let who = capital(&list(&names));
            return Some(format!("{who} have equal voting power over {over}, {share} each"));
        };

        let ending = verb_ending_after(&only.name);
        let has = if ending.is_empty() { "have" } else { "has" };
        let gives = match only.money_share {
            Some(money) if money >= MIN_SHOWN_SHARE => {
                format!(" give{ending} {} of the money and", whole_percent(money))
            }
            _ => String::new(),
        };
        Some(format!("The {}{gives} {has} {share} of the voting power over {over}", only.name))
    }
}

fn shares_by_group(sets: &[&Scenario], powers: &[PowerByBody]) -> Vec<BTreeMap<String, f64>> {
    let mut all = vec![BTreeMap::new(); sets.len()];
    for ((set, power), shares) in sets.iter().zip(powers).zip(&mut all) {
        for ((_, party), used) in power {
            *shares.entry(set.groups[set.group_of(*party)].name.clone()).or_default() += used.share;
        }
    }
    all
}
