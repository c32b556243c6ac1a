//! `--vary veto`: the time to object and the objections needed, against the same rules without the
//! veto.

use super::draft::{Draft, shown, toml_string};
use super::rules::{amount, days, describe_deciders, describe_funders, percentage};
use super::turnout::PARTS_OF_THE_TURNOUT;
use folkmoot_analysis::amendments::steps::{
    MoneyStep, NewStep, add_step, money_kinds, money_steps, n_taking_part, named_stage, veto_steps,
};
use folkmoot_analysis::amendments::values::{Unit, surrounding};
use folkmoot_analysis::stress::Requests;
use folkmoot_base::format::{count_of, distinct};
use folkmoot_base::rules::route;
use folkmoot_base::units::{GroupId, Money};
use folkmoot_engine::control::by_body::funding_groups;
use folkmoot_engine::control::{CostBand, bands};
use folkmoot_engine::scenario::{Body, Kind, NONE, Problems, Scenario, UNCHANGED, number};
use folkmoot_runs::command_line::Edit;
use folkmoot_runs::plan::{group_path, path_of};
use toml::{Table, Value};

/// The times to object that a sweep tries.
pub const WINDOW_DAYS: [u32; 4] = [1, 3, 7, 14];

/// The numbers of objections that a sweep tries.
const OBJECTIONS: [f64; 3] = [1.0, 2.0, 4.0];

/// The time to object and the most objections needed in a veto that a sweep adds.
const ADDED_WINDOW_DAYS: u32 = 7;
const ADDED_OBJECTIONS: u32 = 2;

/// A right to object, which the scenario has or the experiment adds.
pub(super) struct Veto {
    /// The paths of all its steps.
    pub paths: Vec<String>,
    n_seats: u32,
    /// The time to object in each step, in days.
    windows: Vec<f64>,
    /// The cost at which the veto begins or, if it covers the smallest requests, ends; in currency
    /// units.
    pub threshold: Option<f64>,
    /// The requests that can reach its steps; empty for an added veto, which all can.
    pub covered: Vec<Requests>,
    /// Who may object, such as `the funders`.
    pub holders: String,
    /// Whether the holders are elected or drawn, and so are no side in a dispute.
    has_changing_holders: bool,
    /// Whether the scenario lacks the veto, and the experiment adds it.
    pub is_added: bool,
}

pub(super) fn vary(draft: &mut Draft, scenario: &Scenario) -> Result<(), Problems> {
    let veto = match Veto::among(scenario, money_steps(scenario)) {
        Some(veto) => veto,
        None => Veto::add(draft, scenario, &money_kinds(scenario))?,
    };
    draft.question = if veto.is_added {
        format!("What could {} stop with a right to object, and at what cost?", veto.holders)
    } else if veto.has_changing_holders {
        format!("What does it cost that {} may object?", veto.holders)
    } else {
        format!("What can {} stop by objecting, and at what cost?", veto.holders)
    };
    veto.try_switch(draft, [NONE, UNCHANGED], veto.name());

    let with_veto = draft.scenario.clone();
    let mut steps = money_steps(&with_veto);
    steps.retain(|step| veto.paths.contains(&step.path()));

    // A stated turnout holds for a window of any length, so the window cannot act.
    if let Some(n_usual) = n_taking_part(&with_veto, &steps) {
        vary_objections(draft, &veto, &PARTS_OF_THE_TURNOUT.map(|part| (part * n_usual).round()));
    } else {
        let present = veto.windows.iter().sum::<f64>() / veto.windows.len() as f64;
        let windows = surrounding(&WINDOW_DAYS.map(f64::from), present, Unit::Whole, f64::INFINITY);
        draft.try_lever(&veto.keys("window"), &windows.into_iter().map(days).collect::<Vec<_>>());
        vary_objections(draft, &veto, &[]);
    }
    Ok(())
}

