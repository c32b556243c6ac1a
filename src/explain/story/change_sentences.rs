//! Sentences on changes and on members who come and go, each from the events of one day.

use super::scene::Scene;
use crate::change_conditions::{among, criteria, noun, range, survey_range, the_group};
use crate::words::{self, count, counted, number};
use folkmoot_base::format::verb_ending;
use folkmoot_base::units::{CellId, ChangeId, GroupId, PartyId, Ratio, Tick, Ticks};
use folkmoot_engine::event::{Event, Indicator};
use folkmoot_engine::scenario::{Conditions, Survey};

impl Scene<'_> {
    pub(super) fn change_name(&self, change: ChangeId) -> &str {
        &self.names.scenario.changes[change.idx()].name
    }

    pub(super) fn cell_name(&self, cell: CellId) -> &str {
        &self.names.scenario.cells[cell.idx()].name
    }

    pub(super) fn group_of(&self, party: PartyId) -> GroupId {
        self.world.parties().group()[party.idx()]
    }

    /// Describes the arrival of newcomers: `core 5 joins`, `four members join the core team`.
    pub(super) fn describe_arrival(&self, parties: &[PartyId]) -> String {
        let scenario = self.names.scenario;
        let n = u32::try_from(parties.len()).unwrap_or(u32::MAX);
        let Some(group) = parties.first().map(|party| self.group_of(*party)) else {
            return "nobody joins".to_owned();
        };
        match self.cell_opened(group) {
            Some(cell) => {
                format!("cell {} forms with {}", self.cell_name(cell), counted(n, "member"))
            }
            None if n == 1 => format!("{} joins", self.names.party(parties[0])),
            None => format!("{} join {}", counted(n, "member"), the_group(scenario, group)),
        }
    }

    /// Describes the move of `n` members to another cell: `cell research splits: five members form
    /// cell fieldwork`.
    pub(super) fn describe_split(&self, from: PartyId, to: PartyId, n: u32) -> String {
        let [old, new] = [from, to].map(|party| self.names.group(self.group_of(party)));
        let verb = if self.cell_opened(self.group_of(to)).is_some() { "form" } else { "join" };
        format!("cell {old} splits: {} {verb}{} cell {new}", counted(n, "member"), verb_ending(n))
    }

    /// Returns a group's cell, if it has formed today.
    pub(super) fn cell_opened(&self, group: GroupId) -> Option<CellId> {
        let cell =
            self.names.scenario.cells.iter().position(|cell| cell.group == group).map(CellId::at);
        cell.filter(|cell| self.world.events().contains(&Event::CellOpened(*cell)))
    }

    pub(super) fn describe_survey(&self, change: ChangeId, unhappy: u32, answered: u32) -> String {
        format!(
            "a survey is held for change {}: {}",
            self.change_name(change),
            describe_answers(unhappy, answered)
        )
    }

    pub(super) fn describe_confirmation(&self, change: ChangeId) -> String {
        let what = if self.world.changes_in_force().contains(change) {
            "is now permanent"
        } else {
            "will return for good"
        };
        format!("change {} {what}", self.change_name(change))
    }

    /// Returns the reasons why a change is triggered today, such as its date or a condition that is
    /// met.
    ///
    /// * `prerequisite`: the last change that it waited for, and when that first began.
    pub(super) fn reasons(
        &self,
        id: ChangeId,
        prerequisite: Option<(ChangeId, Tick)>,
    ) -> Vec<String> {
        let clock = self.names.scenario.clock;
        let change = &self.names.scenario.changes[id.idx()];
        let is_due = change.at > Ticks(0) && self.now == Tick(0) + change.at;
        let mut reasons = Vec::from_iter(is_due.then(|| "its date has come".to_owned()));

        // A prerequisite that was met long ago explains nothing about today.
        let is_recent =
            |(_, began): &(ChangeId, Tick)| self.now.since(*began) <= change.wait.max(Ticks(1));
        reasons.extend(prerequisite.filter(is_recent).map(|(other, began)| {
            format!(
                "{} began {} ago",
                self.change_name(other),
                words::length(clock, self.now.since(began))
            )
        }));

        reasons.extend(
            change
                .every
                .map(|every| format!("it is reviewed every {}", words::length(clock, every))),
        );
        reasons.extend(self.conditions_met(id));
        reasons.extend(change.chance.map(|_| "it comes about by chance".to_owned()));
        reasons
    }

    /// Describes the entry of a change's `when` that holds today, with the values that were read.
    /// Events do not name the entry, so only the values are reported unless exactly one entry fits.
    fn conditions_met(&self, id: ChangeId) -> Vec<String> {
        let mut readings = Vec::new();
        let mut answers = None;
        for event in self.world.events() {
            match *event {
                Event::Observed(change, indicator, value) if change == id => {
                    readings.push((indicator, value))
                }
                Event::Surveyed(change, unhappy, answered) if change == id => {
                    answers = Some((unhappy, answered))
                }
                _ => {}
            }
        }

        let entries = self.names.scenario.changes[id.idx()].when.iter();
        let mut fitting: Vec<Vec<String>> =
            entries.filter_map(|entry| self.entry_met(entry, &readings, answers)).collect();
        if fitting.len() == 1 {
            return fitting.remove(0);
        }

        let values = readings.iter().map(|(indicator, value)| describe_reading(*indicator, *value));
        values
            .chain(answers.map(|(unhappy, answered)| describe_answers(unhappy, answered)))
            .collect()
    }

    /// Describes how the readings and survey answers meet an entry of `when`; `None` if they belong
    /// to another entry or do not meet this one.
    fn entry_met(
        &self,
        entry: &Conditions,
        readings: &[(Indicator, f64)],
        answers: Option<(u32, u32)>,
    ) -> Option<Vec<String>> {
        let scenario = self.names.scenario;
        let mut parts = Vec::new();
        for criterion in criteria(scenario, entry) {
            let (_, value) = readings.iter().find(|(indicator, value)| {
                *indicator == criterion.indicator && criterion.bounds.contain(*value)
            })?;
            parts.push(format!(
                "{} is {} ({})",
                criterion.subject,
                number(*value),
                range(criterion.bounds)
            ));
        }
        if parts.len() != readings.len() {
            return None;
        }

        if let Some(survey) = entry.unhappy {
            let (unhappy, answered) = answers.filter(|&(unhappy, answered)| {
                is_survey_condition_met(survey, unhappy, answered)
            })?;
            let answers = describe_answers(unhappy, answered);
            parts.push(format!(
                "in a survey of {}, {answers} ({})",
                among(scenario, survey.of),
                survey_range(survey)
            ));
        }
        Some(parts)
    }
}

pub(super) fn describe_reading(indicator: Indicator, value: f64) -> String {
    format!("{} is {}", noun(indicator), number(value))
}

fn is_survey_condition_met(survey: Survey, unhappy: u32, answered: u32) -> bool {
    let exceeds = |share: Ratio| share.is_exceeded_by(unhappy.into(), answered.into());
    answered > 0 && survey.above.is_none_or(exceeds) && !survey.at_most.is_some_and(exceeds)
}

fn describe_answers(unhappy: u32, answered: u32) -> String {
    match (unhappy, answered) {
        (_, 0) => "nobody answers".to_owned(),
        (_, 1) => {
            format!("the one who answers is {}unhappy", if unhappy == 0 { "not " } else { "" })
        }
        (0, _) => format!("none of the {} who answer is unhappy", count(answered)),
        _ => format!(
            "{} of the {} who answer {} unhappy",
            count(unhappy),
            count(answered),
            if unhappy == 1 { "is" } else { "are" }
        ),
    }
}
