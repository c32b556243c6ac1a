//! Tables of requests: what is read from them, and what a scenario keeps.

use folkmoot_engine::scenario::{Problem, Problems, Scenario, Severity, portable};

const FUND: &str = r#"
schema   = 1
question = "Who should decide on grants?"
currency = "€"
horizon  = "2 years"

treasury.balance  = 1_000_000
people.applicants = { archetype = "community_member", count = 9, seats = ["applicants"] }
people.trustees   = { archetype = "community_representative", count = 5, seats = ["trustees"] }
bodies.applicants = { kind = "stakeholder_group" }
bodies.trustees   = { kind = "council" }
proposals.grants  = { body = "applicants", kind = "grant", table = "grants.csv" }

decisions.grant.route = [{ vote = { body = "trustees", period = "7 days" } }]
"#;

const CLEAN: &str = "Date,Amount\n2026-01-05,1500\n2026-03-14,250.50\n2026-11-30,12000\n";

fn read(table: &str, edits: &[(&str, &str)]) -> Result<(Scenario, Vec<Problem>), Problems> {
    let edit = |(key, value): &(&str, &str)| {
        let is_own = ["columns", "only", "years"].contains(key);
        let path = if is_own { format!("proposals.grants.{key}") } else { (*key).to_owned() };
        (path, (*value).to_owned())
    };
    let edits: Vec<_> = edits.iter().map(edit).collect();
    Scenario::parse_with_tables("fund", FUND, &edits, &[("grants.csv", table.as_bytes())])
}

#[track_caller]
fn fund(table: &str, edits: &[(&str, &str)]) -> Scenario {
    read(table, edits).unwrap_or_else(|problems| panic!("{table}\n{problems}")).0
}

/// Returns the day of the run and the cost in hundredths of each listed request.
fn requests(scenario: &Scenario) -> Vec<(u32, u64)> {
    let list = scenario.sources[0].list().expect("the requests are listed");
    list.requests().iter().map(|request| (request.day, request.cost.0)).collect()
}

#[test]
fn a_table_as_people_save_it_is_read_like_a_clean_one() {
    let clean = requests(&fund(CLEAN, &[]));
    assert_eq!(clean, [(4, 150_000), (72, 25_050), (333, 1_200_000)]);

    for table in [
        "DATE;Amount (€)\r\n05.01.2026;1.500,00\r\n14.03.2026;250,50\r\n30.11.2026;12.000,00\r\n",
        "Grants\n\nCost,Submitted\n\"€1,500\",5 Jan 2026\n€250.50,\"March 14, 2026\"\n12k,30-Nov-26\n",
        "Date\tAmount\n1/5/2026\t1 500\n3/14/2026\t250.5\n11/30/2026\t12 000\n",
        "Date,Amount\n05/01/26,1500\n14/03/26,250.50\n30/11/26,12000\n",
        "Date,Amount\n46027,1500\n20260314,250.50\n1796040000,12000\n",
        "Date,Amount\n2026-01-05T23:30:00-08:00,1500\n2026-03-14 00:10,250.50\n2026-11-30,12000\n",
        "Date,Amount\n2026-01-05,-1500\n2026-03-14,(250.50)\n2026-11-30,12000-\n",
        ",Date,Amount\n0,2026-01-05,1500\n1,2026-03-14,250.50\n2,2026-11-30,12000\n",
        "Date,Amount\n2026-01-05,1500\n2026-03-14,250.50\nQ1,1750.50\n2026-11-30,12000\n,13750.50\n",
        "Date,Amount\nTotal,13750.5\n2026-01-05,1500\n2026-03-14,250.50\n2026-11-30,12000\n* net\n",
        "Date,Amount,Payee\n2026-01-05,1500\n2026-03-14,250.5\n2026-11-30,12000\n2026-12-31,13750.5,Total\n",
        "Date,Amount,Memo\n2026-01-05,1500\n2026-01-31,1500,January total\n2026-03-14,250.5\n2026-11-30,12000\n",
        "Date,Amount,Memo\n2026-01-05,1500\n2026-03-14,250.5\n2026-03-31,1750.5,Travel subtotal\n2026-11-30,12000\n",
        "Date,Amount\n2026-01-05,1500\n2026-02-01,0\n2026-02-02,N/A\n2026-03-14,250.5\n2026-11-30,12000\n",
        "Date,Amount requested,Amount awarded\n2026-01-05,9000,1500\n2026-03-14,250.50,0\n2026-11-30,12000,\n",
    ] {
        assert_eq!(requests(&fund(table, &[])), clean, "{table}");
    }
}

