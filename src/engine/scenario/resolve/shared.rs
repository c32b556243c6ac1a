//! What all versions of a scenario must agree on, so that seats and streams have the same ids in
//! all of them.

use crate::scenario::file::ScenarioFile;
use crate::scenario::{CaseMotion, ProposedFile, Sanctions};

/// The seats, motions and arrivals that any version of the rules has, so that all versions resolve
/// to the same ids.
#[derive(Clone, Default)]
pub(crate) struct Shared {
    /// Pairs of a group and a body in which it has seats in some versions only.
    pub changing_seats: Vec<(String, String)>,
    /// Each distinct way in which a motion to suspend, reinstate or dismiss a member is proposed,
    /// in any version.
    pub(crate) case_motions: Vec<(CaseMotion, ProposedFile)>,
    /// Groups that a stream admits members to, each with the applications per day in one version.
    pub applications: Vec<(String, f64)>,
    /// Whether any cell or stream brings proposals, in any version of the rules.
    pub has_arrivals: bool,
    /// Whether a version other than the first is being resolved.
    pub is_edited: bool,
}

impl Shared {
    pub(crate) fn of<'f>(
        first: &'f ScenarioFile,
        others: impl Iterator<Item = &'f ScenarioFile>,
    ) -> Shared {
        let mut shared = Shared::default();
        for file in std::iter::once(first).chain(others) {
            for ((name, group), (_, original)) in file.people.0.iter().zip(&first.people.0) {
                let seats = group.seats.iter().chain(&original.seats);
                let differing = seats
                    .filter(|body| group.seats.contains(body) != original.seats.contains(body));
                shared.changing_seats.extend(differing.map(|body| (name.clone(), body.clone())));
            }

            for (aim, proposed) in file.sanctions.iter().flat_map(Sanctions::motions) {
                let motion = (aim, proposed.clone());
                if !shared.case_motions.contains(&motion) {
                    shared.case_motions.push(motion);
                }
            }

            let streams = || file.proposals.0.iter().map(|(_, stream)| stream);
            for group in streams().filter_map(|stream| stream.admits.as_ref()) {
                let admitting = streams().filter(|stream| stream.admits.as_ref() == Some(group));
                shared
                    .applications
                    .push((group.clone(), admitting.map(|stream| stream.per_day()).sum()));
            }

            let work = file
                .cells
                .0
                .iter()
                .filter_map(|(_, cell)| cell.work.as_ref())
                .map(|work| work.per_day());
            shared.has_arrivals |=
                work.chain(streams().map(|stream| stream.per_day())).any(|per_day| per_day > 0.0);
        }
        shared
    }
}
