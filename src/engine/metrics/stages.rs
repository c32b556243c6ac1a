//! Statistics for each stage of each kind: entries, outcomes and their reasons, duration, and who
//! was decisive.
//!
//! A proposal counts each time that it enters a stage after the warm-up: one that is revised or
//! appealed comes in again, one that is handed to a successor in office does not. An entry that a
//! change of the rules cuts short is not counted, since the proposal enters anew. All numbers are
//! whole, so that their sums over runs are exact in any order.

use crate::event::Event;
use crate::scenario::Scenario;
use crate::world::{Closing, World};
use folkmoot_base::rules::{Asks, Ending, Facts, Stage};
use folkmoot_base::units::{BodyId, ProposalId, StageId, Tick};
use serde::Serialize;

macro_rules! counts {
    ($(#[doc = $doc:literal] $name:ident,)*) => {
        /// The counts of a stage's entries, outcomes and meetings.
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
        pub struct StageCounts {
            $(#[doc = $doc] pub $name: u64,)*
        }

        impl StageCounts {
            /// Name and definition of each count.
            pub const COLUMNS: &[(&str, &str)] = &[$((stringify!($name), $doc.trim_ascii()),)*];

            /// Returns the counts, in the order of `COLUMNS`.
            pub fn values(self) -> impl Iterator<Item = u64> {
                [$(self.$name,)*].into_iter()
            }

            /// Reads the counts in the order of `COLUMNS`; `None` if `values` ends too soon.
            pub fn take(values: &mut impl Iterator<Item = u64>) -> Option<StageCounts> {
                Some(StageCounts { $($name: values.next()?,)* })
            }
        }
    };
}

counts! {
    /// Entries into the step after the warm-up: passed + stopped + lapsed + open. A revision or appeal is a new entry.
    came_in,
    /// Entries of harmful requests (negative true value).
    came_in_harmful,
    /// Entries of good requests (positive true value); a request with a value of exactly 0 is neither good nor harmful.
    came_in_good,
    /// Requests that passed this step; a later step may still stop them.
    passed,
    /// Harmful requests that passed this step.
    passed_harmful,
    /// Good requests that passed this step.
    passed_good,
    /// Requests blocked at this step, or short of ballots that would also have failed with everybody voting; the route determines whether they are then rejected, revised or escalated.
    stopped,
    /// Harmful requests that were blocked at this step.
    stopped_harmful,
    /// Good requests that were blocked at this step.
    stopped_good,
    /// Requests that left this step undecided: nobody voted, or they would have passed if everybody had voted likewise.
    lapsed,
    /// Harmful requests that lapsed at this step.
    lapsed_harmful,
    /// Good requests that lapsed at this step.
    lapsed_good,
    /// Requests still in the step at the end of the run.
    open,
    /// Requests still waiting to enter the step at the end of the run (`at_a_time`, `one_per`); not counted as entries.
    queued,
    /// Lapsed requests that missed the quorum.
    missed_quorum,
    /// Blocked requests that had more votes for than against, but less than the required majority.
    missed_majority,
    /// Lapsed requests that were still undecided when `lapses_after` ran out.
    expired,
    /// Meetings of the deciding body at which a request was waiting in this step.
    meetings,
    /// Meetings that missed their quorum while a request was waiting in this step.
    meetings_inquorate,
    /// Special meetings among `meetings`; a reconvened meeting is not one.
    meetings_special,
}

/// What a stage did in all runs together.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct StageTotals {
    /// Name of the kind of decision.
    pub kind: String,
    /// Name of the stage.
    pub stage: String,
    /// The number of runs that the totals cover.
    pub runs: u64,
    /// The mean days from the stage's opening to its end; `None` if it never ended.
    pub days_mean: Option<f64>,
    /// The number of the stage's endings that would have differed had one member other than the
    /// proposer stayed away; `None` if the rule does not show who was decisive.
    pub turned_by_one: Option<u64>,
    /// The name of the group that was most often decisive in the stage's endings, the first of
    /// equals; `None` if no group was, or the rule does not show it.
    pub top_group: Option<String>,
    /// The number of endings that would have led elsewhere without `top_group`.
    pub turned_by_top_group: Option<u64>,
    /// The stage's entries, outcomes and meetings, summed over the runs.
    #[serde(flatten)]
    pub counts: StageCounts,
}

/// Collects the statistics of every stage during one run. It is kept only on request.
pub struct StageLedger<'s> {
    /// For each kind of decision, the index of its first stage in `statistics`.
    first_row_by_kind: Vec<usize>,
    statistics: Vec<StageStatistics<'s>>,
    /// By proposal, the current stay in a stage; `None` outside a stage, or if the stay began in
    /// the warm-up.
    visits: Vec<Option<StageVisit>>,
    /// By body, the day of the last special meeting that was called.
    special_days: Vec<Option<Tick>>,
}

