//! The tactics that a bloc tries, and the edit of a scenario that declares them.

use folkmoot_engine::scenario::{Bias, Scenario};
use folkmoot_explain::blocs::{describe_groups, describe_tactic};
use folkmoot_runs::command_line::Edit;
use serde::Serialize;

/// Half a standard deviation of merit.
const SOME: Bias = Bias(0.5);
const LESS: Bias = Bias(-0.5);
const ZERO: Bias = Bias(0.0);

/// The largest number of groups that a bloc's name lists.
const MAX_GROUPS_IN_NAME: usize = 3;

/// A bloc and its line, as `[blocs]` declares them.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Tactic {
    /// The bloc's groups and cells, by their names in the file.
    pub groups: Vec<String>,
    /// The merit that the bloc adds when it judges its own proposals.
    pub favours: Bias,
    /// The merit that the bloc subtracts when it judges all other proposals.
    pub demands: Bias,
    /// Whether the bloc stays away instead of voting against.
    pub boycotts: bool,
    /// The bloc in words: `the physics and chemistry teams`.
    pub who: String,
    /// The bloc's line in words: `opposing all other requests`.
    pub how: String,
    /// The indices of the bloc's groups in the scenario.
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

    /// Counts the ways in which the tactic departs from the bloc's sincere behaviour.
    pub(super) fn n_parts(&self) -> usize {
        [self.favours != ZERO, self.demands != ZERO, self.boycotts]
            .into_iter()
            .filter(|it| *it)
            .count()
    }

    /// Returns the edit that declares this bloc and its tactic in a scenario.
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
