//! Turns what was collected into a record: one ballot per voter and proposal, checked against the
//! stated totals.

use super::checks::{StatedTotals, compare, compare_totals};
use super::choices::Reading;
use super::draft::{Draft, Entry, Mark, PROVISIONAL_DECIMALS, ProposalDraft};
use super::mapping::Mapping;
use super::options::MAX_OPTIONS;
use super::readings::{self, MAX_PROBLEMS, Meanings, Readings};
use super::repeats::cast_ballots;
use super::spreadsheet;
use super::summary::{Dropped, ImportSummary};
use crate::amount::{Amount, MAX, PLACES};
use crate::ballot::{Answer, Choice};
use crate::record::Proposal;
use folkmoot_base::sort::StableSort;
use folkmoot_engine::scenario::{Problem, Problems};
use folkmoot_scenario_file::table::moment::Moment;
use std::collections::BTreeSet;

/// A contract's amounts that are all below 10^12 are votes, as with NFTs, rather than a token's
/// smallest units.
const MIN_DIVISIBLE_AMOUNT: u128 = 10_u128.pow(12 + PLACES - PROVISIONAL_DECIMALS);

/// Turns the draft into proposals with their ballots, in the order of their opening, and counts
/// what was dropped in `summary`.
pub(crate) fn assemble(
    draft: &mut Draft,
    mapping: &Mapping,
    summary: &mut ImportSummary,
) -> Result<Vec<Proposal>, Problems> {
    settle_decimals(draft)?;
    spreadsheet::join_register(draft, mapping)?;

    let mut proposals = Vec::new();
    let mut problems = Vec::new();
    let mut unweighted = None;
    let mut dropped_voters = Vec::new();
    for mut listed in std::mem::take(&mut draft.proposals) {
        if mapping.proposals.is_some() && !listed.is_listed {
            dropped_voters.extend(listed.entries.iter().map(|entry| entry.voter));
            summary.drop(&listed.proposal.id, Dropped::WithoutProposal, listed.entries.len());
            continue;
        }
        match readings::read(&mut listed, mapping, draft) {
            Ok(Meanings { readings, answers }) if problems.is_empty() => {
                unweighted = unweighted.or_else(|| find_unweighted(&listed, &readings, draft));
                draft.size.add_ballots(&listed, &readings, &draft.voters)?;
                cast_ballots(&mut listed, &readings, mapping, draft, summary)?;
                listed.proposal.has_equal_ranks =
                    has_equal_ranks(&listed.proposal, &readings, mapping);
                let proposal = finish_proposal(listed, answers.as_deref());
                draft.size.add_options(&proposal)?;
                proposals.push(proposal);
            }
            Ok(_) => {}
            Err(found) => problems.extend(found),
        }
    }

    if !problems.is_empty() {
        // An unknown word is reported once, however many proposals have it.
        let mut found = BTreeSet::new();
        let is_new = |problem: &Problem| {
            found.insert(problem.message.rsplit(", found ").next().map(str::to_owned))
        };
        return Err(Problems(problems.into_iter().filter(is_new).take(MAX_PROBLEMS).collect()));
    }

    let ballots = || proposals.iter().flat_map(|proposal| &proposal.ballots);
    let is_mixed = || {
        ballots().any(|ballot| ballot.weight.is_none())
            && ballots().any(|ballot| ballot.weight.is_some())
    };
    unweighted.filter(|_| is_mixed()).map_or(Ok(()), Err)?;

    let mut has_voted = vec![false; draft.voters.len()];
    ballots()
        .map(|ballot| ballot.voter)
        .chain(dropped_voters)
        .for_each(|voter| has_voted[voter as usize] = true);
    summary.voters = has_voted.iter().filter(|has_voted| **has_voted).count();
    super::roll::keep_as_register(draft, &has_voted);

    Ok(in_order(proposals))
}

/// Returns whether a ballot gives a rank to several options. The ballots are searched only if a
/// mark does so, or if their ranks come from several rows.
fn has_equal_ranks(proposal: &Proposal, readings: &Readings, mapping: &Mapping) -> bool {
    let has_rank_rows = mapping.ballots.as_ref().is_some_and(|columns| columns.rank.is_some());
    let is_equal = |reading: &Reading| matches!(reading, Reading::Cast(Choice::EqualRanks(_)));
    if !has_rank_rows && !readings.values().any(is_equal) {
        return false;
    }
    proposal.ballots.iter().any(|ballot| ballot.choice.has_equal_ranks())
}

