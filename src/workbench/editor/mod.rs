//! The left half of the page, where the user reads and edits the rules.
//!
//! It shows either the meeting view (the map and the what-ifs) or the route diagram with sections
//! of settings, and also the problems of the draft. Data flows in a loop: `view` builds one JSON
//! message from the session and the `Selection`, the page sends back an `Operation`, and that
//! operation rewrites the scenario texts. Read `view` in this file first, then `operations.rs`.
//!
//! An edit is one of two kinds. A *proposal* changes only the draft. A *correction* of a fact, such
//! as who sits in a body, changes the baseline too, so that it is not counted as an effect of the
//! proposal. A *what-if* is a ready-made proposal, or an event that happens under both rule sets.
//!
//! - `meeting.rs`, `map.rs` and `card.rs`: the meeting view, its map of funders, bodies and teams,
//!   and the card that a click on the map opens.
//! - `parts.rs`, `bodies.rs` and `facts.rs`: corrections. `guesses.rs` lists the guesses that await
//!   one.
//! - `own_requests.rs`: a table of requests in place of a rate, which is a correction too.
//! - `choices.rs` and `levers.rs`: choosing what-ifs, and values of a single rule.
//! - `authority`: the editable tables "Who is there?" and "Who decides what?".
//! - `controls.rs` and `values.rs`: form controls, generated from the catalogue of keys.
//! - `changes.rs` and `problems.rs`: how the draft differs from the baseline, and its errors and
//!   warnings.
//!
//! While the draft is invalid, the view is built from the last valid pair of rule sets.

mod authority;
mod bodies;
mod card;
mod changes;
mod choices;
mod controls;
mod facts;
mod guesses;
mod levers;
mod map;
mod meeting;
mod operations;
mod own_requests;
mod parts;
mod problems;
mod shared_requests;
mod values;

pub(crate) use authority::{Paste, describe_opened_tables, scenario_text as text_of_tables};
pub use changes::changes;
pub use choices::{Choice, choose_all};
pub(crate) use facts::state_fact;
pub(crate) use levers::{PRESENT_RULES, assume};
pub use meeting::{MAX_NAMED_PROPOSALS, Meeting};
pub use operations::Operation;
pub(crate) use own_requests::{OwnRequests, median_of_lists};
pub(crate) use parts::{checked_name, free_key, name_is_taken, without};
pub use problems::problems;
pub(crate) use shared_requests::shared_anew;

use crate::edit::{join, kind_path, stage_path};
use crate::roles::title_of;
use crate::session::{Pair, Session, what_ifs};
use controls::{Form, Scope};
use folkmoot_base::format::{exact_money, list};
use folkmoot_base::rules::Stage;
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::{MECHANISMS, Scenario};
use folkmoot_explain::constitution::flowcharts;
use serde::Deserialize;
use serde_json::{Value, json};

/// The scenario tables whose named entries each get a section in the tab for people and money, with
/// their headings. They come first in that tab.
const NAMED_SECTIONS: [(&str, &str); 5] = [
    ("people", "Groups"),
    ("cells", "Teams"),
    ("bodies", "Bodies"),
    ("proposals", "Other requests"),
    ("changes", "Phases and events"),
];
const CONTROL_SECTIONS: [&str; 6] =
    ["exit", "treasury", "audit", "sanctions", "protest", "reputation"];

/// Which parts of the editor the user has open. In a request, a field that is `None` stays
/// unchanged.
#[derive(Default, Deserialize)]
pub struct Selection {
    section: Option<Section>,
    is_presenting: Option<bool>,
    /// The path of the part of the map that is open; empty for none.
    part: Option<String>,
    tables: Option<TablesOf>,
}

/// The rule set for which the tables "Who is there?" and "Who decides what?" are shown, if any.
#[derive(Clone, Copy, PartialEq, Deserialize)]
#[serde(rename_all = "snake_case")]
enum TablesOf {
    None,
    Now,
    Proposed,
}

