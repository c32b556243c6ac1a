//! Detects rounded shares that change the number of seats needed: seven of nine for `66.7%`, six
//! for `2/3`.

use super::Resolver;
use super::routes::Participants;
use crate::scenario::Group;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::weight::Basis;
use folkmoot_base::rules::{Defect, Enough, Mechanism, Weighting};
use folkmoot_base::units::Ratio;

impl Resolver<'_, '_> {
    /// Warns of rounded shares in the bodies' meeting quorums, calls for a special meeting and
    /// recalls.
    pub(super) fn check_body_rounding(&mut self, seats: &Participants) {
        for (idx, body) in seats.bodies.iter().enumerate() {
            let table = if idx < self.file.bodies.0.len() { "bodies" } else { "cells" };
            let meets = body.meets.as_ref();
            let first = meets.and_then(|meets| meets.first_quorum()?.plain_share());
            let second = meets.and_then(|meets| meets.second_quorum()?.plain_share());
            let second = second.filter(|second| Some(*second) != first);
            let callers = meets.and_then(|meets| meets.convening.special.as_ref()?.share);

            for (key, share) in
                [("quorum", first), ("reconvene.quorum", second), ("special.share", callers)]
            {
                let Some(share) = share else { continue };
                let path = format!("{table}.{}.meets.{key}", body.name);
                self.check_rounded_share(&path, share, Enough::AtLeast, body.seats(seats.groups));
            }
            let elected = body
                .elected
                .as_ref()
                .filter(|elected| matches!(elected.weight, None | Some(Basis::PerSeat)))
                .and_then(|elected| Some((elected.recall?, seats.bodies.get(elected.by.idx())?)));
            if let Some((recall, by)) = elected {
                let path = format!("bodies.{}.elected.recall.share", body.name);
                self.check_rounded_share(
                    &path,
                    recall.share,
                    Enough::AtLeast,
                    by.seats(seats.groups),
                );
            }
        }
    }

    /// Warns if a rounded share in a stage's rule, such as 66.7 %, changes the number of seats
    /// needed. Skips weighted stages, federations and bodies that can grow.
    pub(super) fn check_stage_rounding(
        &mut self,
        path: &str,
        mechanism: &Mechanism,
        decider: Decider,
        seats: &Participants,
    ) {
        let federated = seats.deciding(decider).any(|body| body.federation.is_some());
        let Some(n_seats) = seats
            .of(decider)
            .filter(|_| mechanism.weighting() == Weighting::PER_SEAT && !federated)
        else {
            return;
        };

        for (key, share, reach) in mechanism.shares() {
            self.check_rounded_share(
                &format!("{path}.{}.{key}", mechanism.key()),
                share,
                reach,
                n_seats,
            );
        }

        let groups: Vec<&Group> =
            seats.deciding(decider).flat_map(|body| seats.groups_of(body)).collect();
        for (key, share) in mechanism.shares_of_groups() {
            for group in groups.iter().filter(|_| decider != Decider::OwnCell) {
                self.check_rounded_share(
                    &format!("{path}.{}.{key}", mechanism.key()),
                    share,
                    Enough::AtLeast,
                    group.count,
                );
            }
        }
    }

    /// Warns if a rounded share, such as 66.7 %, requires a different number of `seats` than the
    /// simple fraction that it stands for.
    pub(super) fn check_rounded_share(
        &mut self,
        path: &str,
        share: Ratio,
        reach: Enough,
        seats: u32,
    ) {
        if self.is_fully_parsed {
            self.report_defects(Defect::of_rounding(path, share, reach, seats));
        }
    }
}
