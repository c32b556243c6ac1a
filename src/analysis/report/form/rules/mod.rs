//! The power balance that follows from the rules of the first day, without a simulation.
//!
//! ```text
//!   row --> its way under each rule set --+--> game --> the standing of each group
//!                                         +--> seats --> four counts for each step
//!                                         +--> delays --> whether a funder can leave in time
//!   row --> the rings of `stress` --> who could pay themselves, and how much
//!   all rows --> the backstop --> who can replace those who decide, and what is spent until then
//!   all rows --> the takeover --> who could fill the deciding seats, and how soon
//! ```
//!
//! `say`, `backstop`, `amending`, `takers`, `takeover` and `counts` have the lines of the first
//! screen. The other modules return facts,
//! from which `rule_lines` fills the JSON and `grids` the details.

mod amending;
mod backstop;
mod counts;
pub(super) mod groups;
mod leaving;
pub(super) mod rings;
mod say;
pub(super) mod steps;
mod takeover;
mod takers;

pub(super) use amending::FEWEST_TO_AMEND;

use super::{FROM_THE_RULES, FormLine, FormSection, grids, rule_lines};
use crate::power::Backstop;
use crate::stress::Rings;
use folkmoot_base::format::list;
use folkmoot_engine::control::CostBand;
use folkmoot_engine::control::step_seats::seeded;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::row_way::RowWay;
use folkmoot_explain::authority::{AuthorityTable, Row, describe_band};
use folkmoot_runs::requests::demand::HonestDemand;
use groups::Groups;
use rings::PayingRow;

pub(super) const NO_SUCH_DECISION: &str = "no such decision";

/// A row of who decides what, with its way under each rule set that has such requests.
pub(super) struct RowWays<'w> {
    pub row: &'w Row,
    pub by_set: Vec<Option<RowWay<'w>>>,
}

pub(super) fn section(sets: &[&Scenario], table: &AuthorityTable) -> FormSection {
    let seeded: Vec<Scenario> = sets.iter().map(|set| seeded(set)).collect();
    let sets: Vec<&Scenario> = seeded.iter().collect();
    let starts: Vec<Simulation> = sets.iter().map(|set| Simulation::new(set, 0)).collect();

    let mut chosen = rows_in_question(&sets, table);
    let has_steps = !chosen.is_empty();
    if !has_steps {
        chosen.extend(row_with_most_money(&sets, table));
    }

    let with_ways = |row| RowWays::of(row, &starts);
    let rows: Vec<RowWays> = chosen.into_iter().map(with_ways).collect();

    let paying: Vec<&RowWays> =
        rows.iter().filter(|it| has_steps && pays_out(&sets, it.row)).collect();
    let kinds: Vec<&str> = paying.iter().map(|it| it.row.kind.as_str()).collect();
    let rings: Vec<Rings> = sets.iter().map(|set| Rings::of(set)).collect();
    let paying: Vec<PayingRow> = paying.iter().map(|it| PayingRow::of(it, &rings)).collect();
    let of_kinds =
        table.rows.iter().filter(|row| !row.is_motion && kinds.contains(&row.kind.as_str()));
    let of_kinds: Vec<RowWays> = of_kinds.map(with_ways).collect();
    let whole_kinds: Vec<PayingRow> = of_kinds.iter().map(|it| PayingRow::of(it, &rings)).collect();

    let groups = Groups::of(&sets, &rows);
    let leaving = leaving::line(&sets, &rows);

    let mut lines = rule_lines::groups::lines(&groups, &rows);
    let mut grids = Vec::new();
    if has_steps {
        lines.extend(rule_lines::steps::lines(sets[0], &rows));
        lines.extend(rule_lines::misuse::lines(sets[0], &paying));
        lines.extend(counts::lines(sets[0], &paying));
        grids.extend(grids::misuse::grid(sets[0], &paying, &whole_kinds));
        grids.extend(grids::votes::grid(sets[0], &rows));
    }
    let takeover = takeover::lines(&starts);
    let has_other_electors = takeover.iter().any(|line| line.differs);
    grids.extend(grids::power::grid(&groups, &rows, leaving.as_ref(), has_other_electors));
    lines.extend(leaving);

    let mut details = Vec::new();
    if rows.iter().flat_map(|row| row.by_set.iter().flatten()).any(RowWay::allows_proxies) {
        details.push("Proxies are allowed, but are left out of the counts.".to_owned());
    }

    let backstops: Vec<Backstop> = Backstop::needed(&sets).collect();
    lines.extend(backstops.iter().flat_map(backstop::figures));
    lines.extend(of_organisation(&sets, &starts, table, &rings, &backstops));
    lines.extend(takeover);
    lines.extend(amending::line(&starts));

    let basis = if table.has_phases { "from the rules of the first day" } else { FROM_THE_RULES };
    for grid in &mut grids {
        basis.clone_into(&mut grid.basis);
    }
    FormSection { basis: basis.into(), details, grids, ..with_lines(lines) }
}

