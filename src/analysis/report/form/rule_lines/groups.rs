//! The lines on groups: what each pays, beside its seats and its standing.

use super::join_rows;
use crate::power::row_games::{GroupStanding, Reach, SeatShare};
use crate::report::form::rules::groups::{GroupColumn, Groups};
use crate::report::form::rules::{NO_SUCH_DECISION, RowWays, gather, name_rows};
use crate::report::form::{FormCell, FormLine, Standing, Subject};
use folkmoot_base::format::{count, distinct, percent};
use folkmoot_base::text::capital;
use folkmoot_engine::control::step_seats::members_of;
use folkmoot_explain::authority::Row;

pub(in crate::report::form) fn lines(groups: &Groups, rows: &[RowWays]) -> Vec<FormLine> {
    let Groups { columns, names } = groups;
    if rows.is_empty() {
        return Vec::new();
    }
    let rows: Vec<&Row> = rows.iter().map(|it| it.row).collect();
    let rows = name_rows(columns[0].scenario, &rows);
    let heading = format!("Each group, voting as one against all others ({rows})");

    let cells_of = |name| columns.iter().map(|it| it.cell(it.find(name).as_slice())).collect();
    let mut lines = Vec::new();
    for (cells, same) in gather(names.iter().map(|&name| (cells_of(name), name))) {
        let labels: Vec<String> = same.iter().map(|name| label(groups, name)).collect();
        let label = match &labels[..] {
            [only] => capital(only),
            _ => format!("Each of: {}", labels.join(", ")),
        };
        let about = same.iter().map(|name| Subject::Group((*name).to_owned())).collect();
        let called: Vec<String> = same.iter().map(|name| groups.called(name)).collect();
        let short_label = capital(&called.join(", "));
        lines.push(FormLine { about, short_label, ..FormLine::new("standing", label, cells) });
    }

    if groups.has_several_payers() {
        let cells = columns.iter().map(|it| it.cell(&it.payers())).collect();
        let about = vec![Subject::Side("payers".to_owned())];
        let line = FormLine::new("standing", "All who pay, together", cells);
        lines.push(FormLine { about, short_label: line.label.clone(), ..line });
    }

    lines.into_iter().map(|line| FormLine { heading: heading.clone(), ..line }).collect()
}

fn label(groups: &Groups, name: &str) -> String {
    let called = groups.called(name);
    match groups.describe_money(name) {
        Some(shares) => format!("{called} ({shares} of contributions)"),
        None => called,
    }
}

impl GroupColumn<'_> {
    fn cell(&self, groups: &[usize]) -> FormCell {
        if groups.is_empty() {
            return FormCell::of_text("no such group");
        }

        let members = members_of(self.scenario, groups);
        let mut cells = Vec::new();
        let mut seats = Vec::new();
        for (row, games) in &self.games {
            let cell = games.as_ref().map(|games| cell_of(games.standing_of(&members)));
            cells.push((cell.unwrap_or(FormCell::of_text(NO_SUCH_DECISION)), *row));
            seats.extend(
                games.iter().flat_map(|games| games.seats_of(&members)).map(describe_seats),
            );
        }
        FormCell { note: distinct(seats).join("; "), ..join_rows(self.scenario, &cells) }
    }
}

fn cell_of(standing: Option<GroupStanding>) -> FormCell {
    let Some(GroupStanding { within, beyond, reach, reviews_instalments, .. }) = standing else {
        return FormCell::not_computed();
    };

    let mut remarks = Vec::new();
    match reach {
        Reach::All => {}
        Reach::Own => remarks.push("only on its own requests".to_owned()),
        Reach::Some => remarks.push("only on some requests".to_owned()),
    }
    if beyond != within {
        remarks.push(format!("above the limit: {}", beyond.words()));
    }
    if reviews_instalments {
        remarks.push("votes on later instalments".to_owned());
    }

    let standing = remarks.is_empty().then_some(within);
    if within != Standing::NoVote || remarks.is_empty() {
        remarks.insert(0, within.words().to_owned());
    }
    FormCell { standing, ..FormCell::of_text(remarks.join("; ")) }
}

fn describe_seats(seats: SeatShare) -> String {
    let noun = if seats.is_drawn { "who can be drawn" } else { "seats" };
    let mut text = match seats.n_seats {
        1 => format!("{}: the only vote", seats.body),
        n_seats => format!("{}: {} of {} {noun}", seats.body, count(seats.n_own), count(n_seats)),
    };
    text.extend(seats.votes.map(|share| format!(", {} of the votes", percent(share))));
    text
}
