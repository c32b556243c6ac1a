//! Says where a fit is bad, or rests on a rule that the record does not confirm.

use super::Estimates;
use super::history::Observed;
use super::search::{MAX_RALLY, MAX_SALIENCE};
use crate::ballot::Answer;
use crate::outcomes::{Checked, describe_one_sided};
use crate::record::Outcome;
use folkmoot_base::format::{count_of, list, whole_percent};

/// The largest difference between a simulated share of proposals and the record's that gets no
/// warning. The limit is assumed.
const MAX_GAP: f64 = 0.1;

/// Returns the shares of the decisions that meet their quorum, and that pass.
pub(crate) fn recorded_shares(history: &[Observed]) -> [f64; 2] {
    let verdicts = || history.iter().map(|it| it.terms.verdict(&it.tally));
    let counts = [
        verdicts().filter(|verdict| verdict.meets_quorum).count(),
        verdicts().filter(|verdict| verdict.passes()).count(),
    ];
    counts.map(|count| count as f64 / history.len() as f64)
}

pub(crate) fn of_fit(
    history: &[Observed],
    estimates: &Estimates,
    simulated: [f64; 2],
) -> Vec<String> {
    let gaps = ["meet the quorum", "pass"].into_iter().zip(recorded_shares(history)).zip(simulated);
    let gaps = gaps.filter(|((_, recorded), simulated)| (recorded - simulated).abs() > MAX_GAP);
    let gaps = gaps.map(|((what, recorded), simulated)| {
        format!(
            "The fit is bad: {} of simulated proposals {what}, and {} of the record's. Do not rely on the scenario for how often they do.",
            whole_percent(simulated),
            whole_percent(recorded)
        )
    });
    gaps.chain(describe_bounds(estimates)).chain(describe_rule(history)).collect()
}

/// Returns a warning that names the estimates at a bound of their search. The lower bounds of
/// spread, band, salience and rally get none: they mean that the effect is absent.
fn describe_bounds(estimates: &Estimates) -> Option<String> {
    let turnout = [
        ("salience", estimates.salience >= MAX_SALIENCE),
        ("rally", estimates.rally >= Some(MAX_RALLY)),
    ];
    let all = turnout.into_iter().chain(estimates.support.bounds_reached());
    let names: Vec<_> =
        all.filter(|(_, is_reached)| *is_reached).map(|(name, _)| name.to_owned()).collect();
    (!names.is_empty()).then(|| {
        format!("The estimate of {} is at its bound, so the fit may be bad.", list(&names))
    })
}

fn describe_rule(history: &[Observed]) -> Option<String> {
    let checked: Vec<_> = history
        .iter()
        .map(|it| Checked {
            recorded: it.proposal.outcome,
            passes: it.terms.verdict(&it.tally).passes(),
            yes: it.proposal.weight_of(Answer::Yes),
        })
        .collect();
    let differs = |it: &&Checked| {
        it.recorded.is_some_and(|outcome| (outcome == Outcome::Passed) != it.passes)
    };
    match checked.iter().filter(differs).count() {
        0 => describe_one_sided(&checked),
        n => Some(format!(
            "The rule in rule.toml differs from the recorded outcome in {}, and the scenario has that rule.",
            count_of(n, "decision")
        )),
    }
}
