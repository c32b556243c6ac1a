//! The sections of the brief's page.

use super::{Alternative, Appendix, Aspect, Cell, Doubt, Episode, Handout, MOST_SETS, Power, Set, Tick};
use folkmoot_base::format;
use folkmoot_base::text::visible_lines;

/// Text that a browser shows as it is, whatever stands in it.
pub fn safe(text: &str) -> String {
    let shown = visible_lines(text);
    let shown =
        shown.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;").replace('\'', "&#39;");
    format::words(&shown).iter().map(|word| word.replace(' ', "&nbsp;")).collect::<Vec<String>>().join(" ")
}

/// The sign of a rule set: they differ in shape, for whoever sees no colours.
fn mark(set: usize) -> String {
    const SHAPES: [&str; MOST_SETS] = [
        "<path d=\"M1 1h10v10H1z\"/>",
        "<circle cx=\"6\" cy=\"6\" r=\"5.6\"/>",
        "<path d=\"M6 0l6 6-6 6-6-6z\"/>",
        "<path d=\"M6 1l6 10H0z\"/>",
        "<path d=\"M6 11L0 1h12z\"/>",
    ];
    format!("<svg class=\"mark s{set}\" viewBox=\"0 0 12 12\" aria-hidden=\"true\">{}</svg>", SHAPES[set])
}

/// Rule sets that have room for their rules above their column.
const WIDE: usize = 3;

/// The rules as a list, where columns are too narrow for them.
pub fn rules(page: &Handout) -> String {
    let rule =
        |(at, set): (usize, &Set)| format!("<p class=\"s{at}\">{}<b>{}</b> {}</p>\n", mark(at), safe(&set.name), said(set));
    if page.sets.len() > WIDE { page.sets.iter().enumerate().map(rule).collect() } else { String::new() }
}

/// What the rules of a set say, and what is assumed only of it.
fn said(set: &Set) -> String {
    let own = if set.own.is_empty() { String::new() } else { format!(" <span class=\"small\">{}</span>", safe(&set.own)) };
    safe(&set.rules) + &own
}

/// Rule sets side by side in these rows.
pub fn table(page: &Handout, lines: &[&Aspect]) -> String {
    let n = page.sets.len();
    let ways = ["", "", "Two", "Three", "Four", "Five"][n];
    let head = page.sets.iter().enumerate().map(|(at, set)| {
        let said = if n > WIDE { String::new() } else { format!("<p>{}</p>", said(set)) };
        format!("<th role=\"columnheader\" scope=\"col\" class=\"s{at}\">{}{}{said}</th>\n", mark(at), safe(&set.name))
    });
    let many = if n > WIDE { " class=\"many\"" } else { "" };
    let mut text = format!(
        "<table role=\"table\"{many} style=\"--sets: {n}\">\n<thead role=\"rowgroup\"><tr role=\"row\">\n<th role=\"columnheader\" \
         scope=\"col\">{ways} ways to decide<p class=\"small\">{}</p></th>\n{}</tr></thead>\n<tbody role=\"rowgroup\">\n",
        safe(&page.common),
        head.collect::<String>()
    );
    for Aspect { label, unit, cells, .. } in lines {
        let cells: String = cells.iter().enumerate().map(|(set, cell)| self::cell(set, cell)).collect();
        text += &format!(
            "<tr role=\"row\"><th role=\"rowheader\" scope=\"row\">{}<p class=\"small\">{}</p></th>\n{cells}</tr>\n",
            safe(label),
            safe(unit)
        );
    }
    text + "</tbody>\n</table>\n"
}

fn cell(set: usize, cell: &Cell) -> String {
    let tick = |class: &str, name: &str| {
        format!(
            "<svg class=\"tick{class}\" viewBox=\"0 0 13 11\" role=\"img\" aria-label=\"{name}\"><path d=\"M1.5 6L5 9.4 11.6 1.4\"/></svg>"
        )
    };
    let tick = match cell.tick {
        Tick::Best => tick("", "best, or as good"),
        Tick::MayBe => tick(" open", "may be as good as the best"),
        Tick::No => String::new(),
    };
    let range = cell.range.map_or_else(String::new, |(low, high)| {
        format!("<line x1=\"{:.1}%\" x2=\"{:.1}%\" y1=\"11\" y2=\"11\"/>", 100.0 * low, 100.0 * high)
    });
    format!(
        "<td role=\"cell\" class=\"s{set}\"><p class=\"number\">{}{}{tick}</p>{}</td>\n",
        mark(set),
        safe(&cell.text),
        bar(cell.bar, &range)
    )
}

/// A bar from zero; it repeats a number that stands beside it.
fn bar(length: f64, range: &str) -> String {
    format!(
        "<svg class=\"bar\" aria-hidden=\"true\"><rect width=\"{:.1}%\" height=\"8\"/>{range}<line class=\"zero\" x1=\"0\" x2=\"0\" y1=\"0\" \
         y2=\"13\"/></svg>",
        100.0 * length.clamp(0.0, 1.0)
    )
}

