//! What the usual plot of a sweep shows: the rule across, and the outcomes up.
//!
//! The lever with the most numbers is the axis. Each setting of the other levers is a line, and a
//! setting without a number there, such as the control, is a level line.

use super::counted::UNOPPOSED_RING;
use super::lever::OrderedValues;
use super::{Response, SAMPLED, Survey, THEFTS, value_label};
use folkmoot_base::format::joined;
use folkmoot_base::sort::StableSort;
use folkmoot_engine::metrics::{REQUEST_WAIT, is_dispute_metric};
use folkmoot_engine::scenario::NONE;

/// The most lines that a reader can tell apart, and the most level lines beside them.
const MAX_LINES: usize = 6;
const MAX_LEVELS: usize = 3;
/// The most panels of a plot.
const MAX_PANELS: usize = 3;
/// Two measures of power are the same curve if they never differ by this share of the money.
const MIN_DISTANCE: f64 = 0.05;
/// Two points that differ by at most this share of a metric's range cover each other.
const MIN_VISIBLE_GAP: f64 = 0.005;
/// A second measure of power comes before other outcomes if it moves by this share of the money.
const MIN_SECOND_SHIFT: f64 = 0.2;

/// The axis, the lines and the panels of a plot.
pub(crate) struct Curves<'s> {
    /// The name of the lever that runs across.
    pub lever: &'s str,
    pub across: &'s OrderedValues,
    /// The name of the lever that tells the lines apart; empty unless there is just one.
    pub legend_title: &'s str,
    pub lines: Vec<Curve>,
    /// Whether several lines are drawn as one, because they coincide in every panel.
    pub has_merged_lines: bool,
    /// The settings that have no place on the axis, each alone.
    pub levels: Vec<Curve>,
    pub panels: Vec<Panel<'s>>,
    /// The labels of the metrics for whose panels there is no room.
    pub left_out: Vec<&'s str>,
}

/// Some settings that differ only in the lever that runs across, from left to right.
pub(crate) struct Curve {
    pub label: String,
    pub settings: Vec<usize>,
}

/// One outcome of the plot.
pub(crate) struct Panel<'s> {
    pub seen: &'s Response,
    pub subject: Subject,
}

impl Panel<'_> {
    /// Returns whether another panel has the same metric, or a measure of power that looks alike.
    fn has_curves_of(&self, other: &Panel) -> bool {
        let is_power = matches!(self.subject, Subject::Stopping | Subject::Withdrawing);
        let is_alike = is_power
            && self.subject == other.subject
            && distance(self.seen, other.seen) < MIN_DISTANCE;
        is_alike || self.seen.measure.id == other.seen.measure.id
    }
}

impl Response {
    /// Returns whether the settings on the axis have several values, so that a curve shows more
    /// than its difference from a level line.
    fn differs_on_axis(&self, across: &OrderedValues) -> bool {
        let mut on_axis = (0..self.sights.len()).filter(|at| across.numbers[*at].is_some());
        on_axis.next().is_some_and(|first| on_axis.any(|at| !self.looks_equal_at(first, at)))
    }

    /// Returns whether a plot would show the means at two settings as one point.
    fn looks_equal_at(&self, one: usize, other: usize) -> bool {
        let span = self.range().map_or(0.0, |[low, high]| high - low);
        match [one, other].map(|setting| self.mean(setting)) {
            [Some(one), Some(other)] => (one - other).abs() <= MIN_VISIBLE_GAP * span,
            [one, other] => one.is_none() && other.is_none(),
        }
    }
}

/// The question that a panel answers, in the order of the panels.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Subject {
    Stopping,
    Absentees,
    Withdrawing,
    Counted,
    Theft,
    Wait,
    Work,
    Other,
}

impl Subject {
    fn of(seen: &Response) -> Subject {
        let id = seen.measure.id.as_str();
        match id {
            _ if seen.is_stop_share() => Subject::Stopping,
            _ if seen.is_withdraw_share() => Subject::Withdrawing,
            _ if seen.is_exact => Subject::Counted,
            _ if THEFTS.contains(&id) => Subject::Theft,
            _ if seen.is_work() => Subject::Work,
            REQUEST_WAIT => Subject::Wait,
            _ => Subject::Other,
        }
    }
}

