//! Shows each answer of `stress` when it is known, and keeps those answers if the search is
//! interrupted.

use super::tables;
use super::text::{Renderer, paragraph};
use crate::cli::supervisor::report_cards;
use crate::stress::words::change_cards;

use crate::cli::{Failure, Output, messages};
use crate::report::stress::{Attacks, Previews, StressReport, search_with_preview};
use crate::stress::{Attack, Halt, InterimRemedy, PlanEvaluator, Vulnerabilities};
use crate::text::capital;

use indicatif::ProgressBar;
use std::cell::{OnceCell, RefCell};
use std::path::Path;

/// What a search has found so far.
#[derive(Default)]
pub(crate) struct Findings {
    attacks: OnceCell<Vulnerabilities>,
    remedy: RefCell<Option<InterimRemedy>>,
}

impl Findings {
    /// Searches, and shows each answer on standard error when it is known.
    pub(crate) fn search(
        &self,
        lab: &mut PlanEvaluator,
        renderer: &Renderer,
        bar: &ProgressBar,
        test_changes: bool,
    ) -> Result<StressReport<Attacks>, Halt> {
        let say = |text: String| bar.suspend(|| messages::say(text.trim_end()));
        let on_attack = |attack: &Attack| say(renderer.render_preview(attack));
        let on_attacks = |attacks: &Vulnerabilities, _| {
            _ = self.attacks.set(attacks.clone());
            report_cards("attacks", renderer.words().attack_cards(attacks, None));
            if test_changes && !attacks.holes.is_empty() {
                say(renderer.render_attacks(attacks) + "\nThe search for remedies continues.");
            }
        };
        let on_remedy = |remedy: &InterimRemedy| {
            if let Some(worst) = self.attacks.get().and_then(Vulnerabilities::worst) {
                say(renderer.render_interim_remedy(remedy, worst));
                let effect =
                    renderer.words().describe_new_plans(&remedy.new_plans, remedy.means, worst);
                report_cards("changes", change_cards([(&remedy.change, effect + ".")]));
            }
            self.remedy.replace(Some(remedy.clone()));
        };
        let previews = Previews { attack: Some(&on_attack), remedy: Some(&on_remedy) };
        search_with_preview(
            lab,
            renderer.scenario,
            renderer.terms,
            test_changes,
            previews,
            on_attacks,
        )
    }

    /// Writes the attacks, and the best plans against the best change so far.
    ///
    /// # Errors
    /// If the folder cannot be written.
    pub(crate) fn keep(&self, folder: &Path, is_resumed: bool) -> Result<(), Failure> {
        let Some(attacks) = self.attacks.get() else { return Ok(()) };
        let mut plans = tables::named_attacks(attacks);
        let remedy = self.remedy.take();
        // A resumed search that has not caught up knows less than the folder does.
        if is_resumed && remedy.is_none() && folder.join("change-so-far.toml").exists() {
            return Ok(());
        }
        plans.extend(
            remedy.iter().flat_map(|best| tables::named_answers("so-far", &best.new_plans)),
        );
        let output = tables::with_attacks(Output::from_text(String::new()), &plans);
        tables::remove_stale_files(output, folder)
            .deliver(folder, &folder.join(tables::ATTACKS))
            .map(drop)
    }
}

impl Renderer<'_> {
    fn render_interim_remedy(&self, remedy: &InterimRemedy, worst: &Attack) -> String {
        let effect = self.words().describe_new_plans(&remedy.new_plans, remedy.means, worst);
        let noun = if remedy.is_package { "package" } else { "change" };
        let text = format!(
            "Best {noun} so far. {}. {effect}. The search continues.",
            capital(&remedy.change.words)
        );
        format!("\n{}", paragraph(&text, ""))
    }
}
