//! Whatever is public and documented is promised (`docs/compatibility.md`), so its amount is stored.
//!
//! The count reads the sources by their indentation, which rustfmt fixes, and relies on the lint
//! `unreachable_pub` for `pub` to mean public. It counts a macro's items as they are written, and an
//! item once more for each re-export.

use expect_test::expect;
use std::fs;
use std::path::Path;

/// What counts among the lines that are indented below a line.
#[derive(Clone, Copy, PartialEq)]
enum Scope {
    /// Those that are `pub`: items, methods and fields.
    Public,
    /// All: variants, their fields, and the items of a trait.
    All,
    /// The names of a re-export.
    Names,
    Nothing,
}

const HIDING_ATTRIBUTES: [&str; 3] = ["#[doc(hidden)]", "#[cfg(test)]", "#[cfg(not(doc))]"];

/// Returns the first word of a line after its visibility, and the rest.
fn keyword(line: &str) -> (&str, &str) {
    let line = line.strip_prefix("pub ").unwrap_or(line);
    let line = line.strip_prefix("pub(").and_then(|it| it.split_once(") ")).map_or(line, |it| it.1);
    line.split_once([' ', '<']).unwrap_or((line, ""))
}

fn scope_below(line: &str, outer: Scope) -> Scope {
    match (outer, keyword(line).0, line.starts_with("pub ")) {
        (Scope::Nothing | Scope::Names, ..) => outer,
        (Scope::All, word, _) if word != "fn" && line.ends_with('{') => Scope::All,
        (Scope::All, ..) => Scope::Nothing,
        (_, "enum" | "trait", true) => Scope::All,
        (_, "use", true) => Scope::Names,
        (_, "struct", true) | (_, "impl" | "mod", _) => Scope::Public,
        (_, word, _) if word.ends_with('!') && word != "macro_rules!" => Scope::Public,
        _ => Scope::Nothing,
    }
}

fn count_names(line: &str) -> usize {
    line.split(',').filter(|name| !name.is_empty() && !name.ends_with('{')).count()
}

/// Counts the documented public items of a text; `count_module` counts those of a module's file.
fn count(text: &str, count_module: &dyn Fn(&str) -> usize) -> usize {
    let mut n_items = 0;
    let mut is_hidden = false;
    let mut scopes: Vec<(usize, Scope)> = Vec::new();
    for indented in text.lines() {
        let line = indented.trim_start();
        let indent = indented.len() - line.len();
        if line == "where" || !line.starts_with(|first: char| first.is_alphabetic() || first == '#')
        {
            continue;
        }
        scopes.retain(|(opened_at, _)| *opened_at < indent);
        let outer = scopes.last().map_or(Scope::Public, |(_, scope)| *scope);
        if line.starts_with('#') || outer == Scope::Nothing {
            is_hidden |= outer != Scope::Nothing && HIDING_ATTRIBUTES.contains(&line);
            scopes.push((indent, Scope::Nothing));
            continue;
        }
        if std::mem::take(&mut is_hidden) {
            scopes.push((indent, Scope::Nothing));
            continue;
        }
        let inner = scope_below(line, outer);
        n_items += match inner {
            Scope::Names => count_names(line),
            _ => usize::from(outer == Scope::All || line.starts_with("pub ")),
        };
        if let ("mod", rest) = keyword(line) {
            n_items += rest.strip_suffix(';').map_or(0, count_module);
        }
        scopes.push((indent, inner));
    }
    n_items
}

/// Counts the items of a file, and of its modules, which lie in `folder`.
fn count_file(file: &Path, folder: &Path) -> usize {
    let mut text =
        fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
    // The parser hides its modules, but the engine re-exports and documents their types.
    if file.ends_with("parser/lib.rs") {
        text = text.replace("#[doc(hidden)]", "");
    }
    count(&text, &|module| {
        let folder = folder.join(module);
        let file = folder.with_extension("rs");
        count_file(&if file.exists() { file } else { folder.join("mod.rs") }, &folder)
    })
}

/// If this fails, make the new item `pub(crate)`, or `#[doc(hidden)]` if another crate needs it. To
/// promise it instead, store the new number with `UPDATE_EXPECT=1`.
#[test]
fn no_public_item_is_added_by_accident() {
    let crates = ["base", "parser", "engine", "model", "study", "records", "validate", "folkmoot"];
    let lines = crates.map(|name| {
        let folder = Path::new("src").join(name);
        format!("{name} {}\n", count_file(&folder.join("lib.rs"), &folder))
    });
    expect![[r#"
        base 1783
        parser 1332
        engine 1376
        model 206
        study 2060
        records 209
        validate 59
        folkmoot 432
    "#]]
    .assert_eq(&lines.concat());
}

#[test]
fn only_what_the_documentation_shows_is_counted() {
    for (text, expected) in [
        ("pub fn f() {\n    g();\n}\npub(crate) fn g() {}", 1),
        ("pub struct A {\n    pub b: u8,\n    c: u8,\n}", 2),
        ("pub(crate) struct A {\n    pub b: u8,\n}", 0),
        ("pub enum A {\n    /// B.\n    B,\n    C {\n        d: u8,\n    },\n}", 4),
        ("pub trait A {\n    fn f() {\n        g();\n    }\n}", 2),
        (
            "impl<T> A<T> {\n    #[doc(hidden)]\n    #[inline]\n    pub fn f() {}\n    pub fn g() {}\n}",
            1,
        ),
        ("#[doc(hidden)]\n#[expect(\n    lint\n)]\npub enum A {\n    B,\n}", 0),
        ("pub use a::{B, C};\npub use d::{\n    E, F,\n};\nuse g::H;", 4),
        ("#[cfg(test)]\nmod tests {\n    pub fn f() {}\n}", 0),
        ("pub mod a;\nmod b;\n#[doc(hidden)]\npub mod c;", 21),
    ] {
        assert_eq!(count(text, &|_| 10), expected, "{text}");
    }
}
