//! The first screen of a report on money, as grids: who can pay themselves by the rules, the most
//! that each number of members takes in the runs, and what a remedy costs honest work.

use super::lines::describe_takers;
use super::remedy::{NO_DRAWBACK, UNPAID, describe_halt, describe_other_changes, stopped_requests};
use super::ring_sizes::{label, shown_rows};
use super::summary::Section;
use super::{Wording, largest_drawbacks};
use crate::grid::{FROM_THE_RULES, Grid, GridBlock, GridCell, GridLine};
use crate::stress::lines::bound::Allowance;
use crate::stress::lines::ring_sizes::SizeRow;
use crate::stress::{Remedies, Remedy, Row, TheftLine, Vulnerabilities};
use folkmoot_base::format::{distinct, list, whole_percent};
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::id;

/// The most lines of rings of three or more.
const MAX_LARGER_RINGS: usize = 3;

impl Wording<'_> {
    /// Returns the grids of a report with lines.
    pub(super) fn grids(&self, found: &Vulnerabilities, remedies: Option<&Remedies>) -> Vec<Grid> {
        let best = remedies.and_then(Remedies::recommended);
        let mut grids = vec![self.grid_of_rings(found)];
        grids.extend(self.grid_of_sums(found, best));
        grids.extend(remedies.zip(best).map(|(all, best)| grid_of_costs(all, best)));
        grids
    }

    /// Returns a line for each member who can pay alone, and one for each larger number of members.
    fn grid_of_rings(&self, found: &Vulnerabilities) -> Grid {
        let mut grid = Grid::new("rings", "Who can pay themselves", FROM_THE_RULES);
        grid.blocks =
            ["Requests", "Can take, given time"].map(|it| GridBlock::shared(it, &[""])).into();

        let rings: Vec<&TheftLine> = found.lines.iter().filter(|it| !it.rings.is_empty()).collect();
        let mut n_larger = 0;
        for of_size in rings.chunk_by(|one, next| one.n_members == next.n_members) {
            n_larger += usize::from(of_size[0].n_members > 2);
            if n_larger > MAX_LARGER_RINGS {
                break;
            }

            let mut names = distinct(of_size.iter().map(|line| &line.people));
            if of_size[0].n_members > 1 {
                let most = of_size.iter().rev().max_by_key(|it| it.rings[0].bound.allowance());
                names = most.map(|line| &line.people).into_iter().collect();
            }
            for people in names {
                let own = of_size.iter().copied().filter(|line| line.people == *people);
                grid.lines.push(self.line_of_ring(&own.collect::<Vec<_>>(), found.at_stake));
            }
        }

        let uncounted: Vec<String> =
            found.rings.uncounted.iter().map(|kind| self.scenario.called(kind)).collect();
        if !uncounted.is_empty() {
            grid.notes.push(format!("Seats do not tell who can pay ({}).", list(&uncounted)));
        } else if !found.lines.iter().any(TheftLine::is_alone) {
            grid.notes.push("No single member can pay against all others.".to_owned());
        }
        grid
    }

    /// Returns the line of the same people, with what they can take on all their rows together.
    fn line_of_ring(&self, lines: &[&TheftLine], at_stake: f64) -> GridLine {
        let rings = || lines.iter().flat_map(|line| &line.rings);
        let requests =
            rings().map(|it| it.describe_requests(self.scenario) + it.describe_condition());

        let most = rings().map(|ring| ring.bound.allowance()).max().unwrap_or(Allowance::All);
        let can_take = match most {
            Allowance::Total(sum) if sum.major() < at_stake => self.fmt_money(sum),
            Allowance::Total(_) | Allowance::All => "all".to_owned(),
            Allowance::WithWallet(sum) if sum.0 == 0 => "their wallet".to_owned(),
            Allowance::WithWallet(sum) => format!("{} and their wallet", self.fmt_money(sum)),
        };

        let bound = if rings().all(|ring| ring.payers.is_proven) { "" } else { "at most " };
        let alone = if lines.iter().any(|line| line.is_alone()) { ", alone" } else { "" };
        let label = capital(&format!("{bound}{}{alone}", lines[0].people));
        let requests = GridCell::shared(distinct(requests).join("; "));
        GridLine::new("ring", label, vec![requests, GridCell::shared(can_take)])
    }

    /// Says who takes the sum of a line, or for a stranger what that takes.
    fn describe_who(&self, line: &TheftLine) -> String {
        match &line.attack {
            Some(attack) if line.row() == Row::Stranger => {
                format!("with {} laid out", self.approx(attack.outlay))
            }
            _ => describe_takers(line),
        }
    }

    /// Returns a line for each number of members, and for a stranger; `None` if nothing is taken.
    fn grid_of_sums(&self, found: &Vulnerabilities, remedy: Option<&Remedy>) -> Option<Grid> {
        let rows = remedy.map_or_else(|| SizeRow::all(&found.lines, &[]), Remedy::by_ring_size);
        let n_sets = 1 + usize::from(remedy.is_some());
        let mut grid = Grid::new("taken", "Most that they take", "simulated");
        grid.blocks = vec![GridBlock::shared("Who", &[""])];
        grid.blocks
            .extend(["Now", "Remedy"][..n_sets].iter().map(|it| GridBlock::shared(it, &[""])));

        for row in shown_rows(rows) {
            let lines = &[row.today, row.with_remedy][..n_sets];
            let sums: Vec<String> = lines.iter().map(|line| self.sum_or_nothing(*line)).collect();
            let [now, then] =
                [row.today, row.with_remedy].map(|line| Some(self.describe_who(line?)));

            // Other people take most under the remedy, and get a line of their own.
            let mut texts = vec![
                [now.clone().or(then.clone()).unwrap_or_default()]
                    .into_iter()
                    .chain(sums)
                    .collect::<Vec<_>>(),
            ];
            if now.is_some()
                && let Some(then) = then.filter(|then| Some(then) != now.as_ref())
                && row.with_remedy.is_some_and(|line| line.taken() > 0.0)
            {
                let sum = std::mem::take(&mut texts[0][2]);
                texts.push(vec![then, String::new(), sum]);
            }

            let labels = [capital(&label(row.thieves)), String::new()];
            for (label, cells) in labels.into_iter().zip(texts) {
                grid.lines.push(GridLine::new(
                    "taken",
                    label,
                    cells.into_iter().map(GridCell::shared).collect(),
                ));
            }

            let own = lines.iter().map(|line| self.own_money((*line)?.attack.as_ref()?));
            let own: Vec<Option<String>> = own.collect();
            if own.iter().any(Option::is_some) {
                let who = Some("of which their own money".to_owned());
                let texts = [who].into_iter().chain(own).map(Option::unwrap_or_default);
                grid.lines.push(GridLine::new("own", "", texts.map(GridCell::shared).collect()));
            }
        }

        grid.warnings.extend(remedy.and_then(|it| self.describe_slowing(found, it)));
        (!grid.lines.is_empty()).then_some(grid)
    }
}

