//! Validates a voting rule as a scenario file gives it, and converts its durations to ticks.

use super::{Ballots, Vote, casting_vote};
use crate::rules::confirmation;
use crate::rules::deadline::Early;
use crate::rules::quorum::Quorum;
use crate::rules::{Draft, Resolve};
use crate::written::Length;

impl Resolve for Vote {
    type Written = Vote<Length>;

    fn body(written: &Vote<Length>) -> Option<&str> {
        Some(&written.body)
    }

    fn is_talked_over(written: &Vote<Length>) -> bool {
        written.period.is_none()
    }

    fn resolve(written: &Vote<Length>, draft: &mut dyn Draft) -> Vote {
        let Vote {
            period,
            weight,
            curve,
            cap,
            quorum,
            rounding,
            majority,
            approval,
            early,
            late,
            ballots,
            delegation,
            veto,
            ..
        } = *written;

        if let Some(period) = period {
            draft.above_zero("period", period);
        }
        if let Quorum::FollowsTurnout { min, max } | Quorum::GrowsWithOpposition { min, max, .. } =
            quorum
            && min.value() > max.value()
        {
            draft.refuse(
                "quorum",
                &format!("expected `min` up to `max`, found {min} and {max}"),
                "",
            );
        }

        if ballots == Ballots::Replace && period.is_none() {
            draft.refuse(
                "ballots",
                "at a meeting nobody votes twice",
                "add a `period`, or take `ballots` out",
            );
        }
        if ballots == Ballots::Replace && early != Early::Never {
            let message =
                "this vote never ends early: no result is certain while ballots may be replaced";
            draft.warn("early", message, "remove `early`, or remove `ballots = \"replace\"`");
        }

        if let Some(hops) = delegation.and_then(|delegation| delegation.hops) {
            draft.at_least_one("delegation.hops", "hand", hops);
        }
        casting_vote::check(written, draft);

        let late = late.resolved(period, quorum, draft);
        let (confirm, falling) = confirmation::resolve_confirmation(written, draft);
        let plain = Vote {
            body: written.body.clone(),
            casting_vote: written.casting_vote.clone(),
            ..Vote::plain(period.map(|period| draft.ticks("period", period)), quorum, majority)
        };
        Vote {
            weight,
            curve,
            cap,
            rounding,
            approval,
            early,
            late,
            ballots,
            delegation,
            veto,
            confirm,
            falling,
            ..plain
        }
    }
}
