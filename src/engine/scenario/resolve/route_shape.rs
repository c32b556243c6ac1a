//! Checks the shape of a route: its stages have distinct names, each can be entered, and it ends.

use super::Resolver;
use crate::scenario::file::StageFile;
use folkmoot_base::rules::{Defect, Flaw, Next, Route, Stage};
use folkmoot_base::units::StageId;

impl Resolver<'_, '_> {
    pub(super) fn check_stage_names(&mut self, path: &str, route: &[StageFile]) {
        for (i, stage) in route.iter().enumerate() {
            if stage.name.is_some() && route[..i].iter().any(|earlier| earlier.name == stage.name) {
                let name = stage.name.as_deref().unwrap_or_default();
                let hint = "escalations and edits find a stage by its name";
                // The path goes by number: by name it would lead to the first of the two.
                self.error_hint(
                    &format!("{path}.{i}.name"),
                    format!("an earlier stage is also called `{name}`"),
                    hint,
                );
            }
        }
    }

    pub(super) fn check_stages_reachable(&mut self, path: &str, route: &Route) {
        for (i, stage) in route.iter().enumerate() {
            let called = |other: &Stage| other.escalates_to(StageId::at(i));
            if stage.guard.only_escalated && !route.iter().any(called) {
                let message =
                    format!("step `{}` is never entered: no step escalates to it", stage.name);
                let hint =
                    format!("add `on_block = {{ escalate = \"{}\" }}` to another step", stage.name);
                self.report_defects([Defect::new(
                    Flaw::UnreachableStage,
                    format!("{path}.{i}.only"),
                    message,
                    hint,
                )]);
            }
        }
    }

    /// Reports an escalation that can lead back to its own stage. A proposal must leave the route
    /// however its stages end.
    pub(super) fn check_route_terminates(&mut self, path: &str, route: &Route) {
        for (i, stage) in route.iter().enumerate() {
            let keys = ["on_pass", "on_block", "on_lapse"];
            for (key, next) in keys.iter().zip(transitions(stage)) {
                if let Next::Escalate(target) = next
                    && is_stage_reachable(route, target.idx(), i)
                {
                    let message = format!(
                        "a proposal can loop for ever between `{}` and `{}`",
                        stage.name,
                        route[target.idx()].name
                    );
                    let hint = "set one of these outcomes to `reject`, or to `revise` with a limit";
                    self.error_hint(&format!("{path}.{i}.{key}"), message, hint);
                }
            }
        }
    }
}

fn transitions(stage: &Stage) -> [Next; 3] {
    [stage.on_pass, stage.on_block, stage.on_lapse]
}

/// Returns whether a route's transitions lead from stage `from` to stage `to`, or the two are the
/// same. Cost conditions and referrals above a limit are ignored.
fn is_stage_reachable(route: &Route, from: usize, to: usize) -> bool {
    let mut seen = vec![false; route.len()];
    let mut open = vec![from];
    while let Some(here) = open.pop() {
        if here == to {
            return true;
        }
        if std::mem::replace(&mut seen[here], true) {
            continue;
        }
        for next in transitions(&route[here]) {
            match next {
                Next::Continue => open.extend(
                    (here + 1..route.len()).filter(|ahead| !route[*ahead].guard.only_escalated),
                ),
                Next::Escalate(target) => open.push(target.idx()),
                Next::Accept | Next::Reject | Next::Revise { .. } => {}
            }
        }
    }
    false
}
