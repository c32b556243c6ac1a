//! Computes what a saved page shows before its engine has started, or without one.

use super::Setup;
use crate::editor::{Meeting, assume, choose_all};
use crate::keys::Keys;
use crate::rejection::Rejection;
use crate::results::{LeverTable, RequestPicture, Runner, Summary};
use crate::session::{NamedProposal, Session, Settings};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::Worker;
use serde::Serialize;
use serde_json::Value;
use std::sync::atomic::AtomicBool;

/// Everything that the meeting view shows for one choice of what-ifs.
#[derive(Serialize)]
pub struct State {
    /// The key of the meeting view that this is.
    pub key: String,
    /// The rules and the what-ifs.
    pub meeting: Meeting,
    /// The results of the runs.
    pub summary: Summary,
    /// The table that compares values of one rule; `None` if no rule can be varied, and outside a
    /// saved page.
    pub lever: Option<LeverTable>,
    /// The picture of the requests, if there is one.
    pub requests: Option<RequestPicture>,
}

/// Computes the states and slides of one meeting, and caches their runs.
pub struct Presenter {
    pub(super) runner: Runner,
    pub(super) session: Session,
    /// The meeting that `reset` restores: the one that was opened, without the events that do not
    /// fit. Saving a page may also set its lever.
    pub(super) setup: Setup,
    /// The names of the kept amendments that change nothing.
    pub(super) idle: Vec<String>,
}

impl Presenter {
    /// Opens a saved setup, to be simulated on so many threads.
    pub fn new(setup: &Setup, threads: usize) -> Result<Presenter, Rejection> {
        Presenter::with_runner(setup, Runner::new(threads))
    }

    /// Creates a presenter that shares the cached runs of `runner`.
    pub(crate) fn with_runner(setup: &Setup, runner: Runner) -> Result<Presenter, Rejection> {
        let session = setup.session("rules.toml", 0)?;
        let idle = session.staged()?.misfits.iter().map(|(name, _)| name.clone()).collect();
        Ok(Presenter { runner, setup: Setup::of(&session)?, session, idle })
    }

    /// Restores the session's texts, amendments, lever and events from `setup`, so that the next
    /// state does not inherit the choices of the last. Cached runs stay.
    pub(super) fn reset(&mut self) {
        self.session.named.clone_from(&self.setup.named);
        self.session.slide_events.clone_from(&self.setup.slide_events);
        self.session.lever.clone_from(&self.setup.lever);
        self.session.change(self.setup.texts.clone(), None);
        self.session.set_fitting_events(self.setup.events.clone());
    }

    /// Computes the meeting view from `n` runs, with the what-ifs in `settings`, or with the
    /// meeting's own if that is `None`. With `checks`, also runs the rule sets under other
    /// assumptions to give verdicts.
    pub fn state(
        &mut self,
        settings: Option<&Settings>,
        n: usize,
        checks: bool,
        stop: &AtomicBool,
    ) -> Result<State, Rejection> {
        self.reset();
        if let Some(settings) = settings {
            choose_all(&mut self.session, settings)?;
        }
        self.present_state(n, checks, stop)
    }

    /// Makes a kept proposal the draft, and returns the page's state from `n` runs. With `checks`,
    /// first checks the differences under other assumptions.
    pub(super) fn state_of_proposal(
        &mut self,
        proposal: &NamedProposal,
        n: usize,
        checks: bool,
        stop: &AtomicBool,
    ) -> Result<State, Rejection> {
        self.reset();
        self.session.change(proposal.texts.clone(), None);
        self.present_state(n, checks, stop)
    }

    /// Adds the lever table to the state that was computed last.
    pub(super) fn with_lever(
        &self,
        state: State,
        n_runs: usize,
        stop: &AtomicBool,
    ) -> Result<State, Rejection> {
        Ok(State { lever: self.runner.lever(self.session.staged()?, n_runs, stop)?, ..state })
    }

    /// Adds to the lever table an alternative table for each other value of its assumption that
    /// fits the rules, from the runs of its first figures. `table` must belong to the state that
    /// was computed last. The session keeps the last value until it is reset.
    pub(super) fn add_alternatives(
        &mut self,
        table: &mut LeverTable,
        n_runs: usize,
        stop: &AtomicBool,
    ) -> Result<(), Rejection> {
        let Some(menu) = &table.assumption else { return Ok(()) };
        for [value, _] in menu.options.iter().filter(|[value, _]| *value != menu.value) {
            if assume(&mut self.session, table.id, value).is_ok()
                && let Some(mut other) = self.runner.lever(
                    self.session.staged()?,
                    n_runs.min(self.runner.n_first_runs()),
                    stop,
                )?
            {
                other.footnote += " In this file, only this table follows the assumption.";
                table.alternatives.push(other);
            }
        }
        Ok(())
    }

    fn present_state(
        &mut self,
        n: usize,
        checks: bool,
        stop: &AtomicBool,
    ) -> Result<State, Rejection> {
        let Presenter { runner, session, .. } = self;
        if checks {
            runner.check(session.staged()?, stop)?;
        }
        let (summary, requests) = runner.meeting(session.staged()?, n, stop)?;
        Ok(State {
            key: Keys::of(session)?.view,
            meeting: Meeting::of(session, session.valid_pair()?),
            summary,
            lever: None,
            requests,
        })
    }
}

/// Simulates one replicate of a scenario text, and returns a JSON object with each metric's value
/// by id.
pub fn metrics(text: &str, replicate: u64) -> Result<Value, Rejection> {
    let scenario = Scenario::parse("rules", text)?;
    let never = AtomicBool::new(false);
    let run = Worker::new(&scenario, &never).without_series().run(replicate);
    let columns = folkmoot_engine::metrics::Columns::of(&scenario);
    let values = run.into_iter().flat_map(|run| run.metrics);
    Ok(columns.all().map(|column| column.id.clone()).zip(values).collect::<Value>())
}
