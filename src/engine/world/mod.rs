//! The state of a run, in columns. Only this module writes them; others read slices.
//!
//! Each part of [`World`], new ones included, has private fields that only the file defining its type can write.
//!
//! The subfolders are `members` (traits, seats, exits), `attention` (reading, meetings), `decisions` (proposals, stages),
//! `money` (treasury, payments, stakes), `work` (cells, position), `evolution` (changes of the rules) and `adversary` (attacks, capture). All files share:
//!
//! ```text
//!  parties    the members                      states     each open proposal's stage and readers
//!  proposals  every proposal ever submitted    fresh      who may act today
//!  events     what has happened today
//! ```
//!
//! Also shared are the public fields of a [`Team`], and the `ReadSchedule`, which `independent_readers` uses.
//!
//! Readers outside get `&World`; agents get a [`View`], which hides the truth.
//!
#![doc = include_str!("../description/entities.md")]

mod actions;
mod adversary;
mod attention;
mod build;
mod columns;
mod decisions;
mod election_view;
mod evolution;
mod features;
mod invariants;
mod members;
mod money;
mod view;
mod work;

pub use actions::Intent;
pub use adversary::Ledger;
pub use decisions::motions::Subject;
pub use decisions::objection_rulings::Hearing;
pub use decisions::participation::Closing;
pub use decisions::proposals::Proposals;
pub use decisions::slot::Slot;
pub use decisions::submission::Idea;
pub(crate) use features::Features;
pub use invariants::Breach;
pub use members::ideal_points::Ideals;
pub use members::member_table::{Judging, Parties};
pub use members::seats::{Seats, StageRow};
pub use money::treasury::{Funder, Treasury};
pub use view::{Crowd, Evidence, Matter, Sight, View};
pub use work::cells::Team;

use crate::event::Event;
use crate::scenario::{Length, Scenario, Source};
use folkmoot_base::dice::{Dice, Key, Purpose};
use folkmoot_base::rules::Route;
use folkmoot_base::units::{KindId, PartyId, Point, ProposalId, StageId, Tick, VersionId};

/// The state of a run: members, seats, proposals, money and work.
pub struct World<'s> {
    // The run: written in this file only, but for the version in force.
    /// What is run, with all its versions.
    root: &'s Scenario,
    /// The version in force.
    scenario: &'s Scenario,
    version: VersionId,
    /// Whether rules or members can change.
    evolves: bool,
    features: Features,
    days_per_tick: f64,
    replicate: u64,
    rng: Dice,
    now: Tick,
    n_party_proposal_days: u64,

    // The common books.
    parties: Parties,
    proposals: Proposals,
    states: Vec<decisions::proposal_state::ProposalState>,
    /// By slot, the route of its proposal.
    routes: Vec<&'s Route>,
    finished_reads: Vec<(PartyId, Slot)>,
    events: Vec<Event>,

    // Who decides, and with what attention.
    ideal_points: members::ideal_points::Ideals,
    seats: members::seats::Seats,
    deadlocks: decisions::deadlocks::Deadlocks,
    elected_seats: members::elections::ElectedSeats,
    appointments: members::appointments::Appointments,
    acting_deputies: Vec<(PartyId, folkmoot_base::units::BodyId)>,
    delegates: members::delegated_votes::Delegates,
    drawn_panel: members::drawn_panels::Panel,
    reading_queue: attention::reading_queue::ReadingQueue,
    agendas: attention::meetings::Agendas,

    // The way of a proposal.
    arrivals: Vec<decisions::submission::Arrivals>,
    admission_queue: decisions::admission_queue::AdmissionQueue,
    open_proposals: decisions::open_proposals::OpenProposals,
    stage_queues: decisions::stage_queues::StageQueues,
    objections: decisions::objection_rulings::PendingObjections,
    review_shortlist: attention::ballot_review::ClosingProposals,
    rounds: Option<Box<decisions::funding_rounds::Rounds>>,
    incumbents: decisions::continuous_approval::Incumbents,
    participation: decisions::participation::Participation,
    pivot_buffers: decisions::pivotal::PivotalityBuffers,

    // Money, work, and where they lead.
    treasury: money::treasury::Treasury,
    commitments: money::commitments::Commitments,
    dues: money::dues::DuesAccounts,
    instalments: money::instalments::DueInstalments,
    stakes: money::stakes::Stakes,
    teams: Vec<work::cells::Team>,
    position: work::position::Position,
    random_walks: work::drift::RandomWalks,
    funder_influence: members::funder_influence::FunderInfluence,

    // What people make of it.
    sentiment: members::satisfaction::Sentiment,
    concerns: attention::vigilance::Concerns,
    protest_state: members::protest::ProtestState,
    exits: members::exits::Exits,
    cases: members::cases::Cases,
    removals: members::removals::Removals,
    activity: members::activity::Activity,

    // How rules and members change.
    roster: members::roster::Roster,
    changes: evolution::Changes,
    chronicle: evolution::chronicle::Chronicle,
    forecast: evolution::forecast::ForecastBuffers,
    // The adversary.
    capture_monitor: adversary::capture::CaptureMonitor,
    adversary: adversary::AdversaryState,
}

