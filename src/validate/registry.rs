//! The registry of test vector kinds.

use super::kind::{Basis, Kind};
use super::{
    behaviour, closed_forms, disputes, dual_governance, funding, governor, mechanisms, power,
    tally, veto,
};

const FACT_VECTOR_KIND: Kind = Kind {
    name: "empirical.fact",
    answered: Basis::NotCovered(
        "for calibration, to the order of magnitude; to be compared with the bands of shipped scenarios",
    ),
    answer: None,
    run: None,
    loose: &[],
};

const KIND_FAMILIES: &[&[Kind]] = &[
    &[FACT_VECTOR_KIND],
    power::VECTOR_KINDS,
    governor::VECTOR_KINDS,
    veto::VECTOR_KINDS,
    tally::VECTOR_KINDS,
    mechanisms::VECTOR_KINDS,
    disputes::VECTOR_KINDS,
    dual_governance::VECTOR_KINDS,
    behaviour::VECTOR_KINDS,
    funding::VECTOR_KINDS,
    closed_forms::VECTOR_KINDS,
];

/// Returns the kind of test vector with this name.
pub(crate) fn find(name: &str) -> Option<&'static Kind> {
    KIND_FAMILIES.iter().copied().flatten().find(|kind| kind.name == name)
}

/// Returns the names of all kinds of test vector.
pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    KIND_FAMILIES.iter().copied().flatten().map(|kind| kind.name)
}
