//! The findings of `folkmoot compare` on two rule sets: with nobody dishonest, and under attack.

use super::CompareReport;
use crate::experiment::compare::Comparison;
use crate::experiment::robustness::FirstQuestion;
use crate::export::brief::alerts::describe_alerts_of;
use crate::scenario::Scenario;
use crate::text::capital;
use folkmoot_study::experiment::authority::Authority;
use folkmoot_study::experiment::finding::{Finding, Findings, Role, Theme, attack_clause, quoted};
use folkmoot_study::experiment::priced_change::findings_of;

/// What a table shows even if it does not differ.
const ALWAYS_SHOWN: [&str; 3] = ["scope_wait_days", "wait_by_money_days", USEFUL_WORK];
const USEFUL_WORK: &str = "delivered_value_per_month";
/// Of a limited table, so many rows may be about power, and at least so many about the attack.
const MAX_POWER_ROWS: usize = 3;
const MIN_ATTACK_ROWS: usize = 3;

/// The findings from one comparison.
pub(crate) struct Block {
    /// Who does what in its runs, to follow "if"; `None` if everybody is honest.
    pub attack: Option<String>,
    pub findings: Findings,
    pub alerts: Vec<String>,
}

/// Two rule sets as readers see them.
pub(crate) struct View {
    /// In quotation marks.
    pub names: [String; 2],
    /// The answer is about the first. A second is under attack.
    pub blocks: Vec<Block>,
    /// Who gains and who loses in the first block; `None` if no group clearly does.
    pub who_gains: Option<String>,
    has_chosen_metrics: bool,
    /// Which requests are concerned, and where the say moves; `None` unless the pair begins with the
    /// first rule set and has a scope.
    opening: Option<(String, Option<String>)>,
}

impl CompareReport<'_> {
    pub(crate) fn view(&self, pair: [usize; 2]) -> View {
        let honest = self.honest.as_ref().map(|honest| self.block(honest, pair, false));
        let mut blocks: Vec<_> =
            honest.into_iter().chain([self.block(&self.comparison, pair, true)]).collect();
        if let [honest, attacked] = &mut blocks[..] {
            // Useful work has one index in both.
            let base = honest.findings.get(USEFUL_WORK).and_then(|it| it.base);
            attacked.findings =
                attacked.findings.iter().map(|it| Finding { base, ..it.clone() }).collect();
            // Rules that only an attack brings into play are judged under it.
            if honest.findings.iter().all(Finding::is_identical) {
                blocks.remove(0);
            }
        }
        let names = pair.map(|which| quoted(&self.variants[which].title()));
        let who_gains = blocks[0].findings.describe_beneficiaries(&self.variants[pair[0]].scenario);
        let has_scope = pair[0] == 0 && self.variants[0].scenario.scope.is_some();
        let opening = has_scope.then(|| {
            let authority = self.authority();
            (authority.describe_scope(), authority.describe_shift(pair[1]))
        });
        View { names, blocks, who_gains, has_chosen_metrics: self.has_chosen_metrics, opening }
    }

    /// Returns who decides what under all rule sets, with nobody dishonest if there are such runs.
    pub(crate) fn authority(&self) -> Authority {
        let comparison = self.honest.as_ref().unwrap_or(&self.comparison);
        let scenarios: Vec<&Scenario> = self.variants.iter().map(|it| &it.scenario).collect();
        let n_runs: Vec<u64> = comparison.failed.iter().map(|n| self.replicates - n).collect();
        let mean = |set: usize, id: &str| Some(comparison.summaries.get(set)?.get(id)?.mean);
        Authority::new(&scenarios, &n_runs, &mean)
    }

    /// Returns the findings of one of the two comparisons.
    pub(crate) fn block(
        &self,
        comparison: &Comparison,
        pair: [usize; 2],
        includes_attack: bool,
    ) -> Block {
        let scenarios: [&Scenario; 2] = pair.map(|which| &self.variants[which].scenario);
        let attack = attack_clause(&scenarios).filter(|_| includes_attack);
        let mean =
            |side: usize, id: &str| Some(comparison.summaries.get(pair[side])?.get(id)?.mean);
        let names = pair.map(|which| quoted(&self.variants[which].title()));
        Block {
            findings: findings_of(
                comparison,
                pair,
                scenarios,
                attack.as_ref(),
                self.has_chosen_metrics,
            ),
            alerts: describe_alerts_of(&scenarios, &names, false, &mean),
            attack,
        }
    }
}

