//! Divides the mean wait among the bodies, and says where most of it arises.
//!
//! A body's part is its share of all waiting in the logged runs, times the wait that the report
//! gives. The mean stay at a body would mislead: it can rise while fewer requests go there.

use super::{End, Log, Place, Request, Selection, Stay};
use crate::quantity::TimeToDecide;
use folkmoot_base::format::{distinct, fixed, whole_percent, with_noun};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::share_of;
use folkmoot_engine::scenario::Scenario;
use std::sync::atomic::AtomicBool;

const MAX_COLUMNS: usize = 6;

/// The largest share of unanswered requests that a report does not mention.
const MAX_UNREPORTED_LAPSES: f64 = 0.05;

/// With more members than this, fewer runs are logged: runs of a large organisation are slow, and
/// vary less.
const MAX_MEMBERS_IF_SMALL: u32 = 1_000;
const MAX_RUNS_IF_LARGE: u64 = 2;

/// Where requests wait and end, under one rule set or several.
#[derive(Clone, Debug, Default)]
pub struct Waits {
    /// The places at which requests wait.
    pub columns: Vec<Column>,
    /// The waits under each rule set.
    pub sides: Vec<SideWaits>,
    /// Whether the days are those of the whole wait, or of the steps alone.
    pub name: TimeToDecide,
}

/// A place where requests wait, such as a body, or the pool of the places with the least waiting.
#[derive(Clone, Debug)]
pub struct Column {
    /// The display name, without "the".
    pub name: String,
    /// The places that the column stands for.
    pub places: Vec<Place>,
}

/// Where requests wait and end under one rule set. All lists but `wait_by_run` are by column.
#[derive(Clone, Debug, Default)]
pub struct SideWaits {
    /// The mean wait in days; `None` if no request counts.
    pub wait: Option<f64>,
    /// The part of the mean wait that is spent at each column.
    pub parts: Vec<f64>,
    /// The days of each part for which requests are put off.
    pub put_off: Vec<f64>,
    /// The requests that are rejected at each column, as shares of all requests.
    pub rejected: Vec<f64>,
    /// The requests that lapse unanswered at each column, as shares of all requests.
    pub unanswered: Vec<f64>,
    /// The mean wait in each run; `None` if no request counts.
    pub wait_by_run: Vec<Option<f64>>,
}

/// Formats a wait, or a part of one, in whole days so that readers can add the parts up.
pub fn whole_days(days: f64) -> String {
    if days > 0.0 && days < 0.5 {
        return "under 1 day".to_owned();
    }
    with_noun(fixed(days, 0), "day")
}

/// Returns whether reports show days put off: they are at least one, and a tenth of the wait.
pub fn is_notably_put_off(days: f64, wait: f64) -> bool {
    days >= (0.1 * wait).max(1.0)
}

impl Waits {
    /// Logs at most `max_runs` runs of each rule set, and divides its wait among the bodies; `None`
    /// if `stop` was set.
    pub fn measure(
        scenarios: &[&Scenario],
        selection: &Selection,
        waits: &[Option<f64>],
        max_runs: u64,
        stop: &AtomicBool,
    ) -> Option<Waits> {
        let n_members: u32 = scenarios[0].groups.iter().map(|group| group.count).sum();
        let n_runs = if n_members > MAX_MEMBERS_IF_SMALL {
            max_runs.min(MAX_RUNS_IF_LARGE)
        } else {
            max_runs
        };

        let logs: Vec<Log> =
            scenarios.iter().map(|it| Log::record(it, n_runs, stop)).collect::<Option<_>>()?;
        Some(Waits::of(scenarios, &logs.iter().collect::<Vec<_>>(), selection, waits))
    }

    /// Divides the reported wait of each rule set among the bodies, in the proportions of its log.
    pub fn of(
        scenarios: &[&Scenario],
        logs: &[&Log],
        selection: &Selection,
        waits: &[Option<f64>],
    ) -> Waits {
        let column = |place: Place| Column { name: place.called(scenarios), places: vec![place] };
        let mut places = places_in_order(scenarios, logs, selection);
        let mut kinds = selection.rows.iter().map(|row| row.kind.as_str());
        let name = TimeToDecide::of_kinds(scenarios, kinds.clone());
        if kinds.any(|kind| scenarios.iter().any(|it| TimeToDecide::is_prepared(it, kind))) {
            places.insert(0, Place::Preparation);
        }

        let columns = places.into_iter().map(column).collect();
        let mut all = Waits { columns, sides: Vec::new(), name };
        for ((scenario, log), wait) in scenarios.iter().zip(logs).zip(waits) {
            all.sides.push(all.divide(scenario, log, selection, *wait));
        }
        all.merge_least_waiting();
        all
    }

