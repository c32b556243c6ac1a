//! The lines of several rule sets side by side, for the brief and the slides. They cover the kinds
//! of decision that an amendment changes: a larger theft elsewhere would hide what it does.

use super::{LineSearch, Scope, TheftBasis, TheftLine, largest};
use crate::stress::attack_search::money_at_stake;
use crate::stress::words::{Wording, row_label};
use crate::stress::{Halt, PlanEvaluator, Row, SearchOptions};
use folkmoot_base::format::distinct;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::AuthorityTable;
use std::sync::atomic::AtomicBool;

/// A ring with more than this share of all seats on the way earns no row of its own: that it can
/// pay is news to nobody.
const NEARLY_ALL: f64 = 0.8;

/// What dishonest people can take under each rule set.
pub struct LineComparison<'s> {
    today: &'s Scenario,
    terms: SearchOptions,
    by_set: Vec<Vec<TheftLine>>,
    /// The lines of members who can pay alone today, under kinds of decision that no amendment
    /// changes.
    unchanged: Vec<TheftLine>,
    /// The most money at stake under any rule set, in major units.
    pub at_stake: f64,
}

/// The largest theft by a given number of people under each rule set. More members can do what
/// fewer can.
pub struct ComparedRow<'l> {
    /// Who must be dishonest: one member, two, more, or a stranger.
    pub row: Row,
    /// The row's label in a table.
    pub label: &'static str,
    /// The largest theft under each rule set; `None` where these people take nothing.
    pub by_set: Vec<Option<&'l TheftLine>>,
}

impl<'s> LineComparison<'s> {
    /// Returns whether a rule set has money, and pays anybody.
    pub fn can_be_robbed(rules: &Scenario) -> bool {
        rules.kinds.iter().any(|kind| kind.pays_out)
            && SearchOptions::usual(rules).check(rules).is_ok()
    }

    /// Finds the theft lines of each rule set as `stress` does by default, with at most
    /// `max_replicates` runs for each sum.
    ///
    /// # Errors
    /// As [`PlanEvaluator::run`].
    pub fn find(
        sets: &[&'s Scenario],
        max_replicates: u64,
        threads: usize,
        stop: &AtomicBool,
    ) -> Result<Self, Halt> {
        let today = sets[0];
        let usual = SearchOptions::short(today);
        let terms =
            SearchOptions { runs: 0, replicates: usual.replicates.min(max_replicates), ..usual };
        let find = |rules: &Scenario, scope: Scope| -> Result<Vec<TheftLine>, Halt> {
            let mut lab = PlanEvaluator::new(rules, threads, stop, &|_| ())?;
            Ok(LineSearch::run(&mut lab, rules, &terms, scope, &|_| ())?.lines)
        };

        let changed = changed_kinds(sets);
        let is_narrower = !changed.is_empty()
            && today.kinds.iter().any(|kind| kind.pays_out && !changed.contains(&kind.name));
        let scope = if is_narrower { Scope::Kinds(&changed) } else { Scope::All };

        let mut by_set = Vec::new();
        let mut at_stake = 0.0_f64;
        for rules in sets {
            let lines = find(rules, scope)?;
            let attacks = super::best_by_row(lines.iter().flat_map(|line| &line.attack));
            at_stake = at_stake.max(money_at_stake(rules, &attacks));
            by_set.push(lines);
        }

        let unchanged =
            if is_narrower { find(today, Scope::AloneOutside(&changed))? } else { Vec::new() };
        Ok(LineComparison { today, terms, by_set, unchanged, at_stake })
    }

    /// Returns the formatter for reports, with the names and currency of the present rules.
    pub fn words(&self) -> Wording<'_> {
        Wording { scenario: self.today, terms: &self.terms }
    }

    /// Returns the row of one member, and each other that has a theft of its own under some rule
    /// set.
    pub fn rows(&self) -> Vec<ComparedRow<'_>> {
        let mut rows = Vec::new();
        for row in Row::ALL {
            let mut by_set = self.largest(&|line| row.includes(line.row()));
            let is_own = |line: &&TheftLine| line.row() == row && !needs_nearly_all(line);
            if row == Row::One || by_set.iter().flatten().any(is_own) {
                // Where these people take a little more than fewer do, they are compared with
                // themselves.
                for (shown, own) in by_set.iter_mut().zip(self.largest(&|line| line.row() == row)) {
                    if own.map(TheftLine::taken) >= shown.map(TheftLine::taken) {
                        *shown = own;
                    }
                }
                rows.push(ComparedRow { row, label: row_label(row), by_set });
            }
        }

        // A missing control must not hide behind a larger sum that is only assumed.
        let alone = self.largest(&TheftLine::is_alone);
        let mut pairs = alone.iter().zip(&rows[0].by_set);
        if pairs.any(|(alone, shown)| alone.is_some() && !shown.is_some_and(TheftLine::is_alone)) {
            rows.insert(0, ComparedRow { row: Row::One, label: "one member alone", by_set: alone });
        }
        rows
    }

    fn largest(&self, is_wanted: &dyn Fn(&TheftLine) -> bool) -> Vec<Option<&TheftLine>> {
        self.by_set
            .iter()
            .map(|lines| largest(lines.iter().filter(|line| is_wanted(line))))
            .collect()
    }

    /// Returns a larger theft by one member alone that no amendment concerns.
    pub fn left_open(&self) -> Option<&TheftLine> {
        let by_one = self.largest(&|line| line.row() == Row::One);
        let least =
            by_one.iter().map(|it| it.map_or(0.0, TheftLine::taken)).fold(f64::INFINITY, f64::min);
        largest(self.unchanged.iter().filter(|it| it.is_alone() && it.taken() > least))
    }

    /// Says what the amendment leaves open, and what the sums rest on.
    pub fn note(&self) -> String {
        let words = self.words();

        let mut note = String::new();
        if let Some(line) = self.left_open() {
            let sum = words.approx(line.taken());
            note = format!(
                "Not changed by this: {}, alone, takes about {sum} ({}). ",
                line.people, line.requests
            );
        }
        note + &format!(
            "The most that a few plain plans took, of {} at stake; others may take more.",
            words.approx(self.at_stake)
        )
    }
}

/// Returns the paying kinds that have a changed row.
fn changed_kinds(sets: &[&Scenario]) -> Vec<String> {
    let pays = |name: &String| {
        sets.iter().flat_map(|it| &it.kinds).any(|it| it.pays_out && it.name == *name)
    };
    let rows = AuthorityTable::of(sets).rows.into_iter().filter(|row| row.is_ever_changed());
    distinct(rows.map(|row| row.kind).filter(pays))
}

fn needs_nearly_all(line: &TheftLine) -> bool {
    line.basis == TheftBasis::Rules
        && line.row() == Row::More
        && f64::from(line.n_members) > NEARLY_ALL * f64::from(line.rings[0].n_seated)
}
