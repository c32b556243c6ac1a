//! Applies the chosen events to a session's rule sets, giving the scenarios that are simulated.

use super::what_ifs::{ASSUMED_ATTACK, ATTACKS, FACTORS, OVERCHARGING};
use super::{Pair, Session, SessionContent, Settings, Side, what_ifs};
use crate::edit::apply;
use crate::rejection::Rejection;
use folkmoot_engine::scenario::{Problems, Scenario};
use folkmoot_explain::authority::AuthorityTable;
use folkmoot_runs::command_line::honest_edits;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// An amendment kept under a name. Only its what-ifs count, or else its difference from its
/// baseline, so it follows later corrections.
#[derive(Clone, PartialEq, Deserialize, Serialize)]
pub struct NamedProposal {
    /// The name of the amendment.
    pub name: String,
    /// The author's description of the amendment; may be empty.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub summary: String,
    /// The texts of the baseline and the draft when the amendment was kept.
    pub texts: [String; 2],
    /// The what-ifs that the user had picked for it.
    #[serde(default, skip_serializing_if = "Settings::is_empty")]
    pub what_ifs: Settings,
}

/// The rule sets to run, with the chosen events applied. A scenario's own adversary is left out
/// where possible, unless an attack is among the events. An event is measured from `reference` to
/// the baseline, and an amendment from the baseline to the draft.
#[derive(Clone)]
pub struct Staged {
    /// The baseline and the draft, with the events applied.
    pub pair: Pair,
    /// The baseline without the events; `None` if there are none.
    pub reference: Option<Arc<Side>>,
    /// Each chosen event in words, as the clause after "If" in a headline.
    pub events: Vec<String>,
    /// The baseline and the draft without the events, with the scope of their comparison; `None` if
    /// there are no events.
    pub(crate) calm: Option<[Arc<Side>; 2]>,
    /// The named amendments that still give a valid scenario, with the events applied.
    pub(crate) named: Vec<StagedProposal>,
    /// The name of each kept amendment that no longer applies to the baseline, and the reason;
    /// `None` if it changes nothing any more.
    pub(crate) misfits: Vec<(String, Option<String>)>,
    /// The id of the rule whose values the lever table compares; `None` for the default.
    pub(crate) lever: Option<String>,
}

/// A kept amendment, whose rule set has the chosen events applied.
#[derive(Clone)]
pub(crate) struct StagedProposal {
    pub name: String,
    pub summary: String,
    pub side: Arc<Side>,
}

impl Staged {
    /// Returns the baseline, and the draft if that differs.
    pub(crate) fn rule_sets(&self) -> Vec<&Scenario> {
        self.pair.scenarios()[..if self.pair.is_unchanged() { 1 } else { 2 }].to_vec()
    }

    /// Returns the named amendment whose rules equal the current draft's, if there is one.
    pub(crate) fn kept_draft(&self) -> Option<&StagedProposal> {
        self.named
            .iter()
            .find(|it| it.side.scenario.resolved == self.pair.sides[1].scenario.resolved)
    }

    /// Returns the baseline without the events and with them; `None` if there are none.
    pub(crate) fn event_pair(&self) -> Option<[&Scenario; 2]> {
        Some([&self.reference.as_ref()?.scenario, &self.pair.sides[0].scenario])
    }
}

/// Returns copies of the baseline and the draft that share one report scope, so that both report on
/// the same kinds of decision, cost bands and seats.
fn with_scope(sides: &[Arc<Side>; 2]) -> [Arc<Side>; 2] {
    let mut sides = sides.each_ref().map(|side| Side::clone(side));
    AuthorityTable::set_scope(sides.iter_mut().map(|side| &mut side.scenario).collect());
    sides.map(Arc::new)
}

impl Session {
    /// Returns the rule sets to simulate, with the chosen events applied. Fails if the draft is
    /// invalid.
    pub fn staged(&self) -> Result<&Staged, Rejection> {
        self.valid_pair().map(|_| self.staged.as_ref().expect("every valid pair is staged"))
    }

