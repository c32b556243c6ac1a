//! Resolves the conditions on a body's seats: seats elsewhere, deputies and inactive members.

use super::Resolver;
use super::routes::Participants;
use crate::scenario::file::BodyFile;
use crate::scenario::{Body, Eligibility, Group, Inactivity, Incompatibility, TermLimit};
use folkmoot_base::rules::weight::Basis;
use folkmoot_base::units::{BodyId, Ticks};
use folkmoot_base::written::Length;

impl Resolver<'_, '_> {
    /// Resolves and checks the conditions for holding a seat in the body `id`: required and
    /// incompatible seats, term limits, deputies and inactivity.
    pub(super) fn resolve_eligibility(
        &mut self,
        id: BodyId,
        written: &BodyFile,
        bodies: &[Body],
        groups: &[Group],
    ) -> Eligibility {
        let among: Vec<BodyId> = written
            .among
            .iter()
            .filter_map(|name| self.resolve_qualifying_body(id, name, bodies))
            .collect();
        let max_seats =
            among.iter().map(|other| bodies[other.idx()].seats(groups)).reduce(u32::saturating_add);
        let path = format!("bodies.{}", bodies[id.idx()].name);
        let bars_for = written.removal.as_ref().and_then(|removal| removal.bars_for);

        Eligibility {
            term_limit: self.resolve_limit_across_offices(
                &path,
                written,
                among.iter().any(|it| bodies[it.idx()].elected.is_some()),
            ),
            removal_bars_for: bars_for
                .map(|time| self.positive_ticks(&format!("{path}.removal.bars_for"), time)),
            max_seats,
            among,
            incompatible: written
                .incompatible
                .as_ref()
                .map(|limit| self.resolve_incompatibility(id, limit, bodies)),
            deputy: written.deputy.as_ref().and_then(|name| self.resolve_deputy(id, name, bodies)),
            inactive: written
                .inactive
                .inspect(|inactive| self.check_inactivity(&bodies[id.idx()], inactive)),
        }
    }

    fn resolve_limit_across_offices(
        &mut self,
        path: &str,
        written: &BodyFile,
        has_offices: bool,
    ) -> Option<TermLimit> {
        let returns_after =
            self.resolve_term_limit_wait(path, written.terms, written.returns_after);
        let terms = written.terms?;
        let path = format!("{path}.terms");
        if written.elected.is_some() {
            let message = "expected `terms` inside `elected` for a body with elections of its own, found it beside";
            self.error_hint(&path, message, format!("write `elected.terms = {terms}`"));
        } else if self.is_fully_parsed && !has_offices {
            let message = "expected an elected body in `among` beside `terms`, found none";
            self.error_hint(&path, message, "name the offices whose terms count, as in `among = [\"president\", \"treasurer\"]`");
        }
        Some(TermLimit { terms, returns_after })
    }

    /// Checks a term limit's `terms` and `returns_after` (given as `wait`), and returns that wait
    /// in ticks; `None` if it is not set.
    pub(super) fn resolve_term_limit_wait(
        &mut self,
        path: &str,
        terms: Option<u32>,
        wait: Option<Length>,
    ) -> Option<Ticks> {
        self.check_positive(
            &format!("{path}.terms"),
            "term",
            terms,
            "omit `terms` for no term limit",
        );
        let wait = wait?;
        let path = format!("{path}.returns_after");
        if terms.is_none() && self.is_fully_parsed {
            self.error_hint(
                &path,
                "expected `terms` beside `returns_after`, found none",
                "add a term limit, as in `terms = 2`",
            );
        }
        Some(self.positive_ticks(&path, wait))
    }

