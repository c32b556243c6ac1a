//! Drafting errors: rules that run, but do not do what they appear to.

use super::Enough;
use crate::format::with_noun;
use crate::units::Ratio;
use serde::Serialize;

/// A kind of drafting error. Programs read these names, in snake case: they stay as they are.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Flaw {
    /// Limits of cost leave a gap, or overlap.
    GapOrOverlap,
    /// A share asks for other seats than the fraction that it was rounded from.
    RoundedThreshold,
    /// Those who take part are practically never enough.
    UnmetQuorum,
    /// Nothing comes to a stage.
    UnreachableStage,
    /// One seat passes or stops everything, and no rule says so.
    DecisiveSeat,
    /// Time is over before people have read.
    ShortWindow,
    /// What one person decides waits for a meeting.
    OfficeAtMeeting,
    /// Nobody holds what is counted.
    UnheldWeight,
    /// Objections can never be enough.
    FutileObjections,
    /// The money ends before the horizon.
    ShortRunway,
    /// A control on spending or conduct can never have an effect.
    IdleControl,
    /// A limit, a wallet or the reserve stops much of the honest work.
    TightControl,
    /// A sanction can be outlasted, is judged by the accused's own group, or can be turned against
    /// honest members.
    UnsafeSanction,
    /// A change can never begin, or does nothing.
    IdleChange,
    /// Fewer people can amend a rule than the rule itself asks for.
    WeakAmendment,
    /// Power that is given for a crisis has no end, or outlives it.
    LastingPower,
    /// A change expires before the motion to confirm it can pass.
    LateConfirmation,
    /// Members vote on a change whose effect they cannot judge.
    BlindVote,
    /// Money can leave without meeting a spending limit or the terms of exit.
    BypassedRule,
    /// An election has fewer eligible candidates than seats.
    UnfilledSeats,
    /// One holder gains weight by using many names, and nobody checks them.
    SplitIdentities,
}

/// One drafting error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Defect {
    /// Its kind.
    pub flaw: Flaw,
    /// Dotted path of what is to blame; a rule gives it from its own table on.
    pub path: String,
    /// What is wrong: lower case, no full stop.
    pub message: String,
    /// What mends it; empty where the key says it all.
    pub hint: String,
    /// Whether a scenario with it is refused.
    pub is_fatal: bool,
}

impl Defect {
    /// One that is worth a warning.
    pub fn new(
        flaw: Flaw,
        path: impl Into<String>,
        message: impl Into<String>,
        hint: impl Into<String>,
    ) -> Defect {
        Defect {
            flaw,
            path: path.into(),
            message: message.into(),
            hint: hint.into(),
            is_fatal: false,
        }
    }

    /// That of a share which asks for another number of seats than the simple fraction that it was
    /// rounded from: seven of nine for `66.7%`, six for `2/3`; or than the majority that `51%`
    /// stands for. `None` where both ask for the same.
    pub fn of_rounding(path: &str, share: Ratio, reach: Enough, seats: u32) -> Option<Defect> {
        let (share, reach) =
            share.strictly_above().map_or((share, reach), |share| (share, Enough::Above));
        let needed = |share: Ratio| match reach {
            Enough::AtLeast => share.ceil_of(seats.into()),
            Enough::Above => share.floor_of(seats.into()) + 1,
            Enough::Down => share.floor_of(seats.into()),
        };
        let (meant, expected, hint) =
            if matches!((share.num, share.den), (51, 100) | (501, 1_000)) && seats > 0 {
                let most = u64::from(seats / 2 + 1);
                let mend = match reach {
                    Enough::Above => "`\"50%\"`".to_owned(),
                    Enough::AtLeast if path.ends_with("majority") => {
                        "`above` for `at_least`, with `\"50%\"`,".to_owned()
                    }
                    Enough::AtLeast | Enough::Down => "`\"> 50%\"`".to_owned(),
                };
                ("more than half".to_owned(), most, format!("write {mend} if a majority is meant"))
            } else {
                let meant @ Ratio { num, den } = share.rounded_from()?;
                (
                    format!("`{num}/{den}`"),
                    needed(meant),
                    format!("write `\"{num}/{den}\"` if that is what it was rounded from"),
                )
            };
        let found = needed(share);
        let message =
            format!("`{share}` asks for {found} of {seats} seats, {meant} for {expected}");
        (found != expected).then(|| Defect::new(Flaw::RoundedThreshold, path, message, hint))
    }

    /// That of more objections, or whatever else stops a proposal, than there are seats; `None`
    /// where there are enough.
    pub(super) fn too_many_objections(
        key: &str,
        needed: u32,
        what: &str,
        seats: Option<u32>,
    ) -> Option<Defect> {
        let seats = seats.filter(|seats| needed > *seats)?;
        let never =
            format!("{needed} {what} can never block: the body has {}", with_noun(seats, "seat"));
        Some(Defect::new(Flaw::FutileObjections, key, never, format!("ask for at most {seats}")))
    }

    /// The same, seen from above the table at this path.
    #[must_use]
    pub fn within(self, table: &str) -> Defect {
        Defect { path: format!("{table}.{}", self.path), ..self }
    }
}
