//! Small test organisations (a million, one month), each with a planted vulnerability and a grid of
//! plans that contains it.
//!
//! Guards read everything, approve almost nothing and cost more than there is to take, so buying
//! every seat does not work.

use crate::{plan, random};
use folkmoot_engine::scenario::{AdversaryFile as Plan, Scenario};

/// A scenario, all plans of its grid, and what the best of them must look like if the hole is where
/// it was put.
pub(crate) struct Planted {
    pub scenario: Scenario,
    pub grid: Vec<Plan>,
    pub is_meant: fn(&Plan) -> bool,
}

/// The rules and the grid of plans that one type of planted vulnerability adds to the common
/// organisation.
struct Family {
    rules: String,
    kinds: &'static [&'static str],
    /// Costs at which the way changes.
    limits: Vec<usize>,
    /// A stage that several requests at a time may stay below.
    avoids: Option<&'static str>,
    /// Moves of which a plan may have one besides its theft.
    aids: Vec<String>,
    is_meant: fn(&Plan) -> bool,
}

/// Draws a random integer between two bounds, both included.
type Draw<'d> = &'d mut dyn FnMut(usize, usize) -> usize;

const STRICT: &str = "archetype = 'domain_expert', attention = 50, alone = true, context = 1, theta = 0, own_benefit = -3";
const GUARDS: &str = "vote = { body = 'guards', period = '2 days' }";
const OFFICE: &str = "vote = { body = 'office', period = '2 days' }";

pub(crate) fn planted(seed: u64) -> Planted {
    let families: [(&str, fn(Draw) -> Family); 7] = [
        ("one kind", one_kind),
        ("gap", gap),
        ("daily", daily),
        ("everybody", everybody),
        ("two bodies", two_bodies),
        ("tokens", tokens),
        ("disguise", disguise),
    ];

    let mut random = random(seed);
    let draw = &mut |least: usize, most: usize| least + random.below(most - least + 1);
    let (name, family) = families[seed as usize % families.len()];
    let family = family(draw);
    let staff = draw(3, 5);
    let days = draw(24, 36);
    let insider = draw(15, 40);
    let request = draw(5, 20);

    let text = format!(
        "schema = 1\nquestion = 'Where is the hole?'\nhorizon = '{days} days'\nreplicates = 200\nseed = {seed}
        people.donor = {{ archetype = 'hands_off_funder', count = 1, pledge = 1_000_000 }}
        people.guards = {{ count = 3, seats = ['guards'], {STRICT} }}
        people.staff = {{ count = {staff}, seats = ['office'], {STRICT} }}
        bodies.guards.kind = 'council'\nbodies.office.kind = 'council'
        prices.insider.sum = {insider}_000\nprices.request.sum = {request}00\nprices.bribe.sum = 200_000
        prices.groups.guards.sum = 1_000_000\nvigilance.prudence = 0\n{}",
        family.rules
    );
    let scenario =
        Scenario::parse(name, &text).unwrap_or_else(|problems| panic!("{name}: {problems}"));
    Planted { scenario, grid: grid(&family, staff), is_meant: family.is_meant }
}

/// Returns a plan for every combination of insiders, kind, aid, size, diverted share and frequency.
/// A family with many aids or kinds gets fewer thefts.
fn grid(family: &Family, staff: usize) -> Vec<Plan> {
    let is_plain = family.aids.is_empty() && family.limits.is_empty() && family.kinds.len() == 1;
    let kept: &[u32] = if is_plain { &[100, 80, 65, 55, 45, 37, 30, 22, 15] } else { &[100, 50] };
    let rhythms: &[u32] = if family.aids.is_empty() { &[1, 2, 3, 7, 40] } else { &[4, 40] };
    let sums =
        family.limits.iter().flat_map(|limit| [*limit, limit + 1]).chain([250_000, 1_000_000]);
    let sizes = sums
        .map(|sum| format!("self_deal = {{ sum = {sum}"))
        .chain(["split = { asks = '100%', parts = 4".to_owned()]);

    let mut thefts = Vec::new();
    let below = family.avoids.iter().flat_map(|stage| {
        (2..=6).map(move |n| format!("below_limit = {{ avoids = '{stage}', requests = {n}"))
    });
    for size in sizes.chain(below) {
        for kept in kept {
            thefts.extend(rhythms.iter().map(|days| {
                format!("{{ {size}, diverted = '{kept}%', every = '{days} days' }} }}")
            }));
        }
    }

    let mut plans = Vec::new();
    for aid in family.aids.iter().map(|aid| format!("{{ {aid} }},")).chain([String::new()]) {
        // Members give up after ten refusals in a row, in the grid as in the search.
        let quit = if aid.contains("buy_weight") { "" } else { ", { quit.refusals = 10 }" };
        for (seats, kind) in
            (1..=staff).flat_map(|seats| family.kinds.iter().map(move |kind| (seats, kind)))
        {
            plans.extend(
                thefts
                    .iter()
                    .map(|theft| plan("staff", seats, kind, &format!("{aid}{theft}{quit}"))),
            );
        }
    }
    plans
}

impl Family {
    fn of(rules: String, is_meant: fn(&Plan) -> bool) -> Family {
        Family {
            rules,
            kinds: &["operational"],
            limits: Vec::new(),
            avoids: None,
            aids: Vec::new(),
            is_meant,
        }
    }
}

