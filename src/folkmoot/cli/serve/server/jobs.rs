//! Runs the workbench's long jobs: the stress test, the brief and the search for tactics. Jobs run
//! one at a time, on a snapshot of the rules. A search is a child process.
//!
//! A child stops when its standard input closes (`--supervised`). That cancels it, and also ends it
//! if the server is killed.

use super::board::Board;
use super::worker::lock;
use super::{brief, folder};
use crate::report::command_line::Line;
use folkmoot_analysis::stress::Goal;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::{Existing, WRITTEN, Writer, written_list};
use folkmoot_scenario_file::input::Limit;
use folkmoot_workbench::jobs::{JobKind, first_status, goal, snapshot};
use folkmoot_workbench::rejection::Rejection;
use folkmoot_workbench::results::Runner;
use folkmoot_workbench::session::{Pair, Session};
use folkmoot_workbench::take_home::Setup;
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
    /// The input of a search, which ends when that closes.
    stdin: Option<ChildStdin>,
    /// The stop flag of a brief.
    stop: Arc<AtomicBool>,
    follower: Option<JoinHandle<()>>,
    /// Cleared before the job's end is published, so that whoever sees the end can start another.
    is_running: Arc<AtomicBool>,
}

impl Job {
    fn cancel(&mut self) {
        self.stdin = None;
        self.stop.store(true, Ordering::Relaxed);
    }
}

/// Waits for the end of a job, and returns its last status.
type Work = Box<dyn FnOnce() -> Value + Send>;

pub(crate) struct Jobs {
    board: Board,
    program: PathBuf,
    runner: Runner,
    threads: usize,
    latest: Mutex<Job>,
    /// The last status of the brief whose files are on disk; null while there is none.
    last_brief: Arc<Mutex<Value>>,
}

impl Jobs {
    pub(crate) fn new(board: Board, program: PathBuf, runner: Runner, threads: usize) -> Jobs {
        Jobs {
            board,
            program,
            runner,
            threads,
            latest: Mutex::default(),
            last_brief: Arc::default(),
        }
    }

    /// Starts a job and returns its id.
    pub(crate) fn start(&self, kind: JobKind, session: &Session) -> Result<u64, Rejection> {
        let mut latest = lock(&self.latest);
        if latest.is_running.load(Ordering::SeqCst) {
            return Err(Rejection::invalid("Another job is running. Wait for it, or cancel it."));
        }

        // The end of the last job is published before the start of this one.
        drop(latest.follower.take().map(JoinHandle::join));

        let mut job = Job { id: latest.id + 1, ..Job::default() };
        let mut status = first_status(job.id, kind, session)?;
        let work = match kind {
            JobKind::Brief => self.prepare_brief(session, &job, status.clone())?,
            JobKind::Stress | JobKind::Tactics => {
                self.start_search(kind, session.valid_pair()?, &mut job, &mut status)?
            }
        };
        self.board.publish(kind.name(), &status);

        let board = self.board.clone();
        job.is_running.store(true, Ordering::SeqCst);
        let is_running = Arc::clone(&job.is_running);
        job.follower = Some(std::thread::spawn(move || {
            let last_status = work();
            is_running.store(false, Ordering::SeqCst);
            board.publish(kind.name(), &last_status);
        }));

        *latest = job;
        Ok(latest.id)
    }

    fn prepare_brief(
        &self,
        session: &Session,
        job: &Job,
        status: Value,
    ) -> Result<Work, Rejection> {
        let out = job_folder(JobKind::Brief, session.valid_pair()?)?;
        let setup = Setup::of(session)?;
        let runner = self.runner.clone();
        let stop = Arc::clone(&job.stop);

        let last_brief = Arc::clone(&self.last_brief);
        *lock(&last_brief) = Value::Null;
        Ok(Box::new(move || {
            let last_status = brief::run(status, &setup, &runner, &out, &stop);
            lock(&last_brief).clone_from(&last_status);
            last_status
        }))
    }

