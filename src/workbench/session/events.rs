//! The edits of the what-ifs that happen under both rule sets.

use super::Side;
use super::what_ifs::Field;
use crate::edit::{Tree, amount_as_toml, join, quoted};
use crate::roles::{funders, gives_money, groups_of, is_team, pledged, usual_steps, with_verb};
use folkmoot_base::format;
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::text::capital;
use folkmoot_model::scenario::{Group, Scenario};
use folkmoot_study::command_line::Edit;
use folkmoot_study::export::brief::numbers::duration_words;
use folkmoot_study::rights::leaving_edit;

/// From so many on, those who pay are members, who do not act as one funder would.
pub(super) const MANY_MEMBERS: u32 = 20;

pub(super) fn are_all_funders_members(Side { scenario, .. }: &Side) -> bool {
    funders(scenario).all(|group| group.count >= MANY_MEMBERS)
}

/// A tenth of each large group that pays gives notice, when a quarter of the time has passed.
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
    let named = funders(scenario).map(|it| [it.name.clone(), capital(&scenario.called(&it.name))]);
    let largest =
        funders(scenario).reduce(|it, next| if pledged(next) > pledged(it) { next } else { it });
    let usual = largest.map(|group| group.name.clone()).unwrap_or_default();
    Field { label, options: named.collect(), usual }
}

/// Returns whether any decision spends money, or a funder takes part in the usual ones.
pub(super) fn funders_matter(Side { scenario, .. }: &Side) -> bool {
    let mut seated = usual_steps(scenario).flat_map(|(_, body)| groups_of(scenario, body));
    scenario.kinds.iter().any(|kind| kind.pays_out) || seated.any(|group| pledged(group) > 0.0)
}

pub(super) fn time_field(Side { scenario, .. }: &Side) -> Field {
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
    Some(vec![leaving_edit(&side.scenario, std::slice::from_ref(funder), &format!("{days} days"))])
}

pub(super) fn funder_pays_half(side: &Side, values: &[String]) -> Option<Vec<Edit>> {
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

/// Says how the exit terms keep a funder who wants to leave after so many days, or its money.
pub(crate) fn describe_exit_terms(scenario: &Scenario, values: &[String]) -> Option<String> {
    let [funder, days] = values else { return None };
    let exit = &scenario.organisation.exit;
    let days = days.parse::<f64>().ok()?;
    if exit.takes != Takes::Nothing {
        let lock_up = scenario.clock.days(exit.lock_up);
        return (lock_up > days)
            .then(|| format!("These rules allow no exit for {}.", duration_words(lock_up)));
    }
    let group = funders(scenario).find(|it| it.name == *funder)?;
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

/// Lists the groups that share a step's body with others, since a body without anybody decides nothing.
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
