//! Tells money from tokens, and a pledge from a regular payment.
//!
//! The rules never turn a column of tokens into money or back, because one table serves several
//! rule sets. They only decide whether what the table and the group suggest is certain enough.

use super::Register;
use super::headers::{ADDRESS_HEADINGS, is_in_word_list, normalise_heading};
use super::names::hex_digits;
use super::usage::TokenUse;
use crate::diagnostics::error_messages;
use crate::file::people::Repeats;
use crate::problem::{Problem, Severity};
use crate::table::currency::{Currency, has_currency, is_currency};
use crate::table::{Figure, heading_words};

/// Words of a heading that mean money given to the organisation.
const PLEDGE_WORDS: &str = "pledge pledges pledged contribution contributions contributed donation \
                            donations donated";

/// Words of a heading that mean money given to the organisation only in a table of funders.
const MONEY_WORDS: &str = "amount amounts value sum total money grant grants granted gift gifts \
                           funding commitment committed investment invested capital sponsorship \
                           paid payment payments fee fees dues subscription";

/// Words that may accompany a word for money in the heading of a pledge.
const FILLER_WORDS: &str = "in of one off time";

/// Words of a heading or a cell that say that a payment recurs.
const RECURRING_WORDS: &str = "annual annually yearly year yr quarterly quarter monthly month \
                               weekly week recurring fee fees dues subscription";

/// Words of a heading whose cells say how often a member pays.
const FREQUENCY_WORDS: &str = "frequency interval period recurrence cycle cadence type schedule";

/// Words of a heading whose amounts are summed over time.
const SUMMED_WORDS: &str = "total lifetime";

/// Words of a heading whose amounts are not in whole units of a currency.
const SCALE_WORDS: &str = "000 000s k m mn bn thousand thousands million millions keur kusd kgbp \
                           teur meur musd cents pence percent percentage";

/// Words in the heading of the names which show that the table lists funders.
pub(super) const FUNDER_WORDS: &str = "funder funders donor donors sponsor sponsors patron patrons \
                                       backer backers supporter supporters grantor";
const HOLDER_WORDS: &str = "holder holders shareholder shareholders tokenholder voter delegate";

pub(super) const SCALED_HINT: &str = "convert the numbers into whole sums, such as 70000 for 70 thousand, and \
                           call the column `Pledge`";

/// What a column of amounts holds.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Meaning {
    Tokens,
    Pledge,
    Ambiguous,
}

/// Whom the column of names lists.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Listed {
    Funders,
    Holders,
    Unknown,
}

fn has_word(text: &str, list: &str) -> bool {
    heading_words(text).iter().any(|word| is_in_word_list(list, word))
}

/// Returns whether a cell or a heading says that a payment recurs.
fn says_recurring(cell: &str) -> bool {
    let is_yearly =
        has_word(cell, "annum") || normalise_heading(cell) == "pa" || cell.contains("p.a");
    (is_yearly || has_word(cell, RECURRING_WORDS)) && !cell.to_lowercase().contains("this year")
}

/// Returns whether a heading is like `Amount (€000)` or `Amount (%)`.
pub(crate) fn is_scaled(heading: &str) -> bool {
    let heading = heading.to_lowercase();
    let mut words = heading.split(|sign: char| !sign.is_alphanumeric());
    // In `Amount with 20% tax`, the sign is no unit.
    let is_percent = heading.contains('%') && !heading.contains(|sign: char| sign.is_ascii_digit());
    is_percent || words.any(|word| is_in_word_list(SCALE_WORDS, word))
}

/// Returns whether a heading says only that its column has amounts, of money or of tokens.
fn is_neutral(heading: &str) -> bool {
    is_in_word_list("amount value", &normalise_heading(heading))
}

pub(super) fn is_balance(heading: &str) -> bool {
    has_word(heading, "balance")
}

/// Returns whether a heading may be that of money.
pub(super) fn speaks_of_money(heading: &str) -> bool {
    has_word(heading, PLEDGE_WORDS) || has_word(heading, MONEY_WORDS) || has_currency(heading)
}

