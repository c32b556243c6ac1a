//! The sensitivity plot: each outcome's inputs, ranked, with intervals, and a second view below.
//!
//! ```text
//!   outcome
//!   input   |      ----o----
//!   input   |.o-       ' what chance reaches
//!
//!   spread  |      . input
//!           +----------- size
//! ```

use super::axis::{Scale, along, draw_y_axis};
use super::canvas::{Anchor, Canvas, first_fitting, width_of};
use super::frame::Frame;
use super::labels::shortened;
use super::style::{AMBER, GREY, Ink, NAME, NOTE, PALE, SMALL, TEAL, TEXT, THICK, THIN, WHITE};
use super::{multi_scenario_page, panel, point_labels};
use crate::{Influence, Picture, Ranking, RankingDetail};
use folkmoot_runs::error::Error;

/// The maximum number of inputs that are drawn.
const MAX_ROWS: usize = 14;
const ROW_HEIGHT: f64 = 16.5;

/// The height of the scatter plot of spread against effect size.
const SCATTER_HEIGHT: f64 = 170.0;

/// The number of top-ranked inputs that are labelled in the scatter plot.
const MAX_NAMED_DOTS: usize = 6;

/// The space above the second panel, for the title of its vertical axis.
const PANEL_GAP: f64 = 24.0;

const DIAGONAL_LINE_CAPTION: &str = " The lower panel names the leading inputs. Below its diagonal, an effect is larger than its spread.";

const CAPTION: &str = "Dots are estimates, lines their 95 % intervals. Grey ticks are \
    the thresholds of significance. Inputs with a significant effect, in size or in direction, are teal; others are hollow.";

/// The ranked inputs of one outcome, and the optional panel below them.
type Block = (Ranking<Influence>, Option<RankingDetail>);

/// Draws the sensitivity plot as SVG. Second panels, then outcomes, are left out until it fits on a
/// page.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(picture: &Picture, outcomes: &[Block]) -> Result<String, Error> {
    let rankings: Vec<Block> =
        outcomes.iter().map(|(ranking, _)| (ranking.clone(), None)).collect();
    let versions = [outcomes].into_iter().chain((1..=outcomes.len()).rev().map(|n| &rankings[..n]));
    Ok(first_fitting(
        versions.map(|shown| draw_outcomes(picture, shown, outcomes.len() - shown.len())),
    )?
    .unwrap_or_default())
}

fn draw_outcomes(picture: &Picture, outcomes: &[Block], left_out: usize) -> Result<String, Error> {
    let high = |(ranking, beside): &Block| {
        let below = beside
            .as_ref()
            .map_or(0.0, |beside| second_panel_height(beside, ranking) + panel::AXIS + PANEL_GAP);
        panel::row(ranking_height(ranking)) + below
    };

    let spreads =
        outcomes.iter().any(|(_, beside)| matches!(beside, Some(RankingDetail::Spread(..))));
    let left_out = if left_out > 0 {
        format!(" Outcomes shown only in sensitivity.csv: {left_out}.")
    } else {
        String::new()
    };
    let diagonal = if spreads { DIAGONAL_LINE_CAPTION } else { "" };
    let signs = format!("{CAPTION}{diagonal}{}{left_out}", describe_omitted_inputs(outcomes));

    multi_scenario_page::draw(picture, &signs, outcomes.iter().map(high), |canvas, rooms| {
        outcomes
            .iter()
            .zip(rooms)
            .for_each(|(outcome, room)| draw_outcome_panels(canvas, outcome, *room));
    })
}

/// Says that some inputs are not drawn, and whether any of those has an effect.
fn describe_omitted_inputs(outcomes: &[Block]) -> String {
    let rankings = || outcomes.iter().map(|(ranking, _)| &ranking.rows);
    let n_inputs = rankings().map(Vec::len).max().unwrap_or(0);
    if n_inputs <= MAX_ROWS {
        return String::new();
    }

    let mut omitted = rankings().flat_map(|rows| rows.iter().skip(MAX_ROWS));
    let effect = if omitted.any(|input| input.is_significant) { "some have" } else { "none has" };
    format!(
        " {MAX_ROWS} of {n_inputs} inputs are drawn. The others are in sensitivity.csv; {effect} a significant effect."
    )
}

/// Returns the height of a ranking, in points.
fn ranking_height(ranking: &Ranking<Influence>) -> f64 {
    ROW_HEIGHT * ranking.rows.len().clamp(3, MAX_ROWS) as f64
}

/// Returns the height of the panel below a ranking, in points.
fn second_panel_height(beside: &RankingDetail, ranking: &Ranking<Influence>) -> f64 {
    match beside {
        RankingDetail::Dots(..) => ranking_height(ranking),
        RankingDetail::Spread(..) => SCATTER_HEIGHT,
    }
}

fn draw_outcome_panels(canvas: &mut Canvas, (ranking, beside): &Block, room: Frame) {
    let room = panel::add_heading(canvas, room, &ranking.heading, &ranking.note);
    draw_dot_plot(
        canvas,
        Frame { bottom: room.top + ranking_height(ranking), ..room },
        &ranking.rows,
        &ranking.what,
    );
    let Some(beside) = beside else { return };
    let room = Frame { top: room.bottom - second_panel_height(beside, ranking), ..room };
    match beside {
        RankingDetail::Dots(what, influences) => draw_dot_plot(canvas, room, influences, what),
        RankingDetail::Spread(what, spreads) => {
            draw_spread_scatter(canvas, room, spreads, [&ranking.what, what])
        }
    }
}

