//! Entering a real charter in the tables: exit, aims, applicants, and what spreadsheets add.

use super::map::post;
use super::tables::{Page, list, text_of};
use super::what_ifs::open;
use folkmoot_engine::scenario::Scenario;
use folkmoot_workbench::browser::Worker;
use folkmoot_workbench::session::Session;
use serde_json::{Value, json};

/// Tables in the form of version 0.5.0, which had neither terms of exit nor aims.
const ASSOCIATION: &str = include_str!("bylaws/association.tsv");

const FUND: &str = "currency\t$
name\tpeople\teach pays\tchosen from\tdecides\tquorum
Board\t6\t\tFoundation, Residents\tevery month\t4
Foundation\t1\t900 000 once\t\tno vote
Residents\t5\t\t\tno vote
Applicants\t20\t\t\tno vote
decision\tasked by\ta year\ttypically\tBoard
Grant\tApplicants\tabout 24\t9 000\tmajority
";

/// Returns the text of a field in the row with a path, which is empty for the general values.
fn shown(page: &mut Page, path: &str, field: &str) -> Value {
    let tables = page.tables();
    let general = json!({ "path": "", "values": tables["general"] });
    let rows = [vec![general], list(&tables["people"]), list(&tables["decisions"])].concat();
    let row = rows.iter().find(|row| row["path"] == path).expect(path);
    list(&row["values"]).iter().find(|it| it["field"] == field).expect(field)["text"].clone()
}

fn copied(page: &mut Page) -> String {
    page.tables()["text"].as_str().expect("it is a text").to_owned()
}

#[track_caller]
fn assert_no_warning(page: &Page) {
    let draft = &page.session.pair.as_ref().expect("it is valid").sides[1];
    let messages: Vec<&String> = draft.warnings.iter().map(|it| &it.message).collect();
    assert!(messages.is_empty(), "{messages:?}");
}

#[test]
fn terms_of_exit_can_be_proposed_copied_and_taken_back() {
    let mut page = Page::pasted(FUND).proposing();
    page.set("", "notice", "Six months").unwrap();
    page.set("", "refund", "unspent money").unwrap();
    assert_eq!(page.at(0, "exit"), None);

    let copy = Page::pasted(&copied(&mut page));
    assert_eq!(copy.at(0, "exit.notice.length").unwrap(), "\"6 months\"");
    assert_eq!(copy.at(0, "exit.takes").unwrap(), "\"own_uncommitted\"");

    page.set("", "notice", "").unwrap();
    page.set("", "refund", "nothing back").unwrap();
    assert_eq!(page.at(1, "exit"), None);
}

#[test]
fn a_yearly_sum_with_an_end_is_a_pledge_in_tranches() {
    let mut page = Page::pasted(&FUND.replace("900 000 once", "300 000 a year for 3 years"));
    assert_eq!(page.at(0, "people.foundation.pledge").unwrap(), "900_000");
    assert_eq!(page.at(0, "people.foundation.tranches.count").unwrap(), "3");
    assert_eq!(shown(&mut page, "people.foundation", "pays"), "$300 000 a year for 3 years");
    assert!(page.set("people.foundation", "pays", "100 a year for 18 months").is_err());
}

#[test]
fn the_notice_says_whether_tranches_stay_due() {
    let mut page = Page::pasted(&FUND.replace("900 000 once", "300 000 a year for 3 years"));
    for [notice, stay_due] in [["1 year", "false"], ["1 year, payments stay due", "true"]] {
        page.set("", "notice", notice).unwrap();
        assert_eq!(page.at(0, "exit.tranches_stay_due").unwrap(), stay_due);
        assert_no_warning(&page);
    }
}

