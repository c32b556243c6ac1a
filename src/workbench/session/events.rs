//! Builds the scenario edits for events, such as a funder leaving. An event is a what-if that
//! happens under both rule sets.

use super::Side;
use super::what_ifs::Field;
use crate::edit::{Tree, amount_as_toml, join, quoted};
use crate::roles::{
    MANY_MEMBERS, gives_money, groups_of, in_sentence, is_team, paid_by, payers, pledged,
    usual_steps, with_verb,
};
use folkmoot_analysis::power::leaving_edit;
use folkmoot_analysis::report::brief::page::numbers::duration_words;
use folkmoot_base::format;
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::{Group, Scenario};
use folkmoot_runs::command_line::Edit;

/// Returns the edits by which a tenth of each paying group of `MANY_MEMBERS` or more gives notice,
/// a quarter of the way through the run. Returns `None` if there is no such group, or the scenario
/// has this event already.
pub(super) fn members_leave(side: &Side, _: &[String]) -> Option<Vec<Edit>> {
    let scenario = &side.scenario;
    let groups = scenario.groups.iter().filter(|it| gives_money(it) && it.count >= MANY_MEMBERS);
    let effect = |group: &Group| {
        let name = quoted(&group.name);
        format!("{{ leaves = {{ group = {name}, count = {}, notice = true }} }}", group.count / 10)
    };
    let effects: Vec<String> = groups.map(effect).collect();

    let path = "changes.what_if_members_leave".to_owned();
    let days = (scenario.clock.days(scenario.horizon) / 4.0).ceil();
    let change = format!("{{ at = \"{days} days\", does = [{}] }}", effects.join(", "));
    (!effects.is_empty() && side.resolved.at(&path).is_none()).then(|| vec![(path, change)])
}

pub(super) fn funder_field(Side { scenario, .. }: &Side, label: &'static str) -> Field {
    let named = payers(scenario).map(|it| [it.name.clone(), capital(&scenario.called(&it.name))]);
    let largest = payers(scenario)
        .reduce(|it, next| if paid_by(scenario, next) > paid_by(scenario, it) { next } else { it });
    let usual = largest.map(|group| group.name.clone()).unwrap_or_default();
    Field { label, options: named.collect(), usual }
}

/// Returns whether the event "gives notice" applies to only one member of the group `key`. That is
/// so for a group of several members who pay dues and pledge nothing, since each decides for
/// itself.
pub(crate) fn leaves_alone(scenario: &Scenario, key: &str) -> bool {
    payers(scenario).any(|group| group.name == key && group.count > 1 && pledged(group) <= 0.0)
}

pub(super) fn notice_fields(side: &Side) -> Vec<Field> {
    let mut funder = funder_field(side, "Funder who gives notice");
    for [key, label] in &mut funder.options {
        if leaves_alone(&side.scenario, key) {
            *label = format!("One of {}", in_sentence(&side.scenario, key));
        }
    }
    vec![funder, time_field(side)]
}

pub(super) fn describe_notice(Side { scenario, .. }: &Side, values: &[String]) -> String {
    let who = if leaves_alone(scenario, &values[0]) {
        format!("one of {} gives", in_sentence(scenario, &values[0]))
    } else {
        with_verb(scenario, &values[0], ["gives", "give"])
    };
    format!("{who} notice after {}", duration_words(values[1].parse().unwrap_or_default()))
}

