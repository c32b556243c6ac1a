//! The narrator: reports a whole run in brief, or one proposal or member in full.

use super::case_log::{CaseLog, accused, is_sanction};
use super::event_grouping::{self, EventGroup, Moment, strands};
use super::member_actions::Deeds;
use super::minutes::{Minutes, change_of, is_minuted};
use super::scene::Scene;
use super::stage_tally::Tallies;
use crate::names::Names;
use folkmoot_base::text::capital;
use folkmoot_base::units::Money;
use folkmoot_base::units::{ChangeId, PartyId, ProposalId, Tick};
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::world::World;

/// The part of a run that a narrator reports.
#[derive(Clone, Debug, PartialEq)]
pub enum Focus {
    /// Everything, each stage of a proposal summed up where it ends.
    Everything,
    /// Every detail of the proposal with this display name.
    Proposal(String),
    /// What a party does, and what becomes of its own proposals.
    Party(PartyId),
}

/// Narrates a run day by day. It must be given every tick, from the first.
pub struct Narrator<'s> {
    display_names: Names<'s>,
    focus: Focus,
    stage_tallies: Tallies,
    /// The proposal that was asked about, once it has been submitted.
    pub chosen: Option<ProposalId>,
    member_actions: Deeds,
    cases: CaseLog,
    minutes: Minutes,
}

