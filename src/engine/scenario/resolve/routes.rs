//! Resolves kinds of decision and their routes: bodies, transitions, and checks for unworkable
//! routes.

use super::Resolver;
use crate::scenario::file::route::{AtFile, RecusalsFile, RecuseFile};
use crate::scenario::file::{NextFile, StageFile};
use crate::scenario::{Body, BodyKind, Group, Kind, error_messages};
use folkmoot_base::random::Distribution;
use folkmoot_base::rules::meeting_quorum::MeetingQuorum;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::{Asks, Enough, Executive, Guard, Mechanism, Next, Route, Stage};
use folkmoot_base::text;
use folkmoot_base::units::{GroupId, StageId};
use folkmoot_scenario_file::file::preparation::{MAX_MEAN_DAYS, Preparation};

/// Bodies and groups, for checks that count seats.
pub(super) struct Participants<'a> {
    pub bodies: &'a [Body],
    pub groups: &'a [Group],
}

impl<'a> Participants<'a> {
    /// Returns the bodies that a decider stands for: all cells for `own_cell`.
    pub(crate) fn deciding(&self, decider: Decider) -> impl Iterator<Item = &'a Body> {
        let decides = move |(at, body): &(usize, &Body)| match decider {
            Decider::Body(id) => *at == id.idx(),
            Decider::OwnCell => body.kind == BodyKind::Cell,
            Decider::Nobody => false,
        };
        self.bodies.iter().enumerate().filter(decides).map(|(_, body)| body)
    }

    /// Returns the groups with seats in a body.
    pub(crate) fn groups_of(&self, body: &Body) -> Vec<&'a Group> {
        body.groups.iter().filter_map(|id| self.groups.get(id.idx())).collect()
    }

    /// Returns the number of seats of the decider; `None` without a body, if the body can grow, or
    /// if it has groups and all are empty. For `own_cell`, returns the size of the smallest cell
    /// that has members and cannot grow.
    pub(crate) fn of(&self, decider: Decider) -> Option<u32> {
        let count = |body: &Body| {
            Some(body.members(self.groups)).filter(|seats: &u32| {
                !self.can_grow(body) && (*seats > 0 || body.groups.is_empty())
            })
        };
        match decider {
            Decider::Body(id) => self
                .bodies
                .get(id.idx())
                .and_then(|body| count(body).map(|_| body.seats(self.groups))),
            Decider::OwnCell => self
                .bodies
                .iter()
                .filter(|body| body.kind == BodyKind::Cell)
                .filter_map(count)
                .min(),
            Decider::Nobody => None,
        }
    }

    /// Returns whether a body can gain members: one of its groups has a `joins` rate or starts
    /// empty and expects newcomers, or the body has groups only in other versions of the rules.
    /// Members whom a change or a proposal adds to a non-empty group are not considered.
    pub(crate) fn can_grow(&self, body: &Body) -> bool {
        let grows = |group: &&Group| {
            group.membership.joins.is_some() || group.count == 0 && group.membership.spare_rows > 0
        };
        body.groups.is_empty() && !body.groups_in_any_version.is_empty()
            || self.groups_of(body).iter().any(grows)
    }

    fn holds_meetings(&self, decider: Decider) -> bool {
        match decider {
            Decider::Body(id) => self.bodies.get(id.idx()).is_none_or(|body| body.meets.is_some()),
            Decider::OwnCell => self
                .bodies
                .iter()
                .filter(|body| body.kind == BodyKind::Cell)
                .all(|body| body.meets.is_some()),
            Decider::Nobody => false,
        }
    }
}

