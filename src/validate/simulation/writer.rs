//! Generates scenarios from a test vector's inputs.
//!
//! Every member judges a proposal of merit `h` with context 1/2 and an independent error, as `(h +
//! e) / 2` with `e` standard normal. So a member who objects below `-theta` does so with
//! probability `Phi(-2 theta - h)`, and a voter says yes with probability `Phi(h)`.

use super::Plan;
use folkmoot_base::math;
use std::slice;

/// The `vigilance` settings that make members behave as the closed forms assume. Members take no
/// closer look, suspect no one, share no information, err independently and do not react.
const NEUTRAL_BEHAVIOUR: &str = "vigilance = { materiality = 1, suspicion = 0, candour = 0, shared_error = 0, reaction = 0, listening = 0, second_look = 0, signs_within = \"100 years\" }";

/// The number of days during which the counted proposals are submitted.
pub(super) const SUBMISSION_DAYS: u32 = 200;

/// A stream of identical proposals from an outsider, which do not move the organisation's course.
pub(super) struct ProposalStream {
    pub seed: u64,
    pub days: u32,
    /// Length of a tick.
    pub tick: &'static str,
    /// Proposals a day.
    pub rate: f64,
    pub merit: f64,
}

impl ProposalStream {
    /// Creates a stream with ticks of one day and half a proposal per day.
    pub(crate) fn daily(plan: Plan, days: u32, merit: f64) -> ProposalStream {
        ProposalStream { seed: plan.seed, days, tick: "1 day", rate: 0.5, merit }
    }

    /// Returns the text of a scenario with this stream, followed by the TOML in `rest`.
    pub(crate) fn with(&self, rest: &str) -> String {
        let ProposalStream { seed, days, tick, rate, merit } = self;
        format!(
            r#"
schema = 1
question = "Does the engine agree with the closed form?"
{NEUTRAL_BEHAVIOUR}
exit = {{ takes = "nothing", lock_up = "10_080 days" }}
horizon = "{days} days"
tick = "{tick}"
report_every = "{days} days"
seed = {seed}
[space]
course = [0, 0]
purpose_drift = 0
step_share = 0
step_noise = 0
[value]
reference_cost = 1
alarm = 1
[people.outsiders]
archetype = "community_member"
count = 1
seats = ["outside"]
[bodies.outside]
kind = "community"
[proposals.stream]
body = "outside"
kind = "operational"
arrivals = "{rate} per day"
size = 1
merit = {merit}
risk = 0
selective = false
"#
        ) + rest
    }
}

/// A member of a generated body: the voting weight, the proposals read per day, and the objection
/// threshold.
pub(super) struct Member {
    pub tokens: u64,
    pub attention: f64,
    pub theta: f64,
}

/// Returns the TOML for a body whose members judge by merit alone, each with an independent error.
pub(super) fn uniform_body_toml(name: &str, members: &[Member]) -> String {
    group_table_toml(&format!("of_{name}"), name, members, 0.0) + &body_table_toml(name)
}

/// Returns the TOML for a body whose members each have the bias in `inclined`, in units of merit.
/// Unless all biases are equal, each member gets a separate group.
pub(super) fn mixed_body_toml(name: &str, members: &[Member], inclined: &[f64]) -> String {
    let alike = inclined.array_windows().all(|[one, next]| (one - next).abs() < 1e-12);
    let groups: String = match inclined.first() {
        Some(inclined) if alike => {
            group_table_toml(&format!("of_{name}"), name, members, *inclined)
        }
        _ => {
            let each = members.iter().zip(inclined).enumerate();
            each.map(|(idx, (member, inclined))| {
                group_table_toml(
                    &format!("of_{name}_{idx}"),
                    name,
                    slice::from_ref(member),
                    *inclined,
                )
            })
            .collect()
        }
    };
    groups + &body_table_toml(name)
}

/// Returns the TOML for one stage of the proposals' route, with the lines in `keys`.
pub(super) fn stage_toml(keys: &str) -> String {
    format!("\n[[decisions.operational.route]]\n{keys}\n")
}

pub(super) fn body_table_toml(name: &str) -> String {
    format!("[bodies.{name}]\nkind = \"community\"\n")
}

pub(super) fn group_table_toml(
    group: &str,
    body: &str,
    members: &[Member],
    inclined: f64,
) -> String {
    let rows = members.iter().enumerate().map(|(idx, member)| {
        let Member { tokens, attention, theta } = member;
        format!(
            "{{ name = \"m{idx}\", tokens = {tokens}, attention = {attention}, theta = {theta} }}"
        )
    });

    format!(
        r#"
[people.{group}]
archetype = "domain_expert"
diligence = 0
seats = ["{body}"]
own_benefit = {}
benefits_from = "everything"
context = 0.5
alpha = 0
rho = 0
stake = 0
trust = 0
alone = true
ideal_spread = 0
members = [{}]
"#,
        0.5 * inclined,
        rows.collect::<Vec<String>>().join(", ")
    )
}

/// A reading rate, in proposals per day, at which a member reads everything at once.
pub(super) const UNLIMITED_ATTENTION: f64 = 1_000.0;
/// A merit so far from zero that no error of judgment outweighs it.
pub(super) const EXTREME_MERIT: f64 = 50.0;

/// Returns the threshold `theta` at which a member objects to a proposal of merit `h` with
/// probability `objects`.
pub(super) fn objection_threshold(objects: f64, h: f64) -> f64 {
    if objects <= 0.0 {
        EXTREME_MERIT
    } else if objects >= 1.0 {
        -EXTREME_MERIT
    } else {
        -0.5 * (math::normal_quantile(objects) + h)
    }
}

/// Returns the merit at which a voter says yes with probability `says_yes`.
pub(super) fn merit_for_yes_chance(says_yes: f64) -> f64 {
    if says_yes <= 0.0 {
        -EXTREME_MERIT
    } else if says_yes >= 1.0 {
        EXTREME_MERIT
    } else {
        math::normal_quantile(says_yes)
    }
}

/// Returns the reading rate per day at which a member votes within a week with probability `votes`.
pub(super) fn attention_for_turnout(votes: f64) -> f64 {
    if votes >= 1.0 { UNLIMITED_ATTENTION } else { -math::ln_1p(-votes) / 7.0 }
}
