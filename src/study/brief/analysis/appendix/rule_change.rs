//! Finds a small rule change that preserves the recommendation where an assumption would reverse
//! it.

use crate::brief::analysis::trial_runner::TrialRunner;
use crate::brief::analysis::trials::{PowerDetail, Trials};
use crate::brief::analysis::{BriefRequest, DecisiveAssumption, MAX_ANSWER_REPLICATES, bounds};
use crate::quantity::criterion::Criterion;
use crate::runs::variants::{Halt, Variant};
use crate::sensitivity::tornado::{Direction, moved_together};
use folkmoot_base::sort::StableSort;
use folkmoot_model::scenario::{Parameter, Scenario};
use folkmoot_model::story::rules;

/// A change of one rule of the recommended rule set that keeps it safe where another assumption
/// would reverse the recommendation.
#[derive(Clone, Debug, PartialEq, serde::Serialize)]
pub struct Remedy {
    /// The rule as it is, and as it becomes, in the words of the constitution.
    pub rule: [String; 2],
    /// The index in `Brief::switches` of the reversal that the change removes.
    pub switch: usize,
    /// The mean money lost to theft under the stated assumptions, without and with the change.
    pub taken: [f64; 2],
    /// The mean money lost to theft under the other assumption, without and with the change.
    pub supposed: [f64; 2],
    /// The mean wait for a decision in days under the stated assumptions, without and with the
    /// change.
    pub wait: [f64; 2],
}

/// Finds the change that removes a switch at the shortest wait; `None` if no single change does.
///
/// `switch` comes with its index, and `supposed` holds the rule sets under the other assumption.
pub(crate) fn find_best(
    request: &BriefRequest,
    best: usize,
    number: usize,
    switch: &DecisiveAssumption,
    supposed: &[Scenario],
    runner: &TrialRunner,
) -> Result<Option<Remedy>, Halt> {
    let other = switch.steps[switch.nearest].best;
    // Changes that seem to help, by the wait with the other assumption.
    let mut candidates = Vec::new();
    for (rule, scenarios) in
        candidate_changes(&request.scenarios[best], &supposed[best], &request.numbers[best])
    {
        let found = runner.run(
            [&scenarios[1], &supposed[other]],
            0..request.screened,
            PowerDetail::Omitted,
        )?;
        let [own, wanted] = [0, 1].map(|set| found.typical(set, Criterion::Taken).unwrap_or(0.0));
        if own <= wanted + found.matters(Criterion::Taken) {
            candidates.push((
                found.typical(0, Criterion::Wait).unwrap_or(f64::INFINITY),
                rule,
                scenarios,
            ));
        }
    }
    candidates.stable_sort_by(|one, other| one.0.total_cmp(&other.0));

    let trials = request.trials.min(MAX_ANSWER_REPLICATES);
    for (_, rule, [as_assumed, changed]) in candidates {
        let found = runner.run(
            [&changed, &supposed[other], &supposed[best]],
            0..trials,
            PowerDetail::Omitted,
        )?;
        let is_as_safe = found
            .apart(Criterion::Taken, [1, 0])
            .is_some_and(|more| bounds(&more).1 <= found.matters(Criterion::Taken));
        if !is_as_safe {
            continue;
        }

        let now = runner.run(
            [&request.scenarios[best], &as_assumed],
            0..request.trials,
            PowerDetail::TopMember,
        )?;
        // A longer wait is the only acceptable cost. The share of dishonest proposals paid is none:
        // the money lost is.
        let is_worse = |row: Criterion| {
            !row.is_wait() && row != Criterion::Paid && now.clearly_worse(row, [1, 0]).is_some()
        };
        if Criterion::EVERY.iter().copied().filter(|row| now.is_for_pages(*row)).any(is_worse) {
            continue;
        }

        let wait = [0, 1].map(|set| now.typical(set, Criterion::Wait));
        if let [Some(before), Some(after)] = wait {
            let taken =
                |trials: &Trials, set: usize| trials.typical(set, Criterion::Taken).unwrap_or(0.0);
            let supposed = [2, 0].map(|set| taken(&found, set));
            let taken = [0, 1].map(|set| taken(&now, set));
            return Ok(Some(Remedy {
                rule,
                switch: number,
                taken,
                supposed,
                wait: [before, after],
            }));
        }
    }
    Ok(None)
}

/// Halves and doubles every number of the rules, where that is advisable and changes a sentence of
/// the constitution. Yields the old and new sentence, and both scenarios with the change.
fn candidate_changes<'a>(
    as_assumed: &'a Scenario,
    supposed: &'a Scenario,
    numbers: &'a [Parameter],
) -> impl Iterator<Item = ([String; 2], [Scenario; 2])> + 'a {
    let of_rules = numbers.iter().filter(|Parameter { path, .. }| {
        (path.starts_with("decisions.") || path.starts_with("bodies."))
            && !path.ends_with(".meets.attendance")
    });

    let before = rules(as_assumed);
    let baseline = Variant::new(as_assumed, &[]);
    let steps = of_rules
        .flat_map(|parameter| [Direction::Half, Direction::Double].map(|side| (parameter, side)));
    steps.filter_map(move |(parameter, side)| {
        let [one, other] = [as_assumed, supposed]
            .map(|scenario| moved_together(scenario, &[parameter], side).map(|(_, other)| other));
        let one = one?;
        let other = other?;
        let baseline = baseline.as_ref()?;
        let after = rules(&one);
        let is_sound =
            before.len() == after.len() && Variant::new(&one, &[])?.is_advisable(baseline);
        let (old, new) = before.iter().zip(after).find(|(old, new)| *old != new)?;
        is_sound.then(|| ([old.clone(), new], [one, other]))
    })
}
