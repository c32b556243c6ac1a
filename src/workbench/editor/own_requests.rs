//! "Use our own requests": gives a kind of decision the requests of a table, or takes them back.
//!
//! The table is read once, and only its list of dates, sums and numbered askers enters the
//! scenario. Both are corrections of a fact, so they change the present rules and the amendments.

use super::parts::correct;
use crate::edit::{Tree, amount_as_toml, apply, join, key_of, quoted, rewrite};
use crate::rejection::Rejection;
use crate::session::{Session, Side};
use base64::Engine;
use folkmoot_base::format::{count_of, list, plain};
use folkmoot_base::math;
use folkmoot_base::sort::sort_numbers;
use folkmoot_base::stats::quantile;
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::{Problem, Problems, Scenario, Source};
use folkmoot_scenario_file::file::requests::{RequestColumns, RequestFile, RowFilter};
use folkmoot_scenario_file::requests::{Question, Refusal, RequestTable, Selection, read_table};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// What follows the number of requests a year, if they are counted in a list.
pub(super) const FROM_TABLE: &str = ", from your table";

/// The keys under `[facts]` that say how many requests there are.
const COUNT_KEYS: [&str; 3] = ["decided", "over", "decided_is_guess"];

/// The body of `POST /api/requests`.
#[derive(Deserialize)]
pub(crate) struct OwnRequests {
    /// The path of the kind of decision.
    row: String,
    /// The pasted text or the file, in base 64; `None` removes the list.
    table: Option<String>,
    #[serde(default)]
    columns: RequestColumns,
    #[serde(default)]
    years: Vec<i32>,
}

impl OwnRequests {
    /// Changes the session and answers with a `notice`, or leaves it and answers with a `question`
    /// that the user must settle first.
    pub(crate) fn apply(&self, session: &mut Session) -> Result<Value, Rejection> {
        let kind = key_of(&self.row);
        let Some(table) = &self.table else {
            correct(session, "The table cannot be removed.", &|side| without_list(side, kind))?;
            return Ok(
                json!({ "notice": "Requests are now drawn, with the table\u{2019}s rate and median." }),
            );
        };

        let sides = &session.valid_pair()?.sides;
        let Some(side) = sides.iter().find(|side| !streams(&side.scenario, kind).is_empty()) else {
            return Err(Rejection::invalid("This decision has no requests: it follows an event."));
        };
        let scenario = &side.scenario;
        let bytes = base64::engine::general_purpose::STANDARD
            .decode(table)
            .map_err(|error| Rejection::invalid(format!("The request is malformed: {error}.")))?;
        let selection = Selection {
            columns: &self.columns,
            only: &RowFilter::new(),
            years: &self.years,
            starts_on: scenario.starts_on,
            currency: &scenario.currency,
        };

        let table = match read_table(bytes, "table", selection) {
            Ok(table) => table,
            Err(refusal) => return ask(refusal, &scenario.currency),
        };
        let notice = describe(&table, streams(scenario, kind).len());
        correct(session, "These requests do not fit.", &|side| with_list(side, kind, &table))?;
        Ok(json!({ "notice": notice }))
    }
}

/// Answers with the reader's question, or rejects a table that no choice can mend.
fn ask(Refusal { problems, question }: Refusal, currency: &str) -> Result<Value, Rejection> {
    let question = match question {
        Some(Question::Column { key, headings }) if !headings.is_empty() => {
            let what = match key {
                "amount" => "the sums",
                "date" => "the days on which requests were made",
                "decided" => "the days on which they were decided",
                "outcome" => "the outcomes",
                _ => "those who ask",
            };
            json!({ "text": format!("Which column has {what}?"), "key": key, "headings": headings })
        }
        Some(Question::Years(years)) => {
            let years =
                years.iter().map(|it| json!({ "year": it.year, "text": it.describe(currency) }));
            json!({ "text": "Which years should be played? Choose whole ones.", "years": years.collect::<Value>() })
        }
        _ => {
            let line = problems.first().and_then(line_of);
            let Rejection(cause, message) = Problems(problems).into();
            let place = line.map_or_else(String::new, |line| format!("Line {line}: "));
            return Err(Rejection(cause, place + &message));
        }
    };
    Ok(json!({ "question": question }))
}

/// Returns the line of a table at which a problem points, from 1.
fn line_of(problem: &Problem) -> Option<usize> {
    Some(1 + problem.text.get(..problem.span.as_ref()?.start)?.matches('\n').count())
}

/// Says what was read from a table, for a kind with so many streams.
fn describe(table: &RequestTable, n_streams: usize) -> String {
    let years: Vec<String> = table.years.iter().map(i32::to_string).collect();
    let requests = count_of(table.requests.len(), "request");
    let mut sentences = vec![format!("Using your {requests} of {}.", list(&years))];
    if n_streams > 1 {
        sentences.push("Those who ask make them in turn.".to_owned());
    }
    sentences.extend(table.notes.iter().map(|note| capital(&note.message) + "."));
    sentences.join(" ")
}

