//! Adds a poll that is a whole file, and whose ballots have no names.

use crate::amount::Amount;
use crate::ballot::Choice;
use crate::import::draft::{Draft, Entry, Known, Mark};
use crate::record::Proposal;

/// A number of identical ballots. They are invalid if their choice names no option.
pub(crate) struct Pile {
    pub choice: Choice,
    pub n_ballots: usize,
    /// The weight of each ballot in the pile.
    pub weight: Option<Amount>,
}

/// Adds the poll under its id, or under the file's path if another has that id.
pub(crate) fn add_poll(
    file: &str,
    poll: Proposal,
    piles: Vec<Pile>,
    stated_ballots: Option<Amount>,
    draft: &mut Draft,
) {
    let mut id = poll.id.clone();
    if draft.proposal(&id).is_listed {
        draft.note(
            file,
            &format!("a second poll `{id}` is named after its file"),
            "leave out a file that is a copy of another",
        );
        file.clone_into(&mut id);
        while draft.proposal(&id).is_listed {
            id.push('\'');
        }
    }

    let mut entries = Vec::new();
    let position = draft.sources.position(1, &|| format!("{file}:"));
    for Pile { choice, n_ballots, weight } in piles {
        let mark = if choice.options().is_empty() {
            Mark::Known(Known::Invalid)
        } else {
            Mark::Text(choice.to_string())
        };
        let mark = draft.mark(mark, || file.to_owned());
        for _ in 0..n_ballots {
            let voter = draft.anonymous_voter();
            entries.push(Entry { voter, mark, weight, time: None, position, other_cells: 0 });
        }
    }

    let listed = draft.listed(&id);
    listed.proposal =
        Proposal { id: std::mem::take(&mut listed.proposal.id), is_poll: true, ..poll };
    listed.entries.append(&mut entries);
    listed.stated_ballots = stated_ballots;
}

/// Returns a file's name without its folder and extension.
pub(crate) fn stem(file: &str) -> &str {
    std::path::Path::new(file).file_stem().and_then(|stem| stem.to_str()).unwrap_or(file)
}
