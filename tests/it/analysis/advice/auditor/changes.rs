//! Changes of a scenario that must not change the advice.

use toml::{Table, Value};

/// Changes a rule set, given the kind of decision that is amended.
pub type Change = fn(&mut Table, &str);

/// The auditor itself reorders the options, and adds a worse one.
pub const CHANGES: [(&str, Change); 8] = [
    ("another month", |rules, _| merge(rules, r#"starts_on = "1 August""#)),
    ("a longer run", lengthen),
    ("tiny decisions", |rules, _| merge(rules, TINY_DECISIONS)),
    ("a split kind", split),
    ("dues for pledges", pay_dues),
    ("unused parts", |rules, _| merge(rules, UNUSED_PARTS)),
    ("other names", rename),
    ("a thousand times the money", |rules, _| scale(rules, &SUMS, 1_000.0)),
];

/// The keys of sums of money in the shapes.
const SUMS: [&str; 8] =
    ["balance", "pledge", "amount", "size", "request", "cost_above", "cost_at_most", "day_rate"];

const TINY_DECISIONS: &str = r#"
people.clerk = { archetype = "core_team_member", count = 1, seats = ["desk"] }
bodies.desk.kind = "council"
proposals.stamps = { body = "desk", kind = "stamp", pays = "at_once", arrivals = "20 per month", size = 1 }
decisions.stamp.route = [{ executive = { body = "desk" } }]
"#;

const UNUSED_PARTS: &str = r#"
people.patrons = { archetype = "domain_expert", count = 3, seats = ["senate"] }
bodies.senate.kind = "council"
decisions.honour.route = [{ vote = { body = "senate", period = "7 days" } }]
"#;

fn merge(rules: &mut Table, text: &str) {
    for (key, value) in text.parse::<Table>().expect("it is TOML") {
        match (rules.get_mut(&key), value) {
            (Some(Value::Table(own)), Value::Table(more)) => own.extend(more),
            (_, value) => drop(rules.insert(key, value)),
        }
    }
}

fn number(value: &Value) -> Option<f64> {
    value.as_float().or(value.as_integer().map(|whole| whole as f64))
}

/// Multiplies the numbers under these keys, or their medians.
fn scale(table: &mut Table, keys: &[&str], factor: f64) {
    for (key, value) in table {
        let is_sum = keys.contains(&key.as_str());
        match value {
            Value::Table(inner) if is_sum || key == "lognormal" && keys == ["median"] => {
                scale(inner, &["median"], factor)
            }
            Value::Table(inner) => scale(inner, keys, factor),
            Value::Array(all) => all
                .iter_mut()
                .filter_map(Value::as_table_mut)
                .for_each(|it| scale(it, keys, factor)),
            value if is_sum => {
                *value = Value::from(number(value).expect("a sum is a number") * factor)
            }
            _ => {}
        }
    }
}

fn halve_rate(value: &mut Value) {
    let (number, unit) =
        value.as_str().and_then(|text| text.split_once(' ')).expect("it has a unit");
    *value =
        Value::from(format!("{} {unit}", number.parse::<f64>().expect("it is a number") / 2.0));
}

fn lengthen(rules: &mut Table, _: &str) {
    let years =
        rules["horizon"].as_str().and_then(|text| text.split(' ').next()?.parse::<u32>().ok());
    rules["horizon"] = Value::from(format!("{} days", 548 * years.expect("it is in years")));
    scale(rules, &["pledge"], 1.5);
}

fn entries<'t>(rules: &'t mut Table, section: &str) -> &'t mut Table {
    rules[section].as_table_mut().expect("it is a table")
}

/// Gives half of the requests of a kind to a copy of it.
fn split(rules: &mut Table, kind: &str) {
    let mut copy = rules["decisions"][kind].clone();
    let twin = format!("{kind}_too");
    let mut streams = entries(rules, "proposals").iter_mut();
    if let Some((_, stream)) = streams.find(|(_, it)| it["kind"].as_str() == Some(kind)) {
        halve_rate(&mut stream["arrivals"]);
        let mut other = stream.clone();
        other["kind"] = Value::from(twin.as_str());
        entries(rules, "proposals").insert(twin.clone(), other);
    } else {
        // Teams bring this kind.
        let team = rules["decisions"][kind]["brought_by"]
            .as_array_mut()
            .and_then(Vec::pop)
            .expect("there is a team");
        copy["brought_by"] = Value::from(vec![team.clone()]);
        let work = rules["cells"][team.as_str().expect("it is a name")]["work"].as_table_mut();
        work.expect("it is a table").insert("kind".into(), Value::from(twin.as_str()));
    }
    entries(rules, "decisions").insert(twin, copy);
}

/// Turns tranches into dues on the same dates.
fn pay_dues(rules: &mut Table, _: &str) {
    for group in entries(rules, "people").iter_mut().filter_map(|(_, it)| it.as_table_mut()) {
        let Some(tranches) = group.remove("tranches") else { continue };
        let [pledge, count] = [&group.remove("pledge").expect("it pledges"), &tranches["count"]]
            .map(|it| number(it).expect("it is a number"));
        let dues = [
            ("amount".into(), Value::from(pledge / count)),
            ("every".into(), tranches["every"].clone()),
        ];
        group.insert("dues".into(), Value::Table(Table::from_iter(dues)));
    }
}

/// Renames the groups that no rule names, which also reverses their order.
fn rename(rules: &mut Table, _: &str) {
    let text = rules.to_string();
    let groups = std::mem::take(entries(rules, "people"));
    let n = groups.len();
    for (at, (name, group)) in groups.into_iter().enumerate() {
        let is_named =
            text.contains(&format!("\"{name}\"")) || text.contains(&format!("\n{name} = \""));
        let name = if is_named {
            name
        } else {
            format!("group {} of those who were given a long name", n - at)
        };
        entries(rules, "people").insert(name.replace(' ', "_"), group);
    }
}

/// Returns a rule set that is worse in every way: each request of a kind waits four months more.
pub fn worsened(rules: &Table, kind: &str) -> Table {
    let mut worse = rules.clone();
    let pause = r#"name = "pause"
timelock.delay = "120 days""#
        .parse::<Table>()
        .expect("it is TOML");
    worse["decisions"][kind]["route"]
        .as_array_mut()
        .expect("it is a list")
        .insert(0, Value::Table(pause));
    worse.insert("title".into(), Value::from("Worse"));
    worse
}
