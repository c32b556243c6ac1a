//! Fits a scenario to a record: each voter's turnout and weight, support, salience and rally.
//!
//! Start with `with_model`, which both `fit` and the backtest call:
//!
//! 1. `history` tallies the yes-or-no decisions, and groups them into *classes* with the same rule
//!    and a similar threshold.
//! 2. `members` works out who the members are, and `electorate` restates the rule in force as a
//!    vote among them.
//! 3. `support` fits how voters answer, by maximum likelihood.
//! 4. `search` chooses salience (how much interest varies between proposals) and rally (how far
//!    supporters turn out to meet a quorum). For each candidate, `keenness` solves for the
//!    values that reproduce each voter's turnout, and `forecast` runs the engine.
//! 5. `scenario` writes the result, and `warnings` says where the fit is bad.
//!
//! `drift` and `outlook` serve only the backtest, which forecasts later decisions.
//!
//! Candidates are compared on common random numbers, and the number of threads changes no result.
//! Ballots show support, not merit, so the scenario marks each value as fitted or assumed.
//!
//! # What is fitted
//!
//! - **turnout, weight:** A voter's turnout is the share of decisions in which they voted, and
//!   their weight is the mean weight of their ballots, unless a register gives it. Even those who
//!   voted once become members of the scenario: they represent the occasional voters of the future.
//!   The scenario states the mean as the group's `turnout`, and each voter's own as a `keenness`.
//!   A rate of reading would make turnout nearly proportional to the voting period, whereas real
//!   ballots come early and a longer vote adds few.
//! - **`salience`:** `fit` takes the value from 0 to 2 that best predicts the number of ballots and
//!   the weight cast.
//! - **`rally`:** `fit` takes the value from 1 to 4 that best predicts whether the quorum is met.
//!   Rallying adds ballots, so `fit` lowers the voters' `keenness` until their total turnout
//!   matches the record.
//!
//! `support` has the model of a ballot.

pub(crate) mod drift;
mod electorate;
pub(crate) mod forecast;
pub(crate) mod history;
mod keenness;
mod members;
pub(crate) mod outlook;
mod scenario;
mod search;
mod support;
mod warnings;

pub use drift::Drift;
pub use support::Support;

use crate::invalid;
use crate::record::{LeftOut, Record};
use electorate::Electorate;
use folkmoot_base::rules::quorum::Quorum;
use folkmoot_base::text::snake_case;
use folkmoot_engine::scenario::Problems;
use forecast::{Behaviour, Forecaster};
use history::{Class, Observed};
use members::Members;
pub(crate) use members::Others;
use scenario::{Description, Kind, Value};
use search::{Candidate, Search};
use serde::Serialize;

/// The fewest decisions that are fitted.
const MIN_DECISIONS: usize = 10;

/// The fewest decisions with which a fit is taken to be reliable enough for a backtest. The limit
/// is assumed.
pub(crate) const MIN_RELIABLE_DECISIONS: usize = 60;

/// The voting period that is assumed if a record has no dates.
const ASSUMED_PERIOD_DAYS: f64 = 7.0;
/// The rate of proposals that is assumed if a record has no dates: one a week.
const ASSUMED_ARRIVALS_PER_DAY: f64 = 52.0 / 365.0;

/// The default size of a forecast, as the number of voters times the number of simulated proposals.
const DEFAULT_PAIRS: usize = 20_000_000;
/// The fewest and the most proposals that a forecast simulates by default.
const DEFAULT_DRAWS: [usize; 2] = [600, 4_000];

/// How a record is fitted.
#[derive(Clone, Copy, Debug, Default)]
pub struct FitOptions {
    /// The seed of the simulations.
    pub seed: u64,
    /// The proposals that are simulated for each forecast; `None` for 4 000, or fewer in a large
    /// electorate.
    pub draws: Option<usize>,
    /// The number of threads, which changes no result; 0 for one per core.
    pub threads: usize,
    /// Whether to use proposals whose ballots do not add up to the stated totals.
    pub with_incomplete: bool,
}

