//! Tests the attack search against methods that share only the engine with it: enumeration for
//! planted vulnerabilities, and random search on the shipped scenarios. `--nocapture` shows every
//! figure.
//!
//! `FOLKMOOT_PLANTED=60` plants 60 vulnerabilities, `FOLKMOOT_PLANTED=30..60` that range.
//! `FOLKMOOT_BLIND=800` gives the search 800 runs per shipped scenario, and random search ten times
//! as many. `FOLKMOOT_MITIGATIONS=1..6` gives the seeds on which remedies are attacked again. All
//! are slow and need `--ignored`; see `.ci/soak`.

mod blind;
mod families;
mod planted;
mod remedies;
mod written;

use folkmoot_analysis::stress::{Attack, Episode, Goal, Mean, PlanEvaluator, Row, Vulnerabilities};
use folkmoot_base::random::{Key, Purpose, RandomSource, Stream};
use folkmoot_base::stats::Kind;
use folkmoot_engine::scenario::{AdversaryFile as Plan, Scenario};
use folkmoot_scenario_file::attack::Move;
use std::ops::Range;
use std::sync::atomic::AtomicBool;

/// The first replicate on which rival plans are selected; `FRESH` is the first of the final
/// comparison. Neither a search nor its report uses these replicates.
const RIVAL: u64 = 1 << 20;
const FRESH: u64 = 1 << 24;

/// The search gives up some thousandths of the money for a shorter plan.
const SLACK: f64 = 0.005;

fn asked(variable: &str) -> Option<String> {
    #[expect(
        clippy::disallowed_methods,
        reason = "how many cases there are is the caller's; what each is, is not"
    )]
    std::env::var(variable).ok()
}

/// Reads a number of seeds from 0, or a range such as `30..60`.
fn seeds(variable: &str, default: Range<u64>) -> Range<u64> {
    let Some(asked) = asked(variable) else { return default };
    let number = |text: &str| {
        text.parse().expect("a number of seeds, or the first and the one after the last")
    };
    let (first, end) = asked.split_once("..").unwrap_or(("0", &asked));
    number(first)..number(end)
}

fn lab(scenario: &Scenario) -> PlanEvaluator<'static> {
    static STOP: AtomicBool = AtomicBool::new(false);
    PlanEvaluator::new(
        scenario,
        std::thread::available_parallelism().map_or(1, usize::from),
        &STOP,
        &|_| (),
    )
    .expect("there is room")
}

fn random(seed: u64) -> Stream {
    RandomSource::new(seed, 0).stream(Purpose::Search, Key::of("rivals"), Key::NONE, 0)
}

fn plan(group: &str, seats: usize, kind: &str, moves: &str) -> Plan {
    let text = format!(
        "insiders = {{ group = '{group}', seats = {seats} }}\nkind = '{kind}'\nplan = [{moves}]"
    );
    toml::from_str(&text).unwrap_or_else(|error| panic!("{text}: {error}"))
}

/// Returns the money taken less the price and what is recovered, as a share of all money, by plan
/// and run. An invalid plan has no runs.
fn returns(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    plans: &[Plan],
    replicates: Range<u64>,
) -> Vec<Vec<f64>> {
    let lived = lab
        .run(scenario, Goal::Money, &plans.iter().map(Some).collect::<Vec<_>>(), replicates)
        .expect("every run ends");
    let gain = |run: &Episode| run.of_funds(run.taken) - run.of_funds(run.price + run.recovered);
    lived.iter().map(|runs| runs.iter().map(gain).collect()).collect()
}

fn mean(values: &[f64]) -> Mean {
    Mean::of(values, Kind::Mean).expect("there are runs")
}

/// Returns the best plan after three heats. Each heat gives the runs per plan and the number of
/// plans that stay.
fn best_of(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    mut plans: Vec<Plan>,
    heats: [(u64, usize); 3],
) -> Plan {
    let mut first = RIVAL;
    for (runs, stay) in heats {
        let lived = returns(lab, scenario, &plans, first..first + runs).into_iter().zip(plans);
        let mut ranking: Vec<(f64, Plan)> = lived
            .filter(|(runs, _)| !runs.is_empty())
            .map(|(runs, plan)| (runs.iter().sum(), plan))
            .collect();
        ranking.sort_by(|one, other| other.0.total_cmp(&one.0));
        plans = ranking.into_iter().take(stay).map(|(_, plan)| plan).collect();
        first += runs;
    }
    plans.swap_remove(0)
}

/// A reported attack and its rival in the same fresh runs, as shares of all money.
struct Duel<'v> {
    found: Option<&'v Attack>,
    own: Mean,
    rival: Mean,
    /// What the attack brings, less what it must bring to match the rival.
    lead: Mean,
    /// What the report says of the attack, less what it brings.
    overstatement: f64,
}

/// Compares a rival with the row in which a report should show it. A stranger is measured by the
/// profit, and members by the money taken. The smallest ring that takes half stands for the larger
/// ones.
fn duel<'v>(scenario: &Scenario, answer: &'v Vulnerabilities, rival: &Plan, runs: u64) -> Duel<'v> {
    let accomplices = rival.plan.iter().map(|step| match step {
        Move::Recruit(recruit) => recruit.seats,
        Move::Bribe(bribe) => bribe.seats,
        _ => 0,
    });
    let n_members = rival.insiders.seats + accomplices.sum::<u32>();
    let stranger = answer.holes.iter().find(|it| it.row == Row::Stranger);
    let is_stranger = stranger.is_some() && rival.plan.iter().any(|step| step.buys_tokens());
    let (found, share) = match n_members {
        _ if is_stranger => (stranger, 1.0),
        ..=2 => (
            answer.holes.iter().rfind(|it| it.row != Row::Stranger && it.n_members <= n_members),
            1.0,
        ),
        _ => (answer.worst(), 0.5),
    };

    let brings = |plan: &Plan| -> Vec<f64> {
        let episodes = lab(scenario).run(scenario, Goal::Money, &[Some(plan)], FRESH..FRESH + runs);
        let costs = |run: &Episode| if is_stranger { run.price + run.recovered } else { 0 };
        let episodes = episodes.expect("every run ends").concat();
        episodes.iter().map(|run| run.of_funds(run.taken) - run.of_funds(costs(run))).collect()
    };
    let own = found.map_or_else(|| vec![0.0; runs as usize], |it| brings(&it.adversary));
    let rival = brings(rival);
    let lead: Vec<f64> = own.iter().zip(&rival).map(|(own, rival)| own - share * rival).collect();

    let said =
        found.map_or(0.0, |it| if is_stranger { it.gain.mean } else { it.share_of_stake.mean });
    let own = mean(&own);
    Duel { found, own, rival: mean(&rival), lead: mean(&lead), overstatement: said - own.mean }
}

impl Duel<'_> {
    fn found_in_brief(&self) -> String {
        self.found.map(|it| brief(&it.adversary)).unwrap_or_default()
    }
}

/// Formats a plan for printing, without the keys that all plans share.
fn brief(plan: &Plan) -> String {
    plan.inline()
        .split(", merit")
        .next()
        .unwrap_or_default()
        .replace(", from = \"0 days\"", "")
        .replace(['"', '{', '}'], "")
}
