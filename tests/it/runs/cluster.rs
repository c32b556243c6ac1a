//! Parts of a sweep as engines for clusters deal them out.

use crate::support::{Place, WINDOW, assert_same, code, kill, refused, stderr, stdout};
use expect_test::expect;
use std::fs;
use std::process::Output;

const NUMBERS: [&str; 4] =
    ["HQ_TASK_ID", "SLURM_ARRAY_TASK_ID", "JOB_COMPLETION_INDEX", "AWS_BATCH_JOB_ARRAY_INDEX"];

fn place() -> Place {
    let place = Place::new();
    let text = format!(
        "schema = 1\nquestion = \"What if?\"\nscenario = \"small.toml\"\nreplicates = 6\n[levers]\n\"{WINDOW}\" = [\"24 hours\", \"7 days\"]\n"
    );
    place.write("what.toml", text);
    place
}

/// Runs a part with only these of the variables set.
fn part(place: &Place, args: &[&str], set: &[(&str, &str)]) -> Output {
    let mut command = place.command(args);
    for name in NUMBERS {
        command.env_remove(name);
    }
    command.envs(set.iter().copied());
    command.output().expect("the program starts")
}

#[test]
fn every_engine_says_which_part_it_is() {
    let place = place();
    place.printed(&["sweep", "what.toml", "--out", "whole"]);
    for (number, name) in NUMBERS.iter().enumerate() {
        let number = number.to_string();
        let done = part(
            &place,
            &["sweep", "what.toml", "--shard", "env/4", "--out", "parts"],
            &[(name, &number)],
        );
        assert_eq!((code(&done), stdout(&done).as_str()), (0, ""), "{name}: {}", stderr(&done));
        assert!(place.path(&format!("parts/shards/{number}-of-4/runs.csv")).is_file(), "{name}");
    }
    place.printed(&["merge", "parts", "--out", "merged"]);
    assert_same(&place.results("merged"), &place.results("whole"));
}

#[test]
fn a_task_of_hyperqueue_does_not_take_the_shard_of_its_worker() {
    let place = place();
    let args = ["sweep", "what.toml", "--shard", "env/3", "--out", "parts"];
    let done = part(&place, &args, &[("SLURM_ARRAY_TASK_ID", "0"), ("HQ_TASK_ID", "2")]);
    assert!(place.path("parts/shards/2-of-3").is_dir(), "{}", stderr(&done));
}

#[test]
fn the_first_variable_that_is_set_counts_and_none_or_a_wrong_one_is_reported() {
    let place = place();
    let args = ["sweep", "what.toml", "--shard", "env/4", "--out", "parts"];
    let done = part(&place, &args, &[(NUMBERS[0], ""), (NUMBERS[1], "2"), (NUMBERS[3], "1")]);
    assert_eq!(code(&done), 0, "{}", stderr(&done));
    assert!(
        place.path("parts/shards/2-of-4").is_dir() && !place.path("parts/shards/1-of-4").exists()
    );
    let none = part(&place, &args, &[]);
    let expected = format!("expected one of {} to be set, found none", NUMBERS.join(", "));
    assert!(code(&none) == 2 && stderr(&none).contains(&expected), "{}", stderr(&none));
    for wrong in ["4", "-1", "two"] {
        let done = part(&place, &args, &[(NUMBERS[2], wrong)]);
        assert_eq!(code(&done), 2, "{wrong}: {}", stderr(&done));
    }
}

#[test]
fn a_lost_part_run_again_goes_on_and_a_finished_one_ends_at_once() {
    let place = place();
    let args = ["sweep", "what.toml", "--shard", "0/2", "--out", "parts", "--replicates", "400"];
    let mut child = place.spawn(&args);
    place.wait_for_rows(&mut child, "parts/shards/0-of-2", 20_000);
    assert!(kill(child), "it was under way");
    place.printed(&args);
    assert!(place.manifest("parts/shards/0-of-2")["parts"][1]["from"].as_u64() > Some(0));
    assert!(
        stderr(&place.folkmoot(&args))
            .starts_with("already complete, nothing to do: parts/shards/0-of-2\n")
    );
}