impl Resolver<'_, '_> {
    /// Resolves and checks the kinds of decision and their routes, in file order.
    pub(super) fn resolve_decision_kinds(
        &mut self,
        bodies: &[Body],
        groups: &[Group],
    ) -> Vec<Kind> {
        let file = self.file;
        let seats = Participants { bodies, groups };
        self.check_panel_sizes(&seats);
        self.check_electors_have_weight(&seats);
        self.check_body_rounding(&seats);
        self.check_bylaws_can_be_met(&seats);

        let mut kinds = Vec::new();
        for (name, kind) in &file.decisions.0 {
            let path = format!("decisions.{name}.route");
            let stages = kind.route.iter().enumerate();
            let mut route: Route = stages
                .map(|(i, stage)| self.stage(&format!("{path}.{i}"), stage, &kind.route, &seats))
                .collect();

            self.check_stage_names(&path, &kind.route);
            self.resolve_referrals(name, &mut route);
            self.check_stages_reachable(&path, &route);
            self.check_route_terminates(&path, &route);
            self.check_optional_stages(&path, &route);
            self.check_same_meetings(&path, &kind.route, &route, bodies);
            kind.urgent.iter().for_each(|urgent| self.mark_urgent_skips(name, urgent, &mut route));

            let admission = self.resolve_admission(&format!("decisions.{name}"), kind);
            kinds.push(Kind {
                name: name.clone(),
                route,
                admission,
                moves_money: kind.moves_money != Some(false),
                pays_out: kind.moves_money.unwrap_or_else(|| self.is_used_to_pay(name)),
                rights: self.resolve_stated_rights(name, kind),
                limit: self.resolve_limit(&format!("decisions.{name}.limit"), kind.limit.as_ref()),
                largest_usual_cost: None,
                uses_reserve: kind.uses_reserve,
                preparation: self.resolve_preparation(name, kind.preparation),
                paid_from: self.resolve_account(
                    &format!("decisions.{name}.paid_from"),
                    kind.paid_from.as_ref(),
                ),
                urgent_share: kind.urgent.as_ref().map(|urgent| urgent.share),
                instalments: self.resolve_instalments(
                    &format!("decisions.{name}.instalments"),
                    kind.instalments.as_ref(),
                    bodies,
                ),
                windows: kind.windows.as_ref().map(|windows| {
                    self.resolve_windows(&format!("decisions.{name}.windows"), windows)
                }),
            });
        }
        kinds
    }

    fn resolve_preparation(&mut self, kind: &str, preparation: Preparation) -> Distribution {
        let days = preparation.in_days();
        if days.moments().0 > MAX_MEAN_DAYS {
            self.error_hint(
                &format!("decisions.{kind}.preparation"),
                "expected a mean of at most ten years, found a longer one",
                "shorten the time, or lower `sigma`; `folkmoot fit` takes both from a table",
            );
        }
        days
    }

