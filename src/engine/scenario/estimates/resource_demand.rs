//! Estimates the size of one run: members, proposals, ticks, reporting dates, and their memory.
//!
//! # Why
//! An oversized scenario is rejected at the key responsible, before any run and on every machine
//! alike: validity must not depend on hardware. The actual machine's limits are checked when runs
//! are scheduled.

use crate::attack::Inflow;
use crate::scenario::cost_band::bands;
use crate::scenario::{Body, ChangeSet, Group, Kind, Length, RequestDates, Scenario};
use folkmoot_base::rules::route::{self, Decider};
use folkmoot_base::units::{GroupId, KindId, Ticks};

/// The largest estimated memory of one run that is accepted, in bytes. A run may take twice its
/// estimate, and has to stay within a gigabyte.
pub const MOST_MEMORY: f64 = 4e8;

/// The largest expected number of proposals in one run that is accepted. Hundreds of thousands that
/// wait at a time are read by nobody, and take minutes.
pub(crate) const MOST_PROPOSALS: f64 = 100_000.0;

/// The most ticks that one run may last.
pub const MOST_TICKS: u32 = 10_000_000;

/// The most time-series values of one run: reporting dates times metrics. The limit exists because
/// many runs wait together to be written.
pub(crate) const MOST_VALUES: u64 = 200_000;

/// The most runs of one scenario, or of all points of a sweep together. Each run is a row of about
/// a kilobyte.
pub const MOST_RUNS: u64 = 100_000_000;

/// The bytes that even the smallest run needs. `tests/it/engine/alloc.rs` measures this and the
/// following constants.
const BASE_BYTES_PER_RUN: f64 = 130e3;
const BYTES_PER_MEMBER: f64 = 250.0;
/// Bytes for each party and open proposal that it may read independently.
const BYTES_PER_READER_SLOT: f64 = 20.0;
/// Bytes for each party with a reading queue and open proposal that it may read.
const BYTES_PER_QUEUED_READ: f64 = 60.0;
/// Bytes for each party, per body and weighting in which it may have a seat.
const BYTES_PER_SEAT: f64 = 16.0;
const BYTES_PER_PROPOSAL: f64 = 300.0;
/// Bytes for each proposal while it is open.
const BYTES_PER_OPEN_PROPOSAL: f64 = 1.5e3;
/// Bytes for each metric at each reporting date.
const BYTES_PER_METRIC_VALUE: f64 = 20.0;

/// Bytes for each seat in the voting games of one row, for one body that may ask.
const BYTES_PER_COUNTED_SEAT: f64 = 200.0;
/// Bytes for each party while such a game is built and searched.
const BYTES_PER_SEARCHED_PARTY: f64 = 150.0;

/// Bytes for each group, body, stream or stage, in each further version of the rules.
const BYTES_PER_VERSIONED_PART: f64 = 600.0;

/// The estimated size of one run: its members, proposals, reported values and memory.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Demand {
    /// The number of parties, including the rows reserved for newcomers.
    pub parties: u64,
    /// Streams of proposals, in the order of the scenario's sources, then the adversary's moves.
    pub streams: Vec<Stream>,
    /// The number of reporting dates.
    pub dates: u32,
    /// The number of metrics that have a value at each reporting date.
    pub dated: usize,
    /// The estimated bytes for the members, for the proposals, and for everything else.
    pub memory: [f64; 3],
    /// The estimated bytes for counting from the rules who could take the money.
    bytes_to_count: f64,
}

/// The expected number of proposals from one stream, or from one move of the adversary.
#[derive(Clone, Debug, PartialEq)]
pub struct Stream {
    /// The path of the scenario key that sets the number of proposals.
    pub path: String,
    /// Proposals expected within the horizon.
    pub proposals: f64,
    /// The expected number of the stream's proposals that are open at a time.
    pub open: f64,
}

