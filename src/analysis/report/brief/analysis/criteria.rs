//! What the comparisons of some rule sets say about each criterion of a brief.
//!
//! Nothing is simulated here. Whether a lead is significant and holds is what its finding says, so
//! the choice agrees with the form above it.

use super::measures::{Measures, money_lost};
use super::{Criterion, LEVEL, Priorities};
use crate::compare::comparison::Comparison;
use crate::compare::end_of_run;
use crate::compare::finding::{Finding, Findings, loss_metric};
use crate::compare::passes::Comparisons;
use crate::compare::robustness::{Coverage, StatedDifference, Threshold, Verdict};
use crate::compare::view::SignificanceTest;
use folkmoot_base::stats::{Kind, Paired, mean, paired};
use folkmoot_engine::metrics::id;
use folkmoot_engine::metrics::report_scope::ScopeMetric;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::quantity::criterion::{EVERY_CRITERION, EveryValue};
use folkmoot_runs::quantity::{Quantity, Role};
use folkmoot_runs::variants::Sample;
use std::collections::BTreeMap;

/// The values of the criteria under some rule sets, and the findings on them.
pub struct Criteria {
    pub(super) measures: Measures,
    priorities: Priorities,
    /// The values by rule set and run.
    runs: Vec<Vec<EveryValue>>,
    /// The largest mean of the money paid in.
    pub(super) paid_in: f64,
    /// Each leader and its rival, if only the end of the run can make it leave fewer requests open.
    pub(super) end_effects: Vec<[usize; 2]>,
    /// The findings by pair of rule sets, the lower index first.
    findings: BTreeMap<[usize; 2], PairFindings>,
    /// How the plausible assumptions were sampled; `None` unless verdicts count.
    coverage: Option<Coverage>,
    /// The rule set that each set of assumptions would choose, under each order of the priorities.
    choices: Vec<(Priorities, usize)>,
}

/// The findings on two rule sets.
struct PairFindings {
    ordinary: Findings,
    /// The finding on the share of the money that is stolen.
    theft: Option<Finding>,
    /// The finding on [`Criterion::Taken`].
    loss: Option<Finding>,
}

impl Criteria {
    /// Reads the criteria from comparisons that have measured the metrics of `measures`.
    pub fn new(
        scenarios: &[Scenario],
        comparisons: &Comparisons,
        measures: Measures,
        priorities: Priorities,
    ) -> Criteria {
        let stated = &comparisons.stated;
        let ordinary = measures.ordinary(comparisons);
        let mut criteria =
            Criteria::of_samples(measures, priorities, [&ordinary.samples, &stated.samples]);

        for of in stated.pairs.iter().map(|pair| pair.of) {
            let sets = of.map(|set| &scenarios[set]);
            let findings = |it: &Comparison| it.findings(of, sets, None, SignificanceTest::USUAL);
            let found = PairFindings {
                ordinary: findings(ordinary),
                theft: findings(stated).get(loss_metric(&sets)).cloned(),
                loss: finding_on_loss(stated, of, sets),
            };
            criteria.findings.insert(of, found);
        }

        if let (Some(worlds), Some(attacked)) = (&ordinary.worlds, &stated.worlds)
            && worlds.are_enough()
        {
            criteria.coverage.clone_from(&ordinary.coverage);
            for samples in worlds.beside(attacked) {
                let world = Criteria::of_samples(criteria.measures.clone(), priorities, samples);
                criteria.choices.extend(world.apparent_choices());
            }
        }
        criteria
    }

    /// Returns the values alone, from the ordinary samples and those as stated.
    fn of_samples(
        measures: Measures,
        priorities: Priorities,
        [ordinary, stated]: [&[Sample]; 2],
    ) -> Criteria {
        let sets = || 0..ordinary.len();
        let pairs = sets().flat_map(|leader| sets().map(move |rival| [leader, rival]));
        let is_end_effect = |pair: &[usize; 2]| {
            measures.has_long_cycle && end_of_run::explains_lead(pair.map(|set| &ordinary[set]))
        };
        let paid_in = ordinary.iter().filter_map(|it| mean(&it.values(id::MONEY_PAID_IN)));

        Criteria {
            priorities,
            runs: sets().map(|set| measures.values(&ordinary[set], &stated[set])).collect(),
            paid_in: paid_in.fold(0.0, f64::max),
            end_effects: pairs.filter(is_end_effect).collect(),
            findings: BTreeMap::new(),
            coverage: None,
            choices: Vec::new(),
            measures,
        }
    }

