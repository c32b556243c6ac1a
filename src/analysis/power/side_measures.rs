//! Names the measures of a dispute in a report on a sweep, and finds those that it leaves to the
//! tables.

use super::dispute::Action;
use super::metrics::{DisputeMetric, Figure};
use super::sides::is_stop_share_settled;
use super::{Side, SideRole, leaving_verb};
use folkmoot_engine::metrics::SideAction;
use folkmoot_engine::scenario::Scenario;

/// The most points whose rules are compared with each other, which seats the members of each.
const MAX_COMPARED_POINTS: usize = 60;

/// What a report on a sweep says of one measure of a side.
#[derive(Clone, Debug, PartialEq)]
pub struct SideMeasure {
    /// The id of the measure's metric.
    pub id: String,
    /// The measure's name, with the side as people call it; `None` if the metric's own name serves.
    pub label: Option<String>,
    /// The id of another measure that stands in its place.
    pub replaced_by: Option<String>,
    /// Whether the rules alone keep the measure from moving.
    pub is_settled: bool,
}

/// Who does what in one measure of a sweep.
pub(super) struct MeasuredSide {
    pub id: String,
    action: Action,
    figure: Figure,
    side: Side,
    /// Whether the id means the same people at every point. The id of a role finds them anew.
    has_fixed_people: bool,
}

impl MeasuredSide {
    /// Returns the measures of a dispute among some ids, in their order.
    pub(super) fn all_of(sets: &[&Scenario], ids: &[&String]) -> Vec<MeasuredSide> {
        let mut all = Vec::new();
        for id in ids {
            let Some(DisputeMetric { side, action, figure }) = DisputeMetric::parse(sets, id)
            else {
                continue;
            };
            let has_same_people = |set: &&Scenario| {
                DisputeMetric::parse(&[set], id)
                    .is_some_and(|own| own.side.has_same_people_in(&side, set))
            };

            let has_fixed_people = sets.iter().all(has_same_people);
            all.push(MeasuredSide { id: (*id).clone(), action, figure, side, has_fixed_people });
        }
        all
    }

    /// Returns whether `other` is this measure, for the people of `side`.
    fn is_taken_by(&self, other: &MeasuredSide, side: &Side) -> bool {
        other.action == self.action
            && other.figure == self.figure
            && other.side.has_same_people(side)
    }

    /// Returns another measure that follows the people of this one throughout, if they come and go.
    pub(super) fn of_fixed_people<'a>(&self, all: &'a [MeasuredSide]) -> Option<&'a MeasuredSide> {
        if self.has_fixed_people {
            return None;
        }
        all.iter().find(|it| it.has_fixed_people && self.is_taken_by(it, &self.side))
    }

    /// Returns the measure of those among the staff who approve, if this one is of all the staff.
    fn of_approvers<'a>(
        &self,
        all: &'a [MeasuredSide],
        sets: &[&Scenario],
    ) -> Option<&'a MeasuredSide> {
        let approvers = self.side.approvers(sets)?;
        all.iter().find(|other| self.is_taken_by(other, &approvers))
    }

    /// Names the measure. `compared` is its side in a comparison of all points, if it has one.
    fn label(&self, compared: Option<&Side>, sets: &[&Scenario]) -> Option<String> {
        let side = compared.unwrap_or(&self.side);
        let who = if side.role == SideRole::Groups { side.who() } else { self.side.who() };
        match self.action {
            Action::Refuse => Some(SideAction::Stop.name(&who) + &side.equal_blockers),
            // The largest funder has no name if it is another at each point, or nobody.
            Action::Withdraw if self.side.role == SideRole::Member && !self.has_fixed_people => {
                None
            }
            Action::Withdraw if self.side.groups.is_empty() => None,
            Action::Withdraw if self.figure == Figure::WorkKept => {
                Some(format!("useful work if {who} leaves"))
            }
            Action::Withdraw => {
                Some(format!("money that {who} can {}{}", leaving_verb(sets), side.equal_payers))
            }
            Action::Leave => None,
        }
    }
}

/// Describes the measures of a dispute among some ids, in their order.
pub fn side_measures(sets: &[&Scenario], ids: &[&String]) -> Vec<SideMeasure> {
    let all = MeasuredSide::all_of(sets, ids);
    let can_compare =
        sets.len() <= MAX_COMPARED_POINTS && sets.iter().all(|set| set.too_large.is_none());
    let sides = if can_compare && !all.is_empty() { Side::all_of(sets) } else { Vec::new() };

    let mut shown: Vec<&MeasuredSide> = Vec::new();
    let mut measures = Vec::new();
    for own in &all {
        let compared = sides.iter().find(|side| side.has_same_people(&own.side));
        let is_compared = compared.is_some_and(|side| side.shows_stopping);
        let of_approvers = if is_compared { None } else { own.of_approvers(&all, sets) };
        let earlier = shown.iter().copied().find(|earlier| own.is_taken_by(earlier, &own.side));
        let replacement = own.of_fixed_people(&all).or(of_approvers).or(earlier);
        if replacement.is_none() {
            shown.push(own);
        }

        measures.push(SideMeasure {
            id: own.id.clone(),
            label: own.label(compared, sets),
            replaced_by: replacement.map(|it| it.id.clone()),
            is_settled: own.action == Action::Refuse && is_stop_share_settled(&own.side, sets),
        });
    }
    measures
}
