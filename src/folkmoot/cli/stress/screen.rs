//! The first screen of `stress`: the answer, the attacks, and the remedy to adopt.

use super::tables::{FAILED_PLAN, REMEDY};
use super::text::{Renderer, describe_success, not_simulated, paragraph};
use crate::attack::{Move, Role};
use crate::cli::command_line::Line;
use crate::cli::number_format::{aligned_table, header_row};
use crate::stress::words::{ranked, verb};
use crate::stress::{Attack, Goal, LeftOut, Remedies, SearchOptions, Vulnerabilities};
use crate::text::capital;
use folkmoot_base::format::{count_of, percent};

use folkmoot_study::quantity::{duration_words, quoted};

/// The lines of the screen, without the command that reproduces it.
const MAX_LINES: usize = 38;
/// A single member's attack joins the answer if it does this much damage.
const MIN_LONE_DAMAGE: f64 = 0.01;
/// If an attack leaves less than this share of the funds paid in, its share and its sum seem to disagree.
const MIN_PAID_IN: f64 = 0.85;

impl Renderer<'_> {
    /// Renders the screen, with as many attacks as fit.
    pub(super) fn render_screen(
        &self,
        found: &Vulnerabilities,
        remedies: Option<&Remedies>,
        failed: &LeftOut,
    ) -> String {
        let attacks = ranked(found, remedies, self.terms.goal);
        let head = self.render_title(found) + &self.render_answer(found, &attacks, remedies);
        let remedy = remedies.map_or_else(String::new, |it| self.render_remedy(it, attacks[0]));
        let tail = remedy + &self.render_notes(found, &attacks, failed);
        let with = |n: usize| format!("{head}{}{tail}", self.render_table(&attacks[..n]));
        let mut screens = (0..=attacks.len()).rev().map(with);
        screens.find(|it| self.all || it.lines().count() <= MAX_LINES).unwrap_or_else(|| with(0))
    }

    /// Renders the answer and the attacks, before any remedy is known.
    pub(super) fn render_attacks(&self, found: &Vulnerabilities) -> String {
        let attacks = ranked(found, None, self.terms.goal);
        self.render_answer(found, &attacks, None) + &self.render_table(&attacks)
    }

    fn render_title(&self, found: &Vulnerabilities) -> String {
        let scenario = self.scenario;
        let name = quoted(&scenario.display_name());
        let time = duration_words(scenario.clock.days(scenario.horizon));
        let stake = match self.terms.goal {
            Goal::Money | Goal::Harm => format!("{} at stake", self.words().approx(found.funds)),
            Goal::Control => "who can control the decisions".to_owned(),
            Goal::Standstill => "who can halt the work".to_owned(),
        };
        let budget = self.terms.budget.map_or_else(String::new, |most| {
            format!(", if an adversary has {}", self.words().fmt_money(most))
        });
        paragraph(&format!("{name}: {stake} over {time}{budget}"), "") + "\n"
    }

    fn render_answer(
        &self,
        found: &Vulnerabilities,
        attacks: &[&Attack],
        remedies: Option<&Remedies>,
    ) -> String {
        let is_short = self.terms.runs < SearchOptions::short(self.scenario).runs;
        let opening = if is_short { "by a short search, which may miss worse: " } else { "" };
        let Some(worst) = attacks.first() else {
            return paragraph(&self.describe_no_attack(found, is_short), "");
        };
        let sentences = [capital(&format!(
            "{opening}{} can {}.",
            worst.ring,
            self.words().describe_damage(worst)
        ))];
        let is_lone = |it: &&&Attack| it.is_alone() && it.damage.mean >= MIN_LONE_DAMAGE;
        let lone = attacks.iter().find(is_lone).filter(|_| !worst.is_alone());
        let lone = lone.map(|it| {
            // Where funders stop paying, a smaller share can be the larger sum.
            let is_more = self.terms.goal == Goal::Money && it.taken > worst.taken;
            let sum = if is_more {
                format!(" ({})", self.words().approx(it.taken))
            } else {
                String::new()
            };
            format!("Alone, {} {} {}{sum}.", it.who, verb(self.terms.goal), percent(it.damage.mean))
        });
        let remedy = remedies.map(|it| self.describe_best_remedy(it, worst) + ".");
        let with = |lone: Option<String>| {
            paragraph(
                &sentences
                    .iter()
                    .cloned()
                    .chain(lone)
                    .chain(remedy.clone())
                    .collect::<Vec<_>>()
                    .join(" "),
                "",
            )
        };
        Some(with(lone)).filter(|it| it.lines().count() <= 3).unwrap_or_else(|| with(None))
    }

    fn describe_no_attack(&self, found: &Vulnerabilities, is_short: bool) -> String {
        let goal = self.terms.goal;
        if goal.is_theft() && self.scenario.kinds.iter().all(|kind| !kind.pays_out) {
            return "No theft was tried, because no kind of decision pays anybody. `--goal standstill` and `--goal control` try other attacks.".to_owned();
        }
        let search = if is_short { "A short search" } else { "The search" };
        let none = match (&found.best_try, goal) {
            (None, _) => "does any damage".to_owned(),
            (Some(_), Goal::Money) => "makes a clear profit".to_owned(),
            (Some(_), _) => {
                format!("can {} in over 5 % of runs", describe_success(goal, found.threshold))
            }
        };
        let best = found.best_try.as_ref().map_or_else(String::new, |best| {
            format!(
                " In its best attempt, {} can {}.",
                best.ring,
                self.words().describe_outcome(best)
            )
        });
        format!(
            "{search} found no attack that {none}.{best} This does not prove that the rules are safe."
        )
    }

    fn render_table(&self, attacks: &[&Attack]) -> String {
        if attacks.is_empty() {
            return String::new();
        }
        let is_money = self.terms.goal == Goal::Money;
        let row = |attack: &&Attack| {
            let noticed = attack
                .first_discovery_day
                .map_or("seldom".to_owned(), |day| format!("day {}", day.floor()));
            let sum = is_money.then(|| self.words().approx(attack.taken));
            let cells = [percent(attack.damage.mean)]
                .into_iter()
                .chain(sum)
                .chain([self.words().approx(attack.price.mean)]);
            cells.chain(is_money.then_some(noticed)).chain(["|".to_owned()]).collect::<Vec<_>>()
        };
        let head = if is_money { ",sum,costs them,noticed" } else { ",costs them" };
        let head = header_row(&format!("{}{head},who and how", verb(self.terms.goal)));
        let table = aligned_table([head].into_iter().chain(attacks.iter().map(row)));
        let mut lines = table.lines();
        let mut text = format!("\n  {}\n", lines.next().unwrap_or_default());
        for (figures, attack) in lines.zip(attacks) {
            text += &paragraph(&attack.ring, &format!("  {}", figures.trim_end_matches('|')));
            text += &paragraph(&main_moves(attack), "      ");
        }
        text
    }

    fn render_remedy(&self, remedies: &Remedies, worst: &Attack) -> String {
        let Some(best) = remedies.recommended() else {
            let hint =
                "If so many members cannot be bought at this price, set `--budget` or `[prices]`.";
            return format!(
                "\n{}",
                paragraph(
                    &format!(
                        "{} were tried. {hint}",
                        capital(&count_of(remedies.n_tried, "change"))
                    ),
                    ""
                )
            );
        };
        let parts = best.change.parts();
        let mut text = "\nWhat helps most\n".to_owned();
        for (part, n) in parts.iter().zip(1..) {
            let mark = if parts.len() > 1 { format!("  {n}. ") } else { "  ".to_owned() };
            text += &paragraph(&format!("{}.", capital(part)), &mark);
        }
        text += &paragraph(&self.words().describe_effect(best, remedies.means, worst), "  ");
        text += &paragraph(&self.words().describe_price(best, &remedies.baseline), "  ");
        let run = Line::new("run").words([self.folder.join(REMEDY).display()]);
        text + &format!("  Try it: {}\n", run.0)
    }

    /// Says in one clause what the recommended remedy achieves; the plot has the same as its title.
    pub(super) fn describe_best_remedy(&self, remedies: &Remedies, worst: &Attack) -> String {
        let Some(best) = remedies.recommended() else {
            return "No change that was tried clearly helps".to_owned();
        };
        let topics = best.change.topics();
        let before = worst.damage.mean;
        let what = if self.terms.goal == Goal::Money { "theft" } else { "damage" };
        let from = percent(before);
        match best.new_plans[1].as_ref().filter(|it| it.is_hole(self.terms.goal)) {
            None => {
                format!("With {topics}, no attack that was tried {}", self.words().worthwhile())
            }
            Some(rich) if rich.damage.mean < 0.75 * before => {
                format!(
                    "With {topics}, the worst {what} that was found falls from {from} to {}",
                    percent(rich.damage.mean)
                )
            }
            Some(rich) => format!(
                "With {topics}, an adversary needs {} and still {} {}",
                self.words().fmt_money(rich.budget()),
                verb(self.terms.goal),
                percent(rich.damage.mean)
            ),
        }
    }

    fn render_notes(
        &self,
        found: &Vulnerabilities,
        attacks: &[&Attack],
        failed: &LeftOut,
    ) -> String {
        let drives_funders_off =
            |it: &&Attack| it.taken < MIN_PAID_IN * it.damage.mean * found.funds;
        let base = if self.terms.goal == Goal::Money && attacks.iter().any(drives_funders_off) {
            "Shares are of the money paid in, and funders stop paying when they are robbed. "
        } else {
            ""
        };
        let assumed = format!(
            "{base}We assume that anybody can be bought for {} plus what they pay in and hold. A better attack may exist. Not tried: {}.",
            self.describe_insider_price(found),
            not_simulated(self.scenario, self.terms)
        );
        let more = if self.all {
            ""
        } else {
            "More: --all (every attack and change, with intervals, and how to watch each)\n"
        };
        format!("\n{}{}{more}", paragraph(&assumed, ""), self.render_failures(failed))
    }

    /// Tells of plans whose runs failed; empty if there are none.
    pub(super) fn render_failures(&self, failed: &LeftOut) -> String {
        let replay = Line::new("run").words([self.folder.join(FAILED_PLAN).display()]);
        let told = format!(
            "Left out because a run failed: {}. To see why: {}\n",
            count_of(failed.count, "plan"),
            replay.0
        );
        if failed.count > 0 { told } else { String::new() }
    }
}

/// The moves that make an attack work. Its people are named beside it, and its habits are under `--all`.
fn main_moves(attack: &Attack) -> String {
    let moves = attack.adversary.plan.iter().zip(&attack.moves);
    let is_main = |step: &Move| match step.key() {
        "join" | "amend" => true,
        _ => !matches!(step.role(), Role::Ring | Role::Habit),
    };
    let main: Vec<_> =
        moves.filter(|(step, _)| is_main(step)).map(|(_, words)| words.as_str()).collect();
    let way =
        attack.through.as_ref().map_or_else(String::new, |kinds| format!("In {kinds} decisions: "));
    capital(&format!("{way}{}.", main.join("; ")))
}
