//! The screen of `stress --goal tactics`: the answer, the tactics that pay, and the threats.

use super::files::named_rows;
use crate::cli::command_line::Line;
use crate::cli::number_format::{aligned_table, header_row};
use crate::cli::stress::text::paragraph;
use folkmoot_analysis::stress::Mean;
use folkmoot_analysis::stress::tactics::{Outcome, Tactics};
use folkmoot_analysis::stress::words::tactics as words;
use folkmoot_analysis::stress::words::tactics::{notable_threats, signed, with_interval};
use folkmoot_base::format::{count_of, percent};
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::quantity::{duration_words, quoted};
use std::path::Path;

/// The most lines of the screen, not counting the command that reproduces it.
const MAX_LINES: usize = 38;
/// The most rows of each table.
pub(super) const MAX_ROWS: usize = 4;

pub(super) struct Screen<'s> {
    pub scenario: &'s Scenario,
    pub found: &'s Tactics,
    pub folder: &'s Path,
    pub replicates: u64,
    /// Whether every row is printed, not one screen.
    pub all: bool,
}

impl Screen<'_> {
    /// Renders the screen, with as many rows as fit.
    pub(super) fn render(&self) -> String {
        let with = |n_rows: usize| {
            self.render_answer() + &self.render_tables(n_rows) + &self.render_notes()
        };
        if self.all {
            return with(usize::MAX);
        }
        (1..=MAX_ROWS)
            .rev()
            .map(with)
            .find(|it| it.lines().count() <= MAX_LINES)
            .unwrap_or_else(|| with(1))
    }

    /// Returns the main finding, without a full stop.
    pub(super) fn title(&self) -> String {
        let first = self.found.tactics.first().or(self.found.advice.first());
        first.map_or("No tactic that was tried pays".to_owned(), |it| capital(&words::gain(it)))
    }

    fn render_answer(&self) -> String {
        let Screen { scenario, found, .. } = *self;
        let time = duration_words(scenario.clock.days(scenario.horizon));
        let heading = format!(
            "{}: what groups can gain over {time} without breaking a rule",
            quoted(&scenario.display_name())
        );
        let rest = match found.tactics.first().or(found.advice.first()) {
            Some(first) => words::cost(first),
            None => {
                let threat =
                    notable_threats(found).first().map(|it| format!(" But {}.", words::threat(it)));
                let best = found.best_try.as_ref().filter(|it| it.own.mean > 0.0);
                let best = best.map(|it| self.describe_best_try(it));
                best.unwrap_or_default() + &threat.unwrap_or_default()
            }
        };
        paragraph(&heading, "")
            + "\n"
            + &paragraph(&format!("{}. {}", self.title(), rest.trim()), "")
    }

    /// Says what the best tactic gains, and which group of its bloc has least of that.
    fn describe_best_try(&self, outcome: &Outcome) -> String {
        let change = |group: &String| outcome.by_group.get(group).copied().unwrap_or_default();
        let groups = outcome.tactic.groups.iter();
        let last = groups.min_by(|one, other| change(one).mean.total_cmp(&change(other).mean));
        let doubt = match last {
            Some(group) if change(group).high < 0.0 => {
                format!(
                    "the loss for the {} is {}",
                    self.scenario.called(group),
                    percent(-change(group).mean)
                )
            }
            Some(group) => {
                format!("for the {} the difference is not reliable", self.scenario.called(group))
            }
            None => "the difference is not reliable".to_owned(),
        };
        format!("The best gains {} on average, but {doubt}.", percent(outcome.own.mean))
    }

    fn render_tables(&self, n_rows: usize) -> String {
        let Tactics { tactics, advice, reply, threats, .. } = self.found;
        let threats = if self.all { Vec::from_iter(threats) } else { notable_threats(self.found) };
        let mut text = self.render_table(
            "Tactics that pay",
            "the losers",
            &tactics.iter().take(n_rows).collect::<Vec<_>>(),
            |it| it.losers,
        );

        let first = self.found.most_profitable().filter(|it| it.others.is_some());
        let is_harmful_first = first.is_some_and(|it| it.losers.is_some());
        let reply = first.map_or_else(String::new, |first| {
            let none = || format!("No reply to {} that was tried pays.", first.tactic.who);
            paragraph(&reply.as_ref().map_or_else(none, words::reply), "  ")
        });
        if is_harmful_first {
            text += &reply;
        }

        text += &self.render_table(
            "Advice: tactics that harm no group",
            "the others",
            &advice.iter().take(n_rows).collect::<Vec<_>>(),
            |it| it.others,
        );
        if !is_harmful_first {
            text += &reply;
        }

        let heading = "Threats: the change in benefit if a bloc refused all other work";
        text += &self.render_table(
            heading,
            "the others",
            &threats[..n_rows.min(threats.len())],
            |it| it.others,
        );
        if threats.is_empty() {
            text += "\nNo bloc that was tried could do much harm by refusing all other work.\n";
        }
        text
    }

    fn render_table(
        &self,
        heading: &str,
        others_label: &str,
        rows: &[&Outcome],
        others: fn(&Outcome) -> Option<Mean>,
    ) -> String {
        if rows.is_empty() {
            return String::new();
        }

        let row = |it: &&Outcome| {
            let value = if self.all { with_interval(it.value) } else { signed(it.value.mean) };
            vec![
                with_interval(it.own),
                others(it).map_or("-".to_owned(), with_interval),
                value,
                "|".to_owned(),
            ]
        };

        let head = header_row(&format!("the bloc,{others_label},useful work,who and how"));
        let table = aligned_table([head].into_iter().chain(rows.iter().map(row)));
        let mut lines = table.lines();
        let mut text = format!("\n{heading}\n  {}\n", lines.next().unwrap_or_default());

        for (figures, outcome) in lines.zip(rows) {
            let how = match (outcome.pays, outcome.tactic.boycotts) {
                (true, _) => &outcome.tactic.how,
                (false, true) => "by staying away",
                (false, false) => "by their votes",
            };
            text += &paragraph(
                &format!("{}, {how}", outcome.tactic.who),
                &format!("  {}", figures.trim_end_matches('|')),
            );
            text += &self.render_remedies(outcome);
        }
        text
    }

    fn render_remedies(&self, outcome: &Outcome) -> String {
        let Some(remedies) = &outcome.remedies else { return String::new() };
        if remedies.is_empty() {
            return "      No change of one rule that was tried halves that loss.\n".to_owned();
        }
        let shown = remedies.iter().take(if self.all { usize::MAX } else { 1 });
        let descriptions = shown.map(|it| {
            format!("Remedy: {}. {}", it.change.words, words::remedy_effect(outcome, it))
        });
        descriptions.map(|it| paragraph(&it, "      ")).collect()
    }

    fn render_notes(&self) -> String {
        let notes = format!(
            "No bloc asks for more money than usual here; `--goal money` tries that. Figures are changes in what the work is \
             worth to a group, against votes on the merits, with 95 % intervals from {}. Tried: {}; groups that are alike \
             stand for each other, and a group is never split. A better tactic may exist.",
            count_of(self.replicates, "run"),
            count_of(self.found.n_blocs, "bloc")
        );

        let has_finding =
            self.found.most_profitable().is_some() || !notable_threats(self.found).is_empty();
        let n_watched = if self.all { usize::MAX } else { usize::from(has_finding) };
        let watch = |(stem, _): &(String, &Outcome)| {
            let trace =
                Line::new("trace").words([self.folder.join(format!("{stem}.toml")).display()]);
            format!("Watch it: {}\n", trace.0)
        };
        let watch: String = named_rows(self.found).iter().take(n_watched).map(watch).collect();
        let more = if self.all { "" } else { "More: --all (every row and remedy)\n" };
        format!("\n{}{watch}{more}", paragraph(&notes, ""))
    }
}
