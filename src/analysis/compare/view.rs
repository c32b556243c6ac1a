//! The findings on two rule sets, with nobody dishonest and under attack, as `--all`, `--json` and
//! the plots list them.

pub use super::metrics::{default_metrics, finding_metrics};
pub use super::rule_sets::{ComparedRuleSets, honest_rule_sets};
pub use super::significance::SignificanceTest;

use super::finding::{Finding, Findings, Role};
use super::robustness::FirstQuestion;
use folkmoot_engine::metrics::{REQUEST_WAIT, id};
use folkmoot_runs::quantity::STANDSTILL;
use folkmoot_runs::quantity::failures::ENDED_WITHOUT_MONEY;

/// The ids of the metrics that a table shows even if they do not differ.
const ALWAYS_SHOWN: [&str; 3] = [id::SCOPE_WAIT_DAYS, REQUEST_WAIT, USEFUL_WORK];
pub(super) const USEFUL_WORK: &str = id::FOLLOWED_VALUE_PER_MONTH;

/// The findings from one comparison.
pub struct Block {
    /// The attack in the runs, as a clause to follow "if"; `None` if everybody is honest.
    pub attack: Option<String>,
    /// The differences between the two rule sets.
    pub findings: Findings,
    /// The warnings on the runs, as sentences.
    pub alerts: Vec<String>,
}

/// The findings on two rule sets, arranged for a report.
pub struct View {
    /// The names of the two rule sets, in quotation marks.
    pub names: [String; 2],
    /// One or two blocks of findings. Of two, the first is with nobody dishonest and the second
    /// under attack.
    pub blocks: Vec<Block>,
    /// Who gains and who loses in the first block; `None` if no group clearly does.
    pub who_gains: Option<String>,
    pub(super) has_chosen_metrics: bool,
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
    /// Returns the assumption that the reader should check first, preferably one from the honest
    /// runs.
    pub fn first_question(&self) -> Option<FirstQuestion> {
        let all = self.blocks.iter().filter_map(|block| block.findings.first_question());
        all.min_by_key(|question| !question.stands_out)
    }

    /// Returns, by block, the usual findings and all others that count.
    pub fn shown(&self) -> Vec<Vec<&Finding>> {
        (0..self.blocks.len()).map(|at| self.rows_of_block(at)).collect()
    }

    fn rows_of_block(&self, at: usize) -> Vec<&Finding> {
        let (mut rows, others): (Vec<_>, Vec<_>) =
            self.blocks[at].findings.iter().partition(|it| self.is_always_shown(at, it));
        rows.extend(others.into_iter().filter(|it| it.counts() && it.quantity.role != Role::Other));

        rows.sort_by_key(|it| {
            (!it.quantity.is_theft(), !is_breakdown(it), it.quantity.theme, it.quantity.role)
        });
        rows
    }

    /// Returns whether a finding of a block has a row even if it does not differ.
    fn is_always_shown(&self, at: usize, finding: &Finding) -> bool {
        let id = finding.quantity.id.as_str();
        let is_usual = id == USEFUL_WORK || at == 0 && ALWAYS_SHOWN.contains(&id);
        let is_theft = self.blocks[at].findings.theft().is_some_and(|it| it.quantity.id == id);

        finding.quantity.role == Role::Headline
            && (self.has_chosen_metrics || is_usual || is_theft || is_breakdown(finding))
    }
}
