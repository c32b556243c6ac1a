//! Queries derived from a resolved scenario.

use super::{BenefitsFrom, Body, CaseMotion, Scenario};
use folkmoot_base::math;
use folkmoot_base::rules::round::Sharing;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::weight::{Basis, Curve, Measure};
use folkmoot_base::rules::{Asks, Mechanism, Stage};
use folkmoot_base::units::{BodyId, GroupId, Money, PartyId, SourceId, StageId, Weight};
use folkmoot_scenario_file::parameters::parameter::parameters;

/// Returns whether members act in a stage on any day until its clock runs out. In such a stage, a
/// stated [`super::Group::turnout`] says how many take part.
pub fn has_deadline(stage: &Stage) -> bool {
    !stage.at_meeting
        && stage.mechanism.asks() != Asks::Nothing
        && stage.mechanism.clock().is_some()
}

/// Names the part of a stage's rule by which many small holdings outweigh one large one: quadratic
/// matching, a square root or a cap; `None` if the rule has none of these.
pub fn favour_to_small_holders(stage: &Stage) -> Option<&'static str> {
    let weighting = stage.mechanism.weighting();
    match &stage.mechanism {
        Mechanism::Round(round)
            if matches!(round.by, Sharing::Quadratic { .. } | Sharing::Pairwise { .. }) =>
        {
            Some("quadratic matching")
        }
        _ if weighting.curve == Curve::SquareRoot => Some("the square root"),
        _ => weighting.cap.map(|_| "the cap"),
    }
}

/// Returns whether a name, such as `Clean water`, begins with a capital and has no word like
/// "team".
fn is_bare_title(name: &str) -> bool {
    const COLLECTIVES: [&str; 9] =
        ["team", "group", "cell", "circle", "committee", "guild", "unit", "crew", "staff"];
    let lower = name.to_lowercase();
    name.starts_with(char::is_uppercase) && !COLLECTIVES.iter().any(|word| lower.contains(word))
}

impl Scenario {
    /// Returns whether a stream's motions would suspend, reinstate or dismiss an accused member;
    /// `None` for any other stream.
    pub fn case_motion_of(&self, source: SourceId) -> Option<CaseMotion> {
        self.sources[source.idx()].case_motion
    }

    /// Returns the display name of the group, body, kind or stage with this name.
    pub fn called(&self, name: &str) -> String {
        self.names.get(name).cloned().unwrap_or_else(|| name.replace('_', " "))
    }

    /// Returns the display name of the group at this index. A cell's name gets the word "team",
    /// unless it ends in that word or the author's display name is no bare title such as `Clean
    /// water`.
    pub fn people(&self, group: usize) -> String {
        let name = &self.groups[group].name;
        let is_team = self.names.get(name).is_none_or(|own| is_bare_title(own))
            && self.cells.iter().any(|cell| cell.group.idx() == group);
        let called = self.called(name);
        let says_so = called.rsplit(' ').next() == Some("team");
        if is_team && !says_so { format!("{called} team") } else { called }
    }

    /// Returns the display name and the size of the group or office that the insiders come from;
    /// `None` without an adversary.
    pub fn insider_pool(&self) -> Option<(String, u32)> {
        let adversary = self.organisation.adversary.as_ref()?;
        let (group, seats) = adversary.insiders;
        Some(match adversary.office.map(|office| &self.bodies[office.body.idx()]) {
            Some(body) => (self.called(&body.name), body.seats(&self.groups).max(seats)),
            None => (self.people(group.idx()), self.groups[group.idx()].count),
        })
    }

    /// Returns every numeric parameter of the resolved text, none marked as written by the author.
    pub fn numbers(&self) -> Vec<super::Parameter> {
        let found = super::Document::parse("", "schema = 1")
            .and_then(|nobody| parameters(&self.name, &self.resolved, &nobody));
        found.expect("a resolved scenario is TOML")
    }

    /// Returns the scenario's title, or else the name of its file in words.
    pub fn display_name(&self) -> String {
        if self.title.is_empty() {
            folkmoot_base::text::capital(&self.name.replace('_', " "))
        } else {
            self.title.clone()
        }
    }

