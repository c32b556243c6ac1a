//! Renders the brief for funders as self-contained HTML, without scripts or network requests.
//!
//! The browser lays it out, so one file serves print, phones and screen readers. Numbers and
//! sentences arrive finished; this module only presents them, through the templates in `templates`,
//! the folder that askama reads.

use super::handout::Handout;
use crate::report::form::ComparisonForm;
use crate::typeset::typeset;
use askama::Template;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use folkmoot_runs::fonts::FONTS;

#[derive(Template)]
#[template(path = "brief.html")]
struct PageTemplate<'a> {
    page: &'a Handout,
    sheets: Vec<ComparisonForm>,
}

/// Renders the page as HTML. All text is escaped, and control characters are made visible.
pub fn html(page: &Handout) -> String {
    let mut sheets = page.sheets.clone();
    sheets.iter_mut().for_each(|sheet| sheet.set_records(&page.habits));
    PageTemplate { page, sheets }.to_string()
}

#[cfg(test)]
mod tests {
    use super::super::researchers::thefts::{TheftRow, TheftTable};
    use super::super::{PlainTable, TimelineRow};
    use super::*;
    use crate::report::form::{FormColumn, FormSection, Grid, GridBlock, GridCell, GridLine};

    #[test]
    fn nothing_that_somebody_wrote_becomes_markup() {
        let evil = || "</p><img src=x onerror='alert(1)'>\"&\u{1b}[2J".to_owned();
        let form = ComparisonForm {
            columns: vec![FormColumn { side: "Now".to_owned(), name: evil(), summary: evil() }; 2],
            sections: vec![FormSection {
                id: "rules",
                title: evil(),
                basis: evil(),
                lines: Vec::new(),
                notes: vec![evil()],
                alerts: vec![evil()],
                details: vec![evil()],
                grids: vec![Grid {
                    id: "power",
                    title: evil(),
                    basis: evil(),
                    corner: evil(),
                    blocks: vec![
                        GridBlock::of_set(0, vec![evil()]),
                        GridBlock::shared(&evil(), &[&evil()]),
                    ],
                    lines: vec![GridLine::new(
                        "standing",
                        evil(),
                        vec![GridCell::shared(evil()); 2],
                    )],
                    warnings: vec![evil()],
                    notes: vec![evil()],
                    is_detail: false,
                }],
            }],
            ..ComparisonForm::default()
        };

        let thefts = |n: usize| TheftTable {
            sides: vec![evil(); n],
            rows: vec![TheftRow {
                label: evil(),
                note: evil(),
                now: evil(),
                others: vec![[evil(), evil()]; n - 1],
            }],
            note: evil(),
        };

        for n in [2, 4] {
            let page = Handout {
                heading: evil(),
                habits: String::new(),
                sheets: vec![form.clone()],
                shows_choice: true,
                find_out_first: evil(),
                finding: evil(),
                names: vec![evil(); n],
                choice: evil(),
                thefts: Some(thefts(n)),
                sure: evil(),
                decide: evil(),
                timeline: vec![TimelineRow { change: evil(), cells: vec![(evil(), evil()); n] }],
                tables: vec![PlainTable {
                    title: evil(),
                    head: vec![evil(); 2],
                    rows: vec![vec![evil(); 2]],
                }],
                note: evil(),
                again: evil(),
            };

            let html = html(&page);
            assert!(
                !html.contains("<img") && !html.contains('\u{1b}') && !html.contains("onerror='"),
                "{n} rule sets"
            );
        }
    }
}
