//! Drafts totals: limits on spending in a period, for kinds of decision and for the bodies that
//! have the last word.

use super::{Amendment, approved_by, paying_kinds, rounded_up};
use crate::amendments::steps::{appended, named_stage};
use folkmoot_base::format::{self, list};
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::{Asks, Stage};
use folkmoot_base::text::is_plural;
use folkmoot_base::units::{BodyId, Money};
use folkmoot_engine::scenario::{BodyKind, DayOfYear, Kind, Limit, NONE, Scenario};
use folkmoot_runs::command_line::Edit;

/// A limit replaces one that allows all the money if it allows at most this share of that at once.
const MAX_SHARE_AT_ONCE: f64 = 0.75;

const DAYS_PER_YEAR: u32 = 365;

/// The period of a drafted total.
#[derive(Clone, Copy)]
pub(crate) enum TotalPeriod {
    /// Any so many days. Such a total cannot be taken twice at the turn of a period.
    Rolling(u32),
    /// The year for which the organisation keeps its accounts, with its first day.
    Year(DayOfYear),
}

impl TotalPeriod {
    /// Returns the year of a scenario's own limits, or else the one that begins with its run.
    pub(crate) fn year_of(scenario: &Scenario) -> TotalPeriod {
        let mut by_calendar = scenario.limits().filter(|limit| limit.per.is_some());
        let stated = by_calendar.next().map(|limit| limit.year_starts.unwrap_or_default());
        TotalPeriod::Year(stated.unwrap_or(scenario.starts_on))
    }

    fn days(self) -> u32 {
        match self {
            TotalPeriod::Rolling(days) => days,
            TotalPeriod::Year(_) => DAYS_PER_YEAR,
        }
    }

    fn describe(self) -> String {
        match self {
            TotalPeriod::Rolling(days) => format!("in any {days} days"),
            TotalPeriod::Year(DayOfYear(0)) => "in each calendar year".to_owned(),
            TotalPeriod::Year(first_day) => {
                format!("in each year from {}", String::from(first_day))
            }
        }
    }

    /// Returns the keys of a limit that state the period, with their values.
    fn terms(self) -> Vec<(&'static str, String)> {
        let yearly = ("per", "\"year\"".to_owned());
        match self {
            TotalPeriod::Rolling(days) => vec![("within", format!("\"{days} days\""))],
            TotalPeriod::Year(DayOfYear(0)) => vec![yearly],
            TotalPeriod::Year(first_day) => {
                vec![yearly, ("year_starts", format!("\"{}\"", String::from(first_day)))]
            }
        }
    }
}

/// The terms on which totals are drafted.
#[derive(Clone, Copy)]
pub(crate) struct TotalTerms<'s> {
    pub scenario: &'s Scenario,
    pub period: TotalPeriod,
    /// The standard deviations by which a limit exceeds what honest members ask for.
    pub margin: f64,
    /// All the money of a run, in major units.
    pub at_stake: f64,
}

/// A body that is to get a total.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct BodyTotal {
    pub body: BodyId,
    /// The body that decides beyond the total, unless the rules name one already.
    pub beyond: BodyId,
    /// The least amount, for a body to which no honest request comes.
    pub at_least: Money,
}

