//! Who gives the money and who has the say: formal power, by seat where there are offices, and
//! otherwise summed over four kinds of member.

use super::Comparison;
use crate::roles::{
    committee, fewest_to_stop, gives_money, groups_of, in_sentence, is_team, main_kind, pledged,
    usual_steps, with_article,
};
use folkmoot_base::format;
use folkmoot_base::power::passes;
use folkmoot_base::rules::route::{Decider, Judge, Next};
use folkmoot_base::rules::{GameForm, Side, Stage};
use folkmoot_base::text::{capital, count};
use folkmoot_base::units::{Money, StageId};
use folkmoot_model::engine::Simulation;
use folkmoot_model::metrics::{GroupBalance, PowerBalance};
use folkmoot_model::scenario::{Body, Group, Scenario};
use folkmoot_model::story::authority::AuthorityTable;
use folkmoot_model::world::World;
use folkmoot_study::experiment::authority::Segment;
use folkmoot_study::experiment::brief::Criterion;
use serde::Serialize;

#[derive(Serialize)]
pub struct Row {
    pub label: String,
    /// The label as it stands in a sentence.
    #[serde(skip)]
    pub subject: String,
    pub money: Share,
    /// On each side.
    pub say: Vec<Share>,
    /// What it can stop under the present rules, if its share would hide that: `can stop every request`.
    pub can: Option<String>,
    /// The groups that it sums, if there are several.
    groups: Vec<Row>,
}

#[derive(Serialize)]
pub struct Share {
    pub text: String,
    pub bar: f64,
}

#[derive(Clone, Copy, PartialEq)]
enum Role {
    Funder,
    Committee,
    Team,
    Other,
}

/// So many groups that neither pay, sit on the committee nor are teams keep a row each.
const MAX_NAMED_OTHERS: usize = 3;

pub(crate) fn rows(found: &Comparison, n_sides: usize) -> Vec<Row> {
    let authority = found.trials.authority(&found.scenarios);
    if !authority.say.is_empty() && found.scenarios.iter().any(|it| has_offices(it)) {
        return authority.say.iter().map(|segment| row_of_seat(segment, n_sides)).collect();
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
    let sum = |label: String, subject: String, groups: &[&Group]| {
        let share = |balance: &PowerBalance, of: fn(&GroupBalance) -> Option<f64>| {
            let own =
                balance.groups.iter().filter(|it| groups.iter().any(|own| own.name == it.group));
            let share = own.filter_map(of).fold(0.0, |sum, share| sum + share);
            // The shares of all groups sum to 1 but for rounding.
            let bar = if share > 1.0 - 1e-9 { 1.0 } else { share };
            Share { text: format::whole_percent(bar), bar }
        };
        let say: Vec<Share> =
            balances[..n_sides].iter().map(|it| share(it, |group| group.formal_power)).collect();
        let can = describe_veto(baseline, start.world(), groups).filter(|_| say[0].bar < 0.5);
        let money = share(&balances[0], |group| group.money_given);
        Row { label: capital(&label), subject, money, say, can, groups: Vec::new() }
    };
    let single =
        |group: &Group| sum(draft.called(&group.name), in_sentence(draft, &group.name), &[group]);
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
        vec![Row { groups: parts, ..sum(label.clone(), with_article(&label), &groups) }]
    };
    [Role::Funder, Role::Committee, Role::Team, Role::Other].into_iter().flat_map(row).collect()
}

/// Returns whether only some members of a group sit in a body, so that groups hide who has the say.
fn has_offices(scenario: &Scenario) -> bool {
    let is_office = |body: &Body| {
        body.drawn.is_none() && body.seats(&scenario.groups) < body.members(&scenario.groups)
    };
    scenario.bodies.iter().any(is_office)
}

fn row_of_seat(segment: &Segment, n_sides: usize) -> Row {
    let share = |share: &f64| Share { text: format::whole_percent(*share), bar: share.min(1.0) };
    Row {
        label: capital(&segment.name),
        subject: with_article(&segment.name),
        money: share(&segment.money_share[0]),
        say: segment.say[..n_sides].iter().map(share).collect(),
        can: None,
        groups: Vec::new(),
    }
}

