//! How often the 95 % intervals that the program states hold the long-run value: the same small
//! studies under many seeds.
//!
//! ```sh
//! cargo bench --bench coverage -- --seeds 1000 --study 'random worlds'
//! ```
//!
//! Each study is a sweep of the partnership over 90 days, or an invented table of which the truth
//! is known, answered as `summarize`, `sensitivity` and `discover` do. The long-run value is what
//! the studies of all seeds say together: the mean of their means, else what all of their runs,
//! walks, blocks or points give as one study. `docs/validation.md` has a summary. It ends with 1
//! where a share is not what its row promises.

use folkmoot::report::DiscoveryReport;
use folkmoot_analysis::sensitivity::indices::sensitivity;
use folkmoot_base::discovery::{
    Cases, Criterion, Input, InputValues, PeelOptions, Search, discover,
};
use folkmoot_base::random::{Key, Purpose, RandomSource, Stream};
use folkmoot_base::stats::sensitivity::{
    self, Cell, Estimate, Luck, Measure, given, morris, sobol,
};
use folkmoot_base::stats::{Crossing, Interval, mean, quantile};
use folkmoot_runs::folder::{LEVEL, Manifest};
use folkmoot_runs::plan::{DesignKind, Overrides, Plan, Shard};
use folkmoot_runs::tables::{Column, Question, Settings, Tables, summarise_metric};
use folkmoot_sweep::execution::{Progress, RunOptions};
use folkmoot_sweep::{SweepRequest, sweep};
use rayon::prelude::*;
use std::fs;
use std::path::Path;
use std::process::ExitCode;
use std::sync::atomic::AtomicBool;

/// How often the words say that an interval holds the long-run value.
#[derive(Clone, Copy, Debug)]
enum Promise {
    Near95,
    /// Samples that spread evenly do better than they say, and so do ranks, of which there are few,
    /// and rare failures that seldom differ.
    AtLeast95,
    /// Means of skewed values, most of them alike and a few far off, the spread of few effects, and
    /// an index near zero.
    Fewer,
}
use Promise::{AtLeast95, Fewer, Near95};

impl Promise {
    /// Lowest and highest share, as far as 200 seeds tell, and the words.
    fn bounds(self) -> (f64, f64, &'static str) {
        match self {
            Near95 => (0.90, 0.99, "about 95"),
            AtLeast95 => (0.90, 1.0, "at least 95"),
            Fewer => (0.70, 1.0, "fewer"),
        }
    }
}

/// What is asked of a core that meets every 14 days.
#[derive(Clone, Copy, Debug)]
enum Of {
    Mean,
    Median,
    /// Its mean less that of a core that meets every 7 days.
    Difference,
}

/// A study that is summed up.
struct Study {
    name: &'static str,
    /// Lines of the experiment below its scenario.
    lines: &'static [&'static str],
    /// The axis whose settings are told apart; `None` for all levers.
    by: Option<&'static str>,
    asked: &'static [(Of, &'static str, Promise)],
}

/// One lever that matters; the others have a single value.
const LEVERS: &str = "horizon = ['90 days']\n'captured.drained_above' = ['3%']\n'bodies.core.meets.every' = ['7 days', '14 days']";
const EVERY: &str = "bodies.core.meets.every";
/// What is sampled, whether as levers or as worlds.
const SAMPLED: &str = "'people.core.context' = { uniform = [0.3, 0.9] }
    'cells.playbooks.work.arrivals' = { uniform = [1, 5], unit = 'per month' }";
const LISTED: &str = "'people.core.context' = [0.3, 0.5, 0.7, 0.9]
    'cells.playbooks.work.arrivals' = ['1 per month', '2 per month', '3 per month', '4 per month', '5 per month']";

