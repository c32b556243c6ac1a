//! Checks the engine against closed forms. A scenario is generated from a test vector's inputs and
//! run, and the measured outputs must lie within 4.5 standard errors of the closed form.
//!
//! ```text
//!   inputs --writer--> scenario --run_and_count--> statistics --decisions, queues--> observations
//! ```

mod decisions;
mod queues;
mod staged_disputes;
mod writer;

pub(crate) use decisions::{
    active, bounded_attention, escalated, jury, optimistic, quorum, sortition_panel,
};
pub(crate) use queues::{md1, mmc, periodic_meeting, review_window, slotted_capacity};
pub(crate) use staged_disputes::{objectors, one_voter};

use super::VectorError;
use super::input::Input;
use folkmoot_base::math;
use folkmoot_base::stats;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::scenario::{Problems, Scenario};
use serde_json::Value;

/// The seed and the number of replicates of the validation runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The seed of every generated scenario.
    pub seed: u64,
    /// Replicates of each scenario.
    pub replicates: u64,
}

impl Plan {
    /// The plan that the command line uses: about twenty thousand decisions for each scenario.
    pub const USUAL: Plan = Plan { seed: 11, replicates: 200 };
}

/// One output as measured in simulation, with the value that the closed form predicts.
#[derive(Clone, Debug, PartialEq)]
pub struct Observation {
    /// The name of the output.
    pub key: &'static str,
    /// The value of the closed form.
    pub expected: f64,
    /// The mean of the simulated values.
    pub mean: f64,
    /// The standard error of the mean. For a rate, it is computed from the closed form's
    /// probability.
    pub error: f64,
    /// The difference allowed in either direction because time is rounded to ticks.
    pub slack: f64,
    /// The number of simulated values.
    pub n: u64,
}

impl Observation {
    /// Returns the distance between the simulated mean and the closed form beyond `slack`, in
    /// standard errors.
    pub fn gap(&self) -> f64 {
        let gap = ((self.mean - self.expected).abs() - self.slack).max(0.0);
        if gap <= 1e-9 { 0.0 } else { gap / self.error }
    }

    /// Returns whether the simulated mean is within 4.5 standard errors of the closed form.
    pub fn agrees(&self) -> bool {
        self.gap() <= 4.5
    }
}

/// The simulated outputs of a test vector; `None` if the vector cannot be simulated.
pub(crate) type Observations = Result<Option<Vec<Observation>>, VectorError>;

/// A function that simulates a test vector, given its inputs and the closed form's outputs.
pub(crate) type Run = fn(&Input, &Value, Plan) -> Observations;

/// Statistics of the decisions in all replicates. In these scenarios the decisions of one run share
/// no random draw.
#[derive(Default)]
struct DecisionStats {
    n_proposals: u64,
    n_passed: u64,
    n_escalated: u64,
    /// The number of proposals that no member read.
    n_unread: u64,
    latencies: Vec<f64>,
    /// For each run, the mean number of attempts of the proposals submitted after the warm-up.
    mean_attempts: Vec<f64>,
    /// For each run, the mean latency in ticks of the proposals submitted after the warm-up.
    mean_latency: Vec<f64>,
    /// For each run, the mean number of open proposals at the end of a tick, after the warm-up.
    mean_open_proposals: Vec<f64>,
    /// For each run, the share of ticks after the warm-up with no open proposal.
    idle_tick_shares: Vec<f64>,
}

impl DecisionStats {
    fn rate(&self, answer: &Value, key: &'static str, count: u64) -> Observation {
        let n = self.n_proposals as f64;
        let expected = expected_value(answer, key);
        let error = math::sqrt(expected * (1.0 - expected) / n);
        Observation {
            key,
            expected,
            mean: count as f64 / n,
            error,
            slack: 0.0,
            n: self.n_proposals,
        }
    }
}

