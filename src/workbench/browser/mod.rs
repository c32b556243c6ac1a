//! The workbench without a server: answers the JSON requests that a saved page sends to its
//! workers.
//!
//! ```text
//!   page --post--> editor worker --task--> page --steps, slides--> results worker
//!            \--job, export--> a worker of its own
//! ```
//!
//! A worker receives no messages while it computes. So results come in steps, and the page
//! terminates a worker that is busy with a long, obsolete step.

mod jobs;

use crate::app::{App, Host, Source, parse};
use crate::edit::{Tree, named_tables};
use crate::editor::problems;
use crate::export::{Format, Snapshot};
use crate::jobs::{JobKind, first_status};
use crate::rejection::Rejection;
use crate::results::{Runner, Step};
use crate::session::Session;
use crate::take_home::{
    Preparation, Presenter, Setup, Shell, SlideRequest, is_page, metrics, read_page,
};
use base64::prelude::{BASE64_STANDARD, Engine};
use folkmoot_base::format::count;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::drafting;
use folkmoot_scenario_file::input::decode;
use serde::Deserialize;
use serde_json::{Value, json};
use std::path::Path;
use std::sync::atomic::AtomicBool;

/// A stop flag that is never set: the page terminates a worker instead.
static NEVER: AtomicBool = AtomicBool::new(false);

/// The estimated memory for a run of the proposed rules, in bytes, up to which a meeting from a
/// link opens without asking the user first.
const MODEST_BYTES: f64 = 5e6;

/// A function that sends a message, given as its topic and JSON data, to the page.
pub type Publish = fn(&str, &Value);

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Request {
    /// Performs an action, as `POST /api/ACTION` does on the server.
    Post {
        action: String,
        body: Value,
    },
    /// Opens a scenario or a saved meeting, whose content is in Base64.
    Upload {
        name: String,
        content: String,
    },
    /// Asks for the question with which the user must confirm opening a large meeting of unknown
    /// origin. The answer is null for a small meeting.
    Question(Setup),
    /// Asks for a job's initial status message, and the `Setup` of the meeting that the job works
    /// on.
    Prepare {
        id: u64,
        kind: JobKind,
    },
    /// Loads a revision of the meeting and computes the first step of its results.
    Task {
        setup: Setup,
        revision: u64,
    },
    Step(Step),
    /// Asks for the warnings that the drafting checks find in a scenario text.
    Warnings {
        text: String,
        revision: u64,
    },
    Job {
        kind: JobKind,
        setup: Setup,
        date: String,
    },
    Export {
        format: Format,
        setup: Setup,
        shell: Shell,
    },
    /// Asks for a slide of the presentation.
    Slide {
        setup: Setup,
        request: SlideRequest,
    },
    /// Asks for every metric of the first run of the proposed rules.
    FirstRun(Setup),
    /// Asks for every metric of one run of a scenario text.
    Metrics {
        text: String,
        replicate: u64,
    },
}

struct Page {
    publish: Publish,
    runner: Runner,
}

impl Host for Page {
    fn has_engine(&self) -> bool {
        true
    }

    fn runner(&self) -> &Runner {
        &self.runner
    }

    fn publish(&self, topic: &'static str, data: &Value) {
        (self.publish)(topic, data);
    }

    fn simulate(&self, session: &Session) {
        let stem = session.path.file_stem().unwrap_or_default().to_string_lossy();
        let task = json!({ "revision": session.revision, "stem": stem, "text": session.texts[1], "setup": Setup::of(session).ok().map(|it| it.packed()) });
        self.publish("task", &task);
    }

    /// Does nothing: the page puts the meeting of each task into the browser's storage.
    fn autosave(&self, _: &Session, _: bool) {}

    fn create(&self, stem: &str, text: &str, revision: u64) -> Result<Session, Rejection> {
        if Tree::parse("", text).is_ok_and(|tree| !named_tables(&tree).is_empty()) {
            return Err(Rejection::invalid(format!(
                "This page cannot read a table of members or requests. The command \u{2018}folkmoot serve {stem}.toml --out {stem}.html\u{2019} writes a page that has it."
            )));
        }
        Ok(Session::of_texts(&format!("{stem}.toml"), [text, text].map(str::to_owned), revision))
    }
}

/// The state of one web worker. Each worker uses only the fields that its role needs.
pub struct Worker {
    app: App<Page>,
    /// The meeting of the latest task, and its revision on the page.
    task: Option<(Session, u64)>,
}

