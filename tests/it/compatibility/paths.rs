//! Names the public paths that `cargo semver-checks` cannot see: hidden ones, and re-exports from
//! one crate to another. If a path disappears, this file no longer compiles.
#![allow(deprecated, reason = "released programs use the old names")]
#![allow(unused_imports, reason = "importing a path is the check")]

mod crate_root {
    use folkmoot::{
        agents, attack, cli, control, dice, discovery, drafting, engine, error, event, experiment,
        export, folder, guide, math, metrics, odd, plan, power, records, report, rules, runs,
        scenario, stats, story, stress, tables, text, theory, units, validate, world,
    };
}

mod across_crates {
    use folkmoot::power::BigUint;
    use folkmoot::scenario::{Distribution, Length, Number, Positive, Seed, ratio_of};
    use folkmoot::story::words::{count, counted, number};
}

mod prelude {
    use folkmoot::prelude::{
        Banzhaf, Comparison, Conclusion, Contest, Ensemble, Event, Game, How, Instead, Interval,
        Metric, Money, Outcome, PRESETS, Paired, Plan, Problems, Ratio, Record, Run, RunRequest,
        RunResults, Scenario, Shapley, Simulation, SweepRequest, SweepResults, Weight, World,
        compare, conduct, mean, metrics, paired, sweep, t_interval,
    };
}

/// Paths of commit 1af6806 whose items have been moved or renamed.
mod moved {
    use folkmoot::discovery::{
        Ending as _, Found as _, Held as _, Tally as _, Values as _, Wanted as _,
    };
    use folkmoot::event::Choice as _;
    use folkmoot::experiment::compare::{KEPT as _, Measured as _, Round as _};
    use folkmoot::experiment::dead::{Answer as _, Verdict as _};
    use folkmoot::experiment::sensitivity::Head as _;
    use folkmoot::experiment::sweep::{
        Asked as _, EXPERIMENT as _, Ended as _, Finished as _, Group as _, Head as _,
        Instead as _, Job as _, Plan as _, Point as _, REPORTED as _, Replicates as _, Role as _,
        SCENARIO as _, STARTER as _, Shard as _, Target as _, Way as _, is_experiment as _,
    };
    use folkmoot::experiment::tornado::{Bar as _, End as _, Request as _, Side as _};
    use folkmoot::experiment::verify::{Found as _, Request as _, Row as _, Verdict as _};
    use folkmoot::experiment::{
        Dates as _, Ended as _, Finished as _, MODEL_VERSION as _, Order as _, Pool as _, Run as _,
        Status as _, Worker as _, in_order as _, in_order_within as _, said as _,
    };
    use folkmoot::export::answers::{CONTRASTS as _, SETTINGS as _, SUMMARY as _};
    use folkmoot::export::survey::{Kind as _, Over as _};
    use folkmoot::export::sweep::POINTS as _;
    use folkmoot::export::{
        Answer as _, Axes as _, COLUMNS as _, Claim as _, Counts as _, Date as _, Earlier as _,
        Entries as _, Entry as _, Error as _, Finding as _, Folder as _, Format as _, Found as _,
        Holds as _, Identity as _, LEVEL as _, Layout as _, Manifest as _, Mode as _, POINTS as _,
        Part as _, Peeled as _, RAW as _, RUNS as _, Refusal as _, Rows as _, SENSITIVITY as _,
        SHARDS as _, State as _, Stem as _, Stopwatch as _, SweepNote as _, TornadoBar as _,
        TornadoEnd as _, add_twins as _, axes_for as _, cell as _, columns as _,
        columns_of_sweep as _, csv_table as _, direction as _, direction_of as _, known as _,
        range as _, raw_header as _, read_back as _, refusal as _, refuse_format as _,
        refuse_missing_raw as _, refuse_more as _, run_id as _, sensitivity as _, sha256 as _,
        tornado as _, twins as _, unit as _, unit_of as _, when as _,
    };
    use folkmoot::metrics::{Lineage as _, snake_case as _};
    use folkmoot::rules::dispute::court::rewards as _;
    use folkmoot::rules::quorum::Counted as _;
    use folkmoot::rules::ragequit::part_of as _;
    use folkmoot::rules::tally::ranked::{add_up as _, run_off as _};
    use folkmoot::rules::vote::{Early as _, Late as _, Majority as _};
    use folkmoot::scenario::{Charging as _, Said as _};
    use folkmoot::story::words::capital as _;
    use folkmoot::tables::{Role as _, named as _, short as _};
    use folkmoot::theory::opinions::Ended as _;
    use folkmoot::validate::{Answered as _, Fared as _, Malformed as _, Observed as _};
    use folkmoot::world::{Broken as _, Means as _, Reason as _, Row as _};
}