impl TotalTerms<'_> {
    /// Drafts a limit for each of some kinds; `None` if each has one that is as tight.
    pub(crate) fn of_kinds(self, kinds: &[&Kind]) -> Option<Amendment> {
        let scenario = self.scenario;
        let holders = paying_kinds(scenario);

        let mut amounts = Vec::new();
        let mut edits = Vec::new();
        for kind in kinds {
            let path = format!("decisions.{}", kind.name);
            let holder = holders.iter().find(|it| it.path == path)?;
            let amount = rounded_up(holder.demand.within(self.period.days().into(), self.margin));
            if !self.is_tighter(amount, kind.limit) {
                continue;
            }

            let name = scenario.called(&kind.name);
            let row = match holders.len() {
                1 => String::new(),
                _ if is_plural(&name) => format!(" for {name}"),
                _ => format!(" for {name} requests"),
            };
            amounts.push(format::money(&scenario.currency, amount) + &row);
            edits.extend(self.edits(&path, amount, kind.limit));
        }

        let words = format!(
            "spending {} is limited to {}, with no exception",
            self.period.describe(),
            list(&amounts)
        );
        (!edits.is_empty()).then(|| Amendment::with_edits(words, edits))
    }

    /// Drafts a total for a body, whose excess goes to a higher one. Returns `None` if the body is
    /// a cell, approves nothing, or has a limit that is as tight.
    pub(crate) fn of_body(self, total: BodyTotal) -> Option<Amendment> {
        let body = &self.scenario.bodies[total.body.idx()];
        let amount = self.amount_of(total);
        if body.kind == BodyKind::Cell || amount <= Money(1) || !self.is_tighter(amount, body.limit)
        {
            return None;
        }

        let path = format!("bodies.{}", body.name);
        let mut edits = self.edits(&path, amount, body.limit);
        if body.limit.is_none_or(|it| it.beyond.is_none()) {
            let (step, added) = self.step_beyond(total.body, total.beyond);
            edits.push((format!("{path}.limit.beyond"), toml::Value::from(step).to_string()));
            edits.extend(added);
        }

        let words = format!(
            "the {} may approve a total of {} {}, and beyond that the {} must approve",
            self.name(total.body),
            format::money(&self.scenario.currency, amount),
            self.period.describe(),
            self.name(self.body_beyond(total))
        );
        Some(Amendment::with_edits(words, edits))
    }

    /// Returns the amount of a body's total, sized to the rows on which it has the last word.
    pub(crate) fn amount_of(self, total: BodyTotal) -> Money {
        let demand = approved_by(self.scenario, total.body);
        let usual = demand.within(self.period.days().into(), self.margin);
        rounded_up(usual.max(total.at_least.major()))
    }

    /// Returns the body that decides beyond a total.
    pub(crate) fn body_beyond(self, total: BodyTotal) -> BodyId {
        self.present_referral(total.body).unwrap_or(total.beyond)
    }

    fn name(self, body: BodyId) -> String {
        self.scenario.called(&self.scenario.bodies[body.idx()].name)
    }

    /// Returns whether an amount for this period allows less than a present limit. One that allows
    /// all the money still slows a theft, so it must also allow more at once.
    fn is_tighter(self, amount: Money, present: Option<Limit>) -> bool {
        let Some((old, old_days)) = present.and_then(|it| Some((it.amount?, it.period_days()?)))
        else {
            return true;
        };

        let horizon = self.scenario.clock.days(self.scenario.horizon);
        let in_run = |amount: Money, days: f64| amount.major() * (horizon / days).ceil();
        let old_in_run = in_run(old, old_days);
        in_run(amount, self.period.days().into()) < old_in_run
            || old_in_run >= self.at_stake && amount.major() <= MAX_SHARE_AT_ONCE * old.major()
    }

    /// Returns the edits that give the owner of `path` this amount in the place of any other. A
    /// limit on one request stays.
    fn edits(self, path: &str, amount: Money, present: Option<Limit>) -> Vec<Edit> {
        let period = self.period.terms();
        let mut terms = [&[("amount", amount.major().to_string())], &period[..]].concat();
        if let Some(limit) = present {
            let stated = [
                ("every", limit.every.is_some()),
                ("per", limit.per.is_some()),
                ("within", limit.within.is_some()),
                ("year_starts", limit.year_starts.is_some()),
            ];
            let is_kept = |key: &str| period.iter().any(|(own, _)| *own == key);
            let replaced = stated.iter().filter(|(key, is_stated)| *is_stated && !is_kept(key));
            terms.extend(replaced.map(|(key, _)| (*key, NONE.to_owned())));

            // Each member's amount shrinks with the period.
            if let Some((each, days)) = limit.per_member.zip(limit.period_days()) {
                let share = (f64::from(self.period.days()) / days).min(1.0);
                terms.push(("per_member", rounded_up(each.major() * share).major().to_string()));
            }
        }
        terms.into_iter().map(|(key, value)| (format!("{path}.limit.{key}"), value)).collect()
    }

    /// Returns the body that already decides beyond the limit of a body.
    fn present_referral(self, body: BodyId) -> Option<BodyId> {
        self.kinds_of(body).find_map(|kind| {
            let own = kind.route.iter().find(|it| it.decider == Decider::Body(body))?;
            match kind.route[own.beyond?.idx()].decider {
                Decider::Body(higher) => Some(higher),
                Decider::OwnCell | Decider::Nobody => None,
            }
        })
    }

    /// Returns the kinds that move money and in which a body decides.
    fn kinds_of(&self, body: BodyId) -> impl Iterator<Item = &Kind> + Clone {
        let decides =
            move |kind: &Kind| kind.route.iter().any(|it| it.decider == Decider::Body(body));
        self.scenario.kinds.iter().filter(move |kind| kind.moves_money && decides(kind))
    }

    /// Returns the name of the step in which `higher` decides beyond the limit of `body`. Every
    /// route of that body needs it, so this also returns the edits that add it where it is missing.
    fn step_beyond(self, body: BodyId, higher: BodyId) -> (String, Vec<Edit>) {
        let later_steps = |kind: &Kind| -> Vec<String> {
            let after = kind.route.iter().rev().take_while(|it| it.decider != Decider::Body(body));
            let approves = |it: &&Stage| {
                it.decider == Decider::Body(higher)
                    && matches!(it.mechanism.asks(), Asks::Ballot | Asks::Consent)
            };
            after.filter(approves).map(|it| it.name.clone()).collect()
        };

        // A route may lack a step of that name, but must not have another.
        let kinds = self.kinds_of(body);
        let lacks = |kind: &Kind, name: &str| kind.route.iter().all(|it| it.name != name);
        let fits = |name: &String| {
            kinds.clone().all(|it| lacks(it, name) || later_steps(it).contains(name))
        };
        let upper = &self.scenario.bodies[higher.idx()];
        let new_names = ["referral".to_owned(), format!("referral_to_{}", upper.name)];
        let name =
            kinds.clone().flat_map(later_steps).chain(new_names).find(fits).unwrap_or_default();

        let period = if upper.meets.is_some() { "" } else { ", period = \"14 days\"" };
        let keys = format!("only = \"escalated\", vote = {{ body = \"{}\"{period} }}", upper.name);
        let lacking = kinds.filter(|kind| lacks(kind, &name));
        let edits = lacking.map(|kind| appended(kind, &named_stage(&name, &keys))).collect();
        (name, edits)
    }
}