/// Decides whether a contract's amounts are whole votes or have 18 decimals, and rescales them
/// accordingly. Refuses a stated amount that is too large in the unit of the ballots.
fn settle_decimals(draft: &mut Draft) -> Result<(), Problems> {
    let entries = draft
        .proposals
        .iter()
        .filter(|listed| listed.has_raw_amounts)
        .flat_map(|listed| &listed.entries);
    let Some(largest) = entries.filter_map(|entry| entry.weight).max() else { return Ok(()) };

    let is_divisible = largest.0 >= MIN_DIVISIBLE_AMOUNT;
    let message = format!(
        "reading amounts as {}",
        if is_divisible { "a token with 18 decimals" } else { "votes" }
    );
    draft.notes.push(
        Problem::of_file("the export", message)
            .hint("a mapping with `decimals = 6` sets another unit")
            .note(),
    );

    let settled = |raw: u128| {
        if is_divisible {
            raw / 10_u128.pow(PLACES - PROVISIONAL_DECIMALS)
        } else {
            raw.saturating_mul(10_u128.pow(PROVISIONAL_DECIMALS))
        }
    };
    for ProposalDraft { proposal, entries, stated_abstain, .. } in
        draft.proposals.iter_mut().filter(|listed| listed.has_raw_amounts)
    {
        let stated = [
            &mut proposal.quorum,
            &mut proposal.stated_yes,
            &mut proposal.stated_no,
            &mut proposal.poll.min_score,
            stated_abstain,
        ];
        let amounts = entries.iter_mut().map(|entry| &mut entry.weight).chain(stated).flatten();
        let mut most = 0;
        for amount in amounts {
            amount.0 = settled(amount.0);
            most = most.max(amount.0);
        }

        if most > MAX {
            let message = format!(
                "expected at most 10^18 votes in the quorum and totals of `{}`, found more",
                proposal.id
            );
            let hint =
                "if the amounts are in a token's smallest unit, add `decimals = 18` to the mapping";
            return Err(Problem::of_file("the export", message).hint(hint).into());
        }
    }

    for (mark, _) in &mut draft.marks {
        if let Mark::Divided(parts) = mark {
            parts.iter_mut().for_each(|part| part.0 = settled(part.0));
        }
    }
    Ok(())
}

fn finish_proposal(listed: ProposalDraft, answers: Option<&[Answer]>) -> Proposal {
    let ProposalDraft {
        mut proposal,
        mut stated_abstain,
        stated_weight,
        stated_ballots,
        is_decision,
        ..
    } = listed;

    let readable = || {
        proposal
            .ballots
            .iter()
            .map(|ballot| &ballot.choice)
            .filter(|choice| !matches!(choice, Choice::Unknown | Choice::Invalid))
    };
    let has_other_labels = !proposal.options.is_empty() && answers.is_none() && !is_decision;
    proposal.is_poll |= if readable().next().is_some() {
        readable().any(|choice| choice.answer().is_none())
    } else {
        has_other_labels
    };
    if proposal.is_poll && proposal.options.is_empty() {
        let highest =
            readable().flat_map(Choice::options).max().unwrap_or(0).clamp(2, MAX_OPTIONS as u32);
        proposal.options = (1..=highest).map(|option| option.to_string()).collect();
    }

    if let Some(answers) =
        answers.filter(|_| !proposal.stated_scores.is_empty() && !proposal.is_poll)
    {
        let scores = std::mem::take(&mut proposal.stated_scores);
        for (at, score) in scores.iter().enumerate().skip(answers.len()) {
            compare(&mut proposal, format!("option_{}", at + 1), *score, Amount::ZERO);
        }
        let stated = |wanted| {
            (0..answers.len()).filter(|at| answers[*at] == wanted).map(|at| *scores.get(at)?).sum()
        };
        (proposal.stated_yes, proposal.stated_no) = (stated(Answer::Yes), stated(Answer::No));
        stated_abstain = stated(Answer::Abstain);
    }

    proposal.opens = proposal.opens.or_else(|| Moment::parse_date(&proposal.id));
    if proposal.ballots.is_empty() && [stated_weight, stated_ballots].contains(&Some(Amount::ZERO))
    {
        proposal.stated_yes.get_or_insert(Amount::ZERO);
    }

    if proposal.is_decided() && proposal.unsupported.is_none() {
        compare_totals(
            &mut proposal,
            StatedTotals {
                abstain: stated_abstain,
                weight: stated_weight,
                ballots: stated_ballots,
            },
        );
    } else {
        proposal.discrepancies.clear();
    }
    proposal
}

/// Returns an error that names a proposal's first ballot without a weight, if there is one.
fn find_unweighted(listed: &ProposalDraft, readings: &Readings, draft: &Draft) -> Option<Problems> {
    let is_cast = |entry: &&Entry| matches!(readings[&entry.mark], Reading::Cast(_));
    let entry = listed.entries.iter().filter(|entry| entry.weight.is_none()).find(is_cast)?;
    let found = format!(
        "none on that of `{}` on `{}`",
        draft.voters[entry.voter as usize], listed.proposal.id
    );
    let hint = "fill it in, or import the files separately";
    Some(crate::invalid(
        &draft.sources.place(entry.position),
        "a weight on every ballot or on none",
        &found,
        hint,
    ))
}

/// Sorts by opening time, or else by the first ballot. A proposal without any time stays behind the
/// one before it.
fn in_order(proposals: Vec<Proposal>) -> Vec<Proposal> {
    let mut latest = None;
    let mut timed: Vec<_> = proposals
        .into_iter()
        .map(|proposal| {
            latest = proposal
                .opens
                .or_else(|| proposal.ballots.iter().find_map(|ballot| ballot.time))
                .or(latest);
            (latest, proposal)
        })
        .collect();
    timed.stable_sort_by_key(|(time, _)| *time);
    timed.into_iter().map(|(_, proposal)| proposal).collect()
}
