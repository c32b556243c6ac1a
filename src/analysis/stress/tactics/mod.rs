//! The search for lawful tactics: what each bloc can gain without breaking a rule, at whose cost,
//! and which change stops it.
//!
//! ```text
//!   candidates --> tactics --> rounds of 8, 32 and all runs --> those that pay --> reply, remedies
//!          \-----> refusals ----------------------------------> threats
//! ```
//!
//! It leaves out the adversary and starts from sincere members. It reads no rule's name: a tactic
//! is an edit of the scenario, and is judged by its runs alone.
//!
//! It tries 15 tactics for each of up to 24 blocs. A tactic says how strictly the bloc judges its
//! own requests and everybody else's, and whether it votes against or stays away. The blocs are
//! those that the scenario declares, all teams together, the groups with a vote (together and
//! singly), and the smallest sets of groups that can pass or stop a step.
//!
//! A group's *benefit* (`benefit_GROUP`) is what the completed work is worth to it, given its
//! private gain (`own_benefit`), its aims (`ideal`) and its aversion to risk (`rho`). A tactic
//! *pays* if it raises the benefit of every group in the bloc significantly, and by at least 1 % of
//! the mean absolute benefit of all groups. The report gives a gain as a percentage of the benefit
//! when everybody votes sincerely. A benefit near zero would inflate that percentage, so the
//! divisor is at least a quarter of the mean absolute benefit.

mod candidates;
mod payoffs;
mod remedies;
mod rounds;
mod tactic;

pub use remedies::TacticRemedy;
pub use tactic::Tactic;

use super::{Halt, Mean, PlanEvaluator};
use folkmoot_base::sort::StableSort;
use folkmoot_engine::scenario::{NONE, Pays, Scenario};
use folkmoot_runs::command_line::Edit;
use folkmoot_runs::error::{Error, refusal};
use folkmoot_runs::variants::Variant;
use rounds::{Search, Setting};
use serde::Serialize;
use std::collections::BTreeMap;

/// The most tactics against which remedies are sought, beginning with the most profitable.
const MAX_REMEDIED: usize = 3;

/// What a search for tactics has found.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Tactics {
    /// The best tactic of each bloc that pays at the cost of another group, by falling gain.
    pub tactics: Vec<Outcome>,
    /// The best tactic of each bloc that pays and harms no other group, by falling gain.
    pub advice: Vec<Outcome>,
    /// Where none pays, the tactic that comes nearest.
    pub best_try: Option<Outcome>,
    /// The best answer of the other groups to the most profitable tactic, if one pays.
    pub reply: Option<Reply>,
    /// Each bloc's refusal of all others' work, by falling harm to them.
    pub threats: Vec<Outcome>,
    /// The number of blocs that were tried. Blocs that differ only in groups that are alike count
    /// as one.
    pub n_blocs: usize,
    /// The rules with sincere members and no adversary, as a file.
    #[serde(skip)]
    pub sincere: String,
}

/// A tactic and what it does in the replicates from 0 on. Each figure is a change of the mean
/// benefit of some groups, as a share of that with sincere members.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Outcome {
    /// The bloc and the line that it follows.
    #[serde(flatten)]
    pub tactic: Tactic,
    /// The change in benefit for the groups of the bloc.
    pub own: Mean,
    /// The change in benefit for all other groups; `None` if there are none.
    pub others: Option<Mean>,
    /// The change in benefit for the other groups that lose significantly; `None` if none does.
    pub losers: Option<Mean>,
    /// The groups that lose significantly, in words.
    pub who_loses: String,
    /// The change in benefit for each group, by name.
    pub by_group: BTreeMap<String, Mean>,
    /// The change in value delivered.
    pub value: Mean,
    /// Whether every group of the bloc gains significantly, and enough to count.
    pub pays: bool,
    /// The changes of the rules that protect the losers, the best first; `None` if none were tried.
    pub remedies: Option<Vec<TacticRemedy>>,
    /// The edits of the sincere scenario that give these runs.
    #[serde(skip)]
    pub edits: Vec<Edit>,
    #[serde(skip)]
    losing_groups: Vec<usize>,
}

