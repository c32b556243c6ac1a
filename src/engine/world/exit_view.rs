//! What a member knows when it decides whether to protest or to leave.

use crate::scenario::LeavesOver;
use crate::world::{View, World};
use folkmoot_base::math::simd::{MAX_FLAGS, Positions, vectorised};
use folkmoot_base::rules::Exit;
use folkmoot_base::units::{Money, PartyId};
use std::ops::Range;

impl<'w> View<'w> {
    /// Calls `met` with each member who may change their mind, and how far their value of staying
    /// is above their exit threshold: those below it without notice, and those on notice who have
    /// recovered.
    pub(crate) fn each_restless(&self, mut met: impl FnMut(PartyId, f64)) {
        let World { run, members, attitudes, .. } = self.world;
        let is_all_quiet =
            !attitudes.sentiment.has_seen_theft() && members.exits.notices().is_empty();

        for (at, group) in run.in_force.groups.iter().enumerate() {
            let rows = members.roster.arrived(at, &run.day_zero.groups[at]);
            match group.leaves_over {
                LeavesOver::Anything => self.each_restless_over_anything(rows, &mut met),
                LeavesOver::Theft if is_all_quiet && !cfg!(debug_assertions) => {}
                LeavesOver::Theft => self.each_restless_over_thefts(rows, &mut met),
            }
        }
    }

    fn each_restless_over_anything(&self, rows: Range<usize>, met: &mut impl FnMut(PartyId, f64)) {
        let World { run, members, finance, attitudes, .. } = self.world;
        let ahead = |party| finance.claims_ahead_of(run, members, party);
        let mut patience = [0.0; MAX_FLAGS];
        for first in rows.clone().step_by(MAX_FLAGS) {
            let some = first..rows.end.min(first + MAX_FLAGS);
            let active = &members.table.active()[some.clone()];
            let on_notice = &members.table.on_notice()[some.clone()];
            let patience = &mut patience[..some.len()];

            let restless = vectorised(
                #[inline(always)]
                || {
                    attitudes.fill_exit_margins(run, members, finance, some, &ahead, patience);
                    let changes = |((patience, active), on_notice): ((&f64, &bool), &bool)| {
                        (*patience < 0.0) & active & !on_notice | (*patience >= 0.0) & on_notice
                    };
                    Positions::of(patience.iter().zip(active).zip(on_notice).map(changes))
                },
            );

            restless.for_each(|at| met(PartyId::at(first + at), patience[at]));
        }
    }

    fn each_restless_over_thefts(&self, rows: Range<usize>, met: &mut impl FnMut(PartyId, f64)) {
        let World { run, members, finance, attitudes, .. } = self.world;
        let table = &members.table;
        let does_order_matter = members.does_exit_order_matter(run);
        for party in rows.map(PartyId::at).filter(|party| table.active()[party.idx()]) {
            let ahead = if does_order_matter {
                finance.claims_ahead_of(run, members, party)
            } else {
                Money(0)
            };
            let patience = match attitudes.reasons_to_leave(run, members, finance, party, ahead) {
                Some(felt) => felt.level() - table.exit_threshold()[party.idx()],
                None => f64::INFINITY,
            };
            if (patience < 0.0) != table.on_notice()[party.idx()] {
                met(party, patience);
            }
        }
    }

    /// Returns whether a member may give notice to leave today: it is active, not yet on notice,
    /// and its exit terms allow it. Insiders never may: they stay where the money is.
    pub fn may_give_notice(&self, party: PartyId) -> bool {
        let world = self.world;
        let parties = &world.members.table;
        let is_there = parties.active()[party.idx()]
            && !parties.on_notice()[party.idx()]
            && !parties.bought()[party.idx()];
        is_there && world.decisions.do_terms_allow_notice(&world.run, party)
    }

    /// Returns whether a member has given notice to leave and may retract it: its exit terms allow
    /// that, and the notice is neither binding nor for a planned departure.
    #[inline]
    pub fn may_take_notice_back(&self, party: PartyId) -> bool {
        let is_free = || {
            self.world
                .members
                .exit_notice_of(party)
                .is_some_and(|it| !it.bound && it.reason != crate::event::Reason::Planned)
        };
        let may = |right: &Exit| right.notice.retractable && is_free();
        !self.world.members.exits.notices().is_empty()
            && may(self.world.members.exit_terms(&self.world.run, party))
    }

    /// Returns the members of the body that may protest, each with whether the member is
    /// protesting. Leaves out members who have given binding notice. Empty if the rules provide for
    /// no protest.
    pub fn may_protest(&self) -> impl Iterator<Item = (PartyId, bool)> {
        let members = self
            .world
            .run
            .in_force
            .organisation
            .protest
            .into_iter()
            .flat_map(move |protest| self.members(protest.body));
        let free = members.filter(move |party| {
            !self.world.members.exit_notice_of(*party).is_some_and(|notice| notice.bound)
        });
        free.map(move |party| (party, self.world.members.table.protests()[party.idx()]))
    }

    /// Returns the margin of satisfaction above the exit threshold within which a member protests;
    /// 0 if the rules provide for no protest.
    pub fn unease(&self) -> f64 {
        self.world.run.in_force.organisation.protest.map_or(0.0, |protest| protest.margin)
    }

    /// Returns how far a party's satisfaction is above its exit threshold; negative if it is below.
    pub fn patience(&self, party: PartyId) -> f64 {
        self.world.attitudes.exit_margin(
            &self.world.run,
            &self.world.members,
            &self.world.finance,
            party,
        )
    }
}
