//! The first answer on a single rule set, as grids that give each figure once.
//!
//! ```text
//!   staged disputes, and the backstop --> who can stop spending
//!   honest runs                       --> how many requests are decided, and how fast
//!   the rings of `stress`             --> who can pay themselves
//!   paired runs                       --> what the rule under study and the attack do
//! ```
//!
//! This file has the first three grids, and `effects` the last. `caveats` has the sentences that
//! precede them. The rules decide which lines appear; the size of a result never does.

mod caveats;
mod effects;

pub use effects::{Effects, name_rules_under_study};

use super::form::side_lines;
use crate::compare::alerts::describe_alerts_of;
use crate::grid::{Grid, GridBlock, GridCell, GridLine};
use crate::power::Rights;
use crate::power::authority::Authority;
use crate::stress::words::grid_of_first_rings;
use folkmoot_engine::control::flows::asks_for_money;
use folkmoot_engine::metrics::{REQUEST_WAIT, id};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::quantity::{attack_clause, rounded};

/// The most holders of voting power that are shown in the place of a dispute.
const MAX_HOLDERS: usize = 5;

/// The place of the wait among the columns of the throughput.
const WAIT_COLUMN: usize = 2;

/// A rule set with the results of its runs.
pub struct FirstAnswer<'a> {
    /// The rule set.
    pub scenario: &'a Scenario,
    /// Returns the mean of a metric over the runs, by its id.
    pub mean: &'a dyn Fn(&str) -> Option<f64>,
    /// Whether everybody is honest in those runs.
    pub are_honest: bool,
    /// Who decides what. Without figures, the grid of the throughput names only the bodies.
    pub authority: &'a Authority,
    /// What each side can do.
    pub rights: &'a Rights,
}

impl FirstAnswer<'_> {
    /// Returns a sentence for each thing that a reader must know before the figures.
    pub fn alerts(&self) -> Vec<String> {
        let FirstAnswer { scenario, mean, .. } = *self;
        let mut alerts = describe_alerts_of(&[scenario], &[], !self.are_honest, &|_, id| mean(id));
        alerts.extend(self.authority.describe_unapproved(scenario));
        alerts.extend(caveats::describe(scenario, mean));
        alerts
    }

    /// Returns the grids on power, on the throughput of up to `max_rows` rows, and on who can pay
    /// themselves.
    pub fn grids(&self, max_rows: usize) -> Vec<Grid> {
        let mut grids = Vec::new();
        if !self.rights.has_dispute() {
            grids.push(self.rights.voting_power.grid(MAX_HOLDERS));
        }
        grids.push(self.dispute());
        grids.push(self.throughput(max_rows));
        grids.retain(|grid| !grid.lines.is_empty());

        let paid_in = (self.mean)(id::MONEY_PAID_IN).unwrap_or(0.0);
        grids.extend(grid_of_first_rings(self.scenario, paid_in));
        grids
    }

    /// Returns the lines of a comparison's "In a dispute", and its two lines on the backstop.
    fn dispute(&self) -> Grid {
        let rights = self.rights;
        let title =
            if rights.has_dispute() { "Power balance in a dispute" } else { "In a dispute" };
        let mut grid = Grid::new("dispute", title, "");
        grid.blocks = vec![GridBlock::shared("", &[""])];
        let line = |id, label: &str, text| GridLine::new(id, label, vec![GridCell::shared(text)]);

        let of_sides = side_lines(&[self.scenario], rights);
        for own in of_sides.iter().filter(|it| !it.is_detail) {
            grid.lines.push(line(&own.id, own.whole_label(), own.cells[0].text.clone()));
        }
        if !grid.lines.is_empty() {
            grid.basis = rights.describe_sample().unwrap_or_default();
        }

        if let Some(backstop) = &rights.backstop {
            let label = format!("{} (rules)", backstop.replacement_label());
            grid.lines.push(line("days_to_replace", &label, backstop.describe_replacement(0)));

            let label = format!("{} (rules)", backstop.spending_label());
            let sum = backstop.by_rule_set[0].describe_part_of_funds();
            grid.lines.push(line(id::UNPREVENTABLE_SPENDING, &label, sum));
        }
        grid
    }

    /// Returns the rows that pay, and their mean wait if there are several.
    fn throughput(&self, max_rows: usize) -> Grid {
        let has_figures = self.authority.figures.iter().flatten().any(Option::is_some);
        if !has_figures {
            return self.authority.throughput_grid("Who decides what", max_rows);
        }

        let attack = attack_clause(&[self.scenario]).filter(|_| !self.are_honest);
        let title = format!("Throughput, if {}", attack.as_deref().unwrap_or("all are honest"));
        let mut grid = self.authority.throughput_grid(&title, max_rows);

        if let Some(days) = (self.mean)(REQUEST_WAIT)
            && self.authority.counted_rows().len() > 1
        {
            let mut cells = vec![GridCell::shared(""); grid.blocks.len()];
            cells[WAIT_COLUMN] = GridCell::shared(rounded(days, 0));
            grid.lines.push(GridLine::new("mean_wait", mean_wait_label(self.scenario), cells));
        }
        grid
    }
}

fn mean_wait_label(scenario: &Scenario) -> &'static str {
    if asks_for_money(scenario) { "Mean wait (large sums count more)" } else { "Mean wait" }
}
