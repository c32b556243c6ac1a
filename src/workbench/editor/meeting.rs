//! The left side of the meeting view: the map, the what-ifs and the named proposals.

use super::changes::changes;
use super::choices::{Choice, choices, has_other_changes, settings};
use super::map::{Map, map};
use super::parts::checked_name;
use crate::edit::{Tree, apply, differences};
use crate::rejection::Rejection;
use crate::session::{NamedProposal, Pair, Session, Settings};
use folkmoot_analysis::report::form::describe_changes;
use folkmoot_base::format::list;
use folkmoot_base::text::visible;
use folkmoot_runs::command_line::Edit;
use serde::Serialize;

/// The most amendments that can be kept under a name.
pub const MAX_NAMED_PROPOSALS: usize = 3;

/// What the slides call the rule sets that have no name of the user's.
const LABELS_OF_ROWS: [&str; 4] = ["Now", "Today", "Without it", "The amendment"];

/// The most characters in an amendment's summary, which must leave room on its slide.
const MAX_SUMMARY_LENGTH: usize = 300;

/// What the meeting view shows of the rules and the what-ifs, without any results.
#[derive(Serialize)]
pub struct Meeting {
    /// The map of the organisation.
    pub map: Map,
    /// The what-ifs that the page lists.
    pub what_ifs: Vec<Choice>,
    /// The chosen what-ifs as sentences, for the printout.
    pub ticked: Vec<String>,
    /// The chosen what-ifs, with their values.
    pub settings: Settings,
    /// Each change of the draft that can affect a simulation, in words.
    pub changes: Vec<String>,
    /// Whether the draft has changes that no chosen what-if accounts for.
    pub has_other_changes: bool,
    /// The amendment in words: the differences in the table of who decides what, or `changes` if
    /// that table shows none. Empty unless `has_other_changes` is set.
    pub proposal: String,
    /// The name of each saved amendment, and whether that amendment equals the current draft.
    named: Vec<(String, bool)>,
    /// A sentence on each saved amendment that no longer applies to the present rules.
    misfits: Vec<String>,
    /// The events that have a slide although they are not ticked, in a sentence; may be empty.
    slide_events: String,
}

impl Meeting {
    /// Builds the view of a session's valid rule sets.
    pub fn of(session: &Session, pair: &Pair) -> Meeting {
        let settings = settings(session, pair);
        let [baseline, draft] = &pair.sides;
        let is_draft = |proposal: &NamedProposal| {
            let content =
                session.amended(&baseline.text, proposal).and_then(|it| Tree::parse("", &it));
            content.is_ok_and(|content| differences(&content, &draft.authored).is_empty())
        };

        let what_ifs = choices(pair, &settings);
        let describe = |choice: &Choice| {
            format!("{}: {}.", if choice.is_event { "Event" } else { "Amendment" }, choice.label)
        };

        let has_other_changes = has_other_changes(pair, &settings);
        let changes: Vec<String> = changes(pair).into_iter().map(|change| change.text).collect();

        Meeting {
            proposal: if has_other_changes {
                describe_proposal(pair, &changes)
            } else {
                String::new()
            },
            map: map(pair, session.answers.is_some()),
            ticked: what_ifs.iter().filter(|it| it.is_chosen).map(describe).collect(),
            what_ifs,
            has_other_changes,
            settings,
            changes,
            named: session.named.iter().map(|it| (it.name.clone(), is_draft(it))).collect(),
            misfits: describe_misfits(session),
            slide_events: describe_slide_events(session, pair),
        }
    }
}

fn describe_misfits(session: &Session) -> Vec<String> {
    let describe = |(name, reason): &(String, Option<String>)| match (visible(name), reason) {
        (name, Some(reason)) => format!(
            "\u{2018}{name}\u{2019} no longer fits the present rules, so slides and saved meetings leave it out. Applying it gives an error: {reason}"
        ),
        (name, None) => format!(
            "\u{2018}{name}\u{2019} changes nothing in the present rules, so it has no slide."
        ),
    };
    session.staged().map_or_else(|_| Vec::new(), |it| it.misfits.iter().map(describe).collect())
}

fn describe_slide_events(session: &Session, pair: &Pair) -> String {
    let mut others = session.slide_events.clone();
    others.retain(|id, _| !session.events.contains_key(id));
    if others.is_empty() {
        return String::new();
    }
    let events = choices(pair, &others).into_iter().filter(|it| it.is_chosen);
    let labels: Vec<String> = events.map(|it| format!("\u{2018}{}\u{2019}", it.label)).collect();
    format!("The slides also show {}.", list(&labels))
}

fn describe_proposal(pair: &Pair, changes: &[String]) -> String {
    let rows = describe_changes(pair.scenarios());
    if rows.is_empty() {
        return format!("The amendment: {}.", changes.join("; "));
    }
    format!("The amendment changes the rules as follows. {}", rows.join(" "))
}

/// Saves the draft as a named amendment, replacing any of that name. Fails if the name or summary
/// is unfit, the draft is invalid or changes nothing, or `MAX_NAMED_PROPOSALS` others are saved
/// already.
pub(crate) fn keep(session: &mut Session, name: &str, summary: &str) -> Result<(), Rejection> {
    let name = checked_name(name, "Name")?.to_owned();
    if LABELS_OF_ROWS.iter().any(|label| label.eq_ignore_ascii_case(&name)) {
        return Err(Rejection::invalid(format!(
            "Name: expected one that says what the amendment does, found \u{2018}{name}\u{2019}, which the slides use for other rules."
        )));
    }
    let summary = visible(summary.trim()).into_owned();
    let length = summary.chars().count();
    if length > MAX_SUMMARY_LENGTH {
        return Err(Rejection::invalid(format!(
            "Summary: expected at most {MAX_SUMMARY_LENGTH} characters, found {length}."
        )));
    }

    let pair = session.valid_pair()?;
    if pair.is_unchanged() {
        return Err(Rejection::invalid("There is no amendment yet. Change a rule first."));
    }
    let mut named = session.named.clone();
    named.retain(|other| other.name != name);
    if named.len() == MAX_NAMED_PROPOSALS {
        return Err(Rejection::invalid("Three amendments are kept already. Remove one first."));
    }
    named.push(session.draft_as(name, summary));
    session.set_named(named);
    Ok(())
}

pub(crate) fn forget(session: &mut Session, name: &str) {
    session.set_named(session.named.iter().filter(|it| it.name != name).cloned().collect());
}

/// Replaces the draft with the result of applying `edits` to the baseline (`side` 0) or to the
/// draft (`side` 1).
pub(crate) fn try_edits(
    session: &mut Session,
    side: usize,
    edits: &[Edit],
) -> Result<(), Rejection> {
    let text = apply(&session.name(), &session.valid_pair()?.sides[side].text, edits)?;
    replace_draft(session, text)
}

fn replace_draft(session: &mut Session, text: String) -> Result<(), Rejection> {
    session.load_side(&text, None)?;
    session.change([session.texts[0].clone(), text], None);
    Ok(())
}

/// Replaces the draft with the saved amendment `name`, applied to the current baseline.
pub(crate) fn recall(session: &mut Session, name: &str) -> Result<(), Rejection> {
    let found = session.named.iter().find(|it| it.name == name).cloned();
    let unknown = || Rejection::invalid(format!("There is no amendment \u{2018}{name}\u{2019}."));
    let kept = found.ok_or_else(unknown)?;
    replace_draft(session, session.amended(&session.texts[0], &kept)?)?;
    session.what_ifs = kept.what_ifs;
    Ok(())
}
