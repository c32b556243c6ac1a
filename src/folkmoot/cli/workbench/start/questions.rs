//! Six questions whose answers are edits to a template.

use crate::scenario::Scenario;
use folkmoot_base::format;
use folkmoot_workbench::edit::{Tree, apply, quoted, rewrite};
use folkmoot_workbench::editor::plain_number;
use folkmoot_workbench::rejection::Rejection;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

const TEMPLATE: &str = include_str!("template.toml");

const ROUTE: &str = "decisions.operational.route";

/// Each question, and a sentence in which `{ID}` stands for a field.
const QUESTIONS: [(&str, &str); 6] = [
    (
        "Who provides the money?",
        "{funders} funders give {currency}{money} over {years} years. The largest gives {largest}",
    ),
    (
        "Who does the work?",
        "{core} core staff and {teams} teams, with {requests} requests a month of about {cost}",
    ),
    (
        "What counts as a small or a large request?",
        "A team may spend up to {small} alone. Above {large} a request is large.",
    ),
    ("What say do funders have on large requests?", "{say}"),
    ("Can a funder leave and take back unspent money?", "{exit}"),
    ("As a test, who should we assume is dishonest?", "{dishonest}"),
];

/// The id of a field, its label, its first value, and its choices if it has any.
#[rustfmt::skip]
const FIELDS: [(&str, &str, &str, &[&str]); 14] = [
    ("funders", "Number of funders", "6", &[]),
    ("currency", "Currency", "€", &[]),
    ("money", "All money", "1 000 000", &[]),
    ("years", "Years", "2", &[]),
    ("largest", "Share of the largest funder, in percent", "70 %", &[]),
    ("core", "Core staff", "4", &[]),
    ("teams", "Number of teams", "3", &[]),
    ("requests", "Requests a month", "6", &[]),
    ("cost", "Typical cost of a request", "6 000", &[]),
    ("small", "Most that a team spends alone", "2 000", &[]),
    ("large", "Cost above which a request is large", "10 000", &[]),
    ("say", "Say of the funders", "0", &["They can object", "They vote at meetings", "They vote online", "None"]),
    ("exit", "Right to leave", "0", &["Yes, with 30 days\u{2019} notice", "Yes, at once", "No"]),
    ("dishonest", "Dishonest members", "2", &["Nobody", "One person in the core team", "Most of the core team"]),
];

/// Describes the form: each question as a list of texts and fields.
pub fn describe() -> Value {
    let part = |part: &str| match FIELDS.iter().find(|(id, ..)| part.strip_prefix('{') == Some(id))
    {
        Some((id, label, value, choices)) => {
            json!({ "id": id, "label": label, "value": value, "choices": choices })
        }
        None => json!(part),
    };
    Value::from_iter(QUESTIONS.map(|(question, sentence)| {
        let parts =
            sentence.split('}').flat_map(|piece| <[&str; 2]>::from(piece.split_at(piece.find('{').unwrap_or(piece.len()))));
        json!({ "question": question, "parts": Value::from_iter(parts.filter(|part| !part.is_empty()).map(part)) })
    }))
}

/// Answers by the id of their field.
struct Answers<'a>(&'a BTreeMap<String, String>);

impl Answers<'_> {
    fn text(&self, id: &str) -> &str {
        self.0.get(id).map_or("", |text| text.trim())
    }

    fn number(&self, id: &str, range: RangeInclusive<f64>) -> Result<f64, Rejection> {
        let digits: String = self
            .text(id)
            .replace(self.text("currency"), "")
            .replace('%', "")
            .split_whitespace()
            .collect();
        let number = plain_number(&digits, true)
            .filter(|_| !crate::scenario::has_two_meanings(&digits.replace(',', "")));
        let number = number
            .and_then(|it| it.replace('_', "").parse::<f64>().ok())
            .filter(|it| range.contains(it));
        let [low, high] = [range.start(), range.end()].map(|end| format::trimmed(*end, 2));
        number.ok_or_else(|| self.invalid(id, &format!("a number from {low} to {high}")))
    }

    fn count(&self, id: &str, range: RangeInclusive<u32>) -> Result<u32, Rejection> {
        let count = self.text(id).parse().ok().filter(|count| range.contains(count));
        count.ok_or_else(|| {
            self.invalid(id, &format!("a whole number from {} to {}", range.start(), range.end()))
        })
    }

    fn invalid(&self, id: &str, expected: &str) -> Rejection {
        let label =
            FIELDS.iter().find(|(known, ..)| *known == id).map_or(id, |(_, label, ..)| label);
        Rejection::invalid(format!(
            "{label}: expected {expected}, found \u{2018}{}\u{2019}.",
            self.text(id)
        ))
    }
}

