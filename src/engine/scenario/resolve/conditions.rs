//! Resolves the conditions of a change.

use super::Resolver;
use crate::scenario::{Among, Conditions, Headcount, Survey};
use folkmoot_base::units::Ratio;

impl Resolver<'_, '_> {
    /// Resolves and checks one entry of a change's `when`.
    ///
    /// * `has_reviews`: whether the change has `every`.
    pub(super) fn resolve_conditions(
        &mut self,
        path: &str,
        written: &Conditions<String>,
        has_reviews: bool,
    ) -> Conditions {
        let Conditions {
            thefts_found,
            suspected,
            completed,
            exits,
            delay_days,
            backlog,
            runway_days,
            ref members,
            ref unhappy,
        } = *written;

        let recent = [
            ("thefts_found", thefts_found),
            ("suspected", suspected),
            ("completed", completed),
            ("exits", exits),
            ("delay_days", delay_days),
        ];
        let mut ranges = Vec::new();
        for (key, recent) in recent.into_iter().filter_map(|(key, recent)| Some((key, recent?))) {
            self.positive_ticks(&format!("{path}.{key}.within"), recent.within);
            ranges.push((key, [recent.above, recent.at_most].map(|bound| Some(bound?.0))));
        }
        for (key, bounds) in [("backlog", backlog), ("runway_days", runway_days)] {
            ranges.extend(
                bounds.map(|bounds| {
                    (key, [bounds.above, bounds.at_most].map(|bound| Some(bound?.0)))
                }),
            );
        }
        ranges.extend(
            members
                .as_ref()
                .map(|count| ("members", [count.above, count.at_most].map(|bound| Some(bound?.0)))),
        );
        ranges.extend(unhappy.as_ref().map(|survey| {
            ("unhappy", [survey.above, survey.at_most].map(|bound| bound.map(Ratio::value)))
        }));

        if ranges.is_empty() {
            let hint = "name one, as in `{ thefts_found = { above = 0 } }`, or remove `when`";
            self.error_hint(path, "expected at least one condition, found none", hint);
        }
        ranges
            .into_iter()
            .for_each(|(key, range)| self.check_range(&format!("{path}.{key}"), range));
        if unhappy.is_some() && !has_reviews {
            let hint = "add the time between surveys to the change, as in `every = \"90 days\"`";
            self.error_hint(
                &format!("{path}.unhappy"),
                "expected `every` in a change with a survey, found none",
                hint,
            );
        }

        let members = members.as_ref().map(|&Headcount { ref of, above, at_most }| Headcount {
            of: of
                .as_ref()
                .map(|name| self.resolve_among(&format!("{path}.members.of"), name, false)),
            above,
            at_most,
        });
        let unhappy = unhappy.as_ref().map(|&Survey { ref of, above, at_most, response }| Survey {
            of: of
                .as_ref()
                .map(|name| self.resolve_among(&format!("{path}.unhappy.of"), name, true)),
            above,
            at_most,
            response,
        });

        Conditions {
            thefts_found,
            suspected,
            completed,
            exits,
            delay_days,
            backlog,
            runway_days,
            members,
            unhappy,
        }
    }

    fn check_range(&mut self, path: &str, range: [Option<f64>; 2]) {
        match range {
            [None, None] => self.error_hint(
                path,
                "expected `above` or `at_most`, found neither",
                "add one, as in `above = 0`",
            ),
            [Some(above), Some(at_most)] if above >= at_most => {
                self.error_hint(
                    path,
                    format!("no number is above {above} and at most {at_most}"),
                    "swap the two, or remove one",
                );
            }
            _ => {}
        }
    }

    /// Resolves a name that may be a group's or a body's.
    ///
    /// * `prefers_body`: whether the body is meant where a group and a body have the same name.
    fn resolve_among(&mut self, path: &str, name: &str, prefers_body: bool) -> Among {
        let [is_group, is_body] = [&self.names.groups, &self.names.bodies]
            .map(|names| names.iter().any(|known| known == name));
        match (is_group, is_body) {
            (false, true) => Among::Body(self.body_id(path, name)),
            (true, false) => Among::Group(self.group_id(path, name)),
            _ if prefers_body => Among::Body(self.body_id(path, name)),
            _ => Among::Group(self.group_id(path, name)),
        }
    }
}
