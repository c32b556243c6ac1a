//! Resolves `[protest]`, the settings of dual governance: who may protest, with what thresholds and
//! delays.

use super::Resolver;
use crate::scenario::Protest;
use crate::scenario::file::{Length, ProtestFile};
use folkmoot_base::rules::Weighting;
use folkmoot_base::rules::dual_governance::{Config, WHOLE};
use folkmoot_base::units::Ratio;

impl Resolver<'_, '_> {
    /// Resolves and checks the thresholds and durations of a protest. Reports an error if the file
    /// has no `[exit]`, and warns if a protest holds back no timelock.
    pub(super) fn resolve_protest(&mut self, protest: &ProtestFile) -> Protest {
        let first = protest.first_seal;
        let second = protest.second_seal;
        if first.num == 0 || first.value() >= second.value() {
            let message = format!(
                "expected a first seal above 0 and below the second of {second}, found {first}"
            );
            self.report_error("protest.first_seal", message);
        }

        let waiting = (
            "protest.withdrawal.shortest",
            protest.withdrawal.shortest,
            protest.withdrawal.longest,
        );
        for (path, shortest, longest) in
            [("protest.shortest", protest.shortest, protest.longest), waiting]
        {
            if shortest.0 > longest.0 {
                let message = format!("expected at most `longest` ({longest}), found {shortest}");
                self.error_hint(path, message, "lower `shortest`, or raise `longest`");
            }
        }

        if self.file.exit.is_none() && self.is_fully_parsed {
            let hint = "specify under `[exit]` what leaving members may claim";
            self.error_hint(
                "protest",
                "a protest can end with members leaving, but the scenario has no right to leave",
                hint,
            );
        }
        let held = |stage: &crate::scenario::file::StageFile| {
            stage.timelock.as_ref().is_some_and(|lock| lock.held_by_protest)
        };
        if self.is_fully_parsed
            && !self.file.decisions.0.iter().any(|(_, kind)| kind.route.iter().any(held))
        {
            let hint = "give a `timelock` the key `held_by_protest = true`";
            self.warn("protest", "a protest delays no step", hint);
        }

        let parts =
            |share: Ratio| share.floor_of(WHOLE) + u64::from(share.strictly_above().is_some());
        let mut ticks = |key: &str, length: Length| {
            u64::from(self.durations.ticks(&format!("protest.{key}"), length).0)
        };
        let config = Config {
            first_seal: parts(first),
            second_seal: parts(second),
            min_duration: ticks("shortest", protest.shortest),
            max_duration: ticks("longest", protest.longest),
            min_active: ticks("at_least", protest.at_least),
            deactivation: ticks("deactivation", protest.deactivation),
            cooldown: ticks("cooldown", protest.cooldown),
            withdraw_min: ticks("withdrawal.shortest", protest.withdrawal.shortest),
            withdraw_max: ticks("withdrawal.longest", protest.withdrawal.longest),
            withdraw_growth: ticks("withdrawal.grows", protest.withdrawal.grows),
            proposal_min_timelock: 0,
        };

        Protest {
            body: self.body_id("protest.body", &protest.body),
            weighting: Weighting::by(protest.weight),
            margin: protest.margin.0,
            config,
            rage_quit: self.durations.ticks("protest.rage_quit", protest.rage_quit),
        }
    }
}
