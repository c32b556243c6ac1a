//! Presents the items of lists inside a table's objects as rows, with the fields of the objects
//! around them.

use super::{Columns, KEY_COLUMN, MAX_DEPTH, Rows, elements, fill, flatten, is_list, is_object};
use crate::table::{Body, Table, Visitor};
use folkmoot_engine::scenario::{Problems, nearest_or_all};
use folkmoot_scenario_file::table::NAME_HEADINGS;
use serde_json::value::RawValue;
use std::collections::{BTreeMap, BTreeSet};

/// What a heading may put after the key of a list.
const LIST_SIGN: &str = "[]";

/// Fields that usually name a voter, the likeliest first.
const VOTER_FIELDS: [&str; 8] =
    ["voter.id", "voter.address", "voter", "owner", "member", "address", "signer", "name"];

/// Parts of less usual fields that may name a voter.
const VOTER_WORDS: [&str; 7] = ["voter", "member", "user", "account", "address", "signer", "name"];

/// The levels that lead to nested rows: first the table's objects, then the items of each list on
/// the way.
pub(crate) struct Nesting(Vec<Level>);

#[derive(Default)]
struct Level {
    /// The cells that this level's objects fill: each value's path in the object, and its position
    /// in the row. An empty path stands for an item that is no object.
    cells: Vec<(String, usize)>,
    /// The path of the list that holds the next level.
    list: Option<String>,
}

/// The paths of some objects, and the lists among their values.
#[derive(Default)]
struct Survey<'t> {
    columns: Columns,
    lists: BTreeMap<String, Vec<&'t RawValue>>,
}

impl<'t> Survey<'t> {
    fn of(objects: impl IntoIterator<Item = &'t RawValue>) -> Survey<'t> {
        let mut survey = Survey::default();
        for object in objects {
            flatten(object, &mut String::new(), 0, &mut |path, value| {
                survey.columns.add(path);
                if is_list(value) {
                    survey.lists.entry(path.to_owned()).or_default().push(value);
                }
            });
        }
        survey
    }

    fn column(&self, heading: &str) -> Option<&String> {
        let names = || self.columns.names.iter();
        names()
            .find(|name| *name == heading)
            .or_else(|| names().find(|name| name.to_lowercase() == heading.to_lowercase()))
    }

    /// Returns the field that most likely names a voter, after its rank among such names.
    fn voter_field(&self) -> Option<(usize, &String)> {
        let usual = VOTER_FIELDS.iter().chain(&NAME_HEADINGS);
        if let Some(found) = usual.enumerate().find_map(|(rank, it)| Some((rank, self.column(it)?)))
        {
            return Some(found);
        }

        let speaks_of_voter = |field: &&String| {
            let field = field.to_lowercase();
            VOTER_WORDS.iter().any(|word| field.contains(word))
        };
        Some((usize::MAX, self.columns.names.iter().find(speaks_of_voter)?))
    }

    fn items(&self, list: &str) -> Vec<&'t RawValue> {
        self.lists[list].iter().flat_map(|list| items(list)).collect()
    }
}

fn items(list: &RawValue) -> impl Iterator<Item = &RawValue> {
    elements(list.get()).into_iter().filter(|item| item.get() != "null")
}

/// Returns the rest of a heading that leads into a list.
fn inside<'h>(list: &str, heading: &'h str) -> Option<&'h str> {
    let (_, rest) = heading
        .split_at_checked(list.len())
        .filter(|(start, _)| start.eq_ignore_ascii_case(list))?;
    if rest == LIST_SIGN { Some("") } else { rest.trim_prefix(LIST_SIGN).strip_prefix('.') }
}

impl<'t> Table<'t> {
    /// Returns a table of just these columns, if some of them lead into a list and the others
    /// exist.
    ///
    /// # Errors
    /// When they lead into two lists side by side, or to a field that a list's items lack.
    pub(crate) fn nested(&self, headings: &[&str]) -> Result<Option<Table<'t>>, Problems> {
        let Body::Json(rows) = &self.body else { return Ok(None) };

        // A mapping may name one column twice.
        let mut seen = BTreeSet::new();
        let headings = &headings
            .iter()
            .copied()
            .filter(|heading| seen.insert(*heading))
            .collect::<Vec<_>>()[..];

        let missing = || headings.iter().filter(|heading| self.column(heading).is_none());
        let own_list = |heading| inside(rows.key.as_deref()?, heading);
        let below_own_list: Option<Vec<&str>> =
            headings.iter().map(|heading| own_list(heading)).collect();
        let (objects, paths) = match (below_own_list, rows.parent) {
            _ if missing().next().is_none() => return Ok(None),
            (Some(paths), Some(_)) => (rows.objects.clone(), paths),
            (None, Some(parent)) if missing().any(|heading| own_list(heading).is_some()) => {
                (vec![(None, parent)], headings.to_vec())
            }
            _ if missing()
                .all(|heading| self.columns.iter().any(|list| inside(list, heading).is_some())) =>
            {
                (rows.objects.clone(), headings.to_vec())
            }
            _ => return Ok(None),
        };

