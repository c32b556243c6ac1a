//! The scenario: the input of a run, valid by construction.
//!
//! This module defines the resolved form: units are converted, names are ids, defaults are filled
//! in and all checks are done. The file format, its syntax and its errors come from
//! `folkmoot-parser`.

mod aims;
mod bloc;
mod changes;
pub(crate) mod cost_band;
mod dues;
mod duties;
mod eligibility;
mod estimates;
mod group;
mod limits;
pub(crate) mod load;
mod membership;
mod old_names;
mod organisation;
mod preset;
#[cfg(feature = "files")]
mod provenance;
mod queries;
#[doc(hidden)]
pub mod report_scope;
mod resolve;
pub(crate) mod result_tables;
mod shared_defaults;
mod snapshot;
mod spending;
mod template;
mod versions;

pub use bloc::Bloc;
pub use changes::Change;
pub use eligibility::{Eligibility, TermLimit};
pub(crate) use estimates::{expected_merit, outlook};
use estimates::{resource_demand, timing};
pub use folkmoot_base::random::Distribution;
pub use group::{Group, Member};
#[doc(hidden)]
pub use limits::Approvers;
pub(crate) use limits::{route_beyond, stage_beyond};
pub use membership::Membership;
pub use old_names::*;
pub use organisation::{Adversary, InsiderOffice, Organisation, Protest};
pub use outlook::Outlook;
pub use preset::{PRESETS, Preset};
pub(crate) use queries::favour_to_small_holders;
pub use queries::has_deadline;
pub use resolve::rounded_down;
pub use resource_demand::{Demand, MOST_MEMORY, MOST_RUNS, MOST_TICKS, in_bytes, overflows};
pub use shared_defaults::describe_value_unit;
pub(crate) use snapshot::snapshot_text;
pub use spending::SpendingControl;
pub use template::Template;
pub use timing::Timing;
pub use versions::Versions;

pub use folkmoot_parser::ambiguous_numbers::{has_two_meanings, is_thousands, unambiguous_form};
pub use folkmoot_parser::diagnostics::error_messages::nearest_or_all;
pub use folkmoot_parser::edits::{ChangeSet, Edits};
#[doc(hidden)]
pub use folkmoot_parser::file::FactsFile;
pub use folkmoot_parser::file::adversary::{AdversaryFile, InsidersFile};
#[doc(hidden)]
pub use folkmoot_parser::file::people::Repeats;
pub use folkmoot_parser::file::people::{BenefitsFrom, Trust};
pub use folkmoot_parser::file::token_amount::TokenAmount;
pub use folkmoot_parser::file::work::Motivation;
pub use folkmoot_parser::file::{
    Bias, DistributionSpec, Hours, Length, MECHANISMS, Number, Positive, Seed, Space, Value,
    ratio_of,
};
pub use folkmoot_parser::parameters::catalogue::{CATALOGUE, PLACEHOLDERS, Term, inline};
pub use folkmoot_parser::parameters::parameter::Parameter;
pub use folkmoot_parser::parameters::provenance::{Basis, SourcedValue};
pub use folkmoot_parser::parameters::variations::{METADATA_KEYS, Variation, knobs, places};
pub use folkmoot_parser::problem::{Problem, Problems, Severity};
pub use folkmoot_parser::quantity::{Scale, all_shown, number, quantity, shown, thousands_apart};
pub use folkmoot_parser::register::{ColumnChoice, NAMED_TWICE, Register, and_alike, repeated};
pub use folkmoot_parser::schema::json_schema;
pub use folkmoot_parser::settings::{
    Among, Audit, BodyKind, Bounds, Budget, CaptureConditions, Complaints, Conditions, Convening,
    Costs, Dates, DayOfYear, Dismissal, Dues, Effect, Feelings, Headcount, Identity, Inactivity,
    Income, Incompatibility, Instalments, Lending, Leverage, Limit, Meetings, Movement,
    Participation, Pays, Pending, PerCalendar, Price, Prices, ProposedFile, Recent, Recovery,
    Sanctions, Survey, SuspensionProcedure, Training, Tranches, TreasuryPolicy, Trigger, Vigilance,
    Wallet,
};
#[doc(hidden)]
pub use folkmoot_parser::settings::{Period, Proxies, Reconvening, Schedule, SpecialMeetings};
pub use folkmoot_parser::syntax::ambiguity::ambiguity_warnings;
pub use folkmoot_parser::syntax::document::{Document, Node, entries, split_path};
pub use folkmoot_parser::syntax::set::{NONE, UNCHANGED, edited};
pub use folkmoot_parser::syntax::write::portable;
pub use folkmoot_parser::table::{Figure, TableText};
#[cfg(feature = "files")]
pub use folkmoot_parser::{input::unreadable, register::PointTable};
#[doc(hidden)]
pub use folkmoot_parser::{report, syntax::later_keys::identifying_text};