    /// Returns the index of the column that includes a place.
    pub fn column_of(&self, place: &Place) -> Option<usize> {
        self.columns.iter().position(|column| column.places.contains(place))
    }

    fn divide(
        &self,
        scenario: &Scenario,
        log: &Log,
        selection: &Selection,
        wait: Option<f64>,
    ) -> SideWaits {
        let is_counted =
            |it: &&Request| it.weight > 0.0 && selection.row_of(scenario, it).is_some();
        // Budgets spend nothing themselves, so where there is nothing else they count alike.
        let is_by_money = selection.is_by_money
            && log.requests().filter(is_counted).any(|it| it.weight_by_money > 0.0);
        let all_weight: f64 = log.requests().filter(is_counted).map(|it| it.weight).sum();

        let zeros = vec![0.0; self.columns.len()];
        let mut side = SideWaits {
            wait,
            parts: zeros.clone(),
            put_off: zeros.clone(),
            rejected: zeros.clone(),
            unanswered: zeros,
            wait_by_run: Vec::new(),
        };

        let mut preparation = 0.0;
        let mut waiting_weight = 0.0;
        for run in &log.runs {
            let mut days_of_run = 0.0;
            let mut weight_of_run = 0.0;
            for request in run.requests.iter().filter(is_counted) {
                let weight = if is_by_money { request.weight_by_money } else { request.weight };
                if let Some(wait) = request.wait {
                    self.add_stays(&mut side, scenario, request, weight);
                    preparation += weight * (wait.expected_days() - wait.steps);
                    days_of_run += weight * wait.expected_days();
                    weight_of_run += weight;
                }

                let column = request.stays.last().map_or(0, |stay| self.column_of_stay(stay));
                match request.end {
                    End::Rejected => side.rejected[column] += request.weight / all_weight,
                    End::Unanswered => side.unanswered[column] += request.weight / all_weight,
                    End::Paid | End::NoMoney | End::Open => {}
                }
            }
            side.wait_by_run.push(share_of(days_of_run, weight_of_run));
            waiting_weight += weight_of_run;
        }

        let wait = wait.unwrap_or(0.0);
        let preparation = share_of(preparation, waiting_weight).unwrap_or(0.0).min(wait);
        let scale = share_of(wait - preparation, side.parts.iter().sum()).unwrap_or(0.0);
        side.parts.iter_mut().chain(&mut side.put_off).for_each(|days| *days *= scale);
        if let Some(column) = self.column_of(&Place::Preparation) {
            side.parts[column] = preparation;
        }
        side
    }

    fn add_stays(&self, side: &mut SideWaits, scenario: &Scenario, request: &Request, weight: f64) {
        for stay in &request.stays {
            let column = self.column_of_stay(stay);
            side.parts[column] += weight * scenario.clock.days(stay.to.since(stay.from));
            side.put_off[column] += weight * scenario.clock.days(stay.put_off);
        }
    }

    fn column_of_stay(&self, stay: &Stay) -> usize {
        self.column_of(&stay.place).expect("each logged place has a column")
    }

    fn merge_least_waiting(&mut self) {
        if self.columns.len() <= MAX_COLUMNS {
            return;
        }

        let waiting = |at: &usize| self.sides.iter().map(|side| side.parts[*at]).sum::<f64>();
        let mut kept: Vec<usize> = (0..self.columns.len()).collect();
        kept.stable_sort_by(|one, other| waiting(other).total_cmp(&waiting(one)));
        let merged = kept.split_off(MAX_COLUMNS - 1);
        kept.sort_unstable();

        let places = merged.iter().flat_map(|at| self.columns[*at].places.clone()).collect();
        let others = Column { name: "others".to_owned(), places };
        self.columns = kept.iter().map(|at| self.columns[*at].clone()).chain([others]).collect();

        for side in &mut self.sides {
            for values in
                [&mut side.parts, &mut side.put_off, &mut side.rejected, &mut side.unanswered]
            {
                let rest = merged.iter().map(|at| values[*at]).sum();
                *values = kept.iter().map(|at| values[*at]).chain([rest]).collect();
            }
        }
    }

    /// Returns `, mostly at the board` if one column has over half of the wait, or of its change
    /// between two rule sets; and otherwise nothing.
    pub fn describe_main_place(&self) -> String {
        let parts: Vec<f64> = match &self.sides[..] {
            [only] => only.parts.clone(),
            [old, new] => old.parts.iter().zip(&new.parts).map(|(old, new)| new - old).collect(),
            _ => return String::new(),
        };

        let whole: f64 = parts.iter().sum();
        let main: Vec<usize> = (0..parts.len()).filter(|at| parts[*at] / whole > 0.5).collect();
        match main[..] {
            [only] if parts.len() > 1 => {
                format!(", mostly {}", self.columns[only].describe_place())
            }
            _ => String::new(),
        }
    }

