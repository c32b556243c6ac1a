//! Addressed random numbers: each number is determined by its address alone.
//!
//! ```text
//!   seed, replicate | purpose | subject (what it is about) | group, position (who it happens to)
//!   `---- key -----'  `nonce'   `--------- key ----------'   `- position in the stream
//! ```
//!
//! No draw shifts another: adding a member, cell, proposal or rule leaves every other number
//! unchanged, so the same proposals meet the same readers under every rule set. A stream is keyed
//! by (purpose, subject, group); the position in it is the index in the group, so one fill serves a
//! group. Names are hashed, never counted.
//!
//! One uniform number per variate, by inversion: a change of a distribution's parameter moves its
//! values monotonically.

mod chacha_block;
mod distribution;

pub use distribution::{Distribution, MOST};

use crate::math;
use rand::SeedableRng;
use rand::rand_core::Rng;
use rand_chacha::ChaCha8Rng;

/// What a draw is for. Append only: a number never changes its meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u64)]
pub enum Purpose {
    /// Time between two arrivals of a source. Subject: source. Position: arrival number.
    Gap = 0,
    /// Cost of a piece of work.
    Cost = 1,
    /// Merit of a piece of work.
    Merit = 2,
    /// Risk of a piece of work.
    Risk = 3,
    /// Who brings a piece of work forward.
    Proposer = 4,
    /// Noise of the course step, one purpose per axis.
    StepAxis0 = 5,
    /// Noise of a proposal's course step on the second axis.
    StepAxis1 = 6,
    /// Noise of a proposal's course step on the third axis.
    StepAxis2 = 7,
    /// Noise of a proposal's course step on the fourth axis.
    StepAxis3 = 8,
    /// How much attention a reader needs for a proposal. Subject: lineage. Position: index in the
    /// group.
    Reading = 9,
    /// How a reader misjudges a proposal. Subject: lineage. Position: index in the group.
    Judgement = 10,
    /// Whether a member attends. Subject: body and meeting number. Position: index in the group.
    Attendance = 11,
    /// Ideal point, one purpose per axis. Subject: none. Position: index in the group.
    IdealAxis0 = 12,
    /// Ideal point of a party on the second axis.
    IdealAxis1 = 13,
    /// Ideal point of a party on the third axis.
    IdealAxis2 = 14,
    /// Ideal point of a party on the fourth axis.
    IdealAxis3 = 15,
    /// Attention rate of a party.
    Attention = 16,
    /// Context of a party.
    Context = 17,
    /// Objection threshold of a party.
    Theta = 18,
    /// Pledge of a party.
    Pledge = 19,
    /// Voting tokens of a party.
    Tokens = 20,
    /// Drift of the purpose, one purpose per axis. Position: tick.
    PurposeAxis0 = 21,
    /// Drift of the organisation's purpose on the second axis.
    PurposeAxis1 = 22,
    /// Drift of the organisation's purpose on the third axis.
    PurposeAxis2 = 23,
    /// Drift of the organisation's purpose on the fourth axis.
    PurposeAxis3 = 24,
    /// Drift of a cell's position, one purpose per axis. Subject: cell. Position: tick.
    CellAxis0 = 25,
    /// Drift of a cell's position on the second axis.
    CellAxis1 = 26,
    /// Drift of a cell's position on the third axis.
    CellAxis2 = 27,
    /// Drift of a cell's position on the fourth axis.
    CellAxis3 = 28,
    /// Level below which a party leaves.
    ExitThreshold = 29,
    /// Time until diverted money is noticed. Subject: lineage.
    Discovery = 30,
    /// Coalitions and orders for power indices that are too many to count. Subject: body and stage.
    Coalition = 31,
    /// Designs of experiments: where samples of an axis lie. Subject: axis. No run draws it.
    Design = 32,
    /// Who is drawn for a panel. Subject: lineage and stage. Position: index in the group.
    Panel = 33,
    /// Whether a party trusts somebody else to vote. Subject: kind of decision. Position: index in
    /// the group.
    Trusts = 34,
    /// To whom a party delegates its vote. Subject: kind of decision. Position: index in the group.
    Trusted = 35,
    /// Resamples and shuffles of finished results. Subject: what is resampled. No run draws it.
    Resample = 36,
    /// How all readers of a piece of work misjudge it together. Subject: source. Position: arrival
    /// number.
    SharedError = 37,
    /// Whether a reader who sees a theft tells others. Subject: lineage. Position: index in the
    /// group.
    Candour = 38,
    /// Whether a recruit gives the adversary away.
    Confession = 39,
    /// What a party wants for its vote.
    Scruples = 40,
    /// Which plans a search for attacks tries; no run draws it.
    Search = 41,
    /// Whether and when a member of a group with a given turnout takes part. Subject: lineage or
    /// round. Position: index in the group.
    Turnout = 42,
    /// The order in which the adversary finds members who are otherwise alike.
    Insiders = 43,
    /// Ties in an election. Subject: body and tick.
    Election = 44,
    /// Whether an inquiry charges a supporter of a theft. Subject: lineage. Position: index in the
    /// group.
    Inquiry = 45,
    /// Whether an audit finds a theft. Subject: lineage.
    Audit = 46,
    /// Whether the check before an instalment finds a theft. Subject: lineage. Position:
    /// instalment.
    Milestone = 47,
    /// Whether a change begins by chance. Subject: change. Position: tick.
    Change = 48,
    /// Whether a member answers a survey. Subject: who is asked, and the tick. Position: index in
    /// the group.
    Survey = 49,
    /// Time between two newcomers to a group. Position: their number.
    Joining = 50,
    /// How long a member stays. Position: index in the group.
    Turnover = 51,
    /// The order in which members leave when a change sends some away. Subject: change.
    Leavers = 52,
    /// Whether a proposal is taken to an optional stage. Subject: lineage and stage.
    OptionalStage = 53,
    /// Whether a proposal is an emergency. Subject: lineage.
    Urgency = 54,
    /// Time until a member asks to become inactive, or active again. Subject: body and tick.
    /// Position: index in the group.
    Activity = 55,
    /// How much interest a proposal draws from all members. Subject: lineage.
    Salience = 56,
    /// Whether a member stops paying dues, and when it pays up. Subject: tick and draw. Position:
    /// index in the group.
    Arrears = 57,
    /// Ties among those who would speak on a proposal. Subject: lineage.
    Speakers = 58,
    /// Whether a member examines a proposal. Subject: lineage. Position: index in the group.
    Examining = 59,
    /// Whether a body's check of identity refuses a member. Subject: body. Position: index in the
    /// group.
    Identity = 60,
    /// The number that a caller's own voter gets. Subject: lineage, stage, round and revision.
    /// Position: index in the group.
    Voter = 61,
    /// Whether a theft is found when its proposer's books are opened, and when. Subject: lineage.
    Books = 62,
    /// Errors in the review of an instalment. Subject: lineage and instalment. Position: index in
    /// the group; the shared error has no group.
    Review = 63,
    /// Whether anybody canvasses for a special meeting. Subject: lineage. Group: the body.
    Canvass = 64,
    /// The time that a request takes apart from its steps. Subject: lineage.
    Preparation = 65,
}

