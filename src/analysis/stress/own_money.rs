//! The part of a theft that its thieves could lawfully withdraw. A gift without a refund is no
//! longer theirs.

use folkmoot_base::rules::exit::{Takes, portion};
use folkmoot_base::units::{Money, PartyId};
use folkmoot_engine::world::World;

/// Returns what a member could get back of its pledge if nothing were spent.
pub(super) fn refundable_pledge(world: &World, party: PartyId) -> Money {
    if !has_refund(world) {
        return Money(0);
    }

    let funders = world.treasury().funders();
    let place = funders.binary_search_by_key(&party, |funder| funder.party);
    place.map_or(Money(0), |at| world.rules().organisation.exit.after_penalty(funders[at].pledged))
}

/// Returns the part of the money stolen so far that the insiders could have had refunded by
/// leaving; 0 if no refund is possible in the run.
pub(super) fn own_part(world: &World) -> Money {
    if !has_refund(world) {
        return Money(0);
    }

    let table = world.proposals();
    let mut own = Money(0);
    for at in 0..table.count() {
        let [stolen, diverted] = [table.stolen()[at], table.diverted()[at]];
        own += portion(table.refundable()[at], stolen.0.into(), diverted.0.into());
    }

    // Money that comes back from a theft after its victims have left is refundable to the thieves
    // alone, but has not become theirs.
    own.min(paid_in_by_insiders(world))
}

/// Returns what the insiders have paid in, with their proportional share of any other income.
fn paid_in_by_insiders(world: &World) -> Money {
    let mut of_insiders = 0;
    let mut of_all = 0;
    for funder in world.treasury().funders() {
        of_all += u128::from(funder.paid_in.0);
        if world.parties().bought()[funder.party.idx()] {
            of_insiders += u128::from(funder.paid_in.0);
        }
    }
    portion(world.treasury().paid_in(), of_insiders, of_all)
}

fn has_refund(world: &World) -> bool {
    let exit = &world.rules().organisation.exit;
    exit.takes != Takes::Nothing && exit.lock_up < world.scenario().horizon
}
