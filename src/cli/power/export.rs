//! Files of `power --out`: a plot of one body, or a folder with a table and a plot of every stage.

use super::route_power::WholeWay;
use super::sheet::Sheet;
use super::stages::AtRest;
use super::{route_text, text};
use crate::cli::number_format::header;
use crate::cli::{Failure, Output, messages};
use crate::export::{Chart, Dot, Picture};
use crate::folder::{refuse_old, refuse_results, stems, write_new};
use folkmoot_base::format::whole_percent;
use std::path::Path;

/// Refuses a place for the picture of one body before it is drawn.
///
/// # Errors
/// A name that is neither of the two kinds of picture, and a file that is there already.
pub fn refuse(path: &Path, force: bool) -> Result<(), Failure> {
    if is_png(path).is_none() {
        let found = format!("`{}`", path.display());
        return Err(Failure::wrong("--out", &found, "a file that ends in .svg or .png", "`--out power.svg`"));
    }
    Ok(refuse_old(path, force, "use `--force` to overwrite it, or `--out` with another name")?)
}

/// Draws one body.
///
/// # Errors
/// When it cannot be drawn, and what the machine refuses.
pub fn one_picture(sheet: &Sheet, path: &Path, command: &str) -> Result<(), Failure> {
    let drawing = portrait(sheet, "Weight and power", command).draw()?;
    let bytes = if is_png(path) == Some(true) { drawing.png()? } else { drawing.svg() };
    Ok(write_new(path, &bytes)?)
}

/// Which of the two kinds of picture a name asks for, if any.
fn is_png(path: &Path) -> Option<bool> {
    match path.extension()?.to_str()? {
        "png" => Some(true),
        "svg" => Some(false),
        _ => None,
    }
}

/// Adds what goes into the folder: two tables, and a picture of every stage in which some seats have more power than others.
///
/// # Errors
/// When a run or a sweep has its results there, and when one of the files is there already, without `force`.
pub fn attach<'r>(
    output: Output<'r>,
    (whole, stages): (&[WholeWay], &'r [AtRest]),
    folder: &Path,
    force: bool,
    command: &'r str,
) -> Result<Output<'r>, Failure> {
    refuse_results(folder)?;
    let mut output = output.file("power.csv", table(stages)).file("whole_way.csv", route_text::table(whole));
    let mut alike = Vec::new();
    if cfg!(feature = "plots") {
        for (stage, stem) in stages.iter().zip(stems("weight_and_power", stages.iter().map(AtRest::names))) {
            let Ok(sheet) = &stage.found else { continue };
            if is_alike(&dots(sheet)) {
                alike.push(format!("{} / {}", stage.kind, stage.stage));
                continue;
            }
            let body = stage.body.as_deref().unwrap_or_default();
            let title = format!("Weight and power: {} / {}, {} by {body}", stage.kind, stage.stage, stage.mechanism);
            output = output.picture(&stem, portrait(sheet, &title, command));
        }
    }
    let files = output.draw();
    if !alike.is_empty() {
        alike.dedup();
        messages::say(&format!("no plot for stages whose seats all have equal weight and power: {}", alike.join(", ")));
    }
    let hint = "use `--force` to overwrite it, or `--out DIR` to write elsewhere";
    files.iter().try_for_each(|(name, _)| refuse_old(&folder.join(name), force, hint))?;
    Ok(output)
}

/// Whether a picture would have a single dot.
fn is_alike(dots: &[Dot]) -> bool {
    let numbers = |dot: &Dot| [dot.weight, dot.banzhaf.value, dot.shapley.value];
    dots.iter().all(|dot| numbers(dot).iter().zip(numbers(&dots[0])).all(|(one, other)| (one - other).abs() < 1e-9))
}

/// A dot for every seat of which weight and power are known.
fn dots(sheet: &Sheet) -> Vec<Dot<'_>> {
    let dot = |seat: usize| {
        let banzhaf = sheet.power.banzhaf.normalised.as_ref()?[seat];
        let weight = sheet.share(seat)?;
        Some(Dot { name: &sheet.names[seat], weight, banzhaf, shapley: sheet.power.shapley.index[seat] })
    };
    (0..sheet.names.len()).filter_map(dot).collect()
}

fn portrait<'s>(sheet: &'s Sheet, subject: &str, command: &'s str) -> Picture<'s> {
    let dots = dots(sheet);
    let (title, question, note) = (title(&dots), format!("{subject}: {}", sheet.rule()), text::method(sheet));
    Picture { title, question, note, command, drawn: Chart::Seats(dots) }
}

/// Whose power differs most from its weight, if that is surely so.
fn title(dots: &[Dot]) -> String {
    const NOTICED: f64 = 0.01;
    let apart = |dot: &&Dot| (dot.banzhaf.low - dot.weight).max(dot.weight - dot.banzhaf.high);
    let most = dots.iter().max_by(|one, other| apart(one).total_cmp(&apart(other))).filter(|dot| apart(dot) > NOTICED);
    let Some(dot) = most else { return "Everybody has as much power as votes".to_owned() };
    let [votes, power] = [dot.weight, dot.banzhaf.value].map(whole_percent);
    format!("{} has {votes} of the votes and {power} of the power", dot.name)
}

const COLUMNS: &str = "kind,stage,mechanism,body,group,seat,weight,weight_share,\
    banzhaf_absolute,banzhaf_absolute_low,banzhaf_absolute_high,banzhaf,banzhaf_low,banzhaf_high,\
    shapley_shubik,shapley_shubik_low,shapley_shubik_high,coleman_prevent,coleman_initiate,\
    deegan_packel,holler,johnston,banzhaf_method,shapley_method";

/// One row per stage, body and seat; an empty cell is a number that is not known.
fn table(stages: &[AtRest]) -> Vec<u8> {
    let mut rows = vec![header(COLUMNS)];
    for stage in stages {
        let Ok(sheet) = &stage.found else { continue };
        let head = [&stage.kind, &stage.stage, stage.mechanism, stage.body.as_deref().unwrap_or_default()];
        rows.extend((0..sheet.names.len()).map(|seat| head.map(str::to_owned).into_iter().chain(row(sheet, seat)).collect()));
    }
    crate::folder::csv_table(rows)
}

fn row(sheet: &Sheet, seat: usize) -> Vec<String> {
    let group = sheet.groups.iter().find(|group| group.seats.contains(&seat));
    let number = |value: Option<f64>| value.map_or_else(String::new, |value| value.to_string());
    let (coalitions, orders) = sheet.draws().unwrap_or_default();
    let method = |draws: Option<u32>| draws.map_or_else(|| "exact".to_owned(), |draws| format!("sampled {draws}"));
    let mut cells = vec![
        group.map_or_else(String::new, |group| group.name.clone()),
        sheet.names[seat].clone(),
        sheet.votes(sheet.weights[seat].into()),
        number(sheet.share(seat)),
    ];
    let indices = sheet.indices(seat);
    let (with_interval, others) = indices.split_at(3);
    for index in with_interval {
        cells.extend([index.map(|index| index.value), index.map(|index| index.low), index.map(|index| index.high)].map(number));
    }
    cells.extend(others.iter().map(|index| number(index.map(|index| index.value))));
    cells.extend([coalitions, orders].map(method));
    cells
}
