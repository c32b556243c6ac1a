//! The table of what-ifs. Each is a label, and a function from a rule set to `--set` edits.
//!
//! A proposal edits the draft. An event applies on top of both sides, and is never saved.

use super::Side;
use crate::edit::{Tree, adjoining_limits, amount_as_toml, join, quoted, read_amount, stage_path};
use crate::roles::{self, Step, committee, funders, funders_step, main_kind, pledged, with_verb};
use folkmoot_base::format;
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::weight::Basis;
use folkmoot_base::text::capital;
use folkmoot_model::scenario::Scenario;
use folkmoot_study::command_line::Edit;
use folkmoot_study::export::brief::numbers::duration_words;
use serde::Serialize;
use std::collections::BTreeMap;

/// One what-if.
pub struct WhatIf {
    pub id: &'static str,
    /// Each `{}` stands for a field.
    pub label: &'static str,
    pub fields: fn(&Side) -> Vec<Field>,
    /// Takes the value of each field; `None` if the what-if does not apply.
    pub edits: fn(&Side, &[String]) -> Option<Vec<Edit>>,
    /// What follows "If" in a headline; `None` for a proposal.
    pub clause: Option<fn(&Scenario, &[String]) -> String>,
}

/// A choice among some values.
#[derive(Clone, Serialize)]
pub struct Field {
    label: &'static str,
    /// Each value with its label.
    pub options: Vec<[String; 2]>,
    /// The value until another is chosen.
    pub usual: String,
}

/// The chosen what-ifs by id, each with the values of its fields.
pub type Settings = BTreeMap<String, Vec<String>>;

/// A what-if that gives a valid scenario.
#[derive(Clone)]
pub struct Offer {
    pub what_if: &'static WhatIf,
    pub fields: Vec<Field>,
    /// The baseline with it.
    pub edited: Tree,
}

pub const LIMIT: &str = "team_limit";
pub const NOTICE: &str = "funder_leaves";
pub const OVERCHARGING: &str = "overcharging";

/// The event whose argument is a plan from a stress test.
pub const ATTACK: &str = "attack";

type Edits = fn(&Side, &[String]) -> Option<Vec<Edit>>;

const fn proposal(id: &'static str, label: &'static str, edits: Edits) -> WhatIf {
    WhatIf { id, label, fields: |_| Vec::new(), edits, clause: None }
}

pub static WHAT_IFS: [WhatIf; 13] = [
    WhatIf { fields: limit_field, ..proposal(LIMIT, "A team may spend alone", team_limit) },
    proposal("community_seat", "A community seat", community_seat),
    proposal("votes_follow_money", "Votes follow money", votes_follow_money),
    proposal("funders_only_object", "Funders only object", funders_only_object),
    proposal("funders_approve", "Funders must approve", funders_approve),
    proposal("meet_twice", "Meet twice as often", meet_twice),
    proposal("facilitator", "A facilitator leads the meetings", facilitator),
    WhatIf {
        fields: |side| vec![funder_field(side, "Funder who gives notice"), time_field(side)],
        clause: Some(|scenario, values| {
            let time = duration_words(values[1].parse().unwrap_or_default());
            let who = with_verb(scenario, &values[0], ["gives", "give"]);
            format!("{who} notice after {time}")
        }),
        ..proposal(NOTICE, "{} gives notice after {}", funder_leaves)
    },
    WhatIf {
        fields: |side| vec![funder_field(side, "Funder who pays half")],
        clause: Some(|scenario, values| with_verb(scenario, &values[0], ["pays half", "pay half"])),
        ..proposal("funder_pays_half", "{} pays half", funder_pays_half)
    },
    WhatIf {
        clause: Some(|_, _| "there are twice the requests".to_owned()),
        ..proposal("twice_the_requests", "Twice the requests", twice_the_requests)
    },
    WhatIf {
        clause: Some(|_, _| "half stay away from meetings".to_owned()),
        ..proposal("half_stay_away", "Half stay away", half_stay_away)
    },
    WhatIf {
        clause: Some(|_, _| "someone overcharges".to_owned()),
        ..proposal(OVERCHARGING, "Someone overcharges", overcharging)
    },
    WhatIf {
        clause: Some(|_, _| "insiders attack as in the stress test".to_owned()),
        ..proposal(ATTACK, "The attack from the stress test", |_, plan| {
            Some(vec![("adversary".to_owned(), plan.first()?.clone())])
        })
    },
];

