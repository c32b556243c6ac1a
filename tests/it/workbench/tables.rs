//! The two tables: bylaws become a scenario, and any scenario can be edited through them.

use super::map::post;
use super::only_the_edit::Screen;
use super::what_ifs::{edit, open, scenarios_below, summary};
use crate::support::{Place, stderr, stdout};
use folkmoot_engine::scenario::Scenario;
use folkmoot_workbench::browser::Worker;
use folkmoot_workbench::edit::Tree;
use folkmoot_workbench::editor::{Operation, Selection, view};
use folkmoot_workbench::session::Session;
use folkmoot_workbench::take_home::{Presenter, Setup};
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use serde_json::{Value, json};
use std::path::Path;

pub(super) const WORKSHOP: &str = include_str!("bylaws/workshop.tsv");
const RESIDENTS: &str = include_str!("bylaws/residents.tsv");
const MAKERSPACE: &str = include_str!("bylaws/makerspace.tsv");

pub(super) fn text_of(tables: &str) -> Result<String, String> {
    let mut worker = Worker::new(|_, _| ());
    post(&mut worker, "open", json!({ "tables": tables }))?;
    let meeting = post(&mut worker, "meeting", json!({}))?;
    Ok(meeting["texts"][0].as_str().expect("it is a text").to_owned())
}

/// A session whose tables are on screen.
pub(super) struct Page {
    pub session: Session,
    selection: Selection,
    pub is_proposed: bool,
    /// What the page says after the last edit.
    pub notice: String,
}

impl Page {
    pub(super) fn of(session: Session) -> Page {
        Page { session, selection: Selection::default(), is_proposed: false, notice: String::new() }
    }

    pub(super) fn pasted(tables: &str) -> Page {
        let text = text_of(tables).expect("the tables are valid");
        Page::of(Session::of_texts("rules.toml", [text.clone(), text], 0))
    }

    /// Returns tables as "From your bylaws" has them. Unlike those of a file, which
    /// [`Page::pasted`] gives, their scenario is written anew after each correction.
    pub(super) fn opened(tables: &str) -> Page {
        Screen::opened(json!({ "tables": tables })).page()
    }

    pub(super) fn proposing(self) -> Page {
        Page { is_proposed: true, ..self }
    }

    pub(super) fn tables(&mut self) -> Value {
        self.tables_of(self.is_proposed)
    }

    pub(super) fn tables_of(&mut self, is_proposed: bool) -> Value {
        let side = if is_proposed { "proposed" } else { "now" };
        let selection = serde_json::from_value(json!({ "tables": side }));
        self.selection.update(selection.expect("it is a selection"));
        view(&self.session, &mut self.selection)["tables"].take()
    }

    pub(super) fn edit(&mut self, mut edit: Value) -> Result<(), String> {
        edit["op"] = "tables".into();
        edit["is_proposed"] = self.is_proposed.into();
        self.operate(edit)
    }

    pub(super) fn operate(&mut self, operation: Value) -> Result<(), String> {
        let operation: Operation = serde_json::from_value(operation).expect("it is an edit");
        let outcome = operation.apply(&mut self.session, &mut self.selection);
        self.notice = outcome.map_err(|rejection| rejection.1)?;
        Ok(())
    }

    /// Returns what "Copy both tables" gives.
    pub(super) fn copied(&mut self) -> String {
        self.tables()["text"].as_str().expect("it is a text").to_owned()
    }

    /// Pastes tables. `earlier_names` answers the questions: a row's name so far, or none.
    pub(super) fn paste(&mut self, text: &str, earlier_names: &[&str]) -> Result<(), String> {
        self.edit(json!({ "edit": "paste_tables", "text": text, "earlier_names": earlier_names }))
    }

    /// Returns the present rules and the draft, whatever the order of their keys.
    pub(super) fn rules(&self) -> [toml::Table; 2] {
        self.session.texts.each_ref().map(|text| text.parse().expect("it is TOML"))
    }

    /// Returns the text of a cell in a fixed column.
    pub(super) fn value(&mut self, path: &str, field: &str) -> String {
        let tables = self.tables();
        let rows = [list(&tables["people"]), list(&tables["decisions"])].concat();
        let row = rows.iter().find(|row| row["path"] == path).expect("it has the row");
        let value = list(&row["values"]).into_iter().find(|it| it["field"] == field);
        value.expect("it has the column")["text"].as_str().expect("it is a text").to_owned()
    }

