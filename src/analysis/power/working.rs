//! The breakdown of what a side can stop: the rows of requests, the steps in which the side sits,
//! and the participation that is assumed.

use super::Side;
use super::accounts::{RowId, RowShare};
use folkmoot_base::format::{distinct, list, trimmed, whole_percent};
use folkmoot_base::rules::{Stage, route};
use folkmoot_base::text::capital;
use folkmoot_base::units::{BodyId, GroupId};
use folkmoot_engine::control::{CostBand, bands};
use folkmoot_engine::scenario::{Body, Pays, Scenario, Source, has_deadline};
use folkmoot_explain::authority::{RequestNames, describe_step};
use std::collections::BTreeMap;

/// What a side can stop of some requests, as a mean over the staged disputes. Over all rows, the
/// products of `weight` and `stopped` add up to the side's figure.
#[derive(Clone, Debug, PartialEq)]
pub struct StoppedRow {
    /// The kind of decision and the band of cost.
    pub label: String,
    /// The share of all money requested.
    pub weight: f64,
    /// The share of these requests that the side stops.
    pub stopped: f64,
    /// The steps in which the side sits, in words.
    pub steps: String,
}

/// Neighbouring rows in which a side has the same steps, with their sums over the replicates.
struct MergedRows<'s> {
    kind: usize,
    band: CostBand,
    seats: Vec<Seat<'s>>,
    weight: f64,
    stopped_weight: f64,
}

/// A stage that can stop a request, and its body, in which a side sits.
#[derive(Clone, Copy, PartialEq)]
struct Seat<'s> {
    stage: &'s Stage,
    body: BodyId,
}

/// Averages what a side stops of each row over the replicates, and merges neighbouring rows in
/// which the side has the same seats.
pub(super) fn mean_rows(
    scenario: &Scenario,
    side: &Side,
    replicates: &[Vec<RowShare>],
) -> Vec<StoppedRow> {
    let mut by_row: BTreeMap<RowId, Vec<&RowShare>> = BTreeMap::new();
    for share in replicates.iter().flatten() {
        by_row.entry(share.row).or_default().push(share);
    }

    let mut merged: Vec<MergedRows> = Vec::new();
    for (RowId { kind, band }, shares) in by_row {
        let band = bands(&scenario.kinds[kind].route)[band];
        let seats = seats_of(scenario, side, kind, band);
        let weight = shares.iter().map(|it| it.weight).sum();
        let stopped_weight = shares.iter().map(|it| it.weight * it.stopped).sum();

        match merged.last_mut() {
            Some(last) if last.kind == kind && last.seats == seats => {
                last.band.at_most = band.at_most;
                last.weight += weight;
                last.stopped_weight += stopped_weight;
            }
            _ => merged.push(MergedRows { kind, band, seats, weight, stopped_weight }),
        }
    }

    let total = merged.iter().map(|rows| rows.weight).sum();
    merged.iter().map(|rows| rows.to_row(scenario, side, total)).collect()
}

/// From this share on, a row in which a side has no seat says why some of it stops.
const MIN_INDIRECT_SHARE: f64 = 0.05;

impl MergedRows<'_> {
    fn to_row(&self, scenario: &Scenario, side: &Side, total_weight: f64) -> StoppedRow {
        let kind = &scenario.kinds[self.kind];
        let called = |body: BodyId| scenario.called(&scenario.bodies[body.idx()].name);

        let mut steps: Vec<String> =
            self.seats.iter().map(|seat| describe_step(scenario, &kind.name, seat.stage)).collect();
        if let Some(body) = kind.instalments.and_then(|terms| terms.reviewed_by)
            && !groups_in(scenario, side, body).is_empty()
        {
            steps.push(format!("Instalments are reviewed by the {}.", called(body)));
        }
        if steps.is_empty() {
            let sets_budgets = scenario
                .sources
                .iter()
                .filter(|it| is_budget(it))
                .any(|it| !all_seats(scenario, side, it).is_empty());
            let place = if sets_budgets {
                "Only through budgets."
            } else if self.stopped_weight >= MIN_INDIRECT_SHARE * self.weight {
                "It has no seat here. Its other refusals have this effect."
            } else {
                "It has no seat here."
            };
            steps.push(place.to_owned());
        }

        StoppedRow {
            label: capital(&RequestNames::of(&[scenario], &kind.name).in_band(self.band)),
            weight: self.weight / total_weight,
            stopped: self.stopped_weight / self.weight,
            steps: steps.join(" "),
        }
    }
}