pub fn find(id: &str) -> Option<&'static WhatIf> {
    WHAT_IFS.iter().find(|what_if| what_if.id == id)
}

fn step_path(scenario: &Scenario, (stage, _): Step) -> Option<String> {
    Some(stage_path(&main_kind(scenario)?.name, &stage.name))
}

/// Returns the path of the most that a team decides alone, and that sum.
pub fn own_limit(scenario: &Scenario) -> Option<(String, f64)> {
    let kind = main_kind(scenario)?;
    let stage = kind.route.iter().find(|stage| stage.decider == Decider::OwnCell)?;
    let path = stage_path(&kind.name, &stage.name) + ".when.cost_at_most";
    Some((path, stage.guard.cost_at_most?.major()))
}

fn limit_field(Side { scenario, .. }: &Side) -> Vec<Field> {
    let Some(((_, now), source)) = own_limit(scenario).zip(scenario.dearest_source()) else {
        return Vec::new();
    };
    let stops = if now > 0.0 {
        [0.5, 1.0, 2.0, 3.0, 5.0].map(|times| times * now)
    } else {
        let typical = scenario.sources[source.idx()].cost.median();
        [0.0, 0.25, 0.5, 1.0, 2.0].map(|times| (times * typical).round())
    };
    let options = stops.map(|stop| limit_option(scenario, stop)).into();
    vec![Field { label: "A team may spend alone", options, usual: format::plain(now, 2) }]
}

pub fn limit_option(scenario: &Scenario, amount: f64) -> [String; 2] {
    let label = format::with_currency(&scenario.currency, &format::trimmed(amount, 2));
    [format::plain(amount, 2), label]
}

fn team_limit(side: &Side, values: &[String]) -> Option<Vec<Edit>> {
    let ((path, _), amount) = (own_limit(&side.scenario)?, read_amount(values.first()?, "")?);
    let paths = [vec![path.clone()], adjoining_limits(&path, &side.authored)].concat();
    Some(paths.into_iter().map(|path| (path, amount_as_toml(amount))).collect())
}

/// One more seat means something only where seats count, and are neither elected nor drawn.
fn community_seat(Side { scenario, resolved, .. }: &Side, _: &[String]) -> Option<Vec<Edit>> {
    let (stage, body) = committee(scenario)?;
    let is_fit = stage.mechanism.weighting().basis == Basis::PerSeat
        && body.elected.is_none()
        && body.drawn.is_none()
        && body.members(&scenario.groups) <= 50
        && resolved.at("people.community_seat").is_none();
    let seats = quoted(&body.name);
    let group =
        format!("{{ archetype = \"community_representative\", count = 1, seats = [{seats}] }}");
    is_fit.then(|| {
        vec![
            ("people.community_seat".to_owned(), group),
            ("names.community_seat".to_owned(), quoted("community")),
        ]
    })
}

fn votes_follow_money(Side { scenario, .. }: &Side, _: &[String]) -> Option<Vec<Edit>> {
    let step @ (stage, body) = funders_step(scenario)?;
    let is_fit = stage.mechanism.key() == "vote"
        && stage.mechanism.weighting().basis != Basis::Contribution
        && body.members(&scenario.groups) > 1;
    let path = step_path(scenario, step)? + ".vote.weight";
    is_fit.then(|| vec![(path, quoted("contribution"))])
}

