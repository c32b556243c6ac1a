//! Sets the kept amendments side by side, each with the figures of its own comparison.
//!
//! A wait or a share covers the requests that an amendment affects. So one comparison of all
//! amendments would give each other figures than its own slide has, and no verdicts.

use folkmoot_analysis::report::form::{FormCell, FormLine};
use folkmoot_base::format::distinct;

const NO_FIGURE: &str = "\u{2013}";

const WAIT_OF_EACH: &str = "Time to decide the requests that each affects";

/// Joins the lines of each amendment, which have a cell for the present rules and one for the
/// amendment, into lines with a cell for the present rules and for every amendment.
pub(super) fn joined(by_amendment: &[Vec<FormLine>]) -> Vec<FormLine> {
    let mut kinds: Vec<&FormLine> = Vec::new();
    for line in by_amendment.iter().flatten() {
        if !kinds.iter().any(|known| is_same_measure(known, line)) {
            let behind = kinds.iter().rposition(|known| known.id == line.id);
            kinds.insert(behind.map_or(kinds.len(), |at| at + 1), line);
        }
    }

    let join = |kind: &FormLine| {
        let own =
            by_amendment.iter().map(|lines| lines.iter().find(|it| is_same_measure(it, kind)));
        joined_line(kind, &own.collect::<Vec<_>>())
    };
    kinds.into_iter().map(join).collect()
}

fn is_same_measure(one: &FormLine, other: &FormLine) -> bool {
    one.id == other.id && one.side_name == other.side_name
}

/// Joins one measure. `own` has each amendment's line; `None` if its comparison lacks the measure.
/// If the present figure depends on the amendment, each cell's note gives its own.
fn joined_line(first: &FormLine, own: &[Option<&FormLine>]) -> FormLine {
    let no_figure = || FormCell { text: NO_FIGURE.to_owned(), ..FormCell::default() };
    let lines = || own.iter().flatten();
    let has_one_present = distinct(lines().map(|line| &line.cells[0].text)).len() == 1;

    let mut cells = vec![if has_one_present { first.cells[0].clone() } else { no_figure() }];
    for line in own {
        let mut cell = line.map_or_else(no_figure, |line| line.cells[1].clone());
        if let Some(line) = line.filter(|_| !has_one_present) {
            cell.note = format!("(now {})", line.cells[0].text);
        }
        cells.push(cell);
    }

    let differs = lines().any(|line| line.differs);
    let mut joined =
        FormLine { cells, differs, has_figures_in_notes: !has_one_present, ..first.clone() };
    if first.id == "mean_wait" {
        let longest = joined.cells.iter().filter_map(|cell| cell.value).fold(1.0, f64::max);
        for cell in &mut joined.cells {
            cell.bar = cell.value.map(|days| days / longest);
        }

        if !has_one_present || lines().any(|line| line.whole_label() != first.whole_label()) {
            joined = FormLine { label: WAIT_OF_EACH.to_owned(), about: Vec::new(), ..joined };
            joined.grid_label.clear();
        }
    }
    joined
}
