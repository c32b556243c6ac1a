//! What a Snapshot ballot means under each type of vote, and which ballots Snapshot does not count.
//!
//! # Source
//! snapshot-labs/snapshot.js 0.17.5, `isValidChoice` in each file of `src/voting`.

use crate::ballot::{Answer, Choice};
use crate::import::draft::{Known, Mark};
use crate::import::mapping::Mapping;
use crate::method::Method;
use crate::record::Proposal;
use crate::table::{parse_list, parse_objects};

/// The kind of a decision that has a rejection quorum. It takes the place of the type.
pub(crate) const REJECTION: &str = "rejection";

const TYPE_HINT: &str = "import the proposal's JSON too, or put `snapshot_type = \"ranked-choice\"` into a mapping; the other types \
                         with several choices are `approval`, `copeland`, `weighted` and `quadratic`";

/// What a type of vote asks of a ballot.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Form {
    Single,
    Approval,
    /// A ranking of all options.
    Ranking,
    Shares,
}

/// Returns the form of ballot and the method of a type of vote, if it is known.
pub(crate) fn voting_type(name: &str) -> Option<(Form, Method)> {
    Some(match name {
        "basic" | "single-choice" | REJECTION => (Form::Single, Method::Sum),
        "approval" => (Form::Approval, Method::Sum),
        "ranked-choice" => (Form::Ranking, Method::RunOff),
        "copeland" => (Form::Ranking, Method::Copeland),
        "weighted" => (Form::Shares, Method::Sum),
        "quadratic" => (Form::Shares, Method::Quadratic),
        _ => return None,
    })
}

/// A choice as Snapshot exports it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum SnapshotMark {
    Number(String),
    /// A JSON list of option numbers.
    List(String),
    /// Options with their shares, in JSON.
    Object(String),
    /// The columns of a report, one for each option. They hold a list or shares.
    Cells(Vec<String>),
}

/// Reads the column `choice`. An encrypted choice is hexadecimal.
pub(crate) fn mark_of(cell: &str) -> Mark {
    match cell.bytes().next() {
        Some(b'[') => Mark::Snapshot(SnapshotMark::List(cell.to_owned())),
        Some(b'{') => Mark::Snapshot(SnapshotMark::Object(cell.to_owned())),
        _ if cell.is_empty() || cell.starts_with("0x") => Mark::Known(Known::Unreadable),
        Some(b'0'..=b'9' | b'-') if cell.parse::<f64>().is_ok() => {
            Mark::Snapshot(SnapshotMark::Number(cell.to_owned()))
        }
        _ => Mark::Text(cell.to_owned()),
    }
}

impl SnapshotMark {
    /// Returns the mark's text as exported; empty for `Cells`.
    pub(crate) fn text(&self) -> &str {
        match self {
            SnapshotMark::Number(text) | SnapshotMark::List(text) | SnapshotMark::Object(text) => {
                text
            }
            SnapshotMark::Cells(_) => "",
        }
    }

    /// Returns whether the mark is a row of a report with every choice column empty.
    pub(crate) fn is_blank(&self) -> bool {
        matches!(self, SnapshotMark::Cells(cells) if cells.iter().all(String::is_empty))
    }