/// Returns whether any kind of decision spends money, or a paying group sits in a body that decides
/// on the main route without an escalation.
pub(super) fn funders_matter(Side { scenario, .. }: &Side) -> bool {
    let mut seated = usual_steps(scenario).flat_map(|(_, body)| groups_of(scenario, body));
    scenario.kinds.iter().any(|kind| kind.pays_out) || seated.any(gives_money)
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

pub(super) fn funder_leaves(side: &Side, values: &[String]) -> Option<Vec<Edit>> {
    let [funder, days] = values else { return None };
    let notice =
        leaving_edit(&side.scenario, std::slice::from_ref(funder), &format!("{days} days"));
    let count = leaves_alone(&side.scenario, funder)
        .then(|| (format!("{}.does.0.leaves.count", notice.0), "1".to_owned()));
    Some([notice].into_iter().chain(count).collect())
}

pub(super) fn funder_pays_half(side: &Side, values: &[String]) -> Option<Vec<Edit>> {
    let group = payers(&side.scenario).find(|group| Some(&group.name) == values.first())?;
    if group.members.iter().any(|member| member.pledge.is_some()) {
        return None;
    }

    let mut edits = Vec::new();
    for (key, is_paid) in [("pledge", pledged(group) > 0.0), ("dues.amount", group.dues.is_some())]
    {
        if is_paid {
            let path = format!("{}.{key}", join("people", &group.name));
            let sum: f64 = side.resolved.at(&path)?.plain().parse().ok()?;
            edits.push((path, amount_as_toml(sum / 2.0)));
        }
    }
    Some(edits)
}

/// Returns whether somebody who gives notice as early as the rules allow has left before the run
/// ends.
pub(super) fn may_leave(Side { scenario, .. }: &Side) -> bool {
    let exit = &scenario.organisation.exit;
    exit.lock_up.0.saturating_add(exit.notice.length.0) < scenario.horizon.0
}

/// Returns edits of one key in each entry of a table that has the key, for each table and key in
/// `places`. `edit` maps an entry's name and old value to the new value, if any. `None` if there
/// are no edits.
fn edit_each(
    resolved: &Tree,
    places: &[(&str, &str)],
    edit: &dyn Fn(&str, &str) -> Option<String>,
) -> Option<Vec<Edit>> {
    let mut edits = Vec::new();
    for (table, key) in places {
        for (name, entry) in resolved.entries_at(table) {
            let value = entry.at(key).and_then(|value| edit(name, value.plain()));
            edits.extend(value.map(|value| (format!("{}.{key}", join(table, name)), value)));
        }
    }
    (!edits.is_empty()).then_some(edits)
}

pub(super) fn twice_the_requests(side: &Side, _: &[String]) -> Option<Vec<Edit>> {
    edit_each(
        &side.resolved,
        &[("cells", "work.arrivals"), ("proposals", "arrivals")],
        &|_, rate| {
            let (number, period) = rate.split_at(rate.find(' ').unwrap_or(rate.len()));
            Some(format!("{}{period}", 2.0 * number.parse::<f64>().ok().filter(|it| *it > 0.0)?))
        },
    )
}

pub(super) fn half_stay_away(
    Side { scenario, resolved, .. }: &Side,
    _: &[String],
) -> Option<Vec<Edit>> {
    edit_each(resolved, &[("bodies", "meets"), ("cells", "meets")], &|name, _| {
        let meets = scenario.bodies.iter().find(|body| body.name == name)?.meets.as_ref()?;
        Some(format!("{}%", format::plain(50.0 * meets.attendance.value(), 2)))
    })
    .map(|edits| edits.into_iter().map(|(path, value)| (path + ".attendance", value)).collect())
}

/// Describes how the terms of exit hold back a funder who wants to leave, or its money. `values`
/// holds the funder's key and the day of the notice. Returns `None` if the terms allow a refund and
/// any lock-up has ended by that day, or `values` is invalid.
pub(crate) fn describe_exit_terms(scenario: &Scenario, values: &[String]) -> Option<String> {
    let [funder, days] = values else { return None };
    let exit = &scenario.organisation.exit;
    let days = days.parse::<f64>().ok()?;
    let group = payers(scenario).find(|it| it.name == *funder)?;
    if exit.takes != Takes::Nothing {
        let lock_up = scenario.clock.days(exit.lock_up);
        return (lock_up > days)
            .then(|| format!("These rules allow no exit for {}.", duration_words(lock_up)));
    }

    let last_payment = group.tranches.map_or(0.0, |it| {
        f64::from(it.count - 1) * scenario.clock.days(it.every.ticks(scenario.clock))
    });
    Some(if last_payment < days && group.dues.is_none() {
        format!(
            "By then {} paid in full, and cannot take it back.",
            with_verb(scenario, funder, ["has", "have"])
        )
    } else {
        "Under these rules, a funder who leaves takes no money back.".to_owned()
    })
}

/// Returns the menu of groups that can stay away. It lists only groups that share a body of the
/// `usual_steps` with other groups, since an empty body decides nothing.
pub(super) fn absent_field(Side { scenario, .. }: &Side) -> Vec<Field> {
    let bodies = usual_steps(scenario).map(|(_, body)| body).filter(|body| body.groups.len() > 1);
    let option = |group: &Group| [group.name.clone(), capital(&scenario.called(&group.name))];
    let options = format::distinct(bodies.flat_map(|body| groups_of(scenario, body)).map(option));
    let usual = options.first().map(|[key, _]| key.clone()).unwrap_or_default();
    vec![Field { label: "Group that stays away", options, usual }]
}

pub(super) fn group_stays_away(
    Side { scenario, .. }: &Side,
    values: &[String],
) -> Option<Vec<Edit>> {
    let group = scenario.groups.iter().find(|group| Some(&group.name) == values.first())?;
    let table = if is_team(scenario, group) {
        join("cells", &group.name) + ".people"
    } else {
        join("people", &group.name)
    };
    Some(vec![
        (format!("{table}.turnout"), quoted("0%")),
        (format!("{table}.attention"), "0".to_owned()),
    ])
}