    fn stage(
        &mut self,
        path: &str,
        stage: &StageFile,
        route: &[StageFile],
        seats: &Participants,
    ) -> Stage {
        let mut mechanism = self
            .resolve_mechanism(path, stage)
            .unwrap_or_else(|| Mechanism::Executive(Executive::default()));
        let decider = self.resolve_decider(path, stage, &mechanism);
        let judge =
            self.resolve_judge(&format!("{path}.{}.judged_by", mechanism.key()), stage.judged_by());
        self.resolve_weight(path, &mut mechanism, decider, seats);
        let guard = self.resolve_stage_guard(path, stage);

        self.check_single_decider(path, &mechanism, decider, seats);
        if self.is_fully_parsed {
            self.check_enough_voters(path, &mechanism, decider, seats);
            self.check_stage_rounding(path, &mechanism, decider, seats);
            if let Some((quorum, n_seats)) =
                stage.meeting_quorum.and_then(MeetingQuorum::plain_share).zip(seats.of(decider))
            {
                self.check_rounded_share(
                    &format!("{path}.meeting_quorum"),
                    quorum,
                    Enough::AtLeast,
                    n_seats,
                );
            }
            self.check_meeting_required(path, stage, &mechanism, seats.holds_meetings(decider));
        }

        if stage.judging.is_some() && !matches!(mechanism.asks(), Asks::Objection | Asks::Consent) {
            self.error_hint(
                &format!("{path}.judging"),
                "only objections of an `optimistic` or `consent` stage are judged",
                "remove `judging`",
            );
        }
        if stage.at == Some(AtFile::Meeting)
            && stage.vote.as_ref().is_some_and(|vote| vote.confirm.is_some())
        {
            let message =
                "a meeting settles a vote at once, so it cannot have a confirmation period";
            self.error_hint(&format!("{path}.at"), message, "remove `at`, or remove `confirm`");
        }
        let any_number = "omit `at_a_time` for no limit";
        self.check_positive(&format!("{path}.at_a_time"), "at a time", stage.at_a_time, any_number);

        let recusals = stage.recuse.as_ref().map_or(&[][..], RecusalsFile::as_slice);
        Stage {
            name: text::name(stage.name.as_deref().unwrap_or_default()),
            guard,
            decider,
            at_meeting: stage.at == Some(AtFile::Meeting),
            recuses_proposer: recusals
                .iter()
                .any(|recusal| !matches!(recusal, RecuseFile::Group(_))),
            recuses_beneficiaries: recusals.contains(&RecuseFile::Beneficiaries),
            recused_groups: self.resolve_recused_groups(
                &format!("{path}.recuse"),
                recusals,
                decider,
                seats,
            ),
            chair: stage.vote.as_ref().and_then(|vote| {
                self.resolve_chair(path, vote.casting_vote.as_deref()?, decider, seats)
            }),
            chair_office: stage
                .vote
                .as_ref()
                .and_then(|vote| self.chair_office(vote.casting_vote.as_deref()?)),
            optional: stage.optional,
            meeting_quorum: stage.meeting_quorum.map(|quorum| quorum.share),
            quorum_terms: stage.meeting_quorum.map(|quorum| quorum.terms).unwrap_or_default(),
            is_at_same_meeting: stage.same_meeting == Some(true),
            is_skipped_if_urgent: false,
            beyond: None,
            at_a_time: stage.at_a_time,
            one_per: stage
                .one_per
                .map(|length| self.positive_ticks(&format!("{path}.one_per"), length)),
            lapses_after: stage
                .lapses_after
                .map(|length| self.positive_ticks(&format!("{path}.lapses_after"), length)),
            judging: stage
                .judging
                .map(|length| self.durations.ticks(&format!("{path}.judging"), length)),
            on_pass: self.resolve_transition(&format!("{path}.on_pass"), &stage.on_pass, route),
            on_block: self.resolve_transition(&format!("{path}.on_block"), &stage.on_block, route),
            on_lapse: self.resolve_transition(&format!("{path}.on_lapse"), &stage.on_lapse, route),
            mechanism,
            judge,
        }
    }

    fn resolve_recused_groups(
        &mut self,
        path: &str,
        recusals: &[RecuseFile],
        decider: Decider,
        seats: &Participants,
    ) -> Vec<GroupId> {
        let mut groups = Vec::new();
        for recusal in recusals {
            let RecuseFile::Group(name) = recusal else { continue };
            let n_problems = self.problems.len();
            let id = self.group_id(path, name);
            let is_seated =
                seats.deciding(decider).any(|body| body.groups_in_any_version.contains(&id));
            if self.is_fully_parsed && self.problems.len() == n_problems && !is_seated {
                let message = format!(
                    "`recuse` can never apply: `{name}` has no seats in the body that decides here"
                );
                self.warn(path, message, "name a group that sits in it, or remove `recuse`");
            }
            groups.push(id);
        }
        groups
    }

    fn resolve_decider(&mut self, path: &str, stage: &StageFile, mechanism: &Mechanism) -> Decider {
        match stage.decider() {
            None => Decider::Nobody,
            Some("own_cell") => Decider::OwnCell,
            Some(body) => {
                let path = format!("{path}.{}.{}body", mechanism.key(), mechanism.names_body_in());
                Decider::Body(self.body_id(&path, body))
            }
        }
    }

    fn resolve_stage_guard(&mut self, path: &str, stage: &StageFile) -> Guard {
        let cost_above = stage.when.cost_above;
        let cost_at_most = stage.when.cost_at_most;
        if let (Some(above), Some(at_most)) = (cost_above, cost_at_most)
            && above >= at_most
        {
            let message =
                format!("no cost is above {} and at most {}", above.major(), at_most.major());
            self.error_hint(
                &format!("{path}.when"),
                message,
                "the stage would never apply: swap the two, or remove one",
            );
        }
        Guard { cost_above, cost_at_most, only_escalated: stage.only.is_some() }
    }

