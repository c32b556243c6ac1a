//! The power plot: who gives the money, who holds formal power and who swings decisions, in one
//! rule set or several.

use super::Story;
use super::canvas::{height_of, wrap_text};
use super::group_styles::assign_line_styles;
use super::lines::{self, Line};
use super::number::percent;
use super::panel::{self, add_heading};
use super::power_bars::{self, FORMAL, INDIRECT, MONEY, Measure, Row};
use super::scenario_page::Page;
use super::style::{MARGIN, NAME, WIDTH};
use super::{phases, side_rows, voting_power_bars};
use crate::RuleSetSummary;
use folkmoot_base::format;
use folkmoot_base::sort::StableSort;
use folkmoot_base::text::{capital, verb_ending_after};
use folkmoot_engine::metrics::{self, id};

/// Height of the panel over time.
const PLOT_HEIGHT: f64 = 150.0;

/// The change in a group's mean formal power from which it is drawn over time.
const MIN_SHIFT: f64 = 0.05;

/// Shares closer than this count as equal in a title.
const TIE: f64 = 0.005;

/// The most rows of bars on a page, alone and above a panel over time.
const MAX_ROWS: usize = 32;
const MAX_ROWS_WITH_SERIES: usize = 12;

/// Returns the page of one scenario.
pub(crate) fn page<'s>(story: &'s Story) -> Page<'s> {
    match story.rights {
        Some(rights) if rights.has_dispute() => Page {
            finding: side_rows::title(rights),
            subject: "power balance",
            signs: Vec::new(),
            notes: side_rows::caption(rights, story.scenario),
            rows: vec![side_rows::height(rights)],
            draw: Box::new(move |canvas, frames| {
                side_rows::draw(canvas, frames[0], rights, story.scenario)
            }),
        },
        _ => page_of_voting_power(story),
    }
}

/// Returns the page of a scenario without a staged dispute.
fn page_of_voting_power<'s>(story: &'s Story) -> Page<'s> {
    let sets = [story.rule_set()];
    let measures = Measure::available(&sets);
    let lines = shifting_power(story);
    let rows = power_bars::group_rows(
        &sets[0],
        &measures,
        if lines.is_some() { MAX_ROWS_WITH_SERIES } else { MAX_ROWS - 8 },
    );
    let facts: Vec<String> =
        key_facts(&sets[0]).flat_map(|fact| wrap_text(&fact, WIDTH - 2.0 * MARGIN, NAME)).collect();

    let timeline = if lines.is_some() { story.timeline() } else { Vec::new() };
    let marks = phases::marks(&timeline);
    let series_height = lines.as_ref().map(|_| panel::row(PLOT_HEIGHT + phases::height(&marks)));
    let page = Page {
        finding: story
            .rights
            .zip(story.authority)
            .and_then(|(rights, table)| rights.describe(story.scenario, table))
            .or_else(|| title(&sets[0], &measures)),
        subject: "power balance",
        signs: Vec::new(),
        notes: story.rights.map_or_else(
            || caption(&sets, &measures),
            |_| voting_power_bars::SHORT_CAPTION.to_owned(),
        ),
        rows: [
            story.rights.map_or(power_bars::height(rows.len()), voting_power_bars::height),
            height_of(&facts, NAME) - 8.0,
        ]
        .into_iter()
        .chain(series_height)
        .collect(),
        draw: Box::new(move |canvas, frames| {
            if let Some(rights) = story.rights {
                voting_power_bars::draw_bars(canvas, frames[0], rights);
            } else if measures.is_empty() {
                panel::draw_placeholder(canvas, frames[0], "no run measured power");
            } else {
                power_bars::draw(canvas, frames[0], &measures, &rows);
            }
            canvas.lines(&facts, frames[1].top - 6.0, NAME);
            if let Some(lines) = &lines {
                let note = "mean share under the rules and seats of each date; bands hold the middle half of the runs";
                let room = add_heading(canvas, frames[2], "How does voting power shift?", note);
                lines::draw(canvas, room, lines, lines::label_width(lines), &marks);
            }
        }),
    };
    phases::with_key(page, &timeline)
}

