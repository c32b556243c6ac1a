//! One known fact, and whether a simulation agrees with it.
//!
//! If a fact rests on `n` decisions, and `p` is the share that it states, its standard error is:
//!
//! - **a count or a wait, in logarithms:** `sqrt(1/n + 0.05²)`
//! - **a share, in log odds:** `sqrt(1/(n p (1 - p)) + 0.1²)`
//! - **turnout, in log odds:** `sqrt(1/n + 0.1²)`

use super::tally::{DAYS_PER_YEAR, Tally};
use crate::power::authority::Authority;
use folkmoot_base::math::{ln, sqrt};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{BodyId, Ratio, share_of};
use folkmoot_base::written::Length;
use folkmoot_engine::metrics::habits::{meets_on, objection_stage, vote_stage};
use folkmoot_engine::scenario::{FactsFile, Scenario, nearest_or_all};
use folkmoot_runs::error::{Error, Refusal};
use serde::ser::{Serialize, SerializeStruct, Serializer};

/// The assumed model error of a count or a wait, in logarithms. No number of cases removes it.
const MODEL_ERROR_OF_COUNT: f64 = 0.05;
/// The assumed model error of a share, in log odds.
const MODEL_ERROR_OF_SHARE: f64 = 0.1;

/// The most standard errors by which a simulated value may differ from a fact and still agree.
pub(super) const MAX_ERRORS: f64 = 2.0;

/// The gap in a share above which an agreeing fact is reported as having too few cases to tell.
const NOTABLE_GAP_OF_SHARE: f64 = 0.05;
/// The relative gap in a number of requests above which the same holds, if it is a whole request.
const NOTABLE_GAP_OF_COUNT: f64 = 0.1;

/// The turnout below which all turnouts count as equal, as do all above `MAX_TURNOUT`.
const MIN_TURNOUT: f64 = 0.002;
const MAX_TURNOUT: f64 = 0.95;

/// The number of requests on which a share is taken to rest if it comes without a count.
const N_CASES_IF_UNKNOWN: f64 = 100.0;

/// What a fact counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Measure {
    Decided,
    Turnout,
    Lapsed,
    Passed,
    Objected,
    SpecialMeetings(BodyId),
    /// The median wait.
    Wait,
    MeanWait,
}

impl Measure {
    pub(super) fn key(self) -> &'static str {
        match self {
            Measure::Decided => "decided",
            Measure::Turnout => "turnout",
            Measure::Lapsed => "lapsed",
            Measure::Passed => "passed",
            Measure::Objected => "objected",
            Measure::SpecialMeetings(_) => "special_meetings",
            Measure::Wait => "wait",
            Measure::MeanWait => "mean_wait",
        }
    }

    pub(super) fn is_wait(self) -> bool {
        matches!(self, Measure::Wait | Measure::MeanWait)
    }
}

/// A figure from the minutes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Fact {
    /// The index of the fact's kind of decision.
    pub kind: usize,
    pub measure: Measure,
    /// A count within `days`, a share, or a wait in days.
    pub known: f64,
    /// The period that was counted.
    pub days: f64,
    /// The number of requests or meetings on which the fact rests.
    pub n_cases: f64,
}

/// A fact beside its simulated value.
#[derive(Clone, Debug, PartialEq)]
pub struct Check {
    /// The kind of decision that the fact is about.
    pub kind: String,
    /// The fact's key under `[facts]`.
    pub fact: &'static str,
    /// The body whose special meetings are counted.
    pub body: Option<String>,
    /// The value that the scenario states.
    pub known: f64,
    /// The simulated value; `None` if the runs have no case to count.
    pub simulated: Option<f64>,
    /// Whether the simulation agrees with the fact; `None` for the special meetings of a body to
    /// which these rules send nothing.
    pub agrees: Option<bool>,
    pub(super) of: Fact,
}

impl Check {
    /// Returns whether a share or a number of requests is far from the stated one, whatever chance
    /// can explain.
    pub(super) fn is_far_off(&self) -> bool {
        self.distance().is_some_and(|distance| distance > self.notable_gap())
    }

