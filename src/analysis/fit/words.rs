//! Words "Check against your minutes.": the rates that a simulation assumes, and whether it agrees
//! with the known ones.

use super::fact::{Check, Fact, Measure, check_against_rules, has_business};
use super::rate_words::{odds, yearly};
use super::tally::{Counter, DAYS_PER_YEAR, Tally, WatchedRuns, counted_replicates};
use super::workload::{Workload, describe_table_without_refusals};
use crate::power::authority::Authority;
use crate::power::authority::honest_runs::authority_of;
use folkmoot_base::format::{count_of, list, whole_percent, with_noun};
use folkmoot_base::rules::route::{Decider, Stage};
use folkmoot_base::stats::mean;
use folkmoot_base::text::verb_ending_after;
use folkmoot_base::units::BodyId;
use folkmoot_engine::metrics::habits::{objection_stage, vote_stage};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::{AuthorityTable, RequestNames};
use folkmoot_runs::command_line::without_attack;
use folkmoot_runs::error::Error;
use folkmoot_runs::quantity::{Scale, duration_words};
use folkmoot_runs::variants::{Evaluator, Halt};
use serde::Serialize;
use std::borrow::Cow;
use std::sync::atomic::AtomicBool;

/// The number of facts that a sentence names before it only counts the rest.
const MAX_NAMED_FACTS: usize = 2;

/// The habits of the first of some rule sets, with nobody dishonest.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Habits {
    /// Each stated fact beside its simulated value.
    pub facts: Vec<Check>,
    /// The rates that no fact states, in sentences; may be empty.
    pub assumed: String,
    /// Whether the facts agree, in a sentence; empty without any.
    pub agreement: String,
    /// By fact: its label, the known and the simulated value, and whether they agree.
    #[serde(skip)]
    pub rows: Vec<[String; 4]>,
    /// The rates of each kind of decision that spends, in the order of the rules, as figures that
    /// can be corrected.
    #[serde(skip)]
    pub rates: Vec<Rate>,
    /// The key of the kind of decision that `assumed` is mainly about.
    #[serde(skip)]
    kind_at_issue: Option<String>,
    #[serde(skip)]
    workload: Option<Workload>,
    /// The sentences of `assumed` after that on the workload.
    #[serde(skip)]
    objections: Option<String>,
    #[serde(skip)]
    special_meetings: Option<String>,
}

/// A rate that the simulation has, and that `[facts]` could state.
#[derive(Clone, Debug)]
pub struct Rate {
    /// The key of the kind of decision. `path` is the rate's key below that kind's facts.
    pub kind: String,
    /// The rate's key below the facts of its kind.
    pub path: String,
    /// What people call the rate.
    pub label: String,
    /// A share, or a count in a year.
    pub simulated: f64,
    /// Whether the rate is a share, and not a count in a year.
    pub is_share: bool,
    /// The requests of the kind that are decided in a year.
    pub n_decided: f64,
    /// Whether the scenario states the rate.
    pub is_stated: bool,
}

/// Returns a scenario with nobody dishonest.
pub(super) fn honest(scenario: &Scenario) -> Result<Cow<'_, Scenario>, Error> {
    if scenario.organisation.adversary.is_none() {
        return Ok(Cow::Borrowed(scenario));
    }
    without_attack(scenario).map(Cow::Owned)
}

impl Habits {
    /// Simulates the first rule set, counts its habits, and checks them against its facts. Without
    /// facts it makes at most `max_runs` runs.
    ///
    /// # Errors
    /// If a fact does not fit the first rule set, the runs are stopped, or the machine has no room.
    pub fn of(scenarios: &[&Scenario], max_runs: u64, counter: Counter) -> Result<Habits, Halt> {
        Habits::with_watched_runs(scenarios, &mut WatchedRuns::default(), max_runs, counter)
    }

