//! `folkmoot fit SCENARIO`: writes a copy of a scenario whose assumptions match its `[facts]`.

use super::paragraph;
use crate::cli::command_line::{Edit, with_seed};
use crate::cli::run_options::{self, STOP};
use crate::cli::{Failure, NewFiles, Output, habits_text, messages, scenario};
use crate::report::json::merge;
use folkmoot_analysis::compare::finding::{Finding, Role};
use folkmoot_analysis::compare::priced_change::Pricing;
use folkmoot_analysis::fit::{Fitted, check_against_rules, fit_to_facts};
use folkmoot_base::format::{distinct, list};
use folkmoot_base::text::{quoted, visible};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::folder_and_name;
use folkmoot_workbench::edit::{self, Preview, TextFile, Tree};
use serde_json::json;
use std::ffi::OsStr;
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// The number of runs, before and after the match, that are compared to show its side effects.
const N_COMPARED_RUNS: u64 = 50;

const CAVEAT: &str =
    "A fitted figure is no test of the model, and predicts no other. State each one that you know.";

/// The arguments of `folkmoot fit` when it is given a scenario.
pub(super) struct Request<'a> {
    pub scenario: &'a Path,
    pub out: &'a Path,
    pub seed: Option<u64>,
    pub threads: Option<NonZeroUsize>,
    pub force: bool,
    pub json: bool,
}

pub(super) fn run(request: &Request) -> Result<ExitCode, Failure> {
    let path = request.scenario;
    let text = TextFile::read(path)?.text;
    let load = |edits: &[Edit]| Scenario::load_text(path, &text, &with_seed(edits, request.seed));
    let (scenario, warnings) = load(&[])?;
    scenario::warn(&warnings);
    check_facts(path, &scenario)?;

    let (folder, name) = folder_and_name(request.out);
    let hint = "`--force` overwrites it, `--out FILE.toml` writes elsewhere";
    let files = NewFiles::claim(folder, &[name], request.force, hint)?;

    run_options::install_handlers();
    let counter = habits_text::counter(request.threads);
    let fitted = fit_to_facts(&scenario, &|edits| Some(load(edits).ok()?.0), counter)?;
    let side_effects = describe_side_effects(&scenario, &fitted, counter.threads)?;

    let stays = folder_and_name(path).0 == folder;
    let original = if stays { text.clone() } else { with_tables_seen_from(folder, path, &text)? };
    let matched = matched_text(&path.display().to_string(), &original, &scenario, &fitted)?;
    Scenario::load_text(request.out, &matched, &[])?;
    files.write(&[matched.as_bytes()])?;

    let sentences =
        fitted.sentences.iter().chain(&side_effects).map(String::as_str).chain([CAVEAT]);
    let screen = || sentences.map(|it| paragraph(&visible(it), "")).collect();
    let object =
        || merge(json!(fitted), json!({ "also_moved": side_effects, "scenario": matched }));
    Output::new(request.json, screen, object).print()?;

    let shown = request.out.display().to_string();
    messages::say(&format!("wrote {shown}; `folkmoot run {}` runs it", quoted(&shown)));
    Ok(ExitCode::SUCCESS)
}

/// Returns the text of a scenario with the paths to its tables rewritten, so that they work from
/// `folder`.
fn with_tables_seen_from(folder: &Path, scenario: &Path, text: &str) -> Result<String, Failure> {
    let name = scenario.display().to_string();
    let tree = Tree::parse(&name, text)?;
    let absolute =
        |path: &Path| Path::new(".").join(path).canonicalize().map_err(Error::io("find", path));

    let mut edits = Vec::new();
    for table in edit::named_tables(&tree) {
        std::fs::create_dir_all(folder).map_err(Error::io("create", folder))?;
        let from = absolute(folder)?;
        let to = absolute(folder_and_name(scenario).0)?;
        let n_shared = from.iter().zip(&to).take_while(|(one, other)| one == other).count();
        let up = from.iter().skip(n_shared).map(|_| OsStr::new(".."));
        let path = up.chain(to.iter().skip(n_shared)).collect::<PathBuf>().join(table.file);

        edits.push((table.key, edit::quoted(&path.to_string_lossy())));
    }
    Ok(edit::apply(&name, text, &edits)?)
}

