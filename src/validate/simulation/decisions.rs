//! Validation runs of decisions: how often they pass, and after how long.

use super::writer::{
    EXTREME_MERIT, Member, ProposalStream, SUBMISSION_DAYS, UNLIMITED_ATTENTION,
    attention_for_turnout, merit_for_yes_chance, mixed_body_toml, objection_threshold, stage_toml,
    uniform_body_toml,
};
use super::{DecisionStats, Observations, Plan, mean_of, run_and_count, whole_days};
use crate::VectorError;
use crate::input::Input;
use folkmoot_base::math;
use serde_json::Value;

/// Simulates an optimistic review in which each member objects with a probability of their own.
pub(crate) fn optimistic(given: &Input, answer: &Value, plan: Plan) -> Observations {
    let weights = given.get("weights")?.wholes()?;
    let chances = given.get("p_veto")?.each(Input::probability)?;
    let ppm = given.get("min_veto_ratio_ppm")?.whole()?;
    let Some(window) = whole_days(given.get("window")?.amount()?) else { return Ok(None) };
    if ppm == 0 || ppm > 1_000_000 || weights.iter().sum::<u64>() == 0 {
        return Ok(None);
    }

    let member = |(&tokens, &objects): (&u64, &f64)| Member {
        tokens,
        attention: UNLIMITED_ATTENTION,
        theta: objection_threshold(objects, 0.0),
    };
    let members: Vec<Member> = weights.iter().zip(&chances).map(member).collect();
    let percent = format!("{}.{:04}%", ppm / 10_000, ppm % 10_000);
    let route = stage_toml(&format!(
        r#"optimistic = {{ body = "board", window = "{window} days", weight = "tokens", objections = {{ weight = "{percent}" }}, bites = "at_end", judged_by = "nobody" }}"#
    ));

    let seen = run_and_count(
        given,
        &ProposalStream::daily(plan, SUBMISSION_DAYS + window, 0.0)
            .with(&(uniform_body_toml("board", &members) + &route)),
        window,
        plan,
    )?;
    Ok(Some(vec![
        seen.rate(answer, "p_pass", seen.n_passed),
        mean_of(answer, "latency_if_passed", &seen.latencies),
    ]))
}

/// Simulates one-week votes in which each voter says yes with the probability in `says_yes`.
/// `quorum` is a TOML value.
fn simulate_vote(
    given: &Input,
    says_yes: &[f64],
    quorum: &str,
    plan: Plan,
) -> Result<DecisionStats, VectorError> {
    let weights = given.get("weights")?.wholes()?;
    let turnout = given.get("turnout")?.each(Input::probability)?;
    let member = |(&tokens, &votes): (&u64, &f64)| Member {
        tokens,
        attention: attention_for_turnout(votes),
        theta: 0.0,
    };
    let members: Vec<Member> = weights.iter().zip(&turnout).map(member).collect();
    let inclined: Vec<f64> = says_yes.iter().map(|chance| merit_for_yes_chance(*chance)).collect();

    let voters = mixed_body_toml("voters", &members, &inclined);
    let route = stage_toml(&format!(
        r#"vote = {{ body = "voters", period = "7 days", weight = "tokens", quorum = {quorum}, majority = "half" }}"#
    ));

    run_and_count(
        given,
        &ProposalStream::daily(plan, SUBMISSION_DAYS + 7, 0.0).with(&(voters + &route)),
        7,
        plan,
    )
}

/// Simulates a vote three times: with no quorum, a quorum of votes in favour, and a participation
/// quorum.
pub(crate) fn active(given: &Input, answer: &Value, plan: Plan) -> Observations {
    let weights = given.get("weights")?.wholes()?;
    let yes = given.get("p_yes")?.each(Input::probability)?;
    let share = given.get("quorum_fraction")?.exact()?;
    let total = weights.iter().sum();
    let floor = share.floor_of(total);
    let ceil = share.ceil_of(total);
    if yes.is_empty() || yes.len() > 60 || total == 0 || ceil > total {
        return Ok(None);
    }

    let quorums = [
        ("p_pass_no_quorum", "\"none\"".to_owned()),
        ("p_pass_for_quorum", format!("{{ for_weight = {floor} }}")),
        ("p_pass_participation_quorum", format!("{{ participation_weight = {ceil} }}")),
    ];
    let mut observed = Vec::new();
    for (key, quorum) in quorums {
        let seen = simulate_vote(given, &yes, &quorum, plan)?;
        observed.push(seen.rate(answer, key, seen.n_passed));
    }
    Ok(Some(observed))
}

