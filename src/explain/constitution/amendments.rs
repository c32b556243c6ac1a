//! Describes each change of the rules: what triggers it, who decides, what it does and alters, and
//! when it ends.

use super::changes::{Redline, compare_chapters};
use super::{Chapter, TextRenderer};
use crate::change_conditions::{among, criteria, describe_jump, range, survey_range, the_group};
use crate::words::{decisions, list};
use folkmoot_base::format::{self, verb_ending};
use folkmoot_base::text::{Prose, counted, exact_part};
use folkmoot_base::units::{CellId, ChangeId, DAYS_PER_YEAR, Ticks};
use folkmoot_engine::scenario::{
    Change, ChangeSet, Conditions, Effect, Movement, Pending, Scenario,
};

/// Returns the title of the chapter on a change.
pub fn change_title(scenario: &Scenario, change: &Change) -> String {
    format!("Change: {}", scenario.called(&change.name))
}

/// Returns what a change's edits alter between two versions of one rule set. Edits that no sentence
/// covers are quoted.
pub(crate) fn alterations(change: &Change, versions: [&Scenario; 2]) -> Vec<Redline> {
    let mut found = compare_chapters(
        versions[1],
        versions.map(|scenario| TextRenderer { scenario }.rule_chapters()),
    );

    let redline = |subject, [removed, added]: [Prose; 2]| Redline {
        chapter: "Requests".to_owned(),
        subject,
        removed,
        added,
    };
    for (old, new) in versions[0].sources.iter().zip(&versions[1].sources) {
        let rates = [old, new].map(|source| {
            Prose::default().and_if(
                source.dates.months().is_none(),
                format!("requests are made {}", frequency(source.per_day)),
            )
        });
        found.extend((rates[0] != rates[1]).then(|| redline(versions[1].called(&new.name), rates)));
    }

    if found.is_empty() && !change.edits.is_empty() {
        let edits = Prose::default()
            .and_any(change.edits.iter().map(|(path, value)| format!("the key {path} is {value}")));
        found.push(Redline {
            chapter: "Settings".to_owned(),
            ..redline(String::new(), [Prose::default(), edits])
        });
    }
    found
}

/// A daily rate up to this is told in years.
const ONCE_IN_TWO_YEARS: f64 = 0.5 / DAYS_PER_YEAR;

/// Words a daily rate as a frequency: `once in 30 days on average`.
pub(super) fn frequency(per_day: f64) -> String {
    match per_day {
        ..=0.0 => "never".to_owned(),
        1.0.. => format!("at an average rate of {} a day", format::trimmed(per_day, 2)),
        ..=ONCE_IN_TWO_YEARS => {
            format!(
                "once in {} years on average",
                format::trimmed(1.0 / per_day / DAYS_PER_YEAR, 1)
            )
        }
        _ => format!("once in {} days on average", format::trimmed(1.0 / per_day, 1)),
    }
}

