//! Extends a finished or unfinished sweep with more values or replicates, reusing its existing
//! rows.

use crate::execution::stored;
use crate::execution::stored::points_of;
use crate::final_tables::sweep;
use folkmoot_runs::error::{Error, refusal};
use folkmoot_runs::folder::{ExistingRows, Folder, Manifest, POINTS, Rows, State};
use folkmoot_runs::plan::{EXPERIMENT, Overrides, Plan, Replicates, Schedule, Shard};
use folkmoot_scenario_file::input::Limit;
use std::collections::BTreeSet;

/// The hint for a folder whose results cannot be resumed or extended.
pub(crate) const OVERWRITE_HINT: &str =
    "`--force` replaces the results, `--out DIR` writes elsewhere";

/// Prepares a sweep's folder for further values or replicates: checks its rows, keeps them for
/// reuse, and removes the derived tables.
///
/// # Errors
/// When a stored point is not in `plan`, the stored files have changed, the folder may hold runs
/// that `plan` would not make, or I/O fails.
pub(crate) fn extend(folder: &Folder, plan: &Plan, before: &Manifest) -> Result<(), Error> {
    let refuse = |found: &str, expected: &str, hint: &str| {
        Err(refusal(folder.path(), found, expected, format!("{hint}; {OVERWRITE_HINT}")))
    };

    let finished = before.status == State::Complete;
    // A sweep that ended before it wrote down its points has no rows either.
    let ids =
        if folder.path().join(POINTS).is_file() { points_of(folder.path())? } else { Vec::new() };
    let ours: BTreeSet<&str> = plan.points.iter().map(|point| point.id.as_str()).collect();
    let missing = ids.iter().filter(|id| !ours.contains(id.as_str())).count();
    if missing > 0 {
        let found = format!(
            "the results of `{}`, with {missing} of {} points that are not in this experiment",
            before.command,
            ids.len()
        );
        return refuse(
            &found,
            "only points of this experiment",
            "a sweep can only be extended with more values and replicates",
        );
    }

    if finished {
        folder.refuse_changed(!before.fits(folder.path())?)?;
    } else if !truncate_partial_rows(folder, before)? {
        let found = "an unfinished sweep whose stored experiment is missing or changed";
        return refuse(
            found,
            "a partial run of this experiment",
            "only the command that started the sweep can resume it",
        );
    }

    if let Some(rule) = stored_stopping_rule(folder).filter(|rule| !plan.replicates.keeps(rule)) {
        let hint = format!(
            "`--replicates {}` keeps them all, as does a smaller `half_width` alone",
            rule.most()
        );
        let found = "runs made under a different stopping rule";
        return refuse(found, "only runs that the new stopping rule would also make", &hint);
    }

    folder.remove_derived(before)?;
    ExistingRows::keep(folder.path())
}

/// Reads the `replicates` setting of the folder's stored experiment; `None` if it has none or
/// cannot be read.
fn stored_stopping_rule(folder: &Folder) -> Option<Replicates> {
    let text = Limit::STORED.read_text(&folder.path().join(EXPERIMENT)).ok()?;
    text.parse::<toml::Table>().ok()?.remove("replicates")?.try_into().ok()
}

/// Truncates an unfinished sweep to the complete rows that follow its stored experiment's schedule.
/// Returns `false` if that experiment is missing or changed.
fn truncate_partial_rows(folder: &Folder, before: &Manifest) -> Result<bool, Error> {
    let plan = Plan::load(&folder.path().join(EXPERIMENT), Overrides::default()).ok();
    let Some(plan) = plan.filter(|plan| plan.hash == before.scenario_hash) else {
        return Ok(false);
    };
    let plan = stored::with_stored_columns(&plan, folder.path())?.unwrap_or(plan);
    let shard = before.sweep.as_ref().and_then(|sweep| Shard::parse(sweep.shard.as_ref()?).ok());
    let mut schedule = Schedule::new(&plan, shard);
    Rows::open(folder.path(), sweep::layout(&plan), &mut |run| schedule.accept(run)).map(|_| true)
}
