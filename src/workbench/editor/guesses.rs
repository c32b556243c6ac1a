//! Lists guesses that can move a headline result, which the map shows for the user to check.

use crate::edit::{Tree, join};
use crate::roles::{is_known, only_advises, usual_steps, with_article};
use crate::session::Side;
use folkmoot_base::format::{distinct, whole_percent};
use folkmoot_base::rules::Stage;
use folkmoot_base::text::capital;
use folkmoot_base::written::Length;
use folkmoot_engine::scenario::Body;
use serde::Serialize;

/// The scenario template that the form of six questions fills in.
const TEMPLATE: &str = include_str!("../start/template.toml");

#[derive(Serialize)]
pub struct Guess {
    pub text: String,
    /// The path of the part of the map at which the user can correct the guess; `None` if the guess
    /// links to no part.
    path: Option<String>,
}

/// Lists a rule set's guesses about meetings, the time to sign, the wait for advice and funders
/// leaving. `has_written` says that the start page's form of six questions wrote the scenario, so
/// that the template's interval and quorum for the funders' meetings count as guesses too.
pub(super) fn guesses(side: &Side, has_written: bool) -> Vec<Guess> {
    let scenario = &side.scenario;
    let meeting = usual_steps(scenario).filter(|(stage, _)| stage.at_meeting);
    let keys = distinct(meeting.map(|(_, body)| &body.name));
    let bodies = scenario.bodies.iter().filter(|body| keys.contains(&&body.name));
    let mut guesses: Vec<Guess> =
        bodies.filter_map(|it| of_meetings(side, it, has_written)).collect();

    if scenario.has_signatures() && side.authored.at("vigilance.signs_within").is_none() {
        let time = scenario.organisation.vigilance.signs_within;
        let text = format!("Whoever must sign looks within {time}; change that under Details.");
        guesses.push(Guess { text, path: None });
    }
    guesses.extend(usual_steps(scenario).filter_map(|(stage, body)| of_advice(side, stage, body)));
    guesses
}

/// Returns the time after which a request goes on without a body's advice: one and a half times the
/// interval between the body's meetings, rounded up to days.
pub(super) fn time_to_advise(days_between_meetings: f64) -> Length {
    Length::days((1.5 * days_between_meetings).ceil() as u64)
}

fn of_advice(side: &Side, stage: &Stage, body: &Body) -> Option<Guess> {
    let scenario = &side.scenario;
    let days = scenario.clock.days(stage.lapses_after?);
    let name = with_article(&scenario.called(&body.name));
    let text = format!(
        "A request waits at most {} for the advice of {name}; change that under Details.",
        Length::days(days.ceil() as u64)
    );
    only_advises(scenario, stage).then_some(Guess { text, path: None })
}

fn of_meetings(side: &Side, body: &Body, has_written: bool) -> Option<Guess> {
    let path = join("bodies", &body.name);
    let meets = side.authored.at(&path)?.child("meets")?;
    let mut parts = Vec::new();

    // The form asks how often the committee meets, but nothing about the funders' meetings.
    let template =
        if has_written && body.name == "funders" { Tree::parse("", TEMPLATE).ok() } else { None };
    let is_unasked = |key: &str| {
        let assumed = template.as_ref().and_then(|it| it.at(&format!("{path}.meets.{key}")));
        assumed.is_some() && assumed == meets.child(key)
    };
    if is_unasked("every") {
        parts.push("meetings every month".to_owned());
    }
    if !is_known(&side.authored, &format!("{path}.meets.attendance")) {
        parts.push(format!("{} come", whole_percent(body.meets.as_ref()?.attendance.value())));
    }
    if is_unasked("quorum") {
        parts.push("half must come".to_owned());
    }

    let name = capital(&with_article(&side.scenario.called(&body.name)));
    (!parts.is_empty())
        .then(|| Guess { text: format!("{name}: {}.", parts.join("; ")), path: Some(path) })
}