    pub(super) fn set(&mut self, row: &str, field: &str, value: &str) -> Result<(), String> {
        self.edit(json!({ "edit": "set_row", "row": row, "field": field, "value": value }))
    }

    pub(super) fn set_cell(
        &mut self,
        row: &Value,
        column: &Value,
        value: &str,
    ) -> Result<(), String> {
        let path = &row["path"];
        let above = &row["above"];
        self.edit(json!({ "edit": "set_cell", "row": path, "above": above, "column": column, "value": value }))
    }

    /// Lets the members of the workshop decide on contracts above 3 000.
    pub(super) fn amend_contracts(&mut self) {
        let row = json!({ "path": "decisions.contract", "above": 300_000 });
        self.edit(json!({ "edit": "split_band", "row": row["path"], "value": "3,000" }))
            .expect("it fits");
        self.set_cell(&row, &json!("Full members"), "majority").expect("it fits");
    }

    pub(super) fn at(&self, side: usize, path: &str) -> Option<String> {
        Tree::parse("", &self.session.texts[side]).expect("it is TOML").at(path).map(Tree::inline)
    }

    /// Returns each row with its way, as the reports word it.
    fn ways(&mut self) -> Vec<String> {
        let text = |value: &Value| value.as_str().expect("it is a text").to_owned();
        list(&self.tables()["decisions"])
            .iter()
            .map(|it| text(&it["label"]) + ": " + &text(&it["way"]))
            .collect()
    }
}

pub(super) fn list(value: &Value) -> Vec<Value> {
    value.as_array().expect("it is a list").clone()
}

#[test]
fn pasted_bylaws_are_read_back_as_they_were_meant() {
    assert_eq!(
        Page::pasted(WORKSHOP).ways(),
        [
            "Purchase, up to $250: One of the Zone leads must sign. Above the limit of the Zone \
             leads, two of the Board must sign.",
            "Purchase, above $250: Two of the Board must sign.",
            "Contract: Two of the Board must sign.",
            "Budget: The Board must approve by majority vote.",
            "Policy: Three of the Board must sign.",
            "Bylaws: The Full members must approve with at least two thirds of the votes cast \
             within 7 days; at least 10 % of all votes must be cast.",
            "Expel a member: The Board must approve with at least two thirds of the votes cast.",
            "Remove from Board: The Full members must approve by majority vote within 7 days; at \
             least 10 % of all votes must be cast.",
        ]
    );
}

#[test]
#[ignore = "slow"]
fn check_is_silent_on_pasted_bylaws_and_they_agree_with_their_counts() {
    let place = Place::new();
    for tables in ["", WORKSHOP, RESIDENTS, MAKERSPACE] {
        place.write("rules.toml", text_of(tables).unwrap());
        let checked = place.folkmoot(&["check", "rules.toml"]);
        assert_eq!(stderr(&checked), "", "{tables}");

        let line = "run rules.toml --replicates 20 --plots none --force --json --out out";
        let run = place.folkmoot(&line.split(' ').collect::<Vec<_>>());
        let report: Value = serde_json::from_str(&stdout(&run)).unwrap();
        let facts = list(&report["habits"]["facts"]);
        assert!(facts.iter().all(|fact| fact["agrees"] == true), "{facts:?}");
        assert_eq!(facts.is_empty(), tables.is_empty());
    }
}

#[test]
#[ignore = "gate"]
fn what_spreadsheets_copy_is_read_like_clean_text() {
    let variants = [
        WORKSHOP.replace('\n', "\r\n"),
        format!("\u{feff}Who is there?\n\t\t\n{}\n\n\t\n", WORKSHOP.replace("\n\n", "\n\t\t\n\n")),
        WORKSHOP
            .replace("each pays", "EACH  Pays")
            .replace("2 sign", "Two Sign")
            .replace("\tBoard\t1", "\tBOARD\t1"),
        WORKSHOP
            .replace("currency\t$\n", "")
            .replace("1500", "$1,500.00")
            .replace("2500", "2\u{a0}500 $"),
        WORKSHOP
            .replace("Zone leads", "\"Zone leads\"")
            .replace("months and when", "months\nand when")
            .replace("every 3", "\"every 3")
            .replace("called", "called\""),
        WORKSHOP.replace("Purchase\t250", "\t250").replace("10%", "0.1"),
        WORKSHOP.lines().map(|line| format!("\t{line}\t\n")).collect(),
    ];
    let clean = text_of(WORKSHOP).unwrap();
    for variant in variants {
        assert_eq!(text_of(&variant).as_ref(), Ok(&clean), "{variant}");
    }
}

