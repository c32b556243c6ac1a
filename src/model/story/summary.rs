//! The closing summary of a run or proposal, read from the columns.

use super::event_sentences::Scene;
use super::names::Names;
use super::words::{self, after, counted};
use crate::event::Outcome;
use crate::world::World;
use folkmoot_base::units::{ProposalId, Tick};

/// Proposals by how they ended, and the money.
pub fn of_run(scene: &Scene) -> Vec<String> {
    let (world, scenario) = (scene.world, scene.names.scenario);
    let table = world.proposals();
    let n = |wanted: &dyn Fn(usize) -> bool| {
        u32::try_from((0..table.count()).filter(|row| wanted(*row)).count()).expect("proposals are counted in u32")
    };
    let ended = |outcome: Outcome| {
        let ended = n(&|row| table.outcome()[row] == Some(outcome));
        (ended > 0).then(|| format!("{ended} {}", words::outcome(outcome)))
    };
    let endings = [Outcome::Executed, Outcome::Unfunded, Outcome::Rejected, Outcome::Lapsed, Outcome::Withdrawn];
    let mut parts: Vec<String> = endings.into_iter().filter_map(ended).collect();
    let open = n(&|row| table.outcome()[row].is_none());
    parts.extend((open > 0).then(|| format!("{open} still open")));
    let executed = |row: usize| table.outcome()[row] == Some(Outcome::Executed);
    let is_paid_at_once = |row: usize| scenario.sources[table.source()[row].idx()].pays == crate::scenario::Pays::AtOnce;
    let done = n(&|row| table.completed()[row] != Tick::NEVER || is_paid_at_once(row) && executed(row));
    let all = counted(n(&|_| true), "proposal");
    let stopped = |row: usize| matches!(table.outcome()[row], Some(Outcome::Rejected | Outcome::Lapsed | Outcome::Withdrawn));
    // Errors are counted as metrics count them: after the warm-up, and where the longest way through the route had time.
    let settled = |row: usize| {
        let p = ProposalId(u32::try_from(row).expect("proposals are counted in u32"));
        let longest = scenario.longest_route(&scenario.kinds[world.kind_of(p).idx()]);
        let submitted = table.submitted()[row];
        submitted >= Tick(0) + scenario.warm_up && submitted + longest <= world.now()
    };
    let (harmful, good) = (|row: usize| table.worth()[row] < 0.0, |row: usize| table.worth()[row] > 0.0);
    let mut lines = vec![
        format!("{all}: {}; {done} delivered.", parts.join(", ")),
        format!(
            "Harmful: {}, of which {} carried out. Good: {}, of which {} stopped{}.",
            n(&|row| settled(row) && harmful(row)),
            n(&|row| settled(row) && harmful(row) && executed(row)),
            n(&|row| settled(row) && good(row)),
            n(&|row| settled(row) && good(row) && stopped(row)),
            if n(&|row| !settled(row)) > 0 { " (counting, as the metrics do, only those with time to be decided)" } else { "" },
        ),
    ];
    lines.extend(money_summary(scene.names, world));
    lines
}

fn money_summary(names: &Names, world: &World) -> Option<String> {
    let pool = world.treasury();
    let all = [pool.paid_in(), pool.free() + pool.budgeted(), pool.committed(), pool.spent(), pool.diverted(), pool.returned()];
    let [paid_in, free, committed, spent, diverted, returned] = all.map(|amount| names.fmt_money(amount));
    pool.is_limited().then(|| {
        format!(
            "Money: {paid_in} paid in; {spent} spent, {committed} committed to work, {diverted} diverted, {returned} refunded, \
             {free} left."
        )
    })
}

/// What became of a proposal.
pub fn of_proposal(scene: &Scene, p: ProposalId) -> Vec<String> {
    let Scene { names, world, .. } = *scene;
    let (table, at, clock) = (world.proposals(), p.idx(), names.scenario.clock);
    let name = names.proposal(world, p);
    let elapsed = |until: Tick| after(clock, until.since(table.submitted()[at]));
    let end = match table.outcome()[at] {
        Some(outcome) => format!("{} {}", words::outcome(outcome), elapsed(table.decided()[at])),
        None => "still open at the end".to_owned(),
    };
    let done = match (table.completed()[at], table.outcome()[at]) {
        (Tick::NEVER, Some(Outcome::Executed)) if names.source(world, p).cell().is_some() => {
            ", not delivered by the end".to_owned()
        }
        (Tick::NEVER, _) => String::new(),
        (done, _) => format!(", delivered {}", elapsed(done)),
    };
    vec![format!("{name}: {end}{done}; {}.", describe_correctness(scene, p)), about(names, world, p)]
}

/// Whether that was right.
fn describe_correctness(scene: &Scene, p: ProposalId) -> String {
    let (table, at) = (scene.world.proposals(), p.idx());
    let harmful = table.worth()[at] < 0.0;
    let verdict = match table.outcome()[at] {
        Some(Outcome::Executed) if harmful => ", wrongly accepted",
        Some(Outcome::Executed) => ", rightly accepted",
        Some(Outcome::Rejected | Outcome::Lapsed | Outcome::Withdrawn) if harmful => ", rightly stopped",
        Some(Outcome::Rejected | Outcome::Lapsed | Outcome::Withdrawn) => ", wrongly stopped",
        Some(Outcome::Unfunded) | None => "",
    };
    scene.worth(p) + " when it was submitted" + verdict
}

/// What it is: kind, cost, risk, revisions, who brought it forward.
pub fn about(names: &Names, world: &World, p: ProposalId) -> String {
    let (table, at, source) = (world.proposals(), p.idx(), names.source(world, p));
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
