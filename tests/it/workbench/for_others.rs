//! A page or a link holds only the names that it shows, and the same rules.

use super::map::post;
use crate::engine::random;
use crate::support::{Place, load, parse, shipped_scenarios};
use base64::prelude::{BASE64_STANDARD, Engine};
use folkmoot_workbench::browser::Worker;
use folkmoot_workbench::edit::{Tree, apply, differences, join, part_names, quoted};
use folkmoot_workbench::take_home::Setup;
use serde_json::{Value, json};
use std::cmp::Reverse;
use std::path::Path;

const FUND: &str = r#"
schema = 1
question = "Is Birch too strong?"
horizon = "90 days"
constituents = ["quillfeather_trust", "donors"]
without = "decisions.operational.route.quillfeather_veto"
names = { quillfeather_trust = "Funder A", core = "Steering committee" }
ranges = { "people.quillfeather_trust.theta" = "known", "people.marlowe.theta" = "known" }

# Larch wanted this.
people.quillfeather_trust = { archetype = "hands_off_funder", count = 1, pledge = 90_000, seats = ["funders"] }
people.core = { archetype = "core_team_member", count = 3, seats = ["core"] }
people.donors.archetype = "hands_off_funder"
people.donors.seats = ["funders"]
people.donors.members = [{ name = "Alder", pledge = 200 }, { name = "Birch", pledge = 900 }, { name = "Cedar", pledge = 500 }]

cells.research = { members = 3, work = { arrivals = "2 per month", size = 600 } }
bodies.core = { kind = "council" }
bodies.funders = { kind = "stakeholder_group" }
decisions.operational.route = [
    { name = "core", vote = { body = "core", period = "3 days" } },
    { name = "quillfeather_veto", optimistic = { body = "funders", window = "7 days", objections = { seats = 2 } } },
]
"#;

const SECRETS: [&str; 7] = ["quillfeather", "alder", "birch", "cedar", "larch", "marlowe", "rowan"];

#[track_caller]
fn assert_has_no_secret(text: &str) {
    let text = text.to_lowercase();
    assert_eq!(SECRETS.into_iter().find(|secret| text.contains(secret)), None);
}

fn opened(setup: &Value) -> Worker {
    let mut worker = Worker::new(|_, _| ());
    let meeting = json!({ "meeting": { "stem": "rules", "setup": setup } });
    assert_eq!(post(&mut worker, "open", meeting).expect("it opens")["notice"], "");
    worker
}

fn for_others(setup: &Value) -> Value {
    post(&mut opened(setup), "meeting", json!({})).expect("the rules are valid")
}

fn meeting_on(text: &str) -> Value {
    json!(Setup::new([text, text], Vec::new()))
}

