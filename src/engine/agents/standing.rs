//! Who stands in an election of a large membership.
//!
//! Every voter weighs every candidate. If all of them stood, the time would grow with the square of
//! the members, and no real ballot has thousands of names.

use super::electing::Candidate;
use crate::world::View;
use folkmoot_base::units::{BodyId, GroupId};

/// The largest number of eligible members who all stand as candidates.
const MAX_WHOLE_FIELD: usize = 200;

/// The fewest candidates that are drawn from a field above `MAX_WHOLE_FIELD`.
const N_DRAWN: usize = 100;
/// The candidates drawn for each open seat, where that gives more than `N_DRAWN`.
const N_DRAWN_PER_SEAT: usize = 3;

/// A member who is eligible for election, with the lot that helps decide whether the member stands.
struct Entry {
    candidate: Candidate,
    group: GroupId,
    is_insider: bool,
    lot: u64,
    stands: bool,
}

/// Draws the candidates, in a buffer that serves every election of a run.
#[derive(Default)]
pub(super) struct CandidateDraw(Vec<Entry>);

impl CandidateDraw {
    /// Narrows `eligible` to the members who stand as candidates, in the order of their seats. Up
    /// to `MAX_WHOLE_FIELD` members all stand. A larger field keeps the office holders and a draw
    /// by lot, with a full slate for each group where possible.
    pub(super) fn narrow(&mut self, view: View, body: BodyId, eligible: &mut Vec<Candidate>) {
        if eligible.len() <= MAX_WHOLE_FIELD {
            return;
        }

        let lot = view.lots_for_standing(body);
        let entries = &mut self.0;
        entries.clear();
        entries.extend(eligible.drain(..).map(|candidate @ (_, party)| Entry {
            candidate,
            group: view.group(party),
            is_insider: view.is_accomplice(party, party),
            lot: lot(party),
            stands: view.office_holders(body).any(|holder| holder == party),
        }));

        let n_seats = view.n_open_seats(body) as usize;
        entries.sort_unstable_by_key(|it| (it.lot, it.candidate));
        for entry in entries.iter_mut().take(N_DRAWN.max(N_DRAWN_PER_SEAT * n_seats)) {
            entry.stands = true;
        }

        // However small, each group has a full slate, and so have the insiders in it.
        entries.sort_unstable_by_key(|it| (it.group, it.is_insider, it.lot, it.candidate));
        for camp in entries.chunk_by_mut(|a, b| (a.group, a.is_insider) == (b.group, b.is_insider))
        {
            camp.iter_mut().take(n_seats).for_each(|entry| entry.stands = true);
        }

        eligible.extend(entries.iter().filter(|it| it.stands).map(|it| it.candidate));
        eligible.sort_unstable();
    }
}
