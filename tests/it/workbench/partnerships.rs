//! What a partnership needs of the tables and the what-ifs: shared seats, yearly funders and terms of exit.

use super::slides::slide;
use super::tables::{Page, text_of};
use super::what_ifs::{edit, meeting, run_texts};
use folkmoot::scenario::Scenario;
use folkmoot_workbench::take_home::{Presenter, Setup};
use serde_json::json;
use std::sync::atomic::AtomicBool;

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
    let [today, amendment, event] = [1, 2, 3].map(|at| slide(&mut presenter, at));

    let sentences = [&today["footnote"], &amendment["rights"]["note"], &event["sentence"]];
    expect_test::expect![[r#"
        Counted by person, with any office that they hold, those who pay have 40 % and those seated beside them 20 %. Means of 50 simulated runs of three years, not a forecast.
        Those who sit beside the funders and pay nothing would have 0 % of all voting power (now 20 %).
        If Foundation gives notice after 18 months, there is $900 000 less to spend within three years"#]].assert_eq(&sentences.map(|it| it.as_str().unwrap()).join("\n"));
}

#[test]
#[ignore = "slow"]
fn a_signature_is_told_as_a_veto_beside_the_seats_of_the_funders() {
    let charter = CHARTER
        .replace("decision\t", "Treasurer\t1\t\tBoard\tBoard\ton any day\ndecision\t")
        .replace("Advisers\tBoard\n", "Advisers\tBoard\tTreasurer\n")
        .replace("majority\tadvises\tmajority", "\tadvises\tmajority\tone signs");
    let page = Page::pasted(&charter);

    let today = slide(&mut Presenter::new(&Setup::of(&page.session).unwrap(), 2).unwrap(), 1);
    expect_test::expect![[r#"
        "The Treasurer can stop any spending alone; those who pay hold 4 of the 6 seats of the Board"
        "That veto counts as 43 % of the voting power. Those who pay vote within the bodies. Means of 50 simulated runs of three years, not a forecast.""#]]
        .assert_eq(&format!("{}\n{}", today["sentence"], today["footnote"]));
}

#[test]
#[ignore = "slow"]
fn a_deck_leads_with_the_theft_that_an_amendment_opens_and_tells_a_small_loss_of_dues() {
    let mut page = Page::pasted(CHARTER).proposing();
    page.edit(
        json!({ "edit": "set_cell", "row": "decisions.grant", "column": "Board", "value": "" }),
    )
    .unwrap();
    page.edit(json!({ "edit": "set_cell", "row": "decisions.grant", "column": "Staff", "value": "one signs" })).unwrap();
    choose(&mut page, "funder_leaves", Some(&["trade_and_industry", "547"]));

    let mut presenter = Presenter::new(&Setup::of(&page.session).unwrap(), 2).unwrap();
    let never = AtomicBool::new(false);
    let [event, attack, table] =
        [3, 4, 5].map(|at| json!(presenter.slide(at, (20, true), &never).unwrap()));

    let last_row = table["chart"]["table"].as_array().unwrap().last().unwrap();
    expect_test::expect![[r#"
        "If one of the Trade and industry gives notice after 18 months, there is $50 000 less to spend within three years"
        "With ‘The amendment’, one member could take $1 100 000 (today $18 000)"
        ["What one thief keeps: mean of the worst plan found","$18 000","$1 100 000"]"#]]
        .assert_eq(&format!("{}\n{}\n{last_row}", event["sentence"], attack["sentence"]));

    // A group takes no more than one member under the amendment, so only today's group has a bar.
    let [_, _, group] = &attack["chart"]["bars"].as_array().unwrap()[..] else {
        panic!("{attack}")
    };
    let told = "With ‘The amendment’: not known, but at least what one member can take";
    assert!(group["way"].as_str().unwrap().ends_with(told), "{group}");
}
