//! Keeps the links between stages in step with an edit, since no cell shows them.
//!
//! Only a link that the edit makes or breaks is touched. Otherwise an amendment would be credited
//! with a change that nobody proposed.

use super::Writer;
use crate::edit::{Tree, join};
use crate::editor::authority::stages::{Costs, body_of, route_of};
use crate::editor::parts::mentions;
use folkmoot_base::units::Money;

const SAME_MEETING: &str = "same_meeting";

impl Writer<'_> {
    /// Removes the appeal stages to which, after the edit, no stage or spending limit sends
    /// requests any more, and updates `same_meeting` on every route. `before` is the scenario
    /// before the edit.
    pub(super) fn link_stages(&mut self, before: &Tree) {
        for kind in self.paths_in("decisions") {
            let old = Route { scenario: before, stages: route_of(before, &kind) };
            let mut stages = route_of(&self.tree, &kind).to_vec();

            // An appeal can itself lead to a further one.
            while let Some(at) = (Route { scenario: &self.tree, stages: &stages }).lost_appeal(old)
            {
                stages.remove(at);
            }

            let new = Route { scenario: &self.tree, stages: &stages };
            let linked = (0..stages.len()).map(|at| new.with_same_meeting(at, old)).collect();
            self.tree.put(&format!("{kind}.route"), Some(Tree::List(linked)));
        }
    }
}

#[derive(Clone, Copy)]
struct Route<'t> {
    scenario: &'t Tree,
    stages: &'t [Tree],
}

impl<'t> Route<'t> {
    /// Returns the index of the first stage that is only entered by escalation, and to which a
    /// stage or a spending limit sent requests in the `old` route but none does now.
    fn lost_appeal(self, old: Route) -> Option<usize> {
        let is_lost = |name: &str| old.leads_to(name) && !self.leads_to(name);
        self.stages.iter().position(|stage| stage.has("only") && stage.name().is_some_and(is_lost))
    }

    /// Returns whether an `on_*` key of a stage of this route, or a spending limit anywhere in the
    /// scenario, names the stage `name` as its target.
    fn leads_to(self, name: &str) -> bool {
        let mut keys = self.stages.iter().flat_map(Tree::entries);
        keys.any(|(key, next)| key.starts_with("on_") && mentions(next, &[name]))
            || is_beyond_a_limit(self.scenario, name)
    }

    /// Returns a copy of the stage at `at` with `same_meeting` updated. The key is set if the stage
    /// newly follows a meeting on the same day, unless a value is stated already. The key is
    /// removed if the stage follows no such meeting, and either did in the `old` route or is new.
    fn with_same_meeting(self, at: usize, old: Route) -> Tree {
        let mut stage = self.stages[at].clone();
        let origin = old.stages.iter().position(|it| it.name() == stage.name());
        let followed = origin.is_some_and(|at| old.follows_on_same_day(at));
        let stated = origin.and_then(|at| old.stages[at].child(SAME_MEETING));

        if !self.follows_on_same_day(at) {
            if followed || origin.is_none() {
                stage.put(SAME_MEETING, None);
            }
        } else if let Some(stated) = stated {
            stage.set(SAME_MEETING, stated.plain());
        } else if !followed && !stage.has(SAME_MEETING) {
            stage.set(SAME_MEETING, "true");
        }
        stage
    }

    /// Returns whether some request comes to the stage at `at` straight from another stage, both
    /// being decided at meetings with equal `months` and `day`. False if the meetings name no
    /// months, or the stage has `at_a_time`, `one_per` or `only`.
    fn follows_on_same_day(self, at: usize) -> bool {
        let stage = &self.stages[at];
        let Some(meets) = self.dated_meetings(stage) else { return false };
        if ["at_a_time", "one_per", "only"].iter().any(|key| stage.has(key)) {
            return false;
        }

        let has_same_dates =
            |other: &Tree| ["months", "day"].iter().all(|key| other.child(key) == meets.child(key));
        self.stages_before(at)
            .into_iter()
            .filter_map(|it| self.dated_meetings(it))
            .any(has_same_dates)
    }

    /// Returns the earlier stages that directly precede the stage at `at` for some cost, or whose
    /// body refers to it the requests beyond a spending limit. Skips stages that are only entered
    /// by escalation. A stage may be listed more than once.
    fn stages_before(self, at: usize) -> Vec<&'t Tree> {
        let stage = &self.stages[at];
        let earlier = self.stages[..at].iter().filter(|it| !it.has("only"));
        let limits = self.stages.iter().map(Costs::of_stage).flat_map(|it| [it.above, it.at_most]);

        let mut before = Vec::new();
        for cost in limits.flatten().chain([Money(u64::MAX)]) {
            if Costs::of_stage(stage).contains(cost) {
                before.extend(earlier.clone().rfind(|it| Costs::of_stage(it).contains(cost)));
            }
        }

        let name = stage.name().unwrap_or_default();
        before.extend(
            earlier.filter(|it| self.body(it).is_some_and(|it| is_beyond_a_limit(it, name))),
        );
        before
    }

    fn body(self, stage: &Tree) -> Option<&'t Tree> {
        self.scenario.at(&join("bodies", body_of(stage)?))
    }

    /// Returns the `meets` table of a stage's body, if the stage is a vote or consent taken at
    /// meetings that are held in named months.
    fn dated_meetings(self, stage: &Tree) -> Option<&'t Tree> {
        let rule = stage.child("vote").or(stage.child("consent"))?;
        if rule.has("period") || stage.text_at("at") == Some("any_day") {
            return None;
        }
        let meets = self.body(stage)?.child("meets")?;
        meets.has("months").then_some(meets)
    }
}

/// Returns whether any spending limit in `table`, at any depth, refers the requests that exceed it
/// to the stage named `stage`.
fn is_beyond_a_limit(table: &Tree, stage: &str) -> bool {
    table.text_at("beyond") == Some(stage)
        || table.entries().iter().any(|(_, inner)| is_beyond_a_limit(inner, stage))
}
