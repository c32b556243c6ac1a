//! Text output of `sensitivity` for a sweep: the main finding, then a table per outcome.

use crate::cli::number_format::{
    aligned_table, difference_suffix, distinct, more_line, prefixed, value,
};
use crate::report::sensitivity::{describe_finding, finding_warnings, interval_text};
use folkmoot_analysis::sensitivity::indices::{Dependence, Sensitivity};
use folkmoot_base::format;
use folkmoot_base::stats::sensitivity::{Estimate, Measure};
use folkmoot_engine::metrics::Unit;
use folkmoot_runs::plan::DesignKind;

/// The most inputs that are listed for each metric.
const MAX_LISTED_INPUTS: usize = 30;

/// Renders the analysis; `again` is the command that reproduces it.
pub(crate) fn render(answer: &Sensitivity, again: &str) -> String {
    let mut text: String =
        answer.findings.iter().map(|finding| describe_finding(answer, finding)).collect();
    warnings(answer, &answer.findings)
        .iter()
        .for_each(|warning| text += &format!("warning: {warning}\n"));
    text += &format!(
        "\n{}\n\n{} In brackets: 95 % intervals.\n",
        answer.swept.tables.about.question,
        describe_method(answer)
    );
    for finding in &answer.findings {
        text += &format!("\n{}", outcome_table(answer, finding));
    }
    text + &format!(
        "\nAll estimates are in sensitivity.csv; `folkmoot sensitivity --help` explains its columns.\nTo reproduce: {again}\n"
    )
}

/// Lists the limitations of the findings, without repeats.
pub(crate) fn warnings(answer: &Sensitivity, findings: &[Dependence]) -> Vec<String> {
    distinct(findings.iter().flat_map(|finding| finding_warnings(answer, finding)))
}

/// Names the method of the analysis, with the size of the design, the number of runs and the seed.
pub(crate) fn describe_method(answer: &Sensitivity) -> String {
    let k = answer.inputs.len();
    let runs = answer.swept.manifest.runs.total();
    let settings = answer
        .findings
        .iter()
        .filter(|finding| finding.metric.id == answer.findings[0].metric.id)
        .count();
    let (method, of) = match &answer.way {
        DesignKind::Walks(_) => ("Morris screening", "over"),
        DesignKind::Blocks => ("Sobol' indices", "of"),
        DesignKind::Given => ("PAWN and partial rank correlation", "of"),
    };
    let (size, what) = answer.size;
    let settings =
        if settings > 1 { format!(", under each of {settings} settings") } else { String::new() };
    let size = format::count(size);
    let runs = format::count(runs);
    format!(
        "{method}: {size} {what} {of} {k} inputs{settings}; {runs} runs in all, seed {}.",
        answer.swept.manifest.seed
    )
}

/// Returns the measures of a design, with their column headings. Inputs are ranked by the first.
pub(crate) fn design_measures(way: &DesignKind) -> &'static [(Measure, &'static str)] {
    const THRESHOLD: (Measure, &str) = (Measure::Floor, "threshold");
    match way {
        DesignKind::Walks(_) => {
            &[(Measure::MuStar, "mu*"), (Measure::Mu, "mu"), (Measure::Sigma, "sigma"), THRESHOLD]
        }
        DesignKind::Blocks => {
            &[(Measure::TotalOrder, "total"), (Measure::FirstOrder, "alone"), THRESHOLD]
        }
        DesignKind::Given => &[
            (Measure::Pawn, "PAWN"),
            THRESHOLD,
            (Measure::Prcc, "rank correlation"),
            (Measure::PrccFloor, "threshold"),
        ],
    }
}

/// Returns the unit of a finding's sensitivity estimates, which depends on the design.
pub(crate) fn estimate_unit(answer: &Sensitivity, finding: &Dependence) -> Unit {
    match answer.way {
        DesignKind::Walks(_) => finding.unit(),
        DesignKind::Blocks => Unit::Share,
        DesignKind::Given => Unit::Score,
    }
}

fn outcome_table(answer: &Sensitivity, finding: &Dependence) -> String {
    let unit = estimate_unit(answer, finding);
    let what = match answer.way {
        DesignKind::Walks(_) if difference_suffix(unit).is_empty() => {
            "in its unit over the whole range of an input".to_owned()
        }
        DesignKind::Walks(_) => {
            format!("{} over the whole range of an input", difference_suffix(unit).trim())
        }
        DesignKind::Blocks => "% of its variance".to_owned(),
        DesignKind::Given => "PAWN from 0 to 1, rank correlation from -1 to 1".to_owned(),
    };
    let at = prefixed(", where ", &finding.at);

    let columns = design_measures(&answer.way);
    let (all, parts) = answer.size;
    // Where not all have values, inputs may rest on other numbers of them.
    let n = |input: usize| finding.of(Some(input), columns[0].0).map_or(0, |estimate| estimate.n);
    let counted = finding.ranking.iter().any(|input| n(*input) < all);
    let mut rows = vec![vec!["input".to_owned()]];
    rows[0].extend(counted.then(|| parts.to_owned()));
    rows[0].extend(columns.iter().map(|(_, word)| (*word).to_owned()));

    for &input in finding.ranking.iter().take(MAX_LISTED_INPUTS) {
        let with_interval =
            |estimate: &Estimate| value(unit, estimate.value) + &interval_text(unit, estimate);
        let cell = |(measure, _): &(Measure, &str)| {
            finding.of(Some(input), *measure).map_or_else(String::new, with_interval)
        };
        let mut row = vec![answer.inputs[input].short.clone()];
        row.extend(counted.then(|| n(input).to_string()));
        row.extend(columns.iter().map(cell));
        if let (None, Some(last)) = (finding.told(input), row.last_mut()) {
            *last += "  not significant";
        }
        rows.push(row);
    }

    let more = more_line(finding.ranking.len(), MAX_LISTED_INPUTS, "more");
    format!(
        "{}{at}: {what}\n{}{more}{}",
        finding.metric.id,
        aligned_table(rows),
        noise_note(finding)
    )
}

/// States the share of the variance that is simulation noise.
fn noise_note(finding: &Dependence) -> String {
    let share = |measure| {
        let estimate = finding.of(None, measure)?;
        // With few runs, the estimate can exceed the whole.
        if estimate.value >= 1.0 {
            return Some("nearly all".to_owned());
        }
        Some(value(Unit::Share, estimate.value) + " %" + &interval_text(Unit::Share, estimate))
    };
    let (Some(runs), Some(means)) = (share(Measure::DiceShare), share(Measure::NoiseShare)) else {
        return "Simulation noise cannot be estimated from one run per point; try `--replicates 10`.\n".to_owned();
    };
    format!(
        "Simulation noise accounts for {runs} of the variance of single runs and {means} of the variance between design \
         points.\n"
    )
}
