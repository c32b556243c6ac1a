//! Who gives the money and who has the voting power. Formal power is shown by body where there are
//! offices, and otherwise summed over four kinds of member.

use super::Look;
use crate::roles::{committee, gives_money, groups_of, is_team, main_kind, pledged};
use folkmoot_base::format;
use folkmoot_base::power::passes;
use folkmoot_base::rules::route::{self, Decider, Ending, Judge, Next, Step, Visit};
use folkmoot_base::rules::{GameForm, Side, Stage};
use folkmoot_base::text::capital;
use folkmoot_base::units::{Money, StageId};
use folkmoot_model::engine::Simulation;
use folkmoot_model::metrics::{GroupBalance, PowerBalance};
use folkmoot_model::scenario::{Body, Group, Scenario};
use folkmoot_model::world::World;
use folkmoot_study::power_balance::Holder;
use serde::Serialize;

#[derive(Serialize)]
pub struct Row {
    pub label: String,
    pub money: Share,
    /// The share of voting power under each rule set.
    pub say: Vec<Share>,
    /// A phrase on these members' veto on the main route of the present rules, such as `can stop
    /// every request`. `None` if they have no veto, if they hold half or more of the voting power,
    /// or if power is shown by body.
    pub can: Option<String>,
    /// A row for each of the groups that this row sums, if there are several.
    groups: Vec<Row>,
}

#[derive(Serialize)]
pub struct Share {
    pub text: String,
    pub bar: f64,
}

