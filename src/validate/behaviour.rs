//! Validates behavioural equilibria and dynamics: volunteers, cascades, opinions, bribes, runs.

use super::VectorError;
use super::exact_numbers::{Signed, long};
use super::input::Input;
use super::kind::Kind;
use folkmoot_base::power::{self, Fraction};
use folkmoot_base::theory::{bank, bribes, cascade, influence, opinions, volunteers};
use folkmoot_base::units::{Ratio, common_measure};
use num_bigint::{BigInt, BigUint};
use serde_json::{Value, json};

pub(super) const VECTOR_KINDS: &[Kind] = &[
    Kind::theory("behaviour.volunteer_dilemma", volunteer_dilemma),
    Kind::theory("behaviour.threshold_volunteer", threshold_volunteer),
    Kind::theory("behaviour.inspection_game", inspection_game),
    Kind::theory("behaviour.granovetter", granovetter_cascade),
    Kind::theory("behaviour.granovetter_normal", granovetter_normal),
    Kind::theory("opinion.degroot", degroot_consensus),
    Kind::theory("opinion.hegselmann_krause", hegselmann_krause),
    Kind::theory("bribery.groseclose_snyder", groseclose_snyder_bribes),
    Kind::theory("bribery.pivotal_contract", pivotal_bribe_contract),
    Kind::rule("capture.minimum_stake", minimum_attack_stake),
    Kind::theory("voting.concave_power_share", concave_power_share),
    Kind::theory("voting.minority_threshold", minority_threshold),
    Kind::theory("voting.sybil_gain", sybil_gain),
    Kind::theory("exit.diamond_dybvig", diamond_dybvig_bank_run),
    Kind::theory("delegation.star_harm", star_delegation_harm),
];

fn volunteer_dilemma(given: &Input) -> Result<Value, VectorError> {
    let found =
        volunteers::volunteers(given.get("n")?.count()?, given.get("cost_over_benefit")?.real()?);
    Ok(json!({ "p_volunteer": found.each, "p_nobody": found.nobody }))
}

fn threshold_volunteer(given: &Input) -> Result<Value, VectorError> {
    let n = given.get("n")?.count()?;
    let needed = given.get("needed")?;
    let k = needed.count()?;
    needed.require(
        (1..=n).contains(&k),
        "at least one and at most all",
        "otherwise no member is ever pivotal",
    )?;
    let found = volunteers::threshold_volunteers(n, k, given.get("cost_over_benefit")?.real()?);
    Ok(json!({
        "interior_equilibria": found.each,
        "p_threshold_met": found.enough,
        "max_pivot_probability": found.max_pivot,
    }))
}

fn inspection_game(given: &Input) -> Result<Value, VectorError> {
    let real = |key: &str| given.get(key)?.real();
    let found = volunteers::inspection(real("c")?, real("b")?, real("g")?, real("P")?);
    Ok(json!({ "p_cheat": found.cheats, "p_inspect": found.inspects }))
}

fn granovetter_cascade(given: &Input) -> Result<Value, VectorError> {
    Ok(json!({ "final": cascade::joined(&given.get("thresholds")?.wholes()?) }))
}

/// Computes Granovetter's cascade for normally distributed thresholds. Thresholds are shares; if
/// the mean is above 1, inputs and outputs are in percent.
fn granovetter_normal(given: &Input) -> Result<Value, VectorError> {
    let mean = given.get("mean")?;
    let value = mean.real()?;
    let sds = given.get("sds")?.each(Input::real)?;
    let whole = if value > 1.0 { 100.0 } else { 1.0 };
    mean.require(
        value > 0.0 && value < whole,
        "a mean strictly between 0 % and 100 %",
        "25 % is 0.25, or 25",
    )?;
    let fixed: Vec<f64> =
        sds.iter().map(|sd| whole * cascade::joined_share(value / whole, sd / whole)).collect();
    Ok(json!({ "critical_sd": whole * cascade::critical_sd(value / whole), "fixed_points": fixed }))
}

fn degroot_consensus(given: &Input) -> Result<Value, VectorError> {
    let trust = given.get("T")?;
    let share = |entry: &Input| {
        entry.exact().map(|share| Fraction { num: share.num.into(), den: share.den.into() })
    };
    let rows = trust.each(|row| row.each(share))?;
    let hint =
        "each member's weights must sum to 1, and some member must eventually influence all others";
    let found = influence::influence(&rows).ok_or_else(|| {
        trust.refused("a square matrix with rows that sum to 1 and a unique limit", hint)
    })?;

    let first = given.get("x0")?;
    let opinions = first.each(Input::real)?;
    first.require(
        opinions.len() == found.len(),
        "one opinion for each row",
        "give as many opinions as the matrix has rows",
    )?;

    let consensus: f64 =
        found.iter().zip(&opinions).map(|(share, opinion)| share.value() * opinion).sum();
    Ok(
        json!({ "influence": found.iter().map(Fraction::to_string).collect::<Vec<String>>(), "consensus": consensus }),
    )
}

