//! Writes the open meeting to disk after each edit, so that neither Ctrl-C nor opening another file
//! loses it. The scenario itself is written only when the user asks.
//!
//! Each meeting gets a file of its own, so a new one never replaces one that was left. The page
//! offers to continue the others. A meeting that holds nothing beyond its scenario has no file.

use super::folder;
use crate::cli::messages;
use folkmoot_base::text::visible;
use folkmoot_runs::folder::{Existing, Writer};
use folkmoot_runs::{MODEL_VERSION, sha256};
use folkmoot_scenario_file::former_defaults;
use folkmoot_scenario_file::input::Limit;
use folkmoot_workbench::editor::MAX_NAMED_PROPOSALS;
use folkmoot_workbench::rejection::Rejection;
use folkmoot_workbench::session::{Session, SessionContent, Unwritten};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::cmp::Reverse;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::UNIX_EPOCH;

/// The end of the name of every autosave.
const SUFFIX: &str = ".meeting.json";

/// The version of the files that this build writes.
const FORMAT: u32 = 1;

/// The last model whose autosaves did not name it. It read all earlier ones as its own.
const LAST_UNNAMED_MODEL: &str = "0.17.0";

/// The content of an autosave. Unlike a saved meeting it is sent to nobody, so its rules keep their
/// comments and refer to their tables.
#[derive(PartialEq, Deserialize, Serialize)]
struct StoredMeeting {
    format: u32,
    /// The model whose defaults the rules rely on.
    model_version: Option<String>,
    /// The path of the scenario in the opened folder.
    scenario: String,
    /// The SHA-256 of the scenario's text, as the workbench last read or wrote it.
    scenario_hash: String,
    lever: Option<String>,
    #[serde(flatten)]
    content: SessionContent,
}

/// An autosave as this server last read or wrote it.
pub(super) struct OwnFile {
    name: String,
    hash: String,
}

/// The state of the autosave of the open meeting.
#[derive(Default)]
pub(super) struct Autosave {
    /// The meeting as it was opened or last written.
    latest: Option<StoredMeeting>,
    own: Option<OwnFile>,
    /// Why the latest edits are not on disk.
    error: Option<String>,
    /// What the page needs to offer each of the other autosaves, the newest first.
    others: Vec<Value>,
}

impl StoredMeeting {
    fn of(session: &Session) -> StoredMeeting {
        StoredMeeting {
            format: FORMAT,
            model_version: Some(MODEL_VERSION.to_owned()),
            scenario: session.name(),
            scenario_hash: sha256(session.file.text.as_bytes()),
            lever: session.lever.clone(),
            content: session.content(),
        }
    }

    fn has_unsaved_rules(&self) -> bool {
        sha256(self.content.texts[1].as_bytes()) != self.scenario_hash
    }

    fn holds_more_than_its_scenario(&self) -> bool {
        self.has_unsaved_rules()
            || self.content.texts[0] != self.content.texts[1]
            || !self.content.named.is_empty()
            || !self.content.events.is_empty()
            || !Unwritten::are_empty(&self.content.unwritten)
    }
}

impl Autosave {
    /// Starts the autosave of a session that has just been opened, or of none.
    pub(super) fn new(session: Option<&Session>, own: Option<OwnFile>) -> Autosave {
        let mut autosave =
            Autosave { latest: session.map(StoredMeeting::of), own, ..Autosave::default() };
        autosave.list_others();
        autosave
    }

    /// Returns the message of the topic `autosave`.
    pub(super) fn message(&self) -> Value {
        json!({ "path": self.path(), "error": self.error, "others": self.others })
    }

    /// Returns the path of the file that holds the open meeting, if there is one.
    fn path(&self) -> Option<String> {
        self.own.as_ref().map(|own| format!("{}/{}", folder::OUTPUT, own.name))
    }

    /// Writes the session if it has changed. A failure is reported, and refuses no edit.
    pub(super) fn update(&mut self, session: &Session) {
        let meeting = StoredMeeting::of(session);
        if self.error.is_none() && self.latest.as_ref() == Some(&meeting) {
            return;
        }

        let error = self.write(&meeting).err().map(|Rejection(_, why)| why);
        if let (None, Some(why)) = (&self.error, &error) {
            messages::say(&format!("warning: the meeting is only in memory. {}", visible(why)));
        }
        (self.latest, self.error) = (Some(meeting), error);
    }

