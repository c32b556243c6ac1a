//! Loads a scenario with a table of 100 000 members, and prints the time and the peak memory.

use folkmoot_engine::scenario::Scenario;
use std::error::Error;
use std::fmt::Write;
use std::fs;
use std::time::Instant;

const MEMBERS: u64 = 100_000;

const SCENARIO: &str = r#"schema = 1
question = "How fast does a large table load?"
horizon = "30 days"
[people.holders]
archetype = "community_member"
seats = ["assembly"]
table = "holders.csv"
[bodies.assembly]
kind = "community"
[proposals.ideas]
body = "assembly"
kind = "grants"
arrivals = "1 per week"
size = 1000
[[decisions.grants.route]]
vote = { body = "assembly", period = "7 days", weight = "tokens" }
"#;

#[expect(clippy::disallowed_methods, reason = "a benchmark reads the clock")]
fn main() -> Result<(), Box<dyn Error>> {
    let folder = tempfile::tempdir()?;
    let mut table = "HolderAddress,Balance,PendingBalanceUpdate\n".to_owned();
    for member in 1..=MEMBERS {
        let address = member.wrapping_mul(0x9E37_79B9_7F4A_7C15);
        writeln!(table, "0x{address:040x},{}.{:06},No", 10_000_000 / member, address % 1_000_000)?;
    }
    fs::write(folder.path().join("holders.csv"), table)?;
    fs::write(folder.path().join("holders.toml"), SCENARIO)?;
    let start = Instant::now();
    let scenario = Scenario::load(folder.path().join("holders.toml"))?;
    println!("{} members in {:.2} s", scenario.groups[0].count, start.elapsed().as_secs_f64());
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    println!(
        "peak memory: {}",
        status
            .lines()
            .find_map(|line| line.strip_prefix("VmHWM:"))
            .map_or("known on Linux only", str::trim)
    );
    Ok(())
}
