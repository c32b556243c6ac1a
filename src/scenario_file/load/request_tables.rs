//! Puts the requests of each table in place of its name, and checks the keys beside them.

use super::TableSource;
use crate::defaults::payments::pays_listed_sums;
use crate::file::ScenarioFile;
use crate::file::requests::{RequestFile, cycle_days};
use crate::file::work::TableKeys;
use crate::problem::{Problem, Severity};
use crate::report;
use crate::requests::period::Dating;
use crate::requests::{
    AskerNumbers, MAX_REQUESTS, NamedSeats, Selection, TOO_MANY_HINT, facts, read_table,
};
use crate::settings::DayOfYear;
use crate::settings::calendar::parse_date;
use crate::syntax::document::Document;
use crate::table::{Question, Receipt, open_questions};
use folkmoot_base::format::count;
use std::collections::{BTreeMap, BTreeSet};

/// The keys that describe drawn requests, and so cannot stand beside listed ones.
const KEYS_OF_DRAWN_REQUESTS: [&str; 4] = ["arrivals", "months", "day", "size"];

/// Loads the requests of every stream, fills the facts that they state, and adds what is wrong to
/// `problems`.
pub(super) fn load(
    tables: TableSource,
    document: &Document,
    file: &mut ScenarioFile,
    problems: &mut Vec<Problem>,
) {
    let first_day = file.starts_on.as_deref().and_then(parse_date).unwrap_or_default();
    let currency = file.currency.clone();
    let streams = Stream::all_of(file);
    let keys = file.table_keys();
    let listed = keys.iter().flat_map(|(_, keys)| keys.requests.iter());
    let mut loader = Loader {
        tables,
        document,
        starts_on: DayOfYear(first_day),
        currency: &currency,
        askers: AskerNumbers::beside(listed.filter_map(|request| request.asker)),
        receipts: BTreeMap::new(),
    };

    let mut n_requests = 0;
    for ((path, mut keys), stream) in keys.into_iter().zip(&streams) {
        if report::is_full(problems, Severity::Error) {
            return;
        }
        let found = loader.load_stream(&path, stream, &mut keys).unwrap_or_else(|errors| errors);
        found.into_iter().for_each(|problem| report::add(problems, problem));

        n_requests += keys.requests.len();
        if n_requests > MAX_REQUESTS {
            let [most, found] = [MAX_REQUESTS, n_requests].map(count);
            let message = format!("expected at most {most} requests in all, found {found}");
            return report::add(problems, document.at(&path, message).hint(TOO_MANY_HINT));
        }
    }
    file.receipts = loader.receipts;
    facts::fill(file, document);
}

/// What the rest of a scenario says of a stream, or of the work of a cell.
struct Stream {
    name: String,
    /// Whether its requests are paid, if they have sums.
    needs_sums: bool,
    /// The members who ask, if the stream has a table.
    members: NamedSeats,
}

impl Stream {
    /// Returns the streams in the order of `ScenarioFile::table_keys`.
    fn all_of(file: &ScenarioFile) -> Vec<Stream> {
        let mut streams = Vec::new();
        for (name, _) in file.cells.0.iter().filter(|(_, cell)| cell.work.is_some()) {
            let members = NamedSeats::default();
            streams.push(Stream { name: name.clone(), needs_sums: true, members });
        }

        for (name, stream) in &file.proposals.0 {
            let needs_sums = pays_listed_sums(file, stream);

            let mut members = NamedSeats::default();
            if stream.table.is_some() {
                members = named_seats(file, &stream.body);
            }
            streams.push(Stream { name: name.clone(), needs_sums, members });
        }
        streams
    }
}

/// Returns the members of a body in the order of their seats.
fn named_seats(file: &ScenarioFile, body: &str) -> NamedSeats {
    let mut members = NamedSeats::default();
    for (_, group) in file.people.0.iter().filter(|(_, it)| it.seats.iter().any(|it| it == body)) {
        let n_members = group.count.unwrap_or(group.members.len() as u32);
        members.add_group(n_members, group.members.iter().map(|member| member.name.as_str()));
    }
    members
}

struct Loader<'l> {
    tables: TableSource<'l>,
    document: &'l Document<'l>,
    starts_on: DayOfYear,
    currency: &'l str,
    askers: AskerNumbers,
    receipts: BTreeMap<String, Receipt>,
}