    /// Warns of offices that stay empty and special meetings that cannot be called.
    pub(super) fn check_bylaws_can_be_met(&mut self, seats: &Participants) {
        if !self.is_fully_parsed {
            return;
        }

        let too_few = |body: &Body, needed: u32| {
            let is_joined = |group: &&Group| {
                self.shared.applications.iter().any(|(name, _)| *name == group.name)
            };
            let can_grow = seats.can_grow(body) || seats.groups_of(body).iter().any(is_joined);
            Some(body.seats(seats.groups)).filter(|there| (1..needed).contains(there) && !can_grow)
        };

        let mut warnings = Vec::new();
        for (at, body) in seats.bodies.iter().enumerate() {
            let name = &body.name;
            if let Some(elected) =
                body.elected.filter(|elected| matches!(elected.weight, None | Some(Basis::PerSeat)))
                && let (Some(needed), Some(electors)) =
                    (elected.nomination, seats.bodies.get(elected.by.idx()))
                && let Some(there) = too_few(electors, needed)
            {
                let message = format!(
                    "nobody is elected to `{name}`: a candidate needs {needed} supporters among {there} electors"
                );
                warnings.push((
                    format!("bodies.{name}.elected.nomination"),
                    message,
                    format!("ask for at most {there}"),
                ));
            }

            if let Some(needed) =
                body.meets.as_ref().and_then(|meets| meets.convening.special.as_ref()?.members)
                && let Some(there) = too_few(body, needed)
            {
                let table = if at < self.file.bodies.0.len() { "bodies" } else { "cells" };
                let message =
                    format!("{needed} members can never call a meeting: `{name}` has {there}");
                warnings.push((
                    format!("{table}.{name}.meets.special.members"),
                    message,
                    format!("ask for at most {there}"),
                ));
            }

            let Some(limit) =
                body.eligibility.incompatible.as_ref().filter(|limit| limit.seats_at_most == 1)
            else {
                continue;
            };
            for office in limit.with.iter().map(|id| &seats.bodies[id.idx()]) {
                let among = &office.eligibility.among;
                if !among.is_empty() && among.iter().all(|other| limit.with.contains(other)) {
                    let message = format!(
                        "`{}` stays empty: its `among` requires a second seat, and this rule forbids it",
                        office.name
                    );
                    let hint = "raise `seats_at_most`, or remove one of the two rules".to_owned();
                    warnings.push((format!("bodies.{name}.incompatible"), message, hint));
                }
            }
        }

        warnings.into_iter().for_each(|(path, message, hint)| self.warn(&path, message, hint));
    }

    /// Returns the id of the body called `name`. Reports an error and returns `None` if the name is
    /// unknown, or is that of the body `own`.
    fn other_body_id(
        &mut self,
        path: &str,
        name: &str,
        own: BodyId,
        bodies: &[Body],
    ) -> Option<BodyId> {
        let id = self.body_id(path, name);
        bodies.get(id.idx()).filter(|body| body.name == name)?;
        if id == own {
            self.error_hint(
                path,
                format!("expected another body, found `{name}` itself"),
                "name another body",
            );
        }
        (id != own).then_some(id)
    }

    fn resolve_qualifying_body(
        &mut self,
        id: BodyId,
        name: &str,
        bodies: &[Body],
    ) -> Option<BodyId> {
        let own = &bodies[id.idx()].name;
        let path = format!("bodies.{own}.among");
        let other = self.other_body_id(&path, name, id, bodies)?;

        // Elections are held in the order of the file, and no two bodies can wait for each other.
        if other > id {
            let message =
                format!("expected a body that is declared before `{own}`, found `{name}`");
            self.error_hint(
                &path,
                message,
                format!("declare `[bodies.{name}]` above `[bodies.{own}]`"),
            );
            return None;
        }

        let seated = &bodies[id.idx()].groups_in_any_version;
        if self.is_fully_parsed
            && !bodies[other.idx()].groups_in_any_version.iter().any(|group| seated.contains(group))
        {
            let message =
                format!("expected a group with seats in both `{name}` and `{own}`, found none");
            self.error_hint(
                &path,
                message,
                format!("add `\"{own}\"` to the `seats` of the groups that sit in `{name}`"),
            );
        }
        Some(other)
    }

