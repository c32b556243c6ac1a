//! How judges rule on an objection: each checks its ground against that part of its own opinion.

use super::Opinion;
use crate::world::{Hearing, Intent, View};
use folkmoot_base::units::PartyId;

/// The judges' votes at a hearing.
pub(crate) fn rule(view: View, number: u32, hearing: &Hearing) -> Intent {
    let (ground, slot, judges) = view.hearing(hearing);
    let matter = view.matter(slot);
    let sees_it = |party: &&PartyId| {
        let crowd = view.crowd(view.group(**party), matter.source);
        let opinion = Opinion::of(&crowd, &view.sight(**party, &matter, &crowd));
        let stand = view.bloc_stand(view.group(**party), &matter);
        let against = if matter.is_motion() || stand.is_some() {
            opinion.line(stand)
        } else {
            opinion.on(ground)
        };
        view.is_against(**party, &matter)
            || !view.is_behind(**party, &matter) && against < -view.proof()
    };
    let upheld = judges.iter().filter(sees_it).count();
    let count = |n: usize| u32::try_from(n).expect("judges are counted in u32");
    Intent::Rule(number, count(upheld), count(judges.len() - upheld))
}
