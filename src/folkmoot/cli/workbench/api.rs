//! What the page can ask for, and what is published in return.

use super::board::Board;
use super::export::{self, Format};
use super::folder;
use super::jobs::{JobKind, Jobs};
use super::start::{self, Answers};
use super::worker::{Worker, lock};
use crate::cli::Failure;
use crate::cli::run_options::STOP;
use crate::cli::trace_text::{TraceFilter, render_trace};
use crate::scenario::{Problems, Scenario};
use folkmoot_workbench::edit::{Tree, transfer};
use folkmoot_workbench::editor::{self, Operation, Selection};
use folkmoot_workbench::rejection::{Cause, Rejection};
use folkmoot_workbench::results;
use folkmoot_workbench::session::{Pair, Session, Staged};
use folkmoot_workbench::take_home::Setup;
use serde::Deserialize;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::sync::atomic::Ordering;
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
    Answers(Answers),
    /// Other answers for the open scenario, which keeps what has been edited since.
    RevisedAnswers(Answers),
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

pub(crate) enum Reply {
    Json(Value),
    File(Vec<u8>),
}

#[derive(Default)]
struct State {
    session: Option<Session>,
    selection: Selection,
    /// Those from which the open scenario was written.
    answers: Option<Answers>,
    /// The revision that the workers have.
    dispatched: u64,
}

pub(crate) struct Workbench {
    pub board: Board,
    pub jobs: Jobs,
    threads: usize,
    state: Mutex<State>,
    trials: Worker<Staged>,
    /// Drafting checks make pilot runs that cannot be cancelled, so they have a thread of their
    /// own.
    checks: Worker<Pair>,
}

impl Workbench {
    /// `program` is started for jobs.
    pub(crate) fn new(program: PathBuf, threads: usize) -> Workbench {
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
            runner.run(&task, stop, &|topic, data| results.publish(topic, &data));
        });
        let jobs = Jobs::new(board.clone(), program, threads);
        Workbench { board, jobs, threads, state: Mutex::default(), trials, checks }
    }

    pub(crate) fn open_file(&self, path: &Path) -> Result<(), Problems> {
        let mut state = lock(&self.state);
        let session = Session::open(path, state.dispatched)?;
        *state = State { session: Some(session), ..State::default() };
        self.publish(&mut state);
        Ok(())
    }

    /// Notices a change of the file on disk.
    pub(crate) fn check_file(&self) {
        let mut state = lock(&self.state);
        if state.session.as_mut().is_some_and(Session::check_file) {
            self.publish(&mut state);
        }
    }

    /// Answers `POST /api/ACTION`.
    pub(crate) fn post(&self, action: &str, body: &[u8]) -> Result<Reply, Rejection> {
        match action.split('/').collect::<Vec<&str>>()[..] {
            ["open"] => self.open(parse(body)?),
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
                let pair = self.read(|session| Ok(session.staged()?.pair.clone()))?;
                results::story(&pair, &parse(body)?, &trace, &STOP).map(Reply::Json)
            }
            ["export"] => {
                let format = parse::<Export>(body)?.format;
                let (staged, setup) = self.read(|it| Ok((it.staged()?.clone(), Setup::of(it)?)))?;
                let pair = self.read(|session| session.valid_pair().cloned())?;
                export::download(format, [&pair, &staged.pair], setup, self.threads)
                    .map(Reply::File)
            }
            ["jobs"] => {
                let kind = parse::<NewJob>(body)?.kind;
                self.read(|session| self.jobs.start(kind, session))
                    .map(|id| Reply::Json(json!({ "id": id })))
            }
            ["jobs", id, "cancel"] => self.jobs.cancel(id).map(|()| Reply::Json(json!({}))),
            _ => Err(Rejection(Cause::Unknown, "There is no such request.".to_owned())),
        }
    }

    fn open(&self, source: Source) -> Result<Reply, Rejection> {
        let path = match source {
            Source::File(name) => folder::scenario_path(&name)?.to_owned(),
            Source::Example(name) => folder::create(&name, &start::example_text(&name)?)?,
            Source::Record(name) => {
                return self.start(start::record::from_folder(&name, self.threads)?);
            }
            Source::Answers(answers) => {
                self.open_file(&folder::create("our-rules", &start::scenario_text(&answers)?)?)?;
                return self.revise(answers);
            }
            Source::RevisedAnswers(answers) => return self.revise(answers),
        };
        self.start((path, String::new()))
    }

    /// Remembers answers, and corrects on both sides whatever differs from the earlier ones.
    fn revise(&self, answers: Answers) -> Result<Reply, Rejection> {
        let content =
            |answers| Ok::<_, Rejection>(Tree::parse("", &start::scenario_text(answers)?)?);
        let mut state = lock(&self.state);
        if let Some(earlier) = &state.answers {
            let (old, new) = (content(earlier)?, content(&answers)?);
            let refusal =
                "These answers do not fit the later edits. Start a new scenario with them.";
            let session = state.session.as_mut().ok_or_else(no_file)?;
            editor::correct(session, refusal, &|side| transfer(&side.text, &old, &new))?;
        }
        state.answers = Some(answers);
        drop(state);
        self.change(|_, _| Ok(json!({ "notice": "" })))
    }

    /// Opens a file, and answers with a notice about it.
    fn start(&self, (path, notice): (PathBuf, String)) -> Result<Reply, Rejection> {
        self.open_file(&path)?;
        self.change(|_, _| Ok(json!({ "notice": notice })))
    }

    fn read<T>(&self, read: impl FnOnce(&Session) -> Result<T, Rejection>) -> Result<T, Rejection> {
        read(lock(&self.state).session.as_ref().ok_or_else(no_file)?)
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
        answer["revision"] = state.dispatched.into();
        Ok(Reply::Json(answer))
    }

    /// Restarts whatever work a change has made obsolete, and publishes the editor.
    fn publish(&self, State { session, selection, answers, dispatched }: &mut State) {
        let Some(session) = session else { return };
        if std::mem::replace(dispatched, session.revision) != session.revision {
            self.trials.replace(session.staged().ok().cloned());
            self.checks.replace(session.valid_pair().ok().cloned());
        }
        let mut view = editor::view(session, selection);
        view["answers"] = json!(answers);
        self.board.publish("editor", &view);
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

pub(crate) fn parse<'b, T: Deserialize<'b>>(body: &'b [u8]) -> Result<T, Rejection> {
    serde_json::from_slice(body)
        .map_err(|error| Rejection::invalid(format!("The request is malformed: {error}.")))
}

fn no_file() -> Rejection {
    Rejection::invalid("Open a scenario first.")
}