    fn resolve_incompatibility(
        &mut self,
        id: BodyId,
        limit: &Incompatibility<String>,
        bodies: &[Body],
    ) -> Incompatibility {
        let path = format!("bodies.{}.incompatible", bodies[id.idx()].name);
        let others = format!("{path}.with");
        let most = format!("{path}.seats_at_most");
        let errors = self.problems.len();

        let mut with: Vec<_> = limit
            .with
            .iter()
            .filter_map(|name| self.other_body_id(&others, name, id, bodies))
            .collect();
        with.push(id);
        with.sort_unstable();
        with.dedup();

        for Body { name, .. } in
            with.iter().map(|id| &bodies[id.idx()]).filter(|body| body.elected.is_none())
        {
            let hint =
                format!("give `{name}` `elected`, or keep the groups' `seats` apart instead");
            self.error_hint(
                &path,
                format!("expected elected bodies, found `{name}`, which has no elections"),
                hint,
            );
        }

        self.check_positive(&most, "seat", Some(limit.seats_at_most), "");
        if self.is_fully_parsed
            && self.problems.len() == errors
            && limit.seats_at_most as usize >= with.len()
        {
            let message = format!(
                "expected fewer seats than the {} bodies have for one member, found {}",
                with.len(),
                limit.seats_at_most
            );
            self.error_hint(&path, message, "name more bodies in `with`, or lower `seats_at_most`");
        }

        let Incompatibility { seats_at_most, cooling_off, after_leaving, .. } = *limit;
        for (key, time) in [("for", cooling_off), ("after_leaving", after_leaving)] {
            time.into_iter()
                .for_each(|time| _ = self.positive_ticks(&format!("{path}.{key}"), time));
        }
        Incompatibility { with, seats_at_most, cooling_off, after_leaving }
    }

    fn resolve_deputy(&mut self, id: BodyId, name: &str, bodies: &[Body]) -> Option<BodyId> {
        let Body { name: own, elected, groups_in_any_version: seated, .. } = &bodies[id.idx()];
        let path = format!("bodies.{own}.deputy");
        let deputy = self.other_body_id(&path, name, id, bodies)?;

        if elected.is_none()
            && seated
                .first()
                .is_some_and(|first| bodies[deputy.idx()].groups_in_any_version.contains(first))
        {
            let hint = format!(
                "add `elected`, or declare the group that holds `{own}` above those of `{name}`"
            );
            self.error_hint(
                &path,
                format!(
                    "expected the first seat of `{own}` to be its holder's, found that of a deputy"
                ),
                hint,
            );
        } else if self.is_fully_parsed
            && !bodies[deputy.idx()]
                .groups_in_any_version
                .iter()
                .all(|group| seated.contains(group))
        {
            let message = format!(
                "expected every group of `{name}` to have seats in `{own}`, found one without"
            );
            self.error_hint(
                &path,
                message,
                format!("add `\"{own}\"` to the `seats` of the groups that sit in `{name}`"),
            );
        }

        Some(deputy)
    }

    fn check_inactivity(&mut self, body: &Body, inactive: &Inactivity) {
        let path = format!("bodies.{}.inactive", body.name);
        inactive
            .after
            .into_iter()
            .for_each(|after| _ = self.positive_ticks(&format!("{path}.after"), after));
        if let Some(overdue) = inactive.in_arrears {
            self.durations.ticks(&format!("{path}.in_arrears"), overdue);
            self.check_arrears_can_occur(&format!("{path}.in_arrears"), body);
        }

        if !inactive.covers_absence() && inactive.in_arrears.is_none() {
            self.error_hint(
                &path,
                "expected `after`, `asks` or `in_arrears`, found none of them",
                "write `inactive = { after = \"1 year\" }`",
            );
        } else if body.elected.is_some() || body.drawn.is_some() {
            let message = format!(
                "expected a body in which all members sit, found `{}`, which is elected or drawn",
                body.name
            );
            self.error_hint(
                &path,
                message,
                "put `inactive` on the body that its members come from, and name that in `among`",
            );
        } else if inactive.covers_absence() && body.meets.is_none() && inactive.returns.is_none() {
            let message = format!(
                "an inactive member never returns: `{}` holds no meeting to attend",
                body.name
            );
            self.warn(
                &path,
                message,
                "add `returns = \"1 per year\"`, unless the vote is lost for good",
            );
        }
    }
}
