//! The data for plots that a user requests.

use super::RuleSetSummary;
use folkmoot_base::power::Estimate;

/// The heading and caption that all plots of a result folder share.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Head {
    /// The name of the scenario or experiment.
    pub name: String,
    /// The question shown below the title; may be empty.
    pub question: String,
    /// What ran, in a sentence: `200 runs of 730 days, seed 7.`
    pub basis: String,
    /// The command line that reproduces the plot.
    pub command: String,
}

/// The texts and data from which a plot is drawn.
#[derive(Clone, Debug)]
pub struct Picture<'s> {
    /// The title of the plot.
    pub title: String,
    /// The question that the plot answers, or the rule that it shows; may be empty.
    pub question: String,
    /// The caption, which says what the plot is based on.
    pub note: String,
    /// The command line that prints the same results as numbers.
    pub command: &'s str,
    /// The chart and its data.
    pub drawn: Chart<'s>,
}

impl<'s> Picture<'s> {
    /// Returns the plots that compare rule sets, with their file stems: `power`, and for two or
    /// more also `front`.
    pub fn of_rule_sets(
        sets: &[RuleSetSummary],
        note: &str,
        command: &'s str,
    ) -> Vec<(&'static str, Picture<'s>)> {
        let picture = |drawn| Picture {
            title: String::new(),
            question: String::new(),
            note: note.to_owned(),
            command,
            drawn,
        };
        let front =
            (sets.len() > 1).then(|| ("front", picture(Chart::PowerAndThroughput(sets.to_vec()))));
        [("power", picture(Chart::Power(sets.to_vec())))].into_iter().chain(front).collect()
    }
}