impl Worker {
    /// Creates a worker that sends its messages through `publish`.
    pub fn new(publish: Publish) -> Worker {
        Worker { app: App::new(Page { publish, runner: Runner::new(1) }), task: None }
    }

    /// Carries out a JSON request from the page. Returns `{"answer": VALUE}` or `{"error":
    /// MESSAGE}`.
    pub fn answer(&mut self, request: &[u8]) -> String {
        let answer = parse(request).and_then(|request| self.carry_out(request));
        answer
            .map_or_else(
                |Rejection(_, message)| json!({ "error": message }),
                |it| json!({ "answer": it }),
            )
            .to_string()
    }

    fn carry_out(&mut self, request: Request) -> Result<Value, Rejection> {
        let publish = self.app.host.publish;
        let runner = self.app.host.runner.clone();

        match request {
            Request::Post { action, body } => self.app.post(&action, body.to_string().as_bytes(), &NEVER),
            Request::Upload { name, content } => self.app.open(uploaded(&name, &content)?),
            Request::Question(setup) => question(&setup).map(Value::from),
            Request::Prepare { id, kind } => self.app.read(|session| {
                Ok(json!({ "status": first_status(id, kind, session)?, "setup": Setup::of(session)? }))
            }),
            Request::Task { setup, revision } => {
                // An earlier session has read the baseline already.
                let session = match self.task.take() {
                    Some((mut session, _)) => setup.put_into(&mut session).and(Ok(session))?,
                    None => setup.session("rules.toml", 0)?,
                };
                self.task = Some((session, revision));
                self.advance(Step::First)
            }
            Request::Step(step) => self.advance(step),
            Request::Warnings { text, revision } => {
                let (_, found, _) = drafting::review_text(Path::new("rules.toml"), &text, &[])?;
                Ok(json!({ "revision": revision, "problems": problems(&found, &text) }))
            }
            Request::Job { kind, setup, date } => jobs::run(kind, &setup, &runner, &date, publish),
            Request::Export { format, setup, shell } => {
                let report = &|done: f64, part: &str| publish("saving", &json!({ "done": done, "part": part }));
                let snapshot = Snapshot::of(&setup.session("rules.toml", 0)?)?;
                let bytes = snapshot.download(format, || shell, Preparation { runner, stop: &NEVER, report })?;
                Ok(String::from_utf8_lossy(&bytes).into())
            }
            Request::Slide { setup, request } => {
                Ok(json!(Presenter::with_runner(&setup, runner)?.answer(request, &NEVER)?))
            }
            Request::FirstRun(setup) => metrics(&setup.texts[1], 0),
            Request::Metrics { text, replicate } => metrics(&text, replicate),
        }
    }

    /// Publishes the results of a step, and answers with the next step, or null after the last.
    fn advance(&mut self, step: Step) -> Result<Value, Rejection> {
        let (session, revision) =
            self.task.as_ref().ok_or_else(|| Rejection::invalid("There is no task."))?;
        let mut task = session.staged()?.clone();
        task.pair.revision = *revision;
        let next = self
            .app
            .host
            .runner
            .advance(&task, step, &NEVER, &|topic, data| self.app.host.publish(topic, &data));
        Ok(json!(next.map(|step| json!({ "step": step, "is_long": step.is_long() }))))
    }
}

fn uploaded(name: &str, content: &str) -> Result<Source, Rejection> {
    let unreadable = |found| {
        Rejection::invalid(format!(
            "Expected a scenario or a saved meeting in {name}, found {found}."
        ))
    };
    let bytes = BASE64_STANDARD.decode(content).map_err(|error| unreadable(error.to_string()))?;
    let text = decode(bytes).map_err(unreadable)?.text;
    let stem = Path::new(name).file_stem().unwrap_or_default().to_string_lossy().into_owned();
    Ok(if is_page(Path::new(name)) {
        Source::Meeting { stem, setup: Box::new(read_page(name, &text)?), is_for_reader: false }
    } else {
        Source::Text { stem, text }
    })
}

fn question(setup: &Setup) -> Result<Option<String>, Rejection> {
    let scenario = Scenario::parse("link", &setup.texts[1])?;
    let n_members: u32 = scenario.groups.iter().map(|group| group.count).sum();
    let is_large = scenario.demand.bytes() > MODEST_BYTES;
    Ok(is_large.then(|| format!("This meeting is large, with {} members, and may keep the browser busy for long. Open it?", count(n_members))))
}
