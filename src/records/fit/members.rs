//! Who the members are: the voters, those whom only the register or a total shows, and those behind
//! anonymous ballots.

use super::history::{Observed, median};
use super::keenness::MAX_TURNOUT;
use crate::amount::Amount;
use crate::ballot::Ballot;
use crate::record::{ANONYMOUS, Proposal, Record};
use crate::rule::Weights;
use folkmoot_base::sort::{StableSort, sort_numbers};
use folkmoot_engine::scenario::repeated;
use std::borrow::Cow;

/// The most members that a fitted scenario gets, which is within the limits of a run.
const MAX_MEMBERS: usize = 400_000;
/// The most members that the table of voters names, which is within the limits of a run.
const MAX_NAMED: usize = 200_000;

/// Anonymous ballots are shared among no more members than this, unless more voted at once, because
/// each is simulated.
const MAX_SECRET_VOTERS: usize = 10_000;

/// Voters who hold less than this share of the weight that they cast are delegates, whose weight
/// the register does not show.
const MIN_HELD_SHARE: f64 = 0.5;

/// The step to which the turnout of the named members is rounded: a hundredth of a percent.
const TURNOUT_STEP: f64 = 1e-4;

/// Everybody entitled to vote, with their weight.
type Register = [(String, Amount)];

/// The sources that reveal members who voted on no fitted decision: the register and the polls.
#[derive(Clone, Copy, Default)]
pub(crate) struct Others<'r> {
    pub register: &'r Register,
    /// The record's proposals, of which only the polls are read.
    pub proposals: &'r [Proposal],
}

pub(crate) struct Member<'r> {
    pub name: Cow<'r, str>,
    /// The share of the fitted decisions on which the member voted.
    pub turnout: f64,
    /// The number of votes that the member's ballot counts for.
    pub weight: f64,
    /// The member's weight in the register, if listed there.
    pub holding: Option<f64>,
}

/// Members who never voted and have no name.
#[derive(Clone, Copy, Default)]
pub(crate) struct Unnamed {
    pub count: usize,
    /// The total voting weight of the unnamed members.
    pub weight: f64,
    pub is_count_known: bool,
    pub is_weight_known: bool,
}

pub(crate) struct Members<'r> {
    /// The members who voted on a fitted decision, the largest weight first.
    pub voters: Vec<Member<'r>>,
    /// The named members who voted on no fitted decision, the largest weight first.
    pub non_voters: Vec<Member<'r>>,
    pub unnamed: Unnamed,
    /// The weight of the real electorate, if the record shows it.
    pub electorate: Option<Amount>,
    /// Whether each ballot is one vote.
    pub counts_heads: bool,
    /// Whether voters have the register's weights, rather than the mean weight of their ballots.
    pub has_register_weights: bool,
}

/// Returns the ballots that a decision's tally counts, each with its weight.
fn counted<'o>(observed: &'o Observed) -> impl Iterator<Item = (&'o Ballot, Amount)> {
    let answered =
        observed.proposal.ballots.iter().filter(|ballot| ballot.choice.answer().is_some());
    answered.map(|ballot| (ballot, observed.terms.adjust(ballot.votes())))
}

fn sort_by_weight(members: &mut [Member]) {
    let size = |member: &Member| (member.weight, member.holding);
    members.stable_sort_by(|one, other| {
        size(other)
            .partial_cmp(&size(one))
            .expect("weights are numbers")
            .then(one.name.cmp(&other.name))
    });
}

fn total_weight(members: &[Member]) -> f64 {
    members.iter().map(|member| member.weight).sum()
}

fn total_held(register: &Register) -> Amount {
    register.iter().map(|(_, held)| *held).sum()
}

fn electorates(history: &[Observed]) -> impl Iterator<Item = Amount> {
    history.iter().filter_map(|observed| observed.terms.electorate[Weights::Adjusted as usize])
}

