//! Forecasts tallies by running the fitted scenario in the engine.

use super::FitOptions;
use super::electorate::Electorate;
use super::members::{Member, Unnamed};
use super::scenario::{Description, Kind, Value};
use super::support::Support;
use crate::amount::Amount;
use crate::count::{Tally, Terms};
use folkmoot_base::rules::majority::Majority;
use folkmoot_base::rules::quorum::Quorum;
use folkmoot_base::rules::{Mechanism, Vote};
use folkmoot_base::written::{NonNegative, Positive};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::{Problems, Scenario};
use rayon::prelude::*;

/// Proposals that a run decides, on average. Turnout depends neither on the voting period nor on
/// other proposals, so runs are shortened to votes of one day, of which several open daily.
pub(crate) const PROPOSALS_PER_RUN: usize = 200;
const PROPOSALS_PER_DAY: usize = 4;

/// The parameters that determine turnout in the fitted scenario.
#[derive(Clone)]
pub(crate) struct Behaviour {
    pub salience: f64,
    pub rally: f64,
    /// Each voter's `keenness`.
    pub keenness: Vec<f64>,
}

/// A batch of proposals to simulate under one set of terms.
pub(crate) struct Request<'r> {
    pub terms: Terms<'r>,
    /// The number of votes that each simulated vote counts for, towards the quorum and the margin.
    /// The tallies are not multiplied.
    pub factor: f64,
    pub n_proposals: usize,
    /// The index of the random stream. The random numbers depend on it alone, so that behaviours
    /// are compared on common random numbers.
    pub stream: usize,
}

/// The tallies and rallies of a batch of simulated proposals.
pub(crate) struct Draws {
    pub tallies: Vec<Tally>,
    /// How often each voter rallied.
    pub rallies: Vec<u32>,
}

pub(crate) struct Forecaster<'e> {
    electorate: &'e Electorate<'e>,
    scenario: Scenario,
    threads: rayon::ThreadPool,
}

impl<'e> Forecaster<'e> {
    /// Builds the scenario and the thread pool for forecasts. Unless the quorum `counts_seats`, one
    /// member stands for all who never vote.
    pub(crate) fn new(
        electorate: &'e Electorate<'e>,
        support: Support,
        counts_seats: bool,
        options: &FitOptions,
    ) -> Result<Forecaster<'e>, Problems> {
        let members = &electorate.members;
        let n_silent = members.count() - members.voters.len();
        let count = if counts_seats { n_silent } else { n_silent.min(1) };
        let member = |(voter, at): (&Member, u32)| {
            format!(
                "{{ name = \"v{at}\", tokens = \"{:.6}\" }},",
                electorate.tokens(voter.weight).votes()
            )
        };

        let description = Description {
            basis: String::new(),
            electorate,
            voters: format!(
                "members = [{}]",
                members.voters.iter().zip(0..).map(member).collect::<String>()
            ),
            unnamed: Unnamed { count, weight: members.silent_weight(), ..members.unnamed },
            support,
            salience: 0.0,
            rally: Value::Assumed(1.0),
            period_days: Value::Assumed(1.0),
            arrivals_per_day: Value::Assumed(PROPOSALS_PER_DAY as f64),
            kinds: vec![Kind {
                name: "all".to_owned(),
                share: 1.0,
                vote: Vote::plain(None, Quorum::None, Majority::Half),
            }],
        };

        let horizon = (
            "horizon".to_owned(),
            format!("\"{} days\"", PROPOSALS_PER_RUN / PROPOSALS_PER_DAY + 1),
        );
        let (scenario, _) =
            Scenario::parse_with("the fitted scenario", &description.text(), &[horizon])?;

        let threads = rayon::ThreadPoolBuilder::new().num_threads(options.threads).build();
        let threads = threads.map_err(|error| {
            crate::invalid(
                "this machine",
                "threads to start",
                &error.to_string(),
                "use `--threads 1`",
            )
        })?;

