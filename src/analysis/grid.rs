//! The one shape in which screens and pages show facts: a question, and below it a line for each
//! fact. A grid of figures has a column for each rule set. A grid of sentences has one column, and
//! a line for each rule set.

use serde::Serialize;

/// The basis of all that needs no simulation.
pub const FROM_THE_RULES: &str = "from the rules";

/// The text of a cell that has no figure.
pub(crate) const DASH: &str = "\u{2013}";

/// A table with a title.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Grid {
    /// The name by which code finds the grid.
    pub id: &'static str,
    /// Empty for a part that continues the grid above it.
    pub title: String,
    /// Where the cells come from: `from the rules` or `simulated`.
    pub basis: String,
    /// The heading above the labels of the lines; may be empty.
    pub corner: String,
    /// The groups of columns, from the left.
    pub blocks: Vec<GridBlock>,
    /// The lines, from the top.
    pub lines: Vec<GridLine>,
    /// Sentences in full type above the lines.
    pub warnings: Vec<String>,
    /// Footnotes, each on a line of its own.
    pub notes: Vec<String>,
    /// Whether only `--all`, or the appendix of a page, shows the grid.
    pub is_detail: bool,
}

/// The columns of one rule set, or some that all rule sets share.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GridBlock {
    /// The index of the rule set; `None` for shared columns.
    pub set: Option<usize>,
    /// The heading that is shown.
    pub title: String,
    /// The heading of each column; it may be empty.
    pub columns: Vec<String>,
}

/// One fact.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GridLine {
    /// The id of the form's line that has the same fact, if there is one.
    pub id: String,
    /// The words at the start of the line.
    pub label: String,
    /// A cell for each column of each block; none in a heading of the lines below it.
    pub cells: Vec<GridCell>,
}

/// What a line says in one column.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GridCell {
    /// The index of the rule set; `None` in a shared column.
    pub set: Option<usize>,
    /// The steps or sentences, each on a line of its own. Most cells have one.
    pub texts: Vec<String>,
    /// Whether another rule set differs here. Pages tint such a cell.
    pub is_changed: bool,
    /// The length of a bar, from 0 to 1.
    pub bar: Option<f64>,
}

/// What a line is about, by its names in the scenario file.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Subject {
    /// A row of who decides what. The bounds of its costs are in major units.
    Row {
        /// The kind of decision.
        kind: String,
        /// The cost that the row's requests exceed, if any.
        cost_above: Option<f64>,
        /// The largest cost of the row's requests, if any.
        cost_at_most: Option<f64>,
    },
    /// A step of a route.
    Step {
        /// The kind of decision.
        kind: String,
        /// The name of the stage.
        stage: String,
    },
    /// A body.
    Body(String),
    /// A group of members.
    Group(String),
    /// A side in a dispute.
    Side(String),
    /// A clause that belongs to no row, such as `exit`.
    Clause(String),
}

impl Grid {
    pub(crate) fn new(id: &'static str, title: &str, basis: &str) -> Grid {
        Grid { id, title: title.to_owned(), basis: basis.to_owned(), ..Grid::default() }
    }

    /// Returns a grid with a single column, which has no heading.
    pub(crate) fn of_sentences(id: &'static str, title: &str, basis: &str) -> Grid {
        Grid { blocks: vec![GridBlock::shared("", &[""])], ..Grid::new(id, title, basis) }
    }

    /// Returns a grid without a title. Each of the `rows` has a label, and a text for each heading.
    pub fn of_table(
        id: &'static str,
        corner: &str,
        headings: &[&str],
        rows: &[(String, Vec<&str>)],
    ) -> Grid {
        let line = |(label, texts): &(String, Vec<&str>)| {
            GridLine::new(id, label, texts.iter().copied().map(GridCell::shared).collect())
        };
        Grid {
            corner: corner.to_owned(),
            blocks: vec![GridBlock::shared("", headings)],
            lines: rows.iter().map(line).collect(),
            ..Grid::new(id, "", "")
        }
    }

    /// Adds a line of text without a label to a grid of sentences.
    pub(crate) fn say(&mut self, id: &str, text: impl Into<String>) {
        self.lines.push(GridLine::new(id, "", vec![GridCell::shared(text)]));
    }

    /// Returns the headings of all columns, from the left.
    pub fn columns(&self) -> impl Iterator<Item = &String> {
        self.blocks.iter().flat_map(|block| &block.columns)
    }

    /// Returns whether the grid needs a line for the titles of its blocks.
    pub fn has_block_titles(&self) -> bool {
        self.blocks.iter().any(|block| !block.title.is_empty())
    }

    /// Returns whether the grid needs a line for the headings of its columns.
    pub fn has_column_headings(&self) -> bool {
        !self.corner.is_empty() || self.columns().any(|heading| !heading.is_empty())
    }

    /// Returns a grid for each rule set's block, to stand one below another. The first has the
    /// shared columns too.
    pub fn stacked(&self) -> Vec<Grid> {
        let sets: Vec<Option<usize>> =
            self.blocks.iter().map(|block| block.set).filter(Option::is_some).collect();
        if sets.len() < 2 {
            return vec![self.clone()];
        }

        let mut parts = Vec::new();
        for (at, own) in sets.iter().enumerate() {
            let is_kept = |set: Option<usize>| set == *own || set.is_none() && at == 0;
            let mut part = self.clone();
            part.blocks.retain(|block| is_kept(block.set));
            for line in &mut part.lines {
                line.cells.retain(|cell| is_kept(cell.set));
            }

            if at > 0 {
                part.title.clear();
                part.basis.clear();
                part.warnings.clear();
            }
            if at + 1 < sets.len() {
                part.notes.clear();
            }
            parts.push(part);
        }
        parts
    }
}

impl GridBlock {
    /// Returns the block of a rule set. The form gives it its title.
    pub(crate) fn of_set(set: usize, columns: Vec<String>) -> GridBlock {
        GridBlock { set: Some(set), columns, ..GridBlock::default() }
    }

    pub(crate) fn shared(title: &str, columns: &[&str]) -> GridBlock {
        let columns = columns.iter().map(|heading| (*heading).to_owned()).collect();
        GridBlock { title: title.to_owned(), columns, ..GridBlock::default() }
    }
}

impl GridLine {
    pub(crate) fn new(id: &str, label: impl Into<String>, cells: Vec<GridCell>) -> GridLine {
        GridLine { id: id.to_owned(), label: label.into(), cells }
    }
}

impl GridCell {
    pub(crate) fn shared(text: impl Into<String>) -> GridCell {
        GridCell { texts: vec![text.into()], ..GridCell::default() }
    }

    pub(crate) fn of_set(set: usize, texts: Vec<String>, is_changed: bool) -> GridCell {
        GridCell { set: Some(set), texts, is_changed, ..GridCell::default() }
    }
}
