//! Finds budgets, limits, wallets, reserves and instalments that have no effect, or that stop
//! honest work.

use super::pilot::{FEWEST, Observations};
use super::unused_stages::ways;
use super::{RARE_EVENT_SHARE, body_path};
use folkmoot_base::format::{self, exact_money};
use folkmoot_base::rules::{Asks, Defect, Flaw, Stage, route};
use folkmoot_base::units::{BodyId, CellId, KindId, Money};
use folkmoot_engine::control::{CostBand, bands};
use folkmoot_engine::scenario::{
    Approvers, Cell, Instalments, Kind, Pays, Scenario, Source, SpendingControl,
};

/// A limit is too tight where it stops more than this share of the honest proposals that it applies
/// to.
const MAX_STOPPED_SHARE: f64 = 0.25;

/// Returns all that is wrong with the controls on spending.
pub(crate) fn defects(scenario: &Scenario, trial: &Observations) -> Vec<Defect> {
    let mut found: Vec<_> =
        scenario.cells.iter().filter_map(|cell| budget_defect(scenario, cell)).collect();
    found.extend(controls(scenario).filter_map(|control| idle_control_defect(scenario, control)));
    found.extend(
        (0..scenario.bodies.len())
            .filter_map(|body| bypassed_limit_defect(scenario, BodyId::at(body))),
    );
    for (id, kind) in scenario.kinds.iter().enumerate().map(|(at, kind)| (KindId::at(at), kind)) {
        found.extend(
            (0..kind.route.len()).filter_map(|stage| unpayable_stage_defect(scenario, id, stage)),
        );
        found.extend(kind.instalments.and_then(|terms| instalments_defect(scenario, id, terms)));
        found.extend(missing_reserve_defect(scenario, kind));
    }
    match whole_reserve_defect(scenario) {
        Some(defect) => found.push(defect),
        None => found.extend(
            controls(scenario).filter_map(|control| tight_control_defect(scenario, control, trial)),
        ),
    }
    found
}

/// Returns every limit and wallet of the scenario.
fn controls(scenario: &Scenario) -> impl Iterator<Item = SpendingControl> {
    let kinds = scenario
        .kinds
        .iter()
        .enumerate()
        .filter_map(|(at, kind)| kind.limit.and(Some(KindId::at(at))));
    let cells = scenario
        .cells
        .iter()
        .enumerate()
        .filter_map(|(at, cell)| cell.limit.and(Some(CellId::at(at))));
    let bodies = scenario.bodies.iter().enumerate().flat_map(|(at, body)| {
        let id = BodyId::at(at);
        [
            body.limit.and(Some(SpendingControl::Body(id))),
            body.wallet.and(Some(SpendingControl::Wallet(id))),
        ]
    });
    kinds.map(SpendingControl::Kind).chain(cells.map(SpendingControl::Cell)).chain(bodies.flatten())
}

fn control_path(scenario: &Scenario, control: SpendingControl) -> String {
    match control {
        SpendingControl::Kind(kind) => {
            format!("decisions.{}.limit", scenario.kinds[kind.idx()].name)
        }
        SpendingControl::Cell(cell) => format!("cells.{}.limit", scenario.cells[cell.idx()].name),
        SpendingControl::Body(body) => body_path(&scenario.bodies[body.idx()], "limit"),
        SpendingControl::Wallet(body) => body_path(&scenario.bodies[body.idx()], "wallet"),
        SpendingControl::Reserve => "treasury.reserve".to_owned(),
    }
}

/// Returns whether a limit or a wallet can apply to a proposal of a source, at any cost.
fn applies_to(scenario: &Scenario, control: SpendingControl, source: &Source) -> bool {
    if let SpendingControl::Wallet(body) = control {
        return scenario.wallet_of(source) == Some(body);
    }
    let bands = bands(&scenario.kinds[source.kind.idx()].route);
    let approvers = bands.iter().flat_map(|band| scenario.possible_approvers(source, band.cost()));
    approvers
        .chain([Approvers::default()])
        .any(|approver| scenario.limits_on(source, approver).any(|(other, _)| other == control))
}

