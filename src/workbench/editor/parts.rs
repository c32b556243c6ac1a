//! Adds, renames and removes the funders, bodies and teams on the map. Each edit corrects a fact,
//! so it changes both the baseline and the draft.

use super::shared_requests::shared_anew;
use crate::edit::{Tree, amount_as_toml, apply, join, kind_path, quoted, read_amount, rewrite};
use crate::rejection::Rejection;
use crate::roles::{drawn_kind, funders, gives_money, kind_without_teams, pledged, with_article};
use crate::session::{Session, Side};
use folkmoot_analysis::amendments::steps::{NewStep, must_go_first};
use folkmoot_base::rules::Flaw;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::text::{is_hidden, snake_case, visible};
use folkmoot_engine::scenario::{MECHANISMS, Problems, split_path};
use folkmoot_runs::command_line::Edit;
use serde::Deserialize;

const MAX_NAME_LENGTH: usize = 60;

/// Keys that a new funder, body or team may not take, because scenarios or result columns already
/// use them.
const RESERVED_KEYS: [&str; 12] = [
    "adversary",
    "community_seat",
    "honest",
    "imbalance",
    "nobody",
    "none",
    "other_members",
    "own_cell",
    "sd",
    "top",
    "unchanged",
    "what_if",
];

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PartKind {
    Funder,
    Body,
    Team,
}

/// Trims spaces and invisible characters from a typed name. Rejects a name that is empty or too
/// long, or has an invisible character inside.
pub(crate) fn checked_name<'t>(typed: &'t str, label: &str) -> Result<&'t str, Rejection> {
    let name = typed.trim_matches(|it: char| it.is_whitespace() || is_hidden(it));
    let is_fit = (1..=MAX_NAME_LENGTH).contains(&name.chars().count()) && !name.contains(is_hidden);
    is_fit.then_some(name).ok_or_else(|| {
        Rejection::invalid(format!(
            "{label}: expected 1 to {MAX_NAME_LENGTH} characters on one line, none of them invisible, found \u{2018}{}\u{2019}.", visible(name)
        ))
    })
}

/// Returns the refusal of a name that another part has.
pub(crate) fn name_is_taken(label: &str, name: &str) -> Rejection {
    Rejection::invalid(format!(
        "{label}: expected a name that no other part has, found \u{2018}{}\u{2019}.",
        visible(name)
    ))
}

/// Checks a typed name as [`checked_name`] does, and that no group or body has it but the one with
/// the key `own`.
fn free_name<'t>(session: &Session, typed: &'t str, own: &str) -> Result<&'t str, Rejection> {
    let name = checked_name(typed, "Name")?;
    for scenario in session.valid_pair()?.scenarios() {
        let groups = scenario.groups.iter().map(|group| &group.name);
        let mut keys = groups.chain(scenario.bodies.iter().map(|body| &body.name));
        if keys.any(|key| key != own && scenario.called(key).to_lowercase() == name.to_lowercase())
        {
            return Err(name_is_taken("Name", name));
        }
    }
    Ok(name)
}

/// Returns an unused key for a new part: its name in snake case, or `noun` if that does not start
/// with an ASCII letter. A number is added if the key is taken or reserved.
pub(crate) fn free_key(name: &str, noun: &str, is_taken: &dyn Fn(&str) -> bool) -> String {
    let own = snake_case(name);
    let stem = if own.starts_with(|it: char| it.is_ascii_alphabetic()) { &own } else { noun };
    let mut keys = (1..).map(|n| if n == 1 { stem.to_owned() } else { format!("{stem}_{n}") });
    let is_free = |key: &String| !is_taken(key) && !RESERVED_KEYS.contains(&key.as_str());
    keys.find(is_free).expect("numbers do not end")
}

/// Applies `edit` to the baseline and the draft, or to neither if one would become invalid. The
/// error message starts with `refusal`, unless the rules were invalid before the edit.
pub(crate) fn correct(
    session: &mut Session,
    refusal: &str,
    edit: &dyn Fn(&Side) -> Result<String, Problems>,
) -> Result<(), Rejection> {
    correct_control(session, None, refusal, edit)
}

