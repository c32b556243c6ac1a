//! The integration tests, one binary.

mod accountability;
mod accountability_reports;
mod advice;
mod alloc;
mod anchors;
mod attack;
mod auditor;
mod board;
mod bounds;
mod brief;
#[cfg(unix)]
mod browser;
mod bylaws;
mod bylaws_procedures;
mod change_checks;
mod change_metrics;
mod change_reports;
mod choices;
mod cli;
mod cli_power;
mod cluster;
mod common_random_numbers;
mod compare;
mod compatibility;
mod control_power;
mod control_warnings;
mod controls;
mod counts;
mod coverage;
mod deliberation;
mod determinism;
mod discover;
mod discovery_oracle;
#[cfg(target_os = "linux")]
mod disks;
mod drafting;
mod edit;
mod elections;
mod electorates;
mod ending;
mod evolution;
mod explain;
#[cfg(all(unix, feature = "plots"))]
mod first_screen;
mod folders;
mod formal_power;
mod fuzz;
mod groups;
#[cfg(unix)]
mod help_examples;
mod history;
mod income;
mod laws;
mod library;
mod manual;
mod markup;
mod mechanisms;
mod meetings;
mod offices;
mod oracles;
mod organisation;
mod packaging;
mod parameters;
#[cfg(feature = "parquet")]
mod parquet;
mod participation;
mod patterns;
mod people;
#[cfg(unix)]
mod permissions;
mod plot;
#[cfg(feature = "plots")]
mod plot_pages;
mod power_at_rest;
mod power_measures;
mod random;
mod records;
mod reference;
mod reform;
mod registers;
mod registry;
mod relations;
mod replay;
mod robust;
mod scenario;
mod scenario_lists;
mod sensitivity;
mod series;
#[cfg(all(unix, feature = "serve"))]
mod serve;
mod shipped;
#[cfg(unix)]
mod signals;
mod size_limits;
mod stages;
mod stored;
mod stress;
mod stress_evolution;
mod stress_interrupted;
mod summarize;
mod sweep;
mod sweep_size;
mod tables;
mod thresholds;
mod tidy;
mod trace;
mod turnout;
mod value_unit;
mod vectors;
mod verdicts;
mod versions;
mod voters;
mod what_ifs;
mod whole_way;
mod without;
mod words;
#[cfg(target_os = "linux")]
mod writer;
