//! How Snapshot counts a proposal: its method, its kind of quorum, and the outcome that it shows.
//!
//! # Source
//! snapshot-labs/sx-monorepo, `getProposalState` in `apps/ui/src/networks/offchain/api/index.ts`,
//! and `apps/ui/src/helpers/quorum.ts`.

use super::marks::{Form, REJECTION, SnapshotMark, voting_type};
use crate::ballot::Answer;
use crate::import::draft::{Draft, Entry, Known, Mark, ProposalDraft};
use crate::import::formats::Origin;
use crate::import::mapping::Mapping;
use crate::import::words::Meaning;
use crate::method::Method;
use crate::record::{Outcome, Proposal};
use crate::rule::{Counts, Keys, OwnThreshold};
use folkmoot_base::sort::StableSort;

/// What the exports say of a proposal beyond what a record keeps.
#[derive(Default)]
pub(crate) struct Stated {
    pub space: String,
    pub has_ended: bool,
    pub quorum_type: Option<String>,
    pub has_provisional_scores: bool,
}

/// Settles the terms of every proposal from Snapshot. `name` is what messages call the files.
pub(crate) fn settle(name: &str, mapping: &Mapping, draft: &mut Draft) {
    let mut proposals = std::mem::take(&mut draft.proposals);
    for listed in &mut proposals {
        let stated = match std::mem::take(&mut listed.origin) {
            Origin::Snapshot(stated) => *stated,
            Origin::Other if marks_of(&listed.entries, &draft.marks).next().is_some() => {
                Stated::default()
            }
            other => {
                listed.origin = other;
                continue;
            }
        };

        settle_type(name, listed, mapping, draft);
        settle_quorum(name, listed, &stated, mapping, draft);
        settle_ballots(name, listed, draft);
        if stated.has_provisional_scores
            && listed.stated_weight.is_none()
            && listed.proposal.stated_scores.is_empty()
        {
            draft.note(
                name,
                "not comparing the ballots with scores that are not final",
                "export the proposals again later",
            );
        }
    }

    draft.proposals = proposals;
}

fn marks_of<'m>(
    entries: &'m [Entry],
    marks: &'m [(Mark, String)],
) -> impl Iterator<Item = &'m SnapshotMark> {
    entries.iter().filter_map(|entry| {
        if let Mark::Snapshot(mark) = &marks[entry.mark as usize].0 { Some(mark) } else { None }
    })
}

fn settle_type(name: &str, listed: &mut ProposalDraft, mapping: &Mapping, draft: &mut Draft) {
    let proposal = &mut listed.proposal;
    if proposal.kind.is_empty() {
        let first = marks_of(&listed.entries, &draft.marks)
            .find(|mark| !matches!(mark, SnapshotMark::Number(_)));
        // One mapping serves all files, so its type is not that of every proposal.
        let fits = |given: &String| match (voting_type(given), first) {
            (None, _) | (Some((Form::Single, _)), None) => true,
            (Some(_), None) => false,
            (Some((form, _)), Some(mark)) => match mark {
                SnapshotMark::Object(_) => form == Form::Shares,
                SnapshotMark::List(_) => matches!(form, Form::Approval | Form::Ranking),
                _ => true,
            },
        };
        proposal.kind = mapping.snapshot_type.clone().filter(fits).unwrap_or_default();
        proposal.is_poll |= first.is_some();
        if proposal.kind.is_empty() && matches!(first, Some(SnapshotMark::Object(_))) {
            let hint =
                "import the proposals too, or put `snapshot_type = \"quadratic\"` into a mapping";
            draft.note(name, "counting split ballots without a type as `weighted`", hint);
        }
    }

    // Without labels, nothing shows that choice 1 means yes.
    proposal.is_poll |=
        listed.is_listed && proposal.options.is_empty() && !mapping.words.names_answers();

    match voting_type(&proposal.kind) {
        Some((form, method)) => {
            proposal.is_poll |= form != Form::Single;
            listed.answers = mapping
                .words
                .answers_of(&proposal.options)
                .or_else(|| by_position(name, proposal, mapping, draft));
            let has_other_labels = !proposal.options.is_empty() && listed.answers.is_none();
            proposal.poll.method = (proposal.is_poll || has_other_labels).then_some(method);
        }
        None if proposal.kind.is_empty() => {}
        None => {
            proposal.is_poll = true;
            proposal.unsupported =
                Some(format!("Snapshot's type of vote `{}` is not known", proposal.kind));
        }
    }
}

