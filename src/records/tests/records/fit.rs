//! The members of a fitted scenario, and the drift of a backtest.

use crate::import;
use folkmoot_base::math;
use folkmoot_base::random::{Key, Purpose, RandomSource};
use folkmoot_engine::scenario::Scenario;
use folkmoot_records::{Backtest, Fit, FitOptions, backtest, fit};

const OPTIONS: FitOptions =
    FitOptions { seed: 1, draws: Some(200), threads: 1, with_incomplete: false };
const REGISTER: &str =
    "voter,weight\nASH,60\nbirch,30\nCedar,20\nElm,880\nFir,5\nGorse,5\nHolly,0\n";

/// Returns twelve motions on which Ash always votes, and Birch and Cedar in turn.
fn ballots(weights: Option<[u32; 3]>) -> String {
    let row = |motion: usize, voter: usize| {
        let weight = weights.map_or(String::new(), |weights| format!(",{}", weights[voter]));
        format!("M{motion},{},yes{weight}\n", ["Ash", "Birch", "Cedar"][voter])
    };
    let rows: String =
        (0..12).map(|motion| row(motion, 0) + &row(motion, 1 + motion % 2)).collect();
    format!("proposal,voter,choice{}\n{rows}", if weights.is_some() { ",weight" } else { "" })
}

/// Fits files, and checks that the scenario loads with the members that the fit reports, and its
/// proposer.
fn fitted(files: &[(&str, &str)]) -> Fit {
    let fitted =
        fit(&import(files).record, "voters.csv", &OPTIONS).expect("the test's input is valid");
    let folder = tempfile::tempdir().expect("a folder can be made");
    std::fs::write(folder.path().join("voters.csv"), &fitted.voter_table)
        .expect("the file can be written");
    std::fs::write(folder.path().join("ours.toml"), &fitted.scenario)
        .expect("the file can be written");
    let (scenario, _) = Scenario::load_with(folder.path().join("ours.toml"), &[])
        .unwrap_or_else(|problems| panic!("{problems}"));
    assert_eq!(
        scenario.groups.iter().map(|group| group.count as usize).sum::<usize>(),
        fitted.members + 1
    );
    fitted
}

/// Returns a column of the table of voters.
fn column(fitted: &Fit, at: usize) -> Vec<String> {
    let table = String::from_utf8_lossy(&fitted.voter_table);
    table.lines().skip(1).filter_map(|row| row.split(',').nth(at)).map(str::to_owned).collect()
}

/// Returns the number of unnamed non-voters and the tokens of each.
fn unnamed(fitted: &Fit) -> Option<String> {
    let scenario: toml::Table = fitted.scenario.parse().expect("the scenario is TOML");
    scenario["people"]
        .get("non_voters")
        .map(|group| format!("{} of {}", group["count"], group["tokens"]))
}

#[test]
fn a_voter_called_total_is_a_member_of_the_fitted_scenario() {
    // A table of members refuses the first as a wrong sum, and drops the second as a right one.
    for weight in [5, 8] {
        let mut votes = String::new();
        for id in 1..=12 {
            for (voter, amount) in [("0xa", 4), ("0xb", 4), ("Total", weight)] {
                let vote = serde_json::json!({
                    "type": "for",
                    "amount": amount.to_string(),
                    "voter": { "address": voter },
                    "proposal": { "onchainId": id.to_string(), "governor": { "id": "eip155:1:0x1" } },
                });
                votes += &format!("{vote}\n");
            }
        }
        assert_eq!(fitted(&[("votes.jsonl", &votes)]).members, 3);
    }
}

#[test]
fn members_who_never_voted_are_as_many_and_hold_as_much_as_the_rule_says() {
    let weights = Some([50, 30, 20]);
    for (weights, rule, expected) in [
        (weights, "members = 39\nelectorate = 1000", Some("36 of 25")),
        (weights, "members = 40", Some("37 of 30")),
        (weights, "members = 40\nelectorate = 100", Some("37 of 0")),
        (weights, "members = 3\nelectorate = 1000", None),
        (Some([40, 30, 20]), "electorate = 900", Some("27 of 30")),
        (weights, "members = 40\nweight = 'per_seat'", Some("37 of 1")),
        (None, "members = 40\nquorum.square_root = 0.3", Some("37 of 1")),
        (None, "electorate = 40", Some("37 of 1")),
        (None, "members = 39\nelectorate = 903", Some("36 of 25")),
        (None, "members = 799_997", Some("399997 of 2")),
        (None, "majority = 'half'", None),
    ] {
        let fitted =
            fitted(&[("v.csv", &ballots(weights)), ("m.toml", &format!("[rule]\n{rule}"))]);
        assert_eq!(unnamed(&fitted).as_deref(), expected, "{rule}");
    }
}