/// The parameters that were fitted to a record, and the size of the data behind them.
#[derive(Clone, Debug, Serialize)]
pub struct Estimates {
    /// The number of decisions that the fit used.
    pub decisions: usize,
    /// The number of voters who took part in the fitted decisions.
    pub voters: usize,
    /// The scenario's `participation.salience`.
    pub salience: f64,
    /// The scenario's `participation.rally`; `None` if there was no quorum to rally to.
    pub rally: Option<f64>,
    /// The fitted model of how voters choose between yes, no and abstain.
    pub support: Support,
    /// Why the fit may be bad, in sentences: a gap between the record and the simulation, a
    /// parameter at its bound, or a rule that the recorded outcomes do not confirm.
    pub warnings: Vec<String>,
}

/// The result of `folkmoot fit`.
#[derive(Clone, Debug, Serialize)]
pub struct Fit {
    /// The fitted parameters.
    pub estimates: Estimates,
    /// The numbers of proposals that were left out, by reason. Polls are not fitted either.
    pub left_out: LeftOut,
    /// Whether there are too few decisions to rely on the fit.
    pub is_small: bool,
    /// The shares of the fitted decisions that meet their quorum and that pass, under the rule in
    /// force.
    pub recorded: [f64; 2],
    /// The shares of simulated proposals that meet their quorum and that pass.
    pub simulated: [f64; 2],
    /// The scenario's members with a vote, those who never voted included.
    pub members: usize,
    /// The text of the scenario.
    #[serde(skip)]
    pub scenario: String,
    /// The CSV table of voters that the scenario refers to.
    #[serde(skip)]
    pub voter_table: Vec<u8>,
}

/// A fit that is ready to forecast.
pub(crate) struct Model<'m> {
    pub estimates: Estimates,
    pub draws: usize,
    /// The weight cast on simulated proposals.
    pub cast: Vec<f64>,
    forecaster: &'m Forecaster<'m>,
    behaviour: Behaviour,
    electorate: &'m Electorate<'m>,
    classes: Vec<Class<'m>>,
    chances: [f64; 2],
}

impl Model<'_> {
    /// Returns the vote that stands for these terms in the scenario.
    pub(crate) fn vote(&self, terms: &crate::count::Terms) -> folkmoot_base::rules::Vote {
        self.electorate.vote(terms, 1.0)
    }
}

/// Fits a model to the decisions in `history` and the further members in `others`, and passes it to
/// `apply`. No other ballots of the record are used.
pub(crate) fn with_model<T>(
    record: &Record,
    history: &[Observed],
    others: Others,
    options: &FitOptions,
    apply: impl FnOnce(&Model) -> T,
) -> Result<T, Problems> {
    let electorate = Electorate::new(Members::new(record, history, others));
    let voters = &electorate.members.voters;
    if voters.iter().all(|voter| voter.weight <= 0.0) {
        return Err(invalid(
            &record.name,
            "ballots with weight to fit",
            "none",
            "check the record's `ballots.csv`",
        ));
    }

    let support = support::fit_support(history.iter().map(|observed| observed.tally.heads));
    let counts_seats = history
        .iter()
        .any(|observed| matches!(observed.terms.rule.required_quorum(), Quorum::SquareRoot(_)));
    let forecaster = Forecaster::new(&electorate, support, counts_seats, options)?;

    let classes = history::classes(record, history, electorate.members.electorate);
    let draws = options
        .draws
        .unwrap_or((DEFAULT_PAIRS / voters.len()).clamp(DEFAULT_DRAWS[0], DEFAULT_DRAWS[1]));
    let turnouts = voters.iter().map(|voter| voter.turnout).collect();
    let mean_turnout = electorate.members.mean_turnout();
    let search = Search {
        forecaster: &forecaster,
        history,
        classes: &classes,
        turnouts,
        mean_turnout,
        draws,
    };
    let best = search.run();

    let has_quorum = search.has_quorum();
    let salience = best.behaviour.salience;
    let rally = has_quorum.then_some(best.behaviour.rally);
    let mut estimates = Estimates {
        decisions: history.len(),
        voters: voters.len(),
        salience,
        rally,
        support,
        warnings: Vec::new(),
    };
    estimates.warnings = warnings::of_fit(history, &estimates, best.chances);

    let Candidate { behaviour, chances, cast, .. } = best;
    Ok(apply(&Model {
        estimates,
        forecaster: &forecaster,
        behaviour,
        draws,
        cast,
        electorate: &electorate,
        classes,
        chances,
    }))
}

