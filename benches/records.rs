//! Times `folkmoot import` on a million invented ballots, and `fit` and `backtest` on Aave's record
//! if `FOLKMOOT_RECORDS` names the folder of the public records: `cargo bench --bench records`.
//! Peak memory needs Linux.
#![expect(clippy::disallowed_methods, reason = "a benchmark reads the clock and its environment")]

use folkmoot_base::random::{Key, Purpose, RandomSource};
use folkmoot_records::{FitOptions, backtest, fit, import};
use folkmoot_runs::folder::write_outputs;
use std::fs::File;
use std::io::{BufWriter, Write};
use std::path::{Path, PathBuf};
use std::time::Instant;

fn seconds<T>(work: impl FnOnce() -> T) -> f64 {
    let start = Instant::now();
    std::hint::black_box(work());
    start.elapsed().as_secs_f64()
}

/// Writes 1 000 proposals of 1 000 ballots from 200 000 addresses, with Snapshot's columns.
fn write_ballots(path: &Path) -> std::io::Result<()> {
    let mut file = BufWriter::new(File::create(path)?);
    let mut random = RandomSource::new(1, 0).stream(Purpose::Resample, Key::NONE, Key::NONE, 0);
    writeln!(file, "proposal,voter,choice,vp,created")?;
    for ballot in 0..1_000_000_u64 {
        let voter = u128::from(ballot * 7919 % 200_000)
            .wrapping_mul(0x9E37_79B9_7F4A_7C15_F39C_C060_5CED_C835);
        let choice = 1 + random.below(3);
        let weight = 1e4 * random.uniform();
        writeln!(
            file,
            "0x{:064x},0x{voter:040x},{choice},{weight},{}",
            ballot / 1000,
            1_700_000_000 + ballot
        )?;
    }
    file.flush()
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("records");
    std::fs::create_dir_all(&folder)?;
    let path = folder.join("votes.csv");
    write_ballots(&path)?;
    let reading =
        seconds(|| csv::Reader::from_path(&path).map(|reader| reader.into_records().count()));
    let importing = seconds(|| {
        let imported = import(std::slice::from_ref(&path), None, None).expect("the file is valid");
        assert_eq!(imported.summary.ballots, 1_000_000);
        write_outputs(&folder.join("record"), &imported.files(), true)
            .expect("the record can be written")
    });
    std::fs::remove_dir_all(&folder)?;
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let peak =
        status.lines().find_map(|line| line.strip_prefix("VmHWM:")).unwrap_or("unknown").trim();
    println!(
        "import of a million ballots: {importing:.1} s, {:.0} times as long as reading them; peak memory {peak}",
        importing / reading
    );
    if let Some(records) = std::env::var_os("FOLKMOOT_RECORDS") {
        let record = import(
            &[PathBuf::from(records).join("aave")],
            Some(Path::new("tests/records/mappings/aave.toml")),
            None,
        )?
        .record;
        let options = FitOptions { seed: 1, ..FitOptions::default() };
        let fitting = seconds(|| fit(&record, "voters.csv", &options).expect("Aave can be fitted"));
        println!(
            "Aave: fit {fitting:.1} s, backtest {:.1} s",
            seconds(|| backtest(&record, &options).expect("and backtested"))
        );
    }
    Ok(())
}
