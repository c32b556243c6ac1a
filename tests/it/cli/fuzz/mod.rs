//! Whatever is fed in: an answer, or a refusal that says where and what to do. Files that people
//! have are changed a little and read by the program itself, under a limit of memory and time.
//!
//! Input `n` is the same on every machine. One that goes wrong stays in a folder of its own, with
//! the commands in `again.sh`. `FOLKMOOT_FUZZ=100000` runs so many inputs, `FOLKMOOT_FUZZ=400..500`
//! those.

mod input;
mod mutation;

use crate::support::{program, script};
use input::{Input, Material};
use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::Output;
use std::sync::atomic::{AtomicU64, Ordering};

/// How many inputs are fed in unless `FOLKMOOT_FUZZ` says otherwise.
const INPUTS: u64 = 40;

/// One GiB of memory and no core dumps; then the command. The limit on processor time only ends a
/// command that hangs.
const LIMITED: &str = "ulimit -c 0; ulimit -v 1048576; ulimit -S -t 120; exec \"$0\" \"$@\"";

fn limited(program: &str, args: &[String], folder: &Path) -> Output {
    let mut command = script(LIMITED, folder);
    command.arg(program).args(args).env("RUST_BACKTRACE", "0").output().expect("there is a shell")
}

/// What is wrong with an answer, in one line; nothing if it is a good one.
fn fault(verb: &str, code: Option<i32>, output: &Output) -> Option<String> {
    let stdout = String::from_utf8_lossy(&output.stdout);
    let stderr = String::from_utf8_lossy(&output.stderr);
    let said = |what: &str| {
        stdout.lines().chain(stderr.lines()).find(|line| line.contains(what)).map(str::to_owned)
    };
    let broken = ["panicked at ", " panicked: ", " non_finite: ", "run failed here: "]
        .into_iter()
        .find_map(said);
    if broken.is_some() {
        return broken;
    }
    if let Some(raw) =
        stdout.chars().chain(stderr.chars()).find(|c| c.is_control() && !"\n\t".contains(*c))
    {
        return Some(format!("the raw control character {raw:?}"));
    }
    let explained = match code {
        Some(0) => true,
        // That something is not as it should be is an answer of these.
        Some(1) => ["validate", "verify", "replay"].contains(&verb) && !stderr.contains("error:"),
        Some(2) => {
            ["hint: ", "try '--help'"].into_iter().any(|way| stderr.contains(way))
                || stdout.contains("\"hint\":\"")
        }
        Some(3) => [" timed_out: ", "a design point was skipped: "]
            .into_iter()
            .any(|why| stderr.contains(why)),
        _ => false,
    };
    (!explained).then(|| format!("{}: {}", output.status, error(&stderr)))
}

/// The line that says what is wrong.
fn error(stderr: &str) -> &str {
    stderr
        .lines()
        .find(|line| line.starts_with("error"))
        .or(stderr.lines().next())
        .unwrap_or_default()
}

/// Whether a sweep is too much to be run here.
fn is_large(output: &Output) -> bool {
    let plan: Option<serde_json::Value> = serde_json::from_slice(&output.stdout).ok();
    plan.is_some_and(|plan| plan["runs"].as_u64().is_some_and(|runs| runs > 60))
}

/// Feeds in one input, in a new folder that stays only if something is wrong. Says whether it was
/// taken rather than refused.
fn feed(input: &Input, folder: &Path) -> Result<bool, String> {
    let _ = fs::remove_dir_all(folder);
    for (name, bytes) in &input.files {
        let path = folder.join(name);
        fs::create_dir_all(path.parent().expect("it lies in the folder"))
            .expect("a folder can be made");
        fs::write(path, bytes).expect("it can be written");
    }
    let mut taken = false;
    for (idx, step) in input.steps.iter().enumerate() {
        let output = limited("folkmoot", step, folder);
        let code = output.status.code();
        let wrong = match code {
            Some(2) if idx > 0 => {
                let stderr = String::from_utf8_lossy(&output.stderr);
                Some(format!(
                    "`{}` is content, `{}` is not: {}",
                    input.steps[0][0],
                    step[0],
                    error(&stderr)
                ))
            }
            _ => fault(&step[0], code, &output),
        };
        if let Some(wrong) = wrong {
            let line: Vec<String> =
                step.iter().map(|word| format!("'{}'", word.replace('\'', r"'\''"))).collect();
            let again =
                format!("cd \"$(dirname \"$0\")\"\n{} {}\n", program().display(), line.join(" "));
            fs::write(folder.join("again.sh"), again).expect("it can be written");
            return Err(wrong);
        }
        taken = code != Some(2);
        if code != Some(0) || is_large(&output) {
            break;
        }
    }
    fs::remove_dir_all(folder).expect("it can be removed");
    Ok(taken)
}

