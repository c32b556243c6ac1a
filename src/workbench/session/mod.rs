//! The open scenario: the texts of the baseline and the draft, their history, and the file on disk.
//!
//! The *baseline* (index 0) has the present rules, and the *draft* (index 1) the proposed rules.
//! Each is a *side*. Their two TOML texts are the source of truth. Start with `Session::change`,
//! which replaces the texts, records the step for Undo, raises the revision and parses them into a
//! `Pair`. While the draft is invalid, the last valid pair stays. Both sides share a seed, a unit
//! of value and prices, so that their runs are comparable.
//!
//! `staging` then applies the chosen events to both sides, giving the `Staged` rule sets that are
//! run. Events are never written into the session's texts. `history` has Undo and Redo, which
//! cover the events and the kept amendments too, and the `unwritten` entries of the tables.
//!
//! `what_ifs` is the table of ready-made changes. Their edits are in `proposals` and `terms` for
//! changes of the rules, and in `events` and `overcharging` for events. `levers` finds the rules
//! with a single value that a meeting can negotiate. `offers` recognises the what-ifs of an
//! amendment, and chooses them anew after a correction.

mod elections;
pub(crate) mod events;
mod history;
pub(crate) mod levers;
pub(crate) mod offers;
mod overcharging;
mod proposals;
mod staging;
mod terms;
mod unwritten;
pub mod what_ifs;

pub use history::SessionContent;
pub use staging::{NamedProposal, Staged};
pub(crate) use unwritten::Terms;
pub use unwritten::Unwritten;
pub use what_ifs::Settings;

use crate::edit::{Preview, TextFile, Tree};
use crate::opened_folder::{self, Stamps};
use crate::rejection::Rejection;

use folkmoot_engine::scenario::{Problem, Problems, Scenario};
use folkmoot_runs::command_line::{Edit, with_seed};
use folkmoot_runs::sha256;
use history::History;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};
use what_ifs::Offer;

/// The number of runs after which the findings are checked under other assumptions. The meeting
/// view shows no more runs than this.
pub const TRIALS_BEFORE_CHECK: usize = 200;

/// One valid rule set of a session, the baseline or the draft: its text and what is parsed from it.
#[derive(Clone)]
pub struct Side {
    /// The text of the scenario.
    pub text: String,
    /// The parsed scenario.
    pub scenario: Scenario,
    pub(crate) authored: Tree,
    /// The scenario as a tree, with every default filled in.
    pub resolved: Tree,
    /// The warnings from parsing the text.
    pub warnings: Vec<Problem>,
    /// The edits by which `scenario` differs from the text, to have the baseline's unit of value
    /// and prices.
    pub shared_defaults: Vec<Edit>,
    /// The what-ifs that apply to this rule set, computed on first use.
    pub(crate) offers: OnceLock<Vec<Offer>>,
    /// The plans of overcharging by what they steal in a few pilot runs of this rule set, computed
    /// on first use.
    ranked_plans: OnceLock<Vec<overcharging::Plan>>,
    /// The seed that this side's text states. A baseline's `scenario` uses the draft's seed
    /// instead.
    own_seed: u64,
    tables: Vec<PathBuf>,
    /// The stamps of the files in `tables` when they were read, to detect changes on disk.
    stamps: Stamps,
}

/// The baseline and the draft, in this order, with the same seed.
#[derive(Clone)]
pub struct Pair {
    /// The revision of the session that these rule sets belong to.
    pub revision: u64,
    /// The path of the scenario file.
    pub path: PathBuf,
    /// The baseline and the draft.
    pub sides: [Arc<Side>; 2],
}

impl Pair {
    /// Returns the scenarios of the baseline and the draft.
    pub fn scenarios(&self) -> [&Scenario; 2] {
        self.sides.each_ref().map(|side| &side.scenario)
    }

    pub(crate) fn is_unchanged(&self) -> bool {
        self.sides[0].scenario.resolved == self.sides[1].scenario.resolved
    }
}

/// Marks a scenario that the questions of the start page wrote, so that they can be revised. The
/// form reads its answers from the rules, and ignores those that a stored meeting has.
#[derive(Clone, Copy, PartialEq, serde::Deserialize, serde::Serialize)]
pub struct FromForm {}