impl<'s> Curves<'s> {
    /// Lays out a survey; `None` unless one lever has numbers, and the others make a few lines.
    pub(crate) fn of(survey: &'s Survey) -> Option<Curves<'s>> {
        let levers = survey.levers.iter().enumerate();
        let ordered = levers.filter_map(|(at, lever)| Some((at, lever.ordered.as_ref()?)));
        let (axis, across) = ordered.rev().max_by_key(|(_, values)| values.distinct().len())?;
        if across.distinct().len() > SAMPLED {
            return None;
        }

        let others: Vec<usize> = (0..survey.levers.len()).filter(|at| *at != axis).collect();
        let mut lines: Vec<Curve> = Vec::new();
        let mut levels = Vec::new();
        for (setting, number) in across.numbers.iter().enumerate() {
            if number.is_none() {
                levels.extend(survey.level_line(setting, axis, &others));
                continue;
            }

            let label = survey.describe_values(setting, &others);
            match lines.iter_mut().find(|line| line.label == label) {
                Some(line) => line.settings.push(setting),
                None => lines.push(Curve { label, settings: vec![setting] }),
            }
            if lines.len() > MAX_LINES {
                return None;
            }
        }

        // Levers that move together make single points, which no line joins.
        let n_points: usize = lines.iter().map(|line| line.settings.len()).sum();
        if levels.len() > MAX_LEVELS || n_points < 2 * lines.len() {
            return None;
        }
        let place = |setting: &usize| across.numbers[*setting].unwrap_or_default();
        for line in &mut lines {
            line.settings.stable_sort_by(|one, other| place(one).total_cmp(&place(other)));
        }

        let legend_title = match others[..] {
            [only] if !survey.names_itself(only) => &survey.levers[only].name,
            _ => "",
        };
        let lever = &survey.levers[axis].name;
        let (panels, left_out) = survey.panels(across);
        let n_lines = lines.len();
        let lines = survey.merge_equal_lines(lines, across, &panels, &others);
        (!panels.is_empty()).then_some(Curves {
            has_merged_lines: lines.len() < n_lines,
            lever,
            across,
            legend_title,
            lines,
            levels,
            panels,
            left_out,
        })
    }
}

/// Returns the largest difference between two measures at any setting.
fn distance(one: &Response, other: &Response) -> f64 {
    let gaps = (0..one.sights.len()).filter_map(|at| Some((one.mean(at)? - other.mean(at)?).abs()));
    gaps.fold(0.0, f64::max)
}

/// Keeps `MAX_PANELS` panels. A further measure of power goes first.
fn drop_least_important(panels: &mut Vec<Panel>) {
    let is_power = |it: &Panel| matches!(it.subject, Subject::Stopping | Subject::Withdrawing);
    while panels.len() > MAX_PANELS {
        let further_power = panels.iter().rposition(is_power).filter(|at| *at > 0);
        panels.remove(further_power.unwrap_or(panels.len() - 1));
    }
}

impl Survey {
    /// Returns the line of a setting that has no number on the axis. Of the present rule without a
    /// number, only the present setting has one: the others would look like further rules.
    fn level_line(&self, setting: usize, axis: usize, others: &[usize]) -> Option<Curve> {
        let cell = &self.settings[setting][axis];
        let is_present_rule = !self.absences.contains(cell)
            && cell != NONE
            && self.present.is_some_and(|at| self.settings[at][axis] == *cell);

        let label = if !is_present_rule {
            self.describe_values(setting, &[&[axis], others].concat())
        } else if self.present == Some(setting) {
            format!("the rules {}", self.context.present_word)
        } else {
            return None;
        };
        Some(Curve { label, settings: vec![setting] })
    }

    /// Draws as one the lines that coincide in every panel, and would hide each other. The merged
    /// line goes by the values of the `others` levers that set it apart.
    fn merge_equal_lines(
        &self,
        lines: Vec<Curve>,
        across: &OrderedValues,
        panels: &[Panel],
        others: &[usize],
    ) -> Vec<Curve> {
        let is_same_point = |one: usize, other: usize| {
            across.numbers[one] == across.numbers[other]
                && panels.iter().all(|panel| panel.seen.looks_equal_at(one, other))
        };
        let coincide = |one: &Curve, other: &Curve| {
            one.settings.len() == other.settings.len()
                && one.settings.iter().zip(&other.settings).all(|(a, b)| is_same_point(*a, *b))
        };

        let mut bundles: Vec<Vec<Curve>> = Vec::new();
        for line in lines {
            match bundles.iter_mut().find(|bundle| coincide(&bundle[0], &line)) {
                Some(bundle) => bundle.push(line),
                None => bundles.push(vec![line]),
            }
        }
        bundles.into_iter().map(|bundle| self.merged(bundle, others)).collect()
    }

