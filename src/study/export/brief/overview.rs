//! The middle of the brief: the table of who decides what, the bars of voting power, and the
//! findings.

use super::context::Context;
use super::finding_tables::{FindingTable, finding_tables};
use super::thefts::Thefts;
use crate::comparison::authority::{Authority, Bar, ShownTable, side_name};
use folkmoot_base::format::{distinct, list, whole_percent};
use folkmoot_base::text::{capital, counted};
use serde::Serialize;

const MAX_BODY_LINES: usize = 8;
const MAX_DIFFERENCES: usize = 4;
/// Vetoes over less are not mentioned, and no more of them are named.
const MIN_VETO_SHARE: f64 = 0.5;
const MAX_VETOES: usize = 2;

/// What stands between the lead and the small print.
#[derive(Default, Serialize)]
pub struct Overview {
    /// What the tables call each rule set, and its author's description, which may be empty.
    pub sides: Vec<[String; 2]>,
    /// Who decides what.
    pub table: ShownTable,
    /// What the bars are about.
    pub say_heading: String,
    /// The names of the segments of the bars.
    pub seats: Vec<String>,
    /// Who pays, and who decides under each rule set.
    pub bars: Vec<Bar>,
    /// What voting power is, and who can stop requests alone.
    pub say_note: String,
    /// The rows of all `tables`, each with its attack as its note.
    pub findings: Vec<ListedFinding>,
    /// What dishonest members and a stranger can take; empty if that was not tried.
    pub thefts: Vec<ListedFinding>,
    /// What that rests on.
    pub theft_note: String,
    /// The findings with nobody dishonest, and under attack.
    #[serde(skip)]
    pub(super) tables: Vec<FindingTable>,
}

/// A row of a table of findings.
#[derive(Clone, Serialize)]
pub struct ListedFinding {
    /// What differs.
    pub label: String,
    /// The attack on which it rests, or the base of an index; may be empty.
    pub note: String,
    /// Its level under the first rule set.
    pub now: String,
    /// For each other rule set, its level and what the difference is worth.
    pub others: Vec<[String; 2]>,
}

pub(crate) fn overview(context: &Context) -> Overview {
    let authority = &context.authority;
    let side = |set: usize| {
        [capital(&side_name(set, context.sets().len())), context.scenarios[set].summary.clone()]
    };
    let tables = finding_tables(context);

    Overview {
        sides: context.sets().map(side).collect(),
        table: table(context),
        say_heading: format!("Who has the voting power over {}", authority.scope_in_words()),
        seats: authority.say.iter().map(|segment| capital(&segment.name)).collect(),
        bars: authority.bars(),
        say_note: describe_say(context),
        findings: tables.iter().flat_map(FindingTable::rows_with_attack).collect(),
        tables,
        thefts: context.thefts.as_ref().map(Thefts::rows).unwrap_or_default(),
        theft_note: context.thefts.as_ref().map(Thefts::note).unwrap_or_default(),
    }
}

fn table(context: &Context) -> ShownTable {
    // With more rule sets, a changed row takes more lines.
    let max_rows =
        if context.sets().len() > 2 { Authority::MAX_ROWS / 2 } else { Authority::MAX_ROWS };
    let mut table = context.authority.shown(max_rows);
    table.bodies.truncate(MAX_BODY_LINES);

    if table.differences.len() > MAX_DIFFERENCES {
        let n_more = table.differences.split_off(MAX_DIFFERENCES - 1).len();
        let more = counted(n_more as u32, "more difference");
        table
            .differences
            .push(format!("And {more}, which \u{201c}folkmoot explain\u{201d} lists."));
    }
    table
}

/// Says what voting power is, and who can stop most of the requests alone.
fn describe_say(context: &Context) -> String {
    let segments = &context.authority.say;
    if segments.is_empty() {
        return "Voting power was not measured: none of these requests is expected to pass."
            .to_owned();
    }

    let vetoes = |set: usize| -> Vec<String> {
        let clauses = segments.iter().filter_map(|segment| {
            let share = segment.veto_share[set].filter(|share| *share >= MIN_VETO_SHARE)?;
            let one_of = if segment.members[set] > 1.5 { "one of " } else { "" };
            Some(format!("{one_of}the {} can stop {} of them", segment.name, whole_percent(share)))
        });
        clauses.take(MAX_VETOES).collect()
    };
    let all: Vec<Vec<String>> = context.sets().map(vetoes).collect();
    let is_common = distinct(&all).len() == 1;

    let mut text =
        "Voting power follows from the rules; requests are weighted by amount, if they ask for money."
            .to_owned();
    for (set, clauses) in all.iter().enumerate().take(if is_common { 1 } else { all.len() }) {
        let side = if is_common {
            String::new()
        } else {
            format!(" {}:", capital(&side_name(set, all.len())))
        };
        if !clauses.is_empty() {
            text += &format!("{side} Acting alone, {}.", list(clauses));
        }
    }
    text
}
