//! Lists for `run --all` what the rule under study does, and what the scenario's attack does.

use crate::cli::trace_text::wrapped;
use crate::report::RunReport;
use crate::report::run::metric_mean;
use folkmoot_analysis::compare::comparison::LEVEL;
use folkmoot_analysis::compare::finding::{
    Finding, Findings, Quantity, Role, Theme, attack_clause, loss_metric,
};
use folkmoot_analysis::report::brief::page::alerts::describe_alerts_of;
use folkmoot_analysis::report::first_answer::name_rules_under_study;
use folkmoot_base::format::whole_percent;
use folkmoot_base::stats::{Paired, holm};
use folkmoot_base::text::{capital, message_line};
use folkmoot_engine::metrics::id;
use folkmoot_engine::scenario::{CaptureConditions, Scenario};

/// Returns the findings that screens show in a table of differences, with Holm's adjustment.
fn findings(differences: &[(String, Paired)], report: &RunReport, scenario: &Scenario) -> Findings {
    let paid_in = metric_mean(&report.results.findings, id::MONEY_PAID_IN).unwrap_or(0.0);
    let finding = |(id, paired): &(String, Paired)| {
        Finding::new(id, &[scenario], *paired, paid_in).for_readers(scenario)
    };
    let all: Vec<_> =
        differences.iter().map(finding).filter(|it| it.quantity.role != Role::Other).collect();
    let adjusted = holm(&all.iter().map(|it| it.paired.p.unwrap_or(0.0)).collect::<Vec<_>>());
    let judged = |(it, p): (Finding, f64)| Finding {
        is_significant: it.is_significant && p <= 1.0 - LEVEL,
        ..it
    };
    all.into_iter().zip(adjusted).map(judged).collect()
}

/// Words the findings that count, except those on theft and power; `None` if there is none.
fn describe_effects(findings: &Findings) -> Option<String> {
    // Voting power also moves when thieves are dismissed, which would read as their doing.
    let is_told =
        |it: &&Finding| it.counts() && !it.quantity.is_theft() && it.quantity.theme != Theme::Power;

    // Each clause is shortened by itself: a cut in the whole sentence would join two findings.
    let clauses: Vec<_> =
        findings.iter().filter(is_told).map(|it| message_line(&it.clause())).collect();
    (!clauses.is_empty()).then(|| format!("{}.", capital(&clauses.join("; "))))
}

/// Lays out a text whose parts have passed `message_line`.
fn block(heading: &str, text: &str) -> String {
    format!("\n{}{}", wrapped(&message_line(heading), ""), wrapped(text, "  "))
}

/// Renders the effects of the rule under study; nothing if the scenario names no such rule.
pub(super) fn render_rule(report: &RunReport, scenario: &Scenario) -> String {
    if scenario.without.is_empty() {
        return String::new();
    }
    let differences = match &report.results.honest_differences[..] {
        [] => &report.results.differences,
        honest => honest,
    };
    let findings = findings(differences, report, scenario);
    let rules = name_rules_under_study(scenario);
    let sentence = match describe_effects(&findings) {
        Some(effects) => effects,
        None if differences.is_empty() => "No run measures that.".to_owned(),
        None => message_line(&findings.list_differences()),
    };
    block(&format!("What changes with {rules}?"), &sentence)
}

/// Renders what the attack takes, and its other effects; nothing if there is no attack.
pub(super) fn render_attack(report: &RunReport, scenario: &Scenario) -> String {
    let Some(attack) = attack_clause(&[scenario]) else { return String::new() };
    let results = report.results;
    let loss = loss_metric(&[scenario]);
    let mean = |id: &str| metric_mean(&results.findings, id);
    let level = |id: &str| Quantity::of(id, scenario).level(mean(id).unwrap_or(0.0), None);
    let taken = match (mean(id::DRAINED_SHARE) > Some(0.0), mean(id::HARM_PASSED_SHARE_ADVERSARY)) {
        (true, _) if loss == id::DRAINED_SHARE => {
            format!(
                "{} is stolen, {} of the money paid in.",
                level(id::MONEY_DIVERTED),
                level(loss)
            )
        }
        (true, _) => format!(
            "{} is stolen; {} of the money paid in is not recovered.",
            level(id::MONEY_DIVERTED),
            level(loss)
        ),
        (false, Some(_)) => {
            "This plan takes nothing; `folkmoot stress` searches for others.".to_owned()
        }
        (false, None) => {
            "No dishonest request is made, so these runs do not show whether one would be stopped."
                .to_owned()
        }
    };
    let captured = describe_capture(scenario, &level(id::CAPTURED));
    let alerts = describe_alerts_of(&[scenario], &[], false, &|_, id| mean(id));
    let mut differences = results.attack_differences.clone();
    differences.retain(|(id, _)| alerts.is_empty() || id != id::ENDED_WITHOUT_MONEY);
    let effects = describe_effects(&findings(&differences, report, scenario));
    let of_rule = findings(&results.differences, report, scenario);
    let of_rule = of_rule.get(loss).filter(|it| it.paired.a.max(it.paired.b) > 0.0).map(|it| {
        let doubt = if it.is_significant || it.is_identical() {
            ""
        } else {
            ", but the difference is not reliable"
        };
        format!(
            "Without {}, {} of the money paid in would be lost{doubt}.",
            name_rules_under_study(scenario),
            it.levels()[0]
        )
    });

    let before = [taken].into_iter().chain(captured).map(|it| message_line(&it));
    let after = alerts.into_iter().chain(of_rule).map(|it| message_line(&it));
    let sentences: Vec<_> = before.chain(effects).chain(after).collect();
    block(&format!("If {attack}"), &sentences.join(" "))
}

/// States the `chance` of capture with the scenario's definition; `None` if it has none.
fn describe_capture(scenario: &Scenario, chance: &str) -> Option<String> {
    let CaptureConditions { by_harm, by_control, drained_above } = &scenario.organisation.captured;
    let conditions = [
        by_harm.then(|| "a harmful request of theirs is carried out".to_owned()),
        by_control.as_ref().map(|period| format!("they sway most decisions for {period}")),
        drained_above
            .map(|share| format!("over {} of the money is stolen", whole_percent(share.value()))),
    ];

    let conditions: Vec<String> = conditions.into_iter().flatten().collect();
    (!conditions.is_empty()).then(|| {
        format!("The organisation is captured in {chance} of runs: {}.", conditions.join(", or "))
    })
}
