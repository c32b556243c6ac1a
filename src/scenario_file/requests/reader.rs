//! Reads a table of requests into the list that a scenario keeps.

use super::columns::{self, Columns, Readings};
use super::period::Dating;
use super::rows::{Entry, Ledger};
use super::sheet::Sheet;
use super::signs::Signs;
use super::{AskerNumbers, MAX_REQUESTS, Refusal, RequestTable, Selection, TOO_MANY_HINT};
use crate::file::requests::{RequestFile, Sign, cycle_days};
use crate::problem::Problem;
use crate::register::normalised_name;
use crate::table::{
    LeftOut, Question, Receipt, RowCount, open_questions, warn_of_blank_rows, with_notes,
};
use folkmoot_base::format::{count, count_of};

/// Reads the requests of a CSV file or a workbook, which messages call `shown`. `askers` numbers
/// those who ask.
///
/// # Errors
/// If the table leaves a question open, a chosen row cannot be read, the sums are in several
/// currencies or not in the scenario's, or there are no requests or too many.
pub fn read_table(
    bytes: Vec<u8>,
    shown: &str,
    selection: Selection,
    askers: &mut AskerNumbers,
) -> Result<RequestTable, Refusal> {
    let score = |cell: &str| columns::score(cell, selection);
    let sheet = Sheet::decode(bytes, shown, &score).map_err(|problems| problems.0)?;
    read_sheet(&sheet, selection, askers).map_err(|Refusal { problems, questions }| Refusal {
        problems: with_notes(problems, &sheet.layout.notes),
        questions,
    })
}

fn read_sheet(
    sheet: &Sheet,
    selection: Selection,
    askers: &mut AskerNumbers,
) -> Result<RequestTable, Refusal> {
    if sheet.n_rows() == 0 {
        return Err(no_requests(sheet).into());
    }
    let Readings { first, others, mut questions } = Readings::of(sheet, selection)?;
    let mut reader = Reader::new(sheet, &first, selection)?;

    // An answer must not bring a new question, so those of the other readings are asked too.
    reader.ask(&mut questions);
    for columns in &others {
        Reader::new(sheet, columns, selection)?.ask(&mut questions);
    }
    if questions.is_empty() {
        return reader.finish(askers);
    }

    let asked = open_questions(sheet.name(), &questions, "beside `table`", &Question::in_toml);
    let currency = reader.check_currency().err().map(|problem| *problem);
    Err(Refusal { problems: [asked].into_iter().chain(currency).collect(), questions })
}

fn no_requests(sheet: &Sheet) -> Problem {
    sheet
        .problem("expected one row for each request, found none with a date and a sum")
        .hint("the first row names the columns, such as `Date` and `Amount`")
}

/// A table under one reading of its columns.
struct Reader<'s> {
    sheet: &'s Sheet,
    columns: &'s Columns,
    selection: Selection<'s>,
    /// The rows, of which those outside the user's `sign` and `years` are left out.
    ledger: Ledger<'s>,
    /// The dates of the requests of all years.
    dating: Dating,
    notes: Vec<Problem>,
}

impl<'s> Reader<'s> {
    fn new(
        sheet: &'s Sheet,
        columns: &'s Columns,
        selection: Selection<'s>,
    ) -> Result<Reader<'s>, Refusal> {
        let Selection { sign, years, starts_on, .. } = selection;
        let mut ledger = Ledger::of(sheet, columns, selection)?;
        if sign.is_some() {
            ledger.leave_out(LeftOut::Sign, &|entry| Sign::of(entry.hundredths()) != sign);
        }

