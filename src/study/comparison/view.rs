//! The findings on two rule sets, with nobody dishonest and under attack. `compare` and the brief lay
//! out the same view.

pub use super::metrics::{default_metrics, finding_metrics};
pub use super::rule_sets::{ComparedRuleSets, honest_rule_sets};
pub use super::significance::SignificanceTest;

use super::finding::{Finding, Findings, Role, Theme};
use super::robustness::FirstQuestion;
use crate::quantity::STANDSTILL;
use crate::quantity::failures::ENDED_WITHOUT_MONEY;
use crate::rights::PowerBlock;
use folkmoot_base::format::distinct;
use folkmoot_base::text::capital;
use folkmoot_model::metrics::{REQUEST_WAIT, id};

/// What a table shows even if it does not differ.
const ALWAYS_SHOWN: [&str; 3] = [id::SCOPE_WAIT_DAYS, REQUEST_WAIT, USEFUL_WORK];
pub(super) const USEFUL_WORK: &str = id::DELIVERED_VALUE_PER_MONTH;
/// Of a limited table, so many rows may be about power, and at least so many about the attack.
const MAX_POWER_ROWS: usize = 3;
const MIN_ATTACK_ROWS: usize = 3;

/// The findings from one comparison.
pub struct Block {
    /// Who does what in its runs, to follow "if"; `None` if everybody is honest.
    pub attack: Option<String>,
    pub findings: Findings,
    pub alerts: Vec<String>,
}

/// Two rule sets as readers see them.
pub struct View {
    /// In quotation marks.
    pub names: [String; 2],
    /// The answer is about the first. A second is under attack.
    pub blocks: Vec<Block>,
    /// Who gains and who loses in the first block; `None` if no group clearly does.
    pub who_gains: Option<String>,
    pub has_losers: bool,
    pub power: PowerBlock,
    pub(super) has_chosen_metrics: bool,
    /// `None` unless the pair begins with the first rule set and has a scope.
    pub(super) opening: Option<Opening>,
}

/// The sentences that come before any finding.
pub(super) struct Opening {
    /// Which requests are concerned.
    pub scope: String,
    /// How power shifts; `None` if it does not.
    pub shift: Option<String>,
}

/// Returns the heading of the findings from runs with this attack, or with none.
pub fn heading(attack: Option<&str>) -> String {
    format!("If {}", attack.unwrap_or("everybody is honest"))
}

/// Returns whether an attack brings one rule set to a halt, or empties its treasury, more often.
fn is_breakdown(finding: &Finding) -> bool {
    finding.attack.is_some()
        && finding.counts()
        && [STANDSTILL, ENDED_WITHOUT_MONEY].contains(&finding.quantity.id.as_str())
}

impl View {
    /// Returns the answer: the lead of a brief, and what changes under attack.
    ///
    /// Without a scope it is the main findings, whether they hold, and their price. To fit so many
    /// characters it then leaves out a gain under attack, then the second finding, and
    /// then what goes the other way in honest runs.
    pub fn sentences(&self, max_length: usize) -> Vec<String> {
        if let Some(opening) = &self.opening {
            return [vec![opening.scope.clone()], self.describe_effects()].concat();
        }

        let main = &self.blocks[0];
        let is_price = self.risk().is_some_and(|it| it.is_gain() == Some(false));
        let risk = self.describe_risk();
        let with = |(is_long, has_counterpart, has_risk): (bool, bool, bool)| {
            let answer = main.findings.answer(is_long);
            let title = main
                .attack
                .iter()
                .fold(answer.title, |title, attack| format!("{title} if {attack}"));
            // A loss under attack is a price too.
            let is_blank =
                answer.counterpart.is_empty() || !answer.has_counterpart && risk.is_some();
            let others = [
                Some(answer.counterpart).filter(|_| has_counterpart && !is_blank),
                risk.clone().filter(|_| has_risk),
            ];
            [title + ".", answer.assurance]
                .into_iter()
                .chain(others.into_iter().flatten())
                .filter(|sentence| !sentence.is_empty())
                .collect::<Vec<_>>()
        };
        let fits = |all: &Vec<String>| all.join(" ").chars().count() <= max_length;
        let mut shorter = [(true, true, true), (true, true, is_price), (false, true, is_price)]
            .into_iter()
            .map(with);
        shorter.find(fits).unwrap_or_else(|| with((false, !is_price, is_price)))
    }

