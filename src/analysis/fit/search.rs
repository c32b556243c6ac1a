//! Moves the fitted parameters until the simulation agrees with their facts. Every step uses the
//! same replicates.

use super::fact::{Gap, MAX_ERRORS, Measure};
use super::parameters::{FittedParameter, Values};
use super::tally::Counter;
use folkmoot_base::math::sqrt;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::command_line::Edit;
use folkmoot_runs::variants::Halt;
use std::ops::Range;

/// The gap that a close fit must reach once its parameter has begun to move, however loose the fact
/// is.
const MAX_MATCHED_GAP: f64 = 0.2;

/// The first step of a parameter that is bisected. Until a bracket is found, each further step is
/// longer by half of this.
const FIRST_STEP: f64 = 0.4;

/// The width below which a bracket of the bisection is forgotten.
const MIN_BRACKET: f64 = 0.02;
/// The step of one parameter above which the brackets of later parameters are forgotten.
const MIN_DISTURBANCE: f64 = 0.15;

/// The most steps for which fitting the share that passes waits for the objections to be fitted, so
/// that it keeps some steps of its own.
const MAX_STEPS_OF_OBJECTIONS_FIRST: usize = 3;

/// How closely the facts are matched.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Aim {
    /// Matches within one standard error, for a scenario that is written to a file.
    Close,
    /// Matches only until the facts agree, allowing for the noise of a few runs. Rival explanations
    /// stay alive.
    Agreement,
}

impl Aim {
    fn max_evaluations(self) -> usize {
        match self {
            Aim::Close => 12,
            Aim::Agreement => 8,
        }
    }

    fn tolerance(self, gap: Gap, has_moved: bool) -> f64 {
        match self {
            Aim::Close if has_moved => gap.error.min(MAX_MATCHED_GAP),
            Aim::Close => gap.error,
            Aim::Agreement => MAX_ERRORS * sqrt(gap.error * gap.error + gap.noise * gap.noise),
        }
    }
}

/// The best offsets that a search has tried.
pub(super) struct Setting {
    /// The offset of each fitted parameter.
    pub offsets: Vec<f64>,
    /// Whether every fact is within the aim, including the facts that no key moves.
    pub agrees: bool,
}

/// A search for the offsets of the fitted parameters at which one scenario matches its facts.
pub(super) struct Search<'a> {
    pub parameters: &'a [FittedParameter],
    pub values: &'a Values,
    /// Returns the scenario with these edits and nobody dishonest; `None` if it is invalid.
    pub build: &'a dyn Fn(&[Edit]) -> Option<Scenario>,
    pub replicates: Range<u64>,
    pub aim: Aim,
}

/// Returns the edits that move the keys of each fitted parameter by its offset.
pub(super) fn edits_at(
    values: &Values,
    parameters: &[FittedParameter],
    offsets: &[f64],
) -> Vec<Edit> {
    parameters
        .iter()
        .zip(offsets)
        .flat_map(|(parameter, offset)| values.moved(&parameter.keys, *offset))
        .collect()
}

/// A fitted parameter's current offset, and the last offsets at which it was too low and too high.
#[derive(Clone, Copy, Default)]
struct Position {
    offset: f64,
    bracket: [Option<f64>; 2],
    n_steps: u32,
}

impl Position {
    /// Returns the next offset to try, given the gap at the current one.
    fn next(&mut self, measure: Measure, gap: f64) -> f64 {
        let rises = match measure {
            Measure::Passed => gap < 0.0,
            Measure::Lapsed | Measure::Objected => gap > 0.0,
            _ => return self.offset - gap,
        };

        self.bracket[usize::from(!rises)] = Some(self.offset);
        if let [Some(low), Some(high)] = self.bracket {
            if high - low > MIN_BRACKET {
                return f64::midpoint(low, high);
            }
            self.bracket = [None; 2];
            self.n_steps = 0;
        }

        // Near a quorum this step can overshoot by far, and the bracket then takes over.
        if measure == Measure::Lapsed {
            return self.offset + gap / 1.5;
        }

        let step = FIRST_STEP * (1.0 + 0.5 * f64::from(self.n_steps));
        self.n_steps += 1;
        if rises { self.offset + step } else { self.offset - step }
    }
}

