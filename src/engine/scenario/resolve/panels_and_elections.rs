//! Resolves drawn panels and offices: elected and ex officio seats, and the chair.

use super::Resolver;
use super::routes::Participants;
use super::weight::may_have_weight;
use crate::scenario::ProposedFile;
use crate::scenario::file::{BodyFile, DrawnFile, Length};
use folkmoot_base::rules::election::{Election, Recall};
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::weight::Measure;
use folkmoot_base::rules::{Defect, Flaw};
use folkmoot_base::units::{BodyId, GroupId};

impl Resolver<'_, '_> {
    /// Warns of a panel that has more seats than there are members to draw from, unless the body is
    /// empty or can grow.
    pub(super) fn check_panel_sizes(&mut self, seats: &Participants) {
        for body in seats.bodies {
            let there = body.members(seats.groups);
            if let Some(drawn) = body.drawn.filter(|drawn| {
                self.is_fully_parsed && *drawn > there && there > 0 && !seats.can_grow(body)
            }) {
                let message = format!(
                    "{drawn} seats are drawn from {there} members: all of them sit, and no more"
                );
                self.warn(
                    &format!("bodies.{}.drawn.seats", body.name),
                    message,
                    format!("draw at most {there}"),
                );
            }
        }
    }

    /// Warns of an election in which no elector has any weight, so that no seat is filled.
    pub(super) fn check_electors_have_weight(&mut self, seats: &Participants) {
        let starts_with_reputation =
            self.file.reputation.as_ref().is_none_or(|reputation| reputation.start.0 > 0);
        for body in seats.bodies {
            let Some(Election { by, weight: Some(basis), .. }) = body.elected else { continue };
            let Some(electors) = seats.bodies.get(by.idx()).filter(|_| self.is_fully_parsed) else {
                continue;
            };

            let is_held = |measure: Measure| match measure {
                Measure::Seat => true,
                Measure::Reputation => starts_with_reputation,
                Measure::Tokens | Measure::Contribution => {
                    seats.groups_of(electors).iter().any(|it| may_have_weight(it, measure))
                }
            };

            if !Measure::ALL.into_iter().any(|measure| basis.reads(measure) && is_held(measure)) {
                let message = format!(
                    "nobody in `{}` has any of this weight, so nobody is elected to `{}`",
                    electors.name, body.name
                );
                let hint = "give the electors weight, or write `weight = \"per_seat\"`";
                self.report_defects([Defect::new(
                    Flaw::UnheldWeight,
                    format!("bodies.{}.elected.weight", body.name),
                    message,
                    hint,
                )]);
            }
        }
    }

    /// Checks a body's `drawn` table, and returns the number of seats on its panel.
    pub(super) fn resolve_panel_size(
        &mut self,
        body: &str,
        drawn: &DrawnFile,
        whole: &BodyFile,
    ) -> u32 {
        let path = format!("bodies.{body}.drawn");
        self.check_positive(&format!("{path}.seats"), "seat", Some(drawn.seats), "");
        if whole.elected.is_some() {
            self.error_hint(&path, "a body is drawn or elected, not both", "remove one of the two");
        }
        if whole.meets.as_ref().is_some_and(|meets| meets.quorum.is_some()) {
            let hint = "remove `quorum`: a new panel is drawn for every proposal";
            self.error_hint(
                &format!("bodies.{body}.meets.quorum"),
                "the meetings of a panel have no quorum of their own",
                hint,
            );
        }
        drawn.seats
    }

    /// Resolves and checks a body's `elected` table.
    pub(super) fn resolve_election(
        &mut self,
        body: &str,
        elected: &Election<String, Length, ProposedFile>,
    ) -> Election {
        let path = format!("bodies.{body}.elected");
        self.check_positive(&format!("{path}.seats"), "seat", Some(elected.seats), "");
        self.check_positive(
            &format!("{path}.per_group_at_most"),
            "seat",
            elected.per_group_at_most,
            "omit the key for no cap",
        );

        let recall = elected.recall.as_ref().map(|recall| {
            if recall.share.num == 0 {
                let hint = "omit `recall` if members cannot be recalled";
                self.error_hint(
                    &format!("{path}.recall.share"),
                    "expected a share above 0, found 0",
                    hint,
                );
            }
            Recall {
                share: recall.share,
                every: self.positive_ticks(&format!("{path}.recall.every"), recall.every),
            }
        });

        if let Some(classes) =
            elected.staggered.filter(|classes| !(2..=elected.seats).contains(classes))
        {
            let message = format!(
                "expected from 2 classes to as many as the {} seats, found {classes}",
                elected.seats
            );
            self.error_hint(
                &format!("{path}.staggered"),
                message,
                "omit `staggered` if all terms end together",
            );
        }

        elected.weight.into_iter().for_each(|basis| self.check_weight_basis(&path, basis));
        self.check_positive(
            &format!("{path}.nomination"),
            "vote",
            elected.nomination,
            "omit `nomination` if anybody may stand",
        );
        self.check_by_elections(&path, elected);
        self.check_electors_meet(&path, elected);

        Election {
            confirmed: elected.confirmed.as_ref().map(drop),
            at: elected.at,
            per_group_at_most: elected.per_group_at_most,
            by_election_below: elected.by_election_below,
            returns_after: self.resolve_term_limit_wait(
                &path,
                elected.terms,
                elected.returns_after,
            ),
            co_opted_by: elected
                .co_opted_by
                .as_ref()
                .map(|by| self.body_id(&format!("{path}.co_opted_by"), by)),
            nomination: elected.nomination,
            weight: elected.weight,
            staggered: elected.staggered,
            by_election: elected
                .by_election
                .map(|delay| self.positive_ticks(&format!("{path}.by_election"), delay)),
            by: self.body_id(&format!("{path}.by"), &elected.by),
            seats: elected.seats,
            term: self.positive_ticks(&format!("{path}.term"), elected.term),
            ballot: elected.ballot,
            terms: elected.terms,
            diligence: elected.diligence,
            recall,
        }
    }