/// Returns the median number of members, unless it was only worked out from the register.
fn stated_members(history: &[Observed], register: &Register, counts_heads: bool) -> Option<usize> {
    let in_rule = median(history.iter().filter_map(|observed| observed.terms.rule.members))
        .map(|count| count as usize);
    // The rule's `electorate` is a weight, and yields to its `members`.
    let has_heads = counts_heads
        && (in_rule.is_none()
            || history.iter().any(|observed| observed.proposal.electorate.is_some()));
    let heads =
        median(electorates(history)).filter(|_| has_heads).map(|all| all.votes().round() as usize);
    let of_register = [register.len(), total_held(register).votes().round() as usize];
    heads.filter(|heads| !of_register.contains(heads)).or(in_rule)
}

impl<'r> Members<'r> {
    pub(crate) fn new(
        record: &'r Record,
        history: &[Observed],
        Others { register, proposals }: Others<'r>,
    ) -> Members<'r> {
        let mut named = with_register(named_voters(record, history, proposals), register);
        let counts_heads = counts_heads(history, &named);
        let has_register_weights = !register.is_empty() && !counts_heads && !are_delegates(&named);
        for member in &mut named {
            match member.holding {
                _ if counts_heads => member.weight = 1.0,
                Some(held) if has_register_weights || member.turnout <= 0.0 => member.weight = held,
                _ => {}
            }
        }
        let n_members = stated_members(history, register, counts_heads);
        share_anonymous_ballots(&mut named, record, history, n_members.filter(|_| counts_heads));
        sort_by_weight(&mut named);
        let (voters, non_voters) = named.into_iter().partition(|member| member.turnout > 0.0);

        let held = total_held(register);
        // A register that holds less than every stated electorate lists only a part of it.
        let is_whole =
            has_register_weights && electorates(history).min().is_none_or(|least| held >= least);
        let electorate = if is_whole { Some(held) } else { median(electorates(history)) };
        let unnamed = Unnamed::default();
        let mut members =
            Members { voters, non_voters, unnamed, electorate, counts_heads, has_register_weights };
        members.unnamed = members.beyond_named(n_members, counts_heads && !register.is_empty());
        members.keep_within_limits();
        members
    }

    pub(crate) fn count(&self) -> usize {
        self.voters.len() + self.non_voters.len() + self.unnamed.count
    }

    /// Returns the mean turnout of the named members, as the scenario states it. It is never 0 or
    /// 1, at which keenness would have no effect.
    pub(crate) fn mean_turnout(&self) -> f64 {
        let total: f64 = self.voters.iter().map(|voter| voter.turnout).sum();
        let mean = total / (self.voters.len() + self.non_voters.len()) as f64;
        ((mean / TURNOUT_STEP).round() * TURNOUT_STEP).clamp(TURNOUT_STEP, MAX_TURNOUT)
    }

    /// Returns the weight of all who never voted.
    pub(crate) fn silent_weight(&self) -> f64 {
        total_weight(&self.non_voters) + self.unnamed.weight
    }

    pub(crate) fn weight(&self) -> f64 {
        total_weight(&self.voters) + self.silent_weight()
    }

    /// Returns the number and weight of the members beyond the named ones, from `n_members` and the
    /// electorate. If either is unknown, the unnamed are assumed to be like the named.
    ///
    /// * `is_in_holdings`: whether the electorate may be a total of holdings, which are not what
    ///   ballots count for.
    fn beyond_named(&self, n_members: Option<usize>, is_in_holdings: bool) -> Unnamed {
        let n_named = self.count();
        let named_weight = self.weight();
        let count = n_members.map(|all| all.saturating_sub(n_named));

        // Sums of floats differ from the exact total in their last digits.
        let left_over = |all: Amount| {
            Some(all.votes() - named_weight)
                .filter(|left| *left > 1e-9 * named_weight)
                .unwrap_or(0.0)
        };
        let mut weight = self.electorate.filter(|_| !is_in_holdings).map(left_over);
        if self.counts_heads {
            weight = Some(weight.unwrap_or(0.0).round().max(count.unwrap_or(0) as f64));
        }

        let is_count_known = count.is_some();
        let is_weight_known = weight.is_some();
        let median_voter = self.voters.get(self.voters.len() / 2).map_or(0.0, |voter| voter.weight);
        let weight = weight.unwrap_or(count.unwrap_or(0) as f64 * median_voter);
        let count = count.unwrap_or((weight / named_weight * n_named as f64).ceil() as usize);

        // Where every member is named, weight that is left over belongs to nobody.
        Unnamed {
            count,
            weight: if count == 0 { 0.0 } else { weight },
            is_count_known,
            is_weight_known,
        }
    }

    /// Moves the smallest non-voters to the unnamed, and then merges unnamed members, until a run
    /// can hold them all.
    fn keep_within_limits(&mut self) {
        let room = MAX_NAMED.saturating_sub(self.voters.len());
        if let Some(smallest) = self.non_voters.get(room..).filter(|smallest| !smallest.is_empty())
        {
            self.unnamed.is_count_known |= self.unnamed.count == 0;
            self.unnamed.count = self.unnamed.count.saturating_add(smallest.len());
            self.unnamed.weight += total_weight(smallest);
            self.non_voters.truncate(room);
        }
        let room = MAX_MEMBERS.saturating_sub(self.voters.len() + self.non_voters.len()).max(1);
        self.unnamed.is_count_known &= self.unnamed.count <= room;
        self.unnamed.count = self.unnamed.count.min(room);
    }
}

