//! Candidate controls on spending and theft, sized from the honest work of a scenario. None loosens
//! a control that is there.

pub(crate) use totals::{BodyTotal, TotalPeriod, TotalTerms};

use super::amendment::{Amendment, is_held_by};
use super::{two_digits, two_digits_down, two_digits_up};
use folkmoot_base::format;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::{Asks, route};
use folkmoot_base::units::{BodyId, Money};
use folkmoot_engine::control::bands;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::{
    BodyKind, InsidersFile, Kind, Limit, NONE, Pays, Scenario, Source, Trigger,
};
use folkmoot_explain::words::list;
use folkmoot_runs::requests::demand::HonestDemand;

/// Limits per period: the days of a period, and the standard deviations by which the limit exceeds
/// what honest proposals ask for.
const PERIODS: [(u32, f64); 3] = [(30, 1.0), (90, 0.5), (90, 2.0)];

/// Cost of an audit as a share of what honest proposals ask for between two audits; assumed.
const AUDIT_FEE: f64 = 0.02;

/// Drafts every control that suits a scenario. The insiders of `ring` are not made the judges of
/// dismissals.
pub(crate) fn draft(scenario: &Scenario, ring: &InsidersFile) -> Vec<Amendment> {
    let limits = PERIODS
        .into_iter()
        .filter(|(days, _)| fits(scenario, *days))
        .flat_map(|(days, margin)| period_limits(scenario, days, margin));
    let others =
        [reserves(scenario), instalments(scenario), sanctions(scenario, ring), audits(scenario)];
    let all = largest_proposal(scenario)
        .into_iter()
        .chain(limits)
        .chain(wallets(scenario))
        .chain(others.concat());
    all.filter(|draft| !draft.edits.is_empty()).collect()
}

/// Returns whether an accusation is enough to open a case.
pub(crate) fn sanctions_accused(scenario: &Scenario) -> bool {
    scenario
        .organisation
        .sanctions
        .as_ref()
        .is_some_and(|sanctions| sanctions.on.contains(&Trigger::Accusation))
}

/// Returns the demand of all streams except transfers to budgets and wallets, which would count
/// twice.
fn spending(scenario: &Scenario) -> Option<HonestDemand> {
    HonestDemand::of_money(scenario, |source| source.pays != Pays::Budgets)
}

pub(crate) fn rounded_up(major: f64) -> Money {
    Money(two_digits_up(((major * Money::MAJOR as f64) as u64).max(1)))
}

/// Returns whether a run lasts at least `days` days, and so can show the effect of a rule that
/// takes that long.
pub(crate) fn fits(scenario: &Scenario, days: u32) -> bool {
    f64::from(days) <= scenario.clock.days(scenario.horizon)
}

/// Returns a sum that nine in ten requests of the dearest stream stay within.
pub(crate) fn large_sum(scenario: &Scenario) -> Option<Money> {
    let dearest = &scenario.sources[scenario.dearest_source()?.idx()];
    Some(dearest.cost.quantile(0.9)).filter(|sum| *sum > 0.0).map(rounded_up)
}

/// Returns what honest members ask for on the rows on which a body has the last word.
fn approved_by(scenario: &Scenario, body: BodyId) -> HonestDemand {
    let mut demand = HonestDemand::default();
    for (at, kind) in scenario.kinds.iter().enumerate() {
        for band in bands(&kind.route) {
            let is_own = |it: &Source| {
                it.kind.idx() == at && scenario.approver(it, band.cost()) == Some(body)
            };
            demand.add(&HonestDemand::of(scenario, band, &is_own));
        }
    }
    demand
}

/// A kind of decision, a cell or a body that can have a limit.
struct Holder {
    path: String,
    name: String,
    limit: Option<Limit>,
    demand: HonestDemand,
}

impl Holder {
    /// Returns whether the period of the existing limit must stay, because another period could
    /// loosen the limit or take it off the calendar.
    fn keeps_period(&self) -> bool {
        self.limit.is_some_and(|limit| {
            limit.per.is_some() || limit.within.is_some() || limit.per_member.is_some()
        })
    }

