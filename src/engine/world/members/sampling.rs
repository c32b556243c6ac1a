//! Draws the members of a run.

use super::member_table::Grievance;
use crate::behaviour::judgement::{Judging, evidence_weights};
use crate::scenario::{Distribution, Group, Scenario};
use crate::world::{Ideals, MemberTable, Members, Run};
use folkmoot_base::random::{Key, Purpose, RandomSource, Stream, axes};
use folkmoot_base::units::{GroupId, Money, Point, Weight, distance_squared};

impl Members {
    /// Draws the traits, holdings and ideal point of every member and possible newcomer, group by
    /// group.
    pub(super) fn draw_members(&mut self, run: &Run) {
        let scenario = run.day_zero;
        let rngs = &run.people_rng();
        self.ideal_points.restart(scenario.space.axes as usize);
        self.table.make_room(run.n_rows);
        let mut room = Headroom { money_left: MAX_TOTAL, weight_left: MAX_TOTAL };
        for (at, group) in scenario.groups.iter().enumerate() {
            GroupSampler { scenario, rngs, group_id: GroupId::at(at), group }.add(
                &mut self.table,
                &mut self.ideal_points,
                &mut room,
            );
        }
    }
}

/// Draws the traits and holdings of one group's members.
struct GroupSampler<'s> {
    scenario: &'s Scenario,
    rngs: &'s RandomSource,
    group_id: GroupId,
    group: &'s Group,
}

impl GroupSampler<'_> {
    fn add(&self, parties: &mut MemberTable, ideals: &mut Ideals, room: &mut Headroom) {
        let GroupSampler { scenario, group, group_id, .. } = self;

        let mut context = member_sampler(self.rngs, group, Purpose::Context, &group.context);
        let mut theta = member_sampler(self.rngs, group, Purpose::Theta, &group.theta);
        let mut exit_threshold =
            member_sampler(self.rngs, group, Purpose::ExitThreshold, &group.exit_threshold);
        let mut pledge = member_sampler(self.rngs, group, Purpose::Pledge, &group.pledge);
        let mut tokens = member_sampler(self.rngs, group, Purpose::Tokens, &group.tokens);
        let mut ideal: [Option<Stream>; 4] = std::array::from_fn(|axis| {
            let drawn = axis < scenario.space.axes as usize && group.ideal_spread > 0.0;
            drawn.then(|| self.rngs.stream(axes::IDEAL[axis], Key::NONE, group.key, 0))
        });
        let nobody = crate::scenario::Member::default();
        let leads = scenario.groups[group_id.idx()].defers;
        let has_purses = scenario.groups.iter().any(|group| group.purse > Money(0));
        let has_thieves = scenario.organisation.adversary.is_some();
        let has_gifts = scenario.groups.iter().any(|group| group.in_kind > Money(0));

        for place in 0..group.n_rows() {
            let row = group.members.get(place as usize).unwrap_or(&nobody);
            let context = row.context.unwrap_or_else(&mut context).clamp(0.0, 1.0);
            let theta = row.theta.unwrap_or_else(&mut theta);
            let (grasp, blur, unease) =
                evidence_weights(context, group.alpha, scenario.value.prior_variance.0);
            let point: Point = std::array::from_fn(|axis| {
                let noise =
                    ideal[axis].as_mut().map_or(0.0, |stream| group.ideal_spread * stream.normal());
                scenario.space.purpose[axis] + group.ideal[axis] + noise
            });

            parties.group.push(*group_id);
            parties.off_course.push(distance_squared(&scenario.space.course, &point));
            ideals.push(&point);
            parties.judging.push(Judging { grasp, blur, unease, theta });
            parties.context.push(context);
            parties.exit_threshold.push(exit_threshold());
            parties.satisfaction.push(0.0);
            parties.grievance.extend(has_thieves.then(Grievance::default));
            parties.distrust.push(0.0);
            parties.active.push(place < group.count && !group.membership.later);
            parties.bought.push(false);
            parties.leads.push(leads);

            let pledge = row.pledge.unwrap_or_else(&mut pledge);
            parties.pledge.push(Money(take_up_to(
                &mut room.money_left,
                (pledge.max(0.0) * Money::MAJOR as f64) as u64,
            )));
            let tokens = row
                .tokens
                .map_or_else(|| (tokens().max(0.0) * scenario.per_token) as u64, |tokens| tokens.0);
            parties.tokens.push(Weight(take_up_to(&mut room.weight_left, tokens)));

            parties.in_kind.extend(has_gifts.then_some(group.in_kind));
            parties.on_notice.push(false);
            parties.protests.push(false);
            parties.purse.extend(has_purses.then_some(group.purse));
            parties.reputation.extend(scenario.organisation.reputation.map(|rule| rule.start));
        }
    }
}

/// Returns a function that draws one value from `law` per call, for a group's members in turn. A
/// fixed value uses no random number.
pub(in crate::world) fn member_sampler(
    rng: &RandomSource,
    group: &Group,
    purpose: Purpose,
    law: &Distribution,
) -> impl FnMut() -> f64 {
    let mut stream = rng.stream(purpose, Key::NONE, group.key, 0);
    move || law.drawn(|| stream.uniform())
}

/// The money and voting weight that may still be drawn before their totals could overflow.
///
/// A scenario whose distributions exceed this in more than one run of a million is refused. In that
/// one run, the last members to be drawn get what is left.
struct Headroom {
    money_left: u64,
    weight_left: u64,
}

const MAX_TOTAL: u64 = u64::MAX / 2;

fn take_up_to(room: &mut u64, wanted: u64) -> u64 {
    let taken = wanted.min(*room);
    *room -= taken;
    taken
}
