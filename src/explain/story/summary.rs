//! Writes the closing summary of a run or a proposal, from the final state of the world.

use super::case_log::CaseLog;
use super::event_grouping;
use super::scene::Scene;
use crate::names::Names;
use crate::words::{self, after, counted};
use folkmoot_base::units::{Money, PartyId, ProposalId, Tick};
use folkmoot_engine::event::{Event, Outcome, Reason};
use folkmoot_engine::world::World;

/// Summarises a run: its proposals by outcome, its cases and its money. Motions do not count as
/// proposals.
pub(crate) fn of_run(scene: &Scene, cases: &CaseLog) -> Vec<String> {
    let world = scene.world;
    let scenario = scene.names.scenario;
    let table = world.proposals();
    let n = |wanted: &dyn Fn(usize) -> bool| {
        let rows = (0..table.count()).filter(|row| table.subject()[*row].is_none() && wanted(*row));
        u32::try_from(rows.count()).expect("proposals are counted in u32")
    };

    let ended = |outcome: Outcome| {
        let ended = n(&|row| table.outcome()[row] == Some(outcome));
        (ended > 0).then(|| format!("{ended} {}", words::outcome(outcome)))
    };
    let endings = [
        Outcome::Executed,
        Outcome::Unfunded,
        Outcome::Rejected,
        Outcome::Lapsed,
        Outcome::Withdrawn,
    ];
    let mut parts: Vec<String> = endings.into_iter().filter_map(ended).collect();
    let open = n(&|row| table.outcome()[row].is_none());
    parts.extend((open > 0).then(|| format!("{open} still open")));

    let executed = |row: usize| table.outcome()[row] == Some(Outcome::Executed);
    let done = n(&|row| table.completed()[row] != Tick::NEVER);
    let all = counted(n(&|_| true), "proposal");
    let stopped = |row: usize| {
        matches!(
            table.outcome()[row],
            Some(Outcome::Rejected | Outcome::Lapsed | Outcome::Withdrawn)
        )
    };

    // Errors are counted as metrics count them: after the warm-up, and where the longest way
    // through the route had time.
    let settled = |row: usize| {
        let p = ProposalId(u32::try_from(row).expect("proposals are counted in u32"));
        let longest = scenario.longest_route(&scenario.kinds[world.kind_of(p).idx()]);
        let submitted = table.submitted()[row];
        submitted >= Tick(0) + scenario.warm_up && submitted + longest <= world.now()
    };
    let harmful = |row: usize| table.worth()[row] < 0.0;
    let good = |row: usize| table.worth()[row] > 0.0;

    let mut lines = vec![
        format!("{all}: {}; {done} delivered.", parts.join(", ")),
        format!(
            "Harmful: {}, of which {} carried out. Good: {}, of which {} stopped{}.",
            n(&|row| settled(row) && harmful(row)),
            n(&|row| settled(row) && harmful(row) && executed(row)),
            n(&|row| settled(row) && good(row)),
            n(&|row| settled(row) && good(row) && stopped(row)),
            if n(&|row| !settled(row)) > 0 {
                " (counting, as the metrics do, only those with time to be decided)"
            } else {
                ""
            },
        ),
    ];

    lines.extend(of_cases(cases, None));
    lines.extend(money_summary(scene.names, world));
    lines
}

/// Counts the cases and sanctions against one member, or against all; `None` if there were none.
pub(crate) fn of_cases(cases: &CaseLog, member: Option<PartyId>) -> Option<String> {
    let part = |what: &str, is_wanted: fn(&Event) -> bool| {
        let n = cases.count(|event| {
            is_wanted(event) && (member.is_none() || event_grouping::party(event) == member)
        });
        (n > 0).then(|| counted(n, what))
    };
    let parts = [
        part("case", |event| matches!(event, Event::Charged(..) | Event::Complaint(_, None))),
        part("suspension", |event| matches!(event, Event::Suspended(_))),
        part("dismissal", |event| matches!(event, Event::Left(_, Reason::Dismissed, _))),
        part("acquittal", |event| matches!(event, Event::Cleared(_))),
        part("removal", |event| matches!(event, Event::Removed(..))),
    ];
    let parts: Vec<String> = parts.into_iter().flatten().collect();
    (!parts.is_empty()).then(|| format!("Sanctions: {}.", parts.join(", ")))
}

fn money_summary(names: &Names, world: &World) -> Option<String> {
    let pool = world.treasury();
    let all = [
        pool.paid_in(),
        pool.at_hand(),
        pool.committed(),
        pool.spent(),
        pool.diverted(),
        pool.returned(),
    ];
    let [paid_in, free, committed, spent, diverted, returned] =
        all.map(|amount| names.fmt_money(amount));

    let if_any = |amount: Money, what: &str| {
        if amount > Money(0) {
            format!(", {} {what}", names.fmt_money(amount))
        } else {
            String::new()
        }
    };
    let recovered = if_any(pool.recovered(), "recovered");
    let costs = if_any(pool.costs_paid(), "paid for fixed costs");
    let owed = if_any(pool.costs_owed(), "of fixed costs owed");
    let audits = if_any(pool.audit_fees(), "paid for audits");
    let audits = audits + &if_any(pool.training_fees(), "paid for training");
    let lost = if_any(pool.lost(), "lost");

    pool.is_limited().then(|| {
        format!(
            "Money: {paid_in} paid in{recovered}; {spent} spent{costs}{audits}, {committed} committed to work, {diverted} diverted{lost}, \
             {returned} refunded, {free} left{owed}."
        )
    })
}

