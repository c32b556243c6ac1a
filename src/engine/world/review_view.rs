//! What a member sees in a proposal that is reviewed before an instalment.

use crate::behaviour::judgement::{
    Judging, context_in_hindsight, evidence_weights, noisy_evidence, prior, reading_errors,
    typical_theft_loss,
};
use crate::world::{Bodies, Decisions, GroupView, Members, Perception, Review, View, World};
use folkmoot_base::random::{Key, Purpose};
use folkmoot_base::units::{PartyId, SourceId, distance_squared, moved};

impl Review {
    /// Returns those who take part: the members of the body, without the proposer.
    pub(super) fn reviewers<'w>(
        self,
        members: &'w Members,
        bodies: &'w Bodies,
        decisions: &Decisions,
    ) -> impl Iterator<Item = PartyId> + use<'w> {
        let proposer = decisions.proposals.proposer()[self.proposal.idx()];
        bodies
            .seats
            .members(self.body)
            .filter(move |party| members.table.active()[party.idx()] && *party != proposer)
    }
}

impl<'w> View<'w> {
    /// Returns the next review that is due before an instalment.
    #[inline]
    pub(crate) fn due_review(&self) -> Option<Review> {
        self.world.finance.instalments.due_review(self.world.run.now)
    }

    /// Returns those who take part in a review.
    pub(crate) fn reviewers(&self, review: Review) -> impl Iterator<Item = PartyId> + 'w {
        review.reviewers(&self.world.members, &self.world.bodies, &self.world.decisions)
    }

    /// Returns the stream that the proposal under review came from.
    pub(crate) fn source_under_review(&self, review: Review) -> SourceId {
        self.world.decisions.proposals.source()[review.proposal.idx()]
    }

    /// Returns whether a reviewer is paid to oppose the proposal, or else to support it; `None` for
    /// one who judges.
    pub(crate) fn is_paid_to_oppose(&self, party: PartyId, review: Review) -> Option<bool> {
        let table = &self.world.decisions.proposals;
        let at = review.proposal.idx();
        let has_orders = table.adversary()[at] || table.obstructed()[at];
        (has_orders && self.world.members.table.bought()[party.idx()])
            .then(|| table.obstructed()[at])
    }

    /// Returns what a reviewer sees, with new and smaller errors.
    pub(crate) fn sight_in_review(
        &self,
        party: PartyId,
        review: Review,
        crowd: &GroupView,
    ) -> Perception {
        let World { run, members, decisions, .. } = self.world;
        let rules = run.in_force;
        let table = &decisions.proposals;
        let at = review.proposal.idx();
        let vigilance = &rules.organisation.vigilance;
        let group = &rules.groups[self.group(party).idx()];

        let subject = table.lineage()[at].0.nth(review.n_paid.into());
        let common = run.rng.normal(Purpose::Review, subject, Key::NONE, 0);
        let own = run.rng.normal(Purpose::Review, subject, group.key, group.place_of(party).into());
        let (shared_error, own_share) = reading_errors(vigilance.shared_error.value(), common, 1.0);
        let context =
            context_in_hindsight(members.table.context()[party.idx()], vigilance.hindsight.value());
        let (grasp, blur, unease) =
            evidence_weights(context, group.alpha, rules.value.prior_variance.0);
        let judging = Judging { grasp, blur, unease, ..Judging::default() };

        let ideal = members.ideal_points.of(party);
        let origin = &table.origin()[at];
        let reached = moved(origin, &table.step()[at]);
        Perception {
            course_gain: distance_squared(origin, &ideal) - distance_squared(&reached, &ideal),
            risk: table.risk()[at],
            trust: prior(
                crowd.trust,
                table.doubt()[at],
                typical_theft_loss(rules.value.diversion_loss.0),
            ),
            evidence: noisy_evidence(
                &judging,
                shared_error + own_share * own,
                table.merit()[at],
                table.loss()[at],
            ),
            strain: 0.0,
            say_gain: 0.0,
        }
    }
}
