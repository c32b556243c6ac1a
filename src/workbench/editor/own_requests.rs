//! "Use our own requests": gives a kind of decision the requests of a table, or takes them back.
//!
//! The table is read once, and only its list of dates, sums and numbered askers enters the
//! scenario. Both are corrections of a fact, so they change the present rules and the amendments.

use super::facts::{fitted_preparation, with_preparation};
use super::parts::correct;
use super::shared_requests::{Listing, path_of, streams, with_listing};
use crate::edit::{amount_as_toml, apply, join, key_of, quoted};
use crate::rejection::Rejection;
use crate::session::{Session, Side};
use base64::Engine;
use folkmoot_analysis::fit::Counter;
use folkmoot_base::format::plain;
use folkmoot_base::math;
use folkmoot_base::sort::sort_numbers;
use folkmoot_base::stats::quantile;
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::{Pays, Problem, Problems, Scenario, Source};
use folkmoot_scenario_file::file::requests::{Covers, RequestColumns, RowFilter, Sign};
use folkmoot_scenario_file::requests::{
    AskerNumbers, NamedSeats, Refusal, RequestList, RequestTable, Selection, describe_requests,
    read_table,
};
use folkmoot_scenario_file::table::{Choice, Question};
use serde::Deserialize;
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
    answers: Answers,
}

/// The answers to the reader's questions so far, under the keys that a scenario has for them.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Answers {
    columns: RequestColumns,
    only: RowFilter,
    sign: Option<Sign>,
    years: Vec<i32>,
    covers: Option<Covers>,
}

impl OwnRequests {
    /// Changes the session and answers with a `notice`, or leaves it and answers with the
    /// `questions` that the user must settle first.
    pub(crate) fn apply(
        &self,
        session: &mut Session,
        counter: Counter,
    ) -> Result<Value, Rejection> {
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
        let streams = streams(scenario, kind);
        let Answers { columns, only, sign, years, covers } = &self.answers;
        let selection = Selection {
            columns,
            only,
            sign: *sign,
            years,
            covers: *covers,
            starts_on: scenario.starts_on,
            currency: &scenario.currency,
            needs_sums: streams.iter().any(|source| source.pays != Pays::Nothing),
            members: &named_seats(scenario, &streams),
        };

        let table = match read_table(bytes, "table", selection, &mut other_askers(scenario, kind)) {
            Ok(table) => table,
            Err(refusal) => return ask(refusal),
        };
        let notice = describe(&table, selection, streams.len());
        let listing = Listing { requests: table.requests, years: table.years, covers: *covers };
        let fitted = fitted_preparation(session, &with_table(side, kind, &listing), kind, counter)?;
        let edit =
            |side: &Side| with_preparation(side, &with_table(side, kind, &listing)?, &fitted);
        correct(session, "These requests do not fit.", &edit)?;
        Ok(json!({ "notice": ([&[notice], &fitted.sentences[..]].concat().join(" ")) }))
    }
}

/// Answers with the reader's questions, or rejects a table that no choice can mend.
fn ask(Refusal { problems, questions }: Refusal) -> Result<Value, Rejection> {
    if !questions.is_empty() {
        return Ok(json!({ "questions": questions.iter().map(shown).collect::<Value>() }));
    }

    let place = problems.first().and_then(line_of).map(|line| format!("Line {line}:"));
    let listing = problems.first().map(|problem| problem.listing.clone()).unwrap_or_default();
    let Rejection(cause, message) = Problems(problems).into();
    let notes = listing.iter().map(|line| capital(line) + ".");
    let sentences: Vec<String> = place.into_iter().chain([message]).chain(notes).collect();
    Err(Rejection(cause, sentences.join(" ")))
}

/// Returns a question as the page shows it.
fn shown(Question { text, key, choices, takes_several }: &Question) -> Value {
    let choice = |Choice { value, label, is_proposed }: &Choice| json!({ "value": value, "text": capital(&in_quotes(label)), "is_proposed": is_proposed });
    let choices: Value = choices.iter().map(choice).collect();
    json!({ "text": in_quotes(text), "key": key, "choices": choices, "takes_several": takes_several })
}

