//! The lines on groups: what each pays, beside its seats and its standing.

use super::standing::RowGames;
use super::{NO_SUCH_DECISION, RowWays, gather, join_rows, name_rows};
use crate::form::{FormCell, FormLine, Standing, Subject};
use folkmoot_base::format::{distinct, percent};
use folkmoot_base::text::capital;
use folkmoot_model::control::by_body::money_by_group;
use folkmoot_model::scenario::Scenario;
use folkmoot_model::story::authority::Row;

/// The groups of one rule set: the money that each pays, and the voting games of each row.
struct GroupColumn<'w> {
    scenario: &'w Scenario,
    money: Vec<f64>,
    games: Vec<(&'w Row, Option<RowGames<'w>>)>,
}

pub(super) fn lines(sets: &[&Scenario], rows: &[RowWays]) -> Vec<FormLine> {
    let heading = match rows {
        [] => return Vec::new(),
        [only] => format!(
            "Each group, voting as one against all others ({})",
            name_rows(sets[0], &[only.row])
        ),
        _ => "Each group, voting as one against all others".to_owned(),
    };

    let mut columns = Vec::new();
    for (at, scenario) in sets.iter().enumerate() {
        let games = rows
            .iter()
            .map(|it| (it.row, it.by_set[at].as_ref().map(|way| RowGames::of(way, it.row))));
        columns.push(GroupColumn {
            scenario,
            money: money_by_group(scenario),
            games: games.collect(),
        });
    }

    // The order of the lines must not depend on that of the rule sets.
    let mut names = distinct(sets.iter().flat_map(|set| &set.groups).map(|it| it.name.as_str()));
    names.sort_by_cached_key(|name| (columns.iter().filter_map(|it| it.find(name)).max(), *name));
    names.retain(|name| columns.iter().any(|column| column.has_stake(name)));

    let cells_of = |name| columns.iter().map(|it| it.cell(it.find(name).as_slice())).collect();
    let mut lines = Vec::new();
    for (cells, same) in gather(names.into_iter().map(|name| (cells_of(name), name))) {
        let labels: Vec<String> = same.iter().map(|name| label(&columns, name)).collect();
        let label = match &labels[..] {
            [only] => capital(only),
            _ => format!("Each of: {}", labels.join(", ")),
        };
        let about = same.iter().map(|name| Subject::Group((*name).to_owned())).collect();
        lines.push(FormLine { about, ..FormLine::new("standing", label, cells) });
    }

    if columns.iter().any(|it| (2..it.money.len()).contains(&it.payers().len())) {
        let cells = columns.iter().map(|it| it.cell(&it.payers())).collect();
        let about = vec![Subject::Side("payers".to_owned())];
        lines.push(FormLine { about, ..FormLine::new("standing", "All who pay, together", cells) });
    }

    lines.into_iter().map(|line| FormLine { heading: heading.clone(), ..line }).collect()
}

/// Names a group with its share of the money, under each rule set if the shares differ.
fn label(columns: &[GroupColumn], name: &str) -> String {
    let called = columns.iter().find_map(|it| Some(it.scenario.people(it.find(name)?)));
    let called = called.unwrap_or_default();

    let shares: Vec<f64> = columns.iter().map(|it| it.share_of_money(name)).collect();
    if shares.iter().all(|share| *share <= 0.0) {
        return called;
    }

    let mut shares: Vec<String> = shares.into_iter().map(percent).collect();
    if distinct(&shares).len() == 1 {
        shares.truncate(1);
    }
    format!("{called} ({} of contributions)", shares.join(" \u{2192} "))
}

impl GroupColumn<'_> {
    fn find(&self, name: &str) -> Option<usize> {
        self.scenario.groups.iter().position(|group| group.name == name)
    }

    fn payers(&self) -> Vec<usize> {
        (0..self.money.len()).filter(|at| self.money[*at] > 0.0).collect()
    }

    fn share_of_money(&self, name: &str) -> f64 {
        let own = self.find(name).map_or(0.0, |at| self.money[at]);
        if own > 0.0 { own / self.money.iter().sum::<f64>() } else { 0.0 }
    }

    /// Returns whether a group pays, or may have any standing above "no vote" on the rows.
    fn has_stake(&self, name: &str) -> bool {
        let Some(group) = self.find(name) else { return false };
        let mut games = self.games.iter().filter_map(|(_, games)| games.as_ref());
        self.money[group] > 0.0
            || games.any(|it| it.cell(&[group]).standing != Some(Standing::NoVote))
    }

    fn cell(&self, groups: &[usize]) -> FormCell {
        if groups.is_empty() {
            return FormCell::of_text("no such group");
        }

        let mut cells = Vec::new();
        let mut seats = Vec::new();
        for (row, games) in &self.games {
            let cell = games.as_ref().map(|games| games.cell(groups));
            cells.push((cell.unwrap_or(FormCell::of_text(NO_SUCH_DECISION)), *row));
            seats.extend(games.iter().flat_map(|games| games.describe_seats(groups)));
        }
        FormCell { note: distinct(seats).join("; "), ..join_rows(self.scenario, &cells) }
    }
}
