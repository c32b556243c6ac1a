//! Who stands in an election of a large membership.
//!
//! Every voter weighs every candidate. If all of them stood, the time would grow with the square of
//! the members, and no real ballot has thousands of names.

use super::preferences::Candidate;
use crate::world::View;
use folkmoot_base::units::{BodyId, GroupId, PartyId};

/// The largest number of eligible members who all stand as candidates.
const MAX_WHOLE_FIELD: usize = 200;

/// The fewest candidates that are drawn from a field above `MAX_WHOLE_FIELD`.
const N_DRAWN: usize = 100;
/// The candidates drawn for each open seat, where that gives more than `N_DRAWN`.
const N_DRAWN_PER_SEAT: usize = 3;

/// A member who is eligible for election, with the lot that helps decide whether the member stands.
struct Entry {
    seat: usize,
    party: PartyId,
    group: GroupId,
    is_unexposed_insider: bool,
    lot: u64,
    stands: bool,
}

/// Draws the candidates, in a buffer that serves every election of a run.
#[derive(Default)]
pub(super) struct CandidateDraw(Vec<Entry>);

impl CandidateDraw {
    /// Fills `candidates` with the eligible members who stand, in the order of their seats. Up to
    /// `MAX_WHOLE_FIELD` members all stand. A larger field keeps the office holders and a draw by
    /// lot, with a full slate for each group where possible. Returns how many are eligible.
    pub(super) fn choose(
        &mut self,
        view: View,
        body: BodyId,
        candidates: &mut Vec<Candidate>,
    ) -> usize {
        let lot = view.lots_for_standing(body);
        self.0.clear();
        self.0.extend(view.candidates(body).map(|(seat, party)| Entry {
            seat,
            party,
            group: view.group(party),
            is_unexposed_insider: view.is_unexposed_insider(party),
            lot: lot(party),
            stands: false,
        }));
        let n_eligible = self.0.len();
        if n_eligible > MAX_WHOLE_FIELD {
            self.narrow(view, body);
        }

        candidates.clear();
        candidates.extend(self.0.iter().map(|it| Candidate::new(view, it.seat, it.party)));
        n_eligible
    }

    /// Draws those who stand beside the office holders, and drops all other entries.
    fn narrow(&mut self, view: View, body: BodyId) {
        let entries = &mut self.0;
        for holder in view.office_holders(body) {
            if let Some(entry) = entries.iter_mut().find(|it| it.party == holder) {
                entry.stands = true;
            }
        }

        let n_seats = view.n_open_seats(body) as usize;
        draw(entries, N_DRAWN.max(N_DRAWN_PER_SEAT * n_seats));

        // However small, each group has a full slate, and so have the insiders in it.
        let camp_of = |it: &Entry| (it.group, it.is_unexposed_insider);
        entries.sort_unstable_by_key(camp_of);
        for camp in entries.chunk_by_mut(|one, next| camp_of(one) == camp_of(next)) {
            draw(camp, n_seats);
        }

        entries.retain(|it| it.stands);
        entries.sort_unstable_by_key(|it| it.seat);
    }
}

/// Lets the entries with the `n` lowest lots stand.
fn draw(entries: &mut [Entry], n: usize) {
    if n < entries.len() {
        entries.select_nth_unstable_by_key(n, |it| (it.lot, it.seat));
    }
    entries.iter_mut().take(n).for_each(|entry| entry.stands = true);
}
