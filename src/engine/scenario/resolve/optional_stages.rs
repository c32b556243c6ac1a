//! Checks the stages that a proposal can skip, by choice or in an emergency.

use super::Resolver;
use crate::scenario::error_messages;
use crate::scenario::file::route::UrgentFile;
use folkmoot_base::rules::{Asks, Route};

impl Resolver<'_, '_> {
    /// Reports an optional stage that only escalations reach, and warns if a request can skip every
    /// stage that asks anybody.
    pub(super) fn check_optional_stages(&mut self, path: &str, route: &Route) {
        for (at, stage) in route.iter().enumerate().filter(|(_, stage)| stage.optional.is_some()) {
            let path = format!("{path}.{at}.optional");
            if stage.guard.only_escalated {
                let message = "expected `optional` or `only`, found both: an escalated proposal cannot skip the stage";
                self.error_hint(&path, message, "remove one of the two");
            } else if route.iter().all(|it| {
                it.optional.is_some()
                    || it.guard.only_escalated
                    || it.mechanism.asks() == Asks::Nothing
            }) {
                let message = "a request that skips every optional step is accepted without anybody being asked";
                self.warn(&path, message, "remove `optional` from the last of the alternatives");
            }
        }
    }

    /// Marks the stages that an emergency skips. Reports an error for a stage that is unknown or
    /// reached only by escalation, and warns if an emergency can pass without anybody being asked.
    pub(super) fn mark_urgent_skips(&mut self, kind: &str, urgent: &UrgentFile, route: &mut Route) {
        for name in &urgent.skips {
            match route.iter().position(|stage| stage.name == *name && !stage.guard.only_escalated)
            {
                Some(at) => route[at].is_skipped_if_urgent = true,
                None => {
                    let in_order = route.iter().filter(|stage| !stage.guard.only_escalated);
                    let hint = error_messages::nearest_or_all(
                        name,
                        &in_order.map(|stage| stage.name.as_str()).collect::<Vec<_>>(),
                    );
                    let message =
                        format!("expected a stage that proposals enter in order, found `{name}`");
                    self.error_hint(
                        &format!("decisions.{kind}.urgent.skips"),
                        message,
                        hint.unwrap_or_default(),
                    );
                }
            }
        }

        let asking = || {
            route.iter().filter(|stage| {
                !stage.guard.only_escalated && stage.mechanism.asks() != Asks::Nothing
            })
        };
        if asking().any(|stage| stage.is_skipped_if_urgent)
            && asking().all(|it| it.is_skipped_if_urgent || it.optional.is_some())
        {
            let message = "an emergency can be accepted without anybody being asked";
            self.warn(
                &format!("decisions.{kind}.urgent.skips"),
                message,
                "keep one step that decides, such as an `executive`",
            );
        }
    }
}
