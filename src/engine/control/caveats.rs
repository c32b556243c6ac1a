//! What the voting game of a stage assumes, and where the game does not describe the stage.

use super::proposal_case::ProposalCase;
use folkmoot_base::rules::election::Ballot;
use folkmoot_base::rules::weight::Basis;
use folkmoot_base::rules::{Ending, Facts, Next};
use folkmoot_base::units::{Money, StageId, Ticks};

impl ProposalCase<'_> {
    /// Returns why the voting game among electors does not describe a stage; `None` if it does, or
    /// if the deciding body is not elected. That game gives each elector one vote, for equal seats
    /// that are filled together.
    pub(super) fn obstacle_to_election_game(&self, id: StageId) -> Option<&'static str> {
        let election = self.election_rule(id)?;
        let body = &self.scenario.bodies[self.deciding_body(id)?.idx()];
        let obstacles = [
            (
                election.weight.is_some_and(|basis| basis != Basis::PerSeat),
                "this is not computed for weighted elections",
            ),
            (!body.ex_officio.is_empty(), "this is not computed for a body with ex officio seats"),
            (
                election.staggered.is_some()
                    && matches!(election.ballot, Ballot::Single | Ballot::Stv),
                "this is not computed for staggered terms with one vote for each elector",
            ),
            (
                election.per_group_at_most.is_some(),
                "this is not computed where the seats of one group are capped",
            ),
            (
                self.route[id.idx()].chair.is_some(),
                "this is not computed for an elected body with a casting vote",
            ),
            (
                self.recused_groups(id).next().is_some(),
                "this is not computed where elected members stand aside as a group",
            ),
        ];

        obstacles.into_iter().find_map(|(holds, why)| holds.then_some(why))
    }

    pub(super) fn stage_assumptions(&self, id: StageId) -> impl Iterator<Item = &'static str> {
        let stage = &self.route[id.idx()];
        let revises = [stage.on_pass, stage.on_block, stage.on_lapse]
            .iter()
            .any(|next| matches!(next, Next::Revise { .. }));
        let weighting = stage.mechanism.weighting();
        let is_relative = weighting.cap.is_some()
            || matches!(weighting.basis, Basis::Mixed(_))
            || self.scenario.is_federated(stage);
        let is_confirmed = self
            .deciding_body(id)
            .is_some_and(|body| self.scenario.bodies[body.idx()].confirmation.is_some());

        let notes = [
            (is_relative && self.suspended().is_some(), "weights as before the suspension"),
            (
                self.deciding_body(id).is_some_and(|body| self.scenario.is_unstaffed(body)),
                "a body on the way has no members yet",
            ),
            (stage.chair.is_some(), "the chair's casting vote decides a tie"),
            (
                self.judging_body(id).is_some(),
                "judges dismiss an objection only if they support the request",
            ),
            (stage.mechanism.bond() > Money(0), "everybody can afford to object"),
            (stage.mechanism.delegation().is_some(), "no votes are delegated"),
            (stage.mechanism.draws(0).is_some(), "nobody appeals to a larger jury"),
            (
                self.scenario.panel(stage, 0).is_some(),
                "indices are means over all panels that may be drawn",
            ),
            (self.election_rule(id).is_some(), "seats as first elected"),
            (is_confirmed, "whoever is elected is confirmed"),
            (self.is_bypassed_by_lapse(id), "everybody votes"),
            (revises, "a revision changes nobody's mind"),
            (self.scenario.organisation.protest.is_some(), "no protest delays the request"),
        ];

        notes.into_iter().filter_map(|(holds, note)| holds.then_some(note))
    }

    /// Returns whether silence fails to pass a stage, and a lapsed proposal then goes on by another
    /// way than a blocked one.
    pub(super) fn is_bypassed_by_lapse(&self, id: StageId) -> bool {
        let stage = &self.route[id.idx()];
        let seats = self.world.seats();
        let silence = Facts {
            elapsed: Ticks(u32::MAX),
            ..Facts::all_spoken(seats.row(seats.row_of(self.proposal_source, id)).electorate)
        };
        let goes_on = matches!(stage.on_lapse, Next::Escalate(_) | Next::Continue)
            && stage.on_lapse != stage.on_block;
        goes_on && stage.ending(&silence) != Some(Ending::Pass)
    }
}