    fn resolve_transition(&mut self, path: &str, next: &NextFile, route: &[StageFile]) -> Next {
        match next {
            NextFile::Continue => Next::Continue,
            NextFile::Reject => Next::Reject,
            NextFile::Accept => Next::Accept,
            NextFile::Revise { at_most, takes, last } => {
                self.check_positive(
                    &format!("{path}.revise.at_most"),
                    "revision",
                    Some((*at_most).into()),
                    "",
                );
                let takes = self.durations.ticks(&format!("{path}.revise.takes"), *takes);
                let last = last.map_or(takes, |last| {
                    self.durations.ticks(&format!("{path}.revise.last"), last)
                });
                Next::Revise { at_most: *at_most, takes, last }
            }
            NextFile::Escalate(target) => {
                let names: Vec<&str> =
                    route.iter().filter_map(|stage| stage.name.as_deref()).collect();
                let found = names
                    .iter()
                    .position(|name| name == target)
                    .and_then(|idx| u8::try_from(idx).ok());

                if found.is_none() {
                    let hint = error_messages::nearest_or_all(target, &names).unwrap_or_default();
                    self.error_hint(
                        &format!("{path}.escalate"),
                        format!("there is no stage `{target}` in this route"),
                        hint,
                    );
                }
                // Leads out of the route, so that a slip in a name is not also blamed for going
                // round.
                found.map_or(Next::Reject, |idx| Next::Escalate(StageId(idx)))
            }
        }
    }

    /// Reports the requirements of a stage's rule that its seats and votes can never meet.
    fn check_enough_voters(
        &mut self,
        path: &str,
        mechanism: &Mechanism,
        decider: Decider,
        seats: &Participants,
    ) {
        let path = format!("{path}.{}", mechanism.key());
        let electors = self.stage_electorate(mechanism, decider, seats);
        if electors.seats == Some(0) {
            let hint = "give a group `seats` in it";
            self.error_hint(
                &format!("{path}.body"),
                "this body has no seats, so it can never decide",
                hint,
            );
        } else {
            self.report_defects(
                mechanism.check(&electors).into_iter().map(|defect| defect.within(&path)),
            );
        }
    }

    /// Reports a rule by which one member decides, if its body is a drawn panel of several.
    fn check_single_decider(
        &mut self,
        path: &str,
        mechanism: &Mechanism,
        decider: Decider,
        seats: &Participants,
    ) {
        let Decider::Body(id) = decider else { return };
        let drawn = seats.bodies.get(id.idx()).and_then(|body| body.drawn);
        if mechanism.is_alone() && drawn.is_some_and(|seats| seats > 1) {
            let hint = "draw one: `drawn = { seats = 1 }`";
            self.error_hint(
                &format!("{path}.{}.body", mechanism.key()),
                "one member decides here, and the panel has more",
                hint,
            );
        }
    }

    fn check_meeting_required(
        &mut self,
        path: &str,
        stage: &StageFile,
        mechanism: &Mechanism,
        meets: bool,
    ) {
        let body = stage.decider().unwrap_or("nobody");
        let has_no_end = mechanism.needs_meeting();

        if stage.meeting_quorum.is_some() && stage.at != Some(AtFile::Meeting) {
            let message = "expected a stage that is decided at a meeting, found one that is decided on any day";
            self.error_hint(
                &format!("{path}.meeting_quorum"),
                message,
                "write `at = \"meeting\"`, or remove `meeting_quorum`",
            );
        }

        if has_no_end && !meets {
            let message =
                format!("expected a `period`, or a body that meets, found neither for `{body}`");
            self.error_hint(
                &format!("{path}.vote"),
                message,
                format!("add `period = \"7 days\"`, or `meets` to `{body}`"),
            );
        } else if has_no_end && stage.at == Some(AtFile::AnyDay) {
            let hint = "add `period = \"7 days\"` to the vote, or remove `at`";
            self.error_hint(
                &format!("{path}.at"),
                "a vote without a `period` can only end at a meeting",
                hint,
            );
        } else if stage.at == Some(AtFile::Meeting) && !meets {
            self.error_hint(
                &format!("{path}.at"),
                format!("`{body}` does not meet"),
                "remove `at`, or specify when the body `meets`",
            );
        }
    }
}
