//! Decides what each column of a table of requests is read as.

use super::sheet::{Sheet, folded, quoted_list};
use super::{Question, Refusal, Selection};
use crate::edits::NONE;
use crate::file::requests::RequestColumns;
use crate::register::money::is_scaled;
use crate::table::currency::Currency;
use crate::table::heading_words;

/// The headings of one key, without blanks and in lower case. An earlier line is preferred to a
/// later one, and two columns of one line leave the choice to the user.
type Ranks = &'static [&'static str];

/// A sum that was awarded is preferred to one that was asked for.
const AMOUNT: Ranks = &[
    "amountawarded awardedamount awardamount",
    "amountapproved approvedamount",
    "amountgranted grantedamount grantamount",
    "amount",
    "cost",
    "amountrequested requestedamount requestamount",
    "amountappliedfor",
];
const DATE: Ranks = &[
    "date datereceived submitted created started",
    "datesubmitted submissiondate submittedat submittedon createdat createdon datecreated \
     requestdate daterequested applicationdate receiveddate",
];
const DECIDED: Ranks = &[
    "awarddate decisiondate dateapproved ended",
    "decided datedecided decidedon dateawarded approvaldate approveddate approvedon",
];
const OUTCOME: Ranks = &["outcome", "result", "decision", "status"];
const ASKER: Ranks =
    &["asker", "applicant", "author", "payee", "recipient", "recipientorgname", "requestedby"];

/// The columns that are read, by index.
pub(super) struct Columns {
    /// The columns of sums, the preferred one first; at least one.
    pub amounts: Vec<usize>,
    pub date: Option<usize>,
    pub decided: Option<usize>,
    pub outcome: Option<usize>,
    pub asker: Option<usize>,
}

/// Returns the word of a heading that names its currency, as in `Amount (EUR)`.
pub(super) fn currency_in(heading: &str) -> Option<String> {
    let last = heading_words(heading).into_iter().skip(1).next_back()?;
    Currency::parse(&last).map(|_| last.to_uppercase())
}

/// Returns the letters and digits of a heading in lower case, without a currency at its end.
fn bare(heading: &str) -> String {
    let mut words = heading_words(heading);
    if currency_in(heading).is_some() {
        words.pop();
        words.pop_if(|word| word == "in");
    }
    words.concat().chars().filter(|letter| letter.is_alphanumeric()).collect()
}

fn has_heading(rank: &str, bare_heading: &str) -> bool {
    rank.split(' ').any(|known| known == bare_heading)
}

/// Returns the headings that the user has chosen for any key.
fn chosen_headings(chosen: &RequestColumns) -> impl Iterator<Item = &String> {
    let RequestColumns { amount, date, decided, outcome, asker } = chosen;
    let amounts = amount.iter().flat_map(|headings| &headings.0);
    amounts.chain([date, decided, outcome, asker].into_iter().flatten())
}

/// Rates a cell as a heading: 1 if it is a usual one or the user has named it, and otherwise 0.
pub(super) fn score(cell: &str, selection: Selection) -> usize {
    let heading = bare(cell);
    let mut ranks = [AMOUNT, DATE, DECIDED, OUTCOME, ASKER].into_iter().flatten();
    let mut named = chosen_headings(selection.columns).chain(selection.only.keys());
    let is_known = ranks.any(|rank| has_heading(rank, &heading))
        || named.any(|name| folded(name) == folded(cell));
    usize::from(is_known)
}

/// Returns the column with a heading that the user has written under `key`, in any letter case.
pub(super) fn named(sheet: &Sheet, key: &str, heading: &str) -> Result<usize, Refusal> {
    let headings = sheet.headings();
    let is_it = |column: &usize| folded(headings[*column]) == folded(heading);
    let (found, hint) = match (0..headings.len()).filter(is_it).collect::<Vec<_>>()[..] {
        [only] => return Ok(only),
        [] => ("none", format!("the headings are {}", quoted_list(headings))),
        _ => ("several", "give each column a heading of its own".to_owned()),
    };
    let message = format!("expected one column `{heading}` for `{key}`, found {found}");
    Err(sheet.problem(message).hint(hint).into())
}

impl Columns {
    /// Takes the columns that the user has chosen, and recognises the others by their headings.
    pub(super) fn of(sheet: &Sheet, chosen: &RequestColumns) -> Result<Columns, Refusal> {
        let finder = Finder::new(sheet, chosen);
        let columns = Columns {
            amounts: finder.amounts(chosen)?,
            date: finder.one("date", chosen.date.as_deref(), DATE)?,
            decided: finder.one("decided", chosen.decided.as_deref(), DECIDED)?,
            outcome: finder.one("outcome", chosen.outcome.as_deref(), OUTCOME)?,
            asker: finder.one("asker", chosen.asker.as_deref(), ASKER)?,
        };
        if columns.dates().next().is_none() {
            return Err(finder.missing("date", "a column of dates, such as `Date` or `Award date`"));
        }

        let mut headings = columns.amounts.iter().map(|column| sheet.heading(*column));
        if let Some(heading) = headings.find(|heading| is_scaled(heading)) {
            let problem = sheet.problem(format!("expected sums of money, found `{heading}`"));
            let hint =
                "write whole sums, such as 70000 for 70 thousand, under the heading `Amount`";
            return Err(problem.hint(hint).into());
        }
        Ok(columns)
    }