impl<'s> World<'s> {
    /// What this is a run of.
    #[expect(clippy::misnamed_getters, reason = "the field `scenario` is the version in force")]
    pub fn scenario(&self) -> &'s Scenario {
        self.root
    }

    /// The optional mechanisms that the scenario uses.
    pub(crate) fn features(&self) -> Features {
        self.features
    }

    /// The version of the rules that is in force.
    pub fn rules(&self) -> &'s Scenario {
        self.scenario
    }

    /// The number of that version.
    pub fn version(&self) -> VersionId {
        self.version
    }

    /// The route of a proposal: that of the version under which it entered, or was restarted.
    #[inline]
    pub fn route_of(&self, proposal: ProposalId) -> &'s Route {
        &self.root.version(self.proposals.version[proposal.idx()]).kinds[self.kind_of(proposal).idx()].route
    }

    /// The row of [`Seats`] for a stage of a proposal's route.
    pub fn stage_row_of(&self, proposal: ProposalId, stage: StageId) -> usize {
        self.seats.row_in(self.proposals.version[proposal.idx()], self.proposals.source[proposal.idx()], stage)
    }

    /// The number of this replicate.
    pub fn replicate(&self) -> u64 {
        self.replicate
    }

    /// The tick that runs now; between two steps, the next one.
    pub fn now(&self) -> Tick {
        self.now
    }

    /// What the organisation is doing, a point in issue space.
    pub fn course(&self) -> &Point {
        self.position.course()
    }

    /// What its constituents need, a point in issue space.
    pub fn purpose(&self) -> &Point {
        self.position.purpose()
    }

    /// Parties by [`folkmoot_base::units::PartyId`].
    pub fn parties(&self) -> &Parties {
        &self.parties
    }

    /// What parties want the course to be.
    pub fn ideals(&self) -> &Ideals {
        &self.ideal_points
    }

    /// Who sits where, with what weight.
    pub fn seats(&self) -> &Seats {
        &self.seats
    }

    /// Everything submitted so far, by [`ProposalId`].
    pub fn proposals(&self) -> &Proposals {
        &self.proposals
    }

    /// The kind of decision that a proposal asks for.
    pub fn kind_of(&self, proposal: ProposalId) -> KindId {
        self.root.sources[self.proposals.source[proposal.idx()].idx()].kind
    }

    /// The stream that a proposal came from.
    fn source_of(&self, proposal: ProposalId) -> &'s Source {
        &self.root.version(self.proposals.version[proposal.idx()]).sources[self.proposals.source[proposal.idx()].idx()]
    }

    /// Whether something that recurs from the start at this interval is due today.
    fn is_due(&self, every: Length) -> bool {
        self.now.0.is_multiple_of(every.ticks(self.scenario.clock).0.max(1))
    }

    /// Proposals in their route.
    pub fn n_open(&self) -> usize {
        self.open_proposals.open().len()
    }

    /// Pairs of a party that is there and an open proposal, summed over the days so far: the work that there was to do.
    pub fn pairs(&self) -> u64 {
        self.n_party_proposal_days
    }

    /// Cells by [`folkmoot_base::units::CellId`].
    pub fn teams(&self) -> &[Team] {
        &self.teams
    }

    /// The money.
    pub fn treasury(&self) -> &Treasury {
        &self.treasury
    }

    /// What happened in the current tick so far.
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    /// Who finished reading what today, and may act.
    pub(crate) fn finished_reads(&self) -> &[(PartyId, Slot)] {
        &self.finished_reads
    }

    /// The uniform number of a party for a purpose and a subject.
    fn uniform_draw(&self, party: PartyId, purpose: Purpose, subject: Key) -> f64 {
        let group = &self.scenario.groups[self.parties.group[party.idx()].idx()];
        self.rng.uniform(purpose, subject, group.key, group.place_of(party).into())
    }

    /// Draws lots: a function that puts the parties in a random order, at the cost of one random number.
    fn draw_lots(&self, purpose: Purpose, subject: Key) -> impl Fn(PartyId) -> Key + Copy + use<'s> {
        let (scenario, lot) = (self.scenario, Key(self.rng.uniform(purpose, subject, Key::NONE, 0).to_bits()));
        move |party| {
            let group = &scenario.groups[scenario.group_of(party)];
            lot.nth(group.key.0).nth(group.place_of(party).into())
        }
    }

    /// Starts a tick: forgets the last one's events. The first tick has those of the elections before it.
    pub(crate) fn begin_tick(&mut self) {
        if self.now.0 > 0 {
            self.events.clear();
        }
        self.finished_reads.clear();
        self.participation.begin_tick();
        self.concerns.begin_tick();
    }

    /// Ends a tick.
    pub(crate) fn end_tick(&mut self) {
        let n_active = self.parties.active.len() - self.exits.n_gone() - self.roster.n_rows_unused();
        self.n_party_proposal_days += n_active as u64 * self.open_proposals.open().len() as u64;
        self.now.0 += 1;
    }
}