/// Returns the groups of a side that sit in a body.
fn groups_in(scenario: &Scenario, side: &Side, body: BodyId) -> Vec<GroupId> {
    let seated = scenario.bodies[body.idx()].groups.iter().copied();
    seated.filter(|id| side.groups.contains(&scenario.groups[id.idx()].name)).collect()
}

/// Returns the seats of a side on the way of a row, under the rules of day 0.
fn seats_of<'s>(scenario: &'s Scenario, side: &Side, kind: usize, band: CostBand) -> Vec<Seat<'s>> {
    let route = &scenario.kinds[kind].route;
    let sources = scenario.sources.iter().filter(|it| it.kind.idx() == kind && !it.is_attack());

    let mut seats = Vec::new();
    for route::Visit { id, stage, .. } in route::if_all_pass(route, band.cost()) {
        if !route::decides(route, id, band.cost()) {
            continue;
        }
        for body in distinct(sources.clone().filter_map(|it| stage.decider.body(it.own_body))) {
            if groups_in(scenario, side, body).iter().any(|id| !stage.recused_groups.contains(id)) {
                seats.push(Seat { stage, body });
            }
        }
    }
    seats
}

/// Returns the seats of a side on the ways of a stream, at any cost.
fn all_seats<'s>(scenario: &'s Scenario, side: &Side, source: &Source) -> Vec<Seat<'s>> {
    let kind = source.kind.idx();
    let bands = bands(&scenario.kinds[kind].route).into_iter();
    bands.flat_map(|band| seats_of(scenario, side, kind, band)).collect()
}

fn is_budget(source: &Source) -> bool {
    source.pays == Pays::Budgets || source.refills.is_some()
}

/// Returns the note that a strict rule for budgets lowers what a side can stop; `None` unless a
/// rule set decides on budgets.
pub fn describe_blocked_budgets(sets: &[&Scenario]) -> Option<&'static str> {
    let has_budgets = sets.iter().flat_map(|set| &set.sources).any(is_budget);
    has_budgets.then_some("A budget that is blocked anyway leaves a side less to stop.")
}

/// The inputs that decide whether the members of a side take part in its steps.
#[derive(Default)]
pub struct TakingPart {
    attendances: Vec<f64>,
    turnouts: Vec<f64>,
    diligences: Vec<f64>,
    days_per_reading: Vec<f64>,
    days_to_sign: Vec<f64>,
    /// Whether members make extra time for a request that asks for much money.
    reads_large_sooner: bool,
}

impl TakingPart {
    /// Words the inputs, to follow "each member"; `None` if there are none.
    pub(crate) fn describe(&self) -> Option<String> {
        let shares = |values: &[f64]| describe_range(values, &whole_percent);
        let reading = describe_range(&self.days_per_reading, &|days| trimmed(days, 1));
        let signing = describe_range(&self.days_to_sign, &|days| trimmed(days, 1));
        let clauses: Vec<String> = [
            shares(&self.attendances).map(|it| format!("attends {it} of the meetings")),
            shares(&self.turnouts).map(|it| format!("takes part {it} of the time")),
            shares(&self.diligences).map(|it| format!("answers at least {it} of written votes")),
            reading.map(|days| self.describe_reading(&days)),
            signing
                .map(|days| format!("looks at a request for approval within {}", in_days(&days))),
        ]
        .into_iter()
        .flatten()
        .collect();

        (!clauses.is_empty()).then(|| list(&clauses))
    }