/// Reports a cell that has a budget, and paid work that no limit per period covers. A budget only
/// sets money aside, so the cell can spend beyond it.
fn budget_defect(scenario: &Scenario, cell: &Cell) -> Option<Defect> {
    let amount = cell.budget?.amount;
    let every = cell.budget?.every;
    let mut work = scenario
        .paying_sources()
        .filter(|source| source.cell().is_some() && source.own_body == cell.body);
    let is_unlimited = |source: &Source| {
        scenario.limits_on(source, Approvers::default()).all(|(_, limit)| limit.period().is_none())
    };
    let name = &cell.name;
    let terms = format!("{{ amount = {}, every = \"{every}\" }}", amount.major());
    let message = format!(
        "this budget limits nothing: what `{name}` spends beyond it is paid from the common pool"
    );
    let hint = format!(
        "a `budget` only sets money aside; to cap the team's spending, replace it with `wallet = {terms}`, or add `limit = {terms}`"
    );
    work.any(is_unlimited)
        .then(|| Defect::new(Flaw::IdleControl, format!("cells.{name}.budget"), message, hint))
}

fn idle_control_defect(scenario: &Scenario, control: SpendingControl) -> Option<Defect> {
    if scenario.paying_sources().any(|source| applies_to(scenario, control, source)) {
        return None;
    }

    let name = |body: BodyId| &scenario.bodies[body.idx()].name;
    let (message, hint) = match control {
        SpendingControl::Kind(kind) => (
            format!(
                "this limit applies to nothing: no request of kind `{}` pays out money",
                scenario.kinds[kind.idx()].name
            ),
            "give a stream of this kind `pays = \"at_once\"`, or remove `limit`",
        ),
        SpendingControl::Cell(cell) => (
            format!(
                "this limit applies to nothing: `{}` proposes no paid work and no purchases",
                scenario.cells[cell.idx()].name
            ),
            "give the team `work`, or remove `limit`",
        ),
        SpendingControl::Body(body) => (
            format!(
                "this limit applies to nothing: `{}` is never the last body to approve a payment",
                name(body)
            ),
            "move `limit` to the body that approves last, or to the kind of decision; a `wallet` caps what a body's members propose",
        ),
        SpendingControl::Wallet(body) => (
            format!(
                "this wallet is never spent: `{}` proposes nothing that it could pay for",
                name(body)
            ),
            "give its holders `work` or a stream with `pays = \"at_once\"`, or remove `wallet`; a `limit` caps what a body approves",
        ),
        SpendingControl::Reserve => return None,
    };

    Some(Defect::new(Flaw::IdleControl, control_path(scenario, control), message, hint))
}

/// Reports a body's limit that covers some payments while others evade it: they skip the body's
/// stage, or the body can only object to what a body without a limit approves. Skips kinds of
/// decision that have their own limit.
fn bypassed_limit_defect(scenario: &Scenario, id: BodyId) -> Option<Defect> {
    let body = &scenario.bodies[id.idx()];
    let control = SpendingControl::Body(id);
    body.limit.filter(|_| {
        scenario.paying_sources().any(|source| applies_to(scenario, control, source))
    })?;

    let bypass = |source: &Source, cost: Money| {
        let way =
            route::if_all_pass(&scenario.kinds[source.kind.idx()].route, cost).map(|it| it.stage);
        let is_met = |stage: &&Stage| stage.decider.body(source.own_body) == Some(id);
        let mut stages = way.clone().filter(is_met);
        let approver = scenario.approver(source, cost)?;
        if approver == id {
            let is_skipped =
                stages.all(|stage| stage.optional.is_some() || stage.is_skipped_if_urgent);
            return is_skipped.then(|| format!("skips the step of `{}`", body.name));
        }

        let last_asked = way.filter(|it| it.mechanism.asks() != Asks::Nothing).last()?;
        let other = &scenario.bodies[approver.idx()];
        (is_met(&last_asked)
            && last_asked.mechanism.asks() == Asks::Objection
            && other.limit.is_none())
        .then(|| format!("`{}` approves and `{}` does not object to", other.name, body.name))
    };

    let (kind, how) = scenario.paying_sources().find_map(|source| {
        let kind = &scenario.kinds[source.kind.idx()];
        let how = bands(&kind.route).iter().find_map(|band| bypass(source, band.cost()));
        Some((&kind.name, how.filter(|_| kind.limit.is_none())?))
    })?;

    let message = format!("this limit does not cover a request of kind `{kind}` that {how}");
    let hint = format!(
        "unless that is intended, give `decisions.{kind}` a `limit`: it covers every way through the route"
    );
    Some(Defect::new(Flaw::BypassedRule, body_path(body, "limit"), message, hint))
}