    /// Starts the child process of a search, and adds its command to the first `status`.
    fn start_search(
        &self,
        kind: JobKind,
        pair: &Pair,
        job: &mut Job,
        status: &mut Value,
    ) -> Result<Work, Rejection> {
        let out = job_folder(kind, pair)?;
        let mut words = stress_arguments(kind, pair, &out)?;
        words.extend(["--out".to_owned(), out.display().to_string()]);

        let mut command = Command::new(&self.program);
        command.arg("stress").args(&words).args([
            "--supervised",
            "--threads",
            &self.threads.to_string(),
        ]);
        let started =
            command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
        let mut child = started.map_err(Error::io("start", &self.program))?;
        job.stdin = child.stdin.take();

        status["command"] = Line::new("stress").words(&words).0.into();
        status["progress"] = 0.into();
        let status = status.clone();
        let board = self.board.clone();
        Ok(Box::new(move || follow(child, kind, status, &board)))
    }

    /// Returns the content of a file of the brief, if that is on the rules of the session.
    pub(crate) fn file_of_brief(
        &self,
        session: &Session,
        name: &str,
    ) -> Result<Vec<u8>, Rejection> {
        let path = job_folder(JobKind::Brief, session.valid_pair()?)?.join(name);
        let status = lock(&self.last_brief);
        let is_current = status["state"] == "done"
            && status["file"] == session.name()
            && status["key"] == JobKind::Brief.key(session)?;

        if !is_current || !folder::contains(&path) || !path.is_file() {
            return Err(Rejection::invalid("Make the brief first."));
        }
        Ok(std::fs::read(&path).map_err(Error::io("read", &path))?)
    }

    pub(crate) fn cancel(&self, id: &str) -> Result<(), Rejection> {
        let mut job = lock(&self.latest);
        if id != job.id.to_string() || !job.is_running.load(Ordering::SeqCst) {
            return Err(Rejection::invalid("That job is not running."));
        }
        job.cancel();
        Ok(())
    }

    pub(crate) fn stop_and_wait(&self) {
        let mut job = std::mem::take(&mut *lock(&self.latest));
        job.cancel();
        drop(job.follower.map(JoinHandle::join));
    }
}

/// Returns the result folder of a job. Its snapshots lie beside it.
fn job_folder(kind: JobKind, pair: &Pair) -> Result<PathBuf, Rejection> {
    let path =
        Path::new(folder::OUTPUT).join(pair.path.file_stem().unwrap_or_default()).join(kind.name());
    folder::checked_output(&path.join("plots"))?;
    Ok(path)
}

fn stress_arguments(kind: JobKind, pair: &Pair, out: &Path) -> Result<Vec<String>, Rejection> {
    let name = if kind == JobKind::Tactics { "tactics.toml" } else { "stressed.toml" };
    let draft = &pair.sides[1];
    let file = out.with_file_name(name);
    write_snapshot(out, name, &snapshot(draft))?;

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

/// Writes a scenario's snapshot beside the result folder `out`. It is listed as written by
/// Folkmoot, since a snapshot with its tables inlined can exceed the size limit for hand-written
/// files.
fn write_snapshot(out: &Path, name: &str, text: &str) -> Result<(), Rejection> {
    let folder = out.parent().unwrap_or(out);
    let mut writer = Writer::create(folder)?;

    // The snapshots of the other jobs stay listed.
    let earlier = Limit::SMALL.read_text(&folder.join(WRITTEN)).unwrap_or_default();
    let others = earlier.split_inclusive('\n').filter(|line| !line.trim_end().ends_with(name));
    let list = others.collect::<String>() + &written_list(&[(name, text.as_bytes().to_vec())]);
    writer.put(WRITTEN, list.as_bytes(), Existing::Remove)?;

    writer.put(name, text.as_bytes(), Existing::Remove)?;
    writer.commit()?;
    Ok(())
}

/// Publishes the progress and output of a child until it ends, and returns its last status.
fn follow(mut child: Child, kind: JobKind, status: Value, board: &Board) -> Value {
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
    last_status
}

fn lines(pipe: Option<impl std::io::Read>) -> impl Iterator<Item = String> {
    pipe.into_iter().flat_map(|pipe| BufReader::new(pipe).lines().map_while(Result::ok))
}
