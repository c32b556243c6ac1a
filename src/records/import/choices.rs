//! Decides what each ballot of a proposal says, once its options and type are known.

use super::draft::{Known, Mark};
use super::mapping::Mapping;
use super::options::names_several_options;
use super::words::Meaning;
use crate::ballot::{Answer, Choice};
use crate::record::Proposal;
use folkmoot_engine::scenario::Problem;

/// The meaning of a mark in a file: a cast ballot, an absence, or no membership.
#[derive(Clone)]
pub(crate) enum Reading {
    Cast(Choice),
    Absent,
    NotAMember,
}

impl From<Meaning> for Reading {
    fn from(meaning: Meaning) -> Reading {
        match meaning {
            Meaning::Cast(answer) => Reading::Cast(Choice::Answer(answer)),
            Meaning::Absent => Reading::Absent,
            Meaning::NotAMember => Reading::NotAMember,
        }
    }
}

/// Reads a mark that was first seen at `place`. A poll gains an option for each new word.
///
/// * `answers`: what the proposal's options mean, if they are yes and no.
pub(crate) fn read(
    (mark, place): &(Mark, String),
    proposal: &mut Proposal,
    answers: Option<&[Answer]>,
    mapping: &Mapping,
) -> Result<Reading, Box<Problem>> {
    let error = |message: String, hint: &str| Box::new(Problem::of_file(place, message).hint(hint));

    let choice = match mark {
        Mark::Known(Known::Yes) => Choice::Answer(Answer::Yes),
        Mark::Known(Known::No) => Choice::Answer(Answer::No),
        Mark::Known(Known::Abstain) => Choice::Answer(Answer::Abstain),
        Mark::Known(Known::Unreadable) => Choice::Unknown,
        Mark::Known(Known::Invalid) => Choice::Invalid,
        Mark::Grid(..) => {
            unreachable!("a ballot in several columns is read with the options of its poll")
        }
        Mark::Known(Known::Absent) => return Ok(Reading::Absent),
        Mark::Divided(parts) => Choice::Divided(parts.clone()),
        Mark::Snapshot(mark) => match mark
            .choice(proposal, answers, mapping)
            .map_err(|(message, hint)| error(message, hint))?
        {
            Some(choice) => choice,
            None => {
                return read(
                    &(Mark::Text(mark.text().to_owned()), place.clone()),
                    proposal,
                    answers,
                    mapping,
                );
            }
        },
        Mark::Text(text) | Mark::Valued(text, _) => {
            return read_text(text, proposal, answers, mapping).ok_or_else(|| {
                let hint = "list it under `[words]` in the mapping, as `yes`, `no`, `abstain`, `absent` or `not_a_member`; in a wide \
                            table, `ignore` skips rows and columns";
                error(format!("expected a known choice, found `{text}`"), hint)
            });
        }
    };
    Ok(Reading::Cast(choice))
}

pub(crate) fn read_text(
    text: &str,
    proposal: &mut Proposal,
    answers: Option<&[Answer]>,
    mapping: &Mapping,
) -> Option<Reading> {
    if mapping.is_stored && text == Choice::Invalid.to_string() {
        return Some(Reading::Cast(Choice::Invalid));
    } else if let Some(choice) =
        (mapping.is_stored && proposal.is_poll).then(|| Choice::parse_options(text)).flatten()
    {
        return Some(Reading::Cast(choice));
    }

    let words = &mapping.words;
    let known = mapping.words.known(text);
    if let Some(meaning @ (Meaning::Absent | Meaning::NotAMember)) = known {
        return Some(meaning.into());
    }
    if let Some(divided) = Choice::parse_divided(text).filter(|_| !proposal.is_poll) {
        return Some(Reading::Cast(divided));
    }

    let by_label = || {
        let text =
            (!names_several_options(text) || answers.is_some()).then(|| text.to_lowercase())?;
        proposal.options.iter().position(|label| label.to_lowercase() == text)
    };
    let option = text.parse::<usize>().ok().and_then(|number| number.checked_sub(1));
    let option = option.filter(|at| *at < proposal.options.len()).or_else(by_label);
    let approved = |at: usize| Reading::Cast(Choice::Approved(vec![at as u32 + 1]));
    let options = || Choice::parse_options(text).map(Reading::Cast);

    match (option, answers) {
        (Some(at), Some(answers)) => Some(Reading::Cast(Choice::Answer(answers[at]))),
        // Snapshot does not count a number that is no option.
        (None, Some(_)) if known.is_none() && text.parse::<usize>().is_ok() => {
            Some(Reading::Cast(Choice::Unknown))
        }
        (Some(at), None)
            if proposal.is_poll || known.is_none() || text.parse::<usize>().is_ok() =>
        {
            Some(approved(at))
        }
        _ if proposal.is_poll => options().or_else(|| {
            proposal.options.push(text.to_owned());
            Some(approved(proposal.options.len() - 1))
        }),
        // Where the user has said what yes and no are, a number without a meaning is a mistake
        // rather than an option.
        _ => known
            .or(words.of_other_words())
            .map(Reading::from)
            .or_else(|| options().filter(|_| !words.names_answers())),
    }
}