    /// Words how fast members read, given the number or the range of `days` for a request.
    fn describe_reading(&self, days: &str) -> String {
        let time = in_days(days);
        if self.reads_large_sooner {
            format!("reads a small request in {time}, and a large one sooner")
        } else {
            format!("reads a request in {time}")
        }
    }

    /// Adds how all members of a body take part in a stage.
    pub(crate) fn add_body(&mut self, scenario: &Scenario, stage: &Stage, id: BodyId) {
        let body = &scenario.bodies[id.idx()];
        body.groups.iter().for_each(|group| self.add(scenario, stage, body, *group));
    }

    fn add(&mut self, scenario: &Scenario, stage: &Stage, body: &Body, id: GroupId) {
        let group = &scenario.groups[id.idx()];
        if stage.at_meeting {
            self.attendances
                .extend(body.meets.as_ref().map(|it| group.attendance(body, it).value()));
            return;
        }
        if group.turnout_in(body).is_none()
            && let Some(days) = scenario.days_to_sign(stage, body)
        {
            self.days_to_sign.push(days);
            return;
        }
        // A step without a period waits for its members, however slowly they answer.
        if !has_deadline(stage) {
            return;
        }
        if let Some(turnout) = group.turnout_in(body) {
            self.turnouts.push(turnout.value());
            return;
        }

        self.reads_large_sooner = scenario.organisation.vigilance.materiality.value() < 1.0
            && scenario.sources.iter().any(|source| source.pays != Pays::Nothing);
        let usual = group.attention.median();
        let listed = group.members.iter().map(|member| member.attention.unwrap_or(usual));
        for per_day in listed.chain(group.members.is_empty().then_some(usual)) {
            if per_day > 0.0 {
                self.days_per_reading.push(1.0 / per_day);
            }
        }
        let least_turnout = group.diligence_in(body) * scenario.duty_in(stage, body);
        if least_turnout >= 0.01 {
            self.diligences.push(least_turnout);
        }
    }
}

fn in_days(days: &str) -> String {
    if days == "1" { "a day".to_owned() } else { format!("{days} days") }
}

/// Words the least and the largest of some values; `None` without any.
fn describe_range(values: &[f64], word: &dyn Fn(f64) -> String) -> Option<String> {
    let ends = [values.iter().copied().reduce(f64::min)?, values.iter().copied().reduce(f64::max)?];
    Some(distinct(ends.map(word)).join(" to "))
}

impl Side {
    /// Says what attendance, turnout or attention is assumed of the side's members in its steps;
    /// `None` if the steps use none of these.
    pub fn describe_taking_part(&self, scenario: &Scenario) -> Option<String> {
        let who = if self.members > 1 { "each member" } else { "it" };
        Some(format!("Assumed: {who} {}.", self.describe_habits(scenario)?))
    }

    /// Words how a member of this side takes part, to follow "each member"; `None` if the side has
    /// no seat in any step that spends.
    pub fn describe_habits(&self, scenario: &Scenario) -> Option<String> {
        let mut inputs = TakingPart::default();
        for source in scenario
            .sources
            .iter()
            .filter(|it| !it.is_attack() && (it.pays != Pays::Nothing || is_budget(it)))
        {
            for Seat { stage, body } in all_seats(scenario, self, source) {
                for group in groups_in(scenario, self, body) {
                    inputs.add(scenario, stage, &scenario.bodies[body.idx()], group);
                }
            }
        }
        inputs.describe()
    }
}

/// Words how the members of some bodies take part in their stages, to follow "each member".
pub fn describe_taking_part_in(scenario: &Scenario, steps: &[(&Stage, BodyId)]) -> Option<String> {
    let mut inputs = TakingPart::default();
    for (stage, id) in steps {
        inputs.add_body(scenario, stage, *id);
    }
    inputs.describe()
}
