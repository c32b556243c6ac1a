//! Finds who gets a request through if nobody else objects, or votes outside a meeting. At a
//! meeting the others are asked, and are taken to be against.

use super::proposal_case::ProposalCase;
use folkmoot_base::power::{Seat, Seating, passes};
use folkmoot_base::rules::route::{self, Step};
use folkmoot_base::rules::{Asks, Count, Ending, Facts, GameForm, Side, Stage};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{PartyId, Ticks};

/// The inaction of other members on which a ring relies to get a request through.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Silence {
    /// Nobody objects in time.
    NoObjection,
    /// Nobody else casts a ballot, nor objects.
    NoVote,
}

/// Adds members to a ring, stage by stage, until the request passes. Returns the ring and the
/// silence that it needs; `None` if the request cannot pass, or a stage is no plain vote of seats.
///
/// * `n_seats`: the number of a member's seats on the way, which breaks ties in weight.
pub(super) fn unopposed_ring(
    case: &ProposalCase,
    mut ring: Vec<PartyId>,
    n_seats: &dyn Fn(PartyId) -> usize,
) -> Option<(Vec<PartyId>, Option<Silence>)> {
    let cost = case.cost_band.cost();
    let mut silence = None;
    let mut step = route::begin(case.route, cost);

    while let Step::Enter(id) | Step::Escalate(id) = step {
        if let Some(next) = route::bypass(case.route, step, cost) {
            step = next;
            continue;
        }

        let stage = &case.route[id.idx()];
        let asks = stage.mechanism.asks();
        let mut ending = Ending::Pass;
        if asks == Asks::Objection {
            silence = silence.max(Some(Silence::NoObjection));
        } else if asks != Asks::Nothing {
            let mut assembly = case.assembly(id, false);
            if stage.mechanism.play() != Ok(GameForm::Seats) || assembly.seating != Seating::Own {
                return None;
            }

            assembly.seats.stable_sort_by_key(|(party, seat)| (seat.weight, n_seats(*party)));
            let after = |ending| route::advance(case.route, id, ending, cost, u8::MAX);
            let does_lapse_pass = after(Ending::Lapse) == Step::Passed
                || route::is_same_place(case.route, after(Ending::Lapse), after(Ending::Pass));
            let (own_ending, own_silence) =
                get_past(stage, does_lapse_pass, assembly.seats, &mut ring)?;
            ending = own_ending;
            silence = silence.max(own_silence);
        }
        step = route::advance(case.route, id, ending, cost, u8::MAX);
    }
    (step == Step::Passed).then_some((ring, silence))
}

/// Adds seat holders to `ring`, from the end of `seats`, until the request gets past a stage.
/// Returns how the stage ends and any silence of others that this needs; `None` if all holders are
/// not enough.
fn get_past(
    stage: &Stage,
    does_lapse_pass: bool,
    mut seats: Vec<(PartyId, Seat)>,
    ring: &mut Vec<PartyId>,
) -> Option<(Ending, Option<Silence>)> {
    let mut electorate = Side::default();
    seats.iter().for_each(|(_, seat)| electorate.add(seat.weight));

    let mut yes = Side::default();
    for (_, seat) in seats.extract_if(.., |(party, _)| ring.contains(party)) {
        yes.add(seat.weight);
    }

    let is_vote = stage.mechanism.asks() == Asks::Ballot;
    let silence = if is_vote { Silence::NoVote } else { Silence::NoObjection };
    while !passes(&*stage.mechanism, electorate, yes) {
        match silent_ending(stage, electorate, yes) {
            Some(Ending::Pass) => return Some((Ending::Pass, Some(silence))),
            Some(Ending::Lapse) if does_lapse_pass => return Some((Ending::Lapse, Some(silence))),
            _ => {}
        }

        let (party, seat) = seats.pop()?;
        ring.push(party);
        yes.add(seat.weight);
    }
    Some((Ending::Pass, None))
}

/// Returns how a stage ends if only the supporters `yes` take part; `None` if it stays open, and
/// for a stage at a meeting.
fn silent_ending(stage: &Stage, electorate: Side, yes: Side) -> Option<Ending> {
    if stage.at_meeting {
        return None;
    }

    let count = Count { yes, ..Count::default() };
    let facts = Facts { count, tabled: false, ..Facts::all_spoken(electorate) };

    // A super quorum passes a request before the quorum is checked.
    if stage.ending(&Facts { elapsed: Ticks(0), ..facts }) == Some(Ending::Pass) {
        return Some(Ending::Pass);
    }

    stage.ending(&Facts { elapsed: Ticks(u32::MAX), ..facts })
}
