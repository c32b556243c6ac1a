//! Keeps the minutes of an organisation that changes: why each change begins, what it alters, and
//! who comes and goes.

use super::event_grouping::Moment;
use super::scene::Scene;
use crate::change_conditions::describe_jump;
use crate::constitution::alterations;
use crate::words::{self, counted, list};
use folkmoot_base::text::{Prose, capital, visible};
use folkmoot_base::units::{ChangeId, GroupId, PartyId, ProposalId, Tick};
use folkmoot_engine::event::{Event, Reason};
use folkmoot_engine::scenario::{Effect, Scenario};
use folkmoot_engine::world::{Subject, World};

/// Days of a recurring change that the summary lists before it counts them.
const MAX_LISTED_DAYS: usize = 5;

/// What has changed so far in one run.
#[derive(Default)]
pub(super) struct Minutes {
    beginnings: Vec<(ChangeId, Tick)>,
    /// Changes that were confirmed after they had expired, and have not returned yet.
    returning: Vec<ChangeId>,
    /// Members who have left, each with the day on which its successor is due.
    vacancies: Vec<(PartyId, Tick)>,
    n_joined: u32,
    n_left: u32,
}

/// One line of the minutes, and the change that it is about.
pub(super) type Entry = (Option<ChangeId>, String);

impl Minutes {
    /// Takes in a day, and returns its lines on changes, then one on members, cells and money.
    pub(crate) fn record(&mut self, scene: &Scene, events: &[Event]) -> Vec<Entry> {
        if !scene.names.scenario.evolves() {
            return Vec::new();
        }
        let mut entries = Vec::new();
        for event in events {
            if let Some((change, lines)) = self.record_change(scene, events, *event) {
                entries.extend(lines.into_iter().map(|line| (Some(change), line)));
            }
        }
        let movements = self.record_movements(scene, events);
        entries.extend((!movements.is_empty()).then(|| (None, movements.join("; ") + ".")));
        entries.into_iter().map(|(change, line)| (change, visible(&line).into_owned())).collect()
    }

    /// Summarises the run: when each change began, and how the membership developed.
    pub(crate) fn in_all(&self, scene: &Scene) -> Vec<String> {
        let scenario = scene.names.scenario;
        let mut begun = Vec::new();
        let mut never = Vec::new();
        for (at, change) in scenario.changes.iter().enumerate().filter(|(_, change)| !change.never)
        {
            let ticks: Vec<Tick> = self
                .beginnings
                .iter()
                .filter(|(id, _)| id.idx() == at)
                .map(|(_, tick)| *tick)
                .collect();
            let days: Vec<String> =
                ticks.iter().map(|tick| words::day(scenario.clock, *tick)).collect();
            match days.len() {
                0 => never.push(change.name.clone()),
                1 => begun.push((ticks[0], format!("{} on day {}", change.name, days[0]))),
                2..=MAX_LISTED_DAYS => {
                    begun.push((ticks[0], format!("{} on days {}", change.name, list(&days))))
                }
                n => begun
                    .push((ticks[0], format!("{} {n} times from day {}", change.name, days[0]))),
            }
        }

        begun.sort_by_key(|(first, _)| *first);
        let begun: Vec<String> = begun.into_iter().map(|(_, text)| text).collect();

        let n_now = u32::try_from(
            scene.world.parties().active().iter().filter(|is_active| **is_active).count(),
        );
        let n_first: u32 = scenario
            .groups
            .iter()
            .filter(|group| !group.membership.later)
            .map(|group| group.count)
            .sum();
        let [first, joined, left, last] =
            [n_first, self.n_joined, self.n_left, n_now.unwrap_or(u32::MAX)]
                .map(folkmoot_base::format::count);

        let changes = Prose::default()
            .and_if(!begun.is_empty(), format!("changes that began: {}", begun.join("; ")))
            .and_if(!never.is_empty(), format!("changes that never began: {}", never.join(", ")));
        let members = format!(
            "members: {first} at the start, {joined} joined, {left} left, {last} at the end"
        );
        changes.and_if(scenario.evolves(), members).0
    }