#[test]
#[ignore = "gate"]
fn the_aims_of_a_group_or_a_team_change_on_both_sides() {
    let mut page = Page::of(open("scenarios/partnership.toml")).proposing();
    for [row, key] in [["people.lead_funder", "ideal"], ["cells.research", "people.ideal"]] {
        for (words, ideal) in [
            ("a nuance", Some("[0.5]")),
            ("other priorities", Some("[1]")),
            ("a deep split", Some("[2]")),
            ("opposed", Some("[3]")),
            ("same aims", None),
        ] {
            page.set(row, "aims", words).unwrap();
            assert_eq!(page.at(0, &format!("{row}.{key}")).as_deref(), ideal);
            assert_eq!(shown(&mut page, row, "aims"), words);
        }
    }
}

#[test]
fn tables_of_an_earlier_version_keep_the_aims_and_the_terms_of_exit() {
    let mut page = Page::pasted(FUND);
    page.set("people.residents", "aims", "a deep split").unwrap();
    page.set("", "notice", "90 days").unwrap();
    page.edit(json!({ "edit": "paste_tables", "text": FUND })).unwrap();

    assert_eq!(shown(&mut page, "people.residents", "aims"), "a deep split");
    assert_eq!(shown(&mut page, "", "notice"), "90 days");
}

#[test]
fn tables_of_an_earlier_version_state_the_total_of_a_pledge_and_keep_its_tranches() {
    for (total, pledge) in [("900 000", "900_000"), ("100 000", "100_000")] {
        let mut page = Page::pasted(&FUND.replace("900 000 once", "300 000 a year for 3 years"));
        let text = FUND.replace("900 000", total).replace("every month", "every 2 months");
        page.edit(json!({ "edit": "paste_tables", "text": text })).unwrap();

        assert_eq!(page.at(0, "bodies.board.meets.every").unwrap(), "\"2 months\"");
        assert_eq!(page.at(0, "people.foundation.pledge").unwrap(), pledge);
        assert_eq!(page.at(0, "people.foundation.tranches.count").unwrap(), "3");
    }
}

#[test]
fn in_the_present_tables_a_pledge_at_once_has_no_tranches() {
    let mut page = Page::pasted(&FUND.replace("900 000 once", "300 000 a year for 3 years"));
    let text = copied(&mut page).replace("300 000 a year for 3 years", "900 000 once");
    page.edit(json!({ "edit": "paste_tables", "text": text })).unwrap();

    assert_eq!(page.at(0, "people.foundation.tranches"), None);
}

#[test]
fn tables_of_an_earlier_version_keep_a_named_group_that_shared_the_row_of_its_body() {
    let rules = "schema = 1\nquestion = '?'\nhorizon = '1 year'\ncurrency = '$'
names = { donors = 'Donors' }
people.donors = { archetype = 'hands_off_funder', count = 5, pledge = 900, seats = ['board'] }
bodies.board = { kind = 'council', meets = { every = '1 month', attendance = '90%' } }
proposals.grant = { body = 'board', kind = 'grant', pays = 'at_once', arrivals = '1 per month', size = 90 }
decisions.grant.route = [{ name = 'board', vote = { body = 'board' } }]
";
    let text = "name\tpeople\teach pays\tdecides\tusually take part
Board\t6\t$900 once\tevery month\tabout 90 %
decision\tasked by\ttypically\tBoard
Grant\tBoard\t$90\tmajority
";
    let mut page = Page::of(Session::of_texts("rules.toml", [rules; 2].map(str::to_owned), 0));
    page.edit(json!({ "edit": "paste_tables", "text": text })).unwrap();

    assert_eq!(page.session.texts[0], rules.replace("count = 5", "count = 6"));
}

#[test]
fn rows_may_still_be_called_refund_total_or_notes() {
    let tables = format!("{FUND}Refund\tBoard\n")
        .replace("Residents\t5\t\t\tno vote", "Residents\t5")
        .replace("Residents", "Total")
        .replace("Board", "Notes");
    let page = Page::pasted(&tables);
    for path in ["decisions.refund", "people.total", "decisions.grant.route.notes"] {
        assert!(page.at(0, path).is_some(), "{path}");
    }
}

