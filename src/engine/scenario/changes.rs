//! Changes of the rules and the membership, as a run reads them.

use super::{ChangeSet, Conditions, Effect, Pending, Scenario};
use folkmoot_base::random::Key;
use folkmoot_base::units::{ChangeId, SourceId, Ticks, VersionId};
use folkmoot_base::units::{Point, moved};

/// A change: a phase, an amendment, a pilot, a crisis protocol or a shock. It begins when all of
/// its gates hold.
#[derive(Clone, Debug)]
pub struct Change {
    /// Name in the file; `amend` for the adversary's.
    pub name: String,
    /// Address of its random numbers.
    pub key: Key,
    /// Whether it is switched off.
    pub never: bool,
    /// Whether the adversary proposes it, by an `amend` move.
    pub is_attack: bool,
    /// Earliest time.
    pub at: Ticks,
    /// Changes that must have begun.
    pub after: ChangeSet,
    /// How long ago they must have begun.
    pub wait: Ticks,
    /// Any of these must hold; empty for no condition.
    pub when: Vec<Conditions>,
    /// Time between the reviews at which its gates are read; `None` for every day.
    pub every: Option<Ticks>,
    /// Rate per day at which it comes about while its other gates hold; `None` for at once.
    pub chance: Option<f64>,
    /// The stream that carries the motion for it; `None` if it begins without a decision.
    pub proposed: Option<SourceId>,
    /// Merit of that motion beyond its direct effect on proposals, in units of merit.
    pub merit: f64,
    /// Its edits, as `--set` takes them.
    pub edits: Vec<(String, String)>,
    /// Its one-off effects.
    pub effects: Vec<Effect>,
    /// How long it lasts; `None` for good.
    pub lasts: Option<Ticks>,
    /// Time from its beginning to the motion that would make it permanent.
    pub confirm: Option<Ticks>,
    /// Time after it ended or failed from which it may recur; `None` for never.
    pub again_after: Option<Ticks>,
    /// What happens to open proposals when it begins or expires.
    pub pending: Pending,
    /// Changes whose edits its own replace.
    pub overrides: ChangeSet,
}

impl Scenario {
    /// Returns whether rules or members can change, other than by members leaving.
    pub fn evolves(&self) -> bool {
        !self.changes.is_empty() || self.groups.iter().any(|group| group.membership.is_dynamic())
    }

    /// Returns the changes that `without` names; none if it also names anything else.
    pub fn changes_under_study(&self) -> Vec<ChangeId> {
        let id = |path: &String| {
            let name = path.strip_prefix("changes.")?.trim_matches('"');
            self.changes.iter().position(|change| change.name == name).map(ChangeId::at)
        };
        self.without.iter().map(id).collect::<Option<_>>().unwrap_or_default()
    }

    /// Returns the version that applies while these changes are in force; `None` if they never are
    /// together.
    pub fn version_under(&self, in_force: ChangeSet) -> Option<VersionId> {
        let has_edits = |change: &ChangeId| !self.changes[change.idx()].edits.is_empty();
        let edits = in_force
            .iter()
            .filter(has_edits)
            .fold(ChangeSet::default(), |set, change| set.with(change, true));
        self.all_versions().find(|(_, changes, _)| *changes == edits).map(|(version, ..)| version)
    }
}

impl Change {
    /// Returns how far it moves the purpose; `None` if it does not.
    pub(crate) fn purpose_shift(&self) -> Option<Point> {
        let shifts = self.effects.iter().filter_map(|effect| match effect {
            Effect::Purpose(shift) => Some(*shift),
            _ => None,
        });
        shifts.reduce(|sum, shift| moved(&sum, &shift))
    }
}
