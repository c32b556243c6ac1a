//! Finds a seat whose weight lets it pass or block everything. Rules that name one person, count
//! heads or need unanimity are explicit about this already.

use super::scenario_with_value;
use super::stage_context::{SeatHolder, StageContext};
use folkmoot_base::format::percent;
use folkmoot_base::rules::choice::Says;
use folkmoot_base::rules::weight::Measure;
use folkmoot_base::rules::{Asks, Defect, Flaw, Next, Verdict};
use folkmoot_base::units::PartyId;
use folkmoot_engine::control::{Procedure, procedures, without_casting_vote};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::world::World;

/// The keys and values that are tried as fixes, the mildest first. A key that the stage's rule
/// lacks is skipped.
const FIXES_TO_TRY: [(&str, &str); 11] = [
    ("cap", "\"30%\""),
    ("cap", "\"20%\""),
    ("cap", "\"10%\""),
    ("cap", "\"5%\""),
    ("cap", "\"1%\""),
    ("weight", "\"per_seat\""),
    ("objections", "{ seats = 2 }"),
    ("majority", "{ at_least = \"2/3\" }"),
    ("majority", "\"half\""),
    ("approval", "\"50%\""),
    ("quorum", "{ participation = \"50%\" }"),
];

/// The most stages for which fixes are tried, because each try parses the scenario again.
const MAX_FIXED_STAGES: usize = 8;

/// What a seat can do against all others.
#[derive(Clone, Copy, PartialEq)]
enum SeatPower {
    Pass,
    Stop,
    Boycott,
    /// Holds more than half of the weight, under a rule that is no game of yes and no.
    Outweigh,
}

/// A seat that can pass, block or outweigh all others in a stage on its own.
pub(crate) struct DecisiveSeat<'s> {
    context: StageContext<'s>,
    power: SeatPower,
    party: PartyId,
    /// The seat's share of the weight, 0 to 1; `None` where all seats weigh alike.
    share: Option<f64>,
    /// Whether the decisive seat or its share differs between runs.
    is_variable: bool,
}

/// Returns the heaviest seat that decides alone, for each staffed stage that has such a seat. Skips
/// rules that make this power explicit, such as unanimity, and panels drawn from unequal seats.
pub(crate) fn all<'s>(world: &World<'s>) -> Vec<DecisiveSeat<'s>> {
    StageContext::staffed(world.scenario())
        .into_iter()
        .filter_map(|context| DecisiveSeat::find(world, context))
        .collect()
}

/// Reports the seats that decide a stage alone, except seats whose block or boycott need not stop
/// the request.
pub(crate) fn defects(scenario: &Scenario, seats: &[DecisiveSeat]) -> Vec<Defect> {
    let procedures = if seats.iter().any(|seat| seat.power == SeatPower::Stop) {
        procedures(scenario)
    } else {
        Vec::new()
    };
    let lasting = seats.iter().filter(|seat| seat.has_final_decision(&procedures));
    lasting
        .enumerate()
        .map(|(idx, seat)| seat.to_defect(if idx < MAX_FIXED_STAGES { &FIXES_TO_TRY } else { &[] }))
        .collect()
}

impl<'s> DecisiveSeat<'s> {
    /// Returns whether the stage has a decisive seat in another run too, and notes if it differs.
    pub(crate) fn recurs(&mut self, world: &World) -> bool {
        let other = DecisiveSeat::find(world, self.context);
        other
            .inspect(|other| {
                self.is_variable |= (other.party, other.share) != (self.party, self.share)
            })
            .is_some()
    }

