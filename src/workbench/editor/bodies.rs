//! Corrects who sits in a body. That is a fact, so a correction changes both the baseline and the
//! draft.

use super::parts::{correct_control, existing};
use crate::edit::{Tree, apply, join, quoted};
use crate::rejection::Rejection;
use crate::roles::is_team;
use crate::session::{Session, Side};

pub(super) fn seat(
    session: &mut Session,
    path: &str,
    group: &str,
    sits: bool,
) -> Result<(), Rejection> {
    let [_, body] = existing(session, path)?;
    let scenario = &session.valid_pair()?.sides[1].scenario;
    let found = scenario.groups.iter().find(|it| it.name == group);
    let found = found.ok_or_else(|| Rejection::invalid(format!("There is no group `{group}`.")))?;
    let table = join(if is_team(scenario, found) { "cells" } else { "people" }, group);

    let edit = |side: &Side| {
        side.authored.at(path)?;
        let seats = side.authored.at(&table)?.elements_at("seats");
        let others = seats.iter().filter(|it| it.plain() != body).map(Tree::inline);
        let seats: Vec<_> = others.chain(sits.then(|| quoted(body))).collect();
        Some((format!("{table}.seats"), format!("[{}]", seats.join(", "))))
    };

    correct_control(
        session,
        Some(format!("seat {path} {group}")),
        "The seats cannot change in this way.",
        &|side| apply("", &side.text, edit(side).as_slice()),
    )
}