    /// Returns whether the scenario has an adversary, while `without` names a rule to study and no
    /// part of the attack. The attack then colours the answer.
    pub fn studies_rule_under_attack(&self) -> bool {
        let is_of_attack =
            |path: &String| matches!(path.split('.').next(), Some("adversary" | "captured"));
        self.organisation.adversary.is_some()
            && !self.without.is_empty()
            && !self.without.iter().any(is_of_attack)
    }

    /// Returns the index of the group that a party belongs to.
    pub fn group_of(&self, party: PartyId) -> usize {
        self.groups.partition_point(|group| group.first <= party) - 1
    }

    /// Returns whether any group defers to the funders on whom the organisation depends.
    pub fn has_deference(&self) -> bool {
        self.groups.iter().any(|group| group.defers)
    }

    /// Returns whether members of a group may have to share their attention among proposals. They
    /// never do if each proposal gets all of it (`alone`). Nor do they if rules and membership are
    /// fixed, and a stated turnout says who takes part in every stage that could reach them. This
    /// mirrors the calls of `World::assign_to_readers`.
    pub(crate) fn shares_attention(&self, id: GroupId) -> bool {
        let is_member = |body: BodyId| self.bodies[body.idx()].groups_in_any_version.contains(&id);
        let is_read = |stage: &Stage| match stage.decider {
            _ if stage.mechanism.asks() == Asks::Nothing => true,
            Decider::Nobody => true,
            Decider::Body(body) if !is_member(body) => false,
            Decider::OwnCell if !self.sources.iter().any(|source| is_member(source.own_body)) => {
                false
            }
            Decider::Body(body) if self.bodies[body.idx()].is_elective() => !stage.at_meeting,
            Decider::OwnCell if self.bodies.iter().any(Body::is_elective) => !stage.at_meeting,
            Decider::Body(_) | Decider::OwnCell => !stage.at_meeting && !has_deadline(stage),
        };
        let group = &self.groups[id.idx()];
        let mut stages = self.kinds.iter().flat_map(|kind| &kind.route);
        !group.alone && (group.turnout.is_none() || self.evolves() || stages.any(is_read))
    }

    /// Returns the `own_benefit` that members of a group gain from each proposal of a source, in
    /// units of merit. It is 0 for motions, and for proposals that the group's `benefits_from`
    /// excludes.
    #[inline]
    pub(crate) fn private_benefit(&self, id: GroupId, source: SourceId) -> f64 {
        let group = &self.groups[id.idx()];
        let source = &self.sources[source.idx()];
        let gains = || {
            group.benefits_from == BenefitsFrom::Everything
                || [source.body, source.own_body]
                    .iter()
                    .any(|body| self.bodies[body.idx()].groups.contains(&id))
        };
        if group.own_benefit != 0.0 && !source.is_motion && gains() {
            group.own_benefit
        } else {
            0.0
        }
    }

    /// Returns whether a whole group is recused, by name or as beneficiaries, from a stage of a
    /// source's proposals.
    pub fn is_group_recused(&self, stage: &Stage, group: GroupId, source: SourceId) -> bool {
        stage.recused_groups.contains(&group)
            || stage.recuses_beneficiaries && self.private_benefit(group, source) > 0.0
    }

    /// Returns whether a stage is decided by those who have a seat in its body on the day.
    /// Otherwise it has a record date: those decide who had a seat when it opened.
    pub fn follows_seats(&self, stage: &Stage, body: BodyId) -> bool {
        let body = &self.bodies[body.idx()];
        let rule = &stage.mechanism;
        if rule.asks() == Asks::Nothing {
            return false;
        }
        let is_sitting = match rule {
            Mechanism::Dispute(_) | Mechanism::Jury(_) => return false,
            Mechanism::Council(_) | Mechanism::Consent(_) | Mechanism::Executive(_) => true,
            Mechanism::Optimistic(_)
            | Mechanism::Vote(_)
            | Mechanism::Timelock(_)
            | Mechanism::Conviction(_)
            | Mechanism::Hat(_)
            | Mechanism::Round(_)
            | Mechanism::Choice(_) => stage.at_meeting,
        };
        let is_token_vote = rule.weighting().basis.reads(Measure::Tokens);
        body.elected.is_some()
            || !is_token_vote && (is_sitting || !body.eligibility.among.is_empty())
    }