#[test]
fn a_wrong_cell_is_refused_with_its_row_its_column_and_what_is_allowed() {
    for (right, wrong, expected) in [
        ("3 sign", "yes", "Row ‘Policy’, column ‘Board’: expected ‘one signs’"),
        ("50 a month", "€50 a month", "Row ‘Full members’, column ‘each pays’: expected a sum"),
        (
            "ballot of 7 days",
            "by mail",
            "Row ‘Full members’, column ‘decides’: expected ‘on any day’",
        ),
        (
            "Contract\t\tBoard",
            "Contract\t\tBord",
            "Row ‘Contract’, column ‘asked by’: expected Zone leads, Board",
        ),
        (
            "Contract\t\tBoard",
            "Contract\t\t",
            "column ‘asked by’: expected a name from the first table",
        ),
        (
            "Other members",
            "board",
            "Row ‘board’, column ‘name’: expected a name that no other row has",
        ),
        (
            "\tquorum",
            "\tquorom",
            "column ‘quorom’: expected each of these at most once: name, people",
        ),
        ("Purchase\t250", "Purchase\t", "Row ‘Purchase’, column ‘above’: expected another sum"),
        ("3 sign", "9 sign", "Row ‘Policy’, column ‘Board’: expected at most five"),
        ("called\t3", "called\t7", "Row ‘Board’, column ‘quorum’: expected at most five"),
        ("Board\t5", "Board\t500", "Row ‘Board’, column ‘people’: expected at most the 80"),
        ("\t", ",", "Expected two tables"),
    ] {
        let message = text_of(&WORKSHOP.replace(right, wrong)).unwrap_err();
        assert!(message.contains(expected), "{message}");
    }
}

#[test]
fn a_name_that_is_a_formula_is_copied_as_text() {
    let mut page = Page::pasted(MAKERSPACE);
    page.set("bodies.members", "name", "=SUM(\"A1\")").unwrap();
    let copied = page.tables()["text"].as_str().unwrap().to_owned();

    assert!(copied.contains("\n\"'=SUM(\"\"A1\"\")\"\t90"), "{copied}");
    assert!(text_of(&copied).unwrap().contains("=SUM("));
}

/// Pastes what was copied, and sets the cells of the first row to another word and back. Returns
/// how many of them took the other word.
fn assert_is_restored(path: &Path) -> usize {
    let mut page = Page::of(open(&path.display().to_string()));
    let before = page.session.texts.clone();
    let tables = page.tables();
    let pasted = page.edit(json!({ "edit": "paste_tables", "text": tables["text"] }));
    assert!(pasted.is_ok() && page.session.texts == before, "{}: {pasted:?}", path.display());

    let row = &tables["decisions"][0];
    let filled =
        list(&row["cells"]).into_iter().filter(|it| it["text"] != "" && it["fixed"].is_null());
    let mut n_changed = 0;
    for cell in filled {
        let word = cell["text"].as_str().expect("it is a text");
        let other = if word == "all agree" { "majority" } else { "all agree" };
        if page.set_cell(row, &cell["column"], other).is_ok() {
            let cells = list(&page.tables()["decisions"][0]["cells"]);
            let shown =
                cells.iter().find(|it| it["column"] == cell["column"]).expect("it has a column");
            assert_eq!(shown["text"], other, "{}", path.display());
            n_changed += 1;
        }

        let recusal = if cell["recuses"] == true { ", not one's own request" } else { "" };
        page.set_cell(row, &cell["column"], &format!("{word}{recusal}")).expect("it was there");
        assert_eq!(page.session.texts, before, "{}", path.display());
    }
    n_changed
}

#[test]
#[ignore = "gate"]
fn the_tables_of_the_examples_can_be_pasted_back_and_their_cells_restored() {
    for name in ["partnership", "token_vote", "parts/bylaws", "parts/condominium"] {
        assert!(assert_is_restored(Path::new(&format!("scenarios/{name}.toml"))) > 0, "{name}");
    }
}

#[test]
#[ignore = "slow"]
fn the_tables_of_every_shipped_scenario_can_be_pasted_back_and_their_cells_restored() {
    let paths = scenarios_below(Path::new("scenarios"));
    assert!(paths.len() > 100);
    let n_edited = paths.iter().filter(|path| assert_is_restored(path) > 0).count();
    assert!(2 * n_edited > paths.len(), "{n_edited} of {}", paths.len());
}

