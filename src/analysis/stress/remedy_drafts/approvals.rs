//! Drafts in which somebody else must agree. Who that is follows from the size of a body.

use super::Drafter;
use crate::amendments::Amendment;
use crate::amendments::added_stages::only_applies;
use crate::amendments::controls::large_sum;
use crate::amendments::steps::named_stage;
use crate::stress::attack_target::n_seats;
use crate::stress::lines::rings::has_recusal;
use crate::stress::rows::Row;
use folkmoot_base::format;
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::route::{Decider, Stage};
use folkmoot_base::text::count;
use folkmoot_base::units::{BodyId, GroupId, Money};
use folkmoot_engine::scenario::{Body, BodyKind, Kind};
use std::ops::RangeInclusive;

/// The range of seats with which a body is small enough to look at each payment.
pub(super) const SMALL: RangeInclusive<u32> = 3..=12;

/// The days after which a request lapses that nobody has approved.
const DAYS_TO_SIGN: u32 = 30;

/// The default name of a body that a draft creates.
const GUARDIANS: &str = "guardians";
/// The number of seats in a new body of newly appointed members.
const N_GUARDIANS: u32 = 3;

/// A body that a draft creates, or that seats just one group already.
pub(super) struct NewBody {
    pub name: String,
    pub n_seats: u32,
    /// Its members in words: `the three founders`.
    pub people: String,
    pub edits: Vec<(String, String)>,
}

impl NewBody {
    fn new(name: &str, n_seats: u32, people: &str, members: (String, String)) -> NewBody {
        NewBody {
            name: name.to_owned(),
            n_seats,
            people: people.to_owned(),
            edits: vec![(format!("bodies.{name}"), "{ kind = \"council\" }".to_owned()), members],
        }
    }

    pub(super) fn majority(&self) -> u32 {
        self.n_seats / 2 + 1
    }
}