    /// Drafts a lower total for a limit whose period must stay; `None` for other limits, or if the
    /// total would not fall.
    fn lower_total(&self, scenario: &Scenario, margin: f64) -> Option<Amendment> {
        let limit = self.limit.filter(|_| self.keeps_period())?;
        let amount = Some(rounded_up(self.demand.within(limit.period_days()?, margin)))
            .filter(|new| limit.amount.is_none_or(|old| *new < old))?;
        let words = format!(
            "the limit for {} allows a total of {} in its period",
            self.name,
            format::money(&scenario.currency, amount)
        );
        Some(Amendment::new(
            words,
            format!("{}.limit.amount", self.path),
            amount.major().to_string(),
        ))
    }
}

/// Returns every kind of decision that can pay out, with its demand. An adversary would turn to any
/// kind left out, so a kind that honest members do not use is sized like the smallest that they do.
fn paying_kinds(scenario: &Scenario) -> Vec<Holder> {
    let demand = |at: usize| HonestDemand::of_money(scenario, |source| source.kind.idx() == at);
    let least = (0..scenario.kinds.len())
        .filter_map(demand)
        .min_by(|one, other| one.largest.total_cmp(&other.largest));
    let holder = |(at, kind): (usize, &Kind)| {
        let path = format!("decisions.{}", kind.name);
        let name = format!("{} decisions", scenario.called(&kind.name));
        Some(Holder {
            path,
            name,
            limit: kind.limit,
            demand: demand(at).or_else(|| least.clone())?,
        })
    };
    scenario.kinds.iter().enumerate().filter(|(_, kind)| kind.pays_out).filter_map(holder).collect()
}

/// Lists amounts for a sentence: `€5 000`, or `€5 000 for research and €900 for events`.
fn amounts_in_words(scenario: &Scenario, amounts: &[(&Holder, Money)], are_named: bool) -> String {
    let words = |(holder, amount): &(&Holder, Money)| {
        let amount = format::money(&scenario.currency, *amount);
        if are_named { format!("{amount} for {}", holder.name) } else { amount }
    };
    list(&amounts.iter().map(words).collect::<Vec<String>>())
}

fn largest_proposal(scenario: &Scenario) -> Option<Amendment> {
    let kinds = paying_kinds(scenario);
    let mut amounts: Vec<_> =
        kinds.iter().map(|kind| (kind, rounded_up(kind.demand.largest))).collect();
    amounts.retain(|(kind, amount)| {
        kind.limit.and_then(|limit| limit.request).is_none_or(|old| *amount < old)
    });
    let edit = |(kind, amount): &(&Holder, Money)| {
        (format!("{}.limit.request", kind.path), amount.major().to_string())
    };
    let words = format!(
        "no proposal may cost more than {}",
        amounts_in_words(scenario, &amounts, kinds.len() > 1)
    );
    (!amounts.is_empty()).then(|| Amendment::with_edits(words, amounts.iter().map(edit).collect()))
}

