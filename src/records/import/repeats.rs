//! Makes one ballot of a voter's rows on a proposal. Only a later time shows that one row replaces
//! another; rows that differ otherwise are refused until the mapping says what they are.

use super::choices::Reading;
use super::draft::{Draft, Entry, ProposalDraft};
use super::key::OWN;
use super::mapping::{BallotColumns, Mapping, Repeats};
use super::readings::Readings;
use super::reused_ids;
use super::source::{Layout, line};
use super::summary::{Dropped, ImportSummary};
use crate::amount::Amount;
use crate::ballot::{Ballot, Choice};
use crate::table::plain_name;
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::moment::Moment;

/// The fewest rows with one name for that name to count as a placeholder: first if it is on all
/// rows of a proposal, then if it is on most.
const MIN_PLACEHOLDER_ROWS: [usize; 2] = [3, 5];

/// A row with a ballot.
#[derive(Clone, Copy)]
pub(crate) struct Vote<'e> {
    pub entry: &'e Entry,
    pub choice: &'e Choice,
}

/// Fills in a proposal's ballots, and takes the electorate from a roll that names the absent.
pub(crate) fn cast_ballots(
    listed: &mut ProposalDraft,
    readings: &Readings,
    mapping: &Mapping,
    draft: &mut Draft,
    summary: &mut ImportSummary,
) -> Result<(), Problems> {
    let mut entries = std::mem::take(&mut listed.entries);
    let repeats = mapping.repeats();
    entries.retain(|entry| !matches!(readings[&entry.mark], Reading::NotAMember));
    if repeats == Some(Repeats::Separate) {
        separate(&mut entries, draft);
    }
    entries.sort_by_key(|entry| (entry.voter, entry.time));

    let vote = |entry| vote_of(entry, readings);
    if matches!(repeats, None | Some(Repeats::Marks)) {
        reused_ids::check(
            listed,
            &entries.iter().filter_map(vote).collect::<Vec<_>>(),
            repeats.is_none(),
            draft,
        )?;
    }

    let mut electorate = Vec::new();
    let mut n_absent = 0;
    let mut votes = Vec::new();
    for rows in entries.chunk_by(|one, other| one.voter == other.voter) {
        votes.clear();
        votes.extend(rows.iter().filter_map(vote));
        let mut voter = Voter {
            proposal: &listed.proposal.id,
            is_poll: listed.proposal.is_poll,
            votes: &votes,
            draft,
        };
        let Some(last) = votes.last() else {
            electorate.push((rows[0].voter, rows[rows.len() - 1].weight));
            n_absent += 1;
            continue;
        };
        let choice = match repeats {
            Some(Repeats::Marks) if voter.is_poll => voter.join_marks(mapping, summary)?,
            Some(Repeats::Last) => voter.keep_last(summary).clone(),
            _ => voter.settle(entries.len(), summary)?.clone(),
        };
        let Entry { voter, weight, time, .. } = *last.entry;
        electorate.push((voter, weight));
        listed.proposal.ballots.push(Ballot { voter, choice, weight, time });
    }

    let proposal = &mut listed.proposal;
    proposal.ballots.sort_by_key(|ballot| ballot.time);
    summary.absent += n_absent;
    if proposal.electorate.is_none() && (listed.has_roll || n_absent > 0) {
        let is_unweighted = electorate.iter().all(|(_, weight)| weight.is_none());
        proposal.electorate = electorate
            .iter()
            .map(|(_, weight)| weight.or(is_unweighted.then_some(Amount::ONE)))
            .sum();
    }

    draft.roll.add(electorate);
    Ok(())
}

fn vote_of<'e>(entry: &'e Entry, readings: &'e Readings) -> Option<Vote<'e>> {
    if let Reading::Cast(choice) = &readings[&entry.mark] {
        Some(Vote { entry, choice })
    } else {
        None
    }
}

