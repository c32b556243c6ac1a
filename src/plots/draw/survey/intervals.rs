//! Plots a row per setting: mean, interval, and bands containing most runs.

use super::{
    Page, better_direction_text, legend, notation, notation_and_suffix, panel_heading, title,
};
use crate::draw::canvas::wrap_text;
use crate::draw::interval_rows::{self, Span, ValueAxis};
use crate::draw::legend::LegendSymbol;
use crate::draw::panel;
use crate::draw::style::{AMBER, GREY, NOTE, PALE, TEAL};
use crate::survey::THEFTS;
use crate::survey::{Response, SAMPLED, Survey};
use folkmoot_base::sort::StableSort;

/// Returns the page with a row for each setting; `None` if there is nothing to draw, or there are
/// too many settings to show one by one.
pub(crate) fn page(survey: &Survey) -> Option<Page<'_>> {
    let n = survey.settings.len();
    let metrics = survey.plotted_metrics();
    if n > SAMPLED || n == 0 || metrics.is_empty() {
        return None;
    }

    let heights = metrics
        .iter()
        .map(|_| panel::row(interval_rows::height(n.min(interval_rows::MAX_ROWS))))
        .collect();

    let order = match (survey.levers.len(), n > interval_rows::MAX_ROWS) {
        (0 | 1, _) => "",
        (_, false) => " The best first.",
        (_, true) => " The twelve best, the best first.",
    };
    let grey = " Grey dots are clearly worse than the best.";
    let grey = if n > 1 { grey } else { "" };
    let rows = if n > 1 { format!(" Rows: {}.", survey.names()) } else { String::new() };
    let notes = format!("{}{rows}{order}{grey}", survey.means_caption());
    let signs = legend(survey, [LegendSymbol::Interval, LegendSymbol::Half, LegendSymbol::Most]);

    Some(Page::with_title(&title(survey), signs, notes, heights, move |canvas, rows| {
        for (seen, row) in metrics.iter().zip(rows) {
            let note = one_line(&seen.measure.definition, row.right - row.left);
            let room = panel::add_heading(canvas, *row, &panel_heading(seen), &note);
            let (_, unit) = notation_and_suffix(seen.measure.unit);
            let across = ValueAxis {
                measure: notation(seen),
                unit,
                what: better_direction_text(seen),
                why: "no run has a value",
            };
            interval_rows::draw(canvas, room, &ranked_interval_rows(survey, seen), &across);
        }
    }))
}

/// Returns as much of a definition as fits in a line, up to the end of a sentence or a clause;
/// empty if neither fits.
fn one_line(definition: &str, width: f64) -> String {
    match &wrap_text(definition, width, NOTE)[..] {
        [first, _, ..] => {
            let line = format!("{first} ");
            let whole = line.rsplit_once(". ").or_else(|| line.rsplit_once("; "));
            whole.map(|(start, _)| format!("{start}.")).unwrap_or_default()
        }
        _ => definition.to_owned(),
    }
}

/// Returns a metric's rows, up to the number that fit. The best setting comes first if there are
/// several levers and the metric has a better side; otherwise the settings keep their order.
fn ranked_interval_rows(survey: &Survey, seen: &Response) -> Vec<Span> {
    let n = survey.settings.len();
    let mut order: Vec<usize> = (0..n).collect();

    // Among thefts, the loss ranks the rows of every panel: a short wait makes no theft the best.
    let is_theft = |it: &&Response| THEFTS.contains(&it.measure.id.as_str());
    let theft = survey.metrics.iter().find(is_theft).filter(|_| !survey.honest_settings.is_empty());
    let ranking = theft.filter(|_| survey.honest_settings.len() < n).unwrap_or(seen);
    if let (true, Some(more)) = (survey.levers.len() > 1, ranking.measure.better.more()) {
        let score = |setting: &usize| {
            ranking.sights[*setting].summary.map_or(f64::NEG_INFINITY, |summary| {
                if more { summary.mean } else { -summary.mean }
            })
        };
        order.stable_sort_by(|a, b| score(b).total_cmp(&score(a)).then(a.cmp(b)));
    }
    order.truncate(interval_rows::MAX_ROWS);

    let directed = seen.measure.better.more().is_some() && n > 1;
    let span = |setting: usize| {
        let sight = seen.sights[setting];
        let told_apart = directed && !seen.is_near_best(setting);
        let mut label = survey.label(setting);
        if survey.present == Some(setting) && survey.levers[0].name != "scenario" {
            label += &format!(" ({})", survey.context.present_word);
        }
        Span {
            label,
            summary: sight.summary,
            inks: if told_apart { [GREY, PALE] } else { [AMBER, TEAL] },
        }
    };
    order.into_iter().map(span).collect()
}
