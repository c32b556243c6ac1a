//! Files of `power --out`: a plot of one body, or a folder with a table and a plot of every stage.

use super::sheet::{INDICES, Sheet};
use super::stages::AtRest;
use super::text;
use crate::cli::number_format::header_row;
use crate::cli::{Failure, NewFiles, Output, messages};
use crate::report::power::{PowerReport, PowerUnderChange, routes::RoutePower};
use folkmoot_base::format::whole_percent;
use folkmoot_base::power::{Estimate, Method};
use folkmoot_base::units::Money;
use folkmoot_engine::scenario::NONE;
use folkmoot_plots::{Chart, Dot, Picture};
use folkmoot_runs::folder::{csv_table, folder_and_name, refuse_results, stems};
use std::path::Path;

/// The cells of a table, the header first.
type Rows = Vec<Vec<String>>;

/// Checks the path for the plot of one body before anything is printed.
///
/// # Errors
/// If it does not end in `.svg` or `.png`, or exists and `force` is not set.
pub(crate) fn check_plot_path(path: &Path, force: bool) -> Result<NewFiles, Failure> {
    if !path.extension().is_some_and(|extension| extension == "svg" || extension == "png") {
        let found = format!("`{}`", path.display());
        return Err(Failure::wrong(
            "--out",
            &found,
            "a file that ends in .svg or .png",
            "`--out power.svg`",
        ));
    }
    let (folder, name) = folder_and_name(path);
    Ok(NewFiles::claim(
        folder,
        &[name],
        force,
        "use `--force` to overwrite it, or `--out` with another name",
    )?)
}

/// Draws the plot of weight against power for one body, and writes it as SVG or PNG.
///
/// # Errors
/// If the plot cannot be drawn or written.
pub(crate) fn write_plot(
    sheet: &Sheet,
    path: &Path,
    claim: &NewFiles,
    command: &str,
) -> Result<(), Failure> {
    let drawing = seat_plot(sheet, "Weight and power", command).draw()?;
    let bytes = if path.extension().is_some_and(|extension| extension == "png") {
        crate::cli::result_folders::warn_of_lacking_letters(&drawing.svg());
        drawing.png()?
    } else {
        drawing.svg()
    };
    Ok(claim.write(&[&bytes])?)
}

/// Adds the files for `folder` to the output: two tables, and a plot of every stage whose seats
/// differ in weight or power.
///
/// # Errors
/// When a run or a sweep has its results there, and when one of the files is there already, without
/// `force`.
pub(crate) fn attach_files<'r>(
    output: Output<'r>,
    PowerReport { whole_way, stages, changes, .. }: &'r PowerReport,
    folder: &Path,
    force: bool,
    command: &'r str,
) -> Result<Output<'r>, Failure> {
    refuse_results(folder)?;
    let by_stage = joined_table(stage_table(stages), changes, |change| stage_table(&change.stages));
    let by_route =
        joined_table(route_table(whole_way), changes, |change| route_table(&change.whole_way));
    let mut output = output.file("power.csv", by_stage).file("whole_way.csv", by_route);

    let altered = changes.iter().flat_map(|change| {
        change.altered[1].iter().map(|at| (&change.stages[*at], Some(&*change.under)))
    });
    let stages: Vec<_> = stages.iter().map(|stage| (stage, None)).chain(altered).collect();

    let mut unplotted = Vec::new();
    if cfg!(feature = "plots") {
        let names =
            stages.iter().map(|(stage, under)| stage.names().into_iter().chain(*under).collect());
        for ((stage, under), stem) in stages.iter().zip(stems("weight_and_power", names)) {
            let under = under.map_or_else(String::new, |change| format!(" under {change}"));
            let Ok(sheet) = &stage.found else { continue };
            if all_dots_coincide(&seat_dots(sheet)) {
                unplotted.push(format!("{} / {}{under}", stage.kind, stage.stage));
                continue;
            }
            let body = stage.body.as_deref().unwrap_or_default();
            let title = format!(
                "Weight and power: {} / {}, {} by {body}{under}",
                stage.kind, stage.stage, stage.mechanism
            );
            output = output.picture(&stem, seat_plot(sheet, &title, command));
        }
    }

    let files = output.draw();
    if !unplotted.is_empty() {
        unplotted.dedup();
        messages::say(&format!(
            "no plot for steps whose seats all have equal weight and power: {}",
            unplotted.join(", ")
        ));
    }

    let hint = "use `--force` to overwrite it, or `--out DIR` to write elsewhere";
    let claim = NewFiles::claim(
        folder,
        &files.iter().map(|(name, _)| name).collect::<Vec<_>>(),
        force,
        hint,
    )?;
    Ok(output.guarded(move || claim.check()).superseding(&["plots/weight_and_power"]))
}