/// Drafts spending limits per period on all kinds of decision, on all cells, and on each body that
/// approves. Limits that would only repeat the limit on all kinds are left out.
fn period_limits(scenario: &Scenario, days: u32, margin: f64) -> Vec<Amendment> {
    let limit = |holders: &[Holder], verb: &str, are_named: bool| {
        let mut amounts: Vec<_> = holders
            .iter()
            .map(|holder| (holder, rounded_up(holder.demand.within(days.into(), margin))))
            .collect();
        amounts.retain(|(holder, amount)| {
            let old = holder
                .limit
                .and_then(|limit| Some(limit.amount?.major() / limit.every?.length.in_days()));
            !holder.keeps_period()
                && old.is_none_or(|per_day| amount.major() < per_day * f64::from(days))
        });
        let edits = |(holder, amount): &(&Holder, Money)| {
            [("amount", amount.major().to_string()), ("every", format!("\"{days} days\""))]
                .map(|(key, value)| (format!("{}.limit.{key}", holder.path), value))
        };
        let words = format!(
            "in each period of {days} days, {verb} at most {}",
            amounts_in_words(scenario, &amounts, are_named)
        );
        Amendment::with_edits(words, amounts.iter().flat_map(edits).collect())
    };

    let kinds = paying_kinds(scenario);
    let all = HonestDemand::of_money(scenario, |_| true).unwrap_or_default();
    let is_distinct = |holder: &Holder| kinds.len() > 1 || holder.demand.money < all.money;

    let cells = scenario.cells.iter().enumerate().filter_map(|(at, cell)| {
        let buys = |source: &Source| source.pays == Pays::AtOnce && source.body == cell.body;
        let demand = HonestDemand::of_money(scenario, |source| {
            buys(source) || source.cell().is_some_and(|own| own.idx() == at)
        })?;
        Some(Holder {
            path: format!("cells.{}", cell.name),
            name: scenario.called(&cell.name),
            limit: cell.limit,
            demand,
        })
    });
    let cells: Vec<_> = cells.filter(|cell| is_distinct(cell) || cell.keeps_period()).collect();

    let mut drafts = vec![
        limit(&kinds, "the organisation may commit", kinds.len() > 1),
        limit(&cells, "work may cost", true),
    ];
    drafts.extend(
        kinds.iter().chain(&cells).filter_map(|holder| holder.lower_total(scenario, margin)),
    );

    for (at, body) in
        scenario.bodies.iter().enumerate().filter(|(_, body)| body.kind != BodyKind::Cell)
    {
        let path = format!("bodies.{}", body.name);
        let name = scenario.called(&body.name);
        let what = if kinds.len() > 1 { ", for all kinds of decision together," } else { "" };
        let verb = format!("the {name} may approve{what}");
        let demand = Some(approved_by(scenario, BodyId::at(at))).filter(|it| it.money > 0.0);
        let holder = demand.map(|demand| Holder { path, name, limit: body.limit, demand });
        let shares_work = scenario
            .kinds
            .iter()
            .any(|kind| kind.route.iter().any(|stage| stage.guard.cost_above.is_some()));

        drafts.extend(holder.as_ref().and_then(|holder| holder.lower_total(scenario, margin)));
        drafts.push(limit(
            holder.filter(|holder| shares_work || is_distinct(holder)).as_slice(),
            &verb,
            false,
        ));
    }
    drafts
}

fn wallets(scenario: &Scenario) -> Option<Amendment> {
    let mut edits = Vec::new();
    for (cell, budget) in
        scenario.cells.iter().filter_map(|cell| Some((cell, cell.budget.as_ref()?)))
    {
        let wallet =
            format!("{{ amount = {}, every = \"{}\" }}", budget.amount.major(), budget.every);
        edits.extend(
            [("budget", NONE.to_owned()), ("wallet", wallet)]
                .map(|(key, new)| (format!("cells.{}.{key}", cell.name), new)),
        );
    }
    let words =
        "each team's budget becomes a wallet, which is all that the team can spend".to_owned();
    (!edits.is_empty()).then_some(Amendment::with_edits(words, edits))
}

/// Drafts up to two reserves: half a year of honest spending, and the money that honest spending is
/// unlikely to need in the whole run. Each is at most half of the money held before any income.
fn reserves(scenario: &Scenario) -> Vec<Amendment> {
    let Some(demand) = spending(scenario) else { return Vec::new() };
    let funds = Simulation::new(scenario, 0).world().ledger().funds.0;
    let surplus = funds
        .saturating_sub(rounded_up(demand.within(scenario.clock.days(scenario.horizon), 1.0)).0);
    let most = funds.saturating_sub(scenario.expected_revenue().0) / 2;
    let amounts = [rounded_up(demand.within(180.0, 0.0)).0, surplus]
        .map(|amount| Money(two_digits_down(amount.min(most))));
    let reserve = |amount: Money| {
        let words =
            format!("a reserve of {} may not be spent", format::money(&scenario.currency, amount));
        Amendment::new(words, "treasury.reserve".to_owned(), amount.major().to_string())
    };
    amounts
        .into_iter()
        .filter(|amount| *amount > scenario.organisation.treasury.reserve.unwrap_or_default())
        .map(reserve)
        .collect()
}

