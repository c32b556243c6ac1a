//! The card that opens when the user clicks a funder, body or team on the map.

use super::controls::{Control, Form, Scope};
use super::parts::{table_and_key, without};
use crate::edit::{adjoining_limit, join, stage_path};
use crate::roles::{body_of, drawn_kind, groups_of, pledged};
use crate::session::Pair;
use folkmoot_base::format;
use folkmoot_base::rules::route::Judge;
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::{Body, Scenario, split_path};
use serde::Serialize;

#[derive(Serialize)]
pub(crate) struct Card {
    path: String,
    name: String,
    controls: Vec<Control>,
    /// The details of a body; `None` for a funder or a team.
    body: Option<BodyCard>,
    /// Notes on side effects of the controls, and on controls that are left out.
    notes: Vec<String>,
    /// A sentence on what else is removed together with this part, if anything.
    removal: Option<String>,
}

#[derive(Serialize)]
struct BodyCard {
    /// The key and the display name of each group, and whether the group sits in this body.
    seats: Vec<(String, String, bool)>,
}

/// Builds the card of the group, body or team at `path`, or `None` if there is none. The card shows
/// the baseline's values, unless only the draft has the part.
pub(crate) fn card(pair: &Pair, path: &str) -> Option<Card> {
    let side = pair.sides.iter().find(|side| side.authored.at(path).is_some())?;
    let facts = Pair { sides: [side.clone(), side.clone()], ..pair.clone() };
    let form = Form::new(&facts, &side.text);
    let scenario = &side.scenario;
    let part @ [table, key] = table_and_key(side, path)?;

    let is_shown =
        |it: &Control| it.is_common && !it.text.is_empty() && !it.path.ends_with(".seats");
    let mut controls: Vec<_> =
        form.controls(path, Scope::All).into_iter().filter(is_shown).collect();

    let mut notes = Vec::new();
    let body = scenario.bodies.iter().find(|body| table == "bodies" && body.name == key);
    if let Some(body) = body {
        controls = body_controls(&form, scenario, body, controls);
        if body.meets.is_some() && !decides_at_meetings(scenario, key) {
            controls.retain(|it| !it.path.contains(".meets."));
            notes.push(
                "No request is decided at its meetings, so their settings are left out.".to_owned(),
            );
        }
    }

    let adjoining = controls.iter().filter_map(|it| adjoining_limit(&it.path, &side.authored));
    notes.extend(adjoining.filter_map(|limit| {
        let step = scenario.called(split_path(&limit).nth(3)?.1);
        Some(format!(
            "Its limit is where the step \u{2018}{step}\u{2019} ends, so both move together."
        ))
    }));

    let (_, also) = without(side, part);
    Some(Card {
        path: path.to_owned(),
        name: capital(&scenario.called(key)),
        controls,
        body: body.map(|body| body_card(scenario, body)),
        notes,
        removal: (!also.is_empty())
            .then(|| format!("Removing it also removes {}.", format::list(&also))),
    })
}

/// Returns a body's controls in order: the sizes of its groups that pledge nothing, its `own`
/// controls, then the `when.cost_above` of its stages in the main route.
fn body_controls(form: &Form, scenario: &Scenario, body: &Body, own: Vec<Control>) -> Vec<Control> {
    let find = |section: &str, end: &str| {
        let path = format!("{section}.{end}");
        form.controls(section, Scope::All)
            .into_iter()
            .find(|it| it.path == path && !it.text.is_empty())
    };

    let counts = groups_of(scenario, body).filter(|it| pledged(it) <= 0.0).filter_map(|group| {
        let mut control = find(&join("people", &group.name), "count")?;
        if group.name != body.name {
            control.label = format!("Members: {}", scenario.called(&group.name));
        }
        Some(control)
    });

    let limits = drawn_kind(scenario).into_iter().flat_map(|kind| {
        let stages = kind
            .route
            .iter()
            .filter(|it| body_of(scenario, it).is_some_and(|it| it.name == body.name));
        stages.filter_map(|it| find(&stage_path(&kind.name, &it.name), "when.cost_above"))
    });
    counts.chain(own).chain(limits).collect()
}

/// Returns whether the meetings of the body named `key` can affect a decision: a stage waits for
/// them, or the body judges objections or elects a body.
fn decides_at_meetings(scenario: &Scenario, key: &str) -> bool {
    let is_it = |at: usize| scenario.bodies[at].name == key;
    let elects =
        scenario.bodies.iter().filter_map(|body| body.elected).any(|it| is_it(it.by.idx()));
    elects
        || scenario.all_stages().iter().any(|(_, stage)| {
            let may_decide = scenario
                .sources
                .iter()
                .any(|it| stage.decider.body(it.body).is_some_and(|id| is_it(id.idx())));
            let judges = match stage.judge {
                Judge::Nobody => false,
                Judge::OtherMembers => may_decide,
                Judge::Body(id) => is_it(id.idx()),
            };
            may_decide && stage.at_meeting || judges
        })
}

fn body_card(scenario: &Scenario, body: &Body) -> BodyCard {
    let seat = |key: &String| {
        let sits = groups_of(scenario, body).any(|it| it.name == *key);
        (key.clone(), capital(&scenario.called(key)), sits)
    };
    BodyCard { seats: scenario.groups.iter().map(|group| seat(&group.name)).collect() }
}