    /// Returns whether the simulated value is notably further from the fact than it was `before`.
    pub(super) fn is_worse_than(&self, before: &Check) -> bool {
        let distances = self.distance().zip(before.distance());
        distances.is_some_and(|(now, before)| now - before > self.notable_gap())
    }

    pub(super) fn distance(&self) -> Option<f64> {
        Some((self.simulated? - self.known).abs())
    }

    fn notable_gap(&self) -> f64 {
        match self.of.measure {
            Measure::Turnout | Measure::Lapsed | Measure::Passed | Measure::Objected => {
                NOTABLE_GAP_OF_SHARE
            }
            Measure::Decided => (NOTABLE_GAP_OF_COUNT * self.known).max(1.0),
            Measure::SpecialMeetings(_) | Measure::Wait | Measure::MeanWait => f64::INFINITY,
        }
    }
}

/// Like the screen, the JSON claims no agreement where the cases are too few to tell.
impl Serialize for Check {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Check { kind, fact, body, known, simulated, agrees, of: _ } = self;
        let is_unclear = *agrees == Some(true) && self.is_far_off();

        let mut json = serializer.serialize_struct("Check", 6)?;
        json.serialize_field("kind", kind)?;
        json.serialize_field("fact", fact)?;
        json.serialize_field("body", body)?;
        json.serialize_field("known", known)?;
        json.serialize_field("simulated", simulated)?;
        json.serialize_field("agrees", if is_unclear { &None } else { agrees })?;
        json.end()
    }
}

/// How far a simulated value lies above a fact, in logarithms or log odds.
#[derive(Clone, Copy, Debug)]
pub(super) struct Gap {
    pub size: f64,
    /// The standard error of the fact, including the model error.
    pub error: f64,
    /// The standard error of the simulated value.
    pub noise: f64,
}

impl Fact {
    /// Returns the facts of a scenario that fit its rules, the busiest kind first.
    pub(super) fn all_of(scenario: &Scenario) -> Vec<Fact> {
        let per_day = |facts: &FactsFile| f64::from(facts.decided) / facts.over.in_days();
        let mut tables: Vec<&(String, FactsFile)> = scenario.facts.iter().collect();
        tables.stable_sort_by(|a, b| per_day(&b.1).total_cmp(&per_day(&a.1)));

        let mut all = Vec::new();
        for (name, facts) in tables {
            if let Some(kind) = scenario.kinds.iter().position(|kind| kind.name == *name) {
                all.extend(Fact::of_kind(scenario, kind, facts));
            }
        }
        all
    }

    fn of_kind(scenario: &Scenario, kind: usize, facts: &FactsFile) -> Vec<Fact> {
        let decided = (!facts.decided_is_guess).then(|| f64::from(facts.decided));
        let n_cases = decided.unwrap_or(N_CASES_IF_UNKNOWN);
        let days = facts.over.in_days();

        // The rows of a table are played, so their number can neither be checked nor matched.
        let is_listed = scenario.listed_streams(&scenario.kinds[kind].name).is_some();
        let stated = [
            (Measure::Decided, decided.filter(|_| !is_listed)),
            (Measure::Turnout, facts.turnout.map(Ratio::value)),
            (Measure::Lapsed, facts.lapsed.map(Ratio::value)),
            (Measure::Passed, facts.passed.map(Ratio::value)),
            (Measure::Objected, facts.objected.map(Ratio::value)),
            (Measure::Wait, facts.wait.filter(|_| facts.mean_wait.is_none()).map(Length::in_days)),
            (Measure::MeanWait, facts.mean_wait.map(Length::in_days)),
        ];

        let mut all = Vec::new();
        for (measure, known) in stated {
            all.extend(known.map(|known| Fact { kind, measure, known, days, n_cases }));
        }
        for (name, rate) in &facts.special_meetings {
            let Some(body) = scenario.bodies.iter().position(|body| body.name == *name) else {
                continue;
            };
            let days = days.max(rate.within.in_days());
            let known = rate.per_day() * days;
            let measure = Measure::SpecialMeetings(BodyId::at(body));
            all.push(Fact { kind, measure, known, days, n_cases: known.max(1.0) });
        }
        all
    }