/// Assigns each further row of a voter to a new, numbered voter, since a record has one ballot for
/// each voter.
fn separate(entries: &mut [Entry], draft: &mut Draft) {
    entries.sort_by_key(|entry| entry.voter);
    for rows in entries.chunk_by_mut(|one, other| one.voter == other.voter) {
        for (entry, number) in rows.iter_mut().zip(1..).skip(1) {
            let name = format!("{} (ballot {number})", draft.voters[entry.voter as usize]);
            entry.voter = draft.voter(&name);
        }
    }
}

/// Returns whether a row has a later time than another. A block and a date cannot be compared.
pub(crate) fn is_later(later: &Entry, earlier: &Entry) -> bool {
    match (later.time, earlier.time) {
        (Some(Moment::Time(later)), Some(Moment::Time(earlier))) => later > earlier,
        (Some(Moment::Block(later)), Some(Moment::Block(earlier))) => later > earlier,
        _ => false,
    }
}

/// Returns whether the earlier of two rows has only the date of the later one, and so may have come
/// after it.
fn lacks_time_of_day(earlier: &Entry, later: &Entry) -> bool {
    matches!((earlier.time, later.time), (Some(Moment::Time(day)), Some(Moment::Time(time))) if day == time - time.rem_euclid(86_400))
}

/// Returns whether two weights are the same but for rounding: CSV and JSON exports print different
/// numbers of digits.
fn is_same_weight(one: &Entry, other: &Entry) -> bool {
    let is_close =
        |(one, other): (Amount, Amount)| one.0.abs_diff(other.0) <= one.0 / 1_000_000_000;
    one.weight == other.weight || one.weight.zip(other.weight).is_some_and(is_close)
}

/// Suggests the mapping line `rank` or `score`, if an unread column's heading says that it ranks or
/// scores its row's option.
fn valued_marks(layout: &Layout) -> Option<String> {
    layout.unread.iter().find_map(|heading| {
        let key = match plain_name(heading).as_str() {
            "rank" | "ranking" | "preference" => "rank",
            "score" | "points" => "score",
            _ => return None,
        };
        Some(format!("{} for a row for each mark", line(key, [heading.as_str()])))
    })
}

/// The ballots of one voter on one proposal, by time and then by position. There is at least one.
struct Voter<'v, 'e> {
    proposal: &'v str,
    is_poll: bool,
    votes: &'v [Vote<'e>],
    draft: &'v mut Draft,
}