    /// Counts the habits like [`Habits::of`], without repeating the watched runs of the first rule
    /// set. Any further runs of it are added to those.
    ///
    /// # Errors
    /// As [`Habits::of`].
    pub fn with_watched_runs(
        scenarios: &[&Scenario],
        watched: &mut WatchedRuns,
        max_runs: u64,
        counter: Counter,
    ) -> Result<Habits, Halt> {
        check_against_rules(scenarios[0])?;
        let first = honest(scenarios[0])?;
        let mut replicates = counted_replicates(&first);
        if first.facts.is_empty() {
            replicates.end = replicates.end.min(max_runs);
        }

        let tally = counter.complete_tally(&first, replicates.end, watched)?;
        let facts = Fact::all_of(&first);
        let checks: Vec<Check> = facts.iter().map(|fact| fact.check(&tally)).collect();

        let assumed =
            Assumed { tally: &tally, facts: &facts, kinds: kinds_at_issue(scenarios, &tally) };
        let mut special = assumed.describe_special_meetings();
        for other in &scenarios[1..] {
            let other = honest(other)?;
            if let Some(body) = assumed.newly_busy_body(&other)
                && special.is_none()
            {
                let tally = counter.tally(&other, replicates.clone())?;
                special = describe_meetings(&tally, body)
                    .map(|it| format!("Under the amendment, the {it}."));
            }
        }

        let mut habits = Habits {
            facts: checks,
            rates: assumed.rates(),
            kind_at_issue: assumed.kinds.first().map(|kind| first.kinds[*kind].name.clone()),
            workload: assumed.workload(),
            objections: assumed.describe_objections(),
            special_meetings: special,
            ..Habits::default()
        };
        habits.put_into_words(&first);
        Ok(habits)
    }

    /// Takes over the figures of a table of who decides what, so that a page has one figure for one
    /// thing. Whether a fact agrees stays as `fit` finds it, however many runs the table has.
    pub fn align_with(&mut self, scenario: &Scenario, table: &Authority) {
        for check in &mut self.facts {
            check.simulated = check.of.in_table(&check.kind, table).or(check.simulated);
        }
        self.workload = self.workload.map(|own| own.in_table(scenario, table).unwrap_or(own));
        self.put_into_words(scenario);
    }

    /// Simulates `n_runs` replicates, and takes over the figures that `folkmoot run` would show for
    /// them.
    ///
    /// # Errors
    /// If the runs are stopped, or the machine has no room.
    pub fn align_with_runs(
        &mut self,
        scenario: &Scenario,
        n_runs: u64,
        counter: Counter,
    ) -> Result<(), Halt> {
        let mut rules = honest(scenario)?.into_owned();
        AuthorityTable::set_scope(vec![&mut rules]);

        let metrics = &Authority::metric_ids(&rules);
        let evaluator = Evaluator { metrics, threads: counter.threads, stop: counter.stop };
        let sample = evaluator.run(vec![&rules], 0..n_runs, || ())?.remove(0);

        let means: Vec<_> = metrics.iter().map(|id| mean(&sample.values(id))).collect();
        self.align_with(scenario, &authority_of(&rules, n_runs, &means));
        Ok(())
    }

    /// Leaves the number of requests out of the assumed habits, for a screen whose table has it.
    pub fn omit_count(&mut self, scenario: &Scenario) {
        self.workload = self.workload.map(Workload::without_count);
        self.put_into_words(scenario);
    }

    /// Leaves the rate of objections out of the assumed habits.
    pub fn omit_objections(&mut self, scenario: &Scenario) {
        self.objections = None;
        self.put_into_words(scenario);
    }

    fn put_into_words(&mut self, scenario: &Scenario) {
        let workload = self.workload.map(|it| it.describe(scenario));
        let blind_spot = describe_table_without_refusals(scenario);
        self.assumed = [
            blind_spot.as_slice(),
            workload.as_slice(),
            self.objections.as_slice(),
            self.special_meetings.as_slice(),
        ]
        .concat()
        .join(" ");
        self.agreement = describe_agreement(scenario, &self.facts);
        self.rows = self.facts.iter().map(|check| row(scenario, check)).collect();
    }

    /// Returns whether the simulation contradicts any stated fact.
    pub fn has_disagreement(&self) -> bool {
        self.facts.iter().any(|check| check.agrees == Some(false))
    }

    /// Returns what follows "Check against your minutes."; empty if nothing was decided.
    pub fn describe(&self) -> String {
        format!("{} {}", self.agreement, self.assumed).trim().to_owned()
    }

    /// Describes the matched and differing facts and the assumed rates for a board, which has seen
    /// neither the file nor the program.
    pub fn describe_for_board(&self) -> String {
        let mut matched = Vec::new();
        let mut differing = Vec::new();
        for (check, [label, known, simulated, _]) in self.facts.iter().zip(&self.rows) {
            match check.agrees {
                Some(true) if !check.is_far_off() => matched.push(format!("{label}, {known}")),
                Some(false) => differing.push(format!("{label}, {simulated} instead of {known}")),
                _ => {}
            }
        }

        let mut text = String::new();
        for (start, mut facts) in
            [("Unlike our minutes", differing), ("As in our minutes", matched)]
        {
            if facts.len() > MAX_NAMED_FACTS + 1 {
                let n_more = facts.split_off(MAX_NAMED_FACTS).len();
                facts.push(format!("and {}", count_of(n_more, "more figure")));
            }
            if !facts.is_empty() {
                text += &format!("{start}: {}. ", facts.join("; "));
            }
        }
        (text + &self.assumed).trim_end().to_owned()
    }

