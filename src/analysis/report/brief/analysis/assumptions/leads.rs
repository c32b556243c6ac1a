//! The leads that a brief claims, and whether they hold under other assumptions.

use crate::report::brief::analysis::criteria::Criteria;
use crate::report::brief::analysis::priority::Priority;
use folkmoot_runs::quantity::criterion::Criterion;

/// Two values are about the same if they differ by less than this share of the larger, and the lead
/// has shrunk to [`REMNANT`].
const CLOSE: f64 = 0.15;

/// The share of a lead below which little of it is left.
const REMNANT: f64 = 0.25;

/// A claimed lead that does not hold under another assumption.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
pub struct LostLead {
    /// The criterion in which the lead was claimed.
    pub criterion: Criterion,
    /// Whether the other rule set is then clearly better; otherwise both are about the same.
    pub is_reversed: bool,
}

impl Criteria {
    /// Returns, in the order of the priorities, one criterion of each on which the first rule set
    /// clearly beats the second: the one that decides, or else the first. Empty if no rule set is
    /// recommended.
    pub fn leads(&self, [best, next]: [usize; 2]) -> Vec<Criterion> {
        let shortlist = self.shortlist(self.priorities());
        let Some((_, deciding)) = shortlist.winner() else { return Vec::new() };
        let is_lead = |row: &Criterion| {
            let has_eliminated = |out: &(usize, Criterion)| *out == (next, *row);
            shortlist.unworkable.iter().any(has_eliminated)
                || self.is_clearly_worse(*row, [next, best]) && self.may_claim(*row, [next, best])
        };
        let lead = |priority: Priority| {
            // What decides against the runner-up need not be a lead over another rule set.
            let first = [deciding, Criterion::Quorum]
                .into_iter()
                .filter(|row| Priority::of(*row) == priority);
            first
                .chain(priority.rows().iter().copied())
                .filter(|row| self.is_for_pages(*row))
                .find(is_lead)
        };
        self.priorities().iter().filter_map(lead).collect()
    }

    /// Returns [`Criteria::leads`], each with its size.
    pub(crate) fn sized_leads(&self, pair: [usize; 2]) -> Vec<(Criterion, f64)> {
        self.leads(pair)
            .into_iter()
            .filter_map(|row| Some((row, self.lead(row, pair)?.0)))
            .collect()
    }

    /// Returns the `claimed` leads that these runs do not show.
    pub(crate) fn lost_leads(
        &self,
        claimed: &[(Criterion, f64)],
        pair @ [best, next]: [usize; 2],
    ) -> Vec<LostLead> {
        let is_lost = |(row, assumed): &&(Criterion, f64)| {
            let Some((lead, larger)) = self.lead(*row, pair) else { return false };
            // Where nobody steals, there is no claim about theft.
            let is_void = *row == Criterion::Taken && larger <= 0.0;
            !is_void
                && (lead <= self.matters(*row) || lead < CLOSE * larger && lead < REMNANT * assumed)
        };
        let lost = |criterion: Criterion| LostLead {
            criterion,
            is_reversed: self.is_clearly_worse(criterion, [best, next]),
        };
        claimed.iter().filter(is_lost).map(|(row, _)| lost(*row)).collect()
    }

    /// Returns by how much the mean of the first rule set is better, and the larger of both means
    /// without its sign.
    pub(crate) fn lead(&self, row: Criterion, [best, next]: [usize; 2]) -> Option<(f64, f64)> {
        let own = self.typical(best, row)?;
        let other = self.typical(next, row)?;
        Some((
            if row.is_more_better() { own - other } else { other - own },
            own.abs().max(other.abs()),
        ))
    }
}
