//! Two rule sets side by side, with each criterion as a level that a funder knows.

use crate::results::course::Course;
use crate::results::findings::{Findings, MIN_TRIALS};
use crate::results::wording::Wording;
use folkmoot_base::format;
use folkmoot_base::stats::{mean, t_interval};
use folkmoot_model::metrics::{MONEY_RUNS_OUT_MONTH, last_month};
use folkmoot_model::scenario::Scenario;
use folkmoot_study::experiment::brief::{Criterion, NoCredit, Trials, bounds};
use folkmoot_study::experiment::robustness::Verdict;
use folkmoot_study::export::brief::alerts::describe_money_running_out;
use folkmoot_study::export::brief::numbers::money;
use std::sync::Arc;

pub(crate) struct Comparison<'s> {
    pub scenarios: [&'s Scenario; 2],
    pub differs: bool,
    pub trials: Trials,
    pub courses: [Vec<Arc<Course>>; 2],
    pub findings: Findings,
}

/// When the money runs out, as the brief reports it.
#[derive(Clone, Copy)]
pub(crate) struct RunOut {
    pub month: f64,
    pub n_months: f64,
    pub share_of_runs: f64,
}

const NO_VALUE: &str = "\u{2013}";

/// Running out of money may still be rare on both sides.
fn reason(why: NoCredit) -> &'static str {
    if why == NoCredit::RunsOutOfMoney { "runs out of money more often" } else { why.reason() }
}