        let mut survey = Survey::of(objects.iter().map(|(_, object)| *object));
        if matches!(objects[..], [(Some(_), _), ..]) {
            survey.columns.add(KEY_COLUMN);
        }
        let nesting = Nesting::find(self.file, survey, headings, paths)?;
        Ok(nesting.map(|nesting| {
            let body = Body::Json(Rows {
                objects,
                key: rows.key.clone(),
                parent: None,
                nesting: Some(nesting),
                paging: rows.paging,
            });
            let columns = headings.iter().map(|heading| heading.trim().to_owned()).collect();
            Table::new(self.file, columns, body, self.notation)
        }))
    }

    /// Returns whether the rows come from lists inside the items of the list that the file has.
    pub(crate) fn is_nested(&self) -> bool {
        let Body::Json(Rows { nesting: Some(Nesting(levels)), key, .. }) = &self.body else {
            return false;
        };
        levels.iter().any(|level| level.list.is_some() && level.list.as_deref() != key.as_deref())
    }

    /// Suggests how a mapping reaches the list inside its objects that seems to hold ballots;
    /// `None` unless a list has a field that could name a voter.
    pub(crate) fn nested_hint(&self) -> Option<String> {
        let Body::Json(rows) = &self.body else { return None };
        let survey = Survey::of(rows.objects.iter().map(|(_, object)| *object));
        let fields = survey.lists.keys().map(|list| (list, Survey::of(survey.items(list))));
        let likeliest = |(list, fields): (&String, Survey)| {
            let (rank, field) = fields.voter_field()?;
            Some((rank, list.clone(), field.clone()))
        };
        let (_, list, field) = fields.filter_map(likeliest).min()?;
        Some(format!(
            "if the list `{list}` holds the ballots, name its fields in a mapping for `--map`, as in `voter = \"{list}.{field}\"`"
        ))
    }
}

impl Nesting {
    /// Follows the `paths` of the `headings` from list to list. Returns nothing if the outermost
    /// objects lack one.
    fn find<'t>(
        file: &str,
        mut survey: Survey<'t>,
        headings: &[&str],
        paths: Vec<&str>,
    ) -> Result<Option<Nesting>, Problems> {
        let mut pending: Vec<_> = paths.into_iter().map(str::trim).zip(0..).collect();
        let mut levels = Vec::<Level>::new();

        while levels.len() <= MAX_DEPTH {
            survey.columns.check(file)?;
            let mut level = Level::default();
            for (path, at) in std::mem::take(&mut pending) {
                let inner =
                    || survey.lists.keys().find_map(|list| Some((list, inside(list, path)?)));
                if let Some(column) =
                    survey.column(path).cloned().or(path.is_empty().then(String::new))
                {
                    level.cells.push((column, at));
                } else if let Some((list, rest)) = inner() {
                    if let Some(other) =
                        level.list.replace(list.clone()).filter(|other| other != list)
                    {
                        let found = format!("`{other}` and `{list}`");
                        let hint = "take all of a table's columns from one list";
                        return Err(crate::invalid(
                            file,
                            "one list of ballots in the mapping",
                            &found,
                            hint,
                        ));
                    }
                    pending.push((rest, at));
                } else if levels.is_empty() {
                    return Ok(None);
                } else {
                    let fields: Vec<_> = survey.columns.names.iter().map(String::as_str).collect();
                    let hint = nearest_or_all(path, &fields)
                        .unwrap_or("write `[]` after a list of plain values".to_owned());
                    let found = format!("no `{path}` in the items of the list");
                    return Err(crate::invalid(
                        file,
                        &format!("the column `{}` of the mapping", headings[at]),
                        &found,
                        &hint,
                    ));
                }
            }

            let items = level.list.as_ref().map(|list| survey.items(list)).unwrap_or_default();
            levels.push(level);
            if items.is_empty() {
                return Ok(Some(Nesting(levels)));
            }
            survey = Survey::of(items);
        }
        Ok(None)
    }

    /// Visits each item of the innermost lists as a row. A row's number is that of its outermost
    /// object.
    pub(crate) fn for_each(
        &self,
        rows: &Rows,
        cells: &mut [String],
        visit: Visitor,
    ) -> Result<(), Problems> {
        for ((key, object), number) in rows.objects.iter().zip(1..) {
            expand(&self.0, object, key.as_deref(), cells, &mut |cells| visit(cells, number))?;
        }
        Ok(())
    }
}

type CellVisitor<'v> = &'v mut dyn FnMut(&[String]) -> Result<(), Problems>;

fn expand(
    levels: &[Level],
    value: &RawValue,
    key: Option<&str>,
    cells: &mut [String],
    visit: CellVisitor,
) -> Result<(), Problems> {
    let [level, inner @ ..] = levels else { return Ok(()) };
    for (path, at) in &level.cells {
        key.filter(|_| path == KEY_COLUMN).unwrap_or_default().clone_into(&mut cells[*at]);
    }

    let mut list = None;
    let mut take = |path: &str, value| {
        level
            .cells
            .iter()
            .filter(|(wanted, _)| wanted == path)
            .for_each(|(_, at)| fill(&mut cells[*at], value));
        if level.list.as_deref() == Some(path) {
            list = Some(value);
        }
    };
    if is_object(value) {
        flatten(value, &mut String::new(), 0, &mut take)
    } else {
        take("", value)
    }

    if level.list.is_none() {
        return visit(cells);
    }
    list.into_iter().flat_map(items).try_for_each(|item| expand(inner, item, None, cells, visit))
}
