//! Finds outcomes that the effective seats can never reach, given elections, draws, recusal and
//! holdings.

use super::stage_context::{SeatHolder, StageContext};
use folkmoot_base::format::exact_money;
use folkmoot_base::rules::weight::Measure;
use folkmoot_base::rules::{Defect, Electors, Federation, Flaw, Mechanism, Next, Verdict, route};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{PartyId, SourceId, Weight, gcd};
use folkmoot_engine::control::without_casting_vote;
use folkmoot_engine::scenario::{Body, Source};
use folkmoot_engine::world::World;
use std::cmp::Reverse;

/// The most equal parts into which unequal voting weights may divide for a threshold's rounding to
/// be checked. A body with more seats may have one part per seat.
const MAX_VOTES_FOR_ROUNDING: u64 = 200;

/// Reports the outcomes that the seats of a stage can never reach, with and without recusal, and
/// also rounded thresholds, groups without weight and unaffordable bonds. Skips an elected body
/// without members.
pub(crate) fn defects(world: &World, context: &StageContext) -> Vec<Defect> {
    let (scenario, stage, Some(body)) = (context.scenario, context.stage(), context.body()) else {
        return Vec::new();
    };
    let mut seats = context.holders(world);
    // The election is to blame for an empty body.
    if seats.is_empty() && body.elected.is_some() {
        return Vec::new();
    }

    let mut found = Vec::from_iter(weightless_group_defect(context, body, &seats));
    // The best case: the heaviest are drawn, and the lightest proposes.
    seats.stable_sort_by_key(|(.., weight)| Reverse(*weight));
    let n_seats =
        scenario.panel(stage, 0).map_or(seats.len(), |panel| seats.len().min(panel as usize));
    found.extend(mechanism_defects(context, body, &seats[..n_seats]));
    if found.is_empty() {
        found.extend(futile_objection_defect(world, context, body, &seats));
    }

    let mut proposes = vec![false; scenario.groups.len()];
    let comes_here = |source: &&Source| {
        source.kind == context.kind()
            && stage.decider.body(source.own_body) == context.body_id()
            && (!source.is_motion || context.is_for_motions())
    };
    for source in scenario.sources.iter().filter(comes_here) {
        scenario.bodies[source.body.idx()]
            .groups
            .iter()
            .for_each(|group| proposes[group.idx()] = true);
    }

    if let Mechanism::Dispute(rule) = &stage.mechanism
        && scenario
            .groups
            .iter()
            .zip(&proposes)
            .all(|(group, proposes)| !proposes || group.purse < rule.bond)
    {
        let bond = exact_money(&scenario.currency, rule.bond);
        let message = format!("no proposer can afford the bond of {bond}, so every request lapses");
        found.push(Defect::new(
            Flaw::UnheldWeight,
            context.rule_path("bond"),
            message,
            "give the proposers a larger `purse`",
        ));
    }

    if stage.recuses_groups() {
        let sources = scenario.sources.iter().enumerate().filter(|(_, source)| comes_here(source));
        let defects =
            sources.map(|(at, _)| beneficiary_defects(context, body, &seats, SourceId::at(at)));
        if let Some(defects) = defects.into_iter().find(|defects| !defects.is_empty()) {
            return [found, defects].concat();
        }
    }

    let proposer =
        seats.iter().rposition(|(group, ..)| proposes[body.groups_in_any_version[*group].idx()]);
    if let Some(proposer) = proposer
        .filter(|_| stage.recuses_proposer && !context.is_for_motions() && n_seats == seats.len())
    {
        seats.remove(proposer);
        found.extend(recusal_defects(context, body, &seats));
    }
    found
}

/// Returns the defects of the seats that are left when whole groups stand aside from a source's
/// proposals. Returns none if nobody stands aside, if a panel is drawn from the rest, or if nobody
/// is left but a deputy or a later stage decides.
fn beneficiary_defects(
    context: &StageContext,
    body: &Body,
    seats: &[SeatHolder],
    source: SourceId,
) -> Vec<Defect> {
    let left: Vec<_> =
        seats.iter().copied().filter(|(group, ..)| !context.is_recused(*group, source)).collect();
    let name = &body.name;
    let stream = &context.scenario.sources[source.idx()].name;
    if left.len() == seats.len()
        || !left.is_empty() && context.scenario.panel(context.stage(), 0).is_some()
    {
        return Vec::new();
    }
    let (who, why) = if context.stage().recused_groups.is_empty() {
        (
            format!("the beneficiaries of `{stream}`"),
            format!("benefits from the requests of `{stream}` and "),
        )
    } else {
        ("the recused groups".to_owned(), String::new())
    };
    if !left.is_empty() {
        let recused = |defect: Defect| {
            let message = format!("without {who}, {}", defect.message);
            let hint = if defect.hint.is_empty() {
                format!("require at most {}", left.len())
            } else {
                defect.hint
            };
            Defect::new(
                defect.flaw,
                defect.path,
                message,
                format!("{hint}, or write `recuse = \"proposer\"`"),
            )
        };
        return mechanism_defects(context, body, &left).into_iter().map(recused).collect();
    }
    let is_escalated = !context.is_veto() && matches!(context.stage().on_lapse, Next::Escalate(_));
    if body.eligibility.deputy.is_some() || is_escalated {
        return Vec::new();
    }

    let (flaw, so) = if context.is_veto() {
        (Flaw::FutileObjections, "nobody is left to object, and every such request passes")
    } else {
        (Flaw::UnmetQuorum, "nobody is left to decide")
    };
    let message = format!("every member of `{name}` {why}is recused: {so}");
    vec![Defect::new(
        flaw,
        context.path("recuse"),
        message,
        "write `recuse = \"proposer\"`, or let another body decide",
    )]
}

