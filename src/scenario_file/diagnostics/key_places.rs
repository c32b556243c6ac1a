//! Finds where a key belongs that its own table does not know.
//!
//! The schema gives every table that has a key of this name. Those that take the value are ranked
//! by the way to them, and a table that the file has already is nearer than one that it lacks.

use super::error_messages::{list, similar};
use super::shape::Shape;
use super::value_hints::{as_toml, rewritten};
use crate::edits::SECTIONS;
use folkmoot_base::sort::StableSort;
use toml::de::{DeTable, DeValue};

/// Stands in a path for a name of the author's.
const ANY_NAME: &str = "NAME";
/// Stands in a path for an element of a list.
const ANY_ELEMENT: &str = "N";

/// The distance that is added for each table that the file lacks, and for moving to another
/// section.
const DETOUR_STEPS: usize = 3;

const MAX_PLACES: usize = 3;

/// Words that mean something else elsewhere in the schema, or nothing: how the path of their table
/// ends, the words, and the hint.
#[rustfmt::skip]
const OTHER_WORDS: [(&str, &str, &str); 17] = [
    ("bodies.*", "members size count seats",
        "a body has the members of the groups that list it in their `seats`: set `count` under `[people.NAME]`, or for an \
         elected body `seats` in `elected = { ... }`"),
    ("bodies.*", "name", "give it a display name under `[names]`"),
    ("people.*", "name", "give it a display name under `[names]`"),
    ("people.*", "size number", "did you mean `count`?"),
    ("cells.*", "count number", "did you mean `members`?"),
    ("work", "cost amount", "did you mean `size`?"),
    ("elected", "term_limit max_terms", "did you mean `terms`?"),
    ("when", "cost_below cost_under", "write `cost_at_most`, which includes the sum itself"),
    ("when", "cost_at_least cost_from cost_over", "write `cost_above`, which leaves out the sum itself"),
    ("vote", "window", "did you mean `period`?"),
    ("vote", "threshold supermajority", "did you mean `majority`?"),
    ("optimistic.objections", "share percent", "did you mean `weight`, a share of the votes? `seats` counts members"),
    ("optimistic", "period", "did you mean `window`?"),
    ("vote.quorum", "members seats count votes", "did you mean `participation_weight`?"),
    ("vote.quorum", "share", "did you mean `participation`?"),
    ("meets.quorum", "participation", "did you mean `share`?"),
    ("meets.quorum", "participation_weight seats count", "did you mean `members`?"),
];

/// A key that its table does not know.
pub(crate) struct UnknownKey<'a, 't> {
    pub root: &'a DeTable<'t>,
    /// The path of the table in which the key was written.
    pub table: &'a [&'a str],
    pub name: &'a str,
    pub value: &'a DeValue<'t>,
    /// Whether the key was given as a dotted path, as by `--set`.
    pub is_edit: bool,
}

/// A table in which the schema allows the unknown key.
struct Place<'a> {
    path: Vec<&'a str>,
    /// The length of the prefix that `path` shares with the table in which the key was written.
    n_shared: usize,
    /// The number of tables along `path` that the file does not have.
    n_missing: usize,
    /// The value as it would have to be written in this table, if that differs.
    rewritten: Option<String>,
    takes_value: bool,
}

impl Place<'_> {
    /// Returns whether this table is the top of the file, or lies in the key's own section.
    fn is_near(&self) -> bool {
        self.path.is_empty() || self.n_shared > 0
    }
}

