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

/// Returns the lines that screens and pages show.
fn shown_lines(report: &Value) -> Vec<&Value> {
    lines(report).into_iter().filter(|line| line["id"] != "useful_work").collect()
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

/// Removes what only a layout adds: spaces, and the stars before changed clauses.
fn squeezed(text: &str) -> String {
    text.replace(|it: char| it.is_whitespace() || it == '*', "")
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

/// Returns where the brief of two rule sets departs from the form of a report.
pub fn page_faults(report: &Value, html: &str) -> Vec<String> {
    let lines = shown_lines(report);
    let rows: Vec<&str> = html.split(" data-line=\"").skip(1).collect();
    if rows.len() != lines.len() {
        return vec![format!("the page has {} lines, not {}", rows.len(), lines.len())];
    }

    let mut faults = Vec::new();
    for (line, row) in lines.iter().zip(rows) {
        let mut expected = vec![squeezed(&[&line["label"], &line["note"]].map(text).concat())];
        for cell in items(&line["cells"]) {
            let parts = [&cell["text"], &cell["verdict"]["text"], &cell["note"]];
            expected.push(squeezed(&parts.map(text).concat()));
        }

        let (row, _) = row.split_once("</tr>").expect("a row ends");
        let mut found: Vec<String> = row.split("<td").map(shown).collect();
        // A cell across both columns stands for each of them.
        if let [label, only] = &found[..]
            && let Some(common) = only.strip_prefix("inboth")
        {
            found = vec![label.clone(), common.to_owned(), common.to_owned()];
        }
        if found != expected || !row.starts_with(text(&line["id"])) {
            faults.push(format!("the page has {found:?}, not {expected:?}"));
        }
    }
    faults
}

/// Returns the lines of a report's form that the screen of two rule sets lacks.
pub fn screen_faults(report: &Value, screen: &str) -> Vec<String> {
    let screen = squeezed(screen);
    let is_shown = |line: &Value| {
        let cells = [0, 1].map(|at| &line["cells"][at]);
        let texts = cells.map(|it| [&it["text"], &it["verdict"]["text"]].map(text).concat());
        let notes = cells.map(|it| text(&it["note"]));

        // A note follows its own text in brackets, or the notes follow both texts.
        let [now, proposed] = [0, 1].map(|at| match notes[at] {
            "" => texts[at].clone(),
            note => format!("{} ({note})", texts[at]),
        });
        let mut ways = arrangements(&now, &proposed);
        for above in arrangements(&texts[0], &texts[1]) {
            ways.extend(arrangements(notes[0], notes[1]).iter().map(|it| format!("{above}{it}")));
        }
        ways.iter().any(|way| screen.contains(&squeezed(&[text(&line["label"]), way].concat())))
    };

    let missing = shown_lines(report).into_iter().filter(|line| !is_shown(line));
    missing.map(|line| format!("the screen lacks {line}")).collect()
}

/// Returns the ways to print two texts: in columns, one below the other, or once for both.
fn arrangements(now: &str, proposed: &str) -> Vec<String> {
    let named =
        |side, text: &str| if text.is_empty() { String::new() } else { [side, text].concat() };
    let mut all = vec![[now, proposed].concat(), named("now", now) + &named("proposed", proposed)];
    all.extend((now == proposed).then(|| named("both", now)));
    all
}
