//! The state of a run, in columns. Only this module writes them; everybody else reads slices.
//!
//! Each part of [`World`] has an owner: the file that its type is named from below. Its fields are private there, so the compiler says
//! who writes them; other files ask through its methods. New state gets an owner, too.
//!
//! The books that all keep together are open to every file here:
//!
//! ```text
//!  parties    who                              standings  where each open proposal stands: its sitting, its readers
//!  proposals  every proposal ever submitted    fresh      who may act today
//!  events     what has happened today
//! ```
//!
//! So are the public numbers of a [`Team`], and the calendar on the desk, which `loners` works with.
//!
//! Readers outside get `&World`; agents get a [`View`], which hides the truth.
//!
#![doc = include_str!("../odd/entities.md")]

mod adversary;
mod apply;
mod build;
mod calendar;
mod capture;
mod check;
mod choices;
mod columns;
mod compass;
mod desk;
mod docket;
mod fate;
mod hats;
mod ideals;
mod juries;
mod leaving;
mod leverage;
mod lobby;
mod locks;
mod loners;
mod meet;
mod mood;
mod offices;
mod opening;
mod panel;
mod participation;
mod parties;
mod pivotal;
mod proposals;
mod protest;
mod queues;
mod readers;
mod reading;
#[cfg(test)]
mod reference;
mod representation;
mod reputation;
mod rounds;
mod rulings;
mod scales;
mod seats;
mod second_look;
mod sitting;
mod stages;
mod stakes;
mod standing;
mod submit;
mod teams;
mod treasury;
mod turnout;
mod view;
mod vigilance;
mod walks;

pub use adversary::Ledger;
pub use apply::Intent;
pub use check::Breach;
pub use ideals::Ideals;
pub use participation::Closing;
pub use parties::{Judging, Parties};
pub use proposals::Proposals;
pub use rulings::Hearing;
pub use seats::{Seats, StageRow};
pub use standing::Slot;
pub use submit::Idea;
pub use teams::Team;
pub use treasury::{Funder, Treasury};
pub use view::{Crowd, Evidence, Matter, Sight, View};

use crate::event::Event;
use crate::scenario::Scenario;
use folkmoot_base::dice::{Dice, Key, Purpose};
use folkmoot_base::units::{KindId, PartyId, Point, ProposalId, Tick};

/// Everything that changes in a run of a scenario.
pub struct World<'s> {
    // The run: written in this file only.
    scenario: &'s Scenario,
    replicate: u64,
    dice: Dice,
    now: Tick,
    pairs: u64,

    // The common books.
    parties: Parties,
    proposals: Proposals,
    standings: Vec<standing::Standing>,
    fresh: Vec<(PartyId, Slot)>,
    events: Vec<Event>,

    // Who decides, and with what attention.
    ideals: ideals::Ideals,
    seats: seats::Seats,
    locks: locks::Locks,
    offices: offices::Offices,
    delegates: representation::Delegates,
    panel: panel::Panel,
    desk: desk::Desk,
    hall: meet::Hall,

    // The way of a proposal.
    arrivals: Vec<submit::Arrivals>,
    lobby: lobby::Lobby,
    docket: docket::Docket,
    queues: queues::Queues,
    court: rulings::Court,
    shortlist: second_look::Shortlist,
    rounds: Option<Box<rounds::Rounds>>,
    hats: hats::Hats,
    participation: participation::Participation,
    pivotal: pivotal::Scratch,

    // Money, work, and where they lead.
    treasury: treasury::Treasury,
    stakes: stakes::Stakes,
    teams: Vec<teams::Team>,
    compass: compass::Compass,
    walks: walks::Walks,
    sway: leverage::Sway,

    // What people make of it.
    climate: mood::Climate,
    concerns: vigilance::Concerns,
    unrest: protest::Unrest,
    exits: leaving::Exits,

    // The adversary.
    watch: capture::Watch,
    plot: adversary::Plot,
}

impl<'s> World<'s> {
    /// What this is a run of.
    pub fn scenario(&self) -> &'s Scenario {
        self.scenario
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
        self.compass.course()
    }

    /// What its constituents need, a point in issue space.
    pub fn purpose(&self) -> &Point {
        self.compass.purpose()
    }

    /// Parties by [`folkmoot_base::units::PartyId`].
    pub fn parties(&self) -> &Parties {
        &self.parties
    }

    /// What parties want the course to be.
    pub fn ideals(&self) -> &Ideals {
        &self.ideals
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
        self.scenario.sources[self.proposals.source[proposal.idx()].idx()].kind
    }

    /// Proposals in their route.
    pub fn n_open(&self) -> usize {
        self.docket.open().len()
    }

    /// Pairs of a party that is there and an open proposal, summed over the days so far: the work that there was to do.
    pub fn pairs(&self) -> u64 {
        self.pairs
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
    pub(crate) fn fresh(&self) -> &[(PartyId, Slot)] {
        &self.fresh
    }

    /// The uniform number of a party for a purpose and a subject.
    fn luck_of(&self, party: PartyId, purpose: Purpose, subject: Key) -> f64 {
        let group = &self.scenario.groups[self.parties.group[party.idx()].idx()];
        self.dice.uniform(purpose, subject, group.key, group.place_of(party).into())
    }

    /// Starts a tick: forgets the last one's events. The first tick has those of the elections before it.
    pub(crate) fn begin_tick(&mut self) {
        if self.now.0 > 0 {
            self.events.clear();
        }
        self.fresh.clear();
        self.participation.begin_tick();
        self.concerns.begin_tick();
    }

    /// Ends a tick.
    pub(crate) fn end_tick(&mut self) {
        let n_active = self.parties.active.len() - self.exits.n_gone();
        self.pairs += n_active as u64 * self.docket.open().len() as u64;
        self.now.0 += 1;
    }
}
