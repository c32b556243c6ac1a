//! False names (Sybil accounts) of one holder, and the checks by which a body admits them.
//!
#![doc = include_str!("../../description/identity.md")]

use crate::world::{MemberTable, Members, Run};
use folkmoot_base::random::Purpose;
use folkmoot_base::units::{BodyId, Money, PartyId, Weight};

impl MemberTable {
    /// Returns whether a party is a member in its own right, and not a false name.
    #[inline]
    pub(in crate::world) fn is_person(&self, party: PartyId) -> bool {
        self.owner.get(party.idx()).is_none_or(Option::is_none)
    }
}

impl Members {
    /// Turns the unused row `name` into a Sybil account of the insider `owner`, with the owner's
    /// judgement and ideal point. `divide_holding` then sets its tokens and contribution.
    pub(crate) fn make_name(&mut self, name: PartyId, owner: PartyId) {
        let table = &mut self.table;
        let p = name.idx();
        let own = owner.idx();
        table.owner.resize(table.group.len(), None);
        (table.owner[p], table.bought[p]) = (Some(owner), true);
        (table.judging[p], table.context[p]) = (table.judging[own], table.context[own]);
        table.off_course[p] = table.off_course[own];
        table.reputation.get_mut(p).into_iter().for_each(|points| *points = Weight(0));
        self.ideal_points.copy(owner, name);
    }

    /// Divides the tokens and the voting contribution of `owner` equally among the owner and its
    /// new Sybil accounts, the rows `names`. The owner keeps the remainder.
    pub(crate) fn divide_holding(&mut self, owner: PartyId, names: std::ops::Range<usize>) {
        let own = owner.idx();
        let n_names = names.len() as u64;
        let MemberTable { tokens, pledge, in_kind, .. } = &mut self.table;
        let part = Weight(tokens[own].0 / (n_names + 1));
        tokens[names.clone()].fill(part);
        tokens[own].0 -= n_names * part.0;
        for money in [pledge, in_kind].into_iter().filter(|column| !column.is_empty()) {
            let part = Money(money[own].0 / (n_names + 1));
            money[names.clone()].fill(part);
            money[own].0 -= n_names * part.0;
        }
    }

    /// Returns whether a party passes a body's check of identity, which may catch a Sybil account
    /// or wrongly exclude an honest member. A body without a check accepts all real members and no
    /// Sybil account.
    pub(super) fn is_identity_accepted(&self, run: &Run, party: PartyId, body: BodyId) -> bool {
        let body = &run.in_force.bodies[body.idx()];
        let is_person = self.table.is_person(party);
        let Some(identity) = body.identity else { return is_person };
        let refused = if is_person { identity.excludes } else { identity.catches };
        refused.num == 0
            || is_person && self.table.bought[party.idx()]
            || self.uniform_draw(run, party, Purpose::Identity, body.key) >= refused.value()
    }
}
