//! The middle of the brief: the table of who decides what, the bars of the say, and the short list of
//! gains and prices.

use super::context::Context;
use super::control_costs;
use super::thefts::Thefts;
use crate::comparison::authority::{Authority, Bar, ShownTable, side_name};
use crate::comparison::finding::{Finding, Role, Scale};
use crate::experiment::brief::Criterion;
use folkmoot_base::format::{distinct, list, whole_percent};
use folkmoot_base::text::{capital, counted};
use serde::Serialize;

/// The gain and the price of the lead, and up to three more of each.
const MAX_PER_SIDE: usize = 4;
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
    /// What the say is, and who can stop requests alone.
    pub say_note: String,
    /// The largest gains, and then the largest prices.
    pub findings: Vec<ListedFinding>,
    /// What dishonest members and a stranger can take; empty if that was not tried.
    pub thefts: Vec<ListedFinding>,
    /// What that rests on.
    pub theft_note: String,
}

/// A gain or a price.
#[derive(Serialize)]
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
    Overview {
        sides: context.sets().map(side).collect(),
        table: table(context),
        say_heading: format!("Who has the say over {}", authority.scope_in_words()),
        seats: authority.say.iter().map(|segment| capital(&segment.name)).collect(),
        bars: authority.bars(),
        say_note: describe_say(context),
        findings: listed_findings(context),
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

/// Says what the say is, and who can stop most of the requests alone.
fn describe_say(context: &Context) -> String {
    let segments = &context.authority.say;
    if segments.is_empty() {
        return "The say was not measured: none of these requests is expected to pass.".to_owned();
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
        "The say is formal voting power; requests count by their money, if they ask for any."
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

/// Returns the findings of a rule set against the first, with the costs of its controls.
fn findings_of(context: &Context, set: usize) -> Vec<Finding> {
    let findings = context.findings([0, set]);
    let shown = findings.iter().filter(|it| it.quantity.role == Role::Headline).cloned();
    let mut all: Vec<Finding> = shown.chain(control_costs::findings(context, [0, set])).collect();

    // Missed quorums decide only where they stop a body, but explain a wait long before.
    if findings.get(Criterion::Quorum.id()).is_none() {
        all.extend(context.finding(Criterion::Quorum, [0, set]));
    }
    all
}

/// A lead without credit is no gain, but a risk that rises is still a price.
fn side_of(finding: &Finding) -> Option<bool> {
    let is_gain = finding.is_gain()?;
    (finding.counts() && (!is_gain || finding.no_credit.is_none())).then_some(is_gain)
}

fn listed_findings(context: &Context) -> Vec<ListedFinding> {
    let by_set: Vec<Vec<Finding>> =
        context.sets().skip(1).map(|set| findings_of(context, set)).collect();
    let all = || by_set.iter().flatten();

    let mut chosen: Vec<&Finding> = Vec::new();
    for is_gain in [true, false] {
        let mut n_listed = 0;
        for finding in all().filter(|it| side_of(it) == Some(is_gain)) {
            if n_listed < MAX_PER_SIDE
                && chosen.iter().all(|it| it.quantity.id != finding.quantity.id)
            {
                chosen.push(finding);
                n_listed += 1;
            }
        }
    }
    // What an attack takes is shown even if it does not differ.
    let is_theft = |it: &&Finding| it.quantity.id == Criterion::Taken.id();
    if context.has_attack() && !chosen.iter().any(is_theft) {
        chosen.extend(all().find(is_theft));
    }

    let row = |first: &Finding| {
        let cell = |findings: &Vec<Finding>| {
            let own = findings.iter().find(|it| it.quantity.id == first.quantity.id);
            own.map_or_else(Default::default, |it| [it.levels()[1].clone(), describe_worth(it)])
        };
        ListedFinding {
            label: capital(&first.quantity.label),
            note: describe_basis(first),
            now: first.levels()[0].clone(),
            others: by_set.iter().map(cell).collect(),
        }
    };
    chosen.into_iter().map(row).collect()
}

fn describe_basis(finding: &Finding) -> String {
    match &finding.attack {
        Some(attack) => format!("if {attack}"),
        None if finding.quantity.scale == Scale::Index && finding.base.is_some() => {
            "now = 100".to_owned()
        }
        None => String::new(),
    }
}

pub(super) fn describe_worth(finding: &Finding) -> String {
    let Some(is_gain) = side_of(finding) else { return finding.remark() };
    let side = if is_gain { "a gain" } else { "a price" };
    match (Finding { no_credit: None, ..finding.clone() }).remark() {
        remark if remark.is_empty() => side.to_owned(),
        remark => format!("{side}; {remark}"),
    }
}
