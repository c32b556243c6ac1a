//! Writes what a group has at stake: its payments, its aims, and the terms on which it can leave.

use super::{Change, USUAL_ARCHETYPE, Writer, as_toml};
use crate::edit::quoted;
use crate::editor::authority::aims::{Aims, SAME_AIMS};
use crate::editor::authority::exit::{Notice, Refund};
use crate::editor::authority::payments::{Payments, Pledge};
use crate::editor::authority::tables::Field;
use crate::rejection::Rejection;

const NOTICE: &str = "exit.notice.length";
const REFUND: &str = "exit.takes";
const STAY_DUE: &str = "exit.tranches_stay_due";

const HAS_NO_OWN_MEMBERS: &str = "nothing, since its members come from other rows";

impl Writer<'_> {
    pub(super) fn write_payments(&mut self, change: &Change) -> Result<(), Rejection> {
        let row = &change.new;
        if !change.has(Field::Pays) || row.group.is_none() && !row.has(Field::Pays) {
            return Ok(());
        }

        let group =
            row.group.as_ref().ok_or_else(|| row.refusal(Field::Pays, HAS_NO_OWN_MEMBERS))?;
        let old = match Payments::read(change.old.get(Field::Pays), self.old.currency()) {
            Some(old) if !group.starts_with("cells.") => old,
            _ => {
                return Err(
                    row.needs_details(Field::Pays, "one sum does not describe what they pay")
                );
            }
        };
        let new = Payments::read(row.get(Field::Pays), self.new.currency()).unwrap_or_default();

        let archetype = format!("{group}.archetype");
        let becomes_funder =
            !change.old.has(Field::Pays) && new.pledge.is_some() && new.dues.is_none();
        if becomes_funder && self.tree.text_at(&archetype) == Some(USUAL_ARCHETYPE) {
            self.set_text(&archetype, "institutional_funder");
        }

        // A cell rounds the parts of a pledge, so writing them back could change its total.
        if new.pledge != old.pledge {
            self.write_pledge(group, old.pledge.as_ref(), new.pledge.as_ref());
        }
        self.write_recurring(&format!("{group}.dues"), new.dues.as_ref());
        Ok(())
    }

    fn write_pledge(&mut self, group: &str, old: Option<&Pledge>, pledge: Option<&Pledge>) {
        let total = format!("{group}.pledge");
        let tranches = format!("{group}.tranches");
        let Some(pledge) = pledge else {
            self.remove(&total);
            return self.remove(&tranches);
        };

        self.set(&total, &as_toml(pledge.total()));
        let Some(every) = &pledge.part.every else {
            // Tranches that the old cell did not show were not taken out of it.
            if old.is_none_or(|old| old.n_parts > 1) {
                self.remove(&tranches);
            }
            return;
        };
        self.set(
            &tranches,
            &format!("{{ count = {}, every = {} }}", pledge.n_parts, quoted(every)),
        );
        self.state_that_payments_stop();
    }

    pub(super) fn write_aims(&mut self, change: &Change) -> Result<(), Rejection> {
        let row = &change.new;
        let Some(aims) = Aims::read(row.get(Field::Aims)) else { return Ok(()) };
        let are_same = aims.words == SAME_AIMS;
        if !change.has(Field::Aims) || are_same && change.old.group.is_none() {
            return Ok(());
        }

        let group =
            row.group.as_ref().ok_or_else(|| row.refusal(Field::Aims, HAS_NO_OWN_MEMBERS))?;
        let mut groups = self.new.people.iter().filter(|it| self.new.sources_of(it).is_empty());
        if !are_same && groups.all(|it| it.get(Field::Aims) == aims.words) {
            let expected = "\u{2018}same aims\u{2019} in some row, from which the others differ";
            return Err(row.refusal(Field::Aims, expected));
        }

        let traits =
            if group.starts_with("cells.") { format!("{group}.people") } else { group.clone() };
        let ideal = format!("{traits}.ideal");
        if are_same && self.tree.has(&ideal) {
            self.remove(&ideal);
            self.remove_if_empty(&traits);
        } else {
            self.set(&ideal, &format!("[{}]", aims.distance));
        }
        Ok(())
    }

    pub(super) fn write_exit(&mut self, change: &Change) -> Result<(), Rejection> {
        if !Field::OF_EXIT.into_iter().any(|field| change.has(field)) {
            return Ok(());
        }

        let refund = Refund::read(change.new.get(Field::Refund)).unwrap_or(Refund::NOTHING);
        self.set_text(REFUND, refund.key);

        if change.has(Field::Notice)
            && let Some(notice) = Notice::read(change.new.get(Field::Notice))
        {
            if self.tree.has("exit.fork") {
                return Err(change.new.needs_details(Field::Notice, "members leave in a fork"));
            }
            self.write_notice(&notice);
        }

        let n_keys = self.tree.entries_at("exit").len();
        if refund.key == Refund::NOTHING.key && n_keys == 1 {
            self.remove("exit");
        }
        Ok(())
    }

    fn write_notice(&mut self, notice: &Notice) {
        self.tree.set_or_remove(NOTICE, notice.length.as_deref().map(quoted));
        self.remove_if_empty("exit.notice");

        if notice.payments_stay_due {
            self.set(STAY_DUE, "true");
        } else if self.tree.text_at(STAY_DUE) == Some("true") {
            self.remove(STAY_DUE);
        }
        self.state_that_payments_stop();
    }

    /// Writes `exit.tranches_stay_due = false` if a group under `people` pays in tranches and the
    /// scenario states a notice period, but leaves that key open, which would cause a warning.
    fn state_that_payments_stop(&mut self) {
        let has = |path: &str| self.tree.has(path);
        let has_parts =
            self.paths_in("people").iter().any(|group| has(&format!("{group}.tranches")));
        if has_parts && has(NOTICE) && !has(STAY_DUE) {
            self.set(STAY_DUE, "false");
        }
    }
}