const SUMMED_UP: &[Study] = &[
    Study {
        name: "one world",
        lines: &["replicates = 50", "[levers]", LEVERS],
        by: None,
        asked: &[
            (Of::Mean, "decisions_per_month", Near95),
            (Of::Median, "governance_hours_per_decision", AtLeast95),
            (Of::Difference, "delay_median_days", Near95),
            (Of::Mean, "captured", Near95),
            (Of::Difference, "captured", Near95),
        ],
    },
    Study {
        name: "listed worlds",
        lines: &["replicates = 2", "[levers]", LEVERS, "[worlds]", LISTED],
        by: None,
        asked: &over_worlds(AtLeast95),
    },
    Study {
        name: "random worlds",
        lines: &[
            "replicates = 1",
            "[levers]",
            LEVERS,
            "[worlds]",
            "design = { random = { samples = 40 } }",
            SAMPLED,
        ],
        by: None,
        asked: &over_worlds(Near95),
    },
    Study {
        name: "latin hypercube of worlds",
        lines: &[
            "replicates = 1",
            "[levers]",
            LEVERS,
            "[worlds]",
            "design = { latin_hypercube = { samples = 40 } }",
            SAMPLED,
        ],
        by: None,
        asked: &over_worlds(AtLeast95),
    },
    Study {
        name: "random levers",
        lines: &[
            "replicates = 1",
            "[levers]",
            "design = { random = { samples = 80 } }",
            LEVERS,
            SAMPLED,
        ],
        by: Some(EVERY),
        asked: &over_worlds(Near95),
    },
    Study {
        name: "latin hypercube of levers",
        lines: &[
            "replicates = 1",
            "[levers]",
            "design = { latin_hypercube = { samples = 80 } }",
            LEVERS,
            SAMPLED,
        ],
        by: Some(EVERY),
        asked: &over_worlds(AtLeast95),
    },
    Study {
        name: "levers and worlds",
        lines: &[
            "replicates = 1",
            "[levers]",
            "design = { random = { samples = 24 } }",
            LEVERS,
            "'people.core.context' = { uniform = [0.3, 0.9] }",
            "[worlds]",
            "design = { random = { samples = 8 } }",
            "'cells.playbooks.work.arrivals' = { uniform = [1, 5], unit = 'per month' }",
        ],
        by: Some(EVERY),
        asked: &[
            (Of::Mean, "decisions_per_month", Near95),
            (Of::Difference, "governance_hours_per_decision", AtLeast95),
            (Of::Mean, "captured", AtLeast95),
        ],
    },
];

