//! Validates disputes: bonded claims, and juries with appeals.

use super::VectorError;
use super::exact_numbers::{gain, long};
use super::external_votes::ticks;
use super::input::{Input, Names};
use super::kind::Kind;
use folkmoot_base::power::Fraction;
use folkmoot_base::rules::dispute::bonds::{self, Answer};
use folkmoot_base::rules::dispute::claim::{Answers, Dispute};
use folkmoot_base::rules::dispute::jury::{self, Jury};
use folkmoot_base::rules::{Facts, Rule, Side, Verdict};
use folkmoot_base::units::{Money, Ratio, Ticks};
use serde_json::{Map, Value, json};

pub(super) const VECTOR_KINDS: &[Kind] = &[
    Kind::rule("escalation.reality_eth", reality_eth_question),
    Kind::rule("optimistic_oracle.uma", uma_assertion),
    Kind::rule("escalation.kleros_rounds", kleros_rounds),
    Kind::rule("escalation.kleros_payout", kleros_payout),
];

fn reality_eth_question(given: &Input) -> Result<Value, VectorError> {
    let mut people = Names::default();
    let mut answers = Names::default();
    let mut history: Vec<Answer> = Vec::new();
    for entry in given.get("history")?.list()? {
        let who = people.number(entry.get("who")?.text()?);
        let bond = entry.get("bond")?;
        let answer = Answer {
            who,
            answer: answers.number(entry.get("answer")?.text()?),
            bond: bond.tokens()?,
        };
        let min_bond = history.last().map_or(1, |last| 2 * last.bond);
        bond.require(
            answer.bond >= min_bond,
            "a bond of at least twice the last one",
            "the contract rejects smaller bonds",
        )?;
        history.push(answer);
    }

    let last = answers.number(given.get("final_answer")?.text()?);
    let fee = given.optional("claim_fee", Input::tokens)?.unwrap_or(0);
    let mut paid = vec![0; people.0.len()];
    let kept = |bond: u128| bond.checked_div(fee).unwrap_or(0);
    bonds::pay_out(&history, last, given.get("bounty")?.tokens()?, kept, |who, amount| {
        paid[who as usize] += amount
    });

    Ok(
        json!({ "payouts": people.0.into_iter().zip(paid.into_iter().map(long)).collect::<Map<String, Value>>() }),
    )
}

/// Settles an assertion to UMA's optimistic oracle, as a claim that can be disputed once. The
/// asserter's bond backs the claim and the disputer's bond opposes it.
fn uma_assertion(given: &Input) -> Result<Value, VectorError> {
    let whole = |key: &str| given.get(key)?.whole();
    let bond = given.get("bond")?.tokens()?;
    let fee = Ratio { num: whole("burn_percent")?, den: 100 };
    let expiration = whole("expiration")?;
    let dispute_at = given.optional("dispute_at", Input::whole)?;
    let now = whole("settle_at")?;
    let is_true = given.get("oracle_truth")?.boolean()?;

    // The claim at time `at`, with the remainder of its window.
    let claim = |at: u64| {
        let body = String::new();
        let window = ticks(expiration.saturating_sub(at));
        let answers = Answers::Once;
        Dispute { body, bond: Money(0), window, answers, fee, most_answers: 1 }
    };
    let stands = |at: u64| claim(at).verdict(&Facts::all_spoken(Side::default())) == Verdict::Pass;
    let is_disputed = dispute_at.is_some_and(|at| !stands(at));

    let history = [Answer { who: 0, answer: 1, bond }, Answer { who: 1, answer: 0, bond }];
    let history = &history[..1 + usize::from(is_disputed)];
    let mut nets = [0, 1].map(|who| if who < history.len() { -(bond as i128) } else { 0 });
    claim(now).settle(history, is_true, |who, amount| nets[who as usize] += amount as i128);

    Ok(json!({
        "dispute_accepted": is_disputed,
        "asserter_net": gain(nets[0]),
        "disputer_net": gain(nets[1]),
        "fee": long((-nets[0] - nets[1]).unsigned_abs()),
        "resolution": if is_disputed { Some(is_true) } else { stands(now).then_some(true) },
    }))
}

/// Computes the jurors and the cost of each round of a Kleros case. The case moves to the parent
/// court after a round with enough jurors. It stays there, because the vector gives no threshold
/// for that court.
fn kleros_rounds(given: &Input) -> Result<Value, VectorError> {
    let whole = |key: &str| given.get(key)?.whole();
    let fee = Money(whole("fee")?);
    let parent_fee = Money(whole("parent_fee")?);
    let for_jump = whole("jurors_for_jump")?;
    let jurors = u32::try_from(whole("initial_jurors")?).ok();
    let appeals = u8::try_from(given.get("appeals")?.count()?).ok();
    let too_many = || given.refused("fewer appeals", "their cost does not fit into 64 bits");
    let (jurors, appeals) = jurors.zip(appeals).ok_or_else(too_many)?;

    let body = String::new();
    let period = Ticks(1);
    let appeal_takes = Ticks(0);
    let stake = Money(0);
    let child = Jury { body, period, jurors, appeals, appeal_takes, fee, stake };
    let parent = Jury { fee: parent_fee, ..child.clone() };

    let mut rounds = Vec::new();
    let mut total = 0;
    for round in 0..=appeals {
        let is_up = round > 0 && u64::from(child.jurors_in(round - 1)) >= for_jump;
        let (court, name) = if is_up { (&parent, "parent") } else { (&child, "child") };
        let jurors = court.jurors_in(round);
        let Money(cost) = court.fees_of(round);
        if jurors == u32::MAX || cost == u64::MAX {
            return Err(too_many());
        }
        total += u128::from(cost);
        rounds.push(json!({ "jurors": jurors, "cost": cost, "court": name }));
    }

    Ok(json!({ "rounds": rounds, "total_cost": long(total) }))
}

/// Computes the payouts of one Kleros round once the case is over.
///
/// Jurors who voted against the final ruling, or not at all, lose their stake to the jurors who
/// voted for it, who also share the fees. If no juror voted for it, the governor gets the fees.
/// After a tie, all who voted keep their stake and get their seat's part of the fees.
fn kleros_payout(given: &Input) -> Result<Value, VectorError> {
    let tokens = |key: &str| given.get(key)?.tokens();
    let votes = given
        .get("votes")?
        .each(|vote| if vote.is_null() { Ok(None) } else { vote.text().map(Some) })?;
    let last = given.optional("final_choice", Input::text)?.filter(|choice| *choice != "tie");
    let is_right = |vote: &Option<&str>| vote.is_some() && (last.is_none() || *vote == last);

    let n = votes.len() as u64;
    let n_right = votes.iter().filter(|vote| is_right(vote)).count() as u64;
    let stake = tokens("juror_at_stake")?;
    let fees = tokens("round_fees")?;
    let (reward, _) =
        jury::rewards(stake * u128::from(n - n_right), fees, (n_right, n), last.is_none());
    let sharing = if last.is_none() { n } else { n_right };
    let part =
        Fraction::new(fees.into(), sharing.max(1).into()).expect("at least one shares").to_string();
    let change = |vote| gain(if is_right(vote) { reward as i128 } else { -(stake as i128) });

    Ok(json!({
        "token_change": votes.iter().map(change).collect::<Vec<Value>>(),
        "fee": votes.iter().map(|vote| if is_right(vote) { part.as_str() } else { "0" }).collect::<Vec<&str>>(),
        "fees_to_governor": long(if last.is_some() && n_right == 0 { fees } else { 0 }),
    }))
}
