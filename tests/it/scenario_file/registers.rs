//! Members' tables as people keep them, through whole commands: nothing is misread, cut or counted
//! twice.

use crate::support::{Place, code, stderr, stdout};
use serde_json::Value;
use std::fs;

/// A vote among the holders of tokens, and a folder that it lies in.
struct Club(Place);

/// What `check` says, without what it finds of the vote: the few members of these clubs read
/// little, and one often decides.
fn of_the_register(said: &str) -> String {
    said.split_inclusive("\n\n")
        .filter(|part| !part.contains(" pilot") && !part.contains("unless that is intended"))
        .collect()
}

impl Club {
    /// With a table of members.
    fn with(table: &str) -> Club {
        Club::of("table = \"members.csv\"", table)
    }

    /// With other keys for its group.
    fn of(keys: &str, table: &str) -> Club {
        let place = Place::new();
        place.write("members.csv", table);
        place.write(
            "club.toml",
            format!(
                r#"
schema     = 1
question   = "What does a register of members give?"
horizon    = "90 days"
replicates = 4
seed       = 7

[people.holders]
archetype = "community_member"
seats     = ["assembly"]
{keys}

[bodies.assembly]
kind = "community"

[proposals.ideas]
body     = "assembly"
kind     = "grants"
arrivals = "1 per week"
size     = 1_000

[[decisions.grants.route]]
name = "vote"
vote = {{ body = "assembly", period = "7 days", weight = "tokens" }}
"#
            ),
        );
        Club(place)
    }

    /// What is said of it: nothing, warnings, or why it is refused.
    #[track_caller]
    fn said(&self, expected: i32) -> String {
        let checked = self.0.folkmoot(&["check", "club.toml"]);
        assert_eq!(code(&checked), expected, "{}", stderr(&checked));
        of_the_register(&stderr(&checked))
    }

    /// Seats of its vote by name, weight and share of power.
    fn power(&self) -> Vec<(String, String, f64)> {
        let found = self.0.folkmoot(&["power", "club.toml", "--json"]);
        let found: Value =
            serde_json::from_str(&stdout(&found)).unwrap_or_else(|_| panic!("{}", stderr(&found)));
        let seats =
            found["stages"][0]["power"]["seats"].as_array().expect("a list of seats").iter();
        let text = |seat: &Value, key: &str| seat[key].as_str().expect("a text").to_owned();
        let power = |seat: &Value| seat["banzhaf"]["value"].as_f64().expect("somebody has power");
        seats.map(|seat| (text(seat, "name"), text(seat, "weight"), power(seat))).collect()
    }

    /// What came out of its runs, without their ids: those follow from the text.
    fn results(&self) -> Vec<String> {
        let done = self.0.folkmoot(&["run", "club.toml", "--out", "results"]);
        assert_eq!(code(&done), 0, "{}", stderr(&done));
        self.rows("results")
    }

    fn rows(&self, folder: &str) -> Vec<String> {
        let rows =
            fs::read_to_string(self.0.path(folder).join("runs.csv")).expect("there are rows");
        rows.lines().map(|row| row.splitn(3, ',').last().unwrap_or_default().to_owned()).collect()
    }
}

fn seats(seats: &[(&str, &str, f64)]) -> Vec<(String, String, f64)> {
    seats.iter().map(|(name, weight, power)| ((*name).into(), (*weight).into(), *power)).collect()
}

#[test]
fn a_large_holder_keeps_its_share() {
    let expected = seats(&[
        ("treasury", "3500000000", 1.0),
        ("foundation", "1200000000", 0.0),
        ("team", "1100000000", 0.0),
    ]);
    let club =
        Club::with("name,tokens\ntreasury,3500000000\nfoundation,1200000000\nteam,1100000000\n");
    assert_eq!((club.said(0), club.power()), (String::new(), expected));
    // Ten million times as much: as many as the largest registers have.
    let club = Club::with("name,tokens\ntreasury,35e15\nfoundation,12e15\nteam,11e15\n");
    let expected = seats(&[
        ("treasury", "35000000000000000", 1.0),
        ("foundation", "12000000000000000", 0.0),
        ("team", "11000000000000000", 0.0),
    ]);
    assert_eq!((club.said(0), club.power()), (String::new(), expected));
}

#[test]
fn holdings_in_the_smallest_unit_mean_the_same() {
    let votes = Club::with("name,tokens\nAda,30\nBo,20.5\nCy,10\n");
    let keys = "table = \"members.csv\"\ndecimals = 18";
    let table =
        "name,tokens\nAda,30000000000000000000\nBo,20500000000000000000\nCy,10000000000000000000\n";
    let units = Club::of(keys, table);
    assert_eq!(units.power(), votes.power());
    let expected = votes.results();
    assert_eq!(units.results(), expected);
    let members = r#"
decimals = 18
members  = [{ name = "Ada", tokens = "30000000000000000000" }, { name = "Bo", tokens = "20500000000000000000" },
            { name = "Cy", tokens = "10000000000000000000" }]"#;
    assert_eq!(Club::of(members, "").results(), expected);
}

