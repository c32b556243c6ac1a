//! The chart of the money left. Lines use coordinates in a box of 1 000 by 300, and labels are
//! placed at fractions of an axis.

use super::Look;
use crate::results::course::{Course, charted_ticks};
use folkmoot_analysis::report::brief::page::numbers::money;
use folkmoot_base::format;
use folkmoot_base::sort::sort_numbers;
use folkmoot_base::stats::quantile;
use folkmoot_base::units::DAYS_PER_CALENDAR_MONTH;
use folkmoot_engine::metrics::id;
use folkmoot_engine::scenario::Scenario;
use serde::Serialize;
use std::sync::Arc;

#[derive(Serialize)]
pub struct Chart {
    /// A sentence that gives the median money left at the start and at the end, under the draft.
    pub description: String,
    /// A sentence on the mean amounts spent, promised and left at the end of a run.
    pub caption: Option<String>,
    /// The number of characters in the largest amount, for the width of the axis labels.
    pub n_letters: usize,
    /// The median money left under each rule set, as the points of an SVG polyline.
    pub lines: Vec<String>,
    /// The outline of the band from the 5th to the 95th percentile under the last rule set, as SVG
    /// points.
    pub band: String,
    /// The baseline's median money left without the events, as SVG points, and the line's label;
    /// `None` if no event is chosen.
    pub reference: Option<[String; 2]>,
    pub amounts: Vec<Label>,
    pub months: Vec<Label>,
    pub run_out: Option<Label>,
}

#[derive(Serialize)]
pub struct Label {
    pub at: f64,
    pub text: String,
}

/// A day, and the 5th, 50th and 95th percentile of the money left on it.
type Point = (f64, [f64; 3]);

fn percentiles(scenario: &Scenario, courses: &[Arc<Course>]) -> Vec<Point> {
    let point = |(at, tick): (usize, u32)| {
        let runs = courses.iter().filter(|course| course.spent.is_some());
        let mut left: Vec<_> =
            runs.filter_map(|course| course.money_left.get(at).copied()).collect();
        sort_numbers(&mut left);
        let [low, median, high] = [0.05, 0.5, 0.95].map(|share| quantile(&left, share));
        Some((f64::from(tick - 1) * scenario.clock.days_per_tick(), [low?, median?, high?]))
    };
    charted_ticks(scenario).into_iter().enumerate().filter_map(point).collect()
}

/// Returns the spacing of an axis: the first of `steps`, times 1, 10, 100 and so on, that reaches
/// `most` within four steps.
fn round_step(most: f64, steps: &[f64]) -> f64 {
    let powers = std::iter::successors(Some(1.0), |power| Some(10.0 * power));
    let mut all = powers.flat_map(|power| steps.iter().map(move |step| step * power));
    all.find(|step| 4.0 * step >= most).expect("steps grow without end")
}

/// Builds the chart of the money left over time; `None` if the draft has no figures, or no 95th
/// percentile is ever above zero.
pub(crate) fn chart(look: &Look) -> Option<Chart> {
    let found = &look.proposal;
    let last = look.n_sides() - 1;
    let sides: Vec<_> =
        (0..=last).map(|side| percentiles(found.scenarios[side], &found.courses[side])).collect();
    let reference = look.event.as_ref().map(|it| percentiles(it.scenarios[0], &it.courses[0]));

    let points = || sides.iter().chain(&reference).flatten();
    let top = points().map(|(_, [.., high])| *high).reduce(f64::max).filter(|top| *top > 0.0)?;
    let days = points().map(|(day, _)| *day).fold(1.0, f64::max);

    let place = |day: f64, amount: f64| {
        format!("{:.0},{:.0}", 1_000.0 * day / days, 300.0 * (1.0 - amount / top))
    };
    let line = |points: &[Point], at: usize| {
        points.iter().map(|(day, amounts)| place(*day, amounts[at])).collect::<Vec<_>>()
    };
    let band = line(&sides[last], 0).into_iter().chain(line(&sides[last], 2).into_iter().rev());

    let labels = |step: f64, most: f64, text: &dyn Fn(f64) -> String| {
        let values = (0..=4).map(|n| f64::from(n) * step).filter(|value| *value <= 1.01 * most);
        values
            .map(|value| Label { at: (value / most).min(1.0), text: text(value) })
            .collect::<Vec<_>>()
    };

    let months = days / DAYS_PER_CALENDAR_MONTH;
    let currency = &found.scenarios[last].currency;
    let month_step = [1.0, 3.0, 6.0].into_iter().find(|step| 4.1 * step >= months);
    let month_step =
        month_step.unwrap_or_else(|| 12.0 * round_step(months / 12.1, &[1.0, 2.0, 5.0]));
    let amount = |point: Option<&Point>| Some(money(currency, point?.1[1], top / 200.0));

    // The label names the baseline's month unless the proposal changes it.
    let is_changed = (0..2).any(|side| found.sooner_run_out(side).is_some());
    let run_out =
        found.run_out(0).filter(|_| !is_changed).or(found.run_out(last)).map(|it| Label {
            at: ((it.month - 0.5) / months).min(1.0),
            text: format!(
                "{} out in month {}",
                if it.share_of_runs < 0.5 { "May run" } else { "Runs" },
                format::fixed(it.month, 0)
            ),
        });

    Some(Chart {
        description: format!(
            "Money left starts at {} and ends at {}.",
            money(currency, sides[last].first()?.1[1], top / 2_000.0),
            amount(sides[last].last())?
        ),
        caption: Some(caption(look)),
        n_letters: money(currency, top, 0.0).chars().count(),
        lines: sides.iter().map(|points| line(points, 1).join(" ")).collect(),
        band: band.collect::<Vec<_>>().join(" "),
        reference: reference
            .as_ref()
            .map(|it| [line(it, 1).join(" "), format!("without the {}", look.event_noun())]),
        amounts: labels(round_step(top, &[1.0, 2.0, 3.0, 5.0]), top, &|amount| {
            money(currency, amount, 0.0)
        }),
        months: labels(month_step, months, &|month| format::fixed(month, 0)),
        run_out,
    })
}

fn caption(look: &Look) -> String {
    let found = &look.proposal;
    let last = look.n_sides() - 1;
    let amount = |of: fn(&Course) -> Option<f64>| {
        let (mean, half) = found.estimate(last, of).unwrap_or_default();
        money(&found.scenarios[last].currency, mean, half)
    };
    format!(
        "At the end{}, on average: {} spent, {}{} promised, {} left.{}",
        if found.differs { ", with the amendment" } else { "" },
        found.spent_text(last),
        found
            .dishonest_text(last)
            .map_or_else(String::new, |sum| format!("{sum} paid on dishonest requests, ")),
        amount(|it| it.promised),
        amount(|it| it.left),
        describe_refunds(look).map(|refunds| format!(" {refunds}")).unwrap_or_default()
    )
}

/// Says what funders who leave take back; `None` if that is a small part of the money.
pub(super) fn describe_refunds(look: &Look) -> Option<String> {
    let found = &look.proposal;
    let last = look.n_sides() - 1;
    let (mean, half) = found.estimate(last, |it| it.withdrawn)?;
    if mean <= 0.02 * found.comparison.mean(last, id::MONEY_PAID_IN).unwrap_or(0.0) {
        return None;
    }

    let sum = money(&found.scenarios[last].currency, mean, half);
    Some(format!("Funders who leave take back {sum}."))
}
