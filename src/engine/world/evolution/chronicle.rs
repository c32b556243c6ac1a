//! What members have seen happen, and when: the record that the conditions of changes read.

use crate::event::{Event, Outcome};
use crate::reuse::reusable;
use crate::scenario::Pays;
use crate::world::{Decisions, Evolution, Run};
use folkmoot_base::units::{Tick, Ticks};

/// The ticks of past thefts, suspicions, completions, exits and decisions, each in order of time.
#[derive(Default)]
pub(in crate::world) struct Chronicle {
    pub(super) thefts_found: Vec<Tick>,
    pub(super) suspected: Vec<Tick>,
    pub(super) completed: Vec<Tick>,
    pub(super) exits: Vec<Tick>,
    /// Decisions on ordinary proposals, each with how long it took.
    decisions: Vec<(Tick, Ticks)>,
    /// Scratch buffer for computing the median delay of decisions.
    delays: Vec<Ticks>,
}

reusable!(Chronicle: thefts_found, suspected, completed, exits, decisions, delays);

impl Chronicle {
    /// Returns the median time to a decision, in ticks, among the decisions made at or after
    /// `from`; `None` if there are none.
    pub(super) fn median_delay(&mut self, from: Tick) -> Option<f64> {
        self.delays.clear();
        self.delays.extend(
            self.decisions.iter().rev().take_while(|(at, _)| *at >= from).map(|(_, took)| *took),
        );
        self.delays.sort_unstable();
        let lower = self.delays.get(self.delays.len().checked_sub(1)? / 2)?;
        let upper = self.delays[self.delays.len() / 2];
        Some((f64::from(lower.0) + f64::from(upper.0)) / 2.0)
    }
}

impl Evolution {
    /// Adds to the chronicle those of the day's events that the conditions of changes read.
    pub(crate) fn update_chronicle(&mut self, run: &Run, events: &[Event], decisions: &Decisions) {
        let Run { day_zero: root, now, .. } = run;
        let chronicle = &mut self.chronicle;
        let proposals = &decisions.proposals;

        for event in events {
            match *event {
                Event::Discovered(_) => [&mut chronicle.thefts_found, &mut chronicle.suspected]
                    .into_iter()
                    .for_each(|log| log.push(*now)),
                Event::Left(_, reason, _) if reason.counts_as_exit() => chronicle.exits.push(*now),
                Event::Completed(..) => chronicle.completed.push(*now),
                Event::Decided(proposal, outcome)
                    if proposals.subject()[proposal.idx()].is_none() =>
                {
                    let at = proposal.idx();
                    chronicle.decisions.push((*now, now.since(proposals.submitted()[at])));
                    chronicle.suspected.extend(
                        (outcome != Outcome::Executed && proposals.suspected()[at]).then_some(*now),
                    );
                }
                _ => {}
            }

            if let Event::Decided(proposal, _) | Event::Released(proposal, _) = *event {
                let is_purchase =
                    root.sources[proposals.source()[proposal.idx()].idx()].pays == Pays::AtOnce;
                chronicle.completed.extend(
                    (is_purchase && proposals.completed()[proposal.idx()] == *now).then_some(*now),
                );
            }
        }
    }
}
