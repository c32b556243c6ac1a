//! The scenario: the input of a run, valid by construction.
//!
//! This file defines the resolved form: units are converted, names are ids, defaults are filled in and all checks are done. The
//! submodules handle syntax and errors.

mod accountability;
mod archetype;
mod archetype_traits;
mod calendar;
mod changes;
mod declared;
mod diagnostics;
mod dues;
mod eligibility;
mod estimates;
mod file;
mod limits;
pub(crate) mod load;
mod meetings;
mod member_table;
mod membership;
mod optional_keys;
mod parameters;
mod preset;
mod prices;
mod quantity;
mod queries;
mod register;
#[doc(hidden)]
pub mod report;
mod resolve;
pub(crate) mod result_tables;
mod sanctions_file;
mod shared_defaults;
mod spending;
mod syntax;
mod version_files;
mod versions;

mod organisation;

pub use crate::edits::{ChangeSet, Edits};
pub use crate::problem::{Problem, Problems, Severity};
pub(crate) use accountability::CaseMotion;
pub use accountability::{
    Audit, Complaints, Dismissal, Instalments, ProposedFile, Recovery, Sanctions, SuspensionProcedure, Trigger,
};
pub use calendar::{Dates, DayOfYear, PerCalendar};
pub use catalogue::{CATALOGUE, PLACEHOLDERS, Term, inline};
pub use changes::{Among, Bounds, Change, Conditions, Effect, Headcount, Movement, Pending, Recent, Survey};
use diagnostics::{ambiguous_numbers, error_messages, key_examples, syntax_hints};
pub use dues::Dues;
pub use eligibility::{Eligibility, Inactivity, Incompatibility, TermLimit};
pub(crate) use estimates::{expected_merit, outlook};
use estimates::{resource_demand, timing};
pub use file::adversary::{AdversaryFile, InsidersFile};
pub use folkmoot_base::dice::Distribution;
pub use limits::Limit;
#[doc(hidden)]
pub use limits::{Approvers, Period};
pub use meetings::{Convening, Meetings};
#[doc(hidden)]
pub use meetings::{Reconvening, Schedule, SpecialMeetings};
pub use membership::{Lending, Membership};
pub use organisation::{
    Adversary, Budget, CaptureConditions, Feelings, InsiderOffice, Leverage, Organisation, Participation, Pays, Protest,
    Tranches, Vigilance,
};
pub use outlook::Outlook;
pub use parameter::Parameter;
use parameters::{catalogue, parameter, provenance, schema, variations};
pub use preset::{PRESETS, Preset};
pub use prices::{Price, Prices};
pub use provenance::{Stipulation, Warrant};
pub use quantity::{Scale, all_shown, number, quantity, shown, thousands_apart};
pub use queries::has_deadline;
pub use resolve::rounded_down;
pub use resource_demand::{Demand, MOST_MEMORY, MOST_RUNS, MOST_TICKS};
pub use schema::json_schema;
pub use set::{NONE, UNCHANGED, edited};
pub use shared_defaults::describe_value_unit;
pub use spending::{Income, SpendingControl, TreasuryPolicy, Wallet};
use syntax::{document, later_keys, read, retired, set, write};
pub use timing::Timing;
pub use variations::{Knob, NO_RUN_READS, knobs, places};
pub(crate) use version_files::snapshot_text;
pub use versions::Versions;

pub use ambiguous_numbers::{doubtful, has_two_meanings, is_thousands, plainly};
pub use document::{Document, Node, entries, split_path};
pub use error_messages::nearest_or_all;
pub use file::people::{BenefitsFrom, Group, Trust};
pub use file::token_amount::TokenAmount;
pub use file::work::Motivation;
pub use file::{Hours, Law, Length, Number, Positive, Seed, Space, Value};
pub use file::{MECHANISMS, ratio_of};
#[doc(hidden)]
pub use later_keys::identifying_text;
pub use load::{Template, portable, unreadable};
pub use register::{Chosen, Figure, NAMED_TWICE, PointTable, Register, TableText, and_alike, repeated};
pub use resource_demand::{in_bytes, overflows};

use folkmoot_base::dice::Key;
use folkmoot_base::rules::admission::Admission;
use folkmoot_base::rules::election::Election;
use folkmoot_base::rules::{Federation, Route};
use folkmoot_base::units::{BodyId, CellId, Clock, GroupId, KindId, PartyId, Ratio, SourceId, Ticks, Weight};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::ops::Range;

