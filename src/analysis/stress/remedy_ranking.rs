//! Ranks remedies by what they leave in each row, and then by their burden. No price of a member
//! enters.

use super::rows::Row;

/// Losses are alike if they differ by less than this share of today's.
const MARGIN: f64 = 0.07;

/// A row counts for a remedy if today it takes this share of what the worst row takes.
const MIN_SHARE_OF_WORST: f64 = 0.02;

/// The loss in each [`Row`]. More members can do whatever fewer can.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Losses([f64; 4]);

impl FromIterator<(Row, f64)> for Losses {
    fn from_iter<I: IntoIterator<Item = (Row, f64)>>(attacks: I) -> Losses {
        let mut losses = [0.0_f64; 4];
        for (own, loss) in attacks {
            for row in Row::ALL.into_iter().filter(|row| row.includes(own)) {
                losses[row as usize] = losses[row as usize].max(loss);
            }
        }
        Losses(losses)
    }
}

impl Losses {
    fn of(&self, rows: &[Row]) -> f64 {
        rows.iter().map(|row| self.0[*row as usize]).sum()
    }

    fn worst(&self) -> f64 {
        self.0.into_iter().fold(0.0, f64::max)
    }

    /// Returns the rows that are worth a remedy.
    fn targets(&self) -> Vec<Row> {
        let least = MIN_SHARE_OF_WORST * self.worst();
        Row::ALL.into_iter().filter(|row| self.of(&[*row]) > least).collect()
    }

    /// Returns how many of today's rows these losses halve.
    pub(super) fn n_halved(&self, today: &Losses) -> usize {
        today
            .targets()
            .into_iter()
            .filter(|row| 2.0 * self.of(&[*row]) <= today.of(&[*row]))
            .count()
    }
}

/// The losses that remain under a remedy, and its burden on honest work.
#[derive(Clone, Copy)]
pub(super) struct Standing {
    pub losses: Losses,
    pub burden: f64,
}

/// Sorts remedies, the best first: by the loss to one member and a stranger, then to two, then to
/// more, and then by their burden. Equals keep their order.
pub(super) fn rank<T>(
    mut all: Vec<T>,
    today: &Losses,
    standing: impl Fn(&T) -> Standing,
) -> Vec<T> {
    let mut ranking = Vec::new();
    while !all.is_empty() {
        let standings: Vec<Standing> = all.iter().map(&standing).collect();
        ranking.push(all.remove(best_place(&standings, today)));
    }
    ranking
}

fn best_place(standings: &[Standing], today: &Losses) -> usize {
    let mut rivals: Vec<usize> = (0..standings.len()).collect();
    for rows in [&[Row::One, Row::Stranger][..], &[Row::Two], &[Row::More]] {
        let loss = |at: usize| standings[at].losses.of(rows);
        let least = rivals.iter().map(|at| loss(*at)).fold(f64::INFINITY, f64::min);
        // Small sums must not decide against large ones in a later row.
        let margin = MARGIN * today.of(rows).max(0.25 * today.worst());
        rivals.retain(|at| loss(*at) <= least + margin);
    }

    let burden = |at: &usize| standings[*at].burden;
    rivals.into_iter().min_by(|one, other| burden(one).total_cmp(&burden(other))).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn losses(one: f64, two: f64) -> Losses {
        [(Row::One, one), (Row::Two, two)].into_iter().collect()
    }

    #[test]
    fn a_clearly_smaller_loss_comes_before_a_smaller_burden() {
        let cases = [
            // The loss to one and to two, and the burden, of two remedies; and the better one.
            ([(0.44, 0.44, 0.55), (0.036, 0.036, 0.57)], 1),
            ([(0.04, 0.04, 0.55), (0.036, 0.036, 0.57)], 0),
            ([(0.04, 0.8, 0.1), (0.05, 0.2, 0.5)], 1),
            ([(0.04, 0.8, 0.1), (0.3, 0.3, 0.1)], 0),
        ];
        for (remedies, best) in cases {
            let standings =
                remedies.map(|(one, two, burden)| Standing { losses: losses(one, two), burden });
            assert_eq!(best_place(&standings, &losses(0.8, 0.8)), best, "{remedies:?}");
        }
    }

    #[test]
    fn two_members_can_take_what_one_can() {
        assert_eq!(losses(0.5, 0.1).n_halved(&losses(0.6, 0.6)), 0);
    }
}
