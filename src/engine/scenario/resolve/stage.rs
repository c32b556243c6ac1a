//! Resolves one stage's mechanism in the context of its scenario.

use super::Resolver;
use crate::scenario::file::{Length, MECHANISMS, StageFile};
use folkmoot_base::rules::route::Judge;
use folkmoot_base::rules::weight::{Basis, Measure};
use folkmoot_base::rules::{self, Draft, Mechanism, Resolve};
use folkmoot_base::units::{Money, Ticks};

/// The context in which one rule or attack move is resolved: the resolver, and the key path at
/// which problems are reported.
pub(super) struct RuleContext<'r, 'f, 'd> {
    pub path: String,
    pub resolver: &'r mut Resolver<'f, 'd>,
}

impl RuleContext<'_, '_, '_> {
    pub(crate) fn at(&self, key: &str) -> String {
        format!("{}.{key}", self.path)
    }
}

impl Draft for RuleContext<'_, '_, '_> {
    fn ticks(&mut self, key: &str, length: Length) -> Ticks {
        self.resolver.durations.ticks(&self.at(key), length)
    }

    fn tick(&self) -> Length {
        self.resolver.file.tick
    }

    fn fullest_purse(&self) -> Money {
        let file = self.resolver.file;
        let groups = file.people.0.iter().filter_map(|(_, group)| group.purse);
        let cells = file.cells.0.iter().filter_map(|(_, cell)| cell.people.purse);
        super::people::money_from_major_units(
            groups.chain(cells).map(|purse| purse.0).fold(0.0, f64::max),
        )
    }

    fn check_purses(&mut self, key: &str, money: Money) {
        if self.resolver.is_fully_parsed && self.fullest_purse() < money {
            let hint = format!("give a group a `purse` of at least {}", money.major());
            self.refuse(key, &format!("nobody has {} to stake", money.major()), &hint);
        }
    }

    fn is_drawn(&self, body: &str) -> bool {
        self.resolver.file.bodies.0.iter().any(|(name, of)| name == body && of.drawn.is_some())
    }

    fn refuse(&mut self, key: &str, message: &str, hint: &str) {
        self.resolver.reject_key(&self.at(key), message, hint);
    }

    fn warn(&mut self, key: &str, message: &str, hint: &str) {
        self.resolver.warn(&self.at(key), message, hint);
    }
}

impl Resolver<'_, '_> {
    /// Resolves a stage's mechanism, and returns the first that the stage names. Reports an error
    /// if the stage names several, or names none in a file that was fully parsed.
    pub(super) fn resolve_mechanism(&mut self, path: &str, stage: &StageFile) -> Option<Mechanism> {
        macro_rules! resolved {
            ($($(#[$doc:meta])* $key:ident: $rule:ident,)*) => {
                [$(stage.$key.as_ref().map(|rule| {
                    let path = format!("{path}.{}", stringify!($key));
                    Mechanism::$rule(<rules::$rule as Resolve>::resolve(rule, &mut RuleContext { path, resolver: self }))
                }),)*]
            };
        }

        let found: Vec<Mechanism> =
            folkmoot_base::mechanisms!(resolved).into_iter().flatten().collect();

        // A key that could not be read may have been the one.
        if found.len() > 1 || found.is_empty() && self.is_fully_parsed {
            let count = if found.is_empty() { "none".to_owned() } else { found.len().to_string() };
            let hint = format!(
                "a stage decides by one of {}",
                crate::scenario::error_messages::list(MECHANISMS)
            );
            self.error_hint(
                path,
                format!("expected one mechanism in a stage, found {count}"),
                hint,
            );
        }
        found.into_iter().next()
    }

    /// Resolves `judged_by`: nobody, the other members, or a named body. Reports an error if that
    /// body is drawn by lot.
    pub(super) fn resolve_judge(&mut self, path: &str, judge: &str) -> Judge {
        match judge {
            "nobody" => Judge::Nobody,
            "other_members" => Judge::OtherMembers,
            body => {
                if self
                    .file
                    .bodies
                    .0
                    .iter()
                    .any(|(name, other)| name == body && other.drawn.is_some())
                {
                    let hint = "let a standing body judge, or `other_members` of the panel itself";
                    self.error_hint(
                        path,
                        format!("`{body}` is drawn for its own proposals and judges no others"),
                        hint,
                    );
                }
                Judge::Body(self.body_id(path, body))
            }
        }
    }

    /// Checks the `weight` of the table at this path: a mix must add up to 1, and reputation must
    /// exist.
    pub(super) fn check_weight_basis(&mut self, path: &str, basis: Basis) {
        if matches!(basis, Basis::Mixed(mix) if !mix.is_whole()) {
            let hint = "for example `weight = { mixed = { per_seat = 0.5, tokens = 0.5 } }`";
            self.error_hint(
                &format!("{path}.weight.mixed"),
                "expected shares that add up to 1",
                hint,
            );
        }
        if self.is_fully_parsed
            && basis.reads(Measure::Reputation)
            && self.file.reputation.is_none()
        {
            let hint = "specify under `[reputation]` how it is earned";
            self.error_hint(
                &format!("{path}.weight"),
                "nobody earns any reputation in this scenario",
                hint,
            );
        }
    }
}