pub fn way(page: &Handout, attempt: &Episode) -> String {
    let endings = ["", "", "two", "three", "four", "five"][page.sets.len()];
    let lane = |(set, (length, beside, end)): (usize, &(f64, String, String))| {
        // Words stand behind the way, or on the free side of a long one.
        let share = 100.0 * length;
        let place = if *length > 0.55 { format!("right: {:.1}%", 100.0 - share) } else { format!("left: {share:.1}%") };
        let beside = if *length > 0.55 { String::new() } else { format!("<b style=\"{place}\">{}</b>", safe(beside)) };
        let long =
            if *length > 0.55 && !attempt.ways[set].1.is_empty() { format!(", {}", attempt.ways[set].1) } else { String::new() };
        format!(
            "<div class=\"lane s{set}\"><h3>{}{}</h3><div class=\"way\"><i style=\"width: {share:.1}%\"></i>{beside}</div><p><b>{}</b>{}</p></div>\n",
            mark(set),
            safe(&page.sets[set].name),
            safe(end),
            safe(&long)
        )
    };
    let lanes: String = attempt.ways.iter().enumerate().map(lane).collect();
    format!("<section>\n<h2>One attempt, {endings} endings</h2>\n<p>{}</p>\n{lanes}</section>\n", safe(&attempt.told))
}

pub fn asked(page: &Handout, question: &Doubt) -> String {
    let words = |answer: &Alternative| {
        let words = if answer.is_assumed { format!("<b>{}</b>", safe(&answer.words)) } else { safe(&answer.words) };
        format!("<p class=\"answer\">{words}</p>")
    };
    let set = |answer: &Alternative| answer.best.map_or_else(String::new, |set| format!(" s{set}"));
    let best = |answers: &[Alternative]| {
        let name = answers[0].best.map_or_else(|| "no clear choice".to_owned(), |set| safe(&page.sets[set].name));
        format!("<p class=\"best{}\" style=\"grid-column: span {}\"><b>{name}</b></p>", set(&answers[0]), answers.len())
    };
    let means = |answer: &Alternative| format!("<p class=\"means{}\">{}</p>", set(answer), safe(&answer.means));
    let answers = &question.answers;
    format!(
        "<div class=\"asked\"><h3>{}<p class=\"small\">and the best choice then</p></h3><div class=\"answers\" style=\"--steps: {}\">{}{}{}</div></div>\n",
        safe(&question.ask),
        answers.len(),
        answers.iter().map(words).collect::<String>(),
        answers.chunk_by(|one, other| one.best == other.best).map(best).collect::<String>(),
        answers.iter().map(means).collect::<String>()
    )
}

pub fn power(page: &Handout, power: &Power) -> String {
    let head: String =
        power.columns.iter().map(|column| format!("<th role=\"columnheader\" scope=\"col\">{}</th>", safe(column))).collect();
    let cell = |share: &Option<f64>| match share {
        Some(share) => format!("<td role=\"cell\"><p class=\"number\">{:.0}</p>{}</td>", 100.0 * share, bar(*share, "")),
        None => "<td role=\"cell\"><p class=\"small\">cannot be told</p></td>".to_owned(),
    };
    let row = |(group, shares): &(String, Vec<Option<f64>>)| {
        let cells: String = shares.iter().map(cell).collect();
        format!("<tr role=\"row\"><th role=\"rowheader\" scope=\"row\">{}</th>{cells}</tr>\n", safe(group))
    };
    let rows = |(set, groups): (usize, &Vec<(String, Vec<Option<f64>>)>)| {
        let rows: String = groups.iter().map(row).collect();
        format!(
            "<tbody role=\"rowgroup\" class=\"s{set}\">\n<tr role=\"row\"><th role=\"columnheader\" scope=\"rowgroup\">{}{}</th>{head}</tr>\n{rows}</tbody>\n",
            mark(set),
            safe(&page.sets[set].name)
        )
    };
    format!(
        "<section class=\"next power\" style=\"--columns: {}\">\n<h2>Who holds power</h2>\n<p class=\"lead\">{}</p>\n\
         <table role=\"table\">\n{}</table>\n<p class=\"small\">{}</p>\n</section>\n",
        power.columns.len(),
        safe(&power.finding),
        power.sets.iter().enumerate().map(rows).collect::<String>(),
        safe(&power.note)
    )
}

/// Tables for those who check the page, on pages of their own.
pub fn data(tables: &[Appendix]) -> String {
    let cells = |row: &[String], tag: &str| {
        let [name, others @ ..] = row else { return String::new() };
        let others: String = others.iter().map(|cell| format!("<{tag}>{}</{tag}>", safe(cell))).collect();
        format!("<tr><th>{}</th>{others}</tr>\n", safe(name))
    };
    let one = |table: &Appendix| {
        let head = if table.head.is_empty() { String::new() } else { format!("<thead>{}</thead>", cells(&table.head, "th")) };
        let rows: String = table.rows.iter().map(|row| cells(row, "td")).collect();
        format!("<h2>{}</h2>\n<table>{head}<tbody>\n{rows}</tbody></table>\n", safe(&table.title))
    };
    if tables.is_empty() {
        String::new()
    } else {
        format!("<section class=\"next data\" tabindex=\"0\">\n{}</section>\n", tables.iter().map(one).collect::<String>())
    }
}

/// Rows that differ and have room on a slide.
const ON_SLIDE: usize = 3;

/// The page in short, as wide as a screen: shown while the address ends in `#slide`.
pub fn slide(page: &Handout, lead: &str) -> String {
    let differs = |line: &&Aspect| line.cells.iter().any(|cell| cell.tick != Tick::Best);
    let first = page.lines.iter().filter(|line| line.leads);
    let others = page.lines.iter().filter(differs).filter(|line| !line.leads);
    let lines: Vec<&Aspect> = first.chain(others).take(ON_SLIDE).collect();
    let question = page
        .questions
        .first()
        .map_or_else(String::new, |question| format!("<h2>How sure is this?</h2>\n{}", asked(page, question)));
    let note = safe(&format!("{} {}", page.legend, page.note));
    format!(
        "<section id=\"slide\">\n{lead}{}{question}<p class=\"small\">{note}</p><a href=\"#\">The whole page</a>\n</section>\n",
        table(page, &lines)
    )
}