#[test]
fn what_all_holdings_have_in_common_is_divided_out() {
    // A third of 10^21 is no whole number, nor do such numbers fit: two of three thirds are still
    // exactly two thirds.
    let third = "333333333333333333333";
    let table = format!("name,tokens\nAda,{third}\nBo,{third}\nCy,{third}\n");
    let club = Club::of("table = \"members.csv\"\ndecimals = 18", &table);
    let power = club.power();
    assert!(
        power
            .iter()
            .all(|(_, weight, power)| weight == "333.333333" && (power - 1.0 / 3.0).abs() < 1e-12),
        "{power:?}"
    );
    assert!(!club.results().is_empty());
}

#[test]
fn a_register_that_is_written_out_means_the_same() {
    let table = "name,tokens\nAda,333333333333333333333\nBo,666666666666666666666\n";
    let club = Club::of("table = \"members.csv\"\ndecimals = 18", table);
    let resolved = club.0.folkmoot(&["check", "club.toml", "--resolved"]);
    let results = club.results();
    club.0.write("club.toml", stdout(&resolved));
    assert_eq!(stdout(&club.0.folkmoot(&["check", "club.toml", "--resolved"])), stdout(&resolved));
    let again = club.0.folkmoot(&["run", "club.toml", "--out", "again"]);
    assert_eq!(code(&again), 0, "{}", stderr(&again));
    assert_eq!(club.rows("again"), results);
}

#[test]
fn a_register_too_long_to_be_exact_is_rounded_with_a_word() {
    let table = "name,tokens\nAda,1000000000000000000000000000\nBo,1234567890123456789012345\n";
    let club = Club::of("table = \"members.csv\"\ndecimals = 18", table);
    let said = club.said(0);
    let rounded =
        "rounded down to multiples of 0.000000001, less than a millionth of the smallest holding";
    assert!(said.contains(rounded) && said.matches("warning").count() == 1, "{said}");
    assert_eq!(club.power(), seats(&[("Ada", "1000000000", 1.0), ("Bo", "1234567.890123", 0.0)]));
    let power = club.0.folkmoot(&["power", "--table", "members.csv", "--quota", "> 50%"]);
    assert!(
        stderr(&power).contains("rounded down to multiples of 100000000, less than a millionth"),
        "{}",
        stderr(&power)
    );
    let dust =
        Club::of("table = \"members.csv\"\ndecimals = 18", &format!("{table}Cy,7\n")).said(0);
    assert!(dust.contains("smaller holdings count as zero"), "{dust}");
}

#[test]
fn tokens_in_another_unit_than_told_are_noticed() {
    let whole =
        Club::of("table = \"members.csv\"\ndecimals = 18", "name,tokens\nAda,604310\nBo,302155\n")
            .said(2);
    assert!(
        whole.contains("members.csv:2:1") && whole.contains("these look like whole tokens"),
        "{whole}"
    );
    let long = "name,tokens\nAda,604310451200000000000000\nBo,302155225600000000000000\n";
    assert!(Club::with(long).said(0).contains("add `decimals = 18`"));
    for keys in ["table = \"members.csv\"\ndecimals = 18", "table = \"members.csv\"\ndecimals = 0"]
    {
        assert_eq!(Club::of(keys, long).said(0), "", "{keys}");
    }
}

#[test]
fn a_name_in_two_groups_is_warned_of_with_both_places() {
    let board = "table = \"members.csv\"\n[people.board]\narchetype = \"community_member\"\nseats = [\"assembly\"]\n";
    let club = |name: &str| {
        Club::of(
            &format!("{board}members = [{{ name = \"{name}\", tokens = 1 }}]"),
            "name,tokens\nAda,30\nBo,20\n",
        )
    };
    let said = club("bo").said(0);
    assert!(
        said.contains(
            "`bo` is listed as a member of both `board` and `holders`, at members.csv:3:1"
        ),
        "{said}"
    );
    assert!(said.contains("club.toml:15:"), "{said}");
    assert_eq!(club("Cy").said(0), "");
}

#[test]
fn what_many_rows_have_wrong_is_reported_once() {
    let rows: String = (0..3_000).map(|n| format!("m{n},{n}.5\n")).collect();
    let said =
        Club::of("table = \"members.csv\"\ndecimals = 18", &format!("name,tokens\n{rows}")).said(2);
    assert!(
        said.contains("smallest unit, found `0.5`, and similarly in 2999 other rows"),
        "{said:.1000}"
    );
    assert_eq!(said.matches("smallest unit, found `0.5`").count(), 1, "{said:.1000}");
}

