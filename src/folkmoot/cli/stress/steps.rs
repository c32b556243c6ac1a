//! Shows and saves each answer of `stress` when it is known, so that an interruption leaves a
//! report.

use super::tables;
use super::text::{Renderer, paragraph};
use crate::cli::supervisor::report_cards;
use crate::cli::{Failure, Output, messages};
use crate::report::stress::{Attacks, StressReport, build_report};
use folkmoot_analysis::stress::words::Summary;
use folkmoot_analysis::stress::{
    self, Attack, Halt, PlanEvaluator, Remedies, Step, Vulnerabilities, bounds, find_attacks,
};
use folkmoot_base::format::list;
use indicatif::ProgressBar;
use std::cell::RefCell;

/// Typical sizes of a search on the shipped scenarios. They serve only the progress bar.
const RUNS_TO_TRY_RINGS: u64 = 500;
const RUNS_TO_TRY_NAMED_ATTACKS: u64 = 1_500;
const N_MEASURED_ATTACKS: u64 = 6;

/// Drives the search for attacks and remedies, saves each interim report, and remembers the last
/// one's screen.
pub(super) struct Steps<'r> {
    renderer: &'r Renderer<'r>,
    /// Whether the search was resumed. Until it has caught up, it knows less than the files in the
    /// folder do.
    is_resumed: bool,
    screen: RefCell<String>,
}

impl<'r> Steps<'r> {
    pub(super) fn new(renderer: &'r Renderer<'r>, is_resumed: bool) -> Self {
        Steps { renderer, is_resumed, screen: RefCell::default() }
    }

    /// Returns about how many runs [`Steps::search`] makes.
    pub(super) fn expected_runs(&self, tries_remedies: bool) -> u64 {
        let terms = self.renderer.terms;
        let n_first = if terms.has_lines() { RUNS_TO_TRY_RINGS } else { RUNS_TO_TRY_NAMED_ATTACKS };
        let n_attacks = n_first + terms.runs + N_MEASURED_ATTACKS * terms.replicates;
        n_attacks + if tries_remedies { self.runs_for_remedies(n_attacks) } else { 0 }
    }

    /// Returns about how many runs the remedies take, if the attacks took `n_attacks`. Where rings
    /// are counted, only the recommended control is attacked again.
    fn runs_for_remedies(&self, n_attacks: u64) -> u64 {
        if self.renderer.terms.has_lines() { n_attacks / 2 } else { n_attacks }
    }

    /// Searches, with a line on standard error for each step.
    pub(super) fn search(
        &self,
        lab: &mut PlanEvaluator,
        bar: &ProgressBar,
        tries_remedies: bool,
    ) -> Result<StressReport<Attacks>, Halt> {
        let Renderer { scenario, terms, .. } = *self.renderer;
        let words = self.renderer.words();
        let say = |text: String| bar.suspend(|| messages::say(paragraph(&text, "").trim_end()));
        let clause = |attack: &Attack| format!("{} {}", attack.ring, words.describe_damage(attack));

        say("Trying the named attacks.".to_owned());
        let attacks = find_attacks(lab, scenario, terms, &|step| match step {
            Step::FirstAttack(attack) => say(format!("First result: {}.", clause(attack))),
            Step::NamedAttacks(found) => {
                self.save(found, None);
                let rows: Vec<String> = found.holes.iter().map(clause).collect();
                let rows = if rows.is_empty() { "none works".to_owned() } else { list(&rows) };
                say(format!("Named attacks: {rows}. Searching for better ones."));
            }
        })?;
        self.report_cards(&attacks, None);

        let mut remedies = None;
        if tries_remedies && !attacks.holes.is_empty() {
            bar.set_length(lab.n_runs() + self.runs_for_remedies(lab.n_runs()));
            self.save(&attacks, None);
            say("Trying the named remedies.".to_owned());
            remedies = stress::remedies(lab, scenario, terms, &attacks, &|so_far| {
                self.save(&attacks, Some(so_far));
                if let Some(best) = so_far.recommended() {
                    say(format!("Best change so far: {}. Checking it.", best.change.words));
                }
            })?;
        }
        self.report_cards(&attacks, remedies.as_ref());
        Ok(build_report(
            lab,
            scenario,
            terms.clone(),
            Attacks { attacks, bounds: bounds(scenario), remedies },
        ))
    }

    /// Tells a supervising workbench what is known so far.
    fn report_cards(&self, found: &Vulnerabilities, remedies: Option<&Remedies>) {
        let words = self.renderer.words();
        report_cards("findings", words.findings_card(found, remedies));
        report_cards("attacks", words.attack_cards(found));
        if let Some(remedies) = remedies {
            report_cards("changes", words.remedy_cards(found, remedies));
        }
    }

    /// Writes the files of an interim report. A failure is ignored, because the final write will
    /// fail too and say why.
    fn save(&self, found: &Vulnerabilities, remedies: Option<&Remedies>) {
        let renderer = self.renderer;
        self.report_cards(found, remedies);
        if self.is_resumed && remedies.is_none() && renderer.folder.join(tables::ATTACKS).exists() {
            return;
        }

        let summary = Summary { is_unfinished: true, ..renderer.summary(found, remedies) };
        let output =
            renderer.with_files(Output::from_text(String::new()), &summary, found, remedies);
        if tables::remove_stale_files(output, renderer.folder).save(renderer.folder).is_ok() {
            self.screen.replace(renderer.render_screen(&summary, found));
        }
    }

    /// Prints the last screen that was saved, unless a program reads the output.
    ///
    /// # Errors
    /// If nothing can be printed.
    pub(super) fn print_best_so_far(&self) -> Result<(), Failure> {
        if !self.renderer.json {
            messages::print(&self.screen.borrow())?;
        }
        Ok(())
    }
}
