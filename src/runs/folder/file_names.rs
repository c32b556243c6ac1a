//! The names of the files in a result folder, tables and plots alike.

/// The manifest.
pub const MANIFEST: &str = "manifest.json";

/// The copies of the inputs. They do not change while runs are made, so they are hashed at once.
pub(crate) const INPUT_COPIES: [&str; 2] = ["experiment.toml", "scenario.toml"];

/// The first screen of `run`, with a list of the folder's files.
pub const README: &str = "README.txt";

/// The data dictionary.
pub const COLUMNS: &str = "columns.csv";

/// The table of elapsed times.
pub(crate) const TIMING: &str = "timing.csv";

/// The table of runs.
pub const RUNS: &str = "runs.csv";

/// The binary journal of the latest rows; removed once the final tables are written.
pub(crate) const SIDECAR: &str = "runs.partial";

/// The rows before those in the journal, stored by column.
pub(crate) const BLOCKS: &str = "runs.blocks";

/// The rows of a finished sweep while it is extended.
pub(crate) const EARLIER: &str = "runs.earlier";

/// The table of time series, summarised over replicates.
pub const SERIES: &str = "series.csv";

/// The table of time series of every run.
pub const RAW: &str = "series_raw.csv";

/// Tables that have a Parquet copy, by their stem.
pub(crate) const TABLES: [&str; 8] =
    ["design", "points", "runs", "series", "series_raw", "stages", "summary", "without"];

/// The stems in `TABLES` that only the runs of one scenario have.
pub(crate) const OF_ONE_SCENARIO: [&str; 2] = ["stages", "without"];

/// The table of paired differences without and with the rule under study.
pub const WITHOUT: &str = "without.csv";

/// The table of differences without and with the rule under study when nobody is dishonest, if the
/// scenario has an adversary.
pub const WITHOUT_HONEST: &str = "without_honest.csv";

/// The table of what an adversary changes.
pub const WITHOUT_ATTACK: &str = "without_attack.csv";

/// The table of how long it takes to recover from a change.
pub const RECOVERY: &str = "recovery.csv";

/// The table of who decides what.
pub const AUTHORITY: &str = "authority.csv";
/// The table of voting power by seat.
pub const VOTING_POWER: &str = "say.csv";

/// The table of what each side can stop and withdraw.
pub const SIDES: &str = "sides.csv";
/// The table of what each stage did.
pub const STAGES: &str = "stages.csv";

/// The table of settings of levers.
pub const SETTINGS: &str = "settings.csv";

/// The table of differences from the baseline.
pub const CONTRASTS: &str = "contrasts.csv";

/// The table of each metric's statistics over the replicates of each point.
pub const SUMMARY: &str = "summary.csv";

/// The table of points.
pub const POINTS: &str = "points.csv";

/// The column of `points.csv` that says which random numbers a point has, where worlds have their
/// own.
pub const SEED: &str = "seed";

/// The table of sensitivity estimates.
pub const SENSITIVITY: &str = "sensitivity.csv";

/// The checkpoint file of a running comparison.
pub const CHECKPOINT: &str = "compare.partial";

/// The kinds of plot that can be drawn from a sweep.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A heat map, with a cell for each pair of values of two levers.
    Map,
    /// A line with a band around it, along one numeric lever.
    Ribbon,
    /// The same small panel for each value of a second lever, or for each axis of a sampled design.
    Multiples,
    /// A dot and an interval for each setting.
    Intervals,
    /// Two metrics against each other.
    Front,
    /// What share of runs stays below each value.
    Ecdf,
    /// Over time, the same small panel for each setting.
    Time,
    /// The rule across and the outcomes up, with a line for each setting of the other levers.
    Curves,
}

impl Kind {
    /// All kinds of plot, in the order in which they are drawn.
    pub const ALL: &'static [Kind] = &[
        Kind::Curves,
        Kind::Map,
        Kind::Ribbon,
        Kind::Multiples,
        Kind::Intervals,
        Kind::Front,
        Kind::Ecdf,
        Kind::Time,
    ];

    /// Returns the kind's name on the command line, which is also the stem of its file.
    pub fn word(self) -> &'static str {
        match self {
            Kind::Map => "map",
            Kind::Ribbon => "ribbon",
            Kind::Multiples => "multiples",
            Kind::Intervals => "intervals",
            Kind::Front => "front",
            Kind::Ecdf => "ecdf",
            Kind::Time => "time",
            Kind::Curves => "curves",
        }
    }

    /// Describes the design that a sweep needs for this kind of plot.
    pub fn needs(self) -> &'static str {
        match self {
            Kind::Curves => "one numeric lever, and up to six settings of the others",
            Kind::Map => "two levers whose values are combined",
            Kind::Ribbon => "one numeric lever with three or more values",
            Kind::Multiples => "two levers, one of them numeric, or a sampled design",
            Kind::Intervals => "up to 60 settings",
            Kind::Front => "two to 60 settings, and two metrics that have a direction and values",
            Kind::Time => {
                "`report_every`, a metric with a time series, and up to 12 settings; `--by` selects fewer levers"
            }
            Kind::Ecdf => {
                "up to 8 settings with several runs each, and a metric that is not just yes or no"
            }
        }
    }
}
