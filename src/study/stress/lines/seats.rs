//! Names some members by their seats, which stay the same whoever is elected in a run.

use folkmoot_base::format::list;
use folkmoot_base::sort::StableSort;
use folkmoot_base::text::count;
use folkmoot_base::units::{BodyId, PartyId};
use folkmoot_model::story::members_in_words;
use folkmoot_model::world::World;
use std::collections::BTreeSet;

/// Those of some members who are named after one body.
#[derive(Clone, Debug)]
pub(crate) struct SeatHolders {
    /// `None` for members whose seats do not matter.
    pub body: Option<BodyId>,
    pub members: Vec<PartyId>,
    /// Whether as many others of the body would not do.
    pub are_top: bool,
}

/// Assigns each member to the smallest of some bodies in which it sits.
pub(crate) fn by_body(
    world: &World,
    members: &[PartyId],
    mut bodies: Vec<BodyId>,
) -> Vec<SeatHolders> {
    let name = |body: &BodyId| &world.scenario().bodies[body.idx()].name;
    bodies.stable_sort_by_key(|body| (n_members(world, *body), name(body)));

    let mut left: BTreeSet<PartyId> = members.iter().copied().collect();
    let mut parts = Vec::new();
    for body in bodies {
        let members = world.seats().members(body).filter(|party| left.remove(party)).collect();
        parts.push(SeatHolders { body: Some(body), members, are_top: false });
    }

    parts.push(SeatHolders { body: None, members: left.into_iter().collect(), are_top: false });
    parts.retain(|part| !part.members.is_empty());
    parts
}

pub(crate) fn n_members(world: &World, body: BodyId) -> u32 {
    world.seats().members(body).filter(|party| world.parties().active()[party.idx()]).count() as u32
}

/// Names them all: `the treasurer and two of the board`.
pub(crate) fn describe(world: &World, parts: &[SeatHolders]) -> String {
    let names: Vec<String> =
        parts.iter().enumerate().map(|(at, it)| it.describe(world, &parts[..at])).collect();
    list(&names)
}

impl SeatHolders {
    fn describe(&self, world: &World, earlier: &[SeatHolders]) -> String {
        let scenario = world.scenario();
        let n_held = self.members.len() as u32;
        let Some(body) = self.body else {
            return match (n_held, !earlier.is_empty()) {
                (1, false) => "any member".to_owned(),
                (1, true) => "one other member".to_owned(),
                _ => format!("{} large holders", count(n_held)),
            };
        };

        let name = match scenario.cells.iter().find(|cell| cell.body == body) {
            Some(cell) => scenario.people(cell.group.idx()),
            None => scenario.called(&scenario.bodies[body.idx()].name),
        };
        let has_earlier = world
            .seats()
            .members(body)
            .any(|party| earlier.iter().any(|it| it.members.contains(&party)));

        let group = scenario.group_of(self.members[0]);
        match (self.are_top, n_held) {
            (false, _) if has_earlier => format!("{} more of the {name}", count(n_held)),
            (false, _) => members_in_words(&name, n_held, n_members(world, body)),
            (true, 1) if scenario.groups[group].count == 1 => {
                format!("the {}", scenario.people(group))
            }
            (true, 1) => format!("the top member of the {name}"),
            (true, _) => format!("the top {} of the {name}", count(n_held)),
        }
    }
}