/// The terms of a drafted rule that pays requests in three instalments.
pub(crate) struct Instalments {
    pub days_apart: u32,
    /// The cost above which the rule applies; `None` for requests of any cost.
    pub cost_above: Option<Money>,
}

impl Instalments {
    /// Returns the key path and value that add these instalments to `kind`; `None` if it has
    /// instalments already.
    pub(crate) fn edit(&self, kind: &Kind) -> Option<(String, String)> {
        if kind.instalments.is_some() {
            return None;
        }

        let mut terms = format!("count = 3, every = \"{} days\"", self.days_apart);
        terms.extend(self.cost_above.map(|sum| format!(", cost_above = {}", sum.major())));
        Some((format!("decisions.{}.instalments", kind.name), format!("{{ {terms} }}")))
    }

    /// Names the requests that are paid in instalments, as the subject of a sentence.
    pub(crate) fn describe_requests(&self, scenario: &Scenario) -> String {
        match self.cost_above {
            Some(sum) => format!("requests above {}", format::money(&scenario.currency, sum)),
            None => "requests".to_owned(),
        }
    }

    /// Describes the payment schedule, to follow the text of `describe_requests`. Starts with a
    /// space.
    pub(crate) fn describe_payment(&self) -> String {
        let days = self.days_apart;
        format!(
            " are paid in three instalments {days} days apart, with a check before the later ones"
        )
    }
}

fn instalments(scenario: &Scenario) -> Vec<Amendment> {
    if spending(scenario).is_none() || !fits(scenario, 90) {
        return Vec::new();
    }
    let streams = scenario.sources.iter().filter(|it| it.per_day > 0.0);
    let paying = streams.filter(|it| ![Pays::Nothing, Pays::Budgets].contains(&it.pays));
    let median = paying.map(|it| it.cost.median()).fold(0.0, f64::max);

    let mut drafts = Vec::new();
    for (days_apart, cost_above) in [(14, None), (30, Some(rounded_up(median)))] {
        let plan = Instalments { days_apart, cost_above };
        let words = plan.describe_requests(scenario) + &plan.describe_payment();
        let paying = scenario.kinds.iter().filter(|kind| kind.pays_out);
        drafts.push(Amendment::with_edits(words, paying.filter_map(|it| plan.edit(it)).collect()));
    }
    drafts
}

fn sanctions(scenario: &Scenario, ring: &InsidersFile) -> Vec<Amendment> {
    let old = scenario.organisation.sanctions.as_ref();
    let change = |words: &str, key: &str, value: &str| {
        Amendment::new(words.to_owned(), format!("sanctions.{key}"), value)
    };
    let accused = if sanctions_accused(scenario) {
        "found stealing or accused of it"
    } else {
        "found stealing"
    };

    let mut drafts = Vec::new();
    if old.is_none_or(|old| old.suspend.is_none()) {
        let words = format!(
            "members {accused} and their suspected accomplices are suspended for up to 180 days"
        );
        drafts.push(change(&words, "suspend", "\"180 days\""));
    }

    if old.is_none_or(|old| old.dismiss.is_none()) {
        let by_motion = scenario
            .kinds
            .iter()
            .filter_map(|kind| dismissal_by_motion(scenario, kind, ring, accused));
        let mut dismissals: Vec<Amendment> = by_motion.take(2).collect();
        // Without a hearing, only a proven thief is dismissed: nobody who is accused, or charged by
        // an inquiry.
        if dismissals.is_empty() && !sanctions_accused(scenario) {
            let mut at_once =
                change("members found stealing are dismissed at once", "dismiss", "\"at_once\"");
            at_once.edits.push(("sanctions.inquiry".to_owned(), "0".to_owned()));
            dismissals.push(at_once);
        }
        drafts.extend(dismissals);
    }

    if old.is_none_or(|old| old.recover.is_none()) {
        let words =
            "discovered thefts are pursued, which is assumed to recover a quarter of the money";
        drafts.push(change(words, "recover", "{ share = \"25%\" }"));
    }

    if sanctions_accused(scenario) {
        drafts.push(change(
            "only a discovered theft opens a case, not an accusation",
            "on",
            "[\"discovery\"]",
        ));
    }
    drafts
}

