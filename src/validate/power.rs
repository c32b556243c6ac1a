//! Validates power, concentration and competence with the indices of [`folkmoot_base::power`].

use super::VectorError;
use super::compare::Loose;
use super::input::Input;
use super::kind::Kind;
use folkmoot_base::power::{
    self, Banzhaf, BigUint, Concentration, Estimate, Fraction, Game, Listed, Shapley, Tier, Tiered,
};
use serde_json::{Map, Value, json};

pub(super) const VECTOR_KINDS: &[Kind] = &[
    Kind::rule("power.weighted_game", weighted_game),
    Kind::rule("power.mwc_indices", minimal_winning_indices),
    Kind::rule("power.grouped_game", grouped_game),
    Kind::rule("power.double_majority", double_majority)
        .compared_loosely(&[("banzhaf_normalised_first", Loose::Beginning)]),
    Kind::rule("power.penrose", penrose_law),
    Kind::rule("inequality.metrics", inequality_measures),
    Kind::rule("jury.optimal_weights", optimal_weights),
];

const GAME_TOO_LARGE_HINT: &str =
    "fewer players, or more with equal weights: exact indices of this game would take too long";

fn point_estimates(estimates: &[Estimate]) -> Vec<f64> {
    estimates.iter().map(|estimate| estimate.value).collect()
}

fn optional_point_estimates(estimates: &Option<Vec<Estimate>>) -> Option<Vec<f64>> {
    estimates.as_deref().map(point_estimates)
}

/// Converts a count to JSON: a number if it fits into 64 bits, otherwise a string.
fn count_to_json(n: &BigUint) -> Value {
    u64::try_from(n).map_or_else(|_| json!(n.to_string()), |n| json!(n))
}

fn fraction_strings(fractions: &[Fraction]) -> Vec<String> {
    fractions.iter().map(Fraction::to_string).collect()
}

fn read_game(given: &Input) -> Result<Game, VectorError> {
    let weights = given.get("weights")?.votes()?;
    let quota = given.get("quota")?;
    Game::weighted(&weights, quota.tokens()?).map_err(|error| {
        quota.refused(
            "a quota that some coalition meets and the empty coalition does not",
            &error.to_string(),
        )
    })
}

fn weighted_game(given: &Input) -> Result<Value, VectorError> {
    let game = read_game(given)?;
    let too_large = || given.refused(GAME_TOO_LARGE_HINT, "`folkmoot power` samples such games");
    let banzhaf = Banzhaf::exact(&game).ok_or_else(too_large)?;
    let shapley = Shapley::exact(&game).ok_or_else(too_large)?;
    let counts = banzhaf.counts.as_ref().ok_or_else(too_large)?;
    Ok(json!({
        "winning_coalitions": count_to_json(&counts.winning),
        "banzhaf_swings": counts.swings.iter().map(count_to_json).collect::<Vec<_>>(),
        "banzhaf_normalised": optional_point_estimates(&banzhaf.normalised),
        "banzhaf_absolute": point_estimates(&banzhaf.absolute),
        "coleman_act": banzhaf.act.value,
        "coleman_prevent": optional_point_estimates(&banzhaf.prevent),
        "coleman_initiate": optional_point_estimates(&banzhaf.initiate),
        "shapley_shubik": point_estimates(&shapley.index),
        "shapley_shubik_exact": shapley.exact.as_deref().map(fraction_strings),
    }))
}

fn minimal_winning_indices(given: &Input) -> Result<Value, VectorError> {
    let minimal = Listed::of_game(&read_game(given)?).and_then(|listed| listed.minimal());
    let minimal = minimal.ok_or_else(|| {
        given.refused("at most 20 players", "minimal coalitions are listed one by one")
    })?;
    Ok(json!({
        "minimal_winning": minimal.n_minimal,
        "deegan_packel": fraction_strings(&minimal.deegan_packel),
        "holler": fraction_strings(&minimal.holler),
        "johnston": fraction_strings(&minimal.johnston),
    }))
}