    /// Says where the meeting is when the server stops; `None` if its scenario holds all of it.
    pub(super) fn describe_state(&self) -> Option<String> {
        let sentence = match (&self.error, self.path()) {
            (None, None) => return None,
            (None, Some(path)) => {
                format!("The meeting is in {path}. The workbench will offer to continue it.")
            }
            (Some(why), Some(path)) => format!("warning: {path} lacks the latest edits. {why}"),
            (Some(why), None) => format!("warning: the meeting could not be written. {why}"),
        };
        Some(visible(&sentence).into_owned())
    }

    /// Deletes one of the other autosaves.
    pub(super) fn forget(&mut self, name: &str) -> Result<(), Rejection> {
        // Only what is a meeting may be deleted, whatever its name.
        read(name)?;
        if self.own.as_ref().is_some_and(|own| own.name == name) {
            return Err(Rejection::invalid("This meeting is open. Open another one first."));
        }

        let mut writer = Writer::lock(Path::new(folder::OUTPUT))?;
        writer.take_away(name, Existing::Remove)?;
        writer.commit()?;
        self.list_others();
        Ok(())
    }

    fn write(&mut self, meeting: &StoredMeeting) -> Result<(), Rejection> {
        let is_needed = meeting.holds_more_than_its_scenario();
        if !is_needed && self.own.is_none() {
            return Ok(());
        }

        let mut writer = Writer::create(folder::checked_output(Path::new(folder::OUTPUT))?)?;
        // Another workbench may have continued the same meeting, and its edits must stay.
        self.own.take_if(|own| !read(&own.name).is_ok_and(|(_, found)| found.hash == own.hash));

        let mut written = None;
        if is_needed {
            let name = self.own.as_ref().map_or_else(|| free_name(meeting), |own| own.name.clone());
            // The autosave has the scenario's whole text, so it must be as private.
            let text = json!(meeting).to_string();
            let hash = writer.put_like(&name, text.as_bytes(), Path::new(&meeting.scenario))?;
            written = Some(OwnFile { name, hash });
        } else if let Some(own) = &self.own {
            writer.take_away(&own.name, Existing::Remove)?;
        }
        writer.commit()?;
        self.own = written;
        Ok(())
    }

    fn list_others(&mut self) {
        let mut entries: Vec<_> =
            fs::read_dir(folder::OUTPUT).into_iter().flatten().flatten().collect();
        entries.sort_by_cached_key(|entry| {
            (Reverse(entry.metadata().and_then(|it| it.modified()).ok()), entry.file_name())
        });

        self.others.clear();
        for entry in entries {
            let name = entry.file_name().to_string_lossy().into_owned();
            if self.own.as_ref().is_some_and(|own| own.name == name) {
                continue;
            }
            let Ok((meeting, _)) = read(&name) else { continue };

            let amendments: Vec<&String> =
                meeting.content.named.iter().map(|it| &it.name).collect();
            let modified = entry.metadata().and_then(|it| it.modified()).ok();
            let seconds =
                modified.and_then(|it| Some(it.duration_since(UNIX_EPOCH).ok()?.as_secs()));
            self.others.push(json!({
                "name": name,
                "scenario": meeting.scenario,
                "amendments": amendments,
                "modified": seconds,
            }));
        }
    }
}

/// An autosave that has been opened on its scenario.
pub(super) struct Continued {
    pub session: Session,
    pub file: OwnFile,
    /// What the user should know about the scenario; may be empty.
    pub notice: String,
}

