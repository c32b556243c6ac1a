//! The result folder: what an experiment leaves behind, for people, spreadsheets and papers.
//!
//! ```text
//!   manifest.json   what ran, its progress, and the hashes of the other files
//!   scenario.toml   the scenario, every default written out
//!   columns.csv     every column of every file, with its unit
//!   runs.csv        one row per replicate
//!   summary.csv     one row per metric, with interval
//!   series.csv      spread over replicates at each date
//!   series_raw.csv  one row per run and date, if asked for
//!   stages.csv      what each stage did
//!   without.csv     what differs without a rule, if one is named
//!   timing.csv      how long it took
//!   plots/          the plots
//! ```
//!
//! Except for `manifest.json` and `timing.csv`, every byte depends only on the scenario, seed and
//! number of replicates. During an experiment, a binary *sidecar* holds the data for the final
//! tables, so memory stays constant and work can resume after a crash.
//!
//! Start with `claim`, which decides whether to start, resume or refuse, and takes the `lock`.
//! `manifest` records the progress, and `version` tells which model wrote a folder. `rows` appends
//! each run, formatted by `layout`, to `runs.csv` and to the sidecar (`journal` and
//! `column_blocks`). `summary`, `series`, `stages` and `raw` then make the final tables, and
//! `table_format` their Parquet copies. `checkpoint` saves the steps of other studies.
//!
//! Files are replaced whole: singly by `atomic_write`, and in sets by `writer` and `staging`.
//! They keep their `permissions`. A file that Folkmoot did not write is never deleted, and links
//! inside the folder are never followed.
//!
//! A new table needs its name in `file_names` and `owned_files`, and its columns in `columns`.

mod append_only;
mod atomic_write;
mod checkpoint;
mod claim;
mod column_blocks;
mod column_type;
pub mod columns;
mod existing_rows;
mod file_names;
mod file_stems;
mod journal;
pub mod layout;
mod litter;
mod lock;
mod lock_holder;
mod manifest;
mod number;
mod owned_files;
#[cfg(feature = "parquet")]
mod parquet;
mod permissions;
pub mod pooled;
pub mod raw;
mod requested_outputs;
mod rows;
pub mod series;
pub mod stages;
mod staging;
pub mod summary;
pub mod table;
mod table_format;
mod version;
mod writer;

pub use atomic_write::refuse_old;
pub use checkpoint::{Checkpoint, Subject, refuse_open_checkpoint};
pub use claim::{Claim, Folder, Mode, SHARDS, refuse_more};
pub use column_type::{Axes, ColumnType};
pub use columns::{
    OF_BOXES, OF_PEELING, column_names, columns, columns_of_sweep, direction, direction_of, range,
    unit, unit_of, when,
};
pub use existing_rows::{ExistingRows, Lookup};
pub use file_names::{AUTHORITY, RECOVERY, SIDES, VOTING_POWER, WITHOUT_ATTACK, WITHOUT_HONEST};
pub use file_names::{
    CHECKPOINT, COLUMNS, CONTRASTS, Kind, MANIFEST, POINTS, RAW, README, RUNS, SEED, SENSITIVITY,
    SERIES, SETTINGS, STAGES, SUMMARY, WITHOUT,
};
pub use file_stems::stems;
pub use layout::{Entries, Entry, Layout, Stem};
pub use litter::is_litter;
pub use manifest::{BUILD, Build, Counts, FORMAT_VERSION, Manifest, Part, State, SweepNote};
pub use number::cell;
pub use raw::{header as raw_header, refuse_missing as refuse_missing_raw};
pub use requested_outputs::{
    Delivery, Terms, WRITTEN, is_edited, refuse_results, write_outputs, write_outputs_on,
    written_list,
};
pub use rows::Rows;
pub use series::Date;
pub use summary::{
    Finding, HonestMeans, LEVEL, MeanEstimate, Statistics, known, read_back, read_honest_means,
};
pub use table::csv as csv_table;
pub use table::csv_cell;
pub use table_format::{
    Format, add_parquet, axes_for, forms, refuse as refuse_format, write_parquet,
};
pub use writer::{Existing, Writer, folder_and_name, write_new};
