//! How changes depend on each other: which sets of them can be in force together, and in which
//! order their edits apply.

use crate::edits::ChangeSet;
use crate::edits::split_path;
use crate::problem::Problem;
use crate::syntax::document::Document;
use crate::versions::declared::{Declared, MAX_CHANGES};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::ChangeId;

/// The most versions of the rules that a scenario may have.
const MAX_VERSIONS: usize = 256;

/// The dependencies among changes. Names that lead nowhere are left to the resolver.
pub(crate) struct ChangeOrder<'d> {
    pub changes: &'d [Declared],
    /// For each change, the changes that must have begun before it.
    pub prerequisites: Vec<ChangeSet>,
    /// For each change, the changes whose edits are applied before its own.
    earlier: Vec<ChangeSet>,
}

impl<'d> ChangeOrder<'d> {
    /// Works out the order of the changes from their `after` and `overrides` keys.
    ///
    /// # Errors
    /// Too many changes, a cycle, or two changes that edit the same key in no defined order.
    pub(crate) fn of(
        document: &Document,
        changes: &'d [Declared],
    ) -> Result<ChangeOrder<'d>, Vec<Problem>> {
        if let Some(extra) = changes.get(MAX_CHANGES) {
            let problem = document
                .at(&extra.path, format!("expected at most {MAX_CHANGES} changes, found more"));
            return Err(vec![
                problem.hint("merge changes that begin together; `again_after` repeats one"),
            ]);
        }

        let follows =
            |at: usize, other: usize| changes[at].file.after.contains(&changes[other].name);
        let names = |at: usize, other: usize| {
            follows(at, other) || changes[at].file.overrides.contains(&changes[other].name)
        };
        let prerequisites = closure(changes.len(), follows);
        let named = closure(changes.len(), names);

        // An attack overrides the lasting rules. Temporary powers, and whatever is applied after
        // them, override the attack.
        let is_temporary =
            |at: usize| changes[at].file.lasts.is_some() && changes[at].file.confirm.is_none();
        let overrides_attacks =
            |at: usize| is_temporary(at) || named[at].iter().any(|other| is_temporary(other.idx()));
        let earlier = closure(changes.len(), |at, other| {
            match (changes[at].is_attack, changes[other].is_attack) {
                (true, false) => !overrides_attacks(other),
                (false, true) => overrides_attacks(at),
                _ => names(at, other),
            }
        });

        let order = ChangeOrder { changes, prerequisites, earlier };
        let problems = order
            .find_cycle(document)
            .map_or_else(|| order.find_conflicts(document), |cycle| vec![cycle]);
        if problems.is_empty() { Ok(order) } else { Err(problems) }
    }

    /// Returns the changes of a set in the order in which their edits apply.
    pub(crate) fn sorted(&self, set: ChangeSet) -> Vec<ChangeId> {
        let mut sorted: Vec<ChangeId> = set.iter().collect();
        sorted.stable_sort_by_key(|change| self.earlier[change.idx()].iter().count());
        sorted
    }

    /// Returns every set of changes with edits that can be in force, but for the empty one; the
    /// smallest first.
    ///
    /// # Errors
    /// There are more than `MAX_VERSIONS` versions.
    pub(crate) fn versions(&self, document: &Document) -> Result<Vec<ChangeSet>, Vec<Problem>> {
        let file = |change: ChangeId| &self.changes[change.idx()].file;
        let mut sets = vec![ChangeSet::default()];
        for change in self.sorted(self.all()) {
            let before = self.prerequisites[change.idx()];
            if file(change).set.is_empty()
                || before.with(change, true).iter().any(|other| file(other).never)
            {
                continue;
            }

            let lasting = || {
                before
                    .iter()
                    .filter(|other| !file(*other).set.is_empty() && file(*other).lasts.is_none())
            };
            let allowing: Vec<ChangeSet> = sets
                .iter()
                .copied()
                .filter(|set| lasting().all(|other| set.contains(other)))
                .collect();
            sets.extend(allowing.iter().map(|set| set.with(change, true)));

            if sets.len() > MAX_VERSIONS {
                let message = format!(
                    "expected at most {MAX_VERSIONS} versions of the rules, found {} with this change",
                    sets.len()
                );
                let hint = "each set of changes that can be in force together is a version: put changes in order with `after`";
                return Err(vec![
                    document.at(&self.changes[change.idx()].path, message).hint(hint),
                ]);
            }
        }

        sets.stable_sort_by_key(|set| set.iter().count());
        Ok(sets.split_off(1))
    }

    fn all(&self) -> ChangeSet {
        (0..self.changes.len())
            .fold(ChangeSet::default(), |set, at| set.with(ChangeId::at(at), true))
    }

    fn find_cycle(&self, document: &Document) -> Option<Problem> {
        let change =
            self.all().iter().find(|change| self.earlier[change.idx()].contains(*change))?;
        let Declared { name, path, .. } = &self.changes[change.idx()];
        let (key, message) = if self.prerequisites[change.idx()].contains(change) {
            (
                "after",
                format!(
                    "`{name}` can never begin: it comes `after` itself, directly or through other changes"
                ),
            )
        } else {
            ("overrides", format!("`{name}` is applied both before and after another change"))
        };
        Some(
            document
                .at(&format!("{path}.{key}"), message)
                .hint("remove one name from an `after` or an `overrides` in this cycle"),
        )
    }

    fn find_conflicts(&self, document: &Document) -> Vec<Problem> {
        let edits: Vec<Vec<(String, String)>> =
            self.changes.iter().map(|change| change.file.set.pairs()).collect();
        let overlap = |one: &str, other: &str| {
            split_path(one).zip(split_path(other)).all(|(one, other)| one.1 == other.1)
        };

        let conflict = |(later, first): (ChangeId, ChangeId)| {
            let is_ordered = self.earlier[later.idx()].contains(first)
                || self.earlier[first.idx()].contains(later);
            let change = &self.changes[later.idx()];
            let other = &self.changes[first.idx()];
            let clashes = |(path, _): &&(String, String)| {
                edits[first.idx()].iter().any(|(theirs, _)| overlap(path, theirs))
            };
            let (path, _) = edits[later.idx()]
                .iter()
                .find(clashes)
                .filter(|_| !is_ordered && !change.is_attack)?;

            let message = format!(
                "`{}` and `{}` can be in force together, and both edit `{path}`",
                other.name, change.name
            );
            let hint = format!(
                "say which one wins: add `overrides = [\"{0}\"]` or `after = [\"{0}\"]` to `{1}`",
                other.name, change.name
            );
            Some(document.at(&format!("{}.set.\"{path}\"", change.path), message).hint(hint))
        };

        let pairs = self
            .all()
            .iter()
            .flat_map(|later| (0..later.0).map(move |first| (later, ChangeId(first))));
        pairs.filter_map(conflict).collect()
    }
}

/// Computes the transitive closure of `leads_to`: for each change, the changes that it reaches in
/// any number of steps.
fn closure(n_changes: usize, leads_to: impl Fn(usize, usize) -> bool) -> Vec<ChangeSet> {
    let direct = |at| {
        (0..n_changes).fold(ChangeSet::default(), |set, other| {
            set.with(ChangeId::at(other), leads_to(at, other))
        })
    };
    let mut reached: Vec<ChangeSet> = (0..n_changes).map(direct).collect();
    for via in (0..n_changes).map(ChangeId::at) {
        let beyond = reached[via.idx()];
        reached.iter_mut().filter(|set| set.contains(via)).for_each(|set| set.0 |= beyond.0);
    }
    reached
}
