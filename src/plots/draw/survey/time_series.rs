//! Plots metrics over time, with a small ribbon per setting.

use super::{Page, better_direction_text, legend, notation_and_suffix, panel_heading, title};
use crate::draw::legend::LegendSymbol;
use crate::draw::panel;
use crate::draw::phases::{self, Mark};
use crate::draw::small_multiples::{self, Multiple};
use crate::survey::{Response, Survey};
use folkmoot_runs::folder::Date;

/// Returns the page of metrics over time; `None` if no metric has a time series, or there are more
/// settings than panels.
pub(crate) fn page(survey: &Survey) -> Option<Page<'_>> {
    let has_course =
        |seen: &&Response| seen.courses.iter().flatten().any(|date| date.mean.is_some());
    let metrics: Vec<&Response> = survey.plotted_metrics().iter().filter(has_course).collect();
    let n = survey.settings.len();
    if metrics.is_empty() || n > small_multiples::MAX_PANELS {
        return None;
    }

    let signs = legend(survey, [LegendSymbol::Mean, LegendSymbol::Half, LegendSymbol::Most]);
    let notes = "Values up to each day, or of the last month or quarter.";
    let (key, marks) = numbered_changes(survey);
    let lines = if key.is_empty() { "" } else { phases::EXPLANATION };
    let rows = vec![panel::row(small_multiples::height(n)); metrics.len()];

    Some(Page::with_title(
        &(title(survey) + &key),
        signs,
        format!("{notes} {lines}"),
        rows,
        move |canvas, rows| {
            for (seen, row) in metrics.iter().zip(rows) {
                let room = panel::add_heading(
                    canvas,
                    *row,
                    &panel_heading(seen),
                    &format!("{}; panels: {}", better_direction_text(seen), survey.names()),
                );

                let factor = notation_and_suffix(seen.measure.unit).0.factor;
                let courses: Vec<Vec<Date>> = seen
                    .courses
                    .iter()
                    .map(|dates| dates.iter().map(|date| date.times(factor)).collect())
                    .collect();
                let named = courses.iter().enumerate().map(|(setting, dates)| Multiple {
                    label: survey.label(setting),
                    dates,
                    marks: marks.get(setting).cloned().unwrap_or_default(),
                });
                small_multiples::draw(
                    canvas,
                    room,
                    &named.collect::<Vec<Multiple>>(),
                    "no run has a value",
                );
            }
        },
    ))
}

/// Gives each change of the rules one number across all settings. Returns the key to the numbers,
/// which follows the title, and the marks of each setting.
fn numbered_changes(survey: &Survey) -> (String, Vec<Vec<Mark>>) {
    let (mut names, mut marks): (Vec<&str>, Vec<Vec<Mark>>) = Default::default();
    for timeline in &survey.timelines {
        let mut own = Vec::new();
        for (milestone, day) in phases::marked(timeline) {
            let at = names.iter().position(|name| *name == milestone.change).unwrap_or(names.len());
            names.extend((at == names.len()).then_some(milestone.change.as_str()));
            own.push((at + 1, day));
        }
        marks.push(own);
    }

    let entries: Vec<String> =
        names.iter().zip(1..).map(|(name, number)| format!("({number})\u{a0}{name}")).collect();
    (
        if entries.is_empty() {
            String::new()
        } else {
            format!(". Changes: {}", entries.join("; "))
        },
        marks,
    )
}
