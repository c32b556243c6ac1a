//! The index of an open proposal in the tables of open proposals.

/// The place of an open proposal in the tables of open proposals. Slots are used again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Slot(pub u32);

impl Slot {
    /// Returns the slot as an index.
    pub fn idx(self) -> usize {
        self.0 as usize
    }
}
