//! Signs and codes of money that may come before or after an amount, and the rule that amounts
//! which are added up have one currency.

use super::{Figure, heading_words};

/// The fix for amounts in several currencies.
pub const CURRENCY_HINT: &str =
    "convert all amounts into one currency; Folkmoot does not convert currencies";

/// Headings of a column that names the currency of each row.
const CURRENCY_HEADINGS: [&str; 4] = ["currency", "cur", "curr", "ccy"];

/// Words of a heading over sums of money.
const SUM_WORDS: [&str; 14] = [
    "amount",
    "budget",
    "contribution",
    "cost",
    "dividend",
    "donation",
    "dues",
    "fee",
    "paid",
    "payout",
    "pledge",
    "price",
    "requested",
    "value",
];

/// Signs, each with the codes that it can stand for.
const CURRENCY_SYMBOLS: [(&str, &str); 22] = [
    ("€", "EUR"),
    ("$", "USD CAD AUD NZD SGD HKD MXN ARS COP"),
    ("£", "GBP"),
    ("¥", "JPY CNY"),
    ("₹", "INR"),
    ("Rs", "INR"),
    ("₽", "RUB"),
    ("₩", "KRW"),
    ("₺", "TRY"),
    ("₪", "ILS"),
    ("₦", "NGN"),
    ("US$", "USD"),
    ("CA$", "CAD"),
    ("C$", "CAD"),
    ("A$", "AUD"),
    ("R$", "BRL"),
    ("Fr", "CHF"),
    ("kr", "SEK NOK DKK ISK"),
    ("zł", "PLN"),
    ("Kč", "CZK"),
    ("₿", "BTC"),
    ("Ξ", "ETH"),
];

/// ISO 4217 codes of currencies with at most two decimals, besides those above.
const ISO_CODES: &str = "AED BDT BGN CLP EGP GHS HUF IDR KES MAD MYR PEN PHP PKR RON SAR THB TWD TZS UAH UGX VND XAF XOF ZAR";

/// Currencies and tokens whose amounts may well have three decimals.
const THREE_DECIMAL_CODES: &str = "BTC ETH DAI USDC USDT SOL DOT ATOM BHD JOD KWD OMR TND";

/// A currency: the codes that it can be. Any other letters beside a number could be a scale, such
/// as `MIO`, and are not skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Currency {
    codes: &'static str,
}

impl Currency {
    /// Reads a sign or a code, in any letter case.
    pub fn parse(text: &str) -> Option<Currency> {
        let text = text.trim_suffix('.');
        let sign = CURRENCY_SYMBOLS.iter().find(|(sign, _)| sign.eq_ignore_ascii_case(text));
        let mut codes = CURRENCY_SYMBOLS
            .iter()
            .map(|(_, codes)| *codes)
            .chain([ISO_CODES, THREE_DECIMAL_CODES])
            .flat_map(|codes| codes.split(' '));
        let code =
            || codes.find(|code| code.eq_ignore_ascii_case(text)).map(|codes| Currency { codes });
        sign.map(|(_, codes)| Currency { codes }).or_else(code)
    }

    /// Reads what stands beside a number. It may name its currency twice, as `USD $` does, or
    /// have a blank within, as `US $` has.
    pub(super) fn parse_beside(text: &str) -> Option<Currency> {
        let Some((first, second)) = text.split_once(' ') else { return Currency::parse(text) };
        let twice = || Currency::parse(first)?.and(Currency::parse(second)?);
        twice().or_else(|| Currency::parse(&format!("{first}{second}")))
    }

    /// Returns the more definite of two names of one currency; `None` if they cannot be the same.
    pub(super) fn and(self, other: Currency) -> Option<Currency> {
        let definite = if self.codes.len() <= other.codes.len() { self } else { other };
        self.may_be(other).then_some(definite)
    }

    /// Returns whether `self` and `other` can be the same currency, like `$` and `USD`.
    pub fn may_be(self, other: Currency) -> bool {
        self.codes.split(' ').any(|code| other.codes.contains(code))
    }

    /// Returns whether three digits after a mark must be thousands.
    pub fn has_two_decimals(self) -> bool {
        !THREE_DECIMAL_CODES.split(' ').any(|code| code == self.codes)
    }
}

/// Returns whether a word is a currency of money, as that of a token is not.
pub(crate) fn is_currency(word: &str) -> bool {
    Currency::parse(word).is_some_and(Currency::has_two_decimals)
}

/// Returns whether a heading names a currency, as `Amount (EUR)` does.
pub(crate) fn has_currency(heading: &str) -> bool {
    heading_words(heading).iter().any(|word| is_currency(word))
}

pub(crate) fn is_currency_heading(heading: &str) -> bool {
    CURRENCY_HEADINGS.iter().any(|it| it.eq_ignore_ascii_case(heading.trim_end_matches('.')))
}

/// Returns whether a heading is like `Currency Code` or `Payment currency`. A column such as
/// `Original currency` belongs to a sum before its conversion.
fn names_currency(heading: &str) -> bool {
    let words = heading_words(heading);
    words.iter().any(|word| word == "currency" || word == "ccy")
        && !words.iter().any(|word| SUM_WORDS[0] == word)
        && !is_before_conversion(heading)
}

/// Returns whether a heading is about a sum as it was before it was converted.
pub(crate) fn is_before_conversion(heading: &str) -> bool {
    let is_such = |word: &String| ["original", "local", "foreign"].contains(&word.as_str());
    heading_words(heading).iter().any(is_such)
}

/// Returns the column that names the currency of the column `amounts`, if a table has one.
pub fn currency_column(headings: &[impl AsRef<str>], amounts: usize) -> Option<usize> {
    let headings = || headings.iter().map(AsRef::as_ref);
    let column =
        headings().position(is_currency_heading).or_else(|| headings().position(names_currency))?;

    // Beside `amount_usd`, or `shares` and `cost`, the currencies belong to another amount.
    let own = headings().nth(amounts)?;
    let is_sum = |heading| heading_words(heading).iter().any(|it| SUM_WORDS.contains(&it.as_str()));
    if has_currency(own) || !is_sum(own) && headings().any(is_sum) {
        return None;
    }
    Some(column)
}

/// Checks the cells of a column one by one for a second currency. A cell may name none.
#[derive(Default)]
pub struct OneCurrency {
    /// The most definite currency so far, with its cell: `USD` says more than `$`.
    known: Option<(Currency, String)>,
}

impl OneCurrency {
    /// Returns a cell that shows the currency so far, if that cannot be the one of this sign.
    pub(crate) fn other_than(&self, sign: &str) -> Option<&str> {
        let (known, cell) = self.known.as_ref()?;
        (!known.may_be(Currency::parse(sign)?)).then_some(cell)
    }

    /// Adds a cell with an amount, or with a currency alone.
    ///
    /// # Errors
    /// When an earlier cell has another currency. The error is the message for the user.
    pub fn add(&mut self, cell: &str) -> Result<(), String> {
        if self.known.as_ref().is_some_and(|(_, earlier)| earlier == cell) {
            return Ok(());
        }
        let Some(currency) = Figure::currency(cell).or_else(|| Currency::parse(cell)) else {
            return Ok(());
        };

        match &self.known {
            Some((known, earlier)) if !known.may_be(currency) => {
                return Err(format!(
                    "expected one currency in a column, found `{cell}` below `{earlier}`"
                ));
            }
            Some((known, _)) if known.codes.len() <= currency.codes.len() => {}
            _ => self.known = Some((currency, cell.to_owned())),
        }
        Ok(())
    }
}
