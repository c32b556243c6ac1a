//! Loomio: the CSV export of one poll, and the JSON export of a group. Voters keep their numbers;
//! no name or address is copied.
//!
//! Both exports are read into a [`Poll`], whose type then decides what its scores mean.
//!
//! Each `poll_type` is read as follows:
//!
//! - **`proposal`, `poll`, `check`, `count`:** yes, no and abstain if the options' labels or icons
//!   say so, with Loomio's "block" as no; otherwise a poll in which a ballot approves each option
//!   that it chooses
//! - **`score`, `dot_vote`, `meeting`, `ranked_choice`:** points, which are added up. A poll with
//!   negative points is left out.
//! - **`stv`:** a ranked election, counted by the method `stv` or `meek`, as the poll states. An
//!   election of several seats by the Hare quota is left out. Folkmoot may break a tie differently
//!   from Loomio.
//!
//! # Source
//! loomio/loomio: `app/models/poll.rb`, `config/poll_types.yml`, and `calculate_results` in
//! `app/services/poll_service.rb`.

mod group;
mod requirements;
mod sections;
mod totals;

pub(crate) use group::read_group;
pub(crate) use sections::read_poll;

use super::Origin;
use crate::amount::Amount;
use crate::ballot::{Answer, Choice};
use crate::import::draft::{Cast, Draft, Known, Mark, ProposalDraft};
use crate::import::mapping::Mapping;
use crate::invalid;
use crate::method::Method;
use crate::record::{Outcome, Proposal};
use crate::table::Row;
use folkmoot_base::sort::StableSort;
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::moment::Moment;
use requirements::Requirement;

/// The kind of export that a poll was read from. A group's JSON states more than a poll's CSV.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Export {
    #[default]
    OfPoll,
    OfGroup,
}

/// What the scores on a ballot are.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Scores {
    /// 1 for each chosen option.
    Ticks,
    /// Points that are added up; the highest is best.
    Points,
    /// Ranks, of which 1 is the best.
    Ranks,
}

#[derive(Default)]
struct Poll {
    export: Export,
    /// What goes into the record as it is.
    proposal: Proposal,
    options: Vec<PollOption>,
    stances: Vec<Stance>,
    n_voters: Option<Amount>,
    n_decided: Option<Amount>,
    quorum_percent: Option<Amount>,
}

#[derive(Default)]
struct PollOption {
    name: String,
    /// The answer that the option's icon stands for, whatever the language of its name.
    answer: Option<Answer>,
    total: Option<Amount>,
    /// The option's total as the poll's `stance_counts` states it.
    second_total: Option<Amount>,
    /// The stated number of ballots that give this option a score.
    n_voters: Option<Amount>,
    /// The option's place in the stated result.
    rank: Option<u32>,
    requirement: Option<Requirement>,
}

/// A voter's ballot, which exists from the invitation on.
struct Stance {
    voter: String,
    /// The part of the ballot's place that comes before `row_number` in a message.
    place_prefix: String,
    row_number: usize,
    time: Option<Moment>,
    weight: Amount,
    is_cast: bool,
    is_none_of_the_above: bool,
    /// Pairs of option number and score, sorted by option.
    scores: Vec<(u32, f64)>,
}

impl Stance {
    /// Returns the options by rising score.
    fn ranking(&self) -> Vec<(u32, f64)> {
        let mut ranking = self.scores.clone();
        ranking.stable_sort_by(|one, other| one.1.total_cmp(&other.1));
        ranking
    }

    fn chosen(&self) -> Vec<u32> {
        self.scores.iter().filter(|(_, score)| *score > 0.0).map(|(option, _)| *option).collect()
    }

    fn mark(&self, scores: Option<Scores>, answers: Option<&[Answer]>) -> Mark {
        let chosen = self.chosen();
        let is_blank =
            self.is_none_of_the_above || scores == Some(Scores::Points) && chosen.is_empty();
        let choice = match (scores, answers) {
            _ if !self.is_cast => return Mark::Known(Known::Absent),
            _ if is_blank => Choice::Points(vec![(1, 0.0)]),
            _ if chosen.is_empty() => return Mark::Known(Known::Unreadable),
            (None, _) => return Mark::Known(Known::Unreadable),
            (_, Some(answers)) => return answers[chosen[0] as usize - 1].into(),
            (Some(Scores::Ticks), _) => Choice::Approved(chosen),
            (Some(Scores::Points), _) => Choice::Points(self.scores.clone()),
            (Some(Scores::Ranks), _) => {
                Choice::Ranked(self.ranking().into_iter().map(|(option, _)| option).collect())
            }
        };
        Mark::Text(choice.to_string())
    }
}

/// Reads a stated total; a negative one is none.
fn total_of(row: &Row, column: Option<usize>) -> Result<Option<Amount>, Problems> {
    row.amount(column.filter(|column| !row.text(*column).starts_with('-')), 0)
}

/// Reads the score that a ballot gives an option.
fn score_of(row: &Row, text: &str) -> Result<f64, Problems> {
    let score = text.parse::<f64>().ok().filter(|score| score.is_finite());
    score.ok_or_else(|| {
        invalid(&row.place(), "a number as a score", &format!("`{text}`"), "export the poll again")
    })
}

impl Poll {
    fn leave_out(&mut self, reason: String) {
        self.proposal.unsupported.get_or_insert(reason);
    }

    fn is_weighted(&self) -> bool {
        self.stances.iter().any(|stance| stance.weight != Amount::ONE)
    }

