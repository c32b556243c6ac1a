//! Answers the page's requests that need no file system. The server and the browser share this
//! code.

use crate::editor::{self, Operation, Selection};
use crate::keys::Keys;
use crate::rejection::{Cause, Rejection};
use crate::results;
use crate::session::{FromForm, Session};
use crate::start::{Answers, revise, scenario_text};
use crate::take_home::{Presenter, Setup};
use folkmoot_analysis::fit::Counter;
use serde::Deserialize;
use serde_json::{Value, json};
use std::sync::atomic::AtomicBool;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The URL at which this build of the workbench is hosted, if any. Links to a meeting use it.
const SITE: Option<&str> = option_env!("FOLKMOOT_SITE");

/// The environment that the workbench runs in: the local server or a browser.
pub trait Host {
    /// Returns whether the pages that this host saves include the simulation engine.
    fn has_engine(&self) -> bool;
    /// Returns the runner that computes results and caches their runs.
    fn runner(&self) -> &results::Runner;

    /// Sends the page a message on a topic.
    fn publish(&self, topic: &'static str, data: &Value);
    /// Stops the running simulations and starts those of the session's new revision, whose scenario
    /// texts may be invalid.
    fn simulate(&self, session: &Session);
    /// Stores the session after a request that may have changed it. `is_new` is set if it has just
    /// been opened.
    fn autosave(&self, session: &Session, is_new: bool);
    /// Opens a new scenario with this text, in a file of its own if the host has files.
    fn create(&self, stem: &str, text: &str, revision: u64) -> Result<Session, Rejection>;
}

/// The body of `POST /api/open`.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Source {
    /// The answers from the start page.
    Answers(Answers),
    /// Revised answers from the start page for the open scenario, which keeps its later edits.
    RevisedAnswers(Answers),
    /// The text of a scenario.
    Text {
        /// The name of the file, without its extension.
        stem: String,
        /// The content of the file.
        text: String,
    },
    /// A saved meeting.
    Meeting {
        /// The name of the file, without its extension.
        stem: String,
        /// The rule sets and choices of the meeting.
        setup: Box<Setup>,
        /// Whether a reader opens the file, and so sees it without its events first.
        #[serde(default)]
        is_for_reader: bool,
    },
    /// The two authority tables as tab-separated text. An empty text gives starter tables.
    Tables(String),
}

/// The body of `POST /api/fact`.
#[derive(Deserialize)]
struct Fact {
    kind: String,
    path: String,
    value: String,
}

/// The body of `POST /api/renames`.
#[derive(Deserialize)]
struct Pasting {
    #[serde(flatten)]
    paste: editor::Paste,
    is_proposed: bool,
}

#[derive(Default)]
struct State {
    session: Option<Session>,
    selection: Selection,
    /// The session's revision number when the host was last asked to simulate it.
    dispatched: u64,
    /// The keys of that revision; `None` if its draft is invalid.
    keys: Option<Keys>,
}

/// The workbench: the open session, and the requests that read or change it.
pub struct App<H> {
    /// The environment that runs the simulations and reaches the page.
    pub host: H,
    state: Mutex<State>,
}

impl<H: Host> App<H> {
    /// Creates a workbench with no scenario open.
    pub fn new(host: H) -> App<H> {
        App { host, state: Mutex::default() }
    }

    /// Carries out the page's request `POST /api/ACTION`, such as `open` or `edit`, with a JSON
    /// `body`, and returns the JSON answer. Setting `stop` interrupts an action that simulates.
    pub fn post(&self, action: &str, body: &[u8], stop: &AtomicBool) -> Result<Value, Rejection> {
        match action {
            "open" => self.open(parse(body)?),
            "edit" => self.change(|session, selection| {
                let notice = parse::<Operation>(body)?.apply(session, selection)?;
                Ok(if notice.is_empty() { json!({}) } else { json!({ "notice": notice }) })
            }),
            "fact" => self.change(|session, _| {
                let Fact { kind, path, value } = parse(body)?;
                let counter = Counter { threads: self.host.runner().threads(), stop };
                Ok(json!({ "notice": editor::state_fact(session, [&kind, &path], &value, counter)? }))
            }),
            "requests" => self.change(|session, _| {
                let counter = Counter { threads: self.host.runner().threads(), stop };
                parse::<editor::OwnRequests>(body)?.apply(session, counter)
            }),
            "renames" => self.read(|session| {
                let Pasting { paste, is_proposed } = parse(body)?;
                Ok(json!(paste.questions(session, is_proposed)?))
            }),
            "slide" => {
                let mut presenter = Presenter::with_runner(&self.read(Setup::of)?, self.host.runner().clone())?;
                Ok(json!(presenter.answer(parse(body)?, stop)?))
            }
            "sample" => Ok(json!(Presenter::sample(self.host.runner().threads(), stop)?)),
            "select" => self.change(|_, selection| {
                parse(body).map(|new| selection.update(new)).map(|()| json!({}))
            }),
            "pin" => self.change(|session, _| {
                let draft = session.valid_pair()?.sides[1].text.clone();
                session.change([draft.clone(), draft], None);
                Ok(json!({}))
            }),
            "story" => {
                let pair = self.read(|session| Ok(session.staged()?.pair.clone()))?;
                results::story(&pair, &parse(body)?, stop)
            }
            // The meeting for a link, and the user's own, which keeps all names.
            "meeting" => Ok(json!(self.read(Setup::of)?.for_others()?)),
            "setup" => Ok(json!(self.read(Setup::of)?)),
            _ => Err(Rejection(Cause::Unknown, "There is no such request.".to_owned())),
        }
    }

