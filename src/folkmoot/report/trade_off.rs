//! Chooses the two metrics of the trade-off plot.

use super::{invalid, selection};
use folkmoot_engine::metrics::{REQUEST_WAIT, SideAction, id, is_dispute_metric};
use folkmoot_plots::RuleSetSummary;
use folkmoot_plots::survey::THEFTS;
use folkmoot_runs::error::Error;
use folkmoot_runs::tables::Tables;

/// The waiting times that can stand for throughput. The number of decisions cannot, because it
/// includes lapses, refusals and thefts.
const WAITS: [&str; 3] = [REQUEST_WAIT, id::WAIT_BY_MONEY_DAYS, id::DELAY_MEDIAN_DAYS];
const USUAL_POWER: [&str; 3] =
    [RuleSetSummary::BALANCE, id::DECISIVE_SHARE_TOP, id::HARM_PASSED_SHARE];

#[derive(Clone, Copy)]
pub(super) struct Objective {
    pub metric: usize,
    /// Whether higher values are better; `None` if the metric is not used to rank settings.
    pub is_more_better: Option<bool>,
}

pub(super) struct TradeOff {
    /// The candidates for the horizontal axis; never empty. The plot uses the first that the levers
    /// affect, or else the first.
    pub along: Vec<Objective>,
    pub up: Objective,
}

/// Picks the measure of power from the ids of the reported metrics. Returns `None` if those metrics
/// do not call for a trade-off plot.
pub(crate) fn reported_power<'i>(ids: &[&'i str]) -> Option<&'i str> {
    let has_throughput =
        ids.iter().any(|id| RuleSetSummary::WORK.contains(id) || WAITS[..2].contains(id));
    let is_right = |id: &str| is_dispute_metric(id) && id != id::WORK_AFTER_EXIT_SHARE;
    let first = ids.iter().find(|id| is_right(id) || has_throughput && THEFTS.contains(id));

    // Voting power hardly reflects a veto, a quorum or a right to leave, so it comes last.
    first.or(ids.iter().find(|id| has_throughput && **id == RuleSetSummary::BALANCE)).copied()
}

impl TradeOff {
    /// Chooses the default trade-off, a measure of power against one of throughput, preferring the
    /// `reported` metrics. Returns `None` if the tables lack either measure.
    pub(super) fn usual(tables: &Tables, reported: &[usize]) -> Option<TradeOff> {
        let ids: Vec<&str> = reported.iter().map(|at| tables.metrics[*at].id.as_str()).collect();
        let mut power = reported_power(&ids).into_iter().chain(USUAL_POWER);

        // Useful work comes first: a shorter wait is no gain in throughput if less work is done.
        let mut waits = ids.iter().copied().filter(|id| WAITS.contains(id)).chain(WAITS);
        let reported_work = ids.iter().copied().filter(|id| RuleSetSummary::WORK.contains(id));
        let along = [
            reported_work.chain(RuleSetSummary::WORK).find_map(|id| usual_objective(tables, id)),
            waits.find_map(|id| usual_objective(tables, id)),
        ];
        let along: Vec<Objective> = along.into_iter().flatten().collect();

        let up = power.find_map(|id| usual_objective(tables, id))?;

        // The drawback of an exit shows only in runs in which somebody leaves.
        if SideAction::Withdraw.is_measured_by(&tables.metrics[up.metric].id)
            && let Some(work) = usual_objective(tables, id::WORK_AFTER_EXIT_SHARE)
        {
            return Some(TradeOff { along: vec![work], up });
        }
        (!along.is_empty()).then_some(TradeOff { along, up })
    }

    /// Reads the value of `--front`.
    pub(super) fn parse(tables: &Tables, text: &str) -> Result<TradeOff, Error> {
        let parts: Vec<&str> = text.split(',').map(str::trim).collect();
        let [along, up] = parts[..] else {
            let hint = "for example `--front delay_p90_days:down,harm_passed_share:down`";
            return Err(invalid(
                "--front",
                &format!("`{text}`"),
                "two metrics with a comma between them",
                hint,
            ));
        };
        Ok(TradeOff {
            along: vec![parse_objective(tables, along)?],
            up: parse_objective(tables, up)?,
        })
    }
}

fn usual_objective(tables: &Tables, id: &str) -> Option<Objective> {
    let metric = tables.metric(id)?;

    // Nobody chooses the attack, so the setting without thieves is no winner.
    let is_more_better =
        if THEFTS.contains(&id) { None } else { tables.metrics[metric].better.more() };
    Some(Objective { metric, is_more_better })
}

/// Reads `ID`, `ID:up` or `ID:down`.
fn parse_objective(tables: &Tables, text: &str) -> Result<Objective, Error> {
    let (id, way) = text.split_once(':').map_or((text, None), |(id, way)| (id, Some(way)));
    let metric = selection::find_metric(tables, "--front", id)?;
    let own = tables.metrics[metric].better.more();

    let is_more_better = match way {
        Some("up") => Some(true),
        Some("down") => Some(false),
        None if own.is_some() || is_dispute_metric(id) => own,
        _ => {
            let hint =
                format!("write `{id}:up` if higher is better, `{id}:down` if lower is better");
            return Err(invalid(
                "--front",
                &format!("`{text}`"),
                "a metric with a direction",
                &hint,
            ));
        }
    };
    Ok(Objective { metric, is_more_better })
}