/// The answer of other groups to a tactic.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Reply {
    /// The effect of the reply, compared with the first tactic alone.
    #[serde(flatten)]
    pub outcome: Outcome,
    /// The first bloc's change in benefit under both tactics, compared with sincere members.
    pub first_bloc: Mean,
}

impl Tactics {
    /// Returns the tactic that pays most, harmful or not.
    pub fn most_profitable(&self) -> Option<&Outcome> {
        let firsts = self.advice.first().into_iter().chain(self.tactics.first());
        firsts.max_by(|one, other| one.own.mean.total_cmp(&other.own.mean))
    }

    /// Returns the sincere scenario with the edits of an outcome or a remedy.
    pub fn scenario_with(&self, name: &str, edits: &[Edit]) -> Option<Scenario> {
        Some(Scenario::parse_with(name, &self.sincere, edits).ok()?.0)
    }

    /// Returns the edits under which the most profitable tactic meets its reply; none if nothing
    /// pays.
    pub fn self_interest(&self) -> &[Edit] {
        let reply = self.reply.as_ref().map(|reply| &reply.outcome);
        reply.or(self.most_profitable()).map_or(&[], |outcome| &outcome.edits)
    }
}

/// Returns a scenario without its adversary and its blocs.
///
/// # Errors
/// If it pays for nothing, so that no group has a benefit, or if it is invalid without them.
pub fn sincere(scenario: &Scenario) -> Result<Scenario, Error> {
    let refused = |found, expected, hint| refusal(scenario.name.as_ref(), found, expected, hint);

    let sources = scenario.all_versions().flat_map(|(.., rules)| &rules.sources);
    if !sources
        .filter(|it| !it.is_attack())
        .any(|it| matches!(it.pays, Pays::Work(_) | Pays::AtOnce))
    {
        let hint = "give a cell `work`, or a stream of proposals `pays = \"at_once\"`";
        return Err(refused(
            "no work and no purchases",
            "something from which groups benefit",
            hint,
        ));
    }

    let edits = ["adversary", "captured", "blocs"].map(|key| (key.to_owned(), NONE.to_owned()));
    let variant = Variant::new(scenario, &edits).or_else(|| {
        Variant::new(scenario, &[&edits[..], &[("without".to_owned(), NONE.to_owned())]].concat())
    });
    variant.map(|it| it.scenario).ok_or_else(|| {
        refused(
            "rules that need their adversary",
            "rules that honest members can run",
            "`folkmoot check --honest` says what is wrong",
        )
    })
}

/// Searches a scenario for tactics and threats and, if `tries_remedies`, for changes that stop the
/// tactics. Each reported figure rests on `replicates` runs.
///
/// # Errors
/// As [`sincere`] and [`PlanEvaluator::run`].
pub fn find_tactics(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    replicates: u64,
    tries_remedies: bool,
) -> Result<Tactics, Halt> {
    let rules = &sincere(scenario)?;
    let blocs = candidates::blocs(rules, &scenario.organisation.blocs);
    let mut search = Search::new(lab, rules, replicates)?;
    let (paying, others): (Vec<_>, Vec<_>) =
        search.best_tactics(&Setting::default(), &blocs)?.into_iter().partition(|it| it.pays);
    let best_try = others.into_iter().next().filter(|_| paying.is_empty());
    let (tactics, advice) = paying.into_iter().partition(|it| it.losers.is_some());
    let mut threats = search.threats(&blocs)?;
    let harm = |threat: &Outcome| -threat.others.unwrap_or_default().mean;
    threats.stable_sort_by(|one, other| harm(other).total_cmp(&harm(one)));

    let mut found = Tactics {
        tactics,
        advice,
        best_try,
        reply: None,
        threats,
        n_blocs: blocs.len(),
        sincere: rules.resolved.clone(),
    };
    if let Some(first) = found.most_profitable() {
        found.reply = search
            .reply(&first.tactic, &candidates::opponents(rules, &blocs, &first.tactic.bloc))?;
    }
    if tries_remedies {
        let n_remedied = found.tactics.len().min(MAX_REMEDIED);
        search.add_remedies(&mut found.tactics[..n_remedied])?;
    }
    Ok(found)
}
