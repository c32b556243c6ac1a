//! Lists a scenario's default values for `explain`: briefly below the rules, or each with its
//! meaning and evidence.

use super::layout::hanging;
use crate::cli::number_format::{distinct, prefixed};
use folkmoot_base::format::count_with;
use folkmoot_engine::scenario::{Basis, SourcedValue};

/// Returns the defaults that apply to this scenario.
fn applicable_defaults(all: &[SourcedValue]) -> impl Iterator<Item = &SourcedValue> {
    all.iter().filter(|one| one.applies && one.warrant != Basis::Author)
}

/// Adds the unit to each bare number in a list of rates: `1 (treasurer)` becomes
/// `1 per day (treasurer)`.
fn with_daily_unit(values: &str) -> String {
    let with_unit = |entry: &str| {
        let (value, owners) = entry.split_at(entry.find(" (").unwrap_or(entry.len()));
        if value.parse::<f64>().is_ok() {
            format!("{value} per day{owners}")
        } else {
            entry.to_owned()
        }
    };
    values.split("; ").map(with_unit).collect::<Vec<String>>().join("; ")
}

/// Lists the defaults that a member could verify or that have evidence, and counts the rest.
pub(crate) fn render_summary(all: &[SourcedValue]) -> String {
    let keys = SourcedValue::by_key(
        applicable_defaults(all).filter(|one| one.warrant != Basis::Convention),
    );
    let is_known = |one: &SourcedValue| {
        ["attention", "context", "judging"].contains(&one.term.name.as_str())
            || one.path.starts_with("exit.")
    };
    let (listed, others): (Vec<_>, Vec<_>) =
        keys.iter().partition(|group| is_known(group[0]) || !group[0].evidence.is_empty());

    let line = |group: &&Vec<&SourcedValue>| {
        let SourcedValue { meaning, evidence, warrant, .. } = group[0];
        // Later sentences say how it is written.
        let end = [". ", "? "].into_iter().filter_map(|stop| meaning.find(stop)).min();
        let gist = end.map_or(*meaning, |end| &meaning[..=end]);
        let taken = if *warrant == Basis::Assumption { "Assumed" } else { "Default" };
        let values = SourcedValue::values(group, all)
            .replace(['`', '"'], "")
            .replace('_', " ")
            .replace('%', " %");
        let values =
            if group[0].path.ends_with(".attention") { with_daily_unit(&values) } else { values };
        let option =
            group[0].term.options.iter().find(|option| option.name.replace('_', " ") == values);
        let values =
            option.map_or(values, |option| option.meaning.trim_end_matches('.').to_owned());
        hanging(
            "  - ",
            &format!(
                "{gist} {taken}: {values}.{} [{}]",
                prefixed(" Evidence: ", evidence),
                SourcedValue::key(group)
            ),
        )
    };

    let tables =
        distinct(others.iter().filter_map(|group| group[0].path.split('.').next())).join(", ");
    let rest = format!(
        "{} assumed without any source{}.",
        count_with(others.len(), "more is", "more are"),
        prefixed(", under ", &tables)
    );
    let rest = hanging(
        "  ",
        &format!(
            "{rest} `--defaults` explains each, and `folkmoot sensitivity` shows which of them matter."
        ),
    );
    format!(
        "\nDefaults that the scenario relies on\n{}{rest}",
        listed.iter().map(line).collect::<String>()
    )
}

/// Lists every applicable default, grouped by its source.
pub(crate) fn render_all(all: &[SourcedValue]) -> String {
    let headings = [
        (Basis::Assumption, "Defaults that are assumptions: no source measures these"),
        (Basis::Literature, "Defaults taken from published figures"),
        (Basis::Convention, "Defaults set by convention"),
    ];

    let entry = |group: &Vec<&SourcedValue>| {
        let SourcedValue { meaning, evidence, .. } = group[0];
        let assignment = format!(
            "{} = {}",
            SourcedValue::key(group),
            SourcedValue::values(group, all).replace('`', "")
        );
        hanging("  - ", &assignment)
            + &hanging("      ", &format!("{meaning}{}", prefixed(" Evidence: ", evidence)))
    };

    let part = |(warrant, heading): (Basis, &str)| {
        let entries: String =
            SourcedValue::by_key(applicable_defaults(all).filter(|one| one.warrant == warrant))
                .iter()
                .map(entry)
                .collect();
        prefixed(&format!("\n{heading}\n"), &entries)
    };
    headings.map(part).concat().trim_start().to_owned()
}