    /// Says what was simulated and assumed, and with `all` where that can be corrected.
    pub fn describe_for_screen(&self, all: bool) -> String {
        let correction = self.describe_correction().filter(|_| all);
        [self.describe()].into_iter().chain(correction).collect::<Vec<String>>().join(" ")
    }

    /// Says where the assumed rates can be corrected; `None` if there are none.
    pub fn describe_correction(&self) -> Option<String> {
        if self.assumed.is_empty() {
            return None;
        }
        let kind = self.kind_at_issue.as_deref().unwrap_or("KIND");
        Some(format!("If your minutes differ, give their figures under [facts.{kind}]."))
    }
}

/// Returns whether a scenario states how many requests pass or meet an objection, and its runs
/// agree.
pub fn do_facts_confirm_refusals(scenario: &Scenario) -> bool {
    if scenario.facts.is_empty() || scenario.too_large.is_some() {
        return false;
    }

    let counter = Counter { threads: 1, stop: &AtomicBool::new(false) };
    let mut checks = Habits::of(&[scenario], u64::MAX, counter).unwrap_or_default().facts;
    checks.retain(|it| matches!(it.of.measure, Measure::Passed | Measure::Objected));
    !checks.is_empty() && checks.iter().all(|it| it.agrees == Some(true))
}

/// Returns the kinds of decision whose rows an amendment changes, or else all kinds with decisions.
/// The kind that asks for most money comes first, of those whose requests can fail: the minutes
/// say little about bills that are always paid.
fn kinds_at_issue(scenarios: &[&Scenario], tally: &Tally) -> Vec<usize> {
    let first = scenarios[0];
    let mut kinds: Vec<usize> = (0..first.kinds.len()).collect();
    kinds.retain(|kind| tally.counts.kinds[*kind].n_decided() > 0.0);

    if scenarios.len() > 1 {
        let rows = AuthorityTable::of(scenarios).rows;
        let is_changed = |kind: &usize| {
            rows.iter().any(|it| it.is_ever_changed() && it.kind == first.kinds[*kind].name)
        };
        if kinds.iter().any(is_changed) {
            kinds.retain(is_changed);
        }
    }

    let weight = |kind: usize| {
        let counts = &tally.counts.kinds[kind];
        let money = if first.kinds[kind].pays_out { counts.cost } else { 0.0 };
        let is_contested = money > 0.0 && counts.passed_share().is_some_and(|share| share < 1.0);
        std::cmp::Reverse((is_contested, money as u64, counts.n_decided))
    };
    kinds.sort_by_key(|kind| weight(*kind));
    kinds
}

/// The rates of the first rule set that no fact states.
struct Assumed<'a> {
    tally: &'a Tally<'a>,
    facts: &'a [Fact],
    kinds: Vec<usize>,
}

