//! Where requests go: the table of who decides what, with the requests of one run in it.
//!
//! The page draws each frame of the animation as a function of the day, and computes nothing but
//! counts. Times are days since the start.
//!
//! The picture shows the requests of one run on their way through the bodies. With an amendment, it
//! shows only the requests that the amendment affects.
//!
//! - **Each box** is a body, and shows how many days of the mean wait are spent there. Days between
//!   two steps count towards the later step.
//! - **The piles below a box** are the requests that the body rejected, and those that lapsed there
//!   unanswered. Withdrawn requests count as rejected.
//! - **The run in the picture** is one whose spending and waits are typical. After an edit, another
//!   run may be more typical, and is shown instead.

mod marks;
mod moments;

use super::ComparedPair;
use folkmoot_base::format::{distinct, fixed, whole_percent, with_noun};
use folkmoot_base::sort::StableSort;
use folkmoot_base::text::capital;
use folkmoot_engine::control::CostBand;
use folkmoot_explain::authority::{Row, describe_band, describe_step};
use folkmoot_runs::quantity::duration_words;
use folkmoot_runs::requests::{End, Log, LoggedRun, Place, Selection, Waits, whole_days};
use marks::{Level, Mark, ShownRun};
use moments::{Exit, Moment};
use serde::Serialize;
use std::sync::Arc;

const PROPOSAL_SIDES: [&str; 2] = ["Now", "Proposed"];

const MAX_LINES: usize = 4;

/// The most requests that are drawn for a rule set. Beyond this, only every nth request is drawn.
const MAX_DRAWN_MARKS: usize = 200;

/// The least share of meetings without a quorum that a body's box reports.
const MIN_REPORTED_MISSES: f64 = 0.1;

/// The picture of the requests of one run, and of where they wait.
#[derive(Serialize)]
pub struct RequestPicture {
    /// The heading of the picture.
    pub title: String,
    /// Sentences that name the bodies at which many requests lapse unanswered; empty if few do.
    pub lead: String,
    /// The names of the places at which requests wait.
    pub columns: Vec<String>,
    /// The requests under each rule set.
    pub sides: Vec<PictureSide>,
    /// The words below the picture.
    pub note: String,
    /// The index of the run whose requests are drawn.
    replicate: usize,
    n_days: f64,
    /// The label for requests that pass: `paid`, or `accepted` if none of the selected requests
    /// moves money.
    paid_label: &'static str,
    moments: Vec<Moment>,
}

/// The part of the picture that shows one rule set.
#[derive(Serialize)]
pub struct PictureSide {
    pub name: String,
    pub wait: String,
    wait_days: Option<f64>,
    lines: Vec<Line>,
    /// The box of each body, in the order of the picture's columns.
    pub boxes: Vec<BodyBox>,
    marks: Vec<Mark>,
    paid: Vec<Level>,
    money_left: Vec<Level>,
    exits: Vec<Exit>,
    spread: Option<Spread>,
}

/// One route in the picture: a kind of decision or range of costs, and the indices of the body
/// columns that its requests must pass.
#[derive(Serialize)]
struct Line {
    label: String,
    columns: Vec<usize>,
}

#[derive(Serialize)]
pub struct BodyBox {
    /// Whether this body lies on a shown route or handles any of the selected requests under this
    /// rule set.
    pub is_used: bool,
    rule: String,
    pub part: String,
    part_days: f64,
    /// The days of the part for which requests are put off; empty if they are few.
    put_off: String,
    put_off_share: f64,
    /// A note on how often the body misses its quorum. Empty if that is rare, no shown request
    /// waits for the body's meetings, or the column merges several bodies.
    quorum: String,
    /// The periods from a meeting without a quorum until the next meeting with one, or the end of
    /// the run, in days. Empty if no shown request waits for the body's meetings, or the column
    /// merges several bodies.
    without_quorum: Vec<[f64; 2]>,
    /// The number of selected requests that the body has rejected by the end of the shown run.
    pub n_rejected: usize,
    pub n_unanswered: usize,
}

/// The mean wait of the shown run beside the waits of the other runs, scaled from 0 to 1.
#[derive(Serialize)]
struct Spread {
    own: f64,
    others: Vec<f64>,
    text: String,
}