/// Returns what the options of a `basic` proposal mean whatever their author calls them, unless a
/// label says otherwise.
///
/// # Source
/// snapshot-labs/sx-monorepo, pull request 868.
fn by_position(
    name: &str,
    proposal: &Proposal,
    mapping: &Mapping,
    draft: &mut Draft,
) -> Option<Vec<Answer>> {
    let answers =
        [Answer::Yes, Answer::No, Answer::Abstain].get(..proposal.options.len())?.to_vec();
    let fits = |word: &str, answer: Answer| {
        mapping.words.known(word).is_none_or(|meaning| meaning == Meaning::Cast(answer))
    };
    let mut options = proposal.options.iter().zip(["1", "2", "3"]).zip(&answers);
    let all_fit =
        options.all(|((label, number), answer)| fits(label, *answer) && fits(number, *answer));
    if proposal.kind != "basic" || answers.len() < 2 || !all_fit {
        return None;
    }
    let hint = "Snapshot counts them so; `polls = true` under `[ballots]` in a mapping reads them as options";
    draft.note(name, "reading the choices of `basic` proposals as for, against and abstain, whatever their labels", hint);
    Some(answers)
}

/// Gives a decision with a rejection quorum its own kind and rule, and each decision the outcome
/// that Snapshot shows.
fn settle_quorum(
    name: &str,
    listed: &mut ProposalDraft,
    stated: &Stated,
    mapping: &Mapping,
    draft: &mut Draft,
) {
    let proposal = &mut listed.proposal;
    let numbers = ["1", "2"].map(str::to_owned);
    let labels = if proposal.options.is_empty() { &numbers[..] } else { &proposal.options };
    let answers = listed.answers.clone().or_else(|| mapping.words.answers_of(labels));
    let answers = answers.filter(|_| !proposal.is_poll).unwrap_or_default();
    // Snapshot goes by position, whatever the labels say.
    let is_in_order =
        answers.starts_with(&[Answer::Yes, Answer::No]) && !answers[2..].contains(&Answer::No);
    let is_rejection = stated.quorum_type.as_deref() == Some("rejection");

    if proposal.kind == "basic" && is_in_order && stated.has_ended && proposal.outcome.is_none() {
        let passes = match (
            stated.quorum_type.as_deref(),
            proposal.quorum,
            &proposal.stated_scores[..],
            listed.stated_weight,
        ) {
            (Some("rejection"), Some(quorum), [_, Some(no), ..], _) => Some(*no <= quorum),
            (Some("" | "default"), Some(quorum), [Some(yes), Some(no), ..], Some(total)) => {
                Some(total >= quorum && yes > no)
            }
            _ => None,
        };
        proposal.outcome =
            passes.map(|passes| if passes { Outcome::Passed } else { Outcome::Failed });
    }

    let reason = match stated.quorum_type.as_deref().unwrap_or_default() {
        "" | "default" => return,
        _ if is_rejection && is_in_order && proposal.quorum.is_some() => {
            REJECTION.clone_into(&mut proposal.kind);
            let threshold = Some(OwnThreshold { counts: Counts::Against, times: None });
            draft.kinds.insert(
                REJECTION.to_owned(),
                Keys { optimistic: Some(true), threshold, ..Keys::default() },
            );
            return;
        }
        _ if is_rejection && answers.is_empty() && proposal.kind != "basic" => {
            proposal.quorum = None;
            let message = "not applying rejection quorums to polls among options";
            return draft.note(name, message, "such a poll is reported by its leading option");
        }
        _ if is_rejection && is_in_order => "its rejection quorum has no amount".to_owned(),
        _ if is_rejection => {
            "it has a rejection quorum, but its choices are not yes and no in this order".to_owned()
        }
        other => format!("Snapshot's type of quorum `{other}` is not known"),
    };

    proposal.quorum = None;
    proposal.unsupported.get_or_insert(reason);
}

fn settle_ballots(name: &str, listed: &mut ProposalDraft, draft: &mut Draft) {
    let is_unreadable = |entry: &Entry| match &draft.marks[entry.mark as usize].0 {
        Mark::Snapshot(mark) => mark.is_blank(),
        mark => *mark == Mark::Known(Known::Unreadable),
    };
    let n_unreadable = listed.entries.iter().filter(|entry| is_unreadable(entry)).count();
    if n_unreadable > 0 && listed.entries.iter().all(|entry| entry.time.is_some()) {
        // Of two exports of one ballot, the later in the list counts: that must be the one with a
        // choice.
        listed.entries.stable_sort_by_key(|entry| !is_unreadable(entry));
    }
    let is_copeland = listed.proposal.poll.method == Some(Method::Copeland);
    let is_blank_report = n_unreadable == listed.entries.len()
        && marks_of(&listed.entries, &draft.marks).next().is_some();
    if is_blank_report
        && listed.proposal.is_decided()
        && (is_copeland || listed.proposal.kind.is_empty())
    {
        let message = "a report has no choices: Snapshot leaves them out for Copeland polls, and for shielded votes until they end";
        draft.warn(name, message, "import the votes as JSON, from Snapshot's API");
    }
}