/// Returns everybody who voted under their name, with the mean weight of their ballots: on
/// decisions, or else on polls.
fn named_voters<'r>(
    record: &'r Record,
    history: &[Observed],
    proposals: &[Proposal],
) -> Vec<Member<'r>> {
    let sums = |ballots: &mut dyn Iterator<Item = (&Ballot, Amount)>| {
        let mut sums = vec![(0.0, 0.0); record.voters.len()];
        for (ballot, weight) in ballots {
            let (n_ballots, sum) = &mut sums[ballot.voter as usize];
            (*n_ballots, *sum) = (*n_ballots + 1.0, *sum + weight.votes());
        }
        sums
    };

    let adjusted = |ballot: &Ballot| {
        history.last().map_or(ballot.votes(), |observed| observed.terms.adjust(ballot.votes()))
    };
    let on_polls =
        proposals.iter().filter(|proposal| proposal.is_poll).flat_map(|poll| &poll.ballots);
    let on_polls = sums(&mut on_polls.map(|ballot| (ballot, adjusted(ballot))));
    let on_decisions = sums(&mut history.iter().flat_map(counted));

    let mut voters = Vec::new();
    for ((name, on_decisions), on_polls) in record.voters.iter().zip(on_decisions).zip(on_polls) {
        let (n_ballots, sum) = if on_decisions.0 > 0.0 { on_decisions } else { on_polls };
        if n_ballots > 0.0 && !name.starts_with(ANONYMOUS) {
            let turnout = on_decisions.0 / history.len() as f64;
            voters.push(Member {
                name: name.into(),
                turnout,
                weight: sum / n_ballots,
                holding: None,
            });
        }
    }
    voters
}

/// Gives voters their holdings, and adds the other holders. Names are compared as a scenario's
/// table compares them.
fn with_register<'r>(mut members: Vec<Member<'r>>, register: &'r Register) -> Vec<Member<'r>> {
    let n_voters = members.len();
    let holder = |(name, held): &'r (String, Amount)| Member {
        name: name.into(),
        turnout: 0.0,
        weight: 0.0,
        holding: Some(held.votes()),
    };
    members.extend(register.iter().map(holder));
    let pairs = repeated(&members.iter().map(|member| &*member.name).collect::<Vec<_>>());
    for (first, again) in pairs.into_iter().filter(|(_, again)| *again >= n_voters) {
        let held = members[again].holding.take().unwrap_or(0.0);
        *members[first].holding.get_or_insert(0.0) += held;
    }
    let holders = members.split_off(n_voters);
    members.extend(holders.into_iter().filter(|holder| holder.holding.is_some()));
    members
}

