//! Writes the kinds of decision, and the requests that come for them.

use super::{Change, Writer, as_toml};
use crate::edit::{Tree, join, quoted};
use crate::editor::authority::edits::{AMEND, EXPEL, REMOVE_FROM};
use crate::editor::authority::tables::{Field, Kind, Row, Stream, is_same_name};
use crate::editor::authority::values::{GUESS, read_money, read_yearly, without_guess};
use crate::editor::facts::count_in_period;
use crate::editor::own_requests::FROM_TABLE;
use crate::editor::parts::remove_ranges_of;
use crate::rejection::Rejection;
use folkmoot_base::format;
use folkmoot_base::units::Money;

const DISMISSAL: &str = "sanctions.dismiss.proposed";

/// The requests a year that are assumed for a new kind of decision if the user gives no number.
const USUAL_REQUESTS: f64 = 4.0;
/// The default sigma of the lognormal distribution of costs.
const USUAL_SPREAD: f64 = 0.7;

/// The period, in years, over which a fractional yearly count is stated as a fact.
const YEARS_OF_A_FRACTION: f64 = 10.0;

impl Writer<'_> {
    pub(super) fn write_kinds(&mut self) {
        for kind in &self.old.kinds {
            if self.new.kind_at(&kind.row.path).is_none() {
                self.remove_kind(kind);
            }
        }

        for kind in self.new.kinds.clone() {
            let written = self.write_kind(kind.clone());
            self.new.faults.note_if_first(kind.row.name(), written);
        }
    }

    fn write_kind(&mut self, mut kind: Kind) -> Result<(), Rejection> {
        let earlier = self.old.kind_at(&kind.row.path);
        let old_row = earlier.map(|kind| kind.row.clone()).unwrap_or_default();
        let mut change = Change { old: old_row, new: kind.row.clone() };

        if change.is_new() {
            self.set_text(&join("names", kind.row.key()), kind.row.name());
            self.add_source(&mut kind, &mut change)?;
        } else if self.has_other_askers(&change) {
            self.write_asker(&kind)?;
        }
        if change.old.get(Field::AYear).ends_with(FROM_TABLE) {
            let mut counted = [Field::AYear, Field::Typically].into_iter();
            if let Some(field) = counted.find(|field| change.has(*field)) {
                return Err(kind
                    .row
                    .refusal(field, "the figure of your table, until you remove it"));
            }
        }
        if change.has(Field::AYear) {
            self.write_count(&kind, &change)?;
        }
        if change.has(Field::Typically) {
            self.write_cost(&kind, &change)?;
        }

        // The accused never votes on a motion, so a recusal would only earn a warning.
        let has_motions = self.states_a_right(&kind.row) || !self.sources_of(&kind.row).is_empty();
        let is_motion = kind.streams.is_empty() && has_motions;
        if is_motion && earlier.is_none_or(|earlier| earlier.bands != kind.bands) {
            for word in kind.bands.iter_mut().flat_map(|band| band.cells.values_mut()) {
                word.recuses = false;
            }
        }
        self.write_route(&kind, earlier);
        Ok(())
    }

    /// Returns the paths of the `proposals` streams, removal motions and dismissal motion that
    /// belong to a kind of decision. The work of teams is not included.
    fn sources_of(&self, kind: &Row) -> Vec<String> {
        let removals = self.paths_in("bodies").into_iter().map(|body| body + ".removal");
        let all =
            self.paths_in("proposals").into_iter().chain(removals).chain([DISMISSAL.to_owned()]);
        let is_own = |path: &String| self.tree.text_at(&format!("{path}.kind")) == Some(kind.key());
        all.filter(is_own).collect()
    }

    fn states_a_right(&self, kind: &Row) -> bool {
        ["amends", "removes"].iter().any(|key| self.tree.has(&kind.at(key)))
    }

    /// Takes a kind out of each list of those that another can amend.
    fn remove_from_amended(&mut self, key: &str) {
        for path in self.paths_in("decisions").into_iter().map(|kind| kind + ".amends") {
            let Some(amended) = self.tree.at(&path) else { continue };
            let names = amended.elements().unwrap_or(std::slice::from_ref(amended));
            let rest: Vec<Tree> = names.iter().filter(|it| it.plain() != key).cloned().collect();
            if rest.len() < names.len() {
                self.tree.put(&path, (!rest.is_empty()).then_some(Tree::List(rest)));
            }
        }
    }

    fn remove_kind(&mut self, kind: &Kind) {
        self.remove_from_amended(kind.row.key());
        for source in self.sources_of(&kind.row) {
            self.remove(source.trim_end_matches(".proposed"));
            remove_ranges_of(&mut self.tree, &source);
        }
        self.remove(&join("facts", kind.row.key()));
        self.remove(&kind.row.path);
        ["sanctions", "facts"].into_iter().for_each(|section| self.remove_if_empty(section));
    }

    /// Writes the source of requests for a new kind of decision. A kind named "Expel a member" or
    /// "Remove from" a body becomes a motion that follows a theft. One named "Change the rules"
    /// amends all of them, unless it has requests of its own.
    fn add_source(&mut self, kind: &mut Kind, change: &mut Change) -> Result<(), Rejection> {
        let key = kind.row.key().to_owned();
        let askers = self.askers_of(&kind.row)?;
        let source = |body: &str| format!("{{ body = {}, kind = {} }}", quoted(body), quoted(&key));

        let name = kind.row.name();
        let is_removal = |row: &&Row| is_same_name(name, &format!("{REMOVE_FROM}{}", row.name()));
        let has_requests = [Field::AYear, Field::Typically].iter().any(|it| change.has(*it));
        if is_same_name(name, AMEND) && !has_requests {
            self.set_text(&kind.row.at("amends"), "all");
            self.set_names(&kind.row.at("brought_by"), &askers);
        } else if is_same_name(name, EXPEL) {
            let source = source(only_asker(&kind.row, &askers)?);
            self.set("sanctions.dismiss", &format!("{{ proposed = {source} }}"));
        } else if let Some(body) = self.new.people.iter().find(is_removal) {
            self.set(&body.at("removal"), &source(only_asker(&kind.row, &askers)?));
        } else {
            for asker in &askers {
                let own = if askers.len() == 1 { key.clone() } else { format!("{key}_{asker}") };
                let path = join("proposals", &own);
                self.set(&path, &source(asker));
                self.set(&format!("{path}.size"), "0");
                kind.streams.push(Stream { path, has_rate: true, requests_a_year: 1.0 });
            }
            if !change.new.has(Field::AYear) {
                change.new.set(Field::AYear, format!("{GUESS}{USUAL_REQUESTS}"));
            }
        }
        Ok(())
    }

    /// Returns the keys of the bodies that the cell "asked by" names. Fails if it names none.
    fn askers_of(&self, kind: &Row) -> Result<Vec<String>, Rejection> {
        let rows = self.new.people_in(kind.get(Field::AskedBy)).unwrap_or_default();
        if rows.is_empty() || rows.iter().any(|row| row.is_group()) {
            return Err(kind.refusal(Field::AskedBy, "a name from the first table"));
        }
        Ok(rows.iter().map(|row| row.key().to_owned()).collect())
    }

    /// Returns whether the cell "asked by" has changed by more than the rows that are removed.
    fn has_other_askers(&self, change: &Change) -> bool {
        let earlier = self.old.people_in(change.old.get(Field::AskedBy)).unwrap_or_default();
        let mut remaining: Vec<&str> = earlier.into_iter().map(Row::name).collect();
        remaining.retain(|name| self.new.person(name).is_some());
        let lists = [change.new.get(Field::AskedBy), &remaining.join(", ")];
        change.has(Field::AskedBy) && (remaining.is_empty() || !self.new.are_same_people(lists))
    }

    fn write_asker(&mut self, kind: &Kind) -> Result<(), Rejection> {
        let askers = self.askers_of(&kind.row)?;
        let sources = self.sources_of(&kind.row);
        if self.states_a_right(&kind.row) {
            self.set_names(&kind.row.at("brought_by"), &askers);
            if sources.is_empty() {
                return Ok(());
            }
        }
        if sources.is_empty() || sources.len() < kind.streams.len() {
            return Err(kind
                .row
                .needs_details(Field::AskedBy, "teams or amendments bring these requests"));
        }

        let asker = only_asker(&kind.row, &askers)?;
        for source in sources {
            self.set_text(&format!("{source}.body"), asker);
        }
        Ok(())
    }

    /// Scales a kind's arrival rates to the typed number of requests a year, and states that number
    /// under `facts`. A guess is stated, and marked as a guess, only if the kind has facts besides
    /// its count; otherwise the kind's facts are removed. Fails for motions, for requests on fixed
    /// dates, and if there is no rate to scale.
    fn write_count(&mut self, kind: &Kind, change: &Change) -> Result<(), Rejection> {
        let row = &change.new;
        if kind.streams.is_empty() {
            return Err(row.refusal(Field::AYear, "nothing, since this decision follows an event"));
        }
        let (is_guess, typed) = without_guess(row.get(Field::AYear).trim_end_matches(FROM_TABLE));
        let wanted = read_yearly(typed).ok_or_else(|| row.refusal(Field::AYear, "a number"))?;

        let facts = join("facts", row.key());
        let total: f64 = kind.streams.iter().map(|stream| stream.requests_a_year).sum();
        for stream in &kind.streams {
            let yearly = wanted * stream.requests_a_year / total;
            if !stream.has_rate || !yearly.is_finite() {
                let reason = "some of these requests come on fixed dates, or none come";
                return Err(row.needs_details(Field::AYear, reason));
            }
            let rate = format!("{} per year", format::plain(yearly, 2));
            self.set_text(&format!("{}.arrivals", stream.path), &rate);
        }

        let mut keys = self.tree.entries_at(&facts).iter();
        let has_rates = keys.any(|(key, _)| {
            !["over", "decided", "decided_is_guess", "fitted"].contains(&key.as_str())
        });
        if is_guess && !has_rates {
            self.remove(&facts);
            self.remove_if_empty("facts");
            return Ok(());
        }

        // A rate that was typed stays, even if the count beside it becomes a guess.
        self.state_count(&facts, wanted);
        self.tree.set_or_remove(&join(&facts, "decided_is_guess"), is_guess.then_some(true));
        Ok(())
    }

    fn state_count(&mut self, facts: &str, yearly: f64) {
        if yearly.fract() > 0.0 {
            self.set_text(&join(facts, "over"), &format!("{YEARS_OF_A_FRACTION} years"));
        }
        self.set(&join(facts, "decided"), &count_in_period(&self.tree, facts, yearly));
    }

    fn write_cost(&mut self, kind: &Kind, change: &Change) -> Result<(), Rejection> {
        let row = &change.new;
        if kind.streams.is_empty() {
            return Err(row.refusal(Field::Typically, "nothing, since this decision pays nobody"));
        }
        let old = change.old.get(Field::Typically);
        if !old.is_empty() && read_money(old, self.old.currency()).is_none() {
            return Err(row.needs_details(Field::Typically, "these requests have several sizes"));
        }

        let cost = read_money(row.get(Field::Typically), self.new.currency()).unwrap_or(Money(0));
        for Stream { path, .. } in &kind.streams {
            let size = format!("{path}.size");
            let pays = format!("{path}.pays");
            if cost.0 == 0 {
                self.set(&size, "0");
                self.remove(&pays);
                continue;
            }

            let median = format!("{size}.lognormal.median");
            if !self.tree.has(&median) {
                self.set(
                    &size,
                    &format!("{{ lognormal = {{ median = 1, sigma = {USUAL_SPREAD} }} }}"),
                );
            }
            self.set(&median, &as_toml(cost));
            if old.is_empty() && path.starts_with("proposals.") {
                // The stream may have said that it pays nothing.
                self.remove(&pays);
            }
        }
        Ok(())
    }
}

fn only_asker<'a>(kind: &Row, askers: &'a [String]) -> Result<&'a str, Rejection> {
    match askers {
        [only] => Ok(only),
        _ => Err(kind.refusal(Field::AskedBy, "one name from the first table")),
    }
}