    /// Returns whether the poll's scores are ticks, points or ranks, or why the poll cannot be
    /// counted.
    fn scores(&mut self, file: &str, draft: &mut Draft) -> Result<Scores, String> {
        let scores =
            || self.stances.iter().flat_map(|stance| &stance.scores).map(|(_, score)| *score);
        if scores().any(|score| score < 0.0) {
            return Err("it has negative points".to_owned());
        }
        match self.proposal.kind.as_str() {
            "" => self.infer_scores(file, draft),
            "proposal" | "poll" | "count" | "check" if scores().any(|score| score > 1.0) => {
                Ok(Scores::Points)
            }
            "proposal" | "poll" | "count" | "check" => Ok(Scores::Ticks),
            "score" | "dot_vote" | "meeting" | "ranked_choice" => Ok(Scores::Points),
            "stv" => Ok(Scores::Ranks),
            "question" => Err("Loomio's type of poll `question` has no options".to_owned()),
            other => Err(format!("Loomio's type of poll `{other}` is not known")),
        }
    }

    /// Returns what each option means, if the poll is a decision between yes and no. Icons are used
    /// only for Loomio's type `proposal`.
    fn answers(&self, mapping: &Mapping) -> Option<Vec<Answer>> {
        let is_single =
            |stance: &Stance| stance.chosen().len() <= 1 && !stance.is_none_of_the_above;
        if self.proposal.is_poll || !self.stances.iter().all(is_single) {
            return None;
        }
        let by_icons = || {
            let answers: Vec<Answer> =
                self.options.iter().map(|option| option.answer).collect::<Option<_>>()?;
            let n_yes = answers.iter().filter(|answer| **answer == Answer::Yes).count();
            (self.proposal.kind == "proposal" && n_yes == 1 && answers.contains(&Answer::No))
                .then_some(answers)
        };
        mapping.words.answers_of(&self.proposal.options).or_else(by_icons)
    }

    /// Adds the poll and its ballots to the draft.
    fn add_to(mut self, file: &str, mapping: &Mapping, draft: &mut Draft) -> Result<(), Problems> {
        self.proposal.options = self.options.iter().map(|option| option.name.clone()).collect();
        if !self.replaces_earlier(file, draft)? {
            return Ok(());
        }

        let scores = self.scores(file, draft).map_err(|reason| self.leave_out(reason)).ok();
        let answers = self.answers(mapping).filter(|_| scores == Some(Scores::Ticks));
        self.proposal.is_poll = answers.is_none();
        if let Some(scores) = scores {
            let method = if scores == Scores::Ranks {
                self.proposal.poll.method.unwrap_or(Method::Stv)
            } else {
                Method::Sum
            };
            self.proposal.poll.method = answers.is_none().then_some(method);
            self.state_totals(scores, answers.as_deref());
        }
        self.apply_requirements(file, answers.as_deref(), draft);

        let is_weighted = self.is_weighted();
        let has_all =
            self.n_voters.is_none_or(|n| n.0 == self.stances.len() as u128 * Amount::ONE.0);
        self.proposal.electorate = if is_weighted {
            has_all.then(|| self.stances.iter().map(|stance| stance.weight).sum())
        } else {
            self.n_voters
        };

        let id = self.proposal.id.clone();
        let listed = draft.listed(&id);
        listed.proposal = Proposal { id: listed.proposal.id.clone(), ..self.proposal };
        (listed.stated_ballots, listed.origin) = (self.n_decided, Origin::Loomio(self.export));
        listed.answers.clone_from(&answers);

        for stance in &self.stances {
            let mark = stance.mark(scores, answers.as_deref());
            let weight = is_weighted.then_some(stance.weight);
            draft.add_at(
                &stance.place_prefix,
                stance.row_number,
                Cast { proposal: &id, voter: &stance.voter, mark, weight, time: stance.time },
            );
        }
        Ok(())
    }

    /// Returns whether this export of the poll counts beside or instead of an earlier one: a closed
    /// poll comes before an open one, and then the export of the group.
    fn replaces_earlier(&self, file: &str, draft: &mut Draft) -> Result<bool, Problems> {
        let listed = draft.listed(&self.proposal.id);
        let Origin::Loomio(export) = listed.origin else { return Ok(true) };

        let standing = |proposal: &Proposal, export| {
            (proposal.outcome != Some(Outcome::Open), export == Export::OfGroup)
        };
        let earlier = standing(&listed.proposal, export);
        let own = standing(&self.proposal, self.export);
        let is_other = listed.proposal.options != self.proposal.options
            || listed.proposal.opens != self.proposal.opens;

        if earlier == own && earlier.0 && is_other {
            let expected = format!("one poll with the id `{}`", self.proposal.id);
            let hint = "import each export on its own";
            return Err(invalid(
                file,
                &expected,
                "a second with other options or another date",
                hint,
            ));
        } else if own > earlier || own == earlier && is_other {
            listed.entries.clear();
        }

        if own != earlier {
            let hint =
                "a closed poll comes before an open one, and a group's JSON before a poll's CSV";
            draft.note(file, "using one export of each poll that has several", hint);
        }
        Ok(own >= earlier)
    }
}

/// Gives one vote to each ballot of a poll without weights, if another poll has them.
pub(crate) fn settle(draft: &mut Draft) {
    let is_loomio = |listed: &ProposalDraft| matches!(listed.origin, Origin::Loomio(_));
    let polls = || draft.proposals.iter().filter(|listed| is_loomio(listed));
    if polls().flat_map(|listed| &listed.entries).any(|entry| entry.weight.is_some()) {
        let entries = draft
            .proposals
            .iter_mut()
            .filter(|listed| is_loomio(listed))
            .flat_map(|listed| &mut listed.entries);
        entries.for_each(|entry| entry.weight = entry.weight.or(Some(Amount::ONE)));
    }
}
