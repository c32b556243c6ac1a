//! Turns what was collected into a record: one ballot per voter and proposal, checked against the stated totals.

use super::checks::{StatedTotals, compare_totals};
use super::choices::{self, Reading};
use super::draft::{Draft, Entry, Mark, PROVISIONAL_DECIMALS, ProposalDraft};
use super::mapping::Mapping;
use super::summary::{Dropped, ImportSummary};
use crate::amount::{Amount, PLACES};
use crate::ballot::{Answer, Ballot, Choice};
use crate::moment::Moment;
use crate::record::Proposal;
use folkmoot_model::scenario::{Problem, Problems};
use std::collections::BTreeMap;

/// Unknown words that are reported at once.
const MAX_PROBLEMS: usize = 10;

/// A contract's amounts that are all below 10^12 are votes, as with NFTs, rather than a token's smallest units.
const MIN_DIVISIBLE_AMOUNT: u128 = 10_u128.pow(12 + PLACES - PROVISIONAL_DECIMALS);

/// Options up to which a poll without labels gets their numbers instead.
const MAX_NUMBERED_OPTIONS: u32 = 1000;

/// Returns the proposals in the order of their opening, and counts what was dropped in `summary`.
pub fn assemble(draft: &mut Draft, mapping: &Mapping, summary: &mut ImportSummary) -> Result<Vec<Proposal>, Problems> {
    settle_decimals(draft);
    let (mut proposals, mut problems) = (Vec::new(), BTreeMap::<u32, Problem>::new());
    let mut has_voted = vec![false; draft.voters.len()];
    for mut listed in std::mem::take(&mut draft.proposals) {
        if mapping.proposals.is_some() && !listed.is_listed {
            listed.entries.iter().for_each(|entry| has_voted[entry.voter as usize] = true);
            summary.drop(&listed.proposal.id, Dropped::WithoutProposal, listed.entries.len());
            continue;
        }
        let mut marks = listed.entries.iter().map(|entry| &draft.marks[entry.mark as usize].0);
        listed.proposal.is_poll |= marks.any(|mark| matches!(mark, Mark::Text(text) if choices::names_several_options(text)));
        let answers = mapping.words.answers_of(&listed.proposal.options).filter(|_| !listed.proposal.is_poll);
        let mut readings = BTreeMap::new();
        for entry in &listed.entries {
            readings.entry(entry.mark).or_insert_with(|| {
                let reading = choices::read(&draft.marks[entry.mark as usize], &mut listed.proposal, answers.as_deref(), mapping);
                let is_left_out = listed.proposal.unsupported.is_some();
                let reading =
                    reading.or_else(|problem| if is_left_out { Ok(Reading::Cast(Choice::Unknown)) } else { Err(problem) });
                reading.map_err(|problem| drop(problems.insert(entry.mark, *problem))).unwrap_or(Reading::NotAMember)
            });
        }
        problems.extend(find_stray_option(&readings, &draft.marks));
        cast_ballots(&mut listed, &readings, summary);
        listed.proposal.ballots.iter().for_each(|ballot| has_voted[ballot.voter as usize] = true);
        proposals.push(finish_proposal(listed, answers.as_deref()));
    }
    if !problems.is_empty() {
        let mut problems: Vec<Problem> = problems.into_values().collect();
        problems.dedup_by(|one, other| one.message == other.message);
        return Err(Problems(problems.into_iter().take(MAX_PROBLEMS).collect()));
    }
    summary.voters = has_voted.iter().filter(|has_voted| **has_voted).count();
    check_weights(&proposals, draft)?;
    Ok(in_order(proposals))
}

/// Decides whether the amounts of a contract are votes or have 18 decimals.
fn settle_decimals(draft: &mut Draft) {
    let entries = draft.proposals.iter().filter(|listed| listed.has_raw_amounts).flat_map(|listed| &listed.entries);
    let Some(largest) = entries.filter_map(|entry| entry.weight).max() else { return };
    let is_divisible = largest.0 >= MIN_DIVISIBLE_AMOUNT;
    let message = format!("reading amounts as {}", if is_divisible { "a token with 18 decimals" } else { "votes" });
    draft.notes.push(Problem::of_file("the export", message).hint("a mapping with `decimals = 6` sets another unit").note());
    let settled = |raw: u128| match is_divisible {
        true => raw / 10_u128.pow(PLACES - PROVISIONAL_DECIMALS),
        false => raw.saturating_mul(10_u128.pow(PROVISIONAL_DECIMALS)),
    };
    for ProposalDraft { proposal, entries, .. } in draft.proposals.iter_mut().filter(|listed| listed.has_raw_amounts) {
        let stated = [&mut proposal.quorum, &mut proposal.stated_yes, &mut proposal.stated_no];
        let amounts = entries.iter_mut().map(|entry| &mut entry.weight).chain(stated).flatten();
        amounts.for_each(|amount| amount.0 = settled(amount.0));
    }
}

/// Finds a choice among options on a proposal whose other ballots say yes or no, and returns its mark with the error.
fn find_stray_option(readings: &BTreeMap<u32, Reading>, marks: &[(Mark, String)]) -> Option<(u32, Problem)> {
    let choices = || {
        readings
            .iter()
            .filter_map(|(mark, reading)| if let Reading::Cast(choice) = reading { Some((*mark, choice)) } else { None })
    };
    choices().find_map(|(_, choice)| choice.answer())?;
    let (mark, stray) = choices().find(|(_, choice)| !choice.options().is_empty())?;
    let message = format!("expected yes, no or abstain like the proposal's other ballots, found `{stray}`");
    let hint = "correct it, or list it under `[words]` in a mapping";
    Some((mark, Problem::of_file(&marks[mark as usize].1, message).hint(hint)))
}