/// A number, a skewed difference, a frequent failure and a rare one.
const fn over_worlds(promise: Promise) -> [(Of, &'static str, Promise); 6] {
    [
        (Of::Mean, "decisions_per_month", promise),
        (Of::Difference, "governance_hours_per_decision", promise),
        (Of::Difference, "decisions_per_month", Fewer),
        (Of::Mean, "captured", promise),
        (Of::Mean, "captured_by_drain", promise),
        (Of::Difference, "captured_by_drain", AtLeast95),
    ]
}

/// Studies with an answer of another kind.
const OTHERS: [(&str, fn(u64) -> Vec<Row>); 8] = [
    ("equal settings", equals),
    ("levers that interact", interacting),
    ("inputs without influence", without_influence),
    ("morris", walks),
    ("saltelli", blocks),
    ("boxes", boxes),
    ("noise in walks", |seeds| noise_in_blocks(seeds, "{ morris = { walks = 20 } }")),
    ("noise in blocks", |seeds| noise_in_blocks(seeds, "{ saltelli = { samples = 32 } }")),
];

/// How often something held, of the studies that said it.
struct Row {
    what: String,
    promise: Promise,
    held: Vec<bool>,
}

impl Row {
    /// Of intervals, each with the value that it is to hold.
    fn of(
        what: String,
        promise: Promise,
        stated: impl Iterator<Item = (Option<(f64, f64)>, f64)>,
    ) -> Row {
        let held = stated.filter_map(|(interval, truth)| {
            interval.map(|(low, high)| low <= truth && truth <= high)
        });
        Row { what, promise, held: held.collect() }
    }

    /// Prints it; gives whether it is as promised.
    fn told(&self, study: &str) -> bool {
        let n = self.held.len() as f64;
        let (low, high, promise) = self.promise.bounds();
        let share = self.held.iter().filter(|held| **held).count() as f64 / n;
        let error = (share * (1.0 - share) / n).sqrt();
        let is_kept = (low..=high).contains(&share);
        let mark = if is_kept { "" } else { "  NOT SO" };
        println!(
            "{study:<26}{:<50}{n:>5}  {:>5.1} ± {:.1}  {promise}{mark}",
            self.what,
            100.0 * share,
            100.0 * error
        );
        is_kept
    }
}

fn main() -> ExitCode {
    let mut seeds = 200;
    let mut only = String::new();
    let mut words = std::env::args().skip(1);
    while let Some(word) = words.next() {
        let mut value = || words.next().unwrap_or_else(|| panic!("{word} needs a value"));
        match word.as_str() {
            "--bench" => {}
            "--seeds" => seeds = value().parse().expect("a number of seeds"),
            "--study" => only = value(),
            _ => panic!("unknown option {word}: --seeds N, --study NAME"),
        }
    }
    println!("{:<26}{:<50}{:>5}  {:<11}  promised", "study", "interval of", "n", "held, %");
    let mut all_kept = true;
    let mut tell = |name: &str, rows: &dyn Fn() -> Vec<Row>| {
        if name.contains(&only) {
            rows().iter().for_each(|row| all_kept &= row.told(name));
        }
    };
    SUMMED_UP.iter().for_each(|study| tell(study.name, &|| summed_up(study, seeds)));
    OTHERS.iter().for_each(|(name, rows)| tell(name, &|| rows(seeds)));
    if all_kept { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Sweeps an experiment, given by its seed, under so many seeds, and reads each result folder.
fn swept<T: Send>(
    seeds: u64,
    text: impl Fn(u64) -> String + Sync,
    read: impl Fn(&Path) -> T + Sync,
) -> Vec<T> {
    let scenario = concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/partnership.toml");
    let one = |seed: u64| {
        let place = tempfile::tempdir().expect("a folder can be made");
        let file = place.path().join("study.toml");
        let out = place.path().join("results");
        let text = format!(
            "schema = 1\nquestion = 'Does it hold?'\nscenario = '{scenario}'\n{}",
            text(seed)
        );
        fs::write(&file, text).expect("the file can be written");
        let plan =
            Plan::load(&file, Overrides::default()).unwrap_or_else(|problems| panic!("{problems}"));
        // Parts have no pictures, which would take most of the time; this one is the whole.
        let shard = Some(Shard { number: 0, of: 1 });
        let how = RunOptions::new("cargo bench --bench coverage", &out);
        let request = SweepRequest { plan: &plan, shard, parts: None, how };
        sweep(&request, &AtomicBool::new(false), &mut |_: Progress| {})
            .expect("there is room for it");
        let mut manifest = Manifest::read(&out).ok().flatten().expect("a sweep leaves one");
        manifest.sweep.as_mut().expect("it is a sweep").shard = None;
        manifest.write(&out).expect("it can be written again");
        read(&out)
    };
    (1..=seeds).into_par_iter().map(one).collect()
}

/// The text of an experiment under a seed.
fn with_seed(text: &str) -> impl Fn(u64) -> String {
    move |seed| format!("seed = {seed}\n{text}")
}

fn tables(folder: &Path) -> Tables {
    Tables::open(folder, &[]).expect("the sweep left its tables")
}

/// The number and the values of a metric.
fn metric(tables: &Tables, id: &str) -> (usize, Vec<Option<f64>>) {
    let number = tables.metric(id).expect("a metric of the partnership");
    (number, tables.values(&[number]).expect("the table has its column").remove(0))
}

fn ends(interval: Interval) -> (f64, f64) {
    (interval.low, interval.high)
}

const QUESTION: Question = Question { baseline: 0, zone: 0.01 };

fn summed_up(study: &Study, seeds: u64) -> Vec<Row> {
    // The interval, and what is put together for the long-run value.
    let told = |tables: &Tables, settings: &Settings, of: Of, id: &str| {
        let (number, values) = metric(tables, id);
        let place = |cell: &str| {
            settings.cells.iter().position(|cells| cells.iter().any(|found| found == cell))
        };
        let [seldom, often] = ["14 days", "7 days"].map(|cell| place(cell).expect("both are run"));
        let answer = summarise_metric(
            tables,
            settings,
            number,
            &values,
            Question { baseline: often, ..QUESTION },
        );
        let (interval, found) = match of {
            Of::Mean => {
                answer.sights[seldom].summary.map(|summary| (summary.interval, vec![summary.mean]))
            }
            Of::Median => {
                Some((answer.medians[seldom], settings.units(&Column(tables, &values), seldom)))
            }
            Of::Difference => {
                let paired = answer.contrasts[seldom].and_then(|contrast| contrast.paired);
                paired.map(|paired| (paired.interval, vec![paired.difference]))
            }
        }
        .expect("runs have values");
        (interval.map(ends), found)
    };
    let studies = swept(seeds, with_seed(&study.lines.join("\n")), |folder| {
        let tables = tables(folder);
        let by = study
            .by
            .map_or_else(|| tables.levers(), |path| tables.axis(path).into_iter().collect());
        let settings = Settings::of(&tables, &by).expect("points differ");
        study.asked.iter().map(|(of, id, _)| told(&tables, &settings, *of, id)).collect::<Vec<_>>()
    });
    let row = |(at, (of, id, promise)): (usize, &(Of, &str, Promise))| {
        let mut all: Vec<f64> =
            studies.iter().flat_map(|told| told[at].1.iter().copied()).collect();
        all.sort_by(f64::total_cmp);
        let truth = if let Of::Median = of { quantile(&all, 0.5) } else { mean(&all) }
            .expect("there are studies");
        let what = format!("{} of {id}", format!("{of:?}").to_lowercase());
        Row::of(what, *promise, studies.iter().map(|told| (told[at].0, truth)))
    };
    study.asked.iter().enumerate().map(row).collect()
}

/// The same rules under the random numbers of eight organisations: none of them is better than
/// another.
fn equals(seeds: u64) -> Vec<Row> {
    let text = |seed: u64| {
        let dice: Vec<String> = (0..8).map(|dice| (8 * seed + dice).to_string()).collect();
        format!("replicates = 20\n[levers]\nhorizon = ['90 days']\nseed = [{}]", dice.join(", "))
    };
    let held = swept(seeds, text, |folder| {
        let tables = tables(folder);
        let settings = Settings::of(&tables, &tables.levers()).expect("points differ");
        let (number, values) = metric(&tables, "delay_median_days");
        summarise_metric(&tables, &settings, number, &values, QUESTION)
            .sights
            .iter()
            .all(|sight| sight.best || sight.rivals)
    });
    vec![Row { what: "none excluded by delay_median_days".to_owned(), promise: AtLeast95, held }]
}

/// An invented table: two rules, one of which does better the longer the window is, the other the
/// worse. On average they are equal.
fn interacting(seeds: u64) -> Vec<Row> {
    let held = |seed: u64| {
        let mut dice = invented(seed);
        let mut points = "point,rule,window\n".to_owned();
        let mut runs = "point,replicate,rule,window,delay_p90_days\n".to_owned();
        for point in 0..80 {
            let (rule, slope) = if dice.uniform() < 0.5 { ("old", 1.0) } else { ("new", -1.0) };
            let window = 20.0 * dice.uniform();
            let days = 30.0 + slope * (window - 10.0) + dice.normal();
            points += &format!("{point},{rule},{window}\n");
            runs += &format!("{point},0,{rule},{window},{days}\n");
        }
        let place = tempfile::tempdir().expect("a folder can be made");
        fs::write(place.path().join("points.csv"), points).expect("the file can be written");
        fs::write(place.path().join("runs.csv"), runs).expect("the file can be written");
        let tables = tables(place.path());
        let settings = Settings::of(&tables, &[tables.axis("rule").expect("it is a column")])
            .expect("points differ");
        let (number, values) = metric(&tables, "delay_p90_days");
        let contrast = summarise_metric(&tables, &settings, number, &values, QUESTION).contrasts[1]
            .and_then(|contrast| contrast.paired);
        contrast
            .and_then(|paired| paired.interval)
            .is_some_and(|Interval { low, high, .. }| low <= 0.0 && 0.0 <= high)
    };
    let held = (1..=seeds).into_par_iter().map(held).collect();
    vec![Row { what: "difference of equal rules".to_owned(), promise: Near95, held }]
}

/// Six sampled inputs of which one matters: none of the others passes for one that does.
fn without_influence(seeds: u64) -> Vec<Row> {
    let held = |seed: u64| {
        let mut dice = invented(seed);
        let inputs: Vec<Vec<f64>> =
            (0..6).map(|_| (0..100).map(|_| dice.uniform()).collect()).collect();
        let outcomes: Vec<Cell> =
            inputs[0].iter().map(|x| vec![Some(x + dice.uniform())]).collect();
        let inputs: Vec<sensitivity::Input> =
            inputs.into_iter().map(sensitivity::Input::Numbers).collect();
        let found = given(
            &inputs,
            &outcomes,
            &Crossing::default(),
            Luck { dice: &RandomSource::new(seed, 0), subject: Key::of("invented") },
        );
        let of = |measure: Measure, input: usize| {
            found
                .iter()
                .find(|found| found.measure == measure && found.input == Some(input))
                .map_or(0.0, |found| found.value.abs())
        };
        let measures = [(Measure::Pawn, Measure::Floor), (Measure::Prcc, Measure::PrccFloor)];
        (1..6).all(|input| {
            measures.iter().all(|(measure, floor)| of(*measure, input) <= of(*floor, input))
        })
    };
    let held = (1..=seeds).map(held).collect();
    vec![Row { what: "none of five told from chance".to_owned(), promise: AtLeast95, held }]
}

fn invented(seed: u64) -> Stream {
    RandomSource::new(seed, 0).stream(Purpose::Resample, Key::of("invented table"), Key::NONE, 0)
}

fn walks(seeds: u64) -> Vec<Row> {
    estimated(
        seeds,
        "{ morris = { walks = 20 } }",
        &[(Measure::MuStar, Near95), (Measure::Sigma, Fewer)],
    )
}

fn blocks(seeds: u64) -> Vec<Row> {
    estimated(
        seeds,
        "{ saltelli = { samples = 32 } }",
        &[(Measure::TotalOrder, AtLeast95), (Measure::FirstOrder, Fewer)],
    )
}

/// An input with a smaller total-order index changes nothing in most blocks, so a study sees few
/// differences, and their bootstrap interval lies too low.
const MIN_RELIABLE_INDEX: f64 = 0.01;

/// Sensitivity indices; the long-run value is that of all walks or blocks together, with what the
/// random numbers of two runs a row add.
fn estimated(seeds: u64, design: &str, measures: &[(Measure, Promise)]) -> Vec<Row> {
    const METRIC: &str = "decisions_per_month";
    let text = format!(
        "replicates = 2\n[levers]\nhorizon = ['90 days']\n[worlds]\ndesign = {design}\n{SAMPLED}
        'cells.research.work.arrivals' = {{ uniform = [1, 3], unit = 'per month' }}"
    );
    let studies = swept(seeds, with_seed(&text), |folder| {
        let answer =
            sensitivity(folder, &[METRIC.to_owned()]).expect("the sweep has a design for it");
        let tables = &answer.swept.tables;
        let number = tables.metric(METRIC).expect("a metric of the partnership");
        let points = tables.by_replicate(&[number]).expect("the table has its column").remove(0);
        let outcomes: Vec<Cell> =
            answer.swept.rows.iter().map(|&point| points[point].clone()).collect();
        let samples =
            if let DesignKind::Walks(samples) = answer.way { samples } else { Vec::new() };
        (answer.inputs, samples, outcomes, answer.findings[0].estimates.clone())
    });
    let inputs = &studies[0].0;
    let samples: Vec<Vec<f64>> = studies.iter().flat_map(|study| study.1.clone()).collect();
    let outcomes: Vec<Cell> = studies.iter().flat_map(|study| study.2.clone()).collect();
    let dice = RandomSource::new(0, 0);
    let luck = Luck { dice: &dice, subject: Key::of(METRIC) };
    let all = if samples.is_empty() {
        sobol(inputs.len(), &outcomes, luck)
    } else {
        morris(&samples, &outcomes, luck)
    };
    let row = |(measure, promise): (Measure, Promise), input: usize| {
        let of = |estimates: &[Estimate]| {
            let found = estimates
                .iter()
                .find(|found| found.input == Some(input) && found.measure == measure);
            found.copied().expect("every input has one")
        };
        let truth = of(&all).value;
        let is_near_zero = measure == Measure::TotalOrder && truth < MIN_RELIABLE_INDEX;
        let promise = if is_near_zero { Fewer } else { promise };
        let what = format!("{} of {}, {truth:.2}", measure.name(), inputs[input].short);
        Row::of(what, promise, studies.iter().map(|study| (of(&study.3).interval, truth)))
    };
    measures
        .iter()
        .flat_map(|measure| (0..inputs.len()).map(|input| row(*measure, input)))
        .collect()
}

/// The defaults of `discover`, for one box.
const SEARCH: Search = Search {
    patience: PeelOptions { alpha: 0.05, least: 0.05 },
    wanted: Criterion::Balance,
    most: 1,
    held_back: 0.3,
    level: 0.05,
    seed: 1,
};

/// The density of a box at the points that were held back; the long-run value is its density in a
/// very large table.
fn boxes(seeds: u64) -> Vec<Row> {
    let all = planted_box(0, 200_000);
    let stated = |seed: u64| {
        let cases = planted_box(seed, 400);
        let found = discover(&cases, SEARCH).boxes.into_iter().next()?;
        let truth = all.tally(|point| found.bounds.hold(&all, point)).density()?;
        Some((found.held?.interval(&cases, LEVEL).map(ends), truth))
    };
    let stated: Vec<_> = (1..=seeds).into_par_iter().filter_map(stated).collect();
    vec![Row::of("density of a planted box, held back".to_owned(), Near95, stated.into_iter())]
}

/// An invented table of three inputs, with a run for each point. Cases are frequent where the first
/// input is low and the second is high.
fn planted_box(seed: u64, n_points: usize) -> Cases {
    let mut dice = invented(seed);
    let mut column = || (0..n_points).map(|_| dice.uniform()).collect::<Vec<f64>>();
    let [first, second, third, luck] = [column(), column(), column(), column()];

    let mut hits = Vec::new();
    for point in 0..n_points {
        let is_inside = first[point] < 0.4 && second[point] > 0.4;
        hits.push(u64::from(luck[point] < if is_inside { 0.7 } else { 0.1 }));
    }

    let input = |name: &str, numbers| Input {
        name: name.to_owned(),
        values: InputValues::Numbers(numbers),
        shown: 1.0,
    };
    let inputs = vec![input("first", first), input("second", second), input("third", third)];
    Cases { inputs, runs: vec![1; n_points], hits, crossing: Crossing::default() }
}

/// A design whose points share their random numbers in blocks, and whose levers have no effect:
/// nobody is ever so discontented as to reach these thresholds.
fn noise_in_blocks(seeds: u64, design: &str) -> Vec<Row> {
    const METRIC: &str = "decisions_per_month";
    const LISTED_LEVER: &str = "people.core.exit_threshold";
    let text = format!(
        "replicates = 1\nset = {{ horizon = '90 days' }}\n[levers]\ndesign = {design}
        '{LISTED_LEVER}' = [-9, -8]
        'people.lead_funder.exit_threshold' = {{ uniform = [-9, -8] }}
        'people.strategic_partners.exit_threshold' = {{ uniform = [-9, -8] }}
        'people.domain_expert.exit_threshold' = {{ uniform = [-9, -8] }}"
    );
    let studies = swept(seeds, with_seed(&text), |folder| {
        let tables = tables(folder);
        let (number, values) = metric(&tables, METRIC);
        let known: Vec<f64> = values.iter().flatten().copied().collect();
        let condition = format!("{METRIC} > {:.1}", mean(&known).expect("runs have values"));
        let report = DiscoveryReport::new(&tables, folder, &condition, &[], SEARCH)
            .unwrap_or_else(|_| panic!("no search for `{condition}`"));

        let by = [tables.axis(LISTED_LEVER).expect("it is a lever")];
        let settings = Settings::of(&tables, &by).expect("points differ");
        let answer = summarise_metric(&tables, &settings, number, &values, QUESTION);
        let difference = answer.contrasts[1].and_then(|contrast| contrast.paired?.interval);
        NoiseFindings {
            has_box: !report.found.boxes.is_empty(),
            has_split: report.tree.parting.is_some(),
            difference: difference.map(ends),
        }
    });

    let row = |what: &str, is_right: fn(&NoiseFindings) -> bool| Row {
        what: what.to_owned(),
        promise: AtLeast95,
        held: studies.iter().map(is_right).collect(),
    };
    let differences = studies.iter().map(|found| (found.difference, 0.0));
    vec![
        row("no box found", |found| !found.has_box),
        row("no split found", |found| !found.has_split),
        Row::of("difference of equal settings".to_owned(), AtLeast95, differences),
    ]
}

/// What `discover` and `summarize` report of a study in which nothing has an effect.
struct NoiseFindings {
    has_box: bool,
    has_split: bool,
    /// The interval of the difference between two values of a lever.
    difference: Option<(f64, f64)>,
}
