//! Fits the first two thirds of a record, forecasts the rest with the engine, and scores that
//! beside resampling the past.
//!
//! A register of members has no date and might reveal later holdings, so only its totals are used.
//! `fit::drift` has the random factor on the weights. If each ballot is one vote, the factor also
//! multiplies the number of ballots.
//!
//! Forecasts of turnout are judged by the continuous ranked probability score, once for ln(1 +
//! ballots) and once for the weight cast as a multiple of its mean in the fitted decisions.
//! Forecasts of meeting the quorum and of passing are judged by the Brier score. The report divides
//! each score of the model by the baseline's, and gets this ratio's interval by resampling blocks
//! of consecutive decisions.

use crate::count::Tally;
use crate::fit::drift::{Drift, fit_drift};
use crate::fit::forecast::{Forecast, PROPOSALS_PER_RUN, chances, measures};
use crate::fit::history::{Observed, observe};
use crate::fit::outlook::Prospect;
use crate::fit::{
    Estimates, FitOptions, MIN_RELIABLE_DECISIONS, Model, Others, ensure_enough, with_model,
};
use crate::record::{LeftOut, Record};
use crate::scores::brier;
use folkmoot_base::random::{Key, Purpose, RandomSource};
use folkmoot_base::sort::sort_numbers;
use folkmoot_base::stats::quantile;
use folkmoot_engine::scenario::Problems;
use serde::Serialize;

/// The number of latest fitted decisions that the second baseline resamples.
const RECENT: usize = 20;

/// The number of block-bootstrap resamples behind each confidence interval.
const RESAMPLES: usize = 2_000;
/// The number of consecutive decisions in a block of the bootstrap.
const BLOCK: usize = 10;

/// The least share of held-out decisions that an outcome, and its opposite, must have for a ratio
/// of scores to be reported.
const MIN_OUTCOME_SHARE: f64 = 0.05;

/// The least and the greatest multiple of the usual number of draws for one forecast. Decisions
/// that share a forecast share its sampling error, so it gets the usual draws for each block of
/// them.
const DRAWS_MULTIPLES: [f64; 2] = [0.25, 4.0];

const SCORES: [&str; 4] = ["ballots", "weight", "quorum_met", "passed"];

/// The result of `folkmoot backtest`.
#[derive(Clone, Debug, Serialize)]
pub struct Backtest {
    /// The parameters that were fitted to the earlier decisions.
    pub estimates: Estimates,
    /// The number of later decisions, which were forecast.
    pub held_out: usize,
    /// The numbers of proposals that were left out, by reason. Polls are never used.
    pub left_out: LeftOut,
    /// The mean scores of the forecasts.
    pub scores: Vec<Score>,
    /// How often the held-out decisions fell inside the forecasts' 80 % intervals.
    pub coverage: Vec<Coverage>,
    /// The drift in the weight cast that the forecasts add to the fitted scenario. It is estimated
    /// from the earlier decisions alone.
    pub drift: Drift,
}

/// A mean score over the held-out decisions; lower is better.
#[derive(Clone, Debug, Serialize)]
pub struct Score {
    /// The name of the score. `ballots` and `weight` are continuous ranked probability scores, of
    /// the logarithm of one more than the number of ballots and of the weight cast over its fitted
    /// mean. `quorum_met` and `passed` are Brier scores.
    pub name: &'static str,
    /// The score of the fitted scenario, with the drift.
    pub model: f64,
    /// The score of the baseline that resamples all fitted decisions.
    pub resampling: Comparison,
    /// The score of the baseline that resamples the last twenty fitted decisions.
    pub last_20: Comparison,
}

/// The score of a baseline forecast, and how the model's score compares with it.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Comparison {
    /// The baseline's score.
    pub score: f64,
    /// The model's score over the baseline's; `None` where the outcome hardly varies or the
    /// baseline is exact.
    pub ratio: Option<f64>,
    /// The 95 % bootstrap interval of `ratio`.
    pub interval: Option<[f64; 2]>,
}

/// The shares of held-out decisions inside the 80 % intervals of each forecast.
#[derive(Clone, Debug, Serialize)]
pub struct Coverage {
    /// The measure that was forecast: `ballots` or `weight`.
    pub name: &'static str,
    /// The share inside the intervals of the fitted scenario, with the drift.
    pub model: f64,
    /// The share inside the intervals from resampling all fitted decisions.
    pub resampling: f64,
    /// The share inside the intervals from resampling the last twenty fitted decisions.
    pub last_20: f64,
}

/// How one forecast did on one decision: the four scores in the order of `SCORES`, then how far the
/// 80 % intervals cover the ballots and the weight cast.
type Marks = [f64; 6];