#[test]
#[ignore = "gate"]
fn after_random_edits_the_stages_of_each_band_are_its_filled_cells_in_order() {
    const WORDS: [(&str, &str); 6] = [
        ("", ""),
        ("", ""),
        ("two sign", "council"),
        ("majority", "vote"),
        ("all agree", "consent"),
        ("one can object", "optimistic"),
    ];
    const COLUMNS: [(&str, &str); 3] =
        [("Board", "board"), ("Signers", "signers"), ("Owners", "owners")];
    const LIMITS: [Option<u64>; 3] = [None, Some(50_000), Some(200_000)];

    let mut random = ChaCha8Rng::seed_from_u64(1);
    let mut page = Page::pasted(RESIDENTS).proposing();
    let mut grid = [[("majority", "vote"), ("two sign", "council"), ("", "")]; 3];
    for _ in 0..40 {
        for value in ["500", "2000"] {
            page.edit(json!({ "edit": "split_band", "row": "decisions.expense", "value": value }))
                .unwrap();
        }
        let [band, column] = [(); 2].map(|()| random.random_range(0..3));
        grid[band][column] = WORDS[random.random_range(0..WORDS.len())];
        let row = json!({ "path": "decisions.expense", "above": LIMITS[band] });
        page.set_cell(&row, &json!(COLUMNS[column].0), grid[band][column].0).unwrap();

        let scenario = Scenario::parse("rules", &page.session.texts[1]).unwrap();
        for (cells, above) in grid.iter().zip(LIMITS) {
            let cost = folkmoot_base::units::Money(above.unwrap_or(0) + 1);
            let stages = scenario.kinds[0].route.iter().filter(|stage| stage.guard.holds(cost));
            let found = stages.map(|stage| {
                let body = folkmoot_workbench::roles::body_of(&scenario, stage).unwrap();
                (body.name.as_str(), stage.mechanism.key())
            });
            let filled =
                COLUMNS.iter().zip(cells).map(|((_, body), (_, mechanism))| (*body, *mechanism));
            let filled: Vec<_> = filled.filter(|(_, mechanism)| !mechanism.is_empty()).collect();
            assert_eq!(found.collect::<Vec<_>>(), filled, "{}", page.session.texts[1]);
        }
    }
}

#[test]
#[ignore = "gate"]
fn an_amendment_adds_one_stage_and_moves_voting_power_from_the_board_to_the_members() {
    let mut page = Page::pasted(WORKSHOP).proposing();
    page.amend_contracts();
    let stage = "decisions.contract.route.full_members";
    assert_eq!(page.at(0, stage), None);
    assert_eq!(page.at(1, &format!("{stage}.when")).unwrap(), "{ cost_above = 3_000 }");

    let mut presenter = Presenter::new(&Setup::of(&page.session).unwrap(), 2).unwrap();
    let form = summary(&mut presenter, json!({}), 5).form;
    let mut lines = form.sections.iter().flat_map(|section| &section.lines);
    assert!(lines.any(|line| line.cells.iter().map(|it| &it.text).eq(["elects", "can block"])));
}

#[test]
fn a_correction_changes_both_sides_and_leaves_the_proposal() {
    let mut page = Page::pasted(MAKERSPACE).proposing();
    page.edit(json!({ "edit": "set_limit", "row": "decisions.purchase", "above": 5_000, "value": "£150" })).unwrap();
    page.is_proposed = false;
    page.set("bodies.directors", "people", "7").unwrap();

    let limit = "decisions.purchase.route.directors.when.cost_at_most";
    assert_eq!([0, 1].map(|side| page.at(side, limit).unwrap()), ["50", "150"]);
    assert_eq!(
        [0, 1].map(|side| page.at(side, "bodies.directors.elected.seats").unwrap()),
        ["7", "7"]
    );
}