impl Demand {
    /// Estimates the size of a run of a valid scenario with `dated` metrics at each reporting date.
    pub(in crate::scenario) fn from_scenario(scenario: &Scenario, dated: usize) -> Demand {
        let parties: u64 = scenario.groups.iter().map(|group| u64::from(group.n_rows())).sum();
        let dates = scenario.horizon.0.div_ceil(scenario.report_every.0.max(1));
        let streams = proposal_streams(scenario);
        let demand = Demand { parties, streams, dates, dated, ..Demand::default() };

        // Where the pull of funders is measured, a twin world runs alongside.
        let worlds = if scenario.organisation.leverage.measured { 2.0 } else { 1.0 };
        let open = demand.open();
        // Chance has more of them open on some day.
        let most_open = open + 3.0 * folkmoot_base::math::sqrt(open) + 1.0;
        let of_party = BYTES_PER_MEMBER + BYTES_PER_SEAT * count_weightings(scenario);
        let reading = |(at, group): (usize, &Group)| {
            let bytes = if scenario.shares_attention(GroupId::at(at)) {
                BYTES_PER_QUEUED_READ
            } else {
                BYTES_PER_READER_SLOT
            };
            f64::from(group.n_rows()) * bytes
        };
        let reading: f64 = scenario.groups.iter().enumerate().map(reading).sum();

        let memory = [
            worlds * (of_party * parties as f64 + most_open * reading),
            worlds
                * (BYTES_PER_PROPOSAL * demand.proposals() + BYTES_PER_OPEN_PROPOSAL * most_open),
            BYTES_PER_METRIC_VALUE * demand.values() as f64
                + worlds * (BASE_BYTES_PER_RUN + bytes_of_versions(scenario)),
        ];
        let of_world = BASE_BYTES_PER_RUN + of_party * parties as f64;
        let of_kinds = scenario.kinds.iter().map(|kind| bytes_to_count(scenario, kind, of_world));
        let bytes_to_count = of_kinds.sum::<f64>() + BYTES_PER_SEARCHED_PARTY * parties as f64;
        Demand { memory, bytes_to_count, ..demand }
    }

    /// Returns the estimated peak of a run with its report, in bytes. The counts from the rules
    /// follow the simulation, and can take more.
    pub fn peak_bytes(&self) -> f64 {
        self.bytes().max(self.bytes_to_count)
    }

    /// Returns the estimated memory of a run, in bytes.
    pub fn bytes(&self) -> f64 {
        self.memory.iter().sum()
    }

    /// Returns the number of values that a run records at reporting dates.
    pub fn values(&self) -> u64 {
        u64::from(self.dates) * self.dated as u64
    }

    /// Returns the number of proposals expected within the horizon.
    pub fn proposals(&self) -> f64 {
        self.streams.iter().map(|stream| stream.proposals).sum()
    }

    /// Returns the expected number of proposals that are open at a time.
    pub fn open(&self) -> f64 {
        self.streams.iter().map(|stream| stream.open).sum()
    }
}

/// Returns whether `open` proposals take more memory than a run may. This catches queues that grow
/// for ever, which the estimate does not foresee.
pub fn overflows(parties: u64, open: usize) -> bool {
    (BYTES_PER_OPEN_PROPOSAL + BYTES_PER_READER_SLOT * parties as f64) * open as f64 > MOST_MEMORY
}

/// Estimates the memory for the rings of one kind. Each body that may ask has a world of its own,
/// and games for each band of cost. All are held at once, since a ring can use several.
fn bytes_to_count(scenario: &Scenario, kind: &Kind, bytes_of_world: f64) -> f64 {
    if !kind.pays_out {
        return 0.0;
    }
    let n_askers = match kind.admission.brought_by.len() {
        0 => scenario.groups.len().min(scenario.bodies.len()),
        n_named => n_named,
    };

    let n_rows = |group: &GroupId| f64::from(scenario.groups[group.idx()].n_rows());
    let n_seats_in = |body: &Body| match body.elected {
        Some(election) => f64::from(election.seats),
        None => body.groups.iter().map(n_rows).sum(),
    };
    let mut n_seats = 0.0;
    for band in bands(&kind.route) {
        for stage in route::if_all_pass(&kind.route, band.cost()) {
            if let Decider::Body(body) = kind.route[stage.id.idx()].decider {
                n_seats += n_seats_in(&scenario.bodies[body.idx()]);
            }
        }
    }
    n_askers as f64 * (bytes_of_world + BYTES_PER_COUNTED_SEAT * n_seats)
}

fn bytes_of_versions(scenario: &Scenario) -> f64 {
    let n_parts = |rules: &Scenario| {
        rules.groups.len()
            + rules.bodies.len()
            + rules.sources.len()
            + rules.kinds.iter().map(|kind| kind.route.len()).sum::<usize>()
    };
    BYTES_PER_VERSIONED_PART
        * scenario.all_versions().skip(1).map(|(.., rules)| n_parts(rules)).sum::<usize>() as f64
}

/// Counts the distinct pairs of a deciding body and a weighting. Each stores a weight for
/// everybody.
fn count_weightings(scenario: &Scenario) -> f64 {
    let mut ways = Vec::new();
    for source in &scenario.sources {
        for stage in
            scenario.all_versions().flat_map(|(.., rules)| &rules.kinds[source.kind.idx()].route)
        {
            let Some(body) = stage.decider.body(source.own_body) else { continue };
            let way = (body, stage.mechanism.weighting());
            if !ways.contains(&way) {
                ways.push(way);
            }
        }
    }
    ways.len() as f64
}

