//! What others may ask of a [`World`]. Nothing here changes it.

use super::Finance;
use crate::event::{Event, Reason};
use crate::scenario::{ChangeSet, Scenario};
use crate::world::finance::outlook::FundingOutlook;
use crate::world::{
    CellState, Closing, Features, Hearing, Ideals, Ledger, MemberTable, Proposals, Seats, Slot,
    Treasury, World,
};
use folkmoot_base::rules::Route;
use folkmoot_base::rules::election::Election;
use folkmoot_base::units::{
    BodyId, GroupId, KindId, Money, PartyId, Point, ProposalId, StageId, Tick, VersionId, Weight,
};

impl<'s> World<'s> {
    /// Returns the scenario that is being run, with the rules of the first day.
    pub fn scenario(&self) -> &'s Scenario {
        self.run.day_zero
    }

    /// Returns the version of the rules that is in force.
    pub fn rules(&self) -> &'s Scenario {
        self.run.in_force
    }

    /// Returns the id of the version of the rules that is in force.
    pub fn version(&self) -> VersionId {
        self.run.version
    }

    /// Returns a proposal's route in the version under which it was submitted or restarted.
    #[inline]
    pub fn route_of(&self, proposal: ProposalId) -> &'s Route {
        self.decisions.route_of(&self.run, proposal)
    }

    /// Returns the row of [`Seats`] for a stage of a proposal's route.
    pub fn stage_row_of(&self, proposal: ProposalId, stage: StageId) -> usize {
        self.decisions.stage_row_of(&self.bodies, proposal, stage)
    }

    /// Returns the number of this replicate.
    pub fn replicate(&self) -> u64 {
        self.run.replicate
    }

    /// Returns the current tick; between two steps, the next one.
    pub fn now(&self) -> Tick {
        self.run.now
    }

    /// Returns the organisation's position: what it is doing, as a point in issue space.
    pub fn course(&self) -> &Point {
        self.work.position.course()
    }

    /// Returns the organisation's purpose: what its constituents need, as a point in issue space.
    pub fn purpose(&self) -> &Point {
        self.work.position.purpose()
    }

    /// Returns the table of members, indexed by [`folkmoot_base::units::PartyId`].
    pub fn parties(&self) -> &MemberTable {
        &self.members.table
    }

    /// Returns the members' ideal points: where each wants the organisation's position to be.
    pub fn ideals(&self) -> &Ideals {
        &self.members.ideal_points
    }

    /// Returns who sits in which body, and with what weight.
    pub fn seats(&self) -> &Seats {
        &self.bodies.seats
    }

    /// Returns the table of all proposals submitted so far, indexed by [`ProposalId`].
    pub fn proposals(&self) -> &Proposals {
        &self.decisions.proposals
    }

    /// Returns a proposal's kind of decision.
    pub fn kind_of(&self, proposal: ProposalId) -> KindId {
        self.decisions.kind_of(&self.run, proposal)
    }

    /// Returns each open proposal with the stage that it is in.
    pub(crate) fn open_stages(&self) -> impl Iterator<Item = (ProposalId, StageId)> {
        self.decisions.open_proposals.open().iter().map(|slot| {
            let state = &self.decisions.states[slot.idx()];
            (state.proposal, state.stage_state.stage)
        })
    }

    /// Returns the number of open proposals.
    pub fn n_open(&self) -> usize {
        self.decisions.open_proposals.open().len()
    }

    /// Returns the number of current members times the number of open proposals, summed over the
    /// ticks so far. This measures the simulation's work.
    pub fn pairs(&self) -> u64 {
        self.run.n_pairs
    }

    /// Returns the state of each cell, indexed by [`folkmoot_base::units::CellId`].
    pub fn teams(&self) -> &[CellState] {
        &self.work.cells
    }

    /// Returns the organisation's treasury.
    pub fn treasury(&self) -> &Treasury {
        &self.finance.treasury
    }

    /// Returns the events of the current tick so far.
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    /// Returns the adversary's accounts. The funds and the token supply are set even without an
    /// attack.
    pub fn ledger(&self) -> Ledger {
        self.attack.ledger()
    }

    /// Returns what it costs the adversary to make a party an insider.
    pub fn price_of_insider(&self, party: PartyId) -> Money {
        self.attack.price_of_insider(&self.run, &self.members, party)
    }

    /// Returns the market price of so many tokens, at the mean of the prices before and after
    /// buying.
    pub fn price_of_tokens(&self, tokens: Weight) -> Money {
        self.attack.price_of_tokens(&self.run, tokens)
    }

    /// Returns the first tick in which the adversary may take, pay or get back any money; `None` if
    /// it never will again and all money has been paid in. Call it between two steps.
    pub fn next_scheme(&self) -> Option<Tick> {
        self.attack.next_scheme(&self.run, &self.members, &self.bodies, &self.finance)
    }

    /// Returns when the next hidden theft is discovered, unless a confession, an audit or a check
    /// finds it sooner; `None` if none is in this run.
    pub fn next_discovery(&self) -> Option<Tick> {
        self.attack.next_discovery(&self.run)
    }

    /// Returns whether locked stages, which have too few members or votes to pass anything, stop
    /// some proposals, and whether they stop all proposals permanently. Only streams that still
    /// have a proposer count.
    pub fn locked(&self) -> (bool, bool) {
        let locks = self.bodies.locks(&self.run, &self.members);
        (locks.some, locks.all_for_good)
    }

    /// Returns whether some proposals are stopped permanently, by a stage that has too few members
    /// or votes to pass anything and whose body cannot be refilled.
    pub(crate) fn has_lasting_lock(&self) -> bool {
        self.bodies.locks(&self.run, &self.members).some_for_good
    }

    /// Returns the final tallies of the stages that ended in this tick, in the order of their
    /// events.
    pub fn closings(&self) -> &[Closing] {
        self.decisions.closings()
    }

    /// Returns the proposals that wait to enter a stage, because it is full or their period has not
    /// begun. Call it between two ticks.
    pub fn queued(&self) -> impl Iterator<Item = (ProposalId, StageId)> {
        self.decisions.queued(&self.run)
    }

    /// Returns the changes that are in force.
    pub fn changes_in_force(&self) -> ChangeSet {
        self.evolution.changes_in_force()
    }

    /// Returns whether a member's arrears keep it inactive in a body.
    pub fn is_overdue(&self, party: PartyId, body: BodyId) -> bool {
        self.members.is_overdue(&self.run, party, body)
    }

    /// Returns a member's strongest reason to leave today.
    pub fn main_grievance(&self, party: PartyId) -> Reason {
        self.attitudes.satisfaction_terms(&self.run, &self.members, &self.finance, party).reason()
    }

    /// Returns the hours that members spent on governance in the last tick.
    pub(crate) fn governance_hours(&self) -> f64 {
        self.work.governance_hours()
    }

    /// Returns the members who are suspended now.
    pub fn suspended_members(&self) -> impl Iterator<Item = PartyId> + '_ {
        self.members.suspended_members()
    }

    /// Returns whether a member works for the adversary, or has been found to have stolen. Hidden
    /// from agents.
    pub fn is_guilty(&self, party: PartyId) -> bool {
        self.members.is_guilty(&self.attack, party)
    }

    /// Returns the dependency on each funder, 0 to 1, by row of
    /// [`crate::world::Treasury::funders`]. The values are updated in every tick if anybody defers
    /// to funders; otherwise in the last tick and, if tracked, on reporting dates.
    pub fn dependency(&self) -> &[f64] {
        self.attitudes.dependency()
    }

    /// Returns the members of a group who are there now.
    pub fn members_of(&self, group: GroupId) -> impl Iterator<Item = PartyId> + Clone + '_ {
        self.members.members_of(&self.run, group)
    }

    /// Returns, by group, the cost of the honest work so far that followed its wishes, in major
    /// units.
    pub(crate) fn influence(&self) -> &[f64] {
        self.attitudes.accommodation.influence()
    }

    /// Returns the optional mechanisms that the scenario uses.
    pub(crate) fn features(&self) -> Features {
        self.run.features
    }

    /// Returns whether a meeting may fall on this day.
    pub(crate) fn may_hold_meeting(&self) -> bool {
        self.attention.may_hold_meeting(&self.run)
    }

    /// Returns whether a body has business for a meeting: an objection, an audit, or a proposal
    /// that reached the body by `notified_by` and has not been taken up.
    pub(crate) fn has_business(&self, body: BodyId, notified_by: Tick) -> bool {
        self.attention.has_business(&self.decisions, body, notified_by)
    }

    /// Returns the slot at an index of the list of open proposals; `None` past its end.
    pub(crate) fn open_proposal_at(&self, position: usize) -> Option<Slot> {
        self.decisions.open_proposal_at(position)
    }

    /// Returns whether any stage of the scenario decides proposals together.
    pub(crate) fn has_rounds(&self) -> bool {
        self.decisions.has_rounds()
    }

    /// Returns whether any proposal is on today's list of passed proposals, about which readers may
    /// still warn.
    pub(crate) fn has_passed_proposals(&self) -> bool {
        self.attitudes.has_passed_proposals()
    }

    /// Returns the proposals that a funding round or a joint ballot decided in the last tick, each
    /// with every group without whose ballots it would have been decided the other way.
    pub(crate) fn decisive_groups_in_joint_ballots(&self) -> &[(GroupId, ProposalId)] {
        self.decisions.decisive_groups_in_joint_ballots(&self.run)
    }

    /// Returns, for each of [`World::closings`], the worth of the draft that was decided on. The
    /// proposal may have been revised since.
    pub(crate) fn closing_worths(&self) -> &[f64] {
        self.decisions.closing_worths()
    }

    /// Returns whether an idea for a proposal arises in any stream in this tick.
    pub(crate) fn has_due_ideas(&self) -> bool {
        self.decisions.has_due_ideas(&self.run)
    }

    /// Returns who has finished reading what today and may act, and the objections that are judged
    /// today.
    pub(crate) fn due_to_act(&self) -> (&[(PartyId, Slot)], &[Hearing]) {
        (&self.attention.finished_reads, self.decisions.hearings())
    }

    /// Returns whether honest members may bring forward a proposal of this kind today.
    pub(crate) fn may_submit(&self, kind: KindId) -> bool {
        self.attitudes.accepts_submissions(&self.members)
            && self.members.has_token_backing(&self.run, kind, false)
    }

    /// Returns a function that gives the weight of each elector's votes in a regular election.
    pub fn elector_weights<'w>(
        &'w self,
        election: &Election,
    ) -> impl Fn(PartyId) -> u64 + use<'w, 's> {
        self.members.weigh_electors(
            &self.run,
            election.weight,
            self.bodies
                .seats
                .members(election.by)
                .filter(|party| self.members.table.active()[party.idx()]),
        )
    }

    /// Returns whether a member is not guilty, and its open case or today's dismissal rests on no
    /// true complaint. Hidden from agents.
    pub(crate) fn is_innocent(&self, party: PartyId) -> bool {
        self.members.is_innocent(&self.attack, party)
    }

    /// Returns each party's delegate for a kind of decision; empty if that kind has no delegation.
    pub(crate) fn delegates(&self, kind: KindId) -> &[Option<PartyId>] {
        self.bodies.delegates(kind)
    }

    /// Returns whether a pledge without tranches may be due: on the first day, or from a funder who
    /// joins later.
    pub(crate) fn may_receive_pledges(&self) -> bool {
        self.members.may_receive_pledges(&self.run)
    }

    /// Returns whether the rules provide for protest, and anything has happened since members last
    /// considered protesting.
    pub(crate) fn should_consider_protest(&self) -> bool {
        self.attitudes.should_consider_protest()
    }

    /// Returns the id and election rule of the body at this index, if a vote on its recall is due
    /// today.
    pub(crate) fn due_recall_vote(&self, body: usize) -> Option<(BodyId, &'s Election)> {
        self.bodies.due_recall_vote(&self.run, body)
    }

    /// Returns the dues that the members of a group have paid so far, those who have left included.
    pub(crate) fn dues_paid_by(&self, group: GroupId) -> Money {
        self.finance.dues_paid_by(&self.run, group)
    }

    /// Returns who has paid in any money, as a pledge or as dues.
    pub(crate) fn payers(&self) -> Payers<'_> {
        Payers(&self.finance)
    }

    /// Returns the uncommitted money that ordinary requests can use: the free pool above any
    /// binding reserve, plus the money in cells' budgets and in wallets.
    pub(crate) fn spendable_money(&self) -> Money {
        self.finance.spendable_money(&self.run)
    }

    /// Returns the next payment of income and of dues, plus all further tranches of the funders who
    /// would pay one today, less the fixed costs that are owed or next due; in major units.
    pub(crate) fn expected_payments(&self) -> f64 {
        self.finance.expected_payments(&self.run, &self.members, &self.attitudes)
    }

    /// Returns the forecast of funding until the end of the run; `None` if nobody contributes
    /// money, or the largest contributor, by pledge and dues, has left.
    pub(crate) fn funding_outlook(&self) -> Option<FundingOutlook> {
        self.finance.funding_outlook(&self.run, &self.members)
    }
}

/// The parties that have paid in any money.
pub(crate) struct Payers<'w>(&'w Finance);

impl Payers<'_> {
    pub(crate) fn include(&self, party: PartyId) -> bool {
        let funder = self.0.funder_index(party).map(|row| &self.0.treasury.funders()[row]);
        funder.is_some_and(|funder| funder.paid_in > Money(0)) || self.0.has_paid_dues(party)
    }

    pub(crate) fn count(&self) -> usize {
        let funders = self.0.treasury.funders().iter();
        let by_pledge_alone =
            funders.filter(|it| it.paid_in > Money(0) && !self.0.has_paid_dues(it.party));
        let accounts = (0..self.0.dues.n_accounts()).map(PartyId::at);
        by_pledge_alone.count() + accounts.filter(|party| self.0.has_paid_dues(*party)).count()
    }
}