/// Reports a stage that is only for costs above what the spending controls allow.
fn unpayable_stage_defect(scenario: &Scenario, id: KindId, stage: usize) -> Option<Defect> {
    let route = &scenario.kinds[id.idx()].route;
    let costs: Vec<CostBand> =
        bands(route).into_iter().filter(|band| ways(route, band.cost())[stage].is_some()).collect();
    let exceeded = |source: &Source, band: &CostBand| {
        scenario
            .largest_payment(source, band.cost())
            .filter(|(most, _)| band.above.is_some_and(|above| above >= *most))
    };
    let sources = scenario.sources.iter().filter(|source| source.kind == id);
    let all: Option<Vec<_>> =
        sources.flat_map(|source| costs.iter().map(|band| exceeded(source, band))).collect();
    let (most, control) = all?.into_iter().max_by_key(|(most, _)| *most)?;
    let [most, least] =
        [most, costs.first()?.above?].map(|amount| exact_money(&scenario.currency, amount));
    let name = &route[stage].name;
    let message = format!(
        "step `{name}` decides on no payment: it is for costs above {least}, and this allows at most {most}"
    );
    let hint = "raise the amount, or remove the step; to cap only smaller decisions, give the body that approves them a `limit`";
    Some(Defect::new(Flaw::UnreachableStage, control_path(scenario, control), message, hint))
}

fn instalments_defect(scenario: &Scenario, id: KindId, terms: Instalments) -> Option<Defect> {
    let Kind { name, route, .. } = &scenario.kinds[id.idx()];
    let idle = |key: &str, message: String, hint: &str| {
        Some(Defect::new(
            Flaw::IdleControl,
            format!("decisions.{name}.instalments{key}"),
            message,
            hint,
        ))
    };

    let buys =
        |source: &&Source| source.kind == id && matches!(source.pays, Pays::Work(_) | Pays::AtOnce);
    let sources: Vec<&Source> = scenario.paying_sources().filter(buys).collect();
    if sources.is_empty() {
        let message = format!(
            "these instalments never apply: no request of kind `{name}` pays for work or a purchase"
        );
        return idle(
            "",
            message,
            "give a stream of this kind `pays = \"at_once\"`, or remove `instalments`",
        );
    }

    if terms.count == 1 {
        return idle(
            ".count",
            "one instalment is a payment in full".to_owned(),
            "write `count = 3`, or remove `instalments`",
        );
    }

    let can_exceed = |source: &Source, least: Money| {
        let mut above =
            bands(route).into_iter().filter(|band| band.at_most.is_none_or(|top| top > least));
        above.any(|band| {
            scenario
                .largest_payment(source, band.cost())
                .is_none_or(|(most, _)| most > least.max(band.above.unwrap_or_default()))
        })
    };
    if let Some(least) =
        terms.cost_above.filter(|least| !sources.iter().any(|source| can_exceed(source, *least)))
    {
        let least = exact_money(&scenario.currency, least);
        let message = format!(
            "these instalments never apply: limits or wallets allow no payment above {least}"
        );
        return idle(".cost_above", message, "lower `cost_above`, or remove it");
    }

    let last_due = u64::from(terms.every.ticks(scenario.clock).0) * u64::from(terms.count - 1);
    let [last, run] =
        [last_due, scenario.horizon.0.into()].map(|ticks| super::length(scenario, ticks));
    let message = format!(
        "no request is ever paid in full: its last instalment is due after {last}, and a run lasts {run}"
    );
    let path = format!("decisions.{name}.instalments.every");
    let hint = "lower `count` or `every`, or lengthen the `horizon`";
    (last_due >= scenario.horizon.0.into())
        .then(|| Defect::new(Flaw::TightControl, path, message, hint))
}