/// Writes the rows of day 0 and, if changes alter them, those under each change, with a last column
/// `under` that tells them apart.
fn joined_table(
    mut rows: Rows,
    changes: &[PowerUnderChange],
    table: impl Fn(&PowerUnderChange) -> Rows,
) -> Vec<u8> {
    if !changes.is_empty() {
        rows.iter_mut()
            .enumerate()
            .for_each(|(at, row)| row.push(if at == 0 { "under" } else { NONE }.to_owned()));
    }
    for change in changes {
        rows.extend(
            table(change).into_iter().skip(1).map(|row| [row, vec![change.under.clone()]].concat()),
        );
    }
    csv_table(rows)
}

/// Returns whether all seats have the same weight and power, so that a plot would show a single
/// dot.
fn all_dots_coincide(dots: &[Dot]) -> bool {
    let numbers = |dot: &Dot| [dot.weight, dot.banzhaf.value, dot.shapley.value];
    dots.iter().all(|dot| {
        numbers(dot).iter().zip(numbers(&dots[0])).all(|(one, other)| (one - other).abs() < 1e-9)
    })
}

/// Returns a dot for every seat whose weight and power are known.
fn seat_dots(sheet: &Sheet) -> Vec<Dot<'_>> {
    let dot = |seat: usize| {
        let banzhaf = sheet.power.banzhaf.normalised.as_ref()?[seat];
        let weight = sheet.share(seat)?;
        Some(Dot {
            name: &sheet.names[seat],
            weight,
            banzhaf,
            shapley: sheet.power.shapley.index[seat],
        })
    };
    (0..sheet.names.len()).filter_map(dot).collect()
}

fn seat_plot<'s>(sheet: &'s Sheet, subject: &str, command: &'s str) -> Picture<'s> {
    let dots = seat_dots(sheet);
    let title = plot_title(&dots);
    let question = format!("{subject}: {}", sheet.rule());
    let note = text::describe_method(sheet);
    Picture { title, question, note, command, drawn: Chart::Seats(dots) }
}

/// Returns a title that names the seat whose power differs most from its weight, if any differs
/// significantly.
fn plot_title(dots: &[Dot]) -> String {
    const MIN_POWER_GAP: f64 = 0.01;
    let apart = |dot: &&Dot| (dot.banzhaf.low - dot.weight).max(dot.weight - dot.banzhaf.high);
    let most = dots
        .iter()
        .max_by(|one, other| apart(one).total_cmp(&apart(other)))
        .filter(|dot| apart(dot) > MIN_POWER_GAP);
    let Some(dot) = most else { return "Everybody has as much power as votes".to_owned() };
    let [votes, power] = [dot.weight, dot.banzhaf.value].map(whole_percent);
    format!("{} has {votes} of the votes and {power} of the power", dot.name)
}

const STAGE_COLUMNS: &str = "kind,stage,mechanism,body,group,seat,weight,weight_share,\
    banzhaf_absolute,banzhaf_absolute_low,banzhaf_absolute_high,banzhaf,banzhaf_low,banzhaf_high,\
    shapley_shubik,shapley_shubik_low,shapley_shubik_high,coleman_prevent,coleman_initiate,\
    deegan_packel,holler,johnston,banzhaf_method,shapley_method";

const ROUTE_COLUMNS: &str = "kind,cost_above,cost_at_most,team,proposer,players,method,fewest_carry,fewest_stop,group,party,\
    carries_alone,stops_alone";