    /// Interprets the mark as a choice on a proposal; `None` for a number that only the mapping's
    /// words can explain.
    ///
    /// * `answers`: what the proposal's options mean, if they are yes and no.
    ///
    /// # Errors
    /// A message and a hint, when its meaning depends on a type that is not stated.
    pub(crate) fn choice(
        &self,
        proposal: &Proposal,
        answers: Option<&[Answer]>,
        mapping: &Mapping,
    ) -> Result<Option<Choice>, (String, &'static str)> {
        let form = voting_type(&proposal.kind).map(|(form, _)| form);
        if self.is_blank() || form.is_none() && !proposal.kind.is_empty() {
            return Ok(Some(Choice::Unknown));
        }

        let n_options = Some(proposal.options.len()).filter(|n| *n > 0);
        let choice = match (self, form) {
            (SnapshotMark::Number(text), None | Some(Form::Single)) => {
                let Some(n_options) =
                    n_options.filter(|_| answers.is_some() || mapping.words.known(text).is_none())
                else {
                    return Ok(None);
                };
                option(text, Some(n_options)).map(|option| match answers {
                    Some(answers) => Choice::Answer(answers[option as usize - 1]),
                    None => Choice::Approved(vec![option]),
                })
            }
            (SnapshotMark::Object(text), None | Some(Form::Shares)) => {
                let Some(shares) = parse_objects(&text.replace('\'', "\"")).pop() else {
                    return Ok(Some(Choice::Unknown));
                };
                split(shares.iter().map(|(key, share)| (option(key, n_options), share.as_str())))
            }
            (SnapshotMark::List(text), Some(form @ (Form::Approval | Form::Ranking))) => {
                let items = parse_list(text);
                let is_readable =
                    !items.is_empty() || text.split_whitespace().collect::<String>() == "[]";
                if is_readable {
                    listed(items.iter(), form, n_options)
                } else {
                    Some(Choice::Unknown)
                }
            }
            (SnapshotMark::Cells(cells), Some(Form::Shares)) => {
                let option = |at: usize| n_options.is_none_or(|n| at < n).then_some(at as u32 + 1);
                split(cells.iter().enumerate().map(|(at, share)| (option(at), share.as_str())))
            }
            (SnapshotMark::Cells(cells), Some(form @ (Form::Approval | Form::Ranking))) => listed(
                cells.iter().filter(|cell| !cell.is_empty()),
                form,
                n_options.or(Some(cells.len())),
            ),
            (SnapshotMark::List(_), None) | (SnapshotMark::Cells(_), _) => {
                let found = if form.is_none() {
                    "no type".to_owned()
                } else {
                    format!("the type `{}`", proposal.kind)
                };
                return Err((
                    format!(
                        "expected a type of vote that fits the ballots of `{}`, found {found}",
                        proposal.id
                    ),
                    TYPE_HINT,
                ));
            }
            _ => None,
        };

        Ok(Some(choice.unwrap_or(Choice::Invalid)))
    }
}

/// Reads the number of an option, also as a table of floats has it: `2.0`.
fn option(text: &str, n_options: Option<usize>) -> Option<u32> {
    let number = text.trim_suffix(".0").parse::<u32>().ok()?;
    (number > 0 && n_options.is_none_or(|n| number as usize <= n)).then_some(number)
}

/// Returns a valid approval or ranking. An approval of nothing is valid, and gives no points.
fn listed<'i>(
    items: impl Iterator<Item = &'i String>,
    form: Form,
    n_options: Option<usize>,
) -> Option<Choice> {
    let options: Vec<u32> = items.map(|item| option(item, n_options)).collect::<Option<_>>()?;
    let mut sorted = options.clone();
    sorted.sort_unstable();
    let ranks_all =
        sorted.last().is_some_and(|last| n_options.unwrap_or(*last as usize) == options.len());
    match form {
        _ if sorted.array_windows().any(|[one, next]| one == next) => None,
        Form::Ranking => ranks_all.then_some(Choice::Ranked(options)),
        _ if options.is_empty() => Some(Choice::Points(vec![(1, 0.0)])),
        _ => Some(Choice::Approved(options)),
    }
}

/// Returns a valid split: of known options, without a negative share, and with a positive one.
fn split<'s>(shares: impl Iterator<Item = (Option<u32>, &'s str)>) -> Option<Choice> {
    let share = |text: &str| {
        text.parse::<f64>().ok().filter(|share| share.is_finite() && *share >= 0.0).map(f64::abs)
    };
    let filled = shares.filter(|(_, text)| !text.is_empty());
    let mut shares: Vec<(u32, f64)> =
        filled.map(|(option, text)| option.zip(share(text))).collect::<Option<_>>()?;
    shares.sort_by_key(|(option, _)| *option);
    shares.iter().any(|(_, share)| *share > 0.0).then_some(Choice::Split(shares))
}
