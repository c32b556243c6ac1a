//! The table of what-ifs, the ready-made changes that the user can tick. Each is a label, and a
//! function from a rule set to `--set` edits.
//!
//! A proposal edits the draft. An event applies on top of both the baseline and the draft, and is
//! never written into the scenario file.

pub(crate) use super::elections::recalling_side;
pub(crate) use super::proposals::{limit_option, moves_other_steps, own_limit, usual_objections};

use super::{Side, elections, events, overcharging, proposals, terms};
use crate::edit::Tree;
use crate::roles::{are_all_payers_members, committee, with_verb};
use folkmoot_engine::scenario::Body;
use folkmoot_runs::command_line::Edit;
use serde::Serialize;
use std::collections::BTreeMap;

/// A ready-made change of the rules, or an event, that the user can tick.
pub struct WhatIf {
    /// The name by which pages and saved meetings refer to the what-if.
    pub id: &'static str,
    /// The template of the label. Each `{}` stands for a field, `BODY` for the name of `body`, and
    /// `ELECTORS` for those who would recall it.
    pub label: &'static str,
    /// The template that replaces `label` if the first field names several people.
    pub(crate) plural_label: Option<&'static str>,
    /// Finds the body that the label names.
    pub body: fn(&Side) -> Option<&Body>,
    /// Builds the input fields for a rule set.
    pub fields: fn(&Side) -> Vec<Field>,
    /// Computes the scenario edits from the value of each field; `None` if the what-if does not
    /// apply.
    pub edits: fn(&Side, &[String]) -> Option<Vec<Edit>>,
    /// Tests whether the what-if is worth offering for a rule set. If not, the page lists it only
    /// while it is chosen, as stored `Settings` may still do.
    pub has_effect: fn(&Side) -> bool,
    /// Describes an event as the clause after "If" in a headline; `None` for a change of the rules.
    pub clause: Option<fn(&Side, &[String]) -> String>,
}

/// A menu for one parameter of a what-if.
#[derive(Clone, Serialize)]
pub struct Field {
    pub(super) label: &'static str,
    /// The menu's options, each as a value and its label.
    pub options: Vec<[String; 2]>,
    /// The value that the menu selects by default.
    pub usual: String,
}

/// The chosen what-ifs by id, each with the values of its fields.
pub type Settings = BTreeMap<String, Vec<String>>;

/// A what-if that can be offered for a baseline, because its default values give a valid scenario.
#[derive(Clone)]
pub struct Offer {
    /// The what-if that is offered.
    pub what_if: &'static WhatIf,
    /// Its input fields, with their default values.
    pub fields: Vec<Field>,
    /// The baseline with the what-if applied. It still has the `removed_steps`, so that routes can
    /// be compared step by step.
    pub edited: Tree,
    /// The paths of the stages that the what-if removes, because no request would reach them any
    /// more.
    pub(crate) removed_steps: Vec<String>,
}

/// The id of the what-if that sets a team's spending limit.
pub const LIMIT: &str = "team_limit";
/// The id of the what-if that moves the cost limit of a whole row of who decides what.
pub(crate) const ROW_LIMIT: &str = "row_limit";
/// The id of the what-if that moves the cost limit of the last step alone.
pub(crate) const UPPER_LIMIT: &str = "upper_limit";
pub(crate) const FUNDERS_OBJECT: &str = "funders_only_object";
/// The id of the what-if on the term of office.
pub(crate) const TERM: &str = "term_of_office";
/// The id of the event in which a funder leaves.
pub const NOTICE: &str = "funder_leaves";
/// The ids of the what-ifs on the notice and the refund, in the order in which they edit `[exit]`.
pub(crate) const EXIT_TERMS: [&str; 2] = ["notice_period", "refund"];
pub(crate) const OVERCHARGING: &str = "overcharging";

