//! The table of who decides what, voting power and the findings, for programs.

use super::finding_tables::all_rows;
use super::thefts::Thefts;
use crate::brief::page::context::Context;
use crate::power_balance::authority_text::{Bar, ShownTable, side_name};
use folkmoot_base::text::capital;
use serde::Serialize;

/// The tables of a brief that appear only in its JSON, apart from the thefts.
#[derive(Default, Serialize)]
pub struct Overview {
    /// What the tables call each rule set, and its author's description, which may be empty.
    pub sides: Vec<[String; 2]>,
    /// Who decides what.
    pub table: ShownTable,
    /// The heading of the bars of voting power, which names the requests in scope.
    pub say_heading: String,
    /// The names of the segments of the bars.
    pub seats: Vec<String>,
    /// Who pays, and who decides under each rule set.
    pub bars: Vec<Bar>,
    /// A note that explains voting power, or why it was not measured.
    pub say_note: String,
    /// The findings of `compare --json`, each with its attack as its note.
    pub findings: Vec<ListedFinding>,
    /// What dishonest members and a stranger can take; empty if that was not tried.
    pub thefts: Vec<ListedFinding>,
    /// The assumptions and limits of the figures in `thefts`.
    pub theft_note: String,
}

/// A row of a table of findings.
#[derive(Clone, Serialize)]
pub struct ListedFinding {
    /// The name of the quantity that is compared.
    pub label: String,
    /// The attack on which the finding rests, or the base of an index; may be empty.
    pub note: String,
    /// The quantity's level under the first rule set.
    pub now: String,
    /// For each other rule set, the level and the verdict on the difference.
    pub others: Vec<[String; 2]>,
}

pub(crate) fn overview(context: &Context) -> Overview {
    let authority = &context.authority;
    let side = |set: usize| {
        [capital(&side_name(set, context.sets().len())), context.scenarios[set].summary.clone()]
    };
    let rights = &context.compared.stated.rights;
    let voting_power = rights.voting_power.clone().or_by_seat(authority);
    let say_note = if voting_power.holders.is_empty() {
        "Voting power was not measured: none of these requests is expected to pass."
    } else {
        "Voting power follows from the rules; requests are weighted by amount, if they ask for money."
    };

    Overview {
        sides: context.sets().map(side).collect(),
        table: authority.shown(usize::MAX),
        say_heading: format!("Who has the voting power over {}", authority.scope_in_words()),
        seats: voting_power.holders.iter().map(|holder| capital(&holder.name)).collect(),
        bars: voting_power.bars(),
        say_note: say_note.to_owned(),
        findings: all_rows(context),
        thefts: context.thefts.as_ref().map(Thefts::rows).unwrap_or_default(),
        theft_note: context.thefts.as_ref().map(Thefts::note).unwrap_or_default(),
    }
}
