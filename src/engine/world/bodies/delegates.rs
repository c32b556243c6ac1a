//! Delegated votes: a silent seat's weight follows the ballot of a member it trusts.
//!
//! ```text
//!   silent -> trusted, silent too -> trusted, voted yes
//!   all three count as yes, until one of the silent members votes itself
//! ```
//!
//! Who delegates to whom is drawn once for a run, from the random numbers that draw the members.
//! `decisions` counts the ballots.

use crate::reuse::take_each;
use crate::scenario::{Group, Scenario};
use crate::world::Bodies;
use folkmoot_base::random::{Key, Purpose, RandomSource, Stream};
use folkmoot_base::units::{KindId, PartyId};

/// Each party's delegate, by kind of decision; empty for a kind without delegation.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct Delegates {
    by_kind: Vec<Vec<Option<PartyId>>>,
}

impl Delegates {
    /// Draws each member's delegate for a new run, for every kind of decision that allows
    /// delegation.
    pub(crate) fn restart(&mut self, scenario: &Scenario, random: &RandomSource) {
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
                let trust = group
                    .trusts
                    .iter()
                    .find(|trust| trust.kinds.is_empty() || trust.kinds.contains(&kind.name));
                let trust =
                    trust.map(|trust| (trust.share.value(), &scenario.groups[trust.to.idx()]));
                draw_delegates(delegates, group, trust, |purpose| {
                    random.stream(purpose, key, group.key, 0)
                });
            }
        }
    }
}

/// Draws and appends each group member's delegate, or `None` for a member without one. `trust`
/// gives the probability of delegating and the group from which delegates come. A member who draws
/// itself has no delegate.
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
    let mut whether = stream(Purpose::Trusts);
    let mut which = stream(Purpose::Trusted);
    delegates.extend(group.parties().map(|p| {
        let trusts = whether.uniform() < share;
        let chosen = (which.uniform() * f64::from(whom.count)) as u32;
        let party = PartyId(whom.first.0 + chosen.min(whom.count.saturating_sub(1)));
        (trusts && whom.count > 0 && party.idx() != p).then_some(party)
    }));
}

impl Bodies {
    /// Returns each party's delegate for a kind of decision; empty if that kind has no delegation.
    pub(crate) fn delegates(&self, kind: KindId) -> &[Option<PartyId>] {
        &self.delegates.by_kind[kind.idx()]
    }
}
