//! Checks that only members of a bloc follow one, and that a boycott is kept.

use super::books::Books;
use super::report::{Promise, Report};
use folkmoot_base::units::PartyId;
use folkmoot_engine::event::Event;

/// * `later`: the events that follow on the same day.
pub fn check(books: &Books, event: &Event, later: &[Event], report: &mut Report) {
    let bloc_of = |party: PartyId| {
        let blocs = &books.rules.organisation.blocs;
        blocs.iter().find(|bloc| bloc.groups.contains(&books.group_of(party)))
    };
    let may_boycott = |party| bloc_of(party).is_some_and(|bloc| bloc.boycotts);
    let is_kept = match *event {
        Event::FollowedBloc(party, proposal, _) => {
            bloc_of(party).is_some() && books.proposals[&proposal].subject.is_none()
        }
        Event::Boycotted(party, proposal) => {
            let mut in_stage = later
                .iter()
                .take_while(|it| !matches!(it, Event::StageEnded(p, ..) if *p == proposal));
            may_boycott(party)
                && !in_stage.any(
                    |it| matches!(*it, Event::Voted(who, p, _) if (who, p) == (party, proposal)),
                )
        }
        Event::StayedAway(party, body) => {
            let n_present = later.iter().find_map(|it| match *it {
                Event::Met(met, n_present, _) if met == body => Some(n_present as usize),
                _ => None,
            });
            may_boycott(party)
                && books.sitting(body).contains(&party)
                && n_present.is_some_and(|n| n < books.sitting(body).len())
        }
        _ => return,
    };
    report.check(Promise::BlocLine, is_kept, || format!("{event:?}"));
}