/// Returns whether a heading without blanks ends in a word for money, as `donorpledge` does.
fn ends_in_money(heading: &str) -> bool {
    // Shorter words would match the endings of too many unrelated headings.
    const MIN_LETTERS: usize = 6;

    let heading = normalise_heading(heading);
    let mut words = PLEDGE_WORDS.split(' ').chain(MONEY_WORDS.split(' ')).chain(["received"]);
    words.any(|word| word.len() >= MIN_LETTERS && heading.ends_with(word))
}

impl Register {
    /// Decides what a column holds whose heading is a synonym of `tokens`.
    pub(super) fn meaning_of(&self, column: usize) -> Meaning {
        if self.column("currency").is_some() || self.has_money_cells(column) {
            return Meaning::Pledge;
        }

        let heading = self.heading(column);
        let Some(group) = self.usage.group else { return Meaning::Tokens };
        if !is_neutral(heading) || group.has_decimals {
            return Meaning::Tokens;
        }

        match (group.token_use, self.listed()) {
            (TokenUse::Never, _) if has_currency(heading) => Meaning::Pledge,
            (_, Listed::Holders) | (TokenUse::Counted, Listed::Unknown) => Meaning::Tokens,
            (TokenUse::Never, _) if self.lists_funders() => Meaning::Pledge,
            _ => Meaning::Ambiguous,
        }
    }

    /// Returns whether a column holds tokens, if its heading is a synonym of `tokens` and another
    /// column has the pledges. An amount or a balance may then be what was paid or is still owed,
    /// and is rejected if nothing says which.
    pub(super) fn holds_tokens_beside_pledges(&mut self, column: usize) -> bool {
        let heading = self.heading(column);
        if !is_neutral(heading) && normalise_heading(heading) != "balance" {
            return true;
        }
        if has_currency(heading) || self.has_money_cells(column) {
            return false;
        }

        match (self.listed(), self.usage.group) {
            (Listed::Holders, _) => true,
            (_, Some(group)) => group.has_decimals || self.may_count_tokens(),
            (Listed::Funders, None) => false,
            (Listed::Unknown, None) => {
                let message =
                    format!("expected a heading that says money or tokens, found `{heading}`");
                let hint = format!(
                    "write `{}` if it is voting weight, or `{}` to count the pledges",
                    self.choice("tokens", column),
                    self.usage.syntax.choice("tokens", &["none"])
                );
                self.report_error(self.heading_location(column), message, &hint);
                false
            }
        }
    }

    /// Returns the candidates for the pledges if a column is a balance beside other money. Such a
    /// balance is a running total or what is still owed, so an `Amount` takes its place. Beside
    /// any other money it stays a candidate, and the user must choose.
    pub(super) fn pledges_in_place_of_balance(&self, column: usize) -> Option<Vec<usize>> {
        let is_money = self.meaning_of(column) == Meaning::Pledge;
        let may_be_money = is_money || self.lists_funders() && !self.may_count_tokens();
        if normalise_heading(self.heading(column)) != "balance" || !may_be_money {
            return None;
        }

        let mut amounts = Vec::new();
        let mut rivals = Vec::new();
        for other in self.unread_columns().filter(|at| *at != column && self.has_numbers(*at)) {
            let heading = self.heading(other);
            if is_neutral(heading) && (is_money || self.meaning_of(other) == Meaning::Pledge) {
                amounts.push(other);
            } else if is_money && (speaks_of_money(heading) || self.has_money_cells(other)) {
                rivals.push(other);
            }
        }

        if !amounts.is_empty() {
            return Some(amounts);
        }
        Some(vec![*rivals.first()?, column])
    }

    pub(super) fn report_ambiguous_amounts(&mut self, column: usize) {
        let heading = self.heading(column);
        let message = format!("expected a heading that says money or tokens, found `{heading}`");
        let hint = format!(
            "write `{}` if it is money, or `{}` if it is voting weight",
            self.choice("pledge", column),
            self.choice("tokens", column)
        );
        self.report_error(self.heading_location(column), message, &hint);
    }

