//! Recognises a Governor's events by their names.

use crate::import::formats::ledger::Act;
use crate::record::Outcome;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Event {
    Vote(Act),
    Created,
    Extended,
    Ended(Outcome),
    Unknown,
}

/// The known events by their lower-case names. A name comes before any name that is its suffix.
const EVENTS: [(&str, Event); 12] = [
    ("overridevotecast", Event::Vote(Act::Override)),
    ("votecast", Event::Vote(Act::Cast)),
    ("votecastwithparams", Event::Vote(Act::Cast)),
    ("votereduced", Event::Vote(Act::Reduction)),
    ("proposalcreated", Event::Created),
    ("proposalcreatedwithrequirements", Event::Created),
    ("proposalextended", Event::Extended),
    ("proposalcanceled", Event::Ended(Outcome::Cancelled)),
    ("proposalcancelled", Event::Ended(Outcome::Cancelled)),
    ("proposalvetoed", Event::Ended(Outcome::Cancelled)),
    ("proposalqueued", Event::Ended(Outcome::Passed)),
    ("proposalexecuted", Event::Ended(Outcome::Passed)),
];

/// Returns the event that a cell names, with or without the types of its fields.
pub(crate) fn exactly(name: &str) -> Event {
    let letters =
        || name.bytes().take_while(|byte| *byte != b'(').filter(|byte| !b" _-".contains(byte));
    let known = EVENTS
        .iter()
        .find(|(known, _)| letters().map(|byte| byte.to_ascii_lowercase()).eq(known.bytes()));
    known.map_or(Event::Unknown, |(_, event)| *event)
}

/// Returns the event in the name of a file or a list, such as `Bravo_evt_VoteCast (1)` or
/// `voteCasts`.
pub(crate) fn in_title(title: &str) -> Option<Event> {
    let words = || title.split(|c: char| !c.is_ascii_alphabetic());
    let mut so_far = String::new();
    let mut found = None;
    for word in words() {
        so_far.push_str(&word.to_ascii_lowercase());
        let singular = so_far.trim_suffix('s');
        let ends = [so_far.as_str(), singular, singular.trim_suffix("event")];
        let known = EVENTS.iter().find(|(name, _)| ends.iter().any(|end| end.ends_with(name)));
        found = known.map(|(_, event)| *event).or(found);
    }
    let is_event = |word: &str| {
        let rest = word.strip_prefix("Vote").or(word.strip_prefix("vote")).unwrap_or_default();
        rest.starts_with(char::is_uppercase) && rest.trim_end_matches('s').ends_with("ed")
    };
    found.or(words().any(is_event).then_some(Event::Unknown))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_names_the_event_that_ends_one_of_its_words() {
        for (title, event) in [
            ("VoteCast(address,uint256,uint8,uint256,string)", Some(Event::Vote(Act::Cast))),
            ("Bravo_evt_OverrideVoteCast (1)", Some(Event::Vote(Act::Override))),
            ("override_vote_cast_2024", Some(Event::Vote(Act::Override))),
            ("voteReduceds", Some(Event::Vote(Act::Reduction))),
            ("ProposalCanceledEvents", Some(Event::Ended(Outcome::Cancelled))),
            ("ProposalCancelRequested", None),
            ("VoteRevoked", Some(Event::Unknown)),
            ("votes", None),
        ] {
            assert_eq!(in_title(title), event, "{title}");
        }
    }
}
