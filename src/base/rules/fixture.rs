//! Minimal `Facts` fixtures for tests of rules.

use super::route::{Decider, Guard, Judge, Next, Stage};
use super::{Count, Facts, Mechanism, Side, Timelock};
use crate::units::{Ratio, Ticks, Weight};

/// Returns `n` seats of one vote each.
pub(crate) fn seats(n: u32) -> Side {
    Side { seats: n, weight: Weight(u64::from(n) * Weight::ONE.0) }
}

/// A question that nobody has touched, at the opening, before an electorate.
pub(crate) fn quiet(electorate: Side) -> Facts<'static> {
    Facts { tabled: false, ..Facts::all_spoken(electorate) }
}

/// Ballots of one vote each.
pub(crate) fn ballots(yes: u32, no: u32, abstain: u32) -> Count {
    Count { yes: seats(yes), no: seats(no), abstain: seats(abstain) }
}

/// Returns `num / den` in lowest terms.
pub(crate) fn ratio(num: u64, den: u64) -> Ratio {
    Ratio::new(num, den).expect("tests divide by something")
}

/// A stage of a day that nobody is asked in, with what its three endings lead to: pass, block,
/// lapse.
pub(crate) fn stage(name: &str, guard: Guard, [on_pass, on_block, on_lapse]: [Next; 3]) -> Stage {
    Stage {
        name: name.to_owned(),
        guard,
        decider: Decider::Nobody,
        mechanism: Mechanism::Timelock(Timelock::of(Ticks(1))),
        judge: Judge::Nobody,
        at_meeting: false,
        recuses_proposer: false,
        at_a_time: None,
        one_per: None,
        lapses_after: None,
        judging: None,
        on_pass,
        on_block,
        on_lapse,
        recuses_beneficiaries: false,
        chair: None,
        chair_office: None,
        optional: None,
        is_skipped_if_urgent: false,
        recused_groups: Vec::new(),
        meeting_quorum: None,
        quorum_terms: super::meeting_quorum::QuorumTerms::default(),
        is_at_same_meeting: false,
        beyond: None,
    }
}