/// Returns the page of several rule sets on one scale.
pub(crate) fn side_by_side(sets: &[RuleSetSummary]) -> Page<'static> {
    let measures = Measure::available(sets);
    let most = (MAX_ROWS / sets.len().max(1)).max(2) - 1;
    let block = |set: &RuleSetSummary| {
        let facts = [
            ("top member".to_owned(), set.power.top_member),
            (
                metrics::name(id::FUNDER_SHORTFALL),
                set.mean(id::FUNDER_SHORTFALL).filter(|_| MONEY.largest(set).is_some()),
            ),
        ];
        let facts: Vec<String> = facts
            .iter()
            .filter_map(|(name, share)| Some(format!("{name} {}", percent((*share)?))))
            .collect();
        [Row::Heading(capital(&set.name), facts.join(", "))]
            .into_iter()
            .chain(power_bars::group_rows(set, &measures, most))
    };
    let rows: Vec<Row> = sets.iter().flat_map(block).collect();

    let is_cut = most <= 2 && sets.iter().any(|set| set.power.groups.len() > most);
    let cut = if is_cut { " Only the groups with the largest shares are shown." } else { "" };
    Page {
        finding: Some(comparison_title(sets, &measures)),
        subject: "",
        signs: Vec::new(),
        notes: caption(sets, &measures) + cut,
        rows: vec![power_bars::height(rows.len())],
        draw: Box::new(move |canvas, frames| {
            if measures.is_empty() {
                return panel::draw_placeholder(canvas, frames[0], "no run measured power");
            }
            power_bars::draw(canvas, frames[0], &measures, &rows);
        }),
    }
}

/// Returns a line for each group, if the formal power of any changes by [`MIN_SHIFT`].
fn shifting_power(story: &Story) -> Option<Vec<Line>> {
    let groups = story.groups("formal_power");
    let means = |id: &str| story.series(id).iter().filter_map(|date| date.mean);
    let peaks: Vec<f64> = groups.iter().map(|(_, id)| means(id).fold(0.0, f64::max)).collect();
    let shifts = groups
        .iter()
        .zip(&peaks)
        .any(|((_, id), peak)| means(id).any(|mean| peak - mean > MIN_SHIFT));
    let lines = groups.iter().zip(assign_line_styles(&peaks));
    shifts.then(|| {
        lines
            .map(|((label, id), look)| Line {
                label: label.clone(),
                look,
                dates: story.series(id).to_vec(),
            })
            .collect()
    })
}

fn key_facts(set: &RuleSetSummary) -> impl Iterator<Item = String> {
    let top = set
        .power
        .top_member
        .map(|share| format!("The strongest member has {} of the voting power.", percent(share)));
    let shortfall = set.mean(id::FUNDER_SHORTFALL).map(|share| {
        format!(
            "{}: {} of the spending planned until the end of the run.",
            capital(&metrics::name(id::FUNDER_SHORTFALL)),
            percent(share)
        )
    });

    // Results from before that metric have only the shorter view.
    let reserves = |share: f64| {
        format!(
            "{}: {} if the largest funder left.",
            capital(&set.power.reserves_label()),
            percent(share)
        )
    };
    let dependence = shortfall
        .or(set.power.funder_dependence.map(reserves))
        .filter(|_| MONEY.largest(set).is_some());

    let vetoes = set
        .power
        .groups
        .iter()
        .filter_map(|group| Some((group, group.veto_share.filter(|share| *share > 0.5)?)));
    let vetoes: Vec<_> = vetoes
        .enumerate()
        .map(|(index, (group, share))| {
            let one_of = if group.members == 1 { "" } else { "one member of " };
            let of_what = if index == 0 { " of the money requested" } else { "" };
            format!("{one_of}the {} can stop {}{of_what}", group.name, percent(share))
        })
        .collect();
    let vetoes = (set.power.is_about_spending && (1..=3).contains(&vetoes.len()))
        .then(|| format!("Acting alone, {}.", vetoes.join("; ")));

    top.into_iter().chain(vetoes).chain(dependence)
}

