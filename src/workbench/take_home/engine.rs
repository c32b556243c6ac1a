//! Answers the page to take home: in advance for its stored results, and in a browser as WebAssembly.

use crate::editor::{Meeting, choose_all};
use crate::rejection::{Cause, Rejection};
use crate::results::{Halt, MAX_TRIALS, Runner, Summary};
use crate::session::{NamedProposal, Session, Settings, Side};
use folkmoot_model::scenario::{Problems, Scenario, portable};
use folkmoot_study::runs::Worker;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::sync::atomic::AtomicBool;

/// The rules that a page is about.
#[derive(Clone, Deserialize, Serialize)]
pub struct Setup {
    /// The baseline and the draft, which need no other file.
    pub texts: [String; 2],
    pub events: Settings,
    pub named: Vec<NamedProposal>,
}

impl Setup {
    pub fn of(session: &Session) -> Result<Setup, Rejection> {
        let text = |side: &Side| portable(&side.text, &side.scenario.resolved);
        let texts = session.valid_pair()?.sides.each_ref().map(|side| text(side));
        Ok(Setup { texts, events: session.events.clone(), named: session.named.clone() })
    }

    pub(super) fn session(&self) -> Result<Session, Rejection> {
        let mut session = Session::of_texts("rules.toml", self.texts.clone());
        if !session.errors.is_empty() {
            return Err(Problems(session.errors).into());
        }
        session.named.clone_from(&self.named);
        session.set_events(self.events.clone())?;
        Ok(session)
    }
}

/// All that the page shows with some settings.
#[derive(Serialize)]
pub(crate) struct State {
    pub meeting: Meeting,
    pub summary: Summary,
    year: Value,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Request {
    /// The state from so many runs, if `checks` with its verdicts.
    State { setup: Setup, settings: Settings, n: usize, checks: bool },
    /// Every metric of one run.
    Metrics { text: String, replicate: u64 },
}

/// Keeps the runs of earlier requests.
pub struct Engine {
    runner: Runner,
    session: Option<Session>,
}

impl Engine {
    pub fn new(threads: usize) -> Engine {
        Engine { runner: Runner::new(threads), session: None }
    }

    /// Answers a request in JSON with JSON, or with `{"error": MESSAGE}`.
    pub fn answer(&mut self, request: &[u8]) -> String {
        let answer = match serde_json::from_slice(request) {
            Ok(Request::State { setup, settings, n, checks }) => {
                let (n, never) = (n.clamp(1, MAX_TRIALS), AtomicBool::new(false));
                self.state(&setup, &settings, (n, checks), &never).map(|state| json!(state))
            }
            Ok(Request::Metrics { text, replicate }) => metrics(&text, replicate),
            Err(error) => Err(Rejection::invalid(format!("The request is malformed: {error}."))),
        };
        answer.unwrap_or_else(|Rejection(_, message)| json!({ "error": message })).to_string()
    }

    /// Returns the state with these settings, from so many runs, with its verdicts or without.
    pub(super) fn state(
        &mut self,
        setup: &Setup,
        settings: &Settings,
        (n, checks): (usize, bool),
        stop: &AtomicBool,
    ) -> Result<State, Rejection> {
        let known = self.session.take().filter(|session| session.file.text == setup.texts[0]);
        let session = self.session.insert(known.map_or_else(|| setup.session(), Ok)?);
        // The result must not depend on the settings that came before.
        session.change(setup.texts.clone(), None);
        choose_all(session, settings)?;
        let halted = |halt: Halt| {
            halt.map_or(Rejection(Cause::Failed, "It was interrupted.".to_owned()), Rejection::from)
        };
        if checks {
            self.runner.check(session.staged()?, stop).map_err(halted)?;
        }
        let (summary, year) = self.runner.meeting(session.staged()?, n, stop).map_err(halted)?;
        Ok(State { meeting: Meeting::of(session, session.valid_pair()?), summary, year })
    }
}

/// Returns the value of each metric in one run, by its id.
pub(super) fn metrics(text: &str, replicate: u64) -> Result<Value, Rejection> {
    let (scenario, never) = (Scenario::parse("rules", text)?, AtomicBool::new(false));
    let run = Worker::new(&scenario, &never).without_series().run(replicate);
    let columns = folkmoot_model::metrics::Columns::of(&scenario);
    let values = run.into_iter().flat_map(|run| run.metrics);
    Ok(Value::from_iter(columns.all().map(|column| column.id.clone()).zip(values)))
}