impl<'s> Narrator<'s> {
    /// Creates a narrator for one run of a scenario.
    pub fn new(scenario: &'s Scenario, focus: Focus) -> Narrator<'s> {
        let display_names = Names::of(scenario);
        let (stage_tallies, member_actions, cases, minutes) = Default::default();
        Narrator {
            display_names,
            focus,
            stage_tallies,
            chosen: None,
            member_actions,
            cases,
            minutes,
        }
    }

    /// Records the events of a tick and narrates them: one line for each proposal, member or matter
    /// in focus, and none on a quiet day.
    pub fn hear(&mut self, world: &World, events: &[Event]) -> Vec<String> {
        let now = last_tick(world);
        self.select_proposals(world, events);
        let strands = strands(now, events, world.closings(), &mut self.stage_tallies, |event| {
            self.cases.record(world, event)
        });
        let scene = Scene { names: &self.display_names, world, now };
        let minutes = self.minutes.record(&scene, events).into_iter();

        match self.focus {
            Focus::Everything => {
                let others =
                    strands.iter().filter_map(|strand| summarise_event_group(&scene, strand));
                minutes.map(|(_, line)| line).chain(others).collect()
            }
            Focus::Proposal(_) => {
                let chosen = strands
                    .iter()
                    .find(|strand| strand.about.is_some() && strand.about == self.chosen);
                let own = chosen
                    .and_then(|strand| narrate(&scene, strand, DetailLevel::Proposal))
                    .map(Narration::into_line);
                let motions = strands
                    .iter()
                    .filter(|strand| strand.about.is_some_and(|p| self.follows_from_chosen(p)));
                let change = self.chosen_change(world, now);
                let minutes = minutes
                    .filter(|(about, _)| about.is_some() && *about == change)
                    .map(|(_, line)| line);
                minutes
                    .chain(own)
                    .chain(motions.filter_map(|strand| summarise_event_group(&scene, strand)))
                    .collect()
            }
            Focus::Party(party) => {
                self.member_actions.take_in(party, events);
                let sanctions =
                    |moment: &Moment| is_sanction(&moment.event) && moment.parties.contains(&party);
                let own = |strand: &&EventGroup| {
                    strand.about.is_some_and(|p| concerns(world, p, party))
                        || strand.moments.iter().any(sanctions)
                };
                let doings = super::member_actions::lines(&scene, party, events);
                let own = strands
                    .iter()
                    .filter(own)
                    .filter_map(|strand| summarise_event_group(&scene, strand));
                doings.into_iter().chain(own).collect()
            }
        }
    }

    /// Returns the events of a tick that are in focus, as JSON objects. Use either this method or
    /// [`Narrator::hear`] for a run, not both.
    pub fn facts(&mut self, world: &World, events: &[Event]) -> Vec<serde_json::Value> {
        self.select_proposals(world, events);
        let now = last_tick(world);

        let mut facts = Vec::new();
        for event in events {
            let about = self.cases.record(world, event);
            let is_wanted = match self.focus {
                Focus::Everything => true,
                Focus::Proposal(_) => match *event {
                    Event::Observed(change, ..)
                    | Event::Surveyed(change, ..)
                    | Event::ChangeBegan(change) => self.chosen_change(world, now) == Some(change),
                    _ => {
                        about.is_some_and(|p| self.chosen == Some(p) || self.follows_from_chosen(p))
                    }
                },
                Focus::Party(party) => {
                    event_grouping::party(event) == Some(party)
                        || matches!(*event, Event::Transferred(_, to) if to == party)
                        || about.is_some_and(|p| concerns(world, p, party))
                }
            };
            facts.extend(
                is_wanted
                    .then(|| super::event_fields::facts(&self.display_names, world, now, event)),
            );
        }
        facts
    }

    /// Returns the closing summary of the run, proposal or member in focus, in sentences.
    pub fn in_all(&self, world: &World) -> Vec<String> {
        let scene = Scene { names: &self.display_names, world, now: last_tick(world) };
        match self.focus {
            Focus::Everything => {
                [super::summary::of_run(&scene, &self.cases), self.minutes.in_all(&scene)].concat()
            }
            Focus::Proposal(_) => self.chosen.map_or_else(Vec::new, |proposal| {
                super::summary::of_proposal(&scene, proposal, &self.cases)
            }),
            Focus::Party(party) => self.member_actions.in_all(&scene, party, &self.cases),
        }
    }

    /// Returns whether a proposal is a motion to which the chosen one gave rise.
    fn follows_from_chosen(&self, proposal: ProposalId) -> bool {
        self.chosen.is_some() && self.cases.origin(proposal) == self.chosen
    }

    /// Returns the change that the chosen motion is about, from the motion's submission until the
    /// tick after its decision.
    fn chosen_change(&self, world: &World, now: Tick) -> Option<ChangeId> {
        let is_current = |motion: &ProposalId| {
            world.proposals().outcome()[motion.idx()].is_none()
                || now.since(world.proposals().decided()[motion.idx()]).0 <= 1
        };
        change_of(world, self.chosen.filter(is_current)?)
    }

    fn select_proposals(&mut self, world: &World, events: &[Event]) {
        let Focus::Proposal(name) = &self.focus else { return };
        for event in events {
            if let Event::Submitted(proposal) = event
                && self.display_names.proposal(world, *proposal) == *name
            {
                self.chosen = Some(*proposal);
            }
        }
    }
}

/// Returns whether a proposal is a member's own, or a motion against that member.
fn concerns(world: &World, proposal: ProposalId, party: PartyId) -> bool {
    world.proposals().proposer()[proposal.idx()] == party || accused(world, proposal) == Some(party)
}

/// Returns the tick that the world has just completed.
fn last_tick(world: &World) -> Tick {
    Tick(world.now().0.saturating_sub(1))
}

/// Narrates a group of events in one brief line, in which the end of a stage sums up what happened
/// inside the stage.
fn summarise_event_group(scene: &Scene, strand: &EventGroup) -> Option<String> {
    let narration = narrate(scene, strand, DetailLevel::Run)?;
    let named = strand.moments.iter().any(|moment| matches!(moment.event, Event::Submitted(_)));
    match strand.about {
        Some(proposal) if !named => {
            Some(format!("{}: {}", scene.names.proposal(scene.world, proposal), narration.text))
        }
        _ => Some(narration.into_line()),
    }
}

/// The sentences about a group of events, joined by semicolons.
struct Narration {
    text: String,
    /// Whether the first word is capitalised when it begins a line.
    takes_capital: bool,
}

impl Narration {
    /// Returns the text as a line of its own.
    fn into_line(self) -> String {
        if self.takes_capital { capital(&self.text) } else { self.text }
    }
}

fn narrate(scene: &Scene, strand: &EventGroup, story: DetailLevel) -> Option<Narration> {
    // A check that finds nothing is left to the proposal's own story.
    let is_discovered =
        strand.moments.iter().any(|moment| matches!(moment.event, Event::Discovered(_)));
    let is_significant = |moment: &&Moment| {
        min_detail_level(moment) <= story
            || is_discovered && matches!(moment.event, Event::Checked(_))
    };
    let moments: Vec<&Moment> = strand.moments.iter().filter(is_significant).collect();
    let first = moments.first()?;

    let sentences: Vec<String> = moments.iter().map(|moment| scene.sentence(moment)).collect();
    Some(Narration {
        text: sentences.join("; ") + ".",
        takes_capital: takes_capital(scene, first.event),
    })
}

/// Returns whether an event's sentence is capitalised at the start of a line. A sentence that
/// begins with a name from the scenario never is.
fn takes_capital(scene: &Scene, event: Event) -> bool {
    match event {
        Event::Submitted(proposal) => !scene.submission_begins_with_name(proposal),
        Event::Decided(proposal, _) => scene.motion_aim(proposal).is_some(),
        Event::KeptBack(_)
        | Event::Completed(..)
        | Event::Bought(_)
        | Event::Borrowed(_)
        | Event::Sold(_)
        | Event::Recruited(..)
        | Event::Captured(_)
        | Event::Audited(_)
        | Event::ElectionHeld(..)
        | Event::ElectionPostponed(..) => true,
        _ => false,
    }
}

/// How detailed a narrative is, from the briefest. Each level includes the events of the levels
/// before it.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum DetailLevel {
    Run,
    Proposal,
    /// A level that no narrative uses, for events that never get a sentence of their own here.
    Everything,
}

/// Returns the briefest level of detail at which a moment is narrated.
fn min_detail_level(moment: &Moment) -> DetailLevel {
    match moment.event {
        event if is_minuted(&event) => DetailLevel::Everything,
        Event::Met(_, _, true) | Event::CostsPaid(_, Money(0)) => DetailLevel::Everything,
        Event::Reviewed(_, _, n_opposed, n_reviewers) if 2 * n_opposed <= n_reviewers => {
            DetailLevel::Proposal
        }
        // The end of the stage reports the objections that stand without a judge, who was decisive,
        // and how many took part.
        Event::Judged(_, _, true, 0) => DetailLevel::Proposal,
        Event::Decisive(..)
        | Event::GroupDecisive(..)
        | Event::AdversaryDecisive(_)
        | Event::TookPart(..)
        | Event::CouldTurn(..)
        | Event::DuesPaid(..)
        | Event::Chose(_) => DetailLevel::Everything,
        Event::StageOpened(..)
        | Event::Read(..)
        | Event::Tabled(..)
        | Event::Voted(..)
        | Event::Rallied(..)
        | Event::Marked(..)
        | Event::Checked(_)
        | Event::Drawn(..) => DetailLevel::Proposal,
        _ => DetailLevel::Run,
    }
}