struct StageStatistics<'s> {
    name: &'s str,
    counts: StageCounts,
    total_ticks: u64,
    n_with_pivotal_member: u64,
    /// The number of endings in which each group was decisive.
    n_pivotal_by_group: Vec<u64>,
    /// For each body, the number of proposals in this stage that wait for the body's meeting.
    agenda_sizes: Vec<u32>,
}

/// One proposal's current stay in a stage, from its entry until the stage ends.
#[derive(Clone, Copy)]
struct StageVisit {
    stage_row: usize,
    entered_at: Tick,
    awaited_body: Option<BodyId>,
    has_pivotal: bool,
    /// The worth with which the proposal was counted on entry.
    worth: f64,
}

impl StageCounts {
    /// Returns the number of entries that have passed, been stopped or lapsed.
    pub fn ended(&self) -> u64 {
        self.passed + self.stopped + self.lapsed
    }

    fn take_back_entry(&mut self, worth: f64) {
        self.came_in -= 1;
        self.came_in_harmful -= u64::from(worth < 0.0);
        self.came_in_good -= u64::from(worth > 0.0);
    }
}

impl StageTotals {
    /// Returns the totals of every stage of every kind, from the sums of [`StageLedger::values`]
    /// over `runs` runs.
    pub fn of(scenario: &Scenario, runs: u64, sums: &[u64]) -> Vec<StageTotals> {
        let stages = scenario
            .all_stages()
            .into_iter()
            .map(|(kind, stage)| (&scenario.kinds[kind.idx()].name, stage));
        let totals = |((kind, stage), sums): ((&String, &Stage), &[u64])| {
            let rule = &stage.mechanism;
            let mut sums = sums.iter().copied();
            let counts = StageCounts::take(&mut sums)?;
            let ticks = sums.next()?;
            let by_one = sums.next()?;

            let reports_pivots =
                rule.tells_who_turned_it() && !rule.is_joint() && rule.asks() != Asks::Nothing;
            let top = scenario
                .groups
                .iter()
                .zip(sums)
                .rev()
                .max_by_key(|(_, n)| *n)
                .filter(|(_, n)| reports_pivots && *n > 0);
            let (top_group, turned_by_top_group) =
                top.map(|(group, n)| (group.name.clone(), n)).unzip();

            let days_mean = (counts.ended() > 0)
                .then(|| ticks as f64 * scenario.clock.days_per_tick() / counts.ended() as f64);
            let kind = kind.clone();
            let stage = stage.name.clone();
            let turned_by_one = reports_pivots.then_some(by_one);
            Some(StageTotals {
                kind,
                stage,
                runs,
                days_mean,
                turned_by_one,
                top_group,
                turned_by_top_group,
                counts,
            })
        };

        stages.zip(sums.chunks(n_values_per_stage(scenario))).filter_map(totals).collect()
    }
}

impl<'s> StageLedger<'s> {
    /// Returns an empty ledger for a run of this scenario.
    pub fn new(scenario: &'s Scenario) -> StageLedger<'s> {
        let account = |stage: &'s Stage| {
            let n_pivotal_by_group = vec![0; scenario.groups.len()];
            let agenda_sizes = vec![0; scenario.bodies.len()];
            StageStatistics {
                name: &stage.name,
                counts: StageCounts::default(),
                total_ticks: 0,
                n_with_pivotal_member: 0,
                n_pivotal_by_group,
                agenda_sizes,
            }
        };

        let mut first_row_by_kind = Vec::new();
        let mut statistics = Vec::new();
        for (kind, stage) in scenario.all_stages() {
            first_row_by_kind.resize(kind.idx() + 1, statistics.len());
            statistics.push(account(stage));
        }

        StageLedger {
            first_row_by_kind,
            statistics,
            special_days: vec![None; scenario.bodies.len()],
            visits: Vec::with_capacity(2 * scenario.demand.proposals() as usize + 64),
        }
    }

