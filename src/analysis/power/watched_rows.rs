//! Watches the rows in the scope of a report for what no metric has: quorums that are missed at
//! the first call, the turnout of each body, each team's unpaid requests, and whether the
//! scenario's attack takes those rows at all.

use super::put_off::{PutOff, PutOffObserver, row_in_scope};
use super::{DisputeRunner, KeptRuns};
use folkmoot_base::format::distinct;
use folkmoot_base::rules::election::Venue;
use folkmoot_base::rules::quorum::Quorum;
use folkmoot_base::rules::{Asks, Count, Ending, Facts, Mechanism, Stage, Verdict};
use folkmoot_base::units::{BodyId, Money, ProposalId, StageId, Ticks, share_of};
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::metrics::report_scope::ReportScope;
use folkmoot_engine::scenario::{Body, Cell, Pays, Scenario};
use folkmoot_engine::world::World;
use folkmoot_runs::command_line::without_attack;
use folkmoot_runs::variants::Halt;
use folkmoot_runs::{Pool, Worker};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The number of runs in which the attack is followed.
const N_ATTACKED_RUNS: u64 = 5;

/// The most honest runs that are watched. They tell a share of meetings to a few points.
const MAX_HONEST_RUNS: u64 = 40;

/// A body, and whether it decides at a meeting or in writing.
pub(crate) type Forum = (BodyId, bool);

/// The missed quorums and the attacks that some runs of one rule set showed on the rows in scope.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct WatchedRows {
    /// The rows that were watched.
    pub(super) scope: Option<Arc<ReportScope>>,
    calls: BTreeMap<Forum, Calls>,
    /// By the body of the team that asks, the approved requests that went unpaid.
    unpaid: BTreeMap<BodyId, Misses>,
    /// By the body that is elected at a meeting, the attempts that lacked the quorum.
    elections: BTreeMap<BodyId, Misses>,
    pub(super) put_off: PutOff,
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
    /// The requests that lapsed because none of their votes had a quorum, of all that came to one.
    lapses: Misses,
    /// The seats that cast no ballot, of all in the votes.
    seats: Misses,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Misses {
    n_missed: u64,
    n_all: u64,
}

impl Misses {
    fn count(&mut self, is_missed: bool) {
        self.add(Misses { n_missed: is_missed.into(), n_all: 1 });
    }

    fn add(&mut self, other: Misses) {
        self.n_missed += other.n_missed;
        self.n_all += other.n_all;
    }

    fn share(self) -> Option<f64> {
        share_of(self.n_missed as f64, self.n_all as f64)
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

/// Returns the bodies whose written votes in the scope have other periods under some rule set.
pub(crate) fn bodies_with_changed_period<'s>(sets: &[&'s Scenario]) -> Vec<&'s str> {
    let periods_in = |set: &&'s Scenario| {
        let mut periods = Vec::new();
        for (stage, body) in steps_in_scope(set).into_iter().filter(|it| !it.0.at_meeting) {
            if let Mechanism::Vote(vote) = &stage.mechanism {
                let days = vote.period.map(|period| set.clock.days(period));
                periods.push((set.bodies[body.idx()].name.as_str(), &stage.name, days));
            }
        }
        periods
    };
    let all: Vec<_> = sets.iter().flat_map(periods_in).collect();

    let differs = |own: &&(&str, &String, Option<f64>)| {
        all.iter().any(|other| (other.0, other.1) == (own.0, own.1) && other.2 != own.2)
    };
    distinct(all.iter().filter(differs).map(|it| it.0))
}

/// Returns whether there are several teams, and a team's limit, wallet or budget differs.
pub(crate) fn do_teams_means_differ(sets: &[&Scenario]) -> bool {
    let means = |set: &Scenario| {
        // Equal budgets or wallets for all teams shift no money among them.
        let fund = |it: &Cell| (it.budget, set.bodies[it.body.idx()].wallet);
        let are_equal = set.cells.iter().all(|it| fund(it) == fund(&set.cells[0]));
        let of_cell = |it: &Cell| (it.limit, if are_equal { (None, None) } else { fund(it) });

        let has_any = |it: &&Cell| of_cell(it) != (None, (None, None));
        set.cells
            .iter()
            .filter(has_any)
            .map(|it| (it.name.clone(), of_cell(it)))
            .collect::<BTreeMap<_, _>>()
    };
    sets.iter().any(|set| set.cells.len() > 1 && means(set) != means(sets[0]))
}

