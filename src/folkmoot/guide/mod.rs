//! Pointers to the manual, which is in the `docs` folder of the repository and starts at
//! `docs/README.md`.

/// Writing a scenario: see `docs/guides/write-a-scenario.md` and `docs/reference/rules.md`.
pub mod writing {}

/// Comparing rule sets and measuring power: see `docs/guides/compare-rule-sets.md` and
/// `docs/guides/read-a-report.md`.
pub mod comparing {}

/// Searching for attacks: see `docs/guides/stress-test.md` and `docs/reference/attacks.md`.
pub mod stressing {}

/// Running experiments: see `docs/guides/sweeps.md` and `docs/reference/sweeps.md`.
pub mod sweeping {}

/// Summaries, sensitivity analysis and scenario discovery: see `docs/guides/analyse-results.md`.
pub mod asking {}

/// Evidence for the model, and its speed: see `docs/validation.md` and `docs/performance.md`.
pub mod trusting {}

/// Checking and explaining a rule set: see `docs/guides/write-a-scenario.md`.
pub mod explaining {}

/// Result tables in other tools: see also `docs/guides/analyse-results.md`.
///
/// These scripts read a result folder in pandas, polars, DuckDB and R, and compute the same means
/// as `folkmoot summarize`:
///
#[doc = concat!("```python\n", include_str!("../../../tests/python/read_pandas.py"), "```")]
#[doc = concat!("```python\n", include_str!("../../../tests/python/read_polars.py"), "```")]
#[doc = concat!("```python\n", include_str!("../../../tests/python/read_duckdb.py"), "```")]
#[doc = concat!("```r\n", include_str!("../../../tests/r/read.R"), "```")]
///
/// To drive Folkmoot from SALib or EMA Workbench, see `docs/guides/python.md`.
pub mod other_tools {}

/// Size limits, browsers, signals and file systems: see `docs/reference/environment.md`.
pub mod environment {}

#[cfg(doctest)]
#[doc = include_str!("../../../docs/guides/library.md")]
mod library {}
