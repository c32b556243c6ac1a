//! Conviction voting: support grows the longer it stays, and the threshold rises with the share of
//! the pool requested.

use super::resolve::{twenty_percent, zero_percent};
use super::weight::Basis;
use super::wide_product::Uint320;
use super::{Count, Draft, Facts, GameForm, Memory, Resolve, Rule, Tempo, Verdict, Weighting};
use crate::theory::conviction::keeps;
use crate::units::{Ratio, Ticks};
use crate::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Conviction voting: support accumulates over time, and a request passes when it exceeds a
/// threshold that rises with the share of the pool that it asks for.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Conviction {
    /// Whose support counts: a body, or `own_cell`.
    pub body: String,
    /// Source of each seat's voting weight. Default: `per_seat`.
    #[serde(default)]
    pub weight: Basis,
    /// Time in which conviction halves once support is withdrawn, above 0. Default: 3 days.
    #[serde(default = "default_half_life")]
    pub half_life: Length,
    /// Share of the uncommitted pool at or above which a request can never pass, 0 to 1 (`beta`).
    /// Default: 20%.
    #[serde(default = "twenty_percent")]
    pub reach: Ratio,
    /// Scale of the threshold, 0 to 1 (`rho`): a very small request needs lasting support from a
    /// share of the weight equal to `scale` divided by the square of `reach`. Default: 0.2%, which
    /// is 5 % of the weight.
    #[serde(default = "default_threshold_scale")]
    pub scale: Ratio,
    /// What is left of conviction after a tick, below 1: `alpha`.
    #[serde(skip, default = "zero_percent")]
    pub keeps: Ratio,
}

/// Why conviction voting and continuous approval are no simple voting games.
pub(super) const NO_GAME_REASON: &str = "support gathers without an end, against a bar that moves";

fn default_half_life() -> Length {
    Length::days(3)
}
fn default_threshold_scale() -> Ratio {
    Ratio { num: 1, den: 500 }
}

impl Resolve for Conviction {
    type Written = Conviction;

    fn body(written: &Conviction) -> Option<&str> {
        Some(&written.body)
    }

    fn resolve(written: &Conviction, draft: &mut dyn Draft) -> Conviction {
        draft.above_zero("half_life", written.half_life);
        Conviction { keeps: keeps(written.half_life, draft.tick()), ..written.clone() }
    }
}

impl Rule for Conviction {
    /// Passes as soon as conviction exceeds `rho S / ((1 - alpha) (beta - r)^2)`, compared exactly.
    /// Until then the stage stays open, for ever if need be.
    ///
    /// * `S`: the weight of the electorate; `r`: what is asked for, as a share of the pool.
    ///
    /// # Source
    /// 1Hive/conviction-voting-app @27df568f, `ConvictionVoting.sol`; see
    /// [`crate::theory::conviction`]. Departs from it in that all weight counts as active.
    fn verdict(&self, facts: &Facts) -> Verdict {
        if self.exceeds_threshold(facts) == Some(true) { Verdict::Pass } else { Verdict::Open }
    }

    /// Updates the conviction to the start of this tick: `y' = alpha y + x` for every tick since it
    /// was last counted, rounded down to the unit.
    fn remember(&self, facts: &Facts) -> Option<Memory> {
        let before = facts.memory;
        let since = before.since.unwrap_or(Ticks(0));
        let step =
            |gathered: u64| self.keeps.floor_of(gathered).saturating_add(facts.count.yes.weight.0);
        let gathered =
            (since.0..facts.elapsed.0).fold(before.gathered, |gathered, _| step(gathered));
        Some(Memory { gathered, since: Some(facts.elapsed), ..before })
    }

    /// Scales the conviction down to the support that is `left`, as if all had supported the
    /// proposal equally long. Added support has gathered nothing.
    fn memory_without(&self, memory: Memory, had: &Count, left: &Count) -> Memory {
        let had = had.yes.weight.0;
        let left = left.yes.weight.0;
        let gathered = Ratio { num: left.min(had), den: had.max(1) }.floor_of(memory.gathered);
        Memory { gathered, ..memory }
    }

    fn weighting(&self) -> Weighting {
        Weighting::by(self.weight)
    }

    fn wakes(&self) -> Option<Ticks> {
        Some(Ticks(0))
    }

    fn tempo(&self, _at_meeting: bool) -> Tempo {
        Tempo::of([Some(Ticks(1)), None, None], None)
    }

    fn counts_weight(&self) -> bool {
        true
    }

    fn play(&self) -> Result<GameForm, &'static str> {
        Err(NO_GAME_REASON)
    }
}