    /// Returns the length of [`StageLedger::values`] for a run of this scenario.
    pub fn n_values(scenario: &Scenario) -> usize {
        n_values_per_stage(scenario) * scenario.all_stages().len()
    }

    /// Records the stages and meetings of the tick that has just run. During the warm-up, notes
    /// only the dates of special meetings.
    pub fn observe(&mut self, world: &World) {
        let today = Tick(world.now().0 - 1);
        if today.0 < world.scenario().warm_up.0 {
            world.events().iter().for_each(|event| self.note_call(event));
            return;
        }

        let mut closings = world.closings().iter().zip(world.closing_worths());
        for event in world.events() {
            match *event {
                Event::StageOpened(proposal, stage) => {
                    self.record_opening(world, proposal, stage, today)
                }
                Event::StageEnded(_, _, ending) => {
                    let (closing, worth) = closings.next().expect("every ending has its closing");
                    self.record_closing(world, closing, worth, ending, today);
                }
                Event::Decisive(party, proposal)
                    if world.proposals().proposer()[proposal.idx()] != party =>
                {
                    if let Some(Some(stay)) = self.visits.get_mut(proposal.idx()) {
                        stay.has_pivotal = true;
                    }
                }
                Event::GroupDecisive(group, proposal) => {
                    if let Some(Some(stay)) = self.visits.get(proposal.idx()) {
                        self.statistics[stay.stage_row].n_pivotal_by_group[group.idx()] += 1;
                    }
                }
                Event::Voided(proposal) => self.record_voiding(world, proposal, today),
                Event::Restarted(proposal) => self.forget_entry(proposal),
                Event::MeetingCalled(..) => self.note_call(event),
                Event::Met(body, _, is_quorate) => {
                    let is_special = self.special_days[body.idx()] == Some(today);
                    for account in self
                        .statistics
                        .iter_mut()
                        .filter(|account| account.agenda_sizes[body.idx()] > 0)
                    {
                        account.counts.meetings += 1;
                        account.counts.meetings_special += u64::from(is_special);
                        account.counts.meetings_inquorate += u64::from(!is_quorate);
                    }
                }
                _ => {}
            }
        }
    }

    fn note_call(&mut self, event: &Event) {
        if let Event::MeetingCalled(body, .., day) = *event {
            self.special_days[body.idx()] = Some(Tick(day));
        }
    }

    /// Returns all counts of a finished run as one list, stage by stage.
    pub fn values(mut self, world: &World) -> Vec<u64> {
        self.visits
            .iter()
            .flatten()
            .for_each(|stay| self.statistics[stay.stage_row].counts.open += 1);
        for (proposal, stage) in world.queued() {
            let row = self.stage_row(world, proposal, stage);
            self.statistics[row].counts.queued += 1;
        }
        let values = |own: StageStatistics| {
            own.counts
                .values()
                .chain([own.total_ticks, own.n_with_pivotal_member])
                .chain(own.n_pivotal_by_group)
        };
        self.statistics.into_iter().flat_map(values).collect()
    }

    /// Returns the index of a stage's statistics. Stages of the same kind and name share a row, in
    /// whichever version.
    fn stage_row(&self, world: &World, proposal: ProposalId, stage: StageId) -> usize {
        let first = self.first_row_by_kind[world.kind_of(proposal).idx()];
        let name = &world.route_of(proposal)[stage.idx()].name;
        first
            + self.statistics[first..]
                .iter()
                .position(|row| row.name == name)
                .expect("every stage has a row")
    }

    fn record_opening(&mut self, world: &World, proposal: ProposalId, stage: StageId, today: Tick) {
        let table = world.proposals();
        let at = proposal.idx();
        self.visits.resize(self.visits.len().max(at + 1), None);
        if self.visits[at].is_some() {
            return;
        }

        let source = &world.scenario().sources[table.source()[at].idx()];
        let stage_row = self.stage_row(world, proposal, stage);
        let stage = &world.route_of(proposal)[stage.idx()];
        let StageStatistics { counts, agenda_sizes, .. } = &mut self.statistics[stage_row];
        count_harmful_and_good(
            [&mut counts.came_in, &mut counts.came_in_harmful, &mut counts.came_in_good],
            table.worth()[at],
        );

        let awaited_body = stage.decider.body(source.own_body).filter(|_| stage.at_meeting);
        awaited_body.iter().for_each(|body| agenda_sizes[body.idx()] += 1);
        self.visits[at] = Some(StageVisit {
            stage_row,
            entered_at: today,
            awaited_body,
            has_pivotal: false,
            worth: table.worth()[at],
        });
    }

