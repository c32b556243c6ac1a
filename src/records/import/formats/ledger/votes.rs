//! A contract's events that change a tally, and which of them were downloaded twice.

use super::abi::Params;
use crate::amount::Amount;
use crate::import::draft::Draft;
use crate::table::Row;
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::moment::Moment;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Act {
    Cast,
    /// A holder votes in place of their delegate.
    Override,
    /// A delegate's ballot loses the weight of a holder who has overridden it.
    Reduction,
}

/// An event's block, the index of its transaction, its own index, and a digest of its transaction's
/// hash. Each is 0 if it is unknown.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Position([u64; 4]);

impl Position {
    pub(crate) fn read(
        row: &Row,
        [block, transaction, log, hash]: [Option<usize>; 4],
    ) -> Result<Position, Problems> {
        let from_one = |column| {
            row.index(column).map(|number| number.map_or(0, |number| number.saturating_add(1)))
        };
        let digits = row.text(hash).trim_start_matches("0x").trim_start_matches("\\x").bytes();
        let digest = digits.fold(0_u64, |digest, digit| {
            digest.wrapping_mul(0x100_0000_01b3) ^ u64::from(digit | 0x20)
        });
        Ok(Position([from_one(block)?, from_one(transaction)?, from_one(log)?, digest]))
    }

    fn has_log_index(self) -> bool {
        self.0[2] > 0
    }
}

/// A contract event that changes a proposal's tally. The fields are in the order by which events
/// are sorted.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Vote {
    pub voter: u32,
    pub act: Act,
    pub position: Position,
    pub time: Option<Moment>,
    pub support: u8,
    pub weight: Amount,
    pub params: Option<Box<Params>>,
    /// The number of the event's row among the rows of all tables.
    pub row: u32,
}

impl Vote {
    pub(crate) fn moment(&self) -> Option<Moment> {
        self.time.or(self.position.0[0].checked_sub(1).map(Moment::Block))
    }

    /// Returns whether `self` and `other` may be two copies of one event, because nothing
    /// distinguishes them.
    fn is_like(&self, other: &Vote) -> bool {
        if (self.voter, self.act) != (other.voter, other.act) {
            return false;
        }
        let agrees = |at: usize| {
            Some([self.position.0[at], other.position.0[at]]).filter(|both| !both.contains(&0))
        };
        let [block, transaction, log, hash] =
            [0, 1, 2, 3].map(|at| agrees(at).map(|[one, other]| one == other));
        let time = self.time.zip(other.time).map(|(one, other)| one == other);
        let is_same_entry = log.is_some() && block.or(hash).is_some();
        let has_same_content = (self.support, self.weight, &self.params)
            == (other.support, other.weight, &other.params);
        ![block.or(hash).or(time), transaction, log, hash].contains(&Some(false))
            && (is_same_entry || has_same_content)
    }

    /// Returns whether a contract can emit this event twice in one block.
    fn can_recur(&self) -> bool {
        self.act == Act::Reduction || matches!(self.params.as_deref(), Some(Params::Divided(_)))
    }
}

/// Sorts a proposal's events by voter, removes duplicates, and returns the number removed.
pub(crate) fn drop_repeated(votes: &mut Vec<Vote>, place: &str, draft: &mut Draft) -> usize {
    votes.sort_unstable();
    let mut is_kept = Vec::with_capacity(votes.len());
    for alike in votes.chunk_by(Vote::is_like) {
        let mut n_events = 1;
        if alike[0].can_recur() && !alike.iter().any(|vote| vote.position.has_log_index()) {
            let table = |vote: &Vote| draft.sources.table_of(vote.row);
            n_events = alike
                .chunk_by(|one, other| table(one) == table(other))
                .map(<[Vote]>::len)
                .max()
                .unwrap_or(1);
        }
        if n_events > 1 {
            let message = "counting each of several equal events of one voter, which may be one event that was downloaded twice";
            draft.warn(place, message, "export the columns `block_number` and `log_index` too");
        }
        is_kept.extend((0..alike.len()).map(|at| at < n_events));
    }
    let mut is_next_kept = is_kept.iter();
    votes.retain(|_| is_next_kept.next() == Some(&true));
    is_kept.len() - votes.len()
}