impl Conviction {
    /// Returns whether the conviction exceeds its threshold; `None` if the request is out of reach.
    ///
    /// The exact test is `y (b - a) (n P - R d)^2 q > p S b (d P)^2`, with `alpha = a / b`, `beta =
    /// n / d`, `rho = p / q`, the pool `P` and the request `R`.
    fn exceeds_threshold(&self, facts: &Facts) -> Option<bool> {
        let (asked, pool) = scale_to_fit(facts.setting.asked.0, facts.setting.pool.0, self.reach);
        let whole = self.reach.den.checked_mul(pool)?;
        let room = self
            .reach
            .num
            .checked_mul(pool)?
            .checked_sub(self.reach.den.checked_mul(asked)?)
            .filter(|room| *room > 0)?;

        let has = Uint320::product([
            facts.memory.gathered,
            self.keeps.den - self.keeps.num,
            room,
            room,
            self.scale.den,
        ]);
        let takes = Uint320::product([
            self.scale.num,
            facts.electorate.weight.0,
            self.keeps.den,
            whole,
            whole,
        ]);
        Some(has > takes)
    }
}

/// Scales both amounts down by one factor, so that their products with the terms of `fraction` fit
/// into 64 bits.
fn scale_to_fit(asked: u64, pool: u64, fraction: Ratio) -> (u64, u64) {
    let most = u64::MAX / fraction.num.max(fraction.den).max(1);
    let unit = asked.max(pool) / most + 1;
    (asked.div_ceil(unit), pool / unit)
}

#[cfg(test)]
mod tests {
    use super::super::Setting;
    use super::super::fixture::{quiet, ratio};
    use super::super::{Count, Side};
    use super::*;
    use crate::theory::conviction::{self, Pool};
    use crate::units::{Money, Weight};

    /// 1Hive's fixture: alpha 0.9, beta 0.2, rho 0.002, of 45 000 tokens 15 000 support a request
    /// of 1 000 in 15 000.
    const RULE: Conviction = Conviction {
        body: String::new(),
        weight: Basis::PerSeat,
        half_life: Length(0),
        keeps: Ratio { num: 9, den: 10 },
        reach: Ratio { num: 1, den: 5 },
        scale: Ratio { num: 2, den: 1_000 },
    };

    fn facts(asked: u64, gathered: u64) -> Facts<'static> {
        let setting = Setting { asked: Money(asked), pool: Money(15_000), ..Setting::default() };
        let memory = Memory { gathered, ..Memory::default() };
        Facts { setting, memory, ..quiet(Side { seats: 3, weight: Weight(45_000) }) }
    }

    #[test]
    fn the_printed_threshold_has_to_be_exceeded() {
        // Vector cv-02: 50 625.
        for (asked, gathered, verdict) in [
            (1_000, 50_625, Verdict::Open),
            (1_000, 50_626, Verdict::Pass),
            (0, 22_500, Verdict::Open),
            (0, 22_501, Verdict::Pass),
            (3_000, u64::MAX, Verdict::Open),
            (9_000, u64::MAX, Verdict::Open),
        ] {
            assert_eq!(RULE.verdict(&facts(asked, gathered)), verdict, "{asked} with {gathered}");
        }
    }

    #[test]
    fn conviction_gathers_as_the_closed_form_says() {
        let count = Count { yes: Side { seats: 1, weight: Weight(15_000) }, ..Count::default() };
        let mut memory = Memory::default();
        for elapsed in [0, 1, 4, 4, 10] {
            memory = RULE
                .remember(&Facts { elapsed: Ticks(elapsed), count, memory, ..facts(0, 0) })
                .expect("it always notes something");
            let exact = conviction::after(0.9, f64::from(elapsed), 0.0, 15_000.0);
            assert!(
                (memory.gathered as f64 - exact).abs() < 10.0,
                "{elapsed}: {memory:?}, {exact}"
            );
        }
        // Vector cv-01 prints 97 698 after ten blocks.
        assert!(memory.gathered.abs_diff(97_698) < 10, "{memory:?}");
    }

    #[test]
    fn whoever_is_missing_has_gathered_nothing() {
        let yes =
            |weight| Count { yes: Side { seats: 1, weight: Weight(weight) }, ..Count::default() };
        let memory = Memory { gathered: 90_000, ..Memory::default() };
        let without = |left| RULE.memory_without(memory, &yes(15_000), &yes(left)).gathered;
        assert_eq!([0, 5_000, 15_000, 20_000].map(without), [0, 30_000, 90_000, 90_000]);
    }

    #[test]
    fn what_it_takes_is_what_theory_says() {
        let pool = Pool { alpha: 0.9, beta: 0.2, rho: 0.002 };
        for asked in [0, 500, 1_500, 2_900] {
            let takes = pool.threshold(asked as f64 / 15_000.0, 45_000.0).expect("within reach");
            for (gathered, verdict) in
                [(takes * 0.999, Verdict::Open), (takes * 1.001 + 1.0, Verdict::Pass)]
            {
                assert_eq!(
                    RULE.verdict(&facts(asked, gathered as u64)),
                    verdict,
                    "{asked} with {gathered} of {takes}"
                );
            }
        }
    }

    #[test]
    fn large_pools_are_compared_in_a_coarser_unit() {
        let (asked, pool) = scale_to_fit(u64::MAX / 20, u64::MAX / 2, ratio(1, 5));
        assert!(pool.checked_mul(5).is_some() && asked < pool);
        assert_eq!(scale_to_fit(1_000, 15_000, ratio(1, 5)), (1_000, 15_000));
    }
}
