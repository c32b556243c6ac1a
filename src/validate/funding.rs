//! Validates quadratic funding and conviction voting against closed forms.

use super::VectorError;
use super::input::{Input, Names};
use super::kind::Kind;
use folkmoot_base::theory::conviction::{self, Pool};
use folkmoot_base::theory::quadratic_funding::{self, Gifts};
use serde_json::{Value, json};

pub(super) const VECTOR_KINDS: &[Kind] = &[
    Kind::theory("qf.clr", quadratic_matching),
    Kind::theory("qf.pairwise", pairwise_matching),
    Kind::theory("qf.gitcoin_pairwise", gitcoin_matching),
    Kind::theory("conviction.value", conviction_value),
    Kind::theory("conviction.threshold", conviction_threshold),
    Kind::theory("conviction.time_to_pass", time_to_pass),
    Kind::theory("conviction.half_life", conviction_half_life),
    Kind::theory("conviction.min_stake_fraction", min_stake_fraction),
];

fn quadratic_matching(given: &Input) -> Result<Value, VectorError> {
    let projects = given.get("projects")?.each(|gifts| gifts.each(Input::amount))?;
    let round = quadratic_funding::plain(&projects, given.get("matching_pool")?.real()?);
    Ok(
        json!({ "ideal_funding": round.ideal, "uncapped_match": round.uncapped, "k": round.scale, "match": round.paid }),
    )
}

fn pairwise_matching(given: &Input) -> Result<Value, VectorError> {
    let mut givers = Names::default();
    let mut projects = Vec::new();
    for project in given.get("projects")?.list()? {
        let mut gifts = Gifts::new();
        for (name, gift) in project.entries()? {
            gifts.insert(givers.number(name), gift.amount()?);
        }
        projects.push(gifts);
    }
    Ok(json!({ "subsidy": quadratic_funding::pairwise(&projects, given.get("M")?.amount()?) }))
}

fn gitcoin_matching(given: &Input) -> Result<Value, VectorError> {
    let mut givers = Names::default();
    let mut grants = Vec::new();
    for grant in given.get("grants")?.list()? {
        let mut gifts = Gifts::new();
        for gift in grant.list()? {
            let [who, amount] = &gift.list()?[..] else {
                return Err(gift.refused("a donor and an amount", "write a list of two values"));
            };
            // Some files number givers, some name them.
            let who = who
                .text()
                .map(str::to_owned)
                .or_else(|_| who.whole().map(|number| number.to_string()))?;
            *gifts.entry(givers.number(&who)).or_default() += amount.amount()?;
        }
        grants.push(gifts);
    }

    let paid = quadratic_funding::gitcoin(
        &grants,
        given.get("threshold")?.amount()?,
        given.get("pool")?.amount()?,
    );
    Ok(json!({ "clr_amount": paid }))
}

/// Reads `alpha`, the share of conviction that remains after one block.
fn conviction_decay(given: &Input) -> Result<f64, VectorError> {
    let alpha = given.get("alpha")?;
    Some(alpha.probability()?).filter(|left| *left < 1.0).ok_or_else(|| {
        alpha.refused("a number from 0 to below 1", "at 1 conviction grows for ever")
    })
}

fn conviction_value(given: &Input) -> Result<Value, VectorError> {
    let amount = |key: &str| given.get(key)?.amount();
    Ok(
        json!({ "conviction": conviction::after(conviction_decay(given)?, amount("t")?, amount("y0")?, amount("stake")?) }),
    )
}

fn conviction_threshold(given: &Input) -> Result<Value, VectorError> {
    let amount = |key: &str| given.get(key)?.amount();
    let pool = Pool { alpha: conviction_decay(given)?, beta: amount("beta")?, rho: amount("rho")? };
    let least = amount("min_stake_pct")? * amount("supply")?;
    // Any request is too large for an empty pool.
    let share = amount("requested")? / amount("funds")?;
    Ok(json!({ "threshold": pool.threshold(share, amount("staked")?.max(least)) }))
}

fn time_to_pass(given: &Input) -> Result<Value, VectorError> {
    let amount = |key: &str| given.get(key)?.amount();
    let blocks = conviction::blocks_to(
        conviction_decay(given)?,
        amount("threshold")?,
        amount("y0")?,
        amount("stake")?,
    );
    Ok(json!({ "blocks": blocks }))
}

fn conviction_half_life(given: &Input) -> Result<Value, VectorError> {
    let blocks = conviction::half_life(conviction_decay(given)?);
    let days = blocks * given.get("block_seconds")?.amount()? / 86_400.0;
    Ok(json!({ "half_life_blocks": blocks, "half_life_days": days }))
}

fn min_stake_fraction(given: &Input) -> Result<Value, VectorError> {
    let amount = |key: &str| given.get(key)?.amount();
    let pool = Pool { alpha: 0.0, beta: amount("beta")?, rho: amount("rho")? };
    Ok(json!({ "min_fraction_of_active_stake": pool.least_share(amount("request_share")?) }))
}