fn missing_reserve_defect(scenario: &Scenario, kind: &Kind) -> Option<Defect> {
    let is_missing =
        kind.uses_reserve && scenario.organisation.treasury.reserve.unwrap_or_default() == Money(0);
    let path = format!("decisions.{}.uses_reserve", kind.name);
    let hint = "add a `reserve` under `[treasury]`, or remove the key";
    is_missing.then(|| {
        Defect::new(
            Flaw::IdleControl,
            path,
            "`uses_reserve` has no effect: there is no reserve",
            hint,
        )
    })
}

fn whole_reserve_defect(scenario: &Scenario) -> Option<Defect> {
    let reserve = scenario
        .binding_reserve()
        .filter(|reserve| reserve.0 > 0 && scenario.spendable_funds() <= 0.0)?;
    let funds =
        format::with_currency(&scenario.currency, &format::trimmed(scenario.expected_funds(), 0));
    let reserve = exact_money(&scenario.currency, reserve);
    let message =
        format!("the reserve of {reserve} takes all the money: {funds} is paid in during a run");
    let hint = "lower `reserve`: it is the amount that requests must leave in the pool";
    Some(Defect::new(
        Flaw::TightControl,
        control_path(scenario, SpendingControl::Reserve),
        message,
        hint,
    ))
}

/// Reports a limit or a wallet that stops many honest proposals in the pilot runs.
fn tight_control_defect(
    scenario: &Scenario,
    control: SpendingControl,
    trial: &Observations,
) -> Option<Defect> {
    let n_stopped = trial.stopped.iter().find(|(other, _)| *other == control)?.1;
    let covered = trial
        .n_decided
        .iter()
        .filter(|(source, _)| applies_to(scenario, control, &scenario.sources[source.idx()]));
    let n_decided: u32 = covered.map(|(_, n)| n).sum();
    let cases = format!(
        "{} of {} honest requests in the pilot runs",
        format::count(n_stopped),
        format::count(n_decided)
    );

    let is_never_refilled = |body: BodyId| {
        scenario.bodies[body.idx()].wallet.is_some_and(|it| it.every.is_none())
            && !scenario.wallet_can_exceed_amount(body)
    };
    let (most, message, hint) = match control {
        SpendingControl::Wallet(body) if is_never_refilled(body) => (
            RARE_EVENT_SHARE,
            format!("this wallet runs dry and nothing refills it: it cannot pay for {cases}"),
            "top it up, as with `every = \"90 days\"`, or add a stream that `refills` it",
        ),
        SpendingControl::Wallet(body) if scenario.has_own_funders(body) => (
            MAX_STOPPED_SHARE,
            format!("this wallet cannot pay for {cases}"),
            "unless that is intended, raise the `pledge` of those who pay into it, or its `amount`",
        ),
        SpendingControl::Wallet(_) => (
            MAX_STOPPED_SHARE,
            format!("this wallet cannot pay for {cases}"),
            "unless that is intended, raise `amount`, or refill the wallet more often",
        ),
        SpendingControl::Body(body) => (
            MAX_STOPPED_SHARE,
            format!(
                "the limit of `{}` stops {cases}, since no later body approves what exceeds it",
                scenario.bodies[body.idx()].name
            ),
            "unless that is intended, raise the limit, or name a later stage of another body as its `beyond`",
        ),
        _ => (
            MAX_STOPPED_SHARE,
            format!("this limit stops {cases}"),
            "unless that is intended, raise the limit",
        ),
    };

    let is_tight = n_decided >= FEWEST && f64::from(n_stopped) > most * f64::from(n_decided);
    is_tight
        .then(|| Defect::new(Flaw::TightControl, control_path(scenario, control), message, hint))
}
