//! The lines from the rules that differ between the settings of a sweep. They are those of
//! `compare`, and show what a rule protects where the runs show only its cost.

use super::{Response, SAMPLED, Survey, SweepContext, THEFTS};
use folkmoot_analysis::report::form::{FROM_THE_RULES, FormCell, FormLine, Grid, differing_counts};
use folkmoot_base::format::{distinct, joined};
use folkmoot_base::stats::{Kind, Summary, rank_settings};
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::{Unit, id};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::folder::LEVEL;
use folkmoot_runs::plan::Plan;
use folkmoot_runs::tables::Measure;
use std::collections::BTreeMap;

/// The id of the line on the fewest who can pay themselves if the others stay away.
pub(super) const UNOPPOSED_RING: &str = "smallest_unopposed_ring";

/// The lines that can have a panel, the most telling first, each with the label of that panel.
const PLOTTED: [(&str, &str); 6] = [
    ("leaves_in_time", "the outvoted can leave in time (1 = yes)"),
    (id::UNPREVENTABLE_SPENDING, "ordinary spending that cannot be prevented"),
    (UNOPPOSED_RING, "fewest who could take money if the others stay away"),
    ("smallest_ring", "fewest who could take money against all others"),
    ("fewest_to_control", "fewest electors who could take control"),
    ("days_to_control", "days until electors could take control"),
];

/// The ids of the lines that have words in the place of a count: a standing, and a step's rule.
const UNCOUNTED: [&str; 2] = ["standing", "step"];

/// The most lines from the rules that stand side by side in one table.
const MAX_COLUMNS: usize = 3;

/// A table with more rows leaves out those that repeat the answers of the row above.
const MAX_REPEATING_ROWS: usize = 12;

/// The lines that differ between the points of a sweep.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Counts {
    /// The values of the levers at each point.
    points: Vec<Vec<String>>,
    /// The lines, with a cell for each point.
    lines: Vec<FormLine>,
}

/// A line from the rules, with its answer at each setting.
#[derive(Clone, Debug, PartialEq)]
pub struct CountedLine {
    pub(super) id: String,
    label: String,
    answers: Vec<String>,
    /// The answers as numbers; `None` unless the line can have a panel, and they differ.
    plotted: Option<Response>,
}

impl Counts {
    /// Counts the lines at each point of a plan. There are none for a sample of points.
    pub(super) fn of(plan: &Plan) -> Counts {
        let sets: Vec<&Scenario> = plan.points.iter().map(|point| &point.scenario).collect();
        if !(2..=SAMPLED).contains(&sets.len()) || sets.iter().any(|it| it.too_large.is_some()) {
            return Counts::default();
        }

        // Whole files differ in nearly every line, which the backstop sums up.
        let mut lines = differing_counts(&sets);
        if !plan.further_scenarios.is_empty() {
            lines.retain(|line| line.id == id::UNPREVENTABLE_SPENDING);
        }

        let n_levers = plan.levers().len();
        let points = plan.points.iter().map(|point| point.values[..n_levers].to_vec()).collect();
        Counts { points, lines }
    }

    /// Returns the lines whose answers differ between some settings.
    pub(super) fn at(&self, settings: &[Vec<String>]) -> Vec<CountedLine> {
        let mut all = Vec::new();
        for line in &self.lines {
            let mut answers = Vec::new();
            let mut values = Vec::new();
            for setting in settings {
                // A setting has a point in each world.
                let cells = self.points.iter().zip(&line.cells).filter(|(own, _)| *own == setting);
                let cells: Vec<&FormCell> = cells.map(|(_, cell)| cell).collect();
                let texts =
                    distinct(cells.iter().map(|it| it.text.trim_end_matches('.').to_owned()));
                values.push(if texts.len() == 1 { cells[0].value } else { None });
                answers.push(joined(&texts, "or"));
            }

            // The same count in other words is no difference.
            let panel = PLOTTED.iter().find(|(id, _)| *id == line.id);
            let is_same_count =
                panel.is_some() && values.iter().all(|it| it.is_some() && *it == values[0]);
            if is_same_count || distinct(&answers).len() < 2 {
                continue;
            }

            let plotted =
                panel.map(|(id, label)| Response::of_counts(id, (*label).to_owned(), values));
            let plotted = plotted.filter(Response::counts);
            all.push(CountedLine {
                id: line.id.clone(),
                label: line.label.clone(),
                answers,
                plotted,
            });
        }
        all
    }
}