impl TextRenderer<'_> {
    /// Returns one chapter for each change that the rules declare, without the adversary's
    /// amendments.
    pub(super) fn change_chapters(&self) -> Vec<Chapter> {
        self.declared_changes().map(|(id, change)| self.change_chapter(id, change)).collect()
    }

    pub(crate) fn declared_changes(&self) -> impl Iterator<Item = (ChangeId, &Change)> {
        let all =
            self.scenario.changes.iter().enumerate().map(|(at, change)| (ChangeId::at(at), change));
        all.filter(|(_, change)| !change.never && !change.is_attack)
    }

    fn change_chapter(&self, id: ChangeId, change: &Change) -> Chapter {
        let scenario = self.scenario;
        let before = self.prerequisites(change);
        let title = change_title(scenario, change);
        if let Some(missing) = before.iter().find(|other| scenario.changes[other.idx()].never) {
            let why = format!(
                "it never begins, because it waits for {}, which is switched off",
                self.change_name(missing)
            );
            return Chapter::from_clauses(&title, [("beginning", Prose::of(why))]);
        }

        let effects = Prose::default()
            .and_any(change.effects.iter().map(|effect| self.describe_effect(*effect)));
        let mut clauses = vec![
            ("beginning".to_owned(), self.beginning_clause(change)),
            ("effects".to_owned(), effects),
        ];

        if let [Some(old), Some(new)] =
            [before, before.with(id, true)].map(|in_force| scenario.version_under(in_force))
        {
            for altered in alterations(change, [scenario.version(old), scenario.version(new)]) {
                let quote = |lead: &str, sentences: &Prose| {
                    (!sentences.0.is_empty()).then(|| format!("{lead} \"{}\"", sentences.text()))
                };
                let lead = if altered.removed.0.is_empty() {
                    "this is added:"
                } else {
                    "it is replaced by:"
                };
                let parts = [
                    quote("this no longer applies:", &altered.removed),
                    quote(lead, &altered.added),
                ];
                let mut parts = parts.into_iter().flatten();
                let first = parts.next().map(|part| format!("{}: {part}", altered.place()));
                let sentences =
                    first.into_iter().chain(parts.map(|part| folkmoot_base::text::capital(&part)));
                clauses.push((altered.place(), Prose(sentences.collect())));
            }
        }

        clauses.push(("end".to_owned(), self.end_clause(change)));
        Chapter::from_clauses(
            &title,
            clauses.iter().map(|(subject, sentences)| (subject.as_str(), sentences.clone())),
        )
    }

    /// Returns all changes that must have begun before this one, directly or not.
    pub(crate) fn prerequisites(&self, change: &Change) -> ChangeSet {
        let changes = &self.scenario.changes;
        let widen = |set: ChangeSet, _| {
            set.iter().fold(set, |set, other| {
                changes[other.idx()].after.iter().fold(set, |set, earlier| set.with(earlier, true))
            })
        };
        changes.iter().fold(change.after, widen)
    }

    fn change_name(&self, change: ChangeId) -> String {
        format!("\"{}\"", self.scenario.called(&self.scenario.changes[change.idx()].name))
    }

    fn change_names(&self, changes: ChangeSet) -> Option<String> {
        let names: Vec<String> = changes.iter().map(|change| self.change_name(change)).collect();
        (!names.is_empty()).then(|| list(&names))
    }

    pub(crate) fn beginning_clause(&self, change: &Change) -> Prose {
        let after = self.change_names(change.after);
        let date =
            (change.at > Ticks(0)).then(|| format!("{} after the start", self.fmt_time(change.at)));
        let has_wait = change.wait > Ticks(1)
            || change.when.is_empty() && change.every.is_none() && change.chance.is_none();
        let prerequisite = after.as_ref().filter(|_| !has_wait && change.every.is_none());
        let wait = after.as_ref().filter(|_| has_wait).map(|after| {
            format!("{} after {after} began", self.fmt_time(change.wait.max(Ticks(1))))
        });
        let earliest: Vec<String> = date.into_iter().chain(wait).collect();

        let verb = if change.proposed.is_some() { "is proposed" } else { "begins" };
        let entries: Vec<String> =
            change.when.iter().map(|entry| self.describe_conditions(entry)).collect();
        let condition = if entries.is_empty() {
            String::new()
        } else {
            format!(" on which {}", entries.join(", or on which "))
        };
        let day = if change.every.is_some() { "review day" } else { "day" };
        let is_dated = change.every.is_none() && change.chance.is_none() && entries.is_empty();

        let trigger = match (change.chance, &earliest[..]) {
            (_, []) if is_dated => format!("it {verb} at the start"),
            (_, [only]) if is_dated => format!("it {verb} {only}"),
            (Some(rate), _) => format!(
                "it {verb} by chance, on a {day}{condition}; if every day counted, {}",
                frequency(rate)
            ),
            (None, _) if entries.is_empty() && change.every.is_none() => {
                format!("it {verb} as soon as it may")
            }
            (None, _) => format!("it {verb} on the first {day}{condition}"),
        };

        let reviews = change.every.map(|every| {
            let from = after
                .as_ref()
                .map_or_else(|| "the start".to_owned(), |after| format!("when {after} began"));
            format!("a review is held every {}, counted from {from}", self.fmt_time(every))
        });
        let is_bounded = earliest.len() > usize::from(is_dated);

        let motion = change.proposed.map(|source| {
            let source = &self.scenario.sources[source.idx()];
            let route =
                decisions(&self.scenario.called(&self.scenario.kinds[source.kind.idx()].name));
            Prose::of(format!(
                "the motion is brought from {}, and takes the steps of {route}",
                self.the_body(source.body)
            ))
            .and("the change begins on the morning after it passes")
        });

        Prose::default()
            .and_any(reviews)
            .and(trigger)
            .and_if(
                is_bounded,
                format!("that is no sooner than {}", earliest.join(", and no sooner than ")),
            )
            .and_any(prerequisite.map(|after| format!("{after} must have begun first")))
            .then(motion)
    }

    fn describe_conditions(&self, entry: &Conditions) -> String {
        let numbers = criteria(self.scenario, entry)
            .into_iter()
            .map(|one| format!("{} is {}", one.subject, range(one.bounds)));
        let survey = entry.unhappy.map(|survey| {
            format!(
                "the share of unhappy answers in a survey of {} is {}",
                among(self.scenario, survey.of),
                survey_range(survey)
            )
        });
        numbers.chain(survey).collect::<Vec<_>>().join(" and ")
    }

    pub(crate) fn describe_effect(&self, effect: Effect) -> String {
        let scenario = self.scenario;
        let team = |cell: CellId| the_group(scenario, scenario.cells[cell.idx()].group);
        let members =
            |n: u32, verb: &str| format!("{} {verb}{}", counted(n, "member"), verb_ending(n));
        let at_once = self.without_notice();

        match effect {
            Effect::Joins(Movement { group, count, .. }) => {
                format!(
                    "{} {}",
                    members(count.unwrap_or(scenario.groups[group.idx()].count), "join"),
                    the_group(scenario, group)
                )
            }
            Effect::Leaves(Movement { group, count, notice: true }) => {
                let name = the_group(scenario, group);
                let is_cell = scenario.cells.iter().any(|cell| cell.group == group);
                let who = count.map_or("every member".to_owned(), |n| counted(n, "member"));
                let lot = count.map_or("", |_| ", drawn by lot,");
                let s = verb_ending(count.unwrap_or(1));
                let closes = if is_cell && count.is_none() {
                    "; the team closes when the last has left"
                } else {
                    ""
                };
                format!(
                    "{who} of {name}{lot} give{s} notice as soon as the terms of exit allow, and will not take it back{closes}"
                )
            }
            Effect::Leaves(Movement { group, count: Some(n), .. }) => {
                format!(
                    "{} {}, drawn by lot{at_once}",
                    members(n, "leave"),
                    the_group(scenario, group)
                )
            }
            Effect::Leaves(Movement { group, count: None, .. })
                if scenario.cells.iter().any(|cell| cell.group == group) =>
            {
                format!(
                    "{} closes: its members leave, its requests are withdrawn and its unspent money is freed",
                    the_group(scenario, group)
                )
            }
            Effect::Leaves(Movement { group, count: None, .. }) => {
                format!("every member of {} leaves{at_once}", the_group(scenario, group))
            }
            Effect::Splits { cell, into } => {
                format!("the half of {} who joined last form {}", team(cell), team(into))
            }
            Effect::Purpose(jump) => describe_jump(jump),
            Effect::Loses(share) => {
                format!("{} of the uncommitted money is lost", exact_part(share))
            }
            Effect::Trains(course) => {
                let each = (course.cost.0 > 0)
                    .then(|| format!(", at {} each", self.fmt_money(course.cost)));
                format!(
                    "the members of {} are trained{}",
                    the_group(scenario, course.group),
                    each.unwrap_or_default()
                )
            }
            Effect::Election(body) => {
                format!(
                    "all terms in {} end, and an election is held in which those in office may stand",
                    self.the_body(body)
                )
            }
        }
    }

    pub(crate) fn end_clause(&self, change: &Change) -> Prose {
        let has_edits = !change.edits.is_empty();
        let lasts = change.lasts.map(|lasts| {
            let unless = change.confirm.map_or_else(String::new, |after| {
                format!(
                    ", unless a second motion, brought {} after it began, confirms it",
                    self.fmt_time(after)
                )
            });
            format!("it expires after {}{unless}", self.fmt_time(lasts))
        });

        let again = change.again_after.map(|pause| {
            match (change.lasts.is_some() || !has_edits, change.proposed.is_some()) {
                (true, true) => format!(
                    "it may be proposed again {} after it has ended or failed",
                    self.fmt_time(pause)
                ),
                (false, true) => format!(
                    "if the motion fails, it may be brought again after {}",
                    self.fmt_time(pause)
                ),
                (true, false) if change.lasts.is_none() => {
                    format!("its effects may repeat {} later", self.fmt_time(pause))
                }
                (true, false) => {
                    format!("it may recur {} after it has ended", self.fmt_time(pause))
                }
                (false, false) => "it does not recur".to_owned(),
            }
        });
        let once = if change.proposed.is_some() {
            "it is proposed only once"
        } else {
            "it happens only once"
        };

        let pending = match change.pending {
            Pending::Finish => "open requests keep the steps under which they were made",
            Pending::Restart if change.lasts.is_some() => {
                "when it begins or expires, open requests whose steps it alters start again"
            }
            Pending::Restart => "open requests whose steps it alters start again",
        };
        let overrides = self.change_names(change.overrides);

        Prose::default()
            .and_any(lasts.or_else(|| has_edits.then(|| "it is permanent".to_owned())))
            .and_any(again.or_else(|| {
                (change.lasts.is_some() || change.proposed.is_some()).then(|| once.to_owned())
            }))
            .and_if(change.edits.iter().any(|(path, _)| path.starts_with("decisions")), pending)
            .and_any(
                overrides
                    .map(|others| format!("where it conflicts with {others}, it takes precedence")),
            )
    }
}