    /// Finds the columns whose heading describes a pledge, as `Pledge amount` does. `has_tokens`:
    /// whether another column holds tokens.
    pub(super) fn pledge_columns(&self, has_tokens: bool) -> Vec<usize> {
        let is_usual = |word: &String| {
            let is_listed = |list: &&str| is_in_word_list(list, word);
            let is_known = [PLEDGE_WORDS, MONEY_WORDS, FILLER_WORDS].iter().any(is_listed);
            (is_known || is_currency(word)) && !is_in_word_list(RECURRING_WORDS, word)
        };
        let is_money_expected = !has_tokens && self.lists_funders() && !self.may_count_tokens();

        let mut columns = Vec::new();
        for column in self.unread_columns() {
            let heading = self.heading(column);
            let is_pledge =
                has_word(heading, PLEDGE_WORDS) || is_money_expected && speaks_of_money(heading);
            if is_pledge && heading_words(heading).iter().all(is_usual) && self.has_numbers(column)
            {
                columns.push(column);
            }
        }
        columns
    }

    /// Reports an error if a group's pledges would be read from `column` although a frequency
    /// column says that the amounts recur. Accepts totals, and rows that are added up.
    pub(super) fn check_paid_once(&mut self, column: usize) {
        let is_summed = has_word(self.heading(column), SUMMED_WORDS)
            || self.usage.repeats == Some(Repeats::Add);
        if is_summed || self.usage.group.is_none() {
            return;
        }
        let Some(frequency) = self.frequency_column() else { return };

        let message = format!(
            "expected pledges for the whole run, found `{}`, which recurs as `{}` says",
            self.heading(column),
            self.heading(frequency)
        );
        let hint = self.recurring_hint(column);
        self.report_error(self.heading_location(column), message, &hint);
    }

    /// Rejects a column that would be taken for pledges although its heading gives another unit.
    pub(super) fn check_whole_units(&mut self, column: usize) {
        let heading = self.heading(column);
        if is_scaled(heading) && self.usage.group.is_some() {
            let message = format!("expected sums of money, found `{heading}`");
            self.report_error(self.heading_location(column), message, SCALED_HINT);
        }
    }

    fn frequency_column(&self) -> Option<usize> {
        let recurs = |at: &usize| (0..self.n_rows()).any(|row| says_recurring(self.text(row, *at)));
        self.unread_columns().filter(|at| has_word(self.heading(*at), FREQUENCY_WORDS)).find(recurs)
    }

    fn recurring_hint(&self, column: usize) -> String {
        format!(
            "a pledge is one sum for the whole run: `{}` counts each amount once, so multiply it by \
             the number of payments first; for equal payments, give the group `dues` and write `{}`",
            self.choice("pledge", column),
            self.usage.syntax.choice("pledge", &["none"])
        )
    }