/// Applies `edit` to the baseline and the draft as they were before the latest consecutive edits of
/// the control `key`, or as they are if `key` is `None`. Changes neither if one would become
/// invalid. See [`Session::before_edits_of`].
pub(crate) fn correct_control(
    session: &mut Session,
    key: Option<String>,
    refusal: &str,
    edit: &dyn Fn(&Side) -> Result<String, Problems>,
) -> Result<(), Rejection> {
    session.valid_pair()?;
    let checked = |text: &String| {
        let before = session.load_side(text, None)?;
        let after = session.load_side(&edit(&before)?, None)?;
        let edited = shared_anew(&before, &after)?;
        session.load_side(&edited, None).and(Ok(edited))
    };
    let explained =
        |problems| Rejection::invalid(format!("{refusal} {}", Rejection::from(problems).1));
    let [baseline, draft] = &session.before_edits_of(key.as_deref()).texts;
    let texts = [checked(baseline).map_err(explained)?, checked(draft).map_err(explained)?];
    session.change(session.with_same_what_ifs(texts), key);
    Ok(())
}

pub(crate) fn add(
    session: &mut Session,
    kind: PartKind,
    name: &str,
    amount: &str,
) -> Result<Vec<String>, Rejection> {
    let name = free_name(session, name, "")?;

    let [baseline, draft] = &session.valid_pair()?.sides;
    let taken = [baseline, draft].map(|side| crate::edit::part_names(&side.resolved)).concat();
    let key = &free_key(name, "part", &|key| taken.iter().any(|other| snake_case(other) == key));

    let currency = &baseline.scenario.currency;
    let edits = match kind {
        PartKind::Funder => {
            let pledge = read_amount(amount, currency).filter(|it| *it > 0.0).ok_or_else(|| {
                let expected = "expected a sum above 0, such as 100 000 or 100k";
                Rejection::invalid(format!("Amount: {expected}, found \u{2018}{amount}\u{2019}."))
            })?;
            new_funder(baseline, key, pledge)
        }
        PartKind::Team => new_team(baseline, key),
        PartKind::Body => new_body(baseline, key),
    };

    let mut edits = edits.ok_or_else(|| Rejection::invalid("There is no such part to copy."))?;
    edits.push((join("names", key), quoted(name)));
    let goes_first = matches!(kind, PartKind::Body) && votes_first(baseline);
    correct(session, "It cannot be added.", &|side| apply("", &side.text, &edits))?;

    let reason = "It votes first, because some requests leave the route early, or a later vote would lift the limit of another body.";
    Ok(if goes_first { vec![reason.to_owned()] } else { Vec::new() })
}

/// Returns the edits that copy the entry `model` of `table` to `key` without the `dropped` keys,
/// and add the copy to each of the `name_lists` that names the original. Returns `None` if there is
/// no such entry.
fn copy(side: &Side, table: &str, [model, key]: [&str; 2], dropped: &[&str]) -> Option<Vec<Edit>> {
    let mut copy = side.authored.at(&join(table, model))?.clone();
    dropped.iter().for_each(|key| copy.put(key, None));
    let has_model = |path: &String| {
        let list = side.authored.elements_at(path);
        list.iter().any(|name| name.plain() == model)
    };
    let lists = name_lists(&side.authored).into_iter().filter(has_model);
    let entries = lists.map(|path| (path + ".+", quoted(key)));
    Some([(join(table, key), copy.inline())].into_iter().chain(entries).collect())
}

/// Returns the paths of each group's and cell's `seats`, each kind's `brought_by` and `removes`,
/// and `constituents`, whether or not they are set. These lists name groups or bodies.
pub(super) fn name_lists(tree: &Tree) -> Vec<String> {
    let places = [
        ("people", "seats"),
        ("cells", "seats"),
        ("decisions", "brought_by"),
        ("decisions", "removes"),
    ];
    let paths = places.into_iter().flat_map(|(table, key)| {
        tree.entries_at(table).iter().map(move |(name, _)| format!("{}.{key}", join(table, name)))
    });
    paths.chain(["constituents".to_owned()]).collect()
}

fn new_funder(side: &Side, key: &str, pledge: f64) -> Option<Vec<Edit>> {
    let smallest =
        funders(&side.scenario).min_by(|one, other| pledged(one).total_cmp(&pledged(other)))?;
    let dropped = ["table", "columns", "only", "repeats", "members", "decimals"];
    let mut edits = copy(side, "people", [&smallest.name, key], &dropped)?;
    let own = [("count", "1".to_owned()), ("pledge", amount_as_toml(pledge))];
    edits.extend(own.map(|(setting, value)| (format!("people.{key}.{setting}"), value)));
    Some(edits)
}

