//! Renders the brief for funders as self-contained HTML, without scripts or network requests.
//!
//! The browser lays it out, so one file serves print, phones and screen readers. Numbers and sentences arrive finished; this
//! module only presents them.

mod parts;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use parts::{asked, data, power, rules, safe, slide, table, way};

const STYLE: &str = include_str!("style.css");
const FONTS: [(u32, &[u8]); 2] =
    [(400, include_bytes!("../plot/font/OpenSans-Regular.ttf")), (700, include_bytes!("../plot/font/OpenSans-Bold.ttf"))];

/// Rule sets that a page has room for.
pub const MOST_SETS: usize = 5;

/// A plain table for those who check the page.
pub struct Appendix {
    /// What it says.
    pub title: String,
    /// Names of its columns; none where the first column says what stands beside it.
    pub head: Vec<String>,
    /// Its cells; the first of a row is its name.
    pub rows: Vec<Vec<String>>,
}

/// The whole page.
pub struct Handout {
    /// The finding, which is the title.
    pub finding: String,
    /// Its price.
    pub price: String,
    /// The condition on which it holds; empty for none.
    pub condition: String,
    /// What all rule sets have in common, and what is assumed.
    pub common: String,
    /// The rule sets.
    pub sets: Vec<Set>,
    /// What is compared.
    pub lines: Vec<Aspect>,
    /// How to read bars and ticks.
    pub legend: String,
    /// One request under each rule set.
    pub attempt: Option<Episode>,
    /// How sure the finding is.
    pub sure: String,
    /// Questions on which the choice hangs.
    pub questions: Vec<Doubt>,
    /// What is left for people to decide; empty for nothing.
    pub decide: String,
    /// A change of a rule that helps; empty for none.
    pub change: String,
    /// Who holds power, on a page of its own.
    pub power: Option<Power>,
    /// What stands behind it, for researchers; empty for others.
    pub tables: Vec<Appendix>,
    /// The small print.
    pub note: String,
    /// The line that makes the page again.
    pub again: String,
}

/// A rule set.
pub struct Set {
    /// What people call it.
    pub name: String,
    /// What its rules say.
    pub rules: String,
    /// What is assumed only of it; empty for nothing.
    pub own: String,
}

/// What is compared, in one row.
pub struct Aspect {
    /// What it is.
    pub label: String,
    /// Of what.
    pub unit: String,
    /// Whether the finding is about it.
    pub leads: bool,
    /// By rule set.
    pub cells: Vec<Cell>,
}

/// One of them.
pub struct Cell {
    /// The number as people read it.
    pub text: String,
    /// Length of the bar, share of the row's scale.
    pub bar: f64,
    /// Where nine of ten trials lie, likewise; `None` for a single trial and for what is yes or no.
    pub range: Option<(f64, f64)>,
    /// Whether it is the best.
    pub tick: Tick,
}

/// How a number stands beside the best of its row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tick {
    /// The best, or surely too close to it to matter.
    Best,
    /// It may be as good.
    MayBe,
    /// Worse.
    No,
}

/// One request, and how it ends.
pub struct Episode {
    /// What is asked for, in a sentence.
    pub told: String,
    /// By rule set: length of the way, share of the longest; words beside it; how it ended.
    pub ways: Vec<(f64, String, String)>,
}

/// A question on which the choice hangs.
pub struct Doubt {
    /// The question.
    pub ask: String,
    /// Its answers in order.
    pub answers: Vec<Alternative>,
}

/// What would be so, and what to choose then.
pub struct Alternative {
    /// In words.
    pub words: String,
    /// Whether it was assumed.
    pub is_assumed: bool,
    /// The rule set to choose; `None` where none is clearly better.
    pub best: Option<usize>,
    /// What it has then, and another has not.
    pub means: String,
}

/// Shares by group, 0 to 1.
pub struct Power {
    /// What is seen, as a title.
    pub finding: String,
    /// What the shares are of.
    pub columns: Vec<String>,
    /// By rule set, groups and their shares; `None` where there is none.
    pub sets: Vec<Vec<(String, Vec<Option<f64>>)>>,
    /// How to read it.
    pub note: String,
}

