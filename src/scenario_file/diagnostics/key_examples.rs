//! The fallback hint for an error at a key: a valid example value, or else the key's meaning.

use crate::schema::{SCHEMA, ways};
use serde_json::Value;

/// A valid example value for each path pattern, in which `*` stands for any name.
pub const EXAMPLE_VALUES: &[(&str, &str)] = &[
    ("question", "\"Does a longer window protect us?\""),
    ("without", "\"decisions.operational.route.vote\""),
    ("horizon", "\"2 years\""),
    ("people.*.archetype", "\"domain_expert\""),
    ("people.*.count", "3"),
    ("people.*.seats", "[\"board\"]"),
    ("people.*.members", "[{ name = \"Ada\" }, { name = \"Bo\" }]"),
    ("people.*.tranches", "{ count = 3, every = \"90 days\" }"),
    ("people.*.dues", "{ amount = 60, every = \"1 month\" }"),
    ("people.*.dues.amount", "60"),
    ("people.*.dues.every", "\"1 month\""),
    ("people.*.ideal", "[0.5]"),
    ("people.*.trusts", "[{ to = \"partners\" }]"),
    ("bodies.*.kind", "\"council\""),
    ("bodies.*.meets", "{ every = \"30 days\" }"),
    ("bodies.*.meets.every", "\"30 days\""),
    ("starts_on", "\"1 April\""),
    ("bodies.*.meets.months", "[\"May\"]"),
    ("bodies.*.meets.special", "{ share = \"20%\", notice = \"10 days\" }"),
    ("bodies.*.meets.reconvene", "{ after = \"15 days\", quorum = \"0%\" }"),
    ("bodies.*.meets.reconvene.after", "\"15 days\""),
    ("decisions.*.windows", "{ months = [\"January\", \"July\"] }"),
    ("decisions.*.windows.months", "[\"January\", \"July\"]"),
    ("bodies.*.limit", "{ request = 30_000 }"),
    ("bodies.*.wallet", "{ amount = 1_000, every = \"90 days\" }"),
    ("bodies.*.wallet.amount", "1_000"),
    ("bodies.*.elected.confirmed", "{ body = \"board\", kind = \"operational\" }"),
    ("bodies.*.removal", "{ body = \"board\", kind = \"operational\" }"),
    ("bodies.*.complaints", "{ rate = \"1 per 10 years\" }"),
    ("bodies.*.complaints.rate", "\"1 per 10 years\""),
    ("bodies.*.ex_officio", "[\"partners\"]"),
    ("bodies.*.elected.weight", "\"contribution\""),
    ("bodies.*.elected.nomination", "2"),
    ("bodies.*.elected.ballot", "\"ranked\""),
    ("bodies.*.elected.per_group_at_most", "2"),
    ("bodies.*.removal.bars_for", "\"1 year\""),
    ("bodies.*.elected.diligence", "\"80%\""),
    ("bodies.*.elected.staggered", "2"),
    ("bodies.*.elected.by_election", "\"30 days\""),
    ("cells.*.members", "5"),
    ("cells.*.work", "{ arrivals = \"2 per month\", size = 5_000 }"),
    ("cells.*.work.arrivals", "\"2 per month\""),
    ("cells.*.work.size", "5_000"),
    ("cells.*.limit", "{ amount = 100_000, every = \"90 days\" }"),
    ("cells.*.wallet", "{ amount = 1_000, every = \"90 days\" }"),
    ("cells.*.wallet.amount", "1_000"),
    ("proposals.*.body", "\"board\""),
    ("proposals.*.kind", "\"operational\""),
    ("proposals.*.arrivals", "\"2 per month\""),
    ("proposals.*.months", "[\"January\"]"),
    ("proposals.*.size", "5_000"),
    ("proposals.*.requests", "[{ date = \"2026-03-04\", amount = 500 }]"),
    ("proposals.*.refills", "\"makers\""),
    ("proposals.*.admits", "\"partners\""),
    ("decisions.*.limit", "{ request = 30_000 }"),
    ("decisions.*.preparation", "\"4 days\""),
    ("decisions.*.urgent", "{ share = \"10%\" }"),
    ("decisions.*.urgent.share", "\"10%\""),
    ("decisions.*.amends", "\"all\""),
    ("decisions.*.removes", "[\"board\"]"),
    ("decisions.*.uses_reserve", "true"),
    ("decisions.*.instalments", "{ count = 3, every = \"30 days\" }"),
    ("decisions.*.instalments.count", "3"),
    ("decisions.*.instalments.every", "\"30 days\""),
    ("decisions.*.route", "[{ vote = { body = \"board\", period = \"7 days\" } }]"),
    ("decisions.*.route.*.vote", "{ body = \"board\", period = \"7 days\" }"),
    ("decisions.*.route.*.vote.period", "\"7 days\""),
    ("decisions.*.route.*.vote.majority.margin", "3"),
    ("decisions.*.route.*.vote.majority", "{ at_least = \"2/3\" }"),
    ("decisions.*.route.*.vote.quorum", "{ participation = \"50%\" }"),
    ("decisions.*.route.*.vote.early", "\"decided\""),
    ("decisions.*.route.*.vote.veto", "{ above_of_cast = \"1/3\" }"),
    ("decisions.*.route.*.vote.confirm", "\"2 days\""),
    ("decisions.*.route.*.vote.casting_vote", "\"partners\""),
    ("decisions.*.route.*.vote.delegation", "{ hops = 1 }"),
    (
        "decisions.*.route.*.optimistic",
        "{ body = \"board\", window = \"3 days\", objections = { seats = 2 } }",
    ),
    ("decisions.*.route.*.optimistic.window", "\"3 days\""),
    ("decisions.*.route.*.optimistic.objections", "{ seats = 2 }"),
    ("decisions.*.route.*.consent", "{ body = \"board\" }"),
    ("decisions.*.route.*.council", "{ body = \"board\", approvals = 2 }"),
    ("decisions.*.route.*.council.approvals", "2"),
    ("decisions.*.route.*.executive", "{ body = \"board\" }"),
    ("decisions.*.route.*.timelock", "{ delay = \"2 days\" }"),
    ("decisions.*.route.*.when", "{ cost_above = 1_000, cost_at_most = 50_000 }"),
    ("decisions.*.route.*.on_block", "\"reject\""),
    ("decisions.*.route.*.recuse", "\"proposer\""),
    ("treasury", "{ balance = 12_000 }"),
    ("treasury.reserve", "1_000"),
    ("treasury.balance", "12_000"),
    ("treasury.costs", "{ amount = 900, every = \"1 month\" }"),
    ("treasury.costs.amount", "900"),
    ("treasury.costs.every", "\"1 month\""),
    ("treasury.income", "{ amount = 10_000, every = \"1 month\" }"),
    ("treasury.income.amount", "10_000"),
    ("treasury.income.every", "\"1 month\""),
    ("sanctions", "{ suspend = \"60 days\" }"),
    ("sanctions.on", "[\"discovery\"]"),
    ("sanctions.suspend", "\"60 days\""),
    ("sanctions.suspend.for", "\"90 days\""),
    ("sanctions.suspend.proposed", "{ body = \"board\", kind = \"operational\" }"),
    ("sanctions.suspend.at_most", "\"2 per month\""),
    ("sanctions.suspend.reinstate", "{ body = \"board\", kind = \"operational\" }"),
    ("sanctions.dismiss", "{ proposed = { body = \"board\", kind = \"operational\" } }"),
    ("sanctions.complaints", "{ rate = \"1 per 10 years\" }"),
    ("sanctions.complaints.rate", "\"1 per 10 years\""),
    ("sanctions.recover", "{ share = \"25%\", takes = \"180 days\" }"),
    ("participation", "{ salience = 0.5, rally = 1.5 }"),
    ("audit", "{ every = \"90 days\" }"),
    ("audit.every", "\"90 days\""),
    ("exit", "{ takes = \"own_uncommitted\" }"),
    (
        "adversary",
        "{ insiders = { group = \"partners\", seats = 1 }, plan = [{ self_deal = { share_of_pool = \"5%\", every = \"60 days\" } }] }",
    ),
    ("blocs", "{ backers = { groups = [\"partners\"], demands = 0.5 } }"),
    ("blocs.*", "{ groups = [\"partners\"], demands = 0.5 }"),
    ("blocs.*.groups", "[\"partners\", \"makers\"]"),
    ("fair", "{ partners = \"100%\" }"),
    ("ranges", "{ \"vigilance.candour\" = [\"40%\", \"60%\"] }"),
    ("facts", "{ operational = { decided = 20, passed = \"90%\" } }"),
    ("facts.*", "{ decided = 20, passed = \"90%\" }"),
    ("facts.*.decided", "20"),
    ("facts.*.passed", "\"90%\""),
    ("facts.*.refused_money", "\"10%\""),
    ("facts.*.turnout", "\"60%\""),
    ("facts.*.lapsed", "\"5%\""),
    ("facts.*.wait", "\"14 days\""),
    ("facts.*.objected", "\"10%\""),
    ("facts.*.special_meetings", "{ board = \"1 per 5 years\" }"),
    ("facts.*.fitted", "{ \"people.partners.theta\" = [0.5, 1.2] }"),
    ("under", "\"reform\""),
    ("people.*.later", "true"),
    ("people.*.joins", "\"2 per month\""),
    ("people.*.turnover", "\"1 per 5 years\""),
    ("people.*.replaced_after", "\"42 days\""),
    ("people.*.in_kind", "60_000"),
    ("people.*.pays_into", "\"board\""),
    ("decisions.*.paid_from", "\"board\""),
    ("bodies.*.facilitator", "\"partners\""),
    ("bodies.*.liaison", "\"makers\""),
    ("bodies.*.forum", "true"),
    ("bodies.*.identity", "{ catches = \"80%\", excludes = \"2%\" }"),
    ("people.*.lends", "{ cell = \"makers\", days = \"4 per month\" }"),
    ("cells.*.later", "true"),
    ("cells.*.joins", "\"1 per 90 days\""),
    ("cells.*.turnover", "\"1 per 5 years\""),
    ("cells.*.replaced_after", "\"42 days\""),
    ("bodies.*.votes_after", "\"60 days\""),
    ("proposals.*.done_by", "\"makers\""),
    ("changes.*.at", "\"90 days\""),
    ("changes.*.after", "[\"founding\"]"),
    ("changes.*.wait", "\"60 days\""),
    ("changes.*.every", "\"90 days\""),
    ("changes.*.chance", "\"1 per 2 years\""),
    ("changes.*.when", "[{ thefts_found = { above = 0, within = \"30 days\" } }]"),
    ("changes.*.proposed", "{ body = \"board\", kind = \"operational\" }"),
    ("changes.*.set", "{ \"bodies.board.meets.every\" = \"7 days\" }"),
    ("changes.*.does", "[{ joins = { group = \"makers\", count = 2 } }]"),
    ("changes.*.lasts", "\"180 days\""),
    ("changes.*.confirm", "\"120 days\""),
    ("changes.*.again_after", "\"90 days\""),
    ("changes.*.pending", "\"restart\""),
    ("changes.*.overrides", "[\"founding\"]"),
    ("changes.*.never", "true"),
];

