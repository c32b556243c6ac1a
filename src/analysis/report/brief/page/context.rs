//! The results that every section of the brief reads, and the differences that several sections
//! quote.

use super::researchers::thefts::Thefts;
use super::verdict::Verdict;
use crate::compare::comparison::Comparison;
use crate::compare::view::{ComparedRuleSets, SignificanceTest, View};
use crate::power::authority_text::Authority;
use crate::report::brief::analysis::{Brief, Criteria, Criterion};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::quantity::{Quantity, quoted};

/// The rule sets and their results. A rule set is identified by its index.
pub(crate) struct Context<'a> {
    pub scenarios: &'a [Scenario],
    pub names: &'a [String],
    pub brief: &'a Brief,
    pub criteria: &'a Criteria,
    /// The recommended rule set.
    pub best: usize,
    /// The runner-up.
    pub next: usize,
    /// The rule set against which every gain and drawback is measured: the first, or the runner-up
    /// if the first is the best.
    pub reference: usize,
    pub verdict: Verdict,
    /// The metrics of the sanctions, audits and instalments that any rule set has.
    pub controls: Vec<&'static str>,
    /// The comparison from which all criteria but those of theft come.
    pub ordinary: &'a Comparison,
    pub authority: Authority,
    pub compared: ComparedRuleSets<'a>,
    /// The results of the named attacks; `None` if they were not run.
    pub thefts: Option<Thefts<'a>>,
}

impl<'a> Context<'a> {
    pub(crate) fn new(
        scenarios: &'a [Scenario],
        names: &'a [String],
        brief: &'a Brief,
        has_priorities: bool,
    ) -> Self {
        let Brief { criteria, choice, .. } = brief;
        let controls = folkmoot_engine::metrics::control_metrics(scenarios);
        let ordinary = criteria.ordinary(&brief.comparisons);
        let best = choice.best;
        let next = choice.next;
        let reference = choice.reference();

        let compared = ComparedRuleSets {
            scenarios: scenarios.iter().collect(),
            names: names.iter().map(|name| quoted(name)).collect(),
            n_runs: criteria.n() as u64,
            stated: &brief.comparisons.stated,
            honest: brief.comparisons.honest.as_ref(),
            test: SignificanceTest::USUAL,
            judges_power: has_priorities,
        };

        Context {
            scenarios,
            names,
            brief,
            criteria,
            best,
            next,
            reference,
            verdict: Verdict::new(brief),
            controls,
            thefts: None,
            ordinary,
            authority: compared.authority(),
            compared,
        }
    }

    /// Returns the indices of the rule sets.
    pub(crate) fn sets(&self) -> std::ops::Range<usize> {
        0..self.scenarios.len()
    }

    /// Returns the recommended rule set; `None` if the best ones tie.
    pub(crate) fn recommended(&self) -> Option<usize> {
        self.verdict.is_clear().then_some(self.best)
    }

    /// Returns whether any rule set has an adversary.
    pub(crate) fn has_attack(&self) -> bool {
        self.scenarios.iter().any(|scenario| scenario.organisation.adversary.is_some())
    }

    /// Returns the name of a rule set in quotation marks.
    pub(crate) fn name(&self, set: usize) -> String {
        quoted(&self.names[set])
    }

    /// Returns the two rule sets that the page is about, the earlier first. Every finding is worded
    /// from the earlier to the later.
    pub(crate) fn pair(&self) -> [usize; 2] {
        [self.best.min(self.reference), self.best.max(self.reference)]
    }

    pub(crate) fn quantity(&self, row: Criterion) -> Quantity {
        self.criteria.quantity(row, &self.scenarios[0])
    }

    /// Returns the view of the two rule sets that the page is about.
    pub(crate) fn main_view(&self) -> View {
        self.compared.view(self.pair())
    }
}
