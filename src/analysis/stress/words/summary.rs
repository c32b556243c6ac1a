//! The report of a stress test in finished words. The terminal, the page and the plot only lay it
//! out.

use super::{Wording, leading_line, row_label};
use crate::grid::Grid;
use crate::power::authority_text::ShownTable;
use crate::stress::remedy_drafts::removes_thieves;
use crate::stress::rows::{MIN_RISE, attack_of};
use crate::stress::{Attack, Goal, Remedies, Remedy, Row, Vulnerabilities};
use folkmoot_base::format;
use folkmoot_base::text::capital;
use folkmoot_base::units::Money;
use folkmoot_runs::quantity::quoted;

/// Lost income is reported if it is at least this share of the money at stake.
const MIN_LOST_INCOME: f64 = 0.05;

/// A thief goes on after the first discovery if less than this share of the loss comes before it.
const NEARLY_ALL: f64 = 0.85;

/// The report of a stress test in finished sentences and table cells, ready for layout.
pub struct Summary {
    /// The organisation, and what is at stake.
    pub title: String,
    /// Whether the search has steps left.
    pub is_unfinished: bool,
    /// The main finding, in sentences.
    pub answer: Vec<String>,

    /// The parts of the table of attacks; empty if no attack was found.
    pub sections: Vec<Section>,
    /// The first screen of a report with lines; empty for any other, or if no attack works.
    pub grids: Vec<Grid>,
    /// What follows the first discovery, and what else is lost.
    pub aftermath: String,
    /// Whether the changes are recommended, as a heading.
    pub remedy_heading: &'static str,
    /// The changes that are recommended, a sentence for each.
    pub changes: Vec<String>,
    /// The rows of the table of who decides what that the recommended changes alter.
    pub changed_rows: ShownTable,
    /// Paragraphs on the losses that remain under the changes, their drawbacks and the runner-up;
    /// or on why nothing is recommended.
    pub assessment: Vec<String>,
    /// What was tried, and what was not.
    pub limits: String,
    /// The simulated habits that follow "Check against your records:"; empty until the caller has
    /// measured them.
    pub habits: String,
}

/// A part of the table of attacks.
pub struct Section {
    /// The words above the rows.
    pub heading: &'static str,
    /// The attacks, from the top.
    pub rows: Vec<ShownAttack>,
    /// What is left out; may be empty.
    pub note: String,
}

impl Section {
    pub(super) fn new(heading: &'static str) -> Section {
        Section { heading, rows: Vec::new(), note: String::new() }
    }

    /// Returns the headings of the losses: today, and with the remedy if the rows have both.
    pub fn headings(&self) -> Vec<&'static str> {
        let n_losses = self.rows.first().map_or(0, |row| row.losses.len());
        ["simulated today", "with the remedy"].into_iter().take(n_losses).collect()
    }
}

impl Summary {
    /// Returns a title, which says so if the report is unfinished.
    pub fn marked(&self, title: &str) -> String {
        if self.is_unfinished { format!("Unfinished: {title}") } else { title.to_owned() }
    }

    /// Returns the attacks of all sections.
    pub fn rows(&self) -> impl Iterator<Item = &ShownAttack> {
        self.sections.iter().flat_map(|section| &section.rows)
    }
}

impl ShownAttack {
    /// Returns the label with its detail.
    pub fn name(&self) -> String {
        if self.detail.is_empty() {
            self.label.clone()
        } else {
            format!("{}: {}", self.label, self.detail)
        }
    }
}

/// A row of the table of attacks.
pub struct ShownAttack {
    /// Who must be dishonest.
    pub label: String,
    /// The requests that the attackers use, or who the attackers are; may be empty.
    pub detail: String,
    /// What the limits allow a ring; empty in other rows.
    pub allowed: String,
    /// One for each heading: the loss in words, and as the plot counts it.
    pub losses: Vec<(String, f64)>,
    /// What the attackers do, or why there is no attack.
    pub way: String,
}