    /// Returns the simulated value, and the number of cases behind it.
    fn simulated(&self, tally: &Tally) -> Option<(f64, f64)> {
        let counts = &tally.counts.kinds[self.kind];
        let n = counts.n_decided();
        match self.measure {
            Measure::Decided => {
                Some((tally.decided_per_year(self.kind)? * self.days / DAYS_PER_YEAR, n))
            }
            Measure::Turnout => Some((counts.turnout()?, f64::from(counts.n_votes))),
            Measure::Lapsed => Some((counts.lapsed_share()?, n)),
            Measure::Passed => Some((counts.passed_share()?, n)),
            Measure::Objected => {
                Some((counts.objected_share()?, f64::from(counts.n_open_to_objection)))
            }
            Measure::SpecialMeetings(body) => {
                let n = f64::from(tally.counts.bodies[body.idx()].n_special);
                Some((tally.rate(n, self.days)?, n))
            }
            Measure::Wait => Some((tally.median_wait(self.kind)?, n)),
            Measure::MeanWait => Some((tally.mean_wait(self.kind)?, n)),
        }
    }

    /// Returns the simulated value as the table of who decides what has it; `None` if it has none.
    pub(super) fn in_table(&self, kind: &str, table: &Authority) -> Option<f64> {
        let n = table.decided_per_year(kind, |_| Some(1.0))?;
        match self.measure {
            Measure::Decided => Some(n * self.days / DAYS_PER_YEAR),
            Measure::Passed => {
                share_of(n - table.decided_per_year(kind, |it| it.refused_share)?, n)
            }
            Measure::MeanWait => table.wait_of_kind(kind),
            Measure::Lapsed => share_of(table.decided_per_year(kind, |it| it.lapsed_share)?, n),
            _ => None,
        }
    }

    /// Returns how far the simulated value lies above the fact; `None` if the runs have no case to
    /// count.
    pub(super) fn gap(&self, tally: &Tally) -> Option<Gap> {
        let (simulated, n_simulated) = self.simulated(tally)?;
        Some(self.gap_to(simulated, n_simulated.max(1.0)))
    }

    fn gap_to(&self, simulated: f64, n_simulated: f64) -> Gap {
        let n = self.n_cases;
        let with_model_error = |variance: f64, model: f64| sqrt(variance + model * model);
        let log_odds_within = |low: f64, high: f64| {
            let [simulated, known] = [simulated, self.known].map(|it| it.clamp(low, high));
            ln(simulated / (1.0 - simulated)) - ln(known / (1.0 - known))
        };

        match self.measure {
            Measure::Decided | Measure::SpecialMeetings(_) | Measure::Wait | Measure::MeanWait => {
                // No count is less than half a case, and no wait less than a day.
                let least = if self.measure.is_wait() { 1.0 } else { 0.5 };
                Gap {
                    size: ln(simulated.max(least) / self.known.max(least)),
                    error: with_model_error(1.0 / n, MODEL_ERROR_OF_COUNT),
                    noise: sqrt(1.0 / n_simulated),
                }
            }
            Measure::Turnout => Gap {
                size: log_odds_within(MIN_TURNOUT, MAX_TURNOUT),
                // The attendance of a small board differs by a member from one meeting to the next.
                error: with_model_error(1.0 / n, MODEL_ERROR_OF_SHARE),
                noise: sqrt(0.25 / n_simulated),
            },
            Measure::Lapsed | Measure::Passed | Measure::Objected => {
                let half_case = 0.5 / (n + 1.0);
                let share = (self.known * n + 0.5) / (n + 1.0);
                let variance = 1.0 / (share * (1.0 - share));
                Gap {
                    size: log_odds_within(half_case, 1.0 - half_case),
                    error: with_model_error(variance / n, MODEL_ERROR_OF_SHARE),
                    noise: sqrt(variance / n_simulated),
                }
            }
        }
    }

    /// Returns whether the fact counts the special meetings of a body to which these rules send
    /// nothing.
    pub(super) fn is_idle(&self, scenario: &Scenario) -> bool {
        matches!(self.measure, Measure::SpecialMeetings(body) if !has_business(scenario, body))
    }

