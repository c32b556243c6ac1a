//! Ledgers as treasurers export them: each row is accounted for, or asked about.

use crate::support::workbook::xlsx;
use folkmoot_engine::scenario::{Problem, Problems, Scenario, Severity, portable};

/// It ends in the stream, so that answers can be appended.
pub(super) const CLUB: &str = r#"
schema   = 1
question = "Who should decide on payments?"
currency = "€"
horizon  = "2 years"

treasury.balance = 1_000_000
people.staff     = { archetype = "cell_member", count = 3, seats = ["staff"] }
bodies.staff     = { kind = "council" }

decisions.payment.route = [{ vote = { body = "staff", period = "7 days" } }]

[proposals.payments]
body  = "staff"
kind  = "payment"
table = "ledger"
"#;

pub(super) fn load(text: &str, table: &[u8]) -> Result<(Scenario, Vec<Problem>), Problems> {
    Scenario::parse_with_tables("club", text, &[], &[("ledger", table)])
}

/// Reads a table, with the first answer to each question of its error if it is refused.
#[track_caller]
pub(super) fn answered(table: &[u8]) -> Scenario {
    let problems = match load(CLUB, table) {
        Ok((scenario, _)) => return scenario,
        Err(problems) => problems,
    };

    let mut text = CLUB.to_owned();
    let quoted = problems.0[0].listing.iter().flat_map(|line| line.split('`').skip(1).step_by(2));
    for answer in quoted {
        if answer.split_once(" = ").is_some_and(|(key, _)| !text.contains(&format!("\n{key} ="))) {
            text += &format!("{answer}\n");
        }
    }
    load(&text, table).unwrap_or_else(|again| panic!("{problems}\n\n{again}")).0
}

/// Returns the recorded day and the sum of each request.
pub(super) fn listed(scenario: &Scenario) -> Vec<(u32, u64)> {
    let requests = scenario.sources[0].list().expect("the requests are listed").requests();
    requests.iter().map(|request| (request.recorded_day, request.cost.0 / 100)).collect()
}

#[track_caller]
fn sums(table: &str) -> Vec<u64> {
    let (scenario, _) = load(CLUB, table.as_bytes()).unwrap_or_else(|it| panic!("{table}\n{it}"));
    listed(&scenario).into_iter().map(|(_, sum)| sum).collect()
}

#[track_caller]
fn refusal(text: &str, table: &[u8]) -> String {
    load(text, table).map(drop).expect_err("the table is refused").to_string()
}

/// Returns a ledger with a payment of 100 on the 14th of each of the first months of 2026.
fn monthly(n_months: u32) -> String {
    let rows = (1..=n_months).map(|month| format!("2026-{month:02}-14,100\n"));
    ["Date,Amount\n".to_owned()].into_iter().chain(rows).collect()
}

#[test]
fn what_the_table_itself_shows_to_be_no_request_is_left_out() {
    for row in [
        "2026-01-01,Opening balance,48000,",
        "2026-12-31,Balance c/f,9,",
        "2026-12-31,Total,6410,",
        "2026-03-01,Ash Tools,29500,Void",
        "2026-01-01,Balance brought forward from 2025,900,",
        "2026-12-31,Year to date,4130,",
        "2026-03-01,VOID,29500,",
        ",Ash Tools,1180,",
        ",,4130,",
    ] {
        let table = format!(
            "Date,Payee,Amount,Status\n2026-01-19,Oak,1180,Paid\n2026-03-02,Ash,2950,Declined\n{row}\n"
        );
        assert_eq!(sums(&table), [1180, 2950], "{row}");
    }
}

#[test]
fn a_total_that_is_not_that_of_the_rows_is_warned_of() {
    for (total, n_warnings) in [(200, 0), (300, 1)] {
        let (_, problems) =
            load(CLUB, format!("{}Total,{total}\n", monthly(2)).as_bytes()).unwrap();
        assert_eq!(
            problems.iter().filter(|it| it.severity == Severity::Warning).count(),
            n_warnings
        );
    }
}

#[test]
fn a_payee_or_a_purpose_may_be_called_total_or_balance() {
    let table = "Date,Payee,Purpose,Amount\n2026-01-19,Total,Diesel,60\n2026-03-02,Oak,Balance - July,800\n";
    assert_eq!(sums(table), [60, 800]);
}