impl Share {
    fn new(share: Option<f64>) -> Share {
        let Some(share) = share else { return Share { text: "\u{2013}".to_owned(), bar: 0.0 } };

        // The shares of all groups sum to 1 but for rounding.
        let bar = if share > 1.0 - 1e-9 { 1.0 } else { share };
        Share { text: format::whole_percent(bar), bar }
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Role {
    Funder,
    Committee,
    Team,
    Other,
}

/// The most groups that get a row each although they neither pay, sit on the committee nor are
/// teams. More are summed as "others".
const MAX_NAMED_OTHERS: usize = 3;

pub(crate) fn rows(look: &Look, n_sides: usize) -> Vec<Row> {
    let found = &look.proposal;
    let power = &look.rights.voting_power.over_all_requests();
    if !power.holders.is_empty() && found.scenarios.iter().any(|it| has_offices(it)) {
        return power.holders.iter().map(|holder| row_of_holder(holder, n_sides)).collect();
    }

    let [baseline, draft] = found.scenarios;
    let balances = [0, 1].map(|side| found.trials.power_balance(side, found.scenarios[side]));
    let start = Simulation::new(baseline, 0);
    let committee = committee(baseline).map(|(_, body)| body);

    // Whoever the proposal seats is not among the committee's own members.
    let is_seated = |group: &Group| {
        committee.is_some_and(|body| groups_of(baseline, body).any(|it| it.name == group.name))
    };
    let role = |group: &Group| match () {
        () if is_team(draft, group) || is_team(baseline, group) => Role::Team,
        () if gives_money(group) => Role::Funder,
        () if is_seated(group) => Role::Committee,
        () => Role::Other,
    };
    let only_before =
        baseline.groups.iter().filter(|it| draft.groups.iter().all(|own| own.name != it.name));
    let all: Vec<_> = draft.groups.iter().chain(only_before).collect();

    let sum = |label: String, groups: &[&Group]| {
        let share = |balance: &PowerBalance, of: fn(&GroupBalance) -> Option<f64>| {
            let own =
                balance.groups.iter().filter(|it| groups.iter().any(|own| own.name == it.group));
            own.filter_map(of).fold(0.0, |sum, share| sum + share)
        };
        let names: Vec<String> = groups.iter().map(|group| group.name.clone()).collect();
        // Bodies that form later have no power on day 0.
        let of_runs = |side: usize| Some(share(&balances[side], |group| group.formal_power));
        let say: Vec<Share> = (0..n_sides)
            .map(|side| Share::new(power.of_groups(side, &names).or_else(|| of_runs(side))))
            .collect();
        let can = describe_veto(baseline, start.world(), groups).filter(|_| say[0].bar < 0.5);
        let money = Share::new(Some(share(&balances[0], |group| group.money_given)));
        Row { label: capital(&label), money, say, can, groups: Vec::new() }
    };

    let single = |group: &Group| sum(draft.called(&group.name), &[group]);
    let counts = |row: &Row| row.money.bar > 0.0 || row.say.iter().any(|share| share.bar > 0.0);
    let row = |wanted: Role| {
        let groups: Vec<_> =
            all.iter().copied().filter(|it| role(it) == wanted && counts(&single(it))).collect();
        let label = match (wanted, groups.len()) {
            (_, 0..=1) | (Role::Other, ..=MAX_NAMED_OTHERS) => {
                return groups.into_iter().map(single).collect();
            }
            (Role::Funder, _) if groups.iter().any(|it| pledged(it) > 0.0) => "funders".to_owned(),
            (Role::Funder, _) => "paying members".to_owned(),
            (Role::Committee, _) => committee.map_or_else(String::new, |it| draft.called(&it.name)),
            (Role::Team, _) => "teams".to_owned(),
            (Role::Other, _) => "others".to_owned(),
        };
        let parts = groups.iter().map(|group| single(group)).collect();
        vec![Row { groups: parts, ..sum(label, &groups) }]
    };

    [Role::Funder, Role::Committee, Role::Team, Role::Other].into_iter().flat_map(row).collect()
}

/// Returns whether a body that is not drawn by lot has fewer seats than members, or a group sits in
/// several bodies. Voting power is then shown by body, since shares by group would hide where it is
/// used.
fn has_offices(scenario: &Scenario) -> bool {
    let is_office = |body: &Body| {
        body.drawn.is_none() && body.seats(&scenario.groups) < body.members(&scenario.groups)
    };
    let seats: Vec<_> = scenario.bodies.iter().flat_map(|body| &body.groups).collect();
    scenario.bodies.iter().any(is_office) || format::distinct(&seats).len() < seats.len()
}

fn row_of_holder(holder: &Holder, n_sides: usize) -> Row {
    Row {
        label: capital(&holder.name),
        money: Share::new(holder.money_share),
        say: (0..n_sides).map(|side| Share::new(holder.shares.get(side).copied())).collect(),
        can: None,
        groups: Vec::new(),
    }
}

/// Describes the cost above which `groups` together can stop every request on the main route, with
/// the seats that they hold in `world`. Only compulsory stages of a named body count, with no upper
/// cost limit and with a block that is final. Returns `None` if the groups can block no such stage.
fn describe_veto(scenario: &Scenario, world: &World, groups: &[&Group]) -> Option<String> {
    const LARGEST: Money = Money(u64::MAX);

    let source = scenario.dearest_source()?;
    let route = &main_kind(scenario)?.route;

    let can_stop = |(at, stage): &(usize, &Stage)| {
        let mut all = Side::default();
        let mut own = Side::default();
        let row = world.seats().row_of(source, StageId::at(*at));
        for (_, party, weight) in world.seats().holders(row, world.parties().active()) {
            let group = &scenario.groups[world.parties().group()[party.idx()].idx()];
            all.add(weight);
            groups.iter().filter(|it| it.name == group.name).for_each(|_| own.add(weight));
        }
        own.seats > 0 && !passes(&*stage.mechanism, all, all - own)
    };

    let is_final = |Visit { id, stage, .. }: &Visit| {
        let is_plain = matches!(
            (stage.decider, stage.judge, stage.mechanism.play()),
            (Decider::Body(_), Judge::Nobody, Ok(GameForm::Seats))
        );
        is_plain
            && route::advance(route, *id, Ending::Block, LARGEST, u8::MAX) == Step::Rejected
            && stage.guard.cost_at_most.is_none()
    };

    // An optional stage with the last word lets some requests past all later ones.
    let way = route::if_all_pass(route, LARGEST);
    let certain = way.take_while(|it| !it.is_optional || it.stage.on_pass == Next::Continue);
    let stopping = certain.filter(|it| !it.is_optional).filter(is_final);
    let stopping = stopping.map(|it| (it.id.idx(), it.stage)).filter(can_stop);
    let least = stopping.map(|(_, stage)| stage.guard.cost_above.unwrap_or(Money(0))).min()?;

    let above = if least.0 > 0 {
        format!(" above {}", format::money(&scenario.currency, least))
    } else {
        String::new()
    };
    let together = if groups.iter().map(|it| it.count).sum::<u32>() > 1 { "together " } else { "" };
    Some(format!("{together}can stop every request{above}"))
}

/// A stacked bar of the shares of money given, or of voting power.
#[derive(Serialize)]
pub struct Stack {
    pub label: &'static str,
    pub segments: Vec<StackSegment>,
}

#[derive(Serialize)]
pub struct StackSegment {
    pub name: String,
    pub text: String,
    pub share: f64,
    /// The index of the segment's colour, which is the same for a holder in every bar.
    pub colour: usize,
}

/// Returns stacked bars of who pays, who has the voting power now and, if `n_sides` is 2, who would
/// have it under the amendment. Leaves out empty bars.
pub(crate) fn stacks(look: &Look, n_sides: usize) -> Vec<Stack> {
    let found = &look.proposal;
    let power = look
        .rights
        .voting_power
        .over_all_requests()
        .or_by_seat(&found.trials.authority(&found.scenarios));

    let stack = |label, share: &dyn Fn(&Holder) -> f64| {
        let segment = |holder: &Holder| StackSegment {
            name: capital(&holder.name),
            text: format::whole_percent(share(holder)),
            share: share(holder),
            colour: holder.colour,
        };
        Stack {
            label,
            segments: power.holders.iter().map(segment).filter(|it| it.share > 0.0).collect(),
        }
    };

    let mut stacks = vec![stack("Who pays", &|it| it.money_share.unwrap_or(0.0))];
    if n_sides > 1 {
        stacks.push(stack("Who decides now", &|it| it.share(0)));
        stacks.push(stack("As proposed", &|it| it.share(1)));
    } else {
        stacks.push(stack("Who decides", &|it| it.share(0)));
    }
    stacks.retain(|stack| !stack.segments.is_empty());
    stacks
}
