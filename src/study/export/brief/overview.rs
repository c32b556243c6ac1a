//! The middle of the brief: the table of who decides what, the power balance, and the
//! findings.

use super::context::Context;
use super::finding_tables::{FindingTable, all_rows, finding_tables};
use super::thefts::Thefts;
use crate::comparison::authority::{Authority, Bar, ShownTable, side_name};
use crate::rights::PowerBlock;
use folkmoot_base::text::{capital, counted};
use serde::Serialize;

const MAX_BODY_LINES: usize = 8;
const MAX_DIFFERENCES: usize = 4;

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
    /// What voting power is.
    pub say_note: String,
    /// The rows of all `tables` and then the findings that the page omits, each with its attack as its note.
    pub findings: Vec<ListedFinding>,
    /// What dishonest members and a stranger can take; empty if that was not tried.
    pub thefts: Vec<ListedFinding>,
    /// What that rests on.
    pub theft_note: String,
    /// The findings with nobody dishonest, and under attack.
    #[serde(skip)]
    pub(super) tables: Vec<FindingTable>,
    /// What the page shows of power, in place of the bars.
    #[serde(skip)]
    pub(super) power: PowerBlock,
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
    let rights = &context.compared.stated.rights;
    let voting_power = rights.voting_power.clone().or_by_seat(authority);
    let say_note = if voting_power.holders.is_empty() {
        "Voting power was not measured: none of these requests is expected to pass."
    } else {
        "Voting power follows from the rules; requests are weighted by amount, if they ask for money."
    };

    Overview {
        power: rights.block(&context.sets().collect::<Vec<usize>>()),
        sides: context.sets().map(side).collect(),
        table: table(context, Authority::MAX_ROWS),
        say_heading: format!("Who has the voting power over {}", authority.scope_in_words()),
        seats: voting_power.holders.iter().map(|holder| capital(&holder.name)).collect(),
        bars: voting_power.bars(),
        say_note: say_note.to_owned(),
        findings: all_rows(&tables),
        tables,
        thefts: context.thefts.as_ref().map(Thefts::rows).unwrap_or_default(),
        theft_note: context.thefts.as_ref().map(Thefts::note).unwrap_or_default(),
    }
}

pub(super) fn table(context: &Context, max_rows: usize) -> ShownTable {
    let mut table = context.authority.shown(max_rows);
    table.bodies.truncate(MAX_BODY_LINES);

    if table.differences.len() > MAX_DIFFERENCES {
        let n_more = table.differences.split_off(MAX_DIFFERENCES - 1).len();
        let more = counted(n_more as u32, "more difference");
        table.differences.push(format!("And {more}, for which this page has no room."));
    }
    table
}