#[test]
fn a_row_without_a_date_is_a_total_only_if_it_adds_up_two_others() {
    let table = "Award date,Amount\n2025-03-15,500\n,500\n2025-06-15,750\n,750\n,2500\n";
    let (scenario, _) = load(CLUB, table.as_bytes()).unwrap();
    let left_out = scenario.receipts["payments"].describe_left_out("€");
    assert_eq!(
        left_out.unwrap(),
        "left out: 2 rows without a date (€1 250), 1 total or balance (€2 500)"
    );
}

#[test]
fn a_sign_marks_refunds_up_to_a_tenth_of_the_rows_and_of_the_money() {
    let with_refund = |n_payments, refund: &str| monthly(n_payments) + "2026-12-30," + refund;
    assert_eq!(sums(&with_refund(9, "-100")), [100; 9]);
    for table in [with_refund(9, "-101"), with_refund(8, "-1")] {
        assert!(refusal(CLUB, table.as_bytes()).contains("Which sign"), "{table}");
    }
}

#[test]
fn the_only_column_of_dates_or_of_sums_needs_no_known_heading() {
    for table in [
        "Wann,Wer,Betrag\n19.01.2026,Oak,70\n02.03.2026,Ash,80\n",
        "Export of all amounts\nID,Funding,Start\n1,70,2026-01-19\n2,80,2026-03-02\n",
        "2026-01-19,Debit,70\n2026-03-02,Debit,80\n",
        "Account 12\n2026-01-19,70\n2026-03-02,80\n",
        "Transaction Date,Paid out,Paid in,Balance\n2026-01-19,70,,9\n2026-02-01,,5,14\n2026-03-02,80,,2\n",
        "Award date,Amount\nJanuary 2026,USD $70.00\n03/2026,$80 USD\n",
    ] {
        let (scenario, _) = load(&CLUB.replace('€', "$"), table.as_bytes()).unwrap();
        let sums: Vec<u64> = listed(&scenario).into_iter().map(|(_, sum)| sum).collect();
        assert_eq!(sums, [70, 80], "{table}");
    }
}

#[test]
fn without_a_header_the_first_row_and_its_twin_are_requests() {
    assert_eq!(sums("2026-01-19,70\n2026-01-19,70\n"), [70, 70]);
}

#[test]
fn a_day_of_award_or_of_payment_is_no_day_of_request() {
    for heading in ["Date of award", "Meeting date", "Date paid", "Transaction Date"] {
        let (scenario, _) =
            load(CLUB, format!("{heading},Amount\n2026-03-15,5\n").as_bytes()).unwrap();
        assert!(scenario.resolved.contains("decided = \"2026-03-15\""), "{heading}");
    }
}

#[test]
fn one_error_holds_the_questions_of_every_column_that_could_be_meant() {
    let table = "Date,Amount,Cost,Type\n2024-01-19,2,-70,Bill\n2026-03-02,1,80,Deposit\n";
    let error = refusal(CLUB, table.as_bytes());
    for question in ["Which column has the sums", "Which values", "Which sign", "Which years"] {
        assert!(error.contains(question), "{error}");
    }
}

#[test]
fn no_question_adds_up_a_column_that_may_not_hold_the_sums() {
    for rows in ["2024-01-19,2,70\n2026-03-02,1,80\n", "2026-01-19,-2,70\n2026-03-02,1,80\n"] {
        let error = refusal(CLUB, format!("Date,Amount,Cost\n{rows}").as_bytes());
        assert!(error.contains("found 2 questions") && !error.contains('€'), "{error}");
    }
}

#[test]
fn a_part_of_a_year_is_asked_about_and_a_short_list_is_not() {
    assert!(refusal(CLUB, monthly(5).as_bytes()).contains("`covers = \"5 months\"`"));
    for n_months in [4, 9] {
        assert_eq!(sums(&monthly(n_months)).len(), n_months as usize);
    }
}

