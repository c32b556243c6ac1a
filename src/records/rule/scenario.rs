//! Takes the rule of a recount from the vote of a scenario.

use super::{HINT, Keys, Weighing, Weights, with_amount, with_margin};
use crate::amount::Amount;
use crate::invalid;
use folkmoot_base::rules::weight::Basis;
use folkmoot_base::rules::{Mechanism, Vote};
use folkmoot_base::units::Weight;
use folkmoot_engine::scenario::{Problems, Scenario};

/// Returns the keys of a scenario's vote that bear on the count.
pub(crate) fn keys_of_scenario(
    name: &str,
    scenario: &Scenario,
    wanted: Option<&str>,
) -> Result<Keys, Problems> {
    let stages =
        scenario.kinds.iter().flat_map(|kind| kind.route.iter().map(move |stage| (kind, stage)));
    let votes: Vec<(String, &Vote)> = stages
        .filter_map(|(kind, stage)| match &stage.mechanism {
            Mechanism::Vote(vote) => Some((format!("{}.{}", kind.name, stage.name), vote)),
            _ => None,
        })
        .collect();

    let is_wanted = |path: &str| {
        wanted.is_none_or(|wanted| path == wanted || path.split('.').next() == Some(wanted))
    };
    let [(path, vote)] = votes.iter().filter(|(path, _)| is_wanted(path)).collect::<Vec<_>>()[..]
    else {
        let all = votes.iter().map(|(path, _)| format!("`{path}`")).collect::<Vec<_>>().join(", ");
        let hint = if votes.is_empty() {
            HINT.to_owned()
        } else {
            format!("choose one with `--stage`: {all}")
        };
        let n_found = votes.iter().filter(|(path, _)| is_wanted(path)).count();
        return Err(invalid(name, "one stage with a `vote`", &n_found.to_string(), &hint));
    };

    let unsupported = [
        ("weight.mixed", matches!(vote.weight, Basis::Mixed(_))),
        ("delegation", vote.delegation.is_some()),
        ("veto", vote.veto.is_some()),
        ("confirm", vote.confirm.is_some()),
        ("casting_vote", vote.casting_vote.is_some()),
    ];
    if let Some((key, _)) = unsupported.into_iter().find(|(_, is_used)| *is_used) {
        let hint = "a record does not show what that would do: remove it for the recount";
        return Err(invalid(
            name,
            "a vote that follows from its ballots",
            &format!("`{key}` in `{path}`"),
            hint,
        ));
    }

    // The scenario counts tokens in a unit of its own.
    let in_votes = |weight: Weight| match vote.weight {
        Basis::Tokens => Amount::from_votes(weight.0 as f64 / scenario.per_token).to_weight(),
        _ => weight,
    };

    Ok(Keys {
        weight: Some(if vote.weight == Basis::PerSeat {
            Weighing::PerSeat
        } else {
            Weighing::Recorded
        }),
        curve: Some(vote.curve),
        cap: vote.cap,
        quorum: Some(with_amount(vote.quorum, in_votes)),
        rounding: Some(vote.rounding),
        approval: vote.approval,
        // As in the engine.
        quorum_on: Some(Weights::Adjusted),
        majority: Some(with_margin(vote.majority, in_votes)),
        ..Keys::default()
    })
}