/// Most money that anybody pledges and any proposal asks for, major units. A law that exceeds it in more than one run of a million
/// is refused.
pub const MOST_MONEY: f64 = folkmoot_base::dice::MOST;

/// A checked description of an organisation and its rules. With a replicate number, it determines a run completely.
#[derive(Clone, Debug)]
pub struct Scenario {
    /// The same with nobody leaning towards funders, where their pull is measured.
    pub unmoved: Option<Box<Scenario>>,
    /// What one run asks for.
    pub demand: Demand,
    /// Why it cannot be run: one run asks for too much. `None` in every scenario that is read by itself; a point of a sweep may be so.
    pub too_large: Option<Box<Problem>>,
    /// File stem; names the result folder.
    pub name: String,
    /// The question that the scenario asks, in the author's words.
    pub question: String,
    /// What people call the rule set; empty where nobody says.
    pub title: String,
    /// The sign of its money; empty for none.
    pub currency: String,
    /// What people call what the file names, where its author says; see [`Scenario::called`].
    pub names: BTreeMap<String, String>,
    /// Paths of the rule that the question is about; empty for none.
    pub without: Vec<String>,
    /// Root of all randomness.
    pub seed: u64,
    /// Replicates that `run` makes unless told otherwise.
    pub replicates: u32,
    /// Length of a tick.
    pub clock: Clock,
    /// Length of a run.
    pub horizon: Ticks,
    /// Time at the start that no metric looks at.
    pub warm_up: Ticks,
    /// Time between two reporting dates.
    pub report_every: Ticks,
    /// Whether people are drawn once per seed instead of once per replicate.
    pub people_fixed: bool,
    /// How long judging an objection takes where the judges do not meet.
    pub judging: Ticks,
    /// Issue space and how the organisation moves in it.
    pub space: Space,
    /// How proposals are worth something, and how that is judged.
    pub value: Value,
    /// What governing costs in hours.
    pub hours: Hours,
    /// Money, trust, exit and the adversary.
    pub organisation: Organisation,
    /// Groups of parties, in file order; the members of cells come last.
    pub groups: Vec<Group>,
    /// Units of weight in one token: a million, unless registers are finer or hold more than sums of millionths can.
    pub per_token: f64,
    /// Units of weight in a hundredth of money: ten thousand, so that a major unit is a vote, unless so much is pledged that their sums
    /// would not fit.
    pub per_hundredth: u64,
    /// Groups whose stakes define the truth; all groups unless the file names some.
    pub constituents: Vec<GroupId>,
    /// Bodies that decide: those of the file, then one per cell.
    pub bodies: Vec<Body>,
    /// Teams.
    pub cells: Vec<Cell>,
    /// Streams of proposals: one per cell with work, then those of the file, those of motions, and the adversary's.
    pub sources: Vec<Source>,
    /// Kinds of decision.
    pub kinds: Vec<Kind>,
    /// The whole file with every default written out; reading it again gives this scenario, but for
    /// `has_default_reference_cost`.
    pub resolved: String,
    /// Changes of the rules and the membership: those of the file, then the adversary's.
    pub changes: Vec<Change>,
    /// The rules while changes are in force.
    pub versions: Versions,
    /// Whether `value.reference_cost` follows from the streams of proposals, because neither the file nor an edit gives it.
    pub has_default_reference_cost: bool,
    /// The date of the first day.
    pub starts_on: DayOfYear,
}

impl Group {
    /// Probability that a member comes to one of a body's meetings, 0 to 1. The turnout of all says nothing of those elected.
    pub fn attendance(&self, body: &Body, meets: &Meetings) -> Ratio {
        self.turnout.filter(|_| body.elected.is_none()).unwrap_or(meets.attendance)
    }

    /// Number of its rows in a run: its first members, and those who may join.
    pub fn n_rows(&self) -> u32 {
        self.count.saturating_add(self.membership.spare_rows)
    }

    /// Its parties, by number; those who may join included.
    pub(crate) fn parties(&self) -> Range<usize> {
        self.first.idx()..self.first.idx() + self.n_rows() as usize
    }

    /// The index of a party in the group, from 0: its position in every stream of random numbers.
    pub fn place_of(&self, party: PartyId) -> u32 {
        party.0 - self.first.0
    }

    /// The name of the member with this index: its own where the file gives one, else the group's, with a number from 1 where the
    /// group has several.
    pub fn name_of(&self, place: u32) -> String {
        let own = self.members.get(place as usize).map(|member| member.name.as_str()).filter(|name| !name.is_empty());
        match own {
            Some(own) => own.to_owned(),
            None if self.count == 1 && place == 0 => self.name.clone(),
            None => format!("{} {}", self.name, place + 1),
        }
    }
}

