//! The complete PRIM search: holds out points, then selects, prunes and tests one box after
//! another.

use super::bounds::Bounds;
use super::box_selection::{Criterion, choose};
use super::cases::{CaseCount, Cases, order_of};
use super::permutation_tests::{Restriction, restrictions, search_p};
use super::sorted_inputs::SortedInputs;
use super::trajectory::{PeelOptions, Step, Totals, peel_and_paste};
use crate::random::RandomSource;
use crate::stats::{Interval, jackknife, proportion};
use std::collections::BTreeMap;

/// The settings of a PRIM search.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Search {
    /// How much each step peels off, and how small a box may get.
    pub patience: PeelOptions,
    /// Which box of a trajectory to take.
    pub wanted: Criterion,
    /// The greatest number of boxes to find.
    pub most: usize,
    /// The share of points that is held out for validation, 0 to 1. None are held out if they would
    /// be fewer than [`Search::ENOUGH`].
    pub held_back: f64,
    /// The significance level of every test, 0 to 1.
    pub level: f64,
    /// The seed of the permutations and of the holdout.
    pub seed: u64,
}

impl Search {
    /// The fewest points that make a useful holdout.
    pub const ENOUGH: usize = 12;
}

/// A box that was found.
#[derive(Clone, Debug, PartialEq)]
pub struct FinalBox {
    /// The limits of the box.
    pub bounds: Bounds,
    /// The trajectory of boxes from which this box was chosen.
    pub steps: Vec<Step>,
    /// The index in `steps` of the chosen box, before its ends were rounded and its insignificant
    /// limits dropped.
    pub chosen: usize,
    /// The final box's coverage, density and mass, over the points that were searched.
    pub step: Step,
    /// Each limit of the box, with its p value.
    pub restrictions: Vec<Restriction>,
    /// How probable it is to find a box that stands out as much where nothing depends on the
    /// inputs.
    pub p: f64,
    /// How the box does on the held-out points; `None` without any.
    pub held: Option<Holdout>,
}

/// How a box does on the points that were held out of the search.
#[derive(Clone, Debug, PartialEq)]
pub struct Holdout {
    /// The counts over all held-out points that lie in no earlier box.
    pub all: CaseCount,
    /// The counts over the held-out points inside the box.
    pub inside: CaseCount,
    /// The indices of the held-out points inside the box.
    pub points: Vec<usize>,
    /// The counts over the held-out points inside each box of the trajectory.
    pub steps: Vec<CaseCount>,
}

impl Holdout {
    /// Returns the share of the held-out cases that lie inside the box; `None` without cases.
    pub fn coverage(&self) -> Option<f64> {
        (self.all.hits > 0).then(|| self.inside.hits as f64 / self.all.hits as f64)
    }

    /// Returns the confidence interval of the held-out density inside the box; `None` with too few
    /// points.
    ///
    /// With one independent run per point, it is the interval of a proportion. Otherwise it is
    /// Tukey's jackknife over the points, or over the worlds that they share, within 0 and 1.
    pub fn interval(&self, cases: &Cases, level: f64) -> Option<Interval> {
        let worlds = cases.crossing.worlds();
        if worlds.is_none() && self.points.iter().all(|&point| cases.runs[point] == 1) {
            let hits = usize::try_from(self.inside.hits).ok()?;
            let runs = usize::try_from(self.inside.runs).ok()?;
            return proportion(hits, runs, level);
        }

        let mut units: BTreeMap<usize, (u64, u64)> = BTreeMap::new();
        for &point in &self.points {
            let unit =
                units.entry(worlds.as_ref().map_or(point, |worlds| worlds[point])).or_default();
            *unit = (unit.0 + cases.hits[point], unit.1 + cases.runs[point]);
        }

        let without = |(hits, runs): &(u64, u64)| {
            (self.inside.hits - hits) as f64 / (self.inside.runs - runs).max(1) as f64
        };
        let without: Vec<f64> = units.values().map(without).collect();
        let found = jackknife(self.inside.density()?, &without, level)?;
        Some(Interval { low: found.low.max(0.0), high: found.high.min(1.0), ..found })
    }
}

/// A search that gave no box.
#[derive(Clone, Debug, PartialEq)]
pub struct DeadEnd {
    /// The trajectory of boxes that the search tried.
    pub steps: Vec<Step>,
    /// How probable it is to find a box that stands out as much where nothing depends on the
    /// inputs.
    pub p: f64,
    /// Whether there was a box, but one in which cases are no more frequent than everywhere.
    pub thin: bool,
}

/// The result of a PRIM search.
#[derive(Clone, Debug, PartialEq)]
pub struct Discovery {
    /// The boxes, in the order in which they were found.
    pub boxes: Vec<FinalBox>,
    /// The last search, which gave no box; `None` if as many boxes as wanted were found, or no case
    /// is left.
    pub last: Option<DeadEnd>,
    /// Whether a point was searched; the others were held back.
    pub searched: Vec<bool>,
}