impl<'a> UnknownKey<'a, '_> {
    /// Returns a hint on where the key belongs; `None` if a spelling hint or the list of valid keys
    /// would say more.
    pub(crate) fn hint(&self) -> Option<String> {
        if let Some(hint) = self.other_word_hint() {
            return Some(hint.to_owned());
        }
        if let Some(hint) = self.period_hint() {
            return Some(hint);
        }

        let spellings = similar(self.name, &Shape::at(self.table).keys());
        let mut places = Vec::new();
        self.collect_places(&Shape::whole_file(), &mut Vec::new(), &mut places);
        if !spellings.is_empty() || places.iter().any(|place| place.takes_value) {
            places.retain(|place| place.takes_value);
        } else if let Some(hint) = self.section_hint().or_else(|| self.sibling_hint()) {
            return Some(hint);
        }
        places.stable_sort_by_key(|place| self.distance(place));

        let best = places.first()?;
        let mut hint = self.describe(&self.shortlist(&places));
        if !spellings.is_empty() && !best.is_near() {
            hint += &format!("; or did you mean {}?", list(&spellings));
        }
        Some(hint)
    }

    fn other_word_hint(&self) -> Option<&'static str> {
        let is_table = |end: &str| {
            let mut own = self.table.iter().rev();
            end.rsplit('.').all(|word| own.next().is_some_and(|it| word == "*" || word == *it))
        };
        let is_word = |words: &str| words.split(' ').any(|word| word == self.name);
        let found = OTHER_WORDS.iter().find(|(end, words, _)| is_table(end) && is_word(words));
        found.map(|(.., hint)| *hint)
    }

    /// Recognises `per = "month"` in a regular payment.
    fn period_hint(&self) -> Option<String> {
        let table = Shape::at(self.table);
        if self.name != "per" || !table.has("every") || !table.has("amount") {
            return None;
        }

        let every = rewritten("every", &table.key("every"), self.value)?;
        Some(format!("write `every = {every}`"))
    }

    /// Recognises a table such as `[board]` by its keys as one of a section.
    fn section_hint(&self) -> Option<String> {
        let keys = self.value.as_table()?;
        if !self.table.is_empty() || keys.is_empty() {
            return None;
        }

        let has_keys = |section: &&&str| takes_keys(&Shape::at(&[**section, ANY_NAME]), keys);
        let section = SECTIONS.iter().find(has_keys)?;
        Some(format!("write `[{section}.{}]`", self.name))
    }

    /// Recognises a table by its keys as the value of another key of the same table, such as a
    /// `veto` with the keys of `optimistic`.
    fn sibling_hint(&self) -> Option<String> {
        let keys = self.value.as_table().filter(|keys| !keys.is_empty())?;
        let table = Shape::at(self.table);
        let mut fitting = table.keys();
        fitting.retain(|key| keys.keys().all(|it| table.key(key).has(it.get_ref())));

        let [only] = fitting[..] else { return None };
        Some(format!("did you mean `{only}`? It has these keys"))
    }

    fn collect_places(&self, shape: &Shape, path: &mut Vec<&'a str>, found: &mut Vec<Place<'a>>) {
        if shape.has(self.name) {
            found.extend(self.place(path, &shape.key(self.name)));
        }

        // On the way to the key's own table, its names stand for all others.
        let own = self.table.strip_prefix(&path[..]).and_then(|rest| rest.first().copied());
        let keys = shape.keys().into_iter().map(|key| (key, shape.key(key)));
        let others = [
            (own.unwrap_or(ANY_NAME), shape.named_entry()),
            (own.unwrap_or(ANY_ELEMENT), shape.element()),
        ];
        for (word, below) in keys.chain(others).filter(|(_, below)| below.exists()) {
            path.push(word);
            self.collect_places(&below, path, found);
            path.pop();
        }
    }

    fn place(&self, path: &[&'a str], shape: &Shape) -> Option<Place<'a>> {
        let n_shared = path.iter().zip(self.table).take_while(|(a, b)| a == b).count();
        let n_written = n_shared.max(written_depth(self.root, path));
        let n_missing = n_steps(&path[n_written..]);

        // Attacks and changes have many keys with everyday names, which nobody means by accident.
        let is_specialised = matches!(path.first(), Some(&("adversary" | "changes")));
        if path == self.table || is_specialised && n_shared == 0 && n_missing > 0 {
            return None;
        }

        let value = rewritten(self.name, shape, self.value);
        let takes_value = match self.value {
            DeValue::Table(keys) => takes_keys(shape, keys),
            DeValue::Array(_) => value.is_some() || shape.is_list(),
            _ => value.is_some(),
        };
        let rewritten = if value == as_toml(self.value) { None } else { value };
        Some(Place { path: path.to_vec(), n_shared, n_missing, rewritten, takes_value })
    }

    fn distance(&self, place: &Place) -> usize {
        let up = n_steps(&self.table[place.n_shared..]);
        let down = n_steps(&place.path[place.n_shared..]);
        let n_detours = place.n_missing + usize::from(!place.is_near());
        up + down + DETOUR_STEPS * n_detours
    }

    /// Returns the nearest of the sorted places and any that tie with it. A single nearest place
    /// may be joined by one other that the file already has.
    fn shortlist<'p>(&self, places: &'p [Place<'a>]) -> Vec<&'p Place<'a>> {
        let best = &places[0];
        let is_as_near = |place: &&Place| self.distance(place) == self.distance(best);
        let mut chosen: Vec<_> = places.iter().take_while(is_as_near).take(MAX_PLACES).collect();

        let is_above = best.n_shared == best.path.len();
        if chosen.len() == 1 && !is_above {
            let is_other = |it: &&Place| it.n_missing == 0 && it.path.last() != best.path.last();
            chosen.extend(places.iter().find(is_other));
        }
        chosen
    }

    fn describe(&self, places: &[&Place]) -> String {
        let name = self.name;
        let mut parts = Vec::new();
        for place in places {
            let mut part = if self.is_edit {
                format!("at `{}`", [&place.path[..], &[name]].concat().join("."))
            } else {
                describe_table(&place.path)
            };
            if let Some(value) = &place.rewritten {
                part += &format!(" as `{name} = {value}`");
            }
            parts.push(part);
        }
        format!("`{name}` belongs {}", parts.join(", or "))
    }
}

/// Says where a table is: its header, and the braces within it.
fn describe_table(path: &[&str]) -> String {
    let (header, inner) = match path {
        [] => return "at the top of the file, above the first `[table]`".to_owned(),
        ["decisions", kind, "route", _, inner @ ..] => {
            (format!("[[decisions.{kind}.route]]"), inner)
        }
        [section, name, inner @ ..] if Shape::at(&[*section]).named_entry().exists() => {
            (format!("[{section}.{name}]"), inner)
        }
        [section, inner @ ..] => (format!("[{section}]"), inner),
    };
    if inner.is_empty() {
        return format!("directly under `{header}`");
    }

    let mut braces = "{ ... }".to_owned();
    for (at, word) in inner.iter().enumerate().rev() {
        braces = match at {
            _ if is_element(word) => format!("[{braces}]"),
            0 => format!("{word} = {braces}"),
            _ => format!("{{ {word} = {braces} }}"),
        };
    }
    format!("inside `{braces}` under `{header}`")
}

fn takes_keys(shape: &Shape, table: &DeTable) -> bool {
    shape.named_entry().exists()
        || shape.is_table() && table.keys().all(|it| shape.has(it.get_ref()))
}

fn is_element(word: &str) -> bool {
    word == ANY_ELEMENT || word.parse::<usize>().is_ok()
}

/// Counts the tables along a path; a list and its element are one.
fn n_steps(path: &[&str]) -> usize {
    path.iter().filter(|word| **word != ANY_NAME && !is_element(word)).count()
}

/// Returns how many parts of a path the file has, under whichever name it has most.
fn written_depth(table: &DeTable, path: &[&str]) -> usize {
    let Some((first, rest)) = path.split_first() else { return 0 };
    let entries = table.iter().filter(|(key, _)| *first == ANY_NAME || key.get_ref() == first);
    entries.map(|(_, node)| 1 + depth_below(node.get_ref(), rest)).max().unwrap_or(0)
}

fn depth_below(value: &DeValue, path: &[&str]) -> usize {
    match (value, path.split_first()) {
        (DeValue::Table(table), _) => written_depth(table, path),
        (DeValue::Array(all), Some((first, rest))) => {
            let own = first.parse::<usize>().ok();
            let elements = all.iter().enumerate().filter(|(at, _)| own.is_none_or(|it| it == *at));
            elements.map(|(_, node)| 1 + depth_below(node.get_ref(), rest)).max().unwrap_or(0)
        }
        _ => 0,
    }
}