    /// Returns the sentence on power if no finding counts, and otherwise the main findings.
    pub fn title(&self) -> String {
        let findings = &self.blocks[0].findings;
        match self.opening.as_ref().and_then(|opening| opening.shift.as_ref()) {
            Some(shift) if findings.quotable().next().is_none() => shift.clone(),
            _ => findings.answer(true).title,
        }
    }

    /// Says how power shifts, what is traded for what, and what changes under attack.
    pub(crate) fn describe_effects(&self) -> Vec<String> {
        let shift = self.opening.as_ref().and_then(|opening| opening.shift.clone());
        let trade = self.blocks[0].findings.describe_trade(shift.as_ref().map(|_| Theme::Power));
        [shift, Some(trade), self.describe_risk()].into_iter().flatten().collect()
    }

    /// Returns what an attack adds to the answer: a larger theft, another drawback, or a smaller theft.
    fn risk(&self) -> Option<&Finding> {
        let findings = &self.blocks.get(1)?.findings;
        let theft = findings.theft().filter(|it| it.counts());
        let is_drawback = |it: &&Finding| it.is_gain() == Some(false) && self.is_news(it);
        theft.filter(is_drawback).or_else(|| findings.quotable().find(is_drawback)).or(theft)
    }

    fn describe_risk(&self) -> Option<String> {
        Some(format!("{}.", capital(&self.risk()?.clause_with_attack())))
    }

    /// Says why leads among these rows are not counted as gains, in a sentence for each reason.
    pub fn describe_missing_credit(&self, rows: &[&Finding]) -> Vec<String> {
        let [from, to] = &self.names;
        let counting = rows.iter().filter(|it| it.counts());
        let reasons = counting.filter_map(|it| it.describe_missing_credit([from, to]));
        distinct(reasons.map(|why| format!("No credit: {why}.")))
    }

    /// Returns whether the honest runs do not show a finding under attack too.
    fn is_news(&self, finding: &Finding) -> bool {
        let honest = self.blocks[0].findings.get(&finding.quantity.id);
        !honest.is_some_and(|own| own.counts() && own.is_gain() == finding.is_gain())
    }

    /// Returns what to find out first, about the honest runs if possible.
    pub fn first_question(&self) -> Option<FirstQuestion> {
        let all = self.blocks.iter().filter_map(|block| block.findings.first_question());
        all.min_by_key(|question| !question.stands_out)
    }

    /// Returns, by block, the rows of a table with up to so many in the first.
    pub fn shown(&self, most: usize) -> Vec<Vec<&Finding>> {
        (0..self.blocks.len()).map(|at| self.rows_of_block(at, most)).collect()
    }

    fn rows_of_block(&self, at: usize, most: usize) -> Vec<&Finding> {
        let is_limited = most < usize::MAX;
        let only_news = at > 0 && is_limited;
        let most = if only_news { MIN_ATTACK_ROWS.max(most / 2) } else { most };
        let (mut rows, others): (Vec<_>, Vec<_>) =
            self.blocks[at].findings.iter().partition(|it| self.is_always_shown(at, it));

        let mut n_power = 0;
        for finding in others {
            let is_notable = finding.counts() && finding.quantity.role != Role::Other;
            if !is_notable || only_news && !self.is_news(finding) {
                continue;
            }

            let is_power = finding.quantity.theme == Theme::Power;
            n_power += usize::from(is_power);
            if rows.len() < most && !(is_limited && is_power && n_power > MAX_POWER_ROWS) {
                rows.push(finding);
            }
        }

        rows.sort_by_key(|it| {
            (!it.quantity.is_theft(), !is_breakdown(it), it.quantity.theme, it.quantity.role)
        });
        rows
    }

    /// Returns whether a finding of a block has a row, however little room there is.
    fn is_always_shown(&self, at: usize, finding: &Finding) -> bool {
        let id = finding.quantity.id.as_str();
        let is_usual = id == USEFUL_WORK || at == 0 && ALWAYS_SHOWN.contains(&id);
        let is_theft = self.blocks[at].findings.theft().is_some_and(|it| it.quantity.id == id);

        finding.quantity.role == Role::Headline
            && (self.has_chosen_metrics || is_usual || is_theft || is_breakdown(finding))
    }
}
