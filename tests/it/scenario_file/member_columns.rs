//! What the columns of a table of members mean, and whose rows belong together.

use crate::support::{Place, owned};
use folkmoot_engine::scenario::{Problem, Problems, Scenario, Severity, portable};

const FUNDERS: &str = r#"archetype = "institutional_funder", seats = ["assembly"]"#;
const MEMBERS: &str = r#"archetype = "community_member", seats = ["assembly"]"#;
const OUTSIDE_FUNDERS: &str = r#"archetype = "institutional_funder""#;

const PER_SEAT: &str = r#""per_seat""#;
const TOKENS: &str = r#""tokens""#;

/// Returns a scenario whose first group has these keys and a table.
fn scenario(keys: &str, weight: &str) -> String {
    format!(
        r#"schema = 1
question = "What do the columns mean?"
horizon = "30 days"
people.listed = {{ {keys}, table = "table.csv" }}
people.others = {{ archetype = "community_member", count = 3, seats = ["assembly"] }}
bodies.assembly = {{ kind = "council" }}
cells.workshop = {{ members = 5, work = {{ arrivals = "2 per month", size = 6 }} }}
decisions.operational.route = [{{ vote = {{ body = "assembly", period = "7 days", weight = {weight} }} }}]
"#
    )
}

type Loaded = Result<(Scenario, Vec<Problem>), Problems>;

fn load(text: &str, table: &str, edits: &[(&str, &str)]) -> Loaded {
    Scenario::parse_with_tables("s.toml", text, &owned(edits), &[("table.csv", table.as_bytes())])
}

/// Lists the members of the table, as in `Ash pledge 70; Elm tokens 20`, or says `refused`.
fn members(loaded: Loaded) -> String {
    let Ok((scenario, _)) = loaded else { return "refused".to_owned() };
    let group = scenario.groups.iter().find(|group| group.name == "listed").expect("it is there");

    let mut rows = Vec::new();
    for member in &group.members {
        let pledge = member.pledge.map(|pledge| format!(" pledge {pledge}"));
        let tokens = member.tokens.map(|tokens| format!(" tokens {}", tokens.votes()));
        let amounts: String = pledge.into_iter().chain(tokens).collect();
        rows.push(format!("{}{amounts}", member.name));
    }
    rows.join("; ")
}

/// Returns the errors or warnings about the table, each with its hint.
fn complaints(loaded: Loaded) -> String {
    let problems = loaded.map_or_else(|problems| problems.0, |(_, warnings)| warnings);
    problems
        .iter()
        .filter(|problem| problem.file == "table.csv" && problem.severity != Severity::Note)
        .map(|problem| problem.render(false))
        .collect()
}