/// Returns an example `key = value` for a path, if `EXAMPLE_VALUES` has one.
pub fn example(path: &[&str]) -> Option<String> {
    let fits = |pattern: &str| {
        let words: Vec<&str> = pattern.split('.').collect();
        words.len() == path.len()
            && words.iter().zip(path).all(|(word, name)| *word == "*" || word == name)
    };
    let Some((_, value)) = EXAMPLE_VALUES.iter().find(|(pattern, _)| fits(pattern)) else {
        // An element of a list gets the example of the whole list.
        return example(path.split_last().filter(|(last, _)| last.parse::<usize>().is_ok())?.1);
    };
    Some(format!("{} = {value}", path.last()?))
}

/// Returns the fallback hint for a wrong value at a path: an example, or else the key's
/// description.
pub fn way_out(path: &[&str]) -> Option<String> {
    let example = example(path).map(|example| format!("for example `{example}`"));
    let meaning = || {
        Some(
            key_description(path)?
                .trim_end_matches('.')
                .split_whitespace()
                .collect::<Vec<&str>>()
                .join(" "),
        )
    };
    example.or_else(|| Some(format!("`{}`: {}", path.last()?, meaning()?)))
}

/// Returns the keywords that are complete values at a path, such as the unit variants of an enum.
pub fn whole_words(path: &[&str]) -> Vec<&'static str> {
    schema_alternatives(path).into_iter().filter_map(|shape| shape.get("const")?.as_str()).collect()
}