impl<'e> Voter<'_, 'e> {
    fn keep_last(&self, summary: &mut ImportSummary) -> &'e Choice {
        for [one, next] in self.votes.array_windows() {
            let is_repeated = one.choice == next.choice && one.entry.weight == next.entry.weight;
            summary.drop(
                self.proposal,
                if is_repeated { Dropped::Repeated } else { Dropped::Replaced },
                1,
            );
        }
        self.votes[self.votes.len() - 1].choice
    }

    /// Returns the choice that counts among this voter's rows, or an error if the rows do not show
    /// which. `n_rows` is the number of rows of all voters.
    fn settle(
        &mut self,
        n_rows: usize,
        summary: &mut ImportSummary,
    ) -> Result<&'e Choice, Problems> {
        let first = self.votes[0];
        let last = self.votes[self.votes.len() - 1];
        if self.votes.len() == 1 {
            return Ok(last.choice);
        }

        let sources = &self.draft.sources;
        let is_home_made = sources.of(last.entry.position).layout.is_some();
        let is_one_table = |vote: &Vote| {
            sources.table_of(vote.entry.position) == sources.table_of(first.entry.position)
        };
        let n_own = self.votes.len();
        let [of_all, of_most] = MIN_PLACEHOLDER_ROWS;
        let is_placeholder =
            n_own >= of_all && n_own == n_rows || n_own >= of_most && 2 * n_own > n_rows;
        if is_placeholder && is_home_made && self.votes.iter().all(is_one_table) {
            return Err(self.refusal(first, last, "that name on most of its ballots"));
        } else if let Some((one, next, why)) = self
            .votes
            .array_windows()
            .find_map(|&[one, next]| Some((one, next, self.doubt(one, next)?)))
        {
            return Err(self.refusal(one, next, why));
        } else if is_home_made
            && last.entry.time.is_none()
            && !std::mem::replace(&mut self.draft.has_noted_copies, true)
        {
            let message =
                format!("counting identical rows once, such as {}", self.both_rows(first, last));
            let hint = format!("if they are not copies: {}", self.hint(first, last));
            // Two members may share a name, but not an address.
            let report = if self.name().starts_with("0x") { Draft::note } else { Draft::warn };
            let place = self.draft.sources.place(last.entry.position);
            report(self.draft, &place, &message, &hint);
        }

        self.keep_last(summary);
        // One download may still have the choice encrypted that another reveals.
        let mut latest =
            self.votes.iter().rev().take_while(|vote| !is_later(last.entry, vote.entry));
        Ok(latest.find(|vote| *vote.choice != Choice::Unknown).unwrap_or(&last).choice)
    }

    /// Returns why a row can neither repeat nor replace the one before it.
    fn doubt(&self, earlier: Vote, later: Vote) -> Option<&'static str> {
        let [one, other] = [earlier, later].map(|vote| self.draft.sources.of(vote.entry.position));
        let is_one_table = std::ptr::eq(one, other);
        let is_same_choice = earlier.choice == later.choice
            || [earlier.choice, later.choice].contains(&&Choice::Unknown);
        let earlier = earlier.entry;
        let later = later.entry;

        let is_same_time = earlier.time.is_some() && earlier.time == later.time;
        let layouts = one.layout.as_ref().zip(other.layout.as_ref());
        let differs_elsewhere = layouts.is_some_and(|(one, other)| {
            earlier.other_cells != later.other_cells && one.unread == other.unread
        });
        let has_other_weight = !is_same_weight(earlier, later);

        if is_later(later, earlier)
            && (is_same_choice || layouts.is_none() || !lacks_time_of_day(earlier, later))
        {
            let (layout, _) = layouts?;
            match (layout.has_proxies, &layout.personal) {
                _ if has_other_weight => Some("two with different weights"),
                (true, None) if differs_elsewhere => Some("two with different proxies"),
                (_, Some(_)) if differs_elsewhere => {
                    Some("two that seem to be of different people")
                }
                _ => None,
            }
        } else if !is_same_choice {
            Some("two with different choices, and no later time")
        } else if is_same_time && !is_one_table && (layouts.is_none() || !has_other_weight) {
            // Sources revise weights between two downloads.
            None
        } else if has_other_weight {
            Some("two with different weights, and no later time")
        } else if is_one_table && one.is_wide() && !is_same_time {
            Some("two rows of that name")
        } else {
            differs_elsewhere.then_some("two that differ in a column which is not read")
        }
    }

    /// Combines the voter's rows, one for each option, into one choice: approvals, a ranking or
    /// points.
    fn join_marks(
        &self,
        mapping: &Mapping,
        summary: &mut ImportSummary,
    ) -> Result<Choice, Problems> {
        let first = self.votes[0];
        let mut marks = Vec::new();
        for vote in self.votes {
            match vote.choice {
                _ if !is_same_weight(first.entry, vote.entry) => {
                    return Err(self.bad_marks(first, *vote, "one weight"));
                }
                Choice::Approved(options) => {
                    marks.extend(options.iter().map(|option| (*option, 0.0, *vote)))
                }
                Choice::Points(points) => {
                    marks.extend(points.iter().map(|(option, value)| (*option, *value, *vote)))
                }
                other if self.votes.len() == 1 => return Ok(other.clone()),
                _ => {
                    return Err(self.bad_marks(
                        first,
                        self.votes[self.votes.len() - 1],
                        "an option in each row",
                    ));
                }
            }
        }

        if marks.is_empty() {
            return Ok(Choice::Invalid);
        }

        marks.sort_by_key(|(option, ..)| *option);
        let table = |vote: Vote| self.draft.sources.table_of(vote.entry.position);
        for &[(.., one), (.., next)] in marks.array_windows().filter(|[one, next]| one.0 == next.0)
        {
            if table(one) == table(next) || one.choice != next.choice {
                return Err(self.bad_marks(one, next, "each option once"));
            }
            summary.drop(self.proposal, Dropped::Repeated, 1);
        }
        marks.dedup_by_key(|(option, ..)| *option);

        let has = |key: fn(&BallotColumns) -> bool| mapping.ballots.as_ref().is_some_and(key);
        if has(|columns| columns.score.is_some()) {
            return Ok(Choice::Points(
                marks.iter().map(|(option, points, _)| (*option, *points)).collect(),
            ));
        } else if !has(|columns| columns.rank.is_some()) || marks.len() == 1 {
            return Ok(Choice::Approved(marks.iter().map(|(option, ..)| *option).collect()));
        }

        marks.sort_by(|one, other| one.1.total_cmp(&other.1));
        let options = marks.iter().map(|(option, ..)| *option).collect();
        Ok(Choice::ranking(options, |at| marks[at - 1].1.total_cmp(&marks[at].1).is_eq()))
    }

    fn name(&self) -> &str {
        &self.draft.voters[self.votes[0].entry.voter as usize]
    }

    fn both_rows(&self, one: Vote, other: Vote) -> String {
        reused_ids::both_rows(one.entry, other.entry, self.draft)
    }

    fn bad_marks(&self, one: Vote, other: Vote, expected: &str) -> Problems {
        let expected =
            format!("{expected} among the marks of `{}` on `{}`", self.name(), self.proposal);
        let hint = "correct the rows; if they belong to two voters or two polls, list a further column under `voter` or `proposal`";
        crate::invalid(
            &self.draft.sources.place(other.entry.position),
            &expected,
            &self.both_rows(one, other),
            hint,
        )
    }

    fn refusal(&self, one: Vote, other: Vote, found: &str) -> Problems {
        let expected = format!("one ballot of `{}` on `{}`", self.name(), self.proposal);
        let found = format!("{found}: {}", self.both_rows(one, other));
        crate::invalid(
            &self.draft.sources.place(other.entry.position),
            &expected,
            &found,
            &self.hint(one, other),
        )
    }

    /// Returns a hint with the mapping lines that could resolve two conflicting rows of this voter.
    fn hint(&self, one: Vote, other: Vote) -> String {
        let [one, other] = [one, other].map(|vote| self.draft.sources.of(vote.entry.position));
        let files = one.token_against(other);
        let mut lines = Vec::from_iter(
            files.map(|token| format!("{} for two decisions", other.proposal_line(token))),
        );

        if let Some(layout) = other.layout.as_ref().filter(|_| files.is_none()) {
            let only = if let [only] = &layout.unread[..] { Some(only) } else { None };
            let column = layout.personal.as_ref().or(only).map_or("COLUMN", String::as_str);
            if layout.voter.iter().any(|part| part == OWN) {
                // The rows are proposals, so it is their id that repeats.
                let apart = other.proposal_line(column);
                return format!(
                    "give each row an id of its own, or under `[ballots]` in a mapping, add {apart} for two decisions, or \
                     `repeats = \"last\"` if the last row counts"
                );
            } else if let Some(marks) = valued_marks(layout).filter(|_| self.is_poll) {
                lines.push(marks);
            } else {
                lines.extend(
                    self.is_poll
                        .then(|| "`repeats = \"marks\"` for a row for each mark".to_owned()),
                );
                if !layout.unread.is_empty() {
                    let voter =
                        line("voter", layout.voter.iter().map(String::as_str).chain([column]));
                    lines.push(format!("{voter} for two members"));
                    lines.push(format!("{} for proxies", line("on_behalf_of", [column])));
                    lines.push(format!("{} for two decisions", other.proposal_line(column)));
                    lines.extend(
                        layout
                            .personal
                            .is_none()
                            .then(|| format!("{} for times", line("time", [column]))),
                    );
                }
            }
            lines.push(format!("{} for secret ballots", line("anonymous", [self.name()])));
        }

        lines.push("`repeats = \"separate\"` if all rows count".to_owned());
        format!(
            "under `[ballots]` in a mapping, add {}, or `repeats = \"last\"` if the last row counts",
            lines.join(", ")
        )
    }
}
