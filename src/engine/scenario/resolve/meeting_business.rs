//! Resolves what depends on both a body's meetings and the stages that they decide: proxies,
//! quorums by weight, and stages that one meeting takes up in a row.

use super::Resolver;
use super::weight::may_have_weight;
use crate::scenario::file::meetings::{MeetsFile, ProxiesFile};
use crate::scenario::file::route::StageFile;
use crate::scenario::{Body, BodyKind, Group, Kind, Proxies, Schedule};
use folkmoot_base::rules::meeting_quorum::{MeetingQuorum, QuorumWeight};
use folkmoot_base::rules::route::{self, Decider, Step};
use folkmoot_base::rules::{Ending, Mechanism, Route, Stage};
use folkmoot_base::units::{BodyId, KindId, Money, StageId};

impl<'a> Resolver<'a, '_> {
    pub(super) fn resolve_meeting_business(
        &mut self,
        bodies: &mut [Body],
        kinds: &[Kind],
        groups: &[Group],
    ) {
        for (at, body) in bodies.iter_mut().enumerate() {
            let Some((path, written)) = self.written_meetings(at) else { continue };
            let business = business_of(BodyId::at(at), body, kinds);
            let members: Vec<_> =
                body.groups_in_any_version.iter().filter_map(|id| groups.get(id.idx())).collect();
            let Some(meets) = &mut body.meets else { continue };

            let of_stages = business.iter().filter_map(|(_, stage)| stage.own_quorum());
            let mut quorums: Vec<_> = meets.first_quorum().into_iter().chain(of_stages).collect();
            quorums.extend(meets.second_quorum());
            quorums.retain(|quorum| !quorum.is_nominal());

            meets.convening.is_quorum_weighted = quorums.iter().any(|it| it.terms.weight.is_some());
            meets.convening.proxies = proxies(&business, kinds, &members, written.proxies);

            if self.is_fully_parsed {
                self.check_quorum_weights(&path, &quorums, &members);
                self.check_proxies(
                    &path,
                    written,
                    meets.convening.proxies.is_some(),
                    !quorums.is_empty(),
                );
            }
        }
    }

    /// Returns the key path and the parsed `meets` table of the body or cell with the body index
    /// `at`; `None` if it does not meet.
    fn written_meetings(&self, at: usize) -> Option<(String, &'a MeetsFile)> {
        let bodies = self.file.bodies.0.iter().map(|(name, body)| ("bodies", name, &body.meets));
        let cells = self.file.cells.0.iter().map(|(name, cell)| ("cells", name, &cell.meets));
        let (table, name, meets) = bodies.chain(cells).nth(at)?;
        Some((format!("{table}.{name}.meets"), meets.as_ref()?))
    }

    fn check_quorum_weights(&mut self, path: &str, quorums: &[MeetingQuorum], members: &[&Group]) {
        for (weight, key) in
            [(QuorumWeight::Tokens, "tokens"), (QuorumWeight::Contribution, "pledge")]
        {
            let holds = |group: &&Group| {
                may_have_weight(group, weight.measure())
                    || weight == QuorumWeight::Contribution && group.in_kind > Money(0)
            };
            if quorums.iter().any(|it| it.terms.weight == Some(weight))
                && !members.iter().any(holds)
            {
                let message =
                    format!("expected members with `{key}` for a quorum by weight, found none");
                self.error_hint(
                    path,
                    message,
                    format!("give their groups `{key}`, or remove `weight` from the quorum"),
                );
            }
        }
    }

    fn check_proxies(
        &mut self,
        path: &str,
        written: &MeetsFile,
        has_proxies: bool,
        has_quorum: bool,
    ) {
        let key = format!("{path}.proxies");
        match written.proxies {
            None if has_proxies && has_quorum => self.warn(
                path,
                "proxies do not count towards the quorum of these meetings: only those who come are present",
                "if members may be present by proxy, add `proxies = \"count\"`; if not, `proxies = \"do_not_count\"`",
            ),
            Some(ProxiesFile::Count) if !has_proxies => self.warn(
                &key,
                "this key has no effect: no member has a proxy at these meetings",
                "give a group `trusts`, and a vote at these meetings `delegation = { hops = 1 }`",
            ),
            Some(ProxiesFile::Count) if !has_quorum => {
                self.warn(&key, "this key has no effect: these meetings have no quorum", "add a `quorum`")
            }
            Some(_) | None => {}
        }
    }

    /// Checks each stage's `same_meeting`. Warns of a vote that leaves the key unset, and so waits
    /// for the next meeting although it could be held with the vote before it.
    pub(super) fn check_same_meetings(
        &mut self,
        path: &str,
        written: &[StageFile],
        route: &Route,
        bodies: &[Body],
    ) {
        if !self.is_fully_parsed {
            return;
        }

        for (at, stage) in route.iter().enumerate() {
            let path = format!("{path}.{at}");
            let earlier = meeting_stages_before(route, StageId::at(at));

            if stage.is_at_same_meeting {
                self.check_can_follow_at_once(
                    &format!("{path}.same_meeting"),
                    stage,
                    !earlier.is_empty(),
                );
            }

            let could_follow = |before: &&&Stage| meet_together(bodies, before, stage);
            if written[at].same_meeting.is_none()
                && stage.at_meeting
                && stage.at_a_time.is_none()
                && stage.one_per.is_none()
                && let Some(before) = earlier.iter().find(could_follow)
            {
                let message = format!(
                    "`{}` waits for the next meeting after the one that ends `{}`",
                    stage.name, before.name
                );
                let hint = "for one meeting, as with a double majority, add `same_meeting = true` to this step; \
                            for two readings, `same_meeting = false`";
                self.warn(&path, message, hint);
            }
        }
    }

    fn check_can_follow_at_once(&mut self, path: &str, stage: &Stage, follows_meeting: bool) {
        if !stage.at_meeting {
            let message = "expected a stage that is decided at a meeting, found one that is decided on any day";
            self.error_hint(path, message, "write `at = \"meeting\"`, or remove `same_meeting`");
        } else if stage.at_a_time.is_some() || stage.one_per.is_some() {
            let message = "expected a stage without a queue, found `at_a_time` or `one_per`";
            self.error_hint(
                path,
                message,
                "move the queue to the stage before, or remove `same_meeting`",
            );
        } else if !follows_meeting {
            let message = "this key has no effect: no step at a meeting leads to this one";
            self.warn(path, message, "write it in the later of the two steps");
        }
    }
}

