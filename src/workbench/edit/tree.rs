//! The content of a TOML text without its layout, and the differences between two such contents.

use folkmoot_base::sort::StableSort;
use folkmoot_engine::scenario::{Document, Node, Problems, split_path};
use toml::de::{DeTable, DeValue};

/// A TOML value. Equality ignores the style of quotes, `_` in numbers and the order of keys, but
/// `1` differs from `1.0`.
#[derive(Clone, Debug)]
pub enum Tree {
    /// A scalar value. `plain` is the content of a string without quotes, or the text of a number,
    /// boolean or date; `toml` is the author's spelling.
    Leaf {
        /// The value without quotes.
        plain: String,
        /// The value as it was written.
        toml: String,
    },
    /// The elements of an array.
    List(Vec<Tree>),
    /// A table's keys and values, in the order of the text.
    Table(Vec<(String, Tree)>),
}

impl Tree {
    /// Parses a scenario. An unnamed stage is named after its mechanism.
    ///
    /// # Errors
    /// When the text is not TOML.
    pub fn parse(name: &str, text: &str) -> Result<Tree, Problems> {
        Ok(Tree::of_table(&Document::parse(name, text)?.root, text))
    }

    /// Converts a parsed TOML table to a `Tree`. The table's spans must point into `source`.
    pub(super) fn of_table(table: &DeTable, source: &str) -> Tree {
        let mut entries = Vec::from_iter(table);
        entries.stable_sort_by_key(|(key, _)| key.span().start);
        Tree::Table(
            entries
                .into_iter()
                .map(|(key, node)| (key.get_ref().to_string(), Tree::of_node(node, source)))
                .collect(),
        )
    }

    fn of_node(node: &Node, source: &str) -> Tree {
        match node.get_ref() {
            DeValue::Table(table) => Tree::of_table(table, source),
            DeValue::Array(elements) => {
                Tree::List(elements.iter().map(|element| Tree::of_node(element, source)).collect())
            }
            value => {
                let (plain, is_string) = content(value);
                let means_it = |text: &&str| {
                    DeValue::parse(text).is_ok_and(|read| content(read.get_ref()) == content(value))
                };
                let spelled = source.get(node.span()).filter(means_it).map(str::to_owned);
                let toml = spelled
                    .unwrap_or_else(|| if is_string { quoted(&plain) } else { plain.clone() });
                Tree::Leaf { plain, toml }
            }
        }
    }

    /// Returns the content of a leaf; empty for a table or a list.
    pub fn plain(&self) -> &str {
        if let Tree::Leaf { plain, .. } = self { plain } else { "" }
    }

    /// Returns the entries of a table; none for anything else.
    pub fn entries(&self) -> &[(String, Tree)] {
        if let Tree::Table(entries) = self { entries } else { &[] }
    }

    /// Returns the elements of a list; `None` for any other value.
    pub fn elements(&self) -> Option<&[Tree]> {
        if let Tree::List(elements) = self { Some(elements) } else { None }
    }

    /// Returns the value of this table's `name` key, which stages and listed members have.
    pub fn name(&self) -> Option<&str> {
        self.child("name").map(Tree::plain)
    }

    /// Returns the value of the key `word` in a table. In a list, returns the element named `word`,
    /// or else the element whose index is `word`.
    pub fn child(&self, word: &str) -> Option<&Tree> {
        let at = self.position(word)?;
        self.elements().map_or_else(
            || self.entries().get(at).map(|(_, value)| value),
            |elements| elements.get(at),
        )
    }

    fn position(&self, word: &str) -> Option<usize> {
        let Some(elements) = self.elements() else {
            return self.entries().iter().position(|(key, _)| key == word);
        };
        let named = elements.iter().position(|element| element.name() == Some(word));
        named.or_else(|| word.parse().ok().filter(|at| *at < elements.len()))
    }

    /// Returns the value at a dotted path.
    pub fn at(&self, path: &str) -> Option<&Tree> {
        split_path(path).try_fold(self, |tree, (_, word)| tree.child(word))
    }

    pub(crate) fn has(&self, path: &str) -> bool {
        self.at(path).is_some()
    }

    pub(crate) fn text_at(&self, path: &str) -> Option<&str> {
        self.at(path).map(Tree::plain)
    }

    /// Returns the entries of the table at a dotted path; none if there is no table.
    pub(crate) fn entries_at(&self, path: &str) -> &[(String, Tree)] {
        self.at(path).map_or(&[], Tree::entries)
    }

