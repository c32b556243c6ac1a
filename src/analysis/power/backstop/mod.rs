//! The backstop: what is left to those who have handed spending to others, if those others turn
//! against them. Both of its figures are counted from the rules of the first day, without a run.
//!
//! ```text
//!   side --> seats --> calendar --> the day on which the deciders are replaced
//!                         |
//!                         +--> the day on which each flow can be blocked --> spending --> the sum
//! ```
//!
//! `side` chooses whose view is taken. `seats` says which seats count for that side on a given day,
//! `games` and `elections` what it can do with them, and `calendar` when it wins more. `flows`
//! lists the usual requests, `spending` cuts those that the side cannot block to the limits and
//! wallets, and `money` to the money that comes in. `words` has the texts of all reports.
//!
//! The dispute begins at the worst time, just after an election, a poll or a meeting. The side
//! stays, acts as one, and always finds candidates. The others go on making their usual requests.

mod calendar;
mod elections;
mod flows;
mod games;
mod money;
mod seats;
mod side;
mod spending;
mod words;

use calendar::Calendar;
use flows::Flow;
use folkmoot_base::format::distinct;
use folkmoot_base::units::BodyId;
use folkmoot_engine::control::step_seats::{body_name, on_first_day};
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::world::World;
use serde::Serialize;
use side::Principals;

/// What one side can do under some rule sets, if those who decide on spending turn against it.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Backstop {
    /// The name of the side, with its article: `the funders`.
    pub side: String,
    /// The side's groups, by their names in the scenario file.
    pub groups: Vec<String>,
    /// The figures under each rule set.
    pub by_rule_set: Vec<BackstopFigures>,
}

/// The backstop under one rule set.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct BackstopFigures {
    /// What people call the body that `replacement` is about; `None` if it is about no body.
    pub body: Option<String>,
    /// How the side can replace that body soonest.
    pub replacement: Replacement,
    /// The days until fewer than half of the body's old seats remain; `None` without such a day.
    pub days_to_replace: Option<f64>,
    /// The ordinary spending of a run that the side cannot prevent, in major units; `None` if a
    /// step cannot be counted.
    pub unpreventable_spending: Option<f64>,
    /// All money that is expected in a run, in major units; `None` if money is not limited.
    #[serde(skip)]
    funds: Option<f64>,
    #[serde(skip)]
    currency: String,
    /// The length of a run, in days.
    #[serde(skip)]
    horizon: f64,
}

/// How a side can replace those who decide, from the best case to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Replacement {
    /// The side can block all ordinary spending anyway.
    NotNeeded,
    /// By an election, at the end of a term or called early.
    Election,
    /// By a recall.
    Recall,
    /// By a motion to remove or dismiss members.
    Removal,
    /// By a motion that changes the rules.
    Amendment,
    /// By a removal or a dismissal, which only a theft sets in motion.
    AfterTheft,
    /// The body can be replaced, but not by the side's own votes.
    TooFewVotes,
    /// The rules state no way to replace the body.
    NoRight,
    /// The seats do not tell who decides.
    NotComputed,
}

impl Backstop {
    /// Counts the backstop of one side under each rule set; `None` if the rules have no such side.
    pub fn of(sets: &[&Scenario]) -> Option<Backstop> {
        let side = Principals::of(sets)?;
        let count = |set: &&Scenario| on_first_day(set, |world| BackstopFigures::of(world, &side));
        let by_rule_set = sets.iter().map(count).collect();
        Some(Backstop { side: side.name, groups: side.groups, by_rule_set })
    }

    /// Counts the backstop as reports show it: `None` unless the side cannot prevent some spending
    /// under some rule set.
    pub fn if_needed(sets: &[&Scenario]) -> Option<Backstop> {
        let backstop = Backstop::of(sets)?;
        let is_needed = |it: &BackstopFigures| it.unpreventable_spending > Some(0.0);
        backstop.by_rule_set.iter().any(is_needed).then_some(backstop)
    }
}

impl BackstopFigures {
    fn of(world: &World, side: &Principals) -> BackstopFigures {
        let rules = world.scenario();
        let calendar = Calendar::of(world, side);
        let flows = flows::usual(&calendar);
        let spending = spending::unpreventable(&calendar, side, &flows);

        let mut figures = BackstopFigures {
            body: None,
            replacement: Replacement::NotNeeded,
            days_to_replace: None,
            unpreventable_spending: spending,
            funds: world.treasury().is_limited().then(|| rules.expected_funds()),
            currency: rules.currency.clone(),
            horizon: rules.clock.days(rules.horizon),
        };
        if spending.is_some_and(|sum| sum <= 0.0) {
            return figures;
        }

        let Some(bodies) = main_deciders(&calendar, &flows) else {
            return BackstopFigures { replacement: Replacement::NotComputed, ..figures };
        };
        let (body, outlook) = calendar.soonest_replaced(&bodies);
        figures.body = body.map(|body| name_of(rules, body));
        figures.replacement = outlook.how;
        figures.days_to_replace = outlook.after.map(|time| rules.clock.days(time));
        figures
    }
}

/// Returns the bodies that decide on most of the spending which the side cannot block at first.
/// The list is empty if no body decides on any of it, and `None` if that cannot be counted.
fn main_deciders(calendar: &Calendar, flows: &[Flow]) -> Option<Vec<BodyId>> {
    let mut open = Vec::new();
    for flow in flows.iter().filter(|flow| flow.is_spending() && !flow.is_closed_at_once()) {
        open.push((flow, calendar.opposed_deciders(flow)));
    }

    let per_day = |bodies: &Vec<BodyId>| -> f64 {
        open.iter().filter(|(_, own)| own == bodies).map(|(flow, _)| flow.money_per_day()).sum()
    };
    let choices = distinct(open.iter().map(|(_, bodies)| bodies).filter(|it| !it.is_empty()));
    let main = choices.into_iter().min_by(|one, other| per_day(other).total_cmp(&per_day(one)));
    let main = main.cloned().unwrap_or_default();

    let mut own = open.iter().filter(|(_, bodies)| *bodies == main);
    own.all(|(flow, _)| flow.open_for.is_some()).then_some(main)
}

/// Names a body. One of several teams stands for them all.
fn name_of(rules: &Scenario, body: BodyId) -> String {
    if rules.cells.len() > 1 && side::is_team(rules, body) {
        "teams".to_owned()
    } else {
        body_name(rules, body)
    }
}
