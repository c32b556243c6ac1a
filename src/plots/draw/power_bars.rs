//! A panel of money given, formal power, influence on direction and decisions swung, with a row for
//! each group and a column of bars for each measure.

use super::canvas::{Anchor, Canvas, width_of, wrap_text};
use super::chart::{self, Bar};
use super::frame::Frame;
use super::group_styles::top_indices;
use super::labels::shortened;
use super::number::percent;
use super::style::{
    AMBER, Font, GREEN, GREY, GRID, Ink, NAME, NOTE, STRONG, TEAL, VALUE, WHITE, WORD,
};
use crate::RuleSetSummary;
use folkmoot_base::format;
use folkmoot_base::stats::Method;
use folkmoot_base::text::{capital, snake_case};
use folkmoot_engine::metrics::{GroupBalance, PowerBalance, id};

/// Height of a row, of the column headings and of the axis.
const ROW_HEIGHT: f64 = 24.0;
const HEADING_HEIGHT: f64 = 36.0;
const AXIS_HEIGHT: f64 = 20.0;
/// Width of the names, and the space between columns.
const NAME_WIDTH: f64 = 140.0;
const COLUMN_GAP: f64 = 28.0;

/// A measure that has a column of bars.
#[derive(Clone, Copy)]
pub(crate) struct Measure {
    /// The name of the measure, which heads its column.
    pub label: &'static str,
    /// The definition of the measure, for the caption.
    pub definition: &'static str,
    note: &'static str,
    /// The prefix of the ids of the measure's metrics.
    family: &'static str,
    /// Reads the measure from a `GroupBalance`; `None` if it must be read from the metrics.
    field: Option<fn(&GroupBalance) -> Option<f64>>,
    ink: Ink,
    /// Whether the shares of groups can be added.
    adds_up: bool,
}

/// A group's share of the money given.
pub(crate) const MONEY: Measure = Measure {
    label: PowerBalance::LABELS[0],
    definition: "",
    note: "share of all money",
    family: "money_share",
    field: Some(|group| group.money_given),
    ink: GREY,
    adds_up: true,
};

/// A group's voting power under the rules.
pub(crate) const FORMAL: Measure = Measure {
    label: PowerBalance::LABELS[1],
    definition: "Voting power: how often the rules make a group's support the deciding one (Shapley-Shubik index), weighted by the \
                 money requested.",
    note: "what the rules allow",
    family: "formal_power",
    field: Some(|group| group.formal_power),
    ink: TEAL,
    adds_up: true,
};

/// Formal power through elections and without delegation.
pub(crate) const INDIRECT: Measure = Measure {
    label: "indirect power",
    definition: "Indirect power: the same if electors hold the seats that they fill, and nobody delegates.",
    note: "behind the seats",
    family: "indirect_power",
    field: Some(|group| group.indirect_power),
    ..FORMAL
};

const INFLUENCE: Measure = Measure {
    label: "influence",
    definition: "Influence on direction: a group's share in what the work aims at; its level rests on an assumption.",
    note: "on direction",
    family: "influence",
    field: Some(|group| group.influence),
    ink: GREEN,
    adds_up: true,
};
const SWUNG: Measure = Measure {
    label: PowerBalance::LABELS[2],
    definition: "Decisions swung: those that would have gone differently without the group; they need not add up to 100 %.",
    note: "what happened",
    family: "swung_share",
    field: Some(|group| group.decisions_swung),
    ink: AMBER,
    adds_up: false,
};

/// Stands in for [`MONEY`] in results that lack it.
const DEPENDENCE: Measure = Measure {
    label: "reserves short",
    definition: "Reserves short within the horizon: the share of the spending planned for the next `leverage.horizon` that would \
                 be unfunded if the group's largest funder left.",
    note: "share of planned spending",
    family: "dependency",
    field: Some(|group| group.dependence),
    adds_up: false,
    ..MONEY
};

/// Stands in for [`SWUNG`] in results that lack it.
const DECISIVE: Measure = Measure {
    label: "decisive role",
    definition: "Decisive role: single decisions that would have gone differently without the group; funding rounds are not counted.",
    note: "share of decisions",
    family: "decisive_share",
    field: None,
    ..SWUNG
};

