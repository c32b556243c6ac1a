//! Runs plain loops with vector instructions that are chosen at run time.
//!
//! The instruction set never changes a result: the compiler neither reorders nor fuses
//! floating-point operations.

use std::ops::BitOr;

/// Calls `kernel`, compiled for AVX2 or else for the target's baseline. Only code that is inlined
/// into it gains, so mark the closure and whatever it calls `#[inline(always)]`.
///
/// AVX-512 is left out on purpose: a run uses vectors in short bursts, and on a Xeon these slowed
/// all the rest of it by a fifth.
#[multiversion::multiversion(targets("x86_64+avx2+bmi1+bmi2+popcnt"))]
pub fn vectorised<R>(kernel: impl FnOnce() -> R) -> R {
    kernel()
}

/// Calls `kernel`, a loop of `len` steps, through [`vectorised`]. A short loop is called directly,
/// which is faster.
#[inline(always)]
pub fn vectorised_if_long<R>(len: usize, kernel: impl FnOnce() -> R) -> R {
    if len < 32 { kernel() } else { vectorised(kernel) }
}

/// Counts the true flags in a list.
pub fn n_true(flags: &[bool]) -> u32 {
    // Sums of one byte each fill a vector best, and these cannot overflow.
    let in_chunk = |chunk: &[bool]| chunk.iter().fold(0_u8, |n, it| n.wrapping_add(u8::from(*it)));
    flags.chunks(128).map(|chunk| u32::from(in_chunk(chunk))).sum()
}

/// Counts the flags at the start of a list that have this `value`.
#[inline]
pub fn n_leading(flags: &[bool], value: bool) -> usize {
    const N: usize = 16;
    let (chunks, rest) = flags.as_chunks::<N>();
    for (n_before, chunk) in chunks.iter().enumerate() {
        let others = u128::from_le_bytes(chunk.map(|flag| u8::from(flag != value)));
        if others != 0 {
            return N * n_before + others.trailing_zeros() as usize / 8;
        }
    }
    N * chunks.len() + rest.iter().take_while(|flag| **flag == value).count()
}

/// The most flags that [`Positions::of`] takes.
pub const MAX_FLAGS: usize = 64;

/// The positions of the true flags in a short list, in order.
#[derive(Clone, Debug)]
pub struct Positions(u64);

impl Positions {
    /// Tests the first [`MAX_FLAGS`] flags without a branch, which is faster than a filter where
    /// they are unpredictable.
    #[inline(always)]
    pub fn of(flags: impl Iterator<Item = bool>) -> Positions {
        let mut mask = 0;
        for (flag, at) in flags.zip(0..MAX_FLAGS) {
            mask |= u64::from(flag).wrapping_shl(at as u32);
        }
        Positions(mask)
    }

    /// Tests flags like [`Positions::of`], but sooner if all are false.
    #[inline(always)]
    pub fn of_rare(flags: impl Iterator<Item = bool> + Clone) -> Positions {
        if flags.clone().fold(false, BitOr::bitor) { Positions::of(flags) } else { Positions(0) }
    }

    /// Takes the flags from the bits of a word, the lowest first.
    #[inline(always)]
    pub fn of_bits(flags: u64) -> Positions {
        Positions(flags)
    }
}

impl Iterator for Positions {
    type Item = usize;

    #[inline(always)]
    fn next(&mut self) -> Option<usize> {
        let at = (self.0 != 0).then(|| self.0.trailing_zeros() as usize);
        self.0 &= self.0.wrapping_sub(1);
        at
    }
}

/// Returns the positions of the items that meet a condition, in order. Long stretches without any
/// are passed quickly.
#[inline(always)]
pub fn positions<T>(items: &[T], holds: impl Fn(&T) -> bool + Copy) -> impl Iterator<Item = usize> {
    items.chunks(MAX_FLAGS).enumerate().flat_map(move |(n_before, chunk)| {
        Positions::of_rare(chunk.iter().map(holds)).map(move |at| n_before * MAX_FLAGS + at)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_lists_are_counted_and_searched_as_by_a_filter() {
        for (n, every) in [(0, 1), (15, 1), (300, 1), (300, 7), (300, 130)] {
            let flags: Vec<bool> = (1..=n).map(|at: usize| at.is_multiple_of(every)).collect();
            let set = || (0..n).filter(|at| flags[*at]);

            assert!(positions(&flags, |flag| *flag).eq(set()));
            assert_eq!(n_true(&flags) as usize, set().count());
            assert_eq!(n_leading(&flags, false), set().next().unwrap_or(n));
        }
    }

    #[test]
    fn positions_are_those_of_a_filter() {
        for n in [0, 1, 63, MAX_FLAGS] {
            let is_set = |at: &usize| at.is_multiple_of(3);
            assert!(Positions::of((0..n).map(|at| is_set(&at))).eq((0..n).filter(is_set)), "{n}");
        }
    }
}
