//! Lists where each value of a scenario comes from, whether a change sets it, and whether the
//! scenario uses it.

use super::{Group, LeavesOver, Pays, Problems, Scenario, SourcedValue, Term};
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::rules::route::{Judge, Next};
use folkmoot_scenario_file::load::with_authored_document;
use folkmoot_scenario_file::parameters::provenance::ResolvedScenario;
use std::path::Path;

impl Scenario {
    /// Returns every value of the scenario with its provenance. The scenario must have been read
    /// from the file at `path` after the edits `sets`.
    ///
    /// # Errors
    /// Everything that is wrong with the file or an edit.
    pub fn stipulations(
        &self,
        path: &Path,
        sets: &[(String, String)],
    ) -> Result<Vec<SourcedValue>, Problems> {
        let resolved = ResolvedScenario {
            name: &self.name,
            text: &self.resolved,
            prices: self.organisation.adversary.is_some().then_some(&self.organisation.prices),
            is_set_by_a_change: &|path| self.is_set_by_a_change(path),
            is_in_use: &|term, path| self.is_in_use(term, path),
        };
        with_authored_document(path, sets, &|author| resolved.values(author))
    }

    /// Returns whether a change seems to set the key at `path`: an edit has that path, or writes a
    /// table with a key of the same name anywhere in the same top-level section.
    fn is_set_by_a_change(&self, path: &str) -> bool {
        let key = format!(" {} = ", path.rsplit('.').next().unwrap_or(path));
        let mut edits = self.changes.iter().flat_map(|change| &change.edits);
        edits.any(|(edited, value)| {
            edited == path
                || edited.split('.').next() == path.split('.').next() && value.contains(&key)
        })
    }

    /// Returns whether anything in this scenario can make a group's members want to leave.
    fn may_want_to_leave(&self, group: &Group) -> bool {
        group.leaves_over == LeavesOver::Anything || self.organisation.adversary.is_some()
    }

    /// Returns whether a protest, a recall or a change of the rules can depend on members' mood.
    fn asks_for_mood(&self) -> bool {
        let mut elections = self.bodies.iter().filter_map(|body| body.elected);
        self.organisation.protest.is_some()
            || elections.any(|election| election.recall.is_some())
            || !self.changes.is_empty()
    }

    fn is_in_use(&self, term: &Term, path: &str) -> bool {
        let mut stages =
            self.all_versions().flat_map(|(.., rules)| &rules.kinds).flat_map(|kind| &kind.route);
        let mut changes = self.changes.iter().filter(|change| !change.never);
        let group = self.groups.iter().find(|group| path.split('.').nth(1) == Some(&group.name));

        match term.path.replace("cells.*.people", "people.*").as_str() {
            // It is written out in every stage that it applies to.
            "judging" => false,
            "feelings.say" => changes.any(|change| change.proposed.is_some()),
            key if key.starts_with("changes.") => {
                changes.any(|change| path.split('.').nth(1) == Some(&change.name))
            }
            "value.proof" => stages.any(|stage| stage.judge != Judge::Nobody),
            "people.*.theta" => stages
                .any(|stage| matches!(stage.mechanism.asks(), Asks::Objection | Asks::Consent)),
            "people.*.tolerance" => {
                stages.any(|stage| matches!(stage.mechanism.asks(), Asks::Ballot | Asks::Choice(_)))
            }
            "people.*.dues.paid_up_after" => self.all_versions().any(|(.., rules)| {
                rules
                    .groups
                    .iter()
                    .any(|group| group.dues.is_some_and(|dues| dues.arrears.is_some()))
            }),
            "people.*.renewal" => {
                group.is_some_and(|group| group.tranches.is_some() && self.may_want_to_leave(group))
            }
            key if key.starts_with("people.*.exit_threshold") => {
                group.is_some_and(|group| self.may_want_to_leave(group)) || self.asks_for_mood()
            }
            "people.*.omega" | "feelings.overruled" => {
                !self.cells.is_empty() || self.sources.iter().any(|it| it.pays == Pays::AtOnce)
            }
            "value.trust_rate" | "feelings.delay_per_day" => !self.cells.is_empty(),
            "people.*.diligence" => group.is_some_and(|group| {
                self.uses_diligence_of(&group.name)
                    || self.organisation.adversary.is_some() && self.reads_reports(&group.name)
            }),
            "bodies.*.elected.diligence" => {
                path.split('.').nth(1).is_some_and(|body| self.uses_diligence_of_seats(body))
            }
            "feelings.misfit" => self.declares_aims(),
            "vigilance.second_look" => stages.any(|stage| {
                matches!(stage.mechanism.asks(), Asks::Ballot | Asks::Objection | Asks::Consent)
            }),
            "vigilance.listening" | "vigilance.voices" => {
                stages.any(|stage| stage.at_meeting) || self.bodies.iter().any(|body| body.forum)
            }
            "value.repair" => stages.any(|stage| matches!(stage.on_block, Next::Revise { .. })),
            "participation.rally_holding" => self.organisation.participation.rally.0 > 1.0,
            "feelings.impunity" => self.organisation.adversary.is_some(),
            "vigilance.hindsight" => self
                .kinds
                .iter()
                .any(|kind| kind.instalments.is_some_and(|it| it.reviewed_by.is_some())),
            "vigilance.signs_within" => self.has_duties(),
            "hours.meeting" => self.bodies.iter().any(|body| body.meets.is_some()),
            "hours.working_day" => !self.cells.is_empty(),
            "hours.item" => self
                .all_versions()
                .flat_map(|(.., rules)| &rules.bodies)
                .any(|body| body.meets.is_some()),
            "leverage.deference" => self.has_deference(),
            "feelings.waiting" => {
                !matches!(self.organisation.exit.takes, Takes::ProRata | Takes::Nothing)
            }
            "sanctions.inquiry"
            | "sanctions.recover.share"
            | "sanctions.recover.takes"
            | "audit.finds" => self.organisation.adversary.is_some(),
            key => !key.starts_with("captured.") || self.organisation.adversary.is_some(),
        }
    }
}
