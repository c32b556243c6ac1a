//! The data for the plots of a run, by metric id. Missing data is drawn as absent.

use super::super::{Head, RuleSetSummary};
use folkmoot_analysis::power::Rights;
use folkmoot_analysis::power::authority::Authority;
use folkmoot_analysis::power::authority::honest_runs::HonestRuns;
use folkmoot_base::format::with_noun;
use folkmoot_base::stats::Summary;
use folkmoot_base::text::snake_case;
use folkmoot_engine::metrics::{Milestone, timeline};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::folder::series::Spread;
use folkmoot_runs::folder::{Counts, Date, Finding};
use folkmoot_runs::quantity::attack_notice;
use folkmoot_runs::requests::Waits;
use std::collections::BTreeMap;

/// The results of a scenario's runs, from which its plots are drawn.
pub struct Story<'a> {
    /// The scenario that was run.
    pub scenario: &'a Scenario,
    /// The command line that reproduces the results.
    pub command: &'a str,
    /// The number of runs with each status.
    pub runs: Counts,
    /// Where requests wait and end.
    pub waits: Waits,
    /// Who decides what; `None` if that was not measured.
    pub authority: Option<&'a Authority>,
    /// Who pays, who decides and what each side can do; `None` if no power was measured.
    pub rights: Option<&'a Rights>,
    /// The same runs with the scenario's attack, if these are without it.
    pub attacked: Option<Box<Story<'a>>>,
    summaries: BTreeMap<String, Summary>,
    series: BTreeMap<String, Vec<Date>>,
}

impl<'a> Story<'a> {
    /// Creates a story from `findings`, which summarise whole runs, and `spreads`, which summarise
    /// each reporting date.
    pub fn new(
        scenario: &'a Scenario,
        command: &'a str,
        runs: Counts,
        findings: &[Finding],
        spreads: &[Spread],
    ) -> Story<'a> {
        let summaries = findings
            .iter()
            .filter_map(|finding| Some((finding.metric.id.clone(), finding.summary?)))
            .collect();

        let mut series: BTreeMap<String, Vec<Date>> = BTreeMap::new();
        spreads
            .iter()
            .for_each(|spread| series.entry(spread.metric.clone()).or_default().push(spread.date));

        Story {
            scenario,
            command,
            runs,
            waits: Waits::default(),
            authority: None,
            rights: None,
            attacked: None,
            summaries,
            series,
        }
    }

    /// Adds who decides what, and what each side can do.
    pub fn with_rules(self, authority: &'a Authority, rights: &'a Rights) -> Story<'a> {
        let rights = (!rights.voting_power.holders.is_empty()).then_some(rights);
        Story { authority: Some(authority), rights, ..self }
    }

    /// Returns the story of the honest runs, with `self` attached as the story of the attack.
    pub fn behind(self, runs: &'a HonestRuns) -> Story<'a> {
        let findings = runs.findings();
        let honest =
            Story::new(&runs.scenario, self.command, runs.counts, &findings, &runs.spreads());
        Story { attacked: Some(Box::new(self)), ..honest }
    }

    /// Returns the scenario's power balance and throughput.
    pub(crate) fn rule_set(&self) -> RuleSetSummary {
        RuleSetSummary::new(&self.scenario.name, self.scenario, self.summaries.clone())
    }

    /// Returns the summary of a metric over all runs, if it has a value.
    pub fn summary(&self, id: &str) -> Option<&Summary> {
        self.summaries.get(id)
    }

    /// Returns the time series of a metric, which is empty if it has none.
    pub(crate) fn series(&self, id: &str) -> &[Date] {
        self.series.get(id).map_or(&[], Vec::as_slice)
    }

    /// Returns each group's name for readers, and the id of its metric in `family`.
    pub(crate) fn groups(&self, family: &str) -> Vec<(String, String)> {
        let groups = self.scenario.groups.iter().enumerate();
        groups
            .map(|(at, group)| (self.scenario.people(at), metric_id(family, &group.name)))
            .collect()
    }

    /// Returns the timeline of changes, under the names that people call them.
    pub(crate) fn timeline(&self) -> Vec<Milestone> {
        let first_days =
            |id: &str| self.summary(id).map(|days| (days.n, [days.q05, days.q50, days.q95]));
        let called = |milestone: Milestone| Milestone {
            change: self.scenario.called(&milestone.change),
            ..milestone
        };
        timeline(self.scenario, self.runs.ok, first_days).into_iter().map(called).collect()
    }

    /// Returns the heading and caption that the scenario's plots share.
    pub(crate) fn head(&self) -> Head {
        let runs = self.runs;
        let failed = if runs.failed() > 0 {
            format!(", {} more failed", runs.failed())
        } else {
            String::new()
        };

        Head {
            name: self.scenario.display_name(),
            question: attack_notice(&[self.scenario]),
            basis: format!(
                "{} of {} days{failed}, seed {}.",
                with_noun(runs.ok, "run"),
                self.days(),
                self.scenario.seed
            ),
            command: self.command.to_owned(),
        }
    }

    /// Returns the length of a run, in days.
    pub(crate) fn days(&self) -> f64 {
        self.scenario.clock.days(self.scenario.horizon)
    }
}

/// Returns the id of the metric in `family` for a group or kind.
fn metric_id(family: &str, name: &str) -> String {
    format!("{family}_{}", snake_case(name))
}
