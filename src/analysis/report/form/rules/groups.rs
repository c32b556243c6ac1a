//! The groups that pay or have a say on some rows, with their money and their voting games.

use super::RowWays;
use crate::power::row_games::RowGames;
use crate::report::form::Standing;
use folkmoot_base::format::{distinct, percent};
use folkmoot_engine::control::by_body::money_by_group;
use folkmoot_engine::control::step_seats::members_of;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::Row;

/// The groups of all rule sets.
pub(in crate::report::form) struct Groups<'w> {
    pub columns: Vec<GroupColumn<'w>>,
    /// The groups that have a stake under any rule set, by their names in the file.
    pub names: Vec<&'w str>,
}

/// The groups of one rule set: the money that each pays, and the voting games of each row.
pub(in crate::report::form) struct GroupColumn<'w> {
    pub scenario: &'w Scenario,
    money: Vec<f64>,
    pub games: Vec<(&'w Row, Option<RowGames<'w>>)>,
}

impl<'w> Groups<'w> {
    pub(super) fn of(sets: &[&'w Scenario], rows: &'w [RowWays<'w>]) -> Groups<'w> {
        let mut columns = Vec::new();
        for (at, scenario) in sets.iter().enumerate() {
            let games = rows
                .iter()
                .map(|it| (it.row, it.by_set[at].as_ref().map(|way| RowGames::of(way, it.row))));
            let money = money_by_group(scenario);
            columns.push(GroupColumn { scenario, money, games: games.collect() });
        }

        // The order of the groups must not depend on that of the rule sets.
        let groups = sets.iter().flat_map(|set| &set.groups);
        let mut names = distinct(groups.map(|it| it.name.as_str()));
        names.sort_by_cached_key(|name| {
            (columns.iter().filter_map(|it| it.find(name)).max(), *name)
        });
        names.retain(|name| columns.iter().any(|column| column.has_stake(name)));
        Groups { columns, names }
    }

    /// Returns what people call a group.
    pub(in crate::report::form) fn called(&self, name: &str) -> String {
        let called = self.columns.iter().find_map(|it| Some(it.scenario.people(it.find(name)?)));
        called.unwrap_or_default()
    }

    /// Words a group's share of the money, under each rule set if the shares differ; `None` if it
    /// pays nothing.
    pub(in crate::report::form) fn describe_money(&self, name: &str) -> Option<String> {
        let shares: Vec<f64> = self.columns.iter().map(|it| it.share_of_money(name)).collect();
        describe_shares(&shares)
    }

    /// Returns whether several groups pay under some rule set, but not all.
    pub(in crate::report::form) fn has_several_payers(&self) -> bool {
        self.columns.iter().any(|it| (2..it.money.len()).contains(&it.payers().len()))
    }
}

/// Words a share of the money under each rule set, or once if they agree; `None` if all are 0.
pub(in crate::report::form) fn describe_shares(shares: &[f64]) -> Option<String> {
    if shares.iter().all(|share| *share <= 0.0) {
        return None;
    }

    let mut shares: Vec<String> = shares.iter().copied().map(percent).collect();
    if distinct(&shares).len() == 1 {
        shares.truncate(1);
    }
    Some(shares.join(", then "))
}

impl GroupColumn<'_> {
    pub(in crate::report::form) fn find(&self, name: &str) -> Option<usize> {
        self.scenario.groups.iter().position(|group| group.name == name)
    }

    pub(in crate::report::form) fn payers(&self) -> Vec<usize> {
        (0..self.money.len()).filter(|at| self.money[*at] > 0.0).collect()
    }

    fn share_of_money(&self, name: &str) -> f64 {
        let own = self.find(name).map_or(0.0, |at| self.money[at]);
        if own > 0.0 { own / self.money.iter().sum::<f64>() } else { 0.0 }
    }

    fn has_stake(&self, name: &str) -> bool {
        self.find(name).is_some_and(|group| self.money[group] > 0.0 || self.has_say(group))
    }

    /// Returns whether a group may have any standing above "no vote" on the rows.
    pub(in crate::report::form) fn has_say(&self, group: usize) -> bool {
        let members = members_of(self.scenario, &[group]);
        let mut games = self.games.iter().filter_map(|(_, games)| games.as_ref());
        games.any(|games| {
            games.standing_of(&members).is_none_or(|it| {
                it.within.max(it.beyond) > Standing::NoVote || it.reviews_instalments
            })
        })
    }
}