/// The purposes that draw one number per axis, by axis.
pub mod axes {
    use super::Purpose;
    /// Noise of a proposal's course step.
    pub const STEP: [Purpose; 4] =
        [Purpose::StepAxis0, Purpose::StepAxis1, Purpose::StepAxis2, Purpose::StepAxis3];
    /// Ideal points of parties.
    pub const IDEAL: [Purpose; 4] =
        [Purpose::IdealAxis0, Purpose::IdealAxis1, Purpose::IdealAxis2, Purpose::IdealAxis3];
    /// Drift of the purpose.
    pub const PURPOSE: [Purpose; 4] = [
        Purpose::PurposeAxis0,
        Purpose::PurposeAxis1,
        Purpose::PurposeAxis2,
        Purpose::PurposeAxis3,
    ];
    /// Drift of a cell.
    pub const CELL: [Purpose; 4] =
        [Purpose::CellAxis0, Purpose::CellAxis1, Purpose::CellAxis2, Purpose::CellAxis3];
}

/// The stable key of a name: FNV-1a with a finaliser, 64 bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Key(pub u64);

impl Key {
    /// The key for an address that has no subject, or no group.
    pub const NONE: Key = Key(0);

    /// The key of a name, the same on every machine and in every version.
    pub fn of(name: &str) -> Key {
        let hash = name.bytes().fold(0xcbf2_9ce4_8422_2325_u64, |hash, byte| {
            (hash ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3)
        });
        Key(mix_bits(hash))
    }

