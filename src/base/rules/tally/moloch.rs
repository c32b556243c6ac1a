//! Moloch v2: one proposal enters voting in each period.

/// The period in which a proposal starts that is sponsored now: one after this period or after that
/// of the last one sponsored, whichever is later.
pub fn starts(now: u64, last: Option<u64>) -> u64 {
    last.map_or(now, |last| last.max(now)).saturating_add(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_proposal_enters_voting_in_each_period() {
        let mut last = None;
        for (now, period) in [(10, 11), (10, 12), (10, 13), (30, 31), (30, 32)] {
            last = Some(starts(now, last));
            assert_eq!(last, Some(period), "sponsored in {now}");
        }
    }
}