    /// Turns the event `id` on with `values`, or off if they are `None`, as a step of Undo. Fails,
    /// changing nothing, if the events cannot be applied to both rule sets.
    pub(crate) fn set_event(
        &mut self,
        id: &str,
        values: Option<Vec<String>>,
    ) -> Result<(), Rejection> {
        let mut events = self.events.clone();
        what_ifs::choose_event(&mut events, id, values);
        self.with_events(&self.texts, &events)?;

        let before = self.content();
        self.events = events;
        self.record_step(before);
        self.load();
        Ok(())
    }

    /// Removes the slides of the events that are not chosen, as a step of Undo.
    pub(crate) fn forget_slide_events(&mut self) {
        self.change_content(
            SessionContent { slide_events: Settings::new(), ..self.content() },
            None,
        );
    }

    /// Replaces the chosen events, silently dropping any that do not fit the rules.
    pub(crate) fn set_fitting_events(&mut self, events: Settings) {
        self.events = events;
        self.load();
    }

    /// Turns on or off the event that includes the scenario's own adversary in the runs.
    pub(crate) fn show_assumed_attack(&mut self, is_shown: bool) {
        if self.events.contains_key(ASSUMED_ATTACK) != is_shown {
            what_ifs::choose_event(&mut self.events, ASSUMED_ATTACK, is_shown.then(Vec::new));
            self.load();
        }
    }

    /// Chooses the rule whose values the lever table compares. `None` picks the first lever that
    /// the draft changes, or else the first of all.
    pub(crate) fn show_lever(&mut self, id: Option<String>) {
        if self.lever != id {
            self.lever = id;
            self.load();
        }
    }

    /// Replaces the kept amendments, as a step of Undo.
    pub fn set_named(&mut self, named: Vec<NamedProposal>) {
        let before = self.content();
        self.named = named;
        self.record_step(before);
        self.load();
    }

    /// Returns the current baseline, and that baseline with a named amendment applied, both without
    /// events. Fails if the amendment no longer applies.
    pub fn named_sides(&self, proposal: &NamedProposal) -> Result<[Arc<Side>; 2], Problems> {
        let draft = self.amended(&self.texts[0], proposal)?;
        self.load_sides(&[self.texts[0].clone(), draft])
    }

    /// Rebuilds `staged` by applying the chosen events to the rule sets. Drops the events that no
    /// longer fit, such as the notice of a funder who was removed.
    pub(super) fn stage(&mut self) {
        let Some(pair) = self.pair.clone() else { return };

        let mut sides = self.with_events(&self.texts, &self.events);
        if sides.is_err() {
            for (id, values) in std::mem::take(&mut self.events) {
                self.events.insert(id.clone(), values);
                if self.with_events(&self.texts, &self.events).is_err() {
                    self.events.remove(&id);
                }
            }
            sides = self.with_events(&self.texts, &self.events);
        }

        // A stored meeting may have several attacks, each for a slide of its own.
        let attack = ATTACKS.into_iter().rfind(|id| self.events.contains_key(*id));
        let clause = |(id, values): (&String, &Vec<String>)| {
            if ATTACKS.contains(&id.as_str()) && attack != Some(id) {
                return None;
            }
            Some(what_ifs::find(id)?.clause?(&pair.sides[0], values))
        };
        let (named, misfits) = self.stage_kept_amendments();
        let calm = (!self.events.is_empty()).then(|| {
            self.with_events(&self.texts, &Settings::new()).unwrap_or_else(|_| pair.sides.clone())
        });

        self.staged = Some(Staged {
            misfits,
            lever: self.lever.clone(),
            reference: calm.as_ref().map(|[baseline, _]| baseline.clone()),
            calm: calm.as_ref().map(with_scope),
            events: self.with_one_plan(&self.events).iter().filter_map(clause).collect(),
            named,
            pair: Pair { sides: with_scope(&sides.unwrap_or_else(|_| pair.sides.clone())), ..pair },
        });
    }