/// Returns the edits that add a team like the last one, or a first team to rules that await one.
fn new_team(side: &Side, key: &str) -> Option<Vec<Edit>> {
    if let Some(last) = side.scenario.cells.last() {
        return copy(side, "cells", [&last.name, key], &["later"]);
    }

    let kind = &kind_without_teams(&side.scenario)?.name;
    let size = "{ lognormal = { median = 6_000, sigma = 0.7 } }";
    let work = format!("{{ kind = {}, arrivals = \"2 per month\", size = {size} }}", quoted(kind));
    let mut edits =
        vec![("cells".to_owned(), format!("{{ {key} = {{ members = 5, work = {work} }} }}"))];

    let askers = kind_path(kind) + ".brought_by";
    if side.authored.at(&askers).is_some() {
        edits.push((askers + ".+", quoted(key)));
    }
    Some(edits)
}

fn votes_first(Side { scenario, .. }: &Side) -> bool {
    drawn_kind(scenario).is_some_and(|kind| must_go_first(scenario, kind, NewStep::Approves))
}

/// Returns the edits that add a council of five members who meet every month, and add its vote to
/// the main route, with the `cost_above` of the last stage. Returns `None` if there is no main
/// route.
fn new_body(side: &Side, key: &str) -> Option<Vec<Edit>> {
    let scenario = &side.scenario;
    let kind = drawn_kind(scenario)?;
    let name = quoted(key);
    let above = kind.route.last().and_then(|stage| stage.guard.cost_above);
    let when =
        above.map(|it| format!("when = {{ cost_above = {} }}, ", amount_as_toml(it.major())));
    let stage =
        format!("{{ name = {name}, {}vote = {{ body = {name} }} }}", when.unwrap_or_default());
    let group = format!("{{ archetype = \"strategic_partner\", count = 5, seats = [{name}] }}");
    let body = r#"{ kind = "council", meets = { every = "1 month" } }"#;
    let route = kind_path(&kind.name) + ".route";
    let step = if votes_first(side) {
        // The other steps keep the spelling of their author.
        let others = side.authored.at(&route)?.elements()?.iter().map(Tree::inline);
        let stages: Vec<String> = [stage].into_iter().chain(others).collect();
        (route, format!("[{}]", stages.join(", ")))
    } else {
        (route + ".+", stage)
    };
    Some(vec![(join("people", key), group), (join("bodies", key), body.to_owned()), step])
}

/// Splits the path of a group, body or cell into its table and its key. Returns `None` for any
/// other path, or if `draft` lacks the part.
pub(crate) fn table_and_key<'p>(draft: &Side, path: &'p str) -> Option<[&'p str; 2]> {
    let words: Vec<_> = split_path(path).map(|(_, word)| word).collect();
    let [table @ ("people" | "bodies" | "cells"), key] = words[..] else { return None };
    draft.authored.at(path).map(|_| [table, key])
}

pub(crate) fn existing<'p>(session: &Session, path: &'p str) -> Result<[&'p str; 2], Rejection> {
    table_and_key(&session.valid_pair()?.sides[1], path)
        .ok_or_else(|| Rejection::invalid(format!("There is no part `{path}`.")))
}

/// Changes the display name of a part on both sides. The part's key stays, and with it the random
/// numbers and every result.
pub(crate) fn rename(session: &mut Session, path: &str, name: &str) -> Result<(), Rejection> {
    let [_, key] = existing(session, path)?;
    let edit = [(join("names", key), quoted(free_name(session, name, key)?))];
    correct(session, "It cannot have this name.", &|side| {
        apply("", &side.text, if side.authored.at(path).is_some() { &edit } else { &[] })
    })
}

pub(crate) fn remove(session: &mut Session, path: &str) -> Result<(), Rejection> {
    const NEEDED: &str = "The rules need this part.";
    let part = existing(session, path)?;
    let n_gaps = |session: &Session| {
        let warnings = session.pair.iter().flat_map(|pair| &pair.sides[0].warnings);
        warnings.filter(|it| it.flaw == Some(Flaw::GapOrOverlap)).count()
    };
    let has_steps = |session: &Session| {
        let mut kinds = session.pair.iter().flat_map(|pair| &pair.sides[0].scenario.kinds);
        kinds.any(|kind| kind.route.iter().any(|stage| stage.decider != Decider::Nobody))
    };
    let before = n_gaps(session);
    let had_steps = has_steps(session);

    session.as_one_step(|session| {
        correct(session, NEEDED, &|side| rewrite("", &side.text, without(side, part).0))?;
        if had_steps && !has_steps(session) {
            return Err(Rejection::invalid(format!(
                "{NEEDED} Without it, nobody would decide anything."
            )));
        }

        let gap = format!("{NEEDED} Without it, some requests would be paid unexamined.");
        if n_gaps(session) > before { Err(Rejection::invalid(gap)) } else { Ok(()) }
    })
}

