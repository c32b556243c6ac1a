//! Puts the requests of each table in place of its name, and checks the keys beside them.

use super::TableSource;
use crate::file::ScenarioFile;
use crate::file::requests::RequestFile;
use crate::file::work::TableKeys;
use crate::problem::{Problem, Severity};
use crate::report;
use crate::requests::years::{self, YearSummary};
use crate::requests::{MAX_REQUESTS, Selection, TOO_MANY_HINT, facts, read_table};
use crate::settings::DayOfYear;
use crate::settings::calendar::parse_date;
use crate::syntax::document::Document;
use folkmoot_base::format::count;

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
    let loader = Loader { tables, document, starts_on: DayOfYear(first_day), currency: &currency };

    let mut n_requests = 0;
    for (path, mut keys) in file.table_keys() {
        if report::is_full(problems, Severity::Error) {
            return;
        }
        let found = loader.load_stream(&path, &mut keys).unwrap_or_else(|errors| errors);
        found.into_iter().for_each(|problem| report::add(problems, problem));

        n_requests += keys.requests.len();
        if n_requests > MAX_REQUESTS {
            let [most, found] = [MAX_REQUESTS, n_requests].map(count);
            let message = format!("expected at most {most} requests in all, found {found}");
            return report::add(problems, document.at(&path, message).hint(TOO_MANY_HINT));
        }
    }
    facts::fill(file, document);
}

struct Loader<'l> {
    tables: TableSource<'l>,
    document: &'l Document<'l>,
    starts_on: DayOfYear,
    currency: &'l str,
}

impl Loader<'_> {
    /// Loads the requests of the stream at `path`. Returns its notes, or else its errors.
    fn load_stream(&self, path: &str, keys: &mut TableKeys) -> Result<Vec<Problem>, Vec<Problem>> {
        let misplaced = self.misplaced_keys(path, keys);
        if !misplaced.is_empty() {
            return Err(misplaced);
        }
        let Some(name) = keys.table.as_deref() else {
            return self.keep_chosen_years(path, keys).map(|()| Vec::new());
        };

        let place = format!("{path}.table");
        let missing = |message: String, hint: &str| self.document.at(&place, message).hint(hint);
        let (bytes, shown) =
            self.tables.read(name, "requests", &missing).map_err(|problems| problems.0)?;
        let selection = Selection {
            columns: &keys.columns.take().unwrap_or_default(),
            only: &std::mem::take(keys.only),
            years: keys.years,
            starts_on: self.starts_on,
            currency: self.currency,
        };
        let table = read_table(bytes, &shown, selection).map_err(|refusal| refusal.problems)?;

        *keys.table = None;
        *keys.requests = table.requests;
        *keys.years = table.years;
        Ok(table.notes)
    }

    /// Returns an error for each key of a stream that its other keys leave no room for.
    fn misplaced_keys(&self, path: &str, keys: &TableKeys) -> Vec<Problem> {
        let says = |key: &&str| self.document.says(&format!("{path}.{key}"));
        let error = |key: &str, message: String| {
            self.document.at(&format!("{path}.{key}"), message).hint(format!("remove `{key}`"))
        };

        let (list, needing_table): (_, &[&str]) = match (&keys.table, keys.requests.is_empty()) {
            (Some(_), _) => (Some("table"), &[]),
            (None, false) => (Some("requests"), &["columns", "only"]),
            (None, true) => (None, &["columns", "only", "years"]),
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
    fn keep_chosen_years(&self, path: &str, keys: &mut TableKeys) -> Result<(), Vec<Problem>> {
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

        let key = if keys.years.is_empty() { "requests" } else { "years" };
        let problem = |message| self.document.at(&format!("{path}.{key}"), message);
        let present = YearSummary::all_of(keys.requests.iter(), self.starts_on);
        // The table from which the list was made may have covered a year without such requests.
        let years = years::choose(&present, keys.years, &|_| true, self.currency, &problem)
            .map_err(|problem| vec![*problem])?;

        let is_chosen = |request: &RequestFile| {
            request.recorded().is_some_and(|day| years.contains(&day.year(self.starts_on)))
        };
        keys.requests.retain(is_chosen);
        *keys.years = years;
        Ok(())
    }
}