impl<'s> Comparison<'s> {
    pub(crate) fn new(
        scenarios: [&'s Scenario; 2],
        trials: Trials,
        courses: [Vec<Arc<Course>>; 2],
    ) -> Self {
        let differs = scenarios[0].resolved != scenarios[1].resolved;
        Comparison { scenarios, differs, findings: Findings::of(&trials), trials, courses }
    }

    /// Returns a mean over the runs, and half the width of its interval.
    pub(crate) fn estimate(
        &self,
        side: usize,
        of: fn(&Course) -> Option<f64>,
    ) -> Option<(f64, f64)> {
        let values = Vec::from_iter(self.courses[side].iter().filter_map(|course| of(course)));
        Some((mean(&values)?, t_interval(&values, 0.95).map_or(0.0, |it| it.half_width())))
    }

    /// Returns whether honest requests ask for money at all.
    pub(crate) fn is_about_spending(&self) -> bool {
        self.trials.power_balance(0, self.scenarios[0]).is_about_spending
    }

    /// Says what funders take back in the first rule set, if that is a noticeable part of the money.
    pub(crate) fn describe_withdrawals(&self) -> Option<String> {
        let (mean, half) = self.estimate(0, |course| course.withdrawn)?;
        let amount = money(&self.scenarios[0].currency, mean, half);
        (mean > 0.02 * self.trials.paid_in(0)).then(|| {
            format!("funders leave of their own accord, and take back {amount} on average.")
        })
    }

    pub(crate) fn spent_text(&self, side: usize) -> String {
        let text = |(mean, half)| money(&self.scenarios[side].currency, mean, half);
        self.estimate(side, |course| course.spent).map_or(NO_VALUE.to_owned(), text)
    }

    pub(crate) fn paid_in_text(&self) -> String {
        let paid_in = self.trials.paid_in(0);
        money(&self.scenarios[0].currency, paid_in, paid_in / 2_000.0)
    }

    /// `None` if that is rare.
    pub(crate) fn run_out(&self, side: usize) -> Option<RunOut> {
        let mean = |_, id: &str| self.trials.mean_of(side, id);
        describe_money_running_out(&[self.scenarios[side]], &[], &mean)?;
        let share_of_runs = self.trials.typical(side, Criterion::RunsOut)?;
        let n_months = last_month(self.scenarios[side]);
        Some(RunOut { month: mean(side, MONEY_RUNS_OUT_MONTH)?, n_months, share_of_runs })
    }

    /// Returns when the money runs out on one side, if that is a month sooner or clearly more often
    /// than on the other.
    pub(crate) fn sooner_run_out(&self, side: usize) -> Option<RunOut> {
        let (own, other) = (self.run_out(side)?, 1 - side);
        let share = self.trials.typical(other, Criterion::RunsOut).unwrap_or(0.0);
        let is_sooner = self.run_out(other).is_some_and(|other| own.month <= other.month - 1.0);
        let is_likelier = own.share_of_runs - share > self.trials.matters(Criterion::RunsOut);
        (is_sooner || is_likelier).then_some(own)
    }

    /// Returns the share of bad ideas among the funded requests of each side, unless it moves
    /// against the share of bad ideas that are funded, on which the verdict rests.
    fn bad_among_funded(&self) -> Option<[f64; 2]> {
        let share = |courses: &Vec<Arc<Course>>| {
            let sum =
                |of: fn(&Course) -> u32| courses.iter().map(|it| f64::from(of(it))).sum::<f64>();
            Some(sum(|it| it.n_harmful) / sum(|it| it.n_funded)).filter(|share| share.is_finite())
        };
        let [before, after] = [share(&self.courses[0])?, share(&self.courses[1])?];
        let difference = self.findings.get(Criterion::Harmful)?.paired.difference;
        (difference * (after - before) >= 0.0).then_some([before, after])
    }

    fn number(&self, side: usize, row: Criterion, places: usize) -> Option<String> {
        let among_funded = self.bad_among_funded().filter(|_| row == Criterion::Harmful);
        let mean = among_funded.map(|shares| shares[side]).or(self.trials.typical(side, row))?;
        Some(match row {
            Criterion::Value if self.trials.value_base(0).is_some() => {
                format::fixed(100.0 * mean / self.trials.value_base(0)?, places)
            }
            Criterion::Taken | Criterion::Value => {
                Wording::new(&self.trials, self.scenarios[side]).mean(side, row)
            }
            Criterion::Wait | Criterion::Long => match format::fixed(mean, places).as_str() {
                "0" if mean > 0.0 => "under a day".to_owned(),
                "1" => "1 day".to_owned(),
                days => format!("{days} days"),
            },
            Criterion::Blockers => format::trimmed(mean, 1),
            Criterion::Power | Criterion::Left | Criterion::Shortfall | Criterion::Dependence => {
                format!("{} %", format::fixed(100.0 * mean, places))
            }
            _ => format::fixed(100.0 * mean, places),
        })
    }

    pub(crate) fn whole_level(&self, side: usize, row: Criterion) -> String {
        self.number(side, row, 0).unwrap_or(NO_VALUE.to_owned())
    }

    /// Returns a whole number, unless that would hide a clear difference.
    pub(crate) fn level(&self, side: usize, row: Criterion) -> String {
        let is_clear =
            self.findings.get(row).is_some_and(|it| it.is_significant && it.size().abs() >= 0.5);
        let is_hidden = is_clear && self.number(0, row, 0) == self.number(1, row, 0);
        self.number(side, row, usize::from(is_hidden)).unwrap_or(NO_VALUE.to_owned())
    }

    /// Returns what stands below the level of a criterion, and a sentence with `{}` for that level.
    #[rustfmt::skip]
    fn words(&self, row: Criterion) -> (&'static str, &'static str) {
        match row {
            Criterion::Autonomy => ("of 100 requests", "teams decide {} of 100 requests alone"),
            Criterion::Wait => ("half wait longer", "the typical wait for a decision is {}"),
            Criterion::Long => ("1 in 10 waits longer", "one request in ten waits more than {}"),
            Criterion::Harmful if self.bad_among_funded().is_some() => ("of 100 funded requests", "{} of 100 funded requests are bad ideas"),
            Criterion::Harmful => ("of 100 bad ideas", "{} of 100 bad ideas are funded"),
            Criterion::Stopped => ("of 100 good requests", "{} of 100 good requests are rejected"),
            Criterion::Open => ("of 100 requests", "{} of 100 requests are undecided at the end"),
            Criterion::Unpaid => ("of 100 approved requests", "{} of 100 approved requests find no money"),
            Criterion::Paid => ("of 100 dishonest requests", "{} of 100 dishonest requests are paid"),
            Criterion::Taken => ("to theft and audits", "{} is lost to theft and audits"),
            Criterion::Failed => ("of 100 runs", "work comes to a standstill in {} of 100 runs"),
            Criterion::RunsOut => ("of 100 runs", "the money runs out in {} of 100 runs"),
            Criterion::Quorum => ("of 100 meetings of one body", "{} of 100 meetings of one body miss their quorum"),
            Criterion::Power => ("under the rules", "the most powerful member has {} of the say"),
            Criterion::Blockers => ("groups", "the number of groups that can block all work is {}"),
            Criterion::Left => ("of the funders", "{} of the funders leave"),
            Criterion::Shortfall | Criterion::Dependence => ("of the plans", "{} of the plans would lack money if the largest funder left"),
            Criterion::Value => ("the present rules = 100", "the rules deliver {} useful work"),
        }
    }

    pub(crate) fn unit(&self, row: Criterion) -> String {
        match row {
            // Beside a verdict, the long wait would leave open which wait that is about.
            Criterion::Wait if !self.differs => {
                format!(
                    "1 in 10 waits over {}",
                    self.level(1, Criterion::Long).replace("under ", "")
                )
            }
            _ => self.words(row).0.to_owned(),
        }
    }

    /// Returns `teams decide 38 of 100 requests alone, up from 10`.
    pub(crate) fn sentence(&self, row: Criterion) -> String {
        let (sentence, contrast) = (self.words(row).1, self.findings.get(row));
        if let Some(contrast) = contrast.filter(|_| row == Criterion::Value) {
            let wording = Wording::new(&self.trials, self.scenarios[1]);
            return sentence.replace("{}", &wording.difference(contrast));
        }
        let way = if contrast.is_some_and(|it| it.paired.difference > 0.0) { "up" } else { "down" };
        let places = usize::from(self.number(0, row, 0) == self.number(1, row, 0));
        let [before, after] = [0, 1].map(|side| self.number(side, row, places).unwrap_or_default());
        let change =
            if before == after { "as before".to_owned() } else { format!("{way} from {before}") };
        format!("{}, {change}", sentence.replace("{}", &after))
    }

    /// Returns the verdict on a difference in a few words.
    pub(crate) fn verdict(&self, row: Criterion) -> String {
        let Some(contrast) = self.findings.get(row) else { return String::new() };
        let side = if contrast.size() < 0.0 { "gain" } else { "price" };
        match (contrast.verdict, contrast.no_credit) {
            _ if bounds(&contrast.paired) == (0.0, 0.0) => "no difference".to_owned(),
            _ if self.trials.n() < MIN_TRIALS => "too early to say".to_owned(),
            (Some(Verdict::Depends), _) => "depends on assumptions".to_owned(),
            _ if !contrast.is_significant => "no clear difference".to_owned(),
            _ if contrast.size().abs() < 0.2 => "about the same".to_owned(),
            _ if contrast.size().abs() < 1.0 => "too small to count".to_owned(),
            (_, Some(why)) if side == "gain" => {
                format!("not counted: the proposal {}", reason(why))
            }
            (_, Some(why)) => format!("not counted: the present rule set {}", reason(why)),
            (Some(Verdict::TooSmall), _) => "too small to count".to_owned(),
            (Some(verdict), _) => format!("a {side} that {}", verdict.words()),
            (None, _) => format!("a {side}, not yet checked"),
        }
    }

    /// Says whether a difference stays under other assumptions.
    pub(crate) fn assurance(&self, row: Criterion) -> &'static str {
        match self.findings.get(row).and_then(|contrast| contrast.verdict) {
            Some(Verdict::Holds) => "This holds under other assumptions.",
            Some(Verdict::Depends) => "This depends on the assumptions.",
            Some(Verdict::TooSmall) => "This is too small to count.",
            Some(_) => "This may vanish under other assumptions.",
            None => "This is not yet checked under other assumptions.",
        }
    }
}
