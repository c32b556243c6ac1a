//! Builds the final tables and plots from the runs of one scenario.

use super::sweep::{FinishedSweep, finish_raw, summarise_points};
use crate::error::Error;
use crate::folder::{Finding, Rows, STAGES, series, stages, summary};

/// Writes `summary.csv`, `stages.csv`, `series.csv`, the course of every run if it is wanted, and
/// the pictures of a finished experiment, whose plan has one point; `order` holds the point of each
/// row. Gives the answers, and why pictures are missing if any are: no number waits for them.
///
/// # Errors
/// When the sidecar cannot be read or the disk refuses a table. Each file is then either as it was
/// or whole.
pub fn finish(
    ending: &FinishedSweep,
    rows: &Rows,
    order: &[u32],
) -> Result<(Vec<Finding>, Option<Error>), Error> {
    let FinishedSweep { folder, plan, command, threads, plots, .. } = *ending;
    let told = summarise_points(plan, rows, order, threads)?;
    let answers = || plan.columns.iter().zip(&told.points[0]);
    let findings: Vec<Finding> = answers().map(|(column, answer)| answer.about(column)).collect();
    folder.write("summary.csv", &summary::to_csv(answers()))?;
    folder.write(STAGES, &stages::to_csv(&plan.base, rows)?)?;
    let spreads = series::series(rows, threads)?;
    folder.write("series.csv", &series::to_csv(&spreads))?;
    #[cfg(feature = "plots")]
    let undrawn = {
        let mut kept = crate::plots::draw::RunValues::default();
        let mut columns = plan.columns.iter();
        rows.each_column(0..plan.columns.len(), |group| {
            group
                .iter()
                .zip(&mut columns)
                .for_each(|(values, column)| kept.keep(&column.id, values));
        })?;
        let story = crate::plots::draw::Story::new(
            &plan.base,
            command,
            (rows.counts(), &kept),
            (&findings, &spreads),
        );
        let story = story.with_stages(stages::read(folder)?);
        crate::plots::draw::write_all(folder, &story, threads, plots).err()
    };
    #[cfg(not(feature = "plots"))]
    let undrawn = {
        let _ = (command, plots);
        None
    };
    finish_raw(ending, rows, order)?;
    Ok((findings, undrawn))
}
