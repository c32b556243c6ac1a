//! Validates Lido's dual governance.

use super::VectorError;
use super::input::Input;
use super::kind::Kind;
use folkmoot_base::rules::dual_governance::machine::Machine;
use folkmoot_base::rules::dual_governance::{Config, WHOLE};
use serde_json::{Value, json};

pub(super) const VECTOR_KINDS: &[Kind] = &[
    Kind::rule("dual_governance.dynamic_timelock", dynamic_timelock),
    Kind::rule("dual_governance.withdraw_delay", withdraw_delay),
    Kind::rule("dual_governance.trace", replay_trace),
    Kind::rule("dual_governance.bounds", duration_bounds),
];

fn read_lido_config(given: &Input) -> Result<Config, VectorError> {
    let config = given.get("config")?;
    let seconds = |key: &str| config.get(key)?.whole();
    // The rage quit's extension period affects none of the outputs.
    seconds("extension_s")?;
    let seal = |key: &str| Ok(config.get(key)?.exact()?.floor_of(WHOLE));
    let read = Config {
        first_seal: seal("first_seal")?,
        second_seal: seal("second_seal")?,
        min_duration: seconds("min_duration_s")?,
        max_duration: seconds("max_duration_s")?,
        min_active: seconds("min_active_s")?,
        deactivation: seconds("deactivation_max_s")?,
        cooldown: seconds("cooldown_s")?,
        withdraw_min: seconds("withdraw_min_s")?,
        withdraw_max: seconds("withdraw_max_s")?,
        withdraw_growth: seconds("withdraw_growth_s")?,
        proposal_min_timelock: seconds("proposal_min_timelock_s")?,
    };
    let is_ordered = read.first_seal < read.second_seal && read.min_duration < read.max_duration;
    let expected = "a first seal below the second, and a minimum duration below the maximum";
    config.require(is_ordered, expected, "the contract rejects such a configuration")?;
    Ok(read)
}

fn dynamic_timelock(given: &Input) -> Result<Value, VectorError> {
    Ok(
        json!({ "duration_s": read_lido_config(given)?.timelock(given.get("support_e18")?.whole()?) }),
    )
}

fn withdraw_delay(given: &Input) -> Result<Value, VectorError> {
    Ok(
        json!({ "delay_s": read_lido_config(given)?.withdraw_delay(given.get("rage_quit_round")?.whole()?) }),
    )
}

fn replay_trace(given: &Input) -> Result<Value, VectorError> {
    // `semantics` is prose for the reader: one transition per step, strict comparisons of time.
    given.find("semantics");
    let mut machine = Machine::new(read_lido_config(given)?);
    let mut states = Vec::new();
    for step in given.get("steps")?.list()? {
        let now = step.get("t")?.whole()?;
        let all_out = step.optional("rage_quit_finalized", Input::boolean)?.unwrap_or(false);
        machine.step(now, step.get("support_e18")?.whole()?, all_out);
        states.push(json!({
            "t": now,
            "state": machine.state(),
            "can_submit": machine.may_submit(),
            "rage_quit_round": machine.round(),
            "withdraw_delay_s": machine.withdraw_delay(),
        }));
    }
    Ok(json!({ "states": states }))
}

/// Computes the shortest and the longest delay of a proposal if there is no rage quit. Each strict
/// comparison of time adds a second.
///
/// # Source
/// Runtime Verification, design review of lidofinance/dual-governance, parts 1 and 2.
fn duration_bounds(given: &Input) -> Result<Value, VectorError> {
    let config = read_lido_config(given)?;
    let undisturbed = config.proposal_min_timelock + 1;
    let cooldown = config.cooldown + 1;
    let shortest = config.min_active + config.deactivation + 2;
    let longest = config.timelock(given.get("max_support_e18")?.whole()?) + shortest;
    Ok(json!({
        "veto_signalling_min_s": shortest,
        "veto_signalling_max_s": longest,
        "cooldown_s": cooldown,
        "normal_undisturbed_exec_s": undisturbed,
        "submitted_normal_disturbed_min_s": undisturbed.max(shortest),
        "submitted_normal_disturbed_max_s": config.proposal_min_timelock + longest,
        "submitted_signalling_min_s": undisturbed.max(config.deactivation + 1 + cooldown),
        "submitted_signalling_max_s": undisturbed.max(longest + cooldown),
    }))
}