/// Returns the section with only the lines that the first screen of `run` has.
pub(super) fn section_of_run(
    scenario: &Scenario,
    table: &AuthorityTable,
    backstop: Option<&Backstop>,
) -> FormSection {
    let seeded = seeded(scenario);
    // The rings have worlds of their own, which are freed before the next is built.
    let rings = Rings::of(&seeded);
    let starts = [Simulation::new(&seeded, 0)];
    let backstops = backstop.map_or(&[][..], std::slice::from_ref);

    let mut lines = of_organisation(&[&seeded], &starts, table, &[rings], backstops);
    lines.extend(takeover::lines(&starts));
    with_lines(lines)
}

fn with_lines(lines: Vec<FormLine>) -> FormSection {
    FormSection { id: "rules", title: "Power balance".to_owned(), lines, ..FormSection::default() }
}

/// Returns the lines that cover the whole organisation, whichever rows differ.
fn of_organisation(
    sets: &[&Scenario],
    starts: &[Simulation],
    table: &AuthorityTable,
    rings: &[Rings],
    backstops: &[Backstop],
) -> Vec<FormLine> {
    let mut lines = say::lines(sets, starts, table);
    lines.extend(backstops.iter().map(backstop::line));
    lines.extend(takers::line(sets, rings));
    lines
}

impl<'w> RowWays<'w> {
    /// Finds the ways of a row, given each rule set on its first day.
    fn of(row: &'w Row, starts: &'w [Simulation<'w>]) -> RowWays<'w> {
        RowWays { row, by_set: starts.iter().map(|start| RowWay::of(start.world(), row)).collect() }
    }
}

/// Returns the changed rows. A single rule set has its paying rows, or all rows if none pays.
fn rows_in_question<'t>(sets: &[&Scenario], table: &'t AuthorityTable) -> Vec<&'t Row> {
    if sets.len() > 1 {
        return table.rows.iter().filter(|row| row.is_ever_changed()).collect();
    }

    let does_any_pay = table.rows.iter().any(|row| row.pays);
    table.rows.iter().filter(|row| row.pays || !does_any_pay).collect()
}

/// Returns the first of the rows in which most money is requested, under all rule sets together.
fn row_with_most_money<'t>(sets: &[&Scenario], table: &'t AuthorityTable) -> Option<&'t Row> {
    let demand = |set: &Scenario, row: &Row| {
        HonestDemand::of(set, row.band, &|it| set.kinds[it.kind.idx()].name == row.kind).money
    };
    let money = |row: &Row| sets.iter().map(|set| demand(set, row)).sum::<f64>();

    // A budget only moves money within the organisation, and would count it twice.
    let mut rows: Vec<&Row> = table.rows.iter().filter(|row| pays_out(sets, row)).collect();
    if rows.is_empty() {
        rows.extend(&table.rows);
    }
    rows.into_iter().min_by(|one, other| money(other).total_cmp(&money(one)))
}

/// Returns whether a row's requests can pay somebody under any rule set.
fn pays_out(sets: &[&Scenario], row: &Row) -> bool {
    let mut kinds = sets.iter().flat_map(|set| &set.kinds);
    !row.is_motion && kinds.any(|kind| kind.name == row.kind && kind.pays_out)
}

/// Returns each distinct key with its items, in the order of their first appearance.
pub(super) fn gather<K: PartialEq, T>(all: impl IntoIterator<Item = (K, T)>) -> Vec<(K, Vec<T>)> {
    let mut gathered: Vec<(K, Vec<T>)> = Vec::new();
    for (key, item) in all {
        match gathered.iter_mut().find(|(known, _)| *known == key) {
            Some((_, items)) => items.push(item),
            None => gathered.push((key, vec![item])),
        }
    }
    gathered
}

/// Names some rows within a sentence, and joins the adjacent bands of a kind.
pub(super) fn name_rows(scenario: &Scenario, rows: &[&Row]) -> String {
    list(&joined_rows(scenario, rows).iter().map(Row::requests).collect::<Vec<_>>())
}

/// Joins the adjacent bands of a kind.
pub(super) fn joined_rows(scenario: &Scenario, rows: &[&Row]) -> Vec<Row> {
    let mut joined: Vec<Row> = Vec::new();
    for &row in rows {
        match joined.last_mut() {
            Some(last) if last.kind == row.kind && last.band.at_most == row.band.above => {
                last.band = CostBand { above: last.band.above, at_most: row.band.at_most };
                last.costs = describe_band(scenario, last.band);
            }
            _ => joined.push(row.clone()),
        }
    }
    joined
}
