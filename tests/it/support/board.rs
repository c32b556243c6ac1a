//! The smallest organisation that decides: one stream of proposals, and a board that holds tokens.

/// People who look at nothing more closely, suspect nobody, neither tell nor ask, err each for
/// itself and do not react: closed forms take them so.
pub const NEUTRAL: &str = "vigilance = { materiality = 1, suspicion = 0, candour = 0, shared_error = 0, reaction = 0, second_look = 0 }";

/// Nobody leaves.
pub const NOBODY_LEAVES: &str = r#"exit = { takes = "nothing", lock_up = "10_080 days" }"#;

/// A board that is asked about everything; nothing couples one proposal to the next.
pub fn board(people: &str, stage: &str, more: &str) -> String {
    format!(
        r#"
schema = 1
question = "A relation"
{NEUTRAL}
horizon = "600 days"
report_every = "600 days"
[space]
course = [0, 0]
purpose_drift = 0
step_share = 0
step_noise = 0
[value]
reference_cost = 1
trust_rate = 0
alarm = 1
[people.proposers]
archetype = "community_member"
count = 1
seats = ["outside"]
[bodies.outside]
kind = "community"
[bodies.board]
kind = "council"
[proposals.stream]
body = "outside"
kind = "operational"
arrivals = "0.5 per day"
size = 1
selective = false
[[decisions.operational.route]]
{stage}
{people}
{more}
"#
    )
}

/// A group of the board with its tokens, one number a member.
pub fn group(name: &str, tokens: &[u32], traits: &str) -> String {
    let member =
        |(idx, tokens): (usize, &u32)| format!("{{ name = \"{name} {idx}\", tokens = {tokens} }}");
    let members: Vec<String> = tokens.iter().enumerate().map(member).collect();
    let members = members.join(", ");
    format!(
        "[people.{name}]\narchetype = \"domain_expert\"\nseats = [\"board\"]\nalone = true\ndiligence = 0\nmembers = [{members}]\n{traits}\n"
    )
}

/// A vote by tokens.
pub fn vote(words: &str) -> String {
    format!(r#"vote = {{ body = "board", period = "6 days", weight = "tokens", {words} }}"#)
}

/// A veto by tokens.
pub fn veto(words: &str) -> String {
    format!(
        r#"optimistic = {{ body = "board", window = "6 days", weight = "tokens", judged_by = "nobody", {words} }}"#
    )
}

/// People who look at some of it and object to some of that.
pub const READERS: &str = "attention = 0.2\ntheta = 0.1";
