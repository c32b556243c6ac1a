//! Draws plots as SVG and PNG.
//!
//! `draw` passes a `Picture` to the module for its chart. `write_all` writes the plots of a run
//! from a `Story`, which holds the results by metric id, and `write_levers` writes the plot of a
//! sweep. Read `scenario_page` first, then `throughput` as a short example.
//!
//! Most plots give a page layout the heights of their rows and a closure that fills them. The
//! layout places the title and caption, and calls the closure with a `Canvas` and a `Frame`, or
//! rectangle, for each row. Coordinates are in points from the upper left corner. A PNG is
//! rasterised from the SVG, with embedded fonts only.
//!
//! The title states the finding and the caption its uncertainty. The command that redraws a plot is
//! stored in the file, not drawn. A metric without a value leaves a gap.
//!
//! The main files are:
//!
//! ```text
//!   power  throughput  money                                       the plots of a run
//!   run_data  titles                                               their data and titles
//!   survey  effects  prim_boxes  sensitivity  tornado  verdicts    sweeps, comparisons, analyses
//!   power_and_throughput  scatter  backstop                        several rule sets
//!   recount                                                        a voting record
//!   scenario_page  multi_scenario_page  panel  legend              shared layout
//!   lines  ribbon  small_multiples  interval_rows  trend  phases   kinds of panel
//!   power_bars  voting_power_bars  side_bars  wait_parts
//!   chart  point_labels                                            bar and scatter charts
//!   over_time  axis  labels  dashes  canvas  frame  style          drawing primitives
//!   outlines  png                                                  conversion to PNG
//! ```

mod axis;
mod backstop;
mod canvas;
mod chart;
mod courses;
mod dashes;
mod effects;
mod frame;
mod gains;
mod group_styles;
mod interval_rows;
mod labels;
mod legend;
mod lines;
mod losses;
mod money;
mod multi_scenario_page;
mod number;
mod outlines;
mod over_time;
mod panel;
mod phases;
mod png;
mod point_labels;
mod power;
mod power_and_throughput;
mod power_bars;
mod prim_boxes;
mod recount;
mod ribbon;
mod routes;
mod run_data;
mod scatter;
mod scenario_page;
mod sensitivity;
mod side_bars;
mod side_rows;
mod small_multiples;
mod style;
pub(crate) mod survey;
#[cfg(test)]
mod test_data;
mod throughput;
mod titles;
mod tornado;
mod trend;
mod verdicts;
mod voting_power_bars;
mod wait_parts;
mod weight_and_power;

pub(crate) use outlines::has_all_letters;
pub(crate) use png::from_svg as png;

pub use run_data::Story;

use self::scenario_page::Page;
use super::survey::Survey;
use super::{Arrow, Chart, Head, Picture, Plots};
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::Folder;
use rayon::ThreadPool;
use rayon::prelude::*;

/// Draws a plot as SVG, using the module for its kind of chart.
///
/// # Errors
/// When it cannot be drawn.
pub(crate) fn draw(picture: &Picture) -> Result<String, Error> {
    let head = || Head {
        name: picture.title.clone(),
        question: picture.question.clone(),
        basis: picture.note.clone(),
        command: picture.command.to_owned(),
    };

    match &picture.drawn {
        Chart::Power(sets) => scenario_page::draw(&head(), power::side_by_side(sets)),
        Chart::PowerAndThroughput(sets) => {
            let mut page = power_and_throughput::page(sets, None);
            if !picture.title.is_empty() {
                page.finding = Some(picture.title.clone());
            }
            scenario_page::draw(&head(), page)
        }
        Chart::Courses(all) => scenario_page::draw(&head(), courses::page(&picture.title, all)),
        Chart::Seats(dots) => weight_and_power::draw(picture, dots),
        Chart::Effects(effects) => {
            effects::draw(picture, &effects.iter().map(Arrow::from).collect::<Vec<_>>())
        }
        Chart::Arrows(arrows) => effects::draw(picture, arrows),
        Chart::Rights(rights) => voting_power_bars::draw(picture, rights),
        Chart::Backstop(chart) => backstop::draw(picture, chart),
        Chart::Losses(sides, rows) => losses::draw(picture, sides, rows),
        Chart::Waits(waits) => wait_parts::draw(picture, waits),
        Chart::Gains(panels) => gains::draw(picture, panels),
        Chart::Boxes(boxes) => prim_boxes::draw(picture, boxes),
        Chart::Influences(outcomes) => sensitivity::draw(picture, outcomes),
        Chart::Planes(planes) => scatter::draw(picture, planes),
        Chart::Recount(chart) => recount::draw(picture, chart),
        Chart::Routes(charts) => routes::draw(picture, charts),
        Chart::Verdicts(rows) => verdicts::draw(picture, rows),
        Chart::Tornadoes(outcomes) => tornado::draw(picture, outcomes),
    }
}

