//! What the page can ask for, and what is published in return.

use super::board::Board;
use super::export::{self, Format};
use super::jobs::{JobKind, Jobs};
use super::worker::{Worker, lock};
use super::{folder, start};
use crate::cli::Failure;
use crate::cli::run_options::STOP;
use crate::cli::trace_text::{TraceFilter, render_trace};
use crate::error::Error;
use crate::experiment::brief::Trials;
use crate::scenario::{Problems, Scenario};
use folkmoot_workbench::editor::{self, Operation, Selection};
use folkmoot_workbench::rejection::{Cause, Rejection};
use folkmoot_workbench::results::{self, Task};
use folkmoot_workbench::session::{Pair, Session};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

/// Drafting checks wait this long after an edit. They leave the cores to the first numbers, and are
/// not begun while a slider is being dragged.
const CHECK_DELAY: Duration = Duration::from_millis(200);

/// The body of `POST /api/open`.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Source {
    File(String),
    /// A shipped scenario, which is copied into the folder.
    Example(String),
    Answers(BTreeMap<String, String>),
    /// A voting record in the folder, which is fitted.
    Record(String),
}

#[derive(Deserialize)]
struct Import {
    files: Vec<start::record::Upload>,
}

#[derive(Deserialize)]
struct Save {
    receipt: Option<String>,
}

#[derive(Deserialize)]
struct Export {
    format: Format,
}

#[derive(Deserialize)]
struct NewJob {
    kind: JobKind,
}

pub enum Reply {
    Json(Value),
    File(Vec<u8>),
}

#[derive(Default)]
struct State {
    session: Option<Session>,
    selection: Selection,
    /// The revision that the workers have, and the control whose stops they compute.
    dispatched: (u64, Option<String>),
}

pub struct Workbench {
    pub board: Board,
    pub jobs: Jobs,
    threads: usize,
    state: Mutex<State>,
    trials: Worker<Task>,
    /// Drafting checks make pilot runs that cannot be cancelled, so they have a thread of their
    /// own.
    checks: Worker<Pair>,
}

impl Workbench {
    /// `program` is started for jobs.
    pub fn new(program: PathBuf, threads: usize) -> Workbench {
        let board = Board::default();
        board.publish("editor", &Value::Null);
        let (mut runner, results, warnings) =
            (results::Runner::new(threads), board.clone(), board.clone());
        let checks = Worker::spawn(move |Pair { revision, path, sides: [_, draft] }, stop| {
            std::thread::sleep(CHECK_DELAY);
            if stop.load(Ordering::Relaxed) {
                return;
            }
            if let Ok((_, found, _)) = Scenario::review_text(&path, &draft.text, &[]) {
                warnings.publish("warnings", &json!({ "revision": revision, "problems": editor::problems(&found, &draft.text) }));
            }
        });
        let trials = Worker::spawn(move |task, stop| {
            runner.run(&task, &on_threads(threads, stop), stop, &|topic, data| {
                results.publish(topic, &data)
            });
        });
        let jobs = Jobs::new(board.clone(), program, threads);
        Workbench { board, jobs, threads, state: Mutex::default(), trials, checks }
    }

    pub fn open_file(&self, path: &Path) -> Result<(), Problems> {
        let mut state = lock(&self.state);
        let session = Session::open(path, state.dispatched.0)?;
        *state = State { session: Some(session), ..State::default() };
        self.publish(&mut state);
        Ok(())
    }

    /// Notices a change of the file on disk.
    pub fn check_file(&self) {
        let mut state = lock(&self.state);
        if state.session.as_mut().is_some_and(Session::check_file) {
            self.publish(&mut state);
        }
    }

