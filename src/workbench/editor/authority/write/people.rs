//! Writes who is there: groups, and the seats and limits of bodies.

use super::{Change, USUAL_ARCHETYPE, Writer, as_toml};
use crate::edit::{Tree, join, key_of};
use crate::editor::authority::columns::{SITS_AS, is_body};
use crate::editor::authority::tables::{Field, Row, Tables};
use crate::editor::authority::values::{Term, calendar_period, read_limits};
use crate::editor::parts::{name_lists, remove_elements, remove_ranges_of};
use crate::rejection::Rejection;
use folkmoot_base::format::distinct;

/// The default term of an elected office.
const USUAL_TERM: &str = "1 year";

impl Writer<'_> {
    pub(super) fn write_people(&mut self) -> Result<(), Rejection> {
        let mut changes: Vec<Change> = Vec::new();
        for new in self.new.people.clone() {
            let old = self.old.row(&new.path).cloned();
            changes.push(Change { old: old.unwrap_or_default(), new });
        }

        // Bodies are written in the order of the columns, except that an office must follow the
        // body that fills it.
        for at in self.order_of_people(&|row| {
            self.new.sources_of(row).iter().any(|it| !it.source().is_empty())
        })? {
            let change = &mut changes[at];
            if change.is_new() {
                self.set_text(&join("names", change.new.key()), change.new.name());
            }
            let written = self.write_body(change);
            self.new.faults.note_if_first(change.new.name(), written);
            self.new.people[at] = change.new.clone();
        }

        for at in self.order_of_people(&|_| true)? {
            let change = &mut changes[at];
            let mut written = self.check_candidates(change);
            if change.old != change.new {
                written = self.write_row(at, change).and(written);
            }
            self.new.faults.note_if_first(change.new.name(), written);
        }

        for change in changes.iter().filter(|change| change.has(Field::Decides)) {
            let bodies = change.new.get(Field::Decides).strip_prefix(SITS_AS);
            let bodies = bodies.and_then(|it| self.new.people_in(it)).unwrap_or_default();
            let paths: Vec<String> = bodies.iter().map(|row| row.path.clone()).collect();
            for body in paths.iter().filter(|path| !path.starts_with("people.")) {
                change.new.group.iter().for_each(|group| self.seat(group, key_of(body)));
            }
        }
        Ok(())
    }

    /// Refuses an edit that leaves a body more seats than there are people to choose from.
    fn check_candidates(&self, Change { old, new }: &Change) -> Result<(), Rejection> {
        let excess = |tables: &Tables, row: &Row| {
            let most = tables.n_candidates(row)?;
            Some((row.n_people()?, most)).filter(|(n_seats, _)| *n_seats > most)
        };
        match excess(&self.new, new) {
            Some(found @ (_, most)) if excess(self.old, old) != Some(found) => {
                let expected = format!("at most the {most} that they are chosen from");
                Err(new.refusal(Field::People, &expected))
            }
            _ => Ok(()),
        }
    }

    fn write_row(&mut self, at: usize, change: &mut Change) -> Result<(), Rejection> {
        self.write_members(change)?;
        self.new.people[at] = change.new.clone();
        self.write_payments(change)?;
        self.write_aims(change)?;
        self.write_manner(change)?;
        self.write_limit(change)
    }

    /// Returns the indices of the rows of "Who is there?" in the order of their columns, then the
    /// rows without a column. However, a row for which `must_follow` holds comes after the rows
    /// that it is chosen from. Fails on a cycle of such rows.
    fn order_of_people(&self, must_follow: &dyn Fn(&Row) -> bool) -> Result<Vec<usize>, Rejection> {
        let rows = &self.new.people;
        let mut rest: Vec<usize> = (0..rows.len()).collect();
        let column = |at: &usize| self.new.columns.iter().position(|it| it == rows[*at].name());
        rest.sort_by_key(|at| column(at).unwrap_or(usize::MAX));

        let mut order = Vec::new();
        while !rest.is_empty() {
            let is_free = |at: &usize| {
                let mut others = rest.iter().map(|other| &rows[*other]);
                let sources = self.new.sources_of(&rows[*at]);
                !must_follow(&rows[*at]) || !others.any(|other| sources.contains(&other))
            };
            let Some(next) = rest.iter().position(is_free) else {
                let expected = "a row that is not chosen from this one";
                return Err(rows[rest[0]].refusal(Field::From, expected));
            };
            order.push(rest.remove(next));
        }
        Ok(order)
    }

    /// Adds a body to the scenario if the row now decides, brings requests or fills seats, or
    /// removes the body if the row no longer does any of that, and updates the row's path. Fails if
    /// the new body's key is taken, or the body to remove is a team or has no members of its own.
    fn write_body(&mut self, change: &mut Change) -> Result<(), Rejection> {
        let key = change.new.key().to_owned();
        let body = join("bodies", &key);
        let had_body = !change.is_new() && !change.old.is_group();
        let needs_body = is_body(&change.new)
            || self.new.is_applicant(&change.new)
            || self.seat_fillers.iter().any(|name| name == change.new.name());

        if needs_body && !had_body {
            if self.tree.has(&body) {
                return Err(change.new.needs_details(Field::Decides, "a body has its key already"));
            }
            let pays = change.new.has(Field::Pays);
            self.set_text(
                &format!("{body}.kind"),
                if pays { "stakeholder_group" } else { "council" },
            );
            change.new.path = body;
            if let Some(group) = &change.new.group {
                self.seat(group, &key);
            }
        } else if !needs_body
            && had_body
            && (change.has(Field::Decides) || self.old.is_applicant(&change.old))
        {
            let group = change.new.group.clone().filter(|group| group.starts_with("people."));
            let expected = "when it decides, since it is a team or has no members of its own";
            change.new.path = group.ok_or_else(|| change.new.refusal(Field::Decides, expected))?;
            self.remove_part(&body);
        }
        Ok(())
    }

    fn seat(&mut self, group: &str, body: &str) {
        let path = format!("{group}.seats");
        let seats = self.tree.elements_at(&path).iter().map(|seat| seat.plain().to_owned());
        self.set_names(&path, &distinct(seats.chain([body.to_owned()])));
    }

    /// Returns the paths of the groups that may sit in a body.
    fn groups_in(&self, body: &str) -> Vec<String> {
        let mut groups = [self.paths_in("people"), self.paths_in("cells")].concat();
        groups.retain(|it| *it == join("cells", body) || self.tree.lists(&join(it, "seats"), body));
        groups
    }

    fn unseat_all(&mut self, body: &str) {
        for group in self.groups_in(body) {
            remove_elements(&mut self.tree, &format!("{group}.seats"), &|it| it.plain() == body);
        }
    }

    fn write_members(&mut self, change: &mut Change) -> Result<(), Rejection> {
        if self.new.seats_all(&change.new) && change.new.has_body() {
            self.remove_election(change);
            return if self.has_other_sources(change) {
                self.write_candidates(change)
            } else {
                Ok(())
            };
        }

        let is_chosen = [Field::From, Field::By, Field::Term]
            .into_iter()
            .any(|field| change.new.has(field) && (field != Field::From || change.has(field)));
        if is_chosen {
            return self.write_election(change);
        }

        let key = change.new.key().to_owned();
        if change.is_new() || change.has(Field::From) && change.new.group.is_none() {
            let group = join("people", &key);
            if self.tree.has(&group) {
                return Err(change.new.needs_details(Field::From, "a group has its key already"));
            }
            self.unseat_all(&key);
            self.remove_election(change);
            self.remove(&change.path("among"));

            self.set_text(&format!("{group}.archetype"), USUAL_ARCHETYPE);
            self.set(&format!("{group}.count"), &people(&change.new)?.to_string());
            if change.new.has_body() {
                self.seat(&group, &key);
            }
            change.new.group = Some(group);
        } else if change.has(Field::From) {
            return Err(change.new.needs_details(Field::From, "other groups sit here too"));
        } else if change.has(Field::People) {
            let reason = "its members come from other rows";
            let group = change.new.group.as_ref();
            let group = group.ok_or_else(|| change.new.needs_details(Field::People, reason))?;
            let key = if group.starts_with("cells.") { "members" } else { "count" };
            self.set(&format!("{group}.{key}"), &people(&change.new)?.to_string());
        }
        Ok(())
    }

    fn remove_election(&mut self, change: &Change) {
        self.remove(&change.path("elected"));
        remove_ranges_of(&mut self.tree, &change.path("elected"));
    }

    fn has_other_sources(&self, change: &Change) -> bool {
        change.is_new() || !self.new.are_same_people([change.old.source(), change.new.source()])
    }

    fn write_election(&mut self, change: &mut Change) -> Result<(), Rejection> {
        if !change.new.has_body() {
            return Err(change.new.refusal(Field::Decides, "when it decides, since it is elected"));
        }
        if let Some(n) = self.new.n_candidates(&change.new)
            && self.new.sources_of(&change.new).len() > 1
            && !change.new.has(Field::By)
        {
            let expected = format!(
                "{n} and no term, so that all who are named sit here; or else a row under \u{2018}elected by\u{2019}"
            );
            return Err(change.new.refusal(Field::People, &expected));
        }

        let source = change.new.source().to_owned();
        for field in [Field::From, Field::By] {
            if !change.new.has(field) {
                change.new.set(field, &source);
            }
        }
        if !change.new.has(Field::Term) {
            change.new.set(Field::Term, USUAL_TERM);
        }

        if change.has(Field::From) {
            self.write_candidates(change)?;
        }

        let is_first = !self.tree.has(&change.path("elected"));
        let n_seats = people(&change.new)?;
        if is_first || change.has(Field::By) {
            let by = self.body_named_by(&change.new, Field::By)?;
            self.set_text(&change.path("elected.by"), by.key());
        }
        if is_first || change.has(Field::People) {
            self.set(&change.path("elected.seats"), &n_seats.to_string());
        }
        if is_first || change.has(Field::Term) {
            let term = Term::read(change.new.get(Field::Term));
            let term = term.ok_or_else(|| change.new.refusal(Field::Term, "a length of time"))?;
            self.set_text(&change.path("elected.term"), &term.length);
            self.tree.set_or_remove(&change.path("elected.terms"), term.most);
        }
        Ok(())
    }

    /// Replaces the groups that may hold a body's seats with the groups of the rows named under
    /// "chosen from", and updates the body's `among`. Removes the body's own group if that sits
    /// nowhere else. Fails if no row is named, or the body's row has payments.
    fn write_candidates(&mut self, change: &mut Change) -> Result<(), Rejection> {
        let row = &change.new;
        let sources: Vec<String> =
            self.new.sources_of(row).iter().map(|it| it.path.clone()).collect();
        if sources.is_empty() {
            return Err(row.refusal(Field::From, "a name from the first table"));
        }
        if row.has(Field::Pays) {
            return Err(row.refusal(
                Field::Pays,
                "nothing, since they pay in the row that they are chosen from",
            ));
        }

        let key = row.key().to_owned();
        self.unseat_all(&key);
        if let Some(own) = change.new.group.take() {
            let seats = self.tree.at(&format!("{own}.seats")).and_then(Tree::elements);
            if seats.is_some_and(<[Tree]>::is_empty) {
                self.remove_part(&own);
            }
        }

        let groups_of = |source: &String| {
            if source.starts_with("people.") {
                vec![source.clone()]
            } else {
                self.groups_in(key_of(source))
            }
        };
        let groups = distinct(sources.iter().flat_map(groups_of));
        groups.iter().for_each(|group| self.seat(group, &key));

        let has =
            |key: &str| sources.iter().any(|source| self.tree.has(&format!("{source}.{key}")));
        let has_borrowed_members =
            |source: &&Row| !source.source().is_empty() && source.group.is_none();
        if has("elected")
            || has("among")
            || self.new.sources_of(&change.new).iter().any(has_borrowed_members)
        {
            let bodies: Vec<&str> = sources.iter().map(|source| key_of(source)).collect();
            self.set_names(&change.path("among"), &bodies);
        } else {
            self.remove(&change.path("among"));
        }
        Ok(())
    }

    fn write_limit(&mut self, change: &Change) -> Result<(), Rejection> {
        let row = &change.new;
        if !change.has(Field::MayApprove) {
            return Ok(());
        }

        let sums = read_limits(row.get(Field::MayApprove), self.new.currency());
        let sums = sums.unwrap_or_default();
        if sums.is_empty() {
            self.remove(&change.path("limit"));
            return Ok(());
        }
        if !is_body(row) {
            return Err(row.refusal(Field::MayApprove, "nothing, since it has no vote"));
        }

        let is_rolling = self.tree.has(&change.path("limit.within"));
        for key in ["request", "amount", "per", "every", "within"] {
            self.remove(&change.path(&format!("limit.{key}")));
        }
        for sum in sums {
            let Some(length) = &sum.every else {
                self.set(&change.path("limit.request"), &as_toml(sum.amount));
                continue;
            };
            self.set(&change.path("limit.amount"), &as_toml(sum.amount));
            match calendar_period(length) {
                _ if is_rolling => self.set_text(&change.path("limit.within"), length),
                Some(period) => self.set_text(&change.path("limit.per"), period),
                None => self.set_text(&change.path("limit.every"), length),
            }
        }
        Ok(())
    }

    pub(super) fn remove_people(&mut self) -> Result<(), Rejection> {
        let stays = |row: &&Row| {
            let is_it = |new: &Row| new.path == row.path || new.name() == row.name();
            self.new.people.iter().any(is_it)
        };
        let gone: Vec<&Row> = self.old.people.iter().filter(|row| !stays(row)).collect();

        for row in gone {
            for user in self.new.rows() {
                let fields = [Field::From, Field::By, Field::AskedBy];
                if let Some(field) = fields.into_iter().find(|it| user.get(*it) == row.name()) {
                    return Err(user.refusal(field, "a row that stays"));
                }
            }
            self.remove_part(&row.path);
            row.group.iter().for_each(|group| self.remove_part(group));
        }
        Ok(())
    }

    /// Removes the group, body or team at `path` from the scenario, with its ranges and its entries
    /// in lists of names.
    fn remove_part(&mut self, path: &str) {
        self.remove(path);
        remove_ranges_of(&mut self.tree, path);

        for list in name_lists(&self.tree) {
            let names_groups = list == "constituents";
            if path.starts_with("cells.") || names_groups == path.starts_with("people.") {
                remove_elements(&mut self.tree, &list, &|name| name.plain() == key_of(path));
            }
        }
    }
}

fn people(row: &Row) -> Result<u32, Rejection> {
    let refused = || row.refusal(Field::People, "a whole number from 1");
    row.n_people().ok_or_else(refused)
}