/// Searches for boxes; each search leaves out the points of the boxes before.
pub fn discover(cases: &Cases, search: Search) -> Discovery {
    let searched = split_off_holdout(cases, search);
    let order = SortedInputs::new(cases);
    let mut found = Discovery { boxes: Vec::new(), last: None, searched: searched.clone() };
    let mut open = searched;
    let mut back = found.searched.iter().map(|searched| !searched).collect::<Vec<bool>>();
    let everywhere = cases.tally(|point| open[point]).density_or_zero();

    while found.boxes.len() < search.most {
        let seed = search.seed.wrapping_add(found.boxes.len() as u64);
        let steps = peel_and_paste(cases, &order, &open, search.patience);
        let p = search_p(cases, &order, &open, search.patience, &steps, seed);
        let one = (p <= search.level)
            .then(|| finalise_box(cases, &open, &steps, p, &back, Search { seed, ..search }))
            .flatten();

        let thin = one.as_ref().is_some_and(|one| one.step.density <= everywhere);
        let Some(one) = one.filter(|_| !thin) else {
            found.last = Some(DeadEnd { steps, p, thin });
            break;
        };

        for point in 0..cases.len() {
            let outside = !one.bounds.hold(cases, point);
            open[point] &= outside;
            back[point] &= outside;
        }
        found.boxes.push(one);
        if cases.tally(|point| open[point]).hits == 0 {
            break;
        }
    }

    found
}

/// Chooses a box from a trajectory, rounds its ends, drops its insignificant limits and checks it
/// on the holdout. Returns `None` if no limit is significant.
fn finalise_box(
    cases: &Cases,
    open: &[bool],
    steps: &[Step],
    p: f64,
    back: &[bool],
    search: Search,
) -> Option<FinalBox> {
    let chosen = choose(steps, search.wanted);
    let mut bounds = steps[chosen].bounds.rounded(cases);

    // Drop the least significant limit first, and then test the others again.
    let kept = loop {
        let found = restrictions(cases, open, &bounds, search.seed);
        let worst = found
            .iter()
            .filter(|limit| limit.p > search.level)
            .max_by(|a, b| a.p.total_cmp(&b.p))
            .copied();
        let Some(worst) = worst else { break found };
        bounds = bounds.with(worst.input, super::Limit::Free);
    };
    if kept.is_empty() {
        return None;
    }

    let within =
        |of: &[bool], bounds: &Bounds| cases.tally(|point| of[point] && bounds.hold(cases, point));
    let step = Totals::new(cases, open).step(bounds.clone(), within(open, &bounds));
    let held = back.iter().any(|back| *back).then(|| Holdout {
        all: cases.tally(|point| back[point]),
        inside: within(back, &bounds),
        points: (0..cases.len())
            .filter(|&point| back[point] && bounds.hold(cases, point))
            .collect(),
        steps: steps.iter().map(|step| within(back, &step.bounds)).collect(),
    });
    Some(FinalBox { bounds, steps: steps.to_vec(), chosen, step, restrictions: kept, p, held })
}

/// Returns, for each point, whether it is searched rather than held out. All replicates of a point
/// are on the same side, and so are all points that share the random numbers of a world.
fn split_off_holdout(cases: &Cases, search: Search) -> Vec<bool> {
    let of = cases.crossing.worlds().unwrap_or_else(|| (0..cases.len()).collect());
    let n = of.iter().max().map_or(0, |last| last + 1);
    let back = (search.held_back * n as f64).round() as usize;
    if back * cases.len() < Search::ENOUGH * n {
        return vec![true; cases.len()];
    }
    let mut searched = vec![true; n];
    order_of(n, &RandomSource::new(search.seed, 0), "held back", 0)
        .into_iter()
        .take(back)
        .for_each(|unit| searched[unit] = false);
    of.into_iter().map(|unit| searched[unit]).collect()
}

#[cfg(test)]
mod tests {
    use super::super::cases::tests::planted;
    use super::super::{Input, InputValues, Limit};
    use super::*;
    use crate::random::{Key, Purpose};
    use crate::stats::Crossing;

    const SEARCH: Search = Search {
        patience: PeelOptions { alpha: 0.05, least: 0.05 },
        wanted: Criterion::Balance,
        most: 3,
        held_back: 0.3,
        level: 0.05,
        seed: 1,
    };

    #[test]
    fn a_planted_box_is_found_with_its_limits_and_holds_on_points_that_were_held_back() {
        let cases = planted(800, |a, b| if a < 0.4 && b > 0.5 { 0.95 } else { 0.05 });
        let found = discover(&cases, SEARCH);
        let first = &found.boxes[0];
        let [
            Limit::Between { low: None, high: Some(a) },
            Limit::Between { low: Some(b), high: None },
            Limit::Free,
        ] = first.bounds.0.as_slice()
        else {
            panic!("{:?}", first.bounds);
        };
        assert!((a - 0.4).abs() < 0.05 && (b - 0.5).abs() < 0.05, "{a} {b}");
        assert!(first.p <= 0.005 + 1e-12 && first.restrictions.iter().all(|limit| limit.p < 1e-3));
        let held = first.held.as_ref().expect("there are enough points");
        assert!(
            held.inside.density().is_some_and(|density| density > 0.8)
                && held.coverage().is_some_and(|share| share > 0.6)
        );
        assert_eq!(found.searched.iter().filter(|searched| !**searched).count(), 240);
        assert!(found.boxes.len() == 1 && found.last.is_some(), "nothing is left to find");
    }

