//! The tactics that a bloc tries, and the edit of a scenario that declares them.

use crate::command_line::Edit;
use folkmoot_model::scenario::{Bias, Scenario};
use folkmoot_model::story::blocs::{describe_groups, describe_tactic};
use serde::Serialize;

/// Half a standard deviation of merit.
const SOME: Bias = Bias(0.5);
const LESS: Bias = Bias(-0.5);
const ZERO: Bias = Bias(0.0);

/// A bloc takes the names of up to so many groups.
const MAX_GROUPS_IN_NAME: usize = 3;

/// A bloc and its line, as `[blocs]` declares them.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Tactic {
    /// Its groups and cells, by their names in the file.
    pub groups: Vec<String>,
    /// Merit that it adds to its own proposals.
    pub favours: Bias,
    /// Merit that it takes off all others.
    pub demands: Bias,
    /// Whether it stays away instead of voting against.
    pub boycotts: bool,
    /// The bloc in words: `the physics and chemistry teams`.
    pub who: String,
    /// Its line in words: `opposing all other requests`.
    pub how: String,
    /// The places of its groups in the scenario.
    #[serde(skip)]
    pub(super) bloc: Vec<usize>,
}

impl Tactic {
    fn new(
        rules: &Scenario,
        bloc: &[usize],
        favours: Bias,
        demands: Bias,
        boycotts: bool,
    ) -> Tactic {
        Tactic {
            groups: bloc.iter().map(|group| rules.groups[*group].name.clone()).collect(),
            favours,
            demands,
            boycotts,
            who: describe_groups(rules, bloc),
            how: describe_tactic(bloc.len(), favours, demands, boycotts),
            bloc: bloc.to_vec(),
        }
    }

    /// Returns every tactic of a bloc, the plainer of two first.
    pub(super) fn all(rules: &Scenario, bloc: &[usize]) -> Vec<Tactic> {
        let lines =
            |favours| [ZERO, Bias::ALL, SOME, LESS].map(|demands| (favours, demands, false));
        let boycotts = [ZERO, Bias::ALL, SOME].map(|demands| (ZERO, demands, true));
        let all = [&lines(ZERO)[..], &boycotts, &lines(Bias::ALL), &lines(LESS)].concat();
        all.into_iter()
            .map(|(favours, demands, boycotts)| {
                Tactic::new(rules, bloc, favours, demands, boycotts)
            })
            .collect()
    }

    /// Returns the two ways to refuse all others' work: by ballot, and by absence.
    pub(super) fn refusals(rules: &Scenario, bloc: &[usize]) -> [Tactic; 2] {
        [false, true].map(|boycotts| Tactic::new(rules, bloc, ZERO, Bias::ALL, boycotts))
    }

    /// Returns in how many ways it departs from the bloc's sincere interest.
    pub(super) fn n_parts(&self) -> usize {
        [self.favours != ZERO, self.demands != ZERO, self.boycotts]
            .into_iter()
            .filter(|it| *it)
            .count()
    }

    /// Returns the edit that adds it to a scenario.
    pub(super) fn edit(&self) -> Edit {
        let Tactic { groups, favours, demands, boycotts, .. } = self;
        let name = match groups.len() {
            ..=MAX_GROUPS_IN_NAME => groups.join("-"),
            _ => format!("{}-and-others", groups[0]),
        };
        (
            format!("blocs.{name}"),
            format!(
                "{{ groups = {groups:?}, favours = {favours}, demands = {demands}, boycotts = {boycotts} }}"
            ),
        )
    }
}