/// Returns the defects that the stage's rule finds with these seats, including rounded thresholds.
/// Returns none for a body that newcomers keep joining.
fn mechanism_defects(context: &StageContext, body: &Body, seats: &[SeatHolder]) -> Vec<Defect> {
    // The first seats say nothing of a body that keeps growing.
    if body.groups.iter().any(|group| {
        context.scenario.groups[group.idx()].membership.joins.is_some_and(|rate| rate.count > 0.0)
    }) {
        return Vec::new();
    }

    let rule = &context.stage().mechanism;
    let n_seats = seats.len() as u32;
    let seats: Vec<_> = seats
        .iter()
        .map(|&(group, party, it)| (group, party, without_casting_vote(context.stage(), it)))
        .collect();

    // Reputation is earned as a run goes on.
    let is_fixed = !rule.weighting().basis.reads(Measure::Reputation);
    let votes = Some(seats.iter().map(|(.., weight)| *weight).sum::<Weight>())
        .filter(|votes| votes.0 > 0 && is_fixed);
    let mut groups = vec![0; body.groups_in_any_version.len()];
    seats.iter().for_each(|(group, ..)| groups[*group] += 1);
    let groups = Vec::from_iter(body.drawn.is_none().then_some(groups));
    let mut found = rule.check(&Electors { seats: Some(n_seats), groups, votes });

    let unit = seats.iter().fold(0, |unit, (.., weight)| gcd(unit, weight.0));
    let parts = votes
        .map(|votes| votes.0 / unit)
        .filter(|parts| *parts <= MAX_VOTES_FOR_ROUNDING.max(n_seats.into()));
    let what = if seats.iter().all(|(.., weight)| weight.0 == unit) {
        "seats"
    } else {
        "equal parts of the vote"
    };
    let rounded =
        |(key, share, reach)| Defect::of_rounding_in(key, share, reach, parts? as u32, what);
    found.extend(rule.shares().into_iter().filter_map(rounded));

    found.into_iter().map(|defect| defect.within(&context.path(rule.key()))).collect()
}

/// Returns the defects of the seats that are left when the proposer stands aside.
fn recusal_defects(context: &StageContext, body: &Body, seats: &[SeatHolder]) -> Vec<Defect> {
    if seats.is_empty() {
        let flaw =
            if context.takes_objections() { Flaw::FutileObjections } else { Flaw::UnmetQuorum };
        let message = format!(
            "`{}` has one seat: when its holder proposes, nobody is left to decide",
            body.name
        );
        let has_deputy = body.eligibility.deputy.is_some()
            || matches!(context.stage().on_lapse, Next::Escalate(_));
        let hint = "remove `recuse`, give the body a `deputy`, or let another body decide";
        return Vec::from_iter(
            (!has_deputy).then(|| Defect::new(flaw, context.path("recuse"), message, hint)),
        );
    }

    let recused = |defect: Defect| {
        let message = if defect.is_fatal {
            format!(
                "no request by a member of `{}` can pass: too few members are left to approve it",
                body.name
            )
        } else {
            format!("without the proposer, {}", defect.message)
        };
        let hint = if defect.hint.is_empty() {
            format!("require at most {}", seats.len())
        } else {
            defect.hint
        };
        Defect::new(defect.flaw, defect.path, message, format!("{hint}, or remove `recuse`"))
    };
    mechanism_defects(context, body, seats).into_iter().map(recused).collect()
}

/// Reports objections that can stop nothing: they lead to a vote without effect, no ground is
/// allowed, or too few members can afford the bond.
fn futile_objection_defect(
    world: &World,
    context: &StageContext,
    body: &Body,
    seats: &[SeatHolder],
) -> Option<Defect> {
    let stage = context.takes_objections().then_some(context.stage())?;
    let rule = &stage.mechanism;
    let purse =
        |party: PartyId| context.scenario.groups[world.parties().group()[party.idx()].idx()].purse;
    let blocks = |bond| context.verdict(seats, |party| Some(purse(party) < bond)) == Verdict::Block;
    let poorest = seats.iter().map(|(_, party, _)| purse(*party)).min()?;

    let (path, message, hint) = if let Some(appeal) = ineffective_appeal_stage(context) {
        let name = &appeal.stage().name;
        let message = format!(
            "objections stop nothing: they lead to `{name}`, and a request blocked there still continues"
        );
        (appeal.path("on_block"), message, "write `on_block = \"reject\"`".to_owned())
    } else if rule.grounds().is_some_and(<[_]>::is_empty) {
        let message =
            "no ground for objection is allowed, so every objection is dismissed".to_owned();
        let hint =
            "list some grounds, as in `grounds = [\"self_dealing\", \"over_budget\"]`".to_owned();
        (context.rule_path("grounds"), message, hint)
    } else if body.drawn.is_none() && blocks(poorest) && !blocks(rule.bond()) {
        let bond = exact_money(&context.scenario.currency, rule.bond());
        let message = format!(
            "too few members of `{}` can afford the bond of {bond} to block a request",
            body.name
        );
        (
            context.rule_path("bond"),
            message,
            format!("write `bond = {}`, or give more of them a `purse`", poorest.major()),
        )
    } else {
        return None;
    };

    Some(Defect::new(Flaw::FutileObjections, path, message, hint))
}

