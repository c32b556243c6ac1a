//! The record that metrics read: a summary of one run, built as it proceeds.
//!
//! A record reads events and columns after each tick and never touches the run. It is as long as
//! the list of proposals.

use super::accountability::SanctionsRecord;
use super::evolution::EvolutionRecord;
use super::formal_power_record::FormalPowerRecord;
use super::funding::FundingRecord;
use super::habits::HabitCounts;
use super::payoffs::PayoffRecord;
use super::quorum::QuorumRecord;
use super::role_counts::reports_parts;
use super::standstill::Impasse;
use super::{
    CountedPeriod, Groups, History, MemberRecord, Pull, PutOffTime, Weights, id, is_formal_power,
};
use crate::event::{Event, Outcome};
use crate::reuse::ReusableBuffer;
use crate::scenario::{Pays, Scenario};
use crate::world::{Treasury, World};
use folkmoot_base::rules::Ending;
use folkmoot_base::units::{Money, ProposalId, Tick, Ticks, share_of};

/// Collects the events and state of one run, from which the metrics are computed. Call
/// [`Recorder::observe`] after every tick.
#[derive(Clone, Debug)]
pub struct Recorder<'s> {
    /// The scenario that is being run.
    pub scenario: &'s Scenario,
    /// The first tick after the warm-up, from which metrics count.
    pub warm_up: Tick,
    /// The duration of the longest way through each kind's route, in any version of the rules.
    max_route_ticks_by_kind: Vec<Ticks>,
    /// The period in which the requests of each kind are counted.
    pub(super) periods: Vec<CountedPeriod>,
    /// Every proposal submitted so far, in order of submission.
    pub histories: Vec<History>,
    /// The indices in `histories` of the proposals decided after the warm-up, in order of decision.
    decided_rows: Vec<u32>,
    /// The indices in `histories` of the proposals completed after the warm-up, in order of
    /// completion.
    completed_rows: Vec<u32>,
    /// Decisions after the warm-up, by kind.
    pub n_decisions_of: Vec<u32>,
    /// Decisions after the warm-up on the cells' own honest proposals.
    pub(super) n_cell_decisions: u32,
    /// The decisions in `n_cell_decisions` that the cell took alone.
    pub(super) n_cell_decisions_alone: u32,
    /// The proposals that a locked stage refused automatically after the warm-up. They do not count
    /// as decisions.
    n_automatic_rejections: u32,
    /// Whether locked stages stopped some proposals at the last reporting date, and whether they
    /// stopped all. A locked stage can pass nothing, even if all its members agree.
    pub locked: (bool, bool),
    pub(super) impasse: Impasse,
    /// The record of the members and the money.
    pub society: MemberRecord,
    pub(super) funding: FundingRecord,
    pub(super) payoffs: PayoffRecord,
    pub(super) quorums: QuorumRecord,
    pub(super) sanctions: SanctionsRecord,
    pub(super) evolution: EvolutionRecord,
    /// The counts that are compared with stated facts; `None` unless the scenario has any.
    pub(super) habits: Option<HabitCounts<'s>>,
    evolves: bool,
    detail: Detail,
    pub(super) formal_power: FormalPowerRecord,
    /// The records of the groups.
    pub groups: Groups,
    /// The distribution of voting weight and power on the main route, on which most money is
    /// requested.
    pub weights: Weights,
    /// How far the lead funder shifts the organisation's direction.
    pub pull: Pull,
    /// The moment after the last tick observed.
    pub now: Tick,
    /// The number of open proposals, summed over the ticks of the current reporting period, and the
    /// number of those ticks.
    period_backlog_sum_ticks: (f64, f64),
    is_new_report_period: bool,
    backlog_sum: f64,
    /// Hours spent on reading, meeting, voting and judging after the warm-up.
    pub governing_hours: f64,
    /// Person-days that cells could have worked after the warm-up.
    pub capacity: f64,
    /// Person-days after the warm-up that cells left unused while a proposal of theirs waited for
    /// approval.
    pub idle: f64,
    /// What has come of the requests; `None` until the run has been followed up.
    pub(super) returns: Option<super::follow_up::Returns>,
}

/// The optional parts of a record.
#[derive(Clone, Copy, Debug)]
struct Detail {
    /// Whether members and money are recorded at every reporting date, and not only at the last.
    every_date: bool,
    /// Whether the daily means that [`DAILY_MEANS`] read are recorded.
    daily_means: bool,
}