/// Keeps each voter's last entry, by time and then by position, and takes the electorate from a roll that names the absent.
fn cast_ballots(listed: &mut ProposalDraft, readings: &BTreeMap<u32, Reading>, summary: &mut ImportSummary) {
    let (mut entries, proposal) = (std::mem::take(&mut listed.entries), &mut listed.proposal);
    let choice = |entry: &Entry| if let Reading::Cast(choice) = &readings[&entry.mark] { Some(choice) } else { None };
    entries.retain(|entry| !matches!(readings[&entry.mark], Reading::NotAMember));
    entries.sort_by_key(|entry| (entry.voter, choice(entry).is_some(), entry.time));
    let (mut electorate, mut n_absent) = (Vec::new(), 0);
    for same_voter in entries.chunk_by(|one, other| one.voter == other.voter) {
        for pair in same_voter.windows(2).filter(|pair| choice(&pair[0]).is_some()) {
            let is_repeated = choice(&pair[0]) == choice(&pair[1]) && pair[0].weight == pair[1].weight;
            summary.drop(&proposal.id, if is_repeated { Dropped::Repeated } else { Dropped::Replaced }, 1);
        }
        let last = same_voter[same_voter.len() - 1];
        electorate.push(last.weight);
        match choice(&last) {
            Some(choice) => {
                proposal.ballots.push(Ballot { voter: last.voter, choice: choice.clone(), weight: last.weight, time: last.time })
            }
            None => n_absent += 1,
        }
    }
    proposal.ballots.sort_by_key(|ballot| ballot.time);
    summary.absent += n_absent;
    if proposal.electorate.is_none() && (listed.has_roll || n_absent > 0) {
        let is_unweighted = electorate.iter().all(Option::is_none);
        proposal.electorate = electorate.into_iter().map(|weight| weight.or(is_unweighted.then_some(Amount::ONE))).sum();
    }
}

fn finish_proposal(listed: ProposalDraft, answers: Option<&[Answer]>) -> Proposal {
    let ProposalDraft { mut proposal, mut stated_abstain, stated_weight, stated_ballots, is_decision, .. } = listed;
    let readable = || {
        proposal.ballots.iter().map(|ballot| &ballot.choice).filter(|choice| !matches!(choice, Choice::Unknown | Choice::Invalid))
    };
    let has_other_labels = !proposal.options.is_empty() && answers.is_none() && !is_decision;
    proposal.is_poll |=
        if readable().next().is_some() { readable().any(|choice| choice.answer().is_none()) } else { has_other_labels };
    if proposal.is_poll && proposal.options.is_empty() {
        let highest = readable().flat_map(Choice::options).max().unwrap_or(0).clamp(2, MAX_NUMBERED_OPTIONS);
        proposal.options = (1..=highest).map(|option| option.to_string()).collect();
    }
    if let Some(answers) = answers.filter(|answers| answers.len() == proposal.stated_scores.len() && !proposal.is_poll) {
        let stated_scores = std::mem::take(&mut proposal.stated_scores);
        let stated =
            |wanted| answers.iter().zip(&stated_scores).filter(|(answer, _)| **answer == wanted).map(|(_, score)| *score).sum();
        (proposal.stated_yes, proposal.stated_no) = (stated(Answer::Yes), stated(Answer::No));
        stated_abstain = stated(Answer::Abstain);
    }
    proposal.opens = proposal.opens.or_else(|| Moment::parse_date(&proposal.id));
    if proposal.ballots.is_empty() && [stated_weight, stated_ballots].contains(&Some(Amount::ZERO)) {
        proposal.stated_yes.get_or_insert(Amount::ZERO);
    }
    if proposal.is_decided() && proposal.unsupported.is_none() {
        compare_totals(&mut proposal, StatedTotals { abstain: stated_abstain, weight: stated_weight, ballots: stated_ballots });
    }
    proposal
}

/// Refuses a record in which some ballots have a weight and others have none.
fn check_weights(proposals: &[Proposal], draft: &Draft) -> Result<(), Problems> {
    let ballots = || proposals.iter().flat_map(|proposal| proposal.ballots.iter().map(move |ballot| (proposal, ballot)));
    match ballots().find(|(_, ballot)| ballot.weight.is_none()) {
        Some((proposal, ballot)) if ballots().any(|(_, ballot)| ballot.weight.is_some()) => {
            let found = format!("none on that of `{}` on `{}`", draft.voters[ballot.voter as usize], proposal.id);
            let place = draft.first_unweighted.as_deref().unwrap_or_default();
            Err(crate::invalid(
                place,
                "a weight on every ballot or on none",
                &found,
                "fill it in, or import the files separately",
            ))
        }
        _ => Ok(()),
    }
}

/// Sorts by opening time, or else by the first ballot. A proposal without any time stays behind the one before it.
fn in_order(proposals: Vec<Proposal>) -> Vec<Proposal> {
    let mut latest = None;
    let mut timed = Vec::from_iter(proposals.into_iter().map(|proposal| {
        latest = proposal.opens.or_else(|| proposal.ballots.iter().find_map(|ballot| ballot.time)).or(latest);
        (latest, proposal)
    }));
    timed.sort_by_key(|(time, _)| *time);
    timed.into_iter().map(|(_, proposal)| proposal).collect()
}