#[test]
fn a_few_weeks_are_asked_about_however_their_rows_lie() {
    let rows = |dates: &[&str], n| {
        dates.iter().map(|it| format!("{it},5\n").repeat(n)).collect::<String>()
    };
    let days = |month: u32, days: std::ops::Range<u32>| {
        days.map(|day| format!("2026-{month:02}-{day:02},5\n")).collect::<String>()
    };
    for (rows, years, covers) in [
        (rows(&["2026-03-06", "2026-03-13", "2026-03-20"], 7), "", "1 month"),
        (days(3, 16..31) + &days(4, 1..15), "", "1 month"),
        (days(1, 1..29) + &rows(&["2026-06-01"], 1), "", "6 months"),
        (days(12, 1..9) + &rows(&["2027-01-08"], 2), "years = [2027]", "1 month"),
    ] {
        let error = refusal(&format!("{CLUB}{years}"), format!("Date,Amount\n{rows}").as_bytes());
        assert!(error.contains(&format!("`covers = \"{covers}\"`")), "{error}");
    }
}

#[test]
fn a_weak_heading_or_a_side_of_an_account_is_asked_about() {
    for (table, question) in [
        ("Date,Debit,Credit\n2026-01-19,70,\n2026-03-02,,80\n", "Which column"),
        ("Date,Amount,Price,Total\n2026-01-19,2,35,70\n", "Which column"),
        ("Date,Total cost,Awarded\n2026-01-19,7000,70\n", "Which column"),
        ("Date,Total project cost,Grant\n2026-01-19,7000,70\n", "Which column"),
        ("Date,Amount,I/E\n2026-01-19,70,Income\n2026-03-02,80,Expense\n", "Which values"),
        ("Date,Amount,Type of entry\n2026-01-19,7,Payment\n2026-03-02,8,Check\n", "Which values"),
        ("Date,Amount,State\n2026-01-19,7,COMPLETED\n2026-03-02,8,REVERTED\n", "Which values"),
    ] {
        assert!(refusal(CLUB, table.as_bytes()).contains(question), "{table}");
    }
    assert_eq!(sums("Date,Receipts,Payments,Running total\n2026-01-19,,70,930\n"), [70]);
    assert_eq!(sums("Date,Money in,Money out,Total\n2026-01-19,,70,930\n"), [70]);
}

#[test]
fn covers_says_whether_the_rest_of_the_year_is_alike_or_quiet() {
    for (covers, per_year) in [("5 months", 12), ("1 year", 5)] {
        let text = format!("{CLUB}covers = \"{covers}\"\n");
        let (scenario, _) = load(&text, monthly(5).as_bytes()).unwrap();
        assert_eq!(scenario.sources[0].per_year().round(), f64::from(per_year));

        let stored = Scenario::parse("club", &portable(&text, &scenario.resolved)).unwrap();
        assert_eq!(stored.resolved, scenario.resolved);
    }

    let too_short = format!("{CLUB}covers = \"3 months\"\n");
    assert!(refusal(&too_short, monthly(5).as_bytes()).contains("write `covers = \"5 months\"`"));
}

#[test]
fn a_table_that_covers_the_year_is_not_asked_about_the_rows_that_are_chosen() {
    let rows = (1..=12).map(|month| format!("2026-{month:02}-14,100,{}\n", month <= 5));
    let table: String = ["Date,Amount,Travel\n".to_owned()].into_iter().chain(rows).collect();
    let (scenario, _) = load(&format!("{CLUB}only.Travel = true\n"), table.as_bytes()).unwrap();
    assert_eq!(scenario.sources[0].per_year().round(), 5.0);
}

#[test]
fn rows_within_365_days_are_one_year_and_keep_their_days_of_the_calendar() {
    let table = |last: &str| format!("Date,Amount\n2025-04-06,1\n{last},2\n");
    let (scenario, _) = load(CLUB, table("2026-04-05").as_bytes()).unwrap();
    assert_eq!(listed(&scenario), [(94, 2), (95, 1)]);
    assert_eq!(listed(&Scenario::parse("club", &scenario.resolved).unwrap()), listed(&scenario));
    assert!(refusal(CLUB, table("2026-04-06").as_bytes()).contains("Which years"));
}