fn check_facts(path: &Path, scenario: &Scenario) -> Result<(), Failure> {
    if scenario.facts.is_empty() {
        let kind = &scenario.kinds[0].name;
        return Err(Failure::wrong(
            &path.display().to_string(),
            "a scenario without them",
            "facts to match",
            &format!(
                "add `[facts.{kind}]` with last year\u{2019}s `decided = 20`; `folkmoot rules facts` lists the keys"
            ),
        ));
    }
    Ok(check_against_rules(scenario)?)
}

/// Names the headline figures that the match has moved by more than their thresholds.
fn describe_side_effects(
    scenario: &Scenario,
    fitted: &Fitted,
    threads: usize,
) -> Result<Option<String>, Failure> {
    // The preparation moves the wait on purpose.
    let mut edits = fitted.edits();
    edits.retain(|(path, _)| !path.ends_with(".preparation"));
    if edits.is_empty() {
        return Ok(None);
    }

    let pricing = Pricing { scenario, replicates: N_COMPARED_RUNS, threads, stop: &STOP };
    let findings = pricing.findings(&edits)?;
    let clause = |finding: &Finding| {
        let [before, after] = finding.levels();
        format!("{} from {before} to {after}", finding.quantity.label)
    };
    let moved = findings.iter().filter(|it| it.counts() && it.quantity.role == Role::Headline);
    let clauses: Vec<String> = moved.map(clause).collect();
    Ok((!clauses.is_empty()).then(|| format!("This also moved: {}.", list(&clauses))))
}

/// Returns the text with the matched values, each marked, and their record under `[facts]`.
fn matched_text(
    name: &str,
    text: &str,
    scenario: &Scenario,
    fitted: &Fitted,
) -> Result<String, Failure> {
    let edited = edit::apply(name, text, &fitted.edits())?;
    let mut matched = marked(text, &edited);

    for kind in distinct(fitted.moves.iter().map(|it| &it.kind)) {
        let (_, facts) =
            scenario.facts.iter().find(|(own, _)| own == kind).expect("a fact moved it");
        let mut records: Vec<[String; 2]> = facts
            .fitted
            .0
            .iter()
            .map(|(path, values)| [path.clone(), values.to_string()])
            .collect();

        for moved in fitted.moves.iter().filter(|it| it.kind == *kind) {
            // Other rule sets still have the value from before the first match.
            let earlier = facts.fitted.0.get(&moved.path).and_then(|values| values.get(0));
            let old = earlier.map_or_else(|| moved.old.clone(), ToString::to_string);
            records.retain(|[path, _]| *path != moved.path);
            records.push([moved.path.clone(), format!("[{old}, {}]", moved.new)]);
        }
        matched = with_records(
            name,
            &matched,
            &edit::join(&edit::join("facts", kind), "fitted"),
            &records,
        )?;
    }
    Ok(matched)
}

/// Returns `new` with the comment `# fitted` after each assignment that differs from `old`.
fn marked(old: &str, new: &str) -> String {
    let changed = Preview::new(old, new).lines;
    let mut text = String::new();
    for (at, line) in new.split_inclusive('\n').enumerate() {
        let content = line.trim_end_matches(['\r', '\n']);
        let is_changed = changed.iter().any(|it| it.sign == '+' && it.line == at + 1);
        text += content;
        if is_changed && content.contains('=') && !content.ends_with("# fitted") {
            text += "   # fitted";
        }
        text += &line[content.len()..];
    }
    text
}

/// Returns the scenario `text` with `table` replaced by `records`, each a key's path and its old
/// and new values. Appends the table with a line for each record, or writes it inline if appending
/// would give invalid TOML.
fn with_records(
    name: &str,
    text: &str,
    table: &str,
    records: &[[String; 2]],
) -> Result<String, Failure> {
    let entries: Vec<String> =
        records.iter().map(|[path, values]| format!("{} = {values}", edit::quoted(path))).collect();
    let without = edit::apply(name, text, &[(table.to_owned(), "none".to_owned())])?;

    let newline = if text.contains("\r\n") { "\r\n" } else { "\n" };
    let heading = format!("[{table}]   # the old and the new values, for `compare` and `brief`");
    let appended = [without.trim_end(), "", &heading, &entries.join(newline), ""].join(newline);
    if appended.parse::<toml::Table>().is_ok() {
        return Ok(appended);
    }
    Ok(edit::apply(name, &without, &[(table.to_owned(), format!("{{ {} }}", entries.join(", ")))])?)
}