impl Measure {
    /// Returns the measures that get a column: those of `PowerBalance`, or their fallbacks in
    /// results that lack them.
    pub(crate) fn available(sets: &[RuleSetSummary]) -> Vec<Measure> {
        let n_sets =
            |measure: &Measure| sets.iter().filter(|set| measure.largest(set).is_some()).count();
        let is_complete = sets.iter().all(|set| set.metrics.contains_key(id::FUNDER_DEPENDENCE));
        let either = |new: Measure, old: Measure| {
            if !is_complete && n_sets(&old) > n_sets(&new) { old } else { new }
        };
        let indirect = sets.iter().any(|set| set.power.has_indirect_power()).then_some(INDIRECT);
        let measures = [
            Some(either(MONEY, DEPENDENCE)),
            Some(FORMAL),
            // Five columns would not fit.
            indirect.or(Some(INFLUENCE)),
            Some(either(SWUNG, DECISIVE)),
        ];
        measures.into_iter().flatten().filter(|measure| n_sets(measure) > 0).collect()
    }

    fn id(&self, group: &GroupBalance) -> String {
        format!("{}_{}", self.family, snake_case(&group.group))
    }

    fn value(&self, set: &RuleSetSummary, group: &GroupBalance) -> Option<f64> {
        self.field.map_or_else(|| set.mean(&self.id(group)), |field| field(group))
    }

    /// Returns the group with the largest share, the first of equals, and that share.
    pub(crate) fn largest<'s>(&self, set: &'s RuleSetSummary) -> Option<(&'s GroupBalance, f64)> {
        self.shares(set).into_iter().rev().max_by(|a, b| a.1.total_cmp(&b.1))
    }

    /// Returns the groups that have a value, each with its share.
    pub(crate) fn shares<'s>(&self, set: &'s RuleSetSummary) -> Vec<(&'s GroupBalance, f64)> {
        set.power.groups.iter().filter_map(|group| Some((group, self.value(set, group)?))).collect()
    }

    /// Returns the greatest distance of an end of a 95 % interval from its mean, among the values
    /// that vary between runs.
    pub(crate) fn margin_of_error(&self, set: &RuleSetSummary) -> Option<f64> {
        let mut margins = Vec::new();
        for one in set.power.groups.iter().filter_map(|group| set.metrics.get(&self.id(group))) {
            if let Some(ends) = one.interval
                && ends.method != Method::ExactBound
                && ends.high - ends.low > 1e-9
            {
                margins.push((ends.high - one.mean).max(one.mean - ends.low));
            }
        }
        margins.into_iter().reduce(f64::max)
    }
}

/// A row of the panel.
pub(crate) enum Row {
    /// The name of a rule set, and a note at the right.
    Heading(String, String),
    /// The name of a group, and for each measure its share and the label of the bar.
    Group(String, Vec<Option<(f64, String)>>),
}

/// Returns at most `most` rows for the groups of a rule set. If there are more groups, those with
/// the largest shares are kept.
pub(crate) fn group_rows(set: &RuleSetSummary, measures: &[Measure], most: usize) -> Vec<Row> {
    let groups = &set.power.groups;
    let strongest = FORMAL.largest(set).map(|(group, _)| &group.group);
    let rank = |group: &GroupBalance| {
        let sum: f64 = measures.iter().filter_map(|measure| measure.value(set, group)).sum();
        if strongest == Some(&group.group) { f64::MAX } else { sum }
    };
    let has_rest = groups.len() > most && most > 2;
    let kept =
        top_indices(&groups.iter().map(rank).collect::<Vec<f64>>(), most - usize::from(has_rest));

    let row = |&at: &usize| {
        let cell = |measure: &Measure| {
            measure.value(set, &groups[at]).map(|share| (share, percent(share)))
        };
        let GroupBalance { name, members, .. } = &groups[at];
        let name = if *members > 1 {
            format!("{name} ({})", format::count(members))
        } else {
            name.clone()
        };
        Row::Group(name, measures.iter().map(cell).collect())
    };

    let rest = |measure: &Measure| {
        let shares = (0..groups.len())
            .filter(|at| !kept.contains(at))
            .filter_map(|at| measure.value(set, &groups[at]));
        let share = shares.reduce(if measure.adds_up { |a, b| a + b } else { f64::max })?;
        Some((
            share,
            format!(
                "{}{}",
                percent(share),
                if measure.adds_up || share <= 0.0 { "" } else { " at most" }
            ),
        ))
    };
    let rest = has_rest.then(|| {
        Row::Group(
            format!("{} other groups", groups.len() - kept.len()),
            measures.iter().map(rest).collect(),
        )
    });

    kept.iter().map(row).chain(rest).collect()
}