fn hegselmann_krause(given: &Input) -> Result<Value, VectorError> {
    const MAX_OPINION_STEPS: usize = 100_000;

    let update = given.get("update")?;
    let is_synchronous = update.text()?.starts_with("synchronous");
    update.require(
        is_synchronous,
        "a synchronous update",
        "all members must update at the same time",
    )?;

    let first = given.get("x0")?.each(Input::signed)?;
    let confidence = given.get("confidence")?;
    let reach = confidence.signed()?;
    confidence.require(!reach.negative, "a number of at least 0", "this input is a distance")?;

    // Scale all numbers to their least common denominator.
    let unit = first.iter().map(|opinion| opinion.den).chain([reach.den]).fold(
        BigUint::from(1_u8),
        |unit, den| {
            let den = BigUint::from(den);
            &unit * &den / common_measure([&unit, &den].into_iter())
        },
    );
    let unit = BigInt::from(unit);
    let scaled = |number: &Signed| {
        let size = BigInt::from(number.num) * (&unit / number.den);
        if number.negative { -size } else { size }
    };
    let opinions: Vec<BigInt> = first.iter().map(scaled).collect();

    let ended = opinions::bounded_confidence(&opinions, &scaled(&reach), &unit, MAX_OPINION_STEPS);
    let ended = ended
        .ok_or_else(|| given.refused("opinions that converge", "the limit is 100 000 steps"))?;
    Ok(
        json!({ "cluster_sizes": ended.sizes, "cluster_positions": ended.positions, "steps_until_fixed": ended.steps }),
    )
}

fn read_odd_count(n: &Input) -> Result<u32, VectorError> {
    let voters = n.count()?;
    if voters % 2 == 1 {
        Ok(voters)
    } else {
        Err(n.refused("an odd number", "ties are not defined for this formula"))
    }
}

fn groseclose_snyder_bribes(given: &Input) -> Result<Value, VectorError> {
    let n = read_odd_count(&given.get("n")?)?;
    let found = bribes::supermajority(
        n,
        given.get("rival_budget")?.real()?,
        given.get("intensity")?.real()?,
    );
    Ok(
        json!({ "min_total_bribe": found.cost, "coalition": found.members, "minimal_winning_cost": found.bare_cost }),
    )
}

fn pivotal_bribe_contract(given: &Input) -> Result<Value, VectorError> {
    let n = read_odd_count(&given.get("n")?)?;
    let found = bribes::pivotal_contract(n, given.get("theta")?.real()?, given.get("eps")?.real()?);
    Ok(json!({
        "naive_cost": found.naive,
        "pivotal_contract_equilibrium_cost": found.paid,
        "promised_if_pivotal": found.promised,
        "votes_for_in_equilibrium": found.votes,
    }))
}

/// The attack whose minimum stake a vector asks for.
#[derive(Clone, Copy)]
enum ControlAttack {
    Carry,
    SlipThrough,
    Block,
}

fn minimum_attack_stake(given: &Input) -> Result<Value, VectorError> {
    let attacks = [
        ("active_for_quorum", ControlAttack::Carry),
        ("optimistic", ControlAttack::SlipThrough),
        ("optimistic_block", ControlAttack::Block),
    ];

    // A file may state the whole setting, whichever attack it asks about.
    let tokens = |key: &str| given.optional(key, Input::tokens);
    let ratio = given
        .optional("min_veto_ratio_ppm", Input::whole)?
        .map(|num| Ratio { num, den: 1_000_000 });
    let quorum = tokens("quorum")?;
    let against = tokens("honest_against")?;
    let honest = tokens("honest_veto_power")?;
    let threshold = tokens("total")?.zip(ratio).map(|(total, ratio)| ratio.ceil_of_tokens(total));

    let rule = given.get("rule")?;
    let reported = match rule.word(&attacks)? {
        ControlAttack::Carry => quorum
            .zip(against)
            // One more than is cast against, and enough for a quorum that only votes in favour
            // fill.
            .map(|(quorum, against)| json!({ "attacker_for_needed": long(quorum.max(against + 1)) })),
        // The attacker needs no stake if the honest holders cannot reach the veto threshold. If
        // they can, no stake helps, because no weight counts against a veto.
        ControlAttack::SlipThrough => threshold.zip(honest).map(|(threshold, honest)| {
            json!({ "veto_threshold": long(threshold), "attacker_power_needed": (honest < threshold).then_some(0) })
        }),
        ControlAttack::Block => threshold
            .map(|threshold| json!({ "veto_threshold": long(threshold), "power_to_block_everything": long(threshold) })),
    };

    let needs = "`quorum` and `honest_against` for an active vote, else `total`, `min_veto_ratio_ppm` and `honest_veto_power`";
    reported.ok_or_else(|| rule.refused(needs, "add what the rule needs"))
}

fn concave_power_share(given: &Input) -> Result<Value, VectorError> {
    let real = |key: &str| given.get(key)?.real();
    let share = bribes::power_share(
        given.get("high_fraction")?.probability()?,
        real("budget_ratio")?,
        real("alpha")?,
    );
    Ok(json!({ "high_group_share": share }))
}

fn minority_threshold(given: &Input) -> Result<Value, VectorError> {
    let real = |key: &str| given.get(key)?.real();
    Ok(json!({ "threshold": bribes::minority_threshold(real("options_split")?, real("alpha")?) }))
}

fn sybil_gain(given: &Input) -> Result<Value, VectorError> {
    let real = |key: &str| given.get(key)?.real();
    Ok(json!({ "gain": bribes::gain_from_splitting(real("wallets")?, real("alpha")?) }))
}

fn diamond_dybvig_bank_run(given: &Input) -> Result<Value, VectorError> {
    let real = |key: &str| given.get(key)?.real();
    let found = bank::contract(
        given.get("early_fraction")?.probability()?,
        real("R")?,
        real("crra_gamma")?,
    );
    Ok(json!({
        "c1": found.early,
        "c2": found.late,
        "run_equilibrium": found.tips_at.is_some(),
        "run_tipping_fraction": found.tips_at,
    }))
}

fn star_delegation_harm(given: &Input) -> Result<Value, VectorError> {
    let leaves = given.get("leaves")?.small_count()?;
    let centre = given.get("p_center")?.probability()?;
    let mut voters = vec![given.get("p_leaf")?.probability()?; leaves];
    voters.push(centre);
    Ok(json!({ "p_direct": power::majority_correct(&voters), "p_delegated": centre }))
}
