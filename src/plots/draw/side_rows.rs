//! The power plot of one rule set with a staged dispute: a row for each side, with bars from 0 to
//! 100 % for what it pays, can stop and can withdraw.

use super::canvas::{Anchor, Canvas, wrap_text};
use super::frame::Frame;
use super::side_bars::describe;
use super::style::{AMBER, GREY, GRID, Ink, NAME, NOTE, STRONG, TEAL};
use folkmoot_analysis::power::{
    Rights, SidePower, SideRole, describe_time_to_decide, leaving_verb,
};
use folkmoot_base::format::whole_percent;
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::Scenario;

const HEADING_HEIGHT: f64 = 24.0;
const MIN_ROW_HEIGHT: f64 = 50.0;
const BAR_HEIGHT: f64 = 20.0;
const LINE_HEIGHT: f64 = 15.0;
const LABEL_WIDTH: f64 = 118.0;
const GAP: f64 = 14.0;

/// A column of bars that shows one measure for every side.
struct ShareColumn {
    heading: String,
    ink: Ink,
    /// For each side, its share at the usual turnout and its share at full turnout.
    shares: Vec<[Option<f64>; 2]>,
    /// Whether the bars are of stopping, so that splitting requests can lower them.
    is_of_stopping: bool,
}

/// Returns a short title on the funders, or else on the last side whose power was measured.
pub(super) fn title(rights: &Rights) -> Option<String> {
    let funders = rights.disputing().filter(|it| it.side.role == SideRole::Funders);
    let mut sides = funders.chain(rights.disputing().rev());
    sides.find_map(|power| {
        let share = whole_percent(power.by_rule_set[0].stop_share?);
        Some(capital(&format!("{} can stop {share} of the spending", power.side.who())))
    })
}

pub(super) fn caption(rights: &Rights, scenario: &Scenario) -> String {
    let figures = || rights.disputing().map(|power| &power.by_rule_set[0]);

    let mut text = "Stop: by refusing every request".to_owned();
    if figures().any(|it| it.stop_share_full_turnout.is_some()) {
        text += "; pale, if the side always takes part";
    }
    if figures().any(|it| it.withdraw_share.is_some()) {
        let verb = capital(leaving_verb(&[scenario]));
        text += &format!(". {verb}: by deciding to leave {}", describe_time_to_decide(scenario));
    }
    text + "."
}

pub(super) fn height(rights: &Rights) -> f64 {
    HEADING_HEIGHT + rights.disputing().map(row_height).sum::<f64>()
}

fn label_lines(power: &SidePower) -> Vec<String> {
    let alone = if power.side.role == SideRole::Lead { " alone" } else { "" };
    wrap_text(&(capital(&power.side.name) + alone), LABEL_WIDTH - GAP, STRONG)
}

/// Returns the height of a side's label, or of its bar with the figures below, whichever is more.
fn row_height(power: &SidePower) -> f64 {
    let splitting = if power.describe_splitting(0).is_some() { LINE_HEIGHT } else { 0.0 };
    (MIN_ROW_HEIGHT + splitting).max(label_lines(power).len() as f64 * LINE_HEIGHT + GAP)
}

/// Returns the measures that any side has.
fn columns(rights: &Rights, scenario: &Scenario) -> Vec<ShareColumn> {
    let column =
        |heading: &str, ink, shares: &dyn Fn(&SidePower) -> [Option<f64>; 2]| ShareColumn {
            heading: heading.to_owned(),
            ink,
            shares: rights.disputing().map(shares).collect(),
            is_of_stopping: false,
        };
    let has_funders = rights.side(SideRole::Funders).is_some();
    let leaving = format!("Money it can {}", leaving_verb(&[scenario]));
    let stopping = column("Spending it can stop", TEAL, &|it| {
        [it.by_rule_set[0].stop_share, it.by_rule_set[0].stop_share_full_turnout]
    });

    let mut all = vec![
        column("Money it pays", GREY, &|it| {
            [has_funders.then(|| it.side.money_share(scenario)), None]
        }),
        ShareColumn { is_of_stopping: true, ..stopping },
        column(&leaving, AMBER, &|it| [it.by_rule_set[0].withdraw_share, None]),
    ];
    all.retain(|column| column.shares.iter().any(|[share, _]| share.is_some()));
    all
}

pub(super) fn draw(canvas: &mut Canvas, room: Frame, rights: &Rights, scenario: &Scenario) {
    let sides: Vec<&SidePower> = rights.disputing().collect();
    let top_of = |row: usize| {
        room.top + HEADING_HEIGHT + sides[..row].iter().map(|it| row_height(it)).sum::<f64>()
    };

    for (row, power) in sides.iter().enumerate() {
        for (at, line) in label_lines(power).iter().enumerate() {
            let top = top_of(row) + 4.0 + at as f64 * LINE_HEIGHT;
            canvas.text(line, (room.left, top), Anchor::Left, STRONG);
        }
    }

    let columns = columns(rights, scenario);
    let mut left = room.left + LABEL_WIDTH;
    let width = (room.right - left + GAP) / columns.len() as f64 - GAP;
    for ShareColumn { heading, ink, shares, is_of_stopping } in columns {
        canvas.text(&heading, (left, room.top), Anchor::Left, STRONG);

        for (row, [usual, at_full_turnout]) in shares.into_iter().enumerate() {
            if usual.is_none() {
                continue;
            }

            let top = top_of(row);
            for (share, ink) in [(Some(1.0), GRID), (at_full_turnout, ink.faded(0.3)), (usual, ink)]
            {
                if let Some(share) = share.filter(|share| *share > 0.0) {
                    canvas.fill_box((left, top), (left + share * width, top + BAR_HEIGHT), ink);
                }
            }

            let below = top + BAR_HEIGHT + 4.0;
            canvas.text(&describe([usual, at_full_turnout]), (left, below), Anchor::Left, NAME);
            if let Some(splitting) = sides[row].describe_splitting(0).filter(|_| is_of_stopping) {
                canvas.text(&splitting, (left, below + LINE_HEIGHT), Anchor::Left, NOTE);
            }
        }
        left += width + GAP;
    }
}