impl Wording<'_> {
    /// Builds the report of a stress test from its attacks and, if they were searched, its
    /// remedies.
    ///
    /// * `shows_all`: whether every ring gets a line.
    pub fn summary(
        &self,
        found: &Vulnerabilities,
        remedies: Option<&Remedies>,
        shows_all: bool,
    ) -> Summary {
        let best = remedies.and_then(Remedies::recommended);
        let mut answer = self.answer(found);
        answer.extend(remedies.map(|it| self.describe_best_remedy(found, it)));

        let mut sections = self.line_sections(found, shows_all);
        if self.terms.has_lines() {
            sections.extend(best.map(|it| self.ring_size_section(it)));
        } else {
            let rows =
                Row::ALL.into_iter().filter_map(|row| self.shown_row(row, found, best)).collect();
            sections.push(Section { rows, ..Section::new("who is dishonest") });
        }
        sections.retain(|section| !section.rows.is_empty());

        let has_grids = !found.lines.is_empty() && !found.holes.is_empty();
        let parts = best.map_or_else(Vec::new, |it| it.change.parts());
        Summary {
            title: self.title(found),
            is_unfinished: false,
            answer,
            sections,
            grids: if has_grids { self.grids(found, remedies) } else { Vec::new() },
            aftermath: self.describe_aftermath(found),
            remedy_heading: self.heading_of_remedy(remedies),
            changes: parts.into_iter().map(|part| format!("{}.", capital(part))).collect(),
            changed_rows: best.map(|it| self.changed_rows(it)).unwrap_or_default(),
            assessment: remedies.map_or_else(Vec::new, |it| self.assess(found, it)),
            limits: self.describe_limits(found),
            habits: String::new(),
        }
    }

    fn title(&self, found: &Vulnerabilities) -> String {
        let scenario = self.scenario;
        let name =
            scenario.names.get("organisation").cloned().unwrap_or_else(|| scenario.display_name());
        let time = self.horizon();
        let stake = match self.terms.goal {
            Goal::Money | Goal::Harm => format!("{} at stake", self.approx(found.at_stake)),
            Goal::Control => "who can control the decisions".to_owned(),
            Goal::Standstill => "who can halt the work".to_owned(),
        };
        format!("{}: {stake} over {time}", quoted(&name))
    }

    /// Returns the opening sentences: on the attack that needs fewest people, and on the worst
    /// attack if that does clearly more.
    fn answer(&self, found: &Vulnerabilities) -> Vec<String> {
        if !found.lines.is_empty() {
            let mut sentences = self.answer_from_lines(found);
            if found.holes.is_empty() || sentences.is_empty() {
                sentences.push(self.describe_no_attack(found));
            }
            return sentences;
        }

        let Some((first, worst)) = leading(found).zip(found.worst()) else {
            return vec![self.describe_no_attack(found)];
        };

        let sentence = |attack: &Attack| {
            let alone = if attack.signs_alone { ", alone," } else { "" };
            capital(&format!(
                "in the simulation, {}{alone} {}.",
                attack.ring,
                self.describe_damage(attack)
            ))
        };
        let mut sentences = vec![sentence(first)];
        if worst.loss > MIN_RISE * first.loss {
            sentences.push(sentence(worst));
        }
        sentences
    }

    fn describe_no_attack(&self, found: &Vulnerabilities) -> String {
        if self.terms.goal.is_theft() && self.scenario.kinds.iter().all(|kind| !kind.pays_out) {
            return "No theft was tried, because no kind of decision pays anybody. If requests are \
                    paid, give them the key `pays`."
                .to_owned();
        }

        let best = found.best_try.as_ref().map_or_else(String::new, |best| {
            format!(" At a loss, {} {}.", best.ring, self.describe_outcome(best))
        });
        format!(
            "No attack that was tried works.{best} This does not prove that the rules are safe."
        )
    }

    /// Builds one row of the table of attacks. Returns `None` for a row that says nothing: a ring
    /// where fewer members do enough, or a stranger who stays away.
    fn shown_row(
        &self,
        row: Row,
        found: &Vulnerabilities,
        remedy: Option<&Remedy>,
    ) -> Option<ShownAttack> {
        let sides: Vec<&[Attack]> =
            [&found.holes[..]].into_iter().chain(remedy.map(|it| &it.rows[..])).collect();
        let has_own = found.holes.iter().any(|it| it.row == row);
        if found.holes.is_empty() || row >= Row::More && !has_own {
            return None;
        }

        let today = attack_of(&found.holes, row);
        let own = today.filter(|it| it.row == row);
        let way = match (own, today) {
            (Some(attack), _) => self.describe_way(attack),
            (None, Some(_)) => "no plan that was tried does more with two".to_owned(),
            (None, None) => "no plan that was tried works".to_owned(),
        };

        let loss = |attacks: &&[Attack]| match attack_of(attacks, row) {
            Some(it) if self.terms.goal == Goal::Money => (self.loss(it), it.taken),
            Some(it) => (self.loss(it), 100.0 * it.loss),
            None => ("nothing".to_owned(), 0.0),
        };
        // The label says all about a stranger who needs no member.
        let people =
            own.filter(|it| it.row != Row::Stranger || it.n_members > 1).map(|it| it.ring.clone());
        Some(ShownAttack {
            label: row_label(row).to_owned(),
            detail: people.unwrap_or_default(),
            allowed: String::new(),
            losses: sides.iter().map(loss).collect(),
            way,
        })
    }

    /// Says what the leading thief has when found out, and what the organisation loses besides.
    fn describe_aftermath(&self, found: &Vulnerabilities) -> String {
        let Some(attack) = leading_attack(found) else { return String::new() };
        if self.terms.goal != Goal::Money {
            return String::new();
        }

        let total =
            leading_line(found).map_or(self.approx(attack.taken), |it| self.sum_of_line(it));
        let mut text = match attack.days_to_discovery {
            None => format!(
                "The theft of {total} is seldom found out within the run (assumed vigilance)."
            ),
            Some(days) => {
                let time = format::with_noun(format::count(days.ceil()), "day");
                if !goes_on_after_discovery(attack) {
                    format!(
                        "The {total} is gone before the first theft is found out, about {time} after it is paid (assumed vigilance)."
                    )
                } else {
                    let before = self.approx(attack.taken_before_discovery);
                    let then = if removes_thieves(self.scenario) {
                        ""
                    } else {
                        " No rule then suspends or bars the thief."
                    };
                    format!(
                        "Of the {total}, {before} is gone before the first theft is found out, about {time} after it is paid (assumed vigilance).{then}"
                    )
                }
            }
        };

        if attack.lost_income >= MIN_LOST_INCOME * found.at_stake {
            let lost = self.approx(attack.lost_income);
            text += &format!(
                " A further {lost} is never paid in, because members or funders then leave."
            );
        }
        text
    }

    fn describe_limits(&self, found: &Vulnerabilities) -> String {
        let mut sentences = Vec::new();
        if self.terms.goal.is_theft() {
            sentences.push(
                "This covers approvals only, not cash, cards, payroll or access to the bank."
                    .to_owned(),
            );
        }
        if !found.is_open_to_strangers {
            sentences.push("No votes or seats are for sale.".to_owned());
        } else if attack_of(&found.holes, Row::Stranger).is_none() {
            sentences.push("No purchase of votes that was tried pays for a stranger.".to_owned());
        }

        let plans = format::count_of(found.openings[0], "plan");
        let check = if found.has_climbed { ", and a search around the best" } else { "" };
        sentences.push(format!("Tried: {plans}{check}; a better attack may exist."));

        if let Some(most) = self.terms.budget {
            sentences.push(format!(
                "Plans that cost more than {} at the assumed prices are left out.",
                self.fmt_money(most)
            ));
        }
        if !self.terms.moves.is_empty() {
            sentences.push("Only some moves were allowed.".to_owned());
        }
        if found.is_open_to_strangers {
            let prices = &self.scenario.organisation.prices;
            let funds = Money((found.funds * Money::MAJOR as f64) as u64);
            let fee = self.approx(prices.insider.of(prices.base(funds)).major());
            sentences.push(format!(
                "A stranger's costs are assumed; they include {fee} for each person who takes part."
            ));
        }
        sentences.join(" ")
    }
}

/// Returns the attack that a report leads with: the worse of one member's and a stranger's, or else
/// the first.
pub(super) fn leading(found: &Vulnerabilities) -> Option<&Attack> {
    let single =
        [Row::Stranger, Row::One].into_iter().filter_map(|row| attack_of(&found.holes, row));
    single.max_by(|one, other| one.loss.total_cmp(&other.loss)).or(found.holes.first())
}

fn goes_on_after_discovery(attack: &Attack) -> bool {
    attack.days_to_discovery.is_some() && attack.taken_before_discovery < NEARLY_ALL * attack.taken
}

/// Returns the attack whose discovery the report describes.
fn leading_attack(found: &Vulnerabilities) -> Option<&Attack> {
    leading_line(found).and_then(|line| line.attack.as_ref()).or(leading(found))
}