    /// Says where many requests lapse under a rule set, without a full stop.
    pub fn describe_lapses(&self, side: usize) -> Option<String> {
        let shares = &self.sides[side].unanswered;
        let all: f64 = shares.iter().sum();
        if all <= MAX_UNREPORTED_LAPSES {
            return None;
        }

        let worst =
            (0..shares.len()).max_by(|one, other| shares[*one].total_cmp(&shares[*other]))?;
        let place = self.columns[worst].describe_place();
        Some(format!("{} of the requests lapse unanswered, most often {place}", whole_percent(all)))
    }
}

impl SideWaits {
    /// Returns the days put off at a column, if a report shows them.
    pub fn notable_put_off(&self, column: usize) -> Option<f64> {
        Some(self.put_off[column])
            .filter(|days| is_notably_put_off(*days, self.wait.unwrap_or(0.0)))
    }

    /// Words a column's part of the wait: `109 days, 83 put off`.
    pub fn describe_part(&self, column: usize) -> String {
        let put_off =
            self.notable_put_off(column).map(|days| format!(", {} put off", fixed(days, 0)));
        whole_days(self.parts[column]) + &put_off.unwrap_or_default()
    }
}

impl Column {
    /// Returns a phrase that says where requests wait, such as `at the board`.
    pub fn describe_place(&self) -> String {
        match self.places[..] {
            [Place::OwnTeam] => "in the team that asks".to_owned(),
            [Place::Nobody] => "in a waiting period".to_owned(),
            [Place::Preparation] => "in preparation".to_owned(),
            _ => format!("at the {}", self.name),
        }
    }
}

/// Lists the places on the ways of the selected rows, and any others to which logged requests went.
/// Each place comes before the places that follow it on any way, unless the ways contradict each
/// other.
fn places_in_order(scenarios: &[&Scenario], logs: &[&Log], selection: &Selection) -> Vec<Place> {
    let mut ways: Vec<Vec<Place>> = Vec::new();
    for row in &selection.rows {
        // Where no way decides, an amendment's new bodies come first: they tend to take the small
        // requests.
        for scenario in scenarios.iter().rev() {
            ways.push(Selection::way(scenario, row).into_iter().map(|(place, _)| place).collect());
        }
    }
    for (scenario, log) in scenarios.iter().zip(logs) {
        let selected = log.requests().filter(|it| selection.row_of(scenario, it).is_some());
        ways.extend(selected.map(|it| it.stays.iter().map(|stay| stay.place.clone()).collect()));
    }

    let mut rest = distinct(ways.iter().flatten().cloned());
    let successions = distinct(ways.iter().flat_map(|way| way.array_windows()));

    let mut places = Vec::new();
    while !rest.is_empty() {
        let has_to_wait = |place: &Place| {
            successions.iter().any(|[from, to]| to == place && from != place && rest.contains(from))
        };
        // Ways that contradict each other leave no place free.
        let next = rest.iter().position(|place| !has_to_wait(place)).unwrap_or(0);
        places.push(rest.remove(next));
    }
    places
}

#[cfg(test)]
mod tests {
    use super::*;

    fn waits(parts: &[&[f64]]) -> Waits {
        let column = |at: usize| Column {
            name: format!("body {at}"),
            places: vec![Place::Body(at.to_string())],
        };
        let side = |parts: &&[f64]| SideWaits {
            parts: parts.to_vec(),
            put_off: parts.to_vec(),
            rejected: parts.to_vec(),
            unanswered: parts.to_vec(),
            ..SideWaits::default()
        };
        Waits {
            columns: (0..parts[0].len()).map(column).collect(),
            sides: parts.iter().map(side).collect(),
            ..Waits::default()
        }
    }

    #[test]
    fn a_body_is_named_if_it_has_over_half_of_the_wait_or_of_its_change() {
        let table: [(&[&[f64]], &str); 5] = [
            (&[&[4.0, 5.0]], ", mostly at the body 1"),
            (&[&[5.0, 5.0]], ""),
            (&[&[5.0]], ""),
            (&[&[9.0, 30.0], &[1.0, 29.0]], ", mostly at the body 0"),
            (&[&[9.0, 30.0], &[9.0, 30.0]], ""),
        ];
        for (parts, words) in table {
            assert_eq!(waits(parts).describe_main_place(), words, "{parts:?}");
        }
    }

    #[test]
    fn beyond_six_columns_those_with_the_least_waiting_become_one() {
        let mut all = waits(&[&[7.0, 1.0, 6.0, 5.0, 2.0, 8.0, 9.0]]);
        all.merge_least_waiting();

        assert_eq!(format!("{:?}", all.sides[0].parts), "[7.0, 6.0, 5.0, 8.0, 9.0, 3.0]");
        assert_eq!(all.column_of(&Place::Body("1".to_owned())), Some(5));
    }
}