fn funders_only_object(side: &Side, _: &[String]) -> Option<Vec<Edit>> {
    let step = funders_step(&side.scenario).filter(|(stage, _)| stage.mechanism.key() == "vote")?;
    let body = quoted(&step.1.name);
    let rule = format!("{{ body = {body}, window = \"7 days\", objections = {{ seats = 1 }} }}");
    replace_rule(side, step, "optimistic", &rule)
}

fn funders_approve(side: &Side, _: &[String]) -> Option<Vec<Edit>> {
    let step @ (stage, body) = funders_step(&side.scenario)?;
    let period = if body.meets.is_some() { "" } else { ", period = \"7 days\"" };
    let rule = format!("{{ body = {}{period} }}", quoted(&body.name));
    replace_rule(side, step, "vote", &rule).filter(|_| stage.mechanism.key() == "optimistic")
}

/// Gives a stage another mechanism, and drops the keys that only suit the old one.
fn replace_rule(side: &Side, step: Step, mechanism: &str, rule: &str) -> Option<Vec<Edit>> {
    const KEPT_KEYS: [&str; 3] = ["when", "recuse", "on_pass"];
    let path = step_path(&side.scenario, step)?;
    let mut keys = side.authored.at(&path)?.entries().to_vec();
    keys.retain(|(key, _)| KEPT_KEYS.contains(&key.as_str()));
    let kept = keys.iter().map(|(key, value)| format!("{key} = {}, ", value.inline()));
    let (name, kept) = (quoted(&step.0.name), kept.collect::<String>());
    Some(vec![(path, format!("{{ name = {name}, {kept}{mechanism} = {rule} }}"))])
}

fn meet_twice(Side { scenario, resolved, .. }: &Side, _: &[String]) -> Option<Vec<Edit>> {
    let (_, body) = committee(scenario).filter(|(stage, _)| stage.at_meeting)?;
    let path = join("bodies", &body.name) + ".meets.every";
    let days =
        resolved.at(&path).and(body.meets.as_ref()).map(|it| scenario.clock.days(it.every))?;
    (days >= 2.0).then(|| vec![(path, format!("{} days", (days / 2.0).round()))])
}

/// One of the committee's own members takes the role, so nobody's knowledge is added.
fn facilitator(Side { scenario, .. }: &Side, _: &[String]) -> Option<Vec<Edit>> {
    let (stage, body) = committee(scenario)?;
    let group = quoted(&roles::groups_of(scenario, body).next()?.name);
    (stage.at_meeting && body.facilitator.is_none() && body.members(&scenario.groups) > 2)
        .then(|| vec![(join("bodies", &body.name) + ".facilitator", group)])
}

fn funder_field(Side { scenario, .. }: &Side, label: &'static str) -> Field {
    let named = funders(scenario).map(|it| [it.name.clone(), capital(&scenario.called(&it.name))]);
    let largest =
        funders(scenario).reduce(|it, next| if pledged(next) > pledged(it) { next } else { it });
    let usual = largest.map(|group| group.name.clone()).unwrap_or_default();
    Field { label, options: named.collect(), usual }
}

fn time_field(Side { scenario, .. }: &Side) -> Field {
    const DAYS: [f64; 9] = [30.0, 91.0, 182.0, 365.0, 547.0, 730.0, 1095.0, 1825.0, 3650.0];
    let horizon = scenario.clock.days(scenario.horizon);
    let inside = || DAYS.into_iter().filter(|days| *days <= 0.8 * horizon);
    let usual = inside().rfind(|days| *days <= 0.5 * horizon);
    Field {
        label: "Time of the notice",
        options: inside().map(|days| [days.to_string(), duration_words(days)]).collect(),
        usual: usual.map(|days| days.to_string()).unwrap_or_default(),
    }
}

fn funder_leaves(side: &Side, values: &[String]) -> Option<Vec<Edit>> {
    let [funder, days] = values else { return None };
    let paths = (1..).map(|n| format!("changes.what_if{}", "_too".repeat(n - 1)));
    let path = paths.into_iter().find(|path| side.resolved.at(path).is_none())?;
    let effect = format!("{{ leaves = {{ group = {}, notice = true }} }}", quoted(funder));
    Some(vec![(path, format!("{{ at = \"{days} days\", does = [{effect}] }}"))])
}

