//! The plausible range of every assumption, with its reason. The ranges are assumed too.

use crate::compare::questions::matches_pattern;

/// How far a number may lie from its stated value.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Spread {
    /// The number does not vary.
    Fixed,
    /// The number is divided or multiplied by up to this factor.
    Factor(f64),
    /// The odds of a probability are divided or multiplied by up to this factor.
    Odds(f64),
    /// The number moves by up to this amount either way.
    Shift(f64),
    /// The number ranges from 0 to twice its stated value.
    UpToDouble,
    /// Between the ends that the key's own documentation gives.
    Documented,
    /// From one insider to all, or in a large group to twice as many.
    Insiders,
}

impl Spread {
    pub(crate) fn describe(self) -> String {
        match self {
            Spread::Fixed => "fixed".to_owned(),
            Spread::Factor(factor) => format!("\u{f7}{factor} to \u{d7}{factor}"),
            Spread::Odds(factor) => format!("odds \u{f7}{factor} to \u{d7}{factor}"),
            Spread::Shift(shift) => format!("\u{b1}{shift}"),
            Spread::UpToDouble => "0 to \u{d7}2".to_owned(),
            Spread::Documented => "a range of its own".to_owned(),
            Spread::Insiders => "one to all; above five members, to twice as many".to_owned(),
        }
    }
}

/// The default plausible range of the numbers whose key paths match any pattern in `paths`.
pub(super) struct DefaultRange {
    paths: &'static [&'static str],
    pub spread: Spread,
    pub reason: &'static str,
}

const fn range(
    spread: Spread,
    reason: &'static str,
    paths: &'static [&'static str],
) -> DefaultRange {
    DefaultRange { paths, spread, reason }
}

/// The default plausible ranges. A number takes the first entry that matches its key.
#[rustfmt::skip]
const RANGES: &[DefaultRange] = &[
    range(Spread::Fixed, "Pledges, dues and tokens are known.",
        &["people.*.pledge*", "cells.*.people.pledge*", "people.*.tokens*", "cells.*.people.tokens*", "people.*.tranches*",
          "cells.*.people.tranches*", "treasury.balance", "treasury.income.amount", "people.*.dues.amount"]),
    range(Spread::Fixed, "It only sets a scale or a shape.",
        &["value.prior_variance", "value.reference_cost", "space.axes", ".pareto.alpha", "prices.funds"]),
    range(Spread::Factor(2.0), NO_SOURCE, &[".sd", ".sigma"]),
    range(Spread::Odds(5.0), "Unmeasured. A funder may know the work as well as the core team.",
        &["people.*.context*", "people.*.members.*.context", "cells.*.people.context*"]),
    range(Spread::Factor(3.0), "Neighbouring archetypes differ up to fourfold.",
        &["people.*.attention*", "people.*.members.*.attention", "cells.*.people.attention*"]),
    range(Spread::Odds(3.0), "From a board that often misses its quorum to the 77 % of Python\u{2019}s elections.",
        &[".meets.attendance", ".turnout"]),
    range(Spread::Factor(1.5), "People know their workload roughly.",
        &["cells.*.work.arrivals", "proposals.*.arrivals", "cells.*.work.size*", "proposals.*.size*", "cells.*.day_rate"]),
    range(Spread::Shift(0.5), "Around the default, between a half and a sixth of the ideas do harm.",
        &["cells.*.work.merit*", "proposals.*.merit*", "adversary.merit*", "changes.*.proposed.merit"]),
    range(Spread::Shift(0.2), "One standard deviation between members.",
        &["people.*.exit_threshold*", "cells.*.people.exit_threshold*", ".renewal"]),
    range(Spread::UpToDouble, "It builds in a conclusion, such as \u{201c}autonomy helps\u{201d}. A finding should survive without it.",
        &[".motivation.autonomy", ".motivation.interference", ".motivation.waiting", "cells.*.pull_back", "feelings.delay_per_day",
          "feelings.overruled", "feelings.contagion", "feelings.say", "feelings.impunity", "proposals.*.aligns_cells", "leverage.deference", "vigilance.prudence", "vigilance.reaction"]),
    range(Spread::Factor(2.0), "Auditors use 0.5 to 2 %.", &["vigilance.materiality"]),
    range(Spread::Odds(3.0), "Its source, if it has one, measures something else nearby.",
        &["vigilance.candour", "vigilance.suspicion", "vigilance.shared_error", "vigilance.hindsight", ".diverted", "audit.finds", ".instalments.checked",
          "sanctions.inquiry", "sanctions.recover.share", ".unhappy.response", ".urgent.share", ".optional", ".complaints.founded",
          ".identity.catches", ".identity.excludes", "people.*.trust", "prices.apologies", "prices.confession", "prices.for_sale",
          "prices.lendable", "participation.rally_holding", ".trains.gain", ".loses"]),
    range(Spread::Documented, "Studies give the direction of the effect, but not its size here.",
        &["leverage.accommodation", "vigilance.listening", "vigilance.voices", "value.repair", "vigilance.diffusion", "cells.*.returns"]),
    range(Spread::Documented, "Bylaws allow special meetings that are hardly ever held.", &[".special.called"]),
    range(Spread::Documented, "Real rates of refusal fit either end equally well.", &["vigilance.second_look"]),
    range(Spread::Documented, "Three real committees have turnouts of 76 to 87 %.", &[".diligence"]),
    range(Spread::Factor(3.0), "The scale of aims is unmeasured.", &["feelings.misfit"]),
    range(Spread::Insiders, "An attack is a test, not a forecast.", &["adversary.insiders.seats"]),
];

const NO_SOURCE: &str = "No source.";

/// The range of every assumption that `RANGES` does not list.
const USUAL: DefaultRange = range(Spread::Factor(2.0), NO_SOURCE, &[]);

/// Returns the range of the assumption with this key.
pub(super) fn default_range(key: &str) -> &'static DefaultRange {
    let claims = |range: &&DefaultRange| range.paths.iter().any(|it| matches_pattern(it, key));
    RANGES.iter().find(claims).unwrap_or(&USUAL)
}

/// The keys of factors that may not be drawn below 1.
pub(super) const AMPLIFIERS: [&str; 2] = ["value.alarm", "participation.rally"];