use folkmoot_parser::diagnostics::{error_messages, key_examples};
use folkmoot_parser::file;
pub(crate) use folkmoot_parser::settings::CaseMotion;
use folkmoot_parser::settings::calendar;
use folkmoot_parser::syntax::{document, read, write};
use folkmoot_parser::versions::declared;

use folkmoot_base::random::Key;
use folkmoot_base::rules::admission::Admission;
use folkmoot_base::rules::election::Election;
use folkmoot_base::rules::{Federation, Route};
use folkmoot_base::units::{BodyId, CellId, Clock, GroupId, KindId, Ratio, SourceId, Ticks};
use std::collections::BTreeMap;

/// Most money that anybody pledges and any proposal asks for, major units. A law that exceeds it in
/// more than one run of a million is refused.
pub const MOST_MONEY: f64 = folkmoot_base::random::MOST;

/// A checked description of an organisation and its rules. With a replicate number, it determines a
/// run completely.
#[derive(Clone, Debug)]
pub struct Scenario {
    /// The same with nobody leaning towards funders, where their pull is measured.
    pub unmoved: Option<Box<Scenario>>,
    /// What one run asks for.
    pub demand: Demand,
    /// Why it cannot be run: one run asks for too much. `None` in every scenario that is read by
    /// itself; a point of a sweep may be so.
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
    /// The table `[ranges]`, as it is written.
    #[doc(hidden)]
    pub ranges: Edits,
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
    /// Units of weight in one token: a million, unless registers are finer or hold more than sums
    /// of millionths can.
    pub per_token: f64,
    /// Units of weight in a hundredth of money: ten thousand, so that a major unit is a vote,
    /// unless so much is pledged that their sums would not fit.
    pub per_hundredth: u64,
    /// Groups whose stakes define the truth; all groups unless the file names some.
    pub constituents: Vec<GroupId>,
    /// Bodies that decide: those of the file, then one per cell.
    pub bodies: Vec<Body>,
    /// Teams.
    pub cells: Vec<Cell>,
    /// Streams of proposals: one per cell with work, then those of the file, those of motions, and
    /// the adversary's.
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
    /// Whether `value.reference_cost` follows from the streams of proposals, because neither the
    /// file nor an edit gives it.
    pub has_default_reference_cost: bool,
    /// The date of the first day.
    pub starts_on: DayOfYear,
    /// The author's description of the rule set; may be empty.
    pub summary: String,
    /// What a report on it is about. Only observers read it.
    #[doc(hidden)]
    pub scope: Option<std::sync::Arc<report_scope::ReportScope>>,
    /// The tables of `[facts]`, with the names of their kinds. Only observers read them.
    #[doc(hidden)]
    pub facts: Vec<(String, FactsFile)>,
}

/// A body that decides.
#[derive(Clone, Debug)]
pub struct Body {
    /// Name in the file; for a cell, the cell's name.
    pub name: String,
    /// Address of its random numbers.
    pub key: Key,
    /// What it is.
    pub kind: BodyKind,
    /// Groups with a seat for each member, in group order.
    pub groups: Vec<GroupId>,
    /// When it meets; `None` if it does not.
    pub meets: Option<Meetings>,
    /// How its votes are shared out among groups; `None` for every seat by itself.
    pub federation: Option<Federation>,
    /// Seats of a panel that is drawn from its members anew for every proposal; `None` if all of
    /// them sit.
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
    /// The group whose first member facilitates its discussions.
    pub facilitator: Option<GroupId>,
    /// The group whose first member reads and speaks on all that it discusses.
    pub liaison: Option<GroupId>,
    /// Whether it also discusses between meetings.
    pub forum: bool,
    /// How it checks the identity of its members; `None` if they are known persons.
    pub identity: Option<Identity>,
}

impl Body {
    /// Returns whether it has meetings that nobody needs to call. Objections wait for a meeting
    /// only then.
    #[doc(hidden)]
    pub fn meets_regularly(&self) -> bool {
        self.meets.as_ref().is_some_and(Meetings::are_regular)
    }