/// Returns a side's tree with a part removed, and descriptions of the groups, stages, requests and
/// changes that are removed with the part.
pub(crate) fn without(side: &Side, [table, key]: [&str; 2]) -> (Tree, Vec<String>) {
    let Side { authored, scenario, .. } = side;
    let mut tree = authored.clone();
    let mut also = Vec::new();
    let mut gone = vec![key];
    tree.put(&join(table, key), None);
    remove_ranges_of(&mut tree, &join(table, key));

    let sits_only_here = |name: &str| {
        let seats = authored.at(&(join("people", name) + ".seats")).and_then(Tree::elements);
        table == "bodies" && matches!(seats, Some([only]) if only.plain() == key)
    };
    for group in scenario.groups.iter().filter(|it| sits_only_here(&it.name) && !gives_money(it)) {
        tree.put(&join("people", &group.name), None);
        remove_ranges_of(&mut tree, &join("people", &group.name));
        also.push(if group.name == key {
            "its members".to_owned()
        } else {
            with_article(&scenario.called(&group.name))
        });
        gone.push(&group.name);
    }

    for path in name_lists(authored) {
        // A group may have the name of a body that stays.
        let names_bodies = path != "constituents";
        let is_gone = |name: &Tree| {
            if names_bodies {
                table != "people" && name.plain() == key
            } else {
                gone[usize::from(table == "bodies")..].contains(&name.plain())
            }
        };
        remove_elements(&mut tree, &path, &is_gone);
    }

    let is_decided_by_it = |stage: &Tree| {
        let mut bodies = MECHANISMS.iter().filter_map(|rule| stage.child(rule)?.child("body"));
        table != "people" && bodies.any(|body| body.plain() == key)
    };
    for (kind, _) in authored.entries_at("decisions") {
        let path = kind_path(kind) + ".route";
        let stages = remove_elements(&mut tree, &path, &is_decided_by_it);
        let names = stages.iter().filter_map(Tree::name).map(|name| scenario.called(name));
        also.extend(names.map(|name| format!("the step \u{2018}{name}\u{2019}")));
    }

    for (section, noun) in [("proposals", "the requests"), ("changes", "the change")] {
        for (name, _) in authored.entries_at(section).iter().filter(|(_, it)| mentions(it, &gone)) {
            tree.put(&join(section, name), None);
            also.push(format!("{noun} \u{2018}{}\u{2019}", scenario.called(name)));
        }
    }

    (tree, also)
}

/// Removes the entries of the scenario's `ranges` table whose paths lie at or below `part`.
pub(super) fn remove_ranges_of(tree: &mut Tree, part: &str) {
    let paths = tree.entries_at("ranges").iter().map(|(path, _)| path.clone());
    let own: Vec<String> =
        paths.filter(|path| format!("{path}.").starts_with(&format!("{part}."))).collect();
    own.iter().for_each(|path| tree.put(&join("ranges", path), None));
}

/// Removes elements from the list at a path, if there is one, and returns them.
pub(super) fn remove_elements(
    tree: &mut Tree,
    path: &str,
    is_gone: &dyn Fn(&Tree) -> bool,
) -> Vec<Tree> {
    let Some(list) = tree.at(path).and_then(Tree::elements) else { return Vec::new() };
    let (removed, kept) = list.iter().cloned().partition(is_gone);
    tree.put(path, Some(Tree::List(kept)));
    removed
}

/// Returns whether any of `names` occurs in `tree`, as a value or as a word after the first in a
/// dotted key.
pub(super) fn mentions(tree: &Tree, names: &[&str]) -> bool {
    match tree {
        Tree::Leaf { plain, .. } => names.contains(&plain.as_str()),
        Tree::List(elements) => elements.iter().any(|element| mentions(element, names)),
        Tree::Table(entries) => entries.iter().any(|(path, value)| {
            split_path(path).skip(1).any(|(_, word)| names.contains(&word))
                || mentions(value, names)
        }),
    }
}