/// The columns that follow the indices.
const LATER_ROUTE_COLUMNS: &str = "motion,accused,largest_payment";

/// Builds `power.csv`, with one row per stage, body and seat. An empty cell is an unknown value.
fn stage_table(stages: &[AtRest]) -> Rows {
    let mut rows = vec![header_row(STAGE_COLUMNS)];
    for stage in stages {
        let Ok(sheet) = &stage.found else { continue };
        for (seat, name) in sheet.names.iter().enumerate() {
            let group = sheet
                .groups
                .iter()
                .find(|group| group.seats.contains(&seat))
                .map_or("", |group| &group.name);
            let names = [
                &stage.kind,
                &stage.stage,
                stage.mechanism,
                stage.body.as_deref().unwrap_or_default(),
                group,
                name,
            ];
            let weight =
                [sheet.votes(sheet.weights[seat].into()), optional_cell(sheet.share(seat))];

            // Only the first three indices have columns for their intervals.
            let indices = sheet.indices(seat).map(estimate_cells);
            let indices = indices[..3]
                .iter()
                .flatten()
                .chain(indices[3..].iter().map(|[value, ..]| value))
                .cloned();
            let methods = [sheet.power.banzhaf.method, sheet.power.shapley.method].map(method_cell);

            rows.push(
                names
                    .map(str::to_owned)
                    .into_iter()
                    .chain(weight)
                    .chain(indices)
                    .chain(methods)
                    .collect(),
            );
        }
    }
    rows
}

/// Builds `whole_way.csv`, with one row per group and member of each game. An empty cell does not
/// apply or is unknown.
fn route_table(routes: &[RoutePower]) -> Rows {
    let indices = INDICES[..5]
        .iter()
        .flat_map(|name| ["", "_low", "_high"].map(|end| format!("{name}{end}")));
    let mut rows = vec![
        header_row(ROUTE_COLUMNS)
            .into_iter()
            .chain(indices)
            .chain(header_row(LATER_ROUTE_COLUMNS))
            .collect::<Vec<String>>(),
    ];

    for route in routes {
        let [above, at_most] = [route.cost.above, route.cost.at_most]
            .map(|limit| optional_cell(limit.map(Money::major)));
        let case = [
            route.kind.clone(),
            above,
            at_most,
            optional_cell(route.team.as_ref()),
            optional_cell(route.proposer.as_ref()),
        ];
        let motion = route.motion.as_ref();
        let later = [
            optional_cell(motion.map(|motion| &motion.name)),
            optional_cell(motion.and_then(|motion| motion.accused.as_ref())),
            optional_cell(route.largest_payment.map(Money::major)),
        ];

        let electing = route
            .election
            .iter()
            .flat_map(|election| &election.power)
            .map(|power| ("electors", power));
        for (players, power) in route.power.iter().map(|power| ("holders", power)).chain(electing) {
            let [carry, stop] = [&power.carry, &power.stop]
                .map(|can| optional_cell(can.is_proven.then_some(can.smallest.len())));
            let game = [players.to_owned(), method_cell(power.method), carry, stop];
            for player in power.groups.iter().chain(&power.parties) {
                let [carries, stops] =
                    [player.carries_alone, player.stops_alone].map(|can| can.to_string());
                let who =
                    [player.group.clone(), optional_cell(player.party.as_ref()), carries, stops];
                rows.push(
                    [
                        &case[..],
                        &game,
                        &who,
                        player.estimates().map(estimate_cells).as_flattened(),
                        &later,
                    ]
                    .concat(),
                );
            }
        }
    }
    rows
}

fn optional_cell(value: Option<impl ToString>) -> String {
    value.map_or_else(String::new, |value| value.to_string())
}

fn estimate_cells(estimate: Option<Estimate>) -> [String; 3] {
    estimate.map_or_else(Default::default, |Estimate { value, low, high }| {
        [value, low, high].map(|number| number.to_string())
    })
}

fn method_cell(method: Method) -> String {
    if let Method::Sampled { draws } = method {
        format!("sampled {draws}")
    } else {
        "exact".to_owned()
    }
}