/// What a table says of one member; `None` falls back to the group.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Member {
    /// Name, for traces.
    pub name: String,
    /// See [`Group::attention`].
    pub attention: Option<f64>,
    /// See [`Group::context`].
    pub context: Option<f64>,
    /// See [`Group::theta`].
    pub theta: Option<f64>,
    /// See [`Group::pledge`].
    pub pledge: Option<f64>,
    /// Voting tokens, in units of [`Scenario::per_token`].
    pub tokens: Option<Weight>,
}

/// The type of a body. Cells form bodies of their own and need no type.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum BodyKind {
    /// Use for those who fund or own the organisation, such as partners or a general meeting.
    StakeholderGroup,
    /// Use for the team that coordinates the cells; its members may defer to funders (`leverage.deference`).
    TopLevelCell,
    /// Use for a board, a committee or an officer who decides on behalf of others.
    Council,
    /// Use for an open group of accounts, such as token holders: a proposer loses no trust when accusers stop its proposal.
    Community,
    /// A cell.
    #[serde(skip)]
    Cell,
}

/// A body that decides.
#[derive(Clone, Debug)]
pub struct Body {
    /// Name in the file; for a cell, the cell's name.
    pub name: String,
    /// Address of its dice.
    pub key: Key,
    /// What it is.
    pub kind: BodyKind,
    /// Groups with a seat for each member, in group order.
    pub groups: Vec<GroupId>,
    /// When it meets; `None` if it does not.
    pub meets: Option<Meetings>,
    /// How its votes are shared out among groups; `None` for every seat by itself.
    pub federation: Option<Federation>,
    /// Seats of a panel that is drawn from its members anew for every proposal; `None` if all of them sit.
    pub drawn: Option<u32>,
    /// Who of its members hold their seats by election; `None` if all of them do without.
    pub elected: Option<Election>,
    /// The most that it may approve; `None` for no limit.
    pub limit: Option<Limit>,
    /// All that its members can spend; `None` if they draw on the common pool.
    pub wallet: Option<Wallet>,
    /// Groups that hold their seats without election, where others are elected.
    pub ex_officio: Vec<GroupId>,
    /// The stream of motions to remove one of its members; `None` if none can be removed.
    pub removal: Option<SourceId>,
    /// Complaints against its members that lead to such a motion; `None` if only a theft does.
    pub complaints: Option<Complaints>,
    /// Groups with a seat for each member in any version of the rules, in group order.
    pub groups_in_any_version: Vec<GroupId>,
    /// How long a newcomer waits for its seat.
    pub votes_after: Ticks,
    /// Further conditions on its seats.
    pub eligibility: Eligibility,
    /// The stream of motions that confirm those who are elected to it.
    pub confirmation: Option<SourceId>,
}

impl Body {
    /// Returns whether it has meetings that nobody needs to call. Objections wait for a meeting only then.
    #[doc(hidden)]
    pub fn meets_regularly(&self) -> bool {
        self.meets.as_ref().is_some_and(Meetings::are_regular)
    }

    /// Members: those who may be drawn or elected, where it has fewer seats.
    pub fn members(&self, groups: &[Group]) -> u32 {
        self.groups.iter().filter_map(|id| groups.get(id.idx())).map(|group| group.count).fold(0, u32::saturating_add)
    }

    /// Seats: one for each member, unless fewer are drawn or elected.
    pub fn seats(&self, groups: &[Group]) -> u32 {
        let ex_officio = self.groups.iter().filter(|id| self.ex_officio.contains(id)).filter_map(|id| groups.get(id.idx()));
        let most = self
            .drawn
            .or(self.elected.map(|elected| ex_officio.fold(elected.seats, |seats, group| seats.saturating_add(group.count))));
        self.members(groups).min(most.unwrap_or(u32::MAX)).min(self.eligibility.max_seats.unwrap_or(u32::MAX))
    }
}

