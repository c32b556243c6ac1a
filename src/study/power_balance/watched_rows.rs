//! Watches the rows in the scope of a report for two things that no metric has: quorums that are
//! missed at the first call, and whether the scenario's attack takes those rows at all.

use super::DisputeRunner;

use crate::command_line::without_attack;
use crate::runs::variants::Halt;
use crate::runs::{Pool, Worker};
use folkmoot_base::format::distinct;
use folkmoot_base::rules::quorum::Quorum;
use folkmoot_base::rules::{Asks, Count, Ending, Facts, Mechanism, Stage, Verdict};
use folkmoot_base::units::{BodyId, Money, ProposalId, StageId, Ticks, share_of};
use folkmoot_model::event::Event;
use folkmoot_model::metrics::report_scope::ReportScope;
use folkmoot_model::scenario::Scenario;
use folkmoot_model::world::World;
use std::collections::BTreeMap;

/// The number of runs in which the attack is followed.
const N_ATTACKED_RUNS: u64 = 5;

/// A body, and whether it decides at a meeting or in writing.
pub(crate) type Forum = (BodyId, bool);

/// The missed quorums and the attacks that some runs of one rule set showed on the rows in scope.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct WatchedRows {
    calls: BTreeMap<Forum, Calls>,
    /// Whether a dishonest request took one of the rows.
    pub is_attacked: bool,
}

/// How often each of the three quorums that a request meets in turn was missed: the quorum of the
/// meeting, of its stage, and of the vote.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Calls {
    meetings: Misses,
    items: Misses,
    votes: Misses,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Misses {
    n_missed: u32,
    n_all: u32,
}

impl Misses {
    fn count(&mut self, is_missed: bool) {
        self.add(Misses { n_missed: is_missed.into(), n_all: 1 });
    }

    fn add(&mut self, other: Misses) {
        self.n_missed += other.n_missed;
        self.n_all += other.n_all;
    }
}

/// Returns the stages that the requests in the scope of a scenario can enter, each with its body.
pub(crate) fn steps_in_scope(scenario: &Scenario) -> Vec<(&Stage, BodyId)> {
    let mut steps = Vec::new();
    for row in scenario.scope.iter().flat_map(|scope| &scope.rows).filter(|row| row.is_included) {
        for source in scenario.sources.iter().filter(|it| !it.is_attack()) {
            let kind = &scenario.kinds[source.kind.idx()];
            if kind.name != row.kind {
                continue;
            }

            for id in scenario.entered_stages(source, row.band.cost()) {
                let stage = &kind.route[id.idx()];
                if stage.mechanism.asks() != Asks::Nothing {
                    steps.extend(stage.decider.body(source.own_body).map(|body| (stage, body)));
                }
            }
        }
    }
    distinct(steps)
}

/// Returns whether a stage needs a minimum of members to attend or to vote.
pub(crate) fn has_quorum(scenario: &Scenario, stage: &Stage, body: BodyId) -> bool {
    let meets = scenario.bodies[body.idx()].meets.as_ref();
    stage.at_meeting && meets.is_some_and(|it| it.first_quorum_for(stage).is_some())
        || has_quorum_of_votes(stage)
}

fn has_quorum_of_votes(stage: &Stage) -> bool {
    matches!(&stage.mechanism, Mechanism::Vote(vote) if vote.quorum != Quorum::None)
}

impl WatchedRows {
    pub(super) fn of(scenario: &Scenario, runner: &DisputeRunner) -> Result<WatchedRows, Halt> {
        let mut watched = WatchedRows::default();
        let Some(scope) = scenario.scope.as_deref() else { return Ok(watched) };
        let has_attack = scenario.organisation.adversary.is_some();

        if steps_in_scope(scenario)
            .into_iter()
            .any(|(stage, body)| has_quorum(scenario, stage, body))
        {
            let honest = has_attack.then(|| without_attack(scenario)).transpose()?;
            for run in
                watch(honest.as_ref().unwrap_or(scenario), scope, runner.max_replicates, runner)?
            {
                for (forum, calls) in run.calls {
                    let sum = watched.calls.entry(forum).or_default();
                    sum.meetings.add(calls.meetings);
                    sum.items.add(calls.items);
                    sum.votes.add(calls.votes);
                }
            }
        }

        watched.is_attacked = has_attack
            && (scope.is_whole()
                || watch(scenario, scope, N_ATTACKED_RUNS, runner)?
                    .iter()
                    .any(|run| run.is_attacked));
        Ok(watched)
    }

    /// Returns how often a forum lacks a quorum at the first call; `None` if no request came to it.
    pub(crate) fn missed_share(&self, forum: Forum) -> Option<f64> {
        let Calls { meetings, items, votes } = self.calls.get(&forum)?;
        let missed =
            [meetings, items, votes].map(|it| share_of(it.n_missed.into(), it.n_all.into()));
        Some(1.0 - missed.into_iter().flatten().map(|share| 1.0 - share).product::<f64>())
    }
}