/// Opens the autosave `name`. If its scenario is gone, writes a new one: with the rules as they
/// were last saved if the meeting still has those, and otherwise with the present rules.
pub(super) fn open(name: &str, revision: u64) -> Result<Continued, Rejection> {
    let (meeting, file) = read(name)?;
    let has_unsaved_rules = meeting.has_unsaved_rules();
    let mut notice = String::new();

    let mut path = PathBuf::from(&meeting.scenario);
    if folder::contains(&path) && !path.exists() {
        let rules = &meeting.content.texts[usize::from(!has_unsaved_rules)];
        path = folder::create(&stem_of(&meeting), rules)?;
        notice = format!(
            "{} was not found, so its rules were written to {} again.",
            meeting.scenario,
            path.display()
        );
    } else {
        folder::scenario_path(&meeting.scenario)?;
    }
    let mut session = Session::open(&path, revision)?;

    let StoredMeeting { model_version, scenario_hash, lever, mut content, .. } = meeting;
    let has_file_changed = sha256(session.file.text.as_bytes()) != scenario_hash;
    if !has_unsaved_rules {
        // The rules follow their file, as they do while the workbench runs.
        if content.texts[0] == content.texts[1] {
            content.texts[0].clone_from(&session.file.text);
        }
        content.texts[1].clone_from(&session.file.text);
    } else if notice.is_empty() && has_file_changed {
        notice = format!(
            "{} has changed since this meeting. Saving the rules would replace those changes.",
            session.name()
        );
    }

    // Rules that follow a file which was edited since are that file's, with today's defaults.
    let model_version = model_version.as_deref().unwrap_or(LAST_UNNAMED_MODEL);
    if (has_unsaved_rules || !has_file_changed) && keep_meaning(&mut content, model_version) {
        let sentence = "This meeting is from an earlier model, so its rules now state the defaults \
                        of that model.";
        notice = format!("{notice} {sentence}").trim_start().to_owned();
    }

    session.continue_with(content, lever);
    Ok(Continued { session, file, notice })
}

/// Writes the defaults of a model version into all rules of a meeting. Returns whether that changed
/// any of them.
fn keep_meaning(content: &mut SessionContent, model_version: &str) -> bool {
    let of_amendments = content.named.iter_mut().flat_map(|amendment| &mut amendment.texts);
    let mut has_changed = false;
    for text in content.texts.iter_mut().chain(of_amendments) {
        let migrated = former_defaults::in_scenario(text, Some(model_version));
        has_changed |= migrated != *text;
        *text = migrated;
    }
    has_changed
}

fn read(name: &str) -> Result<(StoredMeeting, OwnFile), Rejection> {
    let path = Path::new(folder::OUTPUT).join(name);
    let is_plain = path.file_name().is_some_and(|last| last == name);
    if !is_plain || !name.ends_with(SUFFIX) || !folder::contains(&path) {
        return Err(Rejection::forbidden(format!(
            "Only the files {}/*{SUFFIX} of the opened folder can be continued.",
            folder::OUTPUT
        )));
    }

    let refusal = |found: &str, fix: &str| {
        Rejection::invalid(format!(
            "Expected a meeting in {}, found {found}. {fix}.",
            path.display()
        ))
    };
    let damaged = || refusal("a damaged file", "Open its scenario instead");
    if !path.is_file() {
        return Err(refusal("no such file", "Choose another on the start page"));
    }
    let bytes =
        Limit::STORED.read(&path).map_err(folkmoot_runs::error::Error::io("read", &path))?;

    let value: Value = serde_json::from_slice(&bytes).map_err(|_| damaged())?;
    if let Some(format) = value["format"].as_u64().filter(|it| *it > u64::from(FORMAT)) {
        return Err(refusal(&format!("one of format {format}"), "Open it with a newer Folkmoot"));
    }
    let meeting: StoredMeeting = serde_json::from_value(value).map_err(|_| damaged())?;
    if meeting.content.named.len() > MAX_NAMED_PROPOSALS {
        return Err(damaged());
    }
    Ok((meeting, OwnFile { name: name.to_owned(), hash: sha256(&bytes) }))
}

fn stem_of(meeting: &StoredMeeting) -> String {
    Path::new(&meeting.scenario).file_stem().unwrap_or_default().to_string_lossy().into_owned()
}

/// Returns a name after the scenario that no file has, such as `fund-2.meeting.json`.
fn free_name(meeting: &StoredMeeting) -> String {
    let stem = stem_of(meeting);
    let name = |n| if n == 1 { format!("{stem}{SUFFIX}") } else { format!("{stem}-{n}{SUFFIX}") };
    let is_free =
        |name: &String| fs::symlink_metadata(Path::new(folder::OUTPUT).join(name)).is_err();
    (1_u64..).map(name).find(is_free).expect("numbers do not end")
}