/// An open scenario: its baseline, its draft, and the history of the user's edits.
pub struct Session {
    /// The path of the scenario file.
    pub path: PathBuf,
    /// The file as it was last read or written.
    pub file: TextFile,
    /// The hash of the file on disk, if the last check found that it differs from `file` while the
    /// draft had unsaved edits.
    pub conflict: Option<String>,
    /// The texts of the baseline and the draft.
    pub texts: [String; 2],
    /// A counter that rises whenever the results become stale, as with each change of `texts`. It
    /// continues when another file is opened.
    pub revision: u64,
    /// The rule sets of the last valid revision.
    pub pair: Option<Pair>,
    /// The rule sets of `pair` with the chosen events applied.
    staged: Option<Staged>,
    /// The rule sets of the kept amendments as they were made, if the baseline has changed since.
    origins: Vec<Arc<Side>>,
    /// The chosen events, with their values.
    pub events: Settings,
    /// The events that have a slide although they are not chosen.
    pub slide_events: Settings,
    /// The what-ifs that the user has picked for the draft.
    pub(crate) what_ifs: Settings,
    /// The amendments that are kept under a name.
    pub named: Vec<NamedProposal>,
    /// The id of the rule whose values the user has chosen to compare in the lever table; `None`
    /// for the default.
    pub lever: Option<String>,
    /// Set if the scenario was made from the answers on the start page.
    pub answers: Option<FromForm>,
    /// What the tables of the baseline and the draft show beyond their texts.
    pub unwritten: [Unwritten; 2],
    /// The errors of the draft; empty if it is valid.
    pub errors: Vec<Problem>,
    history: History,
    /// The stamps of the table files that `pair` uses, from when the texts were last loaded.
    stamps: Stamps,
}

impl Session {
    /// Opens a scenario file as both the baseline and the draft.
    pub fn open(path: &Path, revision: u64) -> Result<Session, Problems> {
        let file = TextFile::read(path)?;
        Ok(Session::new(path, [(); 2].map(|()| file.text.clone()), file, revision))
    }

    /// Returns a session on a baseline and a draft that need no file.
    pub fn of_texts(name: &str, texts: [String; 2], revision: u64) -> Session {
        let file = TextFile::in_memory(&texts[0]);
        Session::new(Path::new(name), texts, file, revision)
    }

    fn new(path: &Path, texts: [String; 2], file: TextFile, revision: u64) -> Session {
        let mut session = Session {
            path: path.to_owned(),
            file,
            conflict: None,
            texts,
            revision,
            pair: None,
            staged: None,
            origins: Vec::new(),
            events: Settings::new(),
            slide_events: Settings::new(),
            what_ifs: Settings::new(),
            named: Vec::new(),
            lever: None,
            answers: None,
            unwritten: Default::default(),
            errors: Vec::new(),
            history: History::default(),
            stamps: Stamps::new(),
        };
        session.load();
        session
    }

    /// Returns the path of the file, as messages show it.
    pub fn name(&self) -> String {
        self.path.display().to_string()
    }

    /// Returns the rule sets, unless the draft is invalid.
    pub fn valid_pair(&self) -> Result<&Pair, Rejection> {
        self.pair
            .as_ref()
            .filter(|_| self.errors.is_empty())
            .ok_or_else(|| Rejection::invalid("Correct the error in the draft first."))
    }

    /// Returns the events that have a slide.
    pub(crate) fn events_of_slides(&self) -> Settings {
        self.slide_events.clone().into_iter().chain(self.events.clone()).collect()
    }

    /// Returns whether the draft differs from the file.
    pub fn is_unsaved(&self) -> bool {
        self.texts[1] != self.file.text
    }

    /// Parses and validates a scenario text as if the session's file contained it, reusing a loaded
    /// side if possible. `seed` overrides the text's own seed.
    pub fn load_side(&self, text: &str, seed: Option<u64>) -> Result<Arc<Side>, Problems> {
        let mut known = self
            .pair
            .iter()
            .chain(self.staged.iter().map(|staged| &staged.pair))
            .flat_map(|pair| &pair.sides)
            .chain(&self.origins)
            .filter(|side| side.text == text && side.shared_defaults.is_empty());
        if let Some(side) = known.find(|it| {
            it.scenario.seed == seed.unwrap_or(it.own_seed)
                && it.stamps == opened_folder::stamps(&it.tables)
        }) {
            return Ok(side.clone());
        }

        let tables = opened_folder::tables(&self.path, text)?;
        let stamps = opened_folder::stamps(&tables);
        let (mut scenario, warnings) = Scenario::load_text(&self.path, text, &[])?;
        let own_seed = scenario.seed;
        if seed.is_some_and(|seed| seed != own_seed) {
            (scenario, _) = Scenario::load_text(&self.path, text, &with_seed(&[], seed))?;
        }

        let authored = Tree::parse("", text)?;
        let resolved = Tree::parse("", &scenario.resolved)?;
        Ok(Arc::new(Side {
            text: text.to_owned(),
            scenario,
            authored,
            resolved,
            warnings,
            shared_defaults: Vec::new(),
            offers: OnceLock::new(),
            ranked_plans: OnceLock::new(),
            own_seed,
            tables,
            stamps,
        }))
    }