/// Whether a key may be left out of its table.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Presence {
    /// The table is valid without the key.
    Optional,
    /// The table must have the key.
    Required,
}

/// Returns whether the key at a path may be left out; `None` if there is no such key.
pub fn presence(path: &[&str]) -> Option<Presence> {
    let (key, table) = path.split_last()?;
    let of = |shape: &Value| {
        let is_known =
            shape["properties"].get(key).is_some() || shape["additionalProperties"].is_object();
        let is_required = shape["required"]
            .as_array()
            .is_some_and(|keys| keys.iter().any(|required| required == key));
        is_known.then_some(if is_required { Presence::Required } else { Presence::Optional })
    };
    schema_alternatives(table).into_iter().find_map(of)
}

/// Whether a table at a path may have all of these keys at once.
pub fn may_have(path: &[&str], keys: &[&str]) -> bool {
    let has = |shape: &Value, key: &str| {
        shape.get("properties").is_some_and(|all| all.get(key).is_some())
    };
    schema_alternatives(path).into_iter().any(|shape| keys.iter().all(|key| has(shape, key)))
}

/// Returns the schema's description of the key at a path.
fn key_description(path: &[&str]) -> Option<&'static str> {
    let description = |shape: &'static Value| shape.get("description")?.as_str();
    let (key, table) = path.split_last()?;

    // An option that takes a value is described beside its key, and not in it.
    let is_option = |shape: &&Value| shape["required"] == serde_json::json!([key]);
    let option = schema_alternatives(table).into_iter().filter(is_option);
    schemas_at_path(path).into_iter().chain(option).find_map(description)
}

/// Returns the schema of every form in which the value at a path may be written.
fn schema_alternatives(path: &[&str]) -> Vec<&'static Value> {
    schemas_at_path(path).into_iter().flat_map(ways).map(|way| way.shape).collect()
}

/// Returns the schemas that apply at a path; none if the file format has no such path.
pub(super) fn schemas_at_path(path: &[&str]) -> Vec<&'static Value> {
    let below = |shape: &'static Value, word: &str| {
        let other = ["additionalProperties", "items"]
            .into_iter()
            .find_map(|key| shape.get(key).filter(|part| part.is_object()));
        shape.get("properties").and_then(|keys| keys.get(word)).or(other)
    };
    let first: Vec<&'static Value> = vec![&*SCHEMA];
    path.iter().fold(first, |shapes, word| {
        shapes.into_iter().flat_map(ways).filter_map(|way| below(way.shape, word)).collect()
    })
}
