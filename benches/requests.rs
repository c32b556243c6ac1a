//! Compares runs on a table of requests with runs on a rate of as many, and times `check` on a
//! large table and on the largest.

use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;
use std::error::Error;
use std::fmt::Write;
use std::hint::black_box;
use std::process::Command;
use std::time::Instant;

const SCENARIO: &str = r#"schema = 1
question = "Does a table slow a run?"
horizon = "2 years"
treasury.balance = 1e9
people.applicants = { archetype = "community_member", count = 100, seats = ["applicants"] }
people.trustees = { archetype = "community_representative", count = 7, seats = ["trustees"] }
bodies.applicants = { kind = "stakeholder_group" }
bodies.trustees = { kind = "council" }
[[decisions.grant.route]]
vote = { body = "trustees", period = "7 days" }
[proposals.grants]
body = "applicants"
kind = "grant"
merit = { normal = { mean = 0.5, sd = 1 } }
"#;

/// A further step, whose members cannot read ten times the requests. `check` then tries whether
/// more time would help.
const REVIEW: &str = r#"
[[decisions.grant.route]]
when = { cost_above = 1_850 }
optimistic = { body = "funders", window = "7 days", objections = { seats = 2 } }
[people.funders]
archetype = "institutional_funder"
count = 8
seats = ["funders"]
[bodies.funders]
kind = "stakeholder_group"
"#;

/// The requests that are simulated for one timing.
const N_TIMED_REQUESTS: u64 = 100_000;

/// The timings of each form, of which the fastest counts.
const N_TIMINGS: u32 = 5;

/// Returns a table of so many requests, evenly through a year, for 100 to 1 900 each.
fn table(n_requests: u64) -> Result<String, std::fmt::Error> {
    let mut table = "Date,Amount,Applicant\n".to_owned();
    for at in 0..n_requests {
        let day = at * 12 * 28 / n_requests;
        let amount = 100 + at * 7_919 % 1_801;
        writeln!(table, "2026-{:02}-{:02},{amount},A{}", day / 28 + 1, day % 28 + 1, at % 97)?;
    }
    Ok(table)
}

fn listed(table: &str) -> Result<Scenario, Box<dyn Error>> {
    let text = format!("{SCENARIO}table = \"grants.csv\"\n");
    Ok(Scenario::parse_with_tables("listed", &text, &[], &[("grants.csv", table.as_bytes())])?.0)
}

#[expect(clippy::disallowed_methods, reason = "a benchmark reads the clock")]
fn seconds(work: impl FnOnce()) -> f64 {
    let start = Instant::now();
    work();
    start.elapsed().as_secs_f64()
}

fn seconds_per_run(scenario: &Scenario, n_runs: u64) -> f64 {
    let all = seconds(|| {
        for replicate in 0..n_runs {
            let mut simulation = Simulation::new(scenario, replicate);
            for _ in 0..scenario.horizon.0 {
                simulation.step();
            }
            black_box(simulation.world().proposals().count());
        }
    });
    all / n_runs as f64
}

fn main() -> Result<(), Box<dyn Error>> {
    println!("requests a year   rate, ms   table, ms   table / rate");
    for per_year in [50, 5_000] {
        let stream = format!("arrivals = \"{per_year} per year\"\nsize.uniform = [100, 1900]\n");
        let forms =
            [Scenario::parse("drawn", &format!("{SCENARIO}{stream}"))?, listed(&table(per_year)?)?];

        let mut fastest = [f64::INFINITY; 2];
        for _ in 0..N_TIMINGS {
            for (form, fastest) in forms.iter().zip(&mut fastest) {
                *fastest = fastest.min(seconds_per_run(form, N_TIMED_REQUESTS / (2 * per_year)));
            }
        }
        let [rate, table] = fastest.map(|seconds| 1e3 * seconds);
        println!("{per_year:15} {rate:10.2} {table:11.2} {:14.2}", table / rate);
    }

    // `check` reads the table, and then looks for flaws with a few pilot runs.
    let folder = tempfile::tempdir()?;
    let path = folder.path().join("fund.toml");
    std::fs::write(&path, format!("{SCENARIO}table = \"grants.csv\"\n{REVIEW}"))?;
    let mut times = Vec::new();
    for n_requests in [2_000, 20_000, 20_001] {
        std::fs::write(folder.path().join("grants.csv"), table(n_requests)?)?;
        let mut check = Command::new(env!("CARGO_BIN_EXE_folkmoot"));
        check.arg("check").arg(&path);

        let mut is_valid = false;
        let mut time = || seconds(|| is_valid = check.output().is_ok_and(|it| it.status.success()));
        let fastest = (0..N_TIMINGS).map(|_| time()).fold(f64::INFINITY, f64::min);
        let outcome = if is_valid { "checked" } else { "refused" };
        println!("{n_requests} requests are {outcome} in {fastest:.3} s");
        times.push(fastest);
    }
    println!("ten times the requests take {:.1} times as long", times[1] / times[0]);
    Ok(())
}
