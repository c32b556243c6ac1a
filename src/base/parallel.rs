//! Independent draws on several threads, or in a plain loop without the feature `parallel`.

/// Returns `of(0)` to `of(n - 1)`, in this order.
pub(crate) fn map<T: Send>(n: u64, of: impl Fn(u64) -> T + Send + Sync) -> Vec<T> {
    #[cfg(feature = "parallel")]
    use rayon::iter::{IntoParallelIterator, ParallelIterator};
    let draws = 0..n;
    #[cfg(feature = "parallel")]
    let draws = draws.into_par_iter();
    draws.map(of).collect()
}
