//! The laws of the days put off, on generated funds, and what the screens say of them.

use super::{GRANTS, fund, load, on_one_line, run};
use crate::support::{Place, form};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::requests::{Log, Selection, Waits};
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use std::sync::atomic::AtomicBool;

const N_CASES: u64 = 24;
const VOTE: &str = r#"vote = { body = "committee" }"#;

/// Returns a fund whose regular meetings put requests off, and its twin whose meetings cannot.
fn generated(seed: u64) -> [Scenario; 2] {
    let mut random = ChaCha8Rng::seed_from_u64(seed);
    let every = random.random_range(5..40);
    let notice = random.random_range(0..9);
    let attendance = random.random_range(35..90);
    let quorum = random.random_range(20..70);
    let slots = random.random_range(2..9);

    let calendar =
        format!("every = '{every} days', notice = '{notice} days', quorum = '{quorum}%'");
    let limits = format!("attendance = '{attendance}%', slots = {slots}");
    let more = format!("{GRANTS}\nseed = {seed}");
    [limits.as_str(), "attendance = '100%'"]
        .map(|limits| load(&fund(&format!(", meets = {{ {calendar}, {limits} }}"), VOTE, &more)))
}

#[test]
fn the_days_put_off_are_a_part_of_each_wait_and_the_rest_is_the_wait_without_obstacles() {
    let mut n_put_off = 0;
    for seed in 0..N_CASES {
        let [hindered, free] = generated(seed);
        let [(record, _), (twin, _)] = [run(&hindered, 0), run(&free, 0)];
        assert!(twin.histories.iter().all(|it| it.put_off.until(twin.now).0 == 0), "seed {seed}");

        for (history, other) in record.histories.iter().zip(&twin.histories) {
            let Some(wait) = record.wait_of(history) else { continue };
            let put_off = record.days_put_off(history).expect("it has a wait");
            assert!((0.0..=wait.steps).contains(&put_off), "seed {seed}");
            n_put_off += usize::from(put_off > 0.0);

            if let Some(unhindered) = twin.wait_of(other).filter(|_| history.decided.is_some()) {
                assert_eq!(wait.steps - put_off, unhindered.steps, "seed {seed}");
            }
        }
    }
    assert!(n_put_off > 200, "{n_put_off}");
}

#[test]
fn the_parts_of_the_bodies_add_up_to_the_days_put_off() {
    let meets = ", meets = { every = '14 days', attendance = '55%', quorum = '50%', slots = 3 }";
    let steps = format!(
        "{VOTE} }}, {{ name = 'veto', at_a_time = 1, \
         optimistic = {{ body = 'askers', window = '6 days', objections = {{ seats = 20 }} }}"
    );
    let place = Place::new().with_plots("none");
    place.write("fund.toml", fund(meets, &steps, GRANTS));
    place.printed(&["run", "fund.toml", "--replicates=1", "--out=out"]);
    let runs = place.rows("out/runs.csv");
    let [wait, put_off] = ["request_wait_days", "put_off_days"]
        .map(|id| runs[0][id].parse::<f64>().expect("a number"));

    let scenario = load(&place.read("fund.toml"));
    let log = Log::record(&scenario, 1, &AtomicBool::new(false)).expect("nothing stops it");
    let waits = Waits::of(&[&scenario], &[&log], &Selection::of_all(&[&scenario]), &[Some(wait)]);
    let parts = &waits.sides[0].put_off;
    assert!(parts.len() == 2 && parts.iter().all(|days| *days > 0.0), "{parts:?}");
    assert!((parts.iter().sum::<f64>() - put_off).abs() < 1e-3, "{parts:?} {put_off}");
}

#[test]
fn the_screens_name_each_cause_and_only_where_requests_are_put_off() {
    let place = Place::new().with_plots("none");
    let screen = |meets: &str, step: &str| {
        place.write("fund.toml", fund(meets, step, GRANTS));
        on_one_line(&place, &["run", "fund.toml", "--replicates=6", "--force"])
    };
    let queue = "at_a_time = 1, vote = { body = 'committee', period = '8 days' }";

    for (meets, step, cause) in [
        ("attendance = '45%', quorum = '50%'", VOTE, "If 45 % attend,"),
        ("attendance = '100%', slots = 3", VOTE, "A meeting takes up at most three items."),
        (
            "attendance = '100%'",
            &format!("at = 'any_day', {queue}"),
            "It handles one request at a time.",
        ),
    ] {
        let text = screen(&format!(", meets = {{ every = '28 days', {meets} }}"), step);
        let sentences = format!("The committee puts requests off. {cause}");
        assert!(text.contains("Of which put off") && text.contains(&sentences), "{text}");
    }
    assert!(
        !screen(", meets = { every = '28 days', attendance = '100%' }", VOTE).contains("put off")
    );
}

#[test]
fn removing_the_named_causes_saves_the_days_put_off() {
    let place = Place::new().with_plots("none");
    let shipped = |name: &str| format!("{}/scenarios/{name}.toml", env!("CARGO_MANIFEST_DIR"));

    for (name, edits) in [
        (
            "board_approval",
            &["stakeholders.meets.quorum=none", "stakeholders.meets.slots=none"][..],
        ),
        (
            "parts/housing_cooperative",
            &["members.meets.quorum=none", "committee.meets.quorum=none"],
        ),
    ] {
        let mut args = vec!["compare".to_owned(), shipped(name)];
        args.extend(edits.iter().map(|edit| format!("--with=free:bodies.{edit}")));
        let metrics = "--metrics=request_wait_days,put_off_days";
        args.extend(["--honest", "--replicates=30", metrics].map(str::to_owned));

        let report = place.json(&args.iter().map(String::as_str).collect::<Vec<_>>());
        let [wait, put_off] =
            ["request_wait_days", "put_off_days"].map(|id| form::values(form::line(&report, id)));
        let share = (wait[0] - wait[1]) / put_off[0];
        assert!((0.8..1.2).contains(&share), "{name}: {wait:?} {put_off:?}");
    }
}

#[test]
fn a_comparison_says_how_often_a_body_that_only_elects_lacks_its_quorum() {
    let elected = ", elected = { by = 'askers', seats = 5, term = '6 months', at = 'meeting' }";
    let text = fund(elected, r#"council = { body = "committee", approvals = 2 }"#, GRANTS);
    let meets =
        r#""stakeholder_group", meets = { every = "30 days", attendance = "35%", quorum = "50%" }"#;
    let place = Place::new().with_plots("none");
    place.write("fund.toml", text.replace("\"stakeholder_group\"", meets));

    let lower = "lower:bodies.askers.meets.quorum='10%'";
    let report = place.json(&["compare", "fund.toml", "--with", lower, "--replicates=6"]);
    let shares = form::values(form::line(&report, "missed_quorum_at_elections"));
    assert!(shares[0] > 0.8 && shares[1] < 0.1, "{shares:?}");
}
