//! Routes: which stage a proposal enters next.
//!
//! ```text
//!            +---------------- next stage whose guard holds ---------------+
//!            v                                                             |
//!   enter -> STAGE --pass--> on_pass --(continue)------------------------->+--> none left: passed
//!            ^  |--block---> on_block --(reject)--> rejected
//!            |  |--lapse---> on_lapse --(escalate S)--> stage S, and on from there
//!            +--------------------------(revise, at most n times)
//! ```
//!
//! A stage marked `only_escalated` is entered only by an escalation that names it. A route does not
//! count visits: two stages that escalate to each other loop for ever, so the scenario must reject
//! them.
//!
//! [`begin`] and [`advance`] lead into an optional stage like any other; [`bypass`] says where a
//! proposal goes that does not take it.
//!
//! One rule has many spellings: `accept` after a stage for small sums is the same as a lower limit
//! on all later stages. Whoever asks where a proposal can go, which way it usually takes, or
//! whether a stage binds anybody therefore asks `reachable`, `if_all_pass` or `is_advice`, which
//! are built on those three functions, and does not read the fields of a stage.

use super::meeting_quorum::{MeetingQuorum, QuorumTerms};
use super::{Asks, Facts, Mechanism, Side, Verdict};
use crate::units::{BodyId, GroupId, Money, Ratio, StageId, Ticks, Weight};
use serde::Serialize;
use std::mem::discriminant;

/// The ordered stages of one kind of decision.
pub type Route = Vec<Stage>;

/// Who decides in a stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decider {
    /// The body of the cell that proposes.
    OwnCell,
    /// A body of the scenario.
    Body(BodyId),
    /// Nobody: a timelock.
    Nobody,
}

/// Who judges whether an objection's grounds are valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Judge {
    /// Nobody: grounds on the list stand, others are struck.
    Nobody,
    /// The members of the deciding body who did not object to this proposal.
    OtherMembers,
    /// Another body.
    Body(BodyId),
}

impl Decider {
    /// Returns the body that decides on a proposal from the body `own`; `None` if nobody decides.
    pub fn body(self, own: BodyId) -> Option<BodyId> {
        match self {
            Decider::OwnCell => Some(own),
            Decider::Body(body) => Some(body),
            Decider::Nobody => None,
        }
    }
}

/// When a stage applies.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Guard {
    /// Applies only to costs above this; a cost equal to it is out.
    pub cost_above: Option<Money>,
    /// Applies only to costs up to this; a cost equal to it is in.
    pub cost_at_most: Option<Money>,
    /// Entered by escalation only.
    pub only_escalated: bool,
}

impl Guard {
    /// Whether a proposal of this cost passes through the stage when the route is followed in
    /// order.
    pub fn holds(&self, cost: Money) -> bool {
        !self.only_escalated
            && self.cost_above.is_none_or(|floor| cost > floor)
            && self.cost_at_most.is_none_or(|top| cost <= top)
    }
}

/// Where an ending leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Next {
    /// To the next stage whose guard holds; passed if none is left, even after a block or a lapse.
    Continue,
    /// Out of the route, as rejected or, after a lapse, as lapsed.
    Reject,
    /// Back to the proposer, who comes back to the same stage; withdrawn when that happened
    /// `at_most` times already.
    Revise {
        /// Revisions allowed over the whole route.
        at_most: u8,
        /// How long a revision takes.
        takes: Ticks,
        /// How long the last permitted revision takes.
        last: Ticks,
    },
    /// To the named stage, whatever its guard says.
    Escalate(StageId),
    /// Out of the route, accepted.
    Accept,
}

