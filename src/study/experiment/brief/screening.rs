//! Runs the rule sets under each other answer to a question, with few trials where the recommendation is safe and many where it is not.
//!
//! # Why
//! An answer stops early only if the recommendation holds and the page would say the same at both ends of every 95 % interval. A
//! reversal always gets the full number of trials, so its figures and intervals are those of a fixed sample. A lost lead can be
//! reported after fewer, and the page gives no interval for it.

use super::assumptions::{Alternative, Assumption};
use super::trials::{PowerDetail, TrialRunner, Trials};
use super::{BriefRequest, MAX_ANSWER_REPLICATES, Reply, Row};
use crate::runs::variants::Halt;
use crate::runs::{Pool, in_order};
use folkmoot_model::scenario::Scenario;

/// Trials after which most of those that seemed to turn it by luck no longer do.
const RECHECK_REPLICATES: u64 = 150;

/// Trials of an answer that always measure formal power. It varies so little that these usually settle the comparison.
const POWER_REPLICATES: u64 = 10;

/// What every answer is compared with.
pub(super) struct Screening<'a> {
    pub request: &'a BriefRequest<'a>,
    /// The trials as assumed.
    pub baseline: &'a Trials,
    /// The recommended rule set and the runner-up.
    pub pair: [usize; 2],
    /// The leads of the first over the second, as assumed.
    pub leads: Vec<(Row, f64)>,
    pub runner: &'a TrialRunner<'a>,
}

impl Screening<'_> {
    /// Returns the answers to each question, and calls `done` after each. An answer has too few runs to keep several threads busy, so
    /// each thread of the pool takes answers of its own.
    pub fn answer_all(&self, questions: &[Assumption], pool: &Pool, done: &mut dyn FnMut()) -> Result<Vec<Vec<Reply>>, Halt> {
        let jobs: Vec<(usize, &Alternative)> =
            questions.iter().enumerate().flat_map(|(at, question)| question.alternatives().map(move |one| (at, one))).collect();
        let simulate = |job: u64| {
            let (at, Alternative { words, scenarios }) = jobs[job as usize];
            Some(self.simulate(scenarios).map(|trials| (at, self.reply(words, false, &trials))))
        };
        let mut answers = vec![Vec::new(); questions.len()];
        let take = |found: Result<(usize, Reply), Halt>| {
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
            replies.insert(question.below.len(), Reply { words: question.assumed.clone(), ..assumed.clone() });
        }
        Ok(answers)
    }

    /// Runs one answer, and adds replicates while it seems to reverse the recommendation or to remove a lead.
    fn simulate(&self, scenarios: &[Scenario]) -> Result<Trials, Halt> {
        let BriefRequest { screened, trials, .. } = *self.request;
        let mut found = self.runner.run(scenarios, 0..POWER_REPLICATES.min(screened).min(trials), PowerDetail::TopMember)?;
        let is_attacked = scenarios.iter().any(|scenario| scenario.organisation.adversary.is_some());
        let first_look = screened.min(Trials::FEWEST as u64);
        for to in [first_look, screened, RECHECK_REPLICATES, MAX_ANSWER_REPLICATES].map(|to| to.min(trials)) {
            if to > found.n() as u64 {
                let power = if found.is_power_unsettled() { PowerDetail::TopMember } else { PowerDetail::Omitted };
                found.extend(self.runner.run(scenarios, found.n() as u64..to, power)?);
            }
            let is_screened = to >= screened.min(trials);
            if is_screened && !self.seems_to_reverse(&found) || self.is_settled(&found, is_attacked, is_screened) {
                break;
            }
        }
        Ok(found)
    }

    fn seems_to_reverse(&self, found: &Trials) -> bool {
        let loses_more = found.loses(self.pair) && !self.baseline.loses(self.pair);
        self.seems_to_choose_another(found) || loses_more || !found.lost_leads(&self.leads, self.pair).is_empty()
    }

    fn seems_to_choose_another(&self, found: &Trials) -> bool {
        let best = self.pair[0];
        found.choice_but(best) != best || found.apparent_shortlist().preferring(best) != best
    }

    /// Returns whether more trials are unlikely to change what the page says. Before the screening is complete, that must be nothing.
    fn is_settled(&self, found: &Trials, is_attacked: bool, is_screened: bool) -> bool {
        let [worst, best] = &found.at_both_ends(self.pair[0], is_attacked);
        let (at_worst, at_best) = (self.drawbacks(worst), self.drawbacks(best));
        let is_certain = if is_screened { at_worst == at_best } else { !at_worst.contains(&true) };
        is_certain && !self.seems_to_choose_another(found) && !self.seems_to_choose_another(worst)
    }

    /// Returns, for each thing that the page can hold against the recommendation, whether the means alone say so.
    fn drawbacks(&self, trials: &Trials) -> Vec<bool> {
        let is_behind =
            |row: Row, part: f64| trials.lead(row, self.pair).is_some_and(|(lead, _)| -lead > part * trials.matters(row));
        let loses_more = [0.5, 1.0].map(|part| is_behind(Row::Taken, part) && !self.baseline.loses(self.pair));
        let lost = trials.lost_leads(&self.leads, self.pair);
        let leads = self.leads.iter().flat_map(|(row, _)| [lost.iter().any(|lost| lost.criterion == *row), is_behind(*row, 1.0)]);
        loses_more.into_iter().chain(leads).collect()
    }

    /// Another choice counts only where it is surely better than that of the page.
    fn reply(&self, words: &str, assumed: bool, trials: &Trials) -> Reply {
        let shortlist = trials.shortlist(trials.priorities());
        Reply {
            words: words.to_owned(),
            assumed,
            best: shortlist.preferring(self.pair[0]),
            means: trials.means(0..trials.n()),
            n: trials.n(),
            loses: trials.loses(self.pair),
            decided_by: shortlist.winner().map(|(_, row)| row),
            lost_leads: trials.lost_leads(&self.leads, self.pair),
            values: trials.all_values(0..trials.n()),
        }
    }
}
