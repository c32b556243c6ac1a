//! Delegated votes: a silent seat's weight follows the ballot of a member it trusts.
//!
//! ```text
//!   silent -> trusted, silent too -> trusted, voted yes      all three count as yes, until one of the silent votes itself
//! ```
//!
//! Who trusts whom is drawn once, with the people. Where a stage represents nobody nothing here is called.

use crate::reuse::take_each;
use crate::scenario::{Group, Scenario};
use crate::world::World;
use crate::world::attention::readers::{Flags, StageAction};
use crate::world::decisions::slot::Slot;
use crate::world::decisions::stage_state::DelegatedWeight;
use folkmoot_base::dice::{Dice, Key, Purpose, Stream};
use folkmoot_base::rules::delegation::liquid::{self, Passing};
use folkmoot_base::rules::{Count, Side};
use folkmoot_base::units::{KindId, PartyId};

/// Whom each party trusts, by kind of decision; empty where that kind represents nobody.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct Delegates {
    by_kind: Vec<Vec<Option<PartyId>>>,
}

impl Delegates {
    /// Draws who trusts whom.
    pub fn restart(&mut self, scenario: &Scenario, dice: &Dice) {
        *self = Delegates { by_kind: take_each(&mut self.by_kind, scenario.kinds.len()) };
        for (at, (kind, delegates)) in scenario.kinds.iter().zip(&mut self.by_kind).enumerate() {
            if scenario
                .all_versions()
                .flat_map(|(.., rules)| &rules.kinds[at].route)
                .all(|stage| stage.mechanism.delegation().is_none())
            {
                continue;
            }
            let key = Key::of(&kind.name);
            for group in &scenario.groups {
                let trust = group.trusts.iter().find(|trust| trust.kinds.is_empty() || trust.kinds.contains(&kind.name));
                let trust = trust.map(|trust| (trust.share.value(), &scenario.groups[trust.to.idx()]));
                draw_delegates(delegates, group, trust, |purpose| dice.stream(purpose, key, group.key, 0));
            }
        }
    }
}

/// Appends whom each member of a group trusts.
fn draw_delegates(
    delegates: &mut Vec<Option<PartyId>>,
    group: &Group,
    trust: Option<(f64, &Group)>,
    stream: impl Fn(Purpose) -> Stream,
) {
    let Some((share, whom)) = trust else {
        delegates.extend(group.parties().map(|_| None));
        return;
    };
    let (mut whether, mut which) = (stream(Purpose::Trusts), stream(Purpose::Trusted));
    delegates.extend(group.parties().map(|p| {
        let (trusts, chosen) = (whether.uniform() < share, (which.uniform() * f64::from(whom.count)) as u32);
        let party = PartyId(whom.first.0 + chosen.min(whom.count.saturating_sub(1)));
        (trusts && whom.count > 0 && party.idx() != p).then_some(party)
    }));
}

impl World<'_> {
    /// Returns each party's delegate for a kind of decision; empty if that kind has no delegation.
    pub(crate) fn delegates(&self, kind: KindId) -> &[Option<PartyId>] {
        &self.delegates.by_kind[kind.idx()]
    }

    /// Counts again where somebody who was spoken for may have left.
    pub(in crate::world) fn recount_delegated_votes(&mut self) {
        for at in 0..self.open_proposals.open().len() {
            let slot = self.open_proposals.open()[at];
            let stage_state = self.stage_state(slot);
            if !stage_state.live || stage_state.mandates.is_empty() {
                continue;
            }
            if let Some(rule) = self.stage(slot).mechanism.delegation() {
                self.count_with_delegates(rule, slot);
            }
        }
    }

    /// Counts the ballots of each group by themselves.
    pub(in crate::world) fn count_by_group(&mut self, slot: Slot) {
        let World { states, seats, .. } = self;
        let state = &mut states[slot.idx()];
        let Some(body) = seats.row(state.stage_state.row).body else { return };
        let readers = &state.readers;
        for (run, group) in seats.runs(body).iter().zip(&mut state.stage_state.groups) {
            (group.approvals, group.refusals) = (Side::default(), Side::default());
            for p in run.parties() {
                match readers.act[p] {
                    StageAction::Yes => group.approvals.add(state.stage_state.weight[p]),
                    StageAction::No | StageAction::Veto | StageAction::Abstain => group.refusals.add(state.stage_state.weight[p]),
                    StageAction::None | StageAction::Judged | StageAction::Stands => {}
                }
            }
        }
    }

    /// Counts the ballots of a stage anew, each with what it carries for those who are silent.
    pub(in crate::world) fn count_with_delegates(&mut self, rule: Passing, slot: Slot) {
        let kind = self.kind_of(self.states[slot.idx()].proposal);
        let World { states, seats, delegates, .. } = self;
        let state = &mut states[slot.idx()];
        let Some(body) = seats.row(state.stage_state.row).body else { return };
        let delegates = &delegates.by_kind[kind.idx()];
        let mut mandates = std::mem::take(&mut state.stage_state.mandates);
        mandates.clear();
        mandates.resize(state.readers.act.len(), DelegatedWeight::default());
        let readers = &state.readers;
        let sits = |p: usize| readers.marks[p].any(Flags::SEATED);
        let votes = |p: usize| sits(p) && readers.act[p].is_ballot();
        // Whoever sat when the stage opened is counted, whatever an election has changed since.
        for party in seats.chairs(body).filter(|party| sits(party.idx())) {
            let p = party.idx();
            let next = |at: usize| delegates[at].map(PartyId::idx).filter(|next| sits(*next));
            let Some((voter, hops)) = liquid::follow(p, rule.hops, next, votes) else { continue };
            mandates[p].spoken_for = hops > 0;
            let side = &mut mandates[voter].side;
            side.seats += 1;
            if hops > 0 {
                side.weight += rule.passed_on(state.stage_state.weight[p], hops);
            }
        }
        let (mut count, mut own_ballots) = (Count::default(), Count::default());
        let (mut vetoes, mut own_vetoes) = (Side::default(), Side::default());
        for p in (0..mandates.len()).filter(|p| votes(*p)) {
            let (side, own) = (&mut mandates[p].side, state.stage_state.weight[p]);
            side.weight = rule.carried(own, side.weight, state.stage_state.electorate.weight);
            let (choice, own_choice) = match readers.act[p] {
                StageAction::Yes => (&mut count.yes, &mut own_ballots.yes),
                StageAction::No | StageAction::Veto => (&mut count.no, &mut own_ballots.no),
                StageAction::None | StageAction::Abstain | StageAction::Judged | StageAction::Stands => {
                    (&mut count.abstain, &mut own_ballots.abstain)
                }
            };
            *choice = *choice + *side;
            own_choice.add(own);
            if readers.act[p] == StageAction::Veto {
                vetoes = vetoes + *side;
                own_vetoes.add(own);
            }
        }
        (state.stage_state.count, state.stage_state.objections) = (count, vetoes);
        state.stage_state.own_ballots = Some((own_ballots, own_vetoes));
        state.stage_state.mandates = mandates;
    }
}