impl Search<'_> {
    /// Returns the best offsets found from `start`, the scenario at the first offsets with nobody
    /// dishonest.
    pub(super) fn run(&self, start: &Scenario, counter: Counter) -> Result<Setting, Halt> {
        let offsets: Vec<f64> = self.parameters.iter().map(FittedParameter::first_offset).collect();
        let mut positions: Vec<Position> =
            offsets.iter().map(|&offset| Position { offset, ..Position::default() }).collect();
        let mut best = Setting { offsets, agrees: false };
        let mut least_excess = f64::INFINITY;
        let mut moved: Option<Scenario> = None;

        for n_evaluations in 1..=self.aim.max_evaluations() {
            let tally = counter.tally(moved.as_ref().unwrap_or(start), self.replicates.clone())?;
            let gaps: Vec<Option<Gap>> =
                self.parameters.iter().map(|parameter| parameter.fact.gap(&tally)).collect();
            let excesses: Vec<f64> =
                gaps.iter().zip(&positions).map(|(gap, at)| self.excess(*gap, at)).collect();

            let agrees = excesses.iter().all(|excess| *excess <= 0.0);
            let with_parameter = excesses
                .iter()
                .zip(self.parameters)
                .filter(|(_, parameter)| !parameter.keys.is_empty());
            let excess: f64 = with_parameter.map(|(excess, _)| excess).sum();
            if agrees || excess < least_excess {
                least_excess = excess;
                best = Setting { offsets: positions.iter().map(|it| it.offset).collect(), agrees };
            }
            if n_evaluations == self.aim.max_evaluations()
                || !self.step(&mut positions, &gaps, &excesses, n_evaluations)
            {
                break;
            }

            let offsets: Vec<f64> = positions.iter().map(|it| it.offset).collect();
            let Some(next) = (self.build)(&edits_at(self.values, self.parameters, &offsets)) else {
                break;
            };
            moved = Some(next);
        }
        Ok(best)
    }

    /// Returns by how much a gap exceeds its tolerance. A fact without any case counts as far off.
    fn excess(&self, gap: Option<Gap>, position: &Position) -> f64 {
        let has_moved = position.offset.abs() > 0.0;
        gap.map_or(10.0, |gap| (gap.size.abs() - self.aim.tolerance(gap, has_moved)).max(0.0))
    }

    /// Returns whether too few requests pass while more requests lapse than the minutes say. The
    /// excess of lapses may be within its own error, but no merit makes up for it.
    fn holds_back_passing(&self, at: usize, gaps: &[Option<Gap>], excesses: &[f64]) -> bool {
        let fact = self.parameters[at].fact;
        let passes_too_few = |other: usize| {
            let its = self.parameters[other].fact;
            its.kind == fact.kind
                && its.measure == Measure::Passed
                && excesses[other] > 0.0
                && gaps[other].is_some_and(|gap| gap.size < 0.0)
        };

        fact.measure == Measure::Lapsed
            && gaps[at].is_some_and(|gap| gap.size > MAX_MATCHED_GAP)
            && (0..self.parameters.len()).any(passes_too_few)
    }

    /// Returns whether too few requests pass while too many meet an objection. Better ideas would
    /// then explain what the objections cause.
    fn waits_for_objections(&self, at: usize, gaps: &[Option<Gap>], excesses: &[f64]) -> bool {
        let fact = self.parameters[at].fact;
        let objects_too_often = |(other, parameter): (usize, &FittedParameter)| {
            parameter.fact.kind == fact.kind
                && parameter.fact.measure == Measure::Objected
                && !parameter.keys.is_empty()
                && excesses[other] > 0.0
                && gaps[other].is_some_and(|gap| gap.size > 0.0)
        };

        fact.measure == Measure::Passed
            && gaps[at].is_some_and(|gap| gap.size < 0.0)
            && self.parameters.iter().enumerate().any(objects_too_often)
    }

    /// Moves each parameter whose fact is off, and returns whether any could move.
    fn step(
        &self,
        positions: &mut [Position],
        gaps: &[Option<Gap>],
        excesses: &[f64],
        n_evaluations: usize,
    ) -> bool {
        let may_wait = n_evaluations <= MAX_STEPS_OF_OBJECTIONS_FIRST;
        let mut has_moved = false;
        let mut is_disturbed = false;

        for (at, (parameter, position)) in self.parameters.iter().zip(positions).enumerate() {
            let before = position.offset;
            if let Some(gap) = gaps[at]
                && (excesses[at] > 0.0 || self.holds_back_passing(at, gaps, excesses))
                && !parameter.keys.is_empty()
                && !(may_wait && self.waits_for_objections(at, gaps, excesses))
            {
                let [low, high] = parameter.limits;
                position.offset = position.next(parameter.fact.measure, gap.size).clamp(low, high);
            }
            if is_disturbed {
                position.bracket = [None; 2];
            }

            // Turnout moves the share that passes, and merit the share that meets an objection.
            let step = (position.offset - before).abs();
            has_moved |= step > 0.0;
            is_disturbed |= step > MIN_DISTURBANCE && parameter.fact.measure != Measure::Decided;
        }
        has_moved
    }
}
