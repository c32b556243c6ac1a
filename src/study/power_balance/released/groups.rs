//! The lines on the voting power of groups.

use super::{LARGE_SHIFT, MIN_SHIFT, Measure, PowerLevel, PowerLine, PowerSubject, distance};
use crate::power_balance::VotingPower;
use crate::power_balance::sides::{Side, SideRole, group_name, has_seat};
use crate::requests::Selection;
use folkmoot_base::format::distinct;
use folkmoot_model::scenario::Scenario;

impl VotingPower {
    /// Returns a line for each group of people that gains or loses seats, and then one for all
    /// funders. If `by_weight`, a large shift counts too, as does a majority that is won or lost:
    /// other weights move power within a body.
    pub(super) fn lines_on_groups(&self, sets: &[&Scenario], by_weight: bool) -> Vec<PowerLine> {
        let mut lines = Vec::new();
        let mut moves_seats = false;
        for key in distinct(sets.iter().flat_map(|set| &set.groups).map(|group| &group.name)) {
            let line = self.line_of_groups(
                sets,
                PowerSubject::Group(key.to_string()),
                &group_name(sets, key),
                std::slice::from_ref(key),
            );
            let now = &line.by_rule_set[0];

            let mut is_listed = false;
            for (level, scenario) in line.by_rule_set.iter().zip(sets) {
                let crosses_half = (level.value > Some(0.5)) != (now.value > Some(0.5));
                let min_shift = if crosses_half { MIN_SHIFT } else { LARGE_SHIFT };
                let shift = distance(now.value, level.value);

                let is_seated_otherwise = has_seat(scenario, key) != has_seat(sets[0], key);
                let is_resized = n_members(scenario, key) != n_members(sets[0], key);
                let moves_own_seats = (is_seated_otherwise || is_resized) && level.text != now.text;
                moves_seats |= moves_own_seats;
                is_listed |=
                    is_seated_otherwise || moves_own_seats || by_weight && shift >= min_shift;
            }

            if is_listed {
                lines.push(line);
            }
        }

        if moves_seats {
            lines.extend(self.line_of_funders(sets));
        }
        lines
    }

    /// Returns the voting power of several paying groups together; `None` if it stays as it is.
    fn line_of_funders(&self, sets: &[&Scenario]) -> Option<PowerLine> {
        let funders = Side::of_role(sets, SideRole::Funders);
        let line = self.line_of_groups(
            sets,
            PowerSubject::Side(funders.role),
            &funders.name,
            &funders.groups,
        );

        let has_moved = line.by_rule_set.iter().any(|level| level.text != line.by_rule_set[0].text);
        (has_moved && funders.groups.len() > 1).then_some(line)
    }

    /// Returns the voting power of some groups over the scope.
    fn line_of_groups(
        &self,
        sets: &[&Scenario],
        subject: PowerSubject,
        name: &str,
        keys: &[String],
    ) -> PowerLine {
        let over =
            Selection::name_scope(sets[0]).map(|rows| format!(" over {rows}")).unwrap_or_default();
        let share = |set: usize| {
            let shares = keys.iter().filter_map(|key| self.groups_in_scope[set].get(key));
            shares.fold(0.0, |sum, own| sum + own)
        };
        let by_rule_set =
            (0..sets.len()).map(|set| PowerLevel::of_share(Some(share(set)))).collect();

        let label = format!("voting power of the {name}{over}");
        PowerLine {
            measure: Measure::GroupVotingPower,
            label,
            by_rule_set,
            rows: Vec::new(),
            subject,
        }
    }
}

/// Returns the size of a group; `None` if a rule set lacks it.
fn n_members(scenario: &Scenario, key: &str) -> Option<u32> {
    scenario.groups.iter().find(|group| group.name == key).map(|group| group.count)
}