/// Returns the vote to which objections escalate, if a proposal continues whatever its result.
fn ineffective_appeal_stage<'s>(context: &StageContext<'s>) -> Option<StageContext<'s>> {
    let Next::Escalate(id) = context.stage().on_block else { return None };
    let appeal = StageContext { id, ..*context };
    let is_idle = route::only_advises(&context.scenario.kinds[context.kind().idx()].route, id);
    (is_idle && appeal.body().is_some() && !appeal.takes_objections()).then_some(appeal)
}

/// Reports the first group without any voting weight, although it has a fixed part of the votes, is
/// counted separately, or holds most seats. Skips sole decisions, weights by reputation, and stages
/// in which nobody has weight.
fn weightless_group_defect(
    context: &StageContext,
    body: &Body,
    seats: &[SeatHolder],
) -> Option<Defect> {
    let rule = &context.stage().mechanism;
    let has_part = |group: usize| match &body.federation {
        Some(Federation::Shares(shares)) => shares.get(group).is_some_and(|share| share.num > 0),
        Some(Federation::Equal | Federation::Proportional | Federation::SquareRoot) => true,
        None => !rule.shares_of_groups().is_empty(),
    };
    let is_weightless = |seats: &[SeatHolder]| seats.iter().all(|(.., weight)| weight.0 == 0);
    if rule.is_alone() || rule.weighting().basis.reads(Measure::Reputation) || is_weightless(seats)
    {
        return None;
    }

    // A single seat with all the weight has a warning of its own.
    let is_shared =
        rule.counts_weight() && seats.iter().filter(|(.., weight)| weight.0 > 0).count() > 1;
    let matters =
        |house: &[SeatHolder]| has_part(house[0].0) || is_shared && 2 * house.len() > seats.len();
    let house = seats
        .chunk_by(|one, next| one.0 == next.0)
        .find(|house| matters(house) && is_weightless(house))?;

    let name = &context.scenario.groups[body.groups_in_any_version[house[0].0].idx()].name;
    let has = if has_part(house[0].0) { "counts as a group" } else { "has most of the seats" };
    let message = format!("`{name}` {has}, but holds no voting weight");
    let hint = "give the group voting weight, or write `weight = \"per_seat\"`";
    Some(Defect::new(Flaw::UnheldWeight, context.rule_path("weight"), message, hint))
}

/// Reports a minimum holding for proposers that nobody has, and a protest in which nobody has
/// weight.
pub(crate) fn unheld(world: &World) -> Vec<Defect> {
    let scenario = world.scenario();
    let parties = world.parties();
    let mut found = Vec::new();

    let most = parties.tokens().iter().copied().max().unwrap_or_default();
    for kind in scenario
        .kinds
        .iter()
        .filter(|kind| kind.admission.holding.is_some_and(|least| least > most))
    {
        let message = format!("nobody holds enough tokens to propose `{}`", kind.name);
        let hint = format!(
            "write `holding = {}` or less, or give a group more `tokens`",
            (most.0 as f64 / scenario.per_token).floor()
        );
        found.push(Defect::new(
            Flaw::UnheldWeight,
            format!("decisions.{}.holding", kind.name),
            message,
            hint,
        ));
    }

    let Some(protest) = scenario.organisation.protest else { return found };
    let holds = |party: PartyId| match protest.weighting.basis.measure() {
        Some(Measure::Tokens) => parties.tokens()[party.idx()].0 > 0,
        Some(Measure::Contribution) => parties.pledge()[party.idx()].0 > 0,
        Some(Measure::Reputation) => scenario.organisation.reputation.is_some(),
        Some(Measure::Seat) | None => true,
    };

    let is_incomplete =
        scenario.bodies[protest.body.idx()].groups.iter().any(|group| scenario.is_absent(*group));
    if !is_incomplete
        && !scenario.is_unstaffed(protest.body)
        && !world.seats().members(protest.body).any(holds)
    {
        let message = format!(
            "nobody in `{}` holds any weight in a protest",
            scenario.bodies[protest.body.idx()].name
        );
        let hint = "give the members weight, or write `weight = \"per_seat\"`";
        found.push(Defect::new(Flaw::UnheldWeight, "protest.weight", message, hint));
    }
    found
}
