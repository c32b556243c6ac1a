//! The grid of the seats of each group, and what it can do on each changed row if it acts as one.

use super::columns::{self, Column, NOT_COMPUTED, name_rows_among};
use crate::grid::DASH;
use crate::power::Side;
use crate::power::authority::side_name;
use crate::power::row_games::{GroupStanding, Reach, SeatShare};
use crate::report::form::rules::groups::{GroupColumn, Groups, describe_shares};
use crate::report::form::rules::{RowWays, name_rows};
use crate::report::form::{FormLine, Grid, GridBlock, GridCell, GridLine, Standing};
use folkmoot_base::format::{count, distinct, joined, percent};
use folkmoot_base::text::capital;
use folkmoot_base::units::PartyId;
use folkmoot_engine::control::step_seats::members_of;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::Row;

/// The groups of one line.
struct Holder {
    label: String,
    /// The share of the money that the groups pay; `None` if they pay nothing.
    pays: Option<String>,
    /// By rule set, the members who act as one.
    members: Vec<Members>,
}

/// The members of a line under one rule set; `None` if the rule set lacks its groups.
type Members = Option<Vec<PartyId>>;

fn members_in(own: &GroupColumn, groups: &[usize]) -> Members {
    (!groups.is_empty()).then(|| members_of(own.scenario, groups))
}

/// Returns the grid; `None` without rows. Its last note repeats the line on `leaving`.
///
/// * `has_other_electors`: whether the rule sets differ in who could take control.
pub(in crate::report::form) fn grid(
    groups: &Groups,
    rows: &[RowWays],
    leaving: Option<&FormLine>,
    has_other_electors: bool,
) -> Option<Grid> {
    let all: Vec<&Row> = rows.iter().map(|it| it.row).collect();
    let holders = holders(groups);
    if all.is_empty() || holders.is_empty() {
        return None;
    }

    let mut by_set = Vec::new();
    for (set, own) in groups.columns.iter().enumerate() {
        let members: Vec<&Members> = holders.iter().map(|it| &it.members[set]).collect();
        by_set.push([seat_columns(own, &members), standing_columns(own, &members)].concat());
    }

    let scenario = groups.columns[0].scenario;
    let mut grid = Grid::new("power", "Power balance", "");
    let is_unchanged = by_set.len() > 1
        && !has_other_electors
        && by_set.iter().all(|columns| *columns == by_set[0])
        && by_set[0].iter().all(Column::is_known);
    let standings: Vec<&Column> = by_set[0].iter().filter(|it| !it.rows.is_empty()).collect();
    if let ([only], true) = (&standings[..], is_unchanged) {
        let mut sentence = format!(
            "What each whole group can decide or block is unchanged ({}).",
            name_rows(scenario, &only.rows)
        );
        for (holder, cell) in holders.iter().zip(&only.cells) {
            let pays = holder.pays.as_ref().map(|share| format!(" (pays {share})"));
            sentence +=
                &format!(" {}{}: {}.", holder.label, pays.unwrap_or_default(), cell.join("; "));
        }
        grid.notes.push(sentence);
    } else {
        grid.corner = "Each group, acting as one".to_owned();
        grid.lines =
            holders.iter().map(|it| GridLine::new("standing", &it.label, Vec::new())).collect();
        add_shared_columns(&mut grid, &holders, &mut by_set);
        columns::fill(&mut grid, &by_set, &|column| match &column.rows[..] {
            [] => column.subject.clone(),
            own => name_rows_among(scenario, own, &all),
        });
    }

    grid.notes.extend(leaving.map(describe_leaving));
    Some(grid)
}

/// Adds the money, and takes the seats that no rule set changes out of their blocks.
fn add_shared_columns(grid: &mut Grid, holders: &[Holder], by_set: &mut [Vec<Column>]) {
    let mut shared = Vec::new();
    if holders.iter().any(|holder| holder.pays.is_some()) {
        let cells = holders.iter().map(|it| vec![it.pays.clone().unwrap_or_default()]).collect();
        shared.push(Column { subject: "pays".to_owned(), rows: Vec::new(), cells });
    }

    let is_kept = |it: &&Column| it.rows.is_empty() && by_set.iter().all(|own| own.contains(it));
    shared.extend(by_set[0].iter().filter(is_kept).cloned());
    for columns in by_set.iter_mut() {
        columns.retain(|column| !shared.contains(column));
    }
    if shared.is_empty() {
        return;
    }

    let headings: Vec<&str> = shared.iter().map(|column| column.subject.as_str()).collect();
    grid.blocks.push(GridBlock::shared("", &headings));
    for (at, line) in grid.lines.iter_mut().enumerate() {
        let cell =
            |column: &Column| GridCell { texts: column.cells[at].clone(), ..GridCell::default() };
        line.cells.extend(shared.iter().map(cell));
    }
}

