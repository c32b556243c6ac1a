//! Fits the brief on one sheet of A4. The page has no script that could measure it, so its height is
//! estimated from its text, with the sizes of `brief.css` in pixels.

use super::{Handout, ListedFinding};
use crate::comparison::authority::ShownTable;

/// A sheet is 1 123 high. The rest allows for errors of the estimate.
const MAX_HEIGHT: f64 = 1_085.0;
const WIDTH: f64 = 688.0;

/// The scales of the type, down to the smallest that is still easy to read.
const SCALES: [f64; 6] = [1.0, 0.96, 0.92, 0.88, 0.84, 0.8];

/// The size of a type, and the height of its lines.
#[derive(Clone, Copy)]
struct Type {
    size: f64,
    leading: f64,
}

const TITLE: Type = Type { size: 24.0, leading: 26.0 };
const LEAD: Type = Type { size: 14.7, leading: 21.0 };
const BODY: Type = Type { size: 12.7, leading: 18.0 };
const STEPS: Type = Type { size: 13.0, leading: 20.0 };
const SMALL: Type = Type { size: 11.0, leading: 15.0 };

/// The mean width of a letter, in sizes of its type, with the space that is lost at the ends of lines.
const LETTER_WIDTH: f64 = 0.52;

/// The margin and the date; a rule and its heading; the headings of columns.
const TOP_HEIGHT: f64 = 60.0;
const SECTION_HEIGHT: f64 = 42.0;
const HEADINGS_HEIGHT: f64 = 24.0;

/// What the names of rows and sides take from the steps, and each column of figures.
const LABELS_WIDTH: f64 = 185.0;
const FIGURE_WIDTH: f64 = 54.0;
/// The share of a table of findings that its labels take.
const LABEL_SHARE: f64 = 0.44;

impl Type {
    /// Returns the height of some texts as one paragraph of a width.
    fn height(self, texts: &[&String], width: f64) -> f64 {
        let n_letters: usize = texts.iter().map(|text| text.chars().count()).sum();
        (n_letters as f64 * LETTER_WIDTH * self.size / width).ceil() * self.leading
    }
}

/// Returns the largest scale at which the page fits, or else the smallest.
pub(super) fn scale(page: &Handout) -> f64 {
    SCALES.into_iter().find(|scale| fits(page, *scale)).unwrap_or(SCALES[SCALES.len() - 1])
}

pub(super) fn fits(page: &Handout, scale: f64) -> bool {
    height(page, WIDTH / scale) * scale <= MAX_HEIGHT
}

fn height(page: &Handout, width: f64) -> f64 {
    let overview = &page.overview;
    let mut sum = TOP_HEIGHT + TITLE.height(&[&page.finding], width);
    sum += LEAD.height(&[&page.price, &page.choice], width);

    for (set, [side, summary]) in page.sets.iter().zip(&overview.sides) {
        sum += BODY.height(&[side, &set.name, summary, &set.own], width);
    }
    sum += height_of_ways(&overview.table, width);

    sum += SECTION_HEIGHT + SMALL.height(&[&overview.power.note], width);
    let column = width * (1.0 - LABEL_SHARE) / page.sets.len() as f64;
    for line in &overview.power.lines {
        let notes = line.notes.iter().map(|note| BODY.leading + SMALL.height(&[note], column));
        sum += 1.0 + notes.fold(BODY.height(&[&line.label], width * LABEL_SHARE), f64::max);
    }

    for table in &overview.tables {
        sum += height_of_findings(&table.rows, &table.note, width);
    }
    if !overview.thefts.is_empty() {
        sum += height_of_findings(&overview.thefts, &overview.theft_note, width);
    }

    sum += SECTION_HEIGHT + BODY.height(&[&page.sure, &page.common], width);
    // The habits may be added later.
    sum += BODY.height(&[&page.habits], width).max(2.0 * BODY.leading);
    sum += BODY.height(&[&page.find_out_first], width);
    sum + SMALL.height(&[&page.legend, &page.note, &page.again], width)
}

fn height_of_ways(table: &ShownTable, width: f64) -> f64 {
    let room = width - LABELS_WIDTH - FIGURE_WIDTH * table.headings.len() as f64;

    let mut sum = SECTION_HEIGHT + HEADINGS_HEIGHT + SMALL.height(&[&table.note], width);
    for row in &table.rows {
        let mut ways = 0.0;
        for line in &row.lines {
            let steps: Vec<&String> = line.cells.iter().map(|cell| &cell.text).collect();
            ways += 4.5 + STEPS.height(&steps, room);
        }
        sum += ways.max(4.0 + BODY.leading + SMALL.height(&[&row.costs], width));
    }

    for body in &table.bodies {
        let parts: Vec<&String> =
            body.parts.iter().map(|part| &part.text).chain([&body.name]).collect();
        sum += SMALL.height(&parts, width);
    }
    sum + table.differences.iter().map(|line| 6.0 + BODY.height(&[line], width)).sum::<f64>()
}

fn height_of_findings(rows: &[ListedFinding], note: &String, width: f64) -> f64 {
    let mut sum = SECTION_HEIGHT + SMALL.height(&[note], width);
    for row in rows {
        // The column of the present rules is narrower than the others.
        let column = width * (1.0 - LABEL_SHARE) / (row.others.len() as f64 + 0.6);
        let cells = row.others.iter().map(|[level, worth]| BODY.height(&[level, worth], column));
        sum +=
            1.0 + cells.fold(BODY.height(&[&row.label, &row.note], width * LABEL_SHARE), f64::max);
    }
    sum
}