/// Drafts dismissal by a motion of `kind`, with the accused suspended until the ruling. Returns
/// `None` unless a standing body that `ring` does not hold must actively agree to such a motion.
fn dismissal_by_motion(
    scenario: &Scenario,
    kind: &Kind,
    ring: &InsidersFile,
    accused: &str,
) -> Option<Amendment> {
    let stages = route::if_all_pass(&kind.route, Money(0)).map(|visit| visit.stage);
    let Decider::Body(judges) = stages
        .filter(|stage| matches!(stage.mechanism.asks(), Asks::Ballot | Asks::Consent))
        .last()?
        .decider
    else {
        return None;
    };

    let body = Some(&scenario.bodies[judges.idx()])
        .filter(|body| body.kind != BodyKind::Cell && !is_held_by(scenario, body, ring))?;
    let movers = if kind.admission.is_open_to(judges) {
        judges
    } else {
        *kind.admission.brought_by.first()?
    };

    let motion = format!(
        "{{ proposed = {{ body = \"{}\", kind = \"{}\" }} }}",
        scenario.bodies[movers.idx()].name,
        kind.name
    );
    let mut edits = vec![("sanctions.dismiss".to_owned(), motion)];
    if scenario.organisation.sanctions.as_ref().is_none_or(|old| old.suspend.is_none()) {
        let days = scenario.clock.days(scenario.longest_route(kind)).ceil().max(180.0);
        edits.push(("sanctions.suspend".to_owned(), format!("\"{days} days\"")));
    }

    let words = format!(
        "members {accused} are suspended until the {} can decide on their dismissal",
        scenario.called(&body.name)
    );
    Some(Amendment::with_edits(words, edits))
}

/// Drafts an audit every `days` days, at its assumed fee; `None` if nothing is spent.
pub(crate) fn audit(scenario: &Scenario, days: u32) -> Option<Amendment> {
    let spent = spending(scenario)?.money * f64::from(days);
    let fee = Money(two_digits(AUDIT_FEE * spent * Money::MAJOR as f64));
    let terms = format!("{{ every = \"{days} days\", cost = {} }}", fee.major());

    let fee = format::money(&scenario.currency, fee);
    let words = format!("the accounts are audited every {days} days (at an assumed fee of {fee})");
    Some(Amendment::new(words, "audit".to_owned(), terms))
}

/// Drafts audits every 90 and every 30 days. Drafts none if the scenario has an audit already, or
/// if a discovered theft has no consequence.
fn audits(scenario: &Scenario) -> Vec<Amendment> {
    let rules = &scenario.organisation;
    let has_consequence =
        rules.sanctions.as_ref().is_some_and(|own| {
            own.suspend.is_some() || own.dismiss.is_some() || own.recover.is_some()
        }) || scenario
            .kinds
            .iter()
            .any(|kind| kind.admission.bars_thieves || kind.instalments.is_some());
    if !has_consequence || rules.audit.is_some() {
        return Vec::new();
    }

    let periods = [90, 30].into_iter().filter(|days| fits(scenario, 2 * days));
    periods.filter_map(|days| audit(scenario, days)).collect()
}

#[cfg(test)]
mod tests;
mod totals;
