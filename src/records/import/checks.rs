//! Compares the ballots with every result that the source states: totals, scores, winners and
//! outcomes.

use super::summary::DifferingResult;
use crate::amount::Amount;
use crate::ballot::{Answer, Ballot, Choice};
use crate::count::{Counter, Terms};
use crate::method::Method;
use crate::polls;
use crate::record::{Discrepancy, Outcome, PollTerms, Proposal, Record};
use folkmoot_base::rules::turnout::next_usual;
use folkmoot_base::units::Ratio;
use folkmoot_engine::scenario::Problems;

/// The step to which a computed score is rounded: a millionth of a vote.
const SCORE_STEP: u128 = Amount::ONE.0 / 1_000_000;

/// The totals that a source states for a proposal, which are checked on import but not stored.
#[derive(Clone, Copy)]
pub(crate) struct StatedTotals {
    pub abstain: Option<Amount>,
    pub weight: Option<Amount>,
    pub ballots: Option<Amount>,
}

/// Records a discrepancy on the proposal if a `stated` total differs from the `found` one. Readers
/// use this for totals that a record does not keep.
pub(crate) fn compare(
    proposal: &mut Proposal,
    total: String,
    stated: Option<Amount>,
    found: Amount,
) {
    if stated.is_some_and(|stated| !agrees(stated, found)) {
        proposal.discrepancies.push(Discrepancy { proposal: String::new(), total, stated, found });
    }
}

/// Returns whether a computed score agrees with a stated one.
pub(crate) fn agrees(stated: Amount, found: Amount) -> bool {
    adds_up(stated, found, SCORE_STEP)
}

/// Compares the ballots with each stated total, and records the discrepancies. Having no readable
/// ballot is a discrepancy too, unless a stated total or a failure confirms that nobody voted.
pub(crate) fn compare_totals(proposal: &mut Proposal, stated: StatedTotals) {
    let of_answer = |name, stated: Option<Amount>, answer| {
        stated
            .filter(|_| !proposal.is_poll)
            .map(|stated| (name, stated, proposal.weight_of(answer)))
    };
    let totals = [
        of_answer("yes", proposal.stated_yes, Answer::Yes),
        of_answer("no", proposal.stated_no, Answer::No),
        of_answer("abstain", stated.abstain, Answer::Abstain),
        stated.weight.map(|stated| ("weight", stated, weight_cast(proposal, stated))),
        stated.ballots.map(|stated| {
            ("ballots", stated, Amount(proposal.ballots.len() as u128 * Amount::ONE.0))
        }),
    ];

    let differing =
        totals.into_iter().flatten().filter(|(_, stated, found)| !adds_up(*stated, *found, 0));
    let mut differing: Vec<_> =
        differing.map(|(total, stated, found)| (total.to_owned(), Some(stated), found)).collect();
    if proposal.is_poll {
        differing.extend(
            compare_scores(proposal)
                .into_iter()
                .map(|(option, stated, found)| (format!("option_{option}"), Some(stated), found)),
        );
    }
    differing.extend(
        proposal.discrepancies.drain(..).map(|known| (known.total, known.stated, known.found)),
    );

    let is_unread = proposal.ballots.iter().all(|ballot| ballot.choice == Choice::Unknown);
    let may_have_none = proposal.ballots.is_empty()
        && (proposal.stated_yes.is_some() || proposal.outcome == Some(Outcome::Failed));
    if differing.is_empty() && is_unread && !may_have_none {
        differing.push(("ballots".to_owned(), None, Amount::ZERO));
    }

    let discrepancy = |(total, stated, found)| Discrepancy {
        proposal: proposal.id.clone(),
        total,
        stated,
        found,
    };
    proposal.discrepancies = differing.into_iter().map(discrepancy).collect();
}

/// Returns the weight cast, to compare with the `stated` total. For a Copeland poll, Snapshot
/// leaves the invalid ballots out of that total.
fn weight_cast(proposal: &Proposal, stated: Amount) -> Amount {
    let all = proposal.ballots.iter().map(Ballot::votes).sum();
    if proposal.poll.method != Some(Method::Copeland) || adds_up(stated, all, 0) {
        return all;
    }
    proposal
        .ballots
        .iter()
        .filter(|ballot| ballot.choice != Choice::Invalid)
        .map(Ballot::votes)
        .sum()
}

