//! The left half of the page: the route diagram, the sections of settings, and the problems of the
//! draft.

mod changes;
mod controls;
mod operations;
mod values;

pub use changes::changes;
pub use controls::Control;
pub use operations::Operation;
pub use values::plain_number;

use crate::edit::{Tree, join};
use crate::session::{Pair, Session};
use controls::{Form, Scope};
use folkmoot_base::format::exact_money;
use folkmoot_base::rules::Stage;
use folkmoot_base::text::capital;
use folkmoot_model::scenario::{Document, MECHANISMS, Node, Problem, Scenario, Severity, entries};
use folkmoot_model::story::constitution::flowcharts;
use folkmoot_study::runs::sha256;
use serde::Deserialize;
use serde_json::{Value, json};

/// The tables of the tab for people and money; those with entries of the author's come first.
const NAMED_SECTIONS: [(&str, &str); 5] = [
    ("people", "Groups"),
    ("cells", "Teams"),
    ("bodies", "Bodies"),
    ("proposals", "Other requests"),
    ("changes", "Phases and events"),
];
const CONTROL_SECTIONS: [&str; 6] =
    ["exit", "treasury", "audit", "sanctions", "protest", "reputation"];

/// What the user is looking at. A request may leave out what does not change.
#[derive(Default, Deserialize)]
pub struct Selection {
    section: Option<Section>,
    is_presenting: Option<bool>,
    /// The path of the control for the presentation.
    control: Option<String>,
}

#[derive(Clone, Deserialize, serde::Serialize)]
struct Section {
    /// Empty for the general settings.
    path: String,
    scope: Scope,
}

impl Selection {
    pub fn update(&mut self, new: Selection) {
        self.section = new.section.or(self.section.take());
        self.is_presenting = new.is_presenting.or(self.is_presenting);
        self.control = new.control.or(self.control.take());
    }
}

/// Returns the message for the page, and the control that is being presented.
pub fn view(session: &Session, selection: &mut Selection) -> (Value, Option<Control>) {
    let draft = session.pair.as_ref().map(|pair| &pair.sides[1]);
    let found = if session.errors.is_empty() {
        draft.map_or(&[][..], |side| &side.warnings)
    } else {
        &session.errors
    };
    let mut view = json!({
        "revision": session.revision,
        "file": session.name(),
        "title": draft.map(|side| &side.scenario.title).filter(|title| !title.is_empty()),
        "text": session.texts[1],
        "is_valid": session.errors.is_empty(),
        "is_unsaved": session.is_unsaved(),
        "has_conflict": session.conflict.is_some(),
        "can_undo": session.can_undo(),
        "problems": problems(found, &session.texts[1]),
        "rules": null,
    });
    let Some(pair) = &session.pair else { return (view, None) };
    let (form, scenario) = (Form::new(pair, &session.texts[1]), &pair.sides[1].scenario);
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
    let sliders =
        if selection.is_presenting == Some(true) { form.rule_sliders() } else { Vec::new() };
    let is_chosen = |control: &&Control| selection.control.as_ref() == Some(&control.path);
    let is_near = |control: &&Control| control.path.starts_with(&format!("{}.", section.path));
    let presented = sliders
        .iter()
        .find(is_chosen)
        .or(sliders.iter().find(is_near))
        .or(sliders.first())
        .cloned();
    view["rules"] = json!({
        "fingerprint": fingerprint(pair),
        "changes": changes(pair),
        "command": changes::compare_command(session, pair),
        "kinds": kinds(scenario),
        "mechanisms": Value::from_iter(MECHANISMS.iter().filter_map(|key| values::mechanism(key)).map(|term| json!([term.name, term.label, term.meaning]))),
        "people": people_sections(pair),
        "assumptions": assumption_sections(pair),
        "controls": form.controls(&section.path, section.scope),
        "section": section,
        "presented": presented,
        "presentable": Value::from_iter(sliders.iter().map(|control| json!([control.path, changes::full_label(&control.path, scenario)]))),
    });
    (view, presented)
}

/// Identifies the two rule sets, so that the page can tell whether a job is about the current ones.
pub fn fingerprint(pair: &Pair) -> [String; 2] {
    pair.scenarios().map(|scenario| sha256(scenario.resolved.as_bytes()))
}

fn kind_path(kind: &str) -> String {
    join("decisions", kind)
}

fn stage_path(kind: &str, stage: &str) -> String {
    join(&(kind_path(kind) + ".route"), stage)
}

/// Returns the stage that has the last word on most of the money.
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