/// Simulates how often a participation quorum is met, as a vote in which every ballot is a yes.
pub(crate) fn quorum(given: &Input, answer: &Value, plan: Plan) -> Observations {
    let needed = given.get("quorum")?.whole()?;
    // A quorum of zero is met without ballots, but a vote without ballots does not pass.
    if needed == 0 || given.get("weights")?.wholes()?.iter().sum::<u64>() == 0 {
        return Ok(None);
    }
    let everybody = vec![1.0; given.get("weights")?.wholes()?.len()];
    let seen =
        simulate_vote(given, &everybody, &format!("{{ participation_weight = {needed} }}"), plan)?;
    Ok(Some(vec![seen.rate(answer, "p_quorum", seen.n_passed)]))
}

/// Simulates how often a majority is right in a jury of equally competent members who all vote.
pub(crate) fn jury(given: &Input, answer: &Value, plan: Plan) -> Observations {
    let n = given.get("n")?.count()?;
    let right = given.get("p")?.probability()?;
    if n == 0 || n > 200 {
        return Ok(None);
    }
    let members: Vec<Member> =
        (0..n).map(|_| Member { tokens: 1, attention: UNLIMITED_ATTENTION, theta: 0.0 }).collect();
    let route = stage_toml(
        r#"vote = { body = "jury", period = "2 days", quorum = "none", majority = "half" }"#,
    );
    let seen = run_and_count(
        given,
        &ProposalStream::daily(plan, SUBMISSION_DAYS + 2, merit_for_yes_chance(right))
            .with(&(uniform_body_toml("jury", &members) + &route)),
        2,
        plan,
    )?;
    Ok(Some(vec![seen.rate(answer, "p_majority_correct", seen.n_passed)]))
}

/// Simulates a review after which a blocked proposal goes to a second body or is resubmitted.
pub(crate) fn escalated(given: &Input, answer: &Value, plan: Plan) -> Observations {
    let window = given.get("window")?.amount()?;
    let second = given.get("second_stage")?.amount()?;
    let passes = given.optional("p_second_pass", Input::probability)?;
    let Some((window, second)) = whole_days(window).zip(whole_days(second)) else {
        return Ok(None);
    };
    match (given.get("mode")?.text()?, passes) {
        ("convert", Some(passes)) => {
            simulate_escalation(given, answer, plan, window, second, passes)
        }
        ("resubmit", _) => simulate_resubmission(given, answer, plan, window, second),
        _ => Ok(None),
    }
}

/// Simulates a review after which a blocked proposal is revised and resubmitted.
///
/// There is one meeting in every window, and a member who always objects attends it with the
/// probability of a veto. The proposals at one meeting share its attendance, so the independent
/// observations are runs.
fn simulate_resubmission(
    given: &Input,
    answer: &Value,
    plan: Plan,
    window: u32,
    second: u32,
) -> Observations {
    let veto = given.get("p_veto")?.probability()?;
    // Allow enough attempts that fewer than one proposal in a million is still blocked.
    let Some(tries) = (1..=40).find(|tries| math::pow(veto, f64::from(*tries)) < 1e-6) else {
        return Ok(None);
    };
    let longest = tries * (window + second);

    let route = format!(
        r#"
[[decisions.operational.route]]
name = "review"
at = "meeting"
optimistic = {{ body = "review", window = "{window} days", objections = {{ seats = 1 }}, bites = "at_end", judged_by = "nobody" }}
on_block = {{ revise = {{ at_most = 200, takes = "{second} days" }} }}
"#
    );
    let reviewer = uniform_body_toml(
        "review",
        &[Member { tokens: 1, attention: UNLIMITED_ATTENTION, theta: -EXTREME_MERIT }],
    );
    let meets = format!("meets = {{ every = \"{window} days\", attendance = {veto} }}\n");

    let stream = ProposalStream::daily(plan, SUBMISSION_DAYS + 2 * longest, 0.0);
    let seen = run_and_count(given, &stream.with(&(reviewer + &meets + &route)), longest, plan)?;

    Ok(Some(vec![
        seen.rate(answer, "p_pass", seen.n_passed),
        mean_of(answer, "mean_attempts", &seen.mean_attempts),
        mean_of(answer, "mean_latency", &seen.mean_latency),
    ]))
}