/// The metrics that average positions or motivation over every tick.
const DAILY_MEANS: [&str; 3] = [id::PURPOSE_DISTANCE, id::MOTIVATION, id::CELL_DRIFT];

fn is_unaffordable(world: &World, proposal: ProposalId) -> bool {
    world.proposals().payer_stakes()[proposal.idx()] >= 1.0
        && !world.proposals().adversary()[proposal.idx()]
}

fn is_risky(world: &World, proposal: ProposalId) -> bool {
    let table = world.proposals();
    let at = proposal.idx();
    table.risk()[at] > world.scenario().sources[table.source()[at].idx()].risk.median()
}

impl<'s> Recorder<'s> {
    /// Returns an empty record for runs of this scenario.
    pub fn new(scenario: &'s Scenario) -> Recorder<'s> {
        Recorder {
            funding: FundingRecord::new(scenario),
            periods: CountedPeriod::of_kinds(scenario),
            ..Recorder::with_weights(Weights::new(scenario), scenario)
        }
    }

    /// Returns a faster record from which only the metrics of these ids may be read, and only after
    /// the last tick.
    pub fn for_final_values<'i>(
        scenario: &'s Scenario,
        mut ids: impl Iterator<Item = &'i str> + Clone,
    ) -> Recorder<'s> {
        let detail = Detail {
            every_date: false,
            daily_means: ids.clone().any(|id| DAILY_MEANS.contains(&id)),
        };
        let record = Recorder { detail, ..Recorder::new(scenario) };
        if ids.any(is_formal_power) { record } else { record.without_formal_power() }
    }

    /// Turns off the metrics of formal power, which are the most expensive to compute.
    #[must_use]
    pub fn without_formal_power(mut self) -> Recorder<'s> {
        self.formal_power.is_skipped = true;
        self
    }

    /// Clears the record for another run of the scenario. Cached voting games are kept.
    pub fn reset(&mut self) {
        self.weights.reset();
        self.formal_power.reset();
        let weights = std::mem::take(&mut self.weights);
        let formal_power = std::mem::take(&mut self.formal_power);
        let histories = self.histories.emptied();
        let decided_rows = self.decided_rows.emptied();
        let completed_rows = self.completed_rows.emptied();
        *self = Recorder {
            histories,
            decided_rows,
            completed_rows,
            formal_power,
            funding: self.funding.emptied(),
            payoffs: self.payoffs.emptied(),
            detail: self.detail,
            periods: std::mem::take(&mut self.periods),
            ..Recorder::with_weights(weights, self.scenario)
        };
    }

    fn with_weights(weights: Weights, scenario: &'s Scenario) -> Recorder<'s> {
        let longest_route = |kind: usize| {
            scenario
                .all_versions()
                .map(|(.., rules)| rules.longest_route(&rules.kinds[kind]))
                .max()
                .unwrap_or_default()
        };

        Recorder {
            scenario,
            warm_up: Tick(0) + scenario.warm_up,
            max_route_ticks_by_kind: (0..scenario.kinds.len()).map(longest_route).collect(),
            periods: Vec::new(),
            histories: Vec::new(),
            decided_rows: Vec::new(),
            n_cell_decisions: 0,
            n_cell_decisions_alone: 0,
            completed_rows: Vec::new(),
            n_decisions_of: vec![0; scenario.kinds.len()],
            n_automatic_rejections: 0,
            locked: (false, false),
            impasse: Impasse::default(),
            society: MemberRecord::default(),
            funding: FundingRecord::default(),
            payoffs: PayoffRecord::default(),
            quorums: QuorumRecord::new(scenario.bodies.len()),
            sanctions: SanctionsRecord::default(),
            evolution: EvolutionRecord::new(scenario),
            habits: (!scenario.facts.is_empty()).then(|| HabitCounts::of_all_decisions(scenario)),
            evolves: scenario.evolves(),
            detail: Detail { every_date: true, daily_means: true },
            formal_power: FormalPowerRecord::default(),
            groups: Groups::new(scenario),
            weights,
            pull: Pull::default(),
            now: Tick(0),
            period_backlog_sum_ticks: (0.0, 0.0),
            is_new_report_period: false,
            backlog_sum: 0.0,
            governing_hours: 0.0,
            capacity: 0.0,
            idle: 0.0,
            returns: None,
        }
    }

    /// Records the events and the state of the tick that has just run.
    pub fn observe(&mut self, world: &World, events: &[Event]) {
        let now = self.now;
        let counts = now >= self.warm_up;

        world
            .decisive_groups_in_joint_ballots()
            .iter()
            .for_each(|(group, proposal)| self.groups.swung.note(group.idx(), *proposal));
        for event in events {
            self.record_event(world, event, now);
            self.society.take_in(world, event, now, counts);
            self.sanctions.take_in(world, event, now, counts);
            self.groups.take_in(world, event, counts);
        }

        self.quorums.end_tick();
        self.funding.observe(world, now);
        if self.evolves {
            self.evolution.observe(world, events, now, counts);
        }
        if let Some(habits) = &mut self.habits {
            habits.observe(world, events);
        }

        self.now = now + Ticks(1);
        if self.now == self.warm_up {
            self.groups.end_warm_up(world);
            self.society.end_warm_up(world);
        }
        self.society.observe(world, counts && self.detail.daily_means);
        self.formal_power.observe(world, counts);

        if std::mem::take(&mut self.is_new_report_period) {
            self.period_backlog_sum_ticks = (0.0, 0.0);
        }
        if self.now.0 >= self.scenario.horizon.0
            || self.now.0.is_multiple_of(self.scenario.report_every.0.max(1))
        {
            if self.detail.every_date || self.now.0 >= self.scenario.horizon.0 {
                self.locked = world.locked();
                self.impasse = Impasse::of(world);
                self.society.take_stock(world, counts);
                self.groups.take_stock(world, counts);
            } else {
                self.society.note_dependency(world, counts);
                self.groups.note_dependency(world, counts);
            }
            self.funding.take_stock(world);
            self.weights.take_stock(world.rules(), world);
            if self.evolves {
                self.evolution.take_stock(world);
            }
            self.is_new_report_period = true;
        }

        let backlog = world.n_open() as f64;
        self.period_backlog_sum_ticks.0 += backlog;
        self.period_backlog_sum_ticks.1 += 1.0;
        if counts {
            self.sanctions.observe(world);
            self.backlog_sum += backlog;
            self.governing_hours += world.governance_hours();
            for team in world.teams().iter().filter(|team| team.is_open) {
                self.capacity += team.capacity;
                if team.waiting > 0 {
                    self.idle += team.unused;
                }
            }
        }
    }

    /// Returns the growth of a running total of the treasury since the warm-up, in major units.
    pub(super) fn since_warm_up(&self, total: fn(&Treasury) -> Money) -> f64 {
        if self.now < self.warm_up {
            return 0.0;
        }

        let before = self.society.pool_at_warm_up.as_ref().map_or(Money(0), total);
        Money(total(&self.society.pool).0.saturating_sub(before.0)).major()
    }

    /// Records the lead funder's pull against `twin`, the same replicate without deference to
    /// funders. Call it after [`Recorder::observe`]. Does nothing during the warm-up.
    pub fn observe_twin(&mut self, world: &World, twin: &World) {
        if self.now > self.warm_up {
            self.pull.observe(world, twin);
        }
    }

    fn record_event(&mut self, world: &World, event: &Event, now: Tick) {
        if let Some(proposal) = PutOffTime::concerned_by(event) {
            self.histories[proposal.idx()].put_off.take_in(event, now);
        }

        match *event {
            Event::Submitted(proposal) => self.record_submission(world, proposal, now),
            Event::StageEnded(proposal, stage, Ending::Block) => {
                let source = world.proposals().source()[proposal.idx()];
                let row = world.stage_row_of(proposal, stage);
                let others = world
                    .seats()
                    .row(row)
                    .body
                    .is_some_and(|body| body != self.scenario.sources[source.idx()].own_body);
                self.histories[proposal.idx()].intervened |= others;
            }
            Event::Decided(proposal, outcome) => {
                let history = &mut self.histories[proposal.idx()];
                history.outcome = Some(outcome);
                // A proposal with a half-life is worth less once it is funded.
                history.worth = world.proposals().worth()[proposal.idx()];
                history.unaffordable = is_unaffordable(world, proposal);
                history.local = world.proposals().local()[proposal.idx()];

                let mut closings = world.closings().iter().rev();
                if history.stopped()
                    && closings
                        .find(|closing| closing.proposal == proposal)
                        .is_some_and(|closing| closing.locked)
                {
                    self.n_automatic_rejections += u32::from(now >= self.warm_up);
                    return;
                }

                history.decided = Some(now);
                if now >= self.warm_up {
                    self.n_decisions_of[history.kind.idx()] += 1;
                    self.decided_rows.push(proposal.0);
                    let source =
                        &self.scenario.sources[world.proposals().source()[proposal.idx()].idx()];
                    if source.cell().is_some()
                        && source.own_body == source.body
                        && !history.adversary
                        && !history.is_motion
                    {
                        self.n_cell_decisions += 1;
                        self.n_cell_decisions_alone += u32::from(history.local);
                    }
                }

                self.record_purchase(world, proposal, now);
            }
            Event::Met(..)
            | Event::Adjourned(..)
            | Event::StageQuorumMissed(..)
            | Event::Tabled(..)
            | Event::Judged(..)
            | Event::AuditOrdered(_)
                if now >= self.warm_up =>
            {
                self.quorums.take_in(world, event);
            }
            Event::Revised(proposal) => {
                let history = &mut self.histories[proposal.idx()];
                history.worth = world.proposals().worth()[proposal.idx()];
                history.risky = is_risky(world, proposal);
            }
            Event::OverLimit(proposal, _) => {
                // A limit that acts only after the decision leaves the proposal unfunded.
                let outcome = world.proposals().outcome()[proposal.idx()];
                self.histories[proposal.idx()].is_barred = outcome == Some(Outcome::Rejected);
            }
            Event::Restarted(proposal) => self.histories[proposal.idx()].restarted = true,
            Event::Released(proposal, _) => self.record_purchase(world, proposal, now),
            Event::Cancelled(proposal, _) => {
                let table = world.proposals();
                let at = proposal.idx();
                let withheld = share_of(table.withheld()[at].major(), table.cost()[at].major());
                self.histories[at].withheld_share = withheld.unwrap_or(0.0);
                self.record_purchase(world, proposal, now);
            }
            Event::Completed(proposal, _) => self.record_completion(world, proposal, now),
            _ => {}
        }
    }

    fn record_submission(&mut self, world: &World, proposal: ProposalId, now: Tick) {
        let table = world.proposals();
        let at = proposal.idx();
        let rules = self.scenario.version(table.version()[at]);
        let source = &rules.sources[table.source()[at].idx()];
        let pays = source.pays != Pays::Nothing;
        self.histories.push(History {
            asked: if pays { table.cost()[at].major() } else { 0.0 },
            cost: table.cost()[at],
            is_refill: source.pays == Pays::Budgets || source.refills.is_some(),
            kind: world.kind_of(proposal),
            submitted: now,
            preparation: table.preparation()[at],
            put_off: PutOffTime::default(),
            decided: None,
            completed: None,
            outcome: None,
            worth: table.worth()[at],
            size: self.scenario.value.in_unit(table.size()[at]),
            risky: is_risky(world, proposal),
            adversary: table.adversary()[at],
            local: true,
            intervened: false,
            is_motion: table.subject()[at].is_some(),
            unaffordable: is_unaffordable(world, proposal),
            restarted: false,
            is_barred: false,
            withheld_share: 0.0,
            diverts: table.diverted()[at] > Money(0),
        });
    }

    /// Records a purchase as completed if its last instalment was paid today, or a review stopped
    /// it.
    fn record_purchase(&mut self, world: &World, proposal: ProposalId, now: Tick) {
        let table = world.proposals();
        let at = proposal.idx();
        let pays =
            || self.scenario.version(table.version()[at]).sources[table.source()[at].idx()].pays;
        if table.completed()[at] == now && pays() == Pays::AtOnce {
            self.record_completion(world, proposal, now);
        }
    }

    fn record_completion(&mut self, world: &World, proposal: ProposalId, now: Tick) {
        let history = &mut self.histories[proposal.idx()];
        let is_new = history.completed.replace(now).is_none();
        if now >= self.warm_up {
            if is_new {
                self.payoffs.add(world, proposal, history);
            }
            self.completed_rows.push(proposal.0);
        }
    }

    /// Returns the proposals submitted after the warm-up.
    pub fn after_warm_up(&self) -> impl Iterator<Item = &History> {
        self.histories.iter().filter(|history| history.submitted >= self.warm_up)
    }

    /// Returns the proposals submitted after the warm-up and early enough for the longest way
    /// through their route, whether or not they are decided. The metrics of decision quality count
    /// only these, or else slow rules would look safe.
    pub fn settled(&self) -> impl Iterator<Item = &History> {
        self.after_warm_up().filter(|history| self.is_past_route(history))
    }

    /// Returns whether a proposal has had the time for the longest way through its route.
    pub(super) fn is_past_route(&self, history: &History) -> bool {
        history.submitted + self.longest_route(history) <= self.now
    }

    /// Returns the time for the longest way through the route of a proposal, without queues.
    pub(super) fn longest_route(&self, history: &History) -> Ticks {
        self.max_route_ticks_by_kind[history.kind.idx()]
    }

    /// Returns the proposals decided after the warm-up, except those that a locked stage refused
    /// automatically.
    pub fn decisions(&self) -> impl Iterator<Item = &History> {
        self.histories.iter().filter(|history| history.decided.is_some_and(|at| at >= self.warm_up))
    }

    /// Returns the number of decisions after the warm-up.
    pub fn n_decisions(&self) -> f64 {
        self.decided_rows.len() as f64
    }

    /// Returns `part` as a share of the proposals decided or automatically refused after the
    /// warm-up. Returns `None` without any, or if the rules do not show who was decisive, because
    /// proposals are only decided jointly.
    pub fn share_of_decisions(&self, part: u32) -> Option<f64> {
        self.mean_per_closed_proposal(f64::from(part)).filter(|_| reports_parts(self.scenario))
    }

    /// Divides `total` by the number of decisions and automatic refusals after the warm-up; `None`
    /// without any. The refusals count because members take part in their stages too.
    pub(super) fn mean_per_closed_proposal(&self, total: f64) -> Option<f64> {
        share_of(total, self.n_decisions() + f64::from(self.n_automatic_rejections))
    }

    /// Divides `total` like `mean_per_closed_proposal`, but leaves out the proposals that a cap
    /// barred, on which nobody spends any time.
    pub(super) fn mean_per_considered_proposal(&self, total: f64) -> Option<f64> {
        let n_barred = self.decisions().filter(|history| history.is_barred).count() as f64;
        share_of(total, self.n_decisions() - n_barred + f64::from(self.n_automatic_rejections))
    }

    /// Returns the decisions of the last `days` days, after the warm-up, latest first.
    pub fn decided_lately(&self, days: f64) -> impl Iterator<Item = &History> {
        let lately =
            move |at: Option<Tick>| at.is_some_and(|at| self.days_between(at, self.now) <= days);
        self.decided_rows
            .iter()
            .rev()
            .map(|row| &self.histories[*row as usize])
            .take_while(move |l| lately(l.decided))
    }

    /// Returns the work completed in the last `days` days, after the warm-up, latest first.
    pub fn completed_lately(&self, days: f64) -> impl Iterator<Item = &History> {
        let lately =
            move |at: Option<Tick>| at.is_some_and(|at| self.days_between(at, self.now) <= days);
        self.completed_rows
            .iter()
            .rev()
            .map(|row| &self.histories[*row as usize])
            .take_while(move |l| lately(l.completed))
    }

    /// Returns the days observed after the warm-up.
    pub fn days(&self) -> f64 {
        self.scenario.clock.days(self.now.since(self.warm_up))
    }

    /// Returns the days between two ticks.
    pub fn days_between(&self, from: Tick, to: Tick) -> f64 {
        self.scenario.clock.days(to.since(from))
    }

    /// Returns the mean number of open proposals over the latest reporting period. A count on the
    /// reporting date alone would fall in step with meetings.
    pub fn backlog_lately(&self) -> Option<f64> {
        share_of(self.period_backlog_sum_ticks.0, self.period_backlog_sum_ticks.1)
    }

    /// Returns the mean number of open proposals after the warm-up.
    pub fn mean_backlog(&self) -> Option<f64> {
        share_of(self.backlog_sum, f64::from(self.now.since(self.warm_up).0))
    }
}
