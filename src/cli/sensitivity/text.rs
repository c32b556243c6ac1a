//! Text output of `sensitivity` for a sweep: the main finding, then a table per outcome.

use crate::cli::finding::missing;
use crate::cli::number_format::{aligned, apart, behind, once, value};
use crate::experiment::sensitivity::{Dependence, Sensitivity};
use crate::metrics::Unit;
use crate::plan::Way;
use crate::stats::sensitivity::{Estimate, Measure};
use crate::story::words::list;

/// Inputs that are listed of each outcome.
const LISTED: usize = 30;

/// The whole.
pub fn in_words(answer: &Sensitivity, again: &str) -> String {
    let mut text: String = answer.findings.iter().map(|finding| sentence(answer, finding)).collect();
    warnings(answer, &answer.findings).iter().for_each(|warning| text += &format!("warning: {warning}\n"));
    text += &format!("\n{}\n\n{} In brackets: 95 % intervals.\n", answer.swept.tables.about.question, rests_on(answer));
    for finding in &answer.findings {
        text += &format!("\n{}", table(answer, finding));
    }
    text + &format!(
        "\nAll estimates are in sensitivity.csv; `folkmoot sensitivity --help` explains its columns.\nTo reproduce: {again}\n"
    )
}

/// The answer in one line.
pub fn sentence(answer: &Sensitivity, finding: &Dependence) -> String {
    let told: Vec<(usize, &Estimate)> = finding.ranking.iter().filter_map(|&input| Some((input, finding.told(input)?))).collect();
    let (n, id, at) = (answer.inputs.len(), &finding.metric.id, place(finding));
    let Some((first, estimate)) = told.first() else {
        let most = finding.estimates.iter().filter(|estimate| estimate.measure.ranks()).map(|estimate| estimate.n).max();
        return match most {
            None if finding.runs[0] < finding.runs[1] => {
                format!("{id}{at}: too few {} have values to estimate its sensitivity\n", answer.size.1)
            }
            _ => format!("{id}{at} depends significantly on none of the {n} inputs{}\n", part(answer, most)),
        };
    };
    // Inputs that move together are named once.
    let named =
        |place: usize| finding.fellows(told[place].0).any(|other| told[..place].iter().any(|(before, _)| *before == other));
    let then: Vec<String> =
        (1..told.len()).filter(|&place| !named(place)).take(2).map(|at| name(answer, finding, told[at].0)).collect();
    let then = if then.is_empty() { String::new() } else { format!("; then on {}", then.join(" and ")) };
    let rest = match n - told.len() {
        0 => String::new(),
        1 => format!("; 1 of {n} inputs has no significant effect"),
        silent => format!("; {silent} of {n} inputs have no significant effect"),
    };
    let best = amount(finding, estimate) + &part(answer, Some(estimate.n));
    format!("{id}{at} depends most on {}: {best}{then}{rest}\n", name(answer, finding, *first))
}

/// The setting of the axes that stay.
fn place(finding: &Dependence) -> String {
    if finding.at.is_empty() { String::new() } else { format!(", where {},", finding.at) }
}

/// An input, with those that move together with it.
fn name(answer: &Sensitivity, finding: &Dependence, input: usize) -> String {
    let fellows: Vec<&str> = finding.fellows(input).map(|other| answer.inputs[other].short.as_str()).collect();
    let with = if fellows.is_empty() { String::new() } else { format!(" with {}", fellows.join(" and ")) };
    answer.inputs[input].short.clone() + &with
}

/// How many walks, samples or points have values, where not all do.
fn part(answer: &Sensitivity, n: Option<usize>) -> String {
    let (all, what) = answer.size;
    n.filter(|n| *n < all).map_or_else(String::new, |n| format!(" in {n} of {all} {what}"))
}

/// What the numbers of findings do not show, each said once.
pub fn warnings(answer: &Sensitivity, findings: &[Dependence]) -> Vec<String> {
    once(findings.iter().flat_map(|finding| of_finding(answer, finding)))
}

/// What the numbers of a finding do not show.
pub fn of_finding(answer: &Sensitivity, finding: &Dependence) -> Vec<String> {
    let together = |group: &Vec<usize>| {
        let names: Vec<String> = group.iter().map(|&input| answer.inputs[input].short.clone()).collect();
        let mind = "their effects cannot be separated, and each one's rank correlation is that of the whole group";
        format!("{} vary together: {mind}", list(&names))
    };
    let of = format!("{}{}", finding.metric.id, place(finding));
    // A regression needs more points than inputs.
    let least = answer.inputs.len() + 3;
    let n = finding.estimates.iter().find(|estimate| estimate.measure == Measure::Pawn).map(|estimate| estimate.n);
    let few = n.filter(|n| *n < least).map(|n| format!("{of} has a value at {n} points: rank correlations need {least}"));
    let is_tested = finding.ranking.iter().all(|input| finding.of(Some(*input), Measure::Floor).is_some());
    let untested =
        (!is_tested).then(|| format!("with one run per point, effects on {of} cannot be distinguished from simulation noise"));
    missing(&of, finding.runs, "").into_iter().chain(untested).chain(few).chain(finding.together.iter().map(together)).collect()
}

