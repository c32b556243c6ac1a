//! What a fit sees of a record: tallies, times, and the rules that were applied.

use crate::amount::Amount;
use crate::count::{Counter, Tally, Terms};
use crate::invalid;
use crate::record::{LeftOut, Proposal, Record};
use crate::rule::Weights;
use folkmoot_base::rules::weight::Curve;
use folkmoot_base::sort::{StableSort, sort_numbers};
use folkmoot_engine::scenario::Problems;
use std::collections::BTreeMap;

/// The most distinct thresholds that a scenario keeps apart for one kind of decision; more are
/// grouped.
const MAX_THRESHOLDS: usize = 8;

/// A decision between yes and no, counted under the rule in force.
pub(crate) struct Observed<'r> {
    pub proposal: &'r Proposal,
    pub terms: Terms<'r>,
    pub tally: Tally,
}

/// Tallies the decided yes-or-no proposals, in the order of their opening. Also returns the numbers
/// of proposals that were left out.
pub(crate) fn observe(
    record: &Record,
    with_incomplete: bool,
) -> Result<(Vec<Observed<'_>>, LeftOut), Problems> {
    let counter = Counter::new(&record.rules, record)?;
    let (mut decided, mut left_out) = record.decided(with_incomplete);

    let is_weighted = record.is_weighted();
    decided.retain(|proposal| {
        let is_kept = proposal.is_poll
            || record.rules.of_kind(&proposal.kind).0.can_be_simulated(is_weighted);
        left_out.unsimulated += usize::from(!is_kept);
        is_kept
    });

    let observe = |proposal| {
        let terms = counter.terms(proposal)?;
        if terms.rule.cap.is_some()
            || terms.rule.curve == Some(Curve::SquareRoot)
            || terms.rule.quorum_on == Some(Weights::Recorded)
        {
            let hint = "remove them for the fit, and add them to the vote of the fitted scenario";
            return Err(invalid(
                &record.rules.name,
                "a rule that counts weights as they are",
                "`curve`, `cap` or `quorum_on`",
                hint,
            ));
        }
        Ok(Observed { proposal, terms, tally: terms.tally(&proposal.ballots) })
    };

    Ok((
        decided
            .into_iter()
            .filter(|proposal| !proposal.is_poll)
            .map(observe)
            .collect::<Result<_, _>>()?,
        left_out,
    ))
}

/// Proposals that the scenario treats as one kind of decision.
pub(crate) struct Class<'r> {
    /// The record's kind, if it has a rule of its own.
    pub kind: Option<&'r str>,
    /// The terms of its median proposal, in the fitted electorate.
    pub terms: Terms<'r>,
    /// The indices of the class's proposals in the history.
    pub members: Vec<usize>,
}

/// Groups proposals by their rule and their threshold.
pub(crate) fn classes<'r>(
    record: &'r Record,
    history: &[Observed<'r>],
    electorate: Option<Amount>,
) -> Vec<Class<'r>> {
    let mut by_kind: BTreeMap<Option<&str>, Vec<usize>> = BTreeMap::new();
    for (at, observed) in history.iter().enumerate() {
        by_kind.entry(record.rules.of_kind(&observed.proposal.kind).1).or_default().push(at);
    }

    let threshold = |at: &usize| history[*at].terms.threshold.unwrap_or_default();
    let mut classes = Vec::new();
    for (kind, mut members) in by_kind {
        members.stable_sort_by_key(threshold);
        let mut groups: Vec<&[usize]> =
            members.chunk_by(|one, other| threshold(one) == threshold(other)).collect();
        if groups.len() > MAX_THRESHOLDS {
            groups = members.chunks(members.len().div_ceil(MAX_THRESHOLDS)).collect();
        }
        classes.extend(groups.into_iter().map(|group| {
            let mut terms = history[group[group.len() / 2]].terms;
            terms.electorate = [electorate; 2];
            Class { kind, terms, members: group.to_vec() }
        }));
    }

    classes
}

pub(crate) fn median<T: Copy + Ord>(values: impl Iterator<Item = T>) -> Option<T> {
    let mut values: Vec<_> = values.collect();
    values.sort_unstable();
    values.get(values.len() / 2).copied()
}

/// Returns the median days of a vote, rounded to at least one, if the record has times.
pub(crate) fn period_days(history: &[Observed]) -> Option<f64> {
    let days = history
        .iter()
        .filter_map(|Observed { proposal, .. }| proposal.closes?.days_since(proposal.opens?));
    let mut days: Vec<_> = days.filter(|days| *days > 0.0).collect();
    sort_numbers(&mut days);
    days.get(days.len() / 2).map(|days| days.round().clamp(1.0, 365.0))
}

/// Returns the proposals per day, if the record has times that span more than a day.
pub(crate) fn arrivals_per_day(history: &[Observed]) -> Option<f64> {
    let time = |Observed { proposal, .. }: &Observed| {
        proposal.opens.or_else(|| proposal.ballots.iter().find_map(|ballot| ballot.time))
    };
    let times: Vec<_> = history.iter().filter_map(time).collect();
    let span = times.iter().max()?.days_since(*times.iter().min()?).filter(|days| *days > 1.0)?;
    Some((times.len() - 1) as f64 / span)
}
