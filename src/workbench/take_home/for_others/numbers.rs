//! Numbers the listed members, and sorts them by their amounts, so that neither a name nor a row's
//! place tells who a member is.

use super::RuleSet;
use super::ids::{could_be_name, words};
use super::requests::move_askers;
use crate::edit::replace_words;
use folkmoot_base::sort::StableSort;
use folkmoot_engine::scenario::Member;
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use toml_edit::{Array, Item, Value};

/// What a row says besides the name, in the order in which it sorts the rows.
#[derive(PartialEq, PartialOrd)]
struct Amounts {
    pledge: Option<f64>,
    tokens: Option<u64>,
    attention: Option<f64>,
    keenness: Option<f64>,
    context: Option<f64>,
    theta: Option<f64>,
}

impl Amounts {
    fn of(member: &Member) -> Amounts {
        let Member { name: _, pledge, tokens, attention, keenness, context, theta } = *member;
        Amounts { pledge, tokens: tokens.map(|it| it.0), attention, keenness, context, theta }
    }
}

/// A listed member in all rule sets. Each list has an entry for each rule set, which is `None` if
/// that lacks the member.
struct Person {
    places: Vec<Option<usize>>,
    amounts: Vec<Option<Amounts>>,
}

/// A row of the new list.
struct NumberedRow {
    old_place: usize,
    name: String,
}

/// Returns the words of the listed members' names that could tell who is meant.
pub(super) fn words_of_names(sets: &[RuleSet]) -> BTreeSet<String> {
    let groups = sets.iter().flat_map(|set| &set.side.scenario.groups);
    let names = groups.flat_map(|group| &group.members).map(|member| &member.name);
    names.flat_map(|name| words(name)).filter(|word| could_be_name(word)).collect()
}

/// Calls the listed members `member 1`, `member 2` and so on, group by group and the largest first.
/// A member has the same number in every rule set.
pub(super) fn number_members(sets: &mut [RuleSet]) {
    let groups = sets.iter().flat_map(|set| &set.side.scenario.groups);
    let listed: BTreeSet<String> =
        groups.filter(|group| !group.members.is_empty()).map(|it| it.name.clone()).collect();
    let with_office: BTreeSet<String> = sets.iter_mut().flat_map(groups_with_office).collect();

    let mut n_numbered = 0;
    for group in &listed {
        let people = sorted_people(sets, group);
        for (at, set) in sets.iter_mut().enumerate() {
            let mut rows = Vec::new();
            for (person, number) in people.iter().zip(n_numbered + 1..) {
                if let Some(old_place) = person.places[at] {
                    rows.push(NumberedRow { old_place, name: format!("member {number}") });
                }
            }
            if with_office.contains(group) {
                rows.stable_sort_by_key(|row| row.old_place != 0);
            }
            rewrite_list(set, group, &rows);
            rewrite_paths(set, group, &rows);
            move_askers(set, group, &rows.iter().map(|row| row.old_place).collect::<Vec<_>>());
        }
        n_numbered += people.len();
    }
}

fn members_of<'s>(set: &RuleSet<'s>, group: &str) -> &'s [Member] {
    set.side.scenario.groups.iter().find(|it| it.name == group).map_or(&[], |it| &it.members)
}

/// Returns the groups whose first member may have an office, such as signing alone or a casting
/// vote. That member has to stay the first.
fn groups_with_office(set: &mut RuleSet) -> Vec<String> {
    let mut holders = BTreeSet::new();
    replace_words(&mut set.document, &mut |way, word| {
        let keys: Vec<&str> = way.iter().map(String::as_str).collect();
        if let [.., "executive", "body"]
        | [.., "casting_vote" | "deputy" | "facilitator" | "liaison"] = keys[..]
        {
            holders.insert(word.to_owned());
        }
        None
    });

    let scenario = &set.side.scenario;
    let mut groups = holders.iter().cloned().collect::<Vec<_>>();
    for body in scenario.bodies.iter().filter(|body| holders.contains(&body.name)) {
        if body.elected.is_none() && body.drawn.is_none() {
            groups.extend(body.groups.iter().map(|it| scenario.groups[it.idx()].name.clone()));
        }
    }
    groups
}

/// Returns the members of a group, the largest first. The amounts of the first rule set count
/// before those of the next.
fn sorted_people(sets: &[RuleSet], group: &str) -> Vec<Person> {
    // Rows without a name, or with the same one, are told apart by their order.
    let mut by_name: BTreeMap<(&str, usize), Person> = BTreeMap::new();
    for (at, set) in sets.iter().enumerate() {
        let mut n_namesakes: BTreeMap<&str, usize> = BTreeMap::new();
        for (place, member) in members_of(set, group).iter().enumerate() {
            let nth = n_namesakes.entry(&member.name).or_default();
            *nth += 1;

            let person = by_name.entry((&member.name, *nth)).or_insert_with(|| Person {
                places: vec![None; sets.len()],
                amounts: sets.iter().map(|_| None).collect(),
            });
            person.places[at] = Some(place);
            person.amounts[at] = Some(Amounts::of(member));
        }
    }

    // Equal members keep their order, so that numbering a numbered list changes nothing.
    let mut people: Vec<Person> = by_name.into_values().collect();
    people.stable_sort_by(|one, other| {
        let by_amounts = other.amounts.partial_cmp(&one.amounts).unwrap_or(Ordering::Equal);
        by_amounts.then_with(|| one.places.cmp(&other.places))
    });
    people
}

fn rewrite_list(set: &mut RuleSet, group: &str, rows: &[NumberedRow]) {
    if rows.is_empty() {
        return;
    }

    let list = &mut set.document["people"][group]["members"];
    let Ok(Value::Array(old)) = std::mem::take(list).into_value() else {
        unreachable!("a valid rule set has its members in a list");
    };
    let mut new = Array::new();
    for row in rows {
        let member = old.get(row.old_place).and_then(Value::as_inline_table);
        let mut member = member.expect("the list has a table for each member").clone();
        member.insert("name", row.name.as_str().into());
        member.sort_values_by(|one, _, other, _| {
            (one.get() != "name", one.get()).cmp(&(other.get() != "name", other.get()))
        });
        member.decor_mut().clear();
        new.push(member);
    }
    *list = Item::Value(new.into());
}

/// Renames the members in paths such as `people.donors.members.Ada.theta`, which may also give a
/// member's place.
fn rewrite_paths(set: &mut RuleSet, group: &str, rows: &[NumberedRow]) {
    let members = members_of(set, group);
    replace_words(&mut set.document, &mut |way, word| {
        let [.., section, id, key] = way else { return None };
        if section != "people" || key != "members" || (id != group && id != "*") {
            return None;
        }
        let place = members.iter().position(|it| it.name == word).or_else(|| word.parse().ok())?;
        rows.iter().find(|row| row.old_place == place).map(|row| row.name.clone())
    });
}