#[test]
fn equal_rows_are_requests_of_their_own() {
    let table = "Date,Amount\n2026-01-01,50\n2026-01-01,50\n2026-01-01,100\n";
    assert_eq!(requests(&fund(table, &[])), [(0, 5_000), (0, 5_000), (0, 10_000)]);
}

#[test]
fn a_payee_with_a_word_for_a_sum_in_its_name_may_repeat_a_bill() {
    let table = "Date,Amount,Payee\n2026-01-01,50,Total Energies\n2026-01-02,50,Total Energies\n";
    assert_eq!(requests(&fund(table, &[])), [(0, 5_000), (1, 5_000)]);
}

#[test]
fn only_and_years_choose_the_rows_and_only_those_need_to_be_sound() {
    let table = "Date,Fund,Amount\n2024-02-29,Travel,10\n2025-06-01,Travel,much\n\
                 2026-01-02,BOOKS,20\n2026-01-03,Rent,-30\nsoon,Rent,40\n";
    let scenario =
        fund(table, &[("only", "{ fund = ['travel', 'Books'] }"), ("years", "[2026, 2024]")]);
    assert_eq!(requests(&scenario), [(58, 1_000), (366, 2_000)]);
    assert!((scenario.sources[0].per_year() - 1.0).abs() < 1e-12);
}

#[test]
fn a_year_begins_on_the_first_day_of_the_run() {
    let table = "Date,Amount\n2025-04-06,1\n2026-04-05,2\n2026-04-06,3\n";
    let scenario = fund(table, &[("starts_on", "'6 April'"), ("years", "[2025]")]);
    assert_eq!(requests(&scenario), [(0, 100), (364, 200)]);
}

#[test]
fn requests_with_only_a_decision_are_spread_since_the_decision_before() {
    let table = "Award date,Amount\n2025-01-10,1\n2025-01-30,2\n2025-01-30,3\n2026-01-01,4\n";
    let days: Vec<u32> =
        requests(&fund(table, &[("years", "[2025, 2026]")])).iter().map(|it| it.0).collect();
    assert_eq!(days, [5, 15, 25, 365]);
}

const WITH_ASKERS: [&str; 5] = [
    "2026-02-01,2026-02-11,300,Zelkova,Approved",
    "2026-01-01,2026-01-05,100,Quercus,declined",
    "2026-02-01,2026-03-03,300,Alnus,Paid",
    "2026-03-01,2026-03-09,200, quercus ,Approved",
    "2026-04-01,,400,,pending",
];

fn table_of(rows: &[&str]) -> String {
    format!("Date,Decision date,Amount,Applicant,Status\n{}\n", rows.join("\n"))
}

#[test]
fn askers_are_numbered_by_their_first_request_whatever_the_order_of_the_rows() {
    let scenario = fund(&table_of(&WITH_ASKERS), &[]);
    let list = scenario.sources[0].list().unwrap();
    let askers: Vec<_> = list.requests().iter().map(|request| request.asker).collect();
    assert_eq!(askers, [Some(1), Some(2), Some(3), Some(1), None]);

    let mut rows = WITH_ASKERS;
    for _ in 0..rows.len() {
        rows.rotate_left(2);
        rows.swap(0, 3);
        assert_eq!(fund(&table_of(&rows), &[]).resolved, scenario.resolved, "{rows:?}");
    }
}

#[test]
fn a_scenario_with_its_table_written_out_is_the_same_and_has_no_name() {
    let (scenario, notes) = read(&table_of(&WITH_ASKERS), &[]).unwrap();
    let text = portable(FUND, &scenario.resolved);
    for text in [&text, &scenario.resolved] {
        assert_eq!(Scenario::parse("fund", text).unwrap().resolved, scenario.resolved);
    }

    let said = format!("{text}{}{notes:?}", scenario.resolved).to_lowercase();
    assert!(!notes.is_empty() && !said.contains("quercus"), "{said}");
}