    /// Returns one line in the place of some equal ones. It keeps the present setting for its ring.
    fn merged(&self, mut bundle: Vec<Curve>, others: &[usize]) -> Curve {
        let all: Vec<usize> = bundle.iter().flat_map(|line| line.settings.clone()).collect();
        let labels: Vec<String> = bundle.iter().map(|line| line.label.clone()).collect();
        let label = match self.name_shared_values(&all, others) {
            Some(shared) if bundle.len() > 1 => shared,
            _ => joined(&labels, "or"),
        };

        let has_present = |line: &Curve| self.present.is_some_and(|at| line.settings.contains(&at));
        let kept = bundle.iter().position(has_present).unwrap_or(0);
        Curve { label, settings: bundle.swap_remove(kept).settings }
    }

    /// Names some settings by the values of `levers` that they share; `None` unless these tell them
    /// from all other settings.
    pub(crate) fn name_shared_values(
        &self,
        settings: &[usize],
        levers: &[usize],
    ) -> Option<String> {
        let first = &self.settings[*settings.first()?];
        let agrees = |setting: usize, lever: usize| self.settings[setting][lever] == first[lever];

        let mut shared = levers.to_vec();
        shared.retain(|lever| settings.iter().all(|setting| agrees(*setting, *lever)));
        let has_shared = |setting: &usize| shared.iter().all(|lever| agrees(*setting, *lever));
        if shared.is_empty() || (0..self.settings.len()).filter(has_shared).count() > settings.len()
        {
            return None;
        }
        self.name_values(settings[0], &shared)
    }

    /// Returns whether the values of a lever need no name before them.
    fn names_itself(&self, lever: usize) -> bool {
        let is_control = |cell: &String| self.absences.contains(cell);
        let mut cells =
            self.settings.iter().map(|cells| &cells[lever]).filter(|it| !is_control(it));
        self.levers[lever].name == "scenario" || cells.all(|cell| self.phrases.contains(cell))
    }

    /// Words the values of some levers at a setting, with their names if there are several.
    fn describe_values(&self, setting: usize, levers: &[usize]) -> String {
        match levers {
            [only] => value_label(&self.levers[*only].name, &self.settings[setting][*only]),
            _ => self.name_values(setting, levers).unwrap_or_default(),
        }
    }

    /// Chooses the outcomes: power balance or theft, and then what that costs. Metrics of another
    /// kind are the author's own choice, and keep their order. Also returns the labels of those for
    /// which there is no room.
    fn panels(&self, across: &OrderedValues) -> (Vec<Panel<'_>>, Vec<&str>) {
        let mut asked = Vec::new();
        for seen in self.metrics[..self.drawn].iter().filter(|seen| seen.range().is_some()) {
            asked.push(Panel { seen, subject: Subject::of(seen) });
        }
        if asked.iter().any(|it| !self.is_omitted(it.seen)) {
            asked.retain(|it| !self.is_omitted(it.seen));
        }

        let has = |subject: Subject| asked.iter().any(|it| it.subject == subject);
        let has_theft = has(Subject::Theft);
        let has_dispute = self.metrics.iter().any(|seen| is_dispute_metric(&seen.measure.id));
        if has(Subject::Other) || !has_theft && !has_dispute {
            asked.truncate(MAX_PANELS);
            let is_drawn =
                |seen: &Response| asked.iter().any(|it| it.seen.measure.id == seen.measure.id);
            let lacking =
                self.metrics.iter().filter(|seen| asked.len() == MAX_PANELS && !is_drawn(seen));
            let left_out = lacking.map(|seen| seen.label.as_str()).collect();
            return (asked, left_out);
        }

        let mut panels = self.panels_of_stopping();
        let has_wait = has(Subject::Wait);
        for subject in [Subject::Withdrawing, Subject::Theft, Subject::Wait, Subject::Work] {
            let is_shown = |seen: &Response| match subject {
                Subject::Withdrawing => panels.is_empty() || self.shift(seen) >= MIN_SECOND_SHIFT,
                Subject::Wait => !has_theft || !has(Subject::Work),
                Subject::Work => has_theft || !has_wait || seen.counts(),
                _ => true,
            };
            let own = asked.iter().filter(|it| it.subject == subject && is_shown(it.seen));
            let mut own: Vec<&Response> = own.map(|it| it.seen).take(2).collect();

            // A part of the funders comes after the whole.
            let top = |seen: &Response| seen.range().map_or(0.0, |[_, high]| high);
            own.stable_sort_by(|one, other| top(other).total_cmp(&top(one)));
            own.dedup_by(|one, other| {
                subject == Subject::Withdrawing && distance(one, other) < MIN_DISTANCE
            });
            panels.extend(own.into_iter().map(|seen| Panel { seen, subject }));
        }

        let counted = self.counted_panel(&panels, &asked);
        panels.extend(counted.filter(|it| it.seen.differs_on_axis(across)));
        panels.stable_sort_by_key(|panel| panel.subject);

        // Beside a theft, a flat curve of work is the answer: the rule costs nothing.
        if !has_theft && panels.iter().any(|it| !self.is_still(it.seen)) {
            panels.retain(|it| !self.is_still(it.seen));
        }
        drop_least_important(&mut panels);

        let left_out = self.add_moving_panels(&mut panels, asked);
        (panels, left_out)
    }