/// Returns the bodies that are elected at a meeting with a quorum, each with its electors.
pub(crate) fn elections_with_quorum(scenario: &Scenario) -> impl Iterator<Item = (&Body, &Body)> {
    scenario.bodies.iter().filter_map(|body| {
        let election = body.elected.as_ref().filter(|it| it.at == Some(Venue::Meeting))?;
        let electors = &scenario.bodies[election.by.idx()];
        let quorum = electors.meets.as_ref()?.first_quorum()?;
        (!quorum.is_nominal()).then_some((body, electors))
    })
}

fn may_put_off(stage: &Stage) -> bool {
    stage.at_meeting || stage.at_a_time.is_some() || stage.one_per.is_some()
}

fn has_quorum_of_votes(stage: &Stage) -> bool {
    matches!(&stage.mechanism, Mechanism::Vote(vote) if vote.quorum != Quorum::None)
}

/// What a report needs of the watched runs of a rule set.
#[derive(PartialEq)]
pub(super) struct Watch {
    scope: Arc<ReportScope>,
    /// Whether quorums, days put off, turnout or the teams' unpaid requests are reported.
    counts_misses: bool,
    n_runs: u64,
}

impl KeptRuns {
    /// Watches one of some rule sets, as far as a report on them needs that and it is not kept.
    pub(super) fn watch(
        &mut self,
        scenario: &Scenario,
        sets: &[&Scenario],
        runner: &DisputeRunner,
    ) -> Result<WatchedRows, Halt> {
        let Some(scope) = scenario.scope.clone() else { return Ok(WatchedRows::default()) };
        let mut steps = steps_in_scope(scenario).into_iter();
        let counts_misses = steps
            .any(|(stage, body)| has_quorum(scenario, stage, body) || may_put_off(stage))
            || elections_with_quorum(scenario).next().is_some()
            || !bodies_with_changed_period(sets).is_empty()
            || do_teams_means_differ(sets);

        let wanted =
            Watch { scope, counts_misses, n_runs: runner.replicates.n.min(MAX_HONEST_RUNS) };
        if let Some((_, watched)) = self.watched.iter().find(|(known, _)| *known == wanted) {
            return Ok(watched.clone());
        }
        let watched = WatchedRows::of(scenario, &wanted, runner)?;
        self.watched.push((wanted, watched.clone()));
        Ok(watched)
    }
}

