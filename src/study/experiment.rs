//! Experiments: many parallel runs whose results do not depend on how they were scheduled.
//!
//! Start with [`run_scenario`], which runs one scenario into a result folder, and [`sweep`], which
//! does the same for the design points of an experiment file. No byte of a result depends on
//! threads, order or interruptions.

// This file only gives public paths. No code in this crate imports through it.

pub use crate::brief::analysis as brief;
pub use crate::comparison::power_balance::measure_power;
pub use crate::comparison::{compare, robustness};
pub use crate::execution::counterfactual::{BESIDE, counterfactual};
pub use crate::execution::recovery::{Recovery, RecoveryStatus};
pub use crate::execution::run_loop::{Completion, Progress, RunOptions, RunRequest};
pub use crate::execution::runner::{RunResults, run_scenario};
#[doc(inline)]
pub use crate::power_balance::DisputeMetrics;
pub use crate::sensitivity::{dead, estimates, indices as sensitivity, reform, tornado};
pub use crate::sweep::{origin, verify};

#[doc(hidden)]
pub use crate::comparison::power_balance::measure_power_with_failures;
#[doc(hidden)]
pub use crate::comparison::{finding, priced_change, view};
#[doc(hidden)]
pub use crate::power_balance::authority_text as authority;
#[doc(hidden)]
pub use crate::sensitivity::front;
#[doc(hidden)]
pub use crate::sweep::vary::{NOTICE_DAYS, QUORUM_PERCENTAGES, WINDOW_DAYS};
#[doc(hidden)]
pub use crate::sweep::{idle_axes, notices as sweep_notices};

pub mod sweep {
    //! Sweeps: run a scenario over many lever settings and worlds.

    pub use crate::execution::worker_cache::WorkerCache;
    pub use crate::sweep::{
        ENOUGH, Parts, Probe, SweepRequest, SweepResults, ensure_shards_of_current_model, probe,
        refuse_other_numbers, sweep,
    };

    #[deprecated(note = "renamed to `WorkerCache`")]
    #[doc(hidden)]
    pub type Bench<'a> = WorkerCache<'a>;
}

#[deprecated(note = "renamed to `Completion`")]
#[doc(hidden)]
pub use Completion as Conclusion;

#[deprecated(note = "renamed to `RunOptions`")]
#[doc(hidden)]
pub type How<'a> = RunOptions<'a>;

#[allow(deprecated, reason = "the old name stays available")]
#[doc(hidden)]
pub use crate::execution::runner::conduct;
