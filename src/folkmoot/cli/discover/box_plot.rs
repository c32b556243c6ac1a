//! Prepares the plot of the boxes that `discover` found.

use crate::report::{DiscoveryReport, discovery::inputs, number_format::prefixed};
use folkmoot_base::discovery::{FinalBox, InputValues, Limit};
use folkmoot_base::format::percent;
use folkmoot_base::text::capital;
use folkmoot_plots::{Chart, Peel, Picture, Region, Side, Spot};
use folkmoot_runs::tables::{Axis, Levels, scale};

/// Prepares the plot of at least one box; `command` goes into its caption.
pub(crate) fn picture<'t>(report: &DiscoveryReport, command: &'t str) -> Picture<'t> {
    let sample = format!(
        "{}: {} runs at {} points",
        report.tables.about.name, report.all.runs, report.all.points
    );
    let note = format!(
        "{sample}, {} of them held back. Limits with p above 5 % are dropped.",
        report.n_held_out
    );
    let regions = report
        .found
        .boxes
        .iter()
        .enumerate()
        .map(|(at, found)| box_region(report, at, found))
        .collect();
    Picture {
        title: plot_title(report),
        question: String::new(),
        note,
        command,
        drawn: Chart::Boxes(regions),
    }
}

/// Compares the share of cases in the first box with that of all runs.
fn plot_title(report: &DiscoveryReport) -> String {
    let mut in_words = Vec::new();
    for comparison in &report.condition.comparisons {
        let id = report.tables.metrics[comparison.metric].id.as_str();
        in_words.push(comparison.shown.replacen(id, &folkmoot_engine::metrics::name(id), 1));
    }
    let condition = capital(&in_words.join(" and "));

    let percent = |density: Option<f64>| density.map_or_else(|| "none".to_owned(), percent);
    let everywhere = percent(report.all.density());
    let first = &report.found.boxes[0];
    // The hold-out set gives the unbiased estimate.
    let inside =
        first.held.as_ref().and_then(|held| held.inside.density()).or(Some(first.step.density));
    format!("{condition}: {} of the runs in box 1, {everywhere} of all", percent(inside))
}

fn box_region(report: &DiscoveryReport, at: usize, found: &FinalBox) -> Region {
    let way = found.steps.iter().enumerate().map(|(number, step)| {
        let held = found.held.as_ref().and_then(|held| {
            let inside = held.steps[number];
            Some((inside.hits as f64 / held.all.hits.max(1) as f64, inside.density()?))
        });
        Peel { coverage: step.coverage, density: step.density, held }
    });

    let held =
        found.held.as_ref().and_then(|held| Some((held.coverage()?, held.inside.density()?)));
    let end = Peel { coverage: found.step.coverage, density: found.step.density, held };
    let back = |of: fn((f64, f64)) -> f64| {
        held.map_or_else(String::new, |held| {
            format!(" ({} on points that the search did not see)", percent(of(held)))
        })
    };

    Region {
        words: format!("Box {}: {}", at + 1, report.describe_box(&found.bounds, |axis| &axis.name)),
        note: format!(
            "Density: {} of the runs inside are cases{}. Coverage: {} of all cases are inside{}, with {} of all runs.",
            percent(end.density),
            back(|(_, density)| density),
            percent(end.coverage),
            back(|(coverage, _)| coverage),
            percent(found.step.mass)
        ),
        way: way.collect(),
        chosen: found.chosen,
        end,
        plane: scatter_plane(report, at),
    }
}

/// Returns the axes and points of a box's scatter plot, over the two inputs whose limits are most
/// significant. If only one input has a limit, the first free input is the second axis.
fn scatter_plane(report: &DiscoveryReport, at: usize) -> Option<([Side; 2], Vec<Spot>)> {
    let before = &report.found.boxes[..at];
    let found = &report.found.boxes[at];
    let mut ranked = found.restrictions.clone();
    ranked.sort_by(|a, b| a.p.total_cmp(&b.p).then(a.input.cmp(&b.input)));
    let limited = ranked.iter().map(|limit| limit.input);
    let others = (0..report.search_space.axes.len())
        .filter(|input| ranked.iter().all(|limit| limit.input != *input));
    let shown: Vec<usize> = limited.chain(others).take(2).collect();
    let &[a, b] = shown.as_slice() else { return None };

    let cases = &report.search_space.cases;
    let side = |input: usize| {
        let axis = report.axis(input);
        let order = class_order(axis, &found.bounds.0[input]);
        (plot_axis(axis, &found.bounds.0[input], &order), order)
    };
    let [(one, one_order), (other, other_order)] = [a, b].map(side);

    let place = |input: usize, order: &[usize], point: usize| {
        let axis = report.axis(input);
        match &cases.inputs[input].values {
            InputValues::Numbers(numbers) => scale(axis).0 * numbers[point],
            InputValues::Classes { of, .. } => {
                order.iter().position(|class| *class == of[point]).unwrap_or(0) as f64
            }
        }
    };

    let spot = |point: usize| {
        let beside = found.bounds.with(a, Limit::Free).with(b, Limit::Free);
        Spot {
            at: [place(a, &one_order, point), place(b, &other_order, point)],
            share: cases.hits[point] as f64 / cases.runs[point] as f64,
            inside: beside.hold(cases, point)
                && before.iter().all(|found| !found.bounds.hold(cases, point)),
        }
    };
    Some(([one, other], (0..cases.len()).map(spot).collect()))
}

/// Returns the classes of an axis in drawing order: those in the box first, so that they lie
/// together.
fn class_order(axis: &Axis, limit: &Limit) -> Vec<usize> {
    let inside = |class: &usize| matches!(limit, Limit::Among(wanted) if wanted[*class]);
    let (first, rest): (Vec<usize>, Vec<usize>) = (0..axis.cells.len()).partition(inside);
    first.into_iter().chain(rest).collect()
}

fn plot_axis(axis: &Axis, limit: &Limit, order: &[usize]) -> Side {
    let (factor, suffix) = scale(axis);
    let name = axis.name.clone() + &prefixed(",", suffix);
    match &axis.levels {
        Levels::Words(words, _) => {
            let inside = if let Limit::Among(wanted) = limit {
                wanted.iter().filter(|it| **it).count()
            } else {
                words.len()
            };
            let classes = order.iter().map(|&class| words[class].clone()).collect();
            Side { name, classes: Some(classes), region: (None, Some(inside as f64 - 0.5)) }
        }
        Levels::Numbers(..) => Side {
            name,
            classes: None,
            region: inputs::limit_ends(limit).map(|end| end.map(|end| factor * end)).into(),
        },
    }
}