#[test]
fn those_who_ask_need_no_vote_and_get_no_column() {
    let mut page = Page::pasted(FUND);
    assert_eq!(shown(&mut page, "bodies.applicants", "decides"), "no vote");

    page.set("decisions.grant", "asked_by", "Residents").unwrap();
    assert_eq!(page.at(0, "proposals.grant.body").unwrap(), "\"residents\"");
    assert_eq!(page.tables()["columns"], json!(["Board"]));
    assert_no_warning(&page);
}

/// The residents elect delegates, who sit on the board beside the foundation.
fn fund_with_delegates() -> String {
    let delegates = "Delegates\t2\t\tResidents\tno vote\nApplicants\t20";
    FUND.replace(
        "6\t\tFoundation, Residents\tevery month\t4",
        "3\t\tFoundation, Delegates\tevery month\t2",
    )
    .replace("Applicants\t20", delegates)
}

#[test]
fn those_who_only_fill_seats_need_no_vote_and_get_no_column() {
    let mut page = Page::pasted(&fund_with_delegates());
    for path in ["bodies.foundation", "bodies.residents", "bodies.delegates"] {
        assert_eq!(shown(&mut page, path, "decides"), "no vote", "{path}");
    }
    assert_eq!(page.tables()["columns"], json!(["Board"]));
}

#[test]
fn those_who_only_fill_seats_get_a_column_with_their_first_cell() {
    let mut page = Page::pasted(&fund_with_delegates()).proposing();
    let row = json!({ "path": "decisions.grant" });
    page.set_cell(&row, &json!("Residents"), "two can object").unwrap();

    assert!(page.at(1, "decisions.grant.route.residents.optimistic").is_some());
    assert_eq!(page.tables()["columns"], json!(["Board", "Residents"]));
}

#[test]
fn those_who_only_ask_can_be_given_a_vote() {
    let mut page = Page::pasted(FUND).proposing();
    page.set("bodies.applicants", "decides", "on any day").unwrap();
    let row = json!({ "path": "decisions.grant" });
    page.set_cell(&row, &json!("Applicants"), "two can object").unwrap();
    assert!(page.at(1, "decisions.grant.route.applicants.optimistic").is_some());
}

#[test]
fn a_board_of_several_groups_can_have_proxies_with_or_without_a_quorum() {
    let mut page = Page::pasted(FUND).proposing();
    page.set("bodies.board", "proxies", "allowed").unwrap();
    assert_eq!(page.at(1, "people.foundation.trusts.0.to").unwrap(), "\"residents\"");

    for quorum in ["", "3"] {
        page.set("bodies.board", "quorum", quorum).unwrap();
        assert_eq!(shown(&mut page, "bodies.board", "proxies"), "allowed");
        assert_no_warning(&page);
    }
}

#[test]
fn a_group_keeps_its_row_although_all_its_members_sit_on_the_board() {
    let mut page = Page::pasted(ASSOCIATION);
    assert_eq!(shown(&mut page, "people.members", "pays"), "€200 000 once");
    assert_eq!(shown(&mut page, "bodies.board", "pays"), "");
    assert_eq!(shown(&mut page, "bodies.board", "from"), "Members");
}

#[test]
fn a_body_in_which_a_group_sits_can_be_renamed() {
    // Rules that are just what their tables say are written anew, from cells such as `as Board`.
    let tables = copied(&mut Page::pasted(FUND));
    let mut worker = Worker::new(|_, _| ());
    post(&mut worker, "open", json!({ "tables": tables })).unwrap();
    let rename = json!({
        "op": "tables", "edit": "set_row", "row": "bodies.board", "field": "name", "value": "Panel"
    });
    post(&mut worker, "edit", rename).unwrap();

    let meeting = post(&mut worker, "meeting", json!({})).unwrap();
    assert_eq!(meeting["texts"][0], text_of(&tables.replace("Board", "Panel")).unwrap());
}