/// Returns the height of a panel with `n` rows.
pub(crate) fn height(n: usize) -> f64 {
    HEADING_HEIGHT + ROW_HEIGHT * n as f64 + AXIS_HEIGHT
}

/// Draws the panel.
pub(crate) fn draw(canvas: &mut Canvas, room: Frame, measures: &[Measure], rows: &[Row]) {
    let body = Frame { top: room.top + HEADING_HEIGHT, bottom: room.bottom - AXIS_HEIGHT, ..room };
    let row_height = (body.bottom - body.top) / rows.len() as f64;
    let text_top = |row: usize| body.top + (row as f64 + 0.5) * row_height - 5.0;

    let names: Vec<&str> = rows
        .iter()
        .map(|row| if let Row::Group(name, _) = row { name.as_str() } else { "" })
        .collect();
    let short = shortened(&names, NAME_WIDTH, NAME);
    let left =
        room.left + short.iter().map(|name| width_of(name, NAME)).fold(60.0, f64::max) + 10.0;

    for (at, row) in rows.iter().enumerate() {
        match (row, wrap_text(names[at], NAME_WIDTH, NAME).as_slice()) {
            (Row::Heading(name, note), _) => {
                let name = shortened(
                    &[name],
                    room.right - room.left - width_of(note, NOTE) - 12.0,
                    STRONG,
                );
                canvas.text(&name[0], (room.left, text_top(at) + 2.0), Anchor::Left, STRONG);
                canvas.text(note, (room.right, text_top(at) + 2.0), Anchor::Right, NOTE);
            }
            (Row::Group(..), [first, second]) if row_height > ROW_HEIGHT - 2.0 => {
                canvas.text(first, (left - 10.0, text_top(at) - 5.0), Anchor::Right, WORD);
                canvas.text(second, (left - 10.0, text_top(at) + 5.5), Anchor::Right, WORD);
            }
            (Row::Group(..), _) => {
                canvas.text(&short[at], (left - 10.0, text_top(at)), Anchor::Right, NAME)
            }
        }
    }

    let pitch = (room.right - left + COLUMN_GAP) / measures.len() as f64;
    for (column, measure) in measures.iter().enumerate() {
        let frame = Frame {
            left: left + column as f64 * pitch,
            right: left + (column + 1) as f64 * pitch - COLUMN_GAP,
            ..body
        };
        canvas.text(
            &capital(measure.label),
            (frame.left, room.top),
            Anchor::Left,
            Font { size: 12.0, ..STRONG },
        );
        canvas.text(measure.note, (frame.left, room.top + 17.0), Anchor::Left, NOTE);

        let cells = rows.iter().enumerate().filter_map(|(at, row)| match row {
            Row::Group(_, cells) => Some((at, &cells[column])),
            Row::Heading(..) => None,
        });
        let bars = cells.clone().filter_map(|(row, cell)| Some((row, cell.as_ref()?.0))).flat_map(
            |(row, share)| {
                [(1.0, GRID.faded(0.5)), (share, measure.ink)].map(|(end, ink)| Bar {
                    row,
                    span: [0.0, end],
                    ink,
                    outlined: false,
                })
            },
        );
        let ticks = |share: &f64| if *share > 0.0 { percent(*share) } else { "0".to_owned() };
        chart::draw_bars(canvas, frame, rows.len(), 1.0, &bars.collect::<Vec<Bar>>(), Some(&ticks));
        cells.for_each(|(row, cell)| label_bar(canvas, frame, text_top(row), cell.as_ref()));
    }
}

/// Writes a value after its bar, or inside a bar that leaves no room.
fn label_bar(canvas: &mut Canvas, frame: Frame, top: f64, cell: Option<&(f64, String)>) {
    let Some((share, text)) = cell else {
        return canvas.text("no value", (frame.left + 4.0, top), Anchor::Left, NOTE);
    };
    let end = frame.left + share * (frame.right - frame.left);
    if end + 4.0 + width_of(text, VALUE) <= frame.right + COLUMN_GAP - 10.0 {
        canvas.text(
            text,
            (end + 4.0, top),
            Anchor::Left,
            if *share >= 0.045 { VALUE } else { NOTE },
        );
    } else {
        canvas.text(text, (end - 4.0, top), Anchor::Right, Font { ink: WHITE, ..VALUE });
    }
}