    /// Members: those who may be drawn or elected, where it has fewer seats.
    pub fn members(&self, groups: &[Group]) -> u32 {
        self.groups
            .iter()
            .filter_map(|id| groups.get(id.idx()))
            .map(|group| group.count)
            .fold(0, u32::saturating_add)
    }

    /// Seats: one for each member, unless fewer are drawn or elected.
    pub fn seats(&self, groups: &[Group]) -> u32 {
        let ex_officio = self
            .groups
            .iter()
            .filter(|id| self.ex_officio.contains(id))
            .filter_map(|id| groups.get(id.idx()));
        let most = self.drawn.or(self.elected.map(|elected| {
            ex_officio.fold(elected.seats, |seats, group| seats.saturating_add(group.count))
        }));
        self.members(groups)
            .min(most.unwrap_or(u32::MAX))
            .min(self.eligibility.max_seats.unwrap_or(u32::MAX))
    }
}

/// A team that works.
#[derive(Clone, Debug)]
pub struct Cell {
    /// Name in the file.
    pub name: String,
    /// Address of its random numbers.
    pub key: Key,
    /// Its members.
    pub group: GroupId,
    /// The body that they form.
    pub body: BodyId,
    /// Money per member and day of work, major units.
    pub day_rate: f64,
    /// Speed of work relative to a person-day a member and day.
    pub skill: f64,
    /// Returns to scale: the exponent of the team's size in its capacity.
    pub returns: f64,
    /// What moves the cell's motivation.
    pub motivation: Motivation,
    /// Random walk of its position: standard deviation per axis and square root of a day.
    pub drift: f64,
    /// Share of its distance to the purpose that it goes back whenever somebody outside has a say
    /// on its work.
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
    /// Address of its random numbers.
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
    /// The share of the way to the organisation's position that each accepted proposal moves the
    /// cells; `None` if they take no notice.
    pub aligns_cells: Option<Ratio>,
    /// What the stream's motions would do to an accused member; `None` for any other stream.
    #[doc(hidden)]
    pub case_motion: Option<CaseMotion>,
}

impl Source {
    /// Returns whether it carries the adversary's proposals.
    #[doc(hidden)]
    pub fn is_attack(&self) -> bool {
        self.name == resolve::ADVERSARY
    }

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
    /// Whether somebody can be paid by it: a stream pays for work or purchases with it, or the file
    /// says so in `moves_money` or `adversary.kind`. Only then can it be used for a theft.
    #[doc(hidden)]
    pub pays_out: bool,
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
    /// The body whose wallet pays for all its work and purchases; `None` if that depends on who
    /// proposes them.
    pub paid_from: Option<BodyId>,
}

impl Kind {
    /// The body through which a group asks for it: the first of its own that may, preferring one
    /// without elections, or else the first; `None` if it sits in none.
    pub fn asked_through(&self, bodies: &[Body], group: GroupId) -> Option<BodyId> {
        let mut own = (0..bodies.len())
            .map(BodyId::at)
            .filter(|body| bodies[body.idx()].groups_in_any_version.contains(&group));
        let open = own.clone().filter(|body| self.admission.is_open_to(*body));
        open.min_by_key(|body| {
            (!bodies[body.idx()].groups.contains(&group), bodies[body.idx()].elected.is_some())
        })
        .or_else(|| own.next())
    }

    /// The body through which the holders of an office ask for it: the office, unless only another
    /// body of theirs may.
    #[doc(hidden)]
    pub fn asked_through_office(&self, bodies: &[Body], office: BodyId) -> BodyId {
        let groups = &bodies[office.idx()].groups_in_any_version;
        let n_shared = |body: &BodyId| {
            groups.iter().filter(|id| bodies[body.idx()].groups_in_any_version.contains(id)).count()
        };
        let others = self
            .admission
            .brought_by
            .iter()
            .copied()
            .filter(|body| body.idx() < bodies.len() && n_shared(body) > 0);
        let is_sure = |body: &BodyId| {
            bodies[body.idx()].elected.is_none()
                || bodies[office.idx()].eligibility.among.contains(body)
        };
        let other = others.rev().max_by_key(|body| (is_sure(body), n_shared(body)));
        other.filter(|_| !self.admission.is_open_to(office)).unwrap_or(office)
    }
}