impl Loader<'_> {
    /// Loads the requests of the stream at `path`. Returns its notes, or else its errors.
    fn load_stream(
        &mut self,
        path: &str,
        stream: &Stream,
        keys: &mut TableKeys,
    ) -> Result<Vec<Problem>, Vec<Problem>> {
        let misplaced = self.misplaced_keys(path, keys);
        if !misplaced.is_empty() {
            return Err(misplaced);
        }
        if keys.table.is_some() || !keys.requests.is_empty() {
            *keys.selective &= self.document.says(&format!("{path}.selective"));
        }
        let Some(name) = keys.table.as_deref() else {
            return self.keep_chosen_years(path, stream, keys).map(|()| Vec::new());
        };

        let place = format!("{path}.table");
        let missing = |message: String, hint: &str| self.document.at(&place, message).hint(hint);
        let (bytes, shown) =
            self.tables.read(name, "requests", &missing).map_err(|problems| problems.0)?;
        let selection = Selection {
            columns: &keys.columns.take().unwrap_or_default(),
            only: &std::mem::take(keys.only),
            sign: keys.sign.take(),
            years: keys.years,
            covers: keys.covers,
            starts_on: self.starts_on,
            currency: self.currency,
            needs_sums: stream.needs_sums,
            members: &stream.members,
        };
        let table = read_table(bytes, &shown, selection, &mut self.askers)
            .map_err(|refusal| refusal.problems)?;

        *keys.table = None;
        *keys.requests = table.requests;
        *keys.years = table.years;
        let notes = [table.receipt.note(self.currency)].into_iter().chain(table.notes).collect();
        self.receipts.insert(stream.name.clone(), table.receipt);
        Ok(notes)
    }

    /// Returns an error for each key of a stream that its other keys leave no room for.
    fn misplaced_keys(&self, path: &str, keys: &TableKeys) -> Vec<Problem> {
        let says = |key: &&str| self.document.says(&format!("{path}.{key}"));
        let error = |key: &str, message: String| {
            self.document.at(&format!("{path}.{key}"), message).hint(format!("remove `{key}`"))
        };

        let (list, needing_table): (_, &[&str]) = match (&keys.table, keys.requests.is_empty()) {
            (Some(_), _) => (Some("table"), &[]),
            (None, false) => (Some("requests"), &["columns", "only", "sign"]),
            (None, true) => (None, &["columns", "only", "sign", "years", "covers"]),
        };
        let mut errors = Vec::new();
        for key in needing_table.iter().copied().filter(says) {
            errors.push(error(key, format!("expected a `table` for `{key}`, found none")));
        }

        let Some(list) = list else { return errors };
        let mut rivals: Vec<&str> = KEYS_OF_DRAWN_REQUESTS.into_iter().filter(says).collect();
        rivals.extend(keys.anticipates.then_some("anticipates"));
        rivals.extend((list == "table" && !keys.requests.is_empty()).then_some("requests"));
        for key in rivals {
            errors.push(error(key, format!("expected `{list}` or `{key}`, found both")));
        }
        errors
    }

    /// Chooses among the years of requests that the scenario lists itself.
    fn keep_chosen_years(
        &self,
        path: &str,
        stream: &Stream,
        keys: &mut TableKeys,
    ) -> Result<(), Vec<Problem>> {
        if keys.requests.is_empty() {
            return Ok(());
        }
        let is_unsound = |request: &RequestFile| {
            request.recorded().is_none() || request.date > request.decided.or(request.date)
        };
        if let Some(at) = keys.requests.iter().position(is_unsound) {
            let message = "expected a `date`, a day `decided`, or both in that order";
            let problem = self.document.at(&format!("{path}.requests.{at}"), message);
            return Err(vec![problem.hint("write `{ date = \"2026-03-04\", amount = 500 }`")]);
        }

        let error = |key: &str, (message, hint): (String, String)| {
            vec![self.document.at(&format!("{path}.{key}"), message).hint(hint)]
        };
        if let Some(at) =
            keys.requests.iter().position(|it| stream.needs_sums && it.amount.is_none())
        {
            let hint = "write `amount = 500`; only a request that spends nothing needs none";
            let refusal = ("missing key `amount`".to_owned(), hint.to_owned());
            return Err(error(&format!("requests.{at}"), refusal));
        }

        // The table from which the list was made may have covered a year without such requests.
        let dating = Dating::of(keys.requests.iter(), BTreeSet::new(), self.starts_on);
        dating.check_years(keys.years).map_err(|refusal| error("years", refusal))?;
        let Some(years) = dating.years_to_play(keys.years) else {
            let question = dating.question_on_years(Some(self.currency));
            let asked = open_questions("", &[question], "beside `requests`", &Question::in_toml);
            let message = "expected requests within 365 days, or `years`, found a longer time";
            let placed = self.document.at(&format!("{path}.requests"), message);
            return Err(vec![Problem { hint: asked.hint, listing: asked.listing, ..placed }]);
        };

        let is_chosen = |request: &RequestFile| {
            let year = request.recorded().map(|day| day.year(self.starts_on));
            years.is_empty() || year.is_some_and(|year| years.contains(&year))
        };
        keys.requests.retain(is_chosen);
        let cycle = cycle_days(keys.requests, &years, keys.covers);
        dating.check_covers(&years, cycle).map_err(|refusal| error("covers", refusal))?;
        *keys.years = years;
        Ok(())
    }
}
