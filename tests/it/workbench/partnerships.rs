//! What a partnership needs of the tables and the what-ifs: shared seats, yearly funders and terms
//! of exit.

use super::slides::{row, slide};
use super::tables::{Page, text_of};
use super::what_ifs::{edit, meeting, run_texts, summary};
use folkmoot_engine::scenario::Scenario;
use folkmoot_workbench::take_home::{Presenter, Setup};
use serde_json::json;

const CHARTER: &str = "currency\t$
name\tpeople\teach pays\tchosen from\telected by\tdecides\tquorum\tmay approve
Staff\t3\t\t\t\tevery week
Advisers\t3\t\t\t\tevery month
Board\t6\t\tFoundation, Trade and industry, Residents\t\tevery month\t4
Foundation\t1\t900 000 once\t\t\tno vote
Trade and industry\t3\t50 000 a year\t\t\tno vote
Residents\t2\t\t\t\tno vote
decision\tasked by\ta year\ttypically\tStaff\tAdvisers\tBoard
Grant\tStaff\tabout 24\t12 000\tmajority\tadvises\tmajority
";

/// Returns the seats of the board, and whether it is elected.
fn board(text: &str) -> (u32, bool) {
    let scenario = Scenario::parse("rules", text).expect("it is valid");
    let board = scenario.bodies.iter().find(|it| it.name == "board").expect("it has one");
    (board.seats(&scenario.groups), board.elected.is_some())
}

fn choose(page: &mut Page, id: &str, values: Option<&[&str]>) {
    edit(&mut page.session, json!({ "op": "what_if", "id": id, "values": values })).expect(id);
}

#[test]
fn all_who_are_named_sit_on_the_board_also_after_a_copy_or_a_change_of_their_number() {
    let mut page = Page::pasted(CHARTER);
    let copied = text_of(page.tables()["text"].as_str().unwrap()).unwrap();
    assert_eq!(board(&copied), (6, false));

    page.set("people.residents", "people", "4").unwrap();
    page.set("people.residents", "name", "Neighbours").unwrap();
    assert_eq!(board(&page.session.texts[0]), (8, false));
}

#[test]
fn funders_sit_beside_those_whom_a_group_without_a_vote_elects() {
    let tables = CHARTER.replace(
        "Residents\t2\t\t\t\tno vote",
        "Residents\t2\t\tVillage\nVillage\t40\t\t\t\tno vote",
    );
    assert_eq!(board(&text_of(&tables).unwrap()), (6, false));
}

