//! The server as a host of the workbench: its threads, and the requests that need the opened
//! folder.

use super::autosave::{self, Autosave, Continued, OwnFile};
use super::board::Board;
use super::jobs::Jobs;
use super::worker::{Worker, lock};
use super::{brief, folder, start};
use crate::cli::run_options::STOP;
use crate::cli::{Failure, take_home};
use folkmoot_explain::drafting;
use folkmoot_workbench::app::{App, Host, Source, parse};
use folkmoot_workbench::export::{Format, Snapshot};
use folkmoot_workbench::jobs::JobKind;
use folkmoot_workbench::rejection::Rejection;
use folkmoot_workbench::session::{Pair, Session, Staged};
use folkmoot_workbench::take_home::{Preparation, is_page};
use folkmoot_workbench::{editor, results};
use serde::Deserialize;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

/// Drafting checks wait this long after an edit. They leave the cores to the first numbers, and are
/// not begun while a slider is being dragged.
const CHECK_DELAY: Duration = Duration::from_millis(200);

/// How often a thread that waits for the runs of another looks at its stop flag.
const SHARING_PAUSE: Duration = Duration::from_millis(10);

/// The bodies of `POST /api/open` that name something on this computer.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Local {
    /// A scenario or a saved meeting.
    File(String),
    /// A shipped scenario, which is copied into the folder.
    Example(String),
    /// A voting record in the folder, which is fitted.
    Record(String),
    /// The name of an autosave, which is continued.
    Autosave(String),
}

#[derive(Deserialize)]
struct Forget {
    name: String,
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

pub(crate) struct Server {
    pub board: Board,
    trials: Worker<Staged>,
    /// Drafting checks make pilot runs that cannot be cancelled, so they have a thread of their
    /// own.
    checks: Worker<Pair>,
    runner: results::Runner,
    autosave: Mutex<Autosave>,
    /// The autosave from which the session that is being opened comes.
    continued: Mutex<Option<OwnFile>>,
}

impl Host for Server {
    fn has_engine(&self) -> bool {
        !take_home::engine().is_empty()
    }

    fn runner(&self) -> &results::Runner {
        &self.runner
    }

    fn publish(&self, topic: &'static str, data: &Value) {
        self.board.publish(topic, data);
    }

    fn simulate(&self, session: &Session) {
        self.trials.replace(session.staged().ok().cloned());
        self.checks.replace(session.valid_pair().ok().cloned());
    }

    fn autosave(&self, session: &Session, is_new: bool) {
        let mut autosave = lock(&self.autosave);
        let before = autosave.message();
        if is_new {
            *autosave = Autosave::new(Some(session), lock(&self.continued).take());
            self.publish("opened", &Value::Null);
        } else {
            autosave.update(session);
        }

        let message = autosave.message();
        if message != before {
            self.publish("autosave", &message);
        }
    }

    fn create(&self, stem: &str, text: &str, revision: u64) -> Result<Session, Rejection> {
        Ok(Session::open(&folder::create(folder::checked_stem(stem)?, text)?, revision)?)
    }
}

pub(crate) struct Workbench {
    pub app: App<Server>,
    pub jobs: Jobs,
    /// The stop flag of the downloads that are being prepared.
    preparations: Mutex<Arc<AtomicBool>>,
    threads: usize,
}

impl Workbench {
    /// Creates the workbench and starts its worker threads. `program` is the executable that runs
    /// jobs.
    pub(crate) fn new(program: PathBuf, threads: usize) -> Workbench {
        let board = Board::default();
        let autosave = Autosave::new(None, None);
        board.publish("autosave", &autosave.message());
        board.publish("editor", &Value::Null);
        let runner = results::Runner::for_sharing(threads, || std::thread::sleep(SHARING_PAUSE));
        let shared = runner.clone();
        let results = board.clone();
        let warnings = board.clone();

        let checks = Worker::spawn(move |Pair { revision, path, sides: [_, draft] }, stop| {
            std::thread::sleep(CHECK_DELAY);
            if stop.load(Ordering::Relaxed) {
                return;
            }
            if let Ok((_, found, _)) = drafting::review_text(&path, &draft.text, &[]) {
                warnings.publish("warnings", &json!({ "revision": revision, "problems": editor::problems(&found, &draft.text) }));
            }
        });

        let trials = Worker::spawn(move |task, stop| {
            shared.run(&task, stop, &|topic, data| results.publish(topic, &data));
        });

        let jobs = Jobs::new(board.clone(), program, runner.clone(), threads);
        Workbench {
            app: App::new(Server {
                board,
                trials,
                checks,
                runner,
                autosave: Mutex::new(autosave),
                continued: Mutex::default(),
            }),
            jobs,
            preparations: Mutex::default(),
            threads,
        }
    }