/// Simulates a review by one member, whose objection escalates the proposal to a vote by a second
/// member.
fn simulate_escalation(
    given: &Input,
    answer: &Value,
    plan: Plan,
    window: u32,
    second: u32,
    passes: f64,
) -> Observations {
    let h = merit_for_yes_chance(passes);
    let alone = |theta| [Member { tokens: 1, attention: UNLIMITED_ATTENTION, theta }];
    let route = format!(
        r#"
[[decisions.operational.route]]
name = "review"
optimistic = {{ body = "review", window = "{window} days", objections = {{ seats = 1 }}, bites = "at_end", judged_by = "nobody" }}
on_block = {{ escalate = "appeal" }}
[[decisions.operational.route]]
name = "appeal"
only = "escalated"
vote = {{ body = "court", period = "{second} days", quorum = "none", majority = "half" }}
"#
    );
    let bodies = uniform_body_toml(
        "review",
        &alone(objection_threshold(given.get("p_veto")?.probability()?, h)),
    ) + &uniform_body_toml("court", &alone(0.0));

    let longest = window + second + 1;
    let seen = run_and_count(
        given,
        &ProposalStream::daily(plan, SUBMISSION_DAYS + longest, h).with(&(bodies + &route)),
        longest,
        plan,
    )?;

    Ok(Some(vec![
        seen.rate(answer, "p_pass", seen.n_passed),
        seen.rate(answer, "p_escalated", seen.n_escalated),
        mean_of(answer, "mean_latency", &seen.latencies),
    ]))
}

/// Simulates reviewers who each read an independent sample of the open proposals. A proposal is
/// blocked if enough readers detect its flaw.
///
/// Each reviewer reads alone, at a rate that leaves a proposal unread with probability `1 -
/// capacity / open_items` in a window of one week.
pub(crate) fn bounded_attention(given: &Input, answer: &Value, plan: Plan) -> Observations {
    let count = |key: &str| given.get(key)?.count();
    let reviewers = count("reviewers")?;
    let capacity = count("capacity")?;
    let open = count("open_items")?;
    let detects = given.get("detect")?.probability()?;
    let needed = count("vetoes_needed")?;
    if reviewers == 0 || reviewers > 200 || needed == 0 || capacity == 0 || open == 0 {
        return Ok(None);
    }

    let reads = f64::from(capacity.min(open)) / f64::from(open);
    let member = || Member {
        tokens: 1,
        attention: attention_for_turnout(reads),
        theta: objection_threshold(detects, 0.0),
    };
    let members: Vec<Member> = (0..reviewers).map(|_| member()).collect();
    let route = stage_toml(&format!(
        r#"optimistic = {{ body = "reviewers", window = "7 days", objections = {{ seats = {needed} }}, bites = "at_end", judged_by = "nobody" }}"#
    ));

    let seen = run_and_count(
        given,
        &ProposalStream::daily(plan, SUBMISSION_DAYS + 7, 0.0)
            .with(&(uniform_body_toml("reviewers", &members) + &route)),
        7,
        plan,
    )?;
    Ok(Some(vec![
        seen.rate(answer, "p_unread", seen.n_unread),
        seen.rate(answer, "p_bad_passes", seen.n_passed),
    ]))
}

/// Simulates how often a randomly drawn panel has a captured majority, or any captured member.
/// Captured members always vote yes, and the others no.
pub(crate) fn sortition_panel(given: &Input, answer: &Value, plan: Plan) -> Observations {
    let count = |key: &str| given.get(key)?.count();
    let population = count("population")?;
    let captured = count("captured")?;
    let panel = count("panel")?;
    if panel == 0 || population > 500 || captured > population || panel > population {
        return Ok(None);
    }

    let sides =
        [("captured", captured, EXTREME_MERIT), ("honest", population - captured, -EXTREME_MERIT)];
    let people = sides.iter().filter(|(_, count, _)| *count > 0).map(|(name, count, taste)| {
        format!(
            r#"
[people.{name}]
archetype = "domain_expert"
diligence = 0
count = {count}
seats = ["panel"]
attention = {UNLIMITED_ATTENTION}
context = 1
rho = 0
stake = 0
own_benefit = {taste}
benefits_from = "everything"
"#
        )
    });
    let people: String = people.collect();
    let bodies =
        format!("{people}\n[bodies.panel]\nkind = \"council\"\ndrawn = {{ seats = {panel} }}");

    let rules = [
        (
            "p_majority_captured",
            "vote = { body = \"panel\", period = \"2 days\", quorum = \"none\", majority = \"half\" }",
        ),
        ("p_any_captured", "council = { body = \"panel\", approvals = 1 }"),
    ];

    let mut observed = Vec::new();
    for (key, rule) in rules {
        let seen = run_and_count(
            given,
            &ProposalStream::daily(plan, SUBMISSION_DAYS + 2, 0.0)
                .with(&(bodies.clone() + &stage_toml(rule))),
            2,
            plan,
        )?;
        observed.push(seen.rate(answer, key, seen.n_passed));
    }
    Ok(Some(observed))
}