impl WatchedRows {
    fn of(scenario: &Scenario, wanted: &Watch, runner: &DisputeRunner) -> Result<Self, Halt> {
        let mut watched =
            WatchedRows { scope: Some(wanted.scope.clone()), ..WatchedRows::default() };
        let scope = &*wanted.scope;
        let has_attack = scenario.organisation.adversary.is_some();

        if wanted.counts_misses {
            let honest = has_attack.then(|| without_attack(scenario)).transpose()?;
            for run in watch(honest.as_ref().unwrap_or(scenario), scope, wanted.n_runs, runner)? {
                for (forum, calls) in run.calls {
                    let sum = watched.calls.entry(forum).or_default();
                    sum.meetings.add(calls.meetings);
                    sum.items.add(calls.items);
                    sum.votes.add(calls.votes);
                    sum.lapses.add(calls.lapses);
                    sum.seats.add(calls.seats);
                }
                watched.put_off.add(&run.put_off);
                for (body, misses) in run.elections {
                    watched.elections.entry(body).or_default().add(misses);
                }
                for (team, unpaid) in run.unpaid {
                    watched.unpaid.entry(team).or_default().add(unpaid);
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
        let Calls { meetings, items, votes, .. } = self.calls.get(&forum)?;
        let missed = [meetings, items, votes].map(|it| it.share());
        Some(1.0 - missed.into_iter().flatten().map(|share| 1.0 - share).product::<f64>())
    }

    /// Returns the share of the requests before a forum that lack a quorum in any later vote too.
    pub(crate) fn lapsed_share(&self, forum: Forum) -> Option<f64> {
        self.calls.get(&forum)?.lapses.share()
    }

    /// Returns the share of a forum's members who cast a ballot.
    pub(crate) fn turnout(&self, forum: Forum) -> Option<f64> {
        Some(1.0 - self.calls.get(&forum)?.seats.share()?)
    }

    /// Returns the share of the meetings that were to elect a body, and lacked their quorum.
    pub(crate) fn postponed_share(&self, elected: BodyId) -> Option<f64> {
        self.elections.get(&elected)?.share()
    }

    /// Returns the share of a team's approved requests that go unpaid.
    pub(crate) fn unpaid_share(&self, team: BodyId) -> Option<f64> {
        self.unpaid.get(&team)?.share()
    }
}

fn watch(
    scenario: &Scenario,
    scope: &ReportScope,
    n_runs: u64,
    runner: &DisputeRunner,
) -> Result<Vec<WatchedRows>, Halt> {
    let n_runs = n_runs.min(runner.replicates.n);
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
    /// The stage of each open request's first vote in a forum.
    first_votes: BTreeMap<(ProposalId, Forum), StageId>,
    /// The open requests whose latest vote lacked its quorum, as did their first in a forum.
    short_of_quorum: BTreeSet<(ProposalId, Forum)>,
    /// By body, the tick of its next second call.
    second_calls: BTreeMap<BodyId, u32>,
    put_off: PutOffObserver,
}

impl Observer {
    fn observe(&mut self, world: &World, scope: &ReportScope, events: &[Event]) {
        let today = world.now().0 - 1;
        // The body whose first call has its quorum, until it comes to a request in the scope.
        let mut sitting = None;

        self.put_off.observe(&mut self.seen.put_off, world, scope, events);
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
                    if let Some(forum) = self.waiting.remove(&proposal) {
                        self.count_vote(world, (proposal, forum), stage, ending);
                    }
                }
                Event::Decided(proposal, outcome) => self.count_outcome(world, proposal, outcome),
                // The founding election needs no quorum.
                Event::ElectionHeld(body, ..) | Event::ElectionPostponed(body, ..) if today > 0 => {
                    let is_missed = matches!(event, Event::ElectionPostponed(..));
                    self.seen.elections.entry(body).or_default().count(is_missed);
                }
                _ => {}
            }

            if let Event::StageOpened(proposal, _) | Event::Decided(proposal, _) = *event {
                let is_dishonest = world.proposals().diverted()[proposal.idx()] > Money(0);
                self.seen.is_attacked |= is_dishonest && is_in_scope(world, scope, proposal);
            }
        }
    }

    /// Counts the end of a stage, unless it is a request's second vote in that forum.
    fn count_vote(&mut self, world: &World, key: (ProposalId, Forum), id: StageId, ending: Ending) {
        let (proposal, forum) = key;
        let stage = &world.route_of(proposal)[id.idx()];
        if stage.mechanism.asks() != Asks::Ballot {
            return;
        }

        let is_short = has_quorum_of_votes(stage)
            && ending == Ending::Lapse
            && had_too_few(world, proposal, id);
        if !is_short {
            self.short_of_quorum.retain(|(own, _)| *own != proposal);
        }
        if *self.first_votes.entry(key).or_insert(id) != id {
            return;
        }

        if is_short {
            self.short_of_quorum.insert(key);
        }
        if has_quorum_of_votes(stage) {
            self.calls(forum).votes.count(is_short);
        }
        for closing in
            world.closings().iter().filter(|it| (it.proposal, it.stage) == (proposal, id))
        {
            let n_all = u64::from(closing.electorate.seats);
            let n_missed = n_all.saturating_sub(closing.count.cast().seats.into());
            self.calls(forum).seats.add(Misses { n_missed, n_all });
        }
    }

    fn count_outcome(&mut self, world: &World, proposal: ProposalId, outcome: Outcome) {
        self.waiting.remove(&proposal);

        // A lost vote counts as a rejection, but may have had no quorum either.
        let is_lost = world.closings().iter().any(|it| it.proposal == proposal && it.is_lost);
        let has_lapsed = outcome == Outcome::Lapsed || outcome == Outcome::Rejected && is_lost;
        for key in self.first_votes.keys().filter(|(own, _)| *own == proposal) {
            let is_missed = self.short_of_quorum.remove(key) && has_lapsed;
            self.seen.calls.entry(key.1).or_default().lapses.count(is_missed);
        }
        self.first_votes.retain(|(own, _), _| *own != proposal);

        let source = &world.scenario().sources[world.proposals().source()[proposal.idx()].idx()];
        if source.pays != Pays::Nothing && matches!(outcome, Outcome::Executed | Outcome::Unfunded)
        {
            self.seen.unpaid.entry(source.body).or_default().count(outcome == Outcome::Unfunded);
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
    row_in_scope(world, scope, proposal).is_some()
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
