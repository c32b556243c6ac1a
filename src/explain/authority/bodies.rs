//! The line of a body: who sits in it, when it meets, its quorum and its limit.

use super::{Cell, only_in};
use crate::authority::plain;
use crate::constitution::body_sentences;
use crate::limit_words::limit_text;
use crate::words::{length, list};
use folkmoot_base::format::{distinct, whole_percent};
use folkmoot_base::text::{capital, count, counted, part};
use folkmoot_base::units::{BodyId, Ticks};
use folkmoot_engine::control::step_seats::body_name;
use folkmoot_engine::scenario::{Body, Meetings, Scenario, Schedule};
use serde::Serialize;

/// The most groups that a body's line names.
const MAX_NAMED_GROUPS: usize = 3;

/// The description of one deciding body under each rule set.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct BodyLine {
    /// The body's name in the scenario file.
    pub body: String,
    /// The body's display name.
    pub name: String,
    /// For each rule set, phrases on the body's seats, meetings, quorum and limit; empty if the
    /// rule set lacks the body.
    pub parts: Vec<Vec<Cell>>,
    /// For each rule set, whether both it and the first rule set have the body, but on different
    /// terms.
    pub is_changed: Vec<bool>,
}

/// The description of a body under one rule set, in short phrases and in full sentences.
struct Description {
    parts: Vec<String>,
    sentences: Vec<String>,
    /// The sentences on what the parts leave out.
    details: Vec<String>,
}

impl BodyLine {
    pub(super) fn of(sets: &[&Scenario], body: &str) -> BodyLine {
        let find =
            |set: &Scenario| set.bodies.iter().position(|it| it.name == body).map(BodyId::at);
        let is_compared = sets.len() > 1;
        let describe = |set: &&Scenario| Some(Description::of(set, find(set)?, is_compared));
        let all: Vec<Option<Description>> = sets.iter().map(describe).collect();

        let cells = |(at, own): (usize, &Option<Description>)| {
            let others = if at == 0 { &all[1..] } else { &all[..1] };
            own.as_ref().map_or_else(Vec::new, |own| own.cells(others))
        };
        let is_changed = |own: &Option<Description>| {
            own.as_ref().zip(all[0].as_ref()).is_some_and(|(own, first)| own.differs_from(first))
        };
        let name = sets.iter().find_map(|set| Some(body_name(set, find(set)?)));
        BodyLine {
            body: body.to_owned(),
            name: capital(&name.unwrap_or_default()),
            parts: all.iter().enumerate().map(cells).collect(),
            is_changed: all.iter().map(is_changed).collect(),
        }
    }
}

impl Description {
    fn of(scenario: &Scenario, id: BodyId, is_compared: bool) -> Description {
        let body = &scenario.bodies[id.idx()];
        let mut parts = vec![describe_seats(scenario, id)];
        if body.federation.is_some() {
            parts.push("votes are shared out by group".to_owned());
        }
        if let Some(meets) = &body.meets {
            parts.push(describe_calendar(scenario, meets));
            parts.extend(describe_quorum(meets));
        }
        parts.extend(body.limit.map(|it| format!("may approve {}", limit_text(scenario, it))));

        let mut sentences = if is_compared { body_sentences(scenario, id) } else { Vec::new() };
        let attendance = body.meets.as_ref().map(|meets| whole_percent(meets.attendance.value()));
        let attendance = attendance.map(|share| format!("We assume that {share} come."));
        sentences.extend(attendance.clone());

        let mut details =
            if is_compared { plain::body_details(scenario, id).0 } else { Vec::new() };
        details.extend(attendance);
        Description { parts, sentences, details }
    }

    fn differs_from(&self, other: &Description) -> bool {
        self.parts != other.parts || self.sentences != other.sentences
    }

    fn cells(&self, others: &[Option<Description>]) -> Vec<Cell> {
        let others = || others.iter().flatten();
        let cell = |text: &String| Cell {
            is_changed: others().any(|other| !other.parts.contains(text)),
            ..Cell::new(text)
        };

        // Where the short parts hide the difference, the text of the rules gives it.
        let hidden = |other: &Description| {
            if other.parts == self.parts {
                only_in(&self.sentences, &other.sentences)
            } else {
                only_in(&self.details, &other.details)
            }
        };
        let details = distinct(others().flat_map(hidden));
        let details = details.into_iter().map(|text| Cell { text, is_changed: true });
        self.parts.iter().map(cell).chain(details).collect()
    }
}

fn describe_seats(scenario: &Scenario, id: BodyId) -> String {
    let body = &scenario.bodies[id.idx()];
    let n_members = body.members(&scenario.groups);
    let n_seats = body.seats(&scenario.groups);
    let the = |body: &BodyId| format!("the {}", body_name(scenario, *body));

    if body.drawn.is_some() {
        return format!("{} drawn by lot from {}", count(n_seats), count(n_members));
    }
    let seats = if n_seats == 1 { "one person".to_owned() } else { counted(n_seats, "member") };
    if let Some(election) = &body.elected {
        let n_others = n_seats.saturating_sub(election.seats);
        let elected =
            if n_others > 0 { count(election.seats) + " of them " } else { String::new() };
        let term = describe_time(scenario, election.term);
        return format!("{seats}, {elected}elected by {} for {term}", the(&election.by));
    }
    if !body.eligibility.among.is_empty() {
        let among: Vec<String> = body.eligibility.among.iter().map(the).collect();
        return format!("{seats}, from {}", list(&among));
    }
    seats + &name_groups(scenario, body, &body_name(scenario, id))
}

/// Names the groups of a body in brackets, unless they are many or their name adds nothing.
fn name_groups(scenario: &Scenario, body: &Body, name: &str) -> String {
    let groups: Vec<String> = body.groups.iter().map(|id| scenario.people(id.idx())).collect();
    let adds_nothing = groups == [name] || groups == ["members"];
    if !(1..=MAX_NAMED_GROUPS).contains(&groups.len()) || adds_nothing {
        return String::new();
    }
    format!(" ({})", list(&groups))
}

fn describe_calendar(scenario: &Scenario, meets: &Meetings) -> String {
    let when = match &meets.convening.schedule {
        Schedule::OnDemand => return "meetings when called".to_owned(),
        Schedule::Calendar(dates) => format!("in {}", list(&dates.month_names())),
        Schedule::Periodic => format!("every {}", length(scenario.clock, meets.every)),
    };
    let special = if meets.convening.special.is_some() { ", and when called" } else { "" };
    format!("meetings {when}{special}")
}

fn describe_quorum(meets: &Meetings) -> Option<String> {
    let quorum = meets.first_quorum().filter(|quorum| !quorum.is_nominal())?;
    let by_proxy = if meets.counted_proxies().is_some() { " or send a proxy" } else { "" };
    Some(format!("{} must come{by_proxy}", quorum.in_words(&part, "")))
}

/// Words a term in years if it is a whole number of them.
fn describe_time(scenario: &Scenario, time: Ticks) -> String {
    let years = scenario.clock.days(time) / 365.0;
    if years >= 1.0 && years.fract() < 0.01 {
        return counted(years as u32, "year");
    }
    length(scenario.clock, time)
}