#[test]
fn a_register_gives_every_member_their_weight_whatever_the_case_of_their_name() {
    for (weights, basis) in [(Some([50, 30, 20]), "tokens"), (None, "tokens"), (None, "per_seat")] {
        let rule = format!("[rule]\nweight = '{basis}'");
        let fitted =
            fitted(&[("v.csv", &ballots(weights)), ("holders.csv", REGISTER), ("m.toml", &rule)]);
        assert_eq!(column(&fitted, 0), ["Ash", "Birch", "Cedar", "Elm", "Fir", "Gorse", "Holly"]);
        assert_eq!(column(&fitted, 2), ["60", "30", "20", "880", "5", "5", "0"]);
        assert_eq!(column(&fitted, 1)[3..], ["0.000000000"; 4]);
        assert_eq!((fitted.estimates.voters, fitted.members), (3, 7));
        assert!(
            fitted.scenario.contains(&format!("vote.weight = \"{basis}\"")),
            "{}",
            fitted.scenario
        );
    }
}

#[test]
fn a_large_holder_keeps_their_power_if_only_holders_of_one_share_voted() {
    let register = ("holders.csv", "voter,weight\nAsh,1\nBirch,1\nCedar,1\nElm,880\n");
    for (rule, basis) in [("majority = 'half'", "tokens"), ("weight = 'per_seat'", "per_seat")] {
        let fitted =
            fitted(&[("v.csv", &ballots(None)), register, ("m.toml", &format!("[rule]\n{rule}"))]);
        assert!(
            fitted.scenario.contains(&format!("vote.weight = \"{basis}\"")),
            "{}",
            fitted.scenario
        );
    }
}

#[test]
fn a_roll_keeps_those_who_were_always_absent() {
    let roll = |row: &dyn Fn(u32) -> String| {
        "proposal,voter,choice,weight\n".to_owned() + &(0..12).map(row).collect::<String>()
    };
    let constant = roll(&|motion| {
        format!("M{motion},Ash,yes,50\nM{motion},Elm,absent,880\nM{motion},Fir,absent,5\n")
    });
    assert_eq!(column(&fitted(&[("v.csv", &constant)]), 2), ["50", "880", "5"]);
    let changing =
        roll(&|motion| format!("M{motion},Ash,yes,50\nM{motion},Elm,absent,{}\n", 94 + motion));
    assert_eq!(
        unnamed(&fitted(&[("v.csv", &changing)])).as_deref(),
        Some("2 of 50"),
        "no register fits every proposal"
    );
    let unweighted =
        constant.replace(",weight", "").replace(",50", "").replace(",880", "").replace(",5", "");
    assert_eq!(unnamed(&fitted(&[("v.csv", &unweighted)])).as_deref(), Some("2 of 1"));
}

#[test]
fn a_voter_who_took_part_only_in_a_poll_is_a_member() {
    let votes = ballots(Some([50, 30, 20])) + "P,Elm,1>2,880\nP,Ash,2>1,7\n";
    let fitted = fitted(&[("v.csv", &votes)]);
    assert_eq!((column(&fitted, 0).pop(), fitted.estimates.voters), (Some("Elm".to_owned()), 3));
    assert_eq!(column(&fitted, 2), ["50", "30", "20", "880"]);
}

#[test]
fn delegates_keep_the_weight_that_they_cast() {
    let fitted = fitted(&[("v.csv", &ballots(Some([500, 30, 20]))), ("holders.csv", REGISTER)]);
    assert_eq!(column(&fitted, 2)[..4], ["500", "30", "20", "880"]);
}

#[test]
fn a_register_of_the_largest_holders_leaves_the_rest_to_the_unnamed() {
    let rule = "[rule]\nmembers = 107\nelectorate = 1200";
    let fitted = fitted(&[
        ("v.csv", &ballots(Some([60, 30, 20]))),
        ("holders.csv", REGISTER),
        ("m.toml", rule),
    ]);
    assert_eq!(unnamed(&fitted).as_deref(), Some("100 of 2"));
}

#[test]
fn anonymous_ballots_are_cast_by_the_electorate_or_by_the_largest_turnout() {
    let secret = |weights: [u32; 4]| {
        let rows = (20..32).flat_map(|motion| (0..2 + motion % 3).map(move |at| (motion, at)));
        rows.map(|(motion, at)| format!("M{motion},anonymous {motion}-{at},yes,{}\n", weights[at]))
            .collect::<String>()
    };
    let header = "proposal,voter,choice,weight\n".to_owned();
    let plain = header.clone() + &secret([1; 4]);
    assert_eq!(fitted(&[("v.csv", &plain)]).members, 4);
    let stated = fitted(&[("v.csv", &plain), ("m.toml", "[rule]\nmembers = 9")]);
    assert_eq!((stated.estimates.voters, stated.members), (9, 9));
    let mixed = fitted(&[("v.csv", &(ballots(Some([1; 3])) + &secret([1; 4])))]);
    assert_eq!(column(&mixed, 0), ["Ash", "Birch", "Cedar", "anonymous member 1"]);
    let weighted = header + &secret([60, 30, 20, 5]);
    assert_eq!(column(&fitted(&[("v.csv", &weighted)]), 2), ["60", "30", "20", "5"]);
    let registered = fitted(&[("v.csv", &weighted), ("holders.csv", REGISTER)]);
    assert_eq!(column(&registered, 0)[5..], ["Elm", "Holly"], "nobody cast their weights");
}

