//! Other ways to write the same organisation, and the organisations to which the laws apply them.

use super::shapes::SHAPES;
use crate::engine::{golden, random};
use crate::support::parse;
use folkmoot_engine::scenario::Scenario;
use toml::{Table, Value};

pub const TIERED_FUND: &str = include_str!("shapes/tiered_fund.toml");

/// Rewrites a resolved scenario; `None` if it has nothing to rewrite.
pub type Twin = fn(&Scenario, &mut Table) -> Option<()>;

/// Returns the auditor's shapes, and a fund with a tiered veto, a board of several groups and a
/// wallet.
pub fn shapes() -> Vec<(String, Scenario)> {
    let own = SHAPES.iter().map(|shape| (shape.name, shape.rule_sets()[0].to_string()));
    let all = own.chain([("tiered_fund", TIERED_FUND.to_owned())]);
    all.map(|(name, text)| (name.to_owned(), parse(&text))).collect()
}

/// Returns every shipped scenario, and 200 random ones.
pub fn many_scenarios() -> Vec<(String, Scenario)> {
    let drawn = (0..200).map(|n| (format!("random {n}"), parse(&random::static_scenario(n))));
    golden::shipped().chain(drawn).collect()
}

/// Returns a scenario with its tables in the order in which its twins have them.
pub fn rewritten(scenario: &Scenario) -> Scenario {
    twin_of(scenario, |_, _| Some(())).expect("it stays valid")
}

/// Returns a scenario's twin; `None` if there is none, or other keys name what it rewrites.
pub fn twin_of(scenario: &Scenario, twin: Twin) -> Option<Scenario> {
    let mut rules: Table = scenario.resolved.parse().expect("it is TOML");
    twin(scenario, &mut rules)?;
    Scenario::parse(&scenario.name, &rules.to_string()).ok()
}

fn amount(value: Option<&Value>) -> Option<f64> {
    value.and_then(|it| it.as_float().or(it.as_integer().map(|whole| whole as f64)))
}

/// Writes each stage of the dearest kind twice, up to the median cost and above it. A stage that
/// another one names stays whole.
pub fn cut_row(scenario: &Scenario, rules: &mut Table) -> Option<()> {
    let source = &scenario.sources[scenario.dearest_source()?.idx()];
    let kind = &scenario.kinds[source.kind.idx()];
    let cut = source.cost.median().round() + 1.0;
    let route = rules["decisions"][&kind.name]["route"].as_array_mut()?;

    let mut stages = Vec::new();
    for (at, stage) in route.iter().enumerate() {
        let limit = |key: &str| amount(stage.get("when").and_then(|it| it.get(key)));
        let spans_cut = limit("cost_above").is_none_or(|it| it < cut)
            && limit("cost_at_most").is_none_or(|it| it > cut);
        let is_named =
            kind.route.iter().any(|it| it.escalates_to(folkmoot_base::units::StageId::at(at)));
        if !spans_cut || is_named || kind.route[at].guard.only_escalated {
            stages.push(stage.clone());
            continue;
        }

        for (key, suffix) in [("cost_at_most", ""), ("cost_above", "_above")] {
            let mut tier = stage.as_table()?.clone();
            tier.insert("name".into(), format!("{}{suffix}", kind.route[at].name).into());
            let when = tier.entry("when").or_insert(Table::new().into());
            when.as_table_mut()?.insert(key.into(), cut.into());
            stages.push(tier.into());
        }
    }

    let is_cut = stages.len() > route.len();
    *route = stages;
    is_cut.then_some(())
}

/// Writes each member of the small, uniform groups as a group of one.
pub fn members_singly(scenario: &Scenario, rules: &mut Table) -> Option<()> {
    rules.remove("constituents");
    rules.remove("names");
    let people = rules.get_mut("people")?.as_table_mut()?;
    let n_groups = people.len();
    for group in scenario.groups.iter().filter(|it| (2..=6).contains(&it.count)) {
        if !group.members.is_empty() || group.membership.joins.is_some() {
            continue;
        }

        let Some(Value::Table(mut one)) = people.remove(&group.name) else { continue };
        one.insert("count".into(), 1.into());
        for number in 0..group.count {
            people.insert(format!("{}_{number}", group.name), one.clone().into());
        }
    }
    (people.len() > n_groups).then_some(())
}

/// Lets every group that pays nothing give one cent a head.
pub fn token_gifts(scenario: &Scenario, rules: &mut Table) -> Option<()> {
    let money = folkmoot_engine::control::by_body::money_by_group(scenario);
    if money.iter().sum::<f64>() < 10_000.0 {
        return None;
    }

    let mut n_gifts = 0;
    for (group, _) in scenario.groups.iter().zip(money).filter(|(_, paid)| *paid <= 0.0) {
        if let Some(Value::Table(own)) = rules["people"].get_mut(&group.name) {
            own.insert("pledge".into(), 0.01.into());
            n_gifts += 1;
        }
    }
    (n_gifts > 0).then_some(())
}

/// Adds a body that decides nothing, and a limit that no request reaches.
pub fn idle_parts(scenario: &Scenario, rules: &mut Table) -> Option<()> {
    let table = |text: &str| Value::Table(text.parse().expect("it is TOML"));
    let patrons = "archetype = 'domain_expert'\ncount = 3\nseats = ['senate']";
    rules.get_mut("people")?.as_table_mut()?.insert("patrons".into(), table(patrons));
    rules.get_mut("bodies")?.as_table_mut()?.insert("senate".into(), table("kind = 'council'"));
    idle_limit(scenario, rules)
}

/// Adds a limit that no request reaches.
pub fn idle_limit(scenario: &Scenario, rules: &mut Table) -> Option<()> {
    let limit = Value::Table("request = 900_000_000_000".parse().expect("it is TOML"));
    let kind = &scenario.kinds[scenario.sources[scenario.dearest_source()?.idx()].kind.idx()];
    let own = rules["decisions"][&kind.name].as_table_mut()?;
    own.entry("limit").or_insert(limit);
    Some(())
}
