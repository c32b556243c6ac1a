//! One block of ChaCha8: eight numbers of a stream, without setting up the stream.
//!
//! # Why
//! `rand_chacha` fills four blocks at a time, which is right for a long stream and waste for an
//! address that is asked for one number. The words are the same: a test compares them.

use wide::u32x4;

const CHACHA_CONSTANTS: [u64; 2] = [0x3320_646e_6170_7865, 0x6b20_6574_7962_2d32];

/// Block `counter` of stream `nonce` under a key, as eight little-endian numbers. Each row of the
/// state is one vector.
#[inline(always)]
pub(crate) fn block(key: &[u64; 4], counter: u64, nonce: u64) -> [u64; 8] {
    let row = |[low, high]: [u64; 2]| {
        u32x4::from_array([low as u32, (low >> 32) as u32, high as u32, (high >> 32) as u32])
    };
    let start = [
        row(CHACHA_CONSTANTS),
        row([key[0], key[1]]),
        row([key[2], key[3]]),
        row([counter, nonce]),
    ];

    let mut rows = start;
    for _ in 0..4 {
        // The second row is finished last, so the others are shifted around it to line up the
        // diagonals.
        let [a, b, c, d] = mix_columns(rows);
        let [a, b, c, d] =
            mix_columns([shift_row::<3>(a), b, shift_row::<1>(c), shift_row::<2>(d)]);
        rows = [shift_row::<1>(a), b, shift_row::<3>(c), shift_row::<2>(d)];
    }

    let mut numbers = [0; 8];
    for at in 0..4 {
        let [a, b, c, d] = (rows[at] + start[at]).to_array();
        (numbers[2 * at], numbers[2 * at + 1]) =
            (u64::from(a) | u64::from(b) << 32, u64::from(c) | u64::from(d) << 32);
    }
    numbers
}

#[inline(always)]
fn mix_columns([mut a, mut b, mut c, mut d]: [u32x4; 4]) -> [u32x4; 4] {
    for [first, second] in [[16, 12], [8, 7]] {
        a += b;
        d = rotate_words(d ^ a, first);
        c += d;
        b = rotate_words(b ^ c, second);
    }
    [a, b, c, d]
}

#[inline(always)]
fn rotate_words(row: u32x4, by: u32) -> u32x4 {
    row << by | row >> (32 - by)
}

#[inline(always)]
fn shift_row<const BY: usize>(row: u32x4) -> u32x4 {
    let words = row.to_array();
    u32x4::from_array([words[BY], words[(BY + 1) % 4], words[(BY + 2) % 4], words[(BY + 3) % 4]])
}
