//! The brief on the amendment that is shown, for those who were absent. It has the form of the
//! meeting view, from the same runs, without any event.

use crate::rejection::Rejection;
use crate::results::{Runner, Summary, TRIALS_BEFORE_CHECK};
use crate::roles::title_of;
use crate::take_home::Setup;
use folkmoot_analysis::report::brief::page::{Handout, html};
use folkmoot_analysis::report::form::Grid;
use serde::Serialize;
use std::sync::atomic::AtomicBool;

/// A brief, as the dialog lays it out and as a file.
#[derive(Serialize)]
pub struct Brief {
    /// What stands above the title: the organisation and the date.
    heading: String,
    title: String,
    /// The author's description of the amendment; may be empty.
    summary: String,
    grids: Vec<Grid>,
    /// The self-contained page.
    #[serde(skip)]
    pub html: String,
}

impl Brief {
    /// Makes the brief on a meeting's draft, with the runs that `runner` has already.
    pub fn make(
        setup: &Setup,
        runner: &Runner,
        date: &str,
        stop: &AtomicBool,
    ) -> Result<Brief, Rejection> {
        let mut setup = setup.clone();
        setup.events.clear();
        let session = setup.session("rules.toml", 0)?;

        // The other amendments are no part of it.
        let mut task = session.staged()?.clone();
        task.named = task.kept_draft().into_iter().cloned().collect();

        runner.check(&task, stop)?;
        let (Summary { title, mut form, records, .. }, _) =
            runner.meeting(&task, TRIALS_BEFORE_CHECK, stop)?;
        form.set_records(&records);

        let organisation = title_of(&task.pair.sides[0].scenario);
        let organisation = organisation.map(|name| format!("{name} \u{b7} ")).unwrap_or_default();
        let heading = format!("{organisation}Brief of {date}");
        Ok(Brief {
            summary: form.columns.get(1).map(|it| it.summary.clone()).unwrap_or_default(),
            grids: form.grids(false),
            html: html(&Handout::of_form(&heading, &title, form, &records)),
            heading,
            title,
        })
    }
}