#[test]
fn only_warns_of_an_empty_cell_and_refuses_an_error_value() {
    let text = format!("{CLUB}only.Account = \"Travel\"\n");
    let table = |account: &str| {
        format!("Account,Date,Amount\nTravel,2026-01-12,5\n{account},2026-03-02,6\n")
    };

    let (_, problems) = load(&text, table("").as_bytes()).unwrap();
    let warning = problems.iter().find(|it| it.severity == Severity::Warning).unwrap();
    assert_eq!(warning.message, "leaving out 1 row with nothing under `Account`, from line 3");
    assert!(refusal(&text, table("#N/A").as_bytes()).contains("found `#N/A`"));
    assert!(refusal(CLUB, b"Date,Amount,Payee\n2026-01-12,5,#REF!\n").contains("found `#REF!`"));
}

#[test]
fn any_column_of_currencies_counts_and_must_agree_with_the_scenario() {
    for (headings, [first, second], cause) in [
        ("Amount,Currency Code", ["EUR", "JPY"], "one currency"),
        ("Amount,Unit", ["EUR", "JPY"], "one currency"),
        ("Amount,Unit", ["JPY", "JPY"], "the scenario's currency"),
    ] {
        let table = format!("Date,{headings}\n2026-01-12,5,{first}\n2026-03-02,6,{second}\n");
        assert!(refusal(CLUB, table.as_bytes()).contains(cause), "{table}");
    }
    assert_eq!(sums("Date,Amount (EUR),Unit\n2026-01-12,5,USD\n2026-03-02,6,JPY\n"), [5, 6]);
}

#[test]
fn sheets_that_fit_equally_well_are_refused() {
    let ledger = monthly(2);
    let error = refusal(CLUB, &xlsx(&[("Q1", &ledger), ("Q2", &ledger)]));
    assert!(error.contains("found `Q1` and `Q2`"), "{error}");
    assert!(load(CLUB, &xlsx(&[("Notes", "Kept by the treasurer"), ("Q1", &ledger)])).is_ok());
}

#[test]
fn an_error_comes_with_the_notes_on_the_encoding_and_the_sheet() {
    let error = refusal(CLUB, b"Date;Amount;Payee\n2026-01-12;much;M\xfcller\n");
    assert!(error.contains("UTF-8"), "{error}");
    let error = refusal(CLUB, &xlsx(&[("Notes", "None"), ("Q1", "Date,Amount\n2026-01-12,much")]));
    assert!(error.contains("reading the sheet `Q1`"), "{error}");
}

#[test]
fn only_requests_that_spend_nothing_need_no_sums() {
    let table = b"Submitted,Decision date,Number\n2026-01-12,2026-01-20,17\n";
    let (scenario, _) = load(&CLUB.replace("treasury.balance = 1_000_000", ""), table).unwrap();
    assert_eq!(listed(&scenario), [(11, 0)]);
    assert_eq!(Scenario::parse("club", &scenario.resolved).unwrap().resolved, scenario.resolved);
    assert!(refusal(CLUB, table).contains("expected a column of sums"));
}

#[test]
fn an_asker_with_a_members_name_is_that_member_and_no_other_is() {
    let text = CLUB.replace("count = 3", "members = [{ name = 'Ash' }, { name = 'Birch' }]");
    let table = "Date,Amount,Payee\n2026-01-01,1,Elm\n2026-01-02,1,BIRCH\n2026-01-03,1,Ash\n";
    let (scenario, _) = load(&text, table.as_bytes()).unwrap();
    let requests = scenario.sources[0].list().unwrap().requests();
    assert_eq!(requests.iter().map(|it| it.asker.unwrap()).collect::<Vec<_>>(), [3, 2, 1]);
}

#[test]
fn an_asker_has_one_number_in_all_tables() {
    let text = format!(
        "{CLUB}only.Fund = 'A'\n[proposals.trips]\nbody = 'staff'\nkind = 'payment'\ntable = 'ledger'\nonly.Fund = 'B'\n"
    );
    let table =
        "Date,Amount,Payee,Fund\n2026-01-01,1,Elm,A\n2026-01-02,1,Ash,B\n2026-01-03,1,Elm,B\n";
    let (scenario, _) = load(&text, table.as_bytes()).unwrap();
    let requests = scenario.sources.iter().flat_map(|it| it.list().unwrap().requests());
    assert_eq!(requests.map(|it| it.asker.unwrap()).collect::<Vec<_>>(), [1, 2, 1]);
}
