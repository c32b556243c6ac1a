//! The lines from the rules that differ between the settings of a sweep. They are those of
//! `compare`, and show what a rule protects where the runs show only its cost.

use super::{Lever, Response, SAMPLED, Survey, SweepContext, THEFTS};
use folkmoot_analysis::report::form::{FormCell, FormLine, differing_counts};
use folkmoot_base::format::{distinct, joined};
use folkmoot_base::stats::{Kind, Summary, rank_settings};
use folkmoot_engine::metrics::{Unit, id};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::folder::LEVEL;
use folkmoot_runs::plan::Plan;
use folkmoot_runs::tables::Measure;

/// The id of the line on the fewest who can pay themselves if the others stay away.
pub(super) const UNOPPOSED_RING: &str = "smallest_unopposed_ring";

/// The lines that can have a panel, the most telling first, each with the label of that panel.
const PLOTTED: [(&str, &str); 4] = [
    ("leaves_in_time", "the outvoted can leave in time (1 = yes)"),
    (id::UNPREVENTABLE_SPENDING, "usual spending that cannot be prevented"),
    (UNOPPOSED_RING, "fewest who can pay themselves if others stay away"),
    ("smallest_ring", "fewest who can pay themselves"),
];

/// The ids of the lines that have words in the place of a count: a standing, and a step's rule.
const UNCOUNTED: [&str; 2] = ["standing", "step"];

/// Of more answers to one line, a sentence gives only those at the first and the last setting.
const MAX_LISTED_ANSWERS: usize = 6;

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

    /// Returns a sentence for each line from the rules that differs between the settings. What the
    /// sides can stop or thieves take, if measured, answers in the place of lines without a count.
    pub fn describe_counts(&self) -> Vec<String> {
        let is_control = |it: &Response| it.is_stop_share() || THEFTS.contains(&&*it.measure.id);
        let is_measured = self.metrics.iter().any(is_control);
        let is_answered = |line: &CountedLine| is_measured && UNCOUNTED.contains(&&*line.id);

        let mut sentences = Vec::new();
        for line in self.counted.iter().filter(|line| !is_answered(line)) {
            sentences.push(format!("{} (rules): {}.", line.label, self.describe_answers(line)));
        }
        sentences
    }

    /// Says which answer holds at which settings: `no with delay = 0 days; yes otherwise`.
    fn describe_answers(&self, line: &CountedLine) -> String {
        let all = 0..self.settings.len();
        let answers = distinct(&line.answers);
        if answers.len() > MAX_LISTED_ANSWERS {
            let at =
                |setting: usize| format!("{} {}", line.answers[setting], self.condition(setting));
            return format!("from {} to {}", at(0), at(all.end - 1));
        }

        let mut clauses = Vec::new();
        for answer in answers {
            let own: Vec<usize> = all.clone().filter(|at| line.answers[*at] == *answer).collect();
            clauses.push((answer, self.describe_settings(&own)));
        }

        // The settings that take most words need none, if the others are named.
        let longest = (0..clauses.len()).max_by_key(|at| clauses[*at].1.concat().len());
        let is_list = |parts: &[String]| {
            parts.len() > 1 || clauses.len() == 2 && parts.concat().contains(" or ")
        };
        if let Some(at) = longest.filter(|at| is_list(&clauses[*at].1)) {
            let (answer, _) = clauses.remove(at);
            clauses.push((answer, vec!["otherwise".to_owned()]));
        }
        let clause =
            |(answer, parts): &(&String, Vec<String>)| format!("{answer} {}", parts.join(", or "));
        let sentence = clauses.iter().map(clause).collect::<Vec<_>>().join("; ");

        // After an answer of several clauses, a bare value would seem to belong to the last.
        let is_plain = line.answers.iter().all(|answer| !answer.contains(';'));
        if is_plain { self.name_only_lever_once(sentence) } else { sentence }
    }

    /// Drops the repetitions of a lever's name from a sentence that names no other lever.
    fn name_only_lever_once(&self, sentence: String) -> String {
        let names = self.levers.iter().map(|lever| format!("{} = ", lever.name));
        let mut used = names.filter(|name| sentence.contains(name));
        let (Some(name), None) = (used.next(), used.next()) else { return sentence };

        let (start, rest) = sentence.split_once(&name).unwrap_or_default();
        format!("{start}{name}{}", rest.replace(&name, ""))
    }

    /// Names some settings in parts that follow an answer: by the values of single levers as far
    /// as those tell, and the rest one by one.
    fn describe_settings(&self, settings: &[usize]) -> Vec<String> {
        let mut parts = Vec::new();
        let mut unnamed = settings.to_vec();
        for (lever, Lever { name, .. }) in self.levers.iter().enumerate() {
            let value = |at: usize| &self.settings[at][lever];
            let others = (0..self.settings.len()).filter(|at| !settings.contains(at));
            let elsewhere: Vec<&String> = others.map(value).collect();

            let mut values = distinct(unnamed.iter().map(|at| value(*at).clone()));
            values.retain(|it| !elsewhere.contains(&it));
            unnamed.retain(|at| !values.contains(value(*at)));

            let (phrases, values): (Vec<String>, Vec<String>) =
                values.into_iter().partition(|it| self.phrases.contains(it));
            parts.extend(phrases);
            if !values.is_empty() {
                parts.push(format!("with {name} = {}", joined(&values, "or")));
            }
        }
        parts.extend(unnamed.into_iter().map(|at| self.condition(at)));
        parts
    }
}
