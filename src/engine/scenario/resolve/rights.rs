//! Resolves `amends` and `removes`, and adds the notional streams of the kinds that have them.

use super::Resolver;
use crate::scenario::file::route::{AmendsFile, DecisionFile};
use crate::scenario::{Amends, Body, BodyKind, Kind, ProposedFile, Source, StatedRights};
use folkmoot_base::rules::route::Decider;
use folkmoot_base::units::BodyId;

impl Resolver<'_, '_> {
    pub(super) fn resolve_stated_rights(
        &mut self,
        name: &str,
        kind: &DecisionFile,
    ) -> StatedRights {
        let path = format!("decisions.{name}");
        let amends = kind.amends.as_ref().map(|it| self.resolve_amends(&path, it));
        let removes = kind.removes.iter().map(|it| self.body_id(&format!("{path}.removes"), it));
        let rights = StatedRights { amends, removes: removes.collect() };

        if let Some(key) = rights.key()
            && kind.moves_money == Some(true)
        {
            self.error_hint(
                &format!("{path}.moves_money"),
                format!("expected a kind with `{key}` to move no money, found `true`"),
                format!("remove `moves_money`, or give `{key}` a kind of decision of its own"),
            );
        }
        rights
    }

    fn resolve_amends(&mut self, kind_path: &str, amends: &AmendsFile) -> Amends {
        let path = format!("{kind_path}.amends");
        let names = match amends {
            AmendsFile::One(name) => std::slice::from_ref(name),
            AmendsFile::Several(names) => &names[..],
        };

        if names == ["all"] {
            return Amends::All;
        }
        if names.is_empty() {
            self.error_hint(
                &path,
                "expected `\"all\"` or some kinds of decision, found an empty list",
                "write `amends = \"all\"`, or remove the key",
            );
        }
        Amends::Kinds(names.iter().map(|name| self.kind_id(&path, name)).collect())
    }

    /// Appends the notional stream of each kind that states a right.
    pub(super) fn add_notional_streams(
        &mut self,
        bodies: &[Body],
        kinds: &[Kind],
        sources: &mut Vec<Source>,
    ) {
        for kind in kinds {
            let Some(key) = kind.rights.key() else { continue };
            let Some(body) = bodies.get(first_mover(kind).idx()) else { continue };
            self.check_no_team_is_removed(kind, bodies);

            let path = format!("decisions.{}.{key}", kind.name);
            let motion =
                ProposedFile { body: body.name.clone(), kind: kind.name.clone(), bars_for: None };
            let id =
                self.add_motion_stream(&path, &format!("{}_motion", kind.name), &motion, sources);
            sources[id.idx()].is_notional = true;
        }
    }

    fn check_no_team_is_removed(&mut self, kind: &Kind, bodies: &[Body]) {
        let removed = kind.rights.removes.iter().filter_map(|id| bodies.get(id.idx()));
        for team in removed.filter(|body| body.kind == BodyKind::Cell) {
            self.error_hint(
                &format!("decisions.{}.removes", kind.name),
                format!("expected a body, found the team `{}`", team.name),
                "name only what is under `[bodies]`; `sanctions.dismiss` dismisses a team's members",
            );
        }
    }
}

/// Returns the first body that may bring a kind or, if any may, the first that decides on it.
fn first_mover(kind: &Kind) -> BodyId {
    let deciders = kind.route.iter().filter_map(|stage| match stage.decider {
        Decider::Body(body) => Some(body),
        Decider::OwnCell | Decider::Nobody => None,
    });
    kind.admission.brought_by.iter().copied().chain(deciders).next().unwrap_or(BodyId(0))
}