type PageBuilder = for<'s> fn(&'s Story) -> Page<'s>;

/// The plots of a run, each with its file stem.
const RUN_PLOTS: [(&str, PageBuilder); 3] =
    [("money", money::page), ("power", power::page), ("throughput", throughput::page)];

/// Draws all plots of a run into `plots/`, in parallel on `threads`.
///
/// # Errors
/// Fails if a plot cannot be drawn or written.
pub fn write_all(
    folder: &Folder,
    story: &Story,
    threads: &ThreadPool,
    plots: Plots,
) -> Result<(), Error> {
    let draw = |(name, of): &(&str, PageBuilder)| {
        let mut head = story.head();
        // Only this plot has the attack in a panel of its own.
        if *name == "money" && story.attacked.is_some() {
            head.question = "First with everybody honest, then under attack.".to_owned();
        }
        render_plots(plots, || scenario_page::draw(&head, of(story)).map(Some))
    };
    let all: Vec<Result<Files, Error>> =
        threads.install(|| RUN_PLOTS.par_iter().map(draw).collect());
    // A plot that fails does not keep the others from being written.
    RUN_PLOTS
        .iter()
        .zip(all)
        .map(|((name, _), files)| write_files(folder, name, files?))
        .fold(Ok(()), Result::and)
}

/// Writes the plot of the effects of a sweep's levers, if it fits on a page.
///
/// # Errors
/// Fails if the plot cannot be drawn or written.
pub fn write_levers(folder: &Folder, survey: &Survey, plots: Plots) -> Result<(), Error> {
    write_files(folder, "levers", render_plots(plots, || survey::levers(survey))?)
}

/// The extension and content of each file of a plot; `None` for one that is not wanted.
type Files = [(&'static str, Option<Vec<u8>>); 2];

fn render_plots(
    plots: Plots,
    draw: impl FnOnce() -> Result<Option<String>, Error>,
) -> Result<Files, Error> {
    let svg = if plots == Plots::None { None } else { draw()? };
    let png = svg.as_deref().filter(|_| plots == Plots::All).map(png::from_svg).transpose()?;
    Ok([("png", png), ("svg", svg.map(String::into_bytes))])
}

/// Writes the files of a plot, and removes those that are not wanted: they would show the results
/// from before the folder was extended.
fn write_files(folder: &Folder, name: &str, files: Files) -> Result<(), Error> {
    files.into_iter().try_for_each(|(extension, content)| {
        let name = format!("plots/{name}.{extension}");
        content.map_or_else(|| folder.remove(&name), |content| folder.write(&name, &content))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_runs::folder::Counts;

    #[test]
    #[ignore = "gate"]
    fn pictures_are_drawn_of_few_and_many_groups_and_of_no_one_and_many_runs() {
        for (groups, runs, money) in
            [(1, 40, true), (7, 40, true), (12, 40, true), (40, 1, false), (5, 0, false)]
        {
            let scenario = test_data::with_groups(groups);
            let counts = Counts { ok: runs, ..Counts::default() };
            let (findings, spreads) = test_data::found(&scenario, runs, money);
            let story =
                Story::new(&scenario, "folkmoot run x.toml --seed 7", counts, &findings, &spreads);

            for (name, of) in RUN_PLOTS {
                let svg = scenario_page::draw(&story.head(), of(&story))
                    .unwrap_or_else(|error| panic!("{name}: {error}"));
                assert!(
                    svg.contains(&(scenario.display_name() + ": "))
                        && svg.contains("--seed 7")
                        && !svg.contains("NaN"),
                    "{name}"
                );
                assert!(canvas::fits_page(&svg), "{name} of {groups} groups");
                let dots = png::from_svg(&svg).unwrap_or_else(|error| panic!("{name}: {error}"));
                assert!(dots.starts_with(b"\x89PNG"));
            }
        }
    }
}