/// Returns whether a sum agrees with a stated total, to a billionth and `slack`: sources add their
/// weights as floats.
fn adds_up(stated: Amount, found: Amount, slack: u128) -> bool {
    stated.0.abs_diff(found.0) <= stated.0.max(found.0) / 1_000_000_000 + slack
}

/// Returns each option whose score differs from the stated one, with the stated and the counted
/// score. Switches a Copeland poll to the method without a tie-break if only that matches the
/// stated scores.
fn compare_scores(proposal: &mut Proposal) -> Vec<(u32, Amount, Amount)> {
    let method = polls::own_method(proposal);
    if proposal.stated_scores.iter().all(Option::is_none)
        || matches!(method, Method::Stv | Method::Meek)
    {
        return Vec::new();
    }
    let differing = differing_scores(proposal, method);
    if method == Method::Copeland
        && !differing.is_empty()
        && differing_scores(proposal, Method::CopelandWithTies).is_empty()
    {
        proposal.poll.method = Some(Method::CopelandWithTies);
        return Vec::new();
    }
    differing
}

fn differing_scores(proposal: &Proposal, method: Method) -> Vec<(u32, Amount, Amount)> {
    let terms = PollTerms { method: Some(method), ..PollTerms::default() };
    let mut found = vec![Amount::ZERO; proposal.stated_scores.len()];
    for (option, score) in polls::count(proposal, &terms, &|weight| weight)
        .map_or_else(|_| Vec::new(), |result| result.scores)
    {
        found.get_mut(option as usize - 1).into_iter().for_each(|found| *found = score);
    }
    let pairs = (1..)
        .zip(&proposal.stated_scores)
        .zip(found)
        .filter_map(|((option, stated), found)| Some((option, (*stated)?, found)));
    pairs.filter(|(_, stated, found)| !agrees(*stated, *found)).collect()
}

/// Returns the complete proposals whose stated winners or outcome the rule in force does not give.
///
/// # Errors
/// When the rule needs something that the record does not have.
pub(crate) fn compare_results(record: &Record) -> Result<Vec<DifferingResult>, Problems> {
    let (decided, _) = record.decided(false);
    let states_winners =
        |proposal: &Proposal| proposal.states_no_winner || !proposal.stated_winners.is_empty();
    if decided.iter().all(|proposal| proposal.outcome.is_none() && !states_winners(proposal)) {
        return Ok(Vec::new());
    }

    let counter = Counter::new(&record.rules, record)?;
    let mut usual_turnout = Ratio::HALF;
    let mut differing = Vec::new();
    for proposal in
        decided.into_iter().filter(|proposal| !proposal.is_poll || states_winners(proposal))
    {
        let terms = Terms { usual_turnout, ..counter.terms(proposal)? };
        let mut report = |result, stated, found| {
            differing.push(DifferingResult {
                proposal: proposal.id.clone(),
                result,
                stated,
                found,
            });
        };
        if proposal.is_poll {
            let (poll_terms, counted) = counter.count_poll(proposal, &terms)?;
            if !counted.agrees_with(&proposal.stated_winners, &poll_terms) {
                let stated = if proposal.states_no_winner {
                    "none".to_owned()
                } else {
                    proposal.labels(&proposal.stated_winners)
                };
                report("winner", stated, proposal.labels(&counted.winners));
            }
            continue;
        }

        let tally = terms.tally(&proposal.ballots);
        let found = if terms.verdict(&tally).passes() { Outcome::Passed } else { Outcome::Failed };
        if let Some(stated) = proposal.outcome.filter(|stated| *stated != found) {
            report("outcome", stated.word().to_owned(), found.word().to_owned());
        }
        usual_turnout = next_usual(usual_turnout, terms.turnout(&tally));
    }
    Ok(differing)
}
