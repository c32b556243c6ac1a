//! Rounds drawn amounts to the cent, for the keys that take no finer ones.
//!
//! Other keys keep every digit: rounding would change the ids of their points.

use super::axis::{Axis, Domain};
use super::file::Experiment;
use super::value::{Notation, Value};
use folkmoot_engine::scenario::Term;

/// The amount with which a key is probed if its axis has no typical value.
const ANY_AMOUNT: f64 = 1_000.0;

/// Returns the indices of the axes whose key refuses a fraction of a cent.
pub(super) fn axes_in_cents(experiment: &Experiment, axes: &[Axis]) -> Vec<usize> {
    (0..axes.len()).filter(|at| takes_whole_cents(experiment, &axes[*at])).collect()
}

fn takes_whole_cents(experiment: &Experiment, axis: &Axis) -> bool {
    let amount = match &axis.levels {
        Domain::Listed(_) | Domain::Drawn(_, Notation { whole: true, .. }) => return false,
        Domain::Drawn(law, _) => law.median().ceil(),
        Domain::Between(_) => ANY_AMOUNT,
    };
    if !Term::at(&axis.path).is_some_and(|term| term.is_money) {
        return false;
    }
    is_refused(experiment, axis, amount + 0.001) && !is_refused(experiment, axis, amount)
}

fn is_refused(experiment: &Experiment, axis: &Axis, amount: f64) -> bool {
    let mut edits = experiment.edits(&[], None);
    edits.push((axis.path.clone(), amount.to_string()));

    let loaded = experiment.scenarios[0].load_point(&edits);
    loaded.is_err_and(|found| found.0.iter().any(|problem| axis.is_place_of(problem)))
}

pub(super) fn round_to_cent(value: &mut Value) {
    if let Ok(amount) = value.text.parse::<f64>() {
        *value = Notation::default().value((100.0 * amount).round() / 100.0);
    }
}
