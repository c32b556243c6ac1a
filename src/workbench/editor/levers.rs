//! Handles the user's choices in the lever table, which compares several values of one rule: which
//! rule to vary, which value to propose, and what to assume about the members.

use super::operations::marked_as_known;
use super::parts::correct;
use crate::edit::{Tree, apply, join, quoted, rewrite};
use crate::rejection::Rejection;
use crate::session::levers::Lever;
use crate::session::{Pair, Session, Side};
use folkmoot_engine::scenario::Problems;

/// The value that identifies the lever table's row for the unchanged baseline. That row is needed
/// where the draft changes more than the lever.
pub(crate) const PRESENT_RULES: &str = "present_rules";

/// The menu value that resets an assumption to what the saved file states.
const AS_IN_FILE: &str = "as_in_file";

fn not_offered(what: &str, found: &str, offered: &[&str]) -> Rejection {
    let offered = if offered.is_empty() { "none".to_owned() } else { offered.join(", ") };
    Rejection::invalid(format!(
        "Expected {what} that these rules offer ({offered}), found \u{2018}{found}\u{2019}. \
         Choose one of those on the page."
    ))
}

fn find<'p>(pair: &'p Pair, id: &str) -> Result<Lever<'p>, Rejection> {
    let levers = Lever::all_of(&pair.sides);
    let ids: Vec<_> = levers.iter().map(|it| it.rule.id()).collect();
    levers.into_iter().find(|it| it.rule.id() == id).ok_or_else(|| not_offered("a lever", id, &ids))
}

/// Shows the table of the lever `id`. If `value` is given, also makes the rules in that value's row
/// the draft.
pub(super) fn choose(
    session: &mut Session,
    id: &str,
    value: Option<&str>,
) -> Result<(), Rejection> {
    let pair = session.valid_pair()?.clone();
    let lever = find(&pair, id)?;
    let [baseline, draft] = session.texts.clone();

    let text = match value {
        None => draft,
        Some(PRESENT_RULES) => baseline.clone(),
        Some(wanted) => {
            let values = lever.values();
            let texts: Vec<_> = values.iter().map(|it| it.text.as_str()).collect();
            let found = values.iter().find(|it| it.text == wanted);
            lever.draft_with(found.ok_or_else(|| not_offered("a value", wanted, &texts))?)?
        }
    };
    session.load_side(&text, None)?;

    session.show_lever(Some(id.to_owned()));
    session.change([baseline, text], None);
    Ok(())
}

/// Sets the assumption shown with the lever `id`, such as attendance, to `value` in both the
/// baseline and the draft, as one undo step.
pub(crate) fn assume(session: &mut Session, id: &str, value: &str) -> Result<(), Rejection> {
    let pair = session.valid_pair()?.clone();
    let draft = &pair.sides[1].scenario;
    let assumption =
        find(&pair, id)?.assumption().ok_or_else(|| not_offered("an assumption", value, &[]))?;
    let paths = |side: &Side| assumption.paths(&side.scenario, draft);
    let refusal = "This assumption does not fit the rules.";

    if value == AS_IN_FILE {
        let file = Tree::parse("", &session.file.text)?;
        return correct(session, refusal, &|side| with_values_of(&file, side, &paths(side)));
    }

    let options = assumption.options(draft);
    let offered: Vec<_> = options.iter().map(|[own, _]| own.as_str()).collect();
    if !offered.contains(&value) {
        return Err(not_offered("an assumption", value, &offered));
    }
    correct(session, refusal, &|side| with_value(value, side, &paths(side)))
}

fn with_value(value: &str, side: &Side, paths: &[String]) -> Result<String, Problems> {
    let edits: Vec<_> = paths.iter().map(|path| (path.clone(), quoted(value))).collect();
    let text = apply("", &side.text, &edits)?;
    match paths.iter().find(|path| path.ends_with(".meets.attendance")) {
        Some(path) => marked_as_known(&text, path),
        None => Ok(text),
    }
}

/// Returns a side's scenario text with the keys at `paths`, and their ranges, reset to their values
/// in the saved `file`, or removed if the file lacks them. A key that the side lacks is not added.
fn with_values_of(file: &Tree, side: &Side, paths: &[String]) -> Result<String, Problems> {
    let mut tree = side.authored.clone();
    for path in paths.iter().flat_map(|path| [path.clone(), join("ranges", path)]) {
        if tree.at(&path) != file.at(&path) {
            tree.put(&path, file.at(&path).cloned());
        }
    }
    if tree.child("ranges").is_some_and(|it| it.entries().is_empty()) {
        tree.put("ranges", None);
    }
    rewrite("", &side.text, tree)
}

/// Returns the value and the label of the menu option that restores the saved file's assumption for
/// the lever shown. Returns `None` if there is no such assumption, or it is unchanged, cannot be
/// restored or is already in the menu.
pub(super) fn assumption_in_file(session: &Session, pair: &Pair) -> Option<[String; 2]> {
    let levers = Lever::all_of(&pair.sides);
    let assumption = Lever::chosen(&levers, session.lever.as_deref())?.assumption()?;
    let [baseline, draft] = &pair.sides;

    let file = Tree::parse("", &session.file.text).ok()?;
    let paths = assumption.paths(&baseline.scenario, &draft.scenario);
    if paths.iter().all(|path| file.at(path) == baseline.authored.at(path)) {
        return None;
    }

    let restored = session.load_side(&with_values_of(&file, draft, &paths).ok()?, None).ok()?;
    let label = assumption.describe(&restored.scenario)?;
    let is_listed = assumption.options(&draft.scenario).iter().any(|[_, own]| *own == label)
        || assumption.describe(&draft.scenario)? == label;
    (!is_listed).then(|| [AS_IN_FILE.to_owned(), label])
}
