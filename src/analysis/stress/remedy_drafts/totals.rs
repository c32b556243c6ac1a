//! Drafts a yearly total for those who approve the cheaper requests.
//!
//! Most organisations have a ladder: an officer approves small sums, and a larger body the rest.
//! The total refers its excess up that ladder. So it refuses nothing in a busy season, and the
//! highest body, which could repeal a total of its own, never gets one.

use super::{Draft, Drafter};
use crate::amendments::Amendment;
use crate::amendments::controls::{BodyTotal, TotalPeriod, TotalTerms};
use crate::stress::attack_target::n_seats;
use crate::stress::lines::rings::Ring;
use folkmoot_base::format::{self, distinct};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{BodyId, Money};
use folkmoot_engine::scenario::BodyKind;

/// The standard deviations by which a total exceeds what honest members ask for in a year.
const MARGIN: f64 = 2.0;

impl Drafter<'_> {
    /// Drafts a total for each body that has the last word on some weak ways, has no total, and has
    /// a larger body above it; `None` if there is no such body.
    pub(crate) fn yearly_total_against(&self, weak: &[&Ring]) -> Option<Draft> {
        let scenario = self.scenario;
        let at_stake = self.found.at_stake;
        let terms = TotalTerms {
            scenario,
            period: TotalPeriod::year_of(scenario),
            margin: MARGIN,
            at_stake,
        };
        let name = |id: BodyId| scenario.called(&self.body(id).name);

        let mut labels = Vec::new();
        let mut changes = Vec::new();
        for total in self.missing_totals(weak) {
            let Some(change) = terms.of_body(total) else { continue };
            labels.push(format!(
                "{} a year for the {}, then the {}",
                format::money(&scenario.currency, terms.amount_of(total)),
                name(total.body),
                name(terms.body_beyond(total))
            ));
            changes.push(change);
        }

        let all = changes.into_iter().reduce(|one, next| one.together_with(&next))?;
        Some(Draft {
            label: format!("a total: {}", labels.join("; ")),
            change: Amendment::with_edits(all.words, distinct(all.edits)),
        })
    }

    fn missing_totals(&self, weak: &[&Ring]) -> Vec<BodyTotal> {
        let mut totals: Vec<BodyTotal> = Vec::new();
        for ring in weak {
            for &body in &ring.last_words {
                let has_total = self.body(body).limit.is_some_and(|it| it.period().is_some());
                let Some(beyond) = self.body_above(body, ring).filter(|_| !has_total) else {
                    continue;
                };

                let at_least = ring.largest_request().unwrap_or(Money(0));
                match totals.iter_mut().find(|known| known.body == body) {
                    Some(known) => known.at_least = known.at_least.max(at_least),
                    None => totals.push(BodyTotal { body, beyond, at_least }),
                }
            }
        }
        totals
    }

    /// Returns the next rung above a body: a larger one that has the last word on dearer requests
    /// than those of a ring, and that as few people cannot win.
    fn body_above(&self, lower: BodyId, ring: &Ring) -> Option<BodyId> {
        let is_dearer = |other: &&Ring| {
            let is_referred = other.band == ring.band && other.end.is_referred;
            other.kind == ring.kind && (other.band.above > ring.band.above || is_referred)
        };
        let mut dearer: Vec<&Ring> = self.found.rings.all.iter().filter(is_dearer).collect();
        dearer.stable_sort_by_key(|other| other.band.above);

        let size = |id: BodyId| n_seats(self.scenario, self.body(id));
        let is_as_weak = |id: BodyId| {
            dearer
                .iter()
                .any(|it| it.last_words.contains(&id) && it.n_members() <= ring.n_members())
        };
        let mut bodies = dearer.iter().filter_map(|other| other.last_words.first().copied());
        bodies.find(|id| {
            self.body(*id).kind != BodyKind::Cell && size(*id) > size(lower) && !is_as_weak(*id)
        })
    }
}
