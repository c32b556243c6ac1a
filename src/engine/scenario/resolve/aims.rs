//! Warns of ideals that are unlikely to mean what their author intends.

use super::Resolver;
use crate::scenario::Group;
use folkmoot_base::format::trimmed;
use folkmoot_base::math::sqrt;
use folkmoot_base::units::{Point, distance_squared};

/// The distance at which groups have opposed aims, which ends the scale of `ideal`.
const MAX_DISTANCE: f64 = 3.0;

impl Resolver<'_, '_> {
    /// Warns if two groups' ideals are more than `MAX_DISTANCE` apart, or all constituents share an
    /// ideal other than the purpose. Does nothing if `feelings.misfit` is 0, or the file was not
    /// fully parsed.
    pub(super) fn check_aims(&mut self, groups: &[Group]) {
        if self.is_fully_parsed && self.file.feelings.misfit.0 > 0.0 {
            self.check_distances(groups);
            self.check_shared_ideal(groups);
        }
    }

    /// Warns of the two groups whose ideals are farthest apart, if the distance exceeds
    /// `MAX_DISTANCE`.
    fn check_distances(&mut self, groups: &[Group]) {
        let mut farthest = None;
        let mut largest = MAX_DISTANCE;
        for group in groups.iter().filter(|group| has_ideal(group)) {
            for other in groups {
                let distance = sqrt(distance_squared(&group.ideal, &other.ideal));
                if distance > largest {
                    largest = distance;
                    farthest = Some((group, other));
                }
            }
        }
        let Some((group, other)) = farthest else { return };

        let message = format!(
            "the ideals of `{}` and `{}` are {} apart, but {MAX_DISTANCE} already means opposed aims",
            group.name,
            other.name,
            trimmed(largest, 2)
        );
        let hint = "rescale them: a distance of 1 means other priorities, and 2 a deep split; \
                    or write `feelings.misfit = 0` if members do not mind whose aims the money serves";
        self.warn(&self.ideal_path(group), message, hint);
    }

    /// Warns if all groups in `constituents` share one `ideal` that differs from the organisation's
    /// purpose.
    fn check_shared_ideal(&mut self, groups: &[Group]) {
        let file = self.file;
        if !groups.iter().any(has_ideal) {
            return;
        }

        let mut constituents = groups.iter().filter(|it| file.constituents.contains(&it.name));
        let Some(first) = constituents.next() else { return };
        if has_ideal(first)
            && constituents.all(|it| distance_squared(&it.ideal, &first.ideal) <= 0.0)
        {
            let message = "all constituents share this `ideal`, so the work that they want counts as off purpose";
            let hint = "state a shared aim as `space.purpose` and remove `ideal`, or write `feelings.misfit = 0`";
            self.warn(&self.ideal_path(first), message, hint);
        }
    }

    fn ideal_path(&self, group: &Group) -> String {
        if self.file.cells.0.iter().any(|(name, _)| *name == group.name) {
            format!("cells.{}.people.ideal", group.name)
        } else {
            format!("people.{}.ideal", group.name)
        }
    }
}

fn has_ideal(group: &Group) -> bool {
    distance_squared(&group.ideal, &Point::default()) > 0.0
}
