//! Validates ballot counts against Snapshot's.

use super::VectorError;
use super::exact_numbers::long;
use super::input::Input;
use folkmoot_base::rules::tally::snapshot;
use folkmoot_base::theory::ballots;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// One of Snapshot's methods of counting ballots.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CountingMethod {
    Approval,
    Ranked,
    Weighted,
    Quadratic,
}

pub(super) fn tally_ballots(given: &Input) -> Result<Value, VectorError> {
    let counts = [
        ("approval", CountingMethod::Approval),
        ("ranked-choice", CountingMethod::Ranked),
        ("weighted", CountingMethod::Weighted),
        ("quadratic", CountingMethod::Quadratic),
    ];
    let n_choices = given.get("choices")?.count()? as usize;
    let count = given.get("type")?.word(&counts)?;

    let mut lists = Vec::new();
    let mut splits = Vec::new();
    let mut total = 0;
    for ballot in given.get("ballots")?.list()? {
        let power = ballot.get("power")?.tokens()?;
        let choice = ballot.get("choice")?;
        let copies = ballot.optional("count", Input::tokens)?.unwrap_or(1);
        // Spoilt ballots still count towards the total.
        total = u128::saturating_add(total, power.saturating_mul(copies));

        match count {
            CountingMethod::Approval | CountingMethod::Ranked => {
                let choices = choice
                    .wholes()?
                    .into_iter()
                    .map(|choice| usize::try_from(choice).unwrap_or(usize::MAX));
                let choices: Vec<usize> = choices.collect();
                // A repeated or unknown choice spoils the ballot, as does an incomplete ranking.
                let named = choices
                    .iter()
                    .filter(|choice| (1..=n_choices).contains(choice))
                    .collect::<BTreeSet<_>>()
                    .len();
                if named == choices.len()
                    && (count == CountingMethod::Approval || named == n_choices)
                {
                    lists.push((choices, power.saturating_mul(copies)));
                }
            }
            CountingMethod::Weighted | CountingMethod::Quadratic => {
                let part = |(name, part): (&str, Input)| {
                    let choice = name.parse().map_err(|_| {
                        part.refused("a choice by its number", "choices are numbered from 1")
                    })?;
                    Ok((choice, part.real()?))
                };
                let parts = choice
                    .entries()?
                    .into_iter()
                    .map(part)
                    .collect::<Result<Vec<(usize, f64)>, VectorError>>()?;
                // An unknown choice or a negative part spoils the ballot.
                if parts
                    .iter()
                    .all(|(choice, part)| (1..=n_choices).contains(choice) && *part >= 0.0)
                {
                    splits.push((copies as f64, power as f64, parts));
                }
            }
        }
    }

    let lists = lists.iter().map(|(choices, power)| (&choices[..], *power));
    let mut votes = vec![0; n_choices];
    match count {
        CountingMethod::Approval => snapshot::add_up(lists, &mut votes),
        CountingMethod::Ranked => {
            snapshot::last_round(lists, &mut vec![false; n_choices], &mut votes)
        }
        CountingMethod::Weighted | CountingMethod::Quadratic => {
            let from_0 = |(choice, part): &(usize, f64)| (choice - 1, *part);
            let splits = splits
                .iter()
                .map(|(copies, power, parts)| (*copies, *power, parts.iter().map(from_0)));
            let mut scores = vec![0.0; n_choices];
            ballots::count(splits, count == CountingMethod::Quadratic, &mut scores);
            return Ok(json!({ "scores": scores, "total": long(total) }));
        }
    }

    let scores: Value = votes.into_iter().map(long).collect();
    Ok(json!({ "scores": scores, "total": long(total) }))
}
