//! Words for the conditions and effects of changes, shared by the text of the rules and the
//! narrative of a run.

use folkmoot_base::format;
use folkmoot_base::text::exact_part;
use folkmoot_base::units::{GroupId, Point};
use folkmoot_engine::event::Indicator;
use folkmoot_engine::scenario::{Among, Bounds, Conditions, Scenario, Survey};

/// One number that a condition reads.
pub(super) struct Criterion {
    pub indicator: Indicator,
    pub bounds: Bounds,
    /// The quantity in words: `the number of thefts found in the last 7 days`.
    pub subject: String,
}

/// Lists the numbers that an entry of `when` reads, without its survey.
pub(super) fn criteria(scenario: &Scenario, conditions: &Conditions) -> Vec<Criterion> {
    let recent = [
        (Indicator::TheftsFound, conditions.thefts_found),
        (Indicator::Suspected, conditions.suspected),
        (Indicator::Completed, conditions.completed),
        (Indicator::Exits, conditions.exits),
        (Indicator::DelayDays, conditions.delay_days),
    ];
    let recent = recent.into_iter().filter_map(|(indicator, recent)| {
        recent.map(|recent| (indicator, recent.bounds(), format!(" in the last {}", recent.within)))
    });

    let present =
        [(Indicator::Backlog, conditions.backlog), (Indicator::RunwayDays, conditions.runway_days)];
    let present = present
        .into_iter()
        .filter_map(|(indicator, bounds)| Some((indicator, bounds?, String::new())));

    let members = conditions.members.map(|count| {
        let bounds = Bounds { above: count.above, at_most: count.at_most };
        (Indicator::Members, bounds, format!(" of {}", among(scenario, count.of)))
    });

    let criterion = |(indicator, bounds, scope)| Criterion {
        indicator,
        bounds,
        subject: format!("{}{scope}", noun(indicator)),
    };
    recent.chain(present).chain(members).map(criterion).collect()
}

/// Returns a noun phrase for what an indicator measures.
pub(super) fn noun(indicator: Indicator) -> &'static str {
    match indicator {
        Indicator::TheftsFound => "the number of thefts found",
        Indicator::Suspected => "the number of thefts found or suspected",
        Indicator::Completed => "the number of requests delivered",
        Indicator::Exits => "the number of members who left",
        Indicator::DelayDays => "the median number of days to a decision",
        Indicator::Backlog => "the number of open requests",
        Indicator::RunwayDays => "the number of days for which the money lasts",
        Indicator::Members => "the number of members",
    }
}

/// Describes bounds: `above 5 and at most 9`.
pub(super) fn range(bounds: Bounds) -> String {
    between(
        [bounds.above, bounds.at_most].map(|bound| bound.map(|bound| format::trimmed(bound.0, 6))),
    )
}

/// Describes the share of unhappy answers that a survey looks for: `above a third`.
pub(super) fn survey_range(survey: Survey) -> String {
    between([survey.above, survey.at_most].map(|share| share.map(exact_part)))
}

fn between([above, at_most]: [Option<String>; 2]) -> String {
    let parts = [
        above.map(|least| format!("above {least}")),
        at_most.map(|most| format!("at most {most}")),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join(" and ")
}

/// Names the group or body that a condition concerns, such as `the stakeholders`; `the
/// organisation` for `None`.
pub(super) fn among(scenario: &Scenario, of: Option<Among>) -> String {
    match of {
        Some(Among::Group(group)) => the_group(scenario, group),
        Some(Among::Body(body)) => {
            format!("the {}", scenario.called(&scenario.bodies[body.idx()].name))
        }
        None => "the organisation".to_owned(),
    }
}

/// Names a group with its article: `the core team`.
pub(super) fn the_group(scenario: &Scenario, group: GroupId) -> String {
    format!("the {}", scenario.people(group.idx()))
}

/// Describes a sudden move of the organisation's purpose: `the purpose jumps by 1 on axis 2`.
pub(super) fn describe_jump(jump: Point) -> String {
    let moved = (1_usize..).zip(jump).filter(|(_, by)| by.abs() > 0.0);
    let moved: Vec<String> =
        moved.map(|(axis, by)| format!("by {} on axis {axis}", format::trimmed(by, 6))).collect();
    if moved.is_empty() {
        "the purpose stays where it is".to_owned()
    } else {
        format!("the purpose jumps {}", crate::words::list(&moved))
    }
}
