//! The stress test, the brief and the searches for tactics and for better rules, as child processes that work on a
//! snapshot of the rules, one at a time.
//!
//! A child stops when its standard input closes (`--supervised`). That cancels it, and also ends it
//! if the server is killed.

use super::board::Board;
use super::folder;
use super::worker::lock;
use crate::error::Error;
use crate::export::brief::report::MAX_NAME_LENGTH;
use crate::folder::{Existing, Writer, write_new};
use crate::report::command_line::{Line, with_seed};
use crate::scenario::portable;
use crate::stress::SearchOptions;
use folkmoot_workbench::edit::{apply, quoted};
use folkmoot_workbench::editor;
use folkmoot_workbench::rejection::Rejection;
use folkmoot_workbench::session::{Pair, Session, Side};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::thread::JoinHandle;

#[derive(Clone, Copy, PartialEq, Eq, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum JobKind {
    Stress,
    Brief,
    Suggest,
    Tactics,
}

impl JobKind {
    /// The topic on the board, and the name of the result folder.
    fn name(self) -> &'static str {
        match self {
            JobKind::Stress => "stress",
            JobKind::Brief => "brief",
            JobKind::Suggest => "suggest",
            JobKind::Tactics => "tactics",
        }
    }
}

/// The latest job.
#[derive(Default)]
struct Job {
    id: u64,
    stdin: Option<ChildStdin>,
    follower: Option<JoinHandle<()>>,
    /// Cleared before the job's end is published, so that whoever sees the end can start another.
    is_running: Arc<AtomicBool>,
}

pub(crate) struct Jobs {
    board: Board,
    program: PathBuf,
    threads: usize,
    latest: Mutex<Job>,
}

impl Jobs {
    pub(crate) fn new(board: Board, program: PathBuf, threads: usize) -> Jobs {
        Jobs { board, program, threads, latest: Mutex::default() }
    }

    /// Starts a job and returns its id.
    pub(crate) fn start(&self, kind: JobKind, session: &Session) -> Result<u64, Rejection> {
        let (pair, mut job) = (session.valid_pair()?, lock(&self.latest));
        if job.is_running.load(Ordering::SeqCst) {
            return Err(Rejection::invalid("Another job is running. Wait for it, or cancel it."));
        }
        // The end of the last job is published before the start of this one.
        drop(job.follower.take().map(JoinHandle::join));
        let out = job_folder(kind, pair)?;
        let (verb, mut words) = match kind {
            JobKind::Stress | JobKind::Tactics => ("stress", stress_arguments(kind, pair, &out)?),
            JobKind::Brief => ("brief", brief_arguments(session, pair, &out)?),
            JobKind::Suggest => ("sensitivity", suggest_arguments(pair, &out)?),
        };
        words.extend(["--out".to_owned(), out.display().to_string()]);
        let mut command = Command::new(&self.program);
        command.arg(verb).args(&words).args([
            "--supervised",
            "--threads",
            &self.threads.to_string(),
        ]);
        let started =
            command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
        let mut child = started.map_err(Error::io("start", &self.program))?;
        let changes =
            Vec::from_iter(editor::changes(pair).into_iter().map(|change| change.text)).join("; ");
        let status = json!({
            "id": job.id + 1,
            "state": "running",
            "progress": 0,
            "file": pair.path,
            "fingerprint": editor::fingerprint(pair),
            "subject": if changes.is_empty() || kind == JobKind::Suggest { "The present rules".to_owned() } else { changes },
            "command": Line::new(verb).words(&words).0,
            "output": "",
            "messages": "",
            "cards": {},
        });
        self.board.publish(kind.name(), &status);
        let (stdin, board) = (child.stdin.take(), self.board.clone());
        job.is_running.store(true, Ordering::SeqCst);
        let is_running = Arc::clone(&job.is_running);
        let follower = std::thread::spawn(move || {
            let last_status = follow(child, kind, status, &board, &out);
            is_running.store(false, Ordering::SeqCst);
            board.publish(kind.name(), &last_status);
        });
        job.id += 1;
        job.stdin = stdin;
        job.follower = Some(follower);
        Ok(job.id)
    }

    pub(crate) fn cancel(&self, id: &str) -> Result<(), Rejection> {
        let mut job = lock(&self.latest);
        let is_latest = id == job.id.to_string();
        job.stdin
            .take_if(|_| is_latest)
            .map(drop)
            .ok_or_else(|| Rejection::invalid("That job is not running."))
    }

    pub(crate) fn stop_and_wait(&self) {
        let Job { stdin, follower, .. } = std::mem::take(&mut *lock(&self.latest));
        drop(stdin);
        follower.into_iter().for_each(|follower| drop(follower.join()));
    }
}