fn watch(
    scenario: &Scenario,
    scope: &ReportScope,
    n_runs: u64,
    runner: &DisputeRunner,
) -> Result<Vec<WatchedRows>, Halt> {
    let n_runs = n_runs.min(runner.max_replicates);
    if n_runs == 0 {
        return Ok(Vec::new());
    }

    let new_worker = || {
        let mut worker = Worker::for_metrics(scenario, &[], runner.stop);
        move |replicate: u64| {
            let mut observer = Observer::default();
            worker.run_watched(replicate, &mut |world, events| {
                observer.observe(world, scope, events)
            })?;
            Some(observer.seen)
        }
    };
    let pool = Pool::start(runner.threads, n_runs, scenario.demand.bytes(), runner.stop)?;
    pool.answers(n_runs, new_worker).ok_or(Halt::Interruption)
}

/// Collects `WatchedRows` from the events of one run.
#[derive(Default)]
struct Observer {
    seen: WatchedRows,
    /// The open requests in the scope, each with the forum of its stage.
    waiting: BTreeMap<ProposalId, Forum>,
    /// By body, the tick of its next second call.
    second_calls: BTreeMap<BodyId, u32>,
}

impl Observer {
    fn observe(&mut self, world: &World, scope: &ReportScope, events: &[Event]) {
        let today = world.now().0 - 1;
        // The body whose first call has its quorum, until it comes to a request in the scope.
        let mut sitting = None;

        for event in events {
            match *event {
                Event::StageOpened(proposal, stage) => self.enter(world, scope, proposal, stage),
                Event::Adjourned(body, day) => _ = self.second_calls.insert(body, day),
                Event::Met(body, _, is_quorate) => {
                    let is_first_call = self.second_calls.get(&body) != Some(&today);
                    sitting = (is_first_call && is_quorate).then_some(body);
                    if is_first_call && self.waiting.values().any(|it| *it == (body, true)) {
                        self.calls((body, true)).meetings.count(!is_quorate);
                    }
                }
                Event::Tabled(body, proposal, _) | Event::StageQuorumMissed(body, proposal)
                    if sitting == Some(body) && self.waiting.contains_key(&proposal) =>
                {
                    sitting = None;
                    self.calls((body, true))
                        .items
                        .count(matches!(event, Event::StageQuorumMissed(..)));
                }
                Event::StageEnded(proposal, stage, ending) => {
                    if let Some(forum) = self.waiting.remove(&proposal)
                        && has_quorum_of_votes(&world.route_of(proposal)[stage.idx()])
                    {
                        let is_missed =
                            ending == Ending::Lapse && had_too_few(world, proposal, stage);
                        self.calls(forum).votes.count(is_missed);
                    }
                }
                Event::Decided(proposal, _) => _ = self.waiting.remove(&proposal),
                _ => {}
            }

            if let Event::StageOpened(proposal, _) | Event::Decided(proposal, _) = *event {
                let is_dishonest = world.proposals().diverted()[proposal.idx()] > Money(0);
                self.seen.is_attacked |= is_dishonest && is_in_scope(world, scope, proposal);
            }
        }
    }

    fn calls(&mut self, forum: Forum) -> &mut Calls {
        self.seen.calls.entry(forum).or_default()
    }

    fn enter(&mut self, world: &World, scope: &ReportScope, proposal: ProposalId, id: StageId) {
        let source = &world.scenario().sources[world.proposals().source()[proposal.idx()].idx()];
        if let Some(stage) = world.route_of(proposal).get(id.idx())
            && let Some(body) = stage.decider.body(source.own_body)
            && is_in_scope(world, scope, proposal)
        {
            self.waiting.insert(proposal, (body, stage.at_meeting));
        }
    }
}

fn is_in_scope(world: &World, scope: &ReportScope, proposal: ProposalId) -> bool {
    let kind = &world.scenario().kinds[world.kind_of(proposal).idx()].name;
    let cost = world.proposals().cost()[proposal.idx()];
    scope.rows.iter().any(|row| row.is_included && row.kind == *kind && row.band.contains(cost))
}

/// Returns whether a vote that closed today would have failed with all its ballots in favour.
fn had_too_few(world: &World, proposal: ProposalId, id: StageId) -> bool {
    let mut closings =
        world.closings().iter().filter(|it| (it.proposal, it.stage) == (proposal, id));
    closings.any(|closing| {
        let count = Count { yes: closing.count.cast(), ..Count::default() };
        let facts =
            Facts { count, elapsed: Ticks(u32::MAX), ..Facts::all_spoken(closing.electorate) };
        !closing.expired
            && world.route_of(proposal)[id.idx()].mechanism.verdict(&facts) != Verdict::Pass
    })
}