/// Returns the stages that a body decides at its meetings.
fn business_of<'k>(id: BodyId, body: &Body, kinds: &'k [Kind]) -> Vec<(KindId, &'k Stage)> {
    let decides = |stage: &Stage| match stage.decider {
        Decider::Body(decider) => decider == id,
        Decider::OwnCell => body.kind == BodyKind::Cell,
        Decider::Nobody => false,
    };

    let mut business = Vec::new();
    for (at, kind) in kinds.iter().enumerate() {
        let own = kind.route.iter().filter(|stage| stage.at_meeting && decides(stage));
        business.extend(own.map(|stage| (KindId::at(at), stage)));
    }
    business
}

fn proxies(
    business: &[(KindId, &Stage)],
    kinds: &[Kind],
    members: &[&Group],
    written: Option<ProxiesFile>,
) -> Option<Proxies> {
    business.iter().find_map(|(kind, stage)| {
        let hops = stage.mechanism.delegation()?.hops;
        let name = &kinds[kind.idx()].name;
        let mut trusts = members.iter().flat_map(|group| &group.trusts);
        let is_delegated = trusts.any(|trust| trust.kinds.is_empty() || trust.kinds.contains(name));
        is_delegated.then_some(Proxies {
            kind: *kind,
            hops,
            count_for_quorum: written == Some(ProxiesFile::Count),
        })
    })
}

/// Returns the stages that are decided at a meeting, and from which a proposal can go straight to
/// the stage `later`.
fn meeting_stages_before(route: &Route, later: StageId) -> Vec<&Stage> {
    let bounds = route.iter().flat_map(|stage| [stage.guard.cost_above, stage.guard.cost_at_most]);
    let costs: Vec<Money> = bounds.flatten().chain([Money(u64::MAX)]).collect();

    let leads_there = |at: usize, cost: Money| {
        let steps =
            Ending::ALL.map(|ending| route::advance(route, StageId::at(at), ending, cost, 0));
        let is_entered = route[at].guard.only_escalated || route[at].guard.holds(cost);
        is_entered
            && (steps.contains(&Step::Enter(later)) || steps.contains(&Step::Escalate(later)))
    };
    let is_before = |at: &usize| {
        route[*at].beyond == Some(later) || costs.iter().any(|cost| leads_there(*at, *cost))
    };
    (0..route.len())
        .filter(|at| route[*at].at_meeting)
        .filter(is_before)
        .map(|at| &route[at])
        .collect()
}

/// Returns whether both stages are votes, held by one body or by two that meet on the same calendar
/// dates.
fn meet_together(bodies: &[Body], one: &Stage, other: &Stage) -> bool {
    let dates = |stage: &Stage| {
        let Decider::Body(body) = stage.decider else { return None };
        let schedule = &bodies.get(body.idx())?.meets.as_ref()?.convening.schedule;
        matches!(schedule, Schedule::Calendar(_)).then_some(schedule)
    };

    let are_votes = [one, other].iter().all(|stage| matches!(stage.mechanism, Mechanism::Vote(_)));
    are_votes
        && (one.decider == other.decider || dates(one).is_some() && dates(one) == dates(other))
}
