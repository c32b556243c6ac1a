//! Handles bodies whose members come from other rows. Either all people of those rows have a seat,
//! or some are elected.

use super::columns::SITS_AS;
use super::tables::{Field, Row, Tables};
use super::values::Manner;
use folkmoot_base::format;

impl Tables {
    /// Counts the people that a row's members are chosen from; `None` if the row has no source
    /// rows, or the tables do not give their size.
    pub(super) fn n_candidates(&self, row: &Row) -> Option<u32> {
        let mut n_all = None;
        for source in self.sources_of(row) {
            // Others sit beside the people of such a row.
            if source.group.is_some() && source.has(Field::From) {
                return None;
            }
            n_all = Some(n_all.unwrap_or(0_u32).saturating_add(source.n_people()?));
        }
        n_all
    }

    /// Returns whether all the people that a row is chosen from sit in it, without an election.
    pub(super) fn seats_all(&self, row: &Row) -> bool {
        let n_seats = row.n_people();
        !row.has(Field::By)
            && !row.has(Field::Term)
            && n_seats.is_some()
            && n_seats == self.n_candidates(row)
    }

    /// Returns whether a row that is no team, and is not chosen from other rows, is named under
    /// "asked by". A scenario takes requests only from a body, so such a group needs one even if it
    /// has no vote.
    pub(super) fn is_applicant(&self, row: &Row) -> bool {
        let mut askers =
            self.kinds.iter().filter_map(|it| self.people_in(it.row.get(Field::AskedBy)));
        !row.is_team()
            && self.sources_of(row).is_empty()
            && askers.any(|askers| askers.iter().any(|asker| asker.name() == row.name()))
    }

    /// Returns the path of the group whose `turnout` applies to a body's ballots. If the body is
    /// not elected and is chosen from a single row that is a mere group, that is the group.
    /// Otherwise it is the body's own group, if any.
    pub(super) fn voters_of(&self, row: &Row) -> Option<String> {
        match self.sources_of(row)[..] {
            [only] if !row.has(Field::By) && only.is_group() => only.group.clone(),
            _ => row.group.clone(),
        }
    }

    /// Returns the path of the key that says how many take part in a row's ballots, if `voters` is
    /// the group that casts them: that group's turnout, or the diligence of an elected seat.
    pub(super) fn turnout_key(row: &Row, voters: Option<String>) -> Option<String> {
        if !row.has(Field::By) {
            Some(format!("{}.turnout", voters?))
        } else {
            Some(row.at("elected.diligence"))
        }
    }

    /// Replaces each cell such as `as Board` with `no vote`, once the seats have changed in another
    /// cell. It is worded anew when the tables are next read.
    pub(super) fn forget_seats(&mut self) {
        for row in self.people.iter_mut().filter(|it| it.get(Field::Decides).starts_with(SITS_AS)) {
            row.set(Field::Decides, Manner::NoVote.to_string());
        }
    }

    /// Sets the number of seats of the row at index `at` to the number of people that it is chosen
    /// from. Does nothing if that number is unknown.
    pub(super) fn seat_all(&mut self, at: usize) {
        if let Some(n) = self.n_candidates(&self.people[at]) {
            self.people[at].set(Field::People, format::count(n));
        }
    }

    /// Returns the names of the rows that elect, or that share a body with members who themselves
    /// come from other rows. A scenario can express neither for a mere group, so these rows need a
    /// body even if they have no vote.
    pub(super) fn rows_that_fill_seats(&self) -> Vec<String> {
        let mut needed = Vec::new();
        for row in &self.people {
            let sources = self.sources_of(row);
            let is_new_election = !row.has(Field::By)
                && sources.len() == 1
                && !self.seats_all(row)
                && (row.path.is_empty() || row.group.is_some());
            if is_new_election || sources.iter().any(|source| !self.sources_of(source).is_empty()) {
                needed.extend(sources.iter().map(|source| source.name().to_owned()));
            }
            needed.push(row.get(Field::By).to_owned());
        }
        needed
    }
}
