//! Recounts whose results can be worked out by hand.

use super::{json, passing_only_under, refusal, with_files};
use crate::support::Place;
use serde_json::json;

/// Yes to no: a 100 to 0, b 100 to 18, c 18 to 100, d 9 to 0.
fn record() -> Place {
    let ballots = "proposal,voter,choice,weight,quorum,outcome\na,Big,yes,100,100,passed\n\
        b,Big,yes,100,50,passed\nb,X,no,9,50,passed\nb,Y,no,9,50,passed\n\
        c,Big,no,100,10,failed\nc,X,yes,9,10,failed\nc,Y,yes,9,10,failed\nd,X,yes,9,18,passed\n";
    let place =
        with_files(&[("v.csv", ballots), ("m.toml", "[rule]\nthreshold = { counts = \"for\" }")]);
    json(&place, "import v.csv --map m.toml --out r");
    place
}

#[test]
fn each_rule_changes_the_decisions_that_it_should_for_the_reason_that_it_should() {
    let place = record();
    let threshold = "threshold.counts = 'for'\n";
    for (rule, failing, passing, cause) in [
        ("threshold = { counts = 'for', times = 0.5 }".to_owned(), &[][..], &["d"][..], "quorum"),
        ("quorum = { participation_weight = 100.000001 }".to_owned(), &["a"], &[], "quorum"),
        ("electorate = 200\nquorum = { participation = '59%' }".to_owned(), &["a"], &[], "quorum"),
        (format!("{threshold}majority = {{ margin = 82 }}"), &["b"], &[], "majority"),
        (format!("{threshold}majority = {{ margin = 81.9 }}"), &[], &[], ""),
        (
            format!("{threshold}weight = 'per_seat'\nquorum_on = 'recorded'"),
            &["b"],
            &["c"],
            "majority",
        ),
        (format!("{threshold}curve = 'square_root'\nquorum_on = 'recorded'"), &[], &[], ""),
        (
            format!("{threshold}curve = 'square_root'\nquorum_on = 'adjusted'"),
            &["a", "b"],
            &[],
            "quorum",
        ),
        (
            format!("{threshold}cap = '10%'\ncap_of = 'cast'\nquorum_on = 'recorded'"),
            &["b"],
            &["c"],
            "majority",
        ),
    ] {
        place.write("new.toml", &rule);
        let recount = json(&place, "recount r new.toml");
        assert_eq!(
            [passing_only_under(&recount, 0), passing_only_under(&recount, 1)],
            [failing, passing],
            "{rule}"
        );
        assert!(
            recount["decisions"]
                .as_array()
                .unwrap()
                .iter()
                .all(|it| it["changed_by"].is_null() || it["changed_by"] == cause),
            "{rule}"
        );
        assert_eq!(recount["reproduction"], json!({ "stated": 4, "differing": ["d"] }));
    }
}

#[test]
fn voters_are_decisive_under_each_rule_and_the_plot_says_what_changes() {
    let place = record();
    place.write("new.toml", "weight = 'per_seat'");
    let voter = |name, ballots, decisive: [u32; 2]| json!({ "voter": name, "ballots": ballots, "decisive": decisive });
    assert_eq!(
        json(&place, "recount r new.toml")["decisive"],
        json!([voter("Big", 3, [3, 1]), voter("X", 3, [0, 2]), voter("Y", 2, [0, 1])])
    );
    assert!(place.folkmoot(&["recount", "r", "new.toml", "--plots", "svg"]).status.success());
    let plot = std::fs::read_to_string(place.path("output/r_recount/plots/recount.svg"))
        .unwrap_or_default();
    assert_eq!(
        plot.contains("3 of 4 decisions would have gone differently"),
        cfg!(feature = "plots")
    );
}

#[test]
fn a_rule_that_the_record_cannot_settle_is_refused() {
    let place = record();
    for (rule, cause) in [
        ("curve = 'square_root'\nquorum = { for_weight = 50 }", "`quorum_on`"),
        ("quorum = { participation = '20%' }", "an electorate for `quorum`"),
        ("electorate = 110", "118 votes on `b`"),
        ("cap = '10%'", "an electorate for `cap`"),
        ("majority = { at_least_of_all = '50%' }", "an electorate for `majority`"),
        ("kinds.grant.majority = 'half'", "found `grant`"),
        ("qourum = 'none'", "did you mean `quorum`"),
    ] {
        place.write("new.toml", rule);
        assert!(refusal(&place, "recount r new.toml").contains(cause), "{rule}");
    }
}

#[test]
fn a_ranked_poll_is_counted_in_rounds_and_a_lead_that_rounding_hides_is_reported() {
    let ballots = "proposal,voter,choice,weight\np,a,1>2>3,4\np,b,2>1>3,3\np,c,3>2>1,2\n\
                   q,a,yes,1000000.000000000000000001\nq,b,no,1000000\n";
    let place = with_files(&[("v.csv", ballots), ("new.toml", "ranked = 'first_preference'")]);
    json(&place, "import v.csv --out r");
    let recount = json(&place, "recount r new.toml");
    assert_eq!(recount["polls"][0]["leaders"], json!([[2], [1]]));
    assert_eq!(recount["decisions"][0]["counts"][0]["depends_on_rounding"], true);
}

#[test]
fn a_recount_says_which_rule_cuts_ballots_off_at_equal_ranks() {
    let ballots = "proposal,voter,choice\nChair,a,1~2>3\nChair,b,3>2>1\nChair,c,2>1>3\n";
    let place = with_files(&[("v.csv", ballots), ("pairs.toml", "method = 'copeland'")]);
    json(&place, "import v.csv --out r");

    let text = place.printed(&["recount", "r", "pairs.toml", "--plots", "none"]);
    assert!(text.contains("The rule in force cuts off 1 of 3 ballots"), "{text}");
    assert!(!text.contains("The new rule cuts off"), "{text}");
}