    /// Opens a scenario from what the page has sent.
    pub fn open(&self, source: Source) -> Result<Value, Rejection> {
        match source {
            Source::Text { stem, text } => {
                self.start("", |revision| self.host.create(&stem, &text, revision))
            }
            Source::Answers(answers) => self.start("", |revision| {
                let mut session =
                    self.host.create("our-rules", &scenario_text(&answers)?, revision)?;
                session.answers = Some(FromForm {});
                Ok(session)
            }),
            Source::Tables(tables) => {
                let mut answer = self.start("", |revision| {
                    self.host.create("our-rules", &editor::text_of_tables(&tables)?, revision)
                })?;
                let notice = self.read(|it| editor::describe_opened_tables(it, &tables))?;
                answer["notice"] = notice.into();
                Ok(answer)
            }
            Source::Meeting { stem, setup, is_for_reader } => {
                // No file is written for a meeting that cannot be opened.
                let notice = setup.notice()?;
                let lost = setup.describe_lost_events(&setup.session(&stem, 0)?);
                let setup = if is_for_reader { setup.for_readers() } else { *setup };
                self.start(format!("{notice} {lost}").trim(), |revision| {
                    let mut session = self.host.create(&stem, &setup.texts[0], revision)?;
                    setup.put_into(&mut session).and(Ok(session))
                })
            }
            Source::RevisedAnswers(answers) => {
                self.change(|session, _| revise(session, answers).and(Ok(json!({ "notice": "" }))))
            }
        }
    }

    /// Replaces the session with the one that `open` creates from the current revision number,
    /// resets the selection and publishes the editor's view. Answers with `notice` and the new
    /// revision.
    pub fn start<E>(
        &self,
        notice: &str,
        open: impl FnOnce(u64) -> Result<Session, E>,
    ) -> Result<Value, E> {
        let mut state = self.state();
        let session = open(state.dispatched)?;
        self.host.autosave(&session, true);
        *state = State { session: Some(session), ..State::default() };
        self.publish(&mut state);
        Ok(json!({ "notice": notice, "revision": state.dispatched }))
    }

    /// Calls `read` with the open session, and fails if there is none.
    pub fn read<T>(
        &self,
        read: impl FnOnce(&Session) -> Result<T, Rejection>,
    ) -> Result<T, Rejection> {
        read(self.state().session.as_ref().ok_or_else(no_file)?)
    }

    /// Changes the session, publishes the result, and adds the new revision to the answer.
    pub fn change(
        &self,
        work: impl FnOnce(&mut Session, &mut Selection) -> Result<Value, Rejection>,
    ) -> Result<Value, Rejection> {
        let mut state = self.state();
        let State { session, selection, .. } = &mut *state;
        let mut answer = work(session.as_mut().ok_or_else(no_file)?, selection)?;
        self.publish(&mut state);
        answer["revision"] = state.dispatched.into();
        Ok(answer)
    }

    /// Checks whether the open scenario or one of its member tables has changed on disk, and if so
    /// updates the session and publishes the editor's view again.
    pub fn check_file(&self) {
        let mut state = self.state();
        if state.session.as_mut().is_some_and(Session::check_file) {
            self.publish(&mut state);
        }
    }

    /// Locks the state even if the mutex is poisoned, so that a panic fails only its own request.
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Publishes the editor's view to the page, after restarting the simulations if the session's
    /// revision has changed.
    fn publish(&self, State { session, selection, dispatched, keys }: &mut State) {
        let Some(session) = session else { return };
        if std::mem::replace(dispatched, session.revision) != session.revision {
            self.host.simulate(session);
            *keys = Keys::of(session).ok();
        }

        let mut view = editor::view(session, selection);
        let present = session.answers.and(session.pair.as_ref()).map(|pair| &pair.sides[0]);
        view["answers"] = json!(present.map(|side| Answers::of_rules(side)));
        view["keys"] = json!(keys);
        (view["site"], view["has_engine"]) = (json!(SITE), json!(self.host.has_engine()));
        self.host.publish("editor", &view);
        self.host.autosave(session, false);
    }
}

/// Parses the JSON body of a request.
pub fn parse<'b, T: Deserialize<'b>>(body: &'b [u8]) -> Result<T, Rejection> {
    serde_json::from_slice(body)
        .map_err(|error| Rejection::invalid(format!("The request is malformed: {error}.")))
}

fn no_file() -> Rejection {
    Rejection::invalid("Open a scenario first.")
}