        let requests = ledger.entries.iter().map(|entry| &entry.request);
        let dating = Dating::of(requests, std::mem::take(&mut ledger.recorded), starts_on);
        if !years.is_empty() {
            let year = |entry: &Entry| entry.request.recorded().map(|day| day.year(starts_on));
            ledger.leave_out(LeftOut::Years, &|it| year(it).is_none_or(|it| !years.contains(&it)));
        }
        Ok(Reader { sheet, columns, selection, ledger, dating, notes: sheet.layout.notes.clone() })
    }

    fn signs(&self) -> Signs {
        Signs::of(self.ledger.entries.iter().map(Entry::hundredths))
    }

    /// Adds the open questions on the rows, the signs and the period, unless they are there.
    fn ask(&mut self, questions: &mut Vec<Question>) {
        let Selection { years, covers, currency, .. } = self.selection;
        for Entry { row, .. } in &self.ledger.entries {
            self.ledger.sorter.count(&|column| self.sheet.text(*row, column));
        }
        let mut own = self.ledger.sorter.questions();

        // While a column is in doubt, money could be the sum of codes or of unit prices.
        let currency = questions.is_empty().then_some(currency);

        // Among fewer rows or years, a sign that is rare now may no longer be.
        let played = self.dating.years_to_play(years);
        let signs = self.signs();
        if signs.has_both() && (signs.usual().is_none() || !own.is_empty() || played.is_none()) {
            own.push(signs.question(currency));
        }

        // Until the rows and the signs are settled, the money of a year would include income.
        match played {
            None => own.push(self.dating.question_on_years(currency.filter(|_| own.is_empty()))),
            Some(years) if covers.is_none() => own.extend(self.dating.question_on_covers(&years)),
            Some(_) => {}
        }

        for question in own {
            if questions.iter().all(|asked| asked.key != question.key) {
                questions.push(question);
            }
        }
    }

    fn check_currency(&self) -> Result<(), Box<Problem>> {
        let sums: Vec<_> = self.ledger.entries.iter().filter_map(|entry| entry.sum).collect();
        self.ledger.sums.check_currency(&sums)
    }

    /// Returns the requests of a table that leaves no question open.
    fn finish(mut self, askers: &mut AskerNumbers) -> Result<RequestTable, Refusal> {
        let problems = self.ledger.faults.problems(self.sheet.n_rows());
        if !problems.is_empty() {
            return Err(problems.into());
        }

        let usual = self.signs().usual();
        let is_refund =
            |entry: &Entry| entry.sum.is_some() && Sign::of(entry.hundredths()) != usual;
        self.ledger.leave_out(LeftOut::Refund, &is_refund);
        self.check_number()?;
        self.check_currency()?;

        self.notes.extend(self.ledger.sums.note_on_thousands());
        self.warn_of_left_out_rows();
        self.note_unknown_outcomes();
        self.drop_early_decisions();

        let receipt = self.receipt();
        let requests = self.with_numbered_askers(askers);
        let years = self.dating.years_to_play(self.selection.years).unwrap_or_default();
        let cycle = cycle_days(&requests, &years, self.selection.covers);
        self.dating.check_covers(&years, cycle).map_err(|refusal| self.error(refusal))?;
        Ok(RequestTable { requests, years, receipt, notes: self.notes })
    }

    fn error(&self, (message, hint): (String, String)) -> Problem {
        self.sheet.problem(message).hint(hint)
    }

    /// Checks that there are requests, in the chosen years too, and not too many.
    fn check_number(&self) -> Result<(), Refusal> {
        let n_requests = self.ledger.entries.len();
        let has_other_years = self.ledger.left_out.contains_key(&LeftOut::Years);
        if n_requests == 0 && !has_other_years {
            let left_out = self.receipt().describe_left_out(self.selection.currency);
            return Err(
                Problem { listing: Vec::from_iter(left_out), ..no_requests(self.sheet) }.into()
            );
        }
        self.dating.check_years(self.selection.years).map_err(|refusal| self.error(refusal))?;

        if n_requests > MAX_REQUESTS {
            let [most, found] = [MAX_REQUESTS, n_requests].map(count);
            let message = format!("expected at most {most} requests, found {found}");
            return Err(self.sheet.problem(message).hint(TOO_MANY_HINT).into());
        }
        Ok(())
    }

    fn receipt(&self) -> Receipt {
        let mut requests = RowCount::default();
        self.ledger.entries.iter().for_each(|entry| requests.add(entry.hundredths()));
        Receipt {
            table: self.sheet.name().to_owned(),
            columns: self.columns.describe(self.sheet),
            requests,
            left_out: self.ledger.left_out.clone(),
        }
    }

    /// Warns of the rows that `only` cannot place, and of a total that shows rows to be missing.
    fn warn_of_left_out_rows(&mut self) {
        let Reader { sheet, ledger, notes, .. } = self;
        if let (Some((row, column)), Some(blank)) =
            (ledger.first_blank, ledger.left_out.get(&LeftOut::Blank))
        {
            let heading = sheet.heading(column);
            notes.push(warn_of_blank_rows(sheet.name(), heading, blank.rows, sheet.line(row)));
        }

        if ledger.n_undated_refusals > 0 {
            let refused = count_of(ledger.n_undated_refusals, "refused request");
            let hint = "give them the day of their decision, or they will not count as refusals";
            let message = format!("leaving out {refused} without a date");
            notes.push(sheet.problem(message).hint(hint).warning());
        }

        // A total may or may not count the rows that are void or have no date.
        let is_doubtful =
            [LeftOut::NeverMade, LeftOut::NoDate].map(|it| ledger.left_out.contains_key(&it));
        if let Some(row) = ledger.totals.first_wrong().filter(|_| is_doubtful == [false; 2]) {
            let message = format!("the total in line {} is not that of the rows", sheet.line(row));
            notes.push(sheet.problem(message).hint("check that no row is missing").warning());
        }
    }

    /// Notes the requests whose outcome is written in unknown words. The words are not quoted,
    /// because free text may hold a name.
    fn note_unknown_outcomes(&mut self) {
        let Some(column) = self.columns.outcome else { return };
        let unstated = self.ledger.entries.iter().filter(|entry| entry.request.outcome.is_none());
        let mut rows: Vec<usize> = unstated.map(|entry| entry.row).collect();
        rows.retain(|row| self.sheet.value(*row, column).is_some());

        let Some(first) = rows.first() else { return };
        let message = format!(
            "`{}` states no outcome in {}, from line {}",
            self.sheet.heading(column),
            count_of(rows.len(), "row"),
            self.sheet.line(*first)
        );
        let hint = "these requests are simulated, but only words such as `approved` and `declined` \
                    count towards `[facts]`";
        self.notes.push(self.sheet.problem(message).hint(hint).note());
    }

    /// Forgets the day of a decision that comes before its request, with a warning.
    fn drop_early_decisions(&mut self) {
        let mut rows = Vec::new();
        for Entry { request, row, .. } in &mut self.ledger.entries {
            if request.decided.is_some() && request.decided < request.date {
                request.decided = None;
                rows.push(*row);
            }
        }

        let Some(first) = rows.first() else { return };
        let message = format!(
            "the decision comes before the request in {}, from line {}, and gives no wait there",
            count_of(rows.len(), "row"),
            self.sheet.line(*first)
        );
        let hint = "correct the dates, or write `columns.date = \"none\"` if that column does \
                    not say when requests were made";
        self.notes.push(self.sheet.problem(message).hint(hint).warning());
    }

    /// Sorts the requests by date, sum and asker, and numbers the askers in that order.
    fn with_numbered_askers(&self, askers: &mut AskerNumbers) -> Vec<RequestFile> {
        let name = |row| self.sheet.value(row, self.columns.asker?).map(normalised_name);
        let mut named: Vec<(RequestFile, Option<String>)> =
            self.ledger.entries.iter().map(|entry| (entry.request, name(entry.row))).collect();
        named.sort_by_cached_key(|(it, name)| {
            (it.recorded(), it.cost(), name.clone(), it.date, it.decided, it.outcome)
        });

        let mut requests = Vec::new();
        for (request, name) in named {
            let asker = name.map(|name| askers.of(name, self.selection.members));
            requests.push(RequestFile { asker, ..request });
        }
        requests
    }
}