impl Response {
    /// Returns a count from the rules at each setting, in the form of a metric.
    pub(super) fn of_counts(id: &str, label: String, counts: Vec<Option<f64>>) -> Response {
        let summary = |count: Option<f64>| Summary::of(&[count?], Kind::Mean, LEVEL);
        let summaries: Vec<Option<Summary>> = counts.into_iter().map(summary).collect();
        let sights = rank_settings(&summaries, None, LEVEL, |_, _| None);

        let measure = Measure { unit: Some(Unit::Count), ..Measure::of(id) };
        Response {
            label,
            threshold: Response::EXACT_THRESHOLD,
            is_exact: true,
            ..Response::new(measure, sights, &SweepContext::default())
        }
    }
}

impl Survey {
    /// Returns the count that tells most in a panel; `None` if none that can have one differs.
    #[cfg(feature = "draw")]
    pub(super) fn plotted_count(&self) -> Option<&Response> {
        let plotted = |id: &str| {
            self.counted.iter().filter(|line| line.id == id).find_map(|line| line.plotted.as_ref())
        };
        PLOTTED.iter().find_map(|(id, _)| plotted(id))
    }

    /// Returns tables of the lines from the rules that differ between the settings, with a row for
    /// each value of the levers on which they depend. What the sides can stop or thieves take, if
    /// measured, answers in the place of lines without a count.
    pub fn grids_of_counts(&self) -> Vec<Grid> {
        let is_control = |it: &Response| it.is_stop_share() || THEFTS.contains(&&*it.measure.id);
        let is_measured = self.metrics.iter().any(is_control);
        let is_answered = |line: &CountedLine| is_measured && UNCOUNTED.contains(&&*line.id);

        let mut by_levers: BTreeMap<Vec<usize>, Vec<&CountedLine>> = BTreeMap::new();
        for line in self.counted.iter().filter(|line| !is_answered(line)) {
            by_levers.entry(self.deciding_levers(line)).or_default().push(line);
        }

        let mut grids = Vec::new();
        for (levers, lines) in &by_levers {
            grids.extend(lines.chunks(MAX_COLUMNS).map(|lines| self.grid_of(levers, lines)));
        }
        if let Some(first) = grids.first_mut() {
            first.title = "What else changes?".to_owned();
            first.basis = FROM_THE_RULES.to_owned();
        }
        grids
    }

    /// Returns some levers whose values settle a line's answer, and of which none can be spared.
    fn deciding_levers(&self, line: &CountedLine) -> Vec<usize> {
        let mut levers: Vec<usize> = (0..self.levers.len()).collect();
        for spared in (0..self.levers.len()).rev() {
            let others: Vec<usize> = levers.iter().copied().filter(|at| *at != spared).collect();
            let mut known = BTreeMap::new();
            let mut answers = line.answers.iter().enumerate();
            if answers.all(|(at, it)| *known.entry(self.values_at(at, &others)).or_insert(it) == it)
            {
                levers = others;
            }
        }
        levers
    }

    fn values_at(&self, setting: usize, levers: &[usize]) -> Vec<&str> {
        levers.iter().map(|lever| self.settings[setting][*lever].as_str()).collect()
    }

    fn grid_of(&self, levers: &[usize], lines: &[&CountedLine]) -> Grid {
        let row = |setting: usize| {
            let answers: Vec<&str> = lines.iter().map(|it| it.answers[setting].as_str()).collect();
            (distinct(self.values_at(setting, levers)).join(", "), answers)
        };
        let mut rows = distinct((0..self.settings.len()).map(row));
        let n_rows = rows.len();
        if n_rows > MAX_REPEATING_ROWS {
            rows.dedup_by(|(_, answers), (_, above)| answers == above);
        }

        let names: Vec<&str> = levers.iter().map(|at| self.levers[*at].name.as_str()).collect();
        let headings: Vec<&str> = lines.iter().map(|line| line.label.as_str()).collect();
        let mut grid = Grid::of_table("counts", &capital(&names.join(", ")), &headings, &rows);
        if rows.len() < n_rows {
            grid.notes.push("Each row holds for the values up to the next row.".to_owned());
        }
        grid
    }
}