/// Summarises what became of a proposal or motion.
pub(crate) fn of_proposal(scene: &Scene, p: ProposalId, cases: &CaseLog) -> Vec<String> {
    let Scene { names, world, .. } = *scene;
    let table = world.proposals();
    let at = p.idx();
    let clock = names.scenario.clock;
    let name = names.proposal(world, p);
    let elapsed = |until: Tick| after(clock, until.since(table.submitted()[at]));
    let word = if table.subject()[at].is_some() { words::motion_outcome } else { words::outcome };
    let end = match table.outcome()[at] {
        Some(outcome) => format!("{} {}", word(outcome), elapsed(table.decided()[at])),
        None => "still open at the end".to_owned(),
    };

    if let Some(aim) = scene.motion_aim(p) {
        let origin = cases
            .origin(p)
            .map_or_else(String::new, |origin| format!(" over {}", names.proposal(world, origin)));
        let proposer = names.party(table.proposer()[at]);
        return vec![
            format!("{name}: {end}; {}.", scene.motion_merit(p)),
            format!("A motion {aim}{origin}, brought by {proposer}."),
        ];
    }

    let done = match (table.completed()[at], table.outcome()[at]) {
        (Tick::NEVER, _) if cases.freed(p).is_some() => ", then cancelled".to_owned(),
        (Tick::NEVER, Some(Outcome::Executed)) if names.source(world, p).cell().is_some() => {
            ", not delivered by the end".to_owned()
        }
        (Tick::NEVER, _) => String::new(),
        (done, _) if done == table.decided()[at] && names.source(world, p).cell().is_none() => {
            String::new()
        }
        (done, _) => format!(", delivered {}", elapsed(done)),
    };

    let lines = [
        format!("{name}: {end}{done}; {}.", describe_correctness(scene, p)),
        about(names, world, p),
    ];
    lines.into_iter().chain(describe_loss(scene, p, cases)).collect()
}

/// Says what a theft took in the end, if instalments or recovery kept that below what was planned.
fn describe_loss(scene: &Scene, p: ProposalId, cases: &CaseLog) -> Option<String> {
    let table = scene.world.proposals();
    let money = |amount| scene.names.fmt_money(amount);
    let planned = table.diverted()[p.idx()];
    let stolen = table.stolen()[p.idx()];
    let recovered = cases
        .recovered(p)
        .map_or_else(String::new, |amount| format!(", and {} was recovered", money(amount)));
    (stolen > Money(0) && (stolen < planned || !recovered.is_empty())).then(|| {
        format!(
            "Of {} that it was to divert, {} was paid out{recovered}.",
            money(planned),
            money(stolen)
        )
    })
}

/// Gives a proposal's true worth, and says whether it was rightly or wrongly accepted or stopped.
fn describe_correctness(scene: &Scene, p: ProposalId) -> String {
    let table = scene.world.proposals();
    let at = p.idx();
    let harmful = table.worth()[at] < 0.0;
    let verdict = match table.outcome()[at] {
        Some(Outcome::Executed) if harmful => ", wrongly accepted",
        Some(Outcome::Executed) => ", rightly accepted",
        Some(Outcome::Rejected | Outcome::Lapsed | Outcome::Withdrawn) if harmful => {
            ", rightly stopped"
        }
        Some(Outcome::Rejected | Outcome::Lapsed | Outcome::Withdrawn) => ", wrongly stopped",
        Some(Outcome::Unfunded) | None => "",
    };
    let has_faded = table.worth()[at] > 0.0
        && table.outcome()[at] == Some(Outcome::Executed)
        && scene.names.source(scene.world, p).half_life.is_some();
    let when = if has_faded { " after its wait" } else { " as it was last revised" };
    let revised = scene.revised_worth(p).map(|worth| worth + when);
    revised.unwrap_or_else(|| scene.worth(p) + " when it was submitted") + verdict
}

/// Describes a proposal in one sentence: its kind, proposer, cost, risk and revisions.
pub(crate) fn about(names: &Names, world: &World, p: ProposalId) -> String {
    let table = world.proposals();
    let at = p.idx();
    let source = names.source(world, p);
    let kind = &names.scenario.kinds[source.kind.idx()].name;
    let revised = match table.revisions()[at] {
        0 => String::new(),
        n => format!(", revised {}", words::times(n.into())),
    };
    format!(
        "A decision of kind {kind}, proposed by {}; cost {}, risk {:.2}{revised}.",
        names.party(table.proposer()[at]),
        names.fmt_money(table.cost()[at]),
        table.risk()[at],
    )
}
