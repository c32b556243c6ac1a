//! The report of `folkmoot compare`.

use super::json::{self, merge};
use super::{Alternative, invalid, number_format::distinct};
use folkmoot_analysis::compare::comparison::{Change, Comparison, Contrast, Pair};
use folkmoot_analysis::compare::finding::quoted;
use folkmoot_analysis::compare::view::{ComparedRuleSets, SignificanceTest, View, default_metrics};
use folkmoot_analysis::report::form::ComparisonForm;
use folkmoot_engine::metrics::{Column, Columns};
use folkmoot_explain::story::outcome_word;
use folkmoot_runs::MODEL_VERSION;
use folkmoot_runs::error::Error;
use serde::{Serialize, Serializer};
use serde_json::{Value, json};

/// The differences between rule sets that were run with common random numbers.
pub struct CompareReport<'a> {
    /// The rule sets, which all have the same seed.
    pub variants: &'a [Alternative],
    /// The number of runs of each rule set.
    pub replicates: u64,
    /// Whether the user gave that number, which then holds for the staged disputes too.
    pub has_given_replicates: bool,
    /// What [`compare`](folkmoot_analysis::compare::comparison::compare) returned for their
    /// scenarios, in the same order.
    pub comparison: Comparison,
    /// Whether the user chose the metrics; they then take the place of the headline metrics in the
    /// verdict.
    pub has_chosen_metrics: bool,
    /// The comparison of the headline metrics with nobody dishonest. `None` if there is no attack,
    /// or if the rule sets differ only in the attack.
    pub honest: Option<Comparison>,
}

/// Returns the ids of the metrics to compare, after checking that all rule sets have the `named`
/// ones.
///
/// With none named, returns the organisation-wide metrics, the waits by kind of decision, and each
/// group's voting power and benefit. Metrics of value are included only if the rule sets share a
/// currency.
///
/// # Errors
/// When a rule set lacks a named metric.
pub fn compared_metrics(variants: &[Alternative], named: &[String]) -> Result<Vec<String>, Error> {
    let scenarios: Vec<_> = variants.iter().map(|variant| &variant.scenario).collect();
    if named.is_empty() {
        return Ok(default_metrics(&scenarios));
    }

    let columns: Vec<Columns> = scenarios.into_iter().map(Columns::of).collect();
    for id in named {
        if let Some(at) =
            columns.iter().position(|columns| columns.all().all(|column| column.id != *id))
        {
            let expected = format!("a metric of `{}`", variants[at].label);
            return Err(invalid(
                "--metrics",
                &format!("`{id}`"),
                &expected,
                folkmoot_engine::metrics::missing_metric_hint(id)
                    .unwrap_or("`folkmoot metrics SCENARIO` lists them"),
            ));
        }
    }
    Ok(distinct(named.iter().cloned()))
}

/// Builds the parts of the comparison form that follow from the rules alone, without runs.
pub(crate) fn form_of_rules(variants: &[Alternative]) -> ComparisonForm {
    let sets: Vec<_> = variants.iter().map(|variant| &variant.scenario).collect();
    let names: Vec<String> = variants.iter().map(Alternative::title).collect();
    ComparisonForm::of_rules(&sets, &names)
}