/// The page as HTML.
pub fn html(page: &Handout) -> String {
    let fonts: String = FONTS
        .map(|(weight, font)| {
            format!(
                "@font-face {{ font-family: \"Folkmoot\"; font-weight: {weight}; src: url(data:font/ttf;base64,{}) format(\"truetype\") }}\n",
                STANDARD.encode(font)
            )
        })
        .concat();
    let lead = lead(page);
    let mut body = format!(
        "{lead}<section>\n{}{}<p class=\"small\">{}</p>\n</section>\n",
        rules(page),
        table(page, &page.lines.iter().collect::<Vec<&Aspect>>()),
        safe(&page.legend)
    );
    body += &page.attempt.as_ref().map_or_else(String::new, |attempt| way(page, attempt));
    let questions: String = page.questions.iter().map(|question| asked(page, question)).collect();
    body += &format!("<section>\n<h2>How sure is this?</h2>\n<p>{}</p>\n{questions}</section>\n", safe(&page.sure));
    let parts = [("For you to decide", &page.decide), ("A small change that helps", &page.change)];
    let parts: Vec<String> = parts
        .into_iter()
        .filter(|(_, text)| !text.is_empty())
        .map(|(title, text)| format!("<div><h2>{title}</h2><p>{}</p></div>", safe(text)))
        .collect();
    if !parts.is_empty() {
        body += &format!("<section class=\"two\">{}</section>\n", parts.concat());
    }
    // Browsers break lines behind hyphens, of which a command has many.
    let again: Vec<String> = page.again.split(' ').map(|word| format!("<span>{}</span>", safe(word))).collect();
    let below = if page.power.is_some() { " Below or overleaf: who holds power." } else { "" };
    let footer = format!("{}{below} {} <a href=\"#slide\">As a slide</a>", safe(&page.note), again.join(" "));
    body += &format!("<footer class=\"small\">{footer}</footer>\n");
    body += &page.power.as_ref().map_or_else(String::new, |power| self::power(page, power));
    body += &data(&page.tables);
    format!(
        "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width, \
         initial-scale=1\">\n<title>{}</title>\n<style>\n{fonts}{STYLE}</style>\n</head>\n<body>\n<i id=\"dense\"></i><i id=\"denser\"></i><i id=\"flowing\"></i>\n<main>\n{body}</main>\n{}</body>\n</html>\n",
        safe(&page.finding),
        slide(page, &lead)
    )
}

/// Finding, price and condition.
fn lead(page: &Handout) -> String {
    let condition = if page.condition.is_empty() { String::new() } else { format!(" <b>{}</b>", safe(&page.condition)) };
    format!("<h1>{}</h1>\n<p class=\"lead\">{}{condition}</p>\n", safe(&page.finding), safe(&page.price))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_that_somebody_wrote_becomes_markup() {
        let evil = || "</p><img src=x onerror='alert(1)'>\"&\u{1b}[2J".to_owned();
        let cell = || Cell { text: evil(), bar: 0.5, range: Some((0.1, 0.9)), tick: Tick::MayBe };
        let set = || Set { name: evil(), rules: evil(), own: evil() };
        let answer = || Alternative { words: evil(), is_assumed: true, best: Some(0), means: evil() };
        let question = || Doubt { ask: evil(), answers: vec![answer(), answer()] };
        for n in [2, 4] {
            let page = Handout {
                finding: evil(),
                price: evil(),
                condition: evil(),
                common: evil(),
                sets: (0..n).map(|_| set()).collect(),
                lines: vec![Aspect { label: evil(), unit: evil(), leads: true, cells: (0..n).map(|_| cell()).collect() }],
                legend: evil(),
                attempt: Some(Episode { told: evil(), ways: vec![(0.2, evil(), evil()), (0.9, evil(), evil())] }),
                sure: evil(),
                questions: vec![question()],
                decide: evil(),
                change: evil(),
                power: Some(Power {
                    finding: evil(),
                    columns: vec![evil()],
                    sets: vec![vec![(evil(), vec![Some(0.5), None])]],
                    note: evil(),
                }),
                tables: vec![Appendix { title: evil(), head: vec![evil(); 2], rows: vec![vec![evil(); 2]] }],
                note: evil(),
                again: evil(),
            };
            let html = html(&page);
            assert!(!html.contains("<img") && !html.contains('\u{1b}') && !html.contains("onerror='"), "{n} rule sets");
        }
    }
}
