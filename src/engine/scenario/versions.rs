//! Versions of a rule set: one for each set of changes that can be in force together. All are
//! resolved before a run.
//!
//! Every version is a whole [`Scenario`] with the same groups, bodies, cells, streams and kinds, so
//! their ids hold in all.

use super::{ChangeSet, Scenario};
use folkmoot_base::rules::Stage;
use folkmoot_base::units::{KindId, VersionId};

/// The versions of a rule set beyond version 0. Read them through [`Scenario::version`] and
/// [`Scenario::all_versions`].
#[derive(Clone, Debug, Default)]
pub struct Versions {
    edited: Vec<(ChangeSet, Scenario)>,
    /// At index `version * n_kinds + kind`: the first version in which the kind has an equal route,
    /// and its sources have equal `body` and `pays`.
    first_with_route: Vec<VersionId>,
}

impl Scenario {
    /// Returns the rules of a version. Only version 0, the scenario itself, lists members by name
    /// and has versions of its own.
    #[inline]
    pub fn version(&self, version: VersionId) -> &Scenario {
        version.idx().checked_sub(1).map_or(self, |at| &self.versions.edited[at].1)
    }

    /// Returns every version with the changes whose edits it has, version 0 first.
    pub fn all_versions(&self) -> impl Iterator<Item = (VersionId, ChangeSet, &Scenario)> + Clone {
        let edited = self.versions.edited.iter().map(|(changes, rules)| (*changes, rules));
        let all = std::iter::once((ChangeSet::default(), self)).chain(edited);
        all.enumerate().map(|(at, (changes, rules))| (VersionId::at(at), changes, rules))
    }

    /// Returns every stage that any version has, once for each kind and name: by kind, those of
    /// version 0 first.
    pub fn all_stages(&self) -> Vec<(KindId, &Stage)> {
        let mut stages: Vec<(KindId, &Stage)> = Vec::new();
        for kind in (0..self.kinds.len()).map(KindId::at) {
            let first = stages.len();
            for stage in self.all_versions().flat_map(|(.., rules)| &rules.kinds[kind.idx()].route)
            {
                if stages[first..].iter().all(|(_, known)| known.name != stage.name) {
                    stages.push((kind, stage));
                }
            }
        }
        stages
    }

    /// Returns the first version in which a kind has the same route as in `version`, and its
    /// streams have the same proposers and pay for the same things.
    #[inline]
    pub(crate) fn route_version(&self, version: VersionId, kind: KindId) -> VersionId {
        if version.0 == 0 {
            version
        } else {
            self.versions.first_with_route[version.idx() * self.kinds.len() + kind.idx()]
        }
    }

    /// Makes the same edit in every version. It must leave the routes as they are.
    pub fn edit_every_version(&mut self, edit: impl Fn(&mut Scenario)) {
        self.versions.edited.iter_mut().for_each(|(_, rules)| edit(rules));
        edit(self);
    }

    /// Returns the versions beyond version 0, for edits that leave their routes as they are.
    pub(super) fn edited_versions_mut(&mut self) -> impl Iterator<Item = &mut Scenario> {
        self.versions.edited.iter_mut().map(|(_, rules)| rules)
    }

    /// Stores the versions of the rules beyond version 0. Records, for each version and kind, the
    /// first version in which the kind has an equal route and its sources have equal `body` and
    /// `pays`.
    pub(super) fn set_versions(&mut self, edited: Vec<(ChangeSet, Scenario)>) {
        self.versions.edited = edited;
        let first_with_route = |rules: &Scenario, kind: usize| {
            let is_same = |other: &Scenario| {
                let mut sources = other
                    .sources
                    .iter()
                    .zip(&rules.sources)
                    .filter(|(source, _)| source.kind.idx() == kind);
                other.kinds[kind].route == rules.kinds[kind].route
                    && sources.all(|(a, b)| (a.body, a.pays) == (b.body, b.pays))
            };
            self.all_versions()
                .find(|(.., other)| is_same(other))
                .map_or(VersionId(0), |(version, ..)| version)
        };
        let table = self
            .all_versions()
            .flat_map(|(.., rules)| (0..self.kinds.len()).map(move |kind| (rules, kind)));
        self.versions.first_with_route =
            table.map(|(rules, kind)| first_with_route(rules, kind)).collect();
    }
}
