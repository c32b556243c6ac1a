//! A snapshot of how reports treat every metric: its words, its threshold and its rule of credit.

use super::credit::criterion_like;
use folkmoot_base::format::distinct;
use folkmoot_engine::metrics::Columns;
use folkmoot_engine::metrics::report_scope::ScopeMetric;
use folkmoot_engine::scenario::{PRESETS, Scenario};
use folkmoot_runs::quantity::criterion::Criterion;
use folkmoot_runs::quantity::{Quantity, Threshold, headline_metrics};

const PAID_IN: f64 = 1_000.0;

fn describe(id: &str, scenario: &Scenario) -> String {
    let Quantity { article, label, note, theme, role, is_more_better, unit, .. } =
        Quantity::of(id, scenario);
    let threshold = Threshold::of(id, unit, PAID_IN);
    let credit = criterion_like(id);
    format!(
        "{id} | {article}{label} | {note} | {theme:?} {role:?} | {is_more_better:?} | {threshold:?} | {credit:?}\n"
    )
}

#[test]
fn every_metric_keeps_its_words_its_threshold_and_its_rule_of_credit() {
    let mut lines = Vec::new();
    for preset in PRESETS.iter().filter(|it| ["partnership", "token_vote"].contains(&it.name)) {
        let scenario = Scenario::parse(preset.name, preset.text).expect("it is valid");
        let mut ids: Vec<String> = Columns::of(&scenario).all().map(|it| it.id.clone()).collect();
        ids.extend(ScopeMetric::FINDINGS.map(ScopeMetric::id));
        ids.extend([Criterion::Failed.id(), "column_of_another_program"].map(str::to_owned));

        lines.extend(ids.iter().map(|id| describe(id, &scenario)));
        lines.push(format!("first screen: {}\n", headline_metrics(&[&scenario]).join(" ")));
    }
    for criterion in Criterion::EVERY {
        lines.push(format!("{criterion:?}: {}\n", criterion.threshold(PAID_IN)));
    }

    expect_test::expect_file!["metric_snapshot.txt"].assert_eq(&distinct(lines).concat());
}
