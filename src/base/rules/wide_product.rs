//! Products too long for 128 bits, so that a threshold made of several fractions is still compared
//! exactly.

/// A natural number of up to 320 bits, most significant limb first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Uint320([u64; 5]);

impl Uint320 {
    /// The product of up to five factors.
    pub(crate) fn product<const N: usize>(factors: [u64; N]) -> Uint320 {
        const { assert!(N <= 5) }
        factors.into_iter().fold(Uint320([0, 0, 0, 0, 1]), |product, factor| {
            product.mul_add(factor, Uint320([0; 5]))
        })
    }

    /// Adds two numbers. Both must be products of at most four factors, which leaves room for the
    /// carry.
    pub(crate) fn plus(self, other: Uint320) -> Uint320 {
        self.mul_add(1, other)
    }

    /// Returns `self * factor + term`.
    #[inline]
    fn mul_add(mut self, factor: u64, term: Uint320) -> Uint320 {
        let mut carry = 0;
        for (limb, added) in self.0.iter_mut().zip(term.0).rev() {
            let digit = u128::from(*limb) * u128::from(factor) + u128::from(added) + carry;
            *limb = digit as u64;
            carry = digit >> 64;
        }
        assert!(carry == 0, "a sum of thresholds fits in 320 bits");
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_products_compare_like_short_ones() {
        assert_eq!(Uint320::product([6, 7]), Uint320::product([2, 3, 7]));
        assert!(
            Uint320::product([u64::MAX; 5])
                > Uint320::product([u64::MAX, u64::MAX, u64::MAX, u64::MAX, u64::MAX - 1])
        );
        assert!(Uint320::product([1 << 63, 2]) == Uint320::product([1 << 32, 1 << 32]));
        assert!(Uint320::product([0, u64::MAX]) < Uint320::product([1]));
    }

    #[test]
    fn a_sum_carries_from_limb_to_limb() {
        let all_ones = Uint320::product([u64::MAX]);
        assert_eq!(all_ones.plus(Uint320::product([1])), Uint320::product([1 << 32, 1 << 32]));
        let large = Uint320::product([u64::MAX; 4]);
        assert_eq!(
            large.plus(large),
            Uint320::product([2, u64::MAX, u64::MAX, u64::MAX, u64::MAX])
        );
    }
}
