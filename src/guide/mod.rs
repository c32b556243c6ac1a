//! Chapters that go on where the README ends. What they show of the program a test writes down.

#[doc = include_str!("writing.md")]
pub mod writing {}

#[doc = include_str!("comparing.md")]
pub mod comparing {}

#[doc = include_str!("stressing.md")]
pub mod stressing {}

#[doc = include_str!("sweeping.md")]
pub mod sweeping {}

#[doc = include_str!("asking.md")]
pub mod asking {}

#[doc = include_str!("trusting.md")]
pub mod trusting {}

#[doc = include_str!("explaining.md")]
pub mod explaining {}

/// Result tables in other tools.
///
/// These scripts read a result folder in pandas, polars, DuckDB and R, and compute the same means as `folkmoot summarize`:
///
#[doc = concat!("```python\n", include_str!("../../tests/python/read_pandas.py"), "```")]
#[doc = concat!("```python\n", include_str!("../../tests/python/read_polars.py"), "```")]
#[doc = concat!("```python\n", include_str!("../../tests/python/read_duckdb.py"), "```")]
#[doc = concat!("```r\n", include_str!("../../tests/r/read.R"), "```")]
///
/// An engine for exploratory modelling can drive the program as a black box. This script does so with EMA Workbench:
///
#[doc = concat!("```python\n", include_str!("../../tests/python/ema_black_box.py"), "```")]
pub mod other_tools {}

#[doc = include_str!("environment.md")]
pub mod environment {}
