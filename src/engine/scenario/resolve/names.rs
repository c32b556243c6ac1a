//! Resolves names to ids. A name is defined even if the item that it names failed to parse.

use super::Resolver;
use crate::scenario::declared::MAX_CHANGES;
use crate::scenario::document::Document;
use crate::scenario::result_tables::Tables;
use crate::scenario::{Scenario, error_messages};
use folkmoot_base::text::snake_case;
use folkmoot_base::units::{BodyId, CellId, ChangeId, GroupId, KindId};
use folkmoot_scenario_file::edits::SECTIONS;
use std::collections::BTreeSet;

/// All names of a file, in the order of their ids.
pub(crate) struct Symbols {
    /// Groups: those of the file, then one per cell.
    pub groups: Vec<String>,
    /// Bodies: those of the file, then one per cell.
    pub bodies: Vec<String>,
    /// The names of the cells.
    pub cells: Vec<String>,
    /// The names of the kinds of decision.
    pub kinds: Vec<String>,
    /// The names of the changes.
    pub changes: Vec<String>,
}

/// The names that no group may have, because metrics and experiment designs use them for groups of
/// their own making.
const RESERVED_GROUP_NAMES: [&str; 3] = ["top", "all", "none"];
/// The names that no body or cell may have, because they are keywords wherever a body can be named.
const RESERVED_BODY_NAMES: [&str; 3] = ["own_cell", "nobody", "other_members"];

/// The name of the streams of the adversary's own proposals.
pub(crate) const ADVERSARY: &str = "adversary";

impl Symbols {
    /// Collects the names that a document declares.
    pub(crate) fn of(document: &Document) -> Symbols {
        let cells = document.names("cells");
        let [groups, bodies] =
            ["people", "bodies"].map(|section| [document.names(section), cells.clone()].concat());
        Symbols {
            groups,
            bodies,
            cells,
            kinds: document.names("decisions"),
            changes: document.names("changes"),
        }
    }
}

impl Resolver<'_, '_> {
    /// Reports reserved names of bodies, cells and streams, and names that a cell shares with a
    /// group, body or stream.
    pub(super) fn check_name_conflicts(&mut self) {
        let document = self.document;
        for section in ["bodies", "cells"] {
            for name in document
                .names(section)
                .iter()
                .filter(|name| RESERVED_BODY_NAMES.contains(&name.as_str()))
            {
                let hint =
                    "`own_cell`, `nobody` and `other_members` are reserved: choose another name";
                self.error_hint(
                    &format!("{section}.{name}"),
                    format!("a body cannot be called `{name}`"),
                    hint,
                );
            }
        }

        for section in ["proposals", "cells"]
            .into_iter()
            .filter(|section| document.names(section).contains(&ADVERSARY.into()))
        {
            let hint = "that name is reserved for the adversary's proposals: choose another";
            self.error_hint(
                &format!("{section}.{ADVERSARY}"),
                format!("a stream cannot be called `{ADVERSARY}`"),
                hint,
            );
        }

        let clashes = [
            ("people", "group", "its members form a group"),
            ("bodies", "body", "it forms a body"),
            ("proposals", "stream", "its work is a stream"),
        ];
        for (section, what, why) in clashes {
            let taken = document.names(section);
            for name in document.names("cells").iter().filter(|name| taken.contains(name)) {
                let hint = format!("{why} of the cell's name: rename one of the two");
                self.error_hint(
                    &format!("cells.{name}"),
                    format!("the name `{name}` is taken by a {what}"),
                    hint,
                );
            }
        }
    }

    /// Reports entries of `[names]` that refer to nothing in the scenario.
    pub(super) fn check_display_names(&mut self, scenario: &Scenario) {
        let stages = scenario
            .kinds
            .iter()
            .flat_map(|kind| kind.route.iter().map(|stage| stage.name.as_str()));
        let sources = scenario.sources.iter().map(|source| source.name.as_str());
        let own = [&self.names.groups, &self.names.bodies, &self.names.kinds, &self.names.changes]
            .into_iter()
            .flatten()
            .map(String::as_str);
        let known: BTreeSet<&str> =
            own.chain(sources).chain(stages).chain(["organisation"]).collect();
        let known: Vec<String> = known.into_iter().map(str::to_owned).collect();
        let file = self.file;
        for name in file.names.keys().filter(|name| !known.contains(name)) {
            if self.is_error_list_full() {
                return;
            }
            let known: Vec<&str> = known.iter().map(String::as_str).collect();
            let message = format!("there is no group, body, kind of decision or stage `{name}`");
            let hint = error_messages::nearest_or_all(name, &known).unwrap_or_default();
            self.error_hint(&format!("names.{name}"), message, hint);
        }
    }