    /// Parses the baseline and the draft, giving both the draft's seed and the baseline's unit of
    /// value and prices. An invalid baseline is replaced by the draft.
    fn load_sides(&self, texts: &[String; 2]) -> Result<[Arc<Side>; 2], Problems> {
        let draft = self.load_side(&texts[1], None)?;
        let baseline =
            (texts[0] != draft.text).then(|| self.load_side(&texts[0], Some(draft.scenario.seed)));
        let baseline = baseline.and_then(Result::ok).unwrap_or_else(|| draft.clone());
        let shared_defaults = draft.scenario.edits_to_share_defaults(&baseline.scenario);
        if shared_defaults.is_empty() {
            return Ok([baseline, draft]);
        }
        let (scenario, _) = Scenario::load_text(&self.path, &draft.text, &shared_defaults)?;
        Ok([baseline, Arc::new(Side { scenario, shared_defaults, ..Arc::unwrap_or_clone(draft) })])
    }

    /// Raises the revision and parses both texts into `pair`, or records the draft's `errors`. If
    /// the baseline is invalid, as a file may be when it is opened, the first valid draft takes its
    /// place.
    fn load(&mut self) {
        self.revision += 1;
        let older = self.named.iter().filter(|kept| kept.texts[0] != self.texts[0]);
        let texts = older.flat_map(|kept| &kept.texts);
        self.origins = texts.filter_map(|text| self.load_side(text, None).ok()).collect();

        match self.load_sides(&self.texts) {
            Ok(sides) => {
                self.texts[0].clone_from(&sides[0].text);
                (self.pair, self.errors) = (
                    Some(Pair { revision: self.revision, path: self.path.clone(), sides }),
                    Vec::new(),
                );
                self.forget_lost_what_ifs();
                self.stage();
            }
            Err(Problems(errors)) => self.errors = errors,
        }
        self.stamps = self.table_stamps();
    }

    fn table_stamps(&self) -> Stamps {
        opened_folder::stamps(
            self.pair.iter().flat_map(|pair| &pair.sides).flat_map(|side| &side.tables),
        )
    }

    /// Reads the scenario file from disk again. Returns `None` if it is missing, unreadable or
    /// outside the opened folder.
    fn read_again(&self) -> Option<TextFile> {
        (opened_folder::contains(&self.path) && self.path.is_file())
            .then(|| TextFile::read(&self.path).ok())?
    }

    /// Reloads a file or a table that has changed on disk, or notes the conflict with unsaved
    /// edits. Returns whether anything changed.
    pub fn check_file(&mut self) -> bool {
        if self.table_stamps() != self.stamps {
            self.load();
            return true;
        }
        let changed = self.read_again().filter(|now| now.text != self.file.text);
        if changed.is_some() && !self.is_unsaved() {
            self.reload();
            return true;
        }
        let conflict = changed.map(|now| sha256(now.text.as_bytes()));
        std::mem::replace(&mut self.conflict, conflict) != self.conflict
    }

    /// Replaces the draft with the file on disk, and the baseline too if that equals the file as
    /// last read or written. This can be undone. Does nothing if the file cannot be read.
    pub fn reload(&mut self) {
        let Some(file) = self.read_again() else { return };
        let baseline = if self.texts[0] == self.file.text { &file.text } else { &self.texts[0] };
        self.change([baseline.clone(), file.text.clone()], None);
        (self.file, self.conflict) = (file, None);
    }

    /// Writes the draft to the file if `confirmed` is the `receipt` of an earlier preview, and
    /// neither the file nor the draft has changed since. Otherwise writes nothing, and returns a
    /// preview of the changes with a new receipt. Fails if the draft is invalid, or the file lies
    /// outside the opened folder or cannot be written.
    pub fn save(&mut self, confirmed: Option<&str>) -> Result<Value, Rejection> {
        self.valid_pair()?;
        if !opened_folder::contains(&self.path) {
            return Err(Rejection::forbidden(
                "The file now leads out of the opened folder. Export the scenario instead.",
            ));
        }
        let now = self.read_again();
        let old = now.as_ref().map_or("", |now| &now.text);
        let receipt = sha256(json!([old, self.texts[1]]).to_string().as_bytes());
        if confirmed != Some(&receipt) {
            let preview = Preview::new(old, &self.texts[1]);
            return Ok(
                json!({ "receipt": receipt, "preview": preview, "is_conflict": old != self.file.text }),
            );
        }
        if !self.file.write_if_unchanged(&self.texts[1], now.as_ref().map(TextFile::bytes))? {
            return self.save(None);
        }
        self.conflict = None;
        self.end_edit();
        Ok(json!({}))
    }
}