/// The numbers to feed in.
fn asked() -> Range<u64> {
    #[expect(
        clippy::disallowed_methods,
        reason = "how many inputs there are is the caller's; what each is, is not"
    )]
    let Ok(asked) = std::env::var("FOLKMOOT_FUZZ") else { return 0..INPUTS };
    let number = |text: &str| {
        text.parse().expect(
            "`FOLKMOOT_FUZZ` is a number of inputs, or the first and the one after the last",
        )
    };
    asked.split_once("..").map_or_else(|| 0..number(&asked), |(from, to)| number(from)..number(to))
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs `ulimit -v`")]
fn whatever_is_fed_in_is_answered_or_refused_with_a_way_out() {
    let place = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("fuzz");
    let material = Material::gather(&place.join("made"));
    let numbers = asked();
    let next = AtomicU64::new(numbers.start);
    let taken = AtomicU64::new(0);
    let wrong = AtomicU64::new(0);
    let work = || {
        loop {
            let number = next.fetch_add(1, Ordering::Relaxed);
            if number >= numbers.end {
                break;
            }
            let folder = place.join(number.to_string());
            match feed(&material.input(number), &folder) {
                Ok(was_taken) => _ = taken.fetch_add(u64::from(was_taken), Ordering::Relaxed),
                Err(fault) => {
                    println!("{number}: {fault}\n  again: sh {}/again.sh", folder.display());
                    wrong.fetch_add(1, Ordering::Relaxed);
                }
            }
        }
    };
    std::thread::scope(|scope| {
        for _ in 0..std::thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(work);
        }
    });
    let n = numbers.end - numbers.start;
    let taken = taken.into_inner();
    println!("{taken} of {n} inputs were taken, the others refused");
    assert_eq!(wrong.into_inner(), 0, "of {n} inputs, all told above");
    // Refusals alone would show nothing of what runs. A third is usual, give or take 7 points in 40 inputs.
    assert!(n < INPUTS || taken * 6 > n);
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs `ulimit -v`")]
fn a_fault_is_seen() {
    for (script, seen) in [
        ("exit 0", None),
        ("echo 'error: no'; echo 'hint: yes' >&2; exit 2", None),
        ("echo 'error: no' >&2; exit 2", Some("exit status: 2: error: no")),
        ("echo 'error: disk' >&2; exit 1", Some("exit status: 1: error: disk")),
        (
            "echo \"thread 'main' panicked at src\" >&2; exit 0",
            Some("thread 'main' panicked at src"),
        ),
        (
            "echo 'warning: replicate 1 panicked: broken'; exit 3",
            Some("warning: replicate 1 panicked: broken"),
        ),
        ("echo 'warning: replicate 1 timed_out: slow' >&2; exit 3", None),
        ("exit 3", Some("exit status: 3: ")),
        ("printf 'a\\033[31m'", Some("the raw control character '\\u{1b}'")),
        ("kill -ABRT $$", Some("signal: 6 (SIGABRT): ")),
        ("kill -XCPU $$", Some("signal: 24 (SIGXCPU): ")),
    ] {
        let output = limited("sh", &["-c", script].map(str::to_owned), Path::new("."));
        assert_eq!(fault("check", output.status.code(), &output).as_deref(), seen, "{script}");
    }
    let limits = limited("sh", &["-c", "ulimit -v; ulimit -t"].map(str::to_owned), Path::new("."));
    assert_eq!(String::from_utf8_lossy(&limits.stdout), "1048576\n120\n");
}