/// Fits a scenario to the decisions of a record. `table` is the file name under which the scenario
/// looks for its table of voters.
///
/// # Errors
/// When the record has fewer than ten decisions between yes and no, or its rule cannot be applied
/// to them.
pub fn fit(record: &Record, table: &str, options: &FitOptions) -> Result<Fit, Problems> {
    let (history, left_out) = history::observe(record, options.with_incomplete)?;
    ensure_enough(record, history.len(), MIN_DECISIONS, left_out)?;

    let period_days = Value::or_assumed(history::period_days(&history), ASSUMED_PERIOD_DAYS);
    with_model(
        record,
        &history,
        Others { register: &record.holders, proposals: &record.proposals },
        options,
        |Model { estimates, behaviour, electorate, classes, chances, .. }| {
            let kind = |(at, class): (usize, &Class)| Kind {
                name: kind_name(classes, at),
                share: class.members.len() as f64 / history.len() as f64,
                vote: electorate.vote(&class.terms, 1.0),
            };
            let description = Description {
                basis: format!(
                    "# Written by `folkmoot fit` from {} decisions of {} voters.\n",
                    history.len(),
                    estimates.voters
                ),
                electorate,
                voters: format!("table = {}", toml::Value::from(table)),
                unnamed: electorate.members.unnamed,
                support: estimates.support,
                salience: estimates.salience,
                rally: Value::or_assumed(estimates.rally, 1.0),
                period_days,
                arrivals_per_day: Value::or_assumed(
                    history::arrivals_per_day(&history),
                    ASSUMED_ARRIVALS_PER_DAY,
                ),
                kinds: classes.iter().enumerate().map(kind).collect(),
            };
            Fit {
                estimates: estimates.clone(),
                left_out,
                is_small: history.len() < MIN_RELIABLE_DECISIONS,
                recorded: warnings::recorded_shares(&history),
                simulated: *chances,
                members: electorate.members.count(),
                scenario: description.text(),
                voter_table: scenario::voter_table(electorate, &behaviour.keenness),
            }
        },
    )
}

/// Names a class of proposals after its kind, with a number if the name would not be unique.
fn kind_name(classes: &[Class], at: usize) -> String {
    let stem = |class: &Class| {
        class.kind.map_or("ordinary".to_owned(), |kind| format!("{}_votes", snake_case(kind)))
    };
    let own = Some(stem(&classes[at])).filter(|name| name.starts_with(char::is_alphabetic));
    let is_unique = classes.iter().filter(|class| Some(stem(class)) == own).count() == 1;
    own.map_or(format!("kind_{}", at + 1), |own| {
        if is_unique { own } else { format!("{own}_{}", at + 1) }
    })
}

pub(crate) fn ensure_enough(
    record: &Record,
    n_decisions: usize,
    needed: usize,
    left_out: LeftOut,
) -> Result<(), Problems> {
    let hint = match left_out.incomplete {
        0 if left_out.unsimulated > 0 => format!(
            "{} more have a rule that a scenario cannot state (`optimistic`, a rejection quorum, or a threshold of voters); to fit \
             their turnout and support, remove those keys from the record's rule.toml",
            left_out.unsimulated
        ),
        0 => "a smaller record fits badly; `folkmoot recount` takes one of any size".to_owned(),
        n => format!(
            "{n} more are incomplete, and `--incomplete` uses them; `folkmoot recount` takes a record of any size"
        ),
    };
    let expected = format!("at least {needed} decisions between yes and no");
    if n_decisions < needed {
        Err(invalid(&record.name, &expected, &n_decisions.to_string(), &hint))
    } else {
        Ok(())
    }
}