/// A team that works.
#[derive(Clone, Debug)]
pub struct Cell {
    /// Name in the file.
    pub name: String,
    /// Address of its dice.
    pub key: Key,
    /// Its members.
    pub group: GroupId,
    /// The body that they form.
    pub body: BodyId,
    /// Money per member and day of work, major units.
    pub day_rate: f64,
    /// Speed of work relative to a person-day a member and day.
    pub skill: f64,
    /// What moves the cell's motivation.
    pub motivation: Motivation,
    /// Random walk of its position: standard deviation per axis and square root of a day.
    pub drift: f64,
    /// Share of its distance to the purpose that it goes back whenever somebody outside has a say on its work.
    pub pull_back: f64,
    /// Money that the cell decides on alone; `None` for none.
    pub budget: Option<Budget>,
    /// The most that its work and purchases may cost; `None` for no limit.
    pub limit: Option<Limit>,
}

/// A stream of proposals.
#[derive(Clone, Debug)]
pub struct Source {
    /// Name: the cell's, or that in the file.
    pub name: String,
    /// Address of its dice.
    pub key: Key,
    /// What is decided.
    pub kind: KindId,
    /// What its cost pays for.
    pub pays: Pays,
    /// Whose members bring proposals forward.
    pub body: BodyId,
    /// Ideas per day: a Poisson stream, or the mean if they come on `dates`.
    pub per_day: f64,
    /// Cost, major units.
    pub cost: Distribution,
    /// Merit.
    pub merit: Distribution,
    /// Risk.
    pub risk: Distribution,
    /// Whether the proposer keeps back what it does not like itself.
    pub selective: bool,
    /// Whether proposers shade course and cost to the acceptance that the source has met.
    pub anticipates: bool,
    /// The body that loses a member by what is carried out.
    pub expels: Option<BodyId>,
    /// The group that one newcomer joins for each executed proposal.
    pub admits: Option<GroupId>,
    /// The body into whose wallet the money goes.
    pub refills: Option<BodyId>,
    /// Whether it carries motions, which events bring about, instead of ideas.
    pub is_motion: bool,
    /// The body that `own_cell` stands for: that of the cell which does the work, or else `body`.
    pub own_body: BodyId,
    /// The dates on each of which it brings one proposal; `None` if ideas come at random.
    pub dates: Option<Dates>,
}

impl Source {
    /// The cell that will do the work; `None` if there is none to do.
    pub fn cell(&self) -> Option<CellId> {
        match self.pays {
            Pays::Work(cell) => Some(cell),
            Pays::Nothing | Pays::Budgets | Pays::AtOnce => None,
        }
    }
}

/// A kind of decision.
#[derive(Clone, Debug)]
pub struct Kind {
    /// Name in the file.
    pub name: String,
    /// Its route.
    pub route: Route,
    /// Who may bring it, and when.
    pub admission: Admission,
    /// Whether money can be paid by it.
    pub moves_money: bool,
    /// The most that can be committed by it; `None` for no limit.
    pub limit: Option<Limit>,
    /// Whether it can spend the reserve.
    pub uses_reserve: bool,
    /// How its payments are split; `None` if they are made at once.
    pub instalments: Option<Instalments>,
    /// Share of its honest proposals that are emergencies; `None` if none is.
    pub urgent_share: Option<Ratio>,
    /// When proposals can enter its route; `None` for any time.
    pub windows: Option<Dates>,
}

impl Kind {
    /// The body through which a group asks for it: the first of its own that may, preferring one without elections, or else
    /// the first; `None` if it sits in none.
    pub fn asked_through(&self, bodies: &[Body], group: GroupId) -> Option<BodyId> {
        let mut own = (0..bodies.len()).map(BodyId::at).filter(|body| bodies[body.idx()].groups_in_any_version.contains(&group));
        let open = own.clone().filter(|body| self.admission.is_open_to(*body));
        open.min_by_key(|body| (!bodies[body.idx()].groups.contains(&group), bodies[body.idx()].elected.is_some()))
            .or_else(|| own.next())
    }

    /// The body through which the holders of an office ask for it: the office, unless only another body of theirs may.
    #[doc(hidden)]
    pub fn asked_through_office(&self, bodies: &[Body], office: BodyId) -> BodyId {
        let groups = &bodies[office.idx()].groups_in_any_version;
        let n_shared = |body: &BodyId| groups.iter().filter(|id| bodies[body.idx()].groups_in_any_version.contains(id)).count();
        let others = self.admission.brought_by.iter().copied().filter(|body| body.idx() < bodies.len() && n_shared(body) > 0);
        let is_sure =
            |body: &BodyId| bodies[body.idx()].elected.is_none() || bodies[office.idx()].eligibility.among.contains(body);
        let other = others.rev().max_by_key(|body| (is_sure(body), n_shared(body)));
        other.filter(|_| !self.admission.is_open_to(office)).unwrap_or(office)
    }
}
