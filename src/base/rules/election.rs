//! Election rules for a body's seats: winners, terms and recall.

use super::Side;
use super::quorum::least;
use super::weight::Basis;
use crate::text::{Prose, at_least, counted, exact_part};
use crate::units::{BodyId, Ratio, Ticks, Weight};
use crate::written::{Length, Threshold, optional_length};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// Number of votes that each elector has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Ballot {
    /// One vote, for one candidate.
    Single,
    /// One vote per seat, each for a different candidate.
    #[default]
    Block,
    /// Electors rank the candidates, and the seats are filled one after another by instant run-off.
    Ranked,
    /// The single transferable vote, by the Scottish rules: electors rank the candidates, and seats
    /// are shared proportionally.
    Stv,
}

/// Where the electors vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Venue {
    /// At a meeting of the electing body, with its attendance and its quorum.
    Meeting,
}

/// Recall: the electors are polled at regular intervals, and recalled seat holders may not stand
/// for the term that follows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields, bound(deserialize = "T: Deserialize<'de> + From<Length>"))]
#[schemars(rename = "RecallFile", bound = "T: JsonSchema + Serialize + From<Length>")]
pub struct Recall<T = Ticks> {
    /// Share of all electors' votes that must be for a recall, 0 to 1; meeting it exactly is
    /// enough. Electors want one if they distrust somebody in office, or are disappointed by what
    /// those in office have let pass.
    #[serde(deserialize_with = "Threshold::read")]
    #[schemars(with = "Threshold")]
    pub share: Ratio,
    /// Time between recall polls, above 0. Default: 30 days, assumed.
    #[serde(default = "thirty_days::<T>")]
    pub every: T,
}

fn thirty_days<T: From<Length>>() -> T {
    Length::days(30).into()
}

fn within_thirty_days<T: From<Length>>() -> Option<T> {
    Some(thirty_days())
}

/// Returns the diligence of an elected seat. Three real committees have turnouts of 76 to 87 %.
const fn usual_diligence() -> Ratio {
    Ratio::percent(80)
}

/// Seats that are filled by election; the body's members are the candidates. The first election is
/// at the start.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    bound(
        deserialize = "B: Deserialize<'de>, T: Deserialize<'de> + From<Length>, M: Deserialize<'de>",
        serialize = "B: Serialize, T: Serialize, M: Serialize"
    )
)]
#[schemars(
    rename = "ElectedFile",
    bound = "B: JsonSchema + Serialize, T: JsonSchema + Serialize + From<Length>, M: JsonSchema + Serialize"
)]
pub struct Election<B = BodyId, T = Ticks, M = ()> {
    /// The electing body. Its members vote for the candidates closest to their own preferred
    /// position, and avoid those whom they distrust. All take part, unless their group has a
    /// `turnout` or the election is held `at` a meeting.
    pub by: B,
    /// Seats to be filled, from 1.
    pub seats: u32,
    /// Term of office, above 0.
    pub term: T,
    /// How electors vote, and how the votes are counted. Default: `block`.
    #[serde(default)]
    pub ballot: Ballot,
    /// Maximum number of consecutive terms, from 1; the rest of a term after a vacancy does not
    /// count. Absent: any number.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub terms: Option<u32>,
    /// Conditions for recalling seat holders before their term ends. Absent: never.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recall: Option<Recall<T>>,
    /// Source of each elector's voting weight, in an election and in a recall. Absent: one vote
    /// each.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub weight: Option<Basis>,
    /// Staggered terms: the number of classes of seats, from 2 to `seats`, which are elected in
    /// turn. The first terms are shortened to begin the rotation. Absent: all terms end together.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub staggered: Option<u32>,
    /// Time from a seat falling vacant to a by-election for the rest of its term, above 0. With
    /// `"none"`, the seat stays vacant until its term ends. Default: 30 days, assumed.
    #[serde(default = "within_thirty_days::<T>", with = "optional_length")]
    #[schemars(!default, with = "Option<optional_length::LengthOrNone>", extend("default" = "30 days"))]
    pub by_election: Option<T>,
    /// Body that votes in a by-election instead of the electors, such as the elected body itself
    /// (co-option). Whoever it chooses serves until the next regular election of any seat.
    /// Absent: the electors vote.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub co_opted_by: Option<B>,
    /// Votes that must support a nomination, from 1, counted by `weight`. Each elector supports as
    /// many candidates as there are open seats. Absent: everybody is on the ballot.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nomination: Option<u32>,
    /// Where the electors vote. With `meeting`, a term ends at the regular meeting nearest to its
    /// end, and those in office stay until a meeting has its quorum. Absent: in a ballot on the day
    /// on which the term ends, without a quorum.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<Venue>,
    /// Most seats that the members of one group hold at once, from 1, as for employees of one
    /// company. Absent: any number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub per_group_at_most: Option<u32>,
    /// The electors hold a by-election only when less than this share of the `seats` is filled,
    /// above 0 and up to 1. Until then a vacant seat stays vacant, or is
    /// filled by `co_opted_by`. Absent: for every vacancy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by_election_below: Option<Ratio>,
    /// Time from the end of the last term that `terms` allows until a member may stand again,
    /// above 0. Absent: one term.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub returns_after: Option<T>,
    /// A motion that must confirm each winner, except those of the first election; if it fails, the
    /// runner-up is put forward. Until then an outgoing holder who stood again stays in office.
    /// Absent: winners take their seats at once.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub confirmed: Option<M>,
    /// Least probability that a holder of a seat answers within a voting period or objection
    /// window, 0 to 1. In this body it replaces the `turnout` and `diligence` of the holder's
    /// group. Plausible: 60 to 95 %. Default: 80%, assumed.
    #[serde(default = "usual_diligence")]
    pub diligence: Ratio,
}

