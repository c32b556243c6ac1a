//! The JSON export of a group, which has one `{"table", "record"}` per line, in any order.
//!
//! # Source
//! loomio/loomio @0bceb0ae, `app/services/group_export_service.rb`.

use super::requirements::Requirement;
use super::{Export, Poll, PollOption, Stance, score_of, total_of};
use crate::amount::Amount;
use crate::ballot::Answer;
use crate::import::draft::Draft;
use crate::import::mapping::Mapping;
use crate::import::summary::named;
use crate::method::Method;
use crate::record::{ANONYMOUS, Outcome};
use crate::table::{Row, Table, parse_list, parse_objects};
use folkmoot_base::sort::StableSort;
use folkmoot_engine::scenario::Problems;
use std::collections::{BTreeMap, BTreeSet};

/// Tables that refer to a poll and do not bear on its count.
const WITHOUT_BALLOTS: [&str; 4] =
    ["outcomes", "stance_receipts", "anonymous_poll_voters", "legacy_anonymous_vote_reasons"];

/// The fields by which a row refers to a poll.
const REFERENCES: [&str; 4] = ["poll_id", "poll_option_id", "stance_id", "anonymous_ballot_id"];

/// Scores, each with the id of its option.
type ScoresById = Vec<(String, f64)>;

/// The rows of one poll, before their ids are joined.
#[derive(Default)]
struct Rows {
    poll: Poll,
    is_listed: bool,
    is_anonymous: bool,
    has_equal_votes: bool,
    /// The poll's options, each with its priority and id.
    options: Vec<(i64, String, PollOption)>,
    stances: Vec<(Stance, BallotId, ScoresById)>,
    elected: Vec<String>,
    /// The total of each option, by rising priority.
    stance_counts: Vec<Option<Amount>>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum BallotId {
    Stance(String),
    Secret(String),
}

struct Group<'t> {
    /// The column of each field of `record`.
    fields: BTreeMap<&'t str, usize>,
    polls: Vec<Rows>,
    positions: BTreeMap<String, usize>,
    /// The scores that have rows of their own.
    choices: BTreeMap<BallotId, ScoresById>,
}