    /// Returns the panel of a count from the rules: one that was asked for and moves, or else one
    /// that shows what a rule protects where the other `panels` have only its cost.
    fn counted_panel<'s>(&'s self, panels: &[Panel], asked: &[Panel<'s>]) -> Option<Panel<'s>> {
        let moves = |it: &Panel| !self.is_still(it.seen);
        let shows_benefit =
            |it: &Panel| matches!(it.subject, Subject::Stopping | Subject::Theft) && moves(it);

        // No dispute shows what a quorum protects.
        let is_needed = |seen: &&Response| {
            seen.measure.id == UNOPPOSED_RING && panels.len() < MAX_PANELS
                || !panels.iter().any(shows_benefit)
        };

        let seen = match asked.iter().find(|it| it.subject == Subject::Counted && moves(it)) {
            Some(panel) => panel.seen,
            None => self.plotted_count().filter(is_needed)?,
        };
        Some(Panel { seen, subject: Subject::Counted })
    }

    /// Adds a panel for each metric that moves, and whose curves are not drawn yet. Returns the
    /// labels of those for which there is no room.
    fn add_moving_panels<'s>(
        &self,
        panels: &mut Vec<Panel<'s>>,
        asked: Vec<Panel<'s>>,
    ) -> Vec<&'s str> {
        let mut left_out = Vec::new();
        for panel in asked {
            if self.is_still(panel.seen)
                || !panel.seen.counts()
                || panels.iter().any(|drawn| drawn.has_curves_of(&panel))
            {
                continue;
            }

            if panels.len() < MAX_PANELS {
                panels.push(panel);
            } else {
                left_out.push(panel.seen.label.as_str());
            }
        }
        panels.stable_sort_by_key(|panel| panel.subject);
        left_out
    }

    /// Returns how far a metric moves, in its own unit.
    fn shift(&self, seen: &Response) -> f64 {
        self.movement(seen) * seen.threshold
    }

    /// Returns the panels of the side whose power to stop moves most, and of the moving side
    /// that lies furthest from it; or else that of the fewest absentees.
    fn panels_of_stopping(&self) -> Vec<Panel<'_>> {
        if let Some(seen) = self.shown_absentees() {
            return vec![Panel { seen, subject: Subject::Absentees }];
        }
        let Some(leading) = self.leading_side().map(|at| &self.metrics[at]) else {
            return Vec::new();
        };

        let gap = |seen: &Response| distance(leading, seen);
        let others = self.metrics[..self.drawn].iter().filter(|seen| {
            seen.is_stop_share() && seen.measure.id != leading.measure.id && !self.is_omitted(seen)
        });
        let second = others
            .filter(|seen| self.shift(seen) >= MIN_SECOND_SHIFT && gap(seen) >= MIN_DISTANCE)
            .max_by(|one, other| gap(one).total_cmp(&gap(other)));

        let sides = [leading].into_iter().chain(second).filter(|seen| seen.range().is_some());
        sides.map(|seen| Panel { seen, subject: Subject::Stopping }).collect()
    }
}
