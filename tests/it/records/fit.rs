//! Fits of records that were simulated from known parameters, without the engine.

use super::{json, refusal, rows, with_files};
use crate::support::{Place, load};
use folkmoot_base::math;
use folkmoot_base::random::{Key, Purpose, RandomSource};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;

const N_VOTERS: usize = 20;
const QUORUM: f64 = 100.0;

fn weight(voter: usize) -> f64 {
    (N_VOTERS - voter) as f64
}

/// Returns `-ln(1 - turnout)` of a voter, on a proposal of usual interest.
fn hazard(voter: usize) -> f64 {
    weight(voter) / 20.0
}

/// Returns a table of ballots with a support of 1 ± 0.7.
fn simulate(n_proposals: usize, salience: f64, rally: f64) -> String {
    let mut random = RandomSource::new(3, 0).stream(Purpose::Resample, Key::NONE, Key::NONE, 0);
    let mut text = "proposal,voter,choice,weight,quorum\n".to_owned();
    for proposal in 0..n_proposals {
        let interest = math::exp(salience * random.normal());
        let support = 1.0 + 0.7 * random.normal();
        let mut draw = |voter| {
            (
                -math::ln(random.uniform()) / (hazard(voter) * interest),
                support + random.normal() > 0.0,
                voter,
            )
        };
        let mut voters: Vec<_> = (0..N_VOTERS).map(&mut draw).collect();
        voters.sort_by(|one, other| one.0.total_cmp(&other.0));
        let mut yes = 0.0;
        let mut no = 0.0;
        for (time, is_for, voter) in voters {
            if time < 1.0 || time < rally && is_for && yes > no && yes < QUORUM {
                *(if is_for { &mut yes } else { &mut no }) += weight(voter);
                text += &format!("{proposal},v{voter},{is_for},{},{QUORUM}\n", weight(voter));
            }
        }
    }
    text
}

fn record(ballots: &str) -> Place {
    let place =
        with_files(&[("v.csv", ballots), ("m.toml", "[rule]\nthreshold = { counts = 'for' }")]);
    json(&place, "import v.csv --map m.toml --out r");
    place
}

fn check_recovery(salience: f64, rally: f64, draws: u32) -> Place {
    let place = record(&simulate(1500, salience, rally));
    let fit = json(&place, &format!("fit r --out ours.toml --draws {draws}"));
    let near = |path: &str, known: f64, within: f64| {
        let found = fit["estimates"]
            .pointer(path)
            .and_then(serde_json::Value::as_f64)
            .expect("an estimate");
        assert!((found - known).abs() <= within, "{path}: {found} for {known}");
    };
    near("/salience", salience, 0.15);
    near("/rally", rally, 0.5);
    near("/support/mean", 1.0, 0.15);
    near("/support/spread", 0.7, 0.1);
    let scenario = load(place.path("ours.toml"), &[]);
    let usual = scenario.groups[0].turnout.expect("the voters have a turnout").value();
    for (voter, row) in rows(&place, "ours_voters.csv").iter().enumerate().take(N_VOTERS / 2) {
        let [_, keenness, tokens] = row.split(',').collect::<Vec<_>>()[..] else { panic!("{row}") };
        assert_eq!(tokens, weight(voter).to_string());
        let fitted = -math::ln_1p(-usual) * keenness.parse::<f64>().expect("a number");
        assert!((fitted / hazard(voter) - 1.0).abs() < 0.25, "{row}");
    }
    place
}

/// Returns the mean number of ballots on a proposal in one run.
fn ballots_per_proposal(scenario: &Scenario) -> f64 {
    let mut simulation = Simulation::new(scenario, 0);
    let mut counts = Vec::new();
    while simulation.step() {
        counts.extend(simulation.world().closings().iter().map(|closing| closing.count));
    }
    counts.iter().map(|count| f64::from(count.cast().seats)).sum::<f64>() / counts.len() as f64
}

#[test]
fn the_fitted_turnout_holds_for_any_voting_period() {
    let place = record(&simulate(40, 0.5, 1.0));
    json(&place, "fit r --out ours.toml --draws 200");

    let [short, fitted, long] = ["'2 days'", "'7 days'", "'14 days'"].map(|period| {
        let edits = [("horizon", "'10 years'"), ("decisions.ordinary.route.0.vote.period", period)];
        ballots_per_proposal(&load(place.path("ours.toml"), &edits))
    });
    for other in [short, long] {
        assert!((other / fitted - 1.0).abs() < 0.03, "{short}, {fitted} and {long} ballots");
    }
}

#[test]
#[ignore = "gate"]
fn a_simulated_record_gives_its_parameters_back_and_the_scenario_reproduces_it() {
    let place = check_recovery(0.6, 2.0, 1000);
    let scenario =
        Scenario::load_with(place.path("ours.toml"), &[("horizon".into(), "'20 years'".into())])
            .unwrap()
            .0;
    let per_proposal = ballots_per_proposal(&scenario);
    assert!(
        (per_proposal * 1500.0 / rows(&place, "r/ballots.csv").len() as f64 - 1.0).abs() < 0.05,
        "{per_proposal}"
    );
    let text = place.read("ours.toml");
    let has_number = |line: &&str| {
        !line.starts_with(['#', '['])
            && !line.starts_with("schema")
            && line.contains(|c: char| c.is_ascii_digit())
    };
    assert!(
        text.lines()
            .filter(has_number)
            .all(|line| line.contains("# fitted") || line.contains("# assumed")),
        "{text}"
    );
    assert!(text.lines().any(|line| line.starts_with("merit") && line.contains("# assumed")));
    assert_eq!(
        super::passing_only_under(&json(&place, "recount r ours.toml"), 0),
        [""; 0],
        "its vote is the rule in force"
    );
}

#[test]
#[ignore = "slow"]
fn other_parameters_are_given_back_too() {
    for (salience, rally) in [(0.0, 1.0), (1.0, 1.0), (0.3, 1.5)] {
        check_recovery(salience, rally, 4000);
    }
}

#[test]
fn a_backtest_sees_nothing_of_the_later_votes_and_says_when_a_baseline_wins() {
    let ballots = simulate(90, 0.5, 1.0);
    let is_late = |line: &str| {
        line.split(',').next().and_then(|id| id.parse::<u32>().ok()).is_some_and(|id| id >= 60)
    };
    let altered = ballots.lines().map(|line| {
        if is_late(line) {
            line.replace(",v", ",newcomer").replace("true", "false")
        } else {
            line.to_owned()
        }
    });
    let place = record(&ballots);
    let plain = json(&place, "backtest r --draws 200 --threads 1");
    let other = json(
        &record(&altered.collect::<Vec<_>>().join("\n")),
        "backtest r --draws 200 --threads 3",
    );
    assert_eq!(
        (&plain["estimates"], &plain["scores"][0]),
        (&other["estimates"], &other["scores"][0])
    );
    assert_ne!(plain["scores"][3], other["scores"][3]);
    // Nine seats that change hands: resampling is exact, and independent voters are not.
    let committee = (0..60)
        .flat_map(|id| (0..9).map(move |seat| format!("{id},v{},yes,1,0\n", seat + id / 10)));
    let place = record(
        &committee
            .fold("proposal,voter,choice,weight,quorum\n".to_owned(), |text, row| text + &row),
    );
    let text =
        String::from_utf8(place.folkmoot(&["backtest", "r", "--draws", "200"]).stdout).unwrap();
    assert!(text.contains("Resampling the past beats the model on number of ballots"), "{text}");
    assert!(
        refusal(&record(&simulate(59, 0.0, 1.0)), "backtest r").contains("at least 60 decisions")
    );
}