impl Assumed<'_> {
    fn is_stated(&self, kind: usize, measure: Measure) -> bool {
        self.facts.iter().any(|fact| fact.kind == kind && fact.measure == measure)
    }

    fn are_meetings_stated(&self, body: BodyId) -> bool {
        self.facts.iter().any(|fact| fact.measure == Measure::SpecialMeetings(body))
    }

    /// Returns the rates of the kinds with requests that spend or have facts, or of all kinds with
    /// requests if none spends. Which kinds those are depends on no run, and on no amendment.
    fn rates(&self) -> Vec<Rate> {
        let scenario = self.tally.scenario;
        let requests = scenario.sources.iter().filter(|it| !it.is_attack() && !it.is_motion);
        let mut kinds: Vec<usize> = (0..scenario.kinds.len()).collect();
        kinds.retain(|kind| requests.clone().any(|source| source.kind.idx() == *kind));

        let spends = |kind: &usize| scenario.kinds[*kind].pays_out;
        if kinds.iter().any(spends) {
            kinds.retain(|kind| spends(kind) || self.facts.iter().any(|fact| fact.kind == *kind));
        }

        // Meetings belong to no kind, so they stand with the one that states them, or the first.
        let stated = self.facts.iter().find(|it| matches!(it.measure, Measure::SpecialMeetings(_)));
        let with_meetings = stated.map(|fact| fact.kind).or(kinds.first().copied());
        kinds.iter().flat_map(|kind| self.rates_of(*kind, with_meetings == Some(*kind))).collect()
    }

    fn rates_of(&self, kind: usize, has_meetings: bool) -> Vec<Rate> {
        let scenario = self.tally.scenario;
        let counts = &self.tally.counts.kinds[kind];
        let n_decided = self.tally.decided_per_year(kind);

        let mut measures = vec![
            (Measure::Decided, n_decided),
            (Measure::Passed, counts.passed_share()),
            (Measure::Objected, counts.objected_share()),
        ];
        let bodies = self.tally.counts.bodies.iter().enumerate();
        let called = bodies.filter(|(_, it)| it.n_regular > 0 && it.n_special > 0);
        if has_meetings && let Some((body, meetings)) = called.max_by_key(|(_, it)| it.n_special) {
            let yearly = self.tally.rate(f64::from(meetings.n_special), DAYS_PER_YEAR);
            measures.push((Measure::SpecialMeetings(BodyId::at(body)), yearly));
        }

        let mut rates = Vec::new();
        for (measure, simulated) in measures {
            let Some(simulated) = simulated else { continue };
            let mut path = measure.key().to_owned();
            let mut is_stated = self.is_stated(kind, measure);
            if let Measure::SpecialMeetings(body) = measure {
                path += &format!(".{}", scenario.bodies[body.idx()].name);
                is_stated = self.are_meetings_stated(body);
            }
            rates.push(Rate {
                kind: scenario.kinds[kind].name.clone(),
                path,
                label: label_of(scenario, kind, measure, DAYS_PER_YEAR),
                simulated,
                is_share: matches!(measure, Measure::Passed | Measure::Objected),
                n_decided: n_decided.unwrap_or(0.0),
                is_stated,
            });
        }
        rates
    }

    fn workload(&self) -> Option<Workload> {
        let kind = *self.kinds.first()?;
        if self.is_stated(kind, Measure::Passed) {
            return None;
        }
        Workload::of(self.tally, kind, self.is_stated(kind, Measure::Decided))
    }

    fn describe_objections(&self) -> Option<String> {
        let scenario = self.tally.scenario;
        let share_of = |kind: usize| self.tally.counts.kinds[kind].objected_share();
        let kind = *self.kinds.iter().find(|kind| share_of(**kind).is_some())?;
        if self.is_stated(kind, Measure::Objected) {
            return None;
        }

        let who = decider(scenario, objection_stage(&scenario.kinds[kind]));
        let is_named = self.kinds[0] == kind && self.workload().is_some();
        let what =
            if is_named { "those".to_owned() } else { format!("the {}", requests(scenario, kind)) };
        let share = odds(share_of(kind)?);
        Some(format!("Of {what} that reach the {who}, {share} meet an objection."))
    }

    /// Describes the body with most special meetings, if they outnumber its regular ones.
    fn describe_special_meetings(&self) -> Option<String> {
        let bodies = self.tally.counts.bodies.iter().enumerate();
        let unusual = bodies.filter(|(body, it)| {
            it.n_regular > 0
                && it.n_special > it.n_regular
                && !self.are_meetings_stated(BodyId::at(*body))
        });
        let (body, _) = unusual.max_by_key(|(_, it)| it.n_special)?;
        Some(format!("The {}.", describe_meetings(self.tally, BodyId::at(body))?))
    }

    /// Returns a body of another rule set that gets business only there, and may be called for it.
    fn newly_busy_body(&self, other: &Scenario) -> Option<BodyId> {
        let first = self.tally.scenario;
        let is_new = |id: &BodyId| {
            let body = &other.bodies[id.idx()];
            let own = first.bodies.iter().position(|it| it.name == body.name).map(BodyId::at);
            body.meets_regularly()
                && body.meets.as_ref().is_some_and(|it| it.convening.special.is_some())
                && has_business(other, *id)
                && own.is_none_or(|own| !has_business(first, own) && !self.are_meetings_stated(own))
        };
        (0..other.bodies.len()).map(BodyId::at).find(is_new)
    }
}

/// Words a body's rate of special meetings: `owners hold 7 special meetings a year`. Returns `None`
/// if it holds none.
fn describe_meetings(tally: &Tally, body: BodyId) -> Option<String> {
    let n = tally.counts.bodies[body.idx()].n_special;
    if n == 0 {
        return None;
    }

    let name = tally.scenario.called(&tally.scenario.bodies[body.idx()].name);
    let meetings = with_noun(yearly(tally.rate(f64::from(n), DAYS_PER_YEAR)?), "special meeting");
    Some(format!("{name} hold{} {meetings} a year", verb_ending_after(&name)))
}