/// Varies the objections that stop a request, in the unit in which the steps count them. If they
/// count in different units, or by group, seats take their place. `for_crowd` has further numbers
/// of seats, which count if they are above the usual ones.
fn vary_objections(draft: &mut Draft, veto: &Veto, for_crowd: &[f64]) {
    let n_seats = f64::from(veto.n_seats);
    let mut usual = OBJECTIONS.to_vec();
    usual.extend(for_crowd.iter().filter(|n| **n > OBJECTIONS[2]));

    for key in ["seats", "weight", "weight_above", "votes"] {
        let paths = veto.keys(&format!("objections.{key}"));
        let stated = paths.iter().map(|path| number(&shown(&draft.present_value(path)?)));
        let Some(stated) = stated.collect::<Option<Vec<f64>>>() else { continue };

        let present = stated.iter().sum::<f64>() / stated.len() as f64;
        let values: Vec<Value> = match key {
            "seats" => {
                surrounding(&usual, present, Unit::Whole, n_seats).into_iter().map(amount).collect()
            }
            "votes" => surrounding(&[], present, Unit::Fine, f64::INFINITY)
                .into_iter()
                .map(amount)
                .collect(),
            _ => surrounding(&[], 100.0 * present, Unit::Fine, 100.0)
                .into_iter()
                .map(percentage)
                .collect(),
        };
        draft.try_lever(&paths, &values);
        return;
    }

    let by_seats = |n: f64| Value::Table(Table::from_iter([("seats".to_owned(), amount(n))]));
    let counts = usual.into_iter().filter(|n| *n <= n_seats);
    draft.try_lever(&veto.keys("objections"), &counts.map(by_seats).collect::<Vec<_>>());
}

impl Veto {
    /// Finds the veto among some steps; `None` if nobody may object there.
    pub(super) fn among(scenario: &Scenario, steps: Vec<MoneyStep>) -> Option<Veto> {
        let steps = veto_steps(steps);
        let window = |step: &MoneyStep| step.stage.mechanism.clock().unwrap_or_default();
        Some(Veto {
            paths: distinct(steps.iter().map(MoneyStep::path)),
            n_seats: steps.iter().map(|step| step.body.seats(&scenario.groups)).min()?,
            windows: steps.iter().map(|step| scenario.clock.days(window(step))).collect(),
            threshold: threshold(&steps).map(Money::major),
            covered: covered_requests(&steps),
            holders: describe_deciders(scenario, &steps),
            has_changing_holders: steps
                .iter()
                .all(|step| step.body.elected.is_some() || step.body.drawn.is_some()),
            is_added: false,
        })
    }

    /// Lets all funders object to every request of some kinds.
    ///
    /// # Errors
    /// If there are no funders, or the rules would be invalid.
    pub(super) fn add(
        draft: &mut Draft,
        scenario: &Scenario,
        kinds: &[&Kind],
    ) -> Result<Veto, Problems> {
        let funders = funders_outside_cells(scenario);
        let n_seats: u32 = funders.iter().map(|id| scenario.groups[id.idx()].count).sum();
        if n_seats == 0 {
            return Err(draft.refusal(
                "expected a step with `optimistic` for `--vary veto`, or funders to give one to, found neither",
                "add a step with `optimistic` to a route, or give the funders a `pledge` or `dues`",
            ));
        }

        let (body, mut edits) = body_of_funders(draft, scenario, n_seats);
        let stages = || kinds.iter().flat_map(|kind| &kind.route);
        let name = unused_name("veto", &|name| stages().any(|it| it.name == name));
        let keys = format!(
            "optimistic = {{ body = {}, window = \"{ADDED_WINDOW_DAYS} days\", objections = {{ seats = {} }} }}",
            toml_string(&body),
            n_seats.min(ADDED_OBJECTIONS)
        );
        for kind in kinds {
            edits.extend(add_step(scenario, kind, &[named_stage(&name, &keys)], NewStep::LetsPass));
        }

        if let Err(problems) = draft.set(&edits) {
            let reason = &problems.0[0].message;
            return Err(draft.refusal(
                &format!("`--vary veto` cannot add a right to object: {reason}"),
                "add a step with `optimistic` where it fits",
            ));
        }

        Ok(Veto {
            paths: kinds
                .iter()
                .map(|kind| path_of(&["decisions", &kind.name, "route", &name]))
                .collect(),
            n_seats,
            windows: vec![ADDED_WINDOW_DAYS.into()],
            threshold: None,
            covered: Vec::new(),
            holders: describe_funders(scenario),
            has_changing_holders: false,
            is_added: true,
        })
    }