impl Block {
    /// Returns the finding on the money stolen, if any is.
    fn theft(&self) -> Option<&Finding> {
        self.findings.iter().find(|it| {
            it.quantity.is_theft()
                && it.quantity.role == Role::Headline
                && it.paired.a.max(it.paired.b) > 0.0
        })
    }
}

impl View {
    /// Returns the answer: the lead of a brief, and what changes under attack.
    ///
    /// Without a scope it is the main findings, whether they hold, and their price. To fit so many
    /// characters it then leaves out a gain under attack, then the second finding, and
    /// then what goes the other way in honest runs.
    pub(crate) fn sentences(&self, max_length: usize) -> Vec<String> {
        let main = &self.blocks[0];
        let attacked = self.blocks.get(1);
        let risk = attacked.and_then(|block| {
            let theft = block.theft().filter(|it| it.counts());
            let is_price = |it: &&Finding| it.is_gain() == Some(false) && self.is_news(it);
            theft.filter(is_price).or_else(|| block.findings.quotable().find(is_price)).or(theft)
        });
        let is_price = risk.is_some_and(|it| it.is_gain() == Some(false));
        let risk = risk.map(|it| format!("{}.", capital(&it.clause_with_attack())));

        if let Some((scope, shift)) = &self.opening {
            let trade = main.findings.describe_trade(shift.as_ref().map(|_| Theme::Power));
            return [Some(scope.clone()), shift.clone(), Some(trade), risk]
                .into_iter()
                .flatten()
                .collect();
        }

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
                .collect::<Vec<_>>()
        };
        let fits = |all: &Vec<String>| all.join(" ").chars().count() <= max_length;
        let mut shorter = [(true, true, true), (true, true, is_price), (false, true, is_price)]
            .into_iter()
            .map(with);
        shorter.find(fits).unwrap_or_else(|| with((false, !is_price, is_price)))
    }

    /// Returns whether the honest runs do not show a finding under attack too.
    fn is_news(&self, finding: &Finding) -> bool {
        let honest = self.blocks[0].findings.get(&finding.quantity.id);
        !honest.is_some_and(|own| own.counts() && own.is_gain() == finding.is_gain())
    }

    /// Returns what to find out first, about the honest runs if possible.
    pub(crate) fn first_question(&self) -> Option<FirstQuestion> {
        let all = self.blocks.iter().filter_map(|block| block.findings.first_question());
        all.min_by_key(|question| !question.stands_out)
    }

    /// Returns, by block, the rows of a table with up to so many in the first.
    pub(crate) fn shown(&self, most: usize) -> Vec<Vec<&Finding>> {
        let is_limited = most < usize::MAX;
        let rows = |at: usize| {
            let block = &self.blocks[at];
            let is_fixed = |it: &Finding| {
                let id = it.quantity.id.as_str();
                it.quantity.role == Role::Headline
                    && (self.has_chosen_metrics
                        || id == USEFUL_WORK
                        || at == 0 && ALWAYS_SHOWN.contains(&id))
                    || block.theft().is_some_and(|theft| theft.quantity.id == id)
            };
            let is_news = |it: &Finding| at == 0 || !is_limited || self.is_news(it);
            let mut n_power = 0;
            let mut is_wanted = |it: &Finding| {
                let is_power = it.quantity.theme == Theme::Power;
                let is_wanted = it.counts() && it.quantity.role != Role::Other && is_news(it);
                n_power += usize::from(is_wanted && is_power);
                is_wanted && !(is_limited && is_power && n_power > MAX_POWER_ROWS)
            };
            let (mut rows, others): (Vec<_>, Vec<_>) =
                block.findings.iter().partition(|it| is_fixed(it));
            let room = if at > 0 && is_limited { MIN_ATTACK_ROWS.max(most / 2) } else { most }
                .saturating_sub(rows.len());
            rows.extend(others.into_iter().filter(|it| is_wanted(it)).take(room));
            rows.sort_by_key(|it| {
                (at == 0 || !it.quantity.is_theft(), it.quantity.theme, it.quantity.role)
            });
            rows
        };
        (0..self.blocks.len()).map(rows).collect()
    }
}
