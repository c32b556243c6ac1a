//! The part of a theft that its thieves could lawfully withdraw. A gift without a refund is no
//! longer theirs.

use folkmoot_base::rules::exit::Takes;
use folkmoot_base::units::{Money, PartyId, Ratio};
use folkmoot_model::world::World;

/// Returns what a member could get back of its pledge if nothing were spent.
pub(super) fn refundable_pledge(world: &World, party: PartyId) -> Money {
    if !has_refund(world) {
        return Money(0);
    }

    let funders = world.treasury().funders();
    let place = funders.binary_search_by_key(&party, |funder| funder.party);
    place.map_or(Money(0), |at| world.rules().organisation.exit.after_penalty(funders[at].pledged))
}

/// Returns the part of a stolen sum that the insiders could have had refunded by leaving: their
/// share by money paid in, less the exit penalty. Returns 0 if no refund is possible in the run.
pub(super) fn own_part(world: &World, stolen: Money) -> Money {
    if !has_refund(world) {
        return Money(0);
    }

    let [mut insiders, mut others, mut leavers] = [0_u64; 3];
    for funder in world.treasury().funders() {
        let at = funder.party.idx();
        match (world.parties().active()[at], world.parties().bought()[at]) {
            (false, _) => leavers += funder.paid_in.0,
            (true, true) => insiders += funder.paid_in.0,
            (true, false) => others += funder.paid_in.0,
        }
    }

    // Only a share of the pool includes the money that came from elsewhere.
    let exit = &world.rules().organisation.exit;
    let all = if exit.takes == Takes::ProRata {
        insiders + others
    } else {
        world.treasury().paid_in().0.saturating_sub(leavers).max(insiders)
    };
    let share = Ratio::new(insiders, all);
    exit.after_penalty(Money(share.map_or(0, |it| it.floor_of(stolen.0))))
}

fn has_refund(world: &World) -> bool {
    let exit = &world.rules().organisation.exit;
    exit.takes != Takes::Nothing && exit.lock_up < world.scenario().horizon
}