/// Returns a holder for each group, but one for equal teams, and two for a table with the lead
/// funder. All who pay are a further holder, unless nobody else has a say.
fn holders(groups: &Groups) -> Vec<Holder> {
    let of_name = |name: &str| -> Vec<Members> {
        groups.columns.iter().map(|it| members_in(it, it.find(name).as_slice())).collect()
    };
    let is_team = |name: &str| {
        let mut columns = groups.columns.iter();
        columns
            .any(|it| it.scenario.cells.iter().any(|cell| Some(cell.group.idx()) == it.find(name)))
    };
    let rights = |name: &str| -> Vec<Vec<Column>> {
        let by_set = groups.columns.iter().zip(of_name(name));
        by_set.map(|(own, members)| standing_columns(own, &[&members])).collect()
    };

    let mut lines: Vec<Vec<&str>> = Vec::new();
    for &name in &groups.names {
        let may_share = |name: &str| is_team(name) && groups.describe_money(name).is_none();
        let is_equal =
            |other: &str| may_share(name) && may_share(other) && rights(other) == rights(name);
        match lines.iter_mut().find(|names| is_equal(names[0])) {
            Some(names) => names.push(name),
            None => lines.push(vec![name]),
        }
    }

    let sets: Vec<&Scenario> = groups.columns.iter().map(|it| it.scenario).collect();
    let divided_table = Side::divided_table(&sets);

    let mut holders = Vec::new();
    for names in lines {
        if let Some(parts) = divided_table.as_ref().filter(|parts| parts[0].groups == names) {
            holders.extend(parts.iter().map(|part| holder_of_part(part, &sets)));
            continue;
        }

        let called: Vec<String> = names.iter().map(|name| groups.called(name)).collect();
        let label = capital(&joined(&called, "or"));
        holders.push(Holder {
            label,
            pays: groups.describe_money(names[0]),
            members: of_name(names[0]),
        });
    }

    let has_other_say = |own: &GroupColumn| {
        (0..own.scenario.groups.len()).any(|at| !own.payers().contains(&at) && own.has_say(at))
    };
    let has_several_payers = divided_table.is_some() || groups.has_several_payers();
    if has_several_payers && groups.columns.iter().any(has_other_say) {
        let payers = groups.columns.iter().map(|it| members_in(it, &it.payers())).collect();
        holders.push(Holder {
            label: "All who pay, together".to_owned(),
            pays: None,
            members: payers,
        });
    }
    holders
}

/// Returns the holder of a part of a table.
fn holder_of_part(part: &Side, sets: &[&Scenario]) -> Holder {
    let mut members = Vec::new();
    for set in sets {
        let own = part.members_in(set);
        members.push((!own.is_empty()).then_some(own));
    }

    let shares: Vec<f64> = sets.iter().map(|set| part.money_share(set)).collect();
    Holder { label: capital(&part.name), pays: describe_shares(&shares), members }
}

/// Returns a column of seats for each body that several groups share, and one of its votes if they
/// are weighted.
fn seat_columns<'r>(own: &GroupColumn<'r>, holders: &[&Members]) -> Vec<Column<'r>> {
    let seats_of = |members: &&Members| -> Vec<SeatShare> {
        let games = own.games.iter().filter_map(|(_, games)| games.as_ref());
        games.flat_map(|games| games.seats_of(members.as_deref().unwrap_or_default())).collect()
    };
    let seats: Vec<Vec<SeatShare>> = holders.iter().map(seats_of).collect();
    let shared = seats.iter().flatten().filter(|it| it.n_own < it.n_seats);

    let mut columns = Vec::new();
    for body in distinct(shared.map(|it| &it.body)) {
        let cells = |text: &dyn Fn(&SeatShare) -> Option<String>| -> Vec<Vec<String>> {
            let cell = |shares: &Vec<SeatShare>| {
                let texts = distinct(shares.iter().filter(|it| it.body == *body).filter_map(text));
                if texts.is_empty() { vec![DASH.to_owned()] } else { texts }
            };
            seats.iter().map(cell).collect()
        };
        let heads = cells(&|it| Some(format!("{} of {}", count(it.n_own), count(it.n_seats))));
        let votes = cells(&|it| it.votes.map(percent));

        for (noun, cells) in [("seats", heads), ("votes", votes)] {
            if cells.iter().any(|cell| *cell != [DASH]) {
                let subject = format!("{}: {noun}", capital(body));
                columns.push(Column { subject, rows: Vec::new(), cells });
            }
        }
    }
    columns
}

fn standing_columns<'r>(own: &GroupColumn<'r>, holders: &[&Members]) -> Vec<Column<'r>> {
    let mut columns = Vec::new();
    for (row, games) in &own.games {
        let Some(games) = games else { continue };
        let cell = |members: &&Members| match members {
            None => vec!["no such group".to_owned()],
            Some(members) => {
                games.standing_of(members).map_or(vec![NOT_COMPUTED.to_owned()], describe)
            }
        };
        let cells = holders.iter().map(cell).collect();
        columns.push(Column { subject: String::new(), rows: vec![row], cells });
    }
    columns::joined(columns)
}

fn word(standing: Standing) -> &'static str {
    match standing {
        Standing::Votes => "cannot block",
        Standing::CanApprove => "can decide",
        Standing::Elects => "can elect",
        Standing::Advises => "can advise",
        Standing::NoVote | Standing::CanBlock => standing.words(),
    }
}

fn describe(standing: GroupStanding) -> Vec<String> {
    let mut first = word(standing.within).to_owned();
    if standing.within != Standing::NoVote {
        first += match standing.reach {
            Reach::All => "",
            Reach::Own => " its own",
            Reach::Some => " some",
        };
    }
    if standing.needs_absence {
        first += " by absence";
    }

    let mut texts = vec![first];
    if standing.beyond != standing.within {
        texts.push(format!("above the limit: {}", word(standing.beyond)));
    }
    if standing.reviews_instalments {
        texts.push("a vote on instalments".to_owned());
    }
    texts
}

fn describe_leaving(line: &FormLine) -> String {
    let answers: Vec<&str> = line.cells.iter().map(|it| it.text.trim_end_matches('.')).collect();
    let answer = match distinct(answers.iter())[..] {
        [only] if answers.len() == 1 => (*only).to_owned(),
        [same] => format!("{same} (unchanged)"),
        _ => {
            let named = |(set, answer)| format!("{}: {answer}", side_name(set, answers.len()));
            let by_set: Vec<String> = answers.iter().enumerate().map(named).collect();
            return format!("{}. {}.", line.label, capital(&by_set.join("; ")));
        }
    };
    format!("{}: {answer}.", line.label)
}