/// Puts quotation marks in the place of a message's backticks.
fn in_quotes(message: &str) -> String {
    let marks = ["", "\u{2018}"].into_iter().chain(["\u{2019}", "\u{2018}"].into_iter().cycle());
    marks.zip(message.split('`')).map(|(mark, part)| format!("{mark}{part}")).collect()
}

/// Returns the line of a table at which a problem points, from 1.
fn line_of(problem: &Problem) -> Option<usize> {
    Some(1 + problem.text.get(..problem.span.as_ref()?.start)?.matches('\n').count())
}

/// Gives the receipt of a table, for a kind with so many streams.
fn describe(table: &RequestTable, selection: Selection, n_streams: usize) -> String {
    let Selection { covers, starts_on, currency, .. } = selection;
    let list = RequestList::new(&table.requests, &table.years, covers, starts_on);
    let requests =
        list.iter().map(|list| format!("using your {}", describe_requests(&[list], currency)));

    let mut sentences: Vec<String> = requests.collect();
    if n_streams > 1 {
        sentences.push("those who ask make them in turn".to_owned());
    }
    sentences.push(format!("reading {}", table.receipt.columns));
    sentences.extend(table.receipt.describe_left_out(currency));
    sentences.extend(table.notes.iter().map(|note| note.message.clone()));

    let sentences: Vec<String> = sentences.iter().map(|it| capital(&in_quotes(it)) + ".").collect();
    sentences.join(" ")
}

/// Returns the members whom a table for some streams may name: those of the body of the only one.
fn named_seats(scenario: &Scenario, streams: &[&Source]) -> NamedSeats {
    let mut members = NamedSeats::default();
    if let [only] = streams {
        for group in
            scenario.bodies[only.body.idx()].groups.iter().map(|it| &scenario.groups[it.idx()])
        {
            members.add_group(group.count, group.members.iter().map(|it| it.name.as_str()));
        }
    }
    members
}

/// Returns the numbers of the askers in the lists of the other kinds of decision.
fn other_askers(scenario: &Scenario, kind: &str) -> AskerNumbers {
    let others = scenario.sources.iter().filter(|it| scenario.kinds[it.kind.idx()].name != kind);
    let requests = others.filter_map(Source::list).flat_map(RequestList::requests);
    AskerNumbers::beside(requests.filter_map(|request| request.asker))
}

/// Returns the median cost of all requests of some streams; `None` unless each is a list.
pub(crate) fn median_of_lists<'s>(streams: impl Iterator<Item = &'s Source>) -> Option<f64> {
    let mut costs = Vec::new();
    for source in streams {
        costs.extend(source.list()?.requests().iter().map(|request| request.cost.major()));
    }
    sort_numbers(&mut costs);
    quantile(&costs, 0.5)
}

/// Returns a side's text with a table's requests for a kind. The table's count takes the place of
/// one that was typed.
fn with_table(side: &Side, kind: &str, listing: &Listing) -> Result<String, Problems> {
    let mut bare = side.authored.clone();
    let streams = streams(&side.scenario, kind);
    let has_sums = listing.requests.iter().any(|request| request.amount.is_some());
    for source in &streams {
        let pays = format!("{}.pays", path_of(side, source));
        if has_sums && bare.text_at(&pays) == Some("nothing") {
            bare.put(&pays, None);
        }
    }

    let facts = join("facts", kind);
    if !streams.is_empty() {
        COUNT_KEYS.iter().for_each(|key| bare.put(&format!("{facts}.{key}"), None));
    }
    for path in [facts.as_str(), "facts"] {
        if bare.at(path).is_some_and(|table| table.entries().is_empty()) {
            bare.put(path, None);
        }
    }
    with_listing(side, bare, kind, listing)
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
        let size = if source.cost.is_free() { "0".to_owned() } else { size };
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