impl Election {
    /// An election of all seats at once, with one vote for each elector and no other provision.
    pub const fn plain(by: BodyId, seats: u32, term: Ticks) -> Election {
        Election {
            by,
            seats,
            term,
            ballot: Ballot::Single,
            terms: None,
            recall: None,
            weight: None,
            staggered: None,
            by_election: None,
            co_opted_by: None,
            nomination: None,
            at: None,
            per_group_at_most: None,
            by_election_below: None,
            returns_after: None,
            confirmed: None,
            diligence: usual_diligence(),
        }
    }

    /// Returns the length of the first term of the seat that is filled in this place, from 0. Those
    /// with most votes serve longest.
    pub fn first_term(&self, place: usize) -> Ticks {
        let classes = u64::from(self.staggered.unwrap_or(1).max(1));
        let share = Ratio { num: classes - place as u64 % classes, den: classes };
        Ticks(
            u32::try_from(share.ceil_of(self.term.0.into()))
                .expect("a share of a term is no longer than the term"),
        )
    }

    /// Returns the seats that `electors` are sure to win against `others`, if both sides have
    /// enough candidates and spread their votes as well as they can. A tie goes to the others.
    pub fn seats_won(&self, electors: u32, others: u32) -> u32 {
        self.seats_won_by_weight(electors.into(), others.into())
    }

    /// Returns the sure seats as [`Election::seats_won`] does, as if every unit of weight voted by
    /// itself.
    pub fn seats_won_by_weight(&self, electors: u64, others: u64) -> u32 {
        match self.ballot {
            Ballot::Single | Ballot::Stv => {
                let is_sure = |won: &u32| {
                    electors / u64::from(*won) > others / u64::from(self.seats - won + 1)
                };
                (1..=self.seats).take_while(is_sure).last().unwrap_or(0)
            }
            Ballot::Block | Ballot::Ranked if electors > others => self.seats,
            Ballot::Block | Ballot::Ranked => 0,
        }
    }