    fn find(world: &World, context: StageContext<'s>) -> Option<DecisiveSeat<'s>> {
        let rule = &context.stage().mechanism;
        let body = context.body()?;
        let seats = context.holders(world);
        let whole: u64 = seats.iter().map(|(.., weight)| weight.0).sum();

        // Where groups are counted apart, a seat in a small one is worth more.
        let has_groups = rule.counts_groups() || !rule.shares_of_groups().is_empty();
        let votes = |seat: &SeatHolder| without_casting_vote(context.stage(), seat.2);
        let is_equal = !has_groups && seats.iter().all(|seat| votes(seat) == votes(&seats[0]));
        let n_seats = body.drawn.map_or(seats.len(), |panel| seats.len().min(panel as usize));

        let shares = rule.shares();
        let is_said = shares.iter().any(|(_, share, _)| {
            if context.takes_objections() { share.num == 0 } else { share.num == share.den }
        });
        let is_earned = rule.weighting().basis.reads(Measure::Reputation);
        let is_plain = if is_equal {
            n_seats < 3 || shares.is_empty() || is_earned
        } else {
            n_seats < seats.len()
        };
        if !(rule.counts_weight() || has_groups || rule.is_joint()) || is_plain {
            return None;
        }

        let seats = &seats[..n_seats];
        let passes =
            |side: &dyn Fn(PartyId) -> Option<bool>| context.verdict(seats, side) == Verdict::Pass;
        let feat = |&(_, one, weight): &SeatHolder| match rule.play() {
            // Where money or ballots are shared out, weight may count by its root.
            Err(_)
                if rule.is_joint()
                    && matches!(rule.asks(), Asks::Ballot | Asks::Choice(Says::Parts)) =>
            {
                None
            }
            Err(_) => (weight.0 > whole / 2).then_some(SeatPower::Outweigh),
            Ok(_) if !passes(&|_| Some(true)) || passes(&|_| Some(false)) || is_said => None,
            Ok(_) if passes(&|party| Some(party == one)) => Some(SeatPower::Pass),
            Ok(_) if !passes(&|party| Some(party != one)) => Some(SeatPower::Stop),
            Ok(_)
                if rule.delegation().is_none()
                    && !passes(&|party| (party != one).then_some(true)) =>
            {
                Some(SeatPower::Boycott)
            }
            Ok(_) => None,
        };

        let heaviest = seats
            .chunk_by(|one, next| one.0 == next.0)
            .filter_map(|group| group.iter().rev().max_by_key(|seat| seat.2));
        let (feat, &(_, party, weight)) = heaviest
            .filter_map(|seat| Some((feat(seat)?, seat)))
            .rev()
            .max_by_key(|(_, seat)| seat.2)?;
        let share = (!is_equal).then(|| weight.0 as f64 / whole.max(1) as f64);
        Some(DecisiveSeat { context, power: feat, party, share, is_variable: false })
    }

    fn has_final_decision(&self, procedures: &[Procedure]) -> bool {
        let DecisiveSeat { context, party, .. } = self;
        let is_final = |next| {
            context.stage().optional.is_none() && matches!(next, Next::Reject | Next::Revise { .. })
        };
        let ways = procedures
            .iter()
            .filter(|way| way.kind == context.kind() && way.stages.contains(&context.id));
        let mut controls = ways.filter_map(|way| way.control.as_ref().ok());
        match self.power {
            SeatPower::Pass | SeatPower::Outweigh => true,
            SeatPower::Stop => {
                is_final(context.stage().on_block)
                    || controls.any(|control| control.stop.parties.contains(party))
            }
            SeatPower::Boycott => is_final(context.stage().on_lapse),
        }
    }

    fn to_defect(&self, mends: &[(&str, &str)]) -> Defect {
        let DecisiveSeat { context, party, .. } = *self;
        let scenario = context.scenario;
        let stage = &context.stage().name;
        let group = scenario
            .groups
            .iter()
            .find(|group| group.parties().contains(&party.idx()))
            .expect("a party has a group");

        let who = match self.share.map(percent) {
            None => "any one seat".to_owned(),
            Some(share) if self.is_variable => {
                format!("one seat, with {share} of the votes in the first run,")
            }
            Some(share) => {
                format!("`{}`, with {share} of the votes,", group.name_of(group.place_of(party)))
            }
        };

        let message = match self.power {
            SeatPower::Pass => {
                format!("{who} can pass any request in `{stage}` against all others")
            }
            SeatPower::Stop => {
                format!("{who} can block any request in `{stage}` against all others")
            }
            SeatPower::Boycott => {
                format!("{who} can block any request in `{stage}` by not taking part")
            }
            SeatPower::Outweigh => format!("{who} outweighs all others together in `{stage}`"),
        };

        let helps = |(key, value): &&(&str, &str)| {
            scenario_with_value(scenario, context.rule_path(key), value).is_some_and(|scenario| {
                let sim = Simulation::new(&scenario, 0);
                let context = StageContext { scenario: &scenario, ..context };
                DecisiveSeat::find(sim.world(), context).is_none()
                    && super::unreachable_outcomes::defects(sim.world(), &context).is_empty()
            })
        };
        let mend = mends
            .iter()
            .find(helps)
            .map(|(key, value)| format!("write `{key} = {value}` in this rule"));
        let mend =
            mend.as_deref().unwrap_or("distribute the votes more evenly, or change the threshold");

        Defect::new(
            Flaw::DecisiveSeat,
            context.rule_path("weight"),
            message,
            format!("unless that is intended, {mend}"),
        )
    }
}