/// Fits a scenario to the first two thirds of a record, and scores its forecasts of the rest.
///
/// # Errors
/// When the record has fewer than sixty decisions between yes and no, or its rule cannot be applied
/// to them.
pub fn backtest(record: &Record, options: &FitOptions) -> Result<Backtest, Problems> {
    let (history, left_out) = observe(record, options.with_incomplete)?;
    ensure_enough(record, history.len(), MIN_RELIABLE_DECISIONS, left_out)?;
    let (fitted, later) = history.split_at(history.len() * 2 / 3);
    let past: Vec<_> = fitted.iter().map(|observed| observed.tally).collect();
    let cast: Vec<_> = past.iter().map(|tally| measures(tally)[1]).collect();
    let mean_weight = cast.iter().sum::<f64>() / cast.len() as f64;

    // A register has no date, so its names and weights may be those of the later decisions.
    let (estimates, drift, model) =
        with_model(record, fitted, Others::default(), options, |model| {
            let drift = fit_drift(&cast, &model.cast);
            (model.estimates.clone(), drift, mark_model(model, &drift, later, mean_weight))
        })?;

    let [resampling, last_20] = [&past[..], &past[past.len() - RECENT..]].map(|tallies| {
        let forecast = Forecast::new(tallies);
        later
            .iter()
            .map(|observed| mark(&forecast, tallies, observed, mean_weight))
            .collect::<Vec<_>>()
    });

    let resamples = block_resamples(later.len(), options.seed);
    let scores = SCORES.into_iter().enumerate().map(|(at, name)| {
        let happened = |observed: &&Observed| events(observed)[at % 2];
        let share = later.iter().filter(happened).count() as f64 / later.len() as f64;
        let varies = at < 2 || share.min(1.0 - share) >= MIN_OUTCOME_SHARE;
        let [resampling, last_20] = [&resampling, &last_20]
            .map(|baseline| compare(at, [&model, baseline], varies, &resamples));
        Score { name, model: mean(&model, at), resampling, last_20 }
    });

    let coverage = [0, 1].map(|at| {
        let [model, resampling, last_20] =
            [&model, &resampling, &last_20].map(|marks| mean(marks, SCORES.len() + at));
        Coverage { name: SCORES[at], model, resampling, last_20 }
    });

    Ok(Backtest {
        estimates,
        held_out: later.len(),
        left_out,
        scores: scores.collect(),
        coverage: coverage.into(),
        drift,
    })
}

/// Returns whether a decision met its quorum, and whether it passed.
fn events(Observed { terms, tally, .. }: &Observed) -> [bool; 2] {
    let verdict = terms.verdict(tally);
    [verdict.meets_quorum, verdict.passes()]
}

fn mark(forecast: &Forecast, tallies: &[Tally], observed: &Observed, mean_weight: f64) -> Marks {
    let [ballots, weight] = forecast.crps(&observed.tally);
    let chances = chances(tallies, &observed.terms);
    let [met, passed] = [0, 1].map(|at| brier(chances[at], events(observed)[at]));
    let covered = [0, 1].map(|at| forecast.samples[at].coverage(measures(&observed.tally)[at]));
    [ballots, weight / mean_weight, met, passed, covered[0], covered[1]]
}

/// Scores the model's forecast of each `later` decision, simulated under that decision's voting
/// terms and the spread that `drift` has reached by then. Decisions with equal terms and spread
/// share their simulations.
fn mark_model(model: &Model, drift: &Drift, later: &[Observed], mean_weight: f64) -> Vec<Marks> {
    let spread_at = |ahead: usize| drift.spread_at(ahead, model.estimates.decisions);
    let mut keys = Vec::new();
    let mut groups: Vec<Vec<usize>> = Vec::new();
    for (at, observed) in later.iter().enumerate() {
        let key = (model.vote(&observed.terms), spread_at(at).to_bits());
        match keys.iter().position(|known| *known == key) {
            Some(group) => groups[group].push(at),
            None => {
                keys.push(key);
                groups.push(vec![at]);
            }
        }
    }

    let mut marks = vec![Marks::default(); later.len()];
    for (number, group) in groups.iter().enumerate() {
        let multiple =
            (group.len() as f64 / BLOCK as f64).clamp(DRAWS_MULTIPLES[0], DRAWS_MULTIPLES[1]);
        let draws = ((model.draws as f64 * multiple) as usize).max(PROPOSALS_PER_RUN);
        let prospect =
            Prospect { terms: later[group[0]].terms, spread: spread_at(group[0]), draws };
        let outlook = model.outlook(&prospect, drift.level, number);
        let forecast = Forecast::new(&outlook.smooth);
        group.iter().for_each(|at| {
            marks[*at] = mark(&forecast, &outlook.decided, &later[*at], mean_weight)
        });
    }

    marks
}

fn mean(marks: &[Marks], at: usize) -> f64 {
    marks.iter().map(|marks| marks[at]).sum::<f64>() / marks.len() as f64
}

/// Draws `RESAMPLES` circular block-bootstrap samples, each with `n` indices of decisions in blocks
/// of `BLOCK` consecutive ones.
fn block_resamples(n: usize, seed: u64) -> Vec<Vec<usize>> {
    let mut stream =
        RandomSource::new(seed, 0).stream(Purpose::Resample, Key::of("backtest"), Key::NONE, 0);
    let mut resample = || {
        let starts: Vec<_> = (0..n.div_ceil(BLOCK)).map(|_| stream.below(n)).collect();
        starts
            .into_iter()
            .flat_map(|start| (start..start + BLOCK).map(|at| at % n))
            .take(n)
            .collect()
    };
    (0..RESAMPLES).map(|_| resample()).collect()
}

fn compare(
    at: usize,
    [model, baseline]: [&Vec<Marks>; 2],
    varies: bool,
    resamples: &[Vec<usize>],
) -> Comparison {
    let score = mean(baseline, at);
    let ratio = (varies && score > 1e-9).then(|| mean(model, at) / score);
    let resampled = resamples.iter().map(|positions| {
        let [own, other] = [model, baseline]
            .map(|marks| positions.iter().map(|position| marks[*position][at]).sum::<f64>());
        own / other.max(1e-12)
    });
    let mut ratios: Vec<f64> = resampled.collect();
    sort_numbers(&mut ratios);
    Comparison {
        score,
        ratio,
        interval: ratio.and_then(|_| Some([quantile(&ratios, 0.025)?, quantile(&ratios, 0.975)?])),
    }
}
