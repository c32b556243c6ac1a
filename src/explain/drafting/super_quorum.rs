//! Finds a super quorum that lets a vote pass with fewer ballots than its quorum asks for.

use super::stage_context::StageContext;
use folkmoot_base::rules::deadline::Early;
use folkmoot_base::rules::{Count, Defect, Facts, Flaw, Mechanism, Side, Verdict};
use folkmoot_base::text::exact_part;
use folkmoot_base::units::Ticks;
use folkmoot_engine::world::World;
use std::cmp::Reverse;

/// Returns a warning if the fewest yes votes that pass a proposal early, by the super quorum, would
/// not pass it at the deadline.
pub(super) fn defect(world: &World, context: &StageContext) -> Option<Defect> {
    let mechanism = &context.stage().mechanism;
    let Mechanism::Vote(vote) = mechanism else { return None };
    let Early::Super(share) = vote.early else { return None };

    let mut seats = context.holders(world);
    seats.sort_unstable_by_key(|(.., weight)| Reverse(*weight));
    let mut electorate = Side::default();
    seats.iter().for_each(|(.., weight)| electorate.add(*weight));

    let passes = |count: Count, elapsed: Ticks| {
        let facts = Facts { count, elapsed, tabled: false, ..Facts::all_spoken(electorate) };
        mechanism.verdict(&facts) == Verdict::Pass
    };
    let mut count = Count::default();
    let mut heaviest = seats.into_iter().map(|(.., weight)| weight);
    while !passes(count, Ticks(0)) {
        count.yes.add(heaviest.next()?);
    }
    if passes(count, Ticks(u32::MAX)) {
        return None;
    }

    let message = format!(
        "the super quorum is below the quorum: {} of all votes pass a proposal early, whatever the turnout",
        exact_part(share)
    );
    let hint = "raise `super` to the quorum or above, or remove `early`";
    Some(Defect::new(Flaw::BypassedRule, context.rule_path("early"), message, hint))
}
