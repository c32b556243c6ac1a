//! What the start page of the workbench offers: the questions and the shipped examples.

use super::shipped::{self, Kind, SECTIONS};
use folkmoot_base::rules::route;
use folkmoot_base::text::capital;
use folkmoot_base::units::{Money, SourceId};
use folkmoot_engine::scenario::{Preset, Scenario};
use folkmoot_workbench::edit::Tree;
use folkmoot_workbench::start::{Answers, describe_questions};
use serde_json::{Value, json};

/// The examples that get a card, and what it says.
const FEATURED: [(&str, &str); 5] = [
    (
        "housing_cooperative",
        "A members\u{2019} organisation: dues, an elected committee and a general meeting.",
    ),
    ("partnership", "A core team decides, and funders can object to large requests."),
    ("partnership_budgets", "A core team decides within budgets that the funders approve."),
    ("funder_control", "The funders approve requests, with votes that follow their money."),
    ("token_vote", "Whoever holds tokens votes on every request."),
];

/// Returns the library with the text of each example, for a page that has no server to ask.
pub(crate) fn library_with_texts() -> Value {
    let examples = shipped::FILES.iter().filter(|file| file.kind() == Kind::Scenario);
    let mut library = library();
    library["texts"] = examples.map(|file| (file.preset.name, file.text())).collect::<Value>();
    library
}

/// Returns the examples and questions of the start page, as the answer to `GET /api/library`.
pub(crate) fn library() -> Value {
    let sections = SECTIONS
        .into_iter()
        .filter(|(folder, kind, _)| *kind == Kind::Scenario && !folder.starts_with("bench"));
    let sections = sections.map(|(folder, _, heading)| {
        json!([heading.replace('`', ""), shipped::in_folder(folder).map(entry).collect::<Value>()])
    });
    let featured = FEATURED.into_iter().filter_map(|(name, about)| {
        let file = shipped::find_by_name(name)?;
        let mut card = entry(&file.preset);
        // Several of them ask one question, so a card says what the rules are.
        card["about"] = about.into();
        card["steps"] = Scenario::parse(file.preset.name, file.preset.text)
            .map_or(Value::Null, |scenario| main_steps(&scenario));
        Some(card)
    });
    json!({ "featured": featured.collect::<Value>(), "sections": sections.collect::<Value>(), "questions": describe_questions(), "answers": Answers::first() })
}

fn entry(preset: &Preset) -> Value {
    let about = capital(preset.tag("# Shows").unwrap_or(preset.question())).replace('`', "");
    json!({ "name": preset.name, "title": title(preset.name, preset.text), "about": about })
}

/// Returns the title of a scenario, or else its name in words.
pub(crate) fn title(name: &str, text: &str) -> String {
    let own =
        Tree::parse(name, text).ok().and_then(|tree| Some(tree.at("title")?.plain().to_owned()));
    own.filter(|title| !title.is_empty()).unwrap_or_else(|| capital(&name.replace(['_', '-'], " ")))
}

/// Names the steps that a large request takes on the route of most of the money.
fn main_steps(scenario: &Scenario) -> Value {
    let route_of = |id: SourceId| &scenario.kinds[scenario.sources[id.idx()].kind.idx()].route;
    let routes = scenario.dearest_source().into_iter().map(route_of);
    let way = routes.flat_map(|route| route::if_all_pass(route, Money(u64::MAX)));
    way.map(|visit| capital(&scenario.called(&visit.stage.name))).collect()
}
