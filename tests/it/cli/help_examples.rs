//! The examples of every `--help` page work as written: in a shell, in order, starting in an empty
//! folder.
//!
//! An example is a line under `Examples:`. Two or more spaces separate the command from its
//! description, and a backslash continues it on the next line. It must exit with 0 unless its
//! description starts with `exit code N`.

use crate::cli::shipped::subcommands;
use crate::support::{printed, shell};

/// Makes a test for each page whose examples take too long for the ordinary suite.
macro_rules! slow_pages {
    ($($test:ident: $page:literal),* $(,)?) => {
        const SLOW: &[&str] = &[$($page),*];
        $(
            #[test]
            #[ignore = "slow"]
            fn $test() {
                run_examples(|page, _| page == $page);
            }
        )*
    };
}

slow_pages! {
    the_examples_of_the_first_page_work: "",
    the_examples_of_backtest_work: "backtest",
    the_examples_of_brief_work: "brief",
    the_examples_of_check_work: "check",
    the_examples_of_compare_work: "compare",
    the_examples_of_discover_work: "discover",
    the_examples_of_fit_work: "fit",
    the_examples_of_merge_work: "merge",
    the_examples_of_plot_work: "plot",
    the_examples_of_power_work: "power",
    the_examples_of_run_work: "run",
    the_examples_of_sensitivity_work: "sensitivity",
    the_examples_of_stress_work: "stress",
    the_examples_of_summarize_work: "summarize",
    the_examples_of_sweep_work: "sweep",
    the_examples_of_validate_work: "validate",
    the_examples_of_verify_work: "verify",
}

/// Gives a slow report few runs, unless its example states their number or checks a result.
fn with_few_runs(command: &str) -> String {
    let is_stated = ["--replicates", "--gate", "--resume"].iter().any(|it| command.contains(it));
    for start in ["folkmoot brief ", "folkmoot compare ", "folkmoot stress "] {
        if let Some(rest) = command.strip_prefix(start).filter(|_| !is_stated) {
            return format!("{start}--replicates 10 {rest}");
        }
    }
    command.to_owned()
}

/// Extracts the commands of a page with their expected exit codes.
fn examples(page: &str) -> Vec<(String, i32)> {
    let help = printed(&page.split_whitespace().chain(["--help"]).collect::<Vec<_>>());
    let block = help.lines().skip_while(|line| *line != "Examples:").skip(1);
    let mut lines = block.take_while(|line| !line.is_empty());
    let mut found = Vec::new();
    while let Some(line) = lines.next() {
        // Help is wrapped at 100 columns, and a wrapped command cannot be copied.
        assert!(
            line.starts_with("  ") && !line.starts_with("   "),
            "`{page} --help` wraps an example: {line}"
        );
        let mut line = line.trim().to_owned();
        while let Some(start) = line.strip_suffix('\\') {
            line = format!("{start}{}", lines.next().expect("the command continues").trim());
        }
        let (command, description) = line.split_once("  ").unwrap_or((&line, ""));
        let code = description
            .trim()
            .strip_prefix("exit code ")
            .map_or(0, |rest| rest[..1].parse().expect("an exit code"));
        found.push((command.to_owned(), code));
    }
    assert!(
        found.iter().any(|(command, _)| command.starts_with(&format!("folkmoot {page}"))),
        "`{page} --help` has no example"
    );
    found
}

/// Runs those examples that `is_chosen` accepts, given page and command, and reports all failures.
fn run_examples(is_chosen: fn(&str, &str) -> bool) {
    let mut failures = Vec::new();
    // The workbench runs until it is stopped; `serve.rs` tests it.
    let is_chosen = |page: &str, command: &str| {
        !command.starts_with("folkmoot serve") && is_chosen(page, command)
    };
    for page in std::iter::once(String::new()).chain(subcommands()) {
        let folder = tempfile::tempdir().expect("a folder can be made");
        for (command, expected) in
            examples(&page).into_iter().filter(|(command, _)| is_chosen(&page, command))
        {
            let output = shell(&with_few_runs(&command), folder.path());
            if output.status.code() != Some(expected) {
                failures.push(format!(
                    "`{page} --help`: {command}\n{}\n{}",
                    output.status,
                    String::from_utf8_lossy(&output.stderr)
                ));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
#[cfg_attr(not(feature = "plots"), ignore = "some examples draw plots")]
fn the_quick_help_examples_work_in_an_empty_folder() {
    run_examples(|page, command| {
        !SLOW.contains(&page) || page == "check" && !command.contains("--unused")
    });
}