    /// Returns [`Staged::named`] and [`Staged::misfits`].
    fn stage_kept_amendments(&self) -> (Vec<StagedProposal>, Vec<(String, Option<String>)>) {
        let mut named = Vec::new();
        let mut misfits = Vec::new();
        for kept @ NamedProposal { name, summary, .. } in &self.named {
            match self.named_sides(kept) {
                Err(problems) => misfits.push((name.clone(), Some(Rejection::from(problems).1))),
                Ok([old, new]) if old.scenario.resolved == new.scenario.resolved => {
                    misfits.push((name.clone(), None));
                }
                Ok(sides) => {
                    let texts = sides.map(|side| side.text.clone());
                    if let Ok([_, side]) = self.with_events(&texts, &self.events) {
                        named.push(StagedProposal {
                            name: name.clone(),
                            summary: summary.clone(),
                            side,
                        });
                    }
                }
            }
        }
        (named, misfits)
    }

    /// Returns the `events`, in which the thief has the worst plan under the present rules that
    /// also fits the draft and every kept amendment.
    fn with_one_plan(&self, events: &Settings) -> Settings {
        let mut events = events.clone();
        if let Some(values) = events.get_mut(OVERCHARGING)
            && let Some(Pair { sides: [baseline, draft], .. }) = &self.pair
        {
            let kept =
                self.named.iter().filter_map(|it| Some(self.named_sides(it).ok()?[1].clone()));
            let sides: Vec<Arc<Side>> = kept.chain([draft.clone()]).collect();
            let mut plans = baseline.ranked_plans().iter();
            let place = plans.position(|plan| sides.iter().all(|side| plan.fits(side)));
            *values = vec![place.unwrap_or(0).to_string()];
        }
        events
    }

    /// Returns the baseline and the draft with their adversary removed; `None` if either is invalid
    /// without it.
    fn without_attack(&self, sides: &[Arc<Side>; 2]) -> Option<[Arc<Side>; 2]> {
        let honest = |side: &Side| apply(&self.name(), &side.text, &honest_edits()).ok();
        let texts = [honest(&sides[0])?, honest(&sides[1])?];
        self.load_sides(&texts).ok().filter(|sides| sides[0].text == texts[0])
    }

    fn with_events(
        &self,
        texts: &[String; 2],
        events: &Settings,
    ) -> Result<[Arc<Side>; 2], Rejection> {
        let plain = match self.pair.as_ref().filter(|_| *texts == self.texts) {
            Some(pair) => pair.sides.clone(),
            None => self.load_sides(texts)?,
        };

        let is_attacked = ATTACKS.iter().any(|id| events.contains_key(*id));
        let has_attack = plain.iter().any(|side| side.resolved.at("adversary").is_some());
        let honest = (has_attack && !is_attacked).then(|| self.without_attack(&plain)).flatten();
        let plain = honest.unwrap_or(plain);
        if events.is_empty() {
            return Ok(plain);
        }

        let misfit = || Rejection::invalid("This event does not fit both rule sets.");
        let events = self.with_one_plan(events);
        let present = self.pair.as_ref().map_or(&plain[0], |pair| &pair.sides[0]);
        let staged = |side: &Side| {
            let model = |id: &str| if FACTORS.contains(&id) { side } else { present };
            let edits = events.iter().map(|(id, it)| (what_ifs::find(id)?.edits)(model(id), it));
            let edits = edits.collect::<Option<Vec<_>>>().ok_or_else(misfit)?.concat();
            Ok::<_, Rejection>(apply(&self.name(), &side.text, &edits)?)
        };

        let texts = [staged(&plain[0])?, staged(&plain[1])?];
        Some(self.load_sides(&texts)?).filter(|sides| sides[0].text == texts[0]).ok_or_else(misfit)
    }
}
