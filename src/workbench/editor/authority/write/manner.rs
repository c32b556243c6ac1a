//! Writes when a body decides, its quorum and its proxies: into its meetings, or into its ballots.

use super::{Change, USUAL_PERIOD, Writer};
use crate::edit::{Tree, join, key_of, quoted};
use crate::editor::authority::shares::read_share;
use crate::editor::authority::stages::{route_of, votes_of};
use crate::editor::authority::tables::{Field, Row, Tables};
use crate::editor::authority::values::{Manner, Meetings, Quorum, without_guess};
use crate::rejection::Rejection;

/// The share of members who are assumed to give a proxy.
const GIVING_PROXIES: &str = "20%";

const TERMS: [Field; 3] = [Field::Decides, Field::Quorum, Field::Proxies];

impl Writer<'_> {
    pub(super) fn write_manner(&mut self, change: &Change) -> Result<(), Rejection> {
        let row = &change.new;
        let manner = row.manner();
        let earlier = change.old.manner();
        let is_other_way = matches!((&manner, &earlier), (Some(new), Some(old)) if !new.is_like(old))
            || manner.is_some() != earlier.is_some();
        let changed: Vec<Field> =
            TERMS.into_iter().filter(|field| is_other_way || change.has(*field)).collect();

        if changed.contains(&Field::Quorum) && row.has(Field::Quorum) && row.quorum().is_none() {
            return Err(row.needs_details(Field::Decides, "its quorum cannot be carried over"));
        }

        match &manner {
            Some(Manner::Meets(meetings)) => self.write_meetings(change, meetings, &changed),
            Some(Manner::Ballot(_)) => {}
            _ => refuse_terms(change)?,
        }
        if is_other_way {
            self.leave_earlier_way(change, manner.as_ref());
        }
        if changed.contains(&Field::Proxies) {
            self.write_proxies(change)?;
        } else if changed.contains(&Field::Quorum)
            && row.has(Field::Proxies)
            && !change.old.has(Field::Quorum) != !row.has(Field::Quorum)
        {
            self.count_proxies(change);
        }
        if is_other_way || change.has(Field::TakePart) {
            self.write_taking_part(change, manner.as_ref())?;
        }

        self.change_votes(row, &changed);
        Ok(())
    }

    fn leave_earlier_way(&mut self, change: &Change, manner: Option<&Manner>) {
        if !matches!(manner, Some(Manner::Meets(_))) {
            self.remove(&change.path("meets"));
            self.remove(&join("ranges", &change.path("meets.attendance")));
        }
        if let Some(path) = Tables::turnout_key(&change.new, self.new.voters_of(&change.new))
            && matches!(change.old.manner(), Some(Manner::Ballot(_)))
        {
            self.remove(&path);
            self.remove(&join("ranges", &path));
        }
    }

    fn write_meetings(&mut self, change: &Change, meetings: &Meetings, changed: &[Field]) {
        if changed.contains(&Field::Decides) {
            self.tree
                .set_or_remove(&change.path("meets.every"), meetings.every.as_deref().map(quoted));

            if meetings.months.is_empty() {
                self.remove(&change.path("meets.months"));
                self.remove(&change.path("meets.day"));
            } else {
                self.set_names(&change.path("meets.months"), &meetings.months);
            }

            let special = change.path("meets.special");
            if !meetings.when_called {
                self.remove(&special);
            } else if !self.tree.has(&special) {
                self.set(&special, "{}");
            }
            self.write_callers(change, meetings.called_by.as_ref());

            self.tree.set_or_remove(
                &change.path("meets.notice"),
                meetings.notice.as_deref().map(quoted),
            );
        }

        if changed.contains(&Field::Quorum) {
            let path = change.path("meets.quorum");
            match change.new.quorum() {
                Some(Quorum::People(n)) => self.set(&path, &format!("{{ members = {n} }}")),
                Some(Quorum::Share(share)) => self.set_text(&path, &share),
                None => self.remove(&path),
            }
        }
    }

    fn write_callers(&mut self, change: &Change, callers: Option<&Quorum>) {
        let earlier = change.old.manner();
        if matches!(earlier, Some(Manner::Meets(it)) if it.called_by.as_ref() == callers) {
            return;
        }

        let [number, share] =
            ["members", "share"].map(|key| change.path(&format!("meets.special.{key}")));
        self.remove(&number);
        self.remove(&share);
        match callers {
            Some(Quorum::People(n)) => self.set(&number, &n.to_string()),
            Some(Quorum::Share(part)) => self.set_text(&share, part),
            None => {}
        }
    }

    fn write_proxies(&mut self, change: &Change) -> Result<(), Rejection> {
        let row = &change.new;
        if !row.has(Field::Proxies) {
            self.remove(&change.path("meets.proxies"));
            return Ok(());
        }

        let groups = self.groups_with_proxies(row);
        if groups.is_empty() {
            let expected = "nothing, since those who are elected or work in a team vote in person";
            return Err(row.refusal(Field::Proxies, expected));
        }

        for group in &groups {
            // A group of one has no colleague, and turns to another group of the body.
            let is_alone = self.tree.text_at(&format!("{group}.count")) == Some("1");
            let other = groups.iter().find(|other| *other != group);
            let to = quoted(key_of(if is_alone { other.unwrap_or(group) } else { group }));

            let trusts = format!("{group}.trusts");
            if !self.tree.has(&trusts) {
                self.set(&trusts, &format!("[{{ to = {to}, share = \"{GIVING_PROXIES}\" }}]"));
            }
        }
        self.count_proxies(change);
        Ok(())
    }

    /// Returns the paths of the groups whose members can give proxies in `body`: its own group and,
    /// unless it is elected or drawn by lot, the own groups of the rows that it is chosen from.
    /// Teams are left out.
    fn groups_with_proxies(&self, body: &Row) -> Vec<String> {
        let mut rows = vec![body];
        if !self.tree.has(&body.at("drawn")) && !body.has(Field::By) {
            rows.extend(self.new.sources_of(body));
        }
        let groups = rows.into_iter().filter_map(|row| row.group.clone());
        groups.filter(|group| group.starts_with("people.")).collect()
    }

    /// Sets `meets.proxies = "count"` for a body that holds meetings, so that proxies count towards
    /// its quorum. Removes the key instead if the body votes without any quorum.
    fn count_proxies(&mut self, change: &Change) {
        let row = &change.new;
        if !self.tree.has(&change.path("meets")) {
            return;
        }

        let has_quorum = row.has(Field::Quorum)
            || votes_of(&self.tree, row.key()).iter().any(|it| it.has("quorum"));
        // Until the body has a vote, only this key remembers that proxies are allowed.
        let votes = self.new.votes(row.name());
        if has_quorum || !votes {
            self.set_text(&change.path("meets.proxies"), "count");
        } else {
            self.remove(&change.path("meets.proxies"));
        }
    }

    /// Writes a body's attendance at meetings, or its turnout in ballots. An empty cell leaves the
    /// share to the model, but removes another row's turnout only if the cell was just cleared. A
    /// stated share that is no guess is marked as known. If the scenario has no key for the share,
    /// writes nothing, and fails if one is stated.
    fn write_taking_part(
        &mut self,
        change: &Change,
        manner: Option<&Manner>,
    ) -> Result<(), Rejection> {
        let row = &change.new;
        let (is_guess, typed) = without_guess(row.get(Field::TakePart));
        let share = read_share(typed).map(|share| share.toml);

        // The members of another row keep their own habits until somebody states a share.
        let is_stated = share.is_some() || change.has(Field::TakePart);
        let voters = if is_stated { self.new.voters_of(row) } else { row.group.clone() };
        let path = match (manner, Tables::turnout_key(row, voters)) {
            (Some(Manner::Meets(_)), _) => change.path("meets.attendance"),
            (Some(Manner::Ballot(_)), Some(path)) if !path.starts_with("cells.") => path,
            _ if share.is_none() => return Ok(()),
            _ => {
                let expected =
                    "nothing, since it has no meetings, nor members of its own who vote by ballot";
                return Err(row.refusal(Field::TakePart, expected));
            }
        };

        self.tree.set_or_remove(&path, share.as_deref().map(quoted));
        if share.is_some() && !is_guess {
            self.set_text(&join("ranges", &path), "known");
        } else {
            self.remove(&join("ranges", &path));
            self.remove_if_empty("ranges");
        }
        Ok(())
    }

    /// Updates the period, quorum and proxies of every `vote` stage of a body, for the `changed`
    /// fields of its row. The period and quorum are written only for a ballot; otherwise they are
    /// at most removed.
    fn change_votes(&mut self, row: &Row, changed: &[Field]) {
        for kind in self.paths_in("decisions") {
            let mut route = route_of(&self.tree, &kind).to_vec();
            let is_own = |stage: &&mut Tree| stage.text_at("vote.body") == Some(row.key());
            route.iter_mut().filter(is_own).for_each(|stage| write_terms(stage, row, changed));
            self.tree.put(&format!("{kind}.route"), Some(Tree::List(route)));
        }
    }
}