#[derive(Clone, Deserialize, serde::Serialize)]
struct Section {
    /// The dotted path of the scenario table whose settings are shown; empty for the general
    /// settings.
    path: String,
    scope: Scope,
}

impl Selection {
    /// Takes over each part of the selection that `new` sets.
    pub fn update(&mut self, new: Selection) {
        self.section = new.section.or(self.section.take());
        self.is_presenting = new.is_presenting.or(self.is_presenting);
        self.part = new.part.or(self.part.take());
        self.tables = new.tables.or(self.tables);
    }
}

/// Says which bodies have a ballot that the scenario file cannot hold; empty if none has.
fn describe_unsaved_terms(session: &Session, scenario: &Scenario) -> String {
    let terms =
        session.unwritten[1].terms.iter().filter(|(_, it)| it.decides.starts_with("ballot"));
    let names: Vec<String> =
        terms.map(|(key, _)| format!("\u{2018}{}\u{2019}", scenario.called(key))).collect();
    if names.is_empty() {
        return String::new();
    }
    format!(
        "The file lacks the ballot and the quorum of {}, because no decision is put to that ballot yet. \u{2018}Save the meeting\u{2019} keeps them.",
        list(&names)
    )
}

/// Builds the `editor` message, from which the page draws its left half.
pub fn view(session: &Session, selection: &mut Selection) -> Value {
    let draft = session.pair.as_ref().map(|pair| &pair.sides[1]);
    let found = if session.errors.is_empty() {
        draft.map_or(&[][..], |side| &side.warnings)
    } else {
        &session.errors
    };
    let mut view = json!({
        "revision": session.revision,
        "file": session.name(),
        "title": draft.and_then(|side| title_of(&side.scenario)),
        "text": session.texts[1],
        "is_valid": session.errors.is_empty(),
        "is_unsaved": session.is_unsaved(),
        "has_conflict": session.conflict.is_some(),
        "can_undo": session.can_undo(),
        "can_redo": session.can_redo(),
        "problems": problems(found, &session.texts[1]),
        "rules": null,
        "meeting": null,
    });
    let Some(pair) = &session.pair else { return view };

    let form = Form::new(pair, &session.texts[1]);
    let scenario = &pair.sides[1].scenario;
    selection.section.get_or_insert_with(|| first_section(scenario));
    let exists = |section: &&Section| {
        !section.path.contains('.') || pair.sides[1].resolved.at(&section.path).is_some()
    };
    let section = selection
        .section
        .as_ref()
        .filter(exists)
        .cloned()
        .unwrap_or_else(|| first_section(scenario));

    let is_presenting = selection.is_presenting == Some(true);
    let limit = what_ifs::own_limit(scenario).filter(|_| is_presenting).and_then(|(path, _)| {
        let controls = form.controls(path.strip_suffix(".when.cost_at_most")?, Scope::All);
        controls.into_iter().find(|control| control.path == path)
    });

    let staged = session.staged().ok();
    view["is_presenting"] = is_presenting.into();
    view["meeting"] = json!(Meeting::of(session, pair));
    view["assumption_in_file"] = json!(levers::assumption_in_file(session, pair));
    view["unsaved_terms"] = describe_unsaved_terms(session, scenario).into();
    view["card"] = json!(selection.part.as_ref().and_then(|path| card::card(pair, path)));
    if let Some(side) = selection.tables.filter(|side| *side != TablesOf::None) {
        let is_proposed = side == TablesOf::Proposed;
        view["tables"] = json!(authority::view(session, pair, is_proposed));
    }

    view["rules"] = json!({
        "changes": changes(pair),
        "command": changes::compare_command(session, staged.map_or(pair, |it| &it.pair)),
        "events": staged.map(|it| &it.events),
        "kinds": kinds(scenario),
        "mechanisms": MECHANISMS.iter().filter_map(|key| values::mechanism(key)).map(|term| json!([term.name, term.label, term.meaning])).collect::<Value>(),
        "people": people_sections(pair),
        "assumptions": assumption_sections(pair),
        "controls": form.controls(&section.path, section.scope),
        "section": section,
        "presentable": limit.iter().map(|it| json!([it.path, it.label])).collect::<Value>(),
        "presented": limit,
    });
    view
}