    /// Answers `POST /api/ACTION`.
    pub fn post(&self, action: &str, body: &[u8]) -> Result<Reply, Rejection> {
        match action.split('/').collect::<Vec<&str>>()[..] {
            ["open"] => {
                let (path, notice) = match parse(body)? {
                    Source::File(name) => (folder::scenario_path(&name)?.to_owned(), String::new()),
                    Source::Example(name) => {
                        (folder::create(&name, &start::example_text(&name)?)?, String::new())
                    }
                    Source::Answers(answers) => (
                        folder::create("our-rules", &start::scenario_text(&answers)?)?,
                        String::new(),
                    ),
                    Source::Record(name) => start::record::from_folder(&name, self.threads)?,
                };
                self.start((path, notice))
            }
            ["import"] => {
                self.start(start::record::from_uploads(parse::<Import>(body)?.files, self.threads)?)
            }
            ["edit"] => self.change(|session, selection| {
                parse::<Operation>(body)?.apply(session, selection).map(|()| json!({}))
            }),
            ["select"] => self.change(|_, selection| {
                parse(body).map(|new| selection.update(new)).map(|()| json!({}))
            }),
            ["pin"] => self.change(|session, _| {
                let draft = session.valid_pair()?.sides[1].text.clone();
                session.change([draft.clone(), draft], None);
                Ok(json!({}))
            }),
            ["save"] => {
                self.change(|session, _| session.save(parse::<Save>(body)?.receipt.as_deref()))
            }
            ["story"] => {
                results::story(&self.pair()?, &parse(body)?, &trace, &STOP).map(Reply::Json)
            }
            ["export"] => export::download(
                parse::<Export>(body)?.format,
                &self.pair()?,
                &on_threads(self.threads, &STOP),
            )
            .map(Reply::File),
            ["jobs"] => self
                .jobs
                .start(parse::<NewJob>(body)?.kind, &self.pair()?)
                .map(|id| Reply::Json(json!({ "id": id }))),
            ["jobs", id, "cancel"] => self.jobs.cancel(id).map(|()| Reply::Json(json!({}))),
            _ => Err(Rejection(Cause::Unknown, "There is no such request.".to_owned())),
        }
    }

    /// Opens a file, and answers with a notice about it.
    fn start(&self, (path, notice): (PathBuf, String)) -> Result<Reply, Rejection> {
        self.open_file(&path)?;
        self.change(|_, _| Ok(json!({ "notice": notice })))
    }

    fn pair(&self) -> Result<Pair, Rejection> {
        lock(&self.state).session.as_ref().ok_or_else(no_file)?.valid_pair().cloned()
    }

    /// Changes the session, publishes the result, and adds the new revision to the answer.
    fn change(
        &self,
        work: impl FnOnce(&mut Session, &mut Selection) -> Result<Value, Rejection>,
    ) -> Result<Reply, Rejection> {
        let mut state = lock(&self.state);
        let State { session, selection, .. } = &mut *state;
        let mut answer = work(session.as_mut().ok_or_else(no_file)?, selection)?;
        self.publish(&mut state);
        answer["revision"] = state.dispatched.0.into();
        Ok(Reply::Json(answer))
    }

    /// Publishes the editor, and restarts whatever work its change has made obsolete.
    fn publish(&self, State { session, selection, dispatched }: &mut State) {
        let Some(session) = session else { return };
        let (view, presented) = editor::view(session, selection);
        self.board.publish("editor", &view);
        let (pair, now) = (
            session.valid_pair().ok(),
            (session.revision, presented.as_ref().map(|control| control.path.clone())),
        );
        if now != *dispatched {
            self.trials.replace(pair.map(|pair| Task { pair: pair.clone(), presented }));
        }
        if now.0 != dispatched.0 {
            self.checks.replace(pair.cloned());
        }
        *dispatched = now;
    }
}

/// Supplies the trials behind the results.
fn on_threads(
    threads: usize,
    stop: &AtomicBool,
) -> impl Fn(&Scenario, Range<u64>) -> Result<Option<Trials>, Error> {
    move |scenario, replicates| {
        Trials::run(std::slice::from_ref(scenario), replicates, threads, stop)
    }
}

fn trace(scenario: &Scenario, replicate: u64, proposal: &str) -> Option<String> {
    let filter =
        TraceFilter { proposal: Some(proposal.to_owned()), party: None, from: None, to: None };
    render_trace(scenario, replicate, &filter, false).ok()
}

impl From<Failure> for Rejection {
    fn from(failure: Failure) -> Rejection {
        Rejection::invalid(failure.as_warning())
    }
}

pub fn parse<'b, T: Deserialize<'b>>(body: &'b [u8]) -> Result<T, Rejection> {
    serde_json::from_slice(body)
        .map_err(|error| Rejection::invalid(format!("The request is malformed: {error}.")))
}

fn no_file() -> Rejection {
    Rejection::invalid("Open a scenario first.")
}