    /// Returns the one of `comparisons` from which all criteria but those of theft come.
    pub(crate) fn ordinary<'c>(&self, comparisons: &'c Comparisons) -> &'c Comparison {
        self.measures.ordinary(comparisons)
    }

    /// Returns the order of priorities by which [`Criteria::choice`] decides.
    pub fn priorities(&self) -> Priorities {
        self.priorities
    }

    /// Returns the number of runs of each rule set.
    pub fn n(&self) -> usize {
        self.runs[0].len()
    }

    /// Returns the number of rule sets.
    pub fn sets(&self) -> usize {
        self.runs.len()
    }

    /// Returns a criterion's value in one run of a rule set.
    pub fn value(&self, set: usize, run: usize, row: Criterion) -> Option<f64> {
        self.runs[set][run][row as usize]
    }

    /// Returns a criterion's values under a rule set, skipping runs that have none.
    pub fn values(&self, set: usize, row: Criterion) -> Vec<f64> {
        self.runs[set].iter().filter_map(|values| values[row as usize]).collect()
    }

    /// Returns a criterion's mean under a rule set; `None` if no run has a value.
    pub fn typical(&self, set: usize, row: Criterion) -> Option<f64> {
        mean(&self.values(set, row))
    }

    /// Returns the mean of every criterion over the runs with these indices, by rule set.
    pub(super) fn means(&self, runs: impl Iterator<Item = usize> + Clone) -> Vec<EveryValue> {
        let values = |set, row| -> Vec<f64> {
            runs.clone().filter_map(|run| self.value(set, run, row)).collect()
        };
        (0..self.sets()).map(|set| EVERY_CRITERION.map(|row| mean(&values(set, row)))).collect()
    }

    /// Returns the paired difference in a criterion, rule set `b` less `a`; `None` if no run has a
    /// value under both.
    pub fn apart(&self, row: Criterion, [a, b]: [usize; 2]) -> Option<Paired> {
        let both =
            (0..self.n()).filter_map(|at| self.value(a, at, row).zip(self.value(b, at, row)));
        let (before, after): (Vec<f64>, Vec<f64>) = both.unzip();
        paired(&before, &after, LEVEL)
    }

    /// Returns the finding on a criterion, which goes from the earlier rule set to the later.
    /// Criteria that never decide may have none.
    pub fn finding(&self, row: Criterion, pair: [usize; 2]) -> Option<&Finding> {
        let findings = self.findings_on(pair)?;
        match row {
            Criterion::Taken => findings.loss.as_ref(),
            Criterion::Wait => findings.ordinary.get(&self.measures.wait),
            _ => findings.ordinary.get(row.id()),
        }
    }

    fn findings_on(&self, [one, other]: [usize; 2]) -> Option<&PairFindings> {
        self.findings.get(&[one.min(other), one.max(other)])
    }

    /// Returns how the plausible assumptions were sampled; `None` if they were not, or too few sets
    /// of them are left for any verdict.
    pub fn coverage(&self) -> Option<&Coverage> {
        self.coverage.as_ref()
    }

    /// Returns whether a lead in a criterion may be claimed: it holds, or nothing was checked.
    pub(crate) fn may_claim(&self, row: Criterion, pair: [usize; 2]) -> bool {
        self.coverage.is_none()
            || self.finding(row, pair).and_then(Finding::verdict) == Some(Verdict::Holds)
    }

    /// Returns the number of sets of assumptions under which a rule set is the choice.
    pub(crate) fn n_sets_choosing(&self, set: usize, priorities: Priorities) -> usize {
        self.choices.iter().filter(|choice| **choice == (priorities, set)).count()
    }

    /// Returns the label of the finding that pages show for a criterion, and its tipping point in a
    /// sentence; `None` if none was found.
    pub fn describe_tipping_point(&self, row: Criterion, pair: [usize; 2]) -> Option<[&str; 2]> {
        let findings = self.findings_on(pair)?;
        let in_scope = row.in_scope().map(ScopeMetric::id);
        let finding = match in_scope.and_then(|id| findings.ordinary.get(&id)) {
            Some(finding) => finding,
            None if row == Criterion::Taken => findings.theft.as_ref()?,
            None => self.finding(row, pair)?,
        };

        let mut causes = finding.robustness.as_ref()?.depends_on.iter();
        Some([&finding.quantity.label, causes.find_map(|cause| cause.text.as_deref())?])
    }

    /// Returns what a criterion measures.
    pub fn quantity(&self, row: Criterion, scenario: &Scenario) -> Quantity {
        match row {
            Criterion::Wait => Quantity::of(&self.measures.wait, scenario),
            Criterion::Taken => Quantity {
                id: row.id().to_owned(),
                label: row.name(),
                note: row.note(),
                role: Role::Headline,
                ..Quantity::of(row.metric_id(), scenario)
            },
            _ => Quantity::of(row.id(), scenario),
        }
    }
}

/// Returns the finding on the money lost to theft and audits together, for which there is no
/// metric.
fn finding_on_loss(stated: &Comparison, of: [usize; 2], sets: [&Scenario; 2]) -> Option<Finding> {
    let metric = id::MONEY_DIVERTED;
    let [before, after] = of.map(|set| money_lost(&stated.samples[set]));
    let paired = before.difference(&after, metric, Kind::Mean, LEVEL)?;
    let finding = Finding::new(metric, &sets, paired, stated.paid_in(of).unwrap_or(0.0));

    let difference = StatedDifference {
        pair: of,
        metric: metric.to_owned(),
        threshold: Threshold::Absolute(finding.threshold),
        paired,
        is_significant: finding.is_significant,
    };
    let robustness =
        stated.worlds.as_ref().and_then(|it| it.derive(&money_lost).judge(&difference));
    Some(Finding { is_checked: stated.worlds.is_some(), robustness, ..finding })
}