    /// Opens a scenario, or a saved meeting with a copy of its present rules.
    pub(crate) fn open_file(&self, path: &Path, notice: &str) -> Result<Value, Failure> {
        if !is_page(path) {
            return Ok(self.app.start(notice, |revision| Session::open(path, revision))?);
        }
        let stem = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        let setup = Box::new(take_home::read(path)?);
        let opened = self.app.open(Source::Meeting { stem, setup, is_for_reader: false });
        let mut answer =
            opened.map_err(|it| take_home::failure(&path.display().to_string(), it))?;

        let file = self.app.read(|session| Ok(session.name())).unwrap_or_default();
        let earlier = answer["notice"].as_str().unwrap_or_default();
        let notice = format!(
            "{earlier} A copy of its present rules is in {file}, where \u{2018}Save the rules\u{2019} writes."
        );
        answer["notice"] = notice.trim_start().into();
        Ok(answer)
    }

    /// Repeats a write of the autosave that has failed, and says where the open meeting is.
    pub(crate) fn finish_autosave(&self) -> Option<String> {
        let finish = |session: &Session| {
            let mut autosave = lock(&self.app.host.autosave);
            autosave.update(session);
            Ok(autosave.describe_state())
        };
        self.app.read(finish).ok().flatten()
    }

    fn continue_autosave(&self, name: &str) -> Result<Value, Rejection> {
        let mut told = String::new();
        let mut answer = self.app.start("", |revision| {
            let Continued { session, file, notice } = autosave::open(name, revision)?;
            *lock(&self.app.host.continued) = Some(file);
            told = notice;
            Ok::<_, Rejection>(session)
        })?;
        answer["notice"] = told.into();
        Ok(answer)
    }

    fn forget_autosave(&self, name: &str) -> Result<Value, Rejection> {
        let server = &self.app.host;
        let mut autosave = lock(&server.autosave);
        autosave.forget(name)?;
        server.publish("autosave", &autosave.message());
        Ok(json!({}))
    }

    /// Answers `POST /api/ACTION`.
    pub(crate) fn post(&self, action: &str, body: &[u8]) -> Result<Reply, Rejection> {
        let fitted = |(path, notice): start::record::Started| Ok(self.open_file(&path, &notice)?);

        let answer = match action.split('/').collect::<Vec<&str>>()[..] {
            ["open"] => match parse(body) {
                Ok(Local::File(name)) => Ok(self.open_file(folder::scenario_path(&name)?, "")?),
                Ok(Local::Example(stem)) => {
                    self.app.open(Source::Text { text: start::example_text(&stem)?, stem })
                }
                Ok(Local::Record(name)) => fitted(start::record::from_folder(&name, self.threads)?),
                Ok(Local::Autosave(name)) => self.continue_autosave(&name),
                Err(_) => self.app.post(action, body, &STOP),
            },
            ["autosave", "forget"] => self.forget_autosave(&parse::<Forget>(body)?.name),
            ["import"] => {
                fitted(start::record::from_uploads(parse::<Import>(body)?.files, self.threads)?)
            }
            ["save"] => {
                self.app.change(|session, _| session.save(parse::<Save>(body)?.receipt.as_deref()))
            }
            ["export"] => return self.download(parse::<Export>(body)?.format).map(Reply::File),
            ["export", "cancel"] => {
                std::mem::take(&mut *lock(&self.preparations)).store(true, Ordering::Relaxed);
                Ok(json!({}))
            }
            ["jobs"] => {
                let kind = parse::<NewJob>(body)?.kind;
                self.app
                    .read(|session| self.jobs.start(kind, session))
                    .map(|id| json!({ "id": id }))
            }
            ["jobs", id, "cancel"] => self.jobs.cancel(id).map(|()| json!({})),
            _ => self.app.post(action, body, &STOP),
        };
        answer.map(Reply::Json)
    }

    fn download(&self, format: Format) -> Result<Vec<u8>, Rejection> {
        let of_brief = |name| self.app.read(|session| self.jobs.file_of_brief(session, name));
        match format {
            Format::BriefHtml => of_brief(brief::PAGE),
            Format::BriefPdf => of_brief(brief::PDF),
            _ => {
                let stop = lock(&self.preparations).clone();
                self.prepare(self.app.read(Snapshot::of)?, format, &stop)
            }
        }
    }

    fn prepare(
        &self,
        snapshot: Snapshot,
        format: Format,
        stop: &AtomicBool,
    ) -> Result<Vec<u8>, Rejection> {
        let server = &self.app.host;
        let report = &|done: f64, part: &str| {
            server.publish("saving", &json!({ "done": done, "part": part }))
        };
        let preparation = Preparation { runner: server.runner.clone(), stop, report };
        if !matches!(format, Format::TakeHome) {
            return snapshot.download(format, take_home::shell, preparation);
        }

        // The further runs for Details leave the cores to the slides, and go on afterwards.
        server.trials.replace(None);
        let page = snapshot.download(format, take_home::shell, preparation);
        self.app.read(|session| {
            server.simulate(session);
            Ok(())
        })?;

        // To be cancelled is no fault of the machine.
        page.map_err(|it| if stop.load(Ordering::Relaxed) { Rejection::invalid(it.1) } else { it })
    }
}

impl From<Failure> for Rejection {
    fn from(failure: Failure) -> Rejection {
        Rejection::invalid(failure.as_warning())
    }
}