impl RequestPicture {
    /// Builds the picture of where one typical run's requests go, under the present rules and under
    /// any amendment. Returns `None` if the requests have not been logged.
    pub(crate) fn of_proposal(found: &ComparedPair) -> Option<RequestPicture> {
        let names = PROPOSAL_SIDES;
        let logs = found.logs.as_ref()?;
        let (selection, waits) = &found.waits()?;
        let replicate = typical_replicate(logs, waits);

        let shown = |side: usize| {
            ShownRun::new(found.scenarios[side], &logs[side].runs[replicate], selection, waits)
        };
        let runs: Vec<ShownRun> = (0..waits.sides.len()).map(shown).collect();
        let most_money = runs.iter().map(ShownRun::most_money).fold(1.0, f64::max);
        let n_days = runs.iter().map(ShownRun::n_days).fold(0.0, f64::max);
        let sampling =
            runs.iter().map(|run| run.requests.len().div_ceil(MAX_DRAWN_MARKS)).fold(1, usize::max);

        let mut sides = Vec::new();
        for (side, run) in runs.iter().enumerate() {
            let wait_days = waits.sides[side].wait;
            sides.push(PictureSide {
                name: names[side].to_owned(),
                wait: wait_days.map_or("\u{2013}".to_owned(), whole_days),
                wait_days,
                lines: lines(run, selection),
                boxes: (0..waits.columns.len())
                    .map(|column| body_box(found, run, side, selection, column))
                    .collect(),
                marks: run.marks(sampling),
                paid: run.paid(),
                money_left: run.money_left(most_money),
                exits: run.exits(most_money),
                spread: spread(waits, side, replicate),
            });
        }

        let sample = if sampling > 1 {
            format!(" One request in {sampling} is drawn.")
        } else {
            String::new()
        };
        let weights = if selection.is_by_money { ", weighted by amount" } else { "" };
        Some(RequestPicture {
            title: describe_wait(found, waits),
            lead: describe_lapses(waits, &names),
            columns: waits.columns.iter().map(|column| capital(&column.name)).collect(),
            sides,
            note: format!(
                "Counts: one simulated run of {}. Days: each body\u{2019}s part of the mean {}{weights}; a request that goes to it can take longer.{sample}",
                duration_words(n_days),
                waits.name.choose("wait", "time", "time")
            ),
            replicate,
            n_days,
            paid_label: if selection.rows.iter().any(|row| row.pays) { "paid" } else { "accepted" },
            moments: moments::of_sides(&runs, &names),
        })
    }

    /// Drops the data for animating the run, which takes most of the space in a saved page. The
    /// static figures stay.
    pub(crate) fn without_marks(mut self) -> RequestPicture {
        self.moments.clear();
        for side in &mut self.sides {
            side.marks.clear();
            side.paid.clear();
            side.money_left.clear();
        }
        self
    }
}

/// Returns the picture's title: the mean wait for a decision, or how the amendment changes it. May
/// name the body that accounts for most of it.
fn describe_wait(found: &ComparedPair, waits: &Waits) -> String {
    let Some(finding) = &found.wait else {
        return "No request is decided in time".to_owned();
    };
    let label = &finding.quantity.label;
    let [now, then] = finding.levels();

    if !found.differs {
        format!("The {label} is {now}{}", waits.describe_main_place())
    } else if finding.counts() && finding.no_credit.is_none() {
        capital(&finding.clause()) + &waits.describe_main_place()
    } else if now == then {
        format!("The {label} stays at {now}")
    } else {
        format!("The {label} goes from {}", finding.span())
    }
}

/// Returns a sentence for each rule set under which many requests lapse unanswered, saying where
/// they lapse; empty if there is no such rule set.
fn describe_lapses(waits: &Waits, names: &[&str]) -> String {
    let mut sentences = Vec::new();
    for (side, name) in names.iter().enumerate().take(waits.sides.len()) {
        let Some(lapses) = waits.describe_lapses(side) else { continue };
        sentences.push(if waits.sides.len() > 1 {
            format!("{name}: {lapses}.")
        } else {
            format!("{lapses}.")
        });
    }
    sentences.join(" ")
}

/// Returns the replicates, the most typical first: those whose baseline run is nearest to the
/// median rank both in the sum paid and in the requests that found no money. The sum alone is often
/// typical in a run whose money lasts, although that is rare.
fn rank_runs(logs: &[Arc<Log>; 2]) -> Vec<usize> {
    let measure = |run: &LoggedRun| {
        let with_end = |end| run.requests.iter().filter(move |request| request.end == end);
        [
            with_end(End::Paid).map(|it| it.cost.0).fold(0, u64::saturating_add),
            with_end(End::NoMoney).count() as u64,
        ]
    };
    let all: Vec<[u64; 2]> = logs[0].runs.iter().take(logs[1].runs.len()).map(measure).collect();
    let distance = |run: usize, at: usize| {
        all.iter().map(|other| other[at].cmp(&all[run][at]) as i32).sum::<i32>().pow(2)
    };

    let mut order: Vec<usize> = (0..all.len()).collect();
    order.stable_sort_by_key(|run| distance(*run, 0) + distance(*run, 1));
    order
}