/// A kind of chart, with its data.
#[derive(Clone, Debug)]
pub enum Chart<'s> {
    /// Weight against power, a dot per seat.
    Seats(Vec<Dot<'s>>),
    /// Paired differences, a row per metric.
    Effects(Vec<Effect>),
    /// The route of each kind of decision through its stages.
    Routes(&'s [folkmoot_explain::constitution::Flowchart]),
    /// The boxes that a PRIM search found.
    Boxes(Vec<Region>),
    /// The ranked inputs of each outcome, each ranking with an optional panel below it.
    Influences(Vec<(Ranking<Influence>, Option<RankingDetail>)>),
    /// The effects on outcomes of halving and doubling each parameter.
    Tornadoes(Vec<Ranking<Bar>>),
    /// The same rule sets in panels side by side.
    Planes(Vec<Plane>),
    /// Power by group, for rule sets side by side. The title is derived from the data.
    Power(Vec<RuleSetSummary>),
    /// Power balance against throughput, a point per rule set. An empty title is derived from the
    /// data.
    PowerAndThroughput(Vec<RuleSetSummary>),
    /// Past decisions under another rule, and the voters who were decisive.
    Recount(RecountChart),
    /// Findings across the sets of assumptions, a row for each.
    Verdicts(Vec<FindingSpread>),
    /// What tactics do to a bloc and to the others, in panels with their headings.
    Gains(Vec<(&'static str, Vec<GainRow>)>),
    /// Metrics over time.
    Courses(Vec<Course>),
    /// Findings from their old level to their new one.
    Arrows(Vec<Arrow>),
    /// Who pays, who decides, and what each side can do.
    Rights(folkmoot_analysis::power::Rights),
    /// Who can replace those who decide, and what they spend until then, beside the wait.
    Backstop(BackstopChart),
    /// The names of the rule sets, and what attacks take under each.
    Losses(Vec<&'static str>, Vec<LossRow>),
    /// Each body's part of the wait.
    Waits(folkmoot_runs::requests::Waits),
}

/// The backstop of several rule sets, with their waits.
#[derive(Clone, Debug, PartialEq)]
pub struct BackstopChart {
    /// What the side can do under each rule set.
    pub backstop: folkmoot_analysis::power::Backstop,
    /// A row for each rule set, in the same order.
    pub rows: Vec<BackstopRow>,
}

/// A rule set in the plot of the backstop.
#[derive(Clone, Debug, PartialEq)]
pub struct BackstopRow {
    /// What people call the rule set.
    pub name: String,
    /// The mean wait in days; `None` if no run has one.
    pub wait_days: Option<f64>,
    /// The mean wait as the report words it.
    pub wait: String,
}

/// The money that one set of attackers can take.
#[derive(Clone, Debug, PartialEq)]
pub struct LossRow {
    /// The attackers, in words.
    pub people: String,
    /// Under each rule set: the loss in words, and as a number.
    pub losses: Vec<(String, f64)>,
}

/// A quantity under two rule sets.
#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    /// The name of the quantity.
    pub name: String,
    /// The value under the first rule set, and under the second.
    pub values: [f64; 2],
    /// Both values, formatted for readers.
    pub levels: [String; 2],
    /// The verdict; may be empty.
    pub remark: String,
    /// Whether the second value is better; `None` if neither is.
    pub is_better: Option<bool>,
    /// Whether the difference counts.
    pub counts: bool,
    /// Whether the values are shares, which all have one scale.
    pub is_share: bool,
}

impl From<&Effect> for Arrow {
    fn from(effect: &Effect) -> Arrow {
        Arrow {
            name: effect.name.clone(),
            values: [0.0, effect.difference],
            levels: Default::default(),
            remark: effect.words.clone(),
            is_better: effect.better,
            counts: effect.sure,
            is_share: false,
        }
    }
}

/// A metric at each reporting date.
#[derive(Clone, Debug, PartialEq)]
pub struct Course {
    /// What people call the metric.
    pub label: String,
    /// The unit of the values.
    pub unit: String,
    /// The values at each reporting date.
    pub dates: Vec<folkmoot_runs::folder::Date>,
}

/// A tactic and the changes in benefit that it causes, in percent. Each change is given as the
/// lower end of its interval, the mean and the upper end.
#[derive(Clone, Debug, PartialEq)]
pub struct GainRow {
    /// Who does what.
    pub words: String,
    /// The change in the bloc's benefit.
    pub own: [f64; 3],
    /// The change in the other members' benefit; `None` if there are no others.
    pub others: Option<[f64; 3]>,
}

/// A difference between two rule sets under many sets of assumptions.
#[derive(Clone, Debug, PartialEq)]
pub struct FindingSpread {
    /// The name of the quantity that differs.
    pub name: String,
    /// The stated difference in words.
    pub size: String,
    /// The verdict in words.
    pub verdict: String,
    /// The number of sets in which the finding holds, in words.
    pub counts: String,
    /// The difference under the stated assumptions.
    pub stated: f64,
    /// The difference under each set, and whether it is large enough to count.
    pub differences: Vec<(f64, bool)>,
    /// Whether a higher value is better; `None` for a metric without a better side.
    pub is_more_better: Option<bool>,
}

/// A voting record under the rule in force and under another. Each pair is in that order.
#[derive(Clone, Debug, PartialEq)]
pub struct RecountChart {
    /// Whether there is another rule.
    pub is_comparison: bool,
    /// Whether the heights of the decisions are percentages of their quorum, rather than numbers of
    /// ballots.
    pub has_quorum: bool,
    /// For each decision: the share in favour, 0 to 1, its height, and whether it passes under each
    /// rule.
    pub decisions: Vec<(f64, f64, [bool; 2])>,
    /// Voters, and in how many decisions they were decisive under each rule.
    pub decisive: Vec<(String, [usize; 2])>,
}

/// A scatter panel of rule sets by two quantities. The vertical one is in percent.
#[derive(Clone, Debug, PartialEq)]
pub struct Plane {
    /// The heading, which names the quantity on the vertical axis.
    pub heading: &'static str,
    /// The note below the heading.
    pub note: String,
    /// The label of the horizontal axis, and the unit after its numbers.
    pub across: (String, &'static str),
    /// The rule sets, with the baseline first.
    pub tracks: Vec<Track>,
}

/// One rule set in a plane.
#[derive(Clone, Debug, PartialEq)]
pub struct Track {
    /// The label in the plot: a letter or a short word.
    pub mark: String,
    /// The full name, which the legend shows beside the mark.
    pub name: String,
    /// The x and y of each point, each as the lower end of its interval, the estimate and the upper
    /// end.
    pub points: Vec<[[f64; 3]; 2]>,
}

/// A seat in the plot of voting power against weight.
#[derive(Clone, Copy, Debug)]
pub struct Dot<'s> {
    /// The name of the seat.
    pub name: &'s str,
    /// The seat's share of the weight, 0 to 1.
    pub weight: f64,
    /// The seat's share of all swings, 0 to 1.
    pub banzhaf: Estimate,
    /// The seat's Shapley-Shubik index, 0 to 1.
    pub shapley: Estimate,
}

/// A metric that differs between two rule sets.
#[derive(Clone, Debug, PartialEq)]
pub struct Effect {
    /// The name of the metric, for readers.
    pub name: String,
    /// The mean under the second rule set minus that under the first, in the metric's unit.
    pub difference: f64,
    /// The lower end of the interval of the difference.
    pub low: f64,
    /// The upper end of the interval of the difference.
    pub high: f64,
    /// The standard deviation between the runs of one rule set, in the metric's unit; 0 if all runs
    /// are alike.
    pub spread: f64,
    /// The difference in words.
    pub words: String,
    /// Whether the second rule set is better; `None` for a metric without a better side.
    pub better: Option<bool>,
    /// Whether the difference is significant after adjusting for multiple comparisons.
    pub sure: bool,
}

/// The inputs on which one outcome depends, ranked by their effect.
#[derive(Clone, Debug, PartialEq)]
pub struct Ranking<T> {
    /// The name of the outcome.
    pub heading: String,
    /// A note that explains the outcome, or says which rows it covers.
    pub note: String,
    /// The label of the value axis.
    pub what: String,
    /// A row for each input, with the largest effect first.
    pub rows: Vec<T>,
}

/// One sensitivity measure of one input.
#[derive(Clone, Debug, PartialEq)]
pub struct Influence {
    /// The name of the input.
    pub name: String,
    /// The estimate, in the unit of the axis.
    pub value: f64,
    /// The interval of the estimate.
    pub interval: Option<(f64, f64)>,
    /// The threshold of significance, which no input without influence exceeds in 19 of 20 studies.
    pub floor: Option<f64>,
    /// Whether the input has an effect that chance does not explain.
    pub is_significant: bool,
}

/// The second panel below a ranking, with the label of its axis.
#[derive(Clone, Debug, PartialEq)]
pub enum RankingDetail {
    /// Another measure of the same inputs, in the same order.
    Dots(String, Vec<Influence>),
    /// Spread of effects against their mean size: name, mean size, spread.
    Spread(String, Vec<(String, f64, f64)>),
}

/// The bar of one varied parameter in a tornado plot.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    /// The label that names and describes the parameter.
    pub name: String,
    /// The two sides of the bar, where they exist.
    pub ends: Vec<BarEnd>,
}

/// One side of a bar.
#[derive(Clone, Debug, PartialEq)]
pub struct BarEnd {
    /// The change in the outcome, in the unit of the axis.
    pub value: f64,
    /// The interval of the change.
    pub interval: Option<(f64, f64)>,
    /// The value to which the parameter was set.
    pub to: String,
    /// Whether the parameter was doubled, as far as its range allows, rather than halved.
    pub is_double: bool,
}

/// A PRIM box: a region of the inputs in which the cases of interest concentrate.
#[derive(Clone, Debug, PartialEq)]
pub struct Region {
    /// The limits of the box, in words.
    pub words: String,
    /// The quality of the box, in words.
    pub note: String,
    /// The peeling trajectory, which starts with all points outside the earlier boxes.
    pub way: Vec<Peel>,
    /// The index in `way` of the step at which the box was taken.
    pub chosen: usize,
    /// The coverage and density of the final box.
    pub end: Peel,
    /// The scatter plot of the box's two main inputs; `None` if there is only one input.
    pub plane: Option<([Side; 2], Vec<Spot>)>,
}

/// One step of a peeling trajectory.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Peel {
    /// The share of all cases that lie inside the box.
    pub coverage: f64,
    /// The share of the runs inside the box that are cases.
    pub density: f64,
    /// The coverage and density on the points that were held back from the search.
    pub held: Option<(f64, f64)>,
}

/// One axis of the scatter plot of a PRIM box.
#[derive(Clone, Debug, PartialEq)]
pub struct Side {
    /// The name of the input, with its unit.
    pub name: String,
    /// The names of the input's classes, at 0, 1, 2 ...; `None` for a numeric input.
    pub classes: Option<Vec<String>>,
    /// The lower and upper limit of the box on this axis; `None` where it reaches the edge.
    pub region: (Option<f64>, Option<f64>),
}

/// A point in the scatter plot of a PRIM box.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spot {
    /// The values of the two inputs.
    pub at: [f64; 2],
    /// The share of the point's runs that are cases.
    pub share: f64,
    /// Whether the point lies within the other limits of the box.
    pub inside: bool,
}