    fn record_change(
        &mut self,
        scene: &Scene,
        events: &[Event],
        event: Event,
    ) -> Option<(ChangeId, Vec<String>)> {
        let scenario = scene.names.scenario;
        let (change, line) = match event {
            Event::ChangeBegan(change) => {
                return Some((change, self.record_beginning(scene, change)));
            }
            Event::ChangeExpired(change) => (change, capital(&sentence(scene, event))),
            Event::Surveyed(change, ..) if !is_triggered(scene, events, change) => {
                (change, capital(&sentence(scene, event)) + "; nothing follows")
            }
            Event::Submitted(motion) => {
                let Some(Subject::Change(change)) = scene.world.proposals().subject()[motion.idx()]
                else {
                    return None;
                };
                let reasons = self.reasons(scene, change);
                if reasons.is_empty() || scenario.changes[change.idx()].is_attack {
                    return None;
                }
                (
                    change,
                    format!("Change {} comes up for decision{reasons}", scene.change_name(change)),
                )
            }
            Event::ChangeConfirmed(change) => {
                self.returning
                    .extend((!scene.world.changes_in_force().contains(change)).then_some(change));
                return None;
            }
            _ => return None,
        };

        Some((change, vec![line + "."]))
    }

    fn record_beginning(&mut self, scene: &Scene, id: ChangeId) -> Vec<String> {
        let scenario = scene.names.scenario;
        let in_force = scene.world.changes_in_force();
        let change = &scenario.changes[id.idx()];
        let is_first = self.first_began(id).is_none();
        self.beginnings.push((id, scene.now));
        if self.returning.extract_if(.., |other| *other == id).count() > 0 {
            return vec![format!("Change {} returns for good, as confirmed.", change.name)];
        }

        let again = if is_first { "" } else { " again" };
        let until = change.lasts.map_or_else(String::new, |lasts| {
            format!(", until day {}", words::day(scenario.clock, scene.now + lasts))
        });
        let why = if change.proposed.is_some() {
            ": its motion was carried".to_owned()
        } else {
            self.reasons(scene, id)
        };
        let jumps = change.effects.iter().filter_map(|effect| match effect {
            Effect::Purpose(jump) => Some(describe_jump(*jump)),
            _ => None,
        });
        let mut lines = vec![
            Prose::of(format!("change {} begins{again}{until}{why}", change.name))
                .and_any(jumps)
                .text(),
        ];

        if let [Some(old), Some(new)] =
            [false, true].map(|is_in| scenario.version_under(in_force.with(id, is_in)))
            && is_first
        {
            let versions = [old, new]
                .map(|version| with_present_members(scene.world, scenario.version(version)));
            for altered in alterations(change, versions.each_ref()) {
                let (mark, sentences) = if altered.added.0.is_empty() {
                    ("no longer", &altered.removed)
                } else {
                    ("from now on", &altered.added)
                };
                lines.push(format!("{}, {mark}: {}", altered.place(), sentences.text()));
            }
        }
        lines
    }

    fn first_began(&self, change: ChangeId) -> Option<Tick> {
        self.beginnings.iter().find(|(id, _)| *id == change).map(|(_, tick)| *tick)
    }

    /// Returns the reasons why a change is triggered today, after a colon; empty if there are none.
    fn reasons(&self, scene: &Scene, id: ChangeId) -> String {
        let after = scene.names.scenario.changes[id.idx()].after.iter();
        let last = after
            .filter_map(|other| Some((other, self.first_began(other)?)))
            .max_by_key(|(_, began)| *began);
        let reasons = scene.reasons(id, last);
        if reasons.is_empty() { String::new() } else { format!(": {}", reasons.join("; ")) }
    }

    /// Records the day's changes of membership, and returns sentences on arrivals, splits,
    /// closures, losses and departures at the start of the tick. Like events share a sentence.
    fn record_movements(&mut self, scene: &Scene, events: &[Event]) -> Vec<String> {
        let scenario = scene.names.scenario;
        for event in events {
            self.n_joined += u32::from(matches!(event, Event::Joined(_) | Event::AliasCreated(..)));
            self.n_left += u32::from(matches!(event, Event::AliasClosed(_)));
            if let Event::Left(party, reason, _) = *event {
                let wait = scenario.groups[scene.group_of(party).idx()].membership.replaced_after;
                let due = wait
                    .filter(|_| reason != Reason::Planned)
                    .map(|wait| scene.now + wait.ticks(scenario.clock));
                self.vacancies.extend(due.map(|due| (party, due)));
                self.n_left += 1;
            }
        }

        let movements: Vec<Event> = events.iter().copied().filter(is_movement).collect();
        let are_alike = |one: &Event, other: &Event| match (*one, *other) {
            (Event::Joined(a), Event::Joined(b))
            | (Event::Transferred(_, a), Event::Transferred(_, b)) => {
                scene.group_of(a) == scene.group_of(b)
            }
            (Event::Left(a, Reason::Planned, one), Event::Left(b, Reason::Planned, other)) => {
                (scene.group_of(a), one) == (scene.group_of(b), other)
            }
            _ => false,
        };

        let mut sentences: Vec<String> = Vec::new();
        for alike in movements.chunk_by(are_alike) {
            let parties: Vec<PartyId> = alike.iter().filter_map(super::party_of).collect();
            let text = match alike[0] {
                Event::Joined(party) => {
                    scene.describe_arrival(&parties)
                        + &self.fill_vacancies(scene, party, parties.len())
                }
                event => scene.sentence(&moment(event, parties)),
            };
            let is_capitalised = sentences.is_empty() && takes_capital(scene, alike);
            sentences.push(if is_capitalised { capital(&text) } else { text });
        }

        // A group that has gone gets no successors.
        self.vacancies.retain(|(_, due)| *due >= scene.now);
        sentences
    }