    /// Returns the elements of the list at a dotted path; none if there is no list.
    pub(crate) fn elements_at(&self, path: &str) -> &[Tree] {
        self.at(path).and_then(Tree::elements).unwrap_or_default()
    }

    /// Returns whether the list at a dotted path has the element `name`.
    pub(crate) fn lists(&self, path: &str, name: &str) -> bool {
        self.elements_at(path).iter().any(|element| element.plain() == name)
    }

    /// Sets a key as [`Tree::set`] does, or removes it if there is no value.
    pub(crate) fn set_or_remove(&mut self, path: &str, toml: Option<impl ToString>) {
        match toml {
            Some(toml) => self.set(path, &toml.to_string()),
            None => self.put(path, None),
        }
    }

    /// Replaces the value at a dotted path, or removes it if `value` is `None`. Does nothing if the
    /// path does not exist.
    pub fn put(&mut self, path: &str, value: Option<Tree>) {
        self.put_at(&split_path(path).map(|(_, word)| word).collect::<Vec<_>>(), value);
    }

    /// Sets the key at `path` to the TOML value `toml`. A parent that is missing or is not a table
    /// becomes a new table. Panics if `toml` is not a TOML value.
    pub(crate) fn set(&mut self, path: &str, toml: &str) {
        let value =
            Tree::parse("", &format!("it = {toml}")).ok().and_then(|it| it.child("it").cloned());

        let mut tree = self;
        for (_, word) in split_path(path) {
            if !matches!(tree, Tree::Table(_)) {
                *tree = Tree::Table(Vec::new());
            }
            let Tree::Table(entries) = tree else { return };
            let at = entries.iter().position(|(key, _)| key == word).unwrap_or_else(|| {
                entries.push((word.to_owned(), Tree::Table(Vec::new())));
                entries.len() - 1
            });
            tree = &mut entries[at].1;
        }
        *tree = value.expect("callers write TOML");
    }

    fn put_at(&mut self, words: &[&str], value: Option<Tree>) {
        let Some((at, rest)) =
            words.split_first().and_then(|(word, rest)| Some((self.position(word)?, rest)))
        else {
            return;
        };
        let child = match self {
            Tree::List(elements) if rest.is_empty() && value.is_none() => {
                return drop(elements.remove(at));
            }
            Tree::Table(entries) if rest.is_empty() && value.is_none() => {
                return drop(entries.remove(at));
            }
            Tree::List(elements) => &mut elements[at],
            Tree::Table(entries) => &mut entries[at].1,
            Tree::Leaf { .. } => return,
        };
        match value {
            Some(value) if rest.is_empty() => *child = value,
            value => child.put_at(rest, value),
        }
    }

    /// Writes the value as inline TOML. Scalars keep their spelling, so a multi-line string keeps
    /// its line breaks.
    pub fn inline(&self) -> String {
        let entry = |(key, value): &(String, Tree)| {
            format!("{} = {}", toml_edit::Key::new(key), value.inline())
        };
        match self {
            Tree::Leaf { toml, .. } => toml.clone(),
            Tree::List(elements) => {
                format!("[{}]", elements.iter().map(Tree::inline).collect::<Vec<_>>().join(", "))
            }
            Tree::Table(entries) if entries.is_empty() => "{}".to_owned(),
            Tree::Table(entries) => {
                format!("{{ {} }}", entries.iter().map(entry).collect::<Vec<_>>().join(", "))
            }
        }
    }
}

impl PartialEq for Tree {
    fn eq(&self, other: &Tree) -> bool {
        match (self, other) {
            (Tree::Leaf { plain, toml }, Tree::Leaf { plain: theirs, toml: spelled }) => {
                plain == theirs && toml.starts_with(['"', '\'']) == spelled.starts_with(['"', '\''])
            }
            (Tree::List(own), Tree::List(theirs)) => own == theirs,
            (Tree::Table(own), Tree::Table(theirs)) => {
                own.len() == theirs.len()
                    && own.iter().all(|(key, value)| other.child(key) == Some(value))
            }
            _ => false,
        }
    }
}

/// Returns the content of a scalar value, and whether it is a string.
fn content(value: &DeValue) -> (String, bool) {
    match value {
        DeValue::String(text) => (text.to_string(), true),
        DeValue::Integer(number) => (number.to_string(), false),
        DeValue::Float(number) => (number.to_string(), false),
        DeValue::Boolean(flag) => (flag.to_string(), false),
        DeValue::Datetime(date) => (date.to_string(), false),
        DeValue::Array(_) | DeValue::Table(_) => (String::new(), false),
    }
}

