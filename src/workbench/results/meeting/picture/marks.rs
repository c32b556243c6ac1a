//! The run in the picture: its requests as marks, and its money day by day.

use crate::roles::with_verb;
use folkmoot_base::format;
use folkmoot_base::sort::StableSort;
use folkmoot_base::text::capital;
use folkmoot_base::units::{DAYS_PER_CALENDAR_MONTH, Money, Tick};
use folkmoot_engine::metrics::id;
use folkmoot_engine::scenario::{Pays, Scenario};
use folkmoot_runs::quantity::Quantity;
use folkmoot_runs::requests::{End, LoggedRun, Request, Selection, Waits};
use serde::Serialize;

/// The logged run of one rule set that the picture animates.
pub(super) struct ShownRun<'r> {
    pub scenario: &'r Scenario,
    pub log: &'r LoggedRun,
    /// The run's requests that belong to the selected rows of the table of who decides what.
    pub requests: Vec<&'r Request>,
    pub waits: &'r Waits,
    sum: Quantity,
}

#[derive(Serialize)]
pub(super) struct Mark {
    /// The request's name. Like `sentence`, it is empty unless the mark is drawn.
    name: String,
    sentence: String,
    /// For each body at which the request waits, the index of its column and the day of arrival.
    steps: Vec<(usize, f64)>,
    /// The day of the first objection, counted from the start of the run; `None` if nobody
    /// objected.
    objected: Option<f64>,
    decided: Option<f64>,
    end: End,
    is_dishonest: bool,
}

/// An amount of money that the picture shows from `day` until the next level.
#[derive(Serialize)]
pub(super) struct Level {
    day: f64,
    text: String,
    /// The amount as a fraction of the largest amount on its scale.
    size: f64,
}

/// Returns the month of the run, counted from 1, that contains `day`, counted from 0.
pub(super) fn month_of(day: f64) -> f64 {
    (day / DAYS_PER_CALENDAR_MONTH).floor() + 1.0
}

/// Describes a request in three short sentences: its month, who asks for how much, and its outcome.
fn describe_request(scenario: &Scenario, request: &Request) -> String {
    let month = month_of(scenario.clock.days(request.submitted.since(Tick(0))));
    let asks = capital(&with_verb(
        scenario,
        &scenario.groups[request.proposer_group].name,
        ["asks", "ask"],
    ));
    let what = match (scenario.sources[request.fate.source.idx()].pays, request.cost) {
        (Pays::Nothing, _) | (_, Money(0)) => "a decision".to_owned(),
        (_, cost) => format::money(&scenario.currency, cost),
    };
    let answer = match request.end {
        End::Paid => "The answer is yes.",
        End::Rejected => "The answer is no.",
        End::Unanswered => "It lapses: too few answer in time.",
        End::NoMoney => "The answer is no: there is no money for it.",
        End::Open => "It is not decided by the end.",
    };
    format!("Month {month}. {asks} for {what}. {answer}")
}

impl<'r> ShownRun<'r> {
    pub(super) fn new(
        scenario: &'r Scenario,
        log: &'r LoggedRun,
        selection: &Selection,
        waits: &'r Waits,
    ) -> Self {
        let requests =
            log.requests.iter().filter(|it| selection.row_of(scenario, it).is_some()).collect();
        ShownRun { scenario, log, requests, waits, sum: Quantity::of(id::MONEY_SPENT, scenario) }
    }

    pub(super) fn day(&self, tick: Tick) -> f64 {
        self.scenario.clock.days(tick.since(Tick(0)))
    }

    pub(super) fn n_days(&self) -> f64 {
        self.scenario.clock.days(self.scenario.horizon)
    }

    pub(super) fn last_column(&self, request: &Request) -> Option<usize> {
        self.waits.column_of(&request.stays.last()?.place)
    }

    pub(super) fn n_ended(&self, column: usize, end: End) -> usize {
        self.requests
            .iter()
            .filter(|it| it.end == end && self.last_column(it) == Some(column))
            .count()
    }

    pub(super) fn marks(&self, sampling: usize) -> Vec<Mark> {
        let mut marks = Vec::new();
        for (at, request) in self.requests.iter().enumerate() {
            let is_drawn = at % sampling == 0;
            let steps = request
                .stays
                .iter()
                .filter_map(|it| Some((self.waits.column_of(&it.place)?, self.day(it.from))));
            marks.push(Mark {
                name: if is_drawn { request.name.clone() } else { String::new() },
                sentence: if is_drawn {
                    describe_request(self.scenario, request)
                } else {
                    String::new()
                },
                steps: steps.collect(),
                objected: request.objections.first().map(|tick| self.day(*tick)),
                decided: request.decided.map(|tick| self.day(tick)),
                end: request.end,
                is_dishonest: request.diverted > Money(0),
            });
        }
        marks
    }

    pub(super) fn format(&self, sum: Money) -> String {
        self.sum.level(sum.major(), None)
    }

    /// Returns the most money that is left on any day, in major units.
    pub(super) fn most_money(&self) -> f64 {
        self.log.money_left.iter().map(|(_, sum)| sum.major()).fold(0.0, f64::max)
    }

    /// Returns the money left on each day on which its displayed figure changes; empty if there
    /// never is any money.
    pub(super) fn money_left(&self, most: f64) -> Vec<Level> {
        if self.most_money() > 0.0 { self.levels(&self.log.money_left, most) } else { Vec::new() }
    }

    /// Returns the running total of the cost of the shown requests that were paid, by day of
    /// decision. Grants to budgets and refills of wallets are left out, since that money counts
    /// where it is spent.
    pub(super) fn paid(&self) -> Vec<Level> {
        let spends = |request: &Request| {
            let source = &self.scenario.sources[request.fate.source.idx()];
            !matches!(source.pays, Pays::Nothing | Pays::Budgets)
                && source.refills.is_none()
                && request.cost > Money(0)
        };
        let paid = self.requests.iter().filter(|it| it.end == End::Paid && spends(it));
        let mut sums: Vec<(Tick, Money)> =
            paid.filter_map(|it| Some((it.decided?, it.cost))).collect();
        sums.stable_sort_by_key(|(tick, _)| *tick);

        let mut total = Money(0);
        for (_, sum) in &mut sums {
            total = Money(total.0.saturating_add(sum.0));
            *sum = total;
        }
        self.levels(&sums, total.major())
    }

    fn levels(&self, sums: &[(Tick, Money)], most: f64) -> Vec<Level> {
        let level = |(tick, sum): &(Tick, Money)| Level {
            day: self.day(*tick),
            text: self.format(*sum),
            size: (100.0 * sum.major() / most).round() / 100.0,
        };
        let mut levels: Vec<Level> = sums.iter().map(level).collect();
        levels.dedup_by(|level, before| level.text == before.text);
        levels
    }
}