/// Says how the exit terms keep a funder who wants to leave after so many days.
pub fn describe_exit_terms(scenario: &Scenario, days: f64) -> Option<String> {
    let exit = &scenario.organisation.exit;
    if exit.takes == Takes::Nothing {
        return Some("Under these rules, a funder who leaves takes no money back.".to_owned());
    }
    let lock_up = scenario.clock.days(exit.lock_up);
    (lock_up > days).then(|| format!("These rules allow no exit for {}.", duration_words(lock_up)))
}

fn funder_pays_half(side: &Side, values: &[String]) -> Option<Vec<Edit>> {
    let group = funders(&side.scenario).find(|group| Some(&group.name) == values.first())?;
    let path = join("people", &group.name) + ".pledge";
    let pledge: f64 = side.resolved.at(&path)?.plain().parse().ok()?;
    let is_uniform = group.members.iter().all(|member| member.pledge.is_none());
    is_uniform.then(|| vec![(path, amount_as_toml(pledge / 2.0))])
}

/// Edits `key` of each entry of some tables that has it; `None` if none does.
fn edit_each(
    resolved: &Tree,
    places: &[(&str, &str)],
    edit: &dyn Fn(&str, &str) -> Option<String>,
) -> Option<Vec<Edit>> {
    let mut edits = Vec::new();
    for (table, key) in places {
        for (name, entry) in resolved.at(table).map_or(&[][..], Tree::entries) {
            let value = entry.at(key).and_then(|value| edit(name, value.plain()));
            edits.extend(value.map(|value| (format!("{}.{key}", join(table, name)), value)));
        }
    }
    (!edits.is_empty()).then_some(edits)
}

fn twice_the_requests(side: &Side, _: &[String]) -> Option<Vec<Edit>> {
    edit_each(
        &side.resolved,
        &[("cells", "work.arrivals"), ("proposals", "arrivals")],
        &|_, rate| {
            let (number, period) = rate.split_at(rate.find(' ').unwrap_or(rate.len()));
            Some(format!("{}{period}", 2.0 * number.parse::<f64>().ok().filter(|it| *it > 0.0)?))
        },
    )
}

fn half_stay_away(Side { scenario, resolved, .. }: &Side, _: &[String]) -> Option<Vec<Edit>> {
    edit_each(resolved, &[("bodies", "meets"), ("cells", "meets")], &|name, _| {
        let meets = scenario.bodies.iter().find(|body| body.name == name)?.meets.as_ref()?;
        Some(format!("{}%", format::plain(50.0 * meets.attendance.value(), 2)))
    })
    .map(|edits| edits.into_iter().map(|(path, value)| (path + ".attendance", value)).collect())
}

fn overcharging(Side { scenario, .. }: &Side, _: &[String]) -> Option<Vec<Edit>> {
    let seated = committee(scenario).into_iter().flat_map(|it| roles::groups_of(scenario, it.1));
    let teams = scenario.cells.iter().map(|cell| &scenario.groups[cell.group.idx()]);
    let group = seated.filter(|group| pledged(group) <= 0.0).chain(teams).next()?;
    scenario.organisation.adversary.is_none().then(|| overcharging_edits(&group.name, 1))
}

/// Returns the edits by which so many members of a group inflate a request every month.
pub fn overcharging_edits(group: &str, n_seats: u32) -> Vec<Edit> {
    let insiders = format!("{{ group = {}, seats = {n_seats} }}", quoted(group));
    let theft = r#"{ self_deal = { share_of_pool = "5%", diverted = "50%", every = "30 days" } }"#;
    vec![
        ("adversary".to_owned(), format!("{{ insiders = {insiders}, plan = [{theft}] }}")),
        ("captured.drained_above".to_owned(), quoted("10%")),
    ]
}