#[test]
fn what_is_above_a_limit_is_refused_where_it_stands() {
    for (keys, table, place) in [
        (
            "table = \"members.csv\"",
            "name,pledge,tokens\nAda,5,1\nBo,1000000000000001,1\n",
            "members.csv:3:4",
        ),
        (
            "members = [{ name = \"Ada\", pledge = 1e15 }, { name = \"Bo\", pledge = 2e15 }]",
            "",
            "club.toml:11:",
        ),
        ("count = 3\npledge = 1_000_000_000_000_001", "", "club.toml:12:"),
        ("count = 3\npledge = { pareto = { min = 1e9, alpha = 1 } }", "", "club.toml:12:"),
        ("count = 3\npurse = 1e16", "", "club.toml:12:"),
        ("count = 100\npledge = 1_000_000_000_000_000", "", "club.toml"),
    ] {
        let said = Club::of(keys, table).said(2);
        assert!(said.contains(place), "{keys}: {said}");
    }
    let rich = Club::of("count = 5\ntokens = 1\npledge = 1_000_000_000_000_000", "");
    assert_eq!(rich.said(0), "");
    assert!(!rich.results().is_empty());
}

#[test]
fn names_are_there_once_in_lists_and_tables() {
    let twice = "name,tokens\nAda,30\nBo,20\nAda,30\n";
    let said = Club::with(twice).said(2);
    assert!(
        said.contains("expected every name once, found `Ada` again, as in line 2")
            && said.contains("members.csv:4:1"),
        "{said}"
    );
    let list = "members = [{ name = \"Ada\", tokens = 30 }, { name = \"Ada\", tokens = 30 }]";
    assert!(
        Club::of(list, "")
            .said(2)
            .contains("expected every name once, found `Ada` as member 1 and 2")
    );
    let power = Club::with(&twice.replace("tokens", "weight")).0.folkmoot(&[
        "power",
        "--table",
        "members.csv",
        "--quota",
        "> 50%",
    ]);
    assert_eq!(code(&power), 2);
    assert!(
        stderr(&power).contains("expected every name once, found `Ada` again, as in line 2"),
        "{}",
        stderr(&power)
    );
}

#[test]
fn weight_that_nobody_has_is_warned_of() {
    let warning =
        "votes are weighted by tokens, and nobody in `assembly` has any: nothing can pass";
    let none = Club::of("count = 5", "");
    assert!(none.said(0).contains(warning), "{}", none.said(0));
    assert!(Club::with("name,tokens\nAda,0\nBo,0\n").said(0).contains(warning));
    assert_eq!(Club::of("count = 5\ntokens = 1", "").said(0), "");
    let quorum = |votes: &str| {
        let place = Club::of("count = 5\ntokens = 2", "");
        let key =
            format!("decisions.grants.route.vote.vote.quorum={{ participation_weight = {votes} }}");
        of_the_register(&stderr(&place.0.folkmoot(&["check", "club.toml", "--set", &key])))
    };
    assert_eq!(quorum("10"), "");
    assert!(quorum("10.5").contains("more votes than all have together"));
}

#[test]
fn power_reads_the_register_that_a_scenario_does() {
    let place = Place::new();
    let power = |table: &str| {
        place.write("shares.csv", table);
        let found =
            place.folkmoot(&["power", "--table", "shares.csv", "--quota", "> 50%", "--json"]);
        assert_eq!(code(&found), 0, "{}", stdout(&found));
        serde_json::from_str::<Value>(&stdout(&found)).expect("it is JSON")
    };
    let plain = power("name,weight\nAcme,5000\nBeta,4000\nGamma,3000\n");
    assert_eq!(
        power(
            "Shares as of May,\r\n,\r\nName,Tokens\r\nAcme,\"5,000.0\"\r\n,\r\nBeta,4 000\r\nGamma,3'000\r\n,\r\n"
        ),
        plain
    );
    let long = power(
        "name,tokens\nAcme,5000000000000000000000000\nBeta,4000000000000000000000000\nGamma,3000000000000000000000000\n",
    );
    assert_eq!(
        (&long["total"], &long["quota"]),
        (&"12000000000000000000000000".into(), &"6000000000000000000000001".into())
    );
    assert_eq!(long["seats"][0]["banzhaf"], plain["seats"][0]["banzhaf"]);
}

#[test]
fn gifts_without_a_name_are_never_added_up() {
    let gifts = "Anonymous,100\nAda,200\nanonymous,110\nGuest,30\nGuest,40\nBo,250\n";
    let place = Place::new();
    for heading in ["name", "Sponsor"] {
        for (repeats, further, of_ada) in
            [("", "", 200), ("add", "Ada,5\n", 205), ("last", "Ada,5\n", 5)]
        {
            place.write("gifts.csv", format!("{heading},donation\n{gifts}{further}"));
            let repeats =
                if repeats.is_empty() { String::new() } else { format!(", repeats = '{repeats}'") };
            let group = format!(
                "{{ archetype = 'strategic_partner', table = 'gifts.csv', seats = ['stakeholders']{repeats} }}"
            );
            let scenario =
                crate::support::load(place.path("small.toml"), &[("people.donors", &group)]);

            let resolved: toml::Value = toml::from_str(&scenario.resolved).expect("it is TOML");
            let members = resolved["people"]["donors"]["members"].as_array().expect("a list");
            let pledges: Vec<String> = members.iter().map(|it| it["pledge"].to_string()).collect();
            let expected = [100, of_ada, 110, 30, 40, 250].map(|sum| sum.to_string());
            assert_eq!(pledges, expected, "{heading}{repeats}");
        }
    }
}