    /// Returns what a report calls the veto. The rules may have a veto in another form beside an
    /// added one.
    fn name(&self) -> String {
        if self.is_added { "the added veto" } else { "the veto" }.to_owned()
    }

    /// Returns the name, with the terms of an added veto, for a sweep that does not vary them.
    pub(super) fn name_with_terms(&self) -> String {
        if !self.is_added {
            return self.name();
        }
        let objections = count_of(self.n_seats.min(ADDED_OBJECTIONS), "objection");
        format!("{} ({objections} in {ADDED_WINDOW_DAYS} days)", self.name())
    }

    /// Adds the lever that takes all steps of the veto out. Returns false if the rules need them.
    pub(super) fn try_switch(&self, draft: &mut Draft, values: [&str; 2], name: String) -> bool {
        let is_added = draft.try_lever(&self.paths, &values.map(Value::from));
        if is_added {
            draft.names.push((self.paths[0].clone(), name));
        }
        is_added
    }

    /// Returns the paths of one key of the rule in all steps.
    fn keys(&self, key: &str) -> Vec<String> {
        self.paths.iter().map(|path| format!("{path}.optimistic.{key}")).collect()
    }
}

/// Returns the funders who can be given a seat. The members of a cell sit only in that cell.
fn funders_outside_cells(scenario: &Scenario) -> Vec<GroupId> {
    let mut funders = funding_groups(scenario);
    funders.retain(|id| scenario.cells.iter().all(|cell| cell.group != *id));
    funders
}

/// Returns the name of a body that seats all funders and nobody else, and any edits that create it.
fn body_of_funders(draft: &Draft, scenario: &Scenario, n_funders: u32) -> (String, Vec<Edit>) {
    let funders = funders_outside_cells(scenario);
    let fits = |body: &&Body| body.groups == funders && body.seats(&scenario.groups) == n_funders;
    if let Some(body) = scenario.bodies.iter().find(fits) {
        return (body.name.clone(), Vec::new());
    }

    let name = unused_name("all_funders", &|name| scenario.bodies.iter().any(|it| it.name == name));
    let mut edits = vec![(format!("bodies.{name}"), "{ kind = \"stakeholder_group\" }".to_owned())];
    for id in funders {
        let path = group_path(scenario, &scenario.groups[id.idx()].name, "seats");
        let present = draft.present_value(&path);
        let mut seats = present.and_then(|it| it.as_array().cloned()).unwrap_or_default();
        seats.push(name.as_str().into());
        edits.push((path, Value::Array(seats).to_string()));
    }
    (name, edits)
}

fn unused_name(wanted: &str, is_taken: &dyn Fn(&str) -> bool) -> String {
    let mut name = wanted.to_owned();
    while is_taken(&name) {
        name.insert_str(0, "new_");
    }
    name
}

/// Returns the requests that can reach some steps.
fn covered_requests(steps: &[MoneyStep]) -> Vec<Requests> {
    let mut covered = Vec::new();
    for MoneyStep { kind, id, .. } in steps {
        for band in bands(&kind.route) {
            if route::reachable_or_referred(&kind.route, band.cost()).contains(id) {
                covered.push(Requests { kind: kind.name.clone(), band });
            }
        }
    }
    covered
}

/// Returns the cost above which requests can reach some steps, or else the cost up to which they
/// can; `None` if all requests can.
fn threshold(steps: &[MoneyStep]) -> Option<Money> {
    let covered: Vec<CostBand> = covered_requests(steps).iter().map(|it| it.band).collect();
    let lowest = covered.iter().map(|band| band.above).min()?;
    let tops: Option<Vec<Money>> = covered.iter().map(|band| band.at_most).collect();
    lowest.or_else(|| tops?.into_iter().max())
}
