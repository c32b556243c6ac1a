//! Laws of the takeover, on generated scenarios.

use super::{OPEN, RECALL, fund, takeover};
use crate::engine::random::{self, Choices};
use crate::support::{parse, try_edited};
use folkmoot_analysis::stress::{DaysToControl, Takeover};
use folkmoot_base::units::PartyId;
use folkmoot_engine::control::step_seats::on_first_day;
use folkmoot_engine::world::World;

const N_OF_EACH_KIND: u64 = 24;

fn generated() -> impl Iterator<Item = String> {
    (0..N_OF_EACH_KIND).flat_map(|number| {
        [fund(number), random::boards::scenario(number), random::combined::scenario(number).0]
    })
}

/// Returns the days of ever larger sides: the members in a random order, a few more each time.
fn days_of_growing_side(world: &World, c: &mut Choices) -> Vec<Option<DaysToControl>> {
    let active = world.parties().active();
    let mut rest: Vec<PartyId> =
        (0..active.len()).filter(|at| active[*at]).map(PartyId::at).collect();
    let step = rest.len().div_ceil(12);

    let mut side = Vec::new();
    let mut all = Vec::new();
    while !rest.is_empty() {
        for _ in 0..step.min(rest.len()) {
            side.push(rest.swap_remove(c.index(rest.len())));
        }
        all.push(DaysToControl::of(world, &side));
    }
    all
}

#[test]
fn a_side_can_do_whatever_a_part_of_it_can_and_no_later() {
    let mut n_in_control = 0;
    for (number, text) in (0..).zip(generated()) {
        let c = &mut Choices::of("growing side", number);
        let all = on_first_day(&parse(&text), |world| days_of_growing_side(world, c));

        for pair in all.windows(2) {
            let Some(part) = pair[0] else { continue };
            let whole = pair[1].unwrap_or_else(|| panic!("{all:?}\n{text}"));
            assert!(
                whole.soonest <= part.soonest && whole.latest <= part.latest,
                "{all:?}\n{text}"
            );
            assert!(part.soonest <= part.latest, "{all:?}\n{text}");
            n_in_control += 1;
        }
    }
    assert!(n_in_control >= 60, "{n_in_control}");
}

#[test]
fn the_fewest_are_the_fewest_of_any_side() {
    for text in (0..N_OF_EACH_KIND).map(fund) {
        let scenario = parse(&text);
        let n_others = scenario.groups[1].count;

        // A side is the lead funder or not, and some of the others, who are all alike.
        let with_lead = (0..=n_others).map(|n| (0..=n).map(PartyId).collect::<Vec<_>>());
        let without = (1..=n_others).map(|n| (1..=n).map(PartyId).collect());
        let sides = with_lead.chain(without);
        let least = on_first_day(&scenario, |world| {
            sides.filter(|side| DaysToControl::of(world, side).is_some()).map(|it| it.len()).min()
        });

        let counted = takeover(&text, &[]).unwrap().fewest_to_control;
        assert_eq!(counted, least.map(|n| n as u32), "{text}");
    }
}

#[test]
fn a_recall_never_raises_the_count_or_the_day() {
    let mut n_lowered = 0;
    for text in (0..N_OF_EACH_KIND).map(fund) {
        let [before, after] = [&[][..], &[RECALL]].map(|edits| takeover(&text, edits).unwrap());
        assert!(after.fewest_to_control <= before.fewest_to_control, "{text}");

        // Fewer people may need longer.
        if after.fewest_to_control == before.fewest_to_control {
            assert!(after.days_to_control <= before.days_to_control, "{text}");
            n_lowered += usize::from(after.days_to_control < before.days_to_control);
        }
    }
    assert!(n_lowered >= 3, "{n_lowered}");
}

#[test]
fn a_lower_turnout_never_raises_the_count() {
    for text in (0..N_OF_EACH_KIND).map(fund) {
        let counts = ["10%", "40%", "70%", "100%"].map(|turnout| {
            let found = takeover(&text, &[("people.small_funders.turnout", turnout)]).unwrap();
            found.fewest_to_control_at_turnout.unwrap()
        });

        assert!(counts.is_sorted(), "{counts:?}\n{text}");
        assert_eq!(Some(counts[3]), takeover(&text, &[]).unwrap().fewest_to_control, "{text}");
    }
}

#[test]
fn a_longer_wait_for_a_vote_never_brings_the_newcomers_sooner() {
    let mut n_compared = 0;
    for text in (0..N_OF_EACH_KIND).map(fund) {
        let days = ["0 days", "30 days", "1 year"].map(|wait| {
            let edits = [OPEN, ("bodies.contributors.votes_after", wait)];
            takeover(&text, &edits).unwrap().days_for_newcomers
        });

        assert!(days.is_sorted(), "{days:?}\n{text}");
        n_compared += usize::from(days[0].is_some() && days[0] < days[2]);
    }
    assert!(n_compared >= 6, "{n_compared}");
}

#[test]
fn no_seed_or_assumption_on_people_changes_the_line() {
    let others = [("seed", "4711"), ("feelings.misfit", "3"), ("vigilance.suspicion", "40%")];
    let mut n_compared = 0;
    for text in generated() {
        let Ok(other) = try_edited(&text, &others) else { continue };
        let [before, after] = [parse(&text), other].map(|it| on_first_day(&it, Takeover::of));

        assert_eq!(before, after, "{text}");
        n_compared += usize::from(before.is_some());
    }
    assert!(n_compared > N_OF_EACH_KIND as usize, "{n_compared}");
}