    #[test]
    fn two_planted_boxes_are_found_one_after_the_other() {
        let cases =
            planted(
                900,
                |a, b| if (a < 0.4 && b < 0.6) || (a > 0.9 && b > 0.6) { 0.97 } else { 0.03 },
            );
        let found = discover(&cases, SEARCH);
        assert_eq!(
            found.boxes.len(),
            2,
            "{:?}",
            found.boxes.iter().map(|one| &one.bounds).collect::<Vec<_>>()
        );
        let holds = |bounds: &super::Bounds, place: [f64; 2]| {
            bounds.0.iter().zip(place).all(|(limit, at)| {
                let (low, high) = limit.endpoints();
                low.is_none_or(|low| at >= low) && high.is_none_or(|high| at <= high)
            })
        };
        let [one, other] = [[0.2, 0.3], [0.95, 0.8]];
        let inside = |at: usize| [one, other].map(|place| holds(&found.boxes[at].bounds, place));
        assert_eq!([inside(0), inside(1)], [[true, false], [false, true]]);
    }

    #[test]
    fn nothing_is_cut_where_all_or_none_are_cases_or_nothing_varies() {
        for chance in [0.0, 2.0] {
            assert!(discover(&planted(60, |_, _| chance), SEARCH).boxes.is_empty());
        }
        let constant = Input {
            name: "constant".to_owned(),
            values: InputValues::Numbers(vec![1.0; 60]),
            shown: 1.0,
        };
        let cases = Cases {
            inputs: vec![constant],
            runs: vec![1; 60],
            hits: (0..60).map(|point| point % 2).collect(),
            crossing: Crossing::default(),
        };
        assert!(discover(&cases, SEARCH).boxes.is_empty());
        let none = Cases {
            inputs: Vec::new(),
            runs: Vec::new(),
            hits: Vec::new(),
            crossing: Crossing::default(),
        };
        assert!(discover(&none, SEARCH).boxes.is_empty());
    }

    #[test]
    fn what_a_box_leaves_is_no_box_where_cases_are_rarer_than_everywhere() {
        let chance = |a: f64, b: f64| match (a < 0.5, b < 0.5) {
            (true, _) => 0.97,
            (false, true) => 0.2,
            (false, false) => 0.0,
        };
        let found = discover(&planted(900, chance), SEARCH);
        assert_eq!(found.boxes.len(), 1);
        assert!(found.last.is_some_and(|ending| ending.thin && ending.p <= 0.05));
    }

    #[test]
    #[ignore = "gate"]
    fn luck_alone_gives_a_box_about_as_rarely_as_the_level_says() {
        let found = (0..60).filter(|&seed| {
            let luck = RandomSource::new(seed, 1);
            let mut cases = planted(50, |_, _| 0.0);
            for (point, hits) in cases.hits.iter_mut().enumerate() {
                *hits = u64::from(
                    luck.uniform(Purpose::Resample, Key::NONE, Key::NONE, point as u64) < 0.3,
                );
            }
            !discover(&cases, Search { held_back: 0.0, most: 1, ..SEARCH }).boxes.is_empty()
        });
        // Three are expected of sixty; nine or more come up once in four hundred such tests.
        assert!(found.count() < 9);
    }

    #[test]
    fn runs_of_held_back_points_make_the_interval_no_shorter_than_points_do() {
        let chance = |a: f64, _: f64| if a < 0.5 { 0.8 } else { 0.1 };
        let single = planted(400, chance);
        let many = Cases {
            runs: vec![10; 400],
            hits: single.hits.iter().map(|hits| 10 * hits).collect(),
            ..single.clone()
        };
        let length = |cases: &Cases| {
            let found = discover(cases, Search { most: 1, ..SEARCH });
            let held = found.boxes[0].held.clone().expect("points are held back");
            held.interval(cases, 0.95).expect("there are many").half_width()
        };
        let one = length(&single);
        let ten = length(&many);
        assert!(ten > 0.8 * one && ten < 1.3 * one, "{one} and {ten}");
    }

    #[test]
    fn few_points_are_all_searched() {
        let cases = planted(36, |a, _| if a < 0.5 { 0.95 } else { 0.05 });
        let found = discover(&cases, SEARCH);
        assert!(found.searched.iter().all(|searched| *searched));
        assert!(found.boxes[0].held.is_none() && found.boxes[0].bounds.restricted() == [0]);
    }
}