/// Returns the result folder of a job. Its snapshots lie beside it.
pub(crate) fn job_folder(kind: JobKind, pair: &Pair) -> Result<PathBuf, Rejection> {
    let path = Path::new("output/workbench")
        .join(pair.path.file_stem().unwrap_or_default())
        .join(kind.name());
    let outside = || Rejection::forbidden("The folder `output` leads out of the opened folder.");
    folder::contains(&path.join("plots")).then_some(path).ok_or_else(outside)
}

/// Returns a text that needs no other file.
fn snapshot(side: &Side) -> String {
    portable(&side.text, &side.scenario.resolved)
}

fn stress_arguments(kind: JobKind, pair: &Pair, out: &Path) -> Result<Vec<String>, Rejection> {
    let name = if kind == JobKind::Tactics { "tactics.toml" } else { "stressed.toml" };
    let (draft, file) = (&pair.sides[1], out.with_file_name(name));
    let text = snapshot(draft);
    let is_same = folder::contains(&file)
        && file.is_file()
        && std::fs::read(&file).is_ok_and(|old| old == text.as_bytes());
    let can_resume = is_same && out.join(crate::cli::stress::CHECKPOINT_FILE).exists();
    write_new(&file, text.as_bytes())?;
    let goal = if kind == JobKind::Tactics {
        "tactics"
    } else if SearchOptions::usual(&draft.scenario).check(&draft.scenario).is_ok() {
        "money"
    } else {
        "harm"
    };
    Ok([
        file.display().to_string().as_str(),
        "--goal",
        goal,
        if can_resume { "--resume" } else { "--force" },
    ]
    .map(str::to_owned)
    .to_vec())
}

fn suggest_arguments(pair: &Pair, out: &Path) -> Result<Vec<String>, Rejection> {
    let file = out.with_file_name("present.toml");
    write_new(&file, snapshot(&pair.sides[0]).as_bytes())?;
    Ok([&file.display().to_string(), "--rules", "--front"].map(str::to_owned).to_vec())
}

/// Writes the baseline, the named proposals, and the draft if it is none of those.
fn brief_arguments(session: &Session, pair: &Pair, out: &Path) -> Result<Vec<String>, Rejection> {
    let ([baseline, draft], [mut now, proposed]) = (pair.sides.clone(), brief_titles(pair));
    let named = session.named.iter().zip(1..).filter_map(|(proposal, n)| {
        let [_, side] = session.named_sides(proposal)?;
        Some((format!("proposal-{n}.toml"), side, proposal.name.clone()))
    });
    let mut sides = Vec::from_iter(named);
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
    let mut writer = Writer::create(out.parent().unwrap_or(out))?;
    for (name, side, title) in &sides {
        let edits = [&side.shared_defaults[..], &[("title".to_owned(), quoted(title))]].concat();
        let text = apply(name, &snapshot(side), &with_seed(&edits, Some(side.scenario.seed)))?;
        writer.put(name, text.as_bytes(), Existing::Remove)?;
        files.push(out.with_file_name(name).display().to_string());
    }
    writer.commit()?;
    Ok(files)
}

/// Names the rule sets by their own titles, by the one value in which they differ, or by the common
/// title: the first that is distinct and fits.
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

/// Publishes the progress and output of a child until it ends, and returns its last status.
fn follow(mut child: Child, kind: JobKind, status: Value, board: &Board, out: &Path) -> Value {
    let status = Mutex::new(status);
    let update = |change: &dyn Fn(&mut Value)| {
        let mut status = lock(&status);
        change(&mut status);
        board.publish(kind.name(), &status);
    };
    let append = |key: &str, line: &str| {
        update(&|status| {
            status[key] = format!("{}{line}\n", status[key].as_str().unwrap_or_default()).into()
        });
    };
    let (stdout, stderr) = (child.stdout.take(), child.stderr.take());
    std::thread::scope(|scope| {
        scope.spawn(|| lines(stdout).for_each(|line| append("output", &line)));
        for line in lines(stderr) {
            let progress: Value = serde_json::from_str(&line).unwrap_or_default();
            match progress["done"].as_f64().zip(progress["total"].as_f64()) {
                Some((done, total)) => {
                    update(&|status| status["progress"] = (done / total.max(1.0)).min(0.99).into())
                }
                None => match progress["cards"].as_str() {
                    Some(topic) => {
                        update(&|status| status["cards"][topic] = progress["list"].clone())
                    }
                    None => append("messages", &line),
                },
            }
        }
    });
    let state = match child.wait().ok().and_then(|status| status.code()) {
        Some(0) => "done",
        Some(130) => "cancelled",
        _ => "failed",
    };
    let mut last_status = lock(&status).take();
    last_status["state"] = state.into();
    last_status["has_pdf"] = out.join("brief.pdf").is_file().into();
    last_status
}

fn lines(pipe: Option<impl std::io::Read>) -> impl Iterator<Item = String> {
    pipe.into_iter().flat_map(|pipe| BufReader::new(pipe).lines().map_while(Result::ok))
}