fn refuse_terms(change: &Change) -> Result<(), Rejection> {
    for field in [Field::Quorum, Field::Proxies] {
        if change.has(field) && change.new.has(field) {
            return Err(change
                .new
                .refusal(field, "nothing, unless it decides at meetings or by ballot"));
        }
    }
    Ok(())
}

/// Writes a body's voting period, quorum and proxies into a new vote stage. A body that holds
/// meetings gets only its proxies there. If `body` is `None`, the asking team votes, with the
/// default period.
pub(super) fn write_all_terms(stage: &mut Tree, body: Option<&Row>) {
    match body {
        Some(row) => write_terms(stage, row, &TERMS),
        None => stage.set("vote.period", &quoted(USUAL_PERIOD)),
    }
}

fn write_terms(stage: &mut Tree, row: &Row, fields: &[Field]) {
    let manner = row.manner();
    let is_ballot = matches!(manner, Some(Manner::Ballot(_)));

    if fields.contains(&Field::Decides) {
        match &manner {
            Some(Manner::Ballot(length)) => stage.set("vote.period", &quoted(length)),
            _ => stage.put("vote.period", None),
        }
    }

    // At a meeting, a stage's own quorum stays, unless it comes from a ballot.
    if fields.contains(&Field::Quorum) && (is_ballot || fields.len() == TERMS.len()) {
        match row.quorum() {
            Some(Quorum::People(n)) if is_ballot => {
                stage.set("vote.quorum", &format!("{{ participation_weight = {n} }}"));
            }
            Some(Quorum::Share(share)) if is_ballot => {
                stage.set("vote.quorum", &format!("{{ participation = {} }}", quoted(&share)));
            }
            _ => stage.put("vote.quorum", None),
        }
    }

    if fields.contains(&Field::Proxies) {
        if !row.has(Field::Proxies) {
            stage.put("vote.delegation", None);
        } else if !stage.has("vote.delegation") {
            stage.set("vote.delegation", "{ hops = 1 }");
        }
    }
}
