//! Screens changes of the rules and their combinations on a few runs each.

use super::candidates::{Candidate, front, open_changes};
use super::{FrontRequest, Measurement, OPEN, threshold_of};
use crate::amendments::Amendment;
use crate::stress::Rings;
use folkmoot_base::sort::StableSort;
use folkmoot_base::stats::mean;
use folkmoot_engine::metrics::Column;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::variants::{Halt, Sample, Variant};
use folkmoot_runs::{Pool, in_order};
use std::collections::BTreeSet;
use std::sync::atomic::AtomicBool;

/// The most candidates that are screened, single changes and combinations together.
pub(super) const MAX_CANDIDATES: usize = 300;
const N_ROUNDS: usize = 3;
/// The most members of the front with which single changes are combined in a round.
const MAX_PARENTS: usize = 6;
/// The largest rise in the share of undecided proposals that a candidate may cause. Stalling would
/// look good otherwise, since what is never decided is never stolen.
const MAX_BACKLOG_RISE: f64 = 0.01;
/// The least share of the present rules' delivered value that a candidate must keep.
const MIN_VALUE_SHARE: f64 = 0.5;

/// The state of the screening. Its candidates are the present rules, then every change that
/// neither stalls nor makes it easier to pay oneself.
pub(super) struct Screening<'a> {
    request: &'a FrontRequest<'a>,
    stop: &'a AtomicBool,
    present: Sample,
    /// Who can pay themselves under the present rules.
    rings: Rings,
    tried: BTreeSet<Vec<(String, String)>>,
    pub candidates: Vec<Candidate>,
    pub n_screened: usize,
    pub n_stalling: usize,
    pub n_laxer: usize,
    pub n_failed: u64,
}

/// What the screening makes of one draft.
enum Screened {
    /// The edits give no valid scenario.
    Invalid,
    /// Fewer members could pay themselves, or take more, so the draft is not run.
    Laxer,
    Measured(Box<Scenario>, Sample),
}

impl<'a> Screening<'a> {
    /// Screens the single changes and three rounds of combinations. Calls `done` after each
    /// candidate.
    pub(crate) fn run(
        request: &'a FrontRequest<'a>,
        stop: &'a AtomicBool,
        done: &mut dyn FnMut(),
    ) -> Result<Self, Halt> {
        let scenario = request.scenario;
        let present =
            Measurement::of(scenario, None, &[], 0..request.replicates, request.threads, stop)?
                .sample;
        let gains = vec![0.0; request.goals.len()];
        let own = Candidate {
            change: Amendment::default(),
            parts: Vec::new(),
            scenario: scenario.clone(),
            gains,
        };
        let tried = BTreeSet::new();
        let candidates = vec![own];
        let n_failed = present.n_failed();
        let mut screening = Screening {
            request,
            stop,
            present,
            rings: Rings::of(scenario),
            tried,
            candidates,
            n_screened: 0,
            n_stalling: 0,
            n_laxer: 0,
            n_failed,
        };

        let singles = open_changes(scenario, request.kept);
        let drafts = singles.iter().cloned().zip((0..).map(|at| vec![at]));
        screening.screen(&drafts.take(MAX_CANDIDATES).collect::<Vec<_>>(), done)?;

        let mut useful: Vec<_> =
            screening.candidates[1..].iter().filter(|it| it.promise() > 0.0).collect();
        useful.stable_sort_by(|a, b| b.promise().total_cmp(&a.promise()));
        // Changes with identical effects count as one.
        useful.dedup_by_key(|it| it.gains.clone());
        let useful: Vec<_> = useful.iter().map(|it| it.parts[0]).collect();

        for round in 0..N_ROUNDS {
            let room =
                (MAX_CANDIDATES - screening.n_screened - screening.n_laxer) / (N_ROUNDS - round);
            let drafts = screening.combinations(&singles, &useful, room);
            screening.screen(&drafts, done)?;
        }
        Ok(screening)
    }