pub(crate) fn read_group(
    table: &Table,
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<bool, Problems> {
    let (Some(kind), Some(_)) = (table.column("table"), table.column("record.id")) else {
        return Ok(false);
    };

    let fields = table
        .columns
        .iter()
        .zip(0..)
        .filter_map(|(name, at)| Some((name.strip_prefix("record.")?, at)))
        .collect();
    let mut group =
        Group { fields, polls: Vec::new(), positions: BTreeMap::new(), choices: BTreeMap::new() };
    let references = REFERENCES.map(|name| group.field(name));

    let mut unknown = BTreeSet::new();
    table.for_each(|row| {
        match row.text(kind) {
            "polls" => group.read_poll(row, table.file, draft)?,
            "poll_options" => group.read_option(row)?,
            "stances" if group.text(row, "latest") == "false" || group.has(row, "revoked_at") => {
                draft.n_superseded += usize::from(group.has(row, "cast_at"));
            }
            "stances" => {
                group.read_ballot(row, BallotId::Stance(group.text(row, "id").to_owned()))?
            }
            "anonymous_ballots" => {
                group.read_ballot(row, BallotId::Secret(group.text(row, "id").to_owned()))?
            }
            "stance_choices" => {
                group.read_choice(row, BallotId::Stance(group.text(row, "stance_id").to_owned()))?
            }
            "anonymous_ballot_choices" => {
                group.read_choice(
                    row,
                    BallotId::Secret(group.text(row, "anonymous_ballot_id").to_owned()),
                )?;
            }
            name if !WITHOUT_BALLOTS.contains(&name)
                && references.iter().any(|column| !row.text(*column).is_empty()) =>
            {
                unknown.insert(name.to_owned());
            }
            _ => {}
        }
        Ok(())
    })?;

    if !unknown.is_empty() {
        let message = format!(
            "skipping unknown tables that refer to polls: `{}`",
            Vec::from_iter(unknown).join("`, `")
        );
        draft.warn(
            table.file,
            &message,
            "if they bear on the count, compare its results with those that Loomio shows",
        );
    }

    let lacking: Vec<_> = group
        .polls
        .iter()
        .filter(|rows| rows.lacks_option(&group.choices))
        .map(|rows| &*rows.poll.proposal.id)
        .collect();
    if !lacking.is_empty() {
        let message = format!(
            "not counting scores for options that the export lacks, on {}",
            named(&lacking)
        );
        draft.warn(
            table.file,
            &message,
            "unless those options were removed from the poll, export the group again",
        );
    }

    for rows in group.polls {
        rows.joined(&group.choices).add_to(table.file, mapping, draft)?;
    }
    Ok(true)
}

impl Group<'_> {
    fn field(&self, name: &str) -> Option<usize> {
        self.fields.get(name).copied()
    }

    fn text<'r>(&self, row: &'r Row, field: &str) -> &'r str {
        let is_number = field.ends_with("id") || field == "priority";
        if is_number { row.code(self.field(field)) } else { row.text(self.field(field)) }
    }

    fn has(&self, row: &Row, field: &str) -> bool {
        !self.text(row, field).is_empty()
    }

    /// Returns the position of the poll that a field names, which is added if it is new.
    fn position(&mut self, row: &Row, field: &str) -> Result<usize, Problems> {
        let missing = || {
            crate::invalid(
                &row.place(),
                &format!("the field `{field}`"),
                "none",
                "export the group again",
            )
        };
        let id = row.name(self.field(field).ok_or_else(missing)?, "a poll")?;
        Ok(self.positions.get(id).copied().unwrap_or_else(|| {
            let mut rows = Rows::default();
            (rows.poll.proposal.id, rows.poll.export) = (id.to_owned(), Export::OfGroup);
            self.positions.insert(id.to_owned(), self.polls.len());
            self.polls.push(rows);
            self.polls.len() - 1
        }))
    }

    fn read_poll(&mut self, row: &Row, file: &str, draft: &mut Draft) -> Result<(), Problems> {
        let at = self.position(row, "id")?;
        let mut rows = std::mem::take(&mut self.polls[at]);
        let poll = &mut rows.poll;
        let opens = row.moment(self.field("created_at"))?;
        if rows.is_listed
            && (poll.proposal.opens != opens || poll.proposal.kind != self.text(row, "poll_type"))
        {
            let expected = format!("one poll with the id `{}`", poll.proposal.id);
            return Err(crate::invalid(
                &row.place(),
                &expected,
                "a second",
                "import each export on its own",
            ));
        }

        self.text(row, "poll_type").clone_into(&mut poll.proposal.kind);
        (poll.proposal.opens, poll.proposal.closes) = (opens, row.moment(self.field("closed_at"))?);
        let is_open = poll.proposal.closes.is_none() && self.field("closed_at").is_some();
        poll.proposal.outcome = if self.has(row, "discarded_at") {
            Some(Outcome::Cancelled)
        } else {
            is_open.then_some(Outcome::Open)
        };

        poll.n_voters = row.amount(self.field("voters_count"), 0)?;
        let n_undecided = row.amount(self.field("undecided_voters_count"), 0)?;
        poll.n_decided = poll
            .n_voters
            .zip(n_undecided)
            .map(|(all, undecided)| Amount(all.0.saturating_sub(undecided.0)));
        poll.quorum_percent = row.amount(self.field("quorum_pct"), 0)?;

        // A count with a target asks for so many people, not for a majority.
        poll.proposal.is_poll = poll.proposal.kind == "count" && self.has(row, "agree_target");
        if poll.proposal.kind == "stv" {
            rows.elected = self.read_election(row, poll, file, draft)?;
        }

        rows.stance_counts = parse_list(self.text(row, "stance_counts"))
            .iter()
            .map(|total| Amount::parse(total, 0))
            .collect();
        rows.is_listed = true;
        rows.is_anonymous = self.text(row, "anonymous") == "true";
        rows.has_equal_votes = ["vote_weights_enabled", "weighted_voting"]
            .iter()
            .any(|field| self.text(row, field) == "false");
        self.polls[at] = rows;
        Ok(())
    }

    /// Reads the seats and the method of an election, and returns the ids of its stated winners.
    fn read_election(
        &self,
        row: &Row,
        poll: &mut Poll,
        file: &str,
        draft: &mut Draft,
    ) -> Result<Vec<String>, Problems> {
        let seats = match self.field("stv_seats").filter(|_| self.has(row, "stv_seats")) {
            Some(column) => {
                let seats = row.code(column).parse::<u32>().ok().filter(|seats| *seats > 0);
                seats.ok_or_else(|| {
                    row.error(column, "a number of seats from 1", "export the group again")
                })?
            }
            None => 1,
        };
        poll.proposal.poll.seats = Some(seats);

        match self.text(row, "stv_method") {
            "" | "scottish" => {}
            "meek" => poll.proposal.poll.method = Some(Method::Meek),
            other => poll.leave_out(format!("the STV method `{other}` is not known")),
        }
        match self.text(row, "stv_quota") {
            "" | "droop" => {}
            // For one seat, no quota changes the winner.
            "hare" if seats == 1 => {}
            other => poll.leave_out(format!("STV with the quota `{other}` cannot be counted")),
        }

        let ids = |list: &str| {
            let candidates =
                parse_objects(self.text(row, &format!("custom_fields.stv_results.{list}")));
            candidates
                .into_iter()
                .filter_map(|mut candidate| candidate.remove("poll_option_id"))
                .collect::<Vec<_>>()
        };
        if ids("tied").is_empty() {
            return Ok(ids("elected"));
        }
        let message = format!("Loomio's count of `{}` ended in a tie", poll.proposal.id);
        draft.warn(file, &message, "a recount may break it in another way than the group did");
        Ok(Vec::new())
    }

    fn read_option(&mut self, row: &Row) -> Result<(), Problems> {
        let at = self.position(row, "poll_id")?;
        let answer = match self.text(row, "icon") {
            "agree" => Some(Answer::Yes),
            "disagree" | "block" => Some(Answer::No),
            "abstain" => Some(Answer::Abstain),
            _ => None,
        };

        let requirement = self.has(row, "test_operator").then(|| Requirement {
            operator: self.text(row, "test_operator").to_owned(),
            percent: self.text(row, "test_percent").to_owned(),
            against: self.text(row, "test_against").to_owned(),
        });

        let name = self.text(row, "name").to_owned();
        let total = total_of(row, self.field("total_score"))?;
        let priority = self.text(row, "priority").parse().unwrap_or(0);
        let id = self.text(row, "id").to_owned();
        let n_voters = row.amount(self.field("voter_count"), 0)?;
        self.polls[at].options.push((
            priority,
            id,
            PollOption { name, answer, total, n_voters, requirement, ..PollOption::default() },
        ));
        Ok(())
    }

    fn read_ballot(&mut self, row: &Row, id: BallotId) -> Result<(), Problems> {
        let at = self.position(row, "poll_id")?;
        let scores = parse_objects(self.text(row, "option_scores"))
            .into_iter()
            .flatten()
            .filter(|(_, text)| !text.is_empty());
        let scores = scores
            .map(|(option, text)| Ok((option, score_of(row, &text)?)))
            .collect::<Result<Vec<_>, Problems>>()?;

        let is_cast = if self.field("cast_at").is_some() {
            self.has(row, "cast_at")
        } else {
            !scores.is_empty()
        };

        let stance = Stance {
            voter: self.text(row, "participant_id").to_owned(),
            place_prefix: row.place_prefix(),
            row_number: row.number(),
            time: row.moment(self.field("cast_at"))?,
            weight: row.amount(self.field("weight"), 0)?.unwrap_or(Amount::ONE),
            is_cast: matches!(id, BallotId::Secret(_)) || is_cast,
            is_none_of_the_above: self.text(row, "none_of_the_above") == "true",
            scores: Vec::new(),
        };
        self.polls[at].stances.push((stance, id, scores));
        Ok(())
    }

    fn read_choice(&mut self, row: &Row, ballot: BallotId) -> Result<(), Problems> {
        let score =
            if self.has(row, "score") { score_of(row, self.text(row, "score"))? } else { 1.0 };
        let option = self.text(row, "poll_option_id").to_owned();
        self.choices.entry(ballot).or_default().push((option, score));
        Ok(())
    }
}