#[test]
fn a_paste_reports_all_its_errors() {
    let mut tables = CHARTER.to_owned();
    for [right, wrong] in [
        ["$\n", "$\tor euros\n"],
        ["every week", "often"],
        ["Board\t6", "Board\t5"],
        ["advises", "3-Feb"],
    ] {
        tables = tables.replace(right, wrong);
    }
    expect_test::expect![[r#"
        ‘currency’: expected nothing after its value, found ‘or euros’.
        Row ‘Staff’, column ‘decides’: expected ‘on any day’, ‘every month’, ‘every 3 months and when called’, ‘in May’, ‘when called by 10 %, with 14 days’ notice’, ‘ballot of 7 days’ or ‘no vote’, found ‘often’.
        Row ‘Grant’, column ‘Advisers’: expected ‘one signs’, ‘two sign’ or another number, ‘majority’, a larger share of the votes such as ‘two thirds’, ‘two thirds of all’, ‘all agree’, ‘two can object’, ‘advises’, ‘decides alone’ or nothing, found ‘3-Feb’. That looks like a date, which spreadsheets make of fractions: write ‘two thirds’, or a percentage.
        Row ‘Board’, column ‘people’: expected 6 and no term, so that all who are named sit here; or else a row under ‘elected by’, found ‘5’."#]].assert_eq(&text_of(&tables).unwrap_err());
}

#[test]
fn what_spreadsheets_make_of_cells_is_read_and_no_bare_fraction_is_copied() {
    let plain = CHARTER
        .replace("\t$", "\tUSD")
        .replace("advises", "two thirds")
        .replace("month\t4", "month\t4/6");
    let saved = plain
        .replace("two thirds", "\u{2154}")
        .replace("12 000", "$12,000")
        .replace("Staff\t3\t", "Staff\t3\t $- ");
    assert_eq!(text_of(&format!("Our charter\n{saved}")).unwrap(), text_of(&plain).unwrap());

    let copied = Page::pasted(&plain).tables()["text"].take();
    assert!(copied.as_str().unwrap().contains("\t4 out of 6\t"), "{copied}");
}

#[test]
fn neither_advice_nor_silence_lifts_a_limit() {
    let limited = CHARTER.replace("every week", "every week\t\t1000 a month");
    for word in ["advises", "one can object"] {
        let page = Page::pasted(&limited.replace("advises", word));
        assert_eq!(page.at(0, "bodies.staff.limit.beyond").unwrap(), "\"board\"");
    }

    let to_advisers = [("bodies.staff.limit.beyond".to_owned(), "advisers".to_owned())];
    let (scenario, _) =
        Scenario::parse_with("rules", &text_of(&limited).unwrap(), &to_advisers).unwrap();
    assert_eq!(scenario.kinds[0].route[0].beyond.unwrap().idx(), 2);
}

#[test]
fn a_cell_sets_the_time_to_object_and_keeps_it_unless_it_names_another() {
    let mut page =
        Page::pasted(&CHARTER.replace("advises\tmajority", "\ttwo can object within 14 days"))
            .proposing();
    for [word, window] in [["one can object", "14"], ["one can object within 7 days", "7"]] {
        page.edit(json!({ "edit": "set_cell", "row": "decisions.grant", "column": "Board", "value": word })).unwrap();
        assert_eq!(
            page.at(1, "decisions.grant.route.board.optimistic.window").unwrap(),
            format!("\"{window} days\"")
        );
    }
}

#[test]
fn one_of_those_who_pay_yearly_gives_notice() {
    let mut page = Page::pasted(CHARTER);
    choose(&mut page, "funder_leaves", Some(&["trade_and_industry", "365"]));

    let run: toml::Table = run_texts(&page.session)[0].parse().unwrap();
    assert_eq!(run["changes"]["what_if"]["does"][0]["leaves"]["count"].as_integer(), Some(1));
}

#[test]
fn the_last_of_several_votes_can_be_kept_for_large_requests() {
    let mut page = Page::pasted(CHARTER);
    choose(&mut page, "delegation", Some(&["24000"]));
    assert_eq!(page.at(1, "decisions.grant.route.board.when.cost_above").unwrap(), "24_000");
}

#[test]
fn the_notice_and_the_refund_are_chosen_and_taken_back_in_any_order() {
    let mut page = Page::pasted(CHARTER);
    choose(&mut page, "refund", Some(&["deposit"]));
    choose(&mut page, "notice_period", Some(&["365 days"]));
    assert_eq!(
        json!(meeting(&page.session).settings),
        json!({ "refund": ["deposit"], "notice_period": ["365 days"] })
    );

    choose(&mut page, "refund", None);
    assert_eq!(json!(meeting(&page.session).settings), json!({ "notice_period": ["365 days"] }));

    choose(&mut page, "notice_period", None);
    assert_eq!(page.session.texts[0], page.session.texts[1]);
}

#[test]
#[ignore = "slow"]
fn slides_show_the_seats_of_those_who_pay_nothing_and_dues_that_savings_replace() {
    let mut page = Page::pasted(&CHARTER.replace("900 000 once", "900 000 a year"));
    choose(&mut page, "votes_follow_money", Some(&[]));
    choose(&mut page, "funder_leaves", Some(&["foundation", "547"]));

    let mut presenter = Presenter::new(&Setup::of(&page.session).unwrap(), 2).unwrap();
    let [power, event] = [3, 4].map(|at| slide(&mut presenter, at));

    expect_test::expect![[r#"
        "Staff": ["can block","can block"]
        "Advisers": ["advises","advises"]
        "Foundation (86 % of contributions)": ["votes, cannot block","can block"]
        "Trade and industry (14 % of contributions)": ["can block","can block"]
        "Residents": ["votes, cannot block","votes, cannot block"]
        "All who pay, together": ["can block","can block"]
    "#]]
    .assert_eq(&row(&power, "standing"));
    assert!(event["chart"]["money"]["reference"].is_array(), "{event}");
}

#[test]
#[ignore = "slow"]
fn a_signature_is_described_as_a_veto() {
    let charter = CHARTER
        .replace("decision\t", "Treasurer\t1\t\tBoard\tBoard\ton any day\ndecision\t")
        .replace("Advisers\tBoard\n", "Advisers\tBoard\tTreasurer\n")
        .replace("majority\tadvises\tmajority", "\tadvises\tmajority\tone signs");
    let page = Page::pasted(&charter);

    let mut presenter = Presenter::new(&Setup::of(&page.session).unwrap(), 2).unwrap();
    let view = json!(summary(&mut presenter, json!({}), 2));
    expect_test::expect![[r#"
        "Advisers: vote": ["2 of 3 approve (1 at the lowest turnout); 2 block"]
        "Board: vote": ["4 of 6 approve (3 at the lowest turnout); 3 block"]
        "Treasurer: approval": ["one person decides"]
    "#]]
    .assert_eq(&row(&view, "step"));
}

#[test]
#[ignore = "slow"]
fn a_deck_reports_that_an_amendment_lets_one_member_pay_alone() {
    let mut page = Page::pasted(CHARTER).proposing();
    page.edit(
        json!({ "edit": "set_cell", "row": "decisions.grant", "column": "Board", "value": "" }),
    )
    .unwrap();
    page.edit(json!({ "edit": "set_cell", "row": "decisions.grant", "column": "Staff", "value": "one signs" })).unwrap();

    let mut presenter = Presenter::new(&Setup::of(&page.session).unwrap(), 2).unwrap();
    expect_test::expect![[r#"
        "Fewest who could pass their own request, against all others": ["6 people, such as two of the Staff and four of the Board","one of the Staff, alone"]
    "#]].assert_eq(&row(&slide(&mut presenter, 3), "smallest_ring"));
}