#[test]
fn an_edit_keeps_the_name_the_other_keys_and_the_comments_of_a_stage() {
    let mut page = Page::of(open("scenarios/partnership.toml")).proposing();
    let tables = page.tables();
    let row = list(&tables["decisions"])
        .into_iter()
        .rfind(|it| it["path"] == "decisions.operational")
        .unwrap();
    let cell = list(&row["cells"])
        .into_iter()
        .find(|it| it["text"] == "two can object within 72 hours")
        .unwrap();
    page.set_cell(&row, &cell["column"], "three can object").unwrap();

    let [old, new] = &page.session.texts;
    let changed: Vec<_> = old.lines().zip(new.lines()).filter(|(old, new)| old != new).collect();
    assert!(changed.len() == 1 && changed[0].1.contains("seats = 3"), "{changed:?}");
}

#[test]
fn the_terms_of_a_ballot_wait_for_its_first_cell() {
    let mut page = Page::pasted(MAKERSPACE);
    page.set("bodies.members", "decides", "ballot of 14 days").unwrap();
    page.set("bodies.members", "quorum", "20").unwrap();
    page.set_cell(&json!({ "path": "decisions.change" }), &json!("Members"), "majority").unwrap();

    let vote = page.at(0, "decisions.change.route.members.vote").unwrap();
    assert!(vote.contains("\"14 days\"") && vote.contains("participation_weight = 20"), "{vote}");
}

#[test]
fn a_guess_is_dashed_until_it_is_corrected() {
    let mut page = Page::pasted(MAKERSPACE);
    let taking_part = |page: &mut Page| {
        let values = list(&page.tables()["people"][1]["values"]);
        let value = values.into_iter().find(|it| it["field"] == "take_part").unwrap();
        (value["text"].clone(), value["is_guess"].clone())
    };
    assert_eq!(taking_part(&mut page).0, "");

    page.set("bodies.directors", "take_part", "about 80%").unwrap();
    assert_eq!(taking_part(&mut page), (json!("about 80 %"), json!(true)));

    page.set("bodies.directors", "take_part", "80%").unwrap();
    assert_eq!(taking_part(&mut page), (json!("80 %"), json!(false)));
}

#[test]
fn a_corrected_rate_is_stated_as_a_fact_and_matched() {
    let mut worker = Worker::new(|_, _| ());
    post(&mut worker, "open", json!({ "tables": "" })).unwrap();
    let fact = |value| json!({ "kind": "purchase", "path": "decided", "value": value });
    assert!(post(&mut worker, "fact", fact("many")).unwrap_err().contains("expected a number"));
    post(&mut worker, "fact", fact("8")).unwrap();

    let meeting = post(&mut worker, "meeting", json!({})).unwrap();
    assert_eq!(meeting["texts"][0], meeting["texts"][1]);
    let scenario = Scenario::parse("rules", meeting["texts"][0].as_str().unwrap()).unwrap();
    assert_eq!(scenario.facts[0].1.decided, 8);
    assert!((8.0..16.0).contains(&(365.0 * scenario.sources[0].per_day)));
}

#[test]
#[ignore = "gate"]
fn a_typed_rate_is_matched_while_the_count_stays_a_guess_and_the_cost_as_typed() {
    let mut worker = Worker::new(|_, _| ());
    post(&mut worker, "open", json!({ "tables": "" })).unwrap();
    let mut state = |path: &str, value: &str| {
        post(&mut worker, "fact", json!({ "kind": "purchase", "path": path, "value": value }))
            .unwrap();
        let meeting = post(&mut worker, "meeting", json!({})).unwrap();
        Scenario::parse("rules", meeting["texts"][0].as_str().unwrap()).unwrap()
    };

    let before = Scenario::parse("rules", &text_of("").unwrap()).unwrap();
    let with_rate = state("passed", "50");
    assert!(with_rate.facts[0].1.decided_is_guess);
    assert_ne!(with_rate.sources[0].merit, before.sources[0].merit);

    let with_count = state("decided", "4");
    assert!(!with_count.facts[0].1.decided_is_guess);
    assert_eq!(with_count.sources[0].cost, before.sources[0].cost);
}

#[test]
fn proxies_count_for_the_quorum_and_in_the_vote() {
    let mut page = Page::pasted(RESIDENTS);
    page.set("bodies.owners", "proxies", "yes").unwrap();
    page.set_cell(&json!({ "path": "decisions.expense" }), &json!("Owners"), "majority").unwrap();

    let (_, warnings) = Scenario::parse_with("rules", &page.session.texts[0], &[]).unwrap();
    assert!(warnings.is_empty(), "{}", warnings[0].message);
    assert_eq!(page.at(0, "bodies.owners.meets.proxies").unwrap(), "\"count\"");
    assert!(page.at(0, "decisions.expense.route.owners.vote.delegation").is_some());
}