/// Returns a ballot's scores: those in its `own` row, or else those in separate rows of `choices`.
fn scores_of<'s>(
    id: &BallotId,
    own: &'s ScoresById,
    choices: &'s BTreeMap<BallotId, ScoresById>,
) -> &'s ScoresById {
    choices.get(id).filter(|_| own.is_empty()).unwrap_or(own)
}

impl Rows {
    /// Returns whether a ballot has a score for an option that is not among the poll's.
    fn lacks_option(&self, choices: &BTreeMap<BallotId, ScoresById>) -> bool {
        let known: BTreeSet<_> = self.options.iter().map(|(_, id, _)| id).collect();
        let cast = self.stances.iter().filter(|(stance, ..)| stance.is_cast);
        let mut scores = cast.flat_map(|(_, id, own)| scores_of(id, own, choices));
        !known.is_empty() && scores.any(|(option, _)| !known.contains(option))
    }

    /// Returns the poll, with options by their numbers instead of their ids. A row that the export
    /// repeats counts once.
    fn joined(mut self, choices: &BTreeMap<BallotId, ScoresById>) -> Poll {
        let mut poll = self.poll;
        let mut numbers = BTreeMap::new();
        self.options.stable_sort_by(|one, other| {
            (one.0, one.1.len(), &one.1).cmp(&(other.0, other.1.len(), &other.1))
        });
        let is_ordered =
            self.options.array_windows().all(|[one, next]| one.0 < next.0 || one.1 == next.1);
        for (_, id, option) in self.options {
            numbers.entry(id).or_insert_with(|| {
                poll.options.push(option);
                poll.options.len() as u32
            });
        }

        if is_ordered && self.stance_counts.len() == poll.options.len() {
            poll.options
                .iter_mut()
                .zip(self.stance_counts)
                .for_each(|(option, total)| option.second_total = total);
        }

        if !self.is_listed || poll.options.is_empty() && poll.proposal.kind != "question" {
            poll.leave_out(format!(
                "the export lacks its rows of `{}`",
                if self.is_listed { "poll_options" } else { "polls" }
            ));
        }
        poll.proposal.stated_winners =
            self.elected.iter().filter_map(|id| numbers.get(id).copied()).collect();

        // Each export makes up new ids for secret ballots, so they are named by their position.
        let mut secret: BTreeMap<String, usize> = BTreeMap::new();
        for (mut stance, id, own) in self.stances {
            let scores = scores_of(&id, &own, choices).iter().filter(|_| stance.is_cast);
            let scores = scores.filter_map(|(option, score)| Some((*numbers.get(option)?, *score)));
            stance.scores = scores.collect::<BTreeMap<_, _>>().into_iter().collect();
            match id {
                BallotId::Secret(id) => {
                    let next = secret.len() + 1;
                    stance.voter = format!(
                        "{ANONYMOUS}{}-{}",
                        poll.proposal.id,
                        secret.entry(id).or_insert(next)
                    );
                }
                BallotId::Stance(id) if self.is_anonymous || stance.voter.is_empty() => {
                    stance.voter = format!("{ANONYMOUS}{id}")
                }
                BallotId::Stance(_) => {}
            }
            stance.weight = if self.has_equal_votes { Amount::ONE } else { stance.weight };
            poll.stances.push(stance);
        }
        poll
    }
}