    /// The key of the `n`-th thing under this one: the third proposal of a source, the ninth
    /// meeting of a body.
    pub fn nth(self, n: u64) -> Key {
        Key(mix_bits(self.0 ^ mix_bits(n.wrapping_add(0x9e37_79b9_7f4a_7c15))))
    }
}

/// A bijective finaliser (David Stafford's variant 13).
fn mix_bits(mut x: u64) -> u64 {
    x = (x ^ (x >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    x = (x ^ (x >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    x ^ (x >> 31)
}

/// The address of one proposal through all its revisions: its source and the source's own arrival
/// number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lineage(pub Key);

impl Lineage {
    /// Returns the address of the `arrival`-th proposal of a source, from 0.
    pub fn of(source: Key, arrival: u32) -> Lineage {
        Lineage(source.nth(u64::from(arrival)))
    }
}

/// The random numbers of one replicate.
#[derive(Clone, Debug, Default)]
pub struct RandomSource {
    seed: u64,
    replicate: u64,
}

impl RandomSource {
    /// The random numbers of `replicate` under `seed`. Every `u64` is a seed like any other, 0
    /// included.
    pub fn new(seed: u64, replicate: u64) -> RandomSource {
        RandomSource { seed, replicate }
    }

    /// The stream at an address, from position `start` on.
    pub fn stream(&self, purpose: Purpose, subject: Key, group: Key, start: u64) -> Stream {
        let key = [self.seed, self.replicate, subject.0, group.0];
        Stream {
            key,
            nonce: purpose as u64,
            position: start,
            cached: NO_BLOCK,
            cached_numbers: [0; BLOCK as usize],
        }
    }

    /// Fills `numbers` with the first uniform numbers at an address, strictly between 0 and 1.
    pub fn fill(&self, purpose: Purpose, subject: Key, group: Key, numbers: &mut [f64]) {
        self.stream(purpose, subject, group, 0).fill(numbers);
    }

    /// The one uniform number at an address, strictly between 0 and 1.
    pub fn uniform(&self, purpose: Purpose, subject: Key, group: Key, position: u64) -> f64 {
        self.stream(purpose, subject, group, position).uniform()
    }

    /// The one standard normal number at an address.
    pub fn normal(&self, purpose: Purpose, subject: Key, group: Key, position: u64) -> f64 {
        math::normal_quantile(self.uniform(purpose, subject, group, position))
    }
}

/// Numbers in a block of the generator.
const BLOCK: u64 = 8;
/// The number of a block that no stream reaches.
const NO_BLOCK: u64 = u64::MAX;

/// Maps random bits to a float strictly between 0 and 1: the middle of one of 2^53 equal steps.
#[inline(always)]
fn to_open_unit_interval(number: u64) -> f64 {
    const UNIFORM_SPACING: f64 = 1.0 / 9_007_199_254_740_992.0;
    // The upper half as a multiple of 2^32 above 2^84, the lower above 2^52: both exact, and many
    // at once.
    const TWO_POW_84_BITS: u64 = 0x4530_0000_0000_0000;
    const TWO_POW_52_BITS: u64 = 0x4330_0000_0000_0000;
    const CONVERSION_BIAS: f64 = f64::from_bits(TWO_POW_84_BITS) + f64::from_bits(TWO_POW_52_BITS);
    let steps = number >> 11;
    let high = f64::from_bits(TWO_POW_84_BITS | (steps >> 32)) - CONVERSION_BIAS;
    let middle = high + f64::from_bits(TWO_POW_52_BITS | (steps & 0xffff_ffff)) + 0.5;
    // The middle of the last step would be rounded up to 1.
    (middle * UNIFORM_SPACING).min(1.0 - f64::EPSILON / 2.0)
}

/// The sequence of random numbers at one address. Each number drawn takes exactly one position.
#[derive(Clone, Debug)]
pub struct Stream {
    key: [u64; 4],
    nonce: u64,
    position: u64,
    /// The index of the block in `cached_numbers`.
    cached: u64,
    cached_numbers: [u64; BLOCK as usize],
}

impl Stream {
    /// Sets the position of the next number to be drawn.
    pub fn seek(&mut self, position: u64) {
        self.position = position;
    }

    /// Draws the next uniform number, strictly between 0 and 1.
    #[inline]
    pub fn uniform(&mut self) -> f64 {
        if self.position / BLOCK != self.cached {
            self.cache_block();
        }
        let number = self.cached_numbers[(self.position % BLOCK) as usize];
        self.position += 1;
        to_open_unit_interval(number)
    }

    #[inline(never)]
    fn cache_block(&mut self) {
        self.cached = self.position / BLOCK;
        math::simd::vectorised(
            #[inline(always)]
            move || self.cached_numbers = chacha_block::block(&self.key, self.cached, self.nonce),
        );
    }

    /// Fills `numbers` with the next uniform numbers, strictly between 0 and 1.
    pub fn fill(&mut self, numbers: &mut [f64]) {
        if numbers.len() <= BLOCK as usize {
            numbers.iter_mut().for_each(|number| *number = self.uniform());
            return;
        }

        let mut seed = [0_u8; 32];
        for (word, part) in seed.as_chunks_mut().0.iter_mut().zip(self.key) {
            *word = part.to_le_bytes();
        }
        let mut generator = ChaCha8Rng::from_seed(seed);
        generator.set_stream(self.nonce);
        if self.position > 0 {
            generator.set_word_pos(2 * u128::from(self.position));
        }
        self.position += numbers.len() as u64;

        let mut bytes = [0_u8; 1024];
        for chunk in numbers.chunks_mut(bytes.len() / 8) {
            let drawn = &mut bytes[..8 * chunk.len()];
            generator.fill_bytes(drawn);
            math::simd::vectorised(
                #[inline(always)]
                || {
                    for (number, drawn) in chunk.iter_mut().zip(drawn.as_chunks().0) {
                        *number = to_open_unit_interval(u64::from_le_bytes(*drawn));
                    }
                },
            );
        }
    }

    /// Draws an index uniformly from `0..n`; `n` is at least 1.
    pub fn below(&mut self, n: usize) -> usize {
        ((self.uniform() * n as f64) as usize).min(n - 1)
    }

    /// Puts places in random order (Fisher and Yates).
    pub fn shuffle(&mut self, order: &mut [usize]) {
        (1..order.len()).rev().for_each(|last| order.swap(last, self.below(last + 1)));
    }

    /// Draws the next standard normal number.
    pub fn normal(&mut self) -> f64 {
        math::normal_quantile(self.uniform())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_position_gives_the_same_number_alone_and_in_a_fill() {
        // Alone it comes from a block of our own, in a long fill from the reference generator.
        let random = RandomSource::new(7, 3);
        let subject = Key::of("gardens");
        let group = Key::of("partners");
        let mut stream = random.stream(Purpose::Reading, subject, group, 0);
        let mut filled = [0.0; 100];
        random.fill(Purpose::Reading, subject, group, &mut filled);

        for (position, filled) in (0..).zip(filled) {
            let alone = random.uniform(Purpose::Reading, subject, group, position);
            assert_eq!(
                (stream.uniform().to_bits(), filled.to_bits()),
                (alone.to_bits(), alone.to_bits())
            );
        }

        let mut rest = [0.0; 50];
        stream.seek(11);
        stream.fill(&mut rest[..9]);
        stream.fill(&mut rest[9..]);
        assert_eq!(rest.map(f64::to_bits), std::array::from_fn(|n| filled[11 + n].to_bits()));
        assert_eq!(stream.uniform().to_bits(), filled[61].to_bits());
        stream.seek(41);
        assert_eq!(
            stream.uniform().to_bits(),
            random.uniform(Purpose::Reading, subject, group, 41).to_bits()
        );
    }

    #[test]
    fn a_block_without_vector_instructions_matches_the_reference_generator() {
        // The counter crosses into its upper half.
        let first = (1 << 32) - 2;
        let mut stream = RandomSource::new(7, 3).stream(
            Purpose::Reading,
            Key::of("gardens"),
            Key::NONE,
            first * BLOCK,
        );
        let blocks: Vec<u64> = (first..first + 4)
            .flat_map(|at| chacha_block::block(&stream.key, at, stream.nonce))
            .collect();
        let mut filled = [0.0; 32];
        stream.fill(&mut filled);
        assert!(blocks.into_iter().map(to_open_unit_interval).eq(filled));
    }

    #[test]
    fn every_part_of_the_address_counts() {
        let address = |seed, replicate, purpose, subject: &str, group: &str, position| {
            RandomSource::new(seed, replicate)
                .uniform(purpose, Key::of(subject), Key::of(group), position)
                .to_bits()
        };
        let here = address(1, 2, Purpose::Cost, "a", "b", 5);
        for elsewhere in [
            address(2, 2, Purpose::Cost, "a", "b", 5),
            address(1, 3, Purpose::Cost, "a", "b", 5),
            address(1, 2, Purpose::Merit, "a", "b", 5),
            address(1, 2, Purpose::Cost, "c", "b", 5),
            address(1, 2, Purpose::Cost, "a", "c", 5),
            address(1, 2, Purpose::Cost, "b", "a", 5),
            address(1, 2, Purpose::Cost, "a", "b", 6),
        ] {
            assert_ne!(here, elsewhere);
        }
        assert_eq!(here, address(1, 2, Purpose::Cost, "a", "b", 5));
    }

    #[test]
    fn zero_and_the_largest_seed_are_seeds_like_any_other() {
        let first = |seed| {
            RandomSource::new(seed, 0).uniform(Purpose::Gap, Key::NONE, Key::NONE, 0).to_bits()
        };
        assert!(
            first(0) != first(u64::MAX)
                && first(0) != first(1)
                && first(u64::MAX) != first(u64::MAX - 1)
        );
    }

    #[test]
    fn numbers_of_neighbouring_addresses_are_independent() {
        // One number from each of 40 000 streams: mean, variance and lag-one correlation within
        // five standard errors.
        let random = RandomSource::new(0, 0);
        let draws: Vec<f64> = (0..40_000)
            .map(|n| random.normal(Purpose::Judgement, Key::of("s").nth(n), Key::NONE, 0))
            .collect();
        let n = draws.len() as f64;
        let mean = draws.iter().sum::<f64>() / n;
        let variance = draws.iter().map(|x| x * x).sum::<f64>() / n - mean * mean;
        let lag: f64 = draws.array_windows().map(|[one, next]| one * next).sum::<f64>() / n;
        let se = 1.0 / math::sqrt(n);
        assert!(mean.abs() < 5.0 * se, "mean {mean}");
        assert!((variance - 1.0).abs() < 5.0 * math::sqrt(2.0) * se, "variance {variance}");
        assert!(lag.abs() < 5.0 * se, "lag {lag}");
    }

    #[test]
    fn uniforms_stay_strictly_between_zero_and_one() {
        assert!(to_open_unit_interval(0) > 0.0 && to_open_unit_interval(u64::MAX) < 1.0);
        let mut stream = RandomSource::new(1, 1).stream(Purpose::Merit, Key::NONE, Key::NONE, 0);
        assert!((0..100_000).all(|_| {
            let u = stream.uniform();
            u > 0.0 && u < 1.0
        }));
    }

    #[test]
    fn names_keep_their_keys() {
        assert_eq!(Key::of("partners"), Key(0x974d_a385_5f91_8310));
    }
}
