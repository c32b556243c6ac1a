//! Turns the findings of paired runs into the cells of a form.

use super::{FormCell, FormLine, FormVerdict, Subject};
use crate::compare::comparison::Comparison;
use crate::compare::finding::{Finding, Findings, Quantity, Remark, attack_clause};
use crate::compare::view::ComparedRuleSets;
use crate::power::Rights;
use crate::power::authority::Authority;
use crate::power::watched_rows::WatchedRows;
use folkmoot_base::format::whole_percent;
use folkmoot_base::units::BodyId;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::quantity::STANDSTILL;

/// The least difference in a watched share that counts. Smaller ones can be noise.
const MIN_WATCHED_DIFFERENCE: f64 = 0.05;

/// The cell of a share of which no run had a case.
pub(super) const NO_REQUESTS: &str = "no requests";

/// All that was simulated for a form.
pub(super) struct Results<'a> {
    pub sets: &'a [&'a Scenario],
    /// The names of the rule sets, in quotation marks.
    pub names: &'a [String],
    pub n_runs: u64,
    pub authority: Authority,
    pub rights: &'a Rights,
    /// The runs with nobody dishonest. Rule sets that differ only in their attacks have none, and
    /// these are then the runs as stated.
    pub ordinary: Runs<'a>,
    /// The runs as stated, with any attack.
    pub stated: Runs<'a>,
}

/// The runs of all rule sets, either with the attack or with nobody dishonest.
pub(super) struct Runs<'a> {
    first: &'a Scenario,
    pub comparison: &'a Comparison,
    /// The attack in the runs, as a clause to follow "if"; `None` if everybody is honest.
    pub attack: Option<String>,
    /// The findings on each further rule set against the first.
    findings: Vec<Findings>,
}

impl<'a> Results<'a> {
    pub(super) fn new(compared: &'a ComparedRuleSets, rights: &'a Rights) -> Results<'a> {
        let sets = &compared.scenarios;
        let runs = |comparison: &'a Comparison, is_stated: bool| Runs {
            first: sets[0],
            comparison,
            attack: if is_stated { attack_clause(sets) } else { None },
            findings: (1..sets.len())
                .map(|set| compared.block(comparison, [0, set], is_stated).findings)
                .collect(),
        };

        Results {
            sets,
            names: &compared.names,
            n_runs: compared.n_runs,
            authority: compared.authority(),
            rights,
            ordinary: runs(compared.honest.unwrap_or(compared.stated), compared.honest.is_none()),
            stated: runs(compared.stated, true),
        }
    }

    /// Returns the line of a share that was watched for one body, which goes by its key.
    pub(super) fn watched_line(
        &self,
        id: &str,
        label: String,
        body: &str,
        share: &dyn Fn(&WatchedRows, BodyId) -> Option<f64>,
    ) -> FormLine {
        let mut cells = Vec::new();
        for (at, set) in self.sets.iter().enumerate() {
            let place = set.bodies.iter().position(|it| it.name == body).map(BodyId::at);
            cells.push(match self.rights.watched.get(at).map(|watched| share(watched, place?)) {
                Some(Some(share)) => FormCell::of_value(share, whole_percent(share)),
                Some(None) => FormCell::of_text(NO_REQUESTS),
                None => FormCell::not_computed(),
            });
        }

        mark_differences(&mut cells);
        FormLine {
            about: vec![Subject::Body(body.to_owned())],
            ..FormLine::simulated(id, label, cells)
        }
    }

    /// Returns whether a part of the rules differs between any two rule sets.
    pub(super) fn differ_in<T: PartialEq>(&self, part: impl Fn(&'a Scenario) -> T) -> bool {
        self.sets.iter().any(|set| part(set) != part(self.sets[0]))
    }
}

/// Marks each watched share that hardly differs from the first. The others get no verdict, since
/// no other assumptions are ever tried for them.
pub(super) fn mark_differences(cells: &mut [FormCell]) {
    let first = cells[0].value;
    for cell in &mut cells[1..] {
        let gap = cell.value.zip(first).map(|(own, first)| (own - first).abs());
        if gap.is_some_and(|gap| gap < MIN_WATCHED_DIFFERENCE) {
            cell.verdict = Some(FormVerdict::new(Remark::Little));
        }
    }
}

impl Runs<'_> {
    /// Returns the line of one metric.
    pub(super) fn line(&self, id: &str, label: &str, metric: &str) -> FormLine {
        let mut findings: Vec<Option<Finding>> =
            self.findings.iter().map(|all| all.get(metric).cloned()).collect();

        // The columns share the level of the first rule set, so either all are an index or none is.
        if !self.is_index(metric) {
            findings.iter_mut().flatten().for_each(|it| it.base = None);
        }

        let mut cells = vec![match findings.iter().flatten().next() {
            Some(finding) => FormCell::of_value(finding.paired.a, &finding.levels()[0]),
            None => self.mean(0, metric),
        }];
        for (set, finding) in (1..).zip(&findings) {
            cells.push(match finding {
                Some(it) => FormCell {
                    verdict: FormVerdict::of(it),
                    missing_credit: if it.applicable_remark().is_none() {
                        it.answer()
                    } else {
                        String::new()
                    },
                    ..FormCell::of_value(it.paired.b, &it.levels()[1])
                },
                None => self.mean(set, metric),
            });
        }
        FormLine::simulated(id, label, cells)
    }

    /// Returns whether the first rule set's level of a metric can be shown as 100.
    pub(super) fn is_index(&self, metric: &str) -> bool {
        self.findings.iter().all(|all| all.get(metric).is_some_and(|it| it.base.is_some()))
    }

    /// Returns a cell with a metric's plain mean under one rule set, for when there is no paired
    /// finding.
    fn mean(&self, set: usize, metric: &str) -> FormCell {
        let quantity = Quantity::of(metric, self.first);
        let Some(mean) = self.comparison.mean(set, quantity.metric_id()) else {
            return FormCell::not_computed();
        };

        let value = if metric == STANDSTILL { 1.0 - mean } else { mean };
        FormCell::of_value(value, quantity.level(value, None))
    }
}
