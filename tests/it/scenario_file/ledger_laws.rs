//! Laws of ledgers, on generated ones with income, refunds, totals and gaps.

use super::ledgers::{CLUB, answered, listed, load};
use crate::support::workbook::xlsx;
use folkmoot_base::units::Money;
use folkmoot_engine::scenario::{Problems, Scenario};
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;

const N_LEDGERS: u64 = 60;

/// How a ledger tells its income from its payments.
#[derive(Clone, Copy, PartialEq)]
enum Income {
    None,
    BySign,
    ByType,
}

/// A generated ledger.
struct Ledger {
    text: String,
    /// The table with nothing but its requests.
    clean: String,
    n_rows: usize,
    /// All its sums without their signs, in hundredths.
    money: Money,
}

impl Ledger {
    fn generate(seed: u64) -> Ledger {
        let mut random = ChaCha8Rng::seed_from_u64(seed);
        let income = [Income::None, Income::BySign, Income::ByType][random.random_range(0..3)];
        let heading = ["Amount", "Amount paid", "Spent", "EUR"][random.random_range(0..4)];
        let mut ledger = Ledger {
            text: format!("Date,Details,{heading},Type,Status\n"),
            clean: "Date,Amount\n".to_owned(),
            n_rows: 0,
            money: Money(0),
        };

        let sign = if income == Income::BySign { -1 } else { 1 };
        if random.random_bool(0.5) {
            ledger.add("2026-01-01", "Opening balance", 48_000, ",");
        }
        for month in 1..=random.random_range(4..=12) {
            let mut total = 0;
            for day in [3, 11, 19, 27] {
                let date = format!("2026-{month:02}-{day:02}");
                let sum = random.random_range(200..3_000);
                ledger.add(&date, "Hall", sign * sum, "debit,paid");
                ledger.clean += &format!("{date},{sum}\n");
                total += sign * sum;
            }
            if random.random_bool(0.3) {
                let date = if random.random_bool(0.5) { "" } else { "2026-12-31" };
                ledger.add(date, "Subtotal", total, ",");
            }

            let date = format!("2026-{month:02}-15");
            match income {
                Income::None if month == 2 => ledger.add(&date, "Refund", -40, "debit,paid"),
                Income::None => {}
                Income::BySign => ledger.add(&date, "Dues", 9_000, "debit,paid"),
                Income::ByType => ledger.add(&date, "Dues", 9_000, "credit,paid"),
            }
            match random.random_range(0..6) {
                0 => ledger.add("", "Not yet decided", sign * 77, "debit,pending"),
                1 => ledger.add(&date, "Typed wrongly", sign * 29_500, "debit,void"),
                2 => ledger.add(&date, "Free of charge", 0, "debit,paid"),
                _ => {}
            }
        }
        ledger
    }

    fn add(&mut self, date: &str, details: &str, sum: i64, type_and_status: &str) {
        let sign = if sum < 0 { "-" } else { "" };
        self.text += &format!("{date},{details},{sign}€{},{type_and_status}\n", sum.abs());
        self.n_rows += 1;
        self.money += Money(100 * sum.unsigned_abs());
    }
}

#[test]
fn the_rows_and_the_money_of_a_receipt_add_up_to_the_tables() {
    let mut reasons = std::collections::BTreeSet::new();
    for seed in 0..N_LEDGERS {
        let ledger = Ledger::generate(seed);
        let receipt = answered(ledger.text.as_bytes()).receipts.remove("payments").unwrap();
        reasons.extend(receipt.left_out.keys().copied());

        let counts = || receipt.left_out.values().chain([&receipt.requests]);
        assert_eq!(counts().map(|it| it.rows).sum::<usize>(), ledger.n_rows, "{}", ledger.text);
        assert_eq!(counts().map(|it| it.money).sum::<Money>(), ledger.money, "{}", ledger.text);
    }
    assert_eq!(reasons.len(), 7, "{reasons:?}");
}

#[test]
fn a_ledger_gives_the_requests_of_its_clean_form_after_the_answers_of_one_error() {
    for seed in 0..N_LEDGERS {
        let Ledger { text, clean, .. } = Ledger::generate(seed);
        assert_eq!(
            listed(&answered(text.as_bytes())),
            listed(&answered(clean.as_bytes())),
            "{text}"
        );
    }
}

#[test]
fn a_workbook_passes_the_same_checks_as_the_csv_file_saved_from_it() {
    let verdict = |table: &[u8]| match load(CLUB, table) {
        Ok((scenario, _)) => Ok(listed(&scenario)),
        Err(Problems(problems)) => {
            let expected = problems.iter().map(|it| it.message.split(", found").next().unwrap());
            Err(expected.map(str::to_owned).collect::<Vec<_>>())
        }
    };

    let mut n_read = 0;
    for seed in 0..N_LEDGERS {
        let whole = Ledger::generate(seed).text;
        let faults = [("", ""), ("Hall,€", "Hall,¥"), ("debit,paid", "debit,#N/A"), ("€", "¥")];
        for (at, (old, new)) in faults.into_iter().enumerate() {
            let text = whole.replacen(old, new, if at == 3 { usize::MAX } else { 1 });
            let of_text = verdict(text.as_bytes());
            assert_eq!(verdict(&xlsx(&[("Ledger", &text)])), of_text, "{text}");
            n_read += usize::from(of_text.is_ok());
        }
    }
    assert!(n_read > 0);
}

#[test]
fn with_covers_any_whole_months_of_an_even_stream_give_its_yearly_rate() {
    let rate_of = |first: u32, n_months: u32| {
        let mut table = "Date,Amount\n".to_owned();
        for month in first..first + n_months {
            for day in [2, 9, 16, 23, 28] {
                table += &format!("{}-{:02}-{day:02},100\n", 2025 + month / 12, month % 12 + 1);
            }
        }
        let mut text = format!("{CLUB}covers = \"{n_months} months\"\n");
        if n_months > 12 {
            let years: Vec<u32> = (2025..=2025 + (first + n_months - 1) / 12).collect();
            text += &format!("years = {years:?}\n");
        }

        let scenario: Scenario = load(&text, table.as_bytes()).unwrap().0;
        let source = &scenario.sources[0];
        let n_in_ten_years = source.list().unwrap().n_within(3_650 * 86_400_000);
        [source.per_year(), n_in_ten_years as f64 / 10.0]
    };

    for first in 0..12 {
        for n_months in [1, 2, 5, 11, 12, 17] {
            for rate in rate_of(first, n_months) {
                assert!((rate - 60.0).abs() <= 6.0, "{n_months} months from {first}: {rate}");
            }
        }
    }
}