/// Returns the fund with two events, and an amendment that puts Rowan in the place of Alder.
fn meeting() -> Value {
    let amended = FUND.replace(r#""Alder", pledge = 200"#, r#""Rowan", pledge = 2000"#);
    let mut setup = json!(Setup::new([FUND, &amended], vec![("New".to_owned(), amended.clone())]));
    let plan =
        "{ insiders = { group = 'quillfeather_trust', seats = 1 }, plan = [{ obstruct = {} }] }";
    setup["events"] = json!({ "funder_leaves": ["quillfeather_trust", "30"], "attack": [plan] });
    setup
}

/// Returns the name and the pledge of each donor.
fn donors(text: &Value) -> Vec<String> {
    let scenario = parse(text.as_str().expect("rules are text"));
    let donors = scenario.groups.iter().find(|it| it.name == "donors").expect("there are donors");
    donors.members.iter().map(|it| format!("{}: {}", it.name, it.pledge.unwrap_or(0.0))).collect()
}

#[test]
fn a_link_holds_no_hidden_name() {
    assert_has_no_secret(&for_others(&meeting()).to_string());
}

#[test]
fn a_link_opens_with_its_amendment_and_events_and_is_handed_on_unchanged() {
    let link = for_others(&meeting());
    assert_eq!(link["events"]["funder_leaves"], json!(["funder_a", "30"]));
    assert!(link["events"]["attack"].is_array() && link["named"][0]["name"] == "New");
    assert_eq!(for_others(&link), link);
}

#[test]
fn members_are_sorted_by_their_amounts_and_have_one_number_in_all_rule_sets() {
    let link = for_others(&meeting());
    assert_eq!(donors(&link["texts"][0]), ["member 1: 900", "member 2: 500", "member 3: 200"]);
    assert_eq!(donors(&link["texts"][1]), ["member 1: 900", "member 2: 500", "member 4: 2000"]);
}

#[test]
fn the_order_of_a_table_does_not_show() {
    let [alder, cedar] = [r#""Alder", pledge = 200"#, r#""Cedar", pledge = 500"#];
    let swapped = FUND.replace(alder, "FIRST").replace(cedar, alder).replace("FIRST", cedar);
    assert_eq!(for_others(&meeting_on(&swapped)), for_others(&meeting_on(FUND)));
}

#[test]
fn a_member_who_signs_alone_stays_the_first() {
    let signed = FUND
        .replace(r#"vote = { body = "core", period = "3 days" }"#, "executive.body = 'funders'");
    let link = for_others(&meeting_on(&signed));
    assert_eq!(donors(&link["texts"][0]), ["member 3: 200", "member 1: 900", "member 2: 500"]);
}

#[test]
fn a_path_follows_its_member() {
    let text = FUND.replace("people.marlowe.theta", "people.donors.members.Cedar.pledge");
    let link = for_others(&meeting_on(&text));
    assert!(link["texts"][0].to_string().contains("people.donors.members.member 2.pledge"));
}

/// Returns the fund in which the donors decide, and Birch, the second of them, asks twice.
fn with_requests(decides: &str) -> String {
    format!(
        "{FUND}bodies.donors.kind = 'stakeholder_group'
        decisions.relief.route = [{{ vote = {{ {decides}, period = '7 days' }} }}]
        [proposals.relief]
        body = 'donors'
        kind = 'relief'
        requests = [
            {{ date = 2026-01-05, decided = 2026-01-09, amount = 70, asker = 2, outcome = 'failed' }},
            {{ date = 2026-01-06, decided = 2026-01-12, amount = 80, asker = 2, outcome = 'passed' }},
            {{ date = 2026-01-07, amount = 90, asker = 4, outcome = 'open' }},
        ]"
    )
    .replace(r#"donors.seats = ["funders"]"#, r#"donors.seats = ["funders", "donors"]"#)
}

#[test]
fn a_copy_has_no_outcome_and_no_asker_but_the_facts_and_the_merit_of_the_original() {
    let text = with_requests("body = 'core'");
    let copy = for_others(&meeting_on(&text))["texts"][0].as_str().unwrap().to_owned();
    for key in ["outcome", "asker", "2026-01-09"] {
        assert!(!copy.contains(key), "{copy}");
    }

    let [original, copy] = [&text, &copy].map(|text| {
        let scenario = parse(text);
        let relief = scenario.sources.iter().find(|source| source.name == "relief").unwrap();
        (relief.merit, scenario.facts.clone())
    });
    assert_eq!(copy, original);
    assert!(original.1[0].1.passed.is_some());
}

#[test]
fn askers_whom_a_rule_reads_follow_their_members() {
    let text = with_requests("body = 'donors', weight = 'contribution'");
    let copy = parse(for_others(&meeting_on(&text))["texts"][0].as_str().unwrap());
    let requests = copy.sources.iter().find_map(|source| source.list()).unwrap().requests();
    assert_eq!(requests.iter().map(|it| it.asker.unwrap()).collect::<Vec<_>>(), [1, 1, 6]);
}

#[test]
fn the_users_own_meeting_keeps_its_names() {
    let own = post(&mut opened(&meeting()), "setup", json!({})).unwrap();
    assert_eq!(donors(&own["texts"][0]), ["Alder: 200", "Birch: 900", "Cedar: 500"]);
}

#[test]
fn a_meeting_that_hides_no_name_is_handed_on_as_it_is() {
    let setup = meeting_on(include_str!("../../../scenarios/partnership.toml"));
    let rules = |setup: &Value| setup["texts"][0].as_str().unwrap().parse::<toml::Table>().unwrap();
    assert_eq!(rules(&for_others(&setup)), rules(&setup));
}

#[test]
fn an_interactive_brief_holds_no_hidden_name() {
    let place = Place::new();
    let (rules, _) = FUND.split_once("people.donors.members").unwrap();
    let (_, rest) = FUND.split_once("pledge = 500 }]").unwrap();
    let text = format!("{rules}people.donors.table = 'rowan.csv'{rest}");
    place.write("marlowe.toml", text.replace(r#", "people.marlowe.theta" = "known""#, ""));
    place.write("rowan.csv", "name,pledge,note\nAlder,200,Larch\nBirch,900,\nCedar,500,\n");
    place.exits("brief marlowe.toml --interactive --quick --replicates 2 --out out", 0);

    let page = place.read("out/brief.html");
    let (shown, scripts) = page.split_once("<script type=\"importmap\">").unwrap();
    let (_, data) = scripts.split_once("id=\"data\">").unwrap();
    place.write("data.gz", BASE64_STANDARD.decode(data.split_once('<').unwrap().0).unwrap());
    let data = crate::support::succeeded(&place.shell("gzip -dc data.gz"));

    assert!(data.contains("Funder A") && data.contains("member 3"));
    assert_has_no_secret(&data);
    // The style sheet has fonts in Base64, which may spell anything.
    assert_has_no_secret(shown.split_once("</style>").unwrap().1);
}

/// Returns the resolved rules without what a copy for others changes beside the ids.
fn rules_of(resolved: &str) -> Tree {
    let mut rules = Tree::parse("", resolved).expect("it is TOML");
    rules.put("question", None);
    for id in part_names(&rules) {
        rules.put(&(join("people", &id) + ".members"), None);
    }
    rules
}

/// Gives every part a display name, and checks that the copy for others has the same rules and the
/// same order of parts. Returns the number of new ids.
fn assert_renaming_keeps_the_rules(text: &str, label: &str) -> usize {
    let mut rules = Tree::parse("", text).expect("it is TOML");
    // A step that a change removes can have no display name.
    let has_changes = rules.child("changes").is_some();
    for kind in part_names(&rules) {
        let path = join("decisions", &kind);
        if has_changes && text.contains(&format!("\"{path}")) {
            rules.put(&(path + ".route"), None);
        }
    }

    let ids = part_names(&rules);
    let mut edits = Vec::new();
    for (at, id) in ids.iter().enumerate() {
        edits.push((join("names", id), quoted(&format!("Shown {}", 999 - at))));
    }
    let text = apply("", text, &edits).expect("every part can be named");
    let old = parse(&text);
    let new = parse(for_others(&meeting_on(&text))["texts"][0].as_str().expect("rules are text"));

    // The prefix of a new id may contain another.
    let mut renamed =
        new.names.iter().filter(|it| !old.names.contains_key(it.0)).collect::<Vec<_>>();
    renamed.sort_by_key(|(id, _)| Reverse(id.len()));
    let mut restored = new.resolved.clone();
    for (id, name) in &renamed {
        let (old_id, _) = old.names.iter().find(|(_, own)| own == name).expect("names stay");
        restored = restored.replace(*id, old_id);
    }

    let [before, after] = [&old.resolved, &restored].map(|it| rules_of(it));
    let changed: Vec<String> = differences(&before, &after).iter().map(|it| it.path()).collect();
    assert!(changed.is_empty(), "{label}: {changed:?}");
    assert_eq!(part_names(&after), part_names(&before), "{label}");
    renamed.len()
}

#[test]
fn renamed_parts_of_generated_scenarios_keep_their_rules_and_their_order() {
    let check = |n: u64| assert_renaming_keeps_the_rules(&random::scenario(n), &n.to_string());
    assert!((0..8).map(check).sum::<usize>() > 8);
}

#[test]
#[ignore = "slow"]
fn renamed_parts_of_shipped_scenarios_keep_their_rules_and_their_order() {
    let mut n_new_ids = 0;
    for path in shipped_scenarios(&Path::new(env!("CARGO_MANIFEST_DIR")).join("scenarios")) {
        let text = std::fs::read_to_string(&path).unwrap();
        let text = folkmoot_engine::scenario::portable(&text, &load(&path, &[]).resolved);
        n_new_ids += assert_renaming_keeps_the_rules(&text, &path.to_string_lossy());
    }
    assert!(n_new_ids > 100, "{n_new_ids}");
}