/// The group with the largest share of a measure, or the number of groups that tie for it.
struct Leader {
    /// `the core team`, or `3 groups`.
    name: String,
    /// `74 %`, or `about 33 % each`.
    share: String,
    /// The ending of a verb whose subject is `name`.
    s: &'static str,
}

fn leader(set: &RuleSetSummary, measure: &Measure) -> Option<Leader> {
    let (group, top) = measure.largest(set).filter(|(_, share)| *share > 0.0)?;
    Some(match measure.shares(set).iter().filter(|(_, share)| top - share < TIE).count() {
        1 => Leader {
            name: format!("the {}", group.name),
            share: percent(top),
            s: verb_ending_after(&group.name),
        },
        n => Leader {
            name: format!("{n} groups"),
            share: format!("about {} each", percent(top)),
            s: "",
        },
    })
}

fn title(set: &RuleSetSummary, measures: &[Measure]) -> Option<String> {
    let Some(Leader { name, share, s }) = leader(set, &FORMAL) else {
        let measure = measures.last()?;
        return leader(set, measure).map(|top| {
            format!("{}, largest share: {} ({})", capital(measure.label), top.name, top.share)
        });
    };

    let over = if set.power.is_about_spending { " over spending" } else { "" };
    if let Some(behind) = leader(set, &INDIRECT)
        .filter(|behind| set.power.has_indirect_power() && behind.name != name)
    {
        let text = format!(
            "{name} hold{s} the most voting power{over} ({share}); indirectly, {} ({})",
            behind.name, behind.share
        );
        return Some(capital(&text));
    }

    let money = match leader(set, &MONEY) {
        Some(giver) if giver.name == name && !share.ends_with("each") => {
            format!(" and give{s} the most money ({})", giver.share)
        }
        Some(giver) => format!("; {} give{} the most money ({})", giver.name, giver.s, giver.share),
        None => String::new(),
    };
    Some(capital(&format!("{name} hold{s} the most voting power{over} ({share}){money}")))
}

fn comparison_title(sets: &[RuleSetSummary], measures: &[Measure]) -> String {
    if let [only] = sets {
        return title(only, measures).unwrap_or_else(|| "Power balance".to_owned());
    }

    let has_formal = sets.iter().all(|set| FORMAL.largest(set).is_some());
    let measure = if has_formal { &FORMAL } else { measures.last().unwrap_or(&FORMAL) };
    let top = |set: &RuleSetSummary| {
        let Leader { name, share, .. } = leader(set, measure)?;
        Some((
            measure.largest(set)?.1,
            format!("{name} ({share}) under \u{2018}{}\u{2019}", set.name),
        ))
    };
    let mut tops: Vec<(f64, String)> = sets.iter().filter_map(top).collect();

    let name = |set: Option<&RuleSetSummary>| Some(leader(set?, measure)?.name);
    if let ([(_, first), _, .., (_, last)], true) =
        (&tops[..], has_formal && name(sets.first()) != name(sets.last()))
    {
        return format!("Voting power moves from {first} to {last}");
    }

    tops.stable_sort_by(|a, b| a.0.total_cmp(&b.0));
    match tops.as_slice() {
        [(_, one), (_, other)] if has_formal => {
            format!("Voting power is greatest for {one}, and for {other}")
        }
        [(_, low), .., (_, high)] => {
            format!("{}, largest share: from {low} to {high}", capital(measure.label))
        }
        _ => "Power balance by rule set".to_owned(),
    }
}

fn caption(sets: &[RuleSetSummary], measures: &[Measure]) -> String {
    let margins = sets
        .iter()
        .flat_map(|set| measures.iter().filter_map(|measure| measure.margin_of_error(set)));
    let margin = margins.reduce(f64::max).map_or_else(String::new, |margin| {
        format!(
            "; where runs differ, 95 % intervals are within \u{b1}{} points",
            format::trimmed((1000.0 * margin).ceil() / 10.0, 1)
        )
    });
    let definitions: Vec<&str> = measures.iter().map(|measure| measure.definition).collect();
    format!(
        "Bars are means over runs{margin}. In brackets: members of a group. {}",
        definitions.join(" ")
    )
}
