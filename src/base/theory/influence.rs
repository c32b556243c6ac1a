//! The influence of each initial opinion under repeated averaging.

use crate::math::fraction::Fraction;

fn add_fractions(a: &Fraction, b: &Fraction) -> Fraction {
    Fraction::new(&a.num * &b.den + &b.num * &a.den, &a.den * &b.den).expect("no zero below")
}

fn multiply_fractions(a: &Fraction, b: &Fraction) -> Fraction {
    Fraction::new(&a.num * &b.num, &a.den * &b.den).expect("no zero below")
}

/// Returns `a / b`; `None` if `b` is zero.
fn divide_fractions(a: &Fraction, b: &Fraction) -> Option<Fraction> {
    Fraction::new(&a.num * &b.den, &a.den * &b.num)
}

fn sum_fractions<'f>(parts: impl Iterator<Item = &'f Fraction>) -> Fraction {
    parts.fold(Fraction::whole(0_u8), |sum, part| add_fractions(&sum, part))
}

/// The left unit eigenvector of a matrix of trust: the limit of everybody's opinion is the sum of
/// first opinions, so weighted.
///
/// * `trust`: by row, how much each listens to each; rows add up to 1.
/// * returns: `None` where rows do not add up to 1, or where there are groups that listen to nobody
///   outside, so that there is more than one limit. Where opinions go round for ever, it is what
///   they go round.
///
/// # Source
/// DeGroot, "Reaching a Consensus" (1974); solved without subtraction after Grassmann, Taksar and
/// Heyman (1985).
pub fn influence(trust: &[Vec<Fraction>]) -> Option<Vec<Fraction>> {
    let n = trust.len();
    let one = Fraction::whole(1_u8);
    if n == 0 || trust.iter().any(|row| row.len() != n || sum_fractions(row.iter()) != one) {
        return None;
    }

    // Put first a member whom everybody hears, directly or not. Each member who is eliminated then
    // listens to one who remains.
    let first = (0..n).find(|&to| (0..n).all(|from| has_trust_path(trust, from, to)))?;
    let order: Vec<usize> =
        std::iter::once(first).chain((0..n).filter(|&member| member != first)).collect();
    let mut p: Vec<Vec<Fraction>> =
        order.iter().map(|&i| order.iter().map(|&j| trust[i][j].clone()).collect()).collect();

    for k in (1..n).rev() {
        let out = sum_fractions(p[k][..k].iter());
        for i in 0..k {
            p[i][k] = divide_fractions(&p[i][k], &out)?;
            for j in 0..k {
                p[i][j] = add_fractions(&p[i][j], &multiply_fractions(&p[i][k], &p[k][j]));
            }
        }
    }

    let mut share = vec![one];
    while share.len() < n {
        let k = share.len();
        let parts: Vec<Fraction> =
            share.iter().zip(&p).map(|(share, row)| multiply_fractions(share, &row[k])).collect();
        share.push(sum_fractions(parts.iter()));
    }

    let all = sum_fractions(share.iter());
    let mut influence = vec![Fraction::whole(0_u8); n];
    for (place, &member) in order.iter().enumerate() {
        influence[member] = divide_fractions(&share[place], &all)?;
    }
    Some(influence)
}

/// Returns whether `from` listens to `to`, directly or through others.
fn has_trust_path(trust: &[Vec<Fraction>], from: usize, to: usize) -> bool {
    let mut reached = vec![false; trust.len()];
    let mut at = vec![from];
    reached[from] = true;
    while let Some(member) = at.pop() {
        for (other, listens) in trust[member].iter().enumerate() {
            if listens.num.bits() > 0 && !reached[other] {
                reached[other] = true;
                at.push(other);
            }
        }
    }
    reached[to]
}

#[cfg(test)]
mod tests {
    use super::*;

    fn solved(rows: &[&[(u32, u32)]]) -> Option<Vec<String>> {
        let exact =
            |&(num, den): &(u32, u32)| Fraction::new(num.into(), den.into()).expect("not zero");
        let trust: Vec<Vec<Fraction>> =
            rows.iter().map(|row| row.iter().map(exact).collect()).collect();
        influence(&trust).map(|found| found.iter().map(Fraction::to_string).collect())
    }

    #[test]
    fn whom_nobody_hears_has_none_and_two_camps_have_no_limit() {
        assert_eq!(
            solved(&[&[(1, 2), (1, 2)], &[(0, 1), (1, 1)]]),
            Some(vec!["0".to_owned(), "1".to_owned()])
        );
        assert_eq!(solved(&[&[(1, 1), (0, 1)], &[(0, 1), (1, 1)]]), None);
        assert_eq!(solved(&[&[(1, 2), (1, 3)], &[(0, 1), (1, 1)]]), None);
        assert_eq!(solved(&[&[(1, 1)]]), Some(vec!["1".to_owned()]));
    }
}