#[test]
fn a_kept_proposal_follows_corrections_and_keeps_what_it_proposes() {
    let mut page = Page::pasted(WORKSHOP).proposing();
    let row = json!({ "path": "decisions.purchase", "above": 25_000 });
    page.set_cell(&row, &json!("Board"), "three sign").unwrap();
    page.set_cell(&row, &json!("Full members"), "majority").unwrap();
    for operation in
        [json!({ "op": "keep_proposal", "name": "More" }), json!({ "op": "try", "edits": [] })]
    {
        edit(&mut page.session, operation).unwrap();
    }

    page.is_proposed = false;
    page.set_cell(&row, &json!("Board"), "majority").unwrap();
    page.set("bodies.full_members", "quorum", "25 %").unwrap();
    page.edit(
        json!({ "edit": "set_limit", "row": row["path"], "above": row["above"], "value": "300" }),
    )
    .unwrap();

    edit(&mut page.session, json!({ "op": "recall_proposal", "name": "More" })).unwrap();
    assert_eq!(
        page.proposing().ways()[1],
        "Purchase, above $300: Three of the Board must sign. Then the Full members must approve by \
         majority vote within 7 days; at least 25 % of all votes must be cast."
    );
}

#[test]
fn a_corrected_limit_leaves_a_proposed_one() {
    let mut page = Page::pasted(MAKERSPACE).proposing();
    let limit = |value| json!({ "edit": "set_limit", "row": "decisions.purchase", "above": 5_000, "value": value });
    page.edit(limit("150")).unwrap();
    page.is_proposed = false;
    page.edit(limit("200")).unwrap();

    let path = "decisions.purchase.route.directors.when.cost_at_most";
    assert_eq!([0, 1].map(|side| page.at(side, path).unwrap()), ["200", "150"]);
}

#[test]
fn a_sanction_stays_under_another_name() {
    let mut worker = Worker::new(|_, _| ());
    post(&mut worker, "open", json!({ "tables": WORKSHOP })).unwrap();
    let rename = json!({ "op": "tables", "edit": "set_row", "row": "decisions.expel_a_member", "field": "decision", "value": "Expulsion" });
    post(&mut worker, "edit", rename).unwrap();

    let text = post(&mut worker, "meeting", json!({})).unwrap()["texts"][0].to_string();
    assert!(text.contains("Expulsion") && text.contains("dismiss"), "{text}");
}

#[test]
fn notice_petitions_term_limits_and_shares_of_all_members_reach_their_keys() {
    let manner = "in June and when called by 10 %, with 14 days’ notice";
    let tables = RESIDENTS
        .replace("in June and when called", manner)
        .replace("2 years", "2 years, at most 2 terms");
    let mut page = Page::pasted(&tables.replace("majority", "2/3 of all"));

    for (path, value) in [
        ("bodies.owners.meets.notice", "\"14 days\""),
        ("bodies.owners.meets.special", "{ share = \"10%\" }"),
        ("bodies.board.elected.terms", "2"),
        ("decisions.expense.route.board.vote.majority", "{ at_least_of_all = \"2/3\" }"),
    ] {
        assert_eq!(page.at(0, path).as_deref(), Some(value), "{path}");
    }
    let copied = page.tables()["text"].as_str().unwrap().to_owned();
    assert!(
        [manner, "at most 2 terms", "two thirds of all"].iter().all(|it| copied.contains(it)),
        "{copied}"
    );
}

#[test]
fn a_second_paste_may_rename_a_group_that_others_are_chosen_from() {
    let tables = "in the bank\t90000\nname\tpeople\tchosen from\telected by\tterm\tdecides\n\
         Patrons\t3\t\t\t\tno vote\nMembers\t8\t\t\t\tno vote\n\
         Delegates\t2\tMembers\tMembers\t1 year\tno vote\n\
         Committee\t5\tPatrons, Delegates\t\t\tmonthly\n\
         decision\tasked by\ta year\ttypically\tCommittee\n\
         Grant\tCommittee\tabout 12\t1000\tmajority";
    let mut page = Page::pasted(tables);

    let renamed = tables.replace("Patrons", "Sponsors");
    page.paste(&renamed, &["Patrons"]).unwrap();
    assert!(page.at(0, "bodies.committee.among").unwrap().contains("patrons"));
    assert!(page.tables()["text"].to_string().contains("Sponsors and Delegates"));
}