    /// Returns the seats that a side is sure to win, if it spreads its votes as well as it can. A
    /// tie goes to the others.
    ///
    /// * `own`: the weight of each of the side's electors, the heaviest first. Equal weights must
    ///   be 1, so that the others' votes are divided in whole votes.
    /// * `others`: all other electors who have a vote, and their total weight.
    pub fn sure_seats(&self, own: &[u64], others: Side) -> u32 {
        let total = own.iter().copied().fold(0, u64::saturating_add);
        match self.ballot {
            Ballot::Block | Ballot::Ranked => self.seats_won_by_weight(total, others.weight.0),
            Ballot::Stv => {
                // A surplus is transferred in fractions of a vote.
                let n_parts = if own.first() == Some(&1) { Weight::ONE.0 } else { 1 };
                let in_parts = |votes: u64| votes.saturating_mul(n_parts);
                self.seats_won_by_weight(in_parts(total), in_parts(others.weight.0))
            }
            Ballot::Single => self.sure_seats_by_single_votes(own, others),
        }
    }

    /// Counts the sure seats where nobody on either side can split a vote, however heavy it is.
    fn sure_seats_by_single_votes(&self, own: &[u64], others: Side) -> u32 {
        let n_voters = own.partition_point(|weight| *weight > 0);
        let most = self.seats.min(n_voters as u32);
        let is_sure = |n_seats: u32| {
            let n_rivals = self.seats - n_seats + 1;
            others.seats < n_rivals
                || weakest_candidate(own, n_seats) > others.weight.0 / u64::from(n_rivals)
        };
        least(most.into(), |n_seats| !is_sure(n_seats as u32 + 1)) as u32
    }

    /// Returns the number of votes that each elector has.
    pub fn votes_each(&self) -> u32 {
        match self.ballot {
            Ballot::Single | Ballot::Stv => 1,
            Ballot::Block | Ballot::Ranked => self.seats,
        }
    }

    /// Describes the election in full sentences. `electors` names who votes, and `time` formats a
    /// length.
    pub fn provisions(&self, electors: &str, time: &dyn Fn(Ticks) -> String) -> Prose {
        let is_by_heads = matches!(self.weight, None | Some(Basis::PerSeat));
        let whole = if is_by_heads { "the electors" } else { "the electors' votes" };
        let recall = |recall: Recall| {
            let every = time(recall.every);
            let share = at_least(recall.share, exact_part);
            Prose::of(format!("every {every} those in office can be recalled by {share} of {whole}"))
                .and("an election follows at once, and they may not stand in it or for a vacancy until a full term has passed")
        };

        let weight = self.weight.and_then(|basis| match basis {
            Basis::PerSeat => None,
            Basis::Contribution => Some("the money that they pledged"),
            Basis::Tokens => Some("their tokens"),
            Basis::Reputation => Some("their reputation"),
            Basis::Mixed(_) => Some("a mix of their holdings"),
        });

        let is_partial = self.ballot == Ballot::Block
            && (self.staggered.is_some() || self.by_election.is_some());
        let votes = if is_partial {
            "one candidate for each open seat".to_owned()
        } else {
            counted(self.votes_each(), "candidate")
        };
        let seats = counted(self.seats, "seat");
        let earlier = if self.ballot == Ballot::Stv {
            " that no earlier stage of the count breaks"
        } else {
            ""
        };
        let cap = |most| {
            format!(
                "no group holds more than {}; its further candidates are passed over",
                counted(most, "seat")
            )
        };

        let (ballot, count) = match self.ballot {
            Ballot::Single | Ballot::Block => {
                (format!("each elector votes for {votes}"), "the most votes win")
            }
            Ballot::Ranked => (
                "each elector ranks the candidates".to_owned(),
                "each seat in turn is filled by instant run-off",
            ),
            Ballot::Stv => (
                "each elector ranks the candidates".to_owned(),
                "the seats are filled by the single transferable vote, with the Droop quota and the Scottish rules",
            ),
        };

        Prose::of(format!(
            "they are the candidates for {seats}, filled for {} by a vote of {electors}",
            time(self.term)
        ))
        .and_any(
            self.nomination.map(|votes| {
                format!("a nomination needs the support of {}", counted(votes, "vote"))
            }),
        )
        .and(ballot)
        .and_any(weight.map(|weight| format!("electors are weighted by {weight}")))
        .and(format!("{count}; a tie{earlier} is decided by lot"))
        .and("a candidate needs no least number of votes, so one who is unopposed is elected")
        .and_any(self.per_group_at_most.map(cap))
        .then(self.terms.map(|most| term_limit_provisions(most, self.returns_after.map(time))))
        .and_any(self.staggered.map(|classes| {
            format!("the terms are staggered over {}", counted(classes, "election"))
        }))
        .and_any(self.by_election.map(|delay| self.by_election_provision(&time(delay))))
        .then(self.recall.map(recall))
    }

