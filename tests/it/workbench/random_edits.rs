//! Random edits of the two tables, and the organisations on which the laws of edits are tried.

use super::map::session_of;
use super::tables::{Page, WORKSHOP, list};
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use serde_json::{Value, json};

const VALUES: [(&str, &[&str]); 6] = [
    ("people", &["6", "9", "40"]),
    ("pays", &["5 000 once", "10 a month", "9 000 once and 30 a year"]),
    ("decides", &["every 2 months", "ballot of 14 days", "on any day", "in May and when called"]),
    ("quorum", &["2", "30 %", ""]),
    ("take_part", &["about 50 %", "70 %"]),
    ("may_approve", &["900 a request", ""]),
];
const WORDS: [&str; 5] = ["", "two sign", "majority", "all agree", "two can object within 3 days"];

const BYLAWS: [&str; 3] =
    [WORKSHOP, include_str!("bylaws/residents.tsv"), include_str!("bylaws/makerspace.tsv")];

/// The default partnership, and three sets of bylaws.
pub(super) const N_ORGANISATIONS: u64 = 4;

/// Returns the tables of an organisation, and the random numbers of a sequence of edits.
pub(super) fn start(seed: u64) -> (Page, ChaCha8Rng) {
    println!("seed {seed}");
    let page = match BYLAWS.get((seed % N_ORGANISATIONS) as usize) {
        Some(tables) if (seed + seed / N_ORGANISATIONS).is_multiple_of(2) => Page::pasted(tables),
        Some(tables) => Page::opened(tables),
        None => Page::of(session_of("")),
    };
    (page, ChaCha8Rng::seed_from_u64(seed))
}

pub(super) fn text(value: &Value) -> String {
    value.as_str().expect("it is a text").to_owned()
}

pub(super) fn pick(rows: &Value, random: &mut ChaCha8Rng) -> Value {
    list(rows).choose(random).expect("there is a row").clone()
}

/// An edit of one cell, which may be refused.
pub(super) struct CellEdit {
    /// The path of the row.
    pub row: String,
    /// The heading of the column. That of a body has the range of costs too.
    pub heading: String,
    pub edit: Value,
}

impl CellEdit {
    pub(super) fn drawn(tables: &Value, random: &mut ChaCha8Rng) -> CellEdit {
        let (row, heading, mut edit) = if random.random_bool(0.5) {
            let row = pick(&tables["people"], random);
            let (field, values) = VALUES.choose(random).expect("there are fields");
            let own = list(&row["values"]).into_iter().find(|it| it["field"] == *field);
            let heading = text(&own.expect("the row has it")["heading"]).to_lowercase();
            let edit = json!({ "edit": "set_row", "field": field, "value": values.choose(random) });
            (row, heading, edit)
        } else {
            let row = pick(&tables["decisions"], random);
            let column = text(&pick(&row["cells"], random)["column"]);
            let value = WORDS.choose(random);
            let heading = format!("{column} above {}", row["above"]);
            (row, heading, json!({ "edit": "set_cell", "column": column, "value": value }))
        };

        edit["row"] = row["path"].clone();
        edit["above"] = row["above"].clone();
        CellEdit { row: text(&row["path"]), heading, edit }
    }
}

/// Types two to six cells, none of them twice, and returns the edits that changed the tables.
pub(super) fn type_cells(page: &mut Page, random: &mut ChaCha8Rng) -> Vec<Value> {
    let n_edits = random.random_range(2..=6);
    let mut places = Vec::new();
    let mut edits = Vec::new();
    while edits.len() < n_edits {
        let before = page.tables();
        let CellEdit { row, heading, edit } = CellEdit::drawn(&before, random);
        let place = [row, heading];
        if !places.contains(&place) && page.edit(edit.clone()).is_ok() && page.tables() != before {
            places.push(place);
            edits.push(edit);
        }
    }
    edits
}
