//! Runs the rule sets under each other answer to a question, with few runs where the
//! recommendation is safe and many where it is not.
//!
//! # Why
//! An answer stops at the first look only if nothing speaks against the recommendation even at the
//! unfavourable end of every 95 % interval. One that shows a drawback never stops early: the rule
//! of half the best value can still turn it into a reversal.

use super::questions::{Alternative, Assumption};
use super::runs::AnswerRuns;
use crate::compare::passes::Comparisons;
use crate::report::brief::analysis::{
    AssumptionResult, BriefRequest, Criteria, Criterion, MAX_ANSWER_REPLICATES,
};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::variants::Halt;
use folkmoot_runs::{Pool, in_order};
use std::sync::atomic::AtomicBool;

/// The number of runs after which most reversals that were due to noise have disappeared.
const RECHECK_REPLICATES: u64 = 150;

/// Runs of an answer that always measure formal power. It varies so little that these usually
/// settle the comparison.
const POWER_REPLICATES: u64 = 10;

/// The recommendation under the stated assumptions, to be tested under other answers.
pub(crate) struct Screening<'a> {
    pub request: &'a BriefRequest<'a>,
    /// The runs as assumed.
    pub comparisons: &'a Comparisons,
    /// The criteria as assumed.
    pub baseline: &'a Criteria,
    /// The recommended rule set and its reference.
    pub pair: [usize; 2],
    /// The leads of the recommended rule set over its reference, under the stated assumptions.
    pub leads: Vec<(Criterion, f64)>,
    pub stop: &'a AtomicBool,
}

impl Screening<'_> {
    /// Returns the answers to each question, and calls `done` after each. An answer has too few
    /// runs to keep several threads busy, so each thread of the pool takes answers of its own.
    pub(crate) fn answer_all(
        &self,
        questions: &[Assumption],
        pool: &Pool,
        done: &mut dyn FnMut(),
    ) -> Result<Vec<Vec<AssumptionResult>>, Halt> {
        let jobs: Vec<(usize, &Alternative)> = questions
            .iter()
            .enumerate()
            .flat_map(|(at, question)| question.alternatives().map(move |one| (at, one)))
            .collect();
        let simulate = |job: u64| {
            let (at, Alternative { words, scenarios, .. }) = jobs[job as usize];
            Some(self.simulate(scenarios).map(|found| (at, self.reply(words, false, &found))))
        };

        let mut answers = vec![Vec::new(); questions.len()];
        let take = |found: Result<(usize, AssumptionResult), Halt>| {
            let (at, reply) = found?;
            answers[at].push(reply);
            if answers[at].len() == questions[at].alternatives().count() {
                done();
            }
            Ok::<(), Halt>(())
        };
        if in_order(0..jobs.len() as u64, pool, || simulate, take)? < jobs.len() as u64 {
            return Err(Halt::Interruption);
        }

        let assumed = self.reply("", true, self.baseline);
        for (replies, question) in answers.iter_mut().zip(questions) {
            replies.insert(
                question.below.len(),
                AssumptionResult { words: question.assumed.clone(), ..assumed.clone() },
            );
        }
        Ok(answers)
    }

    /// Runs one answer, and adds replicates while it seems to reverse the recommendation or to
    /// remove a lead.
    fn simulate(&self, scenarios: &[Scenario]) -> Result<Criteria, Halt> {
        let BriefRequest { screened, trials, .. } = *self.request;
        let mut runs = AnswerRuns::new(self, scenarios)?;
        let mut found = runs.extend_to(POWER_REPLICATES.min(screened).min(trials), true)?;

        let is_attacked =
            scenarios.iter().any(|scenario| scenario.organisation.adversary.is_some());
        let first_look = screened.min(Criteria::FEWEST as u64);
        for to in [first_look, screened, RECHECK_REPLICATES, MAX_ANSWER_REPLICATES]
            .map(|to| to.min(trials))
        {
            if to > found.n() as u64 {
                found = runs.extend_to(to, found.is_power_unsettled())?;
            }

            let is_screened = to >= screened.min(trials);
            if !self.seems_to_reverse(&found)
                && (is_screened || self.is_safe(&found.with_handicap(self.pair[0], is_attacked)))
            {
                break;
            }
        }
        Ok(found)
    }

    fn seems_to_reverse(&self, found: &Criteria) -> bool {
        let best = self.pair[0];
        let loses_more = found.loses(self.pair) && !self.baseline.loses(self.pair);
        let reverses =
            found.choice_but(best) != best || found.apparent_shortlist().preferring(best) != best;
        reverses || loses_more || !found.lost_leads(&self.leads, self.pair).is_empty()
    }

    /// Returns whether the means alone show no drawback: no other choice, no lost lead, and neither
    /// more loss nor less value.
    fn is_safe(&self, criteria: &Criteria) -> bool {
        let is_behind = |row: Criterion| {
            criteria
                .lead(row, self.pair)
                .is_some_and(|(lead, _)| -lead > criteria.matters(row) / 2.0)
        };
        !(self.seems_to_reverse(criteria)
            || is_behind(Criterion::Work)
            || is_behind(Criterion::Taken) && !self.baseline.loses(self.pair))
    }

    /// Summarises the runs of one answer. The recommended rule set stays the choice unless the
    /// criteria eliminate it.
    fn reply(&self, words: &str, assumed: bool, criteria: &Criteria) -> AssumptionResult {
        let shortlist = criteria.shortlist(criteria.priorities());
        AssumptionResult {
            words: words.to_owned(),
            assumed,
            best: shortlist.preferring(self.pair[0]),
            means: criteria.means(0..criteria.n()),
            n: criteria.n(),
            loses: criteria.loses(self.pair),
            decided_by: shortlist.winner().map(|(_, row)| row),
            lost_leads: criteria.lost_leads(&self.leads, self.pair),
        }
    }
}
