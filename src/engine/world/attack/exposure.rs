//! Which insiders have been exposed, and which of them the adversary still sends to ask for money.

use crate::reuse::reusable;
use folkmoot_base::units::{PartyId, Tick};

/// Rejections in a row after which an exposed insider stops asking; assumed. Each proposal paid
/// since its exposure adds one.
const PATIENCE: u32 = 3;

/// How the dishonest proposals of one insider have fared.
#[derive(Clone, Copy)]
struct TrackRecord {
    party: PartyId,
    is_exposed: bool,
    n_rejected_in_a_row: u32,
    n_paid_since_exposure: u32,
    last_removal: Option<Tick>,
}

/// The track records of the insiders who have had a dishonest proposal paid or stopped.
#[derive(Default)]
pub(super) struct TrackRecords {
    records: Vec<TrackRecord>,
}

reusable!(TrackRecords: records);

impl TrackRecords {
    /// Returns whether a theft of this party has been discovered.
    pub(crate) fn is_exposed(&self, party: PartyId) -> bool {
        self.find(party).is_some_and(|record| record.is_exposed)
    }

    /// Returns how many of an insider's dishonest proposals have failed in a row; `None` once the
    /// insider has given up, which only an exposed insider does.
    pub(crate) fn rejections(&self, party: PartyId) -> Option<u32> {
        let Some(record) = self.find(party) else { return Some(0) };
        let patience = PATIENCE + record.n_paid_since_exposure;
        let has_given_up = record.is_exposed && record.n_rejected_in_a_row >= patience;
        (!has_given_up).then_some(record.n_rejected_in_a_row)
    }

    /// Returns whether an insider has been removed from a body on `day` or later. Removals are
    /// recorded only for insiders who already have a track record.
    pub(crate) fn was_removed_since(&self, party: PartyId, day: Tick) -> bool {
        self.find(party).is_some_and(|record| record.last_removal >= Some(day))
    }

    pub(crate) fn note_removal(&mut self, party: PartyId, now: Tick) {
        if let Some(record) = self.records.iter_mut().find(|record| record.party == party) {
            record.last_removal = Some(now);
        }
    }

    pub(crate) fn transfer(&mut self, from: PartyId, to: PartyId) {
        self.records
            .iter_mut()
            .filter(|record| record.party == from)
            .for_each(|record| record.party = to);
    }

    pub(crate) fn expose(&mut self, party: PartyId) {
        self.entry(party).is_exposed = true;
    }

    pub(crate) fn note_paid(&mut self, party: PartyId) {
        let record = self.entry(party);
        record.n_rejected_in_a_row = 0;
        record.n_paid_since_exposure += u32::from(record.is_exposed);
    }

    pub(crate) fn note_rejected(&mut self, party: PartyId) {
        self.entry(party).n_rejected_in_a_row += 1;
    }

    fn find(&self, party: PartyId) -> Option<&TrackRecord> {
        self.records.iter().find(|record| record.party == party)
    }

    fn entry(&mut self, party: PartyId) -> &mut TrackRecord {
        let at =
            self.records.iter().position(|record| record.party == party).unwrap_or_else(|| {
                self.records.push(TrackRecord {
                    party,
                    is_exposed: false,
                    n_rejected_in_a_row: 0,
                    n_paid_since_exposure: 0,
                    last_removal: None,
                });
                self.records.len() - 1
            });
        &mut self.records[at]
    }
}
