//! Clocks and meetings that do not fit each other.

use super::venue::Venue;
use super::{RARE, percent};
use crate::scenario::{Body, BodyKind};
use crate::world::World;
use folkmoot_base::rules::route::Judge;
use folkmoot_base::rules::{Asks, Count, Defect, Facts, Flaw, Side, Verdict, share_below};
use folkmoot_base::theory::binomial;
use folkmoot_base::units::{BodyId, Ratio, Ticks, Weight};

/// Probabilities below this are left out of sums.
const NEGLIGIBLE: f64 = 1e-15;

/// A stage that lapses before its rule's own time is over, or ends before its body meets.
pub fn cut_short(venue: &Venue) -> Option<Defect> {
    let (stage, (limit, key, path)) = (venue.stage(), venue.deadline()?);
    let (name, has) = (&stage.name, venue.length(limit));
    if let Some(own) = stage.mechanism.wakes().filter(|own| *own > limit).map(|own| venue.length(own)) {
        let message = format!("`{name}` lapses after {has}, before its own time of {own} is over");
        return Some(Defect::new(Flaw::ShortWindow, path, message, format!("write `{key} = \"{own}\"`, or take it out")));
    }
    let body = venue.body().filter(|_| stage.at_meeting)?;
    let every = venue.length(body.meets.as_ref().filter(|meets| meets.every > limit)?.every);
    let message = format!("`{}` meets every {every}: what comes more than {has} before that is never heard", body.name);
    Some(Defect::new(Flaw::ShortWindow, path, message, format!("write `{key} = \"{every}\"`, or meet more often")))
}

/// What one person decides, or judges, waits for a meeting.
pub fn office(venue: &Venue) -> Option<Defect> {
    let (scenario, stage, body) = (venue.scenario, venue.stage(), venue.body()?);
    let waits = |body: &Body, does: &str, key: &str, hint: &str| {
        let every = venue.length(body.meets.as_ref().filter(|meets| meets.every > Ticks(1))?.every);
        let message = format!("one person {does} in `{}`, but only when `{}` meets, every {every}", stage.name, body.name);
        (every.in_days() > 1.0).then(|| Defect::new(Flaw::OfficeAtMeeting, venue.path(key), message, hint))
    };
    let (rule, seats) = (&stage.mechanism, body.seats(&scenario.groups));
    let side = |seats: u32| Side { seats, weight: Weight(u64::from(seats) * Weight::ONE.0) };
    let signed = Facts { count: Count { yes: side(1), ..Count::default() }, tabled: false, ..Facts::all_spoken(side(seats)) };
    let one_signs = rule.asks() == Asks::Ballot && !rule.counts_weight() && rule.verdict(&signed) == Verdict::Pass;
    if stage.at_meeting && (seats == 1 || one_signs) {
        let period = if rule.needs_meeting() { format!(", and give the rule a `{}`", rule.clock_key()) } else { String::new() };
        return waits(body, "decides", "at", &format!("write `at = \"any_day\"` in this stage{period}"));
    }
    let Judge::Body(judges) = stage.judge else { return None };
    let judges =
        Some(&scenario.bodies[judges.idx()]).filter(|body| body.seats(&scenario.groups) == 1 && stage.judging.is_none())?;
    waits(
        judges,
        "judges objections",
        "judging",
        &format!("write `judging = \"{}\"` in this stage", venue.length(scenario.judging)),
    )
}

/// Meetings that practically never have their quorum. Members come independently of each other, so the probability is exact.
pub fn void_meetings(world: &World) -> Vec<Defect> {
    let scenario = world.scenario();
    let void = |(idx, body): (usize, &Body)| {
        let meets = body.meets.as_ref()?;
        let quorum = meets.quorum?;
        let members: Vec<usize> =
            world.seats().members(BodyId::at(idx)).map(|party| world.parties().group()[party.idx()].idx()).collect();
        let of_group = |alike: &[usize]| {
            binomial::probabilities(alike.len() as u32, scenario.groups[alike[0]].attendance(body, meets).value())
        };
        let present = members.chunk_by(usize::eq).map(of_group).fold(vec![1.0], |sum, group| convolution(&sum, &group));
        let seats = members.len() as u64;
        let needed = quorum.ceil_of(seats);
        let chance = Some(present[needed as usize..].iter().sum::<f64>()).filter(|chance| *chance < RARE)?;
        let fewer = present.iter().scan(0.0, |sum, mass| {
            *sum += mass;
            Some(*sum)
        });
        let usual = share_below(Ratio { num: fewer.take_while(|sum| *sum <= RARE).count() as u64, den: seats });
        let (name, table) = (&body.name, if body.kind == BodyKind::Cell { "cells" } else { "bodies" });
        let chance = percent(chance.max(NEGLIGIBLE));
        let message =
            format!("a meeting of `{name}` needs {needed} of {seats} members: the probability that they come is {chance}");
        let hint = format!("write `quorum = {usual}`, which nine meetings in ten reach");
        Some(Defect::new(Flaw::UnmetQuorum, format!("{table}.{name}.meets.quorum"), message, hint))
    };
    scenario.bodies.iter().enumerate().filter_map(void).collect()
}

/// The law of the sum of two independent counts.
fn convolution(one: &[f64], other: &[f64]) -> Vec<f64> {
    let likely = |law: &[f64]| law.iter().copied().enumerate().filter(|(_, mass)| *mass > NEGLIGIBLE).collect::<Vec<_>>();
    let (mut sum, other) = (vec![0.0; one.len() + other.len() - 1], likely(other));
    for (i, p) in likely(one) {
        other.iter().for_each(|(j, q)| sum[i + j] += p * q);
    }
    sum
}
