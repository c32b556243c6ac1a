//! The last grid of the first answer: the wait and what an attack does, with and without the rule
//! that the scenario's question is about.

use crate::compare::finding::{Finding, Quantity, Remark, attack_clause, loss_metric, quoted};
use crate::grid::{DASH, Grid, GridBlock, GridCell, GridLine};
use crate::report::form::{SIMULATED, THEFT_SHARE, theft_label, theft_question};
use folkmoot_base::rules::Asks;
use folkmoot_base::stats::Paired;
use folkmoot_engine::metrics::{REQUEST_WAIT, id};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::words::list;
use folkmoot_runs::quantity::{STANDSTILL, TimeToDecide};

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
        let attack = attack_clause(&[scenario]);
        if scenario.without.is_empty() {
            return Some(self.grid_of_attack(&attack?));
        }

        let (does, it) = if scenario.without.len() == 1 { ("does", "it") } else { ("do", "them") };
        let title = format!("What {does} {} change?", name_rules_under_study(scenario));
        let mut grid = Grid::new("effects", &title, SIMULATED);
        for heading in [&format!("With {it}"), &format!("Without {it}"), Remark::QUESTION] {
            grid.blocks.push(GridBlock::shared(heading, &[""]));
        }

        let has_honest_runs = !self.honest_differences.is_empty();
        let honest = if has_honest_runs { self.honest_differences } else { self.differences };
        grid.lines.push(self.line(TimeToDecide::of(scenario).heading(), REQUEST_WAIT, honest));
        if let Some(attack) = attack {
            let mut line = self.attack_line();
            line.label += &format!(", if {attack}");
            grid.lines.push(line);
        }
        Some(grid)
    }

    /// Returns the grid of a scenario that names no rule under study.
    fn grid_of_attack(&self, attack: &str) -> Grid {
        let mut title = format!("What happens if {attack}?");
        let mut line = self.attack_line();
        if line.id == loss_metric(&[self.scenario]) {
            title = theft_question(&[self.scenario], attack).title;
            THEFT_SHARE.clone_into(&mut line.label);
        }
        Grid { lines: vec![line], ..Grid::of_sentences("effects", &title, SIMULATED) }
    }

    /// Returns the line on what an attack gains if it steals, and otherwise the line on
    /// standstills. After a theft, those would rest on an assumption: how many members then leave.
    fn attack_line(&self) -> GridLine {
        let Some(label) = theft_label(&[self.scenario]) else {
            return self.line("Chance of a standstill", id::SURVIVED, self.differences);
        };

        let loss = loss_metric(&[self.scenario]);
        let mut theft = if (self.stated_mean)(loss).is_some() {
            self.line(label, loss, self.differences)
        } else {
            let label = "Dishonest requests that pass";
            self.line(label, id::HARM_PASSED_SHARE_ADVERSARY, self.differences)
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
            let finding = paired.map(|it| Finding::new(metric, &[self.scenario], it, 0.0));
            let answer = finding.map_or(Remark::NotChecked.answer().to_owned(), |it| it.answer());
            cells.extend([cell(paired.map(|it| it.a)), GridCell::shared(answer)]);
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
