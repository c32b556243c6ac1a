//! The kinds of background job and their inputs, shared by the server and the browser.

use crate::edit::{apply, quoted};
use crate::editor;
use crate::rejection::Rejection;
use crate::session::{Pair, Session, Side};
use folkmoot_analysis::report::brief::page::report::MAX_NAME_LENGTH;
use folkmoot_analysis::stress::{Goal, SearchOptions};
use folkmoot_engine::scenario::{Scenario, portable};
use folkmoot_runs::command_line::with_seed;
use serde_json::{Value, json};

/// A long search that the page can start.
#[derive(Clone, Copy, PartialEq, Eq, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum JobKind {
    /// The search for attacks.
    Stress,
    /// The brief for a board.
    Brief,
    /// The search for the tactics of blocs.
    Tactics,
}

impl JobKind {
    /// Returns the job's name, which is both the topic of its messages and its result folder.
    pub fn name(self) -> &'static str {
        match self {
            JobKind::Stress => "stress",
            JobKind::Brief => "brief",
            JobKind::Tactics => "tactics",
        }
    }
}

/// Returns the status message that tells the page that a job has started, with no progress or
/// output yet.
pub fn first_status(id: u64, pair: &Pair, command: &str) -> Value {
    let changes =
        editor::changes(pair).into_iter().map(|change| change.text).collect::<Vec<_>>().join("; ");
    json!({
        "id": id,
        "state": "running",
        "progress": 0,
        "file": pair.path,
        "fingerprint": editor::fingerprint(pair),
        "subject": if changes.is_empty() { "The present rules".to_owned() } else { changes },
        "command": command,
        "output": "",
        "messages": "",
        "cards": {},
    })
}

/// Returns a side's scenario as a self-contained text that refers to no other file.
pub fn snapshot(side: &Side) -> String {
    portable(&side.text, &side.scenario.resolved)
}

/// Returns the attacker's goal in a stress test: money if the scenario has a limited treasury to
/// steal from, otherwise harm.
pub fn goal(scenario: &Scenario) -> Goal {
    if SearchOptions::usual(scenario).check(scenario).is_ok() { Goal::Money } else { Goal::Harm }
}

/// Returns the file name and the text of each rule set in the brief: the baseline, the saved
/// amendments that still apply to it, and the draft if it differs from all of them.
pub fn brief_files(session: &Session) -> Result<Vec<(String, String)>, Rejection> {
    let pair = session.valid_pair()?;
    let [baseline, draft] = pair.sides.clone();
    let [mut now, proposed] = brief_titles(pair);

    let named = session.named.iter().zip(1..).filter_map(|(proposal, n)| {
        let [_, side] = session.named_sides(proposal).ok()?;
        Some((format!("proposal-{n}.toml"), side, proposal.name.clone()))
    });
    let mut sides: Vec<_> = named.collect();
    if !sides.is_empty() {
        now = "Present rules".to_owned();
    } else if pair.is_unchanged() {
        now.clone_from(&baseline.scenario.title);
    }
    sides.insert(0, ("baseline.toml".to_owned(), baseline, now));
    if sides.iter().all(|(_, side, _)| side.scenario.resolved != draft.scenario.resolved) {
        sides.push(("draft.toml".to_owned(), draft, proposed));
    }

    let mut files = Vec::new();
    for (name, side, title) in sides {
        let mut edits = side.shared_defaults.clone();
        edits.push(("title".to_owned(), quoted(&title)));
        let kept = session.named.iter().find(|it| it.name == title && !it.summary.is_empty());
        edits.extend(kept.map(|it| ("summary".to_owned(), quoted(&it.summary))));

        let text = apply(&name, &snapshot(&side), &with_seed(&edits, Some(side.scenario.seed)))?;
        files.push((name, text));
    }
    Ok(files)
}

/// Chooses titles for the baseline and the draft. Tries their own titles, then the value in which
/// they differ if there is only one, then the draft's title with "now" and "proposed". Takes the
/// first pair that is distinct, not empty and short enough, or else "Current rules" and "Proposed
/// rules".
fn brief_titles(pair: &Pair) -> [String; 2] {
    let by_value = match &editor::changes(pair)[..] {
        [only] => {
            only.values.clone().map(|values| values.map(|value| format!("{}: {value}", only.label)))
        }
        _ => None,
    };
    let fit = |[one, other]: &[String; 2]| {
        one != other
            && [one, other]
                .iter()
                .all(|title| (1..=MAX_NAME_LENGTH).contains(&title.chars().count()))
    };
    let own = pair.scenarios().map(|scenario| scenario.title.clone());
    let by_title = ["now", "proposed"].map(|when| format!("{}, {when}", own[1]));
    let by_title = Some(by_title).filter(|_| !own[1].is_empty());
    [own]
        .into_iter()
        .chain(by_value)
        .chain(by_title)
        .find(fit)
        .unwrap_or_else(|| ["Current rules", "Proposed rules"].map(str::to_owned))
}