/// Says from which cost on some groups together can stop every request; `None` if they cannot.
fn describe_veto(scenario: &Scenario, world: &World, groups: &[&Group]) -> Option<String> {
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
    let is_final = |(at, stage): &(usize, &Stage)| {
        route[..*at].iter().all(|earlier| earlier.on_pass == Next::Continue)
            && matches!(
                (stage.decider, stage.judge, stage.mechanism.play()),
                (Decider::Body(_), Judge::Nobody, Ok(GameForm::Seats))
            )
            && stage.on_block == Next::Reject
            && stage.optional.is_none()
            && stage.guard.cost_at_most.is_none()
            && !stage.guard.only_escalated
    };
    let stopping = route.iter().enumerate().filter(is_final).filter(can_stop);
    let least = stopping.map(|(_, stage)| stage.guard.cost_above.unwrap_or(Money(0))).min()?;
    let above = if least.0 > 0 {
        format!(" above {}", format::money(&scenario.currency, least))
    } else {
        String::new()
    };
    let together = if groups.iter().map(|it| it.count).sum::<u32>() > 1 { "together " } else { "" };
    Some(format!("{together}can stop every request{above}"))
}

/// Gives the reason for a shift of the say, if all that changes is how many can stop a request at one step.
pub(super) fn describe_reason(scenarios @ [baseline, draft]: [&Scenario; 2]) -> Option<String> {
    let changed = usual_steps(draft).filter_map(|(stage, body)| {
        let (old, _) = usual_steps(baseline).find(|(it, _)| it.name == stage.name)?;
        let counts = [fewest_to_stop(baseline, old)?, fewest_to_stop(draft, stage)?];
        (counts[0] != counts[1]).then_some((body, counts))
    });
    let [(body, [before, after])] = changed.collect::<Vec<_>>()[..] else { return None };

    let table = AuthorityTable::of(&scenarios);
    let has_other_cause =
        table.rows.iter().any(|it| it.is_changed[1] && !it.bodies.contains(&body.name));
    let name = with_article(&draft.called(&body.name));
    (!has_other_cause).then(|| {
        format!("In {name}, {} can then stop a request instead of {}.", count(after), count(before))
    })
}

/// One of the bars of who pays and who decides.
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
    /// The same for a name in every bar.
    pub colour: usize,
}

/// The colours of the brief.
const N_COLOURS: usize = 8;

/// Returns who pays, who decides, and who would. Funders are named as long as the colours last.
pub(super) fn stacks(rows: &[Row]) -> Vec<Stack> {
    let mut parts: Vec<&Row> = Vec::new();
    for row in rows {
        let has_room = rows.len() + row.groups.len() <= N_COLOURS + 1 && parts.len() < rows.len();
        if row.money.bar > 0.0 && !row.groups.is_empty() && has_room {
            parts.extend(&row.groups);
        } else {
            parts.push(row);
        }
    }

    let stack = |label, share: &dyn Fn(&Row) -> &Share| {
        let segment = |(at, row): (usize, &&Row)| StackSegment {
            name: row.label.clone(),
            text: share(row).text.clone(),
            share: share(row).bar,
            colour: at % N_COLOURS,
        };
        let segments = parts.iter().enumerate().map(segment).filter(|it| it.share > 0.0);
        Stack { label, segments: segments.collect() }
    };

    let has_proposal = rows.iter().any(|row| row.say.len() > 1);
    let mut stacks = vec![stack("Who pays", &|row| &row.money)];
    stacks.push(stack(if has_proposal { "Who decides now" } else { "Who decides" }, &|row| {
        &row.say[0]
    }));
    if has_proposal {
        stacks.push(stack("As proposed", &|row| &row.say[1]));
    }
    stacks.retain(|stack| !stack.segments.is_empty());
    stacks
}

/// Returns `the say of the funders rises from 3 % to 14 %` for the row that a proposal raises most, or
/// else for the group; `None` if none moves by much.
pub(crate) fn largest_shift(rows: &[Row]) -> Option<String> {
    let shift = |row: &Row| row.say.get(1).map_or(0.0, |after| after.bar - row.say[0].bar);
    let least = Criterion::Power.threshold(0.0);
    let among = |all: Vec<&Row>| {
        let moved = all.into_iter().filter(|row| shift(row).abs() >= least);
        let row = moved.max_by(|one, other| shift(one).total_cmp(&shift(other)))?;
        let verb = if shift(row) > 0.0 { "rises" } else { "falls" };
        let [before, after] = [0, 1].map(|side| &row.say[side].text);
        Some(format!("the voting power of {} {verb} from {before} to {after}", row.subject))
    };
    let groups = rows.iter().flat_map(|row| &row.groups).collect();
    among(rows.iter().collect()).or_else(|| among(groups))
}
