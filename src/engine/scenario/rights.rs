//! The rights that a kind of decision states: to change rules, and to remove members without cause.
//!
//! No run uses them. Reports count who can carry such a motion, and how soon. So that they can ask
//! about its route as about any other, each such kind has a *notional* stream, which never has a
//! motion.

use super::Scenario;
use folkmoot_base::units::{BodyId, KindId, SourceId};

/// What a motion of one kind can do at any time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StatedRights {
    /// The rules that it can change; `None` if it can change none.
    pub amends: Option<Amends>,
    /// The bodies whose members it can remove.
    pub removes: Vec<BodyId>,
}

/// The rules that a motion can change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Amends {
    /// The rules of these kinds of decision.
    Kinds(Vec<KindId>),
    /// All rules, including the bodies and their elections.
    All,
}

impl StatedRights {
    /// Returns the first key in the file that states one of the rights; `None` if there are none.
    pub fn key(&self) -> Option<&'static str> {
        if self.amends.is_some() {
            Some("amends")
        } else if self.removes.is_empty() {
            None
        } else {
            Some("removes")
        }
    }

    /// Returns whether the motion can change the rules of a kind of decision.
    pub fn can_amend(&self, kind: KindId) -> bool {
        match &self.amends {
            Some(Amends::Kinds(kinds)) => kinds.contains(&kind),
            Some(Amends::All) => true,
            None => false,
        }
    }
}

impl Scenario {
    /// Returns the notional stream of each kind that states a right, with its rights.
    pub fn stated_rights(&self) -> impl Iterator<Item = (SourceId, &StatedRights)> {
        let notional = self.sources.iter().enumerate().filter(|(_, source)| source.is_notional);
        notional.map(|(at, source)| (SourceId::at(at), &self.kinds[source.kind.idx()].rights))
    }

    /// Returns whether the motions of a stream would change the rules.
    pub fn moves_amendments(&self, id: SourceId) -> bool {
        let source = &self.sources[id.idx()];
        source.is_notional && self.kinds[source.kind.idx()].rights.amends.is_some()
            || self.change_moved_by(id).is_some()
    }
}