/// One stage: a body, a mechanism, and where its endings lead.
#[derive(Clone, Debug, PartialEq)]
pub struct Stage {
    /// Name, unique in the route.
    pub name: String,
    /// The condition under which the stage applies to a proposal.
    pub guard: Guard,
    /// Who decides.
    pub decider: Decider,
    /// The decision rule.
    pub mechanism: Mechanism,
    /// Who says whether an objection counts.
    pub judge: Judge,
    /// Whether ballots are cast at the body's meetings only.
    pub at_meeting: bool,
    /// Whether the proposer must stand aside.
    pub recuses_proposer: bool,
    /// The most proposals in the stage at a time; others of the same kind wait in order. `None` for
    /// any number.
    pub at_a_time: Option<u32>,
    /// The length of the periods in each of which one proposal enters the stage; `None` lets all
    /// enter at once. See [`super::tally::moloch`].
    pub one_per: Option<Ticks>,
    /// A stage still open after this long lapses.
    pub lapses_after: Option<Ticks>,
    /// How long judging takes; `None` waits for the judges' next meeting.
    pub judging: Option<Ticks>,
    /// Where a proposal goes after it passes the stage.
    pub on_pass: Next,
    /// Where a proposal goes after it is blocked.
    pub on_block: Next,
    /// Where a proposal goes after it lapses.
    pub on_lapse: Next,
    /// Whether everybody stays out who gains from the proposal personally.
    pub recuses_beneficiaries: bool,
    /// The group whose first seat holder has a casting vote.
    pub chair: Option<GroupId>,
    /// The office whose holder has the casting vote instead.
    pub chair_office: Option<BodyId>,
    /// The share of proposals that are taken to the stage, if it is optional.
    pub optional: Option<Ratio>,
    /// Whether an urgent proposal skips the stage.
    pub is_skipped_if_urgent: bool,
    /// Groups that stay out of every proposal.
    pub recused_groups: Vec<GroupId>,
    /// Share of the seats that must attend a meeting for this stage, instead of the quorum of its
    /// body's meetings. Of a quorum with further terms, only its share: 0 for a number of members.
    pub meeting_quorum: Option<Ratio>,
    /// The later stage that decides a proposal which passes this one, and exceeds the spending
    /// limit of its body.
    pub beyond: Option<StageId>,
    /// The terms of the stage's own meeting quorum, besides the share in `meeting_quorum`.
    pub quorum_terms: QuorumTerms,
    /// Whether the meeting that ends the previous stage takes this stage up at once.
    pub is_at_same_meeting: bool,
}

/// How a stage ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Ending {
    /// Accepted.
    Pass,
    /// Stopped by members' votes or objections.
    Block,
    /// Ended without a decision, for lack of a quorum or of time.
    Lapse,
}

impl Ending {
    /// All endings, in the order in which they are declared.
    pub const ALL: [Ending; 3] = [Ending::Pass, Ending::Block, Ending::Lapse];
}

/// How much two stages have in common, apart from the costs to which they apply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Likeness {
    /// The stages ask different members, or apply different rules.
    Different,
    /// The stages ask the same members under the same rule, but differ in name, timing or where
    /// they lead.
    SameQuestion,
    /// The stages treat a proposal in the same way.
    Same,
}

impl Stage {
    /// Returns the quorum that a meeting needs for this stage, instead of its usual one.
    #[inline]
    pub fn own_quorum(&self) -> Option<MeetingQuorum> {
        Some(MeetingQuorum { share: self.meeting_quorum?, terms: self.quorum_terms })
    }

    /// Compares two stages in everything but the costs to which they apply.
    pub fn likeness(&self, other: &Stage) -> Likeness {
        // Without `..`, so that a new field does not compile until it is compared below.
        let Stage {
            name,
            guard: Guard { cost_above: _, cost_at_most: _, only_escalated },
            decider,
            mechanism,
            judge,
            at_meeting,
            recuses_proposer,
            at_a_time,
            one_per,
            lapses_after,
            judging,
            on_pass,
            on_block,
            on_lapse,
            recuses_beneficiaries,
            chair,
            chair_office,
            optional,
            is_skipped_if_urgent,
            recused_groups,
            meeting_quorum,
            beyond,
            quorum_terms,
            is_at_same_meeting,
        } = other;

        let is_same_question = self.guard.only_escalated == *only_escalated
            && self.decider == *decider
            && self.mechanism == *mechanism
            && self.judge == *judge
            && self.recuses_proposer == *recuses_proposer
            && self.recuses_beneficiaries == *recuses_beneficiaries
            && self.recused_groups == *recused_groups
            && self.chair == *chair
            && self.chair_office == *chair_office
            && self.optional == *optional
            && self.meeting_quorum == *meeting_quorum
            && self.quorum_terms == *quorum_terms
            && discriminant(&self.on_block) == discriminant(on_block);

        let is_same_course = self.name == *name
            && self.at_meeting == *at_meeting
            && self.is_at_same_meeting == *is_at_same_meeting
            && self.at_a_time == *at_a_time
            && self.one_per == *one_per
            && self.lapses_after == *lapses_after
            && self.judging == *judging
            && self.is_skipped_if_urgent == *is_skipped_if_urgent
            && self.beyond == *beyond
            && self.on_pass == *on_pass
            && self.on_block == *on_block
            && self.on_lapse == *on_lapse;

        match (is_same_question, is_same_course) {
            (false, _) => Likeness::Different,
            (true, false) => Likeness::SameQuestion,
            (true, true) => Likeness::Same,
        }
    }

