//! Prepares the plot of a sensitivity analysis.

use super::text;
use crate::cli::number_format::{difference_suffix, display_factor, prefixed};
use folkmoot_analysis::sensitivity::indices::{Dependence, Sensitivity};
use folkmoot_base::stats::sensitivity::Measure;
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::name;
use folkmoot_plots::{Chart, Influence, Picture, Ranking, RankingDetail};
use folkmoot_runs::plan::DesignKind;

/// The most metrics that get a panel in the plot.
const MAX_PLOTTED_OUTCOMES: usize = 6;

/// Prepares the plot; `again` is the command that reproduces it.
pub(crate) fn picture<'a>(answer: &'a Sensitivity, again: &'a str) -> Picture<'a> {
    let drawn = &answer.findings[..answer.findings.len().min(MAX_PLOTTED_OUTCOMES)];
    let more = answer.findings.len() - drawn.len();
    let more =
        if more > 0 { format!(" {more} more stand in sensitivity.csv.") } else { String::new() };
    let warnings: String = text::warnings(answer, drawn)
        .iter()
        .map(|warning| format!(" Mind that {warning}."))
        .collect();
    let note = text::describe_method(answer) + &more + &warnings;
    let drawn =
        Chart::Influences(drawn.iter().map(|finding| outcome_panel(answer, finding)).collect());
    Picture {
        title: plot_title(answer),
        question: answer.swept.tables.about.question.clone(),
        note,
        command: again,
        drawn,
    }
}

/// Returns a title that names the strongest input of the first metric that has a significant one.
fn plot_title(answer: &Sensitivity) -> String {
    let strongest = |finding: &Dependence| {
        finding.ranking.iter().copied().find(|input| finding.told(*input).is_some())
    };
    let finding = answer
        .findings
        .iter()
        .find(|finding| strongest(finding).is_some())
        .unwrap_or(&answer.findings[0]);
    let metric = capital(&name(&finding.metric.id));
    strongest(finding).map_or_else(
        || format!("{metric}: none of {} inputs can be told from chance", answer.inputs.len()),
        |input| format!("{metric}: depends most on ‘{}’", answer.inputs[input].name),
    )
}

fn outcome_panel(
    answer: &Sensitivity,
    finding: &Dependence,
) -> (Ranking<Influence>, Option<RankingDetail>) {
    let factor = display_factor(text::estimate_unit(answer, finding));
    let unit = prefixed(", ", difference_suffix(finding.unit()).trim());
    let is_significant = |input: usize| finding.told(input).is_some();

    // Where there is no room for all inputs, those without an effect are left out first.
    let mut order = finding.ranking.clone();
    order.sort_by_key(|input| !is_significant(*input));

    let dots = |measure: Measure, floor: Option<Measure>| {
        let of = |input: &usize| {
            let estimate = finding.of(Some(*input), measure)?;
            let floor = floor
                .and_then(|floor| finding.of(Some(*input), floor))
                .map(|floor| factor * floor.value);
            let name = answer.inputs[*input].name.clone();
            let interval = estimate.interval.map(|(low, high)| (factor * low, factor * high));
            let value = factor * estimate.value;
            Some(Influence { name, value, interval, floor, is_significant: is_significant(*input) })
        };
        order.iter().filter_map(of).collect::<Vec<Influence>>()
    };
    let rows = dots(text::design_measures(&answer.way)[0].0, Some(Measure::Floor));
    let (what, beside) = match answer.way {
        DesignKind::Walks(_) => {
            let spread = |input: &usize| {
                let [size, spread] = [Measure::MuStar, Measure::Sigma]
                    .map(|measure| finding.of(Some(*input), measure));
                Some((
                    answer.inputs[*input].name.clone(),
                    factor * size?.value,
                    factor * spread?.value,
                ))
            };
            let spreads: Vec<(String, f64, f64)> =
                finding.ranking.iter().filter_map(spread).collect();
            let beside = RankingDetail::Spread(
                format!("spread of the effects (sigma{unit}): bends, or depends on others"),
                spreads,
            );
            (format!("mean size of the effect over the whole range (mu*{unit})"), beside)
        }
        DesignKind::Blocks => {
            let alone = RankingDetail::Dots(
                "% of the variance, alone (first order)".to_owned(),
                dots(Measure::FirstOrder, None),
            );
            ("% of the variance, with others (total order)".to_owned(), alone)
        }
        DesignKind::Given => {
            let rank = dots(Measure::Prcc, Some(Measure::PrccFloor));
            let beside =
                RankingDetail::Dots("partial rank correlation, others held".to_owned(), rank);
            ("distance between distributions (PAWN)".to_owned(), beside)
        }
    };
    let there = match &beside {
        RankingDetail::Dots(_, dots) => !dots.is_empty(),
        RankingDetail::Spread(_, spreads) => !spreads.is_empty(),
    };
    let note = prefixed("where ", &finding.at);
    let heading = capital(&name(&finding.metric.id));
    (Ranking { heading, note, what, rows }, there.then_some(beside))
}
