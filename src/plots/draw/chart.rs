//! Bar charts and scatter charts, drawn with the chart API of plotters.

use super::axis::AxisRange;
use super::canvas::{Canvas, SCALE, fill_style, line_style, text_style};
use super::frame::Frame;
use super::style::{BLACK, GREY, GRID, Ink, NOTE, TEAL, THIN, WHITE};
use plotters::prelude::{ChartBuilder, Circle, PathElement, Rectangle};

/// Space for the numbers of an axis, left of a chart and below it, and the length of a tick.
const LABEL_AREA: (f64, f64) = (48.0, 20.0);
const TICK: f64 = 3.0;

/// The part of its row that a bar fills.
const BAR_THICKNESS: f64 = 0.74;

/// A horizontal bar, or one part of a stacked bar.
pub(crate) struct Bar {
    /// The index of the bar's row, from the top.
    pub row: usize,
    /// The values at the left and right end of the bar.
    pub span: [f64; 2],
    /// The fill colour.
    pub ink: Ink,
    /// Whether the bar has an outline, which a light colour needs.
    pub outlined: bool,
}

/// Writes the number at a tick.
pub(crate) type TickLabel<'a> = &'a dyn Fn(&f64) -> String;

/// Draws bars in `rows` rows on a scale from 0 to `max`, with numbers below the frame if `ticks` is
/// given.
pub(crate) fn draw_bars(
    canvas: &mut Canvas,
    frame: Frame,
    rows: usize,
    max: f64,
    bars: &[Bar],
    ticks: Option<TickLabel>,
) {
    let below = if ticks.is_some() { LABEL_AREA.1 } else { 0.0 };
    canvas.draw_chart(Frame { bottom: frame.bottom + below, ..frame }, |area| {
        let mut chart = ChartBuilder::on(area)
            .x_label_area_size(below * SCALE)
            .build_cartesian_2d(0.0..max, -(rows.max(1) as f64)..0.0)?;

        if let Some(ticks) = ticks {
            let mut mesh = chart.configure_mesh();
            mesh.disable_mesh()
                .disable_y_axis()
                .x_labels(3)
                .x_label_formatter(ticks)
                .label_style(text_style(NOTE));
            mesh.axis_style(line_style(THIN, GREY)).set_all_tick_mark_size(TICK * SCALE).draw()?;
        }

        let corners = |bar: &Bar| {
            let middle = -(bar.row as f64) - 0.5;
            [
                (bar.span[0], middle + BAR_THICKNESS / 2.0),
                (bar.span[1], middle - BAR_THICKNESS / 2.0),
            ]
        };
        let visible = || bars.iter().filter(|bar| bar.span[1] > bar.span[0]);
        chart
            .draw_series(visible().map(|bar| Rectangle::new(corners(bar), fill_style(bar.ink))))?;

        let outline = |bar: &Bar| {
            let [(left, top), (right, bottom)] = corners(bar);
            PathElement::new(
                [(left, top), (right, top), (right, bottom), (left, bottom), (left, top)],
                line_style(0.5, BLACK),
            )
        };
        chart.draw_series(visible().filter(|bar| bar.outlined).map(outline)).map(drop)
    });
}

/// A point with error bars: x and y, each as the lower end of its interval, the mean and the upper
/// end.
pub(crate) type Estimate = [[f64; 3]; 2];

/// An axis of a scatter chart.
pub(crate) struct Axis<'a> {
    /// The values that the axis covers.
    pub range: AxisRange,
    /// The maximum number of ticks.
    pub n_ticks: usize,
    /// Writes the number at a tick.
    pub label: TickLabel<'a>,
}

/// Draws points with error bars on a grid. The numbers of the axes stand outside the frame.
pub(crate) fn draw_points(
    canvas: &mut Canvas,
    frame: Frame,
    [x, y]: [Axis; 2],
    points: &[Estimate],
) {
    canvas.draw_chart(
        Frame { left: frame.left - LABEL_AREA.0, bottom: frame.bottom + LABEL_AREA.1, ..frame },
        |area| {
            let mut chart = ChartBuilder::on(area)
                .y_label_area_size(LABEL_AREA.0 * SCALE)
                .x_label_area_size(LABEL_AREA.1 * SCALE)
                .build_cartesian_2d(x.range.low..x.range.high, y.range.low..y.range.high)?;

            let mut mesh = chart.configure_mesh();
            mesh.x_labels(x.n_ticks)
                .y_labels(y.n_ticks)
                .x_label_formatter(x.label)
                .y_label_formatter(y.label)
                .label_style(text_style(NOTE));
            mesh.max_light_lines(0)
                .bold_line_style(line_style(THIN, GRID))
                .axis_style(line_style(THIN, GREY));
            mesh.set_all_tick_mark_size(TICK * SCALE).draw()?;

            let arms = points
                .iter()
                .flat_map(|[x, y]| [[(x[0], y[1]), (x[2], y[1])], [(x[1], y[0]), (x[1], y[2])]]);
            chart.draw_series(arms.map(|ends| PathElement::new(ends, line_style(1.4, TEAL))))?;

            let dot = |[x, y]: &Estimate| {
                [(4.6, WHITE), (4.0, TEAL)]
                    .map(|(radius, ink)| Circle::new((x[1], y[1]), radius * SCALE, fill_style(ink)))
            };
            chart.draw_series(points.iter().flat_map(dot)).map(drop)
        },
    );
}