    fn by_election_provision(&self, delay: &str) -> String {
        match self.by_election_below.filter(|_| self.co_opted_by.is_none()).map(exact_part) {
            Some(share) => {
                format!(
                    "seats stay vacant until less than {share} of them are held; a by-election then fills all after {delay}"
                )
            }
            None => format!("a vacant seat is filled by a by-election after {delay}"),
        }
    }

    /// Returns whether so few seats are filled that `by_election_below` calls for a by-election.
    pub fn is_depleted(&self, n_filled: usize) -> bool {
        self.by_election_below
            .is_some_and(|share| !share.is_reached_by(n_filled as u64, self.seats.into()))
    }
}

/// Returns the votes of the weakest of some candidates, if each elector in turn votes for the one
/// with the fewest so far.
fn weakest_candidate(weights: &[u64], n_candidates: u32) -> u64 {
    let mut votes = BinaryHeap::from(vec![Reverse(0_u64); n_candidates as usize]);
    for weight in weights {
        if let Some(mut weakest) = votes.peek_mut() {
            weakest.0 = weakest.0.saturating_add(*weight);
        }
    }
    votes.peek().map_or(0, |weakest| weakest.0)
}

/// Describes a term limit, after which a member waits this long, or else for one term.
pub fn term_limit_provisions(most: u32, wait: Option<String>) -> Prose {
    let pause = wait
        .as_ref()
        .map_or_else(|| "a full term".to_owned(), |wait| format!("a full term, or of {wait},"));
    let wait = wait.unwrap_or_else(|| "a full term".to_owned());
    Prose::of(format!("nobody serves more than {} in a row", counted(most, "term")))
        .and(format!("whoever reaches that limit may not stand, even for a vacancy, until {wait} after the last one ends"))
        .and_if(most > 1, format!("below the limit, a break of {pause} starts the count anew"))
        .and("filling a vacancy for the rest of a term does not count as a term")
}

impl Recall {
    /// Returns whether the votes `in_favour` are enough for a recall, out of the votes of `all`
    /// electors. Electors without any vote recall nobody.
    pub fn is_wanted_by(&self, in_favour: u64, all: u64) -> bool {
        all > 0 && self.share.is_reached_by(in_favour, all)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn first_terms_are_shortened_to_stagger_the_seats() {
        let rule = Election::plain(BodyId(0), 5, Ticks(1095));
        assert_eq!([0, 1, 4].map(|place| rule.first_term(place).0), [1095; 3]);
        let staggered = Election { staggered: Some(3), ..rule };
        assert_eq!(
            [0, 1, 2, 3, 4].map(|place| staggered.first_term(place).0),
            [1095, 730, 365, 1095, 730]
        );
    }

    #[test]
    fn a_block_vote_has_a_vote_for_each_seat() {
        let rule = Election { ballot: Ballot::Block, ..Election::plain(BodyId(0), 3, Ticks(9)) };
        assert_eq!(
            (rule.votes_each(), Election { ballot: Ballot::Single, ..rule }.votes_each()),
            (3, 1)
        );
    }
}