impl CompareReport<'_> {
    /// Bundles the rule sets with their comparisons as stated and with nobody dishonest. All
    /// findings are derived from this bundle.
    pub(crate) fn rule_sets(&self) -> ComparedRuleSets<'_> {
        let has_chosen_metrics = self.has_chosen_metrics;
        ComparedRuleSets {
            scenarios: self.variants.iter().map(|variant| &variant.scenario).collect(),
            names: self.variants.iter().map(|variant| quoted(&variant.title())).collect(),
            n_runs: self.replicates,
            stated: &self.comparison,
            honest: self.honest.as_ref(),
            test: SignificanceTest { has_chosen_metrics, ..SignificanceTest::USUAL },
            judges_power: has_chosen_metrics,
        }
    }

    /// Returns the reader's view of the comparison between the two rule sets with these indices.
    pub(crate) fn view(&self, pair: [usize; 2]) -> View {
        self.rule_sets().view(pair)
    }

    /// Returns the metric of a contrast.
    pub(crate) fn metric(&self, contrast: &Contrast) -> &Column {
        &self.comparison.standings[contrast.metric].metric
    }

    /// Returns the unit of value of all rule sets; `None` if they have no common one.
    pub(crate) fn value_unit(&self) -> Option<f64> {
        let first = &self.variants[0].scenario;
        self.variants
            .iter()
            .all(|variant| variant.scenario.shares_value_unit_with(first))
            .then(|| first.value_unit())
    }

    /// States the unit of value, or that there is no common one.
    pub(crate) fn describe_value_unit(&self) -> String {
        match self.value_unit() {
            Some(_) => self.variants[0].scenario.describe_value_unit(),
            None => {
                "Value delivered cannot be compared: the rule sets have no common unit.".to_owned()
            }
        }
    }

    /// Iterates over the comparison with nobody dishonest, if there is one, and then the comparison
    /// of the scenarios as stated.
    pub(crate) fn comparisons(&self) -> impl Iterator<Item = &Comparison> {
        self.honest.iter().chain([&self.comparison])
    }

    /// Returns the labels of the two rule sets of a pair.
    pub(crate) fn labels(&self, pair: &Pair) -> [&str; 2] {
        pair.of.map(|which| self.variants[which].label.as_str())
    }

    /// Lists the ids of the metrics whose contrast meets a condition; `None` if there are none.
    pub(crate) fn ids_where(
        &self,
        pair: &Pair,
        condition: impl Fn(&&Contrast) -> bool,
    ) -> Option<String> {
        let ids: Vec<&str> = pair
            .contrasts
            .iter()
            .filter(condition)
            .map(|contrast| self.metric(contrast).id.as_str())
            .collect();
        (!ids.is_empty()).then(|| ids.join(", "))
    }

    /// Warns of metrics that are compared over some runs only.
    pub(crate) fn partial_warning(&self, pair: &Pair) -> Option<String> {
        let failed: u64 = pair.of.iter().map(|&which| self.comparison.failed[which]).sum();
        let ids = self.ids_where(pair, |contrast| {
            contrast.paired.is_some_and(|of| of.n as u64 + failed < self.replicates)
        })?;
        let caveat = "these results describe only the runs that do, which may not be typical";
        Some(format!("not every run has a value of {ids} under both rule sets: {caveat}"))
    }

    fn pair_json(&self, pair: &Pair) -> Value {
        let metrics = pair
            .contrasts
            .iter()
            .map(|contrast| (&self.metric(contrast).id, contrast_json(contrast)));
        let [a, b] = self.labels(pair);
        let changes = &pair.changes;
        let view = self.view(pair.of);
        let findings = self.rule_sets().all_findings(pair.of);
        let fates = json!({
            "submitted_a": changes.submitted[0],
            "submitted_b": changes.submitted[1],
            "matched": changes.matched,
            "changed": changes.changed,
            "changes": changes.kinds().iter().map(|change| self.change_json(pair, change)).collect::<Value>(),
        });
        json!({ "a": a, "b": b, "metrics": metrics.collect::<Value>(), "warning": self.partial_warning(pair), "fates": fates, "find_out_first": view.first_question(),
            "findings": findings, "who_gains": view.who_gains })
    }

    fn change_json(&self, pair: &Pair, change: &Change) -> Value {
        let Change { outcomes, parted: [parted_a, parted_b], n, harmful, example } = change;
        let [from, to] = outcomes.map(|outcome| outcome.map_or("open", outcome_word));
        let [trace_a, trace_b] = pair
            .of
            .map(|which| self.variants[which].trace_command(example.replicate, &example.proposal));
        let example = json!({
            "replicate": example.replicate,
            "proposal": example.proposal,
            "told_a": example.told[0],
            "told_b": example.told[1],
            "trace_a": trace_a,
            "trace_b": trace_b,
        });
        json!({ "from": from, "to": to, "n": n, "harmful": harmful, "parted_a": parted_a, "parted_b": parted_b, "example": example })
    }

    /// Returns the command that makes the same runs of one rule set.
    pub(crate) fn run_command(&self, variant: &Alternative) -> String {
        let line = variant.command_line("run");
        if self.has_given_replicates {
            return line.option("--replicates", [self.replicates]).0;
        }

        // `--replicates` would also set the number of runs of the disputes.
        if self.replicates == u64::from(variant.scenario.replicates) {
            return line.0;
        }
        line.option("--set", [format!("replicates={}", self.replicates)]).0
    }

    /// Builds the `--json` output. `form` must already include the results of the runs.
    pub(crate) fn to_json(&self, form: &ComparisonForm) -> Value {
        let Comparison { standings, pairs, failed, balances, .. } = &self.comparison;

        let scenarios =
            self.variants.iter().zip(failed).enumerate().map(|(at, (variant, failed))| {
                let command = self.run_command(variant);
                json!({
                    "label": variant.label,
                    "scenario": variant.scenario.name,
                    "command": command,
                    "runs_failed": failed,
                    "power_balance": balances.get(at),
                })
            });
        let metrics = standings
            .iter()
            .map(|scores| (&scores.metric.id, json!({ "n": scores.n, "best": scores.best })));

        json!({
            "seed": json::seed(self.variants[0].scenario.seed),
            "replicates": self.replicates,
            "model_version": MODEL_VERSION,
            "value_unit": self.value_unit(),
            "robustness": self.comparison.coverage,
            "scenarios": scenarios.collect::<Value>(),
            "metrics": metrics.collect::<Value>(),
            "authority": self.rule_sets().authority(),
            "pairs": pairs.iter().map(|pair| self.pair_json(pair)).collect::<Value>(),
            "rights": (!self.has_chosen_metrics).then_some(&self.comparison.rights),
            "form": form,
        })
    }
}

impl Serialize for CompareReport<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let form =
            form_of_rules(self.variants).with_results(&self.rule_sets(), &self.comparison.rights);
        self.to_json(&form).serialize(serializer)
    }
}

fn contrast_json(&Contrast { paired, p_holm, no_credit, ref robustness, .. }: &Contrast) -> Value {
    let means = json!({
        "a": paired.map(|paired| paired.a),
        "b": paired.map(|paired| paired.b),
        "difference": paired.map(|paired| paired.difference),
        "method": paired.and_then(|paired| paired.interval).map(|interval| interval.method.name()),
        "no_credit": no_credit,
        "robustness": robustness,
    });
    merge(json::difference(paired, p_holm), means)
}