#[test]
fn an_amount_means_what_the_table_and_the_group_suggest() {
    let mixed = "{ mixed = { per_seat = 0.5, tokens = 0.5 } }";
    for (header, keys, weight, expected) in [
        ("Funder,Amount", MEMBERS, PER_SEAT, "Ash pledge 70"),
        ("Sponsor,Value", MEMBERS, PER_SEAT, "Ash pledge 70"),
        ("Name,Amount", FUNDERS, PER_SEAT, "Ash pledge 70"),
        ("Name,Amount", OUTSIDE_FUNDERS, TOKENS, "Ash pledge 70"),
        ("Name,Amount", MEMBERS, r#""contribution""#, "Ash pledge 70"),
        ("Name,Amount (EUR)", MEMBERS, PER_SEAT, "Ash pledge 70"),
        ("Name,Pledge Amount", MEMBERS, PER_SEAT, "Ash pledge 70"),
        ("Trust,Total donations", MEMBERS, PER_SEAT, "Ash pledge 70"),
        ("Funder,Grant in EUR", MEMBERS, PER_SEAT, "Ash pledge 70"),
        ("Address,Amount", FUNDERS, TOKENS, "Ash tokens 70"),
        ("Address,Amount", FUNDERS, PER_SEAT, "Ash tokens 70"),
        ("Name,Amount", FUNDERS, TOKENS, "Ash tokens 70"),
        ("Name,Amount", MEMBERS, mixed, "Ash tokens 70"),
        ("Funder,Shares", FUNDERS, PER_SEAT, "Ash tokens 70"),
        ("Name,Vote weight", MEMBERS, TOKENS, "Ash tokens 70"),
        ("Name,Amount", MEMBERS, PER_SEAT, "refused"),
        ("Funder,Amount", FUNDERS, TOKENS, "refused"),
        ("Name,Annual contribution", MEMBERS, PER_SEAT, "refused"),
        ("Funder,Amount per month", MEMBERS, PER_SEAT, "refused"),
    ] {
        let loaded = load(&scenario(keys, weight), &format!("{header}\nAsh,70\n"), &[]);
        assert_eq!(members(loaded), expected, "{header} for {keys} under {weight}");
    }
}

#[test]
fn tokens_count_outside_the_stages_too() {
    for rule in [
        "protest.body = 'assembly'\nexit.takes = 'own_uncommitted'",
        "decisions.operational.holding = 1",
        r#"bodies.board = { kind = "council", elected = { by = "assembly", seats = 2, term = "1 year", weight = "tokens" } }"#,
    ] {
        let text = scenario(FUNDERS, PER_SEAT) + rule;
        assert_eq!(members(load(&text, "Name,Amount\nAsh,70\n", &[])), "Ash tokens 70", "{rule}");
    }
}

#[test]
fn an_edit_of_the_weight_never_turns_tokens_into_money_or_back() {
    let table = "Name,Amount\nAsh,70\n";
    let path = "decisions.operational.route.0.vote.weight";
    let edited = |from, to| members(load(&scenario(FUNDERS, from), table, &[(path, to)]));
    assert_eq!(edited(TOKENS, PER_SEAT), "Ash tokens 70");
    assert_eq!(edited(PER_SEAT, TOKENS), "refused");
}

#[test]
fn the_key_that_a_hint_offers_reads_the_money() {
    for table in [
        "Name,Amount\nAsh,70\n",
        "Name,Annual contribution\nAsh,70\n",
        "Funder,Amount,Type\nAsh,70,Monthly\n",
        "Funder,Amount,Frequency\nAsh,70,p.a.\n",
        "Funder,Amount,Total pledge\nAsh,70,900\n",
        "Name,Pledge Amount,Charge Frequency\nAsh,70,monthly\n",
        "Sponsor Handle,Tier Monthly Amount,Processed Amount\nAsh,$5,$70\n",
        "Funder,Betrag\nAsh,70\n",
        "Holder,Amount\nAsh,70\n",
    ] {
        let said = complaints(load(&scenario(MEMBERS, PER_SEAT), table, &[]));
        let offered = said.split('`').find(|code| code.starts_with("columns = { pledge"));
        let keys = format!("{MEMBERS}, {}", offered.expect(&said));
        assert_eq!(members(load(&scenario(&keys, PER_SEAT), table, &[])), "Ash pledge 70");
    }
}

#[test]
fn declined_money_is_not_read_as_tokens() {
    let text = scenario(&format!(r#"{FUNDERS}, columns.pledge = "none""#), PER_SEAT);
    for table in ["Donor,Amount,Frequency\nAsh,70,yearly\n", "Donor,Annual gift\nAsh,70\n"] {
        assert_eq!(members(load(&text, table, &[])), "Ash", "{table}");
    }
}

#[test]
fn tokens_that_no_rule_counts_get_a_warning_if_nobody_brings_money() {
    for (header, weight, edit, is_warned) in [
        ("Holder,Balance", PER_SEAT, None, true),
        ("name,tokens", PER_SEAT, None, true),
        ("Holder,Balance", PER_SEAT, Some(("people.others.pledge", "0")), true),
        ("Holder,Balance", TOKENS, None, false),
        ("Holder,Balance", PER_SEAT, Some(("people.others.pledge", "900")), false),
        ("Holder,Balance", PER_SEAT, Some(("treasury.balance", "900")), false),
        ("Holder,Balance", PER_SEAT, Some(("people.listed.columns.tokens", "'Balance'")), false),
    ] {
        let table = format!("{header}\nAsh,70\n");
        let said = complaints(load(&scenario(MEMBERS, weight), &table, edit.as_slice()));
        assert_eq!(said.contains("no rule counts"), is_warned, "{header} {weight} {edit:?}");
    }
}

#[test]
fn names_are_found_under_other_headings() {
    for (table, expected) in [
        ("Farm,Shares\nAsh,7", "Ash"),
        ("No.,Joined,Paid up,Farm,Shares\n1,3 May 2024,yes,Ash,7", "Ash"),
        ("Town,Shareholder,Shares\nYork,Ash,7", "Ash"),
        ("Company,Town,Shares\nAsh,York,7", "Ash"),
        ("Company,Address,Shares\nAsh,1 Mill Lane,7", "Ash"),
        ("Company,Address,Shares\nAsh,0x1f,7", "0x1f"),
        ("title,first_name,last_name,vote_weight\nDr,Ada,Ash,7", "Ada Ash"),
        ("Name,Shares,Voting weight\nAsh,55,7", "Ash"),
        ("Farm,Town,Shares\nAsh,York,7", ""),
    ] {
        let loaded = load(&scenario(MEMBERS, TOKENS), table, &[]);
        assert_eq!(members(loaded), format!("{expected} tokens 7"), "{table}");
    }
}

#[test]
fn a_table_without_names_gets_a_warning_that_shows_a_repeat() {
    let table = "Farm,Town,Shares\nAsh,York,60\nElm,Hull,75\nAsh,York,40\n";
    let text = scenario(MEMBERS, TOKENS);
    assert!(complaints(load(&text, table, &[])).contains("`Farm` has `Ash` again"));
    assert_eq!(complaints(load(&text, table, &[("people.listed.columns.name", "none")])), "");
}

#[test]
fn an_only_column_of_text_that_repeats_is_no_column_of_names() {
    let loaded = || load(&scenario(FUNDERS, PER_SEAT), "pledge,role\n5,funder\n3,funder\n", &[]);
    assert_eq!(members(loaded()), " pledge 5;  pledge 3");
    assert!(complaints(loaded()).contains("`role` has `funder` again"));
}

#[test]
fn namesakes_in_a_guessed_column_stay_separate_members_with_a_warning() {
    for (table, expected) in [
        (
            "No.,First name,Last name,Shares\n1,A,Ash,7\n2,A,Ash,5",
            "A Ash tokens 7; A Ash (2) tokens 5",
        ),
        (
            "Country,Shares\nPeru,7\nPERU,5\nPeru,4",
            "Peru tokens 7; PERU (2) tokens 5; Peru (3) tokens 4",
        ),
        ("Shareholder,Shares\nAsh,7\nAsh,5", "Ash tokens 7; Ash (2) tokens 5"),
        ("Voter name,Shares\nAsh,7\nAsh,5", "Ash tokens 7; Ash (2) tokens 5"),
        (
            "Company,Address,Shares\nAsh,1 Mill Lane,7\nAsh,2 Mill Lane,5",
            "Ash tokens 7; Ash (2) tokens 5",
        ),
        (
            "Firm,Shares\nAsh,7\nAsh,5\nash (2),4",
            "Ash tokens 7; Ash (3) tokens 5; ash (2) tokens 4",
        ),
    ] {
        let loaded = || load(&scenario(MEMBERS, TOKENS), table, &[]);
        assert_eq!(members(loaded()), expected, "{table}");
        assert!(complaints(loaded()).contains("is also in line 2"), "{table}");
    }
}

#[test]
fn namesakes_are_refused_or_merged_where_the_column_identifies_members() {
    for (heading, edit, expected) in [
        ("name", None, "refused"),
        ("Member", None, "refused"),
        ("Wallet", None, "refused"),
        ("", None, "refused"),
        ("Company", Some(("people.listed.columns.name", "Company")), "refused"),
        ("Company", Some(("people.listed.repeats", "add")), "Ash tokens 12"),
    ] {
        let table = format!("{heading},Shares\nAsh,7\nAsh,5\n");
        let loaded = load(&scenario(MEMBERS, TOKENS), &table, edit.as_slice());
        assert_eq!(members(loaded), expected, "{heading} {edit:?}");
    }
}

#[test]
fn a_row_may_end_before_a_guessed_column_of_names() {
    for (heading, expected) in [("Company", "Ash tokens 7;  tokens 5"), ("Member", "refused")] {
        let table = format!("Shares,{heading}\n7,Ash\n5\n");
        assert_eq!(members(load(&scenario(MEMBERS, TOKENS), &table, &[])), expected, "{heading}");
    }
}

#[test]
fn a_first_member_is_not_taken_for_the_header() {
    for table in ["Grant,30\nBo,20\n", "Ada\nGrant\nBo\n"] {
        assert_eq!(members(load(&scenario(FUNDERS, PER_SEAT), table, &[])), "refused", "{table}");
    }
}

const PAYMENTS: &str = "Given,Family,Wallet,pledge,tokens\n\
                        Ada,Ash,0xa,0.10,1\n\
                        Ada,Elm,0xb,5,2\n\
                        ada,ASH,0xa,0.20,0.5\n\
                        ,Fir,0xc,9,7\n";

fn payments(repeats: &str) -> String {
    scenario(&format!(r#"{MEMBERS}, columns.name = ["Given", "Family"]{repeats}"#), TOKENS)
}

#[test]
fn the_rows_of_one_member_are_merged_as_repeats_says() {
    let others = "Ada Elm pledge 5 tokens 2; Fir pledge 9 tokens 7";
    for (repeats, expected) in [
        ("", "refused".to_owned()),
        (r#", repeats = "add""#, format!("Ada Ash pledge 0.3 tokens 1.5; {others}")),
        (r#", repeats = "last""#, format!("ada ASH pledge 0.2 tokens 0.5; {others}")),
    ] {
        assert_eq!(members(load(&payments(repeats), PAYMENTS, &[])), expected, "{repeats}");
    }
}

#[test]
fn two_members_cannot_share_an_address_although_rows_are_added() {
    let table = PAYMENTS.replace("0xb", "0xa");
    let said = complaints(load(&payments(r#", repeats = "add""#), &table, &[]));
    assert!(said.contains("expected every address once"), "{said}");
}

#[test]
fn a_scenario_with_merged_rows_stands_alone() {
    let text = payments(r#", repeats = "add""#);
    let (with_table, _) = load(&text, PAYMENTS, &[]).unwrap();
    let (alone, _) = load(&portable(&text, &with_table.resolved), "", &[]).unwrap();
    assert_eq!(alone.resolved, with_table.resolved);
    assert!(!alone.resolved.contains("repeats"));
}

#[test]
fn power_joins_names_and_merges_rows() {
    let place = Place::new();
    place.write("table.csv", PAYMENTS);
    for (repeats, name, weight) in [("add", "Ada Ash", "1.5"), ("last", "ada ASH", "0.5")] {
        let line = "power --table table.csv --columns name=Given,name=Family --quota 2/3";
        let args: Vec<&str> = line.split(' ').chain(["--repeats", repeats]).collect();
        let seats = &place.json(&args)["seats"];
        assert_eq!(seats.as_array().unwrap().len(), 3);
        assert_eq!((&seats[0]["name"], &seats[0]["weight"]), (&name.into(), &weight.into()));
    }
}

#[test]
fn no_hint_leads_to_another_sum_than_the_table_means() {
    for (table, advice) in [
        ("Funder,Amount (€000)\nAsh,70\n", "into whole sums"),
        ("Funder,Amount in thousands\nAsh,70\n", "into whole sums"),
        ("Funder,Amount (%)\nAsh,70\n", "into whole sums"),
        ("Funder,Amount p.a.\nAsh,70\n", "the number of payments"),
        ("Funder,Amount\nAsh,70%\n", "the size of the fund"),
        ("Funder,Amount\nAsh,70\nElm,-5\n", "refund"),
        ("Förderer,Betrag\nAsh,70\n", r#"pledge = "Betrag""#),
    ] {
        let loaded = load(&scenario(FUNDERS, PER_SEAT), table, &[]);
        assert!(loaded.is_err(), "{table}");

        let said = complaints(loaded);
        assert!(said.contains(advice), "{said}");
    }
}

#[test]
fn an_unread_column_that_changes_the_meaning_of_the_rows_gets_a_warning() {
    for (table, is_warned) in [
        ("Name,Shares,Votes per share\nAsh,70,1\nElm,5,10\n", true),
        ("Name,Shares,Votes per share,Votes\nAsh,70,1,70\nElm,5,10,50\n", false),
        ("Party,Votes,Seats\nAsh,70,6\nElm,50,3\n", true),
        ("Member no,Shares\n101,70\n101,5\n", true),
        ("Member no,Shares\n101,70\n102,5\n", false),
    ] {
        let said = complaints(load(&scenario(MEMBERS, TOKENS), table, &[]));
        assert_eq!(said.contains("is not read, "), is_warned, "{table}: {said}");
    }
}

#[test]
fn a_balance_is_not_read_as_the_pledge_beside_other_money() {
    for (table, weight, expected) in [
        ("Donor,Amount,Paid,Balance\nAsh,$70,$50,$20", PER_SEAT, "Ash pledge 70"),
        ("Donor,Amount,Paid,Balance\nAsh,70,50,20", PER_SEAT, "Ash pledge 70"),
        ("name,balance,amount,currency\nAsh,900,70,USD", PER_SEAT, "Ash pledge 70"),
        ("Donor,Grant,Balance\nAsh,$70,$20", PER_SEAT, "refused"),
        ("Donor,Balance\nAsh,$20", PER_SEAT, "Ash pledge 20"),
        ("Holder,Balance,Value\nAsh,20,$70", TOKENS, "Ash tokens 20"),
    ] {
        assert_eq!(members(load(&scenario(FUNDERS, weight), table, &[])), expected, "{table}");
    }
}

#[test]
fn unread_money_is_not_offered_as_tokens() {
    for choice in ["", ", columns.pledge = 'Amount'", ", columns.pledge = 'Balance'"] {
        let text = scenario(&format!("{FUNDERS}{choice}"), PER_SEAT);
        assert_eq!(complaints(load(&text, "Donor,Amount,Balance\nAsh,$70,$20\n", &[])), "");
    }
}

#[test]
fn balances_of_money_are_never_added_up() {
    for (table, repeats, expected) in [
        ("Donor,Amount,Balance\nAsh,$70,$70\nAsh,$5,$75", "add", "Ash pledge 75"),
        ("Donor,Balance\nAsh,$70\nAsh,$75", "add", "refused"),
        ("Donor,Balance\nAsh,$70\nAsh,$75", "last", "Ash pledge 75"),
        ("Holder,Balance\nAsh,70\nAsh,5", "add", "Ash tokens 75"),
    ] {
        let text = scenario(&format!("{FUNDERS}, repeats = '{repeats}'"), PER_SEAT);
        assert_eq!(members(load(&text, table, &[])), expected, "{table}");
    }
}

#[test]
fn several_currencies_are_reported_under_every_usual_heading() {
    for heading in ["Currency", "cur", "Curr.", "CCY"] {
        for (second, is_reported) in [("EUR", true), ("USD", false)] {
            let table = format!("Donor,Amount,{heading}\nAsh,70,USD\nElm,5,{second}\n");
            let said = complaints(load(&scenario(FUNDERS, PER_SEAT), &table, &[]));
            assert_eq!(said.contains("expected one currency"), is_reported, "{table}: {said}");
        }
    }
}

#[test]
fn each_heading_is_read_by_itself() {
    for (headings, weight, expected) in [
        ("Member,Pledge,Votes", TOKENS, "Ash pledge 70 tokens 1"),
        ("Member,Contribution,Votes", TOKENS, "Ash pledge 70 tokens 1"),
        ("Member,Contribution,Tokens", TOKENS, "Ash pledge 70 tokens 1"),
        ("Member,Pledge amount,Tokens", PER_SEAT, "Ash pledge 70 tokens 1"),
        ("Member,Pledge,Balance", TOKENS, "Ash pledge 70 tokens 1"),
        ("Member,Pledge,Balance", PER_SEAT, "Ash pledge 70"),
        ("Member,Pledge,Balance (EUR)", TOKENS, "Ash pledge 70"),
    ] {
        let loaded = load(&scenario(MEMBERS, weight), &format!("{headings}\nAsh,70,1\n"), &[]);
        assert_eq!(members(loaded), expected, "{headings} under {weight}");
    }
}

#[test]
fn power_counts_the_votes_beside_pledges() {
    let place = Place::new();
    for (headings, options, expected) in [
        ("Member,Pledge,Votes", "", Some("1")),
        ("Member,Pledge,Votes", " --columns pledge=Pledge", Some("70")),
        ("Holder,Pledge,Balance", "", Some("1")),
        ("Donor,Pledge,Balance", "", Some("70")),
        ("Member,Pledge,Balance", "", None),
        ("Member,Pledge,Balance", " --columns tokens=none", Some("70")),
    ] {
        place.write("table.csv", format!("{headings}\nAsh,70,1\nElm,20,1\n"));
        let line = format!("power --table table.csv --quota 2/3 --json{options}");
        let output = place.folkmoot(&line.split(' ').collect::<Vec<_>>());
        let report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
        assert_eq!(report["seats"][0]["weight"].as_str(), expected, "{headings}{options}");
    }
}

#[test]
fn a_row_that_is_no_member_is_left_out_and_named() {
    let burn = format!("0x{:0>40}", "dEaD");
    for (rows, name) in [
        ("Elm,5,Refunded".to_owned(), "Elm"),
        ("Elm,5,resigned\nTotal,75,".to_owned(), "Elm"),
        ("Elm,5,resigned\nTotal,70,".to_owned(), "Elm"),
        (format!("{burn},900,"), burn.as_str()),
    ] {
        let table = format!("Name,Shares,Status\nAsh,70,Paid\n{rows}\n");
        let loaded = || load(&scenario(MEMBERS, TOKENS), &table, &[]);
        assert_eq!(members(loaded()), "Ash tokens 70", "{rows}");
        assert!(complaints(loaded()).contains(&format!("`{name}` is ignored")), "{rows}");
    }
}

#[test]
fn a_resignation_ends_the_earlier_rows_of_a_member_but_a_refund_does_not() {
    let table = "Name,Shares,Status\nAsh,70,Paid\nElm,5,Paid\nAsh,9,Refunded\nElm,5,Resigned\n";
    for repeats in ["add", "last"] {
        let loaded = load(&scenario(MEMBERS, TOKENS), table, &[("people.listed.repeats", repeats)]);
        assert_eq!(members(loaded), "Ash tokens 70", "{repeats}");
    }
}

#[test]
fn amounts_in_several_currencies_are_refused() {
    for (table, expected) in [
        ("name,pledge\nAsh,JPY 70\nElm,EUR 5\n", "refused"),
        ("name,pledge,currency\nAsh,70,JPY\nElm,5,EUR\n", "refused"),
        ("name,tokens,currency\nAsh,70,JPY\nElm,5,EUR\n", "refused"),
        ("name,tokens,fee,currency\nAsh,70,1,JPY\nElm,5,1,EUR\n", "Ash tokens 70; Elm tokens 5"),
    ] {
        assert_eq!(members(load(&scenario(MEMBERS, TOKENS), table, &[])), expected, "{table}");
    }
}

#[test]
fn nobody_is_lost_above_a_member_called_owner() {
    let table = "Residents\nAsh\nElm\nOwner\nFir\n";
    let said = complaints(load(&scenario(MEMBERS, PER_SEAT), table, &[]));
    let offered = said.split('`').find(|code| code.starts_with("columns = ")).expect(&said);
    let text = scenario(&format!("{MEMBERS}, {offered}"), PER_SEAT);
    assert_eq!(members(load(&text, table, &[])), "Ash; Elm; Owner; Fir");
}

#[test]
fn an_unknown_status_is_asked_about_and_only_answers() {
    let text = scenario(MEMBERS, PER_SEAT);
    let table = "Name,Status\nAsh,Active\nBirch,Expired\nCedar,Resigned\n";
    assert!(complaints(load(&text, table, &[])).contains("`only.Status = [\"Active\"]`"));

    for (values, expected) in
        [("'Active'", "Ash"), ("['active', 'resigned']", "Ash; Cedar"), ("'*'", "Ash; Birch")]
    {
        let edits = [("people.listed.only.Status", values)];
        assert_eq!(members(load(&text, table, &edits)), expected, "{values}");
    }
}

#[test]
fn an_error_value_is_no_member() {
    let loaded = load(&scenario(MEMBERS, PER_SEAT), "Name\nAsh\n#REF!\nElm\n", &[]);
    assert!(complaints(loaded).contains("expected a value, found `#REF!`"));
}