fn grouped_game(given: &Input) -> Result<Value, VectorError> {
    let groups = given.get("groups")?.entries()?;
    let sizes: Vec<usize> = groups
        .iter()
        .map(|(_, size)| Ok(size.count()? as usize))
        .collect::<Result<_, VectorError>>()?;

    let ways = given.get("winning_if_any")?;
    let mut tiers = Vec::new();
    for way in ways.list()? {
        let mut quotas = vec![None; sizes.len()];
        for (name, heads) in way.entries()? {
            let group = groups.iter().position(|(group, _)| *group == name);
            quotas[group.ok_or_else(|| {
                heads.refused("a group listed in `groups`", "correct the name")
            })?] = Some(u64::from(heads.count()?)).filter(|heads| *heads > 0);
        }
        tiers.push(Tier { count: quotas.iter().flatten().count(), quotas });
    }

    let members: Vec<(usize, u64)> = sizes
        .iter()
        .enumerate()
        .flat_map(|(group, &size)| std::iter::repeat_n((group, 1), size))
        .collect();
    let game = Tiered::new(&members, &tiers).map_err(|error| {
        ways.refused(
            "rows that some coalition meets and the empty coalition does not",
            &error.to_string(),
        )
    })?;
    let (banzhaf, shapley) =
        game.counted().ok_or_else(|| given.refused(GAME_TOO_LARGE_HINT, "fewer groups"))?;

    let mut per_member = Map::new();
    let mut seat = 0;
    for ((name, _), members) in groups.iter().zip(sizes) {
        let of_first = |shares: &[Estimate]| if members > 0 { shares[seat].value } else { 0.0 };
        let member = json!({
            "banzhaf_normalised": banzhaf.normalised.as_deref().map(of_first),
            "banzhaf_absolute": of_first(&banzhaf.absolute),
            "shapley_shubik": of_first(&shapley.index),
        });
        per_member.insert((*name).to_owned(), member);
        seat += members;
    }

    Ok(json!({ "coleman_act": banzhaf.act.value, "per_member": per_member }))
}

fn double_majority(given: &Input) -> Result<Value, VectorError> {
    let populations = given.get("populations")?.wholes()?;
    let quota = given.get("population_share")?.exact()?.ceil_of(populations.iter().sum());
    let needed = given.get("states_needed")?.count()? as usize;
    let alone = given.optional("states_alone", Input::count)?.map(|heads| heads as usize);
    let game =
        Game::double_majority(&populations, needed, quota.into(), alone).map_err(|error| {
            given.refused(
                "a rule that some coalition meets and the empty coalition does not",
                &error.to_string(),
            )
        })?;
    let banzhaf = Banzhaf::exact(&game)
        .ok_or_else(|| given.refused(GAME_TOO_LARGE_HINT, "`folkmoot power` samples such games"))?;
    let shares = optional_point_estimates(&banzhaf.normalised);
    Ok(json!({
        "coleman_act": banzhaf.act.value,
        "banzhaf_normalised_last": shares.as_ref().and_then(|shares| shares.last()),
        "banzhaf_normalised_first": shares,
        "banzhaf_normalised": shares,
    }))
}

fn penrose_law(given: &Input) -> Result<Value, VectorError> {
    let n = given.get("n")?.whole()?;
    Ok(
        json!({ "pivot_probability": power::penrose_pivot(n), "approximation": power::penrose_approximation(n) }),
    )
}

fn inequality_measures(given: &Input) -> Result<Value, VectorError> {
    let values = given.get("values")?;
    let nothing = || {
        values
            .refused("at least one value above 0", "concentration is undefined if all values are 0")
    };
    // Only shares matter, so amounts that are too long for 64 bits are all cut by as many bits.
    let held = values.each(Input::tokens)?;
    let longest = held.iter().map(|amount| amount.bit_width()).max().unwrap_or(0);
    let held: Vec<u64> =
        held.iter().map(|amount| (amount >> longest.saturating_sub(64)) as u64).collect();
    let found = Concentration::of(held).ok_or_else(nothing)?;
    Ok(json!({
        "gini": found.gini,
        "hhi": found.hhi,
        "hhi_10000": 10_000.0 * found.hhi,
        "nakamoto_gt_half": found.nakamoto_half,
        "nakamoto_ge_51pct": found.nakamoto_51,
        "theil_t": found.theil_t,
        "effective_number": found.effective_number,
        "top1_share": found.top_share,
    }))
}

fn optimal_weights(given: &Input) -> Result<Value, VectorError> {
    let competence = given.get("competence")?.each(Input::probability)?;
    let weights = power::expert_weights(&competence);
    Ok(json!({
        "p_simple_majority": power::majority_correct(&competence),
        "p_weighted": power::weighted_correct(&competence, &weights),
        "p_best_expert": competence.iter().copied().reduce(f64::max),
        "weights": weights,
    }))
}