fn grid_of_costs(remedies: &Remedies, remedy: &Remedy) -> Grid {
    let mut grid = Grid::new("costs", "Cost if everybody is honest", "simulated");
    grid.blocks = ["Now", "Remedy"].map(|title| GridBlock::shared(title, &[""])).into();

    for stopped in remedy.authority.iter().flat_map(stopped_requests) {
        let label = format!("{}: requests that {}", stopped.row, stopped.fate);
        let cells = stopped.shares.map(|share| GridCell::shared(whole_percent(share)));
        grid.lines.push(GridLine::new("stopped", label, cells.into()));
    }
    let has_unpaid_rows = grid.lines.iter().any(|line| line.label.ends_with(UNPAID));
    for finding in largest_drawbacks(&remedy.findings) {
        if has_unpaid_rows && finding.quantity.id == id::UNFUNDED_SHARE {
            continue;
        }

        let is_index = finding.base.is_some() && finding.levels()[0] == "100";
        let base = if is_index { " (now = 100)" } else { "" };
        let label = capital(&finding.quantity.label) + base;
        grid.lines.push(GridLine::new(
            "drawback",
            label,
            finding.levels().map(GridCell::shared).into(),
        ));
    }

    if grid.lines.is_empty() {
        grid.notes.push(NO_DRAWBACK.to_owned());
    }
    grid.notes.extend(describe_halt(&remedies.baseline, Some(remedy)));
    grid.notes.extend(describe_other_changes(remedies));
    grid
}

impl Section {
    /// Returns the section as a grid, with what the attackers do below their names.
    pub fn grid(&self) -> Grid {
        let has_limits = self.rows.iter().any(|row| !row.allowed.is_empty());
        let mut grid = Grid::new("attacks", &capital(self.heading), "");
        let titles = ["how"].into_iter().chain(has_limits.then_some("limits allow"));
        grid.blocks =
            titles.chain(self.headings()).map(|it| GridBlock::shared(it, &[""])).collect();

        for row in &self.rows {
            let allowed = has_limits.then_some(&row.allowed);
            let losses = row.losses.iter().map(|(words, _)| words);
            let cells = [&row.way].into_iter().chain(allowed).chain(losses).map(GridCell::shared);
            grid.lines.push(GridLine::new("attack", row.name(), cells.collect()));
        }
        if !self.note.is_empty() {
            grid.notes.push(self.note.clone());
        }
        grid
    }
}