#[test]
fn outcomes_and_dates_fill_the_facts_that_are_not_stated() {
    let facts = |edits: &[(&str, &str)]| {
        let (_, facts) = fund(&table_of(&WITH_ASKERS), edits).facts.remove(0);
        let percent = facts.passed.map(|share| (100.0 * share.value()).round() as u32);
        (facts.decided, percent, facts.wait.map(|wait| wait.to_string()))
    };
    assert_eq!(facts(&[]), (4, Some(75), Some("10 days".to_owned())));
    assert_eq!(
        facts(&[("facts.grant.passed", "'50%'")]),
        (4, Some(50), Some("10 days".to_owned()))
    );
    let awards = [("columns", "{ date = 'none' }"), ("only", "{ Amount = 300 }")];
    assert_eq!(facts(&awards), (2, None, None));
}

#[test]
fn a_bare_list_states_no_fact_but_gives_stated_facts_their_count() {
    assert!(fund(CLEAN, &[]).facts.is_empty());
    assert_eq!(fund(CLEAN, &[("facts.grant.turnout", "'80%'")]).facts[0].1.decided, 3);
}

#[test]
fn a_year_in_which_only_finds_no_row_is_played_without_requests() {
    let table = "Date,Fund,Amount\n2025-03-01,Books,10\n2026-01-01,Travel,20\n";
    let scenario = fund(table, &[("only", "{ Fund = 'Travel' }"), ("years", "[2025, 2026]")]);
    assert_eq!(requests(&scenario), [(365, 2_000)]);
    assert_eq!(requests(&Scenario::parse("fund", &scenario.resolved).unwrap()), [(365, 2_000)]);
}

#[test]
fn a_kind_with_a_drawn_stream_gets_no_facts_from_a_table() {
    let drawn = "{ body = 'trustees', kind = 'grant', arrivals = '1 per year', size = 5 }";
    assert!(fund(&table_of(&WITH_ASKERS), &[("proposals.own", drawn)]).facts.is_empty());
}

#[test]
fn the_default_merit_falls_with_the_share_refused_without_a_step() {
    let merit = |n_refused: usize| {
        let rows = ["declined", "paid"].map(|status| format!("2026-01-01,1,{status}\n"));
        let table = rows[0].repeat(n_refused) + &rows[1].repeat(200 - n_refused);
        fund(&format!("Date,Amount,Status\n{table}"), &[]).sources[0].merit.median()
    };
    let merits = [0, 1, 2, 3, 4, 6, 9, 14, 20].map(merit);
    assert!((merits[0] - 2.0).abs() < 1e-12 && merits[8] < 1.5);
    assert!(
        merits.array_windows().all(|[one, next]| (0.0..0.2).contains(&(one - next))),
        "{merits:?}"
    );
}

#[test]
fn setting_a_rate_removes_the_table() {
    let edits =
        [("years", "[2026]"), ("proposals.grants.size", "5"), ("proposals.grants.arrivals", "1")];
    assert!(fund(CLEAN, &edits).sources[0].list().is_none());
}

#[test]
fn a_run_that_ends_before_the_table_says_how_many_requests_it_leaves_out() {
    let warnings = |horizon: &str| {
        let (_, mut problems) = read(CLEAN, &[("horizon", horizon)]).unwrap();
        problems.retain(|problem| problem.severity == Severity::Warning);
        problems.into_iter().map(|problem| problem.message).collect::<Vec<_>>()
    };
    assert_eq!(
        warnings("333 days"),
        ["the run leaves out the last 1 of the 3 requests of `proposals.grants`"]
    );
    assert!(warnings("334 days").is_empty());
}

#[test]
fn a_scenario_keeps_20_000_requests_and_no_more() {
    let table = |n_rows| format!("Date,Amount\n{}", "2026-01-01,1\n".repeat(n_rows));
    assert_eq!(requests(&fund(&table(20_000), &[])).len(), 20_000);

    let problems = read(&table(20_001), &[]).unwrap_err();
    assert_eq!(problems.0[0].message, "expected at most 20 000 requests, found 20 001");
}