/// Returns what those who decide a stage are called.
fn decider(scenario: &Scenario, stage: Option<&Stage>) -> String {
    match stage.map(|stage| stage.decider) {
        Some(Decider::Body(body)) => scenario.called(&scenario.bodies[body.idx()].name),
        _ => "teams".to_owned(),
    }
}

/// Returns what the requests of a kind are called; their kind is named only among several.
pub(super) fn requests(scenario: &Scenario, kind: usize) -> String {
    RequestNames::of(&[scenario], &scenario.kinds[kind].name).all().to_owned()
}

pub(super) fn label(scenario: &Scenario, check: &Check) -> String {
    label_of(scenario, check.of.kind, check.of.measure, check.of.days)
}

fn label_of(scenario: &Scenario, kind: usize, measure: Measure, days: f64) -> String {
    let requests = requests(scenario, kind);
    let period = if (days - DAYS_PER_YEAR).abs() < 1.0 {
        "a year".to_owned()
    } else {
        format!("in {}", duration_words(days))
    };

    match measure {
        Measure::Decided => format!("{requests} decided {period}"),
        Measure::Turnout => {
            format!(
                "turnout of the {} on {requests}",
                decider(scenario, vote_stage(&scenario.kinds[kind]))
            )
        }
        Measure::Lapsed => format!("{requests} that lapsed"),
        Measure::Passed => format!("{requests} that passed"),
        Measure::Objected => format!("{requests} that met an objection"),
        Measure::SpecialMeetings(body) => {
            format!(
                "special meetings of the {} {period}",
                scenario.called(&scenario.bodies[body.idx()].name)
            )
        }
        Measure::Wait => format!("median wait of {requests}"),
        Measure::MeanWait => format!("average wait of {requests}"),
    }
}

/// Returns the known and the simulated value.
pub(super) fn levels(check: &Check) -> [String; 2] {
    let level = |value: f64| match check.of.measure {
        Measure::Decided | Measure::SpecialMeetings(_) => yearly(value),
        Measure::Wait | Measure::MeanWait => Scale::Time("day").level(value, None, 0),
        _ => whole_percent(value),
    };
    [level(check.known), check.simulated.map_or("no case".to_owned(), level)]
}

fn row(scenario: &Scenario, check: &Check) -> [String; 4] {
    let [known, simulated] = levels(check);
    let verdict = match check.agrees {
        Some(true) if check.is_far_off() => "too few to tell",
        Some(true) => "agrees",
        Some(false) => "differs",
        None => "no business",
    };
    [label(scenario, check), known, simulated, verdict.to_owned()]
}

fn describe_agreement(scenario: &Scenario, checks: &[Check]) -> String {
    let describe = |check: &Check| {
        let [known, simulated] = levels(check);
        format!("{} ({simulated} instead of {known})", label(scenario, check))
    };
    let mut differing: Vec<String> =
        checks.iter().filter(|it| it.agrees == Some(false)).map(describe).collect();

    if differing.len() > MAX_NAMED_FACTS {
        let n_more = differing.split_off(MAX_NAMED_FACTS).len();
        differing.push(count_of(n_more, "more fact"));
    }
    if !differing.is_empty() {
        return format!("The simulation differs from your minutes in {}.", list(&differing));
    }

    let far_off = checks.iter().filter(|it| it.agrees.is_some() && it.is_far_off());
    let far_off: Vec<String> = far_off.map(describe).collect();
    if !far_off.is_empty() {
        return format!(
            "Your minutes have too few cases to tell whether the simulation is right in {}.",
            list(&far_off)
        );
    }

    match checks.iter().filter(|it| it.agrees.is_some()).count() {
        0 => String::new(),
        n if n < checks.len() => format!(
            "The simulation agrees with {n} of {} figures from your minutes; the others concern a body that these rules send no request.",
            checks.len()
        ),
        1 => "The simulation agrees with the one figure from your minutes.".to_owned(),
        n => format!("The simulation agrees with {n} figures from your minutes."),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_share_is_described_as_the_nearest_plain_fraction() {
        for (share, words) in [
            (0.0, "none"),
            (0.004, "under 1 in 100"),
            (0.14, "1 in 7"),
            (0.48, "1 in 2"),
            (0.77, "3 in 4"),
            (1.0, "nearly all"),
        ] {
            assert_eq!(odds(share), words);
        }
    }
}