    /// Fills up to `n_joining` vacancies in the group of `newcomer`, and returns a clause that
    /// names the members replaced; empty if there are none.
    fn fill_vacancies(&mut self, scene: &Scene, newcomer: PartyId, n_joining: usize) -> String {
        let is_due = |(party, due): &mut (PartyId, Tick)| {
            *due <= scene.now && scene.group_of(*party) == scene.group_of(newcomer)
        };
        let replaced: Vec<PartyId> =
            self.vacancies.extract_if(.., is_due).take(n_joining).map(|(party, _)| party).collect();
        let who = words::few(&scene.names.parties(&replaced), "member");
        match u32::try_from(replaced.len()).unwrap_or(u32::MAX) {
            0 => String::new(),
            _ if replaced.len() == n_joining => format!(", in place of {who}"),
            n => format!(", {} in place of {who}", counted(n, "newcomer")),
        }
    }
}

/// Returns whether the minutes report an event, in which case no other line should.
pub(super) fn is_minuted(event: &Event) -> bool {
    is_movement(event)
        || matches!(
            event,
            Event::Observed(..)
                | Event::Surveyed(..)
                | Event::ChangeBegan(_)
                | Event::ChangeExpired(_)
                | Event::CellOpened(_)
        )
}

/// Returns the change that a motion would adopt or confirm.
pub(super) fn change_of(world: &World, motion: ProposalId) -> Option<ChangeId> {
    match world.proposals().subject()[motion.idx()]? {
        Subject::Change(change) | Subject::Confirmation(change) => Some(change),
        Subject::Dismissal(_)
        | Subject::Removal(..)
        | Subject::Suspension(_)
        | Subject::Reinstatement(_)
        | Subject::Appointment(..) => None,
    }
}

/// Returns a copy of `version` in which each group has today's number of members. A group that is
/// empty today keeps its declared number.
fn with_present_members(world: &World, version: &Scenario) -> Scenario {
    let mut rules = version.clone();
    for (at, group) in rules.groups.iter_mut().enumerate() {
        let n_present =
            u32::try_from(world.members_of(GroupId::at(at)).count()).unwrap_or(u32::MAX);
        group.count = if n_present > 0 { n_present } else { group.count };
    }
    rules
}

fn is_movement(event: &Event) -> bool {
    matches!(
        event,
        Event::Joined(_)
            | Event::Transferred(..)
            | Event::CellClosed(_)
            | Event::MoneyLost(_)
            | Event::Left(_, Reason::Planned | Reason::Turnover, _)
    )
}

/// Returns whether the sentence on like movements is capitalised at the start of a line, because it
/// begins with a count of members or the word `cell`.
fn takes_capital(scene: &Scene, alike: &[Event]) -> bool {
    match alike[0] {
        Event::Joined(party) => {
            alike.len() > 1 || scene.cell_opened(scene.group_of(party)).is_some()
        }
        Event::Left(_, Reason::Planned, _) => alike.len() > 1,
        Event::Transferred(..) | Event::CellClosed(_) => true,
        _ => false,
    }
}

/// Returns whether a change begins or is proposed today.
fn is_triggered(scene: &Scene, events: &[Event], change: ChangeId) -> bool {
    events.iter().any(|event| match *event {
        Event::ChangeBegan(other) => other == change,
        Event::Submitted(motion) => change_of(scene.world, motion) == Some(change),
        _ => false,
    })
}

fn moment(event: Event, parties: Vec<PartyId>) -> Moment {
    Moment {
        event,
        times: u32::try_from(parties.len()).unwrap_or(u32::MAX).max(1),
        parties,
        tally: super::Tally::default(),
    }
}

fn sentence(scene: &Scene, event: Event) -> String {
    scene.sentence(&moment(event, Vec::new()))
}
