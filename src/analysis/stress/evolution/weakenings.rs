//! The edits that an adversary may propose: single rule changes, in the direction that makes theft
//! easier.

use crate::amendments::amendment::{ALTERNATIVE_RULE_EDITS, moved_limit};
use folkmoot_base::rules::Asks;
use folkmoot_base::units::{DAY_MS, Money, Ratio};
use folkmoot_base::written::Length;
use folkmoot_engine::scenario::{Edits, Kind, NONE, Scenario, Variation};

/// An edit of the rules that an adversary may propose. The scenario may refuse it.
pub(crate) struct Weakening {
    pub set: Edits,
    /// The new cost above which a stage applies, if the edit raises that threshold.
    pub limit: Option<Money>,
}

impl Weakening {
    fn new(edits: Vec<(String, String)>, limit: Option<Money>) -> Weakening {
        let edit = |(path, text): (String, String)| {
            (path, text.parse().unwrap_or(toml::Value::String(text)))
        };
        Weakening { set: Edits(edits.into_iter().map(edit).collect()), limit }
    }
}

/// Drafts every weakening of the way by which a kind of decision pays.
///
/// * `knobs`: the scenario's parameters.
pub(crate) fn weakenings(
    scenario: &Scenario,
    knobs: &[Variation],
    kind: &Kind,
    funds: Money,
) -> Vec<Weakening> {
    let route = format!("decisions.{}.route.", kind.name);
    let mut drafts = Vec::new();
    let mut edits = Vec::new();

    for stage in &kind.route {
        if kind.route.len() > 1 {
            edits.push((format!("{route}{}", stage.name), NONE.to_owned()));
        }
        let Some(limit) =
            stage.guard.cost_above.filter(|_| stage.mechanism.asks() != Asks::Nothing)
        else {
            continue;
        };
        let higher = [2, 10]
            .map(|times| Money(limit.0.saturating_mul(times)))
            .into_iter()
            .filter(|new| *new < funds);
        let higher = higher.chain([funds]).filter(|new| *new > limit);
        drafts.extend(higher.map(|new| Weakening::new(moved_limit(kind, limit, new), Some(new))));
    }

    for knob in knobs {
        // Below the stage's name and its rule.
        let Some(key) = knob.path.strip_prefix(&route).and_then(|rest| rest.splitn(3, '.').nth(2))
        else {
            continue;
        };
        edits.extend(
            weaker_values(scenario, key, knob).into_iter().map(|value| (knob.path.clone(), value)),
        );

        let rule = &knob.path[..knob.path.len() - key.len()];
        let easier = ALTERNATIVE_RULE_EDITS.iter().filter(|(_, own, value)| {
            [NONE, "\"half\""].contains(value)
                && key.strip_prefix(own).is_some_and(|rest| rest.starts_with('.'))
        });
        edits.extend(easier.map(|(_, key, value)| (format!("{rule}{key}"), (*value).to_owned())));
    }

    edits.extend(controls(scenario, kind).into_iter().map(|path| (path, NONE.to_owned())));
    edits.extend(
        kind.admission
            .holding
            .map(|_| (format!("decisions.{}.holding", kind.name), "0".to_owned())),
    );

    drafts.extend(edits.into_iter().map(|edit| Weakening::new(vec![edit], None)));
    drafts
}

/// Returns the other values of a rule's number with which a proposal is harder to stop.
fn weaker_values(scenario: &Scenario, key: &str, knob: &Variation) -> Vec<String> {
    let is_clock = matches!(key, "window" | "period" | "delay");
    let is_weaker = match key {
        "objections.seats" | "blocked_by" => f64::gt,
        _ if is_clock || matches!(key, "approvals" | "approval") => f64::lt,
        _ => return Vec::new(),
    };
    let magnitude = |text: &str| {
        let value: toml::Value = text.parse().ok()?;
        let length = || value.clone().try_into().ok().map(Length::in_days);
        let share = || value.clone().try_into().ok().map(Ratio::value);
        if is_clock { length() } else { text.parse().ok().or_else(share) }
    };
    let shortest = is_clock.then(|| format!("\"{}\"", Length(scenario.clock.tick_ms.max(DAY_MS))));
    let others = knob.others.iter().cloned().chain(shortest);
    others
        .filter(|other| {
            magnitude(other)
                .zip(magnitude(&knob.found))
                .is_some_and(|(new, old)| is_weaker(&new, &old))
        })
        .collect()
}

/// Returns the paths of the controls that a change can lift.
fn controls(scenario: &Scenario, kind: &Kind) -> Vec<String> {
    let organisation = &scenario.organisation;
    let own = |key: &str| format!("decisions.{}.{key}", kind.name);
    let controls = [
        (own("limit"), kind.limit.is_some()),
        (own("instalments"), kind.instalments.is_some()),
        ("treasury.reserve".to_owned(), organisation.treasury.reserve.is_some()),
        ("sanctions".to_owned(), organisation.sanctions.is_some()),
        ("audit".to_owned(), organisation.audit.is_some()),
    ];

    let bodies = scenario
        .bodies
        .iter()
        .map(|body| (format!("bodies.{}.limit", body.name), body.limit.is_some()));
    let cells = scenario
        .cells
        .iter()
        .map(|cell| (format!("cells.{}.limit", cell.name), cell.limit.is_some()));

    controls
        .into_iter()
        .chain(bodies)
        .chain(cells)
        .filter(|(_, is_there)| *is_there)
        .map(|(path, _)| path)
        .collect()
}
