//! Reads the form of a comparison from its JSON, and finds its lines on a page or a screen.

use serde_json::Value;

fn items(list: &Value) -> &[Value] {
    list.as_array().expect("it is a list")
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Returns the lines of all sections of a report's form, in order.
pub fn lines(report: &Value) -> Vec<&Value> {
    items(&report["form"]["sections"]).iter().flat_map(|it| items(&it["lines"])).collect()
}

/// The simulated lines that a first screen leaves out, always or unless certain rules differ.
const FURTHER_LINES: [&str; 14] = [
    "wait",
    "put_off",
    "missed_quorum_at_meetings",
    "missed_quorum_in_writing",
    "missed_quorum_after_second_call",
    "lapsed_after_second_vote",
    "unpaid",
    "undecided",
    "money_runs_out",
    "standstill",
    "members_who_leave",
    "harmful_approved",
    "value_for_money",
    "followed_money_left",
];

/// The lines on how many members it takes to pass or to block a request.
const COUNTS: [&str; 6] = [
    "votes_to_approve",
    "votes_at_lowest_turnout",
    "votes_to_block",
    "absences",
    "ring_against_all",
    "ring_unopposed",
];

fn simulated_lines(report: &Value) -> Vec<&Value> {
    let sections = items(&report["form"]["sections"]).iter();
    let simulated = sections.filter(|it| ["dispute", "throughput"].contains(&text(&it["id"])));
    simulated.flat_map(|it| items(&it["lines"])).collect()
}

/// Returns whether every screen and page of a comparison must show a simulated line.
fn is_always_shown(line: &Value) -> bool {
    let id = text(&line["id"]);
    if !id.starts_with("stop_share") {
        return !FURTHER_LINES.contains(&id);
    }

    // A side has no line if it holds every vote, or if another side stands for it.
    let is_of_funders = line["about"].to_string().contains("\"funders\"");
    is_of_funders && texts(line).iter().any(|it| *it != "100 %")
}

/// Returns the first line that has an id.
#[track_caller]
pub fn line<'r>(report: &'r Value, id: &str) -> &'r Value {
    let found = lines(report).into_iter().find(|line| line["id"] == id);
    found.unwrap_or_else(|| panic!("no `{id}` in {}", report["form"]))
}

/// Returns the text of each cell of a line.
pub fn texts(line: &Value) -> Vec<&str> {
    items(&line["cells"]).iter().map(|cell| text(&cell["text"])).collect()
}

/// Returns the number in each cell of a line.
pub fn values(line: &Value) -> Vec<f64> {
    let value = |cell: &Value| cell["value"].as_f64().unwrap_or_else(|| panic!("none in {line}"));
    items(&line["cells"]).iter().map(value).collect()
}

/// Returns the kind of verdict on the first amendment; empty if there is none.
pub fn remark(line: &Value) -> &str {
    text(&line["cells"][1]["verdict"]["remark"])
}

/// Removes the spaces, which depend on the layout.
pub fn squeezed(text: &str) -> String {
    text.replace(char::is_whitespace, "")
}

/// Returns the text that a browser shows for some HTML, which begins within a tag.
fn shown(html: &str) -> String {
    let pieces = html.split('<').filter_map(|part| Some(part.split_once('>')?.1));
    let mut text: String = pieces.collect();
    for sign in ['<', '>', '"', '\'', '&'] {
        text = text.replace(&format!("&#{};", u32::from(sign)), &sign.to_string());
    }
    squeezed(&text)
}

/// Returns the figures of a line, in the order of the rule sets.
fn figures(line: &Value) -> Vec<String> {
    texts(line).into_iter().map(squeezed).collect()
}

/// Returns whether the words after a line's figures are its verdict, or the start of a verdict
/// that is broken over lines.
fn is_verdict_of(line: &Value, words: &str) -> bool {
    let id = text(&line["id"]);
    let is_about_sides = id.starts_with("stop_share")
        || ["withdraw_share", "refund_money", "withheld_money"].contains(&id);
    if is_about_sides {
        return words.is_empty();
    }

    let verdict = line["cells"][1]["verdict"]["text"].as_str();
    let lacks_credit = verdict.is_none() && words.starts_with("nogain");
    lacks_credit
        || !words.is_empty() && squeezed(verdict.unwrap_or("not tested")).starts_with(words)
}

/// Returns the texts of the cells in each row of a page that has an id, without spaces.
pub fn rows_of_page(html: &str, id: &str) -> Vec<Vec<String>> {
    let mut rows = Vec::new();
    for row in html.split(&format!(" data-line=\"{id}\"")).skip(1) {
        let (row, _) = row.split_once("</tr>").expect("a row ends");
        rows.push(row.split("<td ").skip(1).map(shown).collect());
    }
    rows
}

/// Returns whether a row of a page has the figures and the verdict of a simulated line.
fn is_row_of(line: &Value, row: &[String]) -> bool {
    row.strip_prefix(&figures(line)[..]).is_some_and(|rest| is_verdict_of(line, &rest.concat()))
}

/// Returns the numbers in which the brief of two rule sets differs from a report's form.
pub fn page_faults(report: &Value, html: &str) -> Vec<String> {
    let simulated = simulated_lines(report);

    let mut faults = Vec::new();
    for line in &simulated {
        let rows = rows_of_page(html, text(&line["id"]));
        let is_known = |row: &Vec<String>| {
            simulated.iter().any(|it| it["id"] == line["id"] && is_row_of(it, row))
        };
        let is_missing = is_always_shown(line) && !rows.iter().any(|row| is_row_of(line, row));
        if is_missing || !rows.iter().all(is_known) {
            faults.push(format!("the page has {rows:?} for {line}"));
        }
    }

    // Only some counts are shown, and the names of the people may follow them.
    for id in COUNTS {
        for row in rows_of_page(html, id) {
            let is_its_line = |line: &&Value| {
                line["id"] == id
                    && row.iter().zip(figures(line)).all(|(it, own)| it.starts_with(&own))
            };
            if !lines(report).iter().any(is_its_line) {
                faults.push(format!("the form lacks the page's {row:?} for {id}"));
            }
        }
    }
    faults
}

/// Returns the simulated lines of a report's form that the screen of two rule sets lacks, or shows
/// with other figures.
pub fn screen_faults(report: &Value, screen: &str) -> Vec<String> {
    let rows: Vec<String> = screen.lines().map(squeezed).collect();

    let mut faults = Vec::new();
    for line in simulated_lines(report) {
        let label = squeezed(text(&line["label"]));
        let is_expected = is_always_shown(line) || rows.iter().any(|row| row.starts_with(&label));
        // A text such as "not computed" may be broken over lines.
        let has_numbers = items(&line["cells"]).iter().all(|cell| cell["value"].is_number());

        let figures = figures(line).concat();
        let is_its_row = |row: &String| {
            row.rsplit_once(&figures).is_some_and(|(_, rest)| is_verdict_of(line, rest))
        };
        if is_expected && has_numbers && !rows.iter().any(is_its_row) {
            faults.push(format!("the screen lacks {line}"));
        }
    }
    faults
}