    /// Returns the body that judges objections to a proposal from the body `own`; `None` if nobody
    /// judges.
    pub fn judges(&self, own: BodyId) -> Option<BodyId> {
        match self.judge {
            Judge::Nobody => None,
            Judge::OtherMembers => self.decider.body(own),
            Judge::Body(body) => Some(body),
        }
    }

    /// Returns whether an ending of this stage, or the limit of its body, can send a proposal to
    /// another.
    pub fn escalates_to(&self, other: StageId) -> bool {
        [self.on_pass, self.on_block, self.on_lapse].contains(&Next::Escalate(other))
            || self.beyond == Some(other)
    }

    /// Whether whole groups can have to stay out: by name, or as beneficiaries.
    pub fn recuses_groups(&self) -> bool {
        self.recuses_beneficiaries || !self.recused_groups.is_empty()
    }

    /// Returns whether no member can affect the stage: it only waits, or leaves no time to object.
    pub fn asks_nobody(&self) -> bool {
        match self.mechanism.asks() {
            Asks::Nothing => true,
            Asks::Objection => !self.at_meeting && self.mechanism.clock() == Some(Ticks(0)),
            _ => false,
        }
    }

    /// Returns whether the stage's rule can end in this way at all.
    pub fn can_end(&self, ending: Ending) -> bool {
        let rule = &self.mechanism;
        let has_ending = rule.tempo(self.at_meeting).soonest[ending as usize].is_some();
        if ending != Ending::Lapse {
            return has_ending;
        }

        // Ballots that ask for no turnout, and say no where none is cast, always have an answer.
        let nobody = Facts::all_spoken(Side { seats: 1, weight: Weight::ONE });
        let always_answers = rule.gap(&nobody).is_some()
            && rule.hurdles(&nobody).is_empty()
            && rule.verdict(&nobody) == Verdict::Block;
        has_ending && !always_answers || self.lapses_after.is_some()
    }

    /// How the stage ends on these facts; `None` while it is open.
    pub fn ending(&self, facts: &Facts) -> Option<Ending> {
        match self.mechanism.verdict(facts) {
            Verdict::Pass => Some(Ending::Pass),
            Verdict::Block => Some(Ending::Block),
            Verdict::Lapse => Some(Ending::Lapse),
            Verdict::Open if self.is_lost_either_way(facts) => Some(Ending::Block),
            Verdict::Open => self.is_out_of_time(facts.elapsed).then_some(Ending::Lapse),
        }
    }

    /// Returns whether the stage stays open on these facts, whatever its tally.
    pub fn ignores_tally(&self, facts: &Facts) -> bool {
        !self.at_meeting
            && self.mechanism.ignores_tally(facts)
            && !self.is_out_of_time(facts.elapsed)
    }

    /// Returns whether the stage has been open for its `lapses_after`.
    pub fn is_out_of_time(&self, elapsed: Ticks) -> bool {
        self.lapses_after.is_some_and(|patience| elapsed >= patience)
    }

    /// Returns whether a vote that may end early can only be blocked or lapse, and both lead to the
    /// same place.
    fn is_lost_either_way(&self, facts: &Facts) -> bool {
        let Mechanism::Vote(vote) = &self.mechanism else { return false };
        self.on_block == self.on_lapse && vote.effective_early().is_lost(vote, facts)
    }
}

/// What happens to the proposal now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// Enters a stage.
    Enter(StageId),
    /// Enters a stage by escalation.
    Escalate(StageId),
    /// Goes back to its proposer, for this long, then enters the same stage again.
    Revise(StageId, Ticks),
    /// Left the route accepted.
    Passed,
    /// Left the route rejected.
    Rejected,
    /// Left the route after a stage lapsed.
    Lapsed,
    /// Left the route because its revisions were used up.
    Withdrawn,
}