/// What tells an input from chance.
fn amount(finding: &Dependence, estimate: &Estimate) -> String {
    let unit = finding.unit();
    match estimate.measure {
        Measure::MuStar => format!("{}{} over its range{}", value(unit, estimate.value), apart(unit), interval(unit, estimate)),
        Measure::TotalOrder => {
            format!("{} % of the variance{}", value(Unit::Share, estimate.value), interval(Unit::Share, estimate))
        }
        Measure::Pawn => format!("{} of 1 by PAWN{}", value(Unit::Score, estimate.value), interval(Unit::Score, estimate)),
        _ => format!("rank correlation {}{}", value(Unit::Score, estimate.value), interval(Unit::Score, estimate)),
    }
}

fn interval(unit: Unit, estimate: &Estimate) -> String {
    let shown = |(low, high)| format!(" ({} to {})", value(unit, low), value(unit, high));
    estimate.interval.map_or_else(String::new, shown)
}

/// The method, and how many rows.
pub fn rests_on(answer: &Sensitivity) -> String {
    let (k, runs) = (answer.inputs.len(), answer.swept.manifest.runs.total());
    let lots = answer.findings.iter().filter(|finding| finding.metric.id == answer.findings[0].metric.id).count();
    let (method, of) = match &answer.way {
        Way::Walks(_) => ("Morris screening", "over"),
        Way::Blocks => ("Sobol' indices", "of"),
        Way::Given => ("PAWN and partial rank correlation", "of"),
    };
    let (size, what) = answer.size;
    let lots = if lots > 1 { format!(", under each of {lots} settings") } else { String::new() };
    format!("{method}: {size} {what} {of} {k} inputs{lots}; {runs} runs in all, seed {}.", answer.swept.manifest.seed)
}

/// The measures of a way to look, with the words above their columns; inputs are ranked by the first.
pub fn shown(way: &Way) -> &'static [(Measure, &'static str)] {
    const CHANCE: (Measure, &str) = (Measure::Floor, "noise");
    match way {
        Way::Walks(_) => &[(Measure::MuStar, "mu*"), (Measure::Mu, "mu"), (Measure::Sigma, "sigma"), CHANCE],
        Way::Blocks => &[(Measure::TotalOrder, "total"), (Measure::FirstOrder, "alone"), CHANCE],
        Way::Given => &[(Measure::Pawn, "PAWN"), CHANCE, (Measure::Prcc, "rank correlation"), (Measure::PrccFloor, "noise")],
    }
}

/// What estimates are in.
pub fn unit(answer: &Sensitivity, finding: &Dependence) -> Unit {
    match answer.way {
        Way::Walks(_) => finding.unit(),
        Way::Blocks => Unit::Share,
        Way::Given => Unit::Score,
    }
}

fn table(answer: &Sensitivity, finding: &Dependence) -> String {
    let unit = unit(answer, finding);
    let what = match answer.way {
        Way::Walks(_) => format!(
            "{} over the whole range of an input",
            Some(apart(unit).trim()).filter(|word| !word.is_empty()).unwrap_or("in its unit")
        ),
        Way::Blocks => "% of its variance".to_owned(),
        Way::Given => "PAWN from 0 to 1, rank correlation from -1 to 1".to_owned(),
    };
    let at = behind(", where ", &finding.at);
    let (columns, (all, parts)) = (shown(&answer.way), answer.size);
    // Where not all have values, inputs may rest on other numbers of them.
    let n = |input: usize| finding.of(Some(input), columns[0].0).map_or(0, |estimate| estimate.n);
    let counted = finding.ranking.iter().any(|input| n(*input) < all);
    let mut rows = vec![vec!["input".to_owned()]];
    rows[0].extend(counted.then(|| parts.to_owned()));
    rows[0].extend(columns.iter().map(|(_, word)| (*word).to_owned()));
    for &input in finding.ranking.iter().take(LISTED) {
        let cell = |(measure, _): &(Measure, &str)| {
            finding
                .of(Some(input), *measure)
                .map_or_else(String::new, |estimate| format!("{}{}", value(unit, estimate.value), interval(unit, estimate)))
        };
        let mut row = vec![answer.inputs[input].short.clone()];
        row.extend(counted.then(|| n(input).to_string()));
        row.extend(columns.iter().map(cell));
        if let (None, Some(last)) = (finding.told(input), row.last_mut()) {
            *last += "  not significant";
        }
        rows.push(row);
    }
    let mut text = format!("{}{at}: {what}\n{}", finding.metric.id, aligned(rows));
    if finding.ranking.len() > LISTED {
        text += &format!("and {} more\n", finding.ranking.len() - LISTED);
    }
    text + &dice(finding)
}

/// What the dice make of it.
fn dice(finding: &Dependence) -> String {
    let share = |measure| {
        finding.of(None, measure).map(|estimate| value(Unit::Share, estimate.value) + " %" + &interval(Unit::Share, estimate))
    };
    let (Some(runs), Some(means)) = (share(Measure::DiceShare), share(Measure::NoiseShare)) else {
        return "Simulation noise cannot be estimated from one run per point; try `--replicates 10`.\n".to_owned();
    };
    format!(
        "Simulation noise accounts for {runs} of the variance of single runs and {means} of the variance between design \
         points.\n"
    )
}
