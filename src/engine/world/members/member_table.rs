//! The table of members: one row for each past, present or possible member, in group order.

use crate::behaviour::judgement::Judging;
use crate::world::columns::columns;
use folkmoot_base::rules::weight::Holding;
use folkmoot_base::units::{GroupId, Money, PartyId, Weight};
use std::ops::Range;

/// What a member holds against the organisation because of thefts, in units of merit.
#[derive(Clone, Copy, Debug, Default)]
pub struct Grievance {
    /// The member's satisfaction on joining, `S0` in the model.
    pub satisfaction_on_joining: f64,
    /// What thefts have taken from the member's satisfaction, `K` in the model; never below 0.
    pub theft_loss: f64,
}

columns! {
    /// One row per party, by [`folkmoot_base::units::PartyId`]. Parties of a group are consecutive.
    MemberTable {
        /// The group that the party belongs to.
        group: GroupId,
        /// The squared distance between the organisation's position and the party's ideal point.
        off_course: f64,
        /// The parameters by which the party judges the proposals that it reads.
        judging: Judging,
        /// The value of staying (satisfaction less its deductions; `F` in the model) below which
        /// the party wants to leave.
        exit_threshold: f64,
        /// The party's satisfaction with the organisation.
        satisfaction: f64,
        /// What the party holds against the organisation; no rows where nobody steals.
        grievance: Grievance,
        /// How little others trust the party with money, 0 to 1: 0 until it is caught.
        distrust: f64,
        /// Whether the party is there: it has arrived, and not left.
        active: bool,
        /// Whether the party does what the adversary wants.
        bought: bool,
        /// Whether the party's group defers to funders, so that its wishes shift towards theirs.
        leads: bool,
        /// The money that the party has pledged.
        pledge: Money,
        /// Value contributed in kind; no rows where nobody contributes any.
        in_kind: Money,
        /// The party's tokens, in units of voting weight.
        tokens: Weight,
        /// Points of reputation; no rows where nobody earns any.
        reputation: Weight,
        /// Whether the party has given notice and not taken it back.
        on_notice: bool,
        /// Whether the party protests.
        protests: bool,
        /// The party's own money, which it may stake; no rows where nobody has any.
        purse: Money,
        /// How well the party understands proposals today, 0 to 1.
        context: f64,
        /// The insider of whom the party is a false name; no rows until there is one. Hidden from
        /// agents.
        owner: Option<PartyId>,
    }
}

impl MemberTable {
    /// Returns the rows of the active insiders or, if `insiders` is `false`, of all other active
    /// parties.
    pub(in crate::world) fn on_side(&self, insiders: bool) -> impl Iterator<Item = usize> {
        (0..self.active.len()).filter(move |p| self.active[*p] && self.bought[*p] == insiders)
    }

    /// Returns the contribution, tokens and reputation by which a party's vote may be weighed.
    ///
    /// * `per_hundredth`: units of weight in a hundredth of money.
    #[inline]
    pub(in crate::world) fn holdings(&self, p: usize, per_hundredth: u64) -> Holding {
        let contribution = Weight(
            (self.pledge[p] + self.in_kind.get(p).copied().unwrap_or_default()).0 * per_hundredth,
        );
        Holding {
            contribution,
            tokens: self.tokens[p],
            reputation: self.reputation.get(p).copied().unwrap_or_default(),
        }
    }

    /// Swaps the personal traits, tokens, reputation and purses of two rows, for a member who moves
    /// from one to the other. Pledges and contributions in kind stay with the row.
    pub(super) fn transfer(&mut self, from: usize, to: usize) {
        self.off_course.swap(from, to);
        self.judging.swap(from, to);
        self.context.swap(from, to);
        self.exit_threshold.swap(from, to);
        self.satisfaction.swap(from, to);
        self.distrust.swap(from, to);
        self.bought.swap(from, to);
        self.tokens.swap(from, to);
        self.on_notice.swap(from, to);
        if !self.grievance.is_empty() {
            self.grievance.swap(from, to);
        }
        if !self.reputation.is_empty() {
            self.reputation.swap(from, to);
        }
        if !self.purse.is_empty() {
            self.purse.swap(from, to);
        }
    }

    /// Returns the money in a party's purse, which it may stake.
    pub(in crate::world) fn balance_of(&self, party: PartyId) -> Money {
        self.purse.get(party.idx()).copied().unwrap_or_default()
    }

    /// Puts money into a party's purse.
    pub(in crate::world) fn credit_balance(&mut self, party: PartyId, amount: Money) {
        if amount > Money(0) {
            self.purse[party.idx()] += amount;
        }
    }

    /// Takes money out of a party's purse, which must hold it.
    pub(in crate::world) fn debit_balance(&mut self, party: PartyId, amount: Money) {
        if amount > Money(0) {
            self.purse[party.idx()] -= amount;
        }
    }

    /// Sets whether a party works for the adversary.
    pub(in crate::world) fn set_insider(&mut self, party: PartyId, is_insider: bool) {
        self.bought[party.idx()] = is_insider;
    }

    /// Makes a party join the protest, or leave it.
    pub(in crate::world) fn toggle_protest(&mut self, party: PartyId) {
        self.protests[party.idx()] ^= true;
    }

    /// Takes a party out of the protest.
    pub(in crate::world) fn end_protest(&mut self, party: PartyId) {
        self.protests[party.idx()] = false;
    }

    /// Returns how much others distrust a party (0 to 1), mutably, for `Attitudes` to update.
    pub(in crate::world) fn distrust_mut(&mut self, party: PartyId) -> &mut f64 {
        &mut self.distrust[party.idx()]
    }

    /// Returns a party's satisfaction mutably, for `Attitudes` to update.
    pub(in crate::world) fn satisfaction_mut(&mut self, party: PartyId) -> &mut f64 {
        &mut self.satisfaction[party.idx()]
    }

    /// Returns every member's satisfaction mutably, together with its squared distance from the
    /// organisation's position.
    pub(in crate::world) fn satisfaction_and_distances(&mut self) -> (&mut [f64], &[f64]) {
        (&mut self.satisfaction, &self.off_course)
    }

    /// Sets the satisfaction of a party that joins today.
    pub(in crate::world) fn start_satisfaction(&mut self, party: PartyId, satisfaction: f64) {
        self.satisfaction[party.idx()] = satisfaction;
        if let Some(grievance) = self.grievance.get_mut(party.idx()) {
            *grievance = Grievance { satisfaction_on_joining: satisfaction, theft_loss: 0.0 };
        }
    }

    /// Takes `loss` from a party's satisfaction because of a theft, or gives it back if negative.
    pub(in crate::world) fn lose_to_theft(&mut self, party: PartyId, loss: f64) {
        self.satisfaction[party.idx()] -= loss;
        if let Some(grievance) = self.grievance.get_mut(party.idx()) {
            grievance.theft_loss = (grievance.theft_loss + loss).max(0.0);
        }
    }

    /// Lets what thefts have taken from some parties' satisfaction shrink by a share, 0 to 1.
    pub(in crate::world) fn fade_theft_losses(&mut self, rows: Range<usize>, share: f64) {
        for grievance in self.grievance.get_mut(rows).unwrap_or_default() {
            grievance.theft_loss *= 1.0 - share;
        }
    }
}
