//! Defines the columns of the tables on power: who decides what, voting power, and the sides.

use super::definition::{
    COUNT, DAYS_UNIT_RANGE, Definition, SHARE, TEXT_UNIT_RANGE, key_column, note_column, statistic,
};

const RULE_SET_COLUMN: Definition =
    key_column("rule_set", TEXT_UNIT_RANGE, "Name of the rule set.");
const MONEY: [&str; 2] = ["money", "0 and up"];

/// The columns of `authority.csv`, the table of who decides what. The figures are ratios of sums
/// over the honest runs; motions have none.
pub const OF_AUTHORITY: &[Definition] = &[
    RULE_SET_COLUMN,
    key_column("kind", TEXT_UNIT_RANGE, "Kind of decision."),
    key_column(
        "cost_above",
        MONEY,
        "The row's requests cost more than this; empty for no lower limit.",
    ),
    key_column("cost_at_most", MONEY, "They cost at most this; empty for no upper limit."),
    note_column("way", "Their steps in order, in words."),
    statistic(
        "is_changed",
        ["0 or 1", "0 or 1"],
        "Whether the row differs from that of the first rule set.",
    ),
    statistic(
        "n_requests",
        COUNT,
        "Honest requests after the warm-up, in all runs with nobody dishonest.",
    ),
    statistic(
        "requests_per_year",
        ["per year", "0 and up"],
        "Their number in a year. This and the following columns count those that had time for their route, in whole cycles of the calendar.",
    ),
    statistic("money_per_year", MONEY, "The money that they ask for in a year."),
    statistic(
        "wait_days",
        DAYS_UNIT_RANGE,
        "Their mean time to a decision; an open request counts with its time so far.",
    ),
    statistic(
        "refused_share",
        SHARE,
        "Share of the decided ones that was rejected, lapsed or was withdrawn.",
    ),
    statistic("decided_per_year", ["per year", "0 and up"], "Those that are decided, in a year."),
    statistic(
        "rejected_share",
        SHARE,
        "Share of these that was turned down or withdrawn, although it could have been paid.",
    ),
    statistic("lapsed_share", SHARE, "Share of these that failed only for want of votes in time."),
    statistic(
        "no_money_share",
        SHARE,
        "Share of these that was approved but not funded, or turned down when it could not be paid.",
    ),
    statistic(
        "counted_days",
        DAYS_UNIT_RANGE,
        "The requests of so many days after the warm-up are counted.",
    ),
    statistic(
        "weighted_wait_days",
        DAYS_UNIT_RANGE,
        "The wait that reports show: weighted by amount within each run, then averaged over runs.",
    ),
    statistic(
        "put_off_days",
        DAYS_UNIT_RANGE,
        "The part of `wait_days` for which requests are put off.",
    ),
    statistic(
        "weighted_put_off_days",
        DAYS_UNIT_RANGE,
        "The part of `weighted_wait_days` for which requests are put off.",
    ),
];

/// The columns of `say.csv`: voting power by seat, as means over the honest runs.
pub const OF_VOTING_POWER: &[Definition] = &[
    RULE_SET_COLUMN,
    key_column(
        "seat",
        TEXT_UNIT_RANGE,
        "A body, or a part of it. Each member counts with the smallest body in which it sits.",
    ),
    statistic("members", ["count", "0 and up"], "Mean number of those members."),
    statistic("money_share", SHARE, "Their share of all pledges and dues."),
    statistic(
        "say",
        SHARE,
        "Their voting power in office over the changed rows, or over all if none is changed.",
    ),
    statistic(
        "veto_share",
        SHARE,
        "Largest share of those requests that one of them can stop alone; empty below the top rank.",
    ),
];

/// The columns of `sides.csv`: what each side can stop or withdraw, as means over the staged
/// disputes.
pub const OF_SIDES: &[Definition] = &[
    key_column(
        "role",
        TEXT_UNIT_RANGE,
        "`staff`, `funders`, `objectors`, `lead`, or `groups` for a declared bloc.",
    ),
    note_column("name", "What people call the side."),
    statistic(
        "stop_share",
        SHARE,
        "Share of the money requested that it stops by refusing every request.",
    ),
    statistic(
        "stop_share_full_turnout",
        SHARE,
        "The same if its members always take part; empty unless that adds 0.05.",
    ),
    statistic(
        "leave_share",
        SHARE,
        "Share of the money paid in that it takes along or withholds by giving notice on day 1; empty for the staff.",
    ),
    statistic("leave_money", MONEY, "That sum."),
    statistic(
        "withdraw_share",
        SHARE,
        "As `leave_share`, if it decides to leave during the first year, or the first half of a shorter run than two years.",
    ),
    statistic("withdraw_money", MONEY, "The sum of `withdraw_share`."),
    statistic("n_runs", ["count", "1 and up"], "Replicates behind `stop_share` and `leave_share`."),
    statistic("stop_share_margin", SHARE, "Half the width of the 95 % interval of `stop_share`."),
    statistic("withdraw_share_margin", SHARE, "The same for `withdraw_share`."),
    note_column(
        "id",
        "Who is on the side: `staff`, `funders`, `lead`, or `of_` and its groups, joined by `+`.",
    ),
    statistic("n_withdraw_runs", ["count", "0 and up"], "Runs behind `withdraw_share`."),
    statistic(
        "n_failed",
        ["count", "0 and up"],
        "Staged disputes in which a run failed. No figure counts them.",
    ),
    note_column("gaps", "Which figures are not computed, and why."),
    statistic(
        "stop_share_if_split",
        SHARE,
        "As `stop_share`, if requests are kept within the amount at which its right begins; empty without such an amount.",
    ),
    statistic(
        "stop_share_if_present",
        SHARE,
        "As `stop_share_full_turnout`, however little it adds.",
    ),
];
