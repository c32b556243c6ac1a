//! The incidents of the run in the picture: missed quorums, objections, and funders who leave.

use super::marks::{ShownRun, month_of};
use crate::roles::{MANY_MEMBERS, gives_money, in_sentence};
use folkmoot_base::rules::Asks;
use folkmoot_base::sort::StableSort;
use folkmoot_base::text::capital;
use folkmoot_base::units::Money;
use folkmoot_runs::requests::{End, Incident, Place, Request};
use serde::Serialize;

/// The first occurrence of a kind of incident, such as a missed quorum. The animation pauses there.
#[derive(Clone, PartialEq, Serialize)]
pub(super) struct Moment {
    day: f64,
    sentence: String,
}

/// A caption on the funders who have given notice or left, shown from `day` on.
#[derive(Serialize)]
pub(super) struct Exit {
    day: f64,
    text: String,
    /// The total refunded to these funders so far, as a fraction of the most money left on any day
    /// in the picture.
    size: f64,
}

/// Merges the incidents at which the animation pauses, from each rule set's run, in order of day.
/// An incident that all runs share is listed once.
pub(super) fn of_sides(runs: &[ShownRun], names: &[&str]) -> Vec<Moment> {
    let by_side: Vec<Vec<Moment>> = runs.iter().map(ShownRun::moments).collect();

    let mut all = Vec::new();
    for (side, moments) in by_side.iter().enumerate() {
        for moment @ Moment { day, sentence } in moments {
            let is_shared = by_side.iter().all(|other| other.contains(moment));
            let sentence =
                if is_shared { capital(sentence) } else { format!("{}: {sentence}", names[side]) };
            if side == 0 || !is_shared {
                all.push(Moment {
                    day: *day,
                    sentence: format!("Month {}. {sentence}", month_of(*day)),
                });
            }
        }
    }
    all.stable_sort_by(|one, other| one.day.total_cmp(&other.day));
    all
}

impl ShownRun<'_> {
    fn moments(&self) -> Vec<Moment> {
        let columns = &self.waits.columns;
        let missed = (0..columns.len())
            .filter_map(|at| Some((self.times_without_quorum(at).first()?[0], at)));
        let quorum = missed.min_by(|one, other| one.0.total_cmp(&other.0)).map(|(day, at)| {
            Moment { day, sentence: format!("a meeting of the {} has no quorum", columns[at].name) }
        });

        let objection = self.first_decided(&|it| self.is_stopped_by_objections(it)).and_then(
            |(day, request)| {
                let place = columns[self.last_column(request)?].describe_place();
                Some(Moment { day, sentence: format!("objections stop a request {place}") })
            },
        );
        let no_money = self.first_decided(&|it| it.end == End::NoMoney);
        let no_money = no_money
            .map(|(day, _)| Moment { day, sentence: "a request finds no money".to_owned() });

        let mut notice = None;
        let mut exit = None;
        for (day, incident) in self.incidents_of_funders() {
            let (first, group, verb) = match incident {
                Incident::Notice { group } => (&mut notice, group, "gives notice"),
                Incident::Exit { group, .. } => (&mut exit, group, "has left"),
                _ => continue,
            };
            first
                .get_or_insert_with(|| Moment { day, sentence: self.describe_one_of(group, verb) });
        }

        [quorum, objection, notice, exit, no_money].into_iter().flatten().collect()
    }

    fn first_decided(&self, is_wanted: &dyn Fn(&Request) -> bool) -> Option<(f64, &Request)> {
        let first = self.requests.iter().filter(|it| is_wanted(it)).min_by_key(|it| it.decided)?;
        Some((self.day(first.decided?), first))
    }

    fn is_stopped_by_objections(&self, request: &Request) -> bool {
        let Some(last) = request.fate.passages.last() else { return false };
        request.end == End::Rejected
            && request.stage(self.scenario, last).mechanism.asks() == Asks::Objection
    }

    /// Returns whether any of the shown requests waits for the meetings of a column's body.
    pub(super) fn waits_for_meetings(&self, column: usize) -> bool {
        self.requests.iter().any(|request| {
            let source = &self.scenario.sources[request.fate.source.idx()];
            let stages = self.scenario.kinds[source.kind.idx()]
                .route
                .iter()
                .filter(|stage| stage.at_meeting);
            let places = stages
                .filter_map(|it| it.decider.body(source.own_body))
                .map(|it| Place::of_body(self.scenario, it));
            let mut own = places.filter(|place| self.waits.column_of(place) == Some(column));
            own.any(|place| request.stays.iter().any(|stay| stay.place == place))
        })
    }

    pub(super) fn times_without_quorum(&self, column: usize) -> Vec<[f64; 2]> {
        let mut times = Vec::new();
        if !self.waits_for_meetings(column) {
            return times;
        }

        let mut since = None;
        for (tick, incident) in &self.log.incidents {
            let Incident::Meeting { body, has_quorum } = *incident else { continue };
            if self.waits.columns[column].places != [Place::of_body(self.scenario, body)] {
                continue;
            }
            if has_quorum {
                times.extend(since.take().map(|since| [since, self.day(*tick)]));
            } else {
                since.get_or_insert(self.day(*tick));
            }
        }
        times.extend(since.map(|since| [since, self.n_days()]));
        times
    }

    /// Returns the notices, retracted notices and exits of paying members, with their days. Skips
    /// groups of `MANY_MEMBERS` or more, of which some members always leave.
    fn incidents_of_funders(&self) -> impl Iterator<Item = (f64, Incident)> {
        let is_of_funder = |incident: &Incident| match *incident {
            Incident::Meeting { .. } => false,
            Incident::Notice { group }
            | Incident::NoticeTakenBack { group }
            | Incident::Exit { group, .. } => {
                let group = &self.scenario.groups[group];
                gives_money(group) && group.count < MANY_MEMBERS
            }
        };
        self.log
            .incidents
            .iter()
            .filter(move |(_, it)| is_of_funder(it))
            .map(|(tick, it)| (self.day(*tick), *it))
    }

    fn describe_one_of(&self, group: usize, verb: &str) -> String {
        let group = &self.scenario.groups[group];
        let one_of = if group.count > 1 { "one of " } else { "" };
        format!("{one_of}{} {verb}", in_sentence(self.scenario, &group.name))
    }

    pub(super) fn exits(&self, most: f64) -> Vec<Exit> {
        let mut exits = Vec::new();
        let mut taken = Money(0);
        let mut n_gone = 0;

        for (day, incident) in self.incidents_of_funders() {
            let text = match incident {
                Incident::Exit { group, refund } => {
                    taken += refund;
                    n_gone += 1;
                    let who = if n_gone > 1 {
                        format!("{n_gone} funders have left")
                    } else {
                        self.describe_one_of(group, "has left")
                    };
                    if taken > Money(0) {
                        format!("{who} with {}", self.format(taken))
                    } else {
                        who
                    }
                }
                // The text explains the money that is gone, once there is any.
                _ if n_gone > 0 => continue,
                Incident::Notice { group } => self.describe_one_of(group, "has given notice"),
                _ => String::new(),
            };
            exits.push(Exit { day, text: capital(&text), size: taken.major() / most });
        }
        exits
    }
}