/// Returns the streams of honest requests of a kind of decision.
fn streams<'s>(scenario: &'s Scenario, kind: &str) -> Vec<&'s Source> {
    let requests = scenario.sources.iter().filter(|it| !it.is_attack() && !it.is_motion);
    requests.filter(|source| scenario.kinds[source.kind.idx()].name == kind).collect()
}

/// Returns the median cost of all requests of some streams; `None` unless each is a list.
pub(super) fn median_of_lists<'s>(streams: impl Iterator<Item = &'s Source>) -> Option<f64> {
    let mut costs = Vec::new();
    for source in streams {
        costs.extend(source.list()?.requests().iter().map(|request| request.cost.major()));
    }
    sort_numbers(&mut costs);
    quantile(&costs, 0.5)
}

fn path_of(side: &Side, source: &Source) -> String {
    let path = join("proposals", &source.name);
    if side.authored.at(&path).is_some() { path } else { join("cells", &source.name) + ".work" }
}

/// Returns a side's text with a table's requests dealt out to the streams of a kind, in turn.
fn with_list(side: &Side, kind: &str, table: &RequestTable) -> Result<String, Problems> {
    let streams = streams(&side.scenario, kind);
    let mut edits = Vec::new();
    for (at, source) in streams.iter().enumerate() {
        let path = path_of(side, source);
        let own: Vec<&RequestFile> =
            table.requests.iter().skip(at).step_by(streams.len()).collect();
        edits.push((format!("{path}.requests"), as_toml(&own)));
        edits.push((format!("{path}.years"), as_toml(&table.years)));
        edits.push((format!("{path}.anticipates"), "none".to_owned()));
        if side.authored.at(&format!("{path}.pays")).map(Tree::plain) == Some("nothing") {
            edits.push((format!("{path}.pays"), "none".to_owned()));
        }
    }

    // An earlier list goes as a whole, which is far quicker than changing it row by row.
    let mut bare = side.authored.clone();
    for source in &streams {
        bare.put(&format!("{}.requests", path_of(side, source)), None);
    }
    if !streams.is_empty() {
        recount(&mut bare, kind, table);
    }
    apply("", &rewrite("", &side.text, bare)?, &edits)
}

/// Removes the count that was typed for a kind. Any other stated fact gets the table's count.
fn recount(scenario: &mut Tree, kind: &str, table: &RequestTable) {
    let facts = join("facts", kind);
    let stated = scenario.at(&facts).map_or(&[][..], Tree::entries);
    if stated.iter().all(|(key, _)| COUNT_KEYS.contains(&key.as_str())) {
        scenario.put(&facts, None);
        if scenario.at("facts").is_some_and(|all| all.entries().is_empty()) {
            scenario.put("facts", None);
        }
        return;
    }

    scenario.put(&format!("{facts}.decided_is_guess"), None);
    scenario.set(&format!("{facts}.decided"), &table.requests.len().to_string());
    scenario.set(&format!("{facts}.over"), &quoted(&count_of(table.years.len(), "year")));
}

/// Returns a side's text with each list of a kind replaced by its rate, and by a lognormal
/// distribution with its median and spread.
fn without_list(side: &Side, kind: &str) -> Result<String, Problems> {
    let mut edits = Vec::new();
    for source in streams(&side.scenario, kind).into_iter().filter(|it| it.list().is_some()) {
        let median = source.cost.median();
        let costs = source.expected();
        let n_costs = costs.len() as f64;
        let logs = costs.map(|request| math::ln(request.cost.major() / median));
        let sigma = plain(math::sqrt(logs.map(|log| log * log).sum::<f64>() / n_costs), 1);

        let path = path_of(side, source);
        let rate = format!("{} per year", plain(source.per_year(), 2));
        let size =
            format!("{{ lognormal = {{ median = {}, sigma = {sigma} }} }}", amount_as_toml(median));
        edits.push((format!("{path}.arrivals"), quoted(&rate)));
        edits.push((format!("{path}.size"), size));
    }

    // Facts that the file states beside those of the list still need their count.
    let facts = join("facts", kind);
    for key in ["over", "decided"].map(|key| format!("{facts}.{key}")) {
        if side.authored.at(&facts).is_some() && side.authored.at(&key).is_none() {
            edits.extend(side.resolved.at(&key).map(|value| (key, value.inline())));
        }
    }
    apply("", &side.text, &edits)
}

fn as_toml<T: Serialize>(values: &[T]) -> String {
    let mut text = String::new();
    values
        .serialize(toml::ser::ValueSerializer::new(&mut text))
        .expect("requests and years have a form in the file format");
    text
}