/// Returns the diagram of each kind of decision, with the path of each station but the last.
fn kinds(scenario: &Scenario) -> Value {
    Value::from_iter(scenario.kinds.iter().zip(flowcharts(scenario)).map(|(kind, chart)| {
        let stages = kind.route.iter().map(|stage| stage_path(&kind.name, &stage.name));
        let conditions = Vec::from_iter(kind.route.iter().map(|stage| condition(stage, &scenario.currency)));
        let paths = Vec::from_iter([kind_path(&kind.name)].into_iter().chain(stages));
        json!({ "name": kind.name, "label": capital(&scenario.called(&kind.name)), "paths": paths, "conditions": conditions, "stations": chart.stations })
    }))
}

/// Says which requests a stage applies to; empty for all.
fn condition(stage: &Stage, currency: &str) -> String {
    let limits = [("above", stage.guard.cost_above), ("up to", stage.guard.cost_at_most)];
    let limits = limits
        .into_iter()
        .filter_map(|(word, cost)| Some(format!("{word} {}", exact_money(currency, cost?))));
    Vec::from_iter(limits.chain(stage.guard.only_escalated.then(|| "if escalated".to_owned())))
        .join(", ")
}

fn section_link(pair: &Pair, path: &str, label: &str) -> Value {
    json!({ "path": path, "label": capital(label), "is_absent": !path.is_empty() && pair.sides[1].resolved.at(path).is_none() })
}

fn named_sections(pair: &Pair, (table, heading): (&str, &str)) -> Value {
    let draft = &pair.sides[1];
    let names =
        draft.resolved.at(table).map_or(&[][..], Tree::entries).iter().map(|(name, _)| name);
    json!([
        heading,
        Value::from_iter(names.map(|name| section_link(
            pair,
            &join(table, name),
            &draft.scenario.called(name)
        )))
    ])
}

fn people_sections(pair: &Pair) -> Value {
    let controls = CONTROL_SECTIONS.map(|path| section_link(pair, path, path));
    let further = [
        json!(["Money and safeguards", controls]),
        json!(["Scenario", [section_link(pair, "", "title and time")]]),
    ];
    Value::from_iter(
        NAMED_SECTIONS.map(|section| named_sections(pair, section)).into_iter().chain(further),
    )
}

fn assumption_sections(pair: &Pair) -> Value {
    let general = json!([
        "Dishonesty and behaviour",
        controls::ASSUMED_TABLES.map(|(path, label)| section_link(pair, path, label))
    ]);
    Value::from_iter(
        [general]
            .into_iter()
            .chain(NAMED_SECTIONS[..2].iter().map(|section| named_sections(pair, *section))),
    )
}

/// Lists problems, each with its line and dotted path in the draft, if it has a place there.
pub fn problems(problems: &[Problem], text: &str) -> Value {
    let document = Document::parse("", text).ok();
    Value::from_iter(problems.iter().map(|problem| {
        let start = problem.span.as_ref().filter(|_| problem.text == text).map(|span| span.start);
        let mut root = document.iter().flat_map(|document| &document.root);
        let path = start.and_then(|at| root.find_map(|(key, node)| path_at(join("", key.get_ref()), key.span(), node, at)));
        let place = if start.is_none() && problem.span.is_some() { format!(" ({})", problem.place()) } else { String::new() };
        json!({
            "is_error": problem.severity == Severity::Error,
            "path": path,
            "line": start.map(|at| text.bytes().take(at).filter(|byte| *byte == b'\n').count() + 1),
            "message": format!("{}{place}.", capital(&problem.message)),
            "hint": problem.hint.as_ref().map(|hint| capital(hint.trim_end_matches('.')) + if hint.ends_with('?') { "" } else { "." }),
        })
    }))
}

/// Returns the path of the innermost entry, at or below `path`, whose key or value contains a byte.
fn path_at(path: String, key: std::ops::Range<usize>, node: &Node, at: usize) -> Option<String> {
    // A stage without a name has been given one, with the span of the whole stage.
    let mut written = entries(node).filter(|(key, _)| key.span() != node.span());
    let in_table =
        written.find_map(|(key, value)| path_at(join(&path, key.get_ref()), key.span(), value, at));
    let in_list =
        node.get_ref().as_array().into_iter().flatten().enumerate().find_map(|(index, element)| {
            let name = element.get_ref().get("name").and_then(|name| name.get_ref().as_str());
            path_at(join(&path, name.unwrap_or(&index.to_string())), 0..0, element, at)
        });
    in_table
        .or(in_list)
        .or_else(|| (key.contains(&at) || node.span().contains(&at)).then_some(path))
}