/// The id of the event that adds an attack found by a stress test. Its one value is the `adversary`
/// table as TOML.
pub const ATTACK: &str = "attack";
/// The id of the event that includes the scenario's own adversary, who is otherwise left out of the
/// runs if the rules are valid without one.
pub const ASSUMED_ATTACK: &str = "assumed_attack";

/// The events that each state the one attack of a run. Of several, the last takes effect.
pub(crate) const ATTACKS: [&str; 3] = [ASSUMED_ATTACK, ATTACK, OVERCHARGING];

/// The events that multiply values, which each rule set may have of its own. Any other event is
/// worked out for the present rules, and then has the same edits under all.
pub(super) const FACTORS: [&str; 3] = ["funder_pays_half", "twice_the_requests", "half_stay_away"];

type Edits = fn(&Side, &[String]) -> Option<Vec<Edit>>;

const fn proposal(id: &'static str, label: &'static str, edits: Edits) -> WhatIf {
    WhatIf {
        id,
        label,
        plural_label: None,
        body: |side| Some(committee(&side.scenario)?.1),
        fields: |_| Vec::new(),
        edits,
        has_effect: |_| true,
        clause: None,
    }
}

/// All what-ifs.
pub static WHAT_IFS: [WhatIf; 27] = [
    WhatIf {
        fields: proposals::limit_field,
        ..proposal(LIMIT, "A team may spend alone", proposals::team_limit)
    },
    proposal("community_seat", "A community seat (BODY)", proposals::community_seat),
    WhatIf {
        has_effect: proposals::has_unequal_funders,
        ..proposal("votes_follow_money", "Votes follow money", proposals::votes_follow_money)
    },
    WhatIf {
        has_effect: proposals::has_few_funders,
        ..proposal(FUNDERS_OBJECT, "Funders only object", proposals::funders_only_object)
    },
    proposal("funders_approve", "Funders must approve", proposals::funders_approve),
    proposal("meet_twice", "Meet twice as often (BODY)", proposals::meet_twice),
    WhatIf {
        body: proposals::slowest_body,
        ..proposal("more_meetings", "BODY: twice as many meetings", proposals::more_meetings)
    },
    proposal("facilitator", "A facilitator leads the meetings", proposals::facilitator),
    WhatIf {
        fields: |side| proposals::limit_field_of(side, proposals::row_step(side)),
        body: |side| Some(proposals::row_step(side)?.1),
        has_effect: moves_other_steps,
        ..proposal(ROW_LIMIT, "BODY: requests above {}", proposals::row_limit)
    },
    WhatIf {
        fields: |side| proposals::limit_field_of(side, proposals::upper_step(side)),
        body: |side| Some(proposals::upper_step(side)?.1),
        ..proposal(UPPER_LIMIT, "BODY: requests above {}", proposals::upper_limit)
    },
    WhatIf {
        fields: proposals::quorum_field,
        body: |side| Some(proposals::quorum_of(side)?.0),
        has_effect: proposals::does_quorum_bind,
        ..proposal("quorum", "BODY: a quorum of {}", proposals::quorum)
    },
    WhatIf {
        fields: terms::delegation_field,
        body: |side| Some(terms::delegating_step(side)?.1),
        ..proposal("delegation", "BODY: only requests above {}", terms::delegation)
    },
    WhatIf {
        fields: terms::body_limit_field,
        body: |side| Some(terms::body_limit_of(side)?.0),
        ..proposal("body_limit", "BODY: a limit of {}", terms::body_limit)
    },
    WhatIf {
        fields: terms::window_field,
        body: |side| Some(terms::objecting_step(side)?.1),
        ..proposal("time_to_object", "BODY: {} to object", terms::window)
    },
    WhatIf {
        body: |side| Some(elections::recalled_step(side)?.1),
        ..proposal("recall", "ELECTORS can recall the BODY", elections::recall)
    },
    WhatIf {
        fields: elections::term_field,
        body: |side| Some(elections::elected_step(side)?.1),
        ..proposal(TERM, "BODY: a term of {}", elections::term)
    },
    WhatIf {
        fields: terms::notice_field,
        has_effect: terms::has_funders,
        ..proposal(EXIT_TERMS[0], "Funders give notice of {}", terms::notice)
    },
    WhatIf {
        fields: terms::refund_field,
        has_effect: terms::has_pledges,
        ..proposal(EXIT_TERMS[1], "A funder who leaves gets {}", terms::refund)
    },
    WhatIf {
        fields: events::notice_fields,
        clause: Some(events::describe_notice),
        has_effect: |side| {
            events::funders_matter(side)
                && events::may_leave(side)
                && !are_all_payers_members(&side.scenario)
        },
        plural_label: Some("{} give notice after {}"),
        ..proposal(NOTICE, "{} gives notice after {}", events::funder_leaves)
    },
    WhatIf {
        clause: Some(|_, _| "a tenth of the members leave".to_owned()),
        has_effect: events::may_leave,
        ..proposal("members_leave", "A tenth of the members leave", events::members_leave)
    },
    WhatIf {
        fields: |side| vec![events::funder_field(side, "Funder who pays half")],
        clause: Some(|side, values| {
            with_verb(&side.scenario, &values[0], ["pays half", "pay half"])
        }),
        has_effect: events::funders_matter,
        plural_label: Some("{} pay half"),
        ..proposal("funder_pays_half", "{} pays half", events::funder_pays_half)
    },
    WhatIf {
        fields: events::absent_field,
        clause: Some(|side, values| {
            with_verb(&side.scenario, &values[0], ["stays away", "stay away"])
        }),
        plural_label: Some("{} stay away"),
        ..proposal("group_stays_away", "{} stays away", events::group_stays_away)
    },
    WhatIf {
        clause: Some(|_, _| "there are twice the requests".to_owned()),
        ..proposal("twice_the_requests", "Twice the requests", events::twice_the_requests)
    },
    WhatIf {
        clause: Some(|_, _| "half stay away from meetings".to_owned()),
        ..proposal("half_stay_away", "Half stay away", events::half_stay_away)
    },
    WhatIf {
        clause: Some(|side, values| {
            side.plan(values).map_or_else(String::new, |plan| plan.clause.clone())
        }),
        ..proposal(OVERCHARGING, "Someone overcharges", |side, values| {
            Some(side.plan(values)?.edits.clone())
        })
    },
    WhatIf {
        clause: Some(|_, _| "insiders attack as the file assumes".to_owned()),
        ..proposal(ASSUMED_ATTACK, "The attack that the file assumes", |_, _| Some(Vec::new()))
    },
    WhatIf {
        clause: Some(|_, _| "insiders attack as in the stress test".to_owned()),
        ..proposal(ATTACK, "The attack from the stress test", |_, plan| {
            Some(vec![("adversary".to_owned(), plan.first()?.clone())])
        })
    },
];

impl WhatIf {
    /// Returns edits with which to test whether this what-if gives a valid scenario; `None` if it
    /// does not apply. For overcharging, uses the first plan, since finding the worst needs runs.
    pub(crate) fn sample_edits(&self, side: &Side, values: &[String]) -> Option<Vec<Edit>> {
        match self.id {
            OVERCHARGING => Some(overcharging::plans(&side.scenario).into_iter().next()?.edits),
            ASSUMED_ATTACK => side.resolved.at("adversary").map(|_| Vec::new()),
            _ => (self.edits)(side, values),
        }
    }
}

/// Turns the event `id` on with `values`, or off if they are `None`. An attack replaces any other.
pub(crate) fn choose_event(events: &mut Settings, id: &str, values: Option<Vec<String>>) {
    events.remove(id);
    let Some(values) = values else { return };
    if ATTACKS.contains(&id) {
        events.retain(|other, _| !ATTACKS.contains(&other.as_str()));
    }
    events.insert(id.to_owned(), values);
}

/// Returns the what-if with this id.
pub fn find(id: &str) -> Option<&'static WhatIf> {
    WHAT_IFS.iter().find(|what_if| what_if.id == id)
}
