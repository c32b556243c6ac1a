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

/// Returns the simulated lines that every screen and page of a comparison must show.
fn shown_lines(report: &Value) -> Vec<&Value> {
    let sections = items(&report["form"]["sections"]).iter();
    let simulated = sections.filter(|it| ["dispute", "throughput"].contains(&text(&it["id"])));
    let details =
        ["stop_share_if_present", "wait", "money_runs_out", "standstill", "harmful_approved"];

    // A side that holds every vote has no line.
    let may_be_idle = |line: &Value| {
        text(&line["id"]).starts_with("stop_share") && texts(line).iter().all(|it| *it == "100 %")
    };
    // The warning on splitting stands for a line that has next to nothing in every column.
    let repeats_warning = |line: &Value| {
        let is_nothing = |cell: &Value| cell["value"].as_f64().is_some_and(|share| share < 0.05);
        line["id"] == "stop_share_if_split" && items(&line["cells"]).iter().all(is_nothing)
    };

    let mut lines: Vec<&Value> = simulated.flat_map(|it| items(&it["lines"])).collect();
    lines.retain(|line| !details.contains(&text(&line["id"])));
    lines.retain(|line| !may_be_idle(line) && !repeats_warning(line));
    lines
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
fn squeezed(text: &str) -> String {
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

/// Returns the figure and the verdict of each cell of a line.
fn figures(line: &Value) -> Vec<String> {
    let figure = |cell: &Value| [&cell["text"], &cell["verdict"]["text"]].map(text).concat();
    items(&line["cells"]).iter().map(|cell| squeezed(&figure(cell))).collect()
}

/// Returns the texts of the cells in each row of a page that has an id, with their rule sets.
fn rows_of_page(html: &str, id: &str) -> Vec<Vec<(usize, String)>> {
    let mut rows = Vec::new();
    for row in html.split(&format!(" data-line=\"{id}\"")).skip(1) {
        let (row, _) = row.split_once("</tr>").expect("a row ends");
        let cells = row.split("<td class=\"set").skip(1);
        rows.push(cells.map(|cell| (usize::from(!cell.starts_with('0')), shown(cell))).collect());
    }
    rows
}

/// Returns the numbers of a report's form that the brief of two rule sets lacks.
pub fn page_faults(report: &Value, html: &str) -> Vec<String> {
    let mut faults = Vec::new();
    for line in shown_lines(report) {
        let expected: Vec<(usize, String)> = figures(line).into_iter().enumerate().collect();
        let rows = rows_of_page(html, text(&line["id"]));
        if !rows.contains(&expected) {
            faults.push(format!("the page has {rows:?}, not {expected:?}"));
        }
    }

    // A count stands in some column of its rule set's block, unless its step has no column.
    let counts = ["votes_to_approve", "votes_at_lowest_turnout", "votes_to_block", "absences"];
    for line in lines(report).into_iter().filter(|line| counts.contains(&text(&line["id"]))) {
        let cells = rows_of_page(html, text(&line["id"])).concat();
        for (set, cell) in items(&line["cells"]).iter().enumerate() {
            let Some(count) = cell["value"].as_f64() else { continue };
            let own: Vec<&String> = cells.iter().filter(|it| it.0 == set).map(|it| &it.1).collect();
            let has_it =
                |it: &&String| *it == "same" || it.split("of").next() == Some(&count.to_string());
            if !own.is_empty() && !own.iter().any(has_it) {
                faults.push(format!("the page has {own:?}, and not {count} for {}", line["id"]));
            }
        }
    }
    faults
}

/// Returns the simulated lines of a report's form whose figures the screen of two rule sets lacks.
pub fn screen_faults(report: &Value, screen: &str) -> Vec<String> {
    let rows: Vec<String> = screen.lines().map(squeezed).collect();
    let is_shown = |line: &Value| {
        // A text such as "not computed" may be broken over lines.
        let has_numbers = items(&line["cells"]).iter().all(|cell| cell["value"].is_number());
        let whole = figures(line).concat();
        let without_verdict = squeezed(&texts(line).concat());
        let is_broken = |row: &String| {
            row.rfind(&without_verdict).is_some_and(|at| whole.starts_with(&row[at..]))
        };
        !has_numbers || rows.iter().any(|row| row.ends_with(&whole) || is_broken(row))
    };

    let missing = shown_lines(report).into_iter().filter(|line| !is_shown(line));
    missing.map(|line| format!("the screen lacks {:?} for {}", figures(line), line["id"])).collect()
}
