//! Collects the data for the plots of a sweep that has just been run.

use super::summaries::SweepSummary;
use crate::folder::Counts;
use crate::plan::Plan;
use crate::plots::survey::{Lever, Response, Survey, shown_settings};
use crate::plots::{Head, RuleSetSummary};
use crate::quantity::attack_clause;
use crate::tables::Measure;
use folkmoot_base::sort::StableSort;
use folkmoot_base::stats::RankedSetting;

impl Survey {
    /// What a sweep says that has just been run.
    pub fn of_sweep(plan: &Plan, told: &SweepSummary, command: &str, runs: Counts) -> Survey {
        let lever = |(place, axis): (usize, usize)| {
            Lever::of(&plan.axes[axis].name, &told.settings.values(place))
        };
        let seen = |(&column, sights): (&usize, &Vec<RankedSetting>)| {
            let measure = Measure::from(&plan.columns[column]);
            let sights = sights.clone();
            Response { measure, sights, runs: Vec::new(), courses: Vec::new(), trends: Vec::new() }
        };
        let days = plan.base.clock.days(plan.base.horizon);
        let failed = if runs.failed() > 0 {
            format!(", {} more failed", runs.failed())
        } else {
            String::new()
        };
        let attack = attack_clause(&[&plan.base]).map(|it| {
            format!(" With an attack, unless a setting changes that: we suppose that {it}.")
        });
        let levers: Vec<Lever> = plan.levers().into_iter().enumerate().map(lever).collect();
        let mut metrics: Vec<Response> = plan.reported.iter().zip(&told.sights).map(seen).collect();
        // The front of named rule sets shows its two metrics in full, so the others have first
        // claim on the page.
        let is_on_front = |seen: &Response| {
            [RuleSetSummary::BALANCE, RuleSetSummary::THROUGHPUT]
                .contains(&seen.measure.id.as_str())
        };
        let has_rule_sets = matches!(levers.as_slice(), [only] if only.numbers.is_none());
        if has_rule_sets && metrics.iter().filter(|seen| is_on_front(seen)).count() == 2 {
            metrics.stable_sort_by_key(is_on_front);
        }

        // A lever can seem to do what the lack of money does, so the alert stands under the title.
        let mut subtitle = told.describe_failures(plan);
        subtitle.push(plan.question.clone());
        let present = told
            .settings
            .first
            .iter()
            .position(|point| Some(plan.points[*point].lever) == plan.present_setting);

        Survey {
            head: Head {
                name: plan.name.clone(),
                question: subtitle.join(" "),
                basis: format!(
                    "{} runs of {days} days{failed}, seed {}.{}",
                    runs.ok,
                    plan.base.seed,
                    attack.unwrap_or_default()
                ),
                command: command.to_owned(),
            },
            over: told.settings.over,
            drawn: plan.reported.len(),
            levers,
            settings: shown_settings(&told.settings.cells),
            metrics,
            front: None,
            timelines: Vec::new(),
            rule_sets: Vec::new(),
            present,
        }
    }
}