    /// Returns the columns of dates: that of the request first, then that of the decision.
    pub(super) fn dates(&self) -> impl Iterator<Item = usize> + Clone + use<> {
        self.date.into_iter().chain(self.decided)
    }

    /// Says what each column is read as.
    pub(super) fn describe(&self, sheet: &Sheet) -> String {
        let quoted = |column: &usize| format!("`{}`", sheet.heading(*column));
        let amounts: Vec<String> = self.amounts.iter().map(quoted).collect();
        let mut parts = vec![format!("{} as `amount`", amounts.join(" or else "))];
        for (key, column) in [
            ("date", self.date),
            ("decided", self.decided),
            ("outcome", self.outcome),
            ("asker", self.asker),
        ] {
            parts.extend(column.map(|column| format!("{} as `{key}`", quoted(&column))));
        }
        format!("reading {}", folkmoot_base::format::list(&parts))
    }
}

/// Finds columns by their headings.
struct Finder<'s> {
    sheet: &'s Sheet,
    /// The columns that have a heading, and that the user has not chosen for any key.
    free: Vec<usize>,
}

impl<'s> Finder<'s> {
    fn new(sheet: &'s Sheet, chosen: &RequestColumns) -> Finder<'s> {
        let taken: Vec<String> = chosen_headings(chosen).map(|heading| folded(heading)).collect();
        let is_free = |column: &usize| {
            let heading = folded(sheet.heading(*column));
            !heading.is_empty() && !taken.contains(&heading)
        };
        Finder { sheet, free: (0..sheet.headings().len()).filter(is_free).collect() }
    }

    fn amounts(&self, chosen: &RequestColumns) -> Result<Vec<usize>, Refusal> {
        if let Some(headings) = &chosen.amount {
            return headings.0.iter().map(|heading| named(self.sheet, "amount", heading)).collect();
        }

        let mut amounts = Vec::new();
        for rank in AMOUNT {
            amounts.extend(self.of_rank("amount", rank)?);
        }
        if amounts.is_empty() {
            return Err(self.missing("amount", "a column of sums, such as `Amount` or `Cost`"));
        }
        Ok(amounts)
    }

    /// Returns the column of a key that takes one; `None` if there is none, or the user declines.
    fn one(
        &self,
        key: &'static str,
        chosen: Option<&str>,
        ranks: Ranks,
    ) -> Result<Option<usize>, Refusal> {
        match chosen {
            Some(NONE) => return Ok(None),
            Some(heading) => return named(self.sheet, key, heading).map(Some),
            None => {}
        }
        for rank in ranks {
            if let Some(column) = self.of_rank(key, rank)? {
                return Ok(Some(column));
            }
        }
        Ok(None)
    }

    /// Returns the column that has one of the headings of `rank`. A column without values does not
    /// count, since exports keep the columns that their owner never fills.
    fn of_rank(&self, key: &'static str, rank: &str) -> Result<Option<usize>, Refusal> {
        let sheet = self.sheet;
        let has_values = |column| (0..sheet.n_rows()).any(|row| sheet.value(row, column).is_some());
        let mut columns = self.free.clone();
        columns.retain(|it| has_heading(rank, &bare(sheet.heading(*it))) && has_values(*it));

        if columns.len() > 1 {
            return Err(self.ask(key, &format!("one column for `{key}`"), &columns));
        }
        Ok(columns.first().copied())
    }

    fn missing(&self, key: &'static str, expected: &str) -> Refusal {
        self.ask(key, expected, &self.free)
    }

    /// Refuses the table, and asks which of some columns a key stands for.
    fn ask(&self, key: &'static str, expected: &str, columns: &[usize]) -> Refusal {
        let headings: Vec<&str> = columns.iter().map(|it| self.sheet.heading(*it)).collect();
        let likely = headings.iter().find(|heading| heading.to_lowercase().contains(key));
        let example = likely.unwrap_or(&"HEADING");

        let message = format!("expected {expected}, found {}", quoted_list(headings.clone()));
        let hint =
            format!("choose the column by its heading: `columns = {{ {key} = {example:?} }}`");
        let headings = headings.into_iter().map(str::to_owned).collect();
        Refusal {
            problems: vec![self.sheet.problem(message).hint(hint)],
            question: Some(Question::Column { key, headings }),
        }
    }
}