/// Returns whether each member has one vote. Ballots of one vote do not show that if only the
/// holders of one share voted.
fn counts_heads(history: &[Observed], members: &[Member]) -> bool {
    let has_other_holding = |member: &&Member| {
        member.holding.is_some_and(|held| Amount::from_votes(held) != Amount::ONE)
    };
    let mut other_holders = members.iter().filter(has_other_holding).peekable();
    let is_untested =
        other_holders.peek().is_some() && other_holders.all(|member| member.turnout <= 0.0);
    let counts_shares =
        |observed: &Observed| observed.terms.adjust(Amount(2 * Amount::ONE.0)) != Amount::ONE;
    let are_single = history.iter().flat_map(counted).all(|(_, weight)| weight == Amount::ONE);
    are_single && !(is_untested && history.iter().any(counts_shares))
}

fn are_delegates(members: &[Member]) -> bool {
    let cast: f64 = members.iter().map(|member| member.turnout * member.weight).sum();
    let held: f64 =
        members.iter().map(|member| member.turnout * member.holding.unwrap_or(member.weight)).sum();
    held < MIN_HELD_SHARE * cast
}

/// Spreads the anonymous ballots over the members' turnout. First adds members until there are
/// `n_members`, or as many as ever voted at once. Each anonymous ballot then goes to the members of
/// the nearest weight, in proportion to the decisions on which they have no ballot.
fn share_anonymous_ballots(
    members: &mut Vec<Member>,
    record: &Record,
    history: &[Observed],
    n_members: Option<usize>,
) {
    let anonymous = |observed| {
        let ballots = counted(observed)
            .filter(|(ballot, _)| record.voters[ballot.voter as usize].starts_with(ANONYMOUS));
        ballots.map(|(_, weight)| weight.votes())
    };
    let secret = history.iter().filter(|observed| anonymous(observed).next().is_some());
    let Some(fullest) = secret.max_by_key(|observed| observed.tally.n_ballots()) else { return };

    let largest_turnout = fullest.tally.n_ballots() as usize;
    let limit = largest_turnout.max(MAX_SECRET_VOTERS);
    let mut weights: Vec<_> = anonymous(fullest).collect();
    sort_numbers(&mut weights);
    let n_missing =
        n_members.unwrap_or(0).clamp(largest_turnout, limit).saturating_sub(members.len());
    members.extend((1..=n_missing).zip(weights.into_iter().cycle()).map(|(number, weight)| {
        Member {
            name: format!("{ANONYMOUS}member {number}").into(),
            turnout: 0.0,
            weight,
            holding: None,
        }
    }));

    sort_by_weight(members);
    let n_sharing = limit.min(members.len());
    let mut peers: Vec<_> = members[..n_sharing]
        .chunk_by_mut(|one, other| one.weight.total_cmp(&other.weight).is_eq())
        .collect();
    let borders: Vec<_> = peers
        .array_windows()
        .map(|[one, next]| f64::midpoint(one[0].weight, next[0].weight))
        .collect();

    let mut per_decision = vec![0.0; peers.len()];
    for weight in history.iter().flat_map(anonymous) {
        per_decision[borders.partition_point(|border| *border > weight)] +=
            1.0 / history.len() as f64;
    }

    for (peers, ballots) in peers.iter_mut().zip(per_decision) {
        let free: f64 = peers.iter().map(|member| 1.0 - member.turnout).sum();
        let taken = if ballots < free { ballots / free } else { 1.0 };
        peers.iter_mut().for_each(|member| member.turnout += (1.0 - member.turnout) * taken);
    }
}