    /// Returns whether one holder gains weight in a stage by using many names. Always `false` for a
    /// body without `identity`, whose members are known persons.
    pub fn rewards_names(&self, stage: &Stage) -> bool {
        let (rule, Decider::Body(body)) = (&stage.mechanism, stage.decider) else { return false };
        let counts_seats = rule.weighting().basis.reads(Measure::Seat);
        self.bodies[body.idx()].identity.is_some()
            && rule.asks() != Asks::Nothing
            && (counts_seats || favour_to_small_holders(stage).is_some())
    }

    /// Returns the body whose appointments a stream of motions confirms.
    pub fn body_confirmed_by(&self, source: SourceId) -> Option<&Body> {
        self.bodies.iter().find(|body| body.confirmation == Some(source))
    }

    /// Returns the size of the panel that is drawn for a proposal in a stage, after so many
    /// appeals; `None` where all members of the body sit.
    pub fn panel(&self, stage: &Stage, appeals: u8) -> Option<u32> {
        let of_body = match stage.decider {
            Decider::Body(body) => self.bodies[body.idx()].drawn,
            Decider::OwnCell | Decider::Nobody => None,
        };
        stage.mechanism.draws(appeals).or(of_body)
    }

    /// Returns the stream with the highest rate of requests times mean cost, whether or not it pays
    /// out money; the first of equals. Ignores streams of motions, and returns `None` if there is
    /// no other.
    pub fn dearest_source(&self) -> Option<SourceId> {
        let money = |at: usize| self.sources[at].per_day * self.sources[at].cost.moments().0;
        let proposals = (0..self.sources.len()).filter(|at| !self.sources[*at].is_motion);
        let dearest = proposals.reduce(|best, at| if money(at) > money(best) { at } else { best });
        dearest.and_then(|at| u16::try_from(at).ok()).map(SourceId)
    }

    /// Returns the last stage with a body on the route of the stream that asks for most money.
    /// Stages that only an escalation opens are left out.
    pub fn last_word(&self) -> Option<(SourceId, StageId)> {
        let source = self.dearest_source()?;
        let route = &self.kinds[self.sources[source.idx()].kind.idx()].route;
        let stage = route
            .iter()
            .rposition(|stage| stage.decider != Decider::Nobody && !stage.guard.only_escalated)?;
        Some((source, StageId(u8::try_from(stage).ok()?)))
    }

    /// Returns the stage whose voting weights are measured: [`Scenario::last_word`], unless that is
    /// a veto by equal seats after a weighted vote, whose weights say more about who holds power.
    pub fn weighed_stage(&self) -> Option<(SourceId, StageId)> {
        let (source, last) = self.last_word()?;
        let route = &self.kinds[self.sources[source.idx()].kind.idx()].route;
        let is_weighted = |stage: &Stage| stage.mechanism.weighting().basis != Basis::PerSeat;
        let is_vote = |stage: &Stage| {
            stage.decider != Decider::Nobody
                && !stage.guard.only_escalated
                && stage.mechanism.asks() == Asks::Ballot
        };
        let veto = &route[last.idx()];
        let vote =
            route[..last.idx()].iter().rposition(|stage| is_vote(stage) && is_weighted(stage));
        let vote = vote.filter(|_| veto.mechanism.asks() == Asks::Objection && !is_weighted(veto));
        Some((source, vote.map_or(last, StageId::at)))
    }

    /// Returns whether the votes of a stage are first divided among groups.
    pub fn is_federated(&self, stage: &Stage) -> bool {
        matches!(stage.decider, Decider::Body(body) if self.bodies[body.idx()].federation.is_some())
    }

    /// Returns the units of weight in one vote of a stage: a million, unless the stage weighs
    /// tokens or money that are counted at another precision.
    pub fn per_vote(&self, stage: &Stage) -> f64 {
        let weighting = stage.mechanism.weighting();
        let one = Weight::ONE.0 as f64;
        let federated = self.is_federated(stage);
        let linear = match weighting.basis {
            Basis::Tokens if !federated => self.per_token,
            Basis::Contribution if !federated => (self.per_hundredth * Money::MAJOR) as f64,
            _ => one,
        };
        match weighting.curve {
            Curve::Linear => linear,
            Curve::SquareRoot => math::sqrt(linear * one),
        }
    }
}
