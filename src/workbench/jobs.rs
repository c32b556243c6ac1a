//! The kinds of background job and their inputs, shared by the server and the browser.

use crate::keys::Keys;
use crate::rejection::Rejection;
use crate::session::{Session, Side};
use folkmoot_analysis::stress::{Goal, SearchOptions};
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::{Scenario, portable};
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

    /// Returns the key of this job's inputs in a session.
    pub fn key(self, session: &Session) -> Result<String, Rejection> {
        let keys = Keys::of(session)?;
        Ok(match self {
            JobKind::Stress | JobKind::Tactics => keys.search,
            JobKind::Brief => keys.brief,
        })
    }
}

/// Returns the status message that tells the page that a job has started, with no progress or
/// output yet.
pub fn first_status(id: u64, kind: JobKind, session: &Session) -> Result<Value, Rejection> {
    let pair = session.valid_pair()?;
    let subject = match session.staged()?.kept_draft() {
        _ if pair.is_unchanged() => "the present rules".to_owned(),
        Some(kept) => format!("the amendment \u{2018}{}\u{2019}", kept.name),
        None => "the amendment on screen".to_owned(),
    };
    Ok(json!({
        "id": id,
        "state": "running",
        "file": pair.path,
        "key": kind.key(session)?,
        "subject": capital(&subject),
        "command": "",
        "output": "",
        "messages": "",
        "cards": {},
    }))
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
