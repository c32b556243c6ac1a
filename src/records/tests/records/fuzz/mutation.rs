//! Changes a file a little, in ways that depend on a seed alone.

use std::ops::Range;

/// Numbers at the edges of types, calendars and limits, and numbers of several meanings.
const NUMBERS: &str = "0 1 2 -1 00 0.0 0.5 255 256 1000 1001 65536 999999 4294967295 4294967296 9223372036854775807 \
    18446744073709551616 999999999999999999 1000000000000000001 340282366920938463463374607431768211455 1e18 1e308 1e-400 \
    1e4294967295 1e-9223372036854775808 1.500 1,500 1.23E+17 NaN inf 0x 0000-00-00 9999-12-31T23:59:60Z 253402300800 1/0 50%";

/// Texts that mean something to a reader.
const SIGNS: [&str; 40] = [
    "", " ", "\n", "\r", "\t", "\0", "\"", "'", ",", ";", "|", "=", ">", "+", ":", ".", "-", "\\",
    "#", "*", "%", "%Q", "[", "]", "{", "}", "[]", "{}", "null", "true", "é", "İ", "\u{FEFF}",
    "\u{202E}", "\\ud800", "&#0;", "<a>", "_x", "Total", "yes",
];

/// A seeded random number generator (SplitMix64).
pub(crate) struct Dice(pub u64);

impl Dice {
    /// Returns a random number below `n`, or 0 if `n` is 0.
    pub(crate) fn below(&mut self, n: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9E37_79B9_7F4A_7C15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        ((mixed ^ (mixed >> 31)) % n.max(1) as u64) as usize
    }

    fn pick<T: Clone + Default>(&mut self, among: &[T]) -> T {
        among.get(self.below(among.len())).cloned().unwrap_or_default()
    }

    /// Picks at random a maximal run of consecutive bytes for which `belong` is true.
    fn run(&mut self, bytes: &[u8], belong: fn(&u8) -> bool) -> Range<usize> {
        let mut runs = Vec::new();
        let mut start = 0;
        for run in bytes.chunk_by(|a, b| belong(a) == belong(b)) {
            runs.extend(belong(&run[0]).then_some(start..start + run.len()));
            start += run.len();
        }
        self.pick(&runs)
    }
}

/// Makes one random change to a file: replaces, inserts, repeats or deletes a part.
pub(crate) fn mutate(bytes: &mut Vec<u8>, dice: &mut Dice) {
    let at = dice.below(bytes.len());
    let byte = at..bytes.len().min(at + 1);
    let is_word = |byte: &u8| byte.is_ascii_alphanumeric() || b"_.".contains(byte);
    let word = dice.run(bytes, is_word);
    let other = dice.run(bytes, is_word);
    let line = dice.run(bytes, |byte| *byte != b'\n');
    let number = dice.pick(&NUMBERS.split(' ').collect::<Vec<_>>()).as_bytes().to_vec();
    let sign = dice.pick(&SIGNS).as_bytes().to_vec();

    let (range, new) = match dice.below(16) {
        0..=3 => (dice.run(bytes, u8::is_ascii_digit), number),
        4 => (word, number),
        5 | 6 => (word, bytes[other].to_vec()),
        7 => (word, sign),
        8 => (at..at, sign),
        9 => (byte, vec![dice.pick(b"\0\x01\x7F\x80\xFF\xFF0f9")]),
        10 => (byte, vec![dice.below(256) as u8]),
        11 => (at..bytes.len().min(at + dice.pick(&[1, 8, usize::MAX / 2])), Vec::new()),
        12 => (line, Vec::new()),
        13 => (
            line.start..line.start,
            [&bytes[dice.run(bytes, |byte| *byte != b'\n')], b"\n"].concat(),
        ),
        14 => (word.clone(), bytes[word].repeat(dice.pick(&[2, 40, 3000]))),
        _ => (at..at, sign.repeat(dice.pick(&[2, 40, 3000]))),
    };
    bytes.splice(range, new);
}
