//! Signs and codes of money that may come before or after an amount.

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
    /// Whether the currency was written as a sign, such as `€`, and not as a code.
    pub is_sign: bool,
}

impl Currency {
    /// Reads a sign or a code, in any letter case.
    pub fn parse(text: &str) -> Option<Currency> {
        let text = text.strip_suffix('.').unwrap_or(text);
        let sign = CURRENCY_SYMBOLS.iter().find(|(sign, _)| sign.eq_ignore_ascii_case(text));
        let mut codes = CURRENCY_SYMBOLS
            .iter()
            .map(|(_, codes)| *codes)
            .chain([ISO_CODES, THREE_DECIMAL_CODES])
            .flat_map(|codes| codes.split(' '));
        let code = || {
            codes
                .find(|code| code.eq_ignore_ascii_case(text))
                .map(|codes| Currency { codes, is_sign: false })
        };
        sign.map(|(_, codes)| Currency { codes, is_sign: true }).or_else(code)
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