impl Step {
    /// Returns the stage that the proposal enters; `None` if it leaves the route or is revised.
    #[inline]
    pub fn stage(self) -> Option<StageId> {
        match self {
            Step::Enter(stage) | Step::Escalate(stage) => Some(stage),
            Step::Revise(..) | Step::Passed | Step::Rejected | Step::Lapsed | Step::Withdrawn => {
                None
            }
        }
    }
}

/// The first stage for a proposal of this cost; passed if no stage applies to it.
pub fn begin(route: &Route, cost: Money) -> Step {
    next_applicable_step(route, 0, cost)
}

/// Where a proposal of this cost goes after `ending` at `stage`, having been revised `revisions`
/// times.
pub fn advance(route: &Route, stage: StageId, ending: Ending, cost: Money, revisions: u8) -> Step {
    let left = &route[stage.idx()];
    let next = match ending {
        Ending::Pass => left.on_pass,
        Ending::Block => left.on_block,
        Ending::Lapse => left.on_lapse,
    };
    match next {
        Next::Continue => next_applicable_step(route, stage.idx() + 1, cost),
        Next::Reject if ending == Ending::Lapse => Step::Lapsed,
        Next::Reject => Step::Rejected,
        Next::Revise { at_most, last, .. } if revisions.checked_add(1) == Some(at_most) => {
            Step::Revise(stage, last)
        }
        Next::Revise { at_most, takes, .. } if revisions < at_most => Step::Revise(stage, takes),
        Next::Revise { .. } => Step::Withdrawn,
        Next::Escalate(target) => Step::Escalate(target),
        Next::Accept => Step::Passed,
    }
}

/// Returns where a proposal of this cost goes if it skips the stage that `step` enters in order;
/// `None` if it enters none.
pub fn skip(route: &Route, step: Step, cost: Money) -> Option<Step> {
    let Step::Enter(stage) = step else { return None };
    Some(next_applicable_step(route, stage.idx() + 1, cost))
}

/// Returns where a proposal of this cost can go instead of taking `step`; `None` unless that enters
/// an optional stage in order.
pub fn bypass(route: &Route, step: Step, cost: Money) -> Option<Step> {
    skip(route, step, cost)
        .filter(|_| matches!(step, Step::Enter(stage) if route[stage.idx()].optional.is_some()))
}

fn next_applicable_step(route: &Route, from: usize, cost: Money) -> Step {
    let found = (from..route.len()).find(|&idx| route[idx].guard.holds(cost));
    found.map_or(Step::Passed, |idx| {
        Step::Enter(StageId(u8::try_from(idx).expect("a route has at most 256 stages")))
    })
}

/// Returns the stages that a proposal of this cost can enter within all spending limits, in the
/// order of the route.
pub fn reachable(route: &Route, cost: Money) -> Vec<StageId> {
    search(route, cost, &|_| None)
}

/// Returns the stages of [`reachable`], and those that decide beyond the limit of a body.
pub fn reachable_or_referred(route: &Route, cost: Money) -> Vec<StageId> {
    search(route, cost, &|stage| stage.beyond)
}

/// Follows every ending that a stage can have, and every `referral`.
fn search(
    route: &Route,
    cost: Money,
    referral: &dyn Fn(&Stage) -> Option<StageId>,
) -> Vec<StageId> {
    let mut found = Vec::new();
    let mut open = vec![begin(route, cost)];
    while let Some(step) = open.pop() {
        let Some(id) = step.stage() else { continue };
        open.extend(bypass(route, step, cost));
        if found.contains(&id) {
            continue;
        }
        found.push(id);

        let stage = &route[id.idx()];
        for ending in Ending::ALL.into_iter().filter(|ending| stage.can_end(*ending)) {
            open.push(advance(route, id, ending, cost, u8::MAX));
        }
        open.extend(referral(stage).map(Step::Escalate));
    }

    found.sort_unstable();
    found
}

/// A stage on the way of a proposal that passes every stage.
#[derive(Clone, Copy, Debug)]
pub struct Visit<'r> {
    /// The stage's position in the route.
    pub id: StageId,
    /// The stage's rule and conditions.
    pub stage: &'r Stage,
    /// Whether only some proposals are taken to the stage.
    pub is_optional: bool,
}

/// The stages of a proposal that passes each of them, in order. After an optional stage, the way is
/// that of the proposals which skip it. Following it does not allocate.
#[derive(Clone)]
pub struct MainWay<'r> {
    route: &'r Route,
    cost: Money,
    step: Step,
    /// Ends the way on a route that loops: the checks of a scenario meet one before they refuse it.
    n_stages_left: usize,
}