/// Draws a row for each input, with its estimate and interval.
fn draw_dot_plot(canvas: &mut Canvas, room: Frame, influences: &[Influence], what: &str) {
    let shown = &influences[..influences.len().min(MAX_ROWS)];
    let most = 0.45 * (room.right - room.left);
    let names: Vec<&str> = shown.iter().map(|influence| influence.name.as_str()).collect();
    let names = shortened(&names, most, NAME);
    let wide = names.iter().map(|name| width_of(name, NAME)).fold(0.0, f64::max);
    let frame = Frame { left: room.left + wide + 14.0, right: room.right - 8.0, ..room };

    let scale = scale_covering(shown);
    along(canvas, frame, &scale, "", what);
    let x = |value: f64| scale.at(value, frame.left, frame.right);
    if scale.min < 0.0 {
        canvas.line(&[(x(0.0), frame.top), (x(0.0), frame.bottom)], THIN, GREY);
    }

    let high = (frame.bottom - frame.top) / shown.len().max(1) as f64;
    for (idx, (one, name)) in shown.iter().zip(names).enumerate() {
        let y = frame.top + (idx as f64 + 0.5) * high;
        canvas.text(&name, (frame.left - 9.0, y - TEXT * 0.55), Anchor::Right, NAME);
        draw_estimate(canvas, one, y, &x);
    }
}

/// Returns a scale that covers 0 and every estimate, interval and threshold.
fn scale_covering(shown: &[Influence]) -> Scale {
    let ends = shown.iter().flat_map(|one| {
        let (low, high) = one.interval.unwrap_or((one.value, one.value));
        [low, high, one.value, threshold_tick(one).unwrap_or(0.0)]
    });
    let (low, high) =
        ends.fold((0.0, 0.0), |(low, high): (f64, f64), end| (low.min(end), high.max(end)));
    Scale::between(low, high, 5)
}

/// Returns the value at which an input's threshold is marked, on the estimate's side of 0.
fn threshold_tick(influence: &Influence) -> Option<f64> {
    influence.floor.map(|floor| if influence.value < 0.0 { -floor } else { floor })
}

fn draw_estimate(canvas: &mut Canvas, one: &Influence, y: f64, x: &dyn Fn(f64) -> f64) {
    let ink: Ink = if one.is_significant { TEAL } else { PALE };
    if let Some(tick) = threshold_tick(one) {
        canvas.line(&[(x(tick), y - 6.0), (x(tick), y + 6.0)], THICK, PALE);
    }
    if let Some((low, high)) = one.interval {
        canvas.line(&[(x(low), y), (x(high), y)], THICK, ink);
    }
    canvas.dot((x(one.value), y), 3.6, ink);
    if !one.is_significant {
        canvas.dot((x(one.value), y), 1.8, WHITE);
    }
}

/// Draws the spread of each input's effects against their size. Inputs near the lower edge act
/// independently and linearly; those high up are nonlinear or interact with others.
fn draw_spread_scatter(
    canvas: &mut Canvas,
    room: Frame,
    spreads: &[(String, f64, f64)],
    [across, up]: [&str; 2],
) {
    let largest = |of: fn(&(String, f64, f64)) -> f64| spreads.iter().map(of).fold(0.0, f64::max);
    let frame = Frame { left: room.left + panel::Y_MARGIN, right: room.right - 8.0, ..room };
    let wide = Scale::from_zero(largest(|one| one.1), 5);
    let high = Scale::from_zero(largest(|one| one.2), 5);
    along(canvas, frame, &wide, "", across);
    draw_y_axis(canvas, frame, &high, "");
    canvas.text(up, (frame.left - panel::Y_MARGIN, frame.top - 19.0), Anchor::Left, NOTE);

    // Above the diagonal, the spread exceeds the effect, which then has no single direction.
    let end = wide.max.min(high.max);
    let at = |across: f64, up: f64| {
        (wide.at(across, frame.left, frame.right), high.at(up, frame.bottom, frame.top))
    };
    canvas.line(&[at(0.0, 0.0), at(end, end)], THIN, PALE);
    let places: Vec<(f64, f64)> =
        spreads.iter().map(|(_, size, spread)| at(*size, *spread)).collect();
    for place in &places {
        canvas.dot(*place, 3.4, AMBER);
    }

    let (named, unnamed) = places.split_at(places.len().min(MAX_NAMED_DOTS));
    let names: Vec<&str> = spreads[..named.len()].iter().map(|(name, ..)| name.as_str()).collect();
    let names = shortened(&names, 0.45 * (frame.right - frame.left), NOTE);
    let sizes: Vec<_> = names.iter().map(|name| (width_of(name, NOTE), 1.3 * SMALL)).collect();
    let obstacles: Vec<_> = unnamed.iter().map(|dot| Frame::around(*dot, 4.0)).collect();

    let labels = point_labels::place(frame, named, &sizes, &obstacles);
    for ((name, label), dot) in names.iter().zip(&labels).zip(named) {
        canvas.fill_box((label.left, label.top), (label.right, label.bottom), WHITE.faded(0.85));
        if let Some(leader) = point_labels::leader(*dot, label) {
            canvas.line(&leader, THIN, GREY);
        }
        canvas.text(name, (label.left, label.top + 1.0), Anchor::Left, NOTE);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_scale_covers_a_threshold_tick_on_either_side() {
        for (value, tick) in [(-0.01, -0.5), (0.0, 0.5), (0.01, 0.5)] {
            let scale = scale_covering(&[Influence {
                name: "quorum".to_owned(),
                value,
                interval: None,
                floor: Some(0.5),
                is_significant: false,
            }]);
            assert!((scale.min..=scale.max).contains(&tick), "{value}");
        }
    }
}
