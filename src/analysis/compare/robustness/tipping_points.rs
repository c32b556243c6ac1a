//! Finds the value of one assumption at which a lead crosses its threshold, with all others as
//! stated.

use super::assumptions::Assumption;
use super::span::Position;
use super::verdict::Gap;
use super::{Batch, Cause, Checker, MAX_CAUSES, Robustness, StatedDifference, Verdict, Worlds};
use folkmoot_runs::variants::{Halt, Variant};

/// Runs of each rule set at each value that is tried.
const RUNS_PER_STEP: u64 = 64;
/// Steps of a search that succeeds: the end of the range, and two bisections.
const STEPS_PER_SEARCH: usize = 3;
/// The most steps of all searches together, which allows three tipping points.
const MAX_STEPS: usize = 3 * STEPS_PER_SEARCH;
/// Within this part of the way to the end of the range, a tipping point is as good as the stated
/// value.
const BORDERLINE_WAY: f64 = 0.1;

impl Checker<'_> {
    /// Searches a few tipping points: first for the strongest cause of each finding that depends,
    /// then of each that may vanish, then for weaker causes. The findings come in the order of
    /// their importance.
    pub(crate) fn add_tipping_points(
        &self,
        worlds: &Worlds,
        findings: &mut [(&StatedDifference, &mut Robustness)],
    ) -> Result<(), Halt> {
        let mut n_steps = 0;
        for rank in 0..MAX_CAUSES {
            for verdict in [Verdict::Depends, Verdict::MayVanish] {
                for (finding, found) in findings.iter_mut().filter(|(_, it)| it.verdict == verdict)
                {
                    let Some(cause) = found.depends_on.get_mut(rank) else { continue };
                    let mut all = worlds.ranges.assumptions.iter();
                    let assumption = all.find(|it| it.question == cause.question);
                    let has_room = n_steps + STEPS_PER_SEARCH <= MAX_STEPS;
                    if let Some(assumption) = assumption.filter(|_| has_room) {
                        n_steps += self.search(finding, assumption, cause)?;
                    }
                }
            }
        }
        Ok(())
    }

    /// Bisects for the value of `assumption` at which the lead crosses its threshold, stores it in
    /// `cause`, and returns the number of steps simulated. A lead that is too small as stated is
    /// followed to where it begins.
    fn search(
        &self,
        finding: &StatedDifference,
        assumption: &Assumption,
        cause: &mut Cause,
    ) -> Result<usize, Halt> {
        let number = assumption.first();
        let stated = finding.stated();
        let value_at = |way: f64| number.at(Position::FromStated(way));
        let margin = stated.margin(stated.sign());
        let leads_as_stated = margin > 0.0;
        let grows_with_value = stated.sign() * cause.correlation > 0.0;
        let goes_up = grows_with_value != leads_as_stated;
        let end = if goes_up == (value_at(1.0) > value_at(-1.0)) { 1.0 } else { -1.0 };

        // Each bracket holds a position relative to the stated value, and the lead's margin there.
        let mut near = (0.0, margin);
        let mut far = None::<(f64, f64)>;
        let mut n_steps = 0;
        let mut is_reversed = false;
        for _ in 0..STEPS_PER_SEARCH {
            let way = far.map_or(end, |far| f64::midpoint(near.0, far.0));
            let is_at = |other: &(f64, f64)| (value_at(way) - value_at(other.0)).abs() <= 0.0;
            let margin = match [Some(near), far].into_iter().flatten().find(is_at) {
                Some((_, known)) => Some(known),
                None => {
                    n_steps += 1;
                    let gap = self.gap_at(finding, assumption, way)?;
                    is_reversed |=
                        gap.is_some_and(|it| it.counts() && it.sign() * stated.sign() < 0.0);
                    gap.map(|gap| gap.margin(stated.sign()))
                }
            };
            let Some(margin) = margin else { return Ok(n_steps) };
            match far {
                _ if (margin > 0.0) != leads_as_stated => far = Some((way, margin)),
                Some(_) => near = (way, margin),
                None => break,
            }
        }

        cause.is_searched = true;
        if let Some(far) = far {
            let way = near.0 + (far.0 - near.0) * near.1 / (near.1 - far.1);
            let crossing = value_at(way);
            // A count cannot tip at a value that has just been seen not to.
            let is_short = (crossing - value_at(near.0)).abs() <= 0.0;
            let value = if is_short && number.step.is_some() { value_at(far.0) } else { crossing };

            let what = if leads_as_stated { "is gone" } else { "counts" };
            let beyond =
                if is_reversed { " Within the plausible range it also reverses." } else { "" };
            let condition = assumption.condition(value, goes_up);
            cause.text = Some(if way.abs() < BORDERLINE_WAY && number.step.is_none() {
                "The difference is borderline even under the stated assumptions.".to_owned()
            } else {
                format!("The difference {what} if {condition}.{beyond}")
            });
            cause.tipping_point = Some(value);
        }
        Ok(n_steps)
    }

    /// Simulates the difference with `assumption` moved to `way`, where 0 is the stated value and
    /// -1 and 1 are the ends of its range. Returns `None` if a scenario is invalid there, or the
    /// metric has no value.
    fn gap_at(
        &self,
        finding: &StatedDifference,
        assumption: &Assumption,
        way: f64,
    ) -> Result<Option<Gap>, Halt> {
        let moved = finding.pair.map(|set| {
            let edits: Vec<_> = assumption.edits(set, Position::FromStated(way)).collect();
            Some((set, Variant::new(&self.scenarios[set], &edits)?.scenario))
        });
        let [Some(first), Some(second)] = moved else { return Ok(None) };
        let samples = (self.measure)(&Batch {
            scenarios: &[first, second],
            metrics: Some(std::slice::from_ref(&finding.metric)),
            replicates: 0..RUNS_PER_STEP,
            threads: self.threads,
        })?;
        Ok(finding.gap_between(&samples[0], &samples[1]))
    }
}