/// Returns the way of a proposal of this cost that passes every stage.
pub fn if_all_pass(route: &Route, cost: Money) -> MainWay<'_> {
    MainWay::starting_with(route, begin(route, cost), cost)
}

impl<'r> MainWay<'r> {
    /// Returns the rest of the way of a proposal that takes `step`.
    pub fn starting_with(route: &'r Route, step: Step, cost: Money) -> MainWay<'r> {
        MainWay { route, cost, step, n_stages_left: route.len() }
    }

    /// Leaves out the optional stages.
    pub fn required(self) -> impl Iterator<Item = Visit<'r>> + Clone {
        self.filter(|visit| !visit.is_optional)
    }

    /// Returns the step that the proposal takes after the stages that were yielded so far.
    pub fn next_step(&self) -> Step {
        self.step
    }
}

impl<'r> Iterator for MainWay<'r> {
    type Item = Visit<'r>;

    fn next(&mut self) -> Option<Visit<'r>> {
        let id = self.step.stage()?;
        self.n_stages_left = self.n_stages_left.checked_sub(1)?;

        let other_way = bypass(self.route, self.step, self.cost);
        self.step = match other_way {
            Some(step) => step,
            None => advance(self.route, id, Ending::Pass, self.cost, u8::MAX),
        };
        Some(Visit { id, stage: &self.route[id.idx()], is_optional: other_way.is_some() })
    }
}

/// Returns whether two steps take a proposal to the same place. An escalation to an optional stage
/// is not the same as coming to it in order, because the proposal cannot skip it then.
pub fn is_same_place(route: &Route, one: Step, other: Step) -> bool {
    match (one.stage(), other.stage()) {
        (Some(id), Some(same)) if id == same => one == other || route[id.idx()].optional.is_none(),
        _ => one == other,
    }
}

/// Returns whether a stage asks its members, but sends a proposal of this cost to the same place
/// whether they pass it or block it.
pub fn is_advice(route: &Route, stage: StageId, cost: Money) -> bool {
    let after = |ending| advance(route, stage, ending, cost, u8::MAX);
    route[stage.idx()].mechanism.asks() != Asks::Nothing
        && is_same_place(route, after(Ending::Pass), after(Ending::Block))
}

/// Returns whether a stage asks its members, and their answer on a proposal of this cost matters.
pub fn decides(route: &Route, stage: StageId, cost: Money) -> bool {
    route[stage.idx()].mechanism.asks() != Asks::Nothing && !is_advice(route, stage, cost)
}

