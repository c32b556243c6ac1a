//! The last grid of the first answer: the wait and what an attack does, with and without the rule
//! that the scenario's question is about.

use super::mean_wait_label;
use crate::compare::finding::{Finding, Quantity, attack_clause, loss_metric, quoted};
use crate::grid::{DASH, Grid, GridBlock, GridCell, GridLine};
use crate::report::form::theft_label;
use folkmoot_base::rules::Asks;
use folkmoot_base::stats::Paired;
use folkmoot_engine::metrics::{REQUEST_WAIT, id};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::words::list;
use folkmoot_runs::quantity::STANDSTILL;

/// What stands beside a difference that the runs do not establish.
const MAY_BE_CHANCE: &str = "may be chance";

/// The runs that show what a scenario's attack does, and what its rule under study does.
pub struct Effects<'a> {
    /// The rule set.
    pub scenario: &'a Scenario,
    /// Returns the mean of a metric over the runs as stated, with any attack.
    pub stated_mean: &'a dyn Fn(&str) -> Option<f64>,
    /// By metric, the runs as stated without the rule and with it; empty if no rule is named.
    pub differences: &'a [(String, Paired)],
    /// The same with everybody honest; empty if the runs as stated are honest already.
    pub honest_differences: &'a [(String, Paired)],
}

impl Effects<'_> {
    /// Returns the grid; `None` if the scenario has neither an attack nor a rule under study.
    pub fn grid(&self) -> Option<Grid> {
        let scenario = self.scenario;
        let effect = format!("Effect of {}", name_rules_under_study(scenario));
        let (title, columns) = match scenario.without.len() {
            0 => ("The scenario\u{2019}s attack", &[""][..]),
            1 => (effect.as_str(), &["With it", "Without it"][..]),
            _ => (effect.as_str(), &["With them", "Without them"][..]),
        };
        let mut grid = Grid::new("effects", title, "");
        grid.blocks = columns.iter().map(|it| GridBlock::shared(it, &[""])).collect();

        if !scenario.without.is_empty() {
            grid.lines.push(self.wait());
        }
        if let Some(attack) = attack_clause(&[scenario]) {
            grid.lines.push(self.attack_line(&attack));
        }
        (!grid.lines.is_empty()).then_some(grid)
    }

    fn wait(&self) -> GridLine {
        if self.honest_differences.is_empty() {
            return self.line(mean_wait_label(self.scenario), REQUEST_WAIT, self.differences);
        }
        self.line("Mean wait, if all are honest", REQUEST_WAIT, self.honest_differences)
    }

    /// Returns the line on what an attack gains if it steals, and otherwise the line on
    /// standstills. After a theft, those would rest on an assumption: how many members then leave.
    fn attack_line(&self, attack: &str) -> GridLine {
        let Some(label) = theft_label(&[self.scenario]) else {
            let label = format!("Runs that end at a standstill if {attack}");
            return self.line(&label, id::SURVIVED, self.differences);
        };

        let loss = loss_metric(&[self.scenario]);
        let mut theft = if (self.stated_mean)(loss).is_some() {
            self.line(&format!("{label} if {attack}"), loss, self.differences)
        } else {
            let label = format!("Dishonest requests that pass if {attack}");
            self.line(&label, id::HARM_PASSED_SHARE_ADVERSARY, self.differences)
        };

        // A loss of nothing would read as if the rules had stopped something.
        let is_untested = (self.stated_mean)(id::HARM_PASSED_SHARE_ADVERSARY).is_none()
            && (self.stated_mean)(id::DRAINED_SHARE) <= Some(0.0);
        if is_untested {
            theft.cells[0] = GridCell::shared("no dishonest request is made");
        }
        theft
    }

    /// Returns the line of a metric: its mean as stated, or its means in a table of differences.
    fn line(&self, label: &str, metric: &str, differences: &[(String, Paired)]) -> GridLine {
        let cell = |mean: Option<f64>| {
            GridCell::shared(mean.map_or(DASH.to_owned(), |mean| self.level(metric, mean)))
        };

        let paired = differences.iter().find(|(id, _)| id == metric).map(|(_, paired)| *paired);
        let mut cells = vec![cell(paired.map(|it| it.b).or_else(|| (self.stated_mean)(metric)))];
        if !self.scenario.without.is_empty() {
            let mut without = cell(paired.map(|it| it.a));
            let finding = paired.map(|it| Finding::new(metric, &[self.scenario], it, 0.0));
            if without.texts != cells[0].texts && finding.is_some_and(|it| !it.is_significant) {
                MAY_BE_CHANCE.clone_into(&mut without.verdict);
            }
            cells.push(without);
        }
        GridLine::new(metric, label, cells)
    }

    /// Formats a mean. Readers get the chance of a standstill in the place of that of surviving.
    fn level(&self, metric: &str, mean: f64) -> String {
        if metric == id::SURVIVED {
            return Quantity::of(STANDSTILL, self.scenario).level(1.0 - mean, None);
        }
        Quantity::of(metric, self.scenario).level(mean, None)
    }
}

/// Names the rules that `without` lists. The only right to object needs no name, which no screen
/// has shown.
pub fn name_rules_under_study(scenario: &Scenario) -> String {
    let mut vetoes = Vec::new();
    for kind in &scenario.kinds {
        let own = kind.route.iter().filter(|stage| stage.mechanism.asks() == Asks::Objection);
        vetoes.extend(own.map(|stage| format!("decisions.{}.route.{}", kind.name, stage.name)));
    }

    let name = |path: &String| match &vetoes[..] {
        [only] if only == path => "the right to object".to_owned(),
        _ => quoted(&scenario.called(path.rsplit('.').next().unwrap_or_default())),
    };
    list(&scenario.without.iter().map(name).collect::<Vec<_>>())
}