    pub(super) fn check(&self, tally: &Tally) -> Check {
        let scenario = tally.scenario;
        let body = match self.measure {
            Measure::SpecialMeetings(body) => Some(scenario.bodies[body.idx()].name.clone()),
            _ => None,
        };
        let agrees = self.gap(tally).is_some_and(|gap| gap.size.abs() <= MAX_ERRORS * gap.error);

        Check {
            kind: scenario.kinds[self.kind].name.clone(),
            fact: self.measure.key(),
            body,
            known: self.known,
            simulated: self.simulated(tally).map(|(value, _)| value),
            agrees: (!self.is_idle(scenario)).then_some(agrees),
            of: *self,
        }
    }
}

/// Returns whether a body decides any stream of requests at its meetings.
pub(super) fn has_business(scenario: &Scenario, body: BodyId) -> bool {
    let mut streams = scenario.sources.iter().filter(|it| !it.is_motion && !it.is_attack());
    streams.any(|source| meets_on(&scenario.kinds[source.kind.idx()], body))
}

/// Checks that every fact is about a kind, a step or a body that the rules have.
///
/// # Errors
/// If a fact names a kind, a step or a body that the rules lack.
pub fn check_against_rules(scenario: &Scenario) -> Result<(), Error> {
    for (name, facts) in &scenario.facts {
        let refusal = |found: String, expected: &str, hint: String| {
            let place = format!("[facts.{name}] of `{}`", scenario.name);
            Err(Error::Refused(Refusal { place, found, expected: expected.to_owned(), hint }))
        };

        let Some(kind) = scenario.kinds.iter().find(|kind| kind.name == *name) else {
            let kinds: Vec<&str> = scenario.kinds.iter().map(|kind| kind.name.as_str()).collect();
            let hint = nearest_or_all(name, &kinds).unwrap_or_default();
            return refusal(format!("`{name}`"), "a kind of decision", hint);
        };

        let lacking =
            |key: &str| format!("remove `{key}`, or add that step to `decisions.{name}.route`");
        if facts.turnout.is_some() && vote_stage(kind).is_none() {
            let found = "`turnout` for a route without one".to_owned();
            return refusal(found, "a vote or a meeting", lacking("turnout"));
        }
        if facts.objected.is_some() && objection_stage(kind).is_none() {
            let found = "`objected` for a route without one".to_owned();
            return refusal(found, "an objection window or a consent round", lacking("objected"));
        }

        let callable: Vec<&str> = scenario
            .bodies
            .iter()
            .filter(|body| body.meets.as_ref().is_some_and(|it| it.convening.special.is_some()))
            .map(|body| body.name.as_str())
            .collect();
        if let Some(body) =
            facts.special_meetings.keys().find(|it| !callable.contains(&it.as_str()))
        {
            let hint = nearest_or_all(body, &callable)
                .unwrap_or_else(|| "remove it, or give that body `meets.special`".to_owned());
            let found = format!("`{body}` in `special_meetings`");
            return refusal(found, "a body that can hold special meetings", hint);
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn agrees(measure: Measure, known: f64, n_cases: f64, simulated: f64) -> bool {
        let gap = Fact { kind: 0, measure, known, days: 365.0, n_cases }.gap_to(simulated, 600.0);
        gap.size.abs() <= MAX_ERRORS * gap.error
    }

    #[test]
    fn few_decisions_bind_loosely_and_many_tightly() {
        for (measure, known, n_cases, simulated, expected) in [
            (Measure::Decided, 12.0, 12.0, 21.0, true),
            (Measure::Decided, 12.0, 12.0, 22.0, false),
            (Measure::Decided, 200.0, 200.0, 237.0, true),
            (Measure::Decided, 200.0, 200.0, 239.0, false),
            (Measure::Passed, 0.5, 12.0, 0.75, true),
            (Measure::Passed, 0.5, 200.0, 0.6, false),
            (Measure::Passed, 1.0, 15.0, 1.0, true),
            (Measure::Objected, 0.0, 15.0, 0.5, false),
            (Measure::Wait, 0.0, 100.0, 1.0, true),
            (Measure::Wait, 139.0, 12.0, 33.0, false),
        ] {
            assert_eq!(
                agrees(measure, known, n_cases, simulated),
                expected,
                "{measure:?} {simulated}"
            );
        }
    }
}