/// Writes a text as a TOML string.
pub fn quoted(text: &str) -> String {
    toml_edit::Value::from(text).to_string()
}

/// Appends a word to a dotted path.
pub fn join(path: &str, word: &str) -> String {
    let dot = if path.is_empty() { "" } else { "." };
    let quote = if word.contains('.') { "\"" } else { "" };
    format!("{path}{dot}{quote}{word}{quote}")
}

/// Returns the last word of a dotted path.
pub(crate) fn key_of(path: &str) -> &str {
    split_path(path).last().map_or("", |(_, word)| word)
}

/// A place where two trees differ: in a leaf, in a key that only one has, or in the elements of a
/// list.
pub struct Difference<'t> {
    /// The path from the root. Each step is a key, or the name and index of a list element. An
    /// unnamed element has its index as its name.
    pub steps: Vec<(String, Option<usize>)>,
    /// The value in the old tree, if it has one.
    pub old: Option<&'t Tree>,
    /// The value in the new tree, if it has one.
    pub new: Option<&'t Tree>,
}

impl Difference<'_> {
    /// Returns the dotted path at which the two trees differ.
    pub fn path(&self) -> String {
        self.steps.iter().fold(String::new(), |path, (word, _)| join(&path, word))
    }
}

/// Lists the places where two trees differ. Within each table, removed keys come last.
pub fn differences<'t>(old: &'t Tree, new: &'t Tree) -> Vec<Difference<'t>> {
    let mut found = Vec::new();
    let root = Difference { steps: Vec::new(), old: Some(old), new: Some(new) };
    collect_differences(root, Renamed::IsEdited, &mut found);
    found
}

/// Lists differences whose paths stay valid while they are applied one after another.
pub(super) fn replayable_differences<'t>(old: &'t Tree, new: &'t Tree) -> Vec<Difference<'t>> {
    let mut found = Vec::new();
    let root = Difference { steps: Vec::new(), old: Some(old), new: Some(new) };
    collect_differences(root, Renamed::IsReplaced, &mut found);
    found
}

/// How a list element differs whose name has changed.
#[derive(Clone, Copy, PartialEq)]
enum Renamed {
    /// Key by key, so that a text keeps its comments.
    IsEdited,
    /// As a whole, because a path finds an element by its name.
    IsReplaced,
}

fn collect_differences<'t>(
    here: Difference<'t>,
    renamed: Renamed,
    found: &mut Vec<Difference<'t>>,
) {
    let below = |word: &str, index, old, new| Difference {
        steps: [&here.steps[..], &[(word.to_owned(), index)]].concat(),
        old,
        new,
    };

    match (here.old, here.new) {
        (old, new) if old == new => {}
        (Some(old @ Tree::Table(before)), Some(new @ Tree::Table(after))) => {
            let keys =
                after.iter().chain(before.iter().filter(|(key, _)| new.child(key).is_none()));
            keys.for_each(|(key, _)| {
                collect_differences(
                    below(key, None, old.child(key), new.child(key)),
                    renamed,
                    found,
                )
            });
        }
        (Some(Tree::List(old)), Some(Tree::List(new)))
            if origins(old, new).into_iter().eq((0..old.len()).map(Some)) =>
        {
            for (at, (old, new)) in old.iter().zip(new).enumerate() {
                let element =
                    below(old.name().unwrap_or(&at.to_string()), Some(at), Some(old), Some(new));
                if renamed == Renamed::IsReplaced && old.name() != new.name() {
                    found.push(element);
                } else {
                    collect_differences(element, renamed, found);
                }
            }
        }
        _ => found.push(here),
    }
}

/// Matches each element of `new` to the index of an element of `old`, or to `None`, using no index
/// twice. Prefers an equal element, then one with the same name, then the one at the same index if
/// the lists are equally long.
pub(super) fn origins(old: &[Tree], new: &[Tree]) -> Vec<Option<usize>> {
    let mut origins = vec![None; new.len()];
    let mut is_free = vec![true; old.len()];
    let tests: [&dyn Fn(usize, usize) -> bool; 3] = [
        &|from, to| old[from] == new[to],
        &|from, to| old[from].name().is_some() && old[from].name() == new[to].name(),
        &|from, to| from == to && old.len() == new.len(),
    ];

    for continues in tests {
        for (to, origin) in origins.iter_mut().enumerate().filter(|(_, origin)| origin.is_none()) {
            *origin = (to..old.len())
                .chain(0..to.min(old.len()))
                .find(|from| is_free[*from] && continues(*from, to));
            origin.iter().for_each(|from| is_free[*from] = false);
        }
    }
    origins
}