/// Returns whether a stage is advice at every cost to which it applies.
pub fn only_advises(route: &Route, stage: StageId) -> bool {
    let guard = route[stage.idx()].guard;
    let limits = route.iter().flat_map(|it| [it.guard.cost_above, it.guard.cost_at_most]).flatten();

    // A limit belongs to the costs below it, so these stand for all.
    let costs = limits.chain([Money(u64::MAX)]);
    let mut own = costs.filter(|cost| guard.only_escalated || guard.holds(*cost));
    own.all(|cost| is_advice(route, stage, cost))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::fixture::stage;
    use Ending::{Block, Lapse, Pass};
    use Next::{Continue, Reject};
    use Step::{Enter, Escalate, Lapsed, Passed, Rejected, Withdrawn};

    const ALWAYS: Guard = Guard { cost_above: None, cost_at_most: None, only_escalated: false };
    const ON_APPEAL: Guard = Guard { only_escalated: true, ..ALWAYS };

    #[test]
    fn a_lost_vote_waits_for_its_quorum_only_if_a_lapse_leads_elsewhere() {
        use crate::rules::deadline::Early;
        use crate::rules::fixture::{ballots, quiet, ratio, seats};
        use crate::rules::{Vote, majority::Majority, quorum::Quorum};

        let plain = Vote::plain(Some(Ticks(5)), Quorum::Participation(ratio(3, 5)), Majority::Half);
        for (early, on_lapse, n_against, expected) in [
            (Early::Decided, Reject, 59, Some(Block)),
            (Early::Decided, Reject, 50, Some(Block)),
            (Early::Decided, Reject, 49, None),
            (Early::Decided, Continue, 59, None),
            (Early::Decided, Continue, 60, Some(Block)),
            (Early::Carried, Reject, 59, None),
        ] {
            let mechanism = Mechanism::Vote(Vote { early, ..plain.clone() });
            let vote = Stage { mechanism, ..stage("vote", ALWAYS, [Continue, Reject, on_lapse]) };
            let facts = Facts { count: ballots(0, n_against, 0), ..quiet(seats(100)) };
            assert_eq!(vote.ending(&facts), expected, "{early:?}, {on_lapse:?}, {n_against}");
        }
    }

    fn above(cost: u64) -> Guard {
        Guard { cost_above: Some(Money(cost)), ..ALWAYS }
    }

    fn at_most(cost: u64) -> Guard {
        Guard { cost_at_most: Some(Money(cost)), ..ALWAYS }
    }

    fn plain(guard: Guard) -> Stage {
        stage("plain", guard, [Continue, Reject, Reject])
    }

    /// Rows: cost, expected first step.
    #[track_caller]
    fn check_begin(route: &Route, rows: &[(u64, Step)]) {
        for &(cost, step) in rows {
            assert_eq!(begin(route, Money(cost)), step, "cost {cost}");
        }
    }

    /// Rows: stage left, its ending, cost, revisions so far; expected step.
    #[track_caller]
    fn check(route: &Route, rows: &[(u8, Ending, u64, u8, Step)]) {
        for &(left, ending, cost, revisions, step) in rows {
            let found = advance(route, StageId(left), ending, Money(cost), revisions);
            assert_eq!(found, step, "stage {left}, {ending:?}, cost {cost}, {revisions} revisions");
        }
    }

    #[test]
    fn guards_meet_at_the_boundary_and_never_overlap() {
        let route = vec![plain(at_most(50)), plain(above(50))];
        let small = Enter(StageId(0));
        let large = Enter(StageId(1));
        check_begin(
            &route,
            &[(0, small), (49, small), (50, small), (51, large), (u64::MAX, large)],
        );
        check(
            &route,
            &[(0, Pass, 50, 0, Passed), (0, Pass, 51, 0, large), (1, Pass, 51, 0, Passed)],
        );
    }

    #[test]
    fn both_bounds_of_a_guard_must_hold() {
        let between = Guard {
            cost_above: Some(Money(10)),
            cost_at_most: Some(Money(20)),
            only_escalated: false,
        };
        for (cost, holds) in [(10, false), (11, true), (20, true), (21, false)] {
            assert_eq!(between.holds(Money(cost)), holds, "cost {cost}");
        }
    }

    #[test]
    fn a_proposal_that_no_stage_applies_to_is_passed() {
        check_begin(&Vec::new(), &[(0, Passed)]);
        check_begin(
            &vec![plain(above(50)), plain(ON_APPEAL)],
            &[(50, Passed), (51, Enter(StageId(0)))],
        );
    }

    #[test]
    fn stages_follow_in_order_past_those_whose_guard_fails() {
        let route = vec![plain(ALWAYS), plain(above(50)), plain(ON_APPEAL), plain(ALWAYS)];
        check(
            &route,
            &[
                (0, Pass, 50, 0, Enter(StageId(3))),
                (0, Pass, 51, 0, Enter(StageId(1))),
                (1, Pass, 51, 0, Enter(StageId(3))),
                (3, Pass, 51, 0, Passed),
            ],
        );
    }

    #[test]
    fn an_ending_decides_how_a_proposal_leaves() {
        let route = vec![stage("refuses", ALWAYS, [Reject, Reject, Reject]), plain(ALWAYS)];
        check(
            &route,
            &[(0, Pass, 0, 0, Rejected), (0, Block, 0, 0, Rejected), (0, Lapse, 0, 0, Lapsed)],
        );
    }

    #[test]
    fn whatever_continues_past_the_last_stage_is_passed() {
        let route = vec![stage("lax", ALWAYS, [Continue, Continue, Continue])];
        check(
            &route,
            &[(0, Pass, 0, 0, Passed), (0, Block, 0, 0, Passed), (0, Lapse, 0, 0, Passed)],
        );
    }

    #[test]
    fn an_escalation_ignores_the_guard_of_its_target() {
        let appeal = Next::Escalate(StageId(2));
        let route = vec![
            stage("window", ALWAYS, [Continue, appeal, appeal]),
            plain(above(50)),
            plain(ON_APPEAL),
        ];
        let up = Escalate(StageId(2));

        check_begin(&route, &[(0, Enter(StageId(0)))]);
        check(
            &route,
            &[
                (0, Pass, 50, 0, Passed),
                (0, Block, 50, 0, up),
                (0, Lapse, 50, 0, up),
                (0, Block, 51, 0, up),
            ],
        );
        check(&route, &[(2, Pass, 50, 0, Passed), (2, Block, 50, 0, Rejected)]);

        let back = vec![
            plain(above(50)),
            stage("appeal", ALWAYS, [Next::Escalate(StageId(0)), Reject, Reject]),
        ];
        check(
            &back,
            &[(1, Pass, 50, 0, Escalate(StageId(0))), (0, Pass, 50, 0, Enter(StageId(1)))],
        );
    }

    #[test]
    fn revisions_are_counted_over_the_whole_route() {
        let again = |at_most| Next::Revise { at_most, takes: Ticks(5), last: Ticks(5) };
        let route = vec![
            stage("first", ALWAYS, [Continue, again(2), Reject]),
            stage("second", ALWAYS, [Continue, again(1), again(0)]),
        ];
        let revise = |stage| Step::Revise(StageId(stage), Ticks(5));

        check(
            &route,
            &[
                (0, Block, 0, 0, revise(0)),
                (0, Block, 0, 1, revise(0)),
                (0, Block, 0, 2, Withdrawn),
            ],
        );
        check(
            &route,
            &[
                (1, Block, 0, 0, revise(1)),
                (1, Block, 0, 1, Withdrawn),
                (1, Lapse, 0, 0, Withdrawn),
            ],
        );
        check(&route, &[(0, Block, 0, u8::MAX, Withdrawn)]);
    }

    #[test]
    fn only_an_optional_stage_that_is_entered_in_order_can_be_bypassed() {
        let shortcut = Stage {
            optional: Some(Ratio::HALF),
            ..stage("shortcut", ALWAYS, [Next::Accept, Reject, Reject])
        };
        let route = vec![shortcut, plain(above(50))];
        let bypassed = |step, cost| bypass(&route, step, Money(cost));
        assert_eq!(
            [bypassed(Enter(StageId(0)), 51), bypassed(Enter(StageId(0)), 50)],
            [Some(Enter(StageId(1))), Some(Passed)]
        );
        assert_eq!(
            [bypassed(Escalate(StageId(0)), 51), bypassed(Enter(StageId(1)), 51)],
            [None, None]
        );
        check(&route, &[(0, Pass, 51, 0, Passed), (0, Block, 51, 0, Rejected)]);
    }

    #[test]
    fn the_main_way_marks_an_optional_stage_and_goes_on_past_it() {
        let shortcut = Stage {
            optional: Some(Ratio::HALF),
            ..stage("shortcut", ALWAYS, [Next::Accept, Reject, Reject])
        };
        let small = stage("small", at_most(50), [Next::Accept, Reject, Reject]);
        let route = vec![shortcut, small, plain(ON_APPEAL), plain(ALWAYS)];

        let way = |cost| if_all_pass(&route, Money(cost)).map(|it| (it.id.0, it.is_optional));
        assert_eq!(way(50).collect::<Vec<_>>(), [(0, true), (1, false)]);
        assert_eq!(way(51).collect::<Vec<_>>(), [(0, true), (3, false)]);
    }

    #[test]
    fn the_main_way_ends_on_a_route_that_loops() {
        let back = stage("back", ALWAYS, [Next::Escalate(StageId(0)), Reject, Reject]);
        assert_eq!(if_all_pass(&vec![plain(ALWAYS), back], Money(0)).count(), 2);
    }

    #[test]
    fn the_last_revision_may_take_longer() {
        // Optimism: a week after the second veto, a pause of three weeks after the third.
        let route = vec![stage(
            "appeal",
            ALWAYS,
            [Continue, Next::Revise { at_most: 2, takes: Ticks(7), last: Ticks(21) }, Reject],
        )];
        let revise = |takes| Step::Revise(StageId(0), Ticks(takes));
        check(
            &route,
            &[
                (0, Block, 0, 0, revise(7)),
                (0, Block, 0, 1, revise(21)),
                (0, Block, 0, 2, Withdrawn),
            ],
        );
    }
}