        Ok(Forecaster {
            electorate,
            scenario: Scenario { seed: options.seed, resolved: String::new(), ..scenario },
            threads,
        })
    }

    /// Simulates about as many proposals as each request asks for.
    pub(crate) fn simulate(&self, behaviour: &Behaviour, requests: &[Request]) -> Vec<Draws> {
        let simulate = |Request { terms, factor, n_proposals, stream }: &Request| {
            let mut scenario = self.scenario.clone();
            scenario.kinds[0].route[0].mechanism =
                Mechanism::Vote(self.electorate.vote(terms, *factor));
            scenario.organisation.participation.salience = NonNegative(behaviour.salience);
            scenario.organisation.participation.rally = Positive(behaviour.rally);
            let members = scenario.groups[0].members.iter_mut();
            for (member, keenness) in members.zip(&behaviour.keenness) {
                member.keenness = Some(*keenness);
            }
            let replicates = (0..n_proposals.div_ceil(PROPOSALS_PER_RUN)).into_par_iter();
            let runs: Vec<_> = replicates
                .map(|replicate| self.run(&scenario, ((*stream as u64) << 32) + replicate as u64))
                .collect();
            let mut rallies = vec![0; self.electorate.members.voters.len()];
            runs.iter().flat_map(|(_, rallied)| rallied).for_each(|voter| rallies[*voter] += 1);
            Draws { tallies: runs.into_iter().flat_map(|(tallies, _)| tallies).collect(), rallies }
        };
        self.threads.install(|| requests.par_iter().map(simulate).collect())
    }

    /// Returns the tallies of one run, and the voter of each ballot that a rally brought.
    fn run(&self, scenario: &Scenario, replicate: u64) -> (Vec<Tally>, Vec<usize>) {
        let mut simulation = Simulation::new(scenario, replicate).without_pivots();
        let mut tallies = Vec::new();
        let mut rallied = Vec::new();
        let per_unit = (Amount::ONE.0 as f64 * self.electorate.unit / scenario.per_token)
            .round()
            .max(1.0) as u128;

        while simulation.step() {
            tallies.extend(simulation.world().closings().iter().map(|closing| {
                let sides = [closing.count.yes, closing.count.no, closing.count.abstain];
                let weights =
                    sides.map(|side| Amount(u128::from(side.weight.0).saturating_mul(per_unit)));
                Tally {
                    heads: sides.map(|side| side.seats),
                    weights: [weights; 2],
                    ..Tally::default()
                }
            }));
            rallied.extend(simulation.events().iter().filter_map(|event| match event {
                Event::Rallied(party, _) => Some(party.idx()),
                _ => None,
            }));
        }

        (tallies, rallied)
    }
}

/// The forecast distributions of a proposal's turnout, from a sample of tallies.
pub(crate) struct Forecast {
    /// The distribution of each of the two [`measures`] of turnout.
    pub samples: [crate::scores::Sample; 2],
}

impl Forecast {
    pub(crate) fn new(tallies: &[Tally]) -> Forecast {
        Forecast {
            samples: [0, 1].map(|at| {
                crate::scores::Sample::new(tallies.iter().map(|tally| measures(tally)[at]))
            }),
        }
    }

    /// Returns the CRPS of each measure of a tally.
    pub(crate) fn crps(&self, observed: &Tally) -> [f64; 2] {
        [0, 1].map(|at| self.samples[at].crps(measures(observed)[at]))
    }
}

/// Returns the two measures of turnout: the logarithm of one more than the number of ballots, and
/// the weight cast.
pub(crate) fn measures(tally: &Tally) -> [f64; 2] {
    [
        folkmoot_base::math::ln_1p(tally.n_ballots().into()),
        tally.adjusted().into_iter().sum::<Amount>().votes(),
    ]
}

/// Returns the shares of the tallies that meet the quorum of these terms, and that pass.
pub(crate) fn chances(tallies: &[Tally], terms: &Terms) -> [f64; 2] {
    let verdicts = tallies.iter().map(|tally| terms.verdict(tally));
    let counts = verdicts.fold([0, 0], |[met, passed], verdict| {
        [met + u32::from(verdict.meets_quorum), passed + u32::from(verdict.passes())]
    });
    counts.map(|count| f64::from(count) / tallies.len() as f64)
}
