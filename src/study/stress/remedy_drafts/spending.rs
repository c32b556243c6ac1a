//! Drafts that bound the total, or that find a theft and end it.

use super::Drafter;
use crate::amendments::Amendment;
use crate::amendments::added_stages::{only_applies, referral};
use crate::amendments::controls::{Instalments, audit, fits, large_sum, rolling_total};
use crate::stress::attack_target::n_seats;
use folkmoot_base::format::distinct;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::weight::Measure;
use folkmoot_base::rules::{Asks, route};
use folkmoot_base::units::{BodyId, Money};
use folkmoot_model::scenario::{BodyKind, Kind, Scenario};

/// The days of a total, and the standard deviations by which it exceeds what honest members ask
/// for.
const PERIODS: [(u32, f64); 2] = [(90, 0.5), (30, 0.5)];

const DAYS_BETWEEN_AUDITS: u32 = 90;
const DAYS_OF_SUSPENSION: u32 = 180;
const DAYS_BETWEEN_INSTALMENTS: u32 = 30;

impl Drafter<'_> {
    /// Drafts spending totals for a period: one beyond which a larger body decides, and one that
    /// cannot be exceeded.
    pub(super) fn totals(&self) -> Vec<Amendment> {
        let Some((days, margin)) =
            PERIODS.into_iter().find(|(days, _)| fits(self.scenario, 2 * days))
        else {
            return Vec::new();
        };

        let paying: Vec<&Kind> = self.scenario.kinds.iter().filter(|kind| kind.pays_out).collect();
        let totals = [self.referral(days), rolling_total(self.scenario, &paying, days, margin)];
        totals.iter().flatten().map(|total| self.with_suspension(total)).collect()
    }

    /// Adds a suspension to a total, unless the rules remove a thief already. A total only buys
    /// time, which helps if the thief is then stopped.
    pub(crate) fn with_suspension(&self, total: &Amendment) -> Amendment {
        if removes_thieves(self.scenario) {
            return total.clone();
        }

        let suspension = self.suspension();
        let words = format!("{}; and {}", total.words, suspension.words);
        Amendment::with_edits(words, [&total.edits[..], &suspension.edits].concat())
    }

    /// Drafts the rule that a known thief may ask for no more money, and is suspended.
    fn suspension(&self) -> Amendment {
        let mut words = "whoever is found stealing may ask for no more money".to_owned();
        let mut edits = Vec::new();
        for kind in self.scenario.kinds.iter().filter(|kind| kind.pays_out) {
            edits.push((format!("decisions.{}.bars_thieves", kind.name), "true".to_owned()));
        }

        let sanctions = self.scenario.organisation.sanctions.as_ref();
        if sanctions.is_none_or(|it| it.suspend.is_none()) {
            edits.push(("sanctions.suspend".to_owned(), format!("\"{DAYS_OF_SUSPENSION} days\"")));
            words += &format!(" and is suspended for {DAYS_OF_SUSPENSION} days");
        }
        Amendment::with_edits(words, edits)
    }

    /// Returns the bodies that have the last word on some band of cost.
    pub(super) fn last_approvers(&self) -> Vec<BodyId> {
        distinct(self.kinds.iter().flat_map(|kind| last_approvers(kind)))
    }

    /// Drafts a total of about what honest members ask for in `days` days. The bodies with the last
    /// word may approve up to that total, and the largest body decides beyond it.
    pub(super) fn referral(&self, days: u32) -> Option<Amendment> {
        let scenario = self.scenario;
        let mut approvers = self.last_approvers();
        let size = |id: &BodyId| n_seats(scenario, &scenario.bodies[id.idx()]);
        let higher = (0..scenario.bodies.len())
            .map(BodyId::at)
            .filter(|id| self.counts_people(*id))
            .max_by_key(|id| (size(id), &scenario.bodies[id.idx()].name))?;

        approvers.retain(|id| size(id) < size(&higher));
        referral(scenario, &approvers, higher, days)
    }

    /// Returns whether each vote in a body stands for one person, and not for a token wallet or a
    /// false name. Cells and bodies that only apply for money do not count.
    fn counts_people(&self, id: BodyId) -> bool {
        let body = &self.scenario.bodies[id.idx()];
        let stages = self.scenario.all_stages();
        let mut own = stages.iter().filter(|(_, stage)| stage.decider == Decider::Body(id));
        body.kind != BodyKind::Cell
            && !only_applies(self.scenario, id)
            && body.identity.is_none()
            && !own.any(|(_, stage)| stage.mechanism.weighting().basis.reads(Measure::Tokens))
    }

    /// Returns an audit that has a consequence, and instalments for large sums.
    pub(super) fn discovery(&self) -> Vec<Amendment> {
        self.audit().into_iter().chain(self.instalments()).collect()
    }

    pub(crate) fn audit(&self) -> Option<Amendment> {
        let rules = &self.scenario.organisation;
        if !fits(self.scenario, DAYS_OF_SUSPENSION) {
            return None;
        }

        let mut edits = Vec::new();
        let mut clauses = Vec::new();
        if rules.audit.is_none() {
            let audit = audit(self.scenario, DAYS_BETWEEN_AUDITS)?;
            edits.extend(audit.edits);
            clauses.push(audit.words);
        }

        let suspension = self.suspension();
        edits.extend(suspension.edits);
        clauses.push(suspension.words);
        Some(Amendment::with_edits(clauses.join(", and "), edits))
    }

    fn instalments(&self) -> Option<Amendment> {
        let sum = large_sum(self.scenario)?;
        if !fits(self.scenario, 3 * DAYS_BETWEEN_INSTALMENTS) {
            return None;
        }

        let plan = Instalments { days_apart: DAYS_BETWEEN_INSTALMENTS, cost_above: Some(sum) };
        let words = [&plan.describe_requests(self.scenario), &plan.describe_payment()];
        Some(self.change(words.map(String::as_str), |kind| Vec::from_iter(plan.edit(kind))))
    }
}

/// Returns, for each band of cost, the named body that is asked last.
fn last_approvers(kind: &Kind) -> Vec<BodyId> {
    let limits =
        kind.route.iter().flat_map(|stage| [stage.guard.cost_above, stage.guard.cost_at_most]);
    let last = |cost: Money| {
        let way = route::if_all_pass(&kind.route, cost).map(|visit| visit.stage);
        let stage = way.filter(|it| it.mechanism.asks() != Asks::Nothing).last()?;
        if let Decider::Body(id) = stage.decider { Some(id) } else { None }
    };
    limits.flatten().chain([Money(u64::MAX)]).filter_map(last).collect()
}

/// Returns whether the rules suspend or dismiss a thief who is found out, or bar one from every
/// kind of decision that pays.
pub(crate) fn removes_thieves(rules: &Scenario) -> bool {
    let sanctions = rules.organisation.sanctions.as_ref();
    let mut paying = rules.kinds.iter().filter(|kind| kind.pays_out);
    sanctions.is_some_and(|it| it.suspend.is_some() || it.dismiss.is_some())
        || paying.all(|kind| kind.admission.bars_thieves)
}