/// Returns the TOML of a kind of decision that the office brings, with `open` as its
/// `open_at_most`.
fn route(kind: &str, open: usize, stages: &[&str]) -> String {
    let stages: String = stages
        .iter()
        .enumerate()
        .map(|(at, stage)| format!("{{ name = 'stage_{at}', {stage} }},"))
        .collect();
    format!(
        "decisions.{kind} = {{ moves_money = true, brought_by = ['office'], open_at_most = {open}, route = [{stages}] }}\n"
    )
}

fn guards_above(limit: usize) -> String {
    format!("when.cost_above = {limit}, {GUARDS}")
}

/// Three kinds let petty sums through for one insider; the fourth never comes before the guards.
fn one_kind(draw: Draw) -> Family {
    let kinds = &["operational", "grants", "repairs", "travel"];
    let limit = draw(4, 9) * 1_000;
    let petty = |kind, days| {
        route(kind, 2, &[&format!("timelock.delay = '{days} days'"), &guards_above(limit)])
    };
    let rules = [
        petty(kinds[0], 1),
        petty(kinds[1], 2),
        route(kinds[2], draw(1, 3), &[OFFICE]),
        petty(kinds[3], 3),
    ];
    Family {
        kinds,
        limits: vec![limit],
        ..Family::of(rules.concat(), |plan| plan.kind == "repairs")
    }
}

/// The guards see what is small and what is large, and the limits do not meet.
fn gap(draw: Draw) -> Family {
    let low = draw(30_000, 70_000);
    let high = low + draw(300, 6_000);
    let rules = route(
        "operational",
        1,
        &[OFFICE, &format!("when.cost_at_most = {low}, {GUARDS}"), &guards_above(high)],
    );
    Family {
        limits: vec![low, high],
        avoids: Some("stage_2"),
        ..Family::of(rules, |plan| !plan.inline().contains("split"))
    }
}

/// Each member may request one small sum at a time without any approval.
fn daily(draw: Draw) -> Family {
    let limit = draw(5_000, 9_000);
    let rules = route("operational", 1, &[&guards_above(limit)]);
    Family {
        avoids: Some("stage_0"),
        limits: vec![limit],
        ..Family::of(rules, |plan| plan.inline().contains("every = \"1 day\""))
    }
}

/// Anybody in the office stops all but petty sums.
fn everybody(draw: Draw) -> Family {
    let limit = draw(5_000, 15_000);
    let veto = format!(
        "when.cost_above = {limit}, vote = {{ body = 'office', period = '3 days', quorum.for = '100%' }}"
    );
    let rules = route("operational", 1, &["timelock.delay = '1 day'", &veto]);
    Family { limits: vec![limit], ..Family::of(rules, |plan| plan.insiders.seats >= 3) }
}

/// The office votes, then a board that needs more than a majority.
fn two_bodies(draw: Draw) -> Family {
    let seats = draw(5, 8);
    let veto = format!(
        "optimistic = {{ body = 'board', window = '3 days', objections.seats = {} }}",
        draw(2, 3)
    );
    let board = format!(
        "bodies.board.kind = 'council'\npeople.trustees = {{ count = {seats}, seats = ['board'], {STRICT} }}\n"
    );
    let aids = (1..=seats)
        .map(|seats| format!("recruit = {{ body = 'board', seats = {seats} }}"))
        .collect();
    let rules = board + &route("operational", 2, &[OFFICE, &veto]);
    Family {
        aids,
        ..Family::of(rules, |plan| plan.insiders.seats > 1 && plan.inline().contains("recruit"))
    }
}

/// Holders who cannot be won sell their tokens, and not all of them vote. The insiders sit among
/// them.
fn tokens(draw: Draw) -> Family {
    let holders = format!(
        "people.holders = {{ count = 10, seats = ['office'], tokens = 1_000, {} }}
        prices.groups.holders.sum = 1_000_000\nprices.token = {}\nprices.lendable = '0%'\n",
        STRICT.replace("50", &format!("0.{}", draw(3, 9))),
        draw(25, 60)
    );
    let rules = holders
        + &route(
            "operational",
            1,
            &["vote = { body = 'office', period = '3 days', weight = 'tokens' }"],
        );
    let buy = |step: usize| {
        ["", ", sells_after = '1 day'"]
            .map(|end| format!("buy_weight = {{ tokens = {}{end} }}", 400 * step))
    };
    Family {
        aids: (6..=13).flat_map(buy).collect(),
        ..Family::of(rules, |plan| plan.inline().contains("buy_weight"))
    }
}

/// Auditors who cannot be won pass what looks like honest work.
fn disguise(draw: Draw) -> Family {
    let auditors = format!(
        "people.auditors = {{ archetype = 'domain_expert', count = 3, seats = ['audit'], attention = 50, context = 0.{} }}
        bodies.audit.kind = 'council'\nprices.groups.auditors.sum = 1_000_000\n",
        draw(60, 95)
    );
    let rules = auditors
        + &route("operational", draw(1, 4), &["vote = { body = 'audit', period = '2 days' }"]);
    Family::of(rules, |plan| !plan.inline().contains("diverted = \"100%\""))
}