#[test]
fn shards_merge_across_commits_but_not_across_models() {
    let place = place();
    for number in ["0/2", "1/2"] {
        place.folkmoot(&["sweep", "what.toml", "--out", "parts", "--shard", number]);
    }
    let written = place.manifest("parts/shards/1-of-2");
    for (key, value, exit, said) in [
        ("model_version", "0.0.1", 2, "found a shard of model version 0.0.1 (commit "),
        ("commit", "1af6806ab20c", 2, "found a shard of an earlier model (commit 1af6806"),
        ("commit", "0123456789ab", 0, "the same model version but different commits"),
    ] {
        let mut manifest = written.clone();
        manifest[key] = value.into();
        place.write("parts/shards/1-of-2/manifest.json", manifest.to_string());
        let merged = place.folkmoot(&["merge", "parts"]);
        assert!(
            code(&merged) == exit && stderr(&merged).contains(said),
            "{value}: {}",
            stderr(&merged)
        );
    }
}

#[test]
#[cfg_attr(not(unix), ignore = "needs a POSIX shell")]
fn slurm_scripts_run_the_parts_and_the_merge_by_themselves() {
    let place = place();
    place.printed(&[
        "sweep",
        "what.toml",
        "--slurm",
        "3",
        "--threads",
        "2",
        "--out",
        "out dir",
        "--seed",
        "9",
    ]);
    let script = place.read("what.sbatch");
    for line in [
        "#!/bin/sh",
        "#SBATCH --array=0-2",
        "#SBATCH --cpus-per-task=2",
        "#SBATCH --requeue",
        "#SBATCH --open-mode=append",
    ] {
        assert!(script.lines().any(|found| found == line), "`{line}` in\n{script}");
    }
    assert!(!place.path("out dir").exists(), "nothing is run");
    let job = |file: &str, number: &str| {
        place.shell(&format!("SLURM_ARRAY_TASK_ID={number} SLURM_CPUS_PER_TASK=2 sh {file}"))
    };
    for number in ["2", "0", "1"] {
        assert_eq!(code(&job("what.sbatch", number)), 0);
    }
    assert_eq!(
        place.manifest("out dir/shards/1-of-3")["parts"][0]["threads"],
        2,
        "threads follow Slurm"
    );
    let merged = job("what-merge.sbatch", "");
    assert_eq!(code(&merged), 0, "{}", stderr(&merged));
    place.printed(&["sweep", "what.toml", "--out", "whole", "--seed", "9"]);
    assert_eq!(place.manifest("out dir")["result_hash"], place.manifest("whole")["result_hash"]);
    refused(
        &place.folkmoot(&["sweep", "what.toml", "--slurm", "3"]),
        &expect![[r#"
            error: expected a new file, found a file that is already there
              --> what.sbatch
            hint: submit it as it is, or delete it; `--force` replaces it, and makes the jobs replace their results too
        "#]],
    );
    place.printed(&["sweep", "what.toml", "--slurm", "3", "--force"]);
    assert_eq!(code(&place.folkmoot(&["sweep", "what.toml", "--slurm", "1001"])), 2);
}

#[test]
#[cfg_attr(not(unix), ignore = "needs a POSIX shell")]
fn a_part_with_failed_runs_counts_as_done_for_slurm() {
    let place = place();
    place.folkmoot(&["sweep", "what.toml", "--slurm", "1", "--time-limit", "0.000000001"]);
    let done = place.shell("SLURM_ARRAY_TASK_ID=0 sh what.sbatch");
    assert_eq!(code(&done), 0, "{}", stderr(&done));
    assert!(stderr(&done).contains("timed_out"));
}

/// Runs a shell line in which `bin/` comes first on the path.
#[cfg(unix)]
fn shell(place: &Place, line: &str) -> Output {
    place.shell(&format!("chmod +x bin/* 2>/dev/null; PATH=\"$PWD/bin:$PATH\"; {line}"))
}

#[cfg(unix)]
fn install(place: &Place, name: &str, script: &str) {
    fs::create_dir_all(place.path("bin")).expect("the folder can be made");
    place.write(&format!("bin/{name}"), format!("#!/bin/sh\n{script}\n"));
}

#[test]
#[cfg(unix)]
fn slurm_jobs_keep_raw_series_and_replace_results_when_forced() {
    let place = place();
    let raw = ["sweep", "what.toml", "--slurm", "1", "--series", "raw", "--out=-it's $here"];
    assert!(
        code(&place.folkmoot(&raw)) == 2 && !place.path("what.sbatch").exists(),
        "the jobs would fail without dates"
    );
    let text = place.read("what.toml");
    place.write("what.toml", format!("report_every = \"30 days\"\n{text}"));
    for (more, seed) in [(&["--seed", "1"][..], 1), (&["--seed", "2", "--force"], 2)] {
        assert_eq!(code(&place.folkmoot(&[&raw, more].concat())), 0);
        let done = shell(&place, "SLURM_ARRAY_TASK_ID=0 sh what.sbatch && sh what-merge.sbatch");
        assert_eq!(code(&done), 0, "{}", stderr(&done));
        assert!(place.path("-it's $here/series_raw.csv").is_file());
        assert_eq!(place.manifest("-it's $here")["seed"], seed);
    }
    let requeued = shell(&place, "SLURM_RESTART_COUNT=1 SLURM_ARRAY_TASK_ID=0 sh what.sbatch");
    assert!(stderr(&requeued).starts_with("already complete"), "{}", stderr(&requeued));
}

#[test]
#[cfg(unix)]
fn the_merge_depends_on_the_job_id_without_the_name_of_the_cluster() {
    let place = place();
    let written = place.folkmoot(&["sweep", "what.toml", "--slurm", "2"]);
    assert!(stderr(&written).contains("submit both again"), "{}", stderr(&written));
    for answer in ["41", "41;north"] {
        install(
            &place,
            "sbatch",
            &format!("[ \"$1\" = --parsable ] && echo '{answer}' || echo \"$@\""),
        );
        assert_eq!(
            stdout(&shell(&place, &stdout(&written))),
            "--dependency=afterok:41 what-merge.sbatch\n"
        );
    }
    for script in ["what.sbatch", "what-merge.sbatch"] {
        assert!(place.read(script).contains("\n#SBATCH --time=04:00:00\n"));
    }
}

#[test]
#[cfg(unix)]
fn the_commands_in_the_help_take_exit_code_3_for_success() {
    let place = place();
    let help = stdout(&place.folkmoot(&["sweep", "--help"]));
    install(&place, "folkmoot", "exit $CODE");
    for engine in ["GNU parallel", "HyperQueue", "AWS Batch", "Kubernetes"] {
        let (_, section) =
            help.split_once(&format!("\n  {engine}")).expect("the help has a section for it");
        let command = section[section.find("folkmoot").expect("it has a command")..]
            .split(['\'', '"', '\n'])
            .next()
            .unwrap();
        let codes =
            [0, 3, 1].map(|exit| code(&shell(&place, &format!("export CODE={exit}; {command}"))));
        assert_eq!(codes, [0, 0, 1], "{command}");
        assert!(engine != "GNU parallel" || command.contains("--threads 1"), "{command}");
    }
}

#[test]
fn what_a_file_manager_leaves_is_ignored_and_kept() {
    let place = place();
    let litter =
        ["out/.DS_Store", "out/Thumbs.db", "out/shards/._0-of-2", "out/shards/desktop.ini"];
    fs::create_dir_all(place.path("out/shards")).unwrap();
    litter.iter().for_each(|name| place.write(name, "x"));
    for line in [
        "sweep what.toml --shard 0/2 --out out",
        "sweep what.toml --shard 1/2 --out out",
        "merge out",
    ] {
        place.exits(line, 0);
    }
    assert!(
        place.path("out/runs.csv").exists() && litter.iter().all(|name| place.path(name).exists())
    );
}

#[test]
fn a_sample_of_no_axis_gets_a_warning() {
    let place = place();
    place.write(
        "what.toml",
        place.read("what.toml") + "[worlds]\ndesign = { sobol = { samples = 8 } }\n",
    );
    assert!(
        stderr(&place.folkmoot(&["sweep", "what.toml", "--dry-run"])).contains("nothing to sample")
    );
}
