//! Single edits of a rule, which the table of who decides what must mark.

use toml::{Table, Value};

/// What an edit is about.
pub enum Target {
    /// The stages of a kind of decision.
    Route(String),
    Body,
    Terms,
}

impl Target {
    pub fn is_kind(&self, kind: &serde_json::Value) -> bool {
        matches!(self, Target::Route(own) if kind == own.as_str())
    }
}

/// Edits a rule set, given a kind of decision; `None` if it has nothing to edit.
pub type Edit = fn(&mut Table, &str) -> Option<Target>;

pub const ALL: [(&str, Edit); 10] = [
    ("a moved limit", |rules, kind| {
        edit_route(rules, kind, |route| {
            route.last_mut()?.get_mut("when").map(|it| *it = parse("cost_above = 900"))
        })
    }),
    ("an inserted stage", |rules, kind| {
        edit_route(rules, kind, |route| {
            route.insert(0, parse("name = 'wait'\ntimelock.delay = '3 days'"));
            Some(())
        })
    }),
    ("a removed stage", |rules, kind| edit_route(rules, kind, |route| route.pop().map(drop))),
    ("a moved stage", |rules, kind| {
        edit_route(rules, kind, |route| route.pop().map(|last| route.insert(0, last)))
    }),
    ("a replaced stage", |rules, kind| {
        edit_route(rules, kind, |route| {
            *route.last_mut()?.get_mut("timelock")? = parse("delay = '9 days'");
            Some(())
        })
    }),
    ("other weights", |rules, kind| edit_vote(rules, kind, "curve", Value::from("square_root"))),
    ("a vote's quorum", |rules, kind| {
        edit_vote(rules, kind, "quorum", parse("participation = '37%'"))
    }),
    ("a meeting's quorum", |rules, kind| {
        edit_meetings(rules, kind, |meets| {
            meets.insert("quorum".into(), Value::from("37%"));
        })
    }),
    ("another calendar", |rules, kind| {
        edit_meetings(rules, kind, |meets| {
            meets.remove("months");
            meets.insert("every".into(), Value::from("11 days"));
        })
    }),
    ("another size", |rules, kind| {
        let seats = voting_body(rules, kind)?.get_mut("elected")?.get_mut("seats")?;
        *seats = Value::from(seats.as_integer()? + 2);
        Some(Target::Body)
    }),
];

/// Further edits, of rights that an ordinary year may never use.
pub const OF_RIGHTS: [(&str, Edit); 7] = [
    ("another window", |rules, kind| {
        edit_route(rules, kind, |route| {
            let veto = route.iter_mut().find_map(|stage| stage.get_mut("optimistic"))?;
            veto.get_mut("window").map(|it| *it = Value::from("1 day"))
        })
    }),
    ("another threshold", |rules, kind| {
        edit_vote(rules, kind, "majority", parse("at_least = '9/10'"))
    }),
    ("another term", |rules, kind| {
        *voting_body(rules, kind)?.get_mut("elected")?.get_mut("term")? = Value::from("500 days");
        Some(Target::Body)
    }),
    ("a limit on spending", |rules, kind| {
        let limit = parse("amount = 77_000\nevery = '1 year'");
        rules["decisions"][kind].as_table_mut()?.insert("limit".into(), limit);
        Some(Target::Terms)
    }),
    ("another refund", |rules, _| edit_exit(rules, "takes = 'deposit'\npenalty = '37%'")),
    ("another notice", |rules, _| edit_exit(rules, "notice.length = '400 days'")),
    ("a lock-up", |rules, _| edit_exit(rules, "lock_up = '400 days'")),
];

fn edit_exit(rules: &mut Table, terms: &str) -> Option<Target> {
    let exit = rules.entry("exit").or_insert(parse("takes = 'nothing'"));
    exit.as_table_mut()?.extend(terms.parse::<Table>().expect("it is TOML"));
    Some(Target::Terms)
}

fn parse(text: &str) -> Value {
    Value::Table(text.parse().expect("it is TOML"))
}

/// Returns a rule set in which requests above 300 also wait two days at the end.
pub fn with_second_stage(rules: &Table, kind: &str) -> Table {
    let mut rules = rules.clone();
    let stage = parse("name = 'notice'\nwhen.cost_above = 300\ntimelock.delay = '2 days'");
    edit_route(&mut rules, kind, |route| {
        route.push(stage);
        Some(())
    });
    rules
}

fn edit_route(
    rules: &mut Table,
    kind: &str,
    edit: impl FnOnce(&mut Vec<Value>) -> Option<()>,
) -> Option<Target> {
    edit(rules["decisions"][kind]["route"].as_array_mut()?)?;
    Some(Target::Route(kind.to_owned()))
}

fn edit_vote(rules: &mut Table, kind: &str, key: &str, value: Value) -> Option<Target> {
    edit_route(rules, kind, |route| {
        let vote = route.iter_mut().find_map(|stage| stage.get_mut("vote"))?;
        vote.as_table_mut()?.insert(key.to_owned(), value);
        Some(())
    })
}

/// Returns the table of the first body that votes on a kind of decision.
fn voting_body<'t>(rules: &'t mut Table, kind: &str) -> Option<&'t mut Value> {
    let mut stages = rules["decisions"][kind]["route"].as_array()?.iter();
    let name = stages.find_map(|stage| stage.get("vote")?.get("body")?.as_str())?.to_owned();
    rules.get_mut("bodies")?.get_mut(name)
}

fn edit_meetings(rules: &mut Table, kind: &str, edit: fn(&mut Table)) -> Option<Target> {
    edit(voting_body(rules, kind)?.get_mut("meets")?.as_table_mut()?);
    Some(Target::Body)
}
