//! `compare --tactics`: whether the leading findings survive the self-interest of groups.

use crate::cli::number_format::aligned_table;
use crate::cli::progress;
use crate::cli::run_options::STOP;
use crate::cli::trace_text::wrapped;
use crate::report::CompareReport;
use folkmoot_analysis::compare::comparison::{CompareRequest, compare};
use folkmoot_analysis::compare::finding::{Finding, quoted};
use folkmoot_analysis::compare::view::ComparedRuleSets;
use folkmoot_analysis::stress::tactics::{Tactics, find_tactics};
use folkmoot_analysis::stress::words::tactics as words;
use folkmoot_analysis::stress::{Halt, PlanEvaluator};
use folkmoot_base::text::{message_line, visible};
use serde_json::{Value, json};

/// The number of leading findings of each pair that are repeated under the tactics.
const N_LEADING: usize = 4;
/// About how many runs the search of one rule set makes.
const EXPECTED_RUNS: u64 = 10_000;

/// The leading findings of a comparison, repeated under each side's best tactic and its reply.
pub(super) struct Check {
    /// The tactics that were found for each rule set.
    searches: Vec<Tactics>,
    /// For each rule set after the first, the differences that count with sincere members or under
    /// the tactics. Each pair holds the finding without tactics and with them.
    findings: Vec<Vec<(Finding, Option<Finding>)>>,
    /// The `findings`, and after them the leading ones on power, which only programs get.
    all_findings: Vec<Vec<(Finding, Option<Finding>)>>,
}

impl Check {
    /// Searches each rule set for tactics, and compares the rule sets again.
    ///
    /// # Errors
    /// If a rule set pays for nothing, or the check is interrupted.
    pub(super) fn run(request: &CompareRequest, report: &CompareReport) -> Result<Check, Halt> {
        let mut searches = Vec::new();
        let mut played = Vec::new();
        for scenario in request.scenarios {
            let bar = progress::approximate_bar(EXPECTED_RUNS);
            let progress = |runs| progress::advance_approximate(&bar, runs);
            let mut lab = PlanEvaluator::new(scenario, request.threads, &STOP, &progress)?;
            let found = find_tactics(&mut lab, scenario, request.replicates, false);
            bar.finish_and_clear();
            let found = found?;

            let mut with_tactics = found
                .scenario_with(&scenario.name, found.self_interest())
                .expect("the search has run it");
            // The scope is not in the text, and without it no finding on the changed rows is
            // measured.
            with_tactics.scope.clone_from(&scenario.scope);
            played.push(with_tactics);
            searches.push(found);
        }
        // The same metrics keep the test of significance as it was.
        let first = report.honest.as_ref().unwrap_or(&report.comparison);
        let metrics: Vec<_> = first.standings.iter().map(|it| it.metric.id.clone()).collect();
        let request = CompareRequest { scenarios: &played, metrics: &metrics, ..*request };
        let again =
            compare(&request, Vec::new(), &STOP, &mut |_| Ok(()))?.ok_or(Halt::Interruption)?;
        let repeated = |rule_sets: &ComparedRuleSets, other: usize| -> Vec<_> {
            let [before, after] =
                [first, &again].map(|it| rule_sets.block(it, [0, other], false).findings);
            let leading = before.quotable().filter(|it| !it.quantity.is_theft()).take(N_LEADING);
            let new = after
                .quotable()
                .filter_map(|it| before.get(&it.quantity.id))
                .filter(|it| !it.counts());
            let both = leading.chain(new.take(N_LEADING));
            both.map(|it| (it.clone(), after.get(&it.quantity.id).cloned())).collect()
        };

        let rule_sets = report.rule_sets();
        let mut check = Check { searches, findings: Vec::new(), all_findings: Vec::new() };
        for other in 1..played.len() {
            let shown = repeated(&rule_sets, other);
            let mut omitted = repeated(&rule_sets.with_findings_on_power(), other);
            omitted
                .retain(|(new, _)| shown.iter().all(|(it, _)| it.quantity.id != new.quantity.id));

            check.all_findings.push([shown.clone(), omitted].concat());
            check.findings.push(shown);
        }
        Ok(check)
    }

    pub(super) fn render(&self, report: &CompareReport) -> String {
        let name = |set: usize| quoted(&report.variants[set].title());
        let mut text = "\nIf groups pursue their own interest\n".to_owned();
        for (set, found) in self.searches.iter().enumerate() {
            let tactic = found
                .most_profitable()
                .map_or("no tactic that was tried pays".to_owned(), words::gain);
            let reply = found.reply.iter().map(|it| format!(" {}", words::reply(it)));
            let threat = words::notable_threats(found)
                .into_iter()
                .take(1)
                .map(|it| format!(" The largest threat: {}.", words::threat(it)));
            let description = format!(
                "Under {}, {tactic}.{}",
                name(set),
                reply.chain(threat).collect::<String>()
            );
            text += &wrapped(&visible(&description), "  ");
        }

        for (other, findings) in (1..).zip(&self.findings) {
            let row = |(before, after): &(Finding, Option<Finding>)| {
                let [from, to] = after.as_ref().map_or_else(
                    || ["-", "-"].map(str::to_owned),
                    |it| Finding { base: before.base, ..it.clone() }.levels(),
                );
                [
                    format!("  {}", message_line(&before.quantity.label)),
                    from,
                    to,
                    fate(before, after.as_ref()).to_owned(),
                ]
            };

            let head = [
                &format!("  {} to {}", message_line(&name(0)), message_line(&name(other))),
                "from",
                "to",
                "",
            ]
            .map(|it| it.to_owned());
            text += &if findings.is_empty() {
                wrapped(
                    &message_line(&format!(
                        "{} makes no difference that counts, with tactics or without.",
                        name(other)
                    )),
                    "  ",
                )
            } else {
                aligned_table([head].into_iter().chain(findings.iter().map(row)))
            };
        }

        text + "Each side plays its best tactic and the reply; a threat enters no verdict. More: stress --goal tactics\n"
    }

    pub(super) fn to_json(&self, report: &CompareReport) -> Value {
        let finding = |(before, after): &(Finding, Option<Finding>)| {
            let paired = after.as_ref().map(|it| it.paired);
            json!({ "id": before.quantity.id, "a": paired.map(|it| it.a), "b": paired.map(|it| it.b), "verdict": fate(before, after.as_ref()) })
        };
        let pair = |(other, findings): (usize, &Vec<_>)| json!({ "a": report.variants[0].label, "b": report.variants[other].label, "findings": findings.iter().map(finding).collect::<Value>() });
        json!({ "scenarios": self.searches, "pairs": (1..).zip(&self.all_findings).map(pair).collect::<Value>() })
    }
}

fn fate(before: &Finding, after: Option<&Finding>) -> &'static str {
    match after.filter(|it| it.counts()) {
        None => "gone",
        Some(_) if !before.counts() => "appears",
        Some(it) if (it.paired.difference > 0.0) == (before.paired.difference > 0.0) => "survives",
        Some(_) => "reversed",
    }
}
