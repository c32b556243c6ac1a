//! Plans that use several kinds of decision, cells or wallets at once. A bound that holds for each
//! route separately does not bound their sum.

use super::{AttackSurface, Plan, Space};
use folkmoot_base::format::distinct;
use folkmoot_scenario_file::attack::{Chamber, Move, Pick, recruit::Recruit};

/// The most recruits in one further body.
const MAX_ASKERS: u32 = 12;

impl Space {
    /// Returns the plan with each further kind or body through which it could ask, and with all
    /// of them.
    pub(crate) fn widened(&self, plan: &Plan) -> Vec<Plan> {
        if !self.goal.is_theft() {
            return Vec::new();
        }
        [self.with_more_kinds(plan), self.with_more_askers(plan)].concat()
    }

    fn with_more_kinds(&self, plan: &Plan) -> Vec<Plan> {
        let is_own = |it: &&AttackSurface| {
            (it.group.as_str(), it.office.as_deref()) == plan.insiders.origin()
                && self.serves_goal(it)
        };
        let own = || self.surfaces.iter().filter(is_own);
        let kinds_of = |it: &AttackSurface| [vec![it.kind.clone()], it.twins.clone()].concat();
        let signed = own().filter(|it| it.sole_authority.is_some()).flat_map(kinds_of).collect();
        let sets = own().map(kinds_of).chain([signed, own().flat_map(kinds_of).collect()]);

        let with = |more: Vec<String>| {
            let kinds = plan.kinds.iter().cloned().chain(more).filter(|kind| *kind != plan.kind);
            let mut kinds = distinct(kinds);
            kinds.sort_unstable();
            kinds
        };
        let wider = distinct(sets.map(with)).into_iter().filter(|it| it.len() > plan.kinds.len());
        wider.map(|kinds| Plan { kinds, ..plan.clone() }).collect()
    }

    /// Returns variants of a plan with recruits who make requests through other bodies. One such
    /// accomplice can ask in place of an insider who is barred, and a whole cell also approves its
    /// own requests.
    fn with_more_askers(&self, plan: &Plan) -> Vec<Plan> {
        let Some(own) = self.attack_surface_of(plan) else { return Vec::new() };
        let is_other = |it: &&AttackSurface| {
            let is_new = it.asks_through != own.asks_through
                && !plan.asking_bodies().contains(&&it.asks_through);
            it.kind == plan.kind && it.office.is_none() && is_new && self.serves_goal(it)
        };
        let others = || self.surfaces.iter().filter(is_other);

        let recruits = |it: &AttackSurface, seats: u32| {
            let name = it.asks_through.clone();
            let seats = seats.clamp(1, it.members.clamp(1, MAX_ASKERS));
            let chamber = Chamber { name, seats, meets: false, pick: Pick::Cheapest };
            Move::Recruit(Recruit { asks: true, ..Recruit::of(&chamber, seats) })
        };

        let cells = || others().filter(|it| it.is_cell);
        let accomplices = others().map(|it| vec![recruits(it, 1)]);
        let rings = [1, plan.insiders.seats, MAX_ASKERS]
            .map(|seats| distinct(cells().map(|it| recruits(it, seats))));
        let all = distinct(accomplices.chain(rings)).into_iter().filter(|moves| !moves.is_empty());
        all.map(|moves| Plan { plan: [moves, plan.plan.clone()].concat(), ..plan.clone() })
            .collect()
    }
}

/// Gives a plan that was derived from `model` its further kinds again.
pub(super) fn with_kinds_of(model: &Plan, plan: Plan) -> Plan {
    let is_lost = plan.kind == model.kind && plan.kinds.is_empty();
    if is_lost { Plan { kinds: model.kinds.clone(), ..plan } } else { plan }
}
