//! Enumerates the runs of one round in order, without storing them: millions would not fit in
//! memory.

use super::Shard;

/// One run: its point and its replicate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Job {
    /// The index of the design point.
    pub point: u32,
    /// The index of the replicate.
    pub replicate: u32,
}

/// The runs of one round: replicate by replicate, each at every point that takes part.
#[derive(Clone, Debug)]
pub struct Round {
    first_replicate: u64,
    end_replicate: u64,
    /// The runs of the first cycle, counted from replicate 0. Each later cycle repeats them,
    /// `replicates_per_cycle` replicates on.
    cycle_jobs: Vec<Job>,
    replicates_per_cycle: u64,
}

impl Round {
    /// Creates the round of the replicates `from..to` at these points.
    pub(crate) fn of(points: Vec<u32>, from: u64, to: u64) -> Round {
        let cycle_jobs = points.into_iter().map(|point| Job { point, replicate: 0 }).collect();
        Round { first_replicate: from, end_replicate: to, cycle_jobs, replicates_per_cycle: 1 }
    }

    /// Creates one shard's part of `to` replicates of `points` points. Points are dealt to the
    /// shards in turn, shifted by one with each replicate so that all shards share an expensive
    /// point. A shard meets each point once in a cycle of `shard.of` replicates.
    pub(crate) fn for_shard(points: u64, shard: Shard, to: u64) -> Round {
        let of_replicate = |replicate: u64| {
            let first = (shard.number + shard.of - replicate) % shard.of;
            let points = (first..points).step_by(shard.of as usize);
            points.map(move |point| Job { point: point as u32, replicate: replicate as u32 })
        };
        Round {
            first_replicate: 0,
            end_replicate: to,
            cycle_jobs: (0..shard.of).flat_map(of_replicate).collect(),
            replicates_per_cycle: shard.of,
        }
    }

    /// Returns the number of runs in the round.
    pub fn n_runs(&self) -> u64 {
        let turns = (self.end_replicate - self.first_replicate) / self.replicates_per_cycle;
        let rest = (self.end_replicate - self.first_replicate) % self.replicates_per_cycle;
        turns * self.cycle_jobs.len() as u64
            + self.cycle_jobs.partition_point(|job| u64::from(job.replicate) < rest) as u64
    }

    /// Returns the round's run at index `idx`.
    pub fn job(&self, idx: u64) -> Job {
        let n = self.cycle_jobs.len() as u64;
        let Job { point, replicate } = self.cycle_jobs[(idx % n) as usize];
        let replicate =
            self.first_replicate + idx / n * self.replicates_per_cycle + u64::from(replicate);
        Job { point, replicate: u32::try_from(replicate).expect("replicates are counted in u32") }
    }
}

impl Job {
    /// Returns which of `of` shards makes this run. With a stopping rule, whole points are dealt
    /// out, because their rounds depend on their own rows.
    pub fn part(self, of: u64, is_adaptive: bool) -> u64 {
        let turn = if is_adaptive {
            u64::from(self.point)
        } else {
            u64::from(self.point) + u64::from(self.replicate)
        };
        turn % of
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn all(round: &Round) -> Vec<(u32, u32)> {
        (0..round.n_runs())
            .map(|idx| round.job(idx))
            .map(|job| (job.replicate, job.point))
            .collect()
    }

    #[test]
    fn a_round_is_replicate_by_replicate() {
        assert_eq!(all(&Round::of(vec![1, 4], 3, 5)), [(3, 1), (3, 4), (4, 1), (4, 4)]);
        assert_eq!(all(&Round::of(vec![], 0, 5)), []);
    }

    #[test]
    fn the_parts_of_a_round_are_the_whole_each_run_once() {
        for (points, of, replicates) in
            [(5, 3, 7), (2, 5, 4), (7, 7, 3), (1, 1, 2), (3, 1000, 2), (64, 4, 9)]
        {
            let whole = all(&Round::of((0..points).collect(), 0, replicates));
            let mut found = Vec::new();
            for number in 0..of {
                let part =
                    all(&Round::for_shard(u64::from(points), Shard { number, of }, replicates));
                assert!(part.is_sorted(), "plan order");
                let own = |(replicate, point): &(u32, u32)| {
                    Job { point: *point, replicate: *replicate }.part(of, false) == number
                };
                assert!(part.iter().all(own));
                found.extend(part);
            }
            found.sort_unstable();
            assert_eq!(found, whole, "{points} points in {of} parts");
        }
    }
}
