//! A brief and `compare` agree in every finding and alert. The page and the screen are read as text.

use super::shapes::SHAPES;
use super::{Audit, assert_silent};
use crate::support::Place;
use serde_json::Value;

/// Each alert has one of these phrases.
const ALERTS: [&str; 6] = [
    "Not all face the same attack",
    " out in month ",
    "runs out between payments",
    "hardly ever reach their quorum",
    "Slates are left out",
    "electors do not see",
];

/// A finding, as a reader sees it.
#[derive(Debug, PartialEq)]
struct Line {
    label: String,
    levels: [String; 2],
    remark: String,
    /// Empty if everybody is honest.
    attack: String,
}

fn text_of(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

fn single_spaced(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns the pieces of text between the tags of some HTML, without blank ones.
fn pieces(html: &str) -> Vec<String> {
    let texts = html.split('<').filter_map(|part| part.split_once('>'));
    texts.map(|(_, text)| single_spaced(text)).filter(|text| !text.is_empty()).collect()
}

fn lines_of_compare(pair: &Value) -> Vec<Line> {
    let findings = pair["findings"].as_array().expect("it has findings");
    let line = |it: &Value| Line {
        label: text_of(&it["label"]).to_lowercase(),
        levels: [0, 1].map(|side| single_spaced(&text_of(&it["levels"][side]))),
        remark: text_of(&it["remark"]),
        attack: text_of(&it["attack"]),
    };
    findings.iter().map(line).collect()
}

/// Returns a label without the rows that it is about, which only the meeting view names.
fn without_scope(label: &str) -> &str {
    if label.starts_with("wait for ") || label.starts_with("wait (") {
        return "wait";
    }
    label.split_once(" in \u{201c}").map_or(label, |(finding, _)| finding)
}

fn lines_of_page(html: &str) -> Vec<Line> {
    let mut lines = Vec::new();
    for table in html.split("<table class=\"plain findings\">").skip(1) {
        let table = table.split("</table>").next().unwrap_or_default();
        let attack = match pieces(table)[0].strip_prefix("If ") {
            // `compare` does not run the named attacks.
            Some("somebody is dishonest") => continue,
            Some("everybody is honest") | None => String::new(),
            Some(attack) => attack.to_owned(),
        };

        for row in table.split("<tr>").skip(2) {
            let (head, cells) = row.split_once("</th>").expect("a row has a label");
            let cells = pieces(cells);
            let worth = cells.get(2).map_or("", String::as_str);
            lines.push(Line {
                label: pieces(head)[0].to_lowercase(),
                levels: [cells[0].clone(), cells[1].clone()],
                // The page puts "a gain" or "a drawback" before the remark.
                remark: worth.split("; ").filter(|part| !part.starts_with("a ")).collect(),
                attack: attack.clone(),
            });
        }
    }
    lines
}

/// Returns each alert of a text, from its phrase to the end of its sentence.
fn alerts(text: &str) -> Vec<&str> {
    let starts = ALERTS.iter().flat_map(|phrase| text.match_indices(phrase));
    starts.filter_map(|(at, _)| text[at..].split(". ").next()).collect()
}

/// Runs both commands with these arguments, and returns where they disagree.
fn faults(place: &Place, arguments: &[&str]) -> Vec<String> {
    let with = |command| [&[command], arguments].concat();
    let screen = single_spaced(&place.printed(&with("compare")));
    let pair = &place.json(&with("compare"))["pairs"][0];
    let lead = single_spaced(&place.printed(&with("brief")));

    let compared = lines_of_compare(pair);
    let listed = lines_of_page(&place.read("output/brief/brief.html"));
    let mut faults = Vec::new();
    for line in listed.iter().filter(|line| !compared.contains(line)) {
        faults.push(format!("only the brief has {line:?}"));
    }

    // Both leave out an attacked finding that only repeats an honest one; the JSON has those too.
    let rows = screen.to_lowercase();
    let is_on_screen = |it: &&Line| rows.contains(&format!("{} {}", it.label, it.levels.join(" ")));
    let mut shown: Vec<&Line> = compared.iter().filter(is_on_screen).collect();
    // The block on power has such lines too, outside the tables of findings.
    shown.retain(|it| !it.label.starts_with("voting power of the "));
    assert!(!shown.is_empty(), "no row was recognised in: {screen}");
    for line in shown {
        let is_repeat = |it: &Line| (&it.label, &it.levels) == (&line.label, &line.levels);
        if !listed.iter().any(is_repeat) {
            faults.push(format!("only `compare` has {line:?}"));
        }
    }

    if alerts(&lead) != alerts(&screen) {
        faults.push(format!("the alerts are {:?}, and {:?}", alerts(&lead), alerts(&screen)));
    }
    if !lead.contains(&single_spaced(&text_of(&pair["answer"]))) {
        faults.push(format!("the lead is not {}: {lead}", pair["answer"]));
    }
    faults
}

/// Checks a scenario against a variant of it, without verdicts.
#[track_caller]
fn assert_agreement_on(scenario: &str, variant: &str) {
    let place = Place::new();
    place.write("now.toml", scenario);
    let found = faults(&place, &["now.toml", "--with", variant, "--replicates", "60", "--quick"]);
    assert!(found.is_empty(), "{found:#?}");
}

/// Checks the pair of the README, whose money runs out under attack.
#[track_caller]
fn assert_agreement_on_the_flagship(options: &[&str]) {
    let place = Place::new();
    place.write("now.toml", include_str!("../../../../../scenarios/funder_control.toml"));
    place.write("new.toml", include_str!("../../../../../scenarios/partnership.toml"));

    // Members who never ask find the thief late, so the attack empties the treasury.
    let rule_sets = ["now.toml", "new.toml", "--set", "vigilance.second_look=0"];
    let found = faults(&place, &[&rule_sets, options].concat());
    assert!(found.is_empty(), "{found:#?}");
    let page = single_spaced(&place.read("output/brief/brief.html"));
    assert!(!alerts(&page).is_empty());
}

#[test]
#[ignore = "slow"]
fn they_agree_on_every_shape() {
    assert_silent(SHAPES.iter().map(|shape| {
        let audit = Audit::new(shape, |_, _| ());
        let arguments = ["now.toml", "new.toml", "--replicates", "30", "--quick"];
        (shape.name.to_owned(), faults(&audit.place, &arguments))
    }));
}

/// Returns the charity of the guide to financial controls, without its audit.
fn charity_without_audit() -> String {
    let guide = include_str!("../../../../../docs/guides/financial-controls.md");
    let block = guide.split("```").find_map(|it| it.strip_prefix("toml file=charity.toml"));
    let mut charity: toml::Table = block.expect("the guide has it").parse().expect("it is TOML");
    charity.remove("audit");

    charity.to_string()
}

const AUDITED: &str = "Audited:audit={every='90 days',cost=3000}";

#[test]
#[ignore = "gate"]
fn they_agree_that_audit_fees_are_no_theft() {
    assert_agreement_on(&charity_without_audit(), AUDITED);
}

#[test]
#[ignore = "slow"]
fn every_answer_sets_large_audit_fees_against_a_shorter_wait() {
    let place = Place::new();
    place.write("now.toml", charity_without_audit());
    let sooner = "Audited:bodies.board.meets.every='14 days'";
    let options =
        ["now.toml", "--with", AUDITED, "--with", sooner, "--replicates", "50", "--quick"];

    for command in [&["compare"][..], &["brief"], &["brief", "--interactive"]] {
        let said = single_spaced(&place.printed(&[command, &options].concat()));
        assert!(said.contains("cost of audits and training rises from €0 to €24 000"), "{said}");
    }
}

#[test]
#[ignore = "gate"]
fn they_agree_where_only_one_rule_set_is_attacked() {
    assert_agreement_on(&charity_without_audit(), "Honest:adversary=none");
}

#[test]
#[ignore = "slow"]
fn they_agree_on_a_standstill_under_attack() {
    assert_agreement_on(
        include_str!("../../../../../scenarios/library/models/top_down_cells.toml"),
        "Unchecked:decisions.operational.route.stakeholders=none",
    );
}

#[test]
#[ignore = "slow"]
fn they_agree_that_an_attack_empties_the_treasury() {
    assert_agreement_on_the_flagship(&["--replicates", "40", "--quick"]);
}

#[test]
#[ignore = "gate"]
fn they_agree_on_a_difference_that_could_be_chance() {
    let route = "[{name='board',vote.body='board'},\
        {name='owners',when.cost_above=2000,vote.body='owners'},\
        {name='cheque',council={body='signers',approvals=2}}]";
    let variant = format!("Owners:decisions.expense.route={route}");
    let scenario = std::fs::read_to_string("tests/it/study/advice/auditor/shapes/allotments.toml");
    assert_agreement_on(&scenario.expect("it is there"), &variant);
}

#[test]
#[ignore = "slow"]
fn they_agree_on_an_attack_that_also_obstructs() {
    assert_agreement_on(
        include_str!("../../../../../scenarios/parts/borrowed_votes.toml"),
        "Later:decisions.operational.route.timelock.timelock.delay='9 days'",
    );
}

#[test]
#[ignore = "slow"]
fn they_agree_in_their_verdicts() {
    assert_agreement_on_the_flagship(&["--replicates", "100"]);
}

#[test]
#[ignore = "slow"]
fn the_meeting_view_has_the_levels_of_compare() {
    for shape in &SHAPES[..2] {
        let audit = Audit::new(shape, |_, _| ());
        let compared =
            lines_of_compare(&audit.json("compare now.toml new.toml --honest")["pairs"][0]);
        let meeting = audit.json("brief now.toml new.toml --interactive --quick");

        let mut n_shared = 0;
        for figure in meeting["figures"].as_array().expect("it has figures") {
            let label = text_of(&figure["label"]).to_lowercase();
            let is_same = |line: &&Line| without_scope(&line.label) == without_scope(&label);
            let Some(line) = compared.iter().find(is_same) else { continue };
            let levels = [0, 1].map(|side| single_spaced(&text_of(&figure["values"][side])));
            assert_eq!(levels, line.levels, "{}: {label}", shape.name);
            n_shared += 1;
        }
        assert!(n_shared > 0, "{}: {meeting}", shape.name);
    }
}
