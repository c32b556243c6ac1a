//! The file `README.txt` of a result folder: the first screen of `run`, its command, and where its
//! figures are.

use folkmoot_runs::folder::{README, write_outputs};
use std::fs;
use std::path::Path;

/// The files that a folder may have, each with its content.
type Listing = &'static [(&'static str, &'static str)];

/// The files of the runs in which everybody is honest, even if the scenario has an attack.
const OF_HONEST_RUNS: Listing = &[
    ("sides.csv", "what each side can stop or withdraw"),
    ("authority.csv", "who decides what: requests, waits and refusals"),
    ("say.csv", "money and voting power, each member under the smallest of their bodies"),
    ("without_honest.csv", "the effect of the rule that `without` names"),
];

/// The files of the runs as the scenario states them.
const OF_STATED_RUNS: Listing = &[
    ("summary.csv", "the mean of every metric"),
    ("without_attack.csv", "the effect of the attack"),
    ("runs.csv", "every metric of each run"),
    ("series.csv", "the metrics over time"),
    ("series_raw.csv", "the metrics over time, for each run"),
    ("stages.csv", "what each step did"),
    ("without.csv", "the effect of the rule that `without` names"),
    ("recovery.csv", "the time to recover from the changes that `without` names"),
];

/// Writes the file unless the folder has one of that name. Returns whether the folder then has this
/// text, rather than a file of the user's.
pub(crate) fn write(folder: &Path, summary: &str, command: &str, has_attack: bool) -> bool {
    let text = format!(
        "{summary}\nTo reproduce: {command}\nFor every metric and step, with intervals, add `--resume --all`.\n\n{}",
        list_files(folder, has_attack)
    );
    let path = folder.join(README);
    if fs::symlink_metadata(&path).is_ok() {
        return path.is_file() && fs::read(path).is_ok_and(|found| found == text.as_bytes());
    }

    // The results are whole without this file, and their folder may be read-only.
    write_outputs(folder, &[(README, text.into_bytes())], false).is_ok()
}

fn list_files(folder: &Path, has_attack: bool) -> String {
    let lines = |listing: &[(&str, &str)]| -> String {
        let present = listing.iter().filter(|(name, _)| folder.join(name).exists());
        present.map(|(name, content)| format!("  {name:20} {content}\n")).collect()
    };

    let mut text = "With everybody honest\n".to_owned() + &lines(OF_HONEST_RUNS);
    if has_attack {
        text += &lines(&[("summary.csv", "the mean of every metric, in the column mean_honest")]);
        text += &lines(&[("plots/", "the plots; that of the money also shows the attack")]);
        text += "With the attack\n";
    } else {
        text += &lines(&[("plots/", "the plots")]);
    }
    text + &lines(OF_STATED_RUNS) + "columns.csv defines every column.\n"
}
