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

/// A collection whose room can be used again.
pub(crate) trait ReusableBuffer: Default {
    /// Takes everything out and keeps the room.
    fn empty(&mut self);

    /// An empty one in the room of this.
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

/// A new value of a type in the room of an old one: what is listed first is emptied, what is listed
/// after that starts over itself. The rest is as by default, or as in the value behind `..`.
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

/// Implements [`ReusableBuffer`]: these fields keep their room, and the rest is as by default.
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

/// A value of a type that has no default: the fields behind the semicolon have theirs.
macro_rules! with_defaults {
    ($kind:ident { $($field:ident $(: $value:expr)?),*; $($rest:ident),* }) => {
        $kind { $($field $(: $value)?,)* $($rest: Default::default(),)* }
    };
}
pub(crate) use with_defaults;

/// A list as long as this, with the same value everywhere, in its room.
pub(crate) fn take_and_refill<T: Clone>(list: &mut Vec<T>, value: T) -> Vec<T> {
    let mut list = std::mem::take(list);
    list.fill(value);
    list
}

/// As many empty lists, in the room of these.
pub(crate) fn take_each<T>(lists: &mut Vec<Vec<T>>, many: usize) -> Vec<Vec<T>> {
    let mut lists = std::mem::take(lists);
    lists.resize_with(many, Vec::new);
    lists.iter_mut().for_each(Vec::clear);
    lists
}