/// Returns the section to show initially: the stage of `Scenario::last_word`, which decides last on
/// the stream that asks for most money, or else the first kind of decision.
fn first_section(scenario: &Scenario) -> Section {
    let path = scenario.last_word().map(|(source, stage)| {
        let kind = &scenario.kinds[scenario.sources[source.idx()].kind.idx()];
        stage_path(&kind.name, &kind.route[stage.idx()].name)
    });
    Section {
        path: path.or(scenario.kinds.first().map(|kind| kind_path(&kind.name))).unwrap_or_default(),
        scope: Scope::All,
    }
}

/// Returns the flowchart of each kind of decision as JSON, with the scenario paths of the kind and
/// of its stages.
fn kinds(scenario: &Scenario) -> Value {
    scenario.kinds.iter().zip(flowcharts(scenario)).map(|(kind, chart)| {
        let stages = kind.route.iter().map(|stage| stage_path(&kind.name, &stage.name));
        let conditions: Vec<_> = kind.route.iter().map(|stage| condition(stage, &scenario.currency)).collect();
        let paths: Vec<_> = [kind_path(&kind.name)].into_iter().chain(stages).collect();
        json!({ "name": kind.name, "label": capital(&scenario.called(&kind.name)), "paths": paths, "conditions": conditions, "stations": chart.stations })
    }).collect()
}

/// Describes a stage's cost limits, and whether it takes only escalated requests. A lower limit of
/// zero is left out. Returns an empty string if there is nothing to say.
fn condition(stage: &Stage, currency: &str) -> String {
    let limits = [
        ("above", stage.guard.cost_above.filter(|cost| cost.0 > 0)),
        ("up to", stage.guard.cost_at_most),
    ];
    let limits = limits
        .into_iter()
        .filter_map(|(word, cost)| Some(format!("{word} {}", exact_money(currency, cost?))));
    limits
        .chain(stage.guard.only_escalated.then(|| "if escalated".to_owned()))
        .collect::<Vec<_>>()
        .join(", ")
}

fn section_link(pair: &Pair, path: &str, label: &str) -> Value {
    json!({ "path": path, "label": capital(label), "is_absent": !path.is_empty() && pair.sides[1].resolved.at(path).is_none() })
}

fn named_sections(pair: &Pair, table: &str, heading: &str) -> Value {
    let draft = &pair.sides[1];
    let names = draft.resolved.entries_at(table).iter().map(|(name, _)| name);
    json!([
        heading,
        names
            .map(|name| section_link(pair, &join(table, name), &draft.scenario.called(name)))
            .collect::<Value>()
    ])
}

fn people_sections(pair: &Pair) -> Value {
    let controls = CONTROL_SECTIONS.map(|path| section_link(pair, path, path));
    let further = [
        json!(["Money and safeguards", controls]),
        json!(["Scenario", [section_link(pair, "", "title and time")]]),
    ];
    NAMED_SECTIONS
        .map(|(table, heading)| named_sections(pair, table, heading))
        .into_iter()
        .chain(further)
        .collect()
}

fn assumption_sections(pair: &Pair) -> Value {
    let general = json!([
        "Dishonesty and behaviour",
        controls::ASSUMED_TABLES.map(|(path, label)| section_link(pair, path, label))
    ]);
    [general]
        .into_iter()
        .chain(
            NAMED_SECTIONS[..2].iter().map(|(table, heading)| named_sections(pair, table, heading)),
        )
        .collect()
}