#[test]
fn bodies_decide_on_one_day_for_as_long_as_they_meet_in_the_same_months() {
    let key = "decisions.annual_budget.route.board.same_meeting";
    let mut page = Page::pasted(ASSOCIATION).proposing();
    assert_eq!(page.at(1, key).unwrap(), "true");
    assert_no_warning(&page);

    page.set("bodies.board", "decides", "ballot of 14 days").unwrap();
    assert_eq!(page.at(1, key), None);
}

#[test]
fn no_word_in_a_cell_of_a_long_route_leaves_a_warning() {
    let row = json!({ "path": "decisions.contract", "above": 1_000_000 });
    for column in ["Steering committee", "Board"] {
        let mut page = Page::pasted(ASSOCIATION).proposing();
        for word in ["", "two sign", "majority", "all agree", "two can object"] {
            page.set_cell(&row, &json!(column), word).unwrap();
            assert_no_warning(&page);
        }
    }
}

#[test]
fn an_appeal_goes_with_the_cell_that_led_to_it() {
    let mut page = Page::of(open("scenarios/partnership.toml")).proposing();
    let row = json!({ "path": "decisions.operational", "above": 1_000_000 });
    page.set_cell(&row, &json!("Funders"), "").unwrap();

    let appeal = "decisions.operational.route.vote";
    assert_eq!([0, 1].map(|side| page.at(side, appeal).is_some()), [true, false]);
    assert_no_warning(&page);
}

#[test]
fn a_fraction_stays_exact_however_it_is_written() {
    for [typed, majority] in [
        ["0.666666667", "{ at_least = \"2/3\" }"],
        ["0,833333", "{ at_least = \"5/6\" }"],
        ["0.75", "{ at_least = \"75%\" }"],
        ["66.67%", "{ at_least = \"66.67%\" }"],
        ["4 of 6", "{ at_least_of_all = \"4/6\" }"],
    ] {
        let mut page = Page::pasted(&FUND.replace("majority", typed));
        let copy = Page::pasted(&copied(&mut page));
        assert_eq!(copy.at(0, "decisions.grant.route.board.vote.majority").unwrap(), majority);
    }
}

#[test]
fn half_plus_one_is_refused_with_the_words_for_a_majority() {
    let message = text_of(&FUND.replace("majority", "50% + 1")).unwrap_err();
    assert!(message.ends_with("write ‘more than half’."), "{message}");
}

#[test]
fn remarks_and_totals_are_left_out_with_a_notice() {
    let tables = FUND
        .replace("quorum\n", "quorum\tRemarks\n")
        .replace("month\t4", "month\t4\tArticle 7")
        .replace("decision\t", "Total\t32\ndecision\t");
    assert_eq!(text_of(&tables).unwrap(), text_of(FUND).unwrap());

    let reply = post(&mut Worker::new(|_, _| ()), "open", json!({ "tables": tables })).unwrap();
    let notice = reply["notice"].as_str().unwrap();
    assert!(notice.starts_with("Left out: the column ‘Remarks’ and the row ‘Total’."), "{notice}");
}

#[test]
#[ignore = "gate"]
fn a_corrected_rate_leaves_the_workload() {
    let mut worker = Worker::new(|_, _| ());
    post(&mut worker, "open", json!({ "tables": FUND })).unwrap();
    post(&mut worker, "fact", json!({ "kind": "grant", "path": "passed", "value": "60" })).unwrap();
    let meeting = post(&mut worker, "meeting", json!({})).unwrap();
    let text = meeting["texts"][0].as_str().unwrap().to_owned();

    // Nobody withholds an idea any longer, so each is a request.
    let source = &Scenario::parse("rules", &text).unwrap().sources[0];
    assert!(!source.selective && (22.0..26.0).contains(&(365.0 * source.per_day)), "{text}");

    let mut page = Page::of(Session::of_texts("rules.toml", [text.clone(), text], 0));
    assert_eq!(shown(&mut page, "decisions.grant", "a_year"), "about 24");
}
