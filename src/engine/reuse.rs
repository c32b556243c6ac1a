//! Reuses buffers between runs without carrying over any state.
//!
//! State is constructed anew, and then given the allocations of the old state:
//!
//! ```text
//!   *self = Agendas { present: self.present.emptied(), ..Agendas::default() }
//! ```
//!
//! So every field is reset unless named, and named fields are emptied: no run sees another's data.

use std::collections::{BinaryHeap, VecDeque};

/// A collection whose allocation can be reused.
pub(crate) trait ReusableBuffer: Default {
    /// Removes all elements and keeps the allocation.
    fn empty(&mut self);

    /// Returns an empty collection that takes over the allocation of `self`.
    fn emptied(&mut self) -> Self {
        let mut room = std::mem::take(self);
        room.empty();
        room
    }
}

impl<T> ReusableBuffer for Vec<T> {
    fn empty(&mut self) {
        self.clear();
    }
}

impl<T> ReusableBuffer for VecDeque<T> {
    fn empty(&mut self) {
        self.clear();
    }
}

impl<T: Ord> ReusableBuffer for BinaryHeap<T> {
    fn empty(&mut self) {
        self.clear();
    }
}

/// Builds a new struct that reuses the allocations of an old one. The fields of the first list are
/// emptied. The fields after the semicolon are moved as they are, and must reset themselves. All
/// other fields come from the default, or from the value after `..`.
macro_rules! emptied {
    ($old:ident as $kind:ident: $($list:ident),* $(; $($whole:ident),*)?) => {
        $crate::reuse::emptied!($old as $kind: $($list),*; $($($whole),*)?; ..$kind::default())
    };
    ($old:ident as $kind:ident: $($list:ident),*; $($whole:ident),*; ..$rest:expr) => {{
        #[allow(clippy::needless_update, reason = "there may be no rest")]
        let new = $kind {
            $($list: $crate::reuse::ReusableBuffer::emptied(&mut $old.$list),)*
            $($whole: std::mem::take(&mut $old.$whole),)*
            ..$rest
        };
        new
    }};
}
pub(crate) use emptied;

/// Implements [`ReusableBuffer`] for a struct. The listed fields keep their allocations, and the
/// others return to their defaults.
macro_rules! reusable {
    ($kind:ident: $($list:ident),*) => {
        impl $crate::reuse::ReusableBuffer for $kind {
            fn empty(&mut self) {
                *self = $crate::reuse::emptied!(self as $kind: $($list),*);
            }
        }
    };
}
pub(crate) use reusable;

/// Builds a struct that does not implement `Default`. The fields after the semicolon get their own
/// defaults.
macro_rules! with_defaults {
    ($kind:ident { $($field:ident $(: $value:expr)?),*; $($rest:ident),* }) => {
        $kind { $($field $(: $value)?,)* $($rest: Default::default(),)* }
    };
}
pub(crate) use with_defaults;

/// Takes a list, overwrites every element with `value`, and returns the list.
pub(crate) fn take_and_refill<T: Clone>(list: &mut Vec<T>, value: T) -> Vec<T> {
    let mut list = std::mem::take(list);
    list.fill(value);
    list
}

/// Returns `many` empty lists that reuse the allocations of `lists`.
pub(crate) fn take_each<T>(lists: &mut Vec<Vec<T>>, many: usize) -> Vec<Vec<T>> {
    let mut lists = std::mem::take(lists);
    lists.resize_with(many, Vec::new);
    lists.iter_mut().for_each(Vec::clear);
    lists
}