    fn check_by_elections(&mut self, path: &str, elected: &Election<String, Length, ProposedFile>) {
        let keys = [
            ("co_opted_by", elected.co_opted_by.is_some()),
            ("by_election_below", elected.by_election_below.is_some()),
        ];
        for (key, _) in
            keys.into_iter().filter(|(_, is_set)| *is_set && elected.by_election.is_none())
        {
            let hint =
                "write the time that it takes to fill a vacancy, as in `by_election = \"30 days\"`";
            self.error_hint(
                &format!("{path}.{key}"),
                format!("expected a time in `by_election` beside `{key}`, found `none`"),
                hint,
            );
        }

        if elected.by_election_below.is_some_and(|share| share.num == 0) {
            let hint = "if seats stay vacant, write `by_election = \"none\"` instead";
            self.error_hint(
                &format!("{path}.by_election_below"),
                "expected a share above 0, found 0",
                hint,
            );
        }
    }

    fn check_electors_meet(
        &mut self,
        path: &str,
        Election { at, by, .. }: &Election<String, Length, ProposedFile>,
    ) {
        let bodies = self.file.bodies.0.iter().map(|(name, body)| (name, body.meets.is_some()));
        let mut all =
            bodies.chain(self.file.cells.0.iter().map(|(name, cell)| (name, cell.meets.is_some())));
        if at.is_some() && self.is_fully_parsed && all.any(|(name, meets)| name == by && !meets) {
            let message =
                format!("expected electors who hold meetings, found `{by}`, which has none");
            self.error_hint(
                &format!("{path}.at"),
                message,
                format!("give `{by}` `meets = {{ months = [\"May\"] }}`, or remove `at`"),
            );
        }
    }

    /// Returns the groups that hold their seats in an elected body without election.
    pub(super) fn resolve_ex_officio(
        &mut self,
        name: &str,
        body: &BodyFile,
        seated: &[GroupId],
    ) -> Vec<GroupId> {
        let path = format!("bodies.{name}.ex_officio");
        if body.elected.is_none() && !body.ex_officio.is_empty() {
            let message = format!(
                "expected `elected` beside `ex_officio`, found none: all members of `{name}` hold a seat"
            );
            self.error_hint(&path, message, "remove `ex_officio`, or add `elected`");
        }
        body.ex_officio
            .iter()
            .map(|group| self.seated_group_id(&path, group, name, seated))
            .collect()
    }

    /// Returns the group whose member has the casting vote. If `group` names an elected office,
    /// that is the office's first group with seats in the deciding body, if any. Reports an error
    /// and returns `None` for `own_cell` or a federation.
    pub(super) fn resolve_chair(
        &mut self,
        path: &str,
        group: &str,
        decider: Decider,
        seats: &Participants,
    ) -> Option<GroupId> {
        let path = format!("{path}.vote.casting_vote");
        let body = seats.deciding(decider).next()?;
        if decider == Decider::OwnCell || body.federation.is_some() {
            let message = "expected one body with one vote per seat for a casting vote, found `own_cell` or a federation";
            self.error_hint(&path, message, "remove `casting_vote`");
            return None;
        }

        let Some(office) =
            self.chair_office(group).and_then(|office| seats.bodies.get(office.idx()))
        else {
            return Some(self.seated_group_id(
                &path,
                group,
                &body.name,
                &body.groups_in_any_version,
            ));
        };

        let seated = office
            .groups_in_any_version
            .iter()
            .copied()
            .find(|group| body.groups_in_any_version.contains(group));
        if self.is_fully_parsed
            && (seated.is_none() || office.elected.is_none_or(|elected| elected.seats != 1))
        {
            let message = format!(
                "expected a group, or an elected office that a member of `{}` can hold, found `{group}`",
                body.name
            );
            self.error_hint(
                &path,
                message,
                format!(
                    "give `{group}` `elected` with `seats = 1`, and `among = [\"{}\"]`",
                    body.name
                ),
            );
        }
        seated
    }

    /// Returns the body that `name`, the value of a `casting_vote`, refers to; `None` if a group
    /// has that name, or no body does.
    pub(super) fn chair_office(&self, name: &str) -> Option<BodyId> {
        let is_group = self.names.groups.iter().any(|group| group == name);
        self.names.bodies.iter().position(|body| body == name).filter(|_| !is_group).map(BodyId::at)
    }

    /// Returns the id of a group, and reports an error unless the group has seats in `body`.
    fn seated_group_id(
        &mut self,
        path: &str,
        name: &str,
        body: &str,
        seated: &[GroupId],
    ) -> GroupId {
        let group = self.group_id(path, name);
        if self.is_fully_parsed
            && self.names.groups.iter().any(|known| known == name)
            && !seated.contains(&group)
        {
            let hint = format!("give it `seats = [\"{body}\"]`, or name another group");
            self.error_hint(
                path,
                format!("expected a group with seats in `{body}`, found `{name}`"),
                hint,
            );
        }
        group
    }
}
