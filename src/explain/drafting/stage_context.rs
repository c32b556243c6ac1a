//! A stage with its body, and the rule's verdict when some seats act together.

use folkmoot_base::rules::{Asks, Facts, GroupFacts, Side, Stage, Verdict};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{BodyId, KindId, PartyId, ProposalId, SourceId, StageId, Ticks, Weight};
use folkmoot_engine::scenario::{Body, Length, Scenario};
use folkmoot_engine::world::World;

/// One stage of a route together with a stream of proposals, which fixes the deciding body where
/// teams decide for themselves.
#[derive(Clone, Copy)]
pub(crate) struct StageContext<'s> {
    pub scenario: &'s Scenario,
    pub source: SourceId,
    pub id: StageId,
}

/// A seat that is held: its group in the body, its holder, its weight.
pub(crate) type SeatHolder = (usize, PartyId, Weight);

impl<'s> StageContext<'s> {
    /// Returns every stage of every kind that has a source. A stage in which teams decide for
    /// themselves appears once for each team.
    pub(crate) fn all(scenario: &'s Scenario) -> Vec<StageContext<'s>> {
        StageContext::of_sources(scenario, |_| true)
    }

    fn of_sources(
        scenario: &'s Scenario,
        counts: impl Fn(SourceId) -> bool,
    ) -> Vec<StageContext<'s>> {
        let of_source = |at: usize| {
            let stages = 0..scenario.kinds[scenario.sources[at].kind.idx()].route.len();
            stages.map(move |idx| StageContext {
                scenario,
                source: SourceId::at(at),
                id: StageId::at(idx),
            })
        };
        let mut all: Vec<StageContext> = (0..scenario.sources.len())
            .filter(|at| counts(SourceId::at(*at)))
            .flat_map(of_source)
            .collect();
        all.stable_sort_by_key(StageContext::key);
        all.dedup_by_key(|context| context.key());
        all
    }

    /// Returns the stages of the streams that are not dormant at the start. If the organisation
    /// evolves, also leaves out stages whose body lacks any of its groups at the start; these are
    /// checked once a change has brought their members.
    pub(crate) fn staffed(scenario: &'s Scenario) -> Vec<StageContext<'s>> {
        let is_whole = |body: &Body| {
            !body.groups.is_empty() && body.groups.iter().all(|group| !scenario.is_absent(*group))
        };
        let mut all = StageContext::of_sources(scenario, |source| !scenario.is_dormant(source));
        all.retain(|context| !scenario.evolves() || context.body().is_none_or(is_whole));
        all
    }

    /// Returns the context of a stage for the source of one proposal.
    pub(crate) fn of(world: &World<'s>, proposal: ProposalId, id: StageId) -> StageContext<'s> {
        StageContext {
            scenario: world.scenario(),
            source: world.proposals().source()[proposal.idx()],
            id,
        }
    }

    /// Returns the kind, stage and deciding body, which identify this context.
    pub(crate) fn key(&self) -> (KindId, StageId, Option<BodyId>) {
        (self.kind(), self.id, self.body_id())
    }

    pub(crate) fn kind(&self) -> KindId {
        self.scenario.sources[self.source.idx()].kind
    }

    pub(crate) fn stage(&self) -> &'s Stage {
        &self.scenario.kinds[self.kind().idx()].route[self.id.idx()]
    }

    pub(crate) fn body_id(&self) -> Option<BodyId> {
        self.stage().decider.body(self.scenario.sources[self.source.idx()].own_body)
    }

    /// Returns the body that decides in the stage; `None` where time alone decides.
    pub(crate) fn body(&self) -> Option<&'s Body> {
        self.body_id()
            .filter(|_| self.stage().mechanism.asks() != Asks::Nothing)
            .map(|id| &self.scenario.bodies[id.idx()])
    }

    /// Returns whether only motions take the stage's route.
    pub(crate) fn is_for_motions(&self) -> bool {
        self.scenario.sources.iter().all(|source| source.kind != self.kind() || source.is_motion)
    }

    /// Returns whether a group, given by its index in the stage's body, stands aside from the
    /// proposals of a source.
    pub(crate) fn is_recused(&self, group: usize, source: SourceId) -> bool {
        self.body().is_some_and(|body| {
            self.scenario.is_group_recused(self.stage(), body.groups_in_any_version[group], source)
        })
    }