/// Returns 240 decisions of 12 voters, of which the last 80 are held out. `weight` takes the
/// decision and the voter.
fn history(weight: impl Fn(u32, u32) -> f64) -> String {
    let mut random = RandomSource::new(5, 0).stream(Purpose::Resample, Key::NONE, Key::NONE, 0);
    let pairs = (0..240).flat_map(|decision| (0..12).map(move |voter| (decision, voter)));
    let cast = pairs.filter(|_| random.uniform() < 0.7);
    let rows = cast.map(|(decision, voter)| {
        format!("{decision},v{voter},yes,{:.4}\n", weight(decision, voter))
    });
    "proposal,voter,choice,weight\n".to_owned() + &rows.collect::<String>()
}

fn steady(voter: u32) -> f64 {
    10.0 + f64::from(voter)
}

fn backtested(files: &[(&str, &str)]) -> Backtest {
    backtest(&import(files).record, &FitOptions { draws: Some(600), ..OPTIONS })
        .expect("the test's input is valid")
}

#[test]
fn a_steady_record_does_not_drift() {
    let report = backtested(&[("v.csv", &history(|_, voter| steady(voter)))]);
    assert!(
        (report.drift.level - 1.0).abs() < 1e-12 && report.drift.spread[3] <= 0.15,
        "{:?}",
        report.drift
    );
    assert!((0.7..0.9).contains(&report.coverage[1].model), "{:?}", report.coverage);
}

#[test]
fn growing_weights_raise_the_level_and_the_chance_of_a_quorum() {
    let ballots = history(|decision, voter| steady(voter) * math::exp(f64::from(decision) / 200.0));
    // Even a full turnout with the mean fitted weights, about 285, misses this quorum.
    let report =
        backtested(&[("v.csv", &ballots), ("m.toml", "[rule]\nquorum.participation_weight = 300")]);
    assert!(
        report.drift.level > 1.1 && report.drift.spread[0] < report.drift.spread[3],
        "{:?}",
        report.drift
    );
    assert!(
        report.coverage[1].model > 0.65 && report.coverage[1].resampling < 0.4,
        "{:?}",
        report.coverage
    );
    assert!(
        report.scores[2].model < 0.7 * report.scores[2].resampling.score,
        "{:?}",
        report.scores
    );
}

#[test]
#[ignore = "gate"]
fn neither_later_weights_nor_the_register_enter_a_forecast() {
    let growing = |decision: u32, voter| steady(voter) * math::exp(f64::from(decision) / 200.0);
    let from = |first: u32| {
        history(|decision, voter| {
            growing(decision, voter) * if decision < first { 1.0 } else { 50.0 }
        })
    };
    let plain = backtested(&[("v.csv", &from(240))]);
    let fitted = |report: &Backtest| format!("{:?} {:?}", report.estimates, report.drift);
    let altered = backtested(&[("v.csv", &from(160))]);
    assert_eq!(fitted(&altered), fitted(&plain));
    assert!(altered.coverage[1].model < 0.01, "{:?}", altered.coverage);
    assert_ne!(
        fitted(&backtested(&[("v.csv", &from(159))])),
        fitted(&plain),
        "the last fitted decision does enter"
    );
    let registered = backtested(&[
        ("v.csv", &from(240)),
        ("holders.csv", "voter,weight\nv0,900\nv1,500\nlate,700\n"),
    ]);
    assert_eq!(format!("{:?}", registered.scores), format!("{:?}", plain.scores));
}

#[test]
fn a_fit_warns_of_a_parameter_at_its_bound() {
    let table = |is_split: bool| {
        let row = |at: usize| {
            let motion = at / 12;
            let voter = at % 12;
            let is_yes = if is_split { voter < motion } else { motion.is_multiple_of(2) };
            format!("M{motion},v{voter},{}\n", if is_yes { "yes" } else { "no" })
        };
        format!("proposal,voter,choice\n{}", (0..12 * 13).map(row).collect::<String>())
    };
    let warnings = |is_split| fitted(&[("v.csv", &table(is_split))]).estimates.warnings.concat();
    assert!(
        warnings(false).contains("the spread of support") && warnings(true).is_empty(),
        "{}",
        warnings(true)
    );
}

#[test]
fn a_fit_warns_if_simulated_proposals_pass_at_another_rate() {
    // Every motion passes by seven to five, which independent voters would often miss.
    let row = |at: usize| {
        format!("M{},v{},{}\n", at / 12, at % 12, if at % 12 < 7 { "yes" } else { "no" })
    };
    let table = format!("proposal,voter,choice\n{}", (0..144).map(row).collect::<String>());
    assert!(fitted(&[("v.csv", &table)]).estimates.warnings[0].starts_with("The fit is bad"));
}