    /// Reports reserved group names, and names of groups, cells and kinds that would give a result
    /// column two meanings, or no name.
    pub(super) fn check_column_names(&mut self, results: &Tables) {
        let document = self.document;
        let mut groups = Vec::new();
        let mut kinds = Vec::new();

        for section in ["people", "cells", "decisions"] {
            let (clash, before) = if section == "decisions" {
                (results.clash_of_kind, &mut kinds)
            } else {
                (results.clash_of_group, &mut groups)
            };

            for name in document.names(section) {
                let path = format!("{section}.{name}");
                let word = snake_case(&name);
                if section != "decisions" && RESERVED_GROUP_NAMES.contains(&word.as_str()) {
                    let hint = "`top`, `all` and `none` are reserved: choose another name";
                    self.error_hint(&path, format!("a group cannot be called `{name}`"), hint);
                } else if word.is_empty() {
                    let message = format!(
                        "expected a name with a letter or digit for use in column names, found `{name}`"
                    );
                    self.error_hint(&path, message, "use the letters a to z, digits and `_`");
                } else if let Some(id) = clash(before, &name).filter(|_| !before.contains(&name)) {
                    // A cell and a group of one name are refused below, in words of their own.
                    let message =
                        format!("the name `{name}` would give the column `{id}` two meanings");
                    self.error_hint(
                        &path,
                        message,
                        "column names are built from names in lower case: choose another name",
                    );
                }
                before.push(name);
            }
        }
    }

    /// Returns the id of a group. An unknown name is reported at `path`, and gets the first id.
    pub(super) fn group_id(&mut self, path: &str, name: &str) -> GroupId {
        GroupId::at(self.look_up_name(path, name, "group", |names| &names.groups))
    }

    /// Returns the id of a cell. An unknown name is reported at `path`, and gets the first id.
    pub(super) fn cell_id(&mut self, path: &str, name: &str) -> CellId {
        CellId::at(self.look_up_name(path, name, "cell", |names| &names.cells))
    }

    /// Returns the id of a change. An unknown name is reported at `path`, and gets the first id.
    /// Ids wrap at `MAX_CHANGES`; too many changes are reported elsewhere.
    pub(super) fn change_id(&mut self, path: &str, name: &str) -> ChangeId {
        ChangeId::at(self.look_up_name(path, name, "change", |names| &names.changes) % MAX_CHANGES)
    }

    /// Returns the id of a body. An unknown name is reported at `path`, and gets the first id.
    pub(super) fn body_id(&mut self, path: &str, name: &str) -> BodyId {
        BodyId::at(self.look_up_name(path, name, "body", |names| &names.bodies))
    }

    /// Returns the id of a kind of decision. An unknown name is reported, and gets the first id.
    pub(super) fn kind_id(&mut self, path: &str, name: &str) -> KindId {
        let is_default = path.ends_with(".kind") && !self.document.says(path);
        if let Some(first) = self
            .names
            .kinds
            .first()
            .filter(|_| is_default && self.names.kinds.iter().all(|kind| kind != name))
        {
            let hint = format!("specify the kind of decision here, as in `kind = \"{first}\"`");
            self.reject_key(
                path,
                format!("there is no kind of decision `{name}`, which is the default of `{path}`"),
                &hint,
            );
            return KindId::at(0);
        }
        KindId::at(self.look_up_name(path, name, "kind of decision", |names| &names.kinds))
    }

    fn look_up_name(
        &mut self,
        path: &str,
        name: &str,
        what: &str,
        table: fn(&Symbols) -> &Vec<String>,
    ) -> usize {
        let names = table(&self.names);
        if let Some(found) = names.iter().position(|known| known == name) {
            return found;
        }

        if self.is_error_list_full() {
            return 0;
        }
        if let Some(edit) = self.document.removal_of(&SECTIONS, name) {
            let hint = format!("`{edit}` removes it: change or remove this use too");
            self.error_hint(
                path,
                format!("there is no {what} `{name}` any more, but `{path}` still uses it"),
                hint,
            );
            return 0;
        }

        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        let hint = error_messages::nearest_or_all(name, &names).unwrap_or_default();
        self.reject_key(path, format!("there is no {what} `{name}`"), &hint);
        0
    }
}
