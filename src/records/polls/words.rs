//! The rule of a record in words: that of its decisions, and the terms of its polls.

use super::{own_method, terms_under};
use crate::record::{Proposal, Record};
use crate::rule::Rules;
use folkmoot_base::format::distinct;
use folkmoot_base::text::capital;

/// Different terms of polls that are spelt out.
const MAX_DESCRIBED: usize = 3;

/// Describes, line by line, only those parts of a rule that bear on the record.
pub(crate) fn describe_rule(rules: &Rules, record: &Record) -> String {
    let countable = || record.proposals.iter().filter(|it| it.unsupported.is_none());
    let polls = countable().filter(|it| it.is_poll);
    let mut lines = distinct(polls.map(|poll| describe_terms(poll, rules)));
    if lines.len() > MAX_DESCRIBED {
        lines.truncate(MAX_DESCRIBED);
        lines.push(format!("Other polls have other terms, which {} lists.", Record::MANIFEST));
    }
    let general = if lines.is_empty() || countable().any(|it| !it.is_poll) {
        rules.describe(record.is_weighted())
    } else {
        rules.describe_weights(record.is_weighted())
    };
    lines.insert(0, general);
    lines.join("\n").trim_start().to_owned()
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
