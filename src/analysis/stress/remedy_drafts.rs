//! The named remedies, drafted for the routes of the attacks that were found.
//!
//! | weakness | drafts |
//! |---|---|
//! | the asker approves, or few do | `approvals` |
//! | the same, on the weak ways of the menu | `by_rule`, `totals` |
//! | no limit that binds, found late, or nothing follows | `spending` |
//! | votes are for sale | `votes`, and the approval of a small body |
//! | rules or members change | [`safeguards`] |

mod approvals;
mod by_rule;
mod spending;
mod totals;
mod votes;

pub(super) use spending::removes_thieves;

use super::evolution::{is_overwritten, safeguards};
use super::rows::Row;
use super::{Amendment, Goal, Vulnerabilities};
use crate::amendments::added_stages::appeals;
use crate::amendments::candidate_changes::{distinct_variants, of_procedure};
use crate::amendments::steps::{NewStep, add_step};
use folkmoot_base::format::list;
use folkmoot_engine::scenario::{Kind, NONE, Scenario};

const MAX_DRAFTS: usize = 12;

/// The ends of the paths whose edits answer an obstruction, each with its value, or with any.
const AGAINST_OBSTRUCTION: [(&str, Option<&str>); 6] = [
    (".reconvene", None),
    (".judged_by", Some("\"other_members\"")),
    (".majority", Some("\"half\"")),
    (".quorum", Some(NONE)),
    (".objections.seats", None),
    (".open_at_most", None),
];

/// Drafts remedies against the attacks that were found on a scenario.
pub(super) struct Drafter<'d> {
    pub scenario: &'d Scenario,
    pub found: &'d Vulnerabilities,
    /// The kinds of decision that the best attacks use.
    pub kinds: Vec<&'d Kind>,
}

/// One form of a control of the menu.
pub(super) struct Draft {
    /// The control in a few words: `a second signature: one of the board`.
    pub label: String,
    pub change: Amendment,
}

/// Returns the valid drafts against the attacks on a scenario, the plainest first.
pub(super) fn draft(scenario: &Scenario, goal: Goal, found: &Vulnerabilities) -> Vec<Amendment> {
    let Some(baseline) = Amendment::default().apply_to_scenario(scenario) else {
        return Vec::new();
    };
    let before = &baseline.scenario;
    let is_used =
        |kind: &&Kind| found.archive.iter().any(|plan| plan.all_kinds().contains(&&kind.name));
    let drafter =
        Drafter { scenario: before, found, kinds: before.kinds.iter().filter(is_used).collect() };

    let mut families = vec![safeguards(scenario, found.holes.iter().map(|it| &it.adversary))];
    if goal.is_theft() {
        let total = drafter.total_for_each_kind().into_iter().collect();
        families.extend([drafter.approvals(), total, drafter.discovery()]);
    } else {
        families.extend(against_obstruction(before));
    }
    if found.holes.iter().any(|it| it.row == Row::Stranger || it.uses_false_names()) {
        families.push(drafter.votes());
    }

    let valid = |mut drafts: Vec<Amendment>| {
        drafts.retain(|draft| !draft.edits.is_empty() && !is_overwritten(before, draft));
        let apply = |draft: &Amendment| {
            draft.apply_to_scenario(before).filter(|it| it.is_advisable(&baseline))
        };
        distinct_variants(before, drafts, apply).into_iter().map(|(draft, _)| draft).collect()
    };
    let mut families: Vec<Vec<Amendment>> = families.into_iter().map(valid).collect();

    // Each weakness keeps its first drafts.
    while families.iter().map(Vec::len).sum::<usize>() > MAX_DRAFTS {
        families.iter_mut().max_by_key(|family| family.len()).and_then(Vec::pop);
    }
    families.concat()
}

/// Returns the changes that make a request harder to stop, by what they change.
fn against_obstruction(scenario: &Scenario) -> Vec<Vec<Amendment>> {
    let drafts = of_procedure(scenario);
    let family = |(end, value): (&str, Option<&str>)| {
        let is_own = |(path, own): &(String, String)| {
            path.ends_with(end) && value.is_none_or(|it| it == own)
        };
        drafts.iter().filter(|draft| draft.edits.iter().all(is_own)).cloned().collect()
    };

    let mut families: Vec<Vec<Amendment>> = AGAINST_OBSTRUCTION.map(family).into();
    families.push(scenario.kinds.iter().flat_map(|kind| appeals(scenario, kind)).collect());
    families
}

impl Drafter<'_> {
    /// Returns the edits that add some approvals where every request of a kind meets them.
    fn added(&self, kind: &Kind, stages: &[String]) -> Vec<(String, String)> {
        add_step(self.scenario, kind, stages, NewStep::Approves)
    }

    /// Returns an amendment that applies `edits` to each attacked kind. Unless all paying kinds
    /// change, its description names the changed ones between the two `words`.
    fn change(
        &self,
        words: [&str; 2],
        edits: impl Fn(&Kind) -> Vec<(String, String)>,
    ) -> Amendment {
        let changed: Vec<&Kind> =
            self.kinds.iter().copied().filter(|kind| !edits(kind).is_empty()).collect();
        let n_paying = self.scenario.kinds.iter().filter(|kind| kind.pays_out).count();
        let names: Vec<String> =
            changed.iter().map(|kind| self.scenario.called(&kind.name)).collect();
        let scope =
            if changed.len() < n_paying { format!(" ({})", list(&names)) } else { String::new() };

        let [before, after] = words;
        Amendment::with_edits(
            format!("{before}{scope}{after}"),
            changed.into_iter().flat_map(edits).collect(),
        )
    }
}