impl Drafter<'_> {
    pub(super) fn approvals(&self) -> Vec<Amendment> {
        let signers = self.standing_bodies(1..=1);
        let boards = self.standing_bodies(SMALL);
        let on_the_way = |id: &BodyId| {
            self.kinds
                .iter()
                .any(|kind| kind.route.iter().any(|it| it.decider == Decider::Body(*id)))
        };

        let mut drafts = vec![self.recusal()];
        let signer = signers.iter().find(|id| !on_the_way(id) && !self.is_held_by_thief(**id));
        drafts.extend(signer.map(|id| self.second_signature(*id)));
        drafts.extend(boards.first().map(|id| self.approval_by(*id, 1, None)));

        // A body that decides already has been passed, or holds the thieves.
        let outside = boards.iter().find(|id| !on_the_way(id) && !self.is_held_by_thief(**id));
        for id in format::distinct(boards.first().into_iter().chain(outside)) {
            let majority = n_seats(self.scenario, self.body(*id)) / 2 + 1;
            drafts.push(self.approval_by(*id, majority, None));
            drafts.extend(
                large_sum(self.scenario).map(|sum| self.approval_by(*id, majority, Some(sum))),
            );
        }

        if boards.is_empty() {
            drafts.extend(self.new_bodies().iter().map(|body| self.approval_by_new(body)));
        }
        drafts
    }

    pub(super) fn body(&self, id: BodyId) -> &Body {
        &self.scenario.bodies[id.idx()]
    }

    /// Returns the bodies whose size is within `seats` and which a stranger cannot enter by a false
    /// name or a token. Cells and bodies drawn by lot are left out.
    pub(super) fn standing_bodies(&self, seats: RangeInclusive<u32>) -> Vec<BodyId> {
        let is_fit = |id: &BodyId| {
            let body = self.body(*id);
            body.kind != BodyKind::Cell
                && body.identity.is_none()
                && body.drawn.is_none()
                && seats.contains(&n_seats(self.scenario, body))
                && !only_applies(self.scenario, *id)
        };
        (0..self.scenario.bodies.len()).map(BodyId::at).filter(is_fit).collect()
    }

    /// Returns whether the member who steals alone holds this office.
    fn is_held_by_thief(&self, id: BodyId) -> bool {
        let body = self.body(id);
        let mut lone = self.found.holes.iter().filter(|it| it.row == Row::One);
        lone.any(|attack| match attack.adversary.insiders.origin() {
            (_, Some(office)) => office == body.name,
            (group, None) => {
                body.elected.is_none()
                    && body.groups.iter().all(|id| self.scenario.groups[id.idx()].name == group)
            }
        })
    }

    fn recusal(&self) -> Amendment {
        let needs_it = |stage: &&Stage| {
            stage.mechanism.asks() != Asks::Nothing
                && !stage.mechanism.is_alone()
                && !has_recusal(stage)
        };
        self.change(["nobody may approve his or her own request", ""], |kind| {
            let edit = |stage: &Stage| {
                (
                    format!("decisions.{}.route.{}.recuse", kind.name, stage.name),
                    "\"proposer\"".to_owned(),
                )
            };
            kind.route.iter().filter(needs_it).map(edit).collect()
        })
    }

    fn second_signature(&self, id: BodyId) -> Amendment {
        let name = &self.body(id).name;
        let words = format!("the {} must also sign every payment", self.scenario.called(name));
        let stage = format!("executive = {{ body = \"{name}\" }}");
        self.change([&words, ""], |kind| self.added(kind, &[named_stage("signature", &stage)]))
    }

    /// Drafts the rule that `n_approvals` members of a body, other than the asker, must approve
    /// every payment, or every payment `above` a sum.
    pub(super) fn approval_by(
        &self,
        id: BodyId,
        n_approvals: u32,
        above: Option<Money>,
    ) -> Amendment {
        let name = &self.body(id).name;
        let words = format!(
            "{} of the {}, other than the asker, must approve every payment",
            count(n_approvals),
            self.scenario.called(name)
        );
        let sum =
            above.map(|sum| format!(" above {}", format::money(&self.scenario.currency, sum)));
        let guard = above.map(|sum| format!("when = {{ cost_above = {} }}, ", sum.major()));
        let stage = guard.unwrap_or_default() + &approval_stage(name, n_approvals);
        self.change([&(words + &sum.unwrap_or_default()), ""], |kind| {
            self.added(kind, &[named_stage("approval", &stage)])
        })
    }

    /// Returns a body for each of up to two small, closed groups that already decide, or else one
    /// with newly appointed members.
    pub(super) fn new_bodies(&self) -> Vec<NewBody> {
        let scenario = self.scenario;
        let has_voting_power = |at: usize| {
            let seats = |body: &Body| body.groups.iter().any(|id| id.idx() == at);
            let decides = |kind: &&Kind| {
                kind.route
                    .iter()
                    .any(|it| matches!(it.decider, Decider::Body(id) if seats(self.body(id))))
            };
            self.kinds.iter().any(decides)
                && scenario.cells.iter().all(|cell| cell.group.idx() != at)
        };
        let is_fit = |at: &usize| {
            let group = &scenario.groups[*at];
            SMALL.contains(&group.count)
                && group.membership.joins.is_none()
                && has_voting_power(*at)
        };

        let mut groups: Vec<usize> = (0..scenario.groups.len()).filter(is_fit).collect();
        groups.sort_unstable_by_key(|at| (scenario.groups[*at].count, &scenario.groups[*at].name));

        let mut bodies: Vec<NewBody> =
            groups.iter().take(2).map(|at| self.body_of_group(*at)).collect();
        if bodies.is_empty() {
            bodies.push(self.guardians());
        }
        bodies
    }

    /// Returns the body that seats just one group. If there is none, a new one is named after it.
    fn body_of_group(&self, at: usize) -> NewBody {
        let scenario = self.scenario;
        let group = &scenario.groups[at];
        let people = format!("the {} {}", count(group.count), scenario.people(at));
        let seat = |name: &str| (format!("people.{}.seats.+", group.name), format!("\"{name}\""));

        let has_just_them = |id: &BodyId| self.body(*id).groups == [GroupId::at(at)];
        let existing =
            self.standing_bodies(group.count..=group.count).into_iter().find(has_just_them);
        if let Some(name) = existing.map(|id| &self.body(id).name) {
            return NewBody {
                edits: Vec::new(),
                ..NewBody::new(name, group.count, &people, seat(name))
            };
        }

        if scenario.bodies.iter().all(|body| body.name != group.name) {
            return NewBody::new(&group.name, group.count, &people, seat(&group.name));
        }
        let name = format!("{}_signers", group.name);
        let people = format!("{people} (the {})", scenario.called(&name));
        NewBody::new(&name, group.count, &people, seat(&name))
    }

    pub(super) fn guardians(&self) -> NewBody {
        let scenario = self.scenario;
        let mut name = GUARDIANS.to_owned();
        while scenario.bodies.iter().any(|it| it.name == name)
            || scenario.groups.iter().any(|it| it.name == name)
        {
            name.insert_str(0, "new_");
        }

        let group = format!(
            "{{ archetype = \"domain_expert\", count = {N_GUARDIANS}, seats = [\"{name}\"] }}"
        );
        let people = format!("{} newly appointed {}", count(N_GUARDIANS), scenario.called(&name));
        NewBody::new(&name, N_GUARDIANS, &people, (format!("people.{name}"), group))
    }

    /// Drafts the rule that a majority of a new body must approve every payment.
    pub(super) fn approval_by_new(&self, body: &NewBody) -> Amendment {
        let words = format!(
            "{} of {}, other than the asker, must approve every payment",
            count(body.majority()),
            body.people
        );
        let stages = [named_stage("approval", &approval_stage(&body.name, body.majority()))];
        let mut draft = self.change([&words, ""], |kind| self.added(kind, &stages));
        draft.edits.extend(body.edits.iter().cloned());
        draft
    }
}

pub(super) fn approval_stage(body: &str, n_approvals: u32) -> String {
    format!(
        "council = {{ body = \"{body}\", approvals = {n_approvals} }}, recuse = \"proposer\", \
         lapses_after = \"{DAYS_TO_SIGN} days\""
    )
}