    /// Adds single changes, the most promising first, to the members of the front.
    fn combinations(
        &mut self,
        singles: &[Amendment],
        useful: &[usize],
        room: usize,
    ) -> Vec<(Amendment, Vec<usize>)> {
        let Screening { candidates, tried, .. } = self;
        let parents: Vec<_> =
            front(candidates, MAX_PARENTS).into_iter().filter(|at| *at > 0).collect();
        let pairs =
            useful.iter().flat_map(|single| parents.iter().map(move |parent| (*parent, *single)));
        let combined = pairs.filter_map(|(parent, single)| {
            let Candidate { change, parts, .. } = &candidates[parent];
            Some((change.combine_with(&singles[single])?, [parts.as_slice(), &[single]].concat()))
        });
        combined.filter(|(change, _)| tried.insert(change.edits.clone())).take(room).collect()
    }

    fn screen(
        &mut self,
        drafts: &[(Amendment, Vec<usize>)],
        done: &mut dyn FnMut(),
    ) -> Result<(), Halt> {
        let FrontRequest { scenario, replicates, threads, .. } = *self.request;
        let stop = self.stop;
        let rings = &self.rings;
        let measure = |job: u64| {
            let job = job as usize;
            let Some(Variant { scenario, .. }) = Variant::new(scenario, &drafts[job].0.edits)
            else {
                return Some((job, Ok(Screened::Invalid)));
            };
            if Rings::of(&scenario).is_laxer_than(rings) {
                return Some((job, Ok(Screened::Laxer)));
            }
            let found = Measurement::of(&scenario, None, &[], 0..replicates, 1, stop);
            Some((job, found.map(|found| Screened::Measured(Box::new(scenario), found.sample))))
        };

        let n_jobs = drafts.len() as u64;
        let pool = Pool::start(threads, n_jobs, 2.0 * scenario.demand.bytes(), stop)?;
        let n_done = in_order(
            0..n_jobs,
            &pool,
            || measure,
            |(job, found)| {
                done();
                let (scenario, sample) = match found? {
                    Screened::Invalid => return Ok(()),
                    Screened::Laxer => {
                        self.n_laxer += 1;
                        return Ok(());
                    }
                    Screened::Measured(scenario, sample) => (*scenario, sample),
                };
                (self.n_screened, self.n_failed) =
                    (self.n_screened + 1, self.n_failed + sample.n_failed());
                let (change, parts) = drafts[job].clone();
                match gains(self.request, &self.present, &sample) {
                    Some(gains) => {
                        self.candidates.push(Candidate { change, parts, scenario, gains })
                    }
                    None => self.n_stalling += 1,
                }
                Ok::<(), Halt>(())
            },
        )?;

        (n_done == n_jobs).then_some(()).ok_or(Halt::Interruption)
    }
}

/// Returns the gain of a rule set over the present rules in each goal, in thresholds; `None` if it
/// stalls.
pub(super) fn gains(request: &FrontRequest, present: &Sample, sample: &Sample) -> Option<Vec<f64>> {
    let means = |id: &str| [present, sample].map(|sample| mean(&sample.values(id)));
    if matches!(means(OPEN), [Some(before), Some(after)] if after - before > MAX_BACKLOG_RISE) {
        return None;
    }
    let gain = |goal: &Column| {
        let [before, after] = means(&goal.id);
        let Some(before) = before else { return Some(0.0) };
        let after = after?;
        let is_more_better = goal.better.more() == Some(true);
        // Where nothing is delivered now, the threshold follows the candidate.
        let scale = if before.abs() > 0.0 { before } else { after };
        let threshold = threshold_of(goal).at([scale, scale]).max(f64::MIN_POSITIVE);
        let has_collapsed = is_more_better && before > 0.0 && after < MIN_VALUE_SHARE * before;
        (!has_collapsed)
            .then(|| if is_more_better { after - before } else { before - after } / threshold)
    };
    request.goals.iter().map(gain).collect()
}