/// Writes a valid scenario from the answers.
pub fn scenario_text(answers: &BTreeMap<String, String>) -> Result<String, Rejection> {
    let answers = Answers(answers);
    let (funders, core, teams) = (
        answers.count("funders", 1..=1_000)?,
        answers.count("core", 1..=100)?,
        answers.count("teams", 1..=30)?,
    );
    let (money, small) =
        (answers.number("money", 1.0..=1e11)?, answers.number("small", 0.0..=1e11)?);
    let largest = if funders == 1 {
        1.0
    } else {
        answers.number("largest", (100 / funders).into()..=100.0)? / 100.0
    };
    let amount = |amount: f64| plain_number(&format::plain(amount, 2), true).unwrap_or_default();
    let arrivals = format::plain(answers.number("requests", 0.1..=300.0)? / f64::from(teams), 3);
    let size = format!(
        "{{ lognormal = {{ median = {}, sigma = 0.7 }} }}",
        amount(answers.number("cost", 1.0..=money)?)
    );
    let mut edits = vec![
        ("currency".to_owned(), quoted(answers.text("currency"))),
        (
            "horizon".to_owned(),
            format!("{} days", (365.0 * answers.number("years", 0.25..=30.0)?).round()),
        ),
        ("people.largest_funder.pledge".to_owned(), amount(largest * money)),
        ("people.other_funders.count".to_owned(), (funders - 1).to_string()),
        (
            "people.other_funders.pledge".to_owned(),
            amount((1.0 - largest) * money / f64::from((funders - 1).max(1))),
        ),
        ("people.core.count".to_owned(), core.to_string()),
        (format!("{ROUTE}.small.when.cost_at_most"), amount(small)),
        (format!("{ROUTE}.core.when.cost_above"), amount(small)),
        (format!("{ROUTE}.large.when.cost_above"), amount(answers.number("large", small..=1e11)?)),
        (
            format!("{ROUTE}.large.optimistic.objections.seats"),
            if funders > 2 { "2" } else { "1" }.to_owned(),
        ),
    ];
    let team = format!(
        "{{ members = 5, work = {{ arrivals = \"{arrivals} per month\", size = {size} }} }}"
    );
    edits.extend((1..=teams).map(|number| (format!("cells.team_{number}"), team.clone())));
    edits.extend(
        (1..=teams).map(|number| (format!("names.team_{number}"), format!("team {number}"))),
    );
    let mut removed = vec![
        (funders == 1, "people.other_funders".to_owned()),
        (core == 1, format!("{ROUTE}.core.recuse")),
    ];
    let mut set = |path: &str, value: &str| edits.push((path.to_owned(), value.to_owned()));
    match answers.count("say", 0..=3)? {
        0 => {}
        3 => set(&format!("{ROUTE}.large"), "none"),
        say => {
            let online = if say == 2 {
                ", period = \"7 days\", quorum = { participation = \"50%\" }"
            } else {
                ""
            };
            set(&format!("{ROUTE}.large.vote"), &format!("{{ body = \"funders\"{online} }}"));
            removed.push((true, format!("{ROUTE}.large.optimistic")));
        }
    }
    match answers.count("exit", 0..=2)? {
        0 => {}
        1 => set("exit.notice.length", "0 days"),
        _ => set("exit", "none"),
    }
    match answers.count("dishonest", 0..=2)? {
        0 => ["adversary", "captured"].into_iter().for_each(|path| set(path, "none")),
        choice => {
            set("adversary.insiders.seats", &if choice == 1 { 1 } else { core / 2 + 1 }.to_string())
        }
    }
    let text = apply("our-rules.toml", TEMPLATE, &edits)?;
    let mut tree = Tree::parse("", &text)?;
    removed
        .into_iter()
        .filter(|(is_removed, _)| *is_removed)
        .for_each(|(_, path)| tree.put(&path, None));
    let text = rewrite("our-rules.toml", &text, tree)?;
    Scenario::parse("our-rules", &text)?;
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn written(changed: &[(&str, &str)]) -> Result<Scenario, String> {
        let answers =
            FIELDS.iter().map(|(id, _, value, _)| (*id, *value)).chain(changed.iter().copied());
        let text =
            scenario_text(&answers.map(|(id, value)| (id.to_owned(), value.to_owned())).collect())
                .map_err(|it| it.1)?;
        Ok(Scenario::parse("answers", &text).expect("it was checked"))
    }

    #[test]
    fn every_choice_gives_another_valid_scenario_in_large_and_tiny_organisations() {
        for size in [&[][..], &[("funders", "1"), ("core", "1"), ("teams", "1"), ("small", "0")]] {
            for (id, _, _, choices) in FIELDS {
                let scenarios = (0..choices.len()).map(|at| {
                    written(&[size, &[(id, &at.to_string())]].concat()).expect(id).resolved
                });
                let n_distinct = crate::cli::number_format::distinct(scenarios).len();
                assert_eq!(
                    n_distinct + usize::from(id == "dishonest" && !size.is_empty()),
                    choices.len(),
                    "{id}"
                );
            }
        }
    }

    #[test]
    fn the_first_answers_give_no_warning() {
        let text = scenario_text(
            &FIELDS
                .iter()
                .map(|(id, _, value, _)| ((*id).to_owned(), (*value).to_owned()))
                .collect(),
        );
        assert_eq!(
            Scenario::parse_with("answers", &text.expect("valid answers"), &[])
                .map(|(_, warnings)| warnings),
            Ok(Vec::new())
        );
    }

    #[test]
    fn the_answers_reach_the_scenario_or_are_rejected_by_name() {
        let scenario = written(&[
            ("money", "£250,000"),
            ("currency", "£"),
            ("funders", "3"),
            ("largest", "50 %"),
            ("teams", "2"),
        ]);
        let tree = Tree::parse("", &scenario.expect("valid answers").resolved).expect("TOML");
        let paths = [
            "people.largest_funder.pledge",
            "people.other_funders.pledge",
            "cells.team_2.work.arrivals",
        ];
        assert_eq!(
            paths.map(|path| tree.at(path).map(Tree::plain)),
            ["125000", "62500", "3 per 30 days"].map(Some)
        );
        for (id, answer, label) in [
            ("largest", "5", "Share of"),
            ("money", "250.000", "All money"),
            ("teams", "", "Number of teams"),
        ] {
            assert!(
                written(&[(id, answer)]).is_err_and(|message| message.starts_with(label)),
                "{id}"
            );
        }
    }
}
