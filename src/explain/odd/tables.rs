//! The tables of the ODD description: every parameter with its value, meaning and source.

use crate::markdown::{code_span, literal};
use folkmoot_base::text::visible;
use folkmoot_engine::scenario::{Basis, MECHANISMS, Scenario, SourcedValue, Term};

/// Renders a Markdown table with the column headings `head`.
pub(crate) fn table(head: &[&str], rows: impl Iterator<Item = Vec<String>>) -> String {
    let row = |cells: Vec<String>| {
        format!(
            "| {} |\n",
            cells
                .iter()
                .map(|cell| visible(cell).replace('|', "\\|"))
                .collect::<Vec<_>>()
                .join(" | ")
        )
    };
    format!(
        "| {} |\n|{}\n{}",
        head.join(" | "),
        "---|".repeat(head.len()),
        rows.map(row).collect::<String>()
    )
}

/// Renders the table of the decision rules that the scenario uses, with their definitions.
pub(crate) fn mechanisms(scenario: &Scenario) -> String {
    let kinds = || scenario.all_versions().flat_map(|(.., rules)| &rules.kinds);
    let is_used = |key: &&&str| {
        kinds().flat_map(|kind| &kind.route).any(|stage| stage.mechanism.key() == **key)
    };
    let terms = MECHANISMS
        .iter()
        .filter(is_used)
        .filter_map(|key| Term::at(&format!("decisions.*.route.*.{key}")));
    table(
        &["rule", "definition"],
        terms.map(|term| vec![format!("`{}`", term.name), term.details.clone()]),
    )
}

/// Renders the table of parameters. It has a row for each key and source, with the key's values,
/// its meaning, and the meaning of the chosen options.
pub(crate) fn parameters(stipulations: &[SourcedValue]) -> String {
    let row = |alike: Vec<&SourcedValue>| {
        let SourcedValue { term, warrant, evidence, .. } = alike[0];
        let is_chosen = |option: &&Term| {
            alike.iter().any(|stipulation| {
                stipulation.value.split([' ', '"']).any(|word| word == option.name)
            })
        };
        let chosen = term.options.iter().filter(|_| !term.is_random()).filter(is_chosen);
        let chosen: String =
            chosen.map(|option| format!(" `{}`: {}", option.name, option.meaning)).collect();

        let warrant = match warrant {
            Basis::Author => "scenario",
            Basis::Convention => "default",
            Basis::Assumption => "default, assumed",
            Basis::Literature => "default, from the literature",
        };
        let source =
            if evidence.is_empty() { warrant.to_owned() } else { format!("{warrant}: {evidence}") };

        vec![
            code_span(SourcedValue::key(&alike)),
            SourcedValue::format_values_with(&alike, stipulations, code_span, literal),
            format!("{}{chosen}", term.meaning),
            source,
        ]
    };

    let rows = SourcedValue::by_key(stipulations.iter().filter(|stipulation| stipulation.applies))
        .into_iter()
        .map(row);
    "The source `scenario` means that the author set it, on evidence that is the author's to give.\n`assumed` means that no source \
     measures it. Parameters with nothing to act on are left out.\n\n"
        .to_owned()
        + &table(&["parameter", "value", "meaning", "source"], rows)
}