/// Picks the run to draw. Among the more typical half by `rank_runs`, takes the run whose mean
/// waits are nearest to those of all runs.
fn typical_replicate(logs: &[Arc<Log>; 2], waits: &Waits) -> usize {
    let error = |run: &usize| -> f64 {
        let errors = waits
            .sides
            .iter()
            .map(|side| Some((side.wait_by_run[*run]? - side.wait?).abs() / side.wait?.max(1.0)));
        errors.map(|error| error.unwrap_or(1.0)).sum()
    };

    let mut runs = rank_runs(logs);
    runs.truncate(runs.len().div_ceil(2));
    runs.into_iter().min_by(|one, other| error(one).total_cmp(&error(other))).unwrap_or(0)
}

fn lines(run: &ShownRun, selection: &Selection) -> Vec<Line> {
    let columns = |row: &Row| -> Vec<usize> {
        distinct(
            Selection::way(run.scenario, row)
                .iter()
                .filter_map(|(place, _)| run.waits.column_of(place)),
        )
    };
    let is_one_line = |one: &Row, next: &Row| {
        one.kind == next.kind
            && one.band.at_most == next.band.above
            && columns(one) == columns(next)
    };
    let has_one_kind = selection.rows.iter().all(|row| row.kind == selection.rows[0].kind);

    let mut ranked = Vec::new();
    for (at, rows) in selection.rows.chunk_by(is_one_line).enumerate() {
        let band =
            CostBand { above: rows[0].band.above, at_most: rows[rows.len() - 1].band.at_most };
        let costs = describe_band(run.scenario, band);
        let label = if has_one_kind && !costs.is_empty() {
            capital(&costs)
        } else {
            Row { band, ..rows[0].clone() }.label()
        };

        let own_rows = run.requests.iter().filter_map(|it| selection.row_of(run.scenario, it));
        let n_requests = own_rows.filter(|row| rows.contains(&selection.rows[*row])).count();
        let rank = std::cmp::Reverse((rows.iter().any(Row::is_ever_changed), n_requests));
        ranked.push((rank, at, Line { label, columns: columns(&rows[0]) }));
    }

    ranked.stable_sort_by_key(|(rank, ..)| *rank);
    ranked.truncate(MAX_LINES);
    ranked.stable_sort_by_key(|(_, at, _)| *at);
    ranked.into_iter().map(|(.., line)| line).collect()
}

fn body_box(
    found: &ComparedPair,
    run: &ShownRun,
    side: usize,
    selection: &Selection,
    column: usize,
) -> BodyBox {
    let places = &run.waits.columns[column].places;
    let mut rules = Vec::new();
    for row in &selection.rows {
        for (place, stage) in Selection::way(run.scenario, row) {
            if places.contains(&place) {
                rules.push(describe_step(run.scenario, &row.kind, stage));
            }
        }
    }
    let rules = distinct(rules);

    let part_days = run.waits.sides[side].parts[column];
    let put_off = run.waits.sides[side].notable_put_off(column);
    let is_visited =
        run.requests.iter().flat_map(|it| &it.stays).any(|stay| places.contains(&stay.place));
    let missed = match &places[..] {
        [Place::Body(key)] if run.waits_for_meetings(column) => {
            found.missed_quorum(side, key).unwrap_or(0.0)
        }
        _ => 0.0,
    };

    BodyBox {
        is_used: !rules.is_empty() || is_visited || part_days > 0.0,
        rule: if rules.len() == 1 { rules.concat() } else { String::new() },
        part: whole_days(part_days),
        part_days,
        put_off: put_off.map(|days| format!("{} put off", fixed(days, 0))).unwrap_or_default(),
        put_off_share: put_off.map_or(0.0, |days| (100.0 * days / part_days).round() / 100.0),
        quorum: if missed >= MIN_REPORTED_MISSES {
            format!("no quorum: {}", whole_percent(missed))
        } else {
            String::new()
        },
        without_quorum: run.times_without_quorum(column),
        n_rejected: run.n_ended(column, End::Rejected),
        n_unanswered: run.n_ended(column, End::Unanswered),
    }
}

fn spread(waits: &Waits, side: usize, replicate: usize) -> Option<Spread> {
    let longest =
        waits.sides.iter().flat_map(|it| &it.wait_by_run).flatten().copied().fold(1.0, f64::max);
    let place = |days: f64| (100.0 * days / longest).round() / 100.0;

    let mut all = waits.sides[side].wait_by_run.clone();
    let own = all.remove(replicate)?;
    let others = || all.iter().flatten().copied();
    let [least, most] =
        [others().reduce(f64::min)?, others().reduce(f64::max)?].map(|days| fixed(days, 0));

    let text = format!("this run: {}; others: {least} to {most}", with_noun(fixed(own, 0), "day"));
    Some(Spread { own: place(own), others: others().map(place).collect(), text })
}