    /// Reports unread money in a table without pledges, and returns its columns.
    pub(super) fn check_unread_money(&mut self) -> Vec<usize> {
        let Some(group) = self.usage.group else { return Vec::new() };
        let has_tokens = self.column("tokens").is_some();
        if self.column("pledge").is_some() || has_tokens && group.has_money {
            return Vec::new();
        }

        let lists_funders = self.lists_funders();
        let is_money_expected =
            if has_tokens { lists_funders } else { group.token_use != TokenUse::Counted };
        let is_money = |at: &usize| {
            let may_be = || speaks_of_money(self.heading(*at)) || self.has_money_cells(*at);
            has_word(self.heading(*at), PLEDGE_WORDS) || is_money_expected && may_be()
        };
        let mut columns: Vec<usize> =
            self.unread_columns().filter(|at| self.has_numbers(*at)).collect();
        if !columns.iter().any(is_money) {
            return Vec::new();
        }

        columns.retain(|at| is_money(at) || ends_in_money(self.heading(*at)));
        columns.retain(|at| !has_word(self.heading(*at), "id"));

        let recurs = |at: &usize| says_recurring(self.heading(*at));
        let Some(best) = columns.iter().copied().min_by_key(recurs) else { return columns };
        if self.is_declined("pledge") {
            return columns;
        }

        let heading = self.heading(best);
        let mut hint = if is_scaled(heading) {
            let decline = self.usage.syntax.choice("pledge", &["none"]);
            format!("{SCALED_HINT}; write `{decline}` if it is no money")
        } else if recurs(&best) {
            self.recurring_hint(best)
        } else {
            format!(
                "write `{}` if it is the money that each member brings, or `{}` if it is not",
                self.choice("pledge", best),
                self.usage.syntax.choice("pledge", &["none"])
            )
        };
        let others: Vec<&str> =
            columns.iter().filter(|at| **at != best).map(|at| self.heading(*at)).collect();
        if !others.is_empty() {
            hint += &format!("; it could also be {}", error_messages::list(&others));
        }

        let is_needed = lists_funders || has_word(heading, PLEDGE_WORDS);
        let (severity, message) = if is_needed && !has_tokens && !group.has_money {
            (Severity::Error, format!("expected a column of pledges, found `{heading}`"))
        } else {
            (Severity::Warning, format!("`{heading}` is not read"))
        };
        self.add_problem(None, severity, self.heading_location(best), message, &hint);
        columns
    }

    /// Returns the warning that is due, in a scenario without money, if no rule counts the tokens.
    pub(super) fn idle_tokens_warning(&self) -> Option<Problem> {
        let column = self.column("tokens")?;
        // A fitted table has the holdings beside a habit, also for rules that count heads.
        let has_habit = ["keenness", "attention"].iter().any(|name| self.column(name).is_some());
        let is_fitted = self.heading(column) == "tokens" && has_habit;
        if is_fitted || self.may_count_tokens() {
            return None;
        }

        let message = format!(
            "`{}` is read as tokens, which no rule counts, and nobody brings money: all work is free",
            self.heading(column)
        );
        let hint = format!(
            "write `{}` if it is money, `weight = \"tokens\"` in a vote of these members if it is \
             voting weight, or `{}` to keep it as it is",
            self.choice("pledge", column),
            self.choice("tokens", column)
        );
        Some(self.heading_location(column).problem(message).hint(hint).warning())
    }

    /// Returns the key under which an unread column of numbers most likely belongs.
    pub(super) fn likely_amount_key(&self) -> &'static str {
        if self.lists_funders() && !self.may_count_tokens() { "pledge" } else { "tokens" }
    }

    fn may_count_tokens(&self) -> bool {
        self.usage.group.is_some_and(|group| group.token_use != TokenUse::Never)
    }

    pub(super) fn has_money_cells(&self, column: usize) -> bool {
        let currency = |row| Figure::currency(self.text(row, column));
        (0..self.n_rows()).filter_map(currency).any(Currency::has_two_decimals)
    }

    /// Returns whether the names say that the members bring money, or else the group does.
    fn lists_funders(&self) -> bool {
        match self.listed() {
            Listed::Funders => true,
            Listed::Holders => false,
            Listed::Unknown => self.usage.group.is_some_and(|group| group.suggests_money),
        }
    }

    fn listed(&self) -> Listed {
        let name = self.column("name");
        let heading = name.map_or("", |at| self.heading(at));
        if has_word(heading, FUNDER_WORDS) {
            return Listed::Funders;
        }

        let has_accounts =
            |at: usize| (0..self.n_rows()).any(|row| hex_digits(self.text(row, at)).is_some());
        let is_holder = has_word(heading, HOLDER_WORDS)
            || is_in_word_list(ADDRESS_HEADINGS, &normalise_heading(heading))
            || name.into_iter().chain(self.address_column()).any(has_accounts);
        if is_holder { Listed::Holders } else { Listed::Unknown }
    }
}
