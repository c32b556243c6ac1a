//! Computes what a saved page shows before its engine has started, or without one.

use super::Setup;
use crate::editor::{Meeting, choose_all};
use crate::rejection::{Cause, Rejection};
use crate::results::{Halt, Runner, Summary};
use crate::session::{Session, Settings};
use folkmoot_model::scenario::Scenario;
use folkmoot_study::runs::Worker;
use serde::Serialize;
use serde_json::Value;
use std::sync::atomic::AtomicBool;

/// All that the meeting view shows with some settings.
#[derive(Serialize)]
pub struct State {
    pub meeting: Meeting,
    pub summary: Summary,
    year: Value,
}

/// Tries the what-ifs of one meeting, and keeps the runs of earlier ones.
pub struct Presenter {
    runner: Runner,
    session: Session,
    texts: [String; 2],
}

impl Presenter {
    pub fn new(setup: &Setup, threads: usize) -> Result<Presenter, Rejection> {
        Ok(Presenter {
            runner: Runner::new(threads),
            session: setup.session("rules.toml", 0)?,
            texts: setup.texts.clone(),
        })
    }

    /// Returns the state with these settings or the meeting's own, from so many runs, with its verdicts or without.
    pub fn state(
        &mut self,
        settings: Option<&Settings>,
        (n, checks): (usize, bool),
        stop: &AtomicBool,
    ) -> Result<State, Rejection> {
        let Presenter { runner, session, texts } = self;
        // The result must not depend on the settings that came before.
        session.change(texts.clone(), None);
        settings.into_iter().try_for_each(|settings| choose_all(session, settings))?;
        let halted = |halt: Halt| {
            halt.map_or(Rejection(Cause::Failed, "It was interrupted.".to_owned()), Rejection::from)
        };
        if checks {
            runner.check(session.staged()?, stop).map_err(halted)?;
        }
        let (summary, year) = runner.meeting(session.staged()?, n, stop).map_err(halted)?;
        Ok(State { meeting: Meeting::of(session, session.valid_pair()?), summary, year })
    }
}

/// Returns the value of each metric in one run, by its id.
pub fn metrics(text: &str, replicate: u64) -> Result<Value, Rejection> {
    let scenario = Scenario::parse("rules", text)?;
    let never = AtomicBool::new(false);
    let run = Worker::new(&scenario, &never).without_series().run(replicate);
    let columns = folkmoot_model::metrics::Columns::of(&scenario);
    let values = run.into_iter().flat_map(|run| run.metrics);
    Ok(columns.all().map(|column| column.id.clone()).zip(values).collect::<Value>())
}
