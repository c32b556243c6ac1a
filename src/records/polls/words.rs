//! The rule of a record in words: that of its decisions, and the terms of its polls.

use super::{own_method, terms_under};
use crate::record::{Proposal, Record};
use crate::rule::Rules;
use folkmoot_base::format::distinct;
use folkmoot_base::text::capital;

/// The most distinct terms of polls that the description of a rule spells out.
const MAX_DESCRIBED: usize = 3;

/// Describes, line by line, only those parts of a rule that bear on the record.
pub(crate) fn describe_rule(rules: &Rules, record: &Record) -> String {
    rule_lines(rules, record).join("\n")
}

/// Describes a rule in one line, without the rules of single kinds and of polls.
pub(crate) fn describe_rule_briefly(rules: &Rules, record: &Record) -> String {
    let first = rule_lines(rules, record).into_iter().next().unwrap_or_default();
    if has_decisions(record) && !rules.describe_kinds(record.is_weighted()).is_empty() {
        return format!("{first} Some kinds of decision differ.");
    }
    first
}

fn countable(record: &Record) -> impl Iterator<Item = &Proposal> {
    record.proposals.iter().filter(|it| it.unsupported.is_none())
}

/// Returns whether the rule for yes and no bears on a record: not if it has polls alone.
fn has_decisions(record: &Record) -> bool {
    countable(record).next().is_none() || countable(record).any(|it| !it.is_poll)
}

fn rule_lines(rules: &Rules, record: &Record) -> Vec<String> {
    let is_weighted = record.is_weighted();
    let mut lines = Vec::new();
    if has_decisions(record) {
        lines.push(rules.describe_general(is_weighted));
        lines.extend(rules.describe_kinds(is_weighted));
    } else {
        lines.push(rules.describe_weights(is_weighted).trim_start().to_owned());
    }
    lines.retain(|line| !line.is_empty());

    let polls = countable(record).filter(|it| it.is_poll);
    let terms = distinct(polls.map(|poll| describe_terms(poll, rules)));
    let has_more = terms.len() > MAX_DESCRIBED;
    lines.extend(terms.into_iter().take(MAX_DESCRIBED));
    if has_more {
        lines.push(format!("Other polls have other terms, which {} lists.", Record::MANIFEST));
    }
    lines
}

fn describe_terms(poll: &Proposal, rules: &Rules) -> String {
    let terms = terms_under(poll, rules.of_kind(&poll.kind).0);
    let method = terms.method.unwrap_or_else(|| own_method(poll));
    let (polls, count) = method.description();
    let key = toml::Value::try_from(method).expect("a method is a word");
    let details = [
        terms
            .seats
            .filter(|seats| *seats > 1 || terms.budget.is_some())
            .map(|seats| format!(" At most {seats} can win.")),
        terms.budget.map(|budget| format!(" The budget is {budget}.")),
        terms.min_score.map(|least| format!(" An option needs a score of {least}.")),
    ];
    let details: String = details.into_iter().flatten().collect();
    format!("{} {count} (`method = {key}`).{details}", capital(polls))
}