    fn forget_entry(&mut self, proposal: ProposalId) {
        let Some(stay) = self.visits.get_mut(proposal.idx()).and_then(Option::take) else { return };
        let StageStatistics { counts, agenda_sizes, .. } = &mut self.statistics[stay.stage_row];
        stay.awaited_body.iter().for_each(|body| agenda_sizes[body.idx()] -= 1);
        counts.take_back_entry(stay.worth);
    }

    /// Counts a proposal that becomes void inside a stage as stopped there, unless it entered
    /// during the warm-up.
    fn record_voiding(&mut self, world: &World, proposal: ProposalId, today: Tick) {
        let Some(stay) = self.visits.get_mut(proposal.idx()).and_then(Option::take) else { return };
        let StageStatistics { counts, total_ticks, agenda_sizes, .. } =
            &mut self.statistics[stay.stage_row];
        stay.awaited_body.iter().for_each(|body| agenda_sizes[body.idx()] -= 1);
        *total_ticks += u64::from(today.since(stay.entered_at).0);
        let sums = [&mut counts.stopped, &mut counts.stopped_harmful, &mut counts.stopped_good];
        count_harmful_and_good(sums, world.proposals().worth()[proposal.idx()]);
    }

    fn record_closing(
        &mut self,
        world: &World,
        closing: &Closing,
        worth: &f64,
        ending: Ending,
        today: Tick,
    ) {
        let Closing { proposal, count, electorate, usual_turnout, expired, is_lost, .. } = *closing;
        let Some(stay) = self.visits.get_mut(proposal.idx()).and_then(Option::take) else { return };
        let stage = &world.route_of(proposal)[closing.stage.idx()];
        let StageStatistics { counts, total_ticks, n_with_pivotal_member, agenda_sizes, .. } =
            &mut self.statistics[stay.stage_row];
        stay.awaited_body.iter().for_each(|body| agenda_sizes[body.idx()] -= 1);
        *total_ticks += u64::from(today.since(stay.entered_at).0);
        *n_with_pivotal_member += u64::from(stay.has_pivotal);

        // A proposal that is revised on the day on which it comes in has been counted with the
        // worth of the revision.
        counts.take_back_entry(stay.worth);
        count_harmful_and_good(
            [&mut counts.came_in, &mut counts.came_in_harmful, &mut counts.came_in_good],
            *worth,
        );

        let gap = || {
            stage.mechanism.gap(&Facts { count, usual_turnout, ..Facts::all_spoken(electorate) })
        };
        let is_wanted = count.yes.weight > count.no.weight;
        let sums = match if is_lost { Ending::Block } else { ending } {
            Ending::Pass => {
                [&mut counts.passed, &mut counts.passed_harmful, &mut counts.passed_good]
            }
            Ending::Block => {
                counts.missed_majority += u64::from(is_wanted && gap().is_some());
                [&mut counts.stopped, &mut counts.stopped_harmful, &mut counts.stopped_good]
            }
            Ending::Lapse => {
                let is_short =
                    gap().is_some_and(|gap| gap.among.is_none() && gap.had.weight < gap.needed);
                counts.missed_quorum += u64::from(is_short && !expired);
                counts.expired += u64::from(expired);
                [&mut counts.lapsed, &mut counts.lapsed_harmful, &mut counts.lapsed_good]
            }
        };
        count_harmful_and_good(sums, *worth);
    }
}

/// Returns how many numbers `StageLedger::values` has for each stage: the counts, the total time,
/// the endings in which one member was decisive, and one number for each group.
fn n_values_per_stage(scenario: &Scenario) -> usize {
    StageCounts::COLUMNS.len() + 2 + scenario.groups.len()
}

fn count_harmful_and_good([all, harmful, good]: [&mut u64; 3], worth: f64) {
    *all += 1;
    *harmful += u64::from(worth < 0.0);
    *good += u64::from(worth > 0.0);
}