fn proposal_streams(scenario: &Scenario) -> Vec<Stream> {
    let days = |length: Ticks| scenario.clock.days(length);
    let horizon = days(scenario.horizon);

    // As many are open at a time as come while one goes its way.
    let way = |kind: KindId| {
        days(
            scenario
                .all_versions()
                .map(|(.., rules)| rules.longest_route(&rules.kinds[kind.idx()]))
                .max()
                .unwrap_or_default(),
        )
    };
    let stream = |path: String, per_day: f64, lasts: f64, kind: KindId| Stream {
        path,
        proposals: per_day * lasts.min(horizon),
        open: per_day * way(kind).min(lasts).min(horizon),
    };

    let of_source = |(at, source): (usize, &crate::scenario::Source)| {
        let of_cell = scenario.cells.iter().any(|cell| cell.name == source.name);
        let key = match source.dates {
            RequestDates::Rate => "arrivals",
            RequestDates::Months(_) => "months",
            RequestDates::Listed(_) => "requests",
        };
        let path = if of_cell {
            format!("cells.{}.work.{key}", source.name)
        } else {
            format!("proposals.{}.{key}", source.name)
        };
        let mut first = stream(path, source.per_day, horizon, source.kind);
        if let Some(list) = source.list() {
            let ms = u64::from(scenario.horizon.0).saturating_mul(scenario.clock.tick_ms);
            first.proposals = list.n_within(ms) as f64;
        }

        let faster = scenario
            .all_versions()
            .filter(|(.., rules)| rules.sources[at].per_day > source.per_day);
        let surges = faster.map(|(_, changes, rules)| {
            let more = rules.sources[at].per_day - source.per_day;
            let lasts = days(longest_time_in_force(scenario, changes));
            let surge = stream(String::new(), more, lasts, source.kind);
            let mut editors = changes
                .iter()
                .map(|change| &scenario.changes[change.idx()])
                .filter(|change| !change.is_attack);
            let editor =
                editors.find(|change| change.edits.iter().any(|(path, _)| *path == first.path));
            let path = editor.map_or_else(
                || first.path.clone(),
                |change| format!("changes.{}.set.\"{}\"", change.name, first.path),
            );
            Stream {
                path,
                proposals: first.proposals + surge.proposals,
                open: first.open + surge.open,
            }
        });

        surges.fold(first.clone(), |most, other| {
            let open = most.open.max(other.open);
            Stream { open, ..if other.proposals > most.proposals { other } else { most } }
        })
    };
    let mut streams: Vec<Stream> = scenario.sources.iter().enumerate().map(of_source).collect();

    let Some(adversary) = &scenario.organisation.adversary else { return streams };
    let kinds = || scenario.sources.iter().filter(|it| it.is_attack()).map(|it| it.kind);
    for (at, step) in adversary.plan.iter().enumerate() {
        if let Some(Inflow { key, arrivals, lasts }) = step.inflow() {
            let path = format!("adversary.plan.{at}.{}.{key}", step.key());
            let lasts = lasts.map_or(horizon, Length::in_days);
            streams
                .extend(kinds().map(|kind| stream(path.clone(), arrivals.per_day(), lasts, kind)));
        }
    }
    streams
}

/// Returns an upper bound on the time for which these changes are in force together during a run.
fn longest_time_in_force(scenario: &Scenario, changes: ChangeSet) -> Ticks {
    let limits = changes.iter().map(|change| &scenario.changes[change.idx()]).flat_map(|change| {
        let lasts =
            change.lasts.filter(|_| change.confirm.is_none() && change.again_after.is_none());
        [lasts, Some(Ticks(scenario.horizon.0.saturating_sub(change.at.0)))]
    });
    limits.flatten().min().unwrap_or(scenario.horizon)
}

/// Formats a number without decimals, or in scientific notation from 1e15 on.
pub(crate) fn in_digits(number: f64) -> String {
    if number < 1e15 { format!("{number:.0}") } else { format!("{number:.0e}") }
}

/// Formats a number of bytes in kB, MB or GB.
pub fn in_bytes(bytes: f64) -> String {
    match bytes {
        b if b < 1e6 => format!("{:.0} kB", b / 1e3),
        b if b < 1e9 => format!("{:.1} MB", b / 1e6),
        b if b < 1e15 => format!("{:.1} GB", b / 1e9),
        _ => "more than a million GB".to_owned(),
    }
}
