//! `--vary veto`: the time to object and the objections needed, against the same rules without the
//! veto.

use super::draft::{Draft, shown, toml_string};
use super::rules::{amount, days, describe_deciders, percentage};
use crate::amendments::steps::{
    MoneyStep, NewStep, add_step, money_kinds, money_steps, named_stage, veto_steps,
};
use crate::amendments::values::{Unit, surrounding};
use crate::command_line::Edit;
use crate::plan::{group_path, path_of};
use folkmoot_base::format::distinct;
use folkmoot_base::rules::route;
use folkmoot_base::units::Money;
use folkmoot_model::control::by_body::funding_groups;
use folkmoot_model::control::{CostBand, bands};
use folkmoot_model::scenario::{Body, Kind, NONE, Problems, Scenario, UNCHANGED, number};
use toml::{Table, Value};

/// The times to object that a sweep tries.
pub const WINDOW_DAYS: [u32; 4] = [1, 3, 7, 14];
const OBJECTIONS: [f64; 3] = [1.0, 2.0, 4.0];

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
    /// Who may object, such as `the funders`.
    holders: String,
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
    } else {
        format!("What can {} stop by objecting, and at what cost?", veto.holders)
    };

    let usual = WINDOW_DAYS.map(f64::from);
    let present = veto.windows.iter().sum::<f64>() / veto.windows.len() as f64;
    let windows = surrounding(&usual, present, Unit::Whole, f64::INFINITY);

    veto.try_switch(draft, [NONE, UNCHANGED]);
    draft.try_lever(&veto.keys("window"), &windows.into_iter().map(days).collect::<Vec<_>>());
    vary_objections(draft, &veto);
    Ok(())
}

/// Varies the objections that stop a request, in the unit in which the steps count them. If they
/// count in different units, or by group, seats take their place.
fn vary_objections(draft: &mut Draft, veto: &Veto) {
    let n_seats = f64::from(veto.n_seats);
    for key in ["seats", "weight", "weight_above", "votes"] {
        let paths = veto.keys(&format!("objections.{key}"));
        let stated = paths.iter().map(|path| number(&shown(&draft.present_value(path)?)));
        let Some(stated) = stated.collect::<Option<Vec<f64>>>() else { continue };

        let present = stated.iter().sum::<f64>() / stated.len() as f64;
        let values: Vec<Value> = match key {
            "seats" => surrounding(&OBJECTIONS, present, Unit::Whole, n_seats)
                .into_iter()
                .map(amount)
                .collect(),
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
    let counts = OBJECTIONS.into_iter().filter(|n| *n <= n_seats);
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
            holders: describe_deciders(scenario, &steps),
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
        const WINDOW: u32 = 7;

        let funders = funding_groups(scenario);
        let n_seats: u32 = funders.iter().map(|id| scenario.groups[id.idx()].count).sum();
        if n_seats == 0 {
            return Err(draft.refusal(
                "expected a right to object for `--vary veto`, or funders to give one, found neither",
                "add a step with `optimistic` to a route, or give the funders a `pledge` or `dues`",
            ));
        }

        let (body, mut edits) = body_of_funders(draft, scenario, n_seats);
        let stages = || kinds.iter().flat_map(|kind| &kind.route);
        let name = unused_name("veto", &|name| stages().any(|it| it.name == name));
        let keys = format!(
            "optimistic = {{ body = {}, window = \"{WINDOW} days\", objections = {{ seats = {} }} }}",
            toml_string(&body),
            n_seats.min(2)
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
            windows: vec![WINDOW.into()],
            threshold: None,
            holders: "the funders".to_owned(),
            is_added: true,
        })
    }

    /// Adds the lever that takes all steps of the veto out. Returns false if the rules need them.
    pub(super) fn try_switch(&self, draft: &mut Draft, values: [&str; 2]) -> bool {
        let is_added = draft.try_lever(&self.paths, &values.map(Value::from));
        if is_added {
            draft.names.push((self.paths[0].clone(), "the veto"));
        }
        is_added
    }

    /// Returns the paths of one key of the rule in all steps.
    fn keys(&self, key: &str) -> Vec<String> {
        self.paths.iter().map(|path| format!("{path}.optimistic.{key}")).collect()
    }
}

/// Returns the name of a body that seats all funders and nobody else, and any edits that create it.
fn body_of_funders(draft: &Draft, scenario: &Scenario, n_funders: u32) -> (String, Vec<Edit>) {
    let funders = funding_groups(scenario);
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

/// Returns the cost above which requests can reach some steps, or else the cost up to which they
/// can; `None` if all requests can.
fn threshold(steps: &[MoneyStep]) -> Option<Money> {
    let mut covered = Vec::new();
    for MoneyStep { kind, id, .. } in steps {
        let is_covered =
            |band: &CostBand| route::reachable_or_referred(&kind.route, band.cost()).contains(id);
        covered.extend(bands(&kind.route).into_iter().filter(is_covered));
    }

    let lowest = covered.iter().map(|band| band.above).min()?;
    let tops: Option<Vec<Money>> = covered.iter().map(|band| band.at_most).collect();
    lowest.or_else(|| tops?.into_iter().max())
}