/// Returns the mean and standard error of independent values, beside the closed form's output
/// `key`.
fn mean_of(answer: &Value, key: &'static str, seen: &[f64]) -> Observation {
    let expected = expected_value(answer, key);
    let error = stats::sd(seen).unwrap_or(f64::NAN) / math::sqrt(seen.len() as f64);
    Observation {
        key,
        expected,
        mean: stats::mean(seen).unwrap_or(f64::NAN),
        error,
        slack: 0.0,
        n: seen.len() as u64,
    }
}

fn expected_value(answer: &Value, key: &str) -> f64 {
    answer.get(key).and_then(Value::as_f64).unwrap_or(f64::NAN)
}

/// Converts a duration to whole days; `None` unless it is a whole number from 1 to 60.
fn whole_days(length: f64) -> Option<u32> {
    (1..=60).find(|days| (f64::from(*days) - length).abs() < 1e-9)
}

/// Reads the scenario that was written from the inputs of a vector.
fn parse(given: &Input, text: &str) -> Result<Scenario, VectorError> {
    let unfit = |problems: Problems| {
        given.refused("inputs that form a valid scenario", &problems.render(false))
    };
    Scenario::parse("validate", text).map_err(unfit)
}

/// Runs a scenario and counts the proposals submitted more than `longest` ticks before the horizon,
/// which have time to be decided. The means per run also leave out a warm-up of `longest` ticks.
fn run_and_count(
    given: &Input,
    text: &str,
    longest: u32,
    plan: Plan,
) -> Result<DecisionStats, VectorError> {
    let scenario = parse(given, text)?;
    let mut seen = DecisionStats::default();
    let mut sim = Simulation::new(&scenario, 0);

    for replicate in 0..plan.replicates {
        sim.reset(replicate);
        let mut was_escalated = Vec::new();
        let mut was_read = Vec::new();
        let mut attempts = Vec::new();
        let mut waited = 0.0;
        let mut tried = 0_u32;
        let mut decided = 0_u32;
        let mut ticks = 0_u32;
        let mut open = 0_usize;
        let mut empty = 0_u32;

        while sim.step() {
            if sim.world().now().0 > longest {
                let n_open = sim.world().n_open();
                ticks += 1;
                open += n_open;
                empty += u32::from(n_open == 0);
            }

            for event in sim.events() {
                match *event {
                    Event::Submitted(_) => {
                        was_escalated.push(false);
                        was_read.push(false);
                        attempts.push(1_u32);
                    }
                    Event::Read(_, p) => was_read[p.idx()] = true,
                    Event::Revised(p) => attempts[p.idx()] += 1,
                    Event::Escalated(p, _) => was_escalated[p.idx()] = true,
                    Event::Decided(p, outcome) => {
                        let table = sim.world().proposals();
                        let submitted = table.submitted()[p.idx()];
                        if submitted.0 + longest >= scenario.horizon.0 {
                            continue;
                        }
                        seen.n_proposals += 1;
                        seen.n_passed += u64::from(outcome == Outcome::Executed);
                        seen.n_escalated += u64::from(was_escalated[p.idx()]);
                        seen.n_unread += u64::from(!was_read[p.idx()]);
                        let latency = f64::from(table.decided()[p.idx()].since(submitted).0);
                        seen.latencies.push(latency);
                        if submitted.0 > longest {
                            waited += latency;
                            tried += attempts[p.idx()];
                            decided += 1;
                        }
                    }
                    _ => {}
                }
            }
        }

        if decided > 0 {
            seen.mean_latency.push(waited / f64::from(decided));
            seen.mean_attempts.push(f64::from(tried) / f64::from(decided));
        }
        seen.mean_open_proposals.push(open as f64 / f64::from(ticks));
        seen.idle_tick_shares.push(f64::from(empty) / f64::from(ticks));
    }

    Ok(seen)
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    /// Asserts that the simulation agrees with `answer`, and disagrees once any output is lowered
    /// by about a tenth.
    #[track_caller]
    fn check(run: Run, inputs: &Value, answer: &Value) {
        let lived = |answer: &Value| {
            let observed =
                Input::read_partially("test", inputs, |given| run(given, answer, Plan::USUAL));
            observed.unwrap_or_else(|error| panic!("{error}")).expect("it can be lived through")
        };
        let right = lived(answer);
        assert!(right.iter().all(Observation::agrees), "{right:#?}");
        for seen in &right {
            let mut wrong = answer.clone();
            wrong[seen.key] = json!(0.9 * seen.expected - 0.01);
            let judged = lived(&wrong);
            let found =
                judged.iter().find(|judged| judged.key == seen.key).expect("it was seen before");
            assert!(!found.agrees(), "{found:#?}");
        }
    }

    #[test]
    #[ignore = "gate"]
    fn runs_agree_with_the_closed_form_and_with_nothing_else() {
        let alike = json!({ "weights": [3, 2, 1], "p_veto": [0.1, 0.0, 0.6], "min_veto_ratio_ppm": 500000, "window": 3 });
        check(optimistic, &alike, &json!({ "p_pass": 0.9, "latency_if_passed": 3.0 }));
        check(jury, &json!({ "n": 3, "p": 0.3 }), &json!({ "p_majority_correct": 0.216 }));
        let weights = json!({ "weights": [2, 1], "turnout": [0.5, 0.5], "quorum": 2 });
        check(quorum, &weights, &json!({ "p_quorum": 0.5 }));

        let converts = json!({ "window": 2, "second_stage": 3, "p_veto": 0.5, "p_second_pass": 0.2, "mode": "convert" });
        check(
            escalated,
            &converts,
            &json!({ "p_pass": 0.6, "p_escalated": 0.5, "mean_latency": 3.5 }),
        );

        let window = json!({ "arrival_rate": 1.0, "window": 2 });
        check(
            review_window,
            &window,
            &json!({ "mean_latency": 2.0, "mean_in_flight": 2.0, "p_empty": math::exp(-2.0) }),
        );
        let meetings = json!({ "arrival_rate": 0.5, "period": 20 });
        check(periodic_meeting, &meetings, &json!({ "mean_latency_if_unbounded": 10.0 }));

        let votes = json!({ "weights": [1, 1], "turnout": [0.5, 0.5], "p_yes": [0.8, 0.8], "quorum_fraction": "1/2" });
        let rates = json!({ "p_pass_no_quorum": 0.56, "p_pass_for_quorum": 0.56, "p_pass_participation_quorum": 0.56 });
        check(active, &votes, &rates);
        let unlike = json!({ "weights": [2, 1], "turnout": [0.5, 0.5], "p_yes": [0.8, 0.4], "quorum_fraction": "2/3" });
        // The first alone or with the second decides; the second alone says yes to two in five.
        let rates = json!({ "p_pass_no_quorum": 0.5, "p_pass_for_quorum": 0.4, "p_pass_participation_quorum": 0.4 });
        check(active, &unlike, &rates);

        let again = json!({ "window": 3, "second_stage": 4, "p_veto": 0.4, "p_second_pass": null, "mode": "resubmit" });
        check(
            escalated,
            &again,
            &json!({ "p_pass": 1.0, "mean_attempts": 1.0 / 0.6, "mean_latency": (3.0 + 4.0 * 0.4) / 0.6 }),
        );
    }

    #[test]
    fn what_cannot_be_lived_through_is_left_out() {
        let nobody = json!({ "weights": [], "turnout": [], "p_yes": [], "quorum_fraction": "1/2" });
        let hardly = json!({ "window": 7, "second_stage": 7, "p_veto": 0.99, "p_second_pass": null, "mode": "resubmit" });
        for (run, inputs) in [(active as Run, nobody), (escalated, hardly)] {
            assert_eq!(
                Input::read_partially("test", &inputs, |given| run(given, &json!({}), Plan::USUAL)),
                Ok(None)
            );
        }
    }
}