    /// Returns whether members are asked for objections, and not for ballots.
    pub(crate) fn takes_objections(&self) -> bool {
        matches!(self.stage().mechanism.asks(), Asks::Objection | Asks::Consent)
    }

    /// Returns whether the stage has a quorum or a like hurdle, so that staying away counts against
    /// a proposal.
    pub(crate) fn has_hurdles(&self) -> bool {
        let nobody =
            Facts { tabled: true, ..Facts::all_spoken(Side { seats: 1, weight: Weight::ONE }) };
        !self.stage().mechanism.hurdles(&nobody).is_empty()
    }

    /// Returns whether the stage is an optimistic veto, which silence passes: an objection period,
    /// or a ballot outside meetings that passes after a wait unless enough members vote against.
    pub(crate) fn is_veto(&self) -> bool {
        let Stage { mechanism, at_meeting, .. } = self.stage();
        let waits = mechanism.asks() == Asks::Ballot
            && !at_meeting
            && mechanism.clock().is_none()
            && mechanism.wakes().is_some();
        mechanism.asks() == Asks::Objection || waits && self.verdict(&[], |_| None) == Verdict::Pass
    }

    /// Returns the path of a key of the stage.
    pub(crate) fn path(&self, key: &str) -> String {
        format!(
            "decisions.{}.route.{}.{key}",
            self.scenario.kinds[self.kind().idx()].name,
            self.id.0
        )
    }

    /// Returns the stage's key path in the scenario file, with the stage's name in place of its
    /// index.
    pub(crate) fn named_path(&self) -> String {
        format!(
            "decisions.{}.route.{}",
            self.scenario.kinds[self.kind().idx()].name,
            self.stage().name
        )
    }

    /// Returns the path of a key of the stage's rule.
    pub(crate) fn rule_path(&self, key: &str) -> String {
        self.path(&format!("{}.{key}", self.stage().mechanism.key()))
    }

    /// Returns the stage's shortest time limit, with the key that sets it and the path of that key;
    /// `None` if the stage has no time limit.
    pub(crate) fn deadline(&self) -> Option<(Ticks, &'static str, String)> {
        let Stage { mechanism, lapses_after, .. } = self.stage();
        let own = mechanism.clock().or(mechanism.wakes().filter(|_| self.is_veto()));
        let own =
            own.map(|clock| (clock, mechanism.clock_key(), self.rule_path(mechanism.clock_key())));
        let patience =
            lapses_after.map(|patience| (patience, "lapses_after", self.path("lapses_after")));
        own.into_iter().chain(patience).min_by_key(|(length, ..)| *length)
    }

    /// Converts ticks to a duration as a scenario file writes it.
    pub(crate) fn length(&self, ticks: Ticks) -> Length {
        super::length(self.scenario, ticks.0.into())
    }

    /// Returns the current seat holders of the stage, or the members from whom its panel is drawn.
    pub(crate) fn holders(&self, world: &World) -> Vec<SeatHolder> {
        world
            .seats()
            .holders(world.seats().row_of(self.source, self.id), world.parties().active())
            .collect()
    }

    /// Returns the rule's verdict at the deadline, if each seat is in favour, against, or absent
    /// (`None`) as `is_in_favour` says.
    pub(crate) fn verdict(
        &self,
        seats: &[SeatHolder],
        is_in_favour: impl Fn(PartyId) -> Option<bool>,
    ) -> Verdict {
        let mut groups = vec![
            GroupFacts::default();
            self.body().map_or(0, |body| body.groups_in_any_version.len())
        ];
        let mut facts = Facts { elapsed: Ticks(u32::MAX), ..Facts::all_spoken(Side::default()) };
        let takes_objections = self.takes_objections();

        for &(group, party, weight) in seats {
            let group = &mut groups[group];
            facts.electorate.add(weight);
            group.electorate.add(weight);
            let sides = match is_in_favour(party) {
                None => continue,
                Some(true) => [&mut facts.count.yes, &mut group.approvals],
                Some(false) if takes_objections => [&mut facts.objections, &mut group.objections],
                Some(false) => [&mut facts.count.no, &mut group.refusals],
            };
            sides.into_iter().for_each(|side| side.add(weight));
        }

        if self.stage().mechanism.takes_vetoes() {
            facts.objections = facts.count.no;
        }
        self.stage().mechanism.verdict(&Facts { groups: &groups, ..facts })
    }
}
