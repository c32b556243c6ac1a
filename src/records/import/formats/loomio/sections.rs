//! The CSV export of one poll: its three sections, and what its scores are, since it does not state
//! the poll's type.
//!
//! # Source
//! loomio/loomio @04ff99b3, `app/extras/poll_exporter.rb`.

use super::{Poll, PollOption, Scores, Stance, score_of, total_of};
use crate::amount::Amount;
use crate::import::draft::Draft;
use crate::import::mapping::Mapping;
use crate::invalid;
use crate::record::{ANONYMOUS, Outcome};
use crate::table::Table;
use folkmoot_engine::scenario::Problems;
use std::collections::BTreeMap;

const GROUP_HINT: &str = "the JSON export of the group states each poll's type and rule";

/// Reads the three sections of a Loomio poll's CSV file. Returns false if the tables are not such a
/// file.
pub(crate) fn read_poll(
    tables: &[Table],
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<bool, Problems> {
    let [polls, results, votes] = tables else { return Ok(false) };
    let (Some(id), Some(poll_id), Some(last)) =
        (polls.column("id"), votes.column("poll_id"), votes.column("reason_format"))
    else {
        return Ok(false);
    };

    let options = votes.columns[last + 1..]
        .iter()
        .map(|name| PollOption { name: name.clone(), ..PollOption::default() });
    let mut poll = Poll { options: options.collect(), ..Poll::default() };
    polls.for_each(|row| {
        if !poll.proposal.id.is_empty() {
            return Err(invalid(
                &row.place(),
                "one poll in a file",
                "a second",
                "import the export of each poll",
            ));
        }
        row.name(id, "a poll")?.clone_into(&mut poll.proposal.id);
        poll.proposal.opens = row.moment(polls.column("created_at"))?;
        poll.proposal.closes = row.moment(polls.column("closed_at"))?;
        poll.proposal.outcome = poll.proposal.closes.is_none().then_some(Outcome::Open);
        poll.n_voters = row.amount(polls.column("voters_count"), 0)?;
        poll.n_decided = row.amount(polls.column("decided_voters_count"), 0)?;
        Ok(())
    })?;
    if poll.proposal.id.is_empty() {
        return Err(invalid(
            polls.file,
            "a row in the section `poll`",
            "none",
            "export the poll again",
        ));
    }

    read_results(results, &mut poll, draft)?;
    let own = |name| votes.column(name).filter(|column| *column < last);
    let [stance, voter, time, weight] = ["id", "voter_id", "updated_at", "weight"].map(own);
    votes.for_each(|row| {
        if row.name(poll_id, "a poll")? != poll.proposal.id {
            return Err(row.error(
                poll_id,
                &format!("`{}`", poll.proposal.id),
                "import the export of each poll",
            ));
        }
        let cells = (1..=poll.options.len()).map(|option| (option as u32, row.text(last + option)));
        let scores = cells
            .filter(|(_, text)| !text.is_empty())
            .map(|(option, text)| Ok((option, score_of(row, text)?)));
        let scores: Vec<(u32, f64)> = scores.collect::<Result<_, Problems>>()?;
        poll.stances.push(Stance {
            voter: if row.text(voter).is_empty() {
                format!("{ANONYMOUS}{}", row.code(stance))
            } else {
                row.code(voter).to_owned()
            },
            place_prefix: row.place_prefix(),
            row_number: row.number(),
            time: row.moment(time)?,
            weight: row.amount(weight, 0)?.unwrap_or(Amount::ONE),
            is_cast: !scores.is_empty(),
            is_none_of_the_above: false,
            scores,
        });
        Ok(())
    })?;

    if poll.stances.is_empty() && poll.n_decided > Some(Amount::ZERO) {
        draft.warn(
            votes.file,
            "a poll's CSV has no ballots",
            "those of an anonymous poll are in the JSON export of the group",
        );
    }

    poll.add_to(votes.file, mapping, draft)?;
    draft.formats.insert("Loomio");
    Ok(true)
}

/// Reads each option's total and rank. The rows are in the order of the result, and two more count
/// other voters.
fn read_results(table: &Table, poll: &mut Poll, draft: &mut Draft) -> Result<(), Problems> {
    let [id, name, format, rank, score, n_voters] =
        ["id", "name", "name_format", "rank", "score", "voter_count"]
            .map(|name| table.column(name));
    let mut positions: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    poll.options
        .iter()
        .enumerate()
        .for_each(|(at, option)| positions.entry(option.name.clone()).or_default().push(at));

    table.for_each(|row| {
        let is_key = row.text(format) == "i18n";
        let name = row
            .text(name)
            .rsplit_once('.')
            .filter(|_| is_key)
            .map_or(row.text(name), |(_, last)| last);
        if row.code(id) == "0" {
            let n_blank = row.amount(n_voters, 0)?.unwrap_or_default();
            poll.n_decided = poll.n_decided.map(|n| Amount(n.0.saturating_sub(n_blank.0)));
            if n_blank > Amount::ZERO {
                let hint =
                    "a poll's CSV does not tell them apart; the JSON export of the group does";
                draft.note(table.file, "reading ballots for none of the above as absent", hint);
            }
        } else if let Some(same_name) =
            positions.get(name).filter(|_| !row.code(id).starts_with('-'))
        {
            // Of options with one name, nothing shows which row is whose.
            if let [at] = &same_name[..] {
                poll.options[*at].total = total_of(row, score)?;
                poll.options[*at].n_voters = row.amount(n_voters, 0)?;
                poll.options[*at].rank = row.code(rank).parse().ok();
            }
            if row.text(format) == "iso8601" {
                "meeting".clone_into(&mut poll.proposal.kind);
            }
        }
        Ok(())
    })
}

impl Poll {
    /// Infers whether the scores are ranks, points or ticks, for a poll of unknown type. The result
    /// of an election ranks only its winners; any other result ranks every option.
    pub(super) fn infer_scores(&mut self, file: &str, draft: &mut Draft) -> Result<Scores, String> {
        let is_whole = |score: f64, whole: usize| score.total_cmp(&(whole as f64)).is_eq();
        let could_rank = |stance: &Stance| {
            stance.ranking().iter().zip(1..).all(|((_, score), rank)| is_whole(*score, rank))
        };
        let could_be_ranks = self.stances.iter().all(could_rank);
        let scores =
            || self.stances.iter().flat_map(|stance| &stance.scores).map(|(_, score)| *score);

        let ranked = self
            .options
            .iter()
            .zip(1..)
            .filter_map(|(option, number)| Some((option.rank?, number, option.total)));
        let mut ranked: Vec<_> = ranked.collect();
        ranked.sort_unstable();
        let has_totals = self.options.iter().all(|option| option.total.is_some());

        if could_be_ranks && has_totals && !ranked.is_empty() && ranked.len() < self.options.len() {
            self.proposal.poll.seats = Some(ranked.len() as u32);
            self.proposal.stated_winners = ranked.iter().map(|(_, number, _)| *number).collect();
            draft.note(
                file,
                "reading scores as ranks in a Scottish STV election, with a seat for each stated winner",
                GROUP_HINT,
            );
            return Ok(Scores::Ranks);
        } else if scores().all(|score| is_whole(score, 0) || is_whole(score, 1)) {
            let has_blank =
                self.stances.iter().any(|stance| stance.is_cast && stance.chosen().is_empty());
            return Ok(if has_blank { Scores::Points } else { Scores::Ticks });
        }

        let highest_wins = has_totals
            && ranked.len() == self.options.len()
            && ranked.is_sorted_by(|one, other| one.2 >= other.2);
        if could_be_ranks && !highest_wins {
            return Err("its scores could be points or the ranks of an STV election; the group's JSON says which".to_owned());
        }

        self.proposal
            .stated_winners
            .extend(ranked.first().filter(|(rank, ..)| *rank == 1).map(|(_, number, _)| *number));
        draft.note(file, "reading scores as points, which are added up", GROUP_HINT);
        Ok(Scores::Points)
    }
}
