//! Runs the workbench's long jobs: the stress test, the brief and the search for tactics. Jobs run
//! one at a time, each as a child process that works on a snapshot of the rules.
//!
//! A child stops when its standard input closes (`--supervised`). That cancels it, and also ends it
//! if the server is killed.

use super::board::Board;
use super::folder;
use super::worker::lock;
use crate::report::command_line::Line;
use folkmoot_analysis::stress::Goal;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::{Existing, WRITTEN, Writer, written_list};
use folkmoot_scenario_file::input::Limit;
use folkmoot_workbench::jobs::{JobKind, brief_files, first_status, goal, snapshot};
use folkmoot_workbench::rejection::Rejection;
use folkmoot_workbench::session::{Pair, Session};
use serde_json::Value;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::thread::JoinHandle;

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
        let pair = session.valid_pair()?;
        let mut job = lock(&self.latest);
        if job.is_running.load(Ordering::SeqCst) {
            return Err(Rejection::invalid("Another job is running. Wait for it, or cancel it."));
        }

        // The end of the last job is published before the start of this one.
        drop(job.follower.take().map(JoinHandle::join));

        let out = job_folder(kind, pair)?;
        let (verb, mut words) = match kind {
            JobKind::Stress | JobKind::Tactics => ("stress", stress_arguments(kind, pair, &out)?),
            JobKind::Brief => ("brief", write_snapshots(&out, brief_files(session)?)?),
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

        let status = first_status(job.id + 1, pair, &Line::new(verb).words(&words).0);
        self.board.publish(kind.name(), &status);

        let stdin = child.stdin.take();
        let board = self.board.clone();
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
    let path =
        Path::new(folder::OUTPUT).join(pair.path.file_stem().unwrap_or_default()).join(kind.name());
    folder::checked_output(&path.join("plots"))?;
    Ok(path)
}

fn stress_arguments(kind: JobKind, pair: &Pair, out: &Path) -> Result<Vec<String>, Rejection> {
    let name = if kind == JobKind::Tactics { "tactics.toml" } else { "stressed.toml" };
    let draft = &pair.sides[1];
    let file = out.with_file_name(name);
    write_snapshots(out, vec![(name.to_owned(), snapshot(draft))])?;

    let goal = match goal(&draft.scenario) {
        _ if kind == JobKind::Tactics => "tactics",
        Goal::Money => "money",
        _ => "harm",
    };
    let mut words = vec![file.display().to_string(), "--goal".to_owned(), goal.to_owned()];
    let start = if crate::cli::stress::can_resume(&words, out) { "--resume" } else { "--force" };
    words.push(start.to_owned());
    Ok(words)
}

/// Writes scenario snapshots beside the result folder `out`, and returns their paths. They are
/// listed as written by Folkmoot, since a snapshot with its tables inlined can exceed the size
/// limit for hand-written files.
fn write_snapshots(out: &Path, texts: Vec<(String, String)>) -> Result<Vec<String>, Rejection> {
    let folder = out.parent().unwrap_or(out);
    let files: Vec<_> =
        texts.iter().map(|(name, text)| (name.as_str(), text.clone().into_bytes())).collect();
    let mut writer = Writer::create(folder)?;

    // The snapshots of the other jobs stay listed.
    let earlier = Limit::SMALL.read_text(&folder.join(WRITTEN)).unwrap_or_default();
    let others = earlier
        .split_inclusive('\n')
        .filter(|line| files.iter().all(|(name, _)| !line.trim_end().ends_with(name)));
    writer.put(
        WRITTEN,
        (others.collect::<String>() + &written_list(&files)).as_bytes(),
        Existing::Remove,
    )?;

    for (name, bytes) in &files {
        writer.put(name, bytes, Existing::Remove)?;
    }
    writer.commit()?;
    Ok(files.iter().map(|(name, _)| folder.join(name).display().to_string()).collect())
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

    let stdout = child.stdout.take();
    let stderr = child.stderr.take();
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
